//! Every picture can be read: nothing is painted over a text, and no message rests on a node that it only passes.
//!
//! `LIGHTCONE_PICTURES=folder` writes each picture that these laws look at.

use std::borrow::Cow;
use std::collections::BTreeMap;

use lightcone::app::beats::BeatMsg;
use lightcone::app::{LessonMsg, Model, Msg, Panel, screen};
use lightcone::base::Duration;
use lightcone::diagram::instruments::Rect;
use lightcone::diagram::shape::{Drawing, Figure, Point, Shape, Style};
use lightcone::diagram::{ArrowKind, Hit, Theme, svg};
use lightcone::sim::Act;

use super::walk::Sight;
use crate::players::pictures::{SIZES, shown, sizes};

/// By so many pixels two boxes may overlap, since widths of texts are estimates from above.
const SLACK: f64 = 1.0;
/// The side of the square round an arrow's tip by which it is grabbed, in pixels.
const HEAD: f64 = 12.0;

/// The most labels of a picture on a screen: texts with a word, which ticks and the cells of a log or a vector are not.
const MAX_LABELS: usize = 40;

/// What the page paints at the size with this place in [`SIZES`].
pub fn painted<'s>(sight: &'s Sight<'_>, place: usize) -> Cow<'s, Drawing> {
    let (model, size) = (sight.model, sizes(sight.model)[place].0);
    match (sight.instrument(size), screen::charted(model)) {
        (Some(drawing), _) => Cow::Owned(drawing),
        (_, Some(chart)) => {
            Cow::Owned(chart.chart(size.0, size.1).draw_in_lesson(screen::is_chart_asked(model)))
        }
        _ if model.page().is_open(Panel::World) => Cow::Owned(model.world(&model.world_view(size)).draw()),
        _ => Cow::Borrowed(sight.layout(place).drawing()),
    }
}

pub fn figures(drawing: &Drawing) -> impl Iterator<Item = &Figure> {
    drawing.layers.iter().flatten()
}

/// The box of a text's letters, or of an opaque area.
pub fn ink((shape, style): &(Shape, Style)) -> Option<Rect> {
    match shape {
        Shape::Text { at, text, anchor, font } => {
            let below = if text.contains(['g', 'j', 'p', 'q', 'y']) { 0.21 * font.size() } else { 0.0 };
            let (width, above) = (font.width(text), 0.72 * font.size());
            let area = Rect::new(anchor.start(at.x, width), at.y - above, width, above + below);
            (!text.trim().is_empty()).then_some(area)
        }
        _ if style.fill.is_none() || style.opacity <= 0.5 => None,
        Shape::Rect { at, width, height, .. } => Some(Rect::new(at.x, at.y, *width, *height)),
        Shape::Circle { at, radius } => Some(Rect::around(*at, (2.0 * radius, 2.0 * radius))),
        Shape::Path { points, .. } => {
            let corner = |pick: fn(f64, f64) -> f64| {
                points.iter().copied().reduce(|a, b| Point::new(pick(a.x, b.x), pick(a.y, b.y)))
            };
            let (low, high) = corner(f64::min).zip(corner(f64::max))?;
            Some(Rect::new(low.x, low.y, high.x - low.x, high.y - low.y))
        }
        Shape::Line(..) | Shape::Glow { .. } => None,
    }
}

/// Whether a shape with this box reaches into another box.
fn reaches(shape: &Shape, own: Rect, other: Rect) -> bool {
    let core = Rect::around(other.middle(), (other.width - 2.0 * SLACK, other.height - 2.0 * SLACK));
    let nearest = |at: Point| Point::new(at.x.clamp(core.x, core.right()), at.y.clamp(core.y, core.bottom()));
    own.overlaps(core)
        && match shape {
            Shape::Circle { at, radius } => at.distance(nearest(*at)) < *radius,
            Shape::Path { points, .. } => {
                let edges = points.iter().zip(points.iter().cycle().skip(1));
                let mut outline =
                    edges.flat_map(|(a, b)| (0..8).map(|nth| a.toward(*b, f64::from(nth) / 8.0)));
                let is_around = own.x < core.x && core.right() < own.right() && own.y < core.y;
                outline.any(|at| nearest(at) == at) || is_around && core.bottom() < own.bottom()
            }
            _ => true,
        }
}

