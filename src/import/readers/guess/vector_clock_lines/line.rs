//! Parses a line that contains a vector clock into the clock, the surrounding words and the event text.
//!
//! Must not depend on the other lines of the log.

use std::ops::Range;

use super::{LEVELS, MAX_BRACKETS, MAX_LINE_LENGTH};
use crate::log::Hosts;
use crate::readers::guess::rows;
use crate::text::clock::{self, Square};
use crate::text::dates::LoggedDate;
use crate::text::members::offset;
use crate::text::times::Timestamp;
use crate::text::{phrase, times};

/// Minimum length of a timestamp without a `:`. Shorter numbers are assumed to mean something else.
const MIN_TIME: usize = 10;

/// Labels that introduce a host, clock, timestamp or message, and are removed from the event text.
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

/// Number of leading words searched for a host name embedded in a longer word.
const MAX_WORDS: usize = 16;

/// Number of leading words searched for the log level.
const MAX_LOGGER: usize = 6;

/// A vector clock found in a log line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Clock<'a> {
    text: &'a str,
    /// The clock's byte range in the line, including any type name.
    at: Range<usize>,
    /// Number of positions in a list-style clock, or 0 for a map.
    pub(super) list_len: usize,
    /// The host names in the clock, in the same order as `counts`.
    pub(super) names: Vec<String>,
    pub(super) counts: Vec<u32>,
    /// Whether the clock is a map without brackets, such as `a:1 b:2`.
    pub(super) is_bare: bool,
}

/// A log line and the vector clocks found in it.
#[derive(Clone, Debug)]
pub(super) struct Line<'a> {
    /// The text of the line, without its leading timestamp.
    text: &'a str,
    stated: Option<Timestamp<'a>>,
    pub(super) clocks: Vec<Clock<'a>>,
}

/// A log line with one of its vector clocks selected as the event's clock.
#[derive(Clone, Debug)]
pub(super) struct Stamped<'a> {
    line: &'a str,
    stated: Option<Timestamp<'a>>,
    pub(super) clock: Clock<'a>,
    /// The words outside the line's clocks, without surrounding punctuation.
    pub(super) words: Vec<&'a str>,
}

/// The clock, text and timestamp of an event parsed from one line.
pub(super) struct Event<'a> {
    pub(super) clock: &'a str,
    pub(super) text: String,
    pub(super) stated: Option<i64>,
    pub(super) date: Option<LoggedDate>,
}

impl<'a> Line<'a> {
    /// Parses a line, or returns `None` if it contains no vector clock.
    pub(super) fn of(line: &'a str) -> Option<Self> {
        if line.len() > MAX_LINE_LENGTH || is_code(line) && !is_equation(line) {
            return None;
        }
        let (stated, text) = times::leading(line).map_or((None, line), |(time, rest)| (Some(time), rest));
        let mut clocks = Clock::all(text);
        // Discard ambiguous candidates such as `[Server 1]` and `[node.py:42]` if there is a more likely
        // clock.
        if clocks.iter().any(|clock| !clock.is_name()) {
            clocks.retain(|clock| !clock.is_name());
        }
        (!clocks.is_empty()).then_some(Self { text, stated, clocks })
    }

    /// Selects one of the line's vector clocks as the event's own. `is_list` chooses between lists (`[1, 0]`)
    /// and maps (`{a: 1}`), and `is_last` takes the last such clock instead of the first. Returns `None` if
    /// there is no such clock, or it is all zeros.
    pub(super) fn stamped(&self, is_list: bool, is_last: bool) -> Option<Stamped<'a>> {
        let is_alike = |clock: &&Clock<'a>| (clock.list_len > 0) == is_list;
        let mut alike = self.clocks.iter().filter(is_alike);
        let clock = if is_last { alike.next_back() } else { alike.next() }?.clone();
        if clock.counts.iter().all(|&count| count == 0) {
            return None;
        }
        let all: Vec<&Range<usize>> = self.clocks.iter().filter(is_alike).map(|clock| &clock.at).collect();
        Some(Stamped { line: self.text, stated: self.stated, clock, words: words(self.text, &all) })
    }

    /// Returns whether the line is just a row of adjacent list-style vector clocks, such as
    /// `P1 [1, 0] [2, 0]`. It may have at most one other word.
    pub(super) fn is_row_of_clocks(&self) -> bool {
        let [first, next, ..] = self.clocks.as_slice() else { return false };
        let is_beside = || self.text[first.at.end..next.at.start].trim_matches([' ', ',', ';']).is_empty();
        let words = || words(self.text, &self.clocks.iter().map(|clock| &clock.at).collect::<Vec<_>>());
        first.list_len > 0
            && first.list_len == next.list_len
            && is_beside()
            && words().iter().filter(|word| word.contains(char::is_alphabetic)).count() < 2
    }
}

