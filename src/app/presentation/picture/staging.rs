//! Computes what a model's picture shows in addition to the trace: node cards, flame icons, highlighted rows
//! and the stretched time scale.

use lightcone_course::lesson::Until;
use lightcone_course::scenes::RunSpec;
use lightcone_diagram::words::without_margin;
use lightcone_diagram::{CardView, Folds, Staging, View, Window, stretched};
use lightcone_engine::base::{EventId, NodeId, Seed, TrueTime};
use lightcone_engine::sim::{Engine, Settings, Tape, Trace, Widget};
use lightcone_words::say;

use crate::logic::lab::{camera, continued, protocol};
use crate::logic::lesson;
use crate::logic::lesson::frame::camera::MAX_PREVIEWED;
use crate::logic::queries::cast;
use crate::logic::queries::subject::Subject;
use crate::presentation::picture::aids;
use crate::presentation::screen::debugger;
use crate::state::session::Revision;
use crate::{Axis, Model, Panel, Phase};

/// Maximum number of attempts to fit a non-linear (stretched) time axis to the start of a long run. Each
/// attempt uses half as many events as the previous one.
const MAX_HALVINGS: usize = 5;
/// How long a changed value in a node's state panel stays highlighted, as a fraction of the visible time
/// window.
const FADE: f64 = 0.12;

impl Model {
    /// Returns the node cards of the current run, with the rows that the lesson step selects.
    pub fn staging(&self) -> Staging<'_> {
        match Subject::of(self).engine() {
            Some(engine) => picking(self, engine, self.shown_now()),
            None => Staging::of_log(self.trace()),
        }
    }

    /// Returns the role that the open protocol gives the node with the ID `node`, if any.
    pub(crate) fn role_in_protocol(&self, node: &str) -> Option<&str> {
        protocol::current(self)?.lanes.role(node)
    }
}

/// Returns the nodes' state panels (cards) for `engine` at time `at`. The current lesson step determines
/// which rows are shown and which parts are hidden.
pub(crate) fn picking<'a>(model: &Model, engine: &'a Engine, at: TrueTime) -> Staging<'a> {
    let cards = cast::of(model);
    let own = cast::rows(&cards, engine.trace());
    let mut staging = Staging::picking(engine, at, if cards.is_empty() { model.picked_rows() } else { &own });
    cast::decorate(&mut staging, &if cards.is_empty() { cast::of_step(model) } else { cards }, engine);
    staging.leave_out(camera::absent(model));
    // Compared runs hide the nodes' state by default, and so does the single node's view that precedes them.
    let is_compared = model.is_guided() && aids::of(model).is_some_and(|aids| aids.twins.is_some());
    let has_viewpoint = model.present_run().is_some_and(|shown| shown.picture.view_as.is_some());
    if is_compared && has_viewpoint && model.picked_rows().is_empty() {
        staging.cards.iter_mut().for_each(|card| card.rows.clear());
    }
    camera::simplify(model, &mut staging);
    for card in &mut staging.cards {
        if let Some(role) = model.role_in_protocol(engine.trace().name(card.node)) {
            role.clone_into(&mut card.job);
        }
    }
    staging.seats = lesson::reserved_lanes(model);
    staging
}

/// Sets the display options that all diagrams of a simulated run share.
pub(super) fn set_options(model: &Model, view: &mut View) {
    if Subject::of(model).engine().is_some() {
        view.has_plain_chips = camera::has_plain_chips(model, view);
        view.orders_stamps = !model.is_guided();
        view.is_in_seconds = model.guide().is_in_seconds();
    }
}

/// The cache key of the diagram's non-linear (stretched) time scale.
///
/// The learner's recorded actions are not part of the key, so dropping a message keeps the scale unless the
/// result would be too cramped. Their count is included if the run is controlled manually or narrated tap by
/// tap (in beats).
type ScaleKey = (String, Seed, Settings, Vec<NodeId>, Vec<String>, Option<(Window, usize, usize)>);

