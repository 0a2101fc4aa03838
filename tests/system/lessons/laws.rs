//! The list of *laws* (checks that every lesson must pass), and the test that runs them on the whole course.
//! To add a law, write a function and register it in `laws`.
//!
//! `LIGHTCONE_LESSONS=thruster,ghost` checks only those lessons. `LIGHTCONE_LAWS=camera` runs only the laws
//! whose names contain `camera`.

use lightcone_course::lesson::syllabus;

use super::walk::Stop::{Answered, Asked, Beat, Chosen, Lab, Lanes};
use super::walk::{At, Law, Sight, Visit, Walked, walk};
use super::{
    aids, camera, captions, causes, chosen_puzzles, chosen_topics, commit_marks, endings, fairness, flow,
    form, frames, grammar, hands, ink, leads, leftovers, limits, links, morals, numbers, orientation, paper,
    pictures, points, puzzles, report, rules, spotlight,
};
use crate::source::{code_of, files};

/// Maximum number of lesson checks that may modify the model. Such checks are slow, because each has to
/// reopen the lesson steps. Lower this limit when one is removed, and never raise it.
const MAX_MOVING_LAWS: usize = 9;

/// Maximum number of places in `tests/system` that enumerate all lessons, for any purpose. A new check should
/// join the shared pass over the lessons instead. Lower this limit when such a place is removed, and never
/// raise it.
const MAX_COURSE_LOOPS: usize = 31;

/// The prefixes of the names of the costly laws that test code shared by all lessons, rather than a lesson's
/// content. The small size runs them on a quarter of the course, and on every lesson in `LIGHTCONE_LESSONS`.
const SAMPLED_LAWS: [&str; 11] = [
    "camera::",
    "captions::a_steps_caption_follows_changes_and_steps_back",
    "captions::program_captions_have_at_most_ten_words",
    "flow::a_tap_or_a_choice_plays_before_its_verdict_and_a_drag_does_not",
    "flow::answer_playback_starts_at_the_question_with_a_fixed_axis",
    "flow::next_after_a_wrong_answer_records_and_shows_what_the_right_one_does",
    "flow::revisited_step_keeps_its_state",
    "flow::time_axis_stays_fixed_while_beats_play",
    "grammar::opening_the_lab_preserves_cards_marks_and_spotlight",
    "leftovers::",
    "paper::",
];

