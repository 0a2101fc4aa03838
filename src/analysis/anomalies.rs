//! Lists a run's message anomalies: messages that were lost, duplicated, reordered or corrupted, and messages
//! that arrived before they were sent according to the wall clocks.
//!
//! Must not depend on any particular fault: the trace identifies faults by name.

use lightcone_engine::base::{Duration, EventId, MessageId, Sort, TrueTime, WallReading};
use lightcone_engine::sim::{EventKind, FateEntry, FateUnit, MessageState, Outcome, Trace};

/// A message that appears to travel back in time: its receive has a smaller wall-clock reading than its send.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Backward {
    /// The affected message.
    pub message: MessageId,
    /// The send event and the sender's wall-clock reading.
    pub sent: (EventId, WallReading),
    /// The receive event and the receiver's wall-clock reading.
    pub received: (EventId, WallReading),
    /// The message's actual transit time.
    pub took: Duration,
}

impl Backward {
    /// Returns the anomaly if `event` is a receive whose wall-clock reading is smaller than that of its send.
    ///
    /// This happens exactly when the sender's clock offset at the send exceeds the receiver's offset at the
    /// receive by more than the transit time.
    pub fn at(trace: &Trace, event: EventId) -> Option<Self> {
        let sent = trace.cause_elsewhere(event)?;
        let message = trace.message(event)?;
        let (sent_at, received_at) = (trace.wall(sent), trace.wall(event));
        (received_at < sent_at && !trace.is_untimed(sent) && !trace.is_untimed(event)).then(|| Self {
            message,
            sent: (sent, sent_at),
            received: (event, received_at),
            took: trace.at(event).since(trace.at(sent)),
        })
    }

    /// Returns how long before its send the message appears to have arrived.
    pub fn by(&self) -> Duration {
        Duration(self.sent.1.0.abs_diff(self.received.1.0))
    }

    /// Returns how far the sender's clock was ahead of the receiver's: the apparent backward jump plus the
    /// actual transit time.
    pub fn skew(&self) -> Duration {
        Duration(self.by().0.saturating_add(self.took.0))
    }
}

/// Iterates over the messages that arrived before they were sent according to the wall clocks, in order of
/// arrival.
pub fn backward(trace: &Trace) -> impl Iterator<Item = Backward> + '_ {
    trace.events().filter_map(|event| Backward::at(trace, event))
}

/// A message anomaly: a loss, duplication, reordering or corruption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trouble<'a> {
    /// The affected message.
    pub message: MessageId,
    /// The simulated time of the anomaly, normally when the message was received. For a message that was not
    /// received, this is when it was corrupted or its last copy was lost.
    pub at: TrueTime,
    /// The kind of anomaly, with its details.
    pub kind: TroubleKind<'a>,
}

/// The kind of a message anomaly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TroubleKind<'a> {
    /// Every copy of the message was lost. The fields describe the last loss.
    Lost {
        /// The cause of the loss: a fault's ID, `network`, `crash`, `cut`, `partition`, `script` or `hand`
        /// (the user).
        fault: &'a str,
        /// The trace's name for the way in which the message was lost, such as `dropped`.
        effect: &'a str,
    },
    /// The message was received more than once.
    Doubled {
        /// The second or later receive event.
        again: EventId,
    },
    /// The message was overtaken by a later one with the same sender and receiver.
    Late {
        /// The receive event of the overtaken message.
        received: EventId,
        /// The first message that overtook this one.
        overtaken_by: MessageId,
    },
    /// Some of the message's bits were flipped in transit.
    Garbled {
        /// The event that delivered the corrupted bytes to the program, or `None` if the packet failed its
        /// checksum or has not arrived.
        received: Option<EventId>,
        /// The ID of the fault that flipped the bits.
        fault: &'a str,
    },
}

/// Returns all message anomalies of a trace, sorted by time.
pub fn troubles(trace: &Trace) -> Vec<Trouble<'_>> {
    let mut all = lost(trace);
    all.extend(garbled(trace));
    all.extend(late_or_doubled(trace));
    all.order_by_key(|trouble| (trouble.at, trouble.message));
    all
}

fn lost(trace: &Trace) -> Vec<Trouble<'_>> {
    let is_loss = |entry: &FateEntry| entry.outcome == Outcome::Lost;
    let mut last: Vec<Option<FateEntry<'_>>> = vec![None; trace.messages()];
    trace.fates().filter(is_loss).for_each(|entry| last[entry.message.index()] = Some(entry));
    let is_lost = |entry: &FateEntry| trace.state(entry.message) == MessageState::Lost;
    let lost = last.into_iter().flatten().filter(is_lost);
    let kind = |fault, effect| TroubleKind::Lost { fault, effect };
    lost.map(|FateEntry { message, at, fault, effect, .. }| Trouble {
        message,
        at,
        kind: kind(fault, effect),
    })
    .collect()
}

