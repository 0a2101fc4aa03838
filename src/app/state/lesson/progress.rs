//! A learner's progress: the completed steps of each lesson, and the answers given. It is persisted as one
//! short line per lesson, which refers to steps by ID.

mod counted;
mod evidence;
mod first_answers;
mod old_formats;
mod origin;
mod records;

use std::collections::{BTreeMap, BTreeSet};

use records::Record;

/// In a lesson's serialised progress, the separator before the steps that have been removed from the lesson.
const RETIRED: &str = "|";

/// In a lesson's serialised progress, the prefix of the app release in which the learner started the lesson.
const ORIGIN: &str = " @";

/// A learner's progress in all lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    ways: BTreeMap<String, Way>,
    /// The step IDs of each lesson, in step order. Progress from before steps had IDs uses their numbers,
    /// which refer to the lesson as it was released.
    ids: BTreeMap<String, Vec<String>>,
    /// Completed steps that have since been removed from each lesson, as (step ID, whether the answer was
    /// wrong).
    retired: BTreeMap<String, Vec<(String, bool)>>,
    /// The grading evidence of each step, keyed by `LESSON/STEP`.
    evidence: BTreeMap<String, String>,
    /// The first answer given to each question, keyed by `LESSON/STEP`.
    first_answers: BTreeMap<String, String>,
    /// The index of the app release in which the learner started each lesson. Present only where it cannot be
    /// inferred from the stored step IDs.
    origins: BTreeMap<String, usize>,
}

/// The learner's progress through one lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Way {
    /// The index of the most recently shown step.
    pub at: usize,
    /// The number of steps in the lesson, or 0 if it has not been started.
    pub steps: usize,
    /// The indices of the completed steps.
    pub done: BTreeSet<usize>,
    /// The indices of the completed steps whose most recent answer was wrong.
    pub missed: BTreeSet<usize>,
}

impl Way {
    /// Returns whether all steps are completed and no wrong answers remain.
    pub fn is_passed(&self) -> bool {
        self.is_done() && self.missed.is_empty()
    }

    /// Returns whether all steps are completed.
    pub fn is_done(&self) -> bool {
        self.steps > 0 && self.done.len() >= self.steps
    }
}

impl Progress {
    /// Returns the progress in the lesson whose ID is `scene`.
    pub fn way(&self, scene: &str) -> Way {
        self.ways.get(scene).cloned().unwrap_or_default()
    }

    /// Starts or resumes a lesson with `steps` steps. Progress in steps beyond that count is discarded.
    pub fn begin(&mut self, scene: &str, steps: usize) {
        let way = self.ways.entry(scene.to_owned()).or_default();
        way.steps = steps;
        way.done.retain(|step| *step < steps);
        way.missed.retain(|step| *step < steps);
    }

    /// Serialises a lesson's progress as one line, or returns `None` if the lesson has not been started.
    ///
    /// The line lists the step IDs. A leading `>` marks the most recently shown step, a trailing `+` a
    /// completed step, and a trailing `!` a wrong answer. Retired steps follow a `|`.
    pub fn store(&self, scene: &str) -> Option<String> {
        self.ids.get(scene)?;
        let records = self.records(scene);
        let mut words: Vec<String> = records.iter().map(Record::word).collect();
        if let Some(first) = records.iter().position(|record| record.is_retired) {
            words.insert(first, RETIRED.to_owned());
        }
        let mut line = words.join(" ");
        line.extend(self.stored_origin(scene).into_iter().flat_map(|release| [ORIGIN, release]));
        Some(line)
    }

    /// Returns `line` with the steps added that are completed or corrected in `stored`, so that a tab with older progress does not
    /// erase another tab's results. Both are lines written by [`Progress::store`].
    pub fn keep_completed(line: &str, stored: &str) -> String {
        let stored = Vec::from_iter(
            stored
                .split_whitespace()
                .take_while(|word| *word != RETIRED)
                .map(|word| Record::read(word, false)),
        );
        let merged = |word: &str| {
            let own = Record::read(word, false);
            let is_better = |it: &Record| it.is_done && (!own.is_done || own.is_missed && !it.is_missed);
            match stored.iter().find(|it| it.id == own.id && is_better(it)) {
                Some(done) => Record { is_done: true, is_missed: done.is_missed, ..own }.word(),
                None => word.to_owned(),
            }
        };
        Vec::from_iter(line.split(' ').map(merged)).join(" ")
    }

