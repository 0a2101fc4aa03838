//! Ties a beat's sentence to its picture: a node's name and a quoted message have the colours that they have there.

use lightcone_diagram::aids::names;
use lightcone_diagram::{Tone, words};
use lightcone_engine::base::{MessageId, NodeId};

use crate::Model;
use crate::lesson::plain;
use crate::picture::PictureCache;

/// A size at which an instrument has room for all names. Their colours are the same at any size.
const SIZE: (f64, f64) = (1_200.0, 700.0);

/// How many of the latest messages are compared with a quotation.
const MAX_COMPARED: usize = 200;

/// The quotation marks of several languages.
const QUOTES: [(char, char); 4] = [('“', '”'), ('„', '“'), ('«', '»'), ('"', '"')];

/// A beat's sentence.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sentence {
    /// Safe HTML, with each coloured thing in a `mark`.
    pub html: String,
    /// The colours of those marks, in order.
    pub tones: Vec<Tone>,
}

impl Sentence {
    /// Marks the names in safe HTML, by the run as it stands.
    pub(super) fn of(model: &Model, html: &str) -> Self {
        let (mut sentence, mut rest) = (Self::default(), html);
        let instrument = PictureCache::default().instrument(model, SIZE).and_then(Result::ok);
        while let Some(first) = rest.chars().next() {
            let length = if let Some((label, length, tone)) = quoted_message(model, rest) {
                sentence.html.extend(["<mark>", label, "</mark>"]);
                // An instrument may colour messages in its own way.
                let drawn =
                    instrument.as_ref().and_then(|drawn| names::tone_of_chip(&drawn.drawing, &plain(label)));
                sentence.tones.push(drawn.unwrap_or(tone));
                length
            } else if let Some(name) = node_name(model, rest) {
                let tone = instrument.as_ref().and_then(|drawn| names::tone(&drawn.drawing, name));
                let (open, close) =
                    if tone.is_some() { ("<b><mark>", "</mark></b>") } else { ("<b>", "</b>") };
                sentence.html.extend([open, name, close]);
                sentence.tones.extend(tone);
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
