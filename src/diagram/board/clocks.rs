//! Computes Lamport and vector timestamps, and thus the happens-before relation, for a board's moves.

use super::{BoardView, MoveEffect, Origin, Sent, Stamps};

/// The values of a node's Lamport clock and vector clock.
#[derive(Clone)]
struct Reading {
    lamport: usize,
    vector: Vec<usize>,
}

/// The logical clocks of all nodes, indexed by the number of moves played and then by lane.
pub(super) struct Clocks(Vec<Vec<Reading>>);

impl Clocks {
    pub(super) fn of(view: &BoardView) -> Self {
        let count = view.cards.len();
        let mut now = vec![Reading { lamport: 0, vector: vec![0; count] }; count];
        for Origin { lane, .. } in
            view.messages().map(|(sent, _)| sent.origin).filter(|origin| origin.moves == 0)
        {
            (now[lane].lamport, now[lane].vector[lane]) = (1, 1);
        }
        let mut all = vec![now.clone()];
        for column in &view.columns {
            let own = &mut now[column.lane];
            if let MoveEffect::Delivery(Sent { origin, .. }) = column.effect {
                let sent = &all[origin.moves][origin.lane];
                own.lamport = own.lamport.max(sent.lamport);
                own.vector.iter_mut().zip(&sent.vector).for_each(|(own, sent)| *own = (*own).max(*sent));
            }
            if column.effect.is_event() {
                own.lamport += 1;
                own.vector[column.lane] += 1;
            }
            all.push(now.clone());
        }
        Self(all)
    }

    fn reading(&self, at: Origin) -> &Reading {
        &self.0[at.moves][at.lane]
    }

    /// Returns whether a node's start-up counts as an event, which it does if the node sends a message then.
    pub(super) fn has_start(&self, lane: usize) -> bool {
        self.0[0][lane].lamport > 0
    }

    /// Returns whether event `from` equals or happens before event `to`.
    pub(super) fn precedes_or_equals(&self, from: Origin, to: Origin) -> bool {
        self.reading(from).vector[from.lane] <= self.reading(to).vector[from.lane]
    }

    pub(super) fn stamp(&self, at: Origin, stamps: Stamps) -> Option<String> {
        let Reading { lamport, vector } = self.reading(at);
        match stamps {
            Stamps::Hidden => None,
            Stamps::Lamport => Some(lamport.to_string()),
            Stamps::Vector => {
                Some(format!("[{}]", Vec::from_iter(vector.iter().map(usize::to_string)).join(" ")))
            }
        }
    }
}
