//! The geometric check finds what is broken on purpose, and its list only shrinks.

use std::collections::BTreeSet;

use lightcone::analysis::Causality;
use lightcone::base::MessageId;
use lightcone::diagram::shape::{Anchor, Drawing, Figure, Font, Point, Shape, Style};
use lightcone::diagram::{Hit, Index, Source, Tone, View, space_time};
use lightcone::formats::notation;
use lightcone::scenes::lesson::syllabus;

use crate::players::flaws::{Flaw, flaws, unsaid};
use crate::players::known_flaws::{differences, listed};
use crate::players::pictures::is_of_path;

/// The lines of `tests/golden/flaws.txt`. Lower it when the list shrinks, and never raise it.
const MAX_LISTED: usize = 36;

const INK: Style = Style::fill(Tone::Ink);

fn kinds(drawing: &Drawing) -> Vec<Flaw> {
    flaws(drawing).into_iter().map(|found| found.0).collect()
}

#[test]
fn a_text_an_opaque_area_or_a_visible_line_on_a_text_is_found() {
    let word = |x| {
        let (text, anchor) = ("word".to_owned(), Anchor::Start);
        (Shape::Text { at: Point::new(x, 20.0), text, anchor, font: Font::Bold }, INK)
    };
    let dot = |style| (Shape::Circle { at: Point::new(20.0, 16.0), radius: 4.0 }, style);
    let line = || (Shape::Line(Point::new(20.0, 0.0), Point::new(20.0, 40.0)), Style::line(Tone::Ink, 1.0));
    let ground = || (Shape::Rect { at: Point::new(5.0, 5.0), width: 50.0, height: 20.0, round: 0.0 }, INK);
    for (shapes, wanted) in [
        (vec![word(10.0), word(30.0)], Some(Flaw::Covered)),
        (vec![word(10.0), word(60.0)], None),
        (vec![word(10.0), dot(INK)], Some(Flaw::Covered)),
        (vec![word(10.0), dot(INK.faint(0.3))], None),
        (vec![dot(INK), word(10.0)], None),
        (vec![word(90.0)], Some(Flaw::Outside)),
        (vec![line(), word(10.0)], Some(Flaw::StruckThrough)),
        (vec![line(), ground(), word(10.0)], None),
        (vec![ground(), word(10.0), line()], Some(Flaw::StruckThrough)),
    ] {
        let layer = |(shape, style)| vec![Figure::new("name", "", Tone::Ink).with(shape, style)];
        let layers = shapes.into_iter().map(layer).collect();
        let drawing = Drawing { width: 100.0, height: 40.0, layers, ..Drawing::default() };
        assert_eq!(kinds(&drawing), Vec::from_iter(wanted), "{drawing:?}");
    }
}

#[test]
fn a_chip_that_is_moved_or_removed_is_found() {
    let figure = notation::read("lanes a, b\na -> b: ping\nb -> a: pong").expect("a figure");
    let (mut index, view) = (Index::new(), View::new(900.0, 400.0));
    index.follow(&figure.trace, view.axis);
    let causality = Causality::of(&figure.trace);
    let picture = space_time(&Source::new(&figure.trace, &index, &causality), &view);
    let (ping, pong) = (&picture.arrows[0], &picture.arrows[1]);
    let named = [(Hit::Message(MessageId(0), 0), "ping".to_owned())];
    assert_eq!((kinds(&picture.draw()), unsaid(&picture.draw(), &named)), (Vec::new(), Vec::new()));
    let chip = picture.labels.iter().position(|label| label.text == "ping").expect("its chip");
    for (middle, wanted) in [
        (pong.from.toward(pong.to, 0.2), Flaw::OnOtherArrow),
        (ping.to.toward(ping.from, 0.02), Flaw::HidesHead),
        (ping.from, Flaw::HidesEvent),
        (Point::new(ping.from.x + 30.0, ping.to.y + 40.0), Flaw::Astray),
        (Point::new(895.0, 200.0), Flaw::Outside),
    ] {
        let mut broken = picture.clone();
        broken.labels[chip].at = Point::new(middle.x, middle.y + 4.5);
        assert!(kinds(&broken.draw()).contains(&wanted), "{wanted:?}: {:?}", flaws(&broken.draw()));
    }
    let mut bare = picture.draw();
    bare.layers.iter_mut().for_each(|layer| layer.retain(|figure| figure.class != "chip"));
    assert_eq!(unsaid(&bare, &named).len(), 1);
}

#[test]
fn a_new_flaw_fails_and_rewriting_only_removes() {
    let lines = |all: &[&str]| Vec::from_iter(all.iter().map(|it| (*it).to_owned()));
    let found = BTreeSet::from_iter(lines(&["a/kept", "a/new"]));
    let mut listed = lines(&["a/kept", "a/gone", "b/other"]);
    assert_eq!(differences(&mut listed, "a", &found, false).len(), 2);
    assert_eq!(differences(&mut listed, "a", &found, true), ["new flaw: a/new"]);
    assert_eq!(listed, ["a/kept", "b/other"]);
}

#[test]
fn the_list_of_flaws_does_not_grow_and_has_none_of_the_path() {
    let listed = listed();
    assert!(listed.len() <= MAX_LISTED, "{} lines of {MAX_LISTED}: mend the picture instead", listed.len());
    for line in &listed {
        let scope = line.split('/').next().unwrap_or_default();
        assert!(
            syllabus::find(scope).is_some() && !is_of_path(scope),
            "only a lesson off the path may have {line}"
        );
    }
}
