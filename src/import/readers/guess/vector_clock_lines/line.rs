//! A line that holds a vector clock: the clock, the words beside it, and the event that they tell.
//!
//! Must not know what other lines say.

use std::ops::Range;

use super::{LEVELS, LINE_LONGEST, MAX_BRACKETS};
use crate::log::Hosts;
use crate::readers::guess::rows;
use crate::text::clock::{self, Square};
use crate::text::members::offset;
use crate::text::{phrase, times};

/// How many letters a reading without `:` has at least: a small number counts something else.
const MIN_TIME: usize = 10;

/// What stands in front of a host, a clock, a reading or a text and says that it is one.
const NAMES: [&str; 21] = [
    "proc",
    "node",
    "host",
    "process",
    "id",
    "clock",
    "vc",
    "vector",
    "event",
    "msg",
    "message",
    "time",
    "ts",
    "level",
    "lvl",
    "t",
    "vectorclock",
    "&vectorclock",
    "array",
    "fromlist",
    "rank",
];

/// Among how many words one is looked for of which the clock counts a part.
const MAX_WORDS: usize = 16;

/// How many words a logger writes at most before it says how much a line matters.
const MAX_LOGGER: usize = 6;

/// A vector clock in a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Clock<'a> {
    text: &'a str,
    /// Where it stands, with its type and the like.
    at: Range<usize>,
    /// How many places it has, if it is a list.
    pub(super) places: usize,
    /// The names that it counts, and how many of each.
    pub(super) names: Vec<String>,
    pub(super) counts: Vec<u32>,
    /// Whether nothing stands around it: `a:1 b:2`.
    pub(super) is_bare: bool,
}

/// A line with the clocks in it.
#[derive(Clone, Debug)]
pub(super) struct Line<'a> {
    /// Without the time at its beginning.
    text: &'a str,
    stated: Option<i64>,
    pub(super) clocks: Vec<Clock<'a>>,
}

/// A line with one of its clocks.
#[derive(Clone, Debug)]
pub(super) struct Stamped<'a> {
    line: &'a str,
    stated: Option<i64>,
    pub(super) clock: Clock<'a>,
    /// The words outside of its clocks, without the signs around them.
    pub(super) words: Vec<&'a str>,
}

/// An event as it stands in a line.
pub(super) struct Event<'a> {
    pub(super) clock: &'a str,
    pub(super) text: String,
    pub(super) stated: Option<i64>,
}

impl<'a> Line<'a> {
    /// A line that holds a clock.
    pub(super) fn of(line: &'a str) -> Option<Self> {
        if line.len() > LINE_LONGEST || is_code(line) && !is_equation(line) {
            return None;
        }
        let (stated, text) = times::leading(line).map_or((None, line), |(time, rest)| (Some(time), rest));
        let mut clocks = Clock::all(text);
        // `[Server 1]` and `[node.py:42]` may be anything beside a clock that is none of them.
        if clocks.iter().any(|clock| !clock.is_name()) {
            clocks.retain(|clock| !clock.is_name());
        }
        (!clocks.is_empty()).then_some(Self { text, stated, clocks })
    }

    /// The same with its first or last clock, of lists or of maps, as the only one.
    pub(super) fn stamped(&self, is_list: bool, is_last: bool) -> Option<Stamped<'a>> {
        let is_alike = |clock: &&Clock<'a>| (clock.places > 0) == is_list;
        let mut alike = self.clocks.iter().filter(is_alike);
        let clock = if is_last { alike.next_back() } else { alike.next() }?.clone();
        if clock.counts.iter().all(|&count| count == 0) {
            return None;
        }
        let all: Vec<&Range<usize>> = self.clocks.iter().filter(is_alike).map(|clock| &clock.at).collect();
        Some(Stamped { line: self.text, stated: self.stated, clock, words: words(self.text, &all) })
    }

    /// Whether other clocks follow, and nothing else does.
    pub(super) fn has_more(&self) -> bool {
        let [first, next, ..] = self.clocks.as_slice() else { return false };
        let is_beside = || self.text[first.at.end..next.at.start].trim_matches([' ', ',', ';']).is_empty();
        let words = || words(self.text, &self.clocks.iter().map(|clock| &clock.at).collect::<Vec<_>>());
        first.places > 0
            && first.places == next.places
            && is_beside()
            && words().iter().filter(|word| word.contains(char::is_alphabetic)).count() < 2
    }
}

