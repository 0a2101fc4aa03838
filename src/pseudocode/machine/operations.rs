//! The operators and the built-in functions.

use std::cmp::Ordering;

use lightcone_engine::sim::{Call, NoteKind};

use super::{Machine, too_large};
use crate::error::{Result, mistake};
use crate::limits::MAX_ITEMS;
use crate::syntax::{Comparison, Expr, ExprKind, Function, Operator, Shape, Span};
use crate::value::{Items, Value};

impl Machine<'_, '_> {
    pub(super) fn compare(
        &mut self,
        comparison: Comparison,
        [left, right]: &[Expr; 2],
        at: Span,
    ) -> Result<bool> {
        let (holds, work) = if let (Some(one), Some(other)) = (self.peek(left), self.peek(right)) {
            (self.relate(comparison, one, (right, other), at)?, comparison_work(comparison, one, other))
        } else {
            let (one, other) = (self.eval(left)?, self.eval(right)?);
            (self.relate(comparison, &one, (right, &other), at)?, comparison_work(comparison, &one, &other))
        };
        self.charge(work, at).map(|()| holds)
    }

    fn relate(
        &self,
        comparison: Comparison,
        one: &Value,
        (right, other): (&Expr, &Value),
        at: Span,
    ) -> Result<bool> {
        let is_subset = |some: &Items, all: &Items| some.iter().all(|it| all.binary_search(it).is_ok());
        let order = match (comparison, one, other) {
            (Comparison::Equal, ..) => return Ok(one == other),
            (Comparison::Unequal, ..) => return Ok(one != other),
            (Comparison::In | Comparison::NotIn, ..) => {
                let is_member = match other {
                    Value::Set(items) => items.binary_search(one).is_ok(),
                    Value::List(items) | Value::Tuple(items) => items.contains(one),
                    Value::Map(items) => items.find_key(one).is_ok(),
                    _ => return Err(self.wrong(right, other, "a set, a list or a map")),
                };
                return Ok(is_member == (comparison == Comparison::In));
            }
            (_, Value::Set(one), Value::Set(other)) => match (is_subset(one, other), is_subset(other, one)) {
                (true, true) => Ordering::Equal,
                (true, false) => Ordering::Less,
                (false, true) => Ordering::Greater,
                (false, false) => return Ok(false),
            },
            (_, Value::None, _) | (.., Value::None) => one.cmp(other),
            _ if std::mem::discriminant(one) == std::mem::discriminant(other) => one.cmp(other),
            _ => {
                let [first, second] =
                    [one, other].map(|it| format!("{}, {}", it.kind(), self.algorithm.show(it)));
                let remedy = "compare values of one kind; `size(x)` and `number(node)` give numbers";
                return Err(mistake(at, format!("this compares {first}, with {second}"), remedy));
            }
        };
        Ok(match comparison {
            Comparison::Less => order.is_lt(),
            Comparison::AtMost => order.is_le(),
            Comparison::Greater => order.is_gt(),
            _ => order.is_ge(),
        })
    }

