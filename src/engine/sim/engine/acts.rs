//! Validates and applies acts: interventions by the user, the script or a fault.

use lightcone_words::{say, translated};

use super::super::network::{Barrier, BarrierScope};
use super::super::node::{Input, Node, NodeStatus, TurnInput};
use super::super::packet::{FateEntry, FateUnit, Outcome, Packet};
use super::super::program::Order;
use super::super::tape::{Act, MessageRef};
use super::super::trace::{EventKind, NewEvent, Span, SpanKind};
use super::super::word::Word;
use super::{Engine, ForcedTurn, Pending};
use crate::base::{Duration, NodeId, TrueTime};

/// The maximum delay that a user can apply: 50 days. This is far longer than any scene and far from overflow.
/// Exported times stay within 2^53 ns, which is about twice as long.
pub(super) const MAX_DELAY: Duration = Duration::secs(50 * 24 * 60 * 60);

/// The maximum length in bytes of the name in an `Act::Order`, an external command to a node. It is limited
/// because the name may come from a shared URL and appears in labels.
const MAX_ORDER: usize = 40;

impl Engine {
    /// Checks that the user can apply `act` now.
    ///
    /// # Errors
    /// If the act is impossible or forbidden, returns a message that says what is wrong and how to correct
    /// it.
    pub fn check(&self, act: &Act) -> Result<(), String> {
        if self.is_record {
            return Err(translated!("refused.recorded").to_owned());
        }
        self.check_possible(act)?;
        match self.forbidden(act) {
            None => Ok(()),
            Some(why) => Err(why),
        }
    }

    /// Checks that `act` is possible in the current state, regardless of who applies it.
    fn check_possible(&self, act: &Act) -> Result<(), String> {
        self.check_processes(act)?;
        match act {
            Act::Assume { fault, .. } | Act::Only { fault, .. } => self.find_fault(fault).map(|_| ()),
            Act::Turn { fault, dial, value } => {
                let slot = self.find_fault(fault)?;
                let dials = self.setup.faults[slot].entry.dials;
                let found = dials.iter().find(|d| d.id == dial).ok_or_else(|| {
                    let names: Vec<&str> = dials.iter().map(|d| d.id).collect();
                    say!("refused.no-dial", fault, dial = format_args!("{dial:?}"), dials = names.join(", "))
                })?;
                found.parse(fault, &value.to_string()).map(|_| ()).map_err(|bad| bad.0)
            }
            Act::Deliver(name) | Act::Drop(name) | Act::Duplicate(name) | Act::Choose(name) => {
                self.find(*name)
            }
            Act::Delay(name, by) if *by > MAX_DELAY => {
                Err(say!("refused.delay", name, by, delay_most = MAX_DELAY))
            }
            Act::Delay(name, _) => self.find(*name),
            Act::Order { node, .. } | Act::Timeout(node) if self.node(*node)?.status == NodeStatus::Down => {
                Err(say!("refused.restart-first", node = self.name(*node)))
            }
            Act::Order { what, .. } if what.is_empty() || what.len() > MAX_ORDER => {
                Err(say!("refused.order", length = what.len(), most = MAX_ORDER))
            }
            Act::ChooseTimer(node) | Act::Timeout(node) => match self.node(*node)?.timers.is_empty() {
                true => Err(say!("refused.no-timer", node = self.name(*node))),
                false => Ok(()),
            },
            Act::Plan(planned) => self.check_plan(planned),
            Act::Wait(_) | Act::Idle(_) | Act::ByHand | Act::Order { .. } | Act::End => Ok(()),
            Act::ChooseScript => match self.next_of_script() {
                None => Err(translated!("refused.script").to_owned()),
                Some(_) => Ok(()),
            },
            Act::Crash(node) | Act::CrashAfter(node, _) => match self.node(*node)?.status {
                NodeStatus::Down => Err(say!("refused.down", node = self.name(*node))),
                NodeStatus::Up | NodeStatus::Paused => Ok(()),
            },
            Act::Restart(node) | Act::Wipe(node) => {
                self.expect(*node, NodeStatus::Down, translated!("refused.not-down"))
            }
            Act::Pause(node) => self.expect(*node, NodeStatus::Up, translated!("refused.not-running")),
            Act::Resume(node) => self.expect(*node, NodeStatus::Paused, translated!("refused.not-paused")),
            Act::SetClock(node, reading) if reading.0.unsigned_abs() > MAX_DELAY.0 => {
                let name = self.name(*node);
                Err(say!("refused.clock", name, reading = reading.0, delay_most = MAX_DELAY))
            }
            Act::SetClock(node, _) => self.node(*node).map(|_| ()),
            Act::SetSpeed(node, cost) if *cost > MAX_DELAY => {
                Err(say!("refused.speed", node = self.name(*node), cost, delay_most = MAX_DELAY))
            }
            Act::SetSpeed(node, _) => self.node(*node).map(|_| ()),
            Act::Cut { from, to, .. } => self.check_link(*from, *to).map(|_| ()),
            Act::Heal { from, to } => self.barrier(&BarrierScope::Link(*from, *to)).map(|_| ()),
            Act::Partition { group, .. } => self.check_group(group),
            Act::Join { group } => self.barrier(&self.side(group)).map(|_| ()),
        }
    }

