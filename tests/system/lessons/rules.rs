//! The rules of the picture, on every step: a question is framed, no cause is faded, and harm is marked where it lands.

use std::collections::BTreeMap;

use lightcone::app::{LessonMsg, Model, Msg, Panel, Phase, Selection, lesson_file, screen};
use lightcone::diagram::shape::Figure;
use lightcone::diagram::{ArrowKind, Hit, Stage, Tone};
use lightcone::scenes::lesson::{Fact, Measure};

use super::captions::{one_step, with_lines, with_text};
use super::pictures::{SIZES, answered, learner, staged, wait};
use super::{lessons, report};

fn figures(stage: &Stage) -> Vec<Figure> {
    stage.draw().layers.into_iter().flatten().collect()
}

fn has_lanes(model: &Model) -> bool {
    model.instrument().is_none() && screen::charted(model).is_none() && !model.page().is_open(Panel::World)
}

fn unframed(model: &Model, stage: &Stage) -> Option<String> {
    let staging = model.guide().staging().filter(|_| model.guide().asks())?;
    let wanted = staging.asked_events.len() + staging.asked_nodes.len();
    let drawn = figures(stage).iter().filter(|figure| figure.class == "asked").count();
    match model.guide().phase {
        Phase::Asked if wanted == 0 && model.picks().is_empty() => Some("add `about:`".to_owned()),
        Phase::Asked => (drawn != wanted).then(|| format!("{drawn} of {wanted} `about` lines are drawn")),
        _ => (drawn > 0).then(|| "the question's marks outlast it".to_owned()),
    }
}

/// The events of an answered step's facts and caption that are drawn grey.
fn faded(model: &Model, stage: &Stage) -> Vec<String> {
    let Some(moment) = model.present_moment().filter(|_| !model.is_asking() && !model.shows_search_result())
    else {
        return Vec::new();
    };
    let (trace, shown, figures) = (model.trace(), screen::caption(model).text, figures(stage));
    let caption = model
        .guide()
        .staging()
        .and_then(|staging| staging.captions.iter().find(|caption| caption.is_worded_as(&shown)));
    let mut events = Vec::new();
    for fact in moment.shows.iter().chain(caption.map_or(&[][..], |caption| caption.conditions())) {
        events.extend(fact.events(trace));
        if let Fact::Compare(Measure::Count(pick, None), ..) = fact {
            events.extend(
                stage.picture.dots.iter().map(|dot| dot.event).filter(|&event| pick.is_like(trace, event)),
            );
        }
    }
    let grey = figures.iter().filter(|figure| figure.kind == "hairline" || figure.class == "dimmed-event");
    let is_named = |figure: &&Figure| match figure.hit {
        Some(Hit::Event(event)) => events.contains(&event),
        Some(Hit::Message(message, _)) => events.iter().any(|&event| trace.message(event) == Some(message)),
        _ => false,
    };
    grey.filter(is_named).map(|figure| format!("{} is named and faded", figure.name)).collect()
}

fn miscaptioned(model: &Model) -> Option<String> {
    let (text, guide) = (screen::caption(model).text, model.guide());
    let is_written = guide.staging()?.captions.iter().any(|caption| caption.is_worded_as(&text));
    let is_told_otherwise = !model.broken().is_empty()
        || !screen::sentences(model).is_empty()
        || model.beat().is_some()
        || matches!(model.view.selection, Selection::Event(_));
    match text.is_empty() {
        true => (guide.asks() && guide.phase == Phase::Answered).then(|| "no `caption if` holds".to_owned()),
        false => (!is_written && !is_told_otherwise).then(|| format!("nobody wrote {text:?}")),
    }
}

