//! The camera: the width holds all up to the answer, and lanes and rows that a step does not need are left out.

use std::sync::OnceLock;

use lightcone_analysis::instrument::{InstrumentKind, InstrumentSpec};
use lightcone_analysis::plots::Plot;
use lightcone_course::lesson::{Moment, StepKind};
use lightcone_course::scenes::{Evidence, RunSpec, plots};
use lightcone_diagram::{CardView, is_left_out};
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::{Act, Engine, SpanKind, Trace, Widget};

use crate::Model;
use crate::lesson::Stop;
use crate::picture::staging::MAX_PREVIEWED;

/// With more nodes than this, cards are not previewed and keep their empty rows.
const MAX_NODES: usize = 12;

type Frame = (TrueTime, TrueTime);

/// What the camera knows of a step in advance, from the step's own runs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Camera {
    /// The instant of the question.
    asked: Option<TrueTime>,
    /// Whether the goal is to drag something, which needs room and a scale that stays.
    is_fixed: bool,
    /// The lanes that have nothing in the frame and are not named.
    idle: Vec<NodeId>,
    /// The rows that are empty all through the frame, by node and place.
    empty: Vec<(NodeId, usize)>,
    /// The same up to the question. Which rows fill later would tell the answer.
    empty_when_asked: Vec<(NodeId, usize)>,
    /// Whether a link is cut or may be.
    pub(crate) has_cut: bool,
    /// The chart of the step's `before` run, with which its answer is compared.
    pub(crate) chart_before: Option<Plot>,
    /// The place of the caption over a goal's solution, once it was needed.
    pub(crate) success: OnceLock<Option<usize>>,
}

impl Camera {
    /// The camera of beats that end at this instant. They say themselves what is left out.
    pub(in crate::lesson) fn of_beats(end: TrueTime, has_cut: bool) -> Self {
        Self { asked: Some(end), has_cut, ..Self::default() }
    }
}

/// Whether time runs along an instrument.
pub(crate) fn has_time_axis(spec: &InstrumentSpec) -> bool {
    use InstrumentKind::{Clocks, Cut, History, Roles, Waits};
    matches!(spec.kind, Clocks | Cut | History | Roles | Waits)
}

impl Model {
    /// Previews a step whose frame and lanes are set.
    pub(in crate::lesson) fn camera(&self, moment: &Moment) -> Camera {
        let is_delay = moment.solving_actions().iter().any(|action| matches!(action.act, Act::Delay(..)));
        let by_hand = self.guide().staging().map_or(&[][..], |it| &it.by_hand);
        let mut camera = Camera {
            asked: Stop::of_question(moment).map(|asked| asked.now),
            is_fixed: moment.drag.is_some() || moment.beat.is_some() || is_delay && by_hand.is_empty(),
            has_cut: by_hand.iter().any(|control| control == "cut") && !self.guide().is_cluster(),
            chart_before: chart_before(moment),
            ..Camera::default()
        };
        // Elsewhere the frame moves on, or the learner writes the program.
        let is_known = by_hand.is_empty() && moment.beat.is_none() && moment.look.chart.is_none();
        let Some(frame) = self.guide().frame.filter(|_| is_known) else { return camera };
        let (mut idle, mut empty) = (self.all_lanes(), None);
        let tried = moment.tried.iter().map(|(_, run)| run);
        for run in tried.chain([&moment.run]).chain(&moment.before).chain(&moment.solution) {
            let Some(engine) = preview(run, frame, &mut empty) else { return camera };
            let (trace, lanes) = (engine.trace(), self.all_lanes());
            camera.has_cut |= trace.spans().any(|span| {
                let is_in_frame = span.from <= frame.1 && span.to.is_none_or(|to| frame.0 <= to);
                span.kind == SpanKind::Cut && is_in_frame && span.nodes.iter().all(|it| lanes.contains(it))
            });
            idle.retain(|&node| {
                node.index() < trace.nodes() && !is_busy(trace, node, frame, &moment.look.without)
            });
            if !idle.is_empty() {
                let prose = self.prose(&Evidence::new(&engine, run, false));
                idle.retain(|&node| !self.is_named(moment, &prose, node));
            }
        }
        let mut so_far = None;
        if let Some(asked) = camera.asked.filter(|_| self.guide().asks()) {
            let run = moment.before.as_ref().unwrap_or(&moment.run);
            preview(run, (frame.0, asked.min(frame.1)), &mut so_far);
        }
        Camera {
            idle,
            empty: empty.unwrap_or_default(),
            empty_when_asked: so_far.unwrap_or_default(),
            ..camera
        }
    }

