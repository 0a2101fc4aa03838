//! The split points of the release page. Code that is reached only through [`split!`] functions goes into their chunks.
//!
//! Any other reference, also through a static table, puts code into the chunk of what refers to it. The limits in
//! `xtask/src/page/weight.rs` catch that. Without the feature `split` all code is in one module.

use std::cell::Cell;
use std::pin::Pin;

use lightcone_course::scenes::{CATALOGUE, loaded};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::JsFuture;

use crate::kit::loader;

/// A future whose code may be in another chunk.
pub type Later<T> = Pin<Box<dyn Future<Output = T>>>;

/// Defines a function whose body is in the chunks of a split point. To call it before that point is loaded is a bug.
macro_rules! split {
    (
        $point:ident:
        $(#[$attribute:meta])*
        $visibility:vis fn $name:ident($($parameter:ident: $kind:ty),* $(,)?) $(-> $result:ty)? { $($body:tt)* }
    ) => {
        #[cfg(not(feature = "split"))]
        $(#[$attribute])*
        $visibility fn $name($($parameter: $kind),*) $(-> $result)? { $($body)* }

        #[cfg(feature = "split")]
        $(#[$attribute])*
        $visibility fn $name($($parameter: $kind),*) $(-> $result)? {
            #[wasm_split_helpers::wasm_split($point)]
            fn $name($($parameter: $kind),*) $(-> $result)? { $($body)* }

            $crate::kit::split::at_once($name($($parameter),*))
        }
    };
}

pub(crate) use split;

/// The result of a split function. The library makes it `async`, but `www/linker.js` answers within the call.
#[cfg(feature = "split")]
pub fn at_once<T>(call: impl Future<Output = T>) -> T {
    use std::task::{Context, Poll, Waker};

    let mut call = std::pin::pin!(call);
    loop {
        if let Poll::Ready(result) = call.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return result;
        }
    }
}

/// What is loaded as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SplitPoint {
    /// The playground.
    Play,
    /// Draw.
    Draw,
    /// Step.
    Step,
    /// All else.
    Session,
}

thread_local! {
    /// A bit for each point that is loaded.
    static LOADED: Cell<u8> = const { Cell::new(0) };
}

#[wasm_bindgen]
extern "C" {
    /// Defined by `www/linker.js`, which is part of wasm-bindgen's script.
    #[wasm_bindgen(js_name = __isLinked)]
    fn is_linked(point: &str) -> bool;
}

impl SplitPoint {
    /// Its name in [`split!`], in the loader and in the names of chunks.
    pub fn name(self) -> &'static str {
        match self {
            Self::Play => "play",
            Self::Draw => "draw",
            Self::Step => "step",
            Self::Session => "session",
        }
    }

    /// Whether its functions may be called.
    pub fn is_loaded(self) -> bool {
        !cfg!(feature = "split") || LOADED.get() & (1 << self as u8) != 0
    }

    /// Whether its chunks are instantiated, be it by the page or by a script's `init()`.
    pub fn is_linked(self) -> bool {
        !cfg!(feature = "split") || is_linked(self.name())
    }

    /// Waits until it is loaded, however many tries that takes.
    pub async fn load(self) {
        if self.is_loaded() {
            return;
        }
        let _ = JsFuture::from(loader::load(self.name())).await;
        match self {
            Self::Play => provide_shop(),
            Self::Draw => {}
            Self::Step => provide_puzzles(),
            Self::Session => provide_all_scenes(),
        }
        LOADED.set(LOADED.get() | (1 << self as u8));
    }
}

split! { play:
    fn provide_shop() {
        loaded::provide(loaded::OF_PLAYGROUND);
    }
}

split! { step:
    fn provide_puzzles() {
        loaded::provide(loaded::OF_PUZZLES);
    }
}

split! { session:
    /// Lets every scene be found. For the exports, whose callers load the chunks themselves.
    pub fn provide_all_scenes() {
        loaded::provide(CATALOGUE);
    }
}
