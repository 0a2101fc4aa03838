//! Checks what TCP, tags and counters promise, in random runs of the protocols and of two drawings. The runs
//! have crashes, partitions, the user's actions and a second fault. The checks read only events and payloads.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lightcone_app::editor::{Editor, Stamps};
use lightcone_course::protocols;
use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::drawing::Plan;
use lightcone_engine::base::{Cause, Chance, Draw, Duration, EventId, NodeId, Seed};
use lightcone_engine::sim::{Act, Engine, EventKind, NodeStatus, Trace};
use lightcone_faults::{defences, fates};

/// The number of runs for each subject and defence.
const SEEDS: u64 = 20;
const MAX_TURNS: u64 = 250;
const PERCENT: i64 = 10_000;

/// A protocol or a drawing.
struct Subject {
    name: &'static str,
    spec: RunSpec,
    /// The longest time in nanoseconds that a message takes without faults.
    flight: i64,
}

fn subjects() -> Vec<Subject> {
    let mut specs = Vec::new();
    for heading in protocols::headings() {
        specs.push((heading.id, protocols::load(heading.id).expect("a protocol").run.spec.clone()));
    }
    for (name, source) in [
        ("checkout", include_str!("../drawings/checkout.txt")),
        ("chat", include_str!("../drawings/chat.txt")),
    ] {
        let editor = Editor::with_diagrams(source, Stamps::Lamport);
        let figure = editor.figure().expect("a figure");
        let plan = Plan::of("", &figure.trace, &editor.figure_source(), "").expect("a plan");
        specs.push((name, RunSpec::of_drawing(Arc::new(plan))));
    }
    let measured = |(name, spec): (&'static str, RunSpec)| {
        let mut engine = spec.start();
        while engine.turns() < MAX_TURNS && engine.step().is_ok() {}
        let trace = engine.trace();
        let flight = |it| Some(trace.at(trace.first_arrival(it)?).since(trace.at(trace.sent(it)?)).0 as i64);
        Subject { name, spec, flight: trace.message_ids().filter_map(flight).max().expect("a message") }
    };
    specs.into_iter().map(measured).collect()
}

/// Returns dials that make `fault` frequent in a run whose messages take `flight` nanoseconds.
fn harsh(fault: &str, flight: i64) -> Vec<(&'static str, i64)> {
    match fault {
        "reliable" => vec![
            ("loss", 20 * PERCENT),
            ("duplicate", 15 * PERCENT),
            ("reorder", 20 * PERCENT),
            ("lag", 4 * flight),
            ("corrupt", 5 * PERCENT),
            ("checksum", 1),
        ],
        "secure" => vec![
            ("taps", 10_000),
            ("eavesdrop", 30 * PERCENT),
            ("replay", 100 * PERCENT),
            ("again", flight / 2),
            ("alter", 20 * PERCENT),
            ("hold", 3 * flight),
            ("tamper", 10 * PERCENT),
            ("inject", 10 * flight),
        ],
        "latency" => vec![("jitter", 3 * flight)],
        "bandwidth" => vec![("capacity", 2_000_000_000_000 / flight), ("background", 200)],
        "topology" => vec![("every", 8 * flight), ("movers", 50 * PERCENT), ("ttl", 20 * flight)],
        "administrator" => vec![("filter", 20 * PERCENT), ("reach", 1)],
        "homogeneous" => vec![("narrow", 50 * PERCENT), ("narrow-mtu", 0), ("slow-work", flight / 4)],
        "transport-cost" => vec![("message", flight / 4)],
        _ => vec![("every", 20 * flight), ("down", 2 * flight)],
    }
}

/// Turns `fault` on with the defence of the given ID, or with a random one if `defence` is `None`.
fn add_fault(spec: &mut RunSpec, fault: &str, defence: Option<&str>, flight: i64, draw: &mut Draw) {
    let mut dials = harsh(fault, flight);
    if let Ok((_, dial)) = spec.find_dial(&format!("{fault}.defence")) {
        let random = draw.below(dial.choices.len() as u64) as i64;
        dials.push((defences::DEFENCE_DIAL, defence.map_or(random, |it| dial.value_of(it))));
    }
    if spec.find_dial(&format!("{fault}.timeout")).is_ok() {
        // A timeout that is too short makes senders resend and abandon messages that are still in flight.
        let timeout = if draw.below(4) == 0 { flight / 4 } else { flight * 5 / 2 };
        dials.push((defences::TIMEOUT_DIAL, timeout));
    }
    let mut settings = spec.settings().clone();
    settings.assume.insert(fault.to_owned(), false);
    for (id, value) in dials {
        let name = format!("{fault}.{id}");
        let (_, dial) = spec.find_dial(&name).expect("a dial");
        settings.dials.insert(name, value.clamp(dial.least, dial.most));
    }
    spec.set(settings).expect("settings");
}

