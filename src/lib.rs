//! Lightcone: a simulated, unreliable network whose runs can be stepped, rewound, branched and drawn,
//! and whose causality can be seen.
//!
//! # The map
//!
//! Layers in rank order. A lower rank never names a higher one, and layers of the same rank never name
//! one another; `tests/layers.rs` reads the sources and fails with the edge that breaks this.
//!
//! | rank | layer | duty | must not know |
//! |---|---|---|---|
//! | 0 | [`base`] | kinds of time, ids, exact ratios, seeds and streams of chance | anything above |
//! | 0 | [`words`] | the words that a learner reads, by their names | where they are shown |
//! | 1 | [`clocks`] | logical and physical clocks as plain values; elapsed time is an argument | the simulator |
//! | 2 | [`sim`] | events, queue, nodes, topology and orbits, packets, network, trace, tape | which faults, programs or scenes exist |
//! | 3 | [`faults`] | the eight fallacies and the other hazards, one file each | one another, programs |
//! | 3 | [`programs`] | node programs, one file each | faults, true time |
//! | 3 | [`analysis`] | happens-before, concurrency, cuts, anomalies, histories and what they keep, statistics | where a trace came from |
//! | 4 | [`formats`] | foreign logs in, traces out | the screen |
//! | 4 | [`scenes`] | topology, programs, script, settings and claims, one file each | diagrams, the screen |
//! | 4 | [`diagram`] | trace and analysis into a picture of plain data, and the picture into SVG, canvas calls or text | scenes, the browser |
//! | 5 | [`explore`] | many runs: sweeps and searches | the screen |
//! | 6 | [`app`] | what is on screen as a pure machine: `Model`, `Msg`, `update` and a view-model of plain data | the DOM, the machine's clock |
//! | 7 | `web`, `api` (wasm only), `cli` (native only) | the edges: components, painter, storage; the class for scripts; arguments and stdout | – |
//!
//! `base`, `clocks` and `sim` are the package [`lightcone_engine`], and `analysis` and `formats` the package [`lightcone_traces`]:
//! the page compiles them for speed, and the rest for size. `words` is the package [`lightcone_words`], which these and the judge use.
//! Three more packages stand beside the layers: `src/code` interprets a part of Rust, `src/judge` judges with it what learners write,
//! and `src/workers` has the modules that the page loads at first use.

pub use lightcone_engine::{base, clocks, module_doc, sim};
pub use lightcone_traces::{analysis, formats};
pub use lightcone_words as words;

pub mod app;
#[cfg(not(target_arch = "wasm32"))]
pub mod cli;
pub mod diagram;
pub mod explore;
pub mod faults;
pub mod programs;
pub mod scenes;
#[cfg(target_arch = "wasm32")]
pub mod web;
