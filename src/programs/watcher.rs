//! Monitors other nodes, and suspects any that stay silent for longer than its failure detector allows.
//!
//! # What it does
//! In each period, the watcher sends every peer a probe: a ping, or a request like a client's (a synthetic
//! transaction). After a timeout it suspects the peer, and repeats the probe up to a set number of times in
//! that round. Alternatively, it just listens for heartbeats. Any reply or heartbeat ends a suspicion. Each
//! peer has its own detector, which is given the measured delays, including the late ones unless configured
//! otherwise.
//!
//! # The assumption it breaks
//! That a silent node is dead. A suspicion is the watcher's decision, not information about the peer.
//!
//! # What to look for
//! A false alarm is a suspicion of a live node, which ends when its next message arrives. A watcher that
//! ignores late replies samples only the fast ones, so it never adapts to higher latency. Each timeout adds a
//! probe just when replies are already slow.
//!
//! # Sources
//! T. D. Chandra and S. Toueg, *Unreliable Failure Detectors for Reliable Distributed Systems* (1996),
//! section 3. Echoing the send time in the reply: the timestamps of RFC 7323, section 3.

use std::collections::VecDeque;

use lightcone_engine::base::{Duration, MonotonicReading, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::detectors::Detector;
use crate::watched::{Probe, Word};

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "watcher",
    title: "Watcher",
    effect: "monitors nodes by probes or heartbeats, and suspects those that stay silent too long",
    doc: lightcone_engine::module_doc!("watcher.rs"),
};

/// The label for starting to suspect a node. `{}` stands for that node.
pub const SUSPECT: &str = "suspects {}";

/// The label for trusting a suspected node again. `{}` stands for that node.
pub const TRUST: &str = "trusts {}";

/// The label of a ping. It is followed by the round number.
pub const PING: &str = "ping";

/// The label of a work request sent as a probe. It is followed by the round number.
pub const WORK: &str = "work";

const ROUND: TimerId = TimerId::new("round", 0);
const TIMEOUT_TIMER: &str = "timeout";

/// The name of the trace annotation that holds the failure detector's current timeout, in microseconds. The
/// view named `waits` displays it.
const TIMEOUT_NOTE: &str = "timeout-us";

/// The maximum length of a peer's `repeated` list, which records the rounds in which a probe was retried.
/// Older rounds can be forgotten, because no replies to them are expected.
const REMEMBERED: usize = 64;

/// The settings for monitoring other nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Watch {
    /// The monitoring method: heartbeats, pings or work requests.
    pub by: By,
    /// The interval between probes, or the nominal interval between heartbeats.
    pub period: Duration,
    /// The maximum delay before the first probe. The delay is sampled uniformly, so that the rounds are not
    /// synchronised with anything else.
    pub first: Duration,
    /// The maximum number of times to resend a probe. Only the probe whose timeout first made the peer
    /// suspected is resent.
    pub again: u32,
    /// Whether the failure detector also learns from replies that arrive after their timeout.
    pub learns_late: bool,
}

/// The method used to monitor a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum By {
    /// Listen for the node's unsolicited heartbeats.
    Beats,
    /// Send pings, which a server answers even if its worker is stuck.
    Pings,
    /// Send real requests, which only the server's worker can answer.
    Work,
}

/// A node that monitors its peers with failure detectors.
#[derive(Clone, Debug, Serialize)]
pub struct Watcher {
    watch: Watch,
    /// The two event labels recorded when a peer is suspected of failure and when it is trusted again.
    words: [&'static str; 2],
    round: u32,
    peers: Vec<Peer>,
}

/// The monitoring state for one peer.
#[derive(Clone, Debug, Serialize)]
struct Peer {
    node: NodeId,
    detector: Detector,
    is_suspected: bool,
    /// The probes that have neither been answered nor timed out, oldest first.
    open: Vec<PendingProbe>,
    /// The most recent rounds in which this peer was probed more than once.
    repeated: VecDeque<u32>,
    /// When the last heartbeat arrived, or `None` before the first.
    heard: Option<MonotonicReading>,
    /// The number of times this peer has come under suspicion.
    suspicions: u32,
}

/// A probe that is waiting for its reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct PendingProbe {
    probe: Probe,
    /// The deadline for the reply.
    due: MonotonicReading,
}

