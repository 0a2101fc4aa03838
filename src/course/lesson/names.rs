//! Resolves display names to IDs, such as Carol to `C` and "lookup" to `look up`.
//!
//! An ID always resolves to itself. Whether a string is an ID depends on the scene: "heartbeat" is one
//! program's label, and the display text of another's. `names/by_scene.txt`, which a test generates,
//! therefore lists each scene's labels, so that parsing a lesson needs no run. Lessons use the English
//! display names in every language.

mod chips;
mod instrument;
mod listing;

pub use listing::{Listing, Name};

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{EventKind, SpanKind, Trace};
use lightcone_words::in_english;

use super::syntax::suggestions::{self, Candidate};
use crate::scenes::{self, RunSpec};

/// The labels of every scene. Each line has a scene's ID and its labels, separated by `|`. A leading `~`
/// marks a state or belief rather than an event.
const WORDS: &str = include_str!("names/by_scene.txt");

/// The placeholders in an event label: `{}` for a node, `{nth}` for a node's 1-based number, and `{n}` for
/// any other number.
const PLACEHOLDERS: [&str; 3] = ["{}", "{nth}", "{n}"];

/// Old display names of nodes that lesson files may still use, each with the current name.
const FORMER_NAMES: [(&str, &str); 1] = [("Record", "Storage")];

/// A phrase in a displayed label that lesson files may still use, with its current wording.
const FORMER_LABEL: (&str, &str) = ("holds most of the pool", "holds most connections");

/// Maps between the display names and IDs of a run's nodes and labels.
#[derive(Clone, Debug)]
pub struct Names {
    /// The display name and ID of each node.
    nodes: Vec<Candidate>,
    words: Vec<Word>,
}

#[derive(Clone, Debug)]
struct Word {
    id: &'static str,
    shown: String,
    /// Whether the label names a node's state or belief rather than an event.
    is_state: bool,
}

impl Names {
    /// Collects the node names and labels of `run`.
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

    /// Collects the node names of a hand-written figure, in which display names and IDs are identical.
    pub(super) fn of_figure(trace: &Trace) -> Self {
        Self { nodes: trace.names().iter().map(|id| (id.clone(), id.clone())).collect(), words: Vec::new() }
    }

    fn index_of(&self, name: &str) -> Option<usize> {
        let by_id = self.nodes.iter().position(|it| it.1 == name);
        let shown = |name: &str| self.nodes.iter().position(|it| it.0 == name);
        by_id.or_else(|| shown(name)).or_else(|| shown(FORMER_NAMES.iter().find(|it| it.0 == name)?.1))
    }

    /// Finds a node by its ID or display name, which may be quoted.
    ///
    /// # Errors
    /// Fails if there is no such node. The message suggests similar names.
    pub fn node(&self, name: &str) -> Result<NodeId, String> {
        let bare = name.trim_matches(['"', '“', '”']);
        let place = self.index_of(name).or_else(|| self.index_of(bare));
        place.map(|place| NodeId(place as u16)).ok_or_else(|| {
            format!("there is no node {bare:?} in this run; {}", suggestions::advice(bare, &self.nodes))
        })
    }

    /// Resolves a node's ID or display name to its string ID.
    pub(super) fn node_id(&self, name: &str) -> Result<String, String> {
        Ok(self.nodes[self.node(name)?.index()].1.clone())
    }

    /// Returns how many leading `words` form one node name, such as 2 for `Host 1`. The result is at least 1.
    pub(super) fn length_of_node(&self, words: &[&str]) -> usize {
        let is_name = |count: &usize| self.index_of(words[..*count].join(" ").trim_matches('"')).is_some();
        // Treat an unknown `Host 4` as one name, so that it causes only one error.
        let is_numbered = words.get(1).is_some_and(|it| it.parse::<u32>().is_ok())
            && self.nodes.iter().any(|it| it.0.split_once(' ').is_some_and(|it| it.0 == words[0]));
        (2..=words.len().min(3)).rev().find(is_name).unwrap_or(1 + usize::from(is_numbered))
    }

    /// Returns the name that a lesson should use for a node: its display name, or its ID if the display name
    /// resolves to another node.
    fn written_node(&self, index: usize) -> &str {
        let (shown, id) = &self.nodes[index];
        if self.index_of(shown) == Some(index) { shown } else { id }
    }

    /// Resolves an event's displayed label to the label that the program uses. Any other text is returned
    /// unchanged.
    pub fn label(&self, text: &str) -> String {
        self.resolve(text, false)
    }

    /// Converts an entry of a lesson's list of things to hide (`without`) from display text to the program's
    /// own label. The entry may also name a node state, or start with an event kind or `idle`.
    pub fn hidden(&self, text: &str) -> String {
        let is_id = self.is_id(text, true) || EventKind::named(text).is_some();
        let whole = if is_id { text.to_owned() } else { self.resolve(text, true) };
        match text.split_once(' ') {
            _ if is_id => whole,
            // `without` names a state without its leading node placeholder.
            _ if whole != text => whole.strip_prefix("{} ").map_or(whole.clone(), str::to_owned),
            Some((first, rest)) if first == "idle" || EventKind::named(first).is_some() => {
                format!("{first} {}", self.label(rest))
            }
            _ => whole,
        }
    }

