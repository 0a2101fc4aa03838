//! A step in which the learner changes the run until it meets a target condition. The goal is checked after
//! every change.

use lightcone_course::lesson::{Fact, Reached, ShownRun, Until};
use lightcone_course::scenes::{Evidence, RunSpec};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Act, MessageRef, Position};
use lightcone_words::say;

use super::kind::{Entry, Kind};
use crate::logic::lesson::Stop;
use crate::state::lesson::kind::Goal;
use crate::{Model, Pace, Selection};

impl Kind for Goal {
    fn enter(&self, model: &mut Model, _: Entry) {
        model.stage_own_run();
        self.run_changed(model);
    }

    fn reveal(&self, model: &mut Model) -> bool {
        let is_new = !model.session.is_run_of(&self.solution);
        if is_new {
            model.pace = Pace::Still;
            model.show_solution(&self.solution);
        }
        is_new
    }

    fn run_changed(&self, model: &mut Model) {
        if let Some(attempt) = Attempt::judge(model) {
            attempt.show(model);
            attempt.conclude(model, &|model| {
                let miss = miss_feedback(model, &attempt.shown);
                if !miss.is_empty()
                    && let Some(end) = end_before_delayed_arrival(&attempt.shown, &model.spec())
                {
                    return format!("{miss} {}", say!("network.too-late", end));
                }
                miss
            });
        }
    }
}

/// The result of checking the current run against the step's goal.
pub(super) struct Attempt {
    pub shown: ShownRun,
    /// The point at which the run reaches the goal, and the time of the deciding event. `None` if the goal is
    /// missed.
    pub found: Option<(Stop, TrueTime)>,
    /// The point at which playback stops. This is where the goal is reached or where the lesson step pauses
    /// for input (`asked at`), whichever is later. See also [`plays_to_end`].
    pub end: Option<Stop>,
    /// Whether the current run meets the goal's conditions. The goal may also have conditions on other runs,
    /// which can still fail.
    pub is_right_here: bool,
}

impl Attempt {
    pub(super) fn judge(model: &Model) -> Option<Self> {
        let (shown, run) = (model.guide().present()?.run.clone()?, model.spec());
        let shows_all = |reached: &Reached, of_other_runs: bool| {
            let evidence = Evidence::new(&reached.engine, &run, reached.is_over);
            let mut facts = shown.shows.iter().filter(|fact| matches!(fact, Fact::If(..)) == of_other_runs);
            facts.all(|fact| fact.is_shown(&evidence))
        };
        let reached = shown.until.reach(&run).filter(|reached| shows_all(reached, false));
        let is_right_here = reached.is_some();
        let reached = reached.filter(|reached| shows_all(reached, true));
        // The Lab does not run ahead, so it must not report a goal that has not been reached yet.
        let found = reached
            .map(|reached| (Stop::exact(&shown.until, &reached), deciding_time(&reached)))
            .filter(|(found, _)| model.guide().is_shown || found.at.turn <= model.position().turn);
        let reach = |until: &Until| {
            known_stop(model, until).or_else(|| Some(Stop::exact(until, &until.reach(&run)?)))
        };
        let end = match (shown.asked_at.as_ref().and_then(reach), found.map(|(found, _)| found)) {
            (Some(asked), Some(found)) => Some(if asked.now > found.now { asked } else { found }),
            (_, None) if plays_to_end(model, &shown, &run) => {
                reach(&shown.until).or_else(|| reach(&Until::End))
            }
            (asked, found) => asked.or(found),
        };
        Some(Self { shown, found, end, is_right_here })
    }

    /// Sets the time window for the attempt. In a lesson, also seeks to where the goal is decided.
    pub(super) fn show(&self, model: &mut Model) {
        let (shown, run) = (&self.shown, model.spec());
        if let Some(window) = shown.picture.window {
            self.frame(model, window);
        }
        if model.guide().is_shown {
            // The previous run may have been paused at a later time.
            model.session.rest_at(self.end.map_or(TrueTime::ZERO, |end| end.now));
            match self.end {
                Some(end) => model.seek_to_stop(end),
                None => model.wind(|run| while run.step().is_ok() {}),
            }
            if self.found.is_some() || shown.controls.flips.is_empty() {
                model.select(shown);
            } else {
                // Cones would hide the effect of a switch.
                model.view.selection = Selection::Nothing;
            }
        }
        let is_own_run = *run.settings() == *shown.spec.settings() && run.tape == shown.spec.tape;
        if is_own_run && !shown.controls.flips.is_empty() {
            // With all switches reset, there is no difference to show.
            model.session.set_ghost(None);
        }
        if shown.controls.drag.is_some() {
            model.lesson.set_frame(model.framing(shown));
            keep_dragged_in_sight(model);
        }
    }