    pub(super) fn binary(
        &mut self,
        operator: Operator,
        [left, right]: &[Expr; 2],
        at: Span,
    ) -> Result<Value> {
        let one = self.eval(left)?;
        if operator == Operator::Index {
            return self.index(left, &one, right);
        }
        let other = self.eval(right)?;
        let (one, other) = match (operator, &one, &other) {
            (_, Value::Number(one), Value::Number(other)) => (*one, *other),
            (Operator::Add, Value::List(first), Value::List(second)) => {
                return self.collect(Shape::List, [&first[..], &second[..]].concat(), at);
            }
            (Operator::Add, Value::Set(first), Value::Set(second)) => {
                return self.collect(Shape::Set, [&first[..], &second[..]].concat(), at);
            }
            (Operator::Subtract | Operator::Multiply, Value::Set(first), Value::Set(second)) => {
                self.charge(one.weight(), at)?;
                let is_kept =
                    |it: &&Value| second.binary_search(it).is_ok() == (operator == Operator::Multiply);
                return Ok(Value::Set(Items::new(first.iter().filter(is_kept).cloned().collect())));
            }
            (Operator::Add | Operator::Subtract, Value::Set(_) | Value::List(_), _) => {
                let message = format!("this joins {} with {}", one.kind(), other.kind());
                return Err(mistake(
                    at,
                    message,
                    "write `a + {x}` or `a - {x}` for sets, and `a + [x]` for lists",
                ));
            }
            (_, Value::Number(_), _) => return Err(self.wrong(right, &other, "a number")),
            _ => return Err(self.wrong(left, &one, "a number")),
        };
        let result = match operator {
            Operator::Add => one.checked_add(other),
            Operator::Subtract => one.checked_sub(other),
            Operator::Multiply => one.checked_mul(other),
            Operator::Divide | Operator::Modulo if other == 0 => {
                return Err(mistake(right.span, "this divides by 0", "test for 0 first"));
            }
            Operator::Divide => one.checked_div_euclid(other),
            Operator::Modulo => one.checked_rem_euclid(other),
            _ if other.saturating_sub(one) >= MAX_ITEMS.into() => return Err(too_large(at)),
            _ => return self.collect(Shape::List, (one..=other).map(Value::Number).collect(), at),
        };
        result
            .map(Value::Number)
            .ok_or_else(|| mistake(at, "this number is too large", "keep it below 19 digits"))
    }

    fn index(&mut self, left: &Expr, whole: &Value, key: &Expr) -> Result<Value> {
        let items = match whole {
            Value::List(items) | Value::Tuple(items) => items,
            Value::Map(map) => {
                let value = self.eval(key)?;
                self.charge(value.weight(), key.span)?;
                return Ok(map.find_key(&value).map_or(Value::None, |index| map[2 * index + 1].clone()));
            }
            _ => return Err(self.wrong(left, whole, "a list or a map")),
        };
        if let ExprKind::Binary(Operator::Range, ends) = &key.kind {
            let length = items.len() as i64;
            let (first, last) =
                (self.number(&ends[0])?.clamp(1, length + 1), self.number(&ends[1])?.clamp(0, length));
            let part = items.get(first as usize - 1..last as usize).unwrap_or_default();
            return self.collect(Shape::List, part.to_vec(), key.span);
        }
        match self.number(key)? {
            position @ 1.. => {
                Ok(items.get(position.min(u32::MAX.into()) as usize - 1).cloned().unwrap_or_default())
            }
            _ if matches!(key.kind, ExprKind::Constant(_) | ExprKind::Negate(_)) => Err(mistake(
                key.span,
                "positions begin at 1",
                "write `x[1]` for the first item, and `last(x)` for the last",
            )),
            _ => Ok(Value::None),
        }
    }

