//! The layout of the Lab: the scene and its switches, the stage with its playback bar, and the claims or the
//! inspector.
//!
//! Elements with the class `is-tool` are shown only while *Tools* is open.

mod actions;
mod answers;
pub(crate) mod claims;
mod debris;
mod defence;
pub(crate) mod dial;
pub(crate) mod drawer;
pub(crate) mod drawing;
pub(crate) mod free_play;
mod gallery;
pub(crate) mod headline;
pub(crate) mod history;
pub(crate) mod inspector;
pub(crate) mod log_panel;
pub(crate) mod logs;
pub(crate) mod matrix;
pub(crate) mod measures;
pub(crate) mod opening;
mod pin;
pub(crate) mod predict;
pub(crate) mod present;
mod properties;
pub(crate) mod review;
pub(crate) mod rule;
pub(crate) mod safeguards;
mod scenarios;
pub(crate) mod search;
mod settings;
pub(crate) mod setup;
pub(crate) mod stage_switches;
pub(crate) mod strip;
pub(crate) mod switches;
pub(crate) mod tools;
pub(crate) mod transport;
pub(crate) mod until;
mod views;

use lightcone_app::{Msg, PageMsg, Panel, ViewAs, open_question, screen};
use lightcone_course::{protocols, scenes};
use web_sys::KeyboardEvent;

use crate::kit::dom;
use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::split::SplitPoint;
use crate::kit::words::say;
use crate::session::page::{Page, Tab};
use crate::session::pictures::diagram;
use crate::session::pictures::menus::Menus;
use crate::session::{lesson, on_demand};

/// The side panel's tabs in display order, each with the suffix of its element ids.
const TABS: [(Tab, &str); 3] = [(Tab::Switches, "switches"), (Tab::Setup, "setup"), (Tab::Lesson, "lesson")];

/// Builds the Lab inside `frame`, the element that holds the page header.
pub(crate) fn lab(page: Page, menus: Menus, frame: El) -> El {
    queue_microtask(move || page.change(lightcone_app::lab::pacing::prefer_events));
    let can_run = page.can_run();
    // The buttons that close the table and the measures are among the tools, so those must stay visible.
    let has_tools = Memo::new(move || page.has_tools.get() || page.is_table.get() || page.is_measures.get());
    let tab = Memo::new(move || match (has_tools.get(), can_run.get()) {
        (true, _) => page.tab.get(),
        (false, true) => Tab::Switches,
        (false, false) => Tab::Lesson,
    });
    let side = el("div")
        .class("side")
        .child(
            el("div").class("side-head is-tool").child(tab_bar(page, can_run)).child(inspector_toggle(page)),
        )
        .child(tab_panel(tab, Tab::Switches).child(switches::switches(page)))
        .child(tab_panel(tab, Tab::Setup).child(setup::setup(page)))
        .child(tab_panel(tab, Tab::Lesson).shows(lesson_tab(page, tab)))
        .shows(opening::exit_link(page));
    // Track `has_tools` here, because merely opening a panel does not recompute a `page.part`.
    let is_debris = page.part(move |model| !has_tools.get() && lightcone_app::lab::debris::is_shown(model));
    let testing = debris::HarnessDialog::default();
    let partition = move || Vec::from_iter(is_debris.get().then(|| untrack(|| debris::partition(page))));
    let protocol_id = page.part(|model| model.run_heading().map(|it| it.id));
    let stage = el("div")
        .class("lab-stage")
        .shows(question_note(page))
        .shows(view_note(page))
        .child(tools::row(page))
        .shows_if(move || !is_debris.get(), move || vec![diagram::diagram(page, menus)])
        .shows_if(move || is_debris.get(), move || vec![debris::stage(page, testing)])
        .children(transport::transport(page, partition))
        .shows(crate::session::code::sandbox::debugger::panel_or_invitation(page));
    let aside = el("div")
        .class("lab-aside")
        .shows_if(
            move || !is_debris.get(),
            move || vec![verdicts(page, protocol_id), drawer::drawer(page, menus)],
        )
        .shows_if(move || is_debris.get(), move || vec![debris::card(page, testing)]);
    let is_gallery_open = RwSignal::new(false);
    let is_imported =
        page.part(|model| lightcone_app::lab::drawing::current(model).is_some_and(|it| it.is_imported()));
    let review = move || {
        if is_imported.get() { on_demand::EXTRAS.view(|extras| (extras.review)(page)) } else { Vec::new() }
    };
    let task = page.part(|model| model.features().is_task.then(|| (model.lesson_id(), model.guide().step)));
    let task_panels = move || match task.get() {
        Some(_) => on_demand::EXTRAS.view(|extras| (extras.task)(page)),
        None => Vec::new(),
    };
    let is_interpreted = page.part(|model| model.program().is_some());
    let bench = el("main")
        .class("bench")
        .has_by("inert", move || page.is_loading_protocol.get())
        .child(gallery::title(page, is_gallery_open))
        .shows(review)
        .shows(task_panels)
        .child(side)
        .shows(move || {
            // A stored run that stays on the interpreter has fewer settings, until it is reset.
            is_interpreted.get();
            Vec::from_iter(protocol_id.get().map(|_| untrack(|| settings::settings(page))))
        })
        .child(stage)
        .shows_if(move || !is_debris.get(), move || vec![actions::actions(page, menus), views::views(page)])
        .children([aside, tools::actions(page, has_tools)]);
    let is_framed = page.part(move |model| {
        page.is_embedded && (lightcone_app::lab::opening::is_playground(model) || model.features().is_task)
    });
    let app = frame
        .class("app")
        .class_by("is-framed", move || is_framed.get())
        .class_by("is-protocol", move || protocol_id.get().is_some())
        .class_by("is-drawing", move || protocol_id.get() == Some(scenes::drawing::ID))
        .class_by("is-task", move || task.get().is_some())
        .class_by("is-imported", move || is_imported.get())
        .class_by("has-wide-stage", move || !has_tools.get() && !is_debris.get() && can_run.get())
        .class_by("is-projected", move || page.is_projected.get() && protocol_id.get().is_none())
        .class_by("is-debris", move || is_debris.get())
        .class_by("has-tools", move || has_tools.get())
        .class_by("is-log", move || !can_run.get())
        .child(bench)
        .child(gallery::dialog(page, is_gallery_open))
        .child(until::popover(page));
    present::extend(page, app)
}

