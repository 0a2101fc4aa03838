//! *What can go wrong?*: questions about the single faults that could harm an imported diagram.
//!
//! A diagram does not show all that its system does, so the review only asks. A replay confirms that each
//! question's run exists, and the author gives the answer.
//!
//! The page loads this module on demand, so the rest of the Lab must not refer to it.

mod candidates;
mod causes;
mod list;
mod races;
mod replay;
mod status;
mod wording;

use std::sync::Arc;

use lightcone_course::protocols::{Scenario, ScenarioHeading};
use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::drawing::sequence::{Answer, Flipped, Sequence};
use lightcone_course::scenes::drawing::{self, Plan};
use lightcone_engine::base::{NodeId, Sort};
use lightcone_words::{english, say};

use self::candidates::{Candidate, Shape};
pub use self::list::{FIRST_SHOWN, List};
use self::replay::Replays;
pub use self::status::{Status, answer};
use self::wording::Wording;
use super::answers;
use super::illustration;
use crate::Model;
use crate::logic::lab::scenario;
use crate::state::lab::drawing::Illustration;

/// The score that a question loses for each of the first three earlier ones of its kind.
const SAME_KIND: i32 = 8;
/// The score that a question loses if an earlier one of its kind has the same premise.
const SAME_PREMISE: i32 = 15;
/// The score that a question loses if an earlier one of its kind is about a step with the same label.
const SAME_STEP: i32 = 25;

/// The way in which a diagram could go wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A retry or a duplicate repeats a step.
    HappensTwice,
    /// A crash falls between two steps.
    StopsHalfway,
    /// Two messages arrive in the opposite order.
    EitherOrder,
    /// A message that shows no answer is lost.
    Vanishes,
}

impl Kind {
    /// Returns the kind's ID and its English name.
    pub fn heading(self) -> ScenarioHeading {
        let (id, name) = match self {
            Self::HappensTwice => ("happens-twice", english!("review.kind.twice")),
            Self::StopsHalfway => ("stops-halfway", english!("review.kind.halfway")),
            Self::EitherOrder => ("either-order", english!("review.kind.order")),
            Self::Vanishes => ("vanishes", english!("review.kind.vanishes")),
        };
        ScenarioHeading { id: id.into(), name: name.into() }
    }

    /// Returns the usual fix.
    pub fn fix(self) -> &'static str {
        match self {
            Self::HappensTwice => say!("review.fix.twice"),
            Self::StopsHalfway => say!("review.fix.halfway"),
            Self::EitherOrder => say!("review.fix.order"),
            Self::Vanishes => say!("review.fix.vanishes"),
        }
    }

    /// Returns the ID of the lesson that teaches this kind of fault.
    pub const fn lesson(self) -> &'static str {
        match self {
            Self::HappensTwice => "thruster",
            Self::StopsHalfway => "in-doubt",
            Self::EitherOrder => "answer-first",
            Self::Vanishes => "fallacies",
        }
    }
}

/// A question about one fault.
#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// The way in which the diagram could go wrong.
    pub kind: Kind,
    /// The name under which an answer is stored. It has no line numbers, so it survives edits to other lines.
    pub key: String,
    /// The question, which begins with its premise.
    pub title: String,
    /// The fault and the assumption of its run, or the reason why it has no run.
    pub text: String,
    /// The assumption that the fault breaks.
    pub assumption: &'static str,
    /// The numbers of the lines that the title and the text name, in ascending order.
    pub lines: Vec<u32>,
    /// The index of the line that the author can declare to change nothing.
    step: usize,
    /// The two or more lanes that must all share a process for the question to have no point.
    lanes: Vec<NodeId>,
    /// The run, or `None` if a shared process rules out its fault.
    illustration: Option<Arc<Illustration>>,
}

/// An iterator over the questions of a diagram. Each step simulates a run, so take only what you need.
pub struct Questions {
    plan: Arc<Plan>,
    candidates: Vec<Candidate>,
    asked: Vec<Shape>,
    /// The keys of the questions that have an answer of their own.
    answered: Vec<String>,
    replays: Replays,
}

/// Returns the questions about `plan` under the `flipped` switches, the most important first. A diagram that
/// was drawn by hand has none.
pub fn questions(plan: &Arc<Plan>, flipped: Flipped) -> Questions {
    let mut answered = Vec::new();
    for answer in plan.sequence().map(Sequence::answers).unwrap_or_default() {
        if let Answer::CanHappen(key) | Answer::Handled(key) = answer {
            answered.push(key);
        }
    }
    Questions {
        plan: Arc::clone(plan),
        candidates: plan.sequence().map(|it| candidates::of(plan, it, flipped)).unwrap_or_default(),
        asked: Vec::new(),
        answered,
        replays: Replays::new(plan, flipped),
    }
}

impl Questions {
    /// Lowers the scores of the candidates that resemble `shape`, so that the list starts with distinct causes.
    fn note_asked(&mut self, shape: Shape, sequence: &Sequence) {
        let label = |line: usize| &sequence.lines[line].label;
        let earlier = || self.asked.iter().filter(|it| it.kind() == shape.kind());
        let is_common_kind = earlier().count() >= 3;
        let is_new_premise = earlier().all(|it| it.premise(sequence) != shape.premise(sequence));
        let is_new_step = earlier().all(|it| label(it.step()) != label(shape.step()));
        for other in self.candidates.iter_mut().filter(|it| it.shape.kind() == shape.kind()) {
            if !is_common_kind {
                other.score -= SAME_KIND;
            }
            if is_new_premise && other.shape.premise(sequence) == shape.premise(sequence) {
                other.score -= SAME_PREMISE;
            }
            if is_new_step && label(other.shape.step()) == label(shape.step()) {
                other.score -= SAME_STEP;
            }
        }
        self.asked.push(shape);
    }

