//! The playground's switches, and their flips as acts on the tape.

use lightcone_engine::base::Duration;
use lightcone_engine::sim::{Act, Setup};
use lightcone_programs::shop::{ANN, Buyer, Defence, Policy, label};

/// The ids of the eight faults, in the usual order.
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

/// Where all switches stand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Switches {
    /// Which assumptions of [`FALLACIES`] are broken.
    pub broken: [bool; 8],
    /// Which of [`Defence::ALL`] are on.
    pub defences: [bool; 8],
    /// How long Ann waits before her first retry: from 0.5 s to 6 s.
    pub timeout: Duration,
}

impl Default for Switches {
    fn default() -> Self {
        Self { broken: [false; 8], defences: [false; 8], timeout: TIMEOUT }
    }
}

impl Switches {
    /// Where they stand at the start of a run.
    pub(super) fn of(setup: &Setup) -> Self {
        let broken =
            FALLACIES.map(|id| setup.faults.iter().any(|fault| fault.entry.id == id && !fault.is_held));
        match (setup.spawn)(ANN).as_any().downcast_ref::<Buyer>() {
            Some(buyer) => Self { broken, defences: buyer.policy.defences, timeout: buyer.policy.timeout },
            None => Self { broken, ..Self::default() },
        }
    }

    /// Whether a defence is on.
    pub const fn has(&self, defence: Defence) -> bool {
        self.defences[defence as usize]
    }

    /// Whether the assumption of this fault is broken.
    pub fn is_broken(&self, fault: &str) -> bool {
        FALLACIES.into_iter().zip(self.broken).any(|switch| switch == (fault, true))
    }

    /// Flips one.
    pub fn apply(&mut self, flip: Flip) {
        match flip {
            Flip::Fault(fault, is_broken) => self.broken[fault] = is_broken,
            Flip::Defence(defence, is_on) => self.defences[defence as usize] = is_on,
            Flip::Timeout(timeout) => self.timeout = Policy::clamp_timeout(timeout),
        }
    }
}

/// A change of one switch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flip {
    /// The assumption at this index of [`FALLACIES`] is broken, or held again.
    Fault(usize, bool),
    /// A defence is switched on or off.
    Defence(Defence, bool),
    /// The timeout is set.
    Timeout(Duration),
}

impl Flip {
    /// The acts that carry it out, to be given with no step between them.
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

    /// The flip whose first act this is.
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
