//! The camera fits the run up to a step's answer into the picture's width, and hides lanes and card rows that
//! the step does not need.

use lightcone_analysis::plots::Plot;
use lightcone_course::lesson::{ShownRun, Task};
use lightcone_course::scenes::{Evidence, RunSpec, plots};
use lightcone_diagram::{CardView, is_left_out};
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::{Act, Engine, SpanKind, Trace, Widget};

use crate::logic::lab::continued;
use crate::logic::lesson::Stop;
use crate::logic::lesson::frame::aids;
use crate::logic::queries::subject::Subject;
use crate::state::lesson::display::Camera;
use crate::state::lesson::picture::has_time_axis;
use crate::{Model, Phase};

/// The largest run, in nodes, for which empty fields are detected and hidden in the nodes' state panels.
const MAX_NODES: usize = 12;

pub(crate) type Frame = (TrueTime, TrueTime);

impl Camera {
    /// Creates the layout for a lesson step's introductory animations (beats), which end at time `end`. It
    /// hides nothing, because each animation specifies what to hide.
    pub(in crate::logic::lesson) fn of_beats(end: TrueTime, has_cut: bool) -> Self {
        Self { asked: Some(end), has_cut, ..Self::default() }
    }
}

impl Model {
    /// Computes a lesson step's layout (camera), such as which idle nodes to hide, by simulating its runs in
    /// advance. The time range and the displayed nodes must already be set.
    pub(in crate::logic::lesson) fn camera(&self, shown: &ShownRun) -> Camera {
        let task = self.pictured_task();
        let is_delay = task.solving_actions(shown).iter().any(|action| matches!(action.act, Act::Delay(..)));
        let by_hand = task.hand_actions();
        let mut camera = Camera {
            asked: Stop::of_question(shown).map(|asked| asked.now),
            is_fixed: shown.controls.drag.is_some()
                || task.game().is_some()
                || is_delay && by_hand.is_empty(),
            has_cut: by_hand.iter().any(|control| control == "cut") && !self.guide().is_cluster(),
            chart_before: chart_before(shown),
            ..Camera::default()
        };
        // In other steps the frame moves or the learner writes the program, so a preview is impossible.
        let is_known = by_hand.is_empty() && task.game().is_none() && shown.picture.chart.is_none();
        let Some(frame) = self.guide().frame.filter(|_| is_known) else { return camera };
        let (mut idle, mut empty) = (self.all_lanes(), None);
        let tried = task.tried().iter().map(|(_, run)| run);
        for run in tried.chain([&shown.spec]).chain(&shown.before).chain(task.solution()) {
            let Some(engine) = preview(run, frame, &mut empty) else { return camera };
            let (trace, lanes) = (engine.trace(), self.all_lanes());
            camera.has_cut |= trace.spans().any(|span| {
                let is_in_frame = span.from <= frame.1 && span.to.is_none_or(|to| frame.0 <= to);
                span.kind == SpanKind::Cut && is_in_frame && span.nodes.iter().all(|it| lanes.contains(it))
            });
            idle.retain(|&node| {
                node.index() < trace.nodes() && !is_busy(trace, node, frame, &shown.picture.without)
            });
            if !idle.is_empty() {
                let prose = self.prose(&Evidence::new(&engine, run, false));
                idle.retain(|&node| !self.is_named(shown, &prose, node));
            }
        }
        let mut so_far = None;
        if let Some(asked) = camera.asked.filter(|_| self.guide().asks()) {
            let run = shown.before.as_ref().unwrap_or(&shown.spec);
            preview(run, (frame.0, asked.min(frame.1)), &mut so_far);
        }
        Camera {
            idle,
            empty: empty.unwrap_or_default(),
            empty_when_asked: so_far.unwrap_or_default(),
            ..camera
        }
    }

    /// Returns all of the step's text, in lower case.
    fn prose(&self, evidence: &Evidence<'_>) -> String {
        let Some(step) = self.guide().present() else { return String::new() };
        let mut prose = format!("{} {}", step.text.heading, step.text.body);
        prose.extend(step.text.choices.iter().map(|choice| choice.text.as_str()));
        let replies = step.text.choices.iter().map(|choice| &choice.reply);
        prose.extend(replies.chain([&step.text.result, &step.text.answer]).map(|said| said.html(evidence)));
        prose.to_ascii_lowercase()
    }

    /// Returns whether the step mentions `node`. Trailing numbers are ignored, so "the replicas" mentions
    /// "Replica 2".
    fn is_named(&self, shown: &ShownRun, prose: &str, node: NodeId) -> bool {
        let (id, name) = (self.name(node), self.shown_name(node).to_ascii_lowercase());
        prose.contains(name.trim_end_matches(|it: char| it.is_ascii_digit() || it == ' '))
            || shown.picture.view_as.as_deref() == Some(id)
            || shown.picture.cards.iter().any(|(picked, _)| picked == id)
    }

    fn all_lanes(&self) -> Vec<NodeId> {
        let lanes = self.view.drawn_lanes();
        if lanes.is_empty() { NodeId::first(self.trace().nodes()).collect() } else { lanes }
    }

