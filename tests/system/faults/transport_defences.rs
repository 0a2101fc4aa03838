//! Tests of resending, TCP, tags and counters, and of the attacker's aimed forgery.

use std::sync::Arc;

use lightcone_course::scenes::{RunSpec, shop};
use lightcone_engine::base::{Duration, MessageId, NodeId};
use lightcone_engine::sim::{Act, Engine, EventKind, MessageRef, MessageState, Setup, Topology, Trace};
use lightcone_faults::{fates, find};
use lightcone_programs::shop::label::BAD_SIGNATURE;

use crate::players::{A, B, NO_PACKET_FAULTS, assert_proportion, beacon, faults_with, finish, gossip, run};

const MILLISECOND: i64 = 1_000_000;
const PERCENT: i64 = 10_000;
/// The number of messages that the tests examine. The run lasts long enough for all their resends.
const BEATS: usize = 300;

/// Returns a run in which one node sends to another every 2 ms, with the given fault and defence. The fault has
/// only the effects that `dials` asks for, and the timeout is 5 ms.
fn defended(fault: &str, defence: &str, dials: &[(&str, i64)], others: &[&str]) -> Setup {
    let dial = find(fault).and_then(|it| it.dials.iter().find(|it| it.id == "defence")).expect("a dial");
    let (name, timeout) = (format!("{fault}.defence"), format!("{fault}.timeout"));
    let own = [(name.as_str(), dial.value_of(defence)), (timeout.as_str(), 5 * MILLISECOND)];
    let idle = ["secure.replay", "secure.delay", "secure.tamper", "secure.inject"].map(|it| (it, 0));
    let faults = faults_with(&[&[fault], others].concat(), &[dials, &own, &idle, &NO_PACKET_FAULTS].concat());
    beacon(Topology::mesh(2, Duration::millis(1)), Duration::millis(2), BEATS as u64 + 50, faults)
}

fn beats(trace: &Trace) -> Vec<MessageId> {
    trace.message_ids().filter(|it| trace.sender(*it) == A).take(BEATS).collect()
}

fn count(trace: &Trace, effect: &str) -> usize {
    trace.fates().filter(|it| it.effect == effect).count()
}

/// Returns the messages that the receiver's program got, in order.
fn received(trace: &Trace) -> Vec<MessageId> {
    let receives = trace.events().filter(|it| trace.kind(*it) == EventKind::Receive && trace.node(*it) == B);
    receives.filter_map(|it| trace.message(it)).collect()
}

fn from_attacker(trace: &Trace) -> usize {
    received(trace).into_iter().filter(|it| trace.sender(*it) == NodeId(2)).count()
}

/// Starts `setup`, and stops when `messages` messages have been sent.
fn after_sending(setup: Setup, messages: usize) -> Engine {
    let mut engine = Engine::new(Arc::new(setup));
    while engine.trace().messages() < messages {
        engine.step().expect("a step");
    }
    engine
}

const FIRST: MessageRef = MessageRef { from: A, to: B, nth: 0, copy: 0 };
const LOSSY: [(&str, i64); 1] = [("reliable.loss", 20 * PERCENT)];
const REPLAYS: [(&str, i64); 2] = [("secure.replay", 100 * PERCENT), ("secure.again", 3 * MILLISECOND)];

#[test]
fn nothing_is_resent_without_a_loss() {
    let engine = run(defended("reliable", "tcp", &[], &[]));
    assert_eq!(count(engine.trace(), fates::RESENT), 0);
    assert_eq!(count(engine.trace(), fates::ACKNOWLEDGEMENT), received(engine.trace()).len());
}

#[test]
fn retransmission_alone_repairs_losses_but_duplicates_and_reorders() {
    let engine = run(defended("reliable", "retransmit", &LOSSY, &[]));
    let trace = engine.trace();
    assert!(count(trace, fates::LOSS) > 30);
    assert!(beats(trace).iter().all(|it| trace.first_arrival(*it).is_some()));
    assert!(!received(trace).is_sorted());
    let acknowledgements = count(trace, fates::ACKNOWLEDGEMENT);
    assert_proportion(count(trace, fates::ACKNOWLEDGEMENT_LOST), acknowledgements, 0.2, "lost");
    let repeated = Vec::from_iter(beats(trace).into_iter().filter(|it| trace.arrivals(*it).len() > 1));
    assert!(repeated.len() > 30);
    for message in repeated {
        assert!(trace.fate(message).iter().any(|it| it.effect == fates::ACKNOWLEDGEMENT_LOST));
    }
}

