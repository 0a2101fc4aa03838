//! What may be wrong with the clocks of a log, in words: where, and what should have stood there.
//!
//! Must not know how it was found.

use std::collections::BTreeSet;

use lightcone_formats::{ErrorKind, LogError, Unread};

use crate::graph::links::NO_MESSAGES;
use crate::limits::MAX_ERRORS;
use crate::log::{Entry, Log};

/// How many entries of one clock are named; the others are counted.
const MAX_NAMED: usize = 4;

/// How many letters of a host's name are repeated.
const MAX_NAME: usize = 40;

/// An event as it is named in a sentence.
#[derive(Clone, Debug)]
pub(crate) struct Mention {
    name: String,
    pub(super) count: u32,
    pub(super) line: u32,
}

impl Mention {
    pub(super) fn of(log: &Log, host: u16, count: u32, line: u32) -> Self {
        Self { name: quoted(log, host), count, line }
    }
}

/// All that was found.
#[derive(Clone, Debug, Default)]
pub(crate) struct Errors {
    pub(crate) told: Vec<LogError>,
    /// How many more there are than are told.
    pub(crate) untold: u32,
    /// What is not in the log, by the lines that speak of it.
    pub(crate) gaps: Unread,
    /// Hosts of which it was told that they have no events.
    absent: BTreeSet<u16>,
    /// The events with errors.
    events: Vec<u32>,
}

impl Errors {
    fn tell(&mut self, log: &Log, event: u32, kind: ErrorKind, says: impl FnOnce() -> String) {
        self.events.push(event);
        if self.told.len() >= MAX_ERRORS {
            self.untold += 1;
            return;
        }
        let line = log.events[event as usize].line;
        self.told.push(LogError { line, kind, says: says() });
    }

    /// Notes what the log does not hold, which is no error.
    fn miss(&mut self, log: &Log, event: u32, says: impl FnOnce() -> String) {
        self.gaps.add_by(log.events[event as usize].line, says);
    }

    /// An event names a cause that is not there.
    pub(crate) fn no_cause(&mut self, log: &Log, event: u32, name: &str) {
        self.miss(log, event, || format!("its cause {} is not in this log", short(name)));
    }

    /// An event receives what nobody sends.
    pub(crate) fn no_send(&mut self, log: &Log, event: u32, name: &str) {
        self.miss(log, event, || format!("the sending of {} is not in this log", short(name)));
    }

    /// An event has no time, and others have.
    pub(crate) fn no_time(&mut self, log: &Log, event: u32) {
        self.miss(log, event, || match log.links.is_unordered {
            true => "this event has no time, so its position among its host's events is unknown".to_owned(),
            false => "this event has no time, so the events of each host are in the order of the file, although their times \
                      say otherwise"
                .to_owned(),
        });
    }

    /// Nothing is told but the order of events on each host.
    pub(crate) fn no_messages(&mut self, log: &Log) {
        self.miss(log, 0, || NO_MESSAGES.to_owned());
    }

    /// An event names a cause that follows from it.
    pub(crate) fn circle_of_names(&mut self, log: &Log, event: u32, cause: u32) {
        self.tell(log, event, ErrorKind::Cycle, || {
            format!(
                "this event names a cause ({}) that is also its effect; remove one of the two references",
                log.place(log.events[cause as usize].line)
            )
        });
    }

    /// Lamport's clock did not rise from a cause to its effect.
    pub(crate) fn lamport(&mut self, log: &Log, event: u32, cause: u32) {
        self.tell(log, event, ErrorKind::NonMonotone, || {
            let [before, here] = [cause, event].map(|event| &log.events[event as usize]);
            format!(
                "the clock says {}, but its cause ({}) says {}; it should say {} or more",
                here.lamport,
                log.place(before.line),
                before.lamport,
                u64::from(before.lamport) + 1
            )
        });
    }

    /// Lamport's clock is too high for what follows from the event.
    pub(crate) fn lamport_ahead(&mut self, log: &Log, event: u32, effect: u32) {
        self.tell(log, event, ErrorKind::NonMonotone, || {
            let [here, after] = [event, effect].map(|event| &log.events[event as usize]);
            let (says, place, next) = (here.lamport, log.place(after.line), after.lamport);
            format!(
                "the clock says {says}, but a later event ({place}) says {next}; it should say less than \
                 {next}"
            )
        });
    }

