//! Tests that strokes produce events at the expected positions.

use lightcone_engine::sim::MessageState;
use lightcone_formats::notation::{self, Figure, INSTANT};
use lightcone_words::say;

use super::*;
use crate::sketch::{link, read_link};

const EMPTY: &str = "lanes alice, bob, carol\n";

/// A figure source that uses the notation's optional and lenient syntax.
const TYPED: &str = "Title: typed\nLanes: alice bob carol\n// a remark\n- alice -> bob: issue #7 # a remark\r\n\
    Wait 3 # idle\nbob: waves & carol @10:00\nalice -> bob +2 & carol -> bob +2\n";

const WIDE: Viewport =
    Viewport { size: (1000.0, 700.0), is_vertical: false, first: Some(0), clock: None, chosen: (None, None) };
const TALL: Viewport = Viewport { size: (370.0, 520.0), is_vertical: true, ..WIDE };

const fn spot(lane: usize, instant: u32) -> Spot {
    Spot { lane, instant }
}

fn read(text: &str) -> Figure {
    notation::read(text).unwrap_or_else(|why| panic!("{text}: {why:?}"))
}

fn pin(stroke: Stroke, text: &str) -> Result<String, &'static str> {
    stroke.pin(text, &read(text).trace)
}

/// Returns the lane, time and label of each event.
fn events(text: &str) -> Vec<(usize, u64, String)> {
    let trace = read(text).trace;
    trace.events().map(|event| (trace.node(event).index(), trace.at(event).0, trace.label(event))).collect()
}

/// Generates strokes that cross each other, pass through events and land on occupied positions.
fn strokes() -> impl Iterator<Item = Stroke> {
    (0..40_u32).map(|nth| {
        let (lane, instant) = (nth as usize % 3, nth * 7 % 23);
        let to = spot((lane + 1 + nth as usize / 3 % 2) % 3, instant + nth % 5);
        match nth % 4 {
            0 => Stroke::Event(spot(lane, instant)),
            1 => Stroke::LostAt(spot(lane, instant), to),
            _ => Stroke::Message(spot(lane, instant), to),
        }
    })
}

#[test]
fn drawing_never_moves_or_renames_existing_events() {
    for start in [EMPTY, TYPED] {
        let mut text = start.to_owned();
        for stroke in strokes() {
            let (before, is_event) = (events(&text), matches!(stroke, Stroke::Event(_)));
            match pin(stroke, &text) {
                Ok(drawn) => text = drawn,
                Err(why) => {
                    assert!(is_event && why == say!("sketch.taken"), "{stroke:?}: {why}");
                    continue;
                }
            }
            let mut new = events(&text);
            new.retain(|event| !before.contains(event));
            let added = if matches!(stroke, Stroke::Message(..)) { 2 } else { 1 };
            assert_eq!((new.len(), events(&text).len()), (added, before.len() + added), "{stroke:?}: {text}");
            assert!(new.iter().all(|(_, at, _)| at % INSTANT == 0), "{stroke:?}: {text}");
        }
        assert_eq!(text.matches("pinned").count(), 1, "{text}");
        assert_eq!(text.matches(" # ").count(), start.matches(" # ").count(), "{text}");
    }
}

#[test]
fn drawn_events_stay_where_the_pointer_placed_them() {
    for viewport in [WIDE, TALL] {
        let empty = viewport.stage(&read(EMPTY)).picture;
        let point = |spot| place(&empty, &read(EMPTY).trace, spot).expect("a lane");
        let (mut text, mut wanted) = (EMPTY.to_owned(), Vec::new());
        // The second stroke passes through the first, and the third ends far outside the viewport.
        for (stroke, ends) in [
            (Stroke::Event(spot(1, 3)), vec![spot(1, 3)]),
            (Stroke::Message(spot(0, 1), spot(2, 5)), vec![spot(0, 1), spot(2, 5)]),
            (Stroke::Message(spot(2, 7), spot(0, 90)), vec![spot(2, 7)]),
            (Stroke::Message(spot(1, 6), spot(0, 6)), vec![spot(1, 6), spot(0, 6)]),
        ] {
            text = pin(stroke, &text).expect("it is drawn");
            wanted.extend(ends);
            let picture = viewport.stage(&read(&text)).picture;
            for &end in &wanted {
                let (x, y) = point(end);
                assert!(picture.dots.iter().any(|dot| (dot.at.x, dot.at.y) == (x, y)), "{end:?}: {text}");
                let (found, _, event) = at(&picture, x + 3.0, y - 3.0).expect("a lane");
                assert_eq!((found, event), (end, event_at(&read(&text).trace, end)));
            }
        }
        let more = viewport.stage(&read(&with_lane(&text, read(&text).trace.names()))).picture;
        assert_eq!((more.frame.left, more.frame.right), (empty.frame.left, empty.frame.right));
        assert_eq!(grid(&empty).len(), 3 * viewport.instants() as usize);
    }
}

