//! Applies the faults' [`Defences`](super::super::Defences): tags, acknowledges and resends messages, and
//! decides which arrivals reach a program.
//!
//! None of this records an event. A resend is a copy of the original message, and an acknowledgement is only an
//! entry in that message's history. Must not depend on which fault asks for a defence.

use super::super::defences::fates;
use super::super::network::Delivery;
use super::super::network::transport::{Arrival, GIVEN_UP, MAX_RESENDS, Policy, Transport, Unacknowledged};
use super::super::packet::{FateEntry, FateUnit, Outcome, Packet};
use super::{Engine, Pending, State};
use crate::base::{Cause, Chance, Duration, MessageId, NodeId, TrueTime};

impl Engine {
    /// Collects the defences of the enabled faults, after one of them has changed.
    pub(super) fn update_defences(&mut self) {
        let mut policy = Policy::default();
        for (setting, fault) in self.setup.faults.iter().zip(&self.state.faults) {
            if let Some(rule) = &fault.rule {
                policy.add(setting.entry.id, rule.defences());
            }
        }
        self.state.tag_bytes = policy.tag_bytes();
        if policy.does_something() && self.state.transport.is_none() {
            self.state.transport = Some(Box::new(Transport::new(self.setup.nodes.len())));
        }
        let Some(transport) = &mut self.state.transport else { return };
        transport.set_policy(policy);
        self.state.schedule_all_waiting();
    }

    /// Tags a new message and starts its sender's timer. The packet leaves the sender at the time `leaves`.
    /// Returns `false` if it cannot leave, because its connection has closed.
    #[cold]
    pub(super) fn protect(&mut self, packet: &Packet, leaves: TrueTime) -> bool {
        let is_remote = packet.from != packet.to && !self.network.is_internal(packet.from, packet.to);
        let Some(transport) = self.state.transport.as_mut().filter(|_| is_remote) else { return true };
        let policy = transport.policy;
        if let Some(by) = policy.order {
            let pair = (packet.from, packet.to);
            transport.streams.entry(pair).or_default().next = packet.nth + 1;
            if transport.is_closed(pair, packet.nth) {
                self.network.travel_times.remove(&packet.message);
                self.trace.record_fate(packet.fate_at_node(self.state.now, by, fates::CLOSED, Outcome::Lost));
                return false;
            }
        }
        if let Some((_, timeout)) = policy.resend {
            // A message that is meant to arrive twice is still resent only once at a time.
            let times = self.network.travel_times.get(&packet.message);
            let travel_times = times.map(|times| times[..times.len().min(1)].into());
            let (packet, due) = (packet.clone(), leaves + timeout);
            self.state.queue.push(due, Pending::Resend(packet.message));
            let entry = Unacknowledged {
                packet,
                travel_times,
                resends: 0,
                due,
                is_answered: false,
                connection_end: None,
            };
            transport.unacknowledged.push(entry);
        }
        self.record_tag(packet, policy);
        true
    }

    fn record_tag(&mut self, packet: &Packet, policy: Policy) {
        if let Some(by) = policy.tag {
            let entry = packet.fate_at_node(self.state.now, by, fates::TAG, Outcome::Onward);
            self.trace.record_fate(FateEntry {
                size: policy.tag_bytes() as u64,
                unit: FateUnit::Bytes,
                ..entry
            });
        }
    }

    /// Resends a message whose timer expires at the time `at`, or abandons it after the last resend. Returns
    /// `false` if that timer is no longer running.
    #[cold]
    pub(super) fn resend(&mut self, message: MessageId, at: TrueTime) -> bool {
        let now = self.state.now.max(at);
        let Some(transport) = &mut self.state.transport else { return false };
        let policy = transport.policy;
        let index = transport.find(message).filter(|index| transport.unacknowledged[*index].due == at);
        let (Some(index), Some((by, timeout))) = (index, policy.resend) else { return false };
        let entry = &transport.unacknowledged[index];
        let (pair, is_last) = (entry.pair(), entry.resends == MAX_RESENDS);
        if let Some(end) = entry.connection_end
            && !transport.has_received(message)
        {
            self.advance(at);
            self.close_connection(pair, end);
            return true;
        }
        let mut entry = transport.unacknowledged.remove(index);
        let has_sender = entry.connection_end.is_none();
        if policy.order.is_some() && has_sender && is_last && !entry.is_answered {
            self.advance(at);
            self.trace.record_fate(entry.packet.fate_at_node(now, by, fates::TIMED_OUT, Outcome::Onward));
            self.close_connection(pair, GIVEN_UP);
            self.close_connection((pair.1, pair.0), GIVEN_UP);
            return true;
        }
        let copy = (has_sender && !is_last).then(|| {
            (entry.packet.copy, entry.packet.is_resend) = (self.trace.next_copy(message), true);
            (entry.packet.clone(), entry.travel_times.clone())
        });
        if copy.is_some() && !entry.is_answered {
            entry.resends += 1;
            // TCP doubles its timeout after each resend (RFC 6298, section 5.5).
            let doublings = if policy.order.is_some() { entry.resends } else { 0 };
            entry.due = now + Duration(timeout.0 << doublings);
            self.state.queue.push(entry.due, Pending::Resend(message));
            transport.unacknowledged.push(entry);
        }
        self.advance(at);
        self.state.schedule_waiting(pair);
        if let Some((packet, travel_times)) = copy {
            let entry = packet.fate_at_node(now, by, fates::RESENT, Outcome::Copied);
            self.trace.record_fate(FateEntry { size: packet.copy.into(), unit: FateUnit::Copy, ..entry });
            self.record_tag(&packet, policy);
            if let Some(times) = travel_times {
                self.network.travel_times.insert(message, times);
            }
            let (network, mut around) = self.split();
            network.set_out(packet, &mut around);
        }
        true
    }

