//! Stores the evidence that lets a grader verify each step, and merges the progress of two browsers.

use super::{Progress, Record};
use crate::state::stored::challenge_evidence::Best;
use crate::state::stored::evidence::{ANSWER, OTHER, RUN, SHOWN, SOLVED, kind};

impl Progress {
    /// Returns the IDs of all lessons that have been started.
    pub fn lessons(&self) -> impl Iterator<Item = &str> {
        self.ways.keys().map(String::as_str)
    }

    /// Retains only the [`Progress::lessons`] for which `is_kept` returns `true`.
    pub(crate) fn retain(&mut self, is_kept: &dyn Fn(&str) -> bool) {
        self.ways.retain(|lesson, _| is_kept(lesson));
    }

    /// Returns a lesson's step IDs in order, or its step numbers if the progress was stored without IDs.
    pub fn steps(&self, lesson: &str) -> Vec<String> {
        // Cap the step count, because it comes from the browser's storage.
        let numbers = || (1..=self.way(lesson).steps.min(1_000)).map(|number| number.to_string()).collect();
        self.ids.get(lesson).cloned().unwrap_or_else(numbers)
    }

    /// Returns a step's grading evidence as one line, or an empty string if there is none.
    /// `docs/development/hand-in-format.md` lists the formats.
    pub fn evidence(&self, lesson: &str, step: &str) -> &str {
        self.evidence.get(&[lesson, "/", step].concat()).map_or("", String::as_str)
    }

    /// Sets a step's grading evidence. An empty string removes it.
    pub fn set_evidence(&mut self, lesson: &str, step: &str, evidence: &str) {
        let key = [lesson, "/", step].concat();
        match evidence.is_empty() {
            true => self.evidence.remove(&key),
            false => self.evidence.insert(key, evidence.to_owned()),
        };
    }

    /// Returns whether the stored progress says that a lesson step earned its point. This is for display
    /// only: a grader verifies the recorded solution instead.
    pub fn has_point(&self, lesson: &str, step: &str) -> bool {
        let record = self.records(lesson).into_iter().find(|it| it.id == step && !it.is_retired);
        record.is_some_and(|record| self.rank(lesson, &record) >= Rank::Solved)
    }

    /// Merges in the progress from another browser. Each step keeps the better result, or the one in `self`
    /// on a tie.
    pub fn merge(&mut self, other: &Self) {
        for lesson in other.lessons() {
            let mut records = self.records(lesson);
            let origin = self.origin(lesson).into_iter().chain(other.origin(lesson)).min();
            let is_new = records.iter().all(|record| !record.is_done);
            for theirs in other.records(lesson) {
                let index = records.iter().position(|own| own.id == theirs.id).unwrap_or_else(|| {
                    records.push(Record {
                        id: theirs.id.clone(),
                        is_retired: theirs.is_retired,
                        ..Record::default()
                    });
                    records.len() - 1
                });
                self.merge_first_answer(lesson, &records[index], other, &theirs);
                let scores_better =
                    Best::beats(other.evidence(lesson, &theirs.id), self.evidence(lesson, &theirs.id));
                if scores_better || other.rank(lesson, &theirs) > self.rank(lesson, &records[index]) {
                    (records[index].is_done, records[index].is_missed) = (true, theirs.is_missed);
                    self.set_evidence(lesson, &theirs.id, other.evidence(lesson, &theirs.id));
                }
                if is_new && theirs.is_current {
                    records.iter_mut().for_each(|own| own.is_current = own.id == theirs.id);
                }
            }
            self.set_records(lesson, records);
            self.keep_origin(lesson, origin);
        }
    }

    /// Takes over the first answers and the better results from `stored`, the progress that all tabs share. Unlike
    /// [`Self::merge`], it changes neither the steps of a lesson that is known here nor which of them is open.
    pub fn adopt(&mut self, stored: &Self) {
        self.first_answers.extend(stored.first_answers.clone());
        for lesson in stored.lessons() {
            let is_new = !self.ids.contains_key(lesson);
            if is_new {
                self.restore(lesson, &stored.store(lesson).unwrap_or_default());
            }
            let own = self.records(lesson);
            // A result is stored in two writes, and is known only once its step is marked as done.
            for theirs in stored.records(lesson).iter().filter(|it| it.is_done) {
                let Some(index) = own.iter().position(|it| it.id == theirs.id) else { continue };
                let evidence = stored.evidence(lesson, &theirs.id);
                let is_better = stored.rank(lesson, theirs) > self.rank(lesson, &own[index])
                    || Best::beats(evidence, self.evidence(lesson, &theirs.id));
                if is_better && !own[index].is_retired {
                    self.done(lesson, index, Some(!theirs.is_missed));
                }
                if is_better || is_new {
                    self.set_evidence(lesson, &theirs.id, evidence);
                }
            }
        }
    }

    pub(super) fn rank(&self, lesson: &str, step: &Record) -> Rank {
        match (kind(self.evidence(lesson, &step.id)), step.is_missed) {
            (ANSWER, true) => Rank::WrongAnswer,
            (_, true) => Rank::Missed,
            (ANSWER | RUN, _) => Rank::Proved,
            (SOLVED, _) => Rank::Solved,
            (SHOWN, _) => Rank::Shown,
            (OTHER, _) => Rank::Other,
            _ if step.is_done => Rank::Done,
            _ => Rank::Open,
        }
    }
}

/// The possible results of a step, ordered from worst to best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Open,
    Missed,
    WrongAnswer,
    Other,
    Done,
    Shown,
    Solved,
    Proved,
}
