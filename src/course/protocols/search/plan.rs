//! A plan: a list of the Lab's actions, each tied to an event so that it survives the removal of another.

use lightcone_engine::base::{Duration, EventId, MessageId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{EventKind, Trace};

use crate::protocols::task::FaultKind;

/// The `nth` event with some node, kind, label and peer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Anchor {
    class: u64,
    pub nth: u32,
}

/// An action. A lasting fault has its duration, so that removing it leaves no repair behind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum What {
    Lose,
    Duplicate,
    Delay(Duration),
    Crash(NodeId, Option<Duration>),
    Pause(NodeId, Duration),
    /// The group is a bit mask.
    Partition(u16, Option<Duration>),
    /// Sets a node's clock this many nanoseconds ahead of true time.
    Clock(NodeId, i64),
    /// Repairs the oldest lasting fault.
    Repair,
    /// Gives the command with this index in `Protocol::commands`.
    Command(usize),
    /// Gives a node the command with this index among those of the nodes' menus, after a wait.
    Offer(NodeId, usize, Duration),
    /// Crashes a node in the middle of its turn, whose messages to the nodes in the bit mask are therefore lost.
    Interrupt(NodeId, Option<Duration>, u16),
    /// A partition that also loses the messages which a node has sent across it in this turn.
    Isolate(NodeId, u16, Duration),
    /// Changes the programs' random choices. It belongs to the start of the run.
    Seed(Seed),
}

impl What {
    /// Returns the kind of fault that this action is, if it is one.
    pub(super) const fn kind(self) -> Option<FaultKind> {
        Some(match self {
            Self::Lose => FaultKind::Lose,
            Self::Duplicate => FaultKind::Duplicate,
            Self::Delay(_) => FaultKind::Delay,
            Self::Crash(..) | Self::Interrupt(..) => FaultKind::Crash,
            Self::Pause(..) => FaultKind::Pause,
            Self::Partition(..) | Self::Isolate(..) => FaultKind::Partition,
            Self::Clock(..) => FaultKind::Clock,
            Self::Repair | Self::Command(_) | Self::Offer(..) | Self::Seed(_) => return None,
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Move(pub Anchor, pub What);

/// A place in a run at which an action can be added: a message, or the moment after a turn.
#[derive(Clone, Copy, Debug)]
pub(super) struct Site {
    pub anchor: Anchor,
    pub node: NodeId,
    pub at: TrueTime,
    pub message: Option<MessageId>,
    /// A hash of the event's kind and label, whatever its node.
    pub shape: u64,
    pub is_decision: bool,
    pub is_restart: bool,
    /// Whether a struck safeguard would have applied in this turn.
    pub is_overruled: bool,
}

impl Site {
    pub(super) const START: Self = Self {
        anchor: Anchor { class: 0, nth: 0 },
        node: NodeId(0),
        at: TrueTime::ZERO,
        message: None,
        shape: 0,
        is_decision: false,
        is_restart: false,
        is_overruled: false,
    };

    /// Returns whether `planned` belongs here. A send can be the site of both its message and its turn.
    pub(super) fn takes(&self, planned: &Move) -> bool {
        planned.0 == self.anchor
            && self.message.is_some() == matches!(planned.1, What::Lose | What::Duplicate | What::Delay(_))
    }
}

pub(super) fn fault_count(plan: &[Move]) -> usize {
    plan.iter().filter(|it| it.1.kind().is_some()).count()
}

pub(super) const fn mix(hash: u64, value: u64) -> u64 {
    (hash.rotate_left(23) ^ value).wrapping_mul(0x9e37_79b9_7f4a_7c15)
}

/// Finds the sites of a run as it grows.
pub(super) struct Sites {
    pub all: Vec<Site>,
    /// The number of events of each class so far.
    counts: Vec<(u64, u32)>,
    scanned: usize,
}

impl Sites {
    pub(super) fn new() -> Self {
        Self { all: vec![Site::START], counts: Vec::new(), scanned: 0 }
    }

    pub(super) fn is_behind(&self, trace: &Trace) -> bool {
        self.scanned < trace.len()
    }

    /// Adds a site for each new message, and one for the most telling of the new events.
    pub(super) fn scan(&mut self, trace: &Trace, is_overruled: bool) {
        let mut best = None::<(u8, Site)>;
        let is_restart =
            trace.events_from(self.scanned).next().is_some_and(|it| trace.kind(it) == EventKind::Restart);
        for event in trace.events_from(self.scanned) {
            let (kind, shape) = (trace.kind(event), shape(trace, event));
            let (anchor, node) = (self.anchor(trace, event, shape), trace.node(event));
            let is_decision = kind == EventKind::Decide;
            let site = Site {
                anchor,
                node,
                at: trace.at(event),
                message: None,
                shape,
                is_decision,
                is_restart,
                is_overruled,
            };
            if kind == EventKind::Send {
                self.all.push(Site { message: trace.message(event), ..site });
            }
            let rank = match kind {
                EventKind::Decide => 0,
                EventKind::Local | EventKind::Restart | EventKind::Resume => 1,
                EventKind::Send => 2,
                EventKind::Receive => 3,
                _ => continue,
            };
            if best.is_none_or(|best| rank < best.0) {
                best = Some((rank, site));
            }
        }
        self.scanned = trace.len();
        self.all.extend(best.map(|best| best.1));
    }

    fn anchor(&mut self, trace: &Trace, event: EventId, shape: u64) -> Anchor {
        let peer = trace.message(event).map_or(0, |it| 1 + trace.sender(it).0 + trace.receiver(it).0);
        let class = mix(mix(shape, trace.node(event).0.into()), peer.into());
        if let Some((_, count)) = self.counts.iter_mut().find(|it| it.0 == class) {
            *count += 1;
            return Anchor { class, nth: *count - 1 };
        }
        self.counts.push((class, 1));
        Anchor { class, nth: 0 }
    }
}

/// Leaves out the label's digits, which change with terms and values.
fn shape(trace: &Trace, event: EventId) -> u64 {
    let letters = trace.label_word(event).bytes().filter(u8::is_ascii_alphabetic);
    letters.fold(trace.kind(event) as u64 + 1, |hash, letter| mix(hash, letter.into()))
}
