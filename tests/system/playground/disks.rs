//! Tests *Edit disk…*, and that the dials `start.NODE.FIELD` are validated and kept wherever a run is stored.

use lightcone_app::lab::pin::PinnedRun;
use lightcone_app::lab::protocol::empty;
use lightcone_app::lab::{address, disks, protocol, undo};
use lightcone_app::route::Route;
use lightcone_app::{CompareTarget, Comparing, Link, Model, Msg, export, lesson_file, restore, save};
use lightcone_course::{protocols, scenes};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, EventKind};

use super::task_links::opened_task;

const VEGA: NodeId = NodeId(0);

fn lab(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).expect("a protocol");
    model
}

fn set_servers(model: &mut Model, count: &str) {
    let (_, dial) = model.spec().find_dial("raft.nodes").expect("a dial");
    model.dispatch(Msg::Dial("raft.nodes".to_owned(), dial.value_of(count)));
}

/// Types each text into the cell with the given row and column, and submits the form.
fn edit(model: &mut Model, cells: &[(usize, usize, &str)]) -> Result<(), disks::BadCell> {
    let mut rows = disks::form(model).expect("a form").rows;
    for &(row, column, text) in cells {
        text.clone_into(&mut rows[row].cells[column]);
    }
    disks::apply(model, &rows)
}

fn given(model: &Model) -> Vec<String> {
    let dials = model.settings().dials;
    Vec::from_iter(
        dials.iter().filter_map(|(name, value)| Some(format!("{}={value}", name.strip_prefix("start.")?))),
    )
}

fn cli(arguments: &[&str]) -> String {
    let (mut out, mut err) = (Vec::new(), Vec::new());
    lightcone_cli::answer(&[], [&["lightcone", "run"], arguments].concat(), &mut out, &mut err);
    String::from_utf8([out, err].concat()).expect("UTF-8")
}

#[test]
fn logs_alone_give_every_server_the_highest_term_in_one_undo_step() {
    let mut model = lab("raft");
    edit(&mut model, &[(0, 0, " 1, 1,2  3 "), (1, 0, "112"), (2, 1, "0")]).unwrap();
    assert_eq!(given(&model), ["S1.log=1123", "S1.term=3", "S2.log=112", "S2.term=3"]);
    assert!(disks::note(&model).unwrap().starts_with("From a state that you set."));
    let cells = Vec::from_iter(disks::form(&model).unwrap().rows.into_iter().map(|it| it.cells.join("|")));
    assert_eq!(cells, ["1 1 2 3||none", "1 1 2||none", "|0|none"]);
    edit(&mut model, &[]).unwrap();
    undo::undo(&mut model);
    assert!(protocol::is_unchanged(&model) && disks::note(&model).is_none());
}

#[test]
fn logs_of_figure_7_are_possible_and_a_falling_term_is_not() {
    let mut model = lab("raft");
    set_servers(&mut model, "5");
    empty::set(&mut model, true);
    assert!(disks::is_editable(&model, VEGA));
    let logs = ["1114455666", "111445566", "1114", "111445566677", "11122233333"];
    edit(&mut model, &Vec::from_iter(logs.into_iter().enumerate().map(|(row, log)| (row, 0, log)))).unwrap();
    assert_eq!(
        disks::note(&model).unwrap(),
        "From a state that you set. No check rules it out, but it may still be unreachable."
    );
    edit(&mut model, &[(2, 0, "1 1 4 1")]).unwrap();
    let note = disks::note(&model).unwrap();
    assert!(note.contains("It is impossible. Terms never fall along a log, but Orion"), "{note}");
}

