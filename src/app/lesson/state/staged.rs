//! What the lesson's file asks of the stage at present. In the Lab it asks nothing.

use lightcone_analysis::instrument::InstrumentKind;
use lightcone_course::lesson::beats::Beat;
use lightcone_course::lesson::range::DialRange;
use lightcone_course::lesson::{Moment, StagedStep, Staging, Until};
use lightcone_engine::base::Duration;

use super::Guide;
use crate::lesson::frame::has_time_axis;
use crate::{LessonMsg, Msg, Phase};

#[doc(hidden)]
impl Guide {
    fn guided_staging(&self) -> Option<&Staging> {
        self.staging().filter(|_| self.is_shown)
    }

    /// The beats of the present step.
    pub fn beats(&self) -> &[Beat] {
        self.steps.get(self.step).map_or(&[], |step| &step.staging.beats)
    }

    /// Whether a beat stands in for the step.
    pub fn is_in_beats(&self) -> bool {
        self.beat.place.is_some()
    }

    pub(in crate::lesson) fn opens_with_beats(&self, step: usize) -> bool {
        self.has_beats
            && self.is_shown
            && self.steps.get(step).is_some_and(|step| !step.staging.beats.is_empty())
    }

    /// The nodes, rows and parts that the picture leaves out, by their ids.
    pub fn absent(&self) -> &[String] {
        self.guided_staging().map_or(&[], |staging| &staging.absent)
    }

    /// Whether the lanes stand below an instrument or a chart.
    pub fn has_strip(&self) -> bool {
        self.guided_staging().is_none_or(|staging| staging.has_strip)
    }

    /// The range to which the step narrows a dial.
    pub fn range(&self, dial: &str) -> Option<&DialRange> {
        self.guided_staging()?.ranges.iter().find(|range| range.dial == dial)
    }

    /// While a result has yet to be shown, the message that shows it: a playback's at once, and the right answer's by its run.
    pub fn skip_to_result(&self) -> Option<Msg> {
        let is_wrong = self.corrected.is_none() && self.wrong_choice().is_some();
        match self.phase {
            _ if is_wrong && (self.phase == Phase::Playing || self.replay.end().is_some()) => {
                Some(Msg::Guide(LessonMsg::SkipWrong))
            }
            Phase::Playing => Some(Msg::Guide(LessonMsg::Advance)),
            _ if self.replay.end().is_some() => Some(Msg::Pause),
            _ => (self.is_refuted() && self.is_right_run_due()).then_some(Msg::Guide(LessonMsg::Correct)),
        }
    }

    /// Whether all rulers of the lesson are in seconds, because a step's window or moment needs them.
    pub(crate) fn is_in_seconds(&self) -> bool {
        let end = |moment: &Moment| match (moment.look.window, &moment.until) {
            (Some((_, end)), _) | (None, &Until::Time(end)) => Some(end),
            _ => None,
        };
        let mut ends = self.steps.iter().filter_map(|staged| end(staged.step.moment.as_ref()?));
        self.is_shown && ends.any(|end| end.since_epoch() >= Duration::secs(1))
    }

    /// Whether time runs rightwards even on a phone, because it does so in another picture of the lesson.
    pub fn is_time_rightwards(&self) -> bool {
        let is_rightwards = |staged: &StagedStep| {
            staged.staging.instrument.as_ref().is_some_and(|spec| {
                has_time_axis(spec) || spec.kind == InstrumentKind::Stamps && staged.staging.has_strip
            }) || staged.staging.aids.twins.is_some() && staged.staging.instrument.is_none()
                || staged.step.moment.as_ref().is_some_and(|moment| moment.look.chart.is_some())
        };
        let beats = self.steps.iter().flat_map(|step| step.staging.beats.iter()).map(|beat| &beat.staged);
        // Lanes that the learner has chosen in place of the step's own picture take the direction with more room.
        let has_lanes =
            self.staging().is_some_and(|staging| staging.instrument.is_none() && !staging.is_world)
                && self
                    .present()
                    .and_then(|step| step.moment.as_ref())
                    .is_none_or(|moment| moment.look.chart.is_none());
        has_lanes && self.steps.iter().chain(beats).any(is_rightwards)
    }
}
