//! Infers which word of a log line names the host.
//!
//! Each of the first few words is a candidate. The best one matches the most receives with sends by another
//! host. Ties prefer a word that precedes the verb, then one that is numbered like a host, then the one
//! nearest to the verb, as in `[pool-3] Node - ann sends`. If no line describes a message, the choice is the
//! word that other lines refer to, or else the first word that varies. Must not depend on how the result is
//! used.

use std::collections::{BTreeMap, BTreeSet};

use super::line::Line;
use crate::readers::guess::message_matching::{MessageMentions, Sentence, form};
use crate::readers::guess::rows;
use crate::text::phrase;

/// Number of leading words that are candidates for the host name.
const HOST_CANDIDATES: usize = 6;

/// Number of send and receive lines sampled to infer which word of a line names its host.
const LINES_TRIED: usize = 600;

/// Infers which word of each log line names the host, and returns its index. Returns `None` if the host is
/// better taken from the message instead: its sender for a send, and its receiver for a receive.
pub(super) fn find(lines: &[Line<'_>], peers: &BTreeSet<String>) -> Option<usize> {
    let sample: Vec<&Line<'_>> =
        lines.iter().filter(|line| line.verb().is_some()).take(LINES_TRIED).collect();
    let verb = sample.iter().filter_map(|line| line.verb()).min().unwrap_or_default();
    let tied = |at: Option<usize>| {
        let sentences: Vec<_> = sample.iter().map(|line| sentence(line, at, peers)).collect();
        MessageMentions::of(&sentences).matched
    };
    let likely = |at: usize| {
        let column = column(&sample, at);
        let differs = column.iter().any(|word| Some(word) != column.first());
        let tied = if differs { tied(Some(at)) } else { 0 };
        (tied, at < verb, is_numbered(&column), if at < verb { at } else { HOST_CANDIDATES - at })
    };
    let (best, place) = (0..HOST_CANDIDATES).map(|at| (likely(at), at)).max()?;
    let by_ends = if best.1 && best.0 > 0 { 0 } else { tied(None) };
    match best.0 {
        tied if by_ends > 0 && by_ends >= tied => None,
        0 => Some(without_messages(lines, peers)),
        _ => Some(place),
    }
}

/// Splits a line into its host and its remaining words, for matching sends with receives. Unless the file or
/// a field gives the host, it is taken from the word at index `at`. `None` leaves it to be inferred later.
pub(super) fn sentence<'a>(
    line: &'a Line<'_>,
    at: Option<usize>,
    peers: &'a BTreeSet<String>,
) -> Sentence<'a> {
    let fields = &*line.fields;
    if let Some(host) = line.host.or_else(|| line.field(rows::names_host)) {
        // `node=ann msg="sent"`
        let text = line.field(|name| ["msg", "message", "event"].contains(&name));
        let text = text.filter(|_| line.verb().is_none()).into_iter().flat_map(phrase::words);
        return Sentence {
            host,
            words: line.words.iter().copied().filter(|word| *word != host).chain(text).collect(),
            fields,
        };
    }
    let Some(at) = at.map(|at| host_word_index(line, at, peers)).filter(|&at| at < line.words.len()) else {
        return Sentence { host: "", words: line.words.clone(), fields };
    };
    // A word after the verb is its object, except in `sent by ann` and `[SEND] ann`.
    let is_object = |verb: usize| {
        let is_by = || line.words[at - 1].eq_ignore_ascii_case("by");
        at == verb || at > verb && (verb, at) != (0, 1) && !is_by() || phrase::is_end(line.words[at])
    };
    if line.verb().is_some_and(is_object) {
        return Sentence { host: "", words: Vec::new(), fields };
    }
    let host = peer_in(line.words[at], peers).unwrap_or(line.words[at]);
    let (before, behind) = (&line.words[..at], &line.words[at + 1..]);
    // `[SEND] n1 sends m1`
    let has_verb = behind.iter().any(|word| phrase::verb(&word.to_lowercase()).is_some());
    let words = if has_verb { behind.to_vec() } else { [before, behind].concat() };
    Sentence { host, words, fields }
}

