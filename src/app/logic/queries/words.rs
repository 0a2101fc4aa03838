//! Short, concrete and friendly sentences that describe events, the user's acts and the current view.
//!
//! Must not depend on where they are shown.

use lightcone_analysis::{Relation, partial};
use lightcone_engine::base::{EventId, MessageId, TrueTime};
use lightcone_engine::sim::{
    Act, EventKind, MessageRef, MessageState, PlannedFault, PlannedFaultKind, RESTART_WITHOUT_DISK, Trace,
};
use lightcone_words::say;

use super::sight::{Eyes, is_visible};
use super::stamps::stamp;
use crate::Model;
use crate::logic::lab::dots;
use crate::logic::lab::rules::replay::command;
use crate::logic::queries::subject::Subject;
use crate::logic::sandbox::program;
use crate::state::titles;
use crate::state::view::{Selection, Sight, ViewAs};

/// Formats a simulation time with a precision that suits the scene's length.
pub fn clock_time(model: &Model, at: TrueTime) -> String {
    let horizon = model.engine().setup().horizon.0;
    if horizon < 1_000_000_000 {
        return format!("{}.{:03} ms", at.0 / 1_000_000, at.0 / 1_000 % 1_000);
    }
    let (seconds, millis) = (at.0 / 1_000_000_000, at.0 / 1_000_000 % 1_000);
    match Subject::of(model).epoch() {
        Some(epoch) => {
            let of_day = epoch + seconds;
            format!("{:02}:{:02}:{:02}.{millis:03}", of_day / 3_600 % 24, of_day / 60 % 60, of_day % 60)
        }
        None => format!("{seconds}.{millis:03} s"),
    }
}

/// Formats a clock reading or simulation time to the microsecond. Both use one format, so that they can be
/// compared.
pub fn reading(model: &Model, nanos: i64) -> String {
    let Some(epoch) = Subject::of(model).epoch() else { return signed_seconds(nanos) };
    let micros = nanos.div_euclid(1_000).rem_euclid(86_400_000_000) as u64 + epoch % 86_400 * 1_000_000;
    let (seconds, micros) = (micros / 1_000_000, micros % 1_000_000);
    format!("{:02}:{:02}:{:02}.{micros:06}", seconds / 3_600 % 24, seconds / 60 % 60, seconds % 60)
}

/// Formats nanoseconds as seconds, with a minus sign if negative.
pub(crate) fn signed_seconds(nanos: i64) -> String {
    let sign = if nanos < 0 { "−" } else { "" };
    let whole = nanos.unsigned_abs();
    format!("{sign}{}.{:06} s", whole / 1_000_000_000, whole / 1_000 % 1_000_000)
}

/// Returns an event's display name, such as `S23 · 3`. If the diagram has dots, the number counts those.
pub fn event_name(model: &Model, event: EventId) -> String {
    lightcone_diagram::words::dot_name(
        model.trace(),
        dots::of(model).as_deref(),
        dots::hidden_by_lesson(model),
        event,
    )
}

/// Returns a screen-reader description of an event that the diagram is too crowded to draw. It gives the
/// node, kind, message, timestamp and causal relation to the selected event.
pub fn event_in_full(model: &Model, event: EventId) -> String {
    let clock = lightcone_engine::clocks::find(&model.view.clock).map_or("", titles::clock);
    let relation = match model.view.selection {
        Selection::Event(selected) if is_visible(model, selected) => {
            match dots::relation(model, dots::of(model).as_deref(), event, selected) {
                Some(Relation::Same) => say!("event.selected"),
                Some(Relation::Before) => say!("said.in-the-past-of"),
                Some(Relation::After) => say!("said.in-the-future-of"),
                Some(Relation::Concurrent) => say!("said.concurrent-with-the-selected"),
                None => "",
            }
        }
        _ => "",
    };
    let (name, sentence, stamp) =
        (event_name(model, event), event_sentence(model, event), stamp(model, event));
    format!("{name}: {sentence}; {clock} {stamp}{relation}")
}

/// Returns a message's display name: its label, or its sender and receiver if it has none.
pub fn message_name(model: &Model, message: MessageId) -> String {
    let trace = model.trace();
    let label = known_send(trace, message).map(|sent| trace.spoken_label(sent)).unwrap_or_default();
    if label.is_empty() {
        let (sender, receiver) = message_ends(trace, message);
        say!("said.a-message-from-to", sender, receiver)
    } else {
        format!("“{label}”")
    }
}

/// Returns the event that sent `message`, unless the message is forged or a log lacks its send.
pub(crate) fn known_send(trace: &Trace, message: MessageId) -> Option<EventId> {
    trace.sent(message).filter(|_| !partial::lacks_send(trace, message))
}

