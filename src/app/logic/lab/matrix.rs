//! Presents the fault matrix: the text and description of each cell, and the whole matrix as a grid.
//!
//! Must not depend on how the results are computed or where they are displayed.

mod board;
mod measured;
mod task;

pub use board::Board;
pub use measured::{Measured, measured};
pub use task::{Counter, Smallest, Task};

use crate::state::titles;

use lightcone_course::explore::matrix::{Cell, Column, Figures};
use lightcone_course::explore::{Matrix, Tally};
use lightcone_diagram::grid::{Grid, GridCell, Level};
use lightcone_engine::base::Ratio;
use lightcone_faults as faults;
use lightcone_words::say;

/// Classifies a cell by the fraction of runs in which its claim held.
pub fn level(tally: &Tally) -> Level {
    match tally.share() {
        None => Level::Unknown,
        Some(_) if tally.held == tally.runs() => Level::All,
        Some(_) if tally.held == 0 => Level::None,
        Some(share) if share.kept >= Ratio::percent(90) => Level::Most,
        Some(_) => Level::Part,
    }
}

/// Formats a ratio as a percentage with at most three digits. Never rounds to 0 % or 100 %.
///
/// ```
/// use lightcone_app::matrix::percent;
/// use lightcone_engine::base::Ratio;
///
/// let texts = [1_000_000, 999_990, 954_321, 120_000, 4_400, 20, 0].map(|ppm| percent(Ratio::per_million(ppm)));
/// assert_eq!(texts, ["100 %", "99.9 %", "95.4 %", "12 %", "0.4 %", "0.1 %", "0 %"]);
/// ```
pub fn percent(share: Ratio) -> String {
    match share.millionths() {
        0 => "0 %".to_owned(),
        1_000_000 => "100 %".to_owned(),
        ppm @ (0..95_000 | 900_000..) => {
            let tenths = (ppm / 1_000).clamp(1, 999);
            match tenths % 10 {
                0 => format!("{} %", tenths / 10),
                digit => format!("{}.{digit} %", tenths / 10),
            }
        }
        ppm => format!("{} %", (ppm + 5_000) / 10_000),
    }
}

/// Returns a cell's text: the percentage of runs in which the claim held, or "…" before any run.
pub fn text(tally: &Tally) -> String {
    tally.share().map_or_else(|| "…".to_owned(), |share| percent(share.kept))
}

/// Describes a cell's results in one sentence.
pub fn counts(tally: &Tally) -> String {
    if tally.runs() == 0 {
        return say!("matrix.no-run-has-been").to_owned();
    }
    let more = match (tally.broken, tally.undecided) {
        (0, 0) => String::new(),
        (broken, 0) => say!("matrix.broke-it", broken = thousands(broken)),
        (0, undecided) => say!("matrix.never-decided-it", undecided = thousands(undecided)),
        (broken, undecided) => {
            say!("matrix.broke-it-and-never", broken = thousands(broken), undecided = thousands(undecided))
        }
    };
    say!("matrix.kept-it", share = text(tally), interval = interval(tally), more)
}

