//! Checks the explanations of a protocol's runs against what its program did.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_app::lab::rules::{Outcome, Replay, of_event};
use lightcone_course::protocols::rules::{Line, Path, Rules, ShownLine};
use lightcone_engine::sim::OVERRULED;

use super::effects::Effects;
use super::names;
use super::questions::Questions;

/// Identifies a line, and all its copies in callers, by the address of its text and by its case.
fn key(line: &Line) -> (usize, Option<&'static str>) {
    (line.text.as_ptr().addr(), line.case)
}

#[derive(Default)]
pub(crate) struct Audit {
    /// The keys of the lines of each distinct path.
    paths: BTreeSet<Vec<(usize, Option<&'static str>)>>,
    questions: Questions,
    /// Each kind of fault, with its first occurrence.
    pub(crate) faults: BTreeMap<String, String>,
}

impl Audit {
    pub(crate) fn fault(&mut self, what: String, run: &str) {
        self.faults.entry(what).or_insert_with(|| run.to_owned());
    }

    pub(crate) fn check(&mut self, rules: &'static Rules, replay: &Replay, run: &str) {
        let (trace, nodes) = (&replay.trace, replay.run.setup().nodes.len());
        for event in trace.events().filter(|event| of_event(replay, *event).is_none()) {
            let (node, kind, label) =
                (trace.name(trace.node(event)), trace.kind(event), trace.label_word(event));
            self.fault(format!("no rule explains {kind:?} {label:?} at {node}"), run);
        }
        let mut effects = Effects::of(rules, replay);
        for (index, call) in replay.calls.iter().enumerate() {
            let Some(role) = rules.role_of(trace.name(call.node)) else {
                if call.node.index() < nodes {
                    self.fault(format!("{} has no role", trace.name(call.node)), run);
                }
                continue;
            };
            let paths = Path::all(role, call, trace, &replay.run);
            let known = paths.iter().flat_map(|path| &path.visited).flatten().count();
            if known < call.rules.iter().filter(|rule| &*rule.id != OVERRULED).count() {
                let ids = Vec::from_iter(call.rules.iter().map(|rule| &*rule.id));
                self.fault(format!("{}: the file lacks some of {ids:?}", role.title), run);
            }
            if call.is_cut_short {
                continue;
            }
            let Some(shown) = replay.explain_call(index) else { continue };
            let mut faults = effects.check(role, index, &paths);
            for path in &paths {
                faults.extend(check_path(path, replay));
                // The test of a variant may be one that never holds.
                let has_run = |it: &&ShownLine| {
                    it.outcome == Outcome::Taken || it.outcome == Outcome::Failed && it.line.case.is_some()
                };
                let keys = Vec::from_iter(path.lines().iter().filter(has_run).map(|it| key(it.line)));
                if !self.paths.contains(&keys) {
                    faults.extend(names::check_tests(role, path));
                    self.paths.insert(keys);
                }
            }
            if shown.title.contains('{') || shown.sentence.contains('{') {
                faults.push("a placeholder has no value".to_owned());
            }
            if paths[0].sentence().is_none() {
                faults.push("no sentence".to_owned());
            }
            if role.state.iter().any(|field| !field.is_rare && field.after(call).is_none()) {
                faults.push("a `state` line names no field or row".to_owned());
            }
            if paths[0].handler.title.is_none() && call.sender.is_none() {
                faults.push("the input is no message, so the handler needs a title".to_owned());
            }
            for (fault, question) in
                self.questions.check(&shown, paths[0].handler, call, &replay.run.struck())
            {
                self.fault(format!("{}: {fault}", paths[0].handler.id()), &format!("{run}\n  {question}"));
            }
            for fault in faults {
                let (at, ids) = (call.events.start, Vec::from_iter(call.rules.iter().map(|it| &*it.id)));
                self.fault(
                    format!("{}, {}: {fault}", role.title, paths[0].handler.id()),
                    &format!("{run}\n  event {at}, {ids:?} {:?}\n  {}", shown.fields, shown.sentence),
                );
            }
        }
    }

    /// Describes the lines and variants that never ran.
    pub(crate) fn unreached(&self, rules: &Rules) -> Vec<String> {
        let (reached, mut unreached) = (BTreeSet::from_iter(self.paths.iter().flatten()), Vec::new());
        for role in &rules.roles {
            for handler in role.handlers.iter().filter(|it| !it.lines[0].text.starts_with("definitions")) {
                let own = handler.lines.iter().filter(|line| line.call_depth == 0);
                for line in own.flat_map(|line| std::iter::once(line).chain(&line.variants)) {
                    if !reached.contains(&key(line)) {
                        let case = line.case.map_or_else(String::new, |case| format!(" if {case}"));
                        unreached.push(format!("{}, {}: `{}`{case}", role.title, handler.id(), line.text));
                    }
                }
            }
        }
        unreached
    }
}

/// Checks that the pseudocode, run with the recorded values, takes the branches that the program took.
fn check_path(path: &Path<'_>, replay: &Replay) -> Vec<String> {
    let (lines, mut faults) = (path.lines(), Vec::new());
    for name in path.handler.fields().filter(|name| path.values_at(0).get(name).is_none()) {
        faults.push(format!("the field {name} is not recorded"));
    }
    for (index, shown) in lines.iter().enumerate() {
        let (line, is_taken) = (shown.line, shown.outcome == Outcome::Taken);
        let mut fault = |what: &str| faults.push(format!("`{}` {what}", line.text));
        if line.condition.is_some() && shown.outcome != Outcome::Skipped && shown.holds != Some(is_taken) {
            fault(&format!("is {:?}, but its test gives {:?}", shown.outcome, shown.holds));
        }
        if is_taken && line.is_never_taken() {
            fault("is taken");
        }
        if is_taken && !path.reaches(&lines, index) {
            fault("is recorded, but the pseudocode does not reach it");
        }
        if shown.outcome == Outcome::Skipped && path.reaches(&lines, index) {
            fault("is reached, but not recorded");
        }
        match line.is_possible(&replay.run) {
            Err(why) => fault(&why),
            Ok(false) if is_taken => fault("is taken, although its `only` excludes it"),
            Ok(_) => {}
        }
    }
    if lines.iter().filter(|it| it.outcome == Outcome::Taken && it.line.choice.is_some()).count() > 1 {
        faults.push("two choices are right".to_owned());
    }
    faults
}
