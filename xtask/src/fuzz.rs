//! The `fuzz` command, which runs libFuzzer on the parsers of untrusted input.
//!
//! It builds the targets in `fuzz/` with coverage instrumentation like cargo-fuzz, but needs neither that
//! tool nor a nightly compiler. Only the address sanitiser requires nightly, and the code has no `unsafe`.

use std::path::{Path, PathBuf};

use crate::{TaskResult, say, shell};

/// The names of the fuzz targets in `fuzz/Cargo.toml`.
const TARGETS: [&str; 5] = ["link", "cli_args", "import", "figure", "pseudocode"];

/// The default fuzzing time per target, in seconds.
const SECONDS: u32 = 60;

/// Instrumentation for libFuzzer: edge counters, their program counters, and traced comparisons.
const INSTRUMENTATION: &str = "-Cpasses=sancov-module -Ccodegen-units=1 \
    -Cllvm-args=-sanitizer-coverage-level=4 \
    -Cllvm-args=-sanitizer-coverage-inline-8bit-counters \
    -Cllvm-args=-sanitizer-coverage-pc-table \
    -Cllvm-args=-sanitizer-coverage-trace-compares \
    --cfg fuzzing";

/// Fuzzes one target or all of them.
///
/// # Errors
/// Fails if an argument is invalid, a target cannot be built, or the fuzzer finds a failure. Failing inputs
/// are saved in `fuzz/artifacts`.
pub fn run(arguments: &[&str]) -> TaskResult {
    let (targets, seconds) = parse_arguments(arguments)?;
    let triple = host()?;
    say::step("Building the fuzz targets (two minutes when nothing is built yet; needs a C++ compiler)");
    shell::run(
        shell::cargo()
            .args(["build", "--release", "--manifest-path", "fuzz/Cargo.toml", "--target", &triple])
            .env("CARGO_TARGET_DIR", folder("target"))
            .env("RUSTFLAGS", INSTRUMENTATION),
    )?;
    for target in targets {
        say::step(&format!("Fuzzing {target} for {seconds} s"));
        let [corpus, artifacts] = ["corpus", "artifacts"].map(|name| folder(name).join(target));
        for folder in [&corpus, &artifacts] {
            std::fs::create_dir_all(folder)
                .map_err(|why| format!("cannot make {}: {why}", folder.display()))?;
        }
        match target {
            "import" => seed_logs(&corpus)?,
            "figure" => seed_figures(&corpus)?,
            _ => {}
        }
        let program = folder("target").join(&triple).join("release").join(target);
        shell::run(
            shell::command(program)
                .arg(format!("-max_total_time={seconds}"))
                .arg(format!("-artifact_prefix={}/", artifacts.display()))
                .args(["-timeout=10", "-rss_limit_mb=4096", "-print_final_stats=1"])
                .arg(corpus),
        )
        .map_err(|why| format!("{why}; the failing inputs are in {}", artifacts.display()))?;
    }
    Ok(())
}

/// The folder with sample logs in every supported format.
const LOGS: &str = "tests/logs";

/// Sample logs that are added to the fuzz corpus a second time, with a header that says which log fields to
/// read. Each entry is (file name, header). The header's first byte tells the fuzz target to expect such a
/// field mapping.
const WITH_FIELDS: [(&str, &str); 7] = [
    ("causes.json", "4node,,id,,,,causes\n"),
    ("events.json", "4meta.node,stamp,what\n"),
    ("fields.log", "4service,,msg,time,,,parent\n"),
    ("mail.ndjson", "4Node,lamport,text,,,MessageID\n"),
    ("structured.ndjson", "4host,clock,event,ts,level\n"),
    ("table.csv", "4node,,what\n"),
    ("tlc-clocks.log", "4,vc\n"),
];

/// Adds a sample log of every format to the fuzz corpus, because random input would not discover the formats.
/// Each log is prefixed with a byte that selects the fuzz target's mode.
fn seed_logs(corpus: &Path) -> TaskResult {
    let logs = shell::root().join(LOGS);
    let cannot =
        |why: std::io::Error| format!("cannot copy {} to {}: {why}", logs.display(), corpus.display());
    for log in lightcone_pack::files::list_folder(&logs).map_err(cannot)? {
        let log = log.map_err(cannot)?;
        let text = std::fs::read(log.path()).map_err(cannot)?;
        std::fs::write(corpus.join(log.file_name()), [b"0", text.as_slice()].concat()).map_err(cannot)?;
    }
    for (name, head) in WITH_FIELDS {
        let text = std::fs::read_to_string(logs.join(name)).map_err(cannot)?;
        std::fs::write(corpus.join(format!("fields-{name}")), [head, &text].concat()).map_err(cannot)?;
    }
    Ok(())
}

