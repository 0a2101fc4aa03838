//! Compares a second event with the selected one, showing whether it is before, after or concurrent, and why.
//!
//! A causal chain proves an ordering, and the two cones show concurrency. Must not depend on where the result
//! is shown.

use lightcone_analysis::Relation;
use lightcone_engine::base::EventId;
use lightcone_words::say;

use super::sight::Eyes;
use super::words::{event_name, event_sentence};
use crate::Model;
use crate::logic::lab::dots;
use crate::state::view::Selection;

/// The causal comparison of a second event with the selected one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SecondView {
    /// The event that is compared with the selected one.
    pub event: EventId,
    /// The second event's display name.
    pub name: String,
    /// The second event's causal relation to the selected one.
    pub relation: Relation,
    /// A sentence that states and justifies the relation.
    pub says: String,
    /// A shortest causal chain from the earlier event to the later, inclusive. Empty if they are concurrent.
    pub chain: Vec<Cause>,
}

/// Compares the second event with the selected one. Returns `None` unless both exist and are visible to the
/// observer.
pub fn second(model: &Model) -> Option<SecondView> {
    let (eyes, trace, causality) = (Eyes::of(model), model.trace(), model.causality());
    let Selection::Event(selected) = model.view.selection else { return None };
    let event = model.view.second.filter(|event| eyes.see(model, *event))?;
    if !eyes.see(model, selected) {
        return None;
    }
    let dots = dots::of(model);
    let relation = dots::relation(model, dots.as_deref(), event, selected)?;
    let (one, other) = (event_name(model, event), event_name(model, selected));
    let chain = match &dots {
        Some(dots) => dots.chain(event, selected),
        None => causality.chain(trace, event.min(selected), event.max(selected)),
    };
    let chain = chain.unwrap_or_default();
    let steps =
        |count: usize| format!("{count} {}", if count == 1 { say!("word.step") } else { say!("word.steps") });
    let says = match relation {
        Relation::Same => say!("second.is-held-choose-another", one),
        Relation::Before => {
            say!("second.could-have-caused-lead", one, other, steps = steps(chain.len() - 1))
        }
        Relation::After => {
            say!("second.could-have-caused-lead-2", other, one, steps = steps(chain.len() - 1))
        }
        Relation::Concurrent => {
            say!("second.and-are-concurrent-no", one, other)
        }
    };
    let known = chain.into_iter().filter(|step| eyes.see(model, *step));
    let step = |event| Cause { event, name: event_name(model, event), how: event_sentence(model, event) };
    Some(SecondView { event, name: one, relation, says, chain: known.map(step).collect() })
}

/// A direct cause or effect of the inspected event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// The related event.
    pub event: EventId,
    /// The related event's display name.
    pub name: String,
    /// A description of how this event relates to the inspected one.
    pub how: String,
}
