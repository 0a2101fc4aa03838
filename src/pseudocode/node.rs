//! The simulator's program for one node of an algorithm.

use std::mem::take;
use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Card, Context, Incoming, Item, Order, Program, TimerId, Word};
use serde::{Serialize, Serializer};

use crate::limits::STEP_WORK;
use crate::machine::{Effect, Machine};
use crate::syntax::{Name, Trigger};
use crate::value::Value;
use crate::{Algorithm, Bits, Input, Step};

/// The name of the timers with which a node learns of a crash. Their numbers are the crashed nodes' IDs.
pub const DETECTOR: &str = "crash detector";

/// The orders with which the monitor reports that a node has crashed, and that it is back. No command has such a name.
pub(crate) const IS_DOWN: &str = "!down";
pub(crate) const IS_UP: &str = "!up";

/// The one key under which a node saves its `disk` variables, so that they change together.
pub(crate) const DISK: &str = "disk";

/// An algorithm with some of its strikes applied.
pub(crate) struct Variant {
    pub algorithm: Arc<Algorithm>,
    pub struck: Option<Bits>,
}

/// An announcement on its way to the monitor: its kind, and its fields' names alternating with their values.
pub(crate) struct Announcement(pub u16, pub Vec<Value>);

#[derive(Clone)]
pub(crate) struct Node {
    variant: Arc<Variant>,
    me: NodeId,
    pub variables: Vec<Value>,
    /// The arguments of the timers that are set, by the timers' numbers.
    timer_arguments: Vec<Option<(Name, Value)>>,
    /// The statements that have run since the node started.
    pub ran: Bits,
    /// The mask of what the last step changed, and the work that it did.
    pub changed: u64,
    pub work: u64,
    /// Empty buffers, which save an allocation in each step.
    stack: Vec<Value>,
    effects: Vec<Effect>,
}

impl Node {
    pub(crate) fn new(variant: Arc<Variant>, me: NodeId) -> Self {
        let count = variant.algorithm.role_of(me).map_or(0, |role| role.variables.len());
        let (timer_arguments, ran, stack, effects) = Default::default();
        Self {
            variant,
            me,
            variables: vec![Value::None; count],
            timer_arguments,
            ran,
            changed: 0,
            work: 0,
            stack,
            effects,
        }
    }

    /// Takes one step. `input` describes it, and is called only if that is needed.
    fn step(
        &mut self,
        cx: &mut Context<'_>,
        trigger: Trigger,
        arguments: &[Value],
        sender: Option<NodeId>,
        input: &dyn Fn() -> Input,
    ) {
        let variant = Arc::clone(&self.variant);
        let algorithm = &*variant.algorithm;
        let before = cx.is_explaining().then(|| self.variables.clone());
        let disk = if trigger == Trigger::Start { cx.disk(DISK) } else { None };
        let mut machine = Machine::new(algorithm, self.me.0);
        (machine.variables, machine.ran) = (take(&mut self.variables), take(&mut self.ran));
        (machine.stack, machine.effects) = (take(&mut self.stack), take(&mut self.effects));
        (machine.struck, machine.sender) = (variant.struck.as_ref(), sender);
        machine.recorder = before.is_some().then(Box::default);
        machine.context = Some(cx);
        let result = if trigger == Trigger::Start { machine.initialise(disk) } else { Ok(()) };
        let before = before.map(|it| if trigger == Trigger::Start { machine.variables.clone() } else { it });
        let result = result
            .and_then(|()| machine.step(trigger, arguments))
            .map_err(|it| it.locate(algorithm.source()));
        let step = before.map(|before| {
            Arc::new(describe(&machine, trigger, arguments, sender, input(), &before, &result))
        });
        let Machine {
            variables,
            ran,
            mut stack,
            mut effects,
            changed,
            has_changed_disk,
            overruled,
            work,
            ..
        } = machine;
        (self.variables, self.ran, self.changed) = (variables, ran, changed);
        self.work = (STEP_WORK - work).unsigned_abs();
        if let Some(step) = step {
            cx.publish(step);
        }
        for strike in overruled.into_iter().take(1) {
            cx.guard(&algorithm.strikes[usize::from(strike)].id, true);
        }
        // The simulator records no event for these inputs.
        if matches!(trigger, Trigger::Command(_) | Trigger::Crash) && result != Ok(false) {
            match input() {
                Input::Crash(node) => cx.local(format!("{} is down", algorithm.nodes[node.index()])),
                Input::Command(label) => cx.local(label),
                _ => {}
            }
        }
        match result {
            Err(error) => cx.publish(Arc::new(error)),
            Ok(_) => {
                if has_changed_disk {
                    self.save(cx);
                }
                effects.drain(..).for_each(|effect| self.perform(algorithm, effect, cx));
            }
        }
        stack.clear();
        effects.clear();
        (self.stack, self.effects) = (stack, effects);
    }

