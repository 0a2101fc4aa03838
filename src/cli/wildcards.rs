//! Expands `*` and `?` in file arguments, because Windows shells do not.

use std::path::{Path, PathBuf};

use glob::MatchOptions;

/// Replaces each wildcard pattern with its sorted matches. A path that exists or matches nothing is left
/// unchanged.
pub(crate) fn expand(paths: &[PathBuf]) -> Vec<PathBuf> {
    let expanded =
        |path: &PathBuf| matches(path).filter(|it| !it.is_empty()).unwrap_or_else(|| vec![path.clone()]);
    paths.iter().flat_map(expanded).collect()
}

fn matches(path: &Path) -> Option<Vec<PathBuf>> {
    let pattern = path.to_str().filter(|it| it.contains(['*', '?']) && !path.exists())?;
    let options = MatchOptions {
        case_sensitive: !cfg!(windows),
        require_literal_separator: true,
        require_literal_leading_dot: false,
    };
    // Brackets are plain characters on Windows.
    let found = glob::glob_with(&pattern.replace('[', "[[]"), options).ok()?;
    // As in a shell, only a pattern that starts with a dot matches hidden files. The `glob` option for this
    // panics on non-Unicode names.
    let is_hidden =
        |path: &Path| path.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b"."));
    Some(found.flatten().filter(|it| is_hidden(path) || !is_hidden(it)).collect())
}
