//! What the commands tell the person who waits for them, and how long things took.
//!
//! The one place of this crate that writes to the terminal and reads the machine's clock.

use std::io::Write;
use std::sync::Mutex;

static LATEST_STEP: Mutex<String> = Mutex::new(String::new());

/// Writes a line to stdout. A closed pipe is no reason to stop the work.
pub fn line(text: &str) {
    write(&mut std::io::stdout().lock(), text);
}

fn write(out: &mut dyn Write, text: &str) {
    // The harness does not capture these streams, so a unit test's made-up failure would read as a real one.
    if !cfg!(test) {
        let _closed_pipe = writeln!(out, "{text}").and_then(|()| out.flush());
    }
}

/// Announces a step.
pub fn step(text: &str) {
    line(&format!("==> {text}"));
    text.clone_into(&mut LATEST_STEP.lock().expect("copying does not panic"));
}

/// The step that was announced last.
pub fn latest_step() -> String {
    LATEST_STEP.lock().expect("copying does not panic").clone()
}

/// Says something that the person should know although the work goes on.
pub fn warning(text: &str) {
    line(&format!("warning: {text}"));
}

/// Says on stderr why the command failed.
pub fn problem(text: &str) {
    write(&mut std::io::stderr().lock(), &format!("error: {text}"));
}

/// Measures how long a step takes.
#[expect(clippy::disallowed_types, reason = "this tool is an edge: it tells people how long they waited")]
#[derive(Clone)]
pub struct Stopwatch(std::time::Instant);

impl Stopwatch {
    /// Starts now.
    #[expect(clippy::disallowed_types, reason = "see `Stopwatch`")]
    pub fn start() -> Self {
        Self(std::time::Instant::now())
    }

    /// Whole seconds since the start.
    pub fn seconds(&self) -> u64 {
        self.0.elapsed().as_secs()
    }
}
