//! Event-by-event playback, which slows down for fast messages and shortens long waits.
//!
//! Unlike a lesson's playback plan, it needs no knowledge of future events, so the run may be changed while
//! it plays.

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Ended, Trace};
use lightcone_words::say;

use crate::state::page::pacing::Pacing;
use crate::{Model, Msg, Pace, Speed};

/// Minimum real time that playback takes to get from one event to a later one. The minimum shrinks as
/// playback continues.
const MIN_INTERVAL: Duration = Duration::millis(600);
/// Number of turns after which the minimum time between events has halved, so that a dense run does not take
/// minutes to play.
const HALVED_AFTER: u64 = 24;
/// Maximum playback time between two consecutive event times.
const MAX_INTERVAL: Duration = Duration::millis(900);
/// Maximum number of initial turns to skip because they have no events on visible lanes.
const MAX_SKIPPED: u64 = 500;

/// Returns whether the run plays event by event instead of at a constant [`Speed`].
pub fn is_by_events(model: &Model) -> bool {
    model.page.pacing.is_some() && !model.is_guided()
}

/// Enables event-by-event playback until the user chooses a speed.
pub fn by_events(model: &mut Model) {
    model.speed = default_speed(model);
    model.page.pacing = Some(Pacing::default());
}

/// Enables event-by-event playback, unless the session has a non-default speed.
pub fn prefer_events(model: &mut Model) {
    if model.speed == default_speed(model) {
        by_events(model);
    }
}

fn default_speed(model: &Model) -> Speed {
    Speed::fitting(model.engine().setup().horizon.since_epoch())
}

/// Starts playback, from the beginning if the run has ended.
pub(crate) fn play(model: &mut Model) {
    if model.engine().ended().is_some() {
        model.update(Msg::Seek(0));
    }
    let lanes = model.view.drawn_lanes();
    let is_blank =
        |trace: &Trace| !trace.events().any(|event| lanes.is_empty() || lanes.contains(&trace.node(event)));
    while model.position().turn < MAX_SKIPPED && is_blank(model.trace()) && model.advance().is_ok() {}
    model.page.pacing = Some(Pacing::default());
    model.pace = Pace::Playing(model.shown_now());
    model.announce(say!("update.running-by-events"));
}

/// Continues playback from the time `shown`, executing at most `max_turns` turns.
pub(crate) fn tick(
    model: &mut Model,
    shown: TrueTime,
    passed: Duration,
    max_turns: u32,
) -> Result<(), Ended> {
    let Pacing { mut turns, waited } = model.page.pacing.unwrap_or_default();
    // Cap the backlog, so that a slow machine does not try to catch up later.
    let mut waited = waited.min(MAX_INTERVAL).0.saturating_add(passed.0);
    for _ in 0..max_turns {
        let (engine, now) = (model.engine(), model.engine().now());
        let next = engine.next_at().map(|next| next.min(engine.setup().horizon));
        if let Some(next) = next.filter(|next| now < *next && !model.session.has_action_here()) {
            let gap = u128::from(next.since(now).0);
            let even = gap * u128::from(Duration::secs(1).0) / u128::from(model.speed.0.0.max(1));
            let shortest = MIN_INTERVAL.0 * HALVED_AFTER / (HALVED_AFTER + turns);
            let takes = even.clamp(shortest.into(), MAX_INTERVAL.0.into()) as u64;
            if waited < takes {
                let way = Duration((gap * u128::from(waited) / u128::from(takes)) as u64);
                model.pace = Pace::Playing(shown.max(now + way));
                break;
            }
            waited -= takes;
        }
        model.advance()?;
        turns += 1;
    }
    model.page.pacing = Some(Pacing { turns, waited: Duration(waited) });
    Ok(())
}
