//! What is wrong with a learner's text: where, what, and a way out.

use std::fmt;

use crate::text::shown;

/// A place in the text, both counted from 1. 0 stands for "no place in particular".
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Spot {
    /// The line.
    pub line: u32,
    /// The character of the line.
    pub column: u32,
}

impl From<proc_macro2::Span> for Spot {
    fn from(span: proc_macro2::Span) -> Self {
        let start = span.start();
        Self { line: start.line as u32, column: start.column as u32 + 1 }
    }
}

/// When it went wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// Before anything ran: `rustc` refuses it as well, or the interpreter does not know it.
    Reading,
    /// While it ran: the compiled program would panic at this place, or it came to no end.
    Running,
    /// It needed more steps than one call is given here. The compiled program might go on.
    Spent,
    /// It needed more calls within calls than there are here. The compiled program might go on.
    Deep,
    /// It kept more values than there is room for here. The compiled program might go on.
    Full,
    /// It met a gap that is still to be filled: not wrong, but not written yet.
    Unwritten,
}

impl When {
    /// Whether a limit of the interpreter was reached, so that the compiled program might go on.
    #[must_use]
    pub fn is_limit(self) -> bool {
        matches!(self, Self::Spent | Self::Deep | Self::Full)
    }
}

/// One mistake, told as rustc tells it where rustc has words for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// Where.
    pub at: Spot,
    /// When it shows.
    pub when: When,
    /// What is wrong, without a full stop.
    pub what: String,
    /// A way out, or nothing.
    pub help: String,
}

impl Diagnostic {
    pub(crate) fn reading(at: impl Into<Spot>, what: impl Into<String>) -> Self {
        Self { at: at.into(), when: When::Reading, what: shown(&what.into()), help: String::new() }
    }

    /// Refuses what may well be valid Rust.
    pub(crate) fn unsupported(at: impl Into<Spot>, what: &str, help: &str) -> Self {
        Self::reading(at, format!("{what} isn't supported here")).help(help)
    }

    pub(crate) fn running(at: Spot, what: impl Into<String>) -> Self {
        Self { at, when: When::Running, what: what.into(), help: String::new() }
    }

    pub(crate) fn spent(at: Spot, what: impl Into<String>) -> Self {
        Self { when: When::Spent, ..Self::running(at, what) }
    }

    pub(crate) fn deep(at: Spot, what: impl Into<String>) -> Self {
        Self { when: When::Deep, ..Self::running(at, what) }
    }

    pub(crate) fn full(at: Spot, what: impl Into<String>) -> Self {
        Self { when: When::Full, ..Self::running(at, what) }
    }

    pub(crate) fn help(mut self, help: impl Into<String>) -> Self {
        self.help = shown(&help.into());
        self
    }

    /// The fault as lines for a terminal: the place, the line of `text` with a mark below it, and the way out.
    #[must_use]
    pub fn show(&self, text: &str) -> String {
        let mut shown = format!("{self}\n");
        if let Some(line) = text.lines().nth((self.at.line as usize).wrapping_sub(1)) {
            let before: String = line.chars().take(self.at.column.saturating_sub(1) as usize).collect();
            let blank: String = before.chars().map(|c| if c == '\t' { c } else { ' ' }).collect();
            shown += &format!("    {line}\n    {blank}^\n");
        }
        if !self.help.is_empty() {
            shown += &format!("  help: {}\n", self.help);
        }
        shown
    }
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.at.line > 0 {
            write!(f, "line {}: {}", self.at.line, self.what)
        } else {
            f.write_str(&self.what)
        }
    }
}

impl std::error::Error for Diagnostic {}
