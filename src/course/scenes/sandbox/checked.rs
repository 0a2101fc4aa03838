//! Finds the node fields that a program's checks read.

use lightcone_exercises::sandbox::{Call, Reply, Request};

use super::interpreter::{ask, recorded};
use crate::scenes::RunSpec;

/// Replays `run` to find the node fields that its failed assertion function read. Returns their display
/// labels, most recently read first. If nothing fails, returns the fields that the functions `always` and
/// `at_end` read in the final state.
pub fn checked_rows(run: &RunSpec) -> Vec<String> {
    let Some(text) = run.program().filter(|text| text.contains("always") || text.contains("at_end")) else {
        return Vec::new();
    };
    let transcript = recorded(&mut || {
        let mut engine = run.start();
        while engine.step().is_ok() {}
    });
    let Some(last) = transcript.check else { return Vec::new() };
    let calls = match last.call {
        Call::Always(views) | Call::AtEnd(views) if last.outcome.failure.is_none() => {
            vec![Call::Always(views.clone()), Call::AtEnd(views)]
        }
        failed => vec![failed],
    };
    let mut all = Vec::new();
    for call in calls {
        if let Reply::RowsRead(mut labels) = ask(text, &Request::RowsRead(call)) {
            labels.retain(|label| !all.contains(label));
            all.append(&mut labels);
        }
    }
    all
}
