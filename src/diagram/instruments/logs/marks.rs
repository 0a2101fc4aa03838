//! Draws the parts of the `logs` instrument that span rows: the footer, partitions and cuts, claim violations
//! and the legend.

use lightcone_engine::sim::{EntryState, Span, SpanKind};
use lightcone_words::{say, translate};

use super::grid::Grid;
use super::rows;
use super::state::Cluster;
use crate::instruments::pen::{Pen, curve, on_curve};
use crate::instruments::{Input, Rect};
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::Tone;

pub(super) fn draw(pen: &mut Pen, grid: &Grid, cluster: &Cluster<'_>, input: &Input<'_>) {
    pen.class("log-barrier");
    for span in input.trace().spans().filter(|span| span.to.is_none()) {
        match span.kind {
            SpanKind::Partition => partition(pen, grid, &span),
            SpanKind::Cut => cut(pen, grid, &span),
            SpanKind::Pause | SpanKind::Outage => {}
        }
    }
    footer(pen, grid, cluster, input.nodes().len() == input.trace().nodes());
    breaches(pen, grid, cluster, input);
    if let Some(y) = grid.legend {
        legend(pen, grid, cluster, y);
    }
}

/// Draws a partition as a dashed outline around each block of adjacent rows in the isolated group.
fn partition(pen: &mut Pen, grid: &Grid, span: &Span) {
    let runs = grid.rows().chunk_by(|a, b| span.nodes.contains(&a.0) == span.nodes.contains(&b.0));
    for run in runs.filter(|run| span.nodes.contains(&run[0].0)) {
        let (first, last) = (run[0].1, run[run.len() - 1].1);
        let wall = Rect::new(first.x - 3.0, first.y - 3.0, first.width + 6.0, last.bottom() - first.y + 6.0);
        pen.rect(wall, 14.0, Style::line(Tone::Ink, 3.5).dashed(&[10.0, 5.0]));
        let text = if span.one_way { say!("span.one-way-partition") } else { say!("logs.cut-off") };
        // On a phone, put the label on the outline itself, where it covers no entry or value.
        let y = if grid.is_narrow { wall.bottom() } else { wall.y + 10.0 };
        let at = Point::new(wall.right() - Font::Badge.extent(text).0 / 2.0 - 8.0, y);
        pen.chip(at, text, Font::Badge, Tone::Ink);
    }
}

/// Draws a cut link as an arc with a cross in the middle.
fn cut(pen: &mut Pen, grid: &Grid, span: &Span) {
    let [from, to] = span.nodes[..] else { return };
    let Some((from, to)) = grid.row(from).zip(grid.row(to)) else { return };
    let arc = grid.arc(from, to);
    let (middle, style) = (on_curve(arc, 0.5), Style::line(Tone::Ink, 2.5));
    let at = Point::new(middle.x.max(11.0), middle.y);
    pen.path(curve(arc), style);
    if span.one_way {
        pen.arrow(on_curve(arc, 0.85), arc[3], style);
    }
    pen.circle(at, 10.0, Style::fill(Tone::Panel).edged(Tone::Lost, 2.0));
    pen.cross(at, 4.5, Style::line(Tone::Lost, 2.5).round());
}

/// Returns a short description of the overwritten entries, and its colour. Committed entries take precedence,
/// and only they are red.
fn overwritten(cluster: &Cluster<'_>, is_narrow: bool) -> Option<(String, Tone)> {
    let (is_harm, mut gone) = (cluster.servers.iter().any(|server| !server.lost.is_empty()), Vec::new());
    for server in &cluster.servers {
        for (index, entry) in server.log.iter().filter(|(index, _)| !is_harm || server.lost.contains(index)) {
            if entry.state == EntryState::Overwritten && !gone.contains(&(index, entry)) {
                gone.push((index, entry));
            }
        }
    }
    let text = match gone[..] {
        [] => None,
        [(_, entry)] if is_narrow => Some(say!("logs.overwritten", command = entry.command)),
        [(index, entry)] => Some(say!("logs.overwritten-at", command = entry.command, index = index + 1)),
        _ => Some(say!("logs.many-overwritten", count = gone.len())),
    };
    Some((text?, if is_harm { Tone::Lost } else { Tone::Dim }))
}

