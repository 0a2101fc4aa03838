//! A commander gives an order to two satellites, which compare what they were told, and one of the three
//! lies.
//!
//! # What it does
//! C sends *burn* or *stay* to each lieutenant. Each lieutenant relays the order to the others, and follows
//! the majority at the deadline. The dials set the number of lieutenants, who lies, what the liar tells each
//! of the others, and whether orders are signed.
//!
//! # The assumption it breaks
//! *Nodes don't lie*, and hence that asking the other nodes reveals the truth.
//!
//! # What to look for
//! L1 hears *burn* from C and *stay* from L2. View the run as L1 when C lies, and when L2 does: the events
//! are identical. With a fourth satellite, the liar is outvoted.
//!
//! # Sources
//! L. Lamport, R. Shostak and M. Pease, *The Byzantine Generals Problem* (1982): with oral messages more than
//! two thirds must be honest, while signatures tolerate any number of liars. M. Castro and B. Liskov,
//! *Practical Byzantine Fault Tolerance* (1999), which also needs more than two thirds when delays are
//! unbounded. A checksum detects corruption but not lies: K. Driscoll and others, *Byzantine Fault Tolerance,
//! from Theory to Reality* (2003).

mod cases;

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{
    EventKind, Limits, Member, NodeSpec, Place, Program, Role, Script, Topology, Trace,
};
use lightcone_programs::oral::{DOES, Oral, Pact, SPEAK};
use lightcone_words::say;

use crate::scenes::dials::choices;
use crate::scenes::extras::{Entry, breach};
use crate::scenes::{Claim, DialOf, Dials, Evidence, Question, STEADY, Scene, Scope, Stage, Verdict};
use cases::{Case, failing_cases};

/// The scene about the Byzantine generals problem.
pub(crate) static SCENE: Scene = Scene {
    id: "traitor",
    number: "3.7",
    question: Question::Decides,
    title: say!("scene.traitor"),
    effect: say!("scene.traitor.effect"),
    doc: lightcone_engine::module_doc!("traitor.rs"),
    epoch: None,
    seed: Seed(37),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[
        SATELLITES.dial,
        WORLDS.dial,
        LIAR.dial,
        ORDER.dial,
        FIRST.dial,
        SECOND.dial,
        THIRD.dial,
        WORDS.dial,
    ],
    stage,
    claims: &CLAIMS,
    clock: "lamport",
    lanes: &[],
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    cast: &[
        Member::new("C", "Commander"),
        Member::new("L1", "Vega").job(say!("job.lieutenant")),
        Member::new("L2", "Lyra").job(say!("job.lieutenant")),
        Member::new("L3", "Orion").job(say!("job.lieutenant")),
        Member::new("Ca", "Cmdr (a)"),
        Member::new("L1a", "Vega (a)").job(say!("job.lieutenant")),
        Member::new("L2a", "Lyra (a)").job(say!("job.lieutenant")),
        Member::new("L3a", "Orion (a)").job(say!("job.lieutenant")),
        Member::new("Cb", "Cmdr (b)"),
        Member::new("L1b", "Vega (b)").job(say!("job.lieutenant")),
        Member::new("L2b", "Lyra (b)").job(say!("job.lieutenant")),
        Member::new("L3b", "Orion (b)").job(say!("job.lieutenant")),
        Member::new("Cc", "Cmdr (c)"),
        Member::new("L1c", "Vega (c)").job(say!("job.lieutenant")),
        Member::new("L2c", "Lyra (c)").job(say!("job.lieutenant")),
        Member::new("L3c", "Orion (c)").job(say!("job.lieutenant")),
    ],
    breaches: &[breach!("traitor.obeyed"), breach!("traitor.same")],
    liars: |dials| worlds(dials).iter().filter_map(|world| world.liar).collect(),
    ..Entry::of(&SCENE)
};

const SATELLITES: DialOf<u16> = choices!(
    "satellites",
    say!("dial.traitor.satellites"),
    say!("dial.traitor.satellites.effect"),
    [("three", say!("dial.traitor.satellites.three"), 3), ("four", say!("dial.traitor.satellites.four"), 4)],
    "three",
);

