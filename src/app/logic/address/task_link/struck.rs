//! The safeguards that a task leaves out: how its texts name them, and the settings that they lock.

use lightcone_course::protocols::Protocol;
use lightcone_course::protocols::rules::Safeguard;
use lightcone_words::{say, translate};

use crate::logic::lab::safeguards::of_run::struck_in;
use crate::state::titles;

/// The number of rules above which a goal only counts them.
const MAX_NAMED: usize = 2;

/// Returns the safeguards that `settings` strike out. Each setting is `NAME = VALUE`.
pub(super) fn by_settings(protocol: &Protocol, settings: &[String]) -> Vec<Safeguard> {
    let mut run = protocol.run.spec.clone();
    for setting in settings.iter().filter_map(|it| it.split_once(" = ")) {
        // The seed is no dial.
        if let Ok(changed) = run.clone().with_dials(&[setting]) {
            run = changed;
        }
    }
    struck_in(protocol, &run)
}

fn listed(struck: &[Safeguard]) -> String {
    let names = Vec::from_iter(struck.iter().map(|it| say!("set-task.rule", title = translate(&it.title))));
    titles::listed(&Vec::from_iter(names.iter().map(String::as_str)))
}

/// Adds the `struck` rules to `goal`, as in "Violate Agreement without “Store the promise”".
pub(crate) fn goal_without(goal: &str, struck: &[Safeguard]) -> String {
    match struck.len() {
        0 => goal.to_owned(),
        1..=MAX_NAMED => say!("set-task.without", goal, rules = listed(struck)),
        n => say!("set-task.without-many", goal, n),
    }
}

/// Returns the sentence that names the `struck` rules, if there are any.
pub(super) fn sentence(struck: &[Safeguard]) -> Option<String> {
    match struck {
        [] => None,
        [_] => Some(say!("set-task.struck", rule = listed(struck))),
        _ => Some(say!("set-task.several-struck", rules = listed(struck))),
    }
}

/// Returns whether `dial` is a companion of one of the `struck` rules.
pub(super) fn is_companion(struck: &[Safeguard], dial: &str) -> bool {
    struck.iter().flat_map(|it| &it.companions).any(|(name, _)| *name == dial)
}

/// Returns whether a task with these `struck` rules locks `dial`, because it would strike or restore a rule.
pub(super) fn locks(protocol: &Protocol, struck: &[Safeguard], dial: &str) -> bool {
    let all = protocol.safeguards();
    !struck.is_empty() && (is_companion(struck, dial) || all.iter().any(|it| it.setting() == Some(dial)))
}