#[test]
fn first_edit_of_a_prepared_run_waits_for_the_users_election() {
    let mut model = lab("raft");
    set_servers(&mut model, "5");
    let logs = ["1123", "112", "112222", "11233", "11"];
    edit(&mut model, &Vec::from_iter(logs.into_iter().enumerate().map(|(row, log)| (row, 0, log)))).unwrap();
    assert!(empty::is_on(&model) && model.position().turn == 0 && model.status().contains("“Prepared run”"));
    model.dispatch(Msg::Act(Act::Timeout(NodeId(1))));
    model.dispatch(Msg::ToEnd);
    let trace = model.trace();
    let kinds = Vec::from_iter(trace.events().map(|it| trace.kind(it)));
    assert!(
        kinds.contains(&EventKind::Receive) && !kinds.contains(&EventKind::Decide),
        "Lyra asks, and loses"
    );

    empty::set(&mut model, false);
    edit(&mut model, &[(4, 0, "1")]).unwrap();
    assert!(!empty::is_on(&model) && model.position().turn == 0);
}

#[test]
fn form_names_the_setting_that_adds_rows() {
    let mut model = lab("raft");
    assert!(disks::form(&model).unwrap().hint.ends_with("first change the setting “Servers”."));
    set_servers(&mut model, "5");
    assert!(!disks::form(&model).unwrap().hint.contains("Servers"));
}

#[test]
fn omitted_promise_is_the_accepted_ballot() {
    let mut model = lab("paxos");
    edit(&mut model, &[(0, 1, "1"), (0, 2, "Rome"), (1, 0, "0"), (1, 1, "1"), (1, 2, "Rome")]).unwrap();
    assert_eq!(
        given(&model),
        ["Lyra.accepted=1", "Lyra.value=1", "Vega.accepted=1", "Vega.promised=1", "Vega.value=1"]
    );
    let cells = Vec::from_iter(disks::form(&model).unwrap().rows.into_iter().map(|it| it.cells.join("|")));
    assert_eq!(cells, ["|1|Rome", "0|1|Rome", "||none"]);

    let report = cli(&["paxos", "--dial", "start.Vega.accepted=1", "--dial", "start.Lyra.accepted=1"]);
    assert!(report.contains("may still be unreachable"), "{report}");
    assert_eq!(promise_in_task("paxos", "start.Vega.accepted = 2"), Some(2));
    assert_eq!(promise_in_task("paxos", "start.Vega.promised = 3; start.Vega.accepted = 2"), Some(3));
}

fn promise_in_task(protocol: &str, set: &str) -> Option<i64> {
    let block =
        format!("protocol: {protocol}\nset: {set}\nshows: Agreement breaks\nfaults: at most 2 of crash");
    let lesson = lesson_file::read("disks.md", &format!("# T\n\n## A\n\n```run\n{block}\n```\n")).unwrap();
    lesson.steps[0].task.protocol().unwrap().start.settings().dials.get("start.Vega.promised").copied()
}

#[test]
fn stored_link_or_task_that_omits_a_promise_has_none() {
    assert_eq!(promise_in_task("paxos version 1", "start.Vega.accepted = 2"), None);
    let paxos = protocols::load("paxos").unwrap();
    let (mut run, mut settings) = (paxos.run.spec.clone(), paxos.run.spec.settings().clone());
    settings.dials.insert("start.Vega.accepted".to_owned(), 2);
    run.set(settings).unwrap();
    let read = Link::parse(&address::link_to_end(&paxos, run).write()).unwrap().spec;
    assert!(paxos.impossible_start(&read).unwrap().ends_with("has accepted ballot 2 without promising it."));
}

#[test]
fn command_line_refuses_a_field_that_the_run_would_ignore() {
    for (protocol, dial, why) in [
        ("raft-protocol", "start.S5.log=1", "needs the node S5, which this run lacks; also set raft.nodes=5"),
        ("raft-protocol", "start.S1.vote=S5", "start.S1.vote needs the node S5"),
        ("raft-protocol", "start.S1.log=0", "“0” is not a term"),
        ("raft-protocol", "start.S1.term=1000", "from 0 to 99\n"),
        ("paxos", "start.Hydra.promised=1", "also set paxos.acceptors=5"),
        ("paxos", "start.Vega.value=Oslo", "also set start.Vega.accepted"),
        ("quorum-store", "start.M5.version=1", "also set two-questions.replicas=5"),
    ] {
        let report = cli(&[protocol, "--dial", dial]);
        assert!(report.contains(why) && !report.contains("trace hash"), "{report}");
    }
    assert!(
        cli(&["raft-protocol", "--dial", "start.S5.log=1", "--dial", "raft.nodes=5"]).contains("trace hash")
    );
}

