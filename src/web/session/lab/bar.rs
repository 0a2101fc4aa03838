//! The Lab's part of the header: the scene, opening, sharing, exporting and help. Also the choice of view and clock.

use lightcone_app::lab::{self, menu};
use lightcone_app::screen::{self, Choices, Header};
use lightcone_app::subject::Subject;
use lightcone_app::{Dialog, Msg, PageMsg, Panel, Tab, ViewAs};

use crate::kit::el::{El, button, el, follow};
use crate::kit::icons::{OPEN, icon_button};
use crate::kit::memo::Memo;
use crate::kit::menu::{Item, menu_button};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{interpreter, reading};
use crate::session::code::sandbox;
use crate::session::page::Page;
use crate::session::pictures::export;

/// The bar.
pub fn bar(page: Page) -> El {
    let is_long = page.subject(
        |subject| matches!(subject, Subject::Log { format, .. } if format != reading::figure_format()),
    );
    // A figure's link is its source, which Draw shares.
    let share = move || match page.read(|model| Subject::of(model).can_run()) {
        true => page.open(Dialog::Share),
        false => page.host.open_draw(None),
    };
    let share = button("", share)
        .has_by("disabled", move || is_long.get())
        .attr_by("title", move || is_long.get().then(|| say!("header.a-log-is-too").to_owned()));
    el("div").class("lab-bar").child(scenes(page)).child(
        el("div")
            .class("top-actions")
            .child(
                button("", move || crate::session::lesson::guided::show(page, true)).text(say!("top.guided")),
            )
            .children(opener(page))
            .child(share.text(say!("header.share")))
            .children(menu_button(
                button("", || {}).text(say!("header.export")),
                say!("header.export"),
                export::items(page),
            ))
            .child(
                button("icon", move || page.open(Dialog::Help))
                    .attrs(&[("aria-label", say!("header.help")), ("title", say!("header.help-key"))])
                    .text("?"),
            ),
    )
}

/// The menu of scenes and lessons.
fn scenes(page: Page) -> El {
    let (groups, chosen) = (page.slow_part(menu::groups), page.part(menu::chosen));
    let is_loading = page.part(menu::is_loading);
    follow(move || {
        // That tab says why the lesson did not come.
        if is_loading.get() && page.lesson_failed.with(Option::is_some) {
            page.arrange(PageMsg::Tab(Tab::Lesson));
        }
    });
    let group = move |(title, entries): menu::Group| {
        let options = entries.iter().map(|(id, name)| option(id, name, id == chosen.get_untracked()));
        el("optgroup").attr("label", title).children(options)
    };
    let choose = move |event: web_sys::Event| {
        let id = event_target_value(&event);
        if id == sandbox::ID {
            wasm_bindgen_futures::spawn_local(async move {
                // Its run needs the interpreter. If that does not come, the editor says why.
                let _ = interpreter::admit(lightcone_course::scenes::sandbox::DEFAULT).await;
                if event_target_value(&event) == id
                    && untrack(|| page.screen().is_session() && !page.is_guided.get())
                {
                    sandbox::open(page, false);
                    page.change(lightcone_app::shell::fill_lab);
                }
            });
        } else {
            page.change(|model| lab::choose(model, &id));
        }
    };
    let select = el("select")
        .shows(move || groups.get().into_iter().map(group).collect())
        .prop_by("value", move || groups.with(|_| chosen.get().to_owned()))
        .flag_by("aria-busy", move || is_loading.get())
        .on("change", choose);
    el("label").class("field scene").child(el("span").text(say!("header.scene"))).child(select)
}

/// The chosen option says so itself, since it may come later than its menu's value is set.
fn option(value: &str, name: &str, is_chosen: bool) -> El {
    let option = el("option").attr("value", value).text(name);
    if is_chosen { option.attr("selected", "") } else { option }
}

/// Whose view is shown, and which clock's stamps.
pub fn points_of_view(page: Page) -> El {
    let header = page.slow_part(screen::header);
    let view_as = |value: String| Msg::ViewAs(ViewAs::from_value(&value));
    el("div")
        .class("points-of-view")
        .child(field(page, header, say!("header.view-as"), |header| &header.view_as, view_as))
        .child(field(page, header, say!("header.clock"), |header| &header.clocks, Msg::Clock))
}

/// The menu of what can be looked at besides the scenes.
fn opener(page: Page) -> [El; 2] {
    let items = vec![
        Item::new(say!("header.a-log-dialog"), move || page.open(Dialog::Log)),
        Item::new(say!("write.open"), move || crate::session::code::exercise::open(page, "lamport")),
        Item::new(say!("hand-in.title"), move || page.open(Dialog::HandIn)),
        Item::new(say!("palette.open"), move || page.arrange(PageMsg::Open(Panel::Palette))),
    ];
    menu_button(
        icon_button("icon", say!("header.open"), say!("header.open-a-log-draw"), OPEN, || {}),
        say!("header.open"),
        items,
    )
}

/// A combobox with its name.
fn field(
    page: Page,
    header: Memo<Header>,
    name: &str,
    of: fn(&Header) -> &Choices,
    then: fn(String) -> Msg,
) -> El {
    let options = Memo::new(move || header.with(|header| of(header).options.clone()));
    let option = move |(value, name): (String, String)| {
        option(&value, &name, header.with_untracked(|header| of(header).chosen == value))
    };
    let select = el("select").shows(move || options.get().into_iter().map(option).collect());
    let select = select
        .prop_by("value", move || {
            options.with(|_| ());
            header.with(|header| of(header).chosen.clone())
        })
        .on("change", move |event: web_sys::Event| page.send(then(event_target_value(&event))));
    el("label").class("field").child(el("span").text(name)).child(select)
}
