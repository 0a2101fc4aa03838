//! Resolves an ID that several events share, such as both sides of a call, or several servers that handled
//! one message.

use super::{Arrows, Key, NameMention};
use crate::log::Log;
use crate::readers::spans::is_null_id;

/// A group of events that have the same ID and use it in the same way, such as all the servers that handled
/// one call.
struct Owners<'a> {
    in_file: &'a [NameMention],
    /// Sorted (host, sort key, event) triples. Empty unless several events share the ID.
    by_host: Vec<(u16, Key, u32)>,
}

impl<'a> Owners<'a> {
    fn of(in_file: &'a [NameMention], arrows: &Arrows<'_>) -> Self {
        let several = if in_file.len() > 1 { in_file } else { &[] };
        let mut by_host: Vec<_> = several.iter().map(|said| arrows.placed(said.event)).collect();
        by_host.sort_unstable();
        Self { in_file, by_host }
    }

    /// Returns the first event of this group in file order, ignoring `event` itself.
    fn first(&self, event: u32) -> Option<u32> {
        self.in_file.iter().map(|said| said.event).find(|&owner| owner != event)
    }

    /// Returns the event in this group that is closest to `event` on the same host. The latest earlier event
    /// is preferred, and otherwise the first later one is used.
    fn nearest_on_same_host(&self, event: u32, arrows: &Arrows<'_>) -> Option<u32> {
        let placed = arrows.placed(event);
        if self.by_host.is_empty() {
            return self.first(event).filter(|&owner| arrows.placed(owner).0 == placed.0);
        }
        let (before, after) = self.by_host.split_at(self.by_host.partition_point(|owner| *owner < placed));
        let mut nearest = before.last().into_iter().chain(after.iter().take(2));
        nearest.find(|(host, _, owner)| *host == placed.0 && *owner != event).map(|(_, _, owner)| *owner)
    }
}

impl Arrows<'_> {
    fn placed(&self, event: u32) -> (u16, Key, u32) {
        (self.log.events[event as usize].host, self.keys[event as usize], event)
    }

    /// Adds the causal edges for one event or span ID. `servers` start a server span with that ID, `others`
    /// are the remaining events that have it, and `effects` name it as their cause. Each server gets an edge
    /// from its client in `others`, and each effect an edge from the best match in either group.
    pub(super) fn add_causes(
        &mut self,
        others: &[NameMention],
        servers: &[NameMention],
        effects: &[NameMention],
    ) {
        let (others, serving) = (Owners::of(others, self), Owners::of(servers, self));
        for server in servers {
            if let Some(client) = others.first(server.event) {
                self.all.push((client, server.event));
                self.shared.insert(server.event, client);
            }
        }
        for said in effects {
            let event = said.event;
            let cause = serving
                .nearest_on_same_host(event, self)
                .or_else(|| others.nearest_on_same_host(event, self));
            // With several servers on other hosts, only their client is known to be a cause.
            let cause = cause.or_else(|| serving.first(event).filter(|_| servers.len() == 1));
            match cause.or_else(|| others.first(event)).or_else(|| serving.first(event)) {
                Some(cause) => self.all.push((cause, event)),
                // Some tools write a zero ID when there is no cause.
                None if is_null_id(self.log.links.name(said)) => {}
                None => self.errors.no_cause(self.log, event, self.log.links.name(said)),
            }
        }
    }

    /// Adds an edge from the end of each server span to the end of its client span.
    pub(super) fn add_answers(&mut self, clients: &[NameMention], servers: &[NameMention]) {
        let (log, clients) = (self.log, Owners::of(clients, self));
        let stated = |event: u32| log.events[event as usize].stated;
        for end in servers.iter().map(|said| said.event) {
            let Some(answered) = clients.nearest_on_same_host(end, self).or_else(|| clients.first(end))
            else {
                continue;
            };
            // A client need not wait for all of several servers, and a failed client may have timed out. In
            // those cases a late server does not indicate clock skew.
            let may_not_wait = servers.len() > 1 || log.links.failed.binary_search(&answered).is_ok();
            let is_late = may_not_wait && stated(end) > stated(answered);
            if !is_late && !gave_up(log, end, answered) {
                self.all.push((end, answered));
            }
        }
    }
}

/// Returns whether the client stopped waiting before the server finished. The test is that the server span
/// lasted longer than the client's whole call, which clock skew cannot explain.
///
/// `end` and `answered` are the server's and client's end events. Each must directly follow its start event
/// in the log.
fn gave_up(log: &Log, end: u32, answered: u32) -> bool {
    let lasts = |end: u32| {
        let stated = |event: u32| log.events.get(event as usize)?.stated;
        stated(end)?.checked_sub(stated(end.checked_sub(1)?)?)
    };
    lasts(end).zip(lasts(answered)).is_some_and(|(work, call)| work > call)
}
