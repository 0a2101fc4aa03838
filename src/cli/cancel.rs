//! Handles Ctrl-C in long commands, so that they finish the runs in progress and report partial results.
//!
//! Must not depend on what the commands compute.

use std::io::Write;
use std::sync::atomic::{AtomicBool, Ordering};

use lightcone_app::matrix::thousands;
use serde::Serialize;

use crate::{Status, say};

/// The conventional exit status after Ctrl-C: 128 plus the number of SIGINT.
pub(crate) const STATUS: u8 = 130;

/// Whether Ctrl-C was pressed. This is global because signals apply to the whole process.
static WAS_ASKED: AtomicBool = AtomicBool::new(false);

/// Installs the Ctrl-C handler. The first press makes [`was_asked`] return true, and the second exits
/// immediately.
pub(crate) fn listen() {
    let on_signal = || {
        if WAS_ASKED.swap(true, Ordering::Relaxed) {
            std::process::exit(STATUS.into());
        }
    };
    // Install the handler even in a background job that ignores SIGINT, because a signal sent there is
    // deliberate. If this fails, for example because a handler exists, Ctrl-C keeps its previous behaviour.
    let _is_as_before = ctrlc::set_handler(on_signal);
}

/// Returns whether the user has pressed Ctrl-C.
pub(crate) fn was_asked() -> bool {
    WAS_ASKED.load(Ordering::Relaxed)
}

/// The numbers of completed and requested runs, as reported in JSON.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Extent {
    complete: bool,
    runs_counted: u64,
    runs_asked: u64,
}

impl Extent {
    pub(crate) fn new(runs_counted: u64, runs_asked: u64) -> Self {
        Self { complete: runs_counted == runs_asked, runs_counted, runs_asked }
    }

    pub(crate) const fn runs_counted(&self) -> u64 {
        self.runs_counted
    }

    /// Returns the cancellation message, or `None` if all runs finished.
    pub(crate) fn sentence(&self) -> Option<String> {
        let [counted, asked] = [self.runs_counted, self.runs_asked].map(thousands);
        (!self.complete).then(|| format!("cancelled: {counted} of {asked} runs were counted"))
    }

    /// Returns `status` if all runs finished. Otherwise prints the cancellation message and returns
    /// `Cancelled`.
    pub(crate) fn conclude(&self, status: Status, err: &mut dyn Write) -> Status {
        match self.sentence() {
            None => status,
            Some(sentence) => {
                say(err, &sentence);
                Status::Cancelled
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exit_status_is_cancelled_only_if_some_runs_did_not_finish() {
        let mut err = Vec::new();
        assert_eq!(Extent::new(7, 7).conclude(Status::Failed, &mut err), Status::Failed);
        assert!(err.is_empty());
        assert_eq!(Extent::new(1_200, 4_000).conclude(Status::Done, &mut err), Status::Cancelled);
        assert_eq!(err, b"lightcone: cancelled: 1,200 of 4,000 runs were counted\n");
    }
}
