//! Converts the two formats of progress from before steps had IDs.
//!
//! The first release stored `BLOCK=CHOICE` for each prediction and `BLOCK.TASK` for each task. Its lessons had
//! blocks instead of steps, and a prediction is converted if a step still asks the same question.
//!
//! The second release stored step indices: `2/5 0! 1` gives the current step, the step count and the completed
//! steps, with `!` after a wrong answer.

use super::{Progress, Record, Way};

/// Maps a question from the app's first release to the current lesson, as zero-based
/// `(old section index, correct choice, current step index)`.
type Question = (usize, usize, usize);

/// The first release's lessons, as (scene ID, number of steps, questions that still exist).
const LESSONS: [(&str, usize, &[Question]); 19] = [
    ("addresses", 4, &[(1, 1, 0), (3, 1, 1)]),
    ("batch", 4, &[(1, 2, 0)]),
    ("calls", 5, &[(4, 1, 2)]),
    ("chaos-day", 5, &[(1, 2, 0)]),
    ("circuit", 5, &[(1, 2, 0), (4, 1, 1), (6, 1, 3)]),
    ("clock-sync", 8, &[(5, 2, 4)]),
    ("crossed-letters", 7, &[(1, 2, 0)]),
    ("delivery", 4, &[(1, 1, 0), (3, 1, 1)]),
    ("heartbeats", 5, &[(1, 2, 0), (3, 1, 1)]),
    ("herd", 4, &[(1, 1, 0), (3, 1, 1)]),
    ("last-write-wins", 5, &[(1, 1, 0), (4, 1, 2)]),
    ("local-and-remote", 5, &[(3, 1, 2)]),
    ("real-causes", 5, &[(1, 2, 0), (4, 2, 3)]),
    ("six-worlds", 5, &[(1, 2, 0)]),
    ("telemetry", 6, &[(6, 1, 3)]),
    ("thruster", 7, &[(1, 2, 0), (3, 2, 2)]),
    ("timeouts", 5, &[(1, 1, 0), (3, 1, 1)]),
    ("two-generals", 5, &[(2, 2, 2)]),
    ("versions", 4, &[(2, 2, 0), (3, 1, 1)]),
];

impl Progress {
    /// Converts a lesson's progress to a line for [`Progress::restore`], in which each step's ID is its number.
    /// Either old line may be empty, and malformed parts are ignored. Returns `None` if there is no progress.
    pub fn convert(lesson: &str, numbered: &str, first_release: &str) -> Option<String> {
        let mut way = read_numbered(numbered).unwrap_or_default();
        add_predictions(&mut way, lesson, first_release);
        let mut progress = Self::default();
        progress.ways.insert(lesson.to_owned(), way);
        let words = Vec::from_iter(progress.records(lesson).iter().map(Record::word));
        (!words.is_empty()).then(|| words.join(" "))
    }
}

fn read_numbered(line: &str) -> Option<Way> {
    let mut words = line.split_whitespace();
    let (at, steps) = words.next()?.split_once('/')?;
    let mut way = Way { at: at.parse().ok()?, steps: steps.parse().ok()?, ..Way::default() };
    for word in words {
        // The chosen answer may follow a `=`, which does not say whether it was correct.
        let Some(step) = word.split(['=', '!']).next().and_then(|step| step.parse().ok()) else { continue };
        way.done.insert(step);
        if word.ends_with('!') {
            way.missed.insert(step);
        }
    }
    Some(way)
}

/// Adds the first release's answers to `way`. Steps that are already completed keep their answers.
fn add_predictions(way: &mut Way, lesson: &str, line: &str) {
    let Some((_, steps, questions)) = LESSONS.iter().find(|(id, _, _)| *id == lesson) else { return };
    let prediction = |word: &str| {
        let (block, choice) = word.split_once('=')?;
        Some((block.parse::<usize>().ok()?, choice.parse::<usize>().ok()?))
    };
    for (block, choice) in line.split_whitespace().filter_map(prediction) {
        let Some(&(_, right, step)) = questions.iter().find(|it| it.0 == block) else { continue };
        if way.steps == 0 {
            way.steps = *steps;
        }
        if way.done.insert(step) && choice != right {
            way.missed.insert(step);
        }
    }
}
