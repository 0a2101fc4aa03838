//! The Lab's part of the header: the scene, opening, sharing, exporting and help. Also the choice of view and clock.

use lightcone_app::screen::{self, Choices, Header};
use lightcone_app::subject::Subject;
use lightcone_app::{Dialog, Msg, PageMsg, Panel, ViewAs};

use crate::el::{El, button, el};
use crate::export;
use crate::icons::{OPEN, icon_button};
use crate::memo::Memo;
use crate::menu::{Item, menu_button};
use crate::page::Page;
use crate::prelude::*;
use crate::words::say;

/// The bar.
pub fn bar(page: Page) -> El {
    let header = page.slow_part(screen::header);
    let scene = field(page, header, say!("header.scene"), |header| &header.scenes, Msg::Scene);
    let is_long = page.subject(
        |subject| matches!(subject, Subject::Log { format, .. } if format != crate::logs::figure_format()),
    );
    // A figure's link is its source, which Draw shares.
    let share = move || match page.read(|model| Subject::of(model).can_run()) {
        true => page.open(Dialog::Share),
        false => crate::draw::open(page, None),
    };
    let share = button("", share)
        .has_by("disabled", move || is_long.get())
        .attr_by("title", move || is_long.get().then(|| say!("header.a-log-is-too").to_owned()));
    el("div").class("lab-bar").child(scene.class("field scene")).child(
        el("div")
            .class("top-actions")
            .child(button("", move || crate::lesson::guided::show(page, true)).text(say!("top.guided")))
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
        Item::new(say!("write.open"), move || crate::exercise::open(page, "lamport")),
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
    // The chosen one says so itself as well: it may come later than its value is set.
    let option = move |(value, name): (String, String)| {
        let is_chosen = header.with_untracked(|header| of(header).chosen == value);
        let option = el("option").attr("value", &value).text(&name);
        if is_chosen { option.attr("selected", "") } else { option }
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
