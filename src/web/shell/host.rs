//! What a screen sees of the page around it: the present screen, the visitor's settings, and a way to the session.
//!
//! A [`Host`] is made before the session, and knows it only as a [`Session`] and its [`Views`]. So no code of the session is
//! reachable from here, and the session starts only when it is needed.

mod waiting;

use std::rc::Rc;

use lightcone_app::practice::Address;
use lightcone_app::route::{Form, Route};
use lightcone_app::shell::Screen;
use lightcone_app::{Dialog, LogFile, Msg};
use lightcone_course::lesson::syllabus::Course;
use wasm_bindgen::JsValue;
use web_sys::File;

use self::waiting::Waiting;
pub use self::waiting::split_point;
use crate::kit::el::El;
use crate::kit::prelude::*;
use crate::kit::split::{Later, SplitPoint};
use crate::kit::words::say;
use crate::kit::{frame, painter, storage};
use crate::shell::address;
use crate::shell::share::Sharing;
use crate::shell::theme::Theme;

/// What only the session can show.
pub enum Request {
    /// A route to a lesson, a link, an exercise, the sandbox or the Lab.
    Route(Route),
    /// One of its dialogs.
    Dialog(Dialog),
    /// The Lab, with the run of the step that is shown.
    Lab,
    /// A link in the Lab. Its address alone would show a program's run in the sandbox.
    LinkInLab(String),
    /// A log in the Lab, and the messages that arrange its view.
    Log(LogFile, Vec<Msg>),
    /// The sandbox in the guided form.
    Sandbox,
    /// The exercise of this id.
    Exercise(&'static str),
    /// Dropped files, and the dropped folders as entries of the browser's file system.
    Files(Vec<File>, Vec<JsValue>),
}

/// The session, as the shell sees it. Only [`Self::carry_out`] needs one: without a session there is nothing to correct, pause or close.
pub trait Session {
    /// Shows what is requested.
    fn carry_out(&self, request: Request);
    /// The screen that has to replace this one: see [`Screen::corrected`].
    fn corrected(&self, screen: &Screen) -> Option<Screen>;
    /// Whether it is in the guided form, also while another screen is shown.
    fn is_guided(&self) -> bool;
    /// Whether its run plays.
    fn is_playing(&self) -> bool;
    /// Stops its run, if that moves.
    fn pause(&self);
    /// Closes all that would cover what a route names.
    fn close_dialogs(&self, route: &Route);
    /// Carries out a host page's command, or says why it cannot.
    fn command(&self, command: JsValue) -> Later<Result<(), String>>;
}

/// What the session adds to the page. A calling effect runs again when a result may have changed.
pub trait Views {
    /// The elements of one of its screens.
    fn screen(&self, screen: Screen) -> Vec<El>;
    /// The name of one of its screens.
    fn title(&self, screen: &Screen) -> String;
    /// Its notices.
    fn notices(&self) -> Vec<El>;
    /// Its fields of a message to a host page, as JSON; none while there is nothing to tell of.
    fn fields(&self) -> Option<String>;
    /// Adds its dialogs and menus to `over`, which is in the document, and starts what needs the document.
    fn mount(&self, over: El);
}

/// The page around a screen. Copies are the same.
#[derive(Clone, Copy)]
pub struct Host {
    screen: RwSignal<Screen>,
    session: StoredValue<Option<Rc<dyn Session>>, LocalStorage>,
    views: RwSignal<Option<Rc<dyn Views>>, LocalStorage>,
    waiting: StoredValue<Waiting, LocalStorage>,
    /// Whether the page shows one screen and little else, as in a frame of another page.
    pub is_embedded: bool,
    /// Light, dark, or as the system has it.
    pub theme: RwSignal<Theme>,
    /// Whether keys of a single character work.
    pub has_single_keys: RwSignal<bool>,
    /// The site's course, with the dropped lessons. Until the session starts, it lacks what only the lessons' texts say.
    pub course: RwSignal<Course>,
    /// What the dialog *Share* offers, while it is open.
    pub sharing: RwSignal<Option<Sharing>>,
    /// The id of the puzzle that Step shows, and whether its first round has been won.
    pub puzzle: RwSignal<Option<(String, bool)>>,
    /// The problem that Practice shows, if it is solved.
    pub solved_problem: RwSignal<Option<Address>>,
    /// A pasted or dropped text, until Draw has taken it.
    pub for_draw: RwSignal<Option<String>>,
}

impl Host {
    /// A host that shows a screen, and has no session yet. To be called once.
    pub fn new(screen: Screen) -> Self {
        Self {
            screen: RwSignal::new(screen),
            session: StoredValue::new_local(None),
            views: RwSignal::new_local(None),
            waiting: StoredValue::new_local(Waiting::default()),
            is_embedded: frame::is_embedded(),
            theme: RwSignal::new(Theme::stored()),
            has_single_keys: RwSignal::new(storage::setting("single-keys").as_deref() != Some("off")),
            course: RwSignal::new(Course::default()),
            sharing: RwSignal::new(None),
            puzzle: RwSignal::new(None),
            solved_problem: RwSignal::new(None),
            for_draw: RwSignal::new(None),
        }
    }

