//! Warns of a `mend` block that fails the search by which learners' mends are judged.

use crate::lesson::{Problem, Report, StagedLesson};
use crate::scenes::RunSpec;

/// `failure` searches the run of a lesson's own mend, and says what goes wrong in the first run that fails.
pub fn lint_mends(staged: &StagedLesson, failure: &dyn Fn(&RunSpec) -> Option<String>, report: &mut Report) {
    for (step, source) in staged.lesson.steps.iter().zip(&staged.sources) {
        if let Some(what) = step.moment.as_ref().and_then(|moment| failure(moment.own_mend()?)) {
            let text = format!(
                "this fix fails under random faults ({what}), so the `shows` facts alone judge the goal; \
                 correct the fix, or name the faults that it tolerates in `// faults:`"
            );
            report.add(Problem::warning(source.line("solved by"), text));
        }
    }
}
