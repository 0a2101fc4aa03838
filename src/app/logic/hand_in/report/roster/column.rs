//! Chooses the column that receives the grades, and scales the grades to its points.

use lightcone_words::controls::printable;
use lightcone_words::say;

use super::layout::Export;
use super::{Roster, is_points_row};
use crate::logic::hand_in::format::numerals::Decimal;
use crate::logic::hand_in::weights::Grade;

/// The maximum number of digits before the decimal separator of a column's maximum.
const MAX_DIGITS: usize = 9;
/// The number of decimal places that Moodle stores.
const MAX_PLACES: usize = 5;

/// The ways in which Moodle's export shows an item, other than as points.
const MOODLE_DISPLAYS: [&str; 3] = ["Percentage", "Letter", "Feedback"];

/// The column that receives the grades.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target<'a> {
    /// A new last column with this heading, out of 100.
    New(&'a str),
    /// The empty cells of an assignment.
    Existing {
        /// The title or heading of the assignment's column.
        name: &'a str,
        /// The assignment's maximum, as the teacher typed it. Only Moodle's export needs one.
        maximum: Option<&'a str>,
    },
}

/// A checked [`Target`].
pub(super) struct Column {
    /// The index among the headings, or their number if the column is new.
    pub(super) index: usize,
    pub(super) heading: String,
    /// The maximum points, as the roster writes them unless it uses an exponent or other digits than ASCII's.
    pub(super) points_text: String,
    /// The maximum points, in units of the last decimal place of a grade.
    units: u64,
    /// The number of decimal places of a grade.
    places: usize,
    separator: char,
}

impl Column {
    /// Creates a column whose maximum is written as `text`. Returns `None` unless that is a usable number.
    fn new(index: usize, heading: &str, text: &str) -> Option<Self> {
        let Decimal { whole, fraction } = Decimal::parse(text).filter(|it| it.whole.len() <= MAX_DIGITS)?;
        // With fewer places than the maximum, full marks could be rounded to more than the platform accepts.
        let places = fraction.len().clamp(2, MAX_PLACES);
        let units = format!("{whole}{fraction:0<places$.places$}").parse().ok()?;
        let separator = if text.rfind(',') > text.rfind('.') { ',' } else { '.' };
        let mut column = Self {
            index,
            heading: heading.to_owned(),
            points_text: text.to_owned(),
            units,
            places,
            separator,
        };
        if text.contains(|sign: char| !sign.is_ascii_digit() && !sign.is_whitespace() && !",.".contains(sign))
        {
            column.points_text = column.format(units);
        }
        Some(column)
    }

    /// Formats `grade` as points of this column, with the roster's decimal separator.
    pub(super) fn scale(&self, grade: Grade) -> String {
        self.format((u64::from(grade.hundredths) * self.units + 5_000) / 10_000)
    }

    fn format(&self, units: u64) -> String {
        let (places, one) = (self.places, 10_u64.pow(self.places as u32));
        format!("{}{}{:0places$}", units / one, self.separator, units % one)
    }
}

/// Returns whether `text` is a number such as `1,000`, which may mean 1 or 1000 as an assignment's maximum.
fn is_ambiguous(text: &str) -> bool {
    matches!(text.as_bytes(), [b'1'..=b'9', b',' | b'.', _, _, _])
}

/// Splits off the brackets in which Canvas appends an assignment's ID, and Moodle the display type.
fn split_heading(heading: &str) -> (&str, &str) {
    let parts = heading.trim().strip_suffix(')').and_then(|rest| rest.rsplit_once(" ("));
    parts.unwrap_or((heading, ""))
}

fn is_same_text(one: &str, other: &str) -> bool {
    one.to_lowercase().split_whitespace().eq(other.to_lowercase().split_whitespace())
}

fn quoted_list<'a>(headings: impl Iterator<Item = &'a str>) -> String {
    Vec::from_iter(headings.map(|heading| ["“", &printable(heading), "”"].concat())).join(", ")
}

impl Roster {
    /// Returns the headings of the columns that can be filled.
    pub fn assignments(&self) -> Vec<&str> {
        let indices = (0..self.headings.len()).filter(|index| self.is_assignment(*index));
        indices.map(|index| self.headings[index].as_str()).collect()
    }

    fn is_assignment(&self, index: usize) -> bool {
        let (title, detail) = split_heading(&self.headings[index]);
        match self.layout.export {
            Export::Canvas => detail.parse::<u64>().is_ok(),
            // Moodle names an activity's type before a colon, and computes totals itself.
            Export::Moodle => {
                let is_total = title.split(' ').next_back() == Some("total") && !title.contains(':');
                !is_total && !detail.is_empty() && !self.is_other_display(index)
            }
            Export::Worksheet { grade, .. } => index == grade,
        }
    }

    /// Returns whether a column of Moodle's export shows an item's percentages, letters or feedback. Moodle would
    /// import points as they are, so they do not belong there.
    fn is_other_display(&self, index: usize) -> bool {
        let (title, detail) = split_heading(&self.headings[index]);
        // The headings may be translated, but the points come first among the columns of one item.
        let is_repeated = detail != "Real"
            && self.headings[..index]
                .last()
                .map(|it| split_heading(it))
                .is_some_and(|it| it.0 == title && it.1 != detail);
        MOODLE_DISPLAYS.contains(&detail)
            || is_repeated
            || self.rows.iter().any(|cells| cells[index].ends_with('%'))
    }

    /// Returns the heading of a worksheet's only grade column, or `None` for a gradebook's export.
    pub fn only_assignment(&self) -> Option<&str> {
        let Export::Worksheet { grade, .. } = self.layout.export else { return None };
        Some(&self.headings[grade])
    }

