//! Reads a front-end proxy's connection pool from the cards: which backend holds each slot, and each
//! backend's health.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{NodeCard, NodeStatus, Role, Widget};
use lightcone_words::say;

use crate::instruments::Input;

pub(super) struct Backend<'a> {
    pub(super) card: &'a NodeCard,
    /// The number of pool slots that the backend holds.
    pub(super) held: usize,
    /// A description of the backend's problem, or `None` if it is healthy.
    pub(super) trouble: Option<String>,
    pub(super) is_breaker_open: bool,
}

impl Backend<'_> {
    pub(super) fn state(&self) -> &str {
        self.trouble.as_deref().unwrap_or(if self.held == 0 {
            say!("queue.idle")
        } else {
            say!("queue.busy")
        })
    }
}

pub(super) struct Pool<'a> {
    pub(super) slots: usize,
    pub(super) backends: Vec<Backend<'a>>,
}

impl Pool<'_> {
    pub(super) fn free(&self) -> usize {
        self.slots - self.backends.iter().map(|backend| backend.held).sum::<usize>()
    }
}

/// Reads the connection pool of the proxy node `front` from its state row named `row`. All other servers are
/// backends. Each occupied pool slot holds the 1-based index of a backend.
pub(super) fn read<'a>(input: &Input<'a>, front: NodeId, row: &str) -> Result<Pool<'a>, String> {
    let slots = |label: Option<&str>| match label.and_then(|label| input.row(front, label)) {
        Some(Widget::Keys(slots)) => slots.as_slice(),
        _ => &[],
    };
    let (places, breakers) = (slots(Some(row)), slots(input.spec.option("breakers")));
    if places.is_empty() && super::card(input, front).status != NodeStatus::Down {
        return Err(super::no_row(input, front, row));
    }
    let backend = |(card, number): (&'a NodeCard, usize)| {
        let number = number.to_string();
        let trouble = match input.spec.option("state").and_then(|label| input.row(card.node, label)) {
            _ if card.status == NodeStatus::Down => Some(say!("queue.down").to_owned()),
            Some(Widget::Value(item)) if item.is_wrong => Some(item.text.clone()),
            _ => None,
        };
        Backend {
            card,
            held: places.iter().flatten().filter(|item| item.text == number).count(),
            trouble,
            is_breaker_open: breakers.iter().flatten().any(|item| item.text == number),
        }
    };
    let servers = input.cards.iter().filter(|card| card.role == Some(Role::Server) && card.node != front);
    Ok(Pool { slots: places.len(), backends: servers.zip(1..).map(backend).collect() })
}
