//! The text of a catalogue entry (such as a fault or a clock), taken from the module comment of its file.
//!
//! The comment has fixed headings. Using it as the learner's description too keeps the two from drifting
//! apart. Must not depend on the kind of entry.

/// The description of a fault, clock or other catalogue entry, split into a summary and sections with
/// headings. Each part may contain Markdown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Doc {
    /// The text before the first heading.
    pub summary: String,
    /// The `(heading, text)` pairs, in source order.
    pub sections: Vec<(String, String)>,
}

impl Doc {
    /// Parses the opening `//!` comment of a file, as extracted by [`module_doc!`](crate::module_doc).
    pub fn parse(comment: &str) -> Self {
        let mut doc = Self { summary: String::new(), sections: Vec::new() };
        for line in comment.lines() {
            let line = line.trim_start_matches("//!");
            let line = line.trim_prefix(' ');
            if let Some(heading) = line.strip_prefix("# ") {
                doc.sections.push((heading.trim().to_owned(), String::new()));
                continue;
            }
            let text = match doc.sections.last_mut() {
                Some((_, text)) => text,
                None => &mut doc.summary,
            };
            text.push_str(line);
            text.push('\n');
        }
        for text in doc.sections.iter_mut().map(|(_, text)| text).chain([&mut doc.summary]) {
            *text = text.trim().to_owned();
        }
        doc
    }

    /// Returns whether the description is complete. It needs a summary and exactly these non-empty sections,
    /// in order: "What it does", "The assumption it breaks", "What to look for" and "Sources".
    pub fn is_whole(&self) -> bool {
        let headings = ["What it does", "The assumption it breaks", "What to look for", "Sources"];
        !self.summary.is_empty()
            && self.sections.iter().map(|(heading, _)| heading).eq(headings)
            && self.sections.iter().all(|(_, text)| !text.is_empty())
    }

    /// Returns the text under `heading`, or `None` if there is no such section.
    pub fn section(&self, heading: &str) -> Option<&str> {
        self.sections.iter().find(|(h, _)| h == heading).map(|(_, text)| text.as_str())
    }
}

/// Expands to the opening `//!` comment of a source file, as a `&'static str`.
///
/// Only the comment ends up in the binary. In WebAssembly the string is empty, because the page fetches long
/// texts on demand.
///
/// ```
/// const DOC: &str = lightcone_engine::module_doc!("doc.rs");
/// assert!(DOC.lines().next().is_some_and(|line| !line.is_empty()));
/// ```
#[cfg(not(target_arch = "wasm32"))]
#[macro_export]
macro_rules! module_doc {
    ($file:literal) => {{
        const SOURCE: &[u8] = include_bytes!($file);
        const LENGTH: usize = $crate::base::comment_length(SOURCE);
        const COMMENT: [u8; LENGTH] = $crate::base::comment_bytes(SOURCE);
        match ::core::str::from_utf8(&COMMENT) {
            Ok(text) => text,
            Err(_) => "",
        }
    }};
}

/// Expands to an empty string, because module comments are not embedded in the WebAssembly build.
#[cfg(target_arch = "wasm32")]
#[macro_export]
macro_rules! module_doc {
    ($file:literal) => {
        ""
    };
}

/// Returns the length in bytes of the `//!` lines at the start of `source`.
#[doc(hidden)]
pub const fn comment_length(source: &[u8]) -> usize {
    let mut at = 0;
    while at + 2 < source.len() && source[at] == b'/' && source[at + 1] == b'/' && source[at + 2] == b'!' {
        while at < source.len() && source[at] != b'\n' {
            at += 1;
        }
        at += 1;
    }
    if at > source.len() { source.len() } else { at }
}

/// Returns the first `N` bytes of `source`.
#[doc(hidden)]
pub const fn comment_bytes<const N: usize>(source: &[u8]) -> [u8; N] {
    let mut bytes = [0; N];
    let mut at = 0;
    while at < N {
        bytes[at] = source[at];
        at += 1;
    }
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comment_is_parsed_into_summary_and_sections() {
        let doc = Doc::parse(
            "//! One line.\n//!\n//! # What it does\n//! Loses packets,\n//! some twice.\n//! # Sources\n//! A paper.\n",
        );
        assert_eq!(doc.summary, "One line.");
        assert_eq!(doc.section("What it does"), Some("Loses packets,\nsome twice."));
        assert_eq!(doc.section("Sources"), Some("A paper."));
        assert_eq!(doc.section("What to look for"), None);
    }

    #[test]
    fn module_doc_macro_extracts_only_the_comment_at_the_top_of_the_file() {
        let text = crate::module_doc!("doc.rs");
        assert!(text.starts_with("//! The text of a catalogue entry"));
        assert!(!text.contains("pub struct"));
    }
}
