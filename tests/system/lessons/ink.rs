//! Every picture can be read: it has no flaw but those listed, and no message rests on a node that it only passes.
//!
//! `LIGHTCONE_PICTURES=folder` writes each picture that these laws look at.

use std::collections::{BTreeMap, BTreeSet};

use lightcone::app::beats::BeatMsg;
use lightcone::app::picture::PictureKind;
use lightcone::app::{LessonMsg, Model, Msg};
use lightcone::base::Duration;
use lightcone::diagram::instruments::Rect;
use lightcone::diagram::shape::{Drawing, Point, Shape};
use lightcone::diagram::{Hit, Theme, svg};

use super::walk::{Sight, Stop, Walked};
use crate::players::flaws::{figures, flaws, ink, reaches, unsaid};
use crate::players::known_flaws;
use crate::players::pictures::{SIZES, named, shown};

/// The most labels of a picture on a screen: texts with a word, which ticks and the cells of a log or a vector are not.
const MAX_LABELS: usize = 40;

/// The flaws of a lesson's pictures so far, as lines of the list.
#[derive(Default)]
struct Flaws(BTreeSet<String>);

/// The law below judges them, once the lesson is walked.
pub fn the_flaws_of_each_picture_are_collected(sight: &Sight<'_>) {
    let (model, lesson, has_run) = (sight.model, sight.at.lesson, sight.at.step.moment.is_some());
    for (place, (_, size)) in SIZES.into_iter().enumerate() {
        let drawing = match PictureKind::of(model) {
            PictureKind::World if sight.stop == Stop::Lanes => sight.layout(place).drawing(),
            _ => sight.painted(place),
        };
        let address = format!("{}/{}, {}, {size}", lesson.topic.id, sight.at.id(), sight.name());
        if let Ok(folder) = std::env::var("LIGHTCONE_PICTURES") {
            let file = format!("{folder}/{}.svg", address.replace(' ', "").replace([',', '/'], "-"));
            std::fs::write(file, svg::write(drawing, Theme::Light)).expect("the folder is there");
        }
        let mut found = flaws(drawing);
        if has_run && figures(drawing).any(|figure| figure.class == "arrow" || figure.kind == "arrow") {
            found.extend(unsaid(drawing, &named(model, sight.layout(place).spotlight())));
        }
        lesson.recall(|Flaws(all)| all.extend(found.iter().map(|flaw| format!("{address}: {flaw}"))));
        lesson.count();
    }
}

pub fn the_flaws_of_a_lesson_are_those_listed(lesson: &Walked) -> Vec<String> {
    lesson.recall(|Flaws(all)| known_flaws::compare(lesson.topic.id, all))
}

/// The messages that lie on a node which neither sent them nor is to get them. A chip that names no message of the run
/// may touch any node, but not with its middle.
fn strays(model: &Model, drawing: &Drawing) -> Vec<String> {
    let (trace, mut found) = (model.trace(), Vec::new());
    for chip in figures(drawing).filter(|figure| matches!(figure.class, "chip" | "packet")) {
        let Some(area) = chip.shapes.iter().find_map(ink) else { continue };
        let is_end = |node| match chip.hit {
            Some(Hit::Message(message, _)) if message.index() < trace.message_ids().count() => {
                Some([trace.sender(message), trace.receiver(message)].contains(&node))
            }
            _ => None,
        };
        for figure in figures(drawing).filter(|figure| figure.class != "lane") {
            let Some(Hit::Node(node)) = figure.hit else { continue };
            let area = match is_end(node) {
                Some(true) => continue,
                Some(false) => area,
                None => Rect::around(area.middle(), (4.0, 4.0)),
            };
            if figure.shapes.iter().any(|shape| ink(shape).is_some_and(|own| reaches(&shape.0, own, area))) {
                found.push(format!("a message rests on {}", trace.shown_name(node)));
            }
        }
    }
    found
}

pub fn no_message_rests_on_a_node_that_it_passes(sight: &Sight<'_>) -> Vec<String> {
    let at_size = |(place, (_, size))| {
        strays(sight.model, sight.painted(place)).into_iter().map(move |what| format!("{size}: {what}"))
    };
    SIZES.into_iter().enumerate().flat_map(at_size).collect()
}

pub fn no_picture_is_buried_under_labels(sight: &Sight<'_>) -> Option<String> {
    let has_word = |text: &str| text.split(|it: char| !it.is_alphabetic()).any(|word| word.len() > 2);
    let shapes = figures(sight.painted(0)).flat_map(|figure| &figure.shapes);
    let labels = shapes.filter(|(it, _)| matches!(it, Shape::Text { text, .. } if has_word(text))).count();
    (labels > MAX_LABELS).then(|| format!("{labels} labels"))
}

#[test]
fn messages_between_participants_glide_round_the_coordinator() {
    for (size, name) in SIZES {
        let (mut model, mut moves) = (crate::instruments::asked("in-doubt", "trap"), 0);
        model.update(Msg::Guide(LessonMsg::Calm(false)));
        model.update(Msg::Guide(LessonMsg::Beat(BeatMsg::Go(2))));
        let mut before: BTreeMap<Option<Hit>, Point> = BTreeMap::new();
        while model.is_moving() {
            model.update(Msg::Tick { passed: Duration::millis(16), turns_most: 1_000 });
            let drawing = shown(&model, size).drawing;
            assert_eq!(strays(&model, &drawing), [""; 0], "{name}, at {}", model.shown_now());
            for chip in figures(&drawing).filter(|figure| figure.class == "chip") {
                let at = ink(&chip.shapes[0]).expect("its box").middle();
                let way = before.insert(chip.hit, at).map_or(0.0, |old| old.distance(at));
                assert!(way < size.0 / 40.0, "{name}: a jump of {way} px at {}", model.shown_now());
                moves += usize::from(way > 0.0);
            }
        }
        assert!(moves > 50, "{name}: {moves}");
    }
}