    /// All that the step says, in lower case.
    fn prose(&self, evidence: &Evidence<'_>) -> String {
        let Some(step) = self.guide().present() else { return String::new() };
        let mut prose = format!("{} {}", step.heading, step.text);
        prose.extend(step.choices.iter().map(|choice| choice.text.as_str()));
        let replies = step.choices.iter().map(|choice| &choice.reply);
        prose.extend(replies.chain([&step.result, &step.answer]).map(|said| said.html(evidence)));
        prose.to_ascii_lowercase()
    }

    /// Whether a step names a node. "The replicas" names "Replica 2".
    fn is_named(&self, moment: &Moment, prose: &str, node: NodeId) -> bool {
        let (id, name) = (self.name(node), self.shown_name(node).to_ascii_lowercase());
        prose.contains(name.trim_end_matches(|it: char| it.is_ascii_digit() || it == ' '))
            || moment.look.view_as.as_deref() == Some(id)
            || self.guide().staging().is_some_and(|it| it.cards.iter().any(|(picked, _)| picked == id))
    }

    fn all_lanes(&self) -> Vec<NodeId> {
        let lanes = self.view.drawn_lanes();
        if lanes.is_empty() { NodeId::first(self.trace().nodes()).collect() } else { lanes }
    }

    /// Whether the instrument on screen has an axis of time, which the strip below it shares.
    pub(crate) fn has_timed_instrument(&self) -> bool {
        self.instrument().is_some_and(has_time_axis)
    }

    /// Whether the step's own picture is shown, and no counterexample.
    fn is_step_pictured(&self) -> bool {
        crate::lab::continued::pictures_step(self) && !self.shows_search_result()
    }

    /// The part of a frame that fills the width: up to the present, and at least up to where a playback will end.
    pub(crate) fn filmed(&self, (from, to): Frame) -> Frame {
        let (guide, moment) = (self.guide(), self.present_moment().filter(|_| self.is_step_pictured()));
        let is_to_scale = moment.is_some_and(|moment| moment.look.window.is_some())
            && guide.staging().is_some_and(|staging| staging.is_true_scale);
        if moment.is_some() && guide.camera.is_fixed
            || is_to_scale
            || self.has_timed_instrument()
            || crate::aids::fixes_scale(self)
        {
            return (from, to);
        }
        let asked = guide.camera.asked.filter(|asked| from < *asked);
        let target = self.lesson.target().map(|target| target.now);
        let least = moment.and_then(|moment| match guide.kind() {
            StepKind::Question | StepKind::Search => asked.max(target),
            StepKind::Text => None,
            _ => asked.filter(|_| self.session.is_run_of(&moment.run)),
        });
        let end = self.shown_now().max(least.max(guide.replay.end()).unwrap_or(from));
        (from, if from < end { end.min(to) } else { to })
    }

    /// The lanes beside a step, in order; all if there are none. An idle lane is back once the learner gives it something.
    pub(crate) fn needed_lanes(&self) -> Vec<NodeId> {
        let (idle, mut lanes) = (&self.guide().camera.idle, self.all_lanes());
        let is_own =
            self.is_step_pictured() && self.present_moment().is_some() && self.instrument().is_none();
        let count = lanes.len();
        if let Some(frame) = self.guide().frame.filter(|_| is_own && crate::aids::twins(self).is_none()) {
            lanes.retain(|node| !idle.contains(node) || is_busy(self.trace(), *node, frame, self.left_out()));
        }
        if lanes.len() < 2 {
            lanes = self.all_lanes();
        }
        lanes.retain(|node| {
            self.guide().absent().iter().all(|id| self.trace().names().get(node.index()) != Some(id))
        });
        if (1..count).contains(&lanes.len()) { lanes } else { self.view.drawn_lanes() }
    }

