//! The stored evidence for a puzzle's fix (`run cure=N` or `run text=TEXT`), and the diff of a written fix
//! that the teacher sees.

use lightcone_course::lesson::Lesson;
use lightcone_course::lesson::puzzle::{PuzzleSpec, StepRound};
use lightcone_exercises::sandbox::own_part;
use lightcone_words::controls::printable;
use lightcone_words::say;

use crate::logic::hand_in::report::program_shape::{shape, tokens};
use crate::logic::hand_in::{Gradebook, Mark, Outcome, Row, evidence};
use crate::state::stored::evidence::RUN;

const FIX: &str = "cure=";

/// The number of unchanged lines that a diff shows on each side of a change.
const CONTEXT: usize = 2;

/// A learner's fix for a puzzle's buggy program. The grader has checked it by searching for a counterexample.
#[derive(Clone, Debug)]
pub(crate) struct GradedCure {
    /// The task's address, as `LESSON/STEP`.
    pub(crate) task: String,
    /// The details of a fix written as code, or `None` if the fix was assembled from the offered choices.
    pub(crate) written: Option<Written>,
}

#[derive(Clone, Debug)]
pub(crate) struct Written {
    /// The program's source without comments, layout and names.
    pub(crate) shape: String,
    /// Whether the program is identical to one of the lesson's own fixes.
    pub(crate) is_offered: bool,
    diff: Vec<String>,
}

/// Returns the completion record for choosing the puzzle's predefined fix with index `fix`. For example,
/// index 0 gives `run cure=1`.
pub(crate) fn of_slots(fix: usize) -> String {
    format!("{RUN} {FIX}{}", fix + 1)
}

/// Returns the evidence string for a fix written as source code.
pub fn of_text(text: &str) -> String {
    format!("{RUN} {}", evidence::of_text(text))
}

/// Parses a completion record of the form `run cure=N`, and returns the index of the chosen fix. Returns
/// `None` unless the learner could have built that fix from the options that the puzzle offers.
pub(crate) fn assembled(spec: &PuzzleSpec, evidence: &str) -> Option<usize> {
    let fix =
        evidence.strip_prefix(RUN)?.trim_start().strip_prefix(FIX)?.parse::<usize>().ok()?.checked_sub(1)?;
    (!spec.fixes.get(fix)?.choice.is_empty()).then_some(fix)
}

/// Returns the source code of the puzzle fix recorded in `evidence`. A lesson step asks for either a chosen
/// fix or a written one. Returns `None` if the record is not of the kind asked for.
pub(crate) fn program(spec: &PuzzleSpec, evidence: &str) -> Option<String> {
    match spec.round? {
        StepRound::Break | StepRound::Patch => None,
        StepRound::Fix => Some(spec.fixes[assembled(spec, evidence)?].version.text.clone()),
        StepRound::Write => evidence::program(evidence),
    }
}

impl GradedCure {
    pub(crate) fn of(spec: &PuzzleSpec, task: String, evidence: &str) -> Option<Self> {
        let text = program(spec, evidence)?;
        let written = (spec.round == Some(StepRound::Write)).then(|| {
            let own = tokens(own_part(&text));
            let is_offered = spec.fixes.iter().any(|fix| tokens(&fix.version.text) == own);
            Written {
                shape: shape(own_part(&text)),
                is_offered,
                diff: diff(&spec.given.text, own_part(&text)),
            }
        });
        Some(Self { task, written })
    }
}

impl Gradebook {
    /// Returns the distinct sources of the fixes that must be verified for the step with the given index.
    pub(crate) fn fixes(&self, lesson: &Lesson, index: usize) -> Vec<String> {
        let mut all = Vec::new();
        for row in self.rows.iter().filter(|row| row.is_assigned(lesson.id)) {
            let spec = lesson.steps[index].task.puzzle().filter(|spec| spec.asks_for_fix());
            let text = spec.and_then(|spec| {
                program(spec, row.progress_in(lesson).evidence(lesson.id, &lesson.steps[index].id))
            });
            all.extend(text.filter(|text| !all.contains(text)));
        }
        all
    }
}

impl Row {
    /// Returns a heading for each fix that the learner wrote, with its diff against the puzzle's program.
    pub fn written_fixes(&self) -> impl Iterator<Item = (String, &[String])> {
        self.fixes.iter().filter_map(|fix| {
            Some((self.titled(say!("grade.written-cure", task = fix.task)), &fix.written.as_ref()?.diff[..]))
        })
    }

    /// Describes why a checked fix earned no point, if `mark` belongs to one.
    pub(crate) fn failed_fix(&self, mark: &Mark) -> Option<String> {
        let task = [mark.lesson, "/", &mark.id].concat();
        let why = match mark.outcome {
            Outcome::Failed => say!("grade.cure-fails"),
            Outcome::Unverified => say!("grade.cure-undecided"),
            _ => return None,
        };
        self.fixes.iter().any(|fix| fix.task == task).then(|| [&task, ": ", why].concat())
    }
}

/// Returns a line diff with `-` and `+` prefixes and context lines. Changes in indentation and blank lines
/// are ignored.
pub(crate) fn diff(old: &str, new: &str) -> Vec<String> {
    let [old, new] =
        [old, new].map(|text| Vec::from_iter(text.lines().filter(|line| !line.trim().is_empty())));
    let is_same =
        |from: usize, to: usize| old.get(from).map(|it| it.trim()) == new.get(to).map(|it| it.trim());
    // The length of the longest common subsequence of each pair of suffixes.
    let mut common = vec![vec![0_u32; new.len() + 1]; old.len() + 1];
    for from in (0..old.len()).rev() {
        for to in (0..new.len()).rev() {
            let kept = common[from + 1][to + 1] + u32::from(is_same(from, to));
            common[from][to] = kept.max(common[from + 1][to]).max(common[from][to + 1]);
        }
    }
    let (mut from, mut to, mut lines) = (0, 0, Vec::new());
    while from < old.len() || to < new.len() {
        let (sign, line) = if is_same(from, to) {
            (' ', new[to])
        } else if from < old.len() && common[from + 1][to] == common[from][to] {
            ('-', old[from])
        } else {
            ('+', new[to])
        };
        from += usize::from(sign != '+');
        to += usize::from(sign != '-');
        lines.push((sign, line));
    }
    let shown = |(place, (sign, line)): (usize, &(char, &str))| {
        let near = &lines[place.saturating_sub(CONTEXT)..lines.len().min(place + CONTEXT + 1)];
        near.iter()
            .any(|(sign, _)| *sign != ' ')
            .then(|| format!("{sign} {}", printable(&line.replace('\t', "    "))))
    };
    let mut shown = Vec::from_iter(lines.iter().enumerate().map(shown));
    shown.dedup_by(|one, other| one.is_none() && other.is_none());
    shown.into_iter().map(|line| line.unwrap_or_else(|| "  …".to_owned())).collect()
}
