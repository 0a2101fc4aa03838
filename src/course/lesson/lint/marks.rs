//! Checks that the events named by a step's `about` and `harm` keys occur, so that they can be highlighted.

use super::{Check, captions, why_unreached};
use crate::lesson::{Moment, Staging, Until};

impl Check<'_> {
    pub(super) fn marks(&mut self, moment: &Moment, staging: &Staging) {
        let source = self.source;
        for pick in &staging.asked_events {
            let asked = moment
                .reach_question()
                .or_else(|| moment.solution.as_ref().and_then(|_| Until::End.reach(&moment.run)));
            if asked.is_none_or(|asked| pick.find(asked.engine.trace()).is_none()) {
                self.warn(source.line("about"), "an event of `about` has not happened when the question is asked; set `asked at` later, or name its node");
            }
        }
        // Skip steps with manual controls, which can lead to runs that the step does not define.
        for ((pick, _), line) in
            staging.harms.iter().zip(source.lines("harm")).filter(|_| staging.by_hand.is_empty())
        {
            let event = Until::Event(pick.clone());
            if captions::runs(moment).iter().all(|run| event.reach(run).is_none()) {
                self.warn(line, &format!("the run {}", why_unreached(&event, &moment.run)));
            }
        }
    }
}