/// The texts on which a later text or opaque area lies.
fn overprints(drawing: &Drawing) -> Vec<String> {
    let shapes = figures(drawing).flat_map(|figure| figure.shapes.iter().map(move |shape| (figure, shape)));
    let inked: Vec<_> = shapes.filter_map(|(figure, shape)| Some((figure, &shape.0, ink(shape)?))).collect();
    let name = |figure: &Figure, shape: &Shape| match shape {
        Shape::Text { text, .. } => format!("{} {text:?}", figure.class),
        _ => format!("a shape of {:?}", figure.class),
    };
    let mut found = Vec::new();
    for (place, &(figure, text, area)) in inked.iter().enumerate() {
        if matches!(text, Shape::Text { .. })
            && let Some((other, shape, _)) =
                inked[place + 1..].iter().find(|(_, shape, own)| reaches(shape, *own, area))
        {
            found.push(format!("{} covers {}", name(other, shape), name(figure, text)));
        }
    }
    found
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

pub fn no_text_is_overprinted_and_no_message_rests_on_a_node_that_it_passes(
    sight: &Sight<'_>,
) -> Vec<String> {
    let mut found = Vec::new();
    for (place, (_, size)) in SIZES.into_iter().enumerate() {
        let drawing = painted(sight, place);
        if let Ok(folder) = std::env::var("LIGHTCONE_PICTURES") {
            let (lesson, step) = (sight.at.lesson.topic.id, sight.at.id());
            let file = format!("{folder}/{lesson}-{step}-{}-{size}.svg", sight.name().replace(' ', ""));
            std::fs::write(file, svg::write(&drawing, Theme::Light)).expect("the folder is there");
        }
        let wrong = overprints(&drawing).into_iter().chain(strays(sight.model, &drawing));
        found.extend(wrong.map(|what| format!("{size}: {what}")));
        sight.at.lesson.count();
    }
    found
}

pub fn no_picture_is_buried_under_labels(sight: &Sight<'_>) -> Option<String> {
    let drawing = painted(sight, 0);
    let has_word = |text: &str| text.split(|it: char| !it.is_alphabetic()).any(|word| word.len() > 2);
    let shapes = figures(&drawing).flat_map(|figure| &figure.shapes);
    let labels = shapes.filter(|(it, _)| matches!(it, Shape::Text { text, .. } if has_word(text))).count();
    (labels > MAX_LABELS).then(|| format!("{labels} labels"))
}

/// Where an arrow is to be dragged, a chip that the text does not name lies on no head, and on two other arrows at most.
pub fn chips_keep_off_the_arrows_to_choose_from(sight: &Sight<'_>) -> Vec<String> {
    let is_dragged = sight.at.moment().solving_actions().iter().any(|it| matches!(it.act, Act::Delay(..)));
    if !is_dragged || sight.model.instrument().is_some() {
        return Vec::new();
    }
    sight.at.lesson.count();
    sight.at_each_size(|layout| {
        let (picture, mut found) = (&layout.stage.picture, Vec::new());
        for label in &picture.labels {
            let Some(Hit::Message(message, _)) = label.hit else { continue };
            let (at, extent) = (picture.frame.turned(label.at), label.font.extent(&label.text));
            let area = Rect::around(Point::new(at.x, at.y - 0.35 * label.font.size()), extent);
            let touches = |at, side| area.overlaps(Rect::around(picture.frame.turned(at), (side, side)));
            let crossed = picture.arrows.iter().filter(|it| {
                it.message != message
                    && (0..=20).any(|nth| touches(it.from.toward(it.to, f64::from(nth) / 20.0), 0.0))
            });
            let is_on_head =
                picture.arrows.iter().any(|it| it.kind == ArrowKind::Arrived && touches(it.to, HEAD));
            if (is_on_head || crossed.count() > 2) && !layout.spotlight().named_messages.contains(&message) {
                found.push(format!("{:?} covers arrows", label.text));
            }
        }
        found
    })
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

#[test]
fn a_text_or_an_opaque_area_on_a_text_is_found() {
    use lightcone::diagram::Tone;
    use lightcone::diagram::shape::{Anchor, Font};
    let ink = Style::fill(Tone::Ink);
    let word = |x| Shape::Text {
        at: Point::new(x, 20.0),
        text: "word".into(),
        anchor: Anchor::Start,
        font: Font::Bold,
    };
    let dot = || Shape::Circle { at: Point::new(20.0, 16.0), radius: 4.0 };
    for (shapes, count) in [
        ([(word(10.0), ink), (word(30.0), ink)], 1),
        ([(word(10.0), ink), (word(60.0), ink)], 0),
        ([(word(10.0), ink), (dot(), ink)], 1),
        ([(word(10.0), ink), (dot(), ink.faint(0.3))], 0),
        ([(dot(), ink), (word(10.0), ink)], 0),
    ] {
        let layers = vec![vec![Figure { shapes: shapes.into(), ..Figure::new("label", "", Tone::Ink) }]];
        let drawing = Drawing { layers, ..Drawing::default() };
        assert_eq!(overprints(&drawing).len(), count, "{drawing:?}");
    }
}
