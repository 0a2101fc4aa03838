//! Measures the single-threaded throughput, in transitions per second, of searching the interleavings of
//! built-in scenes.
//!
//! Run `cargo bench --bench orders` in this folder. The method is in `docs/development/performance.md`.

mod common {
    #[expect(dead_code, reason = "two things that take turns are another benchmark's")]
    pub mod turns;
}

use std::cell::Cell;

use common::turns::{keep_memory, row, time};
use lightcone_course::explore::orders::{Moment, Orders, Powers, Step};
use lightcone_course::explore::search::{Outcome, Search, System};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::{Settings, Tape};
use lightcone_faults as faults;

/// Maximum number of states that each search explores.
const STATES: usize = 3_000_000;

/// Wraps a state space and counts the transitions taken.
struct Counted<'a>(&'a Orders, &'a Cell<u64>);

impl System for Counted<'_> {
    type State = Moment;
    type Choice = Step;

    fn start(&self) -> Moment {
        self.0.start()
    }

    fn choices(&self, state: &Moment, choices: &mut Vec<Step>) {
        self.0.choices(state, choices);
    }

    fn next(&self, state: &Moment, choice: &Step) -> Moment {
        self.1.set(self.1.get() + 1);
        self.0.next(state, choice)
    }

    fn digest(&self, state: &Moment) -> u64 {
        self.0.digest(state)
    }
}

/// A benchmark case, as (scene ID, parameter values, fault budget).
type Case = (&'static str, &'static [(&'static str, i64)], Powers);

fn main() {
    keep_memory();
    let cases: [Case; 5] = [
        ("thruster", &[("thruster.lost", 1)], Powers { losses: 0, crashes: 0 }),
        ("thruster", &[("thruster.lost", 1)], Powers { losses: 2, crashes: 1 }),
        ("two-generals", &[], Powers { losses: 2, crashes: 0 }),
        ("delivery", &[], Powers { losses: 1, crashes: 1 }),
        ("calls", &[], Powers { losses: 1, crashes: 1 }),
    ];
    for (scene, dials, powers) in cases {
        let dials = dials.iter().map(|(name, value)| ((*name).to_owned(), *value)).collect();
        let assume = faults::ALL.iter().map(|fault| (fault.id.to_owned(), true)).collect();
        let spec = RunSpec::new(scene, None, Settings { assume, dials }, Tape::default())
            .expect("settings that fit");
        let (orders, steps) = (Orders::new(spec.setup(), powers), Cell::new(0));
        let mut search = Search::new(Counted(&orders, &steps), |_| false, STATES);
        let mut outcome = Outcome::Stopped;
        let took = time(|| outcome = search.run()).as_secs_f64();
        let how = if outcome == Outcome::Complete { "complete" } else { "stopped" };
        let what = format!(
            "`{scene}`, losses {}, crashes {}: {} states, {} of single nodes, {how} after {took:.2} s",
            powers.losses,
            powers.crashes,
            search.states(),
            orders.node_states(),
        );
        row(&what, &format!("{:.1}", steps.get() as f64 / took / 1e6), "at least 1");
    }
}
