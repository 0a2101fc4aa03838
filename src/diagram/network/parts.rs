//! Lays out the nodes, links and node names of the World view.

use std::collections::BTreeMap;

use lightcone_engine::base::{LinkId, NodeId, Sort};
use lightcone_engine::sim::{Icon, NodeStatus, Role, Span, SpanKind};
use lightcone_words::say;

use super::{LinkLine, LinkState, NetworkBuilder, NodeMark};
use crate::layout::plural;
use crate::look::is_note_left_out;
use crate::shape::{Anchor, Font, Point, Rect};
use crate::stage::PlacedCard;
use crate::theme::Tone;
use crate::view::{Selection, ViewAs};
use crate::words;

/// Minimum wall-clock error that is shown, in nanoseconds.
const MIN_CLOCK_OFF: i64 = 100_000_000;
/// Maximum number of inaccurate clocks for which a map shows the errors as text.
const MAX_CLOCK_LABELS: usize = 6;

impl NetworkBuilder<'_> {
    /// Returns whether the picture may reveal the status of `node`.
    fn reveals_status(&self, node: NodeId) -> bool {
        self.is_outside()
            && self.view.asked_of.as_ref().is_none_or(|lanes| lanes.is_empty() || lanes.contains(&node))
    }

    pub(super) fn lay_nodes(&mut self) {
        let source = self.source;
        for node in NodeId::first(self.drawn_nodes) {
            let is_known = match self.view.view_as {
                ViewAs::Outside => self.reveals_status(node),
                ViewAs::Node(own, _) => own == node,
            };
            // A node cannot observe that it is paused or down.
            let status = if self.reveals_status(node) { source.status[node.index()] } else { NodeStatus::Up };
            let off = source.trace.wall_at(node, self.at).0.saturating_sub(self.at.0 as i64);
            let shows_clocks = self.view.asked_of.is_none() && self.is_outside();
            let clock_off =
                (shows_clocks && off.unsigned_abs() >= MIN_CLOCK_OFF.unsigned_abs()).then_some(off);
            let at = self.plan.middle(node);
            let role = source.roles[node.index()];
            let name = self.lay_card(node, is_known);
            self.picture.nodes.push(NodeMark {
                node,
                at,
                role,
                status,
                clock_off,
                is_selected: self.view.selection == Selection::Node(node),
                is_chosen: self.view.chosen.contains(&node),
                is_parted: false,
                is_ringed: false,
                agency: None,
                is_unseen: !is_known,
                name: name
                    .unwrap_or_else(|| format!("{}, {}", source.trace.shown_name(node), role_name(role))),
            });
        }
    }

    /// Reserves a node's area and lays out its state panel (card). Returns the card's content as text, or
    /// `None` if the node has no card. The state is hidden unless `is_known` is set.
    fn lay_card(&mut self, node: NodeId, is_known: bool) -> Option<String> {
        let (at, extent) = (self.plan.middle(node), self.plan.extent(node));
        let view = self.staging.cards.get(node.index());
        let icon = view.map_or_else(|| Icon::from(self.source.roles[node.index()]), |view| view.icon);
        self.field.fill(Rect::around(at, extent));
        self.picture.icons.push((icon, extent));
        if is_known && view?.is_broken {
            self.picture.broken.insert(node);
        }
        let (size, mut view) = (self.plan.card(node)?, view?.clone());
        if !is_known {
            view.hide();
        }
        let trace = self.source.trace;
        view.state.take_if(|state| {
            let mut open = trace.notes().filter(|note| note.node == node && note.to.is_none());
            !self.view.without.is_empty()
                && open.any(|note| {
                    is_note_left_out(trace, &self.view.without, &note) && note.spoken(trace) == *state
                })
        });
        let says = view.says().trim_end_matches('.').to_owned();
        let at = Point::new(at.x - size.width / 2.0, at.y - size.height / 2.0);
        self.picture.cards.push(PlacedCard::new(view, at, size));
        Some(says)
    }

    /// Returns candidate positions for a label around `node`, starting with those below and above it.
    pub(super) fn beside(&self, node: NodeId, text: &str, font: Font) -> [(Point, Anchor); 8] {
        let (at, (width, height)) = (self.plan.middle(node), self.plan.extent(node));
        let (x, y) = (width / 2.0 + 5.0, f64::midpoint(height, font.extent(text).1) + 3.0);
        let places = [
            (0.0, y, Anchor::Middle),
            (0.0, -y, Anchor::Middle),
            (x, 0.0, Anchor::Start),
            (-x, 0.0, Anchor::End),
            (x / 2.0, y, Anchor::Start),
            (-x / 2.0, y, Anchor::End),
            (x / 2.0, -y, Anchor::Start),
            (-x / 2.0, -y, Anchor::End),
        ];
        places.map(|(x, y, anchor)| (Point::new(at.x + x, at.y + y + font.baseline_offset()), anchor))
    }

    /// Lays out the links, and the cuts, partitions, pauses and outages that are still in effect.
    pub(super) fn lay_barriers(&mut self) {
        let is_told = |span: &Span| match span.kind {
            SpanKind::Partition => span.nodes.iter().any(|node| self.reveals_status(*node)),
            _ => span.nodes.iter().all(|node| self.reveals_status(*node)),
        };
        let lasting: Vec<Span> =
            self.source.trace.spans().filter(|span| span.to.is_none() && is_told(span)).collect();
        for (index, (id, from, to, is_both)) in self.pairs().into_iter().enumerate() {
            self.picture.contacts = index + 1;
            let is_cut = lasting.iter().any(|span| stops(span, from, to));
            if !is_cut && !self.view.has_links {
                continue;
            }
            let state = match (is_cut, is_both) {
                (true, _) => LinkState::Cut,
                (false, true) => LinkState::Open,
                (false, false) => LinkState::OneWay,
            };
            let trace = self.source.trace;
            let how = match state {
                LinkState::Open => "",
                LinkState::OneWay => say!("span.one-way"),
                LinkState::Coming => say!("topology.link-coming"),
                LinkState::Cut => say!("topology.link-cut"),
            };
            let name =
                say!("topology.link-name", from = trace.shown_name(from), to = trace.shown_name(to), how);
            let is_satellite = |node: NodeId| self.source.roles[node.index()] == Role::Satellite;
            let is_between_satellites = self.plan.is_map() && is_satellite(from) && is_satellite(to);
            let pieces = self.plan.line(from, to);
            self.picture.links.push(LinkLine { id, from, to, pieces, state, is_between_satellites, name });
        }
        // Labels avoid links, so they are placed after all links are known.
        for span in &lasting {
            match span.kind {
                SpanKind::Partition => self.lay_partition(span),
                SpanKind::Pause | SpanKind::Outage => self.label_status(span),
                SpanKind::Cut => self.lay_cut(span),
            }
        }
    }

    /// Returns each pair of connected nodes as a tuple: one of their links, its source, its destination, and
    /// whether the reverse link exists.
    fn pairs(&self) -> Vec<(LinkId, NodeId, NodeId, bool)> {
        let mut pairs: BTreeMap<(NodeId, NodeId), (LinkId, NodeId, NodeId, bool)> = BTreeMap::new();
        for (id, link) in self.source.topology.contacts() {
            let key = (link.from.min(link.to), link.from.max(link.to));
            pairs
                .entry(key)
                .and_modify(|pair| pair.3 |= pair.1 != link.from)
                .or_insert((id, link.from, link.to, false));
        }
        pairs.into_values().collect()
    }

    /// Labels a node as paused or down, with the time elapsed.
    fn label_status(&mut self, span: &Span) {
        let trace = self.source.trace;
        let Some(&node) = span.nodes.first().filter(|node| node.index() < self.drawn_nodes) else { return };
        let what = if span.kind == SpanKind::Pause { say!("span.paused") } else { say!("span.down") };
        let says = match self.at > span.from {
            true => format!("{what} {}", words::rough(self.at.since(span.from))),
            false => what.to_owned(),
        };
        let mark = &mut self.picture.nodes[node.index()];
        mark.name += &format!(", {says}");
        if self.plan.card(node).is_none() {
            let [text, short] = [says.as_str(), what].map(|it| format!("{} {it}", trace.shown_name(node)));
            self.write_clear(
                &[&text, &short, trace.shown_name(node)],
                Font::Bold,
                Tone::Lost,
                &self.beside(node, &text, Font::Bold),
            );
        }
    }

    /// Places the node names, starting with nodes that are selected or have an inaccurate clock.
    pub(super) fn lay_names(&mut self) {
        let trace = self.source.trace;
        let marks = self.picture.nodes.clone();
        let has_all = self.view.has_names || !self.plan.is_map();
        let (first, rest): (Vec<NodeMark>, Vec<NodeMark>) = marks
            .into_iter()
            .partition(|mark| mark.is_selected || mark.is_chosen || mark.clock_off.is_some());
        // If many clocks are inaccurate, labels for all of them would hide the map.
        let clocks_off = first.iter().filter(|mark| mark.clock_off.is_some()).count();
        let tells_clocks = has_all || clocks_off <= MAX_CLOCK_LABELS;
        for mark in first.into_iter().chain(rest) {
            // `label_status` has already labelled paused and crashed nodes.
            let is_named = mark.status != NodeStatus::Up;
            let is_wanted = has_all
                || mark.role != Role::Satellite
                || mark.is_selected
                || mark.is_chosen
                || mark.clock_off.is_some() && tells_clocks
                || !mark.is_unseen && !self.is_outside();
            let off =
                mark.clock_off.filter(|_| tells_clocks || mark.is_selected).map(words::rough_difference);
            let name = trace.shown_name(mark.node);
            let texts = match (self.plan.card(mark.node), off) {
                (Some(_), Some(off)) => vec![say!("topology.card-clock", off)],
                (None, Some(off)) if !is_named => {
                    vec![say!("topology.node-clock", name, off), name.to_owned()]
                }
                (None, None) if !is_named && is_wanted => vec![name.to_owned()],
                _ => continue,
            };
            let tone = match (mark.is_unseen, mark.clock_off) {
                (true, _) => Tone::Dim,
                (false, Some(_)) => Tone::Future,
                (false, None) => Tone::Ink,
            };
            let font = if self.plan.is_map() { Font::Small } else { Font::Bold };
            let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
            self.write_clear(&texts, font, tone, &self.beside(mark.node, name, font));
        }
        self.complete_names();
    }

    /// Extends each node's accessible name with details such as its clock error and incoming messages.
    fn complete_names(&mut self) {
        for index in 0..self.picture.nodes.len() {
            let mark = &mut self.picture.nodes[index];
            if let Some(off) = mark.clock_off {
                mark.name += &say!("topology.clock-off", off = words::rough_difference(off));
            }
            if mark.is_parted {
                mark.name += say!("topology.is-partitioned");
            }
            if mark.is_unseen {
                mark.name += say!("topology.is-unseen");
            }
            let node = mark.node;
            let waiting = self.source.in_flight.iter().filter(|packet| packet.name.to == node).count();
            if waiting > 0 && self.is_outside() {
                let text = say!(
                    "topology.inbound",
                    waiting,
                    messages = plural(waiting, say!("word.message"), say!("word.messages"))
                );
                self.picture.nodes[index].name += &text;
            }
        }
    }
}

