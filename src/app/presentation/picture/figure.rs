//! Exports a run's diagram as SVG or text, for slides, files and the terminal.
//!
//! Must not depend on where the output goes.

use lightcone_course::scenes::{Finding, RunSpec, Scene, breaches, sandbox};
use lightcone_diagram as diagram;
use lightcone_diagram::shape::Drawing;
use lightcone_diagram::text::{self, TextView};
use lightcone_diagram::{Broken, Source, Theme, Tone, Window, svg};
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Ended, Engine};

use crate::presentation::picture::{PictureCache, log_figure, spotlight, with_run};
pub use crate::state::view::WIDTH;
use crate::{Model, Phase, View};

/// Total space above and below a figure's lanes, in pixels.
pub(super) const MARGINS: f64 = 100.0;

/// Maximum lane spacing on the page, in pixels.
pub(crate) const MAX_GAP: f64 = 330.0;

/// Draws the run of `spec` that `engine` has simulated so far as a space-time diagram, and returns it as a
/// standalone SVG document.
pub fn of_run(spec: &RunSpec, engine: &Engine, theme: Theme) -> String {
    let scene = spec.scene;
    let findings = spec.findings(engine, engine.ended().is_some_and(Ended::is_over));
    svg(scene.title, engine, &first_view(scene, engine), &broken(scene, &findings, engine), (WIDTH, theme))
}

/// Returns the initial view for a run of `scene`.
pub fn first_view(scene: &Scene, engine: &Engine) -> View {
    let names = engine.trace().names();
    let lane = |lane: &&str| names.iter().position(|name| name == lane).map(|place| NodeId(place as u16));
    View::first(scene, scene.lanes.iter().filter_map(lane).collect())
}

/// Renders the run up to its current position as a standalone SVG document.
///
/// The document is `width` pixels wide and uses the colours of `theme`. The output is deterministic.
pub fn svg(
    title: &str,
    engine: &Engine,
    view: &View,
    broken: &[Broken],
    (width, theme): (f64, Theme),
) -> String {
    svg::write(&drawing(title, engine, view, broken, width), theme)
}

/// Returns diagram highlights for the events that violate a claim.
pub fn broken(scene: &Scene, findings: &[Finding], engine: &Engine) -> Vec<Broken> {
    let all = breaches::broken(scene, findings, engine.trace());
    all.into_iter()
        .map(|(event, against, says)| Broken {
            event,
            against,
            // A failed assertion has its own message.
            says: engine
                .halt()
                .filter(|(at, _)| *at == event)
                .map_or_else(|| says.to_owned(), |(_, halt)| sandbox::strip_assert_boilerplate(&halt.label)),
            tone: Tone::Lost,
            fault: None,
        })
        .collect()
}

/// Like `svg`, but returns the shapes for use with another renderer.
pub fn drawing(title: &str, engine: &Engine, view: &View, broken: &[Broken], width: f64) -> Drawing {
    let lanes = if view.lanes.is_empty() { engine.trace().nodes() } else { view.lanes.len() };
    let across = height(lanes);
    // In the vertical layout, the time axis is as long as it would be horizontally.
    let (width, height) = if view.look.is_vertical { (across, width) } else { (width, across) };
    let seen = diagram::View {
        lanes: view.lanes.clone(),
        axis: view.axis,
        selection: view.selection,
        view_as: view.view_as,
        look: view.look.clone(),
        cut: view.cut.clone(),
        overlays: view.overlays.clone(),
        second: view.second,
        gap_most: MAX_GAP,
        ..diagram::View::new(width, height)
    };
    let mut staging = diagram::Staging::of(engine, engine.now());
    staging.stretch = diagram::stretched(&[engine.trace()], &seen, Window::new(0.0, engine.now().0 as f64));
    staging.spotlight = spotlight::of_counterexample(engine, &seen, broken);
    with_run(engine, &view.clock, seen.drawn_axis(), |source| {
        let mut stage = diagram::stage(&Source { broken, ..*source }, &seen, &staging);
        stage.picture.title = format!("{title}: {}", stage.picture.title.to_lowercase());
        stage.draw()
    })
}

/// Renders the current step's picture and backdrop as SVG, at `size` pixels and in the surrounding page's
/// colours.
pub fn of_lesson(model: &Model, size: (f64, f64), is_vertical: bool) -> String {
    if let Some(figure) = model.guide().figure() {
        return log_figure::of_step(figure, size, is_vertical, model.guide().phase == Phase::Answered);
    }
    if let Some(drawing) = PictureCache::still().instrument_with_strip(model, size) {
        return svg::write(&drawing, Theme::Page);
    }
    let stage = lesson_stage(model, size, is_vertical);
    let mut drawing = stage.draw();
    drawing.layers.splice(..0, stage.backdrop().into_iter().flat_map(|backdrop| backdrop.layers));
    svg::write(&drawing, Theme::Page)
}

/// Lays out the picture of a lesson step that runs a scene.
pub(crate) fn lesson_stage(model: &Model, size: (f64, f64), is_vertical: bool) -> diagram::Stage {
    PictureCache::still().stage(model, &model.lesson_view(size, is_vertical), 0.0)
}

/// Renders the run up to its current position as text, with one line per event and one column per lane.
pub fn text(engine: &Engine, view: &View) -> String {
    described_text(engine, view, &|event| diagram::words::what_happened(engine.trace(), event))
}

/// Like [`text`], but `describe` says what each event's node does.
#[doc(hidden)]
pub fn described_text(engine: &Engine, view: &View, describe: &dyn Fn(EventId) -> String) -> String {
    let seen = diagram::View::new(WIDTH, WIDTH);
    let columns = TextView { lanes: view.lanes.clone(), view_as: view.view_as, ..TextView::default() };
    with_run(engine, &view.clock, seen.drawn_axis(), |source| {
        text::write_described(source, &columns, describe)
    })
}

/// Returns the height in pixels of a figure with `lanes` lanes.
pub(crate) fn height(lanes: usize) -> f64 {
    MARGINS + gap(lanes) * lanes as f64
}

/// Returns the lane spacing in pixels. It leaves space for labels when there are few lanes, and shrinks so
/// that many fit on a screen.
pub(super) fn gap(lanes: usize) -> f64 {
    match lanes {
        0..=6 => 124.0,
        7..=16 => 44.0,
        _ => 24.0,
    }
}
