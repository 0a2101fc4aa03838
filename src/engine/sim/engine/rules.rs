//! Enables and disables faults, calls their hooks, and executes the actions that they request.
//!
//! Must not depend on what any particular fault does.

use super::super::fault::{Fault, WorldAct, WorldActs};
use super::super::node::Input;
use super::super::packet::{FateEntry, FateUnit, Outcome};
use super::super::tape::{Act, MessageRef};
use super::super::{Gauge, Release, Stage, World};
use super::{Engine, Pending};
use crate::base::{Chance, Duration, NodeId, TrueTime};

impl Engine {
    /// Enables the fault with the index `slot`, unless it is already enabled.
    pub(super) fn enable_fault(&mut self, slot: usize) {
        let entry = self.setup.faults[slot].entry;
        let fault = &mut self.state.faults[slot];
        if fault.rule.is_some() {
            return;
        }
        fault.generation += 1;
        let rule = fault.rule.insert((entry.make)(&fault.dials));
        if rule.slows_processors() {
            self.state.slow.push(slot as u16);
        }
        if rule.stage() != Stage::Aside {
            let place = self.pipeline_index_after(slot);
            self.state.order.insert(place, slot as u16);
        }
        if let Some(agent) = self.state.faults[slot].rule.as_ref().and_then(|rule| rule.agent()) {
            self.start_agent(slot, agent);
        }
        self.update_defences();
        self.with_rule(slot, |rule, world, acts| rule.begin(world, acts));
    }

    pub(super) fn disable_fault(&mut self, slot: usize) {
        // Remove the fault's filter temporarily, so that it can undo everything that it did.
        let only = self.state.faults[slot].only.take();
        self.with_rule(slot, |rule, world, acts| rule.end(world, acts));
        self.state.faults[slot].only = only;
        let by = self.setup.faults[slot].entry.id;
        let fault = &mut self.state.faults[slot];
        if fault.rule.is_some() {
            fault.generation += 1;
            for name in self.network.held_by(slot as u16) {
                self.release(slot, name, by, &Release { effect: "let go", delay: None, note: None });
            }
            self.state.faults[slot].rule = None;
            self.stop_agent(slot);
            self.state.order.retain(|other| usize::from(*other) != slot);
            self.state.slow.retain(|other| usize::from(*other) != slot);
            self.update_defences();
        }
    }

    /// Notifies the enabled faults that node `who` has looked up the address of node `whose`.
    pub(super) fn look_up(&mut self, who: NodeId, whose: NodeId) {
        let now = self.state.now;
        let rules = self.state.faults.iter_mut().filter_map(|fault| fault.rule.as_mut());
        rules.for_each(|rule| rule.looks_up(who, whose, now));
    }

    /// Returns the reason why an enabled fault forbids the user to apply `act`, or `None` if none does.
    pub(super) fn forbidden(&self, act: &Act) -> Option<String> {
        let faults = &self.state.faults;
        faults.iter().find_map(|fault| fault.rule.as_ref()?.forbids(act, &self.world(fault.chance)))
    }

    /// Returns the position just after the fault `slot` in the sequence of faults that packets pass through.
    pub(super) fn pipeline_index_after(&self, slot: usize) -> usize {
        let stage = |slot: usize| -> Option<Stage> { Some(self.state.faults[slot].rule.as_ref()?.stage()) };
        let key = (stage(slot), slot);
        let is_before = |other: &u16| (stage(usize::from(*other)), usize::from(*other)) <= key;
        self.state.order.partition_point(is_before)
    }

    /// Calls `work` with a fault and a view of the world, and then executes the actions that it requested.
    /// Does nothing if the fault is disabled.
    pub(super) fn with_rule(
        &mut self,
        slot: usize,
        work: impl FnOnce(&mut dyn Fault, &World<'_>, &mut WorldActs),
    ) {
        let fault = &mut self.state.faults[slot];
        let chance = fault.chance;
        let Some(mut rule) = fault.rule.take() else { return };
        let mut acts = WorldActs::default();
        let world = self.world(chance);
        work(rule.as_mut(), &world, &mut acts);
        self.state.faults[slot].rule = Some(rule);
        self.execute_all(slot, acts);
    }

    /// Returns the enabled faults' current measurements of links and nodes, as `(fault ID, gauge)` pairs.
    #[doc(hidden)]
    pub fn gauges(&self) -> Vec<(&'static str, Gauge)> {
        let mut all = Vec::new();
        for (setting, fault) in self.setup.faults.iter().zip(&self.state.faults) {
            if let Some(rule) = &fault.rule {
                let gauges = rule.gauges(&self.world(fault.chance));
                all.extend(gauges.into_iter().map(|gauge| (setting.entry.id, gauge)));
            }
        }
        all
    }

    fn world(&self, chance: Chance) -> World<'_> {
        World {
            now: self.state.now,
            topology: &self.network.topology,
            nodes: &self.state.nodes[..self.setup.nodes.len()],
            network: &self.network,
            specs: &self.setup.nodes,
            chance,
        }
    }

