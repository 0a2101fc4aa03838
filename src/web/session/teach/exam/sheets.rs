//! The sheets of an exam's variants, or their keys. No page holds both.

use std::time::Duration;

use lightcone_app::paper::Print;
use lightcone_app::paper::variants::NAMES;
use lightcone_app::practice::room::RoomExam;
use lightcone_app::route::Teaching;
use wasm_bindgen_futures::spawn_local;
use web_sys::Event;

use super::{download, has_file, link, name, save, stored};
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::texts;
use crate::kit::words::say;
use crate::screens::practice::exam::paper::section;

pub fn view(number: u32, print: Print, title: El) -> El {
    let main = el("main").class("paper-main room-paper").child(title.text(name(print)));
    let bar = el("div").class("paper-bar").child(link(Teaching::Exams).text(say!("room.kept")));
    let Some(exam) = stored(number) else {
        return main.child(bar).child(el("p").attr("role", "alert").text(say!("room.absent")));
    };
    let (is_whole, only) = (RwSignal::new(false), RwSignal::new(String::new()));
    let tab = |other: Print| {
        let tab = link(Teaching::Exam(number, other)).text(name(other));
        if other == print { tab.attr("aria-current", "page") } else { tab }
    };
    let letters = || NAMES.into_iter().take(exam.seeds.len());
    let variants = el("select")
        .attr("aria-label", say!("paper.variants"))
        .child(el("option").attr("value", "").text(say!("room.all-variants")))
        .children(
            letters().map(|letter| el("option").attr("value", letter).text(&say!("paper.variant", letter))),
        )
        .on("change", move |event: Event| only.set(event_target_value(&event)));
    let own = exam.clone();
    let save_and_print = move || {
        if !has_file(number) {
            download(number, &own);
        }
        let _ = window().print();
    };
    let start = button("primary", save_and_print).has_by("disabled", move || !is_whole.get());
    let bar = bar
        .children([Print::Worksheet, Print::Key].map(tab))
        .maybe((exam.seeds.len() > 1).then_some(variants))
        .children([save(number, &exam), start.text(say!("paper.print"))]);
    let sheets = Vec::from_iter(letters().map(|letter| {
        let is_hidden = move || only.with(|only| !only.is_empty() && only != letter);
        el("article").class("paper").has_by("hidden", is_hidden).child(head(&exam, letter, print))
    }));
    spawn_local(fill(exam, print, sheets.clone(), is_whole));
    let wait = el("p").attr("role", "status").has_by("hidden", move || is_whole.get());
    // Always shown: a download can be cancelled, and the browser's menu prints too.
    let warning = el("p").class("room-warning").text(say!("room.keep-file"));
    main.child(bar).child(warning).child(wait.text(say!("paper.wait"))).children(sheets)
}

/// Such as "Key · Variant B".
fn label(exam: &RoomExam, letter: &str, print: Print) -> String {
    let parts = [
        (print == Print::Key).then(|| name(print).to_owned()),
        (exam.seeds.len() > 1).then(|| say!("paper.variant", letter)),
    ];
    Vec::from_iter(parts.into_iter().flatten()).join(" · ")
}

fn points(n: u32) -> El {
    el("span").class("room-points").text(&say!("room.points", n))
}

fn head(exam: &RoomExam, letter: &str, print: Print) -> El {
    el("header")
        .child(el("p").class("paper-kind").text(&label(exam, letter, print)).child(points(exam.points())))
        .child(el("p").class("paper-title").text(&exam.title))
        .maybe((print != Print::Key).then(|| el("p").class("paper-name").text(say!("paper.name"))))
}

/// Adds the problems one at a time, so that the page stays responsive.
async fn fill(exam: RoomExam, print: Print, sheets: Vec<El>, is_whole: RwSignal<bool>) {
    for ((sheet, &seed), letter) in sheets.iter().zip(&exam.seeds).zip(NAMES) {
        for (place, &(kind, worth)) in exam.problems.iter().enumerate() {
            texts::rest(Duration::ZERO).await;
            if is_whole.is_disposed() {
                return;
            }
            // Any problem may begin a page, so each names its variant.
            let notes = [el("small").text(&label(&exam, letter, print)), points(worth)];
            let _ = sheet.clone().child(section(
                place,
                &exam.address(kind, seed).problem(),
                print == Print::Key,
                notes.into(),
            ));
        }
    }
    is_whole.try_set(true);
}
