//! Which files of a folder or a zip are hand-ins.

use lightcone_course::lesson::decode;
use lightcone_words::say;

use super::{EXTENSION, Gradebook, MAX_BYTES, is_hand_in, pasted};

/// Whether a path below a folder or in a zip is metadata of a file system or a tool.
pub fn is_hidden(path: &str) -> bool {
    // A learner without a surname may be registered as ".", which then begins the folder's name.
    let is_dotted =
        |name: &str| name.strip_prefix('.').is_some_and(|it| !it.is_empty() && !it.starts_with([' ', '.']));
    path.split('/').any(|name| name == "__MACOSX" || is_dotted(name))
}

/// Whether a file's name is that of a hand-in.
pub fn is_named(name: &str) -> bool {
    name.to_ascii_lowercase().ends_with(EXTENSION)
}

/// Whether a text is a hand-in, or a platform's page into which one was pasted.
pub fn holds_hand_in(text: &str) -> bool {
    is_hand_in(text) || pasted::from_html(text).is_some()
}

impl Gradebook {
    /// Adds a file of a folder or a zip by its first [`MAX_BYTES`] + 1 bytes, or notes it as skipped. A damaged hand-in gets its
    /// row by its name, and a renamed one by its first line.
    #[doc(hidden)]
    pub fn add_found(&mut self, file: String, bytes: Result<Vec<u8>, String>) {
        let name = file.to_ascii_lowercase();
        let is_large = bytes.as_ref().is_ok_and(|bytes| bytes.len() > MAX_BYTES);
        let text = bytes.map(|bytes| decode(&bytes));
        let may_be_one = match &text {
            Ok(text) => holds_hand_in(text),
            Err(_) => name.ends_with(".txt") || name.ends_with(".zip"),
        };
        if !may_be_one && !is_named(&name) {
            return self.skipped.push(file);
        }
        self.add(file, if is_large { Err(say!("hand-in.too-large", mib = MAX_BYTES >> 20)) } else { text });
    }

    /// The files of folders and zips that are no hand-ins.
    #[doc(hidden)]
    pub fn skipped(&self) -> &[String] {
        &self.skipped
    }
}
