//! Colours the node names and quoted messages in a beat's caption to match the picture.

use lightcone_diagram::aids::names;
use lightcone_diagram::{Tone, words};
use lightcone_engine::base::{MessageId, NodeId};

use crate::logic::lesson::{beats, plain};
use crate::presentation::picture::PictureCache;
use crate::{LessonMsg, Model, Msg};

/// The canvas size for rendering a view just to look up the colours of its node names. Any size that fits all
/// the names gives the same colours.
const SIZE: (f64, f64) = (1_200.0, 700.0);

/// Maximum number of recent messages to search for a quoted label.
const MAX_COMPARED: usize = 200;

/// Opening and closing quotation marks of several languages.
const QUOTES: [(char, char); 4] = [('“', '”'), ('„', '“'), ('«', '»'), ('"', '"')];

/// A caption whose node names and quoted messages are coloured to match the picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sentence {
    /// The caption as safe HTML, with each coloured phrase in a `mark` element.
    pub html: String,
    /// The colours of the caption's `mark` elements, in order.
    pub tones: Vec<Tone>,
}

/// Colours the caption of the beat on screen, if any. This may play the beat again, so call it once for each.
pub fn beat_sentence(model: &Model) -> Option<Sentence> {
    let beat = beats::view(model)?;
    if !model.is_moving() {
        return Some(Sentence::of(model, &beat.caption));
    }
    // The caption may name messages that have yet to be sent.
    let (lesson, mut end) = (model.guide().lesson(model.lesson_id())?, Model::new(model.scene()));
    end.update(Msg::Guide(LessonMsg::Show(true)));
    end.update(Msg::Guide(LessonMsg::Calm(true)));
    let step = end.lesson.begin((**lesson).clone(), Some(model.guide().step));
    beats::show(&mut end, step, beat.index);
    Some(Sentence::of(&end, &beat.caption))
}

impl Sentence {
    /// Highlights the current run's node names and quoted messages in `html`, which must be safe HTML.
    fn of(model: &Model, html: &str) -> Self {
        let (mut sentence, mut rest) = (Self::default(), html);
        let instrument =
            PictureCache::default().instrument(model, SIZE).and_then(Result::ok).map(|it| it.drawing);
        while let Some(first) = rest.chars().next() {
            let length = if let Some((label, length, tone)) = quoted_message(model, rest) {
                sentence.html.extend(["<mark>", label, "</mark>"]);
                // An instrument may use its own message colours.
                let drawn = instrument.as_ref().and_then(|drawn| names::tone_of_chip(drawn, &plain(label)));
                sentence.tones.push(drawn.unwrap_or(tone));
                length
            } else if let Some(name) = node_name(model, rest) {
                let tone = instrument.as_ref().and_then(|drawn| names::tone(drawn, name));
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

/// Matches a quoted message label at the start of `html`. Returns the label, its length including the quotes,
/// and the colour of the latest message with that label.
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

/// Returns the longest node name with which `html` starts, if any.
fn node_name<'m>(model: &'m Model, html: &str) -> Option<&'m str> {
    let is_there = |name: &&str| {
        name.starts_with(char::is_alphanumeric)
            && !name.contains(['<', '&'])
            && html.strip_prefix(*name).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
    };
    let names = NodeId::first(model.trace().nodes()).map(|node| model.shown_name(node));
    names.filter(is_there).max_by_key(|name| name.len())
}
