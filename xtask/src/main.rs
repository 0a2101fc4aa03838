//! The project's development commands:
//! `cargo xtask serve | build | dist | check | test | ci | bench-… | fuzz`.
//!
//! Each command installs the tools that it needs, so no further setup is required after rustup.

mod bench_browser;
mod checks;
mod counts;
mod dist;
mod fuzz;
mod page;
mod pictures;
mod say;
mod shell;
mod site;
mod tools;

use std::process::ExitCode;

/// A result whose error is a sentence that tells the user what went wrong and how to fix it.
type Done<T = ()> = Result<T, String>;

const HELP: &str = "\
Usage: cargo xtask COMMAND

  serve [--port PORT] [--open] [--release]
                         serve the page on this machine and reload it when a source changes
  build [--base-url URL] build the release page in target/dist: optimised, with a content policy, .br and .gz files and a
                         page for each lesson. URL is where it will be hosted, for link previews and a sitemap
  dist [--site FOLDER] [--out FOLDER] [--base-url URL] [PART]…
                         write the downloads to target/downloads: site, html, scorm, npm and program, or only the
                         parts named. With --site they are made of a built page, and no page is built
  learn-pages FOLDER     add the lessons' pages to the development page in FOLDER, such as target/dist-dev
  sheets [--width 1366|390] [--brief] [--page FOLDER] [--out FOLDER] [LESSON[/STEP]]…
                         write every resting frame of these lessons, or of all, as contact sheets to target/sheets.
                         --brief leaves out beats and wrong answers. With --page no page is built
  manual-pictures [--page FOLDER] [NAME]…
                         take the pictures of docs/pictures again, or only those named
  check [--since REV]    run the checks that the changed files touch, and list the rest. Changed are the files that
                         differ from REV; without it, the uncommitted ones, or else those of the last commit
  test [--all] [--only PART]
                         run `cargo test`, and the WebAssembly and quick browser tests. --all runs every part with
                         more cases, and tries the downloads. --only runs one part; docs/contributing.md lists them
  ci [--resume] [--only PART]
                         run what `cargo test` leaves out: linters, sweeps, the WebAssembly tests, trunk, and the
                         release page with all browser tests. --resume skips the parts that have passed on the same files
  bench-browser          build the release page, then run bench-lines and bench-waits on it
  bench-lines [FOLDER]…  time the release page on slow connections, beside the built pages in other folders
  bench-waits [FOLDER]…  the same for what visitors wait for: a large log, the judge, the picture after a change
  fuzz [TARGET] [SECONDS]
                         fuzz link, cli_args, import or figure; by default all four, for 60 seconds each

Each command installs the tools that it needs. `serve` needs only Rust's WebAssembly target. It uses Node for the
code editor, the search and the single HTML file, and `build` also to optimise, to compress and for the lessons' pages;
both work without it, but `dist` needs it. `check` and `test` need Node, Chromium and its driver; `ci` also
needs Firefox.
";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let outcome = match words.as_slice() {
        ["serve", options @ ..] => site::serve(options),
        ["build", options @ ..] => site::build_with(options),
        ["dist", options @ ..] => dist::run(options),
        ["fuzz", arguments @ ..] => fuzz::run(arguments),
        ["bench-browser"] => bench_browser::run(),
        ["bench-lines", others @ ..] => bench_browser::pages("lines.mjs", others),
        ["bench-waits", others @ ..] => bench_browser::pages("waits.mjs", others),
        ["sheets", options @ ..] => pictures::take("sheets.mjs", options),
        ["manual-pictures", options @ ..] => pictures::take("manual-pictures.mjs", options),
        ["check"] => checks::check(None),
        ["check", "--since", revision] => checks::check(Some(revision)),
        ["test", options @ ..] => checks::test(options),
        ["ci", options @ ..] => checks::ci(options),
        ["learn-pages", folder] => page::learn::add_to(folder.as_ref()),
        // Internal commands, used by background jobs, the hook in `Trunk.toml`, and `src/build.rs`.
        ["job", name] => checks::job(name),
        ["page-for-trunk"] => page::make_for_trunk(),
        ["page-for-program", folder] => page::make(page::Form::Release, folder.as_ref()),
        [] | ["help" | "--help" | "-h"] => {
            say::line(HELP);
            Ok(())
        }
        other => Err(format!("`{}` is no command of this project.\n\n{HELP}", other.join(" "))),
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(sentence) => {
            say::problem(&sentence);
            ExitCode::FAILURE
        }
    }
}
