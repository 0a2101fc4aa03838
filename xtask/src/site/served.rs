//! The content that `serve` responds with: a status page during the first build, then the built site.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::PathBuf;
use std::sync::{Arc, Condvar, Mutex};

use lightcone_server::{Content, Site};
use lightcone_words::markup::escape;

use crate::page::files::Files;
use crate::page::{BuildMode, early};
use crate::say::{self, Stopwatch};

/// The build status of the page being served.
#[derive(Clone)]
pub enum State {
    /// The first build is running. Holds its mode and a stopwatch of the time that it has taken so far.
    Building(BuildMode, Stopwatch),
    /// The first build has failed with this error.
    Failed(String),
    /// The page is built, but its workers are not. Holds the files of [`early::build`].
    Early(Arc<Files>),
    /// The page is built. Holds the number of rebuilds so far.
    Ready(u64),
}

/// The folder being served and its build status, shared between clones.
#[derive(Clone)]
pub struct Served {
    folder: PathBuf,
    state: Arc<Mutex<State>>,
    changed: Arc<Condvar>,
}

impl Served {
    /// Creates a site whose first build is just starting.
    pub fn new(folder: PathBuf, form: BuildMode) -> Self {
        let state = Arc::new(Mutex::new(State::Building(form, Stopwatch::start())));
        Self { folder, state, changed: Arc::default() }
    }

    /// Updates the build status, which reloads any open browser tabs.
    pub fn set(&self, state: State) {
        *self.state.lock().expect("copying does not panic") = state;
        self.changed.notify_all();
    }

    /// Blocks until the workers are built, or their build has failed.
    fn wait_for_workers(&self) {
        let state = self.state.lock().expect("copying does not panic");
        drop(self.changed.wait_while(state, |state| matches!(state, State::Early(_))));
    }

    /// Reads the judge's module, which has a hash in its name.
    fn judge_module(&self) -> Option<Content> {
        let entries = lightcone_pack::files::list_folder(&self.folder).ok()?;
        let mut names = entries.flatten().filter_map(|entry| entry.file_name().into_string().ok());
        let name = names.find(|name| name.starts_with("judge-") && name.ends_with(".wasm"))?;
        lightcone_server::read(&self.folder, &name)
    }

    fn state(&self) -> State {
        self.state.lock().expect("copying does not panic").clone()
    }
}

impl State {
    fn placeholder(&self) -> Option<String> {
        let (title, body) = match self {
            Self::Building(form, watch) => (
                "Building Lightcone",
                format!(
                    "<p>{}…</p><progress aria-label=\"Building\"></progress><p>This is minute {}. {}</p>\
                     <p>Lightcone opens here by itself. The terminal shows the compiler's progress and any error.</p>",
                    escape(&say::latest_step()),
                    watch.seconds() / 60 + 1,
                    form.duration_notice(),
                ),
            ),
            Self::Failed(why) => (
                "The build failed",
                format!(
                    "<p>{}</p><p>The terminal has the details. Fix the error, and run <code>cargo xtask serve</code> again.</p>",
                    escape(why)
                ),
            ),
            Self::Early(_) | Self::Ready(_) => return None,
        };
        Some(include_str!("placeholder.html").replace("$TITLE", title).replace("$BODY", &body))
    }
}

impl Site for Served {
    fn file(&self, name: &str) -> Option<Content> {
        if early::is_pending(name) {
            self.wait_for_workers();
        }
        match self.state() {
            State::Early(files) => files.0.get(name).cloned().map(Content::Owned),
            State::Ready(_) if name == early::JUDGE_MODULE => self.judge_module(),
            State::Ready(_) => lightcone_server::read(&self.folder, name),
            // The folder may still hold the files of an earlier run.
            State::Building(..) | State::Failed(_) => None,
        }
    }

    fn version(&self) -> Option<u64> {
        let state = self.state();
        match state {
            // The same version as the first whole build, so that an open page does not reload for its workers.
            State::Early(_) => return Some(0),
            State::Ready(rebuilds) => return Some(rebuilds),
            State::Building(..) | State::Failed(_) => {}
        }
        let mut hasher = DefaultHasher::new();
        state.placeholder().hash(&mut hasher);
        Some(hasher.finish())
    }

    fn is_precompressed(&self) -> bool {
        true
    }

    fn placeholder(&self) -> Option<String> {
        self.state().placeholder()
    }
}

