//! Watches all nodes of a run: keeps their announcements, checks the properties after each step, and reports crashes.

use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Engine, EventKind, Halt, Monitor, Observed, Order, Script, Spawn, Trace};

use crate::limits::{MAX_BURST, PROPERTY_WORK, RUN_WORK};
use crate::machine::{Machine, World};
use crate::node::{Announcement, DISK, IS_DOWN, IS_UP, Node, Variant};
use crate::syntax::{Name, Trigger};
use crate::value::{Items, Value};
use crate::{Algorithm, Bits, Error, Property, PropertyKind, Witness};

/// A property that does not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The event at which it became false, if it must always hold and the run has an event.
    pub event: Option<EventId>,
    /// The facts that make it false.
    pub witness: Witness,
}

/// What the monitor has seen of a run so far.
#[derive(Clone, Debug, Default)]
pub struct Observations {
    /// The statements that have run, by the indices of their strikes, and after those the `sometimes` properties that
    /// have held.
    pub reached: Bits,
    /// The error that has halted the run, if any.
    pub error: Option<Error>,
    /// The first violation of each property.
    violations: Vec<Option<Failure>>,
    /// The announcements of each kind.
    announced: Vec<Items>,
    /// The variables with which each crashed node would restart.
    crashed: Vec<Option<Vec<Value>>>,
    /// The number of nodes that have started once.
    started: usize,
}

impl Observations {
    /// Returns the observations of a run of an algorithm, or `None` for any other run.
    pub fn of(engine: &Engine) -> Option<&Self> {
        engine.monitor_memory()
    }

    /// Returns the first violation of the `always` property with this index, if any.
    pub fn violation(&self, property: usize) -> Option<&Failure> {
        self.violations.get(property)?.as_ref()
    }

    fn world<'a>(
        &'a self,
        program: &dyn Fn(NodeId) -> Option<&'a Node>,
        now: TrueTime,
        events: usize,
    ) -> Option<World<'a>> {
        let (mut states, mut up) = (Vec::with_capacity(self.crashed.len()), 0);
        for (node, crashed) in NodeId::first(self.crashed.len()).zip(&self.crashed) {
            up |= u32::from(crashed.is_none()) << node.0;
            states.push(&crashed.as_ref().or_else(|| Some(&program(node)?.variables))?[..]);
        }
        Some(World { states, up, announced: &self.announced, now: millis(now), events })
    }
}

const fn millis(time: TrueTime) -> i64 {
    (time.0 / 1_000_000) as i64
}

impl Algorithm {
    /// The ID of the claim with which an error halts a run.
    pub const ERROR: &'static str = "run-time-error";

    /// Adds the prepared run and the monitor to `script`, and returns the nodes' programs. They leave out the strikes
    /// with the IDs `struck`.
    pub fn stage(self: &Arc<Self>, struck: &[String], script: &mut Script) -> Spawn {
        let mut bits = None::<Bits>;
        for (index, _) in
            self.strikes.iter().enumerate().filter(|(_, it)| struck.iter().any(|id| it.id == id.as_str()))
        {
            bits.get_or_insert_default().insert(index);
        }
        let variant = Arc::new(Variant { algorithm: Arc::clone(self), struck: bits });
        script.verbatim().monitor(Arc::new(Watcher(Arc::clone(&variant))));
        if self.header.is_fifo {
            script.strict_fifo();
        }
        for command in &self.header.prepared {
            script.order(command.at, command.node, command.order.0.clone(), command.order.1);
        }
        Arc::new(move |node| Box::new(Node::new(Arc::clone(&variant), node)))
    }

    /// Evaluates a property in the engine's present state, and says why it is false if `explains` is set.
    ///
    /// # Errors
    /// Fails if the property's expression does.
    pub fn check_now(
        &self,
        engine: &Engine,
        property: usize,
        explains: bool,
    ) -> Result<Option<Witness>, Error> {
        let program = |node| engine.program::<Node>(node);
        let world =
            Observations::of(engine).and_then(|it| it.world(&program, engine.now(), engine.trace().len()));
        let found = world.zip(self.properties.get(property));
        found.map_or(Ok(None), |(world, property)| self.evaluate(property, &world, explains, &mut 0))
    }