    /// Validates and applies `act`. `by` names its originator: `"hand"` (the user), `"script"` or a fault's
    /// ID.
    pub(super) fn execute(&mut self, act: &Act, by: &'static str) -> Result<(), String> {
        if by == "hand" {
            self.check(act)?;
        } else {
            self.check_possible(act)?;
        }
        match act {
            Act::Assume { fault, held } => {
                let slot = self.find_fault(fault)?;
                if *held { self.disable_fault(slot) } else { self.enable_fault(slot) }
            }
            Act::Turn { fault, dial, value } => {
                let slot = self.find_fault(fault)?;
                let dials = self.setup.faults[slot].entry.dials;
                if let Some(index) = dials.iter().position(|d| d.id == dial) {
                    self.state.faults[slot].dials[index] = *value;
                    let dials = self.state.faults[slot].dials.clone();
                    self.with_rule(slot, |rule, world, acts| rule.retune(&dials, world, acts));
                    self.update_defences();
                }
            }
            Act::Deliver(name) => self.deliver(*name, by),
            Act::Drop(name) => self.drop_packet(*name, by),
            Act::Duplicate(name) => self.duplicate(*name, by),
            Act::Delay(name, delay) => self.delay(*name, *delay, by),
            Act::Choose(name) => {
                let packet = self.pick_up(*name);
                self.state.front = packet.map(ForcedTurn::Packet);
            }
            Act::ChooseTimer(node) => self.select_next_turn(ForcedTurn::Timer(*node)),
            Act::ChooseScript => self.select_next_turn(ForcedTurn::Script),
            Act::End => self.select_next_turn(ForcedTurn::End),
            Act::Crash(node) => self.crash(*node),
            Act::CrashAfter(node, commands) => self.state.nodes[node.index()].crash_after = Some(*commands),
            Act::Restart(node) | Act::Wipe(node) => self.restart(*node, act, by),
            Act::Pause(node) => self.for_process(*node, Self::pause),
            Act::Resume(node) => self.for_process(*node, Self::resume),
            Act::SetClock(node, reading) => {
                let now = self.state.now;
                self.state.nodes[node.index()].clock.set_wall(now, *reading);
                self.clock_changed(*node);
            }
            Act::SetSpeed(node, cost) => self.state.nodes[node.index()].cost = *cost,
            Act::Cut { from, to, one_way } => {
                self.add_barrier(BarrierScope::Link(*from, *to), *one_way, SpanKind::Cut, by);
            }
            Act::Heal { from, to } => self.remove_barrier(&BarrierScope::Link(*from, *to), act, by),
            Act::Partition { group, one_way } => {
                self.add_barrier(self.side(group), *one_way, SpanKind::Partition, by);
            }
            Act::Join { group } => self.remove_barrier(&self.side(group), act, by),
            Act::Wait(until) => {
                let soonest = self.next_at().unwrap_or(*until).min(self.state.horizon);
                self.advance(soonest.min(*until));
            }
            Act::ByHand => {}
            Act::Idle(at) => {
                self.state.queue.push(self.state.now.max(*at), Pending::Idle);
            }
            Act::Order { node, what, number } => {
                let order = Order { what: what.clone().into(), number: *number };
                let index = (by == "hand").then_some(self.state.actions as u32);
                self.state.forced.push((*node, Input::Asked(order, index)));
            }
            Act::Timeout(id) => {
                let node = &mut self.state.nodes[id.index()];
                if let Some(index) = node.earliest_timer() {
                    let timer = node.timers.remove(index);
                    self.state.forced.push((*id, Input::Timer(timer.id, timer.command)));
                }
            }
            Act::Plan(planned) => self.plan(planned),
            Act::Only { fault, packets, deeds: actions } => {
                let slot = self.find_fault(fault)?;
                self.restrict_fault(slot, packets, actions);
            }
        }
        Ok(())
    }

