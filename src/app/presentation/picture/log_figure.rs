//! Draws traces that were not simulated: imported logs, and figures written in the figure notation.
//!
//! Must not depend on where the output goes.

use lightcone_analysis::lettered::is_lettered;
use lightcone_analysis::{Causality, Stamps};
use lightcone_course::lesson::Figure;
use lightcone_diagram as diagram;
use lightcone_diagram::event_diagram::{Cell, EventDiagram, Layout, Target, Viewport};
use lightcone_diagram::text::{self, TextView};
use lightcone_diagram::{Axis, Picture, Selection, Source, Theme, Window, svg};
use lightcone_engine::base::EventId;
use lightcone_engine::clocks::ClockEntry;
use lightcone_engine::sim::Trace;
use lightcone_formats::notation::READING;
use lightcone_words::controls::printable;
use lightcone_words::say;

pub use crate::logic::imported_log::axis_of_log;
use crate::presentation::picture::export::{fit_lanes, fit_written_labels, grown, omissions};
use crate::presentation::picture::{Interactive, figure, with_trace};
use crate::state::titles;

/// Options for drawing a figure.
#[derive(Clone, Copy, Debug)]
pub struct Form {
    /// The figure's width, in pixels.
    pub width: f64,
    /// The colour theme.
    pub theme: Theme,
    /// The quantity shown on the time axis.
    pub axis: Axis,
    /// The clock whose timestamps label the events, if any.
    pub clock: Option<&'static ClockEntry>,
    /// Whether the time axis is vertical.
    pub is_vertical: bool,
    /// The visible range of the axis, or `None` for the whole trace.
    pub window: Option<Window>,
    /// The event whose causes and effects are highlighted, and a second event to compare it with.
    pub chosen: (Option<EventId>, Option<EventId>),
}

impl Form {
    /// Creates options for a horizontal figure without timestamps.
    pub fn new(width: f64, theme: Theme, axis: Axis) -> Self {
        Self { width, theme, axis, clock: None, is_vertical: false, window: None, chosen: (None, None) }
    }
}

/// Renders the trace as a standalone SVG document with the given title.
pub fn svg(title: &str, trace: &Trace, form: &Form) -> String {
    svg::write(&drawing(title, trace, form), form.theme)
}

/// Like [`svg()`], but returns the shapes.
pub fn drawing(title: &str, trace: &Trace, form: &Form) -> diagram::Drawing {
    let height = if form.is_vertical { form.width } else { LETTERED_GAP * trace.nodes() as f64 };
    lettered(title, trace, form, height).map_or_else(|| stage(title, trace, form).draw(), |it| it.draw())
}

/// Draws the trace below `title` for a file. Long names and labels wrap, and the picture grows beyond the width of
/// `form` if they need it. Also returns the number of labels left out, which only a large log can have.
pub fn export(title: &str, trace: &Trace, form: &Form) -> (diagram::Drawing, usize) {
    let is_figure = trace.is_timeless() && form.axis == Axis::TrueTime;
    let as_in_draw = || (event_diagram(title, trace, form).export(form.is_vertical, form.width), 0);
    if is_lettered(trace) || is_figure && trace.len() > MAX_ROWS {
        return as_in_draw();
    }
    let mut view = diagram::View::new(0.0, 0.0);
    view.look.is_vertical = form.is_vertical;
    fit_lanes(&mut view, trace, form.width);
    if is_figure {
        fit_written_labels(&mut view, trace);
    }
    if form.is_vertical {
        view.width = view.width.max(form.width);
        view.gap_most = view.gap_most.max(super::scrolling::MAX_GAP);
    }
    let (form, view, staging) = with_rows(trace, form, view);
    let stage = grown(&view, true, &mut |view| staged(title, trace, &form, view.clone(), &staging));
    let counts = stage.picture.counts;
    let is_written = |note: &str| stage.picture.labels.iter().any(|label| label.text.contains(note));
    // Draw's layout finds a place for every label.
    if is_figure && (omissions(&counts) > 0 || !trace.notes().all(|note| is_written(&note.spoken(trace)))) {
        return as_in_draw();
    }
    (diagram::export::finish(stage.draw(), title), counts.unsaid)
}

