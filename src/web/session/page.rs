//! The page's handle on the model: messages go in, parts of the view-model come out.
//!
//! The shell holds the [`Screen`]. What is open or chosen within a session is in the model;
//! signals of [`Page`] mirror it, and [`Page::arrange`] changes it.
//! Only what belongs to the browser is kept here: media queries, hover, stored settings, requests and callbacks.
//! The root owns all of it for the life of the page. This module and those below it import no other part of the session.

pub(crate) mod frames;
pub(crate) mod gesture;
pub(crate) mod grading;
pub(crate) mod logs;
pub(crate) mod mirror;
pub(crate) mod remark;
pub(crate) mod saving;
pub(crate) mod solved;

use lightcone_app::beats::BeatMsg;
use lightcone_app::screen::Side;
use lightcone_app::shell::Screen;
use lightcone_app::subject::Subject;
use lightcone_app::{Dialog, LessonMsg, Model, Msg, Pace, PageMsg, Panel};
pub use lightcone_app::{Drawer, Tab};
use lightcone_diagram::shape::Drawing;
use lightcone_engine::base::{Duration, EventId, MessageId};
use lightcone_engine::sim::{Act, Choice};

use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::press::Press;
use crate::kit::{dom, panic, storage};
use crate::session::page::grading::Grading;
use crate::session::page::logs::Logs;
use crate::session::page::mirror::Mirrors;
use crate::session::page::remark::Remark;
use crate::shell::bug::{self, Asked};
use crate::shell::host::Host;
use crate::shell::theme::Theme;

/// The interval at which costly parts are recomputed during playback, in milliseconds.
const SLOW_TICK: f64 = 250.0;
/// The same for what is read aloud.
const SPEECH_TICK: f64 = 1_000.0;

