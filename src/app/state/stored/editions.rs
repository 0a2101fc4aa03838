//! Editions (released versions) of lessons. An edition is identified by its tasks' IDs and correct answers,
//! regardless of wording, language or order.
//!
//! `editions.txt` lists the steps of every edition. `www/editions` keeps only the newest file that has each
//! removed task, and it is loaded only for grading.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use crc::{CRC_32_ISO_HDLC, Crc, NoTable};
use lightcone_course::lesson::{self, Lesson, ShownRun, Step, StepIds, Until, retired};

use crate::state::stored::task::Task;

/// The commit hashes of the releases that have editions, oldest first. The very first release awarded no points,
/// and so is not listed. Nor is a release that left the steps of all lessons unchanged.
pub const RELEASES: [&str; 9] = [
    "a87a7fd8", "9f2a4489", "448f7403", "d223fa9d", "9f7210a0", "2acc4a78", "60d23731", "e12f675f",
    "684979f7",
];

/// The version number of each entry in `RELEASES`, for display. Files and tables use the hashes.
pub const VERSIONS: [&str; RELEASES.len()] = ["0.2", "0.3", "0.4", "0.5", "0.6", "0.7", "0.8", "0.9", "0.10"];

/// One line per released lesson, with the release's hash, the lesson's ID and its [`step_words`].
const INDEX: &str = include_str!("editions.txt");

/// The version of a built-in lesson in one release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Edition {
    /// The index of the edition's release in [`RELEASES`].
    pub(crate) release: usize,
    lesson: &'static str,
    steps: &'static str,
}

impl Edition {
    /// Returns the released versions (editions) of a lesson, newest first.
    pub(crate) fn all(lesson: &str) -> impl Iterator<Item = Self> {
        static ALL: LazyLock<Vec<Edition>> =
            LazyLock::new(|| INDEX.lines().rev().filter_map(Edition::parse).collect());
        ALL.iter().copied().filter(move |edition| edition.lesson == lesson)
    }

    fn parse(line: &'static str) -> Option<Self> {
        let (release, rest) = line.split_once(' ')?;
        let (lesson, steps) = rest.split_once(' ')?;
        Some(Self { release: RELEASES.iter().position(|known| *known == release)?, lesson, steps })
    }

    pub(crate) fn of_release(release: usize, lesson: &str) -> Option<Self> {
        Self::all(lesson).find(|edition| edition.release == release)
    }

    /// Returns the edition whose file grades work on the removed task `id`: the newest that has the task or its
    /// replacement.
    pub(crate) fn archive_of(lesson: &str, id: &str) -> Option<Self> {
        Self::all(lesson).find(|edition| edition.tasks().any(|(own, _)| stands_for(lesson, own, id)))
    }

    /// Returns the path of the edition's lesson file, relative to `www` or the page. The file exists only for
    /// the results of [`Self::archive_of`].
    pub(crate) fn file(self) -> String {
        ["editions/", RELEASES[self.release], "/", self.lesson, ".md"].concat()
    }

    /// Returns the step IDs of this version of the lesson.
    pub(crate) fn steps(self) -> impl Iterator<Item = &'static str> {
        self.steps.split(' ').filter_map(|word| word.split('=').next())
    }

    /// Returns each task's ID, with the 0-based index of the correct answer if the task is a question.
    pub(crate) fn tasks(self) -> impl Iterator<Item = (&'static str, Option<usize>)> {
        let tasks = self.steps.split(' ').filter_map(|word| word.split_once('='));
        tasks.map(|(id, right)| (id, right.parse::<usize>().ok().and_then(|nth| nth.checked_sub(1))))
    }

    pub(crate) fn fingerprint(self) -> String {
        fingerprint(self.steps)
    }
}

/// Returns whether the task `own` is the task `id` of `lesson`, or replaced it.
pub(crate) fn stands_for(lesson: &str, own: &str, id: &str) -> bool {
    own == id || retired::replaced_by(lesson, own).is_some_and(|goal| goal.id == id)
}

