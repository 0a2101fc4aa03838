//! View-models of the header, playback controls, switches and claims.
//!
//! Must not depend on how the controls are built.

use lightcone_engine::base::{EventId, Sort};
use lightcone_engine::sim::{EventKind, Position};
use lightcone_words::say;

use crate::Model;
use crate::logic::address::route::Route;
use crate::logic::lab::protocol;
use crate::logic::lab::rules::predict;
use crate::logic::lesson::open_question::reachable_turns;
use crate::logic::queries::controls::{DialRow, assumptions, dial_row};
use crate::logic::queries::sight::Eyes;
use crate::presentation::screen;
use crate::state::session::playback::{Pace, Speed};
use crate::state::status::Status;
use crate::state::view::ViewAs;

/// The view-model of the playback controls.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transport {
    /// The number of turns executed so far.
    pub turn: u64,
    /// The number of recorded turns, including those ahead of the current position after rewinding.
    pub kept: u64,
    /// The current simulation time, formatted. When the run is viewed from one node's perspective, that
    /// node's wall-clock time is used instead.
    pub time: String,
    /// Whether the run is playing or seeking.
    pub is_moving: bool,
    /// Whether stepping back is possible.
    pub can_step_back: bool,
    /// The reason why the run cannot continue, if it has ended.
    pub ended: Option<String>,
    /// The index of the selected speed in [`Speed::ALL`].
    pub speed: usize,
    /// A sentence about the latest change.
    pub status: String,
}

impl Model {
    /// Returns the sentence about the latest change, which screen readers announce.
    pub fn status(&self) -> String {
        match &self.status {
            Status::Caption => screen::caption(self).text,
            Status::Text(text) => text.clone(),
        }
    }
}

/// Builds the view-model of the playback controls.
pub fn transport(model: &Model) -> Transport {
    let position = model.position();
    let time = match model.view.view_as {
        ViewAs::Outside => screen::clock_time(model, model.shown_now()),
        ViewAs::Node(node, _) => {
            let wall = model.trace().wall_at(node, model.shown_now());
            say!("controls.by-s-clock", wall = screen::reading(model, wall.0), node = model.shown_name(node))
        }
    };
    Transport {
        turn: position.turn,
        kept: protocol::turns(model).map_or_else(|| reachable_turns(model), |end| end.max(position.turn)),
        time,
        is_moving: model.pace != Pace::Still,
        can_step_back: position != Position::default() || model.session.can_undo_preset(),
        ended: model.engine().ended().map(ToString::to_string),
        speed: Speed::ALL.iter().position(|speed| *speed == model.speed).unwrap_or(0),
        status: model.status(),
    }
}

/// The kind of a marker on the timeline above the playback slider.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MarkKind {
    /// A message was lost.
    Lost,
    /// A node crashed or was paused.
    Node,
    /// Another branch of the history forks off here.
    Branch,
}

/// A marker on the timeline above the playback slider.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Mark {
    /// The turn at which the marker is placed.
    pub turn: u64,
    /// The kind of occurrence that is marked.
    pub kind: MarkKind,
}

/// An overview of the recorded run, shown above the playback slider.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Strip {
    /// A histogram of activity over the run. Each bin counts the events in an equal number of engine steps.
    pub bins: Vec<u32>,
    /// Markers for losses, crashes, pauses and branches, in turn order.
    pub marks: Vec<Mark>,
}

/// Maximum number of bins in the histogram above the playback slider.
const BINS: u64 = 140;