/// Returns the index of the word that names this line's host. This is usually `at`, the position inferred for
/// the whole log. A known sender or receiver from `peers` takes precedence, such as `n1` in
/// `leader (n1) sends`.
pub(super) fn host_word_index(line: &Line<'_>, at: usize, peers: &BTreeSet<String>) -> usize {
    let is_peer = |word: &&str| peers.contains(*word);
    let known = || line.words[..line.verb().unwrap_or(line.words.len())].iter().position(is_peer);
    match line.words.get(at) {
        Some(word) if peer_in(word, peers).is_none() => known().unwrap_or(at),
        _ => at,
    }
}

/// Returns the known peer that a word names, allowing for a domain, port or process ID, as in `ann[812]`,
/// `ann:8080`, `pod/ann/app` or `ann-1`.
pub(super) fn peer_in<'a>(word: &str, peers: &'a BTreeSet<String>) -> Option<&'a str> {
    let is_in = |peer: &&String| {
        let is_end = |it: Option<char>| it.is_none_or(|it| !it.is_alphanumeric());
        let mut places = word.as_bytes().windows(peer.len()).enumerate();
        places.any(|(at, own)| {
            own.eq_ignore_ascii_case(peer.as_bytes())
                && is_end(word[..at].chars().next_back())
                && is_end(word[at + peer.len()..].chars().next())
        })
    };
    let is_name =
        |peer: &&String| (1..=word.len()).contains(&peer.len()) && peer.contains(char::is_alphabetic);
    let exact = peers.get(word);
    exact.or_else(|| peers.iter().filter(is_name).filter(is_in).max_by_key(|peer| peer.len())).map(|it| &**it)
}

/// Strips line numbers from source locations, so that `node.go:33` and `node.go:39` are not mistaken for two
/// hosts.
pub(super) fn strip_line_numbers(lines: &mut [Line<'_>]) {
    for at in 0..HOST_CANDIDATES {
        let mut files: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        let is_file = |line: &&Line<'_>| line.words.get(at).and_then(|word| file(word)).is_some();
        if lines.iter().filter(is_file).count() * 2 <= lines.len() {
            continue;
        }
        for (name, number) in lines.iter().filter_map(|line| file(line.words.get(at)?)) {
            files.entry(name).or_default().insert(number);
        }
        if files.values().any(|numbers| numbers.len() > 1) {
            for word in lines.iter_mut().filter_map(|line| line.words.get_mut(at)) {
                *word = file(word).map_or(*word, |(name, _)| name);
            }
            // A file name that is the same on every line carries no information.
            if let (1, Some(name)) = (files.len(), files.keys().next()) {
                let is_it = |line: &&mut Line<'_>| line.words.get(at) == Some(name);
                lines.iter_mut().filter(is_it).for_each(|line| _ = line.words.remove(at));
            }
        }
    }
}

/// Replaces direction markers, as in `ann OUT m1` and `ben IN m1`, with "sends" and "receives". Does nothing
/// if any line already has such a verb.
pub(super) fn expand_direction_markers(lines: &mut [Line<'_>]) {
    const SIGNS: [[&str; 2]; 3] = [["out", "in"], ["s", "r"], ["snd", "rcv"]];
    if lines.iter().any(|line| line.verb().is_some()) {
        return;
    }
    let is_it = |word: Option<&&str>, sign: &str| word.is_some_and(|word| word.eq_ignore_ascii_case(sign));
    let has = |at: usize, sign: &str| lines.iter().any(|line| is_it(line.words.get(at), sign));
    let places = (0..HOST_CANDIDATES).flat_map(|at| SIGNS.map(|signs| (at, signs)));
    if let Some((at, signs)) = places.into_iter().find(|(at, signs)| signs.iter().all(|sign| has(*at, sign)))
    {
        for word in lines.iter_mut().filter_map(|line| line.words.get_mut(at)) {
            for (sign, verb) in signs.into_iter().zip(["sends", "receives"]) {
                *word = if word.eq_ignore_ascii_case(sign) { verb } else { *word };
            }
        }
    }
}

/// Splits a source location such as `node.go:33` into the file name and line number.
fn file(word: &str) -> Option<(&str, &str)> {
    let (name, number) = word.rsplit_once(':')?;
    // `localhost:5000` and `10.0.0.1:5000` are not files.
    let is_machine = name == "localhost" || name.bytes().all(|it| it == b'.' || it.is_ascii_digit());
    (!name.is_empty() && !is_machine && !number.is_empty() && number.bytes().all(|it| it.is_ascii_digit()))
        .then_some((name, number))
}

fn column<'a>(lines: &[&Line<'a>], at: usize) -> Vec<&'a str> {
    lines.iter().filter_map(|line| line.words.get(at).copied()).collect()
}

