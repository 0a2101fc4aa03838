//! The [`Rulebook`] of a protocol. For the classic protocols, it connects pseudocode to the branches that their
//! programs record.
//!
//! Each of those has a `rules.txt` in its folder, whose format `docs/development/protocol.md` describes.

mod book;
mod choices;
mod code;
mod compiled;
mod condition;
mod loaded;
mod marks;
mod parser;
mod path;
mod procedures;
mod reviewed;
mod safeguard;
mod state;
mod values;

use std::sync::{Arc, OnceLock};

use lightcone_engine::sim::Settings;

pub use self::book::{Choice, Explanation, Listing, Replay, Rulebook, StateChange};
pub use self::code::{CodeLine, Piece, TracedLine};
pub use self::condition::Condition;
pub(super) use self::loaded::NOT_LOADED;
pub use self::loaded::{of, provide};
pub use self::marks::Mark;
pub(super) use self::marks::tidy_test;
pub use self::parser::parse;
pub use self::path::{Outcome, Path, ShownLine};
pub use self::reviewed::{ReviewedRun, SCENARIO_PREFIX};
pub use self::safeguard::Safeguard;
pub use self::state::StateField;
pub use self::values::{Values, show};
use crate::lesson::read_setting;
use crate::scenes::RunSpec;

/// The rules of one protocol. Its sentences, titles and choices are in English, so pass them to `translate`.
#[derive(Debug, Default)]
pub struct Rules {
    /// The kinds of node, in the file's order.
    pub roles: Vec<Role>,
    /// The safeguards, in the file's order.
    pub safeguards: Vec<Safeguard>,
}

/// The rules of one kind of node.
#[derive(Debug)]
pub struct Role {
    /// The role's name, such as `Acceptor`.
    pub title: &'static str,
    /// The IDs of the nodes that have this role.
    pub nodes: Vec<&'static str>,
    /// The variables to show before and after a handler.
    pub state: Vec<StateField>,
    /// The handlers, procedures and definitions, in the file's order.
    pub handlers: Vec<Handler>,
}

/// The pseudocode that handles one kind of input. A procedure or a list of definitions is a handler without an ID.
#[derive(Debug)]
pub struct Handler {
    /// The handler's lines. The first begins with `on`, and has the handler's ID. Each call is followed by a copy of
    /// the procedure's lines.
    pub lines: Vec<Line>,
    /// The heading for one call, or `None` for "NODE receives MESSAGE".
    pub title: Option<&'static str>,
    /// The names of the role's variables to show, or `None` for all of them.
    pub shows: Option<Vec<&'static str>>,
    /// The further variables and recorded values that a question of *Predict* shows.
    pub given: Vec<&'static str>,
}

/// A line of pseudocode.
#[derive(Clone, Debug)]
pub struct Line {
    /// The level of indentation, which is 0 for the line that begins with `on`.
    pub depth: usize,
    /// The levels by which a procedure's line is nested in its caller, or 0 for a handler's own line.
    pub call_depth: usize,
    /// The kind of statement.
    pub kind: LineKind,
    /// The pseudocode, including its keyword.
    pub text: &'static str,
    /// The pseudocode without its struck words.
    pub kept: &'static str,
    /// The words that safeguards can strike out.
    pub marks: Vec<Mark>,
    /// The line with each non-empty subset of `marks` struck out, at the index that is the subset's bit mask minus 1.
    struck_forms: Vec<Self>,
    /// The result of [`Self::pieces`], once the line has been shown.
    pieces: OnceLock<Arc<[Piece]>>,
    /// The ID that the program records here, if any.
    pub id: Option<&'static str>,
    /// The test of an `if` or `elif`.
    pub condition: Option<Condition>,
    /// What the node does here and why, with placeholders for the recorded values.
    pub sentence: Option<&'static str>,
    /// The text with which *Predict* offers this branch, if it does.
    pub choice: Option<&'static str>,
    /// The settings that the branch needs, each as a dial's name and its possible values.
    pub only: Vec<(&'static str, Vec<&'static str>)>,
    /// The lines that replace this one in special cases. The first whose case applies is used.
    pub variants: Vec<Self>,
    /// The settings and tests under which a variant applies, or `None` if the line is no variant.
    pub case: Option<&'static str>,
}

/// The kinds of [`Line`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the variants are the pseudocode's keywords")]
pub enum LineKind {
    /// The first line of a handler, a procedure or a list of definitions.
    On,
    If,
    Elif,
    Else,
    /// A line without a keyword.
    Do,
}

impl Rules {
    /// Looks up a safeguard by its ID.
    pub fn safeguard(&self, id: &str) -> Option<&Safeguard> {
        self.safeguards.iter().find(|it| it.id == id)
    }

    /// Returns the role of the node with the ID `node`.
    pub fn role_of(&self, node: &str) -> Option<&Role> {
        self.roles.iter().find(|role| role.nodes.contains(&node))
    }
}

