//! View-models of the lists: the event table, messages in flight, possible next events, and branches.
//!
//! Must not depend on how the lists are rendered.

use lightcone_analysis::Relation;
use lightcone_engine::base::{Duration, EventId};
use lightcone_engine::sim::{MessageRef, Position};
use lightcone_words::say;

use crate::Model;
use crate::logic::lab::{dots, lane_order};
use crate::logic::queries::sight::{Eyes, listed_count, listed_events};
use crate::logic::queries::stamps;
use crate::logic::queries::words::{self, event_name, event_sentence, message_name, reading};
use crate::state::session::history::BranchId;
use crate::state::view::{Selection, ViewAs};

/// A row of the event table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EventRow {
    /// The event that this row describes.
    pub event: EventId,
    /// The event's display name.
    pub name: String,
    /// The event's simulation time, formatted. Wall-clock time is used instead when the run is viewed from
    /// one node's perspective.
    pub time: String,
    /// A description of the event.
    pub what: String,
    /// The event's timestamp according to the selected clock.
    pub stamp: String,
    /// The event's causal relation to the selected event, if one is selected.
    pub relation: Option<Relation>,
    /// The event's direct causes, with their display names.
    pub causes: Vec<(EventId, String)>,
}

/// A range of rows from the event table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// The rows in the requested range.
    pub rows: Vec<EventRow>,
    /// The zero-based index of the first of `rows` in the whole table.
    pub first: usize,
    /// The total number of rows in the table.
    pub all: usize,
    /// The number of events that are omitted because their lanes are hidden.
    pub hidden: usize,
}

/// Returns up to the given number of rows of the event table, starting at index `first`.
pub fn events(model: &Model, first: usize, max: usize) -> Table {
    let eyes = Eyes::of(model);
    let all = listed_count(model);
    let hidden = eyes.count(model) - all;
    let first = first.min(all);
    let shown: Vec<EventId> = if eyes.are_outside() && hidden == 0 {
        model.trace().events_from(first).take(max).collect()
    } else {
        listed_events(model).skip(first).take(max).collect()
    };
    let selected = match model.view.selection {
        Selection::Event(event) if eyes.see(model, event) => Some(event),
        Selection::Event(_) | Selection::Nothing | Selection::Message(_) | Selection::Node(_) => None,
    };
    let (dots, lanes) = (dots::of(model), lane_order::of(model));
    let rows = shown.into_iter().map(|event| {
        let trace = model.trace();
        EventRow {
            event,
            name: event_name(model, event),
            time: match model.view.view_as {
                _ if !trace.has_time(event) => String::new(),
                ViewAs::Outside => reading(model, trace.at(event).0 as i64),
                ViewAs::Node(..) => reading(model, trace.wall(event).0),
            },
            what: event_sentence(model, event),
            stamp: stamps::stamp_among(model, dots.as_deref(), &lanes, event),
            relation: selected.and_then(|selected| dots::relation(model, dots.as_deref(), event, selected)),
            causes: trace
                .causes(event)
                .filter(|cause| eyes.see(model, *cause))
                .map(|cause| (cause, event_name(model, cause)))
                .collect(),
        }
    });
    Table { rows: rows.collect(), first, all, hidden }
}

/// An entry in the list of messages in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlightRow {
    /// The identifier to use when dropping, delaying or otherwise acting on the message.
    pub name: MessageRef,
    /// The message's ID in the trace.
    pub message: lightcone_engine::base::MessageId,
    /// The message's display name.
    pub title: String,
    /// A description of the message's route and remaining travel time.
    pub what: String,
}

/// Returns the messages that are currently in flight.
pub fn in_flight(model: &Model) -> Vec<FlightRow> {
    // The displayed time may be later than the last event.
    let gone = model.shown_now().since(model.engine().now());
    let row = |packet: &lightcone_engine::sim::InFlight| FlightRow {
        name: packet.name,
        message: packet.message,
        title: flight_title(model, packet.name, packet.message),
        what: say!(
            "lists.from-to-in",
            from = model.shown_name(packet.name.from),
            to = model.shown_name(packet.name.to),
            is_last_hop = if packet.is_last_hop { say!("lists.arrives") } else { say!("lists.next-hop") },
            remaining = Duration(packet.remaining.0.saturating_sub(gone.0))
        ),
    };
    model.engine().in_flight().iter().map(row).collect()
}

fn flight_title(model: &Model, name: MessageRef, message: lightcone_engine::base::MessageId) -> String {
    let copy = if name.copy > 0 { say!("lists.copy", copy = name.copy) } else { String::new() };
    format!("{}{copy}", message_name(model, message))
}

/// An entry in the list of history branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchRow {
    /// The branch's ID.
    pub branch: BranchId,
    /// The branch's depth in the history tree.
    pub depth: usize,
    /// A description of the change that started the branch.
    pub title: String,
    /// A description of the turn at which the branch forked from its parent. Empty for a root.
    pub left_at: String,
    /// The furthest position reached on the branch.
    pub furthest: Position,
    /// Whether this is the current branch.
    pub is_current: bool,
    /// One description for each point at which this branch of the history reached the same simulation state
    /// as another branch.
    pub same: Vec<String>,
}

/// Returns the history's branches in depth-first order.
pub fn branches(model: &Model) -> Vec<BranchRow> {
    let history = model.history();
    let mut rows = Vec::new();
    let mut open: Vec<(BranchId, usize)> =
        history.branches().filter(|(_, branch)| branch.parent.is_none()).map(|(id, _)| (id, 0)).collect();
    open.reverse();
    while let Some((id, depth)) = open.pop() {
        let Some(branch) = history.branch(id) else { continue };
        let ahead = branch.parent.and_then(|(_, at)| branch.tape.actions().get(at.actions..));
        let began = ahead.unwrap_or_default().iter().find(|action| !action.act.is_timing());
        let same = history.meetings().iter().filter(|meeting| meeting.here.0 == id).map(|meeting| {
            let ((_, here), (other, there)) = (meeting.here, meeting.there);
            say!("lists.after-turn-the-state", turn = here.turn, other = other.0 + 1, then = there.turn)
        });
        rows.push(BranchRow {
            branch: id,
            depth,
            title: match began {
                Some(action) => words::done(model, &action.act),
                None if branch.settings == *model.session.spec().settings()
                    || branch.settings.assume.is_empty() =>
                {
                    say!("lists.the-run-as-it").to_owned()
                }
                None => say!("lists.the-run-with-other").to_owned(),
            },
            left_at: branch.parent.map_or_else(String::new, |(_, at)| say!("lists.at-turn", turn = at.turn)),
            furthest: branch.furthest,
            is_current: id == history.current(),
            same: same.collect(),
        });
        let children =
            history.branches().filter(|(_, child)| child.parent.is_some_and(|(parent, _)| parent == id));
        let mut children: Vec<(BranchId, usize)> = children.map(|(child, _)| (child, depth + 1)).collect();
        children.reverse();
        open.extend(children);
    }
    rows
}

/// Lists the visible nodes with their roles, such as `Kourou (ground station), Vega (satellite)`.
pub fn cast(model: &Model) -> String {
    let (cards, lanes) = (model.staging().cards, &model.view.lanes);
    let shown = cards.iter().filter(|card| lanes.is_empty() || lanes.contains(&card.node));
    let named = shown.map(|card| match card.job.as_str() {
        "" => card.name.clone(),
        job => format!("{} ({})", card.name, lightcone_words::translate(job)),
    });
    named.collect::<Vec<_>>().join(", ")
}
