//! Writes the author's answers into the open diagram's text, and finds the comments that have no effect.
//!
//! The page loads this module on demand, so the rest of the Lab must not refer to it.

use std::sync::Arc;

use lightcone_analysis::outline::Choice;
use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::drawing::Plan;
pub use lightcone_course::scenes::drawing::sequence::Answer;
use lightcone_course::scenes::drawing::sequence::Sequence;
use lightcone_course::scenes::drawing::sequence::answers::addressed;
use lightcone_formats::notation::sequence::{self, Branches, Language};
use lightcone_words::say;

use super::assumptions;
use super::review::Kind;
use crate::logic::lab::undo::ChangeKind;
use crate::logic::lab::{effect, protocol};
use crate::state::lab::drawing::current;
use crate::state::status::Status;
use crate::{Model, Msg, Selection};

/// The maximum number of other paths on which the steps of a comment are looked for.
const MAX_PATHS: usize = 64;
/// The maximum number of comments that are reported one by one.
const MAX_PROBLEMS: usize = 5;
const KINDS: [Kind; 4] = [Kind::HappensTwice, Kind::StopsHalfway, Kind::EitherOrder, Kind::Vanishes];

/// Returns the sign that starts a comment in `text`.
pub fn sign(text: &str) -> &'static str {
    match sequence::read_with(text, &Branches::new()).first().map(|diagram| diagram.language) {
        Some(Language::Mermaid) => "%%",
        Some(Language::PlantUml) => "'",
        None => "#",
    }
}

/// Returns `text` without the comments that state one of `remove`, and with one for each of `add`. New comments go
/// at the end of the diagram, so that its lines keep their numbers.
pub(crate) fn rewritten(text: &str, remove: &[Answer], add: &[Answer]) -> String {
    let stated = |line: &str| Answer::parse(addressed(line)?).map(|it| it.comment());
    let states = |line: &str, answer: &Answer| stated(line) == Some(answer.comment());
    let mut lines = Vec::from_iter(text.split_inclusive('\n'));
    lines.retain(|line| !remove.iter().any(|it| states(line, it) && !add.contains(it)));
    let is_margin = |it: char| it == ' ' || it == '\t' || it == '>';
    let starts_with = |line: &str, start: &str| line.trim_start_matches(is_margin).starts_with(start);
    let last = lines.iter().rposition(|line| !line.trim_start_matches(is_margin).trim().is_empty());
    let end = match lines.iter().rposition(|line| starts_with(line, "@end")) {
        Some(end) => end,
        None => last.map_or(0, |last| last + usize::from(!starts_with(lines[last], "```"))),
    };
    let above = lines[..end].last().copied().unwrap_or_default();
    // In Markdown, the margin keeps the comment inside a list item or a quotation.
    let margin = &above[..above.len() - above.trim_start_matches(is_margin).len()];
    let (sign, newline) = (sign(text), if text.contains("\r\n") { "\r\n" } else { "\n" });
    let mut result = lines[..end].concat();
    for answer in add {
        if result.lines().chain(lines[end..].iter().copied()).any(|line| states(line, answer)) {
            continue;
        }
        if !result.ends_with('\n') {
            result += newline;
        }
        result += &format!("{margin}{sign} {}{newline}", answer.comment());
    }
    result + &lines[end..].concat()
}

/// Removes and adds answers in the open diagram's text, as one change that *Undo* reverts. The run keeps its
/// faults, but loses the user's actions if other lanes now share a process.
pub fn set(model: &mut Model, remove: &[Answer], add: &[Answer]) {
    let Some(open) = current(model).cloned() else { return };
    let Some(sequence) = open.sequence() else { return };
    let text = rewritten(&sequence.text, remove, add);
    let plan = match open.with_text(&text) {
        Ok(_) if text == sequence.text => return,
        Ok(plan) => Arc::new(plan),
        Err(_) => return model.notice(say!("drawing.answer-too-long").to_owned()),
    };
    model.dispatch(Msg::Pause);
    let (earlier, position, was_at_end) = (model.spec(), model.position(), protocol::is_at_end(model));
    let revised = plan.sequence().unwrap_or(sequence);
    let has_same_processes = revised.processes() == sequence.processes();
    let is_same_run = has_same_processes && revised.switches == sequence.switches;
    let mut run = RunSpec::of_drawing(Arc::clone(&plan));
    run.seed = earlier.seed;
    if let Err(bad) = run.set(earlier.settings().clone()) {
        return model.notice(bad.0);
    }
    if is_same_run {
        run.tape = earlier.tape.clone();
        run.set_notes(earlier.notes().cloned().unwrap_or_default());
    } else if has_same_processes {
        // Other waits renumber the turns.
        run.tape = model.schedule().record(&run).tape;
    }
    let has_lost_actions = model.engine().tape().actions().len() > run.tape.actions().len();
    if !is_same_run {
        (model.view.selection, model.view.second) = (Selection::Nothing, None);
    }
    model.change_run(ChangeKind::Edit, |model| {
        model.session.cancel_rerun();
        protocol::revise_drawing(model, &plan);
        model.load_run(&run);
    });
    protocol::show_outcome(model);
    if is_same_run && !was_at_end {
        model.seek(position);
    }
    model.sync_compared_runs();
    model.caveat.clear();
    if has_lost_actions {
        say!("drawing.actions-removed").clone_into(&mut model.caveat);
    }
    if !is_same_run && has_lost_actions {
        model.announce(model.caveat.clone());
        effect::record_status(model);
    } else if !is_same_run {
        (model.status, model.effect) = (Status::Caption, None);
    }
}

