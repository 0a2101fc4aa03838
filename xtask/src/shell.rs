//! Helpers for running external commands and locating project folders.

use std::env;
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use crate::{TaskResult, say};

/// Returns the repository's root. It is determined at run time, so that a moved clone still works.
pub fn root() -> PathBuf {
    let manifest = env::var_os("CARGO_MANIFEST_DIR")
        .map_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")), PathBuf::from);
    manifest.parent().map_or(manifest.clone(), Path::to_path_buf)
}

/// Returns Cargo's target folder.
pub fn target_dir() -> PathBuf {
    let chosen = env::var_os("CARGO_TARGET_DIR").map_or_else(|| PathBuf::from("target"), PathBuf::from);
    root().join(chosen)
}

/// A temporary folder outside the checkout, deleted on drop.
pub struct Scratch(pub PathBuf);

impl Scratch {
    /// Creates a temporary folder whose name includes `name` and the process ID.
    ///
    /// # Errors
    /// Fails if the folder cannot be created or already exists.
    pub fn new(name: &str) -> TaskResult<Self> {
        let folder = env::temp_dir().join(format!("lightcone-{name}-{}", std::process::id()));
        std::fs::create_dir(&folder).map_err(|why| format!("cannot create {}: {why}", folder.display()))?;
        Ok(Self(folder))
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        let _left_to_the_system = std::fs::remove_dir_all(&self.0);
    }
}

/// A running process, which is stopped when this is dropped.
pub struct Background(pub Child);

impl Background {
    /// Starts `command` without waiting for it.
    ///
    /// # Errors
    /// Fails if the command cannot be started.
    pub fn start(command: &mut Command) -> TaskResult<Self> {
        command.spawn().map(Self).map_err(|why| format!("cannot start `{}`: {why}", command_line(command)))
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        let _has_ended = self.0.kill().and_then(|()| self.0.wait());
    }
}

/// Creates a command that runs in the repository's root with no standard input.
pub fn command(program: impl AsRef<std::ffi::OsStr>) -> Command {
    let mut command = Command::new(program);
    command.current_dir(root()).stdin(Stdio::null());
    command
}

/// Creates a command for the Cargo that launched xtask, so that child processes use the same toolchain.
pub fn cargo() -> Command {
    let mut command = command(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    // `cargo run` sets these for xtask; they would be wrong for the crates that the child builds.
    for (name, _) in env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("CARGO_PKG_") || text.starts_with("CARGO_MANIFEST_") {
            command.env_remove(&name);
        }
    }
    command
}

/// Runs a command with its output on the terminal.
///
/// # Errors
/// Fails if the command cannot be started or exits unsuccessfully. The message includes the command line.
pub fn run(command: &mut Command) -> TaskResult {
    let status =
        command.status().map_err(|why| format!("cannot start `{}`: {why}", command_line(command)))?;
    if status.success() { Ok(()) } else { Err(format!("`{}` failed ({status})", command_line(command))) }
}

/// Runs a command, echoing each line of its stdout and passing it to `reader`. Returns whether the command
/// succeeded.
///
/// # Errors
/// Fails if the command cannot be started or its output cannot be read.
pub fn run_reading(command: &mut Command, mut reader: impl FnMut(&str)) -> TaskResult<bool> {
    let line = command_line(command);
    let failed = |why| format!("cannot run `{line}`: {why}");
    let mut child = command.stdout(Stdio::piped()).spawn().map_err(failed)?;
    if let Some(output) = child.stdout.take() {
        let mut output = BufReader::new(output);
        let mut bytes = Vec::new();
        // Read bytes, because a test's output may not be valid UTF-8.
        while output.read_until(b'\n', &mut bytes).map_err(failed)? > 0 {
            let text = String::from_utf8_lossy(&bytes);
            say::line(text.trim_end_matches(['\r', '\n']));
            reader(text.trim_end());
            bytes.clear();
        }
    }
    Ok(child.wait().map_err(failed)?.success())
}

/// Runs a command quietly and returns its trimmed stdout, or `None` if the program is missing or fails.
pub fn capture(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Runs a command and returns its stdout. Its stderr goes to the terminal.
///
/// # Errors
/// Fails under the same conditions as [`run`].
pub fn output(command: &mut Command) -> TaskResult<String> {
    let line = command_line(command);
    let output =
        command.stderr(Stdio::inherit()).output().map_err(|why| format!("cannot start `{line}`: {why}"))?;
    if output.status.success() {
        Ok(String::from_utf8_lossy_owned(output.stdout))
    } else {
        Err(format!("`{line}` failed ({})", output.status))
    }
}

/// Pipes `text` through a command and returns its stdout. Its stderr goes to the terminal.
///
/// # Errors
/// Fails like [`run`], or if the output is not UTF-8.
pub fn filter(command: &mut Command, text: &str) -> TaskResult<String> {
    let line = command_line(command);
    let failed = |why: std::io::Error| format!("cannot run `{line}`: {why}");
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().map_err(failed)?;
    let mut input = child.stdin.take();
    // Write from another thread, because a full pipe would cause a deadlock.
    let (written, output) = std::thread::scope(|scope| {
        let writer =
            scope.spawn(move || input.as_mut().map_or(Ok(()), |input| input.write_all(text.as_bytes())));
        let output = child.wait_with_output();
        (writer.join(), output)
    });
    let output = output.map_err(failed)?;
    match (written, output.status.success()) {
        (Ok(Ok(())), true) => {
            String::from_utf8(output.stdout).map_err(|why| format!("`{line}` printed invalid UTF-8: {why}"))
        }
        _ => Err(format!("`{line}` failed ({})", output.status)),
    }
}

/// Formats a command and its arguments for display.
pub fn command_line(command: &Command) -> String {
    std::iter::once(command.get_program())
        .chain(command.get_args())
        .map(|word| word.to_string_lossy().into_owned())
        .collect::<Vec<_>>()
        .join(" ")
}

/// Finds the first executable called `name` on `PATH`.
pub fn find(name: &str) -> Option<PathBuf> {
    let file = format!("{name}{}", env::consts::EXE_SUFFIX);
    env::split_paths(&env::var_os("PATH")?).map(|folder| folder.join(&file)).find(|path| path.is_file())
}

/// Returns the value of `PATH` with `folders` prepended.
pub fn path_with(folders: &[PathBuf]) -> TaskResult<std::ffi::OsString> {
    let old = env::var_os("PATH").unwrap_or_default();
    let all = folders.iter().cloned().chain(env::split_paths(&old));
    env::join_paths(all).map_err(|why| format!("cannot extend the search path: {why}"))
}