/// Returns something that the user might do now. A crash, a pause or a partition is soon undone.
fn random_act(engine: &Engine, flight: i64, draw: &mut Draw) -> Option<Act> {
    let nodes = engine.setup().nodes.len() as u64;
    let node = NodeId(draw.below(nodes) as u16);
    let packets = engine.in_flight();
    let packet = packets.get(draw.below(packets.len().max(1) as u64) as usize).map(|it| it.name);
    let join = Act::Join { group: vec![node] };
    Some(match (engine.status(node), draw.below(40)) {
        (NodeStatus::Down, _) => Act::Restart(node),
        (NodeStatus::Paused, 1..) => Act::Resume(node),
        _ if engine.check(&join).is_ok() => join,
        (_, 0) => Act::Crash(node),
        (_, 1) => Act::Pause(node),
        (_, 2) => Act::Partition { group: vec![node], one_way: draw.below(2) == 0 },
        (_, 3) => Act::Drop(packet?),
        (_, 4) => Act::Duplicate(packet?),
        (_, 5) => Act::Delay(packet?, Duration(draw.below(20 * flight as u64))),
        (_, 6) => Act::Deliver(packet?),
        (_, 7) => Act::Choose(packet?),
        (_, 8) => Act::Timeout(node),
        _ => return None,
    })
}

fn random_run(subject: &Subject, fault: &str, defence: &str, seed: u64) -> Engine {
    const SECOND_FAULTS: [&str; 9] = [
        "reliable",
        "secure",
        "latency",
        "bandwidth",
        "topology",
        "administrator",
        "homogeneous",
        "transport-cost",
        "crashes",
    ];
    let cause = Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 };
    let mut draw = Chance::new(Seed(seed), subject.name).draw(defence, cause);
    let others = Vec::from_iter(SECOND_FAULTS.into_iter().filter(|it| *it != fault));
    let second = others[seed as usize % others.len()];
    let mut spec = subject.spec.clone();
    spec.seed = Seed(seed);
    add_fault(&mut spec, fault, Some(defence), subject.flight, &mut draw);
    add_fault(&mut spec, second, (defence == "none").then_some("none"), subject.flight, &mut draw);
    let mut engine = spec.start();
    engine.forgo_meanings();
    for _ in 0..MAX_TURNS {
        let turns = engine.turns();
        match engine.step() {
            Ok(turn) => assert_eq!(turn.number, turns + 1, "a step runs one handler"),
            Err(_) if draw.below(8) == 0 => break,
            Err(_) => {}
        }
        if let Some(act) = random_act(&engine, subject.flight, &mut draw) {
            // A refused action changes nothing.
            let _ = engine.act(&act);
        }
    }
    spec.tape = engine.tape().clone();
    let mut replay = spec.start();
    replay.forgo_meanings();
    while replay.turns() < engine.turns() && replay.step().is_ok() {}
    while replay.follow_tape() == Ok(true) {}
    assert_eq!(replay.trace().hash(), engine.trace().hash(), "{}, {defence}, seed {seed}", subject.name);
    engine
}

/// Returns whether `event` passes a message from another node to its receiver's program.
fn is_delivery(trace: &Trace, event: EventId) -> bool {
    let is_for_node = |it| trace.receiver(it) == trace.node(event) && trace.sender(it) != trace.node(event);
    trace.kind(event) == EventKind::Receive && trace.message(event).is_some_and(is_for_node)
}

/// Returns the first delivery of a message that is not newer than the last from the same sender, since the
/// receiver's last crash. TCP promises nothing about an attacker's messages.
fn out_of_order(engine: &Engine) -> Option<EventId> {
    let trace = engine.trace();
    let mut last = BTreeMap::new();
    for event in trace.events() {
        if trace.kind(event) == EventKind::Crash {
            last.retain(|(_, to), _| *to != trace.node(event));
        }
        let Some(message) = trace.message(event).filter(|_| is_delivery(trace, event)) else { continue };
        let (from, to) = (trace.sender(message), trace.receiver(message));
        if !engine.is_agent(from) && last.insert((from, to), message) >= Some(message) {
            return Some(event);
        }
    }
    None
}

/// Returns the first delivery that skips an earlier message on the same connection. A crash or a restart of either
/// node begins a new connection. An attacker's copy can stand in for a message, so such runs are not checked.
fn past_a_gap(engine: &Engine) -> Option<EventId> {
    let trace = engine.trace();
    let mut connections = vec![0; trace.nodes()];
    let mut undelivered = BTreeMap::new();
    for event in trace.events() {
        if matches!(trace.kind(event), EventKind::Crash | EventKind::Restart) {
            connections[trace.node(event).index()] += 1;
        }
        let Some(message) = trace.message(event) else { continue };
        let (from, to) = (trace.sender(message), trace.receiver(message));
        if engine.is_agent(from) && is_delivery(trace, event) {
            return None;
        } else if trace.kind(event) == EventKind::Send && !engine.is_internal(from, to) {
            undelivered.insert(message, [from, to].map(|it| (it, connections[it.index()])));
        } else if is_delivery(trace, event)
            && let Some(connection) = undelivered.remove(&message)
            && undelivered.range(..message).any(|(_, other)| *other == connection)
        {
            return Some(event);
        }
    }
    None
}