    /// Returns a warning if `text`, an entry in a lesson's list of things to hide (`without`), matches
    /// nothing and looks like a misspelt label.
    pub(super) fn why_not_hidden(&self, text: &str) -> Option<String> {
        let is_kind =
            |word: &str| EventKind::named(word).is_some() || SpanKind::ALL.iter().any(|it| it.name() == word);
        let word = text.split_once(' ').filter(|it| it.0 == "idle" || is_kind(it.0)).map_or(text, |it| it.1);
        if is_kind(text) || self.is_id(text, true) || self.is_id(word, true) {
            return None;
        }
        let known = self.known();
        let near = suggestions::misspelt(word, &known)?;
        Some(format!("the simulation has no label {word:?}, so this hides nothing; perhaps write {near}"))
    }

    fn words(&self, has_states: bool) -> impl Iterator<Item = &Word> {
        self.words.iter().filter(move |word| has_states || !word.is_state)
    }

    fn is_id(&self, text: &str, has_states: bool) -> bool {
        self.words(has_states).any(|word| {
            let is_filled = match match_placeholder(word.id, text) {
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
        let reworded = text.replace(FORMER_LABEL.0, FORMER_LABEL.1);
        let label = |word: &Word| {
            let text = reworded.as_str();
            if word.shown == text || without_placeholder(&word.shown) == text {
                return Some(word.id.to_owned());
            }
            let number = match match_placeholder(&word.shown, text)? {
                ("{}", node) => return Some(word.id.replace("{}", &self.nodes[self.index_of(node)?].1)),
                ("{nth}", node) if let Some(index) = self.index_of(node) => index + 1,
                (_, number) => number.parse().ok()?,
            };
            Some(match word.id.contains("{n}") {
                true => word.id.replace("{n}", &number.to_string()),
                false => format!("{} {number}", word.id),
            })
        };
        // Also accept the label's ID with a node's display name filled in, which is how it was shown before
        // the scene reworded it.
        let former = |word: &Word| {
            let (_, node) = match_placeholder(word.id, text).filter(|it| it.0 == "{}")?;
            Some(word.id.replace("{}", &self.nodes[self.index_of(node)?].1))
        };
        let found = self.words(has_states).find_map(label);
        found.or_else(|| self.words(has_states).find_map(former)).unwrap_or_else(|| text.to_owned())
    }

    /// Returns the text that a lesson should use for an event label: its display text, or its ID if the
    /// display text resolves to another label.
    pub(super) fn written(&self, id: &str) -> String {
        self.written_among(id, false)
    }

    fn written_among(&self, id: &str, has_states: bool) -> String {
        let shown =
            self.words(has_states).find(|word| word.id == id).map(|word| without_placeholder(&word.shown));
        shown.filter(|shown| self.resolve(shown, has_states) == id).unwrap_or_else(|| id.to_owned())
    }

    /// Returns the scene's event labels and states, each as its spelling in lessons and its ID.
    pub(super) fn known(&self) -> Vec<Candidate> {
        self.words.iter().map(|word| (self.written_among(word.id, true), word.id.to_owned())).collect()
    }
}

/// Matches `text` against a label pattern, and returns (placeholder, matched text). For example, `wrote {n}`
/// and `wrote 3` give `("{n}", "3")`. A pattern without a placeholder is treated as ending in ` {n}`.
fn match_placeholder<'t>(pattern: &str, text: &'t str) -> Option<(&'static str, &'t str)> {
    match PLACEHOLDERS.into_iter().find_map(|hole| Some((hole, pattern.split_once(hole)?))) {
        Some((hole, (before, after))) => Some((hole, text.strip_circumfix(before, after)?)),
        None => Some(("{n}", text.strip_prefix(pattern)?.strip_prefix(' ')?)),
    }
}

/// Removes the placeholder from a label pattern. The result, such as `call failed`, matches events with any
/// number.
fn without_placeholder(pattern: &str) -> String {
    match PLACEHOLDERS.into_iter().find_map(|hole| pattern.split_once(hole)) {
        Some((before, "")) => before.trim_end_matches([' ', ':']).to_owned(),
        Some((before, after)) => [before.trim_end(), after].concat().trim_start().to_owned(),
        None => pattern.to_owned(),
    }
}

/// Finds the state row in `labels` whose label or display text is `text`.
pub(super) fn row<'r>(labels: &[&'r str], text: &str) -> Option<&'r str> {
    let by_id = labels.iter().find(|label| **label == text);
    by_id.or_else(|| labels.iter().find(|label| lightcone_engine::label(label) == text)).copied()
}

/// Returns the rows of a node's state panel, each as its spelling in lessons and its internal label.
pub(super) fn known_rows(labels: &[&str], is_verbatim: bool) -> Vec<Candidate> {
    let known = |label: &&str| {
        let shown = lightcone_engine::label(label);
        let is_shown = !is_verbatim && row(labels, shown) == Some(label);
        (if is_shown { shown } else { label }.to_owned(), (*label).to_owned())
    };
    labels.iter().map(known).collect()
}
