//! Builds the picture of a model. The page, printed sheets, the linter and the tests all use
//! [`PictureCache::stage`].
//!
//! Also builds the [`Source`] for drawing a run or trace that has no model.

pub mod aids;
mod badges;
mod drawing;
pub(crate) mod export;
pub mod figure;
mod instrument;
mod interactive;
pub mod judged;
mod kind;
pub(crate) mod loaded;
pub mod log_figure;
mod own_vectors;
mod pins;
mod protocol;
pub(crate) mod question;
mod scrolling;
pub(crate) mod spotlight;
mod stacked;
pub(crate) mod staging;
pub(crate) mod submission;
mod twins;
mod view;
pub(crate) mod world;

use std::sync::Arc;

use lightcone_analysis::Causality;
use lightcone_analysis::dots::Dots;
use lightcone_diagram as diagram;
use lightcone_diagram::{
    Broken, Compared, Half, Index, LabelMemory, Source, Spotlight, Stack, Stage, Stamps, View, World,
};
use lightcone_engine::base::{EventId, MessageId, NodeId, TrueTime};
use lightcone_engine::clocks;
use lightcone_engine::sim::{Engine, InFlight, Setup, Trace};

pub use self::interactive::{EventSpot, Interactive};
pub use self::kind::PictureKind;
pub use self::scrolling::{MAX_HEIGHT, scrolls};
pub use self::stacked::StackedPictures;
use crate::logic::lab::camera;
use crate::logic::lab::rules::panel;
use crate::logic::lesson::pacing;
use crate::logic::queries::subject::Subject;
pub(crate) use crate::logic::sandbox::program::hides_line_numbers;
pub use crate::logic::screens::play::shop_world;
use crate::presentation::screen;
use crate::state::session::Revision;
use crate::state::titles;
use crate::{Axis, Model, StagingCache};

/// The cache key of a ghost (the previous run, drawn faintly): the current run's revision, and the ghost's
/// event count and end time.
type GhostKey = (Revision, usize, TrueTime);

/// Builds pictures of a model, caching indices and layout between frames.
#[derive(Default)]
pub struct PictureCache {
    index: Index,
    /// The setup of the run for which `index` was built.
    setup: Option<Arc<Setup>>,
    ghost: Option<(GhostKey, Index)>,
    staging: StagingCache,
    /// The whole run of the open protocol, if any.
    preview: Option<protocol::Preview>,
    glide: protocol::Glide,
    /// The axis of a pinned run and the current run, while one of them is being laid out.
    shared_axis: Option<protocol::SharedAxis>,
    /// The mark on the first difference from the other of those runs.
    difference: Option<Broken>,
    /// The time scale of a drawing that [`scrolls`].
    pub(crate) rows: Option<diagram::Rows>,
    /// Whether `rows` stays as it is when the run changes.
    is_scale_held: bool,
    pub(crate) fuses: aids::FuseCache,
    rest: aids::RestCache,
    text_table: Option<twins::TwinRun>,
    /// Whether the pictures are non-interactive. Messages then have no badges, and the user cannot switch
    /// between comparison runs.
    is_still: bool,
    timers: spotlight::TimerCache,
    /// The highlighted messages and events of the most recent picture.
    spotlight: Option<Spotlight>,
    /// A copy of the current run, simulated to its end. It lets the timeline of client calls be laid out for
    /// the whole run while an earlier position is displayed.
    ended: Option<(Revision, Engine)>,
    /// The message and the event under the pointer, or `None` if the pictures have no pointer.
    pointed: Option<(Option<MessageId>, Option<EventId>)>,
    /// The previous label positions in the main diagram and in the two comparison runs.
    labels: [LabelMemory; 3],
    pins: pins::Pins,
}

impl PictureCache {
    /// Creates a cache for non-interactive pictures.
    pub(crate) fn still() -> Self {
        Self { is_still: true, ..Self::default() }
    }

