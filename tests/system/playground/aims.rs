//! Tests of where the Lab aims each fault, and of whether its sentence conveys the fallacy.

use lightcone_app::lab::fit::flip;
use lightcone_app::lab::{actions, effect, protocol};
use lightcone_app::picture::PictureCache;
use lightcone_app::{LessonMsg, Model, Msg, screen};
use lightcone_course::{protocols, scenes};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, FateUnit};

fn opened(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    protocol::open(&mut model, id).expect("a protocol");
    model
}

fn without(id: &str, fault: &str) -> Model {
    let mut model = opened(id);
    flip(&mut model, fault, false);
    model
}

fn sentence(model: &Model) -> String {
    effect::sentence(model).unwrap_or_default()
}

#[test]
fn links_from_an_earlier_fit_keep_their_hashes_and_count_as_fitted() {
    for line in include_str!("fitted-links.txt").lines().skip(1) {
        let [id, fault, hash, link] = Vec::from_iter(line.split(' '))[..] else { panic!("{line}") };
        let mut model = opened(id);
        assert!(protocol::open_link(&mut model, link), "{id}, {fault}");
        assert_eq!(model.trace().hash().to_string(), hash, "{id}, {fault}");
        // Dials that counted as the user's would stay.
        flip(&mut model, fault, true);
        if id == "quorum-store" {
            // The link keeps the former start.
            model.dispatch(Msg::Dial("protocol.replica-delay".to_owned(), 245_000_000));
        }
        assert!(protocol::is_unchanged(&model), "{id}, {fault}");
    }
}

#[test]
fn sentence_and_label_name_the_owner_of_the_rule() {
    for id in ["paxos", "ntp"] {
        let model = without(id, "administrator");
        let (trace, named) = (model.trace(), effect::named_message(&model).expect("a message"));
        let agencies = screen::agencies(&model);
        let owner =
            agencies.iter().find(|it| it.nodes.contains(&trace.receiver(named))).expect("an agency").name;
        let word = trace.label_word(trace.sent(named).expect("a send"));
        let rule = format!("Only {owner} can change its firewall, which rejects “{word}”.");
        assert!(sentence(&model).starts_with(&rule), "{}", sentence(&model));
        for size in [(1096.0, 420.0), (374.0, 290.0)] {
            let labels = PictureCache::default().stage(&model, &model.lab_view(size), 0.0).picture.labels;
            let label = format!("{owner} blocks “{word}”");
            assert!(labels.iter().any(|it| it.text == label), "{id}, {size:?}");
        }
    }
}

#[test]
fn maintenance_belongs_to_the_agency_that_closes_its_border() {
    let mut model = opened("two-phase-commit");
    model.dispatch(Msg::Assume("administrator".to_owned(), false));
    model.dispatch(Msg::Dial("administrator.gap".to_owned(), 0));
    for closer in [1, 2] {
        model.dispatch(Msg::Dial("administrator.closer".to_owned(), closer));
        let said = sentence(&model);
        assert!(said.starts_with(&format!("Agency {closer} closes its network for 5 s")), "{said}");
    }
}

#[test]
fn transport_cost_leads_with_the_bill_so_far() {
    let mut model = without("paxos", "transport-cost");
    let bill = |model: &Model| {
        let charges = Vec::from_iter(model.trace().fates().filter(|it| it.unit == FateUnit::MicroEuros));
        let euros = charges.iter().map(|it| it.size).sum::<u64>() as f64 / 1e6;
        format!("{} messages cost €{euros:.2}. ", charges.len())
    };
    let whole = bill(&model);
    assert!(whole.starts_with("24 messages cost €1.0") && sentence(&model).starts_with(&whole), "{whole}");
    model.dispatch(Msg::Seek(model.position().turn / 2));
    assert!(bill(&model) != whole && sentence(&model).starts_with(&bill(&model)), "{}", sentence(&model));
}

#[test]
fn faults_in_raft_hit_the_servers() {
    for fault in ["reliable", "secure", "topology", "administrator", "homogeneous"] {
        let model = without("raft", fault);
        let named = effect::named_message(&model).expect("a message");
        assert_ne!(model.trace().shown_name(model.trace().receiver(named)), "Alice", "{fault}");
    }
}

#[test]
fn majority_is_credited_only_while_it_masks_the_loss() {
    let mut model = without("raft", "reliable");
    let said = sentence(&model);
    assert!(said.contains("“x=1” to Lyra was lost, but Vega and Orion are a majority"), "{said}");

    let mut crashed = opened("raft");
    crashed.dispatch(Msg::Seek(0));
    actions::apply(&mut crashed, &[Act::Crash(NodeId(2))]);
    flip(&mut crashed, "reliable", false);
    assert!(
        sentence(&crashed).contains("lost") && !sentence(&crashed).contains("majority"),
        "{}",
        sentence(&crashed)
    );

    // The thirteenth message is Alice's write, which no majority can replace.
    model.dispatch(Msg::Dial("reliable.nth".to_owned(), 13));
    assert!(
        sentence(&model).contains("“write x=1”") && !sentence(&model).contains("majority"),
        "{}",
        sentence(&model)
    );
}

#[test]
fn attacker_alters_one_message_unless_a_replay_does_harm() {
    let model = without("two-phase-commit", "secure");
    let said = sentence(&model);
    assert!(
        said.starts_with("An attacker alters one message. “commit” to Lyra was changed to “abort”, so"),
        "{said}"
    );
    assert_eq!(model.trace().fates().filter(|it| it.effect == "tampered").count(), 1);
    assert!(sentence(&without("request-retry", "secure")).contains("replayed, so"));
}

#[test]
fn every_named_target_exists_in_the_healthy_run() {
    let targets = protocols::catalogue::ENTRIES.matches("\nalter: ").count();
    let has_target = |id| {
        let model = opened(id);
        protocol::current(&model).is_some_and(|it| it.aim.message_to_alter(model.trace()).is_some())
    };
    assert_eq!(protocols::headings().iter().filter(|it| has_target(it.id)).count(), targets);
}

#[test]
fn service_discovery_finds_an_address_that_would_stay_stale() {
    let mut model = without("two-phase-commit", "topology");
    assert!(screen::caption(&model).is_failure, "{}", sentence(&model));
    model.dispatch(Msg::Dial("topology.defence".to_owned(), 1));
    assert!(model.trace().fates().any(|it| it.effect == lightcone_faults::fates::NEW_ADDRESS));
}
