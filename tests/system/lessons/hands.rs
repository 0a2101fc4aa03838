//! The core path is short, its goals and those of the main lessons are done in the picture, and each step has its caption.

use lightcone::diagram::instruments::Effect;
use lightcone::scenes::lesson::{Moment, syllabus};
use lightcone::sim::Act;

use super::{report, staged_lessons};
use crate::instruments::{DESKTOP, asked, shown};

/// The lessons beside the core path in which no goal is solved from a menu.
const MAIN: &str = "telemetry timeouts herd cascade gossip stopwatch ntp phone-call audit constellation antarctica \
                    raft-votes raft-commit deposed paxos zab models pbft promises";

/// Calls `check` with the address and the moment of each goal of each such lesson, and fails with what it finds.
fn each_goal(mut check: impl FnMut(&str, &str, &Moment) -> Option<String>) {
    let mut failed = Vec::new();
    let is_main = |id| MAIN.split_whitespace().any(|main| main == id);
    for (topic, staged) in staged_lessons().filter(|(topic, _)| topic.is_core || is_main(topic.id)) {
        for (step, id) in staged.lesson.steps.iter().zip(staged.ids.all()) {
            let goal = step.moment.as_ref().filter(|it| it.solution.is_some() && it.own_mend().is_none());
            let found = goal.filter(|_| step.choices.is_empty()).and_then(|goal| check(topic.id, id, goal));
            failed.extend(found.map(|what| format!("{}/{id}: {what}", topic.id)));
        }
    }
    report(&failed);
}

/// The dials and assumptions that a goal's solution changes.
fn changed(goal: &Moment) -> Vec<String> {
    let (own, solved) = (goal.run.settings(), goal.solution.as_ref().expect("a goal").settings());
    let dials = solved.dials.iter().filter(|(name, value)| own.dials.get(*name) != Some(value));
    let faults = solved.assume.iter().filter(|(name, held)| own.assume.get(*name) != Some(held));
    dials.map(|it| it.0.clone()).chain(faults.map(|it| it.0.clone())).collect()
}

#[test]
fn a_goal_changes_no_setting_without_a_handle_or_buttons() {
    each_goal(|lesson, id, goal| {
        let model = asked(lesson, id);
        let mut handles = model.instrument().map(|_| shown(&model, DESKTOP).handles).unwrap_or_default();
        if model.guide().staging().is_some_and(|staging| !staging.aids.fuses.is_empty()) {
            // A fuse may appear only with the first move.
            let stage = super::pictures::staged(&crate::instruments::solved(lesson, id), DESKTOP);
            handles.extend_from_slice(lightcone::diagram::aids::handles(&stage));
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
        changed(goal)
            .into_iter()
            .find(|name| !is_dragged(name) && !has_buttons(name))
            .map(|name| format!("{name} has no handle"))
    });
}

#[test]
fn no_two_goals_of_a_lesson_are_solved_by_the_same_move() {
    let mut moves: Vec<(String, String)> = Vec::new();
    each_goal(|lesson, id, goal| {
        let act = |act: &Act| match act {
            Act::Delay(message, _) => format!("delay {message:?}"),
            act => format!("{act:?}"),
        };
        let acts: Vec<String> = goal.solving_actions().into_iter().map(|it| act(&it.act)).collect();
        let own = format!("{lesson} {} {:?} {acts:?}", goal.run.scene.id, changed(goal));
        let same = moves.iter().find(|(other, _)| *other == own).map(|(_, id)| format!("solved as {id} is"));
        moves.push((own, id.to_owned()));
        same
    });
}

#[test]
fn each_step_with_a_run_has_a_caption() {
    let mut failed = Vec::new();
    for (topic, staged) in staged_lessons() {
        for (place, step) in staged.lesson.steps.iter().enumerate() {
            if step.moment.is_some() && staged.staging[place].captions.is_empty() {
                failed.push(format!("{}/{}", topic.id, staged.ids.all()[place]));
            }
        }
    }
    report(&failed);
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
