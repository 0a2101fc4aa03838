//! The editor of a programming exercise: which code it shows, what is saved, and when the exercise counts.
//!
//! Code from a shared link is shown alongside the learner's own. An edit makes it their own, and keeps their earlier
//! code as another version. The judge runs elsewhere, so the caller passes each request on, and reports the reply.

pub mod address;

use lightcone_exercises::{Ask, Report, SourceError, TITLES, Task, Verdict};

use crate::logic::hand_in::format::records::exercise_key;
use crate::logic::storage::keys::{CODE_BEFORE, IS_SOLUTION_SHOWN, IS_SOLVED, Key, PASSED_CODE, RECORD};

/// The storage in which an exercise is saved.
pub trait Storage {
    /// Returns the value under `key`.
    fn get(&self, key: &Key) -> Option<String>;
    /// Stores a value.
    fn set(&mut self, key: &Key, value: &str);
    /// Returns the learner's saved code, on which their next edit will be based.
    fn load_code(&mut self) -> Option<String>;
    /// Saves the learner's code. Another tab may have changed it since it was loaded.
    fn save_code(&mut self, text: &str);
    /// Keeps code that is about to be replaced, as the newest of the other versions.
    fn keep_version(&mut self, text: &str);
    /// Returns the other versions of the code, newest first.
    fn versions(&self) -> Vec<String>;
    /// Returns whether the page runs as a SCORM package.
    fn is_scorm(&self) -> bool;
}

/// The owner of the code in the editor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CodeOrigin {
    /// The learner's own code.
    Mine,
    /// The unedited code from a shared link, which is neither saved nor credited.
    Linked,
}

/// The progress of checking the learner's code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Status {
    /// The exercise is being fetched.
    Loading,
    /// The code is being checked, and there is no earlier report to show.
    Judging,
    /// The judge has replied.
    Judged(Report),
    /// The judge returned no result. Holds the reason, as a sentence without a full stop.
    Failed(String),
}

impl Status {
    /// Returns the judge's latest report, if any.
    pub const fn report(&self) -> Option<&Report> {
        if let Self::Judged(report) = self { Some(report) } else { None }
    }

    /// Returns the judge's latest verdict, if any.
    pub fn verdict(&self) -> Option<&Verdict> {
        self.report().map(|report| &report.verdict)
    }

    /// Returns whether the code passed its latest check.
    pub fn has_passed(&self) -> bool {
        matches!(self.verdict(), Some(Verdict::Kept { .. }))
    }

    /// Returns the error in the source code that the latest check reported, if any.
    pub fn mistake(&self) -> Option<&SourceError> {
        match self.verdict()? {
            Verdict::Refused(mistake) | Verdict::Unwritten(mistake) => Some(mistake),
            Verdict::Broken(broken) => broken.fault.as_ref(),
            Verdict::Kept { .. } => None,
        }
    }
}

/// Identifies the contents of the editor, so that a report on earlier code can be discarded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Version(u32);

/// An open exercise.
#[derive(Clone, Debug)]
pub struct Editor {
    id: String,
    task: Option<Task>,
    text: String,
    origin: CodeOrigin,
    /// The code that is not shown: the link's or the learner's own. `None` if no link was opened.
    other: Option<String>,
    status: Status,
    is_stale: bool,
    version: Version,
}

impl Editor {
    /// Creates an editor that waits for the task of the exercise `id`. `linked` is the code from a shared link.
    pub fn new(id: &str, linked: Option<String>) -> Self {
        Self {
            id: id.to_owned(),
            task: None,
            text: String::new(),
            origin: if linked.is_some() { CodeOrigin::Linked } else { CodeOrigin::Mine },
            other: linked,
            status: Status::Loading,
            is_stale: false,
            version: Version(0),
        }
    }

    /// Returns the exercise's ID.
    pub fn id(&self) -> &str {
        &self.id
    }

    /// Returns the task, or `None` until it has loaded.
    pub const fn task(&self) -> Option<&Task> {
        self.task.as_ref()
    }

