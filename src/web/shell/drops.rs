//! Passes files that are dropped anywhere on the page to the session, and pasted diagram sources to Draw.

use js_sys::{Array, Function, Reflect};
use lightcone_app::shell::Screen;
use lightcone_formats::notation::sequence;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DataTransfer, DragEvent, Element, Event, File, FileList};

use crate::kit::prelude::*;
use crate::kit::{dom, keys, parser_client};
use crate::shell::host::{Host, Request};

/// Installs the drop and paste listeners, which last for the lifetime of the page.
pub(crate) fn watch(host: Host) {
    dom::listen(&document(), "dragover", |event: DragEvent| {
        let types = event.data_transfer().map(|data| data.types());
        if types.is_some_and(|types| types.includes(&"Files".into(), 0)) {
            // Without this a browser would leave the page and show the file.
            event.prevent_default();
            parser_client::expect_log();
        }
    });
    dom::listen(&document(), "drop", move |event: DragEvent| {
        let Some(data) = event.data_transfer() else { return };
        let files = data.files().as_ref().map(files).unwrap_or_default();
        if !files.is_empty() {
            event.prevent_default();
            host.request(Request::Files(files, folders(&data)));
        }
    });
    dom::listen(&document(), "paste", move |event: Event| {
        let Some(text) = pasted(&event) else { return };
        let is_wanted = match untrack(|| host.screen()) {
            // Draw also accepts a figure, a history or a log, but not a URL or a stray word.
            Screen::Draw { .. } => {
                ["->", "→", ": ", "\":"].iter().any(|sign| text.contains(sign))
                    || text.trim().contains('\n')
                    || text.split_whitespace().nth(2).is_some()
                    || sequence::has_head(&text)
            }
            _ => !host.is_embedded && sequence::has_head(&text),
        };
        if is_wanted {
            event.prevent_default();
            host.draw_text(text);
        }
    });
}

/// Returns the pasted text, unless it is meant for an input field or a dialog.
fn pasted(event: &Event) -> Option<String> {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let is_in_dialog = matches!(document().query_selector("dialog[open]"), Ok(Some(_)));
    if is_in_dialog || target.as_ref().is_some_and(keys::is_typed_into) {
        return None;
    }
    let data: DataTransfer = Reflect::get(event, &"clipboardData".into()).ok()?.dyn_into().ok()?;
    data.get_data("text/plain").ok()
}

/// Collects a `FileList` into a vector.
pub(crate) fn files(list: &FileList) -> Vec<File> {
    (0..list.length()).filter_map(|place| list.get(place)).collect()
}

/// Returns the dropped folders as file system entries. They are only accessible during the drop event.
fn folders(data: &DataTransfer) -> Vec<JsValue> {
    let field = |of: &JsValue, name: &str| Reflect::get(of, &name.into()).unwrap_or_default();
    let entry = |item: JsValue| field(&item, "webkitGetAsEntry").dyn_ref::<Function>()?.call0(&item).ok();
    let entries = Array::from(&field(data, "items")).to_vec().into_iter().filter_map(entry);
    entries.filter(|entry| field(entry, "isDirectory").is_truthy()).collect()
}

/// Builds a file input that calls `then` with the chosen files, even if the same ones are chosen twice.
pub(crate) fn file_input(then: impl Fn(Vec<File>) + 'static) -> crate::kit::el::El {
    let input = crate::kit::el::el("input").attr("type", "file");
    let own = input.cast::<web_sys::HtmlInputElement>();
    input.on("change", move |_: Event| {
        let Some(input) = &own else { return };
        let chosen = input.files().as_ref().map(files).unwrap_or_default();
        input.set_value("");
        if !chosen.is_empty() {
            then(chosen);
        }
    })
}
