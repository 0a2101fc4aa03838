//! Tests that a task's point needs the work that the task asks for, and that the page offers that work.

use lightcone_app::lab::node_menu::{self, Choice};
use lightcone_app::lab::protocol::edits::When;
use lightcone_app::lab::{protocol, safeguards, scenario};
use lightcone_app::protocol_task::work;
use lightcone_app::task_link::draft::{self, Draft};
use lightcone_app::{Model, Msg, lesson_file, protocol_task, task_link};
use lightcone_course::protocols::task::{FaultKind, GoalState, Objective, ProtocolTask, Role};
use lightcone_course::protocols::{self, rules};
use lightcone_course::scenes::{self, RunSpec};
use lightcone_engine::base::{Cause, Chance, NodeId, Seed};
use lightcone_engine::sim::{Act, Action, Tape};

use super::Tap::{Command, Message, Seek};
use super::{is_solved, opened, opened_task, perform};

/// The reads go backwards whether or not the replicas store their values.
const BACKWARDS: &[super::Tap] = &[
    Message("Lose", ("Alice", "write", 0)),
    Message("Lose", ("Alice", "write", 2)),
    Seek(("Bob", "reads", 0)),
    Command("Bob reads"),
    Message("Lose", ("Replica 2", "has", 1)),
];

fn lab(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).unwrap();
    model
}

fn in_scenario(protocol: &str, id: &str) -> Model {
    let mut model = lab(protocol);
    scenario::open(&mut model, id).unwrap();
    model.dispatch(Msg::ToEnd);
    model
}

fn first_draft(protocol: &str, scenario: &str) -> Draft {
    draft::of_run(&in_scenario(protocol, scenario)).unwrap().remove(0)
}

fn text(lines: &str) -> String {
    format!("# Homework\n\n## Try it {{#solve}}\n\n```run\n{lines}\n```\n")
}

fn opened_text(text: &str) -> Model {
    opened(lesson_file::read("homework.md", text).unwrap_or_else(|bad| panic!("{bad}")))
}

/// Returns the task of `lines` without its solution, and that solution.
fn task_and_run(lines: &str) -> (ProtocolTask, RunSpec) {
    let lesson = lesson_file::read("homework.md", &text(lines)).unwrap_or_else(|bad| panic!("{bad}"));
    let mut task = ProtocolTask::clone(lesson.steps[0].task.protocol().unwrap());
    let run = task.solution.take().unwrap();
    (task, run)
}

fn points(text: &str, student: &Model) -> usize {
    let (mut book, evidence) = (lightcone_app::hand_in::Gradebook::default(), protocol_task::save(student));
    let file =
        format!("lightcone-hand-in 4\nname Ada\nlesson homework\n- >solve+ {}\nend\n", evidence.unwrap());
    book.add("ada.txt".to_owned(), Ok(file));
    book.grade_lesson(&lesson_file::read("homework.md", text).unwrap());
    book.rows()[0].points()
}

fn choose(model: &mut Model, node: u16, label: &str) {
    let [commands, ..] = node_menu::entries(model, NodeId(node), When::Now);
    let entry = commands.iter().find(|it| it.label == label).map(|it| &it.choice);
    let Some(Choice::Edit(edit)) = entry else { panic!("{label} is not among {commands:?}") };
    node_menu::apply(model, edit);
}

#[test]
fn new_task_needs_a_failure_that_its_strike_causes() {
    let mut task = first_draft("quorum-store", "without-save-value").task;
    (task.kinds, task.target) = (vec![FaultKind::Lose, FaultKind::Crash], 3);
    let id = task.id().unwrap();
    let text = task_link::text(&id, &[]).unwrap();
    assert!(id.starts_with("task-quorum-store-3") && text == task.lesson_text(""), "{id}");
    // The earlier formats give this text, and accept any failure.
    for (text, expected) in [(text.replace("cause: strike\n", ""), 1), (text, 0)] {
        let mut student = opened_text(&text);
        perform(&mut student, BACKWARDS);
        let verdict = protocol_task::attempt(&student).unwrap().verdict;
        assert!(protocol::properties(&student)[0].is_violated(), "{verdict}");
        assert_eq!((points(&text, &student), is_solved(&student)), (expected, expected == 1), "{verdict}");
        assert_eq!(verdict.contains("even with nothing struck out"), expected == 0);
    }
}