    /// Puts them in the order of the file, and says of each event whether it has any. What an event does not know need not be
    /// told as well where it is on a circle or forgot something: one wrong number is one error.
    pub(crate) fn finish(&mut self, log: &Log) -> Vec<bool> {
        let of_kind = |wanted: ErrorKind| self.told.iter().filter(move |error| error.kind == wanted);
        let circles = of_kind(ErrorKind::Cycle).chain(of_kind(ErrorKind::NonMonotone));
        let circles: BTreeSet<u32> = circles.map(|error| error.line).collect();
        self.told.retain(|error| error.kind != ErrorKind::Intransitive || !circles.contains(&error.line));
        self.told.sort_by_key(|error| (error.line, error.kind));
        self.told.dedup();
        self.gaps.sort();
        let mut is_suspect = vec![false; log.events.len()];
        self.events.iter().for_each(|&event| is_suspect[event as usize] = true);
        is_suspect
    }

    pub(super) fn own_left_out(&mut self, log: &Log, event: u32, expected: u32) {
        self.tell(log, event, ErrorKind::Gap, || {
            let name = own_name(log, event);
            format!("the clock leaves out its own host; it should say {name}:{expected}")
        });
    }

    /// Events before this one are not in the log.
    pub(super) fn gap(&mut self, log: &Log, event: u32, own: u32, before: Option<Mention>) {
        self.miss(log, event, || {
            let name = own_name(log, event);
            match before {
                None => format!(
                    "the first event of {name} here has the count {own}: its earlier events are not in \
                     this log"
                ),
                Some(before) => format!(
                    "{name} goes from {} ({}) to {own}: the events in between are not in this log",
                    before.count,
                    log.place(before.line)
                ),
            }
        });
    }

    /// A clock counts events that are not in the log. Of a host without any it is told once.
    pub(super) fn not_there(&mut self, log: &Log, event: u32, entry: Entry, highest: u32) {
        if highest == 0 && !self.absent.insert(entry.host) {
            return;
        }
        self.miss(log, event, || {
            let (name, count) = (quoted(log, entry.host), entry.count);
            match highest {
                0 => format!("the clock counts {count} for {name}, which has no event in this log"),
                _ => format!(
                    "the clock counts {count} for {name}, but this log has no event of that host beyond \
                     {highest}"
                ),
            }
        });
    }

    /// The hosts of which clocks speak and whose events are missing.
    pub(super) fn absent(&self) -> impl Iterator<Item = u16> {
        self.absent.iter().copied()
    }

    /// The own count stands against those before and behind it.
    pub(super) fn own_wrong(&mut self, log: &Log, event: u32, own: u32, expected: u32, line: u32) {
        let kind = if own < expected { ErrorKind::NonMonotone } else { ErrorKind::Gap };
        self.tell(log, event, kind, || {
            let name = own_name(log, event);
            format!(
                "{name} is at {} on {}, but at {own} here; this clock should say {name}:{expected}",
                expected - 1,
                log.place(line)
            )
        });
    }

    /// A count of another host is higher than those before and behind it.
    pub(super) fn known_wrong(&mut self, log: &Log, event: u32, entry: Entry, expected: u32) {
        self.tell(log, event, ErrorKind::NonMonotone, || {
            let name = quoted(log, entry.host);
            format!(
                "the clock counts {} for {name}, but the next event of this host counts only {expected}; \
                 this clock should say {name}:{expected}, or the next one should be higher",
                entry.count
            )
        });
    }

    /// This entry, which has been put right in the log, was all that was wrong. Or else the mistake is on the line `rival`.
    pub(super) fn blame(&mut self, log: &Log, event: u32, kind: ErrorKind, entry: Entry, rival: Option<u32>) {
        self.tell(log, event, kind, || {
let or = rival.map_or_else(String::new, |line| format!(", or else {} is wrong", log.place(line)));
            let name = quoted(log, entry.host);
            format!(
                "the clock counts {} for {name}, which contradicts other clocks; with {name}:{} here they all agree{or}",
                entry.count,
                log.count(event, entry.host)
            )
        });
    }

