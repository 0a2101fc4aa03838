//! Plays and changes the run of a live figure.
//!
//! The model's session is moved directly, not through [`Model::update`]. A step's own behaviour would judge
//! each change against its goal, and seek to where that is decided.

use lightcone_course::lesson::chapter::ChapterFigure;
use lightcone_course::lesson::{Controls, ShownRun, Until};
use lightcone_course::scenes::RunSpec;
use lightcone_diagram::instruments::Effect;
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Act, MessageRef};

use super::{ControlView, FigureMsg, FigureView};
use crate::logic::lesson::{Playing, frame};
use crate::presentation::picture::{PictureCache, PictureKind};
use crate::state::lesson::Stop;
use crate::state::lesson::plan::Plan;
use crate::state::session::{Change, Session};
use crate::{Model, Pace, Selection, View};

/// The minimum and maximum duration of a figure's playback.
const LENGTH: (Duration, Duration) = (Duration::secs(2), Duration::secs(8));

/// The maximum duration of the playback that follows a change.
const MAX_REPLAY: Duration = Duration::secs(3);

/// How many times longer a changed run may become, if the step has no time window.
const MAX_GROWTH: u64 = 3;

/// The state of the solved step, from which every change starts.
struct Initial {
    run: RunSpec,
    /// The step's run as it is shown, or `None` if the lesson has no run up to this step.
    shown: Option<ShownRun>,
    view: View,
    frame: Option<(TrueTime, TrueTime)>,
    end: Stop,
    /// Whether the chapter sets the end, so that it is the same for every run.
    is_end_fixed: bool,
    /// The time of the first frame, or `None` if the figure opens at its end.
    first: Option<TrueTime>,
}

/// The run of a live figure.
pub(super) struct LiveRun {
    model: Model,
    cache: PictureCache,
    control: Option<ControlView>,
    initial: Initial,
    /// The control's value.
    value: i64,
    /// Whether the model holds another run than the initial one.
    is_changed: bool,
    /// The point at which the current run's playback ends.
    end: Stop,
    /// The current run's playback, computed on demand.
    plan: Option<Plan>,
    /// The playback time that has passed, or `None` at the end.
    passed: Option<Duration>,
    /// How many times faster than planned the run is playing.
    speed: f64,
}

impl LiveRun {
    /// Takes over a model whose step has been solved.
    pub(super) fn new(model: Model, figure: &ChapterFigure) -> Self {
        let control = figure.control.as_ref().and_then(|it| ControlView::new(&model, it));
        let slider = control.iter().filter(|it| matches!(it, ControlView::Slider { .. }));
        let settings = slider.filter_map(|it| Some(it.dial()?.name.clone())).collect();
        let shown = model.pictured_run().filter(|_| !model.shows_search_result()).cloned();
        let (event, is_over) = (model.guide().decides, model.session.is_over());
        let mut initial = Initial {
            run: model.spec(),
            shown: shown.map(|shown| ShownRun { controls: Controls { settings, ..shown.controls }, ..shown }),
            view: model.view.clone(),
            frame: model.guide().frame,
            end: Stop { at: model.position(), now: model.shown_now(), event, is_over },
            is_end_fixed: false,
            first: figure.first.as_deref().and_then(parse_time),
        };
        if let Some(end) = figure.until.as_deref().and_then(parse_time) {
            initial.fix_end(end.min(model.engine().setup().horizon));
        }
        let mut run = Self {
            value: control.as_ref().map_or(0, ControlView::initial_value),
            end: initial.end,
            model,
            cache: PictureCache::still(),
            control,
            initial,
            is_changed: false,
            plan: None,
            passed: None,
            speed: 1.0,
        };
        run.show_first_frame();
        run
    }

    pub(super) fn control(&self) -> Option<&ControlView> {
        self.control.as_ref()
    }

