//! Fast-forwards the playground. With the right switches, the first two dares only need a suitable order to
//! occur, which may take a long time. Fast-forwarding does not change the run.

use lightcone_course::scenes::shop::{Dare, Defence, Switches};
use lightcone_engine::base::Duration;

use super::round::PREVIEW;
use super::{PACE, Playground};

/// Maximum real time spent fast-forwarding after a switch change. Fast-forwarding skips ahead to the customer
/// order that completes the current challenge.
pub(super) const FAST_FORWARD_BUDGET: Duration = Duration::secs(8);
/// How long before the end of the target order fast-forwarding stops, so that the visitor can watch it. This
/// is long enough to show a whole order in which the customer gives up.
const WATCHED: Duration = Duration::secs(4);

/// Returns whether the visitor only has to wait to complete the challenge `dare` with these switches. Applies
/// only to challenges that need a single suitable order.
fn will_complete(dare: Dare, switches: Switches) -> bool {
    let breaks = |faults: &[&str]| faults.iter().any(|fault| switches.is_broken(fault));
    let retries = switches.has(Defence::Retry) && !switches.has(Defence::Key);
    let is_ready = match dare {
        // A visitor who tries a defence wants to watch what it does.
        Dare::PayForNothing => breaks(&["reliable"]) && !switches.defences.contains(&true),
        Dare::PayTwice => retries && breaks(&["latency"]) && !breaks(&["reliable", "secure"]),
        _ => false,
    };
    is_ready && !breaks(&["topology", "administrator", "homogeneous"])
}

impl Playground {
    /// Returns the simulation time that fast-forwarding must still cover, or `None` if normal speed is
    /// enough.
    pub(super) fn to_skip(&self) -> Option<Duration> {
        let is_free = self.is_playing && self.opened.is_none() && self.speed >= 100 && !self.is_day();
        let dare = self.dares.open().filter(|_| is_free && self.hurry > Duration::ZERO)?;
        if !will_complete(dare, self.ledger().switches()) {
            return None;
        }
        let (trace, ledger) = self.round.preview();
        let proofs = ledger.orders().iter().filter(|order| dare.is_met_by(ledger, order));
        let end = proofs.filter_map(|order| Some(trace.at(*order.events.last()?))).min();
        let ahead = end.map_or(PREVIEW.0, |end| end.0.saturating_sub((self.round.now() + WATCHED).0));
        (ahead > self.at_speed(self.hurry).0).then_some(Duration(ahead))
    }

    fn at_speed(&self, real: Duration) -> Duration {
        Duration(real.0 * PACE / 100 * self.speed / 100)
    }

    /// Returns how much simulation time passes during the real time `real`, including any fast-forwarding.
    /// Deducts `real` from the time left for fast-forwarding.
    pub(super) fn spend(&mut self, real: Duration) -> Duration {
        let hurried = real.min(self.hurry);
        let passed = match self.to_skip() {
            Some(ahead) => {
                let share = u128::from(ahead.0) * u128::from(hurried.0) / u128::from(self.hurry.0);
                Duration(share as u64) + self.at_speed(Duration(real.0 - hurried.0))
            }
            None => self.at_speed(real),
        };
        self.hurry = Duration(self.hurry.0 - hurried.0);
        passed
    }
}
