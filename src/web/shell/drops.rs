//! Takes files that are dropped anywhere on the page, and hands them to the session.

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DataTransfer, DragEvent, File, FileList};

use crate::kit::prelude::*;
use crate::kit::{dom, reading};
use crate::shell::host::{Host, Request};

/// Takes them for as long as the page is there.
pub fn watch(host: Host) {
    dom::listen(&document(), "dragover", |event: DragEvent| {
        let types = event.data_transfer().map(|data| data.types());
        if types.is_some_and(|types| types.includes(&"Files".into(), 0)) {
            // Without this a browser would leave the page and show the file.
            event.prevent_default();
            reading::expect_log();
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
}

/// The files of a list.
pub fn files(list: &FileList) -> Vec<File> {
    (0..list.length()).filter_map(|place| list.get(place)).collect()
}

/// The folders of a drop, as entries of the browser's file system. They can be had only during the event.
fn folders(data: &DataTransfer) -> Vec<JsValue> {
    let field = |of: &JsValue, name: &str| Reflect::get(of, &name.into()).unwrap_or_default();
    let entry = |item: JsValue| field(&item, "webkitGetAsEntry").dyn_ref::<Function>()?.call0(&item).ok();
    let entries = Array::from(&field(data, "items")).to_vec().into_iter().filter_map(entry);
    entries.filter(|entry| field(entry, "isDirectory").is_truthy()).collect()
}