    fn event(&mut self, kind: EventKind, node: NodeId, word: &'static str) {
        let (at, word) = (self.state.now, &Word::new(word));
        self.trace.event(NewEvent { kind, node, at, message: None, word, number: None });
    }

    /// Records a step of a node's wall clock. The event shows the reading after the step.
    pub(super) fn clock_changed(&mut self, node: NodeId) {
        let clock = self.state.nodes[node.index()].clock;
        self.trace.clock_changes(node, clock);
        self.event(EventKind::ClockStep, node, "clock set");
    }

    pub(super) fn crash(&mut self, id: NodeId) {
        self.for_process(id, Self::stop);
    }

    fn stop(&mut self, id: NodeId) {
        if self.state.nodes[id.index()].status == NodeStatus::Down {
            return;
        }
        self.state.forced.retain(|(node, _)| *node != id);
        self.end_span_of(id);
        self.event(EventKind::Crash, id, "crash");
        let now = self.state.now;
        self.trace.end_notes_of(id, now);
        let span = self.begin_span(SpanKind::Outage, vec![id], false);
        let node = &mut self.state.nodes[id.index()];
        node.program = None;
        node.timers.clear();
        node.status = NodeStatus::Down;
        node.crash_after = None;
        node.busy_until = now;
        node.span = Some((span, now));
        let inbox = std::mem::take(&mut node.inbox);
        node.is_first_served = false;
        let (network, mut around) = self.split();
        network.forget_parts(id, &mut around);
        self.forget_connections(id);
        for input in inbox {
            self.input_is_lost(id, &input);
        }
        self.monitor(id);
    }

    fn restart(&mut self, id: NodeId, act: &Act, by: &'static str) {
        if by != "hand" && self.is_stopped(id) {
            return;
        }
        let node: &Node = &self.state.nodes[id.index()];
        if let Some((_, since)) = node.span
            && self.defer_if_too_soon(since, act, by)
        {
            return;
        }
        if matches!(act, Act::Wipe(_)) {
            self.for_process(id, Self::start_without_disk);
        } else {
            self.for_process(id, Self::start_with_disk);
        }
    }

    fn start_with_disk(&mut self, id: NodeId) {
        self.start_again(id, "restart");
    }

    fn start_without_disk(&mut self, id: NodeId) {
        self.state.nodes[id.index()].disk.clear();
        self.start_again(id, super::super::RESTART_WITHOUT_DISK);
    }

    fn start_again(&mut self, id: NodeId, label: &'static str) {
        // A call within a process does not outlive the process.
        let is_call = |it: &Packet| it.to == id && self.network.is_internal(it.from, id);
        let calls = self.network.packets().filter(|it| is_call(it));
        for name in Vec::from_iter(calls.map(|it| self.trace.message_ref(it.message, it.copy))) {
            if let Some(packet) = self.pick_up(name) {
                self.trace.record_fate(packet.fate_entry(
                    self.state.now,
                    "crash",
                    "node down",
                    Outcome::Lost,
                ));
            }
        }
        self.end_span_of(id);
        let program = (self.setup.spawn)(id);
        let node = &mut self.state.nodes[id.index()];
        node.program = Some(program);
        node.status = NodeStatus::Up;
        self.event(EventKind::Restart, id, label);
        self.reconnect(id);
        self.run_program(id, &TurnInput::Start);
    }

    fn pause(&mut self, id: NodeId) {
        self.event(EventKind::Pause, id, "pause");
        let now = self.state.now;
        let span = self.begin_span(SpanKind::Pause, vec![id], false);
        let node = &mut self.state.nodes[id.index()];
        node.status = NodeStatus::Paused;
        node.span = Some((span, now));
    }

    fn resume(&mut self, id: NodeId) {
        self.end_span_of(id);
        self.state.nodes[id.index()].status = NodeStatus::Up;
        self.event(EventKind::Resume, id, "resume");
        self.return_to_inbox(id);
    }

    pub(super) fn begin_span(
        &mut self,
        kind: SpanKind,
        nodes: Vec<NodeId>,
        one_way: bool,
    ) -> crate::base::SpanId {
        self.trace.begin_span(Span { kind, from: self.state.now, to: None, nodes, one_way })
    }

    fn end_span_of(&mut self, id: NodeId) {
        if let Some((span, _)) = self.state.nodes[id.index()].span.take() {
            self.trace.end_span(span, self.state.now);
        }
    }

