//! Notes on a hand-in that a teacher may find useful, such as identical work. A note only states a fact, and
//! never changes the points.

use std::collections::BTreeMap;
use std::fmt;

use lightcone_engine::base::Sort;
use lightcone_words::controls::printable;
use lightcone_words::say;

use super::program_shape::shape;
use crate::logic::hand_in::{Gradebook, HandIn, Outcome, Row, evidence, problems};
use crate::state::stored::editions::VERSIONS;
use crate::state::stored::task::Task;

/// The minimum number of results for two hand-ins to be reported as identical. Fewer results too often match
/// by coincidence.
const MIN_MARKS: usize = 5;

/// The number of tokens below which independent solutions often have the same shape. Both clock exercises are
/// shorter, and `replica` is longer.
const SHORT_PROGRAM: usize = 200;

/// The maximum number of other learners named in one note.
const MAX_NAMED: usize = 3;

/// A placeholder task ID for reporting two hand-ins that were given the same personalised problems. This
/// happens if they share a name or student number.
const PROBLEMS: &str = "#";

/// The subject of a remark, from the most to the least significant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    SameWork,
    OtherIdentity,
    SameProgram,
    SameShortProgram,
    Edition,
}

/// A note on one hand-in.
pub(super) struct Remark(Subject, String);

impl Remark {
    /// Returns whether the remark is rare in honest work, and so belongs among the gradebook's warnings.
    fn is_notable(&self) -> bool {
        self.0 <= Subject::SameProgram
    }
}

impl fmt::Display for Remark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.1)
    }
}

impl Gradebook {
    /// Returns the notes for the teacher on each hand-in, in row order. The most significant note comes first.
    pub fn remarks(&self) -> Vec<Vec<String>> {
        self.ranked_remarks().into_iter().map(|own| own.into_iter().map(|it| it.1).collect()).collect()
    }

    /// Returns the remarks on each hand-in that suggest copying, in row order.
    pub fn notable_remarks(&self) -> Vec<Vec<String>> {
        let notable = |own: Vec<Remark>| own.into_iter().filter(Remark::is_notable).map(|it| it.1).collect();
        self.ranked_remarks().into_iter().map(notable).collect()
    }

    pub(super) fn ranked_remarks(&self) -> Vec<Vec<Remark>> {
        self.remarks_naming(&VERSIONS, &|ids| self.name_lessons(ids))
    }

    /// Returns the notes for the teacher on each hand-in, using `releases` as the names of the releases and
    /// `list` to format lesson IDs.
    pub(super) fn remarks_naming(
        &self,
        releases: &[&str],
        list: &dyn Fn(&[&str]) -> String,
    ) -> Vec<Vec<Remark>> {
        let mut all = Vec::from_iter(self.rows.iter().map(|row| row.own_remarks(releases, list)));
        let spellings = Vec::from_iter(self.rows.iter().map(Row::spelling));
        let mut holders = BTreeMap::<(String, String), Vec<usize>>::new();
        for (index, row) in self.rows.iter().enumerate() {
            for content in row.contents() {
                holders.entry(content).or_default().push(index);
            }
        }
        for ((task, content), places) in &holders {
            for &index in places {
                let is_other =
                    |other: &&usize| **other != index && !spellings[index].may_be(&spellings[**other]);
                let mut others = places.iter().filter(is_other);
                let named =
                    Vec::from_iter(others.by_ref().take(MAX_NAMED).map(|other| self.rows[*other].name()));
                let names = match others.count() {
                    _ if named.is_empty() => continue,
                    0 => named.join(", "),
                    n => say!("grade.and-more", names = named.join(", "), n),
                };
                let row = &self.rows[index];
                all[index].push(match task.as_str() {
                    "" => Remark(Subject::SameWork, say!("grade.same-work", names)),
                    PROBLEMS => Remark(Subject::OtherIdentity, say!("grade.same-problems", names)),
                    _ if content.split(' ').nth(SHORT_PROGRAM).is_none() => Remark(
                        Subject::SameShortProgram,
                        row.titled(say!("grade.same-short-program", task, names)),
                    ),
                    _ => Remark(Subject::SameProgram, row.titled(say!("grade.same-program", task, names))),
                });
            }
        }
        all.iter_mut().for_each(|own| own.order_by_key(|remark| remark.0));
        all
    }
}

