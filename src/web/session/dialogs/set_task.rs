//! The *Set as task* dialog: a form that is filled in from the teacher's run, and gives the task's link or file.

use std::time::Duration;

use lightcone_app::lab::address as situation;
use lightcone_app::route::{Route, TeachRoute};
use lightcone_app::storage_keys::TASK_NOTE;
use lightcone_app::task_link::draft::{self, Draft, MAX_TARGET};
use lightcone_app::task_link::smaller::Smaller;
use lightcone_app::task_link::{self, note};
use lightcone_course::protocols::task::FaultKind;
use wasm_bindgen_futures::spawn_local;
use web_sys::Event;

use crate::kit::dialog::{close_button, head};
use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, storage, texts};
use crate::session::lab::search::content::{Slices, action_list};
use crate::session::page::Page;
use crate::shell::library::{made, task_texts};
use crate::shell::{address, share};

/// The time that the browser gets to paint the form before the background checks begin.
const AFTER_PAINT: Duration = Duration::from_millis(50);

/// Builds the content of the dialog.
pub(crate) fn sheet(page: Page) -> Vec<El> {
    let content = match page.read(draft::of_run) {
        Ok(drafts) => form(page, drafts),
        Err(why) => vec![
            el("p").text(&why),
            el("div").class("row").child(close_button("primary", say!("dialogs.close"))),
        ],
    };
    vec![head("set-task", say!("share.set-task")), el("div").class("sheet-body sharing").children(content)]
}

fn form(page: Page, drafts: Vec<Draft>) -> Vec<El> {
    let Some(first) = drafts.first() else { return Vec::new() };
    let chosen = RwSignal::new(first.clone());
    let goals = el("select").children(drafts.iter().map(|it| el("option").text(&it.task.goal())));
    let select = goals.cast::<web_sys::HtmlSelectElement>();
    let target = el("input")
        .attrs(&[("type", "number"), ("min", "0"), ("max", &MAX_TARGET.to_string())])
        .attr("value", &first.task.target.to_string())
        .on("input", move |event: Event| {
            // Anything but a number must fail the check.
            chosen.update(|it| it.task.target = event_target_value(&event).parse().unwrap_or(u8::MAX));
        });
    let input = target.cast::<web_sys::HtmlInputElement>();
    let choose = move |_: Event| {
        let Some(draft) = select.as_ref().and_then(|it| drafts.get(it.selected_index() as usize)) else {
            return;
        };
        input.as_ref().inspect(|it| it.set_value(&draft.task.target.to_string()));
        chosen.set(draft.clone());
    };
    let labelled =
        |name: &str, control: El| el("label").class("field").child(el("span").text(name)).child(control);
    let kinds = el("fieldset")
        .class("task-kinds")
        .child(el("legend").text(say!("task-form.kinds")))
        .children(FaultKind::ALL.map(|kind| kind_box(chosen, kind)));
    let task_id = Memo::new(move || chosen.with(|it| it.check().map(|()| it.task.id())));
    let (note_field, typed) = note_field(page);
    let outcome = move || Ok::<_, String>((task_id.get()?, typed.with(|text| note::checked(text))?));
    let refusal = el("p").class("field-error").attr("role", "alert");
    vec![
        labelled(say!("task-form.goal"), goals.on("change", choose)),
        el("p").text_by(move || chosen.with(Draft::summary)),
        kinds,
        labelled(say!("task-form.target"), target),
        el("div").attr("aria-live", "polite").shows(move || vec![shortcuts(chosen.get())]),
        note_field,
        el("div").class("task-outcome").shows(move || match outcome() {
            Ok((id, note)) => untrack(|| ways_to_assign(page, chosen, id, note)),
            Err(why) => vec![refusal.clone().html("").text(&why)],
        }),
    ]
}

