//! The start-up steps that every screen needs: loading the language, reading the URL and storage, and
//! replacing the static start-up picture.

use lightcone_app::route::{Form, Route};
use lightcone_app::shell::Screen;
use lightcone_course::lesson::syllabus::Course;
use web_sys::Event;

use crate::kit::prelude::*;
use crate::kit::storage::{self, StartupState};
use crate::kit::{dom, language, scorm};
use crate::shell::host::Host;
use crate::shell::library::{self, dropped};
use crate::shell::{address, form, next, old_progress, prefetch};

/// The URL and stored state with which the page was opened.
pub(crate) struct Visit {
    /// The reason why the page cannot be shown in the requested language, if any.
    pub untranslated: Option<String>,
    /// The URL fragment with which the page was opened.
    pub link: String,
    /// The route that the URL fragment resolves to.
    pub route: Route,
    /// The state that this tab stored on its previous visit.
    pub found: StartupState,
}

impl Visit {
    /// Loads the language, resolves the URL, and assigns this tab its identity in storage.
    pub(crate) async fn begin() -> Self {
        address::expose_cut_task_link();
        let untranslated = language::load().await;
        storage::resume();
        old_progress::convert();
        storage::site::enter(&library::site_list().await);
        library::list().await;
        let link = address::take();
        let route = address::resolve(&link).await;
        let opens_lab = matches!(route, Route::Debris { .. }) || route.form() == Some(Form::Lab);
        let found = storage::find(!link.is_empty() && route.form().is_none(), opens_lab).await;
        Self { untranslated, link, route, found }
    }

    /// Returns the screen to show first, if it can be shown without starting the simulation session. That is
    /// true of screens that keep their own state, such as the front page.
    pub(crate) fn screen(&self) -> Option<Screen> {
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

    /// Returns whether the session must be started even if the current screen does not use it. It is needed
    /// to show a language or browser notice, to resume after a crash, or to report to a SCORM platform.
    pub(crate) fn needs_session(&self) -> bool {
        self.untranslated.is_some()
            || dom::is_old_browser()
            || self.found.bug.is_some()
            || scorm::is_package()
    }
}

/// Loads the site's course into a host that has no session. If the lesson list has errors, the session is
/// started so that it can report them.
pub(crate) async fn list_course(host: Host) {
    let list = library::list().await;
    if !list.problems.is_empty() {
        host.start_session().await;
    } else if host.session().is_none() && !list.entries.is_empty() {
        host.course.set(Course::new(&list, &dropped::ids(), &|_| None));
    }
}

/// Builds the page with `build`, and then removes the static start-up picture.
pub(crate) fn run(build: impl FnOnce(Owner)) {
    let _ = any_spawner::Executor::init_wasm_bindgen();
    // Owns all the signals and effects that `build` creates.
    let owner = Owner::new();
    owner.with(|| build(owner.clone()));
    // They must live as long as the document.
    std::mem::forget(owner);
    // The real picture is painted in the first frame, and is visible in the second.
    request_animation_frame(|| request_animation_frame(take_over));
    prefetch::schedule();
}

/// Removes the static start-up picture and announces that the page is ready. `www/start.js` then replays what
/// was clicked or typed during loading.
fn take_over() {
    if let Some(boot) = dom::by_id("boot") {
        boot.remove();
    }
    if let Ok(ready) = Event::new("lightcone:ready") {
        let _ = document().dispatch_event(&ready);
    }
}
