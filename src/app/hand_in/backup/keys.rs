//! Every key in the browser's storage, without `lightcone-`: those that a hand-in carries, and those that it leaves out.
//!
//! `*` stands for any text, and the first pattern that fits counts. A test fails for a stored key that is in neither list.

/// How a hand-in carries a key. All but the first are items of the backup, and say how a restore merges them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Carried {
    /// In the lines that a grader reads.
    Graded,
    /// The browser's own value stays.
    Single,
    /// A list of words, which are united.
    Words,
    /// A list of problems, each behind the sign of its first try. The browser's own sign stays.
    Tries,
    /// A puzzle's best win. The better one stays.
    Win,
    /// The moves of that win, which go with it.
    Moves,
    /// The answers to an exam.
    Sitting,
    /// A program or a figure. It is added beside the browser's own.
    Draft,
}

/// The one figure of releases up to 0.5, which becomes a draft when Draw is opened.
pub(super) const EARLIER_FIGURE: &str = "figure";

/// The learner's work.
pub(super) const CARRIED: &[(&str, Carried)] = &[
    ("puzzle-*/moves", Carried::Moves),
    ("puzzle-*/patch", Carried::Single),
    ("puzzle-*/cured", Carried::Single),
    ("puzzle-*", Carried::Win),
    ("dares", Carried::Words),
    (crate::lab::debris::TICKS, Carried::Words),
    ("practised-*", Carried::Words),
    ("tried-*", Carried::Tries),
    ("unfinished-*", Carried::Single),
    ("exam", Carried::Single),
    ("exam-*", Carried::Sitting),
    (EARLIER_FIGURE, Carried::Draft),
    ("figure-*", Carried::Draft),
    ("program-*", Carried::Draft),
    ("write-*-before", Carried::Single),
    ("write-*", Carried::Graded),
    ("passed-*", Carried::Graded),
    ("solved-*", Carried::Graded),
    ("shown-*", Carried::Graded),
    ("name", Carried::Graded),
    ("student-number", Carried::Graded),
    ("progress-*", Carried::Graded),
    ("steps-*", Carried::Graded),
    ("lesson-*", Carried::Graded),
    ("evidence-*", Carried::Graded),
    ("first-*", Carried::Graded),
    ("is-challenge-*", Carried::Graded),
    ("restored-*", Carried::Graded),
    ("unforced", Carried::Graded),
];

/// The dialog and `docs/grading.md` name these groups.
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
    // What a SCORM package has yet to offer to its platform.
    "package-*",
    "unsent-*",
];

fn fits(pattern: &str, key: &str) -> bool {
    match pattern.split_once('*') {
        Some((start, end)) => key.strip_prefix(start).is_some_and(|rest| rest.ends_with(end)),
        None => key == pattern,
    }
}

/// How an item of the backup is merged; `None` if the key is no such item.
pub(super) fn item(key: &str) -> Option<Carried> {
    let (_, carried) = CARRIED.iter().find(|(pattern, _)| fits(pattern, key))?;
    Some(*carried).filter(|it| *it != Carried::Graded)
}

/// Whether a hand-in carries a key; `None` if it is in neither list.
pub fn is_carried(key: &str) -> Option<bool> {
    let is_carried = CARRIED.iter().any(|(pattern, _)| fits(pattern, key));
    (is_carried || LEFT_OUT.iter().any(|pattern| fits(pattern, key))).then_some(is_carried)
}
