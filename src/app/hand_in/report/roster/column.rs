//! Chooses the column that receives the grades, and scales the grades to its points.

use lightcone_words::controls::printable;
use lightcone_words::say;

use super::{Platform, Roster, is_points_row};
use crate::hand_in::weights::Grade;

/// The column that receives the grades.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target<'a> {
    /// A new last column with this heading, out of 100.
    New(&'a str),
    /// The empty cells of the Canvas assignment with this title or heading, out of its points.
    Existing(&'a str),
}

/// A column of a Canvas assignment.
pub(super) struct Assignment {
    /// The index among the headings.
    pub(super) index: usize,
    /// The maximum points, as the roster writes them.
    pub(super) points_text: String,
    points: f64,
}

impl Assignment {
    /// Formats `grade` as points of this assignment, with two decimal places and the roster's decimal separator.
    pub(super) fn scale(&self, grade: Grade) -> String {
        let hundredths = (f64::from(grade.hundredths) * self.points / 100.0).round() as u64;
        let has_comma = self.points_text.rfind(',') > self.points_text.rfind('.');
        format!("{}{}{:02}", hundredths / 100, if has_comma { ',' } else { '.' }, hundredths % 100)
    }
}

/// Parses a number whose last comma or full stop is the decimal separator, as Canvas does. Returns `None` for a
/// number such as `1,000`, which may mean 1 or 1000.
pub(super) fn parse_points(text: &str) -> Option<f64> {
    let text = text.replace(char::is_whitespace, "");
    let (whole, fraction) = text.rsplit_once([',', '.']).unwrap_or((&text, ""));
    let whole = whole.replace([',', '.'], "");
    if fraction.len() == 3 || !whole.chars().chain(fraction.chars()).all(|sign| sign.is_ascii_digit()) {
        return None;
    }
    let digits: u32 = [&whole, fraction].concat().parse().ok()?;
    Some(f64::from(digits) / f64::from(10_u32.checked_pow(fraction.len() as u32)?))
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
    /// Returns the headings of the Canvas assignments. A Moodle roster has none.
    pub fn assignments(&self) -> Vec<&str> {
        let has_id = |heading: &&str| split_heading(heading).1.parse::<u64>().is_ok();
        self.headings().filter(|_| self.platform == Platform::Canvas).filter(has_id).collect()
    }

    /// Checks that `target` can receive grades.
    ///
    /// # Errors
    /// Returns the problem and its remedy if the platform would overwrite or ignore a new column, or if an
    /// existing column is missing or has no positive points.
    pub fn check_target(&self, target: Target<'_>) -> Result<(), String> {
        match target {
            Target::New(heading) => self.check_new(heading.trim()),
            Target::Existing(name) => self.assignment(name).map(drop),
        }
    }

    fn check_new(&self, column: &str) -> Result<(), String> {
        let is_total = ["Current ", "Final ", "Override "].iter().any(|start| {
            ["Score", "Points", "Grade"].iter().any(|end| column.contains(&[*start, *end].concat()))
        });
        if !column.starts_with(char::is_alphanumeric) || printable(column) != column {
            Err(say!("roster.bad-column").to_owned())
        } else if let Some(index) = self.columns_named(column).first() {
            let heading = self.headings[*index].as_str();
            Err(match self.assignments().contains(&heading) {
                true => say!("roster.taken-assignment", heading = printable(heading)),
                false => say!("roster.taken-column", heading = printable(heading)),
            })
        } else if is_total && self.platform == Platform::Canvas {
            Err(say!("roster.total-column", column))
        } else {
            Ok(())
        }
    }

    pub(super) fn assignment(&self, name: &str) -> Result<Assignment, String> {
        if self.platform == Platform::Moodle {
            return Err(say!("roster.moodle-fill").to_owned());
        }
        let index = self.column(name)?;
        let heading = printable(&self.headings[index]).into_owned();
        let cell =
            self.rows.iter().find(|cells| is_points_row(cells)).map_or("", |cells| cells[index].trim());
        match parse_points(cell) {
            Some(points) if points > 0.0 => Ok(Assignment { index, points_text: cell.to_owned(), points }),
            Some(_) => Err(say!("roster.zero-points", heading)),
            None if cell.is_empty() => Err(say!("roster.no-points", heading)),
            None => Err(say!("roster.bad-points", heading, points = printable(cell))),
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

    /// Returns the columns with the heading `name`, or else those with that title.
    fn columns_named(&self, name: &str) -> Vec<usize> {
        let those = |part: fn(&str) -> &str| {
            Vec::from_iter(
                (0..self.headings.len()).filter(|at| is_same_text(part(&self.headings[*at]), name)),
            )
        };
        let exact = those(|heading| heading);
        if exact.is_empty() { those(|heading| split_heading(heading).0) } else { exact }
    }
}
