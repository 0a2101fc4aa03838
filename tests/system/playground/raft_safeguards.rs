//! Tests how Raft's safeguards relate to the dial `raft.bug`, and that one reviewed run is Figure 8 of the paper.

use lightcone_app::lab::safeguards;
use lightcone_app::{Model, screen};
use lightcone_course::protocols::{self, rules};
use lightcone_course::scenes::{self, Evidence, RunSpec, Verdict};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Engine;
use lightcone_programs::raft::Server;

use super::addresses::visit;

fn reviewed(id: &str) -> RunSpec {
    protocols::load("raft").unwrap().reviewed(id).unwrap().scenario.run.clone()
}

/// Plays `run` to the end of the first turn that has an event with this label.
fn played(run: &RunSpec, label: &str) -> Engine {
    let mut engine = run.start();
    while engine.trace().events().all(|it| engine.trace().label(it) != label) {
        assert!(engine.step().is_ok() && engine.turns() < 1_000, "no event is labelled {label:?}");
    }
    engine
}

#[test]
fn log_storage_is_the_safeguard_save_log() {
    let mut model = visit("#home/raft");
    safeguards::flip(&mut model, "save-log");
    let in_memory = visit("#home/raft").spec().with_dials(&[("raft.bug", "volatile-log")]).unwrap();
    assert_eq!(model.spec().settings(), in_memory.settings());
    assert_eq!(
        Vec::from_iter(safeguards::notice(&model).struck.iter().map(|it| it.id.clone())),
        ["save-log"]
    );
}

#[test]
fn each_bug_strikes_one_declared_safeguard() {
    let start = visit("#home/raft").spec();
    for choice in &start.find_dial("raft.bug").unwrap().1.choices[1..] {
        let run = start.clone().with_dials(&[("raft.bug", choice.id)]).unwrap();
        let all = &rules::of("raft").unwrap().safeguards;
        assert_eq!(all.iter().filter(|it| it.is_struck(&run)).count(), 1, "{}", choice.id);
    }
}

#[test]
fn palette_offers_the_bugs_only_where_there_is_no_list_of_safeguards() {
    let offers_bugs = |model: &Model| {
        let bug = screen::Command::Dial("raft.bug".to_owned());
        screen::palette(model, "bug").iter().any(|(_, all)| all.contains(&bug))
    };
    assert!(!offers_bugs(&visit("#home/raft")));
    assert!(offers_bugs(&Model::new(scenes::find("raft").unwrap())));
}

#[test]
fn claim_about_correct_raft_does_not_judge_a_run_with_a_struck_safeguard() {
    let run = &reviewed("one-vote");
    let engine = played(run, "commits index 1");
    let verdict = |claim| (run.scene.claim(claim).unwrap().check)(&Evidence::new(&engine, run, true));
    assert!(matches!(verdict("election-safety"), Verdict::Broken(_)));
    assert_eq!(verdict("safe"), Verdict::Holds);
}

#[test]
fn run_of_own_term_has_the_logs_of_figure_8() {
    let run = &reviewed("own-term");
    // A crashed server has no state, and is shown as `-`.
    let logs = |label| {
        let engine = played(run, label);
        let evidence = Evidence::new(&engine, run, false);
        let log = |node| match evidence.state::<Server>(node) {
            Some(server) => server.log().iter().map(|entry| entry.term.to_string()).collect(),
            None => "-".to_owned(),
        };
        Vec::from_iter(NodeId::first(5).map(log)).join(" ")
    };
    assert_eq!(
        ["ack 2", "appends x=3", "commits index 2", "commits index 3"].map(logs),
        ["12 12 1 1 1", "- 12 1 1 13", "12 12 12 1 -", "- 135 135 135 135"]
    );
}
