//! Free play: a scene or a program on a bare board, at `#step/free/RUN/MOVES`. `RUN` is a scene's id or a link without its `#`.

use lightcone_course::board::{Board, Budget, MAX_MOVES, Verb};
use lightcone_course::scenes::{self, Finding, RunSpec, Scene, Verdict, sandbox};
use lightcone_engine::sim::{Position, Settings};
use lightcone_words::{say, translate};

use super::{Address, Caption, Game, Mood};
use crate::FORMAT;
use crate::link::{Link, NO_HASH};

/// What stands in an [`Address`] in place of a puzzle's id.
pub const ID: &str = "free";

/// How many nodes a scene may have. A program may have all that the sandbox allows.
const MAX_NODES: usize = 5;

const BUDGET: Budget =
    Budget { deliveries: None, rings: None, losses: 20, copies: 20, restarts: 20, restartable: 0 };

/// Why a run of so many nodes is not offered, if it is not.
pub fn refusal(run: &RunSpec, nodes: usize) -> Option<String> {
    (run.program().is_none() && nodes > MAX_NODES).then(|| say!("free.too-large", most = MAX_NODES, nodes))
}

/// The scenes that are offered with their own dials, in teaching order.
pub fn scenes() -> Vec<&'static Scene> {
    let fits = |scene: &&'static Scene| {
        scene.id != sandbox::SCENE.id && scene.first_stage().nodes.len() <= MAX_NODES
    };
    scenes::loaded::scenes().filter(fits).collect()
}

/// The address of a run at its start, with its seed and settings.
pub fn address(run: &RunSpec) -> Address {
    let mut spec = run.clone();
    spec.tape = run.tape.treason();
    let is_own = spec.seed == spec.scene.seed
        && *spec.settings() == Settings::default()
        && spec.program().is_none_or(|text| text == sandbox::DEFAULT);
    let game = if is_own {
        spec.scene.id.to_owned()
    } else {
        let view = crate::model::view_of(spec.scene);
        let link =
            Link { spec, position: Position::default(), view, format: FORMAT, hash: NO_HASH.to_owned() };
        link.write().trim_start_matches('#').to_owned()
    };
    Address { puzzle: ID.to_owned(), game }
}

/// What an address of free play names.
#[derive(Clone, Debug)]
pub struct FreePlay {
    /// The run.
    pub run: RunSpec,
    name: String,
    moves: String,
}

impl FreePlay {
    /// Reads an [`Address::game`].
    ///
    /// # Errors
    /// A sentence on why it names no run that is offered.
    pub fn read(game: &str) -> Result<Self, String> {
        let (name, moves) = game.split_once('/').unwrap_or((game, ""));
        let run = match scenes::find(name) {
            Some(scene) => RunSpec::of(scene),
            None if name.contains(':') => Link::parse(name).map_err(|why| why.to_string())?.spec,
            None => return Err(say!("free.no-scene", id = name)),
        };
        match refusal(&run, run.setup().nodes.len()) {
            Some(why) => Err(why),
            None => Ok(Self { run, name: name.to_owned(), moves: moves.to_owned() }),
        }
    }

    /// The game after the address's moves, and a sentence if some do not fit. A program has to be admitted first.
    pub fn game(&self) -> (Game, Option<String>) {
        let mut game = Game::bare(&Board::new(&self.run, BUDGET));
        let problem = game.resume(&self.moves).err();
        (game, problem)
    }

    /// The address of a game of this run.
    pub fn address(&self, game: &Game) -> Address {
        let game = [self.name.as_str(), &game.write()].join("/").trim_end_matches('/').to_owned();
        Address { puzzle: ID.to_owned(), game }
    }
}

impl Game {
    /// The claims of a scene that this game has broken, each with its column. A program's failure is its harm.
    pub(super) fn breaches(&self) -> Vec<(usize, &'static str)> {
        let (board, run) = (self.board(), self.board().run());
        let findings = if run.program().is_none() { run.findings(board.engine(), false) } else { Vec::new() };
        let breach = |finding: &Finding| {
            let Verdict::Broken(Some(event)) = finding.verdict else { return None };
            let column = board.columns().iter().position(|column| column.events.contains(&event.index()))?;
            Some((column, translate(finding.claim.says)))
        };
        findings.iter().filter_map(breach).collect()
    }

    /// The caption of a move that breaks a claim, or of the last move that a game may have.
    pub(super) fn of_free_play(&self) -> Option<Caption> {
        let columns = self.board().columns();
        let nth = self.selected.or(columns.len().checked_sub(1)).filter(|_| self.tool == Verb::Deliver)?;
        let (text, mood) = match self.breaches().into_iter().find(|(column, _)| *column == nth) {
            Some((_, claim)) => (say!("free.breaks", claim), Mood::Harm),
            None if self.selected.is_none() && nth + 1 == MAX_MOVES && self.board().harm().is_none() => {
                (say!("free.full", most = MAX_MOVES), Mood::Plain)
            }
            None => return None,
        };
        Some(Caption { lead: self.told(&columns[nth]), text, mood, ..Caption::default() })
    }
}
