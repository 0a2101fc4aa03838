//! Entry points into Practice and the puzzles: the lessons that link to each, and the search terms for the
//! course map.

use lightcone_analysis::practice::Kind;
use lightcone_words::{english, translate};

/// A kind of practice problem or a puzzle, with the lessons that link to it.
pub struct Drill {
    /// The ID of the problem kind or puzzle.
    pub id: &'static str,
    /// A problem kind's comma-separated search terms, or a puzzle's title, in English.
    pub words: &'static str,
    /// The IDs of the lessons whose summaries link here. The first is the one that teaches the topic.
    pub lessons: &'static [&'static str],
}

const fn drill(id: &'static str, words: &'static str, lessons: &'static [&'static str]) -> Drill {
    Drill { id, words, lessons }
}

/// The problem kinds that Practice offers, in display order.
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

/// The built-in puzzles. Their titles are repeated here so that a link can be shown without loading the
/// puzzle.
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

/// Returns the problem kinds that Practice offers, each with its entry in `KINDS`.
pub fn kinds() -> impl Iterator<Item = (Kind, &'static Drill)> {
    KINDS.iter().filter_map(|drill| Some((Kind::named(drill.id)?, drill)))
}

impl Drill {
    /// Returns whether any of `lessons` links to this problem kind or puzzle.
    pub fn follows(&self, lessons: &[&str]) -> bool {
        self.lessons.iter().any(|lesson| lessons.contains(lesson))
    }

    /// Returns `words`, translated into the current language.
    pub fn says(&self) -> &'static str {
        translate(self.words)
    }
}

/// Returns the course map's search terms for Practice as a whole, and for the mock exam.
pub fn common_terms() -> [&'static str; 2] {
    [translate(english!("drill.all")), translate(english!("drill.exam"))]
}
