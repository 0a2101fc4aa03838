//! The project's commands: `cargo xtask serve | test | build | bench-browser | fuzz`.
//!
//! Each installs what is missing on the machine and then does its job, so that one command is enough
//! after rustup. Knows the tools and the folders; must not know what the program does.

mod bench_browser;
mod checks;
mod counts;
mod fuzz;
mod page;
mod say;
mod server;
mod shell;
mod site;
mod tools;

use std::process::ExitCode;

/// What a command returns: nothing, or one sentence on what went wrong and what to do about it.
type Done<T = ()> = Result<T, String>;

const HELP: &str = "\
Usage: cargo xtask COMMAND

  serve [--port PORT] [--open] [--release]
                         serve the page on this machine and reload it when a source changes
  build                  make the release page in target/dist, optimised and with its content policy
  bench-browser          time the simulator in Chromium beside the same work natively, and the first picture
  bench-lines [FOLDER]…  time the release page on slow lines, beside the built pages in other folders
  bench-waits [FOLDER]…  the same for what visitors wait for: a large log, the judge, the picture after a change
  fuzz [TARGET] [SECONDS]
                         besiege the link decoder and the command line with input that nobody thought of
  test [--only PART]     format, clippy, docs, native, wasm and browser; all of them, or one part

Each installs what it needs and is missing. `serve` needs the compiler's WebAssembly target alone, `build` uses Node for
its optimiser if it can, and the tests need Chromium, its driver, wasm-bindgen's test runner and trunk as well.
";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let outcome = match words.as_slice() {
        ["serve", options @ ..] => site::serve(options),
        ["build"] => site::build(page::Form::Release),
        ["fuzz", arguments @ ..] => fuzz::run(arguments),
        ["bench-browser"] => bench_browser::run(),
        ["bench-lines", others @ ..] => bench_browser::pages("lines.mjs", others),
        ["bench-waits", others @ ..] => bench_browser::pages("waits.mjs", others),
        ["test"] => checks::test(None),
        ["test", "--only", part] => checks::test(Some(part)),
        // Called by trunk (see `Trunk.toml`), not by people.
        ["page-for-trunk"] => page::make_for_trunk(),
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
