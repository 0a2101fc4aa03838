//! Checks that a protocol's name or address gives the run and the verdicts that the Lab shows.

use lightcone_app::lab::{address, defence, fit, menu, protocol};
use lightcone_app::route::Route;
use lightcone_app::{Model, Msg};
use lightcone_course::protocols::{self, Property};
use lightcone_course::scenes::{self, Verdict};

use super::{assert_rejected, json, lightcone as run, number, rows, word};

const BLOCKED: &str = "#home/two-phase-commit/scenario=coordinator-crashes";

fn visit(fragment: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    address::open(&mut model, &Route::protocol_in(fragment).expect("a protocol")).expect("a valid address");
    model
}

fn verdict(property: &Property) -> &'static str {
    match property.verdict {
        Verdict::Holds => "holds",
        Verdict::Undecided => "undecided",
        Verdict::Broken(_) if property.is_violated() => "violated",
        Verdict::Broken(_) => "blocked",
    }
}

/// Asserts that the command line agrees with the end of the run that `fragment` opens in the Lab.
#[track_caller]
fn assert_agrees(fragment: &str) {
    let mut model = visit(fragment);
    model.dispatch(Msg::ToEnd);
    let answer = json(&["run", "--link", fragment, "--json"]);
    assert_eq!(word(&answer, "protocol"), protocol::current(&model).expect("a protocol").heading.id);
    assert_eq!(word(&answer, "trace_hash"), model.trace().hash().to_string(), "{fragment}");
    let printed = rows(&answer, "properties").iter();
    let printed = Vec::from_iter(printed.map(|it| ["id", "verdict", "detail"].map(|field| word(it, field))));
    let shown = protocol::properties(&model);
    assert_eq!(
        printed,
        Vec::from_iter(shown.iter().map(|it| [it.id.as_str(), verdict(it), &it.detail])),
        "{fragment}"
    );
}

#[test]
fn each_protocol_and_scenario_has_the_verdicts_of_the_lab() {
    for heading in protocols::headings() {
        assert_agrees(&format!("#home/{}", heading.id));
        for scenario in protocols::load(heading.id).expect("a protocol").scenarios() {
            assert_agrees(&format!("#home/{}/scenario={}", heading.id, scenario.id));
        }
    }
}

#[test]
fn changed_protocols_and_drawings_have_the_verdicts_of_the_lab() {
    for id in ["request-retry", "paxos", "drawing"] {
        let mut model = visit(&format!("#home/{id}"));
        fit::flip(&mut model, "reliable", false);
        model.dispatch(Msg::Seek(2));
        address::set_title(&mut model, "What next?");
        let fragment = address::shortest(&model).expect("a protocol").to_fragment();
        assert_agrees(&format!("https://course.example/lightcone/?embed{fragment}/view=map/show"));
    }
}

#[test]
fn summary_names_the_verdicts_and_links_to_the_same_run() {
    let answer = run(&["run", "--link", &format!("{BLOCKED}/title=%1B%5B1m%3Cb%3EWhy%3F")]);
    assert_eq!((answer.status, answer.err.as_str()), (0, ""));
    assert!(answer.out.contains("\ntitle: \u{fffd}[1m<b>Why?\n"), "{}", answer.out);
    assert!(answer.out.contains("\nblocked: Termination: "), "{}", answer.out);
    let link = answer.out.lines().find_map(|line| line.strip_prefix("link ")).expect("a link");
    let again = run(&["run", "--link", link]);
    assert_eq!((again.out, again.err), (answer.out.clone(), answer.err.clone()));
}

#[test]
fn turns_option_stops_earlier_but_never_later_than_the_lab() {
    let early = run(&["run", "--link", BLOCKED, "--turns", "2"]);
    assert!(early.out.contains("undecided: Termination"), "{}", early.out);
    let late = run(&["run", "--link", BLOCKED, "--turns", "9999"]);
    assert_eq!(late.out, run(&["run", "--link", BLOCKED]).out);
    assert!(late.err.contains("as it does in the Lab"), "{}", late.err);
}

#[test]
fn link_to_an_earlier_step_says_that_the_results_are_for_the_end() {
    let mut model = visit("#home/two-phase-commit");
    let end = model.position().turn;
    model.dispatch(Msg::Seek(2));
    let fragment = address::shortest(&model).expect("a protocol").to_fragment();
    for link in [fragment, model.link().write()] {
        let notice = run(&["run", "--link", &link]).err;
        assert!(notice.contains("shows step 2, but") && notice.contains("--turns 2"), "{notice}");
        assert!(!link.contains("home") || notice.contains(&format!("for step {end};")), "{notice}");
        assert_eq!(run(&["run", "--link", &link, "--turns", "2"]).err, "");
    }
}

