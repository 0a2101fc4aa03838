//! One game on a [`Board`]: the healthy run, the player's moves, hints, the harm, and the rounds with their cures.
//!
//! It needs no puzzle: a bare board has moves, stamps and cones, and hints where the search accepts its program. The page
//! drives it by [`Game::update`], and by [`Game::tick`] and [`Game::search`] while those have work.

mod address;
mod bands;
mod caption;
mod continuation;
mod cure_status;
mod defence;
mod duel;
mod ending;
pub mod free;
mod hints;
pub mod ladder;
mod listed_cure;
pub mod marks;
mod msg;
mod pages;
mod picture;
mod played;
mod rules;
mod searches;
mod step;
mod withheld;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use lightcone_course::board::{Board, Move, Verb};
use lightcone_course::explore::solver::Solver;
use lightcone_course::lesson::puzzle::{PuzzleSpec, Version};
use lightcone_course::puzzle::healthy;
pub use lightcone_diagram::board::Stamps;
use lightcone_words::say;

pub use self::address::Address;
pub use self::caption::{Caption, Mood};
use self::continuation::Continued;
pub use self::cure_status::{CureStatus, Proof};
use self::defence::Defence;
use self::duel::Duel;
pub use self::duel::{Next, Round};
use self::hints::Hints;
pub use self::ladder::{Group, Puzzle};
pub use self::msg::GameMsg;
pub use self::picture::{Shown, Spot, Target};
use self::played::Played;
pub use self::rules::Light;
use self::searches::Searches;

/// How many messages [`GameMsg::DeliverRest`] delivers at most, since they may never end.
const MAX_REST: usize = 40;

/// A game.
pub struct Game {
    spec: Option<Arc<PuzzleSpec>>,
    played: Played,
    phase: Phase,
    /// The moves that are still to play by themselves.
    script: VecDeque<Move>,
    /// The cure whose program is on the board, and the game that broke the given one.
    cure: Option<(usize, Board)>,
    /// Whether each move of that game could be made on the cure, in its turn.
    order_fits: bool,
    /// If so, the column of its last move.
    order_end: Option<usize>,
    searches: Searches,
    /// In [`Phase::Continuation`], where that began.
    continued: Option<Continued>,
    hints: Hints,
    duel: Duel,
    defence: Option<Defence>,
    tool: Verb,
    selected: Option<usize>,
    stamps: Stamps,
    /// The page of each full inbox, by lane.
    pages: BTreeMap<usize, usize>,
    /// Whether the last move has just been made.
    is_fresh: bool,
    /// Whether motion is reduced.
    is_calm: bool,
    /// Whether free play goes on beyond its goal.
    plays_on: bool,
}

/// Who makes the moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The healthy run plays, or has ended.
    Healthy,
    /// The player does.
    Playing,
    /// The winning order plays on a cure, or has ended. Round 3 has no other phase.
    Replay,
    /// The run goes on without faults and beyond the budget, to a failure. That is no win.
    Continuation,
}

impl Game {
    /// A game without rules or a goal, from a board's present position.
    pub fn bare(board: &Board) -> Self {
        Self::with_cures(board, 0)
    }

    fn with_cures(board: &Board, cures: usize) -> Self {
        Self {
            spec: None,
            played: Played::of(board),
            phase: Phase::Playing,
            script: VecDeque::new(),
            cure: None,
            order_fits: true,
            order_end: None,
            searches: Searches::new(board, cures),
            continued: None,
            hints: Hints::default(),
            duel: Duel::default(),
            defence: None,
            tool: Verb::Deliver,
            selected: None,
            stamps: Stamps::Hidden,
            pages: BTreeMap::new(),
            is_fresh: false,
            is_calm: false,
            plays_on: false,
        }
    }

    /// A puzzle at its start. [`GameMsg::Watch`] opens it with its healthy run.
    pub fn new(spec: &Arc<PuzzleSpec>) -> Self {
        let mut game = Self::with_cures(&spec.board(None), spec.cures.len());
        game.duel.choice.resize(spec.slots.slots.len(), None);
        Self { spec: Some(Arc::clone(spec)), ..game }
    }

    /// Has the runs that play by themselves show their end at once, for reduced motion.
    pub fn set_calm(&mut self, is_calm: bool) {
        self.is_calm = is_calm;
    }

