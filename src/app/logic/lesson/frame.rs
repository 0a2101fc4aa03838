//! Chooses a step's frame (the visible time window of its run) and controls playback within it.

pub(crate) mod aids;
pub(crate) mod camera;

use lightcone_course::lesson::{Along, ShownRun, Task};
use lightcone_course::scenes::{RunSpec, by_hand, plots};
use lightcone_diagram::{is_left_out, is_of_conversation};
use lightcone_engine::base::{Duration, EventId, TrueTime};
use lightcone_engine::sim::{Act, Ended, Position, Recording, Trace};

pub(crate) use self::camera::reserved_lanes;
use super::{Phase, Stop, replay};
use crate::state::lab::undo::Detour;
use crate::state::lesson::kind::ByHand;
use crate::state::lesson::plan::{Plan, Playing};
use crate::state::session::{self, after_turn};
use crate::{Model, Pace, Panel};

/// Minimum and maximum duration of the playback that leads to an answer.
pub(super) const REVEAL_DURATION: (Duration, Duration) = (Duration::ZERO, Duration::secs(8));

/// Maximum playback time for a move in a game, or for a lesson step that specifies no time range. The diagram
/// shows as many events as can be played one by one in this time.
pub(super) const PLAYBACK_BUDGET: Duration = Duration::secs(12);

/// Playback duration of a run that is shown as a chart. Such a run plays at constant speed.
const CHART_PLAYBACK: Duration = Duration::secs(5);

/// Number of recent events shown on the lanes below a chart.
const LATEST: usize = 16;

impl Model {
    /// Returns the visible time window, which may be shorter on a narrow screen.
    pub(crate) fn visible_frame(&self, is_narrow: bool) -> Option<(TrueTime, TrueTime)> {
        let narrow = self.active_kind().hand().filter(|_| is_narrow).and_then(ByHand::narrow_frame);
        narrow.or(self.guide().frame)
    }

    /// Returns the labels of the events that are hidden from the picture.
    pub(crate) fn hidden_labels(&self) -> &[String] {
        if let Some(routine) = self.run_kind().routine_labels() {
            return if self.page.is_open(Panel::Heartbeats) { &[] } else { routine };
        }
        let shows_all = self.guide().is_cluster() && self.page.is_open(Panel::Heartbeats);
        self.pictured_run().filter(|_| !shows_all).map_or(&[], |shown| &shown.picture.without)
    }

    /// Seeks past the interventions that the lesson schedules at fixed times, and past the learner's moves in
    /// a goal or a protocol. A rerun needs this, because it repeats only interventions that have happened.
    pub(crate) fn pass_timed_acts(&mut self) {
        let actions = self.engine().tape().actions();
        let has_moves = matches!(self.guide().task(), Task::Goal(_))
            && self.present_run().is_some_and(|shown| shown.spec.tape.actions() != actions);
        let must_keep = self.features().is_previewed
            || self.guide().is_shown
                && !self.is_by_hand()
                && (has_moves || actions.iter().any(|action| matches!(action.act, Act::Idle(_))));
        let end = actions.last().map(|last| Position { turn: last.after_turn, actions: actions.len() });
        if let Some(end) = end.filter(|end| must_keep && self.position() < *end) {
            if self.features().is_previewed {
                self.undo.detour = Some(Detour { from: self.position(), instant: self.shown_now(), to: end });
            }
            self.seek(end);
        }
    }

    /// Returns the full time range of the lesson step's diagram. During playback, only the elapsed part of
    /// this range is displayed.
    pub(super) fn framing(&self, shown: &ShownRun) -> Option<(TrueTime, TrueTime)> {
        if shown.picture.window.is_some() {
            return shown.picture.window;
        }
        // The window must also be large enough for the goal's solution.
        let solution = self.pictured_task().solution();
        let found = solution.and_then(|run| shown.until.reach(run));
        let asked_then = solution.zip(shown.asked_at.as_ref()).and_then(|(run, until)| until.reach(run));
        let solved = found.into_iter().chain(asked_then).map(|reached| reached.engine.now());
        let end = self.lesson.target().map(|target| target.now).into_iter().chain(solved).max()?;
        let asked = Stop::of_question(shown).map_or(TrueTime::ZERO, |asked| asked.now);
        let end = end.max(asked);
        let from = self.plan(shown, TrueTime::ZERO, end, PLAYBACK_BUDGET).start();
        let room = Duration(end.since(from).0 / 14);
        Some((TrueTime(from.0.saturating_sub(room.0)), end + room))
    }