    /// Saves the `disk` variables. A struck one is saved too, so that a restart can tell that it would have mattered.
    fn save(&mut self, cx: &mut Context<'_>) {
        let declared = self.variant.algorithm.role_of(self.me).map_or(&[][..], |role| &role.variables);
        let saved =
            Vec::from_iter(declared.iter().zip(&self.variables).filter(|it| it.0.is_on_disk).map(|it| it.1));
        self.work += saved.iter().map(|it| u64::from(it.weight()) / 4).sum::<u64>();
        cx.persist(DISK, &saved);
    }

    fn perform(&mut self, algorithm: &Algorithm, effect: Effect, cx: &mut Context<'_>) {
        match effect {
            Effect::Send { name, fields, to, is_reply } => {
                let message =
                    (algorithm.messages.iter().position(|it| it.0 == name).unwrap_or(0) as u16, fields);
                for receiver in receivers(&to) {
                    if is_reply {
                        cx.reply();
                    }
                    cx.send(receiver, algorithm.name(name), &message);
                }
            }
            Effect::Timer { name, argument, duration } => {
                let nth =
                    argument.map_or(0, |argument| self.timer_number(name, argument, duration.is_some()));
                let timer = TimerId { name: algorithm.name(name).clone(), nth };
                match duration {
                    Some(duration) => cx.set_timer(timer, duration),
                    None => cx.cancel_timer(timer),
                }
            }
            Effect::Announce { kind, names, fields } => {
                cx.decide(
                    algorithm.label(algorithm.name(algorithm.announcements[usize::from(kind)]), &fields),
                );
                let flat = names.into_iter().zip(fields).flat_map(|(name, value)| [name.key(), value]);
                cx.publish(Arc::new(Announcement(kind, flat.collect())));
            }
        }
    }

    /// Returns the number of the timer with this name and argument, and keeps the argument while the timer `is_set`.
    fn timer_number(&mut self, name: Name, argument: Value, is_set: bool) -> u32 {
        let (own, all) = (Some((name, argument)), &mut self.timer_arguments);
        self.work += all.len() as u64;
        let index = all.iter().position(|it| *it == own).or_else(|| all.iter().position(Option::is_none));
        let index = index.unwrap_or(all.len());
        all.resize(all.len().max(index + 1), None);
        all[index] = own.filter(|_| is_set);
        index as u32
    }

    /// Decodes a message into its name and fields, unless no node could have sent it.
    fn read(&self, incoming: &Incoming<'_>) -> Option<(Name, Vec<Value>)> {
        let (algorithm, (kind, fields)) = (&*self.variant.algorithm, incoming.read::<(u16, Vec<Value>)>()?);
        match algorithm.messages.get(usize::from(kind)) {
            Some(&(name, arity))
                if fields.len() == arity && fields.iter().all(|it| it.is_valid(algorithm)) =>
            {
                Some((name, fields))
            }
            _ => {
                incoming.reject();
                None
            }
        }
    }

