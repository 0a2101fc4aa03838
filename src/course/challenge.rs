//! Challenges: a sandbox text with `// workload: NAME` gets clients, and is judged by what they see.
//!
//! The clients and the checks are part of the scene `sandbox`, and the runs of a submission are a search. This module names
//! what other packages need of both.

pub use crate::explore::searcher::submission::{
    Failure, Outcome, Pass, Score, Submission, nth_run, outcome, passes, schedule, schedule_of, score, submit,
};
pub use crate::scenes::sandbox::workload::calls::Call;
pub use crate::scenes::sandbox::workload::referee::{
    Breach, BreachKind, Detail, calls, is_judged_in_full, judge,
};
pub use crate::scenes::sandbox::workload::{WORKLOADS, Workload};