/// Returns the open diagram's text before and after the latest change of its answers, if there has been one.
pub fn latest_change(model: &Model) -> Option<(String, String)> {
    let before = model.protocol.as_ref()?.before_answer.as_ref()?;
    Some((before.sequence()?.text.clone(), current(model)?.sequence()?.text.clone()))
}

/// Returns the answers that apply on no path through the diagram, or none if it has too many paths to tell.
fn stale(plan: &Plan, sequence: &Sequence) -> Vec<Answer> {
    let mut answers = sequence.answers();
    sequence.remove_applicable(&mut answers, plan);
    let in_text = |it: &Choice| Choice {
        line: it.line.saturating_sub(sequence.first_line.saturating_sub(1)),
        ..it.clone()
    };
    // The choices of each path from which another option may still be reached.
    let mut paths = vec![Vec::from_iter(sequence.choices.iter().map(in_text))];
    let (mut tried, mut reads) = (Vec::new(), 0);
    while let Some(choices) = paths.last().filter(|_| !answers.is_empty()) {
        tried.extend(choices.iter().map(|it| (it.line, it.taken)));
        let untried = |choice: &Choice| {
            (0..choice.branches.len().max(2))
                .map(|option| (choice.line, option))
                .find(|it| !tried.contains(it))
        };
        let Some(first) = choices.iter().find_map(untried) else {
            paths.pop();
            continue;
        };
        // Changing all blocks at once saves readings. Only the first change is sure to be reached.
        let branches =
            Branches::from_iter(choices.iter().map(|it| untried(it).unwrap_or((it.line, it.taken))));
        tried.push(first);
        reads += 1;
        if reads > MAX_PATHS {
            return Vec::new();
        }
        if let Ok(other) = assumptions::path(plan, &branches)
            && let Some(sequence) = other.sequence()
        {
            sequence.remove_applicable(&mut answers, &other);
            paths.push(sequence.choices.clone());
        }
    }
    answers
}

/// Returns whether the key of a question begins with one of the kinds.
fn names_kind(key: &str) -> bool {
    KINDS.iter().any(|kind| key.split(' ').next() == Some(&kind.heading().id))
}

/// Returns a sentence for each comment to Lightcone that is malformed, or is about nothing in the diagram.
pub fn problems(plan: &Plan) -> Vec<String> {
    let Some(sequence) = plan.sequence() else { return Vec::new() };
    let stale = stale(plan, sequence);
    let mut problems = Vec::new();
    for (index, line) in sequence.text.lines().enumerate() {
        let Some(statement) = addressed(line) else { continue };
        let n = (sequence.first_line as usize).saturating_add(index);
        problems.push(match Answer::parse(statement) {
            None => say!("drawing.comment-malformed", n),
            Some(Answer::CanHappen(key) | Answer::Handled(key)) if !names_kind(&key) => {
                say!("drawing.comment-no-kind", n, kinds = KINDS.map(|it| it.heading().id).join(", "))
            }
            Some(answer) if !stale.contains(&answer) => continue,
            Some(Answer::SameProcess(_)) => say!("drawing.comment-no-lane", n, lanes = plan.lanes.join(", ")),
            Some(Answer::Assumes { .. }) => say!("drawing.comment-no-assumption", n),
            Some(_) => say!("drawing.comment-no-step", n),
        });
    }
    if problems.len() > MAX_PROBLEMS + 1 {
        let n = problems.split_off(MAX_PROBLEMS).len();
        problems.push(say!("drawing.comment-more", n));
    }
    problems
}