    pub(super) fn update(&mut self, msg: FigureMsg) {
        match msg {
            FigureMsg::Play => {
                self.speed = 1.0;
                self.go_to(self.passed.unwrap_or(Duration::ZERO), true);
            }
            FigureMsg::Replay => {
                self.speed = (self.plan().length().0 as f64 / MAX_REPLAY.0 as f64).max(1.0);
                self.go_to(Duration::ZERO, true);
            }
            FigureMsg::Pause => self.pause(),
            FigureMsg::Tick(more) => {
                if let Some(passed) = self.passed.filter(|_| self.is_playing()) {
                    self.go_to(passed + Duration((more.0 as f64 * self.speed) as u64), true);
                }
            }
            FigureMsg::Seek(fraction) => {
                let length = self.plan().length();
                self.go_to(Duration((length.0 as f64 * fraction).ceil() as u64), false);
            }
            FigureMsg::Set(value) => self.set(value),
            FigureMsg::Drag(effect, value) if self.control().is_some_and(|it| it.owns(&effect)) => {
                match effect {
                    Effect::Dial(_) => self.set(value),
                    Effect::Delay(name) => self.delay(name, Duration(value.max(0).unsigned_abs())),
                    Effect::View(name) => {
                        self.pause();
                        self.model.page.instrument.positions.insert(name, value);
                    }
                }
            }
            FigureMsg::Drag(..) => {}
            FigureMsg::Select(event) => {
                self.pause();
                let event = event.filter(|it| it.index() < self.model.trace().len());
                self.model.view.selection = event.map_or(Selection::Nothing, Selection::Event);
            }
            FigureMsg::Reset => {
                self.model.page.instrument.positions.clear();
                self.load_initial();
                self.show_first_frame();
            }
        }
    }

    pub(super) fn view(&mut self, size: (f64, f64), is_phone: bool) -> FigureView {
        let mut picture = self.cache.interactive(&self.model, size, is_phone);
        picture.handles.retain(|handle| self.control().is_some_and(|it| it.owns(&handle.effect)));
        let playback = self.passed.zip(self.plan.as_ref());
        let progress = playback.map_or(1.0, |(passed, plan)| passed.0 as f64 / plan.length().0 as f64);
        let has_playback = self.model.pictured_run().is_some() && self.start() < self.end.now;
        FigureView {
            picture,
            value: self.value,
            progress: has_playback.then_some(progress),
            time: super::format_time(self.shown_time(), self.initial.end.now),
            is_playing: self.is_playing(),
            selected: super::selected(&self.model),
            ..FigureView::default()
        }
    }

    /// Returns the time that the picture shows, which stays within the step's time window.
    fn shown_time(&self) -> TrueTime {
        let now = self.model.shown_now();
        let frame = self.model.frame().filter(|_| self.initial.has_window());
        frame.map_or(now, |(_, end)| now.min(end))
    }

    fn is_playing(&self) -> bool {
        self.model.pace != Pace::Still
    }

    /// Returns the simulation time at which playback starts.
    fn start(&self) -> TrueTime {
        // Unless the step sets a window, the frame may cover only the latest events.
        let model = &self.model;
        let shows_frame = PictureKind::of(model) == PictureKind::Lanes || model.has_timed_instrument();
        let frame =
            if shows_frame { model.frame() } else { model.pictured_run().and_then(|it| it.picture.window) };
        frame.map_or(TrueTime::ZERO, |(from, _)| from)
    }

    fn plan(&mut self) -> &Plan {
        let (model, from, to) = (&self.model, self.start(), self.end.now);
        self.plan.get_or_insert_with(|| match model.pictured_run() {
            Some(shown) => frame::plan_whole(model, shown, from, to, LENGTH),
            None => Plan::even(to, to, Duration::ZERO),
        })
    }

    fn pause(&mut self) {
        if let Some(passed) = self.passed.filter(|_| self.is_playing()) {
            self.go_to(passed, false);
        }
    }

