//! The inquiry: three questions, one for each kind of clock, that follow the eight tasks. Each shows only two
//! timestamps, and asks whether event A happened before event B.

use lightcone_course::scenes::debris::harness::{Clock, Stamped};
use lightcone_course::scenes::debris::plan::{LYRA, ORION};
use lightcone_course::scenes::debris::run::Run;
use lightcone_engine::base::EventId;
use lightcone_faults::ids;
use lightcone_words::say;

use super::sentences::{Caption, CaptionTarget};
use super::{LastAction, clock, last_action, note, selected, sentences};
use crate::Model;
use crate::logic::lab::undo;
use crate::state::lab::debris::{Answer, Inquiry};

impl Answer {
    /// All answers, in the order in which they are offered.
    pub const ALL: [Self; 3] = [Self::Yes, Self::No, Self::CannotTell];

    /// Returns what the timestamps of `clock` alone prove about two events on different nodes.
    fn implied_by(clock: Clock, a: &Stamped, b: &Stamped) -> Self {
        match (clock, clock.is_lower(a, b)) {
            (Clock::Wall, _) | (Clock::Lamport, true) => Self::CannotTell,
            (Clock::Vector, true) => Self::Yes,
            (_, false) => Self::No,
        }
    }

    /// Returns the text of the answer's button.
    pub fn title(self) -> &'static str {
        match self {
            Self::Yes => say!("debris.answer-yes"),
            Self::No => say!("debris.answer-no"),
            Self::CannotTell => say!("debris.answer-unknown"),
        }
    }
}

/// Answers the open question about clocks, if there is one.
pub fn answer(model: &mut Model, answer: Answer) {
    if let Some(inquiry) = Inquiry::open(model) {
        model.debris.has_finished_inquiry |= inquiry.onward(1) == CaptionTarget::Harness;
        note(model, LastAction::Inquired(Inquiry { answer: Some(answer), ..inquiry }));
    }
}

impl Inquiry {
    /// The first question, which is about wall clocks.
    pub const FIRST: Self = Self { clock: Clock::Wall, answer: None };

    /// Returns the question on screen, if any. Playback, a selection, a drag or another clock suspends it.
    pub fn of(model: &Model) -> Option<Self> {
        let LastAction::Inquired(inquiry) = last_action(model)? else { return None };
        let is_undisturbed =
            undo::is_at_end(model) && selected(model).is_none() && model.debris.gesture.cursor.is_none();
        (is_undisturbed && clock(model) == Some(inquiry.clock)).then_some(inquiry)
    }

    /// Returns the question on screen if it has not been answered yet.
    pub(crate) fn open(model: &Model) -> Option<Self> {
        Self::of(model).filter(|it| it.answer.is_none())
    }

    /// Returns the fault that is enabled in the question's run, if any.
    pub(super) fn fault(self) -> Option<&'static str> {
        match self.clock {
            Clock::Wall => None,
            Clock::Lamport => Some(ids::RELIABLE),
            Clock::Vector => Some(ids::ADMINISTRATOR),
        }
    }

    /// Returns the events A and B. They are chosen so that the three questions have different answers.
    pub(super) fn pair(self, run: &Run) -> Option<(EventId, EventId)> {
        Some(match self.clock {
            Clock::Wall => (run.sighting, run.meeting),
            Clock::Lamport => (run.lane(LYRA).last()?, run.lane(ORION).last()?),
            Clock::Vector => (run.sighting, run.lane(ORION).last()?),
        })
    }

    /// Returns the navigation target of the next question if `by` is 1, or of the previous one if it is -1.
    pub(crate) fn onward(self, by: isize) -> CaptionTarget {
        let next = Clock::ALL.get((self.clock as usize).saturating_add_signed(by));
        next.map_or(CaptionTarget::Harness, |&clock| CaptionTarget::Inquiry(Self { clock, answer: None }))
    }

    /// Returns the question or, once it is answered, the verdict and its explanation.
    pub(crate) fn caption(self, run: &Run) -> Option<Caption> {
        let [one, other] = <[_; 2]>::from(self.pair(run)?).map(|it| &run.events[it.index()]);
        let [a, b] = [one, other].map(|it| sentences::stamp(it, self.clock));
        let Some(answer) = self.answer else {
            return Some(Caption {
                headline: say!("debris.ask", n = self.clock as usize + 1, all = Clock::ALL.len()),
                remark: match self.clock {
                    Clock::Wall => say!("debris.ask-wall", a, b),
                    Clock::Lamport => say!("debris.ask-lamport", a, b),
                    Clock::Vector => say!("debris.ask-vector", a, b),
                },
                is_asking: true,
                ..Caption::default()
            });
        };
        let right = Answer::implied_by(self.clock, one, other);
        let remark = match self.clock {
            Clock::Wall => {
                let (ahead, behind, by) = sentences::skew(run, one.event, other.event);
                say!("debris.why-wall", ahead, behind, by)
            }
            Clock::Lamport => say!("debris.why-lamport", a, b),
            Clock::Vector => {
                let own = run.trace().node(one.event).index();
                let [n, known] = [one, other].map(|it| it.stamp.vector[own]);
                say!("debris.why-vector", node = sentences::node(run, one.event), n, known)
            }
        };
        let headline = match answer == right {
            true => say!("debris.answer-right", answer = right.title()),
            false => say!("debris.answer-wrong", answer = right.title()),
        };
        let (is_good, onward) = (Some(answer == right), Some(self.onward(1)));
        Some(Caption { headline, is_good, remark, onward, ..Caption::default() })
    }
}
