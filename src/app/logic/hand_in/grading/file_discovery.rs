//! Identifies the hand-ins among the files of a folder or zip archive.

use lightcone_formats::text::{Decoded, Decoder, normalised};
use lightcone_words::say;

use crate::logic::hand_in::{EXTENSION, Gradebook, MAX_BYTES, is_hand_in, pasted_html};

/// Returns whether a relative path is file system or tool metadata, such as a dotfile or `__MACOSX`, or
/// an editor's backup copy.
pub fn is_hidden(path: &str) -> bool {
    // A learner without a surname may be registered as ".", so that the folder's name starts with a dot.
    let is_dotted =
        |name: &str| name.strip_prefix('.').is_some_and(|it| !it.is_empty() && !it.starts_with([' ', '.']));
    path.ends_with('~') || path.split('/').any(|name| name == "__MACOSX" || is_dotted(name))
}

/// Returns whether a file name has the hand-in extension.
pub fn is_named(name: &str) -> bool {
    name.to_ascii_lowercase().ends_with(EXTENSION)
}

/// Returns whether a file is a hand-in, or an HTML page into which one was pasted. One in a wrong encoding
/// counts too, so that it is reported instead of skipped.
pub fn holds_hand_in(file: &Decoded<'_>) -> bool {
    let text = normalised(&file.text.replace('\0', ""));
    is_hand_in(&text) || pasted_html::from_html(&text).is_some()
}

/// Returns the text of a file that is to be graded.
///
/// # Errors
/// Fails if the file is a hand-in in a wrong encoding. Other files are left to the parser to reject, because
/// saving them as UTF-8 would not help.
pub fn checked_text(file: &Decoded<'_>) -> Result<String, String> {
    match file.problem() {
        Some(why) if holds_hand_in(file) => Err(why.to_string()),
        _ => Ok(normalised(&file.text)),
    }
}

impl Gradebook {
    /// Adds a file from a folder or zip archive, given its first [`MAX_BYTES`] + 1 bytes, or records it as
    /// skipped. A damaged hand-in is recognised by its file name, and a renamed one by its first line.
    pub fn add_found(&mut self, file: String, bytes: Result<Vec<u8>, String>, decoder: Decoder) {
        let name = file.to_ascii_lowercase();
        let is_large = bytes.as_ref().is_ok_and(|bytes| bytes.len() > MAX_BYTES);
        let decoded = match bytes {
            Ok(ref bytes) => Ok(decoder(bytes)),
            Err(why) => Err(why),
        };
        let may_be_one = match &decoded {
            Ok(decoded) => holds_hand_in(decoded),
            Err(_) => name.ends_with(".txt") || name.ends_with(".zip"),
        };
        if !may_be_one && !is_named(&name) {
            return self.skipped.push(file);
        }
        let text = decoded.and_then(|decoded| checked_text(&decoded));
        self.add(file, if is_large { Err(say!("hand-in.too-large", mib = MAX_BYTES >> 20)) } else { text });
    }

    /// Returns the names of the files that were skipped because they are not hand-ins.
    pub fn skipped(&self) -> &[String] {
        &self.skipped
    }
}
