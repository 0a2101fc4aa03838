//! The session's URLs. `open` navigates to a route, and `keep` writes the learner's current location to the
//! URL.

mod exercise;
mod keep;
mod open;
mod protocol;
mod situation;

use lightcone_app::lab::opening::saved_session;
use lightcone_app::route::{Form, Route};
use lightcone_app::subject::Subject;

pub(crate) use self::exercise::{open_behind_exercise, project_item};
pub(crate) use self::keep::keep;
pub(crate) use self::open::{begin, close_dialogs, follow, open, resume};
pub(crate) use self::protocol::admit_protocol;
use crate::kit::interpreter;
use crate::kit::prelude::window;
use crate::session::code::sandbox;
use crate::session::lesson::guided;
use crate::session::page::Page;
use crate::shell::address::{base, fragment, parse, write};

/// Returns a URL that opens the current content in a new tab. If the user is following a lesson, the URL
/// names the lesson step. Otherwise it encodes the simulation's exact state.
pub(crate) fn new_tab_url(page: Page) -> String {
    let step = page.part(|model| {
        ((model.guide().is_shown || model.features().is_task) && Subject::of(model).has_steps())
            .then(|| Route::of_model(model, Form::Guided))
    });
    base() + &step.get().unwrap_or_else(|| page.read(Route::of_link)).to_fragment()
}

/// Returns the URL fragment of the current run. See [`Route::of_run`].
pub(crate) fn run_fragment(page: Page) -> String {
    page.read(Route::of_run).to_fragment()
}

/// Loads the program of the sandbox's saved session, if the Lab may be about to resume it for a lesson.
pub(crate) async fn admit_saved_program(page: Page) {
    let saved = page.read(|model| match model.guide().is_shown {
        true => None,
        false => saved_session(model, sandbox::ID).and_then(lightcone_app::saved_program),
    });
    if let Some(text) = saved {
        interpreter::admit_with_retries(&text).await;
    }
}

/// Opens the Lab to continue a run from another screen, given as `link`.
pub(crate) fn go_to_lab(page: Page, link: &str) {
    // Load the program first, or the link would open in the sandbox once it had loaded.
    let Some(text) = sandbox::program_of(link).filter(|text| !interpreter::is_admitted(text)) else {
        return show_in_lab(page, link);
    };
    let link = link.to_owned();
    wasm_bindgen_futures::spawn_local(async move {
        let _ = interpreter::admit(&text).await;
        show_in_lab(page, &link);
    });
}

fn show_in_lab(page: Page, link: &str) {
    // Replace a redirecting history entry, or Back would lead here again.
    write(&Route::Link(link.to_owned()), matches!(parse(&fragment()), Route::LinkInLab(_)));
    open::continue_from(page, link);
    guided::show(page, false);
    window().scroll_to_with_x_and_y(0.0, 0.0);
}