/// Returns all the checks that a lesson must pass. Keep each check on one line.
#[rustfmt::skip]
fn laws() -> Vec<Law> {
    vec![
        Law::of_lesson(form::lesson_has_its_title_an_opening_run_and_a_question),
        Law::of_lesson(form::a_lesson_opens_with_beats),
        Law::of_lesson(grammar::at_most_four_beats_play_without_interaction),
        Law::of_lesson(form::every_lesson_has_its_goals),
        Law::of_lesson(form::every_lesson_ends_on_its_card),
        Law::of_step(form::previous_run_does_not_answer_a_question_with_new_settings),
        Law::of_step(grammar::a_fix_offers_three_or_four_lines).counting(|_| 9),
        Law::of_step(grammar::each_offered_line_has_a_caption).counting(|_| 18),
        Law::of_step(grammar::waiting_message_badge_matches_its_tap_action).also_without_run().counting(|_| 10),
        Law::of_step(hands::no_two_goals_of_a_lesson_are_solved_by_the_same_move),
        Law::of_step(hands::no_path_goal_is_solved_by_blindly_changing_all_controls),
        Law::of_step(hands::each_step_with_a_run_has_a_caption),
        Law::of_step(limits::a_time_limit_that_refuses_a_late_solution_is_stated).counting(|_| 12),
        Law::of_step(limits::a_delay_that_outlasts_the_run_is_accepted_or_explained).counting(|_| 8),
        Law::of_step(paper::answers_are_in_the_answer_key_and_not_on_the_worksheet).also_without_run(),
        Law::of_lesson(paper::worksheets_print_every_program_line),
        Law::of_step(puzzles::worksheet_has_the_rules_and_key_has_the_solution_and_fix).also_without_run(),
        Law::of_lesson(endings::every_lesson_ends_on_the_run_and_caption_of_its_step),
        Law::of_lesson(leftovers::no_state_leaks_between_steps_or_beats).counting(|lessons| 6 * lessons),
        Law::of_step(points::no_point_is_awarded_with_a_failure_caption).counting(|lessons| 2 * lessons),
        Law::of_lesson(ink::layout_flaws_match_the_known_list),
        Law::of_lesson(captions::program_captions_have_at_most_ten_words),

        Law::at(&[Asked, Answered], aids::instrument_fits_the_stage).also_without_run().counting(|_| 1),
        Law::at(&[Answered], aids::the_twins_and_outcomes_of_every_step_fit_a_phone).also_without_run().counting(|_| 1),
        Law::at(&[Answered], camera::answered_diagram_extends_to_the_node_cards),
        Law::at(&[Asked, Answered], camera::link_cuts_and_loss_causes_are_marked_only_once),
        Law::at(&[Asked, Answered], camera::a_lane_is_tinted_exactly_in_the_cone),
        Law::at(&[Asked, Answered], camera::a_card_shows_the_instant_at_which_the_lanes_end),
        Law::at(&[Asked, Answered], camera::lanes_keep_their_order_and_none_with_an_event_is_left_out),
        Law::at(&[Answered, Chosen], fairness::wrong_and_right_answers_run_under_the_same_faults).counting(|_| 20),
        Law::at(&[Asked, Answered, Chosen, Beat], links::message_is_drawn_on_its_link_or_names_its_sender).also_without_run().counting(|_| 300),
        Law::at(&[Asked, Answered], camera::a_strip_shows_all_lanes_without_scrolling),
        Law::at(&[Asked, Chosen], captions::a_steps_caption_is_on_screen_exactly_while_its_conditions_hold).also_without_run(),
        Law::at(&[Lanes], causes::the_prose_names_no_node_without_a_card),
        Law::at(&[Lanes], causes::messages_that_change_visible_card_rows_are_drawn),
        Law::at(&[Asked, Answered, Chosen, Beat], commit_marks::commit_marks_match_the_run).also_without_run().counting(|_| 100),
        Law::at(&[Asked], flow::diagram_strip_appears_only_when_requested),
        Law::at(&[Asked], flow::a_tenth_of_a_sliders_travel_solves_its_goal_and_a_tenth_does_not),
        Law::at(&[Asked], form::rust_is_announced_before_it_is_shown),
        Law::at(&[Asked, Answered], frames::small_frame_shows_all_card_rows_of_a_full_screen),
        Law::at(&[Asked, Answered, Beat], grammar::scissors_appear_exactly_when_the_task_is_to_drop_messages).counting(|lessons| lessons / 2),
        Law::at(&[Lanes, Lab], grammar::opening_the_lab_preserves_cards_marks_and_spotlight).counting(|lessons| 2 * lessons),
        Law::at(&[Asked, Answered], hands::each_setting_that_a_goal_needs_has_a_direct_control),
        Law::at(&[Asked, Answered, Lanes, Chosen, Beat], ink::collect_layout_flaws).also_without_run().counting(|lessons| 20 * lessons),
        Law::at(&[Asked, Answered, Lanes, Chosen, Beat], ink::no_message_covers_an_unrelated_node).also_without_run(),
        Law::at(&[Asked, Answered, Chosen, Beat], ink::no_picture_has_too_many_labels),
        Law::at(&[Asked, Answered, Chosen], leads::leads_and_feedback_fit_a_phone).also_without_run().counting(|lessons| 4 * lessons),
        Law::at(&[Answered, Chosen], leads::leads_end_in_whole_sentences_and_no_text_is_lost).also_without_run().counting(|_| 100),
        Law::at(&[Answered], morals::goal_to_satisfy_a_claim_shows_no_failure_when_solved).counting(|_| 5),
        Law::at(&[Asked], morals::winning_slider_values_show_no_extra_failure_marks).counting(|lessons| lessons),
        Law::at(&[Asked, Answered, Lanes, Chosen, Beat], orientation::a_picture_keeps_its_orientation_through_a_lesson).also_without_run().counting(|lessons| 20 * lessons),
        Law::at(&[Answered, Chosen, Beat], numbers::numbers_in_sentences_are_backed_by_the_run).counting(|lessons| 5 * lessons),
        Law::at(&[Asked], pictures::no_question_is_asked_over_an_empty_picture).also_without_run(),
        Law::at(&[Lanes], pictures::key_event_of_each_step_is_visible),
        Law::at(&[Asked, Lanes], pictures::write_svgs_for_review),
        Law::at(&[Chosen], points::wrong_answer_earns_no_point_and_hides_the_choices).also_without_run().counting(|lessons| lessons),
        Law::at(&[Asked, Answered], puzzles::a_shortest_win_names_the_bug_and_earns_the_point).also_without_run(),
        Law::at(&[Asked, Answered, Chosen], rules::every_step_follows_the_drawing_conventions),
        Law::at(&[Asked, Answered], spotlight::each_step_highlights_causes_and_labels_what_it_mentions),
        Law::at(&[Asked], spotlight::spotlight_does_not_give_away_the_answer),

        Law::moving(flow::revisited_step_keeps_its_state).also_without_run().counting(|lessons| 2 * lessons),
        Law::moving(captions::a_steps_caption_follows_changes_and_steps_back).also_without_run(),
        Law::moving(flow::next_after_a_wrong_answer_records_and_shows_what_the_right_one_does).also_without_run().counting(|lessons| lessons),
        Law::moving(flow::answer_playback_starts_at_the_question_with_a_fixed_axis),
        Law::moving(flow::manual_goal_preselects_no_node_and_responds_to_taps),
        Law::moving(flow::a_tap_or_a_choice_plays_before_its_verdict_and_a_drag_does_not),
        Law::moving(causes::a_goal_is_solved_by_its_controls_and_by_messages_that_are_drawn),
        Law::moving(flow::time_axis_stays_fixed_while_beats_play),
        Law::moving(rules::no_lane_moves_when_a_node_appears).also_without_run(),
    ]
}

