//! The list of *laws* (checks that every lesson must pass), and the test that runs them on the whole course.
//! To add a law, write a function and register it in `laws`.
//!
//! `LIGHTCONE_LESSONS=thruster,ghost` checks only those lessons. `LIGHTCONE_LAWS=camera` runs only the laws
//! whose names contain `camera`.

use lightcone::scenes::lesson::syllabus;

use super::walk::Stop::{Answered, Asked, Beat, Chosen, Lab, Lanes};
use super::walk::{At, Law, Sight, Visit, Walked, walk};
use super::{
    aids, camera, captions, causes, chosen_puzzles, chosen_topics, commit_marks, endings, fairness, flow,
    form, frames, grammar, hands, ink, leftovers, links, morals, numbers, orientation, paper, pictures,
    points, puzzles, report, rules, spotlight,
};
use crate::source::{code_of, files};

/// Maximum number of lesson checks that modify the model, each of which has to enter the steps again. Lower
/// this limit when such a check is removed, and never raise it.
const MAX_MOVING_LAWS: usize = 9;

/// Maximum number of lines in `tests/system` that list the course's lessons, for any purpose. Lower this
/// limit when such a line is removed, and never raise it.
const MAX_COURSE_LOOPS: usize = 31;

/// Returns all the checks that a lesson must pass. Keep each check on one line.
#[rustfmt::skip]
fn laws() -> Vec<Law> {
    vec![
        Law::of_lesson(form::a_lesson_has_its_title_begins_with_a_run_and_asks),
        Law::of_lesson(form::a_lesson_opens_with_beats),
        Law::of_lesson(grammar::the_learner_acts_after_four_beats_at_most),
        Law::of_lesson(form::every_lesson_has_its_goals),
        Law::of_lesson(form::every_lesson_ends_on_its_card),
        Law::of_step(form::a_question_that_names_settings_is_not_answered_by_the_run_before),
        Law::of_step(grammar::a_fix_offers_three_or_four_lines).counting(|_| 9),
        Law::of_step(grammar::each_offered_line_has_a_caption).counting(|_| 18),
        Law::of_step(grammar::a_waiting_message_wears_the_badge_of_its_tap).also_without_run().counting(|_| 10),
        Law::of_step(hands::no_two_goals_of_a_lesson_are_solved_by_the_same_move),
        Law::of_step(hands::no_goal_of_the_path_is_won_by_every_last_button_or_every_switch),
        Law::of_step(hands::each_step_with_a_run_has_a_caption),
        Law::of_step(paper::no_worksheet_holds_an_answer_and_every_key_holds_them_all).also_without_run(),
        Law::of_lesson(paper::the_sheets_have_every_line_of_a_program),
        Law::of_step(puzzles::the_worksheet_has_the_rules_and_the_key_an_order_and_the_cure).also_without_run(),
        Law::of_lesson(endings::every_lesson_ends_on_the_run_and_caption_of_its_step),
        Law::of_lesson(leftovers::no_step_or_beat_shows_anything_of_the_screen_before).counting(|lessons| 6 * lessons),
        Law::of_step(points::no_point_stands_beside_a_failing_caption).counting(|lessons| 2 * lessons),
        Law::of_lesson(ink::the_flaws_of_a_lesson_are_those_listed),
        Law::of_lesson(captions::each_turn_of_a_lessons_program_is_told_in_ten_words),

        Law::at(&[Asked, Answered], aids::every_step_s_instrument_fits_the_stage).also_without_run().counting(|_| 1),
        Law::at(&[Answered], aids::the_twins_and_outcomes_of_every_step_fit_a_phone).also_without_run().counting(|_| 1),
        Law::at(&[Answered], camera::at_an_answer_the_run_reaches_the_cards),
        Law::at(&[Asked, Answered], camera::one_cut_has_one_mark_and_a_cause_is_said_once),
        Law::at(&[Asked, Answered], camera::a_lane_is_tinted_exactly_in_the_cone),
        Law::at(&[Asked, Answered], camera::a_card_shows_the_instant_at_which_the_lanes_end),
        Law::at(&[Asked, Answered], camera::lanes_keep_their_order_and_none_with_an_event_is_left_out),
        Law::at(&[Answered, Chosen], fairness::a_wrong_answer_faces_the_faults_of_the_right_one).counting(|_| 20),
        Law::at(&[Asked, Answered, Chosen, Beat], links::a_message_rests_on_its_link_or_names_its_sender).also_without_run().counting(|_| 300),
        Law::at(&[Asked, Answered], camera::a_strip_shows_all_lanes_without_scrolling),
        Law::at(&[Asked, Chosen], captions::a_steps_caption_is_on_screen_exactly_while_its_conditions_hold).also_without_run(),
        Law::at(&[Lanes], causes::the_prose_names_no_node_without_a_card),
        Law::at(&[Lanes], causes::no_row_on_show_changes_by_a_message_that_is_not_drawn),
        Law::at(&[Asked, Answered, Chosen, Beat], commit_marks::every_commit_mark_is_that_of_the_run).also_without_run().counting(|_| 100),
        Law::at(&[Asked], flow::a_strip_is_asked_for),
        Law::at(&[Asked], flow::a_tenth_of_a_sliders_travel_solves_its_goal_and_a_tenth_does_not),
        Law::at(&[Asked], form::rust_is_announced_before_it_is_shown),
        Law::at(&[Asked, Answered], frames::a_small_frame_shows_the_rows_that_a_screen_shows),
        Law::at(&[Asked, Answered, Beat], grammar::scissors_are_on_messages_exactly_where_the_task_asks_for_losses).counting(|lessons| lessons / 2),
        Law::at(&[Lanes, Lab], grammar::the_lab_keeps_the_cast_and_cause_of_an_answered_step).counting(|lessons| 2 * lessons),
        Law::at(&[Asked, Answered], hands::a_goal_changes_no_setting_without_a_handle_or_buttons),
        Law::at(&[Asked, Answered, Lanes, Chosen, Beat], ink::the_flaws_of_each_picture_are_collected).also_without_run().counting(|lessons| 20 * lessons),
        Law::at(&[Asked, Answered, Lanes, Chosen, Beat], ink::no_message_rests_on_a_node_that_it_passes).also_without_run(),
        Law::at(&[Asked, Answered, Chosen, Beat], ink::no_picture_is_buried_under_labels),
        Law::at(&[Answered], morals::a_goal_that_keeps_a_claim_is_reached_without_a_failure).counting(|_| 5),
        Law::at(&[Asked], morals::no_slider_wins_beside_a_red_mark_that_the_solution_lacks).counting(|lessons| lessons),
        Law::at(&[Asked, Answered, Lanes, Chosen, Beat], orientation::a_picture_keeps_its_orientation_through_a_lesson).also_without_run().counting(|lessons| 20 * lessons),
        Law::at(&[Answered, Chosen, Beat], numbers::a_number_in_a_sentence_is_computed_drawn_or_checked).counting(|lessons| 5 * lessons),
        Law::at(&[Asked], pictures::no_question_is_asked_over_an_empty_picture).also_without_run(),
        Law::at(&[Lanes], pictures::the_point_of_each_step_lies_in_its_picture),
        Law::at(&[Asked, Lanes], pictures::write_for_people),
        Law::at(&[Chosen], points::a_wrong_answer_has_no_point_and_is_not_offered_again).also_without_run().counting(|lessons| lessons),
        Law::at(&[Asked, Answered], puzzles::a_shortest_win_names_the_bug_and_earns_the_point).also_without_run(),
        Law::at(&[Asked, Answered, Chosen], rules::every_step_keeps_the_rules_of_the_picture),
        Law::at(&[Asked, Answered], spotlight::each_step_lights_its_triggers_and_labels_what_it_names),
        Law::at(&[Asked], spotlight::an_open_question_is_lit_alike_without_its_facts_and_rings),

        Law::moving(flow::a_step_that_is_visited_again_is_as_it_was_left).also_without_run().counting(|lessons| 2 * lessons),
        Law::moving(captions::a_steps_caption_follows_changes_and_steps_back).also_without_run(),
        Law::moving(flow::next_after_a_wrong_answer_records_and_shows_what_the_right_one_does).also_without_run().counting(|lessons| lessons),
        Law::moving(flow::a_reveal_begins_at_the_question_and_its_axis_holds_still),
        Law::moving(flow::a_goal_by_hand_preselects_no_node_and_a_tap_acts),
        Law::moving(flow::a_tap_or_a_choice_plays_before_its_verdict_and_a_drag_does_not),
        Law::moving(causes::a_goal_is_solved_by_its_controls_and_by_messages_that_are_drawn),
        Law::moving(flow::beats_play_on_a_still_axis),
        Law::moving(rules::no_lane_moves_when_a_node_appears).also_without_run(),
    ]
}

