//! The calls, replies and waits of an imported sequence diagram.
//!
//! A link stores these results, and not only the text, so that better heuristics cannot change a shared run.
//! `inference` derives them from the diagram.

pub mod answers;
mod effects;
mod inference;
mod keywords;
mod switches;

use lightcone_analysis::outline::Choice;
use lightcone_engine::base::NodeId;
use serde::{Deserialize, Serialize};

pub use self::answers::Answer;
pub(super) use self::inference::infer;
pub use self::keywords::{Keywords, Stakes};
pub use self::switches::{Flipped, MAX_SWITCHES, Switch, SwitchKind};
use super::plan::{MAX_SOURCE, Plan, StepKind};

/// The role of a line in the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// A message that starts a handler at its receiver.
    Request,
    /// A message that answers a request.
    Reply,
    /// A message from a lane to itself.
    Local,
    /// A message to or from outside the diagram.
    External,
    /// A note.
    Note,
}

/// A step that must happen before another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Wait {
    /// The index of the awaited step.
    pub step: usize,
    /// The index of the switch that must be on, or `None` if the diagram itself implies the wait.
    pub switch: Option<usize>,
    /// Whether the awaited step must happen again before the waiting one can.
    pub is_per_run: bool,
}

/// A message to one receiver, or a note.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Line {
    /// The line number in the user's input.
    pub number: u32,
    /// The label, not shortened.
    pub label: String,
    /// The line's role.
    pub role: Role,
    /// The lane that acts.
    pub from: NodeId,
    /// The receiver, which is `from` unless the line has an arrow.
    pub to: NodeId,
    /// The index of the send step or local step.
    pub step: usize,
    /// The index of the receive step. A local step and a drawn loss have none.
    pub arrival: Option<usize>,
    /// The index of the line's arrow in the plan.
    pub arrow: Option<usize>,
    /// The request in whose handler the line runs, or `None` if the lane acts on its own initiative.
    pub handles: Option<usize>,
    /// For a request, the line that answers it.
    pub reply: Option<usize>,
    /// For a reply, the line that it answers.
    pub request: Option<usize>,
    /// Whether the arrow is drawn as asynchronous.
    pub is_async: bool,
    /// Whether the arrow is dashed. Older links do not record this.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_dashed: bool,
    /// Whether this is a request without a reply whose sender is taken not to wait.
    pub is_one_way: bool,
    /// Whether this is a request whose acknowledgement may have been left out of the diagram.
    pub is_implied: bool,
    /// The switch that makes the sender wait for that acknowledgement, if any step could wait for it.
    pub acknowledgement: Option<usize>,
    /// Whether this request passes on work for which a third lane sends the reply.
    pub is_forwarded: bool,
    /// Whether the line is assumed to wait for the line above it, which belongs to other lanes.
    pub is_assumed: bool,
    /// Whether the label suggests a read.
    pub is_read: bool,
    /// Whether the label suggests a write that is harmless to repeat.
    pub is_idempotent: bool,
    /// Whether the line is inside a parallel block.
    pub is_parallel: bool,
    /// A number for each block around the line that could have been skipped.
    pub optional: Vec<u32>,
    /// The label of another branch of the `alt` block around the line.
    pub alternative: Option<String>,
    /// The steps that the line waits for, except those that an awaited step of its handler has waited for.
    pub waits: Vec<Wait>,
    /// Groups of receive steps. The line waits for half of each group, which with its own lane is a majority.
    pub majorities: Vec<Vec<usize>>,
}

impl Line {
    /// Returns the step with which the line is complete: its arrival, or else its only step.
    pub fn end(&self) -> usize {
        self.arrival.unwrap_or(self.step)
    }

    /// Returns whether the line is a message that is drawn as lost.
    pub const fn is_lost(&self) -> bool {
        self.arrow.is_some() && self.arrival.is_none()
    }

    /// Returns whether both lines run in the same handler.
    pub fn shares_handler(&self, other: &Self) -> bool {
        (self.from, self.handles) == (other.from, other.handles)
    }
}

/// One path through an imported diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sequence {
    /// The diagram as its author wrote it.
    pub text: String,
    /// The number of the first line of `text` in the user's input.
    pub first_line: u32,
    /// The blocks on this path that offer a choice of branch.
    pub choices: Vec<Choice>,
    /// The lanes that are declared as actors.
    pub people: Vec<NodeId>,
    /// The lanes whose names suggest a person. Storing them keeps the vocabulary out of the first download.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub named_as_people: Vec<NodeId>,
    /// The guesses about what waits for what.
    pub switches: Vec<Switch>,
    /// The messages and notes in written order. All fields that name a line hold an index into this list.
    pub lines: Vec<Line>,
    /// The switches whose initial position the author has reversed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    corrected: Vec<usize>,
    /// The lines that change nothing, according to the author.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    inert: Vec<usize>,
    /// The indices of the lanes of each process that has several.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) processes: Vec<Vec<usize>>,
}

impl Sequence {
    /// Returns whether `lane` is declared as an actor and some other lane is not. Some authors draw every lane as
    /// an actor, which then says little.
    pub fn is_person(&self, lane: NodeId) -> bool {
        let is_actor = |lane: NodeId| self.people.contains(&lane);
        is_actor(lane) && self.lines.iter().any(|it| !is_actor(it.from) || !is_actor(it.to))
    }

