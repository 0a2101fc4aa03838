//! A manually played step, in which the learner controls playback and intervenes at the displayed time.
//!
//! An act does not pause playback. In a paused run, a command or timeout plays until its messages have
//! arrived. As soon as a goal needs no further act, the run plays on to it. In a goal that takes a single
//! tap, a wrong tap is played out too.

mod attempt;
pub(crate) mod timeline;

use std::sync::{Arc, PoisonError};

use lightcone_course::lesson::Until;
use lightcone_course::scenes::{Evidence, RunSpec};
use lightcone_diagram::is_left_out;
use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{Act, Settings};
use lightcone_words::say;

use self::timeline::{flights, has_landed, seek_to_time};
use super::goal;
use super::kind::{Entry, Kind};
use crate::logic::lab::instrument;
use crate::logic::lesson::{Stop, hand_actions};
use crate::logic::queries;
use crate::logic::queries::subject::Subject;
use crate::state::lesson::kind::{ByHand, HandState, KindState};
use crate::state::msg::lesson::HandMsg;
use crate::state::session::playback::SeekReason;
use crate::{Model, Msg, Pace, Phase, Speed};

/// Playback speed while a visible message is in flight. One real second covers this many message latencies of
/// simulated time.
const SLOW: u64 = 2;
/// Playback speed while no visible message is in flight, in message latencies per real second.
const FAST: u64 = 25;
/// Maximum playback time, in seconds, spent on idle periods before a goal is reached.
const MAX_SECONDS: u64 = 3;
/// How long the run plays after a tap to show its effect, in message latencies.
const AFTER_TAP: u64 = 6;

impl Kind for ByHand {
    fn delegate(&self, model: &Model) -> Option<&Arc<KindState>> {
        let is_live = model.guide().is_shown
            && (Subject::of(model).own_program().is_some() || !model.shows_search_result());
        (!is_live).then_some(&self.plain)
    }

    fn enter(&self, model: &mut Model, entry: Entry) {
        if let Some(plain) = self.delegate(model) {
            return plain.enter(model, entry);
        }
        model.stage_own_run();
        let is_new = entry.played.is_none();
        if let Some((run, at)) = entry.played {
            model.stage(&run);
            model.go(at, SeekReason::Turn);
        } else {
            seek_to_question(model);
        }
        if self.is_goal {
            return self.run_changed(model);
        }
        model.describe_result();
        model.answered();
        if is_new {
            self.start_cluster(model);
        }
    }

    fn leave(&self, model: &mut Model) {
        if let Some(goal) = self.state().goal.filter(|_| model.is_asking()) {
            self.stop_at(model, goal.now);
        }
    }

    fn reveal(&self, model: &mut Model) -> bool {
        self.plain.reveal(model)
    }

    fn tick(&self, model: &mut Model, shown: TrueTime, passed: Duration) -> bool {
        let (stop, speed) = self.state().playing.unwrap_or((shown, model.speed));
        let goal = self.state().goal.filter(|_| model.is_asking());
        let stop = goal.map_or(stop, |goal| goal.now.min(stop));
        timeline::record_beyond(model, shown);
        let (trace, next) = (model.trace(), model.position().turn + 1);
        // The cluster's instrument draws heartbeats too.
        let shows_all = model.guide().is_cluster() && model.instrument().is_some();
        let ahead = shown.since(model.engine().now());
        let packets = model.engine().in_flight();
        let flying = || packets.iter().filter(|packet| !has_landed(packet, ahead));
        let has_news = flying()
            .filter_map(|it| trace.sent(it.message))
            .any(|sent| !is_left_out(trace, model.hidden_labels(), sent));
        let is_busy = has_news || shows_all && flying().next().is_some();
        // In a large picture with long links, the learner needs time to read a message in flight.
        let slow =
            if hand_actions::has_node_buttons(model) || has_news && instrument::shows_free_cluster(model) {
                SLOW / 2
            } else {
                SLOW
            };
        let mut instant =
            Pace::after(shown, passed, if is_busy { Speed(flights(model, slow)) } else { speed });
        // Stop at the next turn, so that a message sent there is seen in flight, unless fast-forwarding to a
        // goal.
        if !is_busy && speed.0 <= flights(model, FAST) && next <= trace.kept_turns() {
            instant = instant.min(trace.turn_at(next).max(shown));
        }
        if instant >= stop {
            self.stop_at(model, stop);
        } else {
            seek_to_time(model, instant);
            model.pace = Pace::Playing(instant);
        }
        true
    }