#[test]
fn invalid_addresses_are_rejected_with_the_cause() {
    for (fragment, parts) in [
        ("#home/rafts", ["\"rafts\"", "two-phase-commit"]),
        ("#home/two-phase-commit/scenario=nothing", ["nothing", "coordinator-crashes"]),
        ("#home/raft/view=table", ["\"view=table\"", "view=map"]),
        ("#home/raft/v2:AAAAAAAA", ["damaged", "copy it again"]),
    ] {
        assert_rejected(&["run", "--link", fragment], &parts);
    }
}

#[test]
fn each_listed_protocol_runs_by_name_as_it_does_by_address() {
    let list = json(&["list", "--json"]);
    assert_eq!(rows(&list, "protocols").len(), protocols::headings().len());
    for row in rows(&list, "protocols") {
        let name = word(row, "id");
        assert!(scenes::find(name).is_none(), "{name} also names a simulation");
        let by_name = json(&["run", name, "--json"]);
        assert_eq!(by_name, json(&["run", "--link", word(row, "address"), "--json"]), "{name}");
        for dial in rows(row, "dials") {
            let value = &by_name["settings"]["dials"][word(dial, "name")];
            assert!(value.is_null() || *value == dial["default"], "{dial}");
        }
    }
}

#[test]
fn sweep_of_a_protocol_counts_the_verdicts_of_its_runs() {
    let lossy = ["two-phase-commit", "--assume", "reliable=false", "--dial", "reliable.loss=20%", "--json"];
    let mut blocked = Vec::new();
    for dial in ["protocol.resend=on", "protocol.resend=off"] {
        let answer =
            |command, more: [&str; 2]| json(&[&[command][..], &lossy, &["--dial", dial], &more].concat());
        let sweep = answer("sweep", ["--seeds", "0..8"]);
        let termination = &rows(&sweep, "claims")[2];
        assert_eq!(
            [word(&sweep, "protocol"), word(termination, "id")],
            ["two-phase-commit", "commit-termination"]
        );
        let is_blocked = |seed: &u64| {
            answer("run", ["--seed", &seed.to_string()])["properties"][2]["verdict"] == "blocked"
        };
        let count = (0..8).filter(is_blocked).count() as i64;
        assert_eq!([number(termination, "blocked"), number(termination, "held")], [count, 8 - count]);
        blocked.push(count);
    }
    assert!(blocked[0] == 0 && blocked[1] > 0, "{blocked:?}");
}

#[test]
fn title_of_a_simplified_simulation_says_what_it_omits() {
    for heading in protocols::headings() {
        let complete = protocols::load(heading.id).expect("a protocol").run.spec.clone();
        let is_simplified = complete.settings().dials.contains_key("protocol.recovery");
        let plain = scenes::RunSpec::of(complete.scene);
        assert_eq!(plain.title_with_omission("T").starts_with("T, with"), is_simplified, "{}", heading.id);
        assert_eq!(complete.title_with_omission("T"), "T");
    }
    let title = "Committing when a coordinator can crash, without retransmission";
    for command in [&["run", "in-doubt"][..], &["sweep", "in-doubt", "--seeds", "0..2"], &["list"]] {
        assert!(run(command).out.contains(title), "{command:?}");
    }
    let model = Model::new(scenes::find("in-doubt").expect("a scene"));
    assert_eq!(menu::title(&model), "Two-phase commit (2PC), without retransmission");
}

#[test]
fn a_defence_gives_the_labs_run_and_changes_the_verdicts_of_a_sweep() {
    let mut model = visit("#home/snapshot");
    model.dispatch(Msg::Assume("reliable".to_owned(), false));
    model.dispatch(Msg::Dial("reliable.nth".to_owned(), 2));
    defence::choose(&mut model, "reliable", 2);
    let lossy = ["snapshot", "--assume", "reliable=false", "--dial", "reliable.nth=2"];
    let tcp = ["--dial", "reliable.defence=tcp"];
    let defended = run(&[&["run"], &lossy[..], &tcp].concat());
    assert!(defended.out.contains(&model.trace().hash().to_string()), "{}", defended.out);
    let sweep = |more: &[&str]| run(&[&["sweep"], &lossy[..], &["--seeds", "0..4"], more].concat()).out;
    let verdicts = |out: String| {
        Vec::from_iter(out.lines().filter(|it| it.contains("The snapshot completes")).map(str::to_owned))
    };
    assert_ne!(verdicts(sweep(&[])), verdicts(sweep(&tcp)));
}

#[test]
fn the_manuals_words_are_understood_or_corrected() {
    use super::shell::{assert_rejected, lightcone};

    let [off, unset] =
        ["reliable=off", "reliable=false"].map(|it| lightcone(&["run", "paxos", "--assume", it]));
    assert!(off.status == 0 && off.out == unset.out && off.out != lightcone(&["run", "paxos"]).out);
    assert_rejected(&["run", "paxos", "--set", "a=1"], &["write --dial"]);
    assert_rejected(&["run", "paxos", "--steps", "3"], &["write --turns"]);
    assert_rejected(&["properties", "raft"], &["write claims"]);
    assert!(lightcone(&["list", "lease"]).out.contains("without.save-holder"));
}
