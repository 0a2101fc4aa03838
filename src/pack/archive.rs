//! Zip and gzip in memory. Equal files and dates give equal archives.

use std::error::Error;
use std::io::Write as _;

use flate2::Compression;
use flate2::write::{DeflateEncoder, GzEncoder};
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, ZipArchiveWriter};

use crate::Done;
use crate::files::Files;

/// The date of files that no web server serves, in Unix time: 2000-01-01. Unpackers warn of the date 0.
pub const MODIFIED: u32 = 946_684_800;

/// The type bits of a regular file in a Unix mode.
const REGULAR: u32 = 0o100_000;

/// The time of packing in Unix time: `SOURCE_DATE_EPOCH` if that is set, for reproducible builds.
///
/// # Errors
/// When that variable holds no such time.
#[cfg(not(target_arch = "wasm32"))]
pub fn now() -> Done<u32> {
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

/// A zip of the files. Those named in `programs` are executable.
///
/// # Errors
/// When a name does not fit the format.
pub fn zip(files: &Files, programs: &[&str]) -> Done<Vec<u8>> {
    dated_zip(files, programs, MODIFIED)
}

pub(crate) fn dated_zip(files: &Files, programs: &[&str], modified: u32) -> Done<Vec<u8>> {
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

/// The content as gzip.
pub fn gzip(content: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(content).and_then(|()| encoder.finish()).expect("writing to memory does not fail")
}

/// The Unix permissions of a file.
pub fn mode(name: &str, programs: &[&str]) -> u32 {
    if programs.contains(&name) { 0o755 } else { 0o644 }
}