    /// Lays out the picture of `model`. `cones_closed` animates the causal cones, from 1 (closed) to 0 (fully
    /// open).
    pub fn stage(&mut self, model: &Model, view: &View, cones_closed: f64) -> Stage {
        self.follow(model, view);
        let view = self.framed(model, view);
        let view = &View { cones_closed, ..self.with_options(model, view) };
        let mut staging = self.staging.staging(model, view);
        if let Some(aids) = aids::of(model).filter(|aids| aids.are_on_lanes()) {
            staging.aids = self.fuses.lane_aids(model, &model.spec(), model.engine(), model.shown_now());
            staging.flames.retain(|_| aids.marks.is_empty());
        }
        if view.has_fault_signs {
            staging.add_costs(view);
        }
        if view.is_export {
            camera::simplify_always(model, &mut staging);
        }
        if view.is_strip {
            staging.cards.clear();
        }
        // An exported picture has no panel beside it, and so keeps its cards.
        staging.hides_cards = view.stack != Stack::Alone || !self.is_still && panel::is_shown(model);
        staging.spotlight = spotlight::of(model, view, &model.broken(), &mut self.timers);
        let shot = match (&mut self.preview, loaded::PREVIEWER.get()) {
            (Some(preview), Ok(code)) => (code.stage)(preview, model, view, self.rows.as_ref(), &mut staging),
            _ => None,
        };
        staging.extends_axis = shot.is_some() && view.stack == Stack::Alone;
        let view = &self.glided(model, view, shot.as_ref(), &mut staging);
        self.name_difference(model, &mut staging);
        let noted = own_vectors::differ(model, view).then(|| own_vectors::above(view));
        let laid = noted.as_ref().unwrap_or(view);
        if !self.is_still {
            staging.badges = badges::signs(model);
        }
        let mut memory = std::mem::take(&mut self.labels[0]);
        let is_between_taps = pacing::awaits_further_tap(model) && pacing::added_acts(model) > 0;
        memory.hold(is_between_taps && pacing::keeps_labels(model));
        let dots = staging.dots.as_deref();
        let mut stage = self.with_source(model, dots.map(|dots| (dots, &laid.lanes[..])), |source| {
            memory.stage(source, laid, &staging, model.is_moving() || self.is_gliding())
        });
        self.labels[0] = memory;
        if noted.is_some() {
            own_vectors::write(&mut stage.picture, view);
        }
        let (message, event) = self.pointed.unwrap_or_default();
        stage.point_at(message, event);
        self.spotlight = staging.spotlight;
        stage
    }

    /// Returns `view` with the display options that suit the model's run and the user's pointer.
    fn with_options(&self, model: &Model, mut view: View) -> View {
        staging::set_options(model, &mut view);
        // In a short, wide view the picture is scaled down instead of docking the cards.
        view.docks_cards =
            view.is_brief && view.width < 1.4 * view.height && model.guide().is_time_rightwards();
        view.has_wires =
            Subject::of(model).can_run() && model.guide().is_shown && model.guide().camera.has_cut;
        view.is_strip = model.instrument().is_some();
        if self.preview.is_some() {
            protocol::set_options(model, &mut view);
            view.has_rows = self.rows.is_some();
        }
        view.has_fault_signs = model.names_faults() || view.is_compact;
        camera::mark_faults(model, &mut view);
        // During playback, the next frame can prepare the hints once they are needed.
        let is_idle = |pointed| model.is_moving() && pointed == (None, None);
        view.has_hints = view.focus.is_some() || self.pointed.is_some_and(|pointed| !is_idle(pointed));
        view
    }

    /// Returns `view` with the window and lanes that suit the open protocol's run, if there is one.
    fn framed(&mut self, model: &Model, view: &View) -> View {
        self.update_preview(model);
        let view = match (&mut self.preview, loaded::PREVIEWER.get()) {
            (Some(preview), Ok(code)) => {
                preview.shared_axis.clone_from(&self.shared_axis);
                (code.framed)(preview, model, view)
            }
            _ => view.clone(),
        };
        self.update_rows(model, &view);
        view
    }

    fn update_preview(&mut self, model: &Model) {
        self.preview = loaded::PREVIEWER.get().ok().and_then(|code| (code.of)(model, self.preview.take()));
    }

    /// Returns `view` with the range that is shown on the way to `target`, and gives `staging` its scale.
    fn glided(
        &mut self,
        model: &Model,
        view: &View,
        target: Option<&protocol::Shot>,
        staging: &mut diagram::Staging<'_>,
    ) -> View {
        if target.is_none() || model.lesson.reduces_motion() {
            self.glide.stop();
        }
        let Some(target) = target else { return view.clone() };
        let shot = self.glide.follow((model.revision(), view.width), target);
        staging.stretch = shot.scale;
        View { window: Some(shot.window), ..view.clone() }
    }

    /// Sets the real time in milliseconds. From then on, changes to a protocol's visible range are animated, unless
    /// motion is reduced.
    pub fn set_clock(&mut self, millis: f64) {
        self.glide.clock = Some(millis);
    }

    /// Returns whether the most recent picture is part of an animation, so that another must follow.
    pub fn is_gliding(&self) -> bool {
        self.glide.is_running()
    }

    /// Returns the highlighted messages and events of the most recent picture, if any.
    pub fn spotlight(&self) -> Option<&Spotlight> {
        self.spotlight.as_ref()
    }

    /// Sets the message and event under the pointer, which later pictures label even if they are not
    /// highlighted. [`Stage::point_at`] then moves the pointer in a finished picture.
    pub fn point_at(&mut self, message: Option<MessageId>, event: Option<EventId>) {
        self.pointed = Some((message, event));
    }

    /// Returns how often the labels of the most recent picture were compared with obstacles.
    pub fn label_comparisons(&self) -> usize {
        self.labels[0].comparisons()
    }

