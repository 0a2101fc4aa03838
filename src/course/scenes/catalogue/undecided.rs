//! Three satellites vote on one bit without waiting for the slowest, and a lossless network prevents them
//! from ever deciding.
//!
//! # What it does
//! S1 starts with 0, and S2 and S3 with 1. Each round has two phases (halves). In each phase, a node acts on
//! the first message from another node, because the remaining node may have crashed. The dial `network`
//! selects whether messages arrive normally, or whether in each round one of S1's messages to S3 and one to
//! S2 are delayed until the others have overtaken them. `coin` selects what a node does when no node backs a
//! value.
//!
//! # The assumption it breaks
//! *Latency is zero*. No message is lost and no node crashes, but a slightly late message cannot be
//! distinguished from one that will never arrive.
//!
//! # What to look for
//! The values at the start of each round. While two of the three nodes have 1, both decisions are still
//! possible, and the network can make the next round start in the same way.
//!
//! # Sources
//! The impossibility result: M. Fischer, N. Lynch and M. Paterson, *Impossibility of Distributed Consensus
//! with One Faulty Process* (1985). It applies to deterministic protocols in an asynchronous network that can
//! decide either value and still decide after one crash. Each has a run that never decides, without a crash
//! and with every message delivered. The protocol and its coin: M. Ben-Or, *Another Advantage of Free Choice*
//! (1983). Raft's solution, randomised timeouts: D. Ongaro and J. Ousterhout, *In Search of an Understandable
//! Consensus Algorithm* (2014), section 5.2.

mod ends;

use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Ratio, Seed, TrueTime, map_of};
use lightcone_engine::sim::{
    Act, Engine, EventKind, Limits, Member, MessageRef, MessageState, NodeSpec, Place, Role, Script,
    Topology, Trace,
};
use lightcone_programs::vote::{BACKS, BACKS_NONE, DECIDES, FOR, HALF, Vote};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::Entry;
use crate::scenes::extras::board::{Ask, Board, Line};
use crate::scenes::extras::every_order::EveryOrder;
use crate::scenes::harms::harm;
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};
use ends::ends;

/// The scene about the FLP impossibility result.
pub(crate) static SCENE: Scene = Scene {
    id: "undecided",
    number: "3.5",
    question: Question::Decides,
    title: say!("scene.undecided"),
    effect: say!("scene.undecided.effect"),
    doc: lightcone_engine::module_doc!("undecided.rs"),
    epoch: None,
    seed: Seed(35),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[NETWORK.dial, COIN.dial],
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &[],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[Member::new("S1", "Vega"), Member::new("S2", "Lyra"), Member::new("S3", "Orion")],
    boards: &[&BOARD],
    every_order: Some(&ORDERS),
    figures: &[("critical-ms", critical_ms)],
    score: Some(score),
    harms: &[harm!("harm.undecided.decide"), harm!("harm.undecided.agree")],
    ..Entry::of(&SCENE)
};

/// How the network treats the nodes' messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Network {
    /// Messages arrive without extra delay.
    AsItComes,
    /// An adversary delays two messages in each round.
    Against,
    /// All messages from satellite S1 are lost.
    Silence,
}

const NETWORK: DialOf<Network> = choices!(
    "network",
    say!("dial.undecided.network"),
    say!("dial.undecided.network.effect"),
    [
        ("as-it-comes", say!("dial.undecided.network.as-it-comes"), Network::AsItComes),
        ("against-them", say!("dial.undecided.network.against-them"), Network::Against),
        ("silences-s1", say!("dial.undecided.network.silences-s1"), Network::Silence),
    ],
    "as-it-comes",
);

const COIN: DialOf<bool> = choices!(
    "coin",
    say!("dial.undecided.coin"),
    say!("dial.undecided.coin.effect"),
    [
        ("take-0", say!("dial.undecided.coin.take-0"), false),
        ("toss-a-coin", say!("dial.undecided.coin.toss-a-coin"), true)
    ],
    "take-0",
);

/// The initial value of each satellite.
const VALUES: [u8; 3] = [0, 1, 1];
const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);

/// The one-way latency between each pair of satellites. The values differ, and all messages arrive within
/// half a round.
const LATENCIES: [(NodeId, NodeId, Duration); 3] =
    [(S1, S2, Duration::millis(9)), (S1, S3, Duration::millis(10)), (S2, S3, Duration::millis(11))];

/// The delay that the adversary adds to a message, enough for the other messages to overtake it.
const HELD: Duration = Duration::millis(3);

/// The maximum number of rounds in a run.
const ROUNDS: u32 = 100;

