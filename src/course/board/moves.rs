//! The moves of a board, and their text in addresses and hand-ins.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::MessageRef;

/// What a player does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// A message arrives.
    Deliver(MessageRef),
    /// A node's earliest timer runs out.
    Ring(NodeId),
    /// A message is lost.
    Lose(MessageRef),
    /// A message gets a copy, which waits too.
    Copy(MessageRef),
    /// A node crashes and starts again at once.
    Restart(NodeId),
    /// A scene's script takes its next step.
    Script,
}

/// The kinds of [`Move`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    /// [`Move::Deliver`]
    Deliver,
    /// [`Move::Ring`]
    Ring,
    /// [`Move::Lose`]
    Lose,
    /// [`Move::Copy`]
    Copy,
    /// [`Move::Restart`]
    Restart,
    /// [`Move::Script`]
    Script,
}

/// A move without the message's number on the tape, which a search does not know.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Key {
    pub(crate) verb: Verb,
    pub(crate) node: Option<NodeId>,
    /// The sender, the payload, and how many equal messages wait before this one.
    pub(crate) message: Option<(NodeId, Box<[u8]>, usize)>,
    /// The name of the timer that rings.
    pub(crate) timer: Option<String>,
}

impl Move {
    /// Its kind.
    pub fn verb(self) -> Verb {
        match self {
            Self::Deliver(_) => Verb::Deliver,
            Self::Ring(_) => Verb::Ring,
            Self::Lose(_) => Verb::Lose,
            Self::Copy(_) => Verb::Copy,
            Self::Restart(_) => Verb::Restart,
            Self::Script => Verb::Script,
        }
    }

    /// The message that it acts on.
    pub fn message(self) -> Option<MessageRef> {
        match self {
            Self::Deliver(name) | Self::Lose(name) | Self::Copy(name) => Some(name),
            Self::Ring(_) | Self::Restart(_) | Self::Script => None,
        }
    }

    /// The node that it acts on, or the receiver of its message.
    pub fn node(self) -> Option<NodeId> {
        match self {
            Self::Deliver(name) | Self::Lose(name) | Self::Copy(name) => Some(name.to),
            Self::Ring(node) | Self::Restart(node) => Some(node),
            Self::Script => None,
        }
    }

    /// The same move on another message.
    #[must_use]
    pub fn on(self, name: MessageRef) -> Self {
        match self {
            Self::Deliver(_) => Self::Deliver(name),
            Self::Lose(_) => Self::Lose(name),
            Self::Copy(_) => Self::Copy(name),
            Self::Ring(_) | Self::Restart(_) | Self::Script => self,
        }
    }

    /// Moves as one word: `t0-d0.1.2-r1`. A message is sender, receiver, number, and its copy if it is one.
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

    /// Reads what [`Self::write`] wrote.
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
