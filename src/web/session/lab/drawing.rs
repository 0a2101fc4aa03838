//! The Lab's controls and texts for a drawing: its buttons and its rule.

use lightcone_analysis::outline::Outline;
use lightcone_app::Model;
use lightcone_app::editor::Stamps;
use lightcone_app::lab::{drawing, pin};
use lightcone_formats::notation::Figure;

use super::opening;
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::lesson::guided;
use crate::session::page::Page;
use crate::shell::address;

/// Opens a figure from Draw in the Lab.
pub(crate) fn open(page: Page, figure: &Figure, source: &str, stamps: Stamps, is_vertical: bool) {
    open_with(page, is_vertical, |model| drawing::run(model, figure, source, stamps));
}

/// Opens an imported sequence diagram from Draw in the Lab.
pub(crate) fn open_imported(page: Page, figure: &Figure, outline: &Outline, stamps: Stamps) {
    open_with(page, true, |model| drawing::run_imported(model, figure, outline, stamps));
}

fn open_with(page: Page, is_vertical: bool, run: impl FnOnce(&mut Model) -> Result<(), String>) {
    opening::leave_link(page);
    page.change(|model| match run(model) {
        // A pinned run needs a diagram that runs rightwards.
        Ok(()) => model.view.look.is_vertical = is_vertical && !pin::is_on(model),
        Err(why) => model.notice(why),
    });
    guided::show(page, false);
    window().scroll_to_with_x_and_y(0.0, 0.0);
}

/// Builds the buttons *Edit drawing* and *Another outcome*.
pub(crate) fn buttons(page: Page) -> Vec<El> {
    let edit = move || page.host.open_draw(page.read(drawing::editable_text));
    let another = button("drawing-command", move || page.act(drawing::another_outcome))
        .attr("title", say!("drawing.another-hint"))
        .text(say!("drawing.another"));
    vec![button("drawing-command", edit).text(say!("drawing.edit")), another]
}

/// Builds the statement of the rule by which a drawing runs, and of its limits.
pub(crate) fn rule(page: Page) -> El {
    let sandbox = address::link(page.is_embedded, "#sandbox").text(say!("drawing.to-sandbox"));
    el("div")
        .class("drawing-rule")
        .child(el("p").text(say!("drawing.rule")))
        .child(el("p").text(say!("drawing.no-decisions")).text(" ").child(sandbox))
}
