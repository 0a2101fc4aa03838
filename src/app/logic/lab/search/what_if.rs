//! *What if…* for an algorithm, which has no prepared runs. It tries all strikes side by side, so that the quick
//! findings come first.

use std::collections::VecDeque;

use lightcone_course::protocols::rules::Safeguard;
use lightcone_course::protocols::search::{Failure, Finding, Question, Search, Trial, Tried};

use crate::Model;
use crate::logic::lab::protocol;

/// The number of runs that one trial makes before the next has its turn.
const TURN: usize = 16;

/// The trials of all the strikes of an algorithm.
pub struct WhatIf {
    question: Question,
    /// The search with all rules, until it has passed.
    intact: Option<Search>,
    /// The strikes without a finding, next first. A trial is made when it first has its turn.
    waiting: VecDeque<(Safeguard, Option<Trial>)>,
    turn_left: usize,
    /// The number of strikes.
    pub count: usize,
}

/// A finding of [`WhatIf`].
#[derive(Clone, Debug)]
pub struct Entry {
    /// The struck rule, or `None` if the algorithm fails with all its rules.
    pub rule: Option<Safeguard>,
    /// The result of the trial.
    pub finding: Finding,
    /// The finding as a clause.
    pub says: String,
}

impl WhatIf {
    /// Prepares the trials on the prepared run of the open protocol.
    pub fn of(model: &Model) -> Option<Self> {
        let open = protocol::current(model)?;
        let mut question = super::question(open, open.run.spec.clone(), None);
        question.budget = question.budget.div_ceil(Trial::SHARE);
        let waiting =
            VecDeque::from_iter(Trial::candidates(&question).into_iter().map(|it| (it.clone(), None)));
        Some(Self {
            intact: Some(Search::new(&question)),
            count: waiting.len(),
            question,
            waiting,
            turn_left: TURN,
        })
    }

    /// Returns the number of strikes that have yet to be judged. It is 0 once there is nothing more to do.
    pub fn left(&self) -> usize {
        self.waiting.len()
    }

    /// Simulates the next run, and returns the finding that it completes, if any.
    pub fn advance(&mut self) -> Option<Entry> {
        if let Some(search) = &mut self.intact {
            search.advance();
            let failure = self.intact.take_if(|it| it.has_result())?.failure()?;
            // No failure could be blamed on a strike.
            self.waiting.clear();
            return Some(self.entry(None, Finding::of(failure)));
        }
        let (rule, trial) = self.waiting.front_mut()?;
        if trial.is_none() {
            *trial = Trial::new(&self.question, rule).ok();
        }
        if let Some(finding) = trial.as_mut().map_or(Some(Finding::Nothing), Trial::advance) {
            let rule = self.waiting.pop_front().map(|it| it.0);
            return Some(self.entry(rule, finding));
        }
        self.turn_left -= 1;
        if self.turn_left == 0 {
            self.turn_left = TURN;
            self.waiting.rotate_left(1);
        }
        None
    }

    fn entry(&self, rule: Option<Safeguard>, finding: Finding) -> Entry {
        Entry { rule, says: super::finding(&self.question.protocol, &finding), finding }
    }
}

/// Opens the run of a finding as one undo step, unless the text has changed since.
pub fn show(model: &mut Model, failure: &Failure) {
    let Some(open) = protocol::current(model).filter(|it| protocol::is_run_of(it, &failure.run)) else {
        return;
    };
    let question = Question { struck: Vec::new(), ..super::question(open, failure.run.clone(), None) };
    let summary =
        super::found(&question, &Failure { survives_singles: false, ..failure.clone() }, Tried::default())
            .concat();
    super::show(model, &question, Some(failure.clone()), summary);
}
