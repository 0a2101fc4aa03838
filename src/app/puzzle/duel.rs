//! The rounds of a puzzle, and the one button that leads through them.

use lightcone_course::board::{Board, Move};

use super::played::Played;
use super::{CureStatus, Game, GameMsg, Phase};

/// A round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Round {
    /// The player breaks the given program.
    Break,
    /// The player breaks its patch.
    Patch,
    /// The player chooses, assembles or writes a cure.
    Fix,
}

/// What the primary button does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// Ends the healthy run early.
    Skip,
    /// Gives the player the start.
    Begin,
    /// The same on a cure that has survived the replay.
    FindOrder,
    /// Gives the player a patch's replay where the runs part, after so many moves.
    Fork(usize),
    /// The same before the move that they have selected.
    Rewind(usize),
    /// The same out of a dead end.
    WayBack(usize),
    /// Leads to the list of cures.
    Cure,
    /// The same after one has failed.
    OtherCure,
    /// Opens a round.
    Round(Round),
    /// Leads to the slots, of which one is empty.
    Fill,
    /// Has the cure judged.
    Try,
    /// Leads to the slots or the editor, after a cure has failed.
    Change,
    /// Nothing, while a run plays or a search is under way.
    Wait,
    /// Plays the rest of an attack.
    Harm,
    /// Plays the run that shows the cure's price.
    Price,
    /// Goes on with free play beyond its goal.
    PlayOn,
    /// Leaves the puzzle.
    Onward,
}

impl Next {
    /// Its message, if it changes the game.
    pub fn msg(self) -> Option<GameMsg> {
        match self {
            Self::Skip | Self::Begin | Self::FindOrder => Some(GameMsg::Start),
            Self::Fork(moves) | Self::Rewind(moves) | Self::WayBack(moves) => Some(GameMsg::Rewind(moves)),
            Self::Round(round) => Some(GameMsg::Round(round)),
            Self::Try => Some(GameMsg::Try),
            Self::Harm | Self::Price | Self::PlayOn => Some(GameMsg::GoOn),
            Self::Cure | Self::OtherCure | Self::Fill | Self::Change | Self::Wait | Self::Onward => None,
        }
    }
}

/// What lasts from round to round.
#[derive(Default)]
pub(super) struct Duel {
    /// The game that has broken the patch.
    pub(super) patch_win: Option<Board>,
    /// The moves with which the replay on a listed cure begins as the player's win did.
    pub(super) shared: Vec<Move>,
    /// The chosen option of each slot.
    pub(super) choice: Vec<Option<usize>>,
    /// The player's own cure.
    pub(super) own: Option<String>,
    /// Whether the cure on the board came from an address, so that its verdict earns no mark.
    pub(super) is_resumed: bool,
    pub(super) has_broken_patch: bool,
    pub(super) is_cured: bool,
}

impl Game {
    /// The puzzle's rounds. One with only a list of cures shows none, and a step with `round` only that.
    pub fn rounds(&self) -> Vec<Round> {
        match &self.spec {
            Some(spec) if spec.round.is_some() => vec![Round::of_step(spec)],
            Some(spec) if spec.patch().is_some() => vec![Round::Break, Round::Patch, Round::Fix],
            Some(spec) if spec.has_slots() => vec![Round::Break, Round::Fix],
            _ => Vec::new(),
        }
    }

    /// The round on the board.
    pub fn round(&self) -> Round {
        match self.cure() {
            None if self.defence.is_none() => Round::Break,
            cure @ Some(_) if cure == self.spec.as_ref().and_then(|spec| spec.patch()) => Round::Patch,
            _ => Round::Fix,
        }
    }

    /// Whether the player has won round 2 in this game. An address does not count.
    pub fn has_broken_patch(&self) -> bool {
        self.duel.has_broken_patch
    }

    /// The same for a cure that holds.
    pub fn is_cured(&self) -> bool {
        self.duel.is_cured
    }

    pub(super) fn open_round(&mut self, round: Round) {
        let Some((spec, won)) = self.spec.clone().zip(self.won().cloned()) else { return };
        match round {
            Round::Break => {
                (self.cure, self.defence, self.played) = (None, None, Played::of(&won));
                self.searches.stop_cure();
                self.enter(Phase::Playing, Vec::new());
            }
            Round::Patch => spec.patch().into_iter().for_each(|patch| self.try_cure(patch)),
            Round::Fix if self.rounds().is_empty() => self.open_round(Round::Break),
            Round::Fix => self.draft(false),
        }
    }

    /// Notes whether the player has broken the patch, or found a cure that holds.
    pub(super) fn note_marks(&mut self) {
        let is_own = !self.duel.is_resumed;
        if self.round() == Round::Patch && self.board().harm().is_some() {
            self.duel.has_broken_patch |= is_own;
            if self.phase == Phase::Playing {
                self.duel.patch_win = Some(self.board().clone());
            }
        }
        let holds = matches!(self.cure().and_then(|cure| self.cure_status(cure)), Some(CureStatus::Holds(_)));
        self.duel.is_cured |= is_own && (holds || self.is_defended());
    }

    /// Whether the bug's name would give nothing away any more.
    pub fn is_bug_known(&self) -> bool {
        let cures = self.spec.as_ref().map_or(0, |spec| spec.cures.len());
        let is_judged =
            || self.rounds().is_empty() && (0..cures).any(|cure| self.cure_status(cure).is_some());
        let has_next_round = self.spec.as_ref().is_some_and(|spec| spec.has_next_round);
        self.next() == Some(Next::Onward) && !has_next_round || is_judged()
    }

    /// What the primary button does; `None` while the player has the moves.
    pub fn next(&self) -> Option<Next> {
        let Some(spec) = &self.spec else { return self.reached_goal().map(|_| Next::PlayOn) };
        let round = self.round();
        if let Some(defence) = &self.defence {
            return Some(self.next_in(defence));
        }
        let ends =
            |cure| matches!(self.cure_status(cure), Some(CureStatus::Holds(_) | CureStatus::Unproven(_)));
        let is_cured = spec.cures.iter().all(|cure| cure.is_hidden) || (0..spec.cures.len()).any(ends);
        let (rounds, is_over) = (self.rounds(), self.board().harm().is_some());
        Some(match (self.phase, self.cure().map(|cure| self.cure_status(cure))) {
            (Phase::Healthy, _) if self.is_running() => Next::Skip,
            (Phase::Healthy, _) => Next::Begin,
            (Phase::Replay | Phase::Continuation, Some(None)) => Next::Wait,
            (Phase::Replay, Some(Some(CureStatus::Open | CureStatus::OtherOrder))) if !is_over => {
                match (self.selected, self.fork()) {
                    (Some(column), _) => Next::Rewind(column),
                    (None, None) => Next::Wait,
                    (None, Some(0)) => Next::FindOrder,
                    (None, Some(moves)) => Next::Fork(moves),
                }
            }
            (Phase::Playing, _) if !is_over => Next::WayBack(self.way_back()?),
            _ if is_cured || spec.round.is_some() => Next::Onward,
            _ if round == Round::Break && rounds.contains(&Round::Patch) => Next::Round(Round::Patch),
            _ if spec.has_slots() || round == Round::Patch => Next::Round(Round::Fix),
            (_, None) => Next::Cure,
            (_, Some(_)) => Next::OtherCure,
        })
    }
}
