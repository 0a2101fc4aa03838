//! Finds the texts in the protocols' folders that a translation can replace.
//!
//! `xtask` includes this file to write the site's string catalogue, so it must use only the standard library.

use super::catalogue::{ENTRIES, RULES, SAFEGUARD_RUNS, TASK_IDS, TASKS};

/// Returns the texts of all entries, tasks and rules, each with its key. A key may occur more than once. The page must
/// not call this, or it would download all of them early.
pub fn all() -> Vec<(String, &'static str)> {
    // Such a key repeats its text, so a reworded sentence never keeps an outdated translation.
    let keyed = |prefix: &str, text: &'static str| (format!("{prefix}.{}", text.replace(':', ";")), text);
    let mut all = Vec::new();
    let runs = SAFEGUARD_RUNS.into_iter().flat_map(|(_, file)| lines(file));
    for text in lines(ENTRIES).chain(runs).flat_map(|(key, value)| of_entry(key, value)) {
        if text.matches(char::is_alphabetic).count() > 1 {
            all.push(keyed("stage", text));
        }
    }
    for (id, (_, part)) in TASK_IDS.into_iter().zip(TASKS) {
        let area = task_area(id).unwrap_or_default();
        all.extend(lines(part).filter_map(|(key, text)| Some((task_key(&area, key)?, text))));
    }
    for (_, file) in RULES {
        all.extend(lines(file).filter_map(|(key, value)| Some(keyed("rule", of_rules(key, value)?))));
    }
    all
}

fn lines(file: &str) -> impl Iterator<Item = (&str, &str)> {
    file.lines().filter_map(|line| line.split_once(": "))
}

fn of_entry<'t>(key: &str, value: &'t str) -> Vec<&'t str> {
    let fields = value.split(" | ");
    let annotation = value.split_once(" = ").map_or("", |(_nodes, text)| text);
    match key {
        "title" | "summary" | "why" => vec![value],
        "setting" => fields.skip(1).filter_map(|field| field.rsplit(" = ").next()).collect(),
        "note" => fields.take(1).collect(),
        "command" => fields.step_by(2).collect(),
        "offer" => fields.skip(1).take(1).collect(),
        "timeout" => fields.skip(2).collect(),
        "impossible" | "property" | "scenario" | "step" | "news" | "headline" | "saved" => {
            fields.skip(1).collect()
        }
        "role" => vec![annotation],
        // A part that is only a placeholder has nothing to translate.
        "band" => {
            let parts = annotation.split(" | ").filter_map(|part| part.split(" unless ").next());
            parts.filter(|part| part.strip_circumfix('{', '}').is_none()).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns the key of the built-in task `id`'s goal, with which the keys of its other texts begin. It names the protocol,
/// unless the task has a `key` line.
pub fn task_area(id: &str) -> Option<String> {
    let (protocol, part) = TASKS[TASK_IDS.iter().position(|it| *it == id)?];
    Some(format!("built-in-task.{}", lines(part).find(|it| it.0 == "key").map_or(protocol, |it| it.1)))
}

fn task_key(area: &str, key: &str) -> Option<String> {
    match key {
        "goal" => Some(area.to_owned()),
        "text" | "hint" | "why" => Some(format!("{area}.{key}")),
        _ => Some(format!("{area}.{}", key.strip_prefix("missed ")?)),
    }
}

fn of_rules<'t>(key: &str, value: &'t str) -> Option<&'t str> {
    match key.split(' ').next()? {
        "role" => value.split(" | ").next(),
        "safeguard" => value.split(" | ").nth(2),
        "title" | "says" | "would" | "choice" => Some(value),
        _ => None,
    }
}
