//! Tests that every correct solution passes, that every wrong one gets a minimal counterexample, and that the
//! interpreter agrees with `rustc` on all of them.

mod compiled;
mod remarks;
mod replica;
mod reports;

use std::assert_matches;

use lightcone_interpreter::{Program, Value};

use crate::{ALL, Exercise, SEEDS, Verdict};

/// The placeholder macro call that marks missing parts of the starter code.
const GAP: &str = concat!("to", "do!()");

/// A sample solution from `exercises/`, with its title.
struct SampleSolution {
    title: String,
    text: String,
}

/// Loads the sample solutions in `file`, each of which starts with a `//// title` line.
///
/// A solution without a `struct` consists of snippets separated by `--`, which fill the starter code's
/// placeholders in order.
fn load_solutions(exercise: &Exercise, file: &str) -> Vec<SampleSolution> {
    // This path must work from this package and from `tests/units`.
    let path = format!("{}/../../src/judge/exercises/{}/{file}.txt", env!("CARGO_MANIFEST_DIR"), exercise.id);
    let all = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"));
    let parts = all.split("//// ").skip(1).map(|part| {
        let (title, text) = part.split_once('\n').expect("a title has a line");
        let text = if text.contains("struct ") {
            text.to_owned()
        } else {
            let gaps = text.split("\n--\n");
            gaps.fold(exercise.given.to_owned(), |given, gap| given.replacen(GAP, gap.trim_end(), 1))
        };
        SampleSolution { title: title.to_owned(), text }
    });
    parts.collect()
}

fn is_extended() -> bool {
    std::env::var("LIGHTCONE_EXTENDED").is_ok_and(|value| value == "1")
}

/// Returns all `cases` in an extended test run, and otherwise every fourth.
fn sample<I: IntoIterator>(cases: I) -> impl Iterator<Item = I::Item> {
    cases.into_iter().step_by(if is_extended() { 1 } else { 4 })
}

#[test]
fn title_list_matches_the_exercises() {
    assert_eq!(ALL.map(|exercise| (exercise.id, exercise.title)), crate::TITLES);
}

fn run_in_lines(run: &crate::Run) -> String {
    run.lines().iter().map(|line| format!("  {} {} {}\n", line.node, line.what, line.stamp)).collect()
}

/// Compares the model solution's decisions on fencing tokens with explicit expected values.
#[test]
fn reference_solution_rejects_only_stale_fencing_tokens() {
    let program = Program::read(crate::lease::LEASE.solution).expect("the solution can be read");
    let cases: [(&[u64], &[bool]); 6] = [
        (&[33, 34], &[true, true]),
        (&[34, 33], &[true, false]),
        (&[33, 34, 33], &[true, true, false]),
        (&[34, 34], &[true, true]),
        (&[35, 34, 36], &[true, false, true]),
        (&[33], &[true]),
    ];
    for (tokens, expected) in cases {
        let mut storage = program.make_default("Storage").expect("it has a default");
        let answers = tokens.iter().map(|token| {
            let answer =
                program.call("Storage::accepts", Some(&mut storage), &mut [Value::Int((*token).into())]);
            answer == Ok(Value::Bool(true))
        });
        assert_eq!(answers.collect::<Vec<_>>(), expected, "{tokens:?}");
    }
}

/// A correct but slow solution is either tested with as many runs as the budget allows, or rejected with its
/// step count and the limit.
#[test]
#[ignore = "slow"]
fn slow_solutions_either_pass_or_get_a_step_limit_error() {
    let long = "{ let mut sum = 0_u64; for i in 0..9_000 { sum += i; }";
    for (id, name) in sample([
        ("lamport", "tick(&mut self) -> u64"),
        ("vector", "tick(&mut self) -> Vec<u64>"),
        ("causal", "rule(&self, from: usize, seen: &[u64]) -> Rule"),
        ("lease", "accepts(&mut self, token: u64) -> bool"),
        ("elector", "wake(&mut self, net: &mut Net)"),
        ("replica", "receive(&mut self, new: Version)"),
    ]) {
        let exercise = Exercise::find(id).expect("it is there");
        let text = exercise.solution.replace(&format!("{name} {{"), &format!("{name} {long}"));
        assert_ne!(text, exercise.solution, "{id} has no {name}");
        match exercise.judge(&text, SEEDS) {
            Verdict::Kept { runs, .. } => assert!(runs > 0, "{id}: no run was drawn"),
            Verdict::Refused(mistake) => {
                assert!(
                    mistake.line > 0 && mistake.what.contains("steps, and all calls"),
                    "{id}: {mistake:?}"
                );
            }
            other => panic!("{id}: {other:?}"),
        }
    }
}