/// A scene, a sender, a receiver and a chip's text.
type Thing = (&'static str, String, String, String);

/// The chips that count arrows, or that had another colour earlier in the lesson.
fn unsteady(model: &Model, stage: &Stage, colours: &mut BTreeMap<Thing, Tone>) -> Vec<String> {
    let (trace, mut wrong) = (model.trace(), Vec::new());
    for label in &stage.picture.labels {
        let (Some(Hit::Message(message, _)), Tone::Stage(_)) = (label.hit, label.tone) else { continue };
        let [from, to] =
            [trace.sender(message), trace.receiver(message)].map(|node| trace.name(node).to_owned());
        let thing = (model.scene().id, from, to, label.text.trim_end_matches(", again").to_owned());
        // An address has the colour of the host that it names.
        if *colours.entry(thing).or_insert(label.tone) != label.tone && label.text != "address" {
            wrong.push(format!("{:?} has changed its colour", label.text));
        }
        wrong.extend(label.text.contains('×').then(|| format!("{:?} stands on one arrow", label.text)));
    }
    wrong
}

#[test]
fn every_step_keeps_the_rules_of_the_picture() {
    let mut failed = Vec::new();
    for (topic, lesson) in lessons() {
        let (mut model, mut colours) = (learner(topic.id), BTreeMap::new());
        let mut check = |model: &Model| {
            let mut wrong = Vec::from_iter(miscaptioned(model));
            for (size, _) in SIZES.into_iter().filter(|_| has_lanes(model)) {
                let stage = staged(model, size);
                wrong.extend(unframed(model, &stage));
                wrong.extend(faded(model, &stage));
                wrong.extend(unsteady(model, &stage, &mut colours));
                wrong.extend(stage.picture.ghost.map(|_| "the run before is drawn".to_owned()));
            }
            wrong.sort();
            wrong.dedup();
            let guide = model.guide();
            failed.extend(
                wrong
                    .iter()
                    .map(|what| format!("{}/{}, {:?}: {what}", topic.id, guide.step_id(), guide.phase)),
            );
        };
        for (place, step) in lesson.steps.iter().enumerate().filter(|(_, step)| step.moment.is_some()) {
            model.update(Msg::Guide(LessonMsg::Step(place)));
            wait(&mut model);
            check(&model);
            answered(&mut model, place, step);
            check(&model);
        }
    }
    report(&failed);
}

#[test]
fn a_send_runs_on_to_a_question_mark_only_while_it_is_under_way() {
    for (asked, kind, says) in
        [("send at G", "open", "next at Vega"), ("receive at S", "ring", "is about Kourou")]
    {
        let text = one_step(&format!("asked at: {asked}\nabout: send at G\nuntil: the end"));
        let stage = staged(&with_text(&text.replace("Text.", "- No\n- **Yes**")), SIZES[0].0);
        let marks = figures(&stage).into_iter().filter(|figure| figure.class == "asked");
        assert_eq!(marks.map(|figure| figure.kind).collect::<Vec<_>>(), [kind]);
        assert!(stage.picture.description.contains(says), "{}", stage.picture.description);
    }
}

#[test]
fn missing_goods_are_marked_on_the_customer_and_not_before_their_loss() {
    let model = with_text(
        "# Own\n\nscene: fallacies\n\n## Look\n\n```run\nset: drop send \"goods 2\" at shop\nuntil: the end\n```\n",
    );
    for (size, _) in SIZES {
        let picture = staged(&model, size).picture;
        let loss = picture.arrows.iter().find(|arrow| arrow.kind == ArrowKind::Lost).expect("the goods");
        let ann = picture.lanes.iter().find(|lane| lane.text == "Ann").expect("her lane");
        let burst = picture.breaches[0].at;
        assert!(burst.y == ann.y && burst.x >= loss.to.x, "{burst:?}, {loss:?}");
    }
}

#[test]
fn a_steps_harm_replaces_the_scenes_and_the_linter_finds_what_cannot_be_marked() {
    let model = with_lines("until: the end\nharm: misled = decide at G");
    let marks = model.broken();
    let [mark] = &marks[..] else { panic!("{marks:?}") };
    assert_eq!((model.name(model.trace().node(mark.event)), mark.is_failure()), ("G", true));
    for (line, says) in [
        ("harm: down = crash at S", "has no such event"),
        ("about: receive at S\nasked at: send at G", "has not happened when the step asks"),
        ("about: Vgea", "there is no node"),
    ] {
        let report = lesson_file::lint("own.md", &one_step(&format!("until: the end\n{line}")));
        let found: Vec<_> =
            report.problems.iter().map(|problem| (problem.line, problem.text.contains(says))).collect();
        assert_eq!(found, [(12, true)], "{line}: {report}");
    }
}
