//! The defences, and which of them a node uses.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::Order;
use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};

use super::{ANN, BANK, SHOP, label};

/// What the programs can do about a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Defence {
    /// The buyer asks again after a timeout.
    Retry,
    /// The bank charges each invoice once.
    Key,
    /// Retries wait longer each time.
    Backoff,
    /// One call checks the card and charges it.
    Batch,
    /// The goods are run-length encoded.
    Compress,
    /// The shop signs its calls, and the bank refuses others.
    Sign,
    /// The shop looks the bank's address up when a call gets no answer.
    Lookup,
    /// The bank returns what it cannot read, and the shop repeats it in the bank's format.
    Negotiate,
}

impl Defence {
    /// All of them; `defence as usize` is the index.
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

    /// The name of its dial, and of the order that switches it: off with the number 0, else on.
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

    /// The defence of this id.
    pub fn named(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|defence| defence.id() == id)
    }

    /// The nodes that must be told when it is switched.
    pub const fn nodes(self) -> &'static [NodeId] {
        match self {
            Self::Retry | Self::Backoff => &[ANN],
            Self::Key | Self::Batch | Self::Compress | Self::Lookup => &[SHOP],
            Self::Sign | Self::Negotiate => &[SHOP, BANK],
        }
    }
}

/// A node's configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Policy {
    /// Which defences are on.
    pub defences: [bool; 8],
    /// How long the buyer waits before her first retry.
    pub timeout: Duration,
}

impl Policy {
    /// The shortest timeout.
    pub const MIN_TIMEOUT: Duration = Duration::millis(500);
    /// The longest timeout.
    pub const MAX_TIMEOUT: Duration = Duration::secs(6);

    /// The nearest timeout in range.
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

/// By name, for the inspector.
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