    /// Returns a witness if `property` is false, which is empty unless `explains` is set. Adds its work to `work`.
    fn evaluate(
        &self,
        property: &Property,
        world: &World<'_>,
        explains: bool,
        work: &mut u64,
    ) -> Result<Option<Witness>, Error> {
        let (formula, mut machine) = (&property.formula, Machine::new(self, 0));
        (machine.world, machine.work) = (Some(world), PROPERTY_WORK);
        let holds = machine.framed(formula.slots, 0, |machine| machine.truth(&formula.expr));
        *work += (PROPERTY_WORK - machine.work).unsigned_abs();
        if holds.map_err(|it| it.locate(&self.source))? {
            return Ok(None);
        }
        machine.work = PROPERTY_WORK;
        let wants_all = property.kind == PropertyKind::Eventually;
        let witness =
            explains.then(|| machine.framed(formula.slots, 0, |it| it.witness(&formula.expr, wants_all)));
        Ok(Some(witness.unwrap_or_default()))
    }

    /// Returns whether the runs that have `reached` so much include one in which a `sometimes` property held.
    pub fn has_reached(&self, reached: &Bits, property: usize) -> bool {
        reached.contains(self.strikes.len() + property)
    }

    /// Returns the numbers of the lines with a statement that none of those runs ran, apart from the `struck` ones.
    pub fn lines_never_run(&self, reached: &Bits, struck: &[String]) -> Vec<u32> {
        let mut lines = Vec::new();
        for statement in self.roles.iter().flat_map(|role| &role.handlers).flat_map(|it| it.statements()) {
            if let Some(strike) = statement.strike.map(usize::from)
                && !reached.contains(strike)
                && !struck.iter().any(|id| self.strikes[strike].id == id.as_str())
            {
                lines.push(self.lines[usize::from(statement.line)].number);
            }
        }
        lines.dedup();
        lines
    }
}

struct Watcher(Arc<Variant>);

impl Monitor for Watcher {
    fn check(&self, run: &mut Observed<'_>) -> Option<Halt> {
        let algorithm = &*self.0.algorithm;
        let node = run.node.filter(|it| it.index() < algorithm.nodes.len())?;
        let mut memory = match run.memory.take().map(Arc::downcast::<Observations>) {
            Some(Ok(memory)) => memory,
            _ => Arc::new(Observations {
                violations: vec![None; algorithm.properties.len()],
                announced: algorithm.announcements.iter().map(|_| Items::default()).collect(),
                crashed: vec![None; algorithm.nodes.len()],
                ..Observations::default()
            }),
        };
        let seen = Arc::make_mut(&mut memory);
        seen.error = self.observe(seen, run, node).err();
        let halt = seen.error.as_ref().map(|error| Halt {
            claim: Algorithm::ERROR,
            line: error.line,
            label: format!("error in line {}", error.line),
            sentence: error.to_string(),
        });
        run.memory = Some(memory);
        halt
    }
}

impl Watcher {
    /// Takes note of the step or the crash of `node`.
    fn observe(&self, seen: &mut Observations, run: &mut Observed<'_>, node: NodeId) -> Result<(), Error> {
        let algorithm = &*self.0.algorithm;
        let mut changed = 0;
        for (events, value) in run.published {
            if let Some(error) = value.downcast_ref::<Error>() {
                return Err(error.clone());
            }
            if let Some(Announcement(kind, fields)) = value.downcast_ref() {
                let (time, step) = (Value::Number(millis(run.now())), Value::Number(*events as i64 - 1));
                let known =
                    [Name::NODE.key(), Value::Node(node.0), Name::TIME.key(), time, Name::STEP.key(), step];
                seen.announced[usize::from(*kind)]
                    .push(Value::Record(Value::keyed([&known, &fields[..]].concat())));
            }
        }
        let program = run.program::<Node>(node);
        if let Some(program) = program {
            seen.reached.merge(&program.ran);
            (changed, run.spent) = (program.changed, run.spent + program.work);
        }
        if program.is_none() != seen.crashed[node.index()].is_some() {
            changed = u64::MAX;
            self.change_status(seen, run, node);
        }
        if seen.started < algorithm.nodes.len() {
            seen.started += 1;
            changed = if seen.started == algorithm.nodes.len() { u64::MAX } else { 0 };
        }
        self.check_limits(run, node)?;
        if changed == 0 { Ok(()) } else { self.check_properties(seen, run, node, changed) }
    }

