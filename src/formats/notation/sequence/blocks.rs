//! Finds the blocks of a sequence diagram, such as `alt` and `loop`, and decides which branch is drawn by
//! default.

use std::collections::BTreeMap;
use std::ops::Range;

use lightcone_analysis::outline::Choice;

use super::label::{self, quoted};
use super::{Arrow, Block, Language, Mistake, Statement, first_word, mistake, plantuml, unclosed};

/// The maximum number of blocks around a statement.
const MAX_DEPTH: usize = 100;

/// The maximum number of statements that are searched for the request or the second reply of a block.
const MAX_SEARCHED: usize = 1_000;

/// The maximum number of earlier conditions with which a block's own are compared.
const MAX_CONDITIONS: usize = 200;

/// A block, located by the indices of its statements.
pub(super) struct Span {
    pub(super) block: Block,
    pub(super) line: u32,
    /// The branches, of which there is at least one.
    pub(super) branches: Vec<BranchSpan>,
    /// The enclosing blocks from the outermost inwards, as the index of the opening statement and of the
    /// branch.
    pub(super) around: Vec<(usize, usize)>,
    /// Whether the block contains a message or a note.
    has_events: bool,
}

pub(super) struct BranchSpan {
    /// The line that opens the branch, in quotation marks.
    pub(super) quoted: String,
    /// The branch's condition, or its keyword if it has none.
    pub(super) label: String,
    pub(super) statements: Range<usize>,
}

impl Span {
    /// Returns the index of the statement that closes the block.
    pub(super) fn end(&self) -> usize {
        self.branches.last().map_or(0, |it| it.statements.end)
    }

    pub(super) fn is_parallel(&self) -> bool {
        matches!(self.block, Block::Parallel | Block::Row)
    }

    /// Returns whether the block has a single branch, which a run may skip.
    pub(super) fn is_optional(&self) -> bool {
        self.branches.len() == 1
            && matches!(self.block, Block::Alt | Block::Opt | Block::Break | Block::Condition)
    }

    /// Returns whether the user can choose how the block is drawn.
    pub(super) fn is_choice(&self) -> bool {
        self.has_events && (self.is_optional() || self.branches.len() > 1 && !self.is_parallel())
    }

    /// Returns the branch `default`, unless the `earlier` choices have settled the conditions in favour of another.
    pub(super) fn consistent_branch(&self, default: usize, earlier: &[Choice]) -> usize {
        if !matches!(self.block, Block::Alt | Block::Opt | Block::Break) {
            return default;
        }
        let holds = |index: usize| {
            let label = &self.branches.get(index)?.label;
            let mut settled = earlier.iter().rev().flat_map(Choice::conditions).take(MAX_CONDITIONS);
            settled.find(|(it, _)| it.eq_ignore_ascii_case(label)).map(|(_, holds)| holds)
        };
        // The second option of a single branch is to skip it.
        let options = || std::iter::once(default).chain(0..self.branches.len().max(2));
        let confirmed = options().find(|it| holds(*it) == Some(true));
        confirmed.or_else(|| options().find(|it| holds(*it).is_none())).unwrap_or(default)
    }

    pub(super) fn labels(&self) -> Vec<String> {
        self.branches.iter().map(|it| it.label.clone()).collect()
    }
}

/// A diagram's statements and the blocks that they form.
pub(super) struct Blocks<'s> {
    pub(super) statements: &'s [(u32, Statement)],
    /// The blocks, by the index of their opening statement.
    pub(super) spans: BTreeMap<usize, Span>,
    /// For each message between two participants, the index of the first message between them.
    first_contacts: BTreeMap<usize, usize>,
}

impl<'s> Blocks<'s> {
    pub(super) fn of(language: Language, statements: &'s [(u32, Statement)]) -> Result<Self, Mistake> {
        Ok(Self {
            statements,
            spans: spans(language, statements)?,
            first_contacts: first_contacts(statements),
        })
    }

    /// Returns the branch of a block with several branches that is drawn by default. A first branch that
    /// involves no new pair of participants is usually a cache hit or a refusal, which shows little.
    pub(super) fn default_branch(&self, span: &Span) -> usize {
        // The body of a `critical` runs in any case, so only its options compete.
        let first = &span.branches[0].statements;
        let start = if span.block == Block::Critical { first.end } else { first.start };
        let has_new_pair = |branch: &BranchSpan| {
            self.first_contacts.range(branch.statements.clone()).any(|(_, first)| *first >= start)
        };
        match span.block {
            Block::Alt | Block::Opt | Block::Critical => {
                span.branches.iter().position(has_new_pair).unwrap_or(0)
            }
            _ => 0,
        }
    }

