//! A cheaply cloned string type for the names that programs, scripts and logs use.

use std::borrow::Borrow;
use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

use serde::{Serialize, Serializer};

/// A static or dynamic string that names a label, timer, disk key or command.
///
/// It can be created from a string literal at no cost, or from a `String` built at run time. It dereferences
/// to `str`.
///
/// # Example
/// ```
/// # use lightcone_engine as lightcone;
/// use lightcone::sim::{TimerId, Word};
///
/// const ROUND: TimerId = TimerId::new("round", 0);
/// let made = Word::from(format!("ro{}", "und"));
/// assert!(made == "round" && made == ROUND.name && made.len() == 5);
/// ```
#[derive(Clone)]
pub struct Word(Text);

#[derive(Clone)]
enum Text {
    Static(&'static str),
    /// A run-time string, behind a thin pointer so that `Word` is no larger than `&str`. Every sent message
    /// contains one.
    Made(Arc<String>),
}

impl Word {
    /// Creates a word from a static string.
    pub const fn new(word: &'static str) -> Self {
        Self(Text::Static(word))
    }

    /// Returns the word as a string slice, for example for pattern matching.
    #[inline]
    pub fn as_str(&self) -> &str {
        match &self.0 {
            Text::Static(word) => word,
            Text::Made(word) => word,
        }
    }

    /// Returns the string if it is static, and therefore has a stable address.
    #[inline]
    pub(super) fn as_static(&self) -> Option<&'static str> {
        match self.0 {
            Text::Static(word) => Some(word),
            Text::Made(_) => None,
        }
    }
}

impl From<&'static str> for Word {
    #[inline]
    fn from(word: &'static str) -> Self {
        Self::new(word)
    }
}

impl From<String> for Word {
    fn from(word: String) -> Self {
        Self(Text::Made(Arc::new(word)))
    }
}

impl Default for Word {
    fn default() -> Self {
        Self::new("")
    }
}

impl From<&Self> for Word {
    fn from(word: &Self) -> Self {
        word.clone()
    }
}

impl Deref for Word {
    type Target = str;

    #[inline]
    fn deref(&self) -> &str {
        self.as_str()
    }
}

impl Borrow<str> for Word {
    fn borrow(&self) -> &str {
        self
    }
}

impl PartialEq for Word {
    #[inline]
    fn eq(&self, other: &Self) -> bool {
        self.as_str() == other.as_str()
    }
}

impl Eq for Word {}

impl PartialEq<str> for Word {
    fn eq(&self, other: &str) -> bool {
        self.as_str() == other
    }
}

impl PartialEq<&str> for Word {
    fn eq(&self, other: &&str) -> bool {
        self.as_str() == *other
    }
}

impl PartialEq<Word> for &str {
    fn eq(&self, other: &Word) -> bool {
        *self == other.as_str()
    }
}

impl PartialOrd for Word {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Word {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        self.as_str().cmp(other.as_str())
    }
}

impl fmt::Debug for Word {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self.as_str(), f)
    }
}

impl fmt::Display for Word {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self)
    }
}

impl Serialize for Word {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self)
    }
}

/// The label of an event: a text and an optional number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Label {
    pub(crate) word: Word,
    pub(crate) number: Option<u32>,
}
