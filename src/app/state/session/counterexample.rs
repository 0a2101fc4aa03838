//! Counterexamples: runs whose chosen interleaving violates a claim, together with their narration.
//!
//! A counterexample is recognised from the run alone, so one opened from a link is narrated just like a
//! search result.

pub(crate) mod lighting;

use lightcone_analysis::history::Level;
use lightcone_course::explore::searcher;
use lightcone_course::scenes::sandbox::{self, Sentence};
use lightcone_course::scenes::{
    Claim, Evidence, Finding, RunSpec, Verdict, breaches, every_order, narration,
};
use lightcone_diagram::{Broken, Folds, Tone, Window};
use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Act, Engine, Position, Trace};
use lightcone_words::say;

use crate::state::session::card_rows::{self, CardRows};
use crate::state::titles;
use crate::{Axis, View};

/// Maximum number of engine steps replayed to check whether a run is a counterexample. No search over
/// interleavings goes deeper.
const MAX_TURNS: u64 = 1_000;

/// A description of how a run violates a claim.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Counterexample {
    /// The violated claim.
    pub claim: &'static Claim,
    /// The event that violates the claim.
    pub event: EventId,
    /// The position in the run at which the counterexample ends.
    pub end: Position,
    /// The sentences that narrate the run, in order and joined into one entry per position. Empty if the
    /// scene has no narration. For a sandbox program, these are the main sentences of `story`.
    pub sentences: Vec<(Position, String)>,
    /// The full narration of a sandbox program's run. Empty for other scenes.
    pub story: Vec<(Position, Sentence)>,
    /// The index of the most recently visited sentence in `story`.
    pub(crate) chosen: Option<usize>,
    /// The rows to show on the node cards of a sandbox program.
    pub(crate) rows: CardRows,
    /// A non-linear scale for the time axis that spreads out the narrated events of a sandbox program.
    pub(crate) scale: Option<Folds>,
    /// Whether times are meaningless, because the run comes from a search over interleavings in which
    /// messages arrive instantly.
    is_timeless: bool,
    /// The time of the violating event.
    at: TrueTime,
}

impl Counterexample {
    /// Returns a description of `run` if it is a counterexample.
    ///
    /// The scene must support searching, and the run's recorded actions must dictate the event order or the
    /// faults. A correctness claim must be violated by the end of the part of the run that those actions
    /// dictate.
    pub fn of(run: &RunSpec) -> Option<Self> {
        let last = run.tape.actions().last().filter(|last| last.after_turn <= MAX_TURNS)?;
        // The sandbox's search restricts the faults instead of choosing an interleaving, and its run halts at
        // the failure.
        if run.program().is_some() && specifies_faults(&last.act) {
            return Self::up_to(run, u64::MAX);
        }
        let is_chosen = run.tape.actions().iter().any(|it| is_choice(&it.act));
        Self::up_to(Some(run).filter(|run| is_chosen && searcher::is_searchable(run.scene))?, last.after_turn)
    }

    /// Like `of`, for a run that is known to come from a search. Also accepts a run with no recorded actions,
    /// since a program can fail without any injected fault.
    pub fn of_found(run: &RunSpec) -> Option<Self> {
        if run.program().is_some() { Self::up_to(run, u64::MAX) } else { Self::of(run) }
    }

