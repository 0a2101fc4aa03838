//! The classic protocols that the Lab offers, each with a healthy start, properties, settings and scenarios.
//!
//! Each is a folder in `protocols/catalogue`, whose files `docs/development/protocol.md` describes.

mod aim;
pub mod catalogue;
mod checks;
mod commands;
mod composing;
mod conditions;
mod cost;
mod drawing;
mod ending;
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

use std::sync::Arc;

pub use self::aim::{Aim, unaffected_majority};
pub use self::checks::provide_observations;
pub use self::commands::Command;
pub use self::composing::Offer;
pub use self::cost::Cost;
pub use self::drawing::of_drawing;
pub use self::ending::{Outcome, record_past, record_until, rewound};
pub use self::headings::{Heading, heading, headings};
pub use self::lanes::{BandValue, Lanes, SnapshotRows, buffered, row_value};
pub use self::news::Landmark;
pub use self::parser::parse;
pub use self::properties::Property;
pub use self::released::{first_scene_id, is_compiled, on_compiled_scene, with_current_names};
pub use self::scenarios::{KeyEvent, Scenario, ScenarioHeading};
pub use self::starts::{current_start, load_start, load_start_from};
use crate::lesson::ShownRun;
use crate::scenes::drawing::Plan;

/// A protocol that is ready to run.
#[derive(Debug)]
pub struct Protocol {
    /// The protocol's ID, title and lesson.
    pub heading: &'static Heading,
    /// The healthy start, its picture, and the names of the settings.
    pub run: ShownRun,
    /// The titles and choices of the settings in `run.controls`.
    pub settings: Vec<Setting>,
    /// The full names of the scene's dials that only its lesson needs, such as those that script a failure.
    pub lesson_dials: Vec<&'static str>,
    /// The labels of the local events of which only the first in a series is labelled.
    pub labelled_once: Vec<&'static str>,
    /// The roles, bands and other annotations of the lanes.
    pub lanes: Lanes,
    /// Where the Lab aims its faults.
    pub aim: Aim,
    ending: ending::Ending,
    /// The labels of periodic messages, whose arrival a run does not wait for.
    background: Vec<&'static str>,
    properties: Vec<properties::PropertySpec>,
    commands: Vec<commands::CommandSpec>,
    composing: composing::Composing,
    news: Vec<news::News>,
    placeholders: Vec<news::Placeholder>,
    scenarios: Vec<scenarios::ScenarioSpec>,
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

/// Loads a built-in protocol.
///
/// # Errors
/// Fails if there is no such protocol, or its entry is invalid.
pub fn load(id: &str) -> Result<Arc<Protocol>, String> {
    if id == drawing::HEADING.id {
        return Ok(of_drawing(&Arc::new(Plan::request_and_reply())));
    }
    let (heading, entry) = heading(id).zip(headings::entry(headings::FILE, id)).ok_or_else(|| {
        let ids = Vec::from_iter(headings().iter().map(|it| it.id)).join(", ");
        format!("there is no protocol {id:?}; choose one of {ids}")
    })?;
    parser::protocol(heading, &entry, None).map(Arc::new).map_err(|why| format!("{id}/{why}"))
}
