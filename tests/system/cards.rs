//! Tests the node cards (state panels) and display names of all scenes. A card must reflect its node's state,
//! and reading it must have no side effects.

use std::collections::BTreeSet;

use lightcone_course::protocols;
use lightcone_course::scenes::{self, CATALOGUE, RunSpec, Scene};
use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{
    Dial, Engine, EventKind, NodeCard, NodeStatus, Recording, Settings, Tape, Widget,
};

use crate::source::{code_of, files};

/// The maximum length of a node's display name, in characters.
const MAX_NAME: usize = 11;

/// The number of initial turns in which the nodes' state panels are checked after every turn.
const FIRST_TURNS: u64 = 300;
/// The number of turns between later checks.
const INTERVAL: u64 = 37;

/// Returns runs of `scene` with its default settings, and with each dial or pair of dials at extreme values.
pub fn variants(scene: &'static Scene) -> Vec<RunSpec> {
    let ends =
        |dial: &Dial| [dial.least, dial.most].map(|value| (format!("{}.{}", scene.id, dial.id), value));
    let ends: Vec<(String, i64)> = scene.dials.iter().flat_map(ends).collect();
    let pairs =
        ends.iter().enumerate().flat_map(|(index, one)| ends[index..].iter().map(move |other| [one, other]));
    let turned = pairs.filter_map(|pair| {
        let dials = pair.into_iter().cloned().collect();
        RunSpec::new(scene.id, None, Settings { dials, ..Settings::default() }, Tape::default()).ok()
    });
    std::iter::once(RunSpec::of(scene)).chain(turned).collect()
}

/// Returns the runs of the Lab's protocols on `scene`, with each choice of each setting. They may have further nodes.
fn protocol_variants(scene: &Scene) -> Vec<RunSpec> {
    let mut runs = Vec::new();
    for protocol in protocols::headings().iter().map(|it| protocols::load(it.id).unwrap()) {
        if protocol.run.spec.scene.id != scene.id {
            continue;
        }
        for setting in &protocol.settings {
            for (value, _) in &setting.choices {
                let (mut run, mut settings) =
                    (protocol.run.spec.clone(), protocol.run.spec.settings().clone());
                settings.dials.insert(setting.name.to_owned(), *value);
                run.set(settings).unwrap();
                runs.push(run);
            }
        }
    }
    runs
}

fn cards(engine: &Engine) -> Vec<NodeCard> {
    engine.cards(engine.now())
}

fn is_read(engine: &Engine) -> bool {
    engine.turns() <= FIRST_TURNS || engine.turns().is_multiple_of(INTERVAL)
}

/// Runs `spec` to completion, periodically calling `check` with the nodes' state panels (cards).
fn watch(spec: &RunSpec, mut check: impl FnMut(&Engine, &[NodeCard])) -> Engine {
    let mut engine = spec.start();
    while engine.step().is_ok() {
        if is_read(&engine) {
            check(&engine, &cards(&engine));
        }
    }
    engine
}

fn spec(scene: &str, dials: &[(&str, &str)]) -> RunSpec {
    RunSpec::of(scenes::find(scene).expect("a scene")).with_dials(dials).expect("its dials")
}

fn node(engine: &Engine, id: &str) -> NodeId {
    NodeId::first(engine.trace().nodes()).find(|&node| engine.trace().name(node) == id).expect("a node")
}

fn widget<'a>(cards: &'a [NodeCard], node: NodeId, label: &str) -> &'a Widget {
    let row = cards[node.index()].rows.iter().find(|row| row.label == label);
    &row.unwrap_or_else(|| panic!("{} has no row {label:?}", cards[node.index()].name)).widget
}

/// Returns the value of a counter widget, or the number of items in a set or queue widget.
fn size(widget: &Widget) -> usize {
    match widget {
        Widget::Count { count, .. } => *count as usize,
        Widget::Keys(keys) => keys.iter().flatten().count(),
        Widget::Queue(items) => items.len(),
        other => panic!("{other:?} has no size"),
    }
}

#[test]
#[ignore = "slow"]
fn every_built_in_program_defines_a_state_panel() {
    let sources = files(&["rs"]);
    let programs: Vec<_> = sources.iter().filter(|file| file.path.starts_with("src/programs/")).collect();
    let is_of_program = |head: &str| head.contains(" Actor for") || head.contains(" Program for");
    let mut found = 0;
    for file in programs {
        let code = code_of(&file.text);
        let blocks = code.split("\nimpl").filter(|it| it.lines().next().is_some_and(is_of_program));
        for block in blocks {
            found += 1;
            let (methods, _) = block.split_once("\n}").expect("the block ends");
            assert!(methods.contains("fn card("), "{}: {}", file.path, block.lines().next().unwrap_or(""));
        }
    }
    assert!(found >= lightcone_programs::ALL.len(), "only {found} programs were found");
}

