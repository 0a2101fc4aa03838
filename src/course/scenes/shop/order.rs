//! What the ledger records of an order and of its messages.

use lightcone_engine::base::{Duration, EventId, MessageId, NodeId, TrueTime};
use lightcone_words::translated;

use super::switches::Switches;

/// An order that takes longer is late.
pub const PUNCTUAL: Duration = Duration::millis(2_500);

/// A time to the nearest tenth of a second.
pub(super) const fn tenths(time: Duration) -> u64 {
    (time.0 + Duration::millis(50).0) / Duration::millis(100).0
}

/// How an order stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// Ann waits.
    Open,
    /// She got the goods within [`PUNCTUAL`].
    OnTime,
    /// She got them later.
    Late,
    /// She gave up, and has not paid.
    Unserved,
    /// She gave up, and has paid.
    NoGoods,
    /// She has paid more than once, with goods or without.
    PaidTwice,
}

/// One of Ann's orders.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Order {
    /// Its number, from 1.
    pub number: u32,
    /// When she first asked.
    pub begun: TrueTime,
    /// The switches at that moment.
    pub switches: Switches,
    /// How many flips came before it. Times cannot tell, since a flip may share its instant.
    pub flips_before: usize,
    /// How it stands.
    pub outcome: Outcome,
    /// When the outcome last changed.
    pub changed: TrueTime,
    /// Whether nothing of it is pending, so that the outcome is final.
    pub is_settled: bool,
    /// How long the goods took, if they came while she waited.
    pub took: Option<Duration>,
    /// The event at which she took them.
    pub served: Option<EventId>,
    /// How often the bank charged it.
    pub charges: u32,
    /// The sum of its parcels' costs.
    pub cents: u64,
    /// Its messages, the attacker's included.
    pub messages: Vec<MessageId>,
    /// Its events; the first is Ann's send.
    pub events: Vec<EventId>,
    /// The events that deserve a caption.
    pub marks: Vec<Mark>,
}

impl Order {
    /// Its first mark of a kind.
    pub fn mark(&self, kind: MarkKind) -> Option<&Mark> {
        self.marks.iter().find(|mark| mark.kind == kind)
    }

    /// How long the goods took, to the nearest tenth of a second. A late order never rounds down to a punctual time.
    pub fn tenths(&self) -> Option<u64> {
        let took = self.took?;
        let least = if took > PUNCTUAL { tenths(PUNCTUAL) + 1 } else { 0 };
        Some(tenths(took).max(least))
    }

    /// Updates the outcome after an event.
    pub(super) fn judge(&mut self, at: TrueTime) {
        let outcome = match (self.charges, self.took) {
            (2.., _) => Outcome::PaidTwice,
            (_, Some(took)) if took > PUNCTUAL => Outcome::Late,
            (_, Some(_)) => Outcome::OnTime,
            _ if self.mark(MarkKind::GaveUp).is_none() => Outcome::Open,
            (0, None) => Outcome::Unserved,
            (1, None) => Outcome::NoGoods,
        };
        if outcome != self.outcome {
            (self.outcome, self.changed) = (outcome, at);
        }
    }
}

/// An event that deserves a caption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The event.
    pub event: EventId,
    /// Its node.
    pub node: NodeId,
    /// Its time.
    pub at: TrueTime,
    /// What happened.
    pub kind: MarkKind,
    /// The message that was charged, refused or unreadable.
    pub about: Option<MessageId>,
}

/// What happened at a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// The first charge.
    Charged,
    /// A further charge.
    ChargedAgain,
    /// The key stopped a charge.
    SeenBefore,
    /// The bank refused a call.
    BadSignature,
    /// A message was in another format.
    Unreadable,
    /// The shop looked the bank up after a call to its old address.
    NewAddress,
    /// The shop took on the bank's format.
    NewFormat,
    /// Ann's timeout ran out.
    TimedOut,
    /// Ann waits no longer.
    GaveUp,
}

