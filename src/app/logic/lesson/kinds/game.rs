//! A step in which the learner acts as the network. The run pauses at each *beat* (a recurring event), where
//! the learner can delay messages.
//!
//! The run pauses shortly after the beat's messages are sent, so that all of them are visible in flight. An
//! act takes effect at the time of the beat, so the messages must not appear to have almost arrived.

use std::sync::Arc;

use lightcone_course::lesson::Pick;
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Engine, Position};

use super::goal::{self, Attempt};
use super::kind::{Entry, Kind};
use crate::logic::lesson::frame::PLAYBACK_BUDGET;
use crate::logic::lesson::{Playing, Stop};
use crate::logic::queries;
use crate::state::lesson::kind::{Game, KindState};
use crate::state::lesson::plan::Plan;
use crate::{Model, Pace};

impl Game {
    /// Plays to the game's next pause, or to the end of the run if there is none.
    fn play_to_beat(&self, model: &mut Model) {
        let (from, here, seen) = (model.shown_now(), model.position(), model.trace().len());
        let is_calm = model.lesson.reduces_motion();
        let playing = model.wind(|run| {
            while run.step().is_ok() {
                let (trace, now) = (run.engine().trace(), run.engine().now());
                if trace.events_from(seen).any(|event| self.beat.is_like(trace, event)) {
                    while run.engine().next_at() == Some(now) && run.step().is_ok() {}
                    break;
                }
            }
            let (to, trace) = (run.position(), run.engine().trace());
            let events = trace.events_from(seen).map(|event| trace.at(event));
            let plan = Plan::new(events, from, time_between_turns(run.engine()), PLAYBACK_BUDGET);
            let is_played = !is_calm && plan.length() != Duration::ZERO;
            // Cannot fail, because the run has been at both positions.
            let _ = run.seek(if is_played { here } else { to });
            is_played.then_some(Playing { plan, passed: Duration::ZERO, to })
        });
        match playing {
            Some(playing) => model.pace = Pace::Planned(playing),
            None => pause_at_beat(model),
        }
    }
}

impl Kind for Game {
    fn delegate(&self, model: &Model) -> Option<&Arc<KindState>> {
        (!model.guide().is_shown).then_some(&self.plain)
    }

    fn enter(&self, model: &mut Model, entry: Entry) {
        let Some(shown) = model.stage_own_run() else { return };
        match entry.played {
            Some((run, at)) => {
                model.stage(&run);
                model.seek(at);
            }
            None => model.run_up_to(shown.reach_question().map_or(TrueTime::ZERO, |it| it.engine.now())),
        }
        pause_at_beat(model);
    }

    fn commit(&self, model: &mut Model) {
        if is_game_over(model) { self.replay(model) } else { self.play_to_beat(model) }
    }

    fn replay(&self, model: &mut Model) {
        model.enter(model.guide().step);
    }

    fn reveal(&self, model: &mut Model) -> bool {
        if self.is_goal {
            return self.plain.reveal(model);
        }
        let goes_on = !is_game_over(model);
        if goes_on {
            self.play_to_beat(model);
        }
        goes_on
    }

    fn played(&self, model: &mut Model) {
        pause_at_beat(model);
    }

    fn run_changed(&self, model: &mut Model) {
        let Some(attempt) = self.is_goal.then(|| Attempt::judge(model)).flatten() else { return };
        if attempt.end.is_none() {
            model.seek(Position::default());
            return pause_at_beat(model);
        }
        attempt.show(model);
        attempt.conclude(model, &|model| goal::miss_feedback(model, &attempt.shown));
    }

    fn moved(&self, model: &mut Model) {
        if model.pace == Pace::Still {
            model.session.rest_at(time_between_turns(model.engine()));
        }
    }

    fn beat(&self) -> Option<&Pick> {
        Some(&self.beat)
    }
}

/// Returns whether the game is over, because its run has ended or the learner has lost.
pub(in crate::logic::lesson) fn is_game_over(model: &Model) -> bool {
    let lost_at = model.guide().task().game().and_then(|game| game.lost_at.as_ref());
    let is_lost = || lost_at.is_some_and(|event| event.find(model.trace()).is_some());
    model.beat().is_some() && (model.engine().next_at().is_none() || is_lost())
}

/// Pauses the game for the learner's move, and marks the step as solved if its target has been reached.
fn pause_at_beat(model: &mut Model) {
    model.step_kind().moved(model);
    let Some(shown) = model.guide().present().and_then(|step| step.run.clone()) else { return };
    if let Some((from, to)) = shown.picture.window {
        // The window moves by half of its length at a time.
        let half = to.since(from).0 / 2;
        let gone = model.shown_now().since(from).0 / half.max(1);
        let by = Duration(half * gone.saturating_sub(1));
        model.lesson.set_frame(Some((from + by, to + by)));
    }
    let found = shown.until.reach(&model.spec()).map(|reached| Stop::of(&reached));
    match found.filter(|found| found.at.turn <= model.position().turn) {
        Some(found) => goal::solved(model, found),
        None => {
            let reply = if is_game_over(model) { goal::miss_feedback(model, &shown) } else { String::new() };
            model.lesson.ask(reply);
            model.announce(queries::last_turn(model));
        }
    }
}

/// Returns the time 30% of the way from the last simulation turn to the next. Pausing there shows the
/// messages just sent in flight.
fn time_between_turns(engine: &Engine) -> TrueTime {
    let now = engine.now();
    engine.next_at().map_or(now, |next| now + Duration(next.since(now).0 / 10 * 3))
}
