//! The view-model of a quiz: a question about the run, its answers, and the explanation of the correct one.
//!
//! Must not depend on where it is shown.

use lightcone_analysis::practice::{Side, explain_concurrent, explain_stamp, lamport_mistake, mark_verdict};
use lightcone_analysis::quiz::Question;
use lightcone_diagram::words;
use lightcone_engine::base::EventId;
use lightcone_words::say;

use crate::Model;
use crate::logic::queries::second::second;
use crate::logic::queries::stamps::how_lamport;
use crate::logic::queries::words::event_sentence;

/// The view-model of a quiz question, before or after it is answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuizView {
    /// The question's one-based number, and the total number of questions.
    pub nth: (usize, usize),
    /// The number of correct answers so far.
    pub right: usize,
    /// The text of the question.
    pub asks: String,
    /// The events that the question refers to, as (letter, description).
    pub events: Vec<(&'static str, String)>,
    /// The answers to choose from.
    pub answers: Vec<String>,
    /// The indices of the learner's answer and of the correct answer, or `None` while unanswered.
    pub given: Option<(usize, usize)>,
    /// The explanation of the answer. Empty while the question is unanswered.
    pub says: String,
}

/// Returns the letters with which the question's events are marked in the picture.
pub fn quiz_marks(model: &Model) -> Vec<(EventId, &'static str)> {
    match model.quiz() {
        Some((Question::Relation(one, other), _)) => vec![(*one, "A"), (*other, "B")],
        Some((Question::Number(event, _), None)) => vec![(*event, "?")],
        _ => Vec::new(),
    }
}

/// Returns the events whose timestamps are needed to answer the quiz question. The diagram gives their labels
/// priority when space is short.
pub fn quiz_needs(model: &Model) -> Vec<EventId> {
    let Some(Question::Number(event, _)) = model.open_question() else { return Vec::new() };
    [model.trace().previous(*event), model.trace().cause_elsewhere(*event)].into_iter().flatten().collect()
}

/// Explains the causal relation between the question's events A and B, and how the picture shows it.
fn proof(model: &Model, question: &Question) -> String {
    let (first, second_letter) = match question.right(model.causality()) {
        0 => ("A", "B"),
        1 => ("B", "A"),
        _ => return say!("quiz.unled").to_owned(),
    };
    let steps = second(model).map_or(0, |second| second.chain.len().saturating_sub(1));
    let steps = format!("{steps} {}", if steps == 1 { say!("word.step") } else { say!("word.steps") });
    say!("quiz.led", first, second = second_letter, steps)
}

/// Explains the mistake in the answer `given`, as the Practice screen would, or else justifies the correct
/// answer.
fn explanation(model: &Model, question: &Question, given: usize) -> String {
    let (trace, causality) = (model.trace(), model.causality());
    match *question {
        Question::Number(event, ref numbers) => {
            let counts =
                say!("quiz.counts", number = causality.lamport(event), how = how_lamport(model, event));
            let mistake = lamport_mistake(trace, causality, event, numbers[given])
                .and_then(|slip| explain_stamp(slip, say!("quiz.here"), say!("quiz.node")));
            Vec::from_iter(mistake.into_iter().chain([counts])).join(" ")
        }
        Question::Relation(one, other) => {
            match [given, question.right(causality)].map(|answer| Side::ALL[answer]) {
                [side @ (Side::Before | Side::After), Side::Concurrent] => {
                    explain_concurrent("A", "B", trace.at(one).cmp(&trace.at(other)), side).1
                }
                _ => proof(model, question),
            }
        }
        Question::Cut(ref cut) => {
            let name = |[_, receive]: [EventId; 2]| {
                trace.message(receive).map(|message| words::message(trace, message)).unwrap_or_default()
            };
            match (mark_verdict(trace, causality, cut, given == 0, &name), cut.breach(trace, causality)) {
                (Err(mistake), _) => mistake.says,
                (Ok(()), None) => say!("quiz.cut-yes").to_owned(),
                (Ok(()), Some(breach)) => {
                    say!("quiz.cut-no", message = words::message(trace, breach.message))
                }
            }
        }
    }
}

/// Returns the view-model of the current quiz question.
pub fn quiz(model: &Model) -> Option<QuizView> {
    let (question, given) = model.quiz()?;
    let (at, of, right) = model.quiz_score();
    let (asks, answers) = match question {
        Question::Number(_, numbers) => (say!("quiz.number"), numbers.iter().map(u64::to_string).collect()),
        Question::Relation(..) => (
            say!("quiz.relation"),
            [say!("quiz.before"), say!("quiz.after"), say!("quiz.neither")].map(str::to_owned).to_vec(),
        ),
        Question::Cut(_) => {
            (say!("quiz.cut"), [say!("quiz.yes"), say!("quiz.no")].map(str::to_owned).to_vec())
        }
    };
    let events = quiz_marks(model).into_iter().map(|(event, letter)| (letter, event_sentence(model, event)));
    let says = given.map_or_else(String::new, |given| explanation(model, question, given));
    Some(QuizView {
        nth: (at + 1, of),
        right,
        asks: asks.to_owned(),
        events: events.collect(),
        answers,
        given: given.map(|given| (given, question.right(model.causality()))),
        says,
    })
}
