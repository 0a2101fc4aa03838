//! The table of all keys in the browser's storage, each with its scope and its rule for backups.
//!
//! The page's storage functions accept only a [`Key`], and only this module can create one, so a key that is
//! missing from the table does not compile. Never change a released key's name or scope: its data would be lost.
//!
//! `crate::site` must know each key that belongs to a lesson, because a teacher's own lessons are stored by site.

/// The set of tabs and learners that share a stored value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// Shared by all tabs and all learners in this browser.
    Site,
    /// All tabs. In a SCORM package, each learner has a separate value.
    Learner,
    /// All tabs. In a SCORM package, each attempt of each learner has a separate value.
    Attempt,
    /// One tab, including all its frames.
    Window,
    /// One tab. Each embedded frame and each SCORM attempt has a separate value.
    Tab,
}

/// Whether a backup includes a value, and how restoring merges it with the value in the browser.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MergePolicy {
    /// A backup omits the value. The hand-in dialog and `docs/reference/grading.md` list what is omitted.
    LeftOut,
    /// The value is exported in the graded part of the hand-in, not in the backup.
    Graded,
    /// A single value. On restore, an existing value in the browser is kept.
    Single,
    /// A list of words. Restoring takes the union of both lists.
    Words,
    /// A list of practice problems, each prefixed with `+` or `-` for whether the first attempt was correct.
    /// Restoring a backup never overwrites a result already in the browser.
    Tries,
    /// The best result for a puzzle. Restoring keeps the better of the two.
    Win,
    /// The moves of a puzzle's best result, which are restored together with that result.
    Moves,
    /// The answers to an exam, which are merged on restore.
    Sitting,
    /// A program or figure. Restoring adds it alongside the browser's existing drafts.
    Draft,
}

impl MergePolicy {
    /// Returns whether the value is part of a backup's ungraded work.
    pub fn is_backed_up(self) -> bool {
        !matches!(self, Self::LeftOut | Self::Graded)
    }
}

/// The start of every key as the browser stores it. A key's *name* omits it.
pub const NAMESPACE: &str = "lightcone-";

/// A row of the table.
#[derive(Debug, PartialEq, Eq)]
pub struct Row {
    /// The key up to its ID, including [`NAMESPACE`] but no SCORM scope.
    pub start: &'static str,
    /// The text after the ID.
    end: &'static str,
    has_id: bool,
    /// The tabs and learners that share the value.
    pub scope: Scope,
    /// How the value is backed up and restored.
    pub merge: MergePolicy,
}

impl Row {
    /// Returns the key's name up to its ID.
    pub fn prefix(&self) -> &'static str {
        self.start.trim_prefix(NAMESPACE)
    }
}

/// The key of one stored value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Key {
    /// The row that declares the key.
    pub row: &'static Row,
    id: String,
}

impl Key {
    const HAS_ID: bool = false;

    const fn new(row: &'static Row) -> Self {
        Self { row, id: String::new() }
    }

    /// Returns the key with the given name, or `None` if it is not in the table. The first matching row applies.
    pub fn parse(name: &str) -> Option<Self> {
        TABLE.iter().find_map(|row| {
            let id = name.strip_circumfix(row.prefix(), row.end)?;
            (row.has_id || id.is_empty()).then(|| Self { row, id: id.to_owned() })
        })
    }

    /// Returns the key's name, such as `write-lamport`.
    pub fn name(&self) -> String {
        [self.row.prefix(), &self.id, self.row.end].concat()
    }

    /// Returns the key's ID if the key belongs to `family`.
    pub fn id_in(&self, family: &Family) -> Option<&str> {
        (self.row == family.row).then_some(&self.id)
    }
}

/// A set of keys that differ only in an ID, such as one key for each lesson.
#[derive(Debug)]
#[non_exhaustive]
pub struct Family {
    /// The row that declares the keys.
    pub row: &'static Row,
}

