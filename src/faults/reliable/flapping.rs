//! Makes links fail and recover repeatedly, each on its own random schedule.
//!
//! A failure cuts both directions of a link. Cuts are applied as acts, so they appear as spans in the trace.
//! Must not depend on packets.

use lightcone_engine::base::{Duration, NodeId, Ratio, Sort};
use lightcone_engine::sim::{Act, World, WorldActs};

use crate::durations::Distribution;

/// The settings and state of all flapping links.
#[derive(Clone, Debug)]
pub(super) struct Flapping {
    share: Ratio,
    up: Duration,
    down: Duration,
    lines: Vec<Line>,
}

/// A bidirectional link that repeatedly fails and recovers.
#[derive(Clone, Copy, Debug)]
struct Line {
    ends: (NodeId, NodeId),
    /// Number of times that the link has failed or recovered.
    changes: u64,
    is_cut: bool,
}

impl Flapping {
    /// Creates a model in which the given fraction of links flap, with mean uptime `up` and mean downtime
    /// `down`.
    pub(super) fn new(share: Ratio, up: Duration, down: Duration) -> Self {
        Self { share, up, down, lines: Vec::new() }
    }

    /// Returns whether `other` has the same settings.
    pub(super) fn is_set_like(&self, other: &Self) -> bool {
        (self.share, self.up, self.down) == (other.share, other.up, other.down)
    }

    /// Chooses the flapping links and schedules their first failures.
    pub(super) fn begin(&mut self, world: &World<'_>, acts: &mut WorldActs) {
        if self.share == Ratio::ZERO {
            return;
        }
        let ends = |link: &lightcone_engine::sim::Link| (link.from.min(link.to), link.from.max(link.to));
        let mut all: Vec<(NodeId, NodeId)> = world.topology.links.iter().map(ends).collect();
        all.order();
        all.dedup();
        all.retain(|&(a, b)| world.draw_link("flaps", a, b, 0).happens(self.share));
        self.lines = all.into_iter().map(|ends| Line { ends, changes: 0, is_cut: false }).collect();
        (0..self.lines.len()).for_each(|place| self.stay(place, world, acts));
    }

    /// Cuts or restores the link with index `token`, and schedules its next change.
    pub(super) fn wake(&mut self, token: u32, world: &World<'_>, acts: &mut WorldActs) {
        let place = token as usize;
        let Some(line) = self.lines.get_mut(place) else { return };
        line.changes += 1;
        line.is_cut = !line.is_cut;
        let (from, to) = line.ends;
        acts.act(if line.is_cut { Act::Cut { from, to, one_way: false } } else { Act::Heal { from, to } });
        self.stay(place, world, acts);
    }

    /// Restores all cut links and cancels the scheduled changes.
    pub(super) fn end(&mut self, acts: &mut WorldActs) {
        for line in self.lines.drain(..).filter(|line| line.is_cut) {
            let (from, to) = line.ends;
            acts.act(Act::Heal { from, to });
        }
        acts.sleep();
    }

    /// Schedules a link's next failure or recovery.
    fn stay(&self, index: usize, world: &World<'_>, acts: &mut WorldActs) {
        let Line { ends: (a, b), changes, is_cut } = self.lines[index];
        let mean = if is_cut { self.down } else { self.up };
        let stay = Distribution::Exponential.draw(&mut world.draw_link("flap", a, b, changes), mean);
        acts.wake_at(world.now + stay, index as u32);
    }
}