    fn intercept(&self, model: &mut Model, msg: Msg) -> Option<Msg> {
        if matches!(msg, Msg::Run | Msg::Pause | Msg::Act(_) | Msg::Hand(_)) {
            model.finish_rerun();
        }
        let (shown, horizon) = (model.shown_now(), model.engine().setup().horizon);
        match msg {
            Msg::Run => self.play_until(model, horizon, Speed(flights(model, FAST))),
            Msg::Pause if matches!(model.pace, Pace::Playing(_)) => self.stop_at(model, shown),
            Msg::Pause => {}
            Msg::Act(act) => self.act_at(model, shown, &[act]),
            Msg::Hand(HandMsg::Tap(node)) => self.tap(model, node),
            Msg::Hand(HandMsg::Choose(node)) => self.set(|state| state.node = Some(node)),
            Msg::Hand(HandMsg::Deselect) => self.set(|state| state.node = None),
            Msg::Hand(HandMsg::MendAll) => self.act_at(model, shown, &hand_actions::repairs(model)),
            Msg::Hand(HandMsg::TimeOutAll) => self.act_at(model, shown, &hand_actions::timeouts(model)),
            Msg::Hand(HandMsg::Links(change)) => self.act_at(model, shown, &change.acts(model.engine())),
            Msg::Hand(HandMsg::GoTo(at)) => self.stop_at(model, at.min(horizon)),
            Msg::Hand(HandMsg::Again) => self.start_over(model, model.session.spec().settings().clone()),
            Msg::Dial(ref name, value)
                if !self.is_goal
                    && let Some(settings) = settings_requiring_restart(model, name, value) =>
            {
                self.start_over(model, settings);
                model.caveat = say!("hand.started-over").to_owned();
                model.announce(model.caveat.clone());
            }
            other => return Some(other),
        }
        None
    }

    /// Plays to the goal if the run now reaches it.
    fn run_changed(&self, model: &mut Model) {
        self.set(|state| state.narrow = None);
        let Some(shown) = model.present_run().filter(|_| self.is_goal) else { return };
        let run = model.spec();
        let reached = shown.until.reach(&run).filter(|reached| {
            let evidence = Evidence::new(&reached.engine, &run, reached.is_over);
            shown.shows.iter().all(|fact| fact.is_shown(&evidence))
        });
        let miss = if reached.is_some() { String::new() } else { goal::miss_feedback(model, shown) };
        let goal = reached.map(|reached| Stop::exact(&shown.until, &reached));
        self.set(|state| state.goal = goal);
        let is_behind =
            goal.is_some_and(|goal| goal.at.turn <= model.position().turn && goal.now <= model.shown_now());
        if is_behind && model.guide().phase == Phase::Answered {
            return;
        }
        model.lesson.set_decides(None);
        model.lesson.ask(miss);
        match goal {
            Some(_) if is_behind => self.answer_if_reached(model),
            Some(goal) => self.play_on_to(model, goal.now),
            None => model.announce_heading(),
        }
    }

    /// Completes the goal if the run has reached it, and keeps the current time visible.
    fn updated(&self, model: &mut Model) {
        self.answer_if_reached(model);
        if let Some((frame, narrow)) = timeline::frames(model, self.state().narrow) {
            self.set(|state| state.narrow = Some(narrow));
            model.lesson.set_frame(Some(frame));
        }
    }

    fn hand(&self) -> Option<&Self> {
        Some(self)
    }
}

impl ByHand {
    /// Returns the names of the available controls.
    pub(in crate::logic::lesson) fn controls(&self) -> &[String] {
        &self.controls
    }

    /// Returns the node on which the controls act.
    pub(in crate::logic::lesson) fn node(&self, model: &Model) -> NodeId {
        self.state()
            .node
            .filter(|node| node.index() < model.engine().setup().nodes.len())
            .or_else(|| model.view.lanes.iter().copied().min())
            .unwrap_or(NodeId(0))
    }

    /// Returns whether the learner has explicitly selected a node.
    fn has_chosen(&self) -> bool {
        self.state().node.is_some()
    }

    /// Returns the time window shown on narrow screens.
    pub(in crate::logic::lesson) fn narrow_frame(&self) -> Option<(TrueTime, TrueTime)> {
        self.state().narrow
    }