/// Draws the footer below the logs: a legend for the commit markers, and a note on any overwritten entries.
///
/// If there is no such note and all nodes are visible, also shows how many servers hold each uncommitted
/// entry.
fn footer(pen: &mut Pen, grid: &Grid, cluster: &Cluster<'_>, shows_all: bool) {
    let Some(committed) = cluster.committed else { return };
    let y = grid.area.bottom() + 21.0;
    let (font, small, left) =
        if grid.is_narrow { (Font::Bold, Font::Small, 4.0) } else { (Font::Title, Font::Body, grid.area.x) };
    pen.class("log-commit-key");
    let key = if committed == 0 { say!("logs.none-committed") } else { say!("logs.known-committed") };
    let key = small.truncate(key, grid.edge(0) - left - 10.0);
    pen.text(Point::new(left, y), &key, small, Tone::Ink, Anchor::Start);
    if committed > 0 {
        rows::commit_mark(pen, grid, Point::new(left + small.width(&key) + 7.0, y), 18.0);
    }
    let chip = overwritten(cluster, grid.is_narrow).map(|(text, tone)| {
        let font = if grid.is_narrow || tone != Tone::Lost { Font::Badge } else { Font::Alarm };
        pen.chip(Point::new(grid.area.right() - font.extent(&text).0 / 2.0, y), &text, font, tone)
    });
    pen.class("log-copies");
    let has_room = chip.is_none() && shows_all && grid.pitch >= 68.0;
    let Some(leader) = cluster.leader.map(|index| &cluster.servers[index]).filter(|_| has_room) else {
        return;
    };
    for index in grid.visible_indices().filter(|index| *index >= committed) {
        let Some(own) = leader.entry(index) else { break };
        let copies = cluster
            .servers
            .iter()
            .filter(|it| it.entry(index).is_some_and(|it| it.term == own.term && it.command == own.command));
        let (copies, total) = (copies.count(), cluster.servers.len());
        let font = if grid.pitch < 90.0 { Font::Bold } else { font };
        let longer = [
            say!("logs.copies-of", command = own.command, copies, total),
            say!("logs.copies-long", copies, total),
        ];
        let long = longer.into_iter().find(|it| font.width(it) + 16.0 < grid.pitch);
        let text = long.unwrap_or_else(|| say!("logs.copies", copies, total));
        pen.text(Point::new(grid.middle(index), y), &text, font, Tone::Ink, Anchor::Middle);
    }
}

/// Draws violations of checked properties (claims) and the lesson's annotations, each on the row of the node
/// concerned.
fn breaches(pen: &mut Pen, grid: &Grid, cluster: &Cluster<'_>, input: &Input<'_>) {
    let (trace, mut marked) = (input.trace(), Vec::new());
    pen.class("log-breach");
    for broken in input.source.broken.iter().filter(|it| it.event.index() < trace.len()) {
        let node = trace.node(broken.event);
        let Some(row) = grid.row(node).filter(|_| !marked.contains(&node)) else { continue };
        marked.push(node);
        if broken.is_failure() {
            pen.rect(row, 12.0, Style::line(Tone::Lost, 4.0));
        }
        let font = if grid.is_narrow { Font::Badge } else { Font::Alarm };
        let text = font.truncate(translate(&broken.says), row.width - 40.0);
        // A plain list has no empty last column, and a chip below an entry would appear to describe that
        // entry.
        let is_list = cluster.single.is_none() && cluster.servers.iter().all(|server| !server.has_terms);
        let inset = font.extent(&text).0 / 2.0 + 6.0;
        let x = if is_list && cluster.committed.is_none() { row.x + inset } else { row.right() - inset };
        // Avoid the footer's chip, which is just below the last row.
        let is_raised = !grid.is_narrow && row.bottom() + 1.0 > grid.area.bottom();
        let at = Point::new(x, row.bottom() - if is_raised { 14.0 } else { 4.0 });
        // On a phone, a partition's label may be in the same corner.
        let area = Rect::around(at, font.extent(&text));
        pen.chip(if grid.is_narrow { pen.nudged(area).middle() } else { at }, &text, font, broken.tone);
    }
}

/// Draws a one-line legend of the symbols in use, omitting those that do not fit.
fn legend(pen: &mut Pen, grid: &Grid, cluster: &Cluster<'_>, y: f64) {
    type Mark = fn(&mut Pen, Point);
    let has_progress = cluster.servers.iter().any(|it| it.progress.is_some());
    let has_commits = cluster.committed.is_some();
    let all: [(bool, &str, Mark); 5] = [
        (has_commits && !grid.is_narrow, say!("logs.committed"), |pen, at| {
            rows::entry_box(pen, Rect::around(at, (20.0, 14.0)), Tone::Lane, true);
        }),
        (has_commits, say!("logs.uncommitted"), |pen, at| {
            rows::entry_box(pen, Rect::around(at, (20.0, 14.0)), Tone::Lane, false);
        }),
        (has_progress, say!("logs.match-index"), |pen, at| {
            rows::match_mark(pen, at.x - 9.0, Point::new(at.x + 6.0, at.y), 4.5, Tone::Ink);
        }),
        (has_progress, say!("logs.next-index"), |pen, at| rows::next_mark(pen, at, 4.5, Tone::Ink)),
        (cluster.servers.iter().any(|it| it.timer.is_some()), say!("logs.timer"), |pen, at| {
            rows::timer(pen, at, 8.0, 0.7);
        }),
    ];
    pen.class("log-legend");
    let (font, mut x, gap) =
        if grid.is_narrow { (Font::Small, 4.0, 5.0) } else { (Font::Body, grid.area.x, 22.0) };
    for (_, text, mark) in all.into_iter().filter(|it| it.0) {
        let end = x + 24.0 + font.width(text);
        if end <= grid.area.right() {
            mark(pen, Point::new(x + 10.0, y));
            pen.text(Point::new(x + 24.0, y), text, font, Tone::Dim, Anchor::Start);
            x = end + gap;
        }
    }
}