/// Returns whether the cut or partition `span` blocks packets between two nodes in at least one direction.
fn stops(span: &Span, from: NodeId, to: NodeId) -> bool {
    match span.kind {
        SpanKind::Cut => span.nodes.contains(&from) && span.nodes.contains(&to),
        SpanKind::Partition => span.nodes.contains(&from) != span.nodes.contains(&to),
        SpanKind::Pause | SpanKind::Outage => false,
    }
}

/// Returns the display name of a role.
pub(super) fn role_name(role: Role) -> &'static str {
    match role {
        Role::Satellite => say!("role.satellite"),
        Role::Station => say!("role.station"),
        Role::Server => say!("role.server"),
        Role::Client => say!("role.client"),
        Role::Attacker => say!("role.attacker"),
    }
}

/// Returns an outline around `points` with padding `by`. It is the convex hull (Andrew 1979) of a small
/// octagon around each point.
pub(super) fn padded_hull(points: &[Point], by: f64) -> Vec<Point> {
    let (far, near) = (by, by * 0.414_214);
    let octagon = [
        (far, near),
        (near, far),
        (-near, far),
        (-far, near),
        (-far, -near),
        (-near, -far),
        (near, -far),
        (far, -near),
    ];
    let mut corners: Vec<Point> =
        points.iter().flat_map(|point| octagon.map(|(x, y)| Point::new(point.x + x, point.y + y))).collect();
    corners.order_by(|a, b| a.x.total_cmp(&b.x).then(a.y.total_cmp(&b.y)));
    let half = |corners: &mut dyn Iterator<Item = Point>| {
        let mut chain: Vec<Point> = Vec::new();
        for corner in corners {
            while let [.., a, b] = chain[..]
                && (b.x - a.x) * (corner.y - a.y) - (b.y - a.y) * (corner.x - a.x) <= 0.0
            {
                chain.pop();
            }
            chain.push(corner);
        }
        chain.pop();
        chain
    };
    let mut hull = half(&mut corners.iter().copied());
    hull.extend(half(&mut corners.iter().rev().copied()));
    hull
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn padded_convex_hull_encloses_all_input_points() {
        let points = [Point::new(0.0, 0.0), Point::new(100.0, 0.0), Point::new(50.0, 80.0)];
        let outline = padded_hull(&points, 20.0);
        let is_left_of =
            |a: Point, b: Point, p: Point| (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x) >= 0.0;
        for point in points.iter().copied().chain([Point::new(110.0, 0.0), Point::new(50.0, 40.0)]) {
            let edges = outline.iter().zip(outline.iter().cycle().skip(1));
            assert!(edges.clone().all(|(&a, &b)| is_left_of(a, b, point)), "{point:?} of {outline:?}");
        }
        assert!(outline.len() < 24, "inner corners are gone: {}", outline.len());
    }
}
