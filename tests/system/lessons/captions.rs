//! The sentence above the picture: a step's caption is true of the run on screen, and a stepped event is told briefly.

use std::collections::BTreeSet;

use lightcone::app::paper::{self, Print};
use lightcone::app::{LessonMsg, LogFile, Model, Msg, NetworkMsg, Phase, Selection, lesson_file, screen};
use lightcone::base::Duration;
use lightcone::formats::{Options, import};
use lightcone::scenes::lesson::{Fact, Measure, Outline, Pick, StepCaption};
use lightcone::scenes::{self, Evidence, Verdict, sandbox};
use lightcone::sim::{Engine, Trace};

use super::pictures::{answered, learner, wait};
use super::truth::stops_short;
use super::{report, staged_lessons};
use crate::instruments::{asked, solved};

/// How many turns of a run are stepped through.
const MAX_TURNS: usize = 400;

fn guide(model: &mut Model, msgs: &[LessonMsg]) {
    for msg in msgs {
        model.update(Msg::Guide(*msg));
        wait(model);
    }
}

/// The model's run up to its position, made again without the page's session.
fn replayed(model: &Model) -> Engine {
    let mut engine = model.spec().start();
    while engine.turns() < model.position().turn && engine.step().is_ok() {}
    while engine.actions_done() < model.position().actions && engine.follow_tape().is_ok() {}
    if model.engine().ended().is_some() {
        let _ = engine.step();
    }
    engine
}

fn count(trace: &Trace, pick: &Pick) -> f64 {
    let is_named = |event| ["", trace.label_word(event), &trace.label(event)].contains(&pick.label.as_str());
    let is_of_kind = |event| pick.kind.is_none_or(|kind| kind == trace.kind(event));
    let is_there = |event| pick.node.is_none_or(|node| node == trace.node(event));
    trace.events().filter(|&it| is_named(it) && is_of_kind(it) && is_there(it)).count() as f64
}

/// Whether a condition holds. Claims and counts are evaluated here, and not by [`Fact`].
fn holds(fact: &Fact, run: &Evidence<'_>) -> bool {
    match fact {
        Fact::Claim(id, wanted) => run.spec.findings(run.engine, run.is_over).iter().any(|it| {
            it.claim.id == *id
                && it.verdict != Verdict::Undecided
                && (it.verdict == Verdict::Holds) == *wanted
        }),
        Fact::Compare(Measure::Count(pick, None), ways, Measure::Number(number)) => {
            ways.contains(&count(run.trace(), pick).total_cmp(number))
        }
        _ => fact.is_shown(run),
    }
}

/// The place of the step's caption that is on screen, after checking that it is the first whose conditions hold. That of
/// the goal's `success` never stands over a miss.
fn checked(model: &Model, captions: &[StepCaption], success: Option<usize>, at: &str) -> Option<usize> {
    let (shown, spec, engine) = (screen::caption(model), model.spec(), replayed(model));
    let run = Evidence::new(&engine, &spec, engine.ended().is_some_and(lightcone::sim::Ended::is_over));
    let is_true = |it: &StepCaption| it.conditions().iter().all(|fact| holds(fact, &run));
    let is_open = model.guide().asks() && model.guide().phase != Phase::Answered;
    let is_refuted = model.text_to_mend().is_some() && model.shows_search_result();
    let is_withheld =
        |place| is_open || is_refuted || Some(place) == success && !screen::miss(model).is_empty();
    let due = (0..captions.len()).find(|&place| {
        !is_withheld(place) && is_true(&captions[place]) && captions[place].text(&run).is_some()
    });
    if !screen::sentences(model).is_empty() {
        return None;
    }
    let Some(due) = due else {
        assert!(!captions.iter().any(|it| it.is_worded_as(&shown.text)), "{at}: {shown:?} is not due");
        return None;
    };
    assert_eq!(Some(&shown.text), captions[due].text(&run).as_ref(), "{at}");
    let is_broken =
        spec.findings(&engine, run.is_over).iter().any(|it| matches!(it.verdict, Verdict::Broken(_)));
    assert!(is_broken || !shown.is_failure, "{at}: {shown:?} is red without harm");
    Some(due)
}

