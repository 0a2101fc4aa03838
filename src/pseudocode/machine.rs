//! Evaluates expressions, for a node's step or for a property.

mod operations;
mod statements;

use lightcone_engine::base::{Draw, NodeId};
use lightcone_engine::sim::Context;

pub(crate) use self::statements::Effect;
use crate::error::{Mistake, Result, mistake};
use crate::limits::{MAX_DEPTH, MAX_ITEMS, MAX_VALUE_DEPTH, STEP_WORK};
use crate::step::Recorder;
use crate::syntax::{
    Binder, Comprehension, Expr, ExprKind, Ident, Quantifier, Shape, Span, StrikeIndex, Test,
};
use crate::value::{Items, Value};
use crate::{Algorithm, Bits};

/// What a property sees.
pub(crate) struct World<'a> {
    /// Each node's variables.
    pub states: Vec<&'a [Value]>,
    /// The nodes that have not crashed, as a bit mask.
    pub up: u32,
    pub announced: &'a [Items],
    /// The true time in milliseconds.
    pub now: i64,
    /// The number of events so far.
    pub events: usize,
}

/// Receives one combination of a comprehension's items, and returns whether to stop.
pub(crate) type Visit<'v, 'a, 'c> = &'v mut dyn FnMut(&mut Machine<'a, 'c>) -> Result<bool>;

/// The state of one evaluation. With neither `world` nor `context`, it evaluates constants.
pub(crate) struct Machine<'a, 'c> {
    pub algorithm: &'a Algorithm,
    pub me: u16,
    /// The node's variables, unless `world` has them.
    pub variables: Vec<Value>,
    pub world: Option<&'a World<'a>>,
    pub context: Option<&'a mut Context<'c>>,
    /// The strikes that apply, if there are any.
    pub struck: Option<&'a Bits>,
    /// The parameters and locals of the calls in progress. Those of the innermost begin at `base`.
    pub stack: Vec<Value>,
    base: usize,
    depth: u32,
    /// The work that may still be done.
    pub work: i64,
    draw: Option<Draw>,
    pub sender: Option<NodeId>,
    pub effects: Vec<Effect>,
    /// The mask of the names whose values have changed.
    pub changed: u64,
    pub has_changed_disk: bool,
    /// The statements that have run, by the indices of their strikes.
    pub ran: Bits,
    /// The strikes that have made a difference.
    pub overruled: Vec<u16>,
    pub recorder: Option<Box<Recorder>>,
}

impl<'a, 'c> Machine<'a, 'c> {
    pub(crate) fn new(algorithm: &'a Algorithm, me: u16) -> Self {
        Self {
            algorithm,
            me,
            variables: Vec::new(),
            world: None,
            context: None,
            struck: None,
            stack: Vec::new(),
            base: 0,
            depth: 0,
            work: STEP_WORK,
            draw: None,
            sender: None,
            effects: Vec::new(),
            changed: 0,
            has_changed_disk: false,
            ran: Bits::default(),
            overruled: Vec::new(),
            recorder: None,
        }
    }

