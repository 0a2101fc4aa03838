//! Tests guided lessons without a browser, playing each to its end with the controls that its steps offer.

use lightcone_analysis::history::Level;
use lightcone_app as app;
use lightcone_app::{CellRun, LessonMsg, Model, Msg, Phase, Quizzing, Selection, screen};
use lightcone_course::lesson::Lesson;
use lightcone_course::scenes::{self, Scene};
use lightcone_diagram as diagram;
use lightcone_engine::base::{Duration, MessageId, TrueTime};

use crate::lessons::pictures::learner;

/// The duration of one animation frame.
const FRAME: Duration = Duration::millis(16);

fn lesson(scene: &'static Scene) -> Option<Lesson> {
    let name = format!("www/lessons/{}.md", scene.id);
    let text = std::fs::read_to_string(&name).expect("every scene has a lesson");
    Lesson::parse(&name, &text, scene).ok()
}

/// Returns a model at the start of the scene's lesson, or `None` if the lesson does not parse.
fn begun(scene: &'static Scene) -> Option<Model> {
    let lesson = lesson(scene)?;
    let mut model = Model::new(scene);
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.begin_lesson(lesson, None);
    Some(model)
}

/// Advances frame by frame until playback stops, and returns the elapsed time.
pub fn watch(model: &mut Model) -> Duration {
    let mut passed = Duration::ZERO;
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: FRAME, turns_most: 64 });
        passed = passed + FRAME;
        assert!(passed < Duration::secs(60), "it still moves: {}", model.status());
    }
    passed
}

/// Applies the settings and actions of `solution` through the UI, as a learner would.
pub fn solve(model: &mut Model, solution: &scenes::RunSpec) {
    for (dial, value) in &solution.settings().dials {
        model.dispatch(Msg::Dial(dial.clone(), *value));
    }
    for (fault, held) in &solution.settings().assume {
        model.dispatch(Msg::Assume(fault.clone(), *held));
    }
    for action in crate::players::learner::solve_by_hand(model) {
        if let Some(msg) = crate::lessons::network_msg(&action.act).filter(|_| model.beat().is_none()) {
            model.dispatch(msg);
            continue;
        }
        model.dispatch(Msg::Seek(action.after_turn));
        model.dispatch(Msg::Act(action.act.clone()));
    }
    // In a turn-based step, the learner keeps pressing the step's button after acting on a message.
    watch(model);
    while model.guide().phase == Phase::Asked && model.beat().is_some() && !model.is_played_out() {
        model.dispatch(Msg::Guide(LessonMsg::Commit));
        watch(model);
    }
}

/// Answers correctly, presses Next immediately and restarts the step. Asserts that the answer still earned
/// its point.
fn answer_and_leave(model: &mut Model, name: &str) {
    let (view, id) = (screen::step(model).expect("a step"), model.guide().step_id().to_owned());
    let choices = &model.guide().present().expect("a step").text.choices;
    let right = choices.iter().position(|choice| choice.is_right).expect("a right answer");
    let answer = match model.picks().get(right) {
        _ if right < view.choices.len() => vec![LessonMsg::Choose(right), LessonMsg::Commit],
        Some(&Some(event)) => vec![LessonMsg::Pick(event)],
        _ => panic!("{name}: the right answer is not offered"),
    };
    for msg in answer.into_iter().chain([LessonMsg::Visit(view.step + 1), LessonMsg::Step(view.step)]) {
        model.dispatch(Msg::Guide(msg));
    }
    assert!(model.guide().progress.has_point(model.lesson_id(), &id), "{name}: Next keeps the answer");
    watch(model);
}

#[test]
fn first_lesson_of_each_part_can_be_completed_using_only_the_visible_controls() {
    for part in lightcone_course::lesson::syllabus::PARTS {
        complete_with_visible_controls(&part.topics[0]);
    }
}

