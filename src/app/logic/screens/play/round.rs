//! One run of the shop, addressed by simulation time.
//!
//! The engine cannot report the time of its next turn without executing it, so a second copy of the run, the
//! *preview*, follows the same tape further ahead. The preview also keeps the axis of an order's diagram
//! fixed while the order plays.

use std::cell::RefCell;
use std::sync::Arc;

use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::shop::{self, Defence, Flip, Ledger, Loss, Order, Parcel, THINK};
use lightcone_diagram::exchange::SIMULTANEOUS;
use lightcone_engine::base::{Duration, EventId, MessageId, TrueTime};
use lightcone_engine::sim::{Act, Engine, MessageState, Position, Recording, Tape, Trace};

use super::find_order;
use super::replay::{Comparison, Replay};
use crate::state::view;
use crate::{FORMAT, Link};

/// How far the run is simulated beyond the displayed time. This is long enough for an order to finish, even
/// with backoff at the default timeout.
pub(super) const PREVIEW: Duration = Duration::secs(30);
/// Maximum number of cached replays: one per defence, and one for the last switch change.
const MAX_REPLAYS: usize = Defence::ALL.len() + 1;

/// The switch change or setting to leave out when replaying the run, to find out what difference it made.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Without {
    /// The switch change with this index in the ledger.
    Flip(usize),
    /// A defence that was enabled from the start of the run.
    Setting(Defence),
}

/// A recording of the shop and its ledger of orders.
struct Run {
    recording: Recording,
    ledger: Ledger,
}

impl Run {
    fn new(spec: &RunSpec) -> Self {
        let recording = Recording::with_tape(Arc::new(spec.setup()), spec.tape.clone());
        Self { ledger: Ledger::of(recording.engine()), recording }
    }

    fn trace(&self) -> &Trace {
        self.recording.engine().trace()
    }

    /// Seeks to `turn` and applies the acts recorded there.
    fn seek(&mut self, turn: u64) {
        let is_back = turn < self.recording.position().turn;
        // If the run ends before `turn`, it stops at its end.
        let _ = self.recording.seek(Position { turn, actions: usize::MAX });
        if is_back {
            self.ledger = Ledger::of(self.recording.engine());
        } else {
            self.ledger.sync(self.recording.engine());
        }
    }
}

/// A visitor's action during an order, which is repeated when the order is replayed.
enum Intervention {
    Flip(Flip),
    Loss(Parcel),
}

/// A run of the shop, and the time at which it is displayed.
pub struct Round {
    spec: RunSpec,
    shown: Run,
    preview: Run,
    now: TrueTime,
    furthest: TrueTime,
    /// Cached comparison replays, created lazily so that they do not delay a switch change.
    replays: RefCell<Vec<(Without, Replay)>>,
}

impl Round {
    pub(super) fn new(spec: RunSpec) -> Self {
        let (shown, preview) = (Run::new(&spec), Run::new(&spec));
        let (now, replays) = (TrueTime::ZERO, RefCell::default());
        let mut round = Self { spec, shown, preview, now, furthest: now, replays };
        round.seek(TrueTime::ZERO);
        round
    }

    /// Restores a run from a link. Returns `None` if it has settings or acts that the playground's switches
    /// cannot show.
    pub(super) fn of_link(link: &Link) -> Option<Self> {
        let spec = &link.spec;
        let is_own = |act: &Act| match act {
            Act::Assume { fault, .. } => shop::FALLACIES.contains(&fault.as_str()),
            _ => matches!(act, Act::Order { .. } | Act::Idle(_) | Act::Drop(_)),
        };
        if spec.scene.id != shop::SCENE.id || !spec.tape.actions().iter().all(|action| is_own(&action.act)) {
            return None;
        }
        let plain = shop::round(spec.seed.0, Ledger::of(&spec.start()).switches());
        if plain.all_settings() != spec.all_settings() {
            return None;
        }
        let mut round = Self::new(spec.clone());
        round.shown.recording.seek(link.position).ok()?;
        // If the run has changed since the link was made, leave it to the Lab, which explains that.
        if round.shown.trace().hash().short() != link.hash {
            return None;
        }
        round.seek(round.engine().now());
        Some(round)
    }

    pub(super) fn link(&self) -> Link {
        let mut spec = self.spec.clone();
        spec.tape = self.engine().tape().clone();
        Link {
            view: view::view_of(spec.scene),
            spec,
            position: self.shown.recording.position(),
            format: FORMAT,
            hash: self.shown.trace().hash().short(),
        }
    }

    /// Creates the next run, which starts with the current switch settings.
    pub(super) fn next(&self) -> Self {
        Self::new(shop::round(self.spec.seed.0.wrapping_add(1), self.ledger().switches()))
    }

    /// Returns the engine after the last turn at or before [`Self::now`].
    pub fn engine(&self) -> &Engine {
        self.shown.recording.engine()
    }