    fn add_barrier(&mut self, what: BarrierScope, one_way: bool, kind: SpanKind, by: &'static str) {
        // Each originator gets its own barrier, which remains when another's is removed.
        if self.network.barriers.iter().any(|barrier| barrier.what == what && barrier.by == by) {
            return;
        }
        let nodes = match &what {
            BarrierScope::Link(from, to) => vec![*from, *to],
            BarrierScope::Group(group) => group.clone(),
        };
        let span = self.begin_span(kind, nodes, one_way);
        let since = self.state.now;
        self.network.barriers.push(Barrier { what, one_way, span, since, by });
    }

    /// Removes a link cut or partition (a barrier) that matches `what`. If `by` names a fault, only a barrier
    /// created by that fault is removed. Otherwise the first match is removed.
    fn remove_barrier(&mut self, what: &BarrierScope, act: &Act, by: &'static str) {
        let is_fault = self.slot(by).is_some();
        let stands = |barrier: &Barrier| barrier.what == *what && (!is_fault || barrier.by == by);
        let Some(index) = self.network.barriers.iter().position(stands) else { return };
        let since = self.network.barriers[index].since;
        if self.defer_if_too_soon(since, act, by) {
            return;
        }
        let barrier = self.network.barriers.remove(index);
        self.trace.end_span(barrier.span, self.state.now);
    }

    /// Returns whether a repair is still waiting for its fault to last the minimum duration.
    #[doc(hidden)]
    pub fn has_postponed_act(&self) -> bool {
        self.state.queue.iter().any(|(.., pending)| matches!(pending, Pending::Later(_)))
    }

    /// Postpones `act` until the outage, cut or partition that began at `since` has lasted its minimum
    /// duration. Returns `false`, and does nothing, if it has already lasted that long.
    fn defer_if_too_soon(&mut self, since: TrueTime, act: &Act, by: &'static str) -> bool {
        let until = since + self.setup.stay_least;
        let is_early = until > self.state.now;
        if is_early {
            self.state.deferred_acts.push((act.clone(), by));
            self.state.queue.push(until, Pending::Later(self.state.deferred_acts.len() as u32 - 1));
        }
        is_early
    }

    /// Removes a packet from the network and returns it, even if it was already selected for the next turn.
    fn pick_up(&mut self, name: MessageRef) -> Option<Box<Packet>> {
        if let Some(ForcedTurn::Packet(packet)) = &self.state.front
            && packet.is_named(name)
        {
            return match self.state.front.take() {
                Some(ForcedTurn::Packet(packet)) => Some(packet),
                Some(ForcedTurn::Timer(_) | ForcedTurn::Script | ForcedTurn::End) | None => None,
            };
        }
        self.put_back();
        let place = self.network.find(name)?;
        let seq = self.network.at_mut(place)?.seq;
        let mut packet = self.network.take(place, seq)?;
        if packet.held.take().is_some() {
            // The user takes the packet from the fault that held it, so it continues as if it had never been
            // held.
            packet.at = self.state.now + Duration::MICROSECOND;
            packet.hops += 1;
        }
        Some(Box::new(packet))
    }

    /// Cancels the user's choice of what happens next. If the user had chosen a packet, it goes back into the
    /// network.
    fn put_back(&mut self) {
        match self.state.front.take() {
            Some(ForcedTurn::Packet(packet)) => self.launch(*packet),
            Some(ForcedTurn::Timer(_) | ForcedTurn::Script | ForcedTurn::End) | None => {}
        }
    }

    fn launch(&mut self, packet: Packet) {
        let (network, mut around) = self.split();
        network.launch(packet, &mut around);
    }

    fn select_next_turn(&mut self, front: ForcedTurn) {
        self.put_back();
        self.state.front = Some(front);
    }

    fn deliver(&mut self, name: MessageRef, by: &'static str) {
        let Some(mut packet) = self.pick_up(name) else { return };
        let now = self.state.now;
        let early = packet.at.since(now);
        let entry = packet.fate_entry(now, by, "delivered early", Outcome::Onward);
        self.trace.record_fate(FateEntry { size: early.0, unit: FateUnit::Nanos, ..entry });
        packet.at = now;
        packet.next = packet.to;
        self.state.front = Some(ForcedTurn::Packet(packet));
    }

    fn drop_packet(&mut self, name: MessageRef, by: &'static str) {
        if let Some(packet) = self.pick_up(name) {
            self.trace.record_fate(packet.fate_entry(self.state.now, by, "dropped", Outcome::Lost));
        }
    }

    fn duplicate(&mut self, name: MessageRef, by: &'static str) {
        let Some(packet) = self.pick_up(name) else { return };
        let mut copy = (*packet).clone();
        copy.copy = self.trace.next_copy(copy.message);
        let entry = copy.fate_entry(self.state.now, by, "copy", Outcome::Copied);
        self.trace.record_fate(FateEntry { size: copy.copy.into(), unit: FateUnit::Copy, ..entry });
        self.launch(*packet);
        self.launch(copy);
    }