    /// Closes the connection for the messages between `pair` with sequence numbers below `end`.
    fn close_connection(&mut self, pair: (NodeId, NodeId), end: u32) {
        let Some(transport) = &mut self.state.transport else { return };
        let Some(by) = transport.policy.order else { return };
        let (missing, held_back) = transport.close(pair, end);
        for Unacknowledged { packet, .. } in missing {
            // Each copy's own loss is recorded where it happens.
            self.trace.record_fate(packet.fate_at_node(self.state.now, by, fates::CLOSED, Outcome::Onward));
        }
        for arrival in held_back {
            self.reject(&arrival.delivery, by, fates::CLOSED);
        }
        self.state.schedule_waiting(pair);
    }

    /// Passes a message that has reached a running node through that node's defences. Returns the message if
    /// the program gets it now.
    #[cold]
    pub(super) fn admit(&mut self, delivery: Delivery) -> Option<Delivery> {
        let policy = self.state.transport.as_ref()?.policy;
        let Delivery { message, from, to, .. } = delivery;
        if from == to || self.network.is_internal(from, to) {
            return Some(delivery);
        }
        let spoofed = self.state.spoofed_senders.get(&message).copied();
        let (original, from) = spoofed.map_or((message, from), |it| (it.original, it.as_node));
        if let Some(by) = policy.tag {
            // A sender that lies puts a valid tag on its lie.
            let altered = delivery.flipped.as_ref().filter(|it| !it.is_senders);
            let bytes = altered.map_or(self.trace.payload(message), |it| &it.payload);
            let is_genuine = (self.trace.sender(original), self.trace.receiver(original)) == (from, to)
                && self.trace.payload(original) == bytes;
            if !is_genuine {
                return self.reject(&delivery, by, fates::BAD_TAG);
            }
        }
        // An attacker can write any sequence number, unless a tag covers it.
        if self.is_agent(delivery.from) && !policy.has_counter {
            return Some(delivery);
        }
        let (nth, at) = (self.trace.nth(original), self.state.now);
        let is_closed = self.state.transport.as_ref()?.is_closed((from, to), nth);
        if spoofed.is_none() && !is_closed {
            self.acknowledge(&delivery, policy);
        }
        let arrival = Arrival { delivery, original, pair: (from, to), nth, at };
        let transport = self.state.transport.as_mut()?;
        let is_known = transport.has_received(original);
        let by_counter = policy.tag.filter(|_| policy.has_counter && is_known);
        let is_unwanted = is_closed || transport.is_past(&arrival) || transport.is_waiting(original);
        let by_order = if is_unwanted { policy.order } else { None };
        let (by, why) = match (spoofed.and(policy.tag), by_order.or(by_counter)) {
            (_, None) if transport.must_wait(&arrival) => {
                transport.waiting.push(arrival);
                return None;
            }
            (_, None) => {
                transport.accept(&arrival);
                self.state.schedule_waiting(arrival.pair);
                return Some(arrival.delivery);
            }
            (Some(by), Some(_)) => (by, fates::REPLAY_REJECTED),
            (None, Some(by)) if is_known => (by, fates::DUPLICATE_DISCARDED),
            (None, Some(by)) if is_closed => (by, fates::CLOSED),
            (None, Some(by)) => (by, fates::TOO_LATE),
        };
        // The acknowledgement may have ended the wait for this message.
        self.state.schedule_waiting(arrival.pair);
        self.reject(&arrival.delivery, by, why)
    }

    fn reject(&mut self, delivery: &Delivery, by: &'static str, why: &'static str) -> Option<Delivery> {
        let entry = FateEntry::at_node(delivery.message, delivery.copy, self.state.now, by, why);
        self.trace.record_fate(FateEntry { outcome: Outcome::Lost, ..entry });
        None
    }

