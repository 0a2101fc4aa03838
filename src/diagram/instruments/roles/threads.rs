//! Draws a node's row split into two threads. The lower one is a worker, and requests pile up while it is
//! stuck.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::EventKind;
use lightcone_words::say;

use super::messages::is_named;
use super::rows::Rows;
use crate::instruments::pen::Pen;
use crate::instruments::{Rect, timeline};
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::Tone;

/// Height of the upper part of a node's row when the row is split into two threads, as a fraction of the
/// whole.
const UPPER: f64 = 0.34;

impl Rows<'_> {
    /// Returns the part of `area` that belongs to a node's worker thread, or all of it if the node's row is
    /// not split.
    pub(super) fn worker_part(&self, node: NodeId, area: Rect) -> Rect {
        let is_split = self.roles.threads == Some(node);
        let above = if is_split { area.height * UPPER } else { 0.0 };
        Rect { y: area.y + above, height: area.height - above, ..area }
    }

    pub(super) fn draw_threads(&self, pen: &mut Pen) -> Option<()> {
        let node = self.roles.threads?;
        let names = [say!("roles.heartbeat-thread"), say!("roles.worker")];
        let (whole, tone) = (self.track(node)?, self.tone(node).unwrap_or(Tone::Lane));
        let font = if self.input.is_narrow() { Font::Bold } else { Font::Title };
        let parts = [
            Rect::new(whole.x, whole.y, whole.width, whole.height * UPPER - 3.0),
            self.worker_part(node, whole),
        ];
        pen.class("thread");
        for (area, name) in parts.into_iter().zip(names) {
            pen.pale(area, 8.0, tone);
            pen.rect(area, 8.0, Style::line(tone, 1.0).faint(0.4));
            pen.text(
                Point::new(area.x + 6.0, area.middle().y),
                &font.truncate(name, area.width - 8.0),
                font,
                Tone::Ink,
                Anchor::Start,
            );
        }
        Some(())
    }

    /// Draws the requests that pile up while a node's worker thread is stuck, each as a box in its sender's
    /// colour.
    pub(super) fn draw_queue(&self, pen: &mut Pen) -> Option<()> {
        let (trace, node) = (self.input.trace(), self.roles.threads?);
        let states = timeline::list(self.input, "down");
        let stuck = trace.notes().rfind(|note| note.node == node && states.contains(&note.words))?;
        let area = self.worker_part(node, self.span(node, stuck.from, stuck.to)?);
        let is_queued = |&event: &EventId| {
            (trace.node(event), trace.kind(event)) == (node, EventKind::Receive)
                && (stuck.from.max(self.time.from)..=stuck.to.unwrap_or(self.time.now).min(self.time.now))
                    .contains(&trace.at(event))
                && is_named(self.input, "queued", event)
        };
        let side = area.height * 0.22;
        pen.class("queued");
        for event in trace.events().filter(is_queued) {
            let sender = trace.sender(trace.message(event)?);
            let y = if self.index_of(sender) < self.index_of(node) {
                area.y + 2.0
            } else {
                area.bottom() - side - 2.0
            };
            let style = Style::fill(self.tone(sender).unwrap_or(Tone::Lane).filling());
            pen.rect(Rect::new(self.time.x(trace.at(event)) - side / 2.0, y, side, side), 3.0, style);
        }
        Some(())
    }
}
