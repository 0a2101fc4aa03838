//! State digests, which detect that two branches of a run have reached the same state.
//!
//! Two states are equal if they have the same program states, disks, clocks, links, enabled faults and dials,
//! and the same pending inputs with the same remaining times. IDs, sequence numbers, the random streams
//! derived from them, and the current time are ignored. Must not depend on how a state was reached.

use sha2::{Digest, Sha256};

use super::super::codec::Codec;
use super::super::network::{Barrier, ReassemblyBuffer};
use super::super::node::{Input, NodeStatus};
use super::super::packet::Packet;
use super::{Engine, ForcedTurn, Pending};
use crate::base::{NodeId, Sort, TrueTime};

/// A digest of a state: equal digests mean equal states.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct StateDigest([u8; 16]);

impl Engine {
    /// Computes the digest of the run's current state.
    #[doc(hidden)]
    pub fn state_digest(&self) -> StateDigest {
        let mut hasher = Sha256::new();
        for id in NodeId::first(self.state.nodes.len()) {
            self.add_node(id, &mut hasher);
        }
        self.add_network(&mut hasher);
        self.add_transport(&mut hasher);
        self.add_faults(&mut hasher);
        self.add_pending(&mut hasher);
        let mut digest = [0; 16];
        digest.copy_from_slice(&hasher.finalize()[..16]);
        StateDigest(digest)
    }

    fn add_node(&self, id: NodeId, hasher: &mut Sha256) {
        let (now, node) = (self.state.now, &self.state.nodes[id.index()]);
        let status = match node.status {
            NodeStatus::Up => 0,
            NodeStatus::Paused => 1,
            NodeStatus::Down => 2,
        };
        add(hasher, &[status]);
        add(hasher, &node.program.as_ref().map(|program| program.memory()).unwrap_or_default());
        for (key, value) in &node.disk {
            add(hasher, key.as_bytes());
            add(hasher, value);
        }
        // Clocks are equal if their future errors are, so hash the offset from true time and the rates.
        let clock = &node.clock;
        let ahead = clock.wall(now).0 - now.0 as i64;
        numbers(
            hasher,
            &[
                ahead,
                clock.drift_ppb(),
                clock.slew_left_ns(now),
                clock.slew_ppb(now),
                node.time_source_offset,
            ],
        );
        let (busy, cost) = (node.busy_until.since(now).0, node.cost.0);
        let crash_after = node.crash_after.map_or(-1, i64::from);
        let stays = node.span.map_or(0, |(_, since)| self.remaining_min_duration(since));
        numbers(hasher, &[busy as i64, cost as i64, crash_after, stays as i64, node.version.into()]);
        let mut timers: Vec<_> =
            node.timers.iter().map(|t| (t.id.name.as_str(), t.id.nth, t.at.since(now).0)).collect();
        timers.order();
        let mut bytes = Vec::new();
        Codec::Compact.encode(&timers, &mut bytes);
        Codec::Compact.encode(&(node.codec, node.reads, node.is_first_served), &mut bytes);
        for input in &node.inbox {
            match input {
                Input::Message { message, from, flipped, .. } => {
                    bytes.extend(from.0.to_le_bytes());
                    let sent = self.trace.payload(*message);
                    bytes.extend(flipped.as_ref().map_or(sent, |flipped| flipped.payload.as_slice()));
                }
                Input::Timer(timer, _) => Codec::Compact.encode(timer, &mut bytes),
                Input::Order(place) => bytes.extend(place.to_le_bytes()),
                Input::Overheard(_) | Input::Asked(..) => bytes.extend(describe(input).as_bytes()),
            }
        }
        add(hasher, &bytes);
    }

