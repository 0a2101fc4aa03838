//! Tests links with malformed planned faults: huge or reversed times, unknown nodes, and unknown kinds of
//! message or fault.

use lightcone_app::{Link, Model, Msg, export, screen};
use lightcone_course::scenes::{self, Scene, sandbox};
use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{Act, Action, Ended, Engine, MessageRef, PlannedFault, PlannedFaultKind, Tape};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::Index;

use super::{decode_link, encode_link, follow, refuse};

/// The maximum time allowed in a planned fault, in nanoseconds (50 days).
const MAX_TIME: u64 = 50 * 24 * 60 * 60 * 1_000_000_000;

/// Generates a planned fault. Most are valid, because an invalid one ends the run.
fn plan() -> impl Strategy<Value = PlannedFault> {
    let node = prop_oneof![20 => 0..2_u16, 2 => 2..6_u16, 1 => Just(u16::MAX)].prop_map(NodeId);
    let nanos = prop_oneof![
        10 => 0..3_u64,
        20 => (0..32_u32).prop_map(|bit| 1 << bit),
        10 => Just(MAX_TIME),
        1 => Just(MAX_TIME + 1),
        1 => Just(u64::MAX),
    ];
    let time = nanos.clone().prop_map(Duration);
    let message = (node.clone(), node.clone(), 0..3_u32, 0..2_u16)
        .prop_map(|(from, to, nth, copy)| MessageRef { from, to, nth, copy });
    let fault = prop_oneof![
        (node.clone(), any::<bool>()).prop_map(|(node, one_way)| PlannedFaultKind::Isolate { node, one_way }),
        (node.clone(), node.clone()).prop_map(|(from, to)| PlannedFaultKind::Cut { from, to }),
        time.clone().prop_map(|after| PlannedFaultKind::Ambush { after }),
        ("(Add|Done|.{0,50})", time.clone(), time.clone())
            .prop_map(|(kind, min, max)| PlannedFaultKind::Slow { kind, least: min, most: max }),
        time.clone().prop_map(|max| PlannedFaultKind::Stragglers { most: max }),
        (message, time.clone()).prop_map(|(message, by)| PlannedFaultKind::Late { message, by }),
        (prop_oneof![0..2_u16, Just(u16::MAX)], node.clone())
            .prop_map(|(nth, node)| PlannedFaultKind::Traitor { nth, node }),
        (node.clone(), any::<[bool; 2]>()).prop_map(|(node, [first, second])| PlannedFaultKind::Faces {
            node,
            first,
            second
        }),
        (node, option::of(prop_oneof![0..2_u16, Just(u16::MAX)]), option::of(time))
            .prop_map(|(node, sends, down)| PlannedFaultKind::Crash { node, sends, down }),
    ];
    (nanos.clone(), nanos, 0..20_u8, fault).prop_map(|(one, other, order, fault)| {
        let (from, until) = if order == 0 { (one, other) } else { (one.min(other), one.max(other)) };
        PlannedFault { from: TrueTime(from), until: TrueTime(until), fault }
    })
}

/// Returns whether a planned fault refers only to existing nodes and links, and has valid times.
fn is_possible(PlannedFault { from, until, fault }: &PlannedFault, engine: &Engine) -> bool {
    let exists = |node: NodeId| node.index() < engine.trace().nodes();
    let is_linked = |from, to| engine.topology().link_between(from, to).is_some();
    let fits = match *fault {
        PlannedFaultKind::Isolate { node, .. }
        | PlannedFaultKind::Traitor { node, .. }
        | PlannedFaultKind::Faces { node, .. } => exists(node),
        PlannedFaultKind::Cut { from, to } => {
            exists(from) && exists(to) && (is_linked(from, to) || is_linked(to, from))
        }
        PlannedFaultKind::Ambush { after: time } | PlannedFaultKind::Stragglers { most: time } => {
            time.0 <= MAX_TIME
        }
        PlannedFaultKind::Slow { least: min, most: max, .. } => min.max(max).0 <= MAX_TIME,
        PlannedFaultKind::Late { message, by } => {
            exists(message.from) && exists(message.to) && by.0 <= MAX_TIME
        }
        PlannedFaultKind::Crash { node, down, .. } => {
            exists(node) && down.is_none_or(|down| down.0 <= MAX_TIME)
        }
    };
    fits && from <= until && until.0 <= MAX_TIME
}

fn link(scene: &'static Scene, plans: Vec<PlannedFault>, after_turn: u64) -> String {
    let mut spec = Model::new(scene).link().spec;
    let action = |plan| Action { after_turn, act: Act::Plan(plan) };
    spec.tape = Tape::new(plans.into_iter().map(action).collect()).expect("all are at one turn");
    screen::run_link(spec)
}

proptest! {
    #![proptest_config(crate::seeds::proptest_config())]

    #[test]
    fn scheduled_faults_in_a_link_are_applied_until_an_invalid_fault_is_reached(
        scene in option::of(any::<Index>()),
        plans in vec(plan(), 1..6),
        after_turn in 0..3_u64,
    ) {
        let scene = scene.map_or(&sandbox::SCENE, |place| *place.get::<&Scene>(scenes::ALL));
        let link = link(scene, plans.clone(), after_turn);
        let mut engine = Link::parse(&link).expect("a link holds any plan").spec.start();
        while engine.turns() <= after_turn && engine.step().is_ok() {}
        let possible = plans.iter().take_while(|plan| is_possible(plan, &engine)).count();
        let is_refused = matches!(engine.ended(), Some(Ended::Refused(_)));
        prop_assert_eq!((engine.actions_done(), is_refused), (possible, possible < plans.len()));
        follow(&link)?;
        let mut model = Model::new(scene);
        model.dispatch(Msg::Open(link));
        for _ in 0..12 {
            model.dispatch(Msg::Step);
            drop(screen::caption(&model));
        }
        prop_assert!(export::json(&model).contains("\"tape\""));
    }
}

#[test]
fn a_link_with_an_unknown_kind_of_fault_is_refused() {
    let fields = |fault| {
        let plan = PlannedFault { from: TrueTime(0), until: TrueTime(1), fault };
        decode_link(&link(&sandbox::SCENE, vec![plan], 0))
    };
    // The two encodings differ only in the enum discriminant.
    let mut one = fields(PlannedFaultKind::Ambush { after: Duration(1) });
    let other = fields(PlannedFaultKind::Stragglers { most: Duration(1) });
    let index = one.iter().zip(&other).position(|(one, other)| one != other).expect("they differ");
    one[index] = 100;
    assert!(refuse(&encode_link(&one)).is_ok());
}
