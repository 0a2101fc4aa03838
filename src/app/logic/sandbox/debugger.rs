//! The debugger for sandbox programs, which maps the selection to a turn and steps between turns.
//!
//! Here a *turn* is a handler call, a crash, or the check that failed. The debugger opens when the learner
//! selects something, but not when a search or lesson does.

use std::sync::Arc;

use lightcone_course::scenes::sandbox;
use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_exercises::SourceError;

use crate::logic::lesson::replay;
use crate::logic::queries;
use crate::logic::queries::subject::Subject;
use crate::state::sandbox::debugger::recorded::RecordedRun;
use crate::state::sandbox::debugger::{Cursor, Debugger, ReturnPoint};
use crate::{LessonMsg, Model, Msg, Pace, Selection, ViewAs};

/// A direction in which the debugger can step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Steps to the previous turn of any node.
    Back,
    /// Steps to the next turn of any node.
    Forward,
    /// Steps to the previous turn of the same node.
    BackAtNode,
    /// Steps to the next turn of the same node.
    ForwardAtNode,
}

/// The turn or event that the debugger shows.
#[derive(Clone, Copy)]
pub(crate) enum Focus {
    Turn(usize),
    /// An event that ran none of the program's code.
    Event(EventId),
}

/// Returns whether the debugger can be used, which requires a program shown next to the run. It would reveal
/// too much in a quiz or when the run is viewed from one node's perspective, so it is disabled there.
pub fn is_available(model: &Model) -> bool {
    (Subject::of(model).own_program().is_some() || model.has_step_program())
        && !model.guide().is_in_beats()
        && model.view.view_as == ViewAs::Outside
        && model.quiz().is_none()
}

/// Returns whether the debugger is shown.
pub fn is_open(model: &Model) -> bool {
    model.debugger.is_open
        && is_available(model)
        && (selected_event(model).is_some() || matches!(model.view.selection, Selection::Node(_)))
}

/// Returns the run's failure, even if the debugger has stepped back to before it.
pub fn failure(model: &Model) -> Option<SourceError> {
    match is_open(model) && may_move_run(model) {
        true => recorded(model).failure.clone(),
        false => sandbox::failure(model.engine()).map(|(_, mistake)| mistake),
    }
}

/// Opens the debugger at the selected event, or else at the failure, or else at the first turn.
pub fn open(model: &mut Model) {
    if selected_event(model).is_some() {
        model.debugger.is_open = true;
    } else if is_available(model) {
        let run = recorded(model);
        let failed = run.turns.all()[..reachable(model, &run)].iter().rposition(|turn| turn.has_failed);
        go_to(model, failed.map_or(0, |turn| run.wrong_answer.unwrap_or(turn)));
    }
}

/// Closes the debugger and returns the run to where stepping began.
pub fn close(model: &mut Model) {
    if let Some(home) = home(model) {
        model.seek(home.position);
        if home.is_over {
            model.wind(|run| while run.step().is_ok() {});
        }
        model.session.rest_at(home.instant);
        model.lesson.set_stepped_to(None);
    }
    model.debugger = Debugger::default();
    model.update(Msg::Select(Selection::Nothing));
}

/// Steps in the given direction, if there is a turn to step to.
pub fn step(model: &mut Model, step: Step) {
    if let Some(turn) = focus(model).and_then(|(run, focus)| target(model, &run, focus, step)) {
        go_to(model, turn);
    }
}

/// Selects the turn with this zero-based index and seeks to it, so that the node cards show the same state.
pub fn go_to(model: &mut Model, turn: usize) {
    replay::finish(model);
    model.finish_rerun();
    let run = recorded(model);
    if turn >= reachable(model, &run) {
        return;
    }
    let home = home(model).unwrap_or_else(|| ReturnPoint {
        position: model.position(),
        instant: model.session.resting_instant(),
        is_over: model.session.is_over(),
    });
    let events = &run.turns.all()[turn].events;
    if may_move_run(model) {
        model.pace = Pace::Still;
        model.session.rest_at(TrueTime::ZERO);
        model.seek(run.position(turn));
        if events.last().is_some_and(|event| event.index() >= model.trace().len()) {
            // The last check runs only when the engine finds nothing left to do.
            let _ = model.advance();
        }
        model.lesson.set_stepped_to(Some(model.position()));
    }
    let story = queries::story(model).iter().map(|(_, sentence)| sentence.event);
    let told = story.enumerate().rfind(|(_, event)| events.contains(event));
    let selection = told.map_or_else(|| run.selection(turn), |(_, event)| Selection::Event(event));
    model.update(Msg::Select(selection));
    if let Some((place, _)) = told {
        model.session.choose_sentence(place);
    }
    model.debugger.cursor = Some(Cursor { run, turn, selection, position: model.position(), home });
}

/// Goes to the turn that contains `event`, which may lie anywhere in the run.
pub fn go_to_event(model: &mut Model, event: EventId) {
    if is_available(model)
        && let Some(turn) = recorded(model).turns.of_event(event)
    {
        go_to(model, turn);
    }
}

/// Runs an edited program. The debugger stays on its turn if the sequence of turns is unchanged, as after
/// adding a `println!`.
pub fn run_edited(model: &mut Model, text: &str, is_fresh: bool) {
    let before = focus(model).filter(|_| !is_fresh);
    model.run_program(text, is_fresh);
    if let Some((run, Focus::Turn(turn))) = before
        && is_available(model)
        && run.has_same_turns(&recorded(model))
    {
        go_to(model, turn);
    }
}