/// Returns the names of a message's sender and receiver. A log may lack either.
pub(crate) fn message_ends(trace: &Trace, message: MessageId) -> (&str, &str) {
    let (from, to) = (trace.shown_name(trace.sender(message)), trace.shown_name(trace.receiver(message)));
    match known_send(trace, message) {
        None if trace.is_of_log() => (say!("said.unknown-sender"), to),
        Some(sent) if trace.is_with_outside(sent) => (from, say!("said.unknown-receiver")),
        _ => (from, to),
    }
}

/// Describes an event without a final full stop, such as `S23 sends “reply 31” to R4`.
pub fn event_sentence(model: &Model, event: EventId) -> String {
    let trace = model.trace();
    let (name, label) = (trace.shown_name(trace.node(event)), trace.spoken_label(event));
    let message = trace.message(event);
    let says = match trace.kind(event) {
        EventKind::Local
            if !model.is_guided()
                && program::hides_line_numbers(model)
                && model.engine().halt().is_some_and(|(at, _)| at == event) =>
        {
            say!("said.run-ends-in-harm").to_owned()
        }
        EventKind::Local if label.is_empty() => say!("said.does-something", name),
        EventKind::Local if model.protocol.is_some() => {
            say!("caption.at-node", name, what = command(model, event).unwrap_or(label))
        }
        EventKind::Local => say!("said.does", name, label),
        EventKind::Send | EventKind::Receive
            if trace.is_with_outside(event) || partial::borders_missing_send(trace, event) =>
        {
            format!("{name} {}", lightcone_diagram::words::what_happened(trace, event))
        }
        EventKind::Send => {
            let to = message.map_or("", |message| trace.shown_name(trace.receiver(message)));
            if label.is_empty() {
                say!("said.sends-a-message", name, to)
            } else {
                say!("said.sends-to", name, label, to)
            }
        }
        EventKind::Receive => {
            let from = message.map_or("", |message| trace.shown_name(trace.sender(message)));
            let altered = |engine| lightcone_diagram::words::altered(engine, event);
            let label = Subject::of(model).engine().and_then(altered).unwrap_or(label);
            let copy = trace.received_copy(event);
            let copy =
                message.map_or_else(String::new, |it| lightcone_diagram::words::which_copy(trace, it, copy));
            let again = message.and_then(|m| trace.first_arrival(m)).is_some_and(|first| first < event);
            let again = if again { &format!(" {}", say!("said.again")) } else { "" };
            if label.is_empty() {
                say!("said.receives-a-message", name, copy, from, again)
            } else {
                say!("said.receives-from", name, label, copy, from, again)
            }
        }
        EventKind::Timer => say!("said.s-timer-runs-out", name, label),
        EventKind::Decide if model.session.spec().algorithm_text().is_some() => {
            say!("said.announces", name, label)
        }
        EventKind::Decide => say!("said.decides", name, label),
        // A label such as `writes to disk` already names the action.
        EventKind::Write if label.starts_with("writes ") => say!("caption.at-node", name, what = label),
        EventKind::Write => say!("said.writes-to-its-disk", name, label),
        EventKind::Crash => say!("said.crashes-and-loses-its", name),
        EventKind::Restart if trace.label(event) == RESTART_WITHOUT_DISK => say!("caption.wiped", name),
        EventKind::Restart => say!("said.starts-again-with-what", name),
        EventKind::Pause => say!("said.is-paused-and-does", name),
        EventKind::Resume => say!("said.goes-on-and-does", name),
        EventKind::ClockStep => say!("said.s-wall-clock-is", name),
    };
    if trace.is_suspect(event) { say!("said.suspect", says) } else { says }
}

/// Briefly describes what happened in the last turn.
pub fn last_turn(model: &Model) -> String {
    let trace = model.trace();
    let turn = trace.turns();
    if turn == 0 && trace.is_empty() {
        return say!("said.nothing-has-happened-yet").to_owned();
    }
    let (first, eyes) = (trace.turn_first(turn), Eyes::of(model));
    let seen: Vec<EventId> =
        trace.events_from(first.index()).filter(|event| eyes.see(model, *event)).collect();
    let mut sentences: Vec<String> = seen.iter().take(3).map(|event| event_sentence(model, *event)).collect();
    let more = seen.len() - sentences.len();
    if more > 0 {
        sentences.push(say!("said.and-more", more));
    }
    if sentences.is_empty() {
        return match model.view.view_as {
            ViewAs::Outside => say!("said.something-changed-in-the").to_owned(),
            ViewAs::Node(own, _) => say!("said.notices-nothing", own = model.shown_name(own)),
        };
    }
    format!("{}.", sentences.join("; "))
}

