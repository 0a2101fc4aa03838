//! The runs that learners handed in for tasks on protocols.

use std::sync::Arc;

use lightcone_course::lesson::Step;
use lightcone_course::protocols::Protocol;
use lightcone_course::scenes::RunSpec;
use lightcone_words::say;

use crate::logic::hand_in::{Row, evidence};

/// A run that keeps to a task's rules, although it may miss the goal or exceed the target.
#[derive(Clone, Debug)]
pub struct TaskRun {
    pub(crate) protocol: Arc<Protocol>,
    pub(crate) spec: RunSpec,
    faults: usize,
    target: usize,
}

impl TaskRun {
    /// Reads the run that `evidence` records, if `step` is a task on a protocol.
    pub(crate) fn of(step: &Step, evidence: &str) -> Option<Self> {
        let task = step.task.protocol().filter(|_| evidence::kind(evidence) == evidence::RUN)?;
        let run = evidence::read(step.run.as_ref()?, evidence)?;
        // Any other run was forged, and may hold a program that the teacher should not be led to open.
        let faults = Some(task.faults(&run)).filter(|faults| faults.breach.is_none())?.count();
        Some(Self { protocol: Arc::clone(&task.protocol), spec: run, faults, target: task.target })
    }
}

impl Row {
    /// Returns each run that the learner handed in for a task on a protocol, with its description.
    pub fn task_runs(&self) -> Vec<(String, &TaskRun)> {
        let mut runs = Vec::new();
        for (task, run) in &self.runs {
            let title = self.titles.iter().find(|it| it.0 == *task).map_or(task, |it| &it.1);
            runs.push((say!("grade.task-run", task = title, n = run.faults, target = run.target), run));
        }
        runs
    }
}
