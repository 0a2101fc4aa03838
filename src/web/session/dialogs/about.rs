//! The dialog that describes an assumption. Its four sections come from the source file of the assumption's
//! fault.

use lightcone_app::titles;
use lightcone_faults as faults;
use wasm_bindgen_futures::spawn_local;

use crate::kit::dialog::{close_button, head};
use crate::kit::el::{El, el};
use crate::kit::prelude::*;
use crate::kit::texts;
use crate::kit::words::say;
use crate::session::page::Page;

/// Builds the content of the dialog that describes the selected assumption.
pub(super) fn sheet(page: Page) -> Vec<El> {
    let Some(entry) = page.about.get_untracked().and_then(faults::find) else { return Vec::new() };
    let text = el("div").class("prose about");
    let shown = text.clone();
    spawn_local(async move {
        texts::load_parser().await;
        match texts::fetch(&format!("faults/{}.md", entry.id)).await {
            Ok(text) => shown.html(&texts::html(&text)),
            Err(why) => shown.text(&format!("{why}.")),
        };
    });
    vec![
        head("about", titles::fault(entry)),
        el("div").class("sheet-body").attr("aria-live", "polite").child(text),
        el("div").class("sheet-foot").child(close_button("primary", say!("about.close"))),
    ]
}
