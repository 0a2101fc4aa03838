//! Parses phrases that describe a message, such as `sends m1 to P2` or `received message m1 from P1`.
//!
//! The words after the verb form the message's name, except those that identify the sender or receiver. Must
//! not depend on which host logged the phrase, or on other lines.

pub(crate) use crate::graph::links::Role;

/// A send or receive parsed from a phrase such as `sends m1 to P2`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MessagePhrase<'a> {
    /// The direction: [`Role::Sends`] or [`Role::Receives`].
    pub(crate) role: Role,
    /// The words that may form the message's name. Empty if the message is unnamed.
    pub(crate) name: Vec<&'a str>,
    /// The sender, if the phrase names one.
    pub(crate) from: Option<&'a str>,
    pub(crate) to: Option<&'a str>,
    /// Whether the phrase describes delivery to the application, which may follow an earlier receive.
    pub(crate) is_delivery: bool,
}

impl<'a> MessagePhrase<'a> {
    /// Returns the receiver of a send, or the sender of a receive.
    pub(crate) fn peer(&self) -> Option<&'a str> {
        if self.role == Role::Sends { self.to } else { self.from }
    }

    /// Returns whether the phrase identifies its message, by name or by the other endpoint.
    pub(crate) fn identifies_message(&self) -> bool {
        !self.name.is_empty() || self.peer().is_some()
    }

    /// Returns the acting host: the sender of a send, or the receiver of a receive.
    pub(crate) fn own(&self) -> Option<&'a str> {
        if self.role == Role::Sends { self.from } else { self.to }
    }
}

/// Words that introduce the sender.
const FROM: [&str; 4] = ["from", "<-", "von", "de"];
/// Words that introduce the receiver.
const TO: [&str; 5] = ["to", "->", "=>", "para", "à"];

/// Words that end a message's name without introducing a sender or receiver.
const ENDS: [&str; 8] = ["at", "via", "for", "on", "in", "and", "-", "after"];

/// Auxiliary verbs that may separate a message's name from the verb, as in `m1 was sent`.
const AUXILIARIES: [&str; 6] = ["was", "is", "were", "been", "has", "being"];

/// Articles and generic nouns that may precede a message's name.
const KINDS: [&str; 7] = ["a", "an", "the", "message", "msg", "packet", "id"];

/// Generic nouns that may precede a host's name.
const ACTORS: [&str; 10] =
    ["process", "node", "server", "client", "worker", "peer", "site", "replica", "host", "machine"];

/// Returns whether a word is an article or generic noun before a name, like `node` in `node 3`.
pub(crate) fn is_kind(word: &str) -> bool {
    KINDS.iter().chain(&ACTORS).any(|kind| kind.eq_ignore_ascii_case(word))
}

/// Returns whether the words `kind` and `own` form one host name, such as `worker 1` or `Node B`. `is_place`
/// means that the sentence expects a host here. Then any capitalised title is also accepted, as in
/// `General A`.
pub(crate) fn is_numbered(kind: &str, own: &str, is_place: bool) -> bool {
    let is_title = kind.starts_with(char::is_uppercase)
        && kind.chars().skip(1).all(char::is_lowercase)
        && !is_kind(kind)
        && verb(&kind.to_lowercase()).is_none();
    let is_letter = own != "a" && own.len() == 1 && own.contains(char::is_alphabetic);
    (ACTORS.iter().any(|actor| actor.eq_ignore_ascii_case(kind)) || is_place && is_title && kind.len() > 1)
        && (is_letter || !own.is_empty() && own.bytes().all(|it| it.is_ascii_digit()))
}

