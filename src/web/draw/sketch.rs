//! The stage to draw on, and its tools. Each stroke is written into the figure's text, and the text is drawn.

mod input;

use std::fmt::Write as _;

use lightcone_app::sketch::{self, Spot, Stroke, Viewport};
use lightcone_diagram::shape::Point;
use lightcone_diagram::{Picture, Theme};
use lightcone_engine::base::EventId;
use lightcone_engine::clocks;
use lightcone_formats::notation::Figure;
use web_sys::Event;

use super::{Drawing, Drawn, write};
use crate::dom;
use crate::el::{El, button, el, follow, svg};
use crate::prelude::*;
use crate::words::say;

/// On a narrower stage time runs down, in pixels.
const MIN_ACROSS: f64 = 560.0;

/// What a tap on a lane draws. A drag draws a message with each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Tool {
    Event,
    Message,
    Lost,
}

/// The state of drawing. Copies are the same.
#[derive(Clone, Copy)]
pub struct Board {
    drawing: Drawing,
    /// The last figure without mistakes, and its picture.
    figure: StoredValue<Option<Figure>, LocalStorage>,
    picture: StoredValue<Option<Picture>, LocalStorage>,
    /// Counts the pictures, so that what lies above them follows.
    drawn: RwSignal<u32>,
    /// The first instant in sight, or `None` for the whole figure, and how many are.
    first: RwSignal<Option<u32>>,
    instants: StoredValue<u32>,
    tool: RwSignal<Tool>,
    /// Where the pointer went down, on the screen.
    pressed: StoredValue<Option<Point>>,
    /// Where the message leaves that is being drawn.
    from: RwSignal<Option<Spot>>,
    /// Where the next event would be.
    cursor: RwSignal<Option<Spot>>,
    /// Where the pointer is during a drag that would lose its message.
    loss: RwSignal<Option<Point>>,
    chosen: RwSignal<(Option<EventId>, Option<EventId>)>,
    /// The texts before each stroke.
    before: RwSignal<Vec<String>>,
    /// The caption: what was done, why it could not be, or how the chosen events relate.
    says: RwSignal<String>,
}

impl Board {
    /// For a drawing. `before` is a text that Undo brings back.
    pub fn new(drawing: Drawing, before: Option<String>) -> Self {
        let board = Self {
            drawing,
            figure: StoredValue::new_local(None),
            picture: StoredValue::new_local(None),
            drawn: RwSignal::new(0),
            first: RwSignal::new(Some(0)),
            instants: StoredValue::new(0),
            tool: RwSignal::new(Tool::Event),
            pressed: StoredValue::new(None),
            from: RwSignal::new(None),
            cursor: RwSignal::new(None),
            loss: RwSignal::new(None),
            chosen: RwSignal::new((None, None)),
            before: RwSignal::new(Vec::from_iter(before)),
            says: RwSignal::new(String::new()),
        };
        // In another text the same ids are other events.
        follow(move || {
            drawing.source.track();
            if board.chosen.get_untracked().0.is_some() {
                board.chosen.set((None, None));
                board.says.set(String::new());
            }
        });
        board
    }

    /// Draws the figure into `shown`. While its text has mistakes, the last one without stays.
    fn draw(self, shown: &El, size: (f64, f64)) {
        let drawing = self.drawing;
        drawing.drawn.track();
        if let Some(figure) = drawing.figure.get_value() {
            self.figure.set_value(Some(figure));
        }
        let (first, chosen, clock) =
            (self.first.get(), self.chosen.get(), clocks::find(&drawing.clock.get()));
        let viewport = Viewport { size, is_vertical: size.0 < MIN_ACROSS, first, clock, chosen };
        self.instants.set_value(viewport.instants());
        let Some(stage) = self.figure(|figure| viewport.stage(figure)).filter(|_| size.0 > 0.0) else {
            return;
        };
        drop(shown.clone().html(&lightcone_diagram::svg::write(&stage.draw(), Theme::Page)));
        self.picture.set_value(Some(stage.picture));
        self.drawn.update(|drawn| *drawn = drawn.wrapping_add(1));
    }

