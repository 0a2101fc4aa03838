//! Explains why an attempt misses the goal of Raft's built-in task, where neither the picture nor the headline does.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_words::{say, translated};

/// Says why the run with this `trace` overwrites no committed entry, if that is known.
pub(super) fn explain_miss(trace: &Trace) -> Option<String> {
    let crashes = Vec::from_iter(trace.events().filter(|it| trace.kind(*it) == EventKind::Crash));
    let last_crash = *crashes.last()?;
    let is_commit = |event: &EventId| trace.label_word(*event).starts_with("commits");
    if trace.events().find(is_commit).is_none_or(|first| last_crash < first) {
        return Some(translated!("protocol-task.raft.no-commit").to_owned());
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
