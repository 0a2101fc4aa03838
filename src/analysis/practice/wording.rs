//! The texts of a practice problem: titles, instructions, rules, hints and the model answer.

use lightcone_words::{say, translated};

use super::figure::{Figure, events_on};
use super::{Answer, Kind, Order, Problem, Property, Side, Size, Task, history, raft_logs};

impl Kind {
    /// Returns the problem kind's display name.
    pub fn title(self) -> &'static str {
        match self {
            Self::Lamport => translated!("practice.lamport.title"),
            Self::Vector => translated!("practice.vector.title"),
            Self::Relation => translated!("practice.relation.title"),
            Self::Arrows => translated!("practice.arrows.title"),
            Self::Cut => translated!("practice.cut.title"),
            Self::Snapshot => translated!("practice.snapshot.title"),
            Self::Delivery => translated!("practice.delivery.title"),
            Self::Construct => translated!("practice.construct.title"),
            Self::Broadcast => translated!("practice.broadcast.title"),
            Self::Holdback => translated!("practice.holdback.title"),
            Self::History => translated!("practice.history.title"),
            Self::RaftLogs => translated!("practice.raft-logs.title"),
        }
    }

    /// Returns the labels of the three yes-or-no questions in this kind of problem, such as FIFO, causal and
    /// total order. Returns `None` for kinds without such questions.
    pub fn questions(self) -> Option<[&'static str; 3]> {
        match self {
            Self::Delivery | Self::Broadcast => Some(Order::ALL.map(Order::title)),
            Self::History => Some([
                translated!("practice.history.linearizable"),
                translated!("practice.history.sequential"),
                translated!("practice.history.causal"),
            ]),
            _ => None,
        }
    }
}

impl Size {
    /// Returns the size's display name.
    pub fn title(self) -> &'static str {
        match self {
            Self::Small => translated!("practice.size.small"),
            Self::Medium => translated!("practice.size.medium"),
            Self::Large => translated!("practice.size.large"),
        }
    }
}

impl Order {
    /// Returns the delivery guarantee's display name.
    pub fn title(self) -> &'static str {
        match self {
            Self::Fifo => translated!("practice.order.fifo"),
            Self::Causal => translated!("practice.order.causal"),
            Self::Total => translated!("practice.order.total"),
        }
    }
}

impl Property {
    /// Returns the property's display name.
    pub fn title(self) -> &'static str {
        match self {
            Self::Concurrent => translated!("practice.construct.concurrent.title"),
            Self::Relay => translated!("practice.construct.relay.title"),
            Self::LowerStamp => translated!("practice.construct.lower-stamp.title"),
            Self::NotFifo => translated!("practice.construct.not-fifo.title"),
            Self::Vector => translated!("practice.construct.vector.title"),
            Self::OneChain => translated!("practice.construct.one-chain.title"),
            Self::FifoNotCausal => translated!("practice.construct.fifo-not-causal.title"),
            Self::WidePast => translated!("practice.construct.wide-past.title"),
            Self::CausalNotTotal => translated!("practice.construct.causal-not-total.title"),
            Self::TotalNotCausal => translated!("practice.construct.total-not-causal.title"),
        }
    }

    fn task(self) -> &'static str {
        match self {
            Self::Concurrent => translated!("practice.construct.concurrent.task"),
            Self::Relay => translated!("practice.construct.relay.task"),
            Self::LowerStamp => translated!("practice.construct.lower-stamp.task"),
            Self::NotFifo => translated!("practice.construct.not-fifo.task"),
            Self::Vector => translated!("practice.construct.vector.task"),
            Self::OneChain => translated!("practice.construct.one-chain.task"),
            Self::FifoNotCausal => translated!("practice.construct.fifo-not-causal.task"),
            Self::WidePast => translated!("practice.construct.wide-past.task"),
            Self::CausalNotTotal => translated!("practice.construct.causal-not-total.task"),
            Self::TotalNotCausal => translated!("practice.construct.total-not-causal.task"),
        }
    }

    fn hint(self) -> &'static str {
        match self {
            Self::Concurrent => translated!("practice.construct.concurrent.hint"),
            Self::Relay => translated!("practice.construct.relay.hint"),
            Self::LowerStamp => translated!("practice.construct.lower-stamp.hint"),
            Self::NotFifo => translated!("practice.construct.not-fifo.hint"),
            Self::Vector => translated!("practice.construct.vector.hint"),
            Self::OneChain => translated!("practice.construct.one-chain.hint"),
            Self::FifoNotCausal => translated!("practice.construct.fifo-not-causal.hint"),
            Self::WidePast => translated!("practice.construct.wide-past.hint"),
            Self::CausalNotTotal => translated!("practice.construct.causal-not-total.hint"),
            Self::TotalNotCausal => translated!("practice.construct.total-not-causal.hint"),
        }
    }
}

