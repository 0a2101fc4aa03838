//! Plays beats, the short captioned animations that introduce a lesson step. While a beat is shown, it
//! replaces its step.

use lightcone_course::lesson::beats::Beat;
use lightcone_course::lesson::{ShownRun, Until};
use lightcone_engine::base::{Duration, TrueTime};

use super::frame;
use super::kinds::kind::{Entry, Kind};
use super::{Phase, Stop, pacing};
use crate::state::lesson::display::Camera;
pub use crate::state::msg::lesson::BeatMsg;
use crate::state::msg::lesson::LessonMsg;
use crate::{Model, Msg, Pace};

/// Minimum and maximum duration of one introductory animation (beat) of a lesson step.
const LENGTH: (Duration, Duration) = (Duration::millis(1_500), Duration::secs(4));

/// The view-model of a beat, one of a step's introductory animations.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BeatView {
    /// The zero-based index of this animation (beat) among those that introduce the lesson step.
    pub index: usize,
    /// The number of animations (beats) that introduce the lesson step.
    pub count: usize,
    /// The caption shown with this introductory animation, as safe HTML.
    pub caption: String,
}

/// Returns the view-model of the introductory animation (beat) on screen, or `None` if there is none.
pub fn view(model: &Model) -> Option<BeatView> {
    let guide = model.guide();
    Some(BeatView {
        index: guide.beat.index?,
        count: guide.beats().len(),
        caption: guide.beat.caption.clone(),
    })
}

/// Returns the index of the introductory animation (beat) that the *Back* button opens. Returns `None` if the
/// button opens the previous lesson step instead.
pub fn previous(model: &Model) -> Option<usize> {
    let guide = model.guide();
    let has_task = guide.asks() || guide.task().is_goal();
    let is_behind = guide.beat.is_finished && guide.is_shown && (guide.phase == Phase::Asked || !has_task);
    guide.beat.index.or_else(|| is_behind.then(|| guide.beats().len()))?.checked_sub(1)
}

pub(super) fn update(model: &mut Model, msg: BeatMsg) {
    let (step, count) = (model.guide().step, model.guide().beats().len());
    match (msg, model.guide().beat.index) {
        (BeatMsg::Enable, _) => model.lesson.enable_beats(),
        (BeatMsg::Go(index), _) if index < count && model.guide().is_shown => show(model, step, index),
        (BeatMsg::Next, Some(_)) if pacing::is_outcome_pending(model) => Beats.played(model),
        (BeatMsg::Next, Some(index)) if index + 1 < count => show(model, step, index + 1),
        (BeatMsg::Next, Some(_)) => finish(model),
        (BeatMsg::Skip, Some(_)) => model.enter(step),
        (BeatMsg::Back, _) => match previous(model) {
            Some(index) => show(model, step, index),
            None => model.visit(step.saturating_sub(1)),
        },
        (BeatMsg::Go(_) | BeatMsg::Next | BeatMsg::Skip, _) => {}
    }
}

/// Opens a lesson step at its first introductory animation (beat). Goes straight to the task if there are no
/// animations, or if the step resumes from a link to a position in its run.
pub(super) fn open_step(model: &mut Model, step: usize) {
    if model.guide().opens_with_beats(step) && !model.is_to_play_from() {
        show(model, step, 0);
    } else {
        model.enter(step);
    }
}

/// Shows the beat `index` of `step`.
pub(crate) fn show(model: &mut Model, step: usize, index: usize) {
    model.switch_scene(model.scene_of_step(step));
    model.lesson.enter(model.lesson_id(), step);
    model.lesson.beat_mut().index = Some(index);
    model.lesson.reset_kind();
    Beats.enter(model, Entry::new(None, false));
}

