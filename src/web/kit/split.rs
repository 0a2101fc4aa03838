//! Code splitting for release builds. Code that is reachable only through [`split!`] functions goes into
//! separately loaded chunks.
//!
//! Any other reference, even through a static table, pulls the code into the referrer's chunk. The size
//! limits in `xtask/src/page/limits.txt` detect this. Without the `split` feature, all code is in one module.

use std::cell::Cell;
use std::pin::Pin;

use lightcone_app::split_points;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::{JsFuture, spawn_local};

use crate::kit::loader;
use crate::kit::prelude::*;

/// A boxed future, whose code may be in a separately loaded chunk.
pub(crate) type BoxedFuture<T> = Pin<Box<dyn Future<Output = T>>>;

/// Defines a function whose code is loaded on demand, in the group of WebAssembly chunks (split point) named
/// by `$point`. Calling the function before that group has loaded is a bug.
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

            $crate::kit::split::poll_to_completion($name($($parameter),*))
        }
    };
}

pub(crate) use split;

/// Polls a call to a `split!` function until it finishes. The code-splitting library makes such functions
/// `async`, but `www/linker.js` resolves them during the call, so they can run synchronously.
#[cfg(feature = "split")]
pub(crate) fn poll_to_completion<T>(call: impl Future<Output = T>) -> T {
    use std::task::{Context, Poll, Waker};

    let mut call = std::pin::pin!(call);
    loop {
        if let Poll::Ready(result) = call.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return result;
        }
    }
}

/// A part of the application whose code is loaded on demand as a unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SplitPoint {
    /// The playground screen.
    Play,
    /// The Draw screen.
    Draw,
    /// The code of the puzzle screen, which the UI calls Step.
    Step,
    /// The Lab with its protocols, its opening scene and drawings.
    Lab,
    /// What the Lab shows only on request: the instruments and the inspector.
    Panels,
    /// The language of algorithms, and its editor.
    Language,
    /// The lessons with every scene and instrument, the course map, practice problems and the JavaScript API.
    Lessons,
    /// The parts of the session that most lessons do not need, such as Teach and the code views.
    Extras,
}

thread_local! {
    /// A bit set of the split points that have loaded.
    static LOADED: Cell<u8> = const { Cell::new(0) };
    /// A signal that fires when a split point has loaded.
    static ARRIVAL: ArcRwSignal<()> = ArcRwSignal::new(());
}

#[wasm_bindgen]
extern "C" {
    /// Returns whether a split point's chunks are instantiated. Defined in `www/linker.js`, which is included
    /// in wasm-bindgen's script.
    #[wasm_bindgen(js_name = __isLinked)]
    fn is_linked(point: &str) -> bool;
}

impl SplitPoint {
    /// Returns the split point's name, as used in [`split!`], in the loader and in chunk names.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Play => "play",
            Self::Draw => "draw",
            Self::Step => "step",
            Self::Lab => "lab",
            Self::Panels => "panels",
            Self::Language => "language",
            Self::Lessons => "lessons",
            Self::Extras => "extras",
        }
    }

    /// Returns the other split points whose chunks load with this one's. `xtask/src/page/split.rs` has the same list.
    fn included(self) -> &'static [Self] {
        match self {
            Self::Panels | Self::Language => &[Self::Lab],
            Self::Extras => &[Self::Lab, Self::Panels, Self::Language, Self::Lessons],
            Self::Play | Self::Draw | Self::Step | Self::Lab | Self::Lessons => &[],
        }
    }

    /// Returns whether this on-demand part of the app has loaded, so that its functions may be called.
    pub(crate) fn is_loaded(self) -> bool {
        // Views wait for `Extras` even in a single module, so that development builds exercise the waiting.
        (!cfg!(feature = "split") && self != Self::Extras) || LOADED.get() & (1 << self as u8) != 0
    }

    /// Returns whether the WebAssembly chunks of this on-demand part of the app have been instantiated.
    /// Unlike `is_loaded`, this also counts chunks that an external script loaded by calling `init()`.
    pub(crate) fn is_linked(self) -> bool {
        !cfg!(feature = "split") || is_linked(self.name())
    }

    /// Loads this on-demand part of the app, unless it is already loaded. If the download fails, waits until
    /// a retry succeeds.
    pub(crate) async fn load(self) {
        if self.is_loaded() {
            return;
        }
        // The first call downloads all the chunks, so the others only link them.
        for point in [self].iter().chain(self.included()) {
            let _ = JsFuture::from(loader::load(point.name())).await;
        }
        self.included().iter().for_each(|point| point.register());
        self.register();
        ARRIVAL.with(Notify::notify);
    }

    /// Registers the code that is looked up at run time, and marks this split point as loaded.
    fn register(self) {
        match self {
            Self::Play => provide_shop(),
            Self::Draw => {}
            Self::Extras => provide_protocol_tasks(),
            Self::Step => provide_puzzles(),
            Self::Lab => provide_gallery(),
            Self::Panels => provide_instruments(),
            Self::Language => provide_language(),
            Self::Lessons => provide_everything(),
        }
        LOADED.set(LOADED.get() | (1 << self as u8));
    }

    /// Returns whether this part has loaded. If not, reruns the calling effect when more code has arrived.
    pub(crate) fn has_arrived(self) -> bool {
        if !self.is_loaded() {
            ARRIVAL.with(Track::track);
        }
        self.is_loaded()
    }

    /// Like [`Self::has_arrived`], but also starts loading this part.
    pub(crate) fn request(self) -> bool {
        if !self.is_loaded() {
            spawn_local(self.load());
        }
        self.has_arrived()
    }
}

/// Loads each of `points`.
pub(crate) async fn load_all(points: &[SplitPoint]) {
    for point in points {
        point.load().await;
    }
}

split! { play:
    fn provide_shop() {
        split_points::play();
    }
}

split! { step:
    fn provide_puzzles() {
        split_points::step();
    }
}

split! { lab:
    fn provide_gallery() {
        split_points::lab();
    }
}

split! { panels:
    fn provide_instruments() {
        split_points::panels();
    }
}

split! { language:
    fn provide_language() {
        split_points::language();
    }
}

split! { extras:
    fn provide_protocol_tasks() {
        split_points::extras();
    }
}

split! { lessons:
    /// Registers every scene and instrument. The JavaScript API must call this explicitly, because its users load
    /// the code without going through `SplitPoint::load`.
    pub(crate) fn provide_everything() {
        split_points::lessons();
    }
}
