//! The core path is short, its goals and those of the main lessons are done in the picture, and each step has its caption.

use lightcone::diagram::instruments::{Effect, Handle};
use lightcone::scenes::lesson::{Moment, syllabus};
use lightcone::sim::Act;

use super::walk::{At, Sight, Stop};
use crate::players::pictures::{DESKTOP, shown};

/// The lessons beside the core path in which no goal is solved from a menu.
const MAIN: &str = "telemetry timeouts herd cascade gossip stopwatch ntp phone-call audit constellation antarctica \
                    raft-votes raft-commit deposed paxos zab models pbft promises";

/// The step's moment, if it is a goal of such a lesson, and neither a question nor a mend.
fn goal(at: At<'_>) -> Option<&Moment> {
    let (topic, moment) = (at.lesson.topic, at.moment());
    let is_main = topic.is_core || MAIN.split_whitespace().any(|main| main == topic.id);
    let is_goal = moment.solution.is_some() && moment.own_mend().is_none() && at.step.choices.is_empty();
    (is_main && is_goal).then_some(moment)
}

/// The dials and assumptions that a goal's solution changes.
fn changed(goal: &Moment) -> Vec<String> {
    let (own, solved) = (goal.run.settings(), goal.solution.as_ref().expect("a goal").settings());
    let dials = solved.dials.iter().filter(|(name, value)| own.dials.get(*name) != Some(value));
    let faults = solved.assume.iter().filter(|(name, held)| own.assume.get(*name) != Some(held));
    dials.map(|it| it.0.clone()).chain(faults.map(|it| it.0.clone())).collect()
}

/// The handles of the last goal's instrument, as it was asked.
#[derive(Default)]
struct Handles(Vec<Handle>);

pub fn a_goal_changes_no_setting_without_a_handle_or_buttons(sight: &Sight<'_>) -> Option<String> {
    let (model, goal) = (sight.model, goal(sight.at)?);
    if sight.stop == Stop::Asked {
        let handles = model.instrument().map(|_| shown(model, DESKTOP).handles).unwrap_or_default();
        sight.at.lesson.recall(|kept| *kept = Handles(handles));
        return None;
    }
    let Handles(mut handles) = sight.at.lesson.recall(std::mem::take);
    if !sight.at.staging.aids.fuses.is_empty() {
        // A fuse may appear only with the first move.
        handles.extend_from_slice(lightcone::diagram::aids::handles(&sight.lay_out(DESKTOP).stage));
    }
    let is_dragged = |name: &String| {
        goal.drag.as_ref().is_some_and(|(_, dial)| dial == name)
            || handles.iter().any(|it| it.effect == Effect::Dial(name.clone()))
    };
    // Up to three choices are buttons, all in sight. More would be a menu.
    let has_buttons = |name: &String| {
        // Pressing the only other button takes no thought.
        let fewest = if goal.controls.len() + goal.solving_actions().len() > 1 { 2 } else { 3 };
        goal.run.find_dial(name).is_ok_and(|(_, dial)| (fewest..=3).contains(&dial.choices.len()))
    };
    // One switch alone would take no thought either.
    let flips = lightcone::app::screen::flips(model);
    let has_switch = |name: &String| flips.len() > 2 && flips.iter().any(|flip| flip.id == name);
    changed(goal)
        .into_iter()
        .find(|name| !is_dragged(name) && !has_buttons(name) && !has_switch(name))
        .map(|name| format!("{name} has no handle"))
}

/// The moves that solve the lesson's goals so far, each with the id of its step.
#[derive(Default)]
struct Moves(Vec<(String, String)>);

pub fn no_two_goals_of_a_lesson_are_solved_by_the_same_move(at: At<'_>) -> Option<String> {
    let goal = goal(at)?;
    let act = |act: &Act| match act {
        Act::Delay(message, _) => format!("delay {message:?}"),
        act => format!("{act:?}"),
    };
    let acts: Vec<String> = goal.solving_actions().into_iter().map(|it| act(&it.act)).collect();
    let own = format!("{} {:?} {acts:?}", goal.run.scene.id, changed(goal));
    at.lesson.recall(|Moves(moves)| {
        let same = moves.iter().find(|(other, _)| *other == own).map(|(_, id)| format!("solved as {id} is"));
        moves.push((own, at.id().to_owned()));
        same
    })
}

pub fn each_step_with_a_run_has_a_caption(at: At<'_>) -> Option<String> {
    at.staging.captions.is_empty().then(|| "add `caption if`".to_owned())
}

#[test]
fn of_the_course_the_core_path_has_at_most_seven_steps_a_lesson_and_66_in_all() {
    let steps: Vec<usize> =
        syllabus::core_path().map(|it| crate::course::lesson(it.id).ids.all().len()).collect();
    assert!(
        steps.len() == 10 && steps.iter().all(|it| *it <= 7) && steps.iter().sum::<usize>() <= 66,
        "{steps:?}"
    );
}
