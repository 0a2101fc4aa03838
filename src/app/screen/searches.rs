//! View-models for the available searches and for a counterexample's narration.
//!
//! A search is identified by a link to the run whose settings it uses, which is all that a worker needs.

use lightcone_course::explore::searcher;
use lightcone_course::scenes::sandbox::Sentence;
use lightcone_course::scenes::{RunSpec, every_order};
use lightcone_engine::sim::{Position, Tape};
use lightcone_words::translate;

use crate::link::NO_HASH;
use crate::subject::Subject;
use crate::{FORMAT, Link, Model, Phase, Selection, View, ViewAs, titles};

/// A search for a counterexample that the user can start.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SearchOffer {
    /// A link to the run whose settings the search uses.
    pub link: String,
    /// The invariant to check and the search's bounds, both as display text. `None` unless the search
    /// explores all interleavings.
    pub invariant: Option<(&'static str, &'static str)>,
}

/// Returns the run for which a search is on offer. A lesson step offers its search only when no question is open.
/// The Lab and the sandbox offer the scene's search.
fn run_to_search(model: &Model) -> Option<RunSpec> {
    let scene = model.scene();
    let is_offered = match Subject::of(model) {
        Subject::Scene { .. } if model.guide().is_shown => {
            is_open(model) && model.pictured_run().is_some_and(|it| it.controls.has_search)
        }
        Subject::Scene { .. } | Subject::Sandbox { .. } => searcher::is_searchable(scene),
        Subject::Log { .. } => false,
    };
    // A program with a workload uses *Submit* instead.
    (is_offered && model.workload().is_none()).then(|| model.searched_run())
}

/// Returns whether the search is withheld because it cannot check the programs that the settings select.
pub fn is_search_refused(model: &Model) -> bool {
    let Some(orders) = every_order::of(model.scene()) else { return false };
    run_to_search(model).is_some_and(|run| orders.run(&run).is_err())
}

/// Returns the counterexample search that the user can start, if any.
pub fn search_offer(model: &Model) -> Option<SearchOffer> {
    let (scene, run) = (model.scene(), run_to_search(model)?);
    let Some(orders) = every_order::of(scene) else {
        return Some(SearchOffer { link: search_link(run), invariant: None });
    };
    let invariant = (titles::claim(scene.id, orders.claim()?), translate(orders.within));
    Some(SearchOffer { link: search_link(orders.run(&run).ok()?), invariant: Some(invariant) })
}

/// Returns the counterexample searches that the lesson step lists in a table, as (title, link to the run).
/// There is one for each value of a scene parameter. Empty if the step has no such table.
pub fn search_board(model: &Model) -> Vec<(&'static str, String)> {
    let rows = || {
        let name = model.present_run()?.controls.searches.as_ref().filter(|_| is_open(model))?;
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
fn is_open(model: &Model) -> bool {
    let guide = model.guide();
    model.present_run().is_some_and(|_| match guide.phase {
        Phase::Asked => guide.task().is_goal(),
        Phase::Playing => !guide.asks(),
        Phase::Answered => true,
    })
}

fn search_link(mut run: RunSpec) -> String {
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
    model.counterexample().filter(|_| is_told).map_or(&[], |it| &it.sentences)
}

/// Returns how many of the counterexample's [`sentences`] have been narrated up to the current playback
/// position.
pub fn sentences_told(model: &Model) -> usize {
    match chosen_sentence(model) {
        Some(place) => story(model)[..=place].iter().filter(|(_, it)| it.is_main).count(),
        None => sentences(model).iter().take_while(|(at, _)| *at <= model.position()).count(),
    }
}

/// Returns the index in [`sentences`] that the *Back* button goes to: the last sentence before the current
/// playback position.
pub fn sentence_before(model: &Model) -> Option<usize> {
    match chosen_sentence(model) {
        Some(place) => story(model)[..place].iter().filter(|(_, it)| it.is_main).count().checked_sub(1),
        None => sentences(model).iter().rposition(|(at, _)| *at < model.position()),
    }
}

/// Returns the full narration of a sandbox program's counterexample. Empty whenever [`sentences`] is.
pub fn story(model: &Model) -> &[(Position, Sentence)] {
    model.counterexample().filter(|_| !sentences(model).is_empty()).map_or(&[], |it| &it.story)
}

/// Returns the index in [`story`] of the sentence that the user picked. Returns `None` once the playback
/// position or the selection has changed.
pub fn chosen_sentence(model: &Model) -> Option<usize> {
    let place = model.counterexample()?.chosen?;
    let (at, sentence) = story(model).get(place)?;
    (*at == model.position() && model.view.selection == Selection::Event(sentence.event)).then_some(place)
}
