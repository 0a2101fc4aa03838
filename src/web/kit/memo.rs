//! A derived value that notifies its readers only when it differs.
//!
//! It replaces the memo of `reactive_graph`, which compiles more code for each type.

use std::any::Any;
use std::marker::PhantomData;
use std::rc::Rc;

use wasm_bindgen::UnwrapThrowExt;

use crate::kit::el::follow;
use crate::kit::prelude::*;

/// A value that follows something. Copies are the same value.
pub struct Memo<T: 'static> {
    untyped: Untyped,
    of: PhantomData<fn() -> T>,
}

/// The part of a memo that is compiled once for all types.
#[derive(Clone, Copy)]
struct Untyped {
    value: StoredValue<Rc<dyn Any>, LocalStorage>,
    changes: RwSignal<u32>,
}

impl Untyped {
    fn new(
        is_wanted: Box<dyn Fn() -> bool>,
        make: Box<dyn Fn() -> Rc<dyn Any>>,
        is_equal: fn(&dyn Any, &dyn Any) -> bool,
    ) -> Self {
        let part = Self { value: StoredValue::new_local(untrack(&make)), changes: RwSignal::new(0) };
        follow(move || {
            if !is_wanted() {
                return;
            }
            let now = make();
            if !is_equal(&*part.value.get_value(), &*now) {
                part.value.set_value(now);
                part.changes.update(|n| *n = n.wrapping_add(1));
            }
        });
        part
    }
}

impl<T> Clone for Memo<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T> Copy for Memo<T> {}

impl<T: PartialEq> Memo<T> {
    /// A value that is made now, and again whenever a signal that `make` read has changed.
    pub fn new(make: impl Fn() -> T + 'static) -> Self {
        Self::new_while(|| true, make)
    }

    /// The same, but left as it is while `is_wanted` does not hold.
    pub fn new_while(is_wanted: impl Fn() -> bool + 'static, make: impl Fn() -> T + 'static) -> Self {
        Self::boxed(Box::new(is_wanted), Box::new(make))
    }

    /// Compiled once for each type of value, and not for each caller.
    fn boxed(is_wanted: Box<dyn Fn() -> bool>, make: Box<dyn Fn() -> T>) -> Self {
        let make = Box::new(move || -> Rc<dyn Any> { Rc::new(make()) });
        let untyped = Untyped::new(is_wanted, make, |one, other| typed::<T>(one) == typed::<T>(other));
        Self { untyped, of: PhantomData }
    }
}

impl<T> Memo<T> {
    /// Reads the value; the calling effect runs again when it differs.
    pub fn with<R>(self, read: impl FnOnce(&T) -> R) -> R {
        self.untyped.changes.track();
        self.with_untracked(read)
    }

    /// Reads the value once.
    pub fn with_untracked<R>(self, read: impl FnOnce(&T) -> R) -> R {
        read(typed(&*self.untyped.value.get_value()))
    }
}

impl<T: Clone> Memo<T> {
    /// A copy of the value; the calling effect runs again when it differs.
    pub fn get(self) -> T {
        self.with(T::clone)
    }

    /// A copy of the value, once.
    pub fn get_untracked(self) -> T {
        self.with_untracked(T::clone)
    }
}

/// The value of a `Memo<T>`, which never holds another type.
#[inline(never)]
fn typed<T: 'static>(value: &dyn Any) -> &T {
    value.downcast_ref().unwrap_throw()
}