/// The label widths to try, in pixels.
const LABEL_WIDTHS: [f64; 3] = [650.0, 300.0, 230.0];

/// Lane spacing in a figure with named events, in pixels.
const LETTERED_GAP: f64 = 170.0;

/// Lays out a trace with named events or cuts as the Draw screen does. Returns `None` for any other trace.
fn lettered(title: &str, trace: &Trace, form: &Form, height: f64) -> Option<Layout> {
    let viewport = Viewport { is_vertical: form.is_vertical, ..Viewport::new(form.width, height) };
    is_lettered(trace).then(|| event_diagram(title, trace, form).lay_out(&viewport))
}

fn event_diagram(title: &str, trace: &Trace, form: &Form) -> EventDiagram {
    let mut figure = EventDiagram { title: title.to_owned(), ..EventDiagram::of_trace(trace) };
    let (causality, stamps) = (Causality::of(trace), Stamps::of(trace));
    match form.clock {
        None => {}
        Some(clock) if clock.id == "vector" => figure.stamp_vectors(&causality),
        Some(clock) => trace.events().zip(&mut figure.events).for_each(|(event, dot)| {
            dot.stamp = vec![Cell::new((clock.label)(&stamps.at(trace, &causality, event).as_clocks()))];
        }),
    }
    if let Some(event) = form.chosen.0 {
        figure.select(&causality, event.index());
    }
    figure
}

/// Renders a lesson step's figure as SVG, at the given size in pixels and in the page's colours. Timestamps
/// and the selection appear only if `is_answered`.
pub fn of_step(figure: &Figure, size: (f64, f64), is_vertical: bool, is_answered: bool) -> String {
    let (clock, selected) = if is_answered { (figure.clock, figure.select) } else { (None, None) };
    svg::write(&interactive(&figure.trace, size, is_vertical, clock, selected).drawing, Theme::Page)
}

/// Draws the trace of a lesson step's figure, with the timestamps of `clock` and the causal past and future of
/// the event `selected`.
pub(crate) fn interactive(
    trace: &Trace,
    (width, height): (f64, f64),
    is_vertical: bool,
    clock: Option<&'static ClockEntry>,
    selected: Option<EventId>,
) -> Interactive {
    let form = Form {
        is_vertical,
        clock,
        chosen: (selected, None),
        ..Form::new(width, Theme::Page, Axis::TrueTime)
    };
    let view = diagram::View { gap_most: STEP_GAP, ..diagram::View::new(width, height) };
    match lettered("", trace, &form, height) {
        Some(layout) => Interactive::of_layout(&layout),
        None => Interactive::of_stage(&in_view("", trace, &form, view)),
    }
}

/// Maximum lane spacing in a lesson step's figure, in pixels.
const STEP_GAP: f64 = 200.0;

/// Like [`svg()`], but returns the layout, for callers that need the positions of its elements.
pub fn picture(title: &str, trace: &Trace, form: &Form) -> Picture {
    stage(title, trace, form).picture
}

fn stage(title: &str, trace: &Trace, form: &Form) -> diagram::Stage {
    let (form, view, staging) =
        with_rows(trace, form, diagram::View::new(form.width, figure::height(trace.nodes())));
    staged(title, trace, &form, view, &staging)
}

/// Gives a vertical figure the height that its events need, and each of them a row if the trace has no times.
fn with_rows<'t>(
    trace: &Trace,
    form: &Form,
    mut view: diagram::View,
) -> (Form, diagram::View, diagram::Staging<'t>) {
    let mut staging = diagram::Staging::of_log(trace);
    if !form.is_vertical {
        return (*form, view, staging);
    }
    let min = figure::height(trace.nodes());
    let has_rows = trace.is_timeless()
        && form.axis == Axis::TrueTime
        && form.window.is_none()
        && trace.len() <= MAX_ROWS;
    if !has_rows {
        view.height = (trace.len() as f64 * EVENT_HEIGHT).clamp(min, MAX_HEIGHT.max(min));
        return (*form, view, staging);
    }
    view.gap_most = view.gap_most.max(super::scrolling::MAX_GAP);
    view.overlays.extend(form.clock.map(|_| "stamps"));
    let events = Vec::from_iter(trace.events().map(|event| (trace, event)));
    let window = Window::new(-ROW_MARGIN, trace.now().0 as f64 + ROW_MARGIN);
    let rows = diagram::Rows::of(&events, &view, window);
    view.height = rows.height.max(min);
    (staging.stretch, view.has_rows) = (Some(rows.scale), true);
    (Form { window: Some(window), ..*form }, view, staging)
}

