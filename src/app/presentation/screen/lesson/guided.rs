//! View-models for the step panel next to the picture, and for progress in all lessons.
//!
//! They never reveal anything that the run has not shown yet. Must not depend on the layout.

use lightcone_course::lesson::{Said, syllabus};
use lightcone_course::scenes::{self, Evidence, Question, Scene};
use lightcone_engine::base::EventId;
use lightcone_words::translate;

use crate::Model;
use crate::logic::lesson::next::path::{self, LearningOutcome, OUTCOMES};
use crate::logic::lesson::step_view::StepView;
use crate::logic::lesson::{Phase, Way, cell, plain};
use crate::presentation::screen;
use crate::state::titles;

/// The view-model of a lesson's on/off switch for an assumption, such as "the network is reliable". Switching
/// it off enables the corresponding fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlipRow {
    /// The fault's id.
    pub id: &'static str,
    /// The switch's label, which states the assumption.
    pub name: &'static str,
    /// Whether the assumption holds, which means that its fault is disabled.
    pub is_held: bool,
    /// A description of the fault's effect, as HTML. Empty while the fault is disabled.
    pub says: String,
}

/// Returns the fault switches of the current step.
pub fn flips(model: &Model) -> Vec<FlipRow> {
    // While a question is open, a switch would reveal the answer.
    let asks = model.guide().phase != Phase::Answered
        && model.guide().present().is_some_and(|step| !step.text.choices.is_empty());
    let Some(shown) = model.present_run() else { return Vec::new() };
    if asks || model.guide().is_ending() {
        return Vec::new();
    }
    if shown.controls.flips.is_empty() {
        return Vec::new();
    }
    let spec = model.spec();
    let evidence = Evidence::new(model.engine(), &spec, model.engine().next_at().is_none());
    let row = |(id, says): &(&'static str, Said)| {
        let is_held = model.engine().fault(id).is_none_or(|(is_held, _)| is_held);
        let says = if is_held { String::new() } else { says.html(&evidence) };
        Some(FlipRow { id, name: titles::fault(lightcone_faults::find(id)?), is_held, says })
    };
    shown.controls.flips.iter().filter_map(row).collect()
}

/// Returns whether the step's result text is out of date, because the run's settings or acts have since
/// changed.
pub fn is_told_of_another_run(model: &Model) -> bool {
    model.guide().phase == Phase::Answered
        && model.present_run().is_some_and(|shown| {
            // A task's result is updated on every change, and a table, search or comparison covers many runs.
            let is_searched = shown.controls.offers_search();
            let task = model.guide().task();
            let has_no_result = model
                .guide()
                .present()
                .is_some_and(|it| it.text.result.is_empty() && it.text.answer.is_empty());
            let is_comparison = !model.guide().asks()
                && (!shown.controls.flips.is_empty() || has_no_result && !shown.controls.settings.is_empty());
            let is_of_one =
                !task.is_goal() && shown.controls.board.is_none() && !is_searched && !is_comparison;
            let is_other_tape = task.game().is_none() && shown.spec.tape != *model.engine().tape();
            is_of_one && (shown.spec.all_settings() != model.settings() || is_other_tape)
        })
}

/// The view-model of a board: a table above the diagram that compares the results of different simulation
/// settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BoardView {
    /// The ID of the table's scene.
    pub scene: &'static str,
    /// The ID of the table.
    pub board: &'static str,
    /// Whether the table's results may be computed and shown. `false` while the learner still has to predict
    /// them.
    pub is_open: bool,
    /// Whether to compute the table's results without waiting for the learner to request them. True once the
    /// question is answered, and in a lesson's summary.
    pub is_asked_for: bool,
}

/// Returns the current lesson step's table (board) that compares the results of different simulation
/// settings, if it has one.
pub fn board(model: &Model) -> Option<BoardView> {
    let guide = model.guide();
    let board = cell::present_board(model)?;
    let asks = guide.present().is_some_and(|step| !step.text.choices.is_empty());
    let is_open = !asks || guide.phase != Phase::Asked;
    Some(BoardView {
        scene: board.scene,
        board: board.id,
        is_open,
        is_asked_for: asks && is_open || guide.is_ending(),
    })
}

