//! A step's caption with its conditions: `caption if causes-kept breaks: The later write is lost.`

use super::measure::Part;
use super::reader::Reader;
use super::{Fact, Said};
use crate::scenes::Evidence;

/// A sentence that stands above the picture only while its conditions hold in the run on screen.
#[derive(Clone, Debug)]
pub struct StepCaption {
    /// The line as it is written.
    source: String,
    conditions: Vec<Fact>,
    /// Plain text, not HTML.
    text: Said,
}

// Facts hold floats and runs, which have no `Eq`.
impl PartialEq for StepCaption {
    fn eq(&self, other: &Self) -> bool {
        self.source == other.source
    }
}

impl Eq for StepCaption {}

impl StepCaption {
    /// Reads `caption if FACT; FACT` and the text behind the colon.
    pub(super) fn read(reader: &Reader, key: &str, text: &str) -> Result<Self, String> {
        let conditions = key.strip_prefix("caption if ").ok_or_else(|| {
            "a caption needs a condition; write `caption if burns-once breaks: One command, two burns.`"
                .to_owned()
        })?;
        if text.is_empty() {
            return Err("the caption has no text; write a sentence after the colon".to_owned());
        }
        Ok(Self {
            source: format!("{key}: {text}"),
            conditions: conditions
                .split(';')
                .map(|it| condition(reader, it.trim()))
                .collect::<Result<_, _>>()?,
            text: reader.said(text)?,
        })
    }

    /// The conditions.
    pub fn conditions(&self) -> &[Fact] {
        &self.conditions
    }

    /// Whether a sentence is this one, with any numbers.
    pub fn is_worded_as(&self, sentence: &str) -> bool {
        self.text.0.iter().all(|part| !matches!(part, Part::Html(text) if !sentence.contains(text)))
    }

    /// The sentence with the numbers of this run, if the run meets every condition and has every number.
    pub fn text(&self, run: &Evidence<'_>) -> Option<String> {
        let part = |part: &Part| match part {
            Part::Html(text) => Some(text.clone()),
            Part::Number(measure) => measure.read(run).map(|value| value.to_string()),
        };
        self.conditions
            .iter()
            .all(|fact| fact.is_shown(run))
            .then(|| self.text.0.iter().map(part).collect())?
    }
}

/// A fact about the run on screen. One about another run would say nothing of the picture, and cost a run for each frame.
pub(super) fn condition(reader: &Reader, text: &str) -> Result<Fact, String> {
    if text.contains(" if ") || text.starts_with("alike at ") {
        return Err(format!(
            "{text:?} refers to another run, but a caption describes the one on screen; move it to a `shows:` line"
        ));
    }
    reader.fact(text)
}
