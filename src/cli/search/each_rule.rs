//! `search --each-rule`, which strikes out each rule of a protocol in turn, and prints what that breaks.

use std::io::{self, Write};
use std::num::NonZero;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;

use lightcone_app::lab::search;
use lightcone_app::matrix::thousands;
use lightcone_course::protocols::rules::Safeguard;
use lightcone_course::protocols::search::{Finding, Question, Trial};
use lightcone_words::controls::{Escaping, printable};
use serde_json::{Value, json};

use crate::waiting::Waiting;
use crate::{CliError, Status, cancel, list};

/// Tries each rule with the budget of `question`, which has no failure itself, and prints the worst findings first.
pub(super) fn print(
    question: &Question,
    json: bool,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> Result<Status, CliError> {
    let (protocol, rules) = (&question.protocol, Trial::candidates(question));
    let mut found = findings(question, &rules, err);
    found.sort_by_key(|(index, finding)| (finding.rank(), *index));
    let status = if found.len() < rules.len() { Status::Cancelled } else { Status::Done };
    let line = |rule: &Safeguard| list::algorithm::line_of(&question.run, &rule.id);
    if json {
        let row = |(index, finding): &(usize, Finding)| {
            let result =
                ["violated", "error", "blocked", "never-held", "none-found"][usize::from(finding.rank())];
            json!({
                "id": rules[*index].id,
                "line": line(rules[*index]),
                "title": rules[*index].title,
                "result": result,
                "says": search::finding(protocol, finding),
                "counterexample": finding.failure().map(|it| super::protocol::describe(protocol, it)),
            })
        };
        let rules = Value::from_iter(found.iter().map(row));
        let report = json!({ "protocol": protocol.heading.id, "runs": question.budget, "rules": rules });
        serde_json::to_writer(Escaping(&mut *out), &report).map_err(io::Error::from)?;
        writeln!(out)?;
        return Ok(status);
    }
    let (runs, n, all) = (thousands(question.budget), found.len(), rules.len());
    writeln!(out, "Struck out {n} of {all} rules, one at a time, with at most {runs} runs for each search.")?;
    for group in found.chunk_by(|one, other| one.1.rank() == other.1.rank()) {
        writeln!(out)?;
        for (index, finding) in group {
            let (rule, says) = (rules[*index], search::finding(protocol, finding));
            let place = line(rule).map(|line| format!("line {line}, ")).unwrap_or_default();
            writeln!(
                out,
                "{}",
                printable(&format!("{says}: {place}without “{}” ({})", rule.title, rule.id))
            )?;
        }
    }
    writeln!(out, "\nTo see a run, search again with --dial without.ID=on instead of --each-rule.")?;
    Ok(status)
}

/// Makes the trials on all cores, until they end or Ctrl-C is pressed. Returns each finding with its rule's index.
fn findings(question: &Question, rules: &[&Safeguard], err: &mut dyn Write) -> Vec<(usize, Finding)> {
    let (next, (sender, results)) = (AtomicUsize::new(0), mpsc::channel());
    let (mut all, mut waiting) = (Vec::new(), Waiting::new(err));
    std::thread::scope(|scope| {
        for _ in 0..std::thread::available_parallelism().map_or(1, NonZero::get) {
            let (sender, next) = (sender.clone(), &next);
            scope.spawn(move || {
                while let index = next.fetch_add(1, Ordering::Relaxed)
                    && let Some(finding) = rules.get(index).and_then(|rule| finish(question, rule))
                    && sender.send((index, finding)).is_ok()
                {}
            });
        }
        drop(sender);
        for result in results {
            all.push(result);
            waiting.report_progress(|_| format!("Tried {} of {} rules", all.len(), rules.len()));
        }
    });
    waiting.end();
    all
}

fn finish(question: &Question, rule: &Safeguard) -> Option<Finding> {
    let mut trial = Trial::new(question, rule).ok()?;
    while !cancel::was_asked() {
        if let Some(finding) = trial.advance() {
            return Some(finding);
        }
    }
    None
}
