//! Represents a lesson's progress as one record per step, and migrates it when steps are added, retired or
//! moved.

use lightcone_course::lesson::{StepIds, retired};

use super::{Progress, Way};

/// The learner's progress in one step.
#[derive(Clone, Debug, Default)]
pub(crate) struct Record {
    /// The step's ID, or its number if it was stored before steps had IDs.
    pub(crate) id: String,
    pub(crate) is_done: bool,
    /// Whether the most recent answer was wrong.
    pub(crate) is_missed: bool,
    /// Whether this is the most recently shown step.
    pub(crate) is_current: bool,
    /// Whether the step has been removed from the lesson.
    pub(crate) is_retired: bool,
}

impl Record {
    /// Formats the step's ID and status markers for [`Progress::store`].
    pub(crate) fn word(&self) -> String {
        let sign = match (self.is_missed, self.is_done) {
            (true, _) => "!",
            (false, true) => "+",
            (false, false) => "",
        };
        [if self.is_current { ">" } else { "" }, &self.id, sign].concat()
    }

    pub(super) fn read(word: &str, is_retired: bool) -> Self {
        Self {
            id: word.trim_matches(['>', '+', '!']).to_owned(),
            is_done: word.ends_with(['+', '!']),
            is_missed: word.ends_with('!'),
            is_current: word.starts_with('>'),
            is_retired,
        }
    }
}

impl Progress {
    /// Returns the records of a lesson's steps in order, followed by those of its retired steps.
    pub(crate) fn records(&self, lesson: &str) -> Vec<Record> {
        let way = self.way(lesson);
        let steps = self.steps(lesson).into_iter().enumerate().map(|(index, id)| Record {
            id,
            is_done: way.done.contains(&index),
            is_missed: way.missed.contains(&index),
            is_current: index == way.at,
            is_retired: false,
        });
        let retired = self.retired.get(lesson).into_iter().flatten().map(|(id, is_missed)| Record {
            id: id.clone(),
            is_done: true,
            is_missed: *is_missed,
            is_current: false,
            is_retired: true,
        });
        steps.chain(retired).collect()
    }

    pub(super) fn set_records(&mut self, lesson: &str, records: Vec<Record>) {
        let (mut way, mut ids, mut retired) = (Way::default(), Vec::new(), Vec::new());
        for record in records {
            if record.is_retired {
                retired.push((record.id, record.is_missed));
                continue;
            }
            let place = ids.len();
            way.at = if record.is_current { place } else { way.at };
            way.done.extend(record.is_done.then_some(place));
            way.missed.extend(record.is_missed.then_some(place));
            ids.push(record.id);
        }
        self.ways.insert(lesson.to_owned(), Way { steps: ids.len(), ..way });
        self.ids.insert(lesson.to_owned(), ids);
        match retired.is_empty() {
            true => self.retired.remove(lesson),
            false => self.retired.insert(lesson.to_owned(), retired),
        };
    }

    /// Returns the IDs of a lesson's steps, including retired steps that the learner has worked on.
    pub fn stored_steps(&self, lesson: &str) -> Vec<String> {
        self.records(lesson).into_iter().map(|record| record.id).collect()
    }

    /// Returns whether any step of `lesson` is completed, including retired steps.
    pub fn has_work(&self, lesson: &str) -> bool {
        self.records(lesson).iter().any(|record| record.is_done)
    }

    /// Migrates a lesson's progress to the step list `ids`. Work follows a step that has moved, even from
    /// another lesson. Work on a deleted step is kept as retired.
    pub(crate) fn migrate(&mut self, lesson: &str, ids: &StepIds) {
        let (former, origin) = (self.records(lesson), self.origin(lesson));
        let at = former.iter().find(|record| record.is_current).and_then(|record| ids.nearest(&record.id));
        let open = |(index, id): (usize, &String)| Record {
            id: id.clone(),
            is_current: Some(index) == at,
            ..Record::default()
        };
        let mut records: Vec<Record> = ids.all().iter().enumerate().map(open).collect();
        for record in former {
            let id = ids.id_of(&record.id);
            let index = ids.place(&record.id).or_else(|| records.iter().position(|known| known.id == id));
            if index.is_none() && (record.is_done || !self.evidence(lesson, &record.id).is_empty()) {
                records.push(Record { id: id.to_owned(), is_retired: true, ..Record::default() });
            } else if index.is_none() {
                continue;
            }
            let index = index.unwrap_or(records.len() - 1);
            self.inherit_progress(lesson, &mut records[index], lesson, &record);
        }
        for (from, (_, id)) in retired::moves().filter(|(_, to)| to.0 == lesson) {
            let is_it = |record: &Record| retired::names(from).any(|name| name == record.id);
            let moved = self.records(from.0).into_iter().find(is_it);
            if let Some((moved, own)) = moved.zip(records.iter_mut().find(|own| own.id == id)) {
                self.inherit_progress(lesson, own, from.0, &moved);
            }
        }
        self.set_records(lesson, records);
        self.keep_origin(lesson, origin);
    }

    /// Copies the status, evidence and first answer of `former`, a step of the lesson `from`, to `step`.
    /// Existing values are not overwritten.
    fn inherit_progress(&mut self, lesson: &str, step: &mut Record, from: &str, former: &Record) {
        let (evidence, first) =
            (self.evidence(from, &former.id).to_owned(), self.first_answer(from, &former.id).to_owned());
        if !step.is_done && self.first_answer(lesson, &step.id).is_empty() {
            self.set_first_answer(lesson, &step.id, &first);
        }
        if !step.is_done {
            (step.is_done, step.is_missed) = (former.is_done, former.is_missed);
        }
        if self.evidence(lesson, &step.id).is_empty() {
            self.set_evidence(lesson, &step.id, &evidence);
        }
    }
}
