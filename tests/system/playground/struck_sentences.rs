//! Tests that *Predict* and *Compare* describe the rules as they ran, in the run of every safeguard.

use lightcone_app::lab::pin::PinnedRun;
use lightcone_app::lab::rules::{self, Explanation, Outcome, Replay};
use lightcone_app::lab::{dots, safeguards};
use lightcone_app::{Model, Msg};
use lightcone_course::protocols::rules::{Path, Safeguard, show};
use lightcone_course::protocols::{self, catalogue};
use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Act, EventKind};

use super::addresses::visit;
use crate::seeds::one_in;

const CHOICES: &str = include_str!("struck_sentences/choices.txt");

/// Returns each safeguard with the ID of its protocol.
fn all() -> impl Iterator<Item = (&'static str, &'static Safeguard)> {
    let of = |(id, _)| protocols::rules::of(id).unwrap().safeguards.iter().map(move |it| (id, it));
    catalogue::RULES.into_iter().flat_map(of)
}

fn reviewed(id: &str, safeguard: &str) -> Model {
    visit(&format!("#home/{id}/scenario=without-{safeguard}"))
}

/// Returns whether the call with this index had the effect `claim`, which `choices.txt` explains.
fn has_effect(replay: &Replay, index: usize, claim: &str) -> bool {
    let (trace, call) = (&*replay.trace, &replay.calls[index]);
    let sends = call.events.clone().any(|it| trace.kind(EventId(it as u32)) == EventKind::Send);
    let (name, operator, other) = match Vec::from_iter(claim.split(' '))[..] {
        ["sends"] => return sends,
        ["silent"] => return !sends,
        ["timer"] => return !call.timers.is_empty(),
        ["no", "timer"] => return call.timers.is_empty(),
        [name, operator, other] => (name, operator, other),
        _ => panic!("{claim:?} is no effect"),
    };
    let role = role_of(replay, call.node).unwrap();
    let field = role.state.iter().find(|it| it.name == name).expect(name);
    let after = field.after(call).expect(name);
    let expected = match other {
        "old" => field.after(replay.calls[..index].iter().rfind(|it| it.node == call.node).unwrap()),
        _ => Path::all(role, call, trace, &replay.run)[0].values_at(usize::MAX).get(other).cloned(),
    };
    let is_equal = show(&after, trace) == expected.as_ref().map_or(other.to_owned(), |it| show(it, trace));
    match operator {
        "=" => is_equal,
        "≠" => !is_equal,
        ">" => Some(after) > expected,
        "≤" => Some(after) <= expected,
        _ => panic!("{claim:?} has an unknown operator"),
    }
}

/// Describes the questions of a run whose right choice is not what the node did, or is also offered as a wrong one.
fn wrong_answers(model: &Model) -> Vec<String> {
    let (replay, mut faults) = (rules::replay(model).unwrap(), Vec::new());
    for index in 0..replay.calls.len() {
        let Some(step) = replay.explain_call(index) else { continue };
        let Some(right) = step.choices.iter().find(|it| it.is_right).map(|it| it.text.as_str()) else {
            continue;
        };
        if step.choices.iter().filter(|it| it.text == right).count() > 1 {
            faults.push(format!("“{right}” is offered twice"));
        }
        let Some(claims) = CHOICES.lines().find_map(|line| line.strip_prefix(right)?.strip_prefix(" | "))
        else {
            faults.push(format!("add “{right}” to choices.txt"));
            continue;
        };
        let unmet = claims.split("; ").filter(|claim| !has_effect(&replay, index, claim));
        faults.extend(unmet.map(|claim| format!("“{right}” is right, but not `{claim}`")));
    }
    faults.sort();
    faults.dedup();
    faults
}