/// The page that documents the figure notation.
const NOTATION: &str = "www/notation.md";

/// Seeds the corpus with the example figures from the notation's documentation.
fn seed_figures(corpus: &Path) -> TaskResult {
    let cannot = |why: std::io::Error| format!("cannot copy the figures of {NOTATION}: {why}");
    let page = std::fs::read_to_string(shell::root().join(NOTATION)).map_err(cannot)?;
    let figures = page.split("```figure\n").skip(1).filter_map(|rest| rest.split("```").next());
    for (nth, figure) in figures.enumerate() {
        std::fs::write(corpus.join(format!("notation-{nth}")), figure).map_err(cannot)?;
    }
    Ok(())
}

/// Parses the arguments `[TARGET] [SECONDS]` into the targets to fuzz and the time for each.
fn parse_arguments<'a>(arguments: &[&'a str]) -> TaskResult<(Vec<&'a str>, u32)> {
    let number = |word: &str| word.parse::<u32>().ok().filter(|seconds| *seconds > 0);
    let (named, seconds) = match *arguments {
        [] => (None, SECONDS),
        [word] => match number(word) {
            Some(seconds) => (None, seconds),
            None => (Some(word), SECONDS),
        },
        [target, word] => {
            let bad =
                || format!("{word:?} is not a valid number of seconds; use a positive integer, such as 600");
            (Some(target), number(word).ok_or_else(bad)?)
        }
        _ => return Err("usage: `cargo xtask fuzz [TARGET] [SECONDS]`".to_owned()),
    };
    match named {
        None => Ok((TARGETS.to_vec(), seconds)),
        Some(target) if TARGETS.contains(&target) => Ok((vec![target], seconds)),
        Some(target) => {
            Err(format!("there is no fuzz target {target:?}; choose one of {}", TARGETS.join(", ")))
        }
    }
}

fn folder(name: &str) -> PathBuf {
    shell::root().join("fuzz").join(name)
}

/// Returns the host's target triple. Passing it as `--target` stops Cargo from instrumenting build scripts.
fn host() -> TaskResult<String> {
    shell::capture(shell::command("rustc").arg("-vV"))
        .and_then(|said| said.lines().find_map(|line| line.strip_prefix("host: ").map(str::to_owned)))
        .ok_or_else(|| "cannot determine the host platform from rustc".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn target_and_duration_arguments_are_optional() {
        assert_eq!(parse_arguments(&[]), Ok((TARGETS.to_vec(), SECONDS)));
        assert_eq!(parse_arguments(&["5"]), Ok((TARGETS.to_vec(), 5)));
        assert_eq!(parse_arguments(&["link"]), Ok((vec!["link"], SECONDS)));
        assert_eq!(parse_arguments(&["cli_args", "600"]), Ok((vec!["cli_args"], 600)));
        for wrong in [&["gate"][..], &["link", "0"], &["link", "soon"], &["link", "1", "2"]] {
            assert!(parse_arguments(wrong).is_err(), "{wrong:?}");
        }
    }

    #[test]
    fn import_corpus_is_seeded_with_the_sample_logs() {
        let corpus = std::env::temp_dir().join(format!("lightcone-corpus-{}", std::process::id()));
        std::fs::create_dir_all(&corpus).expect("a folder");
        seed_logs(&corpus).expect("the logs are there");
        let tlc = std::fs::read(corpus.join("tlc.log")).expect("it was seeded");
        let own = std::fs::read(shell::root().join(LOGS).join("tlc.log")).expect("it is there");
        assert_eq!((tlc[0], &tlc[1..]), (b'0', own.as_slice()));
        std::fs::remove_dir_all(&corpus).expect("it is there");
    }

    #[test]
    fn target_list_matches_the_fuzz_manifest() {
        let manifest = std::fs::read_to_string(folder("Cargo.toml")).expect("the manifest is there");
        let named = manifest.lines().filter_map(|line| line.strip_prefix("path = \"fuzz_targets/"));
        let named: Vec<&str> = named.filter_map(|rest| rest.strip_suffix(".rs\"")).collect();
        assert_eq!(named, TARGETS);
    }
}
