//! The playground's view-models for the focused order: caption, tiles, World view and diagram.

use lightcone_course::scenes::shop::{self, Order};
use lightcone_diagram::exchange::Exchange;
use lightcone_engine::base::Duration;
use lightcone_words::say;

use super::caption::Topic;
use super::{Caption, Mood, Playground, Tiles, day, find_order, labels, lanes, saved, tally};
use crate::logic::screens::play::shop_world::{Focus, ShopWorld, shop_world_with_focus};

/// How long a finished order stays focused, unless the caption describes another.
const LINGER: Duration = Duration::millis(400);

impl Playground {
    /// Returns the number of the order that the caption describes.
    pub(super) fn topic_order(&self) -> Option<u32> {
        self.opened.map(|opened| opened.number).or(self.topic.order().filter(|_| self.ending().is_none()))
    }

    /// Returns the customer order shown by the badges, the highlighted tile and the diagram. This is the
    /// order that the caption describes, or else the oldest order in progress.
    pub fn focus(&self) -> Option<&Order> {
        let (ledger, now) = (self.ledger(), self.round.now());
        let is_recent = |order: &&Order| !order.is_settled || now < order.changed + LINGER;
        match self.topic_order() {
            Some(number) => find_order(ledger, number),
            None if self.ending().is_some() => None,
            None => tally::orders_since_last_flip(ledger).iter().find(is_recent).or(ledger.orders().last()),
        }
    }

    /// Returns the caption shown above the picture.
    pub fn caption(&self) -> Caption {
        let day = self.day.filter(|day| self.opened.is_none() || day.refusal.is_some());
        if let Some(caption) = day.and_then(|day| day.caption(&self.round)) {
            return caption;
        }
        let topic = match (self.topic, self.opened) {
            (Topic::Summary | Topic::Order(_) | Topic::Streak(..), Some(opened)) => {
                Topic::Order(opened.number)
            }
            (topic, _) => topic,
        };
        let mut caption = topic.caption(&self.round, self.is_playing);
        let outcome = caption.order.and_then(|number| Some(find_order(self.ledger(), number)?.outcome));
        if self.is_day() {
            (caption.remedy, caption.sent) = (None, None);
        } else if !self.dares.names_fix_for(outcome) {
            caption.hides_remedy = caption.remedy.take().is_some();
        }
        caption
    }

    /// Returns the most recent orders in a row of `slots` tiles, or all orders during the scored day.
    pub fn tiles(&self, slots: usize) -> Tiles {
        let slots = if self.is_day() { day::ORDERS + 1 } else { slots };
        // The day's score counts an order immediately, and the tiles must agree with it.
        let is_drawn = self.opened.is_none() && !self.round.is_over() && !self.is_day();
        tally::tiles(self.ledger(), slots, self.focus(), is_drawn.then(|| self.round.now()))
    }

    /// Returns an extra note to show after the caption. It may give the scoring rules, say what blocks the
    /// current challenge, or say how the orders would have ended without the last defence.
    pub fn remark(&self, row: &Tiles) -> Option<String> {
        if self.is_day() {
            return Some(say!("playground.day.scoring", time = labels::seconds(shop::PUNCTUAL)));
        }
        if self.to_skip().is_some() {
            return Some(say!("playground.dare-hurries").to_owned());
        }
        let ledger = self.ledger();
        if let Some(reason) = self.dares.last_step(ledger).or_else(|| self.dares.under_way(ledger)) {
            return Some(reason);
        }
        let obstacle = || self.dares.obstacle(self.ledger());
        match self.dares.pursued() {
            // The streak caption counts different orders from the visible tiles.
            None if matches!(self.topic, Topic::Streak(..)) => None,
            // The right defence may make no difference for many orders.
            Some(_) => obstacle().or_else(|| tally::replayed(&self.round, row, false)),
            None => {
                tally::replayed(&self.round, row, true).or_else(|| obstacle().filter(|_| self.is_touched))
            }
        }
    }

    /// Draws the shop at `size` pixels.
    pub fn world(&self, size: (f64, f64)) -> ShopWorld {
        let face = match self.topic.mood(&self.round) {
            Mood::Good => 1,
            Mood::Neutral | Mood::Warning => 0,
            Mood::Bad => -1,
        };
        let (engine, ledger, now) = (self.round.engine(), self.ledger(), self.round.now());
        let focus = self.focus().map(|order| Focus {
            order,
            is_held: self.topic_order().is_some(),
            is_saved: saved::cause(ledger, order).is_some(),
        });
        shop_world_with_focus(engine, ledger, now, size, face, focus, !self.is_day())
    }

    /// Returns the space-time diagram of the focused order.
    pub fn lanes(&self) -> Option<Exchange> {
        lanes::exchange(&self.round, self.focus()?.number, self.opened)
    }
}
