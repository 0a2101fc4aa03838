//! The names of lessons and tasks in the grading report. A lesson has the same name as on the course map.

use lightcone_course::lesson::{Lesson, syllabus};
use lightcone_exercises::TITLES;
use lightcone_words::controls::printable;
use lightcone_words::say;

use crate::logic::hand_in::{Gradebook, Row, Submission, evidence};
use crate::logic::lesson::plain;
use crate::state::stored::task::Task;
use crate::state::titles;

/// A graded step that a learner was asked to complete.
#[derive(Clone, Debug)]
pub(crate) struct AssignedStep {
    pub(crate) lesson: &'static str,
    pub(crate) id: String,
    /// The step's heading, as printable plain text.
    pub(crate) heading: String,
    pub(crate) task: Task,
}

/// Returns the subject of a built-in lesson, or the title of a lesson that a teacher wrote or renamed.
fn name_on_map(lesson: &Lesson) -> String {
    let title = lesson.title.as_str();
    let topic =
        syllabus::find(lesson.id).filter(|it| [it.title(), titles::lesson(it)].contains(&Some(title)));
    printable(topic.map_or(title, |topic| titles::term(topic))).into_owned()
}

impl Gradebook {
    /// Returns a lesson's name on the course map, or its ID if the lesson is unknown.
    pub fn lesson_name(&self, id: &str) -> String {
        let graded = self.names.iter().find(|it| it.0 == id).map(|it| it.1.as_str());
        graded.or_else(|| syllabus::find(id).map(titles::term)).unwrap_or(id).to_owned()
    }

    /// Lists lessons by name and ID.
    pub(crate) fn name_lessons(&self, ids: &[&str]) -> String {
        let name = |id: &&str| match self.lesson_name(id) {
            name if name == *id => name,
            name => format!("{name} ({id})"),
        };
        ids.iter().map(name).collect::<Vec<_>>().join(", ")
    }

    /// Records the lesson's name, its graded steps, and the title of each step for which a row has a result.
    pub(crate) fn note_titles(&mut self, lesson: &Lesson) {
        self.names.push((lesson.id, name_on_map(lesson)));
        let name = self.lesson_name(lesson.id);
        for step in &lesson.steps {
            let id = &step.id;
            let heading = printable(&plain(&step.text.heading)).into_owned();
            let title = say!("grade.step-title", lesson = name, step = heading);
            for row in &mut self.rows {
                // A lesson whose challenges alone are graded awards no points.
                let is_assigned = self.lessons.contains(&lesson.id) && row.is_assigned(lesson.id);
                if let Some(task) = Task::of(step).filter(|_| is_assigned) {
                    row.steps.push(AssignedStep {
                        lesson: lesson.id,
                        id: id.clone(),
                        heading: heading.clone(),
                        task,
                    });
                }
                let is_marked = row.marks.iter().any(|mark| mark.lesson == lesson.id && mark.id == *id);
                if is_marked || row.submission(lesson.id, id).is_some() {
                    row.titles.push(([lesson.id, "/", id].concat(), title.clone()));
                }
            }
        }
    }
}

impl Row {
    /// Returns a heading and the printable lines of each program that the learner wrote for an exercise or a
    /// challenge, including drafts that do not pass.
    pub fn code(&self) -> Vec<(String, Vec<String>)> {
        let Ok(work) = &self.hand_in else { return Vec::new() };
        let mut all = Vec::new();
        let mut add = |task: &str, passed: &str, draft: &str| {
            let draft = if draft == passed { "" } else { draft };
            for (heading, text) in
                [(say!("grade.saved-code", task), passed), (say!("grade.draft-code", task), draft)]
            {
                let lines =
                    text.trim_end().lines().map(|line| printable(&line.replace('\t', "    ")).into_owned());
                all.extend((!text.trim().is_empty()).then(|| (self.titled(heading), lines.collect())));
            }
        };
        for program in &work.programs {
            add(&program.exercise, &program.passed, &program.draft);
        }
        for Submission { lesson, step, .. } in &self.submissions {
            let passed = evidence::program(work.progress.evidence(lesson, step)).unwrap_or_default();
            let draft = work.drafts.iter().find(|draft| draft.lesson == *lesson && draft.step == *step);
            add(&[*lesson, "/", step.as_str()].concat(), &passed, draft.map_or("", |draft| &draft.text));
        }
        all
    }

    /// Prefixes `line`, which starts with the address of a step or exercise, with that task's title. A
    /// removed step has no title.
    pub(crate) fn titled(&self, line: String) -> String {
        let address = line.split_once(':').unwrap_or_default().0;
        let of_step = self.titles.iter().find(|it| it.0 == address).map(|it| it.1.as_str());
        let of_exercise = TITLES.iter().find(|it| it.0 == address).map(|it| titles::exercise(it.0, it.1));
        match of_step.or(of_exercise) {
            Some(title) => [title, " · ", &line].concat(),
            None => line,
        }
    }
}
