//! Tests lessons written by teachers: arbitrary file names, figures, the course's lesson list, and the
//! linter.

use lightcone_app::route::Route;
use lightcone_app::screen::{self, Next};
use lightcone_app::{LessonMsg, Model, Msg, Phase, figure, lesson_file};
use lightcone_course::lesson::syllabus::{self, Course, List};
use lightcone_course::lesson::{Outline, id_of};
use lightcone_course::scenes;

const RETRIES: &str = include_str!("../../examples/retries.md");
const RUMOUR: &str = include_str!("../../examples/rumour.md");

/// Returns a model with reduced motion that has switched from the opening lesson to the lesson in `text`.
/// `name` is the lesson's file name.
fn opened(name: &str, text: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    model.open_lesson(id_of(name));
    assert_eq!((model.lesson_id(), model.has_lesson()), (id_of(name), false));
    model.begin_lesson(lesson_file::read(name, text).unwrap_or_else(|bad| panic!("{bad}")), None);
    model
}

fn answer(model: &mut Model, nth: usize) {
    model.dispatch(Msg::Guide(LessonMsg::Choose(nth)));
    model.dispatch(Msg::Guide(LessonMsg::Commit));
}

/// Replaces the first `from` in `lesson` with `to`, and asserts that the linter reports a problem starting
/// with `wanted`.
#[track_caller]
fn assert_lint_reports(lesson: &str, from: &str, to: &str, wanted: &str) {
    assert!(lesson.contains(from), "{from}");
    let report = lesson_file::lint("own.md", &lesson.replacen(from, to, 1));
    assert!(report.problems.iter().any(|it| it.to_string().starts_with(wanted)), "{wanted}\n{report}");
}

#[test]
fn lesson_from_the_tutorial_passes_the_linter_after_each_addition() {
    let manual = std::fs::read_to_string("docs/guide/lessons.md").expect("the manual");
    let pieces = manual.split("````markdown\n").skip(1).filter_map(|rest| rest.split("````").next());
    let pieces: Vec<&str> = pieces.collect();
    for count in 1..=3 {
        let report = lesson_file::lint("retries.md", &pieces[..count].join("\n"));
        assert_eq!(report.to_string(), "retries.md: no problems\n");
    }
    assert_eq!((pieces[..3].join("\n").as_str(), pieces[3]), (RETRIES, RUMOUR));
}

#[test]
fn custom_lesson_is_playable_and_stores_its_own_progress() {
    let mut model = opened("Week 3.md.txt", RETRIES);
    assert_eq!((model.lesson_id(), model.scene().id), ("week-3", "thruster"));
    answer(&mut model, 1);
    assert_eq!(screen::step(&model).expect("a step").text, "<p>Vega burned 2 times for one command.</p>");
    model.dispatch(Msg::Guide(LessonMsg::Step(1)));
    assert_eq!(model.guide().phase, Phase::Asked);
    model.dispatch(Msg::Dial("thruster.remedy".to_owned(), 1));
    crate::lessons::wait(&mut model);
    assert_eq!(model.guide().phase, Phase::Answered);
    model.dispatch(Msg::Guide(LessonMsg::Step(2)));
    let progress = &model.guide().progress;
    assert_eq!(progress.store("week-3").as_deref(), Some("how-often+ mend+ >summary+"));
    assert_eq!((progress.store("thruster"), screen::next(&model)), (None, Next::All));
    model.open_lesson("thruster");
    assert_eq!((model.lesson_id(), model.has_lesson()), ("thruster", false));
}

#[test]
fn lesson_can_select_a_scene_in_the_header_or_the_file_name_or_a_step() {
    let scene = |name, text: &str| lesson_file::read(name, text).map(|it| it.scene.id).map_err(|bad| bad.0);
    let bare = RETRIES.replace("scene: thruster\n", "");
    assert_eq!(scene("timeouts.md", RETRIES), Ok("thruster"));
    assert_eq!(scene("Thruster.md", &bare), Ok("thruster"));
    assert_eq!(scene("own.md", &bare.replacen("```run\n", "```run\nscene: thruster\n", 1)), Ok("thruster"));
    assert!(
        scene("own.md", &bare)
            .is_err_and(|why| why.starts_with("own.md, line 13: the lesson names no simulation"))
    );
    for scene in scenes::ALL {
        let text = format!("# T\n\nscene: {}\n\n## Look {{#look}}\n\n```run\nuntil: 1 ms\n```\n", scene.id);
        assert_eq!(opened("own.md", &text).scene().id, scene.id);
    }
}