    /// Notes that `node` has crashed or restarted, and informs the nodes that detect crashes.
    fn change_status(&self, seen: &mut Observations, run: &mut Observed<'_>, node: NodeId) {
        let algorithm = &*self.0.algorithm;
        let is_down = seen.crashed[node.index()].take().is_none();
        if is_down {
            let mut machine = Machine::new(algorithm, node.0);
            machine.struck = self.0.struck.as_ref();
            // An error shows when the node restarts.
            let _ = machine.initialise(run.disk(node, DISK));
            seen.crashed[node.index()] = Some(machine.variables);
        }
        let detects = |it| {
            algorithm
                .role_of(it)
                .is_some_and(|role| role.handlers.iter().any(|it| it.trigger == Trigger::Crash))
        };
        let order = |what: &'static str, about: NodeId| Order { what: what.into(), number: about.0.into() };
        for other in NodeId::first(algorithm.nodes.len()).filter(|other| *other != node) {
            if detects(other) {
                run.cues.push((other, order(if is_down { IS_DOWN } else { IS_UP }, node)));
            }
            if !is_down && detects(node) && seen.crashed[other.index()].is_some() {
                run.cues.push((node, order(IS_DOWN, other)));
            }
        }
    }

    fn check_limits(&self, run: &Observed<'_>, node: NodeId) -> Result<(), Error> {
        let algorithm = &*self.0.algorithm;
        let (message, remedy) = if is_multiplying(run, algorithm.header.max_delay) {
            ("the messages multiply without end", "handle each message only once, or send fewer")
        } else if run.spent > RUN_WORK {
            ("this run needs too much work", "keep less in the variables, or announce less often")
        } else {
            return Ok(());
        };
        // The handler of the last message is the likeliest cause.
        let (role, last) =
            (algorithm.role_of(node), step_event(run.trace, node).map(|it| run.trace.label_word(it)));
        let mut handlers = role.into_iter().flat_map(|role| &role.handlers);
        let handler = handlers.find(|it| Some(&algorithm.source[it.span.range()]) == last).map(|it| it.span);
        let at = handler.or(role.map(|it| it.span)).unwrap_or_default();
        Err(crate::error::mistake(at, message, remedy).locate(&algorithm.source))
    }

    fn check_properties(
        &self,
        seen: &mut Observations,
        run: &mut Observed<'_>,
        node: NodeId,
        changed: u64,
    ) -> Result<(), Error> {
        let algorithm = &*self.0.algorithm;
        for (index, property) in algorithm.properties.iter().enumerate() {
            let is_open = match property.kind {
                PropertyKind::Always => seen.violations[index].is_none(),
                PropertyKind::Sometimes => !algorithm.has_reached(&seen.reached, index),
                PropertyKind::Eventually | PropertyKind::Linearizable => false,
            };
            if !is_open || property.formula.reads & changed == 0 && changed != u64::MAX {
                continue;
            }
            let (is_always, mut work) = (property.kind == PropertyKind::Always, 0);
            let Some(world) = seen.world(&|node| run.program(node), run.now(), run.events) else { continue };
            match algorithm.evaluate(property, &world, is_always, &mut work)? {
                Some(witness) if is_always => {
                    seen.violations[index] = Some(Failure { event: step_event(run.trace, node), witness });
                }
                None if !is_always => seen.reached.insert(algorithm.strikes.len() + index),
                _ => {}
            }
            run.spent += work;
        }
        Ok(())
    }
}

/// Returns whether the run has had a burst of events within `max_delay`, other than from a backlog of late messages.
fn is_multiplying(run: &Observed<'_>, max_delay: Duration) -> bool {
    let trace = run.trace;
    let age = |event| run.now().since(trace.at(event));
    if run.events.checked_sub(MAX_BURST).is_none_or(|index| age(EventId(index as u32)) > max_delay) {
        return false;
    }
    let is_late = |event| {
        let sent = trace.message(event).and_then(|message| trace.sent(message));
        sent.is_some_and(|sent| trace.at(event).since(trace.at(sent)) > max_delay)
    };
    // The replies to a backlog take a few more hops.
    !trace.events().rev().take_while(|it| age(*it).0 <= 4 * max_delay.0).any(is_late)
}

/// Returns the event that best stands for the step that `node` has just taken: its last announcement, or its input.
fn step_event(trace: &Trace, node: NodeId) -> Option<EventId> {
    let mut own = trace.events().rev().take_while(|it| trace.node(*it) == node);
    own.find(|it| !matches!(trace.kind(*it), EventKind::Send | EventKind::Write))
}
