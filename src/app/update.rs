//! What each message does to the model.
//!
//! Every message leaves the model in a state that can be shown; what cannot be done is said in the status.
//! Must not know where messages come from.

use lightcone_analysis::stamps::can_be_told;
use lightcone_course::scenes;
use lightcone_engine::base::{Duration, EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{Act, Choice, MessageRef, Position, Settings, Tape};
use lightcone_words::say;

use crate::acting::lets_happen;
use crate::comparing::Comparing;
use crate::drive::Why;
use crate::finder::Find;
use crate::history::BranchId;
use crate::lab::pacing;
use crate::lab::undo::{self, Earlier};
use crate::lesson::{LessonMsg, Quizzing, replay};
use crate::link::Link;
use crate::looks::ViewMsg;
use crate::model::{Dialog, Model, view_of};
use crate::page_state::PageMsg;
use crate::playback::{Pace, Speed};
use crate::session::{Change, Session, after_turn};
use crate::subject::Subject;
use crate::until::Until;
use crate::view::{Axis, Selection, ViewAs};
use crate::{debugger, screen, titles};

/// Something that a person or the page's clock asks for.
#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    /// Take one turn, or redo the next action of the tape.
    Step,
    /// Go back one turn or action.
    StepBack,
    /// Run until this node has taken a turn.
    StepNode(NodeId),
    /// Play at the chosen speed.
    Run,
    /// Stand still.
    Pause,
    /// Begin the scene as its author made it. What was done is kept in the history.
    Reset,
    /// Go to the end of what was recorded, or to the end of the run if that was not reached yet.
    ToEnd,
    /// Run until something.
    Until(Until),
    /// So much of the learner's time has passed; take at most so many turns.
    Tick {
        /// The time that has passed.
        passed: Duration,
        /// How many turns may be taken now.
        turns_most: u32,
    },
    /// Play at this speed from now on.
    Speed(Speed),
    /// Go to a turn.
    Seek(u64),
    /// Go to a place of a branch.
    Branch(BranchId, Position),
    /// Do something by hand.
    Act(Act),
    /// Lose, bring back or delay a message, wherever in the run it was sent.
    Network(crate::NetworkMsg),
    /// Let this copy of a message arrive, and see it arrive.
    DeliverNow(MessageRef),
    /// Let this happen next: the adversary's move. It is carried out at once.
    Choose(Choice),
    /// Sets [`Model::is_adversary`], which [`Msg::Choose`] does not need.
    #[deprecated]
    Adversary(bool),
    /// Hold an assumption, or drop it.
    Assume(String, bool),
    /// Turn a dial, `owner.dial`, to a value.
    Dial(String, i64),
    /// Have switches and dials act from the present instant on, or on the whole run.
    FromNowOn(bool),
    /// Set what happened somewhere, all of it at once: its title, and what it sets.
    Preset(String, Settings),
    /// Something in the guided form.
    Guide(LessonMsg),
    /// Show the order of this tape that a search has found to break a claim.
    Order(Settings, Tape),
    /// Something in the quiz about the run.
    Quiz(Quizzing),
    /// Open a scene.
    Scene(String),
    /// Start anew with another seed, as the learner wrote it.
    Seed(String),
    /// Look at the run with other eyes.
    ViewAs(ViewAs),
    /// Show the stamps of this clock.
    Clock(String),
    /// Let this run along the diagram.
    Axis(Axis),
    /// Show or hide a lane.
    Lane(NodeId, bool),
    /// Show these lanes, in this order.
    Lanes(Vec<NodeId>),
    /// Arrange lanes and axis, move the cut, or take such a change back.
    Look(ViewMsg),
    /// Show another run beside this one, or look into it.
    Compare(Comparing),
    /// Search the events.
    Find(Find),
    /// Show this in the inspector.
    Select(Selection),
    /// Go to the turn of an event and select it.
    GoTo(EventId),
    /// Open a link.
    Open(String),
    /// Show this execution of the log, by its place.
    Execution(usize),
    /// Put the log away and go back to the session.
    CloseLog,
    /// Lay something over the page.
    Dialog(Dialog),
    /// Take it away again.
    Close,
    /// Put away the notice at this place.
    Dismiss(usize),
    /// Open, close or choose a part of the page.
    Page(PageMsg),
    /// Something in the hand controls of a step.
    Hand(crate::HandMsg),
    /// Choose an instrument, or look at it otherwise.
    #[doc(hidden)]
    Instrument(crate::instrument::InstrumentMsg),
}

