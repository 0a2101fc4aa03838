//! The names of faults in the header line `// faults:`.

/// Name and id of the faults whose id names the assumption that they break. Both are accepted.
const ALIASES: [(&str, &str); 2] = [("loss", "reliable"), ("delay", "latency")];

/// The id that a name stands for. Any other word is returned as it is.
pub(super) fn id_of(name: &str) -> &str {
    ALIASES.iter().find(|(alias, _)| alias.eq_ignore_ascii_case(name)).map_or(name, |(_, id)| id)
}

/// These ids by their preferred names, for advice.
pub(super) fn listed(ids: impl IntoIterator<Item = &'static str>) -> String {
    let name = |id| ALIASES.iter().find(|(_, own)| *own == id).map_or(id, |(alias, _)| *alias);
    ids.into_iter().map(name).collect::<Vec<_>>().join(", ")
}
