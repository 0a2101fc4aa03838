//! Checks each step's picture as the page lays it out: the key event is visible, and nothing covers or
//! contradicts it.

use lightcone_app::picture::PictureKind;
use lightcone_app::{LessonMsg, Model, Msg, NetworkMsg, Selection, screen};
use lightcone_course::lesson::Step;
use lightcone_diagram::shape::Point;
use lightcone_diagram::{Axis, Band, Label, Picture, Theme, Tone, svg};
use lightcone_engine::base::{Duration, EventId};
use lightcone_engine::sim::Trace;

use super::truth::false_arrivals;
use super::walk::{Sight, Stop};
use crate::golden;
use crate::players::flaws::{Flaw, Found, flaws};
use crate::players::learner::show_lanes;
pub use crate::players::learner::{answered, learner, wait};
pub use crate::players::pictures::staged;
use crate::players::pictures::{SIZES, shown};
use crate::seeds::is_extended;

/// Returns the picture that the page draws for the current step at `size`. Time runs downwards on narrow
/// screens.
fn painted(model: &Model, size: (f64, f64)) -> Picture {
    staged(model, size).picture
}

/// Returns a label's bounding box in screen coordinates, as `[left, right, top, bottom]`.
fn box_of(picture: &Picture, label: &Label) -> [f64; 4] {
    let (width, size, at) =
        (label.font.width(&label.text), label.font.size(), picture.frame.turned(label.at));
    let left = label.anchor.start(at.x, width);
    [left, left + width, at.y - 0.7 * size, at.y]
}

/// Returns the bounding box of a rectangular area on or between lanes (a band). The result is in screen
/// coordinates, as `[left, right, top, bottom]`.
fn box_of_band(picture: &Picture, band: &Band) -> [f64; 4] {
    let far = Point { x: band.at.x + band.width, y: band.at.y + band.height };
    let [near, far] = [band.at, far].map(|corner| picture.frame.turned(corner));
    [near.x, far.x, near.y, far.y]
}

/// Width and height of the picture on the smallest phones, in the picture's own pixels.
const NARROW: (f64, f64) = (292.0, 330.0);

/// Reports layout errors: events or rectangular areas (bands) outside the picture, failure callouts without a
/// label, and labels that cover `point`, the lesson step's key event.
fn misplaced(picture: &Picture, point: Option<EventId>) -> Vec<String> {
    let (width, height) = match picture.frame.is_vertical {
        true => (picture.frame.height, picture.frame.width),
        false => (picture.frame.width, picture.frame.height),
    };
    let mut wrong = Vec::new();
    for label in &picture.labels {
        let [left, right, top, bottom] = box_of(picture, label);
        for dot in picture.dots.iter().filter(|dot| Some(dot.event) == point) {
            let at = picture.frame.turned(dot.at);
            if (left..right).contains(&at.x) && (top..bottom).contains(&at.y) {
                wrong.push(format!("{:?} covers {}", label.text, dot.name));
            }
        }
    }
    for dot in &picture.dots {
        let at = picture.frame.turned(dot.at);
        if !(0.0..=width).contains(&at.x) || !(0.0..=height).contains(&at.y) {
            wrong.push(format!("{} stands outside", dot.name));
        }
    }
    for band in &picture.bands {
        let [left, right, top, bottom] = box_of_band(picture, band);
        if left < 0.0 || right > width || top < 0.0 || bottom > height {
            wrong.push(format!("the band {:?} reaches out of the picture", band.name));
        }
    }
    for breach in &picture.breaches {
        if !picture.labels.iter().any(|label| breach.name.starts_with(label.text.trim_end_matches('…'))) {
            wrong.push(format!("{:?} is not said", breach.name));
        }
    }
    wrong
}

