//! Tests of the Lab's switches: fitting a fault to the run, and the sentence that describes the result.

use std::fmt::Write;

use lightcone_app::hand_in::{Gradebook, HandIn, Outcome};
use lightcone_app::lab::fit::flip;
use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::{actions, debris, effect, protocol, undo};
use lightcone_app::{LessonMsg, Link, Model, Msg, Selection, restore, save};
use lightcone_course::lesson::Lesson;
use lightcone_course::protocols;
use lightcone_course::scenes::debris::plan::Plan;
use lightcone_course::scenes::{self, Verdict};
use lightcone_engine::base::{Duration, MessageId, NodeId};
use lightcone_engine::sim::{Act, MessageState, Word};

use crate::players::flips::{Seen, judge, switches};

const COMMIT: &str = "two-phase-commit";

fn opened(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    protocol::open(&mut model, id).expect("a protocol");
    model
}

fn without(id: &str, fault: &str) -> Model {
    let mut model = opened(id);
    flip(&mut model, fault, false);
    model
}

/// Returns two-phase commit under loss, with a coordinator that sends its decision only once.
fn commit_without_resending() -> Model {
    let mut model = opened(COMMIT);
    set(&mut model, "protocol.resend", "off");
    flip(&mut model, "reliable", false);
    model
}

/// Returns Raft with the reply to Alice's write lost, which is the eighteenth message.
fn raft_without_its_reply() -> Model {
    let mut model = without("raft", "reliable");
    set(&mut model, "reliable.nth", "18");
    model
}

fn sentence(model: &Model) -> String {
    effect::sentence(model).unwrap_or_default()
}

fn violated(model: &Model) -> Vec<Word> {
    let all = protocol::properties(model).into_iter();
    all.filter(|it| matches!(it.verdict, Verdict::Broken(_))).map(|it| it.name).collect()
}

fn dials(model: &Model, fault: &str) -> Vec<(String, i64)> {
    model.spec().settings().dials.clone().into_iter().filter(|(name, _)| name.starts_with(fault)).collect()
}

fn set(model: &mut Model, name: &str, value: &str) {
    let (owner, dial) = model.spec().find_dial(name).expect("a dial");
    model.dispatch(Msg::Dial(name.to_owned(), dial.parse(owner, value).expect("a value")));
}

fn run_to_end(model: &mut Model) {
    model.dispatch(Msg::ToEnd);
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::millis(100), turns_most: 1_000 });
    }
}

#[test]
#[ignore = "slow"]
fn every_switch_shows_its_fault_in_the_protocols_and_its_link_replays() {
    let mut misses = Vec::new();
    let mut sentences = String::new();
    for id in protocols::headings().iter().map(|it| it.id) {
        let healthy = opened(id);
        for fault in switches().filter(|it| *it != "latency") {
            let mut model = without(id, fault);
            if judge(fault, model.trace(), healthy.trace()) != Seen::Characteristic {
                misses.push((id, fault));
            }
            let told = sentence(&model);
            assert!(told.chars().count() <= 200, "{told}");
            writeln!(sentences, "{id}, {fault}: {told}").expect("a string");

            let mut visitor = opened(id);
            assert!(protocol::open_link(&mut visitor, &model.link().write()));
            assert_eq!(visitor.trace().hash(), model.trace().hash(), "{id}, {fault}");
            assert_eq!(sentence(&visitor), told);

            flip(&mut model, fault, true);
            assert!(protocol::is_unchanged(&model), "{id}, {fault}");
        }
    }
    assert!(sentences.lines().count() >= 84);
    sentences += &super::defences::choosing::sentences();
    let golden = std::env::current_dir().expect("a folder").join("tests/golden/flips.txt");
    expect_test::expect_file![golden].assert_eq(&sentences);
    assert!(misses.len() <= 4 && misses.iter().all(|(_, fault)| *fault != "reliable"), "{misses:?}");
}

#[test]
#[ignore = "slow"]
fn caption_names_the_assumption_that_a_fault_breaks() {
    let caption = |model: &Model| lightcone_app::screen::caption(model).text;
    for (id, fault, note) in [
        ("gossip", "secure", "assumes that messages are never altered"),
        ("snapshot", "reliable", "assumes reliable FIFO"),
        ("ntp", "bandwidth", "equal delays"),
        (COMMIT, "reliable", "resent its decision"),
    ] {
        assert!(caption(&without(id, fault)).contains(note), "{id}");
        assert!(!caption(&opened(id)).contains(note), "{id}");
    }
    assert!(caption(&raft_without_its_reply()).contains("applied only once"));
    assert!(!caption(&opened("raft")).contains("applied only once"));
    assert!(caption(&commit_without_resending()).contains("asks for an overdue decision"));
    let mut model = without("snapshot", "homogeneous");
    set(&mut model, "protocol.fifo", "on");
    let text = caption(&model);
    assert!(
        text.starts_with("Termination is blocked: Perth could not decode") && !text.contains("assumes"),
        "{text}"
    );
}

