//! Progress messages and timing.
//!
//! This is the only module in the crate that writes to the terminal or reads the system clock.

use std::io::Write;
use std::sync::Mutex;

static LATEST_STEP: Mutex<String> = Mutex::new(String::new());

/// Writes a line to stdout, ignoring errors such as a closed pipe.
pub fn line(text: &str) {
    write(&mut std::io::stdout().lock(), text);
}

fn write(out: &mut dyn Write, text: &str) {
    // The test harness does not capture these streams, so a unit test's simulated failure would look real.
    if !cfg!(test) {
        let _closed_pipe = writeln!(out, "{text}").and_then(|()| out.flush());
    }
}

/// Prints a progress heading and records it as the latest step.
pub fn step(text: &str) {
    line(&format!("==> {text}"));
    text.clone_into(&mut LATEST_STEP.lock().expect("copying does not panic"));
}

/// Returns the most recently printed progress heading.
pub fn latest_step() -> String {
    LATEST_STEP.lock().expect("copying does not panic").clone()
}

/// Prints a non-fatal warning.
pub fn warning(text: &str) {
    line(&format!("warning: {text}"));
}

/// Prints an error message to stderr.
pub fn problem(text: &str) {
    write(&mut std::io::stderr().lock(), &format!("error: {text}"));
}

/// Measures how long a step takes.
#[expect(clippy::disallowed_types, reason = "this tool is an edge: it tells people how long they waited")]
#[derive(Clone)]
pub struct Stopwatch(std::time::Instant);

impl Stopwatch {
    /// Starts a stopwatch.
    #[expect(clippy::disallowed_types, reason = "see `Stopwatch`")]
    pub fn start() -> Self {
        Self(std::time::Instant::now())
    }

    /// Returns the elapsed time in whole seconds.
    pub fn seconds(&self) -> u64 {
        self.0.elapsed().as_secs()
    }
}
