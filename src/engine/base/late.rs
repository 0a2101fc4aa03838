//! Code that the release page downloads after its callers. In every other build, it is always there.
//!
//! That page is split into WebAssembly chunks, and a screen downloads all the code that it refers to. Callers therefore
//! refer only to a [`Late`], which a later chunk fills.

use std::cell::{Cell, RefCell};
use std::thread::LocalKey;

/// The reason why a look-up found nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Missing {
    /// The code that could have the item has not loaded yet.
    NotLoaded,
    /// The item does not exist.
    Unknown,
}

/// A function, or a table of functions, that may not have loaded yet. Define one with [`late!`](crate::late!).
#[derive(Clone, Copy)]
pub struct Late<T: 'static> {
    #[doc(hidden)]
    pub slot: &'static LocalKey<Cell<Option<T>>>,
    /// Direct access to the code. `None` in the release page, where it would add the code to the caller's chunk.
    #[doc(hidden)]
    pub linked: Option<fn() -> T>,
}

impl<T: Copy> Late<T> {
    /// Returns the code.
    ///
    /// # Errors
    /// Returns [`Missing::NotLoaded`] until the code's chunk has registered it.
    #[inline(always)]
    pub fn get(self) -> Result<T, Missing> {
        match self.linked {
            Some(code) if SIMULATED.with_borrow(Option::is_none) => Ok(code()),
            _ => self.slot.get().ok_or(Missing::NotLoaded),
        }
    }
}

/// Defines a [`Late`] constant, and the function with which a chunk registers its value. The calling package needs
/// the feature `split`. A test fails until a function in `src/app/presentation/split_points.rs` makes the registration.
#[macro_export]
macro_rules! late {
    ($(
        $(#[$attribute:meta])*
        $visibility:vis const $name:ident: Late<$kind:ty> = $value:expr;
        pub fn $provide:ident;
    )+) => {$(
        $(#[$attribute])*
        $visibility const $name: $crate::base::late::Late<$kind> = {
            thread_local!(static SLOT: std::cell::Cell<Option<$kind>> = const { std::cell::Cell::new(None) });
            let linked: fn() -> $kind = || $value;
            $crate::base::late::Late { slot: &SLOT, linked: if cfg!(feature = "split") { None } else { Some(linked) } }
        };

        /// Registers the value of a `Late` constant, once its code has loaded.
        pub fn $provide() {
            // Otherwise the optimiser finds that the slot has one possible value, and calls that directly.
            let value = std::hint::black_box::<$kind>($value);
            // Not a method of `Late`: code that several split points share would get a chunk of its own.
            $name.slot.with(|slot| slot.set(Some(value)));
            #[cfg(not(target_arch = "wasm32"))]
            $crate::base::late::record(stringify!($name));
        }
    )+};
}

thread_local! {
    /// The names registered so far within [`as_if_split`], or `None` outside it.
    static SIMULATED: RefCell<Option<Vec<&'static str>>> = const { RefCell::new(None) };
}

#[doc(hidden)]
pub fn record(name: &'static str) {
    SIMULATED.with_borrow_mut(|names| names.as_mut().map(|names| names.push(name)));
}

/// Runs `test` on a new thread on which, as in the release page, each [`Late`] is empty until it is registered.
/// Returns the names of those that `test` registered.
///
/// # Panics
/// Panics if `test` does.
pub fn as_if_split(test: fn()) -> Vec<&'static str> {
    let thread = std::thread::spawn(move || {
        SIMULATED.set(Some(Vec::new()));
        test();
        SIMULATED.take().unwrap_or_default()
    });
    thread.join().expect("the test passes")
}
