//! Whose problem it is, and its evidence: `run for=LEARNER is=ANSWER`. A grader generates the problem again.
//!
//! Stored work depends on [`Learner`] and its seeds, so neither formula may change.

use crc::{CRC_32_ISO_HDLC, Crc, NoTable};
use lightcone_analysis::practice::{Answer, Kind, Problem, Size};
use lightcone_course::lesson::practice::{Origin, ProblemSpec};
use lightcone_formats::notation::source::to_run;

use super::evidence::{self, ANSWER, OTHER, RUN, SHOWN};
use super::{HandIn, Outcome};
use crate::Progress;

const FOR: &str = "for=";
const IS: &str = "is=";

/// Whom a problem is generated for. The default is nobody, as in a lecture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Learner(u32);

fn checksum(text: &str) -> u32 {
    Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC).checksum(text.as_bytes())
}

impl Learner {
    /// Who a name and a student number stand for. The first gets new problems; work for either counts.
    /// Case, punctuation and the order of a name's words make no difference.
    pub fn all(name: &str, number: &str) -> Vec<Self> {
        let (name, number) = (name.to_lowercase(), number.to_lowercase());
        let is_separator = |sign: char| !sign.is_alphanumeric();
        let number = number.replace(is_separator, "");
        let words = name.split(is_separator).filter(|word| !word.is_empty());
        let by_number = (!number.is_empty()).then(|| checksum(&["#", &number].concat()));
        by_number.into_iter().chain(words.map(checksum).reduce(u32::wrapping_add)).map(Self).collect()
    }

    /// The reader of a sheet's variant, counted from 0.
    pub fn of_variant(variant: usize) -> Self {
        Self(checksum(&format!("@{variant}")))
    }

    pub(super) fn of_evidence(evidence: &str) -> Option<Self> {
        u32::from_str_radix(field(evidence, FOR)?, 16).ok().map(Self)
    }
}

fn field<'e>(evidence: &'e str, key: &str) -> Option<&'e str> {
    evidence.split_whitespace().find_map(|word| word.strip_prefix(key))
}

/// The problem of a step for a learner. `address` is the ids of the lesson and the step.
///
/// # Errors
/// Why the author's figure gives no problem, with the line in the figure, or 0.
pub fn pose(spec: &ProblemSpec, address: (&str, &str), learner: Learner) -> Result<Problem, (usize, String)> {
    match &spec.origin {
        Origin::Personal(size) => {
            let seed = checksum(&format!("{} {}/{}", learner.0, address.0, address.1));
            // The seed of a construction is its rung, so the size picks a part of the ladder.
            let seed = match (spec.kind, size) {
                (Kind::Construct, Size::Small) => 1 + seed % 3,
                (Kind::Construct, Size::Medium) => 4 + seed % 4,
                (Kind::Construct, Size::Large) => 8 + seed % 3,
                _ => seed,
            };
            Ok(Problem::generate(spec.kind, *size, seed.into()))
        }
        Origin::Seeded(size, seed) => Ok(Problem::generate(spec.kind, *size, *seed)),
        Origin::Drawn { source, ask } => {
            let run = to_run(source).map_err(|mistakes| {
                mistakes.into_iter().next().map(|first| (first.line as usize, first.says)).unwrap_or_default()
            })?;
            Problem::on_figure(spec.kind, run, ask).map_err(|why| (0, why.trim_end_matches('.').to_owned()))
        }
    }
}

/// The evidence of a right answer.
pub(crate) fn evidence_of(spec: &ProblemSpec, learner: Learner, answer: &Answer) -> String {
    let whose = if spec.is_personal() { format!(" {FOR}{:08x}", learner.0) } else { String::new() };
    format!("{RUN}{whose} {IS}{}", answer.to_text())
}

/// The one of `learners` whose problem the evidence is about.
pub(crate) fn owner(evidence: &str, learners: &[Learner]) -> Option<Learner> {
    Learner::of_evidence(evidence).filter(|learner| learners.contains(learner))
}

/// Whether the evidence is about the problem of somebody else.
pub(crate) fn is_foreign(evidence: &str, learners: &[Learner]) -> bool {
    field(evidence, FOR).is_some() && owner(evidence, learners).is_none()
}

/// The answer in the evidence, if it fits the problem.
pub(crate) fn answer(problem: &Problem, evidence: &str) -> Option<Answer> {
    problem.read_answer(field(evidence, IS)?)
}

/// Marks the evidence of a problem in a hand-in.
pub(super) fn check(spec: &ProblemSpec, address: (&str, &str), work: &HandIn, evidence: &str) -> Outcome {
    let is_right = || {
        let owner = owner(evidence, &Learner::all(&work.name, &work.student_number));
        let problem =
            pose(spec, address, if spec.is_personal() { owner? } else { Learner::default() }).ok()?;
        Some(problem.mark(&answer(&problem, evidence)?).is_ok())
    };
    match evidence::kind(evidence) {
        RUN => is_right().map_or(Outcome::Rejected, |is_right| evidence::outcome(Some(is_right))),
        ANSWER | OTHER => Outcome::Rejected,
        SHOWN => Outcome::Shown,
        _ => Outcome::Unverified,
    }
}

/// The lesson and step of each problem that was solved under another name or number.
pub fn foreign(work: &HandIn) -> Vec<(&str, String)> {
    let (learners, mut all) = (Learner::all(&work.name, &work.student_number), Vec::new());
    for lesson in work.progress.lessons() {
        all.extend(work.progress.steps(lesson).into_iter().map(|step| (lesson, step)));
    }
    all.retain(|(lesson, step)| is_foreign(work.progress.evidence(lesson, step), &learners));
    all
}

/// The progress as a grader counts it: without points for [`foreign`] problems.
pub fn counted(work: &HandIn) -> Progress {
    let mut progress = work.progress.clone();
    for (lesson, step) in foreign(work) {
        progress.set_evidence(lesson, &step, OTHER);
    }
    progress
}
