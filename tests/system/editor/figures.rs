//! Sample figures and a random number generator for the editor tests.

use lightcone_engine::base::{Cause, Chance, Draw, NodeId, Seed};
use lightcone_formats::notation::source::Document;

pub fn document(source: &str) -> Document {
    Document::read(source).unwrap_or_else(|mistakes| panic!("{source}\n{mistakes:?}"))
}

pub struct Dice(Draw);

impl Dice {
    pub fn new(seed: u64) -> Self {
        Self(
            Chance::new(Seed(seed), "editor")
                .draw("test", Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 }),
        )
    }

    pub fn below(&mut self, end: usize) -> usize {
        self.0.below(end as u64) as usize
    }
}

/// Returns the example figures in `www/notation.md`, which use every kind of statement.
pub fn guide() -> Vec<&'static str> {
    let blocks = include_str!("../../../www/notation.md").split("```figure\n").skip(1);
    blocks.map(|block| block.split_once("```").expect("a closed block").0).collect()
}
