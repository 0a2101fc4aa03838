//! A function behind a network: whoever asks has it run, as often as the question comes.
//!
//! # What it does
//! Each question that reaches it runs the function once, which is an event of its own, and is answered with the result.
//!
//! # The assumption it breaks
//! That a call runs its function once. Over a network a question may come twice, or not at all.
//!
//! # What to look for
//! Between the run and the answer there is a moment in which it has run and nobody knows.
//!
//! # Sources
//! A. Birrell and B. Nelson, *Implementing Remote Procedure Calls* (1984), section 2, on what a call may mean when it
//! fails.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Card, Context, Item};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;
use crate::recent::Recent;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "callee",
    title: "Callee",
    effect: "runs a function once for every request that it receives",
    doc: lightcone_engine::module_doc!("callee.rs"),
};

/// What stands beside a run of the function for a caller on the same machine; its number is the call's.
pub const RAN: &str = "ran";

/// What stands beside a run of the function for a call from elsewhere; its number is the caller's node.
pub fn ran_for(call: u32) -> String {
    format!("{RAN} {} for {{}}", nth(call))
}

/// Which of its caller's calls it is: numbers are unique among all callers, ten for each.
pub const fn nth(call: u32) -> u32 {
    call % 10
}

/// What caller and callee say to each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Remote {
    /// Run the function.
    Call {
        /// Which call it is.
        call: u32,
    },
    /// It has run.
    Result {
        /// Which call it was.
        call: u32,
    },
}

/// The program and its memory.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Callee {
    /// How often the function ran.
    runs: u32,
    /// The callers that have a row, each with its calls that ran. Only the card reads it.
    #[serde(skip)]
    shown: Vec<(NodeId, Recent<u32>)>,
}

impl Callee {
    /// The same with a row on its card for each of these callers.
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
            let is_repeat = |place, call| ran.iter().take(place).any(|earlier| earlier == call);
            let calls =
                ran.iter().enumerate().map(|(place, call)| Item::from(call).wrong(is_repeat(place, call)));
            card.keys(format!("ran for {}", card.name(*caller)), calls, 1);
        }
        card.count("runs", self.runs);
    }
}