impl<'a> Clock<'a> {
    /// Finds the clocks in a line without its time.
    fn all(line: &'a str) -> Vec<Self> {
        let opens = line.char_indices().filter(|(_, it)| "{[(<⟨".contains(*it)).take(MAX_BRACKETS);
        let (mut all, mut end, mut around) = (Vec::new(), 0, None::<Range<usize>>);
        for (open, _) in opens {
            if open < end {
                continue;
            }
            let Some(close) = closing(&line[open..]) else { continue };
            let before = &line[..open];
            // `Map(2) { a => 1 }`
            let size = before
                .trim_end()
                .strip_suffix(')')
                .and_then(|it| it.trim_end_matches(|it: char| it.is_ascii_digit()).strip_suffix('('));
            let before = size.filter(|it| it.ends_with("Map")).unwrap_or(before);
            let mut from = before.trim_end_matches(char::is_alphanumeric).len();
            let mut name = &before[from..];
            // `map[string]int{"a":1}`
            if let Some(map) = before[..from].rfind("map[").filter(|_| before[..from].ends_with(']')) {
                (from, name) = (map, "map");
            }
            // `defaultdict(<class 'int'>, {'a': 1})`: the clock is inside.
            if name == "defaultdict" {
                around = Some(from..open + close);
                continue;
            }
            end = open + close;
            // The rows of a matrix are no clocks of this event.
            if !name.is_empty() && !is_type(name) || square(&line[open..]) == Some(Square::Matrix) {
                continue;
            }
            // `map[a:1]`: the type belongs to the clock. `[a, 1], [b, 0]`: so do all pairs that follow.
            let all_pairs = pairs(&line[open..]).map(|length| open + length).filter(|&all| all > end);
            let whole = around.clone().filter(|around| around.contains(&open));
            let of = |end: usize| Self::of(whole.clone().unwrap_or(from..end), &line[open..end]);
            let found = all_pairs
                .and_then(of)
                .filter(|it| it.places == 0)
                .inspect(|_| end = all_pairs.unwrap_or(end));
            match beside(&line[open..open + close]) {
                // `('P0', 'send', [1, 0])`: what stands beside the clock is none of it; nor is it in a record that a sentence ends with.
                Some(beside) if !beside.contains([':', '=']) || is_sentence(before, beside) => end = open + 1,
                // A record has readers of its own.
                Some(_) => {}
                None => {
                    let found = found.or_else(|| of(end));
                    // `(TIME=[0, 1], AT=10:00)`
                    end =
                        if found.is_none() && is_sentence(before, &line[open..end]) { open + 1 } else { end };
                    all.extend(found);
                }
            }
        }
        if all.is_empty() {
            all.extend(Self::bare(line));
        }
        all
    }

    /// One without anything around it.
    fn bare(line: &'a str) -> Option<Self> {
        if let Some(at) = bare_list(line) {
            return Self::of(at.clone(), &line[at]);
        }
        let at = bare(line)?;
        let bare = Self { is_bare: true, ..Self::of(at.clone(), &line[at.clone()])? };
        // Many things are counted so; a clock counts whoever writes it.
        words(line, &[&at]).iter().any(|word| bare.names.iter().any(|name| name == word)).then_some(bare)
    }

    /// What stands there, if it is a clock.
    fn of(at: Range<usize>, text: &'a str) -> Option<Self> {
        let (mut hosts, mut entries) = (Hosts::default(), Vec::new());
        clock::read(text, &mut hosts, &mut entries)
            .ok()
            .filter(|()| !entries.is_empty() || hosts.len() > 1)?;
        let places = hosts.all_numbered().len();
        // `[clock=2]` is a number that is called so.
        let is_number = places == 0 && hosts.len() == 1 && rows::names_count(hosts.name(0));
        if is_number || is_time_of_day(text) {
            return None;
        }
        let names = (0..hosts.len() as u16).map(|host| hosts.name(host).to_owned()).collect();
        let mut counts = vec![0; hosts.len()];
        entries.iter().for_each(|entry| counts[usize::from(entry.host)] = entry.count);
        (places != 1).then_some(Self { text, at, places, names, counts, is_bare: false })
    }

    /// Whether its pairs of host and count could be the rows of a matrix.
    pub(super) fn is_square(&self) -> bool {
        square(self.text).is_some()
    }

    /// Whether it is a name with a number in brackets: `[Server 1]`, `[10.0.0.1:80]`.
    pub(super) fn is_name(&self) -> bool {
        let is_address = self.names.iter().any(|name| name.contains('.'));
        let is_bare = self
            .text
            .strip_prefix(['[', '('])
            .is_some_and(|it| it.starts_with(char::is_alphabetic) || is_address);
        let has_type = self.at.len() > self.text.len();
        is_bare && !has_type && self.places == 0 && self.names.len() == 1
    }
}

