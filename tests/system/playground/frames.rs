//! Tests what is on screen when a protocol's run opens, plays and reaches its verdict: the visible range, the cards
//! and the headline.

use lightcone_app::lab::protocol::edits::{self, Edit};
use lightcone_app::lab::{actions, address, disks, dots, protocol, scenario};
use lightcone_app::picture::PictureCache;
use lightcone_app::{LessonMsg, Model, Msg, PageMsg, Panel, screen};
use lightcone_course::scenes::Verdict;
use lightcone_diagram::shape::Rect;
use lightcone_diagram::{BandKind, PlacedCard, Stage, Theme, Tone, svg};
use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{Act, EventKind};

use super::controls::{all, opened};
use crate::seeds::one_in;

/// The size of the Lab's picture in a window of 1366 by 657 pixels.
const LAPTOP: (f64, f64) = (1096.0, 420.0);
/// Its size before magnification in *Present* in that window, below a title.
const PRESENT: (f64, f64) = (970.0, 310.0);
/// Its size in a window of 390 by 664 pixels.
const PHONE: (f64, f64) = (374.0, 375.0);
const SIZES: [(f64, f64); 3] = [LAPTOP, PRESENT, PHONE];
const FRAME: Duration = Duration::millis(100);

fn stage(model: &Model, size: (f64, f64)) -> Stage {
    PictureCache::default().stage(model, &model.lab_view(size), 0.0)
}

/// Lets playback run until it stops by itself.
fn play(model: &mut Model) {
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: FRAME, turns_most: 10_000 });
    }
}

/// Opens `PROTOCOL/SCENARIO` at its first key event.
fn open(name: &str) -> Model {
    let (protocol, id) = name.split_once('/').expect("two IDs");
    let mut model = opened(protocol);
    scenario::open(&mut model, id).expect("a scenario");
    play(&mut model);
    model
}

fn scenarios() -> Vec<String> {
    let names = |(id, model)| scenario::offered(&model).into_iter().map(move |it| format!("{id}/{}", it.id));
    all().flat_map(names).collect()
}

fn stepped(name: &str, steps: usize) -> Model {
    let mut model = open(name);
    (0..steps).for_each(|_| model.dispatch(Msg::Step));
    model
}

fn at_verdict(name: &str) -> Model {
    stepped(name, scenario::key_events(&open(name)).len())
}

fn press(model: &mut Model, label: &str) {
    let button = actions::commands(model).into_iter().find(|it| it.text == label).expect(label);
    model.dispatch(button.msg.expect("the button is enabled"));
    play(model);
}

fn choose(model: &mut Model, name: &str, value: &str) {
    let (owner, dial) = model.spec().find_dial(name).expect("a dial");
    model.dispatch(Msg::Dial(name.to_owned(), dial.parse(owner, value).expect("a value")));
}

fn node(model: &Model, id: &str) -> NodeId {
    NodeId(model.trace().names().iter().position(|name| name == id).expect(id) as u16)
}

fn events<'a>(model: &'a Model, word: &'a str) -> impl Iterator<Item = EventId> + 'a {
    model.trace().events().filter(move |event| model.trace().label_word(*event) == word)
}

/// Describes the rows that fit on the card of the node `id`, as in `Storage. value: 3.`
fn card(model: &Model, stage: &Stage, id: &str) -> String {
    let describe = |card: &PlacedCard| {
        let mut view = card.view.clone();
        view.rows = card.rows().to_vec();
        view.says()
    };
    stage.cards.iter().find(|card| card.view.node == node(model, id)).map(describe).unwrap_or_default()
}

fn count_labels(stage: &Stage, text: &str) -> usize {
    stage.picture.labels.iter().filter(|label| label.text.starts_with(text)).count()
}

fn is_in_view(stage: &Stage, event: EventId) -> bool {
    let frame = stage.picture.frame;
    let dot = stage.picture.dots.iter().find(|dot| dot.event == event);
    dot.is_some_and(|dot| (frame.left - 0.5..=frame.right + 0.5).contains(&dot.at.x))
}