    fn figure<T>(self, read: impl FnOnce(&Figure) -> T) -> Option<T> {
        self.figure.with_value(|figure| figure.as_ref().map(read))
    }

    fn picture<T>(self, read: impl FnOnce(&Picture) -> Option<T>) -> Option<T> {
        self.picture.with_value(|picture| picture.as_ref().and_then(read))
    }

    /// Where a spot is on the screen.
    fn place(self, spot: Spot) -> Option<Point> {
        self.drawn.track();
        self.picture(|picture| {
            let (x, y) = self.figure(|figure| sketch::place(picture, &figure.trace, spot))??;
            Some(picture.frame.turned(Point::new(x, y)))
        })
    }

    fn has_mistakes(self) -> bool {
        self.drawing.drawn.with(|drawn| matches!(drawn, Drawn::Wrong(_)))
    }

    /// Writes a stroke into the text, or says why not.
    fn add(self, stroke: Stroke) {
        self.from.set(None);
        let text = self.drawing.source.get_untracked();
        match self.figure(|figure| stroke.pin(&text, &figure.trace)).filter(|_| !self.has_mistakes()) {
            Some(Ok(text)) => {
                self.change(text);
                self.says.set(say!("figure.added").to_owned());
            }
            Some(Err(why)) => self.says.set(why.to_owned()),
            None => {}
        }
    }

    fn change(self, text: String) {
        let before = self.drawing.source.get_untracked();
        self.before.update(|all| all.push(before));
        self.put(text);
    }

    fn put(self, text: String) {
        self.from.set(None);
        self.chosen.set((None, None));
        self.says.set(String::new());
        write(self.drawing, text);
    }

    fn undo(self) {
        if let Some(text) = self.before.try_update(Vec::pop).flatten() {
            self.put(text);
        }
    }

    /// Chooses an event: the first one, or one to compare it with. The first one again chooses none.
    fn choose(self, event: EventId) {
        let chosen = match self.chosen.get_untracked() {
            (Some(one), None) if one == event => (None, None),
            (Some(one), None) => (Some(one), Some(event)),
            _ => (Some(event), None),
        };
        self.chosen.set(chosen);
        let says = chosen.0.and_then(|one| self.figure(|figure| sketch::relation(&figure.trace, one, event)));
        self.says.set(says.unwrap_or_default());
    }

    /// The instant up to which the lanes can be moved.
    fn last(self) -> u32 {
        self.figure(|figure| sketch::last_instant(&figure.trace)).unwrap_or(0)
    }

    /// The tools of the side column.
    pub fn tools(self) -> El {
        let tool = |(tool, name): (Tool, &str)| {
            let choose = move |_: Event| {
                self.tool.set(tool);
                self.from.set(None);
            };
            let input = el("input").attrs(&[("type", "radio"), ("name", "draw-tool")]);
            el("label")
                .child(input.prop_if("checked", move || self.tool.get() == tool).on("change", choose))
                .text(name)
        };
        let tools = [
            (Tool::Event, say!("figure.tool-event")),
            (Tool::Message, say!("figure.tool-message")),
            (Tool::Lost, say!("figure.tool-lost")),
        ];
        let lanes = move || {
            let named = self.figure(|figure| figure.trace.names().to_vec());
            named.unwrap_or_else(|| vec!["alice".to_owned(), "bob".to_owned()])
        };
        let more = move || self.change(sketch::with_lane(&self.drawing.source.get_untracked(), &lanes()));
        let clear = move || {
            self.change(sketch::empty(&lanes()));
            self.first.set(Some(0));
        };
        let undo =
            button("", move || self.undo()).has_by("disabled", move || self.before.with(Vec::is_empty));
        let edits = el("div")
            .class("row")
            .child(undo.text(say!("figure.take-back")))
            .child(button("", more).has_by("disabled", move || self.has_mistakes()).text(say!("figure.more")))
            .child(button("", clear).text(say!("figure.empty")));
        let tools = el("div")
            .class("segments")
            .attrs(&[("role", "radiogroup"), ("aria-label", say!("figure.tool"))])
            .children(tools.map(tool));
        el("div").class("draw-tools").child(tools).child(edits)
    }

