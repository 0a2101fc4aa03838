//! *Predict*, which stops a protocol just before a node acts, and asks which branch it will take.
//!
//! While a question is open, the run is at the position before the step, so whatever is computed from the trace
//! cannot reveal the answer. Code that looks further ahead must stop at the `next` question.

pub(in crate::logic::lab) mod questions;

use std::sync::Arc;

use lightcone_course::protocols::rules::{self, CodeLine, TracedLine};
use lightcone_engine::base::{EventId, TrueTime};
use lightcone_engine::sim::{EventKind, Word};
use lightcone_words::say;

use crate::logic::lab::{loaded, protocol, scenario};
use crate::state::lab::predict::{Moment, Phase, Question, Scope};
use crate::{Model, Msg, Pace, Panel, Selection};

/// An open question. It holds nothing that depends on the answer.
#[derive(Clone, Debug)]
pub struct Prompt {
    /// The node and its input, such as "Orion receives RequestVote".
    pub input: String,
    /// The input's fields, by their names in the pseudocode.
    pub fields: Vec<(Word, String)>,
    /// The node's variables before the step, and any other values that decide the answer.
    pub state: Vec<(Word, String)>,
    /// Whether the node restarts, so that `state` is from before its crash.
    pub is_restart: bool,
    /// The texts of the choices.
    pub choices: Vec<Word>,
    /// The handler's pseudocode.
    pub lines: Vec<CodeLine>,
}

/// The result of the question that has just been answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// An event of the step that was asked about.
    pub event: EventId,
    /// Whether the learner's choice was right, or `None` if they made none.
    pub is_right: Option<bool>,
    /// The index in the explanation's lines of the test that ruled out a wrong choice.
    pub marked_line: Option<usize>,
    /// The feedback for the learner.
    pub text: String,
}

/// Returns whether *Predict* is on, and the open protocol has rules.
pub fn is_on(model: &Model) -> bool {
    model.page.is_open(Panel::Predict) && super::of(model).is_some()
}

/// Turns *Predict* off, or turns it on and asks the next question. After the last question, it asks the first.
pub fn set(model: &mut Model, is_on: bool) {
    model.page.set(Panel::Predict, is_on);
    match next(model) {
        Some(question) => ask(model, question),
        None => restart(model),
    }
}

/// Asks the question that belongs to an address that has just been opened. `is_link` says whether the address
/// gives a position.
pub fn restore(model: &mut Model, is_link: bool) {
    if !is_on(model) {
        return;
    }
    match scenario::key_turns(model).first() {
        Some(&turn) if !is_link => protocol::play_to(model, turn),
        _ if protocol::is_at_end(model) => restart(model),
        _ => reopen(model),
    }
}

/// Asks the run's first question, if *Predict* is on. A changed run would otherwise be shown to its end.
pub(crate) fn restart(model: &mut Model) {
    if let Some(&first) = all(model).first() {
        ask(model, first);
    }
}

/// Asks the next question if the run rests exactly where that question stops it.
pub(crate) fn reopen(model: &mut Model) {
    let is_here =
        |it: &Question| (it.before, asking_time(model, it)) == (model.position(), model.shown_now());
    if let Some(question) = next(model).filter(is_here) {
        ask(model, question);
    }
}

/// Returns the questions of the whole run in order, or none while *Predict* is off.
pub(crate) fn all(model: &Model) -> Arc<[Question]> {
    let Some(open) = model.protocol.as_ref().filter(|_| is_on(model)) else { return Arc::default() };
    let Ok(explainer) = loaded::EXPLAINER.get() else { return Arc::default() };
    let scope = Scope {
        revision: model.revision(),
        shows_routine: model.page.is_open(Panel::Heartbeats),
        lanes: model.view.drawn_lanes(),
    };
    let mut cached = open.predict.questions.borrow_mut();
    cached.take_if(|(known, _)| *known != scope);
    Arc::clone(&cached.get_or_insert_with(|| (scope, (explainer.questions)(model).into())).1)
}

/// Returns the open question, or else the first whose step has yet to happen.
pub(crate) fn next(model: &Model) -> Option<Question> {
    if !is_on(model) {
        return None;
    }
    asked(model).or_else(|| all(model).iter().find(|it| it.event.index() >= model.trace().len()).copied())
}

/// Returns the open question, if any.
pub(crate) fn asked(model: &Model) -> Option<Question> {
    on_screen(model).filter(|(_, phase)| *phase == Phase::Asked).map(|(question, _)| question)
}

/// Returns whether a question awaits its answer.
pub fn is_asking(model: &Model) -> bool {
    asked(model).is_some()
}

/// Returns whether *Predict* is on in a run that has nothing to ask.
pub fn lacks_questions(model: &Model) -> bool {
    is_on(model) && all(model).is_empty()
}

fn on_screen(model: &Model) -> Option<(Question, Phase)> {
    let (shown_at, question, phase) = model.protocol.as_ref()?.predict.latest?;
    (is_on(model) && model.pace == Pace::Still && shown_at == moment(model)).then_some((question, phase))
}

fn moment(model: &Model) -> Moment {
    (model.revision(), model.position(), model.shown_now())
}

/// Returns the time to display for `question`. It lies just before the step, so that an action precedes the step.
fn asking_time(model: &Model, question: &Question) -> TrueTime {
    TrueTime(question.at.0.saturating_sub(1)).max(model.engine().now())
}

