//! Tests of the caption above the diagram. A lesson step's caption must be true of the run on screen, and
//! events must be described briefly when single-stepping.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use lightcone_app::paper::{self, Print};
use lightcone_app::screen::Caption;
use lightcone_app::{LessonMsg, LogFile, Model, Msg, NetworkMsg, Phase, Selection, lesson_file, screen};
use lightcone_course::lesson::{Fact, Measure, Outline, Pick, StepCaption};
use lightcone_course::scenes::{self, Evidence, Finding, RunSpec, Verdict, sandbox};
use lightcone_engine::base::Duration;
use lightcone_engine::sim::{Ended, Engine, Position, Trace};
use lightcone_formats::Options;
use lightcone_import::import;

use super::report;
use super::truth::stops_short;
use super::walk::{Sight, Visit, Walked};
use crate::instruments::{asked, solved};
use crate::players::learner::{answered, wait};
use crate::seeds::is_extended;

/// Maximum number of simulation turns to single-step through in each run.
const MAX_TURNS: usize = 400;

fn guide(model: &mut Model, msgs: &[LessonMsg]) {
    for msg in msgs {
        model.dispatch(Msg::Guide(*msg));
        wait(model);
    }
}

/// A snapshot of the displayed caption, together with the run and the position at which it is shown.
struct Screen {
    caption: Caption,
    spec: RunSpec,
    position: Position,
    has_ended: bool,
    /// Whether the lesson step's captions must be hidden. This is so while its question is unanswered, or
    /// after a counterexample to the learner's fix has been found.
    is_withheld: bool,
    is_miss: bool,
    /// Whether an event has occurred that the lesson step declares to be a failure, with a `harm` line in its
    /// source.
    has_harm: bool,
    /// Number of visible assumption switches that are off, each of which enables a fault.
    switches_off: usize,
}

impl Screen {
    /// Takes a snapshot of the model's caption and run. Returns `None` while the explanation of a
    /// counterexample replaces the caption.
    fn of(model: &Model) -> Option<Self> {
        let is_open = model.guide().asks() && model.guide().phase != Phase::Answered;
        let is_refuted = model.text_to_mend().is_some() && model.shows_search_result();
        let screen = Self {
            caption: screen::caption(model),
            spec: model.spec(),
            position: model.position(),
            has_ended: model.engine().ended().is_some(),
            is_withheld: is_open || is_refuted,
            is_miss: !screen::miss(model).is_empty(),
            has_harm: (model.guide().picture().iter().flat_map(|it| &it.harms))
                .any(|(pick, _)| pick.find(model.trace()).is_some()),
            switches_off: screen::flips(model).iter().filter(|flip| !flip.is_held).count(),
        };
        screen::sentences(model).is_empty().then_some(screen)
    }
}

fn is_same_run(one: &RunSpec, other: &RunSpec) -> bool {
    (one.scene.id, one.seed, one.program(), &one.tape)
        == (other.scene.id, other.seed, other.program(), &other.tape)
        && (one.settings() == other.settings() || one.all_settings() == other.all_settings())
}

/// An independent replay of a run, which uses its own engine instead of the page's session.
#[derive(Default)]
struct Replay(Option<(RunSpec, Engine)>);

impl Replay {
    /// Replays the run up to the position recorded in the given `Screen`. Resumes from the previous call if
    /// possible.
    fn at(&mut self, Screen { spec, position, has_ended, .. }: &Screen) -> &Engine {
        self.0.take_if(|(run, engine)| {
            let is_past = engine.turns() > position.turn || engine.actions_done() > position.actions;
            is_past || engine.ended().is_some() || !is_same_run(run, spec)
        });
        let (_, engine) = self.0.get_or_insert_with(|| (spec.clone(), spec.start()));
        while engine.turns() < position.turn && engine.step().is_ok() {}
        while engine.actions_done() < position.actions && engine.follow_tape().is_ok() {}
        if *has_ended {
            let _ = engine.step();
        }
        engine
    }
}

fn count(trace: &Trace, pick: &Pick) -> f64 {
    let is_named = |event| {
        ["", trace.label_word(event)].contains(&pick.label.as_str()) || trace.label(event) == pick.label
    };
    let is_of_kind = |event| pick.kind.is_none_or(|kind| kind == trace.kind(event));
    let is_there = |event| pick.node.is_none_or(|node| node == trace.node(event));
    trace.events().filter(|&it| is_of_kind(it) && is_there(it) && is_named(it)).count() as f64
}

