//! The worker that reads logs and figures for the page: a module of its own, fetched when the first file is opened.
//!
//! So the page's module carries no reader of any format, and a file that takes long holds up nobody. Must not know what
//! is done with what was read.

fn main() {
    // A message is two arrays of bytes, the question and the file.
    #[cfg(target_arch = "wasm32")]
    lightcone_workers::serve(|message| {
        use js_sys::{Array, Uint8Array};
        use wasm_bindgen::JsCast;

        let parts: Array = message.unchecked_into();
        let bytes = |place| parts.get(place).dyn_ref().map(Uint8Array::to_vec).unwrap_or_default();
        Uint8Array::from(lightcone_traces::formats::parcel::answer(&bytes(0), &bytes(1)).as_slice()).into()
    });
}
