//! A game on a [`Board`]: the fault-free demonstration, the player's moves, hints, the failure, and the later
//! rounds about fixes.
//!
//! A game does not need a puzzle. A bare board still has moves, timestamps and causal cones, and hints if the
//! solver supports its program. The page calls [`Game::update`] for input, and [`Game::tick`] and
//! [`Game::search`] while they have work to do.

mod address;
pub mod assigned;
mod bands;
mod caption;
mod continuation;
mod defence;
mod duel;
mod ending;
mod fix_status;
pub mod free;
mod hints;
pub mod ladder;
pub mod marks;
mod msg;
mod offered_fix;
mod pages;
mod picture;
mod played;
mod rules;
mod searches;
mod step;
mod withheld;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use lightcone_course::board::{Board, Move, MoveKind};
use lightcone_course::explore::solver::Solver;
use lightcone_course::lesson::puzzle::{PuzzleSpec, Version};
use lightcone_course::puzzle::healthy;
pub use lightcone_diagram::board::Stamps;
use lightcone_words::say;

pub use self::address::Address;
pub use self::caption::{Caption, Mood};
use self::continuation::Continued;
use self::defence::Defence;
use self::duel::Duel;
pub use self::duel::{Next, Round};
pub use self::fix_status::{FixStatus, Proof};
use self::hints::Hints;
pub use self::ladder::{Group, Puzzle};
pub use self::msg::GameMsg;
pub use self::picture::{GameView, Spot, Target};
use self::played::Played;
pub use self::rules::HighlightReason;
use self::searches::Searches;

/// Maximum number of messages that [`GameMsg::DeliverRest`] delivers, since a program may send forever.
const MAX_REST: usize = 40;

/// A game in which the player steps through a run move by move, usually to make its program fail.
pub struct Game {
    spec: Option<Arc<PuzzleSpec>>,
    played: Played,
    phase: Phase,
    /// The queue of moves to play automatically.
    script: VecDeque<Move>,
    /// The index of the fix being played, and the player's earlier win against the original program.
    fix: Option<(usize, Board)>,
    /// Whether every move of the winning game could be replayed in order on the fixed program.
    order_fits: bool,
    /// The index of the last move in the replay of the player's win against a fixed program. `None` unless
    /// all the winning moves could be replayed.
    order_end: Option<usize>,
    searches: Searches,
    /// The point at which [`Phase::Continuation`] began, while in that phase.
    continued: Option<Continued>,
    hints: Hints,
    duel: Duel,
    defence: Option<Defence>,
    tool: MoveKind,
    selected: Option<usize>,
    stamps: Stamps,
    /// The current page number of each inbox that is too long to show at once, keyed by node index.
    pages: BTreeMap<usize, usize>,
    /// Whether the last move has just been made.
    is_fresh: bool,
    /// Whether reduced motion is enabled.
    reduces_motion: bool,
    /// Whether free play continues after its goal has been reached.
    plays_on: bool,
}

/// The phase of a game, which determines who makes the moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The fault-free demonstration run is playing or has ended.
    Healthy,
    /// The player makes the moves.
    Playing,
    /// The player's winning moves are being replayed against a fixed program, or that replay has ended. Round
    /// 3, in which the player proposes a fix, always uses this phase.
    Replay,
    /// The game plays itself beyond the move budget to show an eventual failure. No faults are injected, and
    /// the failure does not count as a win.
    Continuation,
}

impl Game {
    /// Creates a game without rules or a goal, starting from the current position of `board`.
    pub fn bare(board: &Board) -> Self {
        Self::with_fixes(board, 0)
    }

    fn with_fixes(board: &Board, fixes: usize) -> Self {
        Self {
            spec: None,
            played: Played::of(board),
            phase: Phase::Playing,
            script: VecDeque::new(),
            fix: None,
            order_fits: true,
            order_end: None,
            searches: Searches::new(board, fixes),
            continued: None,
            hints: Hints::default(),
            duel: Duel::default(),
            defence: None,
            tool: MoveKind::Deliver,
            selected: None,
            stamps: Stamps::Hidden,
            pages: BTreeMap::new(),
            is_fresh: false,
            reduces_motion: false,
            plays_on: false,
        }
    }

    /// Creates a game at the start of a puzzle. Send [`GameMsg::Watch`] to play its fault-free run.
    pub fn new(spec: &Arc<PuzzleSpec>) -> Self {
        let mut game = Self::with_fixes(&spec.board(None), spec.fixes.len());
        game.duel.choice.resize(spec.slots.slots.len(), None);
        Self { spec: Some(Arc::clone(spec)), ..game }
    }

    /// Enables or disables reduced motion, which makes automatic runs jump to their end.
    pub fn set_calm(&mut self, reduces_motion: bool) {
        self.reduces_motion = reduces_motion;
    }