/// The cache key for the nodes' state panels: (time, index of the lesson step, whether that step chooses
/// which rows are shown).
type CardsKey = (TrueTime, usize, bool);

/// Caches a model's time scale and card state between frames.
#[derive(Default)]
pub struct StagingCache {
    scale: Option<(ScaleKey, Option<Folds>)>,
    /// The run's recorded actions when the cached time scale was last checked. Used to detect that the
    /// learner has changed the run.
    tape: Tape,
    /// A fallback time scale that covers only the start of the run, as (end time, scale). Set if the whole
    /// run has too many events for a non-linear scale.
    beginning: Option<(f64, Folds)>,
    /// The events of the steps that increased their node's flame counter, with the run they were computed for.
    flames: Option<(Revision, Vec<EventId>)>,
    /// Each card's rows as last shown, as (label, widget, time of the last change).
    pub(crate) rows: Vec<Vec<(String, Widget, Option<TrueTime>)>>,
    shown: TrueTime,
    /// Cached cards for a time in the past, with their run and cache key.
    earlier: Option<(Revision, CardsKey, Vec<CardView>)>,
}

impl StagingCache {
    /// Like [`Model::staging`], but adds the stretched time scale, flame icons and highlights on recently
    /// changed rows.
    pub fn staging<'a>(&mut self, model: &'a Model, view: &View) -> Staging<'a> {
        let mut staging = model.staging();
        if !Subject::of(model).can_run() {
            return staging;
        }
        let is_dragged =
            model.guide().is_shown && model.present_run().is_some_and(|it| it.controls.drag.is_some());
        if view.drawn_axis() == Axis::TrueTime
            && !model.page().is_open(Panel::TrueScale)
            && !is_dragged
            && !model.features().is_previewed
            && !aids::fixes_scale(model)
            && !model.has_timed_instrument()
        {
            let seated =
                (!staging.seats.is_empty()).then(|| View { lanes: staging.seats.clone(), ..view.clone() });
            let whole = self.scale(model, seated.as_ref().unwrap_or(view));
            let from = view.window.map_or(0.0, |window| window.from);
            let beginning = self.beginning.filter(|(end, _)| from < *end && model.frame().is_none());
            staging.stretch =
                whole.or_else(|| model.counterexample()?.scale).or(beginning.map(|(_, scale)| scale));
        }
        if staging.cards.iter().flat_map(|card| &card.rows).any(|row| flames(&row.widget).is_some()) {
            staging.flames = self.flames(model);
        }
        let end =
            view.window.filter(|_| view.drawn_axis() == Axis::TrueTime).map(|it| TrueTime(it.to as u64));
        let mut at = model.shown_now();
        if let Some(end) = end.filter(|end| *end < at && model.instrument().is_none()) {
            // A protocol's cards stay with its headline, and a long run takes too long to replay on every frame.
            let is_previewed = model.features().is_previewed;
            let mut needs_note = is_previewed;
            if !is_previewed && (model.guide().is_shown || model.trace().len() <= MAX_PREVIEWED) {
                let earlier = self.cards_at(model, end);
                needs_note = !model.is_guided() && earlier != staging.cards;
                (staging.cards, at) = (earlier, end);
            }
            if needs_note {
                staging.cards_note = say!("cards.at-time", at = without_margin(at));
            }
        }
        self.light(&mut staging, at, view);
        debugger::light_changes(model, &mut staging.cards);
        let is_asked = model.guide().is_shown && model.guide().asks() && model.guide().phase == Phase::Asked;
        if is_asked {
            // Reserve space for rows that appear with the answer, since growing cards would shorten the axis.
            let mut answered = staging.cards.clone();
            model.drop_empty_rows(&mut answered, false);
            let shown =
                answered.iter().filter(|card| view.lanes.is_empty() || view.lanes.contains(&card.node));
            staging.reserved_rows = shown.map(|card| card.rows.len()).max().unwrap_or(0);
        }
        model.drop_empty_rows(&mut staging.cards, is_asked);
        staging
    }

    /// Returns the node cards at the past time `at`, for use when the visible window ends before the current
    /// time.
    fn cards_at(&mut self, model: &Model, at: TrueTime) -> Vec<CardView> {
        let cards = |engine: &Engine| picking(model, engine, at).cards;
        if model.engine().now() <= at {
            return cards(model.engine());
        }
        let key = (at, model.guide().step, continued::pictures_step(model));
        let revision = model.revision();
        if self.earlier.as_ref().is_none_or(|(run, known, _)| *known != key || *run != revision) {
            let reached = Until::Time(at).reach(&model.spec());
            self.earlier = reached.map(|reached| (revision, key, cards(&reached.engine)));
        }
        self.earlier.as_ref().map(|(_, _, cards)| cards.clone()).unwrap_or_default()
    }

    /// Returns the non-linear (stretched) scale for the diagram's time axis. It covers the lesson step's time
    /// window or, in the Lab, the whole run.
    fn scale(&mut self, model: &Model, view: &View) -> Option<Folds> {
        let frame =
            model.frame().or_else(|| camera::frame(model).filter(|_| view.window == camera::window(model)));
        let window = frame.map(|(from, to)| Window::new(from.0 as f64, to.0 as f64));
        let spec = model.session.spec();
        let acts = if model.is_by_hand() || model.guide().is_in_beats() {
            model.engine().tape().actions().len()
        } else {
            0
        };
        // Until the interpreter has loaded, a program halts with line number 0.
        let program = spec.program().filter(|_| model.engine().halt().is_none_or(|(_, halt)| halt.line > 0));
        let key = (
            program.unwrap_or(spec.scene.id).to_owned(),
            spec.seed,
            spec.settings().clone(),
            view.lanes.clone(),
            view.without.clone(),
            window.map(|window| (window, model.guide().step, acts)),
        );
        let is_stale = self.scale.as_ref().is_none_or(|(known, _)| *known != key);
        if let Some(window) = window.filter(|_| is_stale && model.is_by_hand()) {
            let mut engine = model.engine().clone();
            while engine.now().0 as f64 <= window.to && engine.step().is_ok() {}
            self.scale = Some((key, stretched(&[engine.trace()], view, window)));
        } else if is_stale
            || crate::tap_loses(model) && !model.is_by_hand() && self.tape != *model.engine().tape()
        {
            self.tape.clone_from(model.engine().tape());
            let preview = |run: &RunSpec| {
                let mut engine = run.start();
                let is_inside = |engine: &Engine| frame.is_none_or(|(_, to)| engine.now() <= to);
                while engine.trace().len() < MAX_PREVIEWED && is_inside(&engine) && engine.step().is_ok() {}
                engine
            };
            // The scale stays fixed, so it must also leave space for the solution's events.
            let solution = frame.and(model.present_run()).and(model.pictured_task().solution());
            let solved = solution.filter(|run| run.all_settings() == spec.all_settings()).map(preview);
            let engine = preview(&model.spec());
            let trace = engine.trace();
            let traces: Vec<_> = solved.iter().map(Engine::trace).chain([trace]).collect();
            let end = trace.events().next_back().map_or(0.0, |event| trace.at(event).0 as f64);
            let scale = (trace.len() < MAX_PREVIEWED)
                .then(|| stretched(&traces, view, window.unwrap_or(Window::new(0.0, end))));
            let old = self.scale.as_ref().and_then(|(_, old)| *old).filter(|_| !is_stale);
            let scale =
                scale.flatten().map(|new| old.filter(|old| !squeezes(old, &new, trace)).unwrap_or(new));
            self.beginning =
                (scale.is_none() && frame.is_none()).then(|| stretchable_prefix(trace, view)).flatten();
            self.scale = Some((key, scale));
        }
        self.scale.as_ref().and_then(|(_, scale)| *scale)
    }

    fn flames(&mut self, model: &Model) -> Vec<EventId> {
        if self.flames.as_ref().is_none_or(|(revision, _)| *revision != model.revision()) {
            let mut engine = model.spec().start();
            let (mut counts, mut found) = (vec![0; engine.trace().nodes()], Vec::new());
            while engine.trace().len() < MAX_PREVIEWED && engine.step().is_ok() {
                for (card, before) in engine.cards(engine.now()).iter().zip(&mut counts) {
                    let Some(count) = card.rows.iter().find_map(|row| flames(&row.widget)) else { continue };
                    if std::mem::replace(before, count) < count {
                        let trace = engine.trace();
                        let step = trace.events_from(trace.turn_first(engine.turns()).index());
                        let is_own =
                            |it: &EventId| trace.node(*it) == card.node && trace.kind(*it).is_noticed();
                        found.extend(step.filter(is_own));
                    }
                }
            }
            self.flames = Some((model.revision(), found));
        }
        self.flames.as_ref().map(|(_, found)| found.clone()).unwrap_or_default()
    }

    /// Highlights recently changed rows in the nodes' state panels. The highlights fade as simulation time
    /// passes.
    fn light(&mut self, staging: &mut Staging<'_>, now: TrueTime, view: &View) {
        if now < std::mem::replace(&mut self.shown, now) {
            self.rows.clear();
        }
        self.rows.resize(staging.cards.len(), Vec::new());
        let scale = staging.stretch.unwrap_or_default();
        let length = view.window.map_or(now.0 as f64, |window| scale.length(window)).max(1.0);
        for (card, known) in staging.cards.iter_mut().zip(&mut self.rows) {
            // A different row at the same index does not count as a changed value.
            let kept =
                known.iter().zip(&card.rows).take_while(|((label, ..), row)| *label == row.label).count();
            known.truncate(kept);
            for (index, row) in card.rows.iter_mut().enumerate() {
                let Some((_, widget, changed)) = known.get_mut(index) else {
                    known.push((row.label.clone(), row.widget.clone(), None));
                    continue;
                };
                // Clocks and timers change all the time.
                if *widget != row.widget && !matches!(row.widget, Widget::Clock(_) | Widget::Timer(_)) {
                    (*widget, *changed) = (row.widget.clone(), Some(now));
                }
                let since = |at: TrueTime| scale.length(Window::new(at.0 as f64, now.0 as f64)) / length;
                row.glow = changed.map_or(0.0, |at| (1.0 - since(at) / FADE).max(0.0));
            }
        }
    }
}

/// Returns whether `scale` gives any message less than a third of the width that `better` gives it.
fn squeezes(scale: &Folds, better: &Folds, trace: &Trace) -> bool {
    let flight = |message| {
        let [sent, received] =
            [trace.sent(message)?, trace.first_arrival(message)?].map(|it| trace.at(it).0 as f64);
        Some(Window::new(sent, received))
    };
    trace.message_ids().filter_map(flight).any(|it| 3.0 * scale.length(it) < better.length(it))
}

/// Fits a non-linear (stretched) time scale to the start of a long trace. Tries the first half of the events,
/// then the first quarter and so on. Returns the end time of that prefix and its scale.
fn stretchable_prefix(trace: &Trace, view: &View) -> Option<(f64, Folds)> {
    (1..=MAX_HALVINGS).find_map(|halvings| {
        let end = trace.at(trace.events().nth(trace.len() >> halvings)?).0 as f64;
        Some((end, stretched(&[trace], view, Window::new(0.0, end))?))
    })
}

fn flames(widget: &Widget) -> Option<u64> {
    match widget {
        &Widget::Count { count, are_flames: true } => Some(count),
        _ => None,
    }
}
