//! The arrow styles and enclosing blocks of a sequence diagram, which its events do not record.
//!
//! The importer writes an outline, and the simulator infers from it which step waits for which.

use lightcone_engine::base::{EventId, NodeId};
use serde::{Deserialize, Serialize};

/// The structure of one path through an imported sequence diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outline {
    /// The diagram as its author wrote it. Reading this text alone gives the same diagram.
    pub text: String,
    /// The number of the first line of `text` in the user's input. All line numbers refer to that input.
    pub first_line: u32,
    /// The blocks on this path that offer a choice of branch.
    pub choices: Vec<Choice>,
    /// The lanes that are declared as actors.
    pub people: Vec<NodeId>,
    /// The messages and notes on this path, in the order in which they are written.
    pub lines: Vec<Line>,
}

/// An `alt`, `opt` or `break` block.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// The number of the line that opens the block.
    pub line: u32,
    /// The label of each branch. A block with a single branch can also be skipped.
    pub branches: Vec<String>,
    /// The index of the branch that is drawn. It is 1 for a single branch that is skipped.
    pub taken: usize,
}

/// The labels of branches that state no condition.
const KEYWORDS: [&str; 7] = ["alt", "else", "otherwise", "opt", "break", "critical", "option"];

impl Choice {
    /// Iterates over the conditions of the branches, and whether each holds on this path.
    pub fn conditions(&self) -> impl Iterator<Item = (&str, bool)> + Clone {
        let all = self.branches.iter().enumerate().map(|(index, it)| (it.as_str(), index == self.taken));
        all.filter(|(label, _)| !KEYWORDS.iter().any(|it| it.eq_ignore_ascii_case(label)))
    }
}

/// A message or a note.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The line number. Several messages can share one.
    pub number: u32,
    /// The send event or local event. For a message from outside, it is the receive event.
    pub event: EventId,
    /// The label without markup, and not shortened.
    pub label: String,
    /// Whether this is a note.
    pub is_note: bool,
    /// Whether the arrow is dashed.
    pub is_dashed: bool,
    /// Whether the arrow is asynchronous, as Mermaid's `-)` and PlantUML's `->>` are.
    pub is_async: bool,
    /// Whether the message creates its receiver.
    pub creates: bool,
    /// The parallel blocks around the line, as a unique number for each block and the index of the branch.
    /// Simultaneous messages, such as the halves of a two-way arrow, count as branches of a block.
    pub parallel: Vec<(u32, usize)>,
    /// A unique number for each block around the line that could have been skipped.
    pub optional: Vec<u32>,
    /// The label of another branch of the innermost `alt` around the line, if any.
    pub alternative: Option<String>,
}
