//! The engine's main loop: takes the next entry from the queue, passes it to a node, and executes the node's
//! commands.

use lightcone_words::{say, translated};

use super::super::network::Delivery;
use super::super::node::{Input, NodeStatus, TurnInput};
use super::super::packet::{FateEntry, FateUnit, Outcome, Packet};
use super::super::program::Incoming;
use super::super::script::ScriptStep;
use super::super::trace::{EventKind, LogLine, NewEvent};
use super::super::{Work, WorkKind};
use super::{Ended, Engine, ForcedTurn, Pending, Turn};
use crate::base::{Duration, MessageId, NodeId, TrueTime};

/// The number of turns between checks of the trace's memory use.
const MEASURE_EVERY: u64 = 4_096;

impl Engine {
    pub(super) fn turn(&mut self) -> Result<Turn, Ended> {
        match &self.state.ended {
            None => {}
            Some(limit @ Ended::Limit(_)) => return Err(limit.clone()),
            Some(_) => self.state.ended = None,
        }
        #[cfg(count_steps)]
        crate::sim::step_count::add();
        let before = self.turns();
        let chosen = match self.state.front {
            Some(ForcedTurn::Timer(node)) => Some(ForcedTurn::Timer(node)),
            Some(ForcedTurn::End) => Some(ForcedTurn::End),
            Some(ForcedTurn::Packet(_) | ForcedTurn::Script) | None => None,
        };
        let mut has_happened = false;
        while self.turns() == before {
            match self.next() {
                Ok(is_stale) => has_happened |= !is_stale,
                // Packets moved or links changed after the last turn, without any node running. Count that as
                // a turn, so that a position identifies the state even at the end of the run.
                Err(ended) if has_happened => {
                    self.state.ended = Some(ended).filter(|ended| matches!(ended, Ended::Limit(_)));
                    self.begin_turn();
                }
                Err(ended) => {
                    // The tape does not record this failed attempt, so it must not change the state. Restore
                    // the selection: a node without a timer may get one before the next attempt.
                    self.state.front = chosen;
                    self.state.ended = Some(ended.clone());
                    return Err(ended);
                }
            }
        }
        Ok(Turn { number: self.turns(), at: self.state.now })
    }

    /// Processes the next pending item, which may or may not run a node's handler. Returns `true` if nothing
    /// happened because the item was stale, such as a cancelled timer.
    fn next(&mut self) -> Result<bool, Ended> {
        if let Some((_, halt)) = &self.state.halt {
            return Err(Ended::Halted(halt.sentence.clone()));
        }
        if !self.state.forced.is_empty() {
            let (node, input) = self.state.forced.remove(0);
            self.deliver_input(node, input);
            return Ok(false);
        }
        if let Some(front) = self.state.front.take() {
            return self.bring_forward(front);
        }
        match self.state.queue.next_at() {
            None => return self.come_to_end(Ended::Idle),
            Some(at) if at > self.state.horizon => return self.come_to_end(Ended::Horizon),
            Some(_) => {}
        }
        if let Some(sentence) = self.limit_reached() {
            return Err(Ended::Limit(sentence));
        }
        let Some((at, seq, pending)) = self.state.queue.pop() else { return Err(Ended::Idle) };
        match pending {
            Pending::Packet(index) => {
                let Some(packet) = self.network.take(index, seq) else { return Ok(true) };
                self.advance(at);
                self.packet_arrives(packet);
            }
            Pending::Timer(node) => {
                let timers = &self.state.nodes[node.index()].timers;
                let Some(index) = timers.iter().position(|timer| timer.seq == seq) else { return Ok(true) };
                self.advance(at);
                self.timer_runs_out(node, index);
            }
            Pending::Script(index) if self.state.script_ahead.contains(&index) => return Ok(true),
            Pending::Script(index) => {
                self.advance(at);
                self.script_step(index);
            }
            Pending::Inbox(node) => {
                self.advance(at);
                self.process_inbox(node);
            }
            Pending::Fault(slot, times, token) => {
                if self.state.faults[usize::from(slot)].generation != times {
                    return Ok(true);
                }
                self.advance(at);
                self.with_rule(slot.into(), |rule, world, acts| rule.wake(token, world, acts));
            }
            Pending::Agent(node) => {
                self.advance(at);
                self.deliver_to_agent(node, seq);
            }
            Pending::Plan(index) => {
                self.advance(at);
                self.plan_is_due(index as usize);
            }
            Pending::Idle => {
                self.advance(at);
                self.begin_turn();
            }
            Pending::Later(index) => {
                self.advance(at);
                let (act, by) = self.state.deferred_acts[index as usize].clone();
                // Ignore errors: the user may have made the same repair in the meantime.
                let _ = self.execute(&act, by);
            }
            Pending::Incomplete(message, whole) => {
                if self.network.reassembly.get(&(message, whole)).is_none_or(|pile| pile.due != at) {
                    return Ok(true);
                }
                self.advance(at);
                let (network, mut around) = self.split();
                network.give_up((message, whole), &mut around);
            }
            Pending::Resend(message) => return Ok(!self.resend(message, at)),
            // This entry was scheduled for the current instant, so no time passes.
            Pending::InTurn(from, to) => return Ok(!self.deliver_waiting((from, to))),
        }
        Ok(false)
    }

