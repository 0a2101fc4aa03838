//! Pointer and keyboard input on the debris diagram. A drag, two taps or a key sequence adds a message, moves
//! the partition or selects an event.

use lightcone_course::scenes::debris::plan::{
    AddedMessage, DRACO, END, IMPACT, Partition, Plan, TENTH, VEGA, just_after, tenths,
};
use lightcone_course::scenes::debris::run::{Run, is_harness_run};
use lightcone_diagram::debris::{Grip, Spot};
use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_words::say;

use super::sentences::{self, seconds};
use super::{LastAction, add, clock, note, select, selected, set_plan, study};
use crate::Model;
use crate::state::lab::debris::Gesture;

/// Minimum drag distance across lanes that starts a message, as a fraction of the lane spacing.
const MIN_DRAG_ACROSS: f64 = 0.3;
/// Minimum pointer movement along the time axis, in seconds, that counts as a drag instead of a tap.
const MIN_DRAG_ALONG: f64 = 0.4;
/// Minimum duration of the partition, in tenths of a second. Keeps its drag handles apart on a phone.
const MIN_PARTITION_TENTHS: i64 = 9;

/// A pointer or keyboard input on the debris diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Input {
    /// The pointer was pressed at this position.
    Press(Spot),
    /// The pointer moved to this position while pressed.
    Move(Spot),
    /// The pointer was released.
    Release,
    /// The browser cancelled the pointer, or the diagram lost focus.
    Cancel,
    /// A key was pressed while the diagram had focus.
    Key(Key),
    /// A key was pressed while one of the partition's drag handles had focus.
    Nudge(Grip, Key),
}

/// A keyboard command on the debris diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Key {
    /// Moves forward in time by this many tenths of a second, or backward if negative.
    Later(i64),
    /// Moves down by this many lanes, or up if negative.
    Down(i64),
    /// Selects the lane's next event for 1, or its previous event for -1.
    Event(i64),
    /// Starts a draft message, or sends the current draft.
    Enter,
    /// Discards the draft message and clears the selection.
    Escape,
}

/// Handles a pointer or keyboard input on the debris diagram. It is ignored while a question hides the run.
pub fn input(model: &mut Model, input: Input) {
    let Some(study) = study(model).filter(|_| super::Inquiry::open(model).is_none()) else { return };
    let (run, gesture) = (&study.run, &mut model.debris.gesture);
    match input {
        Input::Press(spot) => (gesture.press, gesture.draft) = (Some((spot, false)), None),
        Input::Move(to) => drag(gesture, run, to),
        Input::Release => release(model, run),
        Input::Cancel => *gesture = Gesture::default(),
        Input::Key(key) => press_key(model, run, key),
        Input::Nudge(grip, key) => {
            let by = match key {
                Key::Later(tenths) => (tenths, 0),
                Key::Down(lanes) => (0, lanes),
                _ => return,
            };
            set_plan(
                model,
                &Plan { partition: run.plan.partition.map(|it| moved(it, grip, by)), ..run.plan.clone() },
            );
        }
    }
}

fn lane(nth: i64) -> NodeId {
    NodeId(nth.clamp(0, DRACO.0.into()) as u16)
}

/// Converts `count` tenths of a second to a time, clamped to the range in which a message can be sent.
fn instant(count: i64) -> TrueTime {
    tenths(count.clamp(1, (IMPACT.0 / TENTH) as i64 - 1).unsigned_abs())
}

fn in_tenths(at: TrueTime) -> i64 {
    (at.0 / TENTH) as i64
}

/// Returns the sender and send time of a message that starts at `spot`. A message that starts on an event's
/// dot is sent just after that event.
fn start(run: &Run, spot: Spot) -> (NodeId, TrueTime) {
    let (node, mut at) = (lane(spot.lane.round() as i64), instant((10.0 * spot.at).round() as i64));
    for event in run.lane(node) {
        let happens = run.trace().at(event);
        let is_passed = at < happens && happens.0 as f64 <= spot.at * 1e9;
        if is_passed || spot.is_on_dot && spot.event == Some(event.index()) {
            // With a single fault there is time to leave a gap, so that the event's dot need not be shifted.
            at = instant(in_tenths(just_after(happens)) + if run.allowance() == 1 { 2 } else { 0 });
        }
    }
    (node, at)
}

