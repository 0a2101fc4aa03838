//! The names of faults in the header line `// faults:`.

/// `(alias, fault ID)` pairs for faults whose ID names the broken assumption rather than the fault. Headers
/// accept either.
const ALIASES: [(&str, &str); 2] = [("loss", "reliable"), ("delay", "latency")];

/// Resolves a fault alias to its ID. Any other name is returned unchanged.
pub(super) fn id_of(name: &str) -> &str {
    ALIASES.iter().find(|(alias, _)| alias.eq_ignore_ascii_case(name)).map_or(name, |(_, id)| id)
}

/// Formats fault IDs as a comma-separated list for help messages, using their aliases where available.
pub(super) fn listed(ids: impl IntoIterator<Item = &'static str>) -> String {
    let name = |id| ALIASES.iter().find(|(_, own)| *own == id).map_or(id, |(alias, _)| *alias);
    ids.into_iter().map(name).collect::<Vec<_>>().join(", ")
}
