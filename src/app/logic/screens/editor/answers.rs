//! The author's answers in the editor's text: takes them over from the Lab, and updates the names in them.

use lightcone_analysis::outline::Line;
use lightcone_course::scenes::drawing::sequence::Answer;
use lightcone_course::scenes::drawing::sequence::answers::{
    STEP_SEPARATOR, TAG, addressed, numbered, step_key,
};
use lightcone_engine::base::map_of;
use lightcone_engine::sim::Trace;

use super::{Editor, Version};
use crate::logic::lab::drawing::answers::rewritten;

/// Returns whether `line` may be the comment that an outline gains to name its language.
fn names_language(line: &str) -> bool {
    ["%% Mermaid", "' PlantUML"].contains(&line.trim_end())
}

fn significant_lines(text: &str) -> impl Iterator<Item = &str> {
    text.split(['\r', '\n']).filter(|line| !names_language(line) && !line.trim().is_empty())
}

/// Returns the number of lines up to the code fence that an outline's text begins with, and the text inside it.
fn unfenced(text: &str) -> (usize, &str) {
    let mut start = 0;
    for (number, line) in (1..).zip(text.split_inclusive('\n')) {
        start += line.len();
        if line.starts_with("```") {
            return (
                number,
                text[start..].find("\n```").map_or(&text[start..], |end| &text[start..=start + end]),
            );
        } else if !line.starts_with('#') && !line.trim().is_empty() {
            break;
        }
    }
    (0, text)
}

/// Returns whether two outlines have the same text. The outline of a diagram that is also valid figure notation
/// includes its code fence or names its language, but no longer once it has an answer.
pub(super) fn is_same_text(one: &str, other: &str) -> bool {
    let ((_, one), (_, other)) = (unfenced(one), unfenced(other));
    let numbered = |text| {
        (0..)
            .zip(str::lines(text))
            .filter(|(_, it)| !names_language(it) && addressed(it).is_none() && !it.trim().is_empty())
    };
    significant_lines(one).eq(significant_lines(other)) && numbered(one).eq(numbered(other))
}

fn unanswered(text: &str) -> impl Iterator<Item = &str> {
    significant_lines(text).filter(|line| addressed(line).is_none())
}

/// Returns whether the outline `own` is `other` with further answers, such as those given in another tab.
pub(super) fn has_more_answers(own: &str, other: &str) -> bool {
    is_answered_copy(unfenced(own).1, unfenced(other).1)
}

/// Returns whether the text `own` differs from `other` only by further answers.
pub fn is_answered_copy(own: &str, other: &str) -> bool {
    let statements = |text| Vec::from_iter(str::lines(text).filter_map(addressed));
    let (all, some) = (statements(own), statements(other));
    all.len() > some.len() && some.iter().all(|it| all.contains(it)) && unanswered(own).eq(unanswered(other))
}

/// Returns the answers in `text` that `other` lacks.
fn answers_beyond(text: &str, other: &str) -> Vec<Answer> {
    let answers = |text| str::lines(text).filter_map(addressed).filter_map(Answer::parse);
    answers(text).filter(|answer| answers(other).all(|it| it != *answer)).collect()
}

/// Returns the answer that contradicts `answer`, if there is one.
fn opposite(answer: &Answer) -> Option<Answer> {
    match answer.clone() {
        Answer::CanHappen(key) => Some(Answer::Handled(key)),
        Answer::Handled(key) => Some(Answer::CanHappen(key)),
        Answer::Assumes { kind, step, is_on } => Some(Answer::Assumes { kind, step, is_on: !is_on }),
        Answer::ChangesNothing(_) | Answer::SameProcess(_) => None,
    }
}

impl Editor {
    /// Like [`Self::take_answers`], but the diagram may have more answers than `before`. Those stay, unless a new one
    /// contradicts them.
    pub fn merge_answers(&mut self, before: &str, after: &str) -> bool {
        let Some(outline) = self.outline().filter(|it| has_more_answers(&it.text, before)) else {
            return self.take_answers(before, after);
        };
        let (added, mut removed) = (answers_beyond(after, before), answers_beyond(before, after));
        removed.extend(added.iter().filter_map(opposite));
        self.take_answers(&outline.text, &rewritten(&outline.text, &removed, &added))
    }

