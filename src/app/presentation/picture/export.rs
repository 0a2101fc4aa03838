//! Draws the current view for a file. The picture's size follows from its content, and never from the window, the
//! zoom, the scroll position or the open panels.

use lightcone_diagram::export::{axis_length, finish, lane_gap, stack, with_key};
use lightcone_diagram::{self as diagram, Counts, Drawing, Index, Stage, View};
use lightcone_engine::sim::Trace;
use lightcone_words::say;

use super::{PictureCache, PictureKind, StackedPictures};
use crate::logic::lab::pin::{self, Summary};
use crate::logic::lab::{camera, drawing, protocol};
use crate::logic::screens::editor::direction::is_marked_downwards;
use crate::presentation::lab::debris::picture;
use crate::presentation::picture::figure;
use crate::{ComparedRun, Model};

/// The width and height of an exported network map or instrument, in pixels.
pub const SLIDE: (f64, f64) = (figure::WIDTH, 600.0);
/// The factors by which the time axis is lengthened until every label fits.
const GROWTH: [f64; 5] = [1.5, 2.0, 3.0, 5.0, 8.0];
/// The maximum such factor for a simulation, or only to keep labels off other arrows.
const MODEST_GROWTH: f64 = 2.0;
/// The number of leader lines above which a simulation's picture grows.
const MAX_LEADERS: usize = 4;
/// The maximum number of visible events for which a picture grows. No size would suit many more.
const MAX_GROWING_EVENTS: usize = 600;
/// The maximum length to which a horizontal picture grows, in pixels.
const MAX_LENGTH: f64 = 16_000.0;
/// The width of a vertical diagram's time ruler, in pixels.
const RULER: f64 = 60.0;
/// The minimum distance between the lanes of a vertical diagram, in pixels.
const MIN_VERTICAL_GAP: f64 = 150.0;

/// Draws the view that `model` shows, below its title. `map` is the network map, if the page has drawn it with
/// options of its own.
pub fn picture(model: &Model, map: Option<Drawing>) -> Drawing {
    let drawing = match (picture::picture(model), PictureKind::of(model)) {
        (Some(diagram), _) => Some(diagram.lay_out(SLIDE).draw().drawing()),
        (None, PictureKind::World) => map.or_else(|| Some(model.world(&model.world_view(SLIDE)).draw())),
        (None, PictureKind::Instrument) => PictureCache::still().instrument_with_strip(model, SLIDE),
        (None, PictureKind::Chart | PictureKind::Lanes) => None,
    };
    finish(drawing.map_or_else(|| lanes(model), |it| with_key(it, model.trace())), title(model))
}

/// Returns the start of a saved file's name: the ID of the open protocol, or else of the scene.
pub fn file_stem(model: &Model) -> &'static str {
    match protocol::current(model) {
        Some(protocol) if drawing::current(model).is_none() => protocol.heading.id,
        _ => model.scene().id,
    }
}

fn title(model: &Model) -> &str {
    match drawing::current(model) {
        _ if !model.page.title.is_empty() && model.features().is_previewed => &model.page.title,
        Some(plan) => &plan.title,
        None => model.title(),
    }
}

fn lanes(model: &Model) -> Drawing {
    let mut cache = PictureCache::still();
    if model.is_guided() {
        // A lesson leaves labels out on purpose, so its picture does not grow.
        return cache.stage(model, &View { is_export: true, ..model.lesson_view(SLIDE, false) }, 0.0).draw();
    }
    let mut view = model.lab_view(SLIDE);
    camera::ignore_panels(model, &mut view);
    if let Some(plan) = drawing::current(model) {
        // A phone runs every drawing downwards.
        view.look.is_vertical &= plan.is_imported() || is_marked_downwards(&plan.source);
    }
    // The healthy run has every label, so a fault never narrows the picture.
    fit_lanes(&mut view, model.ghost().map_or(model.trace(), |(healthy, _)| healthy), figure::WIDTH);
    fit_lanes(&mut view, model.trace(), figure::WIDTH);
    if let Some(drawing) = stacked(&mut cache, model, &view) {
        return drawing;
    }
    if !model.others().is_empty() {
        return compared(&mut cache, model, &view);
    }
    if let Some(length) = cache.needed_length(model, &view) {
        *length_mut(&mut view) = length;
    }
    if model.features().follows_drawing {
        fit_written_labels(&mut view, model.trace());
    }
    grown(&view, model.features().follows_drawing || model.trace().is_of_log(), &mut |view| {
        cache.stage(model, view, 0.0)
    })
    .draw()
}

