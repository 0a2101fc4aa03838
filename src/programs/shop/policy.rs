//! The shop's defences against faults, and the policy that enables them on a node.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::Order;
use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};

use super::{ANN, BANK, SHOP, label};

/// A measure that the buyer, shop or bank can take against a network fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Defence {
    /// The buyer repeats the request after a timeout.
    Retry,
    /// Idempotency keys: the bank charges each invoice only once.
    Key,
    /// Retries wait longer each time.
    Backoff,
    /// One call checks the card and charges it.
    Batch,
    /// The goods are run-length encoded.
    Compress,
    /// The shop signs its calls, and the bank rejects calls without a valid signature.
    Sign,
    /// The shop looks up the bank's address when a call gets no reply.
    Lookup,
    /// The bank sends back any message that it cannot decode, and the shop resends it in the bank's format.
    Negotiate,
}

impl Defence {
    /// All defences, indexed by `defence as usize`.
    pub const ALL: [Self; 8] = [
        Self::Retry,
        Self::Key,
        Self::Backoff,
        Self::Batch,
        Self::Compress,
        Self::Sign,
        Self::Lookup,
        Self::Negotiate,
    ];

    /// Returns the ID of this protective measure, such as `retry`. The ID names both the scene setting (dial)
    /// and the command that switch the measure. A command argument of 0 disables it, and any other value
    /// enables it.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Retry => "retry",
            Self::Key => "key",
            Self::Backoff => "backoff",
            Self::Batch => "batch",
            Self::Compress => "compress",
            Self::Sign => "sign",
            Self::Lookup => "lookup",
            Self::Negotiate => "negotiate",
        }
    }

    /// Returns the defence with the given ID, if there is one.
    pub fn named(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|defence| defence.id() == id)
    }

    /// Returns the nodes that implement this protective measure, and so must be told when it is switched on
    /// or off.
    pub const fn nodes(self) -> &'static [NodeId] {
        match self {
            Self::Retry | Self::Backoff => &[ANN],
            Self::Key | Self::Batch | Self::Compress | Self::Lookup => &[SHOP],
            Self::Sign | Self::Negotiate => &[SHOP, BANK],
        }
    }
}

/// The fault-handling settings of the buyer, shop or bank: which protective measures (defences) are enabled,
/// and the retry timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Policy {
    /// Whether each protective measure, such as retrying or signing, is enabled. Indexed by
    /// `Defence as usize`.
    pub defences: [bool; 8],
    /// How long the buyer waits before her first retry.
    pub timeout: Duration,
}

impl Policy {
    /// The minimum retry timeout.
    pub const MIN_TIMEOUT: Duration = Duration::millis(500);
    /// The maximum retry timeout.
    pub const MAX_TIMEOUT: Duration = Duration::secs(6);

    /// Clamps `timeout` to the allowed range.
    pub fn clamp_timeout(timeout: Duration) -> Duration {
        timeout.clamp(Self::MIN_TIMEOUT, Self::MAX_TIMEOUT)
    }

    pub(super) fn has(&self, defence: Defence) -> bool {
        self.defences[defence as usize]
    }

    pub(super) fn configure(&mut self, order: &Order) {
        if let Some(defence) = Defence::named(&order.what) {
            self.defences[defence as usize] = order.number != 0;
        } else if order.what == label::TIMEOUT {
            self.timeout = Self::clamp_timeout(Duration(order.number));
        }
    }
}

/// Serialises the enabled `Defence` values as a list of names rather than as flags, so that a node's state is
/// readable when inspected.
impl Serialize for Policy {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let on: Vec<_> =
            Defence::ALL.into_iter().filter(|&defence| self.has(defence)).map(Defence::id).collect();
        let mut map = serializer.serialize_map(Some(2))?;
        map.serialize_entry("defences", &on)?;
        map.serialize_entry("timeout", &self.timeout)?;
        map.end()
    }
}
