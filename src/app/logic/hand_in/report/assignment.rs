//! Says which assignment the grades are out of. Unless the teacher specifies the course, each hand-in names its
//! own, and a student could raise their grade by naming a smaller one.

use lightcone_course::lesson::syllabus::ModuleMarker;
use lightcone_words::controls::printable;
use lightcone_words::say;

use super::module_report::{ADDED, Metric};
use crate::logic::hand_in::grading::courses::course_name;
use crate::logic::hand_in::{Gradebook, Row};
use crate::logic::lesson::next::path::{self, PathPart};

impl Gradebook {
    /// Says which assignment the grades are out of, and whether the hand-ins chose it. Returns `None` if no file
    /// is readable.
    pub fn describe_assignment(&self) -> Option<String> {
        let mut all = Vec::new();
        for assignment in self.rows.iter().filter_map(|row| self.describe_maximum(row)) {
            if !all.contains(&assignment) {
                all.push(assignment);
            }
        }
        let sentence = match &all[..] {
            [] => return None,
            [assignment] => say!("assignment.one", assignment),
            _ => say!("assignment.several", assignments = all.join("; ")),
        };
        Some(if self.has_own_tasks() {
            [&sentence, " ", say!("assignment.task-from-files")].concat()
        } else if self.rows.iter().any(|row| row.has_own_course) {
            [&sentence, " ", say!("assignment.from-files")].concat()
        } else {
            sentence
        })
    }

    fn describe_maximum(&self, row: &Row) -> Option<String> {
        let graded = row.course.as_ref()?;
        let course = match graded.task() {
            // Different tasks can share a title, and the one in the file could be forged.
            Some(id) => say!("assignment.task", task = self.name_lessons(&[id])),
            None if graded.is_built_in => say!("assignment.built-in").to_owned(),
            None => course_name(&graded.title, &graded.lessons),
        };
        Some(match (row.module(), self.absent_lessons(row).len()) {
            (Some(report), _) if let added @ 1.. = report.part_score(ADDED).of => {
                let n = report.score(Metric::Tasks).of;
                say!("assignment.tasks-and-added", n, course, module = n - added, added)
            }
            (Some(report), _) => say!("assignment.tasks", n = report.score(Metric::Tasks).of, course),
            (None, 0) if row.max_points() == 1 => say!("assignment.points-one", course),
            (None, 0) => say!("assignment.points", n = row.max_points(), course),
            (None, absent) => say!("assignment.some-lessons", course, absent),
        })
    }

    /// Checks that the grades may be exported: either all files are graded against the teacher's course, or
    /// none is and each names the whole module and nothing else.
    ///
    /// # Errors
    /// Names a file that would choose its own maximum, and asks for the course.
    pub fn check_course(&self) -> Result<(), String> {
        let readable = || self.rows.iter().filter(|row| row.hand_in.is_ok());
        let is_teachers = |row: &Row| self.has_teachers_course && !row.has_own_course;
        let is_mixed = readable().any(is_teachers);
        let is_standard = |row: &Row| row.has_whole_module() && row.added_lessons().is_empty();
        match readable().find(|row| !is_teachers(row) && (is_mixed || !is_standard(row))) {
            Some(row) if row.own_task().is_some() => Err(say!("assignment.task-needed").to_owned()),
            Some(row) => Err(say!("assignment.needed", file = printable(&row.file))),
            None => Ok(()),
        }
    }
}

impl Row {
    /// Returns whether the file is graded against every activity of the module's current edition.
    fn has_whole_module(&self) -> bool {
        let size = |parts: Vec<PathPart>| parts.iter().map(|part| part.items.len()).sum::<usize>();
        let whole = path::assigned(ModuleMarker::whole(ModuleMarker::CURRENT_EDITION), &|_| true);
        size(self.module_parts()) >= size(whole)
    }

    /// Returns a warning if the file is graded against its own course, and that is only part of the module.
    pub fn partial_module_warning(&self) -> Option<String> {
        let course = self.course.as_ref().filter(|course| self.has_own_course && !course.is_built_in)?;
        let Some(report) = self.module() else {
            let has_title_of_module = course.title == say!("path.module");
            return has_title_of_module.then(|| say!("assignment.only-lessons", n = self.max_points()));
        };
        let is_partial = !self.has_whole_module();
        is_partial.then(|| say!("assignment.partial", n = report.score(Metric::Tasks).of))
    }
}