impl Watcher {
    /// Creates a watcher for `peers`, each of which has its own failure detector.
    pub fn new(watch: Watch, peers: Vec<(NodeId, Detector)>) -> Self {
        let peer = |(node, detector)| Peer {
            node,
            detector,
            is_suspected: false,
            open: Vec::new(),
            repeated: VecDeque::new(),
            heard: None,
            suspicions: 0,
        };
        Self { watch, words: [SUSPECT, TRUST], round: 0, peers: peers.into_iter().map(peer).collect() }
    }

    /// Replaces the event labels recorded when a peer is suspected of failure and when it is trusted again. A
    /// scene can use this to present the monitor as an ordinary client.
    #[must_use]
    pub fn saying(self, words: [&'static str; 2]) -> Self {
        Self { words, ..self }
    }

    /// Handles a peer's timeout by suspecting the peer, and retrying or abandoning each overdue probe.
    fn on_timeout(&mut self, index: usize, cx: &mut Context<'_>) {
        let (watch, words, now) = (self.watch, self.words, cx.monotonic());
        let Some(peer) = self.peers.get_mut(index) else { return };
        if watch.by == By::Beats {
            return peer.on_heartbeat_timeout(words[0], cx);
        }
        // After a process pause, several probes may be overdue.
        while let Some(first) = peer.open.iter().position(|open| open.due <= now) {
            let PendingProbe { probe, .. } = peer.open.remove(first);
            let is_news = !peer.is_suspected || probe.attempt > 0;
            peer.detector.timed_out();
            peer.suspect(words[0], cx);
            if is_news && probe.attempt < watch.again {
                peer.repeat(probe.round);
                peer.ask(watch.by, Probe { attempt: probe.attempt + 1, sent: now, ..probe }, cx);
            }
        }
        peer.wait(cx);
    }

    /// Handles a peer's reply to a probe.
    fn on_reply(&mut self, index: usize, probe: Probe, cx: &mut Context<'_>) {
        let (watch, words, now) = (self.watch, self.words, cx.monotonic());
        let Some(peer) = self.peers.get_mut(index) else { return };
        let is_in_time = peer.open.iter().any(|open| open.probe == probe);
        if is_in_time || watch.learns_late {
            peer.detector.heard(now.since(probe.sent), peer.repeated.contains(&probe.round));
        }
        peer.open.retain(|open| open.probe.round > probe.round);
        peer.trust(words, cx);
        peer.wait(cx);
    }

    /// Handles a peer's heartbeat.
    fn beat(&mut self, index: usize, cx: &mut Context<'_>) {
        let now = cx.monotonic();
        let (learns_late, words) = (self.watch.learns_late, self.words);
        let Some(peer) = self.peers.get_mut(index) else { return };
        if let Some(before) = peer.heard.replace(now)
            && (learns_late || !peer.is_suspected)
        {
            peer.detector.heard(now.since(before), false);
        }
        let patience = peer.detector.patience();
        record_timeout(patience, cx);
        peer.trust(words, cx);
        cx.set_timer(TimerId::new(TIMEOUT_TIMER, peer.node.0.into()), patience);
    }
}

/// Annotates the node's last event with the length of the timeout that starts there. The annotation is closed
/// immediately, so it stays in the trace but appears in neither the diagram nor the node's state panel.
fn record_timeout(timeout: Duration, cx: &mut Context<'_>) {
    cx.believe(TIMEOUT_NOTE, u32::try_from(timeout.0 / 1_000).unwrap_or(u32::MAX));
    cx.doubt(TIMEOUT_NOTE, None);
}

impl Peer {
    fn ask(&mut self, by: By, probe: Probe, cx: &mut Context<'_>) {
        let patience = self.detector.patience();
        let due = MonotonicReading(probe.sent.0.saturating_add(patience.0));
        self.open.push(PendingProbe { probe, due });
        cx.again(probe.attempt > 0);
        match by {
            By::Work => cx.send_nth(self.node, WORK, probe.round, &Word::Work(probe)),
            By::Pings | By::Beats => cx.send_nth(self.node, PING, probe.round, &Word::Ping(probe)),
        }
        record_timeout(patience, cx);
    }