    /// Returns the code in the editor.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns whose code is in the editor.
    pub const fn origin(&self) -> CodeOrigin {
        self.origin
    }

    /// Returns the progress of the check.
    pub const fn status(&self) -> &Status {
        &self.status
    }

    /// Returns whether the code has changed since it was last checked.
    pub const fn is_stale(&self) -> bool {
        self.is_stale
    }

    /// Returns a value that changes whenever the code needs a new check.
    pub const fn version(&self) -> Version {
        self.version
    }

    /// Takes the fetched task, or the reason why there is none, and restores the learner's saved code.
    pub fn load(&mut self, task: Result<Task, String>, storage: &mut dyn Storage) {
        let task = match task {
            Ok(task) => task,
            Err(why) => {
                self.status = Status::Failed(why);
                return;
            }
        };
        let mine = storage.load_code().unwrap_or_else(|| task.given.clone());
        // Releases up to 0.12 kept a single replaced text.
        let former_key = CODE_BEFORE.of(&self.id);
        if let Some(before) = storage.get(&former_key).filter(|text| !text.is_empty()) {
            storage.keep_version(&before);
            storage.set(&former_key, "");
        }
        self.task = Some(task);
        self.text = match &mut self.other {
            Some(linked) => std::mem::replace(linked, mine),
            None => mine,
        };
    }

    /// Replaces the code with the learner's edit of it, and saves that as their own.
    pub fn edit(&mut self, text: String, storage: &mut dyn Storage) {
        match self.origin {
            CodeOrigin::Mine => self.save(text, storage),
            CodeOrigin::Linked => self.replace(text, storage),
        }
    }

    /// Makes the code in the editor the learner's own, without an edit.
    pub fn adopt(&mut self, storage: &mut dyn Storage) {
        self.edit(self.text.clone(), storage);
    }

    fn save(&mut self, text: String, storage: &mut dyn Storage) {
        storage.save_code(&text);
        self.set_text(text);
    }

    fn set_text(&mut self, text: String) {
        self.text = text;
        self.is_stale = true;
        self.cancel_checks();
    }

    /// Switches between the code from the link and the learner's own. Does nothing until both have loaded.
    pub fn show(&mut self, origin: CodeOrigin) {
        if self.origin != origin
            && self.task.is_some()
            && let Some(other) = &mut self.other
        {
            let text = std::mem::replace(other, self.text.clone());
            self.origin = origin;
            self.set_text(text);
        }
    }

    /// Replaces the code with the starter code.
    pub fn start_over(&mut self, storage: &mut dyn Storage) {
        if let Some(task) = &self.task {
            self.replace(task.given.clone(), storage);
        }
    }

    /// Replaces the code with the solution. No later pass earns credit.
    pub fn show_solution(&mut self, storage: &mut dyn Storage) {
        if let Some(task) = &self.task {
            storage.set(&IS_SOLUTION_SHOWN.of(&self.id), "yes");
            self.replace(task.solution.clone(), storage);
        }
    }

    /// Returns the learner's code that last passed, if it is neither in the editor nor offered by [`Self::undo`].
    pub fn passing_version(&self, storage: &dyn Storage) -> Option<String> {
        // An edit of passing code may pass too, so wait for its verdict.
        let is_awaited = self.is_stale && self.status.has_passed();
        if is_awaited || self.task.is_none() || self.origin == CodeOrigin::Linked {
            return None;
        }
        let passed = storage.get(&PASSED_CODE.of(&self.id))?;
        if self.text == passed || self.previous(storage).as_ref() == Some(&passed) {
            None
        } else {
            Some(passed)
        }
    }

    /// Replaces the code with the [passing version](Self::passing_version), if there is one.
    pub fn restore_passing_version(&mut self, storage: &mut dyn Storage) {
        if let Some(passed) = self.passing_version(storage) {
            self.replace(passed, storage);
        }
    }