    /// Plans the playback between `from` and `to`, paced by the events on the visible lanes.
    pub(crate) fn plan(&self, shown: &ShownRun, from: TrueTime, to: TrueTime, max: Duration) -> Plan {
        Plan::new(
            instants(self, shown, &shown.spec, shown.picture.window.unwrap_or((from, to)), to),
            from,
            to,
            max,
        )
    }

    /// Returns the maximum value of the step's chart in `trace`, or 0 if it has no chart.
    pub(super) fn chart_maximum(&self, shown: &ShownRun, trace: &Trace) -> u64 {
        let Some(id) = &shown.picture.chart else { return 0 };
        let plots = plots::of(self.scene().id, trace);
        let lines = plots.iter().filter(|plot| plot.id == id).flat_map(|plot| &plot.lines);
        lines.flat_map(|line| &line.points).map(|point| point.1).max().unwrap_or(0)
    }

    /// Scrolls the lanes below a chart to the most recent events once playback has stopped.
    pub(crate) fn follow_chart(&mut self) {
        let Some(shown) = self.pictured_run().filter(|shown| shown.picture.chart.is_some()) else {
            return;
        };
        if self.is_moving() || !self.guide().is_shown {
            return;
        }
        let (lanes, trace) = (self.view.drawn_lanes(), self.trace());
        let is_shown = |event: &EventId| {
            let is_on_lane = lanes.is_empty() || lanes.contains(&trace.node(*event));
            is_on_lane
                && !is_left_out(trace, &shown.picture.without, *event)
                && (!shown.picture.only_conversation || is_of_conversation(trace, &lanes, *event))
        };
        let now = self.shown_now();
        let last = trace.events().rev().filter(is_shown).take(LATEST).last();
        let from = last.map_or(TrueTime::ZERO, |event| trace.at(event));
        let room = Duration((now.since(from).0 / 14).max(1));
        self.lesson.set_frame(Some((TrueTime(from.0.saturating_sub(room.0)), now + room)));
    }

    /// Plays the run up to `to`, taking at most `max` of real time. Playback starts at `from`, or later if it
    /// would otherwise take too long.
    pub(super) fn play(&mut self, from: TrueTime, to: Stop, max: Duration) {
        let plan = match self.present_run().cloned() {
            Some(shown) if !self.lesson.reduces_motion() && shown.picture.chart.is_some() => {
                Plan::even(from, to.now, max.min(CHART_PLAYBACK))
            }
            Some(shown) if !self.lesson.reduces_motion() => self.plan(&shown, from, to.now, max),
            _ => Plan::new([], to.now, to.now, max),
        };
        start(self, plan, to.at);
    }

    /// Seeks to just after the last turn at or before `instant`.
    pub(crate) fn run_up_to(&mut self, instant: TrueTime) {
        let reached = self.wind(|run| {
            while is_due(run, instant) && run.step().is_ok() {}
            if run.engine().now() <= instant {
                return Ok(());
            }
            // The last turn overshot, because only a hop or a cancelled timer was due before `instant`.
            let turn =
                (0..=run.position().turn).rev().find(|turn| run.engine().trace().turn_at(*turn) <= instant);
            run.seek(after_turn(run.engine(), turn.unwrap_or(0))).map(|()| _ = is_due(run, instant))
        });
        if let Err(ended) = reached {
            self.announce(ended.to_string());
        }
    }

    /// Advances planned playback by `passed`, the time that has elapsed for the viewer.
    pub(crate) fn tick_planned(&mut self, mut playing: Playing, passed: Duration) {
        playing.passed = playing.passed + passed;
        if playing.passed >= playing.plan.length() {
            return arrive(self, playing.to);
        }
        let instant = playing.plan.instant(playing.passed);
        self.run_up_to(instant);
        self.wind(|run| follow_network_acts(run, playing.to));
        self.pace = Pace::Planned(playing);
    }

    /// Resumes event-by-event playback in a lesson. Stops at the event that answers the step's question or,
    /// if that event has passed, at the end of the run.
    pub(crate) fn play_guided(&mut self) {
        let from = self.shown_now();
        if self.guide().phase == Phase::Playing {
            return self.play_on(from);
        }
        let here = self.position();
        let lanes = self.view.drawn_lanes();
        let breach = self.counterexample().map(|it| it.end.turn).filter(|turn| here.turn < *turn);
        let (end, events) = self.wind(|run| {
            while breach.is_none_or(|turn| run.position().turn < turn) && run.step().is_ok() {}
            let end = Stop { at: run.position(), now: run.engine().now(), ..Stop::default() };
            let trace = run.engine().trace();
            let is_shown = |event: &EventId| lanes.is_empty() || lanes.contains(&trace.node(*event));
            let events: Vec<TrueTime> =
                trace.events().filter(is_shown).map(|event| trace.at(event)).collect();
            // Cannot fail, because the run has been at this position.
            let _ = run.seek(here);
            (end, events)
        });
        if end.at == here {
            self.announce(Ended::Idle.to_string());
            return;
        }
        let plan = if self.present_run().is_some_and(|shown| shown.picture.chart.is_some()) {
            Plan::even(from, end.now, CHART_PLAYBACK)
        } else {
            Plan::new(events, from, end.now, Duration::secs(60 * 60))
        };
        self.pace = Pace::Planned(Playing { plan, passed: Duration::ZERO, to: end.at });
    }
}