#[test]
fn teacher_is_told_that_the_strike_plays_no_part() {
    let mut teacher = lab("quorum-store");
    safeguards::flip(&mut teacher, "save-value");
    teacher.dispatch(Msg::ToEnd);
    perform(&mut teacher, BACKWARDS);
    assert!(draft::of_run(&teacher).unwrap_err().contains("even with nothing struck out"));

    let lines = "protocol: quorum-store\nshows: Linearizability breaks\nfaults: at most 3 of lose\n\
        solved by: lose send \"write\" at Alice; lose 2nd send \"write\" at Alice\n\
        solved by: at 420 ms Bob reads; lose 2nd send \"has\" at Replica 3";
    for (more, expected) in [
        (
            "set: without.save-value = on",
            "line 9: warning: Linearizability fails even with nothing struck out",
        ),
        ("set: without.save-value = on\ncause: strike", "line 9: error: Linearizability fails even"),
        ("cause: strike", "line 11: error: this needs a struck rule"),
        ("cause: loss", "line 11: error: \"loss\" is not a value of `cause:`"),
    ] {
        let report = lesson_file::lint("homework.md", &text(&format!("{lines}\n{more}")));
        assert!(report.problems.len() == 1 && report.to_string().contains(expected), "{report}");
    }
}

#[test]
fn command_that_must_wait_cannot_take_a_locked_fault() {
    let lines = "protocol: quorum-store\nset: at 420 ms Bob reads; lose 2nd send \"has\" at Replica 2\n\
        shows: Linearizability breaks\nfaults: at most 3 of lose";
    let mut student = opened_text(&text(lines));
    let given = student.spec().tape;
    perform(&mut student, &[Seek(("Bob", "ask", 0)), Command("Bob reads")]);
    assert_eq!(student.spec().tape, given);
    perform(&mut student, &[Command("Bob reads")]);
    assert_ne!(student.spec().tape, given);
}

#[test]
fn run_that_needs_only_timeouts_is_a_task() {
    let draft = first_draft("raft", "without-one-vote");
    assert!(draft.task.target == 0 && draft.summary().ends_with("needs no fault."), "{}", draft.summary());
    let text = task_link::text(&draft.task.id().unwrap(), &[]).unwrap();
    let mut student = opened_text(&text);
    assert!(student.spec().tape.actions().is_empty() && !is_solved(&student));
    perform(&mut student, &[Seek(("Vega", "RequestVote", 0))]);
    choose(&mut student, 1, "Time out");
    student.dispatch(Msg::ToEnd);
    assert!(is_solved(&student) && points(&text, &student) == 1, "{:?}", protocol_task::attempt(&student));
    assert_eq!(points(&text.replace("commands: all\n", ""), &student), 0);
}

#[test]
fn only_the_commands_and_timeouts_of_the_menus_are_free() {
    for (protocol, action, is_allowed) in [
        ("raft\nshows: Election Safety", "at 500 ms timeout S2", true),
        ("raft\nshows: Election Safety", "at 500 ms timeout S1", false),
        ("raft\nshows: Election Safety", "at 500 ms write 7 at S1", false),
        ("quorum-store\nshows: Linearizability", "at 500 ms write 2 at B", true),
        ("quorum-store\nshows: Linearizability", "at 500 ms write 1 at B", false),
        ("paxos\nshows: Agreement", "at 0 s careless at Bo", false),
    ] {
        let (task, run) = task_and_run(&format!(
            "protocol: {protocol} breaks\ncommands: all\nfaults: none\nsolved by: {action}"
        ));
        assert_eq!(task.allows(&run), is_allowed, "{action}");
    }
}