    fn add_network(&self, hasher: &mut Sha256) {
        let network = &self.network;
        let mut packets: Vec<Vec<u8>> = network.packets().map(|packet| self.packet_row(packet)).collect();
        packets.order();
        packets.iter().for_each(|row| add(hasher, row));
        // Fragments awaiting reassembly, which are discarded if the rest do not arrive in time.
        let pile_row = |pile: &ReassemblyBuffer| {
            let mut row = pile.due.since(self.state.now).0.to_le_bytes().to_vec();
            for part in &pile.parts {
                let part = self.packet_row(part);
                row.extend((part.len() as u64).to_le_bytes());
                row.extend(part);
            }
            row
        };
        let mut piles: Vec<Vec<u8>> = network.reassembly.values().map(pile_row).collect();
        piles.order();
        piles.iter().for_each(|row| add(hasher, row));
        // A packet that the user selected for the next turn is no longer in the network, so hash it
        // separately.
        match &self.state.front {
            None => add(hasher, b""),
            Some(ForcedTurn::Packet(packet)) => add(hasher, &self.packet_row(packet)),
            Some(ForcedTurn::Timer(node)) => add(hasher, &node.0.to_le_bytes()),
            Some(ForcedTurn::Script) => add(hasher, b"script"),
            Some(ForcedTurn::End) => add(hasher, b"end"),
        }
        for (node, input) in &self.state.forced {
            add(hasher, format!("forced {} {}", node.0, describe(input)).as_bytes());
        }
        let row = |barrier: &Barrier| {
            let stays = self.remaining_min_duration(barrier.since);
            format!("{:?} {} {} {stays}", barrier.what, barrier.one_way, barrier.by)
        };
        let mut barriers: Vec<String> = network.barriers.iter().map(row).collect();
        barriers.order();
        barriers.iter().for_each(|row| add(hasher, row.as_bytes()));
        for (id, link, has_contact) in network.moved_links() {
            let (id, ends) = (id.0.into(), [link.from, link.to].map(|node| i64::from(node.0)));
            numbers(hasher, &[id, ends[0], ends[1], link.delay.0 as i64, has_contact.into()]);
        }
    }

    /// Hashes the transport layer, if there is one. Its behaviour depends on sequence numbers, so they count here.
    fn add_transport(&self, hasher: &mut Sha256) {
        let Some(transport) = &self.state.transport else { return };
        let now = self.state.now;
        let numbered = |packet: &Packet| {
            let spoofed = self.state.spoofed_senders.get(&packet.message);
            let nth = self.trace.nth(spoofed.map_or(packet.message, |it| it.original));
            let mut row = self.packet_row(packet);
            Codec::Compact.encode(&(nth, spoofed.is_some(), packet.is_resend), &mut row);
            row
        };
        let mut packets: Vec<Vec<u8>> = self.network.packets().map(numbered).collect();
        packets.order();
        packets.iter().for_each(|row| add(hasher, row));
        for entry in &transport.unacknowledged {
            add(hasher, &numbered(&entry.packet));
            numbers(hasher, &[entry.resends.into(), entry.due.since(now).0 as i64, entry.is_answered.into()]);
            numbers(hasher, &[entry.connection_end.map_or(-1, i64::from)]);
        }
        for ((from, to), stream) in &transport.streams {
            numbers(hasher, &[from.0.into(), to.0.into(), stream.open_from.into(), stream.next.into()]);
        }
        for arrival in &transport.waiting {
            let sent = self.trace.payload(arrival.delivery.message);
            numbers(hasher, &[arrival.pair.0.0.into(), arrival.pair.1.0.into(), arrival.nth.into()]);
            add(hasher, arrival.delivery.flipped.as_ref().map_or(sent, |flipped| &flipped.payload));
        }
        transport.expected.iter().for_each(|nth| hasher.update(nth.to_le_bytes()));
        transport.accepted.iter().for_each(|is_accepted| hasher.update([u8::from(*is_accepted)]));
    }

    fn add_faults(&self, hasher: &mut Sha256) {
        for fault in &self.state.faults {
            add(hasher, &[fault.rule.is_some().into()]);
            numbers(hasher, &fault.dials);
            let kept = fault.rule.as_ref().map(|rule| rule.remembers(self.state.now)).unwrap_or_default();
            numbers(hasher, &kept);
            if let Some(only) = &fault.only {
                numbers(hasher, &only.numbers());
                numbers(hasher, &[fault.action_count.into()]);
            }
        }
    }

