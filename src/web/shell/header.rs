//! The header of all screens: the logo, a link for each [`Section`] that fits, the theme selector, and an
//! overflow menu.

use lightcone_app::Dialog;
use lightcone_app::route::{Form, PlayRoute, Route, TeachRoute};
use lightcone_app::shell::{Screen, Section};

use crate::kit::el::{El, button, el, follow, svg};
use crate::kit::icons::{THEME, icon_button};
use crate::kit::memo::Memo;
use crate::kit::menu::{self, Item, menu_button};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, scorm};
use crate::shell::address;
use crate::shell::host::{Host, Request};
use crate::shell::theme::Theme;

/// The maximum number of section links in the header on a phone.
const MAX_ON_PHONE: usize = 5;
const PHONE: &str = "(width < 600px)";

/// A callback that returns a screen's own items for the header's menu. It is rerun when a signal that it
/// reads changes.
pub type OwnItems = Box<dyn Fn() -> Vec<Item>>;

/// Builds the site header.
pub fn header(host: Host, current: Memo<Section>, own_items: OwnItems) -> El {
    // Teach contains the answer keys, so a site handed to students does not link to it.
    let is_hosted = host.is_embedded || scorm::is_package();
    let has_teach = Memo::new(move || !is_hosted && !host.course.get().is_listed);
    let is_offered = move |section: Section| section != Section::Teach || has_teach.get();
    // The sections before this index are in the header row, and the rest are in the menu.
    let fold = RwSignal::new(MAX_ON_PHONE);
    let (mut row, mut entries) =
        (el("nav").class("sections").attr("aria-label", say!("top.sections")), Vec::new());
    for (index, section) in Section::ALL.into_iter().enumerate() {
        let (entry, menu) = entry(host, section);
        let entry = marked(entry, move || current.get() == section)
            .attrs(&[("data-about", about(section)), ("aria-description", about(section))])
            .has_by("hidden", move || !is_offered(section))
            .class_by("is-folded", move || index >= fold.get());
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
        .child(row)
        .children(theme(host.theme))
        .children(overflow_menu(host, Memo::new(folded), current, own_items))
}

/// Returns how many of the leading `entries` fit side by side in `room` pixels. An entry that has moved to
/// the menu still reports its width.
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

/// Returns a section's name and its route. The route is `None` if the section opens a menu of choices.
fn target(section: Section) -> (&'static str, Option<Route>) {
    match section {
        Section::Play => (say!("top.play"), Some(Route::Play(PlayRoute::default()))),
        Section::Step => (say!("top.step"), Some(Route::Step(Default::default()))),
        Section::Draw => (say!("top.draw"), Some(Route::Draw(None))),
        Section::Course => (say!("top.course"), Some(Route::Course(None))),
        Section::Practice => (say!("top.practice"), Some(Route::Practice(None))),
        Section::Code => (say!("top.code"), None),
        Section::Teach => (say!("front.teach"), Some(Route::Teach(TeachRoute::Plan))),
        Section::Lab => (say!("top.lab"), Some(Route::Debris { is_lecture: false })),
    }
}

/// Returns a short description of a section.
fn about(section: Section) -> &'static str {
    match section {
        Section::Play => say!("top.about-play"),
        Section::Step => say!("top.about-step"),
        Section::Draw => say!("top.about-draw"),
        Section::Course => say!("top.about-course"),
        Section::Practice => say!("top.about-practice"),
        Section::Code => say!("top.about-code"),
        Section::Teach => say!("top.about-teach"),
        Section::Lab => say!("top.about-debris"),
    }
}

/// Builds a section's link or button for the header row, with its menu if it has one.
fn entry(host: Host, section: Section) -> (El, Option<El>) {
    let (name, route) = target(section);
    if let Some(route) = route {
        return (el("a").attr("href", &route.to_fragment()).text(name), None);
    }
    let [opener, menu] = menu_button(
        button("", || {}).text(name),
        name,
        items(host, section).into_iter().map(|it| it.0).collect(),
    );
    (opener, Some(menu))
}

