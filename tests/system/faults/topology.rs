//! Tests the `topology` fault: satellite contacts, node mobility and stale address records.

use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::orbit::{Constellation, Pass};
use lightcone_engine::sim::{Act, Engine, FaultSetting, MessageState, Outcome, Setup, Topology};

use crate::players::{A, assert_mean, beacon, faults_with, run};

const MILLISECOND: i64 = 1_000_000;
const SECOND: i64 = 1_000 * MILLISECOND;

/// The latitude and longitude of three ground stations: South Point, Fairbanks and Troll.
const STATIONS: [(f64, f64); 3] = [(19.0, -155.7), (64.9, -147.7), (-72.0, 2.5)];

fn only(dials: &[(&str, i64)]) -> Vec<FaultSetting> {
    faults_with(&["topology"], dials)
}

/// A dial value that recomputes link distances only once an hour, because most tests do not depend on them.
const SELDOM: (&str, i64) = ("topology.refresh", 3_600 * SECOND);

/// Returns a setup in which the first satellite messages the last ground station every ten seconds for
/// `minutes` minutes.
fn sky(minutes: u64, dials: &[(&str, i64)]) -> Setup {
    let topology = Topology::orbiting(Constellation::MERIDIAN, &STATIONS);
    beacon(topology, Duration::secs(10), minutes * 6, only(dials))
}

/// Returns the satellites that currently have a link to `station`.
fn contacts(engine: &Engine, station: NodeId) -> Vec<NodeId> {
    let topology = engine.topology();
    let mut found: Vec<NodeId> =
        topology.contacts().filter(|(_, link)| link.from == station).map(|(_, link)| link.to).collect();
    found.sort_unstable();
    found
}

#[test]
fn ground_station_with_enough_antennas_connects_to_every_visible_satellite() {
    let dials = [("topology.antennas", 16), ("topology.handover", 0), SELDOM];
    let mut engine = Engine::new(std::sync::Arc::new(sky(100, &dials)));
    let passes = engine.topology().passes();
    let mut seen = 0;
    while engine.step().is_ok() {
        let now = engine.now();
        for station in (48..51).map(NodeId) {
            let up = |pass: &&Pass| pass.station == station && pass.is_up(now);
            let expected: Vec<NodeId> = passes.iter().filter(up).map(|pass| pass.satellite).collect();
            assert_eq!(contacts(&engine, station), expected, "at {now}");
            seen += expected.len();
        }
    }
    assert!(seen > 1_000, "{seen} contacts");
}

#[test]
fn antenna_tracks_the_same_satellite_until_the_satellite_is_out_of_view() {
    let dials = [("topology.antennas", 1), ("topology.handover", 2 * SECOND), SELDOM];
    let mut engine = Engine::new(std::sync::Arc::new(sky(100, &dials)));
    let passes = engine.topology().passes();
    let mut before: Option<NodeId> = None;
    let mut handovers = 0;
    while engine.step().is_ok() {
        let now = engine.now();
        let tracked = contacts(&engine, NodeId(48));
        assert!(tracked.len() <= 1);
        if let (Some(old), Some(&new)) = (before, tracked.first())
            && old != new
        {
            let pass = passes.iter().find(|pass| (pass.station, pass.satellite) == (NodeId(48), old));
            assert!(pass.is_some_and(|pass| !pass.is_up(now)), "{old} was let go before it had set");
            handovers += 1;
        }
        before = tracked.first().copied().or(before);
    }
    assert!(handovers > 5, "{handovers} handovers in 100 minutes");
}

#[test]
fn satellite_link_is_unavailable_until_the_handover_completes() {
    let gap = |handover: i64| -> f64 {
        let dials = [("topology.antennas", 1), ("topology.handover", handover), SELDOM];
        let mut engine = Engine::new(std::sync::Arc::new(sky(100, &dials)));
        let (mut dark, mut all) = (0, 0);
        while engine.step().is_ok() {
            all += 1;
            dark += usize::from(contacts(&engine, NodeId(48)).is_empty());
        }
        dark as f64 / f64::from(all)
    };
    let (none, long) = (gap(0), gap(60 * SECOND));
    assert!(long > none + 0.05, "{none} of the time dark without a handover, {long} with a minute of it");
}

