//! Decides one level for a subset of a history's operations: cheap necessary conditions first, then the searches.
//!
//! The subset is a mask, `kept`. A read outside it is left out and a write outside it counts as one without an answer, so
//! a subset that breaks a level proves that the whole history does.

use lightcone_engine::base::Sort;

use super::constraints::{Builder, Item};
use super::search::{Found, search};
use super::stale::Register;
use super::texts::Texts;
use super::{Budget, Doubt, History, Level, Line, Operation, Value};

/// Up to this many operations a history is searched and shrunk as a whole, without narrowing it down first.
pub(super) const MAX_SMALL: usize = 200;

/// The work charged for each operation when constraints are built.
pub(super) const BUILD_COST: usize = 20;

/// The factor by which the steps allowed for a piece grow from round to round.
const GROWTH: usize = 8;

/// A verdict with the operations to blame.
#[derive(Clone, Debug)]
pub(super) enum Outcome {
    Kept(Vec<Line>),
    /// With a subset that breaks the level too; empty if none is known.
    Broken(Vec<usize>),
    Undecided(Doubt),
}

impl Outcome {
    pub(super) const fn is_broken(&self) -> bool {
        matches!(self, Self::Broken(_))
    }
}

#[derive(Clone, Copy)]
pub(super) struct Solver<'a> {
    pub(super) history: &'a History,
    /// Those of the history, or the same grouped into other transactions.
    pub(super) operations: &'a [Operation],
    pub(super) by_key: &'a [Vec<usize>],
    pub(super) texts: &'a Texts,
    pub(super) initial: Value,
}

/// A share of a history that can be searched by itself.
pub(super) trait Piece {
    /// About how many items it has.
    fn size(&self) -> usize;

    /// The operations to blame if it has no order.
    fn suspects(&self) -> Vec<usize>;
}

/// The operations of one key, as a history whose only key is 0.
pub(super) struct Part {
    places: Vec<usize>,
    pub(super) operations: Vec<Operation>,
    pub(super) kept: Vec<bool>,
}

impl Part {
    fn in_history(&self, own: Vec<usize>) -> Vec<usize> {
        own.into_iter().map(|it| self.places[it]).collect()
    }
}

impl Piece for Part {
    fn size(&self) -> usize {
        self.places.len()
    }

    fn suspects(&self) -> Vec<usize> {
        self.in_history((0..self.kept.len()).filter(|&it| self.kept[it]).collect())
    }
}

/// Steps enough for a search that hardly backtracks.
pub(super) const fn few_steps(operations: usize) -> usize {
    20 * operations + 2_000
}

