//! Matches receives to sends among the events that share a message ID.
//!
//! An ID may be reused, for example by heartbeats, and a message may be forwarded or duplicated. Must not
//! depend on how the ID was extracted.

use std::collections::BTreeMap;

use super::{Arrows, NameMention};

impl Arrows<'_> {
    /// Adds the send-to-receive edges for all messages that share one ID.
    pub(super) fn add_messages(&mut self, sends: &[NameMention], receives: &[NameMention]) {
        let log = self.log;
        let host = |event: u32| log.events[event as usize].host;
        let peer = |event: u32| log.events[event as usize].peer;
        // Group the sends by (sender, receiver).
        let mut sent: BTreeMap<(u16, Option<u16>), Vec<u32>> = BTreeMap::new();
        for said in sends {
            sent.entry((host(said.event), peer(said.event))).or_default().push(said.event);
        }
        let mut received: BTreeMap<(u16, Option<u16>), Vec<NameMention>> = BTreeMap::new();
        for said in receives {
            let own = host(said.event);
            let from = peer(said.event).filter(|&peer| peer != own && self.has_events[usize::from(peer)]);
            received.entry((own, from)).or_default().push(*said);
        }
        let key = |event: u32| self.keys[event as usize];
        for ((own, from), received) in received {
            // A receive that names its sender matches only that host's sends.
            let (first, last) = from.map_or((0, u16::MAX), |from| (from, from));
            let ways = || sent.range((first, None)..=(last, Some(u16::MAX)));
            let elsewhere = || ways().filter(|((from, _), _)| *from != own);
            let mut found: Vec<_> = elsewhere().filter(|((_, to), _)| *to == Some(own)).collect();
            if found.is_empty() {
                found = elsewhere().collect();
            }
            if found.is_empty() {
                found = ways().collect();
            }
            let is_of_one = found.iter().all(|((from, _), _)| *from == found[0].0.0 && *from != own);
            let mut sent: Vec<u32> = found.into_iter().flat_map(|(_, sent)| sent).copied().collect();
            sent.sort_unstable_by_key(|&sent| key(sent));
            if sent.is_empty() {
                received.iter().for_each(|said| self.errors.no_send(log, said.event, log.links.name(said)));
                continue;
            }
            let mut received: Vec<u32> = received.iter().map(|said| said.event).collect();
            received.sort_unstable_by_key(|&received| key(received));
            if is_of_one {
                self.all.extend(pairs(&sent, &received, |sent, received| key(sent) <= key(received)));
                continue;
            }
            // The message was forwarded from host to host, so it came from the most recent sender.
            for event in received {
                let (before, behind) = sent.split_at(sent.partition_point(|&sent| key(sent) <= key(event)));
                let last = before.iter().rev().chain(behind).find(|&&sent| sent != event);
                self.all.extend(last.map(|&sent| (sent, event)));
            }
        }
    }
}

/// Pairs the sends and receives that share one message ID. Each slice is in its host's event order.
///
/// A host cannot receive n messages from another before n have been sent. The nth send therefore happens
/// before the nth receive, even if the messages were reordered.
fn pairs(sent: &[u32], received: &[u32], is_before: impl Fn(u32, u32) -> bool) -> Vec<(u32, u32)> {
    if sent.len() == received.len() {
        return sent.iter().copied().zip(received.iter().copied()).collect();
    }
    let mut next = 0;
    let pair = |&received: &u32| {
        // A receive without a new send is a duplicate.
        let is_new = next == 0 || sent.get(next).is_some_and(|&sent| is_before(sent, received));
        next += usize::from(is_new);
        Some((*sent.get(next - 1)?, received))
    };
    received.iter().filter_map(pair).collect()
}
