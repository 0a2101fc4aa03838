//! A goal that is solved in the editor: the learner changes the program, and nothing else of the run.

use lightcone_course::lesson::{Fact, Moment, keeps_checks};
use lightcone_course::scenes::{Evidence, RunSpec};
use lightcone_words::say;

use super::goal::{self, Attempt, Goal};
use super::{Entry, Kind};
use crate::Model;

pub(super) struct Mend {
    goal: Goal,
    /// The run of the faulty program.
    given: RunSpec,
}

impl Mend {
    pub(super) fn new(moment: &Moment) -> Option<Self> {
        Some(Self { goal: Goal::new(moment)?, given: moment.run.clone() })
    }

    fn miss(&self, model: &Model, attempt: &Attempt) -> String {
        let (run, moment) = (model.spec(), &attempt.moment);
        let evidence = Evidence::new(model.engine(), &run, model.session.is_over());
        if self.given.program().zip(run.program()).is_some_and(|(given, text)| !keeps_checks(given, text)) {
            return say!("mend.checks").to_owned();
        }
        if moment.shows.iter().any(|fact| matches!(fact, Fact::Mended(_)) && !fact.is_shown(&evidence)) {
            return say!("mend.other-run").to_owned();
        }
        match goal::miss(model, moment) {
            miss if attempt.is_right_here && !miss.is_empty() => {
                format!("{} {miss}", say!("mend.fails-elsewhere"))
            }
            miss => miss,
        }
    }
}

impl Kind for Mend {
    fn enter(&self, model: &mut Model, _: Entry) {
        model.stage_own_moment();
        self.run_changed(model);
    }

    fn reveal(&self, model: &mut Model) -> bool {
        self.goal.reveal(model)
    }

    fn run_changed(&self, model: &mut Model) {
        if let Some(attempt) = Attempt::judge(model) {
            attempt.show(model);
            attempt.conclude(model, &|model| self.miss(model, &attempt));
        }
    }

    fn run_to_mend(&self) -> Option<&RunSpec> {
        Some(&self.given)
    }
}
