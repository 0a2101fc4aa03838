//! Tests the protocols' scenarios, and the headlines that report what a protocol has done.

use lightcone_app::lab::{actions, address, protocol, scenario, undo};
use lightcone_app::{Model, Msg, restore, save, screen};
use lightcone_course::protocols;
use lightcone_course::scenes::Verdict;
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::Act;

/// The length beyond which a caption takes more than four lines on a phone.
const MAX_CAPTION_LENGTH: usize = 150;

fn open(id: &str) -> Model {
    let mut model = Model::new(lightcone_course::scenes::OPENING);
    protocol::open(&mut model, id).unwrap();
    model
}

fn play(model: &mut Model) {
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::millis(500), turns_most: 10_000 });
    }
}

fn open_scenario(protocol: &str, id: &str) -> Model {
    let mut model = open(protocol);
    scenario::open(&mut model, id).unwrap();
    play(&mut model);
    model
}

fn headline(model: &Model) -> String {
    screen::caption(model).text
}

fn act(model: &mut Model, act: Act) {
    model.dispatch(Msg::Act(act));
    play(model);
}

fn press(model: &mut Model, label: &str) {
    let button = actions::commands(model).into_iter().find(|button| button.text == label).unwrap();
    model.dispatch(button.msg.expect("the button is enabled"));
    play(model);
}

fn set(model: &mut Model, name: &str, value: i64) {
    model.dispatch(Msg::Dial(name.to_owned(), value));
    play(model);
}

#[test]
fn step_visits_the_key_events_of_every_scenario_and_then_shows_its_expected_verdicts() {
    for heading in protocols::headings() {
        let loaded = protocols::load(heading.id).unwrap();
        assert!((2..=3).contains(&loaded.scenarios().len()), "{}", heading.id);
        for offered in loaded.scenarios() {
            let place = format!("{}/{}", heading.id, offered.id);
            let expected = loaded.scenario(&offered.id).unwrap();
            let mut model = open_scenario(heading.id, &offered.id);
            assert_eq!(scenario::active(&model), Some(offered), "{place}");
            let keys = scenario::key_events(&model);
            assert_eq!(keys.len(), expected.key_event_count(), "{place}: a key event never occurs");
            assert!((3..=6).contains(&keys.len()), "{place}");
            for key in keys {
                assert_eq!(model.trace().turn_of(key.event), model.position().turn, "{place}: {}", key.label);
                assert_eq!(headline(&model), *key.caption, "{place}");
                assert!(key.caption.matches(". ").count() < 2, "{place}: more than two sentences");
                assert!(key.caption.chars().count() <= MAX_CAPTION_LENGTH, "{place}: {}", key.caption);
                model.dispatch(Msg::Step);
            }
            assert!(protocol::is_at_verdict(&model), "{place}");
            model.dispatch(Msg::ToEnd);
            let (mut violated, mut blocked) = (Vec::new(), Vec::new());
            for property in protocol::properties(&model) {
                match property.verdict {
                    Verdict::Holds => {}
                    Verdict::Broken(_) if property.is_blocked => blocked.push(property.id),
                    Verdict::Broken(_) => violated.push(property.id),
                    Verdict::Undecided => panic!("{place}: {} is undecided", property.id),
                }
            }
            assert_eq!((&violated, &blocked), (&expected.violated, &expected.blocked), "{place}");
            assert_ne!(headline(&model), "All properties hold.", "{place} has no news");
        }
    }
}

#[test]
fn step_back_returns_to_the_previous_key_event() {
    let mut model = open_scenario("raft", "leader-crashes");
    model.dispatch(Msg::ToEnd);
    for key in scenario::key_events(&model).iter().rev() {
        model.dispatch(Msg::StepBack);
        assert_eq!(headline(&model), *key.caption);
    }
}

