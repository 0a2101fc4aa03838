//! Creates zip and gzip archives in memory. The same files and timestamps always give the same bytes.

use std::error::Error;
use std::io::Write as _;

use flate2::Compression;
use flate2::write::{DeflateEncoder, GzEncoder};
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, ZipArchiveWriter};

use crate::PackResult;
use crate::files::Files;

/// A fixed modification time (2000-01-01, in Unix time) for files that are not served over HTTP. Unpacking
/// tools warn about a time of 0.
pub const MODIFIED: u32 = 946_684_800;

/// The file type bits of a regular file in a Unix mode.
const REGULAR: u32 = 0o100_000;

/// Returns the current Unix time, or `SOURCE_DATE_EPOCH` if it is set for a reproducible build.
///
/// # Errors
/// Fails if that variable is not a valid timestamp.
#[cfg(not(target_arch = "wasm32"))]
pub fn now() -> PackResult<u32> {
    match std::env::var("SOURCE_DATE_EPOCH").ok().filter(|text| !text.is_empty()) {
        Some(text) => text
            .parse()
            .map_err(|_| format!("SOURCE_DATE_EPOCH is {text:?}; set it to seconds since 1970, or unset it")),
        None => Ok(std::time::UNIX_EPOCH
            .elapsed()
            .ok()
            .and_then(|age| age.as_secs().try_into().ok())
            .unwrap_or(MODIFIED)),
    }
}

/// Creates a zip of `files`, marking those named in `programs` as executable.
///
/// # Errors
/// Fails if a file name cannot be stored in the zip format.
pub fn zip(files: &Files, programs: &[&str]) -> PackResult<Vec<u8>> {
    dated_zip(files, programs, MODIFIED)
}

pub(crate) fn dated_zip(files: &Files, programs: &[&str], modified: u32) -> PackResult<Vec<u8>> {
    let write = || -> Result<Vec<u8>, Box<dyn Error>> {
        let mut zip = ZipArchiveWriter::new(Vec::new());
        for (name, content) in &files.0 {
            let (mut entry, config) = zip
                .new_file(name.as_str())
                .compression_method(CompressionMethod::DEFLATE)
                .last_modified(UtcDateTime::from_unix(modified.into()))
                .unix_permissions(REGULAR | mode(name, programs))
                .start()?;
            let mut writer = config.wrap(DeflateEncoder::new(&mut entry, Compression::default()));
            writer.write_all(content)?;
            let (encoder, descriptor) = writer.finish()?;
            encoder.finish()?;
            entry.finish(descriptor)?;
        }
        Ok(zip.finish()?)
    };
    write().map_err(|why| format!("cannot make a zip: {why}"))
}

/// Compresses `content` with gzip.
pub fn gzip(content: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(content).and_then(|()| encoder.finish()).expect("writing to memory does not fail")
}

/// Returns the Unix permissions for the file `name`, which is executable if listed in `programs`.
pub fn mode(name: &str, programs: &[&str]) -> u32 {
    if programs.contains(&name) { 0o755 } else { 0o644 }
}