/// Draws the pinned run above the current run, with their names, verdicts and first difference. Returns `None` unless
/// a run is pinned.
fn stacked(cache: &mut PictureCache, model: &Model, view: &View) -> Option<Drawing> {
    let mut pictures = StackedPictures::default();
    let pinned = pictures.pinned(model)?;
    let Summary { headings, difference, .. } = pinned.summary(model);
    let mut view = view.clone();
    fit_lanes(&mut view, pinned.model.trace(), figure::WIDTH);
    for run in [&pinned.model, model] {
        view.width = view.width.max(PictureCache::still().needed_length(run, &view).unwrap_or_default());
        if model.features().follows_drawing {
            fit_written_labels(&mut view, run.trace());
        }
    }
    let [above, below] =
        [0, 1].map(|run| view.gap_most * headings[run].lanes.max(2) as f64 + figure::MARGINS);
    view.height = below;
    let [upper, lower] = pictures.stage(model, cache, &view, above)?.map(|it| it.into_half().draw());
    let [first, second] = headings
        .map(|it| if it.verdict.is_empty() { it.name } else { format!("{} — {}", it.name, it.verdict) });
    // The page then asks for a change, which the reader of a file cannot make.
    let difference = if pin::is_current(model) { "" } else { &difference };
    Some(stack([(first, upper), (second, lower)], difference))
}

/// Draws the current run beside those that it is compared with.
fn compared(cache: &mut PictureCache, model: &Model, view: &View) -> Drawing {
    let mut others = Vec::new();
    for (place, run) in model.others().iter().enumerate() {
        let Some(crate::View { lanes, look, selection, second, view_as, .. }) = model.other_view(place)
        else {
            break;
        };
        let view = View { lanes, look, selection, second, view_as, cut: None, ..view.clone() };
        let mut index = Index::new();
        index.follow(run.engine().trace(), view.drawn_axis());
        others.push((index, view));
    }
    let others = Vec::from_iter(others.iter().map(|(index, view)| (index, view.clone())));
    let halves = cache.compared(model, say!("comparing.this-run"), view, &others);
    let names = [say!("comparing.this-run")].into_iter().chain(model.others().iter().map(ComparedRun::name));
    let tiles = Vec::from_iter(names.zip(&halves));
    diagram::tiled(&tiles, diagram::columns(tiles.len(), view.look.is_vertical))
}

/// Makes `view` that of a file, with lanes far enough apart for the names and labels of `trace`, and a time axis of
/// `length` pixels. A view that is already that of a file only grows.
pub(super) fn fit_lanes(view: &mut View, trace: &Trace, length: f64) {
    let lanes = if view.lanes.is_empty() { trace.nodes() } else { view.lanes.len() };
    let is_vertical = view.look.is_vertical;
    let usual = if is_vertical { MIN_VERTICAL_GAP } else { figure::gap(lanes) };
    // Measuring every label of a large log would be slow, and most of them are not drawn.
    let needed = if trace.len() <= 10 * MAX_GROWING_EVENTS { lane_gap(trace, is_vertical) } else { 0.0 };
    let gap = usual.max(needed).max(if view.is_export { view.gap_most } else { 0.0 });
    let across = gap * lanes.max(2) as f64 + if is_vertical { RULER } else { figure::MARGINS };
    (view.width, view.height) = if is_vertical { (across, length) } else { (length, across) };
    (view.gap_most, view.is_export) = (gap, true);
}

/// Lengthens the time axis of a horizontal `view` for the labels that the user wrote in `trace`.
pub(super) fn fit_written_labels(view: &mut View, trace: &Trace) {
    view.has_written_labels = true;
    if !view.look.is_vertical {
        view.width = view.width.max(axis_length(trace).min(MAX_LENGTH));
    }
}

fn length_mut(view: &mut View) -> &mut f64 {
    if view.look.is_vertical { &mut view.height } else { &mut view.width }
}

/// Returns the number of labels, timestamps and events that a picture omits.
pub(super) fn omissions(counts: &Counts) -> usize {
    counts.unsaid + counts.unstamped + counts.in_blocks
}

/// Returns the number of leader lines beyond the few that do not clutter a picture.
fn crowding(stage: &Stage) -> usize {
    stage.picture.leaders.len().saturating_sub(MAX_LEADERS)
}

/// Lays out `view` with ever longer time axes, and returns the shortest picture with the fewest omissions.
///
/// If the labels are the user's own, as `is_written` says, the picture also grows a little to keep them off other
/// arrows. Otherwise it should stay legible on a slide, and grows less.
pub(super) fn grown(view: &View, is_written: bool, lay_out: &mut dyn FnMut(&View) -> Stage) -> Stage {
    let mut best = lay_out(view);
    for factor in GROWTH.into_iter().filter(|factor| is_written || *factor <= MODEST_GROWTH) {
        let flaws = |stage: &Stage| match &stage.picture.counts {
            counts if !is_written => {
                (counts.unsaid - counts.unsaid_states + counts.unstamped, crowding(stage))
            }
            counts => (omissions(counts), if factor <= MODEST_GROWTH { counts.misplaced } else { 0 }),
        };
        let mut longer = view.clone();
        *length_mut(&mut longer) = (factor * *length_mut(&mut longer)).ceil();
        if flaws(&best) == (0, 0)
            || best.picture.counts.events > MAX_GROWING_EVENTS
            || longer.width > MAX_LENGTH
        {
            break;
        }
        let stage = lay_out(&longer);
        if flaws(&stage) < flaws(&best) {
            best = stage;
        }
    }
    best
}
