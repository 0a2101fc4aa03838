//! Prepares a workload's run for the `history` instrument: the labelled client calls, and those responsible
//! for a failure.

use lightcone_course::challenge::{self, BreachKind, Call};
use lightcone_diagram::View;
use lightcone_diagram::instruments::calls::{self, Calls, Gap};
use lightcone_diagram::shape::Drawing;
use lightcone_engine::sim::{Engine, Role};
use lightcone_words::say;

use crate::Model;
use crate::state::sandbox::submission::CallName;

/// Maximum number of client calls to highlight. If there are more, the latest are used.
const MAX_MARKED: usize = 6;
/// Maximum number of highlighted calls that never got a reply.
const MAX_UNANSWERED: usize = 3;

/// Draws the client calls of a finished workload run, as the page shows them.
pub fn picture(ended: &Engine, (width, height): (f64, f64)) -> Drawing {
    calls::draw(ended, &calls_of(ended, None), &View::new(width, height)).drawing
}

impl Model {
    /// Returns the client calls to draw for the current run. `ended` is that run simulated to its end.
    pub(crate) fn pictured_calls(&self, ended: &Engine) -> Calls {
        calls_of(ended, self.refuted().map(|it| &it.calls[..]))
    }
}

/// Collects the client calls of a finished run for display. `failed` lists the calls that an earlier version
/// of the program got wrong. They are highlighted if the run now passes.
fn calls_of(ended: &Engine, failed: Option<&[CallName]>) -> Calls {
    let (all, breach) = (challenge::calls(ended), challenge::judge(ended));
    let find = |&(client, nth): &CallName| (0..all.len()).filter(|&it| all[it].client == client).nth(nth);
    let (mut marked, note) = match (&breach, failed) {
        (Some(breach), _) => (breach.calls.clone(), ended.halt().map(|it| it.1.label.to_string())),
        (None, Some(failed)) => {
            (failed.iter().filter_map(find).collect(), Some(say!("submit.mended").to_owned()))
        }
        (None, None) => (Vec::new(), None),
    };
    let kind = breach.map(|it| it.kind);
    let max = if kind == Some(BreachKind::Owed) { MAX_UNANSWERED } else { MAX_MARKED };
    marked.drain(..marked.len().saturating_sub(max));
    let shown = |call: &Call| {
        let words = call.label();
        let (verb, value) = words.split_once(' ').unwrap_or((&words, ""));
        let &Call { client, node, called, answered, gave_up, .. } = call;
        let value = match answered {
            None => value.trim_end_matches(['?', ' ', '→']).to_owned(),
            Some(_) if values(call).0.is_some() && call.is_change() => say!("submit.swapped", value),
            Some(_) => value.to_owned(),
        };
        calls::Call { client, node, called, answered, gave_up, verb: verb.to_owned(), value }
    };
    Calls {
        servers: ended.setup().nodes.iter().take_while(|it| it.role != Role::Client).count(),
        gap: gap(&all, &marked).filter(|_| kind == Some(BreachKind::Rule)),
        all: all.iter().map(shown).collect(),
        note: note.filter(|_| kind.is_some() || !marked.is_empty()).unwrap_or_default(),
        is_failure: kind.is_some(),
        marked,
    }
}

/// Returns the register value that a completed call observed, and the value that it left behind.
fn values(call: &Call) -> (Option<u64>, Option<u64>) {
    let words = call.request() + &call.answer().unwrap_or_default();
    let mut numbers = words.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok());
    match (numbers.next(), numbers.next()) {
        (value, _) if words.starts_with("ReadValue") => (value, value),
        (value, _) if words.starts_with("Write") && words.ends_with("Done") => (None, value),
        (old, new) if words.starts_with("Swap") && words.ends_with("Done") => (old, new),
        _ => (None, None),
    }
}

/// Finds two calls in `marked` that prove a stale read. The first shows that a value was overwritten, yet the
/// second starts afterwards and still sees it. Only values written exactly once are considered.
fn gap(all: &[Call], marked: &[usize]) -> Option<Gap> {
    let precedes = |one: &Call, other: &Call| one.answered.is_some_and(|it| it < other.called);
    let between = |early: usize, late: usize| {
        let ((found, new), old) = (values(&all[early]), values(&all[late]).0?);
        let is_writer = |call: &&Call| call.written() == Some(old);
        if all.iter().filter(is_writer).count() + usize::from(old == 0) > 1 {
            return None;
        }
        let was_there = old == 0
            || found == Some(old)
            || all.iter().any(|it| precedes(it, &all[early]) && values(it).1 == Some(old));
        let new = new.filter(|new| *new != old && was_there && precedes(&all[early], &all[late]))?;
        Some(Gap {
            calls: [early, late],
            demands: [say!("submit.replaced", new, old), say!("submit.still-seen", old)],
        })
    };
    marked.iter().rev().find_map(|&late| marked.iter().rev().find_map(|&early| between(early, late)))
}
