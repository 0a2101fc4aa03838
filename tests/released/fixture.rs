//! Reads the fixtures and runs the command lines in them.

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU32, Ordering};
use std::{fs, process};

use serde_json::Value;

/// The folders of the releases, oldest first.
const RELEASES: [&str; 13] = [
    "a3efe764", "a87a7fd8", "9f2a4489", "448f7403", "d223fa9d", "9f7210a0", "2acc4a78", "60d23731",
    "e12f675f", "684979f7", "6c534545", "a2413604", "9e2dfefd",
];

/// Returns the release `first` and all later releases.
pub fn since(first: &str) -> &'static [&'static str] {
    &RELEASES[RELEASES.iter().position(|release| *release == first).expect("a release")..]
}

/// Reads a fixture, given its path relative to the `data` folder.
pub fn text(name: &str) -> String {
    fs::read_to_string(path(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns the lines of a fixture, skipping comments and empty lines.
pub fn lines(name: &str) -> Vec<String> {
    let is_data = |line: &&str| !line.is_empty() && !line.starts_with("//");
    let lines: Vec<String> = text(name).lines().filter(is_data).map(str::to_owned).collect();
    assert!(!lines.is_empty(), "{name} is empty");
    lines
}

/// Concatenates the lines of the fixture `name` from the release `first` and all later releases.
pub fn lines_since(first: &str, name: &str) -> Vec<String> {
    files_since(first, name).iter().flat_map(|file| lines(file)).collect()
}

/// Returns the paths of the fixtures called `name` in the release `first` and in later releases.
pub fn files_since(first: &str, name: &str) -> Vec<String> {
    releases_with(first, name).iter().map(|release| format!("{release}/{name}")).collect()
}

/// Returns the releases from `first` onwards that have a fixture called `name`. A release has none if it added
/// no case of that kind.
pub fn releases_with(first: &str, name: &str) -> Vec<&'static str> {
    let has_fixture = |release: &&str| path(&format!("{release}/{name}")).exists();
    assert!(has_fixture(&first), "{first} has no {name}");
    since(first).iter().copied().filter(has_fixture).collect()
}

/// Splits `line` at spaces into `N` parts. The last part is the rest of the line.
pub fn split<const N: usize>(line: &str) -> [&str; N] {
    let parts: Vec<&str> = line.splitn(N, ' ').collect();
    parts.try_into().unwrap_or_else(|_| panic!("fewer than {N} parts: {line}"))
}

/// Asserts that two JSON values are equal, except that objects in `now` may have additional fields.
pub fn assert_contains(now: &Value, released: &Value, path: &str) {
    match (now, released) {
        (Value::Object(now), Value::Object(released)) => {
            for (name, value) in released {
                let path = format!("{path}.{name}");
                assert_contains(now.get(name).unwrap_or_else(|| panic!("{path} is gone")), value, &path);
            }
        }
        (Value::Array(now), Value::Array(released)) => {
            assert_eq!(now.len(), released.len(), "{path}");
            for (nth, (now, released)) in now.iter().zip(released).enumerate() {
                assert_contains(now, released, &format!("{path}[{nth}]"));
            }
        }
        _ => assert_eq!(now, released, "{path}"),
    }
}

/// Returns the path of a fixture.
pub fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/data").join(name)
}

/// Returns a unique path for a temporary file or folder.
pub fn temporary() -> PathBuf {
    static FILES: AtomicU32 = AtomicU32::new(0);
    let name = format!("released-{}-{}", process::id(), FILES.fetch_add(1, Ordering::Relaxed));
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(name)
}

/// The result of a command.
pub struct Output {
    pub status: u8,
    /// The contents of the output file if the command had an `OUT` argument, and its stdout otherwise.
    pub text: String,
    pub stderr: String,
}

impl Output {
    /// Returns the output of `lint` without warnings or success lines, for use in assertion messages.
    pub fn without_warnings(&self) -> String {
        let matters = |line: &&str| !line.contains("warning: ") && !line.ends_with("no problems");
        self.text.lines().chain(self.stderr.lines()).filter(matters).collect::<Vec<_>>().join("\n")
    }

    pub fn json(&self) -> Value {
        serde_json::from_str(&self.text).unwrap_or_else(|error| panic!("no JSON ({error}): {}", self.stderr))
    }
}

/// Runs a command line, splitting it into arguments at spaces.
pub fn run(line: &str) -> Output {
    run_with(line.split(' '))
}

/// Runs a command. An argument `@NAME` expands to a fixture's path, and `OUT` to a temporary file.
pub fn run_with<'a>(args: impl IntoIterator<Item = &'a str>) -> Output {
    let file = temporary();
    let expand = |arg: &str| match arg.strip_prefix('@') {
        Some(name) => path(name),
        None if arg == "OUT" => file.clone(),
        None => arg.into(),
    };
    let args: Vec<PathBuf> = ["lightcone"].into_iter().chain(args).map(expand).collect();
    let (mut stdout, mut stderr) = (Vec::new(), Vec::new());
    let status = lightcone_cli::answer(&[], &args, &mut stdout, &mut stderr);
    if args.contains(&file) {
        stdout = fs::read(&file).unwrap_or_default();
        let _not_written = fs::remove_file(&file);
    }
    let utf8 = |bytes| String::from_utf8(bytes).expect("output is UTF-8");
    Output { status, text: utf8(stdout), stderr: utf8(stderr) }
}

/// A missing fixture would otherwise go unnoticed, because [`releases_with`] skips it.
#[test]
fn no_fixture_is_missing() {
    let count = |release| lightcone_pack::files::list_folder(path(release)).expect("a folder").count();
    assert_eq!(RELEASES.map(count), [8, 18, 24, 32, 34, 32, 28, 29, 30, 25, 6, 8, 7]);
}
