//! Personalised practice problems and their evidence, `run for=LEARNER is=ANSWER as=IDENTITY`. A grader
//! regenerates the problem to check the answer.
//!
//! Stored work depends on how [`Learner`] and its seeds are computed, so neither formula may change.

use crc::{CRC_32_ISO_HDLC, Crc, NoTable};
use lightcone_analysis::practice::{Answer, Kind, Problem, Size};
use lightcone_course::lesson::practice::{Origin, ProblemSpec};

use crate::Progress;
use crate::logic::hand_in::format::identity::Identity;
use crate::logic::hand_in::{HandIn, Outcome, evidence};
use crate::logic::screens::practice::{authored, graded_seed};
use crate::state::stored::evidence::{ANSWER, OTHER, RUN, SHOWN};

const FOR: &str = "for=";
pub(crate) const IS: &str = "is=";
const AS: &str = "as=";

/// The maximum number of candidates tried per size when looking for a similar problem with a different
/// solution.
const MAX_SIBLINGS: usize = 40;

/// A hash that identifies the learner for whom a problem is generated. The default value means nobody, as in
/// a lecture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Learner(u32);

fn checksum(text: &str) -> u32 {
    Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC).checksum(text.as_bytes())
}

impl Learner {
    /// Returns the hashes that identify a learner: first that of the student number, then that of the name.
    /// New problems are generated from the first hash, but solutions for either count. Case, punctuation and
    /// the order of a name's words are ignored.
    pub fn all(name: &str, number: &str) -> Vec<Self> {
        let (name, number) = (name.to_lowercase(), number.to_lowercase());
        let is_separator = |sign: char| !sign.is_alphanumeric();
        let number = number.replace(is_separator, "");
        let words = name.split(is_separator).filter(|word| !word.is_empty());
        let by_number = (!number.is_empty()).then(|| checksum(&["#", &number].concat()));
        by_number.into_iter().chain(words.map(checksum).reduce(u32::wrapping_add)).map(Self).collect()
    }

    /// Returns all hashes under which solved problems count for the learner `identity`. These include
    /// [`Learner::all`]. If the stored solution `evidence` spells the same name or number differently, that
    /// spelling's hashes count too.
    pub(crate) fn counted(identity: &Identity, evidence: &str) -> Vec<Self> {
        let mut all = Self::all(&identity.name, &identity.number);
        if let Some(dealt) = dealt_to(evidence) {
            let name = if dealt.has_name_of(identity) { dealt.name.as_str() } else { "" };
            all.extend(Self::all(name, if dealt.has_number_of(identity) { &dealt.number } else { "" }));
        }
        all
    }

    /// Formats the learner's hash in hexadecimal, as stored in evidence.
    pub(crate) fn tag(self) -> String {
        format!("{:08x}", self.0)
    }

    /// Returns the pseudo-learner used to generate the worksheet variant with this 0-based index.
    pub fn of_variant(variant: usize) -> Self {
        Self(checksum(&format!("@{variant}")))
    }

    pub(crate) fn of_evidence(evidence: &str) -> Option<Self> {
        u32::from_str_radix(field(evidence, FOR)?, 16).ok().map(Self)
    }
}

/// Returns the value of the word in `evidence` that starts with `key`, such as `is=`.
pub(crate) fn field<'e>(evidence: &'e str, key: &str) -> Option<&'e str> {
    evidence.split_whitespace().find_map(|word| word.strip_prefix(key))
}

/// Generates a step's problem for `learner`. `address` contains the lesson ID and the step ID.
///
/// # Errors
/// Fails if the author's figure does not define a valid problem. The error has the line in the figure (or 0)
/// and the reason.
pub fn pose(spec: &ProblemSpec, address: (&str, &str), learner: Learner) -> Result<Problem, (usize, String)> {
    match &spec.origin {
        Origin::Personal(size) => {
            Ok(Problem::generate(spec.kind, *size, personal_seed(spec.kind, *size, address, learner)))
        }
        Origin::Seeded(size, seed) => Ok(Problem::generate(spec.kind, *size, *seed)),
        Origin::Drawn { source, ask } => authored::problem(spec.kind, source, ask)
            .map_err(|(line, why)| (line, why.trim_end_matches('.').to_owned())),
    }
}

/// Returns the seed of the problem that `learner` gets at `address`, a lesson ID and a step ID.
pub(crate) fn personal_seed(kind: Kind, size: Size, address: (&str, &str), learner: Learner) -> u64 {
    graded_seed(kind, size, checksum(&format!("{} {}/{}", learner.0, address.0, address.1)).into())
}

