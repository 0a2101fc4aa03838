//! The simulation engine, which takes the next entry from the event queue, executes it and records it.
//!
//! The engine coordinates the nodes, network, queue and trace. All mutable state of a run is in [`State`] and
//! [`Network`], which are plain data and can be saved and restored. Everything recorded goes into the trace.
//! Must not depend on which faults, programs or scenes exist.

mod acts;
mod agents;
mod cards;
mod commands;
mod defences;
mod digest;
mod explain;
mod fault_filter;
mod halts;
mod inspect;
mod network_context;
mod plans;
mod processes;
mod record;
mod rules;
mod setup;
mod state;
#[cfg(test)]
mod tests;
mod turns;

use std::sync::Arc;

use lightcone_words::say;

use super::context::Outbox;
use super::effects::Effects;
use super::network::Network;
use super::node::TurnInput;
use super::queue::Queue;
use super::tape::{Act, Action, Tape};
use super::trace::Trace;
use crate::base::{Chance, NodeId, Seed, TrueTime};
use crate::clocks::Oscillator;

pub use cards::NodeCard;
pub use digest::StateDigest;
pub use explain::HandlerRecord;
pub use setup::{Ended, FaultSetting, Limits, Setup, Turn};
pub(super) use state::Snapshot;
use state::{FaultState, ForcedTurn, Pending, State};

/// A simulation run: its setup, its current state and its trace so far.
#[derive(Clone)]
pub struct Engine {
    setup: Arc<Setup>,
    state: State,
    network: Network,
    trace: Trace,
    tape: Tape,
    is_lenient: bool,
    /// Whether the engine only wraps an existing trace, and so cannot simulate anything further.
    is_record: bool,
    /// Whether messages intercepted by an agent (such as an attacker) are also decoded into text for display.
    /// The agent's behaviour does not depend on that text.
    describes_payloads: bool,
    /// The source of the programs' random streams.
    chance: Chance,
    scratch: Scratch,
}

/// Buffers that are reused between turns to avoid allocation. They carry no state from one turn to the next.
#[derive(Clone, Default)]
struct Scratch {
    outbox: Outbox,
    effects: Effects,
    touched: Vec<network_context::Touched>,
    /// The published values that the monitor has yet to see, each with the number of events before it.
    published: Vec<(usize, super::Published)>,
    /// The records of the handler calls, which do accumulate. `None` unless the run is being explained.
    explainer: Option<explain::Explainer>,
}

impl Engine {
    /// Creates a run in its initial state, with every program started and no turn taken.
    #[doc(hidden)]
    pub fn new(setup: Arc<Setup>) -> Self {
        Self::with_tape(setup, Tape::default(), false)
    }

    /// Creates a run that replays the interventions recorded on `tape`, each at its original step.
    ///
    /// An intervention whose target does not exist ends the run with an error message. If `is_lenient` is
    /// set, it is skipped instead. This is needed when minimising a failing run.
    #[doc(hidden)]
    pub fn with_tape(setup: Arc<Setup>, tape: Tape, is_lenient: bool) -> Self {
        let clocks: Vec<Oscillator> = setup.nodes.iter().map(|spec| Oscillator::new(spec.clock)).collect();
        let names = setup.nodes.iter().map(|spec| spec.name.clone()).collect();
        let mut engine = Self {
            trace: Trace::new(names, clocks).with_cast(setup.script.cast, setup.script.is_verbatim),
            chance: Chance::new(setup.seed, "program"),
            state: State::at_start(&setup, Queue::default()),
            network: Network::new(Arc::new(setup.topology.clone())).with_rules_of(&setup.script),
            setup,
            tape,
            is_lenient,
            is_record: false,
            describes_payloads: true,
            scratch: Scratch::default(),
        };
        engine.begin();
        engine
    }

    /// Restarts the run and its tape from the beginning with another seed. Equivalent to [`Self::with_tape`],
    /// but reuses this engine's allocations.
    #[doc(hidden)]
    #[must_use]
    pub fn start_anew(self, seed: Seed) -> Self {
        let Self {
            mut setup,
            state,
            mut network,
            mut trace,
            tape,
            is_lenient,
            describes_payloads,
            scratch,
            ..
        } = self;
        let mut queue = state.queue;
        Arc::make_mut(&mut setup).seed = seed;
        network.start_anew();
        queue.clear();
        trace.start_anew();
        let state = State::at_start(&setup, queue);
        let chance = Chance::new(seed, "program");
        let is_record = false;
        let mut engine = Self {
            setup,
            state,
            network,
            trace,
            tape,
            is_lenient,
            is_record,
            describes_payloads,
            chance,
            scratch,
        };
        engine.begin();
        engine
    }

