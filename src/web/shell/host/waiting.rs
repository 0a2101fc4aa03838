//! Defers navigation until a screen's code has loaded or the session has started. Only the visitor's latest
//! request takes effect.

use js_sys::Promise;
use lightcone_app::route::{Form, Route};
use lightcone_app::shell::Screen;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, future_to_promise, spawn_local};

use super::{Host, Request};
use crate::kit::loader::Download;
use crate::kit::prelude::*;
use crate::kit::split::{self, BoxedFuture, SplitPoint};
use crate::kit::{frame, loader, panic};
use crate::shell::{address, form};

#[derive(Default)]
pub(super) struct Waiting {
    /// The number of navigations that have had to wait for something to load. It is also the sequence number
    /// of the latest one.
    count: u32,
    /// Whether the latest navigation is still waiting for something to load.
    is_waiting: bool,
    /// The future that starts the session. It is taken when the session is first needed.
    start: Option<BoxedFuture<()>>,
    /// A promise that resolves once the session has started.
    started: Option<Promise>,
}

/// Returns the split point that `screen` needs. The Practice screen is bundled with the lessons, because they show
/// practice problems too.
pub(crate) fn split_point(screen: &Screen) -> &'static SplitPoint {
    match screen {
        Screen::Front | Screen::Play(_) => &SplitPoint::Play,
        Screen::Draw { .. } => &SplitPoint::Draw,
        Screen::Step(_) => &SplitPoint::Step,
        Screen::Session(Form::Lab) => &SplitPoint::Lab,
        Screen::Practice(_)
        | Screen::Session(Form::Guided | Form::Lecture)
        | Screen::Course
        | Screen::Recap(_)
        | Screen::Challenges => &SplitPoint::Lessons,
        Screen::Teach(_) | Screen::Chapter(_) | Screen::Exam(_) => &SplitPoint::Extras,
    }
}

const LAB: &[SplitPoint] = &[SplitPoint::Lab];
const LESSONS: &[SplitPoint] = &[SplitPoint::Lessons];
const ANY_SCENE_IN_LAB: &[SplitPoint] = &[SplitPoint::Lessons, SplitPoint::Lab];

/// Returns the split points that must have loaded before the session opens `route`. Only the routes that are
/// named here can do without the lessons' code, which has every scene.
pub(crate) fn split_points(route: &Route) -> &'static [SplitPoint] {
    match route {
        Route::Protocol(route) if route.needs_language() && route.needs_rules() => {
            &[SplitPoint::Language, SplitPoint::Panels]
        }
        Route::Protocol(route) if route.needs_language() => &[SplitPoint::Language],
        Route::Protocol(route) if route.needs_rules() => &[SplitPoint::Panels],
        Route::Protocol(_) | Route::Debris { .. } => LAB,
        // The dialog waits for its own code.
        Route::Exercise(..) => &[],
        // An embedded page shows everything else in the guided layout.
        _ if frame::is_embedded() => LESSONS,
        Route::Lab => LAB,
        Route::Start if !form::wants_guided() => LAB,
        Route::Link(_) | Route::LinkInLab(_) => ANY_SCENE_IN_LAB,
        _ if route.form() == Some(Form::Lab) => ANY_SCENE_IN_LAB,
        _ => LESSONS,
    }
}

impl Request {
    /// Returns the split points that must have loaded before the session executes the request.
    pub(super) fn split_points(&self) -> &'static [SplitPoint] {
        match self {
            Self::Route(route) => split_points(route),
            Self::Lab | Self::Imported(..) | Self::Drawing(..) => LAB,
            Self::LinkInLab(_) | Self::Log(..) => ANY_SCENE_IN_LAB,
            // These wait for their own code.
            Self::Dialog(_) | Self::Files(..) => &[],
        }
    }
}

fn needs_session(points: &[SplitPoint]) -> bool {
    !matches!(points, [SplitPoint::Play | SplitPoint::Draw | SplitPoint::Step])
}

impl Host {
    /// Sets the future that starts the session. It is first polled when the session is needed.
    pub(crate) fn start_session_by(self, start: BoxedFuture<()>) {
        self.waiting.update_value(|waiting| waiting.start = Some(start));
    }

    /// Starts the session if necessary, and waits until it has started.
    pub(crate) async fn start_session(self) {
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
            if self.session().is_none() {
                // The start may be waiting for a download that failed before the visitor went elsewhere.
                loader::resume_dismissed();
            }
            let _ = JsFuture::from(started).await;
        }
    }

    pub(super) fn is_ready(self, points: &[SplitPoint]) -> bool {
        points.iter().all(|point| point.is_loaded()) && (self.session().is_some() || !needs_session(points))
    }

    /// Loads the code for `points` and then calls `then`, unless the visitor has navigated elsewhere in the
    /// meantime.
    pub(crate) fn after(self, points: &'static [SplitPoint], then: Box<dyn FnOnce()>) {
        let wait = self.begin_wait();
        spawn_local(async move {
            split::load_all(points).await;
            if needs_session(points) {
                self.start_session().await;
            }
            if self.end_wait(wait) && self.is_ready(points) && !panic::is_dead() {
                then();
            }
        });
    }

    /// Tells the visitor `why` the interpreter failed to load, and calls `then` when they press *Try again*. Until then,
    /// the address and the open run stay as they are.
    pub(crate) fn after_retry(self, why: String, then: Box<dyn FnOnce()>) {
        let wait = self.begin_wait();
        spawn_local(async move {
            loader::offer_retry(Download::Interpreter, &why).await;
            if self.end_wait(wait) {
                then();
            }
        });
    }

    /// Records that a navigation is waiting for something to load, cancelling any earlier one. Returns a
    /// sequence number to pass to `end_wait`.
    pub(crate) fn begin_wait(self) -> u32 {
        self.stop_waiting();
        self.waiting.update_value(|waiting| (waiting.count, waiting.is_waiting) = (waiting.count + 1, true));
        self.waiting.with_value(|waiting| waiting.count)
    }

    /// Records that the navigation with sequence number `wait` has finished loading. Returns whether it
    /// should go ahead, which is false if it was cancelled or the URL has changed since.
    pub(crate) fn end_wait(self, wait: u32) -> bool {
        let is_wanted = self.waiting.with_value(|waiting| waiting.is_waiting && waiting.count == wait);
        self.waiting.update_value(|waiting| waiting.is_waiting &= !is_wanted);
        is_wanted && !address::has_changed()
    }

    /// Returns whether a navigation is waiting for something to load. The URL may already name its
    /// destination, and must not be overwritten.
    pub(crate) fn is_waiting(self) -> bool {
        self.waiting.with_value(|waiting| waiting.is_waiting)
    }

    /// Cancels the navigation that is waiting for something to load. Downloads that are in progress continue.
    pub(in crate::shell) fn stop_waiting(self) {
        self.waiting.update_value(|waiting| waiting.is_waiting = false);
        loader::dismiss();
    }
}
