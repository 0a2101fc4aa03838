//! The view "Draw", which fills the window: the stage to draw on, and beside it the tools, the text and the ways out.
//!
//! The worker reads the text, one version at a time; what was typed meanwhile is read next.

use js_sys::Uint8Array;
use lightcone_app::log_figure::{self, Form};
use lightcone_app::{Axis, Dialog, LogFile, Msg, ViewMsg, sketch};
use lightcone_diagram::Theme;
use lightcone_engine::clocks;
use lightcone_formats::Execution;
use lightcone_formats::notation::{Figure, Mistake};
use lightcone_formats::worker_protocol::{Answer, Ask};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Event, HtmlTextAreaElement};

use super::close_button;
use super::sketch::Board;
use crate::el::{El, button, el};
use crate::logs::{self, Drawn};
use crate::page::Page;
use crate::prelude::*;
use crate::words::say;
use crate::{dom, header, reading, storage, texts};

/// What stands there at first: two messages that cross, one that is passed on, and a loss.
const EXAMPLE: &str = "title Crossed letters\nlanes alice, bob, carol\n\nwait\nalice -> bob +3: dear Bob\n\
    bob -> alice +4: dear Alice\nwait 2\nbob -> carol +3: news\nwait 3\ncarol -x bob by storm after 2: thanks\n";

/// What was written last, as it is stored: half a figure outlives a reload.
const WRITTEN: &str = "figure";

/// How wide the picture is in a file, in pixels.
const FILE_WIDTH: f64 = 1_200.0;

/// The clocks that need nothing but the figure.
const CLOCKS: [&str; 2] = ["lamport", "vector"];

/// The content of the view.
pub fn sheet(page: Page) -> Vec<El> {
    let logs = page.logs;
    let written = storage::setting(WRITTEN).filter(|text| !text.is_empty());
    if logs.figure_text.with_untracked(String::is_empty) {
        logs.figure_text.set(written.clone().unwrap_or_else(|| EXAMPLE.to_owned()));
    }
    refresh(page);
    // Undo brings back the drawing that a link has replaced.
    let board = Board::new(page, written.filter(|own| *own != logs.figure_text.get_untracked()));
    let top =
        el("div").class("draw-top").child(header::brand()).child(close_button("quiet", say!("log.close")));
    let head = el("div")
        .class("draw-head")
        .child(el("h2").attr("id", "figure-title").text(say!("figure.title")))
        .child(button("link", move || page.open(Dialog::Log)).text(say!("log.title")));
    let area = text_area(page);
    let side = el("div")
        .class("draw-side")
        .child(board.tools())
        .child(el("p").class("muted").attr("id", "sketch-how").text(say!("figure.how-by-hand")))
        .child(el("p").class("muted small draw-keys").attr("id", "sketch-keys").text(say!("figure.keys")))
        .child(
            el("label")
                .class("field stacked")
                .child(el("span").text(say!("figure.lines")))
                .child(area.clone()),
        )
        .child(mistakes(page, &area))
        .child(guide())
        .child(clock(page))
        .child(exports(page));
    vec![top, head, board.stage(), side]
}

fn text_area(page: Page) -> El {
    let logs = page.logs;
    el("textarea")
        .class("notation")
        .attrs(&[
            ("rows", "9"),
            ("spellcheck", "false"),
            ("autocapitalize", "off"),
            ("aria-describedby", "figure-mistakes"),
        ])
        .prop_by("value", move || logs.figure_text.get())
        .flag_by("aria-invalid", move || logs.drawn.with(|drawn| matches!(drawn, Drawn::Wrong(_))))
        .on("input", move |event: Event| write(page, event_target_value(&event)))
}

/// The choice of the clock whose stamps are shown.
fn clock(page: Page) -> El {
    let chosen = page.logs.figure_clock;
    let option = |id: &str, name: &str| el("option").attr("value", id).text(name);
    let clocks = CLOCKS.iter().filter_map(|id| clocks::find(id));
    let select = el("select")
        .child(option("", say!("figure.no-stamps")))
        .children(clocks.map(|clock| option(clock.id, lightcone_app::titles::clock(clock))))
        .prop_by("value", move || chosen.get())
        .on("change", move |event: Event| chosen.set(event_target_value(&event)));
    el("label").class("field").child(el("span").text(say!("figure.stamps"))).child(select)
}

/// The figure as a run in the Lab, as a file, and as a link.
fn exports(page: Page) -> El {
    let logs = page.logs;
    let is_wrong = move || logs.drawn.with(|drawn| !matches!(drawn, Drawn::Picture));
    let save = move || {
        if let Some(figure) = logs.figure.get_value() {
            let theme = if page.theme.get_untracked().is_dark() { Theme::Dark } else { Theme::Light };
            let clock = clocks::find(&logs.figure_clock.get_untracked());
            let form = Form { clock, ..Form::new(FILE_WIDTH, theme, Axis::TrueTime) };
            dom::download(
                "figure.svg",
                "image/svg+xml",
                &log_figure::svg(&figure.title, &figure.trace, &form),
            );
        }
    };
    // Where the page may not copy, the link is shown to be copied by hand.
    let shared = RwSignal::new(None::<String>);
    let share = move || {
        let link = crate::address::whole(&sketch::link(&logs.figure_text.get_untracked()));
        spawn_local(async move {
            let link = if dom::copy(&link).await { String::new() } else { link };
            let _ = shared.try_set(Some(link));
        });
    };
    let shared = move || match shared.get() {
        Some(link) if link.is_empty() => vec![el("span").attr("role", "status").text(say!("write.copied"))],
        Some(link) => {
            let name = say!("write.not-copied");
            vec![el("input").attrs(&[("readonly", ""), ("value", &link), ("aria-label", name)])]
        }
        None => Vec::new(),
    };
    el("div")
        .class("row")
        .child(
            button("primary", move || open_as_run(page))
                .has_by("disabled", is_wrong)
                .text(say!("figure.as-run")),
        )
        .child(button("", save).has_by("disabled", is_wrong).text(say!("figure.download")))
        .child(button("", share).text(say!("write.share")))
        .shows(shared)
}

