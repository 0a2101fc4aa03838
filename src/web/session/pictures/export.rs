//! Exports the run as JSON or text and the diagram as an image, and prints the page.

use lightcone_app::subject::Subject;
use lightcone_app::{export, figure};
use lightcone_diagram::shape::Drawing;
use lightcone_diagram::svg;

use crate::kit::dom;
use crate::kit::menu::Item;
use crate::kit::painter::{self, Painter};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;
use crate::session::page::browser_notice::BrowserNotice;

/// Returns the items of the export menu.
pub(crate) fn items(page: Page) -> Vec<Item> {
    vec![
        Item::new(say!("export.diagram-as-svg"), move || download_svg(page)),
        Item::new(say!("export.diagram-as-png"), move || download_png(page)),
        Item::Line,
        Item::new(say!("export.run-as-json"), move || {
            wasm_bindgen_futures::spawn_local(async move {
                let json = page.read(crate::session::on_demand::EXTRAS.load().await.run_json);
                dom::download(&file_name(page, "json"), "application/json", &json);
            });
        }),
        Item::new(say!("export.run-as-text"), move || {
            let text = page.read(|model| figure::text(model.engine(), &model.view));
            dom::download(&file_name(page, "txt"), "text/plain;charset=utf-8", &text);
        }),
        Item::new(say!("export.log-for-shiviz"), move || {
            dom::download(&file_name(page, "log"), "text/plain;charset=utf-8", &page.read(export::shiviz));
        }),
        Item::new(say!("export.sequence-for-mermaid"), move || match page.read(export::mermaid) {
            Some(text) => dom::download(&file_name(page, "mmd"), "text/plain;charset=utf-8", &text),
            None => page.remarks.update(|remarks| remarks.push(BrowserNotice::NoMermaid)),
        }),
        Item::Line,
        Item::new(say!("export.print-dialog"), || {
            let _ = window().print();
        }),
    ]
}

/// Downloads the diagram as an SVG file.
pub(crate) fn download_svg(page: Page) {
    wasm_bindgen_futures::spawn_local(async move {
        let text = svg::write(&drawing(page).await, page.host.colours());
        dom::download(&file_name(page, "svg"), "image/svg+xml", &text);
    });
}

/// Downloads the diagram as a PNG file.
pub(crate) fn download_png(page: Page) {
    let failed = move || _ = page.remarks.try_update(|remarks| remarks.push(BrowserNotice::NoPng));
    wasm_bindgen_futures::spawn_local(async move {
        let canvas = Painter::poster(&drawing(page).await, false);
        painter::download_png(&file_name(page, "png"), canvas.as_ref(), failed);
    });
}

/// Returns a download's file name, made from the protocol's or scene's ID and the current turn, or from the
/// log's name without its extension.
fn file_name(page: Page, extension: &str) -> String {
    page.read(|model| {
        if let Subject::Log { title, .. } = Subject::of(model) {
            let stem = title.rsplit_once('.').map_or(title, |(stem, _)| stem);
            return format!("{stem}.{extension}");
        }
        format!("{}-turn-{}.{extension}", export::file_stem(model), model.position().turn)
    })
}

/// Draws the current view for a file, once the code for that has loaded.
async fn drawing(page: Page) -> Drawing {
    let picture = crate::session::on_demand::EXTRAS.load().await.picture;
    let map = page.exported_map.get_value().map(|draw| draw());
    page.read(|model| picture(model, map))
}
