//! Which of the clocks in a line is that of its event, and which word names the host.
//!
//! # The idea
//! Whatever may name the host is tried: the word that the clock counts, each word from the start of the line and from the
//! clock back, the file, the words of the line above. That one is taken under which the clocks fit best; of several the
//! simplest. A level, a verb or a place in a program is taken only where it fits much better. If nothing fits, it is no log.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::line::{Line, Stamped, words_of};
use super::usual::Usual;
use super::{Found, LEVELS};
use crate::log::{Entry, Hosts, Log};
use crate::readers::guess::fit::{self, Fit};
use crate::readers::guess::rows;
use crate::text::members::offset;
use crate::text::phrase;

/// How many words from the start are tried, from the clock back, and of the line above.
const WORDS_TRIED: [usize; 3] = [8, 3, 4];

/// How many clocks between other lines are no accident.
const MIN_EVENTS: usize = 3;

/// How a host is called of whom nothing is known.
const NOBODY: &str = "?";

/// What names the host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Name {
    /// The word that the clock counts, and the word at this place where there is none.
    Counted(usize),
    /// The word at this place.
    Word(usize),
    /// The word so far before the clock.
    Back(usize),
    File,
    /// The word at this place of the line above that holds no clock.
    Above(usize),
    /// Nothing does, but the clocks tell whose events are.
    Clock,
}

/// How the lines of a log are written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Way {
    is_list: bool,
    is_last: bool,
    pub(super) name: Name,
    /// How many of its events have errors.
    pub(super) wrong: usize,
    /// Whether each clock has a line of its own above it that says what happened.
    pub(super) has_line_above: bool,
    /// Whether the clock of a message has a line of its own before that of its receipt.
    pub(super) tells_twice: bool,
    /// The hosts, where there is one for each place of a list: what else stands there is none.
    hosts: Option<BTreeSet<String>>,
    /// What its clocks have in common, where other lists and maps stand between them.
    pub(super) usual: Option<Usual>,
    /// What the places of lists are called where the clocks tell whose events are.
    names: BTreeMap<u16, String>,
}

/// A line with its clock, and what may name the host.
pub(super) struct Sighted<'a> {
    pub(super) found: Found<'a>,
    pub(super) line: Line<'a>,
}

impl Sighted<'_> {
    /// Whether a word of the line names a clock, a send or a receive.
    pub(super) fn speaks_of_events(&self) -> bool {
        words_of(self.found.text).any(|word| {
            let word = word.to_lowercase();
            phrase::verb(&word).is_some() || word.ends_with("clock") || rows::names_clock(&word)
        })
    }
}

