//! The changed files, from git.

use crate::{Done, shell};

/// How many changed files are printed.
const MAX_LISTED: usize = 12;

/// The files that differ from `revision`, untracked ones included, and a description of the comparison. Without a
/// revision they are the uncommitted changes, or in a clean tree those of the last commit.
///
/// # Errors
/// When git does not know the revision, or this is no repository.
pub fn since(revision: Option<&str>) -> Done<(String, Vec<String>)> {
    if let Some(revision) = revision {
        return Ok((format!("since {revision}"), against(revision)?));
    }
    let uncommitted = against("HEAD")?;
    if uncommitted.is_empty() {
        Ok(("in the last commit".to_owned(), against("HEAD^")?))
    } else {
        Ok(("since the last commit".to_owned(), uncommitted))
    }
}

/// The first files, in one line.
pub fn listed(files: &[String]) -> String {
    match files.split_at_checked(MAX_LISTED) {
        Some((first, rest)) if !rest.is_empty() => format!("{} and {} more", first.join(", "), rest.len()),
        _ => files.join(", "),
    }
}

fn against(revision: &str) -> Done<Vec<String>> {
    let git = |arguments: &[&str]| shell::output(shell::command("git").args(arguments));
    let commit = git(&[
        "rev-parse",
        "--verify",
        "--quiet",
        "--end-of-options",
        &format!("{revision}^{{commit}}"),
    ])
    .map_err(|_| {
        format!("git cannot find the commit `{revision}`. Name a commit with `--since`, or run `cargo xtask test`.")
    })?;
    // Without renames, a moved file counts in both places.
    let tracked = git(&["diff", "--name-only", "--no-renames", "--relative", "-z", commit.trim(), "--"])?;
    let untracked = git(&["ls-files", "--others", "--exclude-standard", "-z"])?;
    Ok([tracked, untracked].iter().flat_map(|list| list.split_terminator('\0')).map(str::to_owned).collect())
}
