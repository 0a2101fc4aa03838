//! Records the actions that the user has ordered by hand.

use lightcone_engine::sim::{Act, MessageState, NodeStatus};

use super::super::by_hand::{can_arrive_next, has_own_turn, next_time};
use super::super::notice::Obstacle;
use super::super::{Anchor, Intervention};
use super::{Recorder, obstacle_to};
use crate::state::session::message_named;

impl Recorder {
    /// Lets a moment pass, applies the action, and takes the turn in which its node handles it.
    pub(super) fn apply_by_hand(&mut self, index: usize, mut intervention: Intervention) {
        let Some(mut act) = intervention.retargeted(self.run.engine().trace()) else {
            return self.unapplied.push((index, Obstacle::Unsent));
        };
        if let Act::Deliver(name) = act
            && let engine = self.run.engine()
            && let Some(message) = message_named(engine.trace(), name)
            && !can_arrive_next(engine, name)
        {
            let is_in_flight = engine.trace().state(message) == MessageState::InFlight;
            let obstacle = if is_in_flight { Obstacle::Unreceivable } else { obstacle_to(engine, message) };
            return self.unapplied.push((index, obstacle));
        }
        if self.run.engine().check(&act).is_err() {
            return self.record_act(index, &intervention, act);
        }
        let now = self.run.engine().now();
        let is_early = matches!(intervention.anchor, Anchor::Time(_)) && now < intervention.due_at();
        let at = if is_early { intervention.due_at() } else { next_time(self.run.engine()) };
        if now < at && self.run.act(&Act::Idle(at)).is_ok() {
            while self.run.engine().now() < at && self.run.step().is_ok() {}
        }
        intervention.keep_clock_offset(&mut act, at);

        let before = self.run.position();
        self.mark_and_handle(index, &intervention, &act);
        // A change of the clock precedes the event that it is tied to.
        if self.preceding().is_some() {
            let mut due = Vec::new();
            while let Some(place) = self.preceding() {
                due.push(self.pending.remove(place));
            }
            self.rewind(before);
            for earlier in due {
                self.pending.insert(0, earlier);
                self.apply(0);
            }
            self.mark_and_handle(index, &intervention, &act);
        }
    }

    fn mark_and_handle(&mut self, index: usize, intervention: &Intervention, act: &Act) {
        let engine = self.run.engine();
        // A paused node has no turn in which to handle its input.
        let is_paused = matches!(act, Act::Order { node, .. } | Act::Timeout(node) if engine.status(*node) != NodeStatus::Up);
        let is_marked = !is_paused && engine.check(act).is_ok() && self.run.act(&Act::ByHand).is_ok();
        self.record_act(index, intervention, act.clone());
        if is_marked && has_own_turn(act) {
            let _ = self.run.step();
        }
    }
}