    /// Gives it its session.
    pub fn attach(self, session: Rc<dyn Session>) {
        self.session.set_value(Some(session));
    }

    pub(super) fn session(self) -> Option<Rc<dyn Session>> {
        self.session.get_value()
    }

    /// Gives it the session's views.
    pub fn set_views(self, views: Rc<dyn Views>) {
        self.views.set(Some(views));
    }

    /// The session's views. The calling effect runs again when the session starts.
    pub fn views(self) -> Option<Rc<dyn Views>> {
        self.views.get()
    }

    /// Has the session show something, once it has started.
    pub fn request(self, request: Request) {
        match self.session() {
            Some(session) => session.carry_out(request),
            None => self.after(SplitPoint::Session, Box::new(move || self.request(request))),
        }
    }

    /// Whether the session's run plays, seen or not.
    pub fn is_session_playing(self) -> bool {
        self.session().is_some_and(|session| session.is_playing())
    }

    /// Stops the session's run.
    pub fn pause_session(self) {
        if let Some(session) = self.session() {
            session.pause();
        }
    }

    /// The present screen. The calling effect runs again when another is shown.
    pub fn screen(self) -> Screen {
        self.screen.get()
    }

    /// Whether the session is shown in lecture mode.
    pub fn is_lecture(self) -> bool {
        self.screen() == Screen::Session(Form::Lecture)
    }

    /// Shows a screen, once it is loaded; until then the present one stays. The session stays in the Lab or out of it.
    pub fn show(self, screen: Screen) {
        let point = split_point(&screen);
        if !self.is_ready(point) {
            return self.after(point, Box::new(move || self.show(screen)));
        }
        let screen = self.corrected(&screen).unwrap_or(screen);
        if self.screen.with_untracked(|shown| *shown != screen || !shown.shares_view_with(&screen)) {
            self.screen.set(screen);
        }
    }

    /// Follows a session that has gone into the Lab or out of it.
    pub fn correct_screen(self) {
        if let Some(screen) = self.screen.with_untracked(|screen| self.corrected(screen)) {
            self.screen.set(screen);
        }
    }

    fn corrected(self, screen: &Screen) -> Option<Screen> {
        self.session()?.corrected(screen)
    }

    /// Shows Draw, with the source of a link if there is one.
    pub fn open_draw(self, linked: Option<String>) {
        self.pause_session();
        self.show(untrack(|| self.screen()).draw(linked));
    }

    /// Shows Draw, with a text as a new figure.
    pub fn draw_text(self, text: String) {
        self.for_draw.set(Some(text));
        self.open_draw(None);
    }

    /// Leaves Draw, if it is shown, for the screen that it was opened from.
    pub fn close_draw(self) {
        if let Screen::Draw { behind, .. } = untrack(|| self.screen()) {
            self.show(*behind);
        }
    }

    /// Offers the link and the frame of a fragment.
    pub fn share(self, title: &str, fragment: String) {
        let links = vec![(say!("share.link"), address::whole(&fragment))];
        self.sharing.set(Some(Sharing { title: title.to_owned(), links, framed: fragment }));
    }

    /// The colours that the page has now.
    pub fn colours(self) -> lightcone_diagram::Theme {
        match self.theme.get_untracked().is_dark() {
            true => lightcone_diagram::Theme::Dark,
            false => lightcone_diagram::Theme::Light,
        }
    }

    /// Counts the times at which colours, or the size of a pixel, may have changed.
    pub fn colour_changes(self) -> ReadSignal<u32> {
        painter::count_colour_changes(move || self.theme.track())
    }
}
