//! Tests how a learner's first answers survive reloads, restores and size limits, and which points the
//! learner sees.

use lightcone_app::hand_in::First;
use lightcone_app::hand_in::file_discovery::is_hidden;

use lightcone_app::{open_question, restore_attempt, save_attempt};

use super::*;

fn answer(model: &mut Model, choice: usize) {
    send(model, &[LessonMsg::Step(0), LessonMsg::Choose(choice), LessonMsg::Commit]);
}

/// Returns a model at the first question of the `thruster` lesson, with progress restored from the hand-in
/// `text`.
fn restored(text: &str) -> Model {
    let mut model = learner_at("thruster", "silence");
    model.merge_progress(HandIn::read(text).expect("a hand-in").progress, &[released("thruster")]);
    model
}

/// Grades the model's work on the `thruster` lesson. Returns the points, and the result of the first attempt
/// at its first question.
fn result(model: &Model) -> (usize, Option<First>) {
    let row = graded(work(&model.guide().progress).write(), &[released("thruster")]);
    (row.points(), row.first(&row.marks[0]))
}

#[test]
fn answering_a_question_again_keeps_the_record_of_the_first_attempt() {
    for (answers, wanted) in [([0, 2], (1, Some(First::Wrong))), ([2, 0], (1, Some(First::Right)))] {
        let mut model = learner_at("thruster", "silence");
        answer(&mut model, answers[0]);
        let packed = work(&model.guide().progress).pack(4_096).expect("it fits");
        let mut model = restored(&HandIn::unpack(&packed).expect("it unpacks").write());
        answer(&mut model, answers[1]);
        assert_eq!(result(&model), wanted);
    }
}

#[test]
fn reviewing_a_completed_question_changes_no_record_and_says_so() {
    let mut model = learner_at("thruster", "silence");
    let answer_slowly = |model: &mut Model, choice| {
        send(model, &[LessonMsg::Step(0), LessonMsg::Calm(false)]);
        let before = open_question::note(model);
        [LessonMsg::Choose(choice), LessonMsg::Commit]
            .into_iter()
            .for_each(|it| model.dispatch(Msg::Guide(it)));
        assert_eq!((model.guide().phase, open_question::note(model)), (Phase::Playing, before));
        watch(model);
        before
    };
    assert_eq!(answer_slowly(&mut model, 2), Some("Your first answer will be recorded"));
    let completed = model.guide().progress.clone();
    for choice in [0, 1, 2] {
        assert_eq!(answer_slowly(&mut model, choice), Some("Your first answer is already recorded"));
        assert_eq!((model.guide().is_refuted(), &model.guide().progress), (choice != 2, &completed));
    }
}

#[test]
fn tab_with_a_wrong_answer_neither_erases_nor_misses_the_correction_in_another_tab() {
    assert_eq!(Progress::keep_completed(">a! b! c+", "a+ b! >c!"), ">a+ b! c+");
    let progress = |step| HandIn::read(&file(&format!("lesson l\n- {step}"))).expect("a hand-in").progress;
    let stored = progress("a+ answer 3 first 2");
    for here in ["a", "a! answer 1 first 1"] {
        let mut own = progress(here);
        own.adopt(&stored);
        assert_eq!(own, stored, "{here}");
    }
}

#[test]
fn unsolved_attempt_at_a_goal_can_be_saved_and_restored() {
    let open = || {
        crate::players::learner::learner_at(
            "fallacies",
            lesson("fallacies").ids.place("wasted-bill").unwrap(),
        )
    };
    let mut model = open();
    assert_eq!(save_attempt(&model).as_deref(), Some(""));
    model.dispatch(Msg::Assume("secure".to_owned(), false));
    watch(&mut model);
    let mut reloaded = open();
    restore_attempt(&mut reloaded, &save_attempt(&model).expect("a goal"));
    watch(&mut reloaded);
    let state =
        |it: &Model| (it.spec().all_settings(), it.position(), it.guide().phase, it.guide().told.clone());
    assert_eq!(state(&reloaded), state(&model));
    assert_ne!(state(&reloaded), state(&open()));
    restore_attempt(&mut reloaded, "run damaged");
    assert_eq!(state(&reloaded), state(&model));
}