    /// Acknowledges a message, if senders resend. A cut or a lossy link may stop the acknowledgement.
    fn acknowledge(&mut self, &Delivery { message, from, to, copy, .. }: &Delivery, policy: Policy) {
        let Some((by, timeout)) = policy.resend else { return };
        let entry = FateEntry::at_node(message, copy, self.state.now, by, fates::ACKNOWLEDGEMENT);
        self.trace.record_fate(entry);
        let cause = Cause { from, to, nth: self.trace.nth(message).into(), copy, hop: 0 };
        let mut draw = Chance::new(self.setup.seed, "transport").draw(fates::ACKNOWLEDGEMENT, cause);
        let may_lose = !self.network.is_exempt(from.max(to));
        if !self.network.passes(to, from, &mut || may_lose && draw.happens(policy.acknowledgement_loss)) {
            return self.trace.record_fate(FateEntry { effect: fates::ACKNOWLEDGEMENT_LOST, ..entry });
        }
        // The timeout is 2.5 times the longest one-way delay, which the acknowledgement is assumed to take.
        if let Some(transport) = &mut self.state.transport {
            transport.acknowledge(message, (from, to), self.state.now + Duration(timeout.0 / 5 * 2));
        }
    }

    /// Delivers the message between `pair` that has waited for earlier ones. Returns `false` if there is none.
    #[cold]
    pub(super) fn deliver_waiting(&mut self, pair: (NodeId, NodeId)) -> bool {
        let Some(transport) = &mut self.state.transport else { return false };
        let Some(index) = transport.next_in_turn(pair) else { return false };
        let arrival = transport.waiting.remove(index);
        transport.accept(&arrival);
        let (Delivery { message, copy, .. }, now) = (&arrival.delivery, self.state.now);
        if let Some(by) = transport.policy.order.filter(|_| now > arrival.at) {
            let entry = FateEntry::at_node(*message, *copy, now, by, fates::WAITS_ITS_TURN);
            self.trace.record_fate(FateEntry {
                size: now.since(arrival.at).0,
                unit: FateUnit::Nanos,
                ..entry
            });
        }
        self.state.schedule_waiting(pair);
        self.deliver_message(arrival.delivery);
        true
    }

    /// Clears the transport state of a node that has crashed.
    pub(super) fn forget_connections(&mut self, node: NodeId) {
        let Some(transport) = self.state.transport.as_mut().filter(|_| self.network.has(node)) else {
            return;
        };
        let incoming = transport.streams.iter().filter(|(pair, _)| pair.1 == node);
        let incoming = Vec::from_iter(incoming.map(|(pair, stream)| (*pair, stream.next)));
        for lost in transport.crash(node) {
            self.reject(&lost.delivery, "crash", "node down");
        }
        for (pair, end) in incoming {
            self.close_connection(pair, end);
        }
        self.state.restart_timers(|it| it.packet.from == node);
        self.state.schedule_all_waiting();
    }

    /// Opens new connections between a node that has restarted and the other nodes.
    pub(super) fn reconnect(&mut self, node: NodeId) {
        let Some(transport) = &mut self.state.transport else { return };
        for (&(from, to), stream) in &mut transport.streams {
            if (from == node || to == node) && stream.open_from == GIVEN_UP {
                stream.open_from = stream.next;
            }
        }
        // Resends that went unanswered while the node was down must not close its new connections.
        self.state.restart_timers(|it| it.packet.to == node);
    }
}

impl State {
    /// Undoes the doubling of the timeouts of the chosen messages, and gives them all their resends again.
    fn restart_timers(&mut self, is_chosen: impl Fn(&Unacknowledged) -> bool) {
        let Some(transport) = &mut self.transport else { return };
        let (Some(_), Some((_, timeout))) = (transport.policy.order, transport.policy.resend) else { return };
        for entry in transport.unacknowledged.iter_mut().filter(|it| is_chosen(it)) {
            entry.resends = 0;
            if entry.due > self.now + timeout {
                entry.due = self.now + timeout;
                self.queue.push(entry.due, Pending::Resend(entry.packet.message));
            }
        }
    }

    /// Schedules the delivery of the next message between `pair`, if its turn has come. Each delivery needs a
    /// queue entry of its own, because a step of the engine runs only one handler.
    fn schedule_waiting(&mut self, pair: (NodeId, NodeId)) {
        if self.transport.as_ref().is_some_and(|transport| transport.next_in_turn(pair).is_some()) {
            self.queue.push(self.now, Pending::InTurn(pair.0, pair.1));
        }
    }

    fn schedule_all_waiting(&mut self) {
        let Some(transport) = &self.transport else { return };
        for arrival in transport.waiting.iter().filter(|it| !transport.must_wait(it)) {
            self.queue.push(self.now, Pending::InTurn(arrival.pair.0, arrival.pair.1));
        }
    }
}
