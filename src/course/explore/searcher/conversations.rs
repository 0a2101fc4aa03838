//! Implements [`Searcher`] for the search over two-node conversations. Each stage of a scene's plan is
//! searched breadth first, in order.

use std::rc::Rc;

use lightcone_engine::sim::BadSetting;
use lightcone_words::translated;

use super::{Searched, Searcher};
use crate::explore::orders::conversations::{Conversations, Move, State};
use crate::explore::orders::{Orders, Powers};
use crate::explore::search::{Outcome, Search, System};
use crate::scenes::RunSpec;
use crate::scenes::extras::conversations::ConversationPlan;

/// A search in progress that explores only exchanges between two nodes at a time.
pub(super) struct ConversationSearch {
    plan: &'static ConversationPlan,
    run: RunSpec,
    /// The index of the current stage in the search plan.
    stage: usize,
    earlier_states: usize,
    system: Rc<Conversations>,
    search: Search<Rc<Conversations>, IsBad>,
}

type IsBad = Box<dyn Fn(&State) -> bool>;

impl ConversationSearch {
    pub(super) fn new(plan: &'static ConversationPlan, learners: &RunSpec) -> Result<Self, BadSetting> {
        Ok(Self::at_stage(plan, (plan.run)(learners)?, 0, 0))
    }

    fn at_stage(plan: &'static ConversationPlan, run: RunSpec, stage: usize, earlier_states: usize) -> Self {
        let system =
            Rc::new(Conversations::new(Orders::new(run.setup(), Powers::default()), plan.stages[stage]));
        let checked = Rc::clone(&system);
        let is_bad: IsBad = Box::new(move |state| checked.broken(state, plan.invariants).is_some());
        let search = Search::new(Rc::clone(&system), is_bad, plan.max_states - earlier_states);
        Self { plan, run, stage, earlier_states, system, search }
    }

    fn counterexample(&self, moves: &[Move]) -> Searched {
        let end = moves.iter().fold(self.system.start(), |state, step| self.system.next(&state, step));
        let claim = self.system.broken(&end, self.plan.invariants).and_then(|id| self.run.scene.claim(id));
        let claim = claim.expect("the invariants name claims of their scene");
        match self.system.replay(self.run.start(), moves) {
            Ok((tape, turns)) => {
                let mut run = Box::new(self.run.clone());
                run.tape = tape;
                Searched::Counterexample { run, claim, turns, drawn: None }
            }
            Err(why) => Searched::NoneFound(why),
        }
    }
}

impl Searcher for ConversationSearch {
    fn states(&self) -> usize {
        self.earlier_states + self.search.states()
    }

    fn cap(&self) -> usize {
        self.plan.max_states
    }

    fn bounds(&self) -> String {
        lightcone_words::translate(self.plan.within).to_owned()
    }

    fn advance(&mut self, states: usize) -> Option<Searched> {
        match self.search.advance(states)? {
            Outcome::Bad(moves) => Some(self.counterexample(&moves)),
            Outcome::Stopped => Some(Searched::NoneFound(String::new())),
            Outcome::Complete if self.stage + 1 == self.plan.stages.len() => {
                Some(Searched::NoneFound(translated!("orders.conversations").to_owned()))
            }
            Outcome::Complete => {
                *self = Self::at_stage(self.plan, self.run.clone(), self.stage + 1, self.states());
                self.advance(states)
            }
        }
    }
}