#[test]
fn malformed_cell_is_named_and_changes_nothing() {
    let cases = [
        (
            "raft",
            0,
            "1 1 10",
            "Log of Lyra: “10” is not a term; write each entry’s term from 1 to 9, as in 1 1 2 3.",
        ),
        ("raft", 0, "1 0 2", "“0” is not a term"),
        ("raft", 0, "0", "“0” is not a term"),
        ("raft", 0, "1 -2", "“-2” is not a term"),
        ("raft", 0, "1 é", "“é” is not a term"),
        ("raft", 0, "1111111111111111111", "write at most 18 entries"),
        ("raft", 1, "100", "Term of Lyra: “100” is not a whole number from 0 to 99."),
        ("paxos", 0, "1.5", "Promised ballot of Lyra: “1.5” is not"),
        ("paxos", 2, "Oslo", "Value of Lyra: an accepted ballot and its value belong together"),
        ("quorum-store", 0, "-1", "Version of Replica 2: “-1” is not"),
    ];
    for (id, column, text, why) in cases {
        let mut model = lab(id);
        let bad = edit(&mut model, &[(0, 0, "1"), (1, column, text)]).unwrap_err();
        assert!(bad.why.contains(why) && (bad.row, bad.column) == (1, column), "{bad:?}");
        assert!(protocol::is_unchanged(&model), "{text}");
    }
    assert_eq!(scenes::given_disks::parse_log(&"9".repeat(18)), Ok(999_999_999_999_999_999));
}

#[test]
fn only_servers_outside_a_task_have_an_editable_disk() {
    let editable = |model: &Model| {
        let nodes = NodeId::first(model.trace().nodes()).filter(|it| disks::is_editable(model, *it));
        Vec::from_iter(nodes.map(|it| model.shown_name(it))).join(", ")
    };
    assert_eq!(editable(&lab("quorum-store")), "Replica 1, Replica 2, Replica 3");
    assert_eq!(editable(&lab("paxos")), "Vega, Lyra, Orion");
    assert_eq!(editable(&lab("gossip")), "");
    assert_eq!(editable(&opened_task("task-raft-forgotten-log")), "");
    let mut model = lab("raft");
    model.dispatch(Msg::Seek(0));
    assert_eq!(editable(&model), "Vega, Lyra, Orion");
    model.dispatch(Msg::Seek(8));
    assert_eq!(editable(&model), "");
}

#[test]
fn lower_count_sets_aside_the_disks_of_its_nodes_and_the_votes_for_them() {
    let mut model = lab("raft");
    set_servers(&mut model, "5");
    edit(&mut model, &[(0, 1, "2"), (0, 2, "S5"), (1, 2, "S1"), (4, 1, "2")]).unwrap();
    set_servers(&mut model, "3");
    assert_eq!(given(&model), ["S1.term=2", "S2.vote=1"]);
    assert_eq!(disks::form(&model).unwrap().columns[2].options.len(), 4);
    assert!(model.status().contains("kept until they return"), "{}", model.status());
    let mut visited = super::addresses::visit(&super::addresses::fragment(&model));
    set_servers(&mut visited, "5");
    undo::undo(&mut model);
    assert_eq!((given(&model).len(), given(&visited)), (4, given(&model)));
}

