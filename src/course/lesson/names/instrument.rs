//! Resolves the display names in an instrument's settings to IDs. Unknown names are left for the linter to
//! report.

use lightcone_analysis::instrument::{InstrumentKind, InstrumentSpec};
use lightcone_engine::base::TrueTime;

use super::{Names, row};
use crate::scenes::RunSpec;

impl Names {
    /// Returns an error message for each unknown node named in the options of `spec`.
    pub(in crate::lesson) fn unknown_nodes(&self, run: &RunSpec, spec: &InstrumentSpec) -> Vec<String> {
        let mut names = Vec::new();
        for (name, value) in &spec.options {
            names.extend(owner(name));
            if names_nodes(spec.kind, name) {
                // The run may lack a seat or a store whose name ends in `?`.
                let is_optional =
                    |node: &str| matches!(name.as_str(), "seats" | "stores") && node.ends_with('?');
                names.extend(value.split(',').map(str::trim).filter(|it| !it.is_empty() && !is_optional(it)));
            }
        }
        // An instrument may also name a node that a fault adds, such as an attacker.
        let is_agent = |name: &str| run.start().trace().names().iter().any(|id| id == name);
        names.into_iter().filter_map(|name| self.node(name).err().filter(|_| !is_agent(name))).collect()
    }

    /// Converts display names to IDs in `spec`, the settings of a specialised view (instrument). This covers
    /// nodes, event labels and state rows.
    pub(in crate::lesson) fn resolve_instrument(&self, run: &RunSpec, spec: &mut InstrumentSpec) {
        use InstrumentKind::{Cluster, Cut, Logs, Queue, Roles};
        // A sandbox program's labels are displayed verbatim, so its rows need no resolving.
        let cards = if self.words.is_empty() { Vec::new() } else { run.start().cards(TrueTime::ZERO) };
        let rows: Vec<&str> = cards.iter().flat_map(|card| &card.rows).map(|it| it.label.as_str()).collect();
        let row = |text: &str| row(&rows, text).unwrap_or(text).to_owned();
        let node = |text: &str| self.node_id(text).unwrap_or_else(|_| text.to_owned());
        let (label, state) = (|text: &str| self.label(text), |text: &str| self.resolve(text, true));
        let is_exchange = spec.option("exchange").is_some();
        for (index, field) in spec.fields.iter_mut().enumerate() {
            *field = match (spec.kind, index) {
                (Cluster | Logs | Queue, _) | (Cut, 0) => row(field),
                _ if is_exchange => row(field),
                (Roles, _) => state(field),
                _ => label(field),
            };
        }
        for (name, value) in &mut spec.options {
            let key = name.split(' ').next().unwrap_or_default();
            let resolve: &dyn Fn(&str) -> String = match key {
                _ if names_nodes(spec.kind, key) => &node,
                "at" | "commits" | "kept" | "lost" | "result" | "refused" | "useful" | "show" | "delay"
                | "answer" | "blocks" | "probe" | "queued" | "says" | "crown" | "keeps" | "replies"
                | "hearts" | "lose" | "calls" | "transaction" | "reply" | "commands" | "undone"
                | "arrows" => &label,
                "role" | "down" | "band" | "wait" | "leads" => &state,
                "term" | "committed" | "leader" | "value" | "stamp" | "has" | "serving" | "capacity"
                | "held" | "pool" | "breakers" | "state" | "cards" | "fill" => &row,
                _ => &str::to_owned,
            };
            let items: Vec<&str> = value.split(',').map(str::trim).collect();
            let resolved: Vec<String> = items.iter().map(|item| resolve(item)).collect();
            if resolved != items {
                *value = resolved.join(", ");
            }
            if let Some(owner) = owner(name) {
                *name = format!("{key} {}", node(owner));
            }
        }
    }
}

/// Returns whether the value of `option` is a list of nodes.
fn names_nodes(kind: InstrumentKind, option: &str) -> bool {
    option == "at" && kind != InstrumentKind::Cut
        || ["from", "to", "rulers", "exchange", "among", "stores", "threads", "by", "of", "seats", "eyes"]
            .contains(&option)
}

/// Returns the node that is part of an option's name, such as `G1` in `offset G1`.
fn owner(option: &str) -> Option<&str> {
    let (key, node) = option.split_once(' ')?;
    ["offset", "since", "rate", "jump", "role", "end", "timeout", "delay"].contains(&key).then(|| node.trim())
}