/// Builds an element that stays empty unless a built-in run solves `draft`, or a search does so with fewer faults.
fn shortcuts(draft: Draft) -> El {
    let (note, mut slices) = (el("div").class("task-smaller"), Slices::new());
    let own = note.clone();
    spawn_local(async move {
        // Otherwise this would begin before the dialog is painted.
        texts::sleep(AFTER_PAINT).await;
        if !slices.pause().await {
            return;
        }
        let own = own.maybe(draft.given_away().map(|sentence| el("p").text(&sentence)));
        let Some(mut search) = Smaller::of_draft(&draft) else { return };
        while search.advance() {
            if slices.is_due() && !slices.pause().await {
                return;
            }
        }
        if let Some((sentence, actions)) = search.found() {
            let _ = own.child(el("p").text(&sentence)).maybe(action_list(&actions));
        }
    });
    note
}

/// Builds the field for the teacher's own sentence, and returns it with its text. The text outlasts the dialog.
fn note_field(page: Page) -> (El, RwSignal<String>) {
    let key = TASK_NOTE.of(page.read(|model| model.run_heading().map_or("", |it| it.id)));
    let stored = storage::setting(&key).unwrap_or_default();
    let input = el("input").attrs(&[("type", "text"), ("autocomplete", "off"), ("value", &stored)]);
    let typed = RwSignal::new(stored);
    let keep = move |event: Event| {
        let text = event_target_value(&event);
        storage::set_setting(&key, &text);
        typed.set(text);
    };
    let label = el("label").class("field stacked").child(el("span").text(say!("task-form.note")));
    (label.child(input.on("input", keep)), typed)
}

fn kind_box(chosen: RwSignal<Draft>, kind: FaultKind) -> El {
    let is_allowed = move || chosen.with(|it| it.task.kinds.contains(&kind));
    let toggle = move |_: Event| {
        chosen.update(|draft| {
            let kinds = &mut draft.task.kinds;
            *kinds = FaultKind::ALL.into_iter().filter(|it| kinds.contains(it) != (*it == kind)).collect();
        });
    };
    let tick = el("input").attr("type", "checkbox").prop_if("checked", is_allowed).on("change", toggle);
    el("label").child(tick).text(draft::kind_name(kind))
}

/// Builds the link and the buttons for a valid task. `id` is `None` if the task needs a file.
fn ways_to_assign(page: Page, chosen: RwSignal<Draft>, id: Option<String>, note: String) -> Vec<El> {
    let question =
        if note.is_empty() { page.read(|model| situation::title(model).to_owned()) } else { note.clone() };
    let save = button("", move || {
        chosen.with_untracked(|it| {
            dom::download(&it.task.file_name(), "text/markdown", &it.task.lesson_text(&question));
        });
    });
    let save = save.text(say!("task-form.save"));
    let Some(id) = id else {
        return vec![el("p").text(say!("task-form.no-link")), el("div").class("row").child(save)];
    };
    let packed = chosen.with_untracked(|it| it.task.packed_text());
    let packed = packed.inspect(|packed| task_texts::keep(packed)).unwrap_or_default();
    let query = window().location().search().unwrap_or_default();
    let link = address::base() + &note::link(&query, &id, &note) + &task_link::texts::part(&packed);
    let status = el("span").attr("role", "status");
    let says = status.clone();
    let add = button("", move || {
        made::add_task(&id, &note, &packed);
        let teach = el("a").attr("href", &Route::Teach(TeachRoute::Plan).to_fragment());
        let _ = says
            .clone()
            .html("")
            .text(say!("task-form.added"))
            .text(" ")
            .child(teach.text(say!("task-form.teach")));
    });
    let mut parts =
        vec![share::field(0, say!("task-form.link"), move || link.clone(), say!("share.copy-link"))];
    parts.extend(address::is_file().then(|| el("p").class("muted").text(say!("share.from-a-file"))));
    parts.push(el("div").class("row").children([add.text(say!("task-form.add")), save, status]));
    parts.push(el("p").class("muted").text(say!("task-form.wording")));
    parts
}