/// Covers two common learner mistakes: giving `Message` named fields, and numbering nodes from 1.
#[test]
fn solution_that_misuses_the_exercise_api_gets_an_explanatory_error() {
    let elector = Exercise::find("elector").expect("it is there");
    let named = elector.solution.replace("Ask(u64)", "Ask { term: u64 }");
    let named =
        named.replace("Ask(self.term)", "Ask { term: self.term }").replace("Ask(term)", "Ask { term }");
    let Verdict::Refused(mistake) = elector.judge(&named, SEEDS) else { panic!("it is taken") };
    assert_eq!(mistake.help, "it must be `enum Message` with `Ask(u64)`, `Yes(u64)`");
    let from_one = elector.solution.replace("0..self.nodes", "1..=self.nodes");
    let Verdict::Broken(broken) = elector.judge(&from_one, SEEDS) else { panic!("it passes") };
    assert!(broken.why.ends_with("the last node, S2, has the number 1."), "{}", broken.why);
}

/// An interpreted `usize` has 64 bits even on a 32-bit host.
#[test]
fn error_for_a_huge_node_index_shows_the_untruncated_value() {
    let elector = Exercise::find("elector").expect("it is there");
    let text = elector.given.replacen(GAP, "net.send(1 << 40, Message::Ask(1));", 1);
    let Verdict::Broken(broken) = elector.judge(&text, SEEDS) else { panic!("it passes") };
    assert!(broken.why.contains("node 1099511627776,"), "{}", broken.why);
}

/// A loop that is infinite only for larger inputs must count as a failure, not as a slow solution.
#[test]
fn solution_that_loops_forever_on_large_timestamps_is_rejected() {
    let lamport = Exercise::find("lamport").expect("it is there");
    let merge = "fn merge(&mut self, seen: u64) -> u64 {";
    let text = lamport.solution.replace(merge, &format!("{merge} while seen > 20 {{}}"));
    let Verdict::Broken(broken) = lamport.judge(&text, SEEDS) else { panic!("it passes") };
    assert_eq!(broken.run.steps.len(), 3, "{}", broken.why);
    assert!(broken.why.contains("still running after 100000 steps"), "{}", broken.why);
}

/// The judge injects large counters directly instead of calling the solution 65,536 times.
#[test]
#[ignore = "slow"]
fn solution_with_overflowing_16_bit_counters_is_rejected_quickly() {
    for (id, title) in [
        ("causal", "compares counts of two bytes"),
        ("elector", "terms of two bytes"),
        ("elector", "terms of two bytes that stop"),
    ] {
        let exercise = Exercise::find(id).expect("it is there");
        let wrong = load_solutions(exercise, "wrong").into_iter().find(|it| it.title.ends_with(title));
        let program = Program::read(&wrong.expect("it is there").text).expect("it can be read");
        assert_matches!((exercise.judge)(&program, SEEDS), Ok(crate::JudgeOutcome::Broken(_)), "{title}");
        assert!(program.spent() < 800_000, "{title}: {} steps", program.spent());
    }
}

#[test]
#[ignore = "slow"]
fn judge_accepts_every_correct_sample_solution() {
    let seeds = if is_extended() { SEEDS } else { 0..SEEDS.end / 5 };
    let mut failed = Vec::new();
    for exercise in ALL {
        let reference = SampleSolution { title: "solution".to_owned(), text: exercise.solution.to_owned() };
        let all = load_solutions(exercise, "right");
        assert!(all.len() >= 10, "{}: only {} right solutions", exercise.id, all.len());
        for SampleSolution { title, text } in sample([reference].into_iter().chain(all)) {
            let crate::Report { verdict, example, .. } = exercise.report(&text, seeds.clone());
            if !matches!(verdict, Verdict::Kept { .. }) || example.is_none() {
                failed.push(format!("{}, {title}: {verdict:#?}", exercise.id));
            }
        }
    }
    assert!(failed.is_empty(), "\n{}", failed.join("\n"));
}

#[test]
#[ignore = "slow"]
fn wrong_solutions_get_minimal_counterexamples() {
    let mut failed = Vec::new();
    for exercise in ALL {
        let all = load_solutions(exercise, "wrong");
        assert!(all.len() >= 20, "{}: only {} mistakes", exercise.id, all.len());
        for SampleSolution { title, text } in sample(all) {
            let (events, _) = title.split_once(' ').expect("a mistake begins with the length of its run");
            match exercise.judge(&text, SEEDS) {
                Verdict::Broken(broken) => {
                    let found = broken.run.steps.len();
                    if Ok(found) != events.parse() {
                        failed.push(format!(
                            "{}, {title}: {found} events: {}\n{}",
                            exercise.id,
                            broken.why,
                            run_in_lines(&broken.run)
                        ));
                    }
                }
                other => failed.push(format!("{}, {title}: {other:?}", exercise.id)),
            }
        }
    }
    assert!(failed.is_empty(), "\n{}", failed.join("\n"));
}
