//! Composes random runs from the entries of the nodes' menus. `LIGHTCONE_PROTOCOL=ID` checks only one protocol.

use lightcone_course::protocols::{self, Protocol};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Act, Engine, NodeStatus};

use crate::rules::runs::generator;
use crate::seeds::seed_count;

const RUNS: u64 = 400;

/// Returns a run with random settings, commands, timeouts, deliveries and restarts. Odd seeds start empty if they can.
pub(crate) fn composed_run(protocol: &Protocol, seed: u64) -> RunSpec {
    let mut below = generator(seed);
    let mut run = protocol.run.spec.clone();
    let mut settings = run.settings().clone();
    for setting in &protocol.settings {
        if below(2) == 0 {
            settings.dials.insert(setting.name.to_owned(), setting.choices[below(setting.choices.len())].0);
        }
    }
    if let Some(empty) = protocol.empty_settings()
        && seed % 2 == 1
    {
        settings = settings.overlaid(empty);
    }
    run.set(settings).unwrap();
    run.clamp_dials();
    let mut engine = run.start();
    for _ in 0..4 + below(20) {
        let node = NodeId(below(engine.setup().nodes.len()) as u16);
        let (offers, packets) = (protocol.offers(&engine, node), engine.in_flight());
        match below(8) {
            0..3 if !offers.is_empty() => act_and_step(&mut engine, &offers[below(offers.len())].act),
            3 | 4 if !packets.is_empty() => {
                act_and_step(&mut engine, &Act::Deliver(packets[below(packets.len())].name));
            }
            5 if !packets.is_empty() => _ = engine.act(&Act::Drop(packets[below(packets.len())].name)),
            6 if engine.status(node) == NodeStatus::Up && engine.turns() > 0 => {
                let is_wiped = protocol.is_wipeable(&engine.trace().names()[node.index()]) && below(3) > 0;
                engine.act(&Act::Crash(node)).unwrap();
                engine.act(&if is_wiped { Act::Wipe(node) } else { Act::Restart(node) }).unwrap();
            }
            _ => {
                let until = engine.now() + Duration::millis(1 + below(400) as u64);
                act_and_step(&mut engine, &Act::Idle(until));
                while engine.now() < until && engine.step().is_ok() {}
            }
        }
    }
    run.tape = engine.tape().clone();
    run
}

fn act_and_step(engine: &mut Engine, act: &Act) {
    if engine.act(act).is_ok() {
        let _ = engine.step();
    }
}

#[test]
fn every_violation_in_a_composed_run_has_a_named_cause() {
    let only = std::env::var("LIGHTCONE_PROTOCOL").ok();
    let mut unexplained = Vec::new();
    for heading in protocols::headings().iter().filter(|it| only.as_ref().is_none_or(|only| only == it.id)) {
        let protocol = protocols::load(heading.id).unwrap();
        for seed in 0..seed_count(RUNS) {
            let run = composed_run(&protocol, seed);
            let outcome = protocol.outcome(&run);
            for property in outcome.properties.iter().filter(|it| it.is_violated()) {
                if protocol.explanation(property, &run, outcome.engine()).is_none() {
                    unexplained
                        .push(format!("{}, seed {seed}: {}: {}", heading.id, property.name, property.detail));
                }
            }
        }
    }
    assert!(unexplained.is_empty(), "add a `headline` or `saved` line for:\n{}", unexplained.join("\n"));
}