    /// Handles a player's action. If it makes the original program fail, returns all the moves of the winning
    /// game.
    pub fn update(&mut self, msg: GameMsg) -> Option<Vec<Move>> {
        self.is_fresh = false;
        self.duel.is_resumed &=
            !matches!(msg, GameMsg::Play(_) | GameMsg::Cure(_) | GameMsg::Round(_) | GameMsg::Try);
        match msg {
            GameMsg::Play(made) if self.phase == Phase::Playing && self.play(made) => {
                self.note_harm();
                let is_won = self.fix.is_none() && self.board().failed_assertion().is_some();
                self.duel.is_win_shared &= !is_won;
                self.continue_fix();
                self.record_round_wins();
                return is_won.then(|| self.board().moves());
            }
            GameMsg::Undo if self.can_undo() => {
                self.undo_continuation();
                self.played.undo();
                self.enter(Phase::Playing, Vec::new());
            }
            GameMsg::Rewind(moves) if self.can_undo() => {
                let kept = Vec::from_iter(self.own_moves().into_iter().take(moves));
                self.played = Played::of(&self.board().after(&kept).ok()?);
                self.enter(Phase::Playing, Vec::new());
            }
            GameMsg::Start if !self.is_defending() => self.start(),
            GameMsg::Watch if self.has_healthy_run() => {
                self.start();
                self.enter(Phase::Healthy, healthy(self.board()).moves());
            }
            GameMsg::Hint if self.can_hint() => self.give_hint(),
            GameMsg::Tool(tool) => {
                self.tool = if tool == self.tool || !self.can_use(tool) { MoveKind::Deliver } else { tool };
            }
            GameMsg::Select(column) if column < self.board().columns().len() => {
                self.selected = (self.selected != Some(column)).then_some(column);
            }
            GameMsg::Page(lane, page) => {
                self.pages.insert(lane, page);
                self.searches.forget_position_verdict();
            }
            GameMsg::Stamps(stamps) => self.stamps = stamps,
            GameMsg::Cure(fix) => self.try_fix(fix),
            GameMsg::Round(round) => self.open_round(round),
            GameMsg::Fill(slot, option) => self.fill(slot, option),
            GameMsg::Write => self.draft(true),
            GameMsg::Try if self.is_defending() => self.try_defence(),
            GameMsg::Stop if self.is_refereeing() => self.draft(self.is_writing()),
            GameMsg::GoOn if self.spec.is_none() => self.plays_on = true,
            GameMsg::GoOn => self.advance(),
            GameMsg::Finish => self.finish(),
            GameMsg::DeliverRest if self.phase == Phase::Playing && self.spec.is_none() => {
                self.deliver_rest();
            }
            _ => {}
        }
        None
    }

    /// Plays the next move of an automatic run.
    pub fn tick(&mut self) {
        if let Some(next) = self.script.pop_front() {
            self.play(next);
            self.end_continuation();
            self.end_attack();
            self.note_harm();
            self.continue_fix();
            self.record_round_wins();
        }
    }

    fn finish(&mut self) {
        while self.is_running() {
            self.tick();
        }
        self.is_fresh = false;
    }

    fn deliver_rest(&mut self) {
        for _ in 0..MAX_REST {
            let Some(&oldest @ Move::Deliver(_)) = self.board().legal_moves().first() else { break };
            self.play(oldest);
            if self.reached_goal().is_some() {
                break;
            }
        }
    }

    /// Advances the pending search by up to `states` states. Returns whether there is a new result to show.
    pub fn search(&mut self, states: usize) -> bool {
        if self.searches.is_searching_position() {
            return self.advance_hint(states);
        } else if self.is_refereeing() {
            if !self.advance_defence(states) {
                return false;
            }
        } else if self.searches.fix_verifier().is_some() {
            if !self.searches.advance_fix(states) {
                return false;
            }
        } else if self.seeks_dead_end() {
            return self.searches.advance_dead_end(self.played.board(), self.fix(), states)
                && !self.seeks_dead_end();
        }
        self.record_round_wins();
        true
    }

    fn play(&mut self, made: Move) -> bool {
        self.is_fresh = self.played.play(made).is_ok();
        if self.is_fresh {
            self.forget_position();
        }
        self.is_fresh
    }

    fn forget_position(&mut self) {
        self.searches.forget_position();
        (self.selected, self.tool) = (None, MoveKind::Deliver);
        (self.hints.is_idea_shown, self.hints.is_move_asked) = (false, false);
        let goes_on =
            |offer: &Move| matches!(offer.kind(), MoveKind::Deliver | MoveKind::Ring | MoveKind::Script);
        if self.spec.is_some() && self.can_hint() && !self.board().legal_moves().iter().any(goes_on) {
            self.search_position(false);
        }
    }

    fn start(&mut self) {
        self.played.rewind();
        self.hints.is_helped &= self.fix.is_some();
        self.hints.ideas_given.retain(Option::is_some);
        self.enter(Phase::Playing, Vec::new());
    }

    fn enter(&mut self, phase: Phase, script: Vec<Move>) {
        (self.phase, self.script) = (phase, script.into());
        self.searches.forget_dead_end();
        self.plays_on = self.plays_on && !self.breaches().is_empty();
        self.continued.take_if(|_| phase != Phase::Continuation);
        self.forget_position();
        while self.reduces_motion && self.is_running() {
            self.tick();
        }
        self.is_fresh = false;
    }

