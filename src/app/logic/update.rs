//! Defines `Msg` and applies each message to the model.
//!
//! Every message leaves the model in a displayable state, and failures are reported in the status. Must not
//! depend on where messages come from.

pub(crate) mod acting;
mod dispatch;
pub(crate) mod drive;
pub(crate) mod finder;
pub(crate) mod network;
pub(crate) mod presets;
pub(crate) mod rerun;
mod session_changes;
pub(crate) mod view_changes;

use lightcone_analysis::stamps::can_be_told;
use lightcone_course::scenes;
use lightcone_engine::base::{Seed, TrueTime};
use lightcone_engine::sim::{Act, Position, Settings};
use lightcone_words::say;

use crate::logic::address::link::Link;
use crate::logic::lab::rules::predict;
use crate::logic::lab::undo::ChangeKind;
use crate::logic::lab::{pacing, protocol};
use crate::logic::lesson::{protocol_task, replay};
use crate::logic::queries;
use crate::logic::queries::subject::Subject;
use crate::logic::sandbox::debugger;
use crate::logic::update::acting::selects_next_turn;
use crate::state::model::{Dialog, Model};
use crate::state::msg::Msg;
use crate::state::session::history::BranchId;
use crate::state::session::playback::{Pace, SeekReason};
use crate::state::session::until::Until;
use crate::state::session::{Change, Session, after_turn};
use crate::state::titles;
use crate::state::view::{Selection, view_of};

impl Model {
    /// Applies a message in the same way for every scene, ignoring any controls of the scene's own. To behave
    /// like the page, call [`Model::dispatch`].
    pub fn update(&mut self, msg: Msg) {
        let Some(msg) = protocol_task::intercept(self, msg) else { return };
        match msg {
            Msg::Page(change) => return self.page.update(change),
            Msg::Instrument(change) => return self.update_instrument(change),
            Msg::Tick { .. } if self.page.instrument.pointed.is_some() && self.instrument().is_some() => {
                return;
            }
            _ => self.page.instrument.pointed = None,
        }
        let before = msg.is_view_change().then(|| (self.view.clone(), msg.dragged()));
        let moves = msg.needs_run();
        let may_leave = self.may_leave_lesson(&msg);
        self.leave_counterexample_for(&msg);
        let is_step = matches!(msg, Msg::Step | Msg::StepBack | Msg::Seek(_));
        let is_move = moves && !matches!(msg, Msg::Tick { .. }) || matches!(msg, Msg::Guide(_));
        replay::prepare(self, &msg);
        let is_debugging = debugger::prepare(self, &msg);
        // In the Lab, playback leaves the selection alone, since its cones are shown.
        let played_from =
            (self.is_guided() && matches!(msg, Msg::Run | Msg::Tick { .. })).then(|| self.position());
        self.take(msg);
        // No lesson changes a protocol's run, which is saved when the lesson opens.
        if self.is_guided() && !self.features().is_standalone {
            self.undo.clear();
        }
        if is_debugging && (is_step || played_from.is_some_and(|from| from != self.position())) {
            debugger::follow_transport(self);
        }
        replay::begin(self);
        if is_step || is_move {
            self.lesson.set_stepped_to(is_step.then(|| self.position()));
        }
        if may_leave {
            self.leave_lesson_view();
        }
        if moves {
            self.step_kind().moved(self);
        }
        self.sync_compared_runs();
        self.follow_chart();
        self.step_kind().updated(self);
        if let Some((before, dragged)) = before {
            self.view_history.keep(before, &self.view, dragged);
        }
    }

