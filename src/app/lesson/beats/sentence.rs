//! Ties a beat's sentence to its picture: a node's name is bold, and a quoted message has that message's colour.

use lightcone_diagram::{Tone, words};
use lightcone_engine::base::{MessageId, NodeId};

use crate::Model;
use crate::lesson::plain;

/// How many of the latest messages are compared with a quotation.
const MAX_COMPARED: usize = 200;

/// The quotation marks of several languages.
const QUOTES: [(char, char); 4] = [('“', '”'), ('„', '“'), ('«', '»'), ('"', '"')];

/// A beat's sentence.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sentence {
    /// Safe HTML, with each quoted message in a `mark`.
    pub html: String,
    /// The colours of those marks, in order.
    pub tones: Vec<Tone>,
}

impl Sentence {
    /// Marks the names in safe HTML, by the run as it stands.
    pub(super) fn of(model: &Model, html: &str) -> Self {
        let (mut sentence, mut rest) = (Self::default(), html);
        while let Some(first) = rest.chars().next() {
            let length = if let Some((label, length, tone)) = quoted_message(model, rest) {
                sentence.html.extend(["<mark>", label, "</mark>"]);
                sentence.tones.push(tone);
                length
            } else if let Some(name) = node_name(model, rest) {
                sentence.html.extend(["<b>", name, "</b>"]);
                name.len()
            } else {
                let end = match first {
                    '<' => rest.find('>'),
                    '&' => rest.find(';'),
                    _ => rest.find(|letter: char| !letter.is_alphanumeric()),
                };
                let length = end.unwrap_or(rest.len()).max(first.len_utf8());
                sentence.html.push_str(&rest[..length]);
                length
            };
            rest = &rest[length..];
        }
        sentence
    }
}

/// The quoted label with which HTML begins, its length with the quotes, and the colour of the latest such message.
fn quoted_message<'t>(model: &Model, html: &'t str) -> Option<(&'t str, usize, Tone)> {
    let (label, rest) =
        QUOTES.iter().find_map(|(open, close)| html.strip_prefix(*open)?.split_once(*close))?;
    let (trace, wanted) = (model.trace(), (!label.contains('<')).then(|| plain(label))?);
    let is_named = |message: &MessageId| {
        let is_label =
            |sent| trace.spoken_label(sent) == wanted || trace.spoken(trace.label_word(sent)) == wanted;
        trace.sent(*message).is_some_and(is_label) || words::carried(model.engine(), *message) == wanted
    };
    let message = trace.message_ids().rev().take(MAX_COMPARED).find(is_named)?;
    Some((label, html.len() - rest.len(), Tone::of_message(model.engine(), message)))
}

/// The name of a node with which HTML begins.
fn node_name<'m>(model: &'m Model, html: &str) -> Option<&'m str> {
    let is_there = |name: &&str| {
        name.starts_with(char::is_alphanumeric)
            && !name.contains(['<', '&'])
            && html.strip_prefix(*name).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
    };
    let names = NodeId::first(model.trace().nodes()).map(|node| model.shown_name(node));
    names.filter(is_there).max_by_key(|name| name.len())
}