/// Lays out a trace with the size and lane spacing of `view`.
pub(crate) fn in_view(title: &str, trace: &Trace, form: &Form, view: diagram::View) -> diagram::Stage {
    staged(title, trace, form, view, &diagram::Staging::of_log(trace))
}

fn staged(
    title: &str,
    trace: &Trace,
    form: &Form,
    view: diagram::View,
    staging: &diagram::Staging<'_>,
) -> diagram::Stage {
    let axis = form.axis;
    let mut seen = diagram::View { axis, stamps_first: true, ..view };
    seen.look.is_vertical = form.is_vertical;
    seen.window = form.window;
    seen.selection = form.chosen.0.map_or(Selection::Nothing, Selection::Event);
    seen.second = form.chosen.1;
    // A finished trace has no current time to mark.
    seen.overlays.retain(|id| *id != "now");
    seen.overlays.extend(["letters", "stamps"]);
    let (causality, stamps) = (Causality::of(trace), Stamps::of(trace));
    // Label each event with the clock reading that the author wrote, and the selected clock's timestamp.
    let stamp = |event: EventId| {
        let reading = trace.fields(event).find(|(name, _)| *name == READING && !trace.states_walls());
        let reading = reading.map_or("", |(_, text)| text);
        let stamp = form.clock.map(|clock| (clock.label)(&stamps.at(trace, &causality, event).as_clocks()));
        format!("{reading} {}", stamp.unwrap_or_default()).trim().to_owned()
    };
    let has_readings = || trace.events().any(|event| trace.fields(event).any(|(name, _)| name == READING));
    with_trace(trace, axis, |source| {
        let is_stamped = form.clock.is_some() || (!trace.states_walls() && has_readings());
        let title_of_clock = form.clock.map_or(say!("log.any-clock"), titles::clock);
        let stamps = is_stamped.then_some(diagram::Stamps { title: title_of_clock, of: &stamp });
        let is_export = seen.is_export;
        let mut lay_out = |width: f64| {
            seen.label_width = Some(width);
            diagram::stage(&Source { stamps, ..*source }, &seen, staging)
        };
        let mut stage = lay_out(0.0);
        // Use the longest labels that crowd out no others.
        if !is_export && stage.picture.labels.iter().any(|label| label.text.contains('…')) {
            let omitted = |it: &diagram::Stage| it.picture.counts.unsaid + it.picture.counts.unstamped;
            let longer = LABEL_WIDTHS.into_iter().map(lay_out).find(|it| omitted(it) <= omitted(&stage));
            stage = longer.unwrap_or(stage);
        }
        if !title.is_empty() {
            stage.picture.title = format!("{title}: {}", stage.picture.title.to_lowercase());
        }
        stage
    })
}

/// Height per event in the vertical layout, in pixels.
const EVENT_HEIGHT: f64 = 34.0;
/// Maximum height of the vertical layout, in pixels.
const MAX_HEIGHT: f64 = 20_000.0;
/// Maximum number of events in a vertical figure that gives each event a row.
const MAX_ROWS: usize = 400;
/// The time that such a figure shows before its first and after its last event, in nanoseconds.
const ROW_MARGIN: f64 = 1e6;

/// Renders the trace as text, with one line per event and one column per lane.
pub fn text(trace: &Trace, axis: Axis) -> String {
    let mut lines = with_trace(trace, axis, |source| text::write(source, &TextView::default()));
    if is_lettered(trace) {
        let figure = EventDiagram::of_trace(trace);
        let named =
            (0..trace.len()).filter(|&event| !figure.events[event].name.is_empty()).map(Target::Event);
        let cuts = (0..figure.cuts.len()).map(|cut| Target::Cut(cut, None));
        for target in named.chain((0..figure.arrows.len()).map(Target::Arrow)).chain(cuts) {
            lines += &format!("{}\n", printable(&figure.describe(target)));
        }
    }
    lines
}
