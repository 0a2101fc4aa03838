//! The programs that simulated nodes run, one per module.
//!
//! A program implements [`Actor`](lightcone_engine::sim::Actor) or
//! [`Program`](lightcone_engine::sim::Program). It sees its own clocks and inputs, but neither true time nor
//! faults. [`ALL`] lists a [`ProgramEntry`] for each program, and [`find`] looks one up by ID.
//!
//! | Topic | Modules |
//! |---|---|
//! | Requests and timeouts | [`station`], [`satellite`], [`asker`], [`worker`] |
//! | Remote calls | [`caller`], [`callee`], [`naive_client`], [`careful_client`], [`relay`] |
//! | Batching | [`reader`], [`sensors`] |
//! | Retries and duplicates | [`commander`], [`thruster`] |
//! | Transport | [`tcp`], [`datagrams`], [`stream`], [`sink`], [`multiplexer`] |
//! | Service discovery | [`seeker`], [`directory`] |
//! | Versions and deployment | [`impulses`], [`deployer`] |
//! | Overload | [`crowd`], [`front`], [`backend`], [`overload`] |
//! | Online shops | [`trade`], [`shop`] |
//! | Physical clocks | [`stopwatch`], [`committer`], [`ntp`] |
//! | Causality and logical clocks | [`letters`], [`informant`], [`timekeeper`], [`broadcast`], [`lookout`] |
//! | Gossip | [`gossip`], [`push_gossip`] |
//! | Snapshots | [`ledger`] |
//! | Failure detection | [`watcher`], [`watched`] |
//! | Leases and failover | [`lease`], [`fenced_store`], [`pair`], [`standby`] |
//! | Replication | [`replica`], [`author`], [`store`], [`customer`], [`crdt`] |
//! | Transactions | [`commit`], [`roster`] |
//! | Agreement | [`general`], [`flood`], [`vote`], [`oral`], [`raft`], [`paxos`] |
//! | Shared parts | [`detectors`] (failure detectors), [`round`] (quorums), [`net`] (the sandbox's conventions) |
//! | Used only by legacy scenes | [`consumer`], [`log_broker`], [`producer`], [`visitor`] |
//!
//! To add a program, create a file, a `mod` line and an entry in [`ALL`], and list it in this table.

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

pub mod asker;
pub mod author;
pub mod backend;
pub mod broadcast;
pub mod callee;
pub mod caller;
pub mod careful_client;
pub mod commander;
pub mod commit;
pub mod committer;
mod counts;
pub mod crdt;
pub mod crowd;
pub mod customer;
pub mod datagrams;
pub mod deployer;
pub mod detectors;
pub mod directory;
pub mod fenced_store;
pub mod flood;
pub mod front;
pub mod general;
pub mod gossip;
pub mod impulses;
pub mod informant;
pub mod lease;
pub mod ledger;
mod legacy;
pub mod letters;
pub mod lookout;
pub mod multiplexer;
pub mod naive_client;
pub mod net;
pub mod ntp;
pub mod oral;
pub mod overload;
pub mod pair;
pub mod paxos;
pub mod push_gossip;
pub mod raft;
pub mod reader;
mod recent;
pub mod relay;
pub mod replica;
pub mod roster;
pub mod round;
pub mod satellite;
pub mod seeker;
pub mod sensors;
pub mod shop;
pub mod sink;
pub mod standby;
pub mod station;
pub mod stopwatch;
pub mod store;
pub mod stream;
pub mod tcp;
pub mod thruster;
pub mod timekeeper;
pub mod trade;
pub mod vote;
pub mod watched;
pub mod watcher;
pub mod worker;

pub use legacy::{consumer, log_broker, producer, visitor};

/// The UI strings of this package, which `say!` looks up.
pub const WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("words.txt"));
use lightcone_words::english as plain_text;

/// An entry in the catalogue of programs.
#[derive(Clone, Copy, Debug)]
pub struct ProgramEntry {
    /// The program's name in commands, such as `letters`.
    pub id: &'static str,
    /// The program's display name in the command-line listing.
    pub title: &'static str,
    /// A one-line description of what the program does.
    pub effect: &'static str,
    /// The module comment of the program's source file: see [`lightcone_engine::module_doc!`].
    pub doc: &'static str,
}

/// All programs, in the order in which the scenes introduce them.
pub static ALL: &[ProgramEntry] = &[
    satellite::ENTRY,
    station::ENTRY,
    relay::ENTRY,
    caller::ENTRY,
    callee::ENTRY,
    reader::ENTRY,
    sensors::ENTRY,
    naive_client::ENTRY,
    careful_client::ENTRY,
    tcp::ENTRY,
    seeker::ENTRY,
    directory::ENTRY,
    impulses::ENTRY,
    thruster::ENTRY,
    commander::ENTRY,
    producer::ENTRY,
    log_broker::ENTRY,
    consumer::ENTRY,
    letters::ENTRY,
    trade::ENTRY,
    shop::ENTRY,
    replica::ENTRY,
    author::ENTRY,
    timekeeper::ENTRY,
    lookout::ENTRY,
    gossip::ENTRY,
    stopwatch::ENTRY,
    informant::ENTRY,
    committer::ENTRY,
    broadcast::ENTRY,
    ledger::ENTRY,
    general::ENTRY,
    lease::ENTRY,
    asker::ENTRY,
    worker::ENTRY,
    pair::ENTRY,
    standby::ENTRY,
    roster::ENTRY,
    visitor::ENTRY,
    datagrams::ENTRY,
    stream::ENTRY,
    multiplexer::ENTRY,
    sink::ENTRY,
    crowd::ENTRY,
    front::ENTRY,
    backend::ENTRY,
    overload::ENTRY,
    deployer::ENTRY,
    vote::ENTRY,
    oral::ENTRY,
    commit::ENTRY,
    flood::ENTRY,
    watcher::ENTRY,
    watched::ENTRY,
    store::ENTRY,
    customer::ENTRY,
    raft::ENTRY,
    raft::client::ENTRY,
    ntp::ENTRY,
    push_gossip::ENTRY,
    crdt::ENTRY,
    paxos::ENTRY,
];

/// Returns the program with the given ID, if any.
pub fn find(id: &str) -> Option<&'static ProgramEntry> {
    ALL.iter().find(|entry| entry.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_engine::base::Doc;

    #[test]
    fn every_program_has_complete_documentation_and_a_unique_id() {
        for entry in ALL {
            assert!(Doc::parse(entry.doc).is_whole(), "{}", entry.id);
            assert_eq!(find(entry.id).map(|found| found.title), Some(entry.title), "ids differ");
        }
    }
}
