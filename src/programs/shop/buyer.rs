//! The buyer, who places orders, retries with optional backoff, and eventually gives up.

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Card, Context, Incoming, Order, Program, TimerId};
use serde::Serialize;

use super::label::{BUY, GAVE_UP, HAS, TIMEOUT};
use super::{Attempt, Body, Defence, Message, Policy, SHOP, wire};

const DEADLINE: &str = "deadline";

/// How long the buyer waits after the last attempt before giving up.
const REPLY_TIMEOUT: Duration = Duration::secs(4);
/// The maximum delay between retries, before jitter of up to 25% is added.
const MAX_BACKOFF: Duration = Duration::secs(8);
const JITTER_DIVISOR: u64 = 4;

/// A customer who orders from the shop, and can retry after a timeout.
#[derive(Clone, Debug, Serialize)]
pub struct Buyer {
    /// The retry settings for new orders.
    pub policy: Policy,
    tries: u8,
    /// The pending purchases, as (latest attempt, settings when the purchase began). Each keeps its own
    /// settings, so switching on retries or backoff affects only later purchases.
    open: Vec<(Attempt, Policy)>,
    served: u32,
    failed: u32,
}

impl Buyer {
    /// Creates a buyer who makes at most `tries` attempts per order when retries are enabled.
    pub const fn new(policy: Policy, tries: u8) -> Self {
        Self { policy, tries, open: Vec::new(), served: 0, failed: 0 }
    }

    /// Returns an upper bound on how long a purchase stays pending, including all retries.
    pub fn longest_wait(&self) -> Duration {
        let waits = (0..self.tries).filter_map(|retry| self.retry_delay(&self.policy, retry));
        waits.fold(REPLY_TIMEOUT, |sum, wait| sum + wait + Duration(wait.0 / JITTER_DIVISOR))
    }

    /// Returns the delay from attempt `retry` to the next, without jitter, or `None` if it is the last
    /// attempt.
    fn retry_delay(&self, policy: &Policy, retry: u8) -> Option<Duration> {
        let doublings = if policy.has(Defence::Backoff) { retry.min(8) } else { 0 };
        (policy.has(Defence::Retry) && retry + 1 < self.tries)
            .then(|| Duration(policy.timeout.0 << doublings).min(MAX_BACKOFF))
    }

    fn send_attempt(&mut self, attempt: Attempt, policy: Policy, cx: &mut Context<'_>) {
        let Attempt { order, retry } = attempt;
        cx.again(retry > 0).send_nth(SHOP, BUY, order, &Message::unsigned(Body::Buy(attempt)));
        let (timer, wait) = match self.retry_delay(&policy, retry) {
            Some(wait) if policy.has(Defence::Backoff) => {
                (TIMEOUT, wait + Duration(cx.chance("jitter").below(wait.0 / JITTER_DIVISOR)))
            }
            Some(wait) => (TIMEOUT, wait),
            None => (DEADLINE, REPLY_TIMEOUT),
        };
        cx.set_timer(TimerId::new(timer, order), wait);
        let index = self.open.partition_point(|(open, _)| open.order < order);
        self.open.insert(index, (attempt, policy));
    }

    fn find(&self, order: u32) -> Option<usize> {
        self.open.iter().position(|(attempt, _)| attempt.order == order)
    }
}

impl Program for Buyer {
    fn message(&mut self, _: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        if let Some(Message { body: Body::Goods { attempt, .. }, .. }) = wire::read(incoming, cx)
            && let Some(place) = self.find(attempt.order)
        {
            self.open.remove(place);
            self.served += 1;
            cx.cancel_timer(TimerId::new(TIMEOUT, attempt.order));
            cx.cancel_timer(TimerId::new(DEADLINE, attempt.order));
            cx.decide_nth(HAS, attempt.order);
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        let Some(place) = self.find(timer.nth) else { return };
        if timer.name == DEADLINE {
            self.open.remove(place);
            self.failed += 1;
            cx.decide_nth(GAVE_UP, timer.nth);
        } else if self.policy.has(Defence::Retry) {
            let (attempt, policy) = self.open.remove(place);
            self.send_attempt(Attempt { retry: attempt.retry + 1, ..attempt }, policy, cx);
        } else {
            // Disabling retries also stops those of pending orders.
            cx.set_timer(TimerId::new(DEADLINE, timer.nth), REPLY_TIMEOUT);
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        self.policy.configure(order);
        if order.what == BUY
            && let Ok(number) = u32::try_from(order.number)
            && self.find(number).is_none()
        {
            self.send_attempt(Attempt { order: number, retry: 0 }, self.policy, cx);
        }
    }

    fn card(&self, card: &mut Card) {
        card.queue("waits for", self.open.iter().map(|(attempt, _)| attempt.order));
        card.count("received", self.served);
        card.count(GAVE_UP, self.failed);
        card.timers(TIMEOUT, TIMEOUT);
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        wire::explain(incoming)
    }
}
