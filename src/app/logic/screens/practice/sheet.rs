//! Draws history and Raft log problems, and handles taps on their parts.

use lightcone_analysis::practice::{Answer, MistakeKind, Task, log_part};
use lightcone_diagram::instruments::{PartLook, Sheet, given_history, given_logs};

use super::attempt::toggle;
use super::picture::{EVIDENCE, WRONG};
use super::{Attempt, Feedback};

impl Attempt {
    /// Draws a history or Raft log problem, growing taller than `size` if necessary. Returns `None` for other
    /// kinds.
    pub fn sheet(&self, size: (f64, f64)) -> Option<Sheet> {
        let (answer, mistake, lanes) = (self.shown(), self.mistake(), &self.problem.run.lanes);
        let ring = |part: usize| {
            let mistake = mistake?;
            let marked = [(&mistake.events, WRONG), (&mistake.evidence, EVIDENCE)];
            marked.into_iter().find_map(|(parts, tone)| parts.contains(&part).then_some(tone))
        };
        let look = |part: usize| PartLook {
            is_chosen: self.has_part(&answer, part),
            number: None,
            ring: ring(part),
        };
        match (&self.problem.task, &answer) {
            (Task::History(all), Answer::History { holds, chosen }) => {
                let order = match mistake.map(|it| (it.kind, &it.evidence)) {
                    // The evidence is a valid ordering or a causal chain.
                    Some((MistakeKind::Unconstrained | MistakeKind::MissedChain, evidence)) => &evidence[..],
                    _ if holds[1] == Some(false) => &[],
                    _ => chosen,
                };
                let number = |part: usize| order.iter().position(|it| *it == part).map(|index| index + 1);
                Some(given_history(lanes, all, size, &|part| PartLook { number: number(part), ..look(part) }))
            }
            (Task::RaftLogs(logs), _) => Some(given_logs(lanes, logs, size, &look)),
            _ => None,
        }
    }

    /// Returns whether `answer` selects the operation, server or log entry identified by `part`.
    pub fn has_part(&self, answer: &Answer, part: usize) -> bool {
        match answer {
            Answer::History { chosen, .. } => chosen.contains(&part),
            Answer::Logs { can_win, safe } => match self.entry(part) {
                Some(entry) => safe.contains(&entry),
                None => can_win.get(part) == Some(&true),
            },
            _ => false,
        }
    }

    /// Returns the log index and term of `part`, if it is a log entry.
    fn entry(&self, part: usize) -> Option<(usize, u32)> {
        let Task::RaftLogs(logs) = &self.problem.task else { return None };
        let mut all =
            logs.iter().enumerate().flat_map(|(server, log)| (1..).zip(log).map(move |it| (server, it)));
        all.find_map(|(server, (index, term))| (log_part(server, index) == part).then_some((index, *term)))
    }

    /// Toggles the selection of an operation, server or log entry. An entry is selected in all logs that
    /// contain it.
    pub fn tap_part(&mut self, part: usize) {
        if self.feedback == Feedback::Key {
            return;
        }
        let (earlier, entry) = (self.answer.clone(), self.entry(part));
        match (&mut self.answer, entry) {
            (Answer::History { holds, chosen }, _) => {
                // A single read is enough to refute a history, so deselect any other.
                chosen.retain(|other| *other == part || holds[1] != Some(false));
                toggle(chosen, part);
            }
            (Answer::Logs { safe, .. }, Some(entry)) => toggle(safe, entry),
            (Answer::Logs { can_win, .. }, None) if part < can_win.len() => can_win[part] = !can_win[part],
            _ => {}
        }
        self.feedback = Feedback::Instruction;
        self.remember(earlier);
    }
}