    /// Executes the actions that a fault requested.
    fn execute_all(&mut self, slot: usize, acts: WorldActs) {
        let by = self.setup.faults[slot].entry.id;
        let now = self.state.now;
        let mut has_new_links = false;
        for act in acts.acts {
            if !self.may_do(slot, &act) {
                continue;
            }
            // Routing is expensive and satellite movement changes many links at once, so recompute routes
            // once per batch.
            let is_link = matches!(act, WorldAct::Connect(_) | WorldAct::Disconnect(..));
            if has_new_links && !is_link {
                self.network.find_routes();
            }
            has_new_links = is_link;
            match act {
                // Ignore errors: a fault may try to crash a node that is already down.
                WorldAct::Act(act) => drop(self.execute(&act, by)),
                WorldAct::Connect(link) => drop(self.network.topology_mut().connect(link)),
                WorldAct::Disconnect(from, to) => self.network.topology_mut().disconnect(from, to),
                WorldAct::Step(node, by) => self.step_clock(node, by),
                WorldAct::Source(node, ahead) => {
                    let before =
                        std::mem::replace(&mut self.state.nodes[node.index()].time_source_offset, ahead);
                    self.step_clock(node, ahead.saturating_sub(before));
                }
                WorldAct::Slew(node, by, ppm) => {
                    let clock = &mut self.state.nodes[node.index()].clock;
                    clock.slew(now, by, ppm);
                    let clock = *clock;
                    self.trace.clock_changes(node, clock);
                }
                WorldAct::Drift(node, ppb) => {
                    let clock = &mut self.state.nodes[node.index()].clock;
                    clock.set_drift(now, ppb);
                    let clock = *clock;
                    self.trace.clock_changes(node, clock);
                    self.reschedule_timers(node);
                }
                WorldAct::Codec(node, writes, reads) => {
                    let node = &mut self.state.nodes[node.index()];
                    (node.codec, node.reads) = (writes, reads);
                }
                WorldAct::Wake(at, token) => {
                    let times = self.state.faults[slot].generation;
                    self.state.queue.push(at.max(now), Pending::Fault(slot as u16, times, token));
                }
                WorldAct::Sleep => self.state.faults[slot].generation += 1,
                WorldAct::Ask(order) => {
                    self.split().1.schedule_for_agent(slot, Input::Asked(order, None), Duration::ZERO);
                }
                WorldAct::Install(node, version) => self.state.nodes[node.index()].version = version,
                WorldAct::Spare(node) => self.state.nodes[node.index()].crash_after = None,
                WorldAct::Release(name, release) => self.release(slot, name, by, &release),
                WorldAct::Lose(name, effect) => {
                    if let Some(packet) = self.network.take_held(slot as u16, name) {
                        self.trace.record_fate(packet.fate_entry(now, by, effect, Outcome::Lost));
                    }
                }
            }
        }
        if has_new_links {
            self.network.find_routes();
        }
    }

    fn step_clock(&mut self, node: NodeId, by: i64) {
        if by == 0 {
            return;
        }
        let clock = &mut self.state.nodes[node.index()].clock;
        clock.step(self.state.now, by);
        let clock = *clock;
        // A step at time zero, before the node's first event, is an initial offset and gets no event.
        match self.state.now == TrueTime::ZERO && self.trace.last_of(node).is_none() {
            true => self.trace.clock_changes(node, clock),
            false => self.clock_changed(node),
        }
    }

    /// Releases a packet that a fault was holding.
    fn release(&mut self, slot: usize, name: MessageRef, by: &'static str, release: &Release) {
        let Some(mut packet) = self.network.take_held(slot as u16, name) else { return };
        let now = self.state.now;
        let held = now.since(packet.since);
        let held = (held > Duration::ZERO).then_some((release.effect, held.0, FateUnit::Nanos));
        let delay = release.delay.map(|(effect, by)| (effect, by.0, FateUnit::Nanos));
        for (effect, size, unit) in [held, delay, release.note].into_iter().flatten() {
            let entry = packet.fate_entry(now, by, effect, Outcome::Onward);
            self.trace.record_fate(FateEntry { size, unit, ..entry });
        }
        if let (Some(held), Some((_, by))) = (&mut packet.held, release.delay) {
            held.delay = held.delay.saturating_add(by.0);
        }
        packet.since = now;
        let place = self.pipeline_index_after(slot);
        let (network, mut around) = self.split();
        network.continue_hop(packet, place, &mut around);
    }
}
