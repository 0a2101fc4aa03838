//! What a trace means, and the formats that traces are read from and written to: the layers `analysis` and `formats` of Lightcone.
//!
//! They are a package so that the worker that reads logs is built without the rest of the page, and for speed. Must not know
//! any fault, program or scene.

use lightcone_engine::{base, clocks, module_doc, sim};

pub mod analysis;
pub mod formats;
