//! The choices with which *Predict* offers a step, and the further values that decide between them.

use lightcone_course::protocols::rules::{self, Path, Role, ShownLine};
use lightcone_engine::sim::{HandlerRecord, RESTART_WITHOUT_DISK};
use lightcone_words::translate;

use super::{Explanation, Replay};

/// A branch that the learner can predict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The translated text.
    pub text: &'static str,
    /// Whether the node takes this branch.
    pub is_right: bool,
    /// The index in [`Explanation::lines`] of the line whose test ruled this branch out, or in.
    pub deciding_line: usize,
}

impl Replay {
    /// Adds the choices and the given values to `step`, which explains `self.calls[index]`. Adds no choices unless
    /// exactly one is right, and the learner can tell which.
    pub(super) fn add_choices(&self, step: &mut Explanation, role: &Role, path: &Path<'_>, index: usize) {
        let call = &self.calls[index];
        let previous = self.calls[..index].iter().rfind(|it| it.node == call.node);
        let (Some(previous), Some(answer)) = (previous, path.answer()) else { return };
        // After a crash within a handler, or the loss of the disk, the state that is shown may differ from that on disk.
        let mut events = self.trace.events_from(call.events.start).take(call.events.len());
        let is_wiped = events.any(|event| self.trace.label_word(event) == RESTART_WITHOUT_DISK);
        if call.is_cut_short || previous.is_cut_short || is_wiped {
            return;
        }
        for &name in &path.handler.given {
            let value = match role.state.iter().find(|field| field.name == name) {
                Some(field) => field.after(previous),
                None => path.first_value(name).cloned(),
            };
            step.given.extend(value.map(|value| (name, rules::show(&value, &self.trace))));
        }
        let before = step.state.iter().map(|it| &it.before);
        let mut shown = step.fields.iter().chain(&step.given).map(|it| &it.1).chain(before);
        // The items that a long list omits may decide.
        if !shown.any(|value| value.contains('…')) {
            step.choices = self.choices(path, &step.lines, answer, is_idle(call, previous));
        }
    }

    fn choices(&self, path: &Path<'_>, lines: &[ShownLine], answer: usize, is_idle: bool) -> Vec<Choice> {
        let (mut choices, right) = (Vec::<Choice>::new(), lines[answer].line.choice);
        for (index, ShownLine { line, .. }) in lines.iter().enumerate() {
            if let Some(text) = line.choice
                && (index == answer || line.is_possible(&self.run) == Ok(true) && !line.is_never_taken())
            {
                let (is_right, text) = (line.choice == right, translate(text));
                if !is_right && path.is_also_right(lines, answer, index, is_idle) {
                    return Vec::new();
                }
                // A strike can make two branches do the same. They share the later one's place, whichever is taken.
                choices.retain(|it| it.text != text);
                choices.push(Choice { text, is_right, deciding_line: path.deciding_line(lines, index) });
            }
        }
        choices
    }
}

/// Returns whether `call` had no effect. `previous` is the node's call before it.
fn is_idle(call: &HandlerRecord, previous: &HandlerRecord) -> bool {
    call.events.len() <= 1 && call.timers.is_empty() && call.memory == previous.memory
}