#[test]
#[ignore = "slow"]
fn crdt_commit_paxos_and_raft_survive_loss() {
    for id in ["crdt", COMMIT, "paxos", "raft"] {
        let properties = protocol::properties(&without(id, "reliable"));
        assert!(properties.iter().all(|it| it.verdict == Verdict::Holds), "{id}: {properties:?}");
    }
}

#[test]
fn lost_commit_blocks_a_participant_until_it_may_ask() {
    let mut model = commit_without_resending();
    let fitted = dials(&model, "reliable");
    let lost = effect::named_message(&model).expect("a message");
    assert_eq!(model.trace().state(lost), MessageState::Lost);
    assert_eq!(violated(&model), ["Termination"]);
    let told = sentence(&model);
    assert!(told.contains("“commit” to") && told.contains("lost, so"), "{told}");
    effect::show_event(&mut model);
    assert_eq!((model.view.selection, sentence(&model)), (Selection::Message(lost), told));

    set(&mut model, "in-doubt.doubt", "ask");
    assert_eq!((violated(&model), dials(&model, "reliable")), (Vec::new(), fitted));
    assert_eq!(effect::named_message(&model), Some(lost));
    assert!(sentence(&model).contains("extra messages"), "{}", sentence(&model));
    set(&mut model, "in-doubt.doubt", "give-up");
    assert_eq!(violated(&model), ["Agreement"]);
}

#[test]
fn sentence_describes_only_what_has_happened_so_far() {
    let mut model = without(COMMIT, "reliable");
    model.dispatch(Msg::StepBack);
    assert!(sentence(&model).ends_with(" lost."), "{}", sentence(&model));
    model.dispatch(Msg::Seek(1));
    assert!(
        sentence(&model).ends_with("This fault has not affected any message yet."),
        "{}",
        sentence(&model)
    );
    assert_eq!(effect::named_message(&model), None);

    let mut model = opened(COMMIT);
    actions::apply(&mut model, &[Act::Crash(NodeId(0))]);
    assert!(sentence(&model).contains("crash"), "{}", sentence(&model));
    model.dispatch(Msg::Seek(1));
    assert_eq!(effect::sentence(&model), None);
}

#[test]
fn sentence_does_not_blame_a_fault_for_another_failure() {
    let mut model = without("snapshot", "reliable");
    flip(&mut model, "transport-cost", false);
    assert!(sentence(&model).contains("even without this fault."), "{}", sentence(&model));
    let reloaded = restore(&save(&model)).expect("a session");
    assert!(sentence(&reloaded).contains("lost, so the snapshot totals"), "{}", sentence(&reloaded));
}

#[test]
fn sentence_names_the_remaining_fault_after_another_is_removed() {
    let mut model = without("snapshot", "reliable");
    flip(&mut model, "bandwidth", false);
    flip(&mut model, "bandwidth", true);
    let said = sentence(&model);
    assert!(said.contains("is on. “The network is reliable” is still off. “40 kg”"), "{said}");
}

#[test]
fn sentence_names_an_earlier_fault_after_a_setting_or_an_undo() {
    let mut model = without("request-retry", "transport-cost");
    set(&mut model, "thruster.timeout", "2000000000");
    let said = sentence(&model);
    assert!(said.starts_with("Client timeout: 2 s. “Transport cost is zero” is still off."), "{said}");
    undo::undo(&mut model);
    assert!(sentence(&model).contains("“Transport cost is zero” is off."), "{}", sentence(&model));
}

#[test]
fn jitter_is_said_to_have_no_effect_without_latency() {
    let mut model = opened("paxos");
    flip(&mut model, "latency", true);
    set(&mut model, "latency.jitter", "300000000");
    assert!(sentence(&model).contains("no effect while messages arrive instantly"), "{}", sentence(&model));
}