    /// Shows the run as it is after playing for `passed`.
    fn go_to(&mut self, passed: Duration, is_playing: bool) {
        let plan = self.plan().clone();
        if passed >= plan.length() {
            return self.go_to_end();
        }
        self.passed = Some(passed);
        let model = &mut self.model;
        (model.view.selection, model.view.second, model.view.cut) = (Selection::Nothing, None, None);
        model.lesson.set_decides(None);
        model.session.rest_at(plan.instant(passed));
        model.tick_planned(Playing { plan, passed: Duration::ZERO, to: self.end.at }, passed);
        if !is_playing {
            model.pace = Pace::Still;
        }
    }

    fn go_to_end(&mut self) {
        self.passed = None;
        // The cache remembers recent changes to the nodes' state, and would highlight them.
        self.cache = PictureCache::still();
        let model = &mut self.model;
        model.pace = Pace::Still;
        model.seek_to_stop(self.end);
        model.session.rest_at(self.end.now);
        model.lesson.set_decides(self.end.event);
        match self.initial.shown.as_ref().filter(|_| self.is_changed) {
            Some(shown) => model.select(shown),
            None => model.view = self.initial.view.clone(),
        }
    }

    /// Shows the end of the loaded run, with the picture of `shown`.
    fn show(&mut self, shown: Option<ShownRun>, frame: Option<(TrueTime, TrueTime)>, end: Stop) {
        let lesson = &mut self.model.lesson;
        if let Some(shown) = shown {
            lesson.override_run(shown);
        }
        let mut camera = lesson.guide().camera.clone();
        camera.end = Some(end.now);
        lesson.set_camera(camera);
        lesson.set_frame(frame);
        (self.end, self.plan) = (end, None);
        self.go_to_end();
    }

    fn load_initial(&mut self) {
        self.value = self.control().map_or(0, ControlView::initial_value);
        if std::mem::take(&mut self.is_changed) {
            self.model.load(&self.initial.run);
            self.model.view = self.initial.view.clone();
        }
    }

    fn show_initial(&mut self) {
        self.show(self.initial.shown.clone(), self.initial.frame, self.initial.end);
    }

    fn show_first_frame(&mut self) {
        self.show_initial();
        if let Some(first) = self.initial.first {
            let passed = self.plan().passed_at(first);
            self.go_to(passed, false);
        }
    }

    fn set(&mut self, value: i64) {
        let value = match self.control() {
            Some(ControlView::Slider { row, .. }) => value.clamp(row.least, row.most),
            Some(ControlView::Choices { options, .. }) if options.iter().any(|it| it.0 == value) => value,
            Some(ControlView::Lost(_)) => value.clamp(0, 1),
            _ => return,
        };
        if value == self.value {
            return self.go_to_end();
        }
        self.load_initial();
        if value == self.value {
            return self.show_initial();
        }
        self.value = value;
        let (mut run, mut acts) = (self.initial.run.clone(), Vec::new());
        let mut settings = run.settings().clone();
        settings
            .dials
            .extend(self.control().and_then(ControlView::dial).map(|row| (row.name.clone(), value)));
        if let Some(ControlView::Lost(names)) = self.control() {
            acts.extend(names.iter().map(|name| (*name, None)));
        }
        match run.set(settings) {
            Ok(()) => self.rerun(run, acts),
            Err(_) => self.update(FigureMsg::Reset),
        }
    }

    fn delay(&mut self, name: MessageRef, by: Duration) {
        self.rerun(self.model.spec(), vec![(name, (by > Duration::ZERO).then_some(Act::Delay(name, by)))]);
    }

