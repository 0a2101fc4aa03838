//! A derived reactive value that notifies its readers only when it changes.
//!
//! It replaces the memo of `reactive_graph`, which generates more code per type.

use std::any::Any;
use std::marker::PhantomData;
use std::rc::Rc;

use wasm_bindgen::UnwrapThrowExt;

use crate::kit::el::follow;
use crate::kit::prelude::*;

/// A cached value derived from signals. Copies of this handle share state.
pub struct Memo<T: 'static> {
    untyped: Untyped,
    marker: PhantomData<fn() -> T>,
}

/// The type-erased part of a memo, which is compiled only once.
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
    /// Creates a memo that calls `make` immediately, and again whenever a signal that it read changes.
    pub fn new(make: impl Fn() -> T + 'static) -> Self {
        Self::new_while(|| true, make)
    }

    /// Creates a memo that keeps its last value while `is_wanted` returns `false`.
    pub fn new_while(is_wanted: impl Fn() -> bool + 'static, make: impl Fn() -> T + 'static) -> Self {
        Self::boxed(Box::new(is_wanted), Box::new(make))
    }

    /// Creates a memo from boxed closures, so that this code is instantiated per value type rather than per
    /// caller.
    fn boxed(is_wanted: Box<dyn Fn() -> bool>, make: Box<dyn Fn() -> T>) -> Self {
        let make = Box::new(move || -> Rc<dyn Any> { Rc::new(make()) });
        let untyped = Untyped::new(is_wanted, make, |one, other| typed::<T>(one) == typed::<T>(other));
        Self { untyped, marker: PhantomData }
    }
}

impl<T> Memo<T> {
    /// Calls `read` with the value, and subscribes the current effect to changes.
    pub fn with<R>(self, read: impl FnOnce(&T) -> R) -> R {
        self.untyped.changes.track();
        self.with_untracked(read)
    }

    /// Calls `read` with the value, without subscribing to changes.
    pub fn with_untracked<R>(self, read: impl FnOnce(&T) -> R) -> R {
        read(typed(&*self.untyped.value.get_value()))
    }
}

impl<T: Clone> Memo<T> {
    /// Returns a clone of the value, and subscribes the current effect to changes.
    pub fn get(self) -> T {
        self.with(T::clone)
    }

    /// Returns a clone of the value, without subscribing to changes.
    pub fn get_untracked(self) -> T {
        self.with_untracked(T::clone)
    }
}

/// Downcasts the value of a `Memo<T>`, which is always a `T`.
#[inline(never)]
fn typed<T: 'static>(value: &dyn Any) -> &T {
    value.downcast_ref().unwrap_throw()
}