#[test]
fn headline_reports_only_what_the_protocols_nodes_did() {
    let caption = |model: &Model| lightcone_app::screen::caption(model).text;
    let mut replayed = without(COMMIT, "secure");
    for (dial, value) in
        [("nth", "0"), ("eavesdrop", "1000000"), ("replay", "1000000"), ("again", "31000000")]
    {
        set(&mut replayed, &format!("secure.{dial}"), value);
    }
    assert!(sentence(&replayed).contains("replayed"), "{}", sentence(&replayed));
    assert!(caption(&replayed).starts_with("Every participant voted yes"));

    let mut model = raft_without_its_reply();
    assert!(caption(&model).contains("repeats it as “dup”"));
    let write = actions::commands(&model).remove(0).msg.expect("a command");
    model.dispatch(write);
    assert!(caption(&model).ends_with("x=2 is committed. All properties hold."), "{}", caption(&model));

    let mut model = opened("raft");
    set(&mut model, "latency.jitter", "2000000000");
    assert_eq!(caption(&model), "Progress is blocked: no server has won an election.");
}

#[test]
fn headline_does_not_repeat_the_sentence() {
    let model = without("crdt", "homogeneous");
    assert!(sentence(&model).contains("some updates have not reached"), "{}", sentence(&model));
    assert_eq!(
        lightcone_app::screen::caption(&model).text,
        "Convergence is blocked, because Ann's messages to or from Bo and Cy could not be decoded, but every \
         running replica still accepts updates."
    );
}

#[test]
fn delayed_result_is_blamed_on_the_last_loss_before_it() {
    let mut model = opened("gossip");
    let publish = actions::commands(&model).remove(0).msg.expect("a command");
    model.dispatch(publish);
    flip(&mut model, "latency", true);
    flip(&mut model, "reliable", false);
    let trace = model.trace();
    let result = trace.events().rfind(|it| trace.label_word(*it) == "learns").expect("a result");
    let lost = Vec::from_iter(trace.message_ids().filter(|it| {
        let is_earlier = trace.sent(*it).is_some_and(|sent| trace.at(sent) < trace.at(result));
        is_earlier && trace.receiver(*it) == trace.node(result) && trace.state(*it) == MessageState::Lost
    }));
    assert!(sentence(&model).contains("so the last node learns"), "{}", sentence(&model));
    assert_eq!(effect::named_message(&model), lost.last().copied(), "{lost:?}");
}

#[test]
fn pause_does_not_count_as_processor_time() {
    let mut model = opened("lease");
    lightcone_app::lab::scenario::open(&mut model, "paused-holder").expect("a scenario");
    run_to_end(&mut model);
    actions::apply(&mut model, &[Act::Pause(NodeId(1))]);
    flip(&mut model, "reliable", false);
    flip(&mut model, "transport-cost", false);
    // Without a bill, the sentence gives the delays.
    set(&mut model, "transport-cost.frame-price", "0");
    set(&mut model, "transport-cost.price", "0");
    let waits = model.trace().fates().filter(|it| it.effect == "run queue");
    assert!(waits.map(|it| it.size).max() > Some(Duration::secs(10).0));
    // The headline reports another property, so the sentence names its own.
    let said = sentence(&model);
    assert!(said.ends_with("by up to 3.84 s. Progress is blocked because of this fault."), "{said}");
}

#[test]
fn other_changes_are_blamed_only_if_the_failure_needs_them() {
    let mut model = without("request-retry", "transport-cost");
    flip(&mut model, "secure", false);
    let said = sentence(&model);
    assert!(
        said.contains("“burn") && said.ends_with("replayed, so Vega executed a request more than once."),
        "{said}"
    );

    // The fault delays Bob's read until after the partition.
    let mut model = opened("quorum-store");
    actions::apply(&mut model, &[Act::Partition { group: vec![NodeId(4)], one_way: false }]);
    flip(&mut model, "bandwidth", false);
    assert!(
        sentence(&model).contains("As a result of this and your other changes, Bob"),
        "{}",
        sentence(&model)
    );
}

#[test]
fn caption_has_no_note_about_a_fault_that_did_not_cause_its_failure() {
    let mut model = opened("failover");
    actions::apply(&mut model, &[Act::Partition { group: vec![NodeId(1)], one_way: false }]);
    flip(&mut model, "secure", false);
    let caption = lightcone_app::screen::caption(&model).text;
    assert!(violated(&model).contains(&"Single primary".into()) && !caption.contains("altered"), "{caption}");
}