#[test]
#[ignore = "slow"]
fn every_lesson_keeps_every_law() {
    let (mut laws, topics) = (laws(), chosen_topics());
    if let Ok(part) = std::env::var("LIGHTCONE_LAWS") {
        laws.retain(|law| law.name.contains(&part));
        assert!(!laws.is_empty(), "LIGHTCONE_LAWS: no law has {part:?} in its name");
    }
    if std::env::var_os("LIGHTCONE_LESSONS").is_none() {
        let is_sampled = |law: &Law| SAMPLED_LAWS.iter().any(|prefix| law.name.starts_with(prefix));
        laws = laws.into_iter().map(|law| if is_sampled(&law) { law.sampled(4) } else { law }).collect();
    }
    let (lessons, outcome) = (topics.len(), walk(topics, &laws));
    let mut failed = outcome.violations();
    if lessons == syllabus::topics().count() {
        failed.extend(outcome.shortfalls(&laws, lessons));
    }
    report(&failed);
}

/// Runs the lesson checks on the course's final quiz. It consists only of questions, so the checks for an
/// introduction, goals and a summary card are skipped.
#[test]
#[ignore = "slow"]
fn final_quiz_passes_the_checks_for_lesson_steps() {
    let of_lessons =
        ["a_lesson_opens_with_beats", "every_lesson_ends_on_its_card", "every_lesson_has_its_goals"];
    let mut laws = laws();
    laws.retain(|law| !of_lessons.iter().any(|name| law.name.ends_with(name)));
    report(&walk(vec![&syllabus::ENDING], &laws).violations());
}

