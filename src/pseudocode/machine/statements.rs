//! Runs handlers and their statements.

use lightcone_engine::base::Duration;

use super::{Machine, too_large};
use crate::error::{Mistake, Result, mistake};
use crate::limits::{MAX_EFFECTS, MAX_MILLIS};
use crate::step::Outcome;
use crate::syntax::{Block, Expr, ExprKind, Handler, Name, Span, Statement, StatementKind, Test, Trigger};
use crate::value::Value;

/// What a step does outside its node. Effects wait for the end of the step, because the disk is written first.
#[derive(Clone, Debug)]
pub(crate) enum Effect {
    /// A message, to a node or to a collection of nodes.
    Send {
        name: Name,
        fields: Vec<Value>,
        to: Value,
        is_reply: bool,
    },
    /// Sets a timer, or stops it if there is no duration.
    Timer {
        name: Name,
        argument: Option<Value>,
        duration: Option<Duration>,
    },
    Announce {
        kind: u16,
        names: Vec<Name>,
        fields: Vec<Value>,
    },
}

/// One level of a place such as `log[i].term`.
enum Part {
    Key(Value),
    Field(Name),
}

enum Change {
    Assign(Value),
    Add(Value),
    Remove(Value),
}

/// Why a change is impossible.
enum Obstacle {
    /// The value is not of the kind that is named.
    Kind(Value, &'static str),
    /// A list of this length has no such position.
    Position(Value, usize),
}

impl Machine<'_, '_> {
    /// Gives the node's variables their first values. `disk` has the saved ones, if there are any.
    pub(crate) fn initialise(&mut self, disk: Option<Vec<Value>>) -> Result<()> {
        let (role, mut disk) = (self.role(), disk.unwrap_or_default().into_iter());
        self.variables = vec![Value::None; role.variables.len()];
        self.changed = u64::MAX;
        for (slot, variable) in role.variables.iter().enumerate() {
            let first = self.framed(variable.slots, 0, |machine| machine.eval(&variable.initial))?;
            let saved = if variable.is_on_disk { disk.next() } else { None };
            self.variables[slot] = match (saved, self.is_struck(variable.strike)) {
                (Some(saved), None) => saved,
                (Some(saved), Some(strike)) => {
                    self.overruled.extend((saved != first).then_some(strike));
                    first
                }
                (None, _) => {
                    // A random first value must not be drawn again after a crash.
                    self.has_changed_disk |= variable.is_on_disk && self.has_drawn();
                    first
                }
            };
        }
        Ok(())
    }

    /// Runs the first handler for `trigger` whose condition holds, and then the `when` blocks. Returns whether there
    /// was such a handler.
    pub(crate) fn step(&mut self, trigger: Trigger, arguments: &[Value]) -> Result<bool> {
        let is_handled = self.dispatch(trigger, arguments)?;
        if is_handled || trigger == Trigger::Start {
            self.sender = None;
            while self.dispatch(Trigger::When, &[])? {}
        }
        Ok(is_handled)
    }

