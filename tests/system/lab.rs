//! Tests of the Lab (the page with all controls): its scene menu, playback, claims, and lessons opened in it.

use std::collections::BTreeSet;

use lightcone_app::lab::forecast::Forecast;
use lightcone_app::lab::{actions, choose, claims, clock, continued, effect, menu, partition, undo};
use lightcone_app::picture::PictureCache;
use lightcone_app::play::{Dares, PlayMsg, Playground};
use lightcone_app::{LessonMsg, Model, Msg, PageMsg, Panel, Selection, screen};
use lightcone_course::lesson::syllabus;
use lightcone_course::scenes::shop::Flip;
use lightcone_course::scenes::{self, RunSpec, Verdict, harms};
use lightcone_diagram::Hit;
use lightcone_engine::base::Duration;
use lightcone_engine::sim::{Act, EventKind};

use crate::instruments::{DESKTOP, PHONE, texts};

/// Yields a model for each lesson with a step that hides some nodes' lanes. Each model has opened that step
/// and then switched to the Lab.
fn after_hiding_lanes() -> impl Iterator<Item = Model> {
    syllabus::topics().filter_map(|topic| {
        let lesson = crate::course::lesson(topic.id);
        let hides = |step: &lightcone_course::lesson::Step| {
            step.run.as_ref().is_some_and(|it| !it.picture.lanes.is_empty()) && !step.task.follows_learner()
        };
        let step = lesson.steps.iter().position(hides)?;
        let mut model = crate::course::opening(&lesson);
        model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
        model.dispatch(Msg::Guide(LessonMsg::Show(true)));
        model.begin_lesson(lesson, Some(step));
        model.dispatch(Msg::Guide(LessonMsg::Show(false)));
        Some(model)
    })
}

#[test]
#[ignore = "slow"]
fn nodes_hidden_by_a_lesson_stay_hidden_until_the_user_modifies_the_run() {
    let mut checked = 0;
    for mut model in after_hiding_lanes() {
        let (id, of_step) = (model.scene().id, model.view.lanes.clone());
        model.dispatch(Msg::StepBack);
        assert!(!model.has_left_lesson() && model.view.lanes == of_step, "{id}: it is still the step's run");
        let is_held = model.engine().fault("transport-cost").is_none_or(|(is_held, _)| is_held);
        model.dispatch(Msg::Assume("transport-cost".to_owned(), !is_held));
        assert!(model.has_left_lesson(), "{id}");
        assert_eq!(model.view.lanes, Model::new(model.scene()).view.lanes, "{id}");
        model.dispatch(Msg::Guide(LessonMsg::Step(model.guide().step)));
        assert!(!model.has_left_lesson() && model.view.lanes == of_step, "{id}: the step is back");
        checked += 1;
    }
    assert!(checked > 5, "{checked}");
}

#[test]
fn opening_a_link_to_a_purchase_highlights_the_messages_of_that_purchase() {
    let mut play = Playground::new(Dares::restore(""), true);
    play.update(PlayMsg::Flip(Flip::Fault(0, true)));
    (0..300).for_each(|_| play.update(PlayMsg::Tick(Duration::millis(100))));
    let (link, mut model) = (play.lab_link(), Model::new(scenes::OPENING));
    let mut orders = play.ledger().orders().iter();
    let order =
        orders.find(|it| link.view.selection == Selection::Message(it.messages[0])).expect("an order");
    model.dispatch(Msg::Open(link.write()));
    continued::take_over(&mut model);

    let mut cache = PictureCache::default();
    let picture = cache.stage(&model, &model.lab_view(DESKTOP), 0.0).picture;
    assert_eq!(cache.spotlight().expect("a spotlight").messages, order.messages);
    for &message in &order.messages {
        assert!(picture.labels.iter().any(|it| it.hit == Some(Hit::Message(message, 0))), "{message:?}");
    }
    assert!(model.broken().iter().all(|mark| order.events.contains(&mark.event)));
    let told = scenes::shop::explain(play.ledger(), model.trace(), order);
    assert_eq!(screen::caption(&model).text, told.sentence);
    model.dispatch(Msg::Step);
    assert_eq!(model.lab_view(DESKTOP).window, None);
}

