//! Runs a program on an input, and executes the commands that it issues.
//!
//! Must not depend on why the program is run.

use super::super::context::{Command, Outbox};
use super::super::node::{NodeStatus, TurnInput};
use super::super::packet::Packet;
use super::super::program::Order;
use super::super::trace::{EventKind, LogLine, NewEvent};
use super::{Engine, Pending, State};
use crate::base::NodeId;

impl Engine {
    /// Runs a node's program on one input, and executes the resulting commands.
    pub(super) fn run_program(&mut self, id: NodeId, given: &TurnInput<'_>) {
        let node = &mut self.state.nodes[id.index()];
        node.run_handler(id, given, self.state.now, self.chance, &mut self.scratch.outbox);
        self.execute_commands(id);
    }

    /// Executes the commands that a node's program issued in this turn, stopping early if the node is due to
    /// crash.
    pub(super) fn execute_commands(&mut self, id: NodeId) {
        let crash_after = self.state.nodes[id.index()].crash_after.take();
        let torn = if self.state.plans.is_empty() { None } else { self.trigger_plans(id) };
        let outbox = &mut self.scratch.outbox;
        let count = crash_after.map_or(outbox.commands.len(), |after| outbox.commands_before_crash(after));
        let count = torn.map_or(count, |(_, commands)| count.min(commands));
        let first = self.trace.len();
        if count > 0 {
            let commands = std::mem::take(&mut outbox.commands);
            commands[..count].iter().for_each(|command| self.command(id, command));
            self.scratch.outbox.commands = commands;
        }
        if let Some(explainer) = &self.scratch.explainer {
            (explainer.record)(self, id, first, count);
        }
        if let Some((place, _)) = torn {
            self.plan_is_due(place);
        } else if crash_after.is_some() {
            self.crash(id);
        } else {
            self.monitor(id);
        }
    }

    /// Executes one command.
    ///
    /// Not inlined: the caller's loop would then do the set-up for every kind of command on each turn,
    /// although most turns have only one.
    #[inline(never)]
    fn command(&mut self, id: NodeId, command: &Command) {
        let (at, bytes) = (self.state.now, &self.scratch.outbox.bytes);
        match *command {
            // An address taken from a message may be forged or corrupted.
            Command::Send { to, .. } if !self.network.has(to) => {
                let text = format!("nobody has the address of {to}: nothing was sent");
                self.trace.write_log(LogLine { node: id, at, text });
            }
            Command::Send { to, class, ref label, is_again, is_reply, travel, start, end } => {
                let nth = self.network.next_message_number(id, to);
                let payload = &bytes[start as usize..end as usize];
                let codec = self.state.nodes[id.index()].codec;
                let message = self.trace.new_message(id, to, nth, true, codec, payload);
                if is_again {
                    self.trace.set_retry(message);
                }
                if is_reply {
                    self.trace.set_reply(message);
                }
                if let Some(index) = travel.filter(|_| to != id) {
                    let times = self.scratch.outbox.travel_times[usize::from(index)].clone();
                    self.network.travel_times.insert(message, times);
                }
                self.trace.event(NewEvent::of(EventKind::Send, id, at, label, Some(message)));
                self.set_out(Packet { class, ..Packet::new(message, (id, to), nth, id, at) });
            }
            Command::LookUp(whose) => self.look_up(id, whose),
            Command::Cue { to, what, number } => {
                self.cue(to, &Order { what: what.into(), number: number.into() });
            }
            Command::Pose { pose, ref label, start, end } => {
                if self.is_agent(id) {
                    let payload = bytes[start as usize..end as usize].to_vec();
                    self.pose(id, pose, label, &payload);
                }
            }
            Command::SetTimer { ref timer, after } => {
                let State { nodes, queue, command, .. } = &mut self.state;
                nodes[id.index()]
                    .set_timer(timer, after, at, *command, |at| queue.push(at, Pending::Timer(id)));
            }
            Command::CancelTimer(ref timer) => self.state.nodes[id.index()].cancel_timer(timer),
            Command::Persist { ref label, start, end } => {
                self.trace.event(NewEvent::of(EventKind::Write, id, at, label, None));
                self.state.nodes[id.index()].persist(&label.word, &bytes[start as usize..end as usize]);
            }
            Command::Local(ref label, about) | Command::Decide(ref label, about) => {
                let about = about.and_then(|name| self.trace.find_message(name));
                let is_local = matches!(command, Command::Local(..));
                let kind = if is_local { EventKind::Local } else { EventKind::Decide };
                self.trace.event(NewEvent::of(kind, id, at, label, about));
            }
            Command::Remark(ref remark) => self.trace.record_note(id, at, remark),
            Command::Publish(index) => {
                let value = self.scratch.outbox.published[index as usize].clone();
                self.scratch.published.push((self.trace.len(), value));
            }
            Command::Log { start, end } => {
                let text = String::from_utf8_lossy(&bytes[start as usize..end as usize]).into_owned();
                self.trace.write_log(LogLine { node: id, at, text });
            }
        }
    }

    /// Lets a node handle another node's cue. It gets an outbox of its own, because the sender's is in use.
    pub(super) fn cue(&mut self, to: NodeId, order: &Order) {
        let Some(node) = self.state.nodes.get_mut(to.index()) else { return };
        if node.status == NodeStatus::Down {
            return;
        }
        let mut outbox = Outbox::default();
        node.run_handler(to, &TurnInput::Order(order), self.state.now, self.chance, &mut outbox);
        for command in &outbox.commands {
            if matches!(command, Command::SetTimer { .. } | Command::CancelTimer(_)) {
                self.command(to, command);
            }
        }
    }

    /// Recomputes when a node's timers expire, after its clock rate has changed.
    pub(super) fn reschedule_timers(&mut self, id: NodeId) {
        let now = self.state.now;
        let node = &mut self.state.nodes[id.index()];
        for timer in &mut node.timers {
            let left = timer.due.since(node.clock.monotonic(now));
            timer.at = node.clock.true_after(now, left);
            timer.seq = self.state.queue.push(timer.at, Pending::Timer(id));
        }
    }
}
