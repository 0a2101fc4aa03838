//! Stepping, playback and *Reset* while a protocol is open. They skip hidden events, and stop at a
//! violation, before a question of *Predict*, and at the end of the protocol's timeline.

use lightcone_course::scenes::drawing::FLIPPED_DIAL;
use lightcone_engine::base::{Duration, Sort, TrueTime};
use lightcone_engine::sim::{Act, Position};
use lightcone_words::say;

use super::{acting, empty, go_to_end, is_at_end, receive, show_outcome, timeline, verdict};
use crate::logic::lab::rules::predict;
use crate::logic::lab::undo::ChangeKind;
use crate::logic::lab::{effect, pacing, scenario};
use crate::logic::lesson::protocol_task;
use crate::logic::queries;
use crate::state::lab::predict::Question;
use crate::state::lab::protocol::{MAX_INTERVAL, current};
use crate::state::lab::timeline::Timeline;
use crate::state::session::displaced;
use crate::state::status::Status;
use crate::{Model, Msg, Pace, Panel, Selection, Until};

/// The longest real time that *Play* takes to reach the end.
const MAX_PLAYBACK: Duration = Duration::secs(25);
/// The longest real time taken to play the consequences of an action, or from one key event to the next.
const MAX_REACTION: Duration = Duration::millis(2_500);
/// The real time for which *Play* holds a caption, per character. That allows for 200 words a minute.
const READING_TIME: Duration = Duration::millis(50);

/// Handles the messages whose meaning differs while a protocol is open, and returns all others.
pub(crate) fn intercept(model: &mut Model, msg: Msg) -> Option<Msg> {
    let Some(timeline) = timeline(model).filter(|_| !model.session.is_rerunning()) else { return Some(msg) };
    let is_playing = matches!(model.pace, Pace::Playing(_));
    let turn = model.position().turn;
    match msg {
        // Only an answer passes a question, so that tapping repeatedly cannot skip one.
        Msg::Step | Msg::Run if predict::is_asking(model) => {}
        Msg::Step if is_at_end(model) => model.announce(say!("protocol.at-end")),
        Msg::Step => {
            let limit = stop_ahead(model).unwrap_or(timeline.end);
            match steps(model, &timeline).into_iter().find(|(step, time)| *step > turn && *time <= limit) {
                Some((step, _)) => step_to(model, step),
                None => show_verdict(model),
            }
        }
        Msg::StepBack => step_back(model, &timeline),
        Msg::Seek(wanted) if wanted >= timeline.last().turn && wanted > 0 => finish(model),
        Msg::ToEnd | Msg::Until(Until::End) => {
            model.dialog = None;
            finish(model);
        }
        Msg::Run => {
            if is_at_end(model) {
                stop_at(model, Position::default());
            }
            play(model, if scenario::active(model).is_some() { MAX_REACTION } else { MAX_PLAYBACK });
            model.announce(say!("update.running-by-events"));
        }
        Msg::Pause => pause(model),
        // Pointing at a message in the lesson's picture holds time still.
        Msg::Tick { passed, .. } if is_playing && model.page.instrument.pointed.is_none() => {
            tick(model, &timeline, passed);
        }
        Msg::Act(Act::Deliver(name)) | Msg::DeliverNow(name) if receive::is_receivable(model, name) => {
            receive::receive(model, name);
        }
        Msg::Act(act) if is_timed(&act) => acting::apply(model, &[act]),
        Msg::Reset => {
            model.change_run(ChangeKind::Restart, |model| {
                model.page.title.clear();
                reset(model);
            });
            predict::restart(model);
        }
        other => return Some(other),
    }
    model.sync_compared_runs();
    None
}

/// Returns whether `act` concerns nodes or links. Acts on a message follow that message instead of a time.
const fn is_timed(act: &Act) -> bool {
    matches!(
        act,
        Act::Crash(_)
            | Act::Restart(_)
            | Act::Wipe(_)
            | Act::Pause(_)
            | Act::Resume(_)
            | Act::SetClock(..)
            | Act::Cut { .. }
            | Act::Heal { .. }
            | Act::Partition { .. }
            | Act::Join { .. }
            | Act::Order { .. }
            | Act::Timeout(_)
    )
}

fn stops(model: &Model, timeline: &Timeline) -> Vec<(u64, TrueTime)> {
    timeline.stops(model.page.is_open(Panel::Heartbeats))
}

/// Returns the turns that *Step* visits. While a scenario is active, these are its key events and questions.
fn steps(model: &Model, timeline: &Timeline) -> Vec<(u64, TrueTime)> {
    let mut turns = scenario::key_turns(model);
    if turns.is_empty() {
        turns.extend(stops(model, timeline).iter().map(|(turn, _)| turn));
    }
    turns.extend(predict::all(model).iter().map(|question| question.turn));
    turns.order();
    turns.dedup();
    turns.into_iter().map(|turn| (turn, timeline.trace.turn_at(turn))).collect()
}