    /// Starts or stops the detection of the crash of `node`. It takes longer than a message that is on time.
    fn watch(&self, node: u64, is_down: bool, cx: &mut Context<'_>) {
        let (timer, bound) = (TimerId::new(DETECTOR, node as u32), self.variant.algorithm.header.max_delay);
        if is_down {
            let extra = Duration::millis(1 + cx.chance(DETECTOR).below(bound.0 / 2_000_000 + 1));
            cx.set_timer(timer, bound + extra);
        } else {
            cx.cancel_timer(timer);
        }
    }
}

fn receivers(to: &Value) -> impl Iterator<Item = NodeId> {
    let all = to.items().map_or(std::slice::from_ref(to), |items| items);
    all.iter().filter_map(|it| if let Value::Node(node) = it { Some(NodeId(*node)) } else { None })
}

/// Describes the step that `machine` has just taken. `before` has the variables before it.
fn describe(
    machine: &Machine<'_, '_>,
    trigger: Trigger,
    arguments: &[Value],
    sender: Option<NodeId>,
    input: Input,
    before: &[Value],
    result: &Result<bool, crate::Error>,
) -> Step {
    let (algorithm, role) = (machine.algorithm, machine.role());
    let handlers = Vec::from_iter(role.handlers.iter().filter(|it| it.trigger == trigger));
    let (lines, branches) = machine
        .recorder
        .as_ref()
        .map(|it| (it.lines.clone(), it.branches(algorithm, &handlers)))
        .unwrap_or_default();
    let (mut fields, mut sent, mut announced, mut state) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for handler in &handlers {
        let names = handler.parameters.iter().map(|it| algorithm.name(it.name).clone());
        let from = handler.sender.map_or(Word::new("from"), |it| algorithm.name(it.name).clone());
        let sender = sender.map(|it| (from, algorithm.show(&Value::Node(it.0))));
        for field in names.zip(arguments.iter().map(|it| algorithm.show(it))).chain(sender) {
            if !fields.contains(&field) {
                fields.push(field);
            }
        }
    }
    for effect in machine.effects.iter().filter(|_| result.is_ok()) {
        match effect {
            Effect::Send { name, fields, to, .. } if receivers(to).next().is_some() => {
                sent.push((algorithm.label(algorithm.name(*name), fields), receivers(to).collect()));
            }
            Effect::Announce { kind, fields, .. } => {
                announced.push(
                    algorithm.label(algorithm.name(algorithm.announcements[usize::from(*kind)]), fields),
                );
            }
            _ => {}
        }
    }
    for ((variable, before), after) in role.variables.iter().zip(before).zip(&machine.variables) {
        state.push((
            algorithm.name(variable.ident.name).clone(),
            algorithm.show(before),
            algorithm.show(after),
        ));
    }
    Step {
        input,
        fields,
        lines,
        state,
        sent,
        announced,
        is_handled: *result != Ok(false),
        overruled: machine.overruled.first().map(|it| usize::from(*it)),
        branches: if result.is_ok() { branches } else { Vec::new() },
        error: result.clone().err(),
    }
}

impl Program for Node {
    fn start(&mut self, cx: &mut Context<'_>) {
        self.step(cx, Trigger::Start, &[], None, &|| Input::Start);
    }

