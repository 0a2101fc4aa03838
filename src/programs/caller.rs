//! Calls a function: on its own machine, or on another one in one of three manners.
//!
//! # What it does
//! An order `call` makes it call. On its own machine the function runs and the call returns, at one go. On another one
//! it sends a question; then it waits for ever, or gives up after its patience, or asks once more before it gives up.
//!
//! # The assumption it breaks
//! That the two calls are the same thing because they are written the same way.
//!
//! # What to look for
//! What the caller holds when it goes on: a result, an error that says nothing about the function, or nothing, since it
//! never goes on.
//!
//! # Sources
//! J. Waldo, G. Wyant, A. Wollrath and S. Kendall, *A Note on Distributed Computing* (1994).

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Order, TimerId};
use serde::Serialize;

use crate::ProgramEntry;
use crate::callee::{RAN, Remote, nth};
use crate::recent::Recent;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "caller",
    title: "Caller",
    effect: "calls a function locally or remotely",
    doc: lightcone_engine::module_doc!("caller.rs"),
};

/// The order to call; its number is the call's.
pub const CALL: &str = "call";

/// What stands beside the end of a call that has a result.
pub const RETURNED: &str = "returned";

/// What stands beside the end of a call that has none.
pub const GAVE_UP: &str = "gave up";

/// What a caller does until its call has ended.
const WAITS: &str = "waits for call";

const PATIENCE: &str = "timeout";

/// How it calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Manner {
    /// On its own machine.
    Local,
    /// Elsewhere, and waits for the result for ever.
    Waits(NodeId),
    /// Elsewhere, asks so often, and waits so long each time.
    Asks(NodeId, u32, Duration),
}

/// The program and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct Caller {
    manner: Manner,
    /// How often it has asked for each call that has not ended.
    open: BTreeMap<u32, u32>,
    /// The calls that returned. Only the card reads it.
    #[serde(skip)]
    returned: Recent<u32>,
    /// The calls on which it gave up. Only the card reads it.
    #[serde(skip)]
    given_up: Recent<u32>,
}

impl Caller {
    /// One that calls like this.
    pub fn new(manner: Manner) -> Self {
        Self { manner, open: BTreeMap::new(), returned: Recent::default(), given_up: Recent::default() }
    }

    fn ask(&mut self, call: u32, cx: &mut Context<'_>) {
        let (callee, patience) = match self.manner {
            Manner::Local => return,
            Manner::Waits(callee) => (callee, None),
            Manner::Asks(callee, _, patience) => (callee, Some(patience)),
        };
        cx.begin(WAITS, nth(call));
        let asked = self.open.entry(call).or_default();
        *asked += 1;
        cx.again(*asked > 1).send_nth(callee, CALL, nth(call), &Remote::Call { call });
        if let Some(patience) = patience {
            cx.set_timer(TimerId::new(PATIENCE, nth(call)), patience);
        }
    }
}

impl Actor for Caller {
    type Message = Remote;

    fn message(&mut self, _: NodeId, message: Remote, cx: &mut Context<'_>) {
        let Remote::Result { call } = message else { return };
        if self.open.remove(&call).is_some() {
            cx.cancel_timer(TimerId::new(PATIENCE, nth(call)));
            cx.end(WAITS, nth(call));
            self.returned.push(nth(call));
            cx.decide_nth(RETURNED, nth(call));
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        let Manner::Asks(_, times, _) = self.manner else { return };
        // One that ran out while the process was paused may come after the result.
        let found = self.open.iter().find(|(call, _)| nth(**call) == timer.nth);
        let Some((&call, &asked)) = found else { return };
        if asked < times {
            return self.ask(call, cx);
        }
        self.open.remove(&call);
        cx.end(WAITS, timer.nth);
        self.given_up.push(timer.nth);
        cx.decide_nth(GAVE_UP, timer.nth);
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        let Ok(call) = u32::try_from(order.number) else { return };
        if order.what != CALL {
            return;
        }
        if self.manner == Manner::Local {
            // Calling is no event of its own here: nothing can come between it and the run.
            cx.local_nth(RAN, nth(call));
            self.returned.push(nth(call));
            return cx.decide_nth(RETURNED, nth(call));
        }
        self.ask(call, cx);
    }

    fn card(&self, card: &mut Card) {
        card.keys(RETURNED, self.returned.iter(), 1);
        let open = self.open.keys().map(|&call| nth(call));
        match self.manner {
            Manner::Local => {}
            Manner::Waits(_) => {
                card.value(PATIENCE, "none");
                card.keys("waits for", open, 1);
            }
            Manner::Asks(..) => {
                card.timers(PATIENCE, PATIENCE);
                card.keys(GAVE_UP, self.given_up.iter(), 1);
                card.keys("waits for", open, 1);
            }
        }
    }
}
