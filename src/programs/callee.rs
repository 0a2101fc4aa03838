//! A remote procedure call server, which runs its function once for every request that arrives.
//!
//! # What it does
//! For each request, the server runs the function, which is recorded as a separate event, and replies with
//! the result.
//!
//! # The assumption it breaks
//! That a call runs its function exactly once. Over a network, a request may arrive twice or not at all.
//!
//! # What to look for
//! The period between the execution and the reply, in which the function has run but the caller does not know
//! it.
//!
//! # Sources
//! A. Birrell and B. Nelson, *Implementing Remote Procedure Calls* (1984), section 2, on the semantics of a
//! failed call.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Card, Context, Item};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::recent::Recent;

/// This program's entry in the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "callee",
    title: "Callee",
    effect: "runs a function once for every request that it receives",
    doc: lightcone_engine::module_doc!("callee.rs"),
};

/// The label of the event recorded when a procedure is called locally rather than over the network. It is
/// followed by the call's number.
pub const RAN: &str = "ran";

/// Returns the event label for executing the given remote `call`, such as `ran 2 for {}`. The `{}` stands for
/// the caller, whose node ID must be recorded as the event's number.
pub fn ran_for(call: u32) -> String {
    format!("{RAN} {} for {{}}", nth(call))
}

/// Converts a globally unique call ID to its per-caller sequence number. Each caller has a block of ten IDs,
/// so ID 12 gives 2.
pub const fn nth(call: u32) -> u32 {
    call % 10
}

/// A message of the remote procedure call protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Remote {
    /// A request to run the function.
    Call {
        /// The call's ID.
        call: u32,
    },
    /// A reply that confirms that the function has run.
    Result {
        /// The ID of the completed call.
        call: u32,
    },
}

/// A server that runs a function once for each request that it receives.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Callee {
    /// The number of times that the function has run.
    runs: u32,
    /// The rows of the node's state panel (card), as (caller, its recently executed calls). Used only for
    /// display.
    #[serde(skip)]
    shown: Vec<(NodeId, Recent<u32>)>,
}

impl Callee {
    /// Adds a row to the node's card (its state panel) for each of `callers`.
    #[must_use]
    pub fn showing(self, callers: &[NodeId]) -> Self {
        Self { shown: callers.iter().map(|&caller| (caller, Recent::default())).collect(), ..self }
    }
}

impl Actor for Callee {
    type Message = Remote;

    fn message(&mut self, from: NodeId, message: Remote, cx: &mut Context<'_>) {
        let Remote::Call { call } = message else { return };
        self.runs += 1;
        if let Some((_, ran)) = self.shown.iter_mut().find(|(caller, _)| *caller == from) {
            ran.push(nth(call));
        }
        cx.local_nth(ran_for(call), from.0.into());
        cx.reply().send_nth(from, "result", nth(call), &Remote::Result { call });
    }

    fn card(&self, card: &mut Card) {
        for (caller, ran) in &self.shown {
            let is_repeat = |index, call| ran.iter().take(index).any(|earlier| earlier == call);
            let calls =
                ran.iter().enumerate().map(|(index, call)| Item::from(call).wrong(is_repeat(index, call)));
            card.keys(format!("ran for {}", card.name(*caller)), calls, 1);
        }
        card.count("runs", self.runs);
    }
}