/// Opens the figure in the Lab, with the stamps that it shows here.
fn open_as_run(page: Page) {
    let Some(Figure { title, trace }) = page.logs.figure.get_value() else { return };
    let title = if title.is_empty() { say!("figure.untitled").to_owned() } else { title };
    let file = LogFile {
        title,
        format: logs::figure_format().to_owned(),
        executions: vec![Execution::drawn(trace)],
    };
    let (mut view, clock) = (vec![Msg::Axis(Axis::TrueTime)], page.logs.figure_clock.get_untracked());
    if !clock.is_empty() {
        view.extend([Msg::Clock(clock), Msg::Look(ViewMsg::Overlay("stamps", true))]);
    }
    logs::show(page, file, view);
}

/// Opens the drawing, with the text of a link if there is one.
pub fn open(page: Page, linked: Option<String>) {
    let is_open = page.read(|model| model.dialog == Some(Dialog::Figure));
    if let Some(text) = linked {
        page.logs.figure_text.set(text);
        if is_open {
            refresh(page);
        }
    }
    if !is_open {
        page.open(Dialog::Figure);
    }
}

/// Takes what was typed or drawn as the figure's text, and keeps it.
pub(super) fn write(page: Page, text: String) {
    storage::set_setting(WRITTEN, &text);
    crate::address::leave_figure_link();
    page.logs.figure_text.set(text);
    refresh(page);
}

/// Has the text read, unless an earlier version still is: then it is read after that.
fn refresh(page: Page) {
    let logs = page.logs;
    if logs.is_drawing.get_value() {
        return;
    }
    logs.is_drawing.set_value(true);
    spawn_local(async move {
        loop {
            let text = logs.figure_text.get_untracked();
            let read = reading::read(&Ask::Figure, Uint8Array::from(text.as_bytes())).await;
            if logs.figure_text.with_untracked(|now| *now != text) {
                continue;
            }
            let (figure, drawn) = match read {
                Ok(Answer::Figure(Ok(figure))) => (Some(*figure), Drawn::Picture),
                Ok(Answer::Figure(Err(mistakes))) => (None, Drawn::Wrong(mistakes)),
                Ok(Answer::Log(_)) => (None, Drawn::Nothing),
                Err(why) => (None, Drawn::Failed(why)),
            };
            logs.figure.set_value(figure);
            logs.drawn.set(drawn);
            break;
        }
        logs.is_drawing.set_value(false);
    });
}

/// The mistakes, each of which leads to its place in the text.
fn mistakes(page: Page, area: &El) -> El {
    let area = area.clone();
    let go = move |mistake: &Mistake| {
        let (area, mistake) = (area.clone(), mistake.clone());
        let says = say!("figure.place", line = mistake.line, column = mistake.column);
        let lead = move || {
            if let Some(area) = area.cast::<HtmlTextAreaElement>() {
                let place = place_of(&area.value(), &mistake);
                let _ = area.focus();
                let _ = area.set_selection_range(place, place);
            }
        };
        button("link mono", lead).text(&says)
    };
    el("div").attrs(&[("id", "figure-mistakes"), ("aria-live", "polite")]).shows(move || {
        page.logs.drawn.with(|drawn| match drawn {
            Drawn::Nothing | Drawn::Picture => Vec::new(),
            Drawn::Failed(why) => vec![el("p").class("quote").text(&format!("{why}."))],
            Drawn::Wrong(mistakes) => {
                let row = |mistake: &Mistake| {
                    el("p").class("quote").child(go(mistake)).text(&format!(": {}", mistake.says))
                };
                mistakes.iter().map(row).collect()
            }
        })
    })
}

/// Where a mistake stands, in the units in which a browser counts letters.
fn place_of(text: &str, mistake: &Mistake) -> u32 {
    let (line, column) = (mistake.line.saturating_sub(1) as usize, mistake.column.saturating_sub(1) as usize);
    let before: usize = text.lines().take(line).map(|line| line.encode_utf16().count() + 1).sum();
    let on_line: usize = text.lines().nth(line).unwrap_or("").chars().take(column).map(char::len_utf16).sum();
    (before + on_line) as u32
}

/// How a figure is written, which is asked for when it is opened.
fn guide() -> El {
    let text = el("div").class("prose about");
    let shown = text.clone();
    let fetch = move |_: Event| {
        let shown = shown.clone();
        if shown.raw().has_child_nodes() {
            return;
        }
        spawn_local(async move {
            match texts::fetch("notation.md").await {
                Ok(text) => shown.html(&texts::html(&text)),
                Err(why) => shown.text(&format!("{why}.")),
            };
        });
    };
    el("details").on("toggle", fetch).child(el("summary").text(say!("figure.how"))).child(text)
}
