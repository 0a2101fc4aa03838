//! The choices with which *Predict* offers a step of a compiled protocol, and the further values that decide between them.

use lightcone_engine::sim::{HandlerRecord, RuleValue};
use lightcone_words::translate;

use super::{Choice, Explanation, Outcome, Path, Replay, Role, ShownLine, show};
use crate::scenes::RunSpec;

/// Adds the choices and the given values to `step`, which explains `replay.calls[index]`. Adds no choices unless exactly
/// one is right, and the learner can tell which.
pub(super) fn add(
    step: &mut Explanation,
    replay: &Replay,
    role: &Role,
    (path, lines): (&Path<'_>, &[ShownLine]),
    index: usize,
) {
    let previous = replay.previous_call(index).filter(|_| replay.is_predictable(index));
    let (Some(previous), Some(answer)) = (previous, path.answer()) else { return };
    for &name in &path.handler.given {
        let value = match role.state.iter().find(|field| field.name == name) {
            Some(field) => field.after(previous),
            None => path.first_value(name).cloned(),
        };
        step.given.extend(value.map(|value| (name.into(), show(&value, &replay.trace))));
    }
    if step.shows_whole_values() {
        step.choices = choices(&replay.run, path, lines, answer, is_idle(&replay.calls[index], previous));
    }
}

fn choices(run: &RunSpec, path: &Path<'_>, lines: &[ShownLine], answer: usize, is_idle: bool) -> Vec<Choice> {
    let (mut choices, right) = (Vec::<Choice>::new(), lines[answer].line.choice);
    for (index, ShownLine { line, .. }) in lines.iter().enumerate() {
        if let Some(text) = line.choice
            && (index == answer || line.is_possible(run) == Ok(true) && !line.is_never_taken())
        {
            let (is_right, text) = (line.choice == right, translate(text));
            if !is_right && path.is_also_right(lines, answer, index, is_idle) {
                return Vec::new();
            }
            // A strike can make two branches do the same. They share the later one's place, whichever is taken.
            choices.retain(|it| it.text != text);
            choices.push(Choice {
                text: text.into(),
                is_right,
                deciding_line: path.deciding_line(lines, index),
            });
        }
    }
    choices
}

/// Returns whether `call` had no effect. `previous` is the node's call before it.
fn is_idle(call: &HandlerRecord, previous: &HandlerRecord) -> bool {
    call.events.len() <= 1 && call.timers.is_empty() && call.memory == previous.memory
}

impl Path<'_> {
    /// Returns the value that the call first recorded under `name`.
    pub fn first_value(&self, name: &str) -> Option<&RuleValue> {
        let mut recorded = self.values_at(usize::MAX).records.iter().flat_map(|rule| &rule.values);
        recorded.find(|it| it.0 == name).map(|it| &it.1)
    }

    /// Returns whether the choice of line `other` describes the call as truly as that of line `answer`, which it took.
    /// `lines` is [`Self::lines`], and `is_idle` says whether the call had no effect.
    pub fn is_also_right(&self, lines: &[ShownLine], answer: usize, other: usize, is_idle: bool) -> bool {
        let (taken, rival) = (lines[answer].line.action(), lines[other].line.action());
        if taken.is_empty() || taken != rival {
            return is_idle && rival.starts_with("ignore") && !taken.starts_with("ignore");
        }
        // Both lines do the same, for different reasons, and the second reason was never tested.
        lines[other].outcome == Outcome::Skipped
            && lines[other]
                .line
                .condition
                .and_then(|test| test.evaluate(&self.values_at(answer)))
                .is_some_and(|it| it.holds)
    }
}
