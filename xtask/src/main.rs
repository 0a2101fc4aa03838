//! The project's development commands:
//! `cargo xtask serve | build | dist | check | test | ci | bench-… | fuzz`.
//!
//! Each command installs the tools that it needs, so no further setup is required after rustup.

#![allow(unreachable_pub, reason = "a binary exports nothing")]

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
type TaskResult<T = ()> = Result<T, String>;

const HELP: &str = "\
Usage: cargo xtask COMMAND

Build:
  serve [--port PORT] [--open] [--release]
      Serve the web page on this machine, and reload it when a source file changes.
  build [--base-url URL]
      Build the optimised site in target/dist, with a content security policy, .br and .gz files, and a
      static page for each lesson. URL is the site's public address, used in link previews and the sitemap.
  dist [--site FOLDER] [--out FOLDER] [--base-url URL] [PART]…
      Write the downloads to target/downloads. PART is site, html, scorm, npm or program (default: all).
      --site uses the site in FOLDER instead of building one.
  learn-pages FOLDER
      Add the static lesson pages to the development build in FOLDER, such as target/dist-dev.

Test:
  check [--since REV]
      Run the checks that cover your changes, and list the checks that were not run. The changes are those
      since the commit REV (default: uncommitted changes, or the last commit if there are none).
  test [--all] [--only PART]
      Run the quick and slow native tests, the WebAssembly tests and the quick browser tests. --all runs every
      check with every case, and tests the downloads. --only runs one part or group, and `--only native` every
      native test: see docs/development/contributing.md.
  ci [--resume] [--only PART]
      Run the checks that CI adds to `cargo test`: linters, slow tests, long simulations, WebAssembly tests,
      trunk's hook and browser tests. --resume skips parts that passed on the same files. `--only extended` runs
      what CI leaves out: more seeds, window sizes and lessons, trunk, and the release page with its download
      limits. `--only extended:PART` runs one part of that.
  fuzz [TARGET] [SECONDS]
      Fuzz the target link, cli_args, import or figure (default: all four, for 60 seconds each).

Take screenshots:
  sheets [--width 1366|390] [--brief] [--page FOLDER] [--out FOLDER] [LESSON[/STEP]]…
      Write contact sheets to target/sheets, with a screenshot of each point at which a lesson pauses
      (default: all lessons). --brief omits the pauses within a step, and wrong answers. --page uses the
      site in FOLDER instead of building one.
  manual-pictures [--page FOLDER] [NAME]…
      Retake the named screenshots in docs/pictures (default: all).

Measure:
  bench-browser
      Build the optimised site, then run bench-lines and bench-waits on it.
  bench-lines [FOLDER]…
      Measure the optimised site's load time on slow connections. Each FOLDER is a build to compare with.
  bench-waits [FOLDER]…
      Measure how long the site takes to read a large log, judge a program, and redraw after a change.

Each command installs the tools that it needs, except Node 26 or newer. `serve` and `build` require only Rust's
WebAssembly target. Without Node, they omit the code editor, the search and the single HTML file, and `build`
also omits wasm-opt, compression and the static lesson pages. `dist` requires Node. `check` and `test` require
Node, Chromium and chromedriver; `ci` also requires Firefox.
";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let outcome = match words.as_slice() {
        [] | ["help"] | [.., "--help" | "-h"] => {
            say::line(HELP);
            Ok(())
        }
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
        // Internal commands, used by `.ci/run`, background jobs, the hook in `Trunk.toml`, and `src/build.rs`.
        ["job", name] => checks::job(name),
        ["times"] => checks::times::print(),
        ["precompile-page"] => checks::precompile_page(),
        ["page-for-trunk"] => page::make_for_trunk(),
        ["page-for-program", folder] => page::make(page::BuildMode::Release, folder.as_ref()),
        other => Err(format!("unknown command `{}`.\n\n{HELP}", other.join(" "))),
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(sentence) => {
            say::problem(&sentence);
            ExitCode::FAILURE
        }
    }
}
