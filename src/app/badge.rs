//! The sign that a message wears for what a tap on it does.

use lightcone_course::board::Move;

/// What a tap on a message does, where that is more than to select it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Badge {
    /// It delivers the message.
    Deliver,
    /// It loses the message.
    Lose,
    /// It brings back a message that the learner has lost.
    BringBack,
}

impl Badge {
    /// The badge of a tap that makes this move.
    pub fn of_move(made: Move) -> Option<Self> {
        match made {
            Move::Deliver(_) => Some(Self::Deliver),
            Move::Lose(_) => Some(Self::Lose),
            Move::Copy(_) | Move::Ring(_) | Move::Restart(_) | Move::Script => None,
        }
    }

    /// Its sign.
    pub fn sign(self) -> &'static str {
        match self {
            Self::Deliver => "▶",
            Self::Lose => "✂",
            Self::BringBack => "↺",
        }
    }
}
