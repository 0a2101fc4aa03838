//! The path that one call took through a handler's pseudocode.

use lightcone_engine::sim::{HandlerRecord, OVERRULED, Rule, RuleValue, Trace};

use super::{Handler, Line, LineKind, Role, Values};
use crate::scenes::RunSpec;

/// What happened at a line of pseudocode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The line ran.
    Taken,
    /// The line's test was false.
    Failed,
    /// The line was not reached.
    Skipped,
}

/// A line of pseudocode, as one call ran it.
#[derive(Clone, Debug)]
pub struct ShownLine {
    /// The line.
    pub line: &'static Line,
    /// What the program recorded about the line.
    pub outcome: Outcome,
    /// A true statement that decides the line's test, such as `2 > 1`, or `None` if no test was made.
    pub test: Option<String>,
    /// The test's result according to the recorded values. It agrees with `outcome` if the pseudocode is right.
    pub holds: Option<bool>,
}

/// One call of a handler.
pub struct Path<'c> {
    /// The handler that ran.
    pub handler: &'static Handler,
    /// The line of each of the handler's records, or `None` for an ID that the handler lacks.
    pub visited: Vec<Option<usize>>,
    /// The handler's lines, each replaced by its variant for this call.
    variants: Vec<&'static Line>,
    values: Values<'c>,
    /// All the records of the call, including those of other handlers.
    call: &'c [Rule],
}

impl<'c> Path<'c> {
    /// Returns the handlers that `call` ran, in order. There are several if one handler calls another.
    pub fn all(role: &'static Role, call: &'c HandlerRecord, trace: &'c Trace, run: &RunSpec) -> Vec<Self> {
        let first = call.rules.iter().position(|rule| &*rule.id != OVERRULED).unwrap_or(0);
        let (mut paths, mut rest, struck) = (Vec::new(), &call.rules[first..], run.struck());
        while let Some(handler) = rest.first().and_then(|rule| role.handler(&rule.id)) {
            let line_of = |rule: &Rule, first: usize| {
                (first..handler.lines.len()).find(|index| handler.lines[*index].id == Some(&*rule.id))
            };
            let is_other = |rule: &Rule| line_of(rule, 0).is_none() && role.handler(&rule.id).is_some();
            let (records, later) = rest.split_at(rest.iter().position(is_other).unwrap_or(rest.len()));
            let values = Values { trace, given: given(handler, call), records };
            // Each call of a procedure repeats its IDs, so a record belongs to the next copy.
            let (mut visited, mut furthest) = (Vec::new(), 0);
            for rule in records {
                let line = line_of(rule, furthest).or_else(|| line_of(rule, 0));
                furthest = furthest.max(line.unwrap_or(0));
                visited.push(line);
            }
            let variants =
                handler.lines.iter().map(|line| line.variant(&values, run).without(&struck)).collect();
            paths.push(Self { handler, visited, variants, values, call: &call.rules });
            rest = later;
        }
        paths
    }

