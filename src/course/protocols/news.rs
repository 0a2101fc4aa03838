//! The sentences that report what a protocol has done, such as "Lyra is the new leader."
//!
//! Unlike a scenario's captions, they apply to any run, so each one states the conditions that make it true:
//!
//! ```text
//! news: last decide "leads"; count decide "leads" > 1 | {node} now leads term {n}.
//! ```
//!
//! - `news`: an event, optional conditions and a sentence, which is shown if every property holds. The
//!   healthy run needs one, and so does each scenario in which every property holds.
//! - `headline`: the same with a clause, which replaces the detail of the preceding property when that one is
//!   violated or blocked. Its event can be `violation`. Each violation that a user can bring about needs one
//!   that names its cause. It is optional for a blocked property.
//! - `saved`: the same with a sentence, which begins the headline when the preceding property's violation is
//!   harmless. Playback stops at its event. If none applies, a `headline` line names the cause.
//! - `value`: a placeholder and its measure, as in `offset = memory Client.offset`.
//!
//! A line applies if its event has occurred, its conditions hold, and each placeholder has a value. Of
//! several, the Lab takes the one whose event follows the most user actions, and then the first. The text
//! must be true in every run to which it applies. The diagram keeps the event in view, so choose the one that
//! the text is about.
//!
//! A condition is a lesson's fact, `DIAL = value`, or one of these:
//!
//! - `EVENT upon INPUT`: the event occurred while its node was handling such an input.
//! - `nothing overruled`: no struck safeguard has changed the run.
//! - `observed NAME`: an observation from the `TABLE` of a `checks.rs`, which can supply further
//!   placeholders.
//!
//! `{node}` and `{n}` are the event's node and number, and `{names}` and `{detail}` are the property's.
//! `{stopped}` says which of its nodes have crashed or are paused.

use std::cmp::Reverse;

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Act, Engine, Word};
use lightcone_words::{fill, translate};

use super::checks::observations::Values;
use super::conditions::{self, Condition};
use super::{Property, Protocol, checks};
use crate::lesson::{Measure, Pick, Reader};
use crate::scenes::{Evidence, RunSpec, Verdict};

/// A `news`, `headline` or `saved` line of the protocol file.
#[derive(Debug)]
pub(super) struct News {
    /// The ID of the property whose failure the text explains, or `None` if it is for a run without failures.
    property: Option<Word>,
    /// The event that the text reports, or `None` for the one that violates the property.
    event: Option<Pick>,
    conditions: Vec<Condition>,
    /// The English text, with placeholders.
    text: &'static str,
}

/// A `value` line of the protocol file, which defines a placeholder.
#[derive(Debug)]
pub(super) struct Placeholder {
    name: &'static str,
    measure: Measure,
}

/// An event that matters to the protocol as a whole, although its node cannot know that. Its texts are translated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Landmark {
    /// The event in the run's trace.
    pub event: EventId,
    /// A few words for the diagram, such as "Rome is chosen".
    pub label: String,
    /// A sentence to follow the description of the event, which says what it has brought about.
    pub caption: String,
}

impl News {
    pub(super) fn read(
        reader: &Reader,
        run: &RunSpec,
        property: Option<Word>,
        fields: &[&'static str],
    ) -> Result<Self, String> {
        let &[when, text] = fields else {
            return Err("write `EVENT; CONDITION | text` after the key".to_owned());
        };
        let mut parts = when.split(';').map(str::trim);
        let event = match parts.next().unwrap_or_default() {
            "violation" if property.is_some() => None,
            event => Some(reader.pick(event)?),
        };
        let conditions = parts.map(|it| Condition::read(reader, run, it)).collect::<Result<_, _>>()?;
        Ok(Self { property, event, conditions, text })
    }
}

impl Placeholder {
    pub(super) fn read(reader: &Reader, text: &'static str) -> Result<Self, String> {
        let (name, measure) = text.split_once(" = ").ok_or("write `value: NAME = MEASURE`")?;
        Ok(Self { name, measure: reader.measure(measure)? })
    }
}

impl Protocol {
    /// Returns a translated sentence about what the protocol has done, for a run in which no property fails.
    pub fn news(&self, run: &RunSpec, engine: &Engine) -> Option<String> {
        self.report(None, run, engine).map(|(_, text)| text)
    }

