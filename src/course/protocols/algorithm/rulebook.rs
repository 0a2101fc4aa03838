//! The [`Rulebook`] of an algorithm, which reads the steps that its interpreter records.

use std::sync::{Arc, OnceLock};

use lightcone_engine::sim::{EventKind, HandlerRecord, Tape, Trace, Word};
use lightcone_pseudocode::{Algorithm, Branch, Input, Step, Strike, StrikeKind};
use lightcone_words::{say, translated};

use super::lines;
use crate::phrases::listed;
use crate::protocols::Protocol;
use crate::protocols::rules::{
    Choice, CodeLine, Explanation, Listing, Outcome, Replay, ReviewedRun, Rulebook, Safeguard, StateChange,
    TracedLine,
};

/// The number of a step's effects that its sentence names. The panel shows the others.
const MAX_EFFECTS: usize = 3;

#[derive(Debug)]
pub(super) struct Book {
    algorithm: Arc<Algorithm>,
    safeguards: Vec<Safeguard>,
    /// Each line, once it has been shown.
    lines: Vec<OnceLock<CodeLine>>,
}

impl Book {
    pub(super) fn of(algorithm: &Arc<Algorithm>) -> Self {
        let safeguard = |it: &Strike| {
            let role = algorithm.roles[it.role].name.clone();
            let mut safeguard = Safeguard::new([it.id.clone(), title(it).into(), role, Word::default()]);
            safeguard.reason = algorithm.lines[it.line].comment.clone().into();
            safeguard
        };
        Self {
            algorithm: Arc::clone(algorithm),
            safeguards: algorithm.strikes.iter().map(safeguard).collect(),
            lines: vec![OnceLock::new(); algorithm.lines.len()],
        }
    }

    fn line(&self, index: usize) -> CodeLine {
        self.lines[index].get_or_init(|| lines::intact(&self.algorithm, index)).clone()
    }

    fn traced(&self, step: &Step, struck: &[String]) -> Vec<TracedLine> {
        let mut all = Vec::new();
        for ran in &step.lines {
            let mut line = self.line(ran.line);
            lines::strike(&self.algorithm, ran.line, &mut line, struck);
            line.call_depth = ran.callers.iter().map(|it| self.algorithm.lines[*it].depth + 1).sum();
            let outcome = match ran.outcome {
                lightcone_pseudocode::Outcome::Taken => Outcome::Taken,
                lightcone_pseudocode::Outcome::Failed => Outcome::Failed,
                lightcone_pseudocode::Outcome::Skipped => Outcome::Skipped,
            };
            all.push(TracedLine { line, outcome, test: ran.reason.clone() });
        }
        all
    }

    fn sentence(&self, step: &Step, node: &str, trace: &Trace) -> String {
        if let Some(error) = &step.error {
            return say!("algorithm.fails", node, error);
        }
        let mut effects = Vec::from_iter(step.announced.iter().map(|what| say!("algorithm.announces", what)));
        for (what, receivers) in &step.sent {
            let to = listed(&Vec::from_iter(receivers.iter().map(|it| trace.shown_name(*it))));
            effects.push(say!("algorithm.sends", what, to));
        }
        effects.truncate(MAX_EFFECTS);
        let changed =
            step.state.iter().filter(|(_, before, after)| before != after).take(MAX_EFFECTS - effects.len());
        effects.splice(..0, changed.map(|(name, _, value)| say!("algorithm.sets", name, value)));
        let mut sentence = match &step.input {
            _ if !effects.is_empty() => {
                say!(
                    "algorithm.does",
                    node,
                    what = listed(&Vec::from_iter(effects.iter().map(String::as_str)))
                )
            }
            Input::Message(what) if !step.is_handled => say!("algorithm.ignores", node, what),
            _ => say!("algorithm.does-nothing", node),
        };
        if let Some(strike) = step.overruled {
            sentence = say!("algorithm.overruled", sentence, rule = self.algorithm.strikes[strike].words);
        }
        sentence
    }
}

impl Rulebook for Book {
    fn safeguards(&self) -> &[Safeguard] {
        &self.safeguards
    }