    /// Shifts or widens the step's time window to include an event that occurs later than the lesson expects.
    fn frame(&self, model: &mut Model, (from, to): (TrueTime, TrueTime)) {
        let shown = &self.shown;
        if let Some((_, found)) = self.found {
            // A claim may be decided long after the event that breaks it.
            let expected = || model.pictured_task().solution().and_then(|run| shown.until.reach(run));
            let is_late = found > to && expected().is_some_and(|expected| deciding_time(&expected) <= to);
            let late = if is_late { found.since(to).0 + to.since(from).0 / 4 } else { 0 };
            // A delayed message must stay in sight from its send.
            let start = if delayed(shown, &model.spec()).is_empty() { from + Duration(late) } else { from };
            model.lesson.set_frame(Some((start, to + Duration(late))));
        } else if !shown.controls.flips.is_empty() {
            let last = self.end.map_or(to, |end| end.now);
            model.lesson.set_frame(Some((from, to.max(last + Duration(last.since(from).0 / 14)))));
        }
    }

    /// Marks the step as solved if the goal was reached. Otherwise asks again, with the feedback returned by
    /// `miss`.
    pub(super) fn conclude(&self, model: &mut Model, miss: &dyn Fn(&Model) -> String) {
        if let Some((found, _)) = self.found {
            return solved(model, found);
        }
        model.lesson.set_decides(None);
        model.lesson.ask(miss(model));
        model.announce_heading();
    }
}

/// Returns whether a failed attempt plays on to show its consequences, instead of stopping where the lesson
/// step pauses for input (`asked at`).
///
/// It does if the solution is to drop one message, and the view has a fixed node layout (`seats`). No second
/// tap is needed then. The dropped message also stays visible, so the learner can tap it to undo the attempt.
fn plays_to_end(model: &Model, shown: &ShownRun, run: &RunSpec) -> bool {
    model.instrument().is_some_and(|spec| spec.option("seats").is_some())
        && run.tape != shown.spec.tape
        && matches!(model.pictured_task().solving_actions(shown)[..], [action] if matches!(action.act, Act::Drop(_)))
}

/// Records the current run as the goal's solution and shows the step's result.
pub(super) fn solved(model: &mut Model, at: Stop) {
    model.lesson.set_decides(at.event);
    model.record_run();
    model.describe_result();
    model.answered();
}

/// Returns the feedback for a failed attempt, or an empty string if the learner has not changed anything.
pub(super) fn miss_feedback(model: &Model, shown: &ShownRun) -> String {
    let run = model.spec();
    let is_tried = *run.settings() != *shown.spec.settings()
        || run.tape != shown.spec.tape
        || run.program() != shown.spec.program();
    if is_tried && (model.guide().is_shown || model.session.is_over()) {
        let evidence = Evidence::new(model.engine(), &run, model.session.is_over());
        model.guide().task().miss().map(|miss| miss.html(&evidence)).unwrap_or_default()
    } else {
        String::new()
    }
}

/// Returns the messages that the learner has delayed in `run`.
fn delayed(shown: &ShownRun, run: &RunSpec) -> Vec<MessageRef> {
    let is_given = |act: &Act| shown.spec.tape.actions().iter().any(|given| given.act == *act);
    let name = |act: &Act| match act {
        Act::Delay(name, _) if !is_given(act) => Some(*name),
        _ => None,
    };
    run.tape.actions().iter().filter_map(|action| name(&action.act)).collect()
}

/// Returns the time up to which the goal judges `run`, if a message that the learner delayed is still on its way then.
fn end_before_delayed_arrival(shown: &ShownRun, run: &RunSpec) -> Option<TrueTime> {
    let delayed = delayed(shown, run);
    if delayed.is_empty() {
        return None;
    }
    let end = if let Until::Time(end) = shown.until { end } else { run.start().setup().horizon };
    let engine = Until::Time(end).reach(run)?.engine;
    engine.in_flight().iter().any(|packet| delayed.contains(&packet.name)).then_some(end)
}

/// Widens the time window to include the event being dragged.
fn keep_dragged_in_sight(model: &mut Model) {
    let dragged = model.draggable().map(|(event, _)| model.trace().at(event));
    if let Some((at, (from, to))) = dragged.zip(model.guide().frame) {
        model.lesson.set_frame(Some((from, to.max(at + Duration(at.since(from).0 / 14)))));
    }
}

/// Returns the point at which the current run satisfied `until`, if that is known without rerunning it.
fn known_stop(model: &Model, until: &Until) -> Option<Stop> {
    let (turn, event) = match until {
        _ if !model.engine().tape().actions().is_empty() => return None,
        Until::End if model.session.is_over() => (model.position().turn, None),
        Until::Event(pick) if pick.nth.is_some() => {
            let event = pick.find(model.trace())?;
            (model.trace().turn_of(event), Some(event))
        }
        _ => return None,
    };
    let now = event.map_or(model.engine().now(), |event| model.trace().at(event));
    Some(Stop { at: Position { turn, actions: 0 }, now, event, is_over: event.is_none() })
}

/// Returns the time of the event that decides a step, or the time at which the run stopped if there is no
/// such event.
fn deciding_time(reached: &Reached) -> TrueTime {
    reached.event.map_or(reached.engine.now(), |event| reached.engine.trace().at(event))
}