/// Generates another problem like the learner's personalised problem `own`. The new problem's solution does
/// not solve `own`, so it is safe to reveal.
pub fn sibling(spec: &ProblemSpec, own: &Problem) -> Option<Problem> {
    let Origin::Personal(size) = spec.origin else { return None };
    // Try other sizes too, since a construction task may be implied by all the others of its size.
    let sizes = [size, Size::Small, Size::Medium]
        .map(|size| ProblemSpec { origin: Origin::Personal(size), ..spec.clone() });
    let mut all = sizes.iter().flat_map(|spec| {
        (0..MAX_SIBLINGS).filter_map(move |nth| pose(spec, ("", ""), Learner::of_variant(nth)).ok())
    });
    all.find(|other| own.read_answer(&other.key().to_text()).is_none_or(|key| own.mark(&key).is_err()))
}

/// Serialises a correct answer to a problem as the step's evidence.
pub(crate) fn evidence_of(
    spec: &ProblemSpec,
    learner: Learner,
    identity: Option<&Identity>,
    answer: &Answer,
) -> String {
    let whose = if spec.is_personal() { format!(" {FOR}{}", learner.tag()) } else { String::new() };
    let identity = identity.map(|identity| format!(" {AS}{}", identity.write())).unwrap_or_default();
    format!("{RUN}{whose} {IS}{}{identity}", answer.to_text())
}

/// Returns whether `evidence` belongs to a personalised problem.
pub fn is_personal(evidence: &str) -> bool {
    field(evidence, FOR).is_some()
}

/// Returns the name and student number for which the problem in `evidence` was generated. Release 0.5 did not
/// record them.
pub fn dealt_to(evidence: &str) -> Option<Identity> {
    let identity = Identity::read(field(evidence, AS)?)?;
    owner(evidence, &Learner::all(&identity.name, &identity.number)).map(|_| identity)
}

/// Returns the learner for whom the problem in `evidence` was generated, if that is one of `learners`.
pub(crate) fn owner(evidence: &str, learners: &[Learner]) -> Option<Learner> {
    Learner::of_evidence(evidence).filter(|learner| learners.contains(learner))
}

/// Returns whether `evidence` belongs to a problem personalised for someone other than `learners`.
pub(crate) fn is_foreign(evidence: &str, learners: &[Learner]) -> bool {
    is_personal(evidence) && owner(evidence, learners).is_none()
}

/// Parses the answer in `evidence`. Returns `None` if it does not have the form that `problem` requires.
pub(crate) fn answer(problem: &Problem, evidence: &str) -> Option<Answer> {
    problem.read_answer(field(evidence, IS)?)
}

/// Grades a hand-in's evidence for a practice problem.
pub(crate) fn check(spec: &ProblemSpec, address: (&str, &str), work: &HandIn, evidence: &str) -> Outcome {
    let is_right = || {
        let owner = owner(evidence, &Learner::counted(&Identity::of(work), evidence));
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

/// Returns the lesson and step IDs of each solved personalised problem.
fn solved(progress: &Progress) -> Vec<(&str, String)> {
    let mut all = Vec::new();
    for lesson in progress.lessons() {
        all.extend(progress.steps(lesson).into_iter().map(|step| (lesson, step)));
    }
    all.retain(|(lesson, step)| is_personal(progress.evidence(lesson, step)));
    all
}

/// Returns the lesson and step IDs of each problem that was solved under a different name or student number.
pub fn foreign(work: &HandIn) -> Vec<(&str, String)> {
    let (identity, mut all) = (Identity::of(work), solved(&work.progress));
    all.retain(|(lesson, step)| {
        let evidence = work.progress.evidence(lesson, step);
        is_foreign(evidence, &Learner::counted(&identity, evidence))
    });
    all
}

/// Returns the other people in whose names this hand-in's personalised problems were solved. An identity is
/// listed if its name differs from the hand-in's, or if its problems earn this learner no point.
pub fn others(work: &HandIn) -> Vec<Identity> {
    let (own, mut all) = (Identity::of(work), Vec::new());
    for (lesson, step) in solved(&work.progress) {
        let evidence = work.progress.evidence(lesson, &step);
        let is_other = |dealt: &Identity| {
            let is_renamed = dealt.name != own.name.trim() && !dealt.has_name_of(&own);
            is_renamed || is_foreign(evidence, &Learner::counted(&own, evidence))
        };
        all.extend(dealt_to(evidence).filter(|dealt| is_other(dealt) && !all.contains(dealt)));
    }
    all
}

/// Returns the hand-in's progress as a grader counts it, without the points for [`foreign`] problems.
pub fn counted(work: &HandIn) -> Progress {
    let mut progress = work.progress.clone();
    for (lesson, step) in foreign(work) {
        progress.set_evidence(lesson, &step, OTHER);
    }
    progress
}
