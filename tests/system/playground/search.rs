//! Tests *Find a failure* in the Lab, and the search for a smaller solution in *Set as task*.

use lightcone_app::lab::protocol::{self, edits};
use lightcone_app::lab::search::{self, request};
use lightcone_app::lab::{address, pin, safeguards, scenario, undo};
use lightcone_app::route::Route;
use lightcone_app::task_link::draft;
use lightcone_app::task_link::smaller::Smaller;
use lightcone_app::{Model, Msg};
use lightcone_course::protocols::search::{Attempt, Goal, Question, Search};
use lightcone_course::scenes;
use lightcone_engine::sim::EventKind;

use super::task_links::opened_task;

fn opened(id: &str, struck: Option<&str>) -> Model {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).expect("a protocol");
    if let Some(id) = struck {
        let (safeguard, _) = safeguards::find(&model, id).expect("a safeguard");
        safeguards::set(&mut model, &safeguard, true);
    }
    model
}

fn searched(model: &Model, budget: u64) -> Search {
    let mut search = Search::new(&Question { budget, ..search::asked(model).expect("a question") });
    while !search.is_over() {
        search.advance();
    }
    search
}

/// Searches as the page does, and returns the summary.
fn find(model: &mut Model, property: Option<&'static str>, budget: u64) -> String {
    request::start(model, property);
    let (request, search) = (request::pending(model).expect("a request"), searched(model, budget));
    search::finish(model, request, &search);
    request::report(model).expect("a report").summary.clone()
}

/// Loses the `nth` message whose label begins with `label`.
fn lose(model: &mut Model, label: &str, nth: usize) {
    let trace = model.trace();
    let mut sends =
        trace.events().filter(|it| trace.kind(*it) == EventKind::Send && trace.label(*it).starts_with(label));
    let message = trace.message(sends.nth(nth).expect("a send")).expect("a message");
    let offers = edits::of_message(model, trace.message_ref(message, 0));
    let edit = offers.into_iter().find(|it| it.label.starts_with("Lose")).and_then(|it| it.edit);
    edits::apply(model, &edit.expect("an edit"));
    model.dispatch(Msg::ToEnd);
}

#[test]
fn found_run_is_one_undo_step_and_opens_at_its_failure_with_a_comparison() {
    let mut model = opened("paxos", Some("majority"));
    lose(&mut model, "Accepted", 0);
    let own = model.spec().tape;
    assert_eq!(
        find(&mut model, Some("paxos-agreement"), 400),
        "Found a small run that violates Agreement by adding one fault. With the struck rule restored, the same \
         actions do not break it. The starting run’s faults and deliveries by hand were left out."
    );
    assert_eq!(request::report(&model).expect("a report").actions.len(), 1);
    assert!(protocol::is_at_verdict(&model) && protocol::properties(&model)[0].is_violated());
    assert!(draft::of_run(&model).is_ok() && safeguards::notice(&model).offers_comparison);
    safeguards::compare(&mut model);
    model.dispatch(Msg::StepBack);
    assert!(pin::is_on(&model) && request::report(&model).is_some());
    undo::undo(&mut model);
    assert_eq!(model.spec().tape, own);
    assert!(request::report(&model).is_none());
}

#[test]
fn search_that_finds_nothing_leaves_the_run_alone() {
    let mut model = opened("paxos", None);
    let before = (model.revision(), model.position());
    assert_eq!(
        find(&mut model, Some("paxos-agreement"), 20),
        "Found no failure of Agreement in 20 runs with at most one action and 0 random runs. This is no proof."
    );
    assert_eq!((model.revision(), model.position()), before);
    assert!(!undo::is_possible(&model));
}

#[test]
fn result_is_dropped_after_a_cancellation_or_a_change_of_the_run() {
    let interruptions: [fn(&mut Model); 3] =
        [request::close, |model| lose(model, "Accepted", 0), |model| protocol::open(model, "lease").unwrap()];
    for interrupt in interruptions {
        let mut model = opened("paxos", Some("majority"));
        request::start(&mut model, None);
        let (request, search) = (request::pending(&model).expect("a request"), searched(&model, 400));
        interrupt(&mut model);
        let before = model.revision();
        search::finish(&mut model, request, &search);
        assert!(model.revision() == before && request::report(&model).is_none());
    }
}

#[test]
fn summary_tells_an_added_command_from_no_action() {
    for (struck, how) in [("adopt", "without any added action."), ("own-ballots", "by adding only commands.")]
    {
        let summary = find(&mut opened("paxos", Some(struck)), None, 400);
        assert!(summary.contains(&format!("violates Agreement {how}")), "{summary}");
    }
}