#[test]
fn file_names_map_to_valid_unreserved_lesson_ids() {
    let names =
        ["a/My Lesson (2).MD", "C:\\x\\Übung_1.markdown", "course.md", "???.md", "\"<b>.md.txt", "v2:x"];
    let ids = ["my-lesson-2", "übung-1", "course-lesson", "lesson", "b", "v2-x"];
    assert_eq!((names.map(id_of), ids.map(id_of)), (ids, ids));
}

#[test]
fn figure_shows_timestamps_only_after_the_question_is_answered() {
    let mut model = opened("rumour.md", RUMOUR);
    let picture = |model: &Model| figure::of_lesson(model, (860.0, 590.0), false);
    let asked = picture(&model);
    assert_eq!(model.guide().phase, Phase::Asked);
    assert!(asked.contains("doubts") && asked.contains("carol"), "{asked}");
    answer(&mut model, 0);
    let step = screen::step(&model).expect("a step");
    assert!(step.outcome.is_some_and(|outcome| !outcome.is_right && outcome.reply.contains("No chain")));
    assert!(picture(&model).matches("<text").count() > asked.matches("<text").count());
    assert_eq!(model.guide().progress.store("rumour").as_deref(), Some(">cause!"));
    answer(&mut model, 1);
    assert!(screen::step(&model).expect("a step").text.contains("Alice's 2 messages"));
}

#[test]
fn lesson_can_alternate_between_static_figures_and_simulations() {
    let (_, steps) = RUMOUR.split_once('\n').expect("a title");
    let again = "\n## Again? {#again}\n\n- **Yes**\n- No\n\nSo it is.\n";
    let run = "\n## Run {#run}\n\n```run\nuntil: the end\n```\n";
    let lesson = lesson_file::read("both.md", &[RETRIES, steps, again, run].concat()).expect("a lesson");
    let has_figure: Vec<bool> = lesson.steps.iter().map(|step| step.task.figure().is_some()).collect();
    assert_eq!(has_figure, [false, false, false, true, true, false]);
}

#[test]
fn linter_reports_an_answer_key_that_contradicts_the_simulation() {
    let moved = RETRIES.replace("- Once", "- **Once**");
    let false_fact = "line 17: error: the marked answer is not what the run shows: `count \"burned 1\" at Vega = 1` is false; the measured value is 2";
    assert_lint_reports(&moved, "**Twice**", "Twice", false_fact);
    assert_lint_reports(
        &moved,
        "**Twice**",
        "Twice",
        "line 9: error: the run shows answer 2, but answer 1 is marked",
    );
    // If the choices are numbers, a `shows` line without an answer number also identifies the correct one.
    let plain = moved.replace("shows 1: count \"burned 1\" at Vega = 1\nshows 2:", "shows:");
    assert_lint_reports(&plain, "**Twice**", "Twice", "line 9: error: the run shows answer 2");
    assert_lint_reports(
        &RUMOUR.replace("- Yes", "- **Yes**"),
        "**No**",
        "No",
        "line 13: error: the run shows answer 2",
    );
}