    fn begin(&mut self) {
        // Apply any fault filters and planned faults at the start of the tape. A rejected one stays pending,
        // and ends the run when the tape is replayed.
        while let Some(Action { after_turn: 0, act }) = self.tape.actions().get(self.state.actions).cloned()
            && act.can_apply_before_start()
            && self.execute(&act, "script").is_ok()
        {
            self.state.actions += 1;
        }
        let steps: Vec<TrueTime> = self.setup.script.steps.iter().map(|(at, _)| *at).collect();
        for (index, at) in steps.into_iter().enumerate() {
            self.state.queue.push(at, Pending::Script(index as u32));
        }
        for slot in 0..self.setup.faults.len() {
            if !self.setup.faults[slot].is_held {
                self.enable_fault(slot);
            }
        }
        for node in NodeId::first(self.setup.nodes.len()) {
            self.run_program(node, &TurnInput::Start);
        }
    }

    /// Advances the simulation by one step (turn), after applying any recorded interventions that are due.
    ///
    /// # Errors
    /// Returns the reason if no step can be taken. Further calls return the same error until an intervention
    /// is applied.
    pub fn step(&mut self) -> Result<Turn, Ended> {
        while self.has_action_here() {
            self.follow_tape()?;
        }
        self.turn()
    }

    /// Applies the next recorded intervention on the tape if it is due. Returns whether one was due.
    ///
    /// # Errors
    /// Fails if the intervention is invalid, unless the run was created with `is_lenient`.
    #[doc(hidden)]
    pub fn follow_tape(&mut self) -> Result<bool, Ended> {
        let turn = self.turns();
        let next = self.tape.actions().get(self.state.actions);
        let Some(Action { act, .. }) = next.filter(|action| action.after_turn <= turn).cloned() else {
            return Ok(false);
        };
        let place = self.state.actions + 1;
        match self.execute(&act, "hand") {
            // The action stays pending, so that the next call fails in the same way and a new act replaces
            // it.
            Err(why) if !self.is_lenient => {
                let ended = Ended::Refused(say!("ended.refused", place, turn, why));
                self.state.ended = Some(ended.clone());
                Err(ended)
            }
            outcome => {
                self.state.actions += 1;
                // The act may let a finished run continue, as it did when it was recorded.
                if outcome.is_ok() {
                    self.state.ended = None;
                }
                Ok(true)
            }
        }
    }

    /// Applies an intervention now and adds it to the tape, the run's list of interventions. If it differs
    /// from the one recorded next, a new branch begins: the rest of the tape and of the trace is discarded.
    ///
    /// # Errors
    /// Fails without changing anything if the intervention is impossible or forbidden.
    pub fn act(&mut self, act: &Act) -> Result<(), String> {
        let turn = self.turns();
        let is_next = |action: &Action| action.after_turn == turn && action.act == *act;
        let follows = self.tape.actions().get(self.state.actions).is_some_and(is_next);
        self.check(act)?;
        if !follows {
            self.tape.truncate(self.state.actions);
            self.tape.push(Action { after_turn: turn, act: act.clone() });
            self.trace.forget_future();
        }
        self.state.ended = None;
        let outcome = self.execute(act, "hand");
        self.state.actions += 1;
        outcome
    }

    /// Replaces the run's list of interventions with `tape`, which must start with those already applied. If
    /// the lists differ, discards the part of the trace after the current step.
    pub(crate) fn follow(&mut self, tape: Tape) {
        assert_eq!(
            self.tape.prefix(self.state.actions),
            tape.prefix(self.state.actions),
            "a tape is followed only if it starts with the actions already applied"
        );
        if self.tape != tape {
            self.trace.forget_future();
            self.state.ended = None;
        }
        self.tape = tape;
    }

    /// Takes a snapshot of the run's current state.
    pub(super) fn snapshot(&self) -> Snapshot {
        Snapshot { state: self.state.clone(), network: self.network.clone(), place: self.trace.place() }
    }

    /// Restores the run to a snapshot.
    pub(super) fn restore(&mut self, kept: &Snapshot) {
        self.state = kept.state.clone();
        self.network = kept.network.clone();
        self.trace.seek(&kept.place);
    }

    /// Returns whether a recorded intervention is due before the next simulation step.
    #[inline]
    pub(crate) fn has_action_here(&self) -> bool {
        let turn = self.turns();
        self.tape.actions().get(self.state.actions).is_some_and(|action| action.after_turn <= turn)
    }
}