#[test]
fn accepting_the_correction_of_a_wrong_answer_counts_as_a_correct_second_attempt() {
    let handed_in = |messages: &[LessonMsg]| {
        let mut model = learner_at("thruster", "silence");
        send(&mut model, &[LessonMsg::Correct]);
        assert!(model.guide().progress.way("thruster").done.is_empty(), "there is nothing to correct yet");
        answer(&mut model, 0);
        assert_eq!(result(&model), (0, Some(First::Wrong)));
        send(&mut model, messages);
        let work = work(&model.guide().progress);
        (result(&model), work.write(), work.pack(4_096))
    };
    let by_answer = handed_in(&[LessonMsg::Choose(2), LessonMsg::Commit]);
    assert_eq!(by_answer.0, (1, Some(First::Wrong)));
    assert_eq!(handed_in(&[LessonMsg::Correct]), by_answer);
    assert_eq!(handed_in(&[LessonMsg::Correct, LessonMsg::Correct]), by_answer);
    assert_eq!(handed_in(&[LessonMsg::Advance]).0, (0, Some(First::Wrong)), "Page Down gives no answer");
}

#[test]
fn only_the_correct_event_stays_highlighted_after_a_wrong_answer() {
    let mut model = learner();
    let mut picked = lesson("crossed-letters");
    picked.steps[0].text.choices.swap(1, 2);
    model.begin_lesson(picked, Some(0));
    let rings = model.picks();
    let evidence =
        |model: &Model| model.guide().progress.evidence("crossed-letters", "which-first").to_owned();
    for ring in &rings {
        send(&mut model, &[LessonMsg::Pick(ring.expect("an event to pick"))]);
        assert_eq!((model.picks(), evidence(&model)), (vec![None, rings[1]], "answer 1".to_owned()));
    }
    send(&mut model, &[LessonMsg::Correct]);
    assert_eq!(evidence(&model), "answer 2");
    assert_eq!(model.guide().progress.first_answer("crossed-letters", "which-first"), "1");
}

#[test]
fn first_attempt_is_recorded_before_the_animation_finishes() {
    let mut model = learner_at("thruster", "silence");
    for msg in [LessonMsg::Calm(false), LessonMsg::Choose(1), LessonMsg::Commit] {
        model.dispatch(Msg::Guide(msg));
    }
    assert_eq!(model.guide().phase, Phase::Playing);
    let mut model = restored(&work(&model.guide().progress).write());
    answer(&mut model, 2);
    assert_eq!(
        (result(&model), model.guide().progress.first_answer("thruster", "silence")),
        ((1, Some(First::Wrong)), "2")
    );
}

#[test]
fn answer_is_not_a_first_attempt_if_the_step_was_already_tried_or_revealed() {
    for (step, first) in [
        ("silence! answer 1", First::Unknown),
        ("silence+ answer 3", First::Unknown),
        ("silence!", First::Unknown),
        ("silence+ shown", First::Shown),
        ("silence", First::Right),
    ] {
        let mut model = restored(&file(&format!("lesson thruster\n- {step}")));
        answer(&mut model, 2);
        assert_eq!(result(&model), (1, Some(first)), "{step}");
    }
}