#[test]
fn custom_node_icons_are_kept_when_a_program_is_opened_outside_its_lesson() {
    let lesson = crate::course::lesson("paxos");
    let mut model = crate::course::opening(&lesson);
    let step = lesson.ids.nearest("mend-acceptor");
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.begin_lesson(lesson, step);
    model.dispatch(Msg::Guide(LessonMsg::Show(false)));
    crate::players::learner::show_lanes(&mut model);
    let stage = PictureCache::default().stage(&model, &model.lab_view(DESKTOP), 0.0);
    assert_eq!(stage.cards[0].view.icon, lightcone_engine::sim::Icon::Woman);
    assert!(model.engine().halt().is_some());
    assert_eq!(stage.picture.labels.iter().find(|label| label.text.contains("line ")), None);
    assert!(continued::with_cast(&model).program().is_some_and(|text| text.contains("Ann (woman)")));
}

fn open_from_menu(id: &str, reduces_motion: bool) -> Model {
    let mut model = Model::new(if id == scenes::OPENING.id { scenes::OF_LAB } else { scenes::OPENING });
    model.dispatch(Msg::Guide(LessonMsg::Calm(reduces_motion)));
    choose(&mut model, id);
    if menu::is_loading(&model) {
        model.begin_lesson(crate::course::lesson(id), None);
    }
    model
}

/// Plays the run to the end in 100 ms frames, calling `look` before each frame. Returns the number of frames.
fn play(model: &mut Model, mut look: impl FnMut(&Model)) -> u32 {
    let mut frames = 0;
    while model.is_moving() {
        look(model);
        model.dispatch(Msg::Tick { passed: Duration::millis(100), turns_most: 1_000 });
        frames += 1;
    }
    frames
}

#[test]
fn menu_lists_each_scene_and_lesson_once_unless_a_card_shows_it() {
    let groups = menu::groups(&Model::new(scenes::OPENING));
    let ids: Vec<&str> = groups.iter().flat_map(|(_, entries)| entries).map(|(id, _)| id.as_str()).collect();
    let mut all: BTreeSet<_> =
        scenes::ALL.iter().map(|scene| scene.id).chain(syllabus::topics().map(|topic| topic.id)).collect();
    // `delivery` stays in the menu as a lesson that runs sandbox programs. The other legacy scenes have been
    // replaced.
    all.retain(|id| !scenes::is_legacy(id) || *id == "delivery");
    for id in menu::REPEATS {
        assert!(all.remove(id), "{id}");
    }
    assert!(open_from_menu("delivery", false).program().is_some());
    assert_eq!((ids.len(), ids.iter().copied().collect()), (all.len(), all));
    for id in ids {
        let model = open_from_menu(id, false);
        assert!(model.is_moving() && !model.trace().is_empty(), "{id}");
        assert_ne!(screen::caption(&model).text, "Nothing has happened yet.", "{id}");
        assert_eq!(menu::chosen(&model), id);
        assert_eq!(model.program() == Some(scenes::sandbox::DEFAULT), id == "sandbox", "{id}");
    }
}

#[test]
fn title_says_that_a_lessons_program_is_wrong_on_purpose() {
    assert_eq!(menu::title(&open_from_menu("chain", true)), "Chain replication, with a deliberate flaw");
    assert!(!menu::title(&open_from_menu("traitor", true)).contains("flaw"));
    for (lesson, ids) in menu::FLAWED_STEPS {
        let steps = &crate::course::lesson(lesson).steps;
        for id in *ids {
            let run = steps.iter().find(|it| it.id == *id).and_then(|it| it.run.as_ref());
            assert!(run.is_some_and(|it| it.spec.program().is_some()), "{lesson}/{id}");
        }
    }
}

#[test]
fn menu_includes_a_legacy_scene_while_that_scene_is_open() {
    for scene in scenes::ALL.iter().filter(|scene| scenes::is_legacy(scene.id)) {
        let model = Model::new(scene);
        let entries = menu::groups(&model).into_iter().flat_map(|(_, entries)| entries);
        assert_eq!(entries.filter(|(id, _)| id == menu::chosen(&model)).count(), 1, "{}", scene.id);
    }
}

