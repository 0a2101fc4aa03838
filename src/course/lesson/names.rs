//! Turns the names that the page shows into ids: Carol into `C`, and "lookup" into `look up`.
//!
//! An id always means itself. Whether a text is an id depends on the scene, since "heartbeat" is one program's label and the
//! shown text of another's. `names/by_scene.txt` therefore lists the labels of each scene, so that reading a lesson needs no
//! run. A test writes it. Shown names are the English ones in every language.

mod chips;
mod instrument;
mod listing;

pub use listing::{Listing, Name};

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{EventKind, SpanKind, Trace};
use lightcone_words::in_english;

use super::nearest::{self, Known};
use crate::scenes::{self, RunSpec};

/// A line for each scene: its id and its labels, separated by `|`. A state or belief has a `~` before it.
const WORDS: &str = include_str!("names/by_scene.txt");

/// The places for a node, a node counted from 1, and a number.
const HOLES: [&str; 3] = ["{}", "{nth}", "{n}"];

/// Shown names of nodes that lesson files may still use, each with the present one.
const FORMER_NAMES: [(&str, &str); 1] = [("Record", "Storage")];

/// The nodes and labels of a run.
#[derive(Clone, Debug)]
pub struct Names {
    /// The shown name and the id of each node.
    nodes: Vec<Known>,
    words: Vec<Word>,
}

#[derive(Clone, Debug)]
struct Word {
    id: &'static str,
    shown: String,
    /// Whether it names a state or belief, and not an event.
    is_state: bool,
}

impl Names {
    /// The names of a run.
    pub fn of(run: &RunSpec) -> Self {
        let cast = scenes::entry(run.scene.id).map_or(&[][..], |entry| entry.cast);
        let node = |id: String| {
            (cast.iter().find(|it| it.id == id).map_or(id.as_str(), |it| it.name).to_owned(), id)
        };
        let nodes = run.setup().nodes.into_iter().map(|it| node(it.name)).collect();
        let mut words = Vec::new();
        if let Some(line) = WORDS.lines().find_map(|it| it.strip_prefix(run.scene.id)?.strip_prefix('|')) {
            let engine = run.start();
            for word in line.split('|') {
                let id = word.trim_start_matches('~');
                let shown = in_english(|| engine.trace().spoken(id).to_owned());
                words.push(Word { id, shown, is_state: id != word });
            }
        }
        Self { nodes, words }
    }

    /// A figure shows its own words.
    pub(super) fn of_figure(trace: &Trace) -> Self {
        Self { nodes: trace.names().iter().map(|id| (id.clone(), id.clone())).collect(), words: Vec::new() }
    }

    fn place(&self, name: &str) -> Option<usize> {
        let by_id = self.nodes.iter().position(|it| it.1 == name);
        let shown = |name: &str| self.nodes.iter().position(|it| it.0 == name);
        by_id.or_else(|| shown(name)).or_else(|| shown(FORMER_NAMES.iter().find(|it| it.0 == name)?.1))
    }

    /// The node of this id or shown name, which may stand in quotes.
    ///
    /// # Errors
    /// When there is none, with the nearest names.
    pub fn node(&self, name: &str) -> Result<NodeId, String> {
        let bare = name.trim_matches(['"', '“', '”']);
        let place = self.place(name).or_else(|| self.place(bare));
        place.map(|place| NodeId(place as u16)).ok_or_else(|| {
            format!("there is no node {bare:?} in this run; {}", nearest::advice(bare, &self.nodes))
        })
    }

    /// The id of that node.
    pub(super) fn node_id(&self, name: &str) -> Result<String, String> {
        Ok(self.nodes[self.node(name)?.index()].1.clone())
    }

    /// How many of the first words are one node's name, as the two of `Host 1` are. At least one.
    pub(super) fn length_of_node(&self, words: &[&str]) -> usize {
        let is_name = |count: &usize| self.place(words[..*count].join(" ").trim_matches('"')).is_some();
        // A wrong `Host 4` is one mistake.
        let is_numbered = words.get(1).is_some_and(|it| it.parse::<u32>().is_ok())
            && self.nodes.iter().any(|it| it.0.split_once(' ').is_some_and(|it| it.0 == words[0]));
        (2..=words.len().min(3)).rev().find(is_name).unwrap_or(1 + usize::from(is_numbered))
    }

    /// A node as a lesson would write it: its shown name, unless that names another node.
    fn written_node(&self, place: usize) -> &str {
        let (shown, id) = &self.nodes[place];
        if self.place(shown) == Some(place) { shown } else { id }
    }

    /// The program's label for an event's label as it is shown. Any other text stays as it is.
    pub fn label(&self, text: &str) -> String {
        self.resolve(text, false)
    }

    /// The same for a word of `without`, which may name a state too, or have a kind or `idle` before it.
    pub fn hidden(&self, text: &str) -> String {
        let is_id = self.is_id(text, true) || EventKind::named(text).is_some();
        let whole = if is_id { text.to_owned() } else { self.resolve(text, true) };
        match text.split_once(' ') {
            _ if is_id => whole,
            // `without` names a state without the node before it.
            _ if whole != text => whole.strip_prefix("{} ").map_or(whole.clone(), str::to_owned),
            Some((first, rest)) if first == "idle" || EventKind::named(first).is_some() => {
                format!("{first} {}", self.label(rest))
            }
            _ => whole,
        }
    }