    fn state(&self) -> HandState {
        *self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn set(&self, change: impl FnOnce(&mut HandState)) {
        change(&mut self.state.lock().unwrap_or_else(PoisonError::into_inner));
    }

    fn tap(&self, model: &mut Model, node: NodeId) {
        self.set(|state| state.node = Some(node));
        let Some(msg) = hand_actions::tap_action(model).and_then(|button| button.msg) else { return };
        if let Some(shown) = self.goal_of_one_tap(model) {
            return self.attempt(model, &shown, msg);
        }
        let instant = model.shown_now();
        self.intercept(model, msg);
        // The next move may have to come before the messages arrive.
        let has_moves =
            model.present_run().is_some_and(|shown| model.pictured_task().solving_actions(shown).len() > 1);
        let is_seen = |sent| !is_left_out(model.trace(), model.hidden_labels(), sent);
        let waits = has_moves
            && model
                .engine()
                .in_flight()
                .iter()
                .any(|packet| model.trace().sent(packet.message).is_some_and(is_seen));
        if !waits && !model.is_moving() && model.shown_now() == instant && self.state().goal.is_none() {
            self.play_on_to(model, (instant + flights(model, AFTER_TAP)).min(model.engine().setup().horizon));
        }
    }

    /// Restarts the run with `settings` and no interventions. The previous run stays in the history.
    fn start_over(&self, model: &mut Model, settings: Settings) {
        model.session.cancel_rerun();
        self.set(|state| state.narrow = None);
        model.restart_with(settings, say!("update.this-is-the-start").to_owned());
        seek_to_question(model);
        self.start_cluster(model);
    }

    /// Starts playback if this is the free-play cluster, unless reduced motion is enabled.
    fn start_cluster(&self, model: &mut Model) {
        if model.guide().is_cluster() && !model.lesson.reduces_motion() {
            self.play_until(model, model.engine().setup().horizon, Speed(flights(model, FAST)));
        }
    }

    fn play_until(&self, model: &mut Model, stop: TrueTime, speed: Speed) {
        self.set(|state| state.playing = Some((stop, speed)));
        model.pace = Pace::Playing(model.shown_now());
    }

    /// Plays up to `stop`, or jumps there if reduced motion is enabled.
    fn play_on_to(&self, model: &mut Model, stop: TrueTime) {
        if model.lesson.reduces_motion() {
            return self.stop_at(model, stop);
        }
        let hurried = Duration(stop.since(model.shown_now()).0 / MAX_SECONDS);
        self.play_until(model, stop, Speed(flights(model, FAST).max(hurried)));
    }

    fn stop_at(&self, model: &mut Model, instant: TrueTime) {
        model.pace = Pace::Still;
        seek_to_time(model, instant);
        model.announce(queries::last_turn(model));
        if instant >= model.engine().setup().horizon {
            // Attempting another turn detects the end of the run, which decides the claims that wait for it.
            if let Err(ended) = model.advance() {
                model.announce(ended.to_string());
                model.caveat = say!("hand.over").to_owned();
            }
        }
        self.answer_if_reached(model);
    }

    /// Applies `acts` at `instant`, which may lie between two turns.
    fn act_at(&self, model: &mut Model, instant: TrueTime, acts: &[Act]) {
        let Some(first) = acts.first() else { return };
        if let Err(why) = model.engine().check(first) {
            model.caveat = say!("update.that-cannot-be-done", why);
            return model.announce(model.caveat.clone());
        }
        model.session.set_ghost(None);
        let (says, is_given) = model.apply_at(instant, acts);
        let is_running = model.is_moving()
            && self.state().playing.is_some_and(|(stop, _)| stop >= model.engine().setup().horizon);
        self.set(|state| state.goal = None);
        if is_given && !is_running {
            self.play_on_to(model, timeline::quiet_after(model, instant));
        }
        self.run_changed(model);
        if model.is_asking() || self.state().goal.is_none() {
            model.announce(says);
        }
    }

    /// Marks the goal as solved once playback has reached it.
    fn answer_if_reached(&self, model: &mut Model) {
        let is_reached = |goal: &Stop| model.is_asking() && goal.now <= model.shown_now();
        let Some(goal) = self.state().goal.filter(is_reached) else { return };
        model.pace = Pace::Still;
        model.session.rest_at(goal.now);
        model.seek_to_stop(goal);
        goal::solved(model, goal);
    }
}

impl Model {
    /// Returns the node that the learner has selected for the manual controls, if any.
    pub fn chosen_node(&self) -> Option<NodeId> {
        self.lesson.kind().hand().filter(|hand| hand.has_chosen()).map(|hand| hand.node(self))
    }
}

/// Checks whether setting the scene parameter `name` to `value` changes the nodes' initial state, and if so
/// returns the new settings. The run must then restart, because the recorded interventions no longer apply.
fn settings_requiring_restart(model: &Model, name: &str, value: i64) -> Option<Settings> {
    let (before, mut settings) = (model.session.spec(), model.session.wanted_settings().clone());
    before.find_dial(name).ok().filter(|(owner, _)| *owner == before.scene.id)?;
    settings.dials.insert(name.to_owned(), value);
    let mut after = before.anew();
    after.set(settings.clone()).ok()?;
    let cards = |run: &RunSpec| run.start().cards(TrueTime::ZERO);
    (cards(before) != cards(&after)).then_some(settings)
}

fn seek_to_question(model: &mut Model) {
    let asked = model.present_run().and_then(|shown| match &shown.asked_at {
        Some(Until::Time(at)) => Some(*at),
        _ => shown.reach_question().map(|asked| asked.engine.now()),
    });
    seek_to_time(model, asked.unwrap_or(TrueTime::ZERO));
}