#[test]
fn linter_reports_lesson_errors_with_line_numbers() {
    let solution = "solved by: thruster.remedy = keys-in-one-step";
    for (from, to, wanted) in [
        ("scene: thruster", "scene: moon", "line 3: error: there is no simulation \"moon\""),
        (
            "decide \"done 1\"",
            "decide \"finished\"",
            "line 16: error: the run has no such event; it has: send \"burn\"",
        ),
        (
            "decide \"done 1\"",
            "decide \"dune 1\"",
            "line 16: error: the run has no such event; perhaps write ",
        ),
        ("until: decide", "until: 5th decide", "line 16: error: the run has only 1 of"),
        ("shows 1:", "shows 3:", "line 17: error: the step has no answer 3"),
        ("{count \"burned 1\" at Vega}", "{time \"fell\" at Vega}", "line 21: error: a measure in braces"),
        (
            solution,
            "solved by: thruster.remedy = none",
            "line 32: error: this does not solve the goal: `count",
        ),
        (
            "controls: thruster.remedy",
            "controls: reliable",
            "line 32: error: the learner cannot set thruster.remedy",
        ),
        (
            "shows: count \"burned 1\" at Vega = 1",
            "shows: 1 = 1",
            "line 30: error: the goal is reached before",
        ),
        (
            solution,
            "solved by: drop 2nd send \"burn 1\" at G\nwithout: burn",
            "line 32: error: the picture hides",
        ),
        ("hint:", "button:", "line 32: warning: a goal should have"),
        (" {#mend}", "", "line 23: warning: the step has no id"),
        ("Choose a fix.", &"word ".repeat(60), "line 23: warning: the step shows 65 words"),
        (
            "  Vega cannot tell the retry from a new command.",
            "",
            "line 9: warning: this wrong answer has no reply",
        ),
        ("shows 2:", "button:", "line 12: warning: nothing checks the marked answer"),
    ] {
        assert_lint_reports(RETRIES, from, to, wanted);
    }
    assert_lint_reports(
        RUMOUR,
        "alice -> carol",
        "alice -> carl",
        "line 9: error: there is no lane \"carl\"",
    );
    assert_lint_reports(
        RUMOUR,
        "select: \"sells\"",
        "select: \"buys\"",
        "line 21: error: the figure has no event",
    );
    assert_lint_reports(
        RUMOUR,
        "clock: vector",
        "shows: calm holds",
        "line 22: error: a figure has no properties",
    );
}

/// Returns a lesson with one question, whose marked answer is correct only if node C has no event with
/// `label`.
fn lesson_counting_label(label: &str) -> String {
    format!(
        "# Moving\n\nscene: addresses\n\n## Do calls fail? {{#fail}}\n\n- **No**\n- Yes\n\n  Why?\n\n```run\nuntil: 10 s\n\
         shows 1: count \"{label}\" at C = 0\nshows 2: count \"{label}\" at C > 0\n```\n"
    )
}

#[test]
#[ignore = "slow"]
fn linter_reports_an_unknown_label_without_blaming_the_answer_key() {
    let unknown = "error: no event of this lesson is labelled \"failed\"; perhaps write \"call failed\"";
    assert_lint_reports(&lesson_counting_label("failed"), "", "", &format!("line 14: {unknown}"));
    let rightly_marked = lesson_counting_label("failed").replace("**No**", "No").replace("Yes", "**Yes**");
    let report = lesson_file::lint("own.md", &rightly_marked).to_string();
    assert!(report.contains(unknown) && !report.contains("the run shows answer"), "{report}");
    assert_lint_reports(
        &lesson_counting_label("failed call"),
        "",
        "",
        "line 7: error: the run shows answer 2",
    );
    // A label that belongs to another scene causes only a warning.
    assert_lint_reports(
        &lesson_counting_label("burned 1"),
        "",
        "",
        "line 14: warning: no event of this lesson is labelled",
    );
    for (from, to, line) in [
        ("{count \"burned 1\" at Vega}", "{count \"burnt 1\" at Vega}", 21),
        ("hint:", "tally: burns = count \"burnt\"\nbutton:", 33),
        ("hint:", "ring: here = \"burnt\"\nbutton:", 33),
        ("hint:", "cut: burnt\nbutton:", 33),
        ("hint:", "shows: count \"burnt\" = 0 if reliable = held\nbutton:", 33),
    ] {
        assert_lint_reports(
            RETRIES,
            from,
            to,
            &format!("line {line}: error: no event of this lesson is labelled \"burnt"),
        );
    }
    assert_lint_reports(
        RUMOUR,
        "clock: vector",
        "shows: count \"buys shares\" = 0",
        "line 22: error: no event of this",
    );
}

#[test]
fn linter_accepts_a_label_that_occurs_only_with_a_fault_enabled() {
    let report = lesson_file::lint("own.md", &lesson_counting_label("crash"));
    assert_eq!(report.to_string(), "own.md: no problems\n");
}

#[test]
#[ignore = "slow"]
fn linter_warns_about_program_checks_and_directives_with_no_effect() {
    let counter = include_str!("../../examples/counter.md");
    for (from, to, wanted) in [
        ("shows: always holds", "shows: count \"Refused\" = 0", "line 69: warning: no event of this lesson"),
        ("shows: always holds", "shows: at-end holds", "line 69: warning: this checks nothing"),
        (
            "// ends: 1 s",
            "// ends = 1 s",
            "line 7: warning: line 3 of the program: this comment looks like a `ends` setting, but it is ignored",
        ),
    ] {
        assert_lint_reports(counter, from, to, wanted);
    }
}