#[test]
#[ignore = "slow"]
fn every_lesson_can_be_completed_using_only_the_visible_controls() {
    let mut played = 0;
    for topic in lightcone_course::lesson::syllabus::topics() {
        complete_with_visible_controls(topic);
        played += 1;
    }
    assert!(played >= 2, "{played} lessons");
}

/// Plays a lesson to its end, and checks what each step shows and records.
fn complete_with_visible_controls(topic: &lightcone_course::lesson::syllabus::Topic) {
    let lesson = crate::course::lesson(topic.id);
    let (mut model, steps) = (crate::course::opening(&lesson), lesson.steps.clone());
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.begin_lesson(lesson, None);
    for (index, step) in steps.iter().enumerate() {
        let name = format!("{} step {}", topic.id, index + 1);
        model.dispatch(Msg::Guide(LessonMsg::Step(index)));
        let asks = !step.text.choices.is_empty();
        if asks {
            assert_eq!(model.guide().told.result, "", "{name}: nothing is said before the answer");
            assert!(watch(&mut model) <= Duration::millis(4_100), "{name}: the way to the question is short");
            assert_eq!(model.guide().phase, Phase::Asked, "{name}");
            answer_and_leave(&mut model, &name);
            let wrong = step.text.choices.iter().position(|choice| !choice.is_right).expect("a wrong answer");
            model.dispatch(Msg::Guide(LessonMsg::Commit));
            assert_eq!(model.guide().phase, Phase::Asked, "{name}: no answer was picked");
            model.dispatch(Msg::Guide(LessonMsg::Choose(wrong)));
        }
        if step.task.problem().is_some() {
            crate::hand_in::problems::solve(&mut model, &[]);
        }
        let is_puzzle = app::puzzle_step::spec(&model).is_some();
        if is_puzzle {
            assert_eq!(model.guide().phase, Phase::Asked, "{name}: it is to be found out");
            crate::players::learner::answer(&mut model, step);
        }
        let has_task = step.run.as_ref().is_some_and(|shown| shown.controls.button.is_some());
        if asks || has_task {
            watch(&mut model);
            model.dispatch(Msg::Guide(LessonMsg::Commit));
        }
        let solution = step.task.solution();
        if let Some(solution) = solution {
            watch(&mut model);
            assert_eq!(model.guide().phase, Phase::Asked, "{name}: it is to be found out");
            let view = screen::step(&model).expect("a step");
            assert!(view.next.is_none() && view.way_around.is_some(), "{name}: a task can be left");
            solve(&mut model, solution);
        }
        assert!(watch(&mut model) <= Duration::millis(12_100), "{name}: the answer comes in time");
        assert_eq!(model.guide().phase, Phase::Answered, "{name}: {}", model.status());
        let has_point = model.guide().progress.has_point(topic.id, model.guide().step_id());
        assert!((solution.is_none() && !is_puzzle) || has_point, "{name}: the solution earns the point");
        if let Some(shown) = &step.run {
            let is_selected = matches!(model.view.selection, Selection::Event(_));
            assert_eq!(is_selected, shown.picture.select.is_some(), "{name}");
        }
        // Steps have different nodes, and the session must be restorable after each one.
        let restored = app::restore(&app::save(&model));
        assert_eq!(restored.err(), None, "{name}: the saved session cannot be restored");
    }
    assert!(model.guide().progress.way(topic.id).is_done(), "{}", topic.id);
}

#[test]
fn lesson_shows_feedback_when_a_game_ends_without_reaching_the_goal() {
    const GAME: &str = "# Two generals\n\n## Capture one.\n\n```run\nset: two-generals.acknowledgements = 4\n\
        button: Send the next\nbeat: send \"messenger\"\nuntil: both-or-neither breaks\n\
        solved by: drop send \"messenger 5\" at A\nmiss: Both decide alike.\n\
        asked at: send \"messenger 1\" at A\n```\n";
    let scene = scenes::find("two-generals").expect("a scene");
    let mut model = Model::new(scene);
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.begin_lesson(Lesson::parse("game.md", GAME, scene).expect("a lesson"), None);
    watch(&mut model);
    let first = model.engine().in_flight()[0].name;
    model.dispatch(Msg::Act(lightcone_engine::sim::Act::Drop(first)));
    while !model.is_played_out() {
        assert_eq!(screen::miss(&model), "", "it is not over");
        model.dispatch(Msg::Guide(LessonMsg::Commit));
        watch(&mut model);
    }
    assert_eq!(model.guide().phase, Phase::Asked, "both stay");
    assert!(screen::miss(&model).contains("alike"), "{}", screen::miss(&model));
}