/// The page, to be passed around. Copies are the same page.
#[derive(Clone, Copy)]
pub struct Page {
    /// The shell around the session.
    pub(crate) host: Host,
    model: StoredValue<Model, LocalStorage>,
    mirrors: StoredValue<Mirrors, LocalStorage>,
    changes: RwSignal<u32>,
    slow_tick: RwSignal<u32>,
    speech_tick: RwSignal<u32>,
    last_slow_tick: StoredValue<f64>,
    last_speech_tick: StoredValue<f64>,
    waiting: StoredValue<Option<Msg>, LocalStorage>,
    /// The pointer that is pressed on the picture.
    pub(crate) press: Press,
    /// The taps on the picture.
    pub(crate) gesture: StoredValue<gesture::Gesture, LocalStorage>,
    /// When the last frame was played, in milliseconds, while the animation loop runs.
    pub(crate) last_frame: StoredValue<Option<f64>>,
    /// How many times as fast as usual a run plays.
    pub(crate) tempo: RwSignal<f64>,
    /// The tab that is shown beside the Lab's stage.
    pub tab: RwSignal<Tab>,
    /// Whether the Lab's tools are shown.
    pub has_tools: RwSignal<bool>,
    /// Whether the diagram had no room for some of its stamps.
    pub(crate) lacks_stamps: RwSignal<bool>,
    /// Whether the session is in the guided form, also while another screen is shown.
    pub is_guided: RwSignal<bool>,
    /// Whether it shows one step and its picture alone, as in a frame of another page.
    pub is_embedded: bool,
    /// Whether the Lab's opening scene is in lecture mode.
    pub(crate) is_projected: RwSignal<bool>,
    /// Whether it is as narrow as a phone: time runs down in the guided form.
    pub is_phone: RwSignal<bool>,
    /// Whether a step's text and its stage share one column.
    pub is_one_column: RwSignal<bool>,
    /// Whether the guided form has the layout for a small frame: it is embedded, or the whole page in a low frame.
    pub is_compact: RwSignal<bool>,
    /// Whether the guided form's drawer of assumptions is open.
    pub is_assuming: RwSignal<bool>,
    /// Why a lesson's text did not load, without a full stop.
    pub lesson_failed: RwSignal<Option<String>>,
    /// The step that an address names, until the lesson's text is loaded.
    pub step_wanted: RwSignal<Option<String>>,
    /// The glossary; empty until it is loaded.
    pub glossary: RwSignal<lightcone_course::lesson::Glossary>,
    /// What the inspector's panel shows.
    pub drawer: RwSignal<Drawer>,
    /// Whether the inspector's panel is open.
    pub is_drawer_open: RwSignal<bool>,
    /// Whether the events are shown as a table instead of a picture.
    pub is_table: RwSignal<bool>,
    /// Whether the stage shows the world view instead of the lanes.
    pub is_world: RwSignal<bool>,
    /// Whether time is drawn to scale instead of stretched.
    pub is_true_scale: RwSignal<bool>,
    /// Whether the free cluster shows its heartbeats.
    pub has_heartbeats: RwSignal<bool>,
    /// Whether the fault matrix is shown.
    pub is_matrix: RwSignal<bool>,
    /// Whether measures are shown instead of events.
    pub is_measures: RwSignal<bool>,
    /// The claim whose odds are shown below the lanes, by its id.
    pub odds: RwSignal<Option<&'static str>>,
    /// The claim whose breach was asked for last, by its id.
    pub shown_claim: RwSignal<Option<&'static str>>,
    /// The fault whose text is shown, by its id.
    pub about: RwSignal<Option<&'static str>>,
    /// Whether the presets are shown.
    pub is_presets: RwSignal<bool>,
    /// Whether the command palette is open.
    pub is_palette: RwSignal<bool>,
    /// The exercise that is open, and the text that a link brought for it.
    pub writing: RwSignal<Option<(String, Option<String>)>>,
    /// The exercises that the learner has solved, by their ids.
    pub solved: RwSignal<Vec<&'static str>>,
    /// Light, dark, or as the system has it.
    pub theme: RwSignal<Theme>,
    /// Whether keys of a single character work.
    pub has_single_keys: RwSignal<bool>,
    /// The notices that do not come from the model.
    pub remarks: RwSignal<Vec<Remark>>,
    /// The link that the session was opened from, or nothing.
    pub opened_from: RwSignal<String>,
    /// The message that is pointed at, in the diagram or on the map: both show it.
    pub pointed: RwSignal<Option<MessageId>>,
    /// The linter's reports on the lessons that were dropped last, while they are shown.
    pub reports: RwSignal<Vec<crate::shell::library::dropped::Linted>>,
    /// The log that is being opened.
    pub logs: Logs,
    /// Whether the editor's program cannot run, so that the model has an older one.
    pub(crate) is_program_stale: RwSignal<bool>,
    /// The hand-ins that were dropped last.
    pub(crate) grading: RwSignal<Grading>,
    /// Moves the space-time diagram so that an event is seen.
    pub revealer: StoredValue<Option<Revealer>, LocalStorage>,
    /// The events that the space-time diagram shows one by one.
    pub seen: StoredValue<Option<Seen>, LocalStorage>,
    /// The space-time diagram as it is painted, for export.
    pub on_screen: StoredValue<Option<OnScreen>, LocalStorage>,
    /// The same for the world view, while that is shown.
    pub world_on_screen: StoredValue<Option<OnScreen>, LocalStorage>,
    /// The same for an instrument with its strip of lanes.
    pub instrument_on_screen: StoredValue<Option<OnScreen>, LocalStorage>,
    /// Shows a difference of two runs in the diagram.
    pub show_difference: StoredValue<Option<ShowDifference>, LocalStorage>,
}

/// Shows an event of the present run, or of the one at this place that it is compared with.
pub type ShowDifference = std::rc::Rc<dyn Fn(usize, Side, EventId)>;

/// Moves a picture so that an event is seen.
pub type Revealer = std::rc::Rc<dyn Fn(EventId)>;

/// Tells which events a picture shows one by one.
pub type Seen = std::rc::Rc<dyn Fn() -> Vec<EventId>>;

/// Draws what a picture shows now.
pub type OnScreen = std::rc::Rc<dyn Fn() -> Option<Drawing>>;

impl Page {
    /// A page that shows a session. To be called once.
    pub fn new(model: Model) -> Self {
        Self::within(Host::new(Screen::session(&model)), model)
    }

