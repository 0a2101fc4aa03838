//! The classic protocols that the Lab offers, each with a healthy start, properties, settings and scenarios.
//!
//! Each is a folder in `protocols/catalogue`, whose files `docs/development/protocol.md` describes. A user's drawing and
//! an algorithm in pseudocode are protocols too, and the Lab asks all of them the same questions:
//!
//! | Question | Answer |
//! |---|---|
//! | Which nodes are there, and what can they be told? | [`Protocol::run`], [`Protocol::offers`], [`Protocol::commands`] |
//! | Does each property hold? | [`Protocol::properties`], [`Protocol::end`] |
//! | What caused a failure? | [`Property::detail`], [`Protocol::explanation`] |
//! | Which lines did a step run, and which can be struck? | [`Protocol::rulebook`] |
//! | Which state is displayed? | [`Protocol::lanes`], and the cards of [`Protocol::run`] |

mod aim;
pub mod algorithm;
pub mod catalogue;
mod checks;
mod commands;
mod composing;
mod conditions;
mod cost;
mod drawing;
mod ending;
mod fault_model;
mod headings;
mod lanes;
mod news;
mod parser;
mod properties;
mod released;
pub mod rules;
mod scenarios;
pub mod search;
mod starts;
pub mod task;
pub mod texts;

use std::sync::{Arc, OnceLock};

use lightcone_engine::sim::Word;
use lightcone_words::translate;

pub use self::aim::{Aim, unaffected_majority};
pub use self::checks::{buffered, explain_miss, provide_observations};
pub use self::commands::Command;
pub use self::composing::Offer;
pub use self::cost::Cost;
pub use self::drawing::of_drawing;
pub use self::ending::{Outcome, record_past, record_until, rewound};
pub use self::headings::{Heading, heading, headings};
pub use self::lanes::{BandValue, Lanes, Remarks, SnapshotRows, row_value};
pub use self::news::Landmark;
pub use self::parser::parse;
pub use self::properties::Property;
pub use self::released::{first_scene_id, is_compiled, on_compiled_scene, with_current_names};
pub use self::scenarios::{KeyEvent, Scenario, ScenarioHeading};
pub use self::starts::{current_start, load_start, load_start_from};
use crate::lesson::ShownRun;
use crate::scenes::RunSpec;
use crate::scenes::drawing::Plan;

/// A protocol that is ready to run.
#[derive(Debug)]
pub struct Protocol {
    /// The protocol's ID, title and lesson.
    pub heading: Heading,
    /// The title of this protocol, which is the heading's unless a user has named it. Pass it to `translate`.
    pub title: Word,
    /// The sentence that says what it does, which may be empty. Pass it to `translate`.
    pub summary: Word,
    /// The healthy start, its picture, and the names of the settings.
    pub run: ShownRun,
    /// The titles and choices of the settings in `run.controls`.
    pub settings: Vec<Setting>,
    /// The full names of the scene's dials that only its lesson needs, such as those that script a failure.
    pub lesson_dials: Vec<&'static str>,
    /// The full names of the settings that stay locked in every task.
    pub locked_settings: Vec<&'static str>,
    /// Whether the screen `#cluster` runs the same protocol.
    pub has_cluster_screen: bool,
    /// The labels of the local events of which only the first in a series is labelled.
    pub labelled_once: Vec<&'static str>,
    /// The roles, bands and other annotations of the lanes.
    pub lanes: Lanes,
    /// Where the Lab aims its faults.
    pub aim: Aim,
    ending: ending::Ending,
    /// The labels of periodic messages, whose arrival a run does not wait for.
    background: Vec<&'static str>,
    /// Whether the nodes never run out of work.
    is_endless: bool,
    properties: Vec<properties::PropertySpec>,
    commands: Vec<commands::CommandSpec>,
    composing: composing::Composing,
    news: Vec<news::News>,
    placeholders: Vec<news::Placeholder>,
    scenarios: Vec<scenarios::ScenarioSpec>,
    /// A built-in protocol finds its rules when they are first needed, because they load later.
    rulebook: OnceLock<Arc<dyn rules::Rulebook>>,
    /// The reviewed runs that have been needed, by the index of their safeguard.
    reviewed: OnceLock<Vec<OnceLock<Result<rules::ReviewedRun, String>>>>,
}

impl Protocol {
    /// Creates a protocol without properties, settings, commands or scenarios.
    fn new(heading: Heading, run: ShownRun, ending: ending::Ending) -> Self {
        Self {
            heading,
            title: heading.title.into(),
            summary: heading.summary.into(),
            run,
            settings: Vec::new(),
            lesson_dials: Vec::new(),
            locked_settings: Vec::new(),
            has_cluster_screen: false,
            labelled_once: Vec::new(),
            lanes: Lanes::default(),
            aim: Aim::default(),
            ending,
            background: Vec::new(),
            is_endless: false,
            properties: Vec::new(),
            commands: Vec::new(),
            composing: composing::Composing::default(),
            news: Vec::new(),
            placeholders: Vec::new(),
            scenarios: Vec::new(),
            rulebook: OnceLock::new(),
            reviewed: OnceLock::new(),
        }
    }
}

/// Returns `word` in the current language.
fn translated(word: &Word) -> Word {
    let text = translate(word);
    if std::ptr::eq(text, word.as_str()) { word.clone() } else { text.to_owned().into() }
}

/// A dial as a protocol presents it. Its texts are in English, so pass them to `translate`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The dial's full name, such as `in-doubt.doubt`.
    pub name: &'static str,
    /// The title to display instead of the dial's own.
    pub title: &'static str,
    /// The values to offer, each with its label.
    pub choices: Vec<(i64, &'static str)>,
}

/// Returns the protocol of the drawing or algorithm that `run` carries, if it has one and its code has loaded.
pub fn of_own_work(run: &RunSpec) -> Option<Arc<Protocol>> {
    match run.drawing() {
        Some(plan) => Some(of_drawing(plan)),
        None => (algorithm::BUILDERS.get().ok()?.of_run)(run),
    }
}

/// Loads a built-in protocol, or the example with which a drawing or an algorithm begins.
///
/// # Errors
/// Fails if there is no such protocol, or its entry is invalid.
pub fn load(id: &str) -> Result<Arc<Protocol>, String> {
    if id == drawing::HEADING.id {
        return Ok(of_drawing(&Arc::new(Plan::request_and_reply())));
    }
    if id == algorithm::HEADING.id {
        return algorithm::BUILDERS
            .get()
            .map_err(|_| rules::NOT_LOADED.to_owned())
            .and_then(|it| (it.example)());
    }
    let (heading, entry) = heading(id).zip(headings::entry(headings::FILE, id)).ok_or_else(|| {
        let ids = Vec::from_iter(headings().iter().map(|it| it.id)).join(", ");
        format!("there is no protocol {id:?}; choose one of {ids}")
    })?;
    parser::protocol(*heading, &entry, None).map(Arc::new).map_err(|why| format!("{id}/{why}"))
}
