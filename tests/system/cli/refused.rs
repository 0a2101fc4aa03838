//! Checks that invalid input is rejected with one sentence that names the option, the value and how to fix
//! it.

use std::process::Command;

use super::assert_rejected;

#[test]
#[ignore = "slow"]
fn invalid_argument_is_rejected_with_an_error_that_suggests_a_fix() {
    let scene = "crossed-letters";
    assert_rejected(&[], &["list", "run", "claims"]);
    assert_rejected(&["walk"], &["walk", "--help"]);
    assert_rejected(&["list", "--jsn"], &["--jsn", "--json"]);
    assert_rejected(&["run"], &["SCENE", "--link"]);
    assert_rejected(&["run", "nowhere"], &["\"nowhere\"", scene]);
    assert_rejected(&["claims", "nowhere"], &["\"nowhere\"", scene]);
    assert_rejected(&["claims"], &["SCENE"]);
    assert_rejected(&["sweep", "nowhere"], &["\"nowhere\"", scene]);
    assert_rejected(&["sweep"], &["SCENE"]);
    assert_rejected(&["sweep", scene, "--assume", "gravity=false"], &["--assume", "\"gravity\"", "reliable"]);
    assert_rejected(&["sweep", scene, "--dial", "reliable.loss=-1"], &["--dial", "\"-1\"", "0 to 1000000"]);
    assert_rejected(&["sweep", scene, "--seed", "1"], &["--seed"]);
    assert_rejected(&["run", ""], &["\"\"", scene]);
    for seed in ["sieben", "-3", "1.5", "18446744073709551616", ""] {
        assert_rejected(
            &["run", scene, "--seed", seed],
            &["--seed", &format!("{seed:?}"), "0 to 18446744073709551615"],
        );
    }
    assert_rejected(&["run", scene, "--turns", "many"], &["--turns", "\"many\"", "whole number"]);
    assert_rejected(&["run", scene, "--turns", "-1"], &["--turns", "\"-1\""]);
    assert_rejected(&["run", scene, "--assume", "gravity=false"], &["\"gravity\"", "reliable"]);
    assert_rejected(&["run", scene, "--assume", "reliable"], &["\"reliable\"", "ID=on"]);
    assert_rejected(
        &["run", scene, "--assume", "reliable=perhaps"],
        &["reliable=perhaps", "neither on nor off"],
    );
    assert_rejected(
        &["run", scene, "--dial", "reliable.gravity=1"],
        &["\"reliable.gravity\"", "reliable.loss"],
    );
    assert_rejected(&["run", scene, "--dial", "gravity=1"], &["\"gravity\"", "reliable.loss"]);
    assert_rejected(&["run", scene, "--dial", "reliable.loss"], &["\"reliable.loss\"", "ID.DIAL=VALUE"]);
    for value in ["1000001", "-1", "much", "", "0.5", "40ms", "%", "99999999999999999999"] {
        let dial = format!("reliable.loss={value}");
        assert_rejected(
            &["run", scene, "--dial", &dial],
            &["reliable.loss", &format!("{value:?}"), "0 to 1000000"],
        );
    }
    for seeds in ["5", "5..5", "9..3", "a..b", "..", "0..18446744073709551615", "-1..1"] {
        for command in ["claims", "sweep"] {
            assert_rejected(
                &[command, scene, "--seeds", seeds],
                &["--seeds", &format!("{seeds:?}"), "0..100"],
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn typos_and_misplaced_arguments_get_a_short_specific_remedy() {
    for (line, remedy) in [
        ("run thrustr", "perhaps write thruster"),
        ("run two-phase-comit", "perhaps write two-phase-commit"),
        ("run two-phase-commit --dial protocol.resnd=off", "perhaps write protocol.resend"),
        ("claims paxos", "use it with run or sweep"),
        ("run #home/paxos", "--link"),
        ("list thrustr", "perhaps write thruster"),
        ("words thrustr", "perhaps write thruster"),
        ("search gost", "perhaps write ghost"),
        ("run debris --dial reliable.los=20%", "perhaps write reliable.loss"),
        ("run debris --dial relaible.loss=2", "perhaps write reliable.loss"),
        ("run debris --dial loss=2", "reliable.loss"),
        ("run debris --dial reliable=false", "--assume reliable=false"),
        ("run debris --dial thruster.commands=1", "another simulation"),
        ("run debris --assume relaible=false", "perhaps write reliable"),
        ("run debris --assume reliable.loss=20%", "write --dial"),
        ("run debris --preset github-2021", "perhaps write github-2012"),
        ("run cascade --dial cascade.remedy=bulkhed", "perhaps write bulkhead"),
        ("matrix --column reliable+crashs", "perhaps write crashes"),
        ("matrix --row replica", "perhaps write replicas"),
        ("exercise lamprot", "perhaps write lamport"),
        ("practice vectr", "perhaps write vector"),
        ("run token.txt", "--program \"token.txt\""),
        ("search token.rs", "--program \"token.rs\""),
        ("run https://example.org/#v2:AAAA", "--link"),
        ("claims debris --assume reliable=false", "--assume works only with run, sweep, search"),
        ("sweep debris --svg=a.svg", "--svg works only with run"),
        ("sweep debris --frobnicate", "`lightcone sweep --help`"),
        ("run debris --dial reliable.loss=120%", "\"120%\""),
        ("run debris --dial reliable.loss=0.2", "20%"),
        ("run debris --dial latency.jitter=9999999s", "\"9999999s\""),
    ] {
        let answer = super::lightcone(&Vec::from_iter(line.split(' ')));
        let error = answer.err;
        assert!(answer.status == 2 && error.contains(remedy), "{line}: {error}");
        assert!(error.len() < 400 && !error.contains("'-- "), "{line}: {error}");
    }
}

#[test]
fn plain_probability_from_1_to_100_is_refused_as_ambiguous() {
    for (command, value, remedies) in [
        (["run", "debris"], "reliable.loss=7", ["write 7%", "0.0007%"]),
        (["sweep", "two-phase-commit"], "reliable.loss=100", ["write 100%", "0.0100%"]),
        (["search", "ghost"], "secure.tamper=+01", ["write 1%", "0.0001%"]),
    ] {
        assert_rejected(&[command[0], command[1], "--dial", value], &["ambiguous", remedies[0], remedies[1]]);
    }
    for (value, millionths) in [("0", 0), ("101", 101), ("0.0007%", 7), ("0.0100%", 100)] {
        let dial = format!("reliable.loss={value}");
        let answer = super::lightcone(&["run", "crossed-letters", "--json", "--dial", &dial]);
        assert!(answer.out.contains(&format!("\"reliable.loss\":{millionths},")), "{value}: {}", answer.err);
    }
}

#[test]
fn unwritable_output_path_is_reported() {
    let nowhere = std::env::temp_dir().join("no-such-folder-of-lightcone").join("figure.svg");
    let nowhere = nowhere.to_str().expect("the path is text");
    assert_rejected(&["run", "crossed-letters", "--svg", nowhere], &["--svg", nowhere, "folder"]);
    assert_rejected(&["run", "crossed-letters", "--svg", ""], &["--svg"]);
}

#[test]
fn invalid_svg_options_are_rejected() {
    let figure = |option, value| ["run", "crossed-letters", "--svg", "never-written.svg", option, value];
    for width in ["319", "10001", "-640", "6.4", "wide", ""] {
        assert_rejected(&figure("--width", width), &["--width", &format!("{width:?}"), "320 to 10000"]);
    }
    assert_rejected(&figure("--theme", "pink"), &["--theme", "\"pink\"", "light", "dark"]);
    assert_rejected(&["run", "crossed-letters", "--width", "640"], &["--svg"]);
    assert_rejected(&["run", "crossed-letters", "--json", "--theme", "dark"], &["--svg"]);
    assert!(!std::path::Path::new("never-written.svg").exists());
}

#[test]
fn options_that_contradict_one_another_are_refused() {
    let scene = "crossed-letters";
    assert_rejected(&["run", scene, "--turns", "3", "--until-idle"], &["--turns", "--until-idle"]);
    assert_rejected(&["run", scene, "--link", "#v1:AAAA"], &["SCENE", "--link"]);
    for option in [["--seed", "3"], ["--assume", "reliable=true"], ["--dial", "reliable.loss=3"]] {
        assert_rejected(&["run", "--link", "#v1:AAAA", option[0], option[1]], &["--link", option[0]]);
    }
    let assume = ["run", scene, "--assume", "reliable=true", "--assume", "reliable=false"];
    assert_rejected(&assume, &["--assume", "\"reliable\"", "twice"]);
    let dial = ["run", scene, "--dial", "reliable.loss=1%", "--dial", "reliable.loss=2%"];
    assert_rejected(&dial, &["--dial", "\"reliable.loss\"", "twice"]);
    assert_rejected(&["run", scene, "--seed", "1", "--seed", "2"], &["--seed"]);
    assert_rejected(&["run", scene, "--json", "--svg", "figure.svg"], &["--json", "--svg"]);
    assert_rejected(&["run", scene, "--text", "--json"], &["--text", "--json"]);
}

#[test]
fn a_broken_link_is_refused_with_a_reason() {
    for (link, why) in [
        ("", "--link"),
        ("crossed-letters", "not a Lightcone link"),
        ("https://example.org/#v3:AAAA", "newer"),
        ("#v1:", "damaged"),
        ("#v1:%%%", "damaged"),
        ("#v1:AAAAAAAAAAAAAAAA", "damaged"),
        ("#v1:\u{1F680}", "damaged"),
    ] {
        assert_rejected(&["run", "--link", link], &["--link", why]);
    }
    assert_rejected(&["run", "--link", &format!("#v1:{}", "A".repeat(70_000))], &["70004", "65536"]);
}

#[cfg(unix)]
#[test]
fn non_utf8_arguments_are_rejected() {
    use std::os::unix::ffi::OsStrExt;
    let garbled = std::ffi::OsStr::from_bytes(b"crossed\xff");
    let output = Command::new(env!("CARGO_BIN_EXE_lightcone")).arg("run").arg(garbled).output();
    let output = output.expect("the binary starts");
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(String::from_utf8_lossy(&output.stderr).lines().count(), 1);
}