    /// The clock names a host that is written otherwise elsewhere.
    pub(super) fn misspelt(&mut self, log: &Log, event: u32, entry: Entry, meant: u16) {
        self.tell(log, event, ErrorKind::UnknownHost, || {
            let [name, meant] = [entry.host, meant].map(|host| quoted(log, host));
            format!(
                "the clock counts {} for {name}, which has no event in this log; you may mean {meant}",
                entry.count
            )
        });
    }

    pub(super) fn twice(&mut self, log: &Log, event: u32, before: Mention) {
        self.tell(log, event, ErrorKind::NonMonotone, || {
            let Mention { name, count, line } = before;
            format!(
                "{name} is already at {count} on {}; each event adds one, so this clock should say {name}:{}",
                log.place(line),
                u64::from(count) + 1
            )
        });
    }

    /// Entries that fell: as they were before, and what is stated now.
    pub(super) fn falls(
        &mut self,
        log: &Log,
        event: u32,
        line: u32,
        mut fallen: impl Iterator<Item = (Entry, u32)>,
    ) {
        let Some((first, count)) = fallen.next() else { return };
        self.tell(log, event, ErrorKind::NonMonotone, || {
            let name = quoted(log, first.host);
            format!(
                "{name} falls from {} ({}) to {count}, but an entry of a vector clock never decreases; \
                 this clock should say {} or more",
                first.count,
                log.place(line),
                list(log, std::iter::once(first).chain(fallen.map(|(before, _)| before)))
            )
        });
    }

    /// Entries that a cause has and the event has not: as the cause has them, and what is stated.
    pub(super) fn intransitive(
        &mut self,
        log: &Log,
        event: u32,
        cause: &Mention,
        mut missing: impl Iterator<Item = (Entry, u32)>,
    ) {
        let Some((first, count)) = missing.next() else { return };
        self.tell(log, event, ErrorKind::Intransitive, || {
            let what = match count {
                0 => format!("leaves {} out", quoted(log, first.host)),
                _ => format!("says {}:{count}", quoted(log, first.host)),
            };
            format!(
                "this event knows of {}:{} ({}), whose clock is higher for other hosts, yet it {what}; this clock should say {} or more",
                cause.name,
                cause.count,
                log.place(cause.line),
                list(log, std::iter::once(first).chain(missing.map(|(entry, _)| entry)))
            )
        });
    }

    pub(super) fn circle(&mut self, log: &Log, event: usize, cause: Mention) {
        self.tell(log, event as u32, ErrorKind::Cycle, || {
            let Mention { name, count, line } = cause;
            format!(
                "this event knows of {name}:{count} ({}), which comes after it: each would be before the other; one of the \
                 two clocks should not know of the other",
                log.place(line)
            )
        });
    }

    /// The clock counts more events than there are, in a log that is whole.
    pub(super) fn beyond(&mut self, log: &Log, event: u32, entry: Entry, highest: u32) {
        self.tell(log, event, ErrorKind::TooMuch, || {
            let (name, count) = (quoted(log, entry.host), entry.count);
            format!(
                "the clock counts {count} events of {name}, which has only {highest}; this clock should say \
                 {name}:{highest} or less, unless the last lines of {name} are missing"
            )
        });
    }
}

fn own_name(log: &Log, event: u32) -> String {
    quoted(log, log.events[event as usize].host)
}

fn quoted(log: &Log, host: u16) -> String {
    short(log.hosts.name(host))
}

/// A name in quotes, and no more of it than is needed.
fn short(name: &str) -> String {
    match name.char_indices().nth(MAX_NAME) {
        None => format!("{name:?}"),
        Some((end, _)) => format!("{:?}", format!("{}…", &name[..end])),
    }
}

fn list(log: &Log, entries: impl Iterator<Item = Entry>) -> String {
    let (mut shown, mut rest) = (Vec::new(), 0);
    for entry in entries {
        if shown.len() < MAX_NAMED {
            shown.push(format!("{}:{}", quoted(log, entry.host), entry.count));
        } else {
            rest += 1;
        }
    }
    if rest > 0 {
        shown.push(format!("{rest} more"));
    }
    shown.join(", ")
}