/// The ways to say "send" in a log, as `(matched anywhere in a word, matched only as a whole word)`.
const SENDS: ([&str; 15], [&str; 5]) = (
    [
        "send",
        "sent",
        "publish",
        "produce",
        "transmit",
        "broadcast",
        "multicast",
        "enqueue",
        "forward",
        "relay",
        "envoie",
        "enví",
        "envió",
        "enviou",
        "发送",
    ],
    ["tx", "emit", "emits", "posts", "invia"],
);
/// The ways to say "receive" in a log, in the same form as [`SENDS`].
const RECEIVES: ([&str; 10], [&str; 4]) = (
    ["recv", "receiv", "deliver", "consum", "dequeue", "reçoi", "recib", "receb", "empf", "收到"],
    ["rx", "got", "gets", "riceve"],
);

/// Classifies a lower-case word as a send or receive verb. Agent nouns such as `consumer` and source
/// locations such as `node.send:42` give `None`.
pub(crate) fn verb(word: &str) -> Option<Role> {
    let letters = word.trim_end_matches(|it: char| !it.is_alphabetic());
    let is_actor = ["er", "ers"].iter().any(|end| letters.ends_with(end)) && !letters.contains("deliver");
    if is_actor || word.contains([':', '.', '/']) {
        return None;
    }
    let is_of = |parts: &[&str], words: &[&str]| {
        words.contains(&word) || parts.iter().any(|part| word.contains(part))
    };
    if is_of(&RECEIVES.0, &RECEIVES.1) {
        Some(Role::Receives)
    } else if is_of(&SENDS.0, &SENDS.1) {
        Some(Role::Sends)
    } else {
        None
    }
}

/// Returns whether `word` suggests that its line describes a receive, as `received` and `from` do.
pub(crate) fn suggests_receive(word: &str) -> bool {
    let word = word.to_lowercase();
    word == "from" || verb(&word) == Some(Role::Receives)
}

/// Strips punctuation from both ends of a word, but keeps a closing bracket that is matched inside it, as in
/// `Ping(7)`.
pub(crate) fn trimmed(word: &str, is_sign: impl Fn(char) -> bool + Copy) -> &str {
    let inner = word.trim_start_matches(is_sign);
    // Treat Elixir's `#PID<0.85.0>` like an Erlang process ID.
    let inner = inner.trim_prefix("#PID<");
    let end = inner.trim_end_matches(is_sign).len();
    let is_open = |(open, close): &(char, char)| {
        inner[..end].contains(*open) && !inner[..end].contains(*close) && inner[end..].starts_with(*close)
    };
    let closes = [('(', ')'), ('[', ']'), ('{', '}')].iter().any(is_open);
    &inner[..end + usize::from(closes)]
}

/// Splits text into words without their surrounding punctuation.
pub(crate) fn words(text: &str) -> impl Iterator<Item = &str> + Clone {
    let trimmed = text.split_whitespace().map(|word| match word {
        "->" | "=>" | "<-" | "-" => word,
        _ => trimmed(word, |it: char| "[](){}<>,;:.!\"'|`".contains(it)),
    });
    trimmed.filter(|word| !word.is_empty())
}

/// Returns whether a word, such as `to` or `via`, ends a message's name.
pub(crate) fn is_end(word: &str) -> bool {
    let all = FROM.iter().chain(&TO).chain(&ENDS).chain(&["by", "with"]);
    all.into_iter().any(|end| end.eq_ignore_ascii_case(word))
}