    /// A page that is the session of a host.
    pub(crate) fn within(host: Host, model: Model) -> Self {
        let mut mirrors = Mirrors::default();
        mirrors.feed(host.course, &model, Model::course);
        // Opening these again builds them anew.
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
            revealer: StoredValue::new_local(None),
            seen: StoredValue::new_local(None),
            on_screen: StoredValue::new_local(None),
            world_on_screen: StoredValue::new_local(None),
            instrument_on_screen: StoredValue::new_local(None),
            show_difference: StoredValue::new_local(None),
            mirrors: StoredValue::new_local(mirrors),
            model: StoredValue::new_local(model),
        };
        host.attach(std::rc::Rc::new(page));
        page
    }

    /// The present screen. The calling effect runs again when another is shown.
    pub(crate) fn screen(self) -> Screen {
        self.host.screen()
    }

    /// Shows a screen. A session stays in the Lab or out of it: `guided::show` changes that.
    pub(crate) fn show(self, screen: Screen) {
        self.host.show(screen);
    }

    /// Shows the session, outside lecture mode.
    pub(crate) fn show_session(self) {
        self.show(self.read(Screen::session));
    }

    /// Whether the session is shown in lecture mode.
    pub(crate) fn is_lecture(self) -> bool {
        self.host.is_lecture()
    }

    /// A fact about what the session shows.
    pub(crate) fn subject<T: PartialEq>(self, fact: fn(Subject<'_>) -> T) -> Memo<T> {
        self.part(move |model| fact(Subject::of(model)))
    }

    /// Whether the session can be stepped and changed.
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
        // Hovering between two taps changes no run, so the waiting taps stay.
        if !matches!(msg, Msg::Instrument(_)) {
            gesture::send_taps(self);
        }
        self.send_waiting();
        self.send_now(msg);
    }

    /// Opens, closes or chooses a part of the page. Nothing is stored, and only readers of the changed signals run again.
    pub fn arrange(self, change: PageMsg) {
        if panic::is_dead() {
            return;
        }
        self.mirrors.with_value(|mirrors| mirrors.renew(&change));
        self.model.update_value(|model| model.update(Msg::Page(change)));
        self.update_mirrors();
    }

    fn update_mirrors(self) {
        self.mirrors.with_value(|mirrors| self.read(|model| mirrors.update(model)));
        self.host.correct_screen();
    }

    /// Sends a message with the next frame, and only the last of several in a row: for dials that are being turned. Any
    /// other message sends it first.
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
            self.send_waiting();
        }
        let is_asked = self.waiting.with_value(Option::is_some);
        self.waiting.set_value(Some(msg));
        if !is_asked {
            request_animation_frame(move || {
                if !panic::is_dead() {
                    self.send_waiting();
                }
            });
        }
    }

    fn send_waiting(self) {
        let waiting = self.waiting.try_update_value(Option::take).flatten();
        if let Some(waiting) = waiting {
            self.send_now(waiting);
        }
    }

    fn send_now(self, msg: Msg) {
        let asked = asked(&msg);
        let is_act = matches!(asked, Some(Asked::Act(_))) || matches!(msg, Msg::Network(_) | Msg::Hand(_));
        // The page sends these at every start, so they do not show that it has recovered from a bug.
        let is_start = matches!(
            msg,
            Msg::Guide(LessonMsg::Show(_) | LessonMsg::Calm(_) | LessonMsg::Beat(BeatMsg::Enable))
        );
        bug::note_asked(asked);
        self.model.update_value(|model| lightcone_app::lab::debris::update(model, msg));
        bug::note_asked(None);
        bug::note_good(self.read(Model::link_unhashed));
        if !is_start {
            storage::forget_bug();
        }
        if is_act {
            // The learner's acts are stored at once, in case the page stops.
            saving::keep(self, false);
        }
        self.follow();
        frames::wake(self);
    }

    /// Shows another session.
    pub fn replace(self, model: Model) {
        gesture::send_taps(self);
        self.model.update_value(|shown| shown.become_another(model));
        bug::note_good(self.read(Model::link_unhashed));
        self.follow();
        frames::wake(self);
    }

    /// Changes the session in a way for which there is no message, and updates the page.
    pub fn change(self, change: impl FnOnce(&mut Model)) {
        if panic::is_dead() {
            return;
        }
        gesture::send_taps(self);
        self.send_waiting();
        self.model.update_value(change);
        bug::note_good(self.read(Model::link_unhashed));
        self.follow();
        frames::wake(self);
    }

    /// Moves the diagram so that an event is seen, if it is shown.
    pub fn reveal(self, event: EventId) {
        let revealer = self.revealer.get_value();
        if let Some(reveal) = revealer {
            reveal(event);
        }
    }

    /// Runs at most so many turns, and returns whether there was work. Only the loop of frames calls it.
    pub(crate) fn tick(self, passed: Duration, turns_most: u32) -> bool {
        bug::note_asked(Some(Asked::Turns(turns_most)));
        let before = self.read(Model::position);
        self.model.update_value(|model| model.update(Msg::Tick { passed, turns_most }));
        bug::note_asked(None);
        let now = self.read(Model::position);
        bug::note_position(now);
        now != before || self.read(Model::works_unseen)
    }

    /// Updates the page after ticks.
    pub(crate) fn ticked(self) {
        self.follow();
    }

    /// Notifies all parts of the page that the model has changed.
    fn follow(self) {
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
        saving::keep_soon(self);
    }

    /// Reads the model without subscribing to it.
    pub fn read<T>(self, of: impl FnOnce(&Model) -> T) -> T {
        self.model.with_value(of)
    }

    /// A value that is recomputed with each change of the model, and notifies its readers if it differs.
    pub fn part<T: PartialEq>(self, of: impl Fn(&Model) -> T + 'static) -> Memo<T> {
        self.part_of(self.changes, of)
    }

    /// The same, but while a run plays only four times a second: for costly values.
    pub fn slow_part<T: PartialEq>(self, of: impl Fn(&Model) -> T + 'static) -> Memo<T> {
        self.part_of(self.slow_tick, of)
    }

    /// The same, but only while `is_wanted` holds: for values that change too fast to read while a run plays.
    pub fn slow_part_while<T: PartialEq>(
        self,
        is_wanted: impl Fn() -> bool + 'static,
        of: impl Fn(&Model) -> T + 'static,
    ) -> Memo<T> {
        Memo::new_while(
            move || {
                self.follow_beats();
                is_wanted()
            },
            move || self.read(&of),
        )
    }

    /// Runs the calling effect again when such a part may have changed.
    pub fn follow_beats(self) {
        self.slow_tick.track();
    }

    /// The same, but while a run plays only once a second: for what is read aloud.
    pub fn spoken_part<T: PartialEq>(self, of: impl Fn(&Model) -> T + 'static) -> Memo<T> {
        self.part_of(self.speech_tick, of)
    }

    fn part_of<T: PartialEq>(self, when: RwSignal<u32>, of: impl Fn(&Model) -> T + 'static) -> Memo<T> {
        Memo::new(move || {
            when.track();
            self.read(&of)
        })
    }

    /// Opens the inspector's panel on a page.
    pub fn open_drawer(self, drawer: Drawer) {
        self.arrange(PageMsg::Drawer(drawer));
    }

    /// Lays a dialog over the page.
    pub fn open(self, dialog: Dialog) {
        self.send(Msg::Dialog(dialog));
    }

    /// Starts or pauses playback.
    pub fn run_or_pause(self) {
        let is_still = self.read(|model| model.pace == Pace::Still);
        self.send(if is_still { Msg::Run } else { Msg::Pause });
    }
}

