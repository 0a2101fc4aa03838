//! The icon on a message that shows what tapping it does.

use lightcone_course::board::Move;

/// An icon on a message that shows what tapping it will do. A message that a tap merely selects has none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Badge {
    /// A tap delivers the message.
    Deliver,
    /// A tap drops the message.
    Lose,
    /// A tap restores a message that the learner dropped.
    BringBack,
}

impl Badge {
    /// Returns the icon for a message whose tap performs the move `made`. Only delivering and dropping have
    /// an icon.
    pub fn of_move(made: Move) -> Option<Self> {
        match made {
            Move::Deliver(_) => Some(Self::Deliver),
            Move::Lose(_) => Some(Self::Lose),
            Move::Copy(_) | Move::Ring(_) | Move::Restart(_) | Move::Script => None,
        }
    }

    /// Returns the badge's symbol.
    pub fn sign(self) -> &'static str {
        match self {
            Self::Deliver => "▶",
            Self::Lose => "✂",
            Self::BringBack => "↺",
        }
    }
}