    /// Restores a lesson's progress from a line written by [`Progress::store`].
    pub fn restore(&mut self, scene: &str, line: &str) {
        let (line, release) = line.split_once(ORIGIN).unwrap_or((line, ""));
        self.set_stored_origin(scene, release);
        let (steps, retired) = line.split_once(RETIRED).unwrap_or((line, ""));
        let steps = steps.split_whitespace().map(|word| Record::read(word, false));
        self.set_records(
            scene,
            steps.chain(retired.split_whitespace().map(|word| Record::read(word, true))).collect(),
        );
    }

    /// Records `step` as the lesson's most recently shown step.
    pub fn at(&mut self, scene: &str, step: usize) {
        self.ways.entry(scene.to_owned()).or_default().at = step;
    }

    /// Marks a step as completed. `is_right` is whether the answer was correct, or `None` if the step has no
    /// question. This replaces the step's earlier result.
    pub fn done(&mut self, scene: &str, step: usize, is_right: Option<bool>) {
        let way = self.ways.entry(scene.to_owned()).or_default();
        way.done.insert(step);
        match is_right {
            Some(true) => way.missed.remove(&step),
            Some(false) => way.missed.insert(step),
            None => false,
        };
    }
}

#[cfg(test)]
mod tests {
    use lightcone_course::lesson::StepIds;

    use super::*;

    #[test]
    fn progress_round_trips_through_a_line_of_text() {
        let mut progress = Progress::default();
        progress.restore("thruster", ">a b c d e");
        progress.done("thruster", 0, Some(true));
        progress.done("thruster", 0, Some(false));
        progress.done("thruster", 1, None);
        progress.at("thruster", 2);
        let line = progress.store("thruster").expect("it is begun");
        assert_eq!(line, "a! b+ >c d e");
        let mut again = Progress::default();
        again.restore("thruster", &line);
        assert_eq!(again, progress);
        assert!(!again.way("thruster").is_done() && again.way("elsewhere").steps == 0);
        (2..5).for_each(|step| again.done("thruster", step, None));
        let is_passed = |progress: &Progress| progress.way("thruster").is_passed();
        assert!(again.way("thruster").is_done() && !is_passed(&again));
        again.done("thruster", 0, Some(true));
        assert!(is_passed(&again));
    }

    fn thruster(ids: &str) -> StepIds {
        let steps: String = ids.split(' ').flat_map(|id| ["\n## Step {#", id, "}\n"]).collect();
        let scene = lightcone_course::scenes::find("thruster").expect("a scene");
        lightcone_course::lesson::Lesson::parse("t", &format!("# T\n{steps}"), scene).expect("a lesson").ids
    }

    #[test]
    fn saved_progress_is_preserved_when_the_steps_of_a_lesson_change() {
        let mut progress = Progress::default();
        // The released steps were: silence retry keys key-window write-order absolute summary.
        progress.restore("thruster", "1! 2+ 3+ >4 5 6 7");
        progress.migrate("thruster", &thruster("tap silence keys evict summary"));
        let line = progress.store("thruster").expect("it is begun");
        assert_eq!(line, "tap silence! keys+ >evict summary | retry+");
        let mut again = Progress::default();
        again.restore("thruster", &line);
        assert_eq!(again, progress);
        again.migrate("thruster", &thruster("evict keys retry"));
        assert_eq!(again.store("thruster").as_deref(), Some(">evict keys+ retry+ | silence!"));
    }

    #[test]
    fn new_learner_starts_at_the_first_step_after_steps_are_reordered() {
        let mut progress = Progress::default();
        progress.migrate("thruster", &thruster("tap silence"));
        assert_eq!(progress.store("thruster").as_deref(), Some(">tap silence"));
    }
}
