//! Reads the roster for `grade --roster`, and prints it with the grades added.

use std::io::Write;
use std::path::PathBuf;

use lightcone_app::hand_in::Gradebook;
use lightcone_app::hand_in::roster::{COLUMN, MAX_BYTES, Roster, Target};
use lightcone_app::hand_in::weights::Weights;
use lightcone_words::controls::printable;

use crate::import::read_at_most;
use crate::{CliError, say};

/// The arguments of `grade` that concern a roster.
#[derive(Debug, clap::Args)]
pub(super) struct RosterOptions {
    /// Print this gradebook export from Canvas or Moodle with the grades added, and list unmatched students
    #[arg(long, value_name = "FILE", conflicts_with_all = ["csv", "gradebook"])]
    roster: Option<PathBuf>,
    /// The name of the column that --roster adds
    #[arg(long, value_name = "NAME", default_value = COLUMN, requires = "roster")]
    column: String,
    /// Fill the empty cells of this Canvas assignment, scaled to its points, instead of adding a column
    #[arg(long, value_name = "NAME", requires = "roster", conflicts_with = "column")]
    fill: Option<String>,
    /// The roster's column with the student numbers. By default, its ID, login and email columns are searched
    #[arg(long, value_name = "NAME", requires = "roster")]
    number_column: Option<String>,
    /// The code page of a roster that is not in UTF-8 or UTF-16, such as windows-1250 or shift_jis
    #[arg(long, value_name = "NAME", requires = "roster")]
    encoding: Option<String>,
}

impl RosterOptions {
    fn target(&self) -> Target<'_> {
        self.fill.as_deref().map_or(Target::New(&self.column), Target::Existing)
    }

    /// Reads the roster, if there is one, and checks the options against it before the slow grading starts.
    pub(super) fn read(&self, err: &mut dyn Write) -> Result<Option<Roster>, CliError> {
        let Some(file) = &self.roster else { return Ok(None) };
        let name = printable(&file.to_string_lossy()).into_owned();
        let refuse = |subject: &str, why: String| CliError::Refused(format!("{subject}: {why}"));
        let mut roster = Roster::open(&read_at_most(file, MAX_BYTES)?, self.encoding.as_deref(), decode)
            .map_err(|why| refuse(&name, why))?;
        if let Some(warning) = roster.encoding_warning() {
            say(err, &format!("{name}: {warning}"));
        }
        if let Some(column) = &self.number_column {
            roster.set_number_column(column).map_err(|why| refuse("--number-column", why))?;
        }
        roster.check_numbers().map_err(|why| refuse(&name, why))?;
        let option = if self.fill.is_some() { "--fill" } else { "--column" };
        roster.check_target(self.target()).map_err(|why| refuse(option, why))?;
        Ok(Some(roster))
    }

    /// Prints the filled roster to `out`. The unmatched students and the warnings go to `err`, because the
    /// platform would import them as grades.
    pub(super) fn print(
        &self,
        roster: &Roster,
        book: &Gradebook,
        weights: Weights,
        out: &mut dyn Write,
        err: &mut dyn Write,
    ) -> Result<(), CliError> {
        let filled = roster.fill(book, weights, self.target()).map_err(CliError::Refused)?;
        let remarks = book.notable_remarks();
        for student in book.students() {
            let file = printable(&book.rows()[student.row].file);
            for warning in student.warnings.iter().chain(&remarks[student.row]) {
                say(err, &format!("{file}: {warning}"));
            }
        }
        for line in filled.notes.iter().chain(&book.describe_assignment()).chain([&filled.summary]) {
            say(err, line);
        }
        Ok(out.write_all(filled.csv.as_bytes())?)
    }
}

fn decode(encoding: &str, bytes: &[u8]) -> Option<String> {
    let encoding = encoding_rs::Encoding::for_label_no_replacement(encoding.as_bytes())?;
    Some(encoding.decode_without_bom_handling_and_without_replacement(bytes)?.into_owned())
}
