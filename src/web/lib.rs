//! The page in the browser: components, storage, addresses and the class for scripts. It compiles for wasm only.
//!
//! A component is a function of the `page::Page`, which is `Copy`. It reads the model of `lightcone-app` through
//! `page::Page::part`, changes it by `page::Page::send`, and opens or closes panels by `page::Page::arrange`. No input
//! causes a panic.
//!
//! | module | job |
//! |---|---|
//! | `page`, `memo`, `mirror` | messages to the model, and signals derived from it |
//! | `root`, `shell`, `header` | the start, the present screen, and the header of all screens |
//! | `play`, `lab`, `draw` | the playground, the Lab's layout, and the editor of figures |
//! | `puzzle` | the screen Step, and its board |
//! | `lesson` | lessons by their ids, the guided form, and a lesson in the Lab |
//! | `frames`, `gesture` | the animation loop during playback, and what holds it for a tap or drag |
//! | `switches`, `setup`, `dial`, `transport`, `stage_switches`, `strip`, `until` | the controls and texts around the pictures |
//! | `drawer`, `inspector`, `history` | the inspector's panel and its pages |
//! | `network`, `diagram`, `painter`, `table`, `measures` | the pictures, the table of events, and the charts |
//! | `dialogs`, `menus`, `menu`, `notices` | what lies over the page |
//! | `drops` | dropped files by their kind |
//! | `logs`, `log_panel`, `reading` | imported logs, and the worker that reads them |
//! | `matrix` | the fault matrix and its pool of workers |
//! | `code_field` | the field for Rust code, which `www/editor` turns into CodeMirror |
//! | `exercise` | the editor for exercises, and the worker that judges them |
//! | `sandbox` | the editor of a run's program, and the interpreter on this thread |
//! | `drafts` | the stored programs and figures |
//! | `worker_client` | the page's end of all these workers |
//! | `storage`, `locks`, `session`, `address`, `entry` | stored sessions and settings, links, and the browser's history |
//! | `host` | messages to and from a page that embeds this one |
//! | `hand_in`, `lms` | saving, restoring and grading hand-ins; reports to the SCORM launch page |
//! | `script` | the class for scripts |
//! | `learn` | what the build shows on the pages below `learn/` |
//! | `words`, `texts`, `language` | short and long texts, which are loaded at run time, and their translation |
//! | `bug` | the report after a panic |
//! | `el`, `dom`, `prelude`, `keys`, `icons`, `theme`, `export` | elements, shortcuts, colours and downloads |

#![cfg(target_arch = "wasm32")]

mod kit;
mod screens;
mod session;
mod shell;

pub use kit::{dom, el, keys, memo, menu, painter, prelude};
pub use session::exports::script;
pub use session::page;

/// The texts of this package that are compiled in.
#[doc(hidden)]
pub const WORDS: lightcone_words::Catalogue = lightcone_app::WEB_WORDS;
use lightcone_words::english as plain_text;

/// Puts the page into the document's body, if the document is the page's own: one with an element `boot`. Where
/// another page loads the module for its class, nothing is drawn. In a worker of the page it becomes that.
pub fn start() {
    if let Some(scope) = session::lab::matrix::worker::scope() {
        return session::lab::matrix::worker::serve(&scope);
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
        wasm_bindgen_futures::spawn_local(session::root::mount());
    }
}
