//! Tests of traitors (Byzantine nodes). A traitor runs two instances of the program, called faces, and cannot
//! forge other nodes' messages.
//!
//! The searches with traitors are tested in `tests/sweeps/sandbox/traitors.rs`.

use std::assert_matches;
use std::collections::BTreeSet;

use lightcone_course::explore::searcher::random_faults::{Attempts, RandomFaults};
use lightcone_course::explore::searcher::{Searched, Searcher};
use lightcone_course::lesson::keeps_checks;
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{Act, Action, Engine, Face, PlannedFault, PlannedFaultKind, Tape};
use serde_json::{Value, json};

use super::programs::{folder, pbft, rustc};
use super::unchecked::command;
use super::{finish, spec};

/// A program in which each node picks a random number, broadcasts it after 10 ms, and stores the numbers that
/// it receives.
const GOSSIP: &str = r#"// nodes: 4
// traitors: 1
// faults: none
#[derive(Clone)]
enum Message { Says(usize) }
#[derive(Default)]
struct Node { own: usize, heard: Vec<(usize, usize)>, disk: usize, before: usize }
impl Node {
    fn start(&mut self, net: &mut Net) {
        (self.before, self.own) = (self.disk, 1 + net.random(999_999));
        self.disk = self.own;
        net.timer("speak", 10);
    }
    fn timer(&mut self, _name: &str, net: &mut Net) { net.send_all(Message::Says(self.own)); }
    fn message(&mut self, from: usize, message: Message, net: &mut Net) {
        let Message::Says(number) = message;
        self.heard.push((from, number));
    }
}
"#;

const LIE: &str = "fn lie(message: Message) -> Message {
    let Message::Says(number) = message;
    Message::Says(number + 1_000_000)
}
";

/// Returns a run of the program `text` with planned faults, each given as (start time in milliseconds,
/// fault).
fn planned(text: &str, plans: &[(u64, PlannedFaultKind)]) -> RunSpec {
    let at = |ms| TrueTime::ZERO + Duration::millis(ms);
    let action = |(from, fault): &(u64, PlannedFaultKind)| Action {
        after_turn: 0,
        act: Act::Plan(PlannedFault { from: at(*from), until: at(60_000), fault: fault.clone() }),
    };
    let mut run = spec(text);
    run.tape = Tape::new(plans.iter().map(action).collect()).expect("all are at turn 0");
    run
}

fn faces(node: u16, first: bool, second: bool) -> PlannedFaultKind {
    PlannedFaultKind::Faces { node: NodeId(node), first, second }
}

fn memory(ended: &Engine, node: u16) -> Value {
    ended.memory(NodeId(node)).expect("it runs")
}

/// Returns the numbers that a node with the given `state` has received from node `from`.
fn heard(state: &Value, from: u16) -> Vec<u64> {
    let all = state["heard"].as_array().expect("a list").iter();
    all.filter(|it| it[0] == json!(from)).map(|it| it[1].as_u64().expect("a number")).collect()
}

/// Returns the two random numbers that the Byzantine `node` picked. Such a node runs two instances of the
/// program, and each picks its own number.
fn drawn(ended: &Engine, node: u16) -> [u64; 2] {
    let state = memory(ended, node);
    [&state, &state["second face"]].map(|face| face["own"].as_u64().expect("a number"))
}

#[test]
fn byzantine_node_sends_different_values_to_even_and_odd_nodes() {
    let ended = finish(&spec(GOSSIP));
    let ([first, second], traitor) = (drawn(&ended, 0), memory(&ended, 0));
    assert_ne!(first, second);
    assert_eq!([1, 2, 3].map(|node| heard(&memory(&ended, node), 0)), [[second], [first], [second]]);
    let senders = |face: &Value| [0, 1, 2, 3].map(|from| heard(face, from).len());
    assert_eq!([senders(&traitor), senders(&traitor["second face"])], [[1, 0, 1, 0], [1, 1, 0, 1]]);
    assert_eq!([heard(&traitor, 0), heard(&traitor["second face"], 0)], [[first], [second]]);
}

