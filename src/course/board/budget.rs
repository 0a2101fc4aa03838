//! How often each kind of move may be made.

use lightcone_engine::base::NodeId;
use lightcone_words::{say, translated};

use super::Verb;

/// The largest number in a budget's text.
const MAX: u8 = 99;

/// How many moves of each kind are allowed. By default only deliveries and timers are, without a limit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Budget {
    /// `None` for no limit.
    pub deliveries: Option<u8>,
    /// `None` for no limit.
    pub rings: Option<u8>,
    /// Of messages between two nodes.
    pub losses: u8,
    /// Of messages between two nodes.
    pub copies: u8,
    /// Of all nodes together.
    pub restarts: u8,
    /// A bit for each node that may be restarted; none for all.
    pub restartable: u32,
}

impl Budget {
    /// Reads `lose 1, copy 2, ring 3, restart 1 Lyra Orion`.
    ///
    /// # Errors
    /// What is wrong, and how to write it.
    pub fn read(text: &str, nodes: &[String]) -> Result<Self, String> {
        let mut budget = Self::default();
        for item in text.split(',').map(str::trim).filter(|item| !item.is_empty()) {
            let words: Vec<&str> = item.split_whitespace().collect();
            let count = words.get(1).and_then(|count| count.parse().ok()).filter(|count| *count <= MAX);
            match (words[0], count, words.len()) {
                ("deliver" | "ring", _, 1) => {}
                ("deliver", Some(count), 2) => budget.deliveries = Some(count),
                ("ring", Some(count), 2) => budget.rings = Some(count),
                ("lose", Some(count), 2) => budget.losses = count,
                ("copy", Some(count), 2) => budget.copies = count,
                ("restart", Some(count), _) => {
                    budget.restarts = count;
                    for name in &words[2..] {
                        let place = nodes.iter().position(|node| node == name).ok_or_else(|| {
                            format!("there is no node {name:?}; choose one of {}", nodes.join(", "))
                        })?;
                        budget.restartable |= 1 << place;
                    }
                }
                _ => {
                    return Err(format!(
                        "{item:?} is not a budget; write `deliver`, `ring`, `lose`, `copy` or `restart` \
                         with a number up to {MAX}, as in `lose 1, restart 1`"
                    ));
                }
            }
        }
        Ok(budget)
    }

    /// How many moves of a kind it allows; `None` for no limit.
    pub fn count(self, verb: Verb) -> Option<u8> {
        match verb {
            Verb::Deliver => self.deliveries,
            Verb::Ring => self.rings,
            Verb::Lose => Some(self.losses),
            Verb::Copy => Some(self.copies),
            Verb::Restart => Some(self.restarts),
            Verb::Script => None,
        }
    }

    /// The bounds of a search within it, as the end of a sentence. `nodes` are the nodes' names.
    pub fn in_words(self, nodes: &[String]) -> String {
        match self.limits(nodes) {
            limits if limits.is_empty() => translated!("board.no-faults").to_owned(),
            limits => say!("board.bounds", limits),
        }
    }

    /// `3 timers, 1 copy`.
    pub(crate) fn limits(self, nodes: &[String]) -> String {
        let counted = |count: Option<u8>, one: &str, many: &dyn Fn(u8) -> String| {
            count.map(|count| if count == 1 { one.to_owned() } else { many(count) })
        };
        let some = |count: u8| Some(count).filter(|count| *count > 0);
        let names = (0..).zip(nodes).filter(|(node, _)| self.may_restart(NodeId(*node)));
        let names: Vec<&str> = names.map(|(_, name)| name.as_str()).collect();
        let of_nodes = |restarts: String| match self.restartable {
            0 => restarts,
            _ => say!("board.restarts-of", restarts, nodes = names.join(", ")),
        };
        let limits = [
            counted(self.deliveries, translated!("board.delivery"), &|count| say!("board.deliveries", count)),
            counted(self.rings, translated!("board.ring"), &|count| say!("board.rings", count)),
            counted(some(self.losses), translated!("board.loss"), &|count| say!("board.losses", count)),
            counted(some(self.copies), translated!("board.copy"), &|count| say!("board.copies", count)),
            counted(some(self.restarts), translated!("board.restart"), &|count| {
                say!("board.restarts", count)
            })
            .map(of_nodes),
        ];
        limits.into_iter().flatten().collect::<Vec<_>>().join(", ")
    }

    pub(crate) fn allows(self, verb: Verb) -> bool {
        self.count(verb) != Some(0)
    }

    pub(crate) fn may_restart(self, node: NodeId) -> bool {
        self.restartable == 0 || self.restartable.checked_shr(node.0.into()).is_some_and(|bits| bits & 1 == 1)
    }

    /// What is left after an allowed move.
    pub(crate) fn after(mut self, verb: Verb) -> Self {
        match verb {
            Verb::Deliver => self.deliveries = self.deliveries.map(|count| count - 1),
            Verb::Ring => self.rings = self.rings.map(|count| count - 1),
            Verb::Lose => self.losses -= 1,
            Verb::Copy => self.copies -= 1,
            Verb::Restart => self.restarts -= 1,
            Verb::Script => {}
        }
        self
    }
}
