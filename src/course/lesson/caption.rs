//! Conditional captions, such as `caption if causes-kept breaks: The later write is lost.`

use super::measure::Part;
use super::syntax::expressions::Reader;
use super::{Fact, Said};
use crate::scenes::Evidence;

/// A sentence displayed above the picture while its conditions hold in the run on screen.
#[derive(Clone, Debug)]
pub struct StepCaption {
    /// The caption's source line, used for equality comparison.
    source: String,
    conditions: Vec<Fact>,
    /// The caption's template, as plain text rather than HTML.
    text: Said,
}

// Compare the source, because facts contain floats and runs, which do not implement `Eq`.
impl PartialEq for StepCaption {
    fn eq(&self, other: &Self) -> bool {
        self.source == other.source
    }
}

impl Eq for StepCaption {}

impl StepCaption {
    /// Parses a caption from its key, `caption if FACT; FACT`, and the text after the colon.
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
            text: reader.template(text)?,
        })
    }

    /// Returns the conditions under which the caption is displayed.
    pub fn conditions(&self) -> &[Fact] {
        &self.conditions
    }

    /// Returns whether `sentence` contains all the fixed text of this caption, whatever its placeholder
    /// values.
    pub fn is_worded_as(&self, sentence: &str) -> bool {
        self.text.0.iter().all(|part| !matches!(part, Part::Html(text) if !sentence.contains(text)))
    }

    /// Returns the caption filled in with values from `run`, or `None` if a condition fails or a value is
    /// unavailable.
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

/// Parses a condition about the run on screen. Conditions about other runs are rejected, because they would
/// not describe the picture and would cost a simulation per frame.
pub(super) fn condition(reader: &Reader, text: &str) -> Result<Fact, String> {
    if text.contains(" if ") || text.starts_with("alike at ") {
        return Err(format!(
            "{text:?} refers to another run, but a caption describes the one on screen; move it to a `shows:` line"
        ));
    }
    reader.fact(text)
}