/// Whether both turn the same dial, so that the later of the two is all that counts.
fn is_same_dial(one: &Msg, other: &Msg) -> bool {
    matches!((one, other), (Msg::Dial(one, _), Msg::Dial(other, _)) if one == other)
        || matches!(
            (one, other),
            (Msg::Network(_), Msg::Network(_)) | (Msg::Instrument(_), Msg::Instrument(_))
        )
}

/// A message in the form that the link of a bug report can repeat, if it has one.
fn asked(msg: &Msg) -> Option<Asked> {
    let act = match msg {
        Msg::Act(act) => act.clone(),
        Msg::Assume(fault, held) => Act::Assume { fault: fault.clone(), held: *held },
        Msg::DeliverNow(name) => Act::Deliver(*name),
        Msg::Choose(Choice::Message(name)) => Act::Choose(*name),
        Msg::Choose(Choice::Timer(node)) => Act::ChooseTimer(*node),
        Msg::Step => return Some(Asked::Turns(1)),
        Msg::Seek(turn) => return Some(Asked::Seek(*turn)),
        Msg::Select(selection) => return Some(Asked::Select(*selection)),
        Msg::ViewAs(view_as) => return Some(Asked::ViewAs(*view_as)),
        _ => return None,
    };
    Some(Asked::Act(act))
}