    /// Processes the item that the user chose to happen next, ahead of the event queue. Returns `true` if
    /// nothing happened because the item no longer exists.
    fn bring_forward(&mut self, front: ForcedTurn) -> Result<bool, Ended> {
        match front {
            ForcedTurn::End => return self.come_to_end(Ended::Horizon),
            ForcedTurn::Packet(packet) => self.rush(*packet),
            ForcedTurn::Script => {
                let Some((at, index)) = self.next_of_script() else { return Ok(true) };
                self.advance(at);
                self.state.script_ahead.push(index);
                self.script_step(index);
            }
            ForcedTurn::Timer(node) => {
                let node_state = &self.state.nodes[node.index()];
                let Some(index) = node_state.earliest_timer() else { return Ok(true) };
                self.advance(node_state.timers[index].at);
                self.timer_runs_out(node, index);
            }
        }
        Ok(false)
    }

    /// Returns an error message if the run has reached a resource limit.
    #[inline]
    fn limit_reached(&self) -> Option<String> {
        let limits = &self.setup.limits;
        let is_measured = self.turns().is_multiple_of(MEASURE_EVERY);
        if self.trace.len() < limits.events && self.state.turns_at_once < limits.turns_at_once && !is_measured
        {
            return None;
        }
        self.name_limit()
    }

    #[cold]
    fn name_limit(&self) -> Option<String> {
        let limits = &self.setup.limits;
        let what = if self.trace.len() >= limits.events {
            say!("ended.events", events = limits.events)
        } else if self.state.turns_at_once >= limits.turns_at_once {
            say!("ended.turns", turns = limits.turns_at_once, time = self.state.now)
        } else if self.turns() >= self.trace.kept_turns() && self.trace.memory() > limits.memory {
            // Not checked during replay: the trace then also holds later turns, and the run has passed this
            // point before.
            say!("ended.memory", size = limits.memory >> 20)
        } else {
            return None;
        };
        let way_out = translated!("ended.way-out");
        Some(say!("ended.limit", what, way_out))
    }

    /// Advances simulated time to `at`, unless that is in the past. Time never goes backward, so if the user
    /// has made a later event happen first, the earlier ones happen late.
    pub(super) fn advance(&mut self, at: TrueTime) {
        if at > self.state.now {
            self.state.now = at;
            self.state.turns_at_once = 0;
            self.trace.advance(at);
        }
    }

    #[inline]
    pub(super) fn begin_turn(&mut self) {
        self.state.turns_at_once += 1;
        self.trace.begin_turn(self.state.now);
    }

    /// Returns the time and index of the script's next step, if any.
    pub(super) fn next_of_script(&self) -> Option<(TrueTime, u32)> {
        let steps = self.state.queue.iter().filter_map(|(at, _, pending)| match pending {
            Pending::Script(place) if !self.state.script_ahead.contains(place) => Some((at, *place)),
            _ => None,
        });
        steps.min()
    }

