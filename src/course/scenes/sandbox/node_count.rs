//! The unlisted dial that runs a program on more nodes than its header names, and leaves the program as it is.

use lightcone_engine::sim::{Dial, Settings, Unit};
use lightcone_words::say;

use super::source::{MAX_NODES, Source};
use crate::scenes::RunSpec;

pub(crate) const NAME: &str = "sandbox.nodes";

pub(crate) static DIAL: Dial =
    Dial::number("nodes", say!("sandbox.least-nodes"), "", Unit::Count, (2, MAX_NODES as i64), 2);

/// Whether a run sets the dial.
pub fn is_set(run: &RunSpec) -> bool {
    run.settings().dials.contains_key(NAME)
}

/// The source with the nodes that the dial adds, if it adds any. It removes none, since other header lines may name them.
pub(super) fn enlarged(source: &Source, settings: &Settings) -> Option<Source> {
    let count = usize::try_from(*settings.dials.get(NAME)?).ok()?;
    if count <= source.nodes.len() || source.workload.is_some() {
        return None;
    }
    // R4 follows R3, and N3 follows Orion.
    let stem = source.nodes.last()?.strip_suffix(char::is_numeric).unwrap_or("N");
    let names = (source.nodes.len()..).map(|place| format!("{stem}{place}"));
    let unused = names.filter(|name| !source.nodes.contains(name));
    Some(Source { nodes: source.nodes.iter().cloned().chain(unused).take(count).collect(), ..source.clone() })
}
