//! *Receive* and *Deliver now*, with which the user chooses the message that arrives next.

use lightcone_diagram::is_left_out;
use lightcone_diagram::words::{carried, without_margin};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, InFlight, MessageRef};
use lightcone_words::say;

use super::{acting, hold};
use crate::Model;
use crate::state::session::schedule::by_hand::{can_arrive_next, is_marked};
use crate::state::session::schedule::target_of;

/// Returns a menu entry for each message that `node` can receive at the moment on screen. The oldest come first, and
/// routine messages last.
pub fn receivable(model: &Model, node: NodeId) -> Vec<(String, MessageRef)> {
    let trace = model.trace();
    let mut packets = model.engine().in_flight();
    packets.retain(|packet| packet.name.to == node && can_arrive(model, packet));
    let is_routine = |packet: &InFlight| {
        trace.sent(packet.message).is_some_and(|sent| is_left_out(trace, model.hidden_labels(), sent))
    };
    let (routine, mut packets): (Vec<_>, Vec<_>) = packets.into_iter().partition(is_routine);
    packets.extend(routine);

    let mut labels = Vec::from_iter(packets.iter().map(|packet| {
        let (label, from) = (carried(model.engine(), packet.message), model.shown_name(packet.name.from));
        if label.is_empty() { say!("receive.unlabelled", from) } else { say!("receive.entry", label, from) }
    }));
    distinguish(&mut labels, &|index, entry| match trace.sent(packets[index].message) {
        Some(sent) => say!("receive.sent-at", entry, at = without_margin(trace.at(sent))),
        None => entry.to_owned(),
    });
    distinguish(&mut labels, &|index, entry| {
        let n = packets[..=index].iter().filter(|it| it.name.from == packets[index].name.from).count();
        say!("receive.numbered", entry, n)
    });
    labels.into_iter().zip(packets.iter().map(|packet| packet.name)).collect()
}

/// Replaces each label that is not unique by the result of `extend` for its index and text.
fn distinguish(labels: &mut [String], extend: &dyn Fn(usize, &str) -> String) {
    let before = labels.to_vec();
    for (index, label) in labels.iter_mut().enumerate() {
        if before.iter().filter(|other| *other == label).count() > 1 {
            *label = extend(index, label);
        }
    }
}

/// Returns whether [`receive`] can deliver `message` at the moment on screen.
pub fn is_receivable(model: &Model, message: MessageRef) -> bool {
    model.engine().in_flight().iter().any(|packet| packet.name == message && can_arrive(model, packet))
}

/// Returns whether the user's only action on `message` is to have chosen it as the next to arrive.
pub(super) fn is_only_chosen(model: &Model, message: MessageRef) -> bool {
    let actions = model.engine().tape().actions();
    let is_own = |index: &usize| target_of(&mut actions[*index].act.clone()).is_some_and(|it| *it == message);
    let own = Vec::from_iter((0..actions.len()).filter(is_own));
    matches!(own[..], [index] if is_marked(actions, index))
}

fn can_arrive(model: &Model, packet: &InFlight) -> bool {
    let engine = model.engine();
    // The engine still lists a packet that has ended its flight since the last turn without causing an event.
    let is_gone =
        packet.is_last_hop && packet.held_by.is_none() && engine.now() + packet.remaining < model.shown_now();
    hold::is_possible(model) && !is_gone && can_arrive_next(engine, packet.name)
}

/// Makes `message` arrive next, as one undo step, and holds the run there.
pub fn receive(model: &mut Model, message: MessageRef) {
    model.finish_rerun();
    if is_receivable(model, message) {
        acting::apply(model, &[Act::Deliver(message)]);
    } else {
        model.announce(say!("receive.gone"));
    }
}
