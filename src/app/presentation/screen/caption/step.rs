//! Describes the step on screen in a diagram of dots: what the nodes did, what was done to the network, and which
//! message was lost.
//!
//! Several turns can share a time, so everything is assigned to a step by its turn where the trace records one.

use lightcone_analysis::dots::Dots;
use lightcone_diagram::defended;
use lightcone_engine::base::{EventId, MessageId, TrueTime};
use lightcone_engine::sim::{Act, Action, EventKind, MessageState, Trace};
use lightcone_words::say;

use super::{MAX_LOOKED_AT, brief, sentence};
use crate::logic::lab::rules;
use crate::presentation::screen::done;
use crate::{Model, ViewAs};

/// Describes the turn at which the run has stopped. During playback and between two turns, it describes the latest
/// turn that changed the picture. Returns `None` if nothing has happened yet.
///
/// `is_seen` accepts the events that the observer can see, and `is_on_lane` those of the nodes that have a lane.
pub(super) fn describe(
    model: &Model,
    dots: &Dots,
    is_seen: &dyn Fn(EventId) -> bool,
    is_on_lane: &dyn Fn(EventId) -> bool,
) -> Option<String> {
    let is_drawn = |event| is_seen(event) && is_on_lane(event) && dots.index(event).is_some();
    let steps = Steps { model, dots, is_drawn: &is_drawn };
    let (trace, turn) = (model.trace(), model.position().turn);
    let is_at_turn = turn > 0 && !model.is_moving() && model.shown_now() == trace.turn_at(turn);
    let latest = steps.latest_before(turn + 1);
    if latest == Some(turn) {
        return Some(steps.describe(turn));
    }
    if is_at_turn && let Some(event) = events_of(trace, turn).find(|event| is_seen(*event)) {
        return Some(say!("caption.hidden", what = brief::turn(model, event, is_seen)));
    }
    let is_recent = |at| match is_at_turn {
        true => at == trace.turn_at(turn),
        false => latest.is_some_and(|latest| at > trace.turn_at(latest)),
    };
    if let Some(message) = steps.loss(&|_, at| is_recent(at)) {
        return Some(sentence(&brief::lost(model, message)));
    }
    match model.view.view_as {
        _ if !is_at_turn => latest.map(|latest| steps.describe(latest)),
        ViewAs::Outside => Some(say!("caption.no-event").to_owned()),
        ViewAs::Node(own, _) => Some(say!("said.notices-nothing", own = model.shown_name(own))),
    }
}

/// The steps of a run up to its current position. A step is a turn with a drawn event or with an action.
struct Steps<'a> {
    model: &'a Model,
    dots: &'a Dots,
    is_drawn: &'a dyn Fn(EventId) -> bool,
}

impl Steps<'_> {
    fn latest_before(&self, turn: u64) -> Option<u64> {
        let trace = self.model.trace();
        let events = trace.events().rev().take(MAX_LOOKED_AT).filter(|event| (self.is_drawn)(*event));
        let of_event = events.map(|event| trace.turn_of(event)).find(|own| *own < turn);
        of_event.max(self.actions().map(|action| action.after_turn).rfind(|own| *own < turn))
    }

    fn describe(&self, turn: u64) -> String {
        let (model, trace) = (self.model, self.model.trace());
        let drawn = events_of(trace, turn).filter(|event| (self.is_drawn)(*event));
        let mut dots = Vec::from_iter(drawn.filter_map(|event| Some(self.dots.get(event)?.first)));
        dots.dedup();
        // Several actions can follow one turn, but there is space only for two dots. A fault must not seem to last.
        if dots.len() > 2 {
            let kept = usize::from(!matches!(trace.kind(dots[0]), EventKind::Crash | EventKind::Pause));
            dots.drain(kept..dots.len() - 2 + kept);
        }
        let mut sentences = Vec::new();
        for first in dots {
            let is_own = |event| (self.is_drawn)(event) && self.dots.index(event) == self.dots.index(first);
            // The fixed sentence of a step without a handler is too long to share the headline with another.
            let reason = rules::explain(model, first).filter(|it| !it.lines.is_empty()).map(|it| it.sentence);
            sentences.push(reason.unwrap_or_else(|| sentence(&brief::turn(model, first, &is_own))));
        }
        // The trace gives a loss a time but no turn. One that happens in flight belongs to the next step.
        let previous = self.latest_before(turn);
        let since = previous.map(|previous| trace.turn_at(previous));
        let is_new = |sent, at| {
            at <= trace.turn_at(turn) && (trace.turn_of(sent) == turn || since.is_none_or(|since| since < at))
        };
        let loss = self.loss(&is_new);
        // *Step* leaves the start without stopping at its actions, so the first step reports a partition there.
        let is_own = |action: &&Action| {
            action.after_turn == turn
                || previous == Some(0) && action.after_turn == 0 && changes_links(&action.act)
        };
        let acts = self.actions().filter(is_own).map(|action| &action.act);
        let is_told = |act: &Act| match act {
            Act::Crash(_)
            | Act::Restart(_)
            | Act::Wipe(_)
            | Act::Pause(_)
            | Act::Resume(_)
            | Act::SetClock(..) => !sentences.is_empty(),
            Act::Drop(_) => loss.is_some(),
            _ => false,
        };
        let act = acts.filter(|act| !is_told(act)).max_by_key(|act| changes_links(act));
        sentences.extend(act.map(|act| done(model, act)));
        sentences.extend(loss.map(|message| sentence(&brief::lost(model, message))));
        sentences.join(" ")
    }

    /// Returns the actions so far, except those that only set up the run or let time pass. A node sees none.
    fn actions(&self) -> impl DoubleEndedIterator<Item = &Action> {
        let count =
            if self.model.view.view_as == ViewAs::Outside { self.model.position().actions } else { 0 };
        let all = self.model.engine().tape().actions().iter().take(count);
        all.filter(|it| !it.act.is_timing() && !matches!(it.act, Act::Only { .. } | Act::Plan(_)))
    }

    /// Returns the drawn message that was lost last, among those whose send event and time of loss `is_wanted`
    /// accepts. A node sees no loss.
    fn loss(&self, is_wanted: &dyn Fn(EventId, TrueTime) -> bool) -> Option<MessageId> {
        if self.model.view.view_as != ViewAs::Outside {
            return None;
        }
        let trace = self.model.trace();
        let mut losses = trace.fates().rev().take(MAX_LOOKED_AT).filter(|it| defended::is_drawn(trace, it));
        let loss = losses.find(|it| {
            trace.sent(it.message).is_some_and(|sent| (self.is_drawn)(sent) && is_wanted(sent, it.at))
                && (trace.state(it.message) == MessageState::Lost || defended::resends(trace, it.message) > 0)
        });
        loss.map(|it| it.message)
    }
}

fn events_of(trace: &Trace, turn: u64) -> impl Iterator<Item = EventId> {
    trace.events_from(trace.turn_first(turn).index()).take_while(move |event| trace.turn_of(*event) == turn)
}

const fn changes_links(act: &Act) -> bool {
    matches!(act, Act::Partition { .. } | Act::Join { .. } | Act::Cut { .. } | Act::Heal { .. })
}
