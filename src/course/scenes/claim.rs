//! Claims: statements about a run, each with a predicate that checks it.
//!
//! Must not depend on the code that uses the results.

use std::cell::{Cell, OnceCell};
use std::sync::Arc;

use lightcone_analysis::{Causality, Relation};
use lightcone_engine::base::{EventId, NodeId, Ratio};
use lightcone_engine::sim::{Engine, EventKind, NodeStatus, Program, Trace, WrongProgram};
use serde::{Serialize, Serializer};

use super::{DialOf, Dials, RunSpec};

/// The set of runs that a claim applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// The claim applies to the run with the scene's default seed and settings.
    ThisRun,
    /// The claim must hold in every run, regardless of the seed and of user interventions.
    EveryRun,
    /// The claim must hold in at least this fraction of a batch of runs. A run that ends undecided counts as
    /// a failure.
    Rate(Ratio),
}

impl Scope {
    /// Returns the scope's name in exported data.
    #[doc(hidden)]
    pub const fn word(self) -> &'static str {
        match self {
            Self::ThisRun => "this-run",
            Self::EveryRun => "every-run",
            Self::Rate(_) => "rate",
        }
    }

    /// Returns the minimum fraction of runs in which a `Rate` claim must hold, in parts per million. Returns
    /// `None` for other scopes.
    #[doc(hidden)]
    pub const fn least_ppm(self) -> Option<u32> {
        match self {
            Self::ThisRun | Self::EveryRun => None,
            Self::Rate(min) => Some(min.millionths()),
        }
    }
}

impl Serialize for Scope {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.word())
    }
}

/// The result of checking a claim against a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The claim holds.
    Holds,
    /// The claim is violated. Contains the offending event, if one can be identified.
    Broken(Option<EventId>),
    /// The run has not progressed far enough to decide the claim.
    Undecided,
}

impl Verdict {
    /// Returns `Holds` if `is_true`, and `Undecided` otherwise. Used for conditions that must eventually
    /// become true.
    pub const fn once(is_true: bool) -> Self {
        if is_true { Self::Holds } else { Self::Undecided }
    }

    /// Returns `Holds` if `is_true`. Otherwise returns `Broken` if the run is over, and `Undecided` if it is
    /// not.
    pub const fn by_the_end(is_over: bool, is_true: bool) -> Self {
        match (is_true, is_over) {
            (true, _) => Self::Holds,
            (false, true) => Self::Broken(None),
            (false, false) => Self::Undecided,
        }
    }

    /// Returns `Broken` if there is an `offender`. Otherwise returns `Holds` once the relevant period has
    /// passed (`is_past`), and `Undecided` until then.
    pub fn in_the_end(is_past: bool, offender: Option<EventId>) -> Self {
        if is_past || offender.is_some() { Self::unless(offender) } else { Self::Undecided }
    }

    /// Returns `Holds`, unless there is an `offender` event that violates the claim.
    pub fn unless(offender: Option<EventId>) -> Self {
        match offender {
            None => Self::Holds,
            Some(event) => Self::Broken(Some(event)),
        }
    }
}

/// A statement about runs, with the predicate that checks it.
#[derive(Clone, Copy, Debug)]
pub struct Claim {
    /// The claim's ID in lessons, links and commands, such as `burns-once`. Unique within its scene.
    pub id: &'static str,
    /// The claim as a human-readable sentence.
    pub says: &'static str,
    /// The set of runs that the claim applies to.
    pub scope: Scope,
    /// Checks the claim against a run, which may still be in progress.
    pub check: fn(&Evidence<'_>) -> Verdict,
}

impl Claim {
    /// Checks the claim against `run`. The claim is undecided if the check cannot read one of the run's programs.
    pub fn verdict(&self, run: &Evidence<'_>) -> Verdict {
        run.checked(self.check).unwrap_or(Verdict::Undecided)
    }
}

/// The input to a claim's check: the trace, node states and cached analyses.
pub struct Evidence<'a> {
    /// The engine that is executing the run.
    pub engine: &'a Engine,
    /// The specification from which the run was started.
    pub spec: &'a RunSpec,
    /// Whether the run has ended.
    pub is_over: bool,
    memories: Box<[OnceCell<Option<serde_json::Value>>]>,
    causality: OnceCell<Causality>,
    /// The first failure of [`Self::state`] in the current check.
    wrong_program: Cell<Option<WrongProgram>>,
}