/// What a learner may do to a step's run: lose one of its first messages, turn a dial to an end, or break an assumption.
fn changes(model: &Model) -> Vec<Msg> {
    let (trace, spec) = (model.trace(), model.spec());
    let lose = |message| Msg::Network(NetworkMsg::Toggle(trace.message_ref(message, 0)));
    let mut all: Vec<Msg> = trace.message_ids().take(6).map(lose).collect();
    for name in model.present_moment().into_iter().flat_map(|it| &it.controls) {
        if let Ok((_, dial)) = spec.find_dial(name) {
            all.extend([dial.least, dial.most].map(|value| Msg::Dial(name.clone(), value)));
        }
    }
    all.push(Msg::Assume("reliable".to_owned(), false));
    all
}

#[test]
fn a_steps_caption_is_on_screen_exactly_while_its_conditions_hold() {
    for (topic, staged) in staged_lessons() {
        let mut model = learner(topic.id);
        for (place, step) in staged.lesson.steps.iter().enumerate() {
            let (captions, at) =
                (&staged.staging[place].captions, format!("{}/{}", topic.id, staged.ids.all()[place]));
            if captions.is_empty() {
                continue;
            }
            answered(&mut model, place, step);
            let success = checked(&model, captions, None, &at);
            let checked = |model: &Model, captions, at: &str| checked(model, captions, success, at);
            let mut seen = BTreeSet::new();
            guide(&mut model, &[LessonMsg::Step(place)]);
            seen.extend(checked(&model, captions, &at));
            for nth in 0..step.choices.len() {
                guide(&mut model, &[LessonMsg::Step(place), LessonMsg::Choose(nth), LessonMsg::Commit]);
                seen.extend(checked(&model, captions, &at));
            }
            answered(&mut model, place, step);
            for change in changes(&model) {
                answered(&mut model, place, step);
                model.update(change.clone());
                wait(&mut model);
                assert!(matches!(change, Msg::Network(_)) || !stops_short(&model), "{at} after {change:?}");
                seen.extend(checked(&model, captions, &format!("{at} after {change:?}")));
            }
            answered(&mut model, place, step);
            for _ in 0..model.position().turn.min(40) {
                seen.extend(checked(&model, captions, &at));
                model.update(Msg::StepBack);
                wait(&mut model);
            }
            assert!(!seen.is_empty() || step.moment.is_none(), "{at}: no caption was ever shown");
        }
    }
}

/// What is wrong with the caption, if it tells an event.
fn wordy(model: &Model) -> Option<String> {
    let caption = screen::caption(model);
    let text = &caption.text;
    let is_told_otherwise = caption.is_failure
        || matches!(model.view.selection, Selection::Event(_))
        || !screen::sentences(model).is_empty()
        || model.guide().staging().is_some_and(|it| it.captions.iter().any(|it| it.is_worded_as(text)));
    let is_brief = (1..=10).contains(&text.split_whitespace().count())
        && text.chars().count() <= 120
        && !text.contains(['(', ')', '[', ']', '{', '}', '\n'])
        && !text.contains(" records ")
        && !text.contains("“”");
    (!is_brief && !is_told_otherwise).then(|| text.clone())
}

/// The wordy captions from the start of the model's run.
fn stepped(model: &mut Model, at: &str) -> Vec<String> {
    let mut failed = BTreeSet::new();
    model.update(Msg::Seek(0));
    wait(model);
    for _ in 0..MAX_TURNS {
        let before = model.position();
        model.update(Msg::Step);
        failed.extend(wordy(model).map(|text| format!("{at}: {text}")));
        if model.position() == before {
            break;
        }
    }
    failed.into_iter().take(3).collect()
}

#[test]
fn of_the_course_each_turn_of_each_scene_is_told_in_ten_words() {
    let mut failed = Vec::new();
    for (nth, scene) in scenes::ALL.iter().enumerate() {
        let mut model = Model::new(scene);
        failed.extend(stepped(&mut model, scene.id));
        // Another seed, and two faults that differ from scene to scene.
        model.update(Msg::Seed((1_000 + nth).to_string()));
        for fault in [nth, nth / 2 + 5] {
            let all = lightcone::faults::ALL;
            model.update(Msg::Assume(all[fault % all.len()].id.to_owned(), false));
            wait(&mut model);
        }
        failed.extend(stepped(&mut model, &format!("{} at seed {}", scene.id, 1_000 + nth)));
    }
    report(&failed);
}

