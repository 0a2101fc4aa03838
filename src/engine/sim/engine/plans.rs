//! Executes the faults scheduled on the tape: see [`PlannedFault`].
//!
//! Cuts and crashes are recorded like those of a script. In the trace, the delay of a whole message type is
//! attributed to `latency`, and that of a single message to `script`.

use lightcone_words::say;

use super::super::context::Command;
use super::super::network::{Barrier, BarrierScope};
use super::super::node::NodeStatus;
use super::super::packet::{FateEntry, FateUnit, Outcome, Packet};
use super::super::tape::Act;
use super::super::tape::planned::{PlannedFault, PlannedFaultKind};
use super::super::trace::{SpanKind, Trace};
use super::acts::MAX_DELAY;
use super::{Engine, Pending, State};
use crate::base::{Cause, Chance, Duration, NodeId, Seed, SpanId, TrueTime};

/// The maximum number of planned faults in a run. Every turn scans all of them.
const MAX_PLANS: usize = 1_000;

/// A fault scheduled in advance, such as a crash or a partition, and how far it has progressed.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    planned: PlannedFault,
    progress: Progress,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Progress {
    /// The fault has not started. It is waiting for its start time or for a trigger, such as a broadcast.
    Waiting,
    /// An `Ambush` fault has seen this node broadcast, and will cut it off from the others after a delay.
    Aimed(NodeId),
    /// The fault is active. Holds the ID of the trace interval (span) that records its cut or outage.
    Lasting(SpanId),
    Over,
}

impl Plan {
    fn is_waiting_at(&self, now: TrueTime) -> bool {
        self.progress == Progress::Waiting && (self.planned.from..self.planned.until).contains(&now)
    }

    /// Describes the plan for the state digest, or returns `None` if it can have no further effect.
    pub(super) fn digest_row(&self, now: TrueTime) -> Option<String> {
        let PlannedFault { from, until, fault } = &self.planned;
        let progress = match self.progress {
            Progress::Waiting if now < *until => "waiting".to_owned(),
            Progress::Aimed(node) => node.0.to_string(),
            Progress::Lasting(_) => "lasting".to_owned(),
            Progress::Waiting | Progress::Over => return None,
        };
        Some(format!("{fault:?} {} {} {progress}", from.since(now).0, until.since(now).0))
    }
}

impl Engine {
    /// Checks that a planned fault has valid nodes and times, and that the run has room for another.
    pub(super) fn check_plan(
        &self,
        PlannedFault { from, until, fault }: &PlannedFault,
    ) -> Result<(), String> {
        let (nodes, longest) = match *fault {
            PlannedFaultKind::Isolate { node, .. }
            | PlannedFaultKind::Traitor { node, .. }
            | PlannedFaultKind::Faces { node, .. } => ([Some(node), None], Duration::ZERO),
            PlannedFaultKind::Cut { from, to } => ([Some(from), Some(to)], Duration::ZERO),
            PlannedFaultKind::Ambush { after: time } | PlannedFaultKind::Stragglers { most: time } => {
                ([None; 2], time)
            }
            PlannedFaultKind::Late { message, by } => ([Some(message.from), Some(message.to)], by),
            PlannedFaultKind::Slow { least: min, most: max, .. } => ([None; 2], min.max(max)),
            PlannedFaultKind::Crash { node, down, .. } => ([Some(node), None], down.unwrap_or_default()),
        };
        if let Some(id) = nodes.into_iter().flatten().find(|node| !self.network.has(*node)) {
            return Err(say!("refused.no-node", id, last = self.setup.nodes.len() - 1));
        }
        if from > until || longest.max(until.since_epoch()) > MAX_DELAY {
            return Err(say!("refused.plan-times", delay_most = MAX_DELAY));
        }
        if self.state.plans.len() >= MAX_PLANS {
            return Err(say!("refused.plans", most = MAX_PLANS));
        }
        match *fault {
            PlannedFaultKind::Cut { from, to } => self.check_link(from, to),
            PlannedFaultKind::Isolate { node, .. } => self.check_group(&[node]),
            _ => Ok(()),
        }
    }