    fn script_step(&mut self, index: u32) {
        let setup = std::sync::Arc::clone(&self.setup);
        let step = &setup.script.steps[index as usize];
        match &step.1 {
            ScriptStep::Order(node, _) => self.deliver_input(*node, Input::Order(index)),
            ScriptStep::Act(act) => {
                self.begin_turn();
                // Ignore errors: the script may try to heal a link that the user has already healed.
                let _ = self.execute(act, "script");
                for (_, extra) in setup.script.extra_acts.iter().filter(|(owner, _)| owner == step) {
                    let _ = self.execute(extra, "script");
                }
            }
        }
    }

    /// Fires the node's timer with the given index.
    fn timer_runs_out(&mut self, node: NodeId, index: usize) {
        let timer = self.state.nodes[node.index()].timers.remove(index);
        self.deliver_input(node, Input::Timer(timer.id, timer.command));
    }

    /// Sends a packet into the network as soon as its sender's processor is free.
    pub(super) fn set_out(&mut self, packet: Packet) {
        let (now, from) = (self.state.now, packet.from);
        let mut at = self.state.nodes[from.index()].busy_until;
        if !self.state.slow.is_empty() || at > now {
            let (bytes, codec) = (self.trace.payload(packet.message).len(), self.trace.codec(packet.message));
            self.record_processor_wait(from, packet.message, 0, now);
            let work = Work { node: from, kind: WorkKind::Send, bytes, codec };
            let cost = self.service_by_faults(&work, Some((packet.message, 0)));
            if cost > Duration::ZERO {
                at = at.max(now) + cost;
                self.state.nodes[from.index()].busy_until = at;
            }
        }
        if self.state.transport.is_some() && !self.protect(&packet, at.max(now)) {
            return;
        }
        let (network, mut around) = self.split();
        if at <= now {
            return network.set_out(packet, &mut around);
        }
        // Until then, the packet waits at its sender, on no link. A message to the sender itself uses no
        // link, but must still take time.
        let at = if from == packet.to { at + Duration::MICROSECOND } else { at };
        network.launch(Packet { at, ..packet }, &mut around);
    }

    /// Handles a packet's arrival at the next node, and delivers the message if it is complete and at its
    /// destination.
    #[inline]
    fn packet_arrives(&mut self, packet: Packet) {
        let is_down = self.state.nodes[packet.to.index()].status == NodeStatus::Down;
        let (network, mut around) = self.split();
        let Some(delivery) = network.arrive(packet, is_down, &mut around) else { return };
        if self.state.transport.is_none() || is_down {
            self.deliver_message(delivery);
        } else if let Some(delivery) = self.admit(delivery) {
            self.deliver_message(delivery);
        }
    }

    #[inline]
    pub(super) fn deliver_message(&mut self, Delivery { message, from, to, copy, flipped }: Delivery) {
        let (from, at) = (self.apparent_sender(message, from), self.state.now);
        self.deliver_input(to, Input::Message { message, from, copy, at, flipped });
    }

    /// Moves a packet that the user selected along its whole route, advancing time at each hop.
    fn rush(&mut self, mut packet: Packet) {
        let name = (packet.message, packet.copy);
        loop {
            self.advance(packet.at);
            let is_there = packet.next == packet.to;
            self.packet_arrives(packet);
            // Stop if the packet has arrived, was lost on this hop or is being held.
            let is_it = |p: &Packet| (p.message, p.copy) == name && p.held.is_none();
            let network = &mut self.network;
            let under_way = network.packets_with_slots().find(|(_, p)| !is_there && is_it(p));
            let Some((place, seq)) = under_way.map(|(place, p)| (place, p.seq)) else { return };
            let Some(next) = network.take(place, seq) else { return };
            packet = next;
        }
    }

    /// Delivers an input to a node. The input is queued if the node is paused or busy, lost if it is down,
    /// and otherwise handled immediately.
    #[inline]
    pub(super) fn deliver_input(&mut self, id: NodeId, input: Input) {
        let node = &mut self.state.nodes[id.index()];
        match node.status {
            NodeStatus::Down => return self.input_is_lost(id, &input),
            NodeStatus::Paused => return node.inbox.push_back(input),
            NodeStatus::Up if !node.inbox.is_empty() => return node.inbox.push_back(input),
            NodeStatus::Up => {}
        }
        let cost = self.service(id, &input);
        let now = self.state.now;
        let node = &mut self.state.nodes[id.index()];
        if cost == Duration::ZERO && node.busy_until <= now {
            return self.handle_input(id, input);
        }
        node.inbox.push_back(input);
        node.is_first_served = true;
        self.wake_after(id, cost);
    }

