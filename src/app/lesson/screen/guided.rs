//! A lesson's step as it stands beside the picture, and how far all lessons are.
//!
//! Nothing that the run has not shown yet is in it. Must not know how it is laid out.

use std::sync::Arc;

use lightcone_course::lesson::{Said, syllabus};
use lightcone_course::scenes::every_order::{self, EveryOrder};
use lightcone_course::scenes::{self, Evidence, Question, RunSpec, Scene};
use lightcone_engine::base::EventId;
use lightcone_words as words;
use lightcone_words::translate;

use crate::lesson::{Phase, Way, plain, verdict};
use crate::subject::Subject;
use crate::{Model, titles};

/// A step beside its picture. Texts are safe HTML.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepView {
    /// The lesson's title, as plain text.
    pub title: String,
    /// Which step it is, counted from 0.
    pub step: usize,
    /// How many there are.
    pub steps: usize,
    /// Which of them are done.
    pub done: Vec<bool>,
    /// How far this one is.
    pub phase: Phase,
    /// The question, or what the run has shown.
    pub heading: String,
    /// What stands below it.
    pub text: String,
    /// The answers to choose from; none where there is nothing to choose, or no more.
    pub choices: Vec<String>,
    /// The one that was picked.
    pub chosen: Option<usize>,
    /// What came of the answer, once the run has answered.
    pub outcome: Option<Outcome>,
    /// The words of the button that runs the step. A question has none: its answers run it.
    pub button: Option<String>,
    /// What can be changed: names as in messages.
    pub controls: Vec<String>,
    /// The exercise that the step leads to, by its id.
    pub exercise: Option<String>,
    /// What comes next, as plain text: a step, or another lesson.
    pub next: Option<Next>,
    /// The same for whoever can't solve the step's task.
    pub way_around: Option<Next>,
    /// Whether the answers are events of the picture.
    pub is_picked: bool,
}

/// What came of a learner's answer. Texts are safe HTML.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The answer that was given.
    pub said: String,
    /// Whether it is the right one.
    pub is_right: bool,
    /// The lesson's reply to this answer; may be empty.
    pub reply: String,
    /// Whether it is right, in words.
    pub verdict: String,
}

/// An assumption whose switch stands in sight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlipRow {
    /// The fault's id.
    pub id: &'static str,
    /// The assumption: the switch's name.
    pub name: &'static str,
    /// Whether it is held.
    pub is_held: bool,
    /// What it has let in, as HTML; empty while it is held.
    pub says: String,
}

/// The controls in sight. A fuse's dial waits for the answer, since a shorter timeout would show it.
fn offered(model: &Model, controls: &[String]) -> Vec<String> {
    let asking = model.guide().staging().filter(|_| model.has_open_question());
    let fuses = asking.map_or(&[][..], |staging| &staging.aids.fuses);
    controls
        .iter()
        .filter(|name| fuses.iter().all(|fuse| fuse.dial.as_ref() != Some(name)))
        .cloned()
        .collect()
}

/// The switches of the present step.
pub fn flips(model: &Model) -> Vec<FlipRow> {
    // Where a question is open, a switch would answer it.
    let asks = model.guide().phase != Phase::Answered
        && model.guide().present().is_some_and(|step| !step.choices.is_empty());
    let Some(moment) = model.present_moment().filter(|_| !asks && !model.guide().is_ending()) else {
        return Vec::new();
    };
    if moment.flips.is_empty() {
        return Vec::new();
    }
    let spec = model.spec();
    let evidence = Evidence::new(model.engine(), &spec, model.engine().next_at().is_none());
    let row = |(id, says): &(&'static str, Said)| {
        let is_held = model.engine().fault(id).is_none_or(|(is_held, _)| is_held);
        let says = if is_held { String::new() } else { says.html(&evidence) };
        Some(FlipRow { id, name: titles::fault(lightcone_faults::find(id)?), is_held, says })
    };
    moment.flips.iter().filter_map(row).collect()
}

/// What is said to whoever changed something and has not found it yet, as HTML; empty otherwise.
pub fn miss(model: &Model) -> String {
    let guide = model.guide();
    if guide.phase == Phase::Asked { guide.told.reply.clone() } else { String::new() }
}