#[test]
fn caption_names_the_broken_assumption_after_a_loss_by_hand_but_not_after_a_crash() {
    let has_note = |act: fn(&Model) -> Edit| {
        let mut model = opened("snapshot");
        let edit = act(&model);
        edits::apply(&mut model, &edit);
        assert!(!violated(&model).is_empty());
        lightcone_app::screen::caption(&model).text.contains("assumes reliable FIFO")
    };
    assert!(has_note(|model| Edit::Message(Act::Drop(model.trace().message_ref(MessageId(0), 0)))));
    assert!(!has_note(|_| Edit::Act(When::Start, Act::Crash(NodeId(1)))));
}

/// Returns the time of the last event labelled `label`, in milliseconds.
fn last_time(model: &Model, label: &str) -> f64 {
    let trace = model.trace();
    trace.at(trace.events().rfind(|it| trace.label_word(*it) == label).expect("an event")).0 as f64 / 1e6
}

#[test]
fn cost_of_jitter_is_measured_against_the_usual_latency() {
    let mut model = opened("snapshot");
    let usual = last_time(&model, "sum");
    set(&mut model, "latency.jitter", "100000000");
    let cost = format!("the snapshot completes {:.0} ms later", last_time(&model, "sum") - usual);
    assert!(sentence(&model).contains(&cost), "{cost}: {}", sentence(&model));
    assert!(sentence(&model).contains("including normal travel time"), "{}", sentence(&model));
}

#[test]
fn cost_is_the_delay_of_the_result_rather_than_the_length_of_the_picture() {
    for (id, cost) in [("ntp", "sample arrives no later"), ("lease", "increment completes 900 ms later.")] {
        let said = sentence(&without(id, "reliable"));
        assert!(said.contains(cost), "{said}");
    }
}

#[test]
fn late_heartbeat_is_named_as_the_cause_of_a_takeover() {
    let mut model = opened("failover");
    set(&mut model, "latency.jitter", "2000000000");
    let (trace, named) = (model.trace(), effect::named_message(&model).expect("a message"));
    let takeover = trace.events().filter(|it| trace.label_word(*it) == "takes over").nth(1);
    assert_eq!(trace.sent(named).map(|it| trace.label_word(it)), Some("beat"));
    assert!(trace.sent(named) < takeover && takeover < trace.first_arrival(named));
}

#[test]
fn surviving_a_replay_is_not_presented_as_security() {
    let said = sentence(&without("quorum-store", "secure"));
    assert!(said.contains("replayed. This attacker altered nothing"), "{said}");
}

#[test]
fn fitting_repeats_the_recorded_actions() {
    let mut model = opened(COMMIT);
    model.dispatch(Msg::Seek(0));
    while model.trace().messages() < 6 {
        model.dispatch(Msg::Step);
    }
    actions::apply(&mut model, &[Act::Crash(NodeId(0))]);
    let crashed = model.trace().clone();
    flip(&mut model, "reliable", false);
    // No decision is sent now, so the loss must hit an earlier message.
    assert_eq!(judge("reliable", model.trace(), &crashed), Seen::Characteristic);
    assert!(model.trace().spans().eq(crashed.spans()));
}

#[test]
fn sentence_says_why_a_switch_cannot_matter() {
    let mut model = opened(COMMIT);
    model.dispatch(Msg::Seek(0));
    actions::apply(&mut model, &[Act::Crash(NodeId(0))]);
    flip(&mut model, "bandwidth", false);
    assert!(sentence(&model).ends_with("no message crosses the network."), "{}", sentence(&model));
}

#[test]
fn one_undo_reverts_a_flip() {
    let mut model = without(COMMIT, "bandwidth");
    undo::undo(&mut model);
    assert!(protocol::is_unchanged(&model) && !undo::is_possible(&model));
}

#[test]
fn switching_on_removes_fitted_dials_but_keeps_the_users() {
    let mut model = without(COMMIT, "topology");
    let mut reloaded = restore(&save(&model)).expect("a session");
    flip(&mut reloaded, "topology", true);
    assert!(protocol::is_unchanged(&reloaded));

    set(&mut model, "topology.ttl", "123456789");
    let own = dials(&model, "topology");
    for held in [true, false] {
        flip(&mut model, "topology", held);
        assert_eq!(dials(&model, "topology"), own);
    }
}

#[test]
fn latency_returns_to_its_starting_values() {
    let mut model = opened(COMMIT);
    flip(&mut model, "latency", true);
    assert!(sentence(&model).starts_with("Messages arrive instantly."), "{}", sentence(&model));
    flip(&mut model, "latency", false);
    assert!(protocol::is_unchanged(&model));
    assert!(
        sentence(&model)
            .starts_with("Each message is delayed by its link's travel time, plus any jitter. “prepare”"),
        "{}",
        sentence(&model)
    );
}