impl Problem {
    /// Returns a short heading that states the problem's question.
    pub fn heading(&self) -> String {
        match self.task {
            Task::Lamport => translated!("practice.lamport.heading").to_owned(),
            Task::Vector => translated!("practice.vector.heading").to_owned(),
            Task::Relation(side, pivot) => say!("practice.relation.heading", side = self.side(side, pivot)),
            Task::Arrows => translated!("practice.arrows.heading").to_owned(),
            Task::Cut(_) => translated!("practice.cut.heading").to_owned(),
            Task::Snapshot => translated!("practice.snapshot.heading").to_owned(),
            Task::Delivery | Task::Broadcast => translated!("practice.delivery.heading").to_owned(),
            Task::Holdback => translated!("practice.holdback.heading").to_owned(),
            Task::History(_) if self.is_untimed() => {
                translated!("practice.history.untimed-heading").to_owned()
            }
            Task::History(_) => translated!("practice.history.heading").to_owned(),
            Task::RaftLogs(_) => translated!("practice.raft-logs.heading").to_owned(),
            Task::Construct(property) => property.title().to_owned(),
        }
    }

    /// Returns the instructions for solving the problem on screen.
    pub fn instruction(&self) -> String {
        match self.task {
            Task::Lamport => translated!("practice.lamport.instruction").to_owned(),
            Task::Vector => say!("practice.vector.instruction", lanes = self.run.lanes.join(", ")),
            Task::Relation(side, pivot) => {
                say!("practice.relation.instruction", side = self.side(side, pivot))
            }
            Task::Arrows => translated!("practice.arrows.instruction").to_owned(),
            Task::Cut(_) => translated!("practice.cut.instruction").to_owned(),
            Task::Snapshot => translated!("practice.snapshot.instruction").to_owned(),
            Task::Delivery | Task::Broadcast => translated!("practice.delivery.instruction").to_owned(),
            Task::Holdback => translated!("practice.holdback.instruction").to_owned(),
            Task::History(_) => translated!("practice.history.instruction").to_owned(),
            Task::RaftLogs(_) => translated!("practice.raft-logs.instruction").to_owned(),
            Task::Construct(property) => property.task().to_owned(),
        }
    }

    /// Returns the instructions for solving the problem on paper.
    pub fn paper_instruction(&self) -> String {
        match self.task {
            Task::Lamport => translated!("practice.lamport.on-paper").to_owned(),
            Task::Vector => say!("practice.vector.on-paper", lanes = self.run.lanes.join(", ")),
            Task::Relation(side, pivot) => say!("practice.relation.on-paper", side = self.side(side, pivot)),
            Task::Arrows => say!("practice.arrows.on-paper", lanes = self.run.lanes.join(", ")),
            Task::Cut(_) => translated!("practice.cut.on-paper").to_owned(),
            Task::Snapshot => translated!("practice.snapshot.on-paper").to_owned(),
            Task::Delivery | Task::Broadcast => translated!("practice.delivery.on-paper").to_owned(),
            Task::Holdback => translated!("practice.holdback.on-paper").to_owned(),
            Task::History(_) if self.is_untimed() => {
                translated!("practice.history.untimed-on-paper").to_owned()
            }
            Task::History(_) => translated!("practice.history.on-paper").to_owned(),
            Task::RaftLogs(_) => translated!("practice.raft-logs.on-paper").to_owned(),
            Task::Construct(property) => property.task().to_owned(),
        }
    }

