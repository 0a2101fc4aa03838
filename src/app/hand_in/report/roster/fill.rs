//! Writes the grades into a roster, and lists everything that the teacher should check.

use lightcone_words::controls::printable;
use lightcone_words::say;

use super::column::{Assignment, Target, parse_points};
use super::matching::{Entry, Finding, Lookup, Verdict, finding};
use super::{Platform, Roster, is_points_row, table};
use crate::hand_in::Gradebook;
use crate::hand_in::identity::Identity;
use crate::hand_in::weights::Weights;

/// A roster with the grades added.
#[derive(Clone, Debug)]
pub struct FilledRoster {
    /// The file to import.
    pub csv: String,
    /// A line that says how many students received a grade.
    pub summary: String,
    /// One line for each hand-in or student that is unmatched, or whose match needs a look.
    pub notes: Vec<String>,
}

/// Formats the grade of a hand-in for the roster's column. Returns `None` if the hand-in has no grade.
type Grader<'a> = &'a dyn Fn(&Lookup<'_>) -> Option<String>;

impl Roster {
    /// Writes the grades in `book` into the column `target`. A cell that is not empty never changes.
    ///
    /// # Errors
    /// Fails if [`Self::check_target`] or [`Self::check_numbers`] does.
    pub fn fill(
        &self,
        book: &Gradebook,
        weights: Weights,
        target: Target<'_>,
    ) -> Result<FilledRoster, String> {
        self.check_numbers()?;
        self.check_target(target)?;
        let (mut headings, mut rows) = (self.headings.clone(), self.rows.clone());
        let assignment = match target {
            Target::Existing(name) => Some(self.assignment(name)?),
            Target::New(heading) => {
                headings.push(heading.trim().to_owned());
                rows.iter_mut().for_each(|cells| cells.push(self.new_cell(cells).to_owned()));
                None
            }
        };
        let column = assignment.as_ref().map_or(self.headings.len(), |it| it.index);
        let grade_of = |lookup: &Lookup<'_>| {
            let grade = lookup.file.grade(weights)?;
            Some(assignment.as_ref().map_or_else(|| grade.to_string(), |it| it.scale(grade)))
        };

        let entries = self.entries();
        let files = Vec::from_iter(book.students().iter().map(|student| &book.rows()[student.row]));
        let lookups = self.look_up(&entries, &files);
        let mut notes = Vec::from_iter(lookups.iter().filter_map(|it| note_on_file(it, &entries, &grade_of)));
        let (mut filled, mut kept) = (0_usize, 0_usize);
        for (index, entry) in entries.iter().enumerate() {
            let (found, student) = (finding(index, &entries, &lookups), entry.identity.says());
            let grade = match &found {
                Finding::Graded { counted, .. } => grade_of(counted),
                _ => None,
            };
            let cell = &mut rows[entry.row][column];
            if assignment.is_some() && !cell.trim().is_empty() {
                kept += 1;
                if let Some(grade) = grade.filter(|grade| parse_points(grade) != parse_points(cell)) {
                    notes.push(say!("roster.kept", student, cell = printable(cell.trim()), grade));
                }
                continue;
            }
            notes.extend(note_on_student(&student, &found, &grade_of));
            if let Some(grade) = grade {
                *cell = grade;
                filled += 1;
            }
        }
        let summary = match assignment {
            None => say!("roster.summary", n = filled, all = entries.len()),
            Some(Assignment { points_text: points, .. }) => {
                let (heading, empty) = (printable(&headings[column]), entries.len() - filled - kept);
                say!("roster.filled", heading, points, filled, kept, empty)
            }
        };
        let csv = [&headings].into_iter().chain(&rows).map(|cells| table::write(cells)).collect();
        Ok(FilledRoster { csv, summary, notes })
    }

    /// Returns what a new column holds in the row `cells` unless that row gets a grade.
    fn new_cell(&self, cells: &[String]) -> &'static str {
        match self.platform {
            Platform::Canvas if is_points_row(cells) => "100.00",
            Platform::Canvas => "",
            Platform::Moodle => "-",
        }
    }
}

/// Formats a hand-in's file name, followed by its name and number in brackets.
fn describe(lookup: &Lookup<'_>) -> String {
    let student = lookup.file.hand_in.as_ref().map(|work| Identity::of(work).says()).unwrap_or_default();
    [&printable(&lookup.file.file), " (", &student, ")"].concat().replace(" ()", "")
}

fn note_on_file(lookup: &Lookup<'_>, entries: &[Entry], grade_of: Grader<'_>) -> Option<String> {
    let student = describe(lookup);
    match (lookup.why_unmatched(), grade_of(lookup)) {
        (Some(why), Some(grade)) => Some(say!("roster.unmatched-grade", student, why, grade)),
        (Some(why), None) => Some(say!("roster.unmatched", student, why)),
        (None, _) if lookup.verdict == Verdict::Confirmed => None,
        (None, _) => {
            Some(say!("roster.other-name", student, name = entries[lookup.entry()?].identity.says()))
        }
    }
}

/// Says why `student` gets no grade, or which of their files counts. Returns `None` if they have one graded file.
fn note_on_student(student: &str, found: &Finding<'_>, grade_of: Grader<'_>) -> Option<String> {
    Some(match found {
        Finding::Graded { counted, .. } if grade_of(counted).is_none() => {
            [student, ": ", say!("student.no-grade")].concat()
        }
        Finding::Graded { unused, .. } if unused.is_empty() => return None,
        Finding::Graded { counted, unused } => {
            let others = Vec::from_iter(unused.iter().map(|it| describe(it))).join(", ");
            say!("roster.several-files", student, file = describe(counted), others)
        }
        Finding::Superseded { matched, fuller } => {
            let (why, grade) = (fuller.why_unmatched()?, grade_of(matched).unwrap_or_else(|| "–".to_owned()));
            say!(
                "roster.superseded",
                student,
                fuller = describe(fuller),
                why,
                file = describe(matched),
                grade
            )
        }
        Finding::SameNumber(lookup) => {
            say!("roster.number-unmatched", student, file = describe(lookup), why = lookup.why_unmatched()?)
        }
        Finding::SimilarName(lookup) => say!("roster.similar-name", student, file = describe(lookup)),
        Finding::Missing => say!("roster.no-hand-in", student),
    })
}
