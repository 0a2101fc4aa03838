//! Free play, which steps through a scene or program without a puzzle, at `#step/free/RUN[/BUDGET][/MOVES]`.
//!
//! `RUN` is a scene ID or a link without its `#`. `BUDGET` has the form `lose-1,copy-0,restart-0,ring-3`.

pub mod goals;

use lightcone_course::board::{Board, Budget, MAX_MOVES, Move, MoveKind};
use lightcone_course::scenes::{self, Finding, RunSpec, Verdict, sandbox};
use lightcone_engine::base::{MessageId, Sort};
use lightcone_engine::sim::{EventKind, Outcome, Position, Settings, Trace};
use lightcone_words::{say, translate};

use super::{Address, Caption, Game, Mood};
use crate::FORMAT;
use crate::logic::address::link::{Link, NO_HASH};
use crate::state::view;

/// The puzzle ID that denotes free play in an [`Address`].
pub const ID: &str = "free";

/// Maximum number of nodes in a scene for free play. Sandbox programs are subject only to the sandbox's
/// limit.
const MAX_NODES: usize = 5;

/// The default move budget, used when the URL specifies none.
const DEFAULT_BUDGET: Budget =
    Budget { deliveries: None, rings: None, losses: 20, copies: 20, restarts: 20, restartable: 0 };

/// Returns an error message if a run with `nodes` nodes cannot be opened in free play.
pub fn refusal(run: &RunSpec, nodes: usize) -> Option<String> {
    if run.drawing().is_some() {
        return Some(say!("free.no-drawing").to_owned());
    }
    (run.program().is_none() && nodes > MAX_NODES).then(|| say!("free.too-large", most = MAX_NODES, nodes))
}

/// Returns the free-play address of the start of `run`, including its seed and settings.
pub fn address(run: &RunSpec) -> Address {
    let mut spec = run.clone();
    spec.tape = run.tape.treason();
    let is_own = spec.seed == spec.scene.seed
        && *spec.settings() == Settings::default()
        && spec.program().is_none_or(|text| text == sandbox::DEFAULT);
    let game = if is_own {
        spec.scene.id.to_owned()
    } else {
        let view = view::view_of(spec.scene);
        let link =
            Link { spec, position: Position::default(), view, format: FORMAT, hash: NO_HASH.to_owned() };
        link.write().trim_start_matches('#').to_owned()
    };
    Address { puzzle: ID.to_owned(), game }
}

/// Returns an address that opens `run` in free play, with the moves that reproduce `trace` already made. The
/// moves are omitted if `trace` cannot be reproduced or ended without a failure.
pub fn address_after(run: &RunSpec, trace: &Trace) -> Address {
    let mut start = address(run);
    let board = repeated(run, trace).filter(|board| !board.is_quiet() || board.failed_assertion().is_some());
    if let Some(moves) = board.map(|board| board.moves()).filter(|moves| !moves.is_empty()) {
        start.game = [start.game, Move::write(&moves)].join("/");
    }
    start
}

/// Reproduces a trace's deliveries, timers, restarts and losses as moves, advancing the scene's script
/// wherever a move depends on it.
fn repeated(run: &RunSpec, trace: &Trace) -> Option<Board> {
    let mut board = Board::new(run, DEFAULT_BUDGET);
    let is_lost = |message: &MessageId| trace.fate(*message).iter().any(|it| it.outcome == Outcome::Lost);
    let lost = trace.message_ids().filter(|message| trace.arrivals(*message).is_empty()).filter(is_lost);
    let mut losses = Vec::from_iter(lost.take(MAX_MOVES).map(|it| Move::Lose(trace.message_ref(it, 0))));
    for event in trace.events() {
        let made = match trace.kind(event) {
            EventKind::Receive => {
                let message = trace.message(event)?;
                let name = trace.message_ref(message, trace.received_copy(event));
                let arrivals = trace.arrivals(message);
                for _ in arrivals.iter().skip(1).filter(|_| arrivals[0] == event) {
                    play(&mut board, Move::Copy(trace.message_ref(message, 0)))?;
                }
                Move::Deliver(name)
            }
            EventKind::Timer => Move::Ring(trace.node(event)),
            EventKind::Restart => Move::Restart(trace.node(event)),
            _ => continue,
        };
        play(&mut board, made)?;
        losses.retain(|loss| board.play(*loss).is_err());
    }
    while board.engine().trace().messages() < trace.messages() {
        board.play(Move::Script).ok()?;
    }
    losses.retain(|loss| board.play(*loss).is_err());
    let labels = |trace: &Trace| {
        let sends = trace.message_ids().filter_map(|message| trace.sent(message));
        let mut labels = Vec::from_iter(sends.map(|sent| trace.spoken_label(sent)));
        labels.order();
        labels
    };
    (board.columns().len() <= MAX_MOVES / 2 && labels(board.engine().trace()) == labels(trace))
        .then_some(board)
}

fn play(board: &mut Board, made: Move) -> Option<()> {
    while board.play(made).is_err() {
        board.play(Move::Script).ok()?;
    }
    Some(())
}

/// A parsed free-play address.
#[derive(Clone, Debug)]
pub struct FreePlay {
    /// The run to play.
    pub run: RunSpec,
    /// The limits on the player's moves.
    pub budget: Budget,
    name: String,
    moves: String,
}