#[test]
#[ignore = "slow"]
fn ui_playback_produces_the_same_trace_as_running_the_engine_directly() {
    for scene in scenes::ALL {
        let (mut model, mut plain) = (open_from_menu(scene.id, false), RunSpec::of(scene).start());
        if model.scene().id != scene.id {
            // This scene's menu entry opens the lesson's program instead, so open the scene directly.
            model = Model::new(scene);
            lightcone_app::shell::fill_lab(&mut model);
        }
        if scene.id == "debris" {
            model.dispatch(Msg::Seek(0));
            model.dispatch(Msg::Run);
        }
        while plain.step().is_ok() {}
        let mut forecast = Forecast::of(&model);
        while forecast.advance() {}
        assert_eq!(forecast.turns(), (plain.turns(), true), "{}", scene.id);
        let frames = play(&mut model, |_| {});
        assert!((10..1_500).contains(&frames), "{}: {frames} frames", scene.id);
        assert_eq!(model.trace().hash(), plain.trace().hash(), "{}", scene.id);
        assert!(forecast.is_of(&model));
        model.dispatch(Msg::Seed("77".to_owned()));
        assert!(!forecast.is_of(&model));
    }
}

#[test]
fn caption_reports_a_failure_when_a_command_is_executed_twice() {
    let mut seen = BTreeSet::new();
    play(&mut open_from_menu("thruster", false), |model| {
        let burns = model.trace().events().filter(|event| model.trace().label(*event) == "burned 1").count();
        assert_eq!(screen::caption(model).text == "Vega: one command, two burns.", burns == 2);
        seen.insert(burns);
    });
    assert_eq!(seen, [0, 1, 2].into());
}

#[test]
#[ignore = "slow"]
fn selecting_a_violated_property_jumps_to_the_step_that_violated_it() {
    let mut checked = 0;
    for scene in scenes::ALL {
        let mut model = open_from_menu(scene.id, true);
        play(&mut model, |_| {});
        for (index, row) in screen::claims(&model).into_iter().enumerate() {
            let (Verdict::Broken(event), true) = (row.verdict, harms::is_promise(scene, row.id)) else {
                continue;
            };
            let at = format!("{}.{}", scene.id, row.id);
            assert!(screen::caption(&model).is_failure, "{at}");
            claims::show_breach(&mut model, row.id);
            assert_eq!(model.findings()[index].verdict, row.verdict, "{at}");
            assert_eq!(model.view.selection, event.map_or(Selection::Nothing, Selection::Event), "{at}");
            assert!(screen::caption(&model).is_failure, "{at}, tapped");
            model.dispatch(Msg::StepBack);
            assert_ne!(model.findings()[index].verdict, row.verdict, "{at}");
            model.dispatch(Msg::Select(Selection::Nothing));
            model.dispatch(Msg::Until(lightcone_app::Until::End));
            play(&mut model, |_| {});
            checked += 1;
        }
    }
    assert!(checked > 30, "{checked}");
}

#[test]
fn caption_updates_when_faults_are_toggled() {
    let mut model = open_from_menu("switches", true);
    for (fault, says) in [
        ("reliable", "Ann is left waiting."),
        ("latency", "Ann's goods arrive more than 600 ms after she buys them."),
    ] {
        assert_eq!(screen::caption(&model).text, "The run has ended, and all properties hold.");
        model.dispatch(Msg::Assume(fault.to_owned(), false));
        assert_eq!(screen::caption(&model).text, says);
        model.dispatch(Msg::Assume(fault.to_owned(), true));
    }
}

#[test]
#[ignore = "slow"]
fn initial_events_of_every_scene_are_drawn_apart_on_the_time_axis() {
    let groups = menu::groups(&Model::new(scenes::OPENING));
    let mut crowded = Vec::new();
    for (id, _) in groups.iter().flat_map(|(_, entries)| entries) {
        let (mut model, mut cache) = (open_from_menu(id, false), PictureCache::default());
        model.dispatch(Msg::Pause);
        let spread = |turn: u64| {
            model.dispatch(Msg::Seek(turn));
            let (trace, lanes) = (model.trace(), model.view.drawn_lanes());
            let shown = trace.events().filter(|it| lanes.is_empty() || lanes.contains(&trace.node(*it)));
            let instants: Vec<f64> = shown.map(|event| trace.at(event).0 as f64).collect();
            // Events within 0.2 ms of each other count as simultaneous and may share a column.
            let (first, last) = instants.first().zip(instants.last()).filter(|(a, b)| *b - *a > 2e5)?;
            let frame = cache.stage(&model, &model.lab_view(DESKTOP), 0.0).picture.frame;
            Some((frame.x(*last) - frame.x(*first)) / (frame.right - frame.left))
        };
        // For each of the first few turns, the fraction of the time axis between the first event and the
        // last.
        let shares: Vec<f64> = (1..100).filter_map(spread).take(8).collect();
        if shares.iter().any(|share| *share < 0.05) || shares.get(7).is_none_or(|share| *share < 0.4) {
            crowded.push(format!("{id}: {shares:.2?}"));
        }
    }
    assert!(crowded.is_empty(), "{crowded:#?}");
}

