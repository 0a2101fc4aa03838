//! The built-in tasks, from the `task.txt` in the protocols' folders. They are outside the module.
//!
//! Each task has its texts, beginning with `goal`, and then its ID and the lines of its `run` block:
//!
//! ```text
//! goal: Get Oslo chosen
//! text: Let an acceptor accept Rome in ballot 1, and yet make Bo learn Oslo.
//! hint: Which acceptor's promise arrives last?
//! why: Rome was accepted, but not by a majority, so Bo's quorum could miss it.
//! missed not-learned: Bo never learns Oslo in this run.
//!
//! [task-paxos-oslo]
//! protocol: paxos
//! shows: paxos-agreement holds
//! shows: count "learns Oslo" at Bo >= 1
//! faults: at most 2 of lose
//! ```
//!
//! The ID must begin with `task-`, the protocol's ID and a hyphen. Write one `missed NAME` line for each
//! `shows` line after the first, in the same order. For translators, the texts are named after the protocol,
//! so each further task needs a name of its own, such as `key: paxos-forgotten-value`.

use lightcone_course::protocols::{self, catalogue};
use lightcone_words::{entries, say, translate};

pub use lightcone_course::protocols::catalogue::TASK_IDS as BUILT_IN;

use super::{code, spec};

/// Returns the ID of the first built-in task of the protocol `protocol`, if it has one.
pub fn built_in_id(protocol: &str) -> Option<&'static str> {
    BUILT_IN.into_iter().find(|id| code::protocol_of(id) == Some(protocol))
}

fn index(id: &str) -> Option<usize> {
    BUILT_IN.iter().position(|it| *it == id)
}

/// Returns the lesson text of the built-in task `id`, if there is one.
pub(super) fn text(id: &str) -> Option<String> {
    let (protocol, file) = catalogue::TASKS[index(id)?];
    let (_, rest) = file.split_once(&format!("\n[{id}]\n"))?;
    let lines = rest.split("\n\n").next()?.trim_end();
    let value = |key: &str| Some(translate(entries(file).find(|it| it.0 == key)?.1));
    let (goal, text, hint, explanation) = (goal(id)?, value("text")?, value("hint")?, value("why")?);
    let title =
        say!("set-task.lesson-title", protocol = translate(protocols::heading(protocol)?.title), goal);
    Some(format!("{}\n{explanation}\n", spec::lesson(&title, goal, text, &format!("{lines}\nhint: {hint}"))))
}

/// Says how a run misses a further condition of the task `id`, or returns `None` unless the task is built in. `fact`
/// is the index among the task's `shows` lines after the first.
pub fn missed_condition(id: &str, fact: usize) -> Option<&'static str> {
    Some(translate(entries(catalogue::TASK_MISSES[index(id)?]).nth(fact)?.1))
}

/// Returns the heading of the built-in task `id`, if there is one.
pub(super) fn goal(id: &str) -> Option<&'static str> {
    Some(translate(catalogue::TASK_GOALS[index(id)?]))
}
