//! Halts a run of the sandbox when an assertion fails, a handler panics, or the run exceeds its bounds.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Halt, Monitor, Observed};
use lightcone_exercises::Mistake;
use lightcone_exercises::sandbox::{Record, Tag};
use lightcone_words::{say, translate};

use super::guest::{DISK, Guest, MS};
use super::interpreter::{ask, mistake};
use super::source::Source;

/// The id of the claim that `always` holds.
pub(super) const ALWAYS: &str = "always";
/// The id of the claim that `at_end` holds.
pub(super) const AT_END: &str = "at-end";
/// The id of the claim that no handler panics and no bound is exceeded.
pub(crate) const HANDLERS: &str = "handlers";

/// How many events a run may have. The text `sandbox.events` names the number.
const MAX_EVENTS: usize = 10_000;

/// How many steps of the interpreter a run may take: about a second in a browser. The text `sandbox.steps` names the number.
pub(super) const MAX_STEPS: u64 = 10_000_000;

impl Monitor for Source {
    fn check(&self, run: &mut Observed<'_>) -> Option<Halt> {
        self.check_within(1, run).map(|(halt, _)| halt)
    }

    fn culprit(&self, run: &Observed<'_>) -> Option<NodeId> {
        let reply = self.observe(run, Tag::Culprit)?;
        let record = Record::all(&reply).into_iter().find(|record| record.tag == Tag::Culprit)?;
        Some(NodeId(record.numbers[0] as u16))
    }
}

impl Source {
    /// Why a run halts that may have `scale` times the usual events and steps, and whether that is an exceeded limit.
    pub(super) fn check_within(&self, scale: u8, run: &mut Observed<'_>) -> Option<(Halt, bool)> {
        let call = run.node.and_then(|node| run.program::<Guest>(node)?.last.as_deref());
        // The function that took most steps in this turn, and its first line.
        let mut slowest = (0, 0);
        if let Some(call) = call {
            if let Some(failure) = &call.failure {
                return Some((halt(HANDLERS, failure), call.is_at_limit));
            }
            if run.events > MAX_EVENTS * usize::from(scale) {
                return Some((
                    bound(call.last_line, say!("sandbox.events"), say!("sandbox.events.help")),
                    true,
                ));
            }
            run.spent += call.steps;
            slowest = (call.steps, call.lines.0);
        }
        let (tag, claim) = if run.node.is_some() { (Tag::Always, ALWAYS) } else { (Tag::AtEnd, AT_END) };
        // A submission has hundreds of runs, and few texts with a workload have checks of their own.
        let is_absent = tag == Tag::Always && self.workload.is_some() && !self.has_always;
        let reply = if is_absent { Vec::new() } else { self.observe(run, tag)? };
        for record in Record::all(&reply) {
            if let Some(failure) = mistake(&record) {
                let is_limit = record.tag != Tag::Panicked;
                return Some((halt(if is_limit { HANDLERS } else { claim }, &failure), is_limit));
            }
            if let (Tag::Function, [line, _, steps]) = (record.tag, record.numbers) {
                run.spent += steps as u64;
                slowest = slowest.max((steps as u64, line as u32));
            }
        }
        let help =
            if self.workload.is_some() { say!("workload.steps.help") } else { say!("sandbox.steps.help") };
        (run.spent > MAX_STEPS * u64::from(scale))
            .then(|| (bound(slowest.1, say!("sandbox.steps"), help), true))
    }

    /// The reply to a call that takes all nodes; `None` until every node has started. A node that is down has only its disk.
    fn observe(&self, run: &Observed<'_>, tag: Tag) -> Option<Vec<u8>> {
        let (mut states, sides) = (Vec::new(), self.sides(&mut run.treason()));
        for node in NodeId::first(self.nodes.len()) {
            let state = match run.program::<Guest>(node) {
                Some(guest) => guest.last.as_ref().map(|_| guest.state.clone())?,
                None => run.disk(node, DISK).unwrap_or_default(),
            };
            let is_up = run.program::<Guest>(node).is_some();
            let is_traitor = sides.is_some_and(|sides| sides.is_traitor(node));
            states.push((state, [run.skew(node).div_euclid(MS), is_up.into(), is_traitor.into()]));
        }
        let mut request = Vec::new();
        for (bytes, numbers) in &states {
            request.push(Record { bytes, numbers: *numbers, ..Record::of(Tag::State) });
        }
        request.push(Record::of(tag));
        Some(ask(&self.text, &request))
    }
}

/// The label stays English, since it is part of the trace.
fn halt(claim: &'static str, Mistake { line, what, help, .. }: &Mistake) -> Halt {
    let label = if *line > 0 { format!("line {line}: {what}") } else { what.clone() };
    let what = translate(what).trim_end_matches('.');
    let mut sentence = match line {
        0 => say!("sandbox.halted", what),
        _ => say!("sandbox.halted-at", line, what),
    };
    if !help.is_empty() {
        sentence = [sentence, say!("sandbox.halted.help", help = translate(help))].join(" ");
    }
    Halt { claim, line: *line, label, sentence }
}

fn bound(line: u32, what: &str, help: &str) -> Halt {
    halt(HANDLERS, &Mistake { line, column: 1, what: what.to_owned(), help: help.to_owned() })
}