    /// Returns the values at line `index`. If it was not taken, they are those at the next line that was.
    pub fn values_at(&self, index: usize) -> Values<'c> {
        let own = self.visited.iter().position(|line| *line == Some(index));
        let at = own.or_else(|| self.visited.iter().position(|line| *line > Some(index)));
        let records = at.map_or(self.values.records, |at| &self.values.records[..=at]);
        Values { records, ..self.values.clone() }
    }

    /// Returns the handler's lines, each with its outcome.
    pub fn lines(&self) -> Vec<ShownLine> {
        let mut shown = Vec::new();
        for (index, &line) in self.variants.iter().enumerate() {
            let is_reached = self.reaches(&shown, index);
            let outcome = match line.kind {
                _ if self.visited.contains(&Some(index)) => Outcome::Taken,
                LineKind::Do | LineKind::On if is_reached => Outcome::Taken,
                LineKind::If | LineKind::Elif if is_reached => Outcome::Failed,
                _ => Outcome::Skipped,
            };
            let finding = match line.condition {
                Some(condition) if outcome != Outcome::Skipped => condition.evaluate(&self.values_at(index)),
                _ => None,
            };
            let holds = finding.as_ref().map(|it| it.holds);
            shown.push(ShownLine { line, outcome, test: finding.map(|it| it.reason), holds });
        }
        shown
    }

    /// Returns whether the pseudocode gets to line `index`, given the outcomes of the earlier `lines`.
    pub fn reaches(&self, lines: &[ShownLine], index: usize) -> bool {
        let is_procedure = self.handler.lines[index].kind == LineKind::On;
        let is_entered = |parent: &ShownLine| {
            let is_call_struck = parent.line.text.ends_with(')') && !parent.line.action().ends_with(')');
            parent.outcome == Outcome::Taken && !(is_procedure && is_call_struck)
        };
        returned(&lines[..index]).is_none()
            && self.handler.parent(index).is_none_or(|parent| is_entered(&lines[parent]))
            && self.handler.previous_test(index).is_none_or(|test| lines[test].outcome == Outcome::Failed)
    }

    /// Returns the sentence of the last branch that has one, with all the values that the handler recorded.
    pub fn sentence(&self) -> Option<String> {
        let last = self.visited.iter().flatten().filter(|it| self.variants[**it].sentence.is_some()).max()?;
        self.variants[*last].sentence.map(|sentence| self.values.fill(sentence))
    }

    /// Returns the sentence of a call that ran `paths`: what a struck safeguard would have done, or else the
    /// [sentence](Self::sentence) of the first handler.
    pub fn sentence_of(paths: &[Self]) -> Option<String> {
        for path in paths {
            let reached = (0..).zip(path.lines()).filter(|it| it.1.outcome != Outcome::Skipped);
            let mut marks = reached.flat_map(|(index, _)| &path.handler.lines[index].marks);
            if let Some(would) = marks.find(|it| path.overrules(it.safeguard)).and_then(|it| it.would) {
                return Some(path.values.fill(would));
            }
        }
        paths.first()?.sentence()
    }

    /// Returns whether the struck safeguard `id` would have applied in this call.
    pub fn overrules(&self, id: &str) -> bool {
        let mut values = self.call.iter().filter(|rule| &*rule.id == OVERRULED).flat_map(|rule| &rule.values);
        values.any(|(_, value)| matches!(value, RuleValue::Text(own) if own == id))
    }

    /// Returns the index of the first line that was taken and that *Predict* can offer.
    pub fn answer(&self) -> Option<usize> {
        self.visited.iter().flatten().copied().find(|index| self.handler.lines[*index].choice.is_some())
    }

    /// Returns the index of the line whose test decided whether line `index` ran. `lines` is [`Self::lines`].
    pub fn deciding_line(&self, lines: &[ShownLine], index: usize) -> usize {
        let handler = self.handler;
        if lines[index].outcome != Outcome::Skipped {
            return index;
        }
        if let Some(parent) = handler.parent(index).filter(|it| lines[*it].outcome != Outcome::Taken) {
            return self.deciding_line(lines, parent);
        }
        let earlier = returned(&lines[..index]).or_else(|| handler.previous_test(index));
        earlier.map_or(index, |earlier| self.deciding_line(lines, earlier))
    }
}

/// Returns the index of the line that ended the handler early, if any.
fn returned(lines: &[ShownLine]) -> Option<usize> {
    lines.iter().position(|it| it.outcome == Outcome::Taken && it.line.is_final())
}

fn given(handler: &Handler, call: &HandlerRecord) -> Vec<(&'static str, RuleValue)> {
    let mut given = vec![("node", call.node.into())];
    if let Some(sender) = call.sender {
        given.extend(["from"].into_iter().chain(handler.sender()).map(|name| (name, sender.into())));
    }
    given
}
