//! Tests the rows of the fault matrix with no faults, with each single fault, and with each pair of faults.

use std::assert_matches;
use std::sync::Arc;

use lightcone_course::explore::matrix::{Cell, Column, Figures, Worker};
use lightcone_course::explore::{Matrix, Row, Sweep};
use lightcone_engine::base::{Seed, TrueTime};
use lightcone_engine::sim::{Ended, Engine};

fn rows() -> Vec<Row> {
    let text = std::fs::read_to_string("www/matrix.txt").expect("the catalogue");
    Row::read(&text).unwrap_or_else(|bad| panic!("www/matrix.txt: {}", bad.0))
}

#[test]
fn no_protocol_fails_when_all_faults_are_disabled() {
    for row in rows() {
        let spec = row.spec(&[]).expect("settings that fit");
        let mut sweep = Sweep::of_claim(spec, row.claim, row.until);
        let tally = sweep.tally_of((0..5).map(Seed));
        assert_eq!(tally.held, 5, "{}: {tally:?}", row.id);
    }
}

#[test]
fn mitigated_protocols_fail_less_often_than_naive_protocols_under_faults() {
    let matrix = Matrix { rows: rows(), columns: Column::singles(), seeds: 0..12 };
    let (mut figures, mut worker) = (Figures::new(&matrix), Worker::default());
    for chunk in matrix.chunks() {
        figures.add(chunk.cell, &worker.work(&matrix, &chunk).expect("settings that fit"));
    }
    let of = |row: &str| matrix.rows.iter().position(|it| it.id == row).expect("a row");
    let held = |row: &str, column: usize| figures.tally(Cell { row: of(row), column }).held;
    let index = |fault: &str| matrix.columns.iter().position(|it| it.id() == fault).expect("a column");
    for (naive, remedy, fault) in [
        ("calls-naive", "calls-careful", "reliable"),
        ("retry", "keys", "reliable"),
        ("retry", "keys", "secure"),
        ("burn-first", "keys", "crashes"),
        ("lww", "lww-hybrid", "clocks"),
        ("wall-order", "lamport-order", "administrator"),
    ] {
        let (naive_held, remedy_held) = (held(naive, index(fault)), held(remedy, index(fault)));
        assert!(naive_held < remedy_held, "{naive} {naive_held}, {remedy} {remedy_held} without {fault}");
    }
    for (column, broken) in matrix.columns.iter().enumerate() {
        let is_broken = matrix.rows.iter().any(|row| held(&row.id, column) < 12);
        assert!(is_broken, "{} breaks nothing", broken.id());
    }
}

/// Runs every matrix row with every pair of faults. Each run must go idle or reach its time horizon.
#[test]
fn simulation_of_every_protocol_terminates_under_every_pair_of_faults() {
    for row in rows() {
        for (nth, pair) in Column::pairs().iter().enumerate() {
            let mut spec = row.spec(&pair.faults).expect("settings that fit");
            spec.seed = Seed(nth as u64);
            let mut setup = spec.setup();
            if let Some(until) = row.until {
                setup.horizon = setup.horizon.min(TrueTime::ZERO + until);
            }
            let mut engine = Engine::new(Arc::new(setup));
            let ended = loop {
                if let Err(ended) = engine.step() {
                    break ended;
                }
            };
            assert_matches!(ended, Ended::Idle | Ended::Horizon, "{} without {}: {ended}", row.id, pair.id());
        }
    }
}

/// Runs five mitigations, such as idempotency keys, under every pair of faults. They do not cover every
/// fault, but may fail only if the pair lets an attacker forge unauthenticated messages.
#[test]
fn mitigated_protocols_survive_every_pair_of_faults_that_involves_no_attacker() {
    let promised = ["keys", "calls-careful", "condition", "versions", "lamport-order"];
    let rows: Vec<Row> = rows().into_iter().filter(|row| promised.contains(&row.id.as_str())).collect();
    assert_eq!(rows.len(), promised.len());
    let matrix = Matrix { rows, columns: Column::pairs(), seeds: 0..8 };
    let (mut figures, mut worker) = (Figures::new(&matrix), Worker::default());
    for chunk in matrix.chunks() {
        figures.add(chunk.cell, &worker.work(&matrix, &chunk).expect("settings that fit"));
    }
    let mut undone = Vec::new();
    for cell in matrix.cells() {
        let (row, column) = (&matrix.rows[cell.row].id, &matrix.columns[cell.column]);
        if figures.tally(cell).held < 8 {
            assert!(column.faults.contains(&"secure"), "{row} without {}", column.id());
            undone.push(row.as_str());
        }
    }
    assert!(undone.contains(&"condition"), "somebody is deceived by a forger: {undone:?}");
    assert!(!undone.contains(&"keys") && !undone.contains(&"calls-careful"), "{undone:?}");
}