/// Describes an act that the user has just applied.
pub fn done(model: &Model, act: &Act) -> String {
    let node = |node: &lightcone_engine::base::NodeId| model.shown_name(*node).to_owned();
    let message = |name: &MessageRef| {
        let trace = model.trace();
        let found = trace.message_ids().rev().find(|&m| {
            trace.sender(m) == name.from && trace.receiver(m) == name.to && trace.nth(m) == name.nth
        });
        found.map_or_else(|| name.to_string(), |message| message_name(model, message))
    };
    let group = |group: &[lightcone_engine::base::NodeId]| {
        titles::listed(&group.iter().map(|node| model.shown_name(*node)).collect::<Vec<_>>())
    };
    let later = |node: &lightcone_engine::base::NodeId| {
        use lightcone_engine::sim::NodeStatus::Down;
        if model.engine().status(*node) == Down {
            format!(" {}", say!("said.outage-lasts"))
        } else {
            String::new()
        }
    };
    match act {
        Act::Assume { fault, held } => {
            let name = lightcone_faults::find(fault).map(titles::fault).unwrap_or(fault);
            if *held { say!("said.you-assume-again", name) } else { say!("said.you-no-longer-assume", name) }
        }
        Act::Turn { fault, dial, value } => {
            let dial =
                lightcone_faults::find(fault).and_then(|entry| entry.dials.iter().find(|d| d.id == dial));
            dial.map_or_else(String::new, |dial| {
                format!("{}: {}.", titles::dial(fault, dial), titles::dial_value(fault, dial, *value))
            })
        }
        Act::Deliver(m) => say!("said.will-arrive-next-earlier", message = message(m)),
        Act::Drop(m) => say!("said.is-lost-neither-end", message = message(m)),
        Act::Duplicate(m) => say!("said.there-are-now-two", message = message(m)),
        Act::Delay(m, by) => say!("said.is-held-back-for", message = message(m), by),
        Act::Choose(m) => say!("said.comes-next", message = message(m)),
        Act::ChooseTimer(n) => say!("said.s-timer-comes-next", node = node(n)),
        Act::ChooseScript => say!("said.the-scenes-next-step").to_owned(),
        Act::End => say!("said.the-run-ends-here").to_owned(),
        Act::ByHand => say!("said.by-hand").to_owned(),
        Act::Wait(until) | Act::Idle(until) => say!("said.time-passes-until", at = until.since_epoch()),
        Act::Order { node: n, what, number: 0 } => say!("said.order", node = node(n), what),
        Act::Order { node: n, what, number } => {
            say!("said.order", node = node(n), what = format_args!("{what} {number}"))
        }
        Act::Timeout(n) => say!("said.timeout", node = node(n)),
        Act::Crash(n) => say!("said.has-crashed-its-memory", node = node(n)),
        Act::CrashAfter(n, commands) => {
            say!("said.will-crash-in-its", node = node(n), commands)
        }
        Act::Restart(n) => say!("said.starts-again", node = node(n), later = later(n)),
        Act::Wipe(n) => say!("said.wipe", node = node(n), later = later(n)),
        Act::Pause(n) => say!("said.is-paused-what-reaches", node = node(n)),
        Act::Resume(n) => say!("said.goes-on-what-piled", node = node(n)),
        Act::SetClock(n, _) => {
            say!("said.the-wall-clock-of", node = node(n))
        }
        Act::SetSpeed(n, cost) => say!("said.now-takes-for-each", node = node(n), cost),
        Act::Cut { from, to, one_way: true } => {
            say!("said.nothing-passes-from-to", from = node(from), to = node(to))
        }
        Act::Cut { from, to, one_way: false } => {
            say!("said.the-link-between-and", from = node(from), to = node(to))
        }
        Act::Heal { from, to } => {
            say!("said.the-link-between-and-2", from = node(from), to = node(to))
        }
        Act::Partition { group: nodes, one_way: false } => {
            say!("said.are-parted-from-the", nodes = group(nodes))
        }
        Act::Partition { group: nodes, one_way: true } => {
            say!("said.what-say-no-longer", nodes = group(nodes))
        }
        Act::Join { group: nodes } => {
            say!("said.are-joined-with-the", nodes = group(nodes))
        }
        Act::Plan(PlannedFault { from, until, fault }) => {
            let (from, until) = (from.since_epoch(), until.since_epoch());
            match fault {
                PlannedFaultKind::Isolate { node: n, one_way: false } => {
                    say!("said.plan.isolate", node = node(n), from, until)
                }
                PlannedFaultKind::Isolate { node: n, one_way: true } => {
                    say!("said.plan.mute", node = node(n), from, until)
                }
                PlannedFaultKind::Cut { from: one, to: other } => {
                    say!("said.plan.cut", one = node(one), other = node(other), from, until)
                }
                PlannedFaultKind::Ambush { .. } => say!("said.plan.ambush", from, until),
                PlannedFaultKind::Slow { kind, least: min, most: max } => {
                    say!("said.plan.slow", kind, least = min, most = max, from, until)
                }
                PlannedFaultKind::Stragglers { most: max } => {
                    say!("said.plan.stragglers", most = max, from, until)
                }
                PlannedFaultKind::Late { message: m, by } => {
                    say!("said.is-held-back-for", message = message(m), by)
                }
                PlannedFaultKind::Crash { node: n, down: None, .. } => {
                    say!("said.plan.stop", node = node(n), from)
                }
                PlannedFaultKind::Crash { node: n, sends: None, .. } => {
                    say!("said.plan.crash", node = node(n), from)
                }
                PlannedFaultKind::Crash { node: n, .. } => say!("said.plan.torn", node = node(n), from),
                PlannedFaultKind::Traitor { node: n, .. } => say!("said.plan.traitor", node = node(n)),
                PlannedFaultKind::Faces { node: n, first, second } => {
                    let faces = lightcone_course::scenes::sandbox::describe_faces([*first, *second]);
                    say!("said.plan.faces", node = node(n), faces, from)
                }
            }
        }
        Act::Only { fault, packets, deeds: actions } => {
            let count = packets.len() + actions.len();
            let times = if count == 1 { say!("word.once") } else { say!("word.times") };
            let count = if count == 1 { String::new() } else { format!("{count} ") };
            let name = lightcone_faults::find(fault).map(titles::fault).unwrap_or(fault);
            say!("said.of-what-would-do", fault = name, count, times)
        }
    }
}

