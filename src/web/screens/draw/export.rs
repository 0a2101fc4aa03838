//! Exports a figure as an image file, a link, or a run or log in the Lab.

use lightcone_app::editor::{Editor, Stamps, View};
use lightcone_app::lab::drawing;
use lightcone_app::{Axis, LogFile, Msg, ViewMsg, sketch};
use lightcone_diagram::{Theme, Tone, svg};
use lightcone_formats::Execution;
use lightcone_formats::notation::Figure;

use super::DrawScreen;
use super::surface::Surface;
use crate::kit::el::{El, el};
use crate::kit::menu::Item;
use crate::kit::painter::{self, Painter};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, parser_client};
use crate::shell::host::Request;

/// Maximum side length of an exported PNG that all browsers can render, in drawing pixels.
const MAX_PNG: f64 = 16_000.0;

/// Maximum number of a title's words in a file name.
const MAX_NAME_WORDS: usize = 12;

/// A message shown below the figure, such as an export error.
#[derive(Clone)]
pub(super) enum Notice {
    Says(&'static str),
    /// An error from the log parser.
    Failure(String),
    /// The reason why the figure cannot run.
    Refusal(String),
}

impl Notice {
    pub(super) fn view(self) -> El {
        match self {
            Self::Says(sentence) => el("p").text(sentence),
            Self::Refusal(why) => el("p").text(&why),
            Self::Failure(why) => el("p").text(&format!("{why}.")),
        }
    }
}

impl DrawScreen {
    pub(super) fn has_figure(self) -> bool {
        self.editor.with(|editor| editor.figure().is_some())
    }

    fn is_monochrome(self) -> bool {
        self.editor.with(Editor::view).is_monochrome
    }

    pub(super) fn exports(self) -> Vec<Item> {
        let colours = |name: &str, is_monochrome: bool| Item::Choose {
            name: name.to_owned(),
            is_chosen: Box::new(move || self.is_monochrome() == is_monochrome),
            then: Box::new(move || {
                self.editor.update(|editor| editor.set_view(View { is_monochrome, ..editor.view() }));
            }),
        };
        vec![
            Item::while_true(
                move || self.has_figure(),
                say!("figure.download"),
                move || untrack(|| self.save_svg()),
            ),
            Item::while_true(
                move || self.has_figure(),
                say!("figure.download-png"),
                move || untrack(|| self.save_png()),
            ),
            Item::new(say!("share.open"), move || self.share()),
            Item::Line,
            colours(say!("figure.colour"), false),
            colours(say!("figure.monochrome"), true),
        ]
    }

    /// Returns the name of an exported file: the words of the figure's title, or `figure` if it has none.
    fn file_name(self, extension: &str) -> String {
        let title = self.editor.with(|editor| editor.figure().map(|it| it.title.clone())).unwrap_or_default();
        let words = title.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty());
        let stem = Vec::from_iter(words.take(MAX_NAME_WORDS)).join("-");
        format!("{}.{extension}", if stem.is_empty() { "figure" } else { &stem })
    }

    fn save_svg(self) {
        let drawing = self.editor.with(Editor::drawing);
        let file = match self.is_monochrome() {
            true => svg::write(&drawing, Theme::Light).replace(Theme::Light.colour(Tone::Ink), "#000000"),
            false => svg::write(&drawing, self.host.colours()),
        };
        dom::download(&self.file_name("svg"), "image/svg+xml", &file);
    }

    fn save_png(self) {
        let drawing = self.editor.with(Editor::drawing);
        let fits = drawing.width.max(drawing.height) <= MAX_PNG;
        let canvas = fits.then(|| Painter::poster(&drawing, self.is_monochrome())).flatten();
        let failed = move || _ = self.notice.try_set(Some(Notice::Says(say!("figure.too-long"))));
        painter::download_png(&self.file_name("png"), canvas.as_ref(), failed);
    }

    pub(super) fn share(self) {
        let title = self.editor.with_untracked(|editor| editor.figure().map(|figure| figure.title.clone()));
        let title = title.as_deref().filter(|title| !title.is_empty()).unwrap_or(say!("share.figure"));
        self.host.share(title, sketch::link(&self.editor.with_untracked(Editor::shared)));
    }

    /// Runs the figure in the Lab, or says why it cannot run.
    pub(super) fn run(self, surface: Surface) {
        let is_vertical = untrack(|| surface.layout()).is_some_and(|layout| layout.is_vertical);
        let request = self.editor.with_untracked(|editor| {
            let figure = editor.figure().ok_or_else(|| say!("figure.fix-first").to_owned())?;
            if let Some(outline) = editor.outline() {
                drawing::check_size(&figure.trace, &outline.text)?;
                return Ok(Request::Imported(
                    Box::new(figure.clone()),
                    Box::new(outline),
                    editor.view().stamps,
                ));
            }
            let source = editor.figure_source();
            drawing::check_size(&figure.trace, &source)?;
            Ok(Request::Drawing(Box::new(figure.clone()), source, editor.view().stamps, is_vertical))
        });
        match request {
            Ok(request) => {
                // *Back* must not open the link's text again, which lacks the answers from the Lab.
                self.leave_link();
                self.host.request(request);
            }
            Err(why) => self.notice.set(Some(Notice::Refusal(why))),
        }
    }

    /// Opens the figure as a fixed log in the Lab, showing the same kind of timestamps.
    pub(super) fn inspect(self) {
        let (figure, view) = self.editor.with_untracked(|editor| (editor.figure().cloned(), editor.view()));
        let Some(Figure { title, trace }) = figure else { return };
        let title = if title.is_empty() { say!("figure.untitled").to_owned() } else { title };
        let file = LogFile {
            title,
            format: parser_client::notation_name().to_owned(),
            executions: vec![Execution::drawn(trace)],
        };
        let mut messages = vec![Msg::Axis(Axis::TrueTime)];
        if view.stamps != Stamps::None {
            messages.extend([
                Msg::Clock(view.stamps.id().to_owned()),
                Msg::Look(ViewMsg::Overlay("stamps", true)),
            ]);
        }
        self.host.request(Request::Log(file, messages));
    }
}
