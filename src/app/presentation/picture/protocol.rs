//! The picture of the classic protocol that is open in the Lab.
//!
//! It is laid out from a preview of the whole run, so that little moves while the user steps through it.

mod annotations;
mod cards;
mod decisive;
mod framing;
mod leases;
mod merges;
mod opening;
mod question;
mod quorums;
mod routine;
mod shared_axis;
mod spacing;
mod states;

use std::sync::Arc;

use lightcone_analysis::dots::Dots;
use lightcone_course::protocols::Property;
use lightcone_course::protocols::Remarks;
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_diagram::{
    Broken, EventFilter, Folds, Rows, Spotlight, Stack, Staging, Tone, View, Window, stretched_for,
};
use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Act, EventKind, Trace};
use lightcone_words::{say, translate};

use self::cards::Cards;
use self::framing::{Framing, Outline, Space};
pub(super) use self::opening::{Glide, Shot};
pub(super) use self::shared_axis::{Run, SharedAxis};
use self::states::StateHistory;
use super::scrolling::{self, scrolls};
use crate::logic::lab::protocol::{self, projection};
use crate::logic::lab::rules::panel;
use crate::logic::lab::scenario::{self, KeyEvent};
use crate::logic::lab::{drawing, lane_order};
use crate::logic::queries::cast;
use crate::presentation::picture::aids;
use crate::state::lab::protocol::{FilterKey, Projection};
use crate::{Axis, Model, Panel, Selection, ViewAs};

/// The length of the picture that each column of messages needs to be legible, in pixels.
const COLUMN_WIDTH: f64 = 56.0;
/// The length that each column needs on a linear axis, in pixels. Idle time between messages takes most of it.
const LINEAR_COLUMN_WIDTH: f64 = 150.0;
/// Minimum and maximum number of columns on one page of a long run.
const CAPACITY: (usize, usize) = (2, 32);
/// The length in pixels below which a picture follows one key event instead of showing them all.
const NARROW: f64 = 600.0;

/// The inputs of a [`Preview`].
#[derive(PartialEq)]
struct Options {
    filter: FilterKey,
    lanes: Vec<NodeId>,
    ghost_events: Option<usize>,
}

/// A protocol's run, simulated to its end.
pub(super) struct Preview {
    options: Options,
    trace: Arc<Trace>,
    outline: Outline,
    keys: Arc<[KeyEvent]>,
    /// The nodes' decisions, if there are only a few.
    decisions: Vec<EventId>,
    filter: EventFilter,
    /// The dots up to the current position.
    dots: Arc<Dots>,
    healthy_filter: Option<EventFilter>,
    healthy_dots: Option<Arc<Dots>>,
    /// The time of the healthy run's last visible event, if a fault has made this run longer.
    healthy_end: Option<TrueTime>,
    /// The changes of the nodes' key states, once a diagram has needed them.
    states: Option<StateHistory>,
    /// The most recent time scale, with the framing for which it was computed.
    scale: Option<(Framing, Option<Folds>)>,
    /// The history of the cards, once they have been shown.
    cards: Option<Cards>,
    /// The axis to use instead of the run's own, while a run is pinned.
    pub(super) shared_axis: Option<SharedAxis>,
}

