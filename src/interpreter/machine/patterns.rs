//! Matches patterns and binds their variables at run time.

use super::{EvalResult, Machine};
use crate::diagnostic::SourcePos;
use crate::ir::{Binding, Ir, Pat};
use crate::value::{Place, Value};

/// Enumerates the ways in which a pattern such as `(x, _) | (_, x)` can match a value, from left to right. A
/// match guard is tried with each of them.
#[derive(Default)]
struct Choices {
    /// For each or-pattern visited, the index of the chosen alternative and the number of matching
    /// alternatives.
    taken: Vec<(usize, usize)>,
    next: usize,
}

impl Choices {
    fn choose(&mut self, fitting: usize) -> usize {
        if self.next == self.taken.len() {
            self.taken.push((0, fitting));
        }
        self.next += 1;
        self.taken[self.next - 1].0
    }

    /// Advances to the next combination of alternatives. Returns `false` if there is none.
    fn advance(&mut self) -> bool {
        let Some(last) = self.taken.iter().rposition(|(taken, fitting)| taken + 1 < *fitting) else {
            return false;
        };
        self.taken.truncate(last + 1);
        self.taken[last].0 += 1;
        self.next = 0;
        true
    }
}

impl Machine<'_> {
    /// Returns whether `pat` matches the value at `place`, without binding any variables.
    pub(super) fn matches_pattern(&mut self, pat: &Pat, place: Place) -> EvalResult<bool> {
        Ok(match pat {
            Pat::Any | Pat::Bind(_, _, None) => true,
            Pat::Bind(_, _, Some(inner)) => self.matches_pattern(inner, place)?,
            Pat::Value(value) => self.order(self.value_at(place), value).is_eq(),
            Pat::Range(low, high) => match self.value_at(place) {
                Value::Int(value) => {
                    low.is_none_or(|low| low <= *value) && high.is_none_or(|high| *value <= high)
                }
                _ => false,
            },
            Pat::Parts(parts) => self.matches_parts(parts, place)?,
            Pat::Variant(tag, parts) => {
                matches!(self.value_at(place), Value::Variant(it, _) if it == tag)
                    && self.matches_parts(parts, place)?
            }
            Pat::Deref(inner) => {
                let place = self.follow_once(place);
                self.matches_pattern(inner, place)?
            }
            Pat::Either(pats) => {
                for pat in pats {
                    if self.matches_pattern(pat, place)? {
                        return Ok(true);
                    }
                }
                false
            }
            Pat::List(front, between, back) => {
                let length = self.items(place).len();
                let min = front.len() + back.len();
                if length < min || (between.is_none() && length > min) {
                    return Ok(false);
                }
                for (part, pat) in front.iter().enumerate().chain((length - back.len()..).zip(back)) {
                    let place = self.part(place, part)?;
                    if !self.matches_pattern(pat, place)? {
                        return Ok(false);
                    }
                }
                true
            }
        })
    }

    pub(super) fn matches_parts(&mut self, parts: &[(u16, Pat)], place: Place) -> EvalResult<bool> {
        for (part, pat) in parts {
            let place = self.part(place, usize::from(*part))?;
            if !self.matches_pattern(pat, place)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Binds the variables of `pat`, which must match the value at `place`.
    pub(crate) fn bind(&mut self, pat: &Pat, place: Place) -> EvalResult<()> {
        self.bind_chosen(&mut None, pat, place)
    }

    /// Binds the variables of `pat` and evaluates the match guard, returning whether it passed. If an
    /// or-pattern such as `(x, _) | (_, x)` matches in several ways, each is tried until the guard passes.
    pub(super) fn bind_guarded(&mut self, pat: &Pat, place: Place, guard: &Ir) -> EvalResult<bool> {
        let mut choices = Some(Choices::default());
        loop {
            let kept = arm_moves(pat).then(|| self.value_at(place).clone());
            self.bind_chosen(&mut choices, pat, place)?;
            if self.test(guard)? {
                return Ok(true);
            }
            if let Some(kept) = kept {
                *self.value_at_mut(place) = kept;
            }
            if !choices.as_mut().is_some_and(Choices::advance) {
                return Ok(false);
            }
            self.pay(self.value_at(place).weight(), SourcePos::default())?;
        }
    }

    /// Binds the variables of `pat`, using `choices` to select or-pattern alternatives. If `choices` is
    /// `None`, each or-pattern uses its first matching alternative.
    fn bind_chosen(&mut self, choices: &mut Option<Choices>, pat: &Pat, place: Place) -> EvalResult<()> {
        match pat {
            Pat::Any | Pat::Value(_) | Pat::Range(..) => Ok(()),
            Pat::Bind(slot, binding, inner) => {
                if let Some(inner) = inner {
                    self.bind_chosen(choices, inner, place)?;
                }
                let value = match binding {
                    Binding::Copy => self.copy(place)?,
                    Binding::Move if place.is_slice => {
                        Value::List(self.items_mut(place).iter_mut().map(std::mem::take).collect())
                    }
                    Binding::Move => std::mem::take(self.value_at_mut(place)),
                    Binding::Ref(_) => Value::Ref(place),
                };
                let slot = self.frame + usize::from(*slot);
                self.stack[slot] = value;
                Ok(())
            }
            Pat::Parts(parts) | Pat::Variant(_, parts) => parts.iter().try_for_each(|(part, pat)| {
                let place = self.part(place, usize::from(*part))?;
                self.bind_chosen(choices, pat, place)
            }),
            Pat::Deref(inner) => self.bind_chosen(choices, inner, self.follow_once(place)),
            Pat::Either(pats) => {
                let mut fitting = Vec::new();
                for pat in pats {
                    if self.matches_pattern(pat, place)? {
                        if choices.is_none() {
                            return self.bind(pat, place);
                        }
                        fitting.push(pat);
                    }
                }
                let chosen = choices.as_mut().and_then(|choices| fitting.get(choices.choose(fitting.len())));
                chosen.map_or(Ok(()), |pat| self.bind_chosen(choices, pat, place))
            }
            Pat::List(front, between, back) => {
                let length = self.items(place).len();
                for (part, pat) in front.iter().enumerate().chain((length - back.len()..).zip(back)) {
                    let place = self.part(place, part)?;
                    self.bind_chosen(choices, pat, place)?;
                }
                match between {
                    Some(pat) => {
                        self.bind_chosen(choices, pat, place.slice(front.len(), length - back.len()))
                    }
                    None => Ok(()),
                }
            }
        }
    }
}

/// Returns whether binding `pat` moves anything out of the matched value.
fn arm_moves(pat: &Pat) -> bool {
    match pat {
        Pat::Any | Pat::Value(_) | Pat::Range(..) => false,
        Pat::Bind(_, binding, inner) => *binding == Binding::Move || inner.as_deref().is_some_and(arm_moves),
        Pat::Parts(parts) | Pat::Variant(_, parts) => parts.iter().any(|(_, pat)| arm_moves(pat)),
        Pat::Deref(inner) => arm_moves(inner),
        Pat::Either(pats) => pats.iter().any(arm_moves),
        Pat::List(front, between, back) => front.iter().chain(between.as_deref()).chain(back).any(arm_moves),
    }
}