    pub(super) fn ledger(&self) -> &Ledger {
        &self.shown.ledger
    }

    /// Returns the trace and ledger of the run simulated ahead, assuming no further changes.
    pub(super) fn preview(&self) -> (&Trace, &Ledger) {
        (self.preview.trace(), &self.preview.ledger)
    }

    /// Compares the outcome of order `number` with a replay that omits `without`.
    pub(super) fn compare(&self, number: u32, without: Without) -> Option<Comparison> {
        let mut replays = self.replays.borrow_mut();
        if replays.iter().all(|(other, _)| *other != without) {
            replays.truncate(MAX_REPLAYS - 1);
            replays.insert(0, (without, self.start_replay(without)?));
        }
        let (_, replay) = replays.iter_mut().find(|(other, _)| *other == without)?;
        let actual = (&self.preview.ledger, find_order(&self.preview.ledger, number)?);
        Some(Comparison::of([actual, replay.order(number)?]))
    }

    /// Finds what enabled `defence` for `order`: a switch change or the initial settings. A replay can then
    /// leave that out.
    pub(super) fn without(&self, defence: Defence, order: &Order) -> Without {
        let mut flips = self.ledger().flips().iter().take(order.flips_before);
        flips
            .rposition(|(_, flip)| *flip == Flip::Defence(defence, true))
            .map_or(Without::Setting(defence), Without::Flip)
    }

    fn start_replay(&self, without: Without) -> Option<Replay> {
        let (actual, ledger) = (self.preview.recording.engine(), &self.preview.ledger);
        let (engine, first_flip) = match without {
            Without::Setting(defence) => {
                let dial = format!("{}.{}", shop::SCENE.id, defence.id());
                let mut spec = self.spec.clone().with_dials(&[(&dial, "off")]).ok()?;
                spec.tape = Tape::default();
                (spec.start(), 0)
            }
            Without::Flip(index) => {
                // The tape also has acts that change no switch.
                let mut actions = actual.tape().actions().iter().enumerate();
                let mut found = None;
                for (_, flip) in ledger.flips().get(..=index)? {
                    let acts = flip.acts();
                    found = actions.find(|(_, action)| Some(&action.act) == acts.first());
                }
                let (length, action) = found?;
                let mut engine =
                    Engine::with_tape(Arc::clone(actual.setup()), actual.tape().prefix(length), false);
                while engine.turns() < action.after_turn {
                    engine.step().ok()?;
                }
                while engine.follow_tape().ok()? {}
                (engine, index + 1)
            }
        };
        Some(Replay::new(engine, (actual, ledger), first_flip))
    }

    /// Returns the displayed simulation time.
    pub fn now(&self) -> TrueTime {
        self.now
    }

    /// Returns the latest simulation time that has been displayed on this branch.
    pub fn furthest(&self) -> TrueTime {
        self.furthest
    }

    /// Returns whether all orders have finished, or the run cannot continue.
    pub(super) fn is_over(&self) -> bool {
        let orders = self.ledger().orders();
        self.shown.trace().turns() == self.preview.trace().turns()
            || orders.len() == self.preview.ledger.orders().len()
                && orders.iter().all(|order| order.is_settled)
    }

    pub(super) fn seek(&mut self, to: TrueTime) {
        let actions = self.preview.recording.position().actions;
        while self.preview.trace().now() <= to + PREVIEW && self.preview.recording.step().is_ok() {}
        if self.preview.recording.position().actions != actions {
            self.replays.get_mut().clear();
        }
        self.preview.ledger.sync(self.preview.recording.engine());
        let trace = self.preview.trace();
        let mut turn = self.shown.trace().turns().min(trace.turns());
        while turn > 0 && trace.turn_at(turn) > to {
            turn -= 1;
        }
        while turn < trace.turns() && trace.turn_at(turn + 1) <= to {
            turn += 1;
        }
        self.shown.seek(turn);
        (self.now, self.furthest) = (to, self.furthest.max(to));
    }

    /// Steps to the next or previous time at which an order has an event, considering only the order `only`
    /// if given. Returns the order's number and the event.
    pub(super) fn step(&mut self, is_forwards: bool, only: Option<u32>) -> Option<(u32, EventId)> {
        let (trace, ledger) = self.preview();
        let mut events = std::collections::BTreeMap::new();
        for order in ledger.orders().iter().filter(|order| only.is_none_or(|only| only == order.number)) {
            // Among simultaneous events, a send is the most informative, so it is inserted last.
            let arrivals = order.messages.iter().filter_map(|&message| trace.first_arrival(message));
            let sends = order.messages.iter().filter_map(|&message| trace.sent(message));
            for event in arrivals.chain(order.marks.iter().map(|mark| mark.event)).chain(sends) {
                events.insert(trace.at(event), (order.number, event));
            }
        }
        let mut last: Option<TrueTime> = None;
        events.retain(|&at, _| last.replace(at).is_none_or(|last| at.since(last) >= SIMULTANEOUS));
        let after = |at: TrueTime| events.range(TrueTime(at.0 + 1)..).next();
        let (&at, &found) =
            if is_forwards { after(self.now) } else { events.range(..=self.now).nth_back(1) }?;
        // Stop slightly later, so that a message that was just sent is seen in flight.
        let gap = after(at).map_or(THINK, |(next, _)| next.since(at).min(THINK));
        self.seek(at + Duration(gap.0 / 2));
        Some(found)
    }

