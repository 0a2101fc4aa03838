//! Runs a scene or a protocol with many seeds on all cores, and sums the results of the threads.
//!
//! Must not depend on how the results are used.

use std::num::NonZero;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use lightcone_app::lab::address;
use lightcone_course::explore::{Sweep, Tally};
use lightcone_course::protocols::Protocol;
use lightcone_course::scenes::sandbox::Review;
use lightcone_course::scenes::{RunSpec, Scope, Verdict};
use lightcone_engine::base::Seed;
use lightcone_engine::sim::Word;
use serde::Serialize;

use crate::cancel::{self, Extent};

/// A set of runs that differ only in their seed.
#[derive(Clone, Debug)]
pub(crate) struct Batch {
    pub(crate) spec: RunSpec,
    /// The protocol whose properties are counted, or `None` to count the claims of the scene.
    pub(crate) protocol: Option<Arc<Protocol>>,
    pub(crate) seeds: Range<u64>,
}

impl Batch {
    pub(crate) fn runs(&self) -> u64 {
        self.seeds.end - self.seeds.start
    }

    /// Returns the start and end of the seed range as decimal strings, because JavaScript would round large
    /// numbers.
    pub(crate) fn seeds(&self) -> [String; 2] {
        [self.seeds.start.to_string(), self.seeds.end.to_string()]
    }

    /// Returns a row without any runs for each property.
    fn empty_rows(&self) -> Vec<Row> {
        let row = |id: Word, says: Word, scope| Row {
            id,
            says,
            scope,
            tally: Tally::default(),
            blocked: 0,
            is_checked: true,
        };
        match &self.protocol {
            None => {
                self.spec.scene.claims.iter().map(|it| row(it.id.into(), it.says.into(), it.scope)).collect()
            }
            Some(protocol) => {
                let properties = protocol.all_properties(&self.spec, &self.spec.start(), false);
                properties.into_iter().map(|it| row(it.id, it.says, Scope::ThisRun)).collect()
            }
        }
    }

    /// Runs all seeds in parallel and tallies the outcomes of each property. The totals do not depend on thread
    /// scheduling. After Ctrl-C, they cover a prefix of the seed range.
    pub(crate) fn count(&self) -> Counted {
        let runs = self.runs();
        cancel::listen();
        let next = AtomicU64::new(0);
        let work = || {
            let (mut sweep, mut spec) = (Sweep::new(self.spec.clone()), self.spec.clone());
            let (mut made, mut rows) = (0, self.empty_rows());
            while !cancel::was_asked() {
                let run = next.fetch_add(1, Ordering::Relaxed);
                if run >= runs {
                    break;
                }
                spec.seed = Seed(self.seeds.start + run);
                if let Some(protocol) = &self.protocol {
                    let properties = address::final_properties(protocol, &spec);
                    for row in &mut rows {
                        // A property that goes without saying is listed only if it is violated.
                        let property = properties.iter().find(|it| it.id == row.id);
                        row.tally.add(spec.seed, property.map_or(Verdict::Holds, |it| it.verdict));
                        row.blocked += u64::from(property.is_some_and(|it| it.is_blocked));
                    }
                } else {
                    for (row, finding) in rows.iter_mut().zip(sweep.run(spec.seed)) {
                        row.tally.add(spec.seed, finding.verdict);
                    }
                }
                made += 1;
            }
            (made, rows)
        };
        let threads = std::thread::available_parallelism().map_or(1, NonZero::get) as u64;
        let (made, mut rows) = std::thread::scope(|scope| {
            let others: Vec<_> = (1..threads.min(runs)).map(|_| scope.spawn(work)).collect();
            let (mut made, mut rows) = work();
            for other in others {
                let (more, other) = other.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
                made += more;
                for (row, other) in rows.iter_mut().zip(&other) {
                    row.tally.merge(&other.tally);
                    row.blocked += other.blocked;
                }
            }
            (made, rows)
        });
        if self.protocol.is_none() {
            let review = Review::of(&self.spec);
            // A property without an assertion is not known to hold.
            for row in rows.iter_mut().filter(|row| !review.checks(&row.id)) {
                row.tally.undecided += std::mem::take(&mut row.tally.held);
                row.is_checked = row.tally.broken > 0;
            }
        }
        Counted { rows, extent: Extent::new(made, runs) }
    }
}

/// The result of a batch: a row for each property, and the number of runs that finished.
pub(crate) struct Counted {
    pub(crate) rows: Vec<Row>,
    pub(crate) extent: Extent,
}

/// A scene's claim or a protocol's property, with the counts of its verdicts.
pub(crate) struct Row {
    pub(crate) id: Word,
    pub(crate) says: Word,
    pub(crate) scope: Scope,
    pub(crate) tally: Tally,
    /// The number of the tally's broken runs in which a protocol only missed its deadline.
    pub(crate) blocked: u64,
    /// Whether the property was checked. False if a program has no assertion that could violate it.
    pub(crate) is_checked: bool,
}

/// The JSON form of one claim's tally.
#[derive(Serialize)]
pub(crate) struct Counts {
    id: Word,
    says: Word,
    scope: Scope,
    /// The fraction of runs in which the claim must hold, in parts per million. `None` if the claim does not
    /// state a success rate.
    least_ppm: Option<u32>,
    held: u64,
    broken: u64,
    undecided: u64,
    first_broken_seed: Option<String>,
}

impl Counts {
    pub(crate) fn of(row: &Row) -> Self {
        let Tally { held, broken, undecided, first_broken } = row.tally;
        let first_broken_seed = first_broken.map(|seed| seed.0.to_string());
        let (id, says, scope) = (row.id.clone(), row.says.clone(), row.scope);
        let least_ppm = scope.least_ppm();
        Self { id, says, scope, least_ppm, held, broken, undecided, first_broken_seed }
    }
}