#[test]
fn pressing_the_main_button_after_losing_restarts_the_game() {
    let mut model = learner("released/undecided");
    model.dispatch(Msg::Guide(LessonMsg::Step(crate::course::step_index("released/undecided", "adversary"))));
    watch(&mut model);
    let beginning = model.position();
    while !model.is_played_out() {
        model.dispatch(Msg::Guide(LessonMsg::Commit));
        watch(&mut model);
    }
    assert!(model.engine().next_at().is_some(), "they have agreed, and would go on talking");
    model.dispatch(Msg::Guide(LessonMsg::Commit));
    watch(&mut model);
    assert_eq!(model.position(), beginning);
}

#[test]
fn shared_game_resumes_at_its_saved_position() {
    let mut model = learner("released/undecided");
    model.dispatch(Msg::Guide(LessonMsg::Step(crate::course::step_index("released/undecided", "adversary"))));
    watch(&mut model);
    model.dispatch(Msg::Guide(LessonMsg::Commit));
    watch(&mut model);
    let (score, link) = (screen::score(&model), model.link().write());
    let mut other = learner("released/undecided");
    other.play_from(&link);
    other.dispatch(Msg::Guide(LessonMsg::Step(crate::course::step_index("released/undecided", "adversary"))));
    assert!(score.is_some() && other.position() == model.position(), "{score:?}");
    assert_eq!((screen::score(&other), other.guide().phase), (score, Phase::Asked));
    // The shared position applies only once: reopening the step restarts it.
    other.dispatch(Msg::Guide(LessonMsg::Step(crate::course::step_index("released/undecided", "adversary"))));
    assert!(other.position() < model.position());
}

#[test]
fn text_only_lesson_step_keeps_showing_the_snapshot_from_the_previous_step() {
    let mut model = begun(scenes::find("audit").expect("a scene")).expect("a lesson");
    let mut lesson = lesson(model.scene()).expect("a lesson");
    lesson.steps.retain(|step| step.run.as_ref().is_none_or(|shown| shown.picture.cut.is_some()));
    let last = lesson.steps.len() - 1;
    assert!(lesson.steps[last].run.is_none());
    // Make the summary a plain text step, since the step that it ends on has moved.
    lesson.steps[last].ending = None;
    model.begin_lesson(lesson, Some(last));
    assert!(model.view.cut.is_some() && screen::is_cut_of_step(&model));
}

#[test]
fn event_chosen_as_an_answer_becomes_the_diagram_selection() {
    for nth in 0..2 {
        let mut model = begun(scenes::find("crossed-letters").expect("a scene")).expect("a lesson");
        watch(&mut model);
        let letter = model.picks()[nth].expect("it has been sent");
        model.dispatch(Msg::Guide(LessonMsg::Pick(letter)));
        watch(&mut model);
        assert_eq!(model.view.selection, Selection::Event(letter));
    }
}

#[test]
fn answering_a_question_outside_guided_mode_runs_the_simulation() {
    let scene = scenes::find("thruster").expect("a scene");
    let mut model = Model::new(scene);
    model.begin_lesson(lesson(scene).expect("a lesson"), None);
    model.dispatch(Msg::Guide(LessonMsg::Choose(0)));
    model.dispatch(Msg::Guide(LessonMsg::Commit));
    watch(&mut model);
    assert_eq!(model.guide().phase, Phase::Answered);
    let burns = model.trace().events().filter(|&event| model.trace().label_word(event) == "burn").count();
    assert!(burns > 1, "the command has been sent and received");
}

