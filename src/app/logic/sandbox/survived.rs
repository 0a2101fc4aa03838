//! Shows a run with faults that a program has survived, after a search that found nothing or a submission
//! that passed.

use lightcone_course::explore::searcher::survived::{FaultCounts, stormy_run};
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_engine::sim::{Position, Trace};
use lightcone_words::say;

use crate::logic::queries::Caption;
use crate::logic::queries::subject::Subject;
use crate::state::status::Status;
use crate::state::titles;
use crate::{Model, Pace, Selection, View};

/// Shows an example of faults that the program survived, after a search of `tried` runs found no failure. The
/// example stays until [`Model::leave_counterexample`] is called.
pub fn show(model: &mut Model, searched: &RunSpec, tried: u64) {
    // Only in the sandbox: the Lab cannot return from a search's run, and a step's text describes its own
    // run.
    let is_own = Subject::of(model).own_program().is_some_and(|text| searched.program() == Some(text));
    // A failure that the learner caused manually is more informative than a passing run.
    if !is_own || !model.guide().is_shown || model.engine().halt().is_some() {
        return;
    }
    let Some(run) = stormy_run(searched, tried) else { return };
    model.finish_rerun();
    model.leave_counterexample();
    model.lesson.interrupt(model.spec(), model.position(), model.view.clone(), run.clone());
    model.pace = Pace::Still;
    (model.view.selection, model.view.second, model.view.cut) = (Selection::Nothing, None, None);
    model.load(&run);
    model.session.set_ghost(None);
    model.show_whole_run();
    model.sync_compared_runs();
    model.status = Status::Caption;
}

/// Returns the learner's own run, position and view, if they have been set aside to show an example of faults
/// that the program survived.
pub(crate) fn replaced(model: &Model) -> Option<(&RunSpec, Position, &View)> {
    Subject::of(model).own_program()?;
    let before = model.lesson.interrupted()?;
    let is_survived = model.session.is_run_of(&before.by) && model.counterexample().is_none();
    is_survived.then_some((&before.run, before.at, &before.view))
}

/// Returns the caption for the end of a run whose faults the program survived.
pub(crate) fn caption(model: &Model) -> Option<Caption> {
    if replaced(model).is_none() || model.view.selection != Selection::Nothing || !has_held(model) {
        return None;
    }
    Some(Caption { text: say!("stormy.search", faults = faults(model.trace())?), is_failure: false })
}

/// Summarises a trace's faults, such as `3 lost messages and a crash`. Returns `None` if there are none.
pub(crate) fn faults(trace: &Trace) -> Option<String> {
    let FaultCounts { lost, doubled, delayed, cuts, crashes, pauses, jumps } = FaultCounts::of(trace);
    let kinds = [
        (lost, say!("stormy.loss"), say!("stormy.losses", n = lost)),
        (doubled, say!("stormy.copy"), say!("stormy.copies", n = doubled)),
        (delayed, say!("stormy.delay"), say!("stormy.delays", n = delayed)),
        (cuts, say!("stormy.cut"), say!("stormy.cuts", n = cuts)),
        (crashes, say!("stormy.crash"), say!("stormy.crashes", n = crashes)),
        (pauses, say!("stormy.pause"), say!("stormy.pauses", n = pauses)),
        (jumps, say!("stormy.jump"), say!("stormy.jumps", n = jumps)),
    ];
    let struck = kinds.iter().filter(|(count, ..)| *count > 0);
    let words: Vec<&str> =
        struck.map(|(count, one, many)| if *count == 1 { *one } else { many.as_str() }).collect();
    (!words.is_empty()).then(|| titles::listed(&words))
}

/// Returns whether the sandbox's program has passed: its run ended without a failure, it has an assertion,
/// and none of its tests fails.
pub fn has_held(model: &Model) -> bool {
    Subject::of(model).own_program().is_some()
        && model.workload().is_none()
        && model.session.is_over()
        && sandbox::failure(model.engine()).is_none()
        && {
            let review = sandbox::Review::of(model.session.spec());
            !review.lacks_assertion && review.failed_tests.is_empty()
        }
}
