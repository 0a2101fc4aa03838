//! Decides whether a run fails. A quick look at the properties selects candidates, and a task's judge confirms them.

use std::sync::Arc;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Word};
use lightcone_pseudocode::Observations;

use super::plan::Move;
use super::player::{Played, Player};
use super::{Attempt, Question};
use crate::protocols::Property;
use crate::protocols::checks::PropertyState;
use crate::protocols::properties::PropertySpec;
use crate::protocols::task::{GoalState, Objective, ProtocolTask};
use crate::scenes::{Evidence, RunSpec, Verdict};

/// A plan that fails.
pub(super) struct Failing {
    pub plan: Vec<Move>,
    pub property: Word,
    pub is_blocked: bool,
    pub is_due_to_struck_rule: bool,
}

pub(super) struct Judge {
    pub question: Question,
    pub player: Player,
    /// The player with the safeguards restored, if any is struck out.
    restored: Option<Player>,
}

impl Judge {
    pub(super) fn new(question: &Question) -> Self {
        let player = Player::new(&question.protocol, &question.run);
        let restored = restored(question, &player.run).map(|run| player.with_settings_of(&run));
        Self { question: question.clone(), player, restored }
    }

    /// Says whether and how `played` fails. It must fail like `model`, if that is given.
    pub(super) fn attempt(&self, played: &Played, model: Option<&Failing>) -> Attempt {
        let protocol = &self.player.protocol;
        let wanted = model.map(|it| &it.property).or(self.question.property.as_ref());
        let mut attempt = Attempt { is_overruled: played.engine.overruled() > 0, ..Attempt::default() };
        attempt.reached = Observations::of(&played.engine).map(|it| it.reached.clone()).unwrap_or_default();
        for spec in protocol.properties.iter().filter(|it| wanted.is_none_or(|id| *id == it.id)) {
            let state = state(&self.player, played, spec);
            let objective = match state {
                PropertyState::Violated(..) | PropertyState::Wrong(..) => Objective::Violate,
                PropertyState::Pending(..) => Objective::Block,
                PropertyState::Holds | PropertyState::Unknown(_) => continue,
            };
            if objective == Objective::Block && self.question.needs_violation {
                continue;
            }
            attempt.unmet.push(spec.id.clone());
            let failing = |is_due_to_struck_rule| Failing {
                plan: played.plan.clone(),
                property: spec.id.clone(),
                is_blocked: objective == Objective::Block,
                is_due_to_struck_rule,
            };
            if let Some(task) = &self.question.task {
                if objective == task.objective && meets(task, &self.player.lab_run(played)) {
                    attempt.failing = Some(failing(false));
                }
                continue;
            }
            let is_final = matches!(state, PropertyState::Violated(..));
            let trace = played.engine.trace();
            // Without a majority, the intact protocol is spared only if it happens to finish before the crashes.
            let crashed = left_crashed(played).filter(|it| !protocol.aim.lacks_majority(trace, it));
            // Unless it lists its faults, the protocol evidently tolerates any crashes that do no harm with the safeguard
            // restored.
            let is_tolerated = crashed.as_ref().is_some_and(|it| protocol.aim.tolerates(trace, it));
            let is_evident = crashed.is_some() && protocol.aim.model.is_none();
            let may_be_blamed = (is_final || is_tolerated || is_evident) && self.may_be_blamed(played, spec);
            attempt.is_stalled |= !is_final && !is_tolerated;
            let counts_unblamed =
                (is_final || is_tolerated) && model.is_none_or(|it| !it.is_due_to_struck_rule);
            if !may_be_blamed && !counts_unblamed {
                continue;
            }
            let run = self.player.lab_run(played);
            let (goal, outcome) =
                ProtocolTask::new(Arc::clone(protocol), run.clone(), &spec.id, objective).judge(&run);
            if goal != GoalState::Met {
                continue;
            }
            let is_spared = |it: &Property| if it.id == spec.id { !is_broken(it) } else { !it.is_harmful() };
            if may_be_blamed && self.restored_properties(&run).is_some_and(|all| all.iter().all(is_spared)) {
                return Attempt { failing: Some(failing(true)), ..attempt };
            }
            if wanted.is_none() && outcome.properties.iter().any(|it| it.id == spec.id && it.is_harmless()) {
                attempt.is_harmless = true;
            } else if counts_unblamed {
                attempt.failing.get_or_insert_with(|| failing(false));
            }
        }
        attempt
    }

    /// Returns the verdicts on the actions of `run` with the struck safeguards restored, if there are any and
    /// that run suffers the same faults.
    pub(super) fn restored_properties(&self, run: &RunSpec) -> Option<Vec<Property>> {
        Some(self.player.protocol.outcome(&restored(&self.question, run)?).properties)
    }

    /// Returns whether a struck safeguard may have applied, and the plan spares the property once it is restored.
    fn may_be_blamed(&self, played: &Played, spec: &PropertySpec) -> bool {
        let Some(restored) = &self.restored else { return false };
        (played.engine.overruled() > 0 || !self.question.counts_overrulings())
            && matches!(
                state(restored, &restored.replay(&played.plan), spec),
                PropertyState::Holds | PropertyState::Unknown(_)
            )
    }
}

pub(super) const fn is_broken(property: &Property) -> bool {
    matches!(property.verdict, Verdict::Broken(_))
}

/// Returns whether `run` solves `task`, whatever its target. Shrinking may yet bring the run within that.
fn meets(task: &ProtocolTask, run: &RunSpec) -> bool {
    task.faults(run).breach.is_none() && task.goal(run) == GoalState::Met
}

fn restored(question: &Question, run: &RunSpec) -> Option<RunSpec> {
    if question.struck.is_empty() {
        return None;
    }
    (question.restore)(&question.protocol, run, &question.struck)
}

fn state(player: &Player, played: &Played, spec: &PropertySpec) -> PropertyState {
    spec.outcome(&Evidence::new(&played.engine, &player.run, false))
}

/// Returns the nodes that stay crashed, or `None` if a partition lasts too. That could block any protocol.
fn left_crashed(played: &Played) -> Option<Vec<NodeId>> {
    played.unrepaired.iter().map(|it| if let Act::Restart(node) = it { Some(*node) } else { None }).collect()
}
