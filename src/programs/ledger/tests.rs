//! Tests the snapshot of two ledgers.

use std::collections::VecDeque;

use super::*;

const A: usize = 0;
const B: usize = 1;

/// Two stations that each start with a balance of 100, and the links between them.
struct Pair {
    ledgers: [Ledger; 2],
    /// The messages in flight from each station: `Some` for a payment and `None` for a marker.
    lines: [VecDeque<Option<u32>>; 2],
}

impl Pair {
    fn write_down(&mut self, who: usize) {
        self.ledgers[who].write_down([NodeId(1 - who as u16)]);
        self.lines[who].push_back(None);
    }

    /// Delivers the next message from the station `from`, or the one after it if `overtakes` is true.
    fn arrive(&mut self, from: usize, overtakes: bool) {
        let to = 1 - from;
        match self.lines[from].remove(usize::from(overtakes)).expect("something is under way") {
            Some(amount) => {
                self.ledgers[to].take(NodeId(from as u16), amount);
            }
            None => {
                if self.ledgers[to].written.is_none() {
                    self.write_down(to);
                }
                self.ledgers[to].close(NodeId(from as u16));
            }
        }
    }

    /// Runs a script, and returns the recorded balances of A and B and the amount in flight.
    ///
    /// In the script, `rec` starts the snapshot at A, and `A>B 30` sends a payment. `↓A>B` delivers the
    /// next message on that link, and `↓↓A>B` the one after it.
    fn run(steps: &str) -> [u32; 3] {
        let mut pair = Self { ledgers: [const { Ledger::new(100) }; 2], lines: Default::default() };
        for step in steps.split(", ") {
            let from = if step.contains("A>B") { A } else { B };
            if step == "rec" {
                pair.write_down(A);
            } else if step.starts_with('↓') {
                pair.arrive(from, step.starts_with("↓↓"));
            } else {
                let amount = step[4..].parse().expect("an amount");
                pair.ledgers[from].has -= amount;
                pair.lines[from].push_back(Some(amount));
            }
        }
        assert!(pair.ledgers.iter().all(Ledger::is_complete), "{steps}");
        let written = |who: usize| pair.ledgers[who].written.expect("it is complete");
        [written(A), written(B), pair.ledgers[A].under_way + pair.ledgers[B].under_way]
    }
}

#[test]
fn snapshot_total_is_correct_unless_markers_are_reordered() {
    for (steps, expected) in [
        ("rec, ↓A>B, ↓B>A", [100, 100, 0]),
        ("A>B 30, rec, ↓A>B, ↓A>B, ↓B>A", [70, 130, 0]),
        ("rec, A>B 30, ↓A>B, ↓A>B, ↓B>A", [100, 100, 0]),
        ("rec, B>A 20, ↓A>B, ↓B>A, ↓B>A", [100, 80, 20]),
        ("B>A 20, rec, ↓B>A, ↓A>B, ↓B>A", [100, 80, 20]),
        ("rec, A>B 30, B>A 20, ↓A>B, ↓B>A, ↓B>A, ↓A>B", [100, 80, 20]),
        ("A>B 30, ↓A>B, rec, ↓A>B, B>A 5, ↓B>A, ↓B>A", [70, 130, 0]),
        ("rec, B>A 20, ↓A>B, ↓↓B>A, ↓B>A", [100, 80, 0]),
        ("rec, A>B 30, ↓↓A>B, ↓A>B, ↓B>A", [100, 130, 0]),
        ("A>B 30, rec, ↓↓A>B, ↓A>B, ↓B>A", [70, 100, 0]),
    ] {
        assert_eq!(Pair::run(steps), expected, "{steps}");
    }
}