/// Reports events that are drawn out of order on a true-time axis.
fn misordered_events(picture: &Picture, trace: &Trace) -> Vec<String> {
    let mut wrong = Vec::new();
    // The dots are in trace order, so they are sorted by true time.
    for pair in picture.dots.windows(2).filter(|_| picture.frame.axis == Axis::TrueTime) {
        let (one, next) = (&pair[0], &pair[1]);
        if trace.at(one.event).cmp(&trace.at(next.event)) != one.at.x.total_cmp(&next.at.x) {
            wrong.push(format!("{} and {} stand in the wrong order", one.name, next.name));
        }
    }
    wrong
}

/// Opens `lesson` at the step `id`, and returns the model and that step.
fn at_step(lesson: &str, id: &str) -> (Model, Step) {
    let mut model = learner(lesson);
    model.dispatch(Msg::Guide(LessonMsg::Step(crate::course::step_index(lesson, id))));
    let step = model.guide().present().expect("a step").clone();
    (model, step)
}

#[test]
fn event_is_highlighted_only_in_the_unmodified_run_of_an_answered_question() {
    let (mut model, step) = at_step("thruster", "keys");
    let is_ringed = |model: &Model| model.broken().iter().any(|it| it.says == "no second burn");
    model.dispatch(Msg::Step);
    assert!(!is_ringed(&model), "it gives the answer away");
    answered(&mut model, crate::course::step_index("thruster", "keys"), &step);
    assert!(is_ringed(&model));
    model.dispatch(Msg::Dial("thruster.remedy".to_owned(), 0));
    assert!(!model.is_moving() && model.broken().iter().any(|it| it.says == "one command, two burns"));
    assert!(!is_ringed(&model), "without keys it does burn again");
}

#[test]
#[ignore = "slow"]
fn each_fallacy_has_its_own_label_and_colour() {
    for (size, name) in SIZES {
        let (mut model, step) = at_step("frozen/fallacies", "pay-twice");
        let (before, mut words) = (painted(&model, size).labels, Vec::new());
        for (id, _) in step.run.expect("a run").controls.flips {
            model.dispatch(Msg::Assume(id.to_owned(), false));
            let tone = Tone::of_fault(&model.engine().setup().faults, id);
            let is_own = |it: &Label| {
                it.tone == tone && !words.contains(&it.text) && before.iter().all(|old| old.text != it.text)
            };
            let own: Vec<Label> = painted(&model, size).labels.into_iter().filter(is_own).collect();
            assert!(!own.is_empty(), "{name}: {id}");
            words.extend(own.into_iter().map(|label| label.text));
            model.dispatch(Msg::Assume(id.to_owned(), true));
            assert_eq!(painted(&model, size).labels, before, "{id} is flipped back");
        }
    }
}

#[test]
#[ignore = "slow"]
fn failure_label_is_visible_for_every_fault_combination_that_solves_the_exercise() {
    for nth in ["pay-twice", "break-again"] {
        let (mut model, step) = at_step("frozen/fallacies", nth);
        let flips = step.run.expect("a run").controls.flips;
        show_lanes(&mut model);
        let (mut broken, mut solved) = (0_u32, 0);
        // Visit the switch combinations in reflected binary order, so that each needs only one flip.
        for switch in (1..1_u32 << flips.len()).map(u32::trailing_zeros) {
            if solved > 10 && !is_extended() {
                break;
            }
            broken ^= 1 << switch;
            model.dispatch(Msg::Assume(flips[switch as usize].0.to_owned(), broken >> switch & 1 == 0));
            let Some(event) = model.guide().decides else { continue };
            solved += 1;
            for (size, name) in SIZES {
                let picture = painted(&model, size);
                let callout = picture.breaches.iter().find(|it| it.event == event);
                let is_said =
                    callout.is_some_and(|it| picture.labels.iter().any(|label| label.text == it.name));
                assert!(is_said, "fallacies/{nth}, {name}, switches {broken:08b} from the right");
            }
        }
        assert!(solved > 10, "fallacies/{nth}: {solved}");
    }
}

