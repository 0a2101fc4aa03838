//! Selects the fields shown on the node cards of a sandbox program: those that its checks read, and those
//! that change in the story of its failure.

use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::sandbox::{self, Sentence};
use lightcone_engine::base::Sort;
use lightcone_engine::sim::{Engine, NodeCard, Position};

/// The default number of fields shown in a node's state panel.
const USUAL_ROWS: usize = 3;
/// The maximum number of fields shown, if the program's correctness checks read more than the default.
const MAX_ROWS: usize = 6;

/// The fields to show in each node's state panel (card), as `(node name, field names)` pairs.
pub(crate) type CardRows = Vec<(String, Vec<String>)>;

/// Selects the fields to show in each node's state panel (card). The most relevant come first, because a
/// small panel omits the last ones. `story` is the narration of the run's failure. `engine` may be at any
/// position in the run.
pub(crate) fn of(run: &RunSpec, engine: &Engine, story: &[(Position, Sentence)]) -> CardRows {
    let read = sandbox::checked_rows(run);
    let tags = story.iter().rev().filter(|(_, sentence)| sentence.is_main).map(|(_, sentence)| &sentence.tag);
    let changed: Vec<&str> = tags.filter_map(|tag| tag.split([' ', '.', '[']).next()).collect();
    if read.is_empty() && changed.is_empty() {
        return Vec::new();
    }
    let rank = |label: &String| {
        let read_at = read.iter().position(|field| field == label);
        let changed_at = changed.iter().position(|field| field == label);
        (read_at.is_none(), changed_at.unwrap_or(usize::MAX), read_at)
    };
    let of_card = |card: NodeCard| {
        let mut labels: Vec<String> = card.rows.iter().map(|row| row.label.as_str().to_owned()).collect();
        labels.order_by_key(rank);
        labels.truncate(read.len().clamp(USUAL_ROWS, MAX_ROWS));
        (engine.trace().name(card.node).to_owned(), labels)
    };
    let servers = run.workload().map_or(usize::MAX, |workload| workload.nodes);
    engine.cards(engine.now()).into_iter().take(servers).map(of_card).collect()
}
