//! Explains the quorum store's violations of linearizability by the versions that its operations carry.
//!
//! If versions never fell from one operation to a later one, their order would linearize the run. So every violation
//! has such an *inversion*. An inversion is a violation if some operation on the lower version also precedes one on the
//! higher, because neither write can then come first (P. Gibbons and E. Korach, *Testing Shared Memories*, 1997).

use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{EventKind, Note, NoteKind, RESTART_WITHOUT_DISK, Trace};
use lightcone_programs::customer::WRITE;
use lightcone_programs::store::{Held, Message};
use lightcone_words::say;

use super::{Values, events};
use crate::scenes::Evidence;
use crate::scenes::received::{is_garbled, sent_message};

const NANOS_PER_MILLI: i64 = 1_000_000;

/// A completed read, a write that has a version, or the write that an edited disk implies.
struct Operation {
    is_write: bool,
    /// `None` for the write that an edited disk implies.
    client: Option<NodeId>,
    /// The version and value that it wrote or read. `None` is the initial x=0.
    copy: Option<Held>,
    /// The positions of the call and the reply among the events. 0 is before the start, and `usize::MAX` is never.
    began: usize,
    ended: usize,
    /// The replies to its query, each with its send event.
    replies: Vec<(EventId, Option<Held>)>,
    /// The event at which a write was first sent.
    sent: Option<EventId>,
}

impl Operation {
    /// Returns `None` if the operation has no version. `earlier` includes all writes if it is a read.
    fn of(trace: &Trace, note: &Note<'_>, earlier: &[Self]) -> Option<Self> {
        let (began, value) = (note.began?, note.number?);
        let ended = note.ended.map_or(usize::MAX, |it| it.index() + 1);
        let (mut query, mut replies, mut stored) = (None, Vec::new(), None);
        for event in trace.events().take(ended).skip(began.index()) {
            let Some(message) = trace.message(event) else { continue };
            let (Some(sent), true) = (trace.sent(message), trace.node(event) == note.node) else { continue };
            match sent_message(trace, event) {
                Some(Message::Ask { round, .. }) if event == sent => query = query.or(Some(round)),
                Some(Message::Holds { round, held })
                    if Some(round) == query && !is_garbled(trace, message) =>
                {
                    if replies.iter().all(|&(it, _)| trace.node(it) != trace.node(sent)) {
                        replies.push((sent, held));
                    }
                }
                Some(Message::Keep { held, .. }) if event == sent && trace.label_word(sent) == WRITE => {
                    stored = Some((sent, held));
                    break;
                }
                _ => {}
            }
        }
        let (is_write, sent) = (note.kind == NoteKind::Write, stored.map(|it| it.0));
        let mut copy = if is_write { Some(stored?.1) } else { replies.iter().filter_map(|it| it.1).max() };
        if copy.map_or(0, |it| it.1) != value {
            // A reply was altered, a safeguard is struck, or the client crashed before it sent this write.
            copy = match earlier.iter().find(|it| it.value() == value) {
                _ if is_write => return None,
                Some(write) => write.copy,
                None if value == 0 => None,
                None => return None,
            };
        }
        Some(Self { is_write, client: Some(note.node), copy, began: began.index() + 1, ended, replies, sent })
    }

    fn value(&self) -> u32 {
        self.copy.map_or(0, |it| it.1)
    }

    const fn precedes(&self, other: &Self) -> bool {
        self.ended <= other.began
    }

    /// Returns whether this ended before `later` began, although it has the higher version.
    fn outranks(&self, later: &Self) -> bool {
        self.precedes(later) && self.copy > later.copy && self.value() != later.value()
    }
}

/// Lists the run's writes, and then its reads.
fn operations(run: &Evidence<'_>) -> Vec<Operation> {
    let (trace, complete, mut all) = (run.trace(), run.dials().complete_copy(), Vec::new());
    for (_, copy) in run.dials().given_copies() {
        let (copy, replies) = (Some(copy), Vec::new());
        let ended = if copy == complete { 0 } else { usize::MAX };
        all.push(Operation { is_write: true, client: None, copy, began: 0, ended, replies, sent: None });
    }
    for kind in [NoteKind::Write, NoteKind::Read] {
        for note in trace.notes().filter(|it| it.kind == kind) {
            let operation = Operation::of(trace, &note, &all);
            all.extend(operation);
        }
    }
    all
}

