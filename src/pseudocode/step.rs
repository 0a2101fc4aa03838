//! Records what a step did, while a run is being explained.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Word;

use crate::machine::Machine;
use crate::syntax::{Arm, Block, Expr, ExprKind, Handler, Operator, StatementKind, Test, Trigger};
use crate::value::Value;
use crate::{Algorithm, Error};

/// The number of lines after which further calls are left out.
const MAX_LINES: usize = 80;

/// One step of a node.
#[derive(Clone, Debug)]
pub struct Step {
    /// What the node reacted to.
    pub input: Input,
    /// The input's fields and its sender, by their names in the handler.
    pub fields: Vec<(Word, String)>,
    /// The lines of the handlers that were tried. Each call is followed by its procedure.
    pub lines: Vec<StepLine>,
    /// Each variable's name, and its values before and after the step.
    pub state: Vec<(Word, String, String)>,
    /// The label and the receivers of each message that was sent.
    pub sent: Vec<(String, Vec<NodeId>)>,
    /// The labels of the announcements.
    pub announced: Vec<String>,
    /// Whether a handler ran.
    pub is_handled: bool,
    /// The index of the first strike that made a difference, if any.
    pub overruled: Option<usize>,
    /// The ways that the step could have gone. Empty if chance decided, or there was only one.
    pub branches: Vec<Branch>,
    /// The error that ended the step, if any.
    pub error: Option<Error>,
}

/// The input of a [`Step`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// The node starts or restarts.
    Start,
    /// A message with this name arrives.
    Message(Word),
    /// The timer with this name expires.
    Timer(Word),
    /// The node gets the command with this label.
    Command(String),
    /// The node learns that another has crashed.
    Crash(NodeId),
}

/// A line as a step ran it.
#[derive(Clone, Debug)]
pub struct StepLine {
    /// The index of the line.
    pub line: usize,
    /// The indices of the lines whose calls lead here, outermost first.
    pub callers: Vec<usize>,
    /// What happened there.
    pub outcome: Outcome,
    /// The values that decided its test, as in `term = 2, t = 1`.
    pub reason: Option<String>,
    /// The call that the line belongs to.
    frame: usize,
}

/// What happened at a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The line ran.
    Taken,
    /// The line's test was false.
    Failed,
    /// The line was not reached.
    Skipped,
}

/// One way for a step to go.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    /// The first statements that run on this way, or `None` if the input is ignored.
    pub statements: Option<String>,
    /// Whether the statements are the ones that this way skips instead.
    pub is_skipping: bool,
    /// Whether the step went this way.
    pub is_taken: bool,
    /// The index of the line whose test ruled this way in or out.
    pub deciding_line: usize,
}

#[derive(Default)]
pub(crate) struct Recorder {
    pub lines: Vec<StepLine>,
    /// The calls in progress, each with the position in `lines` of its current line. A call that is left out has none.
    frames: Vec<(usize, Option<usize>)>,
    calls: usize,
    /// The lines whose tests followed a random choice.
    random_tests: Vec<usize>,
}

impl Recorder {
    pub(crate) fn enter(&mut self, handler: &Handler) {
        let first = usize::from(handler.lines.start);
        let (mut callers, mut position) = (Vec::new(), Some(self.lines.len()));
        if let Some(&(_, caller)) = self.frames.last() {
            position = caller.map(|caller| {
                callers = [&self.lines[caller].callers[..], &[self.lines[caller].line]].concat();
                let depth = callers.len();
                caller
                    + 1
                    + self.lines[caller + 1..].iter().take_while(|it| it.callers.len() >= depth).count()
            });
        } else {
            // A `when` is tested again after each block that runs, and only its last failure matters.
            self.lines.retain(|it| {
                handler.trigger != Trigger::When || (it.line, it.outcome) != (first, Outcome::Failed)
            });
            position = position.min(Some(self.lines.len()));
        }
        // A loop shows its first call, and a `when` that has run needs no second look.
        let is_shown = |it: &StepLine| it.line == first && it.callers == callers;
        position = position.filter(|_| self.lines.len() < MAX_LINES && !self.lines.iter().any(is_shown));
        self.calls += 1;
        self.frames.push((self.calls, position));
        for (offset, line) in handler.lines.clone().enumerate() {
            let Some(position) = position else { return };
            let (line, callers) = (line.into(), callers.clone());
            let entry =
                StepLine { line, callers, outcome: Outcome::Skipped, reason: None, frame: self.calls };
            self.lines.insert(position + offset, entry);
        }
    }

    pub(crate) fn leave(&mut self, handler: &Handler, has_run: bool) {
        if let Some((frame, _)) = self.frames.pop()
            && handler.trigger == Trigger::When
            && !has_run
        {
            self.lines.retain(|it| it.frame != frame || it.line == usize::from(handler.lines.start));
        }
    }

    pub(crate) fn mark(&mut self, line: u16, outcome: Outcome, reason: Option<String>) {
        let Some((frame, current)) = self.frames.last_mut() else { return };
        *current = self.lines.iter().position(|it| (it.frame, it.line) == (*frame, line.into()));
        // In a loop, the first iteration that takes the line explains it.
        if let Some(entry) = current.map(|it| &mut self.lines[it]).filter(|it| it.outcome != Outcome::Taken) {
            (entry.outcome, entry.reason) = (outcome, reason);
        }
    }

    pub(crate) fn note_test(&mut self, line: u16, has_drawn: bool) {
        if has_drawn && !self.random_tests.contains(&line.into()) {
            self.random_tests.push(line.into());
        }
    }

