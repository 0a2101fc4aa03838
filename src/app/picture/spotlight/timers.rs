//! Finds the handler that set a timer. A trace does not record it, so a replay watches the nodes' timers.

use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Engine, EventKind};

/// No more events than these are replayed. A chain of triggers ends at a later timer.
const MAX_REPLAYED: usize = 4_000;

/// A timer as it was last set.
struct Setting {
    name: String,
    nth: u32,
    due: TrueTime,
    /// The last event of the handler that set it; `None` if that recorded none.
    by: Option<EventId>,
}

/// The replay of one run, as far as it was needed.
#[derive(Default)]
pub(crate) struct TimerCache {
    replay: Option<Engine>,
    /// By node.
    settings: Vec<Vec<Setting>>,
    /// For each timer event, the last event of the handler that set the timer.
    setters: BTreeMap<EventId, EventId>,
}

impl TimerCache {
    /// Forgets the replay if it is of another run.
    pub(super) fn follow(&mut self, engine: &Engine) {
        let is_same = |own: &Engine| Arc::ptr_eq(own.setup(), engine.setup()) && own.tape() == engine.tape();
        if !self.replay.as_ref().is_some_and(is_same) {
            *self = Self::default();
        }
    }

    /// The last event of the handler that set the timer of this timer event.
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

    /// Notes the timers that ran out and those that were set, since the trace had `known` events.
    fn note(&mut self, replay: &Engine, known: usize) {
        let trace = replay.trace();
        self.settings.resize_with(trace.nodes(), Vec::new);
        for event in trace.events_from(known).filter(|&event| trace.kind(event) == EventKind::Timer) {
            let settings = &mut self.settings[trace.node(event).index()];
            let is_it = |it: &Setting| {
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
                    None => settings.push(Setting { name: name.to_owned(), nth, due, by }),
                }
            }
        }
    }
}
