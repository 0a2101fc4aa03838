//! The ways to strike out a part of a text, and their IDs.

use std::ops::Range;

use lightcone_engine::sim::Word;

/// The number of a rule's words that its ID begins with.
const ID_WORDS: usize = 3;

/// A way to leave out a test, a statement or a write to the disk.
#[derive(Clone, Debug)]
pub struct Strike {
    /// An ID such as `ballot-promised-3f2a.false`. It depends on the rule's words, its handler and its role, and so
    /// survives edits elsewhere.
    pub id: Word,
    /// What the strike does.
    pub kind: StrikeKind,
    /// The struck words.
    pub words: String,
    /// The bytes that stand for the strike in the text. A test has two strikes, of which one is at its keyword.
    pub range: Range<usize>,
    /// The index of its line.
    pub line: usize,
    /// The index of its role.
    pub role: usize,
    /// Whether the statement only informs the properties, so that a failure without it says nothing.
    pub is_report: bool,
}

/// The kinds of [`Strike`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StrikeKind {
    /// A test is always false.
    False,
    /// A test is always true.
    True,
    /// An operand of `and` or `or` is left out.
    Drop,
    /// A statement is skipped.
    Skip,
    /// A `disk` variable is lost in a crash.
    Volatile,
}

impl StrikeKind {
    /// Returns the part of a strike's ID after the dot.
    pub const fn id(self) -> &'static str {
        match self {
            Self::False => "false",
            Self::True => "true",
            Self::Drop => "drop",
            Self::Skip => "skip",
            Self::Volatile => "volatile",
        }
    }
}

/// Returns an ID for `words` within `owner` that none of the `earlier` strikes has.
pub(crate) fn new_id(earlier: &[Strike], owner: &str, words: &str, kind: StrikeKind) -> Word {
    // Spaces and the spelling of symbols do not change a rule.
    let plain = words.replace("<-", "←").replace("<=", "≤").replace(">=", "≥").replace("!=", "≠");
    let plain = String::from_iter(plain.chars().filter(|it| !it.is_whitespace() && !"\"'“”‘’".contains(*it)));
    let parts = words.split(|it: char| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty());
    let slug =
        String::from_iter(parts.take(ID_WORDS).flat_map(|it| [&it[..it.len().min(12)], "-"])).to_lowercase();
    let mut hash = lightcone_words::fnv::hash32([owner, &plain].join("\n").as_bytes());
    loop {
        let id = format!("{slug}{:04x}.{}", (hash ^ (hash >> 16)) & 0xffff, kind.id());
        if earlier.iter().all(|it| it.id != id.as_str()) {
            return id.into();
        }
        hash = hash.wrapping_add(1);
    }
}