/// Writes each picture as an SVG file for manual review, if `LIGHTCONE_PICTURES` is set to a folder.
pub fn write_svgs_for_review(sight: &Sight<'_>) {
    let Ok(folder) = std::env::var("LIGHTCONE_PICTURES") else { return };
    let when = if sight.stop == Stop::Asked { 'a' } else { 'b' };
    for (size, (_, name)) in SIZES.into_iter().enumerate() {
        let file = format!("{folder}/{name}-{}-{}{when}.svg", sight.at.lesson.topic.id, sight.at.index + 1);
        let drawing = sight.layout(size).stage.picture.draw();
        std::fs::write(file, svg::write(&drawing, Theme::Dark)).expect("the folder is there");
    }
}

pub fn key_event_of_each_step_is_visible(sight: &Sight<'_>) -> Vec<String> {
    let (model, shown) = (sight.model, sight.at.run());
    let selected = match model.view.selection {
        Selection::Event(event) => Some(event),
        _ => None,
    };
    // A chart illustrates a claim about the whole run, so no single event on a lane decides it.
    let point = selected.or_else(|| model.guide().decides.filter(|_| shown.picture.chart.is_none()));
    let mut failed = sight.at_each_size(|layout| {
        let (stage, picture, mut wrong) = (&layout.stage, &layout.stage.picture, Vec::new());
        let mut says = |what: &str| wrong.push(what.to_owned());
        misplaced(picture, point).iter().for_each(|what| says(what));
        // A callout may cover other events, but never one that the step highlights.
        let pointed = |what: &String| {
            let mut dots = picture.dots.iter().filter(|dot| {
                Some(dot.event) == point || picture.breaches.iter().any(|it| it.event == dot.event)
            });
            dots.any(|dot| {
                what.starts_with(&format!("event “{}”", dot.name.split(';').next().unwrap_or_default()))
            })
        };
        let under_callout = |what: &String| {
            let is_mark = what.starts_with("event") || what.starts_with("block");
            is_mark && picture.breaches.iter().any(|it| what.ends_with(&format!("covered by “{}”", it.name)))
        };
        golden::hidden(layout.drawing())
            .iter()
            .filter(|it| pointed(it) || !under_callout(it))
            .for_each(|what| says(what));
        // The lanes of all other steps are already checked against the list of known flaws.
        if matches!(PictureKind::of(model), PictureKind::Instrument | PictureKind::Chart) {
            let is_gross = |it: &&Found| matches!(it.0, Flaw::Covered | Flaw::Outside | Flaw::Astray);
            flaws(layout.drawing()).iter().filter(is_gross).for_each(|it| says(&it.to_string()));
        }
        false_arrivals(model, picture).iter().for_each(|what| says(what));
        misordered_events(picture, model.trace()).iter().for_each(|what| says(what));
        for (pick, words) in &shown.picture.rings {
            let dot = picture.dots.iter().find(|dot| Some(dot.event) == pick.find(model.trace()));
            if !dot.is_some_and(|dot| {
                picture.breaches.iter().any(|it| (it.event, &it.name) == (dot.event, words))
            }) {
                says(&format!("the ring {words:?} can't be seen"));
            }
        }
        let dot = picture.dots.iter().find(|dot| Some(dot.event) == point);
        // On a phone, the key event may be merged with simultaneous events into one mark that shows their
        // count.
        let is_in_pile = picture.blocks.iter().any(|block| {
            point.is_some_and(|point| {
                (block.first..=block.last).contains(&point) && model.trace().node(point) == block.node
            })
        });
        if let Some(point) = point
            && dot.is_none()
            && !(is_in_pile && layout.size != SIZES[0].0)
        {
            let trace = model.trace();
            says(&format!("{} at {} can't be seen", trace.label(point), trace.name(trace.node(point))));
        }
        let picks = model.guide().picture().filter(|it| !it.is_world).map_or(&[][..], |it| &it.cards);
        for (id, rows) in picks {
            let card = stage.cards.iter().find(|card| model.name(card.view.node) == id);
            if card.is_none_or(|card| card.rows().len() < rows.len()) {
                says(&format!("the card of {id} lacks a row that the step picks"));
            }
        }
        if stage.cards.len() != picture.lanes.len() {
            says("a lane has no card");
        }
        wrong
    });
    if let Some(chart) = screen::charted(model) {
        for (width, height) in [(720.0, 290.0), (290.0, 250.0)] {
            let chart = chart.chart(width, height);
            let room = chart.field.1.y - chart.field.0.y;
            if room < 0.4 * height {
                failed.push(format!("{room} of {height} pixels are left for the lines"));
            }
        }
    }
    // Even the narrowest page must show all of the step's lanes, with space for their marks.
    let narrow = sight.lay_out(NARROW).stage.picture;
    if let Some(lane) = narrow.lanes.iter().find(|lane| lane.y > narrow.frame.height - 12.0) {
        failed.push(format!("{} is out of sight on a phone", lane.text));
    }
    failed
}