    /// Takes the best candidate whose run has not been asked about. A candidate that has an answer takes the place
    /// of the others with its run, and is never left out.
    fn take_best(&mut self, sequence: &Sequence) -> Option<Shape> {
        loop {
            let best = (0..self.candidates.len()).min_by_key(|it| -self.candidates[*it].score)?;
            let shape = self.candidates[best].shape;
            let is_answered = |it: &Candidate| {
                it.shape.has_run_of(shape, sequence)
                    && self.answered.contains(&it.shape.key(sequence, &self.plan))
            };
            if let Some(index) = self.candidates.iter().position(is_answered) {
                return Some(self.candidates.remove(index).shape);
            }
            self.candidates.remove(best);
            if !self.asked.iter().any(|it| it.has_run_of(shape, sequence)) {
                return Some(shape);
            }
        }
    }

    /// Words the question of `shape`, unless its run refutes it.
    fn confirm(&mut self, shape: Shape, sequence: &Sequence) -> Option<Question> {
        let plan = &self.plan;
        let wording = Wording { plan, sequence };
        let lanes = shape.involved(sequence);
        let illustration = if in_one_process(&lanes, sequence) {
            None
        } else if shape.kind() == Kind::EitherOrder && in_one_process(&lanes[..2], sequence) {
            // The race remains, but no run can delay a call inside a process.
            Replays::new(&separated(plan)?, self.replays.flipped).confirm(shape)?;
            None
        } else {
            let run = self.replays.confirm(shape)?;
            Some(Arc::new(Illustration {
                plan: Arc::clone(plan),
                settings: run.spec.settings().clone(),
                tape: run.spec.tape,
                text: wording.text(shape, &run.retriers),
                outcome: wording.outcome(shape, run.times),
                subject: run.subject,
                event: run.event,
            }))
        };
        let mut lines = Vec::from_iter(shape.lines().into_iter().map(|it| sequence.lines[it].number));
        lines.order();
        lines.dedup();
        Some(Question {
            kind: shape.kind(),
            key: shape.key(sequence, plan),
            title: wording.title(shape),
            text: illustration.as_ref().map_or_else(|| wording.no_run(&lanes), |it| it.text.clone()),
            assumption: wording.assumption(shape),
            lines,
            step: shape.step(),
            lanes,
            illustration,
        })
    }
}

fn in_one_process(lanes: &[NodeId], sequence: &Sequence) -> bool {
    lanes.windows(2).all(|it| sequence.share_process(it[0], it[1]))
}

/// Returns `plan` with each lane in a process of its own.
fn separated(plan: &Plan) -> Option<Arc<Plan>> {
    let sequence = plan.sequence()?;
    let mut groups = sequence.answers();
    groups.retain(|it| matches!(it, Answer::SameProcess(_)));
    plan.with_text(&answers::rewritten(&sequence.text, &groups, &[])).ok().map(Arc::new)
}

impl Iterator for Questions {
    type Item = Question;

    fn next(&mut self) -> Option<Question> {
        let plan = Arc::clone(&self.plan);
        let sequence = plan.sequence()?;
        loop {
            let shape = self.take_best(sequence)?;
            if let Some(question) = self.confirm(shape, sequence) {
                self.note_asked(shape, sequence);
                return Some(question);
            }
        }
    }
}

impl Question {
    /// Returns whether the question has a run with its fault.
    pub const fn has_run(&self) -> bool {
        self.illustration.is_some()
    }

    /// Returns the question's run of `plan`, or else the run without faults.
    fn run(&self, plan: &Arc<Plan>) -> RunSpec {
        let mut run = RunSpec::of_drawing(Arc::clone(plan));
        if let Some(illustration) = &self.illustration
            && illustration.fits(plan)
            && run.set(illustration.settings.clone()).is_ok()
        {
            run.tape = illustration.tape.clone();
        }
        run
    }
}

/// Plays the run of `question`, as one change that *Undo* reverts. For a question about one process, that is the
/// run without faults.
pub fn play(model: &mut Model, question: &Question) {
    let Some(plan) = super::current(model).cloned() else { return };
    adopt(model, question);
    scenario::play(model, &Scenario::of_run(question.kind.heading(), question.run(&plan)));
    model.effect = None;
    model.announce(&question.text);
}

/// Lets `question` provide the captions of its run, whenever that run is open.
pub fn adopt(model: &mut Model, question: &Question) {
    model.illustration.clone_from(&question.illustration);
}

/// Returns whether the open run has the fault of `question`, whatever the setting of *Duplicates*.
pub fn is_shown(model: &Model, question: &Question) -> bool {
    let Some(illustration) = &question.illustration else { return false };
    let mut settings = model.session.spec().settings().clone();
    settings.dials.remove(drawing::DEDUPLICATE_DIAL);
    settings == illustration.settings && illustration::has_fault(model, illustration)
}
