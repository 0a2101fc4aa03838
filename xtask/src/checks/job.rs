//! Background work. A job is a second xtask process that writes to a log file, so that outputs do not
//! interleave.
//!
//! Cargo locks each profile's folder separately, so a job that builds with its own profile does not block the
//! others.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::Child;

use super::times::Meter;
use crate::{TaskResult, say, shell};

/// The start of a job's last line of output, which is followed by its duration in seconds.
const DURATION: &str = "    seconds in the background: ";

/// A handle to a background xtask process.
pub struct Job {
    /// The job's name, as passed to [`super::job()`].
    pub name: &'static str,
    // Nothing waits for it before `join`, because that would add its processor time to the part in progress.
    process: TaskResult<Child>,
}

impl Job {
    /// Starts the job called `name` in a background process.
    pub fn start(name: &'static str) -> Self {
        Self { name, process: spawn(name) }
    }

    /// Waits for the job and prints its output. Returns its result and its duration in seconds.
    pub fn join(self) -> (TaskResult, u64) {
        let name = self.name;
        say::step(&format!("Waiting for the background job: {name}"));
        let outcome = self.process.and_then(|mut process| match process.wait() {
            Ok(status) if status.success() => Ok(()),
            Ok(_) => Err(format!("the job {name} failed; its output is above")),
            Err(why) => Err(format!("cannot wait for the job {name}: {why}")),
        });
        let output = output(name);
        output.lines().for_each(say::line);
        let seconds = output.lines().rev().find_map(|line| line.strip_prefix(DURATION)?.parse().ok());
        (outcome, seconds.unwrap_or_default())
    }
}

/// Does the `work` of the job called `name`, in the job's own process, and records its times.
///
/// # Errors
/// Returns any error from `work`.
pub fn measured(name: &str, work: impl FnOnce() -> TaskResult) -> TaskResult {
    let meter = Meter::start();
    let outcome = work();
    say::line(&format!("{DURATION}{}", meter.record(name)));
    outcome
}

/// Returns what the job called `name` has printed.
pub fn output(name: &str) -> String {
    String::from_utf8_lossy_owned(fs::read(log(name)).unwrap_or_default())
}

/// Starts a job that continues after this process has ended. Nobody reads its result.
pub fn detach(name: &str) -> TaskResult {
    spawn(name).map(drop)
}

fn spawn(name: &str) -> TaskResult<Child> {
    say::step(&format!("In the background: {name} (output in {})", log(name).display()));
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