/// Returns the first delivery whose bytes the named sender had not sent to that receiver. If `is_counted`, each
/// send accounts for only one delivery.
fn unaccounted(engine: &Engine, is_counted: bool) -> Option<EventId> {
    let trace = engine.trace();
    let mut sent = BTreeMap::new();
    let mut delivered = BTreeSet::new();
    for event in trace.events() {
        let Some(message) = trace.message(event) else { continue };
        let (from, to) = (engine.named_sender(message), trace.receiver(message));
        let is_forged = engine.is_agent(trace.sender(message));
        if trace.kind(event) == EventKind::Send && !is_forged {
            *sent.entry((from, to, trace.payload(message))).or_insert(0) += 1;
        } else if is_delivery(trace, event) {
            let bytes = trace.received_payload(event).expect("a payload");
            let left = sent.entry((from, to, bytes)).or_insert(0);
            let is_repeated = is_counted && !delivered.insert(message);
            // Noise can turn a forgery back into the real bytes, which then match their tag.
            let is_altered = !is_forged && bytes != trace.payload(message);
            if *left == 0 || is_altered || is_repeated {
                return Some(event);
            }
            *left -= u32::from(is_counted);
        }
    }
    None
}

fn altered(engine: &Engine) -> Option<EventId> {
    unaccounted(engine, false)
}

fn repeated(engine: &Engine) -> Option<EventId> {
    unaccounted(engine, true)
}

type Check = fn(&Engine) -> Option<EventId>;

/// Asserts that no run fails any of `checks`, and that each of `exercised` happens in every subject.
fn assert_holds(fault: &str, defence: &str, checks: &[Check], exercised: &[&str]) {
    for subject in subjects() {
        let mut seen = BTreeSet::new();
        for seed in 0..SEEDS {
            let engine = random_run(&subject, fault, defence, seed);
            for (index, check) in checks.iter().enumerate() {
                assert_eq!(check(&engine), None, "{}, {defence}, seed {seed}, check {index}", subject.name);
            }
            seen.extend(engine.trace().fates().map(|it| it.effect.to_owned()));
        }
        for effect in exercised.iter().chain(&["node down", "stopped"]) {
            assert!(seen.contains(*effect), "{}, {defence}: no run has {effect:?}", subject.name);
        }
    }
}

#[test]
#[ignore = "slow"]
fn tcp_delivers_in_order_without_gaps_and_at_most_once_between_crashes() {
    let exercised = [fates::RESENT, fates::DUPLICATE_DISCARDED];
    assert_holds("reliable", "tcp", &[out_of_order, past_a_gap], &exercised);
}

#[test]
#[ignore = "slow"]
fn snapshot_over_tcp_is_never_wrong_however_much_is_lost() {
    let protocol = protocols::load("snapshot").expect("a protocol");
    for seed in 0..100 {
        let dials = [("reliable.defence", "tcp"), ("reliable.loss", "500000")];
        let mut run = protocol.run.spec.clone().with_dials(&dials).expect("dials");
        let mut settings = run.settings().clone();
        settings.assume.insert("reliable".to_owned(), false);
        run.set(settings).expect("settings");
        run.seed = Seed(seed);
        let mut engine = run.start();
        while engine.step().is_ok() {}
        assert!(protocol.properties(&run, &engine, true).iter().all(|it| !it.is_violated()), "seed {seed}");
    }
}

#[test]
#[ignore = "slow"]
fn tag_passes_no_altered_message() {
    assert_holds("secure", "tag", &[altered], &[fates::BAD_TAG]);
}

#[test]
#[ignore = "slow"]
fn counter_passes_no_message_twice() {
    assert_holds("secure", "counter", &[repeated], &[fates::BAD_TAG, fates::REPLAY_REJECTED]);
}

#[test]
#[ignore = "slow"]
fn tag_and_counter_over_tcp_keep_all_three_promises() {
    let exercised = [fates::BAD_TAG, fates::REPLAY_REJECTED, fates::RESENT];
    assert_holds("secure", "tcp", &[out_of_order, past_a_gap, repeated], &exercised);
}

#[test]
#[ignore = "slow"]
fn next_weaker_defence_breaks_each_promise_in_every_subject() {
    let weaker: [(&str, &str, Check); 3] =
        [("reliable", "retransmit", out_of_order), ("secure", "none", altered), ("secure", "tag", repeated)];
    for subject in subjects() {
        for (fault, defence, check) in weaker {
            let fails = |seed| check(&random_run(&subject, fault, defence, seed)).is_some();
            assert!((0..SEEDS).any(fails), "{}, {defence}", subject.name);
        }
    }
}
