//! `serve` and `build`: the page for the one who works on it, and for a web server.

use std::env;
use std::io::IsTerminal as _;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use lightcone_pack::previews::BaseUrl;
use lightcone_server::{Content, Server, Site};

use crate::page::{self, Form};
use crate::{Done, say, shell, tools};

/// Where the release page is made.
pub const DIST: &str = "target/dist";

/// Where the page is made that `serve` shows: a test of the release page may run at the same time.
const SERVED: &str = "target/dist-dev";

/// What the page is made of.
const SOURCES: [&str; 5] = ["src", "www", "docs", "Cargo.toml", "Cargo.lock"];

/// A teacher's folder among the sources, which no build reads.
const OWN_COURSE: &str = "www/my-course";

/// How often the sources are looked at.
const BEAT: Duration = Duration::from_millis(500);

/// The folder that `serve` shows, and how often it was rebuilt.
struct BuiltPage {
    folder: PathBuf,
    builds: Arc<AtomicU64>,
}

impl Site for BuiltPage {
    fn file(&self, name: &str) -> Option<Content> {
        lightcone_server::read(&self.folder, name)
    }

    fn version(&self) -> Option<u64> {
        Some(self.builds.load(Ordering::Relaxed))
    }

    fn is_precompressed(&self) -> bool {
        true
    }
}

/// Serves the page on this machine, and makes it again whenever a source changes.
///
/// # Errors
/// When an option makes no sense, a tool is missing and cannot be installed, or the first page cannot be made.
pub fn serve(options: &[&str]) -> Done {
    let (mut port, mut form, mut is_opened) = (8080, Form::Development, someone_is_watching());
    let mut rest = options.iter();
    while let Some(option) = rest.next() {
        match *option {
            "--release" => form = Form::Release,
            "--open" => is_opened = true,
            "--port" => {
                let given = rest.next().and_then(|port| port.parse().ok());
                port = given.ok_or("write a port behind `--port`, such as `--port 9000`")?;
            }
            other => {
                return Err(format!(
                    "`serve` has no option {other:?}; it has --port PORT, --open and --release"
                ));
            }
        }
    }
    prepare(form)?;
    let folder = shell::root().join(SERVED);
    say::step("Making the page (the first time takes a few minutes, later some seconds)");
    let mut seen = stamps();
    page::make(form, &folder)?;
    let server = Server::bind(port)?;
    say::line(&format!("The page is at {}; it follows the sources. Stop with Ctrl-C.", server.url()));
    if is_opened {
        let _no_browser = server.open_in_browser();
    }
    let builds = Arc::new(AtomicU64::new(0));
    let site = BuiltPage { folder: folder.clone(), builds: builds.clone() };
    std::thread::spawn(move || server.run(site));
    loop {
        std::thread::sleep(BEAT);
        let now = stamps();
        if now == seen {
            continue;
        }
        seen = now;
        match page::make(form, &folder) {
            Ok(()) => {
                builds.fetch_add(1, Ordering::Relaxed);
                say::line("    the page is new");
            }
            Err(why) => say::problem(&format!("{why}\nThe page stays as it was.")),
        }
    }
}

/// Makes the release page in `target/dist`.
///
/// # Errors
/// When a tool is missing and cannot be installed, or the page cannot be made.
pub fn build(form: Form) -> Done {
    build_for(None, form)
}

/// The command `build`.
///
/// # Errors
/// As [`build`], and when an option makes no sense.
pub fn build_with(options: &[&str]) -> Done {
    match options {
        [] => build(Form::Release),
        ["--base-url"] | ["--base-url", _] => build_for(Some(&base_url(options.get(1))?), Form::Release),
        _ => Err(format!("`build` cannot use `{}`; it has --base-url URL", options.join(" "))),
    }
}

/// Reads the word behind `--base-url`.
///
/// # Errors
/// When it is missing or no address of a site.
pub fn base_url(given: Option<&&str>) -> Done<BaseUrl> {
    given.ok_or("write an address behind `--base-url`")?.parse().map_err(|why| format!("--base-url: {why}"))
}

fn build_for(base: Option<&BaseUrl>, form: Form) -> Done {
    prepare(form)?;
    let watch = say::Stopwatch::start();
    say::step("Building the release page (some minutes on two cores)");
    page::make_for(base, form, &shell::root().join(DIST))?;
    say::line(&format!("    {DIST} ready in {} s", watch.seconds()));
    Ok(())
}

/// Installs what a page of this form needs.
///
/// # Errors
/// When the WebAssembly target is missing and cannot be added.
pub fn prepare(form: Form) -> Done {
    tools::rust::wasm_target()?;
    if form != Form::Development
        && let Err(why) = tools::node::install()
    {
        // The page works without the optimiser, it is only larger.
        say::warning(&format!("no optimiser: {why}"));
    }
    Ok(())
}

/// Whether a browser window would be seen: a person typed the command, on a machine with a screen.
fn someone_is_watching() -> bool {
    let screen = cfg!(any(windows, target_os = "macos"))
        || ["DISPLAY", "WAYLAND_DISPLAY"].iter().any(|name| env::var_os(name).is_some());
    screen && std::io::stdout().is_terminal() && env::var_os("CI").is_none()
}

/// All source files, each with when it was changed.
fn stamps() -> impl PartialEq {
    let mut found = Vec::new();
    let mut left: Vec<PathBuf> = SOURCES.iter().map(|name| shell::root().join(name)).collect();
    while let Some(path) = left.pop() {
        if let Ok(entries) = path.read_dir() {
            left.extend(entries.flatten().map(|entry| entry.path()).filter(|it| !it.ends_with(OWN_COURSE)));
        } else {
            let changed = path.metadata().and_then(|of| of.modified()).ok();
            found.push((path, changed));
        }
    }
    found.sort();
    found
}
