//! Infers which clock in a line belongs to the event, and which word names the host.
//!
//! # The idea
//! Every candidate for the host is tried: the word that is a key of the clock, the first words of the line,
//! the words before the clock, the file name, and the words of the previous line. The candidate that makes
//! the clocks most consistent wins, and ties go to the simplest. A log level, verb or source location wins
//! only if it fits much better. If nothing fits, the text is not a log.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::line::{Line, Stamped, words_of};
use super::transitions::Transitions;
use super::usual::ClockShape;
use super::{LEVELS, SourceLine, host_names};
use crate::log::{Entry, Hosts, Log};
use crate::readers::guess::fit::{self, Fit};
use crate::readers::guess::rows;
use crate::text::members::offset;
use crate::text::phrase;

/// How many words to try as the host name in each of three places:
/// `[start of the line, just before the clock, previous line]`.
const WORDS_TRIED: [usize; 3] = [8, 3, 4];

/// Minimum number of consistent vector clocks needed to accept a text as a log when most of its lines have no
/// clock.
const MIN_EVENTS: usize = 3;

/// The placeholder name of an unknown host.
const UNKNOWN_HOST: &str = "?";

/// The source of the host name for a log line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum HostSource {
    /// The host is the word of the line that also appears as a key in its vector clock. If there is no such
    /// word, the one at this index is used.
    Counted(usize),
    /// The host name is the word at this index in the line.
    Word(usize),
    /// The host name is the word at this index, counting backwards from the vector clock. 0 is the word just
    /// before the clock.
    Back(usize),
    File,
    /// The host name is the word at this index in the nearest earlier line that has no vector clock.
    Above(usize),
    /// The host is not named, and is inferred from the vector clocks.
    Clock,
}

/// The inferred layout of a log's lines: where to find each event's clock and host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LineLayout {
    is_list: bool,
    is_last: bool,
    pub(super) name: HostSource,
    /// Number of sampled events that have clock errors under this layout.
    pub(super) error_count: usize,
    /// Whether each clock line is preceded by its own line of event text.
    pub(super) has_line_above: bool,
    /// Whether a receive takes two lines: first the message's clock, then the receiver's updated clock.
    pub(super) has_split_receives: bool,
    /// The accepted host names, one per position of the list-style clocks. `None` accepts any name.
    hosts: Option<BTreeSet<String>>,
    /// The shape that identifies real clocks, if the log also contains other lists or maps.
    pub(super) usual: Option<ClockShape>,
    /// The layout of the pairs of clocks, if the log prints one before and one after each event.
    pub(super) transitions: Option<Transitions>,
    /// The host name for each position of a list-style clock, when hosts are inferred from the clocks.
    names: BTreeMap<u16, String>,
}

/// A sampled line that contains a vector clock, with the context that may name its host.
#[derive(Clone)]
pub(super) struct ClockLine<'a> {
    pub(super) found: SourceLine<'a>,
    pub(super) line: Line<'a>,
}

impl ClockLine<'_> {
    /// Returns whether the line mentions a clock, a send or a receive.
    pub(super) fn speaks_of_events(&self) -> bool {
        words_of(self.found.text).any(|word| {
            let word = word.to_lowercase();
            phrase::verb(&word).is_some() || word.ends_with("clock") || rows::names_clock(&word)
        })
    }
}

