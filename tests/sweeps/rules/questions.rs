//! Checks that a learner can answer each question of *Predict* from what it shows.

use std::collections::BTreeMap;

use lightcone_app::lab::rules::Explanation;
use lightcone_course::protocols::rules::Handler;
use lightcone_engine::sim::HandlerRecord;

/// The questions of one protocol.
#[derive(Default)]
pub(super) struct Questions {
    /// The answer to each question so far, by all that the question shows.
    answers: BTreeMap<String, String>,
}

impl Questions {
    /// Returns the faults of the question about `step`, which explains `call`, each with an example.
    pub(super) fn check(
        &mut self,
        step: &Explanation,
        handler: &Handler,
        call: &HandlerRecord,
        struck: &[String],
    ) -> Vec<(String, String)> {
        let ([_, _, ..], Some(answer)) = (&step.choices[..], step.choices.iter().find(|it| it.is_right))
        else {
            return Vec::new();
        };
        let state = Vec::from_iter(step.state.iter().map(|it| (&it.name, &it.before)));
        let choices = Vec::from_iter(step.choices.iter().map(|it| &it.text));
        let shown =
            format!("{} {:?} {state:?} {:?} {choices:?} {struck:?}", step.title, step.fields, step.given);
        let mut faults = Vec::new();
        let earlier = self.answers.entry(shown.clone()).or_insert_with(|| answer.text.to_string());
        if **earlier != *answer.text {
            faults
                .push(format!("a question is answered by {earlier:?} and {:?}; add a `given`", answer.text));
        }
        if step.given.len() < handler.given.len() {
            faults.push("a `given` value is not recorded in every branch".to_owned());
        }
        // A node ignores its own timer only if that expired during a pause.
        let is_timer = call.sender.is_none() && handler.lines[0].head().contains("time");
        if is_timer && handler.lines.iter().any(|it| it.choice.is_some() && it.action().starts_with("ignore"))
        {
            faults.push("nobody would choose to ignore a timer; remove that `choice`".to_owned());
        }
        faults.into_iter().map(|fault| (fault, shown.clone())).collect()
    }
}
