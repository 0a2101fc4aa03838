//! Explains why an attempt misses the goal of a built-in task, where neither the picture nor the headline does.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_words::say;

use crate::logic::address::task_link;

/// Says why the run with this `trace` does not violate the property of the task `id`, if that is known.
pub(super) fn for_miss(id: &str, trace: &Trace) -> Option<String> {
    if task_link::built_in_id("raft") != Some(id) {
        return None;
    }
    let crashes = Vec::from_iter(trace.events().filter(|it| trace.kind(*it) == EventKind::Crash));
    let last_crash = *crashes.last()?;
    let is_commit = |event: &EventId| trace.label_word(*event).starts_with("commits");
    if trace.events().find(is_commit).is_none_or(|first| last_crash < first) {
        return Some(say!("protocol-task.raft.no-commit").to_owned());
    }
    let win = trace
        .events()
        .rfind(|it| trace.kind(*it) == EventKind::Decide && trace.label_word(*it) == "leads")?;
    let node = trace.shown_name(trace.node(win));
    match crashes.iter().rfind(|it| trace.node(**it) == trace.node(win)) {
        None => Some(say!("protocol-task.raft.kept-log", node)),
        Some(crash) if *crash > win => Some(say!("protocol-task.raft.no-leader", node)),
        // Had the winner lacked an applied entry, its own first entry would have conflicted with that one.
        Some(_) if trace.events_from(win.index()).any(|it| is_commit(&it)) => {
            Some(say!("protocol-task.raft.regained-log", node))
        }
        Some(_) => None,
    }
}
