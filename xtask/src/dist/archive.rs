//! Creates tar archives in memory. Timestamps and owners are fixed, so the output is reproducible.

use std::io;

use lightcone_pack::archive::{MODIFIED, gzip, mode};

use crate::TaskResult;
use crate::page::files::Files;

/// Creates a `.tar.gz` of `files`, marking those named in `programs` as executable.
///
/// # Errors
/// Fails if a file name cannot be stored in the tar format.
pub fn tar_gz(files: &Files, programs: &[&str]) -> TaskResult<Vec<u8>> {
    let write = || -> io::Result<Vec<u8>> {
        let mut tar = tar::Builder::new(Vec::new());
        for (name, content) in &files.0 {
            let mut header = tar::Header::new_ustar();
            header.set_size(content.len() as u64);
            header.set_mode(mode(name, programs));
            header.set_mtime(MODIFIED.into());
            header.set_uid(0);
            header.set_gid(0);
            tar.append_data(&mut header, name, content.as_slice())?;
        }
        tar.into_inner()
    };
    write().map(|tar| gzip(&tar)).map_err(|why| format!("cannot make a tar: {why}"))
}
