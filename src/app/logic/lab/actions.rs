//! The actions on nodes and links that the Lab offers at the displayed time, and the way in which it applies them.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Action, Position};

use super::moment::Moment;
use super::undo::{ChangeKind, is_at_end, run_to_end};
use super::{effect, protocol};
use crate::logic::lesson::hand_actions::{self, HandButton};
use crate::logic::lesson::protocol_task;
use crate::state::session::{Session, schedule};
use crate::{Model, Msg};

/// Returns the nodes that have a lane.
pub fn shown_nodes(model: &Model) -> Vec<NodeId> {
    let lanes = model.view.drawn_lanes();
    let nodes = NodeId::first(model.engine().setup().nodes.len());
    nodes.filter(|node| lanes.is_empty() || lanes.contains(node)).collect()
}

/// Returns the name of `node` in a menu, which says if it leads now.
pub fn menu_name(model: &Model, node: NodeId) -> String {
    Moment::Now.menu_names(model)(node)
}

/// Returns the actions that reconnect all links.
pub fn heals(model: &Model) -> Vec<Act> {
    repairs(model).filter(|act| matches!(act, Act::Heal { .. } | Act::Join { .. })).collect()
}

fn repairs(model: &Model) -> impl Iterator<Item = Act> {
    hand_actions::repairs(model).into_iter().filter(|act| can_repair(model, act) && !is_implied(model, act))
}

/// Returns whether a menu may offer `repair` now.
pub(super) fn can_repair(model: &Model, repair: &Act) -> bool {
    let can_continue = model.features().is_previewed || model.is_guided() || !is_at_end(model);
    // Otherwise the repair directly follows the last action, where only the user's own faults are sure to last.
    let is_own = || model.engine().tape().actions().iter().any(|it| schedule::repairs(repair, &it.act));
    (can_continue || is_own()) && model.engine().check(repair).is_ok() && protocol_task::allows(model, repair)
}

/// Returns whether `repair` is for a node that has failed only because the user hit another node of its process.
fn is_implied(model: &Model, repair: &Act) -> bool {
    let (Act::Restart(node) | Act::Resume(node)) = *repair else { return false };
    let engine = model.engine();
    let hit = |action: &Action| match (&action.act, repair) {
        (Act::Crash(hit), Act::Restart(_)) | (Act::Pause(hit), Act::Resume(_)) => {
            Some(*hit).filter(|hit| *hit == node || engine.is_internal(*hit, node))
        }
        _ => None,
    };
    let applied = engine.tape().actions().iter().take(model.position().actions);
    applied.rev().find_map(hit).is_some_and(|hit| hit != node)
}

/// Returns each repair that the run needs now, with a label such as "Restart Coordinator".
pub fn named_repairs(model: &Model) -> Vec<(String, Act)> {
    repairs(model).map(|act| (protocol::edits::repair_label(model, &act), act)).collect()
}

/// Returns the commands that the open protocol allows in a task, such as *Bob reads*.
pub fn commands(model: &Model) -> Vec<HandButton> {
    let mut commands = model.run_kind().commands(model);
    commands.retain(|it| it.act.as_ref().is_none_or(|act| protocol_task::allows(model, act)));
    let commands = commands.into_iter();
    commands.map(|it| HandButton { text: it.label, msg: it.act.map(Msg::Act), is_cut: None }).collect()
}

/// Applies `acts` at the displayed time, as one undo step. If the run has ended and cannot continue, they would
/// have no effect, so they are applied right after the last recorded action instead.
pub fn apply(model: &mut Model, acts: &[Act]) {
    super::kind::apply(model, acts);
}

pub(super) fn apply_to_scene(model: &mut Model, acts: &[Act]) {
    // A change of settings that is still being simulated is a separate step.
    model.finish_rerun();
    model.change_run(ChangeKind::Edit, |model| record(model, acts));
}

fn record(model: &mut Model, acts: &[Act]) {
    let has_ended = is_at_end(model) && !model.is_guided() && !acts.is_empty();
    if has_ended {
        let done = model.engine().tape().actions();
        let last = Position { turn: done.last().map_or(0, |it| it.after_turn), actions: done.len() };
        model.update(Msg::Pause);
        model.seek(last);
    }
    for act in acts {
        model.update(Msg::Act(act.clone()));
    }
    if !model.is_guided() && !acts.is_empty() {
        model.change_session(Session::drop_later_actions);
        effect::record_status(model);
    }
    if has_ended {
        let says = std::mem::take(&mut model.status);
        run_to_end(model);
        model.status = says;
    }
}
