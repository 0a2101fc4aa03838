//! *What can go wrong?*: the single faults that would harm an imported diagram, each confirmed by a replay.
//!
//! The page loads this module on demand, so the rest of the Lab must not refer to it.

mod candidates;
mod replay;

use std::cmp::Reverse;
use std::sync::Arc;

use lightcone_course::protocols::{Scenario, ScenarioHeading};
use lightcone_course::scenes::drawing::sequence::Flipped;
use lightcone_course::scenes::drawing::{self, Plan};
use lightcone_engine::base::Sort;
use lightcone_words::{english, say};

use crate::Model;
use crate::lab::scenario;

/// The maximum number of findings.
const MAX_FINDINGS: usize = 7;
/// The maximum number of findings of one kind.
const MAX_PER_KIND: usize = 3;
/// The maximum number of candidates that are simulated.
const MAX_REPLAYS: usize = 16;
/// The score that a finding loses for each better one of its kind, so that the list starts with several kinds.
const REPETITION_PENALTY: usize = 10;

/// The way in which a diagram can go wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FindingKind {
    /// A retry or a duplicate repeats an effect.
    HappensTwice,
    /// A crash falls between two writes.
    StopsHalfway,
    /// Two messages arrive in the opposite order.
    EitherOrder,
    /// A one-way message is lost unnoticed.
    Vanishes,
    /// A request without a drawn effect is handled twice. These are mostly obvious, so they share one row.
    HandledTwice,
}

impl FindingKind {
    /// Returns the kind's ID and its English name.
    pub const fn heading(self) -> ScenarioHeading {
        let (id, name) = match self {
            Self::HappensTwice => ("happens-twice", english!("review.kind.twice")),
            Self::StopsHalfway => ("stops-halfway", english!("review.kind.halfway")),
            Self::EitherOrder => ("either-order", english!("review.kind.order")),
            Self::Vanishes => ("vanishes", english!("review.kind.vanishes")),
            Self::HandledTwice => ("handled-twice", english!("review.kind.handled")),
        };
        ScenarioHeading { id, name }
    }

    /// Returns the usual fix.
    pub fn fix(self) -> &'static str {
        match self {
            Self::HappensTwice | Self::HandledTwice => say!("review.fix.twice"),
            Self::StopsHalfway => say!("review.fix.halfway"),
            Self::EitherOrder => say!("review.fix.order"),
            Self::Vanishes => say!("review.fix.vanishes"),
        }
    }

    /// Returns the ID of the lesson that teaches this kind of fault.
    pub const fn lesson(self) -> &'static str {
        match self {
            Self::HappensTwice | Self::HandledTwice => "thruster",
            Self::StopsHalfway => "in-doubt",
            Self::EitherOrder => "answer-first",
            Self::Vanishes => "fallacies",
        }
    }
}

/// A fault and its drawn consequence.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The way in which the diagram goes wrong.
    pub kind: FindingKind,
    /// A few words on the harm. For [`FindingKind::HandledTwice`], only the request's label.
    pub title: String,
    /// The condition and its consequence.
    pub text: String,
    /// The assumption on which the diagram relies.
    pub assumption: &'static str,
    /// The numbers of the lines that the text names, in ascending order.
    pub lines: Vec<u32>,
    /// The run that shows it.
    pub scenario: Arc<Scenario>,
}

/// Returns the findings for `plan` under the `flipped` switches, the most important first. A diagram that was
/// drawn by hand has none.
pub fn findings(plan: &Arc<Plan>, flipped: Flipped) -> Vec<Finding> {
    let Some(sequence) = plan.sequence() else { return Vec::new() };
    let mut candidates = candidates::of(plan, sequence, flipped);
    candidates.order_by_key(|it| Reverse(it.score));
    let mut confirmed = Vec::<(usize, usize, Finding)>::new();
    let mut replays = 0;
    for candidate in candidates {
        let kind = candidate.kind;
        let same_kind = Vec::from_iter(confirmed.iter().filter(|(.., it)| it.kind == kind).map(|it| it.1));
        if same_kind.contains(&candidate.subject) || same_kind.len() == MAX_PER_KIND || replays == MAX_REPLAYS
        {
            continue;
        }
        replays += 1;
        let Some(run) = candidate.replay.confirmed(plan) else { continue };
        let mut lines = Vec::from_iter(candidate.lines.iter().map(|it| sequence.lines[*it].number));
        lines.order();
        lines.dedup();
        let finding = Finding {
            kind,
            title: candidate.title,
            text: candidate.text,
            assumption: candidate.replay.fault.assumption(),
            lines,
            scenario: Arc::new(Scenario::of_run(kind.heading(), run)),
        };
        let rank = match kind {
            FindingKind::HandledTwice => 0,
            _ => candidate.score - REPETITION_PENALTY * same_kind.len(),
        };
        confirmed.push((rank, candidate.subject, finding));
    }
    confirmed.order_by_key(|(rank, ..)| Reverse(*rank));
    confirmed.into_iter().take(MAX_FINDINGS).map(|(.., finding)| finding).collect()
}

/// Says which effects the findings leave out because the diagram mentions a duplicate check, if it does.
pub fn omissions(plan: &Plan) -> Option<String> {
    let sequence = plan.sequence()?;
    Some(say!("review.guarded", n = sequence.lines.get(candidates::guard(sequence)?)?.number))
}

/// Plays the run of `finding`, as one change that *Undo* reverts.
pub fn play(model: &mut Model, finding: &Finding) {
    if super::current(model) == finding.scenario.run.drawing() {
        scenario::play(model, &finding.scenario);
        model.effect = None;
        model.status.clone_from(&finding.text);
    }
}

/// Returns whether the open run has the fault of `finding`, whatever the setting of *Duplicates*.
pub fn is_shown(model: &Model, finding: &Finding) -> bool {
    let mut run = finding.scenario.run.clone();
    let mut settings = run.settings().clone();
    let defence = model.session.spec().settings().dials.get(drawing::DEDUPLICATE_DIAL);
    settings.dials.extend(defence.map(|value| (drawing::DEDUPLICATE_DIAL.to_owned(), *value)));
    run.set(settings).is_ok() && model.session.is_run_of(&run)
}
