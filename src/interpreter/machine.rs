//! Runs a program that was read: one call at a time, within limits.
//!
//! Every part that is evaluated and every value that is copied costs a step, so neither an endless loop nor a
//! list of lists can hold up or fill the machine it runs on.

mod arithmetic;
pub(crate) mod difference;
pub(crate) mod dispatch;
mod generics;
mod marks;
mod nesting;
mod order;
mod patterns;
mod places;
pub(crate) mod words;
mod writer;

use std::cell::Cell;

use crate::coverage::Region;
use crate::diagnostic::{Diagnostic, Spot, When};
use crate::ir::{At, Ir, Label, Lent, Pat, Site, Style, Taking};
use crate::program::Program;
use crate::value::{Closure, Place, Value};
pub use arithmetic::duration;
pub(crate) use arithmetic::{calculate, calculate_float};
pub(crate) use generics::TypeArguments;
pub(crate) use order::By;

/// How many steps a call may take.
pub const STEPS: u32 = 100_000;
/// How many calls may be under way within one another.
pub const CALLS: u16 = 64;
/// How deeply expressions may be nested while they run, over all calls, so that the host's own stack is enough.
const NESTING: u16 = 400;
/// How many parts a list may have.
pub(crate) const PARTS: usize = 65_535;

/// A function of the standard library.
pub(crate) type Native = fn(&mut Machine<'_>, Vec<Value>, &Site) -> Out;

pub(crate) type Out<T = Value> = Result<T, Stop>;

/// Why an expression has no value.
#[derive(Debug)]
pub(crate) enum Stop {
    Diagnostic(Box<Diagnostic>),
    Break(Label, Box<Value>),
    Continue(Label),
    Return(Box<Value>),
}

pub(crate) struct Machine<'p> {
    pub(crate) program: &'p Program,
    /// The constants that are borrowed, then a frame for each call under way.
    pub(crate) stack: Vec<Value>,
    /// Where the slots of the running function begin.
    frame: usize,
    pub(crate) steps: u32,
    /// Steps that comparisons have cost, and that are not taken yet.
    owed: Cell<usize>,
    /// Those of the innermost generic function.
    type_arguments: Option<TypeArguments>,
    /// The calls under way, by number: no two calls have the same.
    calls: Vec<u32>,
    begun: u32,
    nesting: u16,
    /// The slots of the borrowed constants that were changed or moved since their last use.
    used_up: Vec<u16>,
    /// The style in which the running hand-written `fmt` was asked to write.
    style: Style<usize>,
    /// The marked regions that this call has entered, sorted.
    pub(crate) entered: Vec<Region>,
    /// What this call has printed.
    pub(crate) printed: String,
    /// Calls from lines up to this one to functions below it are recorded in `traced`.
    pub(crate) traced_up_to: u32,
    pub(crate) traced: Vec<(&'p str, Spot)>,
    /// The stack slot of a list whose reads are recorded in `last_read`.
    pub(crate) watched: Option<u16>,
    /// The last two different items of it that were read since an assertion passed, the latest first.
    pub(crate) last_read: Cell<[Option<u16>; 2]>,
    /// If they are wanted, the reads within its items, in order.
    pub(crate) field_reads: Option<Cell<Vec<places::FieldRead>>>,
}

impl<'p> Machine<'p> {
    pub(crate) fn new(program: &'p Program, steps: u32) -> Self {
        // Room for a usual call, so that the stack need not grow.
        let mut stack = Vec::with_capacity(32);
        stack.extend_from_slice(&program.statics);
        Self {
            program,
            stack,
            frame: 0,
            steps,
            owed: Cell::new(0),
            type_arguments: None,
            calls: Vec::new(),
            begun: 0,
            nesting: 0,
            used_up: Vec::new(),
            style: Style::debug(),
            entered: Vec::new(),
            printed: String::new(),
            traced_up_to: u32::MAX,
            traced: Vec::new(),
            watched: None,
            last_read: Cell::default(),
            field_reads: None,
        }
    }

    /// Takes `cost` steps, or stops.
    pub(crate) fn pay(&mut self, cost: usize, at: Spot) -> Out<()> {
        match u32::try_from(cost).ok().and_then(|cost| self.steps.checked_sub(cost)) {
            Some(left) => {
                self.steps = left;
                Ok(())
            }
            None => {
                let fault = Diagnostic::spent(at, format!("still running after {STEPS} steps"));
                Err(Stop::Diagnostic(Box::new(fault.help("does the loop come to an end?"))))
            }
        }
    }

    /// Calls a function of the learner's, whose arguments are on the stack from `start` on.
    pub(crate) fn call(&mut self, function: u32, start: usize, at: Spot) -> Out {
        let program = self.program;
        let function = &program.functions[function as usize];
        if function.line > self.traced_up_to && at.line <= self.traced_up_to {
            self.traced.push((&function.name, at));
        }
        let caller = self.begin(start, function.slots.len(), &function.name, at)?;
        let bound = function.params.iter().enumerate().try_for_each(|(slot, pat)| match pat {
            Pat::Any => Ok(()),
            pat => self.bind(pat, Place::slot(self.frame + slot)),
        });
        let done = match bound.and_then(|()| self.run(&function.body)) {
            Err(Stop::Return(value)) => Ok(*value),
            done => done,
        };
        self.end(caller);
        let done = located(done, at);
        if let Ok(value) = &done
            && self.is_dangling(value)
        {
            return self.fail(
                at,
                format!("`{}` returns a reference to a value that is dropped when it returns", function.name),
            );
        }
        done
    }

    /// Makes a frame of so many slots; gives the one before it.
    fn begin(&mut self, start: usize, slots: usize, name: &str, at: Spot) -> Out<usize> {
        if self.calls.len() == usize::from(CALLS) || start + slots > usize::from(u16::MAX) {
            let fault = Diagnostic::deep(at, format!("`{name}` recurses more than {CALLS} calls deep"));
            return Err(Stop::Diagnostic(Box::new(fault.help("does the recursion come to an end?"))));
        }
        self.stack.resize_with(start + slots, Value::default);
        self.begun += 1;
        self.calls.push(self.begun);
        Ok(std::mem::replace(&mut self.frame, start))
    }

    fn end(&mut self, caller: usize) {
        self.calls.pop();
        self.stack.truncate(self.frame);
        self.frame = caller;
    }

    /// Whether a reference in it points to what is gone.
    fn is_dangling(&self, value: &Value) -> bool {
        match value {
            Value::Ref(place) => usize::from(place.root) >= self.stack.len(),
            Value::List(parts) | Value::Variant(_, parts) => {
                !matches!(parts.first(), None | Some(Value::Int(_)))
                    && parts.iter().any(|part| self.is_dangling(part))
            }
            _ => false,
        }
    }

    /// Calls a closure, in the frame that it was made in. If that is gone, as that of a function that gave an iterator, it
    /// gets one of its own: whatever it needs it has taken along.
    pub(crate) fn invoke(&mut self, closure: &mut Closure, args: impl IntoIterator<Item = Value>) -> Out {
        let program = self.program;
        let lambda = &program.lambdas[closure.id as usize];
        let (depth, call) = closure.made_in;
        let is_there = self.calls.get(usize::from(depth)) == Some(&call);
        let caller = if is_there {
            std::mem::replace(&mut self.frame, closure.frame as usize)
        } else {
            let slots = usize::from(lambda.own.end);
            self.pay(slots / 16, Spot::default())?;
            self.begin(self.stack.len(), slots, "this closure", Spot::default())?
        };
        for (taken, value) in lambda.taken.iter().zip(&mut closure.taken) {
            self.stack[self.frame + usize::from(taken.inner)] = std::mem::take(value);
        }
        for ((slot, _), value) in lambda.params.iter().zip(args) {
            self.stack[self.frame + usize::from(*slot)] = value;
        }
        let bound = lambda.params.iter().try_for_each(|(slot, pat)| match pat {
            Pat::Any => Ok(()),
            pat => self.bind(pat, Place::slot(self.frame + usize::from(*slot))),
        });
        let outer = std::mem::replace(&mut self.type_arguments, closure.type_arguments.clone());
        let done = match bound.and_then(|()| self.run(&lambda.body)) {
            Err(Stop::Return(value)) => Ok(*value),
            done => done,
        };
        self.type_arguments = outer;
        for (taken, value) in lambda.taken.iter().zip(&mut closure.taken) {
            *value = std::mem::take(&mut self.stack[self.frame + usize::from(taken.inner)]);
        }
        if is_there {
            self.frame = caller;
        } else {
            self.end(caller);
        }
        done
    }

    pub(crate) fn fail<T>(&self, at: Spot, what: impl Into<String>) -> Out<T> {
        Err(Stop::Diagnostic(Box::new(Diagnostic::running(at, what))))
    }

    /// Stops because there is no room for so many values.
    pub(crate) fn full<T>(&self, at: Spot, what: impl Into<String>) -> Out<T> {
        Err(Stop::Diagnostic(Box::new(Diagnostic::full(at, what))))
    }

    pub(crate) fn run(&mut self, ir: &Ir) -> Out {
        if self.steps == 0 || self.nesting == NESTING {
            return self.exhausted();
        }
        self.steps -= 1;
        self.nesting += 1;
        let done = self.step(ir);
        self.nesting -= 1;
        done
    }

    #[cold]
    fn exhausted(&mut self) -> Out {
        if self.steps == 0 {
            return self.pay(1, Spot::default()).map(|()| Value::Gone);
        }
        self.fail(Spot::default(), "expressions and calls are nested too deeply")
    }

    fn step(&mut self, ir: &Ir) -> Out {
        match ir {
            Ir::Const(Value::Int(number)) => Ok(Value::Int(*number)),
            Ir::Const(value) => Ok(value.clone()),
            Ir::Copy(at, _) => {
                if let Some(Value::Int(number)) = self.peek(at) {
                    return Ok(Value::Int(*number));
                }
                let place = self.find(at)?;
                self.copy(place)
            }
            Ir::Move(at, spot) => {
                let place = self.find(at)?;
                match std::mem::take(self.look_mut(place)) {
                    Value::Gone => self.fail(*spot, "use of moved value"),
                    value => Ok(value),
                }
            }
            Ir::Borrow(at, lent, spot) => {
                let place = self.find(at)?;
                match self.look(place) {
                    Value::Gone => self.fail(*spot, "borrow of moved value"),
                    text if *lent == Lent::Text => Ok(self.referent(text).clone()),
                    _ => Ok(Value::Ref(place)),
                }
            }
            Ir::Set(at, value, _) => {
                let value = self.run(value)?;
                let place = self.find(at)?;
                *self.look_mut(place) = value;
                Ok(Value::unit())
            }
            Ir::Math(math, ty, a, b, spot) => {
                let (a, b) = (self.run(a)?, self.run(b)?);
                self.math(*math, *ty, &a, &b, *spot)
            }
            Ir::SetMath(math, ty, at, b, spot) => {
                let b = self.run(b)?;
                let place = self.find(at)?;
                *self.look_mut(place) = self.math(*math, *ty, self.look(place), &b, *spot)?;
                Ok(Value::unit())
            }
            Ir::Compare(relation, ty, a, b) => {
                let (a, b) = (self.run(a)?, self.run(b)?);
                self.compare(*relation, *ty, &a, &b).map(Value::Bool)
            }
            Ir::And(a, b) => Ok(Value::Bool(self.test(a)? && self.test(b)?)),
            Ir::Or(a, b) => Ok(Value::Bool(self.test(a)? || self.test(b)?)),
            Ir::If(test, then, other) => {
                if self.test(test)? {
                    // An assertion is an `if` with an empty first branch.
                    if self.watched.is_some() && matches!(&**then, Ir::List(parts) if parts.is_empty()) {
                        self.last_read.take();
                    }
                    self.run(then)
                } else {
                    self.run(other)
                }
            }
            Ir::Block(parts, _) => {
                let Some((last, before)) = parts.split_last() else { return Ok(Value::unit()) };
                for part in before {
                    self.run(part)?;
                }
                self.run(last)
            }
            Ir::List(parts) => self.all(parts).map(Value::List),
            Ir::Variant(tag, parts) => Ok(Value::Variant(*tag, self.all(parts)?)),
            Ir::Call(function, args, types, _, spot) => {
                let start = self.stack.len();
                for arg in args {
                    let value = self.run(arg).inspect_err(|_| self.stack.truncate(start))?;
                    self.stack.push(value);
                }
                if types.is_empty() {
                    self.call(*function, start, *spot)
                } else {
                    self.call_generic(*function, types, start, *spot)
                }
            }
            Ir::Native(native, args, site) => {
                let args = self.all(args)?;
                let done = native(self, args, site);
                self.pay_owed(site.at)?;
                match located(done, site.at) {
                    Ok(made @ Value::Iter(_)) => self.bounded(made, site.at),
                    done => done,
                }
            }
            Ir::Return(value) => Err(Stop::Return(Box::new(self.run(value)?))),
            Ir::Break(label, value) => Err(Stop::Break(*label, Box::new(self.run(value)?))),
            Ir::Continue(label) => Err(Stop::Continue(*label)),
            _ => self.step_rare(ir),
        }
    }

    /// The rest of `step`, apart so that what is common needs little of the host's stack.
    #[inline(never)]
    fn step_rare(&mut self, ir: &Ir) -> Out {
        match ir {
            Ir::Is(at, pat, _) => {
                let place = self.find(at)?;
                let fits = self.fits(pat, place)?;
                if fits {
                    self.bind(pat, place)?;
                }
                Ok(Value::Bool(fits))
            }
            Ir::Guarded(is, guard) => {
                let Ir::Is(at, pat, _) = &**is else { unreachable!("a guard follows a pattern") };
                self.pay(1, Spot::default())?;
                let place = self.find(at)?;
                Ok(Value::Bool(self.fits(pat, place)? && self.bind_guarded(pat, place, guard)?))
            }
            Ir::Match(at, arms, spot) => {
                let place = self.find(at)?;
                for arm in arms {
                    if !self.fits(&arm.pat, place)? {
                        continue;
                    }
                    let Some(guard) = &arm.guard else {
                        self.bind(&arm.pat, place)?;
                        return self.run(&arm.body);
                    };
                    self.pay(self.look(place).weight(), *spot)?;
                    if self.bind_guarded(&arm.pat, place, guard)? {
                        return self.run(&arm.body);
                    }
                }
                self.fail(*spot, "no pattern matches this value")
            }
            Ir::Loop(label, body, spot) => loop {
                match self.run(body) {
                    Err(Stop::Break(to, value)) if to == *label => return Ok(*value),
                    Err(Stop::Continue(to)) if to == *label => {}
                    done => drop(located(done, *spot)?),
                }
            },
            Ir::For(label, pat, slot, items, body, spot) => {
                self.run_for(*label, pat, *slot, items, body, *spot)
            }
            Ir::Named(label, body) => match self.run(body) {
                Err(Stop::Break(to, value)) if to == *label => Ok(*value),
                done => done,
            },
            Ir::Not(ty, value) => Ok(match (self.run(value)?, self.int(*ty)) {
                (Value::Int(value), Some(int)) => Value::Int(int.wrap(!value)),
                (value, _) => Value::Bool(!matches!(value, Value::Bool(true))),
            }),
            Ir::Negate(ty, value, spot) => {
                let value = self.run(value)?;
                self.negate(*ty, &value, *spot)
            }
            Ir::Cast(ty, value) => self.run(value).map(|value| self.cast(value, *ty)),
            Ir::Repeat(value, count, spot) => {
                let (value, count) = (self.run(value)?, self.run(count)?);
                let count = self.count(&count, *spot)?;
                self.pay(count.saturating_mul(value.weight()), *spot)?;
                Ok(Value::List(vec![value; count]))
            }
            Ir::CallValue(at, args, _) => {
                let args = self.all(args)?;
                let mut place = self.find(at)?;
                while let Value::Ref(to) = self.look(place) {
                    place = *to;
                }
                // It is put back as it is afterwards: it may count its calls.
                let Value::Closure(mut closure) = std::mem::take(self.look_mut(place)) else {
                    return Ok(Value::Gone);
                };
                let done = self.invoke(&mut closure, args);
                *self.look_mut(place) = Value::Closure(closure);
                done
            }
            Ir::Closure(id, spot) => {
                let program = self.program;
                let mut taken = Vec::new();
                for it in &program.lambdas[*id as usize].taken {
                    let at = At::Slot(it.outer);
                    taken.push(match it.how {
                        Taking::Move if it.fields.is_empty() => self.run(&Ir::Move(at, *spot))?,
                        Taking::Move => self.take_fields(&at, &it.fields)?,
                        Taking::Copy | Taking::Lend => self.run(&Ir::Copy(at, *spot))?,
                    });
                }
                let made_in = ((self.calls.len() - 1) as u16, self.calls[self.calls.len() - 1]);
                let type_arguments = self.type_arguments.clone();
                let made = Closure { id: *id, frame: self.frame as u32, made_in, taken, type_arguments };
                self.bounded(Value::Closure(Box::new(made)), *spot)
            }
            Ir::Default(ty, spot) => {
                let program = self.program;
                self.default(&program.types[*ty as usize], *spot)
            }
            Ir::Stop(fault) => Err(Stop::Diagnostic(fault.clone())),
            Ir::Mark(region, inner) => self.run_marked(*region, inner),
            _ => unreachable!("`step` does the others"),
        }
    }

    #[inline(never)]
    fn run_for(&mut self, label: Label, pat: &Pat, slot: u16, items: &Ir, body: &Ir, spot: Spot) -> Out {
        let Value::Iter(mut items) = self.run(items)? else { return Ok(Value::unit()) };
        let place = Place::slot(self.frame + usize::from(slot));
        while let Some(item) = items.next(self)? {
            self.pay(1, spot)?;
            *self.look_mut(place) = item;
            self.bind(pat, place)?;
            match self.run(body) {
                Err(Stop::Break(to, _)) if to == label => break,
                Err(Stop::Continue(to)) if to == label => {}
                done => drop(located(done, spot)?),
            }
        }
        Ok(Value::unit())
    }

    fn all(&mut self, parts: &[Ir]) -> Out<Vec<Value>> {
        let mut values = Vec::with_capacity(parts.len());
        for part in parts {
            values.push(self.run(part)?);
        }
        Ok(values)
    }

    fn test(&mut self, ir: &Ir) -> Out<bool> {
        Ok(matches!(self.run(ir)?, Value::Bool(true)))
    }
}

/// Gives a fault that has no place yet the one of the loop or call around it.
fn located(done: Out, at: Spot) -> Out {
    done.map_err(|stop| match stop {
        Stop::Diagnostic(mut fault) if fault.at == Spot::default() => {
            fault.at = at;
            Stop::Diagnostic(fault)
        }
        stop => stop,
    })
}

impl From<Diagnostic> for Stop {
    fn from(fault: Diagnostic) -> Self {
        Self::Diagnostic(Box::new(fault))
    }
}

impl Stop {
    /// The fault that ended a call; whatever else stops an expression is caught within the call.
    pub(crate) fn into_fault(self) -> Diagnostic {
        match self {
            Self::Diagnostic(fault) => *fault,
            other @ (Self::Break(..) | Self::Continue(_) | Self::Return(_)) => {
                unreachable!("{other:?} is caught where it belongs")
            }
        }
    }
}

/// What stands for code that is still to be written.
pub(crate) fn unwritten(at: Spot) -> Diagnostic {
    Diagnostic { at, when: When::Unwritten, what: "not written yet".to_owned(), help: String::new() }
}
