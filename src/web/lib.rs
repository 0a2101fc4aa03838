//! The page in the browser: components, storage, addresses and the class for scripts. It compiles for wasm only.
//!
//! It has four floors, and each names only those below it. `start` puts them together. No input causes a panic.
//! The release page loads them by screen: see `kit/split.rs`.
//!
//! | floor | holds |
//! |---|---|
//! | `kit` | elements, the DOM, keys, menus, dialogs, the painter, the code editor, storage, texts, and the clients of the workers |
//! | `shell` | the address, the header, the theme, notices, *Share*, lessons' files, the host page, and the `Host` that screens call |
//! | `screens` | the playground, Draw, Step and Practice, each with its own state |
//! | `session` | all that shows or changes the model of `lightcone-app`: lessons, the map, the Lab, the sandbox and Teach |

#![cfg(target_arch = "wasm32")]

mod kit;
mod screens;
mod session;
mod shell;
mod start;

pub use kit::{dom, el, keys, memo, menu, prelude};
pub use session::exports::script;
pub use session::page;

/// Puts a drawing on a canvas of the browser: its tones become the page's colours.
pub mod painter {
    pub use crate::kit::painter::*;

    /// Counts the times at which colours, or the size of a pixel, may have changed.
    pub fn colour_changes(page: crate::page::Page) -> crate::prelude::ReadSignal<u32> {
        page.host.colour_changes()
    }
}

/// The texts of this package that are compiled in.
#[doc(hidden)]
pub const WORDS: lightcone_words::Catalogue = lightcone_app::WEB_WORDS;
use lightcone_words::english as plain_text;

/// Puts the page into the document's body, if the document is the page's own: one with an element `boot`. Where
/// another page loads the module for its class, nothing is drawn. In a worker of the page it becomes that.
pub fn start() {
    if let Some(scope) = session::lab::matrix::worker::scope() {
        return wasm_bindgen_futures::spawn_local(session::lab::matrix::worker::start(scope));
    }
    // Node and the workers of other pages load the module for its class, and have no document.
    if prelude::document().is_undefined() {
        return;
    }
    if let Some(boot) = dom::by_id("boot") {
        lightcone_words::load(boot.get_attribute("data-words").unwrap_or_default());
        shell::bug::watch();
        kit::interpreter::install();
        // Enough for the largest scene, its former run and the states that are kept of both.
        lightcone_engine::base::reserve_heap(32 << 20);
        wasm_bindgen_futures::spawn_local(start::mount());
    }
}
