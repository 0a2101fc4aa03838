//! Tests beats (the narrated parts of a lesson step), answers that run their own design, and playback after a
//! change. Most tests use `examples/beats.md`.

use lightcone_app::beats::{self, BeatMsg};
use lightcone_app::paper::{self, Print};
use lightcone_app::{LessonMsg, Model, Msg, Phase, lesson_file, screen};
use lightcone_course::lesson::Lesson;
use lightcone_engine::base::{Duration, TrueTime};

use crate::lessons::pictures::staged;
use crate::lessons::{network_msg, wait};

const EXAMPLE: &str = include_str!("../../examples/beats.md");
const SIZE: (f64, f64) = (860.0, 590.0);

fn lesson() -> Lesson {
    lesson_file::read("beats.md", EXAMPLE).expect("a lesson")
}

fn send(model: &mut Model, msg: BeatMsg) {
    model.dispatch(Msg::Guide(LessonMsg::Beat(msg)));
}

fn opened(step: usize, has_beats: bool) -> Model {
    let mut model = crate::course::opening(&lesson());
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    if has_beats {
        send(&mut model, BeatMsg::Enable);
    }
    model.begin_lesson(lesson(), Some(step));
    wait(&mut model);
    model
}

fn place(model: &Model) -> (usize, Option<usize>) {
    (model.guide().step, beats::view(model).map(|beat| beat.index))
}

fn burns(model: &Model) -> usize {
    model.trace().events().filter(|event| model.trace().label(*event) == "burned 1").count()
}

#[test]
fn diagram_elements_are_hidden_until_the_narration_introduces_them() {
    let mut model = opened(0, true);
    for (lanes, rows, burned) in [(1, 1, 0), (2, 1, 0), (2, 2, 1)] {
        let stage = staged(&model, SIZE);
        let shown: usize = stage.cards.iter().map(|card| card.rows().len()).sum();
        assert_eq!((stage.picture.lanes.len(), shown, burns(&model)), (lanes, rows, burned));
        send(&mut model, BeatMsg::Next);
        wait(&mut model);
    }
    let mut model = opened(1, true);
    let alone = model.world(&model.world_view(SIZE));
    send(&mut model, BeatMsg::Next);
    let both = model.world(&model.world_view(SIZE));
    assert_eq!([&alone, &both].map(|world| (world.nodes.len(), world.links.len())), [(1, 0), (2, 1)]);
    assert_eq!(alone.nodes[0].at, both.nodes[0].at);
}

#[test]
fn narration_text_shows_the_values_reached_at_the_end_of_the_animation() {
    let mut model = opened(0, true);
    send(&mut model, BeatMsg::Go(3));
    assert!(model.is_moving());
    let sentence = screen::beat_sentence(&model).expect("a beat");
    assert_eq!(sentence.html, "<b>Vega</b> answers <mark>done 1</mark>. That makes 1 burn.");
    wait(&mut model);
    assert_eq!(sentence.tones, [staged(&model, SIZE).picture.arrows[1].tone]);
}

#[test]
fn question_appears_after_the_last_narration_segment() {
    let (mut model, end) = (opened(0, true), TrueTime::ZERO + Duration::millis(2_500));
    send(&mut model, BeatMsg::Go(4));
    wait(&mut model);
    assert_eq!(model.shown_now(), end);
    model.dispatch(Msg::Guide(LessonMsg::Advance));
    assert_eq!((place(&model), model.shown_now(), model.guide().asks()), ((0, None), end, true));
    send(&mut model, BeatMsg::Back);
    assert_eq!(place(&model), (0, Some(4)));
    model.dispatch(Msg::Guide(LessonMsg::Visit(1)));
    assert_eq!(place(&model), (1, Some(0)));
    send(&mut model, BeatMsg::Back);
    assert_eq!(place(&model), (0, None));
    assert!(model.guide().progress.way("beats").done.is_empty());
}

#[test]
fn leaving_the_intro_animation_restores_the_initial_state_of_the_lesson_step() {
    let own = opened(0, false);
    assert_eq!(place(&own), (0, None));
    let guide =
        [LessonMsg::Beat(BeatMsg::Skip), LessonMsg::Show(false), LessonMsg::Choose(0)].map(Msg::Guide);
    for msg in guide.into_iter().chain([Msg::Dial("thruster.commands".to_owned(), 1)]) {
        let mut model = opened(0, true);
        model.dispatch(msg);
        wait(&mut model);
        assert_eq!(
            (place(&model), model.settings(), model.position()),
            (place(&own), own.settings(), own.position())
        );
    }
}