#[test]
fn each_turn_of_a_lessons_program_is_told_in_ten_words() {
    let mut failed = Vec::new();
    for (topic, _) in staged_lessons() {
        let text = std::fs::read_to_string(format!("www/lessons/{}.md", topic.id)).expect("a lesson");
        for program in Outline::of(&text).programs.iter().take(2) {
            let mut model = Model::new(&sandbox::SCENE);
            model.run_program(program, true);
            failed.extend(stepped(&mut model, topic.id));
        }
    }
    report(&failed);
}

fn of_log(bytes: &[u8]) -> Option<Model> {
    let executions = import(bytes, &Options::default()).ok()?.executions;
    let mut model = Model::new(scenes::OPENING);
    model.open_log(LogFile { title: "log".to_owned(), format: "any".to_owned(), executions });
    Some(model)
}

#[test]
fn a_logs_event_is_told_without_its_payload() {
    let (mut failed, mut read) = (Vec::new(), 0);
    for file in std::fs::read_dir("tests/logs").expect("the samples") {
        let path = file.expect("a file").path();
        if let Some(mut model) = of_log(&std::fs::read(&path).expect("a sample")) {
            failed.extend(stepped(&mut model, &path.display().to_string()));
            read += 1;
        }
    }
    report(&failed);
    assert!(read >= 25, "{read}");
    for (line, told) in [
        ("[INFO] stored (key=3, value=[1, 2]) on disk", "a: stored on disk."),
        ("{\"op\": {\"put\": 1}}", "a does something."),
        ("one two three four five six seven eight nine ten", "a: one two three four five…"),
        ("größer) als (nie geschlossen", "a: größer als."),
    ] {
        let model =
            of_log(format!("a {{\"a\":1}}\nbegins\na {{\"a\":2}}\n{line}\n").as_bytes()).expect("a log");
        assert_eq!(screen::caption(&model).text, told);
    }
}

/// A learner who has answered a lesson of one step on the thruster, with these lines in its `run` block.
pub(super) fn with_lines(lines: &str) -> Model {
    with_text(&one_step(lines))
}

pub(super) fn with_text(text: &str) -> Model {
    let lesson = lesson_file::read("own.md", text).unwrap_or_else(|bad| panic!("{bad}"));
    let mut model = crate::course::opening(&lesson);
    guide(&mut model, &[LessonMsg::Show(true), LessonMsg::Calm(true)]);
    model.begin_lesson(lesson, None);
    wait(&mut model);
    model
}

pub(super) fn one_step(lines: &str) -> String {
    format!(
        "# Own\n\nscene: thruster\n\n## Look {{#look}}\n\nText.\n\n```run\nset: thruster.commands = 1\n{lines}\n```\n"
    )
}

#[test]
fn an_answered_step_ends_on_its_caption_its_breach_or_its_ring_and_tells_events_only_when_stepped() {
    let keys = "set: thruster.remedy = keys, in one step\n";
    let overtaken = "set: thruster.commands = 3; thruster.remedy = set, not add; thruster.lost = nothing\n\
                     set: delay send \"burn 2\" at G by 1.4 s\n";
    for (remedy, lines, text, is_red) in [
        ("", "until: the end", "Vega: one command, two burns.", true),
        ("", "until: the end\ncaption if burns-once breaks: {count \"burned\"} burns.", "2 burns.", true),
        // A claim without a breach only describes the run, and leaves the colour to the picture.
        ("", "until: the end\ncaption if sent-again holds: It was retried.", "It was retried.", true),
        (keys, "until: the end\ncaption if sent-again holds: It was retried.", "It was retried.", false),
        (overtaken, "until: the end\ncaption if ends-as-believed breaks: Overtaken.", "Overtaken.", false),
        (keys, "until: the end\ncaption if count \"a: b\" = 0: Once: no more.", "Once: no more.", false),
        (keys, "until: the end\nring: no second burn = 2nd receive at S", "Vega: no second burn.", false),
        (keys, "until: 2nd receive at S", "", false),
    ] {
        let caption = screen::caption(&with_lines(&format!("{remedy}{lines}")));
        assert_eq!((caption.text.as_str(), caption.is_failure), (text, is_red), "{lines}");
    }
    let mut model = with_lines(&format!("{keys}until: 2nd receive at S"));
    model.update(Msg::Step);
    assert_eq!(screen::caption(&model).text, "Kourou decides “done 1”.");
}