/// Builds the overview of the run shown above the playback slider.
pub fn strip(model: &Model) -> Strip {
    let trace = model.trace();
    let kept = reachable_turns(model);
    let width = kept.div_ceil(BINS).max(1);
    let first = |turn: u64| match turn.min(kept + 1) {
        turn if turn > trace.kept_turns() => trace.kept_events(),
        turn => trace.turn_first(turn.max(1)).index(),
    };
    let eyes = Eyes::of(model);
    // The number of events in a step would help to predict it.
    let known = if predict::next(model).is_some() { trace.len() } else { usize::MAX };
    let bins = (0..kept.div_ceil(width)).map(|bin| {
        let [from, to] = [bin, bin + 1].map(|bin| first(bin * width + 1).min(known));
        if eyes.are_outside() {
            return (to - from) as u32;
        }
        (from..to).filter(|event| eyes.see(model, EventId(*event as u32))).count() as u32
    });
    // No node can know what was lost, nor that it was paused.
    let lost = trace
        .fates()
        .filter(|entry| eyes.are_outside() && lightcone_diagram::defended::is_drawn(trace, entry));
    let turn_at = |at| {
        // Turns are sorted by time, so binary search finds the last one at or before `at`.
        let (mut low, mut high) = (0, kept);
        while low < high {
            let middle = (low + high).div_ceil(2);
            if trace.turn_at(middle) <= at { low = middle } else { high = middle - 1 }
        }
        low
    };
    let mut marks: Vec<Mark> =
        lost.map(|entry| Mark { turn: turn_at(entry.at), kind: MarkKind::Lost }).collect();
    let is_node = |event: &EventId| matches!(trace.kind(*event), EventKind::Crash | EventKind::Pause);
    if kept > 0 && eyes.are_outside() {
        let nodes =
            trace.events().filter(is_node).map(|e| Mark { turn: trace.turn_of(e), kind: MarkKind::Node });
        marks.extend(nodes);
    }
    let here = model.history().current();
    let parents = model.history().branches().filter_map(|(_, branch)| branch.parent);
    let branches = parents.filter(|(parent, _)| *parent == here);
    marks.extend(branches.map(|(_, at)| Mark { turn: at.turn, kind: MarkKind::Branch }));
    marks.order();
    marks.dedup();
    Strip { bins: bins.collect(), marks }
}

/// Returns the scene's own dials, as opposed to those of faults.
pub fn scene_dials(model: &Model) -> Vec<DialRow> {
    let (scene, all) = (model.scene(), model.settings());
    let mut rows =
        Vec::from_iter(scene.dials.iter().map(|dial| dial_row(scene.id, dial, all.dial(scene.id, dial))));
    for row in &mut rows {
        row.most = row.most.min(model.session.spec().most(&row.name));
        row.choices = row.choices.get(..=row.most as usize).unwrap_or(row.choices);
    }
    rows
}

/// Returns whether all `wanted` settings are in effect.
///
/// Each is written as it appears on screen, in the form `Name: value`. The name may itself contain a colon. A
/// switch's value is `on` or `off`.
pub fn is_set(model: &Model, wanted: &[String]) -> bool {
    let stands = |wanted: &String| {
        let Some((name, value)) = wanted.rsplit_once(": ") else { return false };
        let is_it = |dial: &DialRow| dial.title == name && dial.shown == value;
        scene_dials(model).iter().any(is_it)
            || assumptions(model).iter().any(|row| {
                let says = if row.is_held { say!("word.on") } else { say!("word.off") };
                row.name == name && says == value || row.dials.iter().any(is_it)
            })
    };
    wanted.iter().all(stands)
}

/// The view-model of the *Share* dialog.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Share {
    /// The link's URL fragment, including the `#`.
    pub fragment: String,
    /// The full trace hash.
    pub hash: String,
    /// A description of the scene, seed, turn and number of actions.
    pub what: String,
}

/// Builds the view-model of the *Share* dialog.
pub fn share(model: &Model) -> Share {
    let position = model.position();
    let done = model.engine().tape().actions().iter().take(position.actions);
    // The tape also has entries that only give the user's actions their times.
    let actions = match done.filter(|it| !it.act.is_timing()).count() {
        1 => say!("controls.one-action").to_owned(),
        n => say!("controls.actions", n),
    };
    Share {
        fragment: Route::of_link(model).to_fragment(),
        hash: model.trace().hash().to_string(),
        what: say!(
            "controls.seed-turn",
            title = model.session().title(),
            seed = model.session.spec().seed.0,
            turn = position.turn,
            actions
        ),
    }
}
