//! The `snapshot` problem: find the messages that the Chandy–Lamport algorithm records as channel state. An
//! answer lists their receive events.

use lightcone_words::{say, translated};

use super::figure::{Figure, events_on};
use super::{GradeResult, Mistake, MistakeKind, Task};
use crate::lettered::{Message, Run};

/// The label of the snapshot algorithm's marker messages.
pub(super) const MARKER: &str = "marker";

/// Returns whether `message` is a snapshot marker rather than an application message.
pub fn is_marker(message: &Message) -> bool {
    message.label.eq_ignore_ascii_case(MARKER)
}

fn handles_marker(run: &Run, event: usize) -> bool {
    run.messages.iter().any(|message| is_marker(message) && [message.from, message.to].contains(&event))
}

/// Returns the snapshot's cut: for each lane, the number of events before its process records its state.
pub fn recorded_cut(run: &Run) -> Vec<usize> {
    (0..run.lanes.len())
        .map(|lane| events_on(run, lane).take_while(|&event| !handles_marker(run, event)).count())
        .collect()
}

/// Returns the event at which a process records its state for the snapshot. `end` is any event at which that
/// process sends or receives a marker.
fn recording(figure: &Figure, end: usize) -> usize {
    events_on(figure.run, figure.lane(end)).find(|&event| handles_marker(figure.run, event)).unwrap_or(end)
}

/// Returns the markers sent on the same channel as `message`.
fn markers<'a>(figure: &Figure<'a>, message: &Message) -> Vec<&'a Message> {
    let channel = |message: &Message| (figure.lane(message.from), figure.lane(message.to));
    figure
        .run
        .messages
        .iter()
        .filter(|other| is_marker(other) && channel(other) == channel(message))
        .collect()
}

/// When a message arrives, relative to the period in which its receiver records that channel.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Arrival {
    BeforeRecording,
    WhileRecording,
    BehindMarker,
}

/// Returns `(message, marker on the same channel, timing)` for each application message. The timing says
/// whether it arrives before, while or after the receiver records that channel.
fn arrivals<'a>(figure: &Figure<'a>) -> Vec<(&'a Message, &'a Message, Arrival)> {
    let arrival = |message: &'a Message| {
        let marker = *markers(figure, message).first()?;
        let arrival = if message.to < recording(figure, marker.to) {
            Arrival::BeforeRecording
        } else if message.to < marker.to {
            Arrival::WhileRecording
        } else {
            Arrival::BehindMarker
        };
        Some((message, marker, arrival))
    };
    figure.run.messages.iter().filter(|message| !is_marker(message)).filter_map(arrival).collect()
}

/// Creates the snapshot task, after checking that the figure is a valid run of the algorithm.
pub(super) fn task(figure: &Figure) -> Result<Task, String> {
    for message in &figure.run.messages {
        let (from, to) = (figure.lane_name(message.from), figure.lane_name(message.to));
        let found = markers(figure, message);
        let [marker] = found[..] else {
            return Err(say!("practice.figure.markers", from, to, n = found.len()));
        };
        let path = figure.path(&[message.from, message.to]);
        if (message.from < marker.from) != (message.to < marker.to) {
            return Err(say!("practice.figure.not-fifo", message = path));
        }
        if (recording(figure, marker.from)..marker.from).contains(&message.from) {
            return Err(say!("practice.figure.late-marker", message = path, from));
        }
    }
    Ok(Task::Snapshot)
}

pub(super) fn key(figure: &Figure) -> Vec<usize> {
    let recorded = arrivals(figure).into_iter().filter(|(.., arrival)| *arrival == Arrival::WhileRecording);
    recorded.map(|(message, ..)| message.to).collect()
}

/// Returns whether the figure has messages that arrive before, during and after the recording of their
/// channel.
pub(super) fn has_trap(figure: &Figure) -> bool {
    let arrivals = arrivals(figure);
    [Arrival::BeforeRecording, Arrival::WhileRecording, Arrival::BehindMarker]
        .iter()
        .all(|wanted| arrivals.iter().any(|(.., arrival)| arrival == wanted))
}

pub(super) fn mark(figure: &Figure, chosen: &[usize]) -> GradeResult {
    let wrong = arrivals(figure).into_iter().filter(|(message, _, arrival)| {
        chosen.contains(&message.to) != (*arrival == Arrival::WhileRecording)
    });
    let Some((message, marker, arrival)) = wrong.min_by_key(|(message, ..)| message.to) else {
        return Ok(());
    };
    if chosen.is_empty() {
        return Mistake::unfinished(translated!("practice.snapshot.unfinished"));
    }
    let (ends, start) = ([message.from, message.to], recording(figure, marker.to));
    let (what, lane) = (figure.path(&ends), figure.lane_name(start));
    let (recorded, closed) = (figure.name(start), figure.name(marker.to));
    Err(match arrival {
        Arrival::BeforeRecording => {
            let why = say!("practice.snapshot.in-state", lane, recorded);
            Mistake::new(MistakeKind::InState, say!("practice.extra", what, why), &ends, &[start])
        }
        Arrival::WhileRecording => {
            let why = say!("practice.snapshot.in-flight", lane, recorded, closed);
            Mistake::new(
                MistakeKind::InFlight,
                say!("practice.missed", what, why),
                &ends,
                &[start, marker.from, marker.to],
            )
        }
        Arrival::BehindMarker => {
            let why = say!("practice.snapshot.behind-marker", closed);
            Mistake::new(
                MistakeKind::BehindMarker,
                say!("practice.extra", what, why),
                &ends,
                &[marker.from, marker.to],
            )
        }
    })
}
