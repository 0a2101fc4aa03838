//! `serve` and `build`: the page for the one who works on it, and for a web server.

mod served;

use std::env;
use std::io::IsTerminal as _;
use std::path::PathBuf;
use std::time::Duration;

use lightcone_pack::previews::BaseUrl;
use lightcone_server::Server;

use crate::page::{self, Form};
use crate::{Done, say, shell, tools};
use served::{Served, State};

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

/// How long the server outlives a failed first build, so that an open tab shows the error.
const AFTER_FAILURE: Duration = Duration::from_secs(2);

/// Serves the page on this machine, and makes it again whenever a source changes.
///
/// # Errors
/// When an option makes no sense, the port is taken, a tool is missing and cannot be installed, or the first page cannot be made.
pub fn serve(options: &[&str]) -> Done {
    let (mut port, mut form, mut is_opened) = (8080, Form::Development, someone_is_watching());
    let mut rest = options.iter();
    while let Some(option) = rest.next() {
        match *option {
            "--release" => form = Form::Release,
            "--open" => is_opened = true,
            "--port" => {
                let given = rest.next().and_then(|port| port.parse().ok());
                port = given.ok_or("`--port` needs a port number, such as `--port 9000`")?;
            }
            other => {
                return Err(format!(
                    "`serve` has no option {other:?}; its options are --port PORT, --open and --release"
                ));
            }
        }
    }
    let server = Server::bind(port)?;
    let (url, folder) = (server.url(), shell::root().join(SERVED));
    say::step(&format!("Building the page for {url}"));
    say::line(&format!("    {}", form.wait()));
    if is_opened {
        let _no_browser = server.open_in_browser();
    }
    let site = Served::new(folder.clone(), form);
    let shared = site.clone();
    std::thread::spawn(move || server.run(shared));
    let mut seen = stamps();
    if let Err(why) = prepare(form).and_then(|()| page::make(form, &folder)) {
        site.set(State::Failed(why.clone()));
        std::thread::sleep(AFTER_FAILURE);
        return Err(why);
    }
    let mut rebuilds = 0;
    site.set(State::Ready(rebuilds));
    say::line(&format!("The page is at {url}; it reloads when a source file changes. Stop with Ctrl-C."));
    loop {
        std::thread::sleep(BEAT);
        let now = stamps();
        if now == seen {
            continue;
        }
        seen = now;
        match page::make(form, &folder) {
            Ok(()) => {
                rebuilds += 1;
                site.set(State::Ready(rebuilds));
                say::line("    rebuilt the page");
            }
            Err(why) => say::problem(&format!("{why}\nStill serving the previous build.")),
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
        _ => Err(format!("`build` cannot use `{}`; its only option is --base-url URL", options.join(" "))),
    }
}

/// Reads the word behind `--base-url`.
///
/// # Errors
/// When it is missing or no address of a site.
pub fn base_url(given: Option<&&str>) -> Done<BaseUrl> {
    given.ok_or("`--base-url` needs a URL")?.parse().map_err(|why| format!("--base-url: {why}"))
}

fn build_for(base: Option<&BaseUrl>, form: Form) -> Done {
    prepare(form)?;
    let watch = say::Stopwatch::start();
    say::step(&format!("Building the release page. {}", form.wait()));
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
