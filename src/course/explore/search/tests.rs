//! Tests the search against known state counts, and on a puzzle whose shortest solution is known.

use super::commit::{Commit, State, Step};
use super::*;

fn commit(participants: u8, is_bad: fn(&State) -> bool, max: usize) -> (usize, Outcome<Step>) {
    let mut search = Search::new(Commit { participants }, is_bad, max);
    let outcome = search.run();
    (search.states(), outcome)
}

#[test]
fn search_of_two_phase_commit_visits_the_known_number_of_states() {
    // The model checker Stateright also counts 288 and 8,832 states for this model.
    for (participants, states) in [(2, 56), (3, 288), (4, 1_568), (5, 8_832)] {
        assert_eq!(commit(participants, State::is_torn, 1_000_000), (states, Outcome::Complete));
    }
}

#[test]
fn search_that_hits_the_state_limit_is_not_reported_as_complete() {
    for max in [1, 55, 56, 57] {
        let expected = if max < 56 { (max, Outcome::Stopped) } else { (56, Outcome::Complete) };
        assert_eq!(commit(2, State::is_torn, max), expected);
    }
}

#[test]
fn search_returns_a_shortest_path() {
    // Three votes are sent and counted, the coordinator decides, and three participants commit.
    let all_committed = |state: &State| state.committed == 0b111;
    let (_, Outcome::Bad(way)) = commit(3, all_committed, 1_000_000) else { panic!("it can be reached") };
    assert_eq!(way.len(), 3 + 3 + 1 + 3);
    let system = Commit { participants: 3 };
    let end = way.iter().fold(system.start(), |state, step| system.next(&state, step));
    assert!(all_committed(&end));
    assert_eq!(commit(3, |_| true, 10).1, Outcome::Bad(Vec::new()), "the start itself");
}

/// The water jug puzzle, with jugs of 3 and 5 gallons.
struct Jugs;

impl System for Jugs {
    type State = [u8; 2];
    type Choice = &'static str;

    fn start(&self) -> [u8; 2] {
        [0, 0]
    }

    fn choices(&self, _: &[u8; 2], choices: &mut Vec<&'static str>) {
        choices.extend(["fill 3", "fill 5", "empty 3", "empty 5", "3 into 5", "5 into 3"]);
    }

    fn next(&self, &[three, five]: &[u8; 2], choice: &&'static str) -> [u8; 2] {
        match *choice {
            "fill 3" => [3, five],
            "fill 5" => [three, 5],
            "empty 3" => [0, five],
            "empty 5" => [three, 0],
            "3 into 5" => [three - three.min(5 - five), five + three.min(5 - five)],
            _ => [three + five.min(3 - three), five - five.min(3 - three)],
        }
    }

    fn digest(&self, state: &[u8; 2]) -> u64 {
        u16::from_le_bytes(*state).into()
    }
}

#[test]
fn search_solves_the_water_jug_puzzle_in_six_steps() {
    let has_four = |jugs: &[u8; 2]| jugs[1] == 4;
    let way = ["fill 5", "5 into 3", "empty 3", "5 into 3", "fill 5", "5 into 3"];
    assert_eq!(Search::new(Jugs, has_four, 100).run(), Outcome::Bad(way.to_vec()));
    let mut slices = Search::new(Jugs, has_four, 100);
    let outcome = std::iter::repeat_with(|| slices.advance(1)).take(100).find_map(|outcome| outcome);
    assert_eq!(outcome, Some(Outcome::Bad(way.to_vec())));
    // One of the two jugs is always empty or full.
    let mut all = Search::new(Jugs, |_| false, 100);
    assert_eq!((all.run(), all.states()), (Outcome::Complete, 16));
}
