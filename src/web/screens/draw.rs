//! The Draw screen: the figure editor, with its source panel, storage and exports.

mod branches;
pub(crate) mod editor;
mod export;
mod figures;
mod logs;
mod organise;
mod problem;
mod report;
mod source;
pub(crate) mod surface;

use lightcone_app::Dialog;
use lightcone_app::editor::{Editor, Stamps, View};
use lightcone_app::route::Route;
use lightcone_formats::notation::source::Naming;
use web_sys::MouseEvent;

use self::export::Notice;
use self::surface::Surface;
use crate::kit::dom;
use crate::kit::double_tap::FirstTap;
use crate::kit::el::{El, button, el, follow};
use crate::kit::menu::{Item, menu_button};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::shell::address;
use crate::shell::host::{Host, Request};

/// The state of the Draw screen, which persists while other screens are shown. Copies of this handle share
/// state.
#[derive(Clone, Copy)]
pub(crate) struct DrawScreen {
    host: Host,
    editor: editor::State,
    shows_source: RwSignal<bool>,
    makes_problem: RwSignal<bool>,
    /// Whether the dialog for renaming and deleting saved figures is open.
    is_organising: RwSignal<bool>,
    notice: RwSignal<Option<Notice>>,
    logs: logs::Logs,
    /// The last tap on *Run*.
    run_tap: FirstTap,
}

impl DrawScreen {
    /// Creates the state with an empty editor. The saved source is loaded when the screen is first shown.
    pub(crate) fn new(host: Host) -> Self {
        let run_tap = FirstTap::new();
        // The second half of a double tap would hit whichever control of the Lab has replaced *Run*.
        dom::listen_first(&document(), "click", move |click: MouseEvent| {
            if run_tap.is_repeated_by(&click) {
                click.stop_propagation();
                click.prevent_default();
            }
        });
        Self {
            host,
            editor: RwSignal::new_local(Editor::with_diagrams("", Stamps::Lamport)),
            shows_source: RwSignal::new(false),
            makes_problem: RwSignal::new(false),
            is_organising: RwSignal::new(false),
            notice: RwSignal::new(None),
            logs: logs::Logs::new(),
            run_tap,
        }
    }

    /// Returns the text to store as a draft, which includes the chosen diagram, its branches and the name.
    fn saved(self) -> String {
        self.editor.with_untracked(Editor::saved)
    }

    fn source(self) -> String {
        self.editor.with_untracked(|editor| editor.source().to_owned())
    }
}

/// Builds the Draw screen, excluding the header.
pub(crate) fn view(drawing: DrawScreen) -> El {
    let DrawScreen { editor, shows_source, notice, .. } = drawing;
    drawing.follow_source(logs::read);
    follow(move || {
        editor.track();
        notice.set(None);
    });
    let title = el("h1").attrs(&[("id", "figure-title"), ("tabindex", "-1")]).text(say!("figure.title"));
    let notice = el("div")
        .class("draw-notice")
        .attr("aria-live", "polite")
        .shows(move || Vec::from_iter(notice.get().map(Notice::view)));
    let legend = el("p").class("draw-legend").text_by(move || {
        match editor.with(Editor::view).stamps {
            Stamps::None => "",
            Stamps::Lamport => say!("figure.about-lamport"),
            Stamps::Vector => say!("figure.about-vector"),
        }
        .to_owned()
    });
    let stage = editor::stage(editor, Box::new(|_| {}), &|surface| controls(drawing, surface)).children([
        report::view(drawing),
        legend,
        notice,
    ]);
    let screen = el("main").class("draw").attr("aria-labelledby", "figure-title").children([
        title.clone(),
        stage,
        problem::dialog(drawing),
        organise::dialog(drawing),
    ]);
    dom::start_at(title.raw());
    screen.shows_if(move || shows_source.get(), move || vec![source::panel(drawing)])
}

/// Builds the controls that the Draw screen adds to the editor's toolbar.
fn controls(drawing: DrawScreen, surface: Surface) -> Vec<El> {
    let DrawScreen { host, editor, shows_source, .. } = drawing;
    let menu =
        |title: &str, items| menu_button(el("button").attr("type", "button").text(title), title, items);
    let choice = |(stamps, name): (Stamps, &str)| Item::Choose {
        name: name.to_owned(),
        is_chosen: Box::new(move || editor.with(Editor::view).stamps == stamps),
        then: Box::new(move || editor.update(|editor| editor.set_view(View { stamps, ..editor.view() }))),
    };
    let names = [say!("figure.no-stamps"), say!("figure.lamport"), say!("figure.vector")];
    let name_all = |naming: Naming| move || editor.update(|editor| editor.name_all(naming));
    let more = vec![
        Item::new(say!("figure.name-by-letter"), name_all(Naming::Letters)),
        Item::new(say!("figure.name-by-lane"), name_all(Naming::ByLane)),
        Item::new(say!("make-problem.title"), move || problem::open(drawing)),
        Item::while_true(move || drawing.has_figure(), say!("figure.inspect"), move || drawing.inspect()),
        Item::new(say!("figure.practice"), || address::go(&address::of(&Route::Practice(None)))),
        Item::new(say!("log.title"), move || host.request(Request::Dialog(Dialog::Log))),
        Item::new(say!("figure.leave"), move || host.close_draw()),
    ];
    let source = button("", move || shows_source.update(|is_shown| *is_shown = !*is_shown));
    let mut controls =
        vec![button("", move || drawing.switch_figure(Editor::clear)).text(say!("figure.empty"))];
    if !host.is_embedded {
        controls.extend(drawing.figures());
    }
    controls.push(el("span").class("draw-gap"));
    controls.extend(menu(say!("figure.examples"), drawing.examples()));
    controls.extend(menu(say!("figure.stamps"), Stamps::ALL.into_iter().zip(names).map(choice).collect()));
    controls.push(source.flag_by("aria-pressed", move || shows_source.get()).text(say!("figure.source")));
    controls.push(
        el("a")
            .class("draw-wide")
            .attr("href", &address::of(&Route::Practice(None)))
            .text(say!("figure.practice")),
    );
    controls.extend(menu(say!("figure.export"), drawing.exports()));
    controls.extend(menu(say!("figure.other"), more));
    controls.push(button("draw-wide", move || drawing.share()).text(say!("figure.share")));
    let run = move |click: MouseEvent| {
        drawing.run_tap.note(&click);
        drawing.run(surface);
    };
    let hint = say!("figure.run-hint");
    controls.push(
        el("button")
            .class("primary")
            .attrs(&[("type", "button"), ("title", hint)])
            .on("click", run)
            .text(say!("figure.run")),
    );
    controls
}
