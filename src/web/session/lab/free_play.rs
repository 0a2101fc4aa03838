//! The button that opens free play from the Lab or the sandbox.

use lightcone_app::lab::continued;
use lightcone_app::puzzle::free;
use lightcone_app::subject::Subject;

use crate::kit::el::{El, button};
use crate::kit::interpreter;
use crate::kit::words::say;
use crate::screens::puzzle;
use crate::session::page::Page;

/// Builds the button that opens the current run in free-play mode. If the run cannot be opened there, the
/// button shows the reason instead. Protocols and drawings have no button, because free play cannot check their
/// properties.
pub(crate) fn opener(page: Page) -> El {
    let refusal = page.part(|model| free::refusal(&model.spec(), model.engine().setup().nodes.len()));
    let is_offered = page.part(|model| Subject::of(model).can_run() && !model.features().is_standalone);
    let open = move || match refusal.get() {
        Some(why) => page.change(|model| model.announce(why)),
        None => wasm_bindgen_futures::spawn_local(advance(page)),
    };
    button("to-free-play", open)
        .flag_by("aria-disabled", move || refusal.with(Option::is_some))
        .attr_by("title", move || Some(refusal.get().unwrap_or_else(|| say!("free-play.about").to_owned())))
        .has_by("hidden", move || !is_offered.get())
        .text(say!("free-play.title"))
}

async fn advance(page: Page) {
    let run = page.read(continued::with_cast);
    // Finding the moves runs the program. Adding the cast changed its source, so it must be admitted again.
    if let Some(text) = run.program() {
        let _ = interpreter::admit(text).await;
    }
    puzzle::free::open(page.host, page.read(|model| free::address_after(&run, model.trace())));
}