    /// If an `alt` or `opt` with one branch ends in a reply that is given again below it, returns whether
    /// both arrows are dashed. `later` holds the statements that can follow the block, the nearest last.
    pub(super) fn early_reply(&self, span: &Span, later: &[Range<usize>]) -> Option<bool> {
        if !span.is_optional() || !matches!(span.block, Block::Alt | Block::Opt) {
            return None;
        }
        let inside = span.branches[0].statements.clone();
        let reply = self.arrows(inside.clone().rev()).next()?;
        let (callee, caller) = (reply.from.as_ref()?, reply.to.first()?);
        let involves_caller = |it: &&Arrow| it.from.as_ref() == Some(caller) || it.to.contains(caller);
        let next = self.arrows(later.iter().rev().cloned().flatten()).find(involves_caller)?;
        if callee == caller || next.from != reply.from || next.to != reply.to {
            return None;
        }
        let are_dashed = reply.is_dashed && next.is_dashed;
        let earlier = self.arrows((0..inside.end).rev()).skip(1).find(involves_caller);
        let is_asked = earlier.is_some_and(|it| it.from.as_ref() == Some(caller) && it.to.contains(callee));
        (are_dashed || is_asked && span.block == Block::Alt && !reply.is_async).then_some(are_dashed)
    }

    fn arrows(&self, indices: impl Iterator<Item = usize>) -> impl Iterator<Item = &'s Arrow> {
        let statements = self.statements;
        indices.take(MAX_SEARCHED).filter_map(move |index| match &statements[index].1 {
            Statement::Arrow(arrow) => Some(arrow),
            _ => None,
        })
    }
}

fn first_contacts(statements: &[(u32, Statement)]) -> BTreeMap<usize, usize> {
    let (mut by_pair, mut by_message) = (BTreeMap::new(), BTreeMap::new());
    for (index, (_, statement)) in statements.iter().enumerate() {
        let Statement::Arrow(Arrow { from: Some(from), to, .. }) = statement else { continue };
        for to in to.iter().filter(|to| *to != from) {
            let first = *by_pair.entry((from.min(to), from.max(to))).or_insert(index);
            let latest = by_message.entry(index).or_insert(first);
            *latest = first.max(*latest);
        }
    }
    by_message
}

fn spans(language: Language, statements: &[(u32, Statement)]) -> Result<BTreeMap<usize, Span>, Mistake> {
    let (mut closed, mut open) = (BTreeMap::new(), Vec::<(usize, &str, Span)>::new());
    let end_branch = |span: &mut Span, end: usize| {
        if let Some(last) = span.branches.last_mut() {
            last.statements.end = end;
        }
    };
    for (index, (line, statement)) in statements.iter().enumerate() {
        let branch = |opening: &str| BranchSpan {
            quoted: quoted(opening),
            label: branch_label(language, opening),
            statements: index + 1..statements.len(),
        };
        match statement {
            Statement::Open(..) if open.len() >= MAX_DEPTH => {
                let says = format!("blocks are nested more than {MAX_DEPTH} deep; close some with `end`");
                return Err(mistake(*line, says));
            }
            Statement::Open(block, opening) => {
                let around = open.iter().map(|(start, _, span)| (*start, span.branches.len() - 1)).collect();
                let branches = vec![branch(opening)];
                let span = Span { block: *block, line: *line, branches, around, has_events: false };
                open.push((index, opening, span));
            }
            Statement::Branch(opening) => {
                let (.., span) = open.last_mut().ok_or_else(|| stray(*line, opening))?;
                end_branch(span, index);
                span.branches.push(branch(opening));
            }
            Statement::End => {
                let (start, _, mut span) = open.pop().ok_or_else(|| stray(*line, "end"))?;
                end_branch(&mut span, index);
                closed.insert(start, span);
            }
            Statement::Arrow(_) | Statement::Note(..) => {
                open.iter_mut().for_each(|(.., span)| span.has_events = true);
            }
            _ => {}
        }
    }
    // PlantUML accepts an unclosed block, but Mermaid does not.
    if let Some((_, opening, span)) = open.last().filter(|_| language == Language::Mermaid) {
        return Err(unclosed(span.line, opening, "end"));
    }
    closed.extend(open.into_iter().map(|(start, _, span)| (start, span)));
    Ok(closed)
}

fn stray(line: u32, text: &str) -> Mistake {
    let says = "is outside any block; delete it, or begin one above, such as `alt`";
    mistake(line, format!("{} {says}", quoted(text)))
}

fn branch_label(language: Language, opening: &str) -> String {
    let (keyword, rest) = first_word(opening.trim_start_matches('!'));
    let text = match language {
        Language::Mermaid => label::plain(rest),
        Language::PlantUml => plantuml::branch_text(rest),
    };
    let inside = text.strip_circumfix('[', ']').filter(|it| !it.contains(']'));
    match inside.unwrap_or(&text).trim() {
        "" => keyword.to_owned(),
        text => text.to_owned(),
    }
}