#[test]
fn choosing_a_wrong_design_simulates_that_design_without_failing_the_step() {
    let mut model = opened(0, false);
    for (answer, burned, heading) in [(0, 2, "How should"), (1, 1, "Asked twice")] {
        model.dispatch(Msg::Guide(LessonMsg::Choose(answer)));
        model.dispatch(Msg::Guide(LessonMsg::Commit));
        assert_eq!(model.guide().phase, Phase::Playing);
        wait(&mut model);
        assert_eq!(burns(&model), burned);
        let outcome = screen::step(&model).and_then(|step| step.outcome).expect("an outcome");
        assert_eq!((outcome.is_right, outcome.reply.contains("2 times")), (answer == 1, answer == 0));
        assert!(screen::step(&model).expect("a step").heading.starts_with(heading));
    }
    let progress = &model.guide().progress;
    assert!(progress.way("beats").missed.is_empty());
    assert_eq!(progress.first_answer("beats", "retry"), "1");
}

#[test]
fn next_button_simulates_the_correct_answer_after_a_wrong_answer() {
    let mut model = opened(0, false);
    model.dispatch(Msg::Guide(LessonMsg::Choose(0)));
    model.dispatch(Msg::Guide(LessonMsg::Commit));
    wait(&mut model);
    assert!(
        model.status().starts_with("Not quite.") && model.status().ends_with("Next to watch what happens."),
        "{}",
        model.status()
    );
    let next = model.guide().skip_to_result().expect("the right run is due");
    model.dispatch(next);
    let view = screen::step(&model).expect("a step");
    assert_eq!((view.phase, view.choices.len(), view.text.as_str()), (Phase::Playing, 0, ""));
    assert!(model.guide().progress.has_point("beats", "retry"), "the learner may leave while it plays");
    wait(&mut model);
    assert_eq!((burns(&model), model.guide().skip_to_result().is_none()), (1, true));
    assert!(model.status().starts_with("Asked twice"), "{}", model.status());
}

#[test]
fn lecture_mode_reveals_the_correct_answer_without_awarding_a_point() {
    let mut model = opened(0, false);
    for msg in [LessonMsg::Choose(0), LessonMsg::Commit, LessonMsg::Advance] {
        model.dispatch(Msg::Guide(msg));
        wait(&mut model);
    }
    assert_eq!((place(&model), model.guide().phase, burns(&model)), ((0, None), Phase::Answered, 1));
    assert!(!model.guide().progress.has_point("beats", "retry"));
}

#[test]
fn solved_goal_stays_solved_if_the_learner_leaves_during_playback() {
    let mut model = opened(1, false);
    let tap = network_msg(&model.guide().present().expect("a goal").solving_actions()[0].act).expect("a tap");
    model.dispatch(tap);
    assert_eq!((model.is_moving(), model.guide().phase, burns(&model)), (true, Phase::Asked, 1));
    assert!(model.guide().progress.way("beats").done.contains(&1));
    [0, 1].into_iter().for_each(|step| model.dispatch(Msg::Guide(LessonMsg::Visit(step))));
    assert_eq!((model.guide().phase, burns(&model)), (Phase::Answered, 2));
}

#[test]
fn printed_worksheet_has_a_picture_for_each_narration_segment() {
    let printed = paper::step(&lesson(), 0, Print::Worksheet).expect("a step");
    let has_vega: Vec<bool> = printed.beats.iter().map(|(_, picture)| picture.contains(">Vega<")).collect();
    assert_eq!(has_vega, [false, true, true, true, true]);
    assert_eq!((printed.beats[0].0.as_str(), printed.choices.len()), ("Kourou is a ground station.", 2));
}

#[test]
#[ignore = "slow"]
fn linter_reports_the_line_number_of_each_error_in_a_narration_block() {
    assert_eq!(lesson_file::lint("beats.md", EXAMPLE).to_string().trim(), "beats.md: no problems");
    let cases = [
        ("appears: burns", "appears: bruns", "line 14: error: \"bruns\" is not a node, row or part"),
        ("  appears: burns", "appears: burns", "line 14: error: this line would be shown as a sentence"),
        ("appears: burns", "until: 2 s", "line 14: error: \"until\" is not a key of a beat"),
        ("appears: burns", "picture: logs luck", "line 12: error"),
        ("  appears: Vega\nKourou", "Kourou", "line 10: warning: nothing happens"),
        ("to: receive \"done 1\" at Kourou", "to: 0.9 s", "line 15: error: this beat begins at"),
        ("to: 2.5 s", "to: 9th send at Kourou", "line 17: error: this beat's run has only 2"),
        ("at Kourou = 0", "at Kourou = 1", "line 20: error: this is not what the beat shows"),
        ("at Vega = 2", "at Vega = 3", "line 37: error: with these settings"),
        ("answer 1 shows", "answer 2 shows", "line 38: error: this answer has no run of its own"),
        ("asked at: the end", "range: thruster.commands from 2 to 3", "lies outside this range"),
        ("asked at: the end", "range: thruster.commands to 3", "is not a range"),
        ("asked at: the end", "tap: cut", "add it to `by hand:`"),
    ];
    for (right, wrong, wanted) in cases {
        let report = lesson_file::lint("beats.md", &EXAMPLE.replacen(right, wrong, 1)).to_string();
        assert!(report.contains(wanted), "{wrong}: {report}");
    }
}

