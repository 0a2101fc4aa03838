//! Compares the states per second of Lightcone's search with Stateright's, on the same two-phase commit model
//! and state type.
//!
//! Both search breadth-first on one thread, and store a 64-bit digest and the path for each state. See
//! `docs/development/performance.md` for the results.

#![expect(clippy::disallowed_types, reason = "a benchmark measures real time")]

use std::time::Instant;

use lightcone_course::explore::search::{Outcome, Search, System};
use stateright::{Checker, Model, Property};

#[path = "../../../../src/course/explore/search/commit.rs"]
mod commit;

use commit::{Commit, State, Step};

/// Number of two-phase commit participants, chosen so that the states exceed the CPU cache and a search takes
/// seconds.
const PARTICIPANTS: u8 = 8;

/// Number of searches per implementation. The fastest is reported.
const ROUNDS: usize = 3;

/// Adapts the two-phase commit model to Stateright's `Model` trait.
struct Peer(Commit);

impl Model for Peer {
    type State = State;
    type Action = Step;

    fn init_states(&self) -> Vec<State> {
        vec![self.0.start()]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Step>) {
        self.0.choices(state, actions);
    }

    fn next_state(&self, state: &State, step: Step) -> Option<State> {
        Some(self.0.next(state, &step))
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::<Self>::always("not torn", |_, state| !state.is_torn())]
    }
}

fn main() {
    let model = Commit { participants: PARTICIPANTS };
    let (mut own, mut theirs, mut states) = (f64::MAX, f64::MAX, 0);
    for _ in 0..ROUNDS {
        let begin = Instant::now();
        let mut search = Search::new(model, State::is_torn, usize::MAX);
        assert_eq!(search.run(), Outcome::Complete);
        own = own.min(begin.elapsed().as_secs_f64());
        states = search.states();
        drop(search);

        let begin = Instant::now();
        let checker = Peer(model).checker().threads(1).spawn_bfs().join();
        checker.assert_properties();
        theirs = theirs.min(begin.elapsed().as_secs_f64());
        assert_eq!(checker.unique_state_count(), states);
    }
    let rate = |seconds: f64| states as f64 / seconds / 1e6;
    println!("{states} states, million a second: Lightcone {:.2}, Stateright {:.2}", rate(own), rate(theirs));
    println!("| states a second against Stateright's | {:.2} | at least 0.33 |", theirs / own);
}