/// Returns the menu items that open a section, each with its description.
fn items(host: Host, section: Section) -> Vec<(Item, &'static str)> {
    match target(section) {
        (name, Some(route)) => {
            vec![(Item::new(name, move || address::go(&route.to_fragment())), about(section))]
        }
        (_, None) => vec![
            (Item::new(say!("sandbox.title"), move || host.request(Request::Sandbox)), about(section)),
            (
                Item::new(say!("ladder.title"), move || host.show(Screen::Challenges)),
                say!("top.about-challenges"),
            ),
        ],
    }
}

/// Builds the header's overflow menu and its button. `folded` lists the site sections that did not fit in the
/// header and so appear in the menu. The button is highlighted if the current section is one of them.
fn overflow_menu(
    host: Host,
    folded: Memo<Vec<Section>>,
    current: Memo<Section>,
    own_items: OwnItems,
) -> [El; 2] {
    let opener = button("quiet icon", || {}).attr("aria-label", say!("top.more")).text("⋯");
    let opener = opener.class_by("has-current", move || folded.get().contains(&current.get()));
    let [opener, list] = menu_button(opener, say!("top.more"), Vec::new());
    let (own, is_phone) = (list.clone(), RwSignal::new(false));
    dom::follow_media(PHONE, move |is_so| _ = is_phone.try_set(is_so));
    let has_run = Memo::new(move || matches!(host.screen(), Screen::Session(Form::Guided | Form::Lecture)));
    let rows = move || {
        // From a lesson or the sandbox, the Lab item opens the current run in the Lab.
        let takes_run = |it: Section| it == Section::Lab && has_run.get();
        let (mut rows, folded) = (Vec::new(), folded.get());
        // Touch screens cannot hover to see descriptions, so a phone's menu also lists the sections of the
        // header row.
        let is_listed =
            |it: &Section| folded.contains(it) || is_phone.get() && Section::ALL[..MAX_ON_PHONE].contains(it);
        for section in Section::ALL.into_iter().filter(|it| is_listed(it) || takes_run(*it)) {
            // Code has two items, and neither is the whole section.
            let is_marked = section != Section::Code && folded.contains(&section);
            let ways = if takes_run(section) {
                vec![(Item::new(say!("top.lab"), move || host.request(Request::Lab)), say!("top.about-lab"))]
            } else {
                items(host, section)
            };
            for (item, about) in ways {
                let row = menu::item(&own, item).attrs(&[("data-about", about), ("aria-description", about)]);
                rows.push(marked(row, move || is_marked && current.get() == section));
            }
        }
        let mut rest = vec![Item::Line];
        rest.extend(own_items());
        rest.extend([
            Item::new(say!("write.open"), move || host.request(Request::Exercise("lamport"))),
            Item::new(say!("hand-in.title"), move || host.request(Request::Dialog(Dialog::HandIn))),
            Item::new(say!("top.help"), move || host.request(Request::Dialog(Dialog::Help))),
        ]);
        rows.extend(rest.into_iter().map(|it| menu::item(&own, it)));
        rows
    };
    [opener, list.shows(rows)]
}

/// Builds the logo and the product name.
fn brand() -> El {
    let cone = |class: &str, path: &str| svg("path").class(class).attr("d", path);
    let picture = svg("svg")
        .attrs(&[("viewBox", "0 0 24 24"), ("aria-hidden", "true")])
        .child(cone("", "M23 2v20L12 12z"))
        .child(cone("past", "M1 2v20l11-10z"));
    el("div").class("brand").child(picture).child(el("span").class("brand-name").text("Lightcone"))
}

/// Builds the theme button and its menu.
fn theme(chosen: RwSignal<Theme>) -> [El; 2] {
    let item = |(theme, name): (Theme, &'static str)| Item::Choose {
        name: name.to_owned(),
        is_chosen: Box::new(move || chosen.get() == theme),
        then: Box::new(move || chosen.set(theme)),
    };
    let opener = icon_button("icon", say!("header.theme"), say!("header.theme"), THEME, || {});
    menu_button(opener, say!("header.theme"), Theme::all().into_iter().map(item).collect())
}
