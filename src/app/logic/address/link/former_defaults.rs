//! Gives stored runs the dial defaults that they were made with.
//!
//! Links, saved sessions and recorded solutions omit dials that have their default values. A stored run that
//! depends on a changed default therefore carries [`MARK`], and one without the mark gets the former value.
//! Runs of the first release are recognised by their prefix or storage key instead.

use std::sync::Arc;

use lightcone_course::protocols;
use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::{Act, EventKind, Link, Settings};
use lightcone_faults::ids::{HOMOGENEOUS, TOPOLOGY, TRANSPORT_COST};

use crate::logic::comparing::ComparedRunSource;
use crate::state::view::View;

/// The name of the entry among a run's stored settings which says that the current defaults apply.
pub(crate) const MARK: &str = "defaults";

const ROUTING: &str = "protocol.routing";
/// The dial that gives a stored run the lock's former bug.
pub(crate) const STALE_EXPIRY: &str = "protocol.stale-expiry";
/// The dial that gives a stored run the former bug of two-phase commit's participants.
pub(crate) const LATE_YES: &str = "protocol.late-yes";
/// The turns after the last action in which a late *prepare* is looked for. The Lab's runs end far sooner.
const COMMIT_TURNS: u64 = 500;

/// The defaults that apply to the dials which a stored run omits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Defaults {
    Current,
    /// Paxos proposers share ballot numbers, the lock obeys a stale expiry, a participant votes yes after an abort, and
    /// a program's messages are routed by [`former_routing`].
    Former,
}

impl Defaults {
    /// Makes a run that has just been read behave as it did when it was stored.
    pub(crate) fn apply(self, run: &mut RunSpec) {
        let (Self::Former, Some(name)) = (self, changed_dial(run)) else { return };
        let choice = match name {
            ROUTING => former_routing(run),
            STALE_EXPIRY | LATE_YES => "on",
            _ => "shared",
        };
        if let Ok(value) = run.find_dial(name).and_then(|(owner, dial)| dial.parse(owner, choice)) {
            // Cannot fail, because the value has been validated.
            let _ = run.set(only(name, value).overlaid(run.settings()));
        }
    }
}

/// Returns whether `run` must be stored with [`MARK`].
pub(crate) fn needs_mark(run: &RunSpec) -> bool {
    changed_dial(run).is_some()
}

/// Returns the full name of the dial whose default has changed, if `run` depends on it.
pub(crate) fn changed_dial(run: &RunSpec) -> Option<&'static str> {
    let is = |name: &str, choice: &str| {
        run.find_dial(name).is_ok_and(|(owner, dial)| dial.write(run.settings().dial(owner, dial)) == choice)
    };
    match protocols::first_scene_id(run.scene.id) {
        "models" if is("models.protocol", "terms") => Some("models.ballots"),
        "in-doubt" if is("in-doubt.doubt", "settle") || !is("in-doubt.matter", "of-c") => {
            Some("in-doubt.ballots")
        }
        "in-doubt" if is("protocol.recovery", "on") && has_late_prepare(run) => Some(LATE_YES),
        "ghost" if is("protocol.recovery", "on") && can_delay_lock(run) => Some(STALE_EXPIRY),
        "sandbox" if run.workload().is_none() && has_changing_links(run) => Some(ROUTING),
        _ => None,
    }
}

/// Returns whether a participant votes after a message has made it abort. The defaults agree until then.
fn has_late_prepare(run: &RunSpec) -> bool {
    let last = run.tape.actions().last().map_or(0, |action| action.after_turn);
    let mut engine = run.start();
    while engine.turns() < last.saturating_add(COMMIT_TURNS) && engine.step().is_ok() {}
    let (trace, mut aborted) = (engine.trace(), Vec::new());
    trace.events().any(|event| {
        let (node, label) = (trace.node(event), trace.label_word(event));
        let is_told = || trace.kind(trace.turn_first(trace.turn_of(event))) == EventKind::Receive;
        aborted.extend((label == "stays" && is_told()).then_some(node));
        trace.kind(event) == EventKind::Send && ["yes", "no"].contains(&label) && aborted.contains(&node)
    })
}

/// Returns whether the lock, which is the first node, is ever paused or slowed. Only then can an expiry wait.
fn can_delay_lock(run: &RunSpec) -> bool {
    let slows = |fault: &str| [TRANSPORT_COST, HOMOGENEOUS, "pauses"].contains(&fault);
    let delays = |act: &Act| match act {
        Act::Pause(node) => node.index() == 0,
        Act::Assume { fault, held } => !held && slows(fault),
        _ => false,
    };
    run.settings().assume.iter().any(|(fault, is_held)| !is_held && slows(fault))
        || run.tape.actions().iter().any(|action| delays(&action.act))
}

/// Returns whether the topology fault is ever enabled. Without it, both defaults choose the direct links.
fn has_changing_links(run: &RunSpec) -> bool {
    let enables = |act: &Act| matches!(act, Act::Assume { fault, held: false } if fault == TOPOLOGY);
    run.settings().assume.get(TOPOLOGY) == Some(&false)
        || run.tape.actions().iter().any(|action| enables(&action.act))
}

/// Returns the former routing of a program: no forwarding if its header makes any link slower than a detour,
/// and otherwise the quickest route.
fn former_routing(run: &RunSpec) -> &'static str {
    let mut header = run.clone();
    // Cannot fail, because 0 is the dial's default.
    let _ = header.set(run.settings().overlaid(&only("protocol.return-delay", 0)));
    let topology = (header.scene.stage)(header.dials()).topology;
    let links = &topology.links;
    // If any detour is quicker than a link, some detour of two hops is.
    let has_quicker_detour = |direct: &Link| {
        links.iter().filter(|first| first.from == direct.from).any(|first| {
            let second = topology.link_between(first.to, direct.to);
            second.is_some_and(|second| first.delay + links[second.index()].delay < direct.delay)
        })
    };
    if links.iter().any(has_quicker_detour) { "direct-only" } else { "quickest" }
}

fn only(dial: &str, value: i64) -> Settings {
    let mut settings = Settings::default();
    settings.dials.insert(dial.to_owned(), value);
    settings
}

/// Fills in the one default that differed in the first release. Applies to `spec` and to the runs that `view`
/// compares with it.
pub(crate) fn apply_first_defaults(spec: &mut RunSpec, view: &mut View) {
    if spec.scene.id != "cascade" {
        return;
    }
    let first = only("cascade.load", 10);
    spec.set(first.overlaid(spec.settings())).expect("the range of a dial does not shrink");
    for rival in &mut view.beside.rivals {
        if let ComparedRunSource::Scene { settings, .. } = &mut Arc::make_mut(rival).of {
            *settings = first.overlaid(settings);
        }
    }
}
