//! The header of all screens: the logo, a link for each [`Section`] that fits, the theme selector, and an
//! overflow menu.

use lightcone_app::Dialog;
use lightcone_app::route::{Form, ProtocolRoute, Route, TeachRoute};
use lightcone_app::shell::{Screen, Section};

use crate::kit::el::{El, button, el, follow, svg};
use crate::kit::icons::{THEME, icon_button};
use crate::kit::memo::Memo;
use crate::kit::menu::{self, Item, menu_button};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, scorm};
use crate::shell::host::{Host, Request};
use crate::shell::theme::Theme;
use crate::shell::{address, navigation};

/// The maximum number of section links in the header on a phone.
const MAX_ON_PHONE: usize = 5;
const PHONE: &str = "(width < 600px)";

/// A callback that returns a screen's own items for the header's menu. It is rerun when a signal that it
/// reads changes.
pub(crate) type OwnItems = Box<dyn Fn() -> Vec<Item>>;

/// Builds the site header.
pub(crate) fn header(host: Host, current: Memo<Section>, own_items: OwnItems) -> El {
    // Teach contains the answer keys, so a site handed to students does not link to it.
    let is_hosted = host.is_embedded || scorm::is_package();
    let has_teach = Memo::new(move || !is_hosted && !host.course.get().is_listed);
    let is_offered = move |section: Section| section != Section::Teach || has_teach.get();
    // The sections before this index are in the header row, and the rest are in the menu.
    let fold = RwSignal::new(MAX_ON_PHONE);
    let entry = |(index, section): (usize, Section)| {
        let link = el("a")
            .attr_by("href", move || Some(destination(host, section)))
            .on("click", move |_: web_sys::Event| navigation::note_chosen(target(section).1))
            .text(target(section).0);
        marked(link, move || current.get() == section)
            .attrs(&[("data-about", about(section)), ("aria-description", about(section))])
            .has_by("hidden", move || !is_offered(section))
            .class_by("is-folded", move || index >= fold.get())
    };
    let entries: Vec<El> = Section::LISTED.into_iter().enumerate().map(entry).collect();
    let row = el("nav").class("sections").attr("aria-label", say!("top.sections")).children(entries.clone());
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
    let folded = move || Section::LISTED.into_iter().skip(fold.get()).filter(|it| is_offered(*it)).collect();
    el("header")
        .class("site-header")
        .child(marked(logo(), move || current.get() == Section::Front))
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

/// Returns a section's name and its default route.
fn target(section: Section) -> (&'static str, Route) {
    match section {
        Section::Front => ("Lightcone", Route::Front),
        Section::Course => (say!("top.course"), Route::Course(None)),
        Section::Lab => (say!("top.lab"), Route::Debris { is_lecture: false }),
        Section::Draw => (say!("top.draw"), Route::Draw(None)),
        Section::Puzzles => (say!("top.step"), Route::Step(Default::default())),
        Section::Exercises => (say!("top.practice"), Route::Practice(None)),
        Section::Teach => (say!("front.teach"), Route::Teach(TeachRoute::Plan)),
    }
}

/// Returns the URL fragment to which a section's entry leads. *Lab* returns to the protocol that it showed last.
fn destination(host: Host, section: Section) -> String {
    // A lesson of the course may take a screen's usual address.
    host.course.with(|_| ());
    match host.last_protocol.get() {
        id if section == Section::Lab && !id.is_empty() => ProtocolRoute::bare(&id).to_fragment(),
        _ => address::of(&target(section).1),
    }
}

/// Returns a short description of a section.
fn about(section: Section) -> &'static str {
    match section {
        Section::Front => say!("top.about-play"),
        Section::Course => say!("top.about-course"),
        Section::Lab => say!("top.about-debris"),
        Section::Draw => say!("top.about-draw"),
        Section::Puzzles => say!("top.about-step"),
        Section::Exercises => say!("top.about-practice"),
        Section::Teach => say!("top.about-teach"),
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
        let is_listed = |it: &Section| {
            folded.contains(it) || is_phone.get() && Section::LISTED[..MAX_ON_PHONE].contains(it)
        };
        for section in Section::LISTED.into_iter().filter(|it| is_listed(it) || takes_run(*it)) {
            let is_folded = folded.contains(&section);
            let (name, _) = target(section);
            let (item, about) = if takes_run(section) {
                (Item::new(name, move || host.request(Request::Lab)), say!("top.about-lab"))
            } else {
                let go = move || {
                    navigation::note_chosen(target(section).1);
                    address::go(&untrack(|| destination(host, section)));
                };
                (Item::new(name, go), about(section))
            };
            let row = menu::item(&own, item).attrs(&[("data-about", about), ("aria-description", about)]);
            rows.push(marked(row, move || is_folded && current.get() == section));
        }
        let mut rest = Vec::from_iter((!rows.is_empty()).then_some(Item::Line));
        rest.extend(own_items());
        rest.extend([
            Item::new(say!("hand-in.title"), move || host.request(Request::Dialog(Dialog::HandIn))),
            Item::new(say!("top.help"), move || host.request(Request::Dialog(Dialog::Help))),
        ]);
        rows.extend(rest.into_iter().map(|it| menu::item(&own, it)));
        rows
    };
    [opener, list.shows(rows)]
}

/// Builds the link to the front page, which shows the logo and the product name.
fn logo() -> El {
    let (name, route) = target(Section::Front);
    let cone = |class: &str, path: &str| svg("path").class(class).attr("d", path);
    let picture = svg("svg")
        .attrs(&[("viewBox", "0 0 24 24"), ("aria-hidden", "true")])
        .child(cone("", "M23 2v20L12 12z"))
        .child(cone("past", "M1 2v20l11-10z"));
    el("a")
        .class("to-front")
        .attr("href", &route.to_fragment())
        .attr("title", about(Section::Front))
        .child(el("div").class("brand").child(picture).child(el("span").class("brand-name").text(name)))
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
