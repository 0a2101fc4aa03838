//! Plays random reads and writes on the quorum store, with skewed clocks, and with edited and lost disks.

use lightcone_course::protocols::{self, Protocol};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::{Duration, NodeId, WallReading};
use lightcone_engine::sim::{Act, NodeStatus};

use crate::rules::runs::generator;
use crate::seeds::seed_count;

const RUNS: u64 = 1_000;

/// Returns a run, and whether its settings and actions guarantee linearizability.
fn random_run(protocol: &Protocol, seed: u64) -> (RunSpec, bool) {
    let (mut below, mut run) = (generator(seed), protocol.run.spec.clone());
    let replicas = [3, 5][below(2)];
    let (reads, writes, writes_back) = (1 + below(replicas), 1 + below(replicas), below(4));
    let mut settings = run.settings().overlaid(protocol.empty_settings().unwrap());
    let mut set = |name: &str, value: usize| settings.dials.insert(name.to_owned(), value as i64);
    set("two-questions.replicas", replicas / 5);
    set("two-questions.reads", reads - 1);
    set("two-questions.writes", writes - 1);
    set("protocol.write-back", writes_back);
    for replica in 1..=replicas * below(2) {
        let version = below(3);
        set(&format!("start.M{replica}.version"), version * 400);
        set(&format!("start.M{replica}.value"), version * 40);
    }
    run.set(settings).unwrap();
    let (mut engine, mut is_safe) = (run.start(), writes_back == 1 && reads + writes > replicas);
    for _ in 0..30 {
        let (client, replica) =
            (NodeId([0, replicas as u16 + 1][below(2)]), NodeId(1 + below(replicas) as u16));
        let (offers, packets) = (protocol.offers(&engine, client), engine.in_flight());
        match below(10) {
            0..5 if !offers.is_empty() => engine.act(&offers[below(offers.len())].act).unwrap(),
            5..8 if !packets.is_empty() => {
                engine.act(&Act::Drop(packets[below(packets.len())].name)).unwrap();
            }
            8 => {
                let reading = engine.now().0 as i64 + (below(5) as i64 - 2) * 1_000_000_000;
                engine.act(&Act::SetClock(client, WallReading(reading))).unwrap();
            }
            9 if seed.is_multiple_of(2) && engine.status(replica) == NodeStatus::Up => {
                is_safe = false;
                engine.act(&Act::Crash(replica)).unwrap();
                engine.act(&Act::Wipe(replica)).unwrap();
            }
            _ => {}
        }
        let until = engine.now() + Duration::millis(1 + below(90) as u64);
        engine.act(&Act::Idle(until)).unwrap();
        while engine.now() < until && engine.step().is_ok() {}
    }
    run.tape = engine.tape().clone();
    (run, is_safe)
}

#[test]
#[ignore = "slow"]
fn abd_is_linearizable_and_every_other_violation_has_a_cause() {
    let (protocol, mut all) = (protocols::load("quorum-store").unwrap(), String::new());
    for seed in 0..seed_count(RUNS) {
        let (run, is_safe) = random_run(&protocol, seed);
        let outcome = protocol.outcome(&run);
        if let Some(property) = outcome.properties.iter().find(|it| it.is_violated()) {
            let headline = protocol.explanation(property, &run, outcome.engine()).unwrap_or_default();
            assert!(!is_safe && headline.contains(", because "), "seed {seed}: {headline}");
            all += &headline;
        }
    }
    for cause in ["behind", "without its disk", "need not overlap", "do not write back", "at the start"] {
        assert!(all.contains(cause), "no run shows {cause:?}");
    }
}
