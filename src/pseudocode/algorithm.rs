//! A text that has been read and checked, and what it tells the Lab.

use std::ops::Range;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Word;

use crate::error::{counted, mistake};
use crate::limits::{MAX_BYTES, MAX_COMMAND};
use crate::syntax::{Define, Formula, Handler, Name, Span, Variable};
use crate::value::{Text, Value};
use crate::{Error, Header, Strike, check, parser};

/// An algorithm that is ready to run.
#[derive(Debug, Default)]
pub struct Algorithm {
    pub(crate) source: String,
    /// What the text says about its runs.
    pub header: Header,
    /// The nodes' names, by ID.
    pub nodes: Vec<Word>,
    /// The roles, in the text's order.
    pub roles: Vec<Role>,
    /// The commands that nodes obey.
    pub commands: Vec<Command>,
    /// The properties, in the text's order.
    pub properties: Vec<Property>,
    /// The ways to strike out a part of the text.
    pub strikes: Vec<Strike>,
    /// The logical lines, without the header and the lines that hold only a comment.
    pub lines: Vec<Line>,
    pub(crate) names: Vec<Word>,
    /// The quoted words, in order of appearance.
    pub(crate) words: Vec<Text>,
    pub(crate) defines: Vec<Define>,
    /// The names of the kinds of announcement.
    pub(crate) announcements: Vec<Name>,
    /// The name and the number of fields of each kind of message. Its index stands for it in a payload.
    pub(crate) messages: Vec<(Name, usize)>,
    /// For each node, the index of its role, and the set `others`.
    pub(crate) members: Vec<(usize, Value)>,
}

/// A kind of node.
#[derive(Debug)]
pub struct Role {
    /// The role's name.
    pub name: Word,
    /// Its nodes.
    pub nodes: Vec<NodeId>,
    /// The names of its variables, beginning with those that a property reads.
    pub shown: Vec<Word>,
    /// The names of the timers that it handles.
    pub timers: Vec<Word>,
    /// Whether it has a `disk` variable.
    pub has_disk: bool,
    /// Its lines, without the one that names it.
    pub lines: Range<usize>,
    pub(crate) span: Span,
    pub(crate) variables: Vec<Variable>,
    pub(crate) handlers: Vec<Handler>,
}

/// A command that the nodes of one role obey.
///
/// Its `Order` has the name and the arguments, separated by spaces. A last argument that is a natural number is the
/// order's number instead.
#[derive(Debug)]
pub struct Command {
    /// The command's name.
    pub name: Word,
    /// The nodes that obey it.
    pub nodes: Vec<NodeId>,
    /// The number of its arguments.
    pub arity: usize,
    /// The name and number of each order to offer. `None` stands for a new number each time.
    pub offers: Vec<(String, Option<u64>)>,
}

/// A property of an algorithm.
#[derive(Debug)]
pub struct Property {
    /// The name in lower case, with hyphens for spaces.
    pub id: Word,
    /// The name, which begins with a capital.
    pub name: Word,
    /// The comment on the property, or else its formula.
    pub says: Word,
    /// When it must hold.
    pub kind: PropertyKind,
    pub(crate) formula: Formula,
}

/// The kinds of [`Property`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PropertyKind {
    /// It holds after every step.
    Always,
    /// It holds when the run has settled.
    Eventually,
    /// It holds after some step of some run.
    Sometimes,
    /// The operations that the nodes record are linearizable. The caller checks that.
    Linearizable,
}

/// A logical line.
#[derive(Clone, Debug)]
pub struct Line {
    /// The number of its first line in the text, counted from 1.
    pub number: u32,
    /// Its bytes in the text, without the indentation and the comment.
    pub range: Range<usize>,
    /// The level of indentation, which is 0 for the first line of a handler.
    pub depth: usize,
    /// The kind of its first statement.
    pub kind: LineKind,
    /// The bytes of its test, if it has one.
    pub test: Option<Range<usize>>,
    /// The comment on it or above it, which is the reason for the rule.
    pub comment: String,
}

/// The kinds of [`Line`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the variants are the language's keywords")]
pub enum LineKind {
    /// A declaration, or the first line of a handler.
    Head,
    /// A line that begins with `if`, `for` or `while`.
    If,
    Elif,
    Else,
    /// A line of simple statements.
    Simple,
}

impl Algorithm {
    /// Reads and checks a text.
    ///
    /// # Errors
    /// Fails with the first mistake in the text.
    pub fn parse(text: &str) -> Result<Self, Error> {
        if text.len() > MAX_BYTES {
            let message = format!("the text has {} bytes, and the limit is {MAX_BYTES}", text.len());
            return Err(mistake(Span::default(), message, "shorten it").locate(text));
        }
        let source = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        let read = || {
            let (mut algorithm, entries) = parser::parse(&source)?;
            algorithm.source.clone_from(&source);
            check::check(&mut algorithm)?;
            algorithm.read_header(&entries)?;
            check::check_words(&algorithm)?;
            Ok(algorithm)
        };
        read().map_err(|mistake: crate::error::Mistake| mistake.locate(&source))
    }

    /// Returns the text, with Unix line ends.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// Returns the bytes `range` of the text on one line.
    pub fn excerpt(&self, range: Range<usize>) -> String {
        let mut text = String::new();
        for (index, line) in self.source[range].split_inclusive('\n').enumerate() {
            let line = if index > 0 { line.trim_start() } else { line };
            match line.strip_suffix('\n') {
                Some(line) => text.extend([without_comment(line).trim_end(), " "]),
                None => text.push_str(line),
            }
        }
        text
    }

    /// Returns the text's own names and quoted words, for an editor to complete.
    pub fn vocabulary(&self) -> Vec<String> {
        let names = self.names[Name::BUILT_IN.len()..].iter().map(Word::to_string);
        names.chain(self.words.iter().map(|word| format!("\"{}\"", word.0))).collect()
    }

    /// Returns the role of `node`, or `None` for a node that a fault has added.
    pub fn role_of(&self, node: NodeId) -> Option<&Role> {
        Some(&self.roles[self.members.get(node.index())?.0])
    }

    pub(crate) fn node_named(&self, name: &str) -> Option<NodeId> {
        self.nodes.iter().position(|it| *it == name).map(|index| NodeId(index as u16))
    }

    pub(crate) fn name(&self, name: Name) -> &Word {
        &self.names[name.index()]
    }

    pub(crate) fn text(&self, span: Span) -> String {
        self.excerpt(span.range())
    }
}

/// Cuts off the comment of a line within a logical line. A `#` in a quoted word is followed by a quote.
fn without_comment(line: &str) -> &str {
    let is_comment = |(at, _): &(usize, &str)| line[..*at].matches(['"', '“', '”']).count().is_multiple_of(2);
    line.match_indices('#').find(is_comment).map_or(line, |(at, _)| &line[..at])
}

impl Command {
    /// Returns the name and number of the order with these arguments.
    pub(crate) fn order(&self, arguments: &[&str]) -> Result<(String, u64), String> {
        if arguments.len() != self.arity {
            return Err(format!("`{}` takes {}", self.name, counted(self.arity, "argument")));
        }
        let number = arguments.last().and_then(|it| it.parse::<u32>().ok());
        let words = &arguments[..arguments.len() - usize::from(number.is_some())];
        let what = [&[self.name.as_str()], words].concat().join(" ");
        if what.len() > MAX_COMMAND {
            return Err(format!("`{what}` is longer than {MAX_COMMAND} bytes"));
        }
        Ok((what, number.map_or(0, u64::from)))
    }
}
