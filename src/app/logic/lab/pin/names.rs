//! Names the pinned run and the current run by what distinguishes them: the scenario, settings, switches, defences,
//! actions and seed.

use lightcone_course::protocols::Protocol;
use lightcone_course::scenes::{RunSpec, given_disks, struck};
use lightcone_diagram::words::without_margin;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Action, MessageRef, Trace};
use lightcone_faults::defences::{DEFENCE_DIAL, TIMEOUT_DIAL};
use lightcone_words::{say, translate};

use crate::logic::lab::{defence, disks, fit, protocol, safeguards, scenario, settings};
use crate::state::session::schedule::by_hand::is_marked;
use crate::{Model, message_named};

/// Maximum number of differences that a name lists.
const MAX_PARTS: usize = 2;

/// Returns the names of the pinned run and of the current run.
pub(super) fn of(pinned: &Model, current: &Model) -> [String; 2] {
    if super::is_current(current) {
        return [own_name(pinned), say!("pin.same-run").to_owned()];
    }
    if scenario::active(pinned).is_some() && scenario::active(current).is_some() {
        return [own_name(pinned), own_name(current)];
    }
    [name(pinned, current), name(current, pinned)]
}

/// Names the run of `model` by its differences from that of `other`.
fn name(model: &Model, other: &Model) -> String {
    let mut parts = Vec::from_iter(scenario_name(model));
    // A scenario's name stands for its actions, and the healthy run needs no list of what it lacks.
    let is_named = !parts.is_empty();
    if !protocol::is_unchanged(model) || scenario::active(other).is_none() {
        parts.extend(inputs(model, other.session.spec()));
    }
    let (own, others) = (actions(model), actions(other));
    if !is_named {
        parts.extend(own.iter().filter(|it| !others.contains(it)).cloned());
    }
    if parts.is_empty() && !protocol::is_unchanged(model) {
        parts.extend(others.iter().filter(|it| !own.contains(it)).map(|action| say!("pin.without", action)));
    }
    if parts.is_empty() { own_name(model) } else { joined(parts) }
}

/// Names a run by its scenario, or else by its differences from the healthy run.
fn own_name(model: &Model) -> String {
    if let Some(name) = scenario_name(model) {
        return name;
    }
    let mut parts = inputs(model, &fit::start(model));
    parts.extend(actions(model));
    match (parts.is_empty(), model.features().follows_drawing) {
        (false, _) => joined(parts),
        (true, true) => say!("pin.as-drawn").to_owned(),
        (true, false) => say!("pin.healthy").to_owned(),
    }
}

fn scenario_name(model: &Model) -> Option<String> {
    scenario::active(model).map(|heading| translate(&heading.name).to_owned())
}

fn joined(mut parts: Vec<String>) -> String {
    // A reviewed run is named after its struck safeguard.
    parts.dedup();
    if parts.len() > MAX_PARTS {
        let n = parts.drain(MAX_PARTS..).count();
        parts.push(say!("pin.more", n));
    }
    parts.join(" · ")
}

