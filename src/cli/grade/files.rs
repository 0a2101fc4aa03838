//! Collects the hand-ins for `grade` from files, folders and zips.

use std::fs::File;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use lightcone_app::hand_in::file_discovery::{checked_text, is_hidden};
use lightcone_app::hand_in::{EXTENSION, Gradebook, HEAD, MAX_BYTES};
use lightcone_import::{archive, decode};
use lightcone_words::controls::printable;

use crate::import::read_at_most;
use crate::{CliError, say, wildcards};

/// Builds a gradebook from `paths`, which may be hand-in files or folders and zips that contain them.
pub(super) fn gather(paths: &[PathBuf], err: &mut dyn Write) -> Result<Gradebook, CliError> {
    let mut book = Gradebook::default();
    for path in wildcards::expand(paths) {
        if path.is_dir() {
            files_below(&path)?.iter().for_each(|file| add_found(&mut book, file));
        } else if archive::is_zip(&path.to_string_lossy()) {
            add_found(&mut book, &path);
        } else {
            let bytes = read_at_most(&path, MAX_BYTES).map_err(|stop| without_name(stop, &path));
            book.add(path.display().to_string(), bytes.and_then(|bytes| checked_text(&decode(&bytes))));
        }
    }
    for file in book.skipped() {
        say(err, &format!("{}: skipped, as it is not a hand-in", printable(file)));
    }
    if book.rows().is_empty() {
        let folders: Vec<_> = paths.iter().map(|path| path.to_string_lossy()).collect();
        return Err(CliError::Refused(format!(
            "no hand-in in {}; name the folder or zip of the {EXTENSION} files",
            folders.join(", ")
        )));
    }
    Ok(book)
}

fn add_found(book: &mut Gradebook, file: &Path) {
    let name = file.display().to_string();
    if !archive::is_zip(&name) {
        return book.add_found(name, start(file, MAX_BYTES + 1), decode);
    }
    let size = file.metadata().map_or(0, |it| it.len());
    let zip = archive::check_size(size).and_then(|()| start(file, archive::MAX_BYTES));
    match zip.and_then(|zip| archive::files(&zip, HEAD, MAX_BYTES)) {
        Ok(entries) => {
            for (entry, bytes) in entries.into_iter().filter(|(entry, _)| !is_hidden(entry)) {
                book.add_found(format!("{name}/{entry}"), bytes, decode);
            }
        }
        Err(why) => book.add(name, Err(why)),
    }
}

/// Reads up to `length` bytes from the start of `file`.
fn start(file: &Path, length: usize) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let read = File::open(file).and_then(|open| open.take(length as u64).read_to_end(&mut bytes));
    read.map_err(|error| format!("cannot be read ({error}); check the path and permissions"))?;
    Ok(bytes)
}

/// Lists the non-hidden files in `folder` in sorted order. Recurses, because learning platforms export one
/// subfolder per learner.
fn files_below(folder: &Path) -> Result<Vec<PathBuf>, CliError> {
    let entries =
        std::fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>).map_err(|error| {
            let folder = folder.to_string_lossy();
            CliError::Refused(format!(
                "{} cannot be read ({error}); check the folder's permissions",
                printable(&folder)
            ))
        })?;
    let mut files = Vec::new();
    for entry in entries.iter().filter(|it| !is_hidden(&it.file_name().to_string_lossy())) {
        // `file_type` does not follow links, which could form a cycle.
        if entry.file_type().is_ok_and(|it| it.is_dir()) {
            files.extend(files_below(&entry.path())?);
        } else if entry.path().is_file() {
            files.push(entry.path());
        }
    }
    files.sort();
    Ok(files)
}

/// Returns a read error's message without the file name, which the gradebook already shows.
fn without_name(stop: CliError, file: &Path) -> String {
    let CliError::Refused(sentence) = stop else { return "cannot be read".to_owned() };
    let rest = sentence.trim_prefix(&file.display().to_string());
    rest.trim_start_matches([':', ' ']).to_owned()
}
