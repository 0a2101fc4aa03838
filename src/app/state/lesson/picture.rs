//! The display options that the lesson file sets for the current step. They do not apply in the Lab.

use lightcone_analysis::instrument::{InstrumentKind, InstrumentSpec};
use lightcone_course::lesson::beats::Beat;
use lightcone_course::lesson::range::DialRange;
use lightcone_course::lesson::{PictureSpec, ShownRun, Until};
use lightcone_engine::base::Duration;

use super::Guide;
use crate::{LessonMsg, Msg, Phase};

impl Guide {
    fn guided_run(&self) -> Option<&ShownRun> {
        if self.is_shown { self.pictured_run() } else { None }
    }

    /// Returns the current step's beats (introductory animations).
    pub fn beats(&self) -> &[Beat] {
        self.steps().get(self.step).map_or(&[], |step| &step.beats)
    }

    /// Returns whether one of the animations (beats) that introduce the lesson step is on screen.
    pub fn is_in_beats(&self) -> bool {
        self.beat.index.is_some()
    }

    pub(crate) fn opens_with_beats(&self, step: usize) -> bool {
        self.has_beats && self.is_shown && self.steps().get(step).is_some_and(|step| !step.beats.is_empty())
    }

    /// Returns the IDs of the elements that the lesson step hides from its picture, such as nodes and fields
    /// of their state panels.
    pub fn absent(&self) -> &[String] {
        self.guided_run().map_or(&[], |shown| &shown.picture.absent)
    }

    /// Returns whether a small space-time diagram (the strip) is shown below the lesson step's chart or
    /// specialised view.
    pub fn has_strip(&self) -> bool {
        !self.is_shown || self.present().is_none() || self.picture().is_some_and(|picture| picture.has_strip)
    }

    /// Returns the range to which the current step restricts `dial`, if any.
    pub fn range(&self, dial: &str) -> Option<&DialRange> {
        self.guided_run()?.controls.ranges.iter().find(|range| range.dial == dial)
    }

    /// Returns the `Msg` that takes the learner to the lesson step's result. It either skips the current
    /// playback or, after a wrong answer, plays the correct answer's run. Returns `None` if no result is
    /// pending.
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

    /// Returns whether all of the lesson's time axes use seconds, which they do if any step extends to one
    /// second or more.
    pub(crate) fn is_in_seconds(&self) -> bool {
        let end = |shown: &ShownRun| match (shown.picture.window, &shown.until) {
            (Some((_, end)), _) | (None, &Until::Time(end)) => Some(end),
            _ => None,
        };
        let mut ends = self.steps().iter().filter_map(|step| end(step.run.as_ref()?));
        self.is_shown && ends.any(|end| end.since_epoch() >= Duration::secs(1))
    }

    /// Returns whether time runs left to right even on a phone, for consistency with another picture in the
    /// lesson.
    pub fn is_time_rightwards(&self) -> bool {
        let is_rightwards = |picture: &PictureSpec| {
            picture.instrument.as_ref().is_some_and(|spec| {
                has_time_axis(spec) || spec.kind == InstrumentKind::Stamps && picture.has_strip
            }) || picture.aids.twins.is_some() && picture.instrument.is_none()
                || picture.aids.deadline.is_some() && picture.is_true_scale
                || picture.chart.is_some()
        };
        let beats = self.steps().iter().flat_map(|step| step.beats.iter()).map(|beat| &beat.step);
        let mut runs = self.steps().iter().chain(beats).filter_map(|step| step.run.as_ref());
        // If the learner switched from the step's own picture to the lanes, they use whichever direction has
        // more space.
        let has_lanes =
            self.picture().is_none_or(|picture| picture.instrument.is_none() && !picture.is_world)
                && self
                    .present()
                    .and_then(|step| step.run.as_ref())
                    .is_none_or(|shown| shown.picture.chart.is_none());
        has_lanes && runs.any(|shown| is_rightwards(&shown.picture))
    }
}

/// Returns whether the instrument has a time axis.
pub(crate) fn has_time_axis(spec: &InstrumentSpec) -> bool {
    use InstrumentKind::{Clocks, Cut, History, Roles, Waits};
    matches!(spec.kind, Clocks | Cut | History | Roles | Waits)
}