/// Returns the paths of the archived files that grade the tasks which `lesson` has lost.
pub fn archived_files(lesson: &str, ids: &StepIds) -> BTreeSet<String> {
    let removed = Edition::all(lesson).flat_map(Edition::tasks).filter(|(id, _)| ids.place(id).is_none());
    removed.filter_map(|(id, _)| Edition::archive_of(lesson, id)).map(Edition::file).collect()
}

/// Returns the steps of `lesson` in `release`, in the form of [`step_words`].
pub fn released_steps(release: &str, lesson: &str) -> Option<&'static str> {
    Some(Edition::all(lesson).find(|edition| RELEASES[edition.release] == release)?.steps)
}

/// Summarises a lesson with one token per step: `ID=2` for a question whose second answer is correct,
/// `ID=goal` for a goal, or `ID` for an ungraded step.
pub fn step_words(lesson: &Lesson) -> String {
    let word =
        |step @ Step { id, .. }: &Step| match step.text.choices.iter().position(|choice| choice.is_right) {
            Some(right) => format!("{id}={}", right + 1),
            None if Task::of(step).is_some() => format!("{id}=goal"),
            None => id.clone(),
        };
    lesson.steps.iter().map(word).collect::<Vec<_>>().join(" ")
}

/// Hashes the graded steps in the output of [`step_words`]. Hand-ins store the result, so the formula must
/// not change.
pub fn fingerprint(steps: &str) -> String {
    checksum(&mut steps.split(' ').filter(|word| word.contains('=')).map(str::to_owned))
}

/// Hashes the configuration of a lesson's hands-on tasks (goals). The hash is appended to the fingerprint of
/// a teacher's own lesson, because a teacher may change a task without changing its ID.
pub(crate) fn fingerprint_of_goals(lesson: &Lesson) -> String {
    let goals = lesson.steps.iter().filter(|step| Task::of(step) == Some(Task::Goal));
    checksum(&mut goals.filter_map(|step| match &step.task {
        lesson::Task::Problem(spec) => Some(format!("{} {}", step.id, spec.identity())),
        lesson::Task::Puzzle(spec) => Some(format!("{} {}", step.id, spec.identity())),
        _ => Some(set_up(step, step.run.as_ref()?)),
    }))
}

/// Returns whether two lesson fingerprints match. A fingerprint has parts separated by `-`, and any extra
/// parts of the longer one are ignored.
pub(crate) fn is_same(one: &str, other: &str) -> bool {
    one.split('-').zip(other.split('-')).all(|(one, other)| one == other)
}

fn set_up(step: &Step, goal: &ShownRun) -> String {
    let scene = lightcone_course::protocols::first_scene_id(goal.spec.scene.id);
    let mut text = format!("{} {scene} {} ", step.id, goal.spec.seed.0);
    if let Some(challenge) = step.task.challenge() {
        return text + challenge.workload.name;
    }
    text.extend(goal.spec.settings().assume.iter().map(|(name, is_held)| format!("{name}={is_held} ")));
    text.extend(goal.spec.settings().dials.iter().map(|(name, value)| format!("{name}={value} ")));
    if let Some(task) = step.task.protocol() {
        text.extend(
            (!goal.spec.tape.actions().is_empty())
                .then(|| crate::state::stored::evidence::of_tape(&goal.spec.tape)),
        );
        text.extend(task.kinds.iter().map(|kind| kind.id()).chain(task.unlocked.iter().copied()));
        text.extend(
            task.has_menus.then_some(" menus").into_iter().chain(task.needs_strike.then_some(" strike")),
        );
        return format!("{text} {} {} {}", task.property, task.objective as u8, task.target);
    }
    text + &match &goal.until {
        Until::Claim { claim, holds } => format!("{claim}={holds}"),
        Until::Event(event) => format!("{}={}", event.label, event.nth.unwrap_or(0)),
        Until::Time(time) => time.0.to_string(),
        Until::End => String::new(),
    }
}

/// Sums the CRCs of `items`, so that the result does not depend on their order.
fn checksum(items: &mut dyn Iterator<Item = String>) -> String {
    let crc = Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC);
    format!("{:08x}", items.fold(0_u32, |sum, item| sum.wrapping_add(crc.checksum(item.as_bytes()))))
}
