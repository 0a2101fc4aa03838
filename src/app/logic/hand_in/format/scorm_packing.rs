//! Compresses a hand-in into a limited number of ASCII characters for a learning platform's `suspend_data`,
//! and compares such a record with the work in the browser.

mod codec;

use super::backup::Backup;
use super::{HandIn, records};
use crate::Progress;
use crate::state::stored::evidence::{RUN, SOLVED, kind};
use crate::state::stored::task::Program;

impl HandIn {
    /// Compresses the hand-in into at most `limit` characters. Ungraded work is never included.
    ///
    /// To make it fit, drops the editors' contents, then the longest passing programs, then the longest
    /// recorded runs, and finally the record of first attempts. A task whose run is dropped stays marked as
    /// solved. Returns `None` if the results and answers alone are too long.
    pub fn pack(mut self, limit: usize) -> Option<String> {
        self.backup = Backup::default();
        let mut packed = codec::encode(&self.write(), false);
        while packed.len() > limit {
            self.shorten()?;
            packed = codec::encode(&self.write(), true);
        }
        Some(packed)
    }

    /// Decodes the output of [`HandIn::pack`] in any release, optionally prefixed by an attempt ID and a full stop.
    pub fn unpack(packed: &str) -> Option<Self> {
        Self::read(&codec::decode(without_attempt(packed))?).ok()
    }

    /// Returns whether [`HandIn::pack`] had to leave work out of `packed`.
    pub fn is_partly_packed(packed: &str) -> bool {
        codec::is_partial(without_attempt(packed))
    }

    /// Returns whether a task is marked as solved, but its code or run was left out of a platform's record.
    pub fn lacks_solutions(&self) -> bool {
        let lacks_run = |lesson| {
            self.progress.stored_steps(lesson).iter().any(|it| self.progress.evidence(lesson, it) == SOLVED)
        };
        let has_code = |key: &str| {
            self.programs.iter().any(|it| !it.passed.is_empty() && records::exercise_key(&it.exercise) == key)
        };
        self.progress.lessons().any(lacks_run)
            || self.records.all().any(|(key, evidence)| evidence == SOLVED && !has_code(key))
            || self.programs.iter().any(|it| it.is_solved && !it.is_shown && it.passed.is_empty())
    }

    /// Fills in the data that [`HandIn::pack`] dropped to save space. Takes it from `browser`, the browser's
    /// full copy of the same attempt. No results change.
    pub fn complete_from(&mut self, browser: &Self) {
        for lesson in browser.progress.lessons() {
            for step in browser.progress.stored_steps(lesson) {
                let evidence = browser.progress.evidence(lesson, &step);
                if kind(evidence) == RUN && self.progress.evidence(lesson, &step) == SOLVED {
                    self.progress.set_evidence(lesson, &step, evidence);
                }
                if self.progress.first_answer(lesson, &step).is_empty() {
                    self.progress.set_first_answer(
                        lesson,
                        &step,
                        browser.progress.first_answer(lesson, &step),
                    );
                }
            }
        }
        for (key, evidence) in browser.records.all() {
            if self.records.get(key) == SOLVED {
                self.records.offer(key, evidence);
            }
        }
        for program in &mut self.programs {
            let Some(own) = browser.program(&program.exercise) else { continue };
            if program.passed.is_empty() && program.is_solved {
                program.passed.clone_from(&own.passed);
            }
            if program.draft.is_empty() && is_same_code(&program.passed, &own.passed) {
                program.draft.clone_from(&own.draft);
            }
        }
    }

    /// Compares this hand-in with `record`, and returns a copy with only the lessons, exercises and module records
    /// that have additional work. Returns `None` if there are none.
    /// Skips lessons that `is_wanted` rejects.
    pub fn beyond(&self, record: &Self, is_wanted: &dyn Fn(&str) -> bool) -> Option<Self> {
        let (mut merged, mut more) = (record.progress.clone(), Self::default());
        merged.merge(&self.progress);
        for lesson in self.progress.lessons().filter(|lesson| is_wanted(lesson)) {
            let results = |progress: &Progress| {
                let (way, steps) = (progress.way(lesson), merged.steps(lesson));
                let evidence: Vec<String> =
                    steps.iter().map(|it| progress.evidence(lesson, it).to_owned()).collect();
                (way.done, way.missed, evidence)
            };
            if results(&merged) != results(&record.progress) {
                more.progress.restore(lesson, &self.progress.store(lesson).unwrap_or_default());
                for step in self.progress.stored_steps(lesson) {
                    more.progress.set_evidence(lesson, &step, self.progress.evidence(lesson, &step));
                    more.progress.set_first_answer(lesson, &step, self.progress.first_answer(lesson, &step));
                }
            }
        }
        let is_more = |own: &&Program| {
            let known = record.program(&own.exercise).cloned().unwrap_or_default();
            let is_new = |text: &String| {
                !text.is_empty() && !is_same_code(text, &known.draft) && !is_same_code(text, &known.passed)
            };
            own.is_solved && !known.is_solved
                || is_new(if own.draft.is_empty() { &own.passed } else { &own.draft })
        };
        more.programs = self.programs.iter().filter(is_more).cloned().collect();
        for (key, evidence) in self.records.all() {
            if records::is_better(evidence, record.records.get(key)) {
                more.records.offer(key, evidence);
            }
        }
        (more != Self::default()).then_some(more)
    }

