//! Reports the user's last action on a protocol.
//!
//! The report stays on screen while the run continues, so it says what the user did and when. A description of
//! the resulting state, such as "Perth is paused", could become false.

use lightcone_diagram::words::{carried, without_margin};
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Act, InFlight, MessageRef};
use lightcone_words::say;

use super::{current, whole_trace};
use crate::logic::queries;
use crate::state::titles;
use crate::{Model, message_named};

/// Describes `act`, which has just been applied.
pub(super) fn action(model: &Model, act: &Act) -> String {
    let done = describe(model, act);
    let is_spared = |it: &InFlight| it.is_last_hop && it.held_by.is_none() && separates(act, it.name);
    if model.engine().in_flight().iter().any(is_spared) {
        format!("{done} {}", say!("did.spared"))
    } else {
        done
    }
}

/// Returns whether `act` blocks the way from the sender of `message` to its receiver.
fn separates(act: &Act, message: MessageRef) -> bool {
    let blocks = |sender: NodeId, receiver: NodeId| match act {
        Act::Partition { group, .. } => group.contains(&sender) && !group.contains(&receiver),
        Act::Cut { from, to, .. } => (*from, *to) == (sender, receiver),
        _ => false,
    };
    let is_mutual = matches!(act, Act::Partition { one_way: false, .. } | Act::Cut { one_way: false, .. });
    blocks(message.from, message.to) || is_mutual && blocks(message.to, message.from)
}

fn describe(model: &Model, act: &Act) -> String {
    let now = model.engine().now();
    let at = without_margin(now);
    let name = |node: &NodeId| model.shown_name(*node);
    let names = |group: &[NodeId]| titles::listed(&Vec::from_iter(group.iter().map(name)));
    match act {
        Act::Crash(node) => say!("did.crash", node = name(node), at),
        Act::Restart(node) => say!("did.restart", node = name(node), at),
        Act::Wipe(node) => say!("did.wipe", node = name(node), at),
        Act::Pause(node) => say!("did.pause", node = name(node), at),
        Act::Resume(node) => say!("did.resume", node = name(node), at),
        Act::SetClock(node, reading) => {
            let offset = reading.0 - now.0 as i64;
            let (node, by) = (name(node), Duration(offset.unsigned_abs()));
            if offset < 0 {
                say!("did.clock-behind", node, by, at)
            } else {
                say!("did.clock-ahead", node, by, at)
            }
        }
        Act::Timeout(node) if let Some(what) = timer_label(model, *node) => {
            say!("did.command", node = name(node), what, at)
        }
        Act::Timeout(node) => say!("did.timeout", node = name(node), at),
        Act::Order { node, what, number } if let Some(open) = current(model) => {
            say!(
                "did.command",
                node = name(node),
                what = open.command_label(model.name(*node), what, *number),
                at
            )
        }
        Act::Partition { group, one_way: false } => say!("did.partition", nodes = names(group), at),
        Act::Partition { group, one_way: true } => say!("did.mute", nodes = names(group), at),
        Act::Join { group } => say!("did.reconnect", nodes = names(group), at),
        Act::Cut { from, to, one_way: false } => say!("did.cut", from = name(from), to = name(to), at),
        Act::Cut { from, to, one_way: true } => say!("did.block", from = name(from), to = name(to), at),
        Act::Heal { from, to } => say!("did.heal", from = name(from), to = name(to), at),
        Act::Drop(it) => say!("did.drop", message = message(model, *it)),
        Act::Duplicate(it) => say!("did.duplicate", message = message(model, *it)),
        Act::Delay(it, by) => say!("did.delay", message = message(model, *it), by),
        Act::Deliver(it) => say!("did.deliver", message = message(model, *it), at),
        _ => queries::done(model, act),
    }
}

fn timer_label(model: &Model, node: NodeId) -> Option<&'static str> {
    let trace = whole_trace(model)?;
    current(model)?.timer_label(&trace, node, model.position().turn)
}

/// Describes `act`, which the user has just ordered by hand.
pub(super) fn action_by_hand(model: &Model, act: &Act) -> String {
    match act {
        Act::Deliver(it) => {
            say!("did.receive", message = message(model, *it), at = without_margin(model.engine().now()))
        }
        _ => action(model, act),
    }
}

/// Names a message by the label that the picture gives it, and by its ends.
fn message(model: &Model, name: MessageRef) -> String {
    let label = message_named(model.trace(), name).map(|it| carried(model.engine(), it)).unwrap_or_default();
    let (from, to) = (model.shown_name(name.from), model.shown_name(name.to));
    if label.is_empty() {
        return say!("said.a-message-from-to", sender = from, receiver = to);
    }
    say!("effect.message-between", label, from, to)
}