impl<'a> Clock<'a> {
    /// Finds all vector clocks in a line whose leading timestamp has been removed.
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
            // The rows of a matrix are not this event's clocks.
            if !name.is_empty() && !is_type(name) || square(&line[open..]) == Some(Square::Matrix) {
                continue;
            }
            // The clock includes its type, as in `map[a:1]`, and all consecutive pairs, as in
            // `[a, 1], [b, 0]`.
            let all_pairs = pairs(&line[open..]).map(|length| open + length).filter(|&all| all > end);
            let whole = around.clone().filter(|around| around.contains(&open));
            let of = |end: usize| Self::of(whole.clone().unwrap_or(from..end), &line[open..end]);
            let found = all_pairs
                .and_then(of)
                .filter(|it| it.list_len == 0)
                .inspect(|_| end = all_pairs.unwrap_or(end));
            match text_before_nested(&line[open..open + close]) {
                // Look for the clock inside a tuple such as `('P0', 'send', [1, 0])`, or inside a record that
                // ends a sentence.
                Some(beside) if !beside.contains([':', '=']) || is_sentence(before, beside) => end = open + 1,
                // Other records have their own readers.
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

    /// Finds a vector clock written without brackets, such as `VC=1,0` or `a:1 b:2`.
    fn bare(line: &'a str) -> Option<Self> {
        if let Some(at) = bare_list(line) {
            return Self::of(at.clone(), &line[at]);
        }
        let at = bare(line)?;
        let bare = Self { is_bare: true, ..Self::of(at.clone(), &line[at.clone()])? };
        // Many other counters look like this, so require an entry for a host named on the line.
        words(line, &[&at]).iter().any(|word| bare.names.iter().any(|name| name == word)).then_some(bare)
    }

    /// Parses `text`, located at the byte range `at`, as a vector clock.
    fn of(at: Range<usize>, text: &'a str) -> Option<Self> {
        let (mut hosts, mut entries) = (Hosts::default(), Vec::new());
        clock::read(text, &mut hosts, &mut entries)
            .ok()
            .filter(|()| !entries.is_empty() || hosts.len() > 1)?;
        let list_len = hosts.all_numbered().len();
        // `[clock=2]` is a labelled number, not a vector clock.
        let is_number = list_len == 0 && hosts.len() == 1 && rows::names_count(hosts.name(0));
        if is_number || is_time_of_day(text) {
            return None;
        }
        let names = (0..hosts.len() as u16).map(|host| hosts.name(host).to_owned()).collect();
        let mut counts = vec![0; hosts.len()];
        entries.iter().for_each(|entry| counts[usize::from(entry.host)] = entry.count);
        (list_len != 1).then_some(Self { text, at, list_len, names, counts, is_bare: false })
    }

    /// Returns whether this apparent clock could also be a square matrix. For example, `[[0, 1], [1, 2]]` may
    /// be two (host, count) pairs or a 2×2 matrix.
    pub(super) fn is_square(&self) -> bool {
        square(self.text).is_some()
    }

    /// Returns whether a word such as `vector` is inside this clock's brackets, or directly before them in `line`.
    pub(super) fn is_labelled(&self, line: &str) -> bool {
        let before = line.split(self.text).next().unwrap_or_default();
        words_of(before).last().is_some_and(names_clock)
            || self.text.split_once('{').is_some_and(|(label, _)| names_clock(label))
    }

    /// Returns whether this apparent clock may just be a bracketed name with a number, such as `[Server 1]`
    /// or `[10.0.0.1:80]`.
    pub(super) fn is_name(&self) -> bool {
        let is_address = self.names.iter().any(|name| name.contains('.'));
        let is_bare = self
            .text
            .strip_prefix(['[', '('])
            .is_some_and(|it| it.starts_with(char::is_alphabetic) || is_address);
        let has_type = self.at.len() > self.text.len();
        is_bare && !has_type && self.list_len == 0 && self.names.len() == 1
    }
}

impl<'a> Stamped<'a> {
    /// Finds a word that equals a host name in the clock, or else contains one, as in `pod/a-7f/app`. Returns
    /// the word's index, the host name, and whether the match is exact.
    pub(super) fn find_host_word(&self) -> Option<(usize, &str, bool)> {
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

    /// Returns the number of words before the clock.
    pub(super) fn words_before(&self) -> usize {
        self.words.iter().take_while(|word| offset(self.line, word) < self.clock.at.start).count()
    }

    /// Builds the event for this line, removing the host's name from the event text. `index` is the position
    /// of the word to remove. If it is `None`, every word equal to `host` is removed.
    pub(super) fn event(&self, index: Option<usize>, host: &str) -> Event<'a> {
        let is_host = |at: usize| index.map_or(self.words[at] == host, |index| at == index);
        let mut words: Vec<&str> = Vec::new();
        // Iterate backwards, since a label such as `vector clock` can have two words.
        let mut edge = self.clock.at.start;
        for (at, &word) in self.words.iter().enumerate().rev() {
            let from = offset(self.line, word);
            let behind = &self.line[from + word.len()..];
            let is_beside =
                self.line.get(from + word.len()..edge).is_some_and(|it| !it.contains(char::is_alphanumeric));
            let says_what = is_beside
                || behind.starts_with(['=', ':', '{'])
                || at + 1 < self.words.len() && is_host(at + 1);
            // Skip logger metadata before the host, as in `[INFO] [main] [alice]`.
            let is_logged = index.is_some_and(|index| at < index)
                && self.line[..from].ends_with('[')
                && behind.starts_with(']')
                && times::parse_timestamp(word).is_none();
            if is_logged {
                continue;
            }
            let is_clock_name = is_beside && behind.trim_start().starts_with(['=', ':']) && names_clock(word);
            // Without its host, `sent from 0` would be an unfinished phrase.
            let ends_phrase = at > 1 && ["at", "by", "from", "in", "on"].contains(&self.words[at - 1]);
            if is_clock_name || says_what && NAMES.contains(&&*word.to_lowercase()) {
                edge = if is_beside { from } else { edge };
            } else if !is_host(at) || ends_phrase {
                words.push(word);
            }
        }
        words.reverse();
        let mut stated = self.stated.map(|time| (time.reading, LoggedDate::of(time.text, false)));
        let of_time = |words: &[&str]| {
            let text = words.join(" ");
            let reading =
                times::parse_timestamp(&text).filter(|_| text.contains(':') || text.len() >= MIN_TIME)?;
            Some((reading, LoggedDate::of(&text, false)))
        };
        for length in [2, 1] {
            if let Some(reading) = words.get(..length).and_then(of_time).filter(|_| stated.is_none()) {
                (stated, words) = (Some(reading), words.split_off(length));
            }
        }
        let (stated, date) = stated.unzip();
        Event {
            clock: self.clock.text,
            text: joined(self.line, without_logger(&words)),
            stated,
            date: date.flatten(),
        }
    }
}

/// Returns whether the line is a sentence that quotes a record, as in
/// `P0 sends {"text": "hi", "clock": [1, 0]}`. The host is then named in the text `before` the record, and
/// not in the fields `beside` the clock.
fn is_sentence(before: &str, beside: &str) -> bool {
    words_of(before).filter(|word| word.contains(char::is_alphabetic)).nth(1).is_some()
        && !words_of(beside).any(rows::names_host)
}

/// Returns whether the text is a bracketed time such as `[10:00]`, which resembles a clock entry.
fn is_time_of_day(text: &str) -> bool {
    let inside = text.strip_circumfix(['[', '('], [']', ')']);
    let is_part = |part: &str| part.len() == 2 && part.bytes().all(|it| it.is_ascii_digit());
    inside.is_some_and(|time| time.contains(':') && time.split(':').all(is_part))
}

/// Returns the text between an opening bracket and the first nested bracket, such as `'P0', 'send', ` in
/// `('P0', 'send', [1, 0])`. Returns `None` if that text is only a name or a type.
fn text_before_nested(text: &str) -> Option<&str> {
    let (inner, _) = text.char_indices().skip(1).find(|(_, it)| "{[(<⟨".contains(*it))?;
    let before = &text[text.chars().next()?.len_utf8()..inner];
    let words = before.split([' ', ',']).filter(|word| !word.is_empty()).count();
    let is_other = words > 1 || words == 1 && before.trim_end().ends_with(',');
    (is_other && !before.contains("=>")).then_some(before)
}

/// The opening brackets of a list of lists.
const NESTED: [&str; 4] = ["[[", "[ [", "((", "{{"];

/// Classifies the square array of numbers at the start of `text`, if there is one.
fn square(text: &str) -> Option<Square> {
    let is_nested = NESTED.iter().any(|signs| text.starts_with(signs));
    clock::square_of(&text[..is_nested.then(|| closing(text))??])
}

/// Returns whether a line contains a matrix of numbers. An ambiguous 2×2 array counts only if the line
/// contains the word "matrix".
pub(super) fn has_matrix(line: &str) -> bool {
    let open =
        NESTED.into_iter().find_map(|signs| line.find(signs)).filter(|_| line.len() <= MAX_LINE_LENGTH);
    open.and_then(|open| square(&line[open..]))
        .is_some_and(|square| square == Square::Matrix || line.to_lowercase().contains("matrix"))
}

/// Returns whether a line appears to contain a malformed clock, such as `[1, x]`.
pub(super) fn has_broken_list(line: &str) -> bool {
    let has_number = |list: &str| {
        let mut parts =
            list.split([',', ':', '=']).map(|part| part.trim_matches([' ', '[', '{', '(', ']', '}', ')']));
        list.contains(',') && parts.any(|part| !part.is_empty() && part.bytes().all(|it| it.is_ascii_digit()))
    };
    line.rfind(['[', '{', '(']).is_some_and(|open| has_number(&line[open..]))
}

/// Returns whether a line gives a clock in exam notation, such as `V(a) = (1, 0, 0)`.
fn is_equation(line: &str) -> bool {
    let Some((name, value)) = line.split_once('=') else { return false };
    let name = name.trim().trim_start_matches("- ");
    let of = name.find(|it: char| !it.is_alphabetic()).unwrap_or(name.len());
    ["v", "c", "vc", "vt", "ts", "clock"].contains(&&*name[..of].to_lowercase())
        && name.len() > of
        && !name.contains(char::is_whitespace)
        && value.trim_start().starts_with(['(', '[', '<', '⟨'])
}

/// Strips a logger's prefix, such as `[main] INFO com.x.Node - `, from the words of a line.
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

/// Strips words that consist only of punctuation from both ends.
fn without_dashes<'a, 'b>(words: &'b [&'a str]) -> &'b [&'a str] {
    // An emoji also counts as a word.
    let is_letter = |it: char| it.is_alphanumeric() || !it.is_ascii() && !"–—⋮│→←".contains(it);
    let is_word = |word: &&str| word.contains(is_letter);
    let from = words.iter().position(is_word).unwrap_or(words.len());
    let to = words.iter().rposition(is_word).map_or(from, |last| last + 1);
    &words[from..to]
}

