//! The words of pseudocode that a safeguard stands for, and the lines that remain when they are struck out.

use std::ops::Range;

use super::{Condition, Line, LineKind, Piece};

/// The words of one line that a safeguard strikes out.
#[derive(Clone, Debug)]
pub struct Mark {
    /// The safeguard's ID.
    pub safeguard: &'static str,
    /// The struck words.
    pub words: &'static str,
    /// The words that take their place, if any.
    replacement: &'static str,
    /// The text before and after `words`, which identifies their place.
    context: [&'static str; 2],
    /// The sentence for a step at which the struck safeguard would have applied.
    pub would: Option<&'static str>,
}

impl Mark {
    /// Reads `WORDS`, `WORDS => REPLACEMENT`, or either between `«` and `»` within its context.
    pub(super) fn parse(safeguard: &'static str, text: &'static str) -> Self {
        let (before, rest) = text.split_once('«').unwrap_or(("", text));
        let (marked, after) = rest.split_once('»').unwrap_or((rest, ""));
        let (words, replacement) = marked.split_once(" => ").unwrap_or((marked, ""));
        Self { safeguard, words, replacement, context: [before, after], would: None }
    }

    /// Returns the place of the words in `text`, or `None` if it lacks them.
    pub(super) fn range(&self, text: &str) -> Option<Range<usize>> {
        let [before, after] = self.context;
        let start = text.find(&[before, self.words, after].concat())? + before.len();
        Some(start..start + self.words.len())
    }
}

impl Line {
    /// Splits the text wherever the words of a safeguard begin or end, and after its keyword.
    pub fn pieces(&self) -> Vec<Piece> {
        let mut marked = Vec::new();
        for mark in &self.marks {
            marked.extend(
                mark.range(self.text).map(|range| (mark.safeguard.into(), range, mark.replacement.into())),
            );
        }
        Piece::split(0..self.text.len(), self.keyword().len(), &marked, &|range| self.text[range].into())
    }

    /// Returns the word that begins the line, such as `elif`, or an empty string if it has no keyword.
    pub fn keyword(&self) -> &'static str {
        if self.kind == LineKind::Do { "" } else { self.text.split([' ', ':']).next().unwrap_or_default() }
    }

    /// Returns whether words of the safeguard `id` are in the line's test.
    pub(super) fn is_test_of(&self, id: &str) -> bool {
        let colon = if self.kind == LineKind::Do { 0 } else { self.text.find(':').unwrap_or(0) };
        self.marks
            .iter()
            .any(|it| it.safeguard == id && it.range(self.text).is_some_and(|it| it.start < colon))
    }

    /// Returns the line without the words of the safeguards in `struck`.
    pub(super) fn without(&self, struck: &[String]) -> &Self {
        let mut mask = 0_usize;
        for (bit, mark) in self.marks.iter().enumerate() {
            mask |= usize::from(struck.iter().any(|id| id == mark.safeguard)) << bit;
        }
        mask.checked_sub(1).and_then(|index| self.struck_forms.get(index)).unwrap_or(self)
    }

    /// Prepares the forms that [`Self::without`] chooses from, also for the line's variants.
    pub(super) fn derive_struck_forms(&mut self) {
        self.variants.iter_mut().for_each(Self::derive_struck_forms);
        self.struck_forms = (1..1_usize << self.marks.len()).map(|mask| self.struck_form(mask)).collect();
    }

    fn struck_form(&self, mask: usize) -> Self {
        let is_struck = |id: &str| {
            self.marks.iter().enumerate().any(|(bit, it)| mask >> bit & 1 == 1 && it.safeguard == id)
        };
        // The keyword and its colon remain, so that the branches keep their structure.
        let (mut test, mut action) = (String::new(), String::new());
        let mut is_in_test = self.kind != LineKind::Do;
        for piece in self.pieces().into_iter().skip(usize::from(is_in_test)) {
            let (mut head, mut tail) = ("", piece.text.as_str());
            let ends_test = is_in_test && piece.text.contains(':');
            if is_in_test {
                (head, tail) = piece.text.split_once(':').unwrap_or((&piece.text, ""));
            }
            let struck = piece.safeguards.iter().filter(|id| is_struck(id)).count();
            if struck == 0 {
                test += head;
                action += tail;
            }
            is_in_test &= !ends_test;
            // Words that a wider safeguard strikes out too are not replaced.
            if let Some((_, words)) = piece.replacements.iter().find(|it| struck == 1 && is_struck(&it.0)) {
                (if is_in_test { &mut test } else { &mut action }).push_str(words);
            }
        }
        let (test, action) = (tidy_test(&test), tidy_action(&action));
        let mut form = Self { variants: Vec::new(), ..self.clone() };
        let is_branch = matches!(self.kind, LineKind::If | LineKind::Elif);
        form.kept = match self.kind {
            LineKind::Do => action,
            _ if is_branch && test.is_empty() => format!("{} never: {action}", self.keyword()),
            _ => format!("{} {test}: {action}", self.keyword()),
        }
        .leak();
        // A test in words keeps its `test` line.
        let stated = |line: &Self| line.head().split_once(' ').map_or("", |it| it.1);
        if form.is_never_taken() {
            form.condition = None;
        } else if self.condition.is_some_and(|it| it.text == stated(self)) {
            form.condition = Some(Condition::stated(stated(&form)));
        }
        form
    }
}

/// Removes each `and` and `or` that has lost an operand.
pub(in crate::protocols) fn tidy_test(test: &str) -> String {
    let is_connective = |word: &&str| matches!(*word, "and" | "or");
    let mut words = Vec::new();
    for word in test.split_whitespace() {
        if !is_connective(&word) || words.last().is_some_and(|last| !is_connective(last)) {
            words.push(word);
        }
    }
    words.pop_if(|last| is_connective(last));
    words.join(" ")
}

/// Removes the statements that are now empty.
fn tidy_action(action: &str) -> String {
    Vec::from_iter(action.split(';').map(str::trim).filter(|it| !it.is_empty())).join("; ")
}
