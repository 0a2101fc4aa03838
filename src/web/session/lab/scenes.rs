//! The scene's title, which doubles as the menu of scenes and lessons.

use lightcone_app::lab::{self, menu};
use lightcone_app::{PageMsg, Panel, Tab};
use wasm_bindgen::JsCast;

use crate::kit::el::{El, el, follow};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, interpreter};
use crate::session::code::sandbox;
use crate::session::page::Page;

/// The value of the option that expands the short scene menu to the full one.
const MORE: &str = "";

/// Builds the scene's title, overlaid with a transparent native `select` for choosing another scene.
pub fn scenes(page: Page) -> El {
    let wants_more = RwSignal::new(false);
    let is_long = move || wants_more.get() || page.has_tools.get();
    let groups =
        page.slow_part(move |model| if is_long() { menu::groups(model) } else { vec![menu::short(model)] });
    let (chosen, title) = (page.part(menu::chosen), page.part(|model| menu::title(model).to_owned()));
    let is_loading = page.part(menu::is_loading);
    follow(move || {
        // The lesson tab explains why the lesson failed to load.
        if is_loading.get() && page.lesson_failed.with(Option::is_some) {
            page.arrange(PageMsg::Open(Panel::Tools));
            page.arrange(PageMsg::Tab(Tab::Lesson));
        }
    });
    let group = move |(title, entries): menu::Group| {
        let options = entries.iter().map(|(id, name)| option(id, name, id == chosen.get_untracked()));
        el("optgroup").attr("label", title).children(options)
    };
    let choose = move |event: web_sys::Event| {
        let id = event_target_value(&event);
        if id == MORE {
            wants_more.set(true);
            dom::when_settled(move || event.target().iter().for_each(reopen));
        } else if id == sandbox::ID {
            wasm_bindgen_futures::spawn_local(async move {
                // The sandbox needs the interpreter. If that fails to load, the editor shows why.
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
        .shows_if(move || !is_long(), || vec![option(MORE, say!("lab.more-scenes"), false)])
        .attr("aria-label", say!("header.scene"))
        .prop_by("value", move || groups.with(|_| chosen.get().to_owned()))
        .flag_by("aria-busy", move || is_loading.get())
        .on("change", choose);
    el("div").class("scene").child(el("h1").text_by(move || title.get())).child(select)
}

/// Builds an `option` element. The chosen one gets the `selected` attribute, because it may be added after
/// its menu's value has been set.
pub fn option(value: &str, name: &str, is_chosen: bool) -> El {
    let option = el("option").attr("value", value).text(name);
    if is_chosen { option.attr("selected", "") } else { option }
}

/// Reopens a `select` menu, if the browser supports it.
fn reopen(select: &web_sys::EventTarget) {
    let show = js_sys::Reflect::get(select, &"showPicker".into());
    if let Ok(show) = show.and_then(JsCast::dyn_into::<js_sys::Function>) {
        let _ = show.call0(select);
    }
}
