//! The puzzle results in the browser's storage. Each round has its own key, so that two tabs do not overwrite
//! each other's wins.

use lightcone_course::lesson::puzzle::PuzzleSpec;

use super::Round;
use crate::logic::screens::practice::entry_points::PUZZLES;
use crate::logic::storage::keys::{Key, PUZZLE_FIX, PUZZLE_PATCH, PUZZLE_WIN};

/// The suffix appended to the stored move count if a hint was used.
pub const HELPED: &str = "+hint";

/// A function that reads a stored value.
pub type Stored<'a> = &'a dyn Fn(&Key) -> Option<String>;

/// The player's stored results for one puzzle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marks {
    /// The best win in round 1, as (whether a hint was used, number of moves).
    pub best: Option<(bool, usize)>,
    /// Whether the best win used the fewest possible moves and no hint.
    pub has_star: bool,
    /// The puzzle's rounds, each with whether it has been won.
    pub rounds: Vec<(Round, bool)>,
}

impl Marks {
    /// Reads the stored results for the puzzle `id`.
    pub fn read(id: &str, spec: &PuzzleSpec, stored: Stored<'_>) -> Self {
        let best = stored(&round_key(id, Round::Break))
            .and_then(|win| Some((win.ends_with(HELPED), win.trim_end_matches(HELPED).parse().ok()?)));
        let mut rounds = vec![(Round::Break, best.is_some())];
        for (round, exists) in [(Round::Patch, spec.patch().is_some()), (Round::Fix, !spec.fixes.is_empty())]
        {
            rounds.extend(exists.then(|| (round, stored(&round_key(id, round)).is_some())));
        }
        Self { best, has_star: best.zip(spec.par).is_some_and(|(best, par)| best <= (false, par)), rounds }
    }

    /// Returns whether `round` has been won.
    pub fn has(&self, round: Round) -> bool {
        self.rounds.contains(&(round, true))
    }

    /// Returns the first round that has not been won.
    pub fn unfinished(&self) -> Option<Round> {
        self.rounds.iter().find(|(_, is_won)| !is_won).map(|(round, _)| *round)
    }
}

/// Returns the storage key for the result of a puzzle's round.
pub fn round_key(id: &str, round: Round) -> Key {
    let family = match round {
        Round::Break => &PUZZLE_WIN,
        Round::Patch => &PUZZLE_PATCH,
        Round::Fix => &PUZZLE_FIX,
    };
    family.of(id)
}

/// Returns the key under which drafts of the player's own fix for puzzle `id` are stored.
pub fn fix_storage_key(id: &str) -> String {
    format!("step/{id}")
}

/// Returns the title of the puzzle whose code draft is stored under `editor_id`, if any. The key ends in
/// `step/ID`. In a SCORM package, it also has a prefix that identifies the attempt.
pub fn title_at(editor_id: &str) -> Option<&'static str> {
    let mut parts = editor_id.rsplit('/');
    let id = parts.next().filter(|_| parts.next() == Some("step"))?;
    Some(PUZZLES.iter().find(|drill| drill.id == id)?.says())
}
