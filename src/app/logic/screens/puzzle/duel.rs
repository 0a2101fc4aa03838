//! The rounds of a puzzle, and the primary button that advances through them.

use lightcone_course::board::{Board, Move};

use super::played::Played;
use super::{FixStatus, Game, GameMsg, Phase};

/// A round of a puzzle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Round {
    /// Round 1: the player breaks the original program.
    Break,
    /// Round 2: the player breaks the patch, an incomplete fix.
    Patch,
    /// Round 3: the player chooses, assembles or writes a fix.
    Fix,
}

/// The action of a puzzle's primary button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// Skips the rest of the fault-free demonstration run.
    Skip,
    /// Lets the player start from the initial position.
    Begin,
    /// Starts a new game against a fix that withstood the player's earlier winning moves.
    FindOrder,
    /// Hands control to the player partway through the replay of their win against the patched program. Holds
    /// the number of moves to keep, after which the runs diverge.
    Fork(usize),
    /// Rewinds to just before the selected move and hands control to the player. Holds that move's index.
    Rewind(usize),
    /// Rewinds a game that can no longer be won. Holds the number of moves to keep.
    WayBack(usize),
    /// Goes to the list of fixes.
    Cure,
    /// Goes back to the list of fixes after one has failed.
    OtherCure,
    /// Opens the given round.
    Round(Round),
    /// Goes to the form in which the player assembles a fix from options. At least one choice is still
    /// missing.
    Fill,
    /// Starts verifying the fix.
    Try,
    /// Goes to the option slots or the editor after a fix has failed.
    Change,
    /// Does nothing, because a run is playing or a search is in progress.
    Wait,
    /// Plays the rest of the run that breaks the fix.
    Harm,
    /// Plays the run that demonstrates the fix's drawback.
    Price,
    /// Continues free play after its goal has been reached.
    PlayOn,
    /// Leaves the puzzle.
    Onward,
}

impl Next {
    /// Returns the message that the button sends, or `None` if it does not change the game.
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

/// Puzzle state that persists across rounds.
#[derive(Default)]
pub(super) struct Duel {
    /// The game that broke the patch in round 2.
    pub(super) patch_win: Option<Board>,
    /// The common prefix of the player's winning moves and their replay against a predefined fix.
    pub(super) shared: Vec<Move>,
    /// For each blank (slot) in the fix being assembled, the index of the chosen option, or `None` if it is
    /// still empty.
    pub(super) choice: Vec<Option<usize>>,
    /// The source code of the player's own fix.
    pub(super) own: Option<String>,
    /// Whether the current fix was restored from a URL. If so, the player earns no credit for the result.
    pub(super) is_resumed: bool,
    /// Whether the first round's win is somebody else's, which the player has not repeated.
    pub(super) is_win_shared: bool,
    pub(super) has_broken_patch: bool,
    pub(super) is_fixed: bool,
}

impl Game {
    /// Returns the puzzle's rounds, for display. If the lesson step selects one with its `round` key, only
    /// that round is returned. A puzzle that merely lists fixes has no rounds.
    pub fn rounds(&self) -> Vec<Round> {
        match &self.spec {
            Some(spec) if spec.round.is_some() => vec![Round::of_step(spec)],
            Some(spec) if spec.patch().is_some() => vec![Round::Break, Round::Patch, Round::Fix],
            Some(spec) if spec.has_slots() => vec![Round::Break, Round::Fix],
            _ => Vec::new(),
        }
    }

    /// Returns the current round.
    pub fn round(&self) -> Round {
        match self.fix() {
            None if self.defence.is_none() => Round::Break,
            fix @ Some(_) if fix == self.spec.as_ref().and_then(|spec| spec.patch()) => Round::Patch,
            _ => Round::Fix,
        }
    }

    /// Marks the resumed game as somebody else's, so that the caption does not credit the player with its win.
    pub fn set_shared(&mut self) {
        self.duel.is_win_shared = true;
    }

    /// Returns whether the player has won round 2 in this game. A win restored from a URL does not count.
    pub fn has_broken_patch(&self) -> bool {
        self.duel.has_broken_patch
    }

    /// Returns whether the player has found a fix that holds. A fix restored from a URL does not count.
    pub fn is_fixed(&self) -> bool {
        self.duel.is_fixed
    }

    pub(super) fn open_round(&mut self, round: Round) {
        let Some((spec, won)) = self.spec.clone().zip(self.won().cloned()) else { return };
        match round {
            Round::Break => {
                (self.fix, self.defence, self.played) = (None, None, Played::of(&won));
                self.searches.stop_fix();
                self.enter(Phase::Playing, Vec::new());
            }
            Round::Patch => spec.patch().into_iter().for_each(|patch| self.try_fix(patch)),
            Round::Fix if self.rounds().is_empty() => self.open_round(Round::Break),
            Round::Fix => self.draft(false),
        }
    }

    /// Records whether the player has broken the patch or found a fix that holds.
    pub(super) fn record_round_wins(&mut self) {
        let is_own = !self.duel.is_resumed;
        if self.round() == Round::Patch && self.board().failed_assertion().is_some() {
            self.duel.has_broken_patch |= is_own;
            if self.phase == Phase::Playing {
                self.duel.patch_win = Some(self.board().clone());
            }
        }
        let holds = matches!(self.fix().and_then(|fix| self.fix_status(fix)), Some(FixStatus::Holds(_)));
        self.duel.is_fixed |= is_own && (holds || self.is_defended());
    }

    /// Returns whether the bug can be named without spoiling the puzzle.
    pub fn is_bug_known(&self) -> bool {
        let fixes = self.spec.as_ref().map_or(0, |spec| spec.fixes.len());
        let is_judged = || self.rounds().is_empty() && (0..fixes).any(|fix| self.fix_status(fix).is_some());
        let has_next_round = self.spec.as_ref().is_some_and(|spec| spec.has_next_round);
        self.next() == Some(Next::Onward) && !has_next_round || is_judged()
    }

    /// Returns the action of the primary button, or `None` while it is the player's turn to move.
    pub fn next(&self) -> Option<Next> {
        let Some(spec) = &self.spec else { return self.reached_goal().map(|_| Next::PlayOn) };
        let round = self.round();
        if let Some(defence) = &self.defence {
            return Some(self.next_in(defence));
        }
        let ends = |fix| matches!(self.fix_status(fix), Some(FixStatus::Holds(_) | FixStatus::Unproven(_)));
        let is_cured = spec.fixes.iter().all(|fix| fix.is_hidden) || (0..spec.fixes.len()).any(ends);
        let (rounds, is_over) = (self.rounds(), self.board().failed_assertion().is_some());
        Some(match (self.phase, self.fix().map(|fix| self.fix_status(fix))) {
            (Phase::Healthy, _) if self.is_running() => Next::Skip,
            (Phase::Healthy, _) => Next::Begin,
            (Phase::Replay | Phase::Continuation, Some(None)) => Next::Wait,
            (Phase::Replay, Some(Some(FixStatus::Open | FixStatus::OtherOrder))) if !is_over => {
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
