//! Computes a lesson step's visual aids from the displayed run or its comparison run (twin): timeout
//! indicators (fuses), event marks and outcome summaries.

use std::sync::Arc;

use lightcone_course::lesson::aids::{self, Reading};
use lightcone_course::lesson::{Pick, Until};
use lightcone_course::scenes::{Evidence, RunSpec};
use lightcone_diagram::aids::outcome::{self, Readout};
use lightcone_diagram::aids::{Fuse, FuseSet, LaneAids, Marked, Ribbon};
use lightcone_diagram::{Drawing, instruments};
use lightcone_engine::base::{MessageId, TrueTime};
use lightcone_engine::sim::{Engine, EventKind, MessageState, Setup, Tape, Trace};

use crate::logic::lesson::beats;
pub(crate) use crate::logic::lesson::frame::aids::of;
pub use crate::logic::lesson::frame::aids::{fixes_scale, twins};
use crate::state::session::Revision;
use crate::{Model, ViewAs};

/// The height in pixels of the banner that summarises a run's results above a printed diagram.
pub(crate) const BAND: f64 = 84.0;

/// Returns `picture` placed below a banner with the results that the lesson step measures, if there are any.
/// `height` is the banner's, in pixels.
pub(crate) fn below_outcomes(model: &Model, picture: Drawing, height: f64) -> Drawing {
    let Some(outcomes) = RestCache::default().band(model) else { return picture };
    let mut band = outcome::band(&outcomes, (picture.width, height));
    band.title.clone_from(&picture.title);
    band.description += &format!(". {}", picture.description);
    instruments::stacked(band, picture)
}

/// Caches the simulation turn at which the current lesson step stops its run. Until that turn, a measured
/// count may still grow, so a low value is not yet shown as a failure.
#[derive(Default)]
pub struct RestCache {
    /// The cache entry, as `(revision, stop conditions, first simulation turn that meets a condition)`.
    known: Option<(Revision, Vec<Until>, u64)>,
}

impl RestCache {
    /// Returns the run's results for the banner (band) above the diagram. Returns `None` if the lesson step
    /// measures none, or shows them next to its side-by-side runs instead.
    pub fn band(&mut self, model: &Model) -> Option<Vec<Readout>> {
        of(model).filter(|aids| !aids.outcomes.is_empty() && twins(model).is_none())?;
        let run = model.spec();
        Some(outcomes(
            model,
            &Evidence::new(model.engine(), &run, model.session.is_over()),
            self.is_at_rest(model),
        ))
    }

    pub(crate) fn is_at_rest(&mut self, model: &Model) -> bool {
        let shown = model.pictured_run().filter(|_| !model.is_advancing() && !model.has_open_question());
        // The run has not reached its end if the next beat continues it.
        let next = beats::view(model).and_then(|beat| model.guide().beats().get(beat.index + 1));
        let Some(shown) = shown.filter(|_| next.is_none_or(|next| !next.is_continued)) else {
            return false;
        };
        if model.session.is_over() {
            return true;
        }
        // A beat that asserts nothing shows only an intermediate state.
        if model.guide().is_in_beats() && shown.shows.is_empty() {
            return false;
        }
        let asked = shown.asked_at.iter().filter(|_| model.guide().task().is_goal() || model.is_by_hand());
        let window = shown.picture.window.map(|(_, end)| Until::Time(end));
        let stops: Vec<Until> = asked.chain([&shown.until]).cloned().chain(window).collect();
        self.known.take_if(|(revision, known, _)| *known != stops || *revision != model.revision());
        let find = || {
            let run = model.spec();
            let turn = stops.iter().filter_map(|stop| Some(stop.reach(&run)?.engine.turns())).min();
            (model.revision(), stops, turn.unwrap_or(u64::MAX))
        };
        self.known.get_or_insert_with(find).2 <= model.position().turn
    }
}

