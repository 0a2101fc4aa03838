//! Printed goals: the pencil-and-paper instruction, the allowed changes, and one solution in plain sentences.

use lightcone_course::lesson::{ShownRun, Task, sanitize};
use lightcone_diagram::words;
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::{Act, MessageRef, Unit};
use lightcone_words::say;

use crate::Model;
use crate::presentation::screen;
use crate::state::titles;

/// One millisecond in nanoseconds.
const MILLISECOND: u64 = 1_000_000;

/// Returns the pencil-and-paper instruction that replaces the step's on-screen interaction.
pub(super) fn instruction(task: &Task, shown: &ShownRun) -> &'static str {
    let acts = added_acts(task, shown);
    let drops = acts.iter().filter(|(_, act)| matches!(act, Act::Drop(_))).count();
    match acts.first() {
        _ if shown.spec.workload().is_some() => say!("paper.task.protocol"),
        _ if shown.spec.program() != task.solution().and_then(|it| it.program()) => {
            say!("paper.task.mend")
        }
        _ if task.game().is_some() => say!("paper.task.game"),
        None => say!("paper.task.set"),
        Some((_, Act::Drop(_))) if drops == 1 => say!("paper.task.lose-one"),
        Some((_, Act::Drop(_))) => say!("paper.task.lose"),
        Some((_, Act::Delay(..))) => say!("paper.task.delay"),
        Some(_) => say!("paper.task.act"),
    }
}

/// Returns a challenge's rule and type definitions as HTML. On screen they are shown next to the editor.
pub(super) fn challenge(shown: &ShownRun) -> Option<String> {
    let workload = shown.spec.workload()?;
    let text = say!("paper.rule", rule = workload.rule());
    Some(sanitize::render(&sanitize::marked(&format!("{text}\n\n```\n{}\n```", workload.types()))))
}

/// Describes a step's switches, dials and manual controls. Switches and dials include their current and
/// possible values.
pub(super) fn controls(shown: &ShownRun, by_hand: &[String]) -> Vec<String> {
    let settings = shown.spec.all_settings();
    let one = |name: &str| {
        if let Some(fault) = lightcone_faults::find(name) {
            let (is_held, name) = (*settings.assume.get(name)?, titles::fault(fault));
            return Some(if is_held { say!("paper.on", name) } else { say!("paper.off", name) });
        }
        let (owner, dial) = shown.spec.find_dial(name).ok()?;
        let value = |value| titles::dial_value(owner, dial, value);
        let range = match dial.unit {
            Unit::Choice => (dial.least..=dial.most).map(value).collect::<Vec<_>>().join(" / "),
            _ => say!("paper.range", least = value(dial.least), most = value(dial.most)),
        };
        let (dial, now) = (titles::dial(owner, dial), value(settings.dial(owner, dial)));
        Some(say!("paper.dial", dial, now, range))
    };
    let hand = |word: &String| match word.as_str() {
        "timeout" => say!("paper.may.timeout").to_owned(),
        "crash" => say!("paper.may.crash").to_owned(),
        "pause" => say!("paper.may.pause").to_owned(),
        "cut" => say!("paper.may.cut").to_owned(),
        what => say!("paper.may.order", what),
    };
    let dragged = shown
        .controls
        .drag
        .iter()
        .map(|(_, dial)| dial)
        .filter(|dial| !shown.controls.settings.contains(dial));
    let names = shown.controls.settings.iter().chain(dragged).map(String::as_str);
    names
        .chain(shown.controls.flips.iter().map(|(id, _)| *id))
        .filter_map(one)
        .chain(by_hand.iter().map(hand))
        .collect()
}

/// Describes the changes that turn the step's run into its solution. `model` must be showing the solution.
pub(super) fn solution(model: &Model, task: &Task, shown: &ShownRun) -> Vec<String> {
    let Some(solved) = task.solution() else { return Vec::new() };
    if solved.program() != shown.spec.program() {
        return vec![say!("paper.do.mend").to_owned()];
    }
    let (from, to) = (shown.spec.all_settings(), solved.all_settings());
    let mut changes = Vec::new();
    if solved.seed != shown.spec.seed {
        changes.push(say!("paper.do.seed", seed = solved.seed.0));
    }
    for (id, is_held) in to.assume.iter().filter(|(id, is_held)| from.assume.get(*id) != Some(is_held)) {
        let name = lightcone_faults::find(id).map_or(id.as_str(), |fault| titles::fault(fault));
        changes.push(if *is_held { say!("paper.do.hold", name) } else { say!("paper.do.break", name) });
    }
    for (name, value) in to.dials.iter().filter(|(name, value)| from.dials.get(*name) != Some(value)) {
        if let Ok((owner, dial)) = solved.find_dial(name) {
            let is_choice = dial.unit == Unit::Choice;
            let (dial, value) = (titles::dial(owner, dial), titles::dial_value(owner, dial, *value));
            changes.push(if is_choice {
                say!("paper.do.choose", dial, value)
            } else {
                say!("paper.do.set", dial, value)
            });
        }
    }
    changes.extend(added_acts(task, shown).into_iter().map(|(at, act)| sentence(model, at, act)));
    changes
}

