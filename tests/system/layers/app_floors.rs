//! Checks that the floors of `app` use only themselves and the floors below them.

use std::collections::{BTreeMap, BTreeSet};

use super::app_imports::Imports;
use super::{Token, file, module_of, names, package_of, tokens};
use crate::source::{File, code_of, files};

/// The floors, from lowest to highest. The crate root is above them all.
const FLOORS: [&str; 3] = ["state", "logic", "presentation"];

/// The maximum number of files that all depend on each other.
const MAX_CYCLE: usize = 45;

fn floor(module: &[String]) -> usize {
    FLOORS.iter().position(|it| module.first().is_some_and(|own| own == it)).unwrap_or(FLOORS.len())
}

/// The methods of `Model` that one file defines and calls.
#[derive(Default)]
struct Methods<'t> {
    defined: Vec<&'t str>,
    /// The calls on `Model`, on a variable named `model`, and on `self` within `impl Model`.
    called: Vec<&'t Token>,
}

impl<'t> Methods<'t> {
    fn of(tokens: &'t [Token]) -> Self {
        let texts = Vec::from_iter(tokens.iter().map(|it| it.text.as_str()));
        // The depth counts the open braces of an `impl Model`.
        let (mut found, mut depth) = (Self::default(), 0);
        for index in 0..texts.len() {
            match texts[index..] {
                ["{", ..] if depth > 0 || texts[..index].ends_with(&["impl", "Model"]) => depth += 1,
                ["}", ..] if depth > 0 => depth -= 1,
                ["fn", name, ..] if depth == 1 => found.defined.push(name),
                ["model", ".", _, "(", ..] | ["Model", "::", _, ..] => found.called.push(&tokens[index + 2]),
                ["self", ".", _, "(", ..] | ["Self", "::", _, ..] if depth > 0 => {
                    found.called.push(&tokens[index + 2]);
                }
                _ => {}
            }
        }
        found
    }
}

/// Returns an error message for each use of a higher floor outside tests: by a path that names it, by an item that
/// it defines, or by one of its methods of `Model`.
fn offences(sources: &[&File]) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for (module, other) in Imports::of(sources).imported() {
        if floor(&other) > floor(module) {
            let other = if other.is_empty() { "lib".to_owned() } else { other.join("::") };
            found.insert(format!("`{}` uses `{other}`", module.join("::")));
        }
    }
    let code = Vec::from_iter(sources.iter().filter(|it| !it.path.ends_with("/tests.rs")).map(|it| {
        let mut tokens = tokens(&code_of(&it.text));
        tokens.retain(|token| token.inline.iter().all(|module| module != "tests"));
        (module_of(&it.path), tokens)
    }));
    let mut homes = BTreeMap::new();
    for (module, tokens) in &code {
        homes.extend(Methods::of(tokens).defined.into_iter().map(|name| (name, floor(module))));
    }
    for (module, tokens) in &code {
        let (own, name) = (floor(module), module.join("::"));
        for named in names(tokens, "app", module) {
            if (own + 1..FLOORS.len()).contains(&floor(&named.path)) {
                found.insert(format!("`{name}` names `{}`", named.path[0]));
            }
        }
        for call in Methods::of(tokens).called {
            if homes.get(call.text.as_str()).is_some_and(|home| *home > own) {
                found.insert(format!("`{name}` calls `Model::{}`", call.text));
            }
        }
    }
    found
}

/// Returns the largest set of files that all depend on each other.
fn largest_cycle(sources: &[&File]) -> Vec<String> {
    let graph = Imports::of(sources).graph();
    let modules = Vec::from_iter(graph.keys());
    let index = |module| modules.binary_search(&module).expect("a file of the package");
    let edges = Vec::from_iter(graph.values().map(|needed| Vec::from_iter(needed.iter().map(index))));
    let reach = |start: usize| {
        let (mut is_reached, mut open) = (vec![false; edges.len()], vec![start]);
        while let Some(next) = open.pop() {
            if !std::mem::replace(&mut is_reached[next], true) {
                open.extend(&edges[next]);
            }
        }
        is_reached
    };
    let reached = Vec::from_iter((0..edges.len()).map(reach));
    let cycle = |one: usize| {
        Vec::from_iter((0..edges.len()).filter(|other| reached[one][*other] && reached[*other][one]))
    };
    let largest = (0..edges.len()).map(cycle).max_by_key(Vec::len).unwrap_or_default();
    largest.into_iter().map(|index| modules[index].join("::")).collect()
}

fn app() -> Vec<&'static File> {
    files(&["rs"]).into_iter().filter(|it| package_of(&it.path) == "app").collect()
}

#[test]
#[ignore = "slow"]
fn app_floors_depend_only_on_lower_floors() {
    let sources = app();
    let folders = BTreeSet::from_iter(sources.iter().filter_map(|it| module_of(&it.path).into_iter().next()));
    assert_eq!(folders, FLOORS.map(str::to_owned).into());
    let offences = Vec::from_iter(offences(&sources));
    assert!(offences.is_empty(), "Move what is needed to the lower floor.\n{}\n", offences.join("\n"));
}

#[test]
#[ignore = "slow"]
fn app_has_no_large_dependency_cycle() {
    let cycle = largest_cycle(&app());
    assert!(cycle.len() <= MAX_CYCLE, "{} files depend on each other: {cycle:?}", cycle.len());
}

/// Returns a small package in which `state::part` has the given code.
fn with_part(part: &str) -> [File; 6] {
    [
        ("lib", "pub use logic::run;\npub use state::Model;\npub mod lab { pub use crate::logic::*; }"),
        ("state", "pub struct Model;\nimpl Model { fn guide(&self) {} }"),
        ("state/part", part),
        ("logic", "pub use crate::state::Model;\npub use self::play::run;"),
        ("logic/play", "pub fn run(it: crate::state::part::Part) {}\nimpl Model { fn seek(&mut self) {} }"),
        ("presentation", "fn show(model: &crate::Model) { model.seek(); crate::run() }"),
    ]
    .map(|(module, text)| file(&format!("src/app/{module}.rs"), text))
}

#[test]
fn use_of_a_higher_floor_is_detected() {
    let cases: &[(&str, &[&str])] = &[
        ("use crate::run;", &["uses `logic::play`"]),
        ("pub(crate) use crate::run;", &["uses `logic::play`"]),
        ("fn f() { crate::lab::run() }", &["uses `lib`"]),
        ("use crate::logic::Model;", &["names `logic`"]),
        ("fn f(model: &mut Model) { model.seek() }", &["calls `Model::seek`"]),
        ("impl Model { fn f(&mut self) { if true { self.seek() } } }", &["calls `Model::seek`"]),
        ("impl Model {}\nimpl Tape { fn f(&self) { self.seek() } }", &[]),
        ("use crate::Model;\nfn f(model: &Model) { model.guide() }\nmod tests { use crate::run; }", &[]),
    ];
    for (part, expected) in cases {
        let expected = BTreeSet::from_iter(expected.iter().map(|it| format!("`state::part` {it}")));
        assert_eq!(offences(&with_part(part).each_ref()), expected, "{part}");
    }
}

#[test]
fn a_dependency_cycle_is_followed_through_reexports() {
    assert_eq!(largest_cycle(&with_part("use crate::run;").each_ref()), ["logic::play", "state::part"]);
    assert_eq!(largest_cycle(&with_part("").each_ref()).len(), 1);
}
