//! Checks that the Lab's shared code names no protocol, and none of a protocol's settings or properties.

use lightcone_course::protocols;

use crate::source::{File, files, strings_of};

const SHARED: [&str; 3] = ["src/app/", "src/web/", "src/course/protocols"];

/// The starts of the paths that may use such a name, by reason.
const EXEMPT: [&str; 12] = [
    // The protocols' own folders, and their list.
    "src/course/protocols/catalogue",
    "src/course/protocols/checks.rs",
    // Readers of stored data.
    "src/course/protocols/released.rs",
    "src/app/logic/address/link/former_defaults.rs",
    "src/app/state/lesson/progress/old_formats.rs",
    // Lists of lessons and of their scenes, some of which share a protocol's name.
    "src/app/presentation/lesson/chapter.rs",
    "src/app/logic/lab/menu.rs",
    "src/app/logic/lesson/next/path.rs",
    "src/app/logic/screens/practice/entry_points.rs",
    "src/app/logic/screens/puzzle/free/goals.rs",
    // The front page links to Raft.
    "src/web/screens/play/pitch.rs",
    // `snapshot` and `lease` are keys that declare a kind of picture.
    "src/course/protocols/lanes.rs",
];

fn names() -> Vec<String> {
    let mut all = Vec::new();
    for heading in protocols::headings() {
        let protocol = protocols::load(heading.id).unwrap();
        let scene = protocol.run.spec.scene;
        all.push(heading.id.to_owned());
        all.extend(scene.dials.iter().map(|dial| format!("{}.{}", scene.id, dial.id)));
        all.extend(
            protocol.property_names().into_iter().map(|it| it.1.to_string()).filter(|id| id.contains('-')),
        );
    }
    all
}

fn named(File { path, text }: &File, names: &[String]) -> Vec<String> {
    let code = text.split("#[cfg(test)]").next().unwrap_or_default();
    let strings = strings_of(code).into_iter().map(|(_, quoted)| quoted.trim_matches('"'));
    strings.filter(|it| names.iter().any(|name| name == it)).map(|it| format!("{path} names {it}")).collect()
}

#[test]
fn shared_code_names_no_protocol() {
    let (names, begins) =
        (names(), |file: &File, starts: &[&str]| starts.iter().any(|it| file.path.starts_with(it)));
    let shared = files(&["rs"]).into_iter().filter(|it| begins(it, &SHARED) && !begins(it, &EXEMPT));
    assert_eq!(Vec::from_iter(shared.flat_map(|it| named(it, &names))), [""; 0]);
    let text = r#"if id == "raft" || dial == "paxos.acceptors" { say!("raft.title") }"#.to_owned();
    let found = named(&File { path: "a.rs".to_owned(), text }, &names);
    assert_eq!(found, ["a.rs names raft", "a.rs names paxos.acceptors"]);
}