#[test]
fn drag_that_ends_between_lanes_draws_a_lost_message() {
    for viewport in [WIDE, TALL] {
        let figure = read(EMPTY);
        let picture = viewport.stage(&figure).picture;
        // `across` is measured in lanes, starting from alice's.
        let drag = |from: usize, across: f64| {
            let (x, y) = place(&picture, &figure.trace, spot(0, 4)).expect("a lane");
            Stroke::dragged(&picture, spot(from, 1), x, y + across * picture.frame.gap).expect("a stroke")
        };
        for (from, across, to) in
            [(1, 0.5, 0), (1, 0.6, 0), (1, 0.4, 0), (1, 1.4, 2), (0, 1.4, 2), (2, 0.6, 0), (2, 1.6, 1)]
        {
            assert_eq!(drag(from, across), Stroke::LostAt(spot(from, 1), spot(to, 4)), "{from} to {across}");
        }
        for (from, across, to) in [(1, 0.1, 0), (1, -0.4, 0), (0, 2.4, 2)] {
            assert_eq!(drag(from, across), Stroke::Message(spot(from, 1), spot(to, 4)), "{from} to {across}");
        }
        let trace = read(&pin(drag(1, 0.5), EMPTY).expect("it is drawn")).trace;
        let lost = trace.message_ids().next().expect("a message");
        assert_eq!((trace.state(lost), trace.name(trace.receiver(lost))), (MessageState::Lost, "alice"));
        assert_eq!(trace.fate(lost)[0].at.0, 4 * INSTANT);
    }
}

#[test]
fn reply_drawn_from_a_receive_event_happens_after_the_request() {
    let asked = pin(Stroke::Message(spot(0, 0), spot(1, 2)), EMPTY).expect("it is drawn");
    let trace = read(&pin(Stroke::Message(spot(1, 2), spot(0, 5)), &asked).expect("it is drawn")).trace;
    let [ask, answer] = [spot(0, 0), spot(1, 3)].map(|spot| event_at(&trace, spot).expect("an event"));
    assert!(relation(&trace, answer, ask).contains("happened before"));
    let trace = read(&pin(Stroke::Event(spot(2, 4)), &asked).expect("it is drawn")).trace;
    assert!(relation(&trace, ask, event_at(&trace, spot(2, 4)).expect("an event")).contains("concurrent"));
}

#[test]
fn drawing_an_impossible_message_or_event_returns_an_error() {
    assert_eq!(pin(Stroke::Message(spot(0, 3), spot(1, 2)), EMPTY), Err(say!("sketch.not-back")));
    assert_eq!(pin(Stroke::Message(spot(0, 3), spot(0, 5)), EMPTY), Err(say!("sketch.two-lanes")));
    assert_eq!(pin(Stroke::Event(spot(0, 0)), "a does"), Err(say!("sketch.taken")));
}

#[test]
fn events_can_be_drawn_on_lanes_with_unusual_names() {
    for name in ["wait", "Title", "pinned", "1.", "ground station", "m1"] {
        let text = empty(&[name.to_owned(), "b".to_owned()]);
        let text = pin(Stroke::Event(spot(0, 0)), &text).expect("it is drawn");
        let text = pin(Stroke::Message(spot(1, 0), spot(0, 1)), &text).expect("it is drawn");
        assert_eq!(events(&text).iter().map(|event| event.0).collect::<Vec<_>>(), [0, 1, 0], "{text}");
    }
}

#[test]
fn new_lane_is_added_below_the_existing_lanes() {
    let names = |text: &str| read(text).trace.names().to_vec();
    for text in ["Lanes: alice bob\n", "title A\nlanes alice, bob # two\nalice -> bob\n", "alice -> bob\n"] {
        let three = with_lane(text, &names(text));
        assert_eq!(names(&three), ["alice", "bob", "carol"], "{three}");
        assert_eq!(names(&with_lane(&three, &names(&three))).len(), 4, "{three}");
    }
}

#[test]
fn figure_round_trips_through_a_link() {
    let text = empty(&["ann".to_owned(), "ben 2".to_owned()]);
    assert_eq!(text, "lanes ann, \"ben 2\"\n");
    assert_eq!(read_link(&link(&text)), Some(text));
    assert!(read_link("#v1:AAAA").is_none() && read_link("#figure=%%%").is_none());
}
