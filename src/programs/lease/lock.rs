//! The lock, which grants the lease under a new token each time.

use std::collections::VecDeque;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Card, Context, Item, Order, TimerId};
use serde::Serialize;

use super::{LENT, OVER, SHOOT, TOKEN, Word};

/// The first token.
const FIRST: u32 = 33;

/// Grants the lease to one station after the other.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Lock {
    /// The last token that was given out.
    token: Option<u32>,
    is_lent: bool,
    waiting: VecDeque<NodeId>,
    /// The station that has the lease, unless the lock has crashed since. Only the card reads it.
    #[serde(skip)]
    holder: Option<NodeId>,
}

/// The span at the lock while a station has the lease.
const LENT_TO: &str = "{} has the lease";

impl Lock {
    fn lend(&mut self, to: NodeId, cx: &mut Context<'_>) {
        let token = self.token.map_or(FIRST, |last| last + 1);
        self.token = Some(token);
        self.is_lent = true;
        self.holder = Some(to);
        cx.persist_nth(TOKEN, token, &token);
        cx.begin(LENT_TO, u32::from(to.0));
        cx.set_timer(OVER, LENT);
        cx.reply().send_nth(to, "yours", token, &Word::Yours { token });
    }
}

impl Actor for Lock {
    type Message = Word;

    fn card(&self, card: &mut Card) {
        card.timer("lease", &OVER);
        let holder =
            self.holder.zip(self.token).map(|(node, token)| Item::new(card.name(node)).coloured(token));
        card.maybe("holder", holder);
        card.maybe(TOKEN, self.token);
        let waiting: Vec<String> = self.waiting.iter().map(|&node| card.name(node)).collect();
        card.queue("waiting", waiting);
    }

    fn chip(&self, sent: &Word) -> Option<Item> {
        let Word::Yours { token } = *sent else { return None };
        Some(Item::new(format!("lease {token}")).coloured(token))
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        // A lease granted before the crash may still be valid, so wait for it to expire.
        self.token = cx.disk(TOKEN);
        self.is_lent = self.token.is_some();
        if self.is_lent {
            cx.set_timer(OVER, LENT);
        }
    }

    fn message(&mut self, from: NodeId, word: Word, cx: &mut Context<'_>) {
        match word {
            Word::Borrow if self.is_lent => self.waiting.push_back(from),
            Word::Borrow => self.lend(from, cx),
            Word::Release(token) if self.is_lent && self.token == Some(token) => {
                cx.cancel_timer(OVER);
                Actor::timer(self, OVER, cx);
            }
            _ => {}
        }
    }

    fn timer(&mut self, _: TimerId, cx: &mut Context<'_>) {
        self.is_lent = false;
        self.holder = None;
        cx.end(LENT_TO, None);
        if let Some(next) = self.waiting.pop_front() {
            self.lend(next, cx);
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == SHOOT {
            cx.decide_nth("cuts the power of {}", order.number as u32);
        }
    }
}