#[test]
fn a_caption_about_harm_that_was_avoided_is_not_red_beside_another_breach() {
    for (condition, is_red) in [("pays-once holds", false), ("count send > 0", true)] {
        let caption = screen::caption(&with_text(&format!(
            "# Own\n\nscene: fallacies\n\n## Look {{#look}}\n\n```run\nset: drop send \"goods 2\" at shop\n\
             until: the end\ncaption if {condition}: Paid.\n```\n"
        )));
        assert_eq!((caption.text.as_str(), caption.is_failure), ("Paid.", is_red), "{condition}");
    }
}

#[test]
fn the_linter_refuses_other_runs_and_warns_of_a_caption_that_is_never_shown_or_too_long() {
    let long = format!("caption if burns-once breaks: {}", "word ".repeat(19));
    for (line, says) in [
        ("caption if burns-once holds if thruster.lost = nothing: No.", "is about another run"),
        (
            "caption if burns-once breaks; alike at G with seed = 2; thruster.window = 2: No.",
            "is about another run",
        ),
        ("caption: No.", "needs a condition"),
        ("caption if burns-once breaks:", "has no text"),
        ("caption if count \"burned\" = 3: No.", "holds in none of the step's runs"),
        ("caption if burns-once breaks: At {time crash}.", "holds in none of the step's runs"),
        (&long, "has 94 characters"),
    ] {
        let report = lesson_file::lint("own.md", &one_step(&format!("until: the end\n{line}")));
        let found: Vec<_> = report.problems.iter().map(|it| (it.line, it.text.contains(says))).collect();
        assert_eq!(found, [(12, true)], "{line}: {report}");
    }
    for lines in [
        "caption if count \"burned\" = 1: On the way.",
        "controls: thruster.commands\ncaption if count \"burned 3\" = 1: With the dial at its end.",
    ] {
        let report = lesson_file::lint("own.md", &one_step(&format!("until: the end\n{lines}")));
        assert!(report.problems.is_empty(), "{report}");
    }
}

#[test]
fn a_caption_waits_for_the_answer_although_its_conditions_hold() {
    let mut model = asked("thruster", "silence");
    let due = screen::caption(&solved("thruster", "silence")).text;
    assert_eq!(due, "Two worlds, and Kourou's line is the same in both.");
    for msg in [LessonMsg::Calm(false), LessonMsg::Choose(0), LessonMsg::Commit] {
        model.update(Msg::Guide(msg));
    }
    while model.guide().phase != Phase::Answered {
        assert_ne!(screen::caption(&model).text, due);
        model.update(Msg::Tick { passed: Duration::millis(50), turns_most: 8 });
    }
    assert_eq!(screen::caption(&model).text, due);

    let lesson = crate::course::lesson("thruster");
    let printed = |print| paper::step(&lesson, 0, print).expect("a step").caption;
    assert!(printed(Print::Key) == due && printed(Print::Worksheet) != due);
}

#[test]
fn a_caption_stays_while_a_dial_is_dragged_over_a_long_run() {
    let turns = |scene: &&'static scenes::Scene| {
        scenes::lesson::Until::End.reach(&scenes::RunSpec::of(scene)).map(|it| it.engine.turns())
    };
    let longest = scenes::ALL.iter().copied().max_by_key(turns).expect("a scene").id;
    let text = &format!(
        "# Own\n\nscene: {longest}\n\n## Look {{#look}}\n\n```run\nuntil: the end\ncaption if count send > 0: Sent.\n```\n"
    );
    let mut model = Model::new(scenes::OPENING);
    guide(&mut model, &[LessonMsg::Show(true), LessonMsg::Calm(true)]);
    model.begin_lesson(lesson_file::read("own.md", text).unwrap_or_else(|bad| panic!("{bad}")), None);
    wait(&mut model);
    model.update(Msg::Assume("transport-cost".to_owned(), false));
    assert!(model.works_unseen(), "the rerun of {longest} takes several frames: {:?}", model.position());
    while model.is_moving() {
        assert_eq!(screen::caption(&model).text, "Sent.");
        model.update(Msg::Tick { passed: Duration::millis(16), turns_most: 500 });
    }
}
