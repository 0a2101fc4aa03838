//! How the words of a trace are shown. The trace and its hash keep the program's own word.

use std::collections::BTreeMap;
use std::sync::LazyLock;

/// What a learner reads for a program's label or a fault's effect: its text in `labels.txt`, or else the word itself.
///
/// ```
/// # mod lightcone { pub mod words { pub use lightcone_engine::label; } }
/// assert_eq!(lightcone::words::label("borrow"), "lease?");
/// assert_eq!(lightcone::words::label("a word of my own"), "a word of my own");
/// ```
pub fn label(word: &str) -> &str {
    static LABELS: LazyLock<BTreeMap<String, &str>> = LazyLock::new(|| {
        let entries = lightcone_words::entries(crate::LABELS);
        entries.map(|(word, text)| (word.replace(';', ":"), text)).collect()
    });
    LABELS.get(word).map_or(word, |text| text)
}