#[test]
fn judge_accepts_the_menus_new_value_but_not_that_of_a_disk() {
    for value in [2, 3, 50, 60, 99] {
        let lines = format!(
            "protocol: quorum-store\nset: start.M1.version = 1; start.M1.value = {value}\n\
             shows: Linearizability breaks\nfaults: at most 1 of lose"
        );
        let mut student = opened_text(&text(&lines));
        for msg in [Msg::Seek(0), Msg::ToEnd] {
            student.dispatch(msg);
            perform(&mut student, &[Command("Alice writes")]);
        }
        let (task, run) = task_and_run(&format!("{lines}\nsolved by: at 1 s Alice writes"));
        let roles = task.faults(&student.spec()).roles;
        assert_eq!(
            roles.iter().filter(|it| **it == Role::Command).count(),
            2,
            "{value}: {}",
            student.status()
        );
        assert!(task.allows(&run), "{value}");
        for number in [value, (1 << 32) + value] {
            let act = Act::Order { node: NodeId(0), what: "write".to_owned(), number };
            let mut forged = task.start.clone();
            forged.tape = Tape::new(vec![Action { after_turn: 1, act }]).unwrap();
            assert!(!task.allows(&forged), "{number}");
        }
    }
}

#[test]
fn command_does_not_replace_the_fault_or_the_setting_of_a_restoring_task() {
    let crdt = "protocol: crdt\nset: without.resend = on; lose 2nd send \"State\" at Ann\n\
                shows: crdt-convergence holds\nfaults: at most 1 of duplicate";
    let retry = "protocol: request-retry\nset: lose send \"done\" at S\nshows: burns-once holds\n\
                 controls: Deduplication\nfaults: none";
    let with_menus = format!("{crdt}\ncommands: all");
    for (lines, changes, expected) in [
        (crdt, "at 1 s Add at Ann", GoalState::DueToCommands),
        (crdt, "at 1 s Add at Ann; duplicate send \"State\" at Bo", GoalState::DueToCommands),
        (with_menus.as_str(), "at 1 s Add at Ann", GoalState::Met),
        (retry, "Deduplication = Idempotency keys; at 4 s Send a request", GoalState::Met),
    ] {
        let (task, run) = task_and_run(&format!("{lines}\nsolved by: {changes}"));
        assert_eq!((task.goal(&run), work::goal(&task, &run)), (GoalState::Met, expected), "{changes}");
    }
}

#[test]
fn teacher_is_told_which_built_in_run_gives_the_answer_away() {
    let given_away = |protocol, id| first_draft(protocol, id).given_away().unwrap_or_default();
    assert!(given_away("paxos", "without-save-accepted").contains("Without “Store the accepted value”"));
    assert!(given_away("request-retry", "idempotency-keys").starts_with("The Lab’s run"));
    let mut teacher = lab("gossip");
    teacher.dispatch(Msg::Seek(1));
    teacher.dispatch(Msg::Act(Act::Partition { group: vec![NodeId(1)], one_way: false }));
    teacher.dispatch(Msg::ToEnd);
    assert_eq!(draft::of_run(&teacher).unwrap()[0].given_away(), None);
}

/// Gives up to four of the task's commands at random steps, and returns the actions if they solve it.
fn solved_by_commands(student: &mut Model, seed: u64) -> Option<Tape> {
    let cause = Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 };
    let mut draw = Chance::new(Seed(seed), "commands").draw("commands", cause);
    student.dispatch(Msg::Reset);
    for _ in 0..4 {
        student.dispatch(Msg::ToEnd);
        student.dispatch(Msg::Seek(draw.below(student.position().turn + 1)));
        let menus =
            NodeId::first(student.trace().nodes()).map(|it| node_menu::entries(student, it, When::Now));
        let commands = Vec::from_iter(menus.flat_map(|[commands, ..]| commands));
        if commands.is_empty() {
            continue;
        }
        if let Choice::Edit(edit) = &commands[draw.below(commands.len() as u64) as usize].choice {
            node_menu::apply(student, edit);
        }
        student.dispatch(Msg::ToEnd);
        if is_solved(student) {
            return Some(student.spec().tape);
        }
    }
    None
}