    /// Returns a translated clause that explains the failure of `property` better than its own detail, if any.
    /// For a harmless violation, a sentence about what the defence did takes precedence.
    pub fn explanation(&self, property: &Property, run: &RunSpec, engine: &Engine) -> Option<String> {
        let mut found = self.report(Some(property), run, engine);
        if found.is_none() && property.is_harmless() {
            found = self.latest_news(&self.news, &Evidence::new(engine, run, true), Some(property));
        }
        found.map(|(_, text)| text)
    }

    /// Returns the [`news`](Self::news), or the [`explanation`](Self::explanation) of `property`, with the event
    /// that it reports. The text for a harmless violation is a sentence that says what the defence did.
    pub fn report(
        &self,
        property: Option<&Property>,
        run: &RunSpec,
        engine: &Engine,
    ) -> Option<(EventId, String)> {
        let lines = match property.filter(|it| it.is_harmless()) {
            Some(harmless) => &self.properties.iter().find(|it| it.id == harmless.id)?.saved,
            None => &self.news,
        };
        self.latest_news(lines, &Evidence::new(engine, run, true), property)
    }

    /// Returns the run's landmarks so far, such as the acceptance that makes a value chosen.
    pub fn landmarks(&self, run: &RunSpec, engine: &Engine) -> Vec<Landmark> {
        let find = self.properties.iter().find_map(|it| it.landmarks);
        find.map(|find| find(&Evidence::new(engine, run, false))).unwrap_or_default()
    }

    /// Returns the server that leads the highest term, if the protocol elects leaders and one is up.
    pub fn leader(&self, engine: &Engine) -> Option<NodeId> {
        checks::sitting_leader(engine)
    }

    /// Returns the first text that applies, among those whose event follows the most actions. What the user's
    /// last action caused thus takes precedence over older news.
    fn latest_news(
        &self,
        lines: &[News],
        run: &Evidence<'_>,
        property: Option<&Property>,
    ) -> Option<(EventId, String)> {
        let mut found = Vec::new();
        for news in lines.iter().filter(|news| news.property.as_ref() == property.map(|it| &it.id)) {
            let event = match (&news.event, property.map(|it| it.verdict)) {
                (Some(pick), _) => pick.find(run.trace()),
                (None, Some(Verdict::Broken(event))) => event,
                (None, _) => None,
            };
            if let Some(event) = event
                && let Some(observed) = conditions::test(&news.conditions, run)
                && let Some(text) = self.filled(news.text, run, event, property, observed)
            {
                found.push((event, text));
            }
        }
        found.into_iter().min_by_key(|(event, _)| Reverse(actions_before(run.engine, *event)))
    }

    /// Translates `text` and fills its placeholders, of which `values` has those that were observed. Returns
    /// `None` if one has no value in this run.
    fn filled(
        &self,
        text: &'static str,
        run: &Evidence<'_>,
        event: EventId,
        property: Option<&Property>,
        mut values: Values,
    ) -> Option<String> {
        let trace = run.trace();
        let name = |node: NodeId| trace.shown_name(node).to_owned();
        for key in text.split('{').skip(1).filter_map(|rest| rest.split('}').next()) {
            let value = match key {
                _ if values.iter().any(|it| it.0 == key) => continue,
                "node" => name(trace.node(event)),
                "n" => trace.label_number(event)?.to_string(),
                "leader" => name(*checks::leaders(run.engine).first()?),
                "deposed" => name(*checks::leaders(run.engine).get(1)?),
                "names" => checks::names(run, &property.filter(|it| !it.nodes.is_empty())?.nodes),
                "stopped" => checks::absence::stopped(run, &property?.nodes)?,
                "detail" => property?.detail.clone(),
                _ => self.placeholders.iter().find(|it| it.name == key)?.measure.read(run)?.to_string(),
            };
            values.push((key, value));
        }
        let values = Vec::from_iter(values.iter().map(|(key, value)| (*key, value.as_str())));
        Some(fill(translate(text), &values))
    }
}

/// Counts the user's actions that precede the turn of `event`.
fn actions_before(engine: &Engine, event: EventId) -> usize {
    let turn = engine.trace().turn_of(event);
    let actions = engine.tape().actions().iter();
    actions.filter(|action| action.after_turn < turn && !matches!(action.act, Act::Idle(_))).count()
}
