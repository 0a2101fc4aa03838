//! The storage node, which can reject reads and writes that carry an outdated fencing token.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Card, Context, Item};
use serde::Serialize;

use super::{KEPT, RECORD, REFUSES, SEES, Tokens, Word};
use crate::fenced_store::{Keeper, Refused, Version};

/// A storage node with one value that only the lease holder should change.
#[derive(Clone, Debug, Serialize)]
pub struct Record {
    tokens: Tokens,
    keeper: Keeper<u32>,
}

/// The record's key in the fenced store.
const NAME: char = 'a';

impl Record {
    /// Creates a storage node. `tokens` says whether it checks fencing tokens never, on writes only, or on
    /// all requests.
    pub fn new(tokens: Tokens) -> Self {
        Self { tokens, keeper: Keeper::default() }
    }

    /// Returns whether an acknowledged update was lost by being overwritten. Each update adds a different
    /// power of two to the value, so after a loss the value has fewer set bits than there were writes.
    pub fn has_lost(&self) -> bool {
        self.keeper.held().get(&NAME).is_some_and(|(version, value)| version.nth > value.count_ones())
    }

    fn refuse(to: NodeId, token: u32, cx: &mut Context<'_>) {
        cx.decide_nth(REFUSES, token);
        cx.reply().send(to, "refused", &Word::Refused);
    }

    fn read(&mut self, from: NodeId, token: u32, cx: &mut Context<'_>) -> Result<(), Refused> {
        if self.tokens == Tokens::All {
            let seen = self.keeper.term();
            self.keeper.ask(token, from)?;
            if token > seen {
                cx.persist_nth(SEES, token, &self.keeper);
            }
        }
        let value = self.keeper.held().get(&NAME).map_or(0, |(_, value)| *value);
        cx.reply().send_nth(from, "says", value, &Word::Says { value });
        Ok(())
    }
}

impl Actor for Record {
    type Message = Word;

    fn card(&self, card: &mut Card) {
        let held = self.keeper.held().get(&NAME);
        card.value("value", held.map_or(0, |(_, value)| *value).to_string());
        card.maybe("written by", held.map(|(version, _)| card.name(version.writer)));
        if self.tokens != Tokens::None {
            card.maybe("token seen", Some(self.keeper.term()).filter(|&token| token > 0));
        }
    }

    fn chip(&self, sent: &Word) -> Option<Item> {
        match sent {
            Word::Says { value } => Some(Item::new(format!("value {value}"))),
            Word::Kept { .. } => Some("ack".into()),
            _ => None,
        }
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        // The store is persisted under one key for new tokens and another for writes. The copy with the
        // higher term is newer. If the terms are equal, the write's copy is.
        let kept = [SEES, RECORD].into_iter().filter_map(|key| cx.disk::<Keeper<u32>>(key));
        self.keeper = kept.max_by_key(Keeper::term).unwrap_or_default();
    }

    fn message(&mut self, from: NodeId, word: Word, cx: &mut Context<'_>) {
        match word {
            Word::Read { token } if self.read(from, token, cx).is_err() => Self::refuse(from, token, cx),
            Word::Read { .. } => {}
            Word::Write { token, value, correction } => {
                let nth = self.keeper.held().get(&NAME).map_or(0, |(version, _)| version.nth) + 1;
                let term = if self.tokens == Tokens::None { 0 } else { token };
                if self.keeper.keep(NAME, Version { term, nth, writer: from }, value).is_err() {
                    return Self::refuse(from, token, cx);
                }
                cx.persist_nth(RECORD, value, &self.keeper);
                cx.reply().send_nth(from, KEPT, correction, &Word::Kept { correction });
            }
            _ => {}
        }
    }
}
