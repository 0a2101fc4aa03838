//! The built-in path in its parts, as `next.txt` lists them, and the module's outcomes.

use lightcone_course::lesson::StagedLesson;
use lightcone_course::lesson::syllabus::single_puzzles::SinglePuzzle;
use lightcone_course::lesson::syllabus::{self, Recap};
use lightcone_words::{english, say};

use super::Thing;
use crate::{Progress, titles};

const PATH: &str = include_str!("../next.txt");

const PROJECT: &str = "project";
const FURTHER: &str = "further";

/// Estimates in minutes, for what has no entry in the syllabus.
const DARE_MINUTES: usize = 1;
const PROBLEM_MINUTES: usize = 4;
const LAB_MINUTES: usize = 15;

/// One of the module's three parts, its project, or *Going further*.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PathPart {
    /// Its id. That of a numbered part is the id of its part of the syllabus.
    pub id: &'static str,
    /// The lesson and the step of its incident.
    pub incident: Option<(&'static str, &'static str)>,
    /// What it holds, in order.
    pub things: Vec<Thing>,
}

/// What a learner can do after the module.
#[derive(Debug)]
pub struct Outcome {
    /// The outcome in English.
    pub says: &'static str,
    /// The step of the ending that tests it.
    pub question: &'static str,
    /// The lesson that teaches it.
    pub lesson: &'static str,
    /// The step there to revisit after a wrong answer.
    pub step: &'static str,
}

/// The module's outcomes.
pub static OUTCOMES: [Outcome; 5] = [
    Outcome { says: english!("ability.code"), question: "fallacy", lesson: "code-review", step: "unwrap" },
    Outcome {
        says: english!("ability.clock"),
        question: "clock",
        lesson: "stopwatch",
        step: "type-for-timeout",
    },
    Outcome { says: english!("ability.order"), question: "stamps", lesson: "clock-sync", step: "vector" },
    Outcome { says: english!("ability.store"), question: "pacelc", lesson: "two-questions", step: "place" },
    Outcome { says: english!("ability.vendor"), question: "claim", lesson: "vendor", step: "write-skew" },
];

/// All parts, in order.
pub fn parts() -> Vec<PathPart> {
    let mut parts: Vec<PathPart> = Vec::new();
    for line in PATH.lines() {
        if let Some(rest) = line.strip_prefix("part ") {
            let (id, incident) = rest.split_once(' ').unwrap_or((rest, ""));
            parts.push(PathPart { id, incident: incident.split_once('/'), things: Vec::new() });
        } else if let Some(part) = parts.last_mut() {
            part.things.extend(Thing::parse(line));
        }
    }
    parts
}

/// The module's parts: all but *Going further*.
pub fn module() -> Vec<PathPart> {
    parts().into_iter().filter(|part| part.id != FURTHER).collect()
}

/// The module and each of its parts as a teacher's course: the title, and the text of its `course.txt`.
pub fn ready_courses() -> Vec<(String, String)> {
    let course = |title: &str, parts: &[PathPart]| {
        let mut text = ["title: ", title, "\n"].concat();
        for part in parts {
            text.extend(["[", part.title(), "]\n"]);
            text.extend(part.things.iter().filter_map(|thing| Some(listed_id(*thing)? + "\n")));
        }
        (title.to_owned(), text)
    };
    let module = module();
    let each = module.chunks(1).map(|part| course(part[0].title(), part));
    [course(say!("path.module"), &module)].into_iter().chain(each).collect()
}

/// The lesson that stands for a thing in a teacher's course. Dares and the Lab give no points, and have none.
fn listed_id(thing: Thing) -> Option<String> {
    match thing {
        Thing::Lesson(id) => Some(id.to_owned()),
        Thing::Puzzle(id) => Some(single(id)?.id().to_owned()),
        Thing::Problem(kind) => Some(["practice-", kind.id()].concat()),
        _ => None,
    }
}

/// A puzzle up to its fix by slots, if it has that round.
fn single(id: &str) -> Option<SinglePuzzle> {
    ["-fix", "-break"].into_iter().find_map(|round| SinglePuzzle::find(&["puzzle-", id, round].concat()))
}

/// An estimate of how long a thing takes, in minutes.
pub fn minutes(thing: Thing) -> usize {
    match thing {
        Thing::Lesson(id) => syllabus::minutes(syllabus::find(id)),
        Thing::Puzzle(id) => single(id).map_or(0, |single| syllabus::minutes([&single.topic("")])),
        Thing::Problem(_) => PROBLEM_MINUTES,
        Thing::Dare(_) => DARE_MINUTES,
        Thing::Lab => LAB_MINUTES,
        Thing::Recap(_) | Thing::Map => 0,
    }
}

impl Outcome {
    /// Whether the first answer to its question in the `ending` was right; `None` without an answer.
    ///
    /// Later answers prove nothing, since the run has shown the right one.
    pub fn is_met(&self, progress: &Progress, ending: &StagedLesson) -> Option<bool> {
        let step = ending.lesson.steps.get(ending.ids.place(self.question)?)?;
        let first =
            Some(progress.first_answer(ending.id, self.question)).filter(|first| !first.is_empty())?;
        let choice = first.parse::<usize>().ok().and_then(|nth| step.choices.get(nth.checked_sub(1)?));
        Some(choice.is_some_and(|choice| choice.is_right))
    }
}

impl PathPart {
    /// Its title.
    pub fn title(&self) -> &'static str {
        match self.recap().map(Recap::part) {
            Some(Some(part)) => titles::part(part),
            Some(None) => say!("path.project"),
            None => say!("path.further"),
        }
    }

    /// The page on which it ends.
    pub fn recap(&self) -> Option<Recap> {
        if self.id == PROJECT { Some(Recap::ENDING) } else { Recap::all().find(|it| it.id() == self.id) }
    }

    /// An estimate of how long it takes, in minutes.
    pub fn minutes(&self) -> usize {
        self.things.iter().copied().map(minutes).sum()
    }
}
