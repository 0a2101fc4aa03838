//! A cluster of Raft servers with no simulated network or time. The test fires their timers and chooses which
//! messages arrive.

use std::collections::VecDeque;
use std::sync::Arc;

use lightcone_course::scenes::{self, RunSpec};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Codec, IsolatedNode, IsolatedTurn, Order, Sent, Setup};
use lightcone_programs::raft::{Config, Entry, Message, Persistent, Server, labels};

fn entries(terms: &str) -> Vec<Entry> {
    terms.chars().map(|term| Entry::write(term.to_digit(10).expect("a term"), 1)).collect()
}

/// Builds an `AppendEntries` message whose entries follow the one with `prev_index` and `prev_term`. Each
/// digit of `new` is the term of one new entry.
pub fn append(term: u32, (prev_index, prev_term): (u32, u32), new: &str, commit_index: u32) -> Message {
    Message::AppendEntries { term, prev_index, prev_term, entries: entries(new), commit_index, round: 0 }
}

fn decoded(sent: &Sent) -> Message {
    sent.codec.decode(&sent.payload).expect("a message of Raft")
}

pub struct Cluster {
    setup: Setup,
    nodes: Vec<IsolatedNode>,
    in_flight: VecDeque<Sent>,
    sent: Vec<Sent>,
}

impl Cluster {
    /// Creates a cluster of followers in `term`, one for each log in `logs`.
    pub fn new(config: Config, term: u32, logs: &[&str]) -> Self {
        Self::without(&[], config, term, logs)
    }

    /// Creates a cluster like [`Self::new`], whose servers leave out the safeguards in `struck`.
    pub fn without(struck: &[&str], config: Config, term: u32, logs: &[&str]) -> Self {
        let logs: Vec<Vec<Entry>> = logs.iter().map(|log| entries(log)).collect();
        let mut setup = RunSpec::of(scenes::OPENING).setup();
        setup.nodes = vec![setup.nodes[0].clone(); logs.len()];
        setup.script.strike(struck.iter().map(|id| (*id).to_owned()).collect());
        setup.spawn = Arc::new(move |node| {
            let state = Persistent { term, voted_for: None, log: logs[node.index()].clone() };
            Box::new(Server::new(node, config, state, 0))
        });
        let nodes =
            NodeId::first(setup.nodes.len()).map(|id| IsolatedNode::new(&setup, id).start().node).collect();
        Self { setup, nodes, in_flight: VecDeque::new(), sent: Vec::new() }
    }

    pub fn server(&self, node: usize) -> &Server {
        self.nodes[node].program().expect("a server").expect("a running node")
    }

    pub fn logs(&self) -> Vec<String> {
        let log = |node| self.server(node).log().iter().map(|entry| entry.term.to_string()).collect();
        (0..self.nodes.len()).map(log).collect()
    }

    /// Returns all messages that server `node` has sent, in order.
    pub fn sent_by(&self, node: usize) -> Vec<Message> {
        self.sent.iter().filter(|sent| sent.from.index() == node).map(decoded).collect()
    }

    /// Fires a server's timer: the heartbeat timer if it is a leader, otherwise the election timer.
    pub fn fire(&mut self, node: usize) {
        assert_eq!(self.nodes[node].timers().len(), 1);
        self.take(self.nodes[node].timer(0));
    }

    pub fn write(&mut self, node: usize) {
        self.take(self.nodes[node].order(&Order { what: labels::WRITE.into(), number: 0 }));
    }

    pub fn restart(&mut self, node: usize) {
        self.take(self.nodes[node].crash().restart(&self.setup));
    }

    /// Delivers a message constructed by the test to server `to`, as if `from` had sent it.
    pub fn receive(&mut self, from: u16, to: u16, message: &Message) {
        let mut payload = Vec::new();
        Codec::Compact.encode(message, &mut payload);
        self.deliver(&Sent {
            from: NodeId(from),
            to: NodeId(to),
            codec: Codec::Compact,
            payload: payload.into(),
        });
    }

    /// Runs an election in which `candidate` reaches only `voters`. The winner's first `AppendEntries`
    /// messages stay in flight.
    pub fn elect(&mut self, candidate: usize, voters: &[usize]) {
        self.fire(candidate);
        let mut kept = VecDeque::new();
        while let Some(sent) = self.in_flight.pop_front() {
            if !matches!(decoded(&sent), Message::RequestVote { .. } | Message::Vote { .. }) {
                kept.push_back(sent);
            } else if sent.to.index() == candidate || voters.contains(&sent.to.index()) {
                self.deliver(&sent);
            }
        }
        self.in_flight = kept;
    }

    /// Delivers messages between the servers in `group` until none is in flight, and drops all other
    /// messages.
    pub fn settle(&mut self, group: &[usize]) {
        while let Some(sent) = self.in_flight.pop_front() {
            if group.contains(&sent.from.index()) && group.contains(&sent.to.index()) {
                self.deliver(&sent);
            }
        }
    }

    fn deliver(&mut self, sent: &Sent) {
        self.take(self.nodes[sent.to.index()].message(sent));
    }

    fn take(&mut self, turn: IsolatedTurn) {
        self.sent.extend(turn.sent.iter().cloned());
        self.in_flight.extend(turn.sent);
        let index = turn.node.id().index();
        self.nodes[index] = turn.node;
    }
}