impl Preview {
    /// Returns the preview of the open protocol, if any. Reuses `cached` if it is up to date.
    pub(crate) fn of(model: &Model, cached: Option<Self>) -> Option<Self> {
        let Projection { key, whole: trace, end, filter, dots, keys, .. } = Projection::of(model)?;
        let options = Options {
            filter: key,
            lanes: model.view.drawn_lanes(),
            ghost_events: model.ghost().map(|(trace, _)| trace.len()),
        };
        if let Some(cached) = cached.filter(|it| it.options == options) {
            return Some(Self { dots, ..cached });
        }
        let mut healthy_dots = None;
        let healthy = model.ghost().and_then(|(ghost, _)| {
            let filter = projection::filter(model, ghost, None, &[]);
            let last = ghost.events().rfind(|event| !filter.hides(*event))?;
            healthy_dots = Some(projection::dots(ghost, &filter));
            if !keys.is_empty() {
                // A scenario tells its own story, from which the healthy run would distract.
                return Some((EventFilter::new(vec![true; ghost.len()]), TrueTime::ZERO));
            }
            let unsent =
                drawing::current(model).map(|_| super::drawing::unsent(model.session.spec(), &trace, ghost));
            Some((unsent.unwrap_or(filter), ghost.at(last)))
        });
        let (healthy_filter, healthy_end) = healthy.unzip();
        let run = model.spec();
        let open = protocol::current(model)?;
        // After an action, the run is longer because it has more to do.
        let healthy_end =
            healthy_end.filter(|_| run.tape == open.run.spec.tape && open.end(&open.run.spec) < end);
        let sends = trace.message_ids().filter_map(|it| trace.sent(it)).filter(|sent| !filter.hides(*sent));
        let mut columns = Vec::from_iter(sends.map(|sent| trace.at(sent)).filter(|at| *at <= end));
        if key.hold.is_some() {
            // Every step by hand has a time of its own, and most of them send nothing.
            columns = projection::dots(&trace, &filter).all().iter().map(|dot| trace.at(dot.first)).collect();
        }
        columns.dedup();
        let named = key.named.filter(|it| it.index() < trace.messages()).and_then(|it| trace.sent(it));
        let decisions = decisive::rare_decisions(&trace, &filter, &open.run.picture.spotlight, end);
        let outline = Outline {
            columns,
            named: named.map(|sent| trace.at(sent)),
            action: last_action_time(&run, &trace),
            keys: keys.iter().map(|key| decisive::times(&trace, key.event)).collect(),
            writes: decisive::writes(&trace, &keys, &open.run.picture.spotlight),
            decisions: decisions.iter().map(|event| decisive::times(&trace, *event)).collect(),
            end,
        };
        Some(Self {
            options,
            trace,
            outline,
            keys,
            decisions,
            filter,
            dots,
            healthy_filter,
            healthy_dots,
            healthy_end,
            states: None,
            scale: None,
            cards: None,
            shared_axis: None,
        })
    }

    pub(crate) fn trace(&self) -> &Trace {
        &self.trace
    }

    /// Returns whether the previewed run ends where the user holds it.
    const fn is_held(&self) -> bool {
        self.options.filter.hold.is_some()
    }

    /// Returns the length in pixels of a time axis on which all messages are legible.
    pub(super) fn whole_length(&self) -> f64 {
        COLUMN_WIDTH * self.outline.columns.len() as f64
    }

    /// Gives a row to each visible event of the whole run, and to the ends of each message that it never sends.
    pub(super) fn rows(&self, model: &Model, view: &View) -> Rows {
        let unsent = model.ghost().map(|(healthy, _)| healthy).zip(self.healthy_filter.as_ref());
        let mut events = Vec::new();
        for (trace, filter) in [(self.trace(), &self.filter)].into_iter().chain(unsent) {
            events.extend(trace.events().filter(|event| !filter.hides(*event)).map(|event| (trace, event)));
        }
        Rows::of(&events, view, self.outline.whole(model.shown_now()).window)
    }

    fn framing(&self, model: &Model, view: &View) -> Option<Framing> {
        if view.drawn_axis() != Axis::TrueTime {
            return None;
        }
        if let Some(shared) = &self.shared_axis {
            return Some(shared.framing.clone());
        }
        let (space, now) = (space(model, view), model.shown_now());
        if self.is_held() {
            let columns = if view.is_export { self.outline.columns.len().max(1) } else { space.columns };
            return Some(self.outline.held(now, Space { columns, ..space }));
        }
        if scrolls(model) || view.is_export {
            return Some(self.outline.whole(now));
        }
        if !protocol::is_at_verdict(model) {
            return Some(self.outline.framing(now, space, &[]));
        }
        let evidence =
            Vec::from_iter(self.evidence(model).into_iter().map(|it| decisive::times(model.trace(), it)));
        Some(self.outline.until(now).framing(now, space, &evidence))
    }

    /// Returns the events that have violated a property so far, those that they contradict, and the one that the
    /// verdict reports.
    fn evidence(&self, model: &Model) -> Vec<EventId> {
        let violating = violations(model).into_iter().flat_map(|it| [Some(it.event), it.against]);
        violating.chain([self.reported_event(model)]).flatten().collect()
    }

    /// Returns the visible event that the verdict reports, if a verdict is on screen.
    fn reported_event(&self, model: &Model) -> Option<EventId> {
        if !protocol::is_at_verdict(model) {
            return None;
        }
        protocol::reported_event(model).filter(|event| !self.filter.hides(*event))
    }