    /// How many lanes the picture beside a step has.
    #[doc(hidden)]
    pub fn lane_count(&self) -> usize {
        match self.needed_lanes().len().max(seats(self).len()) {
            0 => self.trace().nodes(),
            count => count,
        }
    }

    /// Leaves out the rows that are empty all through the step, or up to its question while it `is_asked`, unless it picks them.
    pub(crate) fn drop_empty_rows(&self, cards: &mut [CardView], is_asked: bool) {
        let camera = &self.guide().camera;
        let empty = if is_asked { &camera.empty_when_asked } else { &camera.empty };
        for &(node, place) in empty.iter().rev().filter(|_| self.is_step_pictured()) {
            let Some(card) = cards.get_mut(node.index()) else { continue };
            let is_picked =
                self.picked_rows().iter().any(|(id, rows)| id == self.name(node) && !rows.is_empty());
            if !is_picked && !card.is_traitor && card.rows.get(place).is_some_and(|row| is_empty(&row.widget))
            {
                card.rows.remove(place);
            }
        }
    }
}

fn chart_before(moment: &Moment) -> Option<Plot> {
    let (id, run) = moment.look.chart.as_ref().zip(moment.before.as_ref())?;
    plots::of(run.scene.id, moment.reach_question()?.engine.trace()).into_iter().find(|plot| plot.id == id)
}

/// In beats, the lanes together with those that have yet to appear. Empty where no place is kept free.
pub(crate) fn seats(model: &Model) -> Vec<NodeId> {
    let guide = model.guide();
    let Some(last) = guide.beats().last().filter(|_| guide.is_in_beats()) else { return Vec::new() };
    let mut seats = model.all_lanes();
    seats.retain(|node| {
        node.index() < model.trace().nodes()
            && last.staged.staging.absent.iter().all(|id| id != model.name(*node))
    });
    seats
}

/// Runs to the end of a frame, and keeps of `empty` the rows that stay empty in it. `None` if the run is too long.
fn preview(run: &RunSpec, (from, to): Frame, empty: &mut Option<Vec<(NodeId, usize)>>) -> Option<Engine> {
    let mut engine = run.start();
    loop {
        let is_seen = engine.next_at().is_none_or(|next| from <= next) && engine.trace().nodes() <= MAX_NODES;
        if is_seen && empty.as_ref().is_none_or(|rows| !rows.is_empty()) {
            let mut now = Vec::new();
            for card in engine.cards(engine.now()) {
                let rows = card.rows.iter().enumerate().filter(|(_, row)| is_empty(&row.widget));
                now.extend(rows.map(|(place, _)| (card.node, place)));
            }
            now.retain(|row| empty.as_ref().is_none_or(|rows| rows.contains(row)));
            *empty = Some(now);
        }
        if engine.step().is_err() || engine.now() > to {
            return Some(engine);
        }
        if engine.trace().len() > MAX_PREVIEWED {
            return None;
        }
    }
}

/// Whether a lane has something in a frame: an event, a message on its way to it, a fault or a state.
fn is_busy(trace: &Trace, node: NodeId, (from, to): Frame, without: &[String]) -> bool {
    let events = trace.events().rev().take_while(|&event| from <= trace.at(event));
    let mut own = events.filter(|&event| {
        let is_addressed = trace.message(event).is_some_and(|message| trace.receiver(message) == node);
        trace.at(event) <= to && (trace.node(event) == node || is_addressed)
    });
    let lasts = |begin: TrueTime, end: Option<TrueTime>| begin <= to && end.is_none_or(|end| from <= end);
    own.any(|event| !is_left_out(trace, without, event))
        || trace.spans().any(|span| span.nodes.contains(&node) && lasts(span.from, span.to))
        || trace.notes().any(|note| note.node == node && lasts(note.from, note.to))
}

fn is_empty(widget: &Widget) -> bool {
    match widget {
        Widget::Value(item) => item.text.is_empty(),
        Widget::Keys(keys) => keys.iter().all(Option::is_none),
        Widget::Queue(items) => items.is_empty(),
        Widget::Timer(left) => left.is_none(),
        Widget::Tally { votes, .. } => votes.is_empty(),
        Widget::Log(entries) => entries.is_empty(),
        _ => false,
    }
}