impl Solver<'_> {
    /// Whether the kept operations keep a level. Each search tries at most `max_steps` items.
    pub(super) fn judge(
        &self,
        level: Level,
        kept: &[bool],
        max_steps: usize,
        budget: &mut Budget<'_>,
    ) -> Outcome {
        if !budget.spend(kept.len()) {
            return Outcome::Undecided(Doubt::Limit);
        }
        match level {
            Level::Linearizable => self.linearizable(kept, max_steps, budget),
            Level::Sequential => self.sequential(kept, max_steps, budget),
            _ if Level::ISOLATION.contains(&level) => self.isolated(level, kept, max_steps, budget),
            _ => self.for_each_client(level, kept, max_steps, budget),
        }
    }

    /// The keys that have a kept operation.
    pub(super) fn parts(&self, operations: &[Operation], kept: &[bool]) -> Vec<Part> {
        let part = |places: &Vec<usize>| {
            let mut places = places.clone();
            if !places.is_sorted_by_key(|&it| operations[it].call) {
                places.order_by_key(|&it| operations[it].call);
            }
            Part {
                operations: places.iter().map(|&it| Operation { key: 0, ..operations[it] }).collect(),
                kept: places.iter().map(|&it| kept[it]).collect(),
                places,
            }
        };
        self.by_key.iter().filter(|places| places.iter().any(|&it| kept[it])).map(part).collect()
    }

    pub(super) fn stale_read(&self, parts: &[Part], budget: &mut Budget<'_>) -> Option<Vec<usize>> {
        let Self { history, texts, initial, .. } = *self;
        parts.iter().find_map(|part| {
            let register =
                Register { history, texts, initial, operations: &part.operations, kept: &part.kept };
            Some(part.in_history(register.stale_read(budget)?))
        })
    }

    /// Searches the items of one key, and gives the order in places of the history.
    fn search_key(&self, part: &Part, items: &[Item], max_steps: usize, budget: &mut Budget<'_>) -> Found {
        match search(items, self.texts, &[self.initial], max_steps, budget) {
            Found::Order(order) => Found::Order(part.in_history(order)),
            other => other,
        }
    }

    fn linearizable(&self, kept: &[bool], max_steps: usize, budget: &mut Budget<'_>) -> Outcome {
        let parts = self.parts(self.operations, kept);
        if let Some(stale) = budget.share(2, |budget| self.stale_read(&parts, budget)) {
            return Outcome::Broken(stale);
        }
        let one_key = |part: &Part, steps, budget: &mut Budget<'_>| {
            let items = Builder::new(&part.operations, 1, &part.kept).linearizable();
            self.search_key(part, &items, steps, budget)
        };
        match in_rounds(&parts, max_steps, budget, one_key) {
            Outcome::Kept(lines) => Outcome::Kept(vec![Line { client: None, order: self.merged(&lines) }]),
            other => other,
        }
    }

    /// One order from one for each key: each operation stands at the latest call among it and its predecessors.
    fn merged(&self, lines: &[Line]) -> Vec<usize> {
        let mut all = Vec::new();
        for line in lines {
            let mut moment = 0;
            for (place, &operation) in line.order.iter().enumerate() {
                moment = moment.max(self.operations[operation].call);
                all.push((moment, place, operation));
            }
        }
        all.order();
        all.into_iter().map(|(_, _, operation)| operation).collect()
    }

    fn sequential(&self, kept: &[bool], max_steps: usize, budget: &mut Budget<'_>) -> Outcome {
        let keys = self.by_key.len();
        if keys > 1 {
            // A single key is refuted much sooner than all together.
            let one_key = |part: &Part, steps, budget: &mut Budget<'_>| {
                let items = Builder::new(&part.operations, 1, &part.kept).sequential();
                self.search_key(part, &items, steps, budget)
            };
            let parts = self.parts(self.operations, kept);
            let alone = budget.share(2, |budget| in_rounds(&parts, max_steps, budget, one_key));
            if alone.is_broken() {
                return alone;
            }
        }
        budget.spend(kept.len() * BUILD_COST);
        let items = Builder::new(self.operations, keys, kept).sequential();
        for_all(search(&items, self.texts, &vec![self.initial; keys], max_steps, budget))
    }

    /// The levels that ask for an order for each client.
    fn for_each_client(
        &self,
        level: Level,
        kept: &[bool],
        max_steps: usize,
        budget: &mut Budget<'_>,
    ) -> Outcome {
        let initial = vec![self.initial; self.by_key.len()];
        let mut builder = Builder::new(self.operations, initial.len(), kept);
        budget.spend(kept.len() * BUILD_COST);
        if matches!(level, Level::Causal | Level::WritesFollowReads)
            && let Err(twice) = builder.find_sources(&initial)
        {
            return self.by_neighbours(level, twice, kept, max_steps, budget);
        }
        let mut lines = Vec::new();
        for client in builder.readers() {
            budget.spend(kept.len() * BUILD_COST);
            match search(&builder.for_one(level, client), self.texts, &initial, max_steps, budget) {
                Found::Nothing => return Outcome::Broken(Vec::new()),
                Found::Undecided => return Outcome::Undecided(Doubt::Limit),
                Found::Order(mut order) => {
                    // The reads of others only pass on causes. Their values need not fit this order.
                    let all = self.operations;
                    order.retain(|&it| all[it].client == client || all[it].action.writes());
                    lines.push(Line { client: Some(client), order });
                }
            }
        }
        Outcome::Kept(lines)
    }

    /// Where the write behind a read is ambiguous, only the stronger and the weaker levels can decide a causal one.
    fn by_neighbours(
        &self,
        level: Level,
        twice: Value,
        kept: &[bool],
        max_steps: usize,
        budget: &mut Budget<'_>,
    ) -> Outcome {
        let above = budget.share(2, |budget| self.judge(Level::Sequential, kept, max_steps, budget));
        if matches!(above, Outcome::Kept(_)) {
            return above;
        }
        let below = match level {
            Level::Causal => &[Level::MonotonicReads, Level::MonotonicWrites, Level::ReadYourWrites][..],
            _ => &[Level::MonotonicReads],
        };
        let mut outcomes =
            below.iter().map(|&it| budget.share(2, |budget| self.judge(it, kept, max_steps, budget)));
        outcomes.find(Outcome::is_broken).unwrap_or(Outcome::Undecided(Doubt::Twice(twice)))
    }
}

fn for_all(found: Found) -> Outcome {
    match found {
        Found::Order(order) => Outcome::Kept(vec![Line { client: None, order }]),
        Found::Nothing => Outcome::Broken(Vec::new()),
        Found::Undecided => Outcome::Undecided(Doubt::Limit),
    }
}

/// Searches each piece, in rounds with ever more steps, so that a hard one does not hold up one that is plainly broken.
pub(super) fn in_rounds<P: Piece>(
    pieces: &[P],
    max_steps: usize,
    budget: &mut Budget<'_>,
    search: impl Fn(&P, usize, &mut Budget<'_>) -> Found,
) -> Outcome {
    let (mut open, mut lines): (Vec<&P>, _) = (pieces.iter().collect(), Vec::new());
    let (mut factor, mut is_complete) = (1_usize, true);
    while !open.is_empty() {
        let is_alone = open.len() == 1;
        for piece in std::mem::take(&mut open) {
            let steps = few_steps(piece.size()).saturating_mul(factor);
            let steps = if is_alone { max_steps } else { steps.min(max_steps) };
            match search(piece, steps, budget) {
                Found::Order(order) => lines.push(Line { client: None, order }),
                Found::Nothing => return Outcome::Broken(piece.suspects()),
                Found::Undecided if budget.is_spent() => return Outcome::Undecided(Doubt::Limit),
                Found::Undecided if steps == max_steps => is_complete = false,
                Found::Undecided => open.push(piece),
            }
        }
        factor = factor.saturating_mul(GROWTH);
    }
    if is_complete { Outcome::Kept(lines) } else { Outcome::Undecided(Doubt::Limit) }
}