impl<'a> Stamped<'a> {
    /// The word that the clock counts, or of which it counts a part: `pod/a-7f/app`. And whether it is the whole word.
    pub(super) fn named(&self) -> Option<(usize, &str, bool)> {
        let names = &self.clock.names;
        let same = |word: &str| names.iter().find(|name| *name == word);
        let part = |word: &str| {
            let mut parts =
                word.split(|it: char| !it.is_alphanumeric()).filter(|_| word.contains(char::is_alphabetic));
            parts.find_map(|part| names.iter().find(|name| name.eq_ignore_ascii_case(part)))
        };
        let words = || self.words.iter().enumerate();
        let found = words().find_map(|(at, word)| Some((at, &**same(word)?, true)));
        found.or_else(|| words().take(MAX_WORDS).find_map(|(at, word)| Some((at, &**part(word)?, false))))
    }

    /// How many words stand before the clock.
    pub(super) fn words_before(&self) -> usize {
        self.words.iter().take_while(|word| offset(self.line, word) < self.clock.at.start).count()
    }

    /// What the line tells beside the host, which is the word at this place or any that is called so.
    pub(super) fn event(&self, place: Option<usize>, host: &str) -> Event<'a> {
        let is_host = |at: usize| place.map_or(self.words[at] == host, |place| at == place);
        let mut words: Vec<&str> = Vec::new();
        // From the end, since `vector clock` are two words that say what follows.
        let mut edge = self.clock.at.start;
        for (at, &word) in self.words.iter().enumerate().rev() {
            let from = offset(self.line, word);
            let behind = &self.line[from + word.len()..];
            let is_beside =
                self.line.get(from + word.len()..edge).is_some_and(|it| !it.contains(char::is_alphanumeric));
            let says_what = is_beside
                || behind.starts_with(['=', ':', '{'])
                || at + 1 < self.words.len() && is_host(at + 1);
            // `[INFO] [main] [alice]`: what a logger says of itself.
            let is_logged = place.is_some_and(|place| at < place)
                && self.line[..from].ends_with('[')
                && behind.starts_with(']')
                && times::reading(word).is_none();
            if is_logged {
                continue;
            }
            if says_what && NAMES.contains(&&*word.to_lowercase()) {
                edge = if is_beside { from } else { edge };
            } else if !is_host(at) {
                words.push(word);
            }
        }
        words.reverse();
        let mut stated = self.stated;
        let of_time = |words: &[&str]| {
            let text = words.join(" ");
            times::reading(&text).filter(|_| text.contains(':') || text.len() >= MIN_TIME)
        };
        for length in [2, 1] {
            if let Some(reading) = words.get(..length).and_then(of_time).filter(|_| stated.is_none()) {
                (stated, words) = (Some(reading), words.split_off(length));
            }
        }
        Event { clock: self.clock.text, text: joined(self.line, without_logger(&words)), stated }
    }
}

/// Whether the host stands before a record and not in it: `P0 sends {"text": "hi", "clock": [1, 0]}`.
fn is_sentence(before: &str, beside: &str) -> bool {
    words_of(before).filter(|word| word.contains(char::is_alphabetic)).nth(1).is_some()
        && !words_of(beside).any(rows::names_host)
}

/// `[10:00]`, which looks like a count.
fn is_time_of_day(text: &str) -> bool {
    let inside = text.strip_prefix(['[', '(']).and_then(|it| it.strip_suffix([']', ')']));
    let is_part = |part: &str| part.len() == 2 && part.bytes().all(|it| it.is_ascii_digit());
    inside.is_some_and(|time| time.contains(':') && time.split(':').all(is_part))
}

/// What stands in brackets before others within, if that is more than the name or the type of these: `('P0', 'send', [1, 0])`.
fn beside(text: &str) -> Option<&str> {
    let (inner, _) = text.char_indices().skip(1).find(|(_, it)| "{[(<⟨".contains(*it))?;
    let before = &text[text.chars().next()?.len_utf8()..inner];
    let words = before.split([' ', ',']).filter(|word| !word.is_empty()).count();
    let is_other = words > 1 || words == 1 && before.trim_end().ends_with(',');
    (is_other && !before.contains("=>")).then_some(before)
}