    /// Gives the displayed diagram the answers of the text `after`, if its text is `before`. The document around it
    /// and the chosen branches stay. Returns whether the diagram was that one.
    pub fn take_answers(&mut self, before: &str, after: &str) -> bool {
        let Some(outline) = self.outline().filter(|it| is_same_text(&it.text, before)) else { return false };
        let source =
            if self.source.contains('\n') { self.source.clone() } else { self.source.replace('\r', "\n") };
        let mut rest = (1..).zip(source.split_inclusive('\n')).peekable();
        // Each line of the result, with its former number.
        let mut lines = Vec::<(u32, &str)>::new();
        lines.extend(rest.by_ref().take(outline.first_line as usize - 1 + unfenced(&outline.text).0));
        let is_former = |(_, line): &(u32, &str)| addressed(line).is_some() && before.contains(line.trim());
        for line in unfenced(after).1.split_inclusive('\n') {
            while rest.next_if(is_former).is_some() {}
            match addressed(line) {
                Some(_) => lines.push((0, line)),
                None => lines.extend(rest.next_if(|(_, own)| !names_language(line) || names_language(own))),
            }
        }
        while rest.next_if(is_former).is_some() {}
        lines.extend(rest);

        let mut text = String::new();
        for (_, line) in &lines {
            if !text.is_empty() && !text.ends_with('\n') {
                text.push('\n');
            }
            text += line;
        }
        let moved = |(former, branch): (&u32, &usize)| {
            Some((lines.iter().position(|(number, _)| number == former)? as u32 + 1, *branch))
        };
        self.change(&text, map_of(self.branches.iter().filter_map(moved)));
        true
    }

    /// Shows `saved`, which is a result of [`Self::saved`], if it is the current figure with other answers.
    pub fn adopt_answers(&mut self, saved: &str) {
        let version: Version = self.read_saved(saved);
        if version.source != self.source && unanswered(&version.source).eq(unanswered(&self.source)) {
            self.advance(version);
        } else if version.source == self.source {
            // The Lab also saves its choice of branches.
            self.change(&version.source, version.branches);
        }
    }
}

/// The names that an edit has changed, each as the old name and the new one.
pub(super) struct Renaming {
    lanes: Vec<(String, String)>,
    steps: Vec<(String, String)>,
}

/// Returns the keys of each of `lines`, which has one for each receiver.
fn keys(trace: &Trace, lines: &[Line]) -> Vec<Vec<String>> {
    let mut seen = Vec::new();
    let mut all = Vec::new();
    for line in lines {
        let from = trace.node(line.event);
        let sent = trace.message_ids().filter(|it| trace.sent(*it) == Some(line.event));
        let mut receivers =
            Vec::from_iter(sent.map(|it| trace.receiver(it)).filter(|to| *to != from).map(Some));
        if receivers.is_empty() {
            receivers.push(None);
        }
        let mut own = Vec::new();
        for to in receivers {
            let key = step_key(trace.name(from), to.map(|it| trace.name(it)), &line.label);
            own.push(numbered(&key, seen.iter().filter(|it| **it == key).count()));
            seen.push(key);
        }
        all.push(own);
    }
    all
}

fn renamed<'a>(names: &'a [(String, String)], name: &'a str) -> &'a str {
    names.iter().find(|(old, _)| old == name).map_or(name, |(_, new)| new)
}

impl Renaming {
    /// Compares a figure and its lines before and after an edit. `origins` holds the index of the old line of each
    /// new one.
    pub(super) fn of(
        (before, old): (&Trace, &[Line]),
        (after, new): (&Trace, &[Line]),
        origins: &[Option<usize>],
    ) -> Self {
        let pairs = before.names().iter().cloned().zip(after.names().iter().cloned());
        let is_renamed =
            |(old, new): &(String, String)| !after.names().contains(old) && !before.names().contains(new);
        let (old, mut steps) = (keys(before, old), Vec::new());
        for (keys, origin) in keys(after, new).into_iter().zip(origins) {
            // The keys of a message that has gained or lost a receiver cannot be paired.
            if let Some(former) = origin.map(|it| &old[it]).filter(|it| it.len() == keys.len()) {
                steps.extend(former.iter().cloned().zip(keys));
            }
        }
        Self { lanes: pairs.filter(is_renamed).collect(), steps }
    }

    pub(super) fn lane<'a>(&'a self, name: &'a str) -> &'a str {
        renamed(&self.lanes, name)
    }

    /// Returns the comment for `statement`, which is the text after a comment's tag, with the new names.
    pub(super) fn comment(&self, statement: &str) -> String {
        let Some(mut answer) = Answer::parse(statement) else { return format!("{TAG} {statement}") };
        match &mut answer {
            Answer::SameProcess(lanes) => lanes.iter_mut().for_each(|it| *it = self.lane(it).to_owned()),
            Answer::ChangesNothing(step) | Answer::Assumes { step, .. } => {
                *step = renamed(&self.steps, step).to_owned();
            }
            Answer::CanHappen(key) | Answer::Handled(key) => {
                let (kind, steps) = key.split_once(' ').unwrap_or((key, ""));
                let steps = Vec::from_iter(steps.split(STEP_SEPARATOR).map(|it| renamed(&self.steps, it)));
                *key = format!("{kind} {}", steps.join(STEP_SEPARATOR));
            }
        }
        answer.comment()
    }
}
