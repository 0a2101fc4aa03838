//! The way from a model to its picture: [`PictureCache::stage`]. The page, printed sheets, the linter and the tests call it.
//!
//! A picture of a bare run or trace gets its [`Source`] here too.

mod badges;
pub(crate) mod cast;
pub mod figure;
mod instrument;
pub mod judged;
mod kind;
pub mod log_figure;
mod own_vectors;
pub(crate) mod question;
pub mod shop_world;
pub(crate) mod spotlight;
pub(crate) mod staging;
mod twins;
mod view;
pub(crate) mod world;

use std::sync::Arc;

use lightcone_analysis::Causality;
use lightcone_course::scenes::RunSpec;
use lightcone_diagram as diagram;
use lightcone_diagram::{Compared, Half, Index, LabelMemory, Source, Spotlight, Stage, Stamps, View, World};
use lightcone_engine::base::{EventId, MessageId, TrueTime};
use lightcone_engine::clocks;
use lightcone_engine::sim::{Engine, InFlight, Setup, Trace};

#[doc(hidden)]
pub use self::kind::PictureKind;
pub(crate) use self::view::hides_line_numbers;
use crate::{Axis, Model, StagingCache, aids, screen, titles};

/// Identifies a ghost: the run that replaced it, its length, and its last instant.
type GhostKey = (usize, usize, TrueTime);

/// The indices and the staging that are cached from one picture of a model to the next.
#[derive(Default)]
pub struct PictureCache {
    index: Index,
    /// The run that the index belongs to.
    setup: Option<Arc<Setup>>,
    ghost: Option<(GhostKey, Index)>,
    staging: StagingCache,
    fuses: aids::FuseCache,
    rest: aids::RestCache,
    twin: Option<twins::TwinRun>,
    /// Whether nobody can tap the pictures, so that twins cannot take turns and messages wear no badges.
    is_still: bool,
    timers: spotlight::TimerCache,
    /// That of the last picture.
    spotlight: Option<Spotlight>,
    /// A workload's run at its end, while the model stands before that.
    ended: Option<(RunSpec, Engine)>,
    pointed: (Option<MessageId>, Option<EventId>),
    /// Where the labels of the lanes stood, and those of the two twins.
    labels: [LabelMemory; 3],
}

impl PictureCache {
    /// A cache for pictures that nobody can tap.
    pub(crate) fn still() -> Self {
        Self { is_still: true, ..Self::default() }
    }

    /// The picture of a model. `cones_closed` is the share by which opening cones are still closed.
    pub fn stage(&mut self, model: &Model, view: &View, cones_closed: f64) -> Stage {
        self.follow(model, view);
        let mut staging = self.staging.staging(model, view);
        staging.cones_closed = cones_closed;
        // A low frame shrinks its picture instead.
        staging.docks_cards =
            view.is_brief && view.width < 1.4 * view.height && model.guide().is_time_rightwards();
        if let Some(aids) = aids::of(model).filter(|aids| aids.are_on_lanes()) {
            staging.aids = self.fuses.lane_aids(model, &model.spec(), model.engine(), model.shown_now());
            staging.flames.retain(|_| aids.marks.is_empty());
        }
        if model.names_faults() {
            staging.show_fault_signs();
        }
        staging.is_strip = model.instrument().is_some();
        if staging.is_strip {
            staging.cards.clear();
        }
        staging.spotlight = spotlight::of(model, view, &model.broken(), &mut self.timers);
        (staging.pointed_message, staging.pointed_event) = self.pointed;
        let noted = own_vectors::differ(model, view).then(|| own_vectors::above(view));
        let laid = noted.as_ref().unwrap_or(view);
        if !self.is_still {
            staging.badges = badges::signs(model);
        }
        let mut memory = std::mem::take(&mut self.labels[0]);
        let mut stage =
            self.with_source(model, |source| memory.stage(source, laid, &staging, model.is_moving()));
        self.labels[0] = memory;
        if noted.is_some() {
            own_vectors::write(&mut stage.picture, view);
        }
        self.spotlight = staging.spotlight;
        stage
    }

    /// The spotlight of the last picture, if it had one.
    #[doc(hidden)]
    pub fn spotlight(&self) -> Option<&Spotlight> {
        self.spotlight.as_ref()
    }

    /// Sets the message and the event that the next pictures label although they are outside the spotlight.
    #[doc(hidden)]
    pub fn point_at(&mut self, message: Option<MessageId>, event: Option<EventId>) {
        self.pointed = (message, event);
    }

    /// The pictures of the model's run and of those that it is compared with, its own first. `name` is what its own is
    /// called, and `others` has the index and the view of each compared run.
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
            (0..runs.len()).map(|place| move |event: EventId| worlds.there(place, event)).collect();
        let source = |place: usize| Source {
            stamps: Some(Stamps { title: clock_title(clock), of: &stamps[place] }),
            ..of_engine(runs[place].engine(), others[place].0, runs[place].causality(), &flights[place])
        };
        let sources: Vec<Source<'_>> = (0..runs.len()).map(source).collect();
        self.with_source(model, |here| {
            let own = World {
                run: Compared { name, source: here, view },
                differs: &|event| worlds.here(event),
                apart: worlds.apart_here(),
            };
            let other = |place: usize| World {
                run: Compared { name: runs[place].name(), source: &sources[place], view: &others[place].1 },
                differs: &differs[place],
                apart: worlds.apart_there(place),
            };
            diagram::worlds(&std::iter::once(own).chain((0..runs.len()).map(other)).collect::<Vec<_>>())
        })
    }

    /// The index of the run that was followed last.
    pub fn index(&self) -> &Index {
        &self.index
    }

    /// Brings the indices of the model's run and of its ghost up to date, along the view's axis.
    pub fn follow(&mut self, model: &Model, view: &View) {
        let setup = model.engine().setup();
        if !self.setup.as_ref().is_some_and(|known| Arc::ptr_eq(known, setup)) {
            (self.setup, self.index) = (Some(Arc::clone(setup)), Index::new());
        }
        self.index.follow(model.trace(), view.drawn_axis());
        // In a lesson all that is drawn has happened.
        self.ghost = model.ghost().filter(|_| !model.guide().is_shown).map(|(trace, _)| {
            let key = (Arc::as_ptr(setup).addr(), trace.len(), trace.now());
            let cached = self.ghost.take().filter(|(known, _)| *known == key);
            let mut index = cached.map_or_else(Index::new, |(_, index)| index);
            index.follow(trace, view.drawn_axis());
            (key, index)
        });
    }

    fn with_source<T>(&self, model: &Model, draw: impl FnOnce(&Source<'_>) -> T) -> T {
        let (flights, broken) = (model.engine().in_flight(), model.broken());
        let stamp = |event| screen::stamp(model, event);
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

/// Calls `draw` with the source of a trace that has no engine, such as a log.
pub(crate) fn with_trace<T>(trace: &Trace, axis: Axis, draw: impl FnOnce(&Source<'_>) -> T) -> T {
    let mut index = Index::new();
    index.follow(trace, axis);
    draw(&Source::new(trace, &index, &Causality::of(trace)))
}

/// Calls `draw` with the source of a run that has no model, with the stamps of the clock of this id.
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