#[test]
fn tcp_delivers_every_message_once_and_in_order() {
    let dials = [LOSSY[0], ("reliable.duplicate", 20 * PERCENT), ("reliable.reorder", 20 * PERCENT)];
    let engine = run(defended("reliable", "tcp", &dials, &[]));
    let trace = engine.trace();
    assert_eq!(received(trace)[..BEATS], beats(trace));
    assert!(count(trace, fates::DUPLICATE_DISCARDED) > 30 && count(trace, fates::WAITS_ITS_TURN) > 30);
}

#[test]
fn tcp_holds_later_messages_back_until_the_resend_arrives() {
    let engine = run(defended("reliable", "tcp", &[("reliable.nth", 1)], &[]));
    let trace = engine.trace();
    let micros = |it: &MessageId| trace.at(trace.first_arrival(*it).expect("an arrival")).0 / 1_000;
    assert_eq!(Vec::from_iter(beats(trace)[..4].iter().map(micros)), [7_001, 7_001, 7_001, 8_001]);
    let waits = trace.fates().filter(|it| it.effect == fates::WAITS_ITS_TURN).map(|it| it.size / 1_000);
    assert_eq!(Vec::from_iter(waits), [3_000, 1_000]);
}

/// Returns the times in milliseconds, counted from the send, at which the first message had the fate `effect`.
fn millis_until(trace: &Trace, effect: &str) -> Vec<u64> {
    let sent = trace.at(trace.sent(MessageId(0)).expect("a send"));
    let entries = trace.fate(MessageId(0)).into_iter().filter(|it| it.effect == effect);
    entries.map(|it| it.at.since(sent).0 / 1_000_000).collect()
}

/// Returns a run whose link is cut for the first 200 ms, which covers every resend of the first message.
fn cut_for_a_while(fault: &str, defence: &str) -> Setup {
    let mut setup = defended(fault, defence, &[], &[]);
    setup.script.act(Duration::ZERO, Act::Cut { from: A, to: B, one_way: false });
    setup.script.act(Duration::millis(200), Act::Heal { from: A, to: B });
    setup
}

#[test]
fn tcp_doubles_its_timeout_and_then_closes_the_connection() {
    for fault in ["reliable", "secure"] {
        let engine = run(cut_for_a_while(fault, "tcp"));
        let trace = engine.trace();
        assert_eq!(millis_until(trace, fates::RESENT), [5, 15, 35, 75, 155], "{fault}");
        assert_eq!(millis_until(trace, fates::TIMED_OUT), [315], "{fault}");
        assert_eq!((count(trace, fates::TIMED_OUT), received(trace)), (1, Vec::new()), "{fault}");
        assert!(beats(trace).iter().all(|it| trace.state(*it) == MessageState::Lost), "{fault}");
    }
    let engine = run(cut_for_a_while("reliable", "retransmit"));
    assert_eq!(millis_until(engine.trace(), fates::RESENT), [5, 10, 15, 20, 25]);
    assert_eq!(count(engine.trace(), fates::CLOSED), 0);
}

#[test]
fn first_timeout_closes_both_directions_of_a_connection() {
    let mut setup = cut_for_a_while("reliable", "tcp");
    setup.spawn = gossip(Topology::mesh(2, Duration::millis(1)), Duration::ZERO, Vec::new()).spawn;
    let engine = run(setup);
    let trace = engine.trace();
    let closed = Vec::from_iter(trace.fates().filter(|it| it.effect == fates::CLOSED));
    assert!([A, B].iter().all(|node| closed.iter().any(|it| trace.sender(it.message) == *node)));
    assert_eq!(count(trace, fates::TIMED_OUT), 1);
}

#[test]
fn restart_replaces_a_closed_connection() {
    let mut engine = after_sending(cut_for_a_while("reliable", "tcp"), 200);
    engine.act(&Act::Crash(B)).expect("a crash");
    engine.act(&Act::Restart(B)).expect("a restart");
    finish(&mut engine);
    assert_eq!(received(engine.trace())[..2], [200, 201].map(MessageId));
}

