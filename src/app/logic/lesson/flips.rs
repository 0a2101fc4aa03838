//! Chooses the messages that are labelled with a fault, in the Lab or in a step that shows the fault's
//! switch.
//!
//! A lost message already shows why it was lost, but a delayed or replayed one looks like any other. Must not
//! depend on how labels are drawn.

use std::cmp::Reverse;

use lightcone_course::lesson::{Task, Until};
use lightcone_diagram::words::is_replayed;
use lightcone_diagram::{Broken, Tone};
use lightcone_engine::base::MessageId;
use lightcone_engine::sim::FateUnit;
use lightcone_words::english;

use crate::{Model, Phase, ViewAs};

/// Maximum number of messages in a Lab run for which fault labels are shown.
const MAX_MESSAGES: usize = 400;
/// Minimum delay that gets a label, in nanoseconds.
const MIN_DELAY: u64 = 1_000_000;

/// Labels for faults that do not drop messages, as (fault ID, unit of the fault's effect, label).
const FAULT_LABELS: [(&str, FateUnit, &str); 5] = [
    ("latency", FateUnit::Nanos, english!("flip.latency")),
    ("bandwidth", FateUnit::Nanos, english!("flip.bandwidth")),
    ("secure", FateUnit::Node, english!("flip.secure")),
    ("transport-cost", FateUnit::Nanos, english!("flip.transport-cost")),
    ("homogeneous", FateUnit::Nanos, english!("flip.homogeneous")),
];

/// Returns whether the current lesson step lets the learner toggle its faults freely and see their effect on
/// the whole run. A step allows this only once its question is answered.
pub(super) fn are_free(model: &Model) -> bool {
    let guide = model.guide();
    guide.is_shown
        && matches!((guide.task(), guide.phase), (Task::Question(_), Phase::Answered))
        && model
            .present_run()
            .is_some_and(|shown| !shown.controls.flips.is_empty() && matches!(shown.until, Until::End))
}

impl Model {
    /// Returns whether the picture labels the effects of faults, which it does when fault switches are shown
    /// next to it.
    pub(crate) fn names_faults(&self) -> bool {
        !self.is_guided() || self.present_run().is_some_and(|shown| !shown.controls.flips.is_empty())
    }

    /// Returns whether the diagram should label the effects of `fault`. In a lesson, it does if the step
    /// shows a switch for the fault. On the Lab screen, only faults that are off by default in the scene are
    /// labelled.
    fn should_label_fault(&self, fault: &str) -> bool {
        match self.is_guided() {
            true => self
                .present_run()
                .is_some_and(|shown| shown.controls.flips.iter().any(|(id, _)| *id == fault)),
            false => {
                !self.scene().breaks.contains(&fault)
                    && self.trace().messages() <= MAX_MESSAGES
                    && self.view.view_as == ViewAs::Outside
            }
        }
    }

    /// Returns a label for each enabled fault with a visible switch, placed at the arrival of the message
    /// that the fault affected most.
    pub(crate) fn fault_labels(&self) -> Vec<Broken> {
        let trace = self.trace();
        let mut named: Vec<Broken> = Vec::new();
        for (fault, unit, says) in FAULT_LABELS {
            if !self.should_label_fault(fault)
                || self.engine().fault(fault).is_none_or(|(is_held, _)| is_held)
            {
                continue;
            }
            let affected = |message: MessageId| {
                let fate = trace.fate(message);
                let own = fate.iter().filter(|entry| entry.fault == fault && entry.unit == unit);
                let size = own
                    .map(|entry| entry.size)
                    .max()
                    .filter(|size| unit != FateUnit::Nanos || *size >= MIN_DELAY)?;
                let event = trace.first_arrival(message)?;
                let is_drawn = self.view.lanes.is_empty() || self.view.lanes.contains(&trace.node(event));
                let is_free = named.iter().all(|other| other.event != event);
                let is_framed = self
                    .guide()
                    .frame
                    .filter(|_| self.is_guided())
                    .is_none_or(|(from, to)| (from..=to).contains(&trace.at(event)));
                (is_drawn && is_framed && is_free).then_some((Reverse(size), event))
            };
            let max = trace.message_ids().filter_map(affected).min();
            named.extend(max.map(|(_, event)| Broken {
                event,
                against: None,
                says: match trace.message(event) {
                    Some(message) if fault == "secure" && !is_replayed(trace, message) => {
                        english!("flip.forged").to_owned()
                    }
                    _ => says.to_owned(),
                },
                tone: Tone::Lost,
                fault: Some(fault),
            }));
        }
        named
    }
}