    /// Applies a message. Returns the moves if it has broken the given program.
    pub fn update(&mut self, msg: GameMsg) -> Option<Vec<Move>> {
        self.is_fresh = false;
        self.duel.is_resumed &=
            !matches!(msg, GameMsg::Play(_) | GameMsg::Cure(_) | GameMsg::Round(_) | GameMsg::Try);
        match msg {
            GameMsg::Play(made) if self.phase == Phase::Playing && self.play(made) => {
                self.note_harm();
                let is_won = self.cure.is_none() && self.board().harm().is_some();
                self.continue_cure();
                self.note_marks();
                return is_won.then(|| self.board().moves());
            }
            GameMsg::Undo if self.can_undo() => {
                self.take_back_continuation();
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
                self.tool = if tool == self.tool || !self.can_use(tool) { Verb::Deliver } else { tool };
            }
            GameMsg::Select(column) if column < self.board().columns().len() => {
                self.selected = (self.selected != Some(column)).then_some(column);
            }
            GameMsg::Page(lane, page) => {
                self.pages.insert(lane, page);
                self.searches.forget_position_verdict();
            }
            GameMsg::Stamps(stamps) => self.stamps = stamps,
            GameMsg::Cure(cure) => self.try_cure(cure),
            GameMsg::Round(round) => self.open_round(round),
            GameMsg::Fill(slot, option) => self.fill(slot, option),
            GameMsg::Write => self.draft(true),
            GameMsg::Try if self.is_defending() => self.try_defence(),
            GameMsg::Stop if self.is_refereeing() => self.draft(self.is_writing()),
            GameMsg::GoOn if self.spec.is_none() => self.plays_on = true,
            GameMsg::GoOn => self.go_on(),
            GameMsg::Finish => self.finish(),
            GameMsg::DeliverRest if self.phase == Phase::Playing && self.spec.is_none() => {
                self.deliver_rest();
            }
            _ => {}
        }
        None
    }

    /// Makes the next move of a run that plays by itself.
    pub fn tick(&mut self) {
        if let Some(next) = self.script.pop_front() {
            self.play(next);
            self.end_continuation();
            self.end_attack();
            self.note_harm();
            self.continue_cure();
            self.note_marks();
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
            let Some(&oldest @ Move::Deliver(_)) = self.board().offers().first() else { break };
            self.play(oldest);
            if self.reached_goal().is_some() {
                break;
            }
        }
    }

    /// Advances a search by so many states. Returns whether it has a new result to show.
    pub fn search(&mut self, states: usize) -> bool {
        if self.searches.is_searching_position() {
            return self.advance_hint(states);
        } else if self.is_refereeing() {
            if !self.advance_defence(states) {
                return false;
            }
        } else if self.searches.cure_referee().is_some() {
            if !self.searches.advance_cure(states) {
                return false;
            }
        } else if self.seeks_dead_end() {
            return self.searches.advance_dead_end(self.played.board(), self.cure(), states)
                && !self.seeks_dead_end();
        }
        self.note_marks();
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
        (self.selected, self.tool) = (None, Verb::Deliver);
        (self.hints.is_idea_shown, self.hints.is_move_asked) = (false, false);
        let goes_on = |offer: &Move| matches!(offer.verb(), Verb::Deliver | Verb::Ring | Verb::Script);
        if self.spec.is_some() && self.can_hint() && !self.board().offers().iter().any(goes_on) {
            self.search_position(false);
        }
    }

    fn start(&mut self) {
        self.played.rewind();
        self.hints.is_helped &= self.cure.is_some();
        self.hints.ideas_given.retain(Option::is_some);
        self.enter(Phase::Playing, Vec::new());
    }

    fn enter(&mut self, phase: Phase, script: Vec<Move>) {
        (self.phase, self.script) = (phase, script.into());
        self.searches.forget_dead_end();
        self.plays_on = self.plays_on && !self.breaches().is_empty();
        self.continued.take_if(|_| phase != Phase::Continuation);
        self.forget_position();
        while self.is_calm && self.is_running() {
            self.tick();
        }
        self.is_fresh = false;
    }

    fn solver(&self) -> Option<&Solver> {
        self.searches.solver(self.cure())
    }

