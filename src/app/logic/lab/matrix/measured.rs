//! The cell contents of a scene's board (a table of settings), based on the runs completed so far.
//!
//! A tick always means the good outcome, and a count always refers to failing runs. Must not depend on how a
//! cell is drawn.

use lightcone_course::explore::Tally;
use lightcone_course::scenes::Evidence;
use lightcone_course::scenes::board::{Ask, Board};
use lightcone_diagram::grid::Level;
use lightcone_engine::base::Seed;
use lightcone_words::{say, translate};

use super::{Board as Count, level};

/// The contents of a cell in a table of settings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Measured {
    /// The cell's verdicts, each with a failure count if only some runs failed:
    /// `("✗ disagree", "in 3 of 30 runs")`.
    pub figures: Vec<(String, String)>,
    /// The pass-rate category of the cell's worst verdict.
    pub level: Level,
    /// The seed of the first run that violated a claim.
    pub broken: Option<Seed>,
}

/// Returns the contents of a table cell, based on the runs completed so far.
pub fn measured(board: &Board, count: &Count, row: usize, column: usize) -> Measured {
    let mut cell = Measured::default();
    let counted = |column: usize, claim: &str| {
        let index = count.matrix().row_of(row, column, claim)?;
        Some(count.figures().tally(index)).filter(|tally| tally.runs() > 0)
    };
    // The index of the most recent claim's verdict, if that verdict is a tick.
    let mut tick: Option<usize> = None;
    for ask in board.asks(column) {
        let tally = ask.claim(board).and_then(|claim| counted(column, claim.id));
        tick = tick.filter(|_| ask.claim(board).is_none());
        match (ask, tally) {
            (Ask::RuledOut(of, words, why), _) if *of == row => {
                let Some(index) = tick else { continue };
                cell.figures[index] = (format!("✗ {}", translate(words)), translate(why).to_owned());
                cell.level = cell.level.max(Level::Most);
            }
            (Ask::Provided(of, condition), _) if *of == row => {
                let Some(index) = tick else { continue };
                translate(condition).clone_into(&mut cell.figures[index].1);
            }
            (Ask::Reads(read), _) if count.figures().runs() > 0 || count.is_done() => {
                cell.figures.push((read_once(board, row, column, *read), String::new()));
            }
            (Ask::Sums(says), _) if count.is_done() => {
                let of = |column: usize, claim: &str| {
                    counted(column, claim).map_or((0, 0), |tally| (tally.held, tally.runs()))
                };
                let said = says(&of);
                cell.figures.extend(Some((said, String::new())).filter(|(said, _)| !said.is_empty()));
            }
            (Ask::Breaks(_, words) | Ask::Holds(_, words), Some(tally)) => {
                let is_bad = matches!(ask, Ask::Breaks(..));
                // An undecided run has violated nothing, but has not achieved anything either.
                let failed = tally.broken + if is_bad { 0 } else { tally.undecided };
                // One failing run justifies a cross, but a tick must wait for all runs.
                if failed == 0 && tally.runs() < board.runs && !count.is_done() {
                    continue;
                }
                let tally = Tally { held: tally.runs() - failed, broken: failed, undecided: 0, ..*tally };
                tick = (failed == 0).then_some(cell.figures.len());
                cell.figures.push(verdict(words, is_bad, &tally));
                cell.level = cell.level.max(level(&tally));
                cell.broken = cell.broken.or(tally.first_broken);
            }
            _ => {}
        }
    }
    cell
}

/// Formats a result as `(verdict, failure count)`, such as `("✗ disagree", "in 3 of 30 runs")`. The count is
/// empty if all runs or none failed. `is_bad` is whether the label `words` describes failure rather than
/// success.
fn verdict(words: &str, is_bad: bool, tally: &Tally) -> (String, String) {
    let (failed, runs) = (tally.broken, tally.runs());
    let said = match words {
        "" if failed == 0 => say!("measured.yes").to_owned(),
        "" if failed == runs => say!("measured.no").to_owned(),
        "" if failed > tally.held => say!("measured.seldom").to_owned(),
        "" => say!("measured.not-always").to_owned(),
        _ if is_bad == (failed > 0) => words.to_owned(),
        _ => say!("measured.do-not", words),
    };
    let count = match words {
        _ if failed == 0 || failed == runs => String::new(),
        "" => say!("measured.fail", failed, runs),
        _ => say!("measured.in-runs", failed, runs),
    };
    (format!("{} {said}", if failed == 0 { '✓' } else { '✗' }), count)
}

/// Runs a cell once with the scene's default seed, and applies `read` to the finished run.
fn read_once(board: &Board, row: usize, column: usize, read: fn(&Evidence<'_>) -> String) -> String {
    let Ok(spec) = board.run(row, column) else { return String::new() };
    let mut engine = spec.start();
    while engine.step().is_ok() {}
    read(&Evidence::new(&engine, &spec, true))
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_course::explore::Matrix;
    use lightcone_course::explore::matrix::Worker;
    use lightcone_course::scenes::board;

    #[test]
    fn cell_shows_a_check_mark_only_when_no_run_fails() {
        for (words, is_bad, broken, said, count) in [
            ("", true, 0, "✓ yes", ""),
            ("", false, 0, "✓ yes", ""),
            ("", true, 20, "✗ no", ""),
            ("", false, 3, "✗ not always", "3 of 20 runs fail"),
            ("", true, 17, "✗ seldom", "17 of 20 runs fail"),
            ("split", true, 0, "✓ don't split", ""),
            ("split", true, 3, "✗ split", "in 3 of 20 runs"),
            ("finish", false, 0, "✓ finish", ""),
            ("finish", false, 20, "✗ don't finish", ""),
        ] {
            let tally = Tally { held: 20 - broken, broken, ..Tally::default() };
            assert_eq!(verdict(words, is_bad, &tally), (said.to_owned(), count.to_owned()));
        }
    }

    #[test]
    fn cell_shows_failure_immediately_but_success_only_after_all_runs() {
        let board = board::find("ghost", "troubles").expect("a board");
        let mut count = Count::new(Matrix::of_board(board).expect("settings that fit"));
        assert_eq!(measured(board, &count, 0, 0), Measured::default());
        let mut worker = Worker::default();
        // The first two runs of each cell.
        for _ in board.cells() {
            let chunk = count.take(1).expect("work");
            let tally = worker.work(count.matrix(), &chunk).expect("settings that fit");
            count.done(1, &tally);
        }
        let says = |count: &Count, column| {
            let cell = measured(board, count, 0, column);
            (cell.figures, cell.level, cell.broken)
        };
        let figure = |said: &str| vec![(said.to_owned(), String::new())];
        let last = board.columns.len() - 1;
        assert_eq!(says(&count, 0), (figure("✗ no"), Level::None, Some(Seed(0))));
        assert_eq!(says(&count, last), (Vec::new(), Level::Unknown, None));
        while let Some(chunk) = count.take(1) {
            let tally = worker.work(count.matrix(), &chunk).expect("settings that fit");
            count.done(1, &tally);
        }
        assert_eq!(says(&count, last), (figure("✓ yes"), Level::All, None));
    }
}
