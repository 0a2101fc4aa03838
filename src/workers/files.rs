//! Brings the files that the page hands over into the worker's memory. Must not know what they hold.

use js_sys::{Array, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, ReadableStreamByobReader};

/// How many bytes are asked for at a time.
const CHUNK: u32 = 1 << 19;

/// The bytes of blobs and arrays, one behind the other.
///
/// # Errors
/// The place of the first that the browser can't read.
pub async fn read(files: &Array) -> Result<Vec<u8>, u32> {
    let size: f64 = files.iter().filter_map(|file| file.dyn_ref().map(Blob::size)).sum();
    let mut bytes = Vec::with_capacity(size as usize);
    for (place, file) in (0_u32..).zip(files.iter()) {
        match file.dyn_ref() {
            Some(blob) => read_blob(blob, &mut bytes).await.or(Err(place))?,
            None => append(file.unchecked_ref(), &mut bytes),
        }
    }
    Ok(bytes)
}

/// Reads through one small buffer where the browser can, which takes half as long as filling a large one and copying that.
async fn read_blob(blob: &Blob, bytes: &mut Vec<u8>) -> Result<(), JsValue> {
    let is_large = blob.size() > f64::from(CHUNK);
    let Some(Ok(reader)) = is_large.then(|| ReadableStreamByobReader::new(&blob.stream())) else {
        append(&Uint8Array::new(&JsFuture::from(blob.array_buffer()).await?), bytes);
        return Ok(());
    };
    let mut chunk = Uint8Array::new_with_length(CHUNK);
    loop {
        let read =
            JsFuture::from(reader.read_with_array_buffer_view(&Uint8Array::new(&chunk.buffer()))).await?;
        if Reflect::get(&read, &"done".into())?.is_truthy() {
            return Ok(());
        }
        chunk = Reflect::get(&read, &"value".into())?.unchecked_into();
        append(&chunk, bytes);
    }
}

fn append(chunk: &Uint8Array, bytes: &mut Vec<u8>) {
    let from = bytes.len();
    bytes.resize(from + chunk.length() as usize, 0);
    chunk.copy_to(&mut bytes[from..]);
}
