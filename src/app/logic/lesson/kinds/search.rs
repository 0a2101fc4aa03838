//! A step that is solved by finding a counterexample that satisfies the step's facts.

use lightcone_course::scenes::Evidence;

use super::kind::{Entry, Kind};
use super::question::Question;
use crate::Model;

pub(super) struct Search;

impl Kind for Search {
    fn enter(&self, model: &mut Model, entry: Entry) {
        Question.enter(model, entry);
    }

    /// Does nothing. This step's result texts are filled in from the counterexample that the learner finds,
    /// not from the initial run.
    fn fill_texts(&self, _: &mut Model) {}

    fn accept_counterexample(&self, model: &mut Model) -> bool {
        let Some(step) = model.guide().present() else { return false };
        let evidence = Evidence::new(model.session.engine(), model.session.spec(), model.session.is_over());
        let is_solved = step.run.iter().flat_map(|it| &it.shows).all(|fact| fact.is_shown(&evidence));
        if is_solved {
            model.lesson.solve_search(&evidence);
        }
        is_solved
    }
}
