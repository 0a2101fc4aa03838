//! The ways into Practice and the puzzles: which lessons lead to which, and the terms by which the map finds a kind.

use lightcone_analysis::practice::Kind;
use lightcone_words::{english, translate};

/// A kind of problem or a puzzle.
pub struct Drill {
    /// The id of the kind or of the puzzle.
    pub id: &'static str,
    /// A kind's terms, divided by commas, or a puzzle's title. In English.
    pub words: &'static str,
    /// The lessons whose summaries lead to it. The first teaches it.
    pub lessons: &'static [&'static str],
}

const fn drill(id: &'static str, words: &'static str, lessons: &'static [&'static str]) -> Drill {
    Drill { id, words, lessons }
}

/// The kinds that Practice offers, in its order.
pub static KINDS: &[Drill] = &[
    drill("lamport", english!("drill.lamport"), &["clock-sync", "constellation"]),
    drill("vector", english!("drill.vector"), &["clock-sync", "inquiry", "constellation"]),
    drill("relation", english!("drill.relation"), &["crossed-letters", "inquiry"]),
    drill("arrows", english!("drill.arrows"), &["inquiry"]),
    drill("cut", english!("drill.cut"), &["audit"]),
    drill("snapshot", english!("drill.snapshot"), &["audit"]),
    drill("broadcast", english!("drill.broadcast"), &["answer-first", "zab"]),
    drill("holdback", english!("drill.holdback"), &["answer-first"]),
    drill("history", english!("drill.history"), &["promises", "two-questions", "deposed"]),
    drill("raft-logs", english!("drill.raft-logs"), &["raft-votes", "raft", "raft-commit"]),
    drill("construct", english!("drill.construct"), &["crossed-letters"]),
];

/// The built-in puzzles. Their titles are here so that a link needs no puzzle's file.
pub static PUZZLES: &[Drill] = &[
    drill("oven", english!("drill.puzzle.oven"), &["fallacies"]),
    drill("chat", english!("drill.puzzle.chat"), &["answer-first"]),
    drill("twice", english!("drill.puzzle.twice"), &["thruster", "delivery", "local-and-remote"]),
    drill("door", english!("drill.puzzle.door"), &["delivery"]),
    drill("handshake", english!("drill.puzzle.handshake"), &["calls"]),
    drill("deposit", english!("drill.puzzle.deposit"), &["last-write-wins", "vendor"]),
    drill("cache", english!("drill.puzzle.cache"), &["deposed"]),
    drill("photo", english!("drill.puzzle.photo"), &["two-questions"]),
    drill("vans", english!("drill.puzzle.vans"), &["vendor"]),
    drill("quorum", english!("drill.puzzle.quorum"), &["promises"]),
    drill("unlock", english!("drill.puzzle.unlock"), &["ghost"]),
    drill("mutex", english!("drill.puzzle.mutex"), &["constellation"]),
    drill("bully", english!("drill.puzzle.bully"), &["antarctica", "real-causes"]),
    drill("vote", english!("drill.puzzle.vote"), &["antarctica", "raft", "raft-bugs"]),
    drill("commit", english!("drill.puzzle.commit"), &["in-doubt"]),
    drill("backup", english!("drill.puzzle.backup"), &["chain", "real-causes"]),
    drill("snapshot", english!("drill.puzzle.snapshot"), &["audit"]),
    drill("paxos", english!("drill.puzzle.paxos"), &["paxos"]),
    drill("paxos-stale", english!("drill.puzzle.paxos-stale"), &["paxos"]),
    drill("orders", english!("drill.puzzle.orders"), &["delivery"]),
];

/// The kinds that Practice offers, each with its row.
pub fn kinds() -> impl Iterator<Item = (Kind, &'static Drill)> {
    KINDS.iter().filter_map(|drill| Some((Kind::named(drill.id)?, drill)))
}

impl Drill {
    /// Whether one of these lessons leads to it.
    pub fn follows(&self, lessons: &[&str]) -> bool {
        self.lessons.iter().any(|lesson| lessons.contains(lesson))
    }

    /// Its words in the language in use.
    pub fn says(&self) -> &'static str {
        translate(self.words)
    }
}

/// The terms by which the map's search finds all of Practice, and those for the mock exam alone.
pub fn common_terms() -> [&'static str; 2] {
    [translate(english!("drill.all")), translate(english!("drill.exam"))]
}
