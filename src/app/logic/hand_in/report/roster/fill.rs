//! Writes the file that imports the new grades, and lists everything that the teacher should check.

use csv::QuoteStyle;
use lightcone_words::controls::printable;
use lightcone_words::say;

use super::column::{Column, Target};
use super::layout::Export;
use super::matching::{Decisions, Entry, Finding, Lookup, Verdict, closest_rows, finding};
use super::{POINTS_ROW, Roster, table};
use crate::logic::hand_in::Gradebook;
use crate::logic::hand_in::format::identity::Identity;
use crate::logic::hand_in::format::numerals::Decimal;
use crate::logic::hand_in::report::doubts::Policy;

/// The new grades in the format of a roster's platform.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportFile {
    /// The text of the file.
    pub csv: String,
    /// The number of students in the file.
    pub count: usize,
    /// A line that says how many students get a grade.
    pub summary: String,
    /// The matches that count only if the teacher confirms them, including those that are already decided.
    pub doubtful: Vec<DoubtfulMatch>,
    /// One line for each student or hand-in whose grade is withheld or needs a look.
    pub notes: Vec<String>,
    /// The problems and warnings of the hand-ins that give the new grades, each after its file's name.
    pub warnings: Vec<String>,
    /// The students who have neither a grade nor a hand-in.
    pub missing: Vec<String>,
}

/// A hand-in that has a student's number, but a name that may be somebody else's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DoubtfulMatch {
    /// The indices of the files with this name and number in [`Gradebook::rows`]. The first is the best.
    pub files: Vec<usize>,
    /// The statement that the teacher confirms.
    pub claim: String,
    /// The opposite statement, with which the teacher rejects the match.
    pub denial: String,
}

impl Roster {
    /// Builds the file that imports the grades in `book` into the column `target`. It omits every student who
    /// has an entry there already.
    ///
    /// # Errors
    /// Fails if [`Gradebook::check_course`], [`Self::check_numbers`] or [`Self::check_target`] does, or if the
    /// platform could not identify the students.
    pub fn import_file(
        &self,
        book: &Gradebook,
        policy: &Policy,
        target: Target<'_>,
        decisions: &Decisions,
    ) -> Result<ImportFile, String> {
        book.check_course()?;
        self.check_numbers()?;
        let column = self.target_column(target)?;
        let entries = self.entries();
        // Files with one number and similar names may be by two students, of whom one mistyped the number.
        let is_one_student =
            |one: &_, other: &_| closest_rows(one, &entries) == closest_rows(other, &entries);
        let students = book.students_if(policy, &is_one_student);
        let lookups = Vec::from_iter(students.iter().map(|it| self.look_up(&entries, book, it, decisions)));

        let (mut grades, mut missing, mut kept) = (Vec::new(), Vec::new(), 0_usize);
        // The reasons for missing grades come before the remarks on the others.
        let (mut notes, mut remarks, mut warnings) = (Vec::new(), Vec::new(), Vec::new());
        for (index, entry) in entries.iter().enumerate() {
            let (found, student) = (finding(index, &entries, &lookups), entry.identity.says());
            let cells = self.rows[entry.row].as_slice();
            let grade = match &found {
                Finding::Graded { counted, .. } => grade_of(counted, &column),
                _ => None,
            };
            match (self.existing_entry(cells, &column), grade) {
                (Some(cell), grade) => {
                    kept += 1;
                    if let Some(grade) = grade.filter(|grade| Decimal::parse(grade) != Decimal::parse(cell)) {
                        remarks.push(say!("roster.kept", student, cell = printable(cell), grade));
                    }
                }
                (None, Some(grade)) if self.is_locked(cells) => {
                    notes.push(say!("roster.locked", student, grade));
                }
                (None, Some(grade)) => {
                    remarks.extend(note_on_student(&student, &found, &column));
                    if let Finding::Graded { counted, .. } = found {
                        warnings.extend(warnings_on(counted, book));
                    }
                    grades.push((cells, grade));
                }
                (None, None) if matches!(found, Finding::Missing) => missing.push(student),
                (None, None) => notes.extend(note_on_student(&student, &found, &column)),
            }
        }
        notes.extend(lookups.iter().filter_map(|lookup| note_on_file(lookup, &column)));
        notes.append(&mut remarks);
        let (count, heading, points) = (grades.len(), printable(&column.heading), &column.points_text);
        Ok(ImportFile {
            csv: self.write(&column, &grades)?,
            count,
            summary: say!(
                "roster.counts",
                heading,
                points,
                count,
                kept,
                empty = entries.len() - count - kept
            ),
            doubtful: lookups.iter().filter_map(|lookup| doubtful_match(lookup, &entries)).collect(),
            notes,
            warnings,
            missing,
        })
    }

