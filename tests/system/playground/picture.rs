//! Tests of the protocols' pictures in the Lab, and of the marks that make a fault visible.

use lightcone_app::instrument::InstrumentMsg;
use lightcone_app::lab::{actions, effect, fit, protocol, scenario};
use lightcone_app::picture::PictureCache;
use lightcone_app::{Model, Msg, PageMsg, Panel};
use lightcone_course::protocols;
use lightcone_course::scenes;
use lightcone_diagram::shape::Drawing;
use lightcone_diagram::{ArrowKind, Hit, Stage};
use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{Act, EventKind};

use crate::players::flaws::{box_of, figures, flaws, ink, reaches, words};
use crate::seeds::one_in;

/// The size of the Lab's picture in a window of 1366 by 657 pixels.
const LAPTOP: (f64, f64) = (1096.0, 420.0);
/// The size of the Lab's picture in a window of 390 by 664 pixels.
const PHONE: (f64, f64) = (374.0, 290.0);
const FAULTS: [&str; 7] =
    ["reliable", "bandwidth", "secure", "topology", "administrator", "transport-cost", "homogeneous"];
const COMMIT: &str = "two-phase-commit";

fn ids() -> impl Iterator<Item = &'static str> {
    protocols::headings().iter().map(|heading| heading.id)
}

fn opened(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).expect("a protocol");
    model
}

fn flipped(id: &str, fault: &str) -> Model {
    let mut model = opened(id);
    fit::flip(&mut model, fault, false);
    model
}

fn stage(model: &Model, size: (f64, f64)) -> Stage {
    PictureCache::default().stage(model, &model.lab_view(size), 0.0)
}

fn has_uncovered_label(drawing: &Drawing, is_own: impl Fn(Hit) -> bool) -> bool {
    let mut rest = figures(drawing).skip_while(|it| !(it.class == "chip" && it.hit.is_some_and(&is_own)));
    let Some(area) = rest.next().and_then(box_of) else { return false };
    let is_inside =
        area.x.min(area.y) >= 0.0 && area.right() <= drawing.width && area.bottom() <= drawing.height;
    let mut above = rest.flat_map(|figure| &figure.shapes);
    is_inside && !above.any(|shape| ink(shape).is_some_and(|own| reaches(&shape.0, own, area)))
}

