//! Marks the replicas that answered the quorum store's latest read and the write before it, and explains its
//! versions.

use lightcone_diagram::Spotlight;
use lightcone_engine::base::EventId;
use lightcone_engine::sim::{EventKind, Note, NoteKind, Trace};
use lightcone_faults::fates;
use lightcone_words::say;

/// The label of a client's request to store a value.
const WRITE: &str = "write";
/// The label of a replica's reply to a query.
const HAS: &str = "has";
/// The label of a replica's acknowledgement of a write.
const KEPT: &str = "kept";

/// Labels the replies that formed the two quorums, unless they already have a label. Does nothing in a run without
/// such replies.
pub(super) fn label(trace: &Trace, light: &mut Spotlight) {
    let finished = |kind| trace.notes().filter(move |it| it.kind == kind && it.ended.is_some());
    let Some(read) = finished(NoteKind::Read).max_by_key(|it| it.ended) else { return };
    let earlier = finished(NoteKind::Write).filter(|it| it.ended <= read.began);
    let Some(write) = earlier.max_by_key(|it| it.ended) else { return };
    let (written, asked) = (quorum(trace, &write, KEPT), quorum(trace, &read, HAS));
    for reply in asked {
        let is_shared = written.iter().any(|it| trace.node(*it) == trace.node(reply));
        let tag = if is_shared { say!("quorum.both") } else { say!("quorum.read") };
        light.tags.entry(reply).or_insert_with(|| tag.to_owned());
    }
    for reply in written {
        light.tags.entry(reply).or_insert_with(|| say!("quorum.write").to_owned());
    }
}

/// Labels the first write with the origin of its version, if the client took that from its clock instead of asking the
/// replicas. Does nothing until a replica has acknowledged a write, or if the first write is that of an edited disk.
pub(super) fn label_version(trace: &Trace, light: &mut Spotlight) {
    let Some(write) = trace.notes().find(|it| it.kind == NoteKind::Write) else { return };
    let is_sent = |it: &EventId| trace.node(*it) == write.node && trace.kind(*it) == EventKind::Send;
    if let Some(sent) = trace.events().find(is_sent)
        && trace.label_word(sent) == WRITE
        && trace.events().any(|it| trace.label_word(it) == KEPT)
        && let Ok(millis) = u32::try_from(trace.wall(sent).0 / 1_000_000)
    {
        light.tags.entry(sent).or_insert_with(|| say!("quorum.version", version = millis.saturating_add(1)));
    }
}

/// Returns the send events of the replies labelled `label` that completed a phase of `operation`, one per replica.
fn quorum(trace: &Trace, operation: &Note<'_>, label: &str) -> Vec<EventId> {
    let mut replies: Vec<EventId> = Vec::new();
    let is_own = |it: &EventId| trace.node(*it) == operation.node;
    let during = trace.events().filter(|it| (operation.began..=operation.ended).contains(&Some(*it)));
    let mut last_turn = None;
    for event in during.filter(is_own) {
        let Some(message) = trace.message(event) else { continue };
        // A reply that makes the client send a request has completed the phase.
        if trace.kind(event) == EventKind::Send && last_turn == Some(trace.turn_of(event)) {
            break;
        }
        let Some(reply) = trace.sent(message).filter(|it| trace.label_word(*it) == label) else { continue };
        let request = trace.message(trace.turn_first(trace.turn_of(reply))).and_then(|it| trace.sent(it));
        let is_readable = trace.fate(message).iter().all(|it| it.effect != fates::GARBLED);
        let is_first = replies.iter().all(|it| trace.node(*it) != trace.node(reply));
        if request >= operation.began && is_readable && is_first {
            replies.push(reply);
            last_turn = Some(trace.turn_of(event));
        }
    }
    replies
}
