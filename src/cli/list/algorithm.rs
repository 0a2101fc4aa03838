//! `list FILE`, which prints the names by which the other commands refer to the parts of an algorithm.

use std::io::{self, Write};

use lightcone_app::lab::address;
use lightcone_course::protocols::Protocol;
use lightcone_course::protocols::algorithm::{Algorithm, PropertyKind};
use lightcone_course::scenes::RunSpec;
use lightcone_words::controls::{Escaping, printable};
use serde_json::{Value, json};

/// Returns the number of the line with the rule `id`, if `run` has an algorithm with such a rule.
pub(crate) fn line_of(run: &RunSpec, id: &str) -> Option<u32> {
    let algorithm = run.algorithm()?;
    Some(algorithm.lines[algorithm.strikes.iter().find(|it| it.id == id)?.line].number)
}

pub(super) fn print(
    protocol: &Protocol,
    algorithm: &Algorithm,
    json: bool,
    out: &mut dyn Write,
) -> io::Result<()> {
    let (mut roles, mut properties, mut scenarios, mut rules) = (vec![], vec![], vec![], vec![]);
    for role in &algorithm.roles {
        let nodes = Vec::from_iter(role.nodes.iter().map(|it| algorithm.nodes[it.index()].as_str()));
        roles.push((
            format!("{}: {}", role.name, nodes.join(", ")),
            json!({ "name": role.name, "nodes": nodes }),
        ));
    }
    for it in &algorithm.properties {
        let kind = match it.kind {
            PropertyKind::Always | PropertyKind::Linearizable => "always",
            PropertyKind::Eventually => "eventually",
            PropertyKind::Sometimes => "sometimes",
        };
        let row = json!({ "id": it.id, "kind": kind, "name": it.name, "says": it.says });
        properties.push((format!("{} ({kind}): {}", it.id, it.says), row));
    }
    for heading in protocol.scenarios() {
        let link =
            protocol.scenario(&heading.id).map(|it| address::of_run(protocol, &it.run)).unwrap_or_default();
        scenarios.push((
            format!("{}: {link}", heading.name),
            json!({ "id": heading.id, "name": heading.name, "link": link }),
        ));
    }
    let width = algorithm.strikes.iter().map(|it| it.id.len()).max().unwrap_or(0);
    for it in protocol.safeguards() {
        let line = line_of(&protocol.run.spec, &it.id).unwrap_or(0);
        let row = json!({ "id": it.id, "line": line, "title": it.title });
        rules.push((format!("{line:>3}  {:<width$}  {}", it.id, it.title), row));
    }
    let sections = [
        ("roles", "Roles, and their nodes", roles),
        ("properties", "Properties, for --property", properties),
        ("scenarios", "Scenarios, for run --link", scenarios),
        ("rules", "Rules by line; strike one out with --dial without.ID=on", rules),
    ];
    if json {
        let mut all = json!({ "title": protocol.title, "faults": algorithm.header.faults.text });
        for (key, _, rows) in sections {
            all[key] = Value::from_iter(rows.into_iter().map(|it| it.1));
        }
        return writeln!(Escaping(out), "{all}");
    }
    writeln!(out, "{}", printable(&protocol.title))?;
    for (_, heading, rows) in sections.iter().filter(|it| !it.2.is_empty()) {
        writeln!(out, "\n{heading}")?;
        rows.iter().try_for_each(|(text, _)| writeln!(out, "  {}", printable(text)))?;
    }
    Ok(())
}
