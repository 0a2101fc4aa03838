//! Tracks the *origin* of a learner's work on a built-in lesson: the release in which it began. The work may
//! be graded against any edition from that release onwards.
//!
//! The origin can usually be inferred from the stored step IDs. It is stored explicitly when migrating to the
//! current lesson would lose that information.

use std::sync::LazyLock;

use lightcone_course::lesson::retired;

use super::{Progress, Record, Way};
use crate::state::stored::editions::{Edition, RELEASES};

/// The index of the app release to assume when a finished lesson's progress is stored by step number, as it
/// was before steps had IDs.
const FINISHED_BY_NUMBER: usize = 0;

fn is_gone(lesson: &str, step: &str) -> bool {
    // Grading asks this for every step of every hand-in, so the list is parsed once.
    static GONE: LazyLock<Vec<retired::Address>> =
        LazyLock::new(|| retired::steps().chain(retired::moves()).map(|(from, _)| from).collect());
    GONE.contains(&(lesson, step))
}

impl Progress {
    /// Like [`Progress::way`], but marks all steps as completed if the learner finished an earlier edition of
    /// the lesson.
    pub fn credited_way(&self, lesson: &str) -> Way {
        let mut way = self.way(lesson);
        let is_passed =
            |step| self.record_of(lesson, step).is_some_and(|step| step.is_done && !step.is_missed);
        if !way.is_passed()
            && (self.origin(lesson) == Some(FINISHED_BY_NUMBER) && way.missed.is_empty()
                || self.editions(lesson).any(|edition| edition.steps().all(is_passed)))
        {
            way.done.extend(0..way.steps);
            way.missed.clear();
        }
        way
    }

    /// Returns the released versions of `lesson` against which the learner's work may be graded, newest
    /// first. They go back to the version that the learner started with.
    pub(crate) fn editions(&self, lesson: &str) -> impl Iterator<Item = Edition> {
        let origin = self.origin(lesson).unwrap_or(usize::MAX);
        Edition::all(lesson).filter(move |edition| edition.release >= origin)
    }

    /// Returns whether the stored step IDs are those of the lesson version `edition`. Trailing IDs of deleted
    /// steps, which hand-in files include, are ignored.
    pub(crate) fn has_steps_of(&self, lesson: &str, edition: Edition) -> bool {
        let mut own = self.ids.get(lesson).into_iter().flatten();
        edition.steps().all(|id| own.next().is_some_and(|own| own == id)) && own.all(|id| is_gone(lesson, id))
    }

    /// Returns the progress record for `step`, a step ID from a released version of `lesson`. Also finds the
    /// record of a newer task that replaced that step.
    pub(crate) fn record_of(&self, lesson: &str, step: &str) -> Option<Record> {
        let replaces = |id: &str| retired::replaced_by(lesson, id).is_some_and(|goal| goal.id == step);
        self.records(lesson).into_iter().find(|record| record.id == step || replaces(&record.id))
    }

    /// Returns the index in [`RELEASES`] of the release in which work on `lesson` began. Returns `None` if
    /// there is no work, or it began after the latest release.
    pub(super) fn origin(&self, lesson: &str) -> Option<usize> {
        let (records, mut found) = (self.records(lesson), Vec::from_iter(self.origins.get(lesson).copied()));
        let done = || records.iter().filter(|record| record.is_done);
        if done().next().is_none() || Edition::all(lesson).next().is_none() {
            return found.pop();
        }
        if records.iter().all(|record| record.id.parse::<usize>().is_ok()) && self.way(lesson).is_passed() {
            return Some(FINISHED_BY_NUMBER);
        }
        let newest = |fits: &dyn Fn(&Edition) -> bool| Some(Edition::all(lesson).find(fits)?.release);
        found.extend(newest(&|edition| self.has_steps_of(lesson, *edition)));
        for record in done().filter(|record| is_gone(lesson, &record.id)) {
            found.extend(newest(&|edition| edition.steps().any(|id| id == record.id)));
        }
        found.into_iter().min()
    }

    /// Records `origin` as the app release in which the learner started `lesson`. Does nothing if the stored
    /// progress already implies that release or an earlier one.
    pub(super) fn keep_origin(&mut self, lesson: &str, origin: Option<usize>) {
        if let Some(origin) = origin.filter(|origin| self.origin(lesson).is_none_or(|known| *origin < known))
        {
            self.origins.insert(lesson.to_owned(), origin);
        }
    }

    /// Returns the name of the release in which work on `lesson` began, if it is stored explicitly.
    pub(crate) fn stored_origin(&self, lesson: &str) -> Option<&'static str> {
        RELEASES.get(*self.origins.get(lesson)?).copied()
    }

    /// Stores the release in which work on `lesson` began. An unknown release name clears it.
    pub(crate) fn set_stored_origin(&mut self, lesson: &str, release: &str) {
        match RELEASES.iter().position(|known| *known == release) {
            Some(origin) => self.origins.insert(lesson.to_owned(), origin),
            None => self.origins.remove(lesson),
        };
    }
}