    /// Returns the conventions used for grading, which are stated because textbooks differ.
    pub fn rule(&self) -> &'static str {
        let topic = if let Task::Construct(property) = self.task { property.topic() } else { self.kind() };
        match topic {
            Kind::Lamport => translated!("practice.lamport.rule"),
            Kind::Vector => translated!("practice.vector.rule"),
            Kind::Relation | Kind::Construct => translated!("practice.relation.rule"),
            Kind::Arrows => translated!("practice.arrows.rule"),
            Kind::Cut => translated!("practice.cut.rule"),
            Kind::Snapshot => translated!("practice.snapshot.rule"),
            Kind::Delivery => translated!("practice.delivery.rule"),
            Kind::Broadcast => translated!("practice.broadcast.rule"),
            Kind::Holdback => translated!("practice.holdback.rule"),
            Kind::History if self.is_untimed() => translated!("practice.history.untimed-rule"),
            Kind::History => translated!("practice.history.rule"),
            Kind::RaftLogs => translated!("practice.raft-logs.rule"),
        }
    }

    /// Returns a hint on how to approach the problem.
    pub fn hint(&self) -> &'static str {
        match self.task {
            Task::Lamport => translated!("practice.lamport.hint"),
            Task::Vector => translated!("practice.vector.hint"),
            Task::Relation(..) => translated!("practice.relation.hint"),
            Task::Arrows => translated!("practice.arrows.hint"),
            Task::Cut(_) => translated!("practice.cut.hint"),
            Task::Snapshot => translated!("practice.snapshot.hint"),
            Task::Delivery | Task::Broadcast => translated!("practice.delivery.hint"),
            Task::Holdback => translated!("practice.holdback.hint"),
            Task::History(_) if self.is_untimed() => translated!("practice.history.untimed-hint"),
            Task::History(_) => translated!("practice.history.hint"),
            Task::RaftLogs(_) => translated!("practice.raft-logs.hint"),
            Task::Construct(property) => property.hint(),
        }
    }

    /// Returns the feedback for a correct answer.
    pub fn praise(&self) -> String {
        match self.kind() {
            Kind::Lamport => translated!("practice.lamport.praise"),
            Kind::Vector => translated!("practice.vector.praise"),
            Kind::Relation => translated!("practice.relation.praise"),
            Kind::Arrows => translated!("practice.arrows.praise"),
            Kind::Cut => translated!("practice.cut.praise"),
            Kind::Snapshot => translated!("practice.snapshot.praise"),
            Kind::Delivery | Kind::Broadcast => translated!("practice.delivery.praise"),
            Kind::Holdback => translated!("practice.holdback.praise"),
            Kind::History => translated!("practice.history.praise"),
            Kind::RaftLogs => translated!("practice.raft-logs.praise"),
            Kind::Construct => translated!("practice.construct.praise"),
        }
        .to_owned()
    }

    /// Returns the model answer as text.
    pub fn key_text(&self) -> String {
        let figure = Figure::of(&self.run);
        let or_none =
            |text: String| if text.is_empty() { translated!("practice.key.none").to_owned() } else { text };
        match self.key() {
            Answer::Stamps(stamps) => {
                let stamped = |event: usize| {
                    let entries: Vec<u32> = stamps[event].iter().flatten().copied().collect();
                    format!("{} {}", figure.name(event), stamp(&entries))
                };
                figure
                    .lanes()
                    .flat_map(|lane| events_on(&self.run, lane))
                    .map(stamped)
                    .collect::<Vec<_>>()
                    .join(", ")
            }
            Answer::Events(receives) if self.task == Task::Snapshot => {
                let recorded = self.run.messages.iter().filter(|message| receives.contains(&message.to)).map(
                    |message| {
                        let (from, to) = (figure.lane_name(message.from), figure.lane_name(message.to));
                        say!(
                            "practice.key.channel",
                            message = figure.path(&[message.from, message.to]),
                            from,
                            to
                        )
                    },
                );
                or_none(recorded.collect::<Vec<_>>().join("; "))
            }
            Answer::Events(events) => or_none(figure.names(&events)),
            Answer::Arrows(_) => arrows(&figure).join(", "),
            Answer::Cut { is_consistent: Some(true), .. } => {
                translated!("practice.key.consistent").to_owned()
            }
            Answer::Cut { counts, .. } => {
                let inside: Vec<usize> =
                    figure.lanes().flat_map(|lane| events_on(&self.run, lane).take(counts[lane])).collect();
                say!("practice.key.inconsistent", events = or_none(figure.names(&inside)))
            }
            Answer::Delivery { .. } => {
                let verdict = |order: Order| match order.mark(&figure, true) {
                    Ok(()) => say!("practice.key.holds", order = order.title()),
                    Err(violation) => violation.says,
                };
                Order::ALL.map(verdict).join(" ")
            }
            Answer::Waits(waits) => {
                let wait = |(arrival, end): (usize, usize)| {
                    say!("practice.holdback.key", event = figure.name(arrival), end = figure.name(end))
                };
                Vec::from_iter(waits.into_iter().map(wait)).join(" ")
            }
            Answer::History { .. } | Answer::Logs { .. } => match &self.task {
                Task::History(operations) => history::key_text(operations),
                Task::RaftLogs(logs) => raft_logs::key_text(&self.run.lanes, logs),
                _ => String::new(),
            },
            Answer::Run(run) => {
                let figure = Figure::of(&run);
                let lane = |lane: usize| {
                    format!("{}: {}", run.lanes[lane], figure.names(&Vec::from_iter(events_on(&run, lane))))
                };
                let parts: Vec<String> = figure.lanes().map(lane).chain(arrows(&figure)).collect();
                say!("practice.key.example", run = parts.join("; "))
            }
        }
    }

    fn side(&self, side: Side, pivot: usize) -> String {
        let pivot = &self.run.events[pivot].name;
        match side {
            Side::Before => say!("practice.relation.before", pivot),
            Side::After => say!("practice.relation.after", pivot),
            Side::Concurrent => say!("practice.relation.concurrent", pivot),
        }
    }
}

fn arrows(figure: &Figure) -> Vec<String> {
    figure.run.messages.iter().map(|message| figure.path(&[message.from, message.to])).collect()
}

/// Formats a timestamp, such as `3` or `(1, 0, 2)`.
pub(super) fn stamp(entries: &[u32]) -> String {
    let numbers = entries.iter().map(u32::to_string).collect::<Vec<_>>().join(", ");
    if entries.len() == 1 { numbers } else { format!("({numbers})") }
}
