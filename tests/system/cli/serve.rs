//! Tests the `serve` command with a stub site. `tests/browser/reload.test.mjs` covers the real page.

use std::fs;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::path::PathBuf;
use std::process::{Child, ChildStdout, Command, Stdio};

use super::assert_rejected;

/// A running `lightcone serve` process, and the temporary folder with its site (`site`) and custom lessons
/// (`own`).
struct Serving {
    folder: PathBuf,
    process: Child,
    address: String,
    /// The server's stdout. It is kept open because a closed pipe would stop the server.
    _out: BufReader<ChildStdout>,
}

impl Serving {
    fn start(name: &str, options: &[&str]) -> Self {
        let folder = std::env::temp_dir().join(format!("lightcone-serve-{}-{name}", std::process::id()));
        for inner in ["site/lessons", "own/drafts"] {
            fs::create_dir_all(folder.join(inner)).expect("a folder");
        }
        for file in ["course.txt", "course.txt.br", "lessons/a.md", "lessons/b.md"] {
            fs::write(folder.join("site").join(file), format!("site {file}")).expect("a file");
        }
        fs::write(folder.join("site/index.html"), "<body></body>").expect("a file");
        let mut process = Command::new(env!("CARGO_BIN_EXE_lightcone"))
            .args(["serve", "--site", "site", "--port", "0"])
            .args(options)
            .current_dir(&folder)
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .expect("the program starts");
        let (mut out, mut line) = (BufReader::new(process.stdout.take().expect("a pipe")), String::new());
        out.read_line(&mut line).expect("a line");
        let address =
            line.trim_start_matches("The page is at http://").trim_end_matches(['/', '\n']).to_owned();
        Self { folder, process, address, _out: out }
    }

    fn save(&self, file: &str, text: &str) {
        fs::write(self.folder.join(file), text).expect("a file");
    }

    /// Sends a GET request with the given header and returns the raw response.
    fn ask(&self, path: &str, header: &str) -> String {
        let mut stream = TcpStream::connect(&self.address).expect("it listens");
        write!(stream, "GET {path} HTTP/1.1\r\n{header}\r\n\r\n").expect("it reads");
        let mut answer = String::new();
        stream.read_to_string(&mut answer).expect("it answers");
        answer
    }

    /// Sends a GET request and returns the response body.
    fn get(&self, path: &str) -> String {
        self.ask(path, "Accept-Encoding: br").split_once("\r\n\r\n").expect("a head").1.to_owned()
    }
}

impl Drop for Serving {
    fn drop(&mut self) {
        let _ended = self.process.kill().and_then(|()| self.process.wait());
        let _removed = fs::remove_dir_all(&self.folder);
    }
}

#[test]
fn site_files_are_served_unchanged_on_the_loopback_address() {
    let serving = Serving::start("site", &[]);
    assert!(serving.address.starts_with("127.0.0.1:"), "{}", serving.address);
    assert_eq!(serving.get("/"), "<body></body>");
    assert_eq!(serving.get("/course.txt?build"), "site course.txt");
    assert_eq!(serving.get("/lessons/c.md"), "404 Not Found");

    let (site, port) = (serving.folder.join("site"), serving.address.trim_start_matches("127.0.0.1:"));
    assert_rejected(&["serve", "--site", &site.to_string_lossy(), "--port", port], &[port, "--port"]);
}

#[test]
fn custom_lessons_take_precedence_over_built_in_lessons() {
    let serving = Serving::start("lessons", &["--lessons", "own"]);
    assert_eq!(serving.get("/course.txt"), "site course.txt");
    for file in ["c.md", "b.md", "README.md", ".#b.md", "grades.csv", "drafts/d.md"] {
        serving.save(&format!("own/{file}"), &format!("own {file}"));
    }
    assert_eq!(serving.get("/course.txt"), "b.md\nc.md\n");
    let lessons = ["a", "b", "c"].map(|id| serving.get(&format!("/lessons/{id}.md")));
    assert_eq!(lessons, ["site lessons/a.md", "own b.md", "own c.md"]);
    for path in ["/lessons/grades.csv", "/grades.csv", "/lessons/drafts/d.md", "/lessons/README.md"] {
        assert_eq!(serving.get(path), "404 Not Found", "{path}");
    }
    serving.save("own/Week 3.md", "by id");
    assert_eq!(serving.get("/lessons/week-3.md"), "by id");
    serving.save("own/course.txt", "c\na\n");
    assert_eq!(serving.get("/course.txt"), "c\na\n");
}

