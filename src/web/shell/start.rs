//! The parts of the start that every screen needs: language, address and storage, and the handover from the first picture.

use lightcone_app::route::{Form, Route};
use lightcone_app::shell::Screen;
use lightcone_course::lesson::syllabus::Course;
use web_sys::Event;

use crate::kit::prelude::*;
use crate::kit::storage::{self, Found};
use crate::kit::{dom, language, scorm};
use crate::shell::host::Host;
use crate::shell::library::{self, dropped};
use crate::shell::{address, form, next, prefetch};

/// What the page is opened with.
pub struct Visit {
    /// Why the language that was asked for is not shown.
    pub untranslated: Option<String>,
    /// The address's fragment.
    pub link: String,
    /// What that names.
    pub route: Route,
    /// What this tab left last time.
    pub found: Found,
}

impl Visit {
    /// Loads the language, reads the address, and gives this tab its identity.
    pub async fn begin() -> Self {
        let untranslated = language::load().await;
        let link = address::take();
        let route = address::resolve(&link).await;
        let found = storage::find(!link.is_empty() && route.form().is_none()).await;
        Self { untranslated, link, route, found }
    }

    /// The first screen, if it is one that owns its state.
    pub fn screen(&self) -> Option<Screen> {
        let is_guided = form::wants_guided();
        match self.route.clone() {
            Route::Start if next::opens_front(&self.link, self.found.record.is_some()) => Some(Screen::Front),
            Route::Front => Some(Screen::Front),
            Route::Play(route) => Some(Screen::Play(route)),
            Route::Step(address) => Some(Screen::Step(address)),
            Route::Draw(linked) => {
                Some(Screen::Session(if is_guided { Form::Guided } else { Form::Lab }).draw(linked))
            }
            _ => None,
        }
    }

    /// Whether any screen needs the session: it shows these notices, resumes after a bug, and reports to a SCORM platform.
    pub fn needs_session(&self) -> bool {
        self.untranslated.is_some()
            || dom::is_old_browser()
            || self.found.bug.is_some()
            || scorm::is_package()
    }
}

/// Gives a host without a session the site's course. Mistakes in its list are the session's notices, so they start it.
pub async fn list_course(host: Host) {
    let list = library::list().await;
    if !list.problems.is_empty() {
        host.start_session().await;
    } else if host.session().is_none() && !list.entries.is_empty() {
        host.course.set(Course::new(&list, &dropped::ids(), &|_| None));
    }
}

/// Builds the page, and has it take the first picture's place.
pub fn run(build: impl FnOnce(Owner)) {
    let _ = any_spawner::Executor::init_wasm_bindgen();
    // Owns all signals and effects that are made in here.
    let owner = Owner::new();
    owner.with(|| build(owner.clone()));
    // They live as long as the document.
    std::mem::forget(owner);
    // The program's picture is painted in the first frame, and seen in the second.
    request_animation_frame(|| request_animation_frame(take_over));
    prefetch::schedule();
}

/// Takes away what stood there before the program came. What was clicked or typed until now is done by the script that
/// loaded it: see `www/start.js`.
fn take_over() {
    if let Some(boot) = dom::by_id("boot") {
        boot.remove();
    }
    if let Ok(ready) = Event::new("lightcone:ready") {
        let _ = document().dispatch_event(&ready);
    }
}
