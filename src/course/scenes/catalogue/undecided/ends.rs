//! Finds which decisions are still possible in a run, by searching all orders of message delivery from its
//! current state.
//!
//! Two reductions keep the search small. First, a message is delivered only once its receiver has reached the
//! phase that it belongs to. Second, a node's behaviour does not depend on absolute round numbers, so rounds
//! are counted relative to the slowest node. This keeps the number of states finite however long the vote
//! lasts. Must not depend on latency.

use std::cell::Cell;
use std::collections::{BTreeSet, VecDeque};

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Engine, InFlight, Incoming};
use lightcone_programs::vote::{Told, Vote};

/// A search state: the nodes (`None` while down), and the sorted messages in flight as
/// `(sender, receiver, message)`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct State {
    nodes: Vec<Option<Vote>>,
    messages: Vec<(NodeId, NodeId, Told)>,
}

/// The decisions that a vote can still reach.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct PossibleDecisions {
    /// Whether some delivery order leads to the decision 0, and whether some leads to 1.
    pub(super) open: [bool; 2],
    /// The number of states visited.
    pub(super) states: usize,
    /// Whether the result is exact: the search either visited all states or found both decisions.
    pub(super) is_certain: bool,
}

/// The maximum number of states that the search visits. The deterministic protocol never reaches this limit.
/// The randomised one has infinitely many states if a node receives nothing, but the search then quickly
/// finds both decisions and stops.
const MAX_STATES: usize = 20_000;

/// Returns the decisions that a run can still reach, assuming no further crashes or losses.
pub(super) fn ends(engine: &Engine) -> PossibleDecisions {
    let nodes = NodeId::first(engine.setup().nodes.len());
    let nodes = nodes.map(|node| engine.program::<Vote>(node).cloned()).collect();
    let trace = engine.trace();
    let word = |packet: InFlight| {
        let payload = Incoming::new(trace.payload(packet.message), trace.codec(packet.message));
        Some((packet.name.from, packet.name.to, payload.read::<Told>()?))
    };
    let messages = engine.in_flight().into_iter().filter_map(word).collect();
    search(State { nodes, messages })
}

fn search(start: State) -> PossibleDecisions {
    // A node may already have enough messages, and only be waiting for its phase to end.
    let nodes = NodeId::first(start.nodes.len());
    let go_on = |states: Vec<State>, node| states.into_iter().flat_map(|it| it.after_tosses(node)).collect();
    let (mut ends, mut seen) = (PossibleDecisions::default(), BTreeSet::new());
    let mut open: VecDeque<State> = nodes.fold(vec![start], go_on).into();
    while ends.open != [true, true] && seen.len() < MAX_STATES {
        let Some(state) = open.pop_front() else { break };
        if seen.contains(&state) {
            continue;
        }
        match state.decided() {
            // No node can decide differently from here on, so stop expanding.
            Some(value) => ends.open[usize::from(value)] = true,
            None => state.push_successors(&mut open),
        }
        seen.insert(state);
    }
    (ends.states, ends.is_certain) = (seen.len(), seen.len() < MAX_STATES);
    ends
}

impl State {
    fn decided(&self) -> Option<u8> {
        self.nodes.iter().flatten().find_map(Vote::decided)
    }

    /// Appends the successor states for each message that can be delivered next.
    fn push_successors(&self, into: &mut VecDeque<Self>) {
        for (index, &(from, to, told)) in self.messages.iter().enumerate() {
            let mut next = self.clone();
            next.messages.remove(index);
            if let Some(node) =
                next.nodes[to.index()].as_mut().filter(|node| node.told().half() == told.half())
            {
                node.hear(from, told);
                into.extend(next.after_tosses(to));
            }
        }
    }

    /// Advances `node` as far as it can go and returns the resulting states, branching at each coin toss.
    fn after_tosses(self, node: NodeId) -> Vec<Self> {
        let (mut open, mut done) = (vec![self], Vec::new());
        while let Some(state) = open.pop() {
            let has_tossed = Cell::new(false);
            let with = |coin: u8| {
                let mut next = state.clone();
                let voter = next.nodes[node.index()].as_mut()?;
                let told = voter.go_on(|| {
                    has_tossed.set(true);
                    coin
                })?;
                let others = voter.others().to_vec();
                next.messages.extend(others.into_iter().map(|to| (node, to, told)));
                Some(next)
            };
            match with(0) {
                None => done.push(state.normalised()),
                Some(zero) => {
                    open.push(zero);
                    if has_tossed.get() {
                        open.extend(with(1));
                    }
                }
            }
        }
        done
    }

