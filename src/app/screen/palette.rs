//! What the command palette finds for a few typed words: switches, dials, scenes, nodes and events.
//!
//! Must not know how they are shown.

use lightcone_course::scenes;
use lightcone_engine::base::NodeId;
use lightcone_faults as faults;
use lightcone_words::say;

use super::{assumptions, event_name, event_sentence, is_visible, scene_dials};
use crate::subject::Subject;
use crate::{Model, Msg, Selection, titles};

/// So many of each kind are listed.
const MAX_EACH: usize = 8;
/// So many of the latest events are looked through at each key; the diagram's search looks through all.
const MAX_EVENTS: usize = 5_000;

/// A line of the palette.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// What it is called, and what choosing it does.
    Send(String, Msg),
    /// A dial that is turned in the palette itself, by its name in messages.
    Dial(String),
}

/// What has all of these words in its name, under a heading for each kind of which there is some.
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
        for (entry, row) in faults::ALL.iter().zip(assumptions(model)) {
            let heading = if row.is_held { say!("palette.break") } else { say!("palette.assume") };
            let flip = Msg::Assume(entry.id.to_owned(), !row.is_held);
            offer(heading, entry.id, Command::Send(titles::fault(entry).to_owned(), flip));
            // The dials of an assumption that is held change nothing.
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
