//! Tests of lessons with a `program` block: applying diffs, linting, goals that require fixing the program in
//! the editor, and editing in the sandbox.

mod answers;
mod hand_ins;
mod judging;
mod node_counts;
mod offers;

use lightcone_app::hand_in::{Gradebook, HandIn, Outcome};
use lightcone_app::subject::Subject;
use lightcone_app::{LessonMsg, Model, Msg, NetworkMsg, Phase, Selection, lesson_file, screen};
use lightcone_course::lesson::Outline;
use lightcone_course::scenes::{self, sandbox};

use crate::seeds::first_unless_extended;

const LESSON: &str = include_str!("../../examples/counter.md");
const WRONG: &str = "self.count += 1;";
const RIGHT: &str = "self.count = self.count.max(number);";
/// An incorrect fix for a program that counts a retried message twice. It ignores the first retry but counts
/// a later one, so only the random fault search catches it.
const SEARCH_REFUTES: &str = "if self.count == 0 || net.now > 600 { self.count += 1; }";

/// Opens a lesson at its second step, where the learner must fix a program. Returns the model and the source
/// of that program.
fn goal(lesson: &str) -> (Model, String) {
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    model.begin_lesson(lesson_file::read("counter.md", lesson).expect("a lesson"), Some(1));
    let text = model.text_to_mend().expect("a goal").to_owned();
    (model, text)
}

fn count(model: &Model, label: &str) -> usize {
    model.trace().events().filter(|it| model.trace().label_word(*it) == label).count()
}

#[test]
fn lesson_uses_the_corrected_program_after_the_bug_fixing_step() {
    let lesson = lesson_file::read("counter.md", LESSON).expect("a lesson");
    let text = |step: usize| lesson.steps[step].run.as_ref().and_then(|it| it.spec.program());
    let given = text(0).expect("a program");
    assert_eq!(text(1), Some(given));
    assert_eq!(text(2), Some(given.replace(WRONG, RIGHT).as_str()));
    assert_eq!(Outline::of(LESSON).programs, [given.replace(WRONG, RIGHT)]);
    assert_eq!(lesson.steps[0].run.as_ref().expect("a run").picture.lines, [(15, 17)]);
}

#[test]
#[ignore = "slow"]
fn any_program_that_satisfies_the_assertions_solves_the_goal() {
    let (mut model, given) = goal(LESSON);
    assert_eq!(model.guide().phase, Phase::Asked);
    for mend in [RIGHT, "if number > self.count { self.count += 1; }", "self.count = number; // once\n"] {
        model.run_program(&given.replace(WRONG, mend), false);
        assert_eq!(model.guide().phase, Phase::Answered, "{mend}");
        model.run_program(&given, false);
        assert_eq!(model.guide().phase, Phase::Asked);
    }
}

#[test]
fn cheating_edits_do_not_solve_the_exercise() {
    let (mut model, given) = goal(LESSON);
    let check = &given[given.find("fn always").expect("a check")..];
    let mended = given.replace(WRONG, RIGHT);
    let cases = [
        (given.replace(WRONG, ""), "still does not count"),
        (mended.replace(check, ""), "code that the lesson uses to check your fix"),
        (mended.replace(check, &format!("/* {check} */")), "code that the lesson uses to check your fix"),
        (mended.replace("<= 1", "<= 2"), "code that the lesson uses to check your fix"),
        (given.replace("ends: 1 s", "ends: 300 ms"), "code that the lesson uses to check your fix"),
        (given.replace("Client, Server", "3"), "code that the lesson uses to check your fix"),
    ];
    for (text, why) in cases {
        model.run_program(&text, false);
        assert_eq!(model.guide().phase, Phase::Asked, "{text}");
        assert!(screen::miss(&model).contains(why), "{}: {text}", screen::miss(&model));
    }
}