/// Describes whose view is shown and how many events it hides.
pub fn whose_view(model: &Model) -> String {
    let ViewAs::Node(node, sight) = model.view.view_as else {
        return say!("said.you-see-everything-as").to_owned();
    };
    let name = model.shown_name(node);
    let hidden = model.trace().len() - Eyes::of(model).count(model);
    let others = match hidden {
        0 => say!("said.nothing-else-has-happened").to_owned(),
        1 => say!("said.the-other-event-of").to_owned(),
        n => say!("said.the-other-events-of", n),
    };
    match sight {
        Sight::Saw => say!("said.you-see-what-saw", name, others),
        Sight::CouldKnow => {
            say!("said.you-see-the-most", name, others)
        }
    }
}

/// Describes the selection, including the sizes of a selected event's causal past and future.
pub fn selected(model: &Model) -> String {
    let eyes = Eyes::of(model);
    match model.view.selection {
        Selection::Nothing => say!("said.nothing-is-selected").to_owned(),
        Selection::Event(event) if eyes.see(model, event) => {
            let (past, future, concurrent) = eyes.cones(model, event);
            say!(
                "said.in-its-past-in",
                event = event_name(model, event),
                sentence = event_sentence(model, event),
                past,
                future,
                concurrent
            )
        }
        Selection::Event(event) if event.index() < model.trace().len() => {
            say!("said.the-selected-event-is").to_owned()
        }
        Selection::Event(_) => say!("said.the-selected-event-has").to_owned(),
        Selection::Message(message)
            if message.index() < model.trace().messages() && !eyes.know(model, message) =>
        {
            say!("said.the-selected-message-is").to_owned()
        }
        Selection::Message(message) if message.index() < model.trace().messages() => {
            let trace = model.trace();
            let (sender, receiver) = message_ends(trace, message);
            let ends = say!("said.from-to", sender, receiver);
            // A node cannot know what became of the message.
            let state = match trace.state(message) {
                _ if !eyes.are_outside() => "",
                MessageState::InFlight => say!("said.in-flight"),
                MessageState::Arrived => say!("said.has-arrived"),
                MessageState::Lost => say!("said.was-lost"),
            };
            format!("{} {ends}{state}.", message_name(model, message))
        }
        Selection::Message(_) => say!("said.the-selected-message-has").to_owned(),
        Selection::Node(node) => say!("said.is-selected", node = model.shown_name(node)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_course::scenes;

    #[test]
    fn times_are_formatted_as_time_of_day_only_if_the_scene_has_a_start_time() {
        let model = |id| Model::new(scenes::find(id).expect("a scene"));
        // The scene starts at 09:59:59.
        let write = model("last-write-wins");
        assert_eq!(reading(&write, 1_002_000_000), "10:00:00.002000");
        assert_eq!(reading(&write, -1_000), "09:59:58.999999");
        assert_eq!(reading(&write, 86_400_000_000_000), "09:59:59.000000", "a day later");
        assert_eq!(reading(&model("crossed-letters"), -1_500_000), "−0.001500 s");
    }
}
