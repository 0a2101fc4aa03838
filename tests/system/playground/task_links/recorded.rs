//! Checks that tasks that teachers have set keep their runs and their solutions.
//!
//! The `recorded.txt` in a protocol's folder has two kinds of line. A run's outline is its end in nanoseconds and the
//! start of its trace hash.
//!
//! ```text
//! start PROTOCOL VERSION OUTLINE
//! task ID OUTLINE-OF-GIVEN-RUN SOLUTION'S-SETTING SOLUTION'S-ACTIONS OUTLINE-OF-SOLUTION
//! ```

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone_app::lab::address::link_to_end;
use lightcone_app::{protocol_task, task_link};
use lightcone_course::protocols::task::ProtocolTask;
use lightcone_course::protocols::{self, Protocol};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::{Action, Codec, Tape};

use super::{opened_task, perform, solution};
use crate::playground::folders;

const PROTOCOLS: &str = protocols::catalogue::ENTRIES;

const ADVICE: &str = "Tasks that teachers have set must keep their runs, so do not edit recorded.txt. Follow \"Changing a \
                      healthy run\" in docs/development/protocol.md: copy the former entry to former_starts.txt.";

/// Describes a run by its end and its trace hash there.
fn outline(protocol: &Protocol, run: &RunSpec) -> String {
    let (last, mut engine) = (link_to_end(protocol, run.clone()).position.turn, run.start());
    while engine.turns() < last && engine.step().is_ok() {}
    format!("{}:{:.12}", protocol.end(run).0, engine.trace().hash().to_string())
}

fn task(id: &str) -> Arc<ProtocolTask> {
    Arc::clone(protocol_task::current(&opened_task(id)).expect("a task"))
}

fn records(kind: &str) -> impl Iterator<Item = Vec<&'static str>> {
    let files = protocols::headings().iter().map(|it| folders::read(it.id, "recorded.txt"));
    files
        .flat_map(str::lines)
        .map(|line| Vec::from_iter(line.split(' ')))
        .filter(move |fields| fields[0] == kind)
}

#[test]
fn every_version_of_every_healthy_start_keeps_its_run() {
    for heading in protocols::headings() {
        for version in 1..=protocols::current_start(heading.id) {
            let protocol = protocols::load_start(heading.id, version).expect("a start");
            let line = format!("start {} {version} {}", heading.id, outline(&protocol, &protocol.run.spec));
            let recorded = records("start").find(|it| it[1..3] == [heading.id, &version.to_string()]);
            let recorded =
                recorded.unwrap_or_else(|| panic!("add this line to {}/recorded.txt:\n{line}", heading.id));
            assert_eq!(line, recorded.join(" "), "{ADVICE}");
        }
    }
}

#[test]
fn recorded_solutions_still_solve_their_tasks_with_the_same_runs() {
    for fields in records("task") {
        let [_, id, given, setting, actions, end] = fields[..] else { panic!("{fields:?}") };
        let task = task(id);
        let mut run =
            task.start.clone().with_dials(&Vec::from_iter(setting.split_once('='))).expect("a setting");
        let bytes = URL_SAFE_NO_PAD.decode(actions).expect("base 64");
        run.tape = Tape::new(Codec::Compact.decode::<Vec<Action>>(&bytes).expect("actions")).expect("a tape");
        let outlines = [&task.start, &run].map(|run| outline(&task.protocol, run));
        assert_eq!(outlines, [given, end], "{id}: {ADVICE}");
        assert!(task.is_solved_by(&run) && !task.is_solved_by(&task.start), "{id}: {ADVICE}");
    }
}

#[test]
fn every_built_in_task_has_a_recorded_solution() {
    for id in task_link::BUILT_IN {
        if records("task").any(|it| it[1] == id) {
            continue;
        }
        let (task, mut model, mut actions) = (task(id), opened_task(id), Vec::new());
        let protocol = task.protocol.heading.id;
        perform(&mut model, &solution(protocol));
        let run = model.spec();
        Codec::Compact.encode(&run.tape.actions().to_vec(), &mut actions);
        let [given, end] = [&task.start, &run].map(|run| outline(&task.protocol, run));
        let actions = URL_SAFE_NO_PAD.encode(actions);
        panic!("add this line to {protocol}/recorded.txt:\ntask {id} {given} - {actions} {end}");
    }
}

#[test]
fn former_start_keeps_its_settings_and_program_beside_the_current_one() {
    let entry = |id: &str| PROTOCOLS.split("\n[").find(|it| it.starts_with(id)).expect("an entry");
    let former = format!(
        "\n[{}\n[{}",
        entry("raft").replace("raft]", "raft 1]").replace("raft.nodes = 3;", "raft.nodes = 5;"),
        entry("gossip").replace("gossip]", "gossip 1]").replace("until: 0.1 s", "until: 9 s"),
    );
    let former: &'static str = former.leak();
    let load = |id, version| protocols::load_start_from(former, id, version);
    let nodes = |version| load("raft", version).expect("a start").run.spec.setup().nodes.len();
    assert_eq!([nodes(1), nodes(2)], [6, 4]);
    let gossip = load("gossip", 1).expect("a start");
    assert_eq!((gossip.heading.id, gossip.end(&gossip.run.spec).0), ("gossip", 9_000_000_000));
    assert!(load("raft", 3).unwrap_err().contains("upgrade"));
}