#[test]
fn lessons_and_the_command_line_read_a_log_as_terms_and_explain_mistakes() {
    let lesson = |set: &str| {
        let block =
            format!("protocol: raft\nset: {set}\nshows: Progress is blocked\nfaults: at most 2 of crash");
        lesson_file::read("disks.md", &format!("# T\n\n## A\n\n```run\n{block}\n```\n"))
    };
    let steps = lesson("start.S1.log = 1 1 2 3; start.S1.vote = Lyra").unwrap().steps;
    let dials = &steps[0].task.protocol().unwrap().start.settings().dials;
    assert_eq!([dials["start.S1.log"], dials["start.S1.vote"]], [1123, 2]);
    assert!(cli(&["raft", "--dial", "start.S1.log=1 1 2 3", "--json"]).contains("\"start.S1.log\":1123"));
    let mistakes = [
        ("start.S9.log=1", "NODE is one of S1, S2, S3, S4, S5"),
        ("start.S1.logs=1", "FIELD is one of log, term, vote"),
        ("start.S1.x.log=1", "write start.NODE.FIELD"),
        ("start.S1.log=1 0", "“0” is not a term"),
        ("start.S1.vote=Alice", "choose one of none, S1"),
    ];
    for (set, why) in mistakes {
        assert!(lesson(set).unwrap_err().to_string().contains(why), "{set}");
        assert!(cli(&["raft", "--dial", set]).contains(why), "{set}");
    }
    assert!(cli(&["thruster", "--dial", "start.S1.log=1"]).contains("no editable disks"));
    for (name, value) in
        [("start.S1.log", 102), ("start.S1.log", -1), ("start.S1.vote", 6), ("start.C1.term", 1)]
    {
        let mut run = lab("raft").spec();
        let mut settings = run.settings().clone();
        settings.dials.insert(name.to_owned(), value);
        assert!(run.set(settings).is_err(), "{name} = {value}");
    }
}

#[test]
fn composed_run_survives_its_address_a_session_and_the_command_line() {
    let mut model = lab("raft");
    set_servers(&mut model, "5");
    empty::set(&mut model, true);
    edit(&mut model, &[(0, 0, "1 1 1 4 4 5 5 6 6 6"), (3, 2, "S2")]).unwrap();
    let write = Act::Order { node: NodeId(5), what: "write".to_owned(), number: 7 };
    for act in [Act::Timeout(NodeId(1)), write, Act::Crash(VEGA), Act::Wipe(VEGA)] {
        model.dispatch(Msg::Act(act.clone()));
        assert!(model.spec().tape.actions().iter().any(|it| it.act == act), "{act:?}: {}", model.status());
        model.dispatch(Msg::Step);
    }
    model.dispatch(Msg::ToEnd);
    let fragment = address::shortest(&model).unwrap().to_fragment();
    let mut linked = Model::new(scenes::OPENING);
    address::open(&mut linked, &Route::protocol_in(&fragment).unwrap()).unwrap();
    for mut copy in [linked, restore(&save(&model)).unwrap()] {
        copy.dispatch(Msg::ToEnd);
        assert_eq!((copy.settings(), copy.spec().tape), (model.settings(), model.spec().tape));
        assert_eq!((copy.trace().hash(), disks::note(&copy)), (model.trace().hash(), disks::note(&model)));
    }
    assert!(export::json(&model).contains("\"start.S1.log\":1114455666"));
    let report = cli(&["--link", &fragment]);
    assert!(report.contains(&format!("trace hash {}\n", model.trace().hash())), "{report}");
    assert!(report.contains(&disks::note(&model).unwrap()), "{report}");
}

#[test]
fn pinned_run_is_named_by_its_disks() {
    let mut model = lab("raft");
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Current)));
    edit(&mut model, &[(0, 0, "1 2"), (0, 1, "0"), (1, 1, "0"), (2, 1, "0")]).unwrap();
    let headings = format!("{:?}", PinnedRun::of(&model, None).unwrap().summary(&model).headings);
    assert!(headings.contains("Log of Vega: empty") && headings.contains("Log of Vega: 1 2"), "{headings}");
}

#[test]
fn json_of_a_run_has_the_note_on_edited_disks() {
    let note = |dials: &[&str]| {
        let (mut out, mut err) = (Vec::new(), Vec::new());
        let arguments = [&["lightcone", "run", "raft-protocol", "--json"], dials].concat();
        assert_eq!(lightcone_cli::answer(&[], arguments, &mut out, &mut err), 0);
        let run: serde_json::Value = serde_json::from_slice(&out).unwrap();
        run.get("disks_note").map(ToString::to_string)
    };
    assert_eq!(note(&[]), None);
    let falling = note(&["--dial", "start.S1.log=2 1", "--dial", "start.S1.term=2"]).unwrap();
    assert!(falling.contains("Terms never fall along a log"), "{falling}");
}