#[test]
#[ignore = "slow"]
fn right_choice_is_what_the_node_did() {
    let mut faults = Vec::new();
    for (id, safeguard) in one_in(3, 0, all()) {
        let found = wrong_answers(&reviewed(id, &safeguard.id));
        faults.extend(found.iter().map(|it| format!("{id}, {}: {it}", safeguard.id)));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn right_choice_follows_a_strike_that_changes_what_a_branch_does() {
    for (id, safeguard, done, omitted) in [
        ("snapshot", "in-transit", "Leaves it out of the snapshot", "Counts it as in transit"),
        ("ntp", "fastest", "Relies on this sample", "Relies on an earlier, faster sample"),
    ] {
        let model = reviewed(id, safeguard);
        let replay = rules::replay(&model).unwrap();
        let steps = (0..replay.calls.len()).filter_map(|index| replay.explain_call(index));
        let right = Vec::from_iter(steps.flat_map(|step| step.choices).filter(|it| it.is_right));
        let is_right = |text: &str| right.iter().any(|it| it.text.as_str() == text);
        assert!(is_right(done) && !is_right(omitted), "{id}");
    }
}

#[test]
fn restarted_lock_that_sets_no_timer_does_not_time_the_lease() {
    let mut model = reviewed("lease", "expire");
    for act in [Act::Crash(NodeId(0)), Act::Restart(NodeId(0))] {
        model.dispatch(Msg::ToEnd);
        model.dispatch(Msg::Act(act));
    }
    model.dispatch(Msg::ToEnd);
    let restart = model.trace().events().rfind(|it| model.trace().kind(*it) == EventKind::Restart).unwrap();
    assert_eq!(rules::explain(&model, restart).unwrap().branch, Some(("start".into(), "held".into())));
    assert_eq!(wrong_answers(&model), [""; 0]);
}

/// Returns the result of the test with these words, or `None` if `step` did not make it.
fn result(step: &Explanation, test: &str) -> Option<bool> {
    let made = step.lines.iter().filter(|it| it.outcome != Outcome::Skipped);
    let mut lines = made.filter(|it| it.line.head.split_once("if ").is_some_and(|(_, own)| own == test));
    Some(lines.next()?.outcome == Outcome::Taken)
}

/// Returns whether each test that `sentence` quotes has the stated results in the `steps` above and below.
fn quotes_truly(sentence: &str, steps: &[Option<Explanation>; 2]) -> bool {
    sentence.split("the test “").skip(1).all(|part| {
        let (test, rest) = part.split_once("” ").unwrap();
        let [above, below] = steps.each_ref().map(|step| result(step.as_ref()?, test));
        match Vec::from_iter(rest.split([' ', ',', '.']))[..] {
            ["passes", "only", run, ..] => (above, below) == (Some(run == "above"), Some(run == "below")),
            [verb @ ("passes" | "fails"), run, ..] => {
                (if run == "above" { above } else { below }) == Some(verb == "passes")
            }
            _ => above.is_some() && above == below,
        }
    })
}

/// Lists each node's variables after each of its dots before the time `end`.
fn states(model: &Model, end: TrueTime) -> Vec<(TrueTime, String, Vec<String>)> {
    let (replay, is_drawn) = (rules::replay(model).unwrap(), dots::drawn_events(model));
    let (trace, mut all) = (&*replay.trace, Vec::new());
    for call in &replay.calls {
        let mut events = call.events.clone().map(|it| EventId(it as u32));
        let Some(event) = events.find(|it| is_drawn(*it) && trace.at(*it) < end) else { continue };
        let Some(role) = role_of(&replay, call.node) else { continue };
        let values = role.state.iter().filter_map(|field| Some(show(&field.after(call)?, trace)));
        all.push((trace.at(event), trace.name(call.node).to_owned(), values.collect()));
    }
    all
}

#[test]
#[ignore = "slow"]
fn comparison_quotes_the_tests_that_were_made_and_passes_over_no_difference_in_state() {
    let (mut sentences, mut faults) = (String::new(), Vec::new());
    for (id, safeguard) in all() {
        let [mut restored, mut model] = [(); 2].map(|()| reviewed(id, &safeguard.id));
        safeguards::set(&mut restored, safeguard, false);
        restored.dispatch(Msg::ToEnd);
        safeguards::compare(&mut model);
        let difference = PinnedRun::of(&model, None).unwrap().difference(&model).cloned();
        let difference = difference.unwrap_or_else(|| panic!("{id}, {}: no difference", safeguard.id));
        let (runs, says) = ([&restored, &model], difference.says.trim_prefix("First difference at "));
        let steps = [0, 1].map(|run| {
            // A run that hides the step has no dot for it.
            let hidden = || {
                let (trace, node) =
                    (runs[run].trace(), runs[1 - run].trace().node(difference.events[1 - run]?));
                trace.events().find(|it| (trace.node(*it), trace.at(*it)) == (node, difference.at))
            };
            rules::explain(runs[run], difference.events[run].or_else(hidden)?)
        });
        let [above, below] = runs.map(|run| states(run, difference.at));
        let is_same_dot = |one: &(_, _, _), other: &(_, _, _)| one.0 == other.0 && one.1 == other.1;
        let is_unmatched = |one| above.iter().any(|it| is_same_dot(one, it)) && !above.contains(one);
        let line = format!("{id}, {}\n  {says}\n", safeguard.id);
        if !quotes_truly(says, &steps) || says.contains("different rules") {
            faults.push(format!("the tests are misquoted in {line}"));
        }
        if let Some((at, node, _)) = below.iter().find(|it| is_unmatched(it)) {
            faults.push(format!("{node}'s state already differs at {} in {line}", at.since_epoch()));
        }
        sentences += &line;
    }
    expect_test::expect_file!["struck_sentences/differences.golden.txt"].assert_eq(&sentences);
    assert!(faults.is_empty(), "{}", faults.concat());
}

/// Returns the compiled rules that `node` follows in `replay`.
pub fn role_of(replay: &Replay, node: NodeId) -> Option<&'static protocols::rules::Role> {
    let is_own =
        |own: &&protocols::rules::Rules| std::ptr::eq(&own.safeguards[..], replay.rules.safeguards());
    let mut all = protocols::headings().iter().filter_map(|it| protocols::rules::of(it.id).ok());
    all.find(is_own)?.role_of(replay.trace.name(node))
}
