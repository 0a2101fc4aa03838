//! Manual interventions in a run: the commands that a scene offers, and cutting or healing links.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Engine, Span, SpanKind};

use super::Scene;

/// Returns the commands that the user can give to the scene's nodes, as `(command name, button label)` pairs.
pub fn orders(scene: &Scene) -> &'static [(&'static str, &'static str)] {
    super::entry(scene.id).map_or(&[], |entry| entry.orders)
}

/// Returns whether a recorded intervention (act) is due now, although [`Engine::next_at`] does not report it.
/// Code that runs the engine up to a given time must apply such interventions first. Interventions that
/// affect already queued events do not count.
pub fn has_act_due(engine: &Engine) -> bool {
    let actions = engine.tape().actions();
    actions.get(engine.actions_done()).is_some_and(|next| next.after_turn <= engine.turns())
        && actions
            .iter()
            .any(|action| matches!(action.act, Act::Idle(_) | Act::Order { .. } | Act::Timeout(_)))
}

/// Returns the link cuts and partitions that are currently active.
fn barriers(engine: &Engine) -> Vec<Span> {
    let stands = |span: &Span| span.to.is_none() && matches!(span.kind, SpanKind::Cut | SpanKind::Partition);
    engine.trace().spans().filter(stands).collect()
}

fn blocks(span: &Span, from: NodeId, to: NodeId) -> bool {
    let passes_out = |from: NodeId, to: NodeId| match span.kind {
        SpanKind::Cut => span.nodes == [from, to],
        _ => span.nodes.contains(&from) && !span.nodes.contains(&to),
    };
    passes_out(from, to) || !span.one_way && passes_out(to, from)
}

/// Returns whether two nodes have a link in either direction.
pub fn are_linked(engine: &Engine, one: NodeId, other: NodeId) -> bool {
    let topology = engine.topology();
    topology.link_between(one, other).or_else(|| topology.link_between(other, one)).is_some()
}

/// Returns a predicate that tests whether a link cut or partition currently blocks messages from its first
/// argument to its second.
pub fn cut_links(engine: &Engine) -> impl Fn(NodeId, NodeId) -> bool + use<> {
    let barriers = barriers(engine);
    move |from, to| barriers.iter().any(|span| blocks(span, from, to))
}

/// A request to cut or heal the links between two groups of nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkChange {
    /// The nodes at one end of the links. An empty list selects every link.
    pub from: Vec<NodeId>,
    /// The nodes at the other end of the links. An empty list means all nodes not in `from`.
    pub to: Vec<NodeId>,
    /// `true` to cut the links, `false` to heal them.
    pub cuts: bool,
    /// Whether the change affects only the direction from `from` to `to`.
    pub one_way: bool,
}

impl LinkChange {
    fn covers(&self, from: NodeId, to: NodeId) -> bool {
        let leads = |from: NodeId, to: NodeId| {
            let is_end = if self.to.is_empty() { !self.from.contains(&to) } else { self.to.contains(&to) };
            self.from.is_empty() || self.from.contains(&from) && is_end
        };
        leads(from, to) || !self.one_way && leads(to, from)
    }

    /// Returns the engine actions that cut or heal the requested links. Cuts that isolate a group of nodes
    /// are merged into one partition, so the outcome depends only on which links end up cut. The exception is
    /// a very recent cut, which is kept because the engine cannot heal it yet.
    pub fn acts(&self, engine: &Engine) -> Vec<Act> {
        let was_cut = cut_links(engine);
        let mut wanted = barrier_acts(engine, &|from, to| {
            if self.covers(from, to) { self.cuts } else { was_cut(from, to) }
        });
        let (mut acts, mut standing) = (Vec::new(), Vec::new());
        for Span { kind, nodes, one_way, from: since, .. } in barriers(engine) {
            let (raise, lower) = match (kind, nodes.as_slice()) {
                (SpanKind::Cut, &[from, to]) => {
                    // The engine defers healing a recent cut, and the deferred heal would also remove the cut
                    // that replaces it.
                    let is_new = engine.now() < since + engine.setup().stay_least;
                    let both_ways =
                        wanted.iter_mut().find(|it| **it == Act::Cut { from, to, one_way: false });
                    if let Some(act) = both_ways.filter(|_| one_way && is_new) {
                        *act = Act::Cut { from: to, to: from, one_way };
                        continue;
                    }
                    (Act::Cut { from, to, one_way }, Act::Heal { from, to })
                }
                _ => (Act::Partition { group: nodes.clone(), one_way }, Act::Join { group: nodes }),
            };
            if wanted.contains(&raise) { standing.push(raise) } else { acts.push(lower) }
        }
        acts.extend(wanted.into_iter().filter(|act| !standing.contains(act)));
        acts
    }
}

/// Returns the partition and cut acts that block exactly the link directions for which `is_cut` is true.
fn barrier_acts(engine: &Engine, is_cut: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<Act> {
    let nodes: Vec<NodeId> = NodeId::first(engine.setup().nodes.len()).collect();
    let mut links = Vec::new();
    for (index, &one) in nodes.iter().enumerate() {
        let others = nodes[index + 1..].iter().filter(|other| are_linked(engine, one, **other));
        links.extend(others.map(|&other| (one, other, is_cut(one, other), is_cut(other, one))));
    }
    // Find the connected components, each identified by one of its nodes.
    let mut sides = nodes.clone();
    for &(one, other, ..) in links.iter().filter(|(.., there, back)| !(*there && *back)) {
        let (kept, merged) = (sides[one.index()], sides[other.index()]);
        sides.iter_mut().filter(|side| **side == merged).for_each(|side| *side = kept);
    }
    let side = |node: NodeId| sides[node.index()];
    let members = |name: NodeId| nodes.iter().copied().filter(move |node| side(*node) == name);
    let largest = nodes.iter().copied().max_by_key(|name| members(*name).count());
    let is_parted = |name: &NodeId| {
        Some(*name) != largest && links.iter().any(|link| (side(link.0) == *name) != (side(link.1) == *name))
    };
    let parted = nodes.iter().copied().filter(is_parted);
    let mut acts: Vec<Act> =
        parted.map(|name| Act::Partition { group: members(name).collect(), one_way: false }).collect();
    for &(one, other, there, back) in &links {
        if side(one) == side(other) && (there || back) {
            let (from, to) = if there { (one, other) } else { (other, one) };
            acts.push(Act::Cut { from, to, one_way: there != back });
        }
    }
    acts
}