    /// Lays out the model's run, titled `name`, followed by the runs that it is compared with. `others` has
    /// the index and view of each compared run.
    pub fn compared(
        &mut self,
        model: &Model,
        name: &str,
        view: &View,
        others: &[(&Index, View)],
    ) -> Vec<Half> {
        self.follow(model, view);
        let (clock, worlds) = (&model.view.clock, &screen::side_by_side(model));
        let runs = &model.others()[..others.len().min(model.others().len())];
        let flights: Vec<_> = runs.iter().map(|run| run.engine().in_flight()).collect();
        let stamps: Vec<_> = runs.iter().map(|run| move |event: EventId| run.stamp(clock, event)).collect();
        let differs: Vec<_> =
            (0..runs.len()).map(|index| move |event: EventId| worlds.there(index, event)).collect();
        let source = |index: usize| Source {
            stamps: Some(Stamps { title: clock_title(clock), of: &stamps[index] }),
            ..of_engine(runs[index].engine(), others[index].0, runs[index].causality(), &flights[index])
        };
        let sources: Vec<Source<'_>> = (0..runs.len()).map(source).collect();
        self.with_source(model, None, |here| {
            let own = World {
                run: Compared { name, source: here, view },
                differs: &|event| worlds.here(event),
                apart: worlds.apart_here(),
            };
            let other = |index: usize| World {
                run: Compared { name: runs[index].name(), source: &sources[index], view: &others[index].1 },
                differs: &differs[index],
                apart: worlds.apart_there(index),
            };
            diagram::worlds(&std::iter::once(own).chain((0..runs.len()).map(other)).collect::<Vec<_>>())
        })
    }

    /// Returns the event index of the run most recently passed to `follow`.
    pub fn index(&self) -> &Index {
        &self.index
    }

    /// Updates the event indices of the current run and its ghost (the previous run) for the view's axis.
    pub fn follow(&mut self, model: &Model, view: &View) {
        let setup = model.engine().setup();
        if !self.setup.as_ref().is_some_and(|known| Arc::ptr_eq(known, setup)) {
            (self.setup, self.index) = (Some(Arc::clone(setup)), Index::new());
        }
        self.index.follow(model.trace(), view.drawn_axis());
        // Lessons draw only what actually happened, and a pinned run takes the place of the healthy one.
        let has_ghost =
            !model.guide().is_shown && (view.stack == Stack::Alone || model.features().follows_drawing);
        self.ghost = model.ghost().filter(|_| has_ghost).map(|(trace, _)| {
            let key = (model.revision(), trace.len(), trace.now());
            let cached = self.ghost.take().filter(|(known, _)| *known == key);
            let mut index = cached.map_or_else(Index::new, |(_, index)| index);
            index.follow(trace, view.drawn_axis());
            (key, index)
        });
    }

    /// Calls `draw` with the model's run. `dots` holds the dots that timestamps count, and the order of the lanes.
    fn with_source<T>(
        &self,
        model: &Model,
        dots: Option<(&Dots, &[NodeId])>,
        draw: impl FnOnce(&Source<'_>) -> T,
    ) -> T {
        let (flights, mut broken) = (model.engine().in_flight(), model.broken());
        broken.extend(self.difference.clone());
        let (dots, lanes) = dots.unzip();
        let stamp = |event| screen::stamp_among(model, dots, lanes.unwrap_or_default(), event);
        let ghost = self.ghost.as_ref().zip(model.ghost());
        let ghost = ghost.map(|((_, index), (trace, causality))| Source::new(trace, index, causality));
        draw(&Source {
            broken: &broken,
            ghost: ghost.as_ref(),
            stamps: Some(Stamps { title: clock_title(&model.view.clock), of: &stamp }),
            ..of_engine(model.engine(), &self.index, model.causality(), &flights)
        })
    }
}

/// Calls `draw` with a diagram source for a trace that has no engine, such as an imported log.
pub(crate) fn with_trace<T>(trace: &Trace, axis: Axis, draw: impl FnOnce(&Source<'_>) -> T) -> T {
    let mut index = Index::new();
    index.follow(trace, axis);
    draw(&Source::new(trace, &index, &Causality::of(trace)))
}

/// Builds the diagram input directly from `engine`, without an application `Model`, and passes it to `draw`.
/// `clock` is the ID of the clock whose timestamps are shown.
pub(crate) fn with_run<T>(
    engine: &Engine,
    clock: &str,
    axis: Axis,
    draw: impl FnOnce(&Source<'_>) -> T,
) -> T {
    let (trace, flights, clock) = (engine.trace(), engine.in_flight(), clocks::find(clock));
    let stamps = lightcone_analysis::Stamps::of(trace);
    with_trace(trace, axis, |bare| {
        let stamp = |event: EventId| {
            let at = stamps.at(trace, bare.causality, event);
            clock.map_or_else(String::new, |clock| (clock.label)(&at.as_clocks()))
        };
        draw(&Source {
            stamps: clock.map(|clock| Stamps { title: titles::clock(clock), of: &stamp }),
            ..of_engine(engine, bare.index, bare.causality, &flights)
        })
    })
}

fn of_engine<'a>(
    engine: &'a Engine,
    index: &'a Index,
    causality: &'a Causality,
    in_flight: &'a [InFlight],
) -> Source<'a> {
    Source {
        in_flight,
        faults: &engine.setup().faults,
        topology: Some(engine.topology()),
        ..Source::new(engine.trace(), index, causality)
    }
}

fn clock_title(id: &str) -> &'static str {
    clocks::find(id).map_or("", titles::clock)
}
