//! The caption above the playground's picture.
//!
//! It stays on the first failed order since the last switch change, until another kind of failure takes over
//! or the failures stop. An order saved by the idempotency key takes precedence over one that is merely late.

use std::cmp::Reverse;

use lightcone_course::scenes::shop::{
    self, Dare, Defence, Explanation, Flip, Ledger, Loss, Order, OrderStatus, Parcel,
};
use lightcone_engine::base::{Duration, EventId, MessageId};
use lightcone_engine::sim::MessageState;
use lightcone_words::say;

use super::replay::Effect;
use super::tally::{compare, comparisons, decided, is_harmed, orders_since_last_flip};
use super::{Round, find_order, labels, lanes, saved};

/// Number of consecutive successful orders after which the caption reports success.
const STREAK: usize = 5;
/// Minimum real time for which the caption stays on an order after its outcome has changed.
const READING_TIME: Duration = Duration::secs(5);

/// Maximum caption length, in characters, that fits on a phone.
const MAX_CHARS: usize = 105;
/// Simulation time between sending a lost message and showing its loss on screen.
pub(super) const FALL: Duration = Duration::millis(400);

/// How well the shop is doing, from best to worst. Sets the caption's colour and the customer's face.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mood {
    /// The order was paid once, and either served on time or saved by the idempotency key.
    Good,
    /// The outcome is not known yet.
    #[default]
    Neutral,
    /// The order is late, costly or at risk.
    Warning,
    /// The order was not served, or was paid twice.
    Bad,
}

/// The playground's caption, and the actions offered with it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Caption {
    /// The caption's text.
    pub text: String,
    /// The severity, which determines the caption's colour.
    pub mood: Mood,
    /// The number of the customer order that the caption describes.
    pub order: Option<u32>,
    /// A defence with which the visitor is invited to replay the order.
    pub remedy: Option<Defence>,
    /// Whether a suitable defence exists but is withheld for the visitor to find.
    pub hides_remedy: bool,
    /// The ID of the lesson that explains the cause.
    pub lesson: Option<&'static str>,
    /// The message sent in the last step, if the visitor can still drop it.
    pub sent: Option<MessageId>,
}

/// The subject of the playground's caption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Topic {
    /// All orders since the last switch change.
    Summary,
    Order(u32),
    /// The order and event that the visitor has just stepped to.
    Event(u32, EventId),
    /// A series of successful orders that completed a challenge (dare). Holds the numbers of the first order,
    /// the last order and, if there is one, an order in which the idempotency key prevented a double charge.
    Streak(u32, u32, Option<u32>),
}

impl Topic {
    /// Chooses the recent order with the worst outcome as the caption's topic, preferring the earliest in a
    /// tie. Falls back to a summary if no order is notable.
    pub(super) fn latest(round: &Round) -> Self {
        let ledger = round.ledger();
        let orders = orders_since_last_flip(ledger);
        let since =
            orders.iter().filter(|order| order.is_settled).nth_back(STREAK - 1).map(|order| order.begun);
        let recent =
            orders.iter().filter(|order| order.outcome == OrderStatus::Open || Some(order.changed) >= since);
        let is_rescued = |order: &Order| explain(round, order).lesson.is_some();
        let is_news = |order: &&Order| {
            mood(round, order) > Mood::Neutral
                || saved::cause(ledger, order).is_some()
                || since.is_none() && order.outcome == OrderStatus::OnTime && is_rescued(order)
        };
        let worst = recent.filter(is_news).max_by_key(|order| {
            let (mood, is_saved) = (mood(round, order), Self::Order(order.number).ends_saved(round));
            (mood == Mood::Bad, is_saved, (!is_saved).then_some((mood, order.outcome)), Reverse(order.number))
        });
        worst.map_or(Self::Summary, |order| Self::Order(order.number))
    }

