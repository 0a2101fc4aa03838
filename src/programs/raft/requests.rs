//! A Raft server's handling of client requests: deduplicated writes, and reads using ReadIndex.

use lightcone_engine::base::NodeId;
use lightcone_engine::rule;
use lightcone_engine::sim::{Context, NoteKind};
use serde::Serialize;

use super::{Entry, Message, Role, Server, labels};

/// A pending read. It waits for a majority to confirm that the server was still the leader when the read
/// arrived.
#[derive(Clone, Copy, Debug, Serialize)]
pub(super) struct PendingRead {
    client: NodeId,
    sequence: u32,
    round: u32,
}

impl Server {
    pub(super) fn on_request(
        &mut self,
        client: NodeId,
        sequence: u32,
        write: Option<u32>,
        cx: &mut Context<'_>,
    ) {
        let handler = if write.is_some() { "request" } else { "read" };
        rule!(cx, handler, seq = sequence, value = write, role = self.role.name(), knownLeader = self.leader);
        if self.role != Role::Leader {
            rule!(cx, if self.leader.is_some() || write.is_none() { "redirect" } else { "unknown" });
            return cx.reply().send(
                client,
                labels::NOT_LEADER,
                &Message::NotLeader { sequence, leader: self.leader },
            );
        }
        // A retry is appended again, and skipped when it is applied.
        if write.is_some() {
            let is_same = |entry: &Entry| entry.session == Some((client, sequence));
            rule!(cx, "append", index = self.last_index() + 1, isRetry = self.log.iter().any(is_same));
            return self.append(write, Some((client, sequence)), cx);
        }
        let own = &mut self.progress[self.me.index()];
        own.round += 1;
        // A retry keeps the round of its first attempt. Otherwise the read would never finish if rounds took
        // longer than the client's timeout.
        let waiting = self.reads.iter().find(|it| (it.client, it.sequence) == (client, sequence));
        let read = waiting.copied().unwrap_or(PendingRead { client, sequence, round: own.round });
        self.reads.retain(|earlier| earlier.client != client);
        self.reads.push(read);
        // A leader knows the true commit index only after committing an entry of its own term.
        rule!(cx, "read", ownLastTerm = self.last_term(), term = self.term);
        if self.last_term() == self.term {
            rule!(cx, "confirm");
            self.replicate(cx);
        } else {
            rule!(cx, "no-op");
            self.append(None, None, cx);
        }
    }

    /// Handles a scripted command that tells this server to write `value`, bypassing the clients.
    pub(super) fn on_write_command(&mut self, value: u32, cx: &mut Context<'_>) {
        rule!(cx, "command", role = self.role.name());
        rule!(cx, if self.role == Role::Leader { "append" } else { "refuse" });
        if self.role != Role::Leader {
            return cx.local(labels::NOT_LEADER);
        }
        let value = if value == 0 { self.pick_value() } else { value };
        if self.config.has_clients {
            self.calls.push((self.last_index() + 1, self.term, cx.call(NoteKind::Write, "x", value)));
        }
        self.append(Some(value), None, cx);
    }

    /// Picks the value of a write from the term, so that leaders need not know each other's values: 21 is the
    /// first write of term 2.
    fn pick_value(&self) -> u32 {
        let written = self.log.iter().filter(|entry| entry.term == self.term && entry.value.is_some());
        let nth = written.count() as u32 + 1;
        if nth < 10 || !self.config.has_unique_values {
            return self.term.saturating_mul(10).saturating_add(nth);
        }
        // Only the multiples of ten are still free. Cantor's pairing function shares them among the terms.
        let extra = nth - 10;
        let sum = self.term.saturating_add(extra);
        (sum.saturating_mul(sum.saturating_add(1)) / 2).saturating_add(extra).saturating_mul(10)
    }

    /// Advances the commit index by one and returns that entry. The entry is applied unless it duplicates an
    /// earlier client request.
    pub(super) fn apply_next(&mut self) -> Entry {
        let entry = self.log[self.commit_index as usize];
        self.commit_index += 1;
        self.applied.push(entry);
        if let Some((client, sequence)) = entry.session {
            if self.sessions.len() <= client.index() {
                self.sessions.resize(client.index() + 1, 0);
            }
            if sequence <= self.sessions[client.index()] {
                return entry;
            }
            self.sessions[client.index()] = sequence;
        }
        self.x = entry.value.unwrap_or(self.x);
        entry
    }

    /// Acknowledges the write whose log entry was just applied.
    pub(super) fn answer_write(&mut self, entry: Entry, cx: &mut Context<'_>) {
        if let Some(place) =
            self.calls.iter().position(|call| (call.0, call.1) == (self.commit_index, entry.term))
        {
            cx.answer(self.calls.remove(place).2, None);
        }
        if let (Role::Leader, Some((client, sequence)), Some(value)) = (self.role, entry.session, entry.value)
        {
            cx.reply().send(client, "done", &Message::Done { sequence, value });
        }
    }

    /// Answers the pending reads that are now safe to serve. A read must wait until a majority has
    /// acknowledged a heartbeat sent after it arrived, which proves that this server was still the leader.
    pub(super) fn answer_reads(&mut self, cx: &mut Context<'_>) {
        while let Some(place) =
            self.reads.iter().position(|read| self.is_quorum(|peer| peer.round >= read.round))
            && self.term_at(self.commit_index) == Some(self.term)
        {
            let PendingRead { client, sequence, .. } = self.reads.remove(place);
            cx.reply().send(client, "done", &Message::Done { sequence, value: self.x });
        }
    }
}
