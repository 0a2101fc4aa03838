//! The pointer that is pressed on a picture. Playback stands meanwhile, so that its target stays where it is.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, PointerEvent};

use crate::kit::dom;
use crate::kit::prelude::*;

type Follower = Rc<dyn Fn(&PointerEvent)>;

/// The pointer's id and its drag. Copies are the same.
#[derive(Clone, Copy)]
pub struct Press(StoredValue<Option<(i32, Option<Follower>)>, LocalStorage>);

/// The box around an event's target that a selector names.
pub fn picture_of(event: &Event, pictures: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(pictures).ok()?
}

impl Press {
    /// No pointer is pressed.
    pub fn new() -> Self {
        Self(StoredValue::new_local(None))
    }

    /// Whether a pointer is pressed.
    pub fn is_down(self) -> bool {
        self.0.with_value(Option::is_some)
    }

    /// Passes on the moves of the pressed pointer until it is released, even if the element that it took is gone by then.
    pub fn follow(self, event: &PointerEvent, follower: impl Fn(&PointerEvent) + 'static) {
        self.0.set_value(Some((event.pointer_id(), Some(Rc::new(follower)))));
    }

    /// Follows the pointer on the boxes of a selector, for the life of the page.
    pub fn watch(self, pictures: &'static str, released: impl Fn() + Copy + 'static) {
        let own = move |event: &PointerEvent| self.0.get_value().filter(|(id, _)| *id == event.pointer_id());
        let release = move |event: &PointerEvent| {
            if own(event).is_some() {
                self.0.set_value(None);
                released();
            }
        };
        dom::listen_first(&window(), "pointerdown", move |event: PointerEvent| {
            if event.is_primary() && event.button() == 0 && picture_of(&event, pictures).is_some() {
                self.0.set_value(Some((event.pointer_id(), None)));
            }
        });
        // Not in the capture phase: in a frame, the moves of a swipe are stopped there.
        dom::listen(&window(), "pointermove", move |event: PointerEvent| {
            // A context menu may have swallowed the release.
            if event.buttons() == 0 {
                return release(&event);
            }
            if let Some((_, Some(follower))) = own(&event) {
                follower(&event);
            }
        });
        for name in ["pointerup", "pointercancel"] {
            dom::listen_first(&window(), name, move |event: PointerEvent| release(&event));
        }
    }
}
