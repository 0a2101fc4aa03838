//! The editor of figures: its notation, its edits of the source, its gestures and its picture.

mod gestures;
mod model;
mod notation;
mod picture;
mod rewriting;

use lightcone_analysis::lettered;
use lightcone_engine::base::{Cause, Chance, Draw, NodeId, Seed};
use lightcone_formats::notation::source::Document;

fn document(source: &str) -> Document {
    Document::read(source).unwrap_or_else(|mistakes| panic!("{source}\n{mistakes:?}"))
}

fn event(document: &Document, name: &str) -> usize {
    let trace = &document.figure().trace;
    trace.events().position(|event| lettered::name(trace, event) == name).expect(name)
}

struct Dice(Draw);

impl Dice {
    fn new(seed: u64) -> Self {
        Self(
            Chance::new(Seed(seed), "editor")
                .draw("test", Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 }),
        )
    }

    fn below(&mut self, end: usize) -> usize {
        self.0.below(end as u64) as usize
    }
}

/// The figures of the notation's guide, which use every kind of statement.
fn guide() -> Vec<&'static str> {
    let blocks = include_str!("../../www/notation.md").split("```figure\n").skip(1);
    blocks.map(|block| block.split_once("```").expect("a closed block").0).collect()
}
