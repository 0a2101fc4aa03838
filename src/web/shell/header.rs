//! The header of all screens: the name, an entry for each [`Section`] that has room, the theme, and a menu with all else.

use lightcone_app::paper::Print;
use lightcone_app::route::{Form, PlayRoute, Route, Teaching};
use lightcone_app::shell::{self, Screen, Section};
use lightcone_app::subject::Subject;
use lightcone_app::{Dialog, PageMsg, Panel, puzzle_step};

use crate::kit::dom;
use crate::kit::el::{El, button, el, follow, svg};
use crate::kit::icons::{THEME, icon_button};
use crate::kit::memo::Memo;
use crate::kit::menu::{self, Item, menu_button};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::code::{exercise, sandbox};
use crate::session::lesson::guided;
use crate::session::page::Page;
use crate::session::teach::lms;
use crate::shell::address;
use crate::shell::theme::Theme;

/// A phone shows so many entries at most.
const MAX_ON_PHONE: usize = 4;
const PHONE: &str = "(width < 600px)";

/// The header, with a screen's own tools behind the name.
pub fn header(page: Page, tools: Option<El>) -> El {
    let current = page.slow_part(move |model| page.screen().section(model));
    // Teach has the answer keys, so what is handed to a class does not point there.
    let is_hosted = page.is_embedded || lms::is_package();
    let has_teach = page.slow_part(move |model| !is_hosted && !model.course().is_listed);
    let is_offered = move |section: Section| section != Section::Teach || has_teach.get();
    // The sections before this place stand in the row, and the others in the menu.
    let fold = RwSignal::new(MAX_ON_PHONE);
    let (mut row, mut entries) =
        (el("nav").class("sections").attr("aria-label", say!("top.sections")), Vec::new());
    for (place, section) in Section::ALL.into_iter().enumerate().filter(|(_, it)| *it != Section::Lab) {
        let (entry, menu) = entry(page, section);
        let entry = marked(entry, move || current.get() == section)
            .has_by("hidden", move || !is_offered(section))
            .class_by("is-folded", move || place >= fold.get());
        entries.push(entry.clone());
        row = row.child(entry).maybe(menu);
    }
    let room = dom::size_of(&row);
    follow(move || {
        // The current entry is bold, and so wider.
        let _ = (current.get(), has_teach.get());
        let fitting = fitting(&entries, room.get().0);
        let count = if dom::matches(PHONE) { fitting.min(MAX_ON_PHONE) } else { fitting };
        if count != fold.get_untracked() {
            fold.set(count);
        }
    });
    let folded = move || Section::ALL.into_iter().skip(fold.get()).filter(|it| is_offered(*it)).collect();
    el("header")
        .class("site-header")
        .child(el("a").class("to-front").attr("href", &Route::Front.to_fragment()).child(brand()))
        .maybe(tools)
        .child(row)
        .children(theme(page))
        .children(more(page, Memo::new(folded), current))
}

/// How many of the first entries fit side by side into so many pixels. A folded entry keeps its width.
fn fitting(entries: &[El], mut room: f64) -> usize {
    let fits = |entry: &&El| {
        room -= f64::from(entry.raw().client_width());
        room >= 0.0
    };
    entries.iter().take_while(fits).count()
}

fn marked(control: El, is_current: impl Fn() -> bool + 'static) -> El {
    control.attr_by("aria-current", move || is_current().then(|| "page".to_owned()))
}

/// A section's name, and its address if it has one that needs no choice and no run.
fn target(section: Section) -> (&'static str, Option<Route>) {
    match section {
        Section::Play => (say!("top.play"), Some(Route::Play(PlayRoute::default()))),
        Section::Step => (say!("top.step"), Some(Route::Step(Default::default()))),
        Section::Draw => (say!("top.draw"), Some(Route::Draw(None))),
        Section::Course => (say!("top.course"), Some(Route::Course(None))),
        Section::Practice => (say!("top.practice"), Some(Route::Practice(None))),
        Section::Code => (say!("top.code"), None),
        Section::Teach => (say!("front.teach"), Some(Route::Teach(Teaching::Plan))),
        Section::Lab => (say!("top.lab"), None),
    }
}

/// What leads to a section from the row, with its menu if it has one.
fn entry(page: Page, section: Section) -> (El, Option<El>) {
    let (name, route) = target(section);
    if let Some(route) = route {
        return (el("a").attr("href", &route.to_fragment()).text(name), None);
    }
    let [opener, menu] = menu_button(button("", || {}).text(name), name, items(page, section));
    (opener, Some(menu))
}