#[test]
fn run_that_fails_an_assertion_is_shown_with_feedback() {
    let (fact, other) = ("shows: memory Server.count = 1\n", "shows: memory Server.count = 1 if seed = 1\n");
    let replies = [
        ("", "<code>memory Server.count = 1 if seed = 1</code>"),
        ("otherwise: <No> loss.\n", "&lt;No&gt; loss."),
    ];
    for (otherwise, reply) in replies {
        let (mut model, given) = goal(&LESSON.replace(fact, &[fact, other, otherwise].concat()));
        // This fix counts only the retry, so it fails in a run where no message is lost.
        let text = given.replace(WRONG, "if net.now > 300 { self.count = 1; }");
        model.run_program(&text, false);
        assert_eq!((model.guide().phase, model.program()), (Phase::Asked, Some(text.as_str())));
        assert!(screen::miss(&model).contains(reply), "{}", screen::miss(&model));
        assert_eq!(count(&model, "Add"), 2, "nothing is lost in the run on the stage");

        model.run_program(&given.replace(WRONG, ""), false);
        assert!(screen::miss(&model).contains("still does not count"), "the step's run is wrong too");
        assert_eq!(count(&model, "Add"), 4, "the step's run is back");
        model.run_program(&given.replace(WRONG, RIGHT), false);
        assert_eq!(model.guide().phase, Phase::Answered);
    }
}

#[test]
#[ignore = "slow"]
fn fix_that_fails_under_random_faults_is_rejected_with_a_counterexample() {
    for is_guided in [true, false] {
        let (mut model, given) = goal(LESSON);
        model.dispatch(Msg::Guide(LessonMsg::Show(is_guided)));
        model.run_program(&given.replace(WRONG, SEARCH_REFUTES), false);
        assert_eq!(model.guide().phase, Phase::Asked);
        assert!(screen::miss(&model).contains("a search"), "{}", screen::miss(&model));
        assert_eq!(sandbox::failure(model.engine()).expect("it fails on the stage").1.line, 30);
        assert!(screen::sentences(&model).last().is_some_and(|it| it.1.contains("counted twice")));
        assert_eq!(model.guide().progress.evidence("counter", "mend"), "");

        model.run_program(&given.replace(WRONG, "self.count = number;"), false);
        assert_eq!((model.guide().phase, model.shows_search_result()), (Phase::Answered, false));
        assert!(model.guide().progress.has_point("counter", "mend"));
    }
}

#[test]
#[ignore = "slow"]
fn editing_the_counterexample_run_does_not_solve_the_exercise() {
    let (mut model, given) = goal(LESSON);
    model.run_program(&given.replace(WRONG, SEARCH_REFUTES), false);
    let request = model.trace().message_ids().next().expect("a request");
    model.dispatch(Msg::Network(NetworkMsg::Toggle(model.trace().message_ref(request, 0))));
    assert!(screen::miss(&model).contains("a different run is now shown"), "{}", screen::miss(&model));
    model.dispatch(Msg::Guide(LessonMsg::Advance));
    assert_eq!((model.guide().phase, model.shows_search_result()), (Phase::Answered, false));
    assert_eq!(model.guide().progress.evidence("counter", "mend"), "shown");
}

#[test]
#[ignore = "slow"]
fn each_wrong_fix_gets_feedback_instead_of_the_success_caption() {
    for answers in &answers::ALL {
        let success = screen::caption(&crate::instruments::solved(answers.lesson, answers.step)).text;
        let mut model = crate::instruments::asked(answers.lesson, answers.step);
        let given = model.text_to_mend().expect("a goal").to_owned();
        for new in first_unless_extended(2, answers.wrong) {
            model.run_program(&given.replace(answers.old, new), false);
            assert_eq!(model.guide().phase, Phase::Asked, "{new}");
            assert_ne!(screen::caption(&model).text, success, "{new}");
            let reply = screen::miss(&model);
            assert_eq!(
                reply.starts_with("Your program works in the lesson's original run"),
                model.shows_search_result(),
                "{new}: {reply}"
            );
            let is_marked = model.broken().iter().any(lightcone_diagram::Broken::is_failure);
            assert!(is_marked || !model.shows_search_result(), "{new}: its refuting run marks no failure");
            assert!(!reply.is_empty() && !reply.contains("The lesson expects"), "{new}: {reply}");
        }
    }
}

#[test]
fn restoring_the_lost_message_does_not_solve_the_goal() {
    let (mut model, _) = goal(LESSON);
    let answer = model.trace().message_ids().nth(1).expect("an answer");
    model.dispatch(Msg::Network(NetworkMsg::Toggle(model.trace().message_ref(answer, 0))));
    assert_eq!((count(&model, "Add"), model.guide().phase), (2, Phase::Asked));
    assert!(screen::miss(&model).contains("a different run is now shown"));
}