/// Parses words as a send or receive, or returns `None` if they have no such verb. `is_host` identifies host
/// names, which are not used as message names.
pub(crate) fn parse_phrase<'a>(
    words: &[&'a str],
    is_host: impl Fn(&str) -> bool,
) -> Option<MessagePhrase<'a>> {
    let (at, role) =
        (0..).zip(words).find_map(|(at, word): (usize, _)| Some((at, verb(&word.to_lowercase())?)))?;
    let is_of = |all: &[&str], word: &str| all.iter().any(|it| it.eq_ignore_ascii_case(word));
    let is_delivery = words[at].to_lowercase().contains("deliver");
    let mut told = MessagePhrase { role, name: Vec::new(), from: None, to: None, is_delivery };
    let (mut rest, mut is_over) = (&words[at + 1..], false);
    while let [word, behind @ ..] = rest {
        // In `sends message 2` and `sends vote 2 to 3`, the 2 identifies the message even if a host has that
        // name.
        let before = words[words.len() - rest.len() - 1];
        let peer: &[&str] = if role == Role::Sends { &TO } else { &FROM };
        let is_id = word.bytes().all(|it| it.is_ascii_digit())
            && (is_of(&KINDS, before) || behind.first().is_some_and(|next| is_of(peer, next)));
        rest = behind;
        // `sent by P1 to P2`
        let is_by = word.eq_ignore_ascii_case("by");
        let is_from = is_of(&FROM, word) || is_by && role == Role::Sends;
        if is_from || is_by || is_of(&TO, word) {
            // Skip generic words, but fall back on the last word, as in `to the server` or `to a`.
            let behind_kinds = behind.iter().position(|word| !is_kind(word));
            let index = behind_kinds.or(behind.len().checked_sub(1));
            let index = index.filter(|&index| !is_of(&FROM, behind[index]) && !is_of(&TO, behind[index]));
            let end = if is_from { &mut told.from } else { &mut told.to };
            if let (None, Some(index)) = (&end, index) {
                *end = Some(behind[index]);
                rest = &behind[index + 1..];
            }
            is_over |= !told.name.is_empty();
        } else if is_of(&ENDS, word) {
            is_over = true;
        } else if is_host(word) && !is_id {
            let end = if role == Role::Sends { &mut told.to } else { &mut told.from };
            end.get_or_insert(word);
        } else if word.eq_ignore_ascii_case("with") {
            is_over |= !told.name.is_empty();
        } else if !(is_over || told.name.is_empty() && is_kind(word)) {
            told.name.push(word);
        }
    }
    if told.name.is_empty() {
        // In `SEND ping -> node-2`, the word in the host's position is the message.
        let end = if role == Role::Sends { &mut told.from } else { &mut told.to };
        told.name.extend(end.take_if(|name| !is_host(name)));
    }
    if told.name.is_empty() {
        // `m1 received from P1`.
        let mut before = words[..at].iter().rev().skip_while(|word| is_of(&AUXILIARIES, word));
        let is_name = |word: &&&str| word.contains(|it: char| it.is_ascii_digit()) && !is_host(word);
        told.name.extend(before.next().filter(is_name));
    }
    Some(told)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn log_phrase_yields_the_direction_the_message_name_and_the_peer() {
        for (text, expected) in [
            ("sends m1 to P2", Some((Role::Sends, "m1", Some("P2")))),
            ("Received message 17 from Process 2.", Some((Role::Receives, "17", Some("2")))),
            ("m1 received from P1", Some((Role::Receives, "m1", Some("P1")))),
            ("m1 received by P2 from P1", Some((Role::Receives, "m1", Some("P1")))),
            ("SEND ping 1 -> node-2", Some((Role::Sends, "ping 1", Some("node-2")))),
            ("delivers \"hello\"", Some((Role::Receives, "hello", None))),
            ("broadcasts Ping(7) to a", Some((Role::Sends, "Ping(7)", Some("a")))),
            ("send P2, m1", Some((Role::Sends, "m1", Some("P2")))),
            ("message m1 was sent to P2", Some((Role::Sends, "m1", Some("P2")))),
            ("sent message with id m1 to P2", Some((Role::Sends, "m1", Some("P2")))),
            ("receives from P0 at time 2", Some((Role::Receives, "", Some("P0")))),
            ("waits for m1", None),
            ("nothing received", Some((Role::Receives, "", None))),
        ] {
            let words: Vec<&str> = words(text).collect();
            let is_host = |word: &str| word.strip_prefix('P').is_some_and(|it| it.parse::<u8>().is_ok());
            let found = parse_phrase(&words, is_host);
            let found = found.as_ref().map(|it| (it.role, it.name.join(" "), it.peer()));
            let expected = expected.map(|(role, name, peer): (_, &str, _)| (role, name.to_owned(), peer));
            assert_eq!(found, expected, "{text}");
        }
    }
}