#[test]
#[ignore = "slow"]
fn every_state_panel_is_non_empty_and_has_distinct_row_labels() {
    for spec in scenes::ALL.iter().flat_map(|scene| variants(scene)) {
        for card in spec.start().cards(TrueTime::ZERO) {
            let place = format!("{} in {}", card.name, spec.scene.id);
            let labels: BTreeSet<&str> =
                card.rows.iter().map(|row| lightcone_engine::label(&row.label)).collect();
            assert!(!labels.is_empty(), "{place} has no row");
            assert_eq!(labels.len(), card.rows.len(), "{place} repeats a label");
            assert!(
                labels.iter().all(|label| !label.contains('{')),
                "{place} shows a placeholder: {labels:?}"
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn state_panel_row_labels_never_change_during_a_run() {
    let labels = |card: &NodeCard| card.rows.iter().map(|row| row.label.to_string()).collect::<Vec<_>>();
    for scene in scenes::ALL {
        let spec = RunSpec::of(scene);
        let first = spec.start().cards(TrueTime::ZERO);
        watch(&spec, |engine, cards| {
            for (first, card) in first.iter().zip(cards) {
                assert_eq!(labels(card), labels(first), "{} in {} at {}", card.name, scene.id, engine.now());
            }
        });
    }
}

#[test]
#[ignore = "slow"]
fn rewinding_a_run_restores_the_contents_of_the_node_state_panels() {
    for scene in scenes::ALL {
        let mut recording = Recording::new(RunSpec::of(scene).setup().into());
        let mut seen = Vec::new();
        while recording.step().is_ok() {
            seen.extend(
                is_read(recording.engine()).then(|| (recording.position(), cards(recording.engine()))),
            );
        }
        assert!(seen.first().map(|it| &it.1) != seen.last().map(|it| &it.1), "{}: no card changes", scene.id);
        for (position, then) in seen.iter().rev().step_by(seen.len().div_ceil(8)) {
            recording.seek(*position).expect("the run has been there");
            assert_eq!(&cards(recording.engine()), then, "{} at turn {}", scene.id, position.turn);
        }
    }
}

#[test]
#[ignore = "slow"]
fn reading_state_panels_and_message_labels_does_not_affect_the_run() {
    for scene in scenes::ALL {
        let spec = RunSpec::of(scene);
        let read = watch(&spec, |engine, _| {
            let last = engine.trace().message_ids().last();
            drop(last.and_then(|message| engine.chip(message, engine.trace().payload(message))));
        });
        let mut unread = spec.start();
        while unread.step().is_ok() {}
        assert_eq!(read.trace().hash(), unread.trace().hash(), "{}", scene.id);
        assert_eq!(read.state_digest(), unread.state_digest(), "{}", scene.id);
    }
}

#[test]
#[ignore = "slow"]
fn every_node_in_a_scene_has_a_short_unique_display_name() {
    for entry in CATALOGUE {
        let scene = entry.scene.id;
        assert!(!entry.cast.is_empty(), "{scene} has no cast");
        let mut unseen: BTreeSet<&str> = entry.cast.iter().map(|member| member.id).collect();
        assert_eq!(unseen.len(), entry.cast.len(), "{scene} casts a node twice");
        for spec in variants(entry.scene).into_iter().chain(protocol_variants(entry.scene)) {
            let engine = spec.start();
            unseen.retain(|id| !engine.trace().names().iter().any(|name| name == id));
            let names: Vec<String> = cards(&engine).into_iter().map(|card| card.name).collect();
            assert_eq!(names.iter().collect::<BTreeSet<_>>().len(), names.len(), "{scene}: {names:?}");
            assert!(names.iter().all(|name| name.chars().count() <= MAX_NAME), "{scene}: {names:?}");
        }
        assert!(unseen.is_empty(), "{scene} has no nodes {unseen:?}");
    }
}

#[test]
#[ignore = "slow"]
fn clock_widget_matches_the_wall_clock_reading_in_the_trace() {
    let mut compared = 0;
    for scene in scenes::ALL {
        watch(&RunSpec::of(scene), |engine, cards| {
            for card in cards {
                for row in &card.rows {
                    let Widget::Clock(shown) = row.widget else { continue };
                    compared += 1;
                    assert_eq!(shown, engine.trace().wall_at(card.node, engine.now()), "{}", scene.id);
                }
            }
        });
    }
    assert!(compared > 0, "no card has a clock");
}

#[test]
fn timer_widget_shows_the_remaining_time() {
    for (scene, id, row, timer) in [
        ("thruster", "G", "timeout", "timeout"),
        ("local-and-remote", "retrier", "timeout", "timeout"),
        ("six-worlds", "A3", "timeout", "timeout"),
        ("heartbeats", "M", "timer", "timeout"),
        ("delivery", "P", "retry", "retry"),
        ("batch", "G", "timeout", "retry"),
    ] {
        let mut was_set = false;
        watch(&spec(scene, &[]), |engine, cards| {
            let node = node(engine, id);
            let left = engine.timers(node).filter(|(name, ..)| *name == timer).map(|(.., left)| left).min();
            let Widget::Timer(shown) = widget(cards, node, row) else { panic!("{scene}: no timer") };
            assert_eq!(shown.map(|(left, _)| left), left, "{scene} at {}", engine.now());
            was_set |= left.is_some();
        });
        assert!(was_set, "{scene}");
    }
}

#[test]
fn ttl_widget_starts_counting_down_when_an_address_record_arrives() {
    let ttl = Duration::secs(5);
    let mut lefts = BTreeSet::new();
    watch(&spec("addresses", &[]), |engine, cards| {
        let (trace, carol) = (engine.trace(), node(engine, "C"));
        let mut records =
            trace.events().filter(|&it| trace.node(it) == carol && trace.label_word(it) == "record");
        let left =
            records.next_back().map(|it| Duration(ttl.0.saturating_sub(engine.now().since(trace.at(it)).0)));
        assert_eq!(widget(cards, carol, "TTL"), &Widget::Timer(left.map(|left| (left, ttl))));
        lefts.insert(left);
    });
    assert!(lefts.contains(&Some(ttl)) && lefts.contains(&Some(Duration::ZERO)), "{lefts:?}");
}

#[test]
fn counter_widget_counts_events_since_the_last_restart() {
    for (scene, id, row, kind, word) in [
        ("fallacies", "bank", "charged", EventKind::Local, "charged"),
        ("thruster", "S", "burns", EventKind::Local, "burned"),
        ("local-and-remote", "quitter", "gave up", EventKind::Decide, "gave up"),
        ("local-and-remote", "remote", "runs", EventKind::Receive, "call"),
        ("calls", "O", "answers", EventKind::Decide, "done"),
        ("two-generals", "B", "sent", EventKind::Send, "messenger"),
        ("timeouts", "far", "pongs", EventKind::Send, "pong"),
        ("heartbeats", "C", "alarms", EventKind::Decide, "no answer from {}"),
        ("batch", "G", "readings", EventKind::Receive, "reply"),
        ("addresses", "B", "failed calls", EventKind::Decide, "failed call"),
        ("addresses", "E", "lookups", EventKind::Send, "look up"),
        ("circuit", "Z", "from Alice", EventKind::Local, "delivered"),
        ("real-causes", "A1", "shots", EventKind::Send, "shoot"),
        ("cascade", "C2", "gave up", EventKind::Decide, "gave up"),
    ] {
        let mut max = 0;
        watch(&spec(scene, &[]), |engine, cards| {
            let (trace, node) = (engine.trace(), node(engine, id));
            if engine.status(node) == NodeStatus::Down {
                return;
            }
            let own = trace.events_from(0).rev().filter(|&it| trace.node(it) == node);
            let since_start = own.take_while(|&it| trace.kind(it) != EventKind::Restart);
            let count =
                since_start.filter(|&it| trace.kind(it) == kind && trace.label_word(it) == word).count();
            assert_eq!(size(widget(cards, node, row)), count, "{scene}: {row} at {}", engine.now());
            max = max.max(count);
        });
        assert!(max > 0, "{scene}: {row} stays 0");
    }
}

#[test]
fn queue_and_pool_widgets_match_the_node_state() {
    for (scene, id, row, field) in [
        ("cascade", "F", "pool", "/under_way"),
        ("cascade", "F", "queue", "/waiting"),
        ("cascade", "W2", "queue", "/queue"),
        ("heartbeats", "W", "queue", "/queue"),
        ("circuit", "M", "Bob", "/queues/1"),
        ("delivery", "P", "outbox", "/outbox"),
        ("delivery", "B", "log", "/disk/log"),
    ] {
        let mut max = 0;
        watch(&spec(scene, &[]), |engine, cards| {
            let node = node(engine, id);
            let memory = engine.memory(node).expect("the node is up");
            let length = memory.pointer(field).and_then(|it| it.as_array()).expect("a list").len();
            assert_eq!(size(widget(cards, node, row)), length, "{scene}: {row} at {}", engine.now());
            max = max.max(length);
        });
        assert!(max > 0, "{scene}: {row} stays empty");
    }
}

#[test]
fn queue_widget_shows_the_number_of_inputs_waiting_at_a_stalled_node() {
    let paused = spec("telemetry", &[("telemetry.cause", "pause")]);
    for (spec, id) in [(spec("herd", &[]), "S"), (spec("six-worlds", &[]), "T7"), (paused, "S23")] {
        let mut max = 0;
        watch(&spec, |engine, cards| {
            let node = node(engine, id);
            if engine.status(node) != NodeStatus::Down {
                assert_eq!(size(widget(cards, node, "queue")), engine.waiting(node), "{}", spec.scene.id);
                max = max.max(engine.waiting(node));
            }
        });
        assert!(max > 1, "{}: nothing piles up", spec.scene.id);
    }
}

#[test]
fn alarm_label_identifies_the_satellite_by_name_instead_of_by_number() {
    let engine = watch(&spec("telemetry", &[]), |_, _| {});
    let (trace, hawaii) = (engine.trace(), node(&engine, "G2"));
    let alarm = trace.events().find(|&it| trace.node(it) == hawaii && trace.label_word(it) == "alarm");
    let alarm = alarm.expect("an alarm");
    assert_eq!([trace.label(alarm), trace.spoken_label(alarm)], ["alarm 23", "alarm: Vega"]);
}
