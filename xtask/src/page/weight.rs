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

/// The limits on what a route loads before it is interactive, in KB.
pub struct Limit {
    /// The route's address.
    pub address: String,
    /// The limit for the release page, after Brotli.
    release: u64,
    /// The limit for CI's page, uncompressed.
    ci: u64,
}

/// Returns the limits in `limits.txt`, with one for each protocol.
pub fn limits() -> Vec<Limit> {
    let mut limits = Vec::new();
    for line in include_str!("limits.txt").lines().filter(|line| !line.starts_with("//")) {
        let [address, release, ci] = Vec::from_iter(line.split_whitespace())[..] else { continue };
        let [release, ci] = [release, ci].map(|number| number.parse().expect("a limit is a number"));
        let addresses = match address.strip_suffix("PROTOCOL") {
            Some(start) => protocols::ids().map(|id| format!("{start}{id}")).collect(),
            None => vec![address.to_owned()],
        };
        limits.extend(addresses.into_iter().map(|address| Limit { address, release, ci }));
    }
    limits
}

impl Limit {
    fn kilobytes(&self, form: BuildMode) -> u64 {
        if form == BuildMode::Ci { self.ci } else { self.release }
    }
}

/// For each route in [`limits`], the names of the files that it loads.
pub type Loaded = Vec<Vec<String>>;

/// Writes `.br` and `.gz` copies of `files` in `folder`, and checks the download sizes of those in `loaded`.
/// Without Node, only prints a warning.
///
/// # Errors
/// Fails if compression fails or a build of the checks exceeds a limit.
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
        names.partition(|name| !form.is_strict() || (form == BuildMode::Checked && is_weighed(name)));
    say::step("Compressing the files");
    shell::run(shell::command("node").arg(script).args(best).arg("--quick").args(quick).current_dir(folder))?;
    let weight = |names: &[String], ending: &str| -> TaskResult<u64> {
        let size = |name| {
            let path = folder.join(format!("{name}{ending}"));
            Ok(fs::metadata(&path).map_err(|why| format!("cannot read {}: {why}", path.display()))?.len())
        };
        names.iter().map(size).sum()
    };
    let mut sums = Vec::new();
    for (limit, names) in limits().into_iter().zip(loaded) {
        let (address, limit) = (&limit.address, limit.kilobytes(form));
        if form == BuildMode::Ci {
            let bytes = weight(names, "")?;
            say::line(&format!("    {address} loads {bytes} bytes uncompressed, of at most {limit} KB"));
            sums.push(bytes);
        } else {
            let (brotli, gzip) = (weight(names, ".br")?, weight(names, ".gz")?);
            say::line(&format!(
                "    {address} loads {brotli} bytes after brotli, of at most {limit} KB; {gzip} after gzip"
            ));
            sums.push(brotli);
        }
    }
    match check(&sums, form) {
        // Another compiler produces other sizes, which must not keep the page from being tested.
        Err(why) if std::env::var_os("LIGHTCONE_ALLOW_OVERSIZE").is_some() => say::warning(&why),
        outcome => outcome?,
    }
    Ok(())
}

fn check(sums: &[u64], form: BuildMode) -> TaskResult {
    let mut over = Vec::new();
    for (limit, sum) in limits().into_iter().zip(sums) {
        let excess = sum.saturating_sub(limit.kilobytes(form) * 1_000);
        over.extend((excess > 0).then(|| format!("{} loads {excess} bytes over its limit", limit.address)));
    }
    if over.is_empty() {
        return Ok(());
    }
    let sentence = over.join(", and ");
    if form.is_strict() {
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
    fn exceeding_a_download_size_limit_is_fatal_only_in_the_builds_of_the_checks() {
        assert_eq!(limits().len(), 6 + protocols::ids().count());
        for form in [BuildMode::Checked, BuildMode::Ci] {
            let full = Vec::from_iter(limits().iter().map(|limit| limit.kilobytes(form) * 1_000));
            assert_eq!(check(&full, form), Ok(()));
            for (index, Limit { address, .. }) in limits().into_iter().enumerate() {
                let mut over = full.clone();
                over[index] += 1;
                let start = format!("{address} loads 1 bytes over");
                assert!(check(&over, form).is_err_and(|why| why.starts_with(&start)));
                assert_eq!(check(&over, BuildMode::Release).and(check(&over, BuildMode::Optimised)), Ok(()));
            }
        }
    }
}
