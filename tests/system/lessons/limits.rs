//! Checks that no goal refuses an attempt because of a time limit that the learner was not told about.

use lightcone_app::{HandMsg, Model, Msg, NetworkMsg, Phase, message_named, screen};
use lightcone_course::lesson::{ShownRun, Task, Until};
use lightcone_course::scenes::{Evidence, RunSpec};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Act, MessageRef};

use super::walk::At;
use crate::players::learner::{learner_at, step_index, wait};

/// The number of later variants of a solution that are tried.
const VARIANTS: u32 = 7;

/// Plays the step's solution later: its delays are longer, its losses hit later messages, and its other actions
/// are closer to `limit`. Returns `None` if that needs a message that is not in the picture.
fn played_later(at: At<'_>, variant: u32, limit: TrueTime) -> Option<Model> {
    let mut model = learner_at(at.lesson.topic.id, at.index);
    wait(&mut model);
    let start = model.shown_now();
    let later = start + Duration(limit.since(start).0 * u64::from(variant) / u64::from(VARIANTS + 1));
    for action in at.step.task.solving_actions(at.run()) {
        let msg = match action.act.clone() {
            Act::Idle(_) => continue,
            Act::Delay(name, by) => Msg::Network(NetworkMsg::Delay(name, by.times(1 + u64::from(variant))?)),
            Act::Drop(name) => {
                let name = MessageRef { nth: name.nth + variant, ..name };
                message_named(model.trace(), name)?;
                Msg::Network(NetworkMsg::Toggle(name))
            }
            act => {
                model.dispatch(Msg::Hand(HandMsg::GoTo(later)));
                Msg::Act(act)
            }
        };
        model.dispatch(msg);
        wait(&mut model);
    }
    Some(model)
}

/// Returns the first time after `limit` at which `run` meets the conditions of `goal`.
fn met_after(goal: &ShownRun, run: &RunSpec, limit: TrueTime) -> Option<TrueTime> {
    let mut engine = Until::Time(limit).reach(run)?.engine;
    while engine.step().is_ok() {
        let evidence = Evidence::new(&engine, run, false);
        if goal.shows.iter().all(|fact| fact.is_shown(&evidence)) {
            return Some(engine.now());
        }
    }
    None
}

pub fn a_time_limit_that_refuses_a_late_solution_is_stated(at: At<'_>) -> Option<String> {
    let (goal, text) = (at.run(), &at.step.text);
    let Until::Time(limit) = goal.until else { return None };
    if at.step.task.solving_actions(goal).is_empty() {
        return None;
    }
    at.lesson.count();
    if [&text.heading, &text.body].iter().any(|it| it.replace('\u{a0}', " ").contains(&limit.to_string())) {
        return None;
    }
    let attempts = (1..=VARIANTS).filter_map(|variant| played_later(at, variant, limit));
    attempts.filter(|model| model.guide().phase != Phase::Answered).find_map(|model| {
        let (run, met) = (model.spec(), met_after(goal, &model.spec(), limit)?);
        Some(format!("the text omits the limit of {limit}, and {:?} succeeds at {met}", run.tape.actions()))
    })
}

pub fn a_delay_that_outlasts_the_run_is_accepted_or_explained(at: At<'_>) -> Option<String> {
    let (Task::Goal(_), [action]) = (&at.step.task, &at.step.task.solving_actions(at.run())[..]) else {
        return None;
    };
    let Act::Delay(name, _) = action.act else { return None };
    at.lesson.count();
    let mut model = learner_at(at.lesson.topic.id, at.index);
    wait(&mut model);
    model.dispatch(Msg::Network(NetworkMsg::Delay(name, Duration::secs(3_600))));
    wait(&mut model);
    let miss = screen::miss(&model);
    (model.guide().phase != Phase::Answered && !miss.contains("has not arrived when the run ends at"))
        .then(|| format!("a delay of an hour gets only {miss:?}"))
}

/// Opens the goal in which the letters must cross, and delays Alice's letter.
fn letter_delayed(millis: u64) -> Model {
    let mut model = learner_at("crossed-letters", step_index("crossed-letters", "cross-again"));
    wait(&mut model);
    assert!(!model.has_unfinished_moves());
    let letter = model.trace().message_ref(model.trace().message_ids().next().expect("a letter"), 0);
    model.dispatch(Msg::Network(NetworkMsg::Delay(letter, Duration::millis(millis))));
    wait(&mut model);
    model
}

#[test]
fn any_delay_that_makes_the_letters_cross_earns_the_point_and_is_in_the_picture() {
    for millis in [40, 65, 120, 250, 1_500] {
        let model = letter_delayed(millis);
        assert!(model.guide().progress.has_point("crossed-letters", "cross-again"), "{millis} ms");
        let (from, to) = model.guide().frame.expect("a window");
        assert!(from == TrueTime::ZERO && to > from + Duration::millis(50 + millis), "{from} to {to}");
    }
}

#[test]
fn refused_delay_names_the_end_of_the_run_only_if_it_is_too_long_and_can_be_started_again() {
    let [short, long] = [5, 5_000].map(letter_delayed);
    let miss = screen::miss(&long);
    assert!(
        miss.ends_with("The message that you delayed has not arrived when the run ends at 2 s."),
        "{miss}"
    );
    assert!(screen::miss(&short).ends_with("Bob has written his."));
    assert!(short.has_unfinished_moves() && long.has_unfinished_moves());
}