    /// Schedules the processing of the first input in a node's inbox, for example after a pause. An input's
    /// processing time is charged only once.
    pub(super) fn return_to_inbox(&mut self, id: NodeId) {
        let node = &self.state.nodes[id.index()];
        let is_first_served = node.is_first_served;
        if let Some(first) = node.inbox.front().cloned() {
            let cost = if is_first_served { Duration::ZERO } else { self.service(id, &first) };
            self.state.nodes[id.index()].is_first_served = true;
            self.wake_after(id, cost);
        }
    }

    /// Schedules a node to read its inbox, once its processor is free and the processing time `cost` has
    /// passed. Does nothing if a read is already scheduled.
    pub(super) fn wake_after(&mut self, id: NodeId, cost: Duration) {
        let node = &mut self.state.nodes[id.index()];
        if !node.is_waking {
            node.is_waking = true;
            let at = node.busy_until.max(self.state.now) + cost;
            self.state.queue.push(at, Pending::Inbox(id));
        }
    }

    fn process_inbox(&mut self, id: NodeId) {
        let node = &mut self.state.nodes[id.index()];
        node.is_waking = false;
        if node.status != NodeStatus::Up {
            return;
        }
        let Some(input) = node.inbox.pop_front() else { return };
        node.is_first_served = false;
        self.handle_input(id, input);
        // A crash during that turn has emptied the inbox. A pause leaves it for later.
        if self.state.nodes[id.index()].status == NodeStatus::Up {
            self.return_to_inbox(id);
        }
    }

    /// Returns the time that the node's processor needs to handle `input`.
    #[inline]
    fn service(&mut self, id: NodeId, input: &Input) -> Duration {
        let own = self.state.nodes[id.index()].cost;
        if self.state.slow.is_empty() || self.is_agent(id) {
            return own;
        }
        if let Input::Message { message, copy, at, .. } = *input {
            self.record_processor_wait(id, message, copy, at);
        }
        let codec = self.state.nodes[id.index()].codec;
        let work = |kind, bytes, codec| Work { node: id, kind, bytes, codec };
        own + match *input {
            Input::Message { message, copy, .. } => {
                let bytes = self.trace.payload(message).len();
                let work = work(WorkKind::Receive, bytes, self.trace.codec(message));
                self.service_by_faults(&work, Some((message, copy)))
            }
            Input::Timer(..) => self.service_by_faults(&work(WorkKind::Timer, 0, codec), None),
            Input::Order(_) | Input::Overheard(_) | Input::Asked(..) => {
                self.service_by_faults(&work(WorkKind::Order, 0, codec), None)
            }
        }
    }

    /// Returns the extra processing time that faults add to `work`. If `about` gives a
    /// `(message, copy number)`, the time is also recorded in that packet's history.
    pub(super) fn service_by_faults(&mut self, work: &Work, about: Option<(MessageId, u16)>) -> Duration {
        let mut sum = Duration::ZERO;
        let is_internal = |(it, _)| self.network.is_internal(self.trace.sender(it), self.trace.receiver(it));
        if self.state.slow.is_empty() || about.is_some_and(is_internal) {
            return sum;
        }
        for index in 0..self.state.slow.len() {
            let slot = usize::from(self.state.slow[index]);
            if !self.may_slow(slot, about) {
                continue;
            }
            let Some(rule) = &self.state.faults[slot].rule else { continue };
            let cost = rule.service(work);
            let bill = rule.bill(work, cost);
            sum = sum + cost;
            if let Some((message, copy)) = about
                && cost > Duration::ZERO
            {
                let fault = self.setup.faults[slot].entry.id;
                let entry = FateEntry::at_node(message, copy, self.state.now, fault, "processor");
                self.trace.record_fate(FateEntry { size: cost.0, unit: FateUnit::Nanos, ..entry });
                if let Some((effect, size, unit)) = bill {
                    self.trace.record_fate(FateEntry { effect, size, unit, ..entry });
                }
            }
        }
        sum
    }