/// Shows the run after `turn`, or asks a question that comes first.
fn step_to(model: &mut Model, turn: u64) {
    match predict::next(model).filter(|question| question.turn <= turn) {
        Some(question) => predict::ask(model, question),
        None => stop_after(model, turn),
    }
}

/// Shows the previous step or verdict. From a step that has a question, it goes back to that question.
fn step_back(model: &mut Model, timeline: &Timeline) {
    let (position, shown, is_asking) = (model.position(), model.shown_now(), predict::is_asking(model));
    let is_answer = |it: &Question| !is_asking && (timeline.after(it.turn), it.at) == (position, shown);
    if let Some(question) = predict::all(model).iter().copied().find(is_answer) {
        return predict::ask(model, question);
    }
    // A question may have the same position and time as the step before it.
    let is_earlier = |stop: &(u64, TrueTime)| match is_asking {
        true => timeline.after(stop.0) <= position,
        false => *stop < (position.turn, shown),
    };
    let previous = steps(model, timeline).into_iter().rfind(is_earlier);
    match verdict::stop(model).filter(|stop| *stop < shown && previous.is_none_or(|it| it.1 < *stop)) {
        Some(stop) => stop_at_verdict(model, timeline, stop),
        None => stop_at(model, previous.map_or_else(Position::default, |(step, _)| timeline.after(step))),
    }
}

/// Returns the next question, unless a verdict comes first.
fn question_ahead(model: &Model) -> Option<Question> {
    predict::next(model).filter(|question| stop_ahead(model).is_none_or(|stop| question.at < stop))
}

/// Returns whether the very next thing to happen, at the displayed time, is the step of a question.
pub(super) fn is_question_due(model: &Model) -> bool {
    predict::next(model).is_some_and(|it| it.before == model.position() && it.at <= model.shown_now())
}

/// Plays the run from its start, and pauses after `turn`.
pub(crate) fn play_to(model: &mut Model, turn: u64) {
    model.seek(Position::default());
    if model.lesson.reduces_motion() {
        return step_to(model, turn);
    }
    play_on_to(model, Some(turn));
}

/// Plays from the current position, and pauses after `turn`, or else at the verdict.
pub(crate) fn play_on_to(model: &mut Model, turn: Option<u64>) {
    play(model, MAX_REACTION);
    if let Some(open) = &mut model.protocol {
        open.pause_at = turn;
    }
}

/// Shows the run after `turn`, without playing.
pub(crate) fn stop_after(model: &mut Model, turn: u64) {
    if let Some(timeline) = timeline(model) {
        stop_at(model, timeline.after(turn));
    }
}

/// Plays the consequences of the run's first action.
pub(crate) fn play_from_first_action(model: &mut Model) {
    let Some(timeline) = timeline(model) else { return };
    let turn = model.engine().tape().actions().first().map_or(0, |action| action.after_turn);
    model.seek(timeline.after(turn).min(timeline.last()));
    model.session.rest_at(TrueTime::ZERO);
    play_consequences(model);
}

/// Pauses at the displayed time, which may lie between two turns.
pub(super) fn pause(model: &mut Model) {
    let shown = model.shown_now();
    model.update(Msg::Pause);
    model.session.rest_at(shown);
}

fn stop_at(model: &mut Model, position: Position) {
    predict::dismiss(model);
    model.update(Msg::Pause);
    model.seek(position);
    model.announce(scenario::caption(model).map_or_else(|| queries::last_turn(model), |it| it.to_string()));
}

fn finish(model: &mut Model) {
    model.update(Msg::Pause);
    go_to_end(model);
    model.status = Status::Caption;
}

/// Returns the time at which playback stops for a violation, unless the displayed time has reached it.
fn stop_ahead(model: &Model) -> Option<TrueTime> {
    verdict::stop(model).filter(|stop| model.shown_now() < *stop)
}

/// Shows the next verdict: that at the violation if it lies ahead, and otherwise that at the end. Asks a
/// question instead if that comes first.
pub(crate) fn show_verdict(model: &mut Model) {
    if let Some(question) = question_ahead(model) {
        return predict::ask(model, question);
    }
    match timeline(model).zip(stop_ahead(model)) {
        Some((timeline, stop)) => stop_at_verdict(model, &timeline, stop),
        None => finish(model),
    }
}

fn stop_at_verdict(model: &mut Model, timeline: &Timeline, stop: TrueTime) {
    model.update(Msg::Pause);
    model.seek(timeline.at(stop));
    model.session.rest_at(stop);
    model.status = Status::Caption;
}

/// Returns the turn and the time of the active scenario's next key event.
fn next_key(model: &Model, timeline: &Timeline) -> Option<(u64, TrueTime)> {
    let turn = scenario::key_turns(model).into_iter().find(|turn| *turn > model.position().turn)?;
    Some((turn, timeline.trace.turn_at(turn)))
}