/// Returns the effective start of a drag that began at `spot`. A start between two node timelines snaps to
/// the one that the drag moves away from. If a lost message left that node at about the same time, the start
/// moves to just after it, as a resend.
fn drag_origin(run: &Run, spot: Spot, across: f64) -> Spot {
    if (spot.lane - spot.lane.round()).abs() < MIN_DRAG_ACROSS {
        return spot;
    }
    let from = if across > 0.0 { spot.lane.floor() } else { spot.lane.ceil() };
    let lost = run.flights.iter().filter(|it| it.loss.is_some() && it.from == lane(from as i64));
    let near = lost.map(|it| it.leaves.0 as f64 / 1e9).find(|at| (at - spot.at).abs() < MIN_DRAG_ALONG);
    Spot { lane: from, at: near.map_or(spot.at, |at| at + MIN_DRAG_ALONG), ..spot }
}

/// Creates a message to the adjacent node below (`down` > 0) or above. Returns `None` if there is no such
/// node or the run was generated by the test harness.
fn message_to_neighbour(run: &Run, (from, at): (NodeId, TrueTime), down: i64) -> Option<AddedMessage> {
    let to = lane(i64::from(from.0) + down.signum());
    (to != from && !is_harness_run(&run.spec)).then_some(AddedMessage { at, from, to })
}

fn moved(partition: Partition, grip: Grip, (later, down): (i64, i64)) -> Partition {
    let (from, until, end) = (in_tenths(partition.from), in_tenths(partition.until), in_tenths(END));
    let (from, until) = match grip {
        Grip::Start => ((from + later).min(until - MIN_PARTITION_TENTHS).max(0), until),
        Grip::End => (from, (until + later).max(from + MIN_PARTITION_TENTHS).min(end)),
        Grip::Whole => [from, until].map(|it| it + later.clamp(-from, end - until)).into(),
    };
    let below = lane((i64::from(partition.below.0) + down).min(i64::from(DRACO.0) - 1));
    Partition { below, from: tenths(from.unsigned_abs()), until: tenths(until.unsigned_abs()) }
}

fn drag(gesture: &mut Gesture, run: &Run, to: Spot) {
    let Some((from, was_dragged)) = gesture.press else { return };
    let (along, across) = (to.at - from.at, to.lane - from.lane);
    gesture.press =
        Some((from, was_dragged || across.abs() >= MIN_DRAG_ACROSS || along.abs() >= MIN_DRAG_ALONG));
    if let Some((grip, partition)) = from.grip.zip(run.plan.partition) {
        gesture.partition =
            Some(moved(partition, grip, ((10.0 * along).round() as i64, across.round() as i64)));
    } else {
        gesture.draft =
            message_to_neighbour(run, start(run, drag_origin(run, from, across)), across.signum() as i64)
                .filter(|_| across.abs() >= MIN_DRAG_ACROSS);
        gesture.is_beyond =
            gesture.draft.is_some_and(|it| lane(to.lane.round() as i64).0.abs_diff(it.from.0) > 1);
        if let Some(draft) = gesture.draft {
            (gesture.cursor, gesture.awaits_tap) = (Some((draft.from, draft.at)), false);
        }
    }
}

fn release(model: &mut Model, run: &Run) {
    let gesture = std::mem::take(&mut model.debris.gesture);
    match gesture {
        Gesture { partition: partition @ Some(_), .. } => {
            set_plan(model, &Plan { partition, ..run.plan.clone() });
        }
        Gesture { draft: Some(draft), is_beyond, .. } => send(model, draft, is_beyond),
        Gesture { press: Some((spot @ Spot { grip: None, .. }, false)), .. } => {
            tap(model, run, spot, gesture.cursor.filter(|_| gesture.awaits_tap));
        }
        Gesture { .. } => {}
    }
}

fn send(model: &mut Model, added: AddedMessage, is_beyond: bool) {
    add(model, added);
    if is_beyond && study(model).is_some_and(|it| !it.is_rescued) {
        note(model, LastAction::Overreached);
    }
}

