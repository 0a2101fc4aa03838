//! The moves of a board, and their text encoding in URLs and hand-ins.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::MessageRef;

/// A move by the player in a run that is played step by step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// Delivers a message.
    Deliver(MessageRef),
    /// Fires a node's earliest timer.
    Ring(NodeId),
    /// Drops a message.
    Lose(MessageRef),
    /// Duplicates a message, leaving both copies in flight.
    Copy(MessageRef),
    /// Crashes a node and restarts it immediately.
    Restart(NodeId),
    /// Executes the next step of the scene's script.
    Script,
}

/// The kind of a [`Move`], without its target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveKind {
    /// A message delivery: [`Move::Deliver`].
    Deliver,
    /// The firing of a timer: [`Move::Ring`].
    Ring,
    /// A dropped message: [`Move::Lose`].
    Lose,
    /// A duplicated message: [`Move::Copy`].
    Copy,
    /// A crash and restart: [`Move::Restart`].
    Restart,
    /// A step of the scene's script: [`Move::Script`].
    Script,
}

/// A move in the form that the solver uses. Messages are identified by content, because the solver does not
/// track their sequence numbers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MoveKey {
    pub(crate) kind: MoveKind,
    pub(crate) node: Option<NodeId>,
    /// The message's sender and payload, and the number of identical messages queued before it. `None` if the
    /// move has no message.
    pub(crate) message: Option<(NodeId, Box<[u8]>, usize)>,
    /// The name of the timer that the move fires, if any.
    pub(crate) timer: Option<String>,
}

impl Move {
    /// Returns the kind of this move.
    pub fn kind(self) -> MoveKind {
        match self {
            Self::Deliver(_) => MoveKind::Deliver,
            Self::Ring(_) => MoveKind::Ring,
            Self::Lose(_) => MoveKind::Lose,
            Self::Copy(_) => MoveKind::Copy,
            Self::Restart(_) => MoveKind::Restart,
            Self::Script => MoveKind::Script,
        }
    }

    /// Returns the message that this move delivers, drops or duplicates, if any.
    pub fn message(self) -> Option<MessageRef> {
        match self {
            Self::Deliver(name) | Self::Lose(name) | Self::Copy(name) => Some(name),
            Self::Ring(_) | Self::Restart(_) | Self::Script => None,
        }
    }

    /// Returns the node that this move targets, which for a message is its receiver. Returns `None` for a
    /// script step.
    pub fn node(self) -> Option<NodeId> {
        match self {
            Self::Deliver(name) | Self::Lose(name) | Self::Copy(name) => Some(name.to),
            Self::Ring(node) | Self::Restart(node) => Some(node),
            Self::Script => None,
        }
    }

    /// Returns this move with its message replaced by `name`. A move without a message is unchanged.
    #[must_use]
    pub fn with_message(self, name: MessageRef) -> Self {
        match self {
            Self::Deliver(_) => Self::Deliver(name),
            Self::Lose(_) => Self::Lose(name),
            Self::Copy(_) => Self::Copy(name),
            Self::Ring(_) | Self::Restart(_) | Self::Script => self,
        }
    }

    /// Encodes moves as a compact string such as `t0-d0.1.2-r1`. A message is written as
    /// `sender.receiver.number`, with `.copy` appended for a duplicate.
    pub fn write(moves: &[Self]) -> String {
        let message = |letter: char, MessageRef { from, to, nth, copy }: MessageRef| {
            let copy = if copy > 0 { format!(".{copy}") } else { String::new() };
            format!("{letter}{}.{}.{nth}{copy}", from.0, to.0)
        };
        let word = |made: &Self| match *made {
            Self::Deliver(name) => message('d', name),
            Self::Lose(name) => message('l', name),
            Self::Copy(name) => message('c', name),
            Self::Ring(node) => format!("t{}", node.0),
            Self::Restart(node) => format!("r{}", node.0),
            Self::Script => "s".to_owned(),
        };
        moves.iter().map(word).collect::<Vec<_>>().join("-")
    }

    /// Parses moves encoded by [`Self::write`]. Returns `None` if the text is malformed.
    pub fn read(text: &str) -> Option<Vec<Self>> {
        let one = |word: &str| {
            let (letter, numbers) = word.split_at_checked(1)?;
            let numbers: Option<Vec<u16>> = numbers.split_terminator('.').map(|it| it.parse().ok()).collect();
            let numbers = numbers?;
            let (from, to, nth, copy) = match (letter, &numbers[..]) {
                ("s", []) => return Some(Self::Script),
                ("t", &[node]) => return Some(Self::Ring(NodeId(node))),
                ("r", &[node]) => return Some(Self::Restart(NodeId(node))),
                (_, &[from, to, nth]) => (from, to, nth, 0),
                (_, &[from, to, nth, copy]) => (from, to, nth, copy),
                _ => return None,
            };
            let name = MessageRef { from: NodeId(from), to: NodeId(to), nth: nth.into(), copy };
            match letter {
                "d" => Some(Self::Deliver(name)),
                "l" => Some(Self::Lose(name)),
                "c" => Some(Self::Copy(name)),
                _ => None,
            }
        };
        text.split_terminator('-').map(one).collect()
    }
}