    fn message(&mut self, from: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        (self.changed, self.work) = (0, 0);
        let Some((name, fields)) = self.read(incoming) else { return };
        if from.index() >= self.variant.algorithm.nodes.len() {
            return incoming.reject();
        }
        let label = cx.is_explaining().then(|| self.variant.algorithm.name(name).clone());
        self.step(cx, Trigger::Message(name), &fields, Some(from), &|| {
            Input::Message(label.clone().unwrap_or_default())
        });
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        let algorithm = &self.variant.algorithm;
        if timer.name == DETECTOR && (timer.nth as usize) < algorithm.nodes.len() {
            let node = timer.nth as u16;
            return self.step(cx, Trigger::Crash, &[Value::Node(node)], None, &|| Input::Crash(NodeId(node)));
        }
        let mut handlers = algorithm.role_of(self.me).into_iter().flat_map(|role| &role.handlers);
        let own = handlers
            .find(|it| matches!(it.trigger, Trigger::Timer(name) if *algorithm.name(name) == timer.name));
        let Some((trigger, arity)) = own.map(|it| (it.trigger, it.parameters.len())) else { return };
        let stored = self.timer_arguments.get_mut(timer.nth as usize).filter(|_| arity > 0);
        // A timer that has expired during a pause may have lost its number since.
        let argument = stored.and_then(|it| it.take_if(|it| Trigger::Timer(it.0) == trigger)).map(|it| it.1);
        if argument.as_slice().len() == arity {
            self.step(cx, trigger, argument.as_slice(), None, &|| Input::Timer(timer.name.clone()));
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        (self.changed, self.work) = (0, 0);
        if order.what == IS_DOWN || order.what == IS_UP {
            return self.watch(order.number, order.what == IS_DOWN, cx);
        }
        let (algorithm, mut words) = (Arc::clone(&self.variant.algorithm), order.what.split(' '));
        let name = words.next().unwrap_or_default();
        let mut handlers = algorithm.role_of(self.me).into_iter().flat_map(|role| &role.handlers);
        let own =
            handlers.find(|it| matches!(it.trigger, Trigger::Command(own) if *algorithm.name(own) == name));
        let Some(handler) = own else { return };
        let mut arguments =
            Vec::from_iter(words.map(|word| match (word.parse(), algorithm.node_named(word), word) {
                (Ok(number), ..) => Value::Number(number),
                (_, Some(node), _) => Value::Node(node.0),
                (.., "true" | "false") => Value::Bool(word == "true"),
                (.., "none") => Value::None,
                _ => Value::word(word),
            }));
        if arguments.len() + 1 == handler.parameters.len() {
            arguments.push(Value::Number(order.number.try_into().unwrap_or(i64::MAX)));
        }
        if arguments.len() == handler.parameters.len() {
            let label = || Input::Command(algorithm.label(&name.to_owned().into(), &arguments));
            self.step(cx, handler.trigger, &arguments, None, &label);
        }
    }

    fn card(&self, card: &mut Card) {
        let algorithm = &self.variant.algorithm;
        let Some(role) = algorithm.role_of(self.me) else { return };
        let mut on_disk = Vec::new();
        for (variable, value) in role.variables.iter().zip(&self.variables) {
            let mut item =
                Item::new(if *value == Value::None { String::new() } else { algorithm.show(value) });
            item.colour = algorithm.colour(value);
            card.value(algorithm.name(variable.ident.name), item);
            let is_struck =
                |strike: u16| self.variant.struck.as_ref().is_some_and(|it| it.contains(strike.into()));
            if variable.strike.is_some_and(|strike| !is_struck(strike)) {
                on_disk.push(algorithm.name(variable.ident.name));
            }
        }
        card.on_disk(on_disk);
    }

    fn chip(&self, sent: &Incoming<'_>) -> Option<Item> {
        let (algorithm, (name, fields)) = (&self.variant.algorithm, self.read(sent)?);
        let mut item = Item::new(algorithm.label(algorithm.name(name), &fields));
        item.colour = algorithm.colour_of_all(&fields);
        Some(item)
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        let (algorithm, (name, fields)) = (&self.variant.algorithm, self.read(incoming)?);
        let mut handlers = algorithm.roles.iter().flat_map(|role| &role.handlers);
        let names = handlers.find(|it| it.trigger == Trigger::Message(name))?.parameters.iter();
        let shown = names
            .zip(&fields)
            .map(|(it, value)| (algorithm.name(it.name).to_string(), algorithm.show(value)));
        Some([(algorithm.name(name).to_string(), serde_json::Value::from_iter(shown))].into_iter().collect())
    }
}

/// The inspector shows this, so it has the variables as the text would write them.
impl Serialize for Node {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let algorithm = &self.variant.algorithm;
        let declared = algorithm.role_of(self.me).map_or(&[][..], |role| &role.variables);
        let shown = declared
            .iter()
            .zip(&self.variables)
            .map(|(it, value)| (algorithm.name(it.ident.name), algorithm.show(value)));
        serializer.collect_map(shown)
    }
}