    pub(super) fn flip(&mut self, flip: Flip) {
        self.act_now(&flip.acts());
    }

    /// Drops `message`. Returns whether that was possible.
    pub(super) fn lose(&mut self, message: MessageId) -> bool {
        let trace = self.shown.trace();
        let drop = [Act::Drop(trace.message_ref(message, 0))];
        match (trace.state(message), trace.sent(message)) {
            (MessageState::InFlight, _) => self.act_now(&drop),
            // A message without latency is still drawn in flight after it has arrived.
            (MessageState::Arrived, Some(sent)) => {
                let flips = self.ledger().flips().to_vec();
                self.shown.seek(trace.turn_of(sent));
                let kept = self.ledger().flips().len();
                let is_lost = self.act(&drop);
                if is_lost {
                    flips.into_iter().skip(kept).for_each(|(_, flip)| self.flip(flip));
                }
                is_lost
            }
            (MessageState::Arrived | MessageState::Lost, _) => false,
        }
    }

    /// Rewinds to the start of order `number` and applies `change`. The visitor's actions during that order
    /// are repeated.
    pub(super) fn replay(&mut self, number: u32, change: Flip) {
        let Some(order) = find_order(self.ledger(), number).cloned() else { return };
        let until = if order.is_settled { order.changed } else { self.now };
        let is_overridden = |flip: &Flip| match (*flip, change) {
            (Flip::Defence(one, _), Flip::Defence(other, _)) => one == other,
            (Flip::Timeout(_), Flip::Timeout(_)) => true,
            _ => false,
        };
        let flips = self.ledger().flips().iter();
        let during = flips.filter(|(at, flip)| (order.begun..until).contains(at) && !is_overridden(flip));
        let mut interventions: Vec<_> = during.map(|&(at, flip)| (at, Intervention::Flip(flip))).collect();
        for &message in &order.messages {
            if let Some(parcel) =
                self.ledger().parcel(message).filter(|parcel| parcel.loss == Some(Loss::ByHand))
                && let Some(sent) = self.shown.trace().sent(message)
            {
                let at = self.shown.trace().at(sent);
                let index = interventions.partition_point(|(other, _)| *other < at);
                interventions.insert(index, (at, Intervention::Loss(*parcel)));
            }
        }
        self.seek(TrueTime(order.begun.0.saturating_sub(1)));
        self.flip(change);
        for (at, intervention) in interventions {
            match intervention {
                Intervention::Flip(flip) => {
                    self.seek(at.max(self.now));
                    self.flip(flip);
                }
                Intervention::Loss(parcel) => {
                    if let Some((message, sent)) = self.next_like(&parcel) {
                        self.seek(sent);
                        self.lose(message);
                    }
                }
            }
        }
        self.seek(order.begun);
        self.furthest = self.now;
    }

    /// Returns the next message with the same order and kind as `parcel`, and its send time.
    fn next_like(&self, parcel: &Parcel) -> Option<(MessageId, TrueTime)> {
        let (trace, ledger) = self.preview();
        find_order(ledger, parcel.order)?.messages.iter().find_map(|&message| {
            let (other, sent) = (ledger.parcel(message)?, trace.at(trace.sent(message)?));
            (sent > self.now && (other.kind, other.attack) == (parcel.kind, parcel.attack))
                .then_some((message, sent))
        })
    }

    /// Applies `acts` at the displayed time, which may lie between two turns.
    fn act_now(&mut self, acts: &[Act]) -> bool {
        if self.engine().now() < self.now && self.shown.recording.act(&Act::Idle(self.now)).is_ok() {
            let _ = self.shown.recording.step();
        }
        self.act(acts)
    }

    /// Applies `acts` to the run, discarding any actions recorded for later times. Returns whether the engine
    /// accepted all of `acts`.
    fn act(&mut self, acts: &[Act]) -> bool {
        let is_done = acts.iter().all(|act| self.shown.recording.act(act).is_ok());
        self.preview.recording.take_up(self.engine().tape().clone());
        self.preview.ledger = Ledger::of(self.preview.recording.engine());
        self.replays.get_mut().clear();
        self.furthest = self.now;
        self.seek(self.now);
        is_done
    }
}
