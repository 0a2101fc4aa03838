//! Exports a trace as a ShiViz log, including the regular expression that parses it.
//!
//! The vector clocks are derived from happens-before, so importing the file restores the same causal order.
//! Information that ShiViz cannot represent is omitted: unreceived messages, times, and nodes without events.

use std::collections::BTreeSet;
use std::io;

use lightcone_analysis::Causality;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::Trace;
use lightcone_words::controls::is_control;

/// The regular expression that parses the events, written as the first line of the file.
const PARSER: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

/// Writes a trace, up to its current mark, as a ShiViz log.
///
/// Characters that ShiViz does not accept in node names are replaced with `_`. Duplicate names get a numeric
/// suffix.
///
/// # Errors
/// Returns any error from `out`.
pub fn write(trace: &Trace, mut out: impl io::Write) -> io::Result<()> {
    let names = names(trace);
    let keys: Vec<String> = names.iter().map(serde_json::to_string).collect::<Result<_, _>>()?;
    let causality = Causality::of(trace);
    let mut counts = vec![0; trace.nodes()];
    // The second line holds the delimiter between executions. It is empty because there is only one.
    write!(out, "{PARSER}\n\n")?;
    for event in trace.events() {
        causality.vector_into(event, &mut counts);
        write!(out, "{} {{", names[trace.node(event).index()])?;
        let mut between = "";
        for (key, count) in keys.iter().zip(&counts).filter(|(_, count)| **count > 0) {
            write!(out, "{between}{key}:{count}")?;
            between = ", ";
        }
        write!(out, "}}\n{}\n", text(trace, event))?;
    }
    Ok(())
}

/// Returns whether a character is a control character or whitespace for ShiViz. JavaScript's `\s` includes
/// U+FEFF.
fn is_blank(letter: char) -> bool {
    letter.is_whitespace() || letter == '\u{feff}' || is_control(letter)
}

/// Returns a one-line description of an event. The result is never empty, because ShiViz trims blank lines
/// from the ends of a file.
fn text(trace: &Trace, event: EventId) -> String {
    let label = trace.label(event).replace(is_blank, " ");
    let label: String = label.split_whitespace().collect::<Vec<_>>().join(" ");
    let kind = trace.kind(event).name();
    match (trace.is_of_log(), label.is_empty()) {
        (_, true) => kind.to_owned(),
        // An imported event already has a complete description.
        (true, false) => label,
        (false, false) => format!("{kind} {label}"),
    }
}

/// Returns the node names, made unique and with whitespace replaced by `_`.
fn names(trace: &Trace) -> Vec<String> {
    let mut taken = BTreeSet::new();
    let name = |node: NodeId| {
        let plain: String = trace.name(node).chars().map(|it| if is_blank(it) { '_' } else { it }).collect();
        let plain = if plain.is_empty() { "_".to_owned() } else { plain };
        let mut name = plain.clone();
        let mut copy = 2;
        while !taken.insert(name.clone()) {
            name = format!("{plain}_{copy}");
            copy += 1;
        }
        name
    };
    NodeId::first(trace.nodes()).map(name).collect()
}
