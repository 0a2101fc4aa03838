//! Every key in the browser's storage (without the `lightcone-` prefix), divided into those that a hand-in
//! includes and those that it omits.
//!
//! `*` matches any text, and the first matching pattern applies. A test fails if a stored key is in neither
//! list.

/// How a stored key is exported to a hand-in and merged on restore. All variants except `Graded` are part of
/// the backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MergePolicy {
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

/// The key of the single figure stored by releases up to 0.5. It is converted to a draft when the Draw screen
/// opens.
pub(super) const EARLIER_FIGURE: &str = "figure";

/// The storage key patterns of the learner's work, each with its merge policy.
pub(super) const CARRIED: &[(&str, MergePolicy)] = &[
    ("puzzle-*/moves", MergePolicy::Moves),
    ("puzzle-*/patch", MergePolicy::Single),
    ("puzzle-*/cured", MergePolicy::Single),
    ("puzzle-*", MergePolicy::Win),
    ("dares", MergePolicy::Words),
    (crate::lab::debris::TICKS, MergePolicy::Words),
    ("practised-*", MergePolicy::Words),
    ("tried-*", MergePolicy::Tries),
    ("unfinished-*", MergePolicy::Single),
    ("exam", MergePolicy::Single),
    ("exam-*", MergePolicy::Sitting),
    (EARLIER_FIGURE, MergePolicy::Draft),
    ("figure-*", MergePolicy::Draft),
    ("program-*", MergePolicy::Draft),
    ("write-*-before", MergePolicy::Single),
    ("write-*", MergePolicy::Graded),
    ("passed-*", MergePolicy::Graded),
    ("solved-*", MergePolicy::Graded),
    ("shown-*", MergePolicy::Graded),
    ("name", MergePolicy::Graded),
    ("student-number", MergePolicy::Graded),
    ("progress-*", MergePolicy::Graded),
    ("steps-*", MergePolicy::Graded),
    ("lesson-*", MergePolicy::Graded),
    ("evidence-*", MergePolicy::Graded),
    ("first-*", MergePolicy::Graded),
    ("is-challenge-*", MergePolicy::Graded),
    ("restored-*", MergePolicy::Graded),
    ("unforced", MergePolicy::Graded),
];

/// The storage key patterns that a hand-in omits. The hand-in dialog and `docs/reference/grading.md` list the
/// same groups.
const LEFT_OUT: &[&str] = &[
    // Settings.
    "theme",
    "single-keys",
    "form",
    "editor-width",
    // A teacher's drafts.
    "own-lesson-*",
    "made-course",
    "room-*",
    // The run that a tab has open.
    "session-*",
    "link-*",
    "set-aside-*",
    "step-of-scene",
    "earlier-in-lab",
    "last-lesson",
    "followed",
    "in-lab",
    "tools",
    "tab",
    "bug",
    // Results that a SCORM package has not yet sent to its learning platform.
    "package-*",
    "unsent-*",
];

fn fits(pattern: &str, key: &str) -> bool {
    match pattern.split_once('*') {
        Some((start, end)) => key.strip_prefix(start).is_some_and(|rest| rest.ends_with(end)),
        None => key == pattern,
    }
}

/// Returns the merge policy for `key`, or `None` if the key is not part of the backup.
pub(super) fn item(key: &str) -> Option<MergePolicy> {
    let (_, carried) = CARRIED.iter().find(|(pattern, _)| fits(pattern, key))?;
    Some(*carried).filter(|it| *it != MergePolicy::Graded)
}

/// Returns whether a hand-in includes `key`, or `None` if the key is unknown.
pub fn is_carried(key: &str) -> Option<bool> {
    let is_carried = CARRIED.iter().any(|(pattern, _)| fits(pattern, key));
    (is_carried || LEFT_OUT.iter().any(|pattern| fits(pattern, key))).then_some(is_carried)
}