/// How a list of lists begins.
const NESTED: [&str; 4] = ["[[", "[ [", "((", "{{"];

/// Whether a text begins with a square of numbers.
fn square(text: &str) -> Option<Square> {
    let is_nested = NESTED.iter().any(|signs| text.starts_with(signs));
    clock::square_of(&text[..is_nested.then(|| closing(text))??])
}

/// Whether a line holds a matrix of numbers. One of two by two has to be called so, unless its shape tells.
pub(super) fn has_matrix(line: &str) -> bool {
    let open = NESTED.into_iter().find_map(|signs| line.find(signs)).filter(|_| line.len() <= LINE_LONGEST);
    open.and_then(|open| square(&line[open..]))
        .is_some_and(|square| square == Square::Matrix || line.to_lowercase().contains("matrix"))
}

/// Whether a line without a clock holds what was one: `[1, x]`.
pub(super) fn has_broken_list(line: &str) -> bool {
    let has_number = |list: &str| {
        let mut parts =
            list.split([',', ':', '=']).map(|part| part.trim_matches([' ', '[', '{', '(', ']', '}', ')']));
        list.contains(',') && parts.any(|part| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit()))
    };
    line.rfind(['[', '{', '(']).is_some_and(|open| has_number(&line[open..]))
}

/// `V(a) = (1, 0, 0)`, as exams print it.
fn is_equation(line: &str) -> bool {
    let Some((name, value)) = line.split_once('=') else { return false };
    let name = name.trim().trim_start_matches("- ");
    let of = name.find(|it: char| !it.is_alphabetic()).unwrap_or(name.len());
    ["v", "c", "vc", "vt", "ts", "clock"].contains(&&*name[..of].to_lowercase())
        && name.len() > of
        && !name.contains(char::is_whitespace)
        && value.trim_start().starts_with(['(', '[', '<', '⟨'])
}

/// The words that the program wrote itself, without those of its logger: `[main] INFO com.x.Node - `.
fn without_logger<'a, 'b>(words: &'b [&'a str]) -> &'b [&'a str] {
    let is_level =
        |word: &&str| LEVELS.contains(word) || LEVELS.iter().any(|level| level.to_lowercase() == **word);
    let level = words.iter().take(MAX_LOGGER).position(is_level);
    let own = without_dashes(level.map_or(words, |level| &words[level + 1..]));
    let own = match own {
        [_, "-", rest @ ..] if level.is_some() => without_dashes(rest),
        own => own,
    };
    if own.is_empty() { words } else { own }
}

/// Without signs that stand alone at either end.
fn without_dashes<'a, 'b>(words: &'b [&'a str]) -> &'b [&'a str] {
    // A picture at the end is one as well.
    let is_letter = |it: char| it.is_alphanumeric() || !it.is_ascii() && !"–—⋮│→←".contains(it);
    let is_word = |word: &&str| word.contains(is_letter);
    let from = words.iter().position(is_word).unwrap_or(words.len());
    let to = words.iter().rposition(is_word).map_or(from, |last| last + 1);
    &words[from..to]
}

/// Words of a line with what stands between those that follow one another in it.
fn joined(line: &str, words: &[&str]) -> String {
    let mut text = String::new();
    let mut end = None;
    for word in words {
        let at = offset(line, word);
        let between = end.map(|end: usize| &line[end.min(at)..at]);
        match between {
            None => {}
            Some(between) if !between.contains(char::is_alphanumeric) && between.len() <= 3 => {
                text.push_str(between);
            }
            Some(_) => text.push(' '),
        }
        text.push_str(word);
        end = Some(at + word.len());
    }
    text
}

/// Whether it is a line of a program: those assign, return and end with `;`.
pub(crate) fn is_code(line: &str) -> bool {
    const KEYWORDS: [&str; 24] = [
        "let", "const", "var", "return", "def", "fn", "func", "for", "if", "match", "import", "static",
        "final", "auto", "assert", "class", "public", "private", "#include", "raise", "throw", "except",
        "elif", "try:",
    ];
    let mut words = line.split_whitespace();
    let is_keyword = words.next().is_some_and(|word| KEYWORDS.contains(&word));
    let has_operator = [" == ", " != ", " := "].iter().any(|sign| line.contains(sign));
    is_keyword || words.next() == Some("=") || has_operator || line.trim_end().ends_with([';', '{', '\\'])
}

fn is_type(word: &str) -> bool {
    let word = word.to_lowercase();
    word == "vc" || ["map", "dict", "array", "clock", "counter"].iter().any(|end| word.ends_with(end))
}

