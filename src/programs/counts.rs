//! Formats a vector of counters for a message label.

/// Joins `counts` with spaces, as in `1 0 2`.
pub(crate) fn spaced(counts: impl IntoIterator<Item = u32>) -> String {
    counts.into_iter().map(|count| count.to_string()).collect::<Vec<_>>().join(" ")
}
