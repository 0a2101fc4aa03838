//! How long a stress run lasts and how its clients call. Each field is an unlisted dial, so a link keeps its run when the
//! profiles of the stress runs change.

use lightcone_engine::sim::Settings;

/// The dials in the order of the fields, each with its range.
const DIALS: [(&str, u64, u64); 7] = [
    ("workload.storm", 1, 120_000),
    ("workload.calls", 0, 1_000),
    ("workload.pause", 1, 10_000),
    ("workload.changes", 0, 100),
    ("workload.values", 0, 9),
    ("workload.solo", 0, 10_000),
    ("workload.turns", 0, 1),
];

/// The clients' part of a stress run. Times are in ms.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Load {
    /// The length of the storm.
    pub(crate) storm: u64,
    /// The most calls of one client.
    pub(crate) calls: u64,
    /// The longest pause between two of them.
    pub(crate) pause: u64,
    /// How many calls of a hundred are changes.
    pub(crate) changes: u64,
    /// How many different values or amounts there are; with 0 they are as in a basic run. Posts never repeat.
    pub(crate) values: u64,
    /// Unless 0, one client makes changes alone for so long, then all read, and so on. No other write then hides a lost one.
    pub(crate) solo: u64,
    /// Whether a majority owes answers after the storm. After hard faults a correct program may need long to catch up.
    pub(crate) has_turns: bool,
}

impl Load {
    /// `None` for a basic run.
    pub(super) fn read(settings: &Settings) -> Option<Self> {
        settings.dials.get(DIALS[0].0)?;
        let [storm, calls, pause, changes, values, solo, turns] = DIALS.map(|(name, least, most)| {
            settings.dials.get(name).map_or(0, |value| value.unsigned_abs()).clamp(least, most)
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