#[test]
fn link_delays_track_the_distance_between_moving_satellites() {
    let dials = [("topology.refresh", SECOND)];
    let mut engine = Engine::new(std::sync::Arc::new(sky(6, &dials)));
    let start = Topology::orbiting(Constellation::MERIDIAN, &STATIONS);
    while engine.now() < TrueTime::ZERO + Duration::secs(300) {
        engine.step().expect("the run is longer");
    }
    let topology = engine.topology().clone();
    let mut longest_error = 0;
    for (_, link) in topology.contacts() {
        let light = topology.light_between(link.from, link.to, engine.now()).expect("both are in space");
        longest_error = longest_error.max(light.0.abs_diff(link.delay.0));
    }
    // Two satellites separate at up to 2 × 7.5 km/s, which adds 50 µs of propagation delay per second.
    assert!(longest_error < 50_000, "{longest_error} ns");
    assert_ne!(topology.visible(TrueTime::ZERO), topology.visible(engine.now()));
    engine.act(&Act::Assume { fault: "topology".into(), held: true }).expect("there is such a fault");
    let links = |topology: &Topology| {
        let mut links: Vec<_> =
            topology.contacts().map(|(_, link)| (link.from, link.to, link.delay)).collect();
        links.sort_unstable();
        links
    };
    assert_eq!(links(engine.topology()), links(&start));
}

#[test]
fn topology_is_static_when_the_fault_is_disabled() {
    let topology = Topology::orbiting(Constellation::MERIDIAN, &STATIONS);
    let engine = run(beacon(topology.clone(), Duration::secs(10), 400, faults_with(&[], &[])));
    assert_eq!(*engine.topology(), topology);
    let arrived = engine.trace().message_ids().filter(|&m| engine.trace().state(m) == MessageState::Arrived);
    assert_eq!(arrived.count(), 400);
}

/// Simulates a chain of three nodes in which the first messages the last every 10 ms.
fn row(beats: u64, dials: &[(&str, i64)]) -> Engine {
    let chain = Topology::grid(3, 1, Duration::millis(1));
    run(beacon(chain, Duration::millis(10), beats, only(dials)))
}

fn lost(engine: &Engine, effect: &str) -> usize {
    engine.trace().fates().filter(|e| e.effect == effect && e.outcome == Outcome::Lost).count()
}

#[test]
fn mobile_nodes_are_offline_for_the_configured_fraction_of_time() {
    let dials = [
        ("topology.movers", 1_000_000),
        ("topology.every", SECOND),
        ("topology.handover", 250 * MILLISECOND),
        ("topology.ttl", 0),
    ];
    let engine = row(60_000, &dials);
    assert_eq!(lost(&engine, "stale address"), 0);
    // Each of the three nodes is online for 1 s in every 1.25 s, and a route needs all of them.
    let trace = engine.trace();
    let no_route = lost(&engine, "no route");
    let cycles = 600.0 / 1.25 * 3.0;
    let expected: f64 = 1.0 - 0.8 * 0.8 * 0.8;
    // The number of independent samples is the number of move cycles, not of messages.
    let deviation = (expected * (1.0 - expected) / cycles).sqrt();
    let share = no_route as f64 / trace.messages() as f64;
    assert!((share - expected).abs() < 5.0 * deviation, "{share} without a way, expected {expected}");
    assert_eq!(lost(&row(2_000, &[("topology.movers", 0)]), "no route"), 0);
}