/// Runs only the checks that apply to puzzles. The other lesson checks inspect a run, which a puzzle does not
/// have.
#[test]
#[ignore = "slow"]
fn every_puzzle_passes_the_puzzle_checks() {
    let laws = [
        Law::of_lesson(puzzles::syllabus_matches_the_title_step_count_and_duration),
        Law::of_step(grammar::waiting_message_badge_matches_its_tap_action),
        Law::of_step(paper::answers_are_in_the_answer_key_and_not_on_the_worksheet),
        Law::of_step(puzzles::worksheet_has_the_rules_and_key_has_the_solution_and_fix),
        Law::at(&[Answered], leads::leads_and_feedback_fit_a_phone),
        Law::at(&[Asked, Answered], puzzles::a_shortest_win_names_the_bug_and_earns_the_point),
    ];
    report(&walk(chosen_puzzles(), &laws.map(Law::also_without_run)).violations());
}

#[test]
#[ignore = "slow"]
fn lesson_violations_are_still_reported_when_one_check_panics() {
    fn panics(visit: &mut Visit<'_>) {
        assert!(visit.answered().guide().step_id() != "silence", "broken");
    }
    fn looks(sight: &Sight<'_>) -> Option<String> {
        (sight.at.id() == "silence").then(|| format!("{:?}", sight.model.guide().phase))
    }
    fn reads(at: At<'_>) -> Option<String> {
        (at.id() == "retry").then(|| "broken".to_owned())
    }
    fn counts(lesson: &Walked) {
        lesson.count();
    }
    let laws = [
        Law::moving(panics),
        Law::at(&[Asked, Answered], looks),
        Law::of_step(reads),
        Law::of_lesson(counts).counting(|lessons| 2 * lessons),
    ];
    let outcome = walk(Vec::from_iter(syllabus::find("thruster")), &laws);
    let all = [outcome.violations(), outcome.shortfalls(&laws, 1)].concat();
    assert_eq!(
        Vec::from_iter(all.iter().filter_map(|line| line.rsplit("::").next())),
        [
            "looks: thruster/silence, Answered: Answered",
            "looks: thruster/silence, Asked: Asked",
            "panics: thruster/silence: broken",
            "reads: thruster/retry: broken",
            "counts: 1 cases, and 2 are needed",
        ]
    );
}

#[test]
fn number_of_tests_that_iterate_over_all_lessons_is_limited() {
    let moving = laws().iter().filter(|law| law.makes_moves()).count();
    assert!(
        moving <= MAX_MOVING_LAWS,
        "{moving} laws of {MAX_MOVING_LAWS} make moves: look at a stop instead"
    );
    let mut loops = Vec::new();
    for file in files(&["rs"]).iter().filter(|file| file.path.starts_with("tests/system/")) {
        let lines = course_loops(&file.text).into_iter();
        loops.extend(lines.map(|line| format!("{}:{line}", file.path)));
    }
    assert!(
        (1..=MAX_COURSE_LOOPS).contains(&loops.len()),
        "{} places of {MAX_COURSE_LOOPS} list the course: make a new one a law of the walk. {loops:#?}",
        loops.len()
    );
}

#[test]
fn source_scanner_counts_only_calls_that_iterate_over_all_lessons() {
    let source = "fn lessons() {}\n// syllabus::topics()\nfor topic in syllabus::topics() {}\n\
                  lessons().map(play);\nprogress.lessons();\nsuper::chosen_lessons();";
    assert_eq!(course_loops(source), [3, 4, 6]);
}

/// Returns the 1-based numbers of the lines in `source` that call a function which lists the course's
/// lessons.
fn course_loops(source: &str) -> Vec<usize> {
    const LISTS: [&str; 6] =
        ["topics()", "chosen_topics()", "core_path()", "path_lessons()", "lessons()", "chosen_lessons()"];
    if !LISTS.iter().any(|list| source.contains(list)) {
        return Vec::new();
    }
    let is_call = |before: &str| {
        !before.ends_with("fn ") && !before.ends_with(|it: char| it.is_alphanumeric() || "._".contains(it))
    };
    let calls =
        |line: &str| LISTS.iter().any(|list| line.match_indices(list).any(|(at, _)| is_call(&line[..at])));
    code_of(source).lines().zip(1..).filter(|(line, _)| calls(line)).map(|(_, number)| number).collect()
}
