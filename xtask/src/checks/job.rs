//! Background work. A job is a second xtask process that writes to a log file, so that outputs do not
//! interleave.
//!
//! Cargo locks each profile's folder separately, so a job that builds with its own profile does not block the
//! others.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::Child;
use std::thread::JoinHandle;

use crate::{TaskResult, say, shell};

/// A handle to a background xtask process.
pub struct Job {
    /// The job's name, as passed to [`super::job()`].
    pub name: &'static str,
    thread: JoinHandle<(TaskResult, u64)>,
}

impl Job {
    /// Starts the job called `name` in a background process.
    pub fn start(name: &'static str) -> Self {
        say::step(&format!("In the background: {name} (output in {})", log(name).display()));
        let watch = say::Stopwatch::start();
        Self { name, thread: std::thread::spawn(move || (run(name), watch.seconds())) }
    }

    /// Waits for the job and prints its output. Returns its result and its duration in seconds.
    pub fn join(self) -> (TaskResult, u64) {
        say::step(&format!("Waiting for the background job: {}", self.name));
        let outcome = self.thread.join().expect("waiting for a process does not panic");
        output(self.name).lines().for_each(say::line);
        outcome
    }
}

/// Returns what the job called `name` has printed.
pub fn output(name: &str) -> String {
    String::from_utf8_lossy_owned(fs::read(log(name)).unwrap_or_default())
}

/// Starts a job that continues after this process has ended. Nobody reads its result.
pub fn detach(name: &str) -> TaskResult {
    say::step(&format!("In the background: {name} (output in {})", log(name).display()));
    spawn(name).map(drop)
}

fn run(name: &str) -> TaskResult {
    let status = spawn(name)?.wait().map_err(|why| format!("cannot wait for the job {name}: {why}"))?;
    if status.success() { Ok(()) } else { Err(format!("the job {name} failed; its output is above")) }
}

fn spawn(name: &str) -> TaskResult<Child> {
    let failed = |why| format!("cannot start the job {name}: {why}");
    fs::create_dir_all(shell::target_dir()).map_err(failed)?;
    let output = File::create(log(name)).map_err(failed)?;
    shell::command(std::env::current_exe().map_err(failed)?)
        .args(["job", name])
        .stderr(output.try_clone().map_err(failed)?)
        .stdout(output)
        .spawn()
        .map_err(failed)
}

fn log(name: &str) -> PathBuf {
    shell::target_dir().join(format!("{name}.log"))
}
