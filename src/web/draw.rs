//! The screen Draw: the stage to draw on, and beside it the tools, the text and the ways out.
//!
//! The worker reads the text, one version at a time; what was typed meanwhile is read next.

mod sketch;

use js_sys::Uint8Array;
use lightcone_app::log_figure::{self, Form};
use lightcone_app::shell::Screen;
use lightcone_app::{Axis, Dialog, LogFile, Model, Msg, ViewMsg};
use lightcone_diagram::Theme;
use lightcone_engine::clocks;
use lightcone_formats::Execution;
use lightcone_formats::notation::{Figure, Mistake};
use lightcone_formats::worker_protocol::{Answer, Ask};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Event, HtmlTextAreaElement};

use self::sketch::Board;
use crate::el::{El, button, el, follow};
use crate::page::Page;
use crate::prelude::*;
use crate::words::say;
use crate::{dom, logs, reading, storage, texts};

/// What stands there at first: two messages that cross, one that is passed on, and a loss.
const EXAMPLE: &str = "title Crossed letters\nlanes alice, bob, carol\n\nwait\nalice -> bob +3: dear Bob\n\
    bob -> alice +4: dear Alice\nwait 2\nbob -> carol +3: news\nwait 3\ncarol -x bob by storm after 2: thanks\n";

/// What was written last, as it is stored: half a figure outlives a reload.
const WRITTEN: &str = "figure";

/// How wide the picture is in a file, in pixels.
const FILE_WIDTH: f64 = 1_200.0;

/// The clocks that need nothing but the figure.
const CLOCKS: [&str; 2] = ["lamport", "vector"];

/// What a figure from text came to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum Drawn {
    /// Nothing yet.
    #[default]
    Nothing,
    /// The text is a figure.
    Picture,
    /// Mistakes in the text.
    Wrong(Vec<Mistake>),
    /// Nobody read it: why, in a sentence without its end.
    Failed(String),
}

/// The screen's state, which outlasts a visit to another screen. Copies are the same.
#[derive(Clone, Copy)]
pub struct Drawing {
    page: Page,
    source: RwSignal<String>,
    /// The id of the clock whose stamps are shown; empty for none.
    clock: RwSignal<String>,
    drawn: RwSignal<Drawn>,
    /// What the source says, if it has no mistakes.
    figure: StoredValue<Option<Figure>, LocalStorage>,
    /// Whether the worker is reading the source.
    is_reading: StoredValue<bool>,
}

impl Drawing {
    /// An empty one. The stored source is read at the first visit.
    pub fn new(page: Page) -> Self {
        Self {
            page,
            source: RwSignal::default(),
            clock: RwSignal::new("lamport".to_owned()),
            drawn: RwSignal::default(),
            figure: StoredValue::new_local(None),
            is_reading: StoredValue::new(false),
        }
    }
}

/// Shows Draw, with the source of a link if there is one.
pub fn open(page: Page, linked: Option<String>) {
    if page.read(Model::is_moving) {
        page.send(Msg::Pause);
    }
    page.show(untrack(|| page.screen()).draw(linked));
}

/// Leaves Draw, if it is shown, for the screen that it was opened from.
pub fn close(page: Page) {
    if let Screen::Draw { behind, .. } = untrack(|| page.screen()) {
        page.show(*behind);
    }
}

/// The screen below its header.
pub fn view(drawing: Drawing) -> El {
    let page = drawing.page;
    let written = storage::setting(WRITTEN).filter(|text| !text.is_empty());
    if drawing.source.with_untracked(String::is_empty) {
        drawing.source.set(written.clone().unwrap_or_else(|| EXAMPLE.to_owned()));
    }
    follow(move || {
        if let Screen::Draw { linked: Some(source), .. } = page.screen() {
            drawing.source.set(source);
            refresh(drawing);
        }
    });
    refresh(drawing);
    // Undo brings back the drawing that a link has replaced.
    let board = Board::new(drawing, written.filter(|own| *own != drawing.source.get_untracked()));
    let title = el("h1").attrs(&[("id", "figure-title"), ("tabindex", "-1")]).text(say!("figure.title"));
    let head = el("div")
        .class("draw-head")
        .child(title.clone())
        .child(button("link", move || page.open(Dialog::Log)).text(say!("log.title")))
        .child(button("link", move || close(page)).text(say!("log.close")));
    let area = text_area(drawing);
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
        .child(mistakes(drawing, &area))
        .child(guide())
        .child(clock(drawing))
        .child(exports(drawing));
    // The link that led here is gone, and with it the focus.
    dom::when_settled(move || {
        title.focus();
        window().scroll_to_with_x_and_y(0.0, 0.0);
    });
    el("main").class("draw").attr("aria-labelledby", "figure-title").children([head, board.stage(), side])
}