    pub(super) fn function(&mut self, function: Function, arguments: &[Expr], at: Span) -> Result<Value> {
        let first = &arguments[0];
        Ok(match function {
            Function::Size => match self.eval(first)? {
                Value::Map(map) => Value::Number(map.len() as i64 / 2),
                Value::Tuple(items) | Value::List(items) | Value::Set(items) => {
                    Value::Number(items.len() as i64)
                }
                other => return Err(self.wrong(first, &other, "a set, a list or a map")),
            },
            Function::Min | Function::Max if arguments.len() > 1 => {
                let mut best = self.eval(first)?;
                for argument in &arguments[1..] {
                    let next = self.eval(argument)?;
                    self.charge(best.weight().min(next.weight()), at)?;
                    if self.relate(Comparison::Less, &best, (argument, &next), at)?
                        == (function == Function::Max)
                    {
                        best = next;
                    }
                }
                best
            }
            Function::Min | Function::Max | Function::Sum => {
                let items = self.items(first)?;
                self.charge(Value::List(items.clone()).weight(), at)?;
                match function {
                    Function::Min => items.iter().min().cloned().unwrap_or_default(),
                    Function::Max => items.iter().max().cloned().unwrap_or_default(),
                    _ => {
                        let add = |sum: i64, item: &Value| {
                            if let Value::Number(n) = item { sum.checked_add(*n) } else { None }
                        };
                        let sum = items.iter().try_fold(0, add).map(Value::Number);
                        sum.ok_or_else(|| self.wrong(first, &Value::List(items.clone()), "numbers"))?
                    }
                }
            }
            Function::Last => self.items(first)?.last().cloned().unwrap_or_default(),
            Function::Values => match self.eval(first)? {
                Value::Map(map) => {
                    return self.collect(
                        Shape::List,
                        map.pairs().iter().map(|it| it[1].clone()).collect(),
                        at,
                    );
                }
                other => return Err(self.wrong(first, &other, "a map")),
            },
            Function::Number => match self.eval(first)? {
                Value::Node(node) => {
                    let role = &self.algorithm.roles[self.algorithm.members[usize::from(node)].0];
                    Value::Number(1 + i64::from(node - role.nodes[0].0))
                }
                other => return Err(self.wrong(first, &other, "a node")),
            },
            Function::Random => {
                let (low, high) = (self.number(first)?, self.number(&arguments[1])?);
                if high < low {
                    return Err(mistake(
                        at,
                        format!("there is no number from {low} to {high}"),
                        "put the lower first",
                    ));
                }
                Value::Number(
                    low.saturating_add_unsigned(self.below(high.abs_diff(low).saturating_add(1), at)?),
                )
            }
            Function::Pick => {
                let items = self.items(first)?;
                items.get(self.below(items.len().max(1) as u64, at)? as usize).cloned().unwrap_or_default()
            }
            Function::BeginRead | Function::BeginWrite | Function::Finish => {
                self.operation(function, arguments, at)?
            }
        })
    }

    /// Draws a number below `end`. A constant gets 0.
    fn below(&mut self, end: u64, at: Span) -> Result<u64> {
        if self.world.is_some() {
            return Err(mistake(
                at,
                "a property cannot be random",
                "write `all` or `any` over the possibilities",
            ));
        }
        let Some(context) = &mut self.context else { return Ok(0) };
        Ok(self.draw.get_or_insert_with(|| context.chance("algorithm")).below(end))
    }

    /// Records the start or the end of a client's operation, for the check of linearizability.
    fn operation(&mut self, function: Function, arguments: &[Expr], at: Span) -> Result<Value> {
        let values = self.eval_all(arguments)?;
        let number = |index: usize| match values.get(index) {
            None | Some(Value::None) => Ok(None),
            Some(Value::Number(number)) if let Ok(number) = u32::try_from(*number) => Ok(Some(number)),
            Some(other) => Err(self.wrong(&arguments[index], other, "a number from 0 up")),
        };
        let (value, operation) = (number(1)?, if function == Function::Finish { number(0)? } else { None });
        if function == Function::BeginWrite && value.is_none() {
            return Err(self.wrong(&arguments[1], &Value::None, "a number from 0 up"));
        }
        self.charge(100, at)?;
        let key = self.algorithm.show(&values[0]);
        let Some(context) = &mut self.context else { return Ok(Value::None) };
        let call = match (function, operation) {
            (Function::BeginRead, _) => context.call(NoteKind::Read, key, None),
            (Function::BeginWrite, _) => context.call(NoteKind::Write, key, value),
            (_, Some(operation)) => {
                context.answer(Call::numbered(operation), value);
                return Ok(Value::None);
            }
            (_, None) => {
                return Err(self.wrong(
                    &arguments[0],
                    &Value::None,
                    "the result of `beginRead` or `beginWrite`",
                ));
            }
        };
        Ok(Value::Number(call.number().into()))
    }
}

/// Returns a bound on the work of a comparison.
#[inline]
fn comparison_work(comparison: Comparison, one: &Value, other: &Value) -> u32 {
    match (comparison, other) {
        (Comparison::In | Comparison::NotIn, Value::List(_) | Value::Tuple(_)) => other.weight(),
        _ => one.weight().min(other.weight()),
    }
}
