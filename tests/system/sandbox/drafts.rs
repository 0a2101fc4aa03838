//! Protocols in ordinary Rust, written without regard to the subset. The first line of each says what is expected of it.

use lightcone::explore::searcher::random_faults::TURNS;
use lightcone::scenes::sandbox;

use super::compiled::{folder, rustc};
use super::storms::{is_full_size, search};
use super::{finish, spec};

const BROKEN: [&str; 4] = ["backup", "broadcast", "mutex", "snapshot"];
/// Their searches run only with `LIGHTCONE_ALL=1`.
const RARELY_BROKEN: [&str; 3] = ["kafka", "paxos", "redlock"];
const ACCEPTED: [&str; 7] = ["closure", "election", "outbox", "pending", "pncounter", "tree", "twophase"];

fn text(name: &str) -> String {
    std::fs::read_to_string(format!("tests/system/sandbox/drafts/{name}.txt")).expect("a program")
}

#[test]
fn every_draft_compiles_and_runs() {
    let (folder, mut modules) = (folder("sandbox-drafts"), String::new());
    for name in ACCEPTED.into_iter().chain(BROKEN).chain(RARELY_BROKEN) {
        let text = text(name);
        assert_eq!(sandbox::check(&text), Ok(()), "{name}");
        let engine = finish(&spec(&text));
        assert!(engine.trace().message_ids().next().is_some(), "{name} sends nothing");
        assert_eq!(sandbox::failure(&engine), None, "{name} fails without a fault");
        modules += &format!("mod {name} {{\n{}\n}}\n", sandbox::standalone(&text));
    }
    std::fs::write(folder.join("drafts.rs"), modules).expect("it can be written");
    rustc(&folder, "drafts.rs", &["--edition=2024", "--crate-type=lib", "--emit=metadata"]);
}

#[test]
fn the_search_finds_the_bug_of_each_broken_draft() {
    for name in BROKEN.into_iter().chain(RARELY_BROKEN.into_iter().filter(|_| is_full_size())) {
        let run = search(&text(name), TURNS, 2).0.unwrap_or_else(|| panic!("{name}: nothing was found"));
        let claim = finish(&run).halt().map(|(_, halt)| halt.claim);
        assert!(matches!(claim, Some("always" | "at-end")), "{name}: {claim:?}");
    }
}
