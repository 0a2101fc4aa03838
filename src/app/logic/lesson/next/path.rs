//! The parts of the built-in learning path, parsed from the syllabus's lists, and the module's learning outcomes.

use lightcone_course::lesson::Lesson;
use lightcone_course::lesson::syllabus::module::{FURTHER, PATH};
use lightcone_course::lesson::syllabus::single_puzzles::SinglePuzzle;
use lightcone_course::lesson::syllabus::{self, Course, ModuleMarker, Recap};
use lightcone_words::{english, say};

use super::PathItem;
use crate::Progress;
use crate::state::titles;

/// Estimated duration of a task in the shop game, in minutes.
const SHOP_TASK_MINUTES: usize = 1;
/// Estimated duration of a practice problem, in minutes.
const PROBLEM_MINUTES: usize = 4;
/// Estimated duration of the Lab activity, in minutes.
const LAB_MINUTES: usize = 15;
/// Estimated duration of an exercise, in minutes.
const EXERCISE_MINUTES: usize = 15;

/// A part of the learning path: one of the module's three parts, its project, or *Going further*.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PathPart {
    /// The part's ID. A numbered part has the same ID as in the syllabus.
    pub id: &'static str,
    /// The lesson step that presents this course part's featured incident (a system failure), if any, as
    /// `(lesson ID, step ID)`.
    pub incident: Option<(&'static str, &'static str)>,
    /// The part's activities, in order.
    pub items: Vec<PathItem>,
}

/// A learning outcome: a skill that the module teaches and tests.
#[derive(Debug)]
pub struct LearningOutcome {
    /// The English description of the outcome.
    pub says: &'static str,
    /// The ID of the question that tests this learning outcome. It is a step of the course's final lesson.
    pub question: &'static str,
    /// The ID of the lesson that teaches this outcome.
    pub lesson: &'static str,
    /// The ID of the step in `lesson` to revisit after a wrong answer.
    pub step: &'static str,
    /// The IDs of the exercises that must pass too, if the course assigns them.
    pub exercises: &'static [&'static str],
}

/// The module's learning outcomes.
pub static OUTCOMES: [LearningOutcome; 5] = [
    LearningOutcome {
        says: english!("ability.code"),
        question: "fallacy",
        lesson: "fallacies",
        step: "wasted-bill",
        exercises: &[],
    },
    LearningOutcome {
        says: english!("ability.clock"),
        question: "clock",
        lesson: "stopwatch",
        step: "type-for-timeout",
        exercises: &[],
    },
    LearningOutcome {
        says: english!("ability.order"),
        question: "stamps",
        lesson: "clock-sync",
        step: "vector",
        exercises: &["lamport", "vector"],
    },
    LearningOutcome {
        says: english!("ability.store"),
        question: "pacelc",
        lesson: "two-questions",
        step: "place",
        exercises: &[],
    },
    LearningOutcome {
        says: english!("ability.vendor"),
        question: "claim",
        lesson: "vendor",
        step: "write-skew",
        exercises: &[],
    },
];

/// Returns all parts of the learning path, in order.
pub fn parts() -> Vec<PathPart> {
    parse(PATH)
}

fn parse(text: &'static str) -> Vec<PathPart> {
    let mut parts: Vec<PathPart> = Vec::new();
    for line in text.lines() {
        if let Some(rest) = line.strip_prefix("part ") {
            let (id, incident) = rest.split_once(' ').unwrap_or((rest, ""));
            parts.push(PathPart { id, incident: incident.split_once('/'), items: Vec::new() });
        } else if let Some(part) = parts.last_mut() {
            part.items.extend(PathItem::parse(line));
        }
    }
    parts
}

/// Returns the parts of the core module, which are all except *Going further*.
pub fn module() -> Vec<PathPart> {
    parts().into_iter().filter(|part| part.id != FURTHER).collect()
}

/// Returns the parts of the module that `marker` names, without the lessons that `has_lesson` rejects. A part
/// is omitted if no activity remains, and an incident is omitted with its lesson.
pub fn assigned(marker: ModuleMarker, has_lesson: &dyn Fn(&str) -> bool) -> Vec<PathPart> {
    let mut parts = parse(marker.activity_list());
    parts.retain_mut(|part| {
        part.items.retain(|item| !matches!(item, PathItem::Lesson(id) if !has_lesson(id)));
        part.incident = part.incident.filter(|(lesson, _)| has_lesson(lesson));
        marker.has_part(part.id) && !part.items.is_empty()
    });
    parts
}

/// Returns the parts of the module that `course` includes. A list without a marker includes none.
pub fn of_course(course: Course) -> Vec<PathPart> {
    let has_lesson = |id: &str| !course.is_listed || course.find(id).is_some();
    course.effective_module().map_or_else(Vec::new, |marker| assigned(marker, &has_lesson))
}