#[test]
fn linter_rejects_front_matter_with_a_specific_error() {
    let wanted = "line 1: error: a lesson cannot have front matter (here up to line 3); delete it";
    assert_lint_reports(RETRIES, "# Why", "---\ntitle: Retries\n---\n# Why", wanted);
}

#[test]
fn error_in_one_step_does_not_hide_errors_in_another() {
    let text = RETRIES.replace("until: decide", "till: decide").replace("= keys-in-one-step", "= none");
    let report = lesson_file::lint("own.md", &text);
    assert_eq!(report.problems.iter().map(|it| it.line).collect::<Vec<_>>(), [16, 32], "{report}");
}

#[test]
fn lesson_files_saved_by_windows_editors_are_accepted() {
    let text = RETRIES.replace("Choose a fix.", "Wähle – „jetzt“, für 5 €.");
    let crlf = text.replace('\n', "\r\n");
    let marked = format!("\u{feff}{crlf}");
    let files: [Vec<u8>; 5] = [
        crlf.clone().into(),
        marked.clone().into(),
        text.replace('\n', "\r").into(),
        marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
    ];
    for file in files {
        assert_eq!(lightcone_import::decode(&file).checked().as_ref(), Ok(&text));
    }
    let curled = RETRIES.replace("\"burned 1\"", "“burned 1”").replace(" at Kourou", "\u{a0}at Kourou");
    let curled = curled.replace("## ", "##\u{a0}").replace("- ", "-\u{a0}");
    assert_eq!((lesson_file::lint("own.md", &curled).problems, Outline::of(&curled).steps), (vec![], 3));
}

#[test]
fn placeholders_cannot_start_inside_an_html_tag() {
    let text = RETRIES
        .replace("The retry arrived, and changed nothing.", "```{count\t\nx\"} onclick=alert(1) y=\"\n```");
    let lesson = lesson_file::read("own.md", &text);
    assert!(lesson.is_ok_and(|it| format!("{:?}", it.steps[1].text.answer).contains("<pre><code>x")));
}

#[test]
#[ignore = "slow"]
fn linter_does_not_panic_on_truncated_lessons_or_missing_lines() {
    for lesson in [RETRIES, RUMOUR] {
        let lines: Vec<&str> = lesson.lines().collect();
        let without = |gone: usize| [&lines[..gone], &lines[gone + 1..]].concat().join("\n");
        let texts = (0..lines.len()).flat_map(|gone| [without(gone), lines[..gone].join("\n")]);
        let refused = texts.filter(|text| lesson_file::lint("own.md", text).has_errors()).count();
        assert!((10..2 * lines.len()).contains(&refused), "{refused}");
    }
}

#[test]
fn course_list_determines_the_lessons_and_their_order() {
    let list = List::parse("# Ours\n[Week 1]\nghost\nWeek 3.md  # own\n\n[Week 2]\nthruster\nghost\n../x\n");
    assert_eq!(list.problems.iter().map(|it| it.line).collect::<Vec<_>>(), [8, 9]);
    let outline = |id: &str| (id == "week-3" || id == "dropped").then(|| Outline::of(RETRIES));
    let course = Course::new(&list, &["dropped"], &outline);
    let titles: Vec<&str> = course.parts.iter().map(|part| part.title).collect();
    assert_eq!(titles, ["Week 1", "Week 2", "Your lessons"]);
    assert_eq!(
        course.topics().map(|it| it.id).collect::<Vec<_>>(),
        ["ghost", "week-3", "thruster", "dropped"]
    );
    let own = course.find("week-3").expect("it is listed");
    assert_eq!((own.term, syllabus::minutes([own])), ("Why retries need keys", 5));
    assert_eq!(own.terms().collect::<Vec<_>>(), ["idempotent"]);
    let after = |name: &str| {
        let mut model = opened(name, "# T\n\nscene: thruster\n\n## Last\n");
        model.set_course(course);
        match screen::next(&model) {
            Next::Lesson(id, _) => id,
            other => {
                if other == Next::All {
                    "map"
                } else {
                    "other"
                }
            }
        }
    };
    assert_eq!(
        ["ghost", "week-3", "dropped", "two-questions"].map(after),
        ["week-3", "thruster", "map", "map"]
    );
}