/// Plays the current run from `from` to `to` without skipping any visible event.
pub(super) fn play_whole(model: &mut Model, from: TrueTime, to: Stop, length: (Duration, Duration)) {
    let Some(shown) = model.present_run().filter(|_| !model.lesson.reduces_motion()) else {
        return arrive(model, to.at);
    };
    let plan = plan_whole(model, shown, from, to.now, length);
    start(model, plan, to.at);
}

/// Plans a playback that skips no visible event. `length` holds its minimum and maximum duration.
pub(crate) fn plan_whole(
    model: &Model,
    shown: &ShownRun,
    from: TrueTime,
    to: TrueTime,
    length: (Duration, Duration),
) -> Plan {
    if shown.picture.chart.is_some() {
        Plan::even(from, to, length.1.min(CHART_PLAYBACK))
    } else {
        // Spend no playback time outside the visible window.
        let has_lanes = model.instrument().is_none() && !model.page.is_open(Panel::World);
        let frame = model.guide().frame.filter(|_| has_lanes && shown.picture.along == Along::Time);
        let (from, end) = frame.map_or((from, to), |(first, last)| (from.max(first), to.min(last)));
        Plan::whole(
            &instants(
                model,
                shown,
                &model.spec(),
                (frame.map_or(TrueTime::ZERO, |(first, _)| first), end),
                end,
            ),
            from,
            end,
            length,
        )
    }
}

fn start(model: &mut Model, plan: Plan, to: Position) {
    if plan.length() == Duration::ZERO {
        return arrive(model, to);
    }
    model.run_up_to(plan.start());
    model.pace = Pace::Planned(Playing { plan, passed: Duration::ZERO, to });
}

/// Finishes playback at position `to`.
pub(super) fn arrive(model: &mut Model, to: Position) {
    if !replay::finish(model) {
        model.pace = Pace::Still;
        model.seek(to);
        model.step_kind().played(model);
    }
}

/// Returns the times of the visible events within a window, simulating at least up to `end`.
fn instants(
    model: &Model,
    shown: &ShownRun,
    run: &RunSpec,
    (from, to): (TrueTime, TrueTime),
    end: TrueTime,
) -> Vec<TrueTime> {
    let ahead = (model.engine().now() < end).then(|| run_to(run, end));
    let (trace, lanes) =
        (ahead.as_ref().map_or(model.trace(), |run| run.engine().trace()), model.view.drawn_lanes());
    let is_shown = |event: &EventId| {
        (lanes.is_empty() || lanes.contains(&trace.node(*event)))
            && (from..=to).contains(&trace.at(*event))
            && !is_left_out(trace, &shown.picture.without, *event)
            && (!shown.picture.only_conversation || is_of_conversation(trace, &lanes, *event))
    };
    trace.events().filter(is_shown).map(|event| trace.at(event)).collect()
}

/// Simulates `run` up to the time `to`.
fn run_to(run: &RunSpec, to: TrueTime) -> Recording {
    let mut recording = session::record(run);
    while is_due(&mut recording, to) && recording.step().is_ok() {}
    recording
}

/// Immediately applies any recorded interventions that drop or delay the messages just sent. Otherwise, those
/// messages would appear to travel normally until the next simulation turn.
fn follow_network_acts(run: &mut Recording, end: Position) {
    let is_next = |run: &Recording| {
        let here = run.position();
        let next = run.engine().tape().actions().get(here.actions).filter(|_| here.actions < end.actions);
        next.is_some_and(|it| it.after_turn == here.turn && matches!(it.act, Act::Drop(_) | Act::Delay(..)))
    };
    while is_next(run) && matches!(run.follow_tape(), Ok(true)) {}
}

/// Applies any recorded interventions that are due. Then returns whether the simulation has anything
/// scheduled at or before the time `by`.
fn is_due(run: &mut Recording, by: TrueTime) -> bool {
    while by_hand::has_act_due(run.engine()) && run.follow_tape().is_ok() {}
    run.engine().next_at().is_some_and(|next| next <= by)
}