/// Returns whether the words differ only in their numbers, like the hosts `S1` and `S2`. Thread names are
/// excluded.
fn is_numbered(words: &[&str]) -> bool {
    let forms: BTreeSet<String> = words.iter().map(|word| form(word)).collect();
    let is_name = |form: &String| {
        form.starts_with(char::is_alphabetic)
            && form.ends_with('0')
            && !form.to_lowercase().contains("thread")
    };
    forms.len() == 1 && forms.iter().all(is_name)
}

/// Guesses which word of each line names the host, for a log in which no send matches a receive. Prefers the
/// position whose words other lines mention as senders or receivers. Otherwise takes the first position whose
/// word varies.
fn without_messages(lines: &[Line<'_>], peers: &BTreeSet<String>) -> usize {
    // The peer that a line names is not the line's own host.
    let others: Vec<Option<&str>> =
        lines.iter().map(|line| phrase::parse_phrase(&line.words, |_| false)?.peer()).collect();
    let fits = |at: &usize| {
        let is_peer = |(line, other): &(&Line<'_>, &Option<&str>)| {
            let found = line.words.get(*at).and_then(|word| peer_in(word, peers));
            found.is_some() && found != **other
        };
        lines.iter().zip(&others).filter(is_peer).count()
    };
    let best = (0..HOST_CANDIDATES).rev().max_by_key(fits).filter(|at| fits(at) > 0);
    let differs = |at: &usize| {
        lines.iter().any(|line| line.words.get(*at) != lines.first().and_then(|it| it.words.get(*at)))
    };
    // Host names repeat.
    let come_again = |at: &usize| {
        let words = column(&lines.iter().collect::<Vec<_>>(), *at);
        let names = words.iter().collect::<BTreeSet<_>>().len();
        words.len() == lines.len() && (2..words.len()).contains(&names) && is_numbered(&words)
    };
    // The host comes before the verb, and the message after it.
    let before = lines
        .iter()
        .filter_map(Line::verb)
        .min()
        .filter(|&at| at > 0)
        .unwrap_or(HOST_CANDIDATES)
        .min(HOST_CANDIDATES);
    // In `3 P2 sends`, prefer the word to the bare number, unless a label such as `node` precedes the number.
    let is_count = |at: &usize| {
        let is_number = |line: &Line<'_>| line.words.get(*at).is_none_or(|word| word.parse::<u64>().is_ok());
        let is_named = at
            .checked_sub(1)
            .is_some_and(|kind| lines[0].words.get(kind).is_some_and(|it| phrase::is_kind(it)));
        !is_named && lines.iter().all(is_number)
    };
    let differing = || (0..before).filter(differs);
    let likely = || {
        let words = || differing().find(|at| !is_count(at));
        (0..before).find(come_again).or_else(words).or_else(|| differing().next())
    };
    best.or_else(likely).unwrap_or_default()
}
