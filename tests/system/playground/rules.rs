//! Tests the explanation of single steps, and the rules files' format. `tests/sweeps/rules.rs` checks whole runs.

use std::sync::Arc;

use lightcone_app::lab::address;
use lightcone_app::lab::rules::{self as lab, Explanation, Outcome};
use lightcone_app::route::Route;
use lightcone_app::{Model, Msg};
use lightcone_course::protocols::rules;
use lightcone_course::scenes::{self, RunSpec};
use lightcone_engine::sim::EventKind;

fn visit(fragment: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    address::open(&mut model, &Route::protocol_in(fragment).unwrap()).unwrap();
    model
}

fn explanations(model: &mut Model) -> Vec<Explanation> {
    model.dispatch(Msg::ToEnd);
    let replay = lab::replay(model).unwrap();
    (0..replay.calls.len()).filter_map(|index| replay.explain_call(index)).collect()
}

#[test]
fn a_refusal_shows_its_test_with_the_values_that_the_program_compared() {
    let all = explanations(&mut visit("#home/paxos/scenario=duel"));
    let refusal = all.iter().find(|it| it.branch == Some(("accept".into(), "nack".into()))).unwrap();
    assert!(refusal.title.ends_with(" receives Accept"), "{}", refusal.title);
    assert_eq!(
        refusal.fields,
        [("ballot", "1"), ("value", "Rome"), ("proposer", "Ann")]
            .map(|(name, value)| (name.into(), value.to_owned()))
    );
    let outcomes = Vec::from_iter(refusal.lines.iter().map(|it| it.outcome));
    assert_eq!(outcomes, [Outcome::Taken, Outcome::Taken, Outcome::Skipped, Outcome::Skipped]);
    assert_eq!(refusal.lines[1].test.as_deref(), Some("promised = 2, ballot (1) < promised (2)"));
    assert!(refusal.state.iter().all(|it| it.before == it.after));
    let choices = Vec::from_iter(refusal.choices.iter().map(|it| (it.is_right, it.deciding_line)));
    assert_eq!(choices, [(true, 1), (false, 1)]);
}

#[test]
fn state_is_shown_before_and_after_the_handler() {
    let all = explanations(&mut visit("#home/paxos"));
    let first = all.iter().find(|it| it.branch == Some(("accept".into(), "accepts".into()))).unwrap();
    let state = Vec::from_iter(first.state.iter().map(|it| (&*it.name, &*it.before, &*it.after)));
    assert_eq!(state, [("promised", "1", "1"), ("accepted", "none", "(1, Rome)")]);
}

/// Explains the first two seconds of Raft with these dials.
fn raft_with(dials: &[(&str, &str)]) -> Vec<Explanation> {
    let run = visit("#home/raft").spec().with_dials(dials).unwrap();
    let mut engine = run.start();
    while engine.now().0 < 2_000_000_000 && engine.step().is_ok() {}
    let replay =
        lab::Replay::of(Arc::new(rules::of("raft").unwrap()), run, engine.trace().clone().into()).unwrap();
    (0..replay.calls.len()).filter_map(|index| replay.explain_call(index)).collect()
}

#[test]
fn sentences_follow_the_settings_under_tools() {
    let old_commit = [("raft.bug", "old-term-commit"), ("raft.logs", "figure-8"), ("raft.entries", "one")];
    for (dials, true_part, false_part) in [
        (&[("raft.bug", "volatile-vote")][..], "would have stored the vote", "its disk holds no other vote"),
        (&old_commit, "by counting its copies", "from its own term"),
        (&[("raft.no-op", "off")], "It appends nothing", "appends a no-op"),
        (&[("raft.logs", "figure-8")], "which ends at index 2", "empty log"),
    ] {
        let steps = raft_with(dials);
        let says = |part: &str| steps.iter().any(|step| step.sentence.contains(part));
        assert!(says(true_part) && !says(false_part), "{dials:?}");
    }
}

