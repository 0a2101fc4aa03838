//! Compatibility modules that preserve released paths, and deprecated aliases for renamed items.
//!
//! An enum keeps its old name through `pub use`, because a type alias would break `use Old::*`. The compiler
//! gives no deprecation warning for such re-exports.

/// The web page as a pure state machine: model, messages and view-model.
pub mod app {
    pub use lightcone_app::*;

    pub use crate::words;

    /// Renamed to [`ComparedRunSpec`].
    #[deprecated(note = "renamed to `ComparedRunSpec`")]
    pub type Rival = ComparedRunSpec;

    /// Renamed to [`ComparedRun`].
    #[deprecated(note = "renamed to `ComparedRun`")]
    pub type Other = ComparedRun;

    /// Renamed to [`MAX_BESIDE`].
    #[deprecated(note = "renamed to `MAX_BESIDE`")]
    pub const BESIDE_MOST: usize = MAX_BESIDE;

    #[deprecated(note = "renamed to `ComparedRunSource`")]
    pub use lightcone_app::ComparedRunSource as RivalRun;

    #[deprecated(note = "renamed to `CompareTarget`")]
    pub use lightcone_app::CompareTarget as Against;

    #[deprecated(note = "renamed to `LessonMsg`")]
    pub use lightcone_app::LessonMsg as Guiding;

    #[deprecated(note = "renamed to `ViewMsg`")]
    pub use lightcone_app::ViewMsg as Looking;
}

/// Logical and physical clocks as plain values.
pub mod clocks {
    pub use lightcone_engine::clocks::*;

    #[expect(deprecated, reason = "this is their released path")]
    pub use physical::{DRIFT_PPB_MAX, SLEW_PPM_MAX};

    /// Physical clocks: drifting oscillators and their correction.
    pub mod physical {
        pub use lightcone_engine::clocks::physical::*;

        /// Renamed to [`MAX_DRIFT_PPB`].
        #[deprecated(note = "renamed to `MAX_DRIFT_PPB`")]
        pub const DRIFT_PPB_MAX: i64 = MAX_DRIFT_PPB;

        /// Renamed to [`MAX_SLEW_PPM`].
        #[deprecated(note = "renamed to `MAX_SLEW_PPM`")]
        pub const SLEW_PPM_MAX: u32 = MAX_SLEW_PPM;
    }
}

/// Imports external logs, and exports runs as JSON, ShiViz and Mermaid.
pub mod formats {
    pub use lightcone_formats::*;
    pub use lightcone_import::*;

    /// Renamed to [`packet_capture`].
    #[deprecated(note = "renamed to `packet_capture`")]
    pub mod passed {
        pub use lightcone_import::packet_capture::*;
    }

    /// Split into [`worker_protocol`] and [`worker`].
    #[deprecated(note = "split into `worker_protocol` and `worker`")]
    pub mod parcel {
        pub use lightcone_formats::worker_protocol::*;
        pub use lightcone_import::worker::answer;
    }
}

/// The programs that nodes run.
pub mod programs {
    pub use lightcone_programs::*;

    /// Renamed to [`broadcast`].
    #[deprecated(note = "renamed to `broadcast`")]
    pub mod herald {
        pub use lightcone_programs::broadcast::*;
    }

    /// Renamed to [`fenced_store`].
    #[deprecated(note = "renamed to `fenced_store`")]
    pub mod keeper {
        pub use lightcone_programs::fenced_store::*;
    }
}

/// The scenes (simulated systems) in teaching order, and their lessons.
pub mod scenes {
    pub use lightcone_course::scenes::*;

    /// Builds one array from the `$items` of every scene in the catalogue. Items whose `$key` field is listed
    /// in `$order` come first, in that order. The rest follow in teaching order.
    ///
    /// The published API exposes these arrays as statics, so this runs at compile time and cannot use
    /// iterators.
    macro_rules! gather {
        ($entry:ident => $items:expr, $key:ident, $order:expr) => {{
            use lightcone_course::scenes::CATALOGUE;
            const COUNT: usize = {
                let (mut count, mut place) = (0, 0);
                while place < CATALOGUE.len() {
                    let $entry = CATALOGUE[place];
                    count += $items.len();
                    place += 1;
                }
                count
            };
            let (mut all, mut ranks) = (None, [0; COUNT]);
            let (mut count, mut place) = (0, 0);
            while place < CATALOGUE.len() {
                let $entry = CATALOGUE[place];
                let mut rest = $items;
                while let [item, later @ ..] = rest {
                    // Insertion sort. The array is initialised with copies of the first item.
                    let mut sorted = if let Some(sorted) = all { sorted } else { [*item; COUNT] };
                    let (rank, mut at) = (super::rank(item.$key, $order), count);
                    while at > 0 && ranks[at - 1] > rank {
                        (sorted[at], ranks[at]) = (sorted[at - 1], ranks[at - 1]);
                        at -= 1;
                    }
                    (sorted[at], ranks[at]) = (*item, rank);
                    (all, count, rest) = (Some(sorted), count + 1, later);
                }
                place += 1;
            }
            all.expect("a scene has this extra")
        }};
    }