impl MarkKind {
    /// Its caption.
    pub fn text(self) -> String {
        let text = match self {
            Self::Charged => translated!("shop.mark.charged"),
            Self::ChargedAgain => translated!("shop.mark.charged-again"),
            Self::SeenBefore => translated!("shop.mark.seen-before"),
            Self::BadSignature => translated!("shop.mark.bad-signature"),
            Self::Unreadable => translated!("shop.mark.unreadable"),
            Self::NewAddress => translated!("shop.mark.new-address"),
            Self::NewFormat => translated!("shop.mark.new-format"),
            Self::TimedOut => translated!("shop.mark.timed-out"),
            Self::GaveUp => translated!("shop.mark.gave-up"),
        };
        text.to_owned()
    }

    /// Whether it is harm.
    pub const fn is_harm(self) -> bool {
        matches!(self, Self::ChargedAgain | Self::Unreadable | Self::GaveUp)
    }

    /// Whether it is a defence at work.
    pub const fn is_defence(self) -> bool {
        matches!(self, Self::SeenBefore | Self::BadSignature | Self::NewAddress | Self::NewFormat)
    }
}

/// A message of an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Parcel {
    /// The order's number.
    pub order: u32,
    /// What it says.
    pub kind: Kind,
    /// Which of Ann's tries it follows from, counted from 0.
    pub attempt: u8,
    /// Whether that is a retry.
    pub is_retry: bool,
    /// Whether it is a check and a charge in one.
    pub is_batched: bool,
    /// Whether it bears an idempotency key.
    pub is_keyed: bool,
    /// Whether it bears a signature that fits it.
    pub is_signed: bool,
    /// Whether it is compressed.
    pub is_compressed: bool,
    /// Whether it is written in the bank's new format.
    pub is_new_format: bool,
    /// Whether its receiver could not read it.
    pub is_unreadable: bool,
    /// What it is, if the attacker sent it.
    pub attack: Option<Attack>,
    /// Whether it is the bank's answer to the attacker's message.
    pub answers_attack: bool,
    /// What its transport cost, to the nearest cent. The attacker's messages are not on the bill.
    pub cents: u64,
    /// Why it never arrives.
    pub loss: Option<Loss>,
}

/// What a message says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Ann orders.
    Buy,
    /// The shop asks whether the card is good.
    Check,
    /// It is.
    Ok,
    /// The shop asks for the money.
    Charge,
    /// The bank has it.
    Paid,
    /// The download.
    Goods,
    /// The bank asks for its own format.
    Format,
}

impl Kind {
    /// Its caption.
    pub fn text(self) -> String {
        let text = match self {
            Self::Buy => translated!("shop.kind.buy"),
            Self::Check => translated!("shop.kind.check"),
            Self::Ok => translated!("shop.kind.ok"),
            Self::Charge => translated!("shop.kind.charge"),
            Self::Paid => translated!("shop.kind.paid"),
            Self::Goods => translated!("shop.kind.goods"),
            Self::Format => translated!("shop.kind.format"),
        };
        text.to_owned()
    }
}

/// What the attacker sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attack {
    /// An exact copy.
    Replay,
    /// An altered copy.
    Forgery,
}

impl Attack {
    /// Its caption.
    pub fn text(self) -> String {
        let text = match self {
            Self::Replay => translated!("shop.attack.replay"),
            Self::Forgery => translated!("shop.attack.forgery"),
        };
        text.to_owned()
    }
}

/// Why a message never arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    /// The network lost it.
    Lost,
    /// The learner dropped it.
    ByHand,
    /// The narrow link had no room.
    QueueFull,
    /// Its receiver had moved.
    OldAddress,
    /// The bank's border was closed.
    Firewall,
}

impl Loss {
    /// Its caption.
    pub fn text(self) -> String {
        let text = match self {
            Self::Lost => translated!("shop.loss.lost"),
            Self::ByHand => translated!("shop.loss.by-hand"),
            Self::QueueFull => translated!("shop.loss.queue-full"),
            Self::OldAddress => translated!("shop.loss.old-address"),
            Self::Firewall => translated!("shop.loss.firewall"),
        };
        text.to_owned()
    }
}