#[test]
fn dragging_a_message_updates_whether_the_goal_is_met() {
    let mut model = begun(scenes::find("crossed-letters").expect("a scene")).expect("a lesson");
    watch(&mut model);
    let picks: Vec<_> = model.picks();
    assert_eq!(picks.len(), 2);
    model.dispatch(Msg::Guide(LessonMsg::Pick(picks[0].expect("it has been sent"))));
    assert_eq!(model.guide().phase, Phase::Asked, "neither ring is the right answer, so a tap is none");
    model.dispatch(Msg::Guide(LessonMsg::Choose(2)));
    model.dispatch(Msg::Guide(LessonMsg::Commit));
    watch(&mut model);
    assert!(model.guide().told.result.starts_with("Neither"), "{:?}", model.guide().told);
    model.dispatch(Msg::Guide(LessonMsg::Step(1)));
    watch(&mut model);
    let (letter, dial) = model.draggable().expect("his letter");
    let frame = model.guide().frame;
    for (later, phase) in
        [(20, Phase::Asked), (45, Phase::Answered), (30, Phase::Asked), (60, Phase::Answered)]
    {
        model.dispatch(Msg::Dial(dial.clone(), later * 1_000_000));
        assert_eq!(model.guide().phase, phase, "{later} ms");
        assert!(
            model
                .draggable()
                .is_some_and(|(event, _)| model.trace().node(event) == model.trace().node(letter))
        );
        assert_eq!(model.guide().frame, frame, "the picture stays where it is");
    }
}

#[test]
fn the_causal_future_does_not_follow_a_message_that_the_lesson_hides() {
    let mut model = begun(scenes::find("crossed-letters").expect("a scene")).expect("a lesson");
    model.dispatch(Msg::Guide(LessonMsg::Step(2)));
    watch(&mut model);
    let letter = model.trace().message_ref(MessageId(0), 0);
    model.dispatch(Msg::Network(app::NetworkMsg::Delay(letter, Duration::millis(250))));
    watch(&mut model);
    let (trace, sent) = (model.trace(), model.trace().sent(MessageId(0)).unwrap());
    let read = trace.first_arrival(MessageId(0)).expect("the letter arrives");
    assert_eq!(trace.label(trace.previous(read).unwrap()), "answer", "a hidden message overtakes the letter");

    let mut view = model.lesson_view((1_200.0, 500.0), false);
    (view.selection, view.window) = (Selection::Event(sent), None);
    let mut index = diagram::Index::new();
    index.follow(trace, view.drawn_axis());
    let source = diagram::Source::new(trace, &index, model.causality());
    let picture = diagram::stage(&source, &view, &diagram::Staging::default()).picture;
    let starts = picture.bands.iter().filter(|it| it.kind == diagram::BandKind::Future).map(|it| it.at.x);
    let arrival = picture.dots.iter().find(|dot| dot.event == read).expect("a dot").at.x;
    assert!((starts.fold(0.0, f64::max) - arrival).abs() < 1.0);

    // Only the two letters are shown, each with its send and its receive.
    assert_eq!(screen::event_name(&model, read), "Bob · 2");
    assert_eq!(screen::Eyes::of(&model).cones(&model, sent), (0, 2, 1));
}

#[test]
fn slider_value_is_graded_only_when_the_drag_ends() {
    let mut model = learner("cascade");
    model.dispatch(Msg::Guide(LessonMsg::Step(crate::course::step_index("cascade", "bulkhead"))));
    let mut drag_through = |limits: &[i64]| {
        app::drag::set(&mut model, true);
        for limit in limits {
            model.dispatch(Msg::Dial("cascade.share".to_owned(), *limit));
            watch(&mut model);
            assert_eq!(model.guide().phase == Phase::Answered, *limit == 3);
        }
        app::drag::set(&mut model, false);
        let evidence = model.guide().progress.evidence("cascade", "bulkhead").to_owned();
        (evidence, screen::step(&model).expect("a step").next.is_some())
    };
    assert_eq!(drag_through(&[8, 3, 2]), (String::new(), false));
    let solved = drag_through(&[3]);
    assert_eq!(solved, ("run cascade.share=3".to_owned(), true));
    assert_eq!(drag_through(&[2]), solved, "a point that was earned stays");
}