/// Opens or closes the debugger before the model handles `msg`. Returns whether it is open.
pub(crate) fn prepare(model: &mut Model, msg: &Msg) -> bool {
    model.debugger.is_open = match msg {
        Msg::Select(_) | Msg::Guide(LessonMsg::Story(_)) => is_available(model),
        Msg::Guide(LessonMsg::Sentence(_)) => is_open(model),
        Msg::Guide(_) => false,
        _ => is_open(model),
    };
    model.debugger.is_open
}

/// Seeks to the selected event, so that the node states in the picture match the debugger. Does nothing in
/// the Lab, which must keep later events visible to show the selection's causal future.
pub fn follow_selection(model: &mut Model) {
    if let Some((_, Focus::Turn(turn))) = focus(model).filter(|_| ringed(model).is_some()) {
        go_to(model, turn);
    }
}

/// Selects the latest turn after stepping or playback has moved the run.
pub(crate) fn follow_transport(model: &mut Model) {
    let run = recorded(model);
    if let Some(turn) = run.steps_begun(model.trace().len()).checked_sub(1) {
        model.view.selection = run.selection(turn);
    }
}

/// Returns the event to circle as the debugger's position. The circle replaces the shading of the causal past
/// and future, which would hide messages. Returns `None` in the Lab, which keeps that shading.
pub(crate) fn ringed(model: &Model) -> Option<EventId> {
    let is_event = matches!(model.view.selection, Selection::Event(_));
    selected_event(model).filter(|_| is_event && model.is_guided() && is_open(model))
}

fn recorded(model: &Model) -> Arc<RecordedRun> {
    let mut cached = model.debugger.recorded.borrow_mut();
    cached.take_if(|run| !run.is_of(model.engine()));
    Arc::clone(cached.get_or_insert_with(|| Arc::new(RecordedRun::of(model.engine()))))
}

/// Returns the debugger's cursor, unless the run has since been changed or moved by something else.
fn cursor(model: &Model) -> Option<&Cursor> {
    let cursor = model.debugger.cursor.as_ref()?;
    (cursor.position == model.position() && cursor.run.is_of(model.engine())).then_some(cursor)
}

fn home(model: &Model) -> Option<ReturnPoint> {
    cursor(model).map(|cursor| cursor.home)
}

/// Returns the selected event, or the send of the selected message, if it has already happened.
fn selected_event(model: &Model) -> Option<EventId> {
    let trace = model.trace();
    match model.view.selection {
        Selection::Event(event) if event.index() < trace.len() => Some(event),
        Selection::Message(message) if message.index() < trace.messages() => trace.sent(message),
        _ => None,
    }
}

/// Returns the recorded run and what the debugger shows, or `None` if it is closed. Selecting a node shows
/// its latest turn.
pub(crate) fn focus(model: &Model) -> Option<(Arc<RecordedRun>, Focus)> {
    let run = is_open(model).then(|| recorded(model))?;
    let focus = match (cursor(model), model.view.selection) {
        (Some(cursor), selection) if cursor.selection == selection => Focus::Turn(cursor.turn),
        (_, Selection::Node(node)) => {
            let latest = (0..run.steps_begun(model.trace().len())).rfind(|&turn| run.is_at(turn, node));
            latest.map(Focus::Turn).or_else(|| model.trace().last_of(node).map(Focus::Event))?
        }
        _ => {
            let event = selected_event(model)?;
            run.turns.of_event(event).map_or(Focus::Event(event), Focus::Turn)
        }
    };
    Some((run, focus))
}

pub(crate) fn node_of(model: &Model, run: &RecordedRun, focus: Focus) -> NodeId {
    match focus {
        Focus::Turn(turn) => run.turns.all()[turn].node,
        Focus::Event(event) => model.trace().node(event),
    }
}

/// Returns whether the debugger may change the playback position. It may not if that could reveal the answer
/// to an open question, or shift where the learner's next manual action takes effect.
pub(crate) fn may_move_run(model: &Model) -> bool {
    let is_revealing = model.guide().is_shown && model.guide().phase == crate::Phase::Playing;
    !model.has_open_question() && !is_revealing && !model.is_by_hand()
}

/// Returns the number of turns that the debugger may visit.
pub(crate) fn reachable(model: &Model, run: &RecordedRun) -> usize {
    if may_move_run(model) { run.turns.all().len() } else { run.steps_begun(model.trace().len()) }
}

pub(crate) fn target(model: &Model, run: &RecordedRun, focus: Focus, step: Step) -> Option<usize> {
    let (before, after) = match focus {
        Focus::Turn(turn) => (turn, turn + 1),
        Focus::Event(event) => (run.steps_begun(event.index()), run.steps_begun(event.index())),
    };
    let (mut earlier, mut later) = (0..before, after..reachable(model, run));
    let node = node_of(model, run, focus);
    match step {
        Step::Back => earlier.next_back(),
        Step::Forward => later.next(),
        Step::BackAtNode => earlier.rfind(|&turn| run.is_at(turn, node)),
        Step::ForwardAtNode => later.find(|&turn| run.is_at(turn, node)),
    }
}
