//! Decides which steps of a lesson count as done, and which one the learner should do next. The step bar, the course
//! map and *Continue* all use these rules, which need no lesson file.

use super::evidence::Rank;
use super::{Progress, Record, Way};

/// The ID of a lesson's closing step, which has no task.
const SUMMARY: &str = "summary";

impl Progress {
    /// Returns whether a step counts as done. Having worked on it is not enough: an uncorrected wrong answer, a viewed
    /// solution and a change that the step does not offer all earn nothing.
    fn is_counted(&self, lesson: &str, step: &Record) -> bool {
        step.is_done && matches!(self.rank(lesson, step), Rank::Done | Rank::Solved | Rank::Proved)
    }

    /// Returns the progress in a lesson with only the steps that count as done.
    #[doc(hidden)]
    pub fn counted_way(&self, lesson: &str) -> Way {
        let mut way = self.credited_way(lesson);
        if way == self.way(lesson) {
            let records = self.records(lesson);
            way.done.retain(|index| records.get(*index).is_some_and(|step| self.is_counted(lesson, step)));
        }
        way
    }

    /// Returns how many of a lesson's steps count as done, and how many there are. Neither includes the summary.
    pub fn count_without_summary(&self, lesson: &str) -> (usize, usize) {
        let (way, summary) =
            (self.counted_way(lesson), self.steps(lesson).iter().position(|id| id == SUMMARY));
        let done = way.done.iter().filter(|index| Some(**index) != summary).count();
        (done, way.steps.saturating_sub(usize::from(summary.is_some())))
    }

    /// Returns whether the learner has reached the end of a lesson, possibly by skipping tasks.
    pub(crate) fn has_ended(&self, lesson: &str) -> bool {
        let last = self.records(lesson).into_iter().rfind(|step| !step.is_retired);
        self.way(lesson).is_done()
            || last.is_some_and(|step| step.is_done && (step.is_current || step.id == SUMMARY))
    }

    /// Returns the index of a step whose task is still open: the first from where the learner left the lesson, or else
    /// the first that they passed over. A task whose solution was shown is not open.
    pub(crate) fn open_task(&self, lesson: &str) -> Option<usize> {
        let is_of_earlier_edition = self.origins.contains_key(lesson) || self.retired.contains_key(lesson);
        if is_of_earlier_edition && self.has_ended(lesson) {
            // The score in that edition counts, so the tasks that were added since are not owed.
            return None;
        }
        let (way, records) = (self.way(lesson), self.records(lesson));
        let is_open = |step: &Record| {
            step.id != SUMMARY && !self.is_counted(lesson, step) && self.rank(lesson, step) != Rank::Shown
        };
        let steps = way.steps.min(records.len());
        (way.at..steps).chain(0..steps).find(|index| is_open(&records[*index]))
    }

    /// Returns the index of the step at which to open a lesson: its open task, its end if that has yet to be reached, or
    /// the first step that does not count. Returns `None` if the lesson is unstarted or all steps count.
    pub(crate) fn step_to_open(&self, lesson: &str) -> Option<usize> {
        let steps = Vec::from_iter(self.records(lesson).into_iter().filter(|step| !step.is_retired));
        match self.open_task(lesson) {
            None if self.has_ended(lesson) => steps.iter().position(|step| !self.is_counted(lesson, step)),
            None => steps.len().checked_sub(1),
            open => open,
        }
    }
}
