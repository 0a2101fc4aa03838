//! Tests the user's own commands in causal broadcast, the snapshot, the CRDT, NTP, gossip and failover.

use lightcone_course::protocols::{self, Protocol};
use lightcone_course::scenes::Verdict;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Engine;

use super::headlines::Ended;

const EMPTY: &str = "protocol.workload = empty";

fn ended(id: &str, set: &str) -> Ended {
    Ended::try_new(id, set).unwrap_or_else(|why| panic!("{set}: {why}"))
}

fn empty(id: &str, set: &str) -> Ended {
    ended(id, &format!("{EMPTY}; {set}"))
}

fn labels(protocol: &Protocol, engine: &Engine, node: u16) -> Vec<String> {
    protocol.offers(engine, NodeId(node)).into_iter().map(|it| it.label).collect()
}

fn bands(id: &str, engine: &Engine) -> Vec<String> {
    let protocol = protocols::load(id).unwrap();
    let band = |node| protocol.lanes.band(engine.trace().name(node), &engine.card_of(node)).parts;
    NodeId::first(3).flat_map(band).map(|it| it.0).collect()
}

#[test]
fn empty_runs_do_no_work_and_have_no_verdict_on_progress() {
    for id in ["causal-broadcast", "snapshot", "crdt"] {
        let mut run = ended(id, EMPTY);
        for _ in 0..20 {
            let _ = run.engine.step();
        }
        assert_eq!(["target", "pays", "marker", "adds a gift"].map(|it| run.count(it)), [0; 4], "{id}");
        assert_eq!(run.properties.last().unwrap().verdict, Verdict::Undecided, "{id}");
    }
}

#[test]
fn concurrent_broadcasts_are_delivered_in_different_orders() {
    let run = empty(
        "causal-broadcast",
        "at 0 s target 1 at G1; at 0 s target 2 at S17; at 1 s crash G1; at 1 s restart G1",
    );
    assert_eq!(run.count("point"), 0);
    assert_eq!(
        bands("causal-broadcast", &run.engine),
        ["delivered 1, 2", "delivered 1, 2", "delivered 2, 1"]
    );
    assert_eq!(
        run.text(),
        "Kourou delivered “target 1” before “target 2”, but Vega the reverse. The two are concurrent, and causal order is \
         not total order."
    );
    let protocol = protocols::load("causal-broadcast").unwrap();
    assert_eq!(labels(&protocol, &run.engine, 1), ["Broadcast target 3"]);
}

#[test]
fn a_number_reused_after_an_unlogged_restart_violates_agreement() {
    let set = "at 0 s target 1 at G1; at 1 s crash G1; at 1.1 s restart G1; at 1.2 s target 2 at G1";
    assert_eq!(empty("causal-broadcast", set).properties[2].verdict, Verdict::Holds);
    let struck = empty("causal-broadcast", &format!("without.save-log = on; {set}"));
    assert_eq!(
        struck.properties[2].detail,
        "Kourou gave two broadcasts the same number, so Svalbard delivers only one of them"
    );
}

#[test]
fn headlines_name_the_harm_that_a_struck_rule_allows() {
    for (id, set, cause) in [
        ("snapshot", "without.in-transit = on", "“pays 20” to Kourou was in transit"),
        ("snapshot", "without.in-transit = on; protocol.fifo = on", "“pays 20” to Kourou was in transit"),
        ("crdt", "without.max = on", "states that lacked it have overwritten every copy"),
        ("gossip", "without.newer = on; at 0.3 s publish at Vega", "overwritten the latest version at Vega"),
        ("ntp", "without.server-time = on", "mistook the server's time to reply"),
        ("failover", "without.save-epoch = on; at 4.1 s crash A; at 8.1 s restart A", "found no epoch"),
        ("failover", "without.save-epoch = on; at 4.1 s crash A; at 4.2 s restart A", "found no epoch"),
    ] {
        let text = ended(id, set).text();
        assert!(text.contains(cause), "{set}: {text}");
    }
}

#[test]
fn the_band_follows_deliveries_rather_than_arrivals() {
    let run = empty("causal-broadcast", "at 0 s target 1 at G1; at 0.1 s target 2 at G2");
    assert_eq!(bands("causal-broadcast", &run.engine), ["delivered 1, 2"; 3]);
    // Svalbard sent a target, but its own.
    assert_eq!(run.text(), "The nodes delivered every message after its causes.");
}

#[test]
fn transfers_have_distinct_amounts_that_the_sender_holds() {
    let protocol = protocols::load("snapshot").unwrap();
    let prepared = protocol.run.spec.start();
    assert_eq!(
        labels(&protocol, &prepared, 0),
        ["Send 10 kg to Svalbard", "Send 10 kg to Perth", "Start snapshot"]
    );
    let mut engine = ended("snapshot", EMPTY).engine;
    let mut sent = Vec::new();
    while let Some(offer) = protocol.offers(&engine, NodeId(0)).pop() {
        engine.act(&offer.act).unwrap();
        engine.step().unwrap();
        sent.push(offer.label);
    }
    let transfers = [20, 10, 30, 15, 25].map(|amount| format!("Send {amount} kg to Perth"));
    assert_eq!((sent[0].as_str(), &sent[1..]), ("Start snapshot", &transfers[..]));
}

