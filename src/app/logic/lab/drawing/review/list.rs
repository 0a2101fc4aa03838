//! The questions that the page shows. The others stay folded, and are not simulated until they are wanted.

use std::sync::Arc;

use lightcone_course::scenes::drawing::Plan;
use lightcone_course::scenes::drawing::sequence::Flipped;

use super::{Question, Questions, Status, is_shown, questions};
use crate::Model;
use crate::logic::lab::protocol;
use crate::state::lab::drawing::run_alike;

/// The number of questions that are shown at first.
pub const FIRST_SHOWN: usize = 3;
/// The number of questions that one press unfolds.
const UNFOLDED: usize = 10;
/// The number of questions that are simulated in search of the open run, which may be the user's own.
const MAX_SEARCHED: usize = 60;

/// A list that shows the first few questions, and as many more as it takes to show a few open ones. A row stays
/// once it is shown, so that its answer can be changed.
pub struct List {
    plan: Arc<Plan>,
    flipped: Flipped,
    rest: Questions,
    /// The questions confirmed so far, in order.
    found: Vec<Question>,
    /// The keys of the questions that are shown.
    shown: Vec<String>,
}

impl List {
    /// Creates the list for `plan` under the `flipped` switches.
    pub fn new(plan: &Arc<Plan>, flipped: Flipped) -> Self {
        let rest = questions(plan, flipped);
        let mut list = Self { plan: Arc::clone(plan), flipped, rest, found: Vec::new(), shown: Vec::new() };
        list.fill();
        list
    }

    /// Follows a change of the diagram, its answers or its switches.
    pub fn update(&mut self, plan: &Arc<Plan>, flipped: Flipped) {
        if plan.steps != self.plan.steps {
            *self = Self::new(plan, flipped);
            return;
        }
        if flipped != self.flipped || !run_alike(plan, &self.plan) {
            self.rest = questions(plan, flipped);
            self.found = self.rest.by_ref().take(self.found.len() + FIRST_SHOWN).collect();
        }
        (self.plan, self.flipped) = (Arc::clone(plan), flipped);
        self.fill();
    }

    /// Returns the switches under which the questions are asked.
    pub const fn flipped(&self) -> Flipped {
        self.flipped
    }

    /// Shows some more questions.
    pub fn unfold(&mut self) {
        for _ in 0..UNFOLDED {
            let Some(index) = self.first_folded() else { break };
            self.show(index);
        }
    }

    /// Shows the question whose run is open in `model`, even if it would be folded, and returns it.
    pub fn show_played(&mut self, model: &Model) -> Option<Question> {
        if protocol::is_unchanged(model) {
            return None;
        }
        let mut searched = 0..MAX_SEARCHED.max(self.found.len());
        let played = searched.find(|it| self.reach(*it) && is_shown(model, &self.found[*it]))?;
        self.show(played);
        Some(self.found[played].clone())
    }

    /// Returns the questions that are shown, in order.
    pub fn rows(&self) -> Vec<Question> {
        self.found.iter().filter(|it| self.shown.contains(&it.key)).cloned().collect()
    }

    /// Returns the index of the first question that is folded, if there is one.
    pub fn first_folded(&mut self) -> Option<usize> {
        let known = self.found.iter().position(|it| !self.shown.contains(&it.key));
        known.or(Some(self.found.len())).filter(|it| self.reach(*it))
    }

    /// Confirms the question with this index if necessary, and returns whether it exists.
    fn reach(&mut self, index: usize) -> bool {
        if index == self.found.len() {
            self.found.extend(self.rest.next());
        }
        index < self.found.len()
    }

    fn show(&mut self, index: usize) {
        if !self.shown.contains(&self.found[index].key) {
            self.shown.push(self.found[index].key.clone());
        }
    }

    fn fill(&mut self) {
        let (mut index, mut open) = (0, 0);
        while open < FIRST_SHOWN && self.reach(index) {
            let status = self.found[index].status(&self.plan);
            open += usize::from(status == Status::Open);
            if index < FIRST_SHOWN || matches!(status, Status::Open | Status::CanHappen) {
                self.show(index);
            }
            index += 1;
        }
    }
}
