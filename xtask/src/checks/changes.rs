//! Lists changed files using git.

use crate::{TaskResult, shell};

/// Maximum number of changed files to print.
const MAX_LISTED: usize = 12;

/// Lists the files that differ from `revision`, including untracked ones. Without a revision, lists the
/// uncommitted changes, or those of the last commit if the tree is clean. Also returns a phrase for messages,
/// such as "since the last commit".
///
/// # Errors
/// Fails if the revision is unknown or this is not a git repository.
pub fn since(revision: Option<&str>) -> TaskResult<(String, Vec<String>)> {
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

/// Formats file names as one line, abbreviating a long list.
pub fn listed(files: &[String]) -> String {
    match files.split_at_checked(MAX_LISTED) {
        Some((first, rest)) if !rest.is_empty() => format!("{} and {} more", first.join(", "), rest.len()),
        _ => files.join(", "),
    }
}

fn against(revision: &str) -> TaskResult<Vec<String>> {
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
    // With `--no-renames`, a moved file is listed under both its old and its new path.
    let tracked = git(&["diff", "--name-only", "--no-renames", "--relative", "-z", commit.trim(), "--"])?;
    let untracked = git(&["ls-files", "--others", "--exclude-standard", "-z"])?;
    Ok([tracked, untracked].iter().flat_map(|list| list.split_terminator('\0')).map(str::to_owned).collect())
}