    pub(crate) fn role(&self) -> &'a crate::Role {
        &self.algorithm.roles[self.algorithm.members[usize::from(self.me)].0]
    }

    pub(crate) const fn has_drawn(&self) -> bool {
        self.draw.is_some()
    }

    /// Calls `run` in a frame of `slots` locals, of which the first `given` are already on the stack.
    #[inline]
    pub(crate) fn framed<T>(&mut self, slots: u16, given: usize, run: impl FnOnce(&mut Self) -> T) -> T {
        let outer = std::mem::replace(&mut self.base, self.stack.len() - given);
        self.stack.resize(self.base + usize::from(slots), Value::Unset);
        let result = run(self);
        self.stack.truncate(self.base);
        self.base = outer;
        result
    }

    /// Calls `run` one level deeper.
    #[inline]
    pub(crate) fn deeper<T>(&mut self, at: Span, run: impl FnOnce(&mut Self) -> Result<T>) -> Result<T> {
        if self.depth == MAX_DEPTH {
            return Err(mistake(
                at,
                "calls are nested too deeply here",
                "make the recursion stop, or use a loop",
            ));
        }
        self.depth += 1;
        let result = run(self);
        self.depth -= 1;
        result
    }

    #[inline]
    pub(crate) fn charge(&mut self, work: u32, at: Span) -> Result<()> {
        self.work -= i64::from(work);
        if self.work >= 0 {
            Ok(())
        } else if self.world.is_some() {
            Err(mistake(
                at,
                "this property has too many cases to check",
                "announce less often, or filter with `if`",
            ))
        } else {
            Err(mistake(
                at,
                "this step does not end",
                "make each loop stop, and each `when` falsify its condition",
            ))
        }
    }

    /// Accounts for a value that has just been built.
    #[inline]
    fn made(&mut self, value: Value, at: Span) -> Result<Value> {
        if value.is_too_large() {
            return Err(too_large(at));
        }
        self.charge(value.items().map_or(1, |it| it.len() as u32), at).map(|()| value)
    }

    #[cold]
    fn wrong(&self, expr: &Expr, value: &Value, wanted: &str) -> Mistake {
        let (text, shown) = (self.algorithm.text(expr.span), self.algorithm.show(value));
        let message = if text == shown {
            format!("this needs {wanted}, but `{text}` is {}", value.kind())
        } else {
            format!("this needs {wanted}, but `{text}` is {shown}")
        };
        let remedy = match value {
            Value::None => "test for `none` first, or give it a first value",
            Value::Set(items) if items.is_empty() && wanted.contains("map") => "write an empty map as `{:}`",
            _ if wanted == "true or false" => "compare it with something, as in `x ≠ none` or `size(x) > 0`",
            _ if value.items().is_some() && wanted == "a number" => {
                "write `size(x)` for the number of its items"
            }
            _ => "give it a value of that kind",
        };
        mistake(expr.span, message, remedy)
    }

    #[inline]
    pub(crate) fn is_struck(&self, strike: StrikeIndex) -> Option<u16> {
        strike.filter(|strike| self.struck.is_some_and(|struck| struck.contains(usize::from(*strike))))
    }

    #[inline]
    fn own_variables(&self) -> &[Value] {
        self.world.map_or(&self.variables, |world| world.states[usize::from(self.me)])
    }

    /// Returns the value of `expr` without copying it, if it is stored somewhere.
    #[inline]
    fn peek<'s>(&'s self, expr: &'s Expr) -> Option<&'s Value> {
        match &expr.kind {
            ExprKind::Constant(value) => Some(value),
            ExprKind::Variable(slot, _) => self.own_variables().get(usize::from(*slot)),
            ExprKind::Local(slot) => Some(self.local(*slot)).filter(|it| !matches!(it, Value::Unset)),
            _ => None,
        }
    }

    #[inline]
    pub(crate) fn local(&self, slot: u16) -> &Value {
        &self.stack[self.base + usize::from(slot)]
    }

    #[inline]
    pub(crate) fn eval(&mut self, expr: &Expr) -> Result<Value> {
        match self.peek(expr) {
            Some(value) => Ok(value.clone()),
            None => self.deeper(expr.span, |machine| machine.compute(expr)),
        }
    }

    pub(crate) fn truth(&mut self, expr: &Expr) -> Result<bool> {
        match self.eval(expr)? {
            Value::Bool(flag) => Ok(flag),
            other => Err(self.wrong(expr, &other, "true or false")),
        }
    }

    fn number(&mut self, expr: &Expr) -> Result<i64> {
        match self.eval(expr)? {
            Value::Number(number) => Ok(number),
            other => Err(self.wrong(expr, &other, "a number")),
        }
    }

    /// Returns the items of a collection, or the keys of a map.
    fn items(&mut self, expr: &Expr) -> Result<Items> {
        match self.eval(expr)? {
            Value::Tuple(items) | Value::List(items) | Value::Set(items) => Ok(items),
            Value::Map(map) => {
                self.charge(map.len() as u32, expr.span)?;
                Ok(Items::new(map.iter().step_by(2).cloned().collect()))
            }
            other => Err(self.wrong(expr, &other, "a set, a list or a map")),
        }
    }

    fn eval_all(&mut self, parts: &[Expr]) -> Result<Vec<Value>> {
        let mut values = Vec::with_capacity(parts.len());
        for part in parts {
            values.push(self.eval(part)?);
        }
        Ok(values)
    }

    /// Evaluates `arguments` onto the stack.
    pub(crate) fn push_all(&mut self, arguments: &[Expr]) -> Result<()> {
        for argument in arguments {
            let value = self.eval(argument)?;
            self.stack.push(value);
        }
        Ok(())
    }

    /// Evaluates a test, or returns the result that a strike forces.
    fn test(&mut self, test: &Test) -> Result<bool> {
        for (forced, strike) in [false, true].into_iter().zip(test.strikes) {
            if let Some(strike) = self.is_struck(strike) {
                if self.truth(&test.expr).is_ok_and(|intact| intact != forced) {
                    self.overruled.push(strike);
                }
                return Ok(forced);
            }
        }
        self.truth(&test.expr)
    }

    fn compute(&mut self, expr: &Expr) -> Result<Value> {
        let algorithm = self.algorithm;
        Ok(match &expr.kind {
            ExprKind::Compare(comparison, sides) => {
                Value::Bool(self.compare(*comparison, sides, expr.span)?)
            }
            ExprKind::Logic(decisive, operands) => Value::Bool(self.logic(*decisive, operands)?),
            ExprKind::Binary(operator, sides) => return self.binary(*operator, sides, expr.span),
            ExprKind::Field(whole, field) => return self.field(whole, *field),
            ExprKind::Function(function, arguments) => return self.function(*function, arguments, expr.span),
            ExprKind::Define(index, arguments) => {
                let define = &algorithm.defines[usize::from(*index)];
                self.charge(1, expr.span)?;
                self.push_all(arguments)?;
                return self.framed(define.slots, arguments.len(), |machine| machine.eval(&define.body));
            }
            ExprKind::SelfNode => Value::Node(self.me),
            ExprKind::Others => algorithm.members[usize::from(self.me)].1.clone(),
            ExprKind::Now => Value::Number(match (self.world, &self.context) {
                (Some(world), _) => world.now,
                (None, Some(context)) => context.wall().0.div_euclid(1_000_000),
                (None, None) => 0,
            }),
            ExprKind::Up => {
                let up = self.observed(expr.span)?.up;
                Value::nodes((0..algorithm.nodes.len() as u16).filter(|node| (up >> node) & 1 == 1))
            }
            ExprKind::Announced(kind) => {
                Value::List(self.observed(expr.span)?.announced[usize::from(*kind)].clone())
            }
            ExprKind::Not(operand) => Value::Bool(!self.truth(operand)?),
            ExprKind::Negate(operand) => Value::Number(self.number(operand)?.saturating_neg()),
            ExprKind::Conditional(test, parts) => {
                let holds = self.test(test)?;
                return self.eval(&parts[usize::from(!holds)]);
            }
            ExprKind::Collection(shape, parts) => {
                let values = self.eval_all(parts)?;
                return self.collect(*shape, values, expr.span);
            }
            ExprKind::Over(over) => return self.comprehension(over, expr.span),
            ExprKind::Constant(value) => value.clone(),
            ExprKind::Local(_) | ExprKind::Variable(..) | ExprKind::Name(_) | ExprKind::Call(..) => {
                let message = format!("`{}` has no value yet", algorithm.text(expr.span));
                return Err(mistake(
                    expr.span,
                    message,
                    "assign it on every path to here, or declare it with `var`",
                ));
            }
        })
    }

    fn observed(&self, at: Span) -> Result<&'a World<'a>> {
        let message = "only a property can see other nodes";
        self.world.ok_or_else(|| mistake(at, message, "send a message to find out"))
    }

    fn logic(&mut self, decisive: bool, operands: &[(Expr, StrikeIndex)]) -> Result<bool> {
        let mut overruled = None;
        for (operand, strike) in operands {
            match self.is_struck(*strike) {
                None if self.truth(operand)? == decisive => return Ok(decisive),
                Some(strike) if self.truth(operand).is_ok_and(|it| it == decisive) => {
                    overruled = Some(strike);
                }
                _ => {}
            }
        }
        self.overruled.extend(overruled);
        Ok(!decisive)
    }

    fn field(&mut self, whole: &Expr, field: Ident) -> Result<Value> {
        if let Some(Value::Record(record)) = self.peek(whole)
            && let Some(value) = record.field(field.name)
        {
            return Ok(value.clone());
        }
        let (algorithm, value) = (self.algorithm, self.eval(whole)?);
        let name = algorithm.name(field.name);
        match &value {
            Value::Record(record) if let Some(value) = record.field(field.name) => Ok(value.clone()),
            Value::Node(node) => {
                let (world, role) = (self.observed(field.span)?, algorithm.members[usize::from(*node)].0);
                if let Some(slot) =
                    algorithm.roles[role].variables.iter().position(|it| it.ident.name == field.name)
                {
                    return Ok(world.states[usize::from(*node)][slot].clone());
                }
                let mut own = algorithm.defines.iter().filter(|it| it.role == Some(role as u16));
                let Some(define) = own.find(|it| it.ident.name == field.name && it.parameters.is_empty())
                else {
                    let message = format!("{} has no variable `{name}`", algorithm.show(&value));
                    return Err(mistake(
                        field.span,
                        message,
                        "restrict the property to one role, as in `if p in Server`",
                    ));
                };
                let me = std::mem::replace(&mut self.me, *node);
                let result = self.framed(define.slots, 0, |machine| machine.eval(&define.body));
                self.me = me;
                result
            }
            _ => Err(self.wrong(whole, &value, &format!("a record with the field `{name}`"))),
        }
    }

    fn collect(&mut self, shape: Shape, values: Vec<Value>, at: Span) -> Result<Value> {
        if matches!(shape, Shape::Set | Shape::Map) {
            // Sorting compares the items.
            self.charge(values.iter().fold(0, |sum: u32, it| sum.saturating_add(it.weight())), at)?;
        }
        let value = match shape {
            Shape::Tuple => Value::Tuple(Items::new(values)),
            Shape::List => Value::List(Items::new(values)),
            Shape::Set => Value::set(values),
            Shape::Map => Value::Map(Value::keyed(values)),
            Shape::Record => Value::Record(Value::keyed(values)),
        };
        self.made(value, at)
    }

    fn comprehension(&mut self, over: &Comprehension, at: Span) -> Result<Value> {
        let Quantifier::Collect(shape) = over.kind else {
            let decisive = over.kind == Quantifier::Any;
            let is_decided =
                self.each(over, 0, &mut |machine| Ok(machine.truth(&over.body[0])? == decisive))?;
            return Ok(Value::Bool(is_decided == decisive));
        };
        let mut values = Vec::new();
        self.each(over, 0, &mut |machine| {
            for part in &over.body {
                values.push(machine.eval(part)?);
            }
            if values.len() > MAX_ITEMS as usize { Err(too_large(at)) } else { Ok(false) }
        })?;
        self.collect(shape, values, at)
    }

    /// Visits each combination of the items of the binders from `first` on that passes the filter. Returns whether
    /// `visit` has stopped that.
    pub(crate) fn each(
        &mut self,
        over: &Comprehension,
        first: usize,
        visit: Visit<'_, 'a, 'c>,
    ) -> Result<bool> {
        let Some(binder) = over.binders.get(first) else {
            let passes = over.filter.as_ref().map_or(Ok(true), |filter| self.test(filter))?;
            return if passes { visit(self) } else { Ok(false) };
        };
        self.deeper(binder.items.span, |machine| {
            for item in machine.items(&binder.items)?.iter() {
                machine.bind(binder, item)?;
                if machine.each(over, first + 1, visit)? {
                    return Ok(true);
                }
            }
            Ok(false)
        })
    }

    fn bind(&mut self, binder: &Binder, item: &Value) -> Result<()> {
        self.charge(1, binder.items.span)?;
        let (first, count) = (self.base + usize::from(binder.slot), binder.names.len());
        match item {
            _ if count == 1 => self.stack[first] = item.clone(),
            Value::Tuple(parts) if parts.len() == count => {
                self.stack[first..first + count].clone_from_slice(parts);
            }
            _ => {
                let message = format!("the item {} is not a tuple of {count}", self.algorithm.show(item));
                return Err(mistake(
                    binder.items.span,
                    message,
                    "use one name, or make each item such a tuple",
                ));
            }
        }
        Ok(())
    }
}

#[cold]
fn too_large(at: Span) -> Mistake {
    let message = format!("a value has at most {MAX_ITEMS} items, nested {MAX_VALUE_DEPTH} deep");
    mistake(at, message, "remove what is no longer needed, or stop adding")
}
