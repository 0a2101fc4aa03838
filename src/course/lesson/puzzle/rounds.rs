//! The key `round`, which makes one round of a puzzle a step with its own point.

use super::PuzzleSpec;
use super::keys::split;
use crate::lesson::block::Bad;

/// The one round that a step asks for, in the order of play.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StepRound {
    /// Break the given program.
    Break,
    /// Break its patch.
    Patch,
    /// Assemble a cure from the slots.
    Fix,
    /// Write a cure.
    Write,
}

impl StepRound {
    /// Its name in a lesson's file and in ids.
    pub fn id(self) -> &'static str {
        match self {
            Self::Break => "break",
            Self::Patch => "patch",
            Self::Fix => "fix",
            Self::Write => "write",
        }
    }

    fn named(name: &str) -> Option<Self> {
        [Self::Break, Self::Patch, Self::Fix, Self::Write]
            .into_iter()
            .find(|it| it.id().eq_ignore_ascii_case(name))
    }

    /// The round that a `puzzle` block names.
    pub(in crate::lesson) fn of_block(block: &str) -> Result<Option<Self>, Bad> {
        let line = block.lines().map(split).enumerate().find(|(_, (key, _))| key == "round");
        let Some((place, (_, name))) = line else { return Ok(None) };
        let why = || (place, format!("{name:?} is not a round; write break, patch, fix or write"));
        Self::named(name).map(Some).ok_or_else(why)
    }
}

impl PuzzleSpec {
    /// Whether its step continues the puzzle of the step before.
    pub fn is_later_round(&self) -> bool {
        self.round > Some(StepRound::Break)
    }

    /// Whether its step's point is for a cure, and not for moves.
    pub fn asks_for_cure(&self) -> bool {
        self.round > Some(StepRound::Patch)
    }

    /// The cure whose program its step asks to break; `None` for the given program.
    pub fn attacked(&self) -> Option<usize> {
        self.patch().filter(|_| self.round == Some(StepRound::Patch))
    }

    /// The puzzle of the next step. `goal` is the heading of this one.
    pub(in crate::lesson) fn continued(
        &mut self,
        round: StepRound,
        goal: &str,
    ) -> Result<Self, &'static str> {
        match round {
            _ if self.round.is_none() => {
                Err("the previous step already plays all rounds of the puzzle; add `round: break` to its \
                 block")
            }
            _ if self.round >= Some(round) => {
                Err("rounds come in the order break, patch, fix, write; move this step")
            }
            StepRound::Patch if self.patch().is_none() => {
                Err("the puzzle has no patch; add `patch:` to a fix")
            }
            StepRound::Fix if !self.has_slots() => Err("the puzzle has no slots; add `slots:` to its block"),
            StepRound::Write if !self.has_guards() => {
                Err("the puzzle cannot judge a written fix; add a `goal` block")
            }
            _ => Ok(()),
        }?;
        let mut next = Self { round: Some(round), has_next_round: false, ..self.clone() };
        if let Some(patch) = next.attacked().filter(|patch| next.cures[*patch].goal.is_empty()) {
            goal.clone_into(&mut next.cures[patch].goal);
        }
        self.has_next_round = true;
        Ok(next)
    }
}
