//! The text format of the backup. It comes after a hand-in's `end` line, so older graders ignore it and
//! damage to it costs no points.

use super::{Backup, policy};
use crate::logic::hand_in::first_word;
use crate::logic::storage::keys::EARLIER_FIGURE;

const HEAD: &str = "lightcone-backup";
const VERSION: &str = "1";
const ITEM: &str = "item";
const END: &str = "backup-end";

/// The combined size of the backup's first and last line, in bytes.
pub(super) const FRAME: usize = HEAD.len() + VERSION.len() + END.len() + 3;

/// Serialises one key-value pair of the backup.
pub(super) fn item(key: &str, value: &str) -> String {
    let mut text = [ITEM, " ", key, "\n"].concat();
    for line in value.split('\n') {
        text += ["| ", line].concat().trim_end();
        text.push('\n');
    }
    text
}

impl Backup {
    /// Serialises the backup. An empty backup produces an empty string.
    pub(crate) fn write(&self) -> String {
        if self.items.is_empty() {
            return String::new();
        }
        let items: String = self.items.iter().map(|(key, value)| item(key, value)).collect();
        [HEAD, " ", VERSION, "\n", &items, END, "\n"].concat()
    }

    /// Parses the backup from the trimmed lines after a hand-in's `end`. Every intact item is kept, even if
    /// others are damaged.
    pub(crate) fn read(lines: &[&str]) -> Self {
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
                value.push(text.trim_prefix(' '));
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

    /// Adds an item, and returns whether it was valid and new. Only backup keys are accepted, because a file
    /// must not be able to set other keys in the browser's storage.
    fn add(&mut self, key: &str, value: &str) -> bool {
        let is_plain = key.chars().all(|sign| sign.is_alphanumeric() || "-/,".contains(sign));
        let is_item = is_plain && policy(key).is_some() && key != EARLIER_FIGURE.name();
        is_item && !value.is_empty() && self.items.insert(key.to_owned(), value.to_owned()).is_none()
    }
}