/// Stops the run just before the step of `question`, and opens the question.
pub(crate) fn ask(model: &mut Model, question: Question) {
    model.update(Msg::Pause);
    model.seek(question.before);
    model.session.rest_at(asking_time(model, &question));
    show(model, question, Phase::Asked);
    model.announce(headline(model).unwrap_or_default());
}

/// Answers the open question with the index of a choice, or with `None` to see the answer, and plays the step. Does
/// nothing if there is no such question or choice.
pub fn answer(model: &mut Model, choice: Option<usize>) {
    let Some((question, prompt)) = asked(model).zip(prompt(model)) else { return };
    if choice.is_some_and(|index| index >= prompt.choices.len()) {
        return;
    }
    protocol::stop_after(model, question.turn);
    show(model, question, Phase::Answered(choice));
}

/// Removes the question or its result from the screen. Moving the run is not enough, because a question may have the
/// same position and time as the step before it.
pub(crate) fn dismiss(model: &mut Model) {
    if let Some(open) = &mut model.protocol {
        open.predict.latest = None;
    }
}

fn show(model: &mut Model, question: Question, phase: Phase) {
    // The panel would explain a selected dot instead.
    model.view.selection = Selection::Nothing;
    model.view.second = None;
    model.sync_compared_runs();
    let latest = Some((moment(model), question, phase));
    if let Some(open) = &mut model.protocol {
        open.predict.latest = latest;
    }
}

/// Returns the open question as the panel's title, such as "What does Orion do?".
pub fn title(model: &Model) -> Option<String> {
    Some(say!("predict.title", node = model.shown_name(asked(model)?.node)))
}

/// Returns the headline that replaces the caption while a question is open.
pub fn headline(model: &Model) -> Option<String> {
    Some(say!("predict.headline", input = prompt(model)?.input, question = title(model)?))
}

/// Returns what the open question shows, if there is one.
pub fn prompt(model: &Model) -> Option<Prompt> {
    let event = asked(model)?.event;
    let step = super::explain(model, event)?;
    Some(Prompt {
        input: step.title,
        fields: step.fields,
        state: step.state.into_iter().map(|it| (it.name, it.before)).chain(step.given).collect(),
        is_restart: protocol::whole_trace(model)?.kind(event) == EventKind::Restart,
        choices: step.choices.into_iter().map(|it| it.text).collect(),
        lines: step.lines.into_iter().map(|it| it.line).collect(),
    })
}

/// Returns the result of the question that has just been answered, unless the user has selected another step.
pub fn outcome(model: &Model) -> Option<Outcome> {
    let (Question { event, .. }, Phase::Answered(choice)) = on_screen(model)? else { return None };
    let step = super::explain(model, event)?;
    if matches!(model.view.selection, Selection::Event(other) if !step.events.contains(&other.index())) {
        return None;
    }
    let answer = &step.choices.iter().find(|it| it.is_right)?.text;
    let chosen = choice.and_then(|index| step.choices.get(index));
    let (marked_line, text) = match chosen {
        None => (None, say!("predict.answer", answer)),
        Some(chosen) if chosen.is_right => (None, say!("predict.right", answer)),
        Some(chosen) => {
            let (earlier, [deciding, ..]) = step.lines.split_at_checked(chosen.deciding_line)? else {
                return None;
            };
            let sentences = [Some(refutation(&chosen.text, deciding)), earlier_change(earlier, deciding)];
            (Some(chosen.deciding_line), Vec::from_iter(sentences.into_iter().flatten()).join(" "))
        }
    };
    Some(Outcome { event, is_right: chosen.map(|it| it.is_right), marked_line, text })
}

/// Says why the node did not take the branch `choice`, which the line `deciding` ruled out.
fn refutation(choice: &str, deciding: &TracedLine) -> String {
    let Some(test) = &deciding.line.test else { return say!("predict.wrong", choice) };
    let reason = match deciding.outcome {
        rules::Outcome::Taken => say!("predict.test-true", test),
        rules::Outcome::Failed | rules::Outcome::Skipped => say!("predict.test-false", test),
    };
    match &deciding.test {
        Some(values) => say!("predict.wrong-with-values", choice, reason, values),
        None => say!("predict.wrong-because", choice, reason),
    }
}

/// Names the branch among the `earlier` lines that has assigned to a variable which `deciding` tests, if any. The
/// question showed the variable's former value.
fn earlier_change(earlier: &[TracedLine], deciding: &TracedLine) -> Option<String> {
    let is_tested = |statement: &&str| {
        let (name, test) =
            (statement.split_once(" ← ").map(|it| it.0), deciding.line.test.as_deref().unwrap_or_default());
        test.split(' ').any(|word| Some(word) == name)
    };
    // The tests of the branches that enclose the line, each with its level.
    let (mut branches, mut found) = (Vec::<(usize, &str)>::new(), None);
    for TracedLine { line, .. } in earlier.iter().filter(|it| it.outcome == rules::Outcome::Taken) {
        branches.retain(|it| it.0 < line.level());
        branches.extend(line.test.as_deref().map(|test| (line.level(), test)));
        found = branches.last().map(|it| it.1).zip(line.action.split("; ").find(is_tested)).or(found);
    }
    found.map(|(test, statement)| say!("predict.changed-before", test, statement))
}