/// Starts playback at a speed that reaches the next key event or verdict within the real time `limit`.
fn play(model: &mut Model, limit: Duration) {
    let Some(timeline) = timeline(model) else { return };
    let shown = model.shown_now();
    let until = next_key(model, &timeline).map(|(_, time)| time).or_else(|| stop_ahead(model));
    let is_ahead = |time: TrueTime| shown < time && until.is_none_or(|until| time <= until);
    let remaining = stops(model, &timeline).iter().filter(|(_, time)| is_ahead(*time)).count() as u64;
    if let Some(open) = &mut model.protocol {
        open.interval = Duration((limit.0 / (remaining + 1)).clamp(1, MAX_INTERVAL.0));
        open.pause_at = None;
        open.hold = Duration::ZERO;
    }
    model.pace = Pace::Playing(shown);
}

fn tick(model: &mut Model, timeline: &Timeline, passed: Duration) {
    if let Some(open) = model.protocol.as_mut().filter(|open| open.hold > Duration::ZERO) {
        open.hold = Duration(open.hold.0.saturating_sub(passed.0));
        return;
    }
    let instant = match pacing::is_by_events(model) {
        true => time_after(model, timeline, passed),
        false => Pace::after(model.shown_now(), passed, model.speed),
    };
    let pause_at = model.protocol.as_ref().and_then(|open| open.pause_at);
    let question = question_ahead(model).filter(|question| instant >= question.at);
    let is_due =
        |turn: &u64| instant >= timeline.trace.turn_at(*turn) && question.is_none_or(|it| *turn < it.turn);
    if let Some(turn) = pause_at.filter(is_due) {
        return stop_at(model, timeline.after(turn));
    }
    if let Some(turn) = next_key(model, timeline).map(|(turn, _)| turn).filter(is_due) {
        return hold_at(model, timeline.after(turn));
    }
    if question.is_some() || instant >= stop_ahead(model).unwrap_or(timeline.end) {
        return show_verdict(model);
    }
    if timeline.at(instant) > model.position() {
        model.seek(timeline.at(instant));
    }
    model.pace = Pace::Playing(instant);
}

/// Shows the key event at `position` for as long as its caption takes to read, and then plays on.
fn hold_at(model: &mut Model, position: Position) {
    stop_at(model, position);
    let length = scenario::caption(model).map_or(0, |text| text.chars().count() as u64);
    play(model, MAX_REACTION);
    if let Some(open) = &mut model.protocol {
        open.hold = Duration(READING_TIME.0 * length);
    }
}

/// Returns the time to display after `passed`, if every gap between two visible steps takes equally long.
fn time_after(model: &Model, timeline: &Timeline, passed: Duration) -> TrueTime {
    let interval = u128::from(model.protocol.as_ref().map_or(MAX_INTERVAL, |open| open.interval).0);
    let mut budget = u128::from(passed.0);
    let mut shown = model.shown_now();
    let mut previous = TrueTime::ZERO;
    for next in stops(model, timeline).into_iter().map(|(_, time)| time).chain([timeline.end]) {
        if next > shown {
            let gap = u128::from(next.since(previous).0);
            let needed = interval * u128::from(next.since(shown).0) / gap;
            if budget < needed {
                return shown + Duration((gap * budget).div_ceil(interval) as u64);
            }
            budget -= needed;
            shown = next;
        }
        previous = next;
    }
    shown
}

pub(super) fn play_consequences(model: &mut Model) {
    if model.lesson.reduces_motion() {
        // The status must go on reporting the action.
        let status = std::mem::take(&mut model.status);
        show_verdict(model);
        model.status = status;
    } else {
        play(model, MAX_REACTION);
    }
}

fn reset(model: &mut Model) {
    let given = protocol_task::current(model).map(|task| &task.start);
    let Some(mut start) = given.or(current(model).map(|protocol| &protocol.run.spec)).cloned() else {
        return;
    };
    let empty = empty::reset_target(model);
    let stays_empty = empty.is_some();
    start = empty.unwrap_or(start);
    // An older link holds the author's corrections of a diagram in a setting, instead of in its text.
    if let Some(&corrections) = model.session.spec().settings().dials.get(FLIPPED_DIAL) {
        let mut settings = start.settings().clone();
        settings.dials.insert(FLIPPED_DIAL.to_owned(), corrections);
        let _ = start.set(settings);
    }
    model.update(Msg::Pause);
    model.view.selection = Selection::Nothing;
    model.view.second = None;
    if !model.session.is_run_of(&start) || !displaced::chosen(model.session.spec()).is_empty() {
        model.load_run(&start);
    }
    show_outcome(model);
    model.effect = None;
    let is_task = model.features().is_task;
    model.announce(if is_task { say!("protocol-task.reset") } else { say!("protocol.reset") }.to_owned());
    if stays_empty {
        model.announce(say!("empty.reset"));
        effect::record_status(model);
    }
    protocol_task::judge(model);
}
