//! Records the code coverage regions that a call enters.

use super::{EvalResult, Machine};
use crate::coverage::Region;
use crate::ir::Ir;

impl Machine<'_> {
    /// Records `region` as covered and evaluates `inner`. Refunds the step and nesting level used by the
    /// coverage marker, so that measuring coverage does not change when a limit is reached.
    #[cold]
    pub(super) fn run_marked(&mut self, region: Region, inner: &Ir) -> EvalResult {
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
