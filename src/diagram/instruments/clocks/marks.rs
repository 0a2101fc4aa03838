//! Finds the two events that the `clocks` instrument compares, with their timestamps and outcomes. Also draws
//! messages in flight.

use lightcone_analysis::Relation;
use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{EventKind, MessageState};
use lightcone_words::say;

use super::super::pen::Pen;
use super::super::{Input, timeline};
use super::ruler::Scale;
use super::settings::{self, SECOND, Settings};
use crate::shape::{Point, Style};
use crate::source::{QUEUED, flight_time};
use crate::theme::Tone;

/// The outcome of a compared event, such as whether its write was kept or lost.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum EventOutcome {
    Open,
    Kept,
    Replaced,
    Lost,
    /// The event's command was executed. `is_first` is true if it ran before the command with which it is
    /// compared.
    Ran {
        is_first: bool,
    },
}

/// One of the two events whose timestamps the clock view compares. It is marked on the ruler that represents
/// its node's clock.
pub(super) struct Mark {
    pub(super) event: EventId,
    /// The index of the event's ruler.
    pub(super) lane: usize,
    pub(super) at: f64,
    pub(super) label: String,
    pub(super) tone: Tone,
    /// The wall-clock reading at the event, in nanoseconds.
    pub(super) reading: i64,
    /// The event's timestamp as `(wall-clock nanoseconds, hybrid clock counter)`, or `None` if the program
    /// assigns none.
    pub(super) stamp: Option<(i64, u32)>,
    /// The vector clock shown instead of the timestamp if the option `vectors` is set.
    pub(super) vector: Option<String>,
    pub(super) outcome: EventOutcome,
    /// Whether this event, the later of the two compared, was mishandled because of its timestamp. Either its
    /// write was lost, or its command ran before the earlier event's command.
    pub(super) is_harmed: bool,
    /// Whether a client chose this event's write after the store returned both conflicting values.
    pub(super) is_picked: bool,
    /// Whether the outcome must not read as a verdict, because a question is unanswered or the other write is
    /// still on its way.
    is_provisional: bool,
}

impl Mark {
    pub(super) fn is_stamped(&self) -> bool {
        self.stamp.is_some() || self.vector.is_some()
    }

    pub(super) fn stamp_text(&self, scale: &Scale) -> String {
        if let Some(vector) = &self.vector {
            return vector.clone();
        }
        format_stamp(scale, self.stamp.unwrap_or((self.reading, 0)))
    }

    pub(super) fn verdict(&self) -> &'static str {
        match self.outcome {
            EventOutcome::Open => "",
            EventOutcome::Kept if self.is_provisional => say!("clocks.arrived-first"),
            EventOutcome::Kept if self.is_picked => say!("clocks.picked"),
            EventOutcome::Kept => say!("clocks.kept"),
            EventOutcome::Replaced => say!("clocks.replaced"),
            EventOutcome::Lost => say!("clocks.lost"),
            EventOutcome::Ran { is_first: true } => say!("clocks.runs-first"),
            EventOutcome::Ran { is_first: false } => say!("clocks.runs-second"),
        }
    }
}

/// Formats a `(nanoseconds, hybrid clock counter)` timestamp, such as `180` or `180+2`.
pub(super) fn format_stamp(scale: &Scale, stamp: (i64, u32)) -> String {
    match stamp {
        (wall, 0) => scale.format_reading(wall),
        (wall, counter) => format!("{}+{counter}", scale.format_reading(wall)),
    }
}

/// Finds up to two events for the clock view to compare. They are the first visible events whose labels are
/// listed in `input.spec.fields`. The second must be on a different node from the first, or match a different
/// label.
pub(super) fn find(input: &Input<'_>, settings: &Settings, scale: &Scale) -> Vec<Mark> {
    let (trace, mut marks, mut seen) = (input.trace(), Vec::<Mark>::new(), Vec::new());
    for event in trace.events().filter(|&event| scale.contains(trace.at(event).0 as f64)) {
        let Some(lane) = settings.nodes.iter().position(|node| *node == trace.node(event)) else { continue };
        let Some(field) = settings::field_of(input, event) else { continue };
        if marks.len() < 2 && !seen.contains(&(lane, field)) {
            seen.push((lane, field));
            marks.push(Mark {
                event,
                lane,
                at: trace.at(event).0 as f64,
                label: timeline::list(input, "names")
                    .get(if settings.nodes.len() == 1 { field } else { lane })
                    .map_or_else(|| trace.spoken_label(event), |name| (*name).to_owned()),
                tone: Tone::conversation(marks.len() as u32 + 1),
                reading: trace.wall(event).0,
                stamp: stamp(input, event),
                vector: input.spec.option("vectors").map(|_| vector(input, settings, event)),
                outcome: EventOutcome::Open,
                is_harmed: false,
                is_picked: false,
                is_provisional: input.is_asking,
            });
        }
    }
    if !input.is_asking {
        assign_outcomes(input, &mut marks);
    } else if let Some(first) = marks.get_mut(..1).filter(|_| input.spec.option("at").is_some()) {
        // The store's content before the second write is part of the question.
        assign_outcomes(input, first);
    }
    marks
}

