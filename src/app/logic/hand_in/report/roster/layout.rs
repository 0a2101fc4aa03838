//! Recognises which export a roster is, and what its columns hold.

use super::Record;
use crate::logic::hand_in::format::numerals::Decimal;

/// The headings of name columns. This and the other lists are in the form that [`plain`] gives.
const NAMES: [&str; 5] = ["student", "firstname", "lastname", "surname", "fullname"];
/// The headings in [`NAMES`] whose columns hold only the family name.
const FAMILY_NAMES: [&str; 2] = ["lastname", "surname"];
/// The headings of columns that identify a student.
const IDENTIFIERS: [&str; 6] =
    ["sisuserid", "sisloginid", "integrationid", "idnumber", "username", "emailaddress"];
/// The headings that Canvas's importer expects besides those.
const CANVAS_COLUMNS: [&str; 3] = ["id", "rootaccount", "section"];

/// The index of the email address in Moodle's default export, whose headings may be translated.
const MOODLE_EMAIL: usize = 5;

/// The kind of export.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Export {
    /// The export of Canvas's gradebook.
    Canvas,
    /// The export of Moodle's gradebook, which lacks the maximum grades.
    Moodle,
    /// The offline grading worksheet of one Moodle assignment, with the indices of its columns.
    Worksheet {
        grade: usize,
        /// `None` if the assignment is graded on a scale of words.
        maximum: Option<usize>,
        /// The column *Grade can be changed*.
        unlocked: Option<usize>,
    },
}

/// The meaning of a roster's columns, which are given by their indices.
#[derive(Clone, Debug)]
pub(super) struct Layout {
    pub(super) export: Export,
    /// The columns with parts of a student's name, with the family name last.
    pub(super) names: Vec<usize>,
    /// The columns with a student's ID, login or email address.
    pub(super) identifiers: Vec<usize>,
    /// The other columns that the import file keeps. Moodle's dates stop it from overwriting a later grade, and a
    /// worksheet's maximum says what its grades are out of.
    pub(super) required: Vec<usize>,
}

/// Reduces a heading to its letters and digits, in lower case.
fn plain(heading: &str) -> String {
    heading.to_lowercase().replace(|sign: char| !sign.is_alphanumeric(), "")
}

/// Returns the cells of `record` without the empty ones at its end.
pub(super) fn headings(record: &Record) -> &[String] {
    &record.cells[..record.cells.iter().rposition(|cell| !cell.trim().is_empty()).map_or(0, |last| last + 1)]
}

fn cell(record: &Record, index: usize) -> &str {
    record.cells.get(index).map_or("", |cell| cell.trim())
}

impl Layout {
    /// Returns the layout if the first of `records` has the headings of a known export.
    pub(super) fn recognise(records: &[Record]) -> Option<Self> {
        let (first, rows) = records.split_first()?;
        let keys = Vec::from_iter(headings(first).iter().map(|heading| plain(heading)));
        let columns =
            |known: &[&str]| Vec::from_iter((0..keys.len()).filter(|at| known.contains(&&*keys[*at])));
        let column = |known: &str| keys.iter().position(|key| key == known);
        let (export, required) = match keys.as_slice() {
            [student, id, ..] | [_, student, id, ..] if id == "id" && NAMES.contains(&student.as_str()) => {
                column("section")?;
                (Export::Canvas, columns(&CANVAS_COLUMNS))
            }
            _ if column("lastmodifiedgrade").is_some() => {
                let (maximum, unlocked) = (column("maximumgrade"), column("gradecanbechanged"));
                let export = Export::Worksheet { grade: column("grade")?, maximum, unlocked };
                let required = [column("identifier")?, column("lastmodifiedgrade")?];
                (export, required.into_iter().chain(maximum).collect())
            }
            [_, _, ..] if column("firstname").is_some() => {
                (Export::Moodle, columns(&["lastdownloadedfromthiscourse"]))
            }
            _ => {
                return Self::translated_export(first, rows)
                    .or_else(|| Self::translated_worksheet(first, rows));
            }
        };
        let (mut names, family) = (columns(&NAMES), columns(&FAMILY_NAMES));
        names.retain(|at| !family.contains(at));
        names.extend(family);
        Some(Self { export, names, identifiers: columns(&IDENTIFIERS), required })
    }

    /// Recognises Moodle's export by its default columns, of which the last is the time of the export.
    fn translated_export(first: &Record, rows: &[Record]) -> Option<Self> {
        let (row, last) = (rows.first()?, headings(first).len().checked_sub(1)?);
        let has_email = |record| cell(record, MOODLE_EMAIL).contains('@');
        let is_export = last > MOODLE_EMAIL
            && !has_email(first)
            && has_email(row)
            && Decimal::parse(cell(row, last)).is_some();
        is_export.then(|| Self {
            export: Export::Moodle,
            names: vec![0, 1],
            identifiers: vec![2, MOODLE_EMAIL],
            required: vec![last],
        })
    }

    /// Recognises a worksheet by its shape. Each row starts with a word and a number, as in *Participant 7*. The
    /// grade is followed by a maximum that all rows share, and later by the two dates, whose headings end in
    /// brackets.
    fn translated_worksheet(first: &Record, rows: &[Record]) -> Option<Self> {
        let is_participant = |record: &Record| {
            cell(record, 0).starts_with(char::is_alphabetic)
                && cell(record, 0).ends_with(|sign: char| sign.is_ascii_digit())
        };
        let row = rows.first()?;
        if is_participant(first) || !rows.iter().all(is_participant) {
            return None;
        }
        let modified = headings(first).iter().rposition(|heading| heading.trim().ends_with([')', '）']))?;
        let maximum = (4..modified).rfind(|at| {
            Decimal::parse(cell(row, *at)).is_some()
                && rows.iter().all(|other| cell(other, *at) == cell(row, *at))
        })?;
        let grade = maximum - 1;
        // The status and the group also precede the grade, but do not identify a student.
        let is_identifier = |at: &usize| {
            let is_like_one =
                |text: &str| !text.contains(' ') && text.contains(|it: char| it == '@' || it.is_numeric());
            rows.iter().any(|record| is_like_one(cell(record, *at)))
        };
        Some(Self {
            export: Export::Worksheet { grade, maximum: Some(maximum), unlocked: None },
            names: vec![1],
            identifiers: (2..grade).filter(is_identifier).collect(),
            required: vec![0, maximum, modified],
        })
    }
}
