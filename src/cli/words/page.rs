//! Lists the strings used only by the browser interface and its workers, which playing a lesson natively
//! cannot discover.
//!
//! A pattern is a key, `AREA.` for the keys directly in an area, or `AREA.*` for all keys below it. A leading
//! `-` excludes the matches. `tests/browser/languages.test.mjs` compares the result with what the page shows.

use lightcone_analysis::practice::Kind;
use lightcone_app::next::{Learner, PathItem};
use lightcone_app::practice::entry_points::{KINDS, PUZZLES};
use lightcone_course::lesson::{Lesson, syllabus};
use lightcone_course::protocols;

const ALWAYS: &str = "top. -top.guided lesson.name lesson.step lesson.steps lesson.step-open lesson.step-done lesson.place \
    lesson.back lesson.anew lesson.next lesson.next-is lesson.below lesson.changed lesson.loading lesson.space-time-diagram \
    run.back run.step run.playback assume.open assume.title write.open write.open-this sandbox.title hand-in.title theme. map.title \
    stage.stretched stage.to-scale stage.show-world stage.show-lanes stage.close-table transport.run transport.pause transport.play-key \
    transport.step-key transport.step-back-key transport.timeline transport.turn-of transport.what-happened speech. \
    root.skip-to-the-step network.nodes-and-packets loss.opposites header.theme transport.turn transport.speed table. \
    points. -points.of-course -points.not-begun -points.lessons-changed -points.open-changed \
    lecture. ladder.title front.teach event.at legend.request legend.reply arrow.lost next.how-far next.cast \
    lesson.explanation lesson.read-on ways.chapter ways.chapters chapter.offer";

const QUESTION: &str =
    "lesson.said lesson.right lesson.right-answer lesson.about-yours lesson.with-yours first-try.";

const GOAL: &str = "lesson.reached lesson.hint lesson.next-hint lesson.show-solution stage.lose stage.bring-back stage.is-lost \
    stage.message stage.key-lose stage.key-bring-back stage.message-keys grade.goal-shown network.too-late";

const PROTOCOL_TASK: &str = "protocol-task. edits. set-task.violate set-task.block set-task.restore set-task.lesson-title \
    set-task.property";

const BEATS: &str = "beats.";
const DRAG: &str = "lesson.drag";
const TALLY: &str = "picture.counted";
const HAND: &str = "hand.";
const GAME: &str = "play.score";
const QUIZ: &str = "quiz.";
const PROBLEM: &str = "practice. practice.stamps. practice.working. practice.order. lettered. figure.canvas figure.spot \
    figure.cursor-keys lesson.reached lesson.show-solution";
const PUZZLE: &str = "puzzle. puzzles. puzzle-step. grade.puzzle-shown board.no-faults board.bounds board.delivery \
    board.deliveries board.ring board.rings board.loss board.losses board.copy board.copies board.restart board.restarts \
    board.restarts-of verdict.";
const DUEL: &str = "round. rounds. duel. referee.";
const DRAWING: &str = "draw. figure.take-back figure.redo figure.add-cut figure.selection figure.edit-keys \
    figure.more practice.relation.is-concurrent practice.delivery.";
const ODDS: &str = "odds.";
const BOARD: &str = "board. matrix.minutes matrix.time-spent";
const SEARCH: &str = "orders. narration. sandbox.break";
const SEARCHES: &str = "searches. board.back";

const PROGRAM: &str = "sandbox.divider sandbox.whole sandbox.read-only sandbox.open sandbox.verdict sandbox.loading sandbox.held \
    sandbox.line narration. write.code write.keys write.over debugger.open debugger.invite";

/// Patterns for the translation keys needed by a lesson step with a code editor. They are broad, because the
/// learner's code can trigger any explanation or error.
const EDITOR: &str = "mend. story.* survived. editor. dialogs.close dialogs.close-key sandbox.* -sandbox.new -sandbox.examples \
    -sandbox.earlier -sandbox.none -sandbox.download -sandbox.share write.again versions.";

// Exclusions for lessons that lack a feature. A fix must keep the program's header, so it cannot add traitors
// or a workload.
const FIXED_HEADER: &str = "-sandbox.header -sandbox.header. -sandbox.traitors.*";
const NO_TRAITORS: &str = "-sandbox.faces. -sandbox.lie.* -story.traitor* -story.talk* -story.first-face -story.second-face \
    -story.gets-altered";
const NO_WORKLOAD: &str = "-sandbox.rule -sandbox.workload.help";
const NO_SEARCH: &str = "-sandbox.break -sandbox.search.";

const WORKLOAD: &str = "submit. workload.* calls. claim.sandbox.* challenge. ladder.prepare";

