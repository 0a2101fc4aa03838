//! Judges the user's own run, with the faults and deliveries that the attempts leave out.

use lightcone_engine::sim::{Act, SpanKind};

use super::judge::{Failing, Judge};
use super::player::Played;

/// The search's verdict on the user's own run.
#[derive(Default)]
pub(super) struct OwnRun {
    /// How it fails, if that counts.
    pub failing: Option<Failing>,
    pub stall: Option<Stall>,
}

/// A property that the user's run blocks with a lasting fault, which the protocol does not claim to tolerate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stall {
    /// The property's index in [`Protocol::property_names`](crate::protocols::Protocol::property_names).
    pub property: usize,
    /// The nodes that stay crashed, as a bit mask. It is 0 if a pause or a partition lasts.
    pub crashed: u16,
}

impl OwnRun {
    pub(super) fn of(judge: &Judge) -> Self {
        let question = &judge.question;
        // Otherwise the first attempt is the user's run.
        if question.task.is_some() || !question.leaves_out_actions() {
            return Self::default();
        }
        let outcome = question.protocol.outcome(&question.run);
        let (mut unrepaired, mut crashed) = (Vec::new(), Some(0));
        for span in outcome.engine().trace().spans().filter(|it| it.to.is_none()) {
            let Some(&node) = span.nodes.first() else { continue };
            crashed = crashed.filter(|_| span.kind == SpanKind::Outage).map(|mask: u16| mask | (1 << node.0));
            unrepaired.push(match span.kind {
                SpanKind::Outage => Act::Restart(node),
                SpanKind::Pause => Act::Resume(node),
                SpanKind::Partition | SpanKind::Cut => Act::Join { group: span.nodes },
            });
        }
        let played = Played { engine: outcome.engine().clone(), plan: vec![], sites: vec![], unrepaired };
        let attempt = judge.attempt(&played, None);
        let blocked = outcome.properties.iter().find(|it| it.is_blocked && attempt.unmet.contains(&it.id));
        let stall = blocked
            .filter(|_| attempt.is_stalled && attempt.failing.is_none())
            .and_then(|it| question.protocol.properties.iter().position(|spec| spec.id == it.id))
            .map(|property| Stall { property, crashed: crashed.unwrap_or(0) });
        Self { failing: attempt.failing, stall }
    }
}