/// Whether the step's result was told of a run with other settings than those that are shown now.
pub fn is_told_of_another_run(model: &Model) -> bool {
    model.guide().phase == Phase::Answered
        && model.present_moment().is_some_and(|moment| {
            // A task is told anew with each change, and a table, a search or a comparison is about many runs.
            let is_searched =
                model.guide().staging().is_some_and(|it| it.has_search || it.searches.is_some());
            let kind = model.guide().kind();
            let has_no_result =
                model.guide().present().is_some_and(|it| it.result.is_empty() && it.answer.is_empty());
            let is_comparison = !model.guide().asks()
                && (!moment.flips.is_empty() || has_no_result && !moment.controls.is_empty());
            let is_of_one = !kind.is_goal() && moment.board.is_none() && !is_searched && !is_comparison;
            let is_other_tape = !kind.is_game() && moment.run.tape != *model.engine().tape();
            is_of_one && (moment.run.all_settings() != model.settings() || is_other_tape)
        })
}

/// The table above the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BoardView {
    /// The scene, by its id.
    pub scene: &'static str,
    /// The board, by its id.
    pub board: &'static str,
    /// Whether it may be measured: not while the step asks what that will give.
    pub is_open: bool,
    /// Whether it is measured without a further word: the learner has just answered.
    pub is_asked_for: bool,
}

/// The table of the present step.
pub fn board(model: &Model) -> Option<BoardView> {
    let guide = model.guide();
    let board = crate::lesson::cell::present_board(model)?;
    let asks = guide.present().is_some_and(|step| !step.choices.is_empty());
    let is_open = !asks || guide.phase != Phase::Asked;
    Some(BoardView {
        scene: board.scene,
        board: board.id,
        is_open,
        is_asked_for: asks && is_open || guide.is_ending(),
    })
}

/// A claim that can be searched for an order that breaks it, and the run whose programs are searched.
#[derive(Clone, Debug)]
pub struct Searched {
    /// The claim.
    pub claim: &'static EveryOrder,
    /// The run, which is the same after an order that was found is shown.
    pub run: RunSpec,
}

impl PartialEq for Searched {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.claim, other.claim) && self.run.settings() == other.run.settings()
    }
}

/// What the present step lets one search, once it asks nothing more; in the Lab whatever can be searched of the scene.
pub fn search(model: &Model) -> Option<Searched> {
    let (guide, scene) = (model.guide(), Subject::of(model).scene()?);
    let of_step = || model.present_moment()?.search.filter(|_| guide.phase == Phase::Answered);
    let claim = if guide.is_shown { of_step() } else { every_order::of(scene) }?;
    Some(Searched { claim, run: claim.run(&model.spec()).ok()? })
}

/// What comes after a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Next {
    /// Another step of the lesson, and its question.
    Step(usize, String),
    /// Another lesson: its id and its term.
    Lesson(&'static str, &'static str),
    /// The course map: the lesson is the last of its course, or not in it.
    All,
    /// A recap: this was the last lesson of a part, or the module's ending.
    Recap(syllabus::Recap),
}

/// The step that is shown; `None` until the lesson's text has come.
pub fn step(model: &Model) -> Option<StepView> {
    let (guide, id) = (model.guide(), model.lesson_id());
    let lesson = Arc::clone(guide.lesson(id)?);
    let step = lesson.steps.get(guide.step)?;
    let is_answered = guide.phase == Phase::Answered;
    let has_run = is_answered && (!guide.told.result.is_empty() || !guide.told.answer.is_empty());
    let is_picked = guide.is_picked();
    let outcome = guide.prediction().and_then(|nth| step.choices.get(nth));
    let outcome = outcome.filter(|choice| is_answered && !(is_picked && choice.is_right));
    let reply = if outcome.is_none() { guide.told.reply.as_str() } else { "" };
    let is_corrected = guide.corrected.is_some() && guide.phase != Phase::Asked;
    // The step's conclusion waits for the right answer's run, unless nothing else says what happened.
    let is_withheld = match is_answered {
        true => guide.is_right_run_due() && !guide.told.reply.is_empty(),
        false => is_corrected,
    };
    let text = match (is_withheld, has_run) {
        (true, _) => String::new(),
        (_, true) => [reply, &guide.told.answer].concat(),
        // The prose that asked is not repeated below a wrong answer's reply.
        _ if outcome.is_some_and(|choice| !choice.is_right) && !guide.told.reply.is_empty() => String::new(),
        _ => step.text.clone(),
    };
    let has_heading = has_run && !is_withheld && !guide.told.result.is_empty();
    let way = guide.progress.way(id);
    let asks = guide.phase == Phase::Asked;
    let button = step.moment.as_ref().and_then(|moment| moment.button.clone());
    let next = next(model);
    // What asks for an answer is answered by any; a task may be too hard.
    let is_task = guide.kind().is_goal();
    // Who has solved it may go on, whatever was tried since.
    let is_solved = is_task && way.done.contains(&guide.step) && guide.replay.end().is_none();
    Some(StepView {
        title: lesson.title.clone(),
        step: guide.step,
        steps: lesson.steps.len(),
        done: (0..lesson.steps.len()).map(|step| way.done.contains(&step)).collect(),
        phase: guide.phase,
        heading: if has_heading { guide.told.result.clone() } else { step.heading.clone() },
        text,
        choices: if is_answered || is_corrected || is_picked {
            Vec::new()
        } else {
            step.choices.iter().map(|choice| choice.text.clone()).collect()
        },
        chosen: guide.chosen,
        outcome: outcome.map(|choice| Outcome {
            said: choice.text.clone(),
            is_right: choice.is_right,
            reply: guide.told.reply.clone(),
            verdict: verdict(choice),
        }),
        button: match (asks, button, step.choices.is_empty()) {
            // Who plays the network goes on as long as there is something to play.
            (_, Some(_), _) if model.is_played_out() => Some(words::say!("lesson.again").to_owned()),
            (_, Some(button), _) if model.beat().is_some() => Some(button),
            (true, Some(button), true) => Some(button),
            _ => None,
        },
        controls: step.moment.as_ref().map(|moment| offered(model, &moment.controls)).unwrap_or_default(),
        exercise: step.exercise.clone().filter(|_| !crate::problem_step::has_own_view(step)),
        way_around: Some(next.clone()).filter(|_| asks && is_task && !is_solved),
        next: Some(next).filter(|_| is_answered || asks && is_solved),
        is_picked,
    })
}