#[cfg(test)]
mod tests {
    use std::io::{Write as _, read_to_string};
    use std::net::{TcpListener, TcpStream};
    use std::sync::mpsc::{Receiver, channel};
    use std::time::Duration;

    use lightcone_server::Server;

    use super::*;
    use crate::shell::Scratch;

    #[test]
    fn server_returns_503_until_the_build_is_ready() {
        let folder = Scratch::new("served").unwrap();
        std::fs::write(folder.0.join("index.html"), "the shop").unwrap();
        let (server, site) =
            (Server::bind(0).unwrap(), Served::new(folder.0.clone(), BuildMode::Development));
        let (url, shared) = (server.url(), site.clone());
        std::thread::spawn(move || server.run(shared));
        let get = |path: &str, status: u16| {
            let mut stream = TcpStream::connect(url.split('/').nth(2).unwrap()).unwrap();
            write!(stream, "GET {path} HTTP/1.1\r\n\r\n").unwrap();
            let answer = read_to_string(stream).unwrap();
            assert!(answer.starts_with(&format!("HTTP/1.1 {status}")), "{path}: {answer}");
            answer.split_once("\r\n\r\n").unwrap().1.to_owned()
        };
        let is_current = |page: &str| page.contains(&format!("data-version=\"{}\"", get("/reload", 200)));

        let building = get("/", 503);
        assert!(building.contains("Building Lightcone") && building.contains("reload.js"), "{building}");
        get("/judge.js", 503);
        assert!(get("/learn/raft/", 503).contains("src=\"../../reload.js\""));
        get("/reload.js", 200);

        site.set(State::Failed("no <cargo>".to_owned()));
        let failed = get("/", 503);
        assert!(
            failed.contains("no &lt;cargo&gt;") && is_current(&failed) && !is_current(&building),
            "{failed}"
        );

        site.set(State::Ready(0));
        let page = get("/", 200);
        assert!(page.starts_with("the shop") && is_current(&page) && !is_current(&building), "{page}");
        get("/judge.js", 404);
    }

    /// Returns a site that serves an early page, while `folder` holds a stale worker.
    fn early_site(folder: &Scratch) -> Served {
        std::fs::write(folder.0.join("judge.js"), "stale").unwrap();
        let site = Served::new(folder.0.clone(), BuildMode::Development);
        let mut files = Files::default();
        files.put("index.html", "early".to_owned());
        site.set(State::Early(Arc::new(files)));
        site
    }

    /// Requests `name` on another thread, and checks that no response comes at once.
    fn held_request(site: &Served, name: &'static str) -> Receiver<Option<Content>> {
        let (site, (sender, receiver)) = (site.clone(), channel());
        std::thread::spawn(move || sender.send(site.file(name)));
        assert!(receiver.recv_timeout(Duration::from_millis(100)).is_err(), "{name} was not held");
        receiver
    }

    #[test]
    fn early_page_is_served_while_requests_for_workers_wait() {
        let folder = Scratch::new("early").unwrap();
        let site = early_site(&folder);
        let held = ["judge.js", early::JUDGE_MODULE].map(|name| held_request(&site, name));
        assert_eq!(site.placeholder(), None);
        assert_eq!(site.file("index.html").as_deref(), Some(&b"early"[..]));
        assert_eq!(site.file("lessons/absent.md"), None);

        let version = site.version();
        std::fs::write(folder.0.join("judge.js"), "script").unwrap();
        std::fs::write(folder.0.join("judge-1a2b.wasm"), "module").unwrap();
        site.set(State::Ready(0));
        assert_eq!(held.map(|request| request.recv().unwrap().unwrap().into_owned()), [b"script", b"module"]);
        assert_eq!(site.version(), version, "the open page would reload");
    }

    #[test]
    fn failed_build_of_the_workers_ends_the_wait_and_reloads_the_page() {
        let folder = Scratch::new("early-failure").unwrap();
        let site = early_site(&folder);
        let (held, version) = (held_request(&site, "judge.js"), site.version());
        site.set(State::Failed("no judge".to_owned()));
        assert_eq!(held.recv().unwrap(), None);
        assert_ne!(site.version(), version);
    }

    #[test]
    fn serving_on_a_port_that_is_in_use_returns_an_error() {
        let taken = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = taken.local_addr().unwrap().port().to_string();
        assert!(crate::site::serve(&["--port", &port]).unwrap_err().contains("choose another with --port"));
    }
}
