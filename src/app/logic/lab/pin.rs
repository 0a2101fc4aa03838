//! *Pin this run*, which keeps one run of a protocol or a drawing above the current one.
//!
//! The pinned run is a compared run, so it is part of the view and of links. Unlike the others, it is shown whole,
//! and has a [`Model`] of its own, which gives it its own dots, bands and verdict.

mod call;
mod difference;
mod names;
mod side;

use std::sync::Arc;

use lightcone_course::protocols;
use lightcone_course::scenes::{Verdict, struck};
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::{Position, Word};
use lightcone_words::{say, translate};

pub use self::difference::Difference;
use super::{defence, protocol, scenario};
use crate::logic::comparing::{ComparedRunSource, ComparedRunSpec};
use crate::state::lab::protocol::OpenProtocol;
use crate::state::session::Revision;
use crate::{Model, Panel, View, ViewAs};

/// Returns whether the run on screen can be pinned. A diagram that runs downwards has no space above it.
pub fn is_offered(model: &Model) -> bool {
    model.features().has_address && !model.is_guided() && !model.view.look.is_vertical && !is_withheld(model)
}

/// Returns whether a pinned run is on screen.
pub fn is_on(model: &Model) -> bool {
    model.pinned().is_some() && !is_withheld(model)
}

/// Returns whether *Predict* has a question left, which a pinned run could answer.
fn is_withheld(model: &Model) -> bool {
    super::rules::predict::next(model).is_some()
}

/// Returns whether the current run is the pinned one.
pub fn is_current(model: &Model) -> bool {
    model.pinned().is_some_and(|pinned| match &pinned.of {
        ComparedRunSource::Scene { seed, settings, tape, .. } => {
            let own = model.session.spec();
            (*seed, settings, tape) == (own.seed, own.settings(), model.engine().tape())
                && pinned.of.other_text(own).is_none()
        }
        ComparedRunSource::Execution(_) => false,
    })
}

/// The pinned run, simulated to its end.
pub struct PinnedRun {
    spec: Arc<ComparedRunSpec>,
    pub(crate) model: Model,
    /// Whether the current run was held when `model` was last moved.
    follows_hold: bool,
    /// The first difference, with the situation of the current run for which it was found.
    difference: Option<(Situation, Option<Difference>)>,
    /// The names of both runs, with the current run for which they were chosen.
    names: Option<(Revision, [String; 2])>,
}

/// The current run, its position, whether that is its end, and whether routine events are shown.
type Situation = (Revision, Position, bool, bool);

/// The words that accompany a pinned run and the current one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// The headings of the pinned run and of the current run.
    pub headings: [Heading; 2],
    /// A sentence about the first difference up to the displayed time, or about the lack of one.
    pub difference: String,
    /// The changes that are suggested while the current run is still the pinned one.
    pub suggestions: Vec<Suggestion>,
}

/// The heading of one of the two runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Heading {
    /// A name that says how this run differs from the other.
    pub name: String,
    /// The verdict in a few words. It is empty in a node's view.
    pub verdict: String,
    /// The kind of the verdict.
    pub outcome: Outcome,
    /// The number of the run's lanes.
    pub lanes: usize,
}

/// The kind of a run's verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// All properties hold.
    Holds,
    /// A property is harmfully violated.
    Violated,
    /// A property has missed its deadline.
    Blocked,
    /// A property is violated, but a defence has prevented the harm.
    Harmless,
    /// Nothing has failed, but the run or a property is still open.
    Open,
}

