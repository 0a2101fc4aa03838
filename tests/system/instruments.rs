//! What holds for every instrument, on the page's own path to the picture. Each one's own laws are in its module.

mod clocks;
mod cluster;
mod cut;
mod history;
mod logs;
mod queue;
mod roles;
mod rounds;
mod stamps;
mod votes;
mod waits;

use lightcone::app::instrument::{InstrumentMsg, message};
use lightcone::app::picture::PictureCache;
use lightcone::app::{LessonMsg, Model, Msg};
use lightcone::diagram::instruments::{Effect, Instrument, Rect};
use lightcone::diagram::shape::{Drawing, Shape};
use lightcone::scenes;

use crate::lessons::pictures::{answered, learner, wait};

/// The stage on a page of 1,440 pixels, and on one of 390.
pub const DESKTOP: (f64, f64) = (1_036.0, 720.0);
pub const PHONE: (f64, f64) = (378.0, 460.0);

/// A learner who has just opened a step.
pub fn asked(lesson: &str, step: &str) -> Model {
    let mut model = learner(lesson);
    model.update(Msg::Guide(LessonMsg::Step(place(lesson, step))));
    wait(&mut model);
    model
}

/// A learner who has answered a step, or reached its goal.
pub fn solved(lesson: &str, step: &str) -> Model {
    let (mut model, place) = (learner(lesson), place(lesson, step));
    answered(&mut model, place, &crate::course::lesson(lesson).lesson.steps[place]);
    model
}

fn place(lesson: &str, step: &str) -> usize {
    let lesson = crate::course::lesson(lesson);
    lesson.ids.place(step).expect("the step exists")
}

/// The model's instrument on a stage of this size, of which the strip of lanes takes its share.
pub fn shown(model: &Model, (width, height): (f64, f64)) -> Instrument {
    let draw = |height| {
        PictureCache::default().instrument(model, (width, height)).expect("an instrument").expect("it fits")
    };
    draw(height * (1.0 - draw(height).strip))
}

/// The texts of a class of figures with their boxes; all texts for an empty class.
pub fn texts(drawing: &Drawing, class: &str) -> Vec<(String, Rect)> {
    let figures = drawing.layers.iter().flatten().filter(|it| class.is_empty() || it.class == class);
    let text = |(shape, _): &(Shape, _)| match shape {
        Shape::Text { at, text, anchor, font } => {
            let (width, height) = (font.width(text), 0.72 * font.size());
            Some((text.clone(), Rect::new(anchor.start(at.x, width), at.y - height, width, height)))
        }
        _ => None,
    };
    figures.flat_map(|figure| &figure.shapes).filter_map(text).collect()
}

/// What is wrong with the model's instrument at either size.
pub fn faults(model: &Model) -> Vec<String> {
    let mut faults = Vec::new();
    for size in [DESKTOP, PHONE] {
        let Instrument { drawing, handles, targets, twin, strip } = shown(model, size);
        let mut check =
            |holds: bool, fault: String| faults.extend((!holds).then(|| format!("{} px: {fault}", size.0)));
        check((0.0..=0.5).contains(&strip), format!("the strip takes {strip}"));
        check(
            !drawing.title.is_empty() && !drawing.description.is_empty(),
            "no title or description".to_owned(),
        );
        check(twin.rows.iter().all(|row| row.len() == twin.head.len()), "the twin is ragged".to_owned());
        check(!twin.head.is_empty(), "no twin".to_owned());
        let is_inside = |it: Rect| {
            it.x >= -1.0
                && it.y >= -1.0
                && it.right() <= drawing.width + 1.0
                && it.bottom() <= drawing.height + 1.0
        };
        for (text, area) in texts(&drawing, "") {
            check(is_inside(area), format!("{text:?} leaves the picture"));
        }
        for (nth, handle) in handles.iter().enumerate() {
            let (name, (low, high)) = (&handle.name, handle.range());
            check(is_inside(handle.area) && !name.is_empty(), format!("the handle {name:?} is out of reach"));
            check((low..=high).contains(&handle.value), format!("{name:?} is off its track"));
            check(
                handles[..nth].iter().all(|other| other.effect != handle.effect),
                format!("{name:?} is there twice"),
            );
        }
        for (nth, target) in targets.iter().enumerate() {
            check(!target.name.is_empty(), format!("{:?} has no name", target.action));
            check(
                targets[..nth].iter().all(|it| it.action != target.action),
                format!("{:?} is there twice", target.name),
            );
        }
    }
    faults
}

