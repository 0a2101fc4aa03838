//! The command palette, which searches switches, dials, scenes, nodes and events.
//!
//! Must not depend on how the results are shown.

use lightcone_course::scenes;
use lightcone_engine::base::NodeId;
use lightcone_faults as faults;
use lightcone_words::say;

use super::{event_name, event_sentence, is_visible, scene_dials};
use crate::logic::queries::controls::assumptions;
use crate::logic::queries::subject::Subject;
use crate::state::titles;
use crate::{Model, Msg, Selection};

/// Maximum number of palette results in each category.
const MAX_EACH: usize = 8;
/// Number of recent events that the palette searches on each keystroke. The diagram's own search covers all
/// events.
const MAX_EVENTS: usize = 5_000;

/// An entry in the command palette.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// A command, with its label and the message that it sends.
    Send(String, Msg),
    /// A dial that is adjusted directly in the palette, identified by its qualified name.
    Dial(String),
}

/// Returns the commands whose names contain all words of `typed`, grouped under category headings.
pub fn palette(model: &Model, typed: &str) -> Vec<(&'static str, Vec<Command>)> {
    let typed = typed.to_lowercase();
    let mut found: Vec<(&'static str, Vec<Command>)> = Vec::new();
    let mut offer = |heading: &'static str, also: &str, command: Command| {
        let (Command::Send(name, _) | Command::Dial(name)) = &command;
        let name = format!("{name} {also}").to_lowercase();
        if !typed.split_whitespace().all(|word| name.contains(word)) {
            return;
        }
        match found.iter_mut().find(|(other, _)| *other == heading) {
            Some((_, all)) if all.len() >= MAX_EACH => {}
            Some((_, all)) => all.push(command),
            None => found.push((heading, vec![command])),
        }
    };
    if Subject::of(model).can_run() {
        let mut dials = scene_dials(model);
        if model.features().has_rules {
            // “What if…” replaces a dial whose choices strike out safeguards.
            dials.retain(|dial| model.session.spec().struck_by(&dial.name, 1).is_none());
        }
        for (entry, row) in faults::ALL.iter().zip(assumptions(model)) {
            let heading = if row.is_held { say!("palette.break") } else { say!("palette.assume") };
            let flip = Msg::Assume(entry.id.to_owned(), !row.is_held);
            offer(heading, entry.id, Command::Send(titles::fault(entry).to_owned(), flip));
            // The dials of a disabled fault have no effect.
            dials.extend(row.dials.into_iter().filter(|_| !row.is_held));
        }
        for dial in dials {
            offer(say!("palette.dials"), dial.title, Command::Dial(dial.name));
        }
    }
    let trace = model.trace();
    for node in NodeId::first(trace.nodes()) {
        let select = Msg::Select(Selection::Node(node));
        offer(say!("palette.nodes"), "", Command::Send(trace.shown_name(node).to_owned(), select));
    }
    for scene in scenes::ALL {
        offer(
            say!("palette.scenes"),
            scene.id,
            Command::Send(titles::scene(scene).to_owned(), Msg::Scene(scene.id.to_owned())),
        );
    }
    for event in trace.events().rev().take(MAX_EVENTS).filter(|event| is_visible(model, *event)) {
        let name = format!("{}: {}", event_name(model, event), event_sentence(model, event));
        offer(say!("palette.events"), "", Command::Send(name, Msg::Select(Selection::Event(event))));
    }
    found
}