/// Where the bracket is closed with which a text begins, in bytes.
pub(crate) fn closing(text: &str) -> Option<usize> {
    let (mut depth, mut quote, mut before) = (0_u32, None, ' ');
    for (at, letter) in text.char_indices() {
        let before = std::mem::replace(&mut before, letter);
        match letter {
            _ if quote == Some(letter) => quote = None,
            _ if quote.is_some() => {}
            // An arrow between a name and its count.
            '>' if matches!(before, '=' | '-') => {}
            '"' => quote = Some(letter),
            '{' | '[' | '(' | '<' | '⟨' => depth += 1,
            '}' | ']' | ')' | '>' | '⟩' => depth = depth.checked_sub(1)?,
            _ => {}
        }
        if depth == 0 {
            return Some(at + letter.len_utf8());
        }
    }
    None
}

/// How long the groups in brackets are that follow one another from the start of a text: `[a, 1], [b, 0]`.
fn pairs(text: &str) -> Option<usize> {
    let (open, mut end) = (text.chars().next()?, closing(text)?);
    while let Some(next) = text[end..].strip_prefix(", ").filter(|next| next.starts_with(open)) {
        end += 2 + closing(next)?;
    }
    Some(end)
}

/// Where names with their counts follow one another without a bracket: `a:1 b:2`.
fn bare(line: &str) -> Option<Range<usize>> {
    let is_count = |word: &str| {
        let Some((name, count)) = word.trim_end_matches(',').rsplit_once([':', '=']) else { return false };
        name.starts_with(char::is_alphabetic)
            && name.chars().all(|it| it.is_alphanumeric() || "_-.".contains(it))
            && (1..=9).contains(&count.len())
            && count.bytes().all(|it| it.is_ascii_digit())
    };
    let words: Vec<&str> = line.split([' ', '\t', ';']).filter(|word| !word.is_empty()).collect();
    let run = words.chunk_by(|one, next| is_count(one) && is_count(next)).find(|run| run.len() > 1)?;
    let (first, last) = (run.first()?, run.last()?.trim_end_matches(','));
    // Within brackets they are a part of something else.
    let count = |signs: [char; 3]| line[..offset(line, first)].matches(signs).count();
    if count(['{', '[', '(']) > count(['}', ']', ')']) {
        return None;
    }
    Some(offset(line, first)..offset(line, last) + last.len())
}

/// Where a list stands without a bracket: `VC=1,0`, and at the end of a line `VC: 1 0`.
fn bare_list(line: &str) -> Option<Range<usize>> {
    line.match_indices(['=', ':']).find_map(|(sign, _)| {
        let name = line[..sign].rsplit(|it: char| !it.is_alphanumeric()).next().unwrap_or_default();
        let rest = &line[sign + 1..];
        let from = sign + 1 + rest.len() - rest.trim_start().len();
        let is_last = rest.bytes().all(|it| it.is_ascii_digit() || b", ".contains(&it));
        let length = line[from..].find(|it: char| !it.is_ascii_digit() && it != ',').filter(|_| !is_last);
        let list = line[from..from + length.unwrap_or(line.len() - from)].trim_end_matches([',', ' ']);
        (is_type(name) && list.contains([',', ' ']) && !list.contains(",,"))
            .then_some(from..from + list.len())
    })
}

/// The words of a line outside of its clocks, without the signs around them.
fn words<'a>(line: &'a str, clocks: &[&Range<usize>]) -> Vec<&'a str> {
    let (mut parts, mut end) = (Vec::new(), 0);
    for clock in clocks {
        parts.push(&line[end..clock.start.max(end)]);
        end = clock.end.max(end);
    }
    parts.push(&line[end..]);
    let words = parts.into_iter().flat_map(words_of);
    words.filter(|word| !word.is_empty()).collect()
}

/// The words of a text. `INFO:ann:sent` are three.
pub(super) fn words_of(text: &str) -> impl Iterator<Item = &str> {
    let split = text.split(|it: char| it.is_whitespace() || "=;|{".contains(it)).flat_map(|word| {
        let is_name = |part: &str| part.starts_with(char::is_alphabetic);
        let are_names = word.contains(':') && word.split(':').all(|part| part.is_empty() || is_name(part));
        word.split(if are_names { ':' } else { '\0' })
    });
    split
        .map(|word| phrase::trimmed(word, |it| "[](){}<>⟨⟩,;:\"'|".contains(it)))
        .filter(|word| !word.is_empty())
}