fn stage(dials: Dials<'_>) -> Stage {
    let has_coin = dials.get(COIN);
    // S1 above the two others.
    let places = [(0.5, 0.15), (0.15, 0.8), (0.85, 0.8)].map(|(x, y)| Place::Fixed { x, y });
    let mut topology = Topology::unlinked(places.to_vec());
    for (a, b, way) in LATENCIES {
        topology.join(a, b, way);
    }
    let spawn = move |node: NodeId| -> Box<dyn lightcone_engine::sim::Program> {
        let others = NodeId::first(VALUES.len()).filter(|other| *other != node).collect();
        Box::new(Vote::new(others, VALUES[node.index()], has_coin))
    };
    Stage {
        nodes: ["S1", "S2", "S3"].map(|name| NodeSpec::new(name, Role::Satellite)).to_vec(),
        topology,
        spawn: Arc::new(spawn),
        script: script(dials.get(NETWORK)),
        horizon: TrueTime::ZERO + Duration(HALF.0 * 2 * u64::from(ROUNDS)),
        stay_least: Duration::millis(1),
        limits: Limits::default(),
    }
}

/// Builds the script that drops or delays messages as `network` requires. A round has two phases, and each
/// link carries one message per phase. A message's index on its link therefore identifies its phase.
fn script(network: Network) -> Script {
    let mut script = Script::default();
    match network {
        Network::AsItComes => {}
        Network::Silence => {
            // S1's first messages are already in flight.
            for to in [S2, S3] {
                script.act(Duration::ZERO, Act::Drop(MessageRef { from: S1, to, nth: 0, copy: 0 }));
            }
            script.act(Duration::ZERO, Act::Partition { group: vec![S1], one_way: true });
        }
        Network::Against => {
            for half in 0..2 * ROUNDS {
                let to = if half % 2 == 0 { S3 } else { S2 };
                let word = MessageRef { from: S1, to, nth: half, copy: 0 };
                script.act(Duration(HALF.0 * u64::from(half)) + Duration::millis(1), Act::Delay(word, HELD));
            }
        }
    }
    script
}

/// A table of whether the vote terminates under each network behaviour, with and without a random coin.
static BOARD: Board = Board {
    id: "ends",
    scene: "undecided",
    says: say!("board.undecided"),
    asks: &[Ask::Holds("decide", "")],
    runs: 40,
    rows: &[
        Line::new(
            say!("board.undecided.words-are-late-by-chance"),
            &["undecided.network = as-it-comes", "latency.jitter = 10 ms"],
        )
        .meaning(say!("board.undecided.words-are-late-by-chance.means")),
        Line::new(say!("board.undecided.s1-is-silent"), &["undecided.network = silences-s1"])
            .meaning(say!("board.undecided.s1-is-silent.means")),
        Line::new(
            say!("board.undecided.the-network-plays-against-them"),
            &["undecided.network = against-them"],
        )
        .meaning(say!("board.undecided.the-network-plays-against-them.means")),
    ],
    columns: &[
        Line::new(
            say!("board.undecided.who-hears-nobody-back-a-value-takes-0"),
            &["undecided.coin = take-0"],
        )
        .meaning(say!("board.undecided.who-hears-nobody-back-a-value-takes-0.means")),
        Line::new(say!("board.undecided.it-tosses-a-coin"), &["undecided.coin = toss-a-coin"])
            .meaning(say!("board.undecided.it-tosses-a-coin.means")),
    ],
};

/// An exhaustive search of two rounds with arbitrary message delays.
static ORDERS: EveryOrder = EveryOrder {
    scene: "undecided",
    claim: "agree",
    sets: &[("undecided.network", "as-it-comes")],
    needs: &[],
    losses: 0,
    crashes: 0,
    // A node needs its timer to leave each phase, so this limits the search to two rounds.
    loses_patience: |node| Ok(node.program::<Vote>()?.is_some_and(|vote| vote.round() <= 2)),
    within: say!("orders.undecided"),
    notes: None,
    is_broken: |nodes, _| {
        let mut decided = Vec::new();
        for node in nodes {
            decided.extend(node.program()?.and_then(Vote::decided));
        }
        Ok(decided.contains(&0) && decided.contains(&1))
    },
};