    /// Returns whether the teacher has to give the maximum of an existing column.
    pub fn lacks_maximum(&self) -> bool {
        self.layout.export == Export::Moodle
    }

    /// Checks that `target` can receive grades.
    ///
    /// # Errors
    /// Returns the problem and its remedy if the platform would overwrite or ignore a new column, or if an
    /// existing column is missing or has no positive maximum.
    pub fn check_target(&self, target: Target<'_>) -> Result<(), String> {
        self.target_column(target).map(drop)
    }

    pub(super) fn target_column(&self, target: Target<'_>) -> Result<Column, String> {
        match (target, self.only_assignment()) {
            (Target::New(heading), None) => self.new_column(heading.trim()),
            (Target::Existing { name, maximum }, only)
                if only.is_none_or(|only| is_same_text(only, name)) =>
            {
                self.existing_column(self.column(name)?, maximum)
            }
            _ => Err(say!("roster.worksheet-column").to_owned()),
        }
    }

    fn new_column(&self, column: &str) -> Result<Column, String> {
        let is_total = ["Current ", "Final ", "Override "].iter().any(|start| {
            ["Score", "Points", "Grade"].iter().any(|end| column.contains(&[*start, *end].concat()))
        });
        if !column.starts_with(char::is_alphanumeric) || printable(column) != column {
            Err(say!("roster.bad-column").to_owned())
        } else if let Some(&index) = self.columns_named(column).first() {
            let heading = printable(&self.headings[index]);
            Err(match self.is_assignment(index) {
                true => say!("roster.taken-assignment", heading),
                false => say!("roster.taken-column", heading),
            })
        } else if is_total && self.layout.export == Export::Canvas {
            Err(say!("roster.total-column", column))
        } else {
            let (index, heading, points_text) = (self.headings.len(), column.to_owned(), "100.00".to_owned());
            Ok(Column { index, heading, points_text, units: 10_000, places: 2, separator: '.' })
        }
    }

    fn existing_column(&self, index: usize, maximum: Option<&str>) -> Result<Column, String> {
        let heading = printable(&self.headings[index]).into_owned();
        let given = maximum.map(str::trim).filter(|text| !text.is_empty());
        // Moodle never groups the thousands in a worksheet.
        let column = |text: &str| match is_ambiguous(text) && self.only_assignment().is_none() {
            true => None,
            false => Column::new(index, &self.headings[index], text),
        };
        let points_text = match self.layout.export {
            Export::Canvas => {
                let row = self.rows.iter().find(|cells| is_points_row(cells));
                row.map_or("", |cells| &cells[index]).to_owned()
            }
            Export::Worksheet { maximum: Some(at), .. } => {
                self.rows.first().map_or("", |cells| &cells[at]).to_owned()
            }
            Export::Worksheet { maximum: None, .. } => return Err(say!("roster.scale").to_owned()),
            Export::Moodle if self.assignments().is_empty() && self.is_other_display(index) => {
                return Err(say!("roster.not-points", heading));
            }
            Export::Moodle if !self.is_assignment(index) => {
                let headings = quoted_list(self.assignments().into_iter());
                return Err(say!("roster.not-an-item", heading, headings));
            }
            Export::Moodle => match given {
                // The teacher's comma need not be Moodle's decimal separator.
                Some(text) if column(text).is_some_and(|column| column.units > 0) => text.replace(',', "."),
                Some(text) => return Err(say!("roster.bad-maximum", maximum = printable(text))),
                None => return Err(say!("roster.no-maximum", heading)),
            },
        };
        match column(&points_text) {
            Some(_) if given.is_some_and(|text| Decimal::parse(text) != Decimal::parse(&points_text)) => {
                Err(say!("roster.other-maximum", heading, points = points_text))
            }
            Some(column) if column.units > 0 => Ok(column),
            Some(_) => Err(say!("roster.zero-points", heading)),
            None if points_text.is_empty() => Err(say!("roster.no-points", heading)),
            None => Err(say!("roster.bad-points", heading, points = printable(&points_text))),
        }
    }

    /// Returns the index of the only column with the heading or title `name`.
    pub(super) fn column(&self, name: &str) -> Result<usize, String> {
        let found = self.columns_named(name);
        let name = printable(name).into_owned();
        match found[..] {
            [index] => Ok(index),
            [] => Err(say!("roster.absent-column", name, headings = quoted_list(self.headings()))),
            _ => {
                let headings = quoted_list(found.iter().map(|index| self.headings[*index].as_str()));
                Err(say!("roster.ambiguous-column", name, headings))
            }
        }
    }

    /// Returns the columns with the heading `name`, or else those with that title. A title may omit the type
    /// of a Moodle activity, as `Week 3` does for `Assignment: Week 3`.
    fn columns_named(&self, name: &str) -> Vec<usize> {
        let those = |is_named: &dyn Fn(usize) -> bool| {
            Vec::from_iter((0..self.headings.len()).filter(|at| is_named(*at)))
        };
        let exact = those(&|at| is_same_text(&self.headings[at], name));
        if !exact.is_empty() {
            return exact;
        }
        let mut titled = those(&|at| {
            let (title, detail) = split_heading(&self.headings[at]);
            let is_activity = title.split_once(':').is_some_and(|(_, title)| is_same_text(title, name));
            detail != "Feedback" && (is_same_text(title, name) || is_activity && self.lacks_maximum())
        });
        if titled.iter().any(|at| self.is_assignment(*at)) {
            titled.retain(|at| self.is_assignment(*at));
        }
        titled
    }
}