#[test]
#[ignore = "slow"]
fn past_fills_half_the_width_at_every_key_event_and_every_verdict_shows_its_evidence() {
    let mut faults = Vec::new();
    for name in one_in(3, 0, scenarios()) {
        let mut model = open(&name);
        for key in scenario::key_events(&model) {
            for size in SIZES {
                let stage = stage(&model, size);
                let past = (stage.picture.now[0].x - stage.picture.frame.left) / size.0;
                let has_card = stage.cards.iter().any(|it| it.view.node == model.trace().node(key.event));
                if past < 0.5 || !is_in_view(&stage, key.event) || !has_card {
                    faults
                        .push(format!("{name} at {size:?}, {}: past {past:.2}, card {has_card}", key.label));
                }
            }
            model.dispatch(Msg::Step);
        }
        assert!(protocol::is_at_verdict(&model), "{name}");
        // The verdict is given again at the end, if the run goes on.
        for _ in 0..=usize::from(protocol::is_at_stop(&model)) {
            let evidence = model.broken().into_iter().flat_map(|it| [Some(it.event), it.against]).flatten();
            for event in evidence {
                let sizes = SIZES.iter().filter(|size| !is_in_view(&stage(&model, **size), event));
                faults
                    .extend(sizes.map(|size| format!("{name} at {size:?}: {}", model.trace().label(event))));
            }
            model.dispatch(Msg::ToEnd);
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn event_that_a_verdict_reports_is_in_view_on_a_phone() {
    for (name, word) in [("raft/old-leader", "overwrites index"), ("lease/fencing", "refuses token")] {
        let model = at_verdict(name);
        assert!(is_in_view(&stage(&model, PHONE), events(&model, word).last().expect(word)), "{name}");
    }
}

#[test]
fn step_glides_to_the_next_frame_unless_motion_is_reduced() {
    for is_calm in [false, true] {
        let (mut model, mut cache) = (open("lease/fencing"), PictureCache::default());
        model.dispatch(Msg::Guide(LessonMsg::Calm(is_calm)));
        let first_key = model.shown_now().0 as f64;
        let mut place = |model: &Model, millis: f64| {
            cache.set_clock(millis);
            (cache.stage(model, &model.lab_view(LAPTOP), 0.0).picture.frame.x(first_key), cache.is_gliding())
        };
        let (before, _) = place(&model, 0.0);
        model.dispatch(Msg::Step);
        let after = stage(&model, LAPTOP).picture.frame.x(first_key);
        let [start, middle, end] = [1_000.0, 1_150.0, 2_000.0].map(|millis| place(&model, millis));
        assert_eq!(end, (after, false));
        if is_calm {
            assert_eq!(start, end);
        } else {
            assert!((start.0 - before).abs() < 1.0 && start.1, "{start:?}, {before}");
            assert!(after + 20.0 < middle.0 && middle.0 < before - 20.0, "{after}, {middle:?}, {before}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn play_holds_every_caption_for_its_reading_time_and_little_longer() {
    for name in one_in(3, 1, scenarios()) {
        let mut model = open(&name);
        let keys = scenario::key_events(&model);
        let mut seconds = vec![0.0; keys.len()];
        model.dispatch(Msg::Seek(0));
        model.dispatch(Msg::Run);
        while model.is_moving() {
            let headline = screen::caption(&model).text;
            if let Some(index) = keys.iter().position(|key| *key.caption == headline) {
                seconds[index] += 0.1;
            }
            model.dispatch(Msg::Tick { passed: FRAME, turns_most: 10_000 });
        }
        assert!(protocol::is_at_verdict(&model), "{name}");
        for (key, seconds) in keys.iter().zip(seconds) {
            // The range of 150 to 270 words a minute, and up to three seconds for the way to the next key event.
            let words = key.caption.split(' ').count() as f64;
            assert!(
                (words / 4.5..words / 2.5 + 3.0).contains(&seconds),
                "{name}, {}: {seconds} s",
                key.label
            );
        }
    }
}

/// Returns the lease's run in which Kourou's stale write lowers the counter from 4 to 3, made with the buttons.
fn stale_write(is_calm: bool) -> Model {
    let mut model = opened("lease");
    model.dispatch(Msg::Guide(LessonMsg::Calm(is_calm)));
    press(&mut model, "Pause Kourou");
    assert!(protocol::is_at_end(&model), "the harm is yet to come");
    press(&mut model, "Resume Kourou");
    model
}

#[test]
fn playback_stops_at_the_violation_and_continues_to_the_end() {
    for mut model in [stale_write(false), stale_write(true), at_verdict("lease/paused-holder")] {
        let (stop, verdict) = (model.shown_now(), screen::caption(&model));
        let overwrite = events(&model, "record").last().expect("a write");
        assert!(protocol::is_at_stop(&model) && model.trace().at(overwrite) == model.engine().now());
        assert!(verdict.is_failure && verdict.text.starts_with("Serializability is violated"), "{verdict:?}");

        let mut visitor = opened("raft");
        assert!(address::open(&mut visitor, &address::shortest(&model).expect("an address")).is_ok());
        assert!(protocol::is_at_stop(&visitor));

        model.dispatch(Msg::Run);
        play(&mut model);
        assert!(protocol::is_at_end(&model) && model.shown_now() > stop + Duration::secs(1));
        model.dispatch(Msg::Seek(0));
        model.dispatch(Msg::Run);
        play(&mut model);
        assert_eq!(model.shown_now(), stop);
    }
}

#[test]
fn stepping_visits_the_violation_in_both_directions() {
    let mut model = stale_write(true);
    let stop = model.shown_now();
    for (away, back) in [(Msg::Step, Msg::StepBack), (Msg::StepBack, Msg::Step)] {
        model.dispatch(away);
        assert!(!protocol::is_at_verdict(&model));
        model.dispatch(back);
        assert!(protocol::is_at_stop(&model) && model.shown_now() == stop);
    }
}

#[test]
fn action_at_the_violation_plays_on() {
    let mut model = stale_write(false);
    let kourou = node(&model, "G1");
    actions::apply(&mut model, &[Act::Crash(kourou)]);
    play(&mut model);
    assert!(protocol::is_at_end(&model));
    assert_eq!(
        count_labels(&stage(&model, LAPTOP), "State at"),
        0,
        "the cards must show the action's effect"
    );
}

#[test]
fn fencing_that_worked_comes_first_and_nothing_is_red() {
    let by_setting = |name: &str, dial: &str, value: &str| {
        let mut model = at_verdict(name);
        assert!(screen::caption(&model).is_failure, "{name}");
        model.dispatch(Msg::ToEnd);
        choose(&mut model, dial, value);
        model
    };
    for model in [
        at_verdict("failover/fencing"),
        at_verdict("lease/fencing"),
        by_setting("failover/split-brain", "protocol.fencing", "on"),
        by_setting("lease/paused-holder", "ghost.remedy", "tokens-at-writes"),
    ] {
        let (verdict, stage) = (screen::caption(&model), stage(&model, LAPTOP));
        assert!(verdict.text.starts_with("Fencing worked: ") && !verdict.is_failure, "{verdict:?}");
        assert!(verdict.text.ends_with(" is violated, but harmless."), "{verdict:?}");
        assert_eq!(Vec::from_iter(stage.picture.breaches.iter().map(|it| it.tone)), [Tone::Dim]);
        assert!(stage.cards.iter().all(|card| !card.view.is_broken));
    }
}

#[test]
fn harmless_violation_names_its_cause() {
    let refused = screen::caption(&at_verdict("lease/fencing")).text;
    assert!(refused.contains("Kourou was paused past its lease, but no update was lost."), "{refused}");

    let mut model = opened("lease");
    choose(&mut model, "ghost.remedy", "tokens-at-writes");
    press(&mut model, "Pause Kourou");
    let unrefused = screen::caption(&model).text;
    assert!(
        unrefused.contains("harmless: ") && unrefused.contains("because Kourou was paused"),
        "{unrefused}"
    );
}

#[test]
fn violation_is_harmless_only_while_a_defence_preserves_the_other_property() {
    let harmless = |model: &Model| protocol::properties(model).iter().filter(|it| it.is_harmless()).count();
    // The file is still intact when the standby takes over, but nothing protects it.
    assert_eq!(harmless(&stepped("failover/split-brain", 1)), 0);
    assert_eq!(harmless(&open("failover/fencing")), 1);

    // Tokens on writes miss a stale write that arrives between the new holder's read and its write.
    let mut model = opened("lease");
    choose(&mut model, "ghost.remedy", "tokens-at-writes");
    press(&mut model, "Pause Kourou");
    assert!(
        screen::caption(&model).text.starts_with("Serializability holds. Single holder is violated, but")
    );
    model.dispatch(Msg::Seek(0));
    while !protocol::properties(&model)[1].is_violated() {
        model.dispatch(Msg::Step);
    }
    model.dispatch(Msg::Step);
    press(&mut model, "Resume Kourou");
    model.dispatch(Msg::ToEnd);
    assert!(screen::caption(&model).is_failure && harmless(&model) == 0);
}

#[test]
fn small_cards_keep_the_row_that_the_headline_is_about() {
    let mut missing = Vec::new();
    for (name, steps, id, row) in [
        ("two-phase-commit/abort-alone", 0, "C", "decision: commit"),
        ("two-phase-commit/abort-alone", 1, "P2", "decision: commit"),
        ("two-phase-commit/abort-alone", 3, "P1", "decision: abort"),
        ("two-phase-commit/abort-alone", 3, "C", "decision: commit"),
        ("failover/split-brain", 4, "A", "role: primary"),
        ("failover/split-brain", 4, "B", "role: primary"),
        ("two-phase-commit/coordinator-crashes", 0, "P1", "vote: yes"),
        ("paxos/duel", 0, "Vega", "promised: 2"),
        ("paxos/duel", 1, "Vega", "promised: 2"),
        ("paxos/bo-adopts-rome", 1, "Lyra", "accepted: "),
        ("raft/old-leader", 2, "S1", "term: 2"),
        ("raft/old-leader", 3, "S1", "log: "),
        ("raft/old-leader", 5, "S1", "log: "),
        ("raft/two-of-five-crash", 1, "S5", "term: 2"),
        ("snapshot/fixed-time", 2, "G1", "sum: 260"),
        ("lease/paused-holder", 0, "G1", "read: 2"),
        ("lease/fencing", 0, "G1", "token: 3"),
        ("lease/fencing", 1, "A", "token seen: 4"),
        ("lease/fencing", 3, "A", "value: 4"),
        ("lease/holder-crashes", 2, "A", "value: 3"),
        ("failover/primary-crashes", 0, "B", "timeout: "),
        ("quorum-store/stale-read", 0, "A", "quorum: "),
        ("quorum-store/quorums-overlap", 0, "A", "quorum: "),
    ] {
        let model = stepped(name, steps);
        for size in SIZES {
            let text = card(&model, &stage(&model, size), id);
            if !text.contains(row) {
                missing.push(format!("{name} after {steps} steps at {size:?}: {row} is not in {text:?}"));
            }
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
}

#[test]
fn typed_logs_of_five_servers_are_visible_at_every_size() {
    let mut model = opened("raft");
    choose(&mut model, "raft.nodes", "5");
    protocol::empty::set(&mut model, true);
    let logs =
        ["1 1 1 4 4 5 5 6 6 6", "1 1 1 4 4 5 5 6 6", "1 1 1 4", "1 1 1 4 4 4 4", "1 1 1 2 2 2 3 3 3 3 3"];
    let mut rows = disks::form(&model).unwrap().rows;
    for (row, log) in rows.iter_mut().zip(logs) {
        log.clone_into(&mut row.cells[0]);
    }
    disks::apply(&mut model, &rows).unwrap();
    let phone = stage(&model, PHONE);
    for (id, log) in ["S1", "S2", "S3", "S4", "S5"].into_iter().zip(logs) {
        assert_eq!(count_labels(&phone, &format!("log {log}, term 6")), 1, "{id}");
        for size in [LAPTOP, PRESENT] {
            assert!(card(&model, &stage(&model, size), id).contains("log: "), "{id} at {size:?}");
        }
    }
}

#[test]
fn cards_show_the_violation_below_its_verdict_and_otherwise_the_selected_dot() {
    let mut model = at_verdict("lease/paused-holder");
    let check = |model: &Model, value: &str, notes: [usize; 2]| {
        for stage in SIZES.map(|size| stage(model, size)) {
            assert!(card(model, &stage, "A").contains(value), "{value}: {}", card(model, &stage, "A"));
            assert_eq!(
                ["State at 20.", "State at the selected dot"].map(|it| count_labels(&stage, it)),
                notes
            );
        }
    };
    check(&model, "value: 3", [0, 0]);
    model.dispatch(Msg::ToEnd);
    check(&model, "value: 3", [1, 0]);
    let writes = Vec::from_iter(events(&model, "record"));
    for event in [writes[0], writes[writes.len() - 1]] {
        dots::tap(&mut model, event);
        check(&model, &format!("value: {}", model.trace().label_number(event).expect("a value")), [0, 1]);
    }
}

#[test]
fn polling_is_hidden_like_heartbeats_and_timestamps_count_only_what_is_drawn() {
    let mut model = at_verdict("lease/paused-holder");
    let is_poll = |model: &Model, event: EventId| {
        model.trace().message(event).is_some_and(|it| model.trace().is_retry(it))
    };
    let drawn_polls = |model: &Model| {
        let is_drawn = dots::drawn_events(model);
        events(model, "borrow").filter(|event| is_poll(model, *event) && is_drawn(*event)).count()
    };
    assert_eq!(drawn_polls(&model), 0);
    let is_drawn = dots::drawn_events(&model);
    assert!(events(&model, "borrow").all(|event| is_drawn(event) != is_poll(&model, event)));
    assert!(events(&model, "retry").all(|event| !is_drawn(event)));
    model.dispatch(Msg::Page(PageMsg::Toggle(Panel::Heartbeats)));
    assert!(drawn_polls(&model) > 0);
}

#[test]
fn retry_of_a_lost_request_is_not_polling() {
    let mut model = opened("lease");
    let second = events(&model, "borrow").filter(|it| model.trace().kind(*it) == EventKind::Send).nth(1);
    let message = model.trace().message(second.expect("a request")).expect("a message");
    let name = model.trace().message_ref(message, 0);
    edits::apply(&mut model, &Edit::Message(Act::Drop(name)));
    model.dispatch(Msg::ToEnd);
    let (trace, is_drawn) = (model.trace(), dots::drawn_events(&model));
    let retry = events(&model, "borrow").find(|it| trace.message(*it).is_some_and(|it| trace.is_retry(it)));
    assert!(is_drawn(retry.expect("a retry")));
}

#[test]
fn only_the_first_of_a_series_of_stored_writes_is_labelled() {
    let model = opened("failover");
    let stage = stage(&model, LAPTOP);
    let stored = Vec::from_iter(events(&model, "stored"));
    assert!(stored.len() > 5 && stored.iter().all(|event| is_in_view(&stage, *event)));
    assert_eq!(count_labels(&stage, "stored"), 1);
}

#[test]
fn cards_of_a_split_brain_show_the_stale_write_and_name_its_time() {
    let model = at_verdict("failover/split-brain");
    let stage = stage(&model, LAPTOP);
    let [file, old, new] = ["F", "A", "B"].map(|id| card(&model, &stage, id));
    assert!(file.contains("epoch: 2"), "{file}");
    assert!(old.contains("role: primary") && !old.contains("paused"), "{old}");
    assert!(new.contains("role: primary"), "{new}");
    assert_eq!(count_labels(&stage, "State at 9 s"), 1);
}

#[test]
fn star_stands_on_the_violating_dot_even_if_that_sends_a_message() {
    let mut model = at_verdict("paxos/promises-ignored");
    model.dispatch(Msg::ToEnd);
    let picture = stage(&model, LAPTOP).picture;
    let [star] = &picture.breaches[..] else { panic!("{:?}", picture.breaches) };
    let dot = picture.dots.iter().find(|it| it.at.distance(star.at) < 1.0).expect("a dot under the star");
    assert_eq!(model.trace().turn_of(dot.event), model.trace().turn_of(star.event));
    assert!(star.bracket.is_empty());
}

#[test]
fn new_holders_name_stays_off_the_previous_holders_band() {
    for name in ["lease/paused-holder", "lease/holder-crashes"] {
        let model = stepped(name, 1);
        for size in SIZES {
            let picture = stage(&model, size).picture;
            let band = picture.bands.iter().find(|it| it.name.ends_with("Kourou has the lease")).expect(name);
            let area = Rect::new(band.at.x, band.at.y, band.width, band.height);
            let label = picture.labels.iter().find(|it| it.text == "Svalbard has the lease");
            assert!(label.is_some() || size == PHONE, "{name} at {size:?}");
            assert!(label.is_none_or(|it| !picture.box_of(it).overlaps(area)), "{name} at {size:?}");
        }
    }
}

#[test]
fn progress_is_undecided_while_a_client_is_paused() {
    let progress = |model: &Model| {
        protocol::properties(model).into_iter().find(|it| it.id == "lease-progress").expect("a property")
    };
    let mut model = stepped("lease/paused-holder", 2);
    assert_eq!(progress(&model).verdict, Verdict::Undecided);
    assert!(progress(&model).detail.starts_with("Kourou is paused"));
    model.dispatch(Msg::ToEnd);
    assert_eq!(progress(&model).verdict, Verdict::Holds);
}

#[test]
fn every_scenarios_partition_is_one_wall() {
    for name in ["raft/old-leader", "gossip/partition", "crdt/partition", "quorum-store/stale-read"] {
        let picture = stage(&open(name), LAPTOP).picture;
        assert_eq!(picture.bands.iter().filter(|it| it.kind == BandKind::Partition).count(), 1, "{name}");
    }
}

#[test]
fn narrow_card_omits_a_role_instead_of_cutting_it() {
    let model = stepped("raft/two-of-five-crash", 1);
    let [small, large] =
        [PRESENT, (1400.0, 800.0)].map(|it| svg::write(&stage(&model, it).draw(), Theme::Light));
    assert!(large.contains(">2 · candidate</text>"));
    let mut texts = small.split("</text>").filter_map(|it| it.rsplit('>').next());
    assert_eq!(texts.find(|it| it.contains('·') && it.ends_with('…')), None);
}