static CLAIMS: [Claim; 5] = [
    Claim {
        id: "decide",
        says: say!("claim.undecided.decide"),
        scope: Scope::ThisRun,
        check: |run| Verdict::by_the_end(run.is_over, decisions(run.trace()).count() >= VALUES.len()),
    },
    Claim {
        id: "agree",
        says: say!("claim.undecided.agree"),
        scope: Scope::EveryRun,
        check: |run| {
            let trace = run.trace();
            let forgets = trace.events().find(|event| trace.kind(*event) == EventKind::Restart);
            let excused = run.first_forged().into_iter().chain(forgets).min();
            let first = decisions(trace).next();
            let other = decisions(trace).find(|(_, value)| first.is_some_and(|(_, first)| first != *value));
            Verdict::unless(
                other.map(|(event, _)| event).filter(|event| excused.is_none_or(|it| *event < it)),
            )
        },
    },
    Claim {
        id: "decide-0",
        says: say!("claim.undecided.decide-0"),
        scope: Scope::ThisRun,
        check: |run| match decisions(run.trace()).next() {
            Some((_, 0)) => Verdict::Holds,
            Some((event, _)) => Verdict::Broken(Some(event)),
            None => Verdict::Undecided,
        },
    },
    Claim {
        id: "repeats",
        says: say!("claim.undecided.repeats"),
        scope: Scope::ThisRun,
        check: |run| Verdict::by_the_end(run.is_over, repeated(run.trace()).is_some()),
    },
    Claim {
        id: "coin-decides",
        says: say!("claim.undecided.coin-decides"),
        scope: Scope::Rate(Ratio::percent(99)),
        check: |run| match run.dial(COIN) {
            false => Verdict::Holds,
            true => {
                let is_in_time = |(event, _): &(EventId, u32)| run.trace().at(*event).0 <= HALF.0 * 80;
                Verdict::once(decisions(run.trace()).filter(is_in_time).count() >= VALUES.len())
            }
        },
    },
];

/// Returns each decision event with the decided value, in order.
fn decisions(trace: &Trace) -> impl Iterator<Item = (EventId, u32)> {
    let is_it =
        |event: &EventId| trace.kind(*event) == EventKind::Decide && trace.label_word(*event) == DECIDES;
    trace.events().filter(is_it).filter_map(|event| Some((event, trace.label_number(event)?)))
}

/// Returns a status line with the number of rounds so far and the decisions that are still possible.
fn score(engine: &Engine) -> String {
    let round = rounds(engine.trace()).len();
    if let Some((event, value)) = decisions(engine.trace()).next() {
        return say!("undecided.agreed", round, value, why = heard_first(engine.trace(), event, round));
    }
    let ends = ends(engine);
    match ends.open {
        _ if !ends.is_certain => say!("undecided.round", round),
        [true, true] => say!("undecided.both-possible", round),
        [true, false] if all_abstained(engine.trace()) => {
            say!("undecided.none-backed", round)
        }
        [true, false] => say!("undecided.only-0", round),
        [false, true] => say!("undecided.only-1", round),
        [false, false] => say!("undecided.stuck", round),
    }
}

/// Returns the time, in milliseconds, at which the outcome of the vote became fixed. This is the first
/// simulation step after which an exhaustive search finds only one possible decision (the critical step of
/// the FLP proof).
fn critical_ms(run: &Evidence<'_>) -> Option<u32> {
    let mut engine = run.spec.start();
    while engine.turns() < run.engine.turns() && engine.step().is_ok() {
        let ends = ends(&engine);
        if ends.open != [true, true] {
            return ends.is_certain.then_some((engine.now().0 / Duration::millis(1).0) as u32);
        }
    }
    None
}

/// Returns whether all nodes abstained in their latest vote. In the second phase of a round, a node either
/// supports one value or abstains.
fn all_abstained(trace: &Trace) -> bool {
    let sends = trace.events().filter(|event| trace.kind(*event) == EventKind::Send);
    let said = sends.map(|event| (trace.node(event), trace.label_word(event)));
    let last = map_of(said.filter(|(_, word)| [BACKS, BACKS_NONE].contains(word)));
    last.len() == VALUES.len() && last.values().all(|word| *word == BACKS_NONE)
}

/// Returns a sentence that says whose message caused the event `decision`. This is the first second-phase
/// message of `round` that the deciding node received. Returns an empty string if there is none.
fn heard_first(trace: &Trace, decision: EventId, round: usize) -> String {
    let (node, half) = (trace.node(decision), 2 * round as u32 - 1);
    let mut heard = trace.events().take(decision.index()).filter(|event| {
        trace.node(*event) == node
            && trace.kind(*event) == EventKind::Receive
            && trace.message(*event).is_some_and(|it| trace.nth(it) == half)
    });
    let word = heard.next().and_then(|event| trace.sent(trace.message(event)?));
    word.map_or_else(String::new, |word| {
        let (node, other) = (trace.shown_name(node), trace.shown_name(trace.node(word)));
        format!(" {}", say!("undecided.heard-first", node, other))
    })
}