#[test]
fn captions_go_when_the_run_changes_and_return_with_undo() {
    let mut model = open_scenario("two-phase-commit", "coordinator-crashes");
    model.dispatch(Msg::ToEnd);
    assert!(headline(&model).starts_with("Termination is blocked: the coordinator is down"));
    assert_eq!(scenario::active(&restore(&save(&model)).unwrap()), scenario::active(&model));
    act(&mut model, Act::Restart(NodeId(0)));
    assert_eq!((scenario::active(&model), scenario::key_events(&model)), (None, Vec::new()));
    assert!(headline(&model).starts_with("The coordinator found its decision on disk"));
    undo::undo(&mut model);
    assert_eq!(scenario::key_events(&model).len(), 3);
    undo::undo(&mut model);
    assert!(protocol::is_unchanged(&model));
}

#[test]
fn unknown_scenario_is_refused_with_the_known_ones() {
    let mut model = open("raft");
    assert!(scenario::open(&mut model, "luck").unwrap_err().contains("leader-crashes"));
    assert!(protocol::is_unchanged(&model));
}

#[test]
fn every_untouched_protocol_has_news_and_no_active_scenario() {
    for heading in protocols::headings() {
        let model = open(heading.id);
        assert!(headline(&model).ends_with(". All properties hold."), "{}", heading.id);
        assert_eq!(scenario::active(&model), None);
    }
}

#[test]
fn raft_headline_follows_the_users_last_action() {
    let mut model = open("raft");
    let (vega, lyra, orion) = (NodeId(0), NodeId(1), NodeId(2));
    assert_eq!(scenario::leader(&model), Some(vega));
    act(&mut model, Act::Partition { group: vec![vega], one_way: false });
    assert!(headline(&model).starts_with("Lyra leads a newer term. Vega still believes that it leads"));
    assert_eq!(scenario::leader(&model), Some(lyra));
    act(&mut model, Act::Join { group: vec![vega] });
    assert!(headline(&model).starts_with("Lyra won an election, and now leads term 2."));
    press(&mut model, "Write");
    assert!(headline(&model).starts_with("Lyra leads, and the write x=2 is committed."));
    act(&mut model, Act::Crash(orion));
    assert!(headline(&model).starts_with("Lyra continues to lead"));
}

#[test]
fn five_raft_servers_keep_the_clients_write() {
    let mut model = open("raft");
    press(&mut model, "Write");
    let with_three = model.trace().hash();
    set(&mut model, "raft.nodes", 1);
    assert_eq!(model.trace().nodes(), 6);
    assert!(model.staging().cards.iter().all(|card| !card.rows.is_empty()));
    assert!(headline(&model).starts_with("Vega leads, and the write x=2 is committed."));
    undo::undo(&mut model);
    assert_eq!(model.trace().hash(), with_three);
}

#[test]
fn resumed_lease_holder_lowers_the_counter_unless_its_token_is_refused() {
    let mut model = open("lease");
    press(&mut model, "Pause Kourou");
    press(&mut model, "Resume Kourou");
    let trace = model.trace();
    let stored = trace.events().filter(|event| trace.label_word(*event) == "record");
    let values = Vec::from_iter(stored.filter_map(|event| trace.label_number(event)));
    assert!(values.starts_with(&[1, 2, 3, 4, 3]), "{values:?}");
    let fencing = protocol::current(&model).unwrap().settings[0].choices[2].0;
    set(&mut model, "ghost.remedy", fencing);
    model.dispatch(Msg::ToEnd);
    assert!(headline(&model).starts_with("Fencing worked: Storage refused the old token 3"));
}

#[test]
fn title_goes_with_its_run_and_undo_restores_it() {
    let changes: [fn(&mut Model); 2] =
        [|model| model.dispatch(Msg::Reset), |model| scenario::choose(model, "ask-a-peer").unwrap()];
    for change in changes {
        let mut model = super::addresses::visit("#home/two-phase-commit/scenario=abort-alone/title=Why");
        change(&mut model);
        assert_eq!(address::title(&model), "");
        undo::undo(&mut model);
        assert_eq!((address::title(&model), &*scenario::active(&model).unwrap().id), ("Why", "abort-alone"));
    }
}
