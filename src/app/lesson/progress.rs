//! How far a learner has come: which steps of which lessons are done, and what was answered. It outlives the visit as a
//! short line for each lesson, which names the steps by their ids.

mod evidence;
mod first_answers;
mod first_release;
mod origin;
mod records;

use std::collections::{BTreeMap, BTreeSet};

use records::Record;

/// In a lesson's line, the word before the retired steps.
const RETIRED: &str = "|";

/// In a lesson's line, what precedes the release in which the work began.
const ORIGIN: &str = " @";

/// How far a learner has come in all lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    ways: BTreeMap<String, Way>,
    /// The ids of the steps that a way counts by place. Without them its places are released step numbers.
    ids: BTreeMap<String, Vec<String>>,
    /// The done steps that a lesson no longer has: the id of each, and whether its answer was wrong.
    retired: BTreeMap<String, Vec<(String, bool)>>,
    /// What the learner did, by `LESSON/STEP`.
    evidence: BTreeMap<String, String>,
    /// The first answers, by the same keys.
    first_answers: BTreeMap<String, String>,
    /// The release in which the work on a lesson began, where its steps no longer tell.
    origins: BTreeMap<String, usize>,
}

/// How far a learner has come in one lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Way {
    /// The step that was shown last.
    pub at: usize,
    /// How many steps there are; 0 before the lesson was begun.
    pub steps: usize,
    /// The steps that are done.
    pub done: BTreeSet<usize>,
    /// Those of them whose last answer was wrong.
    pub missed: BTreeSet<usize>,
}

impl Way {
    /// Whether all steps are done and no answer is wrong any more.
    pub fn is_passed(&self) -> bool {
        self.is_done() && self.missed.is_empty()
    }

    /// Whether all steps are done.
    pub fn is_done(&self) -> bool {
        self.steps > 0 && self.done.len() >= self.steps
    }
}

impl Progress {
    /// How far the lesson about this scene is.
    pub fn way(&self, scene: &str) -> Way {
        self.ways.get(scene).cloned().unwrap_or_default()
    }

    /// A lesson with so many steps is begun, or taken up. Where it has become shorter, what is gone is forgotten.
    pub fn begin(&mut self, scene: &str, steps: usize) {
        let way = self.ways.entry(scene.to_owned()).or_default();
        way.steps = steps;
        way.done.retain(|step| *step < steps);
        way.missed.retain(|step| *step < steps);
    }

    /// A lesson's line: the id of each step, with `>` before the one that was shown last, and behind it `+` if it is done or
    /// `!` if its answer was wrong. Retired steps follow a `|`. `None` until the lesson is begun.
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

    /// Takes up a line that [`Progress::store`] wrote.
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

    /// This step is shown.
    pub fn at(&mut self, scene: &str, step: usize) {
        self.ways.entry(scene.to_owned()).or_default().at = step;
    }

    /// A step is done; whether its answer was right, if it asked for one. The last answer counts.
    pub fn done(&mut self, scene: &str, step: usize, is_right: Option<bool>) {
        let way = self.ways.entry(scene.to_owned()).or_default();
        way.done.insert(step);
        match is_right {
            Some(true) => way.missed.remove(&step),
            Some(false) => way.missed.insert(step),
            None => false,
        };
    }

    /// A lesson's line by places, as it was stored before steps had ids: where the learner is, how many steps there are, and
    /// each step that is done, with a sign if its answer was wrong.
    pub fn write(&self, scene: &str) -> String {
        let way = self.way(scene);
        let step = |step: &usize| format!(" {step}{}", if way.missed.contains(step) { "!" } else { "" });
        format!("{}/{}{}", way.at, way.steps, way.done.iter().map(step).collect::<String>())
    }

    /// Takes up a line by places. What makes no sense is left out.
    pub fn read(&mut self, scene: &str, line: &str) {
        let mut words = line.split_whitespace();
        let place = words.next().and_then(|word| word.split_once('/'));
        let Some((at, steps)) = place.and_then(|(at, steps)| Some((at.parse().ok()?, steps.parse().ok()?)))
        else {
            return;
        };
        let mut way = Way { at, steps, ..Way::default() };
        for word in words {
            // Earlier pages wrote the answer behind a `=`, and not whether it was right.
            let step = word.split(['=', '!']).next().and_then(|step| step.parse().ok());
            let Some(step) = step.filter(|step| *step < steps) else { continue };
            way.done.insert(step);
            if word.ends_with('!') {
                way.missed.insert(step);
            }
        }
        self.ways.insert(scene.to_owned(), way);
        self.ids.remove(scene);
        self.retired.remove(scene);
        self.origins.remove(scene);
    }
}

#[cfg(test)]
mod tests {
    use lightcone_course::lesson::StepIds;

    use super::*;

    #[test]
    fn progress_outlives_a_visit() {
        let mut progress = Progress::default();
        progress.begin("thruster", 5);
        progress.done("thruster", 0, Some(true));
        progress.done("thruster", 0, Some(false));
        progress.done("thruster", 1, None);
        progress.at("thruster", 2);
        let line = progress.write("thruster");
        assert_eq!(line, "2/5 0! 1");
        let mut again = Progress::default();
        again.read("thruster", &line);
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
        lightcone_course::lesson::StagedLesson::parse("t", &format!("# T\n{steps}"), scene)
            .expect("a lesson")
            .ids
    }

    #[test]
    fn progress_follows_steps_that_were_moved_added_and_deleted() {
        let mut progress = Progress::default();
        // Released: silence retry keys key-window write-order absolute summary.
        progress.read("thruster", "3/7 0! 1 2");
        assert_eq!(progress.store("thruster"), None);
        progress.follow("thruster", &thruster("tap silence keys evict summary"));
        let line = progress.store("thruster").expect("it is begun");
        assert_eq!(line, "tap silence! keys+ >evict summary | retry+");
        let mut again = Progress::default();
        again.restore("thruster", &line);
        assert_eq!(again, progress);
        again.follow("thruster", &thruster("evict keys retry"));
        assert_eq!(again.store("thruster").as_deref(), Some(">evict keys+ retry+ | silence!"));
    }

    #[test]
    fn a_new_learner_begins_at_the_first_step_whichever_was_released_first() {
        let mut progress = Progress::default();
        progress.follow("thruster", &thruster("tap silence"));
        assert_eq!(progress.store("thruster").as_deref(), Some(">tap silence"));
    }

    #[test]
    fn a_line_that_makes_no_sense_is_no_progress() {
        for line in ["", "1=2 3.0", "x/5", "9"] {
            let mut progress = Progress::default();
            progress.read("a", line);
            assert_eq!(progress, Progress::default(), "{line}");
        }
        let mut progress = Progress::default();
        progress.read("a", "1/3 7 x 2=x 1=1");
        assert_eq!(progress.write("a"), "1/3 1 2");
    }
}