#[test]
#[ignore = "slow"]
fn random_commands_solve_no_task_that_asks_for_a_fault_or_a_setting() {
    const DODGED: &str = "task-quorum-store-12g1000gz6t02g1002000g1r24014qj5c4308g1g030000bxz7jx";
    let released = include_str!("../../../released/data/a2413604/tasks.txt").lines();
    let released = released.filter_map(|line| line.split(' ').next()).filter(|id| task_link::is_task(id));
    let mut ids =
        Vec::from_iter(task_link::BUILT_IN.into_iter().chain(released).chain([DODGED]).map(str::to_owned));
    for id in protocols::headings().iter().map(|it| it.id) {
        let reviewed = rules::of(id).unwrap().safeguards.iter().map(|it| format!("without-{}", it.id));
        let scenarios = protocols::load(id).unwrap().scenarios().into_iter().map(|it| it.id.to_string());
        for name in scenarios.chain(reviewed) {
            let drafts = draft::of_run(&in_scenario(id, &name));
            ids.extend(drafts.iter().flatten().filter_map(|it| it.task.id()));
        }
    }
    ids.sort();
    ids.dedup();
    let (seeds, mut solved, mut restoring) =
        (if crate::seeds::is_extended() { 20 } else { 1 }, Vec::new(), 0);
    for id in &ids {
        let mut student = opened_task(id);
        let task = protocol_task::current(&student).unwrap();
        if task.target > 0 || !task.unlocked.is_empty() {
            restoring += usize::from(task.objective == Objective::Restore);
            solved.extend(
                (0..seeds).find_map(|seed| solved_by_commands(&mut student, seed)).map(|it| (id, it)),
            );
        }
    }
    assert!(restoring >= 5 && solved.is_empty(), "{restoring}: {solved:?}");
}

#[test]
fn command_does_not_displace_a_locked_loss_through_its_retries_or_a_paused_node() {
    let later = "at 3 s read at B; lose last send \"ask\" at B";
    for obstacle in ["at 5 ms pause B; at 100 ms resume B", "at 5 ms isolate B; at 200 ms heal"] {
        let mut student = opened_text(&text(&format!(
            "protocol: quorum-store\nset: protocol.workload = empty; {obstacle}; {later}\n\
             shows: Linearizability breaks\nfaults: at most 1 of lose"
        )));
        let loss = |model: &Model| {
            let outcome = protocol::current(model).unwrap().outcome(&model.spec());
            let (trace, actions) = (outcome.engine().trace(), outcome.engine().tape().actions());
            let turn = actions.iter().find(|it| matches!(it.act, Act::Drop(_))).expect("a loss").after_turn;
            (trace.turn_at(turn), trace.messages())
        };
        let (time, messages) = loss(&student);
        let first = student.spec().tape.actions().iter().find(|it| it.after_turn > 0).unwrap().after_turn;
        student.dispatch(Msg::Seek(first));
        choose(&mut student, 4, "Bob reads");
        student.dispatch(Msg::ToEnd);
        assert!(loss(&student).1 > messages, "{obstacle}: {}", student.status());
        assert_eq!(loss(&student).0, time, "{obstacle}");
    }
}

#[test]
fn old_hand_in_keeps_the_late_yes_that_earned_its_point() {
    let text = text(
        "protocol: two-phase-commit\nshows: commit-termination is blocked\nshows: count send \"yes\" = 3\n\
         faults: at most 3 of lose, delay, crash",
    );
    let (_, run) = task_and_run(
        "protocol: two-phase-commit\nshows: commit-termination is blocked\nfaults: at most 3 of lose, delay, crash\n\
         solved by: delay send \"can you?\" at C by 0.7 s; lose send \"stay\" at C; at 0.85 s crash C",
    );
    let mut tape = Vec::new();
    lightcone_engine::sim::Codec::Compact.encode(&run.tape.actions(), &mut tape);
    let acts = base64::Engine::encode(&base64::engine::general_purpose::URL_SAFE_NO_PAD, tape);
    // Only a hand-in that was saved after the default changed has the mark.
    for (mark, expected) in [("", 1), (" defaults=current", 0)] {
        let mut book = lightcone_app::hand_in::Gradebook::default();
        let file =
            format!("lightcone-hand-in 4\nname Ada\nlesson homework\n- >solve+ run{mark} acts={acts}\nend\n");
        book.add("ada.txt".to_owned(), Ok(file));
        book.grade_lesson(&lesson_file::read("homework.md", &text).unwrap());
        assert_eq!(book.rows()[0].points(), expected, "{mark}");
    }
}