    fn program(&self, exercise: &str) -> Option<&Program> {
        self.programs.iter().find(|program| program.exercise == exercise)
    }

    /// Shrinks the hand-in by removing one program, one run, or the first answers. Returns `None` if nothing
    /// more can be removed.
    fn shorten(&mut self) -> Option<()> {
        // Remove the oldest draft first.
        if let Some(index) = (0..self.drafts.len()).min_by_key(|index| self.drafts[*index].at) {
            self.drafts.remove(index);
            return Some(());
        }
        let longest = self.programs.iter_mut().max_by_key(|it| (it.draft.len(), it.passed.len()));
        if let Some(program) = longest.filter(|it| !it.draft.is_empty() || !it.passed.is_empty()) {
            if std::mem::take(&mut program.draft).is_empty() {
                program.passed.clear();
                // The program's flags do not say whether it passed before or after the solution was shown.
                if self.module.is_some() {
                    self.records.shorten(records::exercise_key(&program.exercise));
                }
            }
            return Some(());
        }
        let (mut longest, mut max) = (None, 0);
        for lesson in self.progress.lessons() {
            for step in self.progress.stored_steps(lesson) {
                let evidence = self.progress.evidence(lesson, &step);
                if kind(evidence) == RUN && evidence.len() > max {
                    (max, longest) = (evidence.len(), Some((lesson.to_owned(), step)));
                }
            }
        }
        let runs = self.records.all().filter(|(_, evidence)| kind(evidence) == RUN && evidence.len() > max);
        if let Some(key) = runs.max_by_key(|(_, evidence)| evidence.len()).map(|(key, _)| key.to_owned()) {
            self.records.shorten(key);
            return Some(());
        }
        let Some((lesson, step)) = longest else { return self.progress.forget_first_answers() };
        self.progress.set_evidence(&lesson, &step, SOLVED);
        Some(())
    }
}

fn without_attempt(packed: &str) -> &str {
    packed.split_once('.').map_or(packed, |(_, packed)| packed).trim()
}

/// Compares two programs while ignoring differences in whitespace, since hand-ins do not preserve trailing
/// spaces.
fn is_same_code(one: &str, other: &str) -> bool {
    one.split_whitespace().eq(other.split_whitespace())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn work(lines: &str) -> HandIn {
        HandIn::read(&format!("lightcone-hand-in 1\n{lines}\nend")).expect("a hand-in")
    }

    #[test]
    fn packed_submission_can_be_unpacked_with_or_without_an_attempt_id() {
        let own = work("lesson a\n- >one+ answer 1");
        let packed = own.clone().pack(200).expect("it fits");
        assert_eq!(HandIn::unpack(&format!("0a1b.{packed}")).as_ref(), Some(&own));
        assert_eq!((HandIn::unpack(&packed), HandIn::unpack("0a1b.")), (Some(own), None));
    }

    #[test]
    fn details_missing_from_the_platform_record_are_restored_from_the_browser() {
        let browser = work(
            "lesson a\n- >one+ answer 1\n- two+ run x=held\n- three+ run y=held\n\
             program lamport solved\npassed\n| a\ndraft\n| b\nprogram vector solved\npassed\n| c",
        );
        let mut record = work("lesson a\n- >one! answer 2\n- two+ solved\n- three\nprogram lamport solved");
        record.complete_from(&browser);
        let whole = "lesson a\n- >one! answer 2\n- two+ run x=held\n- three\nprogram lamport solved\npassed\n| a\ndraft\n| b";
        assert_eq!(record, work(whole));
    }

    #[test]
    fn comparison_returns_only_local_work_missing_from_the_platform_record() {
        let record = work(
            "lesson a\n- >one+ answer 1\n- two\nlesson b\n- >one! answer 2\nprogram lamport\ndraft\n| a",
        );
        let beyond = |lines: &str| work(lines).beyond(&record, &|lesson| lesson != "elsewhere");
        for same_or_less in [
            "lesson a\n- one+ answer 1\n- >two",
            "lesson a\n- >one! answer 2\n- two",
            "lesson elsewhere\n- >one+ answer 1",
            "program lamport\ndraft\n|   a",
        ] {
            assert_eq!(beyond(same_or_less), None, "{same_or_less}");
        }
        for more in [
            "lesson b\n- >one+ answer 1",
            "lesson a\n- one+ answer 1\n- >two+",
            "lesson c\n- >one! answer 3",
            "program lamport\ndraft\n| b",
            "program vector solved",
        ] {
            assert_eq!(beyond(more), Some(work(more)), "{more}");
        }
    }
}
