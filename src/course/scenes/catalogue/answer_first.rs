//! A command overtakes the update that it depends on, so a satellite points at the old target.
//!
//! # What it does
//! G1 broadcasts a new target. G2 reads it and broadcasts a command to point at the target. The link from G1
//! to satellite S17 takes 400 ms, via orbit; the others take 20 ms. The dial `reads` selects the delivery
//! order: on arrival, FIFO per sender, or causal. The dial `trouble` cuts the link between G1 and S17 for
//! three seconds.
//!
//! # The assumption it breaks
//! Latency is zero, and hence that a node learns of a cause before its effect.
//!
//! # What to look for
//! With causal delivery, the message `point` arrives and S17 holds it back. Nobody tells S17 to wait for G1:
//! the message itself records what its sender had read. Waiting for causes gives the correct result, but may
//! add delay.
//!
//! # Sources
//! K. Birman, A. Schiper, P. Stephenson, *Lightweight Causal and Atomic Group Multicast* (1991).

pub(in crate::scenes) mod news;

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    Act, EventKind, Limits, Member, NodeSpec, NoteKind, Place, Program, Role, Routing, Script, Topology,
};
use lightcone_programs::broadcast::{Herald, Part, Rule, TARGET, reliable};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::every_order::EveryOrder;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};
use news::{has_all_read_all, read_before_its_cause};

/// The scene about causal message delivery.
pub(crate) static SCENE: Scene = Scene {
    id: "answer-first",
    number: "2.8",
    question: Question::First,
    title: say!("scene.answer-first"),
    effect: say!("scene.answer-first.effect"),
    doc: lightcone_engine::module_doc!("answer_first.rs"),
    epoch: None,
    seed: Seed(28),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[READS.dial, IS_CUT.dial],
    stage,
    claims: &CLAIMS,
    clock: "vector",
    lanes: &["S17", "G2", "G1"],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[Member::new("S17", "Vega"), Member::new("G1", "Kourou"), Member::new("G2", "Svalbard")],
    breaches: &[breach!("answer-first.causes-first"), breach!("answer-first.waits-briefly")],
    every_order: Some(&ORDERS),
    ..Entry::of(&SCENE)
};

const READS: DialOf<Rule> = choices!(
    "reads",
    say!("dial.answer-first.reads"),
    say!("dial.answer-first.reads.effect"),
    [
        ("as-it-comes", say!("dial.answer-first.reads.as-it-comes"), Rule::AsItComes),
        ("each-sender-in-order", say!("dial.answer-first.reads.each-sender-in-order"), Rule::EachSender),
        ("causes-first", say!("dial.answer-first.reads.causes-first"), Rule::CausesFirst),
    ],
    "each-sender-in-order",
);

const IS_CUT: DialOf<bool> = choices!(
    "trouble",
    say!("dial.answer-first.trouble"),
    say!("dial.answer-first.trouble.effect"),
    [
        ("none", say!("dial.answer-first.trouble.none"), false),
        ("cut", say!("dial.answer-first.trouble.cut"), true)
    ],
    "none",
);

const G1: NodeId = NodeId(0);
const G2: NodeId = NodeId(1);
const S17: NodeId = NodeId(2);

const TARGET_SET_AT: Duration = Duration::millis(500);

fn stage(dials: Dials<'_>) -> Stage {
    let rule = dials.get(READS);
    let at = Place::at;
    let mut topology = Topology::unlinked(vec![at(0.15, 0.75), at(0.6, 0.8), at(0.8, 0.2)]);
    topology.join(G1, G2, Duration::millis(20));
    topology.join(G2, S17, Duration::millis(20));
    topology.join(G1, S17, Duration::millis(400));
    topology.routing = Routing::DirectOnly;
    let mut script = Script::default();
    if dials.get(IS_CUT) {
        script.act(TARGET_SET_AT - Duration::millis(100), Act::Cut { from: G1, to: S17, one_way: false });
        script.act(TARGET_SET_AT + Duration::millis(2_900), Act::Heal { from: G1, to: S17 });
    }
    script.order(TARGET_SET_AT, G1, TARGET, 2);
    let part = |node| if node == G2 { Part::Commands } else { Part::Tells };
    let (recovers, is_empty) = (dials.has_recovery(), dials.is_empty_run());
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        match recovers {
            true if is_empty => Box::new(reliable::Member::idle(3, rule)),
            true => Box::new(reliable::Member::new(3, rule, part(node))),
            false => Box::new(Herald::new(node, 3, (rule, part(node)), true)),
        }
    };
    Stage {
        nodes: vec![
            NodeSpec::new("G1", Role::Station),
            NodeSpec::new("G2", Role::Station),
            NodeSpec::new("S17", Role::Satellite),
        ],
        topology,
        spawn: Arc::new(spawn),
        script,
        horizon: TrueTime::ZERO + Duration::secs(10),
        stay_least: Duration::millis(100),
        limits: Limits::default(),
    }
}

/// An exhaustive search of message orderings for violations of causal delivery. Each command from station G2
/// depends on one update from G1, so satellite S17 must never have read more messages from G2 than from G1.
/// The search loses no messages, so it needs no timeouts.
static ORDERS: EveryOrder = EveryOrder {
    scene: "answer-first",
    claim: "causes-first",
    sets: &[("answer-first.trouble", "none")],
    needs: &[],
    losses: 0,
    crashes: 0,
    loses_patience: |_| Ok(false),
    within: say!("orders.answer-first"),
    notes: None,
    is_broken: |nodes, _| {
        let read = nodes[S17.index()].program()?.map(Herald::read);
        Ok(read.is_some_and(|read| read[G2.index()] > read[G1.index()]))
    },
};

static CLAIMS: [Claim; 4] = [
    Claim {
        id: "causes-first",
        says: say!("claim.answer-first.causes-first"),
        scope: Scope::ThisRun,
        check: |run| Verdict::in_the_end(run.is_over, read_before_its_cause(run, |node| node == S17)),
    },
    Claim {
        id: "rule-keeps-causes",
        says: say!("claim.answer-first.rule-keeps-causes"),
        scope: Scope::EveryRun,
        check: |run| match run.dial(READS) {
            Rule::AsItComes | Rule::EachSender => Verdict::Holds,
            Rule::CausesFirst => {
                let early = read_before_its_cause(run, |_| true);
                Verdict::unless(early.filter(|&event| is_undisturbed(run, event)))
            }
        },
    },
    Claim {
        id: "waits-briefly",
        says: say!("claim.answer-first.waits-briefly"),
        scope: Scope::ThisRun,
        check: |run| {
            let now = run.trace().now();
            let waits = run.trace().notes().find(|note| {
                let is_held = note.node == S17 && note.kind == NoteKind::Stretch;
                is_held && note.to.unwrap_or(now).since(note.from) > Duration::secs(1)
            });
            Verdict::in_the_end(run.is_over, waits.and_then(|note| note.began))
        },
    },
    Claim {
        id: "all-read-all",
        says: say!("claim.answer-first.all-read-all"),
        scope: Scope::ThisRun,
        check: |run| match (run.is_over, has_all_read_all(run, 3)) {
            (true, false) => Verdict::Broken(None),
            (true, true) => Verdict::Holds,
            (false, _) => Verdict::Undecided,
        },
    },
];

/// Returns whether no node crashed and no forged message was received up to `event`.
fn is_undisturbed(run: &Evidence<'_>, event: EventId) -> bool {
    let trace = run.trace();
    let has_crashed = trace.events().take(event.index()).any(|event| trace.kind(event) == EventKind::Crash);
    !has_crashed && run.first_forged().is_none_or(|forged| forged > event)
}