    /// Shows the loaded run again with the settings of `run`. Each entry of `acts` replaces what is done to a
    /// message.
    fn rerun(&mut self, run: RunSpec, acts: Vec<(MessageRef, Option<Act>)>) {
        self.is_changed = true;
        let (model, limit) = (&mut self.model, self.initial.limit());
        if acts.is_empty() && run.tape.actions().is_empty() {
            model.load(&run);
        } else {
            // Recorded actions refer to turns, which the change renumbers. A rerun repeats those that have
            // happened at their original times.
            model.run_up_to(limit);
            let mut schedule = model.session.timed_schedule();
            for (name, act) in acts {
                schedule.restore(name);
                if let Some(act) = act {
                    schedule.add_by_number(act);
                }
            }
            model.session.begin_rerun(
                run,
                &schedule,
                limit,
                Change { says: String::new(), fault: None, dial: None },
            );
            model.session.advance_rerun(u32::MAX);
            model.change_session(Session::finish_rerun);
        }
        let initial = &self.initial;
        let (until, end) = initial.end_of(&model.spec());
        let is_longer = !initial.has_window() && end.now > initial.end.now;
        let frame = initial.frame.map(|frame| if is_longer { including(frame, end.now) } else { frame });
        self.show(initial.shown.clone().map(|shown| ShownRun { until, ..shown }), frame, end);
    }
}

impl Initial {
    /// Makes every run end at `end`, or at the step's own end if that is later.
    fn fix_end(&mut self, end: TrueTime) {
        self.is_end_fixed = true;
        let Some(shown) = self.shown.as_mut().filter(|_| end > self.end.now) else { return };
        shown.until = Until::Time(end);
        self.end = Stop { event: self.end.event, ..stop_at(&self.run, end) };
        self.frame = self.frame.map(|frame| including(frame, end));
    }

    fn has_window(&self) -> bool {
        self.shown.as_ref().is_some_and(|shown| shown.picture.window.is_some())
    }

    /// Returns the latest time at which a changed run may end.
    fn limit(&self) -> TrueTime {
        let end = self.end.now;
        match self.frame.filter(|_| !self.is_end_fixed) {
            Some((_, to)) if self.has_window() => end.max(to),
            Some((from, _)) if from < end => from + Duration(end.since(from).0.saturating_mul(MAX_GROWTH)),
            _ => end,
        }
    }

    /// Returns the stopping condition for a changed run, and where it is met. The run never ends earlier than
    /// the initial one. It ends later if the change postpones the step's result or, within the step's time
    /// window, prevents it.
    fn end_of(&self, run: &RunSpec) -> (Until, Stop) {
        let at = |end: TrueTime| (Until::Time(end), stop_at(run, end));
        let Some(until) = self.shown.as_ref().map(|it| &it.until) else { return at(self.end.now) };
        match until.reach(run).map(|reached| Stop::exact(until, &reached)) {
            Some(stop) if stop.is_over && stop.now <= self.limit() => {
                (until.clone(), Stop { now: stop.now.max(self.end.now), ..stop })
            }
            Some(stop) if stop.now <= self.end.now => {
                let (until, end) = at(self.end.now);
                (until, Stop { event: stop.event, ..end })
            }
            Some(stop) if stop.now <= self.limit() => (until.clone(), stop),
            _ => at(if self.has_window() { self.limit() } else { self.end.now }),
        }
    }
}

fn stop_at(run: &RunSpec, time: TrueTime) -> Stop {
    let until = Until::Time(time);
    until.reach(run).map(|reached| Stop::exact(&until, &reached)).unwrap_or_default()
}

/// Returns the time range, extended with a margin if it ends before `time`.
fn including((from, to): (TrueTime, TrueTime), time: TrueTime) -> (TrueTime, TrueTime) {
    (from, if time <= to { to } else { time + Duration(time.since(from).0 / 14) })
}

/// Parses a time such as `2.5 s` or `300ms`.
fn parse_time(text: &str) -> Option<TrueTime> {
    let number = text.strip_suffix('s')?;
    let (number, nanos) = number.strip_suffix('m').map_or((number, 1e9), |number| (number, 1e6));
    Some(TrueTime((number.trim().parse::<f64>().ok()? * nanos).round() as u64))
}
