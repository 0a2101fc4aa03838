//! A scene's script: the schedule of external inputs to a run. Must not depend on any particular scene.

use std::sync::Arc;

use serde::Serialize;

use super::Codec;
use super::cast::Member;
use super::monitor::{Monitor, Shared};
use super::program::Order;
use super::tape::Act;
use super::word::Word;
use crate::base::{Duration, NodeId, TrueTime};

/// One step of a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScriptStep {
    /// Gives a command to a node.
    Order(NodeId, Order),
    /// Applies an intervention, such as a crash or a partition.
    Act(Act),
}

/// A schedule of node commands and interventions, such as crashes, at fixed simulated times. Running each
/// entry takes one engine step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Script {
    pub(crate) steps: Vec<(TrueTime, ScriptStep)>,
    /// Interventions that take no turn of their own, each with the entry of `steps` whose turn it shares.
    pub(crate) extra_acts: Vec<((TrueTime, ScriptStep), Act)>,
    pub(crate) cast: &'static [Member],
    pub(crate) monitor: Option<Shared>,
    pub(crate) is_verbatim: bool,
    pub(crate) is_fifo: bool,
    pub(crate) delays_keep_order: bool,
    pub(crate) has_silent_timers: bool,
    pub(crate) first_exempt: Option<NodeId>,
    pub(crate) processes: Vec<Vec<NodeId>>,
    /// The encoded values that are on the nodes' disks before their programs start.
    pub(crate) disks: Vec<(NodeId, Word, Vec<u8>)>,
    pub(crate) struck: Option<Arc<[String]>>,
}

impl Script {
    /// Sets the nodes' display names and icons, which do not affect the run.
    #[doc(hidden)]
    pub fn cast(&mut self, cast: &'static [Member]) -> &mut Self {
        self.cast = cast;
        self
    }

    /// Installs a monitor that checks invariants during the run.
    #[doc(hidden)]
    pub fn monitor(&mut self, monitor: Arc<dyn Monitor>) -> &mut Self {
        self.monitor = Some(Shared(monitor));
        self
    }

    /// Disables rewording and translation, so that event labels, state panels and message summaries are shown
    /// exactly as written. Intended for a user's own programs.
    #[doc(hidden)]
    pub fn verbatim(&mut self) -> &mut Self {
        self.is_verbatim = true;
        self
    }

    /// Makes every link deliver its packets in order, regardless of faults. The user can still reorder them.
    #[doc(hidden)]
    pub fn fifo(&mut self) -> &mut Self {
        self.is_fifo = true;
        self
    }

    /// Like [`Self::fifo`], but a message that the user delays also holds up those behind it.
    #[doc(hidden)]
    pub fn strict_fifo(&mut self) -> &mut Self {
        self.delays_keep_order = true;
        self.fifo()
    }

    /// Makes timers expire without recording an event, so that they do not advance the logical clocks.
    #[doc(hidden)]
    pub fn silent_timers(&mut self) -> &mut Self {
        self.has_silent_timers = true;
        self
    }

    /// Protects the links of `node`, and of every node with a higher ID, from faults. A cut affects those
    /// links only if it explicitly names a protected node.
    #[doc(hidden)]
    pub fn exempt_from(&mut self, node: NodeId) -> &mut Self {
        self.first_exempt = Some(node);
        self
    }

    /// Puts `nodes`, none of which is in another such group, in one process. No fault affects the messages
    /// between them, and they crash, restart, pause and are partitioned together.
    #[doc(hidden)]
    pub fn share_process(&mut self, nodes: Vec<NodeId>) -> &mut Self {
        self.processes.push(nodes);
        self
    }

    /// Schedules a command for `node`. `after` is measured from the start of the run.
    pub fn order(&mut self, after: Duration, node: NodeId, what: impl Into<Word>, number: u64) -> &mut Self {
        self.steps
            .push((TrueTime::ZERO + after, ScriptStep::Order(node, Order { what: what.into(), number })));
        self
    }

    /// Puts `value` on the disk of `node` before its program starts, as if it had been persisted under `key`.
    #[doc(hidden)]
    pub fn give_disk<V: Serialize>(&mut self, node: NodeId, key: &'static str, value: &V) -> &mut Self {
        let mut bytes = Vec::new();
        Codec::Compact.encode(value, &mut bytes);
        self.disks.push((node, Word::new(key), bytes));
        self
    }

    /// Makes every program leave out the safeguards with these IDs. See [`super::Context::guard`].
    #[doc(hidden)]
    pub fn strike(&mut self, ids: Vec<String>) -> &mut Self {
        self.struck = (!ids.is_empty()).then(|| ids.into());
        self
    }

    /// Keeps only the steps for which `is_kept` returns `true`.
    #[doc(hidden)]
    pub fn retain(&mut self, is_kept: impl Fn(&ScriptStep) -> bool) {
        self.steps.retain(|(_, step)| is_kept(step));
    }

    /// Schedules an intervention. `after` is measured from the start of the run.
    pub fn act(&mut self, after: Duration, act: Act) -> &mut Self {
        self.steps.push((TrueTime::ZERO + after, ScriptStep::Act(act)));
        self
    }

    /// Adds `act` to the turn of the intervention that was scheduled last, so that later turns keep their
    /// numbers. Use it only for fault settings, because searches over interleavings do not see it.
    #[doc(hidden)]
    pub fn act_in_same_turn(&mut self, act: Act) -> &mut Self {
        let last = self.steps.iter().rfind(|(_, step)| matches!(step, ScriptStep::Act(_)));
        self.extra_acts.extend(last.map(|step| (step.clone(), act)));
        self
    }
}
