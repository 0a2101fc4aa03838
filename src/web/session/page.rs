//! The UI's handle to the model. Components send messages through it and subscribe to parts of the
//! view-model.
//!
//! The shell holds the [`Screen`]. The model holds which panels are open and what is selected within a
//! session. The signals of [`Page`] mirror that state, and [`Page::arrange`] changes it. Only
//! browser-specific state lives here: media queries, hover, stored settings, requests and callbacks.
//!
//! The reactive root owns all of this for the lifetime of the page. This module and its submodules import no
//! other part of the session.

pub(crate) mod browser_notice;
pub(crate) mod frames;
pub(crate) mod gesture;
pub(crate) mod grading;
pub(crate) mod logs;
pub(crate) mod mirror;
pub(crate) mod saving;
pub(crate) mod solved;

use lightcone_app::beats::BeatMsg;
use lightcone_app::lab::undo;
use lightcone_app::screen::Side;
use lightcone_app::shell::Screen;
use lightcone_app::subject::Subject;
use lightcone_app::{Dialog, LessonMsg, Model, Msg, Pace, PageMsg, Panel, open_question};
pub use lightcone_app::{Drawer, Tab};
use lightcone_diagram::shape::Drawing;
use lightcone_engine::base::{Duration, EventId, MessageId};
use lightcone_engine::sim::{Act, Choice};

use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::press::Press;
use crate::kit::{dom, panic, storage};
use crate::session::page::browser_notice::BrowserNotice;
use crate::session::page::grading::Grading;
use crate::session::page::logs::Logs;
use crate::session::page::mirror::Mirrors;
use crate::shell::bug::{self, LastRequest};
use crate::shell::host::Host;
use crate::shell::theme::Theme;

/// The interval at which expensive values derived from the model are recomputed during playback, in
/// milliseconds.
const SLOW_TICK: f64 = 250.0;
/// The interval at which screen reader announcements are updated during playback, in milliseconds.
const SPEECH_TICK: f64 = 1_000.0;