/// Rearranges `answers`, which has one item per answer of the current step, into display order.
pub fn in_display_order<T: Clone>(model: &Model, answers: Vec<T>) -> Vec<T> {
    match model.guide().present() {
        Some(step) => step.text.in_display_order(answers),
        None => answers,
    }
}

/// Returns the code to show with an answered step's explanation, as HTML. This is the step's `repair` block,
/// or else the listings of its question, unless `view` already has a listing.
pub fn answered_code(model: &Model, view: &StepView) -> Option<String> {
    let guide = model.guide();
    if view.phase != Phase::Answered {
        return None;
    }
    let text = &guide.present()?.text;
    text.repair.clone().or_else(|| {
        let listings = text.body.split_inclusive("</pre>").filter_map(|part| part.get(part.find("<pre>")?..));
        Some(listings.collect::<String>()).filter(|code| !code.is_empty() && !view.text.contains("<pre>"))
    })
}

/// A lesson's entry on the course map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonRow {
    /// The scene's id.
    pub id: &'static str,
    /// The lesson's title.
    pub title: &'static str,
    /// A one-line summary of what the lesson demonstrates.
    pub effect: &'static str,
    /// The learner's progress in the lesson.
    pub way: Way,
    /// Whether this is the current lesson.
    pub is_here: bool,
}

/// Returns all lessons in teaching order, grouped by topic.
pub fn map(model: &Model) -> Vec<(&'static str, Vec<LessonRow>)> {
    let row = |scene: &'static Scene| LessonRow {
        id: scene.id,
        title: titles::scene(scene),
        effect: titles::scene_effect(scene),
        way: model.guide().progress.counted_way(scene.id),
        is_here: scene.id == model.lesson_id(),
    };
    let groups = Question::ALL.into_iter().map(|question| {
        (
            translate(question.says()),
            question.scenes().filter(|it| it.lesson_id() == it.id).map(row).collect(),
        )
    });
    groups.filter(|(_, rows): &(_, Vec<LessonRow>)| !rows.is_empty()).collect()
}

/// Returns the course's learning outcomes, each as (description, scene of the lesson that tests it, progress
/// in that lesson).
pub fn abilities(model: &Model) -> Vec<(&'static str, &'static Scene, Way)> {
    let course = model.course();
    // The final test covers every outcome, even if its lessons were in an earlier assignment.
    let has_test = path::of_course(course)
        .iter()
        .any(|part| part.recap() == Some(syllabus::Recap::ENDING) && part.has_recap());
    let row = |outcome: &LearningOutcome| {
        if !has_test && course.find(outcome.lesson).is_none() {
            return None;
        }
        let scene = scenes::find(outcome.lesson)?;
        Some((translate(outcome.says), scene, model.guide().progress.counted_way(scene.id)))
    };
    OUTCOMES.iter().filter_map(row).collect()
}

/// The interactive events in a step's picture: those that can be picked as answers, and one that can be
/// dragged.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Handles {
    /// The events that can be picked as answers, each with its label.
    pub picks: Vec<(EventId, String)>,
    /// The draggable event, as (event, description, name of the dial that it adjusts, dial value).
    pub drag: Option<(EventId, String, String, i64)>,
}

/// Returns the events that can be picked or dragged in the current step's picture.
pub fn handles(model: &Model) -> Handles {
    if !model.guide().is_shown {
        return Handles::default();
    }
    let choices = model.guide().present().map(|step| step.text.choices.as_slice()).unwrap_or_default();
    let picks = model.picks().into_iter().zip(choices);
    let picks = picks.filter_map(|(event, choice)| {
        let is_answer = model.guide().is_picked();
        Some((event?, if is_answer { plain(&choice.text) } else { screen::event_sentence(model, event?) }))
    });
    let drag = model.draggable().and_then(|(event, name)| {
        let (owner, dial) = model.session.spec().find_dial(&name).ok()?;
        let value = model.settings().dial(owner, dial);
        Some((event, screen::event_sentence(model, event), name.clone(), value))
    });
    Handles { picks: picks.collect(), drag }
}
