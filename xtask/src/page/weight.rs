//! Precompresses a release's files and enforces each screen's download size limit.
//!
//! Compression uses Node's zlib. A Brotli crate would have to be compiled before the first `serve`, which
//! does not need it.

use std::fs;
use std::path::Path;

use lightcone_pack::previews;

use super::BuildMode;
use super::files::Files;
use super::protocols;
use crate::tools::node;
use crate::{TaskResult, say, shell};

/// Download size limits per route, in KB after Brotli. They cover everything that is loaded before the route
/// is interactive. `#play` also stands for the front page, and `#thruster` for any lesson that does not need
/// the code-checking worker (the judge). `tests/browser/chunks.test.mjs` checks the browser's actual requests
/// against the same limits.
const LIMITS: [(&str, u64); 4] = [("#play", 850), ("#draw", 650), ("#step", 1_950), ("#thruster", 3_100)];

/// The limit for the Lab's opening scene, and for each protocol.
const LAB: u64 = 2_300;

/// Returns each route that has a limit, with that limit.
pub fn limits() -> Vec<(String, u64)> {
    let screens =
        LIMITS.into_iter().chain([("#home/debris", LAB)]).map(|(address, limit)| (address.to_owned(), limit));
    screens.chain(protocols::ids().map(|id| (format!("#home/{id}"), LAB))).collect()
}

/// For each route in [`limits`], the names of the files that it loads.
pub type Loaded = Vec<Vec<String>>;

/// Writes `.br` and `.gz` copies of `files` in `folder`, and checks the download sizes of those in `loaded`.
/// Without Node, only prints a warning.
///
/// # Errors
/// Fails if compression fails or a `Checked` build exceeds a limit.
pub fn compress_and_check(
    folder: &Path,
    files: &Files,
    loaded: &[Vec<String>],
    form: BuildMode,
) -> TaskResult {
    if !node::is_recent("node") {
        say::warning(
            "no Node 26 or newer: the page works, but has no .br and .gz files, and its size is not checked.",
        );
        return Ok(());
    }
    let script = shell::root().join("xtask/src/page/compress.mjs");
    // Skip `learn/`: few visitors load those pages, and PNGs are already compressed.
    let names = files.0.keys().filter(|name| !name.starts_with(previews::FOLDER));
    let is_weighed = |name: &String| loaded.iter().any(|names| names.contains(name));
    let (best, quick): (Vec<_>, Vec<_>) =
        names.partition(|name| form != BuildMode::Checked || is_weighed(name));
    say::step("Compressing the files");
    shell::run(shell::command("node").arg(script).args(best).arg("--quick").args(quick).current_dir(folder))?;
    let weight = |names: &[String], ending: &str| -> TaskResult<u64> {
        let size = |name| {
            let path = folder.join(format!("{name}.{ending}"));
            Ok(fs::metadata(&path).map_err(|why| format!("cannot read {}: {why}", path.display()))?.len())
        };
        names.iter().map(size).sum()
    };
    let mut sums = Vec::new();
    for ((address, limit), names) in limits().into_iter().zip(loaded) {
        let (brotli, gzip) = (weight(names, "br")?, weight(names, "gz")?);
        say::line(&format!(
            "    {address} loads {brotli} bytes after brotli, of at most {limit} KB; {gzip} after gzip"
        ));
        sums.push(brotli);
    }
    // Another compiler produces other sizes, which must not keep the page from being tested.
    let allows_oversize = std::env::var_os("LIGHTCONE_ALLOW_OVERSIZE").is_some();
    check(&sums, if allows_oversize { BuildMode::Optimised } else { form })
}

fn check(sums: &[u64], form: BuildMode) -> TaskResult {
    let mut over = Vec::new();
    for ((address, limit), sum) in limits().into_iter().zip(sums) {
        let excess = sum.saturating_sub(limit * 1_000);
        over.extend((excess > 0).then(|| format!("{address} loads {excess} bytes over its limit")));
    }
    if over.is_empty() {
        return Ok(());
    }
    let sentence = over.join(", and ");
    if form == BuildMode::Checked {
        return Err(format!(
            "{sentence}. Look for a new reference from that screen or the shell to another split point's code, to the catalogue \
             of scenes or to a table of functions: see \"Split points\" in docs/development/architecture.md."
        ));
    }
    say::warning(&format!("{sentence}. The page works, but loads more slowly."));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exceeding_a_download_size_limit_is_fatal_only_in_the_checked_build_mode() {
        let full = Vec::from_iter(limits().iter().map(|(_, limit)| limit * 1_000));
        assert_eq!(check(&full, BuildMode::Checked), Ok(()));
        for (index, (address, _)) in limits().into_iter().enumerate() {
            let mut over = full.clone();
            over[index] += 1;
            assert!(
                check(&over, BuildMode::Checked)
                    .is_err_and(|why| why.starts_with(&format!("{address} loads 1 bytes over")))
            );
            assert_eq!(check(&over, BuildMode::Release).and(check(&over, BuildMode::Optimised)), Ok(()));
        }
    }
}
