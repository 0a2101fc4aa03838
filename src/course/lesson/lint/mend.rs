//! Checks a lesson's reference fix (its `mend` block) and the offered alternatives in the same way as a
//! learner's fix.

use super::satisfies_step;
use crate::lesson::{Moment, Offer, Problem, Report, StagedLesson};
use crate::scenes::{RunSpec, sandbox};

/// Checks each step's reference fix and offered alternatives. `failure` must test a run's program under
/// random faults, and describe the first failure, if any.
pub fn lint_mends(staged: &StagedLesson, failure: &dyn Fn(&RunSpec) -> Option<String>, report: &mut Report) {
    for ((step, source), staging) in staged.lesson.steps.iter().zip(&staged.sources).zip(&staged.staging) {
        let Some((moment, own)) = step.moment.as_ref().and_then(|it| Some((it, it.own_mend()?))) else {
            continue;
        };
        let own_failure = failure(own);
        if let Some(what) = &own_failure {
            let text = format!(
                "this fix fails under random faults ({what}), so the `shows` facts alone judge the goal; \
                 correct the fix, or name the faults that it tolerates in `// faults:`"
            );
            report.add(Problem::warning(source.line("solved by"), text));
        }
        let survives =
            |run: &RunSpec| own_failure.is_some() || run.program() == own.program() || failure(run).is_none();
        for offer in &staging.offers {
            if let Some(why) = mistake(moment, offer, &survives) {
                report.add(Problem::error(offer.line, why));
            }
        }
    }
}

/// Returns an error message if an offered line of code does not compile, or is wrongly marked as correct or
/// incorrect.
fn mistake(moment: &Moment, offer: &Offer, survives: &dyn Fn(&RunSpec) -> bool) -> Option<String> {
    if let Err(mistake) = sandbox::check(&offer.program) {
        return Some(format!("with this line the program does not run: {}", mistake.what));
    }
    let passes =
        moment.run.rewritten(&offer.program).is_ok_and(|run| satisfies_step(moment, &run) && survives(&run));
    let why = if passes {
        "this line passes; mark it with `[x]`, or add a `shows` fact that it fails"
    } else {
        "this line does not pass; mark it with `[ ]`"
    };
    (passes != offer.is_right).then(|| why.to_owned())
}
