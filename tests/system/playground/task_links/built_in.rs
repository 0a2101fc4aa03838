//! Solves every built-in task through the Lab's menus.

use lightcone_app::hand_in::derived_lessons;
use lightcone_app::next::course_link;
use lightcone_app::task_link::smaller::Smaller;
use lightcone_app::{lesson_file, protocol_task, task_link};
use lightcone_course::lesson::syllabus;
use lightcone_course::protocols;

use super::Tap::{self, Clock, Command, Dot, Message};
use super::{is_solved, opened_task, perform, solution};

fn oldest_task(protocol: &str) -> &'static str {
    task_link::BUILT_IN.into_iter().rfind(|id| id.starts_with(&format!("task-{protocol}-"))).expect("a task")
}

#[test]
fn every_task_is_unsolved_until_the_last_tap_of_a_solution_that_needs_its_whole_target() {
    for protocol in protocols::headings().iter().map(|it| it.id) {
        let Some(id) = task_link::built_in_id(protocol) else { continue };
        let mut model = opened_task(id);
        for tap in &solution(protocol) {
            assert!(!is_solved(&model), "{protocol} is solved before {tap:?}");
            perform(&mut model, &[*tap]);
        }
        assert!(is_solved(&model), "{protocol}: {:?}", protocol_task::attempt(&model));
        let task = protocol_task::current(&model).expect("a task");
        assert_eq!(task.faults(&model.spec()).count(), task.target, "{protocol}");
    }
}

#[test]
fn every_task_has_a_hint_and_a_course_can_list_it_outside_the_module() {
    let ids = task_link::BUILT_IN;
    for (id, (protocol, _)) in ids.iter().zip(protocols::catalogue::TASKS) {
        assert!(id.starts_with(&format!("task-{protocol}-")), "{id}");
        assert!(task_link::built_in_id(protocol).is_some(), "{protocol}");
    }
    let list = course_link::parse(&format!("?lessons={}", ids.join(","))).expect("a course");
    assert_eq!((list.entries.len(), list.problems), (ids.len(), Vec::new()));
    for id in ids {
        assert!(derived_lessons::is_built_in(id) && syllabus::find(id).is_none(), "{id}");
        let report = lesson_file::lint(&format!("{id}.md"), &task_link::text(id, &[]).expect("a text"));
        assert_eq!(report.problems, [], "{id}");
        assert_eq!(protocol_task::brief(&opened_task(id)).expect("a task").hints.len(), 1, "{id}");
    }
}

#[test]
fn obvious_taps_that_only_break_the_property_do_not_solve_a_task() {
    let shortcuts: [(&str, &[Tap]); 7] = [
        ("gossip", &[Command("Publish"), Dot("Crash", ("Vega", "publishes 2", 0))]),
        ("paxos", &[Message("Lose", ("Ann", "Prepare", 0)), Message("Lose", ("Ann", "Prepare", 1))]),
        ("gossip", &[Dot("Crash", ("Vega", "publishes", 0))]),
        ("ntp", &[Clock(1_000, ("Server", "<Request", 0))]),
        ("request-retry", &[Dot("Pause", ("Vega", "<burn 1", 0))]),
        ("two-phase-commit", &[Dot("Crash", ("Coordinator", "goes", 0))]),
        ("causal-broadcast", &[Dot("Crash", ("Vega", "<point", 0))]),
    ];
    for (protocol, taps) in shortcuts {
        let mut model = opened_task(oldest_task(protocol));
        perform(&mut model, taps);
        assert!(!is_solved(&model), "{protocol}");
    }
}

#[test]
fn verdict_names_the_further_condition_that_a_run_misses() {
    for id in task_link::BUILT_IN {
        let facts = protocol_task::current(&opened_task(id)).expect("a task").facts.len();
        for fact in 0..=facts {
            assert_eq!(task_link::missed_condition(id, fact).is_some(), fact < facts, "{id}, {fact}");
        }
    }
    let runs: [(&str, &[Tap], &str); 4] = [
        ("paxos", &[Message("Lose", ("Ann", "Accept", 0))], "Bo never learns Oslo"),
        (
            "paxos",
            &[Message("Lose", ("Ann", "Prepare", 0)), Message("Lose", ("Ann", "Prepare", 1))],
            "No acceptor accepts Rome",
        ),
        ("two-phase-commit", &[Dot("Crash", ("Coordinator", "goes", 0))], "No participant commits"),
        ("causal-broadcast", &[], "Vega delivers"),
    ];
    for (protocol, taps, expected) in runs {
        let mut model = opened_task(oldest_task(protocol));
        perform(&mut model, taps);
        let verdict = protocol_task::attempt(&model).expect("a task").verdict;
        assert!(verdict.starts_with(expected), "{protocol}: {verdict}");
    }
}

#[test]
fn instruction_points_only_to_where_the_allowed_faults_are() {
    for (protocol, expected) in [("paxos", [true, false]), ("raft", [false, true]), ("crdt", [true, true])] {
        let model = opened_task(oldest_task(protocol));
        let says = protocol_task::instruction(&model).expect("a task");
        assert_eq!(["message", "dot"].map(|it| says.contains(it)), expected, "{protocol}: {says}");
    }
}

#[test]
fn failed_attempt_at_raft_gets_its_reason() {
    let runs: [(&[Tap], &str); 3] = [
        (&[Dot("Crash", ("Lyra", "ack 1", 0))], "No server crashes after the first commit"),
        (
            &[Dot("Crash", ("Lyra", "ack 1", 0)), Dot("Crash", ("Vega", "commits", 0))],
            "No server wins an election after Vega crashes",
        ),
        (
            &[
                Dot("Crash", ("Orion", "ack 2", 0)),
                Dot("Restart Orion", ("Orion", "crash", 0)),
                Dot("Crash", ("Vega", "commits", 1)),
                Dot("Restart Vega", ("Vega", "crash", 0)),
            ],
            "Lyra is the latest leader, and never lost its log.",
        ),
    ];
    for (taps, expected) in runs {
        let mut model = opened_task(task_link::built_in_id("raft").expect("a task"));
        perform(&mut model, taps);
        let verdict = protocol_task::attempt(&model).expect("a task").verdict;
        assert!(verdict.contains(expected), "{verdict}");
    }
}

#[test]
fn lease_task_is_solved_by_resuming_after_the_read_as_its_hint_says() {
    for (resumption, solves) in [(("Storage", "is 0", 1), true), (("Lock", "<", 1), false)] {
        let mut model = opened_task(task_link::built_in_id("lease").expect("a task"));
        perform(&mut model, &[Dot("Pause", ("Kourou", "<is 0", 0)), Dot("Resume", resumption)]);
        assert_eq!(is_solved(&model), solves, "{resumption:?}");
        assert!(
            protocol_task::brief(&model).expect("a task").hints[0].contains("after the new one has read")
        );
    }
}

#[test]
#[ignore = "slow"]
fn search_solves_no_offered_task_below_its_target() {
    for id in protocols::headings().iter().filter_map(|it| task_link::built_in_id(it.id)) {
        let task = (**protocol_task::current(&opened_task(id)).expect("a task")).clone();
        // The search begins with every single action, and these tasks have fewer than that.
        let Some(mut search) = Smaller::new(task, 3_000) else { continue };
        while search.advance() {}
        assert_eq!(search.found(), None, "{id}");
    }
}