/// A handle to the session's model and UI state. Copies of this handle share state.
#[derive(Clone, Copy)]
pub struct Page {
    /// The page shell that hosts this session.
    pub(crate) host: Host,
    model: StoredValue<Model, LocalStorage>,
    mirrors: StoredValue<Mirrors, LocalStorage>,
    changes: RwSignal<u32>,
    slow_tick: RwSignal<u32>,
    speech_tick: RwSignal<u32>,
    last_slow_tick: StoredValue<f64>,
    last_speech_tick: StoredValue<f64>,
    waiting: StoredValue<Option<Msg>, LocalStorage>,
    /// Tracks whether a pointer is pressed on the picture.
    pub(crate) press: Press,
    /// The pending and recent taps on messages in the picture.
    pub(crate) gesture: StoredValue<gesture::Gesture, LocalStorage>,
    /// The time of the last animation frame in milliseconds, or `None` while the playback loop is stopped.
    pub(crate) last_frame: StoredValue<Option<f64>>,
    /// The playback speed, as a multiple of the normal speed.
    pub(crate) tempo: RwSignal<f64>,
    /// The selected tab of the Lab's side panel.
    pub tab: RwSignal<Tab>,
    /// Whether the Lab's tools are shown.
    pub has_tools: RwSignal<bool>,
    /// Whether the diagram omitted some timestamps for lack of space.
    pub(crate) lacks_stamps: RwSignal<bool>,
    /// Whether the session is in the step-by-step lesson view (the guided form) rather than the Lab. It keeps
    /// its value while another screen is showing.
    pub is_guided: RwSignal<bool>,
    /// Whether the page shows only one step and its picture, for embedding in another page's iframe.
    pub is_embedded: bool,
    /// Whether the Lab's opening scene is in lecture mode, or a protocol is being presented.
    pub(crate) is_projected: RwSignal<bool>,
    /// Whether the Lab's controls are revealed while a protocol is being presented.
    pub(crate) shows_controls: RwSignal<bool>,
    /// Whether a protocol is waiting for the interpreter. The Lab takes no input meanwhile.
    pub(crate) is_loading_protocol: RwSignal<bool>,
    /// Whether the window is as narrow as a phone. If so, the guided form's time axis is vertical.
    pub is_phone: RwSignal<bool>,
    /// Whether a step's text and its stage share one column.
    pub is_one_column: RwSignal<bool>,
    /// Whether the guided form uses its compact layout, because the page is embedded or is inside a short
    /// iframe.
    pub is_compact: RwSignal<bool>,
    /// Whether the lesson view's drawer with the assumption switches is open.
    pub is_assuming: RwSignal<bool>,
    /// The reason why the lesson's file failed to load, without a full stop, or `None` if it has not failed.
    pub lesson_failed: RwSignal<Option<String>>,
    /// The lesson step named in the URL, kept until the lesson's file has loaded.
    pub step_wanted: RwSignal<Option<String>>,
    /// The glossary; empty until it is loaded.
    pub glossary: RwSignal<lightcone_course::lesson::Glossary>,
    /// The selected tab of the inspector panel.
    pub drawer: RwSignal<Drawer>,
    /// Whether the inspector's panel is open.
    pub is_drawer_open: RwSignal<bool>,
    /// Whether the events are shown as a table instead of a picture.
    pub is_table: RwSignal<bool>,
    /// Whether the stage shows the world view instead of the lanes.
    pub is_world: RwSignal<bool>,
    /// Whether time is drawn to scale instead of stretched.
    pub is_true_scale: RwSignal<bool>,
    /// Whether heartbeat messages are drawn in the free cluster, where the user experiments with servers
    /// outside any lesson.
    pub has_heartbeats: RwSignal<bool>,
    /// Whether the fault matrix is shown.
    pub is_matrix: RwSignal<bool>,
    /// Whether the measures panel is shown instead of the event diagram.
    pub is_measures: RwSignal<bool>,
    /// The id of the claim whose estimated probability of holding is charted below the diagram, if any.
    pub odds: RwSignal<Option<&'static str>>,
    /// The id of the claim that the user last asked to see in the diagram, if any.
    pub shown_claim: RwSignal<Option<&'static str>>,
    /// The id of the fault whose description dialog is open, if any.
    pub about: RwSignal<Option<&'static str>>,
    /// Whether the presets dialog is open.
    pub is_presets: RwSignal<bool>,
    /// Whether the command palette is open.
    pub is_palette: RwSignal<bool>,
    /// The id of the open exercise and any source code that a link supplied for it, or `None` if no exercise
    /// is open.
    pub writing: RwSignal<Option<(String, Option<String>)>>,
    /// The ids of the exercises that the learner has solved.
    pub solved: RwSignal<Vec<&'static str>>,
    /// The colour theme: light, dark or the system default.
    pub theme: RwSignal<Theme>,
    /// Whether single-character keyboard shortcuts are enabled.
    pub has_single_keys: RwSignal<bool>,
    /// The notices about the browser, its storage and the open link, as opposed to the model's own notices.
    pub remarks: RwSignal<Vec<BrowserNotice>>,
    /// The link that the session was opened from, or an empty string.
    pub opened_from: RwSignal<String>,
    /// The message under the pointer, in the diagram or in the world view. Both highlight it.
    pub pointed: RwSignal<Option<MessageId>>,
    /// The lint reports on the lesson files last dropped on the page. Empty while their dialog is closed.
    pub reports: RwSignal<Vec<crate::shell::library::dropped::Linted>>,
    /// The state of the log import.
    pub logs: Logs,
    /// Whether the editor's program cannot run, so that the model is still running an older version.
    pub(crate) is_program_stale: RwSignal<bool>,
    /// The grading state of the hand-in files that were opened last.
    pub(crate) grading: RwSignal<Grading>,
    /// The latest finished report, which outlives its dialog.
    pub(crate) last_report: RwSignal<Option<Grading>>,
    /// The teacher's choices in the grading report.
    pub(crate) gradebook_settings: RwSignal<grading::Settings>,
    /// A callback that scrolls an event into view in the space-time diagram.
    pub revealer: StoredValue<Option<Revealer>, LocalStorage>,
    /// A callback that returns the events that the space-time diagram draws individually.
    pub seen: StoredValue<Option<Seen>, LocalStorage>,
    /// A callback that draws the network map for a file, while the map is showing.
    pub exported_map: StoredValue<Option<DrawMap>, LocalStorage>,
    /// A callback that reveals a difference between two compared runs in the diagram.
    pub show_difference: StoredValue<Option<ShowDifference>, LocalStorage>,
}

