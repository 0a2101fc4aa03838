//! The instrument `cluster` against the programs' own state, and its goals by taps alone.

use lightcone::app::{HandMsg, Model, Msg, NetworkMsg, Phase};
use lightcone::base::NodeId;
use lightcone::diagram::instruments::{Action, Target};
use lightcone::programs::raft::{Entry, Role, Server};

use super::{DESKTOP, asked, faults, shown, solved, texts};
use crate::lessons::pictures::wait;

fn count(model: &Model, class: &str) -> usize {
    shown(model, DESKTOP).drawing.layers.iter().flatten().filter(|figure| figure.class == class).count()
}

fn words(model: &Model, class: &str) -> Vec<String> {
    texts(&shown(model, DESKTOP).drawing, class).into_iter().map(|(text, _)| text).collect()
}

/// Taps the target whose name begins so.
fn tap(model: &mut Model, name: &str) {
    let targets = shown(model, DESKTOP).targets;
    model.update(match targets.iter().find(|target| target.name.starts_with(name)) {
        Some(&Target { action: Action::Node(node), .. }) => Msg::Hand(HandMsg::Tap(node)),
        Some(&Target { action: Action::Lose(message), .. }) => Msg::Network(NetworkMsg::Toggle(message)),
        _ => panic!("no {name:?} in {targets:#?}"),
    });
    wait(model);
}

#[test]
fn crowns_and_cells_are_those_of_the_servers_at_every_turn() {
    for step in ["commit", "lose-write", "crown-orion"] {
        let mut model = solved("raft", step);
        for _ in 0..model.position().turn {
            let servers = || NodeId::first(3).filter_map(|node| model.engine().program::<Server>(node));
            let logs = || servers().map(|server| server.log().split_at(server.commit_index() as usize));
            let committed: Vec<String> = logs().flat_map(|log| log.0).map(Entry::command).collect();
            let stored: Vec<String> = logs().flat_map(|log| log.1).map(Entry::command).collect();
            assert_eq!(words(&model, "cluster-committed"), committed, "{step}");
            assert_eq!(words(&model, "cluster-stored"), stored, "{step}");
            let leaders = servers().filter(|server| server.role() == Role::Leader).count();
            assert_eq!(count(&model, "cluster-crown"), leaders, "{step}");
            assert_eq!(faults(&model), [""; 0], "{step}");
            model.update(Msg::StepBack);
        }
        assert_eq!(words(&model, "cluster-committed"), [""; 0], "{step} is back before its write");
    }
}

#[test]
fn goals_are_solved_by_their_last_tap_and_no_earlier() {
    let commits = ["Vega", "Lyra", "Orion"].map(|name| format!("“commit” from Coordinator to {name}"));
    let cases: [(&str, &str, &[&str]); 8] = [
        ("raft", "elect", &["Isolate: Vega"]),
        ("raft", "lose-write", &["Isolate: Orion", "Reconnect: Vega"]),
        (
            "raft-partial",
            "step-down",
            &["Time out: Vega", "Time out: Orion", "Time out: Draco", "Time out: Lyra"],
        ),
        ("in-doubt", "finish", &["Time out: Orion"]),
        ("raft", "crown-orion", &["Time out: Orion", "Time out: Lyra", "Time out: Orion"]),
        ("raft-partial", "middle", &["Time out: Orion", "Time out: Lyra"]),
        ("in-doubt", "freeze", &["Crash: Coordinator"]),
        ("in-doubt", "trap", &[&commits[0], &commits[1], &commits[2]]),
    ];
    for (lesson, step, taps) in cases {
        let mut model = asked(lesson, step);
        for name in taps {
            assert_eq!(model.guide().phase, Phase::Asked, "{step}, before {name}");
            tap(&mut model, name);
        }
        assert!(model.guide().progress.has_point(lesson, step), "{step}: {taps:?}");
    }
}

#[test]
fn a_client_shows_what_became_of_its_write() {
    assert_eq!(words(&solved("raft", "two-leaders"), "cluster-answer"), ["waiting…", "✓ x=3 saved"]);
    assert_eq!(words(&solved("raft", "lose-write"), "cluster-answer"), ["x=2 not saved", "✓ x=3 saved"]);
}

#[test]
fn satellites_collide_only_when_their_decisions_differ() {
    for name in ["Vega", "Lyra", "Orion"] {
        let mut model = asked("in-doubt", "impatient");
        tap(&mut model, &format!("“commit” from Coordinator to {name}"));
        assert_eq!(count(&model, "cluster-collision"), 1, "{name}");
        let rows = shown(&model, DESKTOP).twin.rows;
        assert!(rows.iter().any(|row| row[1] == format!("commits, collides with {name}")), "{rows:?}");
    }
    for step in ["votes", "freeze", "trap", "finish"] {
        assert_eq!(count(&solved("in-doubt", step), "cluster-collision"), 0, "{step}");
    }
}

#[test]
fn the_large_world_s_walls_stand_on_the_cut_links_only() {
    let parts = |model: &Model| ["node-card", "pipe", "partition"].map(|class| count(model, class));
    assert_eq!(parts(&asked("raft", "lose-write")), [5, 5, 2]);
    assert_eq!(parts(&solved("raft", "lose-write")), [5, 5, 0]);
}