    /// Returns whether `text` is neither the starter code nor the solution, which can be had again at any time.
    fn is_written(&self, text: &str) -> bool {
        self.task.as_ref().is_some_and(|task| text != task.given && text != task.solution)
    }

    /// Replaces the learner's own code, and keeps what they have written as another version. Does nothing until that
    /// code has loaded.
    fn replace(&mut self, text: String, storage: &mut dyn Storage) {
        if self.task.is_none() {
            return;
        }
        self.show(CodeOrigin::Mine);
        if self.text != text && self.is_written(&self.text) {
            storage.keep_version(&self.text);
        }
        self.save(text, storage);
    }

    /// Returns the learner's latest code that differs from the text in the editor.
    pub fn previous(&self, storage: &dyn Storage) -> Option<String> {
        let behind_link = self.other.clone().filter(|_| self.origin == CodeOrigin::Linked);
        behind_link
            .into_iter()
            .chain(storage.versions())
            .find(|text| *text != self.text && self.is_written(text))
    }

    /// Replaces the code with the [previous](Self::previous) version, so that a second call reverts the first.
    pub fn undo(&mut self, storage: &mut dyn Storage) {
        if let Some(previous) = self.previous(storage) {
            self.replace(previous, storage);
        }
    }

    /// Makes all planned and running checks obsolete.
    pub const fn cancel_checks(&mut self) {
        self.version = Version(self.version.0.wrapping_add(1));
    }

    /// Returns the request that checks the code, unless that has been edited since `version`.
    pub fn begin_check(&mut self, version: Version) -> Option<Ask> {
        if version != self.version {
            return None;
        }
        if self.status.report().is_none() {
            self.status = Status::Judging;
        }
        Some(Ask { exercise: self.id.clone(), text: Some(self.text.clone()) })
    }

    /// Takes the judge's reply about `version`, unless the code has been edited since. Returns the exercise's ID if
    /// the learner has solved it.
    pub fn finish_check(
        &mut self,
        version: Version,
        reply: Result<Report, String>,
        storage: &mut dyn Storage,
    ) -> Option<&'static str> {
        if version != self.version {
            return None;
        }
        self.status = reply.map_or_else(Status::Failed, Status::Judged);
        self.is_stale = false;
        let has_seen_solution = self.has_seen_solution(storage);
        // A learner who has not seen the solution may have written identical code.
        let is_copied = has_seen_solution && self.task.as_ref().is_none_or(|task| task.solution == self.text);
        if !self.status.has_passed() || is_copied || self.origin == CodeOrigin::Linked {
            return None;
        }
        let (id, _) = TITLES.into_iter().find(|(id, _)| *id == self.id)?;
        storage.set(&IS_SOLVED.of(id), "yes");
        if !has_seen_solution {
            // A hand-in needs the passing code even after the editor's contents have changed.
            storage.set(&PASSED_CODE.of(id), &self.text);
        }
        Some(id)
    }

    /// Returns whether revealing the solution would cost the learner the credit for this exercise.
    pub fn is_at_stake(&self, storage: &dyn Storage) -> bool {
        !self.is_credited(storage) && !self.has_seen_solution(storage)
    }

    /// Returns whether the learner revealed the solution before they had earned the credit.
    pub fn is_forfeited(&self, storage: &dyn Storage) -> bool {
        !self.is_credited(storage) && self.has_seen_solution(storage)
    }

    fn has_seen_solution(&self, storage: &dyn Storage) -> bool {
        storage.get(&IS_SOLUTION_SHOWN.of(&self.id)).is_some()
    }

    /// Returns whether the exercise already counts. A resumed SCORM attempt may have a record but no code.
    fn is_credited(&self, storage: &dyn Storage) -> bool {
        storage.get(&PASSED_CODE.of(&self.id)).is_some()
            || storage.is_scorm() && storage.get(&RECORD.of(&exercise_key(&self.id))).is_some()
    }
}

#[cfg(test)]
mod tests;