/// Returns the values that the three nodes held at the start of each voting round. A round is included only
/// if all three began it before any node decided.
fn rounds(trace: &Trace) -> Vec<[u32; 3]> {
    let mut begun: BTreeMap<u32, BTreeMap<NodeId, u32>> = BTreeMap::new();
    let decided = decisions(trace).next().map_or(trace.len(), |(event, _)| event.index());
    for event in trace.events().take(decided).filter(|event| trace.kind(*event) == EventKind::Send) {
        let (Some(message), Some(value)) = (trace.message(event), trace.label_number(event)) else {
            continue;
        };
        if trace.label_word(event) == FOR {
            begun.entry(trace.nth(message) / 2).or_default().insert(trace.node(event), value);
        }
    }
    let values =
        |round: BTreeMap<NodeId, u32>| <[u32; 3]>::try_from(round.into_values().collect::<Vec<_>>()).ok();
    begun.into_values().map_while(values).collect()
}

/// Finds a cycle in the voting: two rounds in which the nodes started with the same values. All messages sent
/// between the two must have arrived. Returns the rounds' 0-based indices.
fn repeated(trace: &Trace) -> Option<(usize, usize)> {
    let rounds = rounds(trace);
    let has_arrived = |first: usize, second: usize| {
        let between = |message| (first..second).contains(&(trace.nth(message) as usize / 2));
        trace.message_ids().filter(|id| between(*id)).all(|id| trace.state(id) == MessageState::Arrived)
    };
    let pairs = (0..rounds.len()).flat_map(|second| (0..second).map(move |first| (first, second)));
    pairs
        .filter(|(first, second)| rounds[*first] == rounds[*second])
        .find(|(first, second)| has_arrived(*first, *second))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenes::RunSpec;
    use lightcone_engine::sim::Tape;

    fn run(seed: u64, dials: &[(&str, i64)]) -> (RunSpec, Engine) {
        let settings = lightcone_engine::sim::Settings {
            dials: dials.iter().map(|(name, value)| (format!("undecided.{name}"), *value)).collect(),
            ..Default::default()
        };
        let spec = RunSpec::new("undecided", Some(Seed(seed)), settings, Tape::default())
            .expect("settings that fit");
        let mut engine = spec.start();
        while engine.step().is_ok() {}
        (spec, engine)
    }

    fn decided(engine: &Engine) -> Vec<u32> {
        decisions(engine.trace()).map(|(_, value)| value).collect()
    }

    #[test]
    fn silencing_one_node_changes_the_consensus_value_from_0_to_1() {
        let (_, alone) = run(35, &[]);
        assert!(!all_abstained(alone.trace()), "in the second round all back 0");
        let mut engine = RunSpec::of(&SCENE).start();
        while rounds(engine.trace()).len() < 2 {
            engine.step().expect("it goes on");
        }
        assert!(all_abstained(engine.trace()), "in the first round nobody backs a value");
        assert_eq!((decided(&alone), rounds(alone.trace())), (vec![0, 0, 0], vec![[0, 1, 1], [0, 0, 0]]));
        let (_, silent) = run(35, &[("network", 2)]);
        assert_eq!((decided(&silent), rounds(silent.trace()).len()), (vec![1, 1, 1], 1));
    }

    #[test]
    fn delaying_two_messages_per_round_prevents_consensus() {
        let (_, engine) = run(35, &[("network", 1)]);
        let trace = engine.trace();
        assert!(decided(&engine).is_empty());
        assert!(
            rounds(trace).len() >= ROUNDS as usize && rounds(trace).iter().all(|values| *values == [0, 1, 1])
        );
        let lost = trace.message_ids().filter(|message| trace.state(*message) == MessageState::Lost).count();
        assert_eq!((lost, repeated(trace)), (0, Some((0, 1))));
        // Both decisions remain possible at every step.
        let mut engine =
            RunSpec::of(&SCENE).with_dials(&[("undecided.network", "against-them")]).expect("a dial").start();
        for _ in 0..200 {
            let ends = ends(&engine);
            assert_eq!(ends.open, [true, true], "{}", engine.now());
            engine.step().expect("it goes on");
        }
    }

    #[test]
    fn consensus_value_stays_open_until_every_node_has_received_a_message() {
        // Until S3 has heard S1, it could hear S2 first and back 1.
        let (spec, engine) = run(35, &[]);
        let found = critical_ms(&Evidence::new(&engine, &spec, true));
        assert_eq!(found.map(|ms| Duration::millis(ms.into())), Some(LATENCIES[1].2));
        assert_eq!(critical_ms(&Evidence::new(&spec.start(), &spec, false)), None);
    }

    #[test]
    fn randomised_consensus_terminates_despite_an_adversarial_network() {
        let mut taken: Vec<usize> = (0..200)
            .map(|seed| {
                let (_, engine) = run(seed, &[("network", 1), ("coin", 1)]);
                assert_eq!(decided(&engine).len(), 3, "seed {seed}");
                rounds(engine.trace()).len()
            })
            .collect();
        taken.sort_unstable();
        assert!(taken[100] <= 4 && taken[199] <= 20, "{taken:?}");
    }
}