    fn listing(&self, _: &Tape) -> Vec<Listing> {
        let mut all = Vec::new();
        for role in &self.algorithm.roles {
            let lines = Vec::from_iter(role.lines.clone().map(|index| self.line(index)));
            let handlers = lines.chunk_by(|_, next| next.depth > 0).map(<[CodeLine]>::to_vec).collect();
            all.push(Listing { role: role.name.clone(), handlers });
        }
        all
    }

    fn role(&self, node: &str) -> Option<&str> {
        let has_node = |nodes: &[lightcone_engine::base::NodeId]| {
            nodes.iter().any(|it| self.algorithm.nodes[it.index()] == node)
        };
        self.algorithm.roles.iter().find(|role| has_node(&role.nodes)).map(|role| role.name.as_str())
    }

    fn explain(&self, replay: &Replay, index: usize) -> Option<Explanation> {
        let (call, trace) = (replay.calls.get(index)?, &replay.trace);
        let (step, node) = (step_of(call)?, trace.shown_name(call.node));
        let is_restart = trace
            .events_from(call.events.start)
            .take(call.events.len())
            .any(|it| trace.kind(it) == EventKind::Restart);
        let title = match &step.input {
            Input::Start if is_restart => say!("algorithm.restarts", node),
            Input::Start => say!("algorithm.starts", node),
            Input::Message(message) => say!("rules.receives", node, message),
            Input::Timer(timer) => say!("algorithm.timer", node, timer),
            Input::Command(command) => say!("algorithm.command", node, command),
            Input::Crash(other) => say!("algorithm.crash", node, other = trace.shown_name(*other)),
        };
        let change = |(name, before, after): &(Word, String, String)| StateChange {
            name: name.clone(),
            before: before.clone(),
            after: after.clone(),
        };
        let mut explanation = Explanation {
            node: call.node,
            events: call.events.clone(),
            title,
            fields: step.fields.clone(),
            lines: self.traced(step, &replay.run.struck()),
            state: step.state.iter().filter(|_| !call.is_cut_short).map(change).collect(),
            sentence: if call.is_cut_short {
                say!("rules.cut-short", node)
            } else {
                self.sentence(step, node, trace)
            },
            branch: None,
            given: Vec::new(),
            choices: Vec::new(),
        };
        // A restart's question would show the state from before the crash, but a step has that after it.
        if !is_restart && replay.is_predictable(index) && explanation.shows_whole_values() {
            explanation.choices = step.branches.iter().filter_map(|it| choice(step, it)).collect();
            let (first, taken) = (step.lines.first(), explanation.choices.iter().find(|it| it.is_right));
            explanation.branch =
                first.zip(taken).map(|(head, it)| (head.line.to_string().into(), it.text.clone()));
            if explanation.branch.is_none() {
                explanation.choices.clear();
            }
        }
        Some(explanation)
    }

    fn state_after(&self, replay: &Replay, index: usize) -> Vec<(Word, String)> {
        let state = step_of(&replay.calls[index]).map_or(&[][..], |step| &step.state);
        state.iter().map(|(name, _, after)| (name.clone(), after.clone())).collect()
    }

    fn reviewed_run(&self, _: &Protocol, _: &Safeguard) -> Option<Result<ReviewedRun, String>> {
        None
    }
}

fn step_of(call: &HandlerRecord) -> Option<&Step> {
    call.published.iter().find_map(|it| it.downcast_ref())
}

fn title(strike: &Strike) -> String {
    let words = &strike.words;
    match strike.kind {
        StrikeKind::False => say!("algorithm.strike.false", words),
        StrikeKind::True => say!("algorithm.strike.true", words),
        StrikeKind::Drop | StrikeKind::Skip => words.clone(),
        StrikeKind::Volatile => format!("disk {words}"),
    }
}

fn choice(step: &Step, branch: &Branch) -> Option<Choice> {
    let text = match branch.statements.as_deref() {
        None => translated!("algorithm.choice.ignore").to_owned(),
        Some("") => translated!("algorithm.choice.none").to_owned(),
        Some(statements) if branch.is_skipping => say!("algorithm.choice.skip", statements),
        Some(statements) => say!("algorithm.choice.run", statements),
    };
    let deciding_line =
        step.lines.iter().position(|it| it.line == branch.deciding_line && it.callers.is_empty())?;
    Some(Choice { text: text.into(), is_right: branch.is_taken, deciding_line })
}
