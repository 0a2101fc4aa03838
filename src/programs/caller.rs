//! A client that calls a function, either locally or remotely with one of three timeout policies.
//!
//! # What it does
//! The `call` command starts a call. A local call runs the function and returns in a single step. A remote
//! call sends a request, and then waits indefinitely, gives up after a timeout, or retries before it gives
//! up.
//!
//! # The assumption it breaks
//! That local and remote calls are the same because they are written the same way.
//!
//! # What to look for
//! What the caller ends up with: a result, an error that does not say whether the function ran, or nothing,
//! because the call never returns.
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

/// This program's entry in the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "caller",
    title: "Caller",
    effect: "calls a function locally or remotely",
    doc: lightcone_engine::module_doc!("caller.rs"),
};

/// The command to make a call. Its argument is the call's ID.
pub const CALL: &str = "call";

/// The label of the event at which a call returns a result.
pub const RETURNED: &str = "returned";

/// The label of the event at which the caller gives up on a call.
pub const GAVE_UP: &str = "gave up";

/// The label of the span during which the caller waits for a call to end.
const WAITS: &str = "waits for call";

const TIMEOUT_TIMER: &str = "timeout";

/// Where a caller sends its calls, and how long it waits for them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Manner {
    /// Calls the function on the caller's own machine.
    Local,
    /// Calls the given node, and waits indefinitely for the result.
    Waits(NodeId),
    /// Calls a node with retries. The fields are the node, the maximum number of attempts, and the timeout
    /// per attempt.
    Asks(NodeId, u32, Duration),
}

/// A client that makes local or remote procedure calls.
#[derive(Clone, Debug, Serialize)]
pub struct Caller {
    manner: Manner,
    /// The number of attempts made for each pending call, by call ID.
    open: BTreeMap<u32, u32>,
    /// The recent calls that returned a result. Used only for display.
    #[serde(skip)]
    returned: Recent<u32>,
    /// The recent calls that the caller gave up on. Used only for display.
    #[serde(skip)]
    given_up: Recent<u32>,
}

impl Caller {
    /// Creates a caller with the given calling policy.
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
            cx.set_timer(TimerId::new(TIMEOUT_TIMER, nth(call)), patience);
        }
    }
}

impl Actor for Caller {
    type Message = Remote;

    fn message(&mut self, _: NodeId, message: Remote, cx: &mut Context<'_>) {
        let Remote::Result { call } = message else { return };
        if self.open.remove(&call).is_some() {
            cx.cancel_timer(TimerId::new(TIMEOUT_TIMER, nth(call)));
            cx.end(WAITS, nth(call));
            self.returned.push(nth(call));
            cx.decide_nth(RETURNED, nth(call));
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        let Manner::Asks(_, times, _) = self.manner else { return };
        // A timer that expired during a pause may be handled after the result.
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
            // A local call needs no separate event, because nothing can happen between the call and its
            // execution.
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
                card.value(TIMEOUT_TIMER, "none");
                card.keys("waits for", open, 1);
            }
            Manner::Asks(..) => {
                card.timers(TIMEOUT_TIMER, TIMEOUT_TIMER);
                card.keys(GAVE_UP, self.given_up.iter(), 1);
                card.keys("waits for", open, 1);
            }
        }
    }
}