#[test]
fn crashing_a_node_after_the_simulation_ends_reruns_it_with_the_node_down() {
    use lightcone_engine::sim::{Act, NodeStatus};
    for backend in ["W2", "W3"] {
        let mut model = learner("chaos-day");
        let node = model.scene().node_named(backend).expect("a backend");
        let end = model.shown_now();
        for (act, status, phase) in [
            (Act::Crash(node), NodeStatus::Down, Phase::Answered),
            (Act::Restart(node), NodeStatus::Up, Phase::Asked),
        ] {
            model.dispatch(Msg::Act(act));
            watch(&mut model);
            assert_eq!((model.engine().status(node), model.guide().phase), (status, phase), "{backend}");
            assert_eq!(model.shown_now(), end);
        }
        assert!(model.guide().progress.evidence("chaos-day", "break").starts_with("run acts="));
    }
}

#[test]
fn results_appear_immediately_when_reduced_motion_is_enabled() {
    let mut model = begun(scenes::find("thruster").expect("a scene")).expect("a lesson");
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    model.dispatch(Msg::Guide(LessonMsg::Step(0)));
    assert!(!model.is_moving());
    model.dispatch(Msg::Guide(LessonMsg::Choose(2)));
    model.dispatch(Msg::Guide(LessonMsg::Commit));
    assert_eq!((model.is_moving(), model.guide().phase), (false, Phase::Answered));
}

#[test]
fn property_violations_are_hidden_while_a_question_is_unanswered() {
    let calm = |scene| {
        let mut model = learner(&format!("448f7403/{scene}"));
        model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
        model.dispatch(Msg::Guide(LessonMsg::Step(0)));
        model
    };
    let says = |model: &Model| model.broken().into_iter().map(|broken| broken.says).collect::<Vec<_>>();
    let mut model = calm("phone-call");
    assert!(says(&model).is_empty());
    model.dispatch(Msg::Guide(LessonMsg::Step(2)));
    assert_eq!(
        (model.guide().phase, says(&model)),
        (Phase::Asked, vec!["turns before its wheels are off".to_owned()])
    );

    let mut model = calm("vendor");
    model.dispatch(Msg::Guide(LessonMsg::Step(crate::course::step_index("448f7403/vendor", "available"))));
    assert!(!model.lesson_overlays().contains(&"bands"), "B's read was old, and that is the question");
    model.dispatch(Msg::Guide(LessonMsg::Choose(0)));
    model.dispatch(Msg::Guide(LessonMsg::Commit));
    assert!(model.lesson_overlays().contains(&"bands"));
}

/// Answers every question of the step's quiz with the choice at index `answer`, and returns the number of
/// questions.
fn quizzed(model: &mut Model, answer: usize) -> usize {
    let seen: Vec<_> = model.trace().events().collect();
    let mut asked = 0;
    let mut pairs = Vec::new();
    loop {
        model.dispatch(Msg::Quiz(Quizzing::Ask(seen.clone())));
        let Some(view) = screen::quiz(model) else { return asked };
        let mut pair: Vec<_> = screen::quiz_marks(model).into_iter().map(|(event, _)| event).collect();
        pair.sort_unstable();
        assert!(pair.len() < 2 || !pairs.contains(&pair), "no pair is asked about twice: {pair:?}");
        pairs.push(pair);
        assert_eq!((view.given, view.says.as_str()), (None, ""), "nothing is told before the answer");
        assert!(!matches!(model.view.selection, Selection::Event(_)), "no cone answers it");
        model.dispatch(Msg::Quiz(Quizzing::Answer(answer)));
        let view = screen::quiz(model).expect("the answer is shown");
        assert_eq!(view.given.map(|(given, _)| given), Some(answer));
        assert!(!view.says.is_empty(), "{}", view.asks);
        asked += 1;
    }
}

