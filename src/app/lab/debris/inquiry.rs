//! The inquiry, a tour of the three clocks that comes between the rescue tasks and the attacker. For each
//! clock it shows how timestamps are assigned, then what a comparison of two timestamps reveals.

use lightcone_course::scenes::debris::harness::Clock;
use lightcone_course::scenes::debris::plan::VEGA;
use lightcone_course::scenes::debris::run::Run;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_words::say;

use super::{Caption, CaptionTarget, LastAction, card, clock, last_action, selected, sentences};
use crate::Model;
use crate::lab::undo;

/// One of the six slides that compare wall, Lamport and vector clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Inquiry {
    /// The clock whose timestamps are shown.
    pub clock: Clock,
    /// Whether message arrows are shown, to explain the clock. Without them, the slide asks what the
    /// timestamps alone reveal.
    pub has_arrows: bool,
}

impl Inquiry {
    /// The first slide, which explains wall clocks.
    pub const FIRST: Self = Self { clock: Clock::Wall, has_arrows: true };

    /// Returns the slide on screen, if any. Playback, a selection or a drag suspends the slide.
    pub(super) fn of(model: &Model) -> Option<Self> {
        let LastAction::Inquired { has_arrows } = last_action(model)? else { return None };
        let is_undisturbed =
            undo::is_at_end(model) && selected(model).is_none() && model.debris.gesture.cursor.is_none();
        Some(Self { clock: clock(model).filter(|_| is_undisturbed)?, has_arrows })
    }

    /// Returns the receive event whose timestamp calculation is this slide's worked example, if it has one.
    pub(super) fn example(self, run: &Run) -> Option<EventId> {
        run.first_warned(NodeId(VEGA.0 + 1)).filter(|_| self.has_arrows && self.clock != Clock::Wall)
    }

    /// Returns whether this slide shows the timestamp of `event`. A slide that calculates one event's
    /// timestamp shows only the events that lead up to it. A slide without message arrows shows only the two
    /// events being compared.
    pub(super) fn shows_stamp(self, run: &Run, event: EventId) -> bool {
        match self.example(run) {
            Some(example) => run.leads(event, example),
            None => self.has_arrows || [run.sighting, run.meeting].contains(&event),
        }
    }

    fn index(self) -> usize {
        2 * self.clock as usize + usize::from(!self.has_arrows)
    }

    /// Returns the navigation target of the next slide if `by` is 1, or of the previous slide if it is -1.
    pub(super) fn onward(self, by: isize) -> CaptionTarget {
        let index = self.index().saturating_add_signed(by);
        let picture = |&clock| CaptionTarget::Inquiry(Self { clock, has_arrows: index.is_multiple_of(2) });
        Clock::ALL.get(index / 2).map_or(CaptionTarget::NextFault, picture)
    }

    pub(super) fn caption(self, model: &Model, run: &Run) -> Caption {
        let pair = [run.sighting, run.meeting].map(|it| &run.events[it.index()]);
        let [a, b] = pair.map(|it| sentences::stamp(it, self.clock));
        let [n, known] = pair.map(|it| it.stamp.vector[VEGA.index()]);
        let sum =
            self.example(run).map(|it| sentences::explain_timestamp(run, it, self.clock)).unwrap_or_default();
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
        let task = format!("{}/{}", self.index() + 1, 2 * Clock::ALL.len());
        Caption { headline, remark, task, onward: Some(self.onward(1)), ..Caption::default() }
    }
}