#[test]
fn resends_to_a_crashed_node_do_not_close_the_connection_after_its_restart() {
    let mut setup = defended("reliable", "tcp", &[], &[]);
    setup.script.act(Duration::ZERO, Act::Crash(B)).act(Duration::millis(200), Act::Restart(B));
    let engine = run(setup);
    assert_eq!(received(engine.trace())[..BEATS], beats(engine.trace()));
}

#[test]
fn no_resend_passes_a_firewall() {
    let dials = [("administrator.filter", 100 * PERCENT), ("administrator.maintenance", 0)];
    let engine = run(defended("reliable", "retransmit", &dials, &["administrator"]));
    let trace = engine.trace();
    assert_eq!(received(trace), []);
    for message in beats(trace) {
        let count = |effect| trace.fate(message).iter().filter(|it| it.effect == effect).count();
        assert_eq!((count(fates::RESENT), count(fates::FILTERED)), (5, 6));
        assert_eq!(trace.state(message), MessageState::Lost);
    }
}

#[test]
fn one_way_cut_stops_acknowledgements() {
    let mut setup = defended("reliable", "retransmit", &[], &[]);
    setup.script.act(Duration::ZERO, Act::Cut { from: B, to: A, one_way: true });
    assert_eq!(run(setup).trace().arrivals(MessageId(0)).len(), 6);
}

#[test]
fn crashed_sender_resends_nothing_and_nothing_passes_its_lost_message() {
    let mut engine = after_sending(defended("reliable", "tcp", &[("reliable.nth", 1)], &[]), 3);
    engine.act(&Act::Crash(A)).expect("a crash");
    finish(&mut engine);
    assert_eq!(count(engine.trace(), fates::RESENT), 0);
    assert_eq!(received(engine.trace()), []);
    assert_eq!(engine.trace().state(MessageId(2)), MessageState::Lost);
}

#[test]
fn message_in_flight_outlives_its_sender() {
    let mut engine = after_sending(defended("reliable", "tcp", &[], &[]), 3);
    engine.act(&Act::Crash(A)).expect("a crash");
    finish(&mut engine);
    assert_eq!(received(engine.trace()), [0, 1, 2].map(MessageId));
}

#[test]
fn restarted_receiver_gets_only_the_messages_sent_since_its_crash() {
    let mut engine = after_sending(defended("reliable", "tcp", &[("reliable.nth", 1)], &[]), 3);
    engine.act(&Act::Crash(B)).expect("a crash");
    engine.act(&Act::Restart(B)).expect("a restart");
    finish(&mut engine);
    assert_eq!(engine.trace().state(MessageId(1)), MessageState::Lost);
    assert_eq!(received(engine.trace())[..3], [3, 4, 5].map(MessageId));
}

#[test]
fn turning_tcp_off_releases_the_messages_that_it_held_back() {
    let mut engine = after_sending(defended("reliable", "tcp", &[("reliable.nth", 1)], &[]), 3);
    engine.act(&Act::Assume { fault: "reliable".to_owned(), held: true }).expect("a switch");
    finish(&mut engine);
    assert_eq!(received(engine.trace())[..3], [1, 2, 3].map(MessageId));
}

#[test]
fn digest_tells_whether_a_dropped_message_will_be_resent() {
    let digest = |defence, is_dropped| {
        let mut engine = after_sending(defended("reliable", defence, &[], &[]), 1);
        let act = if is_dropped { Act::Drop(FIRST) } else { Act::Deliver(FIRST) };
        // The receiver crashes afterwards, so only the sender's state can differ.
        engine.act(&act).expect("an act");
        while engine.trace().messages() < 2 {
            engine.step().expect("a step");
        }
        engine.act(&Act::Crash(B)).expect("a crash");
        engine.state_digest()
    };
    assert_eq!(digest("none", true), digest("none", false));
    assert_ne!(digest("retransmit", true), digest("retransmit", false));
}

