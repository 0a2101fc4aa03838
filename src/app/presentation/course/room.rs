//! Printed exams for the classroom: their problems, and the text format in which they are saved.

mod edition;

use lightcone_analysis::practice::{Answer, Kind, Problem, Size, Task};
use lightcone_course::lesson::Lesson;
use lightcone_words::say;

pub use self::edition::EndingEdition;
use crate::logic::screens::practice::{Address, graded_seed};
use crate::presentation::lesson::paper::variants::NAMES;
use crate::presentation::lesson::paper::{self, Print, PrintedStep};

/// The key on the first line of an exam file, whose value is the format version.
const MARK: &str = "lightcone-exam";
const VERSION: &str = "1";

/// The last line of an exam file. Without it, a truncated file would parse as a shorter exam.
const END: &str = "end";

/// Maximum number of points for one problem.
pub const MAX_POINTS: u32 = 100;

/// Number of multiple-choice questions that an exam can take from the course module's final lesson.
pub const QUESTIONS: usize = 5;

/// The value of an exam file's `rules` key that means the printed sheets do not explain how to solve the
/// problems.
const OMITTED: &str = "omitted";

/// A printed exam with one problem of each selected kind, in several variants.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RoomExam {
    /// The heading of the exam sheets.
    pub title: String,
    /// The size of the problems.
    pub size: Size,
    /// Each problem's kind and points.
    pub problems: Vec<(Kind, u32)>,
    /// The points per question from the module's final lesson, or `None` if the exam does not include those
    /// questions.
    pub question_points: Option<u32>,
    /// Whether the sheets omit the rule for solving each problem.
    pub omits_rules: bool,
    /// An independent random seed for each variant, so that one variant reveals nothing about another.
    pub seeds: Vec<u64>,
    /// The version of the final lesson from which the multiple-choice questions come. `None` if the exam has
    /// no such questions, is a draft, or was saved by release 0.8.
    pub edition: Option<EndingEdition>,
}

impl RoomExam {
    /// Returns whether `text` starts like an exam file.
    pub fn recognises(text: &str) -> bool {
        text.trim_start().starts_with(MARK)
    }

    /// Serialises the exam as text.
    pub fn write(&self) -> String {
        let line = |key: &str, value: &str| [key, ": ", value, "\n"].concat();
        let mut text = [
            line(MARK, VERSION),
            line("title", &self.title.replace(char::is_control, " ")),
            line("size", self.size.id()),
        ]
        .concat();
        text.extend(self.problems.iter().map(|(kind, points)| line(kind.id(), &points.to_string())));
        text.extend(self.question_points.map(|points| line("questions", &points.to_string())));
        text.extend(self.edition.map(|edition| line("edition", &edition.to_string())));
        text.extend(self.omits_rules.then(|| line("rules", OMITTED)));
        text.extend(self.seeds.iter().map(|seed| line("seed", &format!("{seed:016x}"))));
        text + END + "\n"
    }

    /// Parses an exam file.
    ///
    /// # Errors
    /// Returns a message that names the invalid line, or says that the file is incomplete.
    pub fn read(text: &str) -> Result<Self, String> {
        let incomplete = || say!("room.incomplete").to_owned();
        let body = text.trim_end().strip_suffix(END).ok_or_else(incomplete)?;
        let (mut exam, mut seen) = (Self::default(), Vec::new());
        for (index, found) in body.lines().enumerate().filter(|(_, it)| !it.trim().is_empty()) {
            let (key, value) = found.split_once(':').unwrap_or((found, ""));
            let key = key.trim();
            if key != "seed" && seen.contains(&key) || exam.take(key, value.trim()).is_none() {
                return Err(say!("room.bad-line", line = index + 1, found));
            }
            seen.push(key);
        }
        let is_whole = [MARK, "title", "size", "seed"].iter().all(|key| seen.contains(key));
        if is_whole && exam.tasks() > 0 { Ok(exam) } else { Err(incomplete()) }
    }