    /// Handles the heartbeat timer by suspecting this peer, with the event label `word`, if it really has
    /// been silent for too long.
    ///
    /// The elapsed time is checked again because, after a process pause, the timer can fire just after a
    /// heartbeat was processed.
    fn on_heartbeat_timeout(&mut self, word: &'static str, cx: &mut Context<'_>) {
        let silence = self.heard.map(|heard| cx.monotonic().since(heard));
        let left = silence.map_or(0, |silence| self.detector.patience().0.saturating_sub(silence.0));
        match left {
            0 => self.suspect(word, cx),
            left => cx.set_timer(TimerId::new(TIMEOUT_TIMER, self.node.0.into()), Duration(left)),
        }
    }

    /// Remembers that a round had more than one probe.
    fn repeat(&mut self, round: u32) {
        self.repeated.push_back(round);
        if self.repeated.len() > REMEMBERED {
            self.repeated.pop_front();
        }
    }

    /// Sets the timer for the probe that is due first.
    fn wait(&self, cx: &mut Context<'_>) {
        let timer = TimerId::new(TIMEOUT_TIMER, self.node.0.into());
        match self.open.iter().map(|open| open.due).min() {
            Some(due) => cx.set_timer(timer, due.since(cx.monotonic())),
            None => cx.cancel_timer(timer),
        }
    }

    fn suspect(&mut self, word: &'static str, cx: &mut Context<'_>) {
        if !self.is_suspected {
            self.is_suspected = true;
            self.suspicions += 1;
            cx.decide_nth(word, self.node.0.into());
            cx.believe(word, u32::from(self.node.0));
        }
    }

    fn trust(&mut self, words: [&'static str; 2], cx: &mut Context<'_>) {
        if self.is_suspected {
            self.is_suspected = false;
            cx.local_nth(words[1], self.node.0.into());
            cx.doubt(words[0], u32::from(self.node.0));
        }
    }
}

impl Actor for Watcher {
    type Message = Word;

    fn start(&mut self, cx: &mut Context<'_>) {
        match self.watch.by {
            By::Beats => {
                for peer in &self.peers {
                    let first = Duration(self.watch.period.0.saturating_add(peer.detector.patience().0));
                    cx.set_timer(TimerId::new(TIMEOUT_TIMER, peer.node.0.into()), first);
                }
            }
            By::Pings | By::Work => {
                let first = cx.chance("first").between(0, self.watch.first.0);
                cx.set_timer(ROUND, Duration(first));
            }
        }
    }

    fn message(&mut self, from: NodeId, message: Word, cx: &mut Context<'_>) {
        let Some(index) = self.peers.iter().position(|peer| peer.node == from) else { return };
        match (message, self.watch.by) {
            (Word::Pong(probe), By::Pings) | (Word::Done(probe), By::Work) => {
                self.on_reply(index, probe, cx);
            }
            (Word::Beat { .. }, By::Beats) => self.beat(index, cx),
            _ => {}
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if timer == ROUND {
            self.round += 1;
            let (by, round, sent) = (self.watch.by, self.round, cx.monotonic());
            for peer in &mut self.peers {
                peer.ask(by, Probe { round, attempt: 0, sent }, cx);
                peer.wait(cx);
            }
            return cx.set_timer(ROUND, self.watch.period);
        }
        if let Some(index) = self.peers.iter().position(|peer| u32::from(peer.node.0) == timer.nth) {
            self.on_timeout(index, cx);
        }
    }

    fn card(&self, card: &mut Card) {
        let [good, bad] =
            if self.words[0] == SUSPECT { ["trusted", "suspected"] } else { ["answers", "silent"] };
        for peer in &self.peers {
            let belief = Item::from(if peer.is_suspected { bad } else { good });
            card.value(card.name(peer.node), belief.wrong(peer.is_suspected));
        }
        for peer in &self.peers {
            let name = if self.peers.len() > 1 { card.name(peer.node) + " " } else { String::new() };
            card.timer(format!("{name}timer"), &TimerId::new(TIMEOUT_TIMER, peer.node.0.into()));
            card.value(
                format!("{name}timeout"),
                Duration::millis(peer.detector.patience().0 / 1_000_000).to_string(),
            );
            card.count(format!("{name}alarms"), peer.suspicions);
        }
    }
}