const WORLDS: DialOf<u16> = choices!(
    "worlds",
    say!("dial.traitor.worlds"),
    say!("dial.traitor.worlds.effect"),
    [("one", say!("dial.traitor.worlds.one"), 1), ("three", say!("dial.traitor.worlds.three"), 3)],
    "one",
);

const LIAR: DialOf<Option<NodeId>> = choices!(
    "liar",
    say!("dial.traitor.liar"),
    say!("dial.traitor.liar.effect"),
    [
        ("nobody", say!("dial.traitor.liar.nobody"), None),
        ("c", say!("dial.traitor.liar.c"), Some(C)),
        ("l1", say!("dial.traitor.liar.l1"), Some(L1)),
        ("l2", say!("dial.traitor.liar.l2"), Some(L2))
    ],
    "l2",
);

const ORDER: DialOf<bool> = choices!(
    "order",
    say!("dial.traitor.order"),
    say!("dial.traitor.order.effect"),
    [("burn", say!("dial.traitor.order.burn"), true), ("stay", say!("dial.traitor.order.stay"), false)],
    "burn"
);

/// Defines a parameter (dial) that selects what the Byzantine node tells one listener: `stay`, `burn` (fire
/// the thruster) or nothing.
macro_rules! lie {
    ($id:literal, $title:expr, $effect:expr) => {
        choices!(
            $id,
            $title,
            $effect,
            [
                ("stay", say!("dial.traitor.order.stay"), Some(false)),
                ("burn", say!("dial.traitor.order.burn"), Some(true)),
                ("nothing", say!("dial.traitor.order.nothing"), None)
            ],
            "stay",
        )
    };
}

const FIRST: DialOf<Option<bool>> =
    lie!("to-first", say!("dial.traitor.to-first"), say!("dial.traitor.to-first.effect"));
const SECOND: DialOf<Option<bool>> =
    lie!("to-second", say!("dial.traitor.to-second"), say!("dial.traitor.to-second.effect"));
const THIRD: DialOf<Option<bool>> =
    lie!("to-third", say!("dial.traitor.to-third"), say!("dial.traitor.to-third.effect"));

const WORDS: DialOf<bool> = choices!(
    "words",
    say!("dial.traitor.words"),
    say!("dial.traitor.words.effect"),
    [("oral", say!("dial.traitor.words.oral"), false), ("signed", say!("dial.traitor.words.signed"), true)],
    "oral",
);

const C: NodeId = NodeId(0);
const L1: NodeId = NodeId(1);
const L2: NodeId = NodeId(2);

/// The one-way latency between any two satellites.
const LATENCY: Duration = Duration::millis(40);
/// The time at which the commander sends its order.
const BEGINS: Duration = Duration::millis(20);
/// The time at which the lieutenants decide.
const UNTIL: Duration = Duration::millis(130);

/// An isolated group consisting of a commander and its lieutenants.
struct World {
    /// The ID of the group's first node, the commander. The other nodes (lieutenants) are numbered
    /// consecutively after it.
    first: NodeId,
    liar: Option<NodeId>,
    burns: bool,
    /// The command that the Byzantine node sends to each of its listeners: `Some(true)` to fire the thruster
    /// (burn), `Some(false)` to stay, or `None` for no message.
    lie: Vec<Option<bool>>,
}

/// Returns the isolated groups of generals (worlds) to simulate. There is either one group, configured by
/// `dials`, or the three groups of the impossibility proof. In the proof, each lieutenant of the middle group
/// sees the same messages as a lieutenant in one of the other groups.
fn worlds(dials: Dials<'_>) -> Vec<World> {
    if dials.get(WORLDS) == 1 {
        let lie = vec![dials.get(FIRST), dials.get(SECOND), dials.get(THIRD)];
        return vec![World { first: C, liar: dials.get(LIAR), burns: dials.get(ORDER), lie }];
    }
    let count = dials.get(SATELLITES);
    // The liar sends `first` to the first of its listeners, and `others` to the rest.
    let world = |nth: u16, liar: NodeId, burns, [first, others]: [bool; 2]| World {
        first: NodeId(count * nth),
        liar: Some(NodeId(count * nth + liar.0)),
        burns,
        lie: (1..count).map(|other| Some(if other == 1 { first } else { others })).collect(),
    };
    vec![world(0, L2, true, [false; 2]), world(1, C, true, [true, false]), world(2, L1, false, [true; 2])]
}

