//! Checks that the third-party notices in the downloads include the licence of every crate in the executable
//! and in the page's WebAssembly modules.

use std::assert_matches;
use std::collections::{BTreeMap, BTreeSet};

use crate::source::files;

const LOCK: &str = include_str!("../../Cargo.lock");
const NOTICES: &str = include_str!("../../www/THIRD-PARTY-NOTICES.txt");

/// The packages that are built into downloads.
const SHIPPED: [&str; 2] = ["lightcone", "lightcone-workers"];

/// Crates that only build scripts use. `Cargo.lock` does not distinguish them from normal dependencies.
const BUILD_ONLY: &[&str] = &["cc", "cfg_aliases", "rustc_version", "rustversion", "version_check"];

/// A crate's name and version.
type Crate<'t> = (&'t str, &'t str);

#[test]
fn every_shipped_crate_has_a_licence_notice() {
    let missing = missing(NOTICES);
    assert!(
        missing.is_empty(),
        "no notice for {missing:?}: see \"The crates' notices\" in docs/development/extending.md"
    );
}

#[test]
#[ignore = "slow"]
fn notice_check_detects_a_missing_crate_version_or_licence_text() {
    let entry = NOTICES.split("\n- ").find(|entry| entry.starts_with("package_name: rawzip\n")).expect("it");
    let (head, _) = entry.split_once("text: ").expect("its text");
    for wrong in [String::new(), entry.replace("version: ", "version: 9"), format!("{head}text: NOT FOUND")] {
        assert_matches!(missing(&NOTICES.replace(entry, &wrong))[..], [("rawzip", _)], "{wrong}");
    }
}

fn missing(notices: &str) -> Vec<Crate<'static>> {
    let entries = notices.split("\n- package_name: ").filter(|entry| !entry.contains("text: NOT FOUND"));
    let named: BTreeSet<Crate<'_>> = entries
        .filter_map(|entry| {
            let (name, rest) = entry.split_once("\n  package_version: ")?;
            Some((name, rest.lines().next()?))
        })
        .collect();
    shipped().into_iter().filter(|it| !it.0.starts_with("lightcone") && !named.contains(it)).collect()
}

/// Returns the shipped packages and their transitive dependencies on all platforms.
fn shipped() -> BTreeSet<Crate<'static>> {
    let mut locked = BTreeMap::new();
    for entry in LOCK.split("[[package]]").skip(1) {
        let mut values = entry.split('"').skip(1).step_by(2);
        let needs = entry.lines().filter_map(|line| line.strip_circumfix(" \"", "\","));
        let needs = needs.map(|need| need.split_once(' ').unwrap_or((need, "")));
        locked.insert(values.next().zip(values.next()).expect("a name and a version"), Vec::from_iter(needs));
    }
    let (mut found, mut wanted) = (BTreeSet::new(), SHIPPED.map(|name| (name, "")).to_vec());
    while let Some((name, version)) = wanted.pop() {
        let is_it = |it: &Crate<'_>| it.0 == name && (version.is_empty() || it.1 == version);
        let (&it, needs) = locked.iter().find(|(it, _)| is_it(it)).expect("a locked crate");
        if !BUILD_ONLY.contains(&name) && found.insert(it) {
            let own = own_dependencies(name);
            wanted.extend(needs.iter().filter(|need| own.as_ref().is_none_or(|own| own.contains(&need.0))));
        }
    }
    found
}

/// Returns the dependencies of a workspace package, excluding dev and build dependencies, or `None` if
/// `package` is not in the workspace.
fn own_dependencies(package: &str) -> Option<Vec<&'static str>> {
    let head = format!("[package]\nname = \"{package}\"\n");
    let manifest = files(&["toml"]).into_iter().find(|file| file.text.contains(&head))?;
    let tables = manifest.text.split("\n[").filter_map(|table| table.split_once("]\n"));
    let is_shipped =
        |name: &str| name == "dependencies" || name.starts_with("target.") && name.ends_with(".dependencies");
    let lines = tables.filter(|(name, _)| is_shipped(name)).flat_map(|(_, table)| table.lines());
    Some(lines.filter_map(|line| line.split(['.', ' ']).next()).collect())
}