/// What leads to a section from a menu.
fn items(page: Page, section: Section) -> Vec<Item> {
    match target(section) {
        (name, Some(route)) => vec![Item::new(name, move || address::go(&route.to_fragment()))],
        (name, None) if section == Section::Lab => vec![Item::new(name, move || to_lab(page))],
        (_, None) => vec![
            Item::new(say!("sandbox.title"), move || sandbox::open(page, true)),
            Item::new(say!("ladder.title"), move || page.show(Screen::Challenges)),
        ],
    }
}

/// From a step the Lab shows that step's run. The other screens have none.
pub(crate) fn to_lab(page: Page) {
    let had_run = untrack(|| page.screen().is_session());
    guided::show(page, false);
    if !had_run {
        page.change(shell::fill_lab);
    }
}

/// The menu with the `folded` sections and all else, and its button, which is marked if one of them is current.
fn more(page: Page, folded: Memo<Vec<Section>>, current: Memo<Section>) -> [El; 2] {
    let has_lesson = page.part(move |model| {
        matches!(page.screen(), Screen::Session(Form::Guided | Form::Lecture))
            && Subject::of(model).has_steps()
    });
    // A puzzle starts again by its board's button.
    let can_restart = page.part(|model| puzzle_step::spec(model).is_none());
    let opener = button("quiet icon", || {}).attr("aria-label", say!("top.more")).text("⋯");
    let opener = opener.class_by("has-current", move || folded.get().contains(&current.get()));
    let [opener, list] = menu_button(opener, say!("top.more"), Vec::new());
    let own = list.clone();
    let rows = move || {
        let mut rows = Vec::new();
        for section in folded.get() {
            // Code has two items, and neither is the whole section.
            let is_current = move || current.get() == section && section != Section::Code;
            rows.extend(items(page, section).into_iter().map(|it| marked(menu::item(&own, it), is_current)));
        }
        let mut rest = vec![Item::Line];
        if has_lesson.get() {
            let anew = move || Item::new(say!("lesson.anew"), move || guided::start_again(page));
            rest.extend(can_restart.get().then(anew).into_iter().chain(of_lesson(page)));
        }
        rest.extend([
            Item::new(say!("write.open"), move || exercise::open(page, "lamport")),
            Item::new(say!("hand-in.title"), move || page.open(Dialog::HandIn)),
            Item::new(say!("top.help"), move || page.open(Dialog::Help)),
        ]);
        rows.extend(rest.into_iter().map(|it| menu::item(&own, it)));
        rows
    };
    [opener, list.shows(rows)]
}

/// The menu's entries that need a lesson.
fn of_lesson(page: Page) -> Vec<Item> {
    vec![
        Item::new(say!("assume.title"), move || page.arrange(PageMsg::Open(Panel::Assumptions))),
        Item::new(say!("top.lecture"), move || page.show(Screen::Session(Form::Lecture))),
        Item::new(say!("top.worksheet"), move || {
            let id = page.read(|model| model.lesson_id().to_owned());
            address::go(&Route::Teach(Teaching::Paper(id, Print::Worksheet)).to_fragment());
        }),
        Item::new(say!("top.share"), move || page.open(Dialog::Share)),
        Item::Line,
    ]
}

/// The mark and the name.
fn brand() -> El {
    let cone = |class: &str, path: &str| svg("path").class(class).attr("d", path);
    let picture = svg("svg")
        .attrs(&[("viewBox", "0 0 24 24"), ("aria-hidden", "true")])
        .child(cone("", "M23 2v20L12 12z"))
        .child(cone("past", "M1 2v20l11-10z"));
    el("div").class("brand").child(picture).child(el("span").class("brand-name").text("Lightcone"))
}

/// The button for light and dark, and its menu.
fn theme(page: Page) -> [El; 2] {
    let item = |(theme, name): (Theme, &'static str)| Item::Choose {
        name: name.to_owned(),
        is_chosen: Box::new(move || page.theme.get() == theme),
        then: Box::new(move || page.theme.set(theme)),
    };
    let opener = icon_button("icon", say!("header.theme"), say!("header.theme"), THEME, || {});
    menu_button(opener, say!("header.theme"), Theme::all().into_iter().map(item).collect())
}
