//! One run of the shop, addressed by true time.
//!
//! The engine cannot tell when its next turn is without taking it. So a second copy of the run, the preview, follows the same
//! tape some way ahead. It also lets an order's diagram keep its axis while the order plays.

use std::cell::RefCell;
use std::sync::Arc;

use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::shop::{self, Defence, Flip, Ledger, Loss, Order, Parcel, THINK};
use lightcone_diagram::exchange::SIMULTANEOUS;
use lightcone_engine::base::{Duration, EventId, MessageId, TrueTime};
use lightcone_engine::sim::{Act, Engine, MessageState, Position, Recording, Tape, Trace};

use super::find_order;
use super::replay::{Comparison, Replay};
use crate::{FORMAT, Link};

/// Longer than an order with backoff takes at the default timeout.
pub(super) const PREVIEW: Duration = Duration::secs(30);
/// One replay for each defence, and one for the last flip.
const MAX_REPLAYS: usize = Defence::ALL.len() + 1;

/// What a replay leaves out.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Without {
    /// The flip at this place in the ledger.
    Flip(usize),
    /// A defence that the round began with.
    Setting(Defence),
}

/// A run with its ledger.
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

    /// Goes to a turn, and carries out the tape's acts there.
    fn seek(&mut self, turn: u64) {
        let is_back = turn < self.recording.position().turn;
        // A run that ends earlier stands at its end.
        let _ = self.recording.seek(Position { turn, actions: usize::MAX });
        if is_back {
            self.ledger = Ledger::of(self.recording.engine());
        } else {
            self.ledger.sync(self.recording.engine());
        }
    }
}

/// What the visitor did during an order, to be done again in its replay.
enum Intervention {
    Flip(Flip),
    Loss(Parcel),
}

/// A run of the shop at an instant.
pub struct Round {
    spec: RunSpec,
    shown: Run,
    preview: Run,
    now: TrueTime,
    furthest: TrueTime,
    /// Made when first asked for, so that a flip does not wait for them.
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

    /// `None` for a run with settings or acts that the playground's switches cannot show.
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
        // The Lab explains a run that has changed since its link was made.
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
            view: crate::model::view_of(spec.scene),
            spec,
            position: self.shown.recording.position(),
            format: FORMAT,
            hash: self.shown.trace().hash().short(),
        }
    }

    /// The following round, which starts with the present switches.
    pub(super) fn next(&self) -> Self {
        Self::new(shop::round(self.spec.seed.0.wrapping_add(1), self.ledger().switches()))
    }

    /// The engine after the last turn up to [`Self::now`].
    pub fn engine(&self) -> &Engine {
        self.shown.recording.engine()
    }

    pub(super) fn ledger(&self) -> &Ledger {
        &self.shown.ledger
    }

    /// The run as it will go on if nothing is changed.
    pub(super) fn preview(&self) -> (&Trace, &Ledger) {
        (self.preview.trace(), &self.preview.ledger)
    }

    /// How an order ends here and in a replay.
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

    /// What to leave out so that an order runs without one of its defences.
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
            Without::Flip(place) => {
                // The tape also has acts that change no switch.
                let mut actions = actual.tape().actions().iter().enumerate();
                let mut found = None;
                for (_, flip) in ledger.flips().get(..=place)? {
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
                (engine, place + 1)
            }
        };
        Some(Replay::new(engine, (actual, ledger), first_flip))
    }

    /// The instant shown.
    pub fn now(&self) -> TrueTime {
        self.now
    }

    /// The latest instant that has been shown of this branch.
    pub fn furthest(&self) -> TrueTime {
        self.furthest
    }

    /// Whether every order has begun and is settled, or the run cannot go on.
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

    /// Goes to the next or previous instant at which something happens to an order, or to `only` that order. Returns the order and
    /// the event.
    pub(super) fn step(&mut self, is_forwards: bool, only: Option<u32>) -> Option<(u32, EventId)> {
        let (trace, ledger) = self.preview();
        let mut events = std::collections::BTreeMap::new();
        for order in ledger.orders().iter().filter(|order| only.is_none_or(|only| only == order.number)) {
            // Of the events of one instant, a send says most.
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
        // A moment later, so that a message just sent is seen on the wire.
        let gap = after(at).map_or(THINK, |(next, _)| next.since(at).min(THINK));
        self.seek(at + Duration(gap.0 / 2));
        Some(found)
    }

    pub(super) fn flip(&mut self, flip: Flip) {
        self.act_now(&flip.acts());
    }

    /// Says whether the message could be lost.
    pub(super) fn lose(&mut self, message: MessageId) -> bool {
        let trace = self.shown.trace();
        let drop = [Act::Drop(trace.message_ref(message, 0))];
        match (trace.state(message), trace.sent(message)) {
            (MessageState::InFlight, _) => self.act_now(&drop),
            // A message without latency is drawn crossing after it has arrived.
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

    /// Goes back to the start of an order with one more defence. What the visitor did during that order stays on the tape.
    pub(super) fn replay(&mut self, number: u32, defence: Defence) {
        let Some(order) = find_order(self.ledger(), number).cloned() else { return };
        let until = if order.is_settled { order.changed } else { self.now };
        let during = self.ledger().flips().iter().filter(|(at, flip)| {
            (order.begun..until).contains(at) && !matches!(flip, Flip::Defence(other, _) if *other == defence)
        });
        let mut interventions: Vec<_> = during.map(|&(at, flip)| (at, Intervention::Flip(flip))).collect();
        for &message in &order.messages {
            if let Some(parcel) =
                self.ledger().parcel(message).filter(|parcel| parcel.loss == Some(Loss::ByHand))
                && let Some(sent) = self.shown.trace().sent(message)
            {
                let at = self.shown.trace().at(sent);
                let place = interventions.partition_point(|(other, _)| *other < at);
                interventions.insert(place, (at, Intervention::Loss(*parcel)));
            }
        }
        self.seek(TrueTime(order.begun.0.saturating_sub(1)));
        self.flip(Flip::Defence(defence, true));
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

    /// The next message of a parcel's order and kind, and when it will be sent.
    fn next_like(&self, parcel: &Parcel) -> Option<(MessageId, TrueTime)> {
        let (trace, ledger) = self.preview();
        find_order(ledger, parcel.order)?.messages.iter().find_map(|&message| {
            let (other, sent) = (ledger.parcel(message)?, trace.at(trace.sent(message)?));
            (sent > self.now && (other.kind, other.attack) == (parcel.kind, parcel.attack))
                .then_some((message, sent))
        })
    }

    /// Acts at the instant shown, which may lie between two turns.
    fn act_now(&mut self, acts: &[Act]) -> bool {
        if self.engine().now() < self.now && self.shown.recording.act(&Act::Idle(self.now)).is_ok() {
            let _ = self.shown.recording.step();
        }
        self.act(acts)
    }

    /// Puts acts on the tape in place of its future, and says whether the engine took them.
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