#[test]
fn diagram_shows_a_note_when_its_vector_clocks_differ_from_those_kept_by_the_program() {
    for (id, clock, differs) in [
        ("clock-sync", "vector", true),
        ("clock-sync", "lamport", false),
        ("logical-clocks", "vector", false),
    ] {
        let mut model = open_from_menu(id, false);
        model.dispatch(Msg::Pause);
        model.dispatch(Msg::Page(PageMsg::Open(Panel::Tools)));
        model.dispatch(Msg::Clock(clock.to_owned()));
        for (turn, size) in (1..=7).flat_map(|turn| [(turn, DESKTOP), (turn, PHONE)]) {
            model.dispatch(Msg::Seek(turn));
            let view = model.lab_view(size);
            assert!(view.shows("stamps"), "{id}");
            let stage = PictureCache::default().stage(&model, &view, 0.0);
            let is_noted = texts(&stage.draw(), "label").iter().any(|it| it.0.contains("program's vectors"));
            assert_eq!(is_noted, differs, "{id}, {clock}, turn {turn}");
            assert_eq!((stage.draw().width, stage.draw().height), size);
            assert_eq!(stage.picture.description.contains("count all events"), differs);
        }
    }
}

fn switch_off(model: &mut Model, fault: &str) -> String {
    model.dispatch(Msg::Assume(fault.to_owned(), false));
    play(model, |_| {});
    effect::sentence(model).expect("a flip is told")
}

fn loss(value: i64) -> Msg {
    Msg::Dial("reliable.loss".to_owned(), value)
}

#[test]
fn each_change_of_a_setting_and_each_drag_is_one_undo_step() {
    let mut model = open_from_menu("logical-clocks", true);
    let value = |model: &Model| model.spec().settings().dials.get("reliable.loss").copied();
    model.dispatch(loss(1_000));
    model.dispatch(loss(2_000));
    // The last drag returns to where it began, which leaves nothing to undo.
    for drag in [[3_000, 4_000], [5_000, 6_000], [7_000, 6_000]] {
        undo::end_drag(&mut model);
        for value in drag {
            undo::drag(&mut model, loss(value));
            model.dispatch(Msg::Tick { passed: Duration::ZERO, turns_most: 100 });
        }
    }
    model.dispatch(loss(8_000));
    for expected in [Some(6_000), Some(4_000), Some(2_000), Some(1_000), None] {
        undo::undo(&mut model);
        assert_eq!(value(&model), expected);
    }
    assert!(!undo::is_possible(&model));
}

#[test]
fn healing_several_partitions_and_typing_a_seed_are_one_undo_step_each() {
    let mut model = open_from_menu("logical-clocks", true);
    model.dispatch(Msg::Seek(5));
    for group in partition::groups(&model).into_iter().take(2) {
        partition::begin(&mut model, Act::Partition { group, one_way: false });
    }
    let (heals, partitioned) = (actions::heals(&model), model.spec().tape);
    assert_eq!(heals.len(), 2);
    actions::apply(&mut model, &heals);
    let healed = model.trace().hash();
    model.dispatch(Msg::Seed("12345".to_owned()));
    assert_ne!(model.trace().hash(), healed);
    undo::undo(&mut model);
    assert_eq!(model.trace().hash(), healed);
    undo::undo(&mut model);
    assert_eq!(model.spec().tape, partitioned);
    assert!(undo::is_possible(&model));
}

#[test]
fn undo_restores_the_previous_state_after_each_kind_of_change() {
    let changes: [fn(&mut Model); 4] = [
        |model| _ = switch_off(model, "reliable"),
        |model| (1..4).for_each(|n| undo::drag(model, loss(n * 1_000))),
        |model| {
            let group = partition::groups(model).remove(0);
            partition::begin(model, Act::Partition { group, one_way: false });
        },
        |model| model.dispatch(Msg::Reset),
    ];
    for turn in [None, Some(0), Some(5)] {
        let mut model = open_from_menu("logical-clocks", true);
        turn.into_iter().for_each(|turn| model.dispatch(Msg::Seek(turn)));
        let seen = |it: &Model| (it.link().write(), it.shown_now(), undo::is_at_end(it));
        let mut before = Vec::new();
        for change in changes {
            before.push(seen(&model));
            change(&mut model);
        }
        while let Some(expected) = before.pop() {
            assert_ne!(seen(&model), expected);
            undo::undo(&mut model);
            assert_eq!(seen(&model), expected, "change {} at {turn:?}", before.len());
        }
        assert!(!undo::is_possible(&model));
    }
}

