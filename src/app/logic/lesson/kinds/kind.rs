//! The trait that each kind of step implements, with the behaviour that they share.

use std::sync::Arc;

use lightcone_course::challenge::Score;
use lightcone_course::lesson::Pick;
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::Position;

use crate::logic::lesson::flips;
use crate::logic::lesson::kinds::question;
use crate::logic::queries;
use crate::state::lesson::kind::{ByHand, KindState, Mend};
use crate::{Model, Msg, Phase};

/// The context in which a step is entered.
pub(crate) struct Entry {
    /// The run and position to resume from, if the step was opened through a link.
    pub(crate) played: Option<(RunSpec, Position)>,
    /// Whether the learner comes directly from the previous step, having answered it.
    pub(crate) is_next: bool,
}

impl Entry {
    pub(crate) fn new(played: Option<(RunSpec, Position)>, is_next: bool) -> Self {
        Self { played, is_next }
    }
}

/// The behaviour of a lesson step. The default methods implement a question step.
///
/// The model holds it in an `Arc`, so that a hook can mutate the model, which may call other hooks.
pub(crate) trait Kind: Send + Sync {
    /// Returns another implementation whose hooks should be called instead for now, if any. This is used, for
    /// example, on the Lab screen, which lacks the step's controls. [`Kind::enter`] is never delegated.
    fn delegate(&self, _model: &Model) -> Option<&Arc<KindState>> {
        None
    }

    /// Shows the step in its initial, unanswered state.
    fn enter(&self, model: &mut Model, entry: Entry);

    /// Called when the learner leaves the step, possibly while the run is still playing towards a solved
    /// goal.
    fn leave(&self, _model: &mut Model) {}

    /// Called when the learner submits an answer or presses the step's button.
    fn commit(&self, model: &mut Model) {
        if model.is_chosen() {
            question::run(model);
        }
    }

    /// Called when the learner asks to replay the step.
    fn replay(&self, model: &mut Model) {
        match model.guide().phase {
            Phase::Asked => model.enter(model.guide().step),
            Phase::Playing | Phase::Answered => self.commit(model),
        }
    }

    /// Reveals the answer of an unanswered step in lecture mode. Returns `false` if there is nothing more to
    /// show.
    fn reveal(&self, model: &mut Model) -> bool {
        question::run(model);
        true
    }

    /// Advances playback from the displayed time `shown`, when there is no precomputed playback plan. Returns
    /// `false` to leave this to the model's default playback.
    fn tick(&self, _model: &mut Model, _shown: TrueTime, _passed: Duration) -> bool {
        false
    }

    /// Called when a planned playback has ended.
    fn played(&self, model: &mut Model) {
        model.announce(queries::last_turn(model));
        if model.guide().phase == Phase::Playing {
            model.arrive_at_answer();
        } else if flips::are_free(model) {
            // Some claims are decided only after a turn past the end has been attempted.
            self.run_changed(model);
        }
    }

    /// Handles messages that have a special meaning in this kind of step. Returns `msg` if it was not
    /// handled.
    fn intercept(&self, _model: &mut Model, msg: Msg) -> Option<Msg> {
        Some(msg)
    }

    /// Called when the run's settings, acts or program have changed.
    fn run_changed(&self, _model: &mut Model) {}

    /// Called when a message has changed the position in the run.
    fn moved(&self, _model: &mut Model) {}

    /// Called after the model has handled a message.
    fn updated(&self, _model: &mut Model) {}

    /// Fills in the step's result texts once its run has reached the stopping point.
    fn fill_texts(&self, model: &mut Model) {
        model.describe_result();
    }

    /// Returns whether the counterexample on screen solves the step, and if so fills in the step's result
    /// texts.
    fn accept_counterexample(&self, _model: &mut Model) -> bool {
        false
    }

    /// Returns the step's manual controls, if it has any.
    fn hand(&self) -> Option<&ByHand> {
        None
    }

    /// Returns the selector for the events at which a game pauses for the learner's move.
    fn beat(&self) -> Option<&Pick> {
        None
    }

    /// Returns the run whose program the learner has to fix, if any.
    fn run_to_mend(&self) -> Option<&RunSpec> {
        None
    }

    /// Returns whether this source code may be submitted.
    fn accepts(&self, _text: &str) -> bool {
        true
    }

    /// Returns the target score with which submissions are compared.
    fn par(&self) -> Option<Score> {
        None
    }

    /// Called when a submitted program has passed.
    fn passed(&self, _model: &mut Model, _text: &str, _score: Score) {}

    /// Returns this step's code-fixing goal, if it has one.
    fn mend(&self) -> Option<&Mend> {
        None
    }
}