#[test]
fn snapshots_of_own_transfers_get_their_headlines() {
    let overtaking =
        r#"at 0 s snapshot at G1; at 10 ms pay-Perth 20 at G1; delay 2nd send "marker" at G1 by 600 ms"#;
    for (set, expected) in [
        (
            "at 0 s pay-Perth 20 at G2; at 0 s snapshot at G3",
            "The snapshot totals 300 kg, including the stock that it recorded in transit.",
        ),
        (
            "at 0 s snapshot at G2; at 0 s snapshot at G3",
            "Svalbard and Perth each started the snapshot. Their markers formed a single cut, which totals 300 kg.",
        ),
        (
            overtaking,
            "the snapshot totals 320 kg instead of 300 kg, because “pays 20” overtook Kourou's marker, and was counted twice",
        ),
        (
            &format!(r#"{overtaking}; at 0 s pay-Kourou 20 at G2; drop send "pays" at G2"#),
            "the snapshot's total is right only by chance, because “pays 20” overtook Kourou's marker, and was counted \
             twice, and Svalbard's “pays 20” to Kourou was lost",
        ),
        (
            "audit.writes-down = at-noon; at 0 s snapshot at G1",
            "no marker tells Svalbard and Perth to record the stock, and the snapshot is incomplete at the 8 s deadline",
        ),
    ] {
        assert_eq!(empty("snapshot", set).text(), expected, "{set}");
    }
}

#[test]
fn a_wiped_replica_recovers_its_gift_and_adds_none() {
    let run = ended("crdt", "at 1 s crash Ann; at 1 s wipe Ann");
    assert_eq!(run.count("adds a gift"), 3);
    assert_eq!(run.text(), "All three replicas have merged their states, and agree on a total of 3.");
}

#[test]
fn an_update_is_lost_only_with_its_last_copy() {
    let wipe = "at 0 s add at Ann; at 0.1 s crash Ann; at 0.1 s wipe Ann";
    assert_eq!(
        empty("crdt", wipe).text(),
        "All three replicas have merged their states, and agree on a total of 1."
    );
    let one_copy = format!(r#"{wipe}; drop send "State" at Ann"#);
    assert!(!empty("crdt", &format!("{one_copy}; at 0.5 s crash Cy")).violates("crdt-convergence"));
    for (set, cause) in [
        (format!(r#"{one_copy}; drop 2nd send "State" at Ann"#), "no other copy is left"),
        (format!("{wipe}; at 0.2 s add at Ann"), "then gave a new gift the count of an earlier one"),
    ] {
        let run = empty("crdt", &set);
        assert!(run.violates("crdt-convergence"), "{set}");
        assert_eq!(
            run.text(),
            format!("a gift is lost for good, because Ann restarted without a disk, and {cause}")
        );
    }
}

#[test]
fn only_the_right_role_can_poll_publish_or_time_out() {
    for (id, node, label) in [("ntp", 0, "Poll now"), ("gossip", 0, "Publish"), ("failover", 2, "Time out")] {
        let (protocol, run) = (protocols::load(id).unwrap(), ended(id, "protocol.length = 300 s"));
        assert_eq!(labels(&protocol, &run.engine, node), [label]);
        assert_eq!(labels(&protocol, &run.engine, 1), [""; 0], "{id}");
    }
}

#[test]
fn a_run_awaits_the_reply_to_the_users_poll() {
    assert_eq!(ended("ntp", "at 2.9 s poll at Client").count("offset 300 ± 100"), 4);
}

#[test]
fn a_failover_names_a_forced_timeout_and_the_cause_of_a_harmless_overlap() {
    let split =
        "Server B took over while Server A was still the primary, because the timeout was forced to expire";
    for (set, expected) in [
        (
            "at 4.1 s crash A; at 4.2 s timeout B",
            "Server B was made to time out, and took over as the primary.",
        ),
        ("at 4.1 s crash A", "Server B heard no heartbeat in time, and took over as the primary."),
        ("at 4.1 s pause A; at 4.2 s timeout B", split),
        (
            "protocol.fencing = on; at 4.1 s pause A; at 4.2 s timeout B",
            &format!("{split}. The file is intact."),
        ),
        (
            "protocol.fencing = on; at 4.1 s pause A; at 9 s resume A",
            "Fencing worked: the file rejected the old epoch. Server B took over because Server A was paused.",
        ),
    ] {
        assert_eq!(ended("failover", set).text(), expected, "{set}");
    }
}
