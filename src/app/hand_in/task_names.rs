//! Task names in the grading report, which consist of a title followed by an address such as `LESSON/STEP`.

use lightcone_course::lesson::StagedLesson;
use lightcone_exercises::TITLES;
use lightcone_words::controls::printable;
use lightcone_words::say;

use super::{Gradebook, Row};
use crate::lesson::plain;
use crate::titles;

impl Gradebook {
    /// Records in each row the titles of the lesson's steps for which that row has a result.
    pub(super) fn note_titles(&mut self, lesson: &StagedLesson) {
        for (step, id) in lesson.lesson.steps.iter().zip(lesson.ids.all()) {
            let title = say!("grade.step-title", lesson = lesson.lesson.title, step = plain(&step.heading));
            for row in &mut self.rows {
                let is_marked = row.marks.iter().any(|mark| mark.lesson == lesson.id && mark.id == *id);
                if is_marked || row.submission(lesson.id, id).is_some() {
                    row.titles.push(([lesson.id, "/", id].concat(), printable(&title).into_owned()));
                }
            }
        }
    }
}

impl Row {
    /// Prefixes `line`, which starts with the address of a step or exercise, with that task's title. A
    /// removed step has no title.
    pub(super) fn titled(&self, line: String) -> String {
        let address = line.split_once(':').unwrap_or_default().0;
        let of_step = self.titles.iter().find(|it| it.0 == address).map(|it| it.1.as_str());
        let of_exercise = TITLES.iter().find(|it| it.0 == address).map(|it| titles::exercise(it.0, it.1));
        match of_step.or(of_exercise) {
            Some(title) => [title, " · ", &line].concat(),
            None => line,
        }
    }
}
