//! Limits the nesting depth of iterators and closures.
//!
//! In the interpreter, all iterators with the same item type have the same type. A loop can therefore wrap an
//! iterator repeatedly, which `rustc` rejects. Without a limit, that would overflow the host's stack or, with
//! `cycle`, exhaust its memory.

use super::{EvalResult, Machine};
use crate::diagnostic::SourcePos;
use crate::iter::Iter;
use crate::value::{Closure, Value};

/// Maximum nesting depth of iterators, closures and lists within a new iterator or closure.
const LEVELS: usize = 100;

/// Number of values that the nesting check may visit for the cost of one interpreter step.
const VALUES_PER_STEP: usize = 16;

impl Machine<'_> {
    /// Returns the newly created iterator or closure `made`, or fails if it is nested too deeply.
    #[inline(never)]
    pub(super) fn check_nesting(&mut self, made: Value, at: SourcePos) -> EvalResult {
        let mut count = DepthChecker(0);
        if !count.value(&made, LEVELS) {
            return self.fail_too_large(at, format!("more than {LEVELS} iterators or closures are nested"));
        }
        self.pay(count.0 / VALUES_PER_STEP, at).map(|()| made)
    }
}

/// Checks how deeply iterators, closures and lists are nested. Each method returns whether its argument is at
/// most `levels` deep. The field counts the values visited, so that the work can be charged to the step
/// budget.
struct DepthChecker(usize);

impl DepthChecker {
    fn value(&mut self, value: &Value, levels: usize) -> bool {
        self.0 += 1;
        match value {
            Value::Iter(iter) => self.iter(iter, levels),
            Value::Closure(closure) => self.closure(closure, levels),
            _ => self.values(value.parts(), levels),
        }
    }

    fn values(&mut self, values: &[Value], levels: usize) -> bool {
        values.iter().all(|value| levels > 0 && self.value(value, levels - 1))
    }

    fn closure(&mut self, closure: &Closure, levels: usize) -> bool {
        self.values(&closure.captured, levels)
    }

    fn iter(&mut self, iter: &Iter, levels: usize) -> bool {
        self.0 += 1;
        let (inner, closure, values): ([Option<&Iter>; 3], Option<&Closure>, &[Value]) = match iter {
            Iter::Values(values) => ([None; 3], None, values.as_slice()),
            Iter::Map(a, f) | Iter::Filter(a, f) | Iter::FilterMap(a, f) | Iter::Inspect(a, f) => {
                ([Some(&**a), None, None], Some(&**f), &[])
            }
            Iter::TakeWhile(a, f) | Iter::MapWhile(a, f) => ([a.as_deref(), None, None], Some(&**f), &[]),
            Iter::SkipWhile(a, f) => ([Some(&**a), None, None], f.as_deref(), &[]),
            Iter::Enumerate(a, _)
            | Iter::Reversed(a)
            | Iter::Take(a, _)
            | Iter::Skip(a, _)
            | Iter::StepBy(a, ..)
            | Iter::Cloned(a) => ([Some(&**a), None, None], None, &[]),
            Iter::Peekable(a, peeked) => {
                ([Some(&**a), None, None], None, peeked.as_ref().map_or(&[], Option::as_slice))
            }
            Iter::Zip(a, b) | Iter::Cycle(a, b) => ([Some(&**a), Some(&**b), None], None, &[]),
            Iter::Chain(a, b) => ([a.as_deref(), Some(&**b), None], None, &[]),
            Iter::Flat(a, front, back, _) => ([Some(&**a), front.as_deref(), back.as_deref()], None, &[]),
            Iter::Repeat(value) => ([None; 3], None, std::slice::from_ref(value)),
            Iter::Scan(a, state, f) => ([Some(&**a), None, None], Some(&**f), std::slice::from_ref(state)),
            Iter::FromFn(f) => ([None; 3], Some(&**f), &[]),
            Iter::Successors(value, f) => ([None; 3], Some(&**f), value.as_slice()),
            _ => return true,
        };
        inner.into_iter().flatten().all(|inner| levels > 0 && self.iter(inner, levels - 1))
            && closure.is_none_or(|closure| self.closure(closure, levels))
            && self.values(values, levels)
    }
}
