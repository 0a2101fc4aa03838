//! What the boards give when they are measured, against tables that were worked out by other means.

use lightcone::app::matrix::{self, Board as Count};
use lightcone::explore::matrix::Worker;
use lightcone::explore::{Matrix, Tally};
use lightcone::scenes::board::{self, Board};

/// Measures a board with so many runs a cell; what its first question counted, row by row.
fn measured(board: &Board, runs: u64) -> Vec<Vec<Tally>> {
    let mut matrix = Matrix::of_board(board).expect("settings that fit");
    matrix.seeds = 0..runs;
    let mut worker = Worker::default();
    let mut tallies = vec![vec![Tally::default(); board.columns.len()]; board.rows.len()];
    for chunk in matrix.chunks() {
        let tally = worker.work(&matrix, &chunk).expect("settings that fit");
        for (row, column) in board.cells() {
            let Some(claim) = board.asks(column)[0].claim(board) else { continue };
            if matrix.row_of(row, column, claim.id) == Some(chunk.cell) {
                tallies[row][column].merge(&tally);
            }
        }
    }
    tallies
}

/// Which remedy bears which trouble: found by a model of its own, which knows instants and no simulator.
#[test]
fn only_tokens_at_reads_and_writes_bear_all_troubles() {
    let expected = [
        // none, looks again, off then next, next then off, tokens at writes, tokens at reads and writes
        "x.....", "xx....", "x..xx.", "xxxx..", "xxxxx.", "xx....",
    ];
    let board = board::find("ghost", "troubles").expect("a board");
    for (row, tallies) in measured(board, 40).iter().enumerate() {
        let line: String = tallies
            .iter()
            .map(|tally| match (tally.held, tally.broken) {
                (40, 0) => '.',
                (0, 40) => 'x',
                _ => '?',
            })
            .collect();
        assert_eq!(line, expected[row], "{}: {tallies:?}", board.rows[row].title);
    }
}

#[test]
fn with_three_backends_only_hedging_meets_the_target_on_every_day() {
    let board = board::find("chaos-day", "days").expect("a board");
    let always = |row: Vec<u64>| row.iter().map(|&held| held == board.runs).collect::<Vec<_>>();
    let found: Vec<_> = held(board, board.runs).into_iter().map(always).collect();
    assert_eq!(found, [[false, false], [false, true], [false, false], [true, true]]);
}

/// In how many of so many runs the first question was answered by yes, row by row and column by column.
fn held(board: &Board, runs: u64) -> Vec<Vec<u64>> {
    let row = |row: Vec<Tally>| row.iter().map(|tally| tally.held).collect();
    measured(board, runs).into_iter().map(row).collect()
}

/// All runs of a board, counted as the page does.
fn counted(board: &Board) -> Count {
    let mut count = Count::new(Matrix::of_board(board).expect("settings that fit"));
    let mut worker = Worker::default();
    while let Some(chunk) = count.take(1) {
        let tally = worker.work(count.matrix(), &chunk).expect("settings that fit");
        count.done(1, &tally);
    }
    count
}

/// The four classes of Abadi's paper, with an example each; the costs follow from ways of 1 and of 20 ms.
#[test]
fn each_of_the_four_stores_has_its_own_place() {
    let board = board::find("two-questions", "stores").expect("a board");
    let count = counted(board);
    let says = |row, column| matrix::measured(board, &count, row, column).figures[0].0.clone();
    let says = |row| [0, 1, 2, 3, 4].map(|column| says(row, column));
    assert_eq!(says(0), ["✓ yes", "✗ no", "✗ no", "2/2", "PA/EL"]);
    assert_eq!(says(1), ["✗ no", "✓ yes", "✓ yes", "42/82", "PC/EC"]);
    assert_eq!(says(2), ["✓ yes", "✗ no", "✓ yes", "42/42", "PA/EC"]);
    assert_eq!(says(3), ["✗ no", "✗ no", "✗ no", "2/42", "PC/EL"]);
}

#[test]
fn each_store_of_the_ladder_breaks_what_it_can_break() {
    // Linearizable, sequential, causal, read your writes.
    // Who reads the newest of two can read backward, which breaks all that is asked of more than one's own writes.
    let expected = ["xxxx", "xxx.", "xxx.", "xx..", "x...", "...."];
    let board = board::find("promises", "ladder").expect("a board");
    let tallies = measured(board, board.runs);
    for (row, expected) in tallies.iter().zip(expected) {
        let line: String = row.iter().map(|tally| if tally.broken > 0 { 'x' } else { '.' }).collect();
        assert_eq!(line, expected, "{tallies:?}");
    }
}

/// What is proven of each protocol: FloodSet bears a crash where time has a bound, votes and terms bear any time, and generals by
/// word of mouth a liar among four, where time has a bound. Each cell outside of that has runs that disagree.
#[test]
fn each_protocol_disagrees_outside_of_its_model_alone() {
    // One stops; calm later and one comes back; no bound and one stops; one lies.
    let expected = [".xxx", "...x", "...x", ".xx."];
    let board = board::find("models", "models").expect("a board");
    let tallies = measured(board, board.runs);
    for (row, expected) in tallies.iter().zip(expected) {
        let line: String = row.iter().map(|tally| if tally.broken > 0 { 'x' } else { '.' }).collect();
        assert_eq!(line, expected, "{tallies:?}");
    }
}
#[test]
fn only_fixed_rules_against_a_network_that_plays_never_end() {
    let board = board::find("undecided", "ends").expect("a board");
    assert_eq!(held(board, 40), [[40, 40], [40, 40], [0, 40]]);
}

/// FLP: no deterministic protocol always agrees and finishes under asynchrony with one crash. Sampled runs do not show that.
#[test]
fn no_sampled_tick_stands_where_theory_rules_it_out() {
    let board = board::find("models", "models").expect("a board");
    let count = counted(board);
    let cell = |row, column| {
        let figures = matrix::measured(board, &count, row, column).figures;
        figures.iter().map(|(said, detail)| format!("{said} {detail}").trim().to_owned()).collect::<Vec<_>>()
    };
    let (paxos, ben_or, asynchronous, byzantine) = (1, 2, 2, 3);
    assert_eq!(cell(paxos, 0), ["✓ agree", "✓ finish"]);
    assert_eq!(cell(paxos, asynchronous), ["✓ agree", "✗ may not finish by FLP"]);
    assert_eq!(cell(ben_or, asynchronous), ["✓ agree", "✓ finish with probability 1"]);
    for row in (0..board.rows.len()).filter(|row| *row != ben_or) {
        assert!(cell(row, asynchronous).iter().any(|it| it.starts_with('✗')), "{row}");
    }
    for row in [paxos, ben_or] {
        assert!(cell(row, byzantine).iter().all(|it| it.starts_with('✗')), "{:?}", cell(row, byzantine));
    }
}