impl FreePlay {
    /// Parses the [`Address::game`] of a free-play address.
    ///
    /// # Errors
    /// Returns a message if the address is invalid or its run is not available for free play.
    pub fn read(game: &str) -> Result<Self, String> {
        let (name, moves) = game.split_once('/').unwrap_or((game, ""));
        let (first, rest) = moves.split_once('/').unwrap_or((moves, ""));
        let (budget, moves) = match first.split('-').next() {
            Some("lose" | "copy" | "restart" | "ring") => {
                let budget = Budget::read(&first.replace('-', " "), &[]).ok();
                (budget.filter(|it| it.deliveries.is_none()).ok_or(say!("free.bad-budget"))?, rest)
            }
            _ => (DEFAULT_BUDGET, moves),
        };
        let run = match scenes::find(name) {
            Some(scene) => RunSpec::of(scene),
            None if name.contains(':') => Link::parse(name).map_err(|why| why.to_string())?.spec,
            None => return Err(say!("free.no-scene", id = name)),
        };
        match refusal(&run, run.setup().nodes.len()) {
            Some(why) => Err(why),
            None => Ok(Self { run, budget, name: name.to_owned(), moves: moves.to_owned() }),
        }
    }

    /// Creates the game and plays the address's moves. Also returns an error message if a move is invalid. A
    /// sandbox program must first be approved for execution.
    pub fn game(&self) -> (Game, Option<String>) {
        let mut game = Game::bare(&Board::new(&self.run, self.budget));
        let problem = game.resume(&self.moves).err();
        (game, problem)
    }

    /// Returns the address of `game`, which must be a game of this run.
    pub fn address(&self, game: &Game) -> Address {
        self.address_of(self.budget, &game.write())
    }

    /// Returns the address of `game` under a different budget, truncated before the first move that exceeds
    /// it.
    pub fn address_within(&self, budget: Budget, game: &Game) -> Address {
        let mut board = Board::new(&self.run, budget);
        let moves = Move::read(&game.write()).unwrap_or_default();
        let allowed = Vec::from_iter(moves.into_iter().take_while(|made| board.play(*made).is_ok()));
        self.address_of(budget, &Move::write(&allowed))
    }

    fn address_of(&self, budget: Budget, moves: &str) -> Address {
        let Budget { losses, copies, restarts, rings, .. } = budget;
        let mut run = self.name.clone();
        if budget != DEFAULT_BUDGET {
            let rings = rings.map(|rings| format!(",ring-{rings}")).unwrap_or_default();
            run = format!("{run}/lose-{losses},copy-{copies},restart-{restarts}{rings}");
        }
        Address {
            puzzle: ID.to_owned(),
            game: [run.as_str(), moves].join("/").trim_end_matches('/').to_owned(),
        }
    }
}

impl Game {
    /// Returns the correctness claims that this game has violated, as (move index, claim text).
    ///
    /// If the run has a predefined goal, only that goal's claim counts. Failures of sandbox programs are not
    /// included, because `Board` reports them.
    pub(super) fn breaches(&self) -> Vec<(usize, &'static str)> {
        let (board, run) = (self.board(), self.board().run());
        let findings = if run.program().is_none() { run.findings(board.engine(), false) } else { Vec::new() };
        let breach = |finding: &Finding| {
            let Verdict::Broken(Some(event)) = finding.verdict else { return None };
            let column = board.columns().iter().position(|column| column.events.contains(&event.index()))?;
            Some((column, translate(finding.claim.says)))
        };
        let goal = goals::listed(&run);
        findings
            .iter()
            .filter(|it| goal.is_none_or(|goal| goal.claim == it.claim.id))
            .filter_map(breach)
            .collect()
    }

    /// Returns the goal and rules of this run, if it is one of the listed free-play runs.
    pub(super) fn listed(&self) -> Option<&'static goals::Listed> {
        self.spec.is_none().then(|| goals::listed(&self.board().run())).flatten()
    }

    /// Returns the free-play goal once it has been reached, until the player chooses to continue.
    pub(super) fn reached_goal(&self) -> Option<&'static goals::Listed> {
        self.listed().filter(|_| !self.plays_on && !self.breaches().is_empty())
    }

    /// Returns the free-play caption for a reached goal, a move that violates a claim, or the move limit.
    pub(super) fn of_free_play(&self) -> Option<Caption> {
        let columns = self.board().columns();
        let nth =
            self.selected.or(columns.len().checked_sub(1)).filter(|_| self.tool == MoveKind::Deliver)?;
        let breaches = self.breaches();
        if let Some(listed) = self.reached_goal().filter(|_| self.selected.is_none() && nth + 1 < MAX_MOVES) {
            let (lead, text) = (say!("free.reached").to_owned(), translate(listed.ending).to_owned());
            return Some(Caption { lead, text, mood: Mood::Won, ..Caption::default() });
        }
        let (text, mood) = match breaches.into_iter().find(|(column, _)| *column == nth) {
            Some(_) if let Some(listed) = self.listed() => (translate(listed.ending).to_owned(), Mood::Plain),
            Some((_, claim)) => (say!("free.breaks", claim), Mood::Harm),
            None if self.selected.is_none()
                && nth + 1 == MAX_MOVES
                && self.board().failed_assertion().is_none() =>
            {
                (say!("free.full", most = MAX_MOVES), Mood::Plain)
            }
            None => return None,
        };
        Some(Caption { lead: self.describe_move(&columns[nth]), text, mood, ..Caption::default() })
    }
}