/// Returns the interventions that the reference solution adds to the lesson step's run. Each is paired with
/// the time that the solution last waited for, or zero.
fn added_acts<'t>(task: &'t Task, shown: &ShownRun) -> Vec<(TrueTime, &'t Act)> {
    let mut given: Vec<&Act> = shown.spec.tape.actions().iter().map(|it| &it.act).collect();
    let (mut at, mut added) = (TrueTime::ZERO, Vec::new());
    for action in task.solution().into_iter().flat_map(|it| it.tape.actions()) {
        match (&action.act, given.iter().position(|own| **own == action.act)) {
            (Act::ByHand, _) => {}
            (Act::Idle(until) | Act::Wait(until), _) => at = *until,
            (_, Some(place)) => drop(given.remove(place)),
            (act, None) => added.push((at, act)),
        }
    }
    added
}

fn sentence(model: &Model, at: TrueTime, act: &Act) -> String {
    let (name, at) = (|node: &NodeId| model.shown_name(*node), at.since_epoch());
    let names = |group: &[NodeId]| group.iter().map(name).collect::<Vec<_>>().join(", ");
    let action = match act {
        Act::Drop(sent) => return say!("paper.do.lose", message = message(model, *sent)),
        Act::Delay(sent, by) => return say!("paper.do.delay", message = message(model, *sent), by),
        Act::Crash(node) => say!("paper.do.crash", node = name(node)),
        Act::Restart(node) => say!("paper.do.restart", node = name(node)),
        Act::Pause(node) => say!("paper.do.pause", node = name(node)),
        Act::Resume(node) => say!("paper.do.resume", node = name(node)),
        Act::Timeout(node) => say!("paper.do.timeout", node = name(node)),
        Act::Order { node, what, number: 0 } => say!("paper.do.order", node = name(node), what),
        Act::Order { node, what, number } => {
            say!("paper.do.order", node = name(node), what = format_args!("{what} {number}"))
        }
        Act::Partition { group, one_way: false } => say!("paper.do.isolate", nodes = names(group)),
        Act::Join { group } => say!("paper.do.join", nodes = names(group)),
        Act::Cut { from, to, one_way: false } => say!("paper.do.cut", from = name(from), to = name(to)),
        Act::Cut { from, to, one_way: true } => {
            say!("paper.do.cut-one-way", from = name(from), to = name(to))
        }
        Act::Heal { from, to } => say!("paper.do.heal", from = name(from), to = name(to)),
        other => return screen::done(model, other),
    };
    say!("paper.do.at", at, deed = action)
}

/// Describes a message by its label, sender and receiver, so that the reader can find it in the picture. Adds
/// the send time if several match.
fn message(model: &Model, name: MessageRef) -> String {
    let trace = model.trace();
    let (from, to) = (model.shown_name(name.from), model.shown_name(name.to));
    let on_link =
        || trace.message_ids().filter(|&it| (trace.sender(it), trace.receiver(it)) == (name.from, name.to));
    let label = |message| words::carried(model.engine(), message);
    let found = on_link().find(|&it| trace.nth(it) == name.nth);
    let Some((found, sent)) = found.and_then(|it| Some((it, trace.sent(it)?))) else {
        return say!("paper.message-nth", nth = name.nth + 1, from, to);
    };
    let own = label(found);
    let message = match own.is_empty() {
        true => say!("paper.message-unnamed", from, to),
        false => say!("paper.message", label = own, from, to),
    };
    // The picture cannot be read to a precision below one millisecond.
    let at = TrueTime(trace.at(sent).0 / MILLISECOND * MILLISECOND);
    match on_link().filter(|&it| label(it) == own).count() {
        1 => message,
        _ if at == TrueTime::ZERO => say!("paper.message-first", message),
        _ => say!("paper.message-sent", message, at = at.since_epoch()),
    }
}