fn stage(dials: Dials<'_>) -> Stage {
    let (count, of) = (dials.get(SATELLITES), dials.get(WORLDS));
    let (is_signed, worlds) = (dials.get(WORDS), worlds(dials));
    // Place each commander above its lieutenants, with the worlds side by side.
    let across = |nth: u16| 0.15 + 0.7 * f64::from(nth - 1) / f64::from(count - 2);
    let place = |world: usize, nth: u16| Place::Fixed {
        x: (world as f64 + if nth == 0 { 0.5 } else { across(nth) }) / f64::from(of),
        y: if nth == 0 { 0.15 } else { 0.8 },
    };
    let all = || (0..worlds.len()).flat_map(|world| (0..count).map(move |nth| (world, nth)));
    let mut topology = Topology::unlinked(all().map(|(world, nth)| place(world, nth)).collect());
    let mut script = Script::default();
    for world in &worlds {
        let node = |nth: u16| NodeId(world.first.0 + nth);
        for a in 0..count {
            (a + 1..count).for_each(|b| topology.join(node(a), node(b), LATENCY));
        }
        script.order(BEGINS, world.first, SPEAK, 0);
    }
    let name = |(world, nth): (usize, u16)| {
        let world = if of == 1 { "" } else { ["a", "b", "c"][world] };
        let name = if nth == 0 { format!("C{world}") } else { format!("L{nth}{world}") };
        NodeSpec::new(name, Role::Satellite)
    };
    let nodes = all().map(name).collect();
    let spawn = move |node: NodeId| -> Box<dyn Program> {
        let world = &worlds[usize::from(node.0 / count)];
        // With three worlds, the default for ties would obscure that no decision rule can work.
        let trusts = of > 1;
        let pact = Pact { commander: world.first, lieutenants: count - 1, is_signed, trusts, until: UNTIL };
        let lie = (world.liar == Some(node)).then(|| world.lie.clone());
        Box::new(Oral::new(node, pact, world.burns, lie))
    };
    Stage {
        nodes,
        topology,
        spawn: Arc::new(spawn),
        script,
        horizon: TrueTime::ZERO + Duration::millis(200),
        stay_least: Duration::millis(1),
        limits: Limits::default(),
    }
}

static CLAIMS: [Claim; 6] = [
    Claim {
        id: "same",
        says: say!("claim.traitor.same"),
        scope: Scope::ThisRun,
        check: |run| {
            let other =
                |done: Vec<(EventId, bool)>| done.iter().find(|(_, burns)| *burns != done[0].1).copied();
            Verdict::in_the_end(
                run.is_over,
                done(run).into_iter().find_map(|(_, done)| other(done)).map(|it| it.0),
            )
        },
    },
    Claim {
        id: "obeyed",
        says: say!("claim.traitor.obeyed"),
        scope: Scope::ThisRun,
        check: |run| {
            let other = |(world, done): (World, Vec<(EventId, bool)>)| {
                let is_honest = world.liar != Some(world.first);
                done.into_iter().find(|(_, burns)| is_honest && *burns != world.burns)
            };
            Verdict::in_the_end(run.is_over, done(run).into_iter().find_map(other).map(|it| it.0))
        },
    },
    Claim {
        id: "alike",
        says: say!("claim.traitor.alike"),
        scope: Scope::ThisRun,
        check: |run| {
            let (count, worlds) = (run.dial(SATELLITES), run.dial(WORLDS));
            let seen = |node: NodeId, world: u16| seen(run.trace(), NodeId(world * count + node.0), count);
            match worlds > 1 && run.is_over {
                false => Verdict::Undecided,
                true if seen(L1, 0) == seen(L1, 1) && seen(L2, 1) == seen(L2, 2) => Verdict::Holds,
                true => Verdict::Broken(None),
            }
        },
    },
    Claim {
        id: "four-bear-one",
        says: say!("claim.traitor.four-bear-one"),
        scope: Scope::EveryRun,
        check: |_| harmless(4, false),
    },
    Claim {
        id: "three-do-not",
        says: say!("claim.traitor.three-do-not"),
        scope: Scope::EveryRun,
        check: |_| {
            let wrong = failing_cases(3, false).1;
            let is_it = !wrong.is_empty() && wrong.iter().all(|case| case.liar != C);
            if is_it { Verdict::Holds } else { Verdict::Broken(None) }
        },
    },
    Claim {
        id: "signed-three-bear-one",
        says: say!("claim.traitor.signed-three-bear-one"),
        scope: Scope::EveryRun,
        check: |_| harmless(3, true),
    },
];