pub fn no_question_is_asked_over_an_empty_picture(sight: &Sight<'_>) -> Vec<String> {
    if sight.at.step.text.choices.is_empty() {
        return Vec::new();
    }
    let (model, picture) = (sight.model, sight.lay_out(NARROW).stage.picture);
    let mut wrong = false_arrivals(model, &picture);
    let has_no_event = picture.dots.is_empty() && picture.blocks.is_empty();
    // An instrument may show state from before the visible time window.
    let is_empty =
        has_no_event && model.instrument().is_none_or(|_| shown(model, NARROW).text_table.rows.is_empty());
    if is_empty && screen::charted(model).is_none() {
        wrong.push(
            "no event is in sight; ask later with `asked at:`, or show a run with `before:`".to_owned(),
        );
    }
    wrong
}

#[test]
fn tap_drops_a_message_and_a_second_tap_restores_it() {
    let (mut model, _) = at_step("released/fallacies", "break");
    let (trace, before) = (model.trace(), model.trace().hash());
    let goods =
        trace.message_ids().find(|&it| trace.sent(it).is_some_and(|sent| trace.label(sent) == "goods 2"));
    let name = trace.message_ref(goods.expect("it was sent"), 0);
    let ann = |model: &Model| model.staging().cards[0].says();
    assert_eq!(ann(&model), "Ann, customer. has: 1, 2, 3, 4.");

    model.dispatch(Msg::Network(NetworkMsg::Toggle(name)));
    assert_eq!(ann(&model), "Ann, customer. has: 1, 3, 4.");
    let caption = screen::caption(&model);
    assert!(caption.is_failure && caption.text == "Ann gets no goods.", "{caption:?}");
    assert_eq!(model.ghost().map(|(trace, _)| trace.hash()), Some(before));

    model.dispatch(Msg::Network(NetworkMsg::Toggle(name)));
    assert_eq!(model.trace().hash(), before);

    // A second drag replaces the previous delay instead of adding to it.
    let arrival = |model: &Model| {
        model
            .trace()
            .events()
            .filter(|&it| model.trace().label(it) == "has 2")
            .map(|it| model.trace().at(it))
            .next()
    };
    let due = arrival(&model).expect("it arrives");
    for millis in [300, 100] {
        model.dispatch(Msg::Network(NetworkMsg::Delay(name, Duration::millis(millis))));
        assert_eq!(arrival(&model), Some(due + Duration::millis(millis)));
    }
}

#[test]
fn time_axis_is_stretched_around_messages_unless_true_scale_is_on() {
    use lightcone_app::{PageMsg, Panel};
    let (mut model, step) = at_step("released/thruster", "retry");
    answered(&mut model, crate::course::step_index("released/thruster", "retry"), &step);
    let share = |model: &Model| {
        let picture = painted(model, SIZES[0].0);
        let x = |at: f64| picture.frame.x(at * 1e9);
        (x(1.1) - x(1.0)) / (picture.frame.right - picture.frame.left)
    };
    assert!(share(&model) > 0.12, "{}", share(&model));
    model.dispatch(Msg::Page(PageMsg::Toggle(Panel::TrueScale)));
    let shown = model.shown_now().0 as f64 / 1e9 - 0.8;
    assert!((share(&model) - 0.1 / shown).abs() < 1e-9, "100 ms of the time from 0.8 s to the present");
}