impl Model {
    /// Takes a message.
    pub fn update(&mut self, msg: Msg) {
        match msg {
            Msg::Page(change) => return self.page.update(change),
            Msg::Instrument(change) => return self.update_instrument(change),
            Msg::Tick { .. } if self.page.instrument.pointed.is_some() && self.instrument().is_some() => {
                return;
            }
            _ => self.page.instrument.pointed = None,
        }
        let before = msg.is_looking().then(|| (self.view.clone(), msg.dragged()));
        let moves = msg.needs_run();
        let may_leave = self.may_leave_lesson(&msg);
        self.leave_counterexample_for(&msg);
        let is_step = matches!(msg, Msg::Step | Msg::StepBack | Msg::Seek(_));
        let is_move = moves && !matches!(msg, Msg::Tick { .. }) || matches!(msg, Msg::Guide(_));
        replay::prepare(self, &msg);
        let is_debugging = debugger::prepare(self, &msg);
        // In the Lab the selection stays, since it has the cones.
        let played_from =
            (self.is_guided() && matches!(msg, Msg::Run | Msg::Tick { .. })).then(|| self.position());
        self.take(msg);
        if self.is_guided() {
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
        self.set_beside();
        self.follow_chart();
        self.step_kind().updated(self);
        if let Some((before, dragged)) = before {
            self.looks.keep(before, &self.view, dragged);
        }
    }

    fn take(&mut self, msg: Msg) {
        let shown = self.shown_now();
        if !matches!(msg, Msg::Tick { .. } | Msg::Dial(..) | Msg::Network(crate::NetworkMsg::Delay(..))) {
            self.session.release_dial();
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
        // Another run, or another place in it, is another question.
        if is_setting || msg.needs_run() || matches!(msg, Msg::Guide(_) | Msg::Order(..)) {
            self.lesson.end_quiz(&mut self.view);
        }
        if !Subject::of(self).can_run() && msg.needs_run() {
            self.status = say!("update.a-log-is-what").to_owned();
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
                self.status = say!("update.running", speed = self.speed.says());
            }
            Msg::Pause => self.pause(),
            Msg::Reset => self.reset(),
            Msg::ToEnd => self.go_to_end(),
            Msg::Until(until) => {
                self.dialog = None;
                self.run_until(until);
            }
            Msg::Tick { passed, turns_most } => self.tick(passed, turns_most),
            Msg::Speed(speed) => {
                (self.speed, self.page.pacing) = (speed, None);
                self.status = say!("update.speed", speed = speed.says());
            }
            Msg::Seek(turn) => self.go(after_turn(self.engine(), turn), Why::Turn),
            Msg::Branch(branch, position) => self.go_to_branch(branch, position),
            Msg::Act(act) => self.by_hand(&act, shown),
            Msg::Network(what) => self.play_network(what),
            Msg::DeliverNow(name) => self.let_happen(&Act::Deliver(name)),
            Msg::Choose(choice) => self.choose(choice),
            #[expect(deprecated, reason = "it is released")]
            Msg::Adversary(is_adversary) => {
                self.is_adversary = is_adversary;
                self.pace = Pace::Still;
                self.status = if is_adversary {
                    say!("update.you-are-the-adversary").to_owned()
                } else {
                    say!("update.time-decides-again-what").to_owned()
                };
            }
            Msg::Assume(fault, held) => self.assume(fault, held),
            Msg::Dial(name, value) => self.dial(&name, value),
            Msg::FromNowOn(is_from_now_on) => {
                self.is_from_now_on = is_from_now_on;
                self.status = if is_from_now_on {
                    say!("update.switches-and-dials-act").to_owned()
                } else {
                    say!("update.switches-and-dials-act-2").to_owned()
                };
            }
            Msg::Preset(title, settings) => self.preset(&title, &settings),
            Msg::Guide(what) => self.update_lesson(what),
            Msg::Order(settings, tape) => self.show_order(settings, tape),
            Msg::Quiz(what) => self.quizzing(what),
            Msg::Scene(id) => self.open_scene(&id),
            Msg::Seed(text) => self.reseed(&text),
            Msg::ViewAs(view_as) => self.view_as(view_as),
            Msg::Clock(id) => {
                if let Some(clock) =
                    lightcone_engine::clocks::find(&id).filter(|clock| can_be_told(clock, self.trace()))
                {
                    self.view.clock = id;
                    self.status = say!("update.the-diagram-shows-the", title = titles::clock(clock));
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
                self.compared.deselect();
                self.status = screen::selected(self);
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
                self.status = say!("update.back-at", title = titles::scene(self.scene()));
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
        // What is let happen by hand happens in the same step.
        let is_let = self.session.next_action_here().is_some_and(lets_happen);
        let together = if self.session.has_action_here() { self.session.together_ahead() } else { 1 };
        let mut done = (0..together).try_for_each(|_| self.advance());
        if is_let && done.is_ok() && !self.session.has_action_here() {
            done = self.advance();
        }
        match done {
            Ok(()) => {
                self.status = screen::last_turn(self);
                self.note_stop();
            }
            Err(ended) => self.status = ended.to_string(),
        }
    }

    fn step_back(&mut self) {
        self.pace = Pace::Still;
        let Position { turn, actions } = self.position();
        let last = actions.checked_sub(1).and_then(|last| self.engine().tape().actions().get(last));
        let to = match last {
            Some(action) if action.after_turn == turn => {
                Position { turn, actions: actions - self.session.together_behind() }
            }
            Some(action) if action.after_turn + 1 == turn && lets_happen(&action.act) => {
                Position { turn: turn - 1, actions: actions - 1 }
            }
            _ if turn > 0 => Position { turn: turn - 1, actions },
            _ if self.session.can_undo_preset() => return self.take_preset_back(),
            _ => {
                self.status = say!("update.this-is-the-start").to_owned();
                return;
            }
        };
        self.seek(to);
        self.status = screen::last_turn(self);
        self.note_stop();
    }

    fn pause(&mut self) {
        if self.is_moving() {
            self.pace = Pace::Still;
            self.status = screen::last_turn(self);
            self.note_stop();
        }
    }

    /// The scene as its author made it: no other seed, no settings, nothing done by hand.
    fn reset(&mut self) {
        let (earlier, changes) = (Earlier::before_reset(self), std::mem::take(&mut self.undo));
        self.pace = Pace::Still;
        self.session.set_ghost(None);
        let scene = self.scene();
        if self.session.spec().seed != scene.seed {
            self.become_another(Self::of(scenes::RunSpec::of(scene), self.view.clone()));
        } else if self.session.is_modified() {
            self.change_session(Session::reset);
        } else {
            self.seek(Position::default());
        }
        if !self.guide().is_shown {
            self.step_kind().run_changed(self);
        }
        (self.undo, self.effect) = (changes, None);
        undo::keep(self, earlier);
        self.status = say!("update.the-scene-as-it").to_owned();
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
            Err(bad) => return self.status = say!("update.that-cannot-be-done-2", bad),
        };
        if self.is_from_now_on && owner != self.scene().id && self.position() != Position::default() {
            self.by_hand(
                &Act::Turn { fault: owner.clone(), dial: dial.id.to_owned(), value },
                self.shown_now(),
            );
            return self.say_idle(&owner);
        }
        let mut settings = self.session.wanted_settings().clone();
        settings.dials.insert(name.to_owned(), value);
        let says = format!("{}: {}.", titles::dial(&owner, dial), titles::dial_value(&owner, dial, value));
        let fault = lightcone_faults::find(&owner).map(|entry| entry.id);
        self.rerun(settings, Change { says, fault, dial: Some(name.to_owned()) });
    }

    /// A dial of what is assumed not to be turns nothing: whoever turned it should know.
    fn say_idle(&mut self, owner: &str) {
        let is_held = self.engine().fault(owner).is_some_and(|(is_held, _)| is_held);
        if let Some(entry) = lightcone_faults::find(owner).filter(|_| is_held) {
            self.status += &format!(" {}", say!("update.no-effect", what = titles::fault(entry)));
        }
    }

    pub(crate) fn anew(&mut self, settings: Settings, says: String) {
        self.pace = Pace::Still;
        self.status = match self.change_session(|session| session.start_anew(settings)) {
            Ok(()) => says,
            Err(why) => say!("update.that-cannot-be-done-3", why),
        };
    }

    fn open_scene(&mut self, id: &str) {
        if scenes::find(id).is_some() {
            self.close_log();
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
            self.status = say!("update.no-scene", id);
            return;
        };
        self.resume(scene);
    }

    fn reseed(&mut self, text: &str) {
        let Ok(seed) = text.trim().parse::<u64>() else {
            self.status = say!("update.no-seed", text, most = u64::MAX);
            return;
        };
        let settings = self.session.spec().settings().clone();
        let view = view_of(self.scene());
        let mut spec = self.session.spec().anew();
        spec.seed = Seed(seed);
        if let Err(bad) = spec.set(settings) {
            self.status = say!("update.that-cannot-be-done-2", bad);
            return;
        }
        self.become_another(Self::of(spec, view));
        self.status = say!("update.seed-the-run-starts", seed);
    }

    fn go_to_branch(&mut self, branch: BranchId, position: Position) {
        self.pace = Pace::Still;
        if self.history().branch(branch).is_some() && self.change_session(|it| it.switch_branch(branch)) {
            self.go(position, Why::Branch(branch));
        }
    }

    fn open_link(&mut self, text: &str) {
        match Link::parse(text) {
            Ok(link) => {
                self.close_log();
                self.become_another(Self::opening(link));
            }
            Err(bad) => {
                self.pace = Pace::Still;
                self.dialog = Some(Dialog::BadLink(bad.to_string()));
            }
        }
    }
}