    /// Returns the nodes that the headline is about, the most important first. There is always one.
    fn subjects(&self, model: &Model) -> Vec<NodeId> {
        let trace = model.trace();
        let mut nodes = Vec::from_iter(self.reported_event(model).map(|event| trace.node(event)));
        if protocol::is_at_verdict(model) {
            let all = protocol::properties(model);
            // The event may be another node's, such as the last reply to the node that the sentence is about.
            let report =
                protocol::current(model).and_then(|open| open.report(None, &model.spec(), model.engine()));
            let in_headline =
                report.map(|(_, sentence)| cast::named_in(&sentence, trace)).unwrap_or_default();
            if let Some(&first) = in_headline.first()
                && protocol::failure(&all).is_none()
                && nodes.first().is_some_and(|node| !in_headline.contains(node))
            {
                nodes = vec![first];
            }
            let failed = protocol::failure(&all).filter(|it| !it.is_harmless() || nodes.is_empty());
            let named = |it: &Property| [it.nodes.clone(), cast::named_in(&it.detail, trace)].concat();
            for node in failed.map(named).unwrap_or_default() {
                if !nodes.contains(&node) {
                    nodes.push(node);
                }
            }
        } else if let Some(key) = scenario::shown_key(model) {
            nodes.push(trace.node(key.event));
        }
        if nodes.is_empty() {
            nodes.push(self.dots.all().last().map_or(NodeId(0), |dot| dot.node));
        }
        nodes
    }

    /// Returns `view` with a window, unless the user has chosen one. An attacker who only alters messages in
    /// transit has no events, and so gets no lane.
    pub(super) fn framed(&self, model: &Model, view: &View) -> View {
        let nodes = model.engine().setup().nodes.len();
        let mut view =
            View { window: view.window.or_else(|| Some(self.framing(model, view)?.window)), ..view.clone() };
        if scrolls(model) && !view.is_export {
            view.gap_most = scrolling::MAX_GAP;
        }
        view.stamps_first |= model.features().follows_drawing || view.shows("stamps");
        if view.selection == Selection::Nothing && view.view_as == ViewAs::Outside {
            // The dot that the rule panel explains gets a ring, or else the latest key event.
            let latest = match panel::is_shown(model) && !view.is_export {
                true => panel::explained(model).and_then(|event| self.dots.get(event)),
                false => self.keys.iter().rev().find_map(|key| self.dots.get(key.event)),
            };
            view.second = view.second.or(latest.map(|dot| dot.first));
        }
        if view.lanes.is_empty() {
            view.lanes = lane_order::of(model);
        }
        view.lanes.retain(|node| {
            node.index() < nodes || node.index() < self.trace.nodes() && self.trace.last_of(*node).is_some()
        });
        view
    }