    /// Returns whether the idempotency key will prevent a double charge for this topic's customer order.
    /// Looks ahead in the simulation, so that the order can be highlighted before its retry reaches the bank.
    fn ends_saved(self, round: &Round) -> bool {
        let ledger = round.preview().1;
        self.order().and_then(|number| saved::cause(ledger, find_order(ledger, number)?)).is_some()
    }

    /// Returns a caption topic that points out the customer orders with which the challenge `dare` was just
    /// completed.
    pub(super) fn proof(dare: Dare, ledger: &Ledger) -> Option<Self> {
        let outcome = match dare {
            Dare::PayForNothing => OrderStatus::NoGoods,
            Dare::PayTwice => OrderStatus::PaidTwice,
            _ => return Self::streak(dare, ledger),
        };
        let order = ledger.orders().iter().rfind(|order| order.is_settled && order.outcome == outcome)?;
        Some(Self::Order(order.number))
    }

    fn streak(dare: Dare, ledger: &Ledger) -> Option<Self> {
        // In the retry storm dare, the storm itself counts as one step of progress.
        let length = dare.progress(ledger).1 as usize - usize::from(dare == Dare::EndStorm);
        let fails = |order: &Order| {
            !order.is_settled || !matches!(order.outcome, OrderStatus::OnTime | OrderStatus::Late)
        };
        let row = ledger.orders().rsplit(fails).find(|row| row.len() >= length)?;
        let row = &row[row.len() - length..];
        let saved =
            row.iter().find(|order| dare == Dare::SurviveLoss && saved::cause(ledger, order).is_some());
        Some(Self::Streak(row.first()?.number, row.last()?.number, saved.map(|order| order.number)))
    }

    /// Returns the topic to show next, given that this one has been shown for `age`.
    pub(super) fn after(self, age: Duration, round: &Round) -> Self {
        let latest = Self::latest(round);
        let harm = |topic: Self| {
            let order = find_order(round.ledger(), topic.order()?)?;
            Some((mood(round, order), order.outcome)).filter(|(mood, _)| *mood > Mood::Neutral)
        };
        let is_held = match (self, harm(self), harm(latest)) {
            (Self::Summary | Self::Event(..), ..) => false,
            (Self::Streak(..), ..) => age < READING_TIME + READING_TIME,
            // This order predates the last switch change and completed a dare, so `latest` will never choose
            // it.
            (Self::Order(number), Some(_), Some(_))
                if orders_since_last_flip(round.ledger()).iter().all(|it| it.number != number) =>
            {
                age < READING_TIME + READING_TIME
            }
            _ if latest.ends_saved(round) => self.ends_saved(round) || age < READING_TIME,
            (_, _, Some((mood, _))) if self.ends_saved(round) => mood < Mood::Bad || age < READING_TIME,
            (_, Some(own), Some(other)) if other == own || other.1 == OrderStatus::Open => true,
            (_, None, Some(_)) if self.mood(round) == Mood::Good => false,
            _ => age < READING_TIME,
        };
        if is_held { self } else { latest }
    }

    pub(super) fn order(self) -> Option<u32> {
        match self {
            Self::Summary => None,
            Self::Streak(.., saved) => saved,
            Self::Order(number) | Self::Event(number, _) => Some(number),
        }
    }

    pub(super) fn mood(self, round: &Round) -> Mood {
        if let Self::Streak(..) = self {
            return Mood::Good;
        }
        let ledger = round.ledger();
        let order = self.order().and_then(|number| find_order(ledger, number));
        order.map_or_else(|| summary(ledger, true).1, |order| mood(round, order))
    }

