//! What a hand can do to a scene's run: the scene's orders, and changes of its links as acts.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Engine, Span, SpanKind};

use super::Scene;

/// The orders that a scene offers by hand: the word that its programs know, and the words of its button.
pub fn orders(scene: &Scene) -> &'static [(&'static str, &'static str)] {
    super::entry(scene.id).map_or(&[], |entry| entry.orders)
}

/// Whether the tape has a due act here that [`Engine::next_at`] does not report. Code that runs up to an instant must
/// follow the tape first. Acts on events that are already queued do not count.
pub fn has_act_due(engine: &Engine) -> bool {
    let actions = engine.tape().actions();
    actions.get(engine.actions_done()).is_some_and(|next| next.after_turn <= engine.turns())
        && actions
            .iter()
            .any(|action| matches!(action.act, Act::Idle(_) | Act::Order { .. } | Act::Timeout(_)))
}

/// The cuts and partitions that stand now.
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

/// Whether two nodes have a link.
pub fn are_linked(engine: &Engine, one: NodeId, other: NodeId) -> bool {
    let topology = engine.topology();
    topology.link_between(one, other).or_else(|| topology.link_between(other, one)).is_some()
}

/// Tells whether a cut or a partition now loses what the first node sends to the second.
pub fn cut_links(engine: &Engine) -> impl Fn(NodeId, NodeId) -> bool + use<> {
    let barriers = barriers(engine);
    move |from, to| barriers.iter().any(|span| blocks(span, from, to))
}

/// A change of the links between a group of nodes and others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkChange {
    /// The nodes at one end; none for every link.
    pub from: Vec<NodeId>,
    /// The nodes at the other end; none for all that are not in `from`.
    pub to: Vec<NodeId>,
    /// Whether the links are cut. Otherwise they are healed.
    pub cuts: bool,
    /// Whether the direction back to `from` stays as it is.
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

    /// The acts that make the change. Cuts that part a group from all others become one partition, so the acts depend only
    /// on which links are cut in the end, unless a cut is too new to be replaced.
    pub fn acts(&self, engine: &Engine) -> Vec<Act> {
        let was_cut = cut_links(engine);
        let mut wanted =
            raised(engine, &|from, to| if self.covers(from, to) { self.cuts } else { was_cut(from, to) });
        let (mut acts, mut standing) = (Vec::new(), Vec::new());
        for Span { kind, nodes, one_way, from: since, .. } in barriers(engine) {
            let (raise, lower) = match (kind, nodes.as_slice()) {
                (SpanKind::Cut, &[from, to]) => {
                    // The engine defers the healing of a new cut, which would then remove its replacement.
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

/// The partitions and cuts that block exactly these directions.
fn raised(engine: &Engine, is_cut: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<Act> {
    let nodes: Vec<NodeId> = NodeId::first(engine.setup().nodes.len()).collect();
    let mut links = Vec::new();
    for (place, &one) in nodes.iter().enumerate() {
        let others = nodes[place + 1..].iter().filter(|other| are_linked(engine, one, **other));
        links.extend(others.map(|&other| (one, other, is_cut(one, other), is_cut(other, one))));
    }
    // Each node's side is named by one of the nodes that it can still reach.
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