#[test]
fn enabling_a_fault_shows_a_summary_of_how_the_run_changed() {
    for (id, fault, says) in [
        ("clock-sync", "secure", "were altered. This property is now violated: "),
        (
            "constellation",
            "administrator",
            "Orion belongs to another organisation, whose clocks are 18 s ahead. By luck, this fault prevents a violation",
        ),
        ("logical-clocks", "reliable", "to Lyra was duplicated"),
        ("logical-clocks", "topology", "No message in this run was affected."),
    ] {
        let mut model = open_from_menu(id, true);
        let told = switch_off(&mut model, fault);
        assert!(told.contains(says), "{id}: {told}");
        assert_eq!(effect::has_changed(&model, "vectors-exact"), id == "clock-sync");
        model.dispatch(Msg::Reset);
        assert_eq!(effect::sentence(&model), None);
    }
}

#[test]
fn diagram_of_the_clock_sync_scene_stays_uncluttered_during_a_long_run() {
    let (mut model, mut cache) = (open_from_menu("clock-sync", true), PictureCache::default());
    clock::choose(&mut model, "vector".to_owned());
    for turn in [5, 8, 14, 200, 780] {
        model.dispatch(Msg::Seek(turn));
        let stage = cache.stage(&model, &model.lab_view(DESKTOP), 0.0);
        let picture = &stage.picture;
        assert!((3..=16).contains(&picture.arrows.len()), "turn {turn}");
        assert!(
            picture.arrows.iter().all(|it| it.received.is_none() || it.to.x - it.from.x > 20.0),
            "turn {turn}"
        );
        assert!(picture.dots.iter().all(|dot| model.trace().kind(dot.event) != EventKind::Write));
        assert!(
            picture
                .labels
                .iter()
                .all(|it| !it.text.contains("digest [") && !it.text.contains("program's vectors"))
        );
        let caption = screen::caption(&model);
        assert!(!caption.text.contains("disk") && (turn < 200 || !caption.is_failure), "{caption:?}");
    }
}

#[test]
fn diagram_of_a_lesson_program_shows_timestamps_of_the_selected_clock_type() {
    let mut model = open_from_menu("constellation", true);
    assert_eq!(
        (menu::title(&model).as_str(), clock::choices(&model).chosen.as_str()),
        ("Clocks on four satellites, with a deliberate flaw", "")
    );
    assert!(screen::exceptions(&model).iter().any(|(_, says)| says.contains("Orion's clock")));
    clock::choose(&mut model, "vector".to_owned());
    let labels = PictureCache::default().stage(&model, &model.lab_view(DESKTOP), 0.0).picture.labels;
    assert!(
        labels
            .iter()
            .any(|it| matches!(it.hit, Some(Hit::Event(event)) if it.text == screen::stamp(&model, event)))
    );
    assert_eq!(labels.iter().find(|label| label.text.contains("line ")), None);
    assert!(!screen::caption(&model).text.contains("line "));
}

#[test]
fn forged_message_is_not_labelled_as_a_replay() {
    let mut model = open_from_menu("logical-clocks", true);
    switch_off(&mut model, "secure");
    assert_eq!(model.broken().iter().find(|it| it.fault == Some("secure")).expect("a mark").says, "forged");
}

#[test]
fn map_shows_a_state_panel_for_the_satellite_named_in_the_caption() {
    let mut model = open_from_menu("telemetry", true);
    play(&mut model, |_| {});
    assert!(screen::caption(&model).text.contains("Vega"));
    let world = model.world(&model.world_view(DESKTOP));
    assert!(world.cards.iter().any(|card| model.shown_name(card.view.node) == "Vega"));
}

/// Opens `scene` in the Lab with *Tools* showing, so that the controls behave alike in every scene.
pub fn with_tools(scene: &'static scenes::Scene) -> Model {
    let mut model = Model::new(scene);
    model.dispatch(Msg::Page(PageMsg::Open(Panel::Tools)));
    model
}
