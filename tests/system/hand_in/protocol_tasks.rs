//! Tasks on a protocol: their lines in a lesson file, the count of their faults, and their grades.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone_app::hand_in::{Gradebook, Outcome, Row};
use lightcone_app::lab::protocol::edits::{self, Edit};
use lightcone_app::lab::{actions, address, protocol};
use lightcone_app::route::Route;
use lightcone_app::{LessonMsg, Model, Msg, lesson_file};
use lightcone_course::lesson::Lesson;
use lightcone_course::protocols;
use lightcone_course::protocols::task::{Breach, FaultKind, GoalState, Objective, ProtocolTask, Role};
use lightcone_course::scenes::{self, RunSpec, Verdict};
use lightcone_engine::base::{NodeId, Seed};
use lightcone_engine::sim::{Act, Action, Codec, Tape};

const BACKWARDS: &str = "protocol: Quorum store\nshows: Linearizability breaks\nfaults: at most 3 of lose";
const THREE_LOSSES: &str = "lose send \"write\" at Alice; lose 2nd send \"write\" at Alice; \
                            at 420 ms Bob reads; lose 2nd send \"has\" at Replica 3";
const SPLIT_BRAIN: &str = "protocol: failover\nset: at 4.1 s pause A; at 9 s resume A\nshows: Integrity holds\n\
                           controls: Fencing\nfaults: at most 1 of crash, pause, lose";

fn text(lines: &str) -> String {
    format!("# Homework\n\n## Try it {{#try}}\n\n```run\n{lines}\n```\n")
}

fn parse(lines: &str) -> Lesson {
    lesson_file::read("homework.md", &text(lines)).unwrap_or_else(|bad| panic!("{bad}"))
}

fn task(lines: &str) -> ProtocolTask {
    (**parse(lines).steps[0].task.protocol().expect("a task")).clone()
}

/// Returns the task's given run with further settings and actions, whether or not the task allows them.
fn attempt(lines: &str, changes: &str) -> RunSpec {
    task(&format!("{lines}\nsolved by: {changes}")).solution.expect("a run")
}

