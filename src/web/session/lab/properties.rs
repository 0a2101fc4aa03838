//! The panel that lists a protocol's properties with their verdicts, and links to its lesson.

use lightcone_app::lab::protocol;
use lightcone_app::lab::search::request;
use lightcone_course::lesson::FIRST_STEP;
use lightcone_course::protocols::{Heading, Property};
use lightcone_course::scenes::{Verdict, algorithm, drawing};
use lightcone_engine::sim::Word;
use web_sys::MouseEvent;

use crate::kit::dom;
use crate::kit::el::{El, el};
use crate::kit::menu::{self, Item};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;
use crate::shell::address;

/// A property as it is displayed.
#[derive(PartialEq)]
struct PropertyRow {
    id: Word,
    name: Word,
    definition: Word,
    class: &'static str,
    verdict: &'static str,
    /// The reason for the verdict, or the definition if no reason is given.
    text: String,
}

impl PropertyRow {
    fn of(property: &Property, is_at_end: bool) -> Self {
        let (class, verdict) = match property.verdict {
            Verdict::Holds => ("holds", say!("properties.holds")),
            Verdict::Broken(_) if property.is_blocked => ("blocked", say!("properties.blocked")),
            Verdict::Broken(_) if property.is_harmless() => ("harmless", say!("properties.harmless")),
            Verdict::Broken(_) => ("broken", say!("properties.violated")),
            Verdict::Undecided if is_at_end => ("open", say!("properties.undecided")),
            Verdict::Undecided => ("open", say!("properties.not-yet")),
        };
        let text = match property.detail.as_str() {
            "" => property.says.to_string(),
            detail => format!("{detail}."),
        };
        let Property { id, name, says: definition, .. } = property.clone();
        Self { id, name, definition, class, verdict, text }
    }

    fn view(&self) -> El {
        let head = el("div")
            .class("claim-head")
            .child(el("b").text(&self.name))
            .child(el("span").text(self.verdict));
        el("li").class(self.class).attr("title", &self.definition).child(head).child(el("p").text(&self.text))
    }
}

/// The menu that a tap on any property opens. It outlasts the rows, which playback rebuilds.
struct PropertyMenu {
    list: El,
    /// The ID and the definition of the property that was tapped last.
    chosen: RwSignal<(Word, Word)>,
}

impl PropertyMenu {
    fn new(page: Page) -> Self {
        let (list, chosen) = (menu::menu(say!("properties.title")), RwSignal::new(<(Word, Word)>::default()));
        let title = el("div").class("menu-title").attr("role", "presentation");
        let find = move || super::search::start(page, Some(&chosen.get_untracked().0));
        let find = menu::item(&list, Item::new(say!("searching.start"), find));
        let list = list.class("menu of-property").child(title.text_by(move || chosen.get().1.to_string()));
        Self { list: list.child(find), chosen }
    }

    /// Builds the button that covers `row`, and opens the menu.
    fn opener(&self, row: &PropertyRow) -> El {
        let (list, chosen, property) =
            (self.list.clone(), self.chosen, (row.id.clone(), row.definition.clone()));
        let opener = el("button").class("to-property").attrs(&[
            ("type", "button"),
            ("aria-haspopup", "menu"),
            ("aria-label", &say!("properties.menu", name = row.name)),
        ]);
        let own = opener.clone();
        opener.on("click", move |_: MouseEvent| {
            chosen.set(property.clone());
            let (list, place) = (list.clone(), own.raw().get_bounding_client_rect());
            // The menu's size depends on its new title.
            dom::when_settled(move || menu::open(&list, place.left(), place.bottom() + 2.0));
        })
    }
}

/// Builds a list of only the properties' names and verdicts, for *Present*.
pub(super) fn verdicts(page: Page) -> El {
    let rows = page.slow_part(|model| {
        let is_at_end = protocol::is_at_end(model);
        Vec::from_iter(protocol::properties(model).iter().map(|it| PropertyRow::of(it, is_at_end)))
    });
    let item = |row: &PropertyRow| {
        el("li").attr("data-verdict", row.class).child(el("b").text(&row.name)).text(" ").text(row.verdict)
    };
    el("ul")
        .attr("aria-label", say!("properties.title"))
        .shows(move || rows.with(|rows| rows.iter().map(item).collect()))
}

/// Builds the number of messages that have been sent up to the moment on screen.
fn message_count(page: Page) -> El {
    let count = page.slow_part(|model| model.trace().messages());
    el("span").class("message-count").text_by(move || say!("properties.messages", n = count.get()))
}

/// Builds the panel of the protocol `heading`, with the harmful violations first and the blocked properties next.
pub(super) fn properties(page: Page, heading: &Heading) -> El {
    let rows = page.slow_part(|model| {
        let (failed, others): (Vec<_>, Vec<_>) =
            protocol::properties(model).into_iter().partition(|it| it.is_harmful() || it.is_blocked);
        let (blocked, violated): (Vec<_>, Vec<_>) = failed.into_iter().partition(|it| it.is_blocked);
        let is_at_end = protocol::is_at_end(model);
        Vec::from_iter(
            violated.iter().chain(&blocked).chain(&others).map(|it| PropertyRow::of(it, is_at_end)),
        )
    });
    let link = |fragment: &str, name: &str| address::link(page.is_embedded, fragment).text(name);
    let has_cluster = page.read(|model| protocol::current(model).is_some_and(|it| it.has_cluster_screen));
    let links = el("p")
        .class("protocol-links")
        .maybe((heading.id == algorithm::ID).then(|| message_count(page)))
        .child(match heading.id {
            algorithm::ID => link("#sandbox", say!("properties.to-sandbox")),
            _ => link(&format!("#{}/{FIRST_STEP}", heading.lesson), say!("properties.to-lesson")),
        })
        .maybe(has_cluster.then(|| link("#cluster", say!("properties.to-cluster"))));
    let (can_search, menu) = (page.part(request::is_offered), PropertyMenu::new(page));
    let list = menu.list.clone();
    let view = move |row: &PropertyRow| row.view().maybe(can_search.get().then(|| menu.opener(row)));
    el("section")
        .class("panel claims properties")
        .attrs(&[("aria-label", say!("properties.title")), ("tabindex", "0")])
        .child(el("ul").class("promises").shows(move || rows.with(|rows| rows.iter().map(&view).collect())))
        .child(list)
        .child(if heading.id == drawing::ID { super::drawing::rule(page) } else { links })
}
