//! Draws a step's run next to its *twin*, a comparison run that is kept at the same time and drawn in the
//! same way.

use lightcone_analysis::Causality;
use lightcone_course::lesson::Until;
use lightcone_course::lesson::aids::{Aids, Twins};
use lightcone_course::scenes::{Evidence, RunSpec, by_hand};
use lightcone_diagram::aids::LaneAids;
use lightcone_diagram::aids::twins::{self, Half, Panel};
use lightcone_diagram::instruments::{self, DialState, Input, Instrument, InstrumentKind};
use lightcone_diagram::{Broken, Index, LabelMemory, Selection, Source, Spotlight, View};
use lightcone_engine::base::{EventId, TrueTime};
use lightcone_engine::sim::{Act, Recording};

use super::{PictureCache, of_engine};
use crate::Model;
use crate::logic::comparing::rewind;
use crate::logic::lesson;
use crate::presentation::picture::aids::{self, FuseCache};
use crate::presentation::picture::{figure, staging};
use crate::state::session::{Revision, record};
use crate::state::titles;

/// Maximum number of messages for which every arrow is labelled. With more, labels become ambiguous.
const MAX_NAMED: usize = 12;
/// Maximum number of lanes for which two diagrams fit on a short phone.
const MAX_COMPACT_LANES: usize = 3;

/// The comparison run shown next to a step's own run.
pub(super) struct TwinRun {
    /// The cache key: the main run's revision, and the step's visual aids.
    key: (Revision, Aids),
    spec: RunSpec,
    run: Recording,
    causality: Causality,
    index: Index,
    fuses: FuseCache,
}

impl TwinRun {
    fn new(model: &Model, aids: &Aids, twins: &Twins) -> Self {
        let spec = twins.of(&model.spec());
        let run = record(&spec);
        let key = (model.revision(), aids.clone());
        let causality = Causality::of(run.engine().trace());
        Self { key, spec, run, causality, index: Index::new(), fuses: FuseCache::default() }
    }

    fn is_of(&self, model: &Model, aids: &Aids) -> bool {
        let (revision, lines) = &self.key;
        *revision == model.revision() && lines == aids
    }

    /// Seeks to just after the last turn at or before `instant`.
    fn go_to(&mut self, instant: TrueTime, view: &View) {
        let run = &mut self.run;
        let is_due = |run: &mut Recording| {
            while by_hand::has_act_due(run.engine()) && run.follow_tape().is_ok() {}
            run.engine().next_at().is_some_and(|next| next <= instant)
        };
        while is_due(run) && run.step().is_ok() {}
        if run.engine().now() > instant {
            rewind(run, instant, u64::MAX);
        }
        while run.has_action_here() && run.follow_tape().is_ok() {}
        self.causality.extend(run.engine().trace());
        self.index.follow(run.engine().trace(), view.drawn_axis());
    }
}

impl PictureCache {
    /// Draws the step's run and its comparison run at `size` pixels. Returns `None` if the step shows no
    /// comparison.
    pub(super) fn twins(&mut self, model: &Model, size: (f64, f64)) -> Option<Result<Instrument, String>> {
        let (aids, twins) = (aids::of(model)?, aids::twins(model)?);
        let mut panel = Panel::new(size, aids.outcome_count());
        let has_rows = model
            .instrument()
            .is_some_and(|spec| spec.kind == InstrumentKind::Roles && spec.fields.is_empty());
        // The explanation of an answer compares the two diagrams, so it needs both.
        let is_explained = model.instrument().is_none()
            && model.lane_count() <= MAX_COMPACT_LANES
            && !model.is_asking()
            && !model.guide().is_in_beats();
        if (has_rows || is_explained) && panel.fits_two_sets_of_rows() {
            panel = panel.compact();
        } else if !self.is_still && !model.guide().is_in_beats() {
            // During a beat, a tap would advance the lesson instead of switching runs.
            let chosen = model.page().instrument.positions.get(twins::OPEN);
            panel = panel.collapse_if_needed(usize::from(chosen.map_or(!twins.is_own_first, |nth| *nth > 0)));
        }
        let mut view = View { speaks: !model.is_moving(), ..model.lesson_view(panel.picture_size(), false) };
        let is_final = self.rest.is_at_rest(model);
        // The comparison run may last longer than the step's own run.
        let is_over = is_final && model.session.is_over();
        let instant = match model.pictured_run()?.until {
            Until::Time(at) if is_over => at.max(model.shown_now()),
            _ if is_over => model.engine().setup().horizon,
            _ => model.shown_now(),
        };
        let known = self.text_table.take().filter(|twin| twin.is_of(model, aids));
        let mut twin = known.unwrap_or_else(|| TwinRun::new(model, aids, twins));
        twin.go_to(instant, &view);
        let engine = twin.run.engine();
        let now = if is_over { model.shown_now().max(engine.now()) } else { instant };
        view.now = Some(now);
        self.follow(model, &view);

        let spec = model.spec();
        let runs =
            [Evidence::new(model.engine(), &spec, is_over), Evidence::new(engine, &twin.spec, is_over)];
        let lane_aids = self.fuses.lane_aids(model, &spec, model.engine(), now);
        let mut memory = std::mem::take(&mut self.labels[1]);
        let light = super::spotlight::of(model, &view, &model.broken(), &mut self.timers);
        let named = light.map(|light| light.named_events).unwrap_or_default();
        let own = Side { model, run: &runs[0], is_own: true, is_still: self.is_still, named: &named };
        let own = self.with_source(model, None, |source| own.draw(source, &view, lane_aids, &mut memory));
        self.labels[1] = memory;

        let mut lane_aids = twin.fuses.lane_aids(model, &twin.spec, engine, now);
        lane_aids.fuses.iter_mut().for_each(|set| set.dial = None);
        let (flights, broken) = (engine.in_flight(), breaches(model, &runs[1]));
        let source = Source { broken: &broken, ..of_engine(engine, &twin.index, &twin.causality, &flights) };
        // Event IDs from the step's own run are meaningless in the comparison run.
        let view = View { selection: Selection::Nothing, second: None, named: Vec::new(), cut: None, ..view };
        let other = Side { model, run: &runs[1], is_own: false, is_still: self.is_still, named: &[] };
        let other = other.draw(&source, &view, lane_aids, &mut self.labels[2]);

        let half = |nth: usize, picture| Half {
            title: &twins.titles[nth],
            picture,
            outcomes: aids::outcomes(model, &runs[nth], is_final),
        };
        let both = own.and_then(|own| {
            let other = Instrument { handles: Vec::new(), targets: Vec::new(), ..other? };
            let (own, other) = (half(0, own), half(1, other));
            Ok(panel.compose(if twins.is_own_first { [own, other] } else { [other, own] }))
        });
        self.text_table = Some(twin);
        Some(both)
    }
}