impl Family {
    const HAS_ID: bool = true;

    const fn new(row: &'static Row) -> Self {
        Self { row }
    }

    /// Returns the key for `id`.
    pub fn of(&self, id: &str) -> Key {
        Key { row: self.row, id: id.to_owned() }
    }
}

/// Declares each row as `NAME: Key or Family = "prefix" [.. "suffix"], Scope, MergePolicy;`.
macro_rules! table {
    ($($(#[$doc:meta])* $name:ident: $kind:ident = $start:literal $(.. $end:literal)?, $scope:ident, $merge:ident;)*) => {
        $($(#[$doc])*
        pub static $name: $kind = $kind::new(&Row {
            start: concat!("lightcone-", $start),
            end: concat!($($end)?),
            has_id: $kind::HAS_ID,
            scope: Scope::$scope,
            merge: MergePolicy::$merge,
        });)*

        /// All rows, in the order of their declaration.
        pub static TABLE: &[&Row] = &[$($name.row),*];
    };
}

table! {
    // Settings.
    /// The colour theme.
    THEME: Key = "theme", Learner, LeftOut;
    /// Whether single-key shortcuts are `on` or `off`.
    SINGLE_KEYS: Key = "single-keys", Learner, LeftOut;
    /// The preferred view: step-by-step lessons (`guided`) or the Lab (`lab`).
    FORM: Key = "form", Learner, LeftOut;
    /// The width of the sandbox's editor.
    EDITOR_WIDTH: Key = "editor-width", Attempt, LeftOut;

    // Graded work.
    /// The learner's name.
    NAME: Key = "name", Learner, Graded;
    /// The learner's student number.
    STUDENT_NUMBER: Key = "student-number", Learner, Graded;
    /// The progress in a lesson, by lesson ID.
    PROGRESS: Family = "progress-", Attempt, Graded;
    /// A lesson's progress from before steps had IDs. It is converted at start-up, and never written.
    NUMBERED_PROGRESS: Family = "steps-", Attempt, Graded;
    /// A lesson's progress in the format of the first release, which is treated likewise.
    FIRST_RELEASE_PROGRESS: Family = "lesson-", Attempt, Graded;
    /// The scopes of the sites that have opened a built-in lesson, by lesson ID. See [`crate::site`].
    OPENED_ON: Family = "opened-on-", Attempt, LeftOut;
    /// The recorded solution of a step, by `LESSON/STEP`.
    EVIDENCE: Family = "evidence-", Attempt, Graded;
    /// The evidence for a task of the module outside lessons, by `KIND/ID`. See `hand_in::records`.
    RECORD: Family = "record-", Attempt, Graded;
    /// The first answer to a step, by `LESSON/STEP`.
    FIRST_ANSWER: Family = "first-", Attempt, Graded;
    /// Marks `LESSON/STEP` as a challenge, so that its program can be collected without loading the lesson.
    IS_CHALLENGE: Family = "is-challenge-", Attempt, Graded;
    /// The lessons and exercises that were restored from a hand-in, by the learner's name in that file.
    RESTORED: Family = "restored-", Attempt, Graded;
    /// Set once the corrected question of `hand_in::forced` is answered, so that it needs no compensation.
    UNFORCED: Key = "unforced", Attempt, Graded;

    // Exercises, by exercise ID.
    /// The replaced code of releases up to 0.12. It becomes a [`VERSION`] when the exercise opens.
    CODE_BEFORE: Family = "write-" .. "-before", Attempt, Single;
    /// The code in the editor.
    CODE: Family = "write-", Attempt, Graded;
    /// The code that last passed.
    PASSED_CODE: Family = "passed-", Attempt, Graded;
    /// Set once the exercise is solved.
    IS_SOLVED: Family = "solved-", Attempt, Graded;
    /// Set once the learner has seen the solution.
    IS_SOLUTION_SHOWN: Family = "shown-", Attempt, Graded;
    /// Set once the learner has skipped the exercise on the learning path. It affects only navigation.
    IS_SKIPPED: Family = "skipped-", Attempt, Single;

    // Ungraded work.
    /// The moves of a puzzle's best win, encoded as in a URL.
    PUZZLE_MOVES: Family = "puzzle-" .. "/moves", Attempt, Moves;
    /// Set once a puzzle's patch is broken.
    PUZZLE_PATCH: Family = "puzzle-" .. "/patch", Attempt, Single;
    /// Set once a puzzle is fixed.
    PUZZLE_FIX: Family = "puzzle-" .. "/cured", Attempt, Single;
    /// The number of moves in a puzzle's best win, and whether it took a hint.
    PUZZLE_WIN: Family = "puzzle-", Attempt, Win;
    /// The solution of a puzzle's later round, by `PUZZLE/ROUND`, in the format of [`EVIDENCE`].
    PUZZLE_SOLUTION: Family = "round-", Attempt, Single;
    /// The shop game's completed dares and its scores.
    DARES: Key = "dares", Attempt, Words;
    /// The faults that the learner has overcome in the Lab's opening scene.
    RESCUES: Key = "rescues", Attempt, Words;
    /// The solved practice problems, by kind.
    PRACTISED: Family = "practised-", Attempt, Words;
    /// The results of first attempts at practice problems, by kind.
    TRIED: Family = "tried-", Attempt, Tries;
    /// The practice problems whose answer the learner has seen, by kind.
    REVEALED: Family = "revealed-", Attempt, Words;
    /// An unfinished answer, game or Lab task, by the path of its problem or step.
    UNFINISHED: Family = "unfinished-", Attempt, Single;
    /// The path of the most recently answered mock exam.
    LATEST_EXAM: Key = "exam", Attempt, Single;
    /// The answers to a mock exam, by its path.
    EXAM_ANSWERS: Family = "exam-", Attempt, Sitting;
    /// The single figure of releases up to 0.5. It becomes a draft when the Draw screen opens.
    EARLIER_FIGURE: Key = "figure", Learner, Draft;
    /// A draft of a figure, by draft ID.
    FIGURE: Family = "figure-", Learner, Draft;
    /// A draft of an algorithm in pseudocode, by draft ID.
    ALGORITHM: Family = "algorithm-", Learner, Draft;
    /// The packed algorithm of a Lab task that was opened by its link or set in this browser, by a hash.
    TASK_TEXT: Family = "task-text-", Learner, Single;
    /// A draft of a program, by draft ID.
    PROGRAM: Family = "program-", Learner, Draft;
    /// A learner's text that was replaced, or that two tabs edited, by `KEY/TIME`.
    VERSION: Family = "version-", Attempt, Single;

    // A teacher's drafts.
    /// A lesson file that was dropped on the page, by lesson ID.
    OWN_LESSON: Family = "own-lesson-", Learner, LeftOut;
    /// `yes` for each Lab task that the teacher has added to a course, then a line with its note, by task ID.
    OWN_TASK: Family = "own-task-", Learner, LeftOut;
    /// The draft in *Make a course*, in the format of `course.txt`.
    MADE_COURSE: Key = "made-course", Attempt, LeftOut;
    /// The weights that the teacher last entered in a grading report.
    GRADE_WEIGHTS: Key = "grade-weights", Site, LeftOut;
    /// The draft of a printed exam.
    ROOM_DRAFT: Key = "room-draft", Attempt, LeftOut;
    /// A printed exam, by its number.
    ROOM_EXAM: Family = "room-exam-", Attempt, LeftOut;
    /// Set once a printed exam has been saved to a file, by its number.
    ROOM_SAVED: Family = "room-saved-", Attempt, LeftOut;
    /// A teacher's draft that was set aside because two tabs edited it, by `KEY/TIME`.
    TEACHER_VERSION: Family = "teacher-version-", Attempt, LeftOut;

    // SCORM packages.
    /// The package that an attempt with saved work belongs to, by attempt.
    PACKAGE: Family = "package-", Learner, LeftOut;
    /// Work that never reached the learning platform, whose record replaces local work at launch, by time.
    UNSENT: Family = "unsent-", Attempt, LeftOut;

    // The open run and the user's position.
    /// A tab's session, by tab ID.
    SESSION: Family = "session-", Site, LeftOut;
    /// A session that was opened from a link, by a hash of the link.
    LINK_SESSION: Family = "link-", Site, LeftOut;
    /// The backup of an unreadable session, by tab ID.
    UNREADABLE_SESSION: Family = "set-aside-", Site, LeftOut;
    /// The URL fragment and scene ID of the open step, if that scene is not its lesson's main one.
    BORROWED_SCENE: Key = "step-of-scene", Learner, LeftOut;
    /// The run that the Lab's opening scene replaced, in the format of [`BORROWED_SCENE`].
    EARLIER_IN_LAB: Key = "earlier-in-lab", Attempt, LeftOut;
    /// The ID of the protocol that the Lab showed last, or an empty string if it showed something else.
    LAST_PROTOCOL: Key = "last-protocol", Attempt, LeftOut;
    /// The ID of the most recently shown lesson, or an empty string. `www/start.js` reads it too.
    LAST_LESSON: Key = "last-lesson", Attempt, Single;

    // The state of one tab.
    /// The tab's ID. A frame appends its URL to this key.
    TAB_ID: Key = "tab", Window, LeftOut;
    /// The note that a panic leaves for the next page load.
    CRASH_NOTE: Key = "bug", Window, LeftOut;
    /// The URL fragment to which the learning path last led.
    FOLLOWED: Key = "followed", Tab, LeftOut;
    /// Whether the tab shows the Lab. `www/start.js` reads it too.
    IN_LAB: Key = "in-lab", Tab, LeftOut;
    /// The screen that a reload restores behind the open exercise: `yes` for a lesson or the Lab, or the URL
    /// fragment of the course map or a recap.
    BEHIND_EXERCISE: Key = "exercise-over-session", Tab, LeftOut;
    /// A history entry's outdated URL fragments and then their replacement, separated by spaces, by `PROTOCOL/ENTRY`.
    NEWER_ADDRESS: Family = "newer-address-", Tab, LeftOut;
    /// The query in the course map's search field.
    COURSE_QUERY: Key = "course-query", Tab, LeftOut;
    /// The teacher's sentence in the *Set as task* dialog, by protocol ID.
    TASK_NOTE: Family = "task-note-", Tab, LeftOut;
    /// Whether the Lab's tools are open.
    TOOLS: Key = "tools", Tab, LeftOut;
    /// Present if the user has closed the rule panel, which then does not open by itself.
    RULE_CLOSED: Key = "rule-closed", Tab, LeftOut;
    /// The draft ID and text that an editor shows, by editor ID.
    TAB_EDITOR: Family = "editor-", Tab, LeftOut;
    /// The tab's own copy of [`UNFINISHED`], and the learner's changes to a lesson's goal.
    TAB_UNFINISHED: Family = "unfinished-", Tab, LeftOut;
    /// The index of the displayed problem of a mock exam, by the exam's path.
    EXAM_POSITION: Family = "exam-", Tab, LeftOut;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_shared_key_is_shadowed_and_no_tab_key_is_handed_in() {
        for row in TABLE {
            let key = Key { row, id: if row.has_id { "a" } else { "" }.to_owned() };
            match row.scope {
                Scope::Tab | Scope::Window => assert_eq!(row.merge, MergePolicy::LeftOut, "{key:?}"),
                _ => assert_eq!(Key::parse(&key.name()), Some(key)),
            }
        }
        assert_eq!(Key::parse("themes"), None);
    }
}