fn text_area(drawing: Drawing) -> El {
    el("textarea")
        .class("notation")
        .attrs(&[
            ("rows", "9"),
            ("spellcheck", "false"),
            ("autocapitalize", "off"),
            ("aria-describedby", "figure-mistakes"),
        ])
        .prop_by("value", move || drawing.source.get())
        .flag_by("aria-invalid", move || drawing.drawn.with(|drawn| matches!(drawn, Drawn::Wrong(_))))
        .on("input", move |event: Event| write(drawing, event_target_value(&event)))
}

/// The choice of the clock whose stamps are shown.
fn clock(drawing: Drawing) -> El {
    let chosen = drawing.clock;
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
fn exports(drawing: Drawing) -> El {
    let is_wrong = move || drawing.drawn.with(|drawn| !matches!(drawn, Drawn::Picture));
    let save = move || {
        if let Some(figure) = drawing.figure.get_value() {
            let theme = if drawing.page.theme.get_untracked().is_dark() { Theme::Dark } else { Theme::Light };
            let clock = clocks::find(&drawing.clock.get_untracked());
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
        let link = crate::address::whole(&lightcone_app::sketch::link(&drawing.source.get_untracked()));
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
            button("primary", move || open_as_run(drawing))
                .has_by("disabled", is_wrong)
                .text(say!("figure.as-run")),
        )
        .child(button("", save).has_by("disabled", is_wrong).text(say!("figure.download")))
        .child(button("", share).text(say!("write.share")))
        .shows(shared)
}

/// Opens the figure in the Lab, with the stamps that it shows here.
fn open_as_run(drawing: Drawing) {
    let Some(Figure { title, trace }) = drawing.figure.get_value() else { return };
    let title = if title.is_empty() { say!("figure.untitled").to_owned() } else { title };
    let file = LogFile {
        title,
        format: logs::figure_format().to_owned(),
        executions: vec![Execution::drawn(trace)],
    };
    let (mut view, clock) = (vec![Msg::Axis(Axis::TrueTime)], drawing.clock.get_untracked());
    if !clock.is_empty() {
        view.extend([Msg::Clock(clock), Msg::Look(ViewMsg::Overlay("stamps", true))]);
    }
    logs::show(drawing.page, file, view);
}

/// Takes what was typed or drawn as the figure's source, and stores it.
fn write(drawing: Drawing, source: String) {
    storage::set_setting(WRITTEN, &source);
    // It is no longer the figure of a link.
    open(drawing.page, None);
    drawing.source.set(source);
    refresh(drawing);
}

/// Has the text read, unless an earlier version still is: then it is read after that.
fn refresh(drawing: Drawing) {
    if drawing.is_reading.get_value() {
        return;
    }
    drawing.is_reading.set_value(true);
    spawn_local(async move {
        loop {
            let text = drawing.source.get_untracked();
            let read = reading::read(&Ask::Figure, Uint8Array::from(text.as_bytes())).await;
            if drawing.source.with_untracked(|now| *now != text) {
                continue;
            }
            let (figure, drawn) = match read {
                Ok(Answer::Figure(Ok(figure))) => (Some(*figure), Drawn::Picture),
                Ok(Answer::Figure(Err(mistakes))) => (None, Drawn::Wrong(mistakes)),
                Ok(Answer::Log(_)) => (None, Drawn::Nothing),
                Err(why) => (None, Drawn::Failed(why)),
            };
            drawing.figure.set_value(figure);
            drawing.drawn.set(drawn);
            break;
        }
        drawing.is_reading.set_value(false);
    });
}

/// The mistakes, each of which leads to its place in the text.
fn mistakes(drawing: Drawing, area: &El) -> El {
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
        drawing.drawn.with(|drawn| match drawn {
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
