//! Tests striking out and restoring the lease's safeguards, and what the Lab says about them.

use lightcone_app::lab::pin::{Outcome, PinnedRun};
use lightcone_app::lab::rules::{self, panel};
use lightcone_app::lab::{protocol, safeguards, scenario, undo};
use lightcone_app::{Model, Msg, Selection, screen, split_points};
use lightcone_course::protocols::rules::Line;
use lightcone_course::protocols::{self, catalogue};
use lightcone_engine::base::Duration;
use lightcone_engine::base::late::as_if_split;
use lightcone_engine::sim::{EventKind, Word};

use super::addresses::{assert_carried, fragment, open, visit};

const CAUSED: &str = "Restoring the rule prevents this outcome.";

fn play(model: &mut Model) {
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::secs(1), turns_most: 10_000 });
    }
}

fn reviewed(id: &str) -> Model {
    let mut model = visit(&format!("#home/lease/scenario=without-{id}"));
    play(&mut model);
    model
}

fn struck(model: &Model) -> Vec<Word> {
    safeguards::notice(model).struck.into_iter().map(|it| it.id).collect()
}

fn headline(model: &Model) -> String {
    screen::caption(model).text
}

#[test]
fn reviewed_run_of_a_rule_that_is_off_by_default_gives_its_reason() {
    let model = reviewed("fence-writes");
    assert!(safeguards::may_be_struck(&model) && safeguards::notice(&model).why.is_some());
    assert!(!safeguards::may_be_struck(&visit("#home/lease")));
}

#[test]
fn undoing_a_strike_keeps_the_rule_panel() {
    let mut model = visit("#home/lease");
    panel::open(&mut model);
    panel::list_all(&mut model, true);
    safeguards::flip(&mut model, "own-release");
    undo::undo(&mut model);
    assert!(struck(&model).is_empty() && panel::is_shown(&model));
}

#[test]
fn dials_are_those_that_the_rules_declare_without_a_setting() {
    for (id, _) in catalogue::RULES {
        let start = protocols::load(id).unwrap().run.spec.clone();
        for safeguard in &protocols::rules::of(id).unwrap().safeguards {
            let has_dial = start.find_dial(&format!("without.{}", safeguard.id)).is_ok();
            assert_eq!(has_dial, safeguard.setting().is_none(), "{id}, {}", safeguard.id);
            let without = safeguard.strike(&start).unwrap();
            assert!(
                safeguard.is_struck(&without) && !safeguard.is_struck(&safeguard.restore(&without).unwrap())
            );
            assert!(without.restored().struck().is_empty(), "{id}, {}", safeguard.id);
        }
    }
}

#[test]
fn unknown_id_is_refused_with_the_valid_ones_before_the_rules_have_loaded() {
    as_if_split(|| {
        split_points::lab();
        let start = protocols::load("lease").unwrap().run.spec.clone();
        assert_eq!(start.clone().with_dials(&[("without.expire", "on")]).unwrap().struck(), ["expire"]);
        for name in ["without.adopt", "without.fence-writes", "without."] {
            let error = start.clone().with_dials(&[(name, "on")]).unwrap_err().0;
            assert!(error.ends_with("from-request, save-holder, expire, own-release, save-fence"), "{error}");
        }
    });
    let error = open(&mut visit("#home/lease"), "#home/lease/scenario=without-adopt").unwrap_err();
    assert!(format!("{error:?}").contains("choose one of from-request, save-holder"), "{error:?}");
}

#[test]
fn strike_is_one_undo_step_that_sets_its_companion_and_travels_in_the_address() {
    let mut model = visit("#home/lease");
    assert!(struck(&model).is_empty(), "fencing is off by default, so it has no chip");
    safeguards::flip(&mut model, "save-fence");
    assert_eq!(struck(&model), ["save-fence"]);
    assert_eq!(safeguards::notice(&model).companions, ["Fencing tokens: On reads and writes"]);
    assert!(panel::is_shown(&model));
    assert_carried(&model);
    assert_eq!(struck(&visit(&fragment(&model))), ["save-fence"]);
    safeguards::flip(&mut model, "expire");
    undo::undo(&mut model);
    assert_eq!(struck(&model), ["save-fence"]);
    undo::undo(&mut model);
    assert!(protocol::is_unchanged(&model));
}

#[test]
fn panel_stays_with_its_step_and_says_what_the_node_would_have_done() {
    let mut model = visit("#home/lease");
    let trace = model.trace();
    let is_grant = |it: &_| trace.kind(*it) == EventKind::Receive && trace.label_word(*it) == "yours";
    let grant = trace.events().find(is_grant).unwrap();
    model.dispatch(Msg::Select(Selection::Event(grant)));
    safeguards::flip(&mut model, "from-request");
    let step = rules::explain(&model, panel::explained(&model).unwrap()).unwrap();
    assert!(
        step.sentence.starts_with("Kourou times lease 1 from now. With the rule intact"),
        "{}",
        step.sentence
    );
    assert_eq!(step.lines[3].line.action, "expires ← clock + 10 s; set the lease timer for then");
}

