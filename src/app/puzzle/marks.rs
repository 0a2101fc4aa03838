//! The rounds of a puzzle that a browser has stored as won. Each has its own setting, so that two tabs lose nothing of each other.

use lightcone_course::lesson::puzzle::PuzzleSpec;

use super::Round;
use crate::practice::ways::PUZZLES;

/// What follows the stored number of moves if a hint has helped.
pub const HELPED: &str = "+hint";

/// Reads a stored setting by its name.
pub type Stored<'a> = &'a dyn Fn(&str) -> Option<String>;

/// What is stored of one puzzle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marks {
    /// The best win of the first round: whether a hint has helped, and its number of moves.
    pub best: Option<(bool, usize)>,
    /// Whether that win is at par, without a hint.
    pub has_star: bool,
    /// The rounds that the puzzle has, each with whether it is won.
    pub rounds: Vec<(Round, bool)>,
}

impl Marks {
    /// Those of the puzzle with this id.
    pub fn read(id: &str, spec: &PuzzleSpec, stored: Stored<'_>) -> Self {
        let best = stored(&round_key(id, Round::Break))
            .and_then(|win| Some((win.ends_with(HELPED), win.trim_end_matches(HELPED).parse().ok()?)));
        let mut rounds = vec![(Round::Break, best.is_some())];
        for (round, exists) in [(Round::Patch, spec.patch().is_some()), (Round::Fix, !spec.cures.is_empty())]
        {
            rounds.extend(exists.then(|| (round, stored(&round_key(id, round)).is_some())));
        }
        Self { best, has_star: best.zip(spec.par).is_some_and(|(best, par)| best <= (false, par)), rounds }
    }

    /// Whether a round is won.
    pub fn has(&self, round: Round) -> bool {
        self.rounds.contains(&(round, true))
    }

    /// The first round that is not won.
    pub fn unfinished(&self) -> Option<Round> {
        self.rounds.iter().find(|(_, is_won)| !is_won).map(|(round, _)| *round)
    }
}

/// The setting of a round's mark.
pub fn round_key(id: &str, round: Round) -> String {
    let ending = match round {
        Round::Break => "",
        Round::Patch => "/patch",
        Round::Fix => "/cured",
    };
    format!("puzzle-{id}{ending}")
}

/// The setting that holds the moves of the best win, as in an address.
pub fn moves_key(id: &str) -> String {
    format!("puzzle-{id}/moves")
}

/// The place of the drafts of a learner's own cure.
pub fn place_of_cure(id: &str) -> String {
    format!("step/{id}")
}

/// The puzzle's title, if this is such a place. In a SCORM package the attempt precedes it.
pub fn title_at(place: &str) -> Option<&'static str> {
    let mut parts = place.rsplit('/');
    let id = parts.next().filter(|_| parts.next() == Some("step"))?;
    Some(PUZZLES.iter().find(|drill| drill.id == id)?.says())
}