    fn take(&mut self, key: &str, value: &str) -> Option<()> {
        let points = || value.parse::<u32>().ok().filter(|it| (1..=MAX_POINTS).contains(it));
        match key {
            MARK if value == VERSION => {}
            "title" => value.clone_into(&mut self.title),
            "size" => self.size = Size::named(value)?,
            "seed" if value.len() == 16 && self.seeds.len() < NAMES.len() => {
                self.seeds.push(u64::from_str_radix(value, 16).ok()?);
            }
            "rules" if value == OMITTED => self.omits_rules = true,
            "questions" => self.question_points = Some(points()?),
            "edition" => self.edition = Some(EndingEdition::parse(value)?),
            _ => self.problems.push((Kind::named(key)?, points()?)),
        }
        Some(())
    }

    /// Returns the version of the final lesson that supplies the exam's multiple-choice questions, or `None`
    /// if it has no such questions.
    pub fn ending_edition(&self) -> Option<EndingEdition> {
        self.question_points.map(|_| self.edition.unwrap_or(EndingEdition::FIRST))
    }

    /// Returns the total number of problems and questions.
    pub fn tasks(&self) -> usize {
        self.problems.len() + self.question_points.map_or(0, |_| QUESTIONS)
    }

    /// Returns the total points of all problems and questions.
    pub fn points(&self) -> u32 {
        let questions = QUESTIONS as u32 * self.question_points.unwrap_or(0);
        self.problems.iter().map(|(_, points)| points).sum::<u32>() + questions
    }

    /// Returns the address of the `kind` problem in the variant with this seed. Printed sheets depend on the
    /// result, so it must not change.
    pub fn address(&self, kind: Kind, seed: u64) -> Address {
        Address { kind, size: self.size, seed: graded_seed(kind, self.size, seed) }
    }
}

/// Returns a question from the final lesson, with its answers shuffled by `seed`. Printed sheets depend on
/// this order.
pub fn question(ending: &Lesson, index: usize, print: Print, seed: u64) -> Option<PrintedStep> {
    let mut step = paper::step_in_file_order(ending, index, print).filter(|step| !step.choices.is_empty())?;
    // Answers in a table cannot be shuffled, because its headings fix their positions.
    if step.matrix.is_none() {
        let mut digits = seed.rotate_right(12 * index as u32);
        for last in (1..step.choices.len()).rev() {
            let base = last as u64 + 1;
            step.choices.swap(last, (digits % base) as usize);
            digits /= base;
        }
    }
    Some(step)
}

/// Returns the conventions to print with `problem` on a sheet that does not explain how to solve it. They
/// ensure that the answer is still unique.
pub fn conventions(problem: &Problem) -> Option<&'static str> {
    let topic = if let Task::Construct(property) = problem.task { property.topic() } else { problem.kind() };
    Some(match topic {
        Kind::Lamport | Kind::Vector | Kind::Arrows => say!("room.given.clocks"),
        Kind::Cut => say!("room.given.cut"),
        Kind::Snapshot => say!("room.given.snapshot"),
        Kind::Delivery => say!("room.given.delivery"),
        Kind::Broadcast => say!("room.given.broadcast"),
        Kind::Holdback => say!("room.given.holdback"),
        Kind::History => say!("room.given.history"),
        Kind::RaftLogs => say!("room.given.raft-logs"),
        _ => return None,
    })
}

/// Describes all correct answers for manual grading, if the answer key shows only one of several.
pub fn accepted(problem: &Problem) -> Option<String> {
    let is_right = |answer: Answer| problem.mark(&answer).is_ok();
    match (&problem.task, problem.key()) {
        (_, Answer::History { holds: [_, Some(true), _], .. }) => Some(say!("room.any-order").to_owned()),
        (Task::History(all), Answer::History { holds, .. }) => {
            let reads = (0..all.len()).filter(|&it| is_right(Answer::History { holds, chosen: vec![it] }));
            Some(say!("room.reads", reads = Vec::from_iter(reads.map(|it| all[it].name())).join("; ")))
        }
        (_, Answer::Delivery { holds, pair }) if !pair.is_empty() => {
            let events = &problem.run.events;
            let pairs = (0..events.len()).flat_map(|second| (0..second).map(move |first| [first, second]));
            let right = pairs.filter(|pair| is_right(Answer::Delivery { holds, pair: pair.to_vec() }));
            let named = right.map(|pair| pair.map(|send| events[send].name.as_str()).join(", "));
            Some(say!("room.pairs", pairs = Vec::from_iter(named).join("; ")))
        }
        _ => None,
    }
}
