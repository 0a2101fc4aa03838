//! What the stage shows of the order in focus: sentence, tiles, world and diagram.

use lightcone_course::scenes::shop::{self, Order};
use lightcone_diagram::exchange::Exchange;
use lightcone_engine::base::Duration;
use lightcone_words::say;

use super::caption::Topic;
use super::{Caption, Mood, Playground, Tiles, day, find_order, labels, lanes, saved, tally};
use crate::shop_world::{Focus, ShopWorld, played};

/// Unless the sentence is about another, an order stays in focus so long after its end.
const LINGER: Duration = Duration::millis(400);

impl Playground {
    /// The number of the order that the sentence is about.
    pub(super) fn topic_order(&self) -> Option<u32> {
        self.opened.map(|opened| opened.number).or(self.topic.order().filter(|_| self.ending().is_none()))
    }

    /// The one order of which the badges, the ringed tile and the diagram speak: the sentence's, or else the oldest under way.
    pub fn focus(&self) -> Option<&Order> {
        let (ledger, now) = (self.ledger(), self.round.now());
        let is_recent = |order: &&Order| !order.is_settled || now < order.changed + LINGER;
        match self.topic_order() {
            Some(number) => find_order(ledger, number),
            None if self.ending().is_some() => None,
            None => tally::current(ledger).iter().find(is_recent).or(ledger.orders().last()),
        }
    }

    /// The sentence above the picture.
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
        } else if !self.dares.names_cure_for(outcome) {
            caption.hides_remedy = caption.remedy.take().is_some();
        }
        caption
    }

    /// The latest orders, in a row of so many slots; or all of the day.
    pub fn tiles(&self, slots: usize) -> Tiles {
        let slots = if self.is_day() { day::ORDERS + 1 } else { slots };
        // The day's score counts an order at once, and its tiles must agree.
        let is_drawn = self.opened.is_none() && !self.round.is_over() && !self.is_day();
        tally::tiles(self.ledger(), slots, self.focus(), is_drawn.then(|| self.round.now()))
    }

    /// What follows the sentence: how the day is scored, what is in the dare's way, or how these tiles would have ended
    /// without the last defence.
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
            // That sentence counts other orders than the tiles in sight.
            None if matches!(self.topic, Topic::Streak(..)) => None,
            // The right defence may make no difference for many orders.
            Some(_) => obstacle().or_else(|| tally::replayed(&self.round, row, false)),
            None => {
                tally::replayed(&self.round, row, true).or_else(|| obstacle().filter(|_| self.is_touched))
            }
        }
    }

    /// The world, in a picture of this size.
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
        played(engine, ledger, now, size, face, focus, !self.is_day())
    }

    /// The diagram of the order in focus.
    pub fn lanes(&self) -> Option<Exchange> {
        lanes::exchange(&self.round, self.focus()?.number, self.opened)
    }
}
