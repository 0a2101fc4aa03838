//! Tests of programming challenges as lessons: the seven built-in challenges, custom ones written by
//! teachers, best scores, and the grading of hand-ins.

use std::assert_matches;

use lightcone_app::hand_in::{Best, Draft, Gradebook, HandIn, Outcome};
use lightcone_app::screen::{self, Next};
use lightcone_app::{LessonMsg, Model, Msg, Phase, lesson_file};
use lightcone_course::challenge::{self, Score, WORKLOADS};
use lightcone_course::lesson::syllabus::{self, Course, List};
use lightcone_course::lesson::{Challenge, Lesson, Outline, is_within};

use crate::course::{lesson, lesson_path};
use crate::judged;

const IDS: &str = "challenge-ids";

fn read(file: &str) -> String {
    std::fs::read_to_string(file).expect("a file of the repository")
}

fn text(workload: &str, name: &str) -> String {
    read(&format!("tests/challenges/{workload}/{name}.txt"))
}

fn task(lesson: &Lesson) -> &Challenge {
    lesson.steps[0].task.challenge().expect("a challenge")
}

fn learner(lesson: &Lesson) -> Model {
    let mut model = Model::new(lightcone_course::scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    model.begin_lesson(lesson.clone(), Some(0));
    model
}

fn submit(model: &mut Model, text: &str) {
    model.run_program(text, false);
    judged::submit(model);
}

fn hand_in(model: &Model) -> HandIn {
    let mut work = HandIn::default();
    work.progress = model.guide().progress.clone();
    work
}

fn graded(files: &[String], lesson: &Lesson) -> Gradebook {
    let mut book = Gradebook::default();
    files.iter().for_each(|text| book.add("a.txt".to_owned(), Ok(text.clone())));
    book.grade_lesson(lesson);
    book
}

/// Returns a correct solution to the `ids` challenge that sends two unnecessary messages per call.
fn talkative() -> String {
    let sends = "net.send_others(Message::Hello);\n        self.disk += 1;";
    text("ids", "right")
        .replace("enum Message {}", "enum Message { Hello }")
        .replace("self.disk += 1;", sends)
}

/// Builds a custom lesson for the `ids` challenge, with the Markdown `blocks` appended. Its starter program
/// loses its counter in a crash.
fn custom_lesson(blocks: &str) -> String {
    let first =
        text("ids", "right").replace("Node { disk: u64 }", "Node { last: u64 }").replace(".disk", ".last");
    format!("# Mine\n\n## Count. {{#count}}\n\n```challenge\n{first}```\n\n{blocks}\n")
}

const MEND: &str = "```mend\n- struct Node { last: u64 }\n+ struct Node { disk: u64 }\n\n\
    - self.last += 1;\n- let id = self.last * net.nodes as u64 + net.me as u64;\n\
    + self.disk += 1;\n+ let id = self.disk * net.nodes as u64 + net.me as u64;\n```\n";

#[test]
#[ignore = "slow"]
fn starter_code_of_every_challenge_violates_a_required_guarantee() {
    assert_eq!(syllabus::challenges().count(), WORKLOADS.len());
    for (topic, workload) in syllabus::challenges().zip(&WORKLOADS) {
        let (parsed, file) = (lesson(topic.id), read(&lesson_path(topic.id)));
        let task = task(&parsed);
        assert_eq!((topic.id, task.workload.name), (&*format!("challenge-{}", workload.name), workload.name));
        assert_eq!((Some(&*parsed.title), parsed.ids.all().len()), (topic.title(), topic.steps()));
        assert_eq!((parsed.steps[0].task.hints().len(), task.given.seed), (2, workload.seed), "{}", topic.id);
        assert!(!topic.prepared_by().is_empty() && topic.emblem().is_some(), "{}", topic.id);
        for before in topic.prepared_by() {
            assert!(syllabus::challenges_after(before.id).contains(&topic));
        }
        let outlined = &Outline::of(&file).challenges[0];
        assert_eq!((&*outlined.step, outlined.workload, outlined.par), ("solve", workload.name, task.par));
        let report = lesson_file::lint(&lesson_path(topic.id), &file);
        assert!(report.problems.is_empty(), "{report}");
        let challenge::SubmissionResult::Failed(failure) = challenge::submit(&task.given, None) else {
            panic!()
        };
        assert_ne!(failure.breach.kind, challenge::BreachKind::Program, "{}", failure.breach.sentence);
    }
}

#[test]
#[ignore = "slow"]
fn reference_solutions_meet_the_target_score_by_a_small_margin() {
    let mut wrong = Vec::new();
    for topic in syllabus::challenges() {
        let lesson = lesson(topic.id);
        let (task, par) = (task(&lesson), task(&lesson).par.expect("a par"));
        let run = task.run_of(&text(task.workload.name, "right")).expect("the same header");
        // Simulate only the runs that are scored. The judge's tests check that these solutions pass the other
        // runs.
        let score = challenge::score(&run);
        let bytes = score.bytes.map(|bytes| bytes * 3 / 2);
        let loosest = Score { tenths: score.tenths * 6 / 5, ms: score.ms * 6 / 5 + 5, bytes, ..score };
        if !is_within(score, par) || !is_within(par, loosest) {
            wrong.push(format!("{}: par is {par:?}, and right.txt scores {score:?}", topic.id));
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
#[ignore = "slow"]
fn solution_that_sends_the_whole_log_exceeds_the_target_byte_count() {
    let lesson = lesson("challenge-chat");
    let (task, par) = (task(&lesson), task(&lesson).par.expect("a par"));
    let whole = read("tests/sweeps/challenges/chat/right-lamport-whole-state.txt");
    let bytes = challenge::score(&task.run_of(&whole).expect("the same header")).bytes;
    assert!(!is_within(Score { bytes, ..par }, par), "{bytes:?}");
    assert!(is_within(Score { bytes, ..par }, Score { bytes: None, ..par }));
}

#[test]
fn course_includes_a_coding_challenge_only_when_explicitly_listed() {
    assert!(Course::default().topics().all(|topic| !topic.is_challenge()));
    let outline = |id: &str| Some(Outline::of(&read(&lesson_path(id))));
    let course = Course::new(&List::parse("challenge-ids\ngossip\n"), &[], &outline);
    assert_eq!(syllabus::minutes(course.find(IDS)), 15);
    let mut model = learner(&lesson(IDS));
    assert_eq!(screen::next(&model), Next::Lesson("challenge-broadcast", "Broadcast"));
    model.set_course(course);
    assert_matches!(screen::next(&model), Next::Lesson("gossip", _));
}

#[test]
#[ignore = "slow"]
fn best_submission_is_not_replaced_by_a_worse_submission() {
    let (parsed, right) = (lesson(IDS), text("ids", "right"));
    let best = |model: &Model| model.best_submission().map(|(score, text)| (score.tenths, text));
    let mut model = learner(&parsed);
    submit(&mut model, &text("ids", "wrong-random"));
    assert_eq!((best(&model), model.guide().phase), (None, Phase::Asked));
    submit(&mut model, &talkative());
    assert_eq!((best(&model), model.guide().phase), (Some((20, talkative())), Phase::Answered));
    let worse = hand_in(&model).write();
    for later in [&right, &talkative(), &text("ids", "wrong-random")] {
        submit(&mut model, later);
        assert_eq!(best(&model), Some((0, right.clone())));
    }
    let better = hand_in(&model).write();
    for files in [[&worse, &better], [&better, &worse]] {
        let mut other = learner(&parsed);
        for file in files {
            other.merge_progress(HandIn::read(file).expect("a hand-in").progress, &[]);
        }
        assert_eq!(best(&other), best(&model));
    }
}

#[test]
#[ignore = "slow"]
fn submission_that_changes_the_challenge_configuration_earns_no_point() {
    let lesson = lesson(IDS);
    let forgetful = text("ids", "wrong-counter-in-memory");
    let sheltered = forgetful.replace("// workload: ids", "// workload: ids\n// faults: none");
    let run = task(&lesson).given.clone().with_program(&sheltered).expect("a header");
    assert!(challenge::passes(&run, None).is_some(), "without faults it would pass");
    let fifo = text("ids", "right").replace("// workload: ids", "// workload: ids\n// links: fifo");
    let mut model = learner(&lesson);
    for other in
        [sheltered, fifo, text("once", "right"), lightcone_course::scenes::sandbox::DEFAULT.to_owned()]
    {
        submit(&mut model, &other);
        assert!(
            !model.guide().progress.has_point(IDS, "solve") && model.best_submission().is_none(),
            "{other}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn grader_reruns_submissions_instead_of_trusting_stored_scores() {
    // If the lesson is edited to disable faults, the page awards its point to an incorrect program.
    let sheltered = |text: &str| text.replace("// workload: ids", "// workload: ids\n// faults: none");
    let evidence_of = |first: &str, text: &str| {
        let mut model = learner(&lesson_file::read("challenge-ids.md", first).expect("a lesson"));
        submit(&mut model, text);
        hand_in(&model).write()
    };
    let (file, right) = (read(&lesson_path(IDS)), text("ids", "right"));
    let honest = evidence_of(&file, &talkative());
    let with_draft = |lines: &str, text: &str| {
        let mut work = HandIn::read(&format!("lightcone-hand-in 1\n{lines}\nend")).expect("a hand-in");
        work.drafts.push(Draft { lesson: IDS.into(), step: "solve".into(), at: 1, text: text.to_owned() });
        work.write()
    };
    let word = {
        use base64::Engine as _;
        let deflated = miniz_oxide::deflate::compress_to_vec(text("ids", "wrong-random").as_bytes(), 9);
        base64::engine::general_purpose::URL_SAFE_NO_PAD.encode(deflated)
    };
    let step = |evidence: &str| format!("lightcone-hand-in 1\nlesson {IDS}\n- solve+ {evidence}\nend");
    assert!(honest.contains("run score=20/"), "{honest}");
    let cases = [
        (honest.replace("score=20/", "score=0/"), Outcome::Passed, Some(20)),
        (step(&format!("run score=0/1 par=met text={word}")), Outcome::Failed, None),
        (
            evidence_of(&sheltered(&file), &sheltered(&text("ids", "wrong-counter-in-memory"))),
            Outcome::Rejected,
            None,
        ),
        (step("run score=0/1"), Outcome::Rejected, None),
        (step("solved"), Outcome::Unverified, None),
        (with_draft("", &right), Outcome::Passed, Some(0)),
        (with_draft("", "// workload: ids\nfn ("), Outcome::Failed, None),
        (with_draft(&format!("lesson {IDS}\n- solve+ shown"), &right), Outcome::Shown, None),
    ];
    let book = graded(&cases.clone().map(|it| it.0), &lesson(IDS));
    assert_eq!(book.max_points(), 1);
    for (row, (file, outcome, tenths)) in book.rows().iter().zip(cases) {
        let found = &row.submissions[0];
        assert_eq!((found.outcome, found.score.map(|it| it.tenths)), (outcome, tenths), "{file}");
        assert_eq!((row.marks[0].outcome, row.points()), (outcome, usize::from(tenths.is_some())));
    }
    let csv = book.csv();
    assert!(
        csv.lines()
            .next()
            .is_some_and(|head| head.contains("challenge:challenge-ids/solve:ms,course:title,work:remarks,")),
        "{csv}"
    );
    assert!(
        csv.lines().nth(1).is_some_and(|row| row.trim_end_matches(',').ends_with(",1,2.0,10,,,0")),
        "{csv}"
    );
}

#[test]
#[ignore = "slow"]
fn draft_programs_round_trip_through_the_submission_file() {
    let mut work = HandIn::read(&read("tests/golden/whole-course.hand-in.txt")).expect("a hand-in");
    let mut model = learner(&lesson(IDS));
    submit(&mut model, &talkative());
    let evidence = model.guide().progress.evidence(IDS, "solve");
    for (at, (topic, workload)) in (1..).zip(syllabus::challenges().zip(&WORKLOADS)) {
        work.progress.restore(topic.id, ">solve+");
        work.progress.set_evidence(topic.id, "solve", evidence);
        let text = text(workload.name, "right") + "\nend\n| größer {";
        work.drafts.push(Draft { lesson: topic.id.into(), step: "solve".into(), at, text });
    }
    assert_eq!(HandIn::read(&work.write()).as_ref(), Ok(&work));
    let again = HandIn::unpack(&work.clone().pack(4_000).expect("it fits")).expect("it unpacks");
    assert!(work.progress.lessons().all(|id| again.progress.store(id) == work.progress.store(id)));
    assert!(syllabus::challenges().all(|topic| again.progress.has_point(topic.id, "solve")));

    // A hand-in for a single challenge is small enough to keep its program sources.
    let mut small = hand_in(&model);
    small.drafts.push(work.drafts[5].clone());
    let again = HandIn::unpack(&small.clone().pack(4_000).expect("it fits")).expect("it unpacks");
    assert!(again == small && Best::read(again.progress.evidence(IDS, "solve")).is_some());
    for damaged in ["text", "text a/b", "text a 1", "text a/b/c 1", "text a/b soon"] {
        assert!(HandIn::read(&format!("lightcone-hand-in 1\n{damaged}\n| x\nend")).is_err(), "{damaged}");
    }
}

#[test]
#[ignore = "slow"]
fn submitting_after_revealing_the_solution_earns_no_point() {
    let lesson = lesson_file::read("mine.md", &custom_lesson(MEND)).expect("a lesson");
    let mut model = learner(&lesson);
    model.dispatch(Msg::Guide(LessonMsg::Advance));
    assert!(model.program().is_some_and(|text| text.contains("self.disk += 1")));
    submit(&mut model, &talkative());
    assert_eq!(graded(&[hand_in(&model).write()], &lesson).rows()[0].marks[0].outcome, Outcome::Shown);

    let mut model = learner(&lesson);
    submit(&mut model, &talkative());
    model.dispatch(Msg::Guide(LessonMsg::Step(0)));
    model.dispatch(Msg::Guide(LessonMsg::Advance));
    judged::submit(&mut model);
    assert_eq!(model.best_submission().map(|(_, text)| text), Some(talkative()));
}

#[test]
#[ignore = "slow"]
fn linter_reports_errors_in_a_custom_challenge() {
    let run = |lines: &str| format!("```run\nhint: Keep it.\n{lines}\n```\n");
    let whole = custom_lesson(&format!("{MEND}\n{}", run("seed: 9\npar: 0 messages, 0.02 s")));
    assert_eq!(lesson_file::lint("mine.md", &whole).to_string(), "mine.md: no problems\n");
    let lesson = lesson_file::read("mine.md", &whole).expect("a lesson");
    assert_eq!((task(&lesson).given.seed.0, task(&lesson).par.map(|par| par.ms)), (9, Some(20)));
    let mend = |diff: &str| custom_lesson(&format!("```mend\n{diff}\n```\n\n{}", run("")));
    let cases = [
        (
            custom_lesson(&run("")).replace("// workload: ids", "// workload: ids\n// faults: none"),
            "line 5: error: the starting program passes",
        ),
        (mend("- self.last += 1;\n+ self.last += 2;"), "error: this fix fails run "),
        (mend("// workload: ids\n+ // faults: none"), "error: a learner must keep the header"),
        (
            whole.replace("0.02 s", "5 ms"),
            "warning: the fix misses the target; it meets `par: 0.0 messages, 10 ms`",
        ),
        (custom_lesson(""), "line 5: warning: a challenge should have a `hint:`"),
        (
            custom_lesson(&run("par: 8,5 messages, 100 ms")),
            "is not a valid par; write `par: 8.5 messages, 100 ms`",
        ),
        (custom_lesson(&run("par: 8 messages, 100 ms, 3 kB")), "is not a valid par"),
        (custom_lesson(&run("par: 100 ms, 8 messages")), "is not a valid par"),
        (custom_lesson(&run("seed: one")), "\"one\" is not a valid seed"),
        (custom_lesson(&run("set: reliable = broken")), "\"set\" is not a key of a challenge"),
        (custom_lesson(&run("shows: always holds")), "use par, seed, hint, line, cards"),
        (custom_lesson("- a\n- **b**\n"), "a challenge has none"),
        (custom_lesson("```program\nx\n```"), "holds this step's whole program"),
        (custom_lesson("").replace("workload: ids", "workload: idz"), "idz"),
        (custom_lesson("").replace("self.last += 1", "self.last += true"), "line 18: error"),
        (
            custom_lesson(&run("par: 1 messages, 1 ms")).replace("```challenge", "```program"),
            "only a step with a `challenge`",
        ),
        (
            format!("# T\n\n## A\n\n```challenge\n{}```", lightcone_course::scenes::sandbox::DEFAULT),
            "names no workload",
        ),
    ];
    let report = |(text, why): &(String, &str)| {
        Some(lesson_file::lint("mine.md", text).to_string())
            .filter(|it| !it.contains(why))
            .map(|it| format!("{why}\n{it}"))
    };
    let missed: Vec<String> = cases.iter().filter_map(report).collect();
    assert!(missed.is_empty(), "\n{}", missed.join("\n"));
}
