//! The Lab's controls around the run: *Share*, the clock, *Tools*, and the row that *Tools* adds above the
//! picture.

use lightcone_app::lab::clock;
use lightcone_app::screen::{self, Choices};
use lightcone_app::storage_keys::TOOLS;
use lightcone_app::subject::Subject;
use lightcone_app::{Dialog, Model, Msg, PageMsg, Panel, ViewAs};

use crate::kit::el::{El, button, el, follow};
use crate::kit::icons::{OPEN, icon_button};
use crate::kit::memo::Memo;
use crate::kit::menu::{Item, menu_button};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, parser_client, storage};
use crate::session::page::Page;
use crate::session::pictures::export;

/// Saves and restores whether the tools are open, so that they stay open across a reload.
pub(crate) fn watch(page: Page) {
    let mut is_stored = storage::setting(&TOOLS).as_deref() == Some("yes");
    if is_stored {
        page.arrange(PageMsg::Open(Panel::Tools));
    }
    follow(move || {
        if is_stored != page.has_tools.get() {
            is_stored = !is_stored;
            storage::set_setting(&TOOLS, if is_stored { "yes" } else { "no" });
        }
    });
}

/// Builds the *Share* and *Tools* buttons.
pub(crate) fn actions(page: Page, has_tools: Memo<bool>) -> El {
    let is_long = page.subject(
        |subject| matches!(subject, Subject::Log { format, .. } if format != parser_client::notation_name()),
    );
    // A figure's link contains its source, so it is shared from Draw.
    let share = move || match page.read(|model| Subject::of(model).can_run()) {
        true => page.open(Dialog::Share),
        false => page.host.open_draw(None),
    };
    let share = button("to-share", share)
        .has_by("disabled", move || is_long.get())
        .attr_by("title", move || is_long.get().then(|| say!("header.a-log-is-too").to_owned()));
    let toggle = move || match has_tools.get_untracked() {
        true => [Panel::Tools, Panel::Table, Panel::Measures]
            .into_iter()
            .for_each(|it| page.arrange(PageMsg::Close(it))),
        false => page.arrange(PageMsg::Open(Panel::Tools)),
    };
    let toggle = button("tools-toggle", toggle)
        .attr("title", say!("transport.tools-hint"))
        .flag_by("aria-expanded", move || has_tools.get())
        .text(say!("transport.tools"));
    el("div")
        .class("lab-actions")
        .child(share.text(say!("header.share")))
        .shows(super::present::opener(page))
        .child(toggle)
}

/// Builds the tool row: the observer selector, the button back to the lesson, and the open, export and help
/// controls.
pub(crate) fn row(page: Page) -> El {
    let view_as = |value: String| Msg::ViewAs(ViewAs::from_value(&value));
    let views = |model: &Model| screen::header(model).view_as;
    let help = button("icon", move || page.open(Dialog::Help))
        .attrs(&[("aria-label", say!("header.help")), ("title", say!("header.help-key"))]);
    let actions = el("div")
        .class("top-actions")
        .child(
            button("to-guided", move || crate::session::lesson::guided::show(page, true))
                .text(say!("top.guided")),
        )
        .children(opener(page))
        .children(menu_button(
            button("", || {}).text(say!("header.export")),
            say!("header.export"),
            export::items(page),
        ))
        .child(help.text("?"));
    el("div")
        .class("points-of-view is-tool")
        .child(field(say!("header.view-as"), page.slow_part(views), move |value| page.send(view_as(value))))
        .child(actions)
}

/// Builds the note that explains missing timestamps, and the clock selector.
pub(crate) fn clocks(page: Page) -> [El; 2] {
    let remark = page.slow_part(move |model| {
        page.is_world.track();
        page.has_tools.track();
        clock::remark(model, page.lacks_stamps.get())
    });
    let choose = move |value| page.change(|model| clock::choose(model, value));
    let choices = page.slow_part(move |model| {
        page.has_tools.track();
        clock::choices(model)
    });
    [
        el("p").class("clock-remark").text_by(move || remark.get()),
        field(say!("header.clock"), choices, choose),
    ]
}

/// Builds the *Open* menu, which offers logs, exercises, hand-ins and the command palette.
fn opener(page: Page) -> [El; 2] {
    let items = vec![
        Item::new(say!("header.a-log-dialog"), move || page.open(Dialog::Log)),
        Item::new(say!("write.open"), move || crate::session::code::exercise::open(page, "lamport")),
        Item::new(say!("hand-in.title"), move || page.open(Dialog::HandIn)),
        Item::while_true(
            move || !page.read(Model::features).is_task,
            say!("palette.open"),
            move || page.arrange(PageMsg::Open(Panel::Palette)),
        ),
    ];
    menu_button(
        icon_button("icon", say!("header.open"), say!("header.open-a-log-draw"), OPEN, || {}),
        say!("header.open"),
        items,
    )
}

/// Builds a labelled drop-down list that calls `then` with the selected value.
pub(super) fn field(name: &str, choices: Memo<Choices>, then: impl Fn(String) + 'static) -> El {
    let options = Memo::new(move || choices.with(|it| it.options.clone()));
    let option = move |(value, name): (String, String)| {
        let option = el("option").attr("value", &value).text(&name);
        // The option may be added after the list's value has been set.
        if choices.with_untracked(|it| it.chosen == value) { option.attr("selected", "") } else { option }
    };
    let select = el("select").shows(move || options.get().into_iter().map(option).collect());
    let list = select.clone();
    let select = select
        .prop_by("value", move || {
            options.with(|_| ());
            choices.with(|it| it.chosen.clone())
        })
        .on("change", move |event: web_sys::Event| {
            then(event_target_value(&event));
            // A refused choice leaves `choices` unchanged, so nothing else would take it back.
            let list = list.clone();
            dom::when_settled(move || {
                if let Some(list) = list.cast::<web_sys::HtmlSelectElement>()
                    && list.is_connected()
                {
                    choices.with_untracked(|it| list.set_value(&it.chosen));
                }
            });
        });
    el("label").class("field").child(el("span").text(name)).child(select)
}