    /// Returns the grade or other entry that the row `cells` has in `column`.
    fn existing_entry<'a>(&self, cells: &'a [String], column: &Column) -> Option<&'a str> {
        let cell = cells.get(column.index)?.as_str();
        let is_empty = cell.is_empty() || cell == "-" && self.layout.export == Export::Moodle;
        (!is_empty).then_some(cell)
    }

    fn is_locked(&self, cells: &[String]) -> bool {
        let Export::Worksheet { unlocked: Some(index), .. } = self.layout.export else { return false };
        cells[index].eq_ignore_ascii_case("no")
    }

    /// Formats the file. Each of `grades` is a row of the roster with its new grade.
    fn write(&self, column: &Column, grades: &[(&[String], String)]) -> Result<String, String> {
        let layout = &self.layout;
        let mut identifiers = layout.identifiers.clone();
        if layout.export == Export::Moodle {
            if identifiers.is_empty() {
                identifiers.clone_from(&self.numbers);
            }
            // Moodle gives the grade of a row with an empty identifier to the student in the row before it.
            identifiers.retain(|at| grades.iter().all(|(cells, _)| !cells[*at].is_empty()));
            if identifiers.is_empty() {
                return Err(say!("roster.no-identifier").to_owned());
            }
        }
        let is_written = |at: &usize| {
            *at == column.index
                || [&layout.names, &identifiers, &layout.required].iter().any(|columns| columns.contains(at))
        };
        let written = Vec::from_iter((0..=self.headings.len()).filter(is_written));
        let line = |cells: &[String], own: &str| {
            let cell = |at: &usize| if *at == column.index { own } else { cells[*at].as_str() };
            table::write(&Vec::from_iter(written.iter().map(cell)), QuoteStyle::Necessary) + "\n"
        };
        let mut csv = line(&self.headings, &column.heading);
        if layout.export == Export::Canvas {
            let mut cells = vec![String::new(); self.headings.len()];
            // Canvas indents this cell.
            cells[0] = ["    ", POINTS_ROW].concat();
            csv += &line(&cells, &column.points_text);
        }
        csv.extend(grades.iter().map(|(cells, grade)| line(cells, grade)));
        Ok(csv)
    }
}

fn grade_of(lookup: &Lookup<'_>, column: &Column) -> Option<String> {
    Some(column.scale(lookup.student.grade?))
}

/// Formats a hand-in's file name, followed by its name and number in brackets.
fn describe(lookup: &Lookup<'_>) -> String {
    let student = lookup.file.hand_in.as_ref().map(|work| Identity::of(work).says()).unwrap_or_default();
    [&printable(&lookup.file.file), " (", &student, ")"].concat().replace(" ()", "")
}

fn warnings_on(lookup: &Lookup<'_>, book: &Gradebook) -> Vec<String> {
    let problem = book.describe_problem(lookup.file);
    let all = [&problem].into_iter().chain(&lookup.student.warnings).filter(|warning| !warning.is_empty());
    all.map(|warning| [&describe(lookup), ": ", warning].concat()).collect()
}

fn doubtful_match(lookup: &Lookup<'_>, entries: &[Entry]) -> Option<DoubtfulMatch> {
    if !matches!(lookup.verdict, Verdict::Doubtful | Verdict::Decided(_)) {
        return None;
    }
    let student = entries[*lookup.numbered.first()?].identity.says();
    let claim = say!("roster.claim", file = describe(lookup), student);
    let denial = say!("roster.denial", file = describe(lookup), student);
    Some(DoubtfulMatch { files: lookup.student.files().collect(), claim, denial })
}

fn note_on_file(lookup: &Lookup<'_>, column: &Column) -> Option<String> {
    // An undecided match is listed as a question instead.
    let why = lookup.why_unmatched().filter(|_| lookup.verdict != Verdict::Doubtful)?;
    let student = describe(lookup);
    Some(match grade_of(lookup, column) {
        Some(grade) => say!("roster.unmatched-grade", student, why, grade),
        None => say!("roster.unmatched", student, why),
    })
}

/// Says why `student` gets no grade, or which of their files counts. Returns `None` if they have one graded file,
/// or no file.
fn note_on_student(student: &str, found: &Finding<'_>, column: &Column) -> Option<String> {
    Some(match found {
        Finding::Graded { counted, .. } if counted.student.grade.is_none() => {
            say!("student.withheld", student, why = counted.student.why_no_grade()?)
        }
        Finding::Graded { unused, .. } if unused.is_empty() => return None,
        Finding::Graded { counted, unused } => {
            let others = Vec::from_iter(unused.iter().map(|it| describe(it))).join(", ");
            say!("roster.several-files", student, file = describe(counted), others)
        }
        Finding::Superseded { matched, better } => {
            let grade = grade_of(matched, column).unwrap_or_else(|| "–".to_owned());
            let why = better.why_unmatched()?;
            say!("roster.outranked", student, better = describe(better), why, file = describe(matched), grade)
        }
        Finding::SameNumber(lookup) => {
            say!("roster.number-unmatched", student, file = describe(lookup), why = lookup.why_unmatched()?)
        }
        Finding::SimilarName(lookup) => say!("roster.similar-name", student, file = describe(lookup)),
        Finding::Missing => return None,
    })
}