    /// Returns whether the specialised view on screen has a time axis. If so, it shares that axis with the
    /// space-time diagram below it.
    pub(crate) fn has_timed_instrument(&self) -> bool {
        self.instrument().is_some_and(has_time_axis)
    }

    /// Returns whether the picture shows the step's own run and not a counterexample.
    fn is_step_pictured(&self) -> bool {
        continued::pictures_step(self) && !self.shows_search_result()
    }

    /// Returns the part of the time range `(from, to)` that should fill the diagram's width. It ends at the
    /// current time or at the point where playback will stop, whichever is later.
    pub(crate) fn fitted_window(&self, (from, to): Frame) -> Frame {
        let (guide, shown) = (self.guide(), self.present_run().filter(|_| self.is_step_pictured()));
        let is_to_scale = shown.is_some_and(|shown| shown.picture.window.is_some())
            && guide.picture().is_some_and(|picture| picture.is_true_scale);
        // A run that meets its deadline would fill only a part of a window that is wide enough for a late one.
        let deadline = guide.picture().and_then(|picture| picture.aids.deadline).filter(|_| is_to_scale);
        if shown.is_some() && guide.camera.is_fixed
            || is_to_scale && deadline.is_none()
            || self.has_timed_instrument()
            || aids::fixes_scale(self)
        {
            return (from, to);
        }
        let asked = guide.camera.asked.filter(|asked| from < *asked);
        let target = self.lesson.target().map(|target| target.now);
        let target = target.filter(|_| deadline.is_none() || guide.phase != Phase::Asked);
        let min = shown.and_then(|shown| match guide.task() {
            Task::Question(_) | Task::Search(_) => asked.max(target),
            Task::Text => None,
            _ => asked.filter(|_| self.session.is_run_of(&shown.spec)),
        });
        let min = min.max(deadline);
        let end = self.shown_now().max(min.max(guide.replay.end()).max(guide.camera.end).unwrap_or(from));
        (from, if from < end { end.min(to) } else { to })
    }

    /// Returns the lanes to show for the current step, in order. An empty list means all lanes. An idle lane
    /// reappears once the learner causes activity on it.
    pub(crate) fn needed_lanes(&self) -> Vec<NodeId> {
        let (idle, mut lanes) = (&self.guide().camera.idle, self.all_lanes());
        let is_own = self.is_step_pictured() && self.present_run().is_some() && self.instrument().is_none();
        let count = lanes.len();
        if let Some(frame) = self.guide().frame
            && is_own
            && aids::twins(self).is_none()
        {
            lanes.retain(|node| {
                !idle.contains(node) || is_busy(self.trace(), *node, frame, self.hidden_labels())
            });
        }
        if lanes.len() < 2 {
            lanes = self.all_lanes();
        }
        lanes.retain(|node| {
            self.guide().absent().iter().all(|id| self.trace().names().get(node.index()) != Some(id))
        });
        if (1..count).contains(&lanes.len()) { lanes } else { self.view.drawn_lanes() }
    }

    /// Returns the number of lanes in the current step's picture.
    pub fn lane_count(&self) -> usize {
        match self.needed_lanes().len().max(reserved_lanes(self).len()) {
            0 => self.trace().nodes(),
            count => count,
        }
    }

    /// Removes the fields that stay empty throughout the lesson step from the nodes' state panels (`cards`).
    /// If `is_asked`, only the time up to the step's question counts. Fields that the step explicitly lists
    /// are kept.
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

fn chart_before(shown: &ShownRun) -> Option<Plot> {
    let (id, run) = shown.picture.chart.as_ref().zip(shown.before.as_ref())?;
    plots::of(run.scene.id, shown.reach_question()?.engine.trace()).into_iter().find(|plot| plot.id == id)
}

/// Returns the nodes to reserve space for during a lesson step's introductory animations. This includes nodes
/// that appear only in a later animation. Empty if no animation is on screen.
pub(crate) fn reserved_lanes(model: &Model) -> Vec<NodeId> {
    let guide = model.guide();
    let Some(last) = guide.beats().last().filter(|_| guide.is_in_beats()) else { return Vec::new() };
    let mut seats = model.all_lanes();
    seats.retain(|node| {
        node.index() < model.trace().nodes()
            && last.run().is_none_or(|shown| shown.picture.absent.iter().all(|id| id != model.name(*node)))
    });
    seats
}

/// Simulates `run` up to the time `to`, or returns `None` if that takes too many events. Narrows `empty` to
/// the node state fields, as `(node, row index)`, that have no value between `from` and `to`.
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

/// Returns whether `node` has any activity in a time window: an event, an incoming message, a fault or a
/// recorded state.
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

/// Maximum number of events simulated ahead for layout. A longer run is drawn with a linear time axis.
pub(crate) const MAX_PREVIEWED: usize = 4_000;

impl Model {
    pub(crate) fn picked_rows(&self) -> &[(String, Vec<String>)] {
        if let Some(picture) = self.run_kind().picture() {
            return &picture.cards;
        }
        match self.guide().picture().filter(|it| continued::pictures_step(self) && !it.cards.is_empty()) {
            Some(picture) => &picture.cards,
            None => match self.counterexample() {
                Some(found) => &found.rows,
                None if Subject::of(self).own_program().is_some() => self.session.card_rows(),
                None => &[],
            },
        }
    }
}
