//! Tests the first difference between a pinned run and the current one, and the sentence about it.

use expect_test::expect;
use lightcone_app::lab::pin::PinnedRun;
use lightcone_app::lab::protocol::edits::{self, Edit};
use lightcone_app::lab::{defence, fit, safeguards};
use lightcone_app::{Model, Msg, NetworkMsg};
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Act, MessageRef};

use super::{drawings, pin, scenarios, settle, summary, visit};

/// Returns the sentence about the first difference, without its opening words.
fn sentence(model: &Model) -> String {
    summary(model).difference.trim_prefix("First difference at ").to_owned()
}

fn set(model: &mut Model, name: &str, choice: &str) {
    let (owner, dial) = model.spec().find_dial(name).expect("a dial");
    model.dispatch(Msg::Dial(name.to_owned(), dial.parse(owner, choice).expect("a choice")));
    settle(model);
}

/// Opens and pins `start`, changes one setting, and returns the sentence.
fn after_setting(start: &str, name: &str, choice: &str) -> String {
    let mut model = visit(start);
    pin(&mut model);
    set(&mut model, name, choice);
    sentence(&model)
}

fn delay(model: &mut Model, message: MessageRef, millis: u64) {
    model.dispatch(Msg::Network(NetworkMsg::Delay(message, Duration::millis(millis))));
    settle(model);
}

/// Returns Lyra's vote in two-phase commit.
fn vote(model: &Model) -> MessageRef {
    let trace = model.trace();
    let vote = trace.message_ids().find(|it| trace.shown_name(trace.sender(*it)) == "Lyra");
    trace.message_ref(vote.expect("a vote"), 0)
}

