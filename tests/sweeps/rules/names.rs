//! Checks that the pseudocode defines the names that it uses, and shows the variables that it tests.

use std::collections::BTreeSet;

use lightcone_course::protocols::rules::{Handler, Line, Outcome, Path, Role};

use super::statements::{self, Claim, words};

/// Returns the names that `handler` can use: variables, definitions, parameters, and whatever it assigns to.
pub(super) fn defined(role: &Role, handler: &Handler) -> BTreeSet<&'static str> {
    let mut names = BTreeSet::from_iter(role.state.iter().map(|field| field.name));
    names.extend(handler.fields().chain(handler.sender()).chain(["node"]));
    for other in role.handlers.iter().filter(|it| it.id().is_empty()) {
        let is_list = other.lines[0].text.starts_with("definitions");
        let heads = if is_list { &other.lines[1..] } else { &other.lines[..1] };
        names.extend(heads.iter().flat_map(|line| words(line.text.split(':').next().unwrap_or_default())));
    }
    for statement in with_variants(handler).flat_map(statements::of) {
        if let Claim::Assign(targets, _) = statement.claim {
            names.extend(targets);
        }
    }
    names
}

fn with_variants(handler: &Handler) -> impl Iterator<Item = &Line> {
    handler.lines.iter().flat_map(|line| std::iter::once(line).chain(&line.variants))
}

/// Checks the recorded names that the tests of `path` used.
pub(super) fn check_tests(role: &Role, path: &Path<'_>) -> Vec<String> {
    let (defined, mut faults) = (defined(role, path.handler), Vec::new());
    for (index, shown) in path.lines().iter().enumerate().filter(|it| it.1.outcome != Outcome::Skipped) {
        let values = path.values_at(index);
        let tested = shown.line.condition.iter().flat_map(|condition| words(condition.text));
        for name in tested.filter(|name| values.get(name).is_some()) {
            let is_state = role.state.iter().any(|field| field.name == name);
            if !defined.contains(name) {
                faults.push(format!("a test uses `{name}`, which is not defined"));
            } else if is_state && role.state_of(path.handler).all(|field| field.name != name) {
                faults.push(format!("a test uses `{name}`, which `shows` omits"));
            }
        }
    }
    faults
}

/// Checks the names in camel case, which cannot be English words, and the position of each call.
pub(super) fn check_text(role: &Role) -> BTreeSet<String> {
    let mut faults = BTreeSet::new();
    for handler in role.handlers.iter().filter(|it| !it.id().is_empty()) {
        let defined = defined(role, handler);
        for line in with_variants(handler) {
            let is_name = |it: &&str| it.starts_with(char::is_lowercase) && it.contains(char::is_uppercase);
            for name in words(line.text).filter(is_name).filter(|name| !defined.contains(name)) {
                faults.insert(format!("{}: `{name}` is not defined in `{}`", role.title, line.text));
            }
            let earlier = line.action().rsplit_once("; ").unwrap_or_default().0;
            if earlier.split("; ").any(|statement| role.procedure(statement).is_some()) {
                faults.insert(format!("{}: a call must end its line in `{}`", role.title, line.text));
            }
        }
    }
    faults
}