#[test]
fn narration_uses_the_same_node_colours_as_the_diagram() {
    let beats = "```beats\nServer A leads, and Server B waits.\n  to: 3 s\n```";
    let text = format!(
        "# Own\n\nscene: failover\n\n## Look\n\n{beats}\n\n```run\npicture: roles\nuntil: 3 s\n```\n"
    );
    let lesson = lesson_file::read("own.md", &text).expect("a lesson");
    let mut model = crate::course::opening(&lesson);
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    send(&mut model, BeatMsg::Enable);
    model.begin_lesson(lesson, None);
    let tones = screen::beat_sentence(&model).expect("a beat").tones;
    assert_eq!(tones, [1, 2].map(lightcone_diagram::Tone::conversation));
}

#[test]
#[ignore = "slow"]
fn code_change_made_by_choosing_an_answer_does_not_affect_later_steps() {
    let mut model = crate::instruments::asked("d223fa9d/paxos", "adopt");
    let given = model.program().expect("a program").to_owned();
    for (answer, is_broken, marked) in
        [(0, true, "let value = WISH"), (1, false, "if last.is_some()"), (2, false, "Prepare(")]
    {
        model.dispatch(Msg::Guide(LessonMsg::Choose(answer)));
        model.dispatch(Msg::Guide(LessonMsg::Commit));
        let program = model.program().expect("a program");
        let excerpt =
            screen::excerpt(program, &screen::step_lines(&model).expect("lines").marked_in(program));
        assert!(excerpt.starts_with(marked), "{excerpt}");
        assert_eq!(model.engine().halt().is_some(), is_broken);
    }
    model.dispatch(Msg::Guide(LessonMsg::Step(model.guide().step + 1)));
    assert_eq!(model.program(), Some(&*given));
}

#[test]
#[ignore = "slow"]
fn linter_reports_an_invalid_code_change_attached_to_an_answer() {
    let paxos = std::fs::read_to_string(crate::course::lesson_path("d223fa9d/paxos")).expect("a lesson");
    let text = paxos.split("\n## ").take(3).collect::<Vec<_>>().join("\n## ");
    let line = text.lines().position(|line| line.ends_with("change for answer 2")).expect("the block") + 1;
    for (from, to, says) in [
        ("for answer 2", "for answer", "names no answer"),
        ("for answer 2", "for answer 1", "already has a change"),
        ("answer 2", "answer 9", "has no answer 9"),
        ("if last.is_some()", "if lost.is_some()", "of the changed program"),
        ("if last.is_some()", "if false", "never reaches `until`, or fails a `shows` fact"),
    ] {
        let report = lesson_file::lint("own.md", &text.replace(from, to));
        assert!(
            report.problems.iter().any(|problem| problem.line == line && problem.text.contains(says)),
            "{to}: {report}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn pressing_next_during_playback_skips_to_the_result() {
    let answer = [LessonMsg::Choose(1), LessonMsg::Commit].map(Msg::Guide).to_vec();
    let goal = crate::instruments::asked("d223fa9d/chain", "lose-write");
    let tap = network_msg(&goal.guide().present().expect("a run").solving_actions()[0].act);
    for (step, moves) in [("failover", answer), ("lose-write", Vec::from_iter(tap))] {
        let mut model = crate::instruments::asked("d223fa9d/chain", step);
        model.dispatch(Msg::Guide(LessonMsg::Calm(false)));
        moves.into_iter().for_each(|msg| model.dispatch(msg));
        while model.works_unseen() {
            model.dispatch(Msg::Tick { passed: Duration::ZERO, turns_most: 100_000 });
        }
        model.dispatch(model.guide().skip_to_result().expect("it plays"));
        assert_eq!((model.guide().step_id(), model.guide().phase), (step, Phase::Answered));
        assert!(model.guide().skip_to_result().is_none());
    }
}
