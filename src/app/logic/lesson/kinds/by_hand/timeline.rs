//! Time handling for manually played runs: seeking to times between turns, and scrolling the window with the
//! current time.
//!
//! Durations are measured in *flights*. One flight is the latency of the scene's slowest link.

use lightcone_diagram::is_left_out;
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{InFlight, Position};

use crate::Model;

/// How far the visible time range may extend before the current time, in multiples of the slowest link's
/// latency.
const BEHIND: u64 = 120;
/// How far the visible time range may extend after the current time, in multiples of the slowest link's
/// latency.
const AHEAD: u64 = 40;
/// How many distinct event times a wide screen shows `(before, after)` the current time.
const WIDE: (usize, usize) = (10, 3);
/// How many distinct event times a narrow screen shows `(before, after)` the current time.
const NARROW: (usize, usize) = (3, 0);
/// The silence after which an exchange of messages counts as finished, in multiples of the slowest link's
/// latency.
const QUIET: u64 = 2;
/// The longest part of one exchange that is played, in multiples of the slowest link's latency.
const LONGEST: u64 = 12;

type Frame = (TrueTime, TrueTime);

/// Returns `count` times the latency of the slowest link, which is taken to be at least 1 ms.
pub(super) fn flights(model: &Model, count: u64) -> Duration {
    let longest = model.engine().topology().links.iter().map(|link| link.delay.0).max();
    Duration(longest.unwrap_or(0).max(1_000_000).saturating_mul(count))
}

/// Returns time windows around the current time for wide and narrow screens. Returns `None` if the existing
/// `narrow` window still contains the current time.
pub(super) fn frames(model: &Model, narrow: Option<Frame>) -> Option<(Frame, Frame)> {
    let now = model.shown_now();
    let holds_now = |(from, to): &Frame| (*from..=*to).contains(&now);
    if narrow.as_ref().is_some_and(holds_now) {
        return None;
    }
    let window = model.present_run().and_then(|shown| shown.picture.window).filter(holds_now);
    let (earliest, latest) =
        (TrueTime(now.0.saturating_sub(flights(model, BEHIND).0)), now + flights(model, AHEAD));
    let (instants, margin) = (visible_event_times(model, earliest, latest), flights(model, 1).0 / 2);
    let past = instants.partition_point(|at| *at <= now);
    let around = |(behind, ahead): (usize, usize)| {
        let from =
            past.checked_sub(behind).map_or(earliest, |it| TrueTime(instants[it].0.saturating_sub(margin)));
        (from, instants.get(past + ahead).map_or(latest, |at| *at + Duration(margin)))
    };
    let kept = narrow.and(model.guide().frame).filter(holds_now);
    let ((from, to), narrow) = (window.or(kept).unwrap_or_else(|| around(WIDE)), around(NARROW));
    Some(((from, to), (narrow.0.max(from), narrow.1.min(to))))
}

/// Returns the time at which the burst of visible events after `instant` ends.
pub(super) fn quiet_after(model: &Model, instant: TrueTime) -> TrueTime {
    let later = visible_event_times(model, instant, instant + flights(model, LONGEST));
    let last = later
        .into_iter()
        .fold(instant, |last, at| if at <= last + flights(model, QUIET) { at } else { last });
    // Play for at least one latency, so that a lost message can be seen.
    last.max(instant + flights(model, 1)).min(model.engine().setup().horizon)
}

/// Returns the distinct times of the visible events between `from` and `to`, simulating ahead if necessary.
fn visible_event_times(model: &Model, from: TrueTime, to: TrueTime) -> Vec<TrueTime> {
    let mut engine = model.engine().clone();
    while engine.now() <= to && engine.step().is_ok() {}
    let (trace, mut instants) = (engine.trace(), Vec::new());
    for event in trace.events().filter(|event| (from..=to).contains(&trace.at(*event))) {
        if instants.last() != Some(&trace.at(event)) && !is_left_out(trace, model.hidden_labels(), event) {
            instants.push(trace.at(event));
        }
    }
    instants
}

/// Extends the recording past `instant` without changing the current position.
pub(super) fn record_beyond(model: &mut Model, instant: TrueTime) {
    let (here, kept) = (model.position(), model.trace().kept_turns());
    if model.trace().turn_at(kept) > instant {
        return;
    }
    let far = instant + flights(model, AHEAD);
    model.wind(|run| {
        while run.engine().now() <= far && run.step().is_ok() {}
        // Cannot fail, because the run has been at this position.
        let _ = run.seek(here);
    });
}

/// Seeks to `instant`, with all turns and acts up to that time applied.
pub(super) fn seek_to_time(model: &mut Model, instant: TrueTime) {
    record_beyond(model, instant);
    let (trace, mut turn) = (model.trace(), model.position().turn);
    while turn > 0 && trace.turn_at(turn) > instant {
        turn -= 1;
    }
    while turn < trace.kept_turns() && trace.turn_at(turn + 1) <= instant {
        turn += 1;
    }
    let actions = model.engine().tape().actions().partition_point(|action| action.after_turn <= turn);
    if model.position() != (Position { turn, actions }) {
        model.seek(Position { turn, actions });
    }
    model.session.rest_at(instant);
}

/// Returns whether `packet` reaches its receiver within `ahead` of the last turn.
pub(crate) fn has_landed(packet: &InFlight, ahead: Duration) -> bool {
    packet.is_last_hop && packet.held_by.is_none() && packet.remaining < ahead
}