/// Returns whether a caption's condition holds in `run`. Claims and event counts are evaluated independently
/// of the implementation in [`Fact`].
fn holds<'f>(fact: &Fact, run: &Evidence<'_>, findings: impl Fn() -> &'f [Finding]) -> bool {
    match fact {
        Fact::Claim(id, wanted) => findings().iter().any(|it| {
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

/// Asserts that the displayed caption is the first of `captions` whose conditions hold. Returns its index, or
/// `None` if no caption applies.
///
/// `success` is the index of the goal's success caption, which must not be shown after a failed attempt.
fn assert_expected_caption(
    screen: &Screen,
    engine: &Engine,
    captions: &[StepCaption],
    success: Option<usize>,
    when: &str,
) -> Option<usize> {
    let (shown, findings) = (&screen.caption, OnceCell::new());
    let run = Evidence::new(engine, &screen.spec, engine.ended().is_some_and(Ended::is_over));
    let findings = || findings.get_or_init(|| screen.spec.findings(engine, run.is_over)).as_slice();
    let is_true = |it: &StepCaption| it.conditions().iter().all(|fact| holds(fact, &run, findings));
    let is_withheld = |index| screen.is_withheld || Some(index) == success && screen.is_miss;
    let mut true_ones = captions.iter().enumerate().filter(|(index, it)| !is_withheld(*index) && is_true(it));
    let Some((due, text)) = true_ones.find_map(|(index, it)| Some((index, it.text(&run)?))) else {
        assert!(!captions.iter().any(|it| it.is_worded_as(&shown.text)), "{when}: {shown:?} is not due");
        return None;
    };
    let off = screen.switches_off;
    assert_eq!(
        shown.text,
        if off > 1 { format!("{off} assumptions are turned off. {text}") } else { text },
        "{when}"
    );
    let is_broken = || findings().iter().any(|it| matches!(it.verdict, Verdict::Broken(_)));
    assert!(!shown.is_failure || screen.has_harm || is_broken(), "{when}: {shown:?} is red without harm");
    Some(due)
}

fn assert_current_caption(
    model: &Model,
    captions: &[StepCaption],
    success: Option<usize>,
    when: &str,
) -> Option<usize> {
    let screen = Screen::of(model)?;
    assert_expected_caption(&screen, Replay::default().at(&screen), captions, success, when)
}

/// Returns changes that a learner can make to a step's run: dropping one of the first messages, setting a
/// dial to its minimum or maximum, or enabling a fault. Each is a `[change, undo]` pair, where `undo` reverts
/// the change in a goal step.
fn changes(model: &Model) -> Vec<[Msg; 2]> {
    let (trace, spec) = (model.trace(), model.spec());
    let settings = spec.all_settings();
    let lose = |message| Msg::Network(NetworkMsg::Toggle(trace.message_ref(message, 0)));
    let mut all: Vec<[Msg; 2]> = trace.message_ids().take(6).map(|it| [it, it].map(lose)).collect();
    for name in model.present_run().into_iter().flat_map(|it| &it.controls.settings) {
        if let Ok((_, dial)) = spec.find_dial(name) {
            let own = settings.dials.get(name).copied().unwrap_or(dial.default);
            all.extend(
                [dial.least, dial.most].map(|end| [end, own].map(|value| Msg::Dial(name.clone(), value))),
            );
        }
    }
    let is_held = settings.assume.get("reliable") != Some(&false);
    all.push([false, is_held].map(|held| Msg::Assume("reliable".to_owned(), held)));
    all
}

pub fn a_steps_caption_is_on_screen_exactly_while_its_conditions_hold(sight: &Sight<'_>) {
    if !sight.at.picture.captions.is_empty() {
        assert_current_caption(sight.model, &sight.at.picture.captions, None, "untouched");
    }
}

/// Checks that an answered step's caption stays true of the run on screen. It is checked after each of the
/// possible [`changes`] to the run, and while rewinding by up to 40 turns.
pub fn a_steps_caption_follows_changes_and_steps_back(visit: &mut Visit<'_>) {
    let (at, captions) = (visit.at, &visit.at.picture.captions);
    if captions.is_empty() {
        return;
    }
    let model = visit.answered();
    let success = assert_current_caption(model, captions, None, "answered");
    let state = |model: &Model| {
        let guide = model.guide();
        (model.position(), model.shown_now(), model.engine().ended().is_some(), guide.phase, guide.decides)
    };
    let (run, start, mut was_shown) = (model.spec(), state(model), success.is_some());
    for [change, undo] in changes(model) {
        let when = format!("after {change:?}");
        model.dispatch(change);
        wait(model);
        assert!(matches!(undo, Msg::Network(_)) || !stops_short(model), "{when}: it stops short");
        was_shown |= assert_current_caption(model, captions, success, &when).is_some();
        // Re-entering a step is slow because it previews all its runs, so first try to undo the change.
        let is_back = |model: &Model| state(model) == start && is_same_run(&model.spec(), &run);
        if !is_back(model) && !model.is_by_hand() {
            model.dispatch(if model.guide().task().is_goal() { undo } else { Msg::Guide(LessonMsg::Again) });
            wait(model);
        }
        if !is_back(model) {
            answered(model, at.index, at.step);
        }
    }
    let mut screens = Vec::new();
    for _ in 0..model.position().turn.min(40) {
        screens.extend(Screen::of(model));
        model.dispatch(Msg::StepBack);
        wait(model);
    }
    // Check the earliest snapshot first, so that a single replay covers all of them.
    let mut replay = Replay::default();
    for screen in screens.iter().rev() {
        let when = format!("back at turn {}", screen.position.turn);
        was_shown |= assert_expected_caption(screen, replay.at(screen), captions, success, &when).is_some();
    }
    assert!(was_shown || at.step.run.is_none(), "no caption was ever shown");
}

/// Returns the current caption if it describes an event and is not a brief, plain sentence of at most ten
/// words.
fn wordy(model: &Model) -> Option<String> {
    let caption = screen::caption(model);
    let text = &caption.text;
    let is_told_otherwise = caption.is_failure
        || matches!(model.view.selection, Selection::Event(_))
        || !screen::sentences(model).is_empty()
        || model.guide().picture().is_some_and(|it| it.captions.iter().any(|it| it.is_worded_as(text)));
    let is_brief = (1..=10).contains(&text.split_whitespace().count())
        && text.chars().count() <= 120
        && !text.contains(['(', ')', '[', ']', '{', '}', '\n'])
        && !text.contains(" records ")
        && !text.contains("“”");
    (!is_brief && !is_told_otherwise).then(|| text.clone())
}

/// Single-steps through the run from its start, and returns up to three event captions that are too long or
/// malformed, each prefixed with `at`.
fn wordy_captions(model: &mut Model, at: &str) -> Vec<String> {
    let mut failed = BTreeSet::new();
    model.dispatch(Msg::Seek(0));
    wait(model);
    for _ in 0..MAX_TURNS {
        let before = model.position();
        model.dispatch(Msg::Step);
        failed.extend(wordy(model).map(|text| format!("{at}: {text}")));
        if model.position() == before {
            break;
        }
    }
    failed.into_iter().take(3).collect()
}

#[test]
#[ignore = "slow"]
fn of_the_course_event_captions_have_at_most_ten_words() {
    let mut failed = Vec::new();
    for (nth, scene) in scenes::ALL.iter().enumerate() {
        let mut model = crate::lab::with_tools(scene);
        failed.extend(wordy_captions(&mut model, scene.id));
        if !nth.is_multiple_of(3) && !is_extended() {
            continue;
        }
        // Repeat with another seed and with two faults that vary from scene to scene.
        model.dispatch(Msg::Seed((1_000 + nth).to_string()));
        for fault in [nth, nth / 2 + 5] {
            let all = lightcone_faults::ALL;
            model.dispatch(Msg::Assume(all[fault % all.len()].id.to_owned(), false));
            wait(&mut model);
        }
        failed.extend(wordy_captions(&mut model, &format!("{} at seed {}", scene.id, 1_000 + nth)));
    }
    report(&failed);
}

pub fn program_captions_have_at_most_ten_words(lesson: &Walked) -> Vec<String> {
    let text = std::fs::read_to_string(crate::course::lesson_path(lesson.topic.id)).expect("a lesson");
    let mut failed = Vec::new();
    for (program, nth) in Outline::of(&text).programs.iter().zip(1..=2) {
        let mut model = Model::new(&sandbox::SCENE);
        model.run_program(program, true);
        failed.extend(wordy_captions(&mut model, &format!("program {nth}")));
    }
    failed
}

fn of_log(bytes: &[u8]) -> Option<Model> {
    let executions = import(bytes, &Options::default()).ok()?.executions;
    let mut model = Model::new(scenes::OPENING);
    model.open_log(LogFile { title: "log".to_owned(), format: "any".to_owned(), executions });
    Some(model)
}

#[test]
fn captions_of_imported_events_omit_the_payload() {
    let (mut failed, mut read) = (Vec::new(), 0);
    for file in lightcone_pack::files::list_folder("tests/logs").expect("the samples") {
        let path = file.expect("a file").path();
        if let Some(mut model) = of_log(&std::fs::read(&path).expect("a sample")) {
            failed.extend(wordy_captions(&mut model, &path.display().to_string()));
            read += 1;
        }
    }
    report(&failed);
    assert!(read >= 25, "{read}");
    for (line, told) in [
        ("[INFO] stored (key=3, value=[1, 2]) on disk", "a: stored on disk."),
        ("{\"op\": {\"put\": 1}}", "a has a local event."),
        ("one two three four five six seven eight nine ten", "a: one two three four five…"),
        ("größer) als (nie geschlossen", "a: größer als."),
    ] {
        let model =
            of_log(format!("a {{\"a\":1}}\nbegins\na {{\"a\":2}}\n{line}\n").as_bytes()).expect("a log");
        assert_eq!(screen::caption(&model).text, told);
    }
}

/// Opens a one-step lesson on the `thruster` scene, with `lines` appended to its `run` block, and plays the
/// step to its end.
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
fn result_caption_is_shown_until_the_user_steps_through_events() {
    let keys = "set: thruster.remedy = keys, in one step\n";
    let overtaken = "set: thruster.commands = 3; thruster.remedy = set, not add; thruster.lost = nothing\n\
                     set: delay send \"burn 2\" at G by 1.4 s\n";
    for (remedy, lines, text, is_red) in [
        ("", "until: the end", "Vega: one command, two burns.", true),
        ("", "until: the end\ncaption if burns-once breaks: {count \"burned\"} burns.", "2 burns.", true),
        // A claim that defines no failure only describes the run, so the caption takes its colour from the
        // diagram.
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
    model.dispatch(Msg::Step);
    assert_eq!(screen::caption(&model).text, "Kourou decides “done 1”.");
}

#[test]
fn caption_about_a_satisfied_property_is_not_red_when_another_property_is_violated() {
    for (condition, is_red) in [("pays-once holds", false), ("count send > 0", true)] {
        let caption = screen::caption(&with_text(&format!(
            "# Own\n\nscene: fallacies\n\n## Look {{#look}}\n\n```run\nset: drop send \"goods 2\" at shop\n\
             until: the end\ncaption if {condition}: Paid.\n```\n"
        )));
        assert_eq!((caption.text.as_str(), caption.is_failure), ("Paid.", is_red), "{condition}");
    }
}

#[test]
fn linter_reports_invalid_unreachable_and_overlong_captions() {
    let long = format!("caption if burns-once breaks: {}", "word ".repeat(19));
    for (line, says) in [
        ("caption if burns-once holds if thruster.lost = nothing: No.", "refers to another run"),
        (
            "caption if burns-once breaks; alike at G with seed = 2; thruster.window = 2: No.",
            "refers to another run",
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
fn result_caption_is_hidden_until_the_question_is_answered() {
    let mut model = asked("thruster", "silence");
    let due = screen::caption(&solved("thruster", "silence")).text;
    assert_eq!(due, "Kourou observes exactly the same in both runs.");
    for msg in [LessonMsg::Calm(false), LessonMsg::Choose(0), LessonMsg::Commit] {
        model.dispatch(Msg::Guide(msg));
    }
    while model.guide().phase != Phase::Answered {
        assert_ne!(screen::caption(&model).text, due);
        model.dispatch(Msg::Tick { passed: Duration::millis(50), turns_most: 8 });
    }
    assert_eq!(screen::caption(&model).text, due);

    let lesson = crate::course::lesson("thruster");
    let printed = |print| paper::step(&lesson, 0, print).expect("a step").caption;
    assert!(printed(Print::Key) == due && printed(Print::Worksheet) != due);
}

#[test]
#[ignore = "slow"]
fn caption_stays_visible_while_a_long_run_is_recomputed() {
    let turns = |scene: &&'static scenes::Scene| {
        lightcone_course::lesson::Until::End.reach(&RunSpec::of(scene)).map(|it| it.engine.turns())
    };
    let longest = scenes::ALL.iter().copied().max_by_key(turns).expect("a scene").id;
    let text = &format!(
        "# Own\n\nscene: {longest}\n\n## Look {{#look}}\n\n```run\nuntil: the end\ncaption if count send > 0: Sent.\n```\n"
    );
    let mut model = Model::new(scenes::OPENING);
    guide(&mut model, &[LessonMsg::Show(true), LessonMsg::Calm(true)]);
    model.begin_lesson(lesson_file::read("own.md", text).unwrap_or_else(|bad| panic!("{bad}")), None);
    wait(&mut model);
    model.dispatch(Msg::Assume("transport-cost".to_owned(), false));
    assert!(model.works_unseen(), "the rerun of {longest} takes several frames: {:?}", model.position());
    while model.is_moving() {
        assert_eq!(screen::caption(&model).text, "Sent.");
        model.dispatch(Msg::Tick { passed: Duration::millis(16), turns_most: 500 });
    }
}

#[test]
fn caption_names_only_the_cones_that_contain_a_visible_event() {
    for step in ["write-later", "cross-again"] {
        let mut model = asked("crossed-letters", step);
        let caption = screen::caption(&model).text;
        assert!(caption.ends_with("This event's causal future is amber."), "{caption}");
        let trace = model.trace();
        let arrival = trace.message_ids().find_map(|it| trace.first_arrival(it)).expect("an arrival");
        model.dispatch(Msg::Select(Selection::Event(arrival)));
        assert!(screen::caption(&model).text.contains("causal past is blue"));
    }
}
