//! A run whose chosen order of events ends in a broken claim, and the sentences that tell it.
//!
//! It is recognised from the run alone, so a link to it is told like the result of a search.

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

use crate::card_rows::{self, CardRows};
use crate::picture::spotlight;
use crate::{Axis, View, titles};

/// A longer tape is not replayed to see how it ends. No search of orders goes as deep.
const MAX_TURNS: u64 = 1_000;

/// How a run breaks a claim.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Counterexample {
    /// The claim.
    pub claim: &'static Claim,
    /// The event that breaks it.
    pub event: EventId,
    /// Where the chosen order ends.
    pub end: Position,
    /// The narration in order, with the lines of one turn joined; empty if the scene has none. Of a program, the short form
    /// of its story.
    pub sentences: Vec<(Position, String)>,
    /// The whole story of a program's run; empty for another scene.
    #[doc(hidden)]
    pub story: Vec<(Position, Sentence)>,
    /// The place in the story that was gone to last.
    pub(crate) chosen: Option<usize>,
    /// The rows of a program's cards.
    pub(crate) rows: CardRows,
    /// The scale of time that gives a program's story room.
    pub(crate) scale: Option<Folds>,
    /// Whether a search of every order found it, whose messages arrive at once.
    is_timeless: bool,
    /// The time of the event.
    at: TrueTime,
}

impl Counterexample {
    /// `None` unless the scene can be searched, the tape chooses the order of events, and a claim is broken where it ends.
    pub fn of(run: &RunSpec) -> Option<Self> {
        let last = run.tape.actions().last().filter(|last| last.after_turn <= MAX_TURNS)?;
        // The sandbox's search limits the faults instead of choosing an order, and its run halts at the failure.
        if run.program().is_some() && is_shrunk(&last.act) {
            return Self::up_to(run, u64::MAX);
        }
        let is_chosen = run.tape.actions().iter().any(|it| is_choice(&it.act));
        Self::up_to(Some(run).filter(|run| is_chosen && searcher::is_searchable(run.scene))?, last.after_turn)
    }

    /// The same for the result of a search. A program may fail without any fault, and so with an empty tape.
    #[doc(hidden)]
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
        // Linearizability is about what ended before something else began.
        let is_timeless =
            every_order::of(run.scene).is_some() && Level::named(claim.id) != Some(Level::Linearizable);
        let at = engine.trace().at(event);
        let rows = card_rows::of(run, &engine, &story);
        let told: Vec<&Sentence> = story.iter().map(|(_, sentence)| sentence).collect();
        let light = spotlight::story::light(engine.trace(), &told, None);
        let scale = light.stretched(engine.trace(), Window::new(0.0, at.0 as f64));
        Some(Self { claim, event, end, sentences, story, chosen: None, rows, scale, is_timeless, at })
    }

    /// The stretch of time that its narration covers; `None` without one.
    pub(crate) fn frame(&self) -> Option<(TrueTime, TrueTime)> {
        (!self.sentences.is_empty()).then_some((TrueTime::ZERO, TrueTime(self.at.0 + self.at.0 / 200 + 1)))
    }

    /// Sets the axis that suits it, and adds a lane for each node that takes part in `trace`.
    pub fn fit(&self, view: &mut View, trace: &Trace) {
        view.axis = if self.is_timeless { Axis::Causal } else { Axis::TrueTime };
        for node in NodeId::first(trace.nodes()) {
            let takes_part = trace.events().any(|event| trace.node(event) == node);
            if takes_part && !view.lanes.is_empty() && !view.lanes.contains(&node) {
                view.lanes.push(node);
            }
        }
    }

    /// Adds a mark at the event that breaks the claim, if `trace` has come so far and the scene has no caption for it.
    pub fn mark(&self, marks: &mut Vec<Broken>, trace: &Trace) {
        if self.event.index() < trace.len() && marks.iter().all(|mark| mark.event != self.event) {
            let says = say!("orders.mark").to_owned();
            marks.push(Broken { event: self.event, against: None, says, tone: Tone::Lost, fault: None });
        }
    }
}

/// Whether an act chooses what happens next.
pub(crate) fn is_choice(act: &Act) -> bool {
    matches!(act, Act::Choose(_) | Act::ChooseTimer(_) | Act::ChooseScript | Act::End)
}

/// Whether an act is one by which a search says which faults a run has.
pub(crate) fn is_shrunk(act: &Act) -> bool {
    matches!(act, Act::Only { .. } | Act::Plan(_))
}

/// The searched claim that broke last. A search stops at its first violation, so an earlier one is of a claim that it ignores.
fn last_broken(run: &RunSpec, engine: &Engine) -> Option<(&'static Claim, EventId)> {
    let is_searched = |finding: Finding| match every_order::of(run.scene) {
        Some(orders) => orders.claim == finding.claim.id,
        // A claim without a caption is no invariant: a second election may well break it.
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