#[test]
fn same_message_is_dropped_after_the_program_is_edited_to_send_more_messages() {
    let (mut model, given) = goal(LESSON);
    let text = given.replace("Counted }", "Counted, Hello }");
    let text = text.replace("if net.me == 0 {", "if net.me == 1 { net.send(0, Message::Hello); } else {");
    let text = text.replace(
        "return net.cancel(\"ask\");",
        "if let Message::Counted = message { net.cancel(\"ask\"); }\nreturn;",
    );
    model.run_program(&text, false);
    // The greeting arrives, and the request is sent and received twice.
    assert_eq!((count(&model, "Hello"), count(&model, "Add")), (2, 4));
}

#[test]
fn assertion_for_a_different_seed_is_checked_against_the_learners_program() {
    let lesson = LESSON.replace("hint:", "shows: memory Server.count = 1 if seed = 2\nhint:");
    let (mut model, given) = goal(&lesson);
    // This fix counts only the retry, which does not occur in the other run.
    model.run_program(&given.replace(WRONG, "if net.now > 300 { self.count = number; }"), false);
    assert_eq!(model.guide().phase, Phase::Asked);
    model.run_program(&given.replace(WRONG, RIGHT), false);
    assert_eq!(model.guide().phase, Phase::Answered);
}

#[test]
#[ignore = "slow"]
fn submission_that_contains_a_correct_fix_passes_grading() {
    let (mut model, given) = goal(LESSON);
    let own = given.replace(WRONG, "self.count = number;");
    model.run_program(&own, false);
    let mut work = HandIn::default();
    work.progress = model.guide().progress.clone();
    let (mut book, lesson) =
        (Gradebook::default(), lesson_file::read("counter.md", LESSON).expect("a lesson"));
    book.add("ada.txt".to_owned(), Ok(work.write()));
    book.grade_lesson(&lesson);
    let marks: Vec<_> = book.rows()[0].marks.iter().map(|it| (it.id.as_str(), it.outcome)).collect();
    assert_eq!(marks, [("mend", Outcome::Passed)]);
}

#[test]
#[ignore = "slow"]
fn linter_reports_program_errors_with_line_numbers() {
    assert_eq!(lesson_file::lint("counter.md", LESSON).problems, []);
    let line = |words: &str| LESSON.lines().position(|line| line.contains(words)).expect(words) + 1;
    let cases = [
        ("net.send(1, ", "net.sned(1, ", "net.send(1, ", "sned"),
        ("-         self.count += 1;", "- self.total += 1;", "-         self.count", "does not contain"),
        ("-         self.count += 1;", "- }", "-         self.count", "quote more"),
        ("max(number)", "max(nmber)", "```mend", "line 24 of the changed program"),
        ("max(number)", "max(number + 1)", "```mend", "does not solve the goal"),
        ("shows: memory Server.count = 1\n", "", "```mend", "handlers that do nothing"),
        (
            "+         self.count =",
            "+ self.count = 1;\n\n- // ends: 1 s\n+ // self.count =",
            "```mend",
            "put the fix between them",
        ),
        ("hint:", "otherwise: No.\nhint:", "hint:", "directly below a `shows` fact with `if`"),
        ("line: fn timer ...", "line: fn tick ...", "line: fn timer", "does not contain"),
    ];
    for (old, new, at, why) in cases {
        let report = lesson_file::lint("counter.md", &LESSON.replace(old, new)).to_string();
        let place = format!("line {}: error", line(at));
        assert!(report.lines().any(|it| it.contains(&place) && it.contains(why)), "{new}: {report}");
    }
}

#[test]
fn dropped_message_stays_dropped_when_the_send_call_is_removed_and_restored() {
    let (mut model, given) = goal(LESSON);
    model.open_sandbox();
    assert!(Subject::of(&model).own_program().is_some() && model.text_to_mend().is_none());
    model.run_program(&given.replace("net.send(from, Message::Counted);", ""), false);
    assert!(model.spec().tape.actions().is_empty());
    model.run_program(&format!("{given}\n"), false);
    let (event, failure) = sandbox::failure(model.engine()).expect("the answer is lost again");
    assert_eq!(failure.line, 30);
    model.dispatch(Msg::Select(Selection::Event(event)));
    assert_eq!(screen::handler(&model), Some(((30, 30), 30)));
    model.run_program(&given, true);
    assert!(screen::has_held(&model));
}
