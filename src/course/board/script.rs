//! Plays a scene's script as moves. A step with no visible effect is combined with the next one.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Engine};
use lightcone_words::{say, translated};

/// The visible effect of a move that advances the scene's script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cue {
    /// The node that the script step affects, or `None` if no node changes.
    pub node: Option<NodeId>,
    /// A description of the scripted action: the label of its first event, or of the timer that it sets. A
    /// generic text is used if it has neither.
    pub label: String,
}

/// Executes script steps until one records an event or sets a timer, or the script ends.
pub(super) fn advance(engine: &mut Engine) -> Result<Cue, String> {
    let nodes = engine.setup().nodes.len();
    let memories = Vec::from_iter(NodeId::first(nodes).map(|node| engine.memory(node)));
    loop {
        let (first, before) = (engine.trace().len(), timers(engine));
        super::choose_and_step(&Act::ChooseScript, engine)?;
        let trace = engine.trace();
        if let Some(event) = trace.events_from(first).next() {
            return Ok(Cue { node: Some(trace.node(event)), label: trace.spoken_label(event) });
        }
        if let Some((node, name, _)) = timers(engine).into_iter().find(|timer| !before.contains(timer)) {
            return Ok(Cue {
                node: Some(node),
                label: say!("board.sets-timer", timer = trace.spoken(&name)),
            });
        }
        if engine.check(&Act::ChooseScript).is_err() {
            let node = NodeId::first(nodes).find(|node| engine.memory(*node) != memories[node.index()]);
            return Ok(Cue { node, label: translated!("board.silent").to_owned() });
        }
    }
}

fn timers(engine: &Engine) -> Vec<(NodeId, String, u32)> {
    let of = |node| engine.timers(node).map(move |(name, nth, _)| (node, name.to_owned(), nth));
    NodeId::first(engine.setup().nodes.len()).flat_map(of).collect()
}
