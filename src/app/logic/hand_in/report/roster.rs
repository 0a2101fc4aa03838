//! Turns a *roster*, a class list that Canvas or Moodle exports as CSV, into a file that imports new grades.
//!
//! The formats follow Canvas's `lib/gradebook_importer.rb`, and Moodle's `grade/import/csv/classes/load_data.php`
//! and `mod/assign/feedback/offline/importgradeslib.php`. These importers apply every cell that they are given,
//! even an empty one, so the result has no other grade column and no student without a new grade.
//!
//! The result is always comma-separated UTF-8, which both platforms read by default. It has no byte order mark,
//! because Canvas compares the first heading with `LastName` exactly.

mod column;
mod encoding;
mod fill;
mod layout;
mod matching;
mod names;

use lightcone_words::controls::printable;
use lightcone_words::say;

pub use self::column::Target;
pub use self::encoding::{CODE_PAGES, Decoder, needs_code_page};
pub use self::fill::{DoubtfulMatch, ImportFile};
use self::layout::Layout;
pub use self::matching::{Decision, Decisions};
use super::table::{self, Record};

/// The default heading of the added column.
pub const COLUMN: &str = "Lightcone";

/// The maximum size of a roster, in bytes.
pub const MAX_BYTES: usize = 16 << 20;

/// The separators that Moodle offers, which include those that spreadsheets use.
const SEPARATORS: [u8; 4] = *b",;\t:";

/// The first cell of the row in which Canvas gives each assignment's maximum.
const POINTS_ROW: &str = "Points Possible";

/// A class list with its existing grades.
#[derive(Clone, Debug)]
pub struct Roster {
    layout: Layout,
    headings: Vec<String>,
    /// The rows below the headings, each with one trimmed cell per heading.
    rows: Vec<Vec<String>>,
    /// The indices of the columns that a student number is looked up in.
    numbers: Vec<usize>,
}

impl Roster {
    /// Reads a roster from a file's bytes, which are UTF-8, UTF-16 with a byte order mark, or in `code_page`.
    ///
    /// # Errors
    /// Returns the problem and its remedy if the file is a workbook, cannot be decoded, or [`Self::read`] fails.
    pub fn open(bytes: &[u8], code_page: Option<&str>, decoder: Decoder) -> Result<Self, String> {
        Self::read(&encoding::decode(bytes, code_page, decoder)?)
    }

    /// Parses a roster. Lines above the headings are dropped.
    ///
    /// # Errors
    /// Returns the problem and its remedy if the text is not such an export, or a row is damaged.
    pub fn read(text: &str) -> Result<Self, String> {
        for separator in SEPARATORS {
            let (records, unclosed) = table::read(text, separator);
            let Some((start, layout)) =
                (0..records.len()).find_map(|at| Some((at, Layout::recognise(&records[at..])?)))
            else {
                continue;
            };
            if let Some(line) = unclosed {
                return Err(say!("roster.unclosed", line));
            }
            let headings = trimmed(layout::headings(&records[start]));
            let mut rows = Vec::new();
            for Record { line, cells } in records.into_iter().skip(start + 1) {
                if cells.iter().skip(headings.len()).any(|cell| !cell.trim().is_empty()) {
                    return Err(say!("roster.long-row", line, n = headings.len()));
                }
                let mut cells = trimmed(&cells);
                cells.resize(headings.len(), String::new());
                rows.push(cells);
            }
            return Ok(Self { numbers: layout.identifiers.clone(), layout, headings, rows });
        }
        Err(say!("roster.unknown").to_owned())
    }

    /// Returns the headings of all columns.
    pub fn headings(&self) -> impl Iterator<Item = &str> {
        self.headings.iter().map(String::as_str)
    }

    /// Looks up student numbers only in the column `name`.
    ///
    /// # Errors
    /// Returns the problem and its remedy unless exactly one column has that name.
    pub fn set_number_column(&mut self, name: &str) -> Result<(), String> {
        self.numbers = vec![self.column(name)?];
        Ok(())
    }

    /// Checks that the roster has a column in which to look up student numbers.
    ///
    /// # Errors
    /// Returns the problem and its remedy if it has none of the usual columns, and none was named.
    pub fn check_numbers(&self) -> Result<(), String> {
        if self.numbers.is_empty() { Err(say!("roster.no-numbers").to_owned()) } else { Ok(()) }
    }

    /// Returns text that shows whether the code page is right: the name with the most non-ASCII characters, or
    /// another cell if no name has any.
    pub fn non_ascii_sample(&self) -> String {
        let count = |text: &String| text.chars().filter(|sign| !sign.is_ascii()).count();
        let name = self.rows.iter().map(|cells| self.name_in(cells)).max_by_key(count);
        let cells = self.headings.iter().chain(self.rows.iter().flatten());
        let sample = name.iter().chain(cells).find(|text| !text.is_ascii());
        sample.map(|text| printable(text).into_owned()).unwrap_or_default()
    }

    fn name_in(&self, cells: &[String]) -> String {
        Vec::from_iter(self.layout.names.iter().map(|at| cells[*at].as_str())).join(" ")
    }
}

fn trimmed(cells: &[String]) -> Vec<String> {
    cells.iter().map(|cell| cell.trim().to_owned()).collect()
}

fn is_points_row(cells: &[String]) -> bool {
    cells[0].contains(POINTS_ROW)
}