/// Returns the failures to mark in the run that a lesson step shows for comparison.
///
/// These are the events named by the step's `harm` directives. If there are none, violated correctness claims
/// are marked once the learner has answered.
fn breaches(model: &Model, run: &Evidence<'_>) -> Vec<Broken> {
    let harms = super::view::harms(model, run.trace());
    if !harms.is_empty() || model.is_asking() || model.is_advancing() {
        return harms;
    }
    figure::broken(model.scene(), &run.spec.findings(run.engine, run.is_over), run.engine)
}

/// The inputs for drawing one side of a two-run comparison.
struct Side<'a> {
    model: &'a Model,
    run: &'a Evidence<'a>,
    /// Whether this is the step's own run, on which the learner acts.
    is_own: bool,
    is_still: bool,
    /// The events that the step's text mentions.
    named: &'a [EventId],
}

impl Side<'_> {
    fn draw(
        &self,
        source: &Source<'_>,
        view: &View,
        aids: LaneAids,
        memory: &mut LabelMemory,
    ) -> Result<Instrument, String> {
        let (model, engine) = (self.model, self.run.engine);
        let source = &Source { ghost: None, ..*source };
        let Some(spec) = model.instrument() else { return Ok(self.lanes(source, view, aids, memory)) };
        let state = &model.page().instrument;
        instruments::draw(&Input {
            taps: &[],
            spec,
            source,
            view,
            engine: Some(engine),
            cards: &engine.cards(view.present(engine.now())),
            absent: model.guide().absent(),
            seats: &lesson::reserved_lanes(model),
            is_in_seconds: model.guide().is_in_seconds(),
            dial: &|name| self.dial(name),
            positions: &state.positions,
            pointed: state.pointed.filter(|_| self.is_own),
            is_asking: model.has_open_question(),
            is_network: self.is_own && model.is_network(),
            is_stepped: false,
        })
        .map(|drawn| super::question::framed(model, engine.trace(), drawn))
    }

    fn dial(&self, name: &str) -> Option<DialState> {
        let (state, (owner, dial)) = (self.model.dial_state(name)?, self.run.spec.find_dial(name).ok()?);
        let value = self.run.spec.all_settings().dial(owner, dial);
        let shown = titles::dial_value(owner, dial, value);
        Some(DialState { value, shown, is_movable: self.is_own && state.is_movable, ..state })
    }

    fn lanes(
        &self,
        source: &Source<'_>,
        view: &View,
        aids: LaneAids,
        memory: &mut LabelMemory,
    ) -> Instrument {
        let (model, engine) = (self.model, self.run.engine);
        let mut staging = staging::picking(model, engine, view.present(engine.now()));
        let cast: Vec<_> = staging.cards.iter().map(|card| card.icon).collect();
        for card in &mut staging.cards {
            if model.picked_rows().iter().all(|(id, _)| id != engine.trace().name(card.node)) {
                card.rows.clear();
            }
        }
        if model.picked_rows().is_empty() {
            staging.cards.clear();
        }
        staging.aids = aids;
        let messages: Vec<_> = engine.trace().message_ids().collect();
        let named_messages = if messages.len() <= MAX_NAMED { messages.clone() } else { Vec::new() };
        let mut light = Spotlight { messages, named_messages, is_sparse: true, ..Spotlight::default() };
        light.named_events = self.named.to_vec();
        if let Some(step) =
            model.guide().picture().filter(|_| model.has_open_question() && !model.is_advancing())
        {
            light.asked_events.extend(step.asked_events.iter().filter_map(|pick| pick.find(engine.trace())));
            light.asked_nodes.extend(step.asked_nodes.iter().filter(|node| node.index() < cast.len()));
        }
        staging.spotlight = Some(light);
        // Outcome labels convey the same as the failure markers, without covering the diagram.
        let keeps_bursts = model
            .guide()
            .picture()
            .is_some_and(|step| step.aids.outcomes.is_empty() || !step.harms.is_empty());
        let broken =
            Vec::from_iter(source.broken.iter().filter(|mark| keeps_bursts || !mark.is_failure()).cloned());
        let source = &Source { broken: &broken, ..*source };
        let solution =
            model.present_run().map(|shown| model.pictured_task().solving_actions(shown)).unwrap_or_default();
        let is_tap_goal = solution.iter().any(|action| matches!(action.act, Act::Drop(_)));
        let can_lose = self.is_own && is_tap_goal && model.is_network();
        if can_lose && !self.is_still {
            staging.badges = super::badges::signs(model);
        }
        let mut view = view.clone();
        staging::set_options(model, &mut view);
        twins::lanes(source, &view, &staging, (memory, model.is_moving()), &cast, can_lose)
    }
}
