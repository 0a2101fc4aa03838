//! Tests the search for a failing run of a protocol, and uses it to test the protocols.

use std::sync::Arc;

use lightcone_app::lab::search;
use lightcone_course::protocols::search::{Failure, Question, Search, Tried};
use lightcone_course::protocols::task::{Objective, ProtocolTask};
use lightcone_course::protocols::{self, Protocol, catalogue, rules};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::Seed;
use lightcone_engine::sim::Act;

use crate::seeds::is_extended;

fn finish(question: &Question) -> (Option<Failure>, Tried) {
    let mut search = Search::new(question);
    while !search.is_over() {
        search.advance();
    }
    (search.failure(), search.tried())
}

/// Returns the protocol `id` with the settings and actions of a `set` line.
fn with(id: &str, set: &str) -> Arc<Protocol> {
    let entry = catalogue::ENTRIES.split("\n[").find(|entry| entry.starts_with(&format!("{id}]"))).unwrap();
    protocols::parse(
        format!("[{entry}").replace("\nuntil:", &format!("\nset: {set}\nuntil:")).leak(),
        id,
        None,
    )
    .unwrap()
}

fn ask(id: &str, set: &str, property: &'static str) -> Question {
    let protocol = with(id, set);
    search::question(&protocol, protocol.run.spec.clone(), Some(property))
}

/// Returns the first field of each line with this key in a protocol's `tests.txt`.
fn test_data(id: &str, key: &str) -> Vec<String> {
    let file = std::fs::read_to_string(format!("src/course/protocols/catalogue/{id}/tests.txt")).unwrap();
    let values = file.lines().filter_map(|line| line.strip_prefix(key)?.strip_prefix(": "));
    values.map(|value| value.split(" | ").next().unwrap().to_owned()).collect()
}

#[test]
fn with_all_safeguards_only_the_listed_failures_are_found() {
    let mut wrong = Vec::new();
    for heading in protocols::headings() {
        let protocol = match test_data(heading.id, "safe with").first() {
            Some(set) => with(heading.id, set),
            None => protocols::load(heading.id).unwrap(),
        };
        let listed = test_data(heading.id, "found");
        for (_, property) in protocol.property_names() {
            let mut question = search::question(&protocol, protocol.run.spec.clone(), Some(property));
            let is_listed = listed.iter().any(|it| *it == **property);
            if !is_extended() {
                question.budget = if is_listed { 1_500 } else { 400 };
            }
            let found = finish(&question).0.map(|it| search::actions(&protocol, &it.run));
            if found.is_some() != is_listed {
                wrong.push(format!("{}, {property}: {found:?}", heading.id));
            }
        }
    }
    assert!(wrong.is_empty(), "fix the protocol, or its `found` lines in tests.txt:\n{}", wrong.join("\n"));
}

#[test]
fn search_breaks_the_safeguards_without_their_reviewed_runs() {
    let (mut offered, mut missed) = (0, Vec::new());
    let required_percent = if is_extended() { 90 } else { 70 };
    let has_enough =
        |offered: usize, missed: usize| offered > 0 && 100 * (offered - missed) >= required_percent * offered;
    // Each round tries a quarter of the safeguards. The small size stops as soon as enough of them are
    // broken.
    for round in 0..4 {
        if !is_extended() && has_enough(offered, missed.len()) {
            break;
        }
        for (place, heading) in protocols::headings().iter().enumerate() {
            let protocol = protocols::load(heading.id).unwrap();
            for safeguard in
                rules::of(heading.id).unwrap().safeguards.iter().skip((place + round) % 4).step_by(4)
            {
                let run = safeguard.strike(&protocol.run.spec).unwrap();
                let mut question = search::question(&protocol, run, Some(&safeguard.property));
                if !is_extended() {
                    question.budget = 3_000;
                }
                // A setting that is off in the healthy start is not blamed.
                let is_default = !question.struck.contains(safeguard);
                let is_broken = finish(&question).0.is_some_and(|it| it.is_due_to_struck_rule || is_default);
                offered += 1;
                if !is_broken {
                    missed.push(format!("{} without {}", heading.id, safeguard.id));
                }
            }
        }
    }
    assert!(has_enough(offered, missed.len()), "{missed:?}");
}

#[test]
fn found_run_solves_a_task_with_its_number_of_faults() {
    let question = ask("lease", "without.own-release = on", "lease-one-holder");
    let failure = finish(&question).0.unwrap();
    assert_eq!((failure.faults, failure.is_due_to_struck_rule), (1, true));
    let mut task = ProtocolTask::new(question.protocol, question.run, failure.property, Objective::Violate);
    assert!(!task.is_solved_by(&failure.run));
    task.target = 1;
    assert!(task.is_solved_by(&failure.run));
}

#[test]
fn failure_that_a_struck_rule_did_not_cause_is_not_blamed_on_it() {
    // A pause makes two holders with every rule, and the token's storage has no part in that.
    let question = Question {
        budget: 600,
        ..ask("lease", "without.save-fence = on; ghost.remedy = none", "lease-one-holder")
    };
    let (failure, tried) = finish(&question);
    assert_eq!(failure.as_ref().map(|it| it.is_due_to_struck_rule), Some(false));
    let summary = search::summary(&question, failure.as_ref(), tried);
    assert!(summary.ends_with("In these runs, the struck rule never applied."), "{summary}");
}

#[test]
fn lasting_faults_that_a_protocol_does_not_tolerate_block_nothing() {
    // Any crash of the coordinator without a restart would block it.
    let question =
        Question { budget: 400, ..ask("two-phase-commit", "in-doubt.doubt = ask", "commit-termination") };
    let (failure, tried) = finish(&question);
    assert!(failure.is_none() && tried.has_all_singles);
    let (single, random) = (tried.single, 400 - tried.single);
    assert_eq!(
        search::summary(&question, None, tried),
        format!(
            "Found no failure of Termination in {single} runs with at most one action and {random} random runs. This \
             is no proof. Runs blocked by a lasting fault that the protocol does not claim to tolerate did not count."
        )
    );
}

#[test]
fn search_keeps_the_users_commands_and_leaves_out_their_faults() {
    let set = "protocol.workload = empty; two-questions.reads = one; at 10 ms write 7 at A; at 900 ms read at B; at 1 s crash B";
    let question = Question { seed: Seed(2), ..ask("quorum-store", set, "linearizable") };
    let run: RunSpec = finish(&question).0.unwrap().run;
    let acts = Vec::from_iter(run.tape.actions().iter().map(|it| &it.act));
    assert!(acts.iter().any(|it| matches!(it, Act::Order { what, number: 7, .. } if what == "write")));
    assert!(!acts.iter().any(|it| matches!(it, Act::Crash(_))), "{acts:?}");
}