impl<'a> Evidence<'a> {
    /// Creates the input for checking claims against the engine's current state.
    pub fn new(engine: &'a Engine, spec: &'a RunSpec, is_over: bool) -> Self {
        let memories = vec![OnceCell::new(); engine.trace().nodes()].into();
        Self { engine, spec, is_over, memories, causality: OnceCell::new(), wrong_program: Cell::new(None) }
    }

    /// Returns the value of one of the scene's dials in this run.
    pub fn dial<T>(&self, dial: DialOf<T>) -> T {
        self.dials().get(dial)
    }

    /// Returns the values of all of the scene's dials in this run.
    pub fn dials(&self) -> Dials<'a> {
        self.spec.dials()
    }

    /// Returns the run's trace so far.
    pub fn trace(&self) -> &'a Trace {
        self.engine.trace()
    }

    /// Returns the run's happened-before relation, computing it on first use.
    #[doc(hidden)]
    pub fn causality(&self) -> &Causality {
        self.causality.get_or_init(|| Causality::of(self.trace()))
    }

    /// Returns whether `a` happened before `b`, that is, whether a causal chain leads from `a` to `b`.
    pub fn is_before(&self, a: EventId, b: EventId) -> bool {
        self.causality().relation(a, b) == Relation::Before
    }

    /// Returns whether `a` and `b` are distinct events and neither happened before the other.
    pub fn are_concurrent(&self, a: EventId, b: EventId) -> bool {
        self.causality().relation(a, b) == Relation::Concurrent
    }

    /// Returns the first receive of a message that was tampered with, forged or falsified by its sender. A
    /// protocol's guarantees generally hold only up to this event.
    pub fn first_forged(&self) -> Option<EventId> {
        let trace = self.trace();
        let is_forged = |&event: &EventId| {
            let message = trace.message(event).filter(|_| trace.kind(event) == EventKind::Receive);
            message.is_some_and(|message| {
                let is_changed = trace.received_payload(event) != Some(trace.payload(message));
                is_changed || self.engine.is_agent(trace.sender(message))
            })
        };
        trace.events().find(is_forged)
    }

    /// Repeats the run to its end with different `dials`, and applies `measure` to the resulting trace. The
    /// seed, faults and user interventions stay the same.
    ///
    /// # Panics
    /// Panics if a dial does not exist or its value is invalid.
    pub fn twin<T>(&self, dials: &[(&str, &str)], measure: impl FnOnce(&Trace) -> T) -> T {
        let spec = self.spec.clone().with_dials(dials).expect("dials of the scene and values in their range");
        let mut engine = Engine::with_tape(Arc::new(spec.setup()), self.engine.tape().clone(), true);
        while engine.step().is_ok() {}
        measure(engine.trace())
    }

    /// Returns the program running on `node`, or `None` if the node is down. If the program is not a `P`, this also
    /// returns `None`, and the check fails in [`Self::checked`].
    pub fn state<P: Program + 'static>(&self, node: NodeId) -> Option<&'a P> {
        let program = self.engine.program(node);
        if program.is_none() && self.engine.status(node) != NodeStatus::Down {
            self.wrong_program.set(self.wrong_program.get().or(Some(WrongProgram(node))));
        }
        program
    }

    /// Applies `check` to the run.
    ///
    /// # Errors
    /// Fails if the check asked for the [state](Self::state) of a node that runs another type of program.
    #[doc(hidden)]
    pub fn checked<T>(&self, check: fn(&Evidence<'_>) -> T) -> Result<T, WrongProgram> {
        let outer = self.wrong_program.take();
        let result = check(self);
        let wrong = self.wrong_program.get();
        self.wrong_program.set(outer.or(wrong));
        wrong.map_or(Ok(result), Err)
    }

    /// Returns the state of `node` as JSON, or `None` if the node is down. The state is serialised on first
    /// use.
    pub fn memory(&self, node: NodeId) -> Option<&serde_json::Value> {
        self.memories[node.index()].get_or_init(|| self.engine.memory(node)).as_ref()
    }
}

/// A claim together with its verdict for one run.
#[derive(Clone, Copy, Debug)]
pub struct Finding {
    /// The claim that was checked.
    pub claim: &'static Claim,
    /// The result of checking the claim.
    pub verdict: Verdict,
}
