//! An order's diagram: every message is there with its label, and its cones agree with the run's causality.

use lightcone::analysis::Causality;
use lightcone::app::play::{PlayMsg, Playground};
use lightcone::base::Duration;
use lightcone::diagram::exchange::{End, Exchange, Viewport};
use lightcone::diagram::shape::Shape;
use lightcone::scenes::shop::{Defence, Flip};

use super::{LATENCY, RETRY, flipped};

pub const DESK: Viewport = Viewport { size: (830.0, 480.0), is_vertical: false, can_scroll: true };
const STRIP: Viewport = Viewport { size: (830.0, 170.0), is_vertical: false, can_scroll: false };
const PHONE: Viewport = Viewport { size: (374.0, 420.0), is_vertical: true, can_scroll: true };

/// Opens each settled order of a run with these flips.
fn for_each_order(flips: &[Flip], mut check: impl FnMut(&Playground)) {
    let mut play = flipped(flips);
    play.update(PlayMsg::Tick(Duration::secs(70)));
    let settled: Vec<u32> =
        play.ledger().orders().iter().filter(|order| order.is_settled).map(|order| order.number).collect();
    assert!(settled.len() > 15);
    for number in settled {
        play.update(PlayMsg::Open(number));
        check(&play);
    }
}

#[test]
fn every_message_loss_and_note_has_a_label_that_covers_no_other() {
    let faults: Vec<Flip> = (0..8).map(|fault| Flip::Fault(fault, true)).collect();
    let defences = Defence::ALL.map(|defence| Flip::Defence(defence, true));
    let singles = faults.iter().flat_map(|&fault| [vec![fault], vec![fault, RETRY]]);
    for flips in singles.chain([[&faults[..], &defences].concat()]) {
        for_each_order(&flips, |play| {
            let (order, exchange) = (play.open_order().unwrap(), play.lanes().unwrap());
            let losses =
                exchange.messages.iter().filter(|message| matches!(message.end, End::Lost(..))).count();
            let wanted =
                order.messages.len() + losses + order.marks.len() + usize::from(order.took.is_some());
            for viewport in [DESK, PHONE] {
                let drawing = exchange.diagram(viewport).drawing;
                let corners = |(shape, _): &(Shape, _)| match *shape {
                    Shape::Rect { at, width, height, .. } => Some([at.x, at.y, at.x + width, at.y + height]),
                    _ => None,
                };
                let boxes: Vec<[f64; 4]> = drawing.shapes().filter_map(corners).collect();
                assert_eq!(boxes.len(), wanted, "order {} of {flips:?} in {viewport:?}", order.number);
                for (place, one) in boxes.iter().enumerate() {
                    assert!(
                        one[0] >= 0.0 && one[1] >= 0.0 && one[2] <= drawing.width && one[3] <= drawing.height
                    );
                    let is_apart = |other: &[f64; 4]| {
                        (0..2).any(|axis| one[axis] > other[axis + 2] || other[axis] > one[axis + 2])
                    };
                    assert!(boxes[..place].iter().all(is_apart));
                }
            }
        });
    }
}

#[test]
fn no_chip_in_the_strip_stands_on_a_neighbouring_arrow() {
    let mut play = flipped(&[]);
    let axis = play.lanes().unwrap().axis;
    play.update(PlayMsg::Open(3));
    let exchange = Exchange { axis, ..play.lanes().unwrap() };
    for size in [(830.0, 190.0), (830.0, 150.0), (600.0, 150.0), (1_200.0, 240.0)] {
        let diagram = exchange.diagram(Viewport { size, ..STRIP });
        let mut chips = 0;
        for (shape, _) in diagram.drawing.shapes() {
            let Shape::Text { at, text, .. } = shape else { continue };
            let is_near = |x: f64| (x - at.x).abs() < 12.0;
            if ["check", "ok", "charge", "paid"].contains(&text.as_str()) {
                let is_own = |name: &str| name.contains(&format!("sends “{text}”"));
                let mut sends =
                    diagram.targets.iter().filter(|dot| dot.2.contains("sends") && !dot.2.contains("goods"));
                assert!(sends.all(|dot| is_own(&dot.2) || !is_near(dot.1.x)), "{text} in {size:?}");
                chips += 1;
            }
        }
        assert!(chips >= if size.0 > 800.0 { 4 } else { 2 }, "{chips} in {size:?}");
    }
}

#[test]
fn an_open_order_that_is_given_up_needs_no_scrolling_on_a_desk() {
    let mut given_up = 0;
    for_each_order(&[Flip::Fault(0, true)], |play| {
        given_up += usize::from(play.open_order().unwrap().took.is_none());
        assert!(play.lanes().unwrap().diagram(DESK).drawing.width <= DESK.size.0);
    });
    assert!(given_up > 5);
}

#[test]
fn orders_share_one_time_scale() {
    let (narrow, batch) = (Flip::Fault(2, true), Flip::Defence(Defence::Batch, true));
    let mut scales = [Vec::new(), Vec::new(), Vec::new()];
    for flips in [&[LATENCY][..], &[LATENCY, batch], &[narrow], &[narrow, batch], &[batch]] {
        for_each_order(flips, |play| {
            let Some(took) = play.open_order().unwrap().took.filter(|took| *took < Duration::secs(3)) else {
                return;
            };
            for (viewport, scales) in [STRIP, DESK, PHONE].into_iter().zip(&mut scales) {
                let dots = play.lanes().unwrap().diagram(viewport).targets;
                // Ann's first and last event.
                scales.push(dots[0].1.distance(dots[dots.len() - 1].1) / took.0 as f64);
            }
        });
    }
    for scales in scales {
        assert!(scales.len() > 100);
        let odd = scales.iter().map(|scale| scale / scales[0]).find(|ratio| (ratio - 1.0).abs() > 0.01);
        assert_eq!(odd, None);
    }
}

#[test]
fn cones_hold_only_true_causes_and_all_of_them_for_an_order_that_ran_alone() {
    let mut concurrent = 0;
    for_each_order(&[LATENCY, Flip::Fault(3, true), RETRY], |play| {
        let (exchange, causality) = (play.lanes().unwrap(), Causality::of(play.round().engine().trace()));
        let ran_alone = play.open_order().unwrap().number < 7;
        assert_eq!(
            exchange.future(exchange.events[0].id).len(),
            exchange.events.len(),
            "an attack has a cause too"
        );
        for (place, apex) in exchange.events.iter().enumerate() {
            let future = exchange.future(apex.id);
            for later in &exchange.events[place + 1..] {
                let (is_drawn, is_true) = (future.contains(&later), causality.before(apex.id, later.id));
                assert!(is_drawn == is_true || is_true && !ran_alone);
                concurrent += usize::from(!is_true);
            }
            assert!(
                exchange
                    .past(apex.id)
                    .iter()
                    .all(|cause| cause.id == apex.id || causality.before(cause.id, apex.id))
            );
        }
    });
    assert!(concurrent > 0);
}
