//! Error messages for inconsistent clocks in a log, with the location and the expected value.
//!
//! Must not depend on how the errors were detected.

use std::collections::BTreeSet;

use lightcone_formats::{ErrorKind, LogError, Unread};

use crate::graph::links::NO_MESSAGES;
use crate::limits::MAX_ERRORS;
use crate::log::{Entry, Log};
use crate::text::phrase;

/// Maximum number of clock entries listed in an error message. The rest are only counted.
const MAX_NAMED: usize = 4;

/// Maximum number of characters of a name that are quoted in an error message.
const MAX_NAME: usize = 40;

/// Maximum number of earlier events that are searched for a clock that a faulty event repeats.
const MAX_LOOK_BACK: usize = 256;

/// The host name, counter and line that identify an event in an error message.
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

/// The errors and gaps found in a log.
#[derive(Clone, Debug, Default)]
pub(crate) struct Errors {
    pub(crate) reported: Vec<LogError>,
    /// Number of errors that were counted but not stored, because `MAX_ERRORS` was reached.
    pub(crate) omitted: u32,
    /// The lines that refer to something missing from the log.
    pub(crate) gaps: Unread,
    /// The events that receive a named message whose send is missing.
    pub(crate) without_send: BTreeSet<u32>,
    /// Hosts already reported as having no events.
    absent: BTreeSet<u16>,
    /// The events with errors.
    events: Vec<u32>,
}

/// Returns the line of a recent event whose vector clock `event` seems to have copied from a message.
fn line_with_same_clock(log: &Log, event: usize) -> Option<u32> {
    let clock = Some(log.clock(event)).filter(|clock| !clock.is_empty())?;
    // A receive with the sender's clock may have been attributed to the sender.
    let is_receive = phrase::words(log.text(event)).any(phrase::suggests_receive);
    let is_repeated = |&other: &usize| {
        (is_receive || log.events[other].host != log.events[event].host) && log.clock(other) == clock
    };
    (event.saturating_sub(MAX_LOOK_BACK)..event).find(is_repeated).map(|other| log.events[other].line)
}

impl Errors {
    fn report(&mut self, log: &Log, event: u32, kind: ErrorKind, says: impl FnOnce() -> String) {
        self.events.push(event);
        if self.reported.len() >= MAX_ERRORS {
            self.omitted += 1;
            return;
        }
        let line = log.events[event as usize].line;
        let says = match line_with_same_clock(log, event as usize) {
            Some(earlier) => format!(
                "this event repeats the vector clock of {}, but a receive must print its own clock after the merge; {}",
                log.location(earlier),
                says()
            ),
            None => says(),
        };
        self.reported.push(LogError { line, kind, says });
    }

    /// Records a gap: information that is missing from the log, which is not an error.
    fn record_gap(&mut self, log: &Log, event: u32, says: impl FnOnce() -> String) {
        self.gaps.add_by(log.events[event as usize].line, says);
    }

    /// Records that the log is incomplete: `event` refers to the cause `name`, which is missing.
    pub(crate) fn no_cause(&mut self, log: &Log, event: u32, name: &str) {
        self.record_gap(log, event, || format!("its cause {} is not in this log", short(name)));
    }

    /// Records that the log is incomplete: `event` receives the message `name`, whose send is missing.
    pub(crate) fn no_send(&mut self, log: &Log, event: u32, name: &str) {
        self.without_send.insert(event);
        self.record_gap(log, event, || format!("the sending of {} is not in this log", short(name)));
    }

    /// Records that the log is incomplete: `event` has no timestamp, although other events do.
    pub(crate) fn no_time(&mut self, log: &Log, event: u32) {
        self.record_gap(log, event, || match log.links.is_unordered {
            true => "this event has no time, so its position among its host's events is unknown".to_owned(),
            false => "this event has no time, so the events of each host are in the order of the file, although their times \
                      say otherwise"
                .to_owned(),
        });
    }

    /// Records that the log gives only the order of events on each host, and no messages.
    pub(crate) fn no_messages(&mut self, log: &Log) {
        self.record_gap(log, 0, || NO_MESSAGES.to_owned());
    }

    /// Reports a cycle: `event` lists `cause` as a cause, but also happens before it.
    pub(crate) fn cycle_of_ids(&mut self, log: &Log, event: u32, cause: u32) {
        self.report(log, event, ErrorKind::Cycle, || {
            format!(
                "this event names a cause ({}) that is also its effect; remove one of the two references",
                log.location(log.events[cause as usize].line)
            )
        });
    }

