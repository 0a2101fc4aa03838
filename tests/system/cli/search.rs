//! Checks that the counterexamples of `search` replay, and that its exit status says whether it found one.

use serde_json::Value;

use super::{assert_has_fields, assert_rejected, json, lightcone, number, rows, word};

fn found(args: &[&str]) -> Value {
    let answer = lightcone(&[&["search", "--json"], args].concat());
    assert_eq!((answer.status, answer.err.as_str()), (1, ""), "{args:?}");
    serde_json::from_str(&answer.out).expect("it is JSON")
}

#[test]
#[ignore = "slow"]
fn replaying_a_counterexample_link_reproduces_the_violation() {
    for (scene, dial, turns) in [
        ("ghost", "ghost.remedy=none", 19),
        ("answer-first", "answer-first.reads=as-it-comes", 3),
        ("antarctica", "antarctica.votes=memory", 8),
        ("promises", "promises.store=own-member", 6),
    ] {
        let report = found(&[scene, "--dial", dial]);
        assert_has_fields(
            &report,
            "scene settings result proved says states max_states bounds counterexample",
        );
        let example = &report["counterexample"];
        assert_has_fields(example, "claim says turns is_shortest narration story link");
        assert_eq!((word(&report, "result"), number(example, "turns")), ("counterexample", turns), "{scene}");
        assert_eq!(example["is_shortest"], true);
        let run = json(&["run", "--link", word(example, "link"), "--json"]);
        let claim = rows(&run, "claims").iter().find(|claim| claim["says"] == example["says"]);
        assert_eq!(claim.expect("the scene has it")["holds"], false, "{scene}");
    }
}

#[test]
#[ignore = "slow"]
fn search_prints_the_counterexample_followed_by_a_replay_link() {
    let file = std::env::temp_dir().join(format!("lightcone-search-{}.svg", std::process::id()));
    let args = ["antarctica", "--dial", "antarctica.votes=memory"];
    let answer = lightcone(&[&["search", "--svg", file.to_str().expect("text")], &args[..]].concat());
    assert_eq!((answer.status, answer.err.as_str()), (1, ""));
    let report = found(&args);
    let [says, link] = ["says", "link"].map(|field| word(&report["counterexample"], field));
    assert!(answer.out.contains("takes 8 steps") && answer.out.contains("crashes"), "{}", answer.out);
    assert!(answer.out.ends_with(&format!("violated: {says}\nlink {link}\n")), "{}", answer.out);
    assert!(std::fs::read_to_string(&file).expect("it was drawn").contains("<svg"));
    std::fs::remove_file(&file).expect("it is there");
}

#[test]
fn non_exhaustive_search_does_not_claim_a_shortest_counterexample() {
    let args = ["raft", "--dial", "raft.bug=volatile-vote"];
    let (report, text) = (found(&args), lightcone(&[&["search"], &args[..]].concat()).out);
    let example = &report["counterexample"];
    assert_eq!((word(example, "claim"), &example["is_shortest"]), ("election-safety", &Value::Bool(false)));
    assert!(text.contains("The shortest counterexample found takes"), "{text}");
    let narration = rows(example, "narration");
    assert!(narration.iter().all(|line| text.contains(word(line, "text"))), "{text}");
    assert!(word(narration.last().expect("a sentence"), "text").contains("has won term 1 too"), "{text}");
}

#[test]
fn search_succeeds_without_writing_an_svg_when_no_counterexample_exists() {
    let args = ["search", "answer-first", "--dial", "answer-first.reads=causes-first"];
    let report = json(&[&args[..], &["--json"]].concat());
    assert_eq!((word(&report, "result"), &report["counterexample"]), ("proven", &Value::Null));
    let file = std::env::temp_dir().join(format!("lightcone-no-search-{}.svg", std::process::id()));
    let answer = lightcone(&[&args[..], &["--svg", file.to_str().expect("text")]].concat());
    assert_eq!(answer.status, 0);
    assert!(answer.out.contains(&format!(": {} states, and no counterexample.", number(&report, "states"))));
    assert!(answer.err.contains("was not written") && !file.exists(), "{}", answer.err);
}

#[test]
fn searching_an_unsupported_scene_fails_with_a_list_of_supported_scenes() {
    assert_rejected(&["search", "thruster"], &["\"thruster\"", "ghost", "antarctica"]);
    assert_rejected(&["search", "nowhere"], &["\"nowhere\"", "ghost"]);
    assert_rejected(&["search", "ghost", "--dial", "ghost.remedy=luck"], &["--dial", "luck"]);
}

#[test]
fn counterexample_of_one_step_is_described_in_the_singular() {
    let answer = lightcone(&["search", "--program", "tests/system/verdicts/one-step.txt"]);
    assert!(answer.out.contains("takes 1 step ("), "{}{}", answer.out, answer.err);
}