    /// Why a word of `without` hides nothing, if it is a misspelt label.
    pub(super) fn why_not_hidden(&self, text: &str) -> Option<String> {
        let is_kind =
            |word: &str| EventKind::named(word).is_some() || SpanKind::ALL.iter().any(|it| it.name() == word);
        let word = text.split_once(' ').filter(|it| it.0 == "idle" || is_kind(it.0)).map_or(text, |it| it.1);
        if is_kind(text) || self.is_id(text, true) || self.is_id(word, true) {
            return None;
        }
        let known = self.known();
        let near = nearest::misspelt(word, &known)?;
        Some(format!("the scene has no label {word:?}, so this hides nothing; perhaps write {near}"))
    }

    fn words(&self, has_states: bool) -> impl Iterator<Item = &Word> {
        self.words.iter().filter(move |word| has_states || !word.is_state)
    }

    fn is_id(&self, text: &str, has_states: bool) -> bool {
        self.words(has_states).any(|word| {
            let is_filled = match filling(word.id, text) {
                Some(("{}", node)) => self.nodes.iter().any(|it| it.1 == node),
                Some((_, number)) => number.parse::<u32>().is_ok(),
                None => false,
            };
            is_filled || word.id == text || word.is_state && word.id.strip_prefix("{} ") == Some(text)
        })
    }

    fn resolve(&self, text: &str, has_states: bool) -> String {
        if self.is_id(text, has_states) {
            return text.to_owned();
        }
        let label = |word: &Word| {
            if word.shown == text || bare(&word.shown) == text {
                return Some(word.id.to_owned());
            }
            let number = match filling(&word.shown, text)? {
                ("{}", node) => return Some(word.id.replace("{}", &self.nodes[self.place(node)?].1)),
                ("{nth}", node) if let Some(place) = self.place(node) => place + 1,
                (_, number) => number.parse().ok()?,
            };
            Some(match word.id.contains("{n}") {
                true => word.id.replace("{n}", &number.to_string()),
                false => format!("{} {number}", word.id),
            })
        };
        // An id with a node's shown name is the label as it was shown before a scene reworded it.
        let former = |word: &Word| {
            let (_, node) = filling(word.id, text).filter(|it| it.0 == "{}")?;
            Some(word.id.replace("{}", &self.nodes[self.place(node)?].1))
        };
        let found = self.words(has_states).find_map(label);
        found.or_else(|| self.words(has_states).find_map(former)).unwrap_or_else(|| text.to_owned())
    }

    /// An event's word as a lesson would write it: as it is shown, unless that names another word.
    pub(super) fn written(&self, id: &str) -> String {
        self.written_among(id, false)
    }

    fn written_among(&self, id: &str, has_states: bool) -> String {
        let shown = self.words(has_states).find(|word| word.id == id).map(|word| bare(&word.shown));
        shown.filter(|shown| self.resolve(shown, has_states) == id).unwrap_or_else(|| id.to_owned())
    }

    /// The scene's labels and states, as a lesson would write them and by their ids.
    pub(super) fn known(&self) -> Vec<Known> {
        self.words.iter().map(|word| (self.written_among(word.id, true), word.id.to_owned())).collect()
    }
}

/// The hole of a pattern, and what a text has in its place. A pattern without a hole takes a number behind it.
fn filling<'t>(pattern: &str, text: &'t str) -> Option<(&'static str, &'t str)> {
    match HOLES.into_iter().find_map(|hole| Some((hole, pattern.split_once(hole)?))) {
        Some((hole, (before, after))) => Some((hole, text.strip_prefix(before)?.strip_suffix(after)?)),
        None => Some(("{n}", text.strip_prefix(pattern)?.strip_prefix(' ')?)),
    }
}

/// A pattern without its hole, which names the events of any number: `call failed`.
fn bare(pattern: &str) -> String {
    match HOLES.into_iter().find_map(|hole| pattern.split_once(hole)) {
        Some((before, "")) => before.trim_end_matches([' ', ':']).to_owned(),
        Some((before, after)) => [before.trim_end(), after].concat().trim_start().to_owned(),
        None => pattern.to_owned(),
    }
}

/// The label of the row that a card shows under this text, or that has it for its label.
pub(super) fn row<'r>(labels: &[&'r str], text: &str) -> Option<&'r str> {
    let by_id = labels.iter().find(|label| **label == text);
    by_id.or_else(|| labels.iter().find(|label| lightcone_engine::label(label) == text)).copied()
}

/// A card's rows, as a lesson would write them and by their labels.
pub(super) fn known_rows(labels: &[&str], is_verbatim: bool) -> Vec<Known> {
    let known = |label: &&str| {
        let shown = lightcone_engine::label(label);
        let is_shown = !is_verbatim && row(labels, shown) == Some(label);
        (if is_shown { shown } else { label }.to_owned(), (*label).to_owned())
    };
    labels.iter().map(known).collect()
}