    fn solver(&self) -> Option<&Solver> {
        self.searches.solver(self.fix())
    }

    /// Returns the board in its displayed position.
    pub fn board(&self) -> &Board {
        self.played.board()
    }

    /// Returns the puzzle being played, or `None` in free play.
    pub fn spec(&self) -> Option<&Arc<PuzzleSpec>> {
        self.spec.as_ref()
    }

    /// Returns the version of the program being played, original or fixed, with its rule texts and display
    /// settings.
    pub fn version(&self) -> Option<&Version> {
        let of_defence = self.defence.as_ref().map(|defence| &defence.version);
        of_defence.or(self.spec.as_ref().map(|spec| spec.version(self.fix())))
    }

    /// Returns the current phase of the game.
    pub fn phase(&self) -> Phase {
        self.phase
    }

    /// Returns the index of the fix whose program is on the board, if any.
    pub fn fix(&self) -> Option<usize> {
        self.fix.as_ref().map(|(fix, _)| *fix)
    }

    /// Returns the game in which the player made the original program fail. Available while that game is
    /// displayed, and in the later rounds about fixes.
    pub fn won(&self) -> Option<&Board> {
        let own =
            (self.phase == Phase::Playing && self.board().failed_assertion().is_some()).then(|| self.board());
        self.fix.as_ref().map(|(_, won)| won).or(self.defence.as_ref().map(|defence| &defence.won)).or(own)
    }

    /// Returns whether [`Self::tick`] has a move to play.
    pub fn is_running(&self) -> bool {
        !self.script.is_empty()
    }

    /// Returns whether [`Self::search`] has work to do.
    pub fn is_searching(&self) -> bool {
        self.searches.is_searching_position()
            || self.searches.fix_verifier().is_some()
            || self.is_refereeing()
            || self.seeks_dead_end()
    }

    /// Returns whether there is a move to undo.
    pub fn can_undo(&self) -> bool {
        self.phase != Phase::Healthy
            && !self.is_defending()
            && !self.is_running()
            && !self.board().columns().is_empty()
    }

    /// Returns whether [`GameMsg::Watch`] has a fault-free run to play.
    pub fn has_healthy_run(&self) -> bool {
        self.round() == Round::Break && self.spec.as_ref().is_some_and(|spec| !spec.healthy.is_empty())
    }

    /// Returns the kind of move that the next tap makes.
    pub fn tool(&self) -> MoveKind {
        self.tool
    }

    /// Returns whether the player can currently make a move of this kind.
    pub fn can_use(&self, kind: MoveKind) -> bool {
        self.phase == Phase::Playing && self.board().legal_moves().iter().any(|offer| offer.kind() == kind)
    }

    /// Returns the remaining count of each kind of move that is allowed but limited. Timer moves are listed
    /// only while a timer is set.
    pub fn budgets(&self) -> Vec<(MoveKind, u8)> {
        let (all, left) = (self.board().budget(), self.board().remaining_budget());
        let has_timer = self.played.now().seats.iter().any(|seat| seat.taken_by.kind() == MoveKind::Ring);
        let verbs = [MoveKind::Lose, MoveKind::Copy, MoveKind::Restart, MoveKind::Ring, MoveKind::Deliver]
            .into_iter();
        verbs
            .filter(|verb| all.count(*verb) != Some(0) && (*verb != MoveKind::Ring || has_timer))
            .filter_map(|verb| Some((verb, left.count(verb)?)))
            .collect()
    }

    /// Returns which timestamps are shown.
    pub fn stamps(&self) -> Stamps {
        self.stamps
    }

    /// Returns the fewest moves needed to win, while the player is attacking the original program.
    pub fn par(&self) -> Option<usize> {
        self.spec.as_ref()?.par.filter(|_| self.fix.is_none() && self.phase == Phase::Playing)
    }

    /// Returns the player's goal for the current fix, as HTML. Returns `None` if there is none, or if showing
    /// it now would spoil the puzzle.
    pub fn goal(&self) -> Option<&str> {
        if self.is_defending() {
            return Some(say!("duel.defend"));
        }
        let goal = &self.spec.as_ref()?.fixes[self.fix()?].goal;
        (!goal.is_empty() && (self.phase == Phase::Playing || self.round() == Round::Patch)).then_some(goal)
    }

    /// Returns whether a hint was used in this game against the original program.
    pub fn is_helped(&self) -> bool {
        self.hints.is_helped
    }

    /// Marks a resumed game as having used a hint.
    pub fn set_helped(&mut self) {
        self.hints.is_helped = true;
    }

    /// Returns whether the current game was won in the fewest possible moves and without a hint.
    pub fn has_star(&self) -> bool {
        !self.hints.is_helped
            && self.won().zip(self.par()).is_some_and(|(won, par)| won.columns().len() <= par)
    }
}