    pub(crate) fn take(&mut self, msg: Msg) {
        let shown = self.shown_now();
        if !matches!(msg, Msg::Tick { .. }) {
            self.undo.close_step();
        }
        if !matches!(msg, Msg::Tick { .. } | Msg::Dial(..) | Msg::Network(crate::NetworkMsg::Delay(..))) {
            self.session.end_setting_adjustment();
            self.caveat.clear();
        }
        let Some(msg) = self.step_kind().intercept(self, msg) else { return };
        let is_setting = matches!(
            msg,
            Msg::Assume(..) | Msg::Dial(..) | Msg::Preset(..) | Msg::FromNowOn(_) | Msg::Network(_)
        );
        if msg.needs_run() && !is_setting || msg == Msg::Pause {
            self.finish_rerun();
            if msg != Msg::Run {
                self.session.rest_at(TrueTime::ZERO);
            }
        }
        // Changing the run or the position invalidates the quiz question.
        if is_setting || msg.needs_run() || matches!(msg, Msg::Guide(_) | Msg::Order(..)) {
            self.lesson.end_quiz(&mut self.view);
        }
        if !Subject::of(self).can_run() && msg.needs_run() {
            self.announce(say!("update.a-log-is-what"));
            return;
        }
        match msg {
            Msg::Step => self.step(),
            Msg::StepBack => self.step_back(),
            Msg::StepNode(node) => self.run_until(Until::Event(None, Some(node))),
            Msg::Run if self.guide().is_shown => self.play_guided(),
            Msg::Run if pacing::is_by_events(self) => pacing::play(self),
            Msg::Run => {
                self.pace = Pace::Playing(self.shown_now());
                self.announce(say!("update.running", speed = self.speed.says()));
            }
            Msg::Pause => self.pause(),
            Msg::Reset => self.change_run(ChangeKind::Restart, Self::reset),
            Msg::ToEnd => self.go_to_end(),
            Msg::Until(until) => {
                self.dialog = None;
                self.run_until(until);
            }
            Msg::Tick { passed, turns_most } => self.tick(passed, turns_most),
            Msg::Speed(speed) => {
                (self.speed, self.page.pacing) = (speed, None);
                self.announce(say!("update.speed", speed = speed.says()));
            }
            Msg::Seek(turn) => self.go(after_turn(self.engine(), turn), SeekReason::Turn),
            Msg::Branch(branch, position) => self.go_to_branch(branch, position),
            Msg::Act(act) => self.by_hand(&act, shown),
            Msg::Network(what) => self.play_network(what),
            Msg::DeliverNow(name) => self.act_and_step(&Act::Deliver(name)),
            Msg::Choose(choice) => self.choose(choice),
            Msg::Assume(fault, held) => self.assume(fault, held),
            Msg::Dial(name, value) => self.dial(&name, value),
            Msg::FromNowOn(is_from_now_on) => {
                self.is_from_now_on = is_from_now_on;
                self.announce(if is_from_now_on {
                    say!("update.switches-and-dials-act").to_owned()
                } else {
                    say!("update.switches-and-dials-act-2").to_owned()
                });
            }
            Msg::Preset(title, settings) => self.preset(&title, &settings),
            Msg::Guide(what) => self.update_lesson(what),
            Msg::Order(settings, tape) => self.show_order(settings, tape),
            Msg::Quiz(what) => self.quizzing(what),
            Msg::Scene(id) => self.open_scene(&id),
            Msg::Seed(text) => self.change_run(ChangeKind::Restart, |model| model.reseed(&text)),
            Msg::ViewAs(view_as) => self.view_as(view_as),
            Msg::Clock(id) => {
                if let Some(clock) =
                    lightcone_engine::clocks::find(&id).filter(|clock| can_be_told(clock, self.trace()))
                {
                    self.view.clock = id;
                    self.announce(say!("update.the-diagram-shows-the", title = titles::clock(clock)));
                }
            }
            Msg::Axis(axis) => self.view.axis = axis,
            Msg::Lane(node, is_shown) => self.show_lane(node, is_shown),
            Msg::Lanes(lanes) => self.view.lanes = lanes,
            Msg::Look(change) => self.look(change),
            Msg::Compare(change) => self.compare(change),
            Msg::Find(find) => self.find(find),
            Msg::Select(selection) => {
                self.view.selection = selection;
                if self.features().has_dots && !matches!(selection, Selection::Event(_)) {
                    self.view.second = None;
                }
                self.compared.deselect();
                self.announce(queries::selected(self));
            }
            Msg::GoTo(event) if !Subject::of(self).can_run() => {
                self.take(Msg::Select(Selection::Event(event)));
            }
            Msg::GoTo(event) => {
                self.pace = Pace::Still;
                if event.index() < self.trace().kept_events() {
                    let turn = self.trace().turn_of(event);
                    self.update(Msg::Seek(turn));
                    self.update(Msg::Select(Selection::Event(event)));
                }
            }
            Msg::Open(text) => self.open_link(&text),
            Msg::Execution(place) => self.choose_execution(place),
            Msg::CloseLog => {
                self.close_log();
                self.announce(say!("update.back-at", title = titles::scene(self.scene())));
            }
            Msg::Dialog(dialog) => {
                self.step_kind().intercept(self, Msg::Pause);
                self.pause();
                self.dialog = Some(dialog);
            }
            Msg::Close => self.dialog = None,
            Msg::Hand(_) => {}
            Msg::Instrument(change) => self.update_instrument(change),
            Msg::Page(change) => self.page.update(change),
            Msg::Dismiss(place) => {
                if place < self.notices.len() {
                    self.notices.remove(place);
                }
            }
        }
    }

