//! What a step's text names is drawn, no card changes without its cause in sight, and a goal is solved in the picture.

use lightcone::app::{LessonMsg, Model, Msg, Phase, screen};
use lightcone::base::NodeId;
use lightcone::diagram::Stage;
use lightcone::scenes::lesson::Step;
use lightcone::sim::{Act, EventKind, Widget};

use super::pictures::{SIZES, answered, learner, network_msg, staged};
use super::{lessons, report};

/// Checks each step that shows lanes, once it is answered, on the wide stage.
fn each_answered(mut check: impl FnMut(&Model, &Step, &Stage) -> Vec<String>) {
    let mut failed = Vec::new();
    for (topic, lesson) in lessons() {
        let mut model = learner(topic.id);
        for (place, step) in lesson.steps.iter().enumerate().filter(|(_, step)| step.moment.is_some()) {
            answered(&mut model, place, step);
            // The lanes with their cards are one click from an instrument.
            super::pictures::show_lanes(&mut model);
            if screen::charted(&model).is_none() && model.guide().staging().is_some_and(|it| !it.is_world) {
                let wrong = check(&model, step, &staged(&model, SIZES[0].0));
                failed.extend(
                    wrong.iter().map(|what| format!("{}/{}: {what}", topic.id, model.guide().step_id())),
                );
            }
        }
    }
    report(&failed);
}

#[test]
fn the_prose_names_no_node_without_a_card() {
    each_answered(|model, step, stage| {
        let told = &model.guide().told;
        let choices = step.choices.iter().map(|choice| &choice.text);
        let texts: Vec<&String> =
            [&step.heading, &step.text, &told.result, &told.answer].into_iter().chain(choices).collect();
        let is_named = |name: &str| {
            let ends = |text: &str| {
                text.match_indices(name)
                    .any(|(at, _)| !text[at + name.len()..].starts_with(char::is_alphanumeric))
            };
            texts.iter().any(|text| ends(text))
        };
        let nodes = (0..model.trace().nodes()).map(|node| NodeId(node as u16));
        let without_card = nodes.filter(|node| stage.cards.iter().all(|card| card.view.node != *node));
        let names = without_card.map(|node| model.trace().shown_name(node));
        names.filter(|name| is_named(name)).map(|name| format!("{name} is named and has no card")).collect()
    });
}

#[test]
fn no_row_on_show_changes_by_a_message_that_is_not_drawn() {
    each_answered(|model, _, stage| {
        // A step on an instrument shows no cards, and hides messages for its strip.
        if model.guide().staging().is_some_and(|it| it.instrument.is_some()) {
            return Vec::new();
        }
        let (mut engine, mut wrong) = (model.spec().start(), Vec::new());
        let window = stage.picture.frame.window;
        while engine.turns() < model.position().turn {
            let (seen, before) = (engine.trace().len(), engine.cards(engine.now()));
            assert!(engine.step().is_ok(), "the run repeats");
            let trace = engine.trace();
            let is_inside = (window.from..=window.to).contains(&(engine.now().0 as f64));
            let first = trace
                .events_from(seen)
                .next()
                .filter(|it| is_inside && trace.kind(*it) == EventKind::Receive);
            let Some((event, message)) = first.and_then(|event| Some((event, trace.message(event)?))) else {
                continue;
            };
            let node = trace.node(event);
            let Some(card) = stage.cards.iter().find(|card| card.view.node == node) else { continue };
            if stage.picture.arrows.iter().any(|arrow| arrow.message == message) {
                continue;
            }
            let after = engine.cards(engine.now());
            for (old, new) in before[usize::from(node.0)].rows.iter().zip(&after[usize::from(node.0)].rows) {
                // Clocks and timers change all the time.
                let is_changed =
                    old.widget != new.widget && !matches!(new.widget, Widget::Clock(_) | Widget::Timer(_));
                if is_changed
                    && card.rows().iter().any(|row| row.label == lightcone_engine::label(&new.label))
                {
                    let (word, name) = (trace.label_word(event), trace.name(node));
                    wrong.push(format!("the hidden {word:?} changes {:?} at {name}", new.label));
                }
            }
        }
        wrong.sort();
        wrong.dedup();
        wrong
    });
}

#[test]
fn lanes_keep_their_order_through_a_lesson() {
    // Two lanes of a lesson's scene, the upper one first.
    let mut pairs = Vec::new();
    each_answered(|model, _, stage| {
        let names: Vec<String> =
            stage.cards.iter().map(|card| model.name(card.view.node).to_owned()).collect();
        let (ids, mut wrong) = ((model.lesson_id(), model.scene().id), Vec::new());
        for (place, upper) in names.iter().enumerate() {
            for lower in &names[place + 1..] {
                if pairs.contains(&(ids, lower.clone(), upper.clone())) {
                    wrong.push(format!("{upper} and {lower} have changed places"));
                }
                pairs.push((ids, upper.clone(), lower.clone()));
            }
        }
        wrong
    });
}

#[test]
fn a_goal_is_solved_by_its_controls_and_by_messages_that_are_drawn() {
    let mut failed = Vec::new();
    for (topic, lesson) in lessons() {
        for (place, step) in lesson.steps.iter().enumerate() {
            let Some(moment) = step.moment.as_ref().filter(|moment| moment.beat.is_none()) else { continue };
            let Some(solution) = &moment.solution else { continue };
            let mut model = learner(topic.id);
            model.update(Msg::Guide(LessonMsg::Step(place)));
            let name = format!("{}/{}", topic.id, model.guide().step_id());
            let (own, solved) = (moment.run.all_settings(), solution.all_settings());
            let dials = solved.dials.iter().filter(|(dial, value)| own.dials.get(*dial) != Some(value));
            let faults = solved.assume.iter().filter(|(fault, held)| own.assume.get(*fault) != Some(held));
            let dials = dials.map(|(dial, value)| Msg::Dial(dial.clone(), *value));
            for msg in dials.chain(faults.map(|(fault, held)| Msg::Assume(fault.clone(), *held))) {
                model.update(msg);
            }
            for action in crate::by_hand::solve(&mut model) {
                let (Act::Drop(wanted) | Act::Delay(wanted, _)) = action.act else { continue };
                for (size, width) in SIZES {
                    let arrows = staged(&model, size).picture.arrows;
                    if !arrows.iter().any(|arrow| model.trace().message_ref(arrow.message, 0) == wanted) {
                        failed.push(format!("{name}, {width}: the message {wanted} is not drawn"));
                    }
                }
                model.update(network_msg(&action.act).expect("a drop or a delay"));
            }
            super::pictures::wait(&mut model);
            if model.guide().phase != Phase::Answered {
                failed.push(format!("{name}: its solution does not solve it"));
            }
        }
    }
    report(&failed);
}
