//! Replays a run from where it diverges after the learner taps a message, flips a switch or chooses a
//! mitigation. A drag shows its result immediately instead.
//!
//! The change is graded and recorded first. Only the display of the verdict waits for the playback.

use lightcone_course::lesson::Task;
use lightcone_engine::base::{Duration, EventId, TrueTime};
use lightcone_engine::sim::Trace;

use super::{Phase, Stop, frame, pacing};
use crate::state::lesson::display::{Drag, Replay, Signature, Verdict};
use crate::{Model, Msg, NetworkMsg, Pace, Selection};

/// Minimum and maximum duration of a replay.
const LENGTH: (Duration, Duration) = (Duration::ZERO, Duration::secs(5));

impl Replay {
    /// Returns the simulation time at which the replay ends, if one is playing.
    pub(crate) fn end(&self) -> Option<TrueTime> {
        if let Self::Playing(verdict) = self { Some(verdict.end.now) } else { None }
    }
}

fn signature(trace: &Trace, event: EventId) -> Signature {
    (trace.at(event), trace.node(event), trace.kind(event), trace.label(event))
}

/// Returns whether a change to the run would currently be replayed as an animation.
pub(super) fn is_on(model: &Model) -> bool {
    let guide = model.guide();
    let is_free = matches!(guide.task(), Task::Goal(_))
        || matches!(guide.task(), Task::Question(_)) && guide.phase != Phase::Asked;
    is_free && guide.is_shown && !model.lesson.reduces_motion() && guide.drag == Drag::None
}

/// Prepares the replay animation before `msg` is handled. Skips to the end of any replay in progress, because
/// `msg` applies to the final state. If `msg` will trigger a new replay, saves the current events so that the
/// point of divergence can be found.
pub(crate) fn prepare(model: &mut Model, msg: &Msg) {
    if matches!(msg, Msg::Tick { .. }) {
        return;
    }
    finish(model);
    if !is_on(model) {
        return;
    }
    let trace = model.trace();
    let common = match msg {
        Msg::Assume(..) => trace.len(),
        Msg::Dial(name, _)
            if model.session.spec().find_dial(name).is_ok_and(|(_, dial)| !dial.choices.is_empty()) =>
        {
            trace.len()
        }
        Msg::Network(NetworkMsg::Toggle(name)) if model.is_network() => {
            let sent = crate::message_named(trace, *name).and_then(|message| trace.sent(message));
            sent.map_or(0, |sent| sent.index() + 1)
        }
        _ => return,
    };
    *model.lesson.replay_mut() =
        Replay::Due(trace.events().take(common).map(|event| signature(trace, event)).collect());
}

/// Starts a pending replay once the changed run has been computed. Called after a message is handled.
pub(crate) fn begin(model: &mut Model) {
    let (guide, trace) = (model.guide(), model.trace());
    let Replay::Due(old) = &guide.replay else { return };
    if model.session.is_rerunning() {
        return;
    }
    if pacing::awaits_further_tap(model) {
        *model.lesson.replay_mut() = Replay::None;
        return;
    }
    let common = trace.events().zip(old).take_while(|(event, old)| signature(trace, *event) == **old).count();
    // If the events are identical, the runs differ only in node state, so replay from the start.
    let last = old[..common].last().filter(|_| common < trace.len());
    // If a message's arrival differs, replay from its send.
    let sent = trace.events_from(common).next().and_then(|event| trace.sent(trace.message(event)?));
    let from = last.map_or(TrueTime::ZERO, |last| sent.map_or(last.0, |sent| trace.at(sent).min(last.0)));
    let end = Stop {
        at: model.position(),
        now: model.shown_now(),
        event: guide.decides,
        is_over: model.session.is_over(),
    };
    let (phase, feedback, selection) = (guide.phase, guide.told.clone(), model.view.selection);
    let verdict = Verdict { end, phase, feedback, selection, status: model.status.clone() };
    *model.lesson.replay_mut() = Replay::Playing(Box::new(verdict));
    if model.guide().task().is_goal() {
        model.lesson.ask(String::new());
    }
    model.lesson.set_decides(None);
    model.view.selection = Selection::Nothing;
    frame::play_whole(model, from, end, LENGTH);
}

/// Skips to the result of the replay in progress. Returns `false` if there is none.
pub(crate) fn finish(model: &mut Model) -> bool {
    let Replay::Playing(verdict) = std::mem::take(model.lesson.replay_mut()) else { return false };
    let Verdict { end, phase, feedback, selection, status } = *verdict;
    model.pace = Pace::Still;
    model.seek_to_stop(end);
    model.session.rest_at(end.now);
    model.lesson.set_decides(end.event);
    model.lesson.replace_texts(feedback);
    if phase == Phase::Answered {
        model.lesson.answer(model.lesson_id());
    }
    (model.view.selection, model.status) = (selection, status);
    true
}
