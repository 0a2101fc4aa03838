//! Finds the handler that set a timer. The trace does not record this, so the run is replayed while the
//! nodes' timers are observed.

use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Engine, EventKind};

/// Maximum number of events to replay. Timers that fire later are not traced back to their cause.
const MAX_REPLAYED: usize = 4_000;

/// The most recent setting of a timer.
struct TimerSetting {
    name: String,
    nth: u32,
    due: TrueTime,
    /// The last event of the handler that set the timer, or `None` if that handler recorded no events.
    by: Option<EventId>,
}

/// An on-demand replay of a run that records which handler set each timer.
#[derive(Default)]
pub(crate) struct TimerCache {
    replay: Option<Engine>,
    /// The timers that each node has set, indexed by node.
    settings: Vec<Vec<TimerSetting>>,
    /// For each timer event, the last event of the handler that set the timer.
    setters: BTreeMap<EventId, EventId>,
}

impl TimerCache {
    /// Clears the cache if it belongs to a different run from `engine`.
    pub(super) fn follow(&mut self, engine: &Engine) {
        let is_same = |own: &Engine| Arc::ptr_eq(own.setup(), engine.setup()) && own.tape() == engine.tape();
        if !self.replay.as_ref().is_some_and(is_same) {
            *self = Self::default();
        }
    }

    /// Returns the last event of the handler that set the timer that fired in the event `timer`.
    pub(super) fn setter(&mut self, engine: &Engine, timer: EventId) -> Option<EventId> {
        if timer.index() >= MAX_REPLAYED {
            return None;
        }
        let mut replay = self.replay.take().unwrap_or_else(|| {
            let replay = Engine::with_tape(Arc::clone(engine.setup()), engine.tape().clone(), true);
            self.note(&replay, 0);
            replay
        });
        while replay.trace().len() <= timer.index() {
            let known = replay.trace().len();
            if !matches!(replay.follow_tape(), Ok(true)) && replay.step().is_err() {
                break;
            }
            self.note(&replay, known);
        }
        self.replay = Some(replay);
        self.setters.get(&timer).copied()
    }

    /// Records the timers that have fired or been set since the trace had `known` events.
    fn note(&mut self, replay: &Engine, known: usize) {
        let trace = replay.trace();
        self.settings.resize_with(trace.nodes(), Vec::new);
        for event in trace.events_from(known).filter(|&event| trace.kind(event) == EventKind::Timer) {
            let settings = &mut self.settings[trace.node(event).index()];
            let is_it = |it: &TimerSetting| {
                Some(it.nth) == trace.label_number(event) && it.name == trace.label_word(event)
            };
            if let Some(by) = settings.iter().rposition(is_it).and_then(|place| settings.remove(place).by) {
                self.setters.insert(event, by);
            }
        }
        for (node, settings) in NodeId::first(trace.nodes()).zip(&mut self.settings) {
            let by = trace.last_of(node).filter(|event| event.index() >= known);
            for (name, nth, left) in replay.timers(node) {
                let due = replay.now() + left;
                match settings.iter_mut().rfind(|it| it.nth == nth && it.name == name) {
                    Some(setting) if setting.due == due => {}
                    Some(setting) => (setting.due, setting.by) = (due, by),
                    None => settings.push(TimerSetting { name: name.to_owned(), nth, due, by }),
                }
            }
        }
    }
}
