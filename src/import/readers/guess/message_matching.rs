//! Infers messages from the free-text lines of a log, considering all lines together.
//!
//! # The idea
//! A message's name is ambiguous: `sends Vote 7 to P2` may send `Vote 7`, `7`, or whatever P2 receives. The
//! best interpretation matches the most receives with sends by another host, and ties go to the simplest. The
//! host word is inferred in the same way; see `id_lines/place.rs`.
//!
//! Names may be reused, as for heartbeats. Messages between two hosts are then matched in order. Must not
//! depend on whether the text came from plain lines or JSON objects.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::rows;
use crate::text::phrase::{self, MessagePhrase, Role};

/// One log entry, split into its host, words and fields.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sentence<'a> {
    /// The host that logged the entry, or an empty string if it must be inferred from the words.
    pub(crate) host: &'a str,
    pub(crate) words: Vec<&'a str>,
    /// The entry's named fields.
    pub(crate) fields: &'a [(String, Value)],
}

/// A send or receive of a message, extracted from a log entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MessageMention<'a> {
    pub(crate) role: Role,
    pub(crate) name: String,
    pub(crate) host: &'a str,
    /// The receiver of a send, or the sender of a receive, if known.
    pub(crate) peer: Option<&'a str>,
    /// The event's Lamport clock, if a number follows the message name, as in `sends m1 4`. The number is
    /// taken for a clock because it differs between the send and the receive.
    pub(crate) clock: Option<&'a str>,
}

impl MessageMention<'_> {
    /// Converts this send or receive to (name, value) fields of an event object.
    pub(crate) fn fields(&self) -> impl Iterator<Item = (&'static str, String)> + use<> {
        let (verb, end) = if self.role == Role::Sends { ("send", "to") } else { ("receive", "from") };
        let peer = self.peer.unwrap_or_default();
        let clock = self.clock.unwrap_or_default().to_owned();
        let all = [
            ("direction", verb.to_owned()),
            ("messageId", self.name.clone()),
            (end, peer.to_owned()),
            ("lamport", clock),
        ];
        all.into_iter().filter(|(_, value)| !value.is_empty())
    }
}

/// The sends and receives extracted from a log's entries.
#[derive(Clone, Debug, Default)]
pub(crate) struct MessageMentions<'a> {
    /// For each log entry, its send or receive, if it has one.
    pub(crate) all: Vec<Option<MessageMention<'a>>>,
    /// Number of receives that match a send by another host.
    pub(crate) matched: usize,
    received: usize,
}