    /// Normalises the state by counting rounds relative to the slowest node and dropping obsolete messages.
    fn normalised(mut self) -> Self {
        let first = self.nodes.iter().flatten().filter(|node| !node.is_silent()).map(Vote::round).min();
        let by = first.unwrap_or(1) - 1;
        let nodes = &mut self.nodes;
        self.messages
            .retain(|(_, to, told)| nodes[to.index()].as_ref().is_some_and(|node| !node.is_late(*told)));
        self.messages.iter_mut().for_each(|(_, _, told)| told.round -= by);
        self.messages.sort_unstable();
        self.nodes = self.nodes.into_iter().map(|node| node.map(|node| node.earlier(by))).collect();
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Creates the state of three nodes at the start of a round, with all their messages in flight.
    fn round_of(values: [u8; 3], has_coin: bool) -> State {
        let others = |node: NodeId| NodeId::first(3).filter(move |other| *other != node);
        let vote = |node: NodeId| Vote::new(others(node).collect(), values[node.index()], has_coin);
        let nodes: Vec<Vote> = NodeId::first(3).map(vote).collect();
        let messages = NodeId::first(3).flat_map(|from| others(from).map(move |to| (from, to)));
        let messages = messages.map(|(from, to)| (from, to, nodes[from.index()].told())).collect();
        State { nodes: nodes.into_iter().map(Some).collect(), messages }
    }

    #[test]
    fn either_value_can_win_only_when_exactly_two_nodes_start_with_value_1() {
        for bits in 0..8_u8 {
            let values = [bits >> 2 & 1, bits >> 1 & 1, bits & 1];
            let ends = search(round_of(values, false));
            let ones = values.iter().filter(|value| **value == 1).count();
            assert!(ends.is_certain);
            assert_eq!(ends.open, [ones < 3, ones > 1], "{values:?}");
            // With a coin, the decision is fixed only if all nodes already agree.
            assert_eq!(search(round_of(values, true)).open, [ones < 3, ones > 0], "{values:?}");
        }
    }

    #[test]
    fn nodes_never_decide_different_values_under_any_delivery_order() {
        let (mut seen, mut open) = (BTreeSet::new(), VecDeque::new());
        open.extend((0..8_u8).map(|bits| round_of([bits >> 2 & 1, bits >> 1 & 1, bits & 1], false)));
        while let Some(state) = open.pop_front() {
            let decided: BTreeSet<u8> = state.nodes.iter().flatten().filter_map(Vote::decided).collect();
            assert!(decided.len() < 2, "{state:?}");
            if seen.insert(state.clone()) {
                state.push_successors(&mut open);
            }
        }
        assert!(seen.len() > 500, "{}", seen.len());
    }

    /// Simulates one voting round. Each argument has one digit per node. `values` gives the initial values.
    /// `first` and `then` give the peer whose message arrives first in phase 1 and phase 2.
    ///
    /// Returns three space-separated groups: the nodes' phase 2 votes, their new values and their decisions.
    fn play(values: &str, first: &str, then: &str) -> String {
        let digits = |text: &str| {
            <[u8; 3]>::try_from(text.bytes().map(|it| it - b'0').collect::<Vec<_>>()).expect("three")
        };
        let mut nodes: Vec<Vote> = round_of(digits(values), false).nodes.into_iter().flatten().collect();
        let mut backs = String::new();
        for heard in [first, then] {
            let told: Vec<Told> = nodes.iter().map(Vote::told).collect();
            for (node, by) in nodes.iter_mut().zip(digits(heard)) {
                let by = NodeId(u16::from(by) - 1);
                node.hear(by, told[by.index()]);
                let next = node.go_on(|| unreachable!("there is no coin")).expect("one word is enough");
                if let lightcone_programs::vote::Says::Backs(value) = next.says {
                    backs += &value.map_or("–".to_owned(), |value| value.to_string());
                }
            }
        }
        let all = |of: fn(&Vote) -> String| nodes.iter().map(of).collect::<String>();
        let decided = |node: &Vote| node.decided().map_or("–".to_owned(), |value| value.to_string());
        format!("{backs} {} {}", all(|node| node.value().to_string()), all(decided))
    }

    #[test]
    fn results_of_a_voting_round_match_an_independent_model() {
        let rounds = [
            ("011", "211", "211", "––– 000 –––"),
            ("011", "212", "211", "––1 001 –––"),
            ("011", "212", "231", "––1 011 –––"),
            ("011", "212", "332", "––1 111 –––"),
            ("011", "232", "232", "–11 111 –11"),
            ("011", "232", "311", "–11 111 –––"),
            ("001", "211", "211", "00– 000 00–"),
            ("001", "331", "211", "––– 000 –––"),
            ("111", "211", "332", "111 111 111"),
            ("000", "312", "231", "000 000 000"),
            ("100", "232", "311", "–00 000 –––"),
            ("100", "211", "232", "––– 000 –––"),
        ];
        for (values, first, then, expected) in rounds {
            assert_eq!(play(values, first, then), expected, "{values}, {first}, {then}");
        }
    }
}