impl Row {
    fn own_remarks(&self, releases: &[&str], list: &dyn Fn(&[&str]) -> String) -> Vec<Remark> {
        let mut remarks = Vec::new();
        let mut add = |subject, text| remarks.push(Remark(subject, text));
        for (index, release) in releases.iter().copied().enumerate() {
            let ids = Vec::from_iter(self.earlier.iter().filter(|(_, of)| *of == index).map(|(id, _)| *id));
            if !ids.is_empty() {
                add(Subject::Edition, say!("grade.earlier-edition", release, ids = list(&ids)));
            }
        }
        let n = self.hand_in.iter().flat_map(problems::foreign).count();
        if n > 0 {
            add(Subject::OtherIdentity, say!("grade.foreign-problems", n));
        }
        for other in self.hand_in.iter().flat_map(problems::others).take(MAX_NAMED) {
            add(Subject::OtherIdentity, say!("grade.dealt-to", name = other.says()));
        }
        for name in self.hand_in.iter().flat_map(HandIn::restored_from_others) {
            add(Subject::OtherIdentity, say!("grade.restored-from", name = printable(name)));
        }
        for fix in self.fixes.iter().filter(|fix| fix.written.as_ref().is_some_and(|it| it.is_offered)) {
            add(Subject::SameProgram, self.titled(say!("grade.offered-cure", task = fix.task)));
        }
        remarks
    }

    /// Returns the `(task ID, content)` pairs that are compared to detect identical work. There is one for
    /// each puzzle fix written as code, and one for each passing program. The whole hand-in appears under an
    /// empty ID. The small program corrections in lessons are too short to compare.
    fn contents(&self) -> Vec<(String, String)> {
        let (Ok(work), mut all) = (&self.hand_in, Vec::new()) else { return Vec::new() };
        for passed in self.submissions.iter().filter(|submission| submission.outcome == Outcome::Passed) {
            let draft =
                work.drafts.iter().find(|draft| draft.lesson == passed.lesson && draft.step == passed.step);
            let best = evidence::program(work.progress.evidence(passed.lesson, &passed.step));
            let program = best.as_ref().or(draft.map(|draft| &draft.text));
            all.extend(program.map(|program| ([passed.lesson, "/", &passed.step].concat(), shape(program))));
        }
        for mark in
            self.marks.iter().filter(|mark| mark.task == Task::Program && mark.outcome == Outcome::Passed)
        {
            let program = work.programs.iter().find(|program| program.exercise == mark.id);
            all.extend(
                program.and_then(|program| Some((mark.id.clone(), shape(program.candidates().next()?)))),
            );
        }
        for mark in self.marks.iter().filter(|mark| mark.outcome == Outcome::Passed) {
            let learner = problems::Learner::of_evidence(work.progress.evidence(mark.lesson, &mark.id));
            let content = learner.map(|learner| (PROBLEMS.to_owned(), format!("{learner:?}")));
            all.extend(content.filter(|content| !all.contains(content)));
        }
        all.extend(
            self.fixes.iter().filter_map(|fix| Some((fix.task.clone(), fix.written.as_ref()?.shape.clone()))),
        );
        if self.marks.len() >= MIN_MARKS {
            let HandIn { progress, mut programs, mut drafts, records, .. } = work.clone();
            let code = programs.iter_mut().flat_map(|program| [&mut program.passed, &mut program.draft]);
            code.chain(drafts.iter_mut().map(|draft| &mut draft.text)).for_each(|text| *text = shape(text));
            all.push((
                String::new(),
                HandIn { progress, programs, drafts, records, ..HandIn::default() }.write(),
            ));
        }
        all
    }
}

impl HandIn {
    /// Returns the names on the hand-ins from which work was restored, excluding the learner's own.
    pub(crate) fn restored_from_others(&self) -> impl Iterator<Item = &String> {
        self.restored_from.iter().filter(|name| !is_same_name(name, &self.name))
    }
}

fn is_same_name(one: &str, other: &str) -> bool {
    one.to_lowercase().split_whitespace().eq(other.to_lowercase().split_whitespace())
}