#[test]
fn search_refuses_a_setting_whose_programs_it_cannot_check() {
    for (scene, culprit, other) in [
        ("answer-first", "protocol.recovery=on", "answer-first.reads=as-it-comes"),
        ("ghost", "protocol.recovery=on", "ghost.remedy=none"),
        ("ghost", "ghost.refused=resends", "ghost.remedy=tokens-at-reads-and-writes"),
        ("antarctica", "antarctica.leader=silence", "antarctica.votes=disk"),
        ("in-doubt", "in-doubt.matter=lock", "in-doubt.doubt=wait"),
    ] {
        let (name, _) = culprit.split_once('=').expect("a setting");
        assert_rejected(&["search", scene, "--dial", culprit, "--dial", other], &["cannot check", name]);
    }
}

#[test]
fn exhaustive_search_finds_a_bug_only_when_the_move_budget_is_large_enough() {
    let lock = ["--program", "examples/lock.txt", "--orders", "--moves"];
    // Two lock requests and grants, with an expiry between them: three timers and four messages.
    let report = found(&[&lock[..], &["ring 3"]].concat());
    let example = &report["counterexample"];
    assert_eq!((number(example, "turns"), word(example, "claim")), (7, "always"));
    let run = lightcone(&["run", "--link", word(example, "link")]);
    assert!(run.status == 1 && run.err.contains("2 nodes hold the lock"), "{}", run.err);

    let report = json(&[&["search", "--json"], &lock[..], &["ring 2, lose 1"]].concat());
    assert_eq!((word(&report, "result"), &report["proved"]), ("proven", &Value::Bool(true)));
    assert!(word(&report, "says").starts_with("Proved: no check fails in any order"), "{report}");
    assert_eq!(word(&report, "bounds"), "with at most 2 timer firings, 1 lost message, and no other fault");
    assert_rejected(&[&["search"], &lock[..], &["drop 1"]].concat(), &["--moves", "lose"]);
    assert_rejected(&["search", "ghost", "--orders"], &["--orders"]);
}

#[test]
fn counterexample_text_describes_node_restarts_and_infinite_loops() {
    let orders = |file: &str, moves: &str| {
        let file = format!("tests/system/verdicts/{file}.txt");
        let answer = lightcone(&["search", "--orders", "--program", &file, "--moves", moves]);
        assert_eq!(answer.status, 1, "{}", answer.err);
        answer.out
    };
    let out = orders("tickets", "restart 1");
    assert!(out.contains("Found a failing run of 3 moves.") && !out.contains("0 ns"), "{out}");
    assert!(
        out.contains("move   2  Machine crashes and restarts") && out.contains("move   3  The run stops"),
        "{out}"
    );
    let out = orders("starved-retry", "lose 1, ring 3");
    assert!(
        out.contains(
            "2 moves repeat forever. The repeated moves: Client's timer “retry” fires; Server gets Req."
        ) && out.contains("never gets its answer"),
        "{out}"
    );
    let link = out.lines().find_map(|line| line.strip_prefix("link ")).expect("a link");
    assert!(lightcone(&["run", "--link", link]).err.contains("never gets its answer"));
}

#[test]
#[ignore = "slow"]
fn inconclusive_search_fails_when_the_prove_flag_is_set() {
    let status = |text: &str, flags: &[&str]| {
        let file = std::env::temp_dir().join(format!("lightcone-prove-{}.rs", std::process::id()));
        std::fs::write(&file, text).expect("a temporary file");
        let answer = lightcone(
            &[&["search", "--json", "--orders", "--program", file.to_str().expect("text")], flags].concat(),
        );
        std::fs::remove_file(&file).expect("it is there");
        let report: Value = serde_json::from_str(&answer.out).expect("it is JSON");
        assert_eq!(
            report["proved"] == true,
            !word(&report, "says").starts_with("Undecided, because"),
            "{report}"
        );
        answer.status
    };
    let right = include_str!("../verdicts/tickets.txt");
    assert_eq!(status(right, &["--prove"]), 0);
    for undecided in [
        right.replace("+= 1", "+= net.now as u32"),
        right.replace("assert!(", "drop((").replace("tickets\")", "tickets\"))"),
    ] {
        assert_eq!((status(&undecided, &[]), status(&undecided, &["--prove"])), (0, 1), "{undecided}");
    }
}

#[test]
#[ignore = "slow"]
fn search_that_adds_a_limit_of_its_own_proves_nothing() {
    let search = |flags: &[&str]| {
        let program = ["search", "--json", "--orders", "--program", "tests/system/verdicts/late-reorder.txt"];
        let answer = lightcone(&[&program, flags].concat());
        (answer.status, serde_json::from_str::<Value>(&answer.out).expect("it is JSON"))
    };
    let (status, report) = search(&["--prove"]);
    assert_eq!((status, word(&report, "result")), (1, "none-found"));
    assert!(report["proved"] == false && report["limited"] == true, "{report}");
    assert!(word(&report, "says").contains("so this is not a proof"), "{report}");
    // A limit that the user sets is part of the question.
    let (status, report) = search(&["--prove", "--moves", "ring 3"]);
    assert!(status == 0 && report["proved"] == true && report["limited"] == false, "{report}");
}