    /// Returns the index of `name` in `order`, or the length of `order` if it is absent.
    const fn rank(name: &str, order: &[&str]) -> usize {
        let mut rank = 0;
        // `==` on strings is not const. Ignoring case is equivalent, because IDs are lower case.
        while rank < order.len() && !name.eq_ignore_ascii_case(order[rank]) {
            rank += 1;
        }
        rank
    }

    /// Comparison tables (boards). Each cell shows the simulated result for one combination of a scene's
    /// settings.
    pub mod board {
        pub use lightcone_course::scenes::board::*;

        /// The comparison tables (boards) of all scenes, in teaching order. Each shows simulation results for
        /// combinations of settings.
        #[deprecated(note = "use `find`")]
        pub static ALL: &[&Board] = &gather!(entry => entry.boards, scene, &[]);
    }

    /// Captions that mark the event at which a run violates a correctness property (claim).
    pub mod breaches {
        pub use lightcone_course::scenes::breaches::*;

        /// The captions of all scenes that mark where a run violates a correctness property (claim).
        #[deprecated(note = "use `broken`")]
        pub static ALL: &[Breach] = &gather!(entry => entry.breaches, name, RELEASED_ORDER);

        #[rustfmt::skip]
        const RELEASED_ORDER: &[&str] = &[
            "telemetry.none-carried-out", "timeouts.trusted-before", "timeouts.settles",
            "addresses.a-after-second-move", "addresses.b-after-first-move", "versions.noted-as-meant",
            "calls.naive-ends", "fallacies.gets-everything", "fallacies.pays-once", "code-review.gets-everything",
            "code-review.pays-once", "code-review.comes-at-once", "thruster.burns-once", "thruster.all-done",
            "delivery.applied-once", "real-causes.no-false-takeover", "real-causes.never-both-off", "circuit.none-late",
            "herd.spread-out", "two-generals.both-or-neither", "stopwatch.never-negative", "stopwatch.faster-way",
            "stopwatch.gives-up-in-time", "stopwatch.dates-agree", "last-write-wins.causes-kept",
            "last-write-wins.unseen-kept", "inquiry.could-not-know", "phone-call.in-order", "ghost.none-lost",
            "clock-sync.wall-order", "antarctica.no-order-undone", "antarctica.leader-stays", "deposed.no-stale-read",
            "two-questions.all-answered", "two-questions.linearizable", "two-questions.writes-kept",
            "promises.monotonic-reads", "promises.linearizable", "models.honest", "models.agree", "traitor.obeyed",
            "traitor.same", "in-doubt.together", "vendor.linearizable", "answer-first.causes-first",
            "answer-first.waits-briefly", "audit.adds-up", "clock-sync.lamport-order",
        ];
    }

    /// Claims that are verified by exploring every interleaving of events.
    pub mod every_order {
        pub use lightcone_course::scenes::every_order::*;

        /// All claims that are verified by exploring every interleaving of events.
        #[deprecated(note = "use `of`")]
        pub static ALL: &[&EveryOrder] =
            &gather!(entry => entry.every_order.as_slice(), scene, RELEASED_ORDER);

        const RELEASED_ORDER: &[&str] =
            &["answer-first", "ghost", "antarctica", "promises", "undecided", "in-doubt"];
    }

    /// The Markdown format of a lesson.
    pub mod lesson {
        pub use lightcone_course::lesson::*;

        /// Renamed to [`sanitize`].
        #[deprecated(note = "renamed to `sanitize`")]
        pub mod harmless {
            pub use lightcone_course::lesson::sanitize::*;
        }
    }
}

/// The simulator: events, queue, nodes, topology, packets, network, trace and tape.
pub mod sim {
    pub use lightcone_engine::sim::*;

    /// Renamed to [`IsolatedNode`].
    #[deprecated(note = "renamed to `IsolatedNode`")]
    pub type Alone = IsolatedNode;

    #[deprecated(note = "renamed to `IsolatedTurn`")]
    pub use lightcone_engine::sim::IsolatedTurn as AloneTurn;
}

/// The web page and its JavaScript API.
#[cfg(target_arch = "wasm32")]
pub mod web {
    pub use lightcone_web::*;

    /// Renamed to [`memo`].
    #[deprecated(note = "renamed to `memo`")]
    pub mod part {
        pub use lightcone_web::memo::{Memo as Part, *};
    }
}

pub mod words {
    #[doc(inline)]
    #[expect(deprecated, reason = "this is their released path")]
    pub use crate::{__tell as tell, __told as told};
}

/// Looks up a string by key and fills its placeholders from a slice of name-value pairs.
#[doc(hidden)]
#[deprecated(note = "use `say!` with `name = value`")]
#[macro_export]
macro_rules! __tell {
    ($name:literal, $with:expr $(,)?) => {
        $crate::words::fill($crate::words::say!($name), $with)
    };
}

/// Looks up a string by key and fills its placeholders. An alias of `say!`.
#[doc(hidden)]
#[deprecated(note = "use `say!`")]
#[macro_export]
macro_rules! __told {
    ($($all:tt)+) => {
        $crate::words::say!($($all)+)
    };
}