    pub(crate) fn step(&mut self) {
        self.pace = Pace::Still;
        // An act that forces an event is redone together with that event's turn.
        let is_let = self.session.next_action_here().is_some_and(selects_next_turn);
        let together = if self.session.has_action_here() { self.session.actions_in_next_step() } else { 1 };
        let mut done = (0..together).try_for_each(|_| self.advance());
        if is_let && done.is_ok() && !self.session.has_action_here() {
            done = self.advance();
        }
        match done {
            Ok(()) => {
                self.announce(queries::last_turn(self));
                self.note_stop();
            }
            Err(ended) => self.announce(ended.to_string()),
        }
    }

    fn step_back(&mut self) {
        self.pace = Pace::Still;
        let Position { turn, actions } = self.position();
        let last = actions.checked_sub(1).and_then(|last| self.engine().tape().actions().get(last));
        let to = match last {
            Some(action) if action.after_turn == turn => {
                Position { turn, actions: actions - self.session.actions_in_previous_step() }
            }
            Some(action) if action.after_turn + 1 == turn && selects_next_turn(&action.act) => {
                Position { turn: turn - 1, actions: actions - 1 }
            }
            _ if turn > 0 => Position { turn: turn - 1, actions },
            _ if self.session.can_undo_preset() => return self.take_preset_back(),
            _ => {
                self.announce(say!("update.this-is-the-start"));
                return;
            }
        };
        self.seek(to);
        self.announce(queries::last_turn(self));
        self.note_stop();
    }

    fn pause(&mut self) {
        if self.is_moving() {
            self.pace = Pace::Still;
            self.announce(queries::last_turn(self));
            self.note_stop();
        }
    }

    /// Restarts the scene with its default seed and settings, and no manual acts.
    fn reset(&mut self) {
        self.pace = Pace::Still;
        self.session.set_ghost(None);
        let scene = self.scene();
        if self.session.spec().seed != scene.seed {
            self.become_another(Self::of(self.session.spec().anew(), self.view.clone()));
        } else if self.session.is_modified() {
            self.change_session(Session::reset);
        } else {
            self.seek(Position::default());
        }
        if !self.guide().is_shown {
            self.step_kind().run_changed(self);
        }
        self.effect = None;
        self.announce(say!("update.the-scene-as-it"));
    }

    fn assume(&mut self, fault: String, held: bool) {
        if self.is_from_now_on && self.position() != Position::default() {
            return self.by_hand(&Act::Assume { fault, held }, self.shown_now());
        }
        let Some(entry) = lightcone_faults::find(&fault) else { return };
        let mut settings = self.session.wanted_settings().clone();
        if self.scene().breaks.contains(&entry.id) == held {
            settings.assume.insert(fault, held);
        } else {
            settings.assume.remove(&fault);
        }
        let says = format!(
            "{}: {}.",
            titles::fault(entry),
            if held { say!("update.held") } else { say!("update.not-any-more") }
        );
        self.rerun(settings, Change { says, fault: Some(entry.id), dial: None });
        self.follow_switch(entry.id, held);
    }

