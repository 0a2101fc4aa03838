//! Shows the progress of a long command on the terminal. Must not depend on any particular command.

#![expect(
    clippy::disallowed_types,
    reason = "a person waits, and nothing that is counted depends on how long"
)]

use std::io::{self, IsTerminal, Write};
use std::time::Instant;

use lightcone_engine::base::Duration;

/// A progress line on stderr, shown only if stderr is a terminal.
pub(crate) struct Waiting<'e> {
    err: Option<&'e mut dyn Write>,
    last_report: Instant,
}

impl<'e> Waiting<'e> {
    pub(crate) fn new(err: &'e mut dyn Write) -> Self {
        Self { err: io::stderr().is_terminal().then_some(err), last_report: Instant::now() }
    }

    /// Redraws the progress line, at most once per second. The callback receives the time since the last
    /// update and returns the new text.
    pub(crate) fn report_progress(&mut self, says: impl FnOnce(Duration) -> String) {
        let passed = self.last_report.elapsed();
        if let Some(err) = &mut self.err
            && passed >= std::time::Duration::from_secs(1)
        {
            let says = says(Duration(u64::try_from(passed.as_nanos()).unwrap_or(u64::MAX)));
            let _nobody_listens = write!(err, "\r\x1b[K{says}").and_then(|()| err.flush());
            self.last_report = Instant::now();
        }
    }

    /// Clears the progress line.
    pub(crate) fn end(self) {
        if let Some(err) = self.err {
            let _nobody_listens = write!(err, "\r\x1b[K").and_then(|()| err.flush());
        }
    }
}