    /// Adds the protocol's time scale, filters and highlights to `staging`. A picture that scrolls takes its
    /// scale from `rows`. Returns the range to show, unless the user has chosen one.
    pub(super) fn stage(
        &mut self,
        model: &Model,
        view: &View,
        rows: Option<&Rows>,
        staging: &mut Staging<'_>,
    ) -> Option<Shot> {
        let framing = self.framing(model, view);
        let is_stretched = is_stretched(model);
        let is_drawing = model.features().follows_drawing;
        let is_linear = |it: &Framing| is_drawing && super::drawing::fits_linear_axis(view, it.window);
        staging.stretch = match (framing.as_ref().filter(|_| is_stretched), rows) {
            _ if let Some(shared) = &self.shared_axis => shared.scale,
            (Some(_), Some(rows)) => Some(rows.scale),
            (Some(framing), None) if !is_linear(framing) => self.scale(framing, view),
            _ => None,
        };
        if let Some(framing) = &framing
            && is_stretched
            && rows.is_none()
            && view.stack != Stack::Upper
            && view.shows("stamps")
        {
            staging.spacing = self.spacing(model, view, framing.window);
        }
        // Cards at the current time would leave no space for the label of the latest key event.
        staging.aids.parks_cards = !self.keys.is_empty() || self.is_held();
        staging.is_held = self.is_held();
        staging.separates_new_flights =
            !model.is_moving() && self.keys.is_empty() && model.features().is_composable;
        if is_drawing {
            staging
                .cards
                .iter_mut()
                .take(model.engine().setup().nodes.len())
                .for_each(|card| card.job.clear());
        } else if !staging.cards.is_empty() && !staging.hides_cards {
            let subjects = self.subjects(model);
            self.cards.get_or_insert_with(|| Cards::new(model)).stage(model, &self.filter, subjects, staging);
        }
        if view.omits_vectors {
            super::own_vectors::make_plain(staging);
        }
        staging.filter = Some(self.filter.clone());
        staging.healthy_filter.clone_from(&self.healthy_filter);
        staging.dots = Some(Arc::clone(&self.dots));
        staging.healthy_dots.clone_from(&self.healthy_dots);
        staging.healthy_end = self.healthy_end.filter(|_| view.stack == Stack::Alone);
        // The user acts on a selected message in view of the others, and compares a selected dot with them.
        let dims_others = matches!(view.selection, Selection::Node(_));
        let of_selection = staging.spotlight.take().filter(|_| dims_others);
        let dimming = framing
            .as_ref()
            .filter(|it| (!it.dimmed.is_empty() || it.window.from > 0.0) && view.window == Some(it.window));
        staging.compressed = dimming.map(|it| it.dimmed.clone()).unwrap_or_default();
        let mut light =
            of_selection.or_else(|| Some(self.spotlight(model.trace(), dimming?))).unwrap_or_default();
        light.is_sparse = true;
        if let Some(comparison) = drawing::comparison(model) {
            super::drawing::label(&comparison, drawing::illustration::asked_event(model), &mut light);
        }
        if view.view_as == ViewAs::Outside {
            if protocol::current(model).is_some_and(|it| it.lanes.remarks == Some(Remarks::Quorums)) {
                quorums::label(model.trace(), &mut light);
            }
            light.named_messages.extend(self.options.filter.named);
            if !is_drawing {
                let keys = self.labelled_keys(model, view);
                // Half of a narrow picture has space only for the key event's label.
                let is_tight = view.stack != Stack::Alone && length(view) < NARROW && !keys.is_empty();
                let evidence = if is_tight { Vec::new() } else { self.evidence(model) };
                decisive::label(model.trace(), keys, &evidence, staging, &mut light);
                light.tags.extend(protocol::landmarks(model).into_iter().map(|it| (it.event, it.label)));
                // In a crowded picture, a label that must be shown may end up far from its event. A scenario's
                // key events already say what its local events would.
                let is_needed =
                    |event: &&EventId| self.keys.is_empty() || self.trace.kind(**event) != EventKind::Local;
                if length(view) >= NARROW {
                    light.named_events.extend(self.decisions.iter().filter(is_needed));
                }
            }
            for property in violated(model).filter(|it| !it.is_harmless()) {
                for card in staging.cards.iter_mut().filter(|card| property.nodes.contains(&card.node)) {
                    card.is_broken |= !property.is_blocked;
                    card.is_blocked |= property.is_blocked;
                }
            }
        }
        let words = protocol::current(model).map_or(&[][..], |open| &open.labelled_once);
        decisive::drop_repeated_labels(model.trace(), words, view, &mut light);
        if let Some(open) = protocol::current(model)
            && !is_drawing
        {
            let history = StateHistory::of(model, &open.lanes, self.states.take());
            self.states.insert(history).stage(model, &open.lanes, staging);
            // Clock readings would be taken for timestamps.
            if !view.shows("stamps") {
                states::tag_readings(model.trace(), &open.lanes, &mut light);
            }
            self.annotate(model, view, &open.lanes, staging, &mut light);
        }
        self.mark_question(model, &mut light);
        staging.spotlight = Some(light);
        let window = framing.map(|it| it.window).filter(|it| view.window == Some(*it) && !is_drawing)?;
        let shot = Shot { window, scale: staging.stretch };
        let next_key = self.outline.keys.iter().map(|key| key.at).find(|at| model.shown_now() <= *at);
        let focus = if self.keys.is_empty() { opening::stage_end(model, self.outline.end) } else { next_key };
        match focus {
            Some(focus) if view.stack == Stack::Alone => Some(shot.zoomed_on(focus)),
            _ => Some(shot),
        }
    }

    /// Returns the key events that have happened. A narrow picture has space only for the latest one's label.
    fn labelled_keys(&self, model: &Model, view: &View) -> &[KeyEvent] {
        let happened = self.keys.partition_point(|key| key.event.index() < model.trace().len());
        let first = if length(view) < NARROW { happened.saturating_sub(1) } else { 0 };
        &self.keys[first..happened]
    }

    /// Returns whether `event` is drawn in full. An arrival and the reaction to it are treated like the send
    /// event. A key event in the window is never dimmed.
    fn is_prominent(&self, framing: &Framing, event: EventId) -> bool {
        let trace = &self.trace;
        if event.index() >= trace.len() || self.filter.hides(event) {
            return false;
        }
        let is_key = self.keys.iter().any(|key| key.event == event);
        let is_send = trace.kind(event) == EventKind::Send;
        let origin = if is_send { event } else { decisive::origin(trace, event) };
        is_key || framing.emphasises(trace.at(origin))
    }