    fn up_to(run: &RunSpec, last_turn: u64) -> Option<Self> {
        // Each position, with the number of events up to it.
        let (mut engine, mut places) = (run.start(), Vec::new());
        let mut goes_on = true;
        loop {
            let at = Position { turn: engine.turns(), actions: engine.actions_done() };
            places.push((at, engine.trace().len()));
            if !goes_on {
                break;
            }
            goes_on = match engine.follow_tape() {
                Ok(false) => at.turn <= last_turn && engine.step().is_ok(),
                done => done.is_ok(),
            };
        }
        let place = |event: EventId| places.iter().find(|(_, events)| event.index() < *events).map(|it| it.0);
        let (claim, event) = last_broken(run, &engine)?;
        let ends_in_choice = run.tape.actions().last().is_some_and(|last| is_choice(&last.act));
        let end = if ends_in_choice { places.last()?.0 } else { place(event)? };
        let (story, lines) = match run.program() {
            Some(_) => (sandbox::story(&engine, None).sentences, Vec::new()),
            None => (Vec::new(), narration::of(&Evidence::new(&engine, run, false))),
        };
        let story: Vec<_> = story.into_iter().filter_map(|it| Some((place(it.event)?, it))).collect();
        let short = story.iter().filter(|(_, it)| it.is_main);
        let mut sentences: Vec<(Position, String)> = short.map(|(at, it)| (*at, it.text.clone())).collect();
        for line in lines {
            match (sentences.last_mut(), place(line.event)?) {
                (_, at) if at > end => break,
                (Some((before, text)), at) if *before >= at => *text = format!("{text} {}", line.text),
                (_, at) => sentences.push((at, line.text)),
            }
        }
        if sentences.last().is_some_and(|(at, _)| Some(*at) < place(event)) {
            sentences.push((end, say!("orders.breaks-claim", claim = titles::claim(run.scene.id, claim))));
        }
        // Linearizability depends on which operations ended before others began, so it needs a time axis.
        let is_timeless =
            every_order::of(run.scene).is_some() && Level::named(claim.id) != Some(Level::Linearizable);
        let at = engine.trace().at(event);
        let rows = card_rows::of(run, &engine, &story);
        let told: Vec<&Sentence> = story.iter().map(|(_, sentence)| sentence).collect();
        let light = lighting::light(engine.trace(), &told, None);
        let scale = light.stretched(engine.trace(), Window::new(0.0, at.0 as f64));
        Some(Self { claim, event, end, sentences, story, chosen: None, rows, scale, is_timeless, at })
    }

    /// Returns the time range that the narration covers, or `None` if there is no narration.
    pub(crate) fn frame(&self) -> Option<(TrueTime, TrueTime)> {
        (!self.sentences.is_empty()).then_some((TrueTime::ZERO, TrueTime(self.at.0 + self.at.0 / 200 + 1)))
    }

    /// Adjusts `view` for this counterexample by choosing a suitable axis and showing every node that has
    /// events in `trace`.
    pub fn fit(&self, view: &mut View, trace: &Trace) {
        view.axis = if self.is_timeless { Axis::Causal } else { Axis::TrueTime };
        for node in NodeId::first(trace.nodes()) {
            let takes_part = trace.events().any(|event| trace.node(event) == node);
            if takes_part && !view.lanes.is_empty() && !view.lanes.contains(&node) {
                view.lanes.push(node);
            }
        }
    }

    /// Adds a mark at the violating event, if `trace` has reached it and it is not already marked.
    pub fn mark(&self, marks: &mut Vec<Broken>, trace: &Trace) {
        if self.event.index() < trace.len() && marks.iter().all(|mark| mark.event != self.event) {
            let says = say!("orders.mark").to_owned();
            marks.push(Broken { event: self.event, against: None, says, tone: Tone::Lost, fault: None });
        }
    }
}

/// Returns whether `act` dictates what the simulator does next, such as which message it delivers or which
/// timer it fires.
pub(crate) fn is_choice(act: &Act) -> bool {
    matches!(act, Act::Choose(_) | Act::ChooseTimer(_) | Act::ChooseScript | Act::End)
}

/// Returns whether `act` dictates which faults occur in a run. Searches produce such actions.
pub(crate) fn specifies_faults(act: &Act) -> bool {
    matches!(act, Act::Only { .. } | Act::Plan(_))
}

/// Returns the last violation of a claim that searches check, with the violating event. A search stops at the
/// violation it is looking for, so any earlier ones are irrelevant.
fn last_broken(run: &RunSpec, engine: &Engine) -> Option<(&'static Claim, EventId)> {
    let is_searched = |finding: Finding| match every_order::of(run.scene) {
        Some(orders) => orders.claim == finding.claim.id,
        // A claim without a violation label is not an invariant: a second election, for example, may
        // legitimately violate it.
        None => {
            run.program().is_some() || !breaches::broken(run.scene, &[finding], engine.trace()).is_empty()
        }
    };
    let mut last: Option<(&'static Claim, EventId)> = None;
    for finding in run.findings(engine, false) {
        if let Verdict::Broken(Some(event)) = finding.verdict
            && is_searched(finding)
            && last.is_none_or(|(_, other)| other < event)
        {
            last = Some((finding.claim, event));
        }
    }
    last
}