/// Measures the results of `run` that the current lesson step displays. If the user is viewing the run as one
/// node, values that this node cannot know become `?`.
pub(crate) fn outcomes(model: &Model, run: &Evidence<'_>, is_final: bool) -> Vec<Readout> {
    let now = model.shown_now().max(run.trace().now());
    let readings = of(model).map(|aids| aids.readings(run, now, is_final)).unwrap_or_default();
    let shown =
        readings.into_iter().map(|(spec, Reading { value, words, note, is_good, icons })| {
            match model.view.view_as {
                ViewAs::Node(node, _) if !spec.is_known_to(node) => {
                    Readout { value: "?".to_owned(), words: spec.plural(run, now), ..Readout::default() }
                }
                _ => Readout { value, words, note, is_good, icons },
            }
        });
    shown.collect()
}

/// The cache key for a run's timeout indicators (fuses):
/// `(setup, recorded actions, indicator definitions, end time)`.
type FuseKey = (Arc<Setup>, Tape, Vec<aids::FuseSpec>, TrueTime);

/// Caches two kinds of diagram annotation for a run: indicators of running timeouts (fuses), and the
/// intervals in which messages are being transmitted (ribbons).
#[derive(Default)]
pub(crate) struct FuseCache {
    known: Option<(FuseKey, Vec<Vec<aids::Fuse>>)>,
    /// The intervals in which messages are being transmitted, drawn as ribbons. `None` until first needed,
    /// and reset whenever `known` is.
    ribbons: Option<Vec<Ribbon>>,
}

impl FuseCache {
    /// Returns the annotations, such as timeout indicators and event marks, to draw on the node timelines of
    /// `run` at time `now`.
    pub(crate) fn lane_aids(
        &mut self,
        model: &Model,
        run: &RunSpec,
        engine: &Engine,
        now: TrueTime,
    ) -> LaneAids {
        let Some(aids) = of(model) else { return LaneAids::default() };
        let end = model.frame().map_or(engine.setup().horizon, |(_, end)| end);
        self.known.take_if(|((setup, tape, specs, known), _)| {
            !Arc::ptr_eq(setup, engine.setup()) || *tape != run.tape || *specs != aids.fuses || *known < end
        });
        self.ribbons.take_if(|_| self.known.is_none());
        // The engine records a transmission only in a later turn, so simulate ahead.
        let ahead = || {
            let mut ahead = run.start();
            while ahead.now() <= end && ahead.step().is_ok() {}
            Ribbon::all(ahead.trace())
        };
        let ribbons =
            if aids.has_ribbons { self.ribbons.get_or_insert_with(ahead).clone() } else { Vec::new() };
        let (_, found) = self.known.get_or_insert_with(|| {
            let key = (Arc::clone(engine.setup()), run.tape.clone(), aids.fuses.clone(), end);
            (key, aids.fuses.iter().map(|spec| spec.find(run, end)).collect())
        });
        let so_far = |&aids::Fuse { node, from, due, cancelled_at }: &aids::Fuse| {
            (from <= now).then_some(Fuse {
                node,
                from,
                due,
                cancelled_at: cancelled_at.filter(|at| *at <= now),
            })
        };
        let movable =
            |name: &String| Some((name.clone(), model.dial_state(name).filter(|dial| dial.is_movable)?));
        let fuses = aids.fuses.iter().zip(found).map(|(spec, fuses)| FuseSet {
            fuses: fuses.iter().filter_map(so_far).collect(),
            dial: spec.dial.as_ref().and_then(movable),
        });
        let marks =
            aids.marks.iter().flat_map(|(icon, pick)| marked(engine.trace(), pick).map(|at| (*icon, at)));
        LaneAids {
            fuses: fuses.collect(),
            marks: marks.collect(),
            ribbons,
            deadline: aids.deadline,
            parks_cards: true,
        }
    }
}

/// Returns the events that match the filter `pick`. A filter for receive events also yields the matching
/// messages that were lost on the way.
fn marked<'a>(trace: &'a Trace, pick: &'a Pick) -> impl Iterator<Item = Marked> + 'a {
    let send = Pick { kind: None, node: None, ..pick.clone() };
    let is_lost = move |&message: &MessageId| {
        pick.kind == Some(EventKind::Receive)
            && trace.state(message) == MessageState::Lost
            && pick.node.is_none_or(|node| trace.receiver(message) == node)
            && trace.sent(message).is_some_and(|sent| send.is_like(trace, sent))
    };
    let events = trace.events().filter(|event| pick.is_like(trace, *event)).map(Marked::Event);
    events.chain(trace.message_ids().filter(is_lost).map(Marked::Lost))
}