/// Ends the introductory animations (beats) and shows the lesson step's task. The part of the run that they
/// have already shown is not played again.
fn finish(model: &mut Model) {
    let (run, end) = (model.spec(), model.guide().beat.end);
    model.enter(model.guide().step);
    model.lesson.beat_mut().is_finished = true;
    if let Pace::Planned(playing) = model.pace.clone()
        && model.session.is_run_of(&run)
    {
        let to = Stop { at: playing.to(), now: playing.plan.end(), ..Stop::default() };
        frame::play_whole(model, end, to, (Duration::ZERO, LENGTH.1));
    }
}

/// Returns the simulation times at which the introductory animation defined by `shown` starts and ends.
fn interval(shown: &ShownRun) -> Option<(TrueTime, TrueTime)> {
    let instant = |until: &Until| match until {
        Until::Time(at) => Some(*at),
        _ => Some(until.reach(&shown.spec)?.engine.now()),
    };
    Some((instant(shown.asked_at.as_ref()?)?, instant(&shown.until)?))
}

/// Sets the visible time range for the current introductory animation (beat). Animations that continue one
/// another share a range, so that the axis does not jump between them.
fn set_shared_frame(model: &mut Model, shown: &ShownRun) {
    let (beats, place) = (model.guide().beats(), model.guide().beat.index.unwrap_or(0));
    let first = beats[..=place].iter().rposition(|beat| !beat.is_continued).unwrap_or(0);
    let sequence = beats[first..].chunk_by(|_, next| next.is_continued).next().unwrap_or_default();
    let stretches = sequence.iter().filter_map(Beat::run).filter_map(interval);
    let (from, to) = stretches.reduce(|all, own| (all.0.min(own.0), all.1.max(own.1))).unwrap_or_default();
    let room = if from < to { Duration(to.since(from).0 / 14) } else { Duration::secs(1) };
    model
        .lesson
        .set_frame(shown.picture.window.or(Some((TrueTime(from.0.saturating_sub(room.0)), to + room))));
    model.lesson.set_camera(Camera::of_beats(to, model.guide().camera.has_cut));
}

/// Implements a lesson step's behaviour while one of its introductory animations (beats) is on screen.
pub(super) struct Beats;

impl Kind for Beats {
    fn enter(&self, model: &mut Model, _: Entry) {
        let Some(shown) = model.stage_own_run() else { return };
        set_shared_frame(model, &shown);
        let ((from, end), target) =
            (interval(&shown).unwrap_or_default(), model.lesson.target().unwrap_or_default());
        model.seek_to_stop(target);
        model.describe_result();
        let caption = model.guide().told.result.clone();
        let state = model.lesson.beat_mut();
        (state.end, state.caption) = (end, caption);
        frame::play_whole(model, from, Stop { now: end, ..target }, LENGTH);
        model.announce_heading();
    }

    fn played(&self, model: &mut Model) {
        let (target, shown) = (model.lesson.target().unwrap_or_default(), model.present_run().cloned());
        model.pace = Pace::Still;
        model.seek_to_stop(target);
        model.session.rest_at(model.guide().beat.end);
        model.lesson.set_decides(target.event);
        shown.iter().for_each(|shown| model.select(shown));
    }

    fn intercept(&self, model: &mut Model, msg: Msg) -> Option<Msg> {
        match msg {
            Msg::Run | Msg::Step | Msg::Guide(LessonMsg::Advance) => update(model, BeatMsg::Next),
            Msg::StepBack => update(model, BeatMsg::Back),
            Msg::Pause => self.played(model),
            Msg::Guide(LessonMsg::Again) => self.enter(model, Entry::new(None, false)),
            Msg::Network(_) | Msg::Act(_) | Msg::Hand(_) => {}
            _ => {
                // Messages from a host page, a link or the Lab refer to the step's run, not the beat's.
                let is_for_step = match msg {
                    Msg::Guide(own) => {
                        matches!(own, LessonMsg::Show(false) | LessonMsg::Choose(_) | LessonMsg::Commit)
                    }
                    Msg::Open(_) => true,
                    _ => msg.needs_run(),
                };
                if is_for_step {
                    super::flow::reopen_without_animation(model);
                }
                return Some(msg);
            }
        }
        None
    }
}
