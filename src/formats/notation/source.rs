//! Edits a figure by rewriting its source.
//!
//! The source is parsed into a graph of nodes. An [`Edit`] changes a copy of the graph, which is then
//! printed. Comments are preserved, and so is the spelling of each statement whose meaning is unchanged.

mod edit;
mod graph;
mod print;
pub(super) mod spell;

use std::fmt::Write as _;

pub use lightcone_analysis::lettered::is_lettered;
use lightcone_analysis::lettered::{self, Cut, Run};

pub use self::edit::{Arm, Edit, End, Naming, Refusal, Slot};
use self::graph::{Graph, Role};
use super::{Figure, Mistake, Script, lay, parse};

/// A valid figure source together with its parsed form. Events are identified by their index in the figure's
/// trace.
#[derive(Clone, Debug)]
pub struct Document {
    source: String,
    script: Script,
    figure: Figure,
    graph: Graph,
}

impl Document {
    /// Parses a figure's source.
    ///
    /// # Errors
    /// Returns the errors in the source.
    pub fn read(source: &str) -> Result<Self, Vec<Mistake>> {
        let script = parse(source)?;
        let (figure, origins) = lay::lay(&script).map_err(|mistake| vec![mistake])?;
        let graph = Graph::of(&script, &figure.trace, &origins);
        Ok(Self { source: source.to_owned(), script, figure, graph })
    }

    /// Returns the source text.
    pub fn source(&self) -> &str {
        &self.source
    }

    /// Returns the parsed figure.
    pub fn figure(&self) -> &Figure {
        &self.figure
    }

    /// Returns the figure's cuts, in source order.
    pub fn cuts(&self) -> &[Cut] {
        &self.script.cuts
    }

    /// Converts the figure to a `Run`, including its cuts. Each message arrow in the result ends at its
    /// receive event.
    pub fn run(&self) -> Run {
        Run { cuts: self.script.cuts.clone(), ..Run::of(&self.figure.trace) }
    }

    /// If `event` is a `delivers` statement, returns the event that received its message.
    pub fn delivered(&self, event: usize) -> Option<usize> {
        if let Role::Deliver { receive } = self.graph.nodes[event].role { Some(receive) } else { None }
    }

    /// Returns the label of `event` in the source, or else the label of the message that it receives.
    pub fn label(&self, event: usize) -> &str {
        &self.graph.nodes[self.graph.labelled(event)].label
    }

    /// Applies `edit`, and returns the new document and the new index of the edited event, if there is one.
    ///
    /// # Errors
    /// Returns the reason why the edit would make the figure invalid.
    ///
    /// # Panics
    /// Panics if the edit contains an index that is out of range for this document.
    pub fn edited(&self, edit: &Edit) -> Result<(Self, Option<usize>), Refusal> {
        let mut graph = self.graph.clone();
        let subject = graph.apply(edit)?.map(|node| &graph.nodes[node]);
        let edited = Self::read(&print::source(self, &graph))
            .map_err(|mut mistakes| Refusal::Impossible(mistakes.remove(0).says))?;
        let trace = &edited.figure.trace;
        let subject = subject.and_then(|node| {
            let distance = |event| (lettered::column(trace.at(event)) - node.at).abs();
            let on_lane = trace.events().filter(|&event| trace.node(event).index() == node.lane);
            on_lane.min_by(|&one, &other| distance(one).total_cmp(&distance(other)))
        });
        Ok((edited, subject.map(|event| event.0 as usize)))
    }
}

/// Parses a figure's source into a `Run`.
///
/// # Errors
/// Returns the errors in the source.
pub fn to_run(source: &str) -> Result<Run, Vec<Mistake>> {
    Ok(Document::read(source)?.run())
}

/// Writes `run` in the figure notation.
pub fn from_run(run: &Run) -> String {
    let graph = Graph::of_run(run);
    let mut source = format!("{}\npinned\n", spell::lanes(&run.lanes));
    let statements = run.events.iter().zip(spell::statements(&graph));
    let statements = Vec::from_iter(statements.filter(|(_, text)| !text.is_empty()));
    let mut now = 0;
    for line in statements.chunk_by(|(one, _), (other, _)| one.at == other.at) {
        print::wait(&mut source, line[0].0.at - now, "");
        let _ =
            writeln!(source, "{}", Vec::from_iter(line.iter().map(|(_, text)| text.as_str())).join(" & "));
        now = line[0].0.at + 1;
    }
    for cut in &run.cuts {
        let _ = writeln!(source, "{}", spell::cut(cut, &run.lanes));
    }
    source
}
