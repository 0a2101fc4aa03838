//! Keeps a lesson's words and controls in step with its picture: what is said must be true of the frame on
//! screen, and what the learner aims at must stay in place.

use lightcone_course::lesson::Task;
use lightcone_course::scenes::Evidence;
use lightcone_engine::sim::{Act, Tape};

use super::{Phase, frame, plain, sentences};
use crate::logic::lesson::{hand_actions, step_view};
use crate::{Model, Pace};

/// The words with which a sentence goes on to its outcome.
const CONJUNCTIONS: [&str; 4] = [", and ", ", but ", ", so ", ", yet "];

/// Returns whether the run is still playing up to the moment that the step's question is about.
pub fn is_question_pending(model: &Model) -> bool {
    let guide = model.guide();
    let is_open = guide.is_shown && guide.phase == Phase::Asked && guide.asks();
    is_open && matches!(model.pace, Pace::Planned(_))
}

/// Returns whether the beat on screen is still playing, and its caption has an outcome to hold back until the
/// end.
pub fn is_outcome_pending(model: &Model) -> bool {
    let guide = model.guide();
    guide.is_in_beats()
        && matches!(model.pace, Pace::Planned(_))
        && !split_at_outcome(&guide.beat.caption).1.is_empty()
}

/// Skips to the end of the playback in progress, if any.
pub fn finish_playback(model: &mut Model) {
    if let Pace::Planned(playing) = &model.pace {
        let end = playing.to();
        frame::arrive(model, end);
    }
}

/// Splits a beat's caption into what begins and its outcome, which is true only at the end of the beat. The
/// outcome is everything after the first sentence, or else the last clause. It is empty if there is neither.
pub fn split_at_outcome(html: &str) -> (&str, &str) {
    let sentence = sentences::breaks(html).iter().find(|end| end.open.is_empty()).map(|end| end.at);
    let is_outside_elements =
        |at: &usize| html[..*at].matches('<').count() == 2 * html[..*at].matches("</").count();
    let clause = || CONJUNCTIONS.iter().filter_map(|word| html.rfind(word)).filter(is_outside_elements).max();
    html.split_at(sentence.or_else(clause).unwrap_or(html.len()))
}

/// Returns the feedback on a failed attempt, as HTML. It is empty while a tap on a node is being played out.
pub fn feedback(model: &Model) -> String {
    if model.is_advancing() && hand_actions::has_node_buttons(model) {
        String::new()
    } else {
        step_view::miss(model)
    }
}

fn is_open_goal(model: &Model) -> bool {
    let guide = model.guide();
    guide.is_shown && guide.task().is_goal() && guide.phase != Phase::Answered
}

/// Returns the feedback that a failed attempt at the open goal would get, as plain text, so that room can be reserved
/// for it. Empty if there is none.
pub fn expected_feedback(model: &Model) -> String {
    let Some(miss) = model.guide().task().miss() else { return String::new() };
    if !is_open_goal(model) {
        return String::new();
    }
    plain(&miss.html(&Evidence::new(model.engine(), &model.spec(), model.session.is_over())))
}

/// Returns whether a failed attempt at the open goal may get a caption. One of a goal's captions is for its
/// solution.
pub fn expects_caption(model: &Model) -> bool {
    is_open_goal(model) && model.guide().picture().is_some_and(|picture| picture.captions.len() > 1)
}

/// Returns whether labels should stay where they are, because the learner is tapping messages to solve a goal
/// and has changed nothing else.
pub(crate) fn keeps_labels(model: &Model) -> bool {
    let Some(shown) = model.present_run().filter(|_| is_open_goal(model) && !model.is_moving()) else {
        return false;
    };
    let others = |tape: &Tape| tape.actions().iter().filter(|it| !matches!(it.act, Act::Drop(_))).count();
    needed_taps(model) > 0
        && model.session.spec().settings() == shown.spec.settings()
        && others(model.engine().tape()) == others(&shown.spec.tape)
}

/// Returns whether the open goal needs several lost messages, and the run does not have them yet. A replay would
/// then take away the message that the learner is about to tap.
pub(crate) fn awaits_further_tap(model: &Model) -> bool {
    is_open_goal(model) && needed_taps(model) > 1
}

/// Returns the number of acts that the learner has added to the step's run.
pub(crate) fn added_acts(model: &Model) -> usize {
    let own = model.present_run().map_or(0, |shown| shown.spec.tape.actions().len());
    model.engine().tape().actions().len().saturating_sub(own)
}

/// Returns the number of messages that the goal's solution loses.
fn needed_taps(model: &Model) -> usize {
    let (Some(shown), task @ Task::Goal(_)) = (model.present_run(), model.guide().task()) else { return 0 };
    task.solving_actions(shown).iter().filter(|it| matches!(it.act, Act::Drop(_))).count()
}

#[cfg(test)]
mod tests {
    use super::split_at_outcome;

    #[test]
    fn outcome_is_the_text_after_the_first_sentence_or_else_the_last_clause() {
        for (start, outcome) in [
            ("Line 3 reads the file, and waits.", " It returns. All is well."),
            ("<b>Bob</b> asks, and waits", ", and reads 1."),
            ("It says <mark>stop, and go</mark>.", ""),
            ("If a happened before b, its vector is lower.", ""),
        ] {
            assert_eq!(split_at_outcome(&[start, outcome].concat()), (start, outcome));
        }
    }
}