/// A callback that reveals an event at which two runs differ. Its arguments are the index of the compared
/// run, whether the event is in that run or the current one, and the event.
pub type ShowDifference = std::rc::Rc<dyn Fn(usize, Side, EventId)>;

/// A callback that scrolls an event into view in a picture.
pub type Revealer = std::rc::Rc<dyn Fn(EventId)>;

/// A callback that returns the events that a picture draws individually.
pub type Seen = std::rc::Rc<dyn Fn() -> Vec<EventId>>;

/// A callback that draws the network map with the options that the user has chosen.
pub type DrawMap = std::rc::Rc<dyn Fn() -> Drawing>;

impl Page {
    /// Creates a page that shows `model`, with its own host. Must be called only once.
    pub fn new(model: Model) -> Self {
        Self::within(Host::new(Screen::session(&model)), model)
    }

    /// Creates a page that shows `model`, and attaches it to `host` as its session.
    pub(crate) fn within(host: Host, model: Model) -> Self {
        let mut mirrors = Mirrors::default();
        mirrors.feed(host.course, &model, Model::course);
        // Opening the inspector or an exercise rebuilds it, even if it is already open.
        let opens_drawer = |msg: &PageMsg| matches!(msg, PageMsg::Drawer(_));
        let opens_exercise = |msg: &PageMsg| matches!(msg, PageMsg::Exercise(_));
        let page = Self {
            host,
            press: Press::new(),
            changes: RwSignal::new(0),
            slow_tick: RwSignal::new(0),
            speech_tick: RwSignal::new(0),
            last_slow_tick: StoredValue::new(0.0),
            last_speech_tick: StoredValue::new(0.0),
            waiting: StoredValue::new_local(None),
            gesture: StoredValue::new_local(gesture::Gesture::default()),
            last_frame: StoredValue::new(None),
            tempo: RwSignal::new(1.0),
            tab: mirrors.add(&model, |model| model.page().tab()),
            has_tools: mirrors.add(&model, |model| model.page().is_open(Panel::Tools)),
            lacks_stamps: RwSignal::new(false),
            is_guided: mirrors.add(&model, Model::is_guided),
            is_embedded: host.is_embedded,
            is_projected: RwSignal::new(false),
            shows_controls: RwSignal::new(false),
            is_loading_protocol: RwSignal::new(false),
            is_phone: RwSignal::new(false),
            is_one_column: RwSignal::new(false),
            is_compact: RwSignal::new(false),
            is_assuming: mirrors.add(&model, |model| model.page().is_open(Panel::Assumptions)),
            lesson_failed: RwSignal::new(None),
            step_wanted: RwSignal::new(None),
            glossary: RwSignal::new(lightcone_course::lesson::Glossary::default()),
            drawer: mirrors.add_renewed(&model, |model| model.page().drawer(), opens_drawer),
            is_drawer_open: mirrors.add_renewed(
                &model,
                |model| model.page().is_open(Panel::Inspector),
                opens_drawer,
            ),
            is_table: mirrors.add(&model, |model| model.page().is_open(Panel::Table)),
            is_world: mirrors.add(&model, |model| model.page().is_open(Panel::World)),
            is_true_scale: mirrors.add(&model, |model| model.page().is_open(Panel::TrueScale)),
            has_heartbeats: mirrors.add(&model, |model| model.page().is_open(Panel::Heartbeats)),
            is_matrix: mirrors.add(&model, |model| model.page().is_open(Panel::Matrix)),
            is_measures: mirrors.add(&model, |model| model.page().is_open(Panel::Measures)),
            odds: mirrors.add(&model, |model| model.page().odds()),
            shown_claim: mirrors.add(&model, |model| model.page().shown_claim()),
            about: mirrors.add(&model, |model| model.page().about()),
            is_presets: mirrors.add(&model, |model| model.page().is_open(Panel::Presets)),
            is_palette: mirrors.add(&model, |model| model.page().is_open(Panel::Palette)),
            writing: mirrors.add_renewed(&model, |model| model.page().exercise().cloned(), opens_exercise),
            solved: RwSignal::new(solved::stored()),
            theme: host.theme,
            pointed: RwSignal::new(None),
            has_single_keys: host.has_single_keys,
            remarks: RwSignal::new(Vec::new()),
            opened_from: RwSignal::new(String::new()),
            reports: RwSignal::new(Vec::new()),
            logs: Logs::new(),
            is_program_stale: RwSignal::new(false),
            grading: RwSignal::new(Grading::Idle),
            last_report: RwSignal::new(None),
            gradebook_settings: RwSignal::new(grading::Settings::default()),
            revealer: StoredValue::new_local(None),
            seen: StoredValue::new_local(None),
            exported_map: StoredValue::new_local(None),
            show_difference: StoredValue::new_local(None),
            mirrors: StoredValue::new_local(mirrors),
            model: StoredValue::new_local(model),
        };
        host.attach(std::rc::Rc::new(page));
        page
    }