fn at_released_quiz(id: &str, step: &str) -> Model {
    let (mut model, file) =
        (begun(scenes::find(id).expect("a scene")).expect("a lesson"), format!("released/{id}"));
    model.begin_lesson(crate::course::lesson(&file), Some(crate::course::step_index(&file, step)));
    watch(&mut model);
    model
}

#[test]
fn quiz_points_out_a_forgotten_clock_increment() {
    let mut named = 0;
    for answer in 0..4 {
        let mut model = at_released_quiz("clock-sync", "stamp-by-hand");
        for _ in 0..3 {
            model.dispatch(Msg::Quiz(Quizzing::Ask(model.trace().events().collect())));
            model.dispatch(Msg::Quiz(Quizzing::Answer(answer)));
            let view = screen::quiz(&model).expect("a question");
            let is_one_less = view.given == Some((answer, answer + 1));
            assert_eq!(view.says.contains("did not increment the clock"), is_one_less, "{}", view.says);
            named += usize::from(is_one_less);
        }
    }
    assert!(named > 0);
}

#[test]
fn quiz_feedback_names_the_specific_mistake_in_a_wrong_answer() {
    for (id, given, right, says) in [
        ("audit", 0, 1, "is received inside the cut, but sent outside"),
        ("audit", 1, 0, "is in flight, and a consistent cut allows that"),
        ("crossed-letters", 0, 2, "Being drawn earlier does not mean “happened before”"),
    ] {
        let (mut model, mut named) = (at_released_quiz(id, "quiz"), 0);
        for _ in 0..30 {
            model.dispatch(Msg::Quiz(Quizzing::Ask(model.trace().events().collect())));
            model.dispatch(Msg::Quiz(Quizzing::Answer(given)));
            if let Some(view) = screen::quiz(&model).filter(|view| view.says.contains(says)) {
                assert_eq!(view.given, Some((given, right)), "{}", view.says);
                assert!(!view.says.contains("  "), "the message has no name: {}", view.says);
                named += 1;
            }
        }
        assert!(named > 0, "{says}");
    }
}

#[test]
fn taking_a_quiz_does_not_change_the_simulation() {
    for (id, step, questions) in
        [("crossed-letters", "quiz", 4), ("clock-sync", "stamp-by-hand", 3), ("audit", "quiz", 3)]
    {
        let mut model = at_released_quiz(id, step);
        let (view, hash) = (model.view.clone(), model.trace().hash());
        assert_eq!(quizzed(&mut model, 0), questions, "{id}");
        assert_eq!((&model.view, model.trace().hash()), (&view, hash));
        // Moving to another position in the run dismisses the question.
        model.dispatch(Msg::Quiz(Quizzing::Ask(model.trace().events().collect())));
        assert!(screen::quiz(&model).is_some());
        model.dispatch(Msg::StepBack);
        assert_eq!(screen::quiz(&model), None);
    }
}

/// Opens a step of the released `promises` lesson with animations enabled.
fn in_released_promises(step: &str) -> Model {
    let mut model = learner("d223fa9d/promises");
    model.dispatch(Msg::Guide(LessonMsg::Calm(false)));
    model.dispatch(Msg::Guide(LessonMsg::Step(crate::course::step_index("d223fa9d/promises", step))));
    model
}

