//! Keeps tap targets from moving while they are pressed and briefly after a tap, in all pictures of a run.
//!
//! Playback is suspended while a pointer is pressed on the picture. A tap that would rewind the run is marked
//! immediately, but applied only after a short delay without further taps.

use std::cell::Cell;
use std::time::Duration;

use lightcone_app::{Msg, NetworkMsg, drag, tap_loses};
use lightcone_diagram::shape::Point;
use lightcone_engine::sim::MessageRef;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlInputElement, KeyboardEvent, MouseEvent, PointerEvent};

use crate::kit::el::el;
use crate::kit::prelude::*;
use crate::kit::{dom, double_tap, press};
use crate::session::page::Page;

/// How long to wait for another tap before the pending taps are applied.
const TAP_DELAY: Duration = Duration::from_millis(900);

/// The maximum distance at which two taps count as hitting the same spot, in pixels.
const SAME_SPOT_RADIUS: f64 = 20.0;

/// The CSS selector for the pictures' containers.
const PICTURES: &str = ".stage-sky";

/// The CSS selectors of the elements whose height is frozen while a pointer is pressed.
const HELD: [&str; 4] =
    [".is-above", ".is-below .miss", ".guided-stage", ".guided .stage-sky > .stage-caption"];

/// The pending and recent taps on messages in the picture.
#[derive(Default)]
pub(crate) struct Gesture {
    /// The messages whose taps have not been applied yet, each with its marker element.
    taps: Vec<(MessageRef, Element)>,
    /// A counter that increases whenever the tap delay restarts, so that only the latest timer takes effect.
    moment: u32,
    /// The position of the last tap on each message, relative to the picture's container.
    spots: Vec<(MessageRef, Point)>,
    /// The lesson id and step index in which the tap positions were recorded.
    step: (&'static str, usize),
}

/// Returns whether playback must be suspended, because a pointer is pressed or taps are pending.
pub(crate) fn is_held(page: Page) -> bool {
    page.press.is_down() || has_taps(page)
}

/// Handles a tap on a message by dropping the message, or by restoring it if it was dropped.
pub(crate) fn tap(page: Page, name: MessageRef, event: &MouseEvent) {
    let toggle = move || page.send(Msg::Network(NetworkMsg::Toggle(name)));
    let Some((picture, at)) = pointer_position(event) else { return toggle() };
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
    restart_tap_timer(page);
}

/// Handles a tap on an empty spot. If an earlier tap there dropped a message, this restores the message,
/// whose label may have moved in the meantime. Returns whether there was such a message.
pub(crate) fn tap_again(page: Page, event: &MouseEvent) -> bool {
    let Some((_, at)) = pointer_position(event) else { return false };
    let is_lost = |name| page.read(|model| tap_loses(model) && model.is_dropped(name));
    let name = page.gesture.with_value(|gesture| {
        let spot =
            gesture.spots.iter().rfind(|spot| spot.1.distance(at) <= SAME_SPOT_RADIUS && is_lost(spot.0));
        spot.filter(|_| gesture.step == step(page)).map(|spot| spot.0)
    });
    name.map(|name| tap(page, name, event)).is_some()
}

/// Applies the pending taps. This must happen before any other change to the model.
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

fn restart_tap_timer(page: Page) {
    page.gesture.update_value(|gesture| gesture.moment = gesture.moment.wrapping_add(1));
    let own = page.gesture.with_value(|gesture| gesture.moment);
    let end = move || {
        if page.gesture.try_with_value(|it| it.moment == own) == Some(true) && !page.press.is_down() {
            send_taps(page);
        }
    };
    set_timeout(end, TAP_DELAY);
}

fn step(page: Page) -> (&'static str, usize) {
    page.read(|model| (model.lesson_id(), model.guide().step))
}

/// Returns the picture's container and the pointer's position in it. Returns `None` for a click made by
/// keyboard.
fn pointer_position(event: &MouseEvent) -> Option<(Element, Point)> {
    let picture =
        press::picture_of(event, PICTURES).filter(|_| event.type_() != "click" || event.detail() != 0)?;
    let (x, y) = dom::point_in(&picture, event);
    Some((picture, Point::new(x, y)))
}

/// Installs the pointer listeners, which last for the lifetime of the page.
pub(crate) fn watch(page: Page) {
    hold_height_while_pressed();
    watch_drags(page);
    separate_undo_steps(page);
    end_double_clicks_at_exercises(page);
    page.press.watch(PICTURES, move || {
        if has_taps(page) {
            restart_tap_timer(page);
        }
    });
}

/// Starts a new undo step at each press of a pointer or key. Holding an arrow key on a slider is one drag.
fn separate_undo_steps(page: Page) {
    dom::listen_first(&window(), "pointerdown", move |_: PointerEvent| page.end_drag());
    dom::listen_first(&window(), "keydown", move |key: KeyboardEvent| {
        if !key.repeat() {
            page.end_drag();
        }
    });
}

/// Suppresses the second click of a double click that opened, switched or left an exercise. It could skip the
/// next exercise too, or answer the first question of the final test.
fn end_double_clicks_at_exercises(page: Page) {
    let previous = Cell::new(None);
    dom::listen_first::<MouseEvent>(&window(), "click", move |click| {
        let open = page.writing.with_untracked(|open| open.as_ref().map(|(id, _)| id.clone()));
        if previous.replace(open.clone()) != open && double_tap::is_second(&click) {
            click.prevent_default();
            click.stop_propagation();
        }
    });
}

/// Freezes the height of the texts around the picture while a pointer is pressed. A drag changes those texts,
/// which must not shift the picture or a slider under the finger.
fn hold_height_while_pressed() {
    // The drop-down list of a `select` may swallow the `pointerup` event.
    for name in ["pointerdown", "pointerup", "pointercancel", "keydown", "change"] {
        dom::listen::<Event>(&window(), name, move |_| {
            let is_held = name == "pointerdown";
            let parts = HELD.iter().filter_map(|selector| document().query_selector(selector).ok()?);
            // Measure all elements before changing any, so that the page is laid out only once.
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

/// Installs listeners that tell the model when a drag begins and ends, before the dragged element receives
/// the event.
fn watch_drags(page: Page) {
    let set = move |is_dragging| {
        if page.read(|model| drag::differs(model, is_dragging)) {
            page.change(|model| drag::set(model, is_dragging));
        }
    };
    // A slider jumps to the pointer on the press, so its drag begins immediately.
    dom::listen_first(&window(), "pointerdown", move |event: PointerEvent| {
        set(event.target().is_some_and(|it| it.has_type::<HtmlInputElement>()));
    });
    // The pointer may move by a pixel during another tap, which must not flush the pending taps.
    dom::listen_first(&window(), "pointermove", move |event: PointerEvent| {
        set(event.buttons() != 0 && !has_taps(page));
    });
    // The drop-down list of a `select` may swallow the `pointerup` event.
    for name in ["pointerup", "pointercancel", "keydown", "change"] {
        dom::listen_first::<Event>(&window(), name, move |_| set(false));
    }
}