#[test]
fn lesson_named_like_a_screen_keeps_its_links_and_leaves_the_screen_reachable() {
    let own =
        |name: &str| ["practice", "step", "play", "lab", "challenges"].into_iter().find(|id| *id == name);
    for usual in
        ["#practice", "#practice/exam", "#step", "#step/oven/d0.1.1", "#play/show", "#lab", "#challenges"]
    {
        let screen = Route::parse(usual, &|_| None);
        assert_eq!(screen.to_fragment_among(&|_| None), usual);
        let other = screen.to_fragment_among(&own);
        assert_eq!((Route::parse(&other, &own), Route::unknown_lesson(&other, &|_| None)), (screen, None));

        let lesson = Route::parse(usual, &own);
        assert!(lesson.lesson_id().is_some(), "{usual}");
        assert_eq!(lesson.to_fragment_among(&own), usual);
    }
}

#[test]
fn second_note_below_a_task_is_an_error() {
    let list = List::parse("task-a\nnote: First\n\n[Week 2]\nNote: Second\ntask-b\nnote: Third\n");
    let problems = Vec::from_iter(list.problems.iter().map(|it| (it.line, it.text.as_str())));
    assert_eq!(problems, [(5, "the task on line 1 already has a note; join the two, or leave one out")]);
    assert_eq!(Vec::from_iter(list.entries.iter().map(|it| it.note.as_str())), ["First", "Third"]);
}

#[test]
fn default_course_list_yields_the_built_in_course() {
    let list = List::parse(&std::fs::read_to_string("www/course.txt").expect("the list"));
    assert_eq!(list, List::default());
    assert!(Course::new(&list, &[], &|_| None).topics().eq(syllabus::topics()));
}

#[test]
fn linter_suggests_fixes_for_misspelt_blocks_but_ignores_code_languages() {
    let lint = |name: &str| {
        let text = RUMOUR.replacen("```figure", &format!("```{name}\nA line.\n```\n\n```figure"), 1);
        lesson_file::lint("own.md", &text).problems.iter().map(ToString::to_string).collect::<Vec<_>>()
    };
    for (right, wrong) in [
        ("run", "runs,rnu,runn,ru,Run:,{run},run block"),
        ("beats", "beat,Beat,baets,beets,beats 1"),
        ("figure", "figures,figur,fgiure,fig,figure 1"),
        ("problem", "problems,probelm,porblem,problme"),
        ("summary", "sumary,summery,summarry"),
        ("write", "wirte,writes,exercise"),
        ("program", "programm,programme,progam,programs,program rust"),
        ("change", "changes,chnage,changed"),
        (
            "change for answer 2",
            "change for anwser 2,change answer 2,chnage for answer 2,change-for-answer-2",
        ),
        ("mend", "mends,amend,mned,fix"),
        ("challenge", "challange,chalenge,challenges"),
    ] {
        for name in wrong.split(',') {
            let why =
                format!("there is no block {name:?}, so this is shown as code; perhaps write `{right}`");
            assert_eq!(lint(name), [format!("line 5: warning: {why}")]);
        }
    }
    let languages = "rust rust,ignore rs text txt sh bash bat bats console json toml yaml go c c++ java js python ruby \
                     r ron erlang elixir nix sql diff patch md markdown mermaid math proto prolog promela tla changelog";
    for name in languages.split(' ').chain(["", "logs"]) {
        assert_eq!(lint(name), [""; 0], "{name}");
    }
    let questions = include_str!("../../examples/own-questions.md").replacen("```figure", "```logs", 1);
    assert_eq!(
        Vec::from_iter(lesson_file::lint("own.md", &questions).problems.iter().map(ToString::to_string)),
        ["line 7: warning: there is no block \"logs\", so this is shown as code; perhaps write `figure`"]
    );
}

#[test]
fn quantity_in_a_link_title_gets_no_markup() {
    use lightcone_course::lesson::sanitize::{inline, marked, with_units_joined};
    assert_eq!(
        with_units_joined(&inline(&marked("a < [3 ms](#raft \"waits > 5 s\")"))),
        "a &lt; <a href=\"#raft\" title=\"waits &gt; 5 s\"><span class=\"quantity\">3 ms</span></a>"
    );
}