    pub(super) fn caption(self, round: &Round, is_playing: bool) -> Caption {
        if let Self::Streak(first, last, order) = self {
            let text = match order {
                Some(number) => say!("playground.streak-saved", first, last, number),
                None => say!("playground.streak", first, last),
            };
            return Caption { text, order, mood: Mood::Good, ..Caption::default() };
        }
        let (ledger, trace) = (round.ledger(), round.engine().trace());
        let Some(order) = self.order().and_then(|number| find_order(ledger, number)) else {
            let (text, mood) = summary(ledger, is_playing);
            let text = if mood == Mood::Good { verdict_on_all(round, &text).unwrap_or(text) } else { text };
            return Caption { text, mood, ..Caption::default() };
        };
        let about = Caption { order: Some(order.number), ..Caption::default() };
        if let Self::Event(number, event) = self {
            let can_be_lost = |&message: &MessageId| {
                trace.sent(message) == Some(event) && trace.state(message) != MessageState::Lost
            };
            let text =
                say!("playground.stepped", number, event = lanes::describe(trace, ledger, order, event));
            return Caption { text, sent: trace.message(event).filter(can_be_lost), ..about };
        }
        let why = explain(round, order);
        let saved = saved::cause(ledger, order).map(|cause| cause.sentence(order.number));
        Caption {
            text: saved.unwrap_or_else(|| with_verdict(round, order, &why)),
            mood: mood(round, order),
            remedy: why.remedy,
            lesson: why.lesson,
            ..about
        }
    }
}

/// Explains an order's outcome, crediting a defence only if the order ends worse in a replay without it.
fn explain(round: &Round, order: &Order) -> Explanation {
    let has_helped = |defence| {
        let replayed = round.compare(order.number, round.without(defence, order));
        replayed.is_some_and(|it| it.effect == Effect::Better && it.outcomes[1] != OrderStatus::OnTime)
    };
    shop::explain_crediting(round.ledger(), round.engine().trace(), order, &has_helped)
}

/// Returns the name of the defence that the last switch change enabled, if any.
fn newly_enabled_defence(ledger: &Ledger) -> Option<&'static str> {
    match ledger.flips().last()? {
        &(_, Flip::Defence(defence, true)) => Some(labels::defence(defence).0),
        _ => None,
    }
}

/// Returns the explanation `why` as caption text. For a failed or costly order, it may add whether the newly
/// enabled defence helped.
fn with_verdict(round: &Round, order: &Order, why: &Explanation) -> String {
    let verdict = || {
        let name = newly_enabled_defence(round.ledger()).filter(|_| mood(round, order) > Mood::Neutral)?;
        let (sentence, has_remedy) = (&why.sentence, why.remedy.is_some());
        let has_helped = || comparisons(round).any(|other| other.effect == Effect::Better);
        Some(match compare(round, order)?.effect {
            Effect::Worse => say!("playground.harmed", name, sentence),
            Effect::Better if !has_remedy || order.outcome == OrderStatus::Late => {
                say!("playground.helped", name, sentence)
            }
            Effect::Better | Effect::Same if has_remedy && has_helped() => {
                say!("playground.not-enough", name, sentence)
            }
            Effect::Same if has_remedy => say!("playground.no-help", name, sentence),
            Effect::Better | Effect::Same | Effect::Unclear => return None,
        })
    };
    verdict().filter(|text| text.chars().count() <= MAX_CHARS).unwrap_or_else(|| why.sentence.clone())
}

/// Returns a caption for a series of on-time orders, which says whether the newly enabled defence helped them
/// or was unnecessary. Returns `None` if there is no such defence or its effect is unclear.
fn verdict_on_all(round: &Round, sentence: &str) -> Option<String> {
    let name = newly_enabled_defence(round.ledger())?;
    let compared: Vec<_> = comparisons(round).collect();
    if compared.iter().any(|order| order.effect == Effect::Better) {
        return Some(say!("playground.helped", name, sentence));
    }
    let is_needless = !compared.is_empty() && compared.iter().all(|order| order.effect == Effect::Same);
    is_needless.then(|| say!("playground.needless", name))
}