fn acts(tape: &Tape) -> String {
    let mut bytes = Vec::new();
    Codec::Compact.encode(&tape.actions(), &mut bytes);
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Grades a hand-in that was written by hand, with the words `settings` and the actions of `run`.
fn graded(lines: &str, settings: &str, run: &RunSpec) -> Row {
    let step = format!("- try+ run {settings} acts={}", acts(&run.tape));
    let mut book = Gradebook::default();
    book.add(
        "ada.txt".to_owned(),
        Ok(format!("lightcone-hand-in 4\nname Ada\nlesson homework\n{step}\nend\n")),
    );
    book.grade_lesson(&parse(lines));
    book.rows()[0].clone()
}

fn outcome(lines: &str, settings: &str, run: &RunSpec) -> Outcome {
    graded(lines, settings, run).marks[0].outcome
}

fn outcome_of(lines: &str, changes: &str) -> Outcome {
    outcome(lines, "", &attempt(lines, changes))
}

/// Opens `run` of the protocol `id` in the Lab, at its end.
fn in_lab(id: &str, run: &RunSpec) -> Model {
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    protocol::open(&mut model, id).expect("a protocol");
    let link = address::link_to_end(protocol::current(&model).expect("it is open"), run.clone());
    assert!(protocol::open_link(&mut model, &link.write()));
    model.dispatch(Msg::ToEnd);
    model
}

#[test]
fn solution_earns_the_point_and_its_address_opens_the_run() {
    let run = attempt(BACKWARDS, THREE_LOSSES);
    let row = graded(BACKWARDS, "", &run);
    assert_eq!((row.points(), row.max_points()), (1, 1));
    let [(heading, handed_in)] = row.task_runs().try_into().expect("one run");
    let fragment = address::of_task_run(handed_in);
    assert_eq!(heading, "The learner's run for Homework, “Try it” (faults: 3, target: 3)");
    let Route::Protocol(route) = Route::parse(&fragment, &|_| None) else { panic!("{fragment}") };
    let mut model = Model::new(scenes::OPENING);
    address::open(&mut model, &route).expect("a valid address");
    assert_eq!(model.spec().tape, run.tape);
    assert!(protocol::properties(&model)[0].is_violated());
}

#[test]
fn run_that_meets_the_goal_by_breaking_a_rule_earns_nothing() {
    let two_losses = "lose send \"write\" at A; lose 2nd send \"write\" at A";
    let cases = [
        (format!("{THREE_LOSSES}; lose send \"has\" at M2"), "", None),
        (
            format!("{two_losses}; at 410 ms crash M3; at 420 ms Bob reads"),
            "",
            Some(Breach::Kind(FaultKind::Crash)),
        ),
        (
            format!("{THREE_LOSSES}; Write quorum W = 3"),
            "two-questions.writes=three",
            Some(Breach::Setting("two-questions.writes".to_owned())),
        ),
    ];
    let task = task(BACKWARDS);
    for (changes, settings, breach) in &cases {
        let run = attempt(BACKWARDS, changes);
        assert_eq!((task.goal(&run), &task.faults(&run).breach), (GoalState::Met, breach), "{changes}");
        assert_eq!(outcome(BACKWARDS, settings, &run), Outcome::Rejected, "{changes}");
    }
}

#[test]
fn edited_hand_in_cannot_change_a_switch_a_defence_or_the_program() {
    let run = attempt(BACKWARDS, THREE_LOSSES);
    for settings in
        ["clocks=broken", "reliable.loss=1", "protocol.write-back=on", "protocol.length=1", "seed=2"]
    {
        let row = graded(BACKWARDS, settings, &run);
        assert_eq!((row.marks[0].outcome, row.task_runs().len()), (Outcome::Rejected, 0), "{settings}");
    }
    let last = run.tape.actions().last().expect("an action").after_turn;
    let unreachable = Action { after_turn: 1_000_000, act: Act::Idle(Default::default()) };
    let more = [
        Act::Assume { fault: "reliable".to_owned(), held: false },
        Act::CrashAfter(NodeId(0), 1),
        Act::Order { node: NodeId(0), what: "forget".to_owned(), number: 0 },
        Act::End,
    ];
    for action in more.map(|act| Action { after_turn: last, act }).into_iter().chain([unreachable]) {
        let mut edited = run.clone();
        edited.tape =
            Tape::new([run.tape.actions(), std::slice::from_ref(&action)].concat()).expect("in order");
        assert_eq!(outcome(BACKWARDS, "", &edited), Outcome::Rejected, "{action:?}");
    }

    let paxos = task("protocol: paxos\nshows: Agreement breaks\nfaults: none");
    let program =
        crate::playground::compiled::source("paxos").expect("a program").replacen("Rome", "Bern", 1);
    let mut reseeded = paxos.start.clone();
    reseeded.seed = Seed(99);
    for run in [paxos.start.clone().with_program(&program).expect("a valid header"), reseeded] {
        assert_eq!(paxos.faults(&run).breach, Some(Breach::Setup));
    }
}

#[test]
fn only_the_commands_of_the_labs_buttons_are_free() {
    for (lines, command) in [
        ("protocol: paxos\nshows: Agreement breaks\nfaults: none", "at 0 s careless at Bo"),
        ("protocol: request-retry\nshows: At most once breaks\nfaults: none", "at 2.5 s burn 1 at G"),
    ] {
        assert_eq!(task(lines).goal(&attempt(lines, command)), GoalState::Met, "{command}");
        assert_eq!(outcome_of(lines, command), Outcome::Rejected, "{command}");
    }
}

#[test]
fn command_that_is_inserted_before_another_gets_a_value_of_its_own() {
    let task = task("protocol: request-retry\nshows: At most once breaks\nfaults: none");
    let mut model = in_lab("request-retry", &task.start);
    for _ in 0..2 {
        let press = actions::commands(&model).remove(0).msg.expect("an enabled button");
        model.dispatch(press);
        model.dispatch(Msg::Seek(1));
    }
    let faults = task.faults(&model.spec());
    assert_eq!((faults.roles.iter().filter(|it| **it == Role::Command).count(), faults.breach), (2, None));
}

#[test]
fn run_that_misses_the_goal_fails_but_can_be_opened() {
    let row = graded(BACKWARDS, "", &attempt(BACKWARDS, "lose send \"write\" at A"));
    assert_eq!((row.marks[0].outcome, row.task_runs().len()), (Outcome::Failed, 1));
}

#[test]
fn unusual_solutions_earn_the_point() {
    // Repairs and commands are free, and a partition counts once, however many messages it stops.
    let paxos = "protocol: Paxos\nshows: Termination is blocked\nfaults: at most 2 of partition, crash";
    let changes = "at 0 s crash Vega; at 10 ms restart Vega; at 20 ms isolate Ann; at 2 s Propose Rome";
    assert_eq!(outcome_of(paxos, changes), Outcome::Passed);
    // The author thinks of fencing, but a fault before the old primary resumes works too.
    assert_eq!(outcome(SPLIT_BRAIN, "protocol.fencing=on", &task(SPLIT_BRAIN).start), Outcome::Passed);
    assert_eq!(outcome_of(SPLIT_BRAIN, "at 5 s crash B"), Outcome::Passed);
}

#[test]
fn starting_fault_is_neither_counted_nor_removed_moved_or_repaired() {
    let given = task(SPLIT_BRAIN);
    assert_eq!((given.faults(&given.start).count(), given.goal(&given.start)), (0, GoalState::Missed));
    let healthy = "protocol: failover\nshows: Integrity holds\nfaults: none";
    for (changes, breach) in [
        ("Fencing = None", Breach::StartingFault),
        ("at 8.9 s pause A; at 9 s resume A", Breach::StartingFault),
        ("at 4.1 s pause A; at 4.2 s resume A; at 8.9 s pause A; at 9 s resume A", Breach::Action),
    ] {
        let run = attempt(healthy, changes);
        assert_eq!(
            (given.goal(&run), given.faults(&run).breach),
            (GoalState::Met, Some(breach)),
            "{changes}"
        );
        assert_eq!(outcome(SPLIT_BRAIN, "", &run), Outcome::Rejected, "{changes}");
    }
}

#[test]
fn restoring_one_property_must_not_break_another() {
    let lines = SPLIT_BRAIN.replace("at most 1", "at most 2");
    let run = attempt(&lines, "at 5 s crash B; at 9.5 s crash A");
    assert_eq!(task(&lines).goal(&run), GoalState::Harmed(2));
    assert_eq!(task(&lines).protocol.property_names()[2].0, "Availability");
    assert_eq!(outcome(&lines, "", &run), Outcome::Failed);
}

#[test]
fn command_just_before_the_simulation_ends_does_not_block() {
    let lines = "protocol: quorum-store\nshows: Availability is blocked\nfaults: none";
    let run = attempt(lines, "at 299.999 s Bob reads");
    assert_eq!(task(lines).goal(&run), GoalState::CutShort);
    assert_eq!(outcome(lines, "", &run), Outcome::Failed);
}

#[test]
fn late_repair_moves_the_deadline() {
    let lines = "protocol: two-phase-commit\nshows: Termination is blocked\nfaults: at most 1 of crash";
    let crash = "after decide \"goes\" at C then crash C";
    assert_eq!(outcome_of(lines, crash), Outcome::Passed);
    assert_eq!(outcome_of(lines, &format!("{crash}; at 30 s restart C")), Outcome::Failed);
}

#[test]
fn further_facts_must_hold_too() {
    let lines = "protocol: gossip\nshows: Eventual delivery is blocked\nshows: count \"learns\" >= 1\n\
                 faults: at most 2 of crash";
    assert_eq!(task(lines).goal(&attempt(lines, "at 80 ms crash Vega")), GoalState::Incomplete(0));
    assert_eq!(outcome_of(lines, "at 600 ms crash Vega; at 600 ms crash Lyra"), Outcome::Passed);
}

#[test]
fn recorded_actions_are_the_starting_faults() {
    let tape = task(SPLIT_BRAIN).start.tape;
    let lines = format!("protocol: failover\nrecorded: {}\nshows: intact holds\nfaults: none", acts(&tape));
    assert_eq!(task(&lines).start.tape, tape);
}

#[test]
fn goal_agrees_with_the_lab_in_every_scenario() {
    for heading in protocols::headings() {
        let open = protocols::load(heading.id).expect("a protocol");
        for scenario in open.scenarios() {
            let run = open.scenario_run(&scenario.id).expect("a scenario");
            for property in protocol::properties(&in_lab(heading.id, &run)) {
                for (objective, is_met) in [
                    (Objective::Violate, property.is_violated()),
                    (Objective::Block, property.is_blocked),
                    (Objective::Restore, property.verdict == Verdict::Holds),
                ] {
                    let goal =
                        ProtocolTask::new(open.clone(), run.clone(), &property.id, objective).goal(&run);
                    assert_eq!(
                        goal == GoalState::Met,
                        is_met,
                        "{} {} {objective:?}",
                        scenario.id,
                        property.id
                    );
                }
            }
        }
    }
}

/// The Lab renumbers the turns and messages of the starting faults after each change.
#[test]
#[ignore = "slow"]
fn starting_faults_are_recognised_after_a_change_in_the_lab() {
    let (mut kept, mut wrong) = (0, Vec::new());
    for heading in protocols::headings() {
        let open = protocols::load(heading.id).expect("a protocol");
        for scenario in open.scenarios() {
            let start = open.scenario_run(&scenario.id).expect("a scenario");
            let task = ProtocolTask::new(open.clone(), start.clone(), "", Objective::Restore);
            let count = |run: &RunSpec| {
                run.tape.actions().iter().filter(|it| !matches!(it.act, Act::Idle(_))).count()
            };
            let trace = in_lab(heading.id, &start).trace().clone();
            for (nth, message) in trace.message_ids().take(3).enumerate().filter(|_| count(&start) > 0) {
                let mut model = in_lab(heading.id, &start);
                let offer = edits::of_message(&model, trace.message_ref(message, 0)).into_iter().nth(nth % 3);
                let Some(edit @ Edit::Message(_)) = offer.and_then(|it| it.edit) else { continue };
                edits::apply(&mut model, &edit);
                // An action whose message is no longer sent becomes inactive.
                if count(&model.spec()) == count(&start) + 1 {
                    let faults = task.faults(&model.spec());
                    kept += 1;
                    if (faults.count(), &faults.breach) != (1, &None) {
                        wrong.push(format!("{} {} {edit:?}: {faults:?}", heading.id, scenario.id));
                    }
                }
            }
        }
    }
    assert!(kept > 50 && wrong.is_empty(), "{kept}\n{}", wrong.join("\n"));
}

const FIXTURES: &str = "tests/system/hand_in/protocol_tasks";

/// Runs `lightcone grade` on the text of a hand-in, and returns its output and its warnings.
fn grade_on_command_line(name: &str, hand_in: &str, options: &[&str]) -> (String, String) {
    let file = format!("{}/protocol-tasks-{name}.hand-in.txt", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&file, hand_in).expect("a temporary file");
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let status =
        lightcone_cli::answer(&[], [&["lightcone", "grade", &file], options].concat(), &mut out, &mut err);
    let [out, err] = [out, err].map(|bytes| String::from_utf8(bytes).expect("UTF-8"));
    assert_eq!(status, 0, "{err}");
    (out, err)
}

/// The page saved this file, and it is frozen like those of `tests/released`. Its course has a lesson file with the
/// four interpreted protocols, a built-in task and a teacher's task.
const RECORDED: &str = include_str!("protocol_tasks/ada.hand-in.txt");

#[test]
fn recorded_hand_in_keeps_its_grade() {
    let course = format!("{FIXTURES}/course");
    let (csv, _) = grade_on_command_line("recorded", RECORDED, &["--lessons", &course, "--gradebook"]);
    assert!(csv.contains("\n1815,\"Ada Lovelace\",100.00,,"), "{csv}");
}

#[test]
fn task_that_only_a_hand_in_names_is_graded_without_a_file_or_else_reported() {
    let (report, _) = grade_on_command_line("own", RECORDED, &[]);
    assert!(report.contains("points 2 of 2") && !report.contains("#home"), "{report}");
    let (report, _) = grade_on_command_line("own", RECORDED, &["--addresses"]);
    assert!(report.contains("\n    #home/paxos/v2:"), "{report}");

    // This ID is undamaged, but has a later release's format.
    let newer = RECORDED.replace("task-paxos-11800h1rqh549qfe6", "task-paxos-91800h1rqh513f82v");
    let (report, warnings) = grade_on_command_line("newer", &newer, &[]);
    assert!(
        report.contains("points 1 of 1") && warnings.contains("task-paxos-91800h1rqh513f82v"),
        "{report}{warnings}"
    );
}

fn problems(lines: &str) -> String {
    let report = lesson_file::lint("homework.md", &text(lines));
    report.problems.iter().map(|it| format!("{}: {}\n", it.line, it.text)).collect()
}

#[test]
fn linter_gives_the_line_and_the_remedy() {
    assert_eq!(problems(BACKWARDS), "");
    assert_eq!(problems(&format!("{BACKWARDS}\nsolved by: {THREE_LOSSES}")), "");
    let replaced = [
        ("Quorum store", "Quorum stor"),
        ("Quorum store", "quorum-store version 9"),
        ("Linearizability", "Linearisability"),
        ("breaks", "is broken"),
        ("breaks", "holds"),
        ("lose", "lose, drop"),
        ("at most 3 of", "3"),
        ("3", "999"),
        ("\nfaults: at most 3 of lose", ""),
        ("faults:", "fault:"),
        ("protocol:", "protocl:"),
    ];
    let added = [
        "until: the end",
        "faults: none",
        "set: ABD rule = Both",
        "set: Read quorum R = 4",
        "set: at 1 s crash Replica 4",
        "controls: Read quorum",
        "recorded: AAAA?",
        "solved by: lose send \"write\" at Alice",
        "solved by: at 1 s crash Replica 1",
        "solved by: Read quorum R = 1",
        "solved by: seed = 3",
        "solved by: lose send \"query x\" at Bob",
        &format!("solved by: {THREE_LOSSES}; lose send \"has\" at M2"),
        &format!("solved by: {THREE_LOSSES}\nshows: count crash = 1"),
    ];
    let mistaken = replaced.map(|(old, new)| BACKWARDS.replace(old, new));
    let mistaken = mistaken.into_iter().chain(added.map(|line| format!("{BACKWARDS}\n{line}")));
    expect_test::expect![[r#"
        6: there is no protocol "Quorum stor"; perhaps write Quorum store
        6: quorum-store has no version 9 in this release, whose newest is 2; check the number, or upgrade Lightcone
        7: there is no property "Linearisability"; perhaps write Linearizability
        7: "Linearizability is broken" is not a goal; write a property and then `breaks`, `is blocked` or `holds`, as in `Linearizability breaks`
        7: the goal is reached before the learner has done anything; change `shows` or `set`
        8: there is no kind of fault "drop"; choose one of lose, delay, duplicate, reorder, crash, pause, partition, clock
        8: "3 lose" is not a limit on faults; write `faults: at most 2 of lose, crash`, or `faults: none`
        8: "999" is not a number of faults; write a whole number up to 100
        6: the task has no `faults:` line; write `faults: at most 2 of lose, crash`, or `faults: none`
        8: a task on a protocol has no key "fault"; perhaps write faults
        6: a task on a protocol has no key "protocl"; perhaps write protocol
        9: a task on a protocol has no key "until"; choose one of protocol, faults, recorded, shows, set, controls, commands, cause, hint, solved by
        9: a task has only one `faults:` line; remove this one
        9: there is no setting "ABD rule"; perhaps write ABD rules
        9: there is no choice "4"; choose one of 1, 2, 3
        9: there is no node "Replica 4" in this run; perhaps write Replica 1 or Replica 2 or Replica 3
        9: there is no setting "Read quorum"; perhaps write Read quorum R
        9: the recorded actions are damaged; save the task from the Lab again
        9: this does not solve the goal: Linearizability holds; try the actions in the Lab
        9: the task does not allow this fault; add `crash` to `faults:`
        9: the learner cannot set Read quorum R; add `controls: Read quorum R`
        9: the learner cannot change the seed; move it to a `set:` line
        9: "send \"query x\" at Bob" sends nothing in this run, so nothing can be dropped or delayed; the run's messages are "write" (shown as “write x=1”), "kept" (shown as “ack”), "ask" (shown as “query x”), "has"
        9: this has 4 faults, but the target is 3; write `at most 4`
        9: this does not solve the goal: the fact on line 10 is false; correct one of the two
    "#]].assert_eq(&mistaken.map(|lines| problems(&lines)).collect::<String>());
}
