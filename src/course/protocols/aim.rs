//! The keys of the protocol file that tell the Lab and the search where to aim a fault.
//!
//! All are optional. Each event is a send, written as in a scenario's `step`.
//!
//! - `clients`: the nodes that only use the protocol, as in `C1`. The Lab prefers faults that spare them.
//! - `tolerates`: the nodes that may stay crashed without stopping progress. Write `a minority of`, `one of`
//!   or `any of`, and the nodes. Repeat the line for each group. The search reports a blocked run only if
//!   every other crash is repaired.
//! - `search runs`: the search's default budget, if 40,000 runs take more than a few seconds. A run of more
//!   than twice the healthy length gets a share of it.
//! - `lose`: the message whose loss the Lab tries first, as in `3rd send "AppendEntries" at S1`.
//! - `alter`: the message that the attacker alters if a replay does no harm, and the value of `secure.byte`,
//!   as in `send "go" at C | 1`.

use lightcone_engine::base::{MessageId, NodeId};
use lightcone_engine::sim::{Engine, Trace};

use super::checks;
use super::fault_model::FaultModel;
use super::lanes::node_ids;
use crate::lesson::{Pick, Reader};
use crate::scenes::{Evidence, RunSpec};

/// Where a fault teaches the most about a protocol.
#[derive(Debug, Default)]
pub struct Aim {
    /// The IDs of the nodes that only use the protocol, and that faults should therefore spare.
    clients: Vec<&'static str>,
    /// The send of the message to lose.
    lose: Option<Pick>,
    /// The send of the message to alter, and the value of `secure.byte`.
    alter: Option<(Pick, u8)>,
    /// The groups of nodes of which some may stay crashed without blocking the protocol.
    tolerated: Vec<(Share, Vec<&'static str>)>,
    search_runs: Option<u64>,
    /// The only faults that the protocol claims to survive, if it lists them.
    pub(super) model: Option<FaultModel>,
}

#[derive(Clone, Copy, Debug)]
enum Share {
    Minority,
    One,
    Any,
}

/// The default budget of a search. Most protocols make this many runs in a few seconds.
const SEARCH_RUNS: u64 = 40_000;

impl Aim {
    pub(super) const KEYS: [&'static str; 5] = ["clients", "lose", "alter", "tolerates", "search runs"];

    /// Reads a line with one of [`Self::KEYS`].
    pub(super) fn read(
        &mut self,
        (run, reader): (&RunSpec, &Reader),
        key: &str,
        value: &'static str,
    ) -> Result<(), String> {
        const FORM: &str = "write `alter: EVENT | BYTE`, as in `alter: send \"yes\" | 1`";
        match key {
            "clients" => self.clients = node_ids(run, value)?,
            "tolerates" => {
                let (share, nodes) = match value.split_once(" of ") {
                    Some(("a minority", nodes)) => (Share::Minority, nodes),
                    Some(("one", nodes)) => (Share::One, nodes),
                    Some(("any", nodes)) => (Share::Any, nodes),
                    _ => {
                        return Err("write `tolerates: a minority of NODES`, `one of` or `any of`".to_owned());
                    }
                };
                self.tolerated.push((share, node_ids(run, nodes)?));
            }
            "search runs" => {
                self.search_runs = Some(value.parse().map_err(|_| "write `search runs: 15000`")?);
            }
            "lose" => self.lose = Some(reader.pick(value)?),
            _ => {
                let (event, byte) = value.split_once(" | ").ok_or(FORM)?;
                self.alter = Some((reader.pick(event)?, byte.parse().map_err(|_| FORM)?));
            }
        }
        Ok(())
    }

    /// Returns whether faults should spare the sender or the receiver of `message`.
    pub fn involves_client(&self, trace: &Trace, message: MessageId) -> bool {
        self.is_client(trace, trace.sender(message)) || self.is_client(trace, trace.receiver(message))
    }

    /// Returns whether faults should spare `node`.
    pub fn is_client(&self, trace: &Trace, node: NodeId) -> bool {
        self.clients.contains(&trace.name(node))
    }

    /// Returns the default number of runs that a search for a failure tries.
    pub fn search_runs(&self) -> u64 {
        self.search_runs.unwrap_or(SEARCH_RUNS)
    }

    /// Returns whether the protocol needs a majority of some nodes, and lacks it while the nodes `down` stay crashed.
    pub(super) fn lacks_majority(&self, trace: &Trace, down: &[NodeId]) -> bool {
        self.tolerated.iter().filter(|it| matches!(it.0, Share::Minority)).any(|(_, group)| {
            let members = Vec::from_iter(down.iter().copied().filter(|it| group.contains(&trace.name(*it))));
            !self.tolerates(trace, &members)
        })
    }

    /// Returns whether the protocol claims to make progress while the nodes `down` stay crashed.
    pub(super) fn tolerates(&self, trace: &Trace, down: &[NodeId]) -> bool {
        if let Some(model) = &self.model {
            return model.tolerates(down);
        }
        down.iter().all(|node| {
            self.tolerated.iter().any(|(share, group)| {
                let is_member = |node: &NodeId| group.contains(&trace.name(*node));
                let crashed = down.iter().copied().filter(is_member).count();
                is_member(node)
                    && match share {
                        Share::Minority => {
                            2 * crashed < NodeId::first(trace.nodes()).filter(is_member).count()
                        }
                        Share::One => crashed == 1,
                        Share::Any => true,
                    }
            })
        })
    }

    /// Returns the message to lose, if the protocol names one and `trace` has it.
    pub fn message_to_lose(&self, trace: &Trace) -> Option<MessageId> {
        trace.message(self.lose.as_ref()?.find(trace)?)
    }

    /// Returns the message to alter and the value of `secure.byte`, if the protocol names one and `trace` has it.
    pub fn message_to_alter(&self, trace: &Trace) -> Option<(MessageId, u8)> {
        let (pick, byte) = self.alter.as_ref()?;
        Some((trace.message(pick.find(trace)?)?, *byte))
    }
}

/// Returns the majority of servers that did not need any of the `missed` messages. Returns `None` if there is no
/// such majority, or the protocol has no leader.
pub fn unaffected_majority(run: &RunSpec, engine: &Engine, missed: &[MessageId]) -> Option<Vec<NodeId>> {
    checks::unaffected_majority(&Evidence::new(engine, run, true), missed)
}