#[test]
fn only_whole_runs_of_untuned_scenes_are_fitted() {
    for (id, mode, is_fitted) in [
        ("in-doubt", Msg::Pause, true),
        ("sandbox", Msg::Pause, true),
        ("shop", Msg::Pause, false),
        ("in-doubt", Msg::FromNowOn(true), false),
        ("in-doubt", Msg::Guide(LessonMsg::Show(true)), false),
    ] {
        let mut model = Model::new(scenes::find(id).expect("a scene"));
        model.dispatch(Msg::Seek(6));
        model.dispatch(mode.clone());
        flip(&mut model, "bandwidth", false);
        assert_eq!(model.engine().fault("bandwidth").map(|(is_held, _)| is_held), Some(false));
        assert_eq!(!dials(&model, "bandwidth").is_empty(), is_fitted, "{id}, {mode:?}");
        if is_fitted {
            let visitor = Model::open(Link::parse(&model.link().write()).expect("a link"));
            assert!(sentence(&visitor).starts_with("Busy links carry only"), "{id}: {}", sentence(&visitor));
        }
    }
}

/// A teacher's lesson whose goal needs a switch, in a scene that the Lab would otherwise fit.
const GOAL: &str = include_str!("switch-goal.md");

#[test]
fn goal_solved_with_a_switch_in_the_lab_passes_the_grader() {
    let scene = scenes::find("in-doubt").expect("a scene");
    let lesson = Lesson::parse(scene.id, GOAL, scene).expect("a lesson");
    let mut model = Model::new(scene);
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.begin_lesson(lesson.clone(), Some(0));
    model.dispatch(Msg::Guide(LessonMsg::Show(false)));
    run_to_end(&mut model);
    flip(&mut model, "homogeneous", false);

    let mut work = HandIn::default();
    work.name = "Ada".to_owned();
    work.progress = model.guide().progress.clone();
    let mut book = Gradebook::default();
    book.add("ada.txt".to_owned(), Ok(work.write()));
    book.grade_lesson(&lesson);
    assert_eq!(Vec::from_iter(book.rows()[0].marks.iter().map(|it| it.outcome)), [Outcome::Passed]);
}

#[test]
fn rescue_solved_with_a_switch_in_the_lab_passes_the_grader() {
    let mut model = Model::new(&scenes::debris::SCENE);
    flip(&mut model, "reliable", false);
    let rescues = std::fs::read_to_string("tests/released/data/60d23731/rescues.txt").expect("a file");
    let link = rescues.lines().find_map(|line| Link::parse(line.strip_prefix("reliable")?).ok());
    debris::add(&mut model, Plan::of(link.expect("a rescue").spec.settings()).messages[0]);
    let [(task, evidence)] = debris::solved_tasks(&model) else { panic!("no record") };

    let header = "lightcone-hand-in 4\nname Ada\ncourse Week 4\nedition five-outcomes\nmodule 2 project";
    let file = format!("{header}\nrecord {} {evidence}\nend\n", task.key());
    let book = crate::hand_in::driver::graded(&[file]);
    let tasks = book.rows()[0].module().expect("a report").activities().flat_map(|it| &it.tasks);
    assert_eq!(Vec::from_iter(tasks.filter_map(|it| it.outcome)), [Outcome::Passed]);
}

#[test]
fn reliable_channels_repair_a_snapshot_by_resending_what_was_lost() {
    let mut model = without("snapshot", "reliable");
    assert!(!violated(&model).is_empty());
    model.dispatch(Msg::Dial("protocol.fifo".to_owned(), 1));
    assert!(violated(&model).is_empty());
    let said = sentence(&model);
    assert!(said.contains("so the snapshot completes") && !said.contains("“ack"), "{said}");
}

#[test]
fn forged_news_does_not_count_as_delivered() {
    let properties = protocol::properties(&without("gossip", "secure"));
    assert!(properties.iter().all(|it| it.verdict != Verdict::Holds), "{properties:?}");
}

#[test]
fn sentence_after_an_action_recalls_a_missed_deadline_but_no_earlier_loss() {
    let mut model = commit_without_resending();
    actions::apply(&mut model, &[Act::Crash(NodeId(0))]);
    let said = sentence(&model);
    assert!(said.contains("“Termination” had missed its deadline") && !said.contains("“commit”"), "{said}");
}