/// A change of the current run that is worth comparing with the pinned run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    /// The translated name of the defence or the scenario.
    pub name: String,
    change: Change,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Change {
    /// Chooses the defence with this dial value against this fault.
    Defence(&'static str, i64),
    /// Opens the scenario with this ID.
    Scenario(Word),
}

impl Suggestion {
    /// Makes the change.
    pub fn apply(&self, model: &mut Model) {
        match &self.change {
            Change::Defence(fault, value) => defence::choose(model, fault, *value),
            Change::Scenario(id) => {
                if let Err(why) = scenario::open(model, id) {
                    model.notice(why);
                }
            }
        }
    }
}

impl PinnedRun {
    /// Returns the run that is pinned in `model`, if any, with the same view settings. Reuses `cached` if it is
    /// that run.
    pub fn of(model: &Model, cached: Option<Self>) -> Option<Self> {
        let spec = model.pinned()?;
        if is_withheld(model) {
            return None;
        }
        let end = earliest_end(model, spec);
        let has_end = |it: &Self| it.model.protocol.as_ref().is_some_and(|open| open.earliest_end == end);
        let cached = cached.filter(|it| Arc::ptr_eq(&it.spec, spec) && has_end(it));
        let mut pinned = cached.or_else(|| Self::start(model, spec, end))?;
        pinned.copy_view(model);
        // A run that was ordered by hand is compared as far as the user took it, while the current one is held too.
        let is_held = protocol::hold::is_held(model);
        if std::mem::replace(&mut pinned.follows_hold, is_held) != is_held {
            protocol::hold::show_changed(&mut pinned.model, is_held);
            pinned.difference = None;
        }
        Some(pinned)
    }

    fn start(current: &Model, spec: &Arc<ComparedRunSpec>, earliest_end: TrueTime) -> Option<Self> {
        let mut model = Model::of(spec.of.run(current.session.spec())?, View::default());
        let other = current.protocol.as_ref()?;
        let own = match spec.of.other_text(current.session.spec()) {
            Some(_) => protocols::of_own_work(model.session.spec())?,
            None => Arc::clone(&other.protocol),
        };
        let mut open = OpenProtocol { is_pinned: true, earliest_end, ..OpenProtocol::new(own) };
        if is_current(current) {
            open.copy_simulations(other, current.revision(), model.revision());
        }
        model.protocol = Some(open);
        protocol::show_outcome(&mut model);
        Some(Self { spec: Arc::clone(spec), model, follows_hold: false, difference: None, names: None })
    }

    /// Returns the time at which the pinned run stops.
    pub fn end(&self) -> Option<TrueTime> {
        protocol::end(&self.model)
    }

    /// Returns the [`protocol::passes`] over the pinned run.
    pub fn passes(&self) -> usize {
        protocol::passes(&self.model)
    }

    fn copy_view(&mut self, current: &Model) {
        let (view, names) = (&current.view, self.model.trace().names());
        let node = |node| {
            let index = names.iter().position(|name| name == current.name(node))?;
            Some(NodeId(index as u16))
        };
        let view_as = match view.view_as {
            ViewAs::Node(id, sight) => node(id).map_or(ViewAs::Outside, |id| ViewAs::Node(id, sight)),
            ViewAs::Outside => ViewAs::Outside,
        };
        self.model.view = View {
            view_as,
            clock: view.clock.clone(),
            axis: view.axis,
            overlays: view.overlays.clone(),
            ..View::default()
        };
        self.model.page.set(Panel::Heartbeats, current.page.is_open(Panel::Heartbeats));
    }

    /// Returns the first difference between the runs up to the displayed time of `current`, if there is one. A
    /// node's view has none, because it may lie on another lane.
    pub fn difference(&mut self, current: &Model) -> Option<&Difference> {
        if current.view.view_as != ViewAs::Outside || is_current(current) {
            return None;
        }
        let shows_routine = current.page.is_open(Panel::Heartbeats);
        let situation = (current.revision(), current.position(), protocol::is_at_end(current), shows_routine);
        self.difference.take_if(|(known, _)| *known != situation);
        let pinned = &self.model;
        let (_, found) =
            self.difference.get_or_insert_with(|| (situation, Difference::first(pinned, current)));
        found.as_ref().filter(|it| it.is_due(current))
    }

    /// Names both runs, and gives their verdicts and their first difference.
    pub fn summary(&mut self, current: &Model) -> Summary {
        let is_same = is_current(current);
        let difference = match self.difference(current) {
            _ if is_same => say!("pin.change-it").to_owned(),
            Some(difference) => difference.says.clone(),
            None if current.view.view_as != ViewAs::Outside => String::new(),
            None if protocol::is_at_end(current) => say!("pin.no-difference").to_owned(),
            None => say!("pin.no-difference-yet").to_owned(),
        };
        let pinned = &self.model;
        self.names.take_if(|(revision, _)| *revision != current.revision());
        let (_, [upper, lower]) =
            self.names.get_or_insert_with(|| (current.revision(), names::of(pinned, current))).clone();
        Summary {
            headings: [heading(pinned, upper), heading(current, lower)],
            difference,
            suggestions: if is_same { suggestions(current) } else { Vec::new() },
        }
    }
}

/// Returns the time up to which the `pinned` run is shown at least. If it has a rule that the `current` run lacks, it lasts
/// as long as that run, to show what the rule does then.
fn earliest_end(current: &Model, pinned: &ComparedRunSpec) -> TrueTime {
    let ComparedRunSource::Scene { settings, .. } = &pinned.of else { return TrueTime::ZERO };
    let is_only_below = |id: &String| !settings.dials.contains_key(&struck::dial_name(id));
    let run = current.session.spec();
    let lacks_rule =
        run.struck().iter().any(is_only_below) && !is_current(current) || pinned.of.other_text(run).is_some();
    lacks_rule.then(|| protocol::end(current)).flatten().unwrap_or_default()
}

fn heading(model: &Model, name: String) -> Heading {
    let all = protocol::properties(model);
    let undecided = all.iter().find(|it| it.verdict == Verdict::Undecided);
    let (outcome, verdict) = match (protocol::failure(&all), undecided) {
        _ if model.view.view_as != ViewAs::Outside => (Outcome::Open, String::new()),
        (Some(it), _) if it.is_blocked => (Outcome::Blocked, say!("protocol.blocked", name = it.name)),
        (Some(it), _) if it.is_harmless() => (Outcome::Harmless, say!("protocol.harmless", name = it.name)),
        (Some(it), _) => (Outcome::Violated, say!("protocol.violated", name = it.name)),
        (None, _) if !protocol::is_at_end(model) => (Outcome::Open, say!("pin.no-verdict-yet").to_owned()),
        (None, Some(it)) => (Outcome::Open, say!("protocol.undecided", name = it.name)),
        (None, None) => (Outcome::Holds, say!("pin.all-hold").to_owned()),
    };
    // An attacker has a lane only if it has events.
    let nodes = model.engine().setup().nodes.len();
    let attackers = protocol::whole_trace(model).map_or(0, |trace| {
        NodeId::first(trace.nodes()).skip(nodes).filter(|node| trace.last_of(*node).is_some()).count()
    });
    Heading { name, verdict, outcome, lanes: nodes + attackers }
}

/// Returns the other defences against the first fault that has any, or else the other scenarios.
fn suggestions(model: &Model) -> Vec<Suggestion> {
    let has_menu = |fault: &&str| defence::row(model, fault).is_some_and(|row| row.remedy.is_none());
    let mut all = Vec::new();
    if let Some(fault) = lightcone_faults::ALL.iter().map(|entry| entry.id).find(has_menu) {
        let choices = defence::choices(model, fault);
        for (value, (id, name)) in (0..).zip(choices.options) {
            if id != choices.chosen {
                let name = if value == 0 { say!("pin.no-defence").to_owned() } else { name };
                all.push(Suggestion { name, change: Change::Defence(fault, value) });
            }
        }
        return all;
    }
    let active = scenario::active(model);
    for heading in scenario::offered(model).into_iter().filter(|it| Some(it) != active.as_ref()) {
        all.push(Suggestion {
            name: translate(&heading.name).to_owned(),
            change: Change::Scenario(heading.id),
        });
    }
    all
}