/// Returns an event's timestamp as `(nanoseconds, hybrid clock counter)`. By default, this is the wall-clock
/// reading and 0.
///
/// The option `stamp` instead names a row of the node's state panel, whose text ends in a time in seconds.
/// That row describes only the node's latest event, so the result is `None` for earlier events.
fn stamp(input: &Input<'_>, event: EventId) -> Option<(i64, u32)> {
    let (trace, node) = (input.trace(), input.trace().node(event));
    let Some(label) = input.spec.option("stamp") else { return Some((trace.wall(event).0, 0)) };
    let is_later = |other: EventId| {
        trace.node(other) == node
            && trace.turn_of(other) > trace.turn_of(event)
            && settings::field_of(input, other).is_some()
    };
    if trace.events_from(event.index()).any(is_later) {
        return None;
    }
    let text = settings::value(input, node, label)?.rsplit(' ').next().filter(|it| it.contains('.'))?;
    let (wall, counter) = text.split_once('+').unwrap_or((text, "0"));
    settings::nanos(wall, SECOND).zip(counter.parse().ok())
}

/// Formats a vector timestamp for `event`, such as `[1 0]`. Only events with the same kind and name as
/// `event` are counted, for example writes. Each entry is one node's count within the causal past of `event`,
/// including the event itself.
fn vector(input: &Input<'_>, settings: &Settings, event: EventId) -> String {
    let trace = input.trace();
    let is_counted = |other: &EventId| {
        trace.kind(*other) == trace.kind(event)
            && settings::field_of(input, *other) == settings::field_of(input, event)
            && matches!(input.source.causality.relation(*other, event), Relation::Before | Relation::Same)
    };
    let count = |node: &NodeId| {
        trace.events().filter(|it| trace.node(*it) == *node).filter(is_counted).count().to_string()
    };
    format!("[{}]", Vec::from_iter(settings.nodes.iter().map(count)).join(" "))
}

/// Determines what became of the two compared writes or commands, and stores it in `marks`. Later `Decide`
/// events show the order in which commands ran. The options `kept` and `lost` give the labels of the events
/// that keep or discard a write.
fn assign_outcomes(input: &Input<'_>, marks: &mut [Mark]) {
    let trace = input.trace();
    let noted = |mark: &Mark, option: &str| {
        let (word, number) = (input.spec.option(option), trace.label_number(mark.event));
        let is_it = |it| Some(trace.label_word(it)) == word && trace.label_number(it) == number;
        trace.events_from(mark.event.index()).any(is_it)
    };
    let decided = |mark: &Mark| {
        let label = trace.label(mark.event);
        let is_it = |&it: &EventId| trace.kind(it) == EventKind::Decide && trace.label(it) == label;
        trace.events_from(mark.event.index() + 1).find(is_it)
    };
    let kept = |mark: &Mark| if noted(mark, "kept") { EventOutcome::Kept } else { EventOutcome::Open };
    let (first, second) = match marks {
        [first, second] => (first, second),
        [only] => return only.outcome = kept(only),
        _ => return,
    };
    (first.outcome, second.outcome) = match (decided(first), decided(second)) {
        (Some(one), Some(other)) => {
            (EventOutcome::Ran { is_first: one < other }, EventOutcome::Ran { is_first: other < one })
        }
        _ if noted(second, "lost") => (kept(first), EventOutcome::Lost),
        _ if !noted(second, "kept") => (kept(first), EventOutcome::Open),
        // A replica may briefly keep the second write, until the first one arrives.
        _ if second.stamp < first.stamp => (kept(first), EventOutcome::Open),
        // Without timestamps, a store keeps both of two concurrent writes.
        _ if first.stamp.is_none() && !is_known(input, first, second) => (kept(first), EventOutcome::Kept),
        _ if noted(first, "kept") => (EventOutcome::Replaced, EventOutcome::Kept),
        _ => (EventOutcome::Open, EventOutcome::Kept),
    };
    first.is_provisional = second.outcome == EventOutcome::Open && !input.view.speaks;
    (first.is_picked, second.is_picked) = (noted(first, "picked"), noted(second, "picked"));
    second.is_harmed = matches!(second.outcome, EventOutcome::Lost | EventOutcome::Ran { is_first: true });
}

fn is_known(input: &Input<'_>, first: &Mark, second: &Mark) -> bool {
    let arrival = input.source.causality.first_to_know(input.trace().node(second.event), first.event);
    arrival.is_some_and(|arrival| arrival <= second.event)
}

/// Draws a message's arrow up to its current position. `end` maps an arrival time to the arrival point.
pub(super) fn draw_flight(
    pen: &mut Pen,
    input: &Input<'_>,
    message: MessageId,
    (from, end): (Point, &dyn Fn(f64) -> Point),
    style: Style,
) {
    let (trace, now) = (input.trace(), input.now().0 as f64);
    let Some(sent) = trace.sent(message).map(|event| trace.at(event).0 as f64) else { return };
    if let Some(arrival) = trace.first_arrival(message) {
        let to = end(trace.at(arrival).0 as f64);
        return pen.arrow(from, to.toward(from, 9.0 / from.distance(to).max(9.0)), style);
    }
    if trace.state(message) == MessageState::Lost {
        let to = from.toward(end(sent + flight_time(trace, message).unwrap_or(0.0)), 0.75);
        pen.line(from, to, style);
        return pen.cross(to, 8.0, Style::line(Tone::Lost, 3.5));
    }
    let Some(packet) = input.source.copies_in_flight(message).first() else { return };
    if packet.held_by.is_some() {
        return pen.line(from, from.toward(end(now), QUEUED), style);
    }
    let due = (trace.now().0 + packet.remaining.0) as f64;
    pen.arrow(from, from.toward(end(due), ((now - sent) / (due - sent).max(1.0)).min(0.95)), style);
}
