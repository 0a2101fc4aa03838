//! The dials `start.NODE.FIELD`, which hold what the user has put on a node's disk before the run starts.

use lightcone_engine::sim::{Dial, Unit};

use super::Dials;

/// The part of the dials' full names before the first dot.
pub const OWNER: &str = "start";

pub(super) static DIAL: Dial = Dial::number("field", "", "", Unit::Count, (0, i64::MAX), 0);

impl Dials<'_> {
    /// Returns the value that the user has given to `field` on the disk of the node with the ID `node`.
    pub(crate) fn given(self, node: &str, field: &str) -> Option<u64> {
        self.settings.dials.get(&format!("{OWNER}.{node}.{field}")).map(|value| value.unsigned_abs())
    }

    /// Returns whether the user has edited any disk.
    pub fn has_given_disks(self) -> bool {
        self.settings.dials.keys().any(|name| name.split('.').next() == Some(OWNER))
    }
}
