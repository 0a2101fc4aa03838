//! The duration and client behaviour of a stress run. Each field is stored as a hidden dial, so that a link
//! still reproduces its run after the stress profiles change.

use lightcone_engine::sim::Settings;

/// The hidden run settings (dials) that store a `Load`, as `(name, minimum, maximum)`. There is one per
/// field, in declaration order.
const DIALS: [(&str, u64, u64); 7] = [
    ("workload.storm", 1, 120_000),
    ("workload.calls", 0, 1_000),
    ("workload.pause", 1, 10_000),
    ("workload.changes", 0, 100),
    ("workload.values", 0, 9),
    ("workload.solo", 0, 10_000),
    ("workload.turns", 0, 1),
];

/// The client parameters of a stress run. Times are in milliseconds.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Load {
    /// The length of the fault injection phase, in milliseconds.
    pub(crate) storm: u64,
    /// The maximum number of calls per client.
    pub(crate) calls: u64,
    /// The maximum pause between a client's calls, in milliseconds.
    pub(crate) pause: u64,
    /// The percentage of calls that are updates.
    pub(crate) changes: u64,
    /// The number of distinct values that clients write or add. With 0, values are chosen as in a run that is
    /// not a stress test. Posted messages ignore this limit and are always unique.
    pub(crate) values: u64,
    /// The length in milliseconds of each single-writer phase, or 0 for no such phases. One client writes,
    /// and then all clients read. This exposes lost writes, which another client's write could otherwise
    /// hide.
    pub(crate) solo: u64,
    /// Whether the run ends with a liveness test, in which the clients take turns to check that a majority
    /// still answers. The test is optional because a correct program may take a long time to recover from
    /// severe faults.
    pub(crate) has_turns: bool,
}

impl Load {
    /// Reads the stress parameters from `settings`, or returns `None` if this is not a stress run.
    pub(super) fn read(settings: &Settings) -> Option<Self> {
        settings.dials.get(DIALS[0].0)?;
        let [storm, calls, pause, changes, values, solo, turns] = DIALS.map(|(name, min, max)| {
            settings.dials.get(name).map_or(0, |value| value.unsigned_abs()).clamp(min, max)
        });
        Some(Self { storm, calls, pause, changes, values, solo, has_turns: turns == 1 })
    }

    pub(crate) fn write(self, settings: &mut Settings) {
        let Self { storm, calls, pause, changes, values, solo, has_turns } = self;
        let fields = [storm, calls, pause, changes, values, solo, has_turns.into()];
        for ((name, ..), value) in DIALS.into_iter().zip(fields).filter(|(_, value)| *value > 0) {
            settings.dials.insert(name.to_owned(), value as i64);
        }
    }

    pub(super) fn has_dial(name: &str) -> bool {
        DIALS.iter().any(|(dial, ..)| *dial == name)
    }
}