/// Describes a `contradiction` between operations, and its `cause` if one is known. A write with too low a version
/// comes first, because the reads of its value only follow from that.
pub(super) fn contradiction(run: &Evidence<'_>) -> Option<Values> {
    let (all, complete) = (operations(run), run.dials().complete_copy());
    let name = |operation: &Operation| Some(run.trace().shown_name(operation.client?));
    all.iter().filter(|it| it.client.is_some()).find_map(|low| {
        let on_low = || all.iter().filter(|it| it.copy == low.copy);
        let is_from_start = low.copy <= complete && !on_low().any(|it| it.is_write && it.client.is_some());
        // The operation on the version of `high` that follows one on the lower version.
        let closing = |high: &Operation| {
            all.iter().find(|it| it.copy == high.copy && on_low().any(|first| first.precedes(it)))
        };
        let higher = all.iter().filter(|it| it.outranks(low) && (is_from_start || closing(it).is_some()));
        let high = higher.max_by_key(|it| (it.is_write, it.client == low.client, it.ended))?;
        let (reader, old, new) = (name(low)?, low.value(), high.value());
        let contradiction = match name(high) {
            _ if low.is_write => {
                let (writer, reader, old, new) = (reader, name(closing(high)?)?, new, old);
                say!("contradiction.lost-write", reader, old, writer, new)
            }
            None => say!("contradiction.missed-given", reader, old, new),
            Some(writer) if high.is_write => say!("contradiction.missed-write", reader, old, writer, new),
            Some(_) if high.client == low.client => say!("contradiction.own-read", reader, new, old),
            Some(first) => say!("contradiction.other-read", first, new, reader, old),
        };
        let mut values = vec![("contradiction", contradiction)];
        values.extend(cause(run, &all, high, low).map(|cause| ("cause", cause)));
        Some(values)
    })
}

/// Names the `old` value whose version is above that of the last completed write, and the `cause`.
pub(super) fn outranked_write(run: &Evidence<'_>) -> Option<Values> {
    let all = operations(run);
    let low = all.iter().filter(|it| it.is_write && it.ended < usize::MAX).max_by_key(|it| it.ended)?;
    let high = all.iter().filter(|it| it.outranks(low)).max_by_key(|it| (it.copy, it.is_write))?;
    Some(vec![("old", high.value().to_string()), ("cause", cause(run, &all, high, low)?)])
}

/// Says why `low` has a lower version than `high`, which precedes it.
fn cause(run: &Evidence<'_>, all: &[Operation], high: &Operation, low: &Operation) -> Option<String> {
    let (trace, quorums) = (run.trace(), run.dials().quorums()?);
    let replicas = quorums.replicas;
    if low.is_write && !quorums.queries_first {
        let write = all.iter().find(|it| it.is_write && it.copy == high.copy)?;
        return clock_cause(trace, write, low);
    }
    if let Some(&(reply, _)) = low.replies.iter().find(|it| has_forgotten(run, it.0, high.copy)) {
        return Some(say!("cause.wiped-replica", replica = trace.shown_name(trace.node(reply))));
    }
    if !high.is_write && !quorums.writes_back {
        return Some(say!("cause.no-write-back", new = high.value()));
    }
    if quorums.overlap() {
        return None;
    }
    Some(match high.is_write {
        true => say!("cause.small-quorums", replicas),
        false => say!("cause.small-quorums-write-back", replicas),
    })
}

/// Says why the write `low` took a lower version from its clock than the earlier write `high`.
fn clock_cause(trace: &Trace, high: &Operation, low: &Operation) -> Option<String> {
    let offset = |event: EventId| trace.wall(event).0 - trace.at(event).0 as i64;
    let (writer, version) = (trace.shown_name(low.client?), high.copy?.0.nth);
    if let Some(earlier) = high.sent.filter(|it| Some(trace.node(*it)) != low.client) {
        let millis = (offset(earlier) - offset(low.sent?) + NANOS_PER_MILLI / 2) / NANOS_PER_MILLI;
        // A smaller skew would not account for the difference.
        if millis > 0 && millis + 1 >= i64::from(version - low.copy?.0.nth) {
            let (skew, other) = (Duration::millis(millis as u64), trace.shown_name(trace.node(earlier)));
            return Some(say!("cause.skew", writer, skew, other));
        }
    }
    Some(say!("cause.clock", writer, version))
}

/// Returns whether the replica that sent `reply` had lost a disk with a version as high as that of `copy`.
fn has_forgotten(run: &Evidence<'_>, reply: EventId, copy: Option<Held>) -> bool {
    let (trace, replica) = (run.trace(), run.trace().node(reply));
    let mut wipes = events(run, EventKind::Restart, RESTART_WITHOUT_DISK);
    let Some(wipe) = wipes.rfind(|it| trace.node(*it) == replica && *it < reply) else { return false };
    let has_stored = |event: EventId| {
        trace.node(event) == replica
            && matches!(sent_message(trace, event), Some(Message::Keep { held, .. }) if Some(held) >= copy)
    };
    run.dials().given_copies().iter().any(|it| it.0 == replica && Some(it.1) >= copy)
        || trace.events().take(wipe.index()).any(has_stored)
}

/// Names a `version` that has different values on two edited disks.
pub(super) fn conflicting_copies(run: &Evidence<'_>) -> Option<Values> {
    let copies = run.dials().given_copies();
    let conflicts = |own: Held| copies.iter().any(|(_, other)| other.0 == own.0 && other.1 != own.1);
    let (_, (version, _)) = copies.iter().find(|it| conflicts(it.1))?;
    Some(vec![("version", version.nth.to_string())])
}

/// Names a `replica` whose edited disk has a `value`, but no version.
pub(super) fn unversioned_copy(run: &Evidence<'_>) -> Option<Values> {
    let (replica, (_, value)) = run.dials().given_copies().into_iter().find(|(_, copy)| copy.0.nth == 0)?;
    Some(vec![("replica", run.trace().shown_name(replica).to_owned()), ("value", value.to_string())])
}