#[test]
fn live_reload_is_triggered_only_by_changes_to_lessons_or_the_course_file() {
    let serving = Serving::start("reload", &["--lessons", "own"]);
    for (file, text, is_change) in [
        ("a.md", "one", true),
        ("a.md", "two", true),
        ("a.md", "two", false),
        ("course.txt", "a", true),
        ("notes.txt", "a", false),
    ] {
        let before = serving.get("/reload");
        assert!(serving.get("/").contains(&format!("data-version=\"{before}\"")));
        serving.save(&format!("own/{file}"), text);
        assert_eq!(serving.get("/reload") != before, is_change, "{file}: {text}");
    }
}

#[test]
fn invalid_serve_arguments_are_rejected_with_a_hint() {
    if !cfg!(feature = "page") {
        assert_rejected(
            &["serve"],
            &["--features page", "--site DIR", "lightcone-site.zip", "cargo xtask build"],
        );
    }
    assert_rejected(
        &["serve", "--site", "docs"],
        &["--site", "\"docs\"", "index.html", "lightcone-site.zip"],
    );
    assert_rejected(
        &["serve", "--site", "www", "--lessons", "README.md"],
        &["--lessons", "README.md", "folder"],
    );
    assert_rejected(&["serve", "--port", "70000"], &["--port", "70000"]);
}

#[test]
fn request_with_a_foreign_host_header_is_forbidden() {
    let serving = Serving::start("hosts", &["--lessons", "own"]);
    serving.save("own/exam.md", "unpublished");
    let answer = |host: &str| serving.ask("/lessons/exam.md", &format!("Host: {host}"));
    for own in [
        &serving.address,
        "localhost",
        "LocalHost:9000",
        "localhost.:80",
        "a.localhost",
        "127.0.0.2",
        "[::1]",
        "[::1]:8080",
    ] {
        assert!(answer(own).ends_with("\r\n\r\nunpublished"), "{own}");
    }
    for foreign in [
        "example.org",
        "example.org:8080",
        "localhost.example.org",
        "127.0.0.1.example.org:80",
        "notlocalhost",
        "192.0.2.1",
        "localhost:80@example.org",
        "[2001:db8::1]:80",
        "",
        "example.org\r\nHOST: localhost",
    ] {
        let answer = answer(foreign);
        assert!(
            answer.starts_with("HTTP/1.1 403") && answer.ends_with("the address that it printed"),
            "{foreign}: {answer}"
        );
    }
}

#[test]
fn content_type_matches_the_extension_case_insensitively() {
    let serving = Serving::start("types", &[]);
    for (file, wanted) in [
        ("a.PNG", "image/png"),
        ("a.gif", "image/gif"),
        ("a.webp", "image/webp"),
        ("a.JPeG", "image/jpeg"),
        ("a.svg", "image/svg+xml"),
        ("a.wasm", "application/wasm"),
        ("a.js", "text/javascript; charset=utf-8"),
        ("a.css", "text/css; charset=utf-8"),
        ("a.HTML", "text/html; charset=utf-8"),
        ("a.md", "text/plain; charset=utf-8"),
        ("LICENSE", "text/plain; charset=utf-8"),
        ("a.js.br", "application/octet-stream"),
    ] {
        serving.save(&format!("site/{file}"), "");
        let answer = serving.ask(&format!("/{file}"), "Host: localhost");
        assert!(answer.contains(&format!("\r\nContent-Type: {wanted}\r\n")), "{file}: {answer}");
    }
}