#[test]
fn restoring_another_attempt_changes_no_first_answer_that_was_given_or_forfeited_here() {
    let progress = |step| HandIn::read(&file(&format!("lesson l\n- {step}"))).expect("a hand-in").progress;
    for (here, there, first) in [
        ("a+ answer 3 first 1", "a+ answer 3 first 3", "1"),
        ("a+ answer 3 first 3", "a! answer 1 first 1", "3"),
        ("a+ answer 3 first 3", "a+ answer 3", "3"),
        ("a+ answer 3 first 3", "a+ shown", "3"),
        ("a! answer 1", "a+ answer 3 first 3", ""),
        ("a+ shown", "a+ answer 3 first 3", "shown"),
        ("a first shown", "a+ answer 3 first 3", "shown"),
        ("a", "a+ answer 3 first 1", "1"),
        ("a", "a first shown", "shown"),
    ] {
        let mut merged = progress(here);
        merged.merge(&progress(there));
        assert_eq!(merged.first_answer("l", "a"), first, "{there} restored over {here}");
    }
}

#[test]
fn first_attempts_omitted_to_save_space_are_recovered_from_the_full_local_copy() {
    let steps: String =
        (0..60).map(|nth| format!("\n- s{nth}+ answer 1 first {}", 1 + nth * nth * 7 % 11)).collect();
    let whole = HandIn::read(&file(&format!("lesson l{steps}"))).expect("a hand-in");
    let length = whole.clone().pack(4_096).expect("it fits").len();
    let mut short = HandIn::unpack(&whole.clone().pack(length - 1).expect("it fits")).expect("it unpacks");
    assert_eq!(
        (short.progress.store("l"), short.progress.first_answer("l", "s1")),
        (whole.progress.store("l"), "")
    );
    short.complete_from(&whole);
    assert_eq!(short, whole);
}

#[test]
fn submission_in_an_older_format_version_is_rewritten_in_version_4() {
    for (version, lines) in [
        (1, "lesson l\n- >a+ answer 1\n- b+ run x.y=first z=held"),
        (2, "number 00 42"),
        (2, "lesson l\n- >a first 2\n- b+ answer 1 first shown"),
    ] {
        let text = |version: u8| format!("lightcone-hand-in {version}\nname Ada\n{lines}\nend\n");
        assert_eq!(HandIn::read(&text(version)).expect("a hand-in").write(), text(4));
    }
}

#[test]
fn ui_and_grader_agree_on_the_score_and_on_why_points_are_missing() {
    let lesson = released("herd");
    let tasks = Tasks::new(&lesson);
    let mut model = learner_at("herd", "jitter");
    solve_present(&mut model);
    let solved = format!("jitter+ {}", model.guide().progress.evidence("herd", "jitter"));
    let goals = [
        &solved,
        "jitter",
        "jitter+",
        "jitter+ shown",
        "jitter+ other",
        "jitter+ solved",
        "jitter+ answer 1",
    ];
    // Some of these marks contradict their answers.
    let answers = [
        "restart+ answer 1",
        "restart+ answer 2",
        "restart! answer 3",
        "restart!",
        "restart+",
        "gone+ answer 1",
    ];
    for step in goals.into_iter().chain(answers) {
        let text = file(&format!("lesson herd\n- {step}"));
        let missing = tasks.missing(&mut HandIn::read(&text).expect("a hand-in").progress, false);
        let row = graded(text, std::slice::from_ref(&lesson));
        let failed = row.marks.iter().filter(|it| !matches!(it.outcome, Outcome::Passed | Outcome::Retired));
        assert_eq!(tasks.max_points() - missing.len(), row.points(), "{step}");
        assert!(
            failed
                .map(|it| (&it.id, it.outcome))
                .eq(missing.iter().filter_map(|it| Some((&it.id, it.outcome?)))),
            "{step}"
        );
    }
}

#[test]
fn os_and_git_metadata_paths_are_treated_as_hidden() {
    for path in ["__MACOSX/a/b.txt", "a/._b.hand-in.txt", ".git/a.txt", "a/.DS_Store"] {
        assert!(is_hidden(path), "{path}");
    }
    for path in ["./a.txt", "../a.txt", ". Ada_17_assignsubmission_file/a.txt", "a.b/c.txt"] {
        assert!(!is_hidden(path), "{path}");
    }
}
