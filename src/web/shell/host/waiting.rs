//! Waits for a screen's chunks and for the start of the session. Only the last thing that the visitor asked for is shown.

use js_sys::Promise;
use lightcone_app::shell::Screen;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, future_to_promise, spawn_local};

use super::Host;
use crate::kit::prelude::*;
use crate::kit::split::{Later, SplitPoint};
use crate::kit::{loader, panic};
use crate::shell::address;

#[derive(Default)]
pub(super) struct Waiting {
    /// How many waits have begun.
    count: u32,
    /// Whether the last of them goes on.
    is_waiting: bool,
    /// Starts the session. It is taken at the first need.
    start: Option<Later<()>>,
    /// The promise that the session has started.
    started: Option<Promise>,
}

/// What has to be loaded for a screen. Practice comes with the session, whose lessons show problems too.
pub fn split_point(screen: &Screen) -> SplitPoint {
    match screen {
        Screen::Front | Screen::Play(_) => SplitPoint::Play,
        Screen::Draw { .. } => SplitPoint::Draw,
        Screen::Step(_) => SplitPoint::Step,
        Screen::Practice(_)
        | Screen::Exam(_)
        | Screen::Session(_)
        | Screen::Course
        | Screen::Recap(_)
        | Screen::Challenges
        | Screen::Teach(_) => SplitPoint::Session,
    }
}

impl Host {
    /// Sets what starts the session. It is first polled when the session is needed and its chunks are loaded.
    pub fn start_session_by(self, start: Later<()>) {
        self.waiting.update_value(|waiting| waiting.start = Some(start));
    }

    /// Waits until the session has started.
    pub async fn start_session(self) {
        SplitPoint::Session.load().await;
        let started = self.waiting.try_update_value(|waiting| {
            if let Some(start) = waiting.start.take() {
                waiting.started = Some(future_to_promise(async move {
                    start.await;
                    Ok(JsValue::UNDEFINED)
                }));
            }
            waiting.started.clone()
        });
        if let Some(started) = started.flatten() {
            let _ = JsFuture::from(started).await;
        }
    }

    pub(super) fn is_ready(self, point: SplitPoint) -> bool {
        if point == SplitPoint::Session { self.session().is_some() } else { point.is_loaded() }
    }

    /// Calls `then` when a split point is ready, unless the visitor asks for something else before.
    pub(super) fn after(self, point: SplitPoint, then: Box<dyn FnOnce()>) {
        let wait = self.begin_wait();
        spawn_local(async move {
            match point {
                SplitPoint::Session => self.start_session().await,
                _ => point.load().await,
            }
            if self.end_wait(wait) && self.is_ready(point) && !panic::is_dead() {
                then();
            }
        });
    }

    /// Begins a wait in place of any other, and returns its number.
    pub(in crate::shell) fn begin_wait(self) -> u32 {
        self.stop_waiting();
        self.waiting.update_value(|waiting| (waiting.count, waiting.is_waiting) = (waiting.count + 1, true));
        self.waiting.with_value(|waiting| waiting.count)
    }

    /// Ends a wait. Returns whether its result is still wanted.
    pub(in crate::shell) fn end_wait(self, wait: u32) -> bool {
        let is_wanted = self.waiting.with_value(|waiting| waiting.is_waiting && waiting.count == wait);
        self.waiting.update_value(|waiting| waiting.is_waiting &= !is_wanted);
        is_wanted && !address::has_changed()
    }

    /// Whether something is on its way. The address may name it already, and must stay.
    pub fn is_waiting(self) -> bool {
        self.waiting.with_value(|waiting| waiting.is_waiting)
    }

    /// Gives up the present wait. What is on its way still comes.
    pub(in crate::shell) fn stop_waiting(self) {
        self.waiting.update_value(|waiting| waiting.is_waiting = false);
        loader::dismiss();
    }
}