#[test]
fn setting_first_differs_where_a_step_tests_it() {
    let crash = "#home/two-phase-commit/scenario=coordinator-crashes";
    let sentences = [
        sentence(&scenarios("failover", "split-brain", "fencing")),
        after_setting("#home/quorum-store", "two-questions.reads", "one"),
        after_setting("#home/quorum-store", "two-questions.writes", "one"),
        after_setting("#home/quorum-store", "two-questions.writes", "three"),
        after_setting(crash, "in-doubt.doubt", "ask"),
        sentence(&scenarios("snapshot", "marker-overtaken", "fifo-channels")),
    ];
    expect![[r#"
        9.01 s: File receives “write, epoch 1” from Server A, but the test “fencing” passes only below.
        360 ms: Bob receives “has 0” from Replica 3, but the test “replies < R” passes only above.
        110 ms: Alice receives “ack” from Replica 1, but the test “replies < W” passes only above.
        110 ms: Alice receives “ack” from Replica 1, but the test “replies < W” finds 1 < 2 above and 1 < 3 below.
        860 ms: Vega is woken by its timer “timeout”, but the test “policy = wait” passes only above.
        1.5 s: Svalbard receives “30 kg” from Kourou, but it runs “on Payment(amount) from sender” above and “on a FIFO message(number) out of turn from sender” below."#]]
    .assert_eq(&sentences.join("\n"));
}

#[test]
fn setting_that_no_step_tests_makes_no_difference() {
    for (start, name, choice) in [
        ("#home/two-phase-commit", "in-doubt.doubt", "ask"),
        ("#home/failover", "protocol.fencing", "on"),
        ("#home/snapshot", "protocol.fifo", "on"),
    ] {
        assert_eq!(after_setting(start, name, choice), "No dot differs between the two runs.", "{name}");
    }
}

#[test]
fn delayed_message_is_called_late_once_it_has_arrived() {
    let mut model = visit("#home/two-phase-commit");
    let vote = vote(&model);
    pin(&mut model);
    delay(&mut model, vote, 200);
    let mut sentences = Vec::new();
    model.dispatch(Msg::Seek(0));
    for _ in 0..12 {
        sentences.push(sentence(&model) + "\n");
        model.dispatch(Msg::Step);
        settle(&mut model);
    }
    sentences.dedup();
    expect![[r#"
        No difference so far.
        340 ms: Coordinator receives “yes” from Lyra above, but it is still in flight below.
        340 ms: Coordinator receives “yes” from Lyra above, but 200 ms later below.
    "#]]
    .assert_eq(&sentences.concat());

    model.dispatch(Msg::ToEnd);
    pin(&mut model);
    delay(&mut model, vote, 50);
    expect!["390 ms: Coordinator receives “yes” from Lyra below, but 150 ms later above."]
        .assert_eq(&sentence(&model));
}

#[test]
fn drawing_tells_a_late_message_from_a_duplicate() {
    let mut model = drawings::opened("lanes A,B\nA -> B: order\nB -> A: receipt\n");
    let receipt = drawings::named(&model, "receipt");
    pin(&mut model);
    delay(&mut model, receipt, 500);
    expect!["240.004 ms: A receives “receipt” from B above, but 500 ms later below."]
        .assert_eq(&sentence(&model));

    pin(&mut model);
    edits::apply(&mut model, &Edit::Message(Act::Duplicate(receipt)));
    settle(&mut model);
    expect!["740.004 ms: A receives “receipt” from B again below, but not above."]
        .assert_eq(&sentence(&model));
}

/// Opens and pins a protocol, turns one switch off, and returns the sentence.
fn without(id: &str, assumption: &str) -> String {
    let mut model = visit(&format!("#home/{id}"));
    pin(&mut model);
    fit::flip(&mut model, assumption, false);
    settle(&mut model);
    sentence(&model)
}

#[test]
fn nanoseconds_of_transmission_time_do_not_hide_the_first_difference() {
    expect!["280 ms: Orion receives “prepare” from Coordinator above, but cannot decode “prepare” from Coordinator below."]
        .assert_eq(&without("two-phase-commit", "homogeneous"));
}

#[test]
fn altered_and_intercepted_messages_are_named() {
    expect!["440 ms: Lyra receives “commit” from Coordinator above, but receives “abort, altered” from Coordinator below."]
        .assert_eq(&without("two-phase-commit", "secure"));
    expect!["1 s: attacker receives “burn 1” from Kourou below, but not above."]
        .assert_eq(&without("request-retry", "secure"));
}

#[test]
fn command_is_described_by_its_effect() {
    let said = sentence(&scenarios("paxos", "bo-adopts-rome", "duel"));
    assert!(said.contains("Ann becomes hasty"), "{said}");
}

/// Turns one switch off, pins the run, chooses the defence with this dial value, and returns the sentence.
fn defended(id: &str, assumption: &str, value: i64) -> String {
    let mut model = visit(&format!("#home/{id}"));
    fit::flip(&mut model, assumption, false);
    pin(&mut model);
    defence::choose(&mut model, assumption, value);
    settle(&mut model);
    sentence(&model)
}

#[test]
fn attacked_or_unreadable_message_is_described_as_it_arrived() {
    let sentences = [
        defended("paxos", "secure", 1),
        defended("two-phase-commit", "secure", 1),
        defended("two-phase-commit", "secure", 3),
        defended("request-retry", "secure", 2),
        defended("failover", "homogeneous", 1),
    ];
    expect![[r#"
        800 ms: Bo receives “Promise 2 (1, Oslo), altered” from Vega above, but rejects it for its bad tag below.
        440 ms: Lyra receives “abort, altered” from Coordinator above, but rejects it for its bad tag below.
        440 ms: Lyra receives “abort, altered” from Coordinator above, but receives “commit” from Coordinator 200 ms later below.
        1.37 s: Vega receives “burn 1” from attacker above, but rejects it as a replay below.
        310 ms: File cannot decode “write, epoch 1” from Server A above, but receives “write, epoch 1” from Server A 1 s later below."#]]
    .assert_eq(&sentences.join("\n"));
}

#[test]
fn difference_may_lie_only_in_the_state() {
    let mut model = visit("#home/ntp/scenario=slow-reply");
    pin(&mut model);
    safeguards::flip(&mut model, "fastest");
    settle(&mut model);
    expect!["1.9 s: Client receives “Reply 1100 1500 1600” from Server, but afterwards “estimate” is 300 above and 200 below."].assert_eq(&sentence(&model));
}

#[test]
fn run_with_the_rule_lasts_until_the_step_that_the_rule_is_about() {
    let mut model = visit("#home/ntp/scenario=without-fastest");
    safeguards::compare(&mut model);
    let trace = model.trace();
    let sample = trace.events().rfind(|it| trace.label_word(*it).starts_with("Reply")).unwrap();
    assert!(PinnedRun::of(&model, None).unwrap().end() >= Some(trace.at(sample)));
}

#[test]
fn event_after_the_end_of_the_other_run_says_so() {
    let mut model = visit("#home/ntp");
    pin(&mut model);
    model.dispatch(Msg::Act(Act::Partition { group: vec![NodeId(1)], one_way: false }));
    settle(&mut model);
    model.dispatch(Msg::ToEnd);
    expect!["3.4 s: Client sends “Request 3100” to Server below, after the run above has ended."]
        .assert_eq(&sentence(&model));
}