    /// Adds a fault that [`Self::check_plan`] has accepted.
    pub(super) fn plan(&mut self, planned: &PlannedFault) {
        let (place, now) = (self.state.plans.len(), self.state.now);
        self.state.plans.push(Plan { planned: planned.clone(), progress: Progress::Waiting });
        match planned.fault {
            // Apply it immediately, so that a cut at time zero also blocks the programs' start-up messages.
            PlannedFaultKind::Isolate { .. } | PlannedFaultKind::Cut { .. } if planned.from <= now => {
                self.plan_is_due(place);
            }
            PlannedFaultKind::Isolate { .. }
            | PlannedFaultKind::Cut { .. }
            | PlannedFaultKind::Crash { sends: None, .. } => {
                self.wake_plan(place, planned.from);
            }
            PlannedFaultKind::Traitor { .. } | PlannedFaultKind::Faces { .. } => {
                self.state.nodes.iter_mut().for_each(|node| node.treason.push(planned.clone()));
            }
            // The other kinds are triggered by a turn or a message.
            _ => {}
        }
    }

    fn wake_plan(&mut self, index: usize, at: TrueTime) {
        self.state.queue.push(at.max(self.state.now), Pending::Plan(index as u32));
    }

    /// Starts the planned fault with the given index, or ends it if it is active.
    pub(super) fn plan_is_due(&mut self, index: usize) {
        let Plan { planned: PlannedFault { until, fault, .. }, progress } = self.state.plans[index].clone();
        self.state.plans[index].progress = Progress::Over;
        match (progress, fault) {
            (Progress::Lasting(span), PlannedFaultKind::Crash { node, .. })
                if self.outage(node) == Some(span) =>
            {
                _ = self.execute(&Act::Restart(node), "script");
            }
            (Progress::Lasting(span), _) => {
                // The user may have healed the cut already.
                if let Some(barrier) = self.network.barriers.iter().position(|it| it.span == span) {
                    self.network.barriers.remove(barrier);
                    self.trace.end_span(span, self.state.now);
                }
            }
            _ if self.state.now >= until => {}
            (Progress::Aimed(node), _) => self.cut_as_planned(index, BarrierScope::Group(vec![node]), false),
            (_, PlannedFaultKind::Isolate { node, one_way }) => {
                self.cut_as_planned(index, BarrierScope::Group(vec![node]), one_way);
            }
            (_, PlannedFaultKind::Cut { from, to }) => {
                self.cut_as_planned(index, BarrierScope::Link(from, to), false);
            }
            (_, PlannedFaultKind::Crash { node, down, .. }) => self.crash_as_planned(index, node, down),
            _ => {}
        }
    }

    /// Starts a scheduled link cut or partition. Each adds its own `Barrier` to the network, so that ending
    /// one does not also heal another around the same node.
    fn cut_as_planned(&mut self, index: usize, what: BarrierScope, one_way: bool) {
        let span = match &what {
            BarrierScope::Link(from, to) => self.begin_span(SpanKind::Cut, vec![*from, *to], one_way),
            BarrierScope::Group(group) => self.begin_span(SpanKind::Partition, group.clone(), one_way),
        };
        self.network.barriers.push(Barrier { what, one_way, span, since: self.state.now, by: "script" });
        self.state.plans[index].progress = Progress::Lasting(span);
        self.wake_plan(index, self.state.plans[index].planned.until);
    }

    fn crash_as_planned(&mut self, index: usize, node: NodeId, down: Option<Duration>) {
        // The node is already down, and whoever crashed it is responsible for its restart.
        if down.is_some() && self.outage(node).is_some() {
            return;
        }
        self.crash(node);
        self.state.plans[index].progress = self.outage(node).map_or(Progress::Over, Progress::Lasting);
        if let Some(down) = down {
            self.wake_plan(index, (self.state.now + down).min(self.state.plans[index].planned.until));
        }
    }

    /// Returns the span of a node's current outage, or `None` if the node is not down.
    fn outage(&self, node: NodeId) -> Option<SpanId> {
        let node = &self.state.nodes[node.index()];
        node.span.filter(|_| node.status == NodeStatus::Down).map(|(span, _)| span)
    }

