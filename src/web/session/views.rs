//! Builds the session's screens with their header, and provides their titles.

use lightcone_app::paper::Print;
use lightcone_app::route::{Form, Route, TeachRoute};
use lightcone_app::shell::Screen;
use lightcone_app::subject::Subject;
use lightcone_app::{Dialog, PageMsg, Panel, puzzle_step};

use crate::kit::el::{El, el};
use crate::kit::frame;
use crate::kit::memo::Memo;
use crate::kit::menu::Item;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::browser::host_page;
use crate::session::dialogs::dialogs;
use crate::session::dialogs::notices::notices;
use crate::session::lesson::{guided, ways};
use crate::session::on_demand::{EXTRAS, LAB, LESSONS};
use crate::session::page::Page;
use crate::session::pictures::menus::Menus;
use crate::session::teach::hand_in::identity;
use crate::session::{lab, root, teach};
use crate::shell::address;
use crate::shell::header::{OwnItems, header};
use crate::shell::host::Views;
use crate::shell::notices::unstored;

/// The views that the session provides to the shell.
pub(crate) struct SessionViews {
    page: Page,
    menus: Menus,
    notices: Box<dyn Fn() -> Vec<El>>,
    fields: Box<dyn Fn() -> Option<String>>,
}

impl SessionViews {
    /// Creates the session's views. Must be called only once.
    pub(crate) fn new(page: Page) -> Self {
        let fields: Box<dyn Fn() -> _> =
            if frame::is_framed() { Box::new(host_page::fields(page)) } else { Box::new(|| None) };
        Self { page, menus: Menus::new(page), notices: Box::new(notices(page)), fields }
    }
}

impl Views for SessionViews {
    fn screen(&self, screen: Screen) -> Vec<El> {
        view(self.page, self.menus, screen)
    }

    fn title(&self, screen: &Screen) -> String {
        title(self.page, screen)
    }

    fn notices(&self) -> Vec<El> {
        (self.notices)()
    }

    fn fields(&self) -> Option<String> {
        (self.fields)()
    }

    fn mount(&self, over: El) {
        if let Some(body) = document().body() {
            let _ = body.prepend_with_node_1(root::skip_link(self.page).raw());
        }
        let _ = over.children(dialogs(self.page)).children(self.menus.view());
        root::run(self.page);
    }
}

fn view(page: Page, menus: Menus, screen: Screen) -> Vec<El> {
    let frame =
        el("div").maybe(header_of(page, &screen)).shows(unstored(page.host, true)).shows(notices(page));
    match screen {
        Screen::Course => LESSONS.view(|it| course_page(page, frame, move || (it.course)(page))),
        Screen::Recap(recap) => LESSONS.view(|it| course_page(page, frame, move || (it.recap)(page, recap))),
        Screen::Challenges => LESSONS.view(|it| course_page(page, frame, move || (it.ladder)(page))),
        Screen::Teach(teaching) => {
            EXTRAS.view(|extras| course_page(page, frame, move || (extras.teach)(page, teaching.clone())))
        }
        Screen::Chapter(route) => {
            EXTRAS.view(|extras| vec![frame.class("guided course").child((extras.chapter)(page, &route))])
        }
        Screen::Session(Form::Guided | Form::Lecture) => LESSONS.view(|it| (it.guided)(page, menus, frame)),
        Screen::Session(Form::Lab) => LAB.view(|it| vec![(it.screen)(page, menus, frame)]),
        _ => Vec::new(),
    }
}

/// Builds the page header. An embedded step or log has none, and so no navigation to the rest of the site.
fn header_of(page: Page, screen: &Screen) -> Option<El> {
    if page.is_embedded && screen.is_session() {
        return None;
    }
    let current = page.slow_part(move |model| page.screen().section(model));
    Some(header(page.host, current, own_items(page)))
}

/// Returns the items that a lesson or the Lab's opening scene adds to the header's menu.
fn own_items(page: Page) -> OwnItems {
    let has_lesson = page.part(move |model| {
        matches!(page.screen(), Screen::Session(Form::Guided | Form::Lecture))
            && Subject::of(model).has_steps()
    });
    // A puzzle has its own restart button on its board.
    let can_restart = page.part(|model| puzzle_step::spec(model).is_none());
    let is_opening =
        page.part(move |model| page.screen().is_session() && lightcone_app::lab::opening::is_shown(model));
    let is_locked = page.part(lightcone_app::open_question::is_locked);
    Box::new(move || {
        if is_opening.get() {
            let lecture = || address::go(&lab::opening::fragment(true));
            return vec![Item::new(say!("top.lecture"), lecture), Item::Line];
        }
        if !has_lesson.get() {
            return Vec::new();
        }
        let anew = move || Item::new(say!("lesson.anew"), move || guided::start_again(page));
        can_restart.get().then(anew).into_iter().chain(of_lesson(page, is_locked)).collect()
    })
}

fn of_lesson(page: Page, is_locked: Memo<bool>) -> Vec<Item> {
    let is_free = move || !is_locked.get();
    vec![
        Item::while_true(is_free, say!("assume.title"), move || {
            page.arrange(PageMsg::Open(Panel::Assumptions));
        }),
        Item::new(say!("top.lecture"), move || page.show(Screen::Session(Form::Lecture))),
        Item::new(say!("top.worksheet"), move || {
            let id = page.read(|model| model.lesson_id().to_owned());
            address::go(&Route::Teach(TeachRoute::Paper(id, Print::Worksheet)).to_fragment());
        }),
        Item::new(say!("top.share"), move || page.open(Dialog::Share)),
        Item::Line,
    ]
}

/// Builds a page from `main`, and rebuilds it when the course, the progress or the points change. Restoring a
/// hand-in or a platform's record can change the progress, and entering another name can change the points.
fn course_page(page: Page, frame: El, main: impl Fn() -> El + 'static) -> Vec<El> {
    let course = page.part(|model| {
        let progress = &model.guide().progress;
        let ways = progress.lessons().map(|id| progress.way(id));
        (model.course(), ways.map(|way| 2 * way.done.len() - way.missed.len()).sum::<usize>())
    });
    let foreign = identity::foreign(page);
    vec![frame.class("guided course").shows(move || {
        course.with(|_| ());
        foreign.get();
        vec![untrack(&main)]
    })]
}

/// Returns the title of one of the session's screens, and subscribes the calling effect to changes.
fn title(page: Page, screen: &Screen) -> String {
    page.track_slow_tick();
    page.read(|model| {
        match screen {
            Screen::Course | Screen::Recap(_) => guided::map_title(model.course()),
            Screen::Chapter(route) => return ways::chapter_title(route),
            Screen::Challenges => say!("ladder.title"),
            Screen::Teach(teaching) => return teach::title(teaching),
            // A lesson's own title may give away its answer.
            Screen::Session(Form::Guided | Form::Lecture) => guided::term(model),
            // Bookmarks of one protocol differ only in their titles.
            Screen::Session(Form::Lab) => match lightcone_app::lab::address::title(model) {
                "" => model.title(),
                own => own,
            },
            _ => "",
        }
        .to_owned()
    })
}
