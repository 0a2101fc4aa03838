//! Shows a lettered diagram, and turns mouse, touch and keys on it into the same gestures.

mod input;

use std::rc::Rc;

use lightcone_diagram::Theme;
use lightcone_diagram::lettered::{Gesture, Layout, Lettered, Place, Viewport, monochrome};
use lightcone_diagram::shape::Point;
use web_sys::Event;

use crate::kit::dom;
use crate::kit::el::{El, el, follow};
use crate::kit::prelude::*;
use crate::kit::words::say;

/// What a surface shows and does.
pub struct Behaviour {
    /// The diagram, which is drawn again when a signal that this reads changes.
    pub figure: Box<dyn Fn() -> Lettered>,
    /// Whether a drag may begin at a place. Elsewhere a finger scrolls.
    pub can_drag: Box<dyn Fn(Place) -> bool>,
    /// Called with each gesture.
    pub on_gesture: Box<dyn Fn(Gesture)>,
}

/// A press or a drag under way.
#[derive(Clone)]
struct Hold {
    from: Place,
    /// Where the pointer went down, until it has moved.
    pressed: Option<Point>,
    /// The layout at its start.
    layout: Rc<Layout>,
}

/// The state of a surface. Copies are the same.
#[derive(Clone, Copy)]
pub struct Surface {
    behaviour: StoredValue<Rc<Behaviour>, LocalStorage>,
    /// The element that scrolls.
    frame: StoredValue<El, LocalStorage>,
    layout: RwSignal<Option<Rc<Layout>>, LocalStorage>,
    hold: StoredValue<Option<Hold>, LocalStorage>,
    /// The keyboard's cursor, and whether keys were used last.
    cursor: RwSignal<Place>,
    uses_keys: RwSignal<bool>,
    /// The cursor's place in words.
    spoken: RwSignal<String>,
    /// Whether it is drawn in black and white.
    pub is_monochrome: RwSignal<bool>,
}

impl Surface {
    /// A surface that is not shown yet.
    pub fn new(behaviour: Behaviour) -> Self {
        Self {
            behaviour: StoredValue::new_local(Rc::new(behaviour)),
            frame: StoredValue::new_local(el("div").class("sketch")),
            layout: RwSignal::new_local(None),
            hold: StoredValue::new_local(None),
            cursor: RwSignal::default(),
            uses_keys: RwSignal::new(false),
            spoken: RwSignal::default(),
            is_monochrome: RwSignal::new(false),
        }
    }

    /// The layout on screen, as a signal.
    pub fn layout(self) -> Option<Rc<Layout>> {
        self.layout.try_get().flatten()
    }

    /// Gives it the keyboard's focus.
    pub fn focus(self) {
        self.frame.try_with_value(El::focus);
    }

    /// Whether the focus is on it or on an overlay.
    pub fn has_focus(self) -> bool {
        self.frame.get_value().raw().matches(":focus-within") == Ok(true)
    }

    /// The nearest x of the diagram that is so many pixels inside the frame.
    pub fn in_sight(self, x: f64, margin: f64) -> f64 {
        let frame = self.frame.get_value();
        let left = f64::from(frame.raw().scroll_left());
        x.min(left + f64::from(frame.raw().client_width()) - margin).max(left + margin)
    }

    /// The element, which fills a box that has a size of its own. `overlays` lie above the diagram and scroll with it.
    pub fn view(self, overlays: impl IntoIterator<Item = El>) -> El {
        let frame = self.frame.get_value().attrs(&[
            ("tabindex", "0"),
            ("role", "application"),
            ("aria-label", say!("figure.canvas")),
            ("aria-description", say!("figure.cursor-keys")),
        ]);
        let (picture, scroll) = (el("div").class("sketch-picture"), RwSignal::new((0, 0)));
        let (size, own) = (dom::size_of(&frame), picture.clone());
        follow(move || self.draw(&own, size.get(), scroll.get()));
        let (own, is_pointed) = (frame.clone(), RwSignal::new(false));
        self.listen(frame, &picture)
            // A press focuses it by script, which a browser may take for the keyboard.
            .class_by("is-pointed", move || is_pointed.get() && !self.uses_keys.get())
            .on("pointerdown", move |_: Event| is_pointed.set(true))
            .on("blur", move |_: Event| is_pointed.set(false))
            .on("scroll", move |_: Event| scroll.set((own.raw().scroll_left(), own.raw().scroll_top())))
            .child(picture)
            .child(self.cursor_ring())
            .children(overlays)
    }

    fn draw(self, picture: &El, (width, height): (f64, f64), (left, top): (i32, i32)) {
        let figure = (self.behaviour.get_value().figure)();
        if width < 1.0 {
            return;
        }
        let mut viewport = Viewport::new(width.floor(), height.floor());
        viewport.scroll = Some(f64::from(if viewport.is_vertical { top } else { left }));
        viewport.axis = self.hold.get_value().map(|hold| hold.layout.axis.clone());
        if viewport.axis.is_none() && crate::kit::frame::is_framed() {
            let (_, least) = figure.clone().lay_out(&Viewport::new(width.floor(), 0.0)).size();
            dom::set_style(self.frame.get_value().raw(), "--figure", &format!("{}px", least.ceil() + 1.0));
        }
        let layout = figure.lay_out(&viewport);
        let drawing = if self.is_monochrome.get() { monochrome(layout.draw()) } else { layout.draw() };
        picture.raw().set_inner_html(&lightcone_diagram::svg::write(&drawing, Theme::Page));
        self.layout.set(Some(Rc::new(layout)));
    }

    fn cursor_ring(self) -> El {
        let ring = el("div").class("sketch-cursor").class_by("is-shown", move || self.uses_keys.get());
        let own = ring.clone();
        follow(move || {
            if let Some(layout) = self.layout() {
                put(
                    &own,
                    if self.uses_keys.get() {
                        layout.point(self.cursor.get().position)
                    } else {
                        Point::default()
                    },
                );
            }
        });
        ring.attr("aria-live", "polite").text_by(move || self.spoken.get())
    }

    /// Scrolls until a point of the diagram is so many pixels inside the frame.
    pub fn reveal(self, point: Point, margin: f64) {
        let Some(frame) = self.frame.try_get_value() else { return };
        let frame = frame.raw();
        let scrolled =
            |now: i32, at: f64, room: i32| now.max((at + margin) as i32 - room).min((at - margin) as i32);
        frame.set_scroll_left(scrolled(frame.scroll_left(), point.x, frame.client_width()));
        frame.set_scroll_top(scrolled(frame.scroll_top(), point.y, frame.client_height()));
    }
}

/// Sets the position of an overlay, as the custom properties `--x` and `--y`.
pub fn put(overlay: &El, at: Point) {
    dom::set_style(overlay.raw(), "--x", &format!("{:.1}px", at.x));
    dom::set_style(overlay.raw(), "--y", &format!("{:.1}px", at.y));
}