#[test]
fn scheduled_byzantine_faults_still_apply_after_the_program_is_edited() {
    let other = PlannedFaultKind::Traitor { nth: 0, node: NodeId(2) };
    // Messages leave at 10 ms and arrive at 110 ms.
    let plans =
        [(0, other), (0, faces(0, true, true)), (0, faces(1, false, false)), (50, faces(3, true, false))];
    let run = planned(GOSSIP, &plans);
    let edited = run.rewritten(&format!("{GOSSIP}// edited")).expect("the same header");
    for ended in [finish(&run), finish(&edited)] {
        let ([first, second], traitor) = (drawn(&ended, 2), memory(&ended, 2));
        let got = [0, 1, 3].map(|node| heard(&memory(&ended, node), 2));
        assert_eq!(got, [vec![first, second], vec![], vec![second]]);
        let senders = |face: &Value| [0, 1, 3].map(|from| heard(face, from).len());
        assert_eq!([senders(&traitor), senders(&traitor["second face"])], [[1, 0, 1], [1, 0, 0]]);
        assert_eq!(memory(&ended, 0).get("second face"), None);
    }
    let honest = run.rewritten(&GOSSIP.replace("// traitors: 1\n", "")).expect("a header");
    assert_eq!(honest.tape, Tape::default());
}

#[test]
fn each_instance_of_a_byzantine_node_talks_to_the_same_instance_of_a_byzantine_peer() {
    let ended = finish(&spec(&GOSSIP.replace("traitors: 1", "traitors: N1, N2")));
    let state = memory(&ended, 1);
    assert_eq!([heard(&state, 2), heard(&state["second face"], 2)], drawn(&ended, 2).map(|it| [it]));
}

#[test]
fn each_program_instance_on_a_byzantine_node_has_its_own_disk() {
    let crash = PlannedFaultKind::Crash { node: NodeId(0), sends: None, down: Some(Duration::millis(50)) };
    let state = memory(&finish(&planned(GOSSIP, &[(500, crash)])), 0);
    assert_eq!([&state["before"], &state["second face"]["before"]], drawn(&finish(&spec(GOSSIP)), 0));
}

#[test]
fn byzantine_node_cannot_forge_messages_from_honest_nodes() {
    let (attempts, mut kinds) = (Attempts::new(&spec(&format!("{GOSSIP}{LIE}"))), BTreeSet::new());
    for nth in 0..80 {
        let ended = finish(&attempts.run(nth));
        let traitors: Vec<u16> =
            (0..4).filter(|it| memory(&ended, *it).get("second face").is_some()).collect();
        let [traitor] = traitors[..] else { panic!("attempt {nth} has the traitors {traitors:?}") };
        let [first, second] = drawn(&ended, traitor);
        for node in (0..4).filter(|node| *node != traitor) {
            let state = memory(&ended, node);
            for from in (0..4).filter(|from| *from != traitor) {
                assert_eq!(json!(heard(&state, from)), json!([memory(&ended, from)["own"]]), "attempt {nth}");
            }
            let stories = [first, second + 1_000_000];
            assert!(heard(&state, traitor).iter().all(|it| stories.contains(it)), "attempt {nth}: {state}");
            kinds.insert((traitor, stories.map(|it| heard(&state, traitor).contains(&it))));
        }
        let trace = ended.trace();
        for message in trace.message_ids() {
            let face = ended.chip(message, trace.payload(message)).expect("a chip").face;
            let is_lie = trace.sent(message).and_then(|it| trace.label_number(it)) > Some(1_000_000);
            let own = if is_lie { Face::Second } else { Face::First };
            assert_eq!(face, (trace.sender(message).0 == traitor).then_some(own), "attempt {nth}");
        }
    }
    assert_eq!(kinds.len(), 16, "every node is the traitor, with either face, both or neither: {kinds:?}");
}

#[test]
fn invariant_check_is_told_which_nodes_are_honest() {
    let check =
        "fn always(nodes: &[Node], up: &[bool], honest: &[bool]) { assert!(up[2] && honest == EXPECTED); }";
    for (header, expected) in [("// traitors: N2", "[true, true, false, true]"), ("", "[true; 4]")] {
        let text = GOSSIP.replace("// traitors: 1", header)
            + &check.replace("== EXPECTED", &format!(".to_vec() == vec!{expected}"));
        assert_eq!(sandbox::check(&text), Ok(()));
        let searched = RandomFaults::new(&spec(&text), 1_000, Some(2)).advance(usize::MAX);
        assert_matches!(searched, Some(Searched::NoneFound(_)), "{header}");
    }
}

