//! Words: what programs, scripts and logs call things, whether they stand in the source or are made while the run goes on.

use std::borrow::Borrow;
use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

use serde::{Serialize, Serializer};

/// What something is called: a label, a timer, a key on a disk, an order.
///
/// Whatever takes one takes a `"word"` from the source as it is, which costs nothing, and a `String` that was made at run
/// time as well. It reads like a `&str`.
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
    /// Behind a pointer of its own, so that a word is no larger than a `&str`: each message that is sent has one.
    Made(Arc<String>),
}

impl Word {
    /// A word of the source.
    pub const fn new(word: &'static str) -> Self {
        Self(Text::Static(word))
    }

    /// The word as text, to be matched.
    #[inline]
    pub fn as_str(&self) -> &str {
        match &self.0 {
            Text::Static(word) => word,
            Text::Made(word) => word,
        }
    }

    /// The word if it is one of the source, which is always found at the same address.
    #[inline]
    pub(super) fn in_source(&self) -> Option<&'static str> {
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

/// A word and perhaps a number: what stands beside an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Label {
    pub(crate) word: Word,
    pub(crate) number: Option<u32>,
}
