//! The parts of the start that every screen needs: language, address and storage, and the handover from the first picture.

use lightcone_app::route::Route;
use web_sys::Event;

use crate::kit::prelude::*;
use crate::kit::storage::{self, Found};
use crate::kit::{dom, language};
use crate::shell::address;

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
        let link = address::fragment();
        let route = address::resolve(&link).await;
        if let Some((step, _)) = address::borrowed().filter(|_| route.lesson_id().is_none()) {
            address::resolve(&step).await;
        }
        let found = storage::find(!link.is_empty() && route.form().is_none()).await;
        Self { untranslated, link, route, found }
    }
}

/// Builds the page, and has it take the first picture's place.
pub fn run(build: impl FnOnce()) {
    let _ = any_spawner::Executor::init_wasm_bindgen();
    // Owns all signals and effects that are made in here.
    let owner = Owner::new();
    owner.with(build);
    // They live as long as the document.
    std::mem::forget(owner);
    // The program's picture is painted in the first frame, and seen in the second.
    request_animation_frame(|| request_animation_frame(take_over));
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
