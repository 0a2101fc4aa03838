//! The spotlight, on the page's own path to the picture.

use std::collections::BTreeSet;

use lightcone::app::picture::PictureCache;
use lightcone::app::{LessonMsg, Model, Msg};
use lightcone::base::{EventId, MessageId};
use lightcone::diagram::{Hit, Label, Spotlight, Stage};
use lightcone::sim::{EventKind, Trace};

use super::pictures::{SIZES, answered, learner};
use super::{lessons, report};

pub fn lit(cache: &mut PictureCache, model: &Model, (width, height): (f64, f64)) -> (Stage, Spotlight) {
    let stage = cache.stage(model, &model.lesson_view((width, height), width < height), 0.0);
    (stage, cache.spotlight().expect("a step has a spotlight").clone())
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

pub fn broken_laws(model: &Model, (stage, light): &(Stage, Spotlight)) -> Vec<String> {
    let (picture, trace, mut wrong) = (&stage.picture, model.trace(), Vec::new());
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
fn each_step_lights_its_triggers_and_labels_what_it_names() {
    let mut failed = Vec::new();
    for (topic, lesson) in lessons() {
        let (mut model, mut cache) = (learner(topic.id), PictureCache::default());
        for (place, step) in lesson.steps.iter().enumerate().filter(|(_, step)| step.moment.is_some()) {
            let mut check = |model: &Model, when: &str| {
                for (size, name) in SIZES {
                    let wrong = broken_laws(model, &lit(&mut cache, model, size));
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
fn a_loss_lights_its_own_order_and_a_hairline_is_labelled_when_pointed_at() {
    let model = super::captions::with_text(
        "# Own\n\nscene: fallacies\n\n## Look\n\n```run\nset: drop send \"goods 2\" at shop\nwindow: 0 s to 9 s\nuntil: the end\n```\n",
    );
    let (trace, mut cache) = (model.trace(), PictureCache::default());
    let label = |message| trace.label(trace.sent(message).expect("a send"));
    let find = |text: &str| trace.message_ids().find(|&message| label(message) == text).expect("it was sent");
    let (stage, light) = lit(&mut cache, &model, SIZES[0].0);
    assert!(
        ["buy 2", "charge 2", "paid 2", "goods 2"].iter().all(|text| light.messages.contains(&find(text)))
    );
    let unlit = trace.message_ids().find(|message| !light.messages.contains(message)).expect("a bystander");
    let is_said = |stage: &Stage| stage.picture.labels.iter().any(|chip| chip.text == label(unlit));
    assert!(!is_said(&stage));
    cache.point_at(Some(unlit), None);
    assert!(is_said(&lit(&mut cache, &model, SIZES[0].0).0));
}