    fn dispatch(&mut self, trigger: Trigger, arguments: &[Value]) -> Result<bool> {
        for handler in self.role().handlers.iter().filter(|it| it.trigger == trigger) {
            self.stack.extend_from_slice(arguments);
            let sender = self.sender.filter(|_| handler.sender.is_some());
            self.stack.extend(sender.map(|it| Value::Node(it.0)));
            if self.call(handler, arguments.len() + usize::from(sender.is_some()))? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Runs `handler` if its condition holds. Its first `given` locals are on the stack.
    fn call(&mut self, handler: &Handler, given: usize) -> Result<bool> {
        self.charge(5, handler.span)?;
        if let Some(recorder) = &mut self.recorder {
            recorder.enter(handler);
        }
        let has_run = self.framed(handler.slots, given, |machine| {
            match &handler.guard {
                Some(guard) if !machine.line_test(guard)? => return Ok(false),
                Some(_) => {}
                None => machine.mark(handler.lines.start),
            }
            machine.block(&handler.body).map(|_| true)
        })?;
        if let Some(recorder) = &mut self.recorder {
            recorder.leave(handler, has_run);
        }
        Ok(has_run)
    }

    #[inline]
    fn mark(&mut self, line: u16) {
        if let Some(recorder) = &mut self.recorder {
            recorder.mark(line, Outcome::Taken, None);
        }
    }

    /// Evaluates the test that decides whether its line is taken.
    fn line_test(&mut self, test: &Test) -> Result<bool> {
        if self.recorder.is_none() {
            return self.test(test);
        }
        let (reason, holds) = (self.reason(test), self.test(test));
        let has_drawn = self.has_drawn();
        if let Some(recorder) = &mut self.recorder {
            let outcome = if matches!(holds, Ok(false)) { Outcome::Failed } else { Outcome::Taken };
            recorder.mark(test.line, outcome, reason);
            recorder.note_test(test.line, has_drawn);
        }
        holds
    }

    /// Returns whether the block has ended with `return`.
    fn block(&mut self, block: &Block) -> Result<bool> {
        for statement in block {
            if self.deeper(statement.span, |machine| machine.statement(statement))? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn statement(&mut self, statement: &Statement) -> Result<bool> {
        match &statement.kind {
            StatementKind::If(arms) => {
                for arm in arms {
                    match &arm.test {
                        Some(test) if !self.line_test(test)? => continue,
                        Some(_) => {}
                        None => self.mark(arm.line),
                    }
                    return self.block(&arm.body);
                }
            }
            StatementKind::For(binder, filter, body) => {
                for item in self.items(&binder.items)?.iter() {
                    self.bind(binder, item)?;
                    match filter {
                        Some(filter) if !self.line_test(filter)? => continue,
                        Some(_) => {}
                        None => self.mark(statement.line),
                    }
                    if self.block(body)? {
                        return Ok(true);
                    }
                }
            }
            StatementKind::While(test, body) => {
                while self.line_test(test)? {
                    self.charge(1, test.expr.span)?;
                    if self.block(body)? {
                        return Ok(true);
                    }
                }
            }
            kind => {
                self.mark(statement.line);
                if let Some(strike) = self.is_struck(statement.strike) {
                    self.overruled.push(strike);
                    return Ok(false);
                }
                if let Some(strike) = statement.strike {
                    self.ran.insert(strike.into());
                }
                self.work -= 1;
                self.simple_statement(kind, statement.span)?;
                return Ok(matches!(kind, StatementKind::Return));
            }
        }
        Ok(false)
    }

    fn simple_statement(&mut self, kind: &StatementKind, at: Span) -> Result<()> {
        let effect = match kind {
            StatementKind::Assign(places, value) => return self.assign(places, value),
            StatementKind::Add { item, place } => {
                return self.eval(item).and_then(|it| self.change(place, Change::Add(it)));
            }
            StatementKind::Remove { item, place } => {
                return self.eval(item).and_then(|it| self.change(place, Change::Remove(it)));
            }
            StatementKind::Call(_, index, arguments) => {
                self.push_all(arguments)?;
                return self.call(&self.role().handlers[usize::from(*index)], arguments.len()).map(drop);
            }
            StatementKind::Evaluate(call) => return self.eval(call).map(drop),
            StatementKind::Send(ident, fields, receivers) => {
                let (fields, to) = (self.eval_all(fields)?, self.receivers(receivers.as_ref(), at)?);
                let size = fields.iter().fold(1, |sum: u32, it| sum.saturating_add(it.weight()));
                self.charge(size.saturating_mul(to.items().map_or(1, |it| it.len() as u32)), at)?;
                Effect::Send { name: ident.name, fields, to, is_reply: receivers.is_none() }
            }
            StatementKind::Timer(ident, argument, duration) => {
                let argument = argument.as_ref().map(|it| self.eval(it)).transpose()?;
                let millis = duration.as_ref().map(|it| self.number(it)).transpose()?;
                // Time must pass, or a timer that sets itself again would stop the run's clock.
                let duration = millis.map(|it| Duration::millis(it.clamp(1, MAX_MILLIS as i64) as u64));
                self.charge(argument.as_ref().map_or(0, Value::weight), at)?;
                Effect::Timer { name: ident.name, argument, duration }
            }
            StatementKind::Announce(ident, kind, named) => {
                let fields = named.iter().map(|it| self.eval(&it.1)).collect::<Result<_>>()?;
                self.changed |= ident.name.bit();
                self.charge(10, at)?;
                Effect::Announce { kind: *kind, names: named.iter().map(|it| it.0.name).collect(), fields }
            }
            _ => return Ok(()),
        };
        self.effects.push(effect);
        if self.effects.len() > MAX_EFFECTS {
            let message = format!("this step has more than {MAX_EFFECTS} messages, timers and announcements");
            return Err(mistake(at, message, "make each loop stop, and each `when` falsify its condition"));
        }
        Ok(())
    }

    /// Evaluates the receivers of a message. A reply has none in the text.
    fn receivers(&mut self, expr: Option<&Expr>, at: Span) -> Result<Value> {
        let Some(expr) = expr else {
            let sender = self.sender.map(|it| Value::Node(it.0));
            return sender.ok_or_else(|| {
                mistake(at, "this step has no message to reply to", "write `send Name to node`")
            });
        };
        let (to, is_node) = (self.eval(expr)?, |it: &Value| matches!(it, Value::Node(_)));
        match &to {
            Value::Node(_) => Ok(to),
            Value::Set(nodes) | Value::List(nodes)
                if nodes.len() <= MAX_EFFECTS && nodes.iter().all(is_node) =>
            {
                Ok(to)
            }
            _ => Err(self.wrong(expr, &to, "a node or a set of nodes")),
        }
    }

    fn assign(&mut self, places: &[Expr], source: &Expr) -> Result<()> {
        match (places, self.eval(source)?) {
            ([place], value) => self.change(place, Change::Assign(value)),
            (_, Value::Tuple(parts)) if parts.len() == places.len() => places
                .iter()
                .zip(parts.iter())
                .try_for_each(|(place, it)| self.change(place, Change::Assign(it.clone()))),
            (_, other) => Err(self.wrong(source, &other, &format!("a tuple of {}", places.len()))),
        }
    }

    fn change(&mut self, place: &Expr, change: Change) -> Result<()> {
        let (mut root, mut path) = (place, Vec::new());
        loop {
            root = match &root.kind {
                ExprKind::Field(whole, field) => {
                    path.push(Part::Field(field.name));
                    whole
                }
                ExprKind::Binary(_, parts) => {
                    path.push(Part::Key(self.eval(&parts[1])?));
                    &parts[0]
                }
                _ => break,
            };
        }
        let is_whole = path.is_empty() && matches!(change, Change::Assign(_));
        let stored = match root.kind {
            ExprKind::Variable(slot, _) => &mut self.variables[usize::from(slot)],
            ExprKind::Local(slot) => &mut self.stack[self.base + usize::from(slot)],
            _ => return Ok(()),
        };
        let result = apply(stored, &path, change);
        let (weight, is_too_large) = (stored.weight(), stored.is_too_large());
        let has_changed = result.map_err(|obstacle| self.obstructed(place, &obstacle))?;
        if is_too_large {
            return Err(too_large(place.span));
        }
        if let (ExprKind::Variable(slot, name), true) = (&root.kind, has_changed) {
            self.changed |= name.bit();
            self.has_changed_disk |= self.role().variables[usize::from(*slot)].is_on_disk;
        }
        self.charge(if is_whole { weight / 16 } else { weight / 4 }, place.span)
    }

    #[cold]
    fn obstructed(&self, place: &Expr, obstacle: &Obstacle) -> Mistake {
        let text = self.algorithm.text(place.span);
        let (message, remedy) = match obstacle {
            Obstacle::Kind(value, wanted) => (
                format!("changing `{text}` needs {wanted}, but finds {}", self.algorithm.show(value)),
                "give it a first value: `{}` is an empty set, `[]` an empty list and `{:}` an empty map",
            ),
            Obstacle::Position(key, length) => (
                format!("a list of {length} has no position {}", self.algorithm.show(key)),
                "count from 1, and write `add item to list` for a new item",
            ),
        };
        mistake(place.span, message, remedy)
    }
}

/// Changes the part of `value` at `path`, whose outermost level is last. Returns whether that made a difference.
fn apply(value: &mut Value, path: &[Part], change: Change) -> std::result::Result<bool, Obstacle> {
    let Some((part, rest)) = path.split_last() else { return apply_here(value, change) };
    match (value, part) {
        (Value::Map(map), Part::Key(key)) => {
            let found = map.find_key(key);
            map.change(|items| {
                let index = found.unwrap_or_else(|index| {
                    items.insert(2 * index, Value::None);
                    items.insert(2 * index, key.clone());
                    index
                });
                Ok(apply(&mut items[2 * index + 1], rest, change)? || found.is_err())
            })
        }
        (Value::Record(record), Part::Field(name)) if record.field(*name).is_some() => {
            let index = record.find_key(&name.key()).unwrap_or_default();
            record.change(|items| apply(&mut items[2 * index + 1], rest, change))
        }
        (Value::List(list) | Value::Tuple(list), Part::Key(key)) => match key {
            Value::Number(position) if (1..=list.len() as i64).contains(position) => {
                list.change(|items| apply(&mut items[*position as usize - 1], rest, change))
            }
            _ => Err(Obstacle::Position(key.clone(), list.len())),
        },
        (other, Part::Key(_)) => Err(Obstacle::Kind(other.clone(), "a map or a list")),
        (other, Part::Field(_)) => Err(Obstacle::Kind(other.clone(), "a record with that field")),
    }
}

fn apply_here(value: &mut Value, change: Change) -> std::result::Result<bool, Obstacle> {
    match (value, change) {
        (value, Change::Assign(new)) => return Ok(std::mem::replace(value, new) != *value),
        (Value::List(list), Change::Add(item)) => list.push(item),
        (Value::Set(set), Change::Add(item)) => {
            let Err(index) = set.binary_search(&item) else { return Ok(false) };
            set.change(|items| items.insert(index, item));
        }
        (Value::Set(all) | Value::List(all), Change::Remove(item)) => {
            let Some(index) = all.iter().position(|it| *it == item) else { return Ok(false) };
            all.change(|items| items.remove(index));
        }
        (Value::Map(map), Change::Remove(key)) => {
            let Ok(index) = map.find_key(&key) else { return Ok(false) };
            map.change(|items| drop(items.drain(2 * index..2 * index + 2)));
        }
        (other, _) => return Err(Obstacle::Kind(other.clone(), "a set or a list")),
    }
    Ok(true)
}