#[test]
fn safeguard_that_is_a_setting_is_blamed_too() {
    let mut model = opened("two-phase-commit", Some("wait"));
    let summary = find(&mut model, Some("commit-agreement"), 400);
    assert!(
        summary.ends_with("With the struck rule restored, the same actions do not break it."),
        "{summary}"
    );
    assert!(safeguards::notice(&model).offers_comparison);
}

fn visited(address: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    address::open(&mut model, &Route::protocol_in(address.trim()).expect("an address")).expect("a run");
    model
}

#[test]
fn run_that_fails_without_a_fault_is_reported_at_once_whatever_is_struck() {
    let mut model = visited(include_str!("search/impossible-logs-and-a-strike.txt"));
    request::start(&mut model, None);
    let search = searched(&model, 30);
    assert_eq!(search.attempts(), 1);
    assert!(search.failure().is_some_and(|it| !it.has_added_action && !it.is_due_to_struck_rule));
}

#[test]
fn search_says_that_it_has_a_failure_while_it_looks_for_one_that_the_strike_causes() {
    let mut model = opened("lease", Some("save-fence"));
    request::start(&mut model, Some("lease-one-holder"));
    let mut search = Search::new(&search::asked(&model).expect("a question"));
    while search.goal() == Goal::Any && !search.is_over() {
        search.advance();
    }
    assert_eq!(search.goal(), Goal::Blamed);
    let pending = request::pending(&model).expect("a request");
    search::finish(&mut model, pending, &search);
    assert!(!search.is_over() && request::report(&model).expect("a report").is_found);
}

#[test]
fn run_that_fails_through_its_own_faults_is_kept_if_no_other_is_found() {
    let mut model = visited("#home/two-phase-commit/scenario=abort-alone");
    let own = model.spec().tape;
    request::start(&mut model, None);
    assert_eq!(Search::new(&search::asked(&model).expect("a question")).goal(), Goal::WithoutOwnFaults);
    let summary = find(&mut model, Some("commit-agreement"), 1);
    assert!(
        summary.starts_with("This run already violates Agreement. Found no failure without"),
        "{summary}"
    );
    assert!(request::report(&model).expect("a report").is_found);
    assert_eq!(model.spec().tape, own);
}

#[test]
fn search_explains_why_a_blocked_scenario_does_not_count() {
    let mut model = visited("#home/two-phase-commit/scenario=coordinator-crashes");
    assert_eq!(
        find(&mut model, Some("commit-termination"), 1),
        "This run blocks Termination, but leaves Coordinator crashed. The protocol does not claim to tolerate that, so \
         such runs do not count. Found no other failure in 1 run with at most one action and 0 random runs. This is no \
         proof. The starting run’s faults and deliveries by hand were left out."
    );
}

#[test]
#[ignore = "slow"]
fn long_run_gets_a_small_budget_that_still_has_random_runs() {
    let budget = |model: &mut Model| {
        request::start(model, None);
        search::asked(model).expect("a question").budget
    };
    assert_eq!(budget(&mut opened("causal-broadcast", None)), 40_000);
    let mut long = visited(include_str!("search/many-broadcasts.txt"));
    let fitted = budget(&mut long);
    assert!((100..2_000).contains(&fitted), "{fitted}");
    // Only the kinds of attempt matter here, so none is simulated.
    let mut search = Search::new(&search::asked(&long).expect("a question"));
    while !search.is_over() {
        search.take(Attempt::default());
    }
    let tried = search.tried();
    assert!(tried.random > tried.single && !tried.has_all_singles, "{tried:?}");
}

#[test]
fn task_offers_no_search() {
    let mut model = opened_task("task-paxos-forgotten-value");
    request::start(&mut model, None);
    assert!(!request::is_offered(&model) && request::pending(&model).is_none());
}

fn smaller_solution(model: &Model) -> Option<(String, Vec<String>)> {
    let mut search = Smaller::of_draft(&draft::of_run(model).expect("a task")[0])?;
    while search.advance() {}
    search.found()
}

#[test]
fn teacher_is_told_of_a_solution_with_fewer_faults_of_the_allowed_kinds() {
    let mut model = opened("request-retry", None);
    lose(&mut model, "done", 0);
    lose(&mut model, "done", 1);
    let (sentence, actions) = smaller_solution(&model).expect("a smaller solution");
    assert!(sentence.contains("fewer faults than yours (1)"), "{sentence}");
    assert!(actions.len() == 1 && actions[0].contains("lost"), "{actions:?}");
}

#[test]
#[ignore = "slow"]
fn teacher_whose_solution_is_smallest_is_told_nothing() {
    let mut model = opened("request-retry", None);
    scenario::open(&mut model, "lost-reply").expect("a scenario");
    assert_eq!(smaller_solution(&model), None);
}
