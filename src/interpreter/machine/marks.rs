//! Records the marked regions that a call enters.

use super::{Machine, Out};
use crate::coverage::Region;
use crate::ir::Ir;

impl Machine<'_> {
    /// Gives back the step and the level that the mark has taken, so that limits are reached as without it.
    #[cold]
    pub(super) fn run_marked(&mut self, region: Region, inner: &Ir) -> Out {
        if let Err(place) = self.entered.binary_search(&region) {
            self.entered.insert(place, region);
        }
        self.steps += 1;
        self.nesting -= 1;
        let done = self.run(inner);
        self.nesting += 1;
        done
    }
}
