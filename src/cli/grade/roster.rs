//! Reads the roster for `grade --roster`, and explains the file of grades that is printed for it.

use std::io::Write;
use std::path::{Path, PathBuf};

use lightcone_app::hand_in::Gradebook;
use lightcone_app::hand_in::doubts::Policy;
use lightcone_app::hand_in::roster::{COLUMN, Decision, Decisions, ImportFile, MAX_BYTES, Roster, Target};
use lightcone_words::controls::printable;

use crate::import::read_at_most;
use crate::{CliError, say};

/// The arguments of `grade` that concern a roster.
#[derive(Debug, clap::Args)]
pub(super) struct RosterOptions {
    /// Print a file that imports the new grades, given an export from Canvas or Moodle or a grading worksheet
    #[arg(long, value_name = "FILE", conflicts_with_all = ["csv", "gradebook"])]
    roster: Option<PathBuf>,
    /// The name of the column that --roster adds, out of 100 [default: Lightcone]
    #[arg(long, value_name = "NAME", requires = "roster")]
    column: Option<String>,
    /// Grade the students who have no grade in this assignment, scaled to its maximum, instead of adding a column
    #[arg(long, value_name = "NAME", requires = "roster", conflicts_with = "column")]
    fill: Option<String>,
    /// The maximum grade of the assignment that --fill names, which Moodle's export lacks
    #[arg(long, value_name = "POINTS", requires = "fill", conflicts_with = "column")]
    maximum: Option<String>,
    /// Confirm that this hand-in belongs to the student whose number it has, although the names differ. Repeat
    /// for each hand-in
    #[arg(long, value_name = "FILE", requires = "roster")]
    confirm: Vec<String>,
    /// State that this hand-in does not belong to the student whose number it has. Repeat for each hand-in
    #[arg(long, value_name = "FILE", requires = "roster")]
    reject: Vec<String>,
    /// The roster's column with the student numbers. By default, its ID, login and email columns are searched
    #[arg(long, value_name = "NAME", requires = "roster")]
    number_column: Option<String>,
    /// The code page of a roster that is not in UTF-8 or UTF-16, such as windows-1250 or shift_jis
    #[arg(long, value_name = "NAME", requires = "roster")]
    encoding: Option<String>,
}

impl RosterOptions {
    pub(super) fn target<'a>(&'a self, roster: &'a Roster) -> Target<'a> {
        match (&self.column, self.fill.as_deref().or(roster.only_assignment())) {
            (Some(heading), _) => Target::New(heading),
            (None, Some(name)) => Target::Existing { name, maximum: self.maximum.as_deref() },
            (None, None) => Target::New(COLUMN),
        }
    }

    /// Reads the roster, if there is one, and checks the options against it before the slow grading starts.
    pub(super) fn read(&self) -> Result<Option<Roster>, CliError> {
        let Some(file) = &self.roster else { return Ok(None) };
        let name = printable(&file.to_string_lossy()).into_owned();
        let refuse = |subject: &str, why: String| CliError::Refused(format!("{subject}: {why}"));
        let mut roster = Roster::open(&read_at_most(file, MAX_BYTES)?, self.encoding.as_deref(), decode)
            .map_err(|why| refuse(&name, why))?;
        if let Some(column) = &self.number_column {
            roster.set_number_column(column).map_err(|why| refuse("--number-column", why))?;
        }
        roster.check_numbers().map_err(|why| refuse(&name, why))?;
        let subject = match self.target(&roster) {
            Target::New(_) => "--column",
            Target::Existing { .. } if self.fill.is_some() => "--fill",
            Target::Existing { .. } => &name,
        };
        roster.check_target(self.target(&roster)).map_err(|why| refuse(subject, why))?;
        Ok(Some(roster))
    }

    /// Returns the decisions of `--confirm` and `--reject`, which name a file by its whole path or by the end of it.
    pub(super) fn decisions(&self, book: &Gradebook) -> Result<Decisions, CliError> {
        let find = |option: &str, name: &String| {
            let those = |is_named: &dyn Fn(&Path) -> bool| {
                Vec::from_iter(
                    (0..book.rows().len()).filter(|at| is_named(Path::new(&book.rows()[*at].file))),
                )
            };
            let exact = those(&|file| file == Path::new(name));
            let found = if exact.is_empty() { those(&|file| file.ends_with(name)) } else { exact };
            let problem = match found[..] {
                [index] => return Ok(index),
                [] => "no hand-in is",
                _ => "several hand-ins are",
            };
            let name = printable(name);
            Err(CliError::Refused(format!(
                "{option}: {problem} called {name}; give the path that grade prints"
            )))
        };
        let mut decisions = Decisions::default();
        for name in &self.confirm {
            decisions.decide(&[find("--confirm", name)?], Decision::Confirmed);
        }
        for name in &self.reject {
            let file = [find("--reject", name)?];
            if decisions.on(&file) == Some(Decision::Confirmed) {
                let name = printable(name);
                return Err(CliError::Refused(format!("--reject: {name} is also confirmed; leave one out")));
            }
            decisions.decide(&file, Decision::Rejected);
        }
        Ok(decisions)
    }
}

/// Prints the warnings and the students without a grade. They go to `err`, because the platform would import
/// them as grades.
pub(super) fn explain(
    file: &ImportFile,
    book: &Gradebook,
    policy: &Policy,
    decisions: &Decisions,
    err: &mut dyn Write,
) {
    let remarks = book.notable_remarks();
    for student in book.students(policy) {
        let name = printable(&book.rows()[student.row].file);
        for warning in student.warnings.iter().chain(&remarks[student.row]) {
            say(err, &format!("{name}: {warning}"));
        }
    }
    for student in &file.missing {
        say(err, &format!("{student} is on the roster, but has no matching hand-in"));
    }
    file.notes.iter().for_each(|note| say(err, note));
    for doubtful in file.doubtful.iter().filter(|doubtful| decisions.on(&doubtful.files).is_none()) {
        let name = printable(&book.rows()[doubtful.files[0]].file);
        say(
            err,
            &format!(
                "if {}, pass --confirm with the file's name: {name}. Otherwise pass --reject",
                doubtful.claim
            ),
        );
    }
    book.describe_assignment().iter().chain([&file.summary]).for_each(|line| say(err, line));
}

fn decode(encoding: &str, bytes: &[u8]) -> Option<String> {
    let encoding = encoding_rs::Encoding::for_label_no_replacement(encoding.as_bytes())?;
    Some(encoding.decode_without_bom_handling_and_without_replacement(bytes)?.into_owned())
}