    /// Returns whether a planned fault has crashed `node` permanently.
    pub(super) fn is_stopped(&self, node: NodeId) -> bool {
        let outage = self.outage(node).map(Progress::Lasting);
        let stops = |plan: &Plan| matches!(plan.planned.fault, PlannedFaultKind::Crash { down: None, .. });
        self.state.plans.iter().any(|plan| stops(plan) && Some(plan.progress) == outage)
    }

    /// Triggers the scheduled faults that are waiting for what node `id` is about to do, such as a broadcast.
    ///
    /// If one of them crashes the node, returns that fault's index and how many of the node's commands to
    /// execute before the crash.
    #[cold]
    pub(super) fn trigger_plans(&mut self, id: NodeId) -> Option<(usize, usize)> {
        let send = |(index, command): (usize, &Command)| match *command {
            Command::Send { to, .. } if to != id => Some((index, to)),
            _ => None,
        };
        let sends: Vec<(usize, NodeId)> =
            self.scratch.outbox.commands.iter().enumerate().filter_map(send).collect();
        self.state.straggler = None;
        sends.first().filter(|_| self.network.has(id))?;
        let mut peers = sends.iter().map(|(_, to)| *to).filter(|to| !self.network.is_exempt(*to));
        let is_broadcast = peers.next().is_some_and(|first| peers.any(|to| to != first));
        let (now, mut torn) = (self.state.now, None);
        for index in 0..self.state.plans.len() {
            let plan = &mut self.state.plans[index];
            match plan.planned.fault {
                _ if !plan.is_waiting_at(now) => {}
                PlannedFaultKind::Stragglers { most: max } if is_broadcast => {
                    let cause = Cause { from: id, to: id, nth: now.0, copy: 0, hop: 0 };
                    let mut draw = Chance::new(self.setup.seed, "plan").draw("straggler", cause);
                    let (_, to) = sends[draw.below(sends.len() as u64) as usize];
                    self.state.straggler = Some((id, to, Duration(draw.between(0, max.0))));
                }
                PlannedFaultKind::Ambush { after } if is_broadcast => {
                    plan.progress = Progress::Aimed(id);
                    if after == Duration::ZERO {
                        self.plan_is_due(index);
                    } else {
                        self.wake_plan(index, now + after);
                    }
                }
                PlannedFaultKind::Crash { node, sends: Some(done), .. } if node == id && torn.is_none() => {
                    torn = sends.get(usize::from(done)).map(|(commands, _)| (index, *commands));
                }
                _ => {}
            }
        }
        torn
    }
}

impl State {
    /// Returns the delay in nanoseconds that planned faults add to a packet leaving its sender, and records
    /// it in the trace.
    #[cold]
    pub(super) fn lateness(&mut self, packet: &Packet, seed: Seed, trace: &mut Trace) -> u64 {
        let label = trace.sent(packet.message).and_then(|sent| trace.label_word(sent).split(' ').next());
        let straggler = self.straggler.take_if(|(from, to, _)| (*from, *to) == (packet.from, packet.to));
        let (mut slow, mut single) = (0, straggler.map_or(0, |(_, _, by)| by.0));
        for plan in self.plans.iter().filter(|plan| plan.is_waiting_at(self.now)) {
            match &plan.planned.fault {
                PlannedFaultKind::Slow { kind, least: min, most: max } if label == Some(kind) => {
                    let cause =
                        Cause { from: packet.from, to: packet.to, nth: packet.nth.into(), copy: 0, hop: 0 };
                    slow = Chance::new(seed, "plan").draw("slow", cause).between(min.0, max.max(min).0);
                }
                PlannedFaultKind::Late { message, by } if packet.is_named(*message) => single = by.0,
                _ => {}
            }
        }
        for (by, size) in [("latency", slow), ("script", single)].into_iter().filter(|(_, size)| *size > 0) {
            let entry = packet.fate_entry(self.now, by, "held back", Outcome::Onward);
            trace.record_fate(FateEntry { size, unit: FateUnit::Nanos, ..entry });
        }
        slow + single
    }
}
