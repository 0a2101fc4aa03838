//! One rule for all pictures of a run: a target stays where it is while it is held, and for a moment after a tap.
//!
//! Playback stands while a pointer is pressed on the picture. A tap that would rewind the run is marked at once, and sent when
//! the moment has passed without a further one.

use std::cell::Cell;
use std::time::Duration;

use lightcone_app::{Msg, NetworkMsg, beats, drag, tap_loses};
use lightcone_diagram::shape::Point;
use lightcone_engine::sim::MessageRef;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlInputElement, MouseEvent, PointerEvent};

use crate::kit::el::el;
use crate::kit::prelude::*;
use crate::kit::{dom, double_tap, press};
use crate::session::page::Page;

/// How long the picture waits for a further tap.
const MOMENT: Duration = Duration::from_millis(900);

/// How near to an earlier tap another one is on the same spot, in pixels.
const SPOT: f64 = 20.0;

/// The boxes of the pictures.
const PICTURES: &str = ".stage-sky";

/// What keeps its height while a pointer is pressed.
const HELD: [&str; 4] =
    [".is-above", ".is-below .miss", ".guided-stage", ".guided .stage-sky > .stage-caption"];

/// The taps on the picture.
#[derive(Default)]
pub(crate) struct Gesture {
    /// The tapped messages that are not sent yet, with their marks.
    taps: Vec<(MessageRef, Element)>,
    /// Counts the moments, so that only the timer of the last one acts.
    moment: u32,
    /// Where each message was tapped last, in the picture's box.
    spots: Vec<(MessageRef, Point)>,
    /// The lesson and step of these spots.
    step: (&'static str, usize),
}

/// Whether playback has to stand.
pub(crate) fn is_held(page: Page) -> bool {
    page.press.is_down() || has_taps(page)
}

/// Loses a message that was tapped, or brings it back.
pub(crate) fn tap(page: Page, name: MessageRef, event: &MouseEvent) {
    let toggle = move || page.send(Msg::Network(NetworkMsg::Toggle(name)));
    let Some((picture, at)) = place(event) else { return toggle() };
    let step = step(page);
    page.gesture.update_value(|gesture| {
        let is_same_step = std::mem::replace(&mut gesture.step, step) == step;
        gesture.spots.retain(|spot| is_same_step && spot.0 != name);
        gesture.spots.push((name, at));
    });
    if !page.read(drag::tap_rewinds) {
        return toggle();
    }
    let is_dropped = page.read(|model| model.is_dropped(name));
    page.gesture.update_value(|gesture| {
        if let Some(nth) = gesture.taps.iter().position(|tap| tap.0 == name) {
            return gesture.taps.remove(nth).1.remove();
        }
        let mark = el("span").class(if is_dropped { "tap-mark restores" } else { "tap-mark" });
        let mark = mark.attr("aria-hidden", "true").raw().clone();
        dom::set_style(&mark, "--x", &format!("{}px", at.x));
        dom::set_style(&mark, "--y", &format!("{}px", at.y));
        let _ = picture.append_child(&mark);
        gesture.taps.push((name, mark));
    });
    begin_moment(page);
}

/// A tap on no message: brings back the one that was lost on this spot, whose label may have moved. Says whether there is one.
pub(crate) fn tap_again(page: Page, event: &MouseEvent) -> bool {
    let Some((_, at)) = place(event) else { return false };
    let is_lost = |name| page.read(|model| tap_loses(model) && model.is_dropped(name));
    let name = page.gesture.with_value(|gesture| {
        let spot = gesture.spots.iter().rfind(|spot| spot.1.distance(at) <= SPOT && is_lost(spot.0));
        spot.filter(|_| gesture.step == step(page)).map(|spot| spot.0)
    });
    name.map(|name| tap(page, name, event)).is_some()
}

/// Sends the taps that wait. They come before any other change.
pub(crate) fn send_taps(page: Page) {
    let taps = page.gesture.try_update_value(|gesture| std::mem::take(&mut gesture.taps));
    for (name, mark) in taps.unwrap_or_default() {
        mark.remove();
        page.send(Msg::Network(NetworkMsg::Toggle(name)));
    }
}

fn has_taps(page: Page) -> bool {
    page.gesture.with_value(|gesture| !gesture.taps.is_empty())
}

fn begin_moment(page: Page) {
    page.gesture.update_value(|gesture| gesture.moment = gesture.moment.wrapping_add(1));
    let own = page.gesture.with_value(|gesture| gesture.moment);
    let end = move || {
        if page.gesture.try_with_value(|it| it.moment == own) == Some(true) && !page.press.is_down() {
            send_taps(page);
        }
    };
    set_timeout(end, MOMENT);
}

fn step(page: Page) -> (&'static str, usize) {
    page.read(|model| (model.lesson_id(), model.guide().step))
}

/// The picture's box and the pointer's place in it. A click by key has none.
fn place(event: &MouseEvent) -> Option<(Element, Point)> {
    let picture =
        press::picture_of(event, PICTURES).filter(|_| event.type_() != "click" || event.detail() != 0)?;
    let (x, y) = dom::point_in(&picture, event);
    Some((picture, Point::new(x, y)))
}

/// Follows the pointer for the life of the page.
pub(crate) fn watch(page: Page) {
    hold_height_while_pressed();
    watch_drags(page);
    end_double_clicks_with_the_beats(page);
    page.press.watch(PICTURES, move || {
        if has_taps(page) {
            begin_moment(page);
        }
    });
}

/// The second click of a double click on the last beat would hit whatever the step has in that place.
fn end_double_clicks_with_the_beats(page: Page) {
    let began_on_beat = Cell::new(false);
    dom::listen_first::<MouseEvent>(&window(), "click", move |click| {
        let is_on_beat = page.read(|model| beats::view(model).is_some());
        if !double_tap::is_repeat(&click) {
            began_on_beat.set(is_on_beat);
        } else if began_on_beat.get() && !is_on_beat {
            click.prevent_default();
            click.stop_propagation();
        }
    });
}

/// A drag changes the texts around the picture, which must not move it or a slider under the finger.
fn hold_height_while_pressed() {
    // The list of a `select` may swallow the pointer's release.
    for name in ["pointerdown", "pointerup", "pointercancel", "keydown", "change"] {
        dom::listen::<Event>(&window(), name, move |_| {
            let is_held = name == "pointerdown";
            let parts = HELD.iter().filter_map(|selector| document().query_selector(selector).ok()?);
            // All are measured before one is changed, so that the page is laid out once.
            let height = |part: &Element| is_held.then(|| part.get_bounding_client_rect().height());
            for (height, part) in Vec::from_iter(parts.map(|part| (height(&part), part))) {
                if let Some(height) = height {
                    dom::set_style(&part, "--held", &format!("{height}px"));
                }
                let _ = part.class_list().toggle_with_force("is-held", is_held);
            }
        });
    }
}

/// Tells the model when a drag begins and ends, before the dragged element hears of it.
fn watch_drags(page: Page) {
    let set = move |is_dragging| {
        if page.read(|model| drag::differs(model, is_dragging)) {
            page.change(|model| drag::set(model, is_dragging));
        }
    };
    // A slider jumps to the pointer at once.
    dom::listen_first(&window(), "pointerdown", move |event: PointerEvent| {
        set(event.target().is_some_and(|it| it.has_type::<HtmlInputElement>()));
    });
    // A further tap may slip by a pixel, which must not send the earlier ones.
    dom::listen_first(&window(), "pointermove", move |event: PointerEvent| {
        set(event.buttons() != 0 && !has_taps(page));
    });
    // The list of a `select` may swallow the pointer's release.
    for name in ["pointerup", "pointercancel", "keydown", "change"] {
        dom::listen_first::<Event>(&window(), name, move |_| set(false));
    }
}