fn tap(model: &mut Model, run: &Run, spot: Spot, first: Option<(NodeId, TrueTime)>) {
    let (node, at) = start(run, spot);
    let is_on_lane = (spot.lane - f64::from(node.0)).abs() < MIN_DRAG_ACROSS && spot.at >= 0.0;
    let down = first.map_or(0, |(from, _)| i64::from(node.0) - i64::from(from.0));
    // While the learner has to add a message, a tap next to a dot starts one instead of selecting the event.
    // The gap in which to send it may be no wider than a finger.
    let event = spot.event.filter(|_| spot.is_on_dot || run.is_saved() || is_harness_run(&run.spec));
    if let Some(added) = first.and_then(|first| message_to_neighbour(run, first, down)) {
        send(model, added, down.abs() > 1);
    } else if let Some(event) = event.or(spot.stamp).map(|it| EventId(it as u32)) {
        select(model, Some(event));
    } else if selected(model).is_some() {
        select(model, None);
    } else if is_on_lane && !is_harness_run(&run.spec) {
        model.debris.gesture = Gesture { cursor: Some((node, at)), awaits_tap: true, ..Gesture::default() };
    }
}

fn press_key(model: &mut Model, run: &Run, key: Key) {
    let Gesture { cursor, mut draft, .. } = model.debris.gesture;
    let (mut node, mut at) = cursor.unwrap_or((VEGA, instant(0)));
    match (key, draft) {
        (Key::Later(by), _) => at = instant(in_tenths(at) + by),
        (Key::Down(by), Some(_)) => draft = message_to_neighbour(run, (node, at), by).or(draft),
        (Key::Down(by), None) => node = lane(i64::from(node.0) + by),
        (Key::Event(by), _) => {
            let here = selected(model).filter(|it| run.trace().node(*it) == node);
            let is_later = |event: &EventId| here.map_or(run.trace().at(*event) >= at, |here| *event > here);
            let mut shown = run.lane(node).filter(|it| it.index() < model.trace().len() && Some(*it) != here);
            let next = if by > 0 { shown.find(is_later) } else { shown.filter(|it| !is_later(it)).last() };
            if let Some(event) = next {
                select(model, next);
                at = instant(in_tenths(just_after(run.trace().at(event))));
            }
        }
        (Key::Enter, None) => {
            draft = message_to_neighbour(run, (node, at), 1).or(message_to_neighbour(run, (node, at), -1));
        }
        (Key::Enter, Some(added)) => {
            draft = None;
            add(model, added);
        }
        (Key::Escape, _) => {
            model.debris.gesture = Gesture::default();
            return select(model, None);
        }
    }
    let draft = draft.map(|draft| AddedMessage { at, ..draft });
    model.debris.gesture = Gesture { cursor: Some((node, at)), draft, ..Gesture::default() };
}

/// Returns a hint on how to finish the gesture in progress.
pub(crate) fn hint(model: &Model, run: &Run) -> Option<String> {
    let gesture = model.debris.gesture;
    let (from, at) = gesture.cursor.map(|(node, at)| (run.trace().shown_name(node), seconds(at.0)))?;
    match gesture.draft.map(|it| run.trace().shown_name(it.to)) {
        Some(to) if gesture.press.is_some() => Some(say!("debris.hint-release", from, to, at)),
        Some(to) => Some(say!("debris.hint-enter", from, to, at)),
        None => gesture.awaits_tap.then(|| say!("debris.hint-tap", from, at)),
    }
}

/// Returns screen reader descriptions of the selected event, the cursor and the partition, in that order.
pub fn cursor_descriptions(model: &Model) -> [String; 3] {
    let Some(study) = study(model) else { return Default::default() };
    let (run, trace) = (&study.run, study.run.trace());
    let event = selected(model).map(|event| {
        let stamp = clock(model).map(|clock| sentences::stamp(&run.events[event.index()], clock));
        sentences::joined(&[&sentences::timed_event(run, event), &stamp.unwrap_or_default()])
    });
    let cursor = model.debris.gesture.cursor.map(|(node, at)| {
        let (has_heard, node, at) = (
            run.first_warned(node).is_some_and(|it| trace.at(it) <= at),
            trace.shown_name(node),
            seconds(at.0),
        );
        if has_heard {
            say!("debris.cursor-warned", node, at)
        } else {
            say!("debris.cursor-unwarned", node, at)
        }
    });
    let partition = run.plan.partition.map(|it| {
        say!(
            "debris.partition-at",
            node = trace.shown_name(it.below),
            from = seconds(it.from.0),
            until = seconds(it.until.0)
        )
    });
    [event, cursor, partition].map(Option::unwrap_or_default)
}