/// What comes after the present step, whether or not that is done.
pub fn next(model: &Model) -> Next {
    let (guide, id) = (model.guide(), model.lesson_id());
    if let Some(after) = guide.lesson(id).and_then(|lesson| lesson.steps.get(guide.step + 1)) {
        return Next::Step(guide.step + 1, plain(&after.heading));
    }
    if let Some(recap) = model.course().recap(id) {
        return Next::Recap(recap);
    }
    model.course().following(id).map_or(Next::All, |topic| Next::Lesson(topic.id, titles::term(topic)))
}

/// A lesson on the map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonRow {
    /// The scene's id.
    pub id: &'static str,
    /// Its title.
    pub title: &'static str,
    /// What it shows, in one line.
    pub effect: &'static str,
    /// How far the learner is.
    pub way: Way,
    /// Whether it is the one that is shown.
    pub is_here: bool,
}

/// All lessons under their questions, in teaching order.
pub fn map(model: &Model) -> Vec<(&'static str, Vec<LessonRow>)> {
    let row = |scene: &'static Scene| LessonRow {
        id: scene.id,
        title: titles::scene(scene),
        effect: titles::scene_effect(scene),
        way: model.guide().progress.credited_way(scene.id),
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

/// What one can do after the course: the words, the lesson that tries it, and how far that is.
pub fn abilities(model: &Model) -> Vec<(&'static str, &'static Scene, Way)> {
    let row = |outcome: &crate::next::path::Outcome| {
        let scene = scenes::find(model.course().find(outcome.lesson)?.id)?;
        Some((translate(outcome.says), scene, model.guide().progress.credited_way(scene.id)))
    };
    crate::next::path::OUTCOMES.iter().filter_map(row).collect()
}

/// What can be pointed at or moved in the picture: the events that are answers, each with its words, and the event that
/// is dragged, with its dial.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Handles {
    /// Events that are answers.
    pub picks: Vec<(EventId, String)>,
    /// The event that is dragged, what it is called, its dial and where that stands.
    pub drag: Option<(EventId, String, String, i64)>,
}

/// What can be pointed at or moved in the picture of the present step.
pub fn handles(model: &Model) -> Handles {
    if !model.guide().is_shown {
        return Handles::default();
    }
    let choices = model.guide().present().map(|step| step.choices.as_slice()).unwrap_or_default();
    let picks = model.picks().into_iter().zip(choices);
    let picks = picks.filter_map(|(event, choice)| {
        let is_answer = model.guide().is_picked();
        Some((
            event?,
            if is_answer { plain(&choice.text) } else { crate::screen::event_sentence(model, event?) },
        ))
    });
    let drag = model.draggable().and_then(|(event, name)| {
        let (owner, dial) = model.session.spec().find_dial(&name).ok()?;
        let value = model.settings().dial(owner, dial);
        Some((event, crate::screen::event_sentence(model, event), name.clone(), value))
    });
    Handles { picks: picks.collect(), drag }
}
