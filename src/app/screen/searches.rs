//! The searches that the page offers, and the narration of a counterexample.
//!
//! A search is named by the link of the run whose settings it takes, which is all that a worker needs.

use lightcone_course::explore::searcher;
use lightcone_course::scenes::sandbox::Sentence;
use lightcone_course::scenes::{RunSpec, every_order};
use lightcone_engine::sim::{Position, Tape};
use lightcone_words::translate;

use crate::link::NO_HASH;
use crate::subject::Subject;
use crate::{FORMAT, Link, Model, Phase, Selection, View, ViewAs, titles};

/// A search that can be started.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SearchOffer {
    /// The link of the run.
    pub link: String,
    /// For a search of every order, its claim and the words for its bounds.
    pub invariant: Option<(&'static str, &'static str)>,
}

/// The search of the present step, once that asks no question; in the Lab and the sandbox, that of the scene.
pub fn search_offer(model: &Model) -> Option<SearchOffer> {
    let scene = model.scene();
    let is_offered = match Subject::of(model) {
        Subject::Scene { .. } if model.guide().is_shown => {
            is_open(model) && model.guide().staging()?.has_search
        }
        Subject::Scene { .. } | Subject::Sandbox { .. } => searcher::is_searchable(scene),
        Subject::Log { .. } => false,
    };
    // A workload has Submit.
    let run = (is_offered && model.workload().is_none()).then(|| model.searched_run())?;
    let Some(orders) = every_order::of(scene) else {
        return Some(SearchOffer { link: search_link(run), invariant: None });
    };
    let invariant = (titles::claim(scene.id, orders.claim()?), translate(orders.within));
    Some(SearchOffer { link: search_link(orders.run(&run).ok()?), invariant: Some(invariant) })
}

/// The rows of the present step's board of searches: each choice of its dial, by title and link. Empty without a board.
pub fn search_board(model: &Model) -> Vec<(&'static str, String)> {
    let rows = || {
        let name = model.guide().staging()?.searches.as_ref().filter(|_| is_open(model))?;
        let run = model.searched_run();
        let row = |choice: &lightcone_engine::sim::DialChoice| {
            let run = run.clone().with_dials(&[(name, choice.id)]).ok()?;
            Some((titles::choice(name, choice), search_link(run)))
        };
        Some(run.find_dial(name).ok()?.1.choices.iter().filter_map(row).collect())
    };
    rows().unwrap_or_default()
}

/// Whether a step's searches would give no answer away.
fn is_open(model: &Model) -> bool {
    let guide = model.guide();
    model.present_moment().is_some_and(|_| match guide.phase {
        Phase::Asked => guide.kind().is_goal(),
        Phase::Playing => !guide.asks(),
        Phase::Answered => true,
    })
}

fn search_link(mut run: RunSpec) -> String {
    run.tape = Tape::default();
    run_link(run)
}

/// The link to the start of a run.
pub fn run_link(spec: RunSpec) -> String {
    let view = View::first(spec.scene, Vec::new());
    Link { spec, position: Position::default(), view, format: FORMAT, hash: NO_HASH.to_owned() }.write()
}

/// The sentences of the counterexample on screen. None while they would answer a question, or tell a node what it cannot know.
pub fn sentences(model: &Model) -> &[(Position, String)] {
    let is_told = !model.is_asking() && model.view.view_as == ViewAs::Outside;
    model.counterexample().filter(|_| is_told).map_or(&[], |it| &it.sentences)
}

/// How many of the [`sentences`] the run has come to.
pub fn sentences_told(model: &Model) -> usize {
    match chosen_sentence(model) {
        Some(place) => story(model)[..=place].iter().filter(|(_, it)| it.is_main).count(),
        None => sentences(model).iter().take_while(|(at, _)| *at <= model.position()).count(),
    }
}

/// The one of the [`sentences`] to which "back" leads: from between two, the earlier.
pub fn sentence_before(model: &Model) -> Option<usize> {
    match chosen_sentence(model) {
        Some(place) => story(model)[..place].iter().filter(|(_, it)| it.is_main).count().checked_sub(1),
        None => sentences(model).iter().rposition(|(at, _)| *at < model.position()),
    }
}

/// The whole story of the program's counterexample on screen, whenever its [`sentences`] are told.
pub fn story(model: &Model) -> &[(Position, Sentence)] {
    model.counterexample().filter(|_| !sentences(model).is_empty()).map_or(&[], |it| &it.story)
}

/// The place in the [`story`] that was gone to, while the run stands there and its event is selected.
pub fn chosen_sentence(model: &Model) -> Option<usize> {
    let place = model.counterexample()?.chosen?;
    let (at, sentence) = story(model).get(place)?;
    (*at == model.position() && model.view.selection == Selection::Event(sentence.event)).then_some(place)
}