#[test]
fn every_step_s_instrument_fits_the_stage_when_asked_and_when_answered() {
    let (mut found, mut count) = (Vec::new(), 0);
    for (_, lesson) in crate::lessons::staged_lessons() {
        let mut model = learner(lesson.id);
        for (place, step) in lesson.lesson.steps.iter().enumerate() {
            if lesson.staging[place].instrument.is_none() {
                continue;
            }
            count += 1;
            let name = |fault| format!("{}/{}: {fault}", lesson.id, lesson.ids.all()[place]);
            model.update(Msg::Guide(LessonMsg::Step(place)));
            wait(&mut model);
            if model.instrument().is_some() {
                found.extend(faults(&model).into_iter().map(name));
            }
            answered(&mut model, place, step);
            found.extend(faults(&model).into_iter().map(name));
        }
    }
    assert!(count > 0 && found.is_empty(), "{count} steps: {found:#?}");
}

/// The Lab on each scene's own run, once for each instrument that it offers at the end.
fn labs() -> impl Iterator<Item = (String, Model)> {
    scenes::ALL.iter().flat_map(|scene| {
        let at_end = move || {
            let mut model = Model::new(scene);
            model.update(Msg::ToEnd);
            wait(&mut model);
            model
        };
        at_end().offered_instruments().into_iter().map(move |spec| {
            let mut model = at_end();
            model.update(Msg::Instrument(InstrumentMsg::Show(Some(spec.kind))));
            (format!("{} {}", scene.id, spec.kind.id()), model)
        })
    })
}

#[test]
fn an_instrument_of_the_lab_is_the_same_after_going_back_and_its_handles_set_what_they_show() {
    let mut count = 0;
    for (name, mut model) in labs() {
        count += 1;
        assert_eq!(faults(&model), [""; 0], "{name}");
        let middle = model.position().turn / 2;
        let mut forward = Model::new(model.scene());
        forward.update(Msg::Seek(middle));
        wait(&mut forward);
        model.update(Msg::Seek(middle));
        forward.update(Msg::Instrument(InstrumentMsg::Show(model.instrument().map(|it| it.kind))));
        if forward.instrument().is_some() {
            assert_eq!(shown(&model, DESKTOP).twin, shown(&forward, DESKTOP).twin, "{name}");
        }
        model.update(Msg::Seek(0));
        assert_eq!(faults(&model), [""; 0], "{name} at the start");
        model.update(Msg::ToEnd);
        wait(&mut model);
        let Some(handle) = shown(&model, DESKTOP).handles.into_iter().next() else { continue };
        let value = [handle.stepped(1), handle.stepped(-1)].into_iter().find(|it| *it != handle.value);
        let (Some(value), before) = (value, lightcone::app::save(&model)) else { continue };
        model.update(message(&handle.effect, value));
        wait(&mut model);
        let moved = shown(&model, DESKTOP).handles.into_iter().find(|it| it.effect == handle.effect);
        assert_eq!(moved.map(|it| it.value), Some(value), "{name}: {}", handle.name);
        assert_eq!(
            lightcone::app::save(&model) == before,
            matches!(handle.effect, Effect::View(_)),
            "{name}: {}",
            handle.name
        );
    }
    assert!(count > 0);
}

#[test]
fn an_open_step_keeps_back_what_its_answer_shows() {
    let has =
        |model: &Model, part| texts(&shown(model, DESKTOP).drawing, "").iter().any(|it| it.0.contains(part));
    for (lesson, step, part) in
        [("audit", "noon", "= 260"), ("audit", "marker", "= 300"), ("timeouts", "tune", "fast enough")]
    {
        assert!(!has(&asked(lesson, step), part), "{lesson}/{step}");
        assert!(has(&solved(lesson, step), part), "{lesson}/{step}");
    }
    let queue = asked("telemetry", "stale-requests");
    let abandoned = shown(&queue, DESKTOP).twin.rows.iter().filter(|row| row[3] == "nobody waits").count();
    assert_eq!((abandoned, has(&queue, "wasted")), (21, false));
}
