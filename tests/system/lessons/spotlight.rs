//! The spotlight and the budget of labels, on the page's own path to the picture.

use std::collections::BTreeSet;

use lightcone::app::picture::PictureCache;
use lightcone::app::{LessonMsg, Model, Msg, NetworkMsg};
use lightcone::base::{EventId, MessageId};
use lightcone::diagram::shape::{Font, Point};
use lightcone::diagram::{Hit, Label, Picture, Spotlight, Stage};
use lightcone::sim::{EventKind, Trace};

use super::pictures::{SIZES, answered, learner, wait};
use super::{lessons, report};

pub fn lit(cache: &mut PictureCache, model: &Model, (width, height): (f64, f64)) -> (Stage, Spotlight) {
    let stage = cache.stage(model, &model.lesson_view((width, height), width < height), 0.0);
    (stage, cache.spotlight().expect("a step has a spotlight").clone())
}

/// The boxed labels whose middles lie between the outer lanes.
fn between(picture: &Picture) -> Vec<&Label> {
    let lanes = picture.lanes.first().zip(picture.lanes.last()).map_or(0.0..=0.0, |(a, b)| a.y..=b.y);
    let is_between = |label: &&Label| {
        let at = picture.frame.turned(label.at);
        let middle = picture.frame.turned(Point::new(at.x, at.y - 0.35 * label.font.size()));
        matches!(label.font, Font::Tag | Font::Chip | Font::Reply | Font::Badge | Font::Alarm)
            && lanes.contains(&middle.y)
    };
    picture.labels.iter().filter(is_between).collect()
}

/// The messages that led to an event, turn by turn, as far back as a timer or an order.
fn triggers(trace: &Trace, mut event: EventId) -> Vec<MessageId> {
    let mut all = Vec::new();
    loop {
        let first = trace.turn_first(trace.turn_of(event));
        let is_handled = trace.kind(first) == EventKind::Receive
            && (first.0 + 1..=event.0).map(EventId).all(|it| trace.node(it) == trace.node(first))
            && (first.0..=event.0)
                .map(EventId)
                .all(|it| trace.kind(it).is_noticed() && trace.kind(it) != EventKind::Restart);
        let Some(sent) = trace.cause_elsewhere(first).filter(|_| is_handled) else { return all };
        all.extend(trace.message(first));
        event = sent;
    }
}

pub fn broken_laws(model: &Model, (stage, light): &(Stage, Spotlight), budget: usize) -> Vec<String> {
    let (picture, trace, mut wrong) = (&stage.picture, model.trace(), Vec::new());
    let labels = between(picture);
    if labels.len() > budget {
        wrong.push(format!(
            "{:?} stand between the lanes",
            labels.iter().map(|it| &it.text).collect::<Vec<_>>()
        ));
    }
    wrong.extend(
        picture.labels.iter().filter(|it| it.text.ends_with('…')).map(|it| format!("{:?} is cut", it.text)),
    );
    let drawing = stage.draw();
    let figures = || drawing.layers.iter().flatten();
    if figures().any(|figure| figure.kind == "pile" && figure.shapes.len() > 1) {
        wrong.push("a mark bears a count".to_owned());
    }
    let hairlines: BTreeSet<Option<Hit>> =
        figures().filter(|it| it.kind == "hairline").map(|it| it.hit).collect();
    for message in light.subjects.iter().flat_map(|&subject| triggers(trace, subject)) {
        if hairlines.contains(&Some(Hit::Message(message, 0))) {
            wrong.push(format!("the trigger {message:?} is a hairline"));
        }
    }
    for &message in &light.named_messages {
        let text = lightcone::diagram::words::carried(model.engine(), message);
        let is_drawn = picture.arrows.iter().any(|arrow| arrow.message == message);
        let is_it = |label: &Label| {
            label.text.starts_with(&text) || matches!(label.hit, Some(Hit::Message(own, _)) if own == message)
        };
        if is_drawn && !picture.labels.iter().any(is_it) {
            wrong.push(format!("{text:?} is named and has no label"));
        }
    }
    wrong
}

#[test]
fn each_step_lights_its_triggers_and_keeps_the_budget() {
    let mut failed = Vec::new();
    for (topic, lesson) in lessons() {
        let (mut model, mut cache) = (learner(topic.id), PictureCache::default());
        for (place, step) in lesson.steps.iter().enumerate().filter(|(_, step)| step.moment.is_some()) {
            let mut check = |model: &Model, when: &str| {
                for ((size, name), budget) in SIZES.into_iter().zip([8, 5]) {
                    let wrong = broken_laws(model, &lit(&mut cache, model, size), budget);
                    let id = model.guide().step_id();
                    failed.extend(
                        wrong.iter().map(|what| format!("{}/{id}, {when}, {name}: {what}", topic.id)),
                    );
                }
            };
            model.update(Msg::Guide(LessonMsg::Step(place)));
            check(&model, "asked");
            answered(&mut model, place, step);
            check(&model, "answered");
        }
    }
    report(&failed);
}

#[test]
fn an_open_question_is_lit_alike_without_its_facts_and_rings() {
    for (topic, staged) in super::staged_lessons() {
        let (mut bare, mut model, mut other) = (staged.clone(), learner(topic.id), learner(topic.id));
        for moment in bare.lesson.steps.iter_mut().filter_map(|step| step.moment.as_mut()) {
            moment.shows.clear();
            moment.look.rings.clear();
        }
        other.begin_lesson(bare, None);
        for (place, step) in staged.lesson.steps.iter().enumerate() {
            if step.moment.is_some() && !step.choices.is_empty() {
                let [with, without] = [&mut model, &mut other].map(|model| {
                    model.update(Msg::Guide(LessonMsg::Step(place)));
                    lit(&mut PictureCache::default(), model, SIZES[0].0).1
                });
                assert_eq!(with, without, "{}/{}", topic.id, model.guide().step_id());
            }
        }
    }
}

#[test]
fn a_retry_lights_its_first_try_and_the_lost_answer_and_a_hairline_is_labelled_when_pointed_at() {
    let (mut model, mut cache) = (learner("thruster"), PictureCache::default());
    model.update(Msg::Guide(LessonMsg::Step(crate::course::place("thruster", "key-window"))));
    let label = |model: &Model, message| model.trace().label(model.trace().sent(message).expect("a send"));
    let find = |model: &Model, text: &str| {
        model.trace().message_ids().find(|&it| label(model, it) == text).expect("it was sent")
    };
    model.update(Msg::Network(NetworkMsg::Toggle(model.trace().message_ref(find(&model, "done 1"), 0))));
    wait(&mut model);
    let (stage, light) = lit(&mut cache, &model, SIZES[0].0);
    let mut labels: Vec<String> = light.messages.iter().map(|&it| label(&model, it)).collect();
    labels.sort();
    assert_eq!(labels, ["burn 1", "burn 1", "burn 2", "burn 3", "done 1", "done 1"]);
    let is_said = |stage: &Stage| stage.picture.labels.iter().any(|label| label.text == "done 2");
    assert!(!is_said(&stage));
    cache.point_at(Some(find(&model, "done 2")), None);
    assert!(is_said(&lit(&mut cache, &model, SIZES[0].0).0));
}