impl Role {
    /// Looks up a handler by its ID.
    pub fn handler(&self, id: &str) -> Option<&Handler> {
        self.handlers.iter().find(|handler| handler.id() == id)
    }

    /// Returns the variables to show before and after `handler`.
    pub fn state_of(&self, handler: &Handler) -> impl Iterator<Item = &StateField> {
        self.state
            .iter()
            .filter(|field| handler.shows.as_ref().is_none_or(|names| names.contains(&field.name)))
    }
}

impl Handler {
    /// Returns the ID that the program records on entering the handler.
    pub fn id(&self) -> &'static str {
        self.lines[0].id.unwrap_or_default()
    }

    /// Returns the name of the input, such as `Prepare` in `on Prepare(n) from p:`.
    pub fn input(&self) -> &'static str {
        self.head().split(['(', ' ', ':', ',']).next().unwrap_or_default()
    }

    /// Returns the names of the input's fields, such as `n` in `on Prepare(n) from p:`.
    pub fn fields(&self) -> impl Iterator<Item = &'static str> + use<> {
        let list = self.head().split_once('(').and_then(|(_, rest)| rest.split_once(')'));
        list.into_iter().flat_map(|(list, _)| list.split(',').map(str::trim))
    }

    /// Returns the name of the message's sender, such as `p` in `on Prepare(n) from p:`.
    pub fn sender(&self) -> Option<&'static str> {
        let name = self.head().rsplit_once(" from ")?.1;
        (!name.contains(' ')).then_some(name)
    }

    fn head(&self) -> &'static str {
        self.lines[0].head().trim_start_matches("on ")
    }

    /// Returns the index of the line that line `index` is nested in.
    pub(super) fn parent(&self, index: usize) -> Option<usize> {
        self.lines[..index].iter().rposition(|line| line.level() < self.lines[index].level())
    }

    /// Returns the index of the `if` or `elif` that line `index` continues.
    pub(super) fn previous_test(&self, index: usize) -> Option<usize> {
        let line = &self.lines[index];
        if !matches!(line.kind, LineKind::Elif | LineKind::Else) {
            return None;
        }
        let previous = self.lines[..index].iter().rposition(|it| it.level() <= line.level())?;
        let is_test = matches!(self.lines[previous].kind, LineKind::If | LineKind::Elif);
        (is_test && self.lines[previous].level() == line.level()).then_some(previous)
    }
}

impl Line {
    /// Returns the text before the first colon: the keyword with its input or test.
    pub fn head(&self) -> &'static str {
        self.kept.split(':').next().unwrap_or_default()
    }

    /// Returns the words of the test of an `if` or `elif`.
    pub fn test(&self) -> Option<&'static str> {
        let (_, test) = self.head().split_once(' ')?;
        matches!(self.kind, LineKind::If | LineKind::Elif).then_some(test)
    }

    /// Returns what the line does, without its keyword and test.
    pub fn action(&self) -> &'static str {
        match self.kind {
            LineKind::Do => self.kept,
            _ => self.kept.split_once(':').map_or("", |(_, action)| action.trim()),
        }
    }

    /// Returns whether the line is a branch that is never taken, because its whole test is struck out.
    pub fn is_never_taken(&self) -> bool {
        self.head().ends_with("if never")
    }

    /// Returns whether the handler ends with this line.
    fn is_final(&self) -> bool {
        self.action().ends_with("return")
    }

    /// Returns the level of indentation within the handler, with the procedures that it calls.
    pub const fn level(&self) -> usize {
        self.depth + self.call_depth
    }

    /// Returns the first variant that applies to a call with these `values`, or else the line itself.
    fn variant(&self, values: &Values<'_>, run: &RunSpec) -> &Self {
        let holds = |part: &'static str| match part.split_once(" = ") {
            Some((dial, choices)) if dial.contains('.') => {
                choices.split(" | ").any(|choice| is_set(run, dial, choice) == Ok(true))
            }
            _ => Condition::stated(part).evaluate(values).is_some_and(|it| it.holds),
        };
        self.variants.iter().find(|it| it.case.unwrap_or_default().split(" and ").all(holds)).unwrap_or(self)
    }

    /// Returns whether the settings of `run` let a node take this branch.
    ///
    /// # Errors
    /// Fails if the line names a setting or a value that `run` does not have.
    pub fn is_possible(&self, run: &RunSpec) -> Result<bool, String> {
        let mut is_possible = true;
        for (name, values) in &self.only {
            let mut has_any = false;
            for value in values {
                has_any |= is_set(run, name, value)?;
            }
            is_possible &= has_any;
        }
        Ok(is_possible)
    }
}

/// Returns whether the dial `name` of `run` has this value.
fn is_set(run: &RunSpec, name: &str, value: &str) -> Result<bool, String> {
    run.find_dial(name).map_err(|bad| bad.0)?;
    let mut wanted = Settings::default();
    read_setting(run, name, value, &mut wanted)?;
    Ok(wanted.dials.values().all(|value| run.has_dial_at(name, *value)))
}