    /// Warns that a number does not increase from `cause` to `effect`, each given as (event, number).
    pub(crate) fn unchecked_counter(&mut self, log: &Log, effect: (u32, u32), cause: (u32, u32)) {
        self.record_gap(log, effect.0, || {
            let (own, earlier) = (effect.1, cause.1);
            let place = log.location(log.events[cause.0 as usize].line);
            format!(
                "the number {own} does not exceed the {earlier} of its cause on {place}, but was not checked; if \
                 these are Lamport times, label them as in `lamport={own}`"
            )
        });
    }

    /// Reports that a Lamport clock did not increase from `cause` to `event`.
    pub(crate) fn lamport(&mut self, log: &Log, event: u32, cause: u32) {
        self.report(log, event, ErrorKind::NonMonotone, || {
            let [before, here] = [cause, event].map(|event| &log.events[event as usize]);
            format!(
                "the clock says {}, but its cause ({}) says {}; it should say {} or more",
                here.lamport,
                log.location(before.line),
                before.lamport,
                u64::from(before.lamport) + 1
            )
        });
    }

    /// Reports that the Lamport clock of `event` is too high for the later event `effect`.
    pub(crate) fn lamport_ahead(&mut self, log: &Log, event: u32, effect: u32) {
        self.report(log, event, ErrorKind::NonMonotone, || {
            let [here, after] = [event, effect].map(|event| &log.events[event as usize]);
            let (says, place, next) = (here.lamport, log.location(after.line), after.lamport);
            format!(
                "the clock says {says}, but a later event ({place}) says {next}; it should say less than \
                 {next}"
            )
        });
    }

    /// Sorts the errors by line, and returns for each event whether it has an error.
    ///
    /// Drops transitivity errors on lines that also have a cycle or monotonicity error, so that one wrong
    /// number gives one error.
    pub(crate) fn finish(&mut self, log: &Log) -> Vec<bool> {
        let of_kind = |wanted: ErrorKind| self.reported.iter().filter(move |error| error.kind == wanted);
        let circles = of_kind(ErrorKind::Cycle).chain(of_kind(ErrorKind::NonMonotone));
        let circles: BTreeSet<u32> = circles.map(|error| error.line).collect();
        self.reported.retain(|error| error.kind != ErrorKind::Intransitive || !circles.contains(&error.line));
        self.reported.sort_by_key(|error| (error.line, error.kind));
        self.reported.dedup();
        self.gaps.sort();
        let mut is_suspect = vec![false; log.events.len()];
        self.events.iter().for_each(|&event| is_suspect[event as usize] = true);
        is_suspect
    }

    pub(super) fn own_left_out(&mut self, log: &Log, event: u32, expected: u32) {
        self.report(log, event, ErrorKind::Gap, || {
            let name = own_name(log, event);
            format!("the clock leaves out its own host; it should say {name}:{expected}")
        });
    }

    /// Records that the log is incomplete: a host's own vector clock entry skips values, jumping to `own` at
    /// `event`. `before` is the host's previous event, if any.
    pub(super) fn gap(&mut self, log: &Log, event: u32, own: u32, before: Option<Mention>) {
        self.record_gap(log, event, || {
            let name = own_name(log, event);
            match before {
                None => format!(
                    "the first event of {name} here has the count {own}: its earlier events are not in \
                     this log"
                ),
                Some(before) => format!(
                    "{name} goes from {} ({}) to {own}: the events in between are not in this log",
                    before.count,
                    log.location(before.line)
                ),
            }
        });
    }