fn harmless(count: u16, is_signed: bool) -> Verdict {
    let wrong: Vec<Case> = failing_cases(count, is_signed).1;
    if wrong.is_empty() { Verdict::Holds } else { Verdict::Broken(None) }
}

/// Returns each isolated group of generals (world) with the decisions of its honest lieutenants. A decision
/// is its event and a flag: `true` to fire the thruster, `false` to stay.
fn done(run: &Evidence<'_>) -> Vec<(World, Vec<(EventId, bool)>)> {
    let (trace, count) = (run.trace(), run.dial(SATELLITES));
    let of = |world: World| {
        let is_it = |event: &EventId| {
            let node = trace.node(*event);
            trace.kind(*event) == EventKind::Decide
                && node.0 / count == world.first.0 / count
                && Some(node) != world.liar
        };
        let done = trace.events().filter(is_it).map(|event| (event, trace.label_word(event) == DOES[1]));
        let done = done.collect();
        (world, done)
    };
    worlds(run.dials()).into_iter().map(of).collect()
}

/// Returns a node's events as `(time, kind, label, sender)`, with senders numbered within the node's own
/// group.
fn seen(trace: &Trace, node: NodeId, count: u16) -> Vec<(TrueTime, EventKind, String, Option<u16>)> {
    let of = |event: EventId| {
        let sender = trace.message(event).and_then(|message| trace.sent(message));
        let sender = sender.map(|sent| trace.node(sent).0 % count);
        (trace.at(event), trace.kind(event), trace.label_word(event).to_string(), sender)
    };
    trace.events().filter(|event| trace.node(*event) == node).map(of).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenes::RunSpec;

    /// Runs the scene and returns each honest lieutenant's decision as a letter: `b` to fire the thruster
    /// (burn), or `s` to stay. The arguments are the values of the scene's parameters.
    fn run(satellites: &str, liar: &str, order: &str, lie: &[&str]) -> String {
        let lies = ["traitor.to-first", "traitor.to-second", "traitor.to-third"]
            .into_iter()
            .zip(lie.iter().copied());
        let dials = [("traitor.satellites", satellites), ("traitor.liar", liar), ("traitor.order", order)];
        let dials: Vec<_> = dials.into_iter().chain(lies).collect();
        let spec = RunSpec::of(&SCENE).with_dials(&dials).expect("values of the dials");
        let mut engine = spec.start();
        while engine.step().is_ok() {}
        let done = done(&Evidence::new(&engine, &spec, true));
        done[0].1.iter().map(|(_, burns)| if *burns { 'b' } else { 's' }).collect()
    }

    #[test]
    fn decisions_of_loyal_nodes_match_an_independent_model() {
        let cases = [
            ("three", "c", "burn", &["stay", "burn"][..], "ss"),
            ("three", "c", "burn", &["burn", "stay"], "ss"),
            ("three", "c", "burn", &["burn", "burn"], "bb"),
            ("three", "l2", "stay", &["burn"], "s"),
            ("three", "l2", "burn", &["burn"], "b"),
            ("three", "l2", "burn", &["stay"], "s"),
            ("three", "l1", "burn", &["stay"], "s"),
            ("four", "c", "burn", &["stay", "stay", "burn"], "sss"),
            ("four", "c", "burn", &["stay", "burn", "burn"], "bbb"),
            ("four", "l2", "stay", &["stay", "burn"], "ss"),
            ("four", "l2", "burn", &["stay", "stay"], "bb"),
            ("four", "l2", "burn", &["stay", "burn"], "bb"),
        ];
        for (satellites, liar, order, lie, expected) in cases {
            assert_eq!(
                run(satellites, liar, order, lie),
                expected,
                "{satellites}, {liar} lies {lie:?}, order {order}"
            );
        }
    }
}
