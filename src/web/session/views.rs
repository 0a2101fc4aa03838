//! Builds the present [`Screen`] below the header, and names it in the window's title.
//!
//! A screen's signals are made with its elements, and end with them. What has to outlast a visit is made once, in [`screens`].

use lightcone_app::Model;
use lightcone_app::route::Form;
use lightcone_app::shell::Screen;

use crate::kit::el::{El, el, follow};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::screens::draw::{self, Drawing};
use crate::screens::{play, practice, puzzle};
use crate::session::dialogs::notices;
use crate::session::lesson::guided;
use crate::session::page::Page;
use crate::session::pictures::menus::Menus;
use crate::session::teach::hand_in::identity;
use crate::session::{lab, teach};
use crate::shell::header;

/// The element that holds the present screen. To be called once, by the root.
pub fn screens(page: Page, menus: Menus) -> El {
    let (playground, drawing) = (play::Play::new(page), Drawing::new(page));
    let build = move |screen: Screen| {
        let mut frame = el("div").maybe(header_of(page, &screen)).shows(notices::unstored(page, true));
        // The other notices are about the session, and one that came late would move Draw's lanes under the pointer.
        if !matches!(screen, Screen::Draw { .. } | Screen::Practice(_) | Screen::Exam(_) | Screen::Step(_)) {
            frame = frame.shows(notices::notices(page));
        }
        let class = if page.is_embedded { "guided is-framed" } else { "guided" };
        match screen {
            Screen::Front | Screen::Play(_) => vec![play::view(playground, frame)],
            Screen::Course => course_page(page, frame, move || guided::course(page)),
            Screen::Recap(recap) => course_page(page, frame, move || guided::recap(page, recap)),
            Screen::Challenges => course_page(page, frame, move || guided::ladder(page)),
            Screen::Practice(address) => vec![frame.class(class).child(practice::view(page, address))],
            Screen::Exam(path) => vec![frame.class(class).children(practice::exam::view(page, &path))],
            Screen::Step(_) => vec![frame.class(class).child(puzzle::view(page))],
            Screen::Teach(teaching) => course_page(page, frame, move || teach::shown(page, teaching.clone())),
            Screen::Draw { .. } => vec![frame.class(class).child(draw::view(drawing))],
            Screen::Session(Form::Guided | Form::Lecture) => guided::guided(page, menus, frame),
            Screen::Session(Form::Lab) => vec![lab::lab(page, menus, frame)],
        }
    };
    let built = RwSignal::new(untrack(|| page.screen()));
    follow(move || {
        let screen = page.screen();
        if !built.with_untracked(|built| built.shares_view_with(&screen)) {
            built.set(screen);
        }
    });
    el("div").class("forms").shows(move || {
        let screen = built.get();
        untrack(|| build(screen))
    })
}

/// An embedded step, figure or log has no way to the rest of the site.
fn header_of(page: Page, screen: &Screen) -> Option<El> {
    match screen {
        Screen::Session(Form::Lab) if page.is_embedded => {
            Some(el("header").class("site-header").child(lab::bar(page)))
        }
        Screen::Session(Form::Lab) => Some(header::header(page, Some(lab::bar(page)))),
        Screen::Session(Form::Guided | Form::Lecture)
        | Screen::Draw { .. }
        | Screen::Practice(_)
        | Screen::Exam(_)
        | Screen::Step(_)
        | Screen::Front
        | Screen::Play(_) => (!page.is_embedded).then(|| header::header(page, None)),
        Screen::Course | Screen::Recap(_) | Screen::Challenges | Screen::Teach(_) => {
            Some(header::header(page, None))
        }
    }
}

/// A page that is built again when the course changes, or a restored hand-in or a platform's record changes the progress,
/// or another name changes the points.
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

/// Keeps the window's title up to date.
pub fn follow_title(page: Page) {
    let title = page.slow_part(move |model| title(&page.screen(), model));
    follow(move || {
        // A guide writes its own title, which must not outlast it.
        page.screen();
        document().set_title(&format!("{} – Lightcone", title.get()));
    });
}

fn title(screen: &Screen, model: &Model) -> String {
    match screen {
        Screen::Front | Screen::Play(_) => say!("front.title").trim_end_matches('.'),
        Screen::Course | Screen::Recap(_) => guided::map_title(model.course()),
        Screen::Practice(address) => address.map_or(say!("practise.title"), |address| address.kind.title()),
        Screen::Exam(_) => say!("exam.title"),
        Screen::Step(_) => say!("top.step"),
        Screen::Challenges => say!("ladder.title"),
        Screen::Teach(teaching) => return teach::title(teaching),
        Screen::Draw { .. } => say!("figure.title"),
        // A lesson's own title may tell its answer.
        Screen::Session(Form::Guided | Form::Lecture) => guided::term(model),
        Screen::Session(Form::Lab) => model.title(),
    }
    .to_owned()
}
