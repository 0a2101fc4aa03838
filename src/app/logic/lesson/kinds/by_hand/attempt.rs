//! Goals that are solved by a single tap on a node. A wrong tap is played out, and the next tap replaces it.

use lightcone_course::lesson::ShownRun;
use lightcone_engine::base::Duration;
use lightcone_engine::sim::Act;

use super::timeline::flights;
use super::{AFTER_TAP, ByHand, seek_to_question};
use crate::logic::lesson::kinds::kind::Kind;
use crate::logic::lesson::{Stop, hand_actions};
use crate::{Model, Msg};

impl ByHand {
    /// Returns the lesson step's run definition if its task takes a single tap on a node. Returns `None` once
    /// the learner has made the right tap.
    pub(super) fn goal_of_one_tap(&self, model: &Model) -> Option<ShownRun> {
        let is_open = self.is_goal && model.is_asking() && self.state().goal.is_none();
        let shown = model.present_run()?;
        if !is_open || !hand_actions::has_node_buttons(model) {
            return None;
        }
        let moves = model
            .pictured_task()
            .solving_actions(shown)
            .into_iter()
            .filter(|it| !matches!(it.act, Act::Idle(_)));
        (moves.count() == 1).then(|| shown.clone())
    }

    /// Makes a new attempt at a task that takes a single tap. Undoes any previous attempt, then applies
    /// `msg`, the action of the tapped node's button.
    pub(super) fn attempt(&self, model: &mut Model, shown: &ShownRun, msg: Msg) {
        if model.engine().actions_done() > shown.spec.tape.actions().len() {
            model.stage_own_run();
            seek_to_question(model);
            self.run_changed(model);
            // A button such as *Reconnect* only undoes the previous attempt.
            if hand_actions::tap_action(model).and_then(|button| button.msg).as_ref() != Some(&msg) {
                return;
            }
        }
        let instant = model.shown_now();
        self.intercept(model, msg);
        if self.state().goal.is_none() {
            // Play for 1.5 times as long as the solution takes, since other nodes may be slower.
            let solved = model.pictured_task().solution().and_then(|run| shown.until.reach(run));
            let solved = solved.map_or(instant, |reached| Stop::exact(&shown.until, &reached).now);
            let length =
                Duration(solved.max(instant).since(instant).0 / 2 * 3).max(flights(model, AFTER_TAP));
            let end = (instant + length).min(model.engine().setup().horizon);
            self.play_on_to(model, end.max(model.shown_now()));
        }
    }
}