/// Joins words taken from `line`, keeping the original punctuation between adjacent ones.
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
    balanced(&text)
}

/// Repairs brackets whose partner was removed with the clock: closes open ones, and drops stray closing ones.
fn balanced(text: &str) -> String {
    let (mut out, mut expected) = (String::new(), Vec::new());
    for letter in text.chars() {
        match letter {
            '(' => expected.push(')'),
            '[' => expected.push(']'),
            ')' | ']' if expected.pop().is_none() => continue,
            _ => {}
        }
        out.push(letter);
    }
    out.extend(expected.into_iter().rev());
    out
}

/// Returns whether `word` is a usual name for a vector clock, such as `VEC_STAMP` or `vclock`.
pub(super) fn names_clock(word: &str) -> bool {
    let word = word.to_lowercase();
    ["vec", "clock", "clk", "stamp", "lamport", "logical"].iter().any(|part| word.contains(part))
        || word.split(['_', '-', '.']).any(|part| ["vc", "vt", "vv", "vts", "vtime"].contains(&part))
}

/// Returns whether a line looks like source code, judging by keywords, operators and endings such as `;`.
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

/// Returns the byte offset just after the bracket that closes the opening bracket at the start of `text`.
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

/// Returns the byte length of the consecutive bracketed groups at the start of `text`, such as
/// `[a, 1], [b, 0]`.
fn pairs(text: &str) -> Option<usize> {
    let (open, mut end) = (text.chars().next()?, closing(text)?);
    while let Some(next) = text[end..].strip_prefix(", ").filter(|next| next.starts_with(open)) {
        end += 2 + closing(next)?;
    }
    Some(end)
}

/// Returns the byte range of consecutive name and count pairs without brackets, such as `a:1 b:2`.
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
    // Pairs inside brackets are part of some other value.
    let count = |signs: [char; 3]| line[..offset(line, first)].matches(signs).count();
    if count(['{', '[', '(']) > count(['}', ']', ')']) {
        return None;
    }
    Some(offset(line, first)..offset(line, last) + last.len())
}

/// Returns the byte range of a list-style clock without brackets: `VC=1,0`, or `VC: 1 0` at the end of a
/// line.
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

/// Returns the words of a line outside its clocks, without surrounding punctuation.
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

/// Splits text into words. Colons also separate words if all the parts are names, so `INFO:ann:sent` gives
/// three.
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