    fn scale(&mut self, framing: &Framing, view: &View) -> Option<Folds> {
        if self.scale.as_ref().is_none_or(|(known, _)| known != framing) {
            let is_wanted = |event| self.is_prominent(framing, event);
            let dots = projection::dots(&self.trace, &self.filter);
            let focus = self.asked_flight().or_else(|| self.focus());
            let window = Window::new(framing.window.from, framing.window.to - framing.room);
            let scale = stretched_for(&self.trace, &dots, view, window, &is_wanted, focus);
            self.scale = Some((framing.clone(), scale));
        }
        self.scale.as_ref()?.1
    }

    /// Returns the flight of the named message. A lost message's flight lasts until the next visible event.
    fn focus(&self) -> Option<Window> {
        let trace = &self.trace;
        let named = self.options.filter.named.filter(|it| it.index() < trace.messages())?;
        let sent = trace.at(trace.sent(named)?);
        let next = || trace.events().find(|event| sent < trace.at(*event) && !self.filter.hides(*event));
        let end = trace.at(trace.first_arrival(named).or_else(next)?);
        Some(Window::new(sent.0 as f64, end.0 as f64))
    }

    fn spotlight(&self, trace: &Trace, framing: &Framing) -> Spotlight {
        let is_lit = |event: EventId| self.is_prominent(framing, event);
        Spotlight {
            messages: trace.message_ids().filter(|it| trace.sent(*it).is_none_or(is_lit)).collect(),
            events: trace.events().filter(|event| is_lit(*event)).collect(),
            dims: true,
            ..Spotlight::default()
        }
    }
}

/// Sets the display options of a protocol's diagram.
pub(super) fn set_options(model: &Model, view: &mut View) {
    let is_drawing = model.features().follows_drawing;
    view.is_compact = true;
    view.shows_roles = true;
    view.has_written_labels = is_drawing;
    view.is_ghost_unsent = is_drawing;
    view.bends_arrows = is_drawing;
    view.omits_vectors = view.shows("stamps") && model.view.clock == "vector";
}

fn space(model: &Model, view: &View) -> Space {
    let is_linear = aids::fixes_scale(model);
    let column = if is_linear { LINEAR_COLUMN_WIDTH } else { COLUMN_WIDTH };
    let columns = ((length(view) / column) as usize).clamp(CAPACITY.0, CAPACITY.1);
    Space { columns, is_narrow: length(view) < NARROW, is_linear }
}

fn is_stretched(model: &Model) -> bool {
    !model.page().is_open(Panel::TrueScale) && !model.has_timed_instrument() && !aids::fixes_scale(model)
}

/// Returns the size of the picture along the time axis, in pixels.
fn length(view: &View) -> f64 {
    if view.look.is_vertical { view.height } else { view.width }
}

fn last_action_time(run: &RunSpec, trace: &Trace) -> Option<TrueTime> {
    let action = run.tape.actions().iter().rfind(|action| !matches!(action.act, Act::Idle(_)))?;
    Some(trace.turn_at(action.after_turn.min(trace.turns())))
}

fn violated(model: &Model) -> impl Iterator<Item = Property> {
    protocol::properties(model).into_iter().filter(|it| matches!(it.verdict, Verdict::Broken(_)))
}

/// Returns a mark for each event that violates a property of the open protocol.
pub(super) fn violations(model: &Model) -> Vec<Broken> {
    if let Some(comparison) = drawing::comparison(model) {
        let asked = drawing::illustration::asked_event(model);
        return super::drawing::marks(&comparison, asked, model.view.overlays.contains(&"stamps"));
    }
    let mark = |property: Property| {
        let Verdict::Broken(Some(event)) = property.verdict else { return None };
        let name = translate(&property.name);
        let (says, tone) = match property.is_harmless() {
            true => (say!("protocol.harmless", name), Tone::Dim),
            false => (say!("protocol.violated", name), Tone::Lost),
        };
        let trace = model.trace();
        let is_shown_value =
            protocol::current(model)?.run.picture.spotlight.iter().any(|it| it.is_like(trace, event));
        let against = decisive::overwritten(trace, event).filter(|_| is_shown_value);
        Some(Broken { event, against, says, tone, fault: None })
    };
    violated(model).filter(Property::is_violated).filter_map(mark).collect()
}