/// A strategy for extracting a message's name from a log entry.
#[derive(Clone, Copy)]
enum NamingStrategy<'a> {
    /// Identify a message by the whole phrase after the verb, such as `Vote 7` in `sends Vote 7 to P2`.
    Whole,
    /// Identify a message by the first word with a digit after the verb, such as `m1` in `sends m1 4`. A
    /// later number is a clock value.
    Numbered,
    /// Identify a message by the value of the given field, whose name suggests a message ID.
    Field(&'a str),
    /// Identify a message by the value of the given field, although its name does not suggest an ID. Accepted
    /// only if every send has a different value.
    Other(&'a str),
    /// The message has no name, so identify it by its sender and receiver.
    Ends,
}

/// Maximum number of fields tried as the message ID.
const MAX_FIELDS: usize = 8;

impl<'a> MessageMentions<'a> {
    /// Extracts the sends and receives from log entries. Tries several ways of identifying a message, and
    /// keeps the one that matches the most receives to sends.
    pub(crate) fn of(sentences: &[Sentence<'a>]) -> Self {
        let mut hosts = BTreeMap::new();
        for host in sentences.iter().map(|sentence| sentence.host).filter(|host| !host.is_empty()) {
            hosts.insert(host, host);
            // Other hosts may refer to `Process 1` as just `1`.
            hosts.entry(host.rsplit(' ').next().unwrap_or(host)).or_insert(host);
        }
        let told = |sentence: &Sentence<'a>| {
            let is_host = |word: &str| word != sentence.host && hosts.contains_key(word);
            let mut told = phrase::parse_phrase(&sentence.words, is_host)?;
            for (name, value) in sentence.fields.iter().filter(|(name, _)| rows::names_peer(name)) {
                let end = if rows::names_sender(name) { &mut told.from } else { &mut told.to };
                *end = value.as_str().or(*end);
            }
            Some(told)
        };
        let told: Vec<Option<MessagePhrase<'a>>> = sentences.iter().map(told).collect();
        let names = sentences.iter().zip(&told).filter(|(_, told)| told.is_some());
        let names: BTreeSet<&str> =
            names.flat_map(|(sentence, _)| sentence.fields).map(|(name, _)| &**name).collect();
        let (ids, others): (Vec<&str>, Vec<&str>) = names
            .into_iter()
            .filter(|name| !rows::is_usual(name) || rows::names_message(name))
            .take(MAX_FIELDS)
            .partition(|name| rows::names_message(name));
        let ids = ids.into_iter().map(NamingStrategy::Field);
        let mut best = Self::default();
        for way in ids
            .chain([NamingStrategy::Whole, NamingStrategy::Numbered])
            .chain(others.into_iter().map(NamingStrategy::Other))
            .chain([NamingStrategy::Ends])
        {
            let found = Self::read(sentences, &told, &hosts, way);
            // Any match by name takes precedence over matching by sender and receiver.
            if best.all.is_empty()
                || found.matched > best.matched && !(matches!(way, NamingStrategy::Ends) && best.matched > 0)
            {
                best = found;
            }
            if best.matched == best.received && best.matched > 0 {
                break;
            }
        }
        best
    }

    fn read(
        sentences: &[Sentence<'a>],
        phrases: &[Option<MessagePhrase<'a>>],
        hosts: &BTreeMap<&str, &'a str>,
        way: NamingStrategy<'_>,
    ) -> Self {
        let known = |end: &'a str| hosts.get(end).copied().unwrap_or(end);
        let letter = |(sentence, phrases): (&Sentence<'a>, &Option<MessagePhrase<'a>>)| {
            let phrases = phrases.as_ref()?;
            let host = Some(sentence.host).filter(|host| !host.is_empty()).or(phrases.own())?;
            let peer = phrases.peer().map(known).filter(|peer| *peer != host);
            let field = |own: &str| sentence.fields.iter().find(|(name, _)| name == own)?.1.as_str();
            let name = match way {
                NamingStrategy::Whole => phrases.name.join(" "),
                NamingStrategy::Numbered => {
                    let is_numbered = |name: &&&str| name.contains(|it: char| it.is_ascii_digit());
                    phrases
                        .name
                        .iter()
                        .find(is_numbered)
                        .or(phrases.name.first())
                        .map_or("", |it| it)
                        .to_owned()
                }
                NamingStrategy::Field(own) | NamingStrategy::Other(own) => field(own)?.to_owned(),
                NamingStrategy::Ends => {
                    let peer = peer.filter(|_| phrases.name.is_empty())?;
                    let (from, to) = if phrases.role == Role::Sends { (host, peer) } else { (peer, host) };
                    format!("{from} to {to}")
                }
            };
            if name.is_empty() {
                return None;
            }
            let is_number = |word: &&str| word.bytes().all(|it| it.is_ascii_digit()) && **word != *name;
            // `m1 (7)`, or `m1 (7, 2)` with the sender's number last.
            let mut behind = phrases.name.iter().skip_while(|word| **word != name).copied();
            // If the line also has the host's clock, this number is the message's timestamp.
            let has_own = || sentence.fields.iter().any(|(name, _)| rows::names_count(name));
            let clock =
                behind.find(is_number).filter(|_| matches!(way, NamingStrategy::Numbered) && !has_own());
            Some(MessageMention { role: phrases.role, name, host, peer, clock })
        };
        let mut all: Vec<Option<MessageMention<'a>>> = sentences.iter().zip(phrases).map(letter).collect();
        // Delivering a message that was already received is a local event.
        let mut received = BTreeSet::new();
        for (letter, phrases) in all.iter_mut().zip(phrases) {
            let is_delivery = phrases.as_ref().is_some_and(|phrases| phrases.is_delivery);
            let it = letter.as_ref().filter(|letter| letter.role == Role::Receives);
            let Some(it) = it.map(|it| (it.host, it.name.clone())) else { continue };
            if !is_delivery {
                received.insert(it);
            } else if received.contains(&it) {
                *letter = None;
            }
        }
        if matches!(way, NamingStrategy::Other(_)) && !sends_are_distinct(&all) {
            return Self::default();
        }
        let own = matched_names(&all);
        let is_received = |letter: &&MessageMention<'_>| letter.role == Role::Receives;
        let received = || all.iter().flatten().filter(is_received);
        let matched = received().filter(|letter| own.contains(&*letter.name)).count();
        let received = received().count();
        // A name unlike any matched one may not be a message: `received SIGTERM`.
        let forms: BTreeSet<String> = own.iter().map(|name| form(name)).collect();
        let is_alike =
            |letter: &MessageMention<'_>| matched * 2 >= received && forms.contains(&form(&letter.name));
        let all = all.iter().map(|letter| letter.clone().filter(is_alike)).collect();
        Self { all, matched, received }
    }
}

/// Returns the names of the messages that are matched unambiguously. At least one receive of that name must
/// match a send by another host, and no receive may match sends by several hosts.
fn matched_names<'a>(all: &'a [Option<MessageMention<'_>>]) -> BTreeSet<&'a str> {
    let of = |role: Role| all.iter().flatten().filter(move |letter| letter.role == role);
    let hosts: BTreeSet<&str> = all.iter().flatten().map(|letter| letter.host).collect();
    let mut sent: BTreeMap<&str, BTreeSet<(&str, Option<&str>)>> = BTreeMap::new();
    for letter in of(Role::Sends) {
        sent.entry(&letter.name).or_default().insert((letter.host, letter.peer));
    }
    // An endpoint that is not a host in the log may be a queue between two hosts.
    let is_it = |end: Option<&str>, host: &str| end.is_none_or(|end| end == host || !hosts.contains(end));
    let (mut own, mut others) = (BTreeSet::new(), BTreeSet::new());
    for letter in of(Role::Receives) {
        let from = sent.get(&*letter.name).into_iter().flatten();
        let from = from
            .filter(|(host, to)| *host != letter.host && is_it(letter.peer, host) && is_it(*to, letter.host));
        let from: BTreeSet<&str> = from.map(|(host, _)| *host).collect();
        // Two hosts may send the same name, provided that the receiver identifies the sender.
        match from.len() {
            0 => {}
            1 => _ = own.insert(&*letter.name),
            _ => _ = others.insert(&*letter.name),
        }
    }
    &own - &others
}

/// Returns whether there are several sends and all have distinct message names.
fn sends_are_distinct(all: &[Option<MessageMention<'_>>]) -> bool {
    let sent = || all.iter().flatten().filter(|letter| letter.role == Role::Sends);
    let names: BTreeSet<&str> = sent().map(|letter| &*letter.name).collect();
    names.len() > 1 && names.len() == sent().count()
}

/// Replaces each run of digits in a name with `0`, so `e17` becomes `e0`.
pub(crate) fn form(name: &str) -> String {
    let mut form = String::with_capacity(name.len());
    for letter in name.chars() {
        let letter = if letter.is_ascii_digit() { '0' } else { letter };
        if letter != '0' || !form.ends_with('0') {
            form.push(letter);
        }
    }
    form
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn message_names_are_inferred_so_that_send_and_receive_lines_pair_up() {
        let own = |log: &[(&'static str, &'static str)]| {
            let sentence = |&(host, text): &(&'static str, &'static str)| Sentence {
                host,
                words: phrase::words(text).collect(),
                fields: &[],
            };
            let found = MessageMentions::of(&log.iter().map(sentence).collect::<Vec<_>>());
            let mut names: Vec<String> = found.all.into_iter().flatten().map(|it| it.name).collect();
            names.dedup();
            (found.matched, names.join(","))
        };
        let hello = [("a", "sends hello to b"), ("b", "receives hello from a")];
        assert_eq!(own(&hello), (1, "hello".to_owned()));
        assert_eq!(own(&[hello, hello].concat()), (2, "hello".to_owned()));
        let both = [("a", "sends hi to c"), ("b", "sends hi to c")];
        assert_eq!(own(&[both, [("c", "gets hi from b"), ("c", "gets hi from a")]].concat()).0, 2);
        assert_eq!(own(&[both, [("c", "gets hi"), ("c", "gets hi")]].concat()).0, 0);
        assert_eq!(own(&[("a", "sends m1 (7)"), ("b", "gets m1 (8)")]), (1, "m1".to_owned()));
        assert_eq!(own(&[("a", "sends one to b"), ("b", "gets another from a")]), (0, String::new()));
    }
}