    /// Hashes the event queue. Skips stale entries, and also packets, fragments, timers and the transport
    /// layer's entries, which are hashed elsewhere.
    fn add_pending(&self, hasher: &mut Sha256) {
        let state = &self.state;
        let row = |(at, seq, pending): (TrueTime, u64, &Pending)| -> Option<String> {
            let left = at.since(state.now).0;
            match *pending {
                Pending::Packet(_) | Pending::Timer(_) | Pending::Incomplete(..) => None,
                Pending::Resend(_) | Pending::InTurn(..) => None,
                Pending::Script(step) if state.script_ahead.contains(&step) => None,
                Pending::Script(step) => Some(format!("script {step} {left}")),
                Pending::Plan(index) => Some(format!("plan {index} {left}")),
                Pending::Idle => Some(format!("idle {left}")),
                Pending::Inbox(node) => Some(format!("inbox {} {left}", node.0)),
                Pending::Fault(slot, times, token) => {
                    let is_awaited = state.faults[usize::from(slot)].generation == times;
                    is_awaited.then(|| format!("fault {slot} {token} {left}"))
                }
                Pending::Agent(node) => {
                    let input = state.for_agents.get(&seq)?;
                    Some(format!("agent {} {input:?} {left}", node.0))
                }
                Pending::Later(index) => {
                    let (act, by) = &state.deferred_acts[index as usize];
                    Some(format!("later {act:?} {by} {left}"))
                }
            }
        };
        let mut rows: Vec<String> = state.queue.iter().filter_map(row).collect();
        rows.extend(state.plans.iter().filter_map(|plan| plan.digest_row(state.now)));
        rows.order();
        rows.iter().for_each(|row| add(hasher, row.as_bytes()));
    }

    /// Returns the nanoseconds left until an outage, cut or partition that began at `since` has lasted its
    /// minimum duration.
    fn remaining_min_duration(&self, since: TrueTime) -> u64 {
        (since + self.setup.stay_least).since(self.state.now).0
    }

    fn packet_row(&self, packet: &Packet) -> Vec<u8> {
        let mut row = Vec::new();
        let remaining = packet.remaining(self.state.now).0;
        let held = packet.held.as_ref().map(|held| (held.slot, held.delay));
        let link = packet.link.map(|link| link.0);
        Codec::Compact.encode(
            &(
                self.apparent_sender(packet.message, packet.from),
                packet.to,
                packet.next,
                link,
                remaining,
                held,
            ),
            &mut row,
        );
        row.push(packet.class as u8);
        let part = packet.part.as_ref().map(|part| (part.start, part.end));
        Codec::Compact.encode(&part, &mut row);
        match &packet.flipped {
            None => row.extend(self.trace.payload(packet.message)),
            Some(flipped) => {
                row.extend(&flipped.payload);
                row.extend(flipped.checksum.to_le_bytes());
                row.extend([1, flipped.checked.into()]);
            }
        }
        row
    }
}

/// Describes `input` without the command that has caused it, which depends on how the state was reached.
fn describe(input: &Input) -> String {
    match input {
        Input::Timer(timer, _) => format!("{timer:?}"),
        Input::Asked(order, _) => format!("{order:?}"),
        _ => format!("{input:?}"),
    }
}

/// Hashes a field with a length prefix, so that field boundaries are unambiguous.
fn add(hasher: &mut Sha256, field: &[u8]) {
    hasher.update((field.len() as u64).to_le_bytes());
    hasher.update(field);
}

/// Hashes a list of numbers with a length prefix.
fn numbers(hasher: &mut Sha256, list: &[i64]) {
    hasher.update((list.len() as u64).to_le_bytes());
    list.iter().for_each(|number| hasher.update(number.to_le_bytes()));
}

#[cfg(test)]
mod tests;
