//! The author's answer to a question, as the diagram's comments record it.

use lightcone_course::scenes::drawing::Plan;
use lightcone_course::scenes::drawing::sequence::Answer;
use lightcone_words::say;

use super::wording::Wording;
use super::{Question, in_one_process};
use crate::Model;
use crate::logic::lab::drawing::answers;
use crate::logic::lab::effect;
use crate::state::lab::drawing::current;

/// The state of a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The author has not answered.
    Open,
    /// The system has the problem.
    CanHappen,
    /// The system has a defence.
    Handled,
    /// The step is harmless. This answers every question about that step that has no answer of its own.
    ChangesNothing,
    /// The lanes share a process. This answers every question that involves only them and has no answer of its own.
    SameProcess,
}

impl Status {
    /// The answers that the author can give.
    pub const ANSWERS: [Self; 4] = [Self::CanHappen, Self::Handled, Self::ChangesNothing, Self::SameProcess];

    /// Returns the name of the status in JSON.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::CanHappen => "can-happen",
            Self::Handled => "handled",
            Self::ChangesNothing => "changes-nothing",
            Self::SameProcess => "same-process",
        }
    }
}

impl Question {
    /// Returns the answer that the comments of `plan` give.
    pub fn status(&self, plan: &Plan) -> Status {
        let Some(sequence) = plan.sequence().filter(|it| self.step < it.lines.len()) else {
            return Status::Open;
        };
        let own = |answer: &Answer| match answer {
            Answer::CanHappen(key) if *key == self.key => Some(Status::CanHappen),
            Answer::Handled(key) if *key == self.key => Some(Status::Handled),
            _ => None,
        };
        match sequence.answers().iter().rev().find_map(own) {
            Some(status) => status,
            None if in_one_process(&self.lanes, sequence) => Status::SameProcess,
            None if sequence.changes_nothing(self.step) => Status::ChangesNothing,
            None => Status::Open,
        }
    }

    /// Returns the record that gives the question this `status`. An open question needs none.
    pub fn record(&self, status: Status, plan: &Plan) -> Option<Answer> {
        let sequence = plan.sequence().filter(|it| self.step < it.lines.len())?;
        Some(match status {
            Status::Open => return None,
            Status::CanHappen => Answer::CanHappen(self.key.clone()),
            Status::Handled => Answer::Handled(self.key.clone()),
            Status::ChangesNothing => Answer::ChangesNothing(sequence.key(self.step, plan)),
            Status::SameProcess => Answer::SameProcess(self.lane_names(plan)?),
        })
    }

    fn lane_names(&self, plan: &Plan) -> Option<Vec<String>> {
        self.lanes.iter().map(|it| plan.lanes.get(it.index()).cloned()).collect()
    }

    /// Words `status` as an answer to this question. Returns `None` for an open question.
    pub fn answer_text(&self, status: Status, plan: &Plan) -> Option<String> {
        let sequence = plan.sequence().filter(|it| self.step < it.lines.len())?;
        Some(match status {
            Status::Open => return None,
            Status::CanHappen => say!("review.answer.can-happen").to_owned(),
            Status::Handled => say!("review.answer.handled").to_owned(),
            Status::ChangesNothing => {
                say!("review.answer.nothing", what = Wording { plan, sequence }.name(self.step))
            }
            Status::SameProcess => {
                let mut names = self.lane_names(plan)?;
                let (other, one) = (names.pop()?, names.join(", "));
                say!("review.answer.process", one, other)
            }
        })
    }
}

/// Gives `question` this `status` in place of its current one, as one change that *Undo* reverts.
pub fn answer(model: &mut Model, question: &Question, status: Status) {
    let Some(plan) = current(model).cloned() else { return };
    let (Some(sequence), Some(lanes)) = (plan.sequence(), question.lane_names(&plan)) else { return };
    let before = question.status(&plan);
    if before == status {
        return;
    }
    let mut replaced = vec![Status::CanHappen, Status::Handled];
    // Another question may have given a general answer, so it stays unless this question shows it.
    if before == Status::ChangesNothing || before == Status::SameProcess && status == Status::Open {
        replaced.push(Status::ChangesNothing);
    }
    replaced.retain(|it| *it != status);
    let mut remove = Vec::from_iter(replaced.into_iter().filter_map(|it| question.record(it, &plan)));
    let mut add = Vec::from_iter(question.record(status, &plan));
    // A shared process would hide the answer that the step changes nothing.
    let is_hidden = status == Status::ChangesNothing && in_one_process(&question.lanes, sequence);
    if before == Status::SameProcess || is_hidden {
        for group in joining(sequence.answers(), &lanes) {
            let rest = Vec::from_iter(group.iter().filter(|it| **it != lanes[1]).cloned());
            add.extend((rest.len() > 1 && group != lanes).then_some(Answer::SameProcess(rest)));
            remove.push(Answer::SameProcess(group));
        }
    }
    let was_shown = super::is_shown(model, question);
    answers::set(model, &remove, &add);
    let is_recorded = current(model).is_some_and(|plan| question.status(plan) == status);
    if is_recorded && was_shown && status == Status::SameProcess {
        // The usual remark is about faults that the user has added by hand.
        model.announce(Wording { plan: &plan, sequence }.one_process(&question.lanes));
        model.caveat.clear();
        effect::record_status(model);
    } else if before == Status::SameProcess && model.caveat.is_empty() {
        // The remark would repeat the headline.
        model.effect = None;
    }
}

/// Returns the declared processes from which the second of the `lanes` must be taken to separate it from the first.
fn joining(answers: Vec<Answer>, lanes: &[String]) -> Vec<Vec<String>> {
    let mut groups = Vec::new();
    for answer in answers {
        if let Answer::SameProcess(group) = answer
            && group.contains(&lanes[1])
        {
            groups.push(group);
        }
    }
    if groups.iter().any(|it| it.contains(&lanes[0])) {
        groups.retain(|it| it.contains(&lanes[0]));
    }
    groups
}