    /// The stage: caption, lanes, and the bar that moves along them.
    pub fn stage(self) -> El {
        let shown = el("div").class("figure-picture");
        let lanes = el("div").class("sketch").attrs(&[
            ("tabindex", "0"),
            ("role", "application"),
            ("aria-label", say!("figure.canvas")),
            ("aria-describedby", "sketch-how sketch-keys"),
        ]);
        let (size, own) = (dom::size_of(&lanes), shown.clone());
        follow(move || self.draw(&own, size.get()));
        let lanes = self.listen(lanes.child(self.grid()).child(shown.clone()).child(self.preview()), &shown);
        let says = move || match self.says.get() {
            _ if self.has_mistakes() => say!("figure.has-mistakes").to_owned(),
            says if says.is_empty() => say!("figure.invitation").to_owned(),
            says => says,
        };
        let caption = el("p").class("draw-caption").attr("role", "status").text_by(says);
        el("div").class("draw-stage").child(caption).child(lanes).child(self.bar())
    }

    /// A tick at each spot.
    fn grid(self) -> El {
        let ticks = move || {
            self.drawn.track();
            self.picture(|picture| {
                let (x, y) = if picture.frame.is_vertical { (5.0, 0.0) } else { (0.0, 5.0) };
                let mut path = String::new();
                for at in sketch::grid(picture) {
                    let _ = write!(path, "M{:.1},{:.1}l{},{}", at.x - x, at.y - y, 2.0 * x, 2.0 * y);
                }
                Some(path)
            })
        };
        svg("svg").class("sketch-grid").attr("aria-hidden", "true").child(svg("path").attr_by("d", ticks))
    }

    /// The ring where the next event would be, and the message that is being drawn.
    fn preview(self) -> El {
        let cursor = move || self.place(self.cursor.get()?);
        let line = move || {
            let (from, to) = (self.place(self.from.get()?)?, self.loss.get().or_else(cursor)?);
            Some(format!("M{:.1},{:.1}L{:.1},{:.1}", from.x, from.y, to.x, to.y))
        };
        let end = move || match self.loss.get() {
            Some(at) => Some(format!("M{:.1},{:.1}m-7,-7l14,14m0,-14l-14,14", at.x, at.y)),
            None => cursor()
                .map(|at| format!("M{:.1},{:.1}m-11,0a11,11,0,0,0,22,0a11,11,0,0,0,-22,0", at.x, at.y)),
        };
        svg("svg")
            .class("sketch-preview")
            .class_by("is-lost", move || self.loss.get().is_some())
            .class_by("is-begun", move || self.from.get().is_some())
            .attr("aria-hidden", "true")
            .child(svg("path").class("way").attr_by("d", line))
            .child(svg("path").attr_by("d", end))
    }

    fn bar(self) -> El {
        let last = move || {
            self.drawn.track();
            Some(self.last().max(self.first.get().unwrap_or(0)).to_string())
        };
        let scroll = el("input")
            .attrs(&[("type", "range"), ("min", "0"), ("aria-label", say!("figure.scroll"))])
            .attr_by("max", last)
            .prop_by("value", move || self.first.get().unwrap_or(0).to_string())
            .on("input", move |event: Event| self.first.set(event_target_value(&event).parse().ok()));
        let all = button("", move || self.first.update(|first| *first = first.xor(Some(0))))
            .flag_by("aria-pressed", move || self.first.get().is_none());
        el("div").class("draw-bar").child(scroll).child(all.text(say!("figure.show-all")))
    }
}