    /// Returns whether `lane` is declared as an actor or, in a diagram without actors, its name suggests a person.
    pub fn may_be_person(&self, lane: NodeId) -> bool {
        if self.people.is_empty() {
            self.named_as_people.contains(&lane)
        } else {
            self.people.contains(&lane)
        }
    }

    /// Returns the index of the line to which `step` belongs.
    pub fn line_of(&self, step: usize) -> Option<usize> {
        self.lines.iter().position(|line| line.step == step || line.arrival == Some(step))
    }

    /// Iterates over the lines in the handler of the line `request`, with their indices.
    pub fn handler(&self, request: usize) -> impl Iterator<Item = (usize, &Line)> {
        let lines = self.lines.iter().enumerate();
        lines.filter(move |(_, line)| line.handles == Some(request) && line.role != Role::Note)
    }

    /// Returns the lane whose own initiative led to the line with this index.
    pub fn initiator(&self, mut index: usize) -> NodeId {
        while let Some(request) = self.lines[index].handles {
            index = request;
        }
        self.lines[index].from
    }

    /// Returns whether the switch with this index is on.
    pub fn is_on(&self, switch: usize, flipped: Flipped) -> bool {
        self.switches[switch].starts_on != flipped.contains(switch)
    }

    /// Iterates over those waits of `line` that the switches leave in force.
    pub fn waits<'a>(&'a self, line: &'a Line, flipped: Flipped) -> impl Iterator<Item = &'a Wait> {
        line.waits.iter().filter(move |wait| wait.switch.is_none_or(|switch| self.is_on(switch, flipped)))
    }

    /// Removes the waits for steps before a drawn restart, which has erased the node's knowledge of them.
    pub(super) fn forget_at_restarts(&mut self, plan: &Plan) {
        for line in &mut self.lines {
            let mut earlier = plan.steps[..line.step].iter();
            if let Some(restart) =
                earlier.rposition(|it| (it.lane, it.kind) == (line.from, StepKind::Restart))
            {
                line.waits.retain(|wait| wait.step > restart);
                line.majorities.retain(|group| group.iter().all(|arrival| *arrival > restart));
            }
        }
    }

    /// Returns whether nothing but its drawn time makes `line` happen.
    pub(super) fn is_scheduled(&self, line: &Line, flipped: Flipped) -> bool {
        self.waits(line, flipped).next().is_none() && line.majorities.is_empty()
    }

    /// Returns whether the sender of `line` notices if it does not arrive, although no reply is drawn.
    pub fn is_acknowledged(&self, line: &Line, flipped: Flipped) -> bool {
        line.is_implied && line.acknowledgement.map_or(!line.is_one_way, |switch| self.is_on(switch, flipped))
    }

    /// Returns a flag for each step up to `step` that says whether `step` cannot happen without it.
    pub fn prerequisites(&self, step: usize, flipped: Flipped) -> Vec<bool> {
        let mut found = vec![false; step + 1];
        found[step] = true;
        // Every wait points to an earlier step, so one backward pass is enough.
        for later in (0..=step).rev() {
            let Some(index) = self.line_of(later).filter(|_| found[later]) else { continue };
            let line = &self.lines[index];
            found[line.step] = true;
            if line.step == later {
                self.waits(line, flipped).for_each(|wait| found[wait.step] = true);
            }
        }
        found
    }

    /// Checks every index of a sequence from a link. Each reference that code follows points backward.
    pub(super) fn is_valid(&self, plan: &Plan) -> bool {
        let is_line = |index: usize| index < self.lines.len();
        let is_in_one_process = |lane: &usize| {
            *lane < plan.lanes.len() && self.processes.iter().flatten().filter(|it| *it == lane).count() == 1
        };
        self.switches.len() <= MAX_SWITCHES
            && self.processes.len() <= plan.lanes.len()
            && self.processes.iter().flatten().all(is_in_one_process)
            && self.text.len() <= MAX_SOURCE
            && self.lines.len() <= plan.steps.len() + plan.arrows.len()
            && self.switches.iter().all(|it| is_line(it.line) && it.other.is_none_or(is_line))
            && self.choices.iter().all(|it| !it.branches.is_empty() && it.taken < it.branches.len().max(2))
            && (0..self.lines.len()).all(|index| self.is_valid_line(index, plan))
    }

    fn is_valid_line(&self, index: usize, plan: &Plan) -> bool {
        let line = &self.lines[index];
        let Some(step) = plan.steps.get(line.step).filter(|it| it.lane == line.from) else { return false };
        let fits_plan = match line.arrow.map(|arrow| plan.arrows.get(arrow)) {
            None => {
                matches!(step.kind, StepKind::Local | StepKind::Decide)
                    && !matches!(line.role, Role::Request | Role::Reply)
                    && (line.to, line.arrival) == (line.from, None)
            }
            Some(None) => false,
            Some(Some(arrow)) => {
                (arrow.send, arrow.to, arrow.receives.first().copied()) == (line.step, line.to, line.arrival)
            }
        };
        let is_switch = |switch: usize| switch < self.switches.len();
        fits_plan
            && [line.handles, line.request].into_iter().flatten().all(|earlier| earlier < index)
            && line.reply.is_none_or(|reply| index < reply && reply < self.lines.len())
            && line.acknowledgement.is_none_or(is_switch)
            && line.waits.iter().all(|wait| wait.step < line.step && wait.switch.is_none_or(is_switch))
            && line.majorities.iter().flatten().all(|arrival| *arrival < line.step)
    }
}
