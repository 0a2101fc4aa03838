//! The playground's fault and defence switches, and how changes to them are recorded as acts on the tape.

use lightcone_engine::base::Duration;
use lightcone_engine::sim::{Act, Setup};
use lightcone_programs::shop::{ANN, Buyer, Defence, Policy, label};

/// The fault IDs of the eight fallacies, in their conventional order.
pub const FALLACIES: [&str; 8] = [
    "reliable",
    "latency",
    "bandwidth",
    "secure",
    "topology",
    "administrator",
    "transport-cost",
    "homogeneous",
];

pub(super) const TIMEOUT: Duration = Duration::secs(2);

/// The playground's settings: which faults and defences are enabled, and the retry timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Switches {
    /// Whether each fault in [`FALLACIES`] is enabled.
    pub broken: [bool; 8],
    /// Whether each defence in [`Defence::ALL`] is enabled.
    pub defences: [bool; 8],
    /// How long the customer waits before the first retry, between 0.5 s and 6 s.
    pub timeout: Duration,
}

impl Default for Switches {
    fn default() -> Self {
        Self { broken: [false; 8], defences: [false; 8], timeout: TIMEOUT }
    }
}

impl Switches {
    /// Returns the switch settings at the start of a run.
    pub(super) fn of(setup: &Setup) -> Self {
        let broken =
            FALLACIES.map(|id| setup.faults.iter().any(|fault| fault.entry.id == id && !fault.is_held));
        match (setup.spawn)(ANN).as_any().downcast_ref::<Buyer>() {
            Some(buyer) => Self { broken, defences: buyer.policy.defences, timeout: buyer.policy.timeout },
            None => Self { broken, ..Self::default() },
        }
    }

    /// Returns whether `defence` is enabled.
    pub const fn has(&self, defence: Defence) -> bool {
        self.defences[defence as usize]
    }

    /// Returns whether `fault` is enabled, that is, whether its assumption is broken.
    pub fn is_broken(&self, fault: &str) -> bool {
        FALLACIES.into_iter().zip(self.broken).any(|switch| switch == (fault, true))
    }

    /// Applies a change to one switch.
    pub fn apply(&mut self, flip: Flip) {
        match flip {
            Flip::Fault(fault, is_broken) => self.broken[fault] = is_broken,
            Flip::Defence(defence, is_on) => self.defences[defence as usize] = is_on,
            Flip::Timeout(timeout) => self.timeout = Policy::clamp_timeout(timeout),
        }
    }
}

/// A change to one of the playground's switches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flip {
    /// Enables (`true`) or disables the fault at this index of [`FALLACIES`].
    Fault(usize, bool),
    /// Enables (`true`) or disables a defence.
    Defence(Defence, bool),
    /// Sets the customer's retry timeout.
    Timeout(Duration),
}

impl Flip {
    /// Returns the engine actions that make this change to the shop's settings. Apply them all before
    /// advancing the simulation.
    pub fn acts(self) -> Vec<Act> {
        let order = |node, what: &str, number| Act::Order { node, what: what.to_owned(), number };
        match self {
            Self::Fault(fault, is_broken) => {
                vec![Act::Assume { fault: FALLACIES[fault].to_owned(), held: !is_broken }]
            }
            Self::Defence(defence, is_on) => {
                defence.nodes().iter().map(|&node| order(node, defence.id(), u64::from(is_on))).collect()
            }
            Self::Timeout(timeout) => vec![order(ANN, label::TIMEOUT, timeout.0)],
        }
    }

    /// Converts a recorded engine action back into the setting change that produced it. A change may produce
    /// several actions, and only the first is recognised. Returns `None` for any other action.
    pub(super) fn of(act: &Act) -> Option<Self> {
        match act {
            Act::Assume { fault, held } => {
                Some(Self::Fault(FALLACIES.iter().position(|id| id == fault)?, !held))
            }
            Act::Order { node: ANN, what, number } if what == label::TIMEOUT => {
                Some(Self::Timeout(Policy::clamp_timeout(Duration(*number))))
            }
            Act::Order { node, what, number } => {
                let defence = Defence::named(what).filter(|defence| defence.nodes()[0] == *node)?;
                Some(Self::Defence(defence, *number != 0))
            }
            _ => None,
        }
    }
}