#[test]
fn node_movement_changes_link_delays_and_routes() {
    let dials = [
        ("topology.movers", 1_000_000),
        ("topology.every", SECOND),
        ("topology.handover", 0),
        ("topology.ttl", 0),
    ];
    let mesh = Topology::mesh(4, Duration::millis(1));
    let mut engine =
        Engine::new(std::sync::Arc::new(beacon(mesh, Duration::millis(10), 3_000, only(&dials))));
    let (mut delays, mut ways) = (Vec::new(), std::collections::BTreeSet::new());
    while engine.step().is_ok() {
        delays.extend(engine.topology().links.iter().map(|link| link.delay.0));
        ways.extend(engine.in_flight().iter().filter(|p| p.name.from == A).filter_map(|p| p.link));
    }
    assert!(delays.iter().all(|delay| (500_000..=2_000_000).contains(delay)));
    delays.sort_unstable();
    delays.dedup();
    assert!(delays.len() > 100 && ways.len() > 1, "{} lengths, {} ways", delays.len(), ways.len());
}

#[test]
#[ignore = "slow"]
fn stale_address_is_used_until_the_cached_record_expires() {
    // Only the receiver's own moves invalidate its address.
    let dials = |ttl: i64, sticky: i64| {
        [
            ("topology.movers", 1_000_000),
            ("topology.every", 2 * SECOND),
            ("topology.handover", 0),
            ("topology.ttl", ttl),
            ("topology.sticky", sticky),
        ]
    };
    let engine = row(80_000, &dials(400 * MILLISECOND, 0));
    let trace = engine.trace();
    let is_stale = |message| trace.fate(message).iter().any(|entry| entry.effect == "stale address");
    let stale: Vec<bool> = trace.message_ids().map(is_stale).collect();
    // A record expires every 40 messages, and once stale it stays stale until it expires.
    let ends: Vec<usize> = (1..stale.len()).filter(|&beat| stale[beat - 1] && !stale[beat]).collect();
    assert!(ends.windows(2).all(|pair| (pair[1] - pair[0]) % 40 == 0), "a record lives for 40 beats");
    let lives: Vec<usize> = stale[ends[0] % 40..]
        .as_chunks::<40>()
        .0
        .iter()
        .map(|life| {
            assert!(life.is_sorted(), "what is out of date stays so until the next look-up");
            life.iter().filter(|stale| **stale).count()
        })
        .collect();
    let spells: Vec<f64> = lives.iter().filter(|&&beats| beats > 0).map(|&beats| beats as f64).collect();
    // The time to the first move within a record's lifetime, if there is one, is a truncated exponential.
    // With x expected moves per lifetime, its mean is 1/x - 1/(e^x - 1) lifetimes.
    let x: f64 = 0.2;
    let first = 1.0 / x - 1.0 / (libm::exp(x) - 1.0);
    assert_mean(&spells, 40.0 * (1.0 - first), 40.0 / 12_f64.sqrt(), "beats on an old record");
    let share = spells.len() as f64 / lives.len() as f64;
    let expected = 1.0 - libm::exp(-x);
    let deviation = (expected * (1.0 - expected) / 2_000.0).sqrt();
    assert!(
        (share - expected).abs() < 5.0 * deviation,
        "{share} of the records outlived, expected {expected}"
    );
    let often = lost(&row(5_000, &dials(0, 0)), "stale address");
    let never = lost(&row(5_000, &dials(400 * MILLISECOND, 1_000_000)), "stale address");
    assert_eq!(often, 0, "who looks up each time is never wrong");
    assert!(never > 4_000, "who never looks again is wrong from the first move on: {never}");
}

#[test]
fn selected_node_first_moves_after_the_configured_delay() {
    let dials = [
        ("topology.mover", 3),
        ("topology.after", 95 * MILLISECOND),
        ("topology.handover", 0),
        ("topology.ttl", 30 * MILLISECOND),
    ];
    let engine = row(30, &dials);
    let stale = engine.trace().fates().filter(|entry| entry.effect == "stale address");
    assert_eq!(Vec::from_iter(stale.map(|entry| entry.at.0 / 1_000_000)), [100, 110, 120]);
}