    /// Records how long a message waits for the node's processor. Several faults may contribute to the wait,
    /// but the record names only the first fault that slows processors.
    pub(super) fn record_processor_wait(
        &mut self,
        id: NodeId,
        message: MessageId,
        copy: u16,
        since: TrueTime,
    ) {
        let begins = self.state.nodes[id.index()].busy_until.max(self.state.now);
        let waited = begins.since(since);
        if waited > Duration::ZERO
            && let Some(&slot) = self.state.slow.first()
        {
            let fault = self.setup.faults[usize::from(slot)].entry.id;
            let entry = FateEntry::at_node(message, copy, self.state.now, fault, "run queue");
            self.trace.record_fate(FateEntry { size: waited.0, unit: FateUnit::Nanos, ..entry });
        }
    }

    pub(super) fn input_is_lost(&mut self, id: NodeId, input: &Input) {
        if let Input::Message { message, copy, .. } = *input {
            let entry = FateEntry::at_node(message, copy, self.state.now, "crash", "node down");
            self.trace.record_fate(FateEntry { outcome: Outcome::Lost, ..entry });
        }
        debug_assert_eq!(self.state.nodes[id.index()].status, NodeStatus::Down);
    }

    /// Runs one turn, in which node `id` handles `input`.
    fn handle_input(&mut self, id: NodeId, input: Input) {
        self.begin_turn();
        let (at, first) = (self.state.now, self.trace.len());
        self.state.command = match input {
            Input::Message { message, .. } => self.trace.command_of_message(message),
            Input::Timer(_, command) | Input::Asked(_, command) => command,
            Input::Order(_) | Input::Overheard(_) => None,
        };
        match input {
            Input::Message { message, from, copy, flipped, .. } => {
                let bytes = flipped.as_ref().map(|flipped| flipped.payload.as_slice());
                self.trace.receive(id, at, message, copy, bytes);
                let codec = self.state.nodes[id.index()].reads.unwrap_or_else(|| self.trace.codec(message));
                let incoming = Incoming::new(bytes.unwrap_or_else(|| self.trace.payload(message)), codec)
                    .named(self.trace.message_ref(message, copy));
                let node = &mut self.state.nodes[id.index()];
                let given = TurnInput::Message(from, &incoming);
                node.run_handler(id, &given, at, self.chance, &mut self.scratch.outbox);
                let is_garbled = incoming.is_garbled();
                if let Some(explainer) = &mut self.scratch.explainer {
                    explainer.sender = Some(from);
                }
                self.execute_commands(id);
                if is_garbled {
                    let by = flipped.as_ref().map_or("network", |flipped| flipped.by);
                    self.record_undecodable(id, message, copy, by);
                }
            }
            Input::Timer(timer, _) => {
                let (kind, word, number) = (EventKind::Timer, &timer.name, Some(timer.nth));
                if !self.setup.script.has_silent_timers {
                    self.trace.event(NewEvent { kind, node: id, at, message: None, word, number });
                }
                self.run_program(id, &TurnInput::Timer(&timer));
            }
            Input::Overheard(tapped) => self.overhear(id, &tapped),
            Input::Asked(order, _) => self.run_program(id, &TurnInput::Order(&order)),
            Input::Order(index) => {
                let setup = std::sync::Arc::clone(&self.setup);
                if let (_, ScriptStep::Order(_, order)) = &setup.script.steps[index as usize] {
                    self.run_program(id, &TurnInput::Order(order));
                }
            }
        }
        if let Some(command) = self.state.command.take() {
            self.trace.attribute(first as u32, command);
        }
    }

    fn record_undecodable(&mut self, id: NodeId, message: MessageId, copy: u16, by: &'static str) {
        let entry = FateEntry::at_node(message, copy, self.state.now, by, "garbled");
        self.trace.record_fate(entry);
        let text = "a message made no sense and was ignored".to_owned();
        self.trace.write_log(LogLine { node: id, at: self.state.now, text });
    }
}