/// Describes the switches, defences, dials and seed in which the run of `model` differs from `other`.
fn inputs(model: &Model, other: &RunSpec) -> Vec<String> {
    let run = model.session.spec();
    let (mut parts, mut flipped) = (Vec::new(), Vec::new());
    if run.algorithm_text() != other.algorithm_text() {
        let is_pinned = model.protocol.as_ref().is_some_and(|open| open.is_pinned);
        parts.push(String::from(match is_pinned {
            true if other.original_text() == run.algorithm_text() => say!("pin.original-text"),
            true => say!("pin.pinned-text"),
            false => say!("pin.edited-text"),
        }));
    }
    for entry in lightcone_faults::ALL {
        let (is_held, assumption) = (fit::is_held(run, entry.id), settings::switch_name(model, entry));
        if is_held != fit::is_held(other, entry.id) {
            flipped.push(entry.id);
            parts.push(if is_held {
                say!("pin.switch-on", assumption)
            } else {
                say!("pin.switch-off", assumption)
            });
        }
        match [run, other].map(|it| defence::chosen(it, entry.id).map(|chosen| translate(chosen.title))) {
            [own, others] if own == others || is_held => {}
            [Some(name), _] => parts.push(say!("pin.defence", name)),
            [None, _] => parts.push(say!("pin.no-defence").to_owned()),
        }
    }
    let (own, others) = (run.all_settings(), other.all_settings());
    let only_there = others.dials.keys().filter(|name| !own.dials.contains_key(*name));
    for name in own.dials.keys().chain(only_there) {
        let Ok((owner, dial)) = run.find_dial(name) else { continue };
        let value = own.dial(owner, dial);
        // A switch or a defence sets these dials by itself.
        let is_defence = lightcone_faults::find(owner).is_some()
            && (dial.id == DEFENCE_DIAL
                || dial.id == TIMEOUT_DIAL
                    && [run, other].iter().any(|it| defence::chosen(it, owner).is_none()));
        if value == others.dial(owner, dial) || flipped.contains(&owner) || is_defence {
            continue;
        }
        if given_disks::node_of(owner).is_some() {
            parts.extend(disks::describe(model, owner, dial, value));
            continue;
        }
        match struck::safeguard_of(name).and_then(|id| safeguards::find(model, id)) {
            Some((safeguard, is_struck)) => parts.push(safeguard.run_name(is_struck)),
            None => parts.push(settings::describe(model, (owner, dial), value)),
        }
    }
    if run.seed != other.seed {
        parts.push(say!("pin.seed", seed = run.seed.0));
    }
    parts
}

/// Describes the actions of the run of `model`, except those that its healthy run has too.
fn actions(model: &Model) -> Vec<String> {
    let (Some(open), Some(trace)) = (protocol::current(model), protocol::whole_trace(model)) else {
        return Vec::new();
    };
    let (tape, start) = (model.engine().tape().actions(), fit::start(model));
    let own = tape.iter().enumerate().filter(|(_, it)| !start.tape.actions().contains(it));
    let mut all =
        Vec::from_iter(own.filter_map(|(index, it)| action(open, &trace, it, is_marked(tape, index))));
    all.dedup();
    all
}

fn action(open: &Protocol, trace: &Trace, action: &Action, is_by_hand: bool) -> Option<String> {
    let name = |node: &NodeId| trace.shown_name(*node);
    let message = |it: &MessageRef| {
        let sent = message_named(trace, *it).and_then(|message| trace.sent(message));
        match sent.map(|sent| trace.spoken_label(sent)).filter(|label| !label.is_empty()) {
            Some(label) => say!("pin.message", label, to = name(&it.to)),
            None => say!("pin.unnamed-message", to = name(&it.to)),
        }
    };
    let what = match &action.act {
        Act::Idle(_) | Act::Wait(_) | Act::ByHand => return None,
        Act::Drop(it) => return Some(say!("pin.lost", message = message(it))),
        Act::Duplicate(it) => return Some(say!("pin.duplicated", message = message(it))),
        Act::Delay(it, by) => return Some(say!("pin.delayed", message = message(it), by)),
        Act::Deliver(it) if is_by_hand => say!("pin.received", message = message(it)),
        Act::Timeout(node) if let Some(what) = open.timer_label(trace, *node, action.after_turn) => {
            say!("pin.command", node = name(node), what)
        }
        Act::Timeout(node) => say!("pin.timeout", node = name(node)),
        Act::Deliver(it) => return Some(say!("pin.delivered", message = message(it))),
        Act::Crash(node) | Act::CrashAfter(node, _) => say!("pin.crash", node = name(node)),
        Act::Restart(node) => say!("pin.restart", node = name(node)),
        Act::Wipe(node) => say!("pin.wipe", node = name(node)),
        Act::Pause(node) => say!("pin.pause", node = name(node)),
        Act::Resume(node) => say!("pin.resume", node = name(node)),
        Act::SetClock(node, _) => say!("pin.clock", node = name(node)),
        Act::Order { node, what, number } => {
            say!(
                "pin.command",
                node = name(node),
                what = open.command_label(trace.name(*node), what, *number)
            )
        }
        Act::Partition { .. } | Act::Cut { .. } => say!("pin.partition").to_owned(),
        Act::Join { .. } | Act::Heal { .. } => say!("pin.reconnection").to_owned(),
        _ => say!("pin.action").to_owned(),
    };
    let at = without_margin(trace.turn_at(action.after_turn.min(trace.turns())));
    Some(say!("pin.at", what, at))
}