fn mood(round: &Round, order: &Order) -> Mood {
    let trace = round.engine().trace();
    let has_fallen = |(message, parcel): (MessageId, &Parcel)| {
        parcel.loss.is_some() && trace.sent(message).is_some_and(|sent| trace.at(sent) + FALL <= round.now())
    };
    let is_struck = || {
        order.marks.iter().any(|mark| mark.kind.is_harm()) || round.ledger().parcels(order).any(has_fallen)
    };
    let is_thrifty = order.switches.has(Defence::Batch) && order.switches.has(Defence::Compress);
    match order.outcome {
        _ if saved::cause(round.ledger(), order).is_some() => Mood::Good,
        OrderStatus::OnTime if order.cents > 0 && !is_thrifty => Mood::Warning,
        OrderStatus::OnTime => Mood::Good,
        OrderStatus::Open if !is_struck() => Mood::Neutral,
        OrderStatus::Open | OrderStatus::Late => Mood::Warning,
        OrderStatus::Unserved | OrderStatus::NoGoods | OrderStatus::PaidTwice => Mood::Bad,
    }
}

/// Describes a fault that is enabled but has affected none of `orders`, whose success therefore proves
/// nothing.
fn dormant_fault(ledger: &Ledger, orders: &[Order]) -> Option<&'static str> {
    let has_missed = |fault: &str, is_hit: fn(&Parcel) -> bool| {
        ledger.switches().is_broken(fault)
            && !orders.iter().flat_map(|order| ledger.parcels(order)).any(|(_, parcel)| is_hit(parcel))
    };
    let lulls = [
        (
            has_missed("administrator", |parcel| parcel.loss == Some(Loss::Firewall)),
            say!("playground.lull.firewall"),
        ),
        (
            has_missed("topology", |parcel| parcel.loss == Some(Loss::OldAddress)),
            say!("playground.lull.move"),
        ),
        (has_missed("reliable", |parcel| parcel.loss == Some(Loss::Lost)), say!("playground.lull.loss")),
        (has_missed("secure", |parcel| parcel.attack.is_some()), say!("playground.lull.attack")),
    ];
    lulls.into_iter().find_map(|(is_lull, reason)| is_lull.then_some(reason))
}

fn summary(ledger: &Ledger, is_playing: bool) -> (String, Mood) {
    let orders = orders_since_last_flip(ledger);
    let count = orders.iter().filter(|order| order.is_settled).count();
    let streak = orders.rsplit(is_harmed).next().unwrap_or_default();
    if let Some(reason) = dormant_fault(ledger, streak).filter(|_| decided(streak).count() >= 2) {
        return (say!("playground.lull", reason), Mood::Neutral);
    }
    if orders.iter().any(is_harmed) {
        return (say!("playground.recovered").to_owned(), Mood::Neutral);
    }
    if let Some(cents) = decided(orders).next_back().map(|order| order.cents).filter(|&cents| cents > 0) {
        return (say!("playground.billed", cents), Mood::Neutral);
    }
    let is_healthy = !ledger.switches().broken.contains(&true);
    let text = match ledger.flips().last() {
        None if count >= STREAK && is_healthy => say!("playground.opening").to_owned(),
        _ if count >= STREAK => say!("playground.success").to_owned(),
        None => say!("playground.new-round").to_owned(),
        Some(&(_, Flip::Fault(fault, true))) => say!("playground.broken", effect = shop::effect(fault)),
        Some(&(_, Flip::Fault(fault, false))) => say!("playground.healed", name = labels::assumption(fault)),
        Some(&(_, Flip::Defence(defence, true))) => {
            say!(
                "playground.defended",
                name = labels::defence(defence).0,
                effect = labels::defence(defence).1
            )
        }
        Some(&(_, Flip::Defence(defence, false))) => {
            say!("playground.undefended", name = labels::defence(defence).0)
        }
        Some(&(_, Flip::Timeout(timeout))) => say!("playground.retimed", time = labels::seconds(timeout)),
    };
    match count {
        STREAK.. => (text, Mood::Good),
        _ if is_playing => (text, Mood::Neutral),
        _ => (say!("playground.paused", sentence = text), Mood::Neutral),
    }
}