#[test]
fn a_step_includes_the_lines_of_its_procedures_as_the_settings_make_them() {
    for (bug, expected) in [("none", "to log; save log"), ("volatile-log", "command) to log")] {
        let steps = raft_with(&[("raft.bug", bug)]);
        let step = steps.iter().find(|it| it.branch == Some(("request".into(), "append".into()))).unwrap();
        let stores = step.lines.iter().find(|it| it.line.text.starts_with("append (term, command)")).unwrap();
        assert!(stores.outcome == Outcome::Taken && stores.line.action.ends_with(expected), "{stores:?}");
    }
}

#[test]
fn a_proposer_shows_its_open_request_and_only_the_mistakes_that_it_makes() {
    let ignoring = visit("#home/paxos/scenario=promises-ignored");
    for (mut model, has_mistake) in [(ignoring, false), (super::compiled::careless_paxos(), true)] {
        let all = explanations(&mut model);
        let step = all.iter().rfind(|it| it.branch == Some(("promise".into(), "own".into()))).unwrap();
        let request = step.state.iter().find(|it| it.name == "openRequest").unwrap();
        assert!(
            request.before.starts_with("Prepare(") && request.after.starts_with("Accept("),
            "{request:?}"
        );
        assert_eq!(step.state.iter().any(|it| it.name == "careless"), has_mistake);
        let mut lines = lab::listed(&model).swap_remove(0).handlers.into_iter().flatten();
        assert_eq!(lines.any(|line| line.text.contains("careless")), has_mistake);
        let cards = model.engine().cards(model.engine().now());
        assert_eq!(cards[4].rows.iter().any(|row| &*row.label == "ignores_values"), has_mistake);
    }
}

#[test]
fn a_crash_has_a_fixed_sentence_and_no_pseudocode() {
    let model = visit("#home/raft/scenario=leader-crashes");
    let trace = &lab::replay(&model).unwrap().trace;
    let crash = trace.events().find(|event| trace.kind(*event) == EventKind::Crash).unwrap();
    let shown = lab::explain(&model, crash).unwrap();
    assert!(shown.sentence.starts_with("Vega crashes. It loses its memory") && shown.lines.is_empty());
}

#[test]
fn a_former_program_has_rules_only_if_the_compiled_one_reproduces_its_run() {
    let run = super::compiled::interpreted(&visit("#home/paxos").spec());
    let duel = visit("#home/paxos/scenario=duel").spec();
    let replay = |traced: &RunSpec| {
        let mut engine = traced.start();
        while engine.turns() < 30 && engine.step().is_ok() {}
        lab::Replay::of(Arc::new(rules::of("paxos").unwrap()), run.clone(), engine.trace().clone().into())
    };
    assert!(replay(&run).is_some_and(|it| it.explain_call(0).is_some()) && replay(&duel).is_none());
}

#[test]
fn an_invalid_rules_file_is_reported_with_its_line() {
    let start = "role: Server | S\non Ping:  [ping]\n";
    for (rest, expected) in [
        ("  else: reply  [other]", "line 3: this line continues no test"),
        ("  if ready: reply", "line 3: write `if …:`"),
        ("says pong: Replies.", "line 3: the handler above has no line `[pong]`"),
        ("      reply", "line 3: indent each level"),
        ("on Pong:  [ping]", "line 3: end the line with an `[ID]` that no other"),
        ("  reply  [a]\nline a if ready: else: wait", "line 4: begin with the keyword"),
        ("says ping if ready: Replies.\nchoice ping: Replies", "line 4: move this line above"),
        ("  retry()\nprocedure retry():\n  retry()", "`procedure retry():` calls itself"),
        (&"  reply\n".repeat(8), "line 10: a handler has at most 8 lines"),
    ] {
        let error = rules::parse(format!("{start}{rest}").leak()).unwrap_err();
        assert!(error.starts_with(expected), "{error}");
    }
}
