//! The search that a lesson step offers, and the narration of the run that it has found.

use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::sandbox::Sentence;
use lightcone_engine::sim::{Position, Tape};

use crate::logic::address::link::NO_HASH;
use crate::state::titles;
use crate::{FORMAT, Link, Model, Phase, View, ViewAs};

/// Returns the counterexample searches that the lesson step lists in a table, as (title, link to the run).
/// There is one for each value of a scene parameter. Empty if the step has no such table.
pub fn search_board(model: &Model) -> Vec<(&'static str, String)> {
    let rows = || {
        let name = model.present_run()?.controls.searches.as_ref()?;
        if !is_open(model) {
            return None;
        }
        let run = model.searched_run();
        let row = |choice: &lightcone_engine::sim::DialChoice| {
            let run = run.clone().with_dials(&[(name, choice.id)]).ok()?;
            Some((titles::choice(name, choice), search_link(run)))
        };
        Some(run.find_dial(name).ok()?.1.choices.iter().filter_map(row).collect())
    };
    rows().unwrap_or_default()
}

/// Returns whether the lesson step may offer counterexample searches now. It may not while they could reveal
/// the answer to its question.
pub(crate) fn is_open(model: &Model) -> bool {
    let guide = model.guide();
    model.present_run().is_some_and(|_| match guide.phase {
        Phase::Asked => guide.task().is_goal(),
        Phase::Playing => !guide.asks(),
        Phase::Answered => true,
    })
}

pub(crate) fn search_link(mut run: RunSpec) -> String {
    run.tape = Tape::default();
    run_link(run)
}

/// Returns a link to the start of a run.
pub fn run_link(spec: RunSpec) -> String {
    let view = View::first(spec.scene, Vec::new());
    Link { spec, position: Position::default(), view, format: FORMAT, hash: NO_HASH.to_owned() }.write()
}

/// Returns the sentences that narrate the current counterexample. To avoid revealing too much, the result is
/// empty while a question is open or the run is viewed from one node's perspective.
pub fn sentences(model: &Model) -> &[(Position, String)] {
    let is_told = !model.is_asking() && model.view.view_as == ViewAs::Outside;
    if is_told && let Some(found) = model.counterexample() { &found.sentences } else { &[] }
}

/// Returns the full narration of a sandbox program's counterexample. Empty whenever [`sentences`] is.
pub fn story(model: &Model) -> &[(Position, Sentence)] {
    if sentences(model).is_empty() { &[] } else { model.counterexample().map_or(&[], |it| &it.story) }
}
