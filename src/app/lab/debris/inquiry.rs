//! The inquiry between the rescues and the attacker: for each clock how it stamps, and what two of its stamps tell.

use lightcone_course::scenes::debris::harness::Clock;
use lightcone_course::scenes::debris::plan::VEGA;
use lightcone_course::scenes::debris::run::Run;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_words::say;

use super::{Caption, Deed, Onward, card, clock, last_deed, selected, sentences};
use crate::Model;
use crate::lab::undo;

/// One of the inquiry's six pictures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Inquiry {
    /// Whose stamps it shows.
    pub clock: Clock,
    /// Whether it explains the clock. Otherwise it asks what the stamps alone tell.
    pub has_arrows: bool,
}

impl Inquiry {
    /// The first.
    pub const FIRST: Self = Self { clock: Clock::Wall, has_arrows: true };

    /// The one on screen. A step, a selection or a drag suspends it.
    pub(super) fn of(model: &Model) -> Option<Self> {
        let Deed::Inquired { has_arrows } = last_deed(model)? else { return None };
        let is_undisturbed =
            undo::is_at_end(model) && selected(model).is_none() && model.debris.gesture.cursor.is_none();
        Some(Self { clock: clock(model).filter(|_| is_undisturbed)?, has_arrows })
    }

    /// The receive whose sum is the example.
    pub(super) fn example(self, run: &Run) -> Option<EventId> {
        run.hears(NodeId(VEGA.0 + 1)).filter(|_| self.has_arrows && self.clock != Clock::Wall)
    }

    fn onward(self) -> Onward {
        match (self.has_arrows, self.clock) {
            (true, clock) => Onward::Inquiry(Self { clock, has_arrows: false }),
            (false, Clock::Wall) => Onward::Inquiry(Self { clock: Clock::Lamport, has_arrows: true }),
            (false, Clock::Lamport) => Onward::Inquiry(Self { clock: Clock::Vector, has_arrows: true }),
            (false, Clock::Vector) => Onward::NextFault,
        }
    }

    pub(super) fn caption(self, model: &Model, run: &Run) -> Caption {
        let pair = [run.sighting, run.meeting].map(|it| &run.events[it.index()]);
        let [a, b] = pair.map(|it| sentences::stamp(it, self.clock));
        let [n, known] = pair.map(|it| it.stamp.vector[VEGA.index()]);
        let sum = self
            .example(run)
            .map(|it| say!("debris.example", sum = sentences::sum(run, it, self.clock)))
            .unwrap_or_default();
        let reading = card(model).unwrap_or_default().reading;
        let (headline, remark) = match (self.clock, self.has_arrows) {
            (Clock::Wall, true) => {
                (say!("debris.how-wall").to_owned(), say!("debris.how-wall-more").to_owned())
            }
            (Clock::Wall, false) => (say!("debris.inquiry-wall", a, b), reading),
            (Clock::Lamport, true) => (say!("debris.how-lamport").to_owned(), sum),
            (Clock::Lamport, false) => {
                (say!("debris.inquiry-lamport", a, b), say!("debris.inquiry-lamport-more").to_owned())
            }
            (Clock::Vector, true) => (say!("debris.how-vector").to_owned(), sum),
            (Clock::Vector, false) => {
                (say!("debris.inquiry-vector").to_owned(), say!("debris.inquiry-vector-more", n, known))
            }
        };
        Caption { headline, remark, onward: Some(self.onward()), ..Caption::default() }
    }
}