/// Returns patterns for the translation keys that the browser interface needs to show `lesson`.
pub(super) fn patterns(lesson: &Lesson) -> Vec<String> {
    let mut all = vec![ALWAYS.to_owned()];
    let offered = syllabus::challenges_after(lesson.id);
    all.extend(offered.iter().map(|topic| format!("challenge.offer term.{}", topic.id)));
    let kinds = KINDS.iter().filter(|kind| kind.follows(&[lesson.id]));
    all.extend(kinds.map(|kind| format!("ways.problems practice.{}.title", kind.id)));
    let puzzles = PUZZLES.iter().filter(|puzzle| puzzle.follows(&[lesson.id]));
    all.extend(puzzles.map(|puzzle| format!("ways.puzzles drill.puzzle.{}", puzzle.id)));
    all.extend(
        protocols::headings().iter().any(|it| it.lesson == lesson.id).then(|| "ways.protocols".to_owned()),
    );
    all.extend(next_item(lesson.id));
    all.extend((lesson.id == syllabus::ENDING.id).then(|| "ending.first-counts".to_owned()));
    let runs = || lesson.steps.iter().filter_map(|step| Some(&step.run.as_ref()?.spec));
    let has_traitors = runs().filter_map(|run| run.program()).any(|text| text.contains("traitors:"));
    let has_workload = runs().any(|run| run.workload().is_some());
    let has_search = lesson.steps.iter().flat_map(|step| &step.run).any(|shown| shown.controls.has_search);
    for (is_left_out, patterns) in [
        (!has_workload && !has_search, FIXED_HEADER),
        (!has_traitors, NO_TRAITORS),
        (!has_workload, NO_WORKLOAD),
        (!has_search, NO_SEARCH),
    ] {
        all.extend(is_left_out.then(|| patterns.to_owned()));
    }
    for step in &lesson.steps {
        let mut add = |is_needed: bool, patterns: &str| all.extend(is_needed.then(|| patterns.to_owned()));
        add(!step.text.choices.is_empty(), QUESTION);
        add(step.exercise.is_some() || step.task.problem().is_some(), "figure.open");
        if step.task.protocol().is_some() {
            add(true, PROTOCOL_TASK);
            if let Some(area) = protocols::texts::task_area(lesson.id) {
                add(true, &format!("{area} {area}."));
            }
        }
        if let Some(spec) = step.task.puzzle() {
            add(true, PUZZLE);
            add(
                spec.round.is_some() || spec.patch().is_some() || spec.has_slots() || spec.has_guards(),
                DUEL,
            );
        }
        if let Some(problem) = step.task.problem() {
            add(true, &format!("{PROBLEM} practice.{}.*", problem.kind.id()));
            add(problem.is_personal(), "problem-step. hand-in.name hand-in.number");
            add(problem.kind == Kind::Construct, DRAWING);
            add(problem.kind == Kind::Broadcast, "practice.delivery.");
            add(problem.kind == Kind::History, "instrument.history register.given register.given-place");
            add(
                problem.kind == Kind::RaftLogs,
                "instrument.logs logs.index logs.given-server logs.given-entry",
            );
        }
        let Some(shown) = &step.run else { continue };

        let has_program = shown.spec.program().is_some();
        add(step.task.is_goal(), GOAL);
        add(!step.beats.is_empty(), BEATS);
        add(shown.controls.drag.is_some(), DRAG);
        add(!shown.picture.tally.is_empty(), TALLY);
        add(step.task.by_hand().is_some(), HAND);
        add(step.task.game().is_some(), GAME);
        add(!shown.controls.quiz.is_empty(), QUIZ);
        add(shown.picture.odds.is_some(), ODDS);
        add(shown.controls.offers_search(), SEARCH);
        add(shown.controls.searches.is_some(), SEARCHES);
        add(has_program, PROGRAM);
        add(has_program && (step.task.is_goal() || shown.controls.has_search), EDITOR);
        add(shown.spec.workload().is_some(), WORKLOAD);
        if let Some(board) = shown.controls.board {
            add(true, &format!("{BOARD} board.{}.*", board.scene));
        }
    }
    all.iter().flat_map(|patterns| patterns.split_whitespace()).map(str::to_owned).collect()
}

/// Returns patterns for the translation keys that name the course item after `lesson`. Returns `None` unless
/// that item is a recap, puzzle, practice problem or exercise.
fn next_item(lesson: &'static str) -> Option<String> {
    let (learner, own) =
        (Learner { stored: &|_| None, listed: &[], module: None, own: &|_| None }, PathItem::Lesson(lesson));
    match learner.path().contains(&own).then(|| learner.next(Some(own)))? {
        PathItem::Recap(recap) => Some(format!("recap.of recap.ending part.{}", recap.id())),
        PathItem::Puzzle(id) => Some(format!("next.puzzle drill.puzzle.{id}")),
        PathItem::Problem(kind) => Some(format!("next.problem practice.{}.title", kind.id())),
        PathItem::Exercise(id) => Some(format!("next.exercise judge.{id}")),
        _ => None,
    }
}

pub(super) fn selects(patterns: &[String], name: &str) -> bool {
    patterns.iter().any(|pattern| fits(pattern, name))
        && !patterns.iter().filter_map(|it| it.strip_prefix('-')).any(|pattern| fits(pattern, name))
}

fn fits(pattern: &str, name: &str) -> bool {
    match pattern.strip_suffix('*') {
        Some(area) => name.starts_with(area),
        None if pattern.ends_with('.') => name.strip_prefix(pattern).is_some_and(|rest| !rest.contains('.')),
        None => pattern == name,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_key_pattern_matches_at_least_one_english_string() {
        let english = crate::words::english();
        let all = [
            ALWAYS,
            QUESTION,
            GOAL,
            BEATS,
            DRAG,
            TALLY,
            HAND,
            GAME,
            QUIZ,
            PUZZLE,
            DUEL,
            ODDS,
            BOARD,
            SEARCH,
            SEARCHES,
            PROGRAM,
            EDITOR,
            FIXED_HEADER,
            NO_TRAITORS,
            NO_WORKLOAD,
            NO_SEARCH,
            WORKLOAD,
        ];
        for pattern in all.iter().flat_map(|patterns| patterns.split_whitespace()) {
            assert!(english.keys().any(|name| fits(pattern.trim_start_matches('-'), name)), "{pattern}");
        }
    }
}