#[test]
fn failure_explanation_distinguishes_the_two_instances_of_a_byzantine_node() {
    let told = |run: &RunSpec| {
        let story = sandbox::story(&finish(run), None);
        story.sentences.into_iter().map(|it| it.text).collect::<Vec<_>>().join("\n")
    };
    let story = told(&spec(&pbft("wrong-trusts-primary")));
    assert!(
        story.starts_with(
            "N0 is a traitor (a Byzantine node). It runs two copies of its program, called its “faces”. N2 talks with each traitor's first face; N1 and N3 talk with each traitor's second face."
        ),
        "{story}"
    );
    for part in ["from N0's first face: decided", "from N0's second face: decided", "N0's second face starts"]
    {
        assert!(story.contains(part), "{part}: {story}");
    }
    // N1's message reaches both of the traitor's instances in one turn, and only the second instance's reply
    // is altered by `lie`.
    let text = GOSSIP.replace(
        "self.heard.push((from, number));",
        "self.heard.push((from, number));
        if net.me == 0 && from == 1 { net.send(1, Message::Says(7)); }
        assert!(number != 1_000_007, \"a lie\");",
    ) + LIE;
    let story = told(&planned(&text, &[(50, faces(1, true, true))]));
    for part in [
        "From here on, N1 talks with both faces of each traitor.",
        "N0's second face gets Says(",
        "N1 gets Says(1000007) from N0's second face",
    ] {
        assert!(story.contains(part), "{part}: {story}");
    }
    assert!(!story.contains("first face gets"), "{story}");
}

#[test]
fn invalid_byzantine_configuration_is_reported_with_help_text() {
    let warnings = |text: &str| sandbox::Review::of(&spec(text)).warnings;
    for value in ["0", "4", "N7", "N1, N1", "N0, N1, N2, N3", "99999999999999999999", "some"] {
        let text = GOSSIP.replace("traitors: 1", &format!("traitors: {value}"));
        assert!(
            warnings(&text).iter().any(|it| it.line == 2 && it.help.contains("`// traitors: N0`")),
            "{value}"
        );
    }
    let honest = GOSSIP.replace("// traitors: 1\n", "");
    assert!(warnings(&format!("{honest}{LIE}")).iter().any(|it| it.help.contains("`// traitors: 1`")));
    assert_eq!(warnings(&format!("{GOSSIP}{LIE}")), []);
    for lie in [
        "fn lie(number: usize) -> usize { number }",
        "impl Node { fn lie(&self, message: Message) -> Message { message } }",
    ] {
        let mistake = sandbox::check(&format!("{GOSSIP}{lie}")).expect_err(lie);
        assert!(mistake.help.contains("`fn lie(message: Message) -> Message`"), "{mistake:?}");
        assert_eq!(sandbox::check(&format!("{honest}{lie}")), Ok(()));
    }
    let ended =
        finish(&spec(&format!("{GOSSIP}fn lie(message: Message) -> Message {{ panic!(\"no idea\") }}")));
    let line = GOSSIP.lines().count() as u32 + 1;
    assert_eq!(ended.halt().map(|(_, halt)| (halt.claim, halt.line)), Some(("handlers", line)));
}

#[test]
fn program_with_both_byzantine_nodes_and_a_workload_is_rejected() {
    let text = std::fs::read_to_string("tests/challenges/register/right.txt").expect("a program");
    let mistake = sandbox::check(&format!("// traitors: 1\n{text}")).expect_err("it has both");
    assert!(
        mistake.line == 1 && mistake.help.contains("delete `// traitors:` or `// workload:`"),
        "{mistake:?}"
    );
}

#[test]
fn learner_solution_is_rejected_if_it_changes_the_byzantine_behaviour() {
    let lesson = format!("{GOSSIP}{LIE}fn always(nodes: &[Node]) {{}}");
    assert!(keeps_checks(&lesson, &lesson.replace("\"speak\", 10", "\"speak\", 20")));
    for (old, new) in
        [("number + 1_000_000", "number"), ("// traitors: 1\n", ""), ("traitors: 1", "traitors: N3")]
    {
        assert!(!keeps_checks(&lesson, &lesson.replace(old, new)), "{old}");
    }
}

#[test]
fn cli_search_finds_the_bug_in_a_downloaded_pbft_program() {
    let (folder, download) = (folder("traitors"), sandbox::standalone(&pbft("wrong-trusts-primary")));
    std::fs::write(folder.join("pbft.rs"), &download).expect("it is written");
    rustc(&folder, "pbft.rs", &["--edition", "2024", "--emit", "metadata"]);
    let (status, out, err) = command("traitors", &["search"], &download);
    assert!(status == 1 && out.contains("N0 is a traitor (a Byzantine node)."), "{status}: {out}{err}");
}
