//! Tests broadcast delivery rules. Finds the shortest interleavings in which unordered and FIFO delivery go
//! wrong, and checks that causal delivery has none.

use std::sync::Arc;

use lightcone_course::explore::orders::{Moment, Orders, Powers};
use lightcone_course::explore::search::{Outcome, Search};
use lightcone_engine::sim::{Script, Topology};
use lightcone_programs::broadcast::{Herald, Part, Rule, TARGET};

use super::*;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

/// Builds the state space of all message interleavings for three nodes that deliver by `rule`. `commands`
/// lists the scripted broadcasts as (sender, value) pairs.
fn orders(rule: Rule, commands: &[(NodeId, u64)]) -> Orders {
    let mut setup = RunSpec::of(scenes::find("answer-first").expect("a scene")).setup();
    let mut script = Script::default();
    for (step, &(node, target)) in commands.iter().enumerate() {
        script.order(Duration::millis(step as u64), node, TARGET, target);
    }
    setup.script = script;
    setup.topology = Topology::mesh(3, Duration::millis(10));
    setup.spawn = Arc::new(move |node| Box::new(Herald::new(node, 3, (rule, Part::Tells), false)));
    Orders::new(setup, Powers::default())
}

fn read(orders: &Orders, moment: &Moment, node: NodeId) -> Vec<u32> {
    let alone = orders.node(moment, node);
    alone.program::<Herald>().expect("a herald").expect("it is up").read().to_vec()
}

/// Returns the length of the shortest interleaving that reaches a state satisfying `is_it`, or `None` if no
/// such state is reachable.
fn steps_to(
    rule: Rule,
    commands: &[(NodeId, u64)],
    is_it: impl Fn(&Orders, &Moment) -> bool,
) -> Option<usize> {
    let orders = orders(rule, commands);
    let outcome = Search::new(&orders, |moment| is_it(&orders, moment), 1_000_000).run();
    match outcome {
        Outcome::Bad(way) => Some(way.len()),
        Outcome::Complete => None,
        Outcome::Stopped => panic!("a small search"),
    }
}

#[test]
fn unordered_and_fifo_delivery_can_violate_causal_order() {
    // A broadcasts 1 and then 2, and 2 reaches C first. With unordered delivery, C delivers 2 at once, and 1
    // only when it arrives later.
    let twice = [(A, 1), (A, 2)];
    let second_first = |orders: &Orders, moment: &Moment| read(orders, moment, C)[0] == 2;
    assert_eq!(steps_to(Rule::AsItComes, &twice, second_first), Some(3), "says, says, and 2 reaches C");
    assert_eq!(steps_to(Rule::EachSender, &twice, second_first), Some(4), "both must reach C");
    // A broadcasts 1, B delivers it and broadcasts 2, and 2 reaches C first.
    let answered = [(A, 1), (B, 2)];
    let without_cause = |orders: &Orders, moment: &Moment| {
        let (of_c, of_b) = (read(orders, moment, C), read(orders, moment, B));
        // A's message is a cause of B's only if B had delivered it before broadcasting.
        of_c[1] == 1 && of_c[0] == 0 && of_b[0] == 1 && {
            let alone = orders.node(moment, B);
            alone.memory().is_some_and(|memory| memory["told"][0][0][0] == 1)
        }
    };
    assert_eq!(steps_to(Rule::EachSender, &answered, without_cause), Some(4), "says, reads, says, reaches C");
    assert_eq!(steps_to(Rule::CausesFirst, &answered, without_cause), None);
}

#[test]
fn causal_delivery_is_safe_and_live_in_all_interleavings_of_three_messages() {
    let mut states = 0;
    for first in [A, B, C] {
        for second in [A, B, C] {
            for third in [A, B, C] {
                let told = [(first, 1), (second, 2), (third, 3)];
                let orders = orders(Rule::CausesFirst, &told);
                // Each message's causal dependencies are taken from its sender's own state.
                let is_bad = |moment: &Moment| {
                    let memories: Vec<_> = [A, B, C].map(|node| orders.node(moment, node)).into();
                    let told: Vec<(usize, Vec<u32>)> = memories
                        .iter()
                        .enumerate()
                        .flat_map(|(node, alone)| {
                            let memory = alone.memory().expect("it is up");
                            let all = memory["told"].as_array().expect("a list").clone();
                            let counts = |it: &serde_json::Value| {
                                it[0]
                                    .as_array()
                                    .expect("counts")
                                    .iter()
                                    .map(|n| n.as_u64().unwrap_or(0) as u32)
                                    .collect()
                            };
                            all.iter().map(|it| (node, counts(it))).collect::<Vec<_>>()
                        })
                        .collect();
                    [A, B, C].iter().any(|&node| {
                        let has = read(&orders, moment, node);
                        let has_read =
                            |(author, counts): &&(usize, Vec<u32>)| has[*author] >= counts[*author];
                        told.iter()
                            .filter(has_read)
                            .any(|(_, counts)| counts.iter().zip(&has).any(|(had, have)| had > have))
                    })
                };
                let mut search = Search::new(&orders, is_bad, 1_000_000);
                assert_eq!(search.run(), Outcome::Complete, "{told:?}");
                states += search.states();
                // Once no message is in flight, no node may still be buffering one.
                let waits = |moment: &Moment| {
                    let mut choices = Vec::new();
                    lightcone_course::explore::search::System::choices(&&orders, moment, &mut choices);
                    let held = |node| {
                        orders
                            .node(moment, node)
                            .program::<Herald>()
                            .expect("a herald")
                            .is_some_and(|it| it.held() > 0)
                    };
                    choices.is_empty() && [A, B, C].into_iter().any(held)
                };
                assert_eq!(Search::new(&orders, waits, 1_000_000).run(), Outcome::Complete, "{told:?}");
                assert_eq!(orders.doubts(), Vec::<&str>::new());
            }
        }
    }
    assert!(states > 1_000, "{states}");
}

#[test]
fn causal_delivery_delays_messages_during_a_partition_to_preserve_order() {
    let with = |reads, trouble| {
        verdicts(&run(
            "answer-first",
            None,
            &[("answer-first.reads", reads), ("answer-first.trouble", trouble)],
        ))
    };
    assert_eq!([with(0, 0), with(1, 0), with(2, 0)], ["-+++", "-+++", "++++"]);
    assert_eq!(with(2, 1), "++-+", "through a cut");
}