#[test]
fn every_healthy_run_passes_the_layout_checks_in_both_of_its_pictures() {
    let mut found = Vec::new();
    for id in ids() {
        let mut model = opened(id);
        let frame = stage(&model, LAPTOP).picture.frame;
        assert!(frame.right - frame.left >= 0.57 * 1366.0, "{id}");
        let mut drawings = Vec::from([LAPTOP, PHONE].map(|size| stage(&model, size).draw()));
        let own = protocol::current(&model).and_then(|it| it.run.picture.instrument.clone());
        assert_eq!(model.offered_instruments(), own.as_slice(), "{id}");
        if let Some(spec) = own {
            model.dispatch(Msg::Instrument(InstrumentMsg::Show(Some(spec.kind))));
            drawings.extend(
                [LAPTOP, PHONE]
                    .map(|size| PictureCache::default().instrument_with_strip(&model, size).expect(id)),
            );
        }
        for drawing in drawings {
            found.extend(
                flaws(&drawing)
                    .iter()
                    .map(|it| format!("{id}, {} at {}: {it}", drawing.title, drawing.width)),
            );
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
#[ignore = "slow"]
fn after_every_flip_the_named_message_is_labelled_and_the_outcome_is_in_view() {
    let mut unreadable = Vec::new();
    for (id, fault) in one_in(3, 0, ids().flat_map(|id| FAULTS.map(|fault| (id, fault)))) {
        let model = flipped(id, fault);
        let named = effect::named_message(&model);
        for size in [LAPTOP, PHONE] {
            let stage = stage(&model, size);
            let is_drawn = stage.picture.arrows.iter().any(|it| Some(it.message) == named && it.has_tip);
            let is_own = |hit| matches!(hit, Hit::Message(message, _) if Some(message) == named);
            if !is_drawn || !has_uncovered_label(&stage.draw(), is_own) || stage.picture.now.is_empty() {
                unreadable.push(format!("{id}, {fault} at {}: {named:?}, drawn: {is_drawn}", size.0));
            }
        }
    }
    assert!(unreadable.is_empty(), "{unreadable:#?}");
}

#[test]
fn a_bandwidth_limit_shows_a_queue_and_the_healthy_run_on_the_same_axis() {
    let has = |drawing: &Drawing| {
        [("waiting", "queue"), ("ghost", ""), ("healthy-end", "")]
            .map(|wanted| figures(drawing).any(|it| (it.class, it.kind) == wanted))
    };
    assert_eq!(has(&stage(&opened(COMMIT), LAPTOP).draw()), [false; 3]);
    let drawing = stage(&flipped(COMMIT, "bandwidth"), LAPTOP).draw();
    assert_eq!(has(&drawing), [true; 3]);
    assert!(figures(&drawing).any(|it| words(it).starts_with("queued for")));
}

#[test]
fn heartbeats_and_disk_writes_appear_on_request() {
    let mut model = opened("raft");
    let mut cache = PictureCache::default();
    let mut counts = |model: &Model| {
        let picture = cache.stage(model, &model.lab_view(LAPTOP), 0.0).picture;
        let writes = picture.dots.iter().filter(|dot| model.trace().kind(dot.event) == EventKind::Write);
        (picture.arrows.len(), writes.count())
    };
    let (arrows, writes) = counts(&model);
    assert_eq!(writes, 0);
    model.dispatch(Msg::Page(PageMsg::Toggle(Panel::Heartbeats)));
    let all = counts(&model);
    assert!(all.0 > arrows && all.1 > 0, "{all:?}");
}

#[test]
fn the_present_stays_in_view_after_an_action_and_at_every_step_of_a_long_run() {
    let mut model = flipped("raft", "reliable");
    actions::apply(&mut model, &[Act::Crash(NodeId(0))]);
    let mut cache = PictureCache::default();
    let mut check = |model: &Model| {
        let picture = cache.stage(model, &model.lab_view(PHONE), 0.0).picture;
        assert_eq!(picture.now.len(), 1, "at {:?}", model.shown_now());
        picture.frame.window.from
    };
    check(&model);
    model.dispatch(Msg::Seek(0));
    let mut latest_start = check(&model);
    for _ in 0..200 {
        model.dispatch(Msg::Step);
        latest_start = latest_start.max(check(&model));
        if protocol::is_at_end(&model) {
            break;
        }
    }
    assert!(latest_start > 0.0, "the run is too short to need a second page");
}

#[test]
fn the_messages_of_an_action_are_not_dimmed_in_favour_of_an_earlier_fault() {
    let mut model = flipped("quorum-store", "bandwidth");
    let mut earlier = 0;
    for _ in 0..8 {
        earlier = model.trace().messages();
        let commands = protocol::current(&model).expect("a protocol").commands(model.engine());
        actions::apply(&mut model, commands[0].act.as_slice());
        for _ in 0..60 {
            model.dispatch(Msg::Tick { passed: Duration::millis(500), turns_most: 1_000 });
        }
    }
    let stage = stage(&model, LAPTOP);
    let drawing = stage.draw();
    let dimmed = Vec::from_iter(figures(&drawing).filter(|it| it.kind == "hairline").filter_map(|it| it.hit));
    assert!(!dimmed.is_empty() || stage.picture.frame.window.from > 0.0, "the whole run fits");
    assert!(stage.picture.arrows.iter().any(|arrow| arrow.message.index() == earlier));
    assert!(dimmed.iter().all(|hit| matches!(hit, Hit::Message(message, _) if message.index() < earlier)));
}

#[test]
fn a_periodic_fault_does_not_prolong_the_picture_of_an_ordinary_scene() {
    let mut model = Model::new(scenes::find("in-doubt").expect("a scene"));
    model.dispatch(Msg::Guide(lightcone_app::LessonMsg::Show(false)));
    for (dial, millis) in [("gap", 0), ("window", 800), ("maintenance", 50)] {
        model.dispatch(Msg::Dial(format!("administrator.{dial}"), millis * 1_000_000));
    }
    model.dispatch(Msg::Assume("administrator".to_owned(), false));
    model.dispatch(Msg::Until(lightcone_app::Until::End));
    model.dispatch(Msg::Tick { passed: Duration::ZERO, turns_most: 10_000 });
    let trace = model.trace();
    let last = trace.at(trace.events().next_back().expect("events")).0 as f64;
    assert!(model.shown_now().0 as f64 > 1.5 * last, "the fault is not periodic");
    let picture = stage(&model, LAPTOP).picture;
    assert!((last..1.1 * last).contains(&picture.frame.window.to));
    assert!(picture.arrows.iter().any(|it| it.kind == ArrowKind::Lost && it.has_tip));
}

#[test]
fn replays_and_duplicate_entries_are_labelled() {
    // Losing the reply to Alice makes her repeat her write.
    let mut raft = flipped("raft", "reliable");
    raft.dispatch(Msg::Dial("reliable.nth".to_owned(), 18));
    for (model, label) in [(flipped("quorum-store", "secure"), "write x=1, replayed"), (raft, "dup")] {
        let drawing = stage(&model, LAPTOP).draw();
        assert!(figures(&drawing).any(|it| words(it).contains(label)), "{label}");
    }
}

#[test]
#[ignore = "slow"]
fn snapshot_is_a_consistent_cut_under_any_single_loss_only_with_fifo_channels() {
    let is_inconsistent = |fifo, nth| {
        let mut model = flipped("snapshot", "reliable");
        model.dispatch(Msg::Dial("protocol.fifo".to_owned(), fifo));
        model.dispatch(Msg::Dial("reliable.nth".to_owned(), nth));
        let kind = model.offered_instruments()[0].kind;
        model.dispatch(Msg::Instrument(InstrumentMsg::Show(Some(kind))));
        let drawing = PictureCache::default().instrument_with_strip(&model, LAPTOP).expect("a cut");
        drawing.description.contains("inconsistent")
    };
    assert_eq!((1..=14).find(|nth| is_inconsistent(1, *nth)), None);
    assert!((1..=14).any(|nth| is_inconsistent(0, nth)));
}

#[test]
fn snapshot_picture_gives_the_verdict_of_the_properties() {
    let cells = |mut model: Model| {
        let kind = model.offered_instruments()[0].kind;
        model.dispatch(Msg::Instrument(InstrumentMsg::Show(Some(kind))));
        let picture = PictureCache::default().instrument(&model, LAPTOP).expect("a picture").expect("a cut");
        (picture.drawing.description, picture.text_table.rows.concat().join(", "))
    };
    assert!(cells(opened("snapshot")).1.ends_with("Sum, consistent cut, 300 kg"));
    let (description, table) = cells(flipped("snapshot", "reliable"));
    assert!(description.contains("wrong snapshot") && table.contains("lost, 40 kg"), "{description} {table}");
    assert!(cells(flipped("snapshot", "topology")).0.contains("incomplete snapshot"));
    let mut at_noon = opened("snapshot");
    let (owner, dial) = at_noon.spec().find_dial("audit.writes-down").expect("a dial");
    at_noon
        .dispatch(Msg::Dial("audit.writes-down".to_owned(), dial.parse(owner, "at-noon").expect("a value")));
    let table = cells(at_noon).1;
    assert!(table.ends_with("Sum, wrong snapshot, 260 kg"), "{table}");
}

#[test]
fn quorum_store_marks_the_replicas_that_are_in_both_quorums() {
    let count = |model: &Model, tag: &str| {
        figures(&stage(model, LAPTOP).draw()).filter(|it| words(it) == tag).count()
    };
    let counts =
        |model: &Model| ["write quorum", "read quorum", "in both quorums"].map(|tag| count(model, tag));
    let mut model = opened("quorum-store");
    let [written, read, both] = counts(&model);
    assert!(written == 2 && read + both == 2 && both >= 1, "{written}, {read}, {both}");
    for name in ["two-questions.writes", "two-questions.reads"] {
        let (owner, dial) = model.spec().find_dial(name).expect("a dial");
        model.dispatch(Msg::Dial(name.to_owned(), dial.parse(owner, "one").expect("a value")));
    }
    fit::flip(&mut model, "reliable", false);
    assert_eq!(counts(&model), [1, 1, 0]);
}

fn run_to_end(model: &mut Model) {
    for _ in 0..400 {
        if protocol::is_at_end(model) {
            return;
        }
        model.dispatch(Msg::Step);
    }
    panic!("the run does not end");
}

fn has_text(stage: &Stage, text: &str) -> bool {
    stage.picture.labels.iter().any(|label| label.text == text)
}

/// Pauses the holder of the lease until the other client has written a newer value.
fn stale_write() -> Model {
    let mut model = opened("lease");
    let holder = model.trace().names().iter().position(|name| name == "G1").expect("a client");
    for act in [Act::Pause, Act::Resume] {
        actions::apply(&mut model, &[act(NodeId(holder as u16))]);
        run_to_end(&mut model);
    }
    model
}

#[test]
fn a_stretched_axis_says_so_and_ntp_has_a_linear_one() {
    for (id, is_stretched) in [(COMMIT, true), ("ntp", false)] {
        for size in [LAPTOP, PHONE] {
            let stage = stage(&opened(id), size);
            assert_eq!(stage.picture.frame.folds.is_stretched(), is_stretched, "{id}");
            assert_eq!(has_text(&stage, "time is not to scale"), is_stretched, "{id}");
            assert!(stage.backdrop().is_none(), "{id}");
        }
    }
}

#[test]
fn an_election_timeout_is_wider_than_a_flight() {
    let mut model = opened("raft");
    actions::apply(&mut model, &[Act::Crash(NodeId(0))]);
    run_to_end(&mut model);
    let (trace, picture) = (model.trace(), stage(&model, LAPTOP).picture);
    let crash = picture.dots.iter().find(|dot| trace.kind(dot.event) == EventKind::Crash).expect("a crash");
    let later =
        picture.arrows.iter().filter(|it| it.kind == ArrowKind::Arrived && it.sent > Some(crash.event));
    let request = later.min_by_key(|it| it.sent).expect("an election");
    assert!(request.from.x - crash.at.x > 1.5 * (request.to.x - request.from.x));
}

#[test]
fn a_stale_write_is_labelled_and_joined_to_the_value_that_it_overwrites() {
    let model = stale_write();
    let trace = model.trace();
    let broken = model.broken();
    let (stale, newer) = broken.iter().find_map(|it| Some((it.event, it.against?))).expect("a lost update");
    for size in [LAPTOP, PHONE] {
        let stage = stage(&model, size);
        let breach = stage.picture.breaches.iter().find(|it| it.event == stale).expect("a burst");
        assert_eq!(breach.bracket.len(), 2);
        assert!(has_text(&stage, &trace.spoken_label(stale)) && has_text(&stage, &trace.spoken_label(newer)));
        let message = trace.message(trace.turn_first(trace.turn_of(stale)));
        let is_own = |hit| matches!(hit, Hit::Message(own, _) if Some(own) == message);
        assert!(has_uncovered_label(&stage.draw(), is_own));
    }
}

fn step_to(model: &mut Model, event: EventId) {
    for _ in 0..400 {
        if event.index() < model.trace().len() {
            return;
        }
        model.dispatch(Msg::Step);
    }
    panic!("the run never reaches {event:?}");
}

fn shows_key_event(stage: &Stage, key: &scenario::KeyEvent) -> bool {
    let frame = stage.picture.frame;
    let dot = stage.picture.dots.iter().find(|dot| dot.event == key.event);
    dot.is_some_and(|dot| (frame.left - 0.5..=frame.right + 0.5).contains(&dot.at.x))
        && has_text(stage, &key.label)
}

#[test]
fn every_key_event_is_labelled_and_in_view() {
    let mut missing = Vec::new();
    for id in ids() {
        let mut model = opened(id);
        for heading in scenario::offered(&model) {
            scenario::open(&mut model, &heading.id).expect("a scenario");
            let keys = scenario::key_events(&model);
            let mut check = |model: &Model, size, keys: &[scenario::KeyEvent]| {
                let stage = stage(model, size);
                assert_eq!(stage.picture.now.len(), 1, "{id}, {} at {size:?}", heading.id);
                let hidden = keys.iter().filter(|key| !shows_key_event(&stage, key));
                missing.extend(hidden.map(|key| format!("{id}, {} at {size:?}: {}", heading.id, key.label)));
            };
            for (index, key) in keys.iter().enumerate() {
                step_to(&mut model, key.event);
                check(&model, LAPTOP, &keys[..=index]);
                check(&model, PHONE, &keys[index..=index]);
            }
            run_to_end(&mut model);
            check(&model, LAPTOP, &keys);
            check(&model, PHONE, &keys[keys.len() - 1..]);
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
}

#[test]
fn both_decisions_of_a_long_paxos_run_are_labelled() {
    let picture = stage(&flipped("paxos", "bandwidth"), LAPTOP).picture;
    assert_eq!(picture.labels.iter().filter(|label| label.text.starts_with("learns ")).count(), 2);
}

#[test]
fn the_cards_of_blocked_participants_are_not_marked_as_violating() {
    let mut model = opened(COMMIT);
    scenario::open(&mut model, "coordinator-crashes").expect("a scenario");
    run_to_end(&mut model);
    let cards = stage(&model, LAPTOP).cards;
    assert!(cards[1..].iter().all(|card| card.view.is_blocked && !card.view.is_broken));
}

#[test]
fn a_long_duel_counts_its_routine_rounds_and_leaves_the_first_ones_legible() {
    let mut model = opened("paxos");
    scenario::open(&mut model, "duel").expect("a scenario");
    run_to_end(&mut model);
    let picture = stage(&model, LAPTOP).picture;
    let omitted =
        picture.labels.iter().filter_map(|label| label.text.strip_prefix('+')?.parse::<usize>().ok());
    let omitted: usize = omitted.sum();
    assert!(omitted > picture.arrows.len());
    assert_eq!(omitted + picture.arrows.len(), picture.counts.messages);
    let keys = scenario::key_events(&model);
    let x =
        |index: usize| picture.dots.iter().find(|dot| dot.event == keys[index].event).expect("a dot").at.x;
    assert!(x(keys.len() - 1) - x(0) > LAPTOP.0 / 6.0);
}

#[test]
fn losses_at_a_crashed_node_are_told_apart_from_the_one_that_the_network_causes() {
    let mut model = opened("raft");
    actions::apply(&mut model, &[Act::Crash(NodeId(0))]);
    super::controls::play_out(&mut model);
    let crashed = stage(&model, PHONE);
    let (drawing, vega) = (crashed.draw(), crashed.picture.lanes[0].y);
    for chip in figures(&drawing).filter(|it| it.class == "chip") {
        let area = box_of(chip).expect("a box");
        assert!(!(area.y..area.bottom()).contains(&vega), "{} covers the lane of Vega", words(chip));
    }
    fit::flip(&mut model, "reliable", false);
    super::controls::play_out(&mut model);
    let sentence = effect::sentence(&model).expect("a sentence");
    assert!(sentence.starts_with("The network loses one message."), "{sentence}");
    assert!(sentence.ends_with("Messages to Vega were also lost while it was down."), "{sentence}");
    for size in [LAPTOP, PHONE] {
        let drawing = stage(&model, size).draw();
        let red =
            figures(&drawing).filter(|it| it.class == "tip" && it.tone == lightcone_diagram::Tone::Lost);
        assert_eq!(red.count(), 1, "{size:?}");
    }
}
