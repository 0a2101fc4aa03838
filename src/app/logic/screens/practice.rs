//! The Practice screen: the address of a generated problem, a learner's attempt at it, and its pictures for
//! screen and paper.

mod attempt;
pub mod authored;
pub mod credit;
pub mod entry_points;
pub mod exam;
mod given;
mod picture;
mod sheet;
mod working;

use lightcone_analysis::practice::{Answer, Kind, Problem, Property, Size, Task};
use lightcone_words::say;

pub use self::attempt::{Attempt, Feedback};
pub(crate) use self::picture::key_layout;
pub use self::picture::{paper, paper_without_boxes};
pub use self::working::working_box;
use crate::logic::storage::keys::{Key, REVEALED};

/// Returns `text`, with an extra remark if the problem's solution has FIFO and total order but not causal
/// order. The remark explains how that is possible.
pub fn with_remark(problem: &Problem, text: &str) -> String {
    let is_needed = match problem.task {
        Task::Construct(property) => property == Property::TotalNotCausal,
        Task::Delivery => {
            matches!(problem.key(), Answer::Delivery { holds: [Some(true), Some(false), Some(true)], .. })
        }
        _ => false,
    };
    if is_needed { format!("{text} {}", say!("practice.delivery.no-broadcast")) } else { text.to_owned() }
}

/// Returns the seed to use for a graded problem. For `Kind::Construct`, the seed selects the task, so it is
/// mapped to a task whose difficulty matches `size`. Other kinds use `seed` unchanged.
pub(crate) fn graded_seed(kind: Kind, size: Size, seed: u64) -> u64 {
    match (kind, size) {
        (Kind::Construct, Size::Small) => 1 + seed % 3,
        (Kind::Construct, Size::Medium) => 4 + seed % 4,
        (Kind::Construct, Size::Large) => 8 + seed % 3,
        _ => seed,
    }
}

/// Identifies a generated practice problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Address {
    /// The kind of problem.
    pub kind: Kind,
    /// The size of the problem.
    pub size: Size,
    /// The seed from which the problem is generated.
    pub seed: u64,
}

impl Address {
    /// Parses the path segments `KIND[/SEED[/SIZE]]`.
    pub(crate) fn parse(parts: &[&str]) -> Option<Self> {
        let kind = Kind::named(parts.first().filter(|_| parts.len() <= 3)?)?;
        let seed = parts.get(1).map_or(Some(1), |seed| seed.parse().ok())?;
        let size = parts.get(2).map_or(Some(Size::default()), |size| Size::named(size))?;
        Some(Self { kind, size, seed })
    }

    /// Returns the part of the URL fragment after `#practice/`.
    pub fn path(self) -> String {
        let path = format!("{}/{}", self.kind.id(), self.seed);
        if self.size == Size::default() { path } else { format!("{path}/{}", self.size.id()) }
    }

    /// Returns the one-based level of a problem of `Kind::Construct`, whose seeds repeat a few fixed tasks.
    pub fn level(self) -> u64 {
        let task = Property::of_seed(self.seed);
        (1..=Property::ALL.len() as u64).find(|level| Property::of_seed(*level) == task).unwrap_or(1)
    }

    /// Returns the word that identifies this problem in the stored results of its kind: `SEED/SIZE`, or the level.
    pub fn entry(self) -> String {
        match self.kind {
            Kind::Construct => self.level().to_string(),
            _ => format!("{}/{}", self.seed, self.size.id()),
        }
    }

    /// Returns whether the learner has seen this problem's answer. `stored` reads the browser's storage.
    pub fn is_revealed(self, stored: &dyn Fn(&Key) -> Option<String>) -> bool {
        let entry = self.entry();
        stored(&REVEALED.of(self.kind.id())).is_some_and(|all| all.split_whitespace().any(|it| it == entry))
    }

    /// Generates the problem that this address identifies.
    pub fn problem(self) -> Problem {
        Problem::generate(self.kind, self.size, self.seed)
    }
}
