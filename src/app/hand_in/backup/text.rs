//! The backup as text. It follows a hand-in's `end`, where older graders ignore it, and damage to it costs no points.

use super::{Backup, keys};
use crate::hand_in::first_word;

const HEAD: &str = "lightcone-backup";
const VERSION: &str = "1";
const ITEM: &str = "item";
const END: &str = "backup-end";

/// The most bytes that the first and the last line take.
pub(super) const FRAME: usize = HEAD.len() + VERSION.len() + END.len() + 3;

/// The lines of one item.
pub(super) fn item(key: &str, value: &str) -> String {
    let mut text = [ITEM, " ", key, "\n"].concat();
    for line in value.split('\n') {
        text += ["| ", line].concat().trim_end();
        text.push('\n');
    }
    text
}

impl Backup {
    /// Its lines; none if it is empty.
    pub(in crate::hand_in) fn write(&self) -> String {
        if self.items.is_empty() {
            return String::new();
        }
        let items: String = self.items.iter().map(|(key, value)| item(key, value)).collect();
        [HEAD, " ", VERSION, "\n", &items, END, "\n"].concat()
    }

    /// Reads the trimmed lines after a hand-in's `end`. It keeps each item that is whole.
    pub(in crate::hand_in) fn read(lines: &[&str]) -> Self {
        let mut backup = Self::default();
        match lines.first().map(|line| first_word(line)) {
            Some((HEAD, VERSION)) => {}
            Some((HEAD, _)) => return Self { is_partial: true, ..backup },
            _ => return backup,
        }
        let mut open: Option<(&str, Vec<&str>)> = None;
        for line in &lines[1..] {
            let (word, key) = first_word(line);
            if let Some((text, (_, value))) = line.strip_prefix('|').zip(open.as_mut()) {
                value.push(text.strip_prefix(' ').unwrap_or(text));
            } else if word == ITEM || *line == END {
                if let Some((key, value)) = open.replace((key, Vec::new())) {
                    backup.is_partial |= !backup.add(key, &value.join("\n"));
                }
                if *line == END {
                    return backup;
                }
            } else {
                (open, backup.is_partial) = (None, true);
            }
        }
        Self { is_partial: true, ..backup }
    }

    /// Adds an item, unless its key is none of a backup. A file must not set any other key of the storage.
    fn add(&mut self, key: &str, value: &str) -> bool {
        let is_plain = key.chars().all(|sign| sign.is_alphanumeric() || "-/,".contains(sign));
        let is_item = is_plain && keys::item(key).is_some() && key != keys::EARLIER_FIGURE;
        is_item && !value.is_empty() && self.items.insert(key.to_owned(), value.to_owned()).is_none()
    }
}