    fn dial(&mut self, name: &str, value: i64) {
        let found = self.session.spec().find_dial(name).map(|(owner, dial)| (owner.to_owned(), dial));
        let (owner, dial) = match found {
            Ok(found) => found,
            Err(bad) => return self.announce(say!("update.that-cannot-be-done-2", bad)),
        };
        if self.is_from_now_on && owner != self.scene().id && self.position() != Position::default() {
            self.by_hand(
                &Act::Turn { fault: owner.clone(), dial: dial.id.to_owned(), value },
                self.shown_now(),
            );
            // The parameters of a disabled fault have no effect, so warn the user.
            let is_held = self.engine().fault(&owner).is_some_and(|(is_held, _)| is_held);
            if let Some(entry) = lightcone_faults::find(&owner).filter(|_| is_held) {
                self.status.append(&say!("update.no-effect", what = titles::fault(entry)));
            }
            return;
        }
        let mut settings = self.session.wanted_settings().clone();
        settings.dials.insert(name.to_owned(), value);
        let run = self.session.spec();
        for (companion, wanted) in run.companions(name, value) {
            // A companion that the user has changed wins.
            if protocol::current(self).map_or(&run.anew(), |it| &it.run.spec).has_same_dial(run, companion) {
                settings.dials.insert(companion.to_owned(), wanted);
            }
        }
        let says = format!("{}: {}.", titles::dial(&owner, dial), titles::dial_value(&owner, dial, value));
        let fault = lightcone_faults::find(&owner).map(|entry| entry.id);
        self.rerun(settings, Change { says, fault, dial: Some(name.to_owned()) });
    }

    pub(crate) fn restart_with(&mut self, settings: Settings, says: String) {
        self.pace = Pace::Still;
        let status = match self.change_session(|session| session.start_anew(settings)) {
            Ok(()) => says,
            Err(why) => say!("update.that-cannot-be-done-3", why),
        };
        self.announce(status);
    }

    fn open_scene(&mut self, id: &str) {
        if scenes::find(id).is_some() {
            self.close_log();
            protocol::leave(self);
        }
        if id == self.scene().id {
            // A step of another lesson may be running this scene.
            let is_own_lesson = id == self.lesson_id();
            if !is_own_lesson {
                self.lesson = std::mem::take(&mut self.lesson).carried_over(false);
            }
            return;
        }
        let Some(scene) = scenes::find(id) else {
            self.announce(say!("update.no-scene", id));
            return;
        };
        self.resume(scene);
    }

    fn reseed(&mut self, text: &str) {
        let Ok(seed) = text.trim().parse::<u64>() else {
            self.announce(say!("update.no-seed", text, most = u64::MAX));
            return;
        };
        let settings = self.session.spec().settings().clone();
        let view = view_of(self.scene());
        let mut spec = self.session.spec().anew();
        spec.seed = Seed(seed);
        if let Err(bad) = spec.set(settings) {
            self.announce(say!("update.that-cannot-be-done-2", bad));
            return;
        }
        let mut next = Self::of(spec, view);
        if let Some(open) = protocol::current(self).cloned() {
            next.view.lanes.clone_from(&self.view.lanes);
            next.view.overlays.clone_from(&self.view.overlays);
            next.view.beside.rivals.extend(self.pinned().cloned());
            protocol::attach(&mut next, open);
            protocol::show_outcome(&mut next);
        }
        self.become_another(next);
        self.announce(say!("update.seed-the-run-starts", seed));
        predict::restart(self);
    }

    fn go_to_branch(&mut self, branch: BranchId, position: Position) {
        self.pace = Pace::Still;
        if self.history().branch(branch).is_some() && self.change_session(|it| it.switch_branch(branch)) {
            self.go(position, SeekReason::Branch(branch));
        }
    }

    fn open_link(&mut self, text: &str) {
        match Link::parse(text) {
            Ok(link) => {
                self.close_log();
                self.become_another(Self::opening(link));
                protocol::attach_own_work(self);
            }
            Err(bad) => {
                self.pace = Pace::Still;
                self.dialog = Some(Dialog::BadLink(bad.to_string()));
            }
        }
    }
}