/// Returns a view of the *Lesson* tab's content. It loads the lessons' code when the tab is first opened.
fn lesson_tab(page: Page, tab: Memo<Tab>) -> impl Fn() -> Vec<El> {
    move || {
        if !SplitPoint::Lessons.has_arrived() && tab.get() != Tab::Lesson {
            return Vec::new();
        }
        on_demand::LESSONS.view(|lessons| vec![(lessons.lesson_tab)(page)])
    }
}

/// Builds the panel with the protocol's properties, or with the scene's claims if no protocol is open.
fn verdicts(page: Page, protocol_id: Memo<Option<&'static str>>) -> El {
    // The inspector takes the place of a scene's claims, but never of a protocol's properties.
    let is_replaced = move || page.is_drawer_open.get() && protocol_id.get().is_none();
    el("div").class("lab-verdicts").class_by("is-tool", is_replaced).shows(move || {
        let heading = protocol_id.get().and_then(protocols::heading);
        vec![untrack(|| heading.map_or_else(|| claims::claims(page), |it| properties::properties(page, it)))]
    })
}

/// Returns a view of the warning that playing on costs the first try at the lesson step's question.
fn question_note(page: Page) -> impl Fn() -> Vec<El> {
    let says = page.part(open_question::lab_warning);
    let note = move |says| {
        let back = button("link", move || lesson::guided::show(page, true)).text(say!("lab.to-question"));
        el("p").class("question-note").attr("role", "status").text(says).text(" ").child(back)
    };
    move || Vec::from_iter(says.get().map(note))
}

/// Returns a view of a notice that says which node's perspective the diagram shows. The view is empty if no
/// node's perspective is selected.
fn view_note(page: Page) -> impl Fn() -> Vec<El> {
    let says =
        page.slow_part(|model| (model.view.view_as != ViewAs::Outside).then(|| screen::whose_view(model)));
    move || {
        let Some(says) = says.get() else { return Vec::new() };
        let (whose, rest) = says.split_once(':').unwrap_or((&says, ""));
        let back = button("", move || page.send(Msg::ViewAs(ViewAs::Outside)))
            .text(say!("root.back-to-the-outside"));
        let words = el("p").child(el("b").text(&format!("{whose}:"))).text(rest);
        vec![el("div").class("notice view-note").child(words).child(back)]
    }
}

/// Builds the button that opens and closes the inspector.
fn inspector_toggle(page: Page) -> El {
    button("quiet", move || page.arrange(PageMsg::Toggle(Panel::Inspector)))
        .attr("title", say!("lab.inspector-key"))
        .flag_by("aria-expanded", move || page.is_drawer_open.get())
        .text(say!("drawer.inspector"))
}

fn tab_panel(shown: Memo<Tab>, tab: Tab) -> El {
    let word = TABS.iter().find(|(known, _)| *known == tab).map_or("", |(_, word)| *word);
    el("div").class("slot").class_by("is-open", move || shown.get() == tab).attrs(&[
        ("role", "tabpanel"),
        ("id", &format!("slot-{word}")),
        ("aria-labelledby", &format!("tab-{word}")),
    ])
}

fn tab_bar(page: Page, can_run: Memo<bool>) -> El {
    let one = |(tab, word): (Tab, &str)| {
        let name = move || match tab {
            Tab::Switches => say!("tab.switches"),
            Tab::Setup => say!("tab.setup"),
            Tab::Lesson if !can_run.get() => say!("root.log"),
            Tab::Lesson => say!("tab.lesson"),
        };
        let is_open = move || page.tab.get() == tab;
        button("", move || page.arrange(PageMsg::Tab(tab)))
            .attrs(&[
                ("role", "tab"),
                ("id", &format!("tab-{word}")),
                ("aria-controls", &format!("slot-{word}")),
            ])
            .flag_by("aria-selected", is_open)
            .attr_by("tabindex", move || Some(if is_open() { "0" } else { "-1" }.to_owned()))
            .text_by(move || name().to_owned())
    };
    let on_key = move |event: KeyboardEvent| {
        let at = TABS.iter().position(|(tab, _)| *tab == page.tab.get_untracked()).unwrap_or(0);
        let (tab, word) = TABS[match event.key().as_str() {
            "ArrowRight" => (at + 1) % TABS.len(),
            "ArrowLeft" => (at + TABS.len() - 1) % TABS.len(),
            "Home" => 0,
            "End" => TABS.len() - 1,
            _ => return,
        }];
        event.prevent_default();
        page.arrange(PageMsg::Tab(tab));
        if let Some(tab) = dom::by_id(&format!("tab-{word}")) {
            dom::focus(&tab);
        }
    };
    el("div")
        .class("tabs")
        .attrs(&[("role", "tablist"), ("aria-label", say!("root.panels"))])
        .on("keydown", on_key)
        .children(TABS.map(one))
}