/// Returns one anomaly for each corrupted copy of a message, based on its first bit flip.
fn garbled(trace: &Trace) -> Vec<Trouble<'_>> {
    let mut flips: Vec<FateEntry<'_>> = trace.fates().filter(|entry| entry.unit == FateUnit::Bit).collect();
    flips.order_by_key(|entry| (entry.message, entry.copy));
    flips.dedup_by_key(|entry| (entry.message, entry.copy));
    let trouble = |FateEntry { message, copy, at, fault, .. }| {
        let is_it = |event: &EventId| trace.received_copy(*event) == copy;
        let received = trace.arrivals(message).into_iter().find(is_it);
        let at = received.map_or(at, |event| trace.at(event));
        Trouble { message, at, kind: TroubleKind::Garbled { received, fault } }
    };
    flips.into_iter().map(trouble).collect()
}

fn late_or_doubled(trace: &Trace) -> Vec<Trouble<'_>> {
    let nodes = trace.nodes();
    let mut was_received = vec![false; trace.messages()];
    // For each pair of nodes, the messages that had the highest sequence number so far when they arrived.
    // Each list is sorted by both arrival and number, so a binary search finds the first overtaker.
    let mut highest: Vec<Vec<MessageId>> = vec![Vec::new(); nodes * nodes];
    let mut all = Vec::new();
    for event in trace.events().filter(|&event| trace.kind(event) == EventKind::Receive) {
        let Some(message) = trace.message(event) else { continue };
        let at = trace.at(event);
        let mut found = |kind| all.push(Trouble { message, at, kind });
        if was_received[message.index()] {
            found(TroubleKind::Doubled { again: event });
            continue;
        }
        was_received[message.index()] = true;
        let highest = &mut highest[trace.sender(message).index() * nodes + trace.receiver(message).index()];
        let earlier = highest.partition_point(|other| trace.nth(*other) < trace.nth(message));
        match highest.get(earlier) {
            Some(&overtaken_by) => found(TroubleKind::Late { received: event, overtaken_by }),
            None => highest.push(message),
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_traces;

    const MS: u64 = 1_000_000;

    #[test]
    fn message_appears_to_arrive_before_it_was_sent_when_skew_exceeds_delay() {
        let trace = test_traces::trace(2, &[25], "0 a>b, 30 b>a, 60 a>b 30");
        let all: Vec<Backward> = backward(&trace).collect();
        assert_eq!(all.len(), 1, "an answer goes the other way, and 30 ms are longer than 25");
        let first = all[0];
        assert_eq!(
            (first.sent, first.received),
            ((EventId(0), WallReading(25 * MS as i64)), (EventId(1), WallReading(10 * MS as i64)))
        );
        assert_eq!([first.took, first.by(), first.skew()], [10, 15, 25].map(Duration::millis));
    }

    #[test]
    fn clock_skew_equal_to_the_message_delay_is_not_an_anomaly() {
        assert_eq!(backward(&test_traces::trace(2, &[10], "0 a>b")).count(), 0);
        assert_eq!(backward(&test_traces::trace(2, &[11], "0 a>b")).count(), 1);
    }

    fn kinds(trace: &Trace) -> Vec<(u32, u64, TroubleKind<'_>)> {
        troubles(trace).into_iter().map(|it| (it.message.0, it.at.0 / MS, it.kind)).collect()
    }

    #[test]
    fn message_anomalies_are_sorted_by_time() {
        let trace = test_traces::trace(2, &[], "0 a>b 50, 1 a>b, 2 a>b lost, 3 a>b twice");
        // After the sends e0 to e3, the duplicate of message 3 arrives at once, followed by messages 1, 3 and
        // 0.
        let received = |nth: usize| {
            trace
                .events()
                .filter(|&event| trace.kind(event) == EventKind::Receive)
                .nth(nth)
                .expect("a receive")
        };
        assert_eq!(
            kinds(&trace),
            [
                (2, 2, TroubleKind::Lost { fault: "script", effect: "dropped" }),
                (1, 11, TroubleKind::Late { received: received(1), overtaken_by: MessageId(3) }),
                (3, 13, TroubleKind::Doubled { again: received(2) }),
                (0, 50, TroubleKind::Late { received: received(3), overtaken_by: MessageId(3) }),
            ]
        );
    }

    #[test]
    fn fault_free_run_has_no_anomalies() {
        assert!(troubles(&test_traces::trace(2, &[], "0 a>b, 1 b>a, 30 a>b")).is_empty());
    }
}
