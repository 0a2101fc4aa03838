//! The *Edit disk…* dialog: a table with a row for each node's disk.

use lightcone_app::lab::disks::{self, BadCell, Column, Form};
use lightcone_app::{Dialog, Msg};
use web_sys::{HtmlInputElement, HtmlSelectElement};

use crate::kit::dialog::{close_button, focused, head};
use crate::kit::el::{El, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

const ERROR_ID: &str = "disks-error";

/// Builds the content of the dialog.
pub(crate) fn sheet(page: Page) -> Vec<El> {
    let (Some(Dialog::Disks(tapped)), Some(Form { columns, rows, hint })) =
        page.read(|model| (model.dialog.clone(), disks::form(model)))
    else {
        return vec![head("disks", say!("disks-form.title"))];
    };
    let bad = RwSignal::new(None::<BadCell>);
    let heading = |it: &Column| el("th").attrs(&[("scope", "col"), ("data-field", it.id)]).text(it.title);
    let mut table = el("table").child(el("tr").child(el("td")).children(columns.iter().map(heading)));
    let mut controls = Vec::new();
    for (row, disk) in rows.iter().enumerate() {
        let mut line = el("tr").child(el("th").attr("scope", "row").text(&disk.name));
        for (column, (field, text)) in columns.iter().zip(&disk.cells).enumerate() {
            let is_bad =
                move || bad.with(|it| it.as_ref().is_some_and(|it| (it.row, it.column) == (row, column)));
            let cell = control(field, text)
                .attr("aria-label", &say!("disks-form.cell", node = disk.name, field = field.title))
                .attr_by("aria-invalid", move || is_bad().then(|| "true".to_owned()))
                .attr_by("aria-describedby", move || is_bad().then(|| ERROR_ID.to_owned()));
            let cell = if disk.node == tapped && column == 0 { focused(cell) } else { cell };
            controls.push(cell.clone());
            line = line.child(el("td").child(cell));
        }
        table = table.child(line);
    }
    let submit = move || {
        let mut typed = rows.clone();
        for (cell, control) in typed.iter_mut().flat_map(|disk| &mut disk.cells).zip(&controls) {
            *cell = value(control);
        }
        let mut result = Ok(());
        page.act(|model| result = disks::apply(model, &typed));
        match result {
            Ok(()) => page.send(Msg::Close),
            Err(cell) => {
                controls[cell.row * columns.len() + cell.column].focus();
                bad.set(Some(cell));
            }
        }
    };
    let error = el("p")
        .class("field-error")
        .attrs(&[("id", ERROR_ID), ("role", "alert")])
        .has_by("hidden", move || bad.with(Option::is_none))
        .text_by(move || bad.get().map(|it| it.why).unwrap_or_default());
    let body = el("div").class("sheet-body").children([el("p").class("muted").text(&hint), table, error]);
    let foot = el("div")
        .class("sheet-foot")
        .child(el("button").class("primary").text(say!("ask.set")))
        .child(close_button("", say!("ask.cancel")));
    vec![head("disks", say!("disks-form.title")), el("form").on_submit(submit).child(body).child(foot)]
}

fn control(field: &Column, text: &str) -> El {
    if field.options.is_empty() {
        return el("input").attrs(&[
            ("type", "text"),
            ("inputmode", "numeric"),
            ("autocomplete", "off"),
            ("placeholder", field.placeholder),
            ("value", text),
        ]);
    }
    el("select").children(field.options.iter().map(|(id, label)| {
        let option = el("option").attr("value", id).text(label);
        if *id == text { option.attr("selected", "") } else { option }
    }))
}

fn value(control: &El) -> String {
    match control.cast::<HtmlInputElement>() {
        Some(input) => input.value(),
        None => control.cast::<HtmlSelectElement>().map(|list| list.value()).unwrap_or_default(),
    }
}