impl LineLayout {
    /// Infers where the host and vector clock are in each line of `sample`, or returns `None` if no layout
    /// fits. `is_part` means that the log continues beyond the sample. `is_dense` means that at least about
    /// half of its lines have a clock. `is_last` says which of a line's clocks is its own, if that is known.
    pub(super) fn of(
        sample: &[ClockLine<'_>],
        is_last: Option<bool>,
        is_part: bool,
        is_dense: bool,
    ) -> Option<Self> {
        let mut best: Option<((usize, usize, usize), Self, Fit)> = None;
        let (mut rank, mut tried) = (0, Vec::new());
        for is_list in [false, true] {
            let has_it = |sighted: &&ClockLine<'_>| sighted.line.stamped(is_list, true).is_some();
            if sample.iter().filter(has_it).count() * 2 < sample.len() {
                continue;
            }
            let has_several = sample.iter().any(|sighted| sighted.line.clocks.len() > 1);
            tried.push((is_list, is_last.unwrap_or(true)));
            tried.extend((has_several && is_last.is_none()).then_some((is_list, false)));
        }
        for (is_list, is_last) in tried {
            let all: Vec<(&ClockLine<'_>, Stamped<'_>)> = sample
                .iter()
                .filter_map(|sighted| Some((sighted, sighted.line.stamped(is_list, is_last)?)))
                .collect();
            for name in names(&all, is_list) {
                rank += 1;
                let mut way = Self {
                    is_list,
                    is_last,
                    name,
                    error_count: 0,
                    has_line_above: false,
                    has_split_receives: false,
                    hosts: None,
                    usual: None,
                    transitions: None,
                    names: BTreeMap::new(),
                };
                way.hosts = way.most_frequent_hosts(&all);
                let Some((fit, penalty)) = way.judge(&all, is_part) else { continue };
                let cost = (fit.error_count + penalty, fit.gaps, rank);
                if best.as_ref().is_none_or(|(min, ..)| cost < *min) {
                    best = Some((cost, way, fit));
                }
                if cost.0 + cost.1 == 0 {
                    break;
                }
            }
        }
        let (_, mut way, mut fit) = best?;
        // Sparse clocks are accepted only if they are fully consistent.
        if !is_dense && (fit.error_count > 0 || fit.corroborated < fit.events || fit.events < MIN_EVENTS) {
            return None;
        }
        let all: Vec<(&ClockLine<'_>, Stamped<'_>)> = sample
            .iter()
            .filter_map(|sighted| Some((sighted, sighted.line.stamped(way.is_list, way.is_last)?)))
            .collect();
        if fit.error_count > 0 && way.name != HostSource::Clock {
            let mut log = way.log(&all)?;
            fit::merge_split_receives(&mut log);
            let merged = Fit::of(&mut log, is_part);
            way.has_split_receives = merged.error_count == 0;
            fit = if way.has_split_receives { merged } else { fit };
        }
        way.error_count = fit.error_count;
        way.is_log(&all, fit).then(|| {
            way.has_line_above = have_own_lines_above(&all);
            let _unnamed = way.name_indices(&all);
            way
        })
    }

    /// Selects the event's clock in a line according to this layout.
    pub(super) fn stamped<'a>(&self, line: &Line<'a>) -> Option<Stamped<'a>> {
        line.stamped(self.is_list, self.is_last)
    }

    /// Finds the host of a log line, and returns `(word index, host name)`. The index is `None` if the name
    /// does not come from the line itself, but for example from the file name.
    pub(super) fn host(
        &self,
        found: &SourceLine<'_>,
        stamped: &Stamped<'_>,
    ) -> Option<(Option<usize>, String)> {
        let word = |at: usize| {
            let word = *stamped.words.get(at)?;
            // A word such as `P0->P1` also names the peer, so it stays in the event's text.
            let own = host_names::acting_end(word, &stamped.words);
            Some(own.map_or_else(|| (Some(at), word.to_owned()), |own| (None, own.to_owned())))
        };
        let host = match self.name {
            HostSource::Counted(usual) => stamped
                .find_host_word()
                .map(|(at, name, _)| (Some(at), name.to_owned()))
                .or_else(|| word(usual)),
            HostSource::Word(at) => word(at),
            HostSource::Back(back) => word(stamped.words_before().checked_sub(back + 1)?),
            HostSource::File => Some((None, found.file?.to_owned())),
            HostSource::Above(at) => Some((None, words_of(found.above).nth(at)?.to_owned())),
            HostSource::Clock => Some((None, UNKNOWN_HOST.to_owned())),
        };
        host.filter(|(_, name)| self.hosts.as_ref().is_none_or(|hosts| hosts.contains(name)))
    }

    /// Returns the n most frequent host names, where n is the length of the log's list-style vector clocks.
    /// Returns `None` if there are fewer than n names, or if the remaining names occur on over a quarter of
    /// the lines.
    fn most_frequent_hosts(&self, all: &[(&ClockLine<'_>, Stamped<'_>)]) -> Option<BTreeSet<String>> {
        let places = all.iter().map(|(_, stamped)| stamped.clock.list_len).max().filter(|_| self.is_list)?;
        let mut hosts: Vec<(usize, String)> = Vec::new();
        for (sighted, stamped) in all {
            let Some((_, host)) = self.host(&sighted.found, stamped) else { continue };
            match hosts.iter_mut().find(|(_, known)| *known == host) {
                Some((events, _)) => *events += 1,
                None => hosts.push((1, host)),
            }
        }
        hosts.sort_by_key(|(events, _)| Reverse(*events));
        let others: usize = hosts.iter().skip(places).map(|(events, _)| events).sum();
        let are_all = hosts.len() >= places && others * 4 <= all.len();
        are_all.then(|| hosts.into_iter().take(places).map(|(_, host)| host).collect())
    }

    /// Returns the event text from the line above the clock, without the host.
    pub(super) fn text_above(&self, found: &SourceLine<'_>, host: &str) -> String {
        let words: Vec<&str> = words_of(found.above).collect();
        let at = match self.name {
            HostSource::Above(at) => Some(at),
            _ => words.iter().position(|word| *word == host),
        };
        let own = at.map_or(0, |at| at + 1).min(words.len());
        let from = words.get(own).map_or(0, |word| offset(found.above, word));
        found.above[from..].trim().to_owned()
    }

    /// Scores this guess at the line layout on the sampled lines. Returns how consistent the vector clocks
    /// are under it, and a penalty for implausible host names and skipped lines. Returns `None` if the layout
    /// is impossible.
    fn judge(&self, all: &[(&ClockLine<'_>, Stamped<'_>)], is_part: bool) -> Option<(Fit, usize)> {
        let mut log = self.log(all)?;
        fit::drop_repeated(&mut log);
        let without = all.len() - log.events.len();
        let names = (0..log.events.len()).map(|event| log.hosts.name(log.events[event].host));
        let is_given = matches!(self.name, HostSource::Counted(_) | HostSource::File | HostSource::Clock);
        let is_unlikely = !is_given && names.filter(|host| !may_be_host(host)).count() * 2 > all.len();
        if self.name == HostSource::Clock {
            self.name_owners(&mut log)?;
        }
        let fit = Fit::of(&mut log, is_part);
        if matches!(self.name, HostSource::Above(_)) && !self.do_clocks_confirm_headings(all, fit) {
            return None;
        }
        let doubt = match self.name {
            // Inferring hosts from the clocks is reliable only if no event is missing.
            HostSource::Clock => all.len() / 8 + usize::from(fit.gaps > 0),
            _ if is_unlikely => 1 + all.len() / 4,
            _ => 0,
        };
        Some((fit, without + doubt))
    }

    /// Returns whether the clocks confirm the hosts that this layout takes from earlier lines. Otherwise any
    /// prose, such as `Booting`, would become a host, and any numbers below it that host's clocks.
    fn do_clocks_confirm_headings(&self, all: &[(&ClockLine<'_>, Stamped<'_>)], fit: Fit) -> bool {
        let (mut hosts, mut named) = (BTreeSet::new(), 0);
        for (sighted, stamped) in all {
            let Some((_, host)) = self.host(&sighted.found, stamped) else { continue };
            named += usize::from(stamped.clock.names.iter().any(|name| name.eq_ignore_ascii_case(&host)));
            hosts.insert(host);
        }
        match hosts.len() {
            _ if named * 2 > fit.events => true,
            0 | 1 => self.is_list && fit.error_count == 0,
            _ => fit.error_count * 4 <= fit.events || have_own_lines_above(all),
        }
    }

    /// Builds a trial log from the sample. Returns `None` if there are more hosts than list-style clock
    /// positions.
    fn log(&self, all: &[(&ClockLine<'_>, Stamped<'_>)]) -> Option<Log> {
        let mut log = Log::default();
        let mut hosts = BTreeSet::new();
        let places = all.iter().map(|(_, stamped)| stamped.clock.list_len).max().unwrap_or_default();
        for (line, (sighted, stamped)) in (1..).zip(all) {
            let Some((_, host)) = self.host(&sighted.found, stamped) else { continue };
            let clock = |hosts: &mut Hosts, out: &mut Vec<Entry>| {
                let counts = stamped.clock.names.iter().zip(&stamped.clock.counts);
                for (index, (name, &count)) in counts.enumerate() {
                    let host = if self.is_list { hosts.numbered(index) } else { hosts.intern(name) };
                    out.extend((count > 0).then_some(Entry { host, count }));
                }
                Ok(())
            };
            log.add(line, &host, sighted.found.text, None, clock).ok()?;
            hosts.insert(host);
        }
        (!self.is_list || hosts.len() <= places).then_some(log)
    }

    /// Returns whether the sample, read with this layout, is plausibly a log rather than other numeric data.
    fn is_log(&self, all: &[(&ClockLine<'_>, Stamped<'_>)], fit: Fit) -> bool {
        let is_named = || {
            let exact =
                all.iter().filter(|(_, it)| it.find_host_word().is_some_and(|(_, _, is_whole)| is_whole));
            exact.count() * 2 > all.len()
        };
        if self.is_list && self.has_lamport_pairs(all) {
            return false;
        }
        // Every host has its own clock entry, so `{"id": 1}` cannot be the clock of two hosts.
        let names: BTreeSet<&String> = all.iter().flat_map(|(_, stamped)| &stamped.clock.names).collect();
        let hosts: BTreeSet<String> =
            all.iter().filter_map(|(sighted, it)| Some(self.host(&sighted.found, it)?.1)).collect();
        if !self.is_list && (names.len() < hosts.len() || self.name == HostSource::Clock && names.len() < 2) {
            return false;
        }
        // If half of the events have errors and half have gaps, the numbers are not clocks.
        if fit.error_count.min(fit.gaps) * 2 >= fit.events {
            return false;
        }
        // A previous or received clock on the same line cannot exceed the event's clock.
        let is_beside = |(sighted, stamped): &&(&ClockLine<'_>, Stamped<'_>)| {
            let mut others = sighted.line.clocks.iter().filter(|it| it.list_len == stamped.clock.list_len);
            others.any(|other| {
                self.is_list && other.counts.iter().zip(&stamped.clock.counts).any(|(it, own)| it > own)
            })
        };
        if all.iter().filter(is_beside).count() * 4 > all.len() {
            return false;
        }
        // Names with numbers but no brackets usually count something else.
        let is_bare = all.iter().any(|(_, stamped)| stamped.clock.is_bare);
        if !self.is_list && matches!(self.name, HostSource::Counted(_)) && !is_bare && is_named() {
            return true;
        }
        let is_told = || all.iter().filter(|(sighted, _)| sighted.speaks_of_events()).count() * 2 > all.len();
        if is_bare && fit.error_count > 0 || self.counts_rows(all) && fit.gaps > 0 && !is_told() {
            return false;
        }
        // A few rows of arbitrary numbers can fit after one correction, with the rest attributed to gaps.
        if fit.error_count > 0 && (fit.error_count + fit.gaps) * 2 >= fit.events && !is_told() {
            return false;
        }
        // `a {order: 1}` is a style sheet: no host is named, and no clock has a second entry.
        let is_single = || all.iter().all(|(_, stamped)| stamped.clock.names.len() == 1);
        if self.name == HostSource::Clock && !self.is_list && is_single() && !is_told() {
            return false;
        }
        // A single word next to increasing numbers could be anything.
        let is_name = |host: &String| host.contains(|it: char| it.is_ascii_digit());
        let is_word = hosts.len() == 1 && matches!(self.name, HostSource::Word(_) | HostSource::Back(_));
        if is_word && !is_told() && (fit.error_count > 0 || !hosts.iter().all(is_name)) {
            return false;
        }
        // In an ordinary table, several columns may increase on every row.
        let rises = |place: usize| {
            let count = |stamped: &Stamped<'_>| stamped.clock.counts.get(place).copied().unwrap_or_default();
            all.windows(2).all(|pair| count(&pair[0].1) < count(&pair[1].1))
        };
        let is_table = || (0..all[0].1.clock.list_len).filter(|&place| rises(place)).count() > 1;
        let backed =
            if self.name == HostSource::Clock { fit.corroborated - fit.alone } else { fit.corroborated };
        fit.error_count * 2 <= fit.events && (is_told() || backed * 2 > fit.events && !is_table())
    }

    /// Returns whether the lists are (Lamport time, process ID) pairs such as `(3, 1)`, in which each host's
    /// second element is constant.
    fn has_lamport_pairs(&self, all: &[(&ClockLine<'_>, Stamped<'_>)]) -> bool {
        let mut own: BTreeMap<String, Vec<(u32, u32)>> = BTreeMap::new();
        for (sighted, stamped) in all {
            let ([time, who], Some((_, host))) =
                (&stamped.clock.counts[..], self.host(&sighted.found, stamped))
            else {
                return false;
            };
            own.entry(host).or_default().push((*time, *who));
        }
        let is_numbered = |times: &Vec<(u32, u32)>| {
            times.windows(2).all(|pair| pair[0].0 < pair[1].0 && pair[0].1 == pair[1].1)
        };
        let numbers: BTreeSet<u32> = own.values().map(|times| times[0].1).collect();
        numbers.len() == own.len()
            && own.values().all(is_numbered)
            && own.values().filter(|times| times.len() > 1).count() > 1
    }

    /// Returns whether the word guessed to be the host is really a counter in every line, like the number in
    /// `row 1` or `epoch 2`.
    fn counts_rows(&self, all: &[(&ClockLine<'_>, Stamped<'_>)]) -> bool {
        let HostSource::Word(at) = self.name else { return false };
        let is_row = |(_, stamped): &(&ClockLine<'_>, Stamped<'_>)| {
            let before = at.checked_sub(1).and_then(|before| stamped.words.get(before));
            stamped.words.get(at).is_some_and(|word| word.bytes().all(|it| it.is_ascii_digit()))
                && before.is_some_and(|it| {
                    it.chars().all(char::is_alphabetic) && !phrase::is_kind(it) && !rows::names_host(it)
                })
        };
        all.iter().all(is_row)
    }

    /// Assigns each event to the host inferred from the vector clocks.
    pub(super) fn name_owners(&self, log: &mut Log) -> Option<()> {
        fit::name_owners(log, &self.names)
    }

    /// Finds names for hosts that were inferred only from their positions in clocks such as `[1, 0, 2]`. Does
    /// nothing for other layouts.
    fn name_indices(&mut self, all: &[(&ClockLine<'_>, Stamped<'_>)]) -> Option<()> {
        let log = self.log(all).filter(|_| self.is_list && self.name == HostSource::Clock)?;
        let owners = fit::owners(&log)?;
        let places = log.hosts.all_numbered();
        let place = |owner: &u16| places.iter().position(|place| place == owner);
        let lines =
            all.iter().zip(&owners).map(|((_, stamped), owner)| Some((place(owner)?, &*stamped.words)));
        self.names = host_names::infer(&lines.collect::<Option<Vec<_>>>()?, places.len());
        Some(())
    }
}