#[test]
fn attacker_alters_the_chosen_byte_of_the_chosen_message() {
    let altered = |byte| {
        let engine = run(defended("secure", "none", &[("secure.nth", 3), ("secure.byte", byte)], &[]));
        let trace = engine.trace();
        let mut changes = Vec::new();
        for message in beats(trace) {
            let got = trace.first_arrival(message).and_then(|it| trace.received_payload(it)).expect("bytes");
            let pairs = got.iter().zip(trace.payload(message)).rev().zip(1..);
            changes.extend(pairs.filter(|((a, b), _)| a != b).map(|((a, b), at)| (message.0, at, a ^ b)));
        }
        changes
    };
    assert_eq!(altered(1), [(2, 1, 1)]);
    assert_eq!(altered(3), [(2, 3, 1)]);
    assert_eq!(altered(1_000), []);
    let forged = altered(0);
    assert!(forged.len() > 1 && forged.iter().all(|(message, ..)| *message == 2), "{forged:?}");
}

#[test]
fn tag_turns_an_altered_message_into_a_lost_one_which_only_tcp_recovers() {
    for (defence, state) in [("tag", MessageState::Lost), ("tcp", MessageState::Arrived)] {
        let engine = run(defended("secure", defence, &[("secure.nth", 1)], &[]));
        assert_eq!(count(engine.trace(), fates::BAD_TAG), 1);
        assert_eq!(engine.trace().state(MessageId(0)), state);
    }
}

#[test]
fn tag_does_not_stop_a_replay_but_a_counter_does() {
    for (fault, defence) in [("secure", "tag"), ("reliable", "tcp")] {
        let engine = run(defended(fault, defence, &REPLAYS, &["secure"]));
        assert!(from_attacker(engine.trace()) >= BEATS, "{defence}");
    }
    for defence in ["counter", "tcp"] {
        let engine = run(defended("secure", defence, &REPLAYS, &[]));
        assert_eq!(from_attacker(engine.trace()), 0);
        assert!(count(engine.trace(), fates::REPLAY_REJECTED) >= BEATS);
    }
}

#[test]
fn counter_accepts_the_replay_of_a_message_that_never_arrived() {
    let mut engine = after_sending(defended("secure", "counter", &REPLAYS, &[]), 1);
    engine.act(&Act::Drop(FIRST)).expect("a drop");
    finish(&mut engine);
    assert_eq!(from_attacker(engine.trace()), 1);
}

#[test]
fn tag_does_not_stop_a_sender_that_lies() {
    let dials = [("liars.liars", 2), ("liars.lies", 100 * PERCENT)];
    let engine = run(defended("secure", "tag", &dials, &["liars"]));
    assert!(count(engine.trace(), "lie") >= BEATS);
    assert_eq!(count(engine.trace(), fates::BAD_TAG), 0);
}

#[test]
fn tag_and_counter_take_time_on_a_slow_link() {
    // A byte takes 1 µs.
    let dials = [("bandwidth.capacity", 8_000_000), ("bandwidth.background", 0)];
    let micros = |defence| {
        let engine = run(defended("secure", defence, &dials, &["bandwidth"]));
        engine.trace().at(engine.trace().first_arrival(MessageId(0)).expect("an arrival")).0 / 1_000
    };
    assert_eq!([micros("tag"), micros("counter")].map(|it| it - micros("none")), [16, 24]);
}

/// The shop signs its calls with a real HMAC, which the bank verifies.
#[test]
fn ideal_tag_rejects_the_same_messages_as_the_signature_of_the_shop() {
    let shop = |defence| {
        let dials = [("shop.sign", "1"), ("shop.orders", "40"), ("secure.defence", defence)];
        let mut spec = RunSpec::of(&shop::SCENE).with_dials(&dials).expect("dials");
        let mut settings = spec.settings().clone();
        settings.assume.insert("secure".to_owned(), false);
        spec.set(settings).expect("settings");
        run(spec.setup())
    };
    let refused = |trace: &Trace| {
        let refusals = trace.events().filter(|it| trace.label_word(*it) == BAD_SIGNATURE);
        Vec::from_iter(refusals.map(|it| trace.message_ref(trace.message(it).expect("a message"), 0)))
    };
    let (real, ideal) = (shop("none"), shop("tag"));
    let (real, ideal) = (real.trace(), ideal.trace());
    let rejected = ideal.fates().filter(|it| it.effect == fates::BAD_TAG);
    let rejected = Vec::from_iter(rejected.map(|it| ideal.message_ref(it.message, 0)));
    assert_eq!(rejected, refused(real));
    assert_eq!(refused(ideal), []);
    assert!(
        rejected.len() > 5 && count(ideal, fates::POSES_AS) > rejected.len() + 5,
        "forgeries and replays"
    );
}