    /// Returns the current screen, and subscribes the calling effect to changes.
    pub(crate) fn screen(self) -> Screen {
        self.host.screen()
    }

    /// Switches to `screen`. This does not move the session into or out of the Lab; use `guided::show` for
    /// that.
    pub(crate) fn show(self, screen: Screen) {
        self.host.show(screen);
    }

    /// Switches to the session's screen, leaving lecture mode if it is active.
    pub(crate) fn show_session(self) {
        self.show(self.read(Screen::session));
    }

    /// Returns whether the session is shown in lecture mode.
    pub(crate) fn is_lecture(self) -> bool {
        self.host.is_lecture()
    }

    /// Returns a memo of `fact` applied to the session's subject: a scene, the sandbox or a log.
    pub(crate) fn subject<T: PartialEq>(self, fact: fn(Subject<'_>) -> T) -> Memo<T> {
        self.part(move |model| fact(Subject::of(model)))
    }

    /// Returns a memo of whether the session can be stepped and changed.
    pub(crate) fn can_run(self) -> Memo<bool> {
        self.part(|model| Subject::of(model).can_run())
    }

    /// Sends a message to the model, and updates the page.
    pub fn send(self, msg: Msg) {
        if let Msg::Page(change) = msg {
            return self.arrange(change);
        }
        if panic::is_dead() {
            return;
        }
        // Hovering between two taps does not change the run, so the pending taps can wait.
        if !matches!(msg, Msg::Instrument(_)) {
            gesture::send_taps(self);
        }
        self.flush_pending();
        self.send_now(msg, Model::dispatch);
    }

    /// Opens, closes or selects a panel of the page. This does not save the session, and only the subscribers
    /// of the changed signals rerun.
    pub fn arrange(self, change: PageMsg) {
        if panic::is_dead() {
            return;
        }
        self.mirrors.with_value(|mirrors| mirrors.renew(&change));
        let was_at_stake = self.read(open_question::is_at_stake);
        self.model.update_value(|model| model.dispatch(Msg::Page(change)));
        // A panel can reveal what a question hides, which changes the learner's progress.
        if was_at_stake && !self.read(open_question::is_at_stake) {
            return self.notify_changed();
        }
        self.update_mirrors();
    }

    fn update_mirrors(self) {
        self.mirrors.with_value(|mirrors| self.read(|model| mirrors.update(model)));
        self.host.correct_screen();
    }

    /// Sends `msg` on the next animation frame, replacing a pending message for the same dial. This is for
    /// drags, each of which is one undo step. Any other message flushes the pending one first.
    pub fn send_soon(self, msg: Msg) {
        if panic::is_dead() {
            return;
        }
        gesture::send_taps(self);
        // A message for another dial is not replaced.
        if self
            .waiting
            .with_value(|waiting| waiting.as_ref().is_some_and(|waiting| !is_same_dial(waiting, &msg)))
        {
            self.flush_pending();
        }
        let is_asked = self.waiting.with_value(Option::is_some);
        self.waiting.set_value(Some(msg));
        if !is_asked {
            request_animation_frame(move || {
                if !panic::is_dead() {
                    self.flush_pending();
                }
            });
        }
    }

    fn flush_pending(self) {
        let waiting = self.waiting.try_update_value(Option::take).flatten();
        if let Some(waiting) = waiting {
            self.send_now(waiting, undo::drag);
        }
    }

    /// Makes the next drag a new undo step.
    fn end_drag(self) {
        if !panic::is_dead() {
            self.flush_pending();
            self.model.update_value(undo::end_drag);
        }
    }

    fn send_now(self, msg: Msg, dispatch: fn(&mut Model, Msg)) {
        let asked = replayable(&msg);
        let is_act =
            matches!(asked, Some(LastRequest::Act(_))) || matches!(msg, Msg::Network(_) | Msg::Hand(_));
        // The page sends these at every start, so they do not show that it has recovered from a bug.
        let is_start = matches!(
            msg,
            Msg::Guide(LessonMsg::Show(_) | LessonMsg::Calm(_) | LessonMsg::Beat(BeatMsg::Enable))
        );
        bug::note_asked(asked);
        self.model.update_value(|model| dispatch(model, msg));
        bug::note_asked(None);
        bug::note_good(self.read(Model::link_unhashed));
        if !is_start {
            storage::forget_bug();
        }
        if is_act {
            // The learner's acts are stored at once, in case the page stops.
            saving::save(self, false);
        }
        self.notify_changed();
        frames::wake(self);
    }

    /// Replaces the current session with `model`.
    pub fn replace(self, model: Model) {
        gesture::send_taps(self);
        self.model.update_value(|shown| shown.become_another(model));
        bug::note_good(self.read(Model::link_unhashed));
        self.notify_changed();
        frames::wake(self);
    }

    /// Mutates the model directly and updates the page. This is for changes that have no `Msg`.
    pub fn change(self, change: impl FnOnce(&mut Model)) {
        if panic::is_dead() {
            return;
        }
        gesture::send_taps(self);
        self.flush_pending();
        self.model.update_value(change);
        self.model.update_value(open_question::check);
        bug::note_good(self.read(Model::link_unhashed));
        self.notify_changed();
        frames::wake(self);
    }

    /// Like `change`, for an action on the run. It is saved at once, in case the page stops.
    pub fn act(self, action: impl FnOnce(&mut Model)) {
        self.change(action);
        if !panic::is_dead() {
            storage::forget_bug();
            saving::save(self, false);
        }
    }

    /// Scrolls `event` into view, if a diagram is showing.
    pub fn reveal(self, event: EventId) {
        let revealer = self.revealer.get_value();
        if let Some(reveal) = revealer {
            reveal(event);
        }
    }

    /// Advances playback by `passed`, running at most `max_turns` turns, and returns whether there was work
    /// to do. Only the playback loop calls this.
    pub(crate) fn tick(self, passed: Duration, max_turns: u32) -> bool {
        bug::note_asked(Some(LastRequest::Turns(max_turns)));
        let before = self.read(Model::position);
        self.model.update_value(|model| model.dispatch(Msg::Tick { passed, turns_most: max_turns }));
        bug::note_asked(None);
        let now = self.read(Model::position);
        bug::note_position(now);
        now != before || self.read(Model::works_unseen)
    }

    /// Updates the page after one or more calls to `tick`.
    pub(crate) fn ticked(self) {
        self.notify_changed();
    }

    /// Notifies all parts of the page that the model has changed.
    fn notify_changed(self) {
        self.update_mirrors();
        self.changes.update(|n| *n = n.wrapping_add(1));
        let (now, is_moving) = (dom::now_millis(), self.read(Model::is_moving));
        for (count, last, every) in [
            (self.slow_tick, self.last_slow_tick, SLOW_TICK),
            (self.speech_tick, self.last_speech_tick, SPEECH_TICK),
        ] {
            if !is_moving || now - last.get_value() >= every {
                last.set_value(now);
                count.update(|n| *n = n.wrapping_add(1));
            }
        }
        saving::save_soon(self);
    }

    /// Reads the model without subscribing to it.
    pub fn read<T>(self, select: impl FnOnce(&Model) -> T) -> T {
        self.model.with_value(select)
    }

    /// Returns a memo that is recomputed on each change of the model, and notifies its subscribers when its
    /// value changes.
    pub fn part<T: PartialEq>(self, select: impl Fn(&Model) -> T + 'static) -> Memo<T> {
        self.part_of(self.changes, select)
    }

    /// Like `part`, but recomputed only four times a second during playback. Use this for costly values.
    pub fn slow_part<T: PartialEq>(self, select: impl Fn(&Model) -> T + 'static) -> Memo<T> {
        self.part_of(self.slow_tick, select)
    }

    /// Like `slow_part`, but recomputed only while `is_wanted` returns true. Use this for values that change
    /// too fast to read during playback.
    pub fn slow_part_while<T: PartialEq>(
        self,
        is_wanted: impl Fn() -> bool + 'static,
        select: impl Fn(&Model) -> T + 'static,
    ) -> Memo<T> {
        Memo::new_while(
            move || {
                self.track_slow_tick();
                is_wanted()
            },
            move || self.read(&select),
        )
    }

    /// Subscribes the calling effect to changes of the model, throttled to four times a second during
    /// playback.
    pub fn track_slow_tick(self) {
        self.slow_tick.track();
    }

    /// Like `part`, but recomputed only once a second during playback. Use this for text that screen readers
    /// announce.
    pub fn spoken_part<T: PartialEq>(self, select: impl Fn(&Model) -> T + 'static) -> Memo<T> {
        self.part_of(self.speech_tick, select)
    }

    fn part_of<T: PartialEq>(self, when: RwSignal<u32>, select: impl Fn(&Model) -> T + 'static) -> Memo<T> {
        Memo::new(move || {
            when.track();
            self.read(&select)
        })
    }

    /// Opens the inspector panel on the given tab.
    pub fn open_drawer(self, drawer: Drawer) {
        self.arrange(PageMsg::Drawer(drawer));
    }

    /// Opens a dialog.
    pub fn open(self, dialog: Dialog) {
        self.send(Msg::Dialog(dialog));
    }

    /// Starts or pauses playback.
    pub fn run_or_pause(self) {
        let is_still = self.read(|model| model.pace == Pace::Still);
        self.send(if is_still { Msg::Run } else { Msg::Pause });
    }
}

/// Returns whether two messages adjust the same control, so that the later one supersedes the earlier.
fn is_same_dial(one: &Msg, other: &Msg) -> bool {
    matches!((one, other), (Msg::Dial(one, _), Msg::Dial(other, _)) if one == other)
        || matches!(
            (one, other),
            (Msg::Network(_), Msg::Network(_)) | (Msg::Instrument(_), Msg::Instrument(_))
        )
}

/// Converts `msg` to a form that a bug report's link can replay, if there is one.
fn replayable(msg: &Msg) -> Option<LastRequest> {
    let act = match msg {
        Msg::Act(act) => act.clone(),
        Msg::Assume(fault, held) => Act::Assume { fault: fault.clone(), held: *held },
        Msg::DeliverNow(name) => Act::Deliver(*name),
        Msg::Choose(Choice::Message(name)) => Act::Choose(*name),
        Msg::Choose(Choice::Timer(node)) => Act::ChooseTimer(*node),
        Msg::Step => return Some(LastRequest::Turns(1)),
        Msg::Seek(turn) => return Some(LastRequest::Seek(*turn)),
        Msg::Select(selection) => return Some(LastRequest::Select(*selection)),
        Msg::ViewAs(view_as) => return Some(LastRequest::ViewAs(*view_as)),
        _ => return None,
    };
    Some(LastRequest::Act(act))
}
