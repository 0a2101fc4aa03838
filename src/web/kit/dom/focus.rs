//! Moves the focus, and scrolls an element into sight. In a frame the browser's own calls would also scroll the host page,
//! so `.clippy.toml` bans them everywhere else.

#![expect(clippy::disallowed_methods, reason = "the one place for these calls")]

use wasm_bindgen::JsCast;
use web_sys::{
    Element, FocusOptions, HtmlDialogElement, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition,
};

use super::{pixels, when_settled};
use crate::kit::frame::is_framed;
use crate::kit::prelude::*;

/// The attribute of what has the focus when its dialog opens. Browsers refuse `autofocus` in a frame of another site.
pub const FIRST_FOCUS: &str = "data-autofocus";

/// Gives an element the focus, and brings it into sight.
pub fn focus(element: &Element) {
    if is_framed() {
        focus_in_place(element);
        scroll_inside_frame(element, ScrollLogicalPosition::Nearest);
    } else {
        // An SVG element has the same method.
        let _ = element.unchecked_ref::<HtmlElement>().focus();
    }
}

/// Gives an element the focus, and scrolls nothing.
pub fn focus_in_place(element: &Element) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let around = std::iter::successors(element.parent_element(), |it| it.parent_element());
    let offset = |it: &Element| (it.scroll_left(), it.scroll_top());
    let before = Vec::from_iter(around.map(|it| (offset(&it), it)));
    let _ = element.unchecked_ref::<HtmlElement>().focus_with_options(&options);
    // Chrome on Android ignores the option. Only this document can be scrolled back.
    for ((left, top), outer) in before.iter().filter(|(was, it)| *was != offset(it)) {
        outer.scroll_to_with_x_and_y(f64::from(*left), f64::from(*top));
    }
}

/// Starts a new screen at its title, since the link that led there is gone. A frame takes no focus from its host page.
pub fn start_at(title: &Element) {
    let title = title.clone();
    when_settled(move || {
        if !is_framed() || document().has_focus() == Ok(true) {
            focus_in_place(&title);
        }
        window().scroll_to_with_x_and_y(0.0, 0.0);
    });
}

/// Opens a dialog, with the focus on its [`FIRST_FOCUS`] or else on its first control.
pub fn show_modal(dialog: &HtmlDialogElement) {
    // The browser finds nothing to focus in an inert dialog, and so scrolls nothing.
    dialog.set_inert(is_framed());
    let _ = dialog.show_modal();
    dialog.set_inert(false);
    let find = |selector: &str| dialog.query_selector(selector).ok().flatten();
    let control = || find(":is(button, input, select, textarea):enabled").filter(|_| is_framed());
    if let Some(first) = find(&format!("[{FIRST_FOCUS}]")).or_else(control) {
        focus(&first);
    }
}

/// Scrolls as little as it takes to bring an element into sight, once the page has settled.
pub fn reveal(element: Element) {
    when_settled(move || scroll_to(&element, ScrollLogicalPosition::Nearest));
}

/// Brings an element into sight, from its top, by scrolling only the ancestor that a selector names.
pub fn reveal_within(ancestor: &str, element: &Element) {
    if let Ok(Some(outer)) = element.closest(ancestor) {
        let (own, room) = (element.get_bounding_client_rect(), outer.get_bounding_client_rect());
        let (above, below) = (own.top() - room.top() - 4.0, own.bottom() - room.bottom() + 4.0);
        outer.scroll_by_with_x_and_y(0.0, below.max(0.0).min(above));
    }
}

/// Scrolls an element's content back to where it began.
pub fn scroll_to_origin(element: &Element) {
    element.scroll_to_with_x_and_y(0.0, 0.0);
}

/// Scrolls an element to the top of the window.
pub fn scroll_to_top(element: &Element) {
    scroll_to(element, ScrollLogicalPosition::Start);
}

fn scroll_to(element: &Element, block: ScrollLogicalPosition) {
    if is_framed() {
        return scroll_inside_frame(element, block);
    }
    let options = ScrollIntoViewOptions::new();
    options.set_block(block);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Does what `scrollIntoView` does, up to the edge of this document.
fn scroll_inside_frame(element: &Element, block: ScrollLogicalPosition) {
    let mut inner = element.clone();
    // What is fixed to the window does not move with its ancestors.
    while let Some(outer) = inner.parent_element().filter(|_| super::style(&inner, "position") != "fixed") {
        let (own, room) = (element.get_bounding_client_rect(), outer.get_bounding_client_rect());
        let (left, top) =
            if outer.parent_element().is_some() { (room.left(), room.top()) } else { (0.0, 0.0) };
        let gap = |side: &str| {
            pixels(element, &format!("scroll-margin-{side}"))
                + pixels(&outer, &format!("scroll-padding-{side}"))
        };
        let x = nearest(
            own.left() - gap("left") - left,
            own.right() + gap("right") - left - f64::from(outer.client_width()),
        );
        let above = own.top() - gap("top") - top;
        let below = own.bottom() + gap("bottom") - top - f64::from(outer.client_height());
        let y = if block == ScrollLogicalPosition::Start { above } else { nearest(above, below) };
        outer.scroll_by_with_x_and_y(x, y);
        inner = outer;
    }
}

/// The shortest scroll that aligns an element's start or its end, or none if it is inside the box or covers it.
fn nearest(to_start: f64, to_end: f64) -> f64 {
    0.0_f64.clamp(to_start.min(to_end), to_start.max(to_end))
}
