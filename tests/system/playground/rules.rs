//! Tests the explanation of single steps, and the rules files' format. `tests/sweeps/rules.rs` checks whole runs.

use lightcone_app::lab::address;
use lightcone_app::lab::rules::{self as lab, Explanation, Outcome};
use lightcone_app::route::Route;
use lightcone_app::{Model, Msg};
use lightcone_course::protocols::{self, rules};
use lightcone_course::scenes::{self, RunSpec};
use lightcone_engine::sim::EventKind;
use sha2::{Digest, Sha256};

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
fn a_refusal_shows_its_failed_test_with_the_values_that_the_program_compared() {
    let all = explanations(&mut visit("#home/paxos/scenario=duel"));
    let refusal = all.iter().find(|it| it.branch == Some(("accept", "nack"))).unwrap();
    assert!(refusal.title.ends_with(" receives Accept"), "{}", refusal.title);
    assert_eq!(
        refusal.fields,
        [("ballot", "1".to_owned()), ("value", "Rome".to_owned()), ("proposer", "Ann".to_owned())]
    );
    let outcomes = Vec::from_iter(refusal.lines.iter().map(|it| it.outcome));
    assert_eq!(
        outcomes,
        [Outcome::Taken, Outcome::Failed, Outcome::Skipped, Outcome::Skipped, Outcome::Taken]
    );
    assert_eq!(refusal.lines[1].test.as_deref(), Some("promised = 2, ballot (1) < promised (2)"));
    assert!(refusal.state.iter().all(|it| it.before == it.after));
    let choices = Vec::from_iter(refusal.choices.iter().map(|it| (it.is_right, it.deciding_line)));
    assert_eq!(choices, [(false, 1), (true, 4)]);
}

#[test]
fn state_is_shown_before_and_after_the_handler() {
    let all = explanations(&mut visit("#home/paxos"));
    let first = all.iter().find(|it| it.branch == Some(("accept", "accepts"))).unwrap();
    let state = Vec::from_iter(first.state.iter().map(|it| (it.name, &*it.before, &*it.after)));
    assert_eq!(state, [("promised", "1", "1"), ("accepted", "none", "(1, Rome)")]);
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
fn a_run_that_the_recording_program_does_not_reproduce_has_no_rules() {
    let run = visit("#home/paxos").spec();
    let other =
        run.clone().with_program(&run.program().unwrap().replace("usize = 2;", "usize = 1;")).unwrap();
    let replay = |run: RunSpec| {
        let mut engine = run.start();
        while engine.turns() < 30 && engine.step().is_ok() {}
        lab::Replay::of(rules::of("paxos").unwrap(), run, engine.trace().clone().into())
    };
    assert!(replay(run).is_some() && replay(other).is_none());
}

/// A link carries its program, and opens as the protocol only if that text is known.
#[test]
fn programs_without_their_recording_calls_are_the_texts_that_links_carry() {
    for (id, hash) in [
        ("crdt", 0xd80d_5e46_fe16_234d),
        ("gossip", 0x70a7_626b_2622_9daa),
        ("ntp", 0x9891_a492_340c_9c11),
        ("paxos", 0x7e3b_91ff_c740_63a5),
    ] {
        let text = protocols::heading(id).and_then(|it| it.program).unwrap();
        assert!(Sha256::digest(text).starts_with(&u64::to_be_bytes(hash)), "{id}:\n{text}");
        assert!(rules::of(id).unwrap().program.as_ref().unwrap().contains("rule: "), "{id}");
    }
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
        (&"  reply\n".repeat(8), "line 10: a handler has at most 8 lines"),
    ] {
        let error = rules::parse(format!("{start}{rest}").leak()).unwrap_err();
        assert!(error.starts_with(expected), "{error}");
    }
}