#[test]
fn overlapping_words_are_split_into_pieces_with_the_narrowest_safeguard_first() {
    let file = "role: Node | A\non M(x):  [m]\n  if x > 1 and x < 9: save x; ignore  [t]\n\
        safeguard wide: if x > 1 and x < 9 | p | Wide\nsafeguard narrow: and «x < 9 => x < 5» | p | Narrow";
    let rules = protocols::rules::parse(file).unwrap();
    let line: &Line = &rules.roles[0].handlers[0].lines[1];
    let pieces = line.pieces();
    let pieces = Vec::from_iter(
        pieces.iter().map(|it| (&*it.text, Vec::from_iter(it.safeguards.iter().map(Word::as_str)))),
    );
    let (wide, both) = (vec!["wide"], vec!["narrow", "wide"]);
    assert_eq!(
        pieces,
        [("if", wide.clone()), (" x > 1 and ", wide), ("x < 9", both), (": save x; ignore", vec![])]
    );
    for (wrong, error) in
        [("safeguard other: y > 1 | p | T", "has the words"), ("safeguard other: save x", "declare")]
    {
        let found = protocols::rules::parse(format!("{file}\n{wrong}").leak()).unwrap_err();
        assert!(found.contains(error), "{found}");
    }
}

#[test]
fn reviewed_run_stops_where_the_rule_would_have_acted_and_then_blames_it() {
    let mut model = reviewed("own-release");
    assert!(
        headline(&model).contains("ends Svalbard's lease 2. With the rule intact"),
        "{}",
        headline(&model)
    );
    assert!(safeguards::notice(&model).why.is_some_and(|it| it.1.starts_with("A release can arrive late")));
    assert_eq!(fragment(&model), "#home/lease/scenario=without-own-release");
    model.dispatch(Msg::Step);
    play(&mut model);
    let verdict = headline(&model);
    assert!(verdict.starts_with("Serializability is violated") && verdict.ends_with(CAUSED), "{verdict}");
}

#[test]
fn comparison_pins_the_same_actions_with_the_rule_restored() {
    let mut model = reviewed("save-holder");
    safeguards::compare(&mut model);
    let [pinned, current] = PinnedRun::of(&model, None).unwrap().summary(&model).headings;
    assert_eq!((&*pinned.name, pinned.outcome), ("With “Store the holder”", Outcome::Holds));
    assert_eq!((&*current.name, current.outcome), ("Without “Store the holder”", Outcome::Violated));
    assert!(!safeguards::notice(&model).offers_comparison);
    assert_carried(&model);
}

#[test]
fn headline_does_not_blame_a_struck_rule_for_a_failure_that_happens_anyway() {
    let mut model = visit("#home/lease");
    scenario::open(&mut model, "paused-holder").unwrap();
    play(&mut model);
    safeguards::flip(&mut model, "save-holder");
    assert!(screen::caption(&model).is_failure && !headline(&model).contains(CAUSED), "{}", headline(&model));
}

#[test]
fn blame_follows_the_property_that_the_rule_saves() {
    // Two servers are the primary with fencing too.
    let mut model = visit("#home/failover/scenario=without-fencing");
    play(&mut model);
    model.dispatch(Msg::Step);
    play(&mut model);
    let verdict = headline(&model);
    assert!(verdict.starts_with("Integrity is violated") && verdict.ends_with(CAUSED), "{verdict}");
}

#[test]
fn empty_run_keeps_the_strike_of_a_reviewed_run_but_not_its_other_settings() {
    for (id, safeguard) in
        [("quorum-store", "newest"), ("crdt", "save-counts"), ("causal-broadcast", "cause")]
    {
        let mut model = visit(&format!("#home/{id}/scenario=without-{safeguard}"));
        protocol::empty::set(&mut model, true);
        let mut by_hand = visit(&format!("#home/{id}"));
        safeguards::flip(&mut by_hand, safeguard);
        protocol::empty::set(&mut by_hand, true);
        assert!(struck(&model).iter().any(|it| it == safeguard), "{id}");
        assert_eq!(model.spec().settings(), by_hand.spec().settings());
    }
}

#[test]
fn unsaved_value_and_its_loss_are_recorded_for_the_picture() {
    let mut model = visit("#home/quorum-store/scenario=without-save-value");
    model.dispatch(Msg::ToEnd);
    play(&mut model);
    let trace = model.trace();
    let kept =
        trace.events().filter(|it| trace.name(trace.node(*it)) == "M2" && trace.label_word(*it) == "keeps");
    assert_eq!(Vec::from_iter(kept.map(|it| trace.label_number(it))), [Some(1), Some(0)]);
}

#[test]
fn task_refuses_strikes_and_reviewed_runs() {
    let mut model = super::task_links::opened_task("task-lease-stale-write");
    let before = model.spec();
    safeguards::flip(&mut model, "expire");
    safeguards::show_why(&mut model, "expire");
    model.dispatch(Msg::Dial("without.expire".to_owned(), 1));
    assert_eq!((model.spec().settings(), &model.spec().tape), (before.settings(), &before.tape));
    assert!(safeguards::notice(&model).is_locked);
}