    /// Lists the ways through `handlers`: their conditions, and the first `if` in each. The list does not depend on
    /// which was taken.
    pub(crate) fn branches(&self, algorithm: &Algorithm, handlers: &[&Handler]) -> Vec<Branch> {
        let outcome = |line: u16| {
            let own = self.lines.iter().find(|it| it.line == usize::from(line) && it.callers.is_empty());
            own.map_or(Outcome::Skipped, |it| it.outcome)
        };
        let ran = handlers.iter().map(|it| it.lines.start).find(|line| outcome(*line) == Outcome::Taken);
        let mut all = Vec::new();
        for handler in handlers {
            let head = handler.lines.start;
            let arms: &[Arm] = handler
                .body
                .iter()
                .find_map(|it| if let StatementKind::If(arms) = &it.kind { Some(&arms[..]) } else { None })
                .unwrap_or_default();
            let taken = arms.iter().map(|arm| arm.line).find(|line| outcome(*line) == Outcome::Taken);
            let mut add = |body: &Block, is_skipping: bool, is_taken: bool, own_test: u16| {
                let deciding = match (outcome(head), outcome(own_test)) {
                    (Outcome::Failed, _) => head,
                    (Outcome::Skipped, _) => ran.unwrap_or(head),
                    (_, Outcome::Failed) if !is_skipping => own_test,
                    _ => taken.unwrap_or(own_test),
                };
                let (statements, is_taken) = (Some(summary(algorithm, body)), is_taken && ran == Some(head));
                all.push(Branch { statements, is_skipping, is_taken, deciding_line: deciding.into() });
            };
            for arm in arms {
                add(&arm.body, false, taken == Some(arm.line), arm.line);
            }
            match arms {
                [] => add(&handler.body, false, true, head),
                [only] => add(&only.body, true, outcome(only.line) == Outcome::Failed, only.line),
                [.., last] if last.test.is_some() => {
                    add(&Vec::new(), true, outcome(last.line) == Outcome::Failed, last.line);
                }
                _ => {}
            }
            if arms
                .iter()
                .map(|arm| arm.line)
                .chain([head])
                .any(|line| self.random_tests.contains(&line.into()))
            {
                return Vec::new();
            }
        }
        if let Some(last) = handlers.last().filter(|it| it.guard.is_some()) {
            let deciding_line = ran.unwrap_or(last.lines.start).into();
            all.push(Branch { statements: None, is_skipping: false, is_taken: ran.is_none(), deciding_line });
        }
        let is_same = |one: &Branch, other: &Branch| {
            (&one.statements, one.is_skipping) == (&other.statements, other.is_skipping)
        };
        let is_ambiguous = (0..all.len()).any(|index| all[..index].iter().any(|it| is_same(it, &all[index])));
        if all.len() < 2 || is_ambiguous || all.iter().filter(|it| it.is_taken).count() != 1 {
            Vec::new()
        } else {
            all
        }
    }
}

/// Returns the text of the statements on the first line of `block`.
fn summary(algorithm: &Algorithm, block: &Block) -> String {
    let Some(first) = block.first() else { return String::new() };
    algorithm.excerpt(first.span.start as usize..algorithm.lines[usize::from(first.line)].range.end)
}

impl Machine<'_, '_> {
    /// Lists the values that decide `test`, as in `term = 2, t = 1`.
    pub(crate) fn reason(&mut self, test: &Test) -> Option<String> {
        // Looking must not change the run.
        let (context, work, overruled, mut read) =
            (self.context.take(), self.work, self.overruled.len(), Vec::new());
        let now = context.as_ref().map(|it| it.wall().0.div_euclid(1_000_000));
        self.read_values(&test.expr, true, &mut read);
        (self.context, self.work) = (context, work);
        self.overruled.truncate(overruled);
        let mut facts = Vec::new();
        for (text, value) in read {
            let value = if text == "now" { now.map_or(value, Value::Number) } else { value };
            let fact = format!("{text} = {}", self.algorithm.show(&value));
            if !facts.contains(&fact) {
                facts.push(fact);
            }
        }
        (!facts.is_empty()).then(|| facts.join(", "))
    }

    /// Collects the values that `expr` reads. Its locals are left out unless they are the test's own.
    fn read_values(&mut self, expr: &Expr, has_locals: bool, read: &mut Vec<(String, Value)>) {
        let algorithm = self.algorithm;
        self.work -= 500;
        let is_named = match &expr.kind {
            _ if self.work < 0 => return,
            ExprKind::Variable(..) | ExprKind::Now => true,
            ExprKind::Local(_) | ExprKind::Field(..) | ExprKind::Binary(Operator::Index, _) => has_locals,
            ExprKind::Logic(decisive, operands) if has_locals => {
                let kept = Vec::from_iter(
                    operands.iter().filter(|it| self.is_struck(it.1).is_none()).map(|it| &it.0),
                );
                let deciding = kept.iter().position(|it| self.truth(it).is_ok_and(|it| it == *decisive));
                let relevant = deciding.map_or(&kept[..], |index| &kept[index..=index]);
                return relevant.iter().for_each(|it| self.read_values(it, true, read));
            }
            // The value of a condition says nothing that its outcome does not.
            ExprKind::Define(index, arguments) => {
                let is_known = has_locals || arguments.is_empty();
                let is_value = is_known && self.eval(expr).is_ok_and(|it| !matches!(it, Value::Bool(_)));
                if !is_value {
                    self.read_values(&algorithm.defines[usize::from(*index)].body, false, read);
                }
                is_value
            }
            _ => false,
        };
        if is_named {
            return read.extend(self.eval(expr).ok().map(|value| (algorithm.text(expr.span), value)));
        }
        let has_locals = has_locals && !matches!(expr.kind, ExprKind::Over(_));
        expr.parts().into_iter().for_each(|part| self.read_values(part, has_locals, read));
    }
}