impl Way {
    /// The way that fits best, if any does. Of a log that goes on, this is a part.
    pub(super) fn of(sample: &[Sighted<'_>], is_part: bool, is_dense: bool) -> Option<Self> {
        let mut best: Option<((usize, usize, usize), Self, Fit)> = None;
        let (mut rank, mut tried) = (0, Vec::new());
        for is_list in [false, true] {
            let has_it = |sighted: &&Sighted<'_>| sighted.line.stamped(is_list, true).is_some();
            if sample.iter().filter(has_it).count() * 2 < sample.len() {
                continue;
            }
            let has_several = sample.iter().any(|sighted| sighted.line.clocks.len() > 1);
            tried
                .extend([true, false].into_iter().take(1 + usize::from(has_several)).map(|it| (is_list, it)));
        }
        for (is_list, is_last) in tried {
            let all: Vec<(&Sighted<'_>, Stamped<'_>)> = sample
                .iter()
                .filter_map(|sighted| Some((sighted, sighted.line.stamped(is_list, is_last)?)))
                .collect();
            for name in names(&all, is_list) {
                rank += 1;
                let mut way = Self {
                    is_list,
                    is_last,
                    name,
                    wrong: 0,
                    has_line_above: false,
                    tells_twice: false,
                    hosts: None,
                    usual: None,
                    names: BTreeMap::new(),
                };
                way.hosts = way.regulars(&all);
                let Some((fit, penalty)) = way.judge(&all, is_part) else { continue };
                let cost = (fit.wrong + penalty, fit.gaps, rank);
                if best.as_ref().is_none_or(|(least, ..)| cost < *least) {
                    best = Some((cost, way, fit));
                }
                if cost.0 + cost.1 == 0 {
                    break;
                }
            }
        }
        let (_, mut way, mut fit) = best?;
        // Clocks that fit each other in all are a log, however much stands between them.
        if !is_dense && (fit.wrong > 0 || fit.backed < fit.events || fit.events < MIN_EVENTS) {
            return None;
        }
        let all: Vec<(&Sighted<'_>, Stamped<'_>)> = sample
            .iter()
            .filter_map(|sighted| Some((sighted, sighted.line.stamped(way.is_list, way.is_last)?)))
            .collect();
        if fit.wrong > 0 && way.name != Name::Clock {
            let mut log = way.log(&all)?;
            fit::merge(&mut log);
            let merged = Fit::of(&mut log, is_part);
            way.tells_twice = merged.wrong == 0;
            fit = if way.tells_twice { merged } else { fit };
        }
        way.wrong = fit.wrong;
        way.is_log(&all, fit).then(|| {
            way.has_line_above =
                all.windows(2).all(|pair| pair[0].0.found.above_at < pair[1].0.found.above_at)
                    && all.iter().all(|(sighted, _)| sighted.found.above_at > 0);
            let _unnamed = way.name_places(&all);
            way
        })
    }

    /// The clock of a line that is read so.
    pub(super) fn stamped<'a>(&self, line: &Line<'a>) -> Option<Stamped<'a>> {
        line.stamped(self.is_list, self.is_last)
    }

    /// The host of a line, and which of its words that is.
    pub(super) fn host(&self, found: &Found<'_>, stamped: &Stamped<'_>) -> Option<(Option<usize>, String)> {
        let word = |at: usize| Some((Some(at), (*stamped.words.get(at)?).to_owned()));
        let host = match self.name {
            Name::Counted(usual) => {
                stamped.named().map(|(at, name, _)| (Some(at), name.to_owned())).or_else(|| word(usual))
            }
            Name::Word(at) => word(at),
            Name::Back(back) => word(stamped.words_before().checked_sub(back + 1)?),
            Name::File => Some((None, found.file?.to_owned())),
            Name::Above(at) => Some((None, words_of(found.above).nth(at)?.to_owned())),
            Name::Clock => Some((None, NOBODY.to_owned())),
        };
        host.filter(|(_, name)| self.hosts.as_ref().is_none_or(|hosts| hosts.contains(name)))
    }

    /// The hosts that most lines have, as many as lists have places, if there are so many.
    fn regulars(&self, all: &[(&Sighted<'_>, Stamped<'_>)]) -> Option<BTreeSet<String>> {
        let places = all.iter().map(|(_, stamped)| stamped.clock.places).max().filter(|_| self.is_list)?;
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

    /// What the line above says, without the host.
    pub(super) fn text_above(&self, found: &Found<'_>, host: &str) -> String {
        let words: Vec<&str> = words_of(found.above).collect();
        let at = match self.name {
            Name::Above(at) => Some(at),
            _ => words.iter().position(|word| *word == host),
        };
        let own = at.map_or(0, |at| at + 1).min(words.len());
        let from = words.get(own).map_or(0, |word| offset(found.above, word));
        found.above[from..].trim().to_owned()
    }

    /// How well the clocks fit so, and what speaks against it beside them; `None` if it can't be.
    fn judge(&self, all: &[(&Sighted<'_>, Stamped<'_>)], is_part: bool) -> Option<(Fit, usize)> {
        let mut log = self.log(all)?;
        fit::drop_repeated(&mut log);
        let without = all.len() - log.events.len();
        let names = (0..log.events.len()).map(|event| log.hosts.name(log.events[event].host));
        let is_given = matches!(self.name, Name::Counted(_) | Name::File | Name::Clock);
        let is_unlikely = !is_given && names.filter(|host| !may_be_host(host)).count() * 2 > all.len();
        if self.name == Name::Clock {
            self.name_owners(&mut log)?;
        }
        let fit = Fit::of(&mut log, is_part);
        let doubt = match self.name {
            // Clocks alone tell whose events are only if none is missing.
            Name::Clock => all.len() / 8 + usize::from(fit.gaps > 0),
            _ if is_unlikely => 1 + all.len() / 4,
            _ => 0,
        };
        Some((fit, without + doubt))
    }

    /// The events as a log; `None` if they have more hosts than their clocks have places.
    fn log(&self, all: &[(&Sighted<'_>, Stamped<'_>)]) -> Option<Log> {
        let mut log = Log::default();
        let mut hosts = BTreeSet::new();
        let places = all.iter().map(|(_, stamped)| stamped.clock.places).max().unwrap_or_default();
        for (line, (sighted, stamped)) in (1..).zip(all) {
            let Some((_, host)) = self.host(&sighted.found, stamped) else { continue };
            let clock = |hosts: &mut Hosts, out: &mut Vec<Entry>| {
                let counts = stamped.clock.names.iter().zip(&stamped.clock.counts);
                for (place, (name, &count)) in counts.enumerate() {
                    let host = if self.is_list { hosts.numbered(place) } else { hosts.place(name) };
                    out.extend((count > 0).then_some(Entry { host, count }));
                }
                Ok(())
            };
            log.add(line, &host, sighted.found.text, None, clock).ok()?;
            hosts.insert(host);
        }
        (!self.is_list || hosts.len() <= places).then_some(log)
    }

    /// Whether what fits best is a log at all, and no table or list of other things.
    fn is_log(&self, all: &[(&Sighted<'_>, Stamped<'_>)], fit: Fit) -> bool {
        let is_named = || {
            let exact = all.iter().filter(|(_, it)| it.named().is_some_and(|(_, _, is_whole)| is_whole));
            exact.count() * 2 > all.len()
        };
        if self.is_list && self.counts_time(all) {
            return false;
        }
        // Whoever writes counts itself: `{"id": 1}` counts none of two.
        let names: BTreeSet<&String> = all.iter().flat_map(|(_, stamped)| &stamped.clock.names).collect();
        let hosts: BTreeSet<String> =
            all.iter().filter_map(|(sighted, it)| Some(self.host(&sighted.found, it)?.1)).collect();
        if !self.is_list && (names.len() < hosts.len() || self.name == Name::Clock && names.len() < 2) {
            return false;
        }
        // Where half is wrong, and half counts what is not there, these are other numbers.
        if fit.wrong.min(fit.gaps) * 2 >= fit.events {
            return false;
        }
        // What was known before or came in is no more than what is known now.
        let is_beside = |(sighted, stamped): &&(&Sighted<'_>, Stamped<'_>)| {
            let mut others = sighted.line.clocks.iter().filter(|it| it.places == stamped.clock.places);
            others.any(|other| {
                self.is_list && other.counts.iter().zip(&stamped.clock.counts).any(|(it, own)| it > own)
            })
        };
        if all.iter().filter(is_beside).count() * 4 > all.len() {
            return false;
        }
        // Whoever prints numbers beside names mostly counts other things.
        let is_bare = all.iter().any(|(_, stamped)| stamped.clock.is_bare);
        if !self.is_list && matches!(self.name, Name::Counted(_)) && !is_bare && is_named() {
            return true;
        }
        let is_told = || all.iter().filter(|(sighted, _)| sighted.speaks_of_events()).count() * 2 > all.len();
        if is_bare && fit.wrong > 0 || self.counts_rows(all) && fit.gaps > 0 && !is_told() {
            return false;
        }
        // A few rows of any numbers fit once one is changed and the rest is put down to gaps.
        if fit.wrong > 0 && (fit.wrong + fit.gaps) * 2 >= fit.events && !is_told() {
            return false;
        }
        // `a {order: 1}` is a style sheet: nothing names a host, and no clock knows of another.
        let is_single = || all.iter().all(|(_, stamped)| stamped.clock.names.len() == 1);
        if self.name == Name::Clock && !self.is_list && is_single() && !is_told() {
            return false;
        }
        // One word beside numbers that rise may be anything.
        let is_name = |host: &String| host.contains(|it: char| it.is_ascii_digit());
        let is_word = hosts.len() == 1 && matches!(self.name, Name::Word(_) | Name::Back(_));
        if is_word && !is_told() && (fit.wrong > 0 || !hosts.iter().all(is_name)) {
            return false;
        }
        // The rows of a table may all rise in several places.
        let rises = |place: usize| {
            let count = |stamped: &Stamped<'_>| stamped.clock.counts.get(place).copied().unwrap_or_default();
            all.windows(2).all(|pair| count(&pair[0].1) < count(&pair[1].1))
        };
        let is_table = || (0..all[0].1.clock.places).filter(|&place| rises(place)).count() > 1;
        let backed = if self.name == Name::Clock { fit.backed - fit.alone } else { fit.backed };
        fit.wrong * 2 <= fit.events && (is_told() || backed * 2 > fit.events && !is_table())
    }

    /// Whether lists are Lamport's time with the number of whoever writes behind it: `(3, 1)`. The second never rises.
    fn counts_time(&self, all: &[(&Sighted<'_>, Stamped<'_>)]) -> bool {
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

    /// Whether the host is a number behind a word that is none for a host: `row 1`, `epoch 2`.
    fn counts_rows(&self, all: &[(&Sighted<'_>, Stamped<'_>)]) -> bool {
        let Name::Word(at) = self.name else { return false };
        let is_row = |(_, stamped): &(&Sighted<'_>, Stamped<'_>)| {
            let before = at.checked_sub(1).and_then(|before| stamped.words.get(before));
            stamped.words.get(at).is_some_and(|word| word.bytes().all(|it| it.is_ascii_digit()))
                && before.is_some_and(|it| {
                    it.chars().all(char::is_alphabetic) && !phrase::is_kind(it) && !rows::names_host(it)
                })
        };
        all.iter().all(is_row)
    }

    /// Gives each event to the host that the clocks say.
    pub(super) fn name_owners(&self, log: &mut Log) -> Option<()> {
        fit::name_owners(log, &self.names)
    }

    /// What the events of each place have in common that others have not, if the clocks tell whose they are.
    fn name_places(&mut self, all: &[(&Sighted<'_>, Stamped<'_>)]) -> Option<()> {
        let log = self.log(all).filter(|_| self.is_list && self.name == Name::Clock)?;
        let owners = fit::owners(&log)?;
        let mut names = BTreeMap::new();
        for (place, host) in (0..).zip(log.hosts.all_numbered()) {
            let with = |word: &str, is_own: bool| {
                let of = all.iter().zip(&owners).filter(|(_, owner)| (*owner == host) == is_own);
                of.filter(|((_, stamped), _)| stamped.words.contains(&word)).count()
            };
            let own = owners.iter().filter(|owner| *owner == host).count();
            let Some(first) = owners.iter().position(|owner| owner == host) else { continue };
            let words = all[first].1.words.iter().filter(|word| may_be_host(word) && with(word, true) == own);
            let word = words.min_by_key(|word| with(word, false))?;
            names.insert(place, (*word).to_owned());
        }
        let differ = names.values().collect::<BTreeSet<_>>().len() == names.len();
        self.names = if differ { names } else { BTreeMap::new() };
        Some(())
    }
}

/// What may name the host, the simplest first.
fn names(all: &[(&Sighted<'_>, Stamped<'_>)], is_list: bool) -> Vec<Name> {
    let mut names = Vec::new();
    if !is_list {
        let exact = |(_, it): &(&Sighted<'_>, Stamped<'_>)| {
            it.named().filter(|(.., is_whole)| *is_whole).map(|it| it.0)
        };
        let at = all.iter().find_map(exact);
        if all.iter().filter(|it| exact(it).is_some() && exact(it) == at).count() * 4 > all.len() * 3 {
            return vec![Name::Counted(at.unwrap_or_default())];
        }
        let mut own: Vec<usize> = all.iter().filter_map(|(_, it)| Some(it.named()?.0)).collect();
        own.sort_unstable();
        let usual = own.chunk_by(|one, other| one == other).max_by_key(|same| same.len());
        names.extend(usual.filter(|_| own.len() * 2 > all.len()).map(|same| Name::Counted(same[0])));
    }
    let [first, back, above] = WORDS_TRIED;
    names.extend((0..first).map(Name::Word));
    names.extend((0..back).map(Name::Back));
    let file = all.iter().any(|(sighted, _)| sighted.found.file.is_some()).then_some(Name::File);
    // What maps count has a name already.
    names.extend(if is_list { file } else { Some(Name::Clock) });
    names.extend(if is_list { None } else { file });
    names.extend((0..above).map(Name::Above));
    names.extend(is_list.then_some(Name::Clock));
    names
}

/// Whether a word may name a host: no level, no verb, no place in a program, and nothing that says what follows.
fn may_be_host(word: &str) -> bool {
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
