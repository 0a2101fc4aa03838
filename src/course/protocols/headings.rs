//! Splits the protocol file into entries, and lists their titles without referring to any scene.

use std::sync::LazyLock;

pub(super) const FILE: &str = super::catalogue::ENTRIES;

/// A protocol's metadata for the gallery and for links. Its texts are in English, so pass them to
/// `translate`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heading {
    /// The protocol's ID in addresses, such as `two-phase-commit`.
    pub id: &'static str,
    /// The protocol's standard name.
    pub title: &'static str,
    /// One sentence that says what the protocol does.
    pub summary: &'static str,
    /// The ID of the lesson that teaches the protocol.
    pub lesson: &'static str,
}

impl Heading {
    /// Returns whether `source` is a sandbox program that the protocol ran in an earlier release.
    pub fn has_program(&self, source: &str) -> bool {
        super::released::protocol_of(source) == Some(self.id)
    }
}

/// A line as `(number, key, value)`. A line without a colon is a key with an empty value.
pub(super) type Line = (usize, &'static str, &'static str);

/// The part of a file that defines one protocol.
pub(super) struct Entry {
    pub id: &'static str,
    /// The lines, numbered so that `[ID]` is line 1, as it is in its `protocol.txt`.
    pub lines: Vec<Line>,
}

impl Entry {
    /// Returns the first value of `key`, or an empty string if there is none.
    pub(super) fn value(&self, key: &str) -> &'static str {
        self.lines.iter().find(|line| line.1 == key).map_or("", |line| line.2)
    }

    pub(super) fn heading(&self) -> Heading {
        Heading {
            id: self.id,
            title: self.value("title"),
            summary: self.value("summary"),
            lesson: self.value("lesson"),
        }
    }
}

fn entries(file: &'static str) -> Vec<Entry> {
    let (mut entries, mut number) = (Vec::new(), 0);
    for line in file.lines().map(str::trim) {
        number += 1;
        if let Some(id) = line.strip_circumfix('[', ']') {
            entries.push(Entry { id, lines: Vec::new() });
            number = 1;
        } else if let Some(entry) = entries.last_mut()
            && !line.is_empty()
            && !line.starts_with('#')
        {
            let (key, value) = line.split_once(':').unwrap_or((line, ""));
            entry.lines.push((number, key.trim(), value.trim()));
        }
    }
    entries
}

pub(super) fn entry(file: &'static str, id: &str) -> Option<Entry> {
    entries(file).into_iter().find(|entry| entry.id == id)
}

/// Returns the headings of the built-in protocols, in the gallery's order.
pub fn headings() -> &'static [Heading] {
    static ALL: LazyLock<Vec<Heading>> = LazyLock::new(|| entries(FILE).iter().map(Entry::heading).collect());
    &ALL
}

/// Looks up the heading of a built-in protocol, or that of the user's drawing or algorithm.
pub fn heading(id: &str) -> Option<&'static Heading> {
    headings()
        .iter()
        .chain([&super::drawing::HEADING, &super::algorithm::HEADING])
        .find(|heading| heading.id == id)
}