    fn delay(&mut self, name: MessageRef, by: Duration, who: &'static str) {
        let Some(mut packet) = self.pick_up(name) else { return };
        let entry = packet.fate_entry(self.state.now, who, "held back", Outcome::Onward);
        self.trace.record_fate(FateEntry { size: by.0, unit: FateUnit::Nanos, ..entry });
        packet.at = packet.at.max(self.state.now) + by;
        let until = packet.at;
        self.launch(*packet);
        if self.setup.script.delays_keep_order {
            self.hold_up_behind(name, until);
        }
    }

    /// Delays the later messages between the ends of `name` that would arrive before it, at the time `until`.
    fn hold_up_behind(&mut self, name: MessageRef, until: TrueTime) {
        for other in self.in_flight() {
            let is_behind =
                (other.name.from, other.name.to) == (name.from, name.to) && other.name.nth > name.nth;
            let is_early = other.held_by.is_none() && self.state.now + other.remaining <= until;
            if is_behind
                && is_early
                && let Some(packet) = self.pick_up(other.name)
            {
                let entry = packet.fate_entry(self.state.now, "network", "kept in order", Outcome::Onward);
                self.trace.record_fate(FateEntry {
                    size: until.since(packet.at).0,
                    unit: FateUnit::Nanos,
                    ..entry
                });
                self.launch(Packet { at: until, ..*packet });
            }
        }
    }

    fn find_fault(&self, id: &str) -> Result<usize, String> {
        self.slot(id).ok_or_else(|| {
            let ids: Vec<&str> = self.setup.faults.iter().map(|fault| fault.entry.id).collect();
            say!("refused.no-fault", id = format_args!("{id:?}"), ids = ids.join(", "))
        })
    }

    fn find(&self, name: MessageRef) -> Result<(), String> {
        self.node(name.from)?;
        self.node(name.to)?;
        let is_front = matches!(&self.state.front, Some(ForcedTurn::Packet(packet)) if packet.is_named(name));
        if is_front || self.network.find(name).is_some() {
            return Ok(());
        }
        let (from, to) = (self.name(name.from), self.name(name.to));
        let copy = if name.copy > 0 { say!("refused.copy", copy = name.copy) } else { String::new() };
        Err(say!("refused.not-in-flight", nth = name.nth + 1, from, to, copy))
    }

    fn node(&self, id: NodeId) -> Result<&Node, String> {
        self.state
            .nodes
            .get(id.index())
            .ok_or_else(|| say!("refused.no-node", id, last = self.state.nodes.len() - 1))
    }

    pub(super) fn name(&self, id: NodeId) -> &str {
        self.setup.nodes.get(id.index()).map_or("?", |spec| spec.name.as_str())
    }

    fn expect(&self, id: NodeId, status: NodeStatus, otherwise: &str) -> Result<(), String> {
        if self.node(id)?.status == status { Ok(()) } else { Err(format!("{} {otherwise}.", self.name(id))) }
    }

    pub(super) fn check_link(&self, from: NodeId, to: NodeId) -> Result<(), String> {
        self.node(from)?;
        self.node(to)?;
        let topology = &self.network.topology;
        match topology.link_between(from, to).or_else(|| topology.link_between(to, from)) {
            Some(_) => Ok(()),
            None => Err(say!("refused.no-link", from = self.name(from), to = self.name(to))),
        }
    }

    fn barrier(&self, what: &BarrierScope) -> Result<usize, String> {
        let barriers = &self.network.barriers;
        barriers.iter().position(|barrier| barrier.what == *what).ok_or_else(|| match what {
            BarrierScope::Link(from, to) => {
                say!("refused.not-cut", from = self.name(*from), to = self.name(*to))
            }
            BarrierScope::Group(group) => {
                let names: Vec<&str> = group.iter().map(|node| self.name(*node)).collect();
                say!("refused.no-partition", nodes = names.join(", "))
            }
        })
    }

    pub(super) fn check_group(&self, group: &[NodeId]) -> Result<(), String> {
        group.iter().try_for_each(|&node| self.node(node).map(|_| ()))?;
        let is_ascending = group.windows(2).all(|pair| pair[0] < pair[1]);
        if group.is_empty() || self.whole_processes(group).len() >= self.state.nodes.len() {
            return Err(translated!("refused.empty-side").to_owned());
        }
        if is_ascending { Ok(()) } else { Err(translated!("refused.group").to_owned()) }
    }
}