/// Returns whether each line with a clock is preceded by its own line without one.
fn have_own_lines_above(all: &[(&ClockLine<'_>, Stamped<'_>)]) -> bool {
    all.windows(2).all(|pair| pair[0].0.found.above_at < pair[1].0.found.above_at)
        && all.iter().all(|(sighted, _)| sighted.found.above_at > 0)
}

/// Returns the candidate sources of the host name, simplest first.
fn names(all: &[(&ClockLine<'_>, Stamped<'_>)], is_list: bool) -> Vec<HostSource> {
    let mut names = Vec::new();
    if !is_list {
        let exact = |(_, it): &(&ClockLine<'_>, Stamped<'_>)| {
            it.find_host_word().filter(|(.., is_whole)| *is_whole).map(|it| it.0)
        };
        let at = all.iter().find_map(exact);
        if all.iter().filter(|it| exact(it).is_some() && exact(it) == at).count() * 4 > all.len() * 3 {
            return vec![HostSource::Counted(at.unwrap_or_default())];
        }
        let mut own: Vec<usize> = all.iter().filter_map(|(_, it)| Some(it.find_host_word()?.0)).collect();
        own.sort_unstable();
        let usual = own.chunk_by(|one, other| one == other).max_by_key(|same| same.len());
        names.extend(usual.filter(|_| own.len() * 2 > all.len()).map(|same| HostSource::Counted(same[0])));
    }
    let [first, back, above] = WORDS_TRIED;
    names.extend((0..first).map(HostSource::Word));
    names.extend((0..back).map(HostSource::Back));
    let file = all.iter().any(|(sighted, _)| sighted.found.file.is_some()).then_some(HostSource::File);
    // Map-style clocks already name their hosts, so prefer those names to file names.
    names.extend(if is_list { file } else { Some(HostSource::Clock) });
    names.extend(if is_list { None } else { file });
    names.extend((0..above).map(HostSource::Above));
    names.extend(is_list.then_some(HostSource::Clock));
    names
}

/// Returns whether a word is a plausible host name, rather than a log level, verb, source location or field
/// label.
pub(super) fn may_be_host(word: &str) -> bool {
    let is_level = LEVELS.iter().any(|level| level.eq_ignore_ascii_case(word));
    let is_place = word.rsplit_once(':').is_some_and(|(file, line)| {
        file.contains('.') && !file.contains(|it: char| it.is_ascii_digit()) && line.parse::<u32>().is_ok()
    });
    let small = word.to_lowercase();
    !is_level
        && !is_place
        && word.contains(char::is_alphanumeric)
        && !phrase::is_kind(word)
        && phrase::verb(&small).is_none()
        && !rows::is_usual(word)
}