    /// Records that the log is incomplete: the vector clock of `event` counts events that are missing. A host
    /// with no events at all is reported only once.
    pub(super) fn missing_events(&mut self, log: &Log, event: u32, entry: Entry, highest: u32) {
        if highest == 0 && !self.absent.insert(entry.host) {
            return;
        }
        self.record_gap(log, event, || {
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

    /// Returns the hosts that occur in clocks but have no events in the log.
    pub(super) fn absent(&self) -> impl Iterator<Item = u16> {
        self.absent.iter().copied()
    }

    /// Reports that a host's own counter is inconsistent with its previous and next events.
    pub(super) fn report_own_count(&mut self, log: &Log, event: u32, own: u32, expected: u32, line: u32) {
        let kind = if own < expected { ErrorKind::NonMonotone } else { ErrorKind::Gap };
        self.report(log, event, kind, || {
            let name = own_name(log, event);
            format!(
                "{name} is at {} on {}, but at {own} here; this clock should say {name}:{expected}",
                expected - 1,
                log.location(line)
            )
        });
    }

    /// Reports a spike in a vector clock. At `event`, the entry for another host is higher than at the events
    /// just before and after.
    pub(super) fn report_known_count(&mut self, log: &Log, event: u32, entry: Entry, expected: u32) {
        self.report(log, event, ErrorKind::NonMonotone, || {
            let name = quoted(log, entry.host);
            format!(
                "the clock counts {} for {name}, but the next event of this host counts only {expected}; \
                 this clock should say {name}:{expected}, or the next one should be higher",
                entry.count
            )
        });
    }

    /// Reports one wrong vector clock entry as the cause of all the log's inconsistencies. `entry` holds the
    /// wrong value, which has already been corrected in `log`. `rival` is the number of another line that
    /// could be at fault instead.
    pub(super) fn blame(&mut self, log: &Log, event: u32, kind: ErrorKind, entry: Entry, rival: Option<u32>) {
        self.report(log, event, kind, || {
let or = rival.map_or_else(String::new, |line| format!(", or else {} is wrong", log.location(line)));
            let name = quoted(log, entry.host);
            format!(
                "the clock counts {} for {name}, which contradicts other clocks; with {name}:{} here they all agree{or}",
                entry.count,
                log.count(event, entry.host)
            )
        });
    }

    /// Reports a clock entry whose host name appears to be a misspelling of `meant`.
    pub(super) fn misspelt(&mut self, log: &Log, event: u32, entry: Entry, meant: u16) {
        self.report(log, event, ErrorKind::UnknownHost, || {
            let [name, meant] = [entry.host, meant].map(|host| quoted(log, host));
            format!(
                "the clock counts {} for {name}, which has no event in this log; you may mean {meant}",
                entry.count
            )
        });
    }

    pub(super) fn repeated_count(&mut self, log: &Log, event: u32, before: Mention) {
        self.report(log, event, ErrorKind::NonMonotone, || {
            let Mention { name, count, line } = before;
            format!(
                "{name} is already at {count} on {}; each event adds one, so this clock should say {name}:{}",
                log.location(line),
                u64::from(count) + 1
            )
        });
    }

    /// Reports vector clock entries that have decreased since the host's previous event, which is on `line`.
    /// `fallen` yields `(previous entry, new value)` pairs.
    pub(super) fn falls(
        &mut self,
        log: &Log,
        event: u32,
        line: u32,
        mut fallen: impl Iterator<Item = (Entry, u32)>,
    ) {
        let Some((first, count)) = fallen.next() else { return };
        self.report(log, event, ErrorKind::NonMonotone, || {
            let name = quoted(log, first.host);
            format!(
                "{name} falls from {} ({}) to {count}, but an entry of a vector clock never decreases; \
                 this clock should say {} or more",
                first.count,
                log.location(line),
                list(log, std::iter::once(first).chain(fallen.map(|(before, _)| before)))
            )
        });
    }

    /// Reports that the vector clock of `event` is lower than that of its `cause` in some entries. `missing`
    /// yields them as `(cause's entry, event's value)` pairs.
    pub(super) fn intransitive(
        &mut self,
        log: &Log,
        event: u32,
        cause: &Mention,
        mut missing: impl Iterator<Item = (Entry, u32)>,
    ) {
        let Some((first, count)) = missing.next() else { return };
        self.report(log, event, ErrorKind::Intransitive, || {
            let what = match count {
                0 => format!("leaves {} out", quoted(log, first.host)),
                _ => format!("says {}:{count}", quoted(log, first.host)),
            };
            format!(
                "this event knows of {}:{} ({}), whose clock is higher for other hosts, yet it {what}; this clock should say {} or more",
                cause.name,
                cause.count,
                log.location(cause.line),
                list(log, std::iter::once(first).chain(missing.map(|(entry, _)| entry)))
            )
        });
    }

    pub(super) fn cycle(&mut self, log: &Log, event: usize, cause: Mention) {
        self.report(log, event as u32, ErrorKind::Cycle, || {
            let Mention { name, count, line } = cause;
            format!(
                "this event knows of {name}:{count} ({}), which comes after it: each would be before the other; one of the \
                 two clocks should not know of the other",
                log.location(line)
            )
        });
    }

    /// Reports a clock that counts more events than exist in a complete log.
    pub(super) fn excess_count(&mut self, log: &Log, event: u32, entry: Entry, highest: u32) {
        self.report(log, event, ErrorKind::TooMuch, || {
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

/// Quotes a name, truncated to `MAX_NAME` characters.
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