#[test]
fn lesson_step_completes_even_if_a_parameter_changes_during_playback() {
    let mut model = in_released_promises("every-order");
    model.dispatch(Msg::Tick { passed: FRAME, turns_most: 64 });
    assert_eq!(model.guide().phase, Phase::Playing, "it has only begun");
    model.dispatch(Msg::Dial("promises.store".to_owned(), 0));
    watch(&mut model);
    assert_eq!(model.guide().phase, Phase::Answered);
    assert!(screen::search(&model).is_some() && screen::step(&model).is_some_and(|step| step.next.is_some()));
}

#[test]
fn selecting_a_table_cell_switches_to_the_consistency_level_of_that_column() {
    let mut model = in_released_promises("local-reads");
    for (column, level) in [(0, Level::Linearizable), (1, Level::Sequential), (2, Level::Causal)] {
        model.dispatch(Msg::Guide(LessonMsg::Cell(CellRun { row: 1, column, seed: None })));
        assert_eq!(model.lesson_level(), level);
    }
}

#[test]
fn seeking_never_overshoots_the_requested_time() {
    let lesson = crate::course::lesson("released/real-causes");
    let (mut model, place) = (Model::new(lesson.scene), lesson.ids.place("other-causes").expect("a step"));
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.begin_lesson(lesson, Some(place));
    watch(&mut model);
    for instant in (0..150).map(|tenth| TrueTime::ZERO + Duration::millis(100 * tenth)) {
        model.dispatch(Msg::Guide(LessonMsg::Look(instant)));
        assert!(
            model.engine().now() <= instant,
            "asked for {instant}, it stands at {}",
            model.engine().now()
        );
    }
}

#[test]
fn resetting_the_simulation_marks_a_solved_task_as_unsolved() {
    let lesson = crate::course::lesson("released/fallacies");
    let (mut model, place) = (Model::new(lesson.scene), lesson.ids.place("pay-twice").expect("a step"));
    model.begin_lesson(lesson, Some(place));
    let flip = Msg::Assume("secure".to_owned(), false);
    for (msg, phase) in [(flip, Phase::Asked), (Msg::ToEnd, Phase::Answered), (Msg::Reset, Phase::Asked)] {
        model.dispatch(msg);
        watch(&mut model);
        assert_eq!(model.guide().phase, phase);
    }
}

/// Returns a snapshot of the current lesson step for equality checks. It covers the text, run, playback
/// position, caption, and the solution recorded for grading.
pub fn seen(model: &Model) -> impl PartialEq + std::fmt::Debug + use<> {
    let (view, spec) = (screen::step(model).expect("a step"), model.spec());
    let evidence = model.guide().progress.evidence(model.lesson_id(), model.guide().step_id()).to_owned();
    let text = (view.phase, view.heading, view.text, view.outcome, screen::miss(model));
    (model.position(), screen::caption(model), evidence, text, spec.settings().clone(), spec.tape)
}

#[test]
fn work_on_a_lesson_step_is_kept_after_navigating_away_and_back() {
    let (mut model, lesson) =
        (learner("d223fa9d/two-generals"), crate::course::lesson("d223fa9d/two-generals"));
    model.dispatch(Msg::Guide(LessonMsg::Visit(2)));
    let fresh = seen(&model);
    model.dispatch(Msg::Dial("two-generals.acknowledgements".to_owned(), 2));
    let tried = seen(&model);
    assert!(tried != fresh && !model.is_step_resumed());

    model.dispatch(Msg::Guide(LessonMsg::Visit(6)));
    model.open_lesson("thruster");
    model.begin_lesson(crate::course::lesson("thruster"), Some(0));
    model.dispatch(Msg::Guide(LessonMsg::Visit(2)));
    assert!(!model.is_step_resumed(), "the other lesson's step of that number is untouched");
    model.open_lesson("two-generals");
    model.begin_lesson(lesson, Some(6));
    model.dispatch(Msg::Guide(LessonMsg::Visit(2)));
    assert_eq!((seen(&model), model.is_step_resumed()), (tried, true));

    model.dispatch(Msg::Guide(LessonMsg::Step(2)));
    assert_eq!((seen(&model), model.is_step_resumed()), (fresh, false));
}
