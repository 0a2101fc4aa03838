//! Implements `search --orders`, which tries every ordering of a program's messages and timers, using the
//! same moves as a puzzle.

use lightcone_app::matrix::thousands;
use lightcone_course::board::{Board, Budget, Column, MoveKind};
use lightcone_course::explore::every_order::DRAWN;
use lightcone_course::explore::searcher::{Searched, Searcher};
use lightcone_course::explore::solver::{MAX_STATES, Solver, Solving, Verdict};
use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::sandbox::Coverage;
use lightcone_words::controls::printable;

use super::Found;
use crate::CliError;

/// The result message for a program without assertions.
pub(super) const NO_ASSERTION: &str =
    "Undecided, because the program has no assertion; try stating in `always` or `at_end` what must hold.";

pub(super) struct AllOrders {
    start: Board,
    solver: Solver,
    solving: Solving,
    coverage: Coverage,
    /// The verdict's text and the failing run, if there is one. `None` until the search has ended.
    result: Option<(String, Option<Board>)>,
    /// Whether the search finished without a failure, but only within a limit that it added.
    pub(super) is_limited: bool,
}

impl AllOrders {
    /// Starts an exhaustive search of `spec`, within the limits given to `--moves`.
    pub(super) fn new(spec: &RunSpec, moves: &str) -> Result<Self, CliError> {
        let budget = Budget::read(moves, spec.start().trace().names());
        let start = Board::new(spec, budget.map_err(|why| CliError::Refused(format!("--moves: {why}")))?);
        let mut coverage = Coverage::default();
        let solver = coverage.record(|| Solver::new(&start));
        let solver = solver.map_err(|why| CliError::Refused(format!("--orders: {why}")))?;
        let solving = coverage.record(|| solver.search(&start));
        Ok(Self { solving, coverage, start, solver, result: None, is_limited: false })
    }

    /// Returns the verdict's text, or `None` if the search has not ended.
    pub(super) fn sentence(&self) -> Option<String> {
        self.result.as_ref().map(|(sentence, _)| sentence.clone())
    }

    /// Fills in the move number of each step of the counterexample `found`. If the run ends in an endless
    /// cycle, also records the cycle's length.
    pub(super) fn number_moves(&self, found: &mut Found) {
        let Some((_, Some(game))) = &self.result else { return };
        found.lap = game.cycle_start().map(|first| game.columns().len() - first);
        for step in &mut found.story {
            step.nth_move = Some(game.columns().partition_point(|it| it.events.start <= step.event as usize));
        }
    }
}

/// Describes the cycle of moves that an endless run repeats, if it has one. This is printed separately,
/// because the main explanation omits moves that do not affect the failed check.
fn lap(game: &Board) -> Option<String> {
    let told = |column: &Column| {
        let node = column.node.map_or("", |node| game.engine().trace().name(node));
        match column.made.kind() {
            MoveKind::Ring => format!("{node}'s timer “{}” fires", column.label),
            _ => format!("{node} gets {}", column.label),
        }
    };
    let moves = Vec::from_iter(game.columns()[game.cycle_start()?..].iter().map(told));
    Some(format!(" The repeated moves: {}.", printable(&moves.join("; "))))
}

fn counterexample(game: &Board, drawn: Option<usize>) -> Option<Searched> {
    let (run, (_, halt)) = (Box::new(game.run()), game.engine().halt()?);
    let claim = run.scene.claims.iter().find(|claim| claim.id == halt.claim)?;
    Some(Searched::Counterexample { run, claim, turns: game.columns().len(), drawn })
}

impl Searcher for AllOrders {
    fn states(&self) -> usize {
        self.solving.states()
    }

    fn cap(&self) -> usize {
        MAX_STATES
    }

    fn bounds(&self) -> String {
        self.solving.budget().describe(self.start.engine().trace().names())
    }

    fn coverage(&self) -> Option<Coverage> {
        Some(self.coverage)
    }

    fn advance(&mut self, states: usize) -> Option<Searched> {
        let verdict = self.coverage.record(|| self.solving.advance(states))?;
        let mut sentence = self.solving.sentence(&verdict);
        let (game, drawn) = match verdict {
            Verdict::Breakable(way) => {
                (self.start.after(&way), self.solving.is_shortest().then(|| self.solver.random_wins(DRAWN)))
            }
            Verdict::BreakableLater(run) => (self.start.continued(&run), None),
            Verdict::Safe | Verdict::Unproven(_) => {
                self.result = Some((sentence.clone(), None));
                self.is_limited = verdict == Verdict::Safe && self.solving.is_limited();
                let is_proved = verdict == Verdict::Safe && !self.is_limited;
                return Some(if is_proved { Searched::Proven } else { Searched::NoneFound(sentence) });
            }
        };
        if let Some(drawn) = drawn {
            let (bounds, states) = (self.bounds(), thousands(self.states() as u64));
            sentence += &format!(
                " None is shorter {bounds} ({states} states). Of {DRAWN} random orders, {drawn} violate the property."
            );
        }
        let game = game.ok();
        sentence.extend(game.as_ref().and_then(lap));
        let found = game.as_ref().and_then(|game| counterexample(game, drawn));
        self.result = Some((sentence, game));
        Some(found.expect("the solver has played this way to a halt"))
    }
}
