//! A trace without a run behind it as a figure: an imported log, or what was written in the notation for figures.
//!
//! Must not know where the figure goes.

use lightcone_analysis::lettered::is_lettered;
use lightcone_analysis::{Causality, Stamps};
use lightcone_course::lesson::Figure;
use lightcone_diagram as diagram;
use lightcone_diagram::lettered::{Cell, Lettered, Target, Viewport};
use lightcone_diagram::text::{self, TextView};
use lightcone_diagram::{Axis, Picture, Selection, Source, Theme, Window, svg};
use lightcone_engine::base::EventId;
use lightcone_engine::clocks::ClockEntry;
use lightcone_engine::sim::Trace;
use lightcone_formats::LOG_STEP;
use lightcone_formats::notation::READING;
use lightcone_words::controls::printable;
use lightcone_words::say;

use crate::picture::with_trace;
use crate::{figure, titles};

/// How a figure is drawn.
#[derive(Clone, Copy, Debug)]
pub struct Form {
    /// How wide it is, in pixels.
    pub width: f64,
    /// Its colours.
    pub theme: Theme,
    /// What runs along it.
    pub axis: Axis,
    /// The clock whose stamp stands at every event, if any.
    pub clock: Option<&'static ClockEntry>,
    /// Whether time runs down.
    pub is_vertical: bool,
    /// The stretch that is shown; all of it if there is none.
    pub window: Option<Window>,
    /// An event whose causes and effects are shown, and one that it is compared with.
    pub chosen: (Option<EventId>, Option<EventId>),
}

impl Form {
    /// To the right, without stamps.
    pub fn new(width: f64, theme: Theme, axis: Axis) -> Self {
        Self { width, theme, axis, clock: None, is_vertical: false, window: None, chosen: (None, None) }
    }
}

/// The whole trace as an SVG document of this title, which stands alone.
pub fn svg(title: &str, trace: &Trace, form: &Form) -> String {
    let height = if form.is_vertical { form.width } else { LETTERED_GAP * trace.nodes() as f64 };
    let drawing = lettered(title, trace, form, height).unwrap_or_else(|| stage(title, trace, form).draw());
    svg::write(&drawing, form.theme)
}

/// How far apart the lanes of a lettered figure stand, in pixels.
const LETTERED_GAP: f64 = 170.0;

/// A figure with named events or cuts, as Draw shows it; `None` for any other trace.
fn lettered(title: &str, trace: &Trace, form: &Form, height: f64) -> Option<diagram::Drawing> {
    let mut figure =
        is_lettered(trace).then(|| Lettered { title: title.to_owned(), ..Lettered::of_trace(trace) })?;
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
    Some(
        figure
            .lay_out(&Viewport { is_vertical: form.is_vertical, ..Viewport::new(form.width, height) })
            .draw(),
    )
}

/// The figure of a lesson's step in a box of so many pixels, in the colours of the page. Its stamps and its selection
/// belong to the answer.
pub fn of_step(figure: &Figure, (width, height): (f64, f64), is_vertical: bool, is_answered: bool) -> String {
    let mut form = Form { is_vertical, ..Form::new(width, Theme::Page, Axis::TrueTime) };
    if is_answered {
        (form.clock, form.chosen.0) = (figure.clock, figure.select);
    }
    let view = diagram::View { gap_most: STEP_GAP, ..diagram::View::new(width, height) };
    let drawing = lettered("", &figure.trace, &form, height);
    svg::write(&drawing.unwrap_or_else(|| in_view("", &figure.trace, &form, view).draw()), Theme::Page)
}

/// How far apart the lanes of a step's figure stand at most, in pixels.
const STEP_GAP: f64 = 200.0;

/// The same as [`svg()`] before it becomes a document, for callers that need to know what is where.
pub fn picture(title: &str, trace: &Trace, form: &Form) -> Picture {
    stage(title, trace, form).picture
}

fn stage(title: &str, trace: &Trace, form: &Form) -> diagram::Stage {
    let across = figure::height(trace.nodes());
    // Where time runs down, it takes as much room as the events need.
    let along = (trace.len() as f64 * EVENT_HEIGHT).clamp(across, form.width.max(across));
    in_view(title, trace, form, diagram::View::new(form.width, if form.is_vertical { along } else { across }))
}

/// The same in the size and with the lane distance of a view.
pub(crate) fn in_view(title: &str, trace: &Trace, form: &Form, view: diagram::View) -> diagram::Stage {
    let axis = form.axis;
    let mut seen = diagram::View { axis, stamps_first: true, ..view };
    seen.look.is_vertical = form.is_vertical;
    seen.window = form.window;
    seen.selection = form.chosen.0.map_or(Selection::Nothing, Selection::Event);
    seen.second = form.chosen.1;
    // What is over has no present.
    seen.overlays.retain(|id| *id != "now");
    seen.overlays.extend(["letters", "stamps"]);
    let (causality, stamps) = (Causality::of(trace), Stamps::of(trace));
    // What the author wrote beside the lane's clock, and the stamp of the clock that was chosen.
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
        let mut stage =
            diagram::stage(&Source { stamps, ..*source }, &seen, &diagram::Staging::of_log(trace));
        if !title.is_empty() {
            stage.picture.title = format!("{title}: {}", stage.picture.title.to_lowercase());
        }
        stage
    })
}

/// The same form, widened until every stamp finds room, and every word if possible; `None` if no width is enough.
pub fn widened(trace: &Trace, form: &Form) -> Option<Form> {
    // A lettered figure grows by itself.
    if is_lettered(trace) {
        return Some(*form);
    }
    let mut stamped = None;
    for times in [1.0, 1.5, 2.0, 3.0, 5.0, 8.0] {
        let form = Form { width: form.width * times, ..*form };
        let counts = picture("", trace, &form).counts;
        match (counts.unstamped, counts.unsaid) {
            (0, 0) => return Some(form),
            (0, _) => stamped = stamped.or(Some(form)),
            _ => {}
        }
    }
    stamped
}

/// How far apart events are where time runs down, in pixels.
const EVENT_HEIGHT: f64 = 34.0;

/// The whole trace as lines of text, one an event, the lanes as columns.
pub fn text(trace: &Trace, axis: Axis) -> String {
    let mut lines = with_trace(trace, axis, |source| text::write(source, &TextView::default()));
    if is_lettered(trace) {
        let figure = Lettered::of_trace(trace);
        let named =
            (0..trace.len()).filter(|&event| !figure.events[event].name.is_empty()).map(Target::Event);
        let cuts = (0..figure.cuts.len()).map(|cut| Target::Cut(cut, None));
        for target in named.chain((0..figure.arrows.len()).map(Target::Arrow)).chain(cuts) {
            lines += &format!("{}\n", printable(&figure.describe(target)));
        }
    }
    lines
}

/// How many events are looked at to see whether times are those of something.
const EVENTS_TRIED: usize = 64;

/// The axis on which a log reads best: times if it states some or was drawn to scale, and causes if each event merely
/// stands one step behind its last cause.
pub fn axis_of_log(trace: &Trace) -> Axis {
    let is_behind_cause = |event| {
        let last = trace.causes(event).map(|cause| trace.at(cause).0).max();
        trace.at(event).0 == last.map_or(0, |last| last + LOG_STEP)
    };
    let has_times = trace.states_walls() || !trace.events().take(EVENTS_TRIED).all(is_behind_cause);
    if has_times { Axis::TrueTime } else { Axis::Causal }
}