/// Returns ready-made courses for teachers, one for the whole module and one per part, as (title, contents of
/// `course.txt`).
pub fn ready_courses() -> Vec<(String, String)> {
    let course = |title: &str, parts: &[PathPart]| {
        let mut text = ["title: ", title, "\n"].concat();
        let marker =
            ModuleMarker::of_parts(ModuleMarker::CURRENT_EDITION, &|id| parts.iter().any(|it| it.id == id));
        text.extend(marker.map(|marker| ["module: ", &marker.to_string(), "\n"].concat()));
        for part in parts {
            text.extend(["[", part.title(), "]\n"]);
            text.extend(part.lessons().flat_map(|id| [id, "\n"]));
        }
        (title.to_owned(), text)
    };
    let module = module();
    let each = module.chunks(1).map(|part| course(part[0].title(), part));
    [course(say!("path.module"), &module)].into_iter().chain(each).collect()
}

/// Returns the lesson that contains only the puzzle `id`. Prefers the version in which the learner also
/// assembles a fix, over the one that only asks them to break the program.
fn single(id: &str) -> Option<SinglePuzzle> {
    ["-fix", "-break"].into_iter().find_map(|round| SinglePuzzle::find(&["puzzle-", id, round].concat()))
}

/// Returns the estimated duration of an activity, in minutes.
pub fn minutes(item: PathItem) -> usize {
    match item {
        PathItem::Lesson(id) => syllabus::minutes(syllabus::find(id)),
        PathItem::Puzzle(id) => single(id).map_or(0, |single| syllabus::minutes([&single.topic("")])),
        PathItem::Problem(_) => PROBLEM_MINUTES,
        PathItem::Dare(_) => SHOP_TASK_MINUTES,
        PathItem::Lab => LAB_MINUTES,
        PathItem::Exercise(_) => EXERCISE_MINUTES,
        PathItem::Recap(_) | PathItem::Map => 0,
    }
}

impl LearningOutcome {
    /// Returns the first exercise that keeps this outcome from being met, even after a right answer.
    /// `is_unfinished` returns whether an activity is assigned but not completed.
    pub fn unfinished_exercise(&self, is_unfinished: &dyn Fn(PathItem) -> bool) -> Option<PathItem> {
        self.exercises.iter().copied().map(PathItem::Exercise).find(|item| is_unfinished(*item))
    }

    /// Returns whether the learner answered this learning outcome's test question correctly at the first
    /// attempt, or `None` if it is unanswered.
    ///
    /// Later attempts prove nothing, because the simulation has revealed the answer by then.
    pub fn is_met(&self, progress: &Progress, ending: &Lesson) -> Option<bool> {
        let step = ending.steps.get(ending.ids.place(self.question)?)?;
        let first =
            Some(progress.first_answer(ending.id, self.question)).filter(|first| !first.is_empty())?;
        let choice = first.parse::<usize>().ok().and_then(|nth| step.text.choices.get(nth.checked_sub(1)?));
        Some(choice.is_some_and(|choice| choice.is_right))
    }
}

impl PathPart {
    /// Returns the part's title.
    pub fn title(&self) -> &'static str {
        match self.recap().map(Recap::part) {
            Some(Some(part)) => titles::part(part),
            Some(None) => say!("path.project"),
            None => say!("path.further"),
        }
    }

    /// Returns the recap page that ends this part, if any.
    pub fn recap(&self) -> Option<Recap> {
        if self.id == ModuleMarker::PROJECT {
            Some(Recap::ENDING)
        } else {
            Recap::all().find(|it| it.id() == self.id)
        }
    }

    /// Returns whether the path leads to this part's recap. The project's recap shows the results of the
    /// final test, so it is omitted with that lesson.
    pub fn has_recap(&self) -> bool {
        self.recap()
            .is_some_and(|recap| recap != Recap::ENDING || self.lessons().any(|id| id == syllabus::ENDING.id))
    }

    /// Returns the IDs of the part's lessons, in order.
    pub fn lessons(&self) -> impl Iterator<Item = &'static str> {
        self.items.iter().filter_map(|item| if let PathItem::Lesson(id) = item { Some(*id) } else { None })
    }

    /// Returns the part's activities that are not lessons, in order.
    pub fn other_activities(&self) -> impl Iterator<Item = PathItem> {
        self.items.iter().copied().filter(|item| !matches!(item, PathItem::Lesson(_)))
    }

    /// Returns the estimated duration of this part, in minutes.
    pub fn minutes(&self) -> usize {
        self.items.iter().copied().map(minutes).sum()
    }
}
