//! Checks the interaction conventions that all lessons share.

use std::collections::BTreeSet;

use lightcone_app::badge::Badge;
use lightcone_app::picture::PictureCache;
use lightcone_app::puzzle::{Game, GameMsg, Spot};
use lightcone_app::{Model, badge_of, screen, tap_loses};
use lightcone_course::board::MoveKind;
use lightcone_course::lesson::Task;
use lightcone_diagram::View;
use lightcone_engine::sim::Act;

use super::walk::{At, Sight, Stop, Walked};
use crate::players::learner::{learner_at, wait};
use crate::players::pictures::DESKTOP;

/// Maximum number of consecutive beats (narrated animations) that a learner watches without interacting.
const MAX_BEATS: usize = 4;

/// Checks that a step in which the learner fixes a program offers three or four lines of code, including the
/// author's solution. The linter checks that each line is correctly marked as right or wrong.
pub fn a_fix_offers_three_or_four_lines(at: At<'_>) -> Option<String> {
    let own = at.step.task.own_mend()?.program();
    at.lesson.count();
    let offers = at.offers();
    let has_own = offers.iter().any(|offer| offer.is_right && Some(offer.program.as_str()) == own);
    (!(3..=4).contains(&offers.len()) || !has_own)
        .then(|| "offer three or four lines in `mend choices`, with that of the `mend` block".to_owned())
}

/// Checks that each wrong line of code that a step offers as a fix produces a caption when chosen. A caption
/// is needed because the line may change the whole run, so that the step's text no longer describes the
/// picture.
pub fn each_offered_line_has_a_caption(at: At<'_>) -> Vec<String> {
    if at.offers().is_empty() {
        return Vec::new();
    }
    let (mut model, mut failed) = (learner_at(at.lesson.topic.id, at.index), Vec::new());
    for offer in at.offers().iter().filter(|offer| !offer.is_right) {
        at.lesson.count();
        model.run_program(&offer.program, true);
        wait(&mut model);
        failed.extend(screen::caption(&model).text.is_empty().then(|| offer.code.clone()));
    }
    failed
}

/// Checks that a lesson never plays more than `MAX_BEATS` narrated animations (beats) without asking the
/// learner to act. A step without interaction counts as one more beat, unless it ends the lesson.
pub fn at_most_four_beats_play_without_interaction(Walked { parsed: lesson, .. }: &Walked) -> Vec<String> {
    let (mut failed, mut watched) = (Vec::new(), 0);
    for step in &lesson.steps {
        let has_control = step.run.as_ref().is_some_and(|shown| {
            !shown.controls.settings.is_empty()
                || !shown.controls.flips.is_empty()
                || !shown.controls.quiz.is_empty()
        });
        let acts = !matches!(step.task, Task::Text | Task::Question(_) | Task::Figure(_))
            || !step.text.choices.is_empty()
            || step.exercise.is_some()
            || has_control;
        watched += step.beats.len() + usize::from(!acts && step.ending.is_none());
        if watched > MAX_BEATS {
            failed.push(format!("{watched} beats in a row, up to {}", step.id));
        }
        if acts {
            watched = 0;
        }
    }
    failed
}

/// Checks that messages show the scissors badge if and only if the step asks the learner to drop messages.
/// Such a step is recognised by the words "tap" and "lose" in its heading or prose.
pub fn scissors_appear_exactly_when_the_task_is_to_drop_messages(sight: &Sight<'_>) -> Vec<String> {
    let (model, step, trace) = (sight.model, sight.at.step, sight.model.trace());
    let words = [&step.text.heading, " ", &step.text.body].concat().to_lowercase();
    let is_asked = words.contains("tap ") && words.contains("lose ") && sight.stop != Stop::Beat;
    if !is_asked {
        let has_badge = trace.message_ids().any(|it| badge_of(model, trace.message_ref(it, 0)).is_some());
        return Vec::from_iter((has_badge || tap_loses(model)).then(|| "a tap loses unasked".to_owned()));
    }
    sight.at.lesson.count();
    let lost = sight.at.step.solving_actions().into_iter().filter_map(|action| match action.act {
        Act::Drop(name) => Some(name),
        _ => None,
    });
    // Before the answer, check only the first dropped message: later ones may be sent only after that loss.
    let (wanted, count) = match sight.stop {
        Stop::Asked => (Badge::Lose, 1),
        _ => (Badge::BringBack, usize::MAX),
    };
    let bare = lost.take(count).filter(|name| badge_of(model, *name) != Some(wanted));
    let failed = bare.map(|name| format!("{name} does not wear {}", wanted.sign()));
    failed.chain((!tap_loses(model)).then(|| "a tap loses nothing".to_owned())).collect()
}

/// Checks that the badge on each waiting message in a puzzle matches the effect of tapping it. Tries both the
/// deliver tool and the lose tool before each move of a shortest solution.
pub fn waiting_message_badge_matches_its_tap_action(at: At<'_>) -> Vec<String> {
    let Some(spec) = at.step.task.puzzle() else { return Vec::new() };
    let (mut failed, mut game) = (Vec::new(), Game::new(spec));
    for made in lightcone_app::puzzle_step::solution(spec).expect("a win") {
        for tool in [MoveKind::Lose, MoveKind::Deliver] {
            if game.tool() != tool {
                game.update(GameMsg::Tool(tool));
            }
            let targets = game.shown().targets.into_iter();
            for target in targets.filter(|it| matches!(it.spot, Spot::Waiting(_))) {
                let wanted = match target.name.split(' ').next().filter(|_| target.msg.is_some()) {
                    Some("Deliver") => Some("▶"),
                    Some("Lose") => Some("✂"),
                    _ => None,
                };
                if target.badge().map(Badge::sign) != wanted {
                    failed.push(format!("{} wears {:?}", target.name, target.badge()));
                }
                wanted.into_iter().for_each(|_| at.lesson.count());
            }
        }
        game.update(GameMsg::Play(made));
    }
    failed
}

pub fn opening_the_lab_preserves_cards_marks_and_spotlight(sight: &Sight<'_>) {
    let (lesson, model) = (sight.at.lesson, sight.model);
    let seen = |model: &Model, view: &View| {
        let mut cache = PictureCache::default();
        let cards = cache.stage(model, view, 0.0).cards.into_iter().map(|card| card.view);
        let cast = Vec::from_iter(cards.map(|card| (card.name, card.icon, card.is_broken)));
        let marks =
            Vec::from_iter(model.broken().into_iter().map(|mark| (mark.event, mark.says, mark.fault)));
        (cast, marks, cache.spotlight().map(|light| BTreeSet::from_iter(light.messages.iter().copied())))
    };
    let is_lab = sight.stop == Stop::Lab;
    let mut after =
        seen(model, &if is_lab { model.lab_view(DESKTOP) } else { model.lesson_view(DESKTOP, false) });
    let before = lesson.with_state(|kept: &mut Option<_>| kept.replace(after.clone()));
    let Some(before) = before.filter(|_| is_lab) else { return };
    // The Lab shows every fault switch, so it marks the effects of more faults than the lesson does.
    after.1.retain(|mark| mark.2.is_none() || before.1.contains(mark));
    assert_eq!(after, before);
    let mut texts = vec![screen::caption(model).text, screen::last_turn(model)];
    texts.extend(screen::claims(model).into_iter().map(|claim| claim.says));
    let line = model.engine().halt().map(|(_, halt)| format!("line {}", halt.line));
    texts.retain(|text| text.contains("assertion") || line.as_ref().is_some_and(|line| text.contains(line)));
    assert_eq!(texts, [""; 0]);
    lesson.count();
}