/// Formats a number with commas as thousands separators.
pub fn thousands(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

/// Describes a cell's 95 % confidence interval and its number of runs.
pub fn interval(tally: &Tally) -> String {
    match tally.share() {
        None => say!("matrix.no-run-yet").to_owned(),
        Some(share) => say!(
            "matrix.to-with-a-confidence",
            low = percent(share.low),
            high = percent(share.high),
            runs = thousands(tally.runs())
        ),
    }
}

/// Describes a matrix column by listing the assumptions that its faults violate, as worded on the UI's
/// switches.
pub fn broken(column: &Column) -> String {
    let name = |id: &&'static str| faults::find(id).map_or(*id, titles::fault);
    column.faults.iter().map(name).collect::<Vec<_>>().join("; ")
}

/// Returns a cell's accessible name, which gives its row, column and results.
pub fn name(matrix: &Matrix, cell: Cell, tally: &Tally) -> String {
    let (row, column) = (&matrix.rows[cell.row], &matrix.columns[cell.column]);
    let kept = tally
        .share()
        .map_or_else(String::new, |share| say!("matrix.so-many-kept", share = percent(share.kept)) + ", ");
    say!("matrix.without", title = row.title, assumption = broken(column), kept, interval = interval(tally))
}

/// Converts the matrix and its results to a drawable grid.
pub fn grid(matrix: &Matrix, figures: &Figures) -> Grid {
    let cell = |cell: Cell| {
        let tally = figures.tally(cell);
        let small = tally.share().map_or_else(String::new, |share| {
            let bare = |share| percent(share).trim_end_matches(" %").to_owned();
            say!("matrix.to", low = bare(share.low), high = bare(share.high))
        });
        GridCell { text: text(tally), small, name: name(matrix, cell, tally), level: level(tally) }
    };
    let row = |row: usize| {
        let cells = (0..matrix.columns.len()).map(|column| cell(Cell { row, column }));
        (matrix.rows[row].title.clone(), cells.collect())
    };
    let runs = matrix.seeds.end - matrix.seeds.start;
    let mut description = say!("matrix.in-each-cell-the", runs);
    let (counted, asked) = (figures.runs(), matrix.runs());
    if counted < asked {
        let [counted, asked] = [counted, asked].map(thousands);
        description += &format!(" {}", say!("matrix.drawn-early", counted, asked));
    }
    Grid {
        title: say!("matrix.the-fault-matrix").to_owned(),
        description,
        columns: matrix.columns.iter().map(headings).collect(),
        rows: (0..matrix.rows.len()).map(row).collect(),
    }
}

/// Returns the lines of a column's heading, one fault ID per line.
pub fn headings(column: &Column) -> Vec<String> {
    let line = |(nth, id): (usize, &&str)| if nth == 0 { (*id).to_owned() } else { format!("+ {id}") };
    column.faults.iter().enumerate().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_course::explore::Row;
    use lightcone_engine::base::Seed;

    fn tally(held: u64, broken: u64) -> Tally {
        Tally { held, broken, undecided: 0, first_broken: (broken > 0).then_some(Seed(0)) }
    }

    #[test]
    fn percentages_never_round_to_zero_or_one_hundred() {
        assert_eq!([tally(9_999, 1), tally(1, 9_999)].map(|tally| text(&tally)), ["99.9 %", "0.1 %"]);
        assert_eq!([tally(9, 0), tally(0, 9), tally(0, 0)].map(|tally| text(&tally)), ["100 %", "0 %", "…"]);
    }

    #[test]
    fn cell_rating_depends_on_the_fraction_of_passing_runs() {
        let counts = [(0, 0), (5, 0), (99, 1), (90, 10), (89, 11), (1, 99), (0, 5)];
        let levels = counts.map(|(held, broken)| level(&tally(held, broken)));
        use Level::{All, Most, None, Part, Unknown};
        assert_eq!(levels, [Unknown, All, Most, Most, Part, Part, None]);
    }

    #[test]
    fn cell_description_includes_the_row_the_column_and_the_pass_rate() {
        let rows = Row::read("letters | Letters: answered | crossed-letters both-answered").expect("a row");
        let columns = vec![Column { faults: vec!["reliable", "crashes"] }];
        let matrix = Matrix { rows, columns, seeds: 0..100 };
        let mut figures = Figures::new(&matrix);
        figures.add(Cell::default(), &tally(50, 50));
        let grid = grid(&matrix, &figures);
        let cell = &grid.rows[0].1[0];
        assert_eq!(
            cell.name,
            "Letters: answered, with “The network is reliable; Nodes don't crash” off: the property holds in \
             50 % of runs, 95 % confidence interval 40 % to 60 %, from 100 runs"
        );
        assert_eq!((cell.text.as_str(), cell.small.as_str(), cell.level), ("50 %", "40 to 60", Level::Part));
        assert_eq!(grid.columns, [["reliable", "+ crashes"]]);
    }
}