#[test]
fn every_lesson_keeps_every_law() {
    let (mut laws, topics) = (laws(), chosen_topics());
    if let Ok(part) = std::env::var("LIGHTCONE_LAWS") {
        laws.retain(|law| law.name.contains(&part));
        assert!(!laws.is_empty(), "LIGHTCONE_LAWS: no law has {part:?} in its name");
    }
    let (lessons, outcome) = (topics.len(), walk(topics, &laws));
    let mut failed = outcome.breaches();
    if lessons == syllabus::topics().count() {
        failed.extend(outcome.shortfalls(&laws, lessons));
    }
    report(&failed);
}

/// The module's final quiz consists only of questions, so the checks for an introduction, goals and a summary
/// card are skipped.
#[test]
fn final_quiz_passes_the_checks_for_lesson_steps() {
    let of_lessons =
        ["a_lesson_opens_with_beats", "every_lesson_ends_on_its_card", "every_lesson_has_its_goals"];
    let mut laws = laws();
    laws.retain(|law| !of_lessons.iter().any(|name| law.name.ends_with(name)));
    report(&walk(vec![&syllabus::ENDING], &laws).breaches());
}

/// Runs only the checks that apply to puzzles. The other lesson checks inspect a run, which a puzzle does not
/// have.
#[test]
fn every_puzzle_passes_the_puzzle_checks() {
    let laws = [
        Law::of_lesson(puzzles::the_syllabus_has_the_title_steps_and_minutes),
        Law::of_step(grammar::a_waiting_message_wears_the_badge_of_its_tap),
        Law::of_step(paper::no_worksheet_holds_an_answer_and_every_key_holds_them_all),
        Law::of_step(puzzles::the_worksheet_has_the_rules_and_the_key_an_order_and_the_cure),
        Law::at(&[Asked, Answered], puzzles::a_shortest_win_names_the_bug_and_earns_the_point),
    ];
    report(&walk(chosen_puzzles(), &laws.map(Law::also_without_run)).breaches());
}

#[test]
fn violations_name_their_check_and_step_even_if_another_check_panics() {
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
    let all = [outcome.breaches(), outcome.shortfalls(&laws, 1)].concat();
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
fn number_of_test_passes_over_the_course_stays_within_limits() {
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
fn course_loops_counts_only_calls_that_list_lessons() {
    let source = "fn lessons() {}\n// syllabus::topics()\nfor topic in syllabus::topics() {}\n\
                  lessons().map(play);\nprogress.lessons();\nsuper::staged_lessons();";
    assert_eq!(course_loops(source), [3, 4, 6]);
}

/// Returns the 1-based numbers of the lines in `source` that call a function which lists the course's
/// lessons.
fn course_loops(source: &str) -> Vec<usize> {
    const LISTS: [&str; 6] =
        ["topics()", "chosen_topics()", "core_path()", "path_lessons()", "lessons()", "staged_lessons()"];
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