    /// The board as it is shown.
    pub fn board(&self) -> &Board {
        self.played.board()
    }

    /// The puzzle, unless the board is bare.
    pub fn spec(&self) -> Option<&Arc<PuzzleSpec>> {
        self.spec.as_ref()
    }

    /// The rules and cards of the program on the board.
    pub fn version(&self) -> Option<&Version> {
        let of_defence = self.defence.as_ref().map(|defence| &defence.version);
        of_defence.or(self.spec.as_ref().map(|spec| spec.version(self.cure())))
    }

    /// Who makes the moves.
    pub fn phase(&self) -> Phase {
        self.phase
    }

    /// The cure whose program is on the board.
    pub fn cure(&self) -> Option<usize> {
        self.cure.as_ref().map(|(cure, _)| *cure)
    }

    /// The game that has broken the given program, while it or a cure is on the board.
    pub fn won(&self) -> Option<&Board> {
        let own = (self.phase == Phase::Playing && self.board().harm().is_some()).then(|| self.board());
        self.cure.as_ref().map(|(_, won)| won).or(self.defence.as_ref().map(|defence| &defence.won)).or(own)
    }

    /// Whether [`Self::tick`] has a move to make.
    pub fn is_running(&self) -> bool {
        !self.script.is_empty()
    }

    /// Whether [`Self::search`] has work.
    pub fn is_searching(&self) -> bool {
        self.searches.is_searching_position()
            || self.searches.cure_referee().is_some()
            || self.is_refereeing()
            || self.seeks_dead_end()
    }

    /// Whether there is a move to take back.
    pub fn can_undo(&self) -> bool {
        self.phase != Phase::Healthy
            && !self.is_defending()
            && !self.is_running()
            && !self.board().columns().is_empty()
    }

    /// Whether [`GameMsg::Watch`] has a run to play.
    pub fn has_healthy_run(&self) -> bool {
        self.round() == Round::Break && self.spec.as_ref().is_some_and(|spec| !spec.healthy.is_empty())
    }

    /// What the next tap does.
    pub fn tool(&self) -> Verb {
        self.tool
    }

    /// Whether a move of this kind is offered to the player.
    pub fn can_use(&self, verb: Verb) -> bool {
        self.phase == Phase::Playing && self.board().offers().iter().any(|offer| offer.verb() == verb)
    }

    /// The kinds of moves that are limited and allowed, each with how many are left. Rings count only while a timer is set.
    pub fn budgets(&self) -> Vec<(Verb, u8)> {
        let (all, left) = (self.board().budget(), self.board().left());
        let has_timer = self.played.now().seats.iter().any(|seat| seat.taken_by.verb() == Verb::Ring);
        let verbs = [Verb::Lose, Verb::Copy, Verb::Restart, Verb::Ring, Verb::Deliver].into_iter();
        verbs
            .filter(|verb| all.count(*verb) != Some(0) && (*verb != Verb::Ring || has_timer))
            .filter_map(|verb| Some((verb, left.count(verb)?)))
            .collect()
    }

    /// The stamps that are shown.
    pub fn stamps(&self) -> Stamps {
        self.stamps
    }

    /// The par, while the player has the given program.
    pub fn par(&self) -> Option<usize> {
        self.spec.as_ref()?.par.filter(|_| self.cure.is_none() && self.phase == Phase::Playing)
    }

    /// The goal of the cure on the board, as HTML, if it has its own and that gives nothing away.
    pub fn goal(&self) -> Option<&str> {
        if self.is_defending() {
            return Some(say!("duel.defend"));
        }
        let goal = &self.spec.as_ref()?.cures[self.cure()?].goal;
        (!goal.is_empty() && (self.phase == Phase::Playing || self.round() == Round::Patch)).then_some(goal)
    }

    /// Whether this game of the given program has had a hint.
    pub fn is_helped(&self) -> bool {
        self.hints.is_helped
    }

    /// Counts a resumed game as one that has had a hint.
    pub fn set_helped(&mut self) {
        self.hints.is_helped = true;
    }

    /// Whether the game on the board is won at par, without a hint.
    pub fn has_star(&self) -> bool {
        !self.hints.is_helped
            && self.won().zip(self.par()).is_some_and(|(won, par)| won.columns().len() <= par)
    }
}
