//! The `band`, `blame`, `effect` and `good` keys, which control how the end of a game is drawn.

use super::Version;
use super::keys::node;
use crate::lesson::syntax::block::list;

/// A value from a node's state that is drawn as a band along the node's timeline for as long as it lasts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Band {
    /// The index of the node whose state is drawn.
    pub node: usize,
    /// The label of the state row that supplies the value.
    pub row: String,
    /// The template for the text drawn along the node's timeline, such as `vote for {voted}`. The braces
    /// contain the label in `row`, and are replaced by the current value.
    words: String,
    /// A state value, such as `nobody`, for which nothing is drawn along the node's timeline. May be empty.
    except: String,
}

/// An annotation on one move of a game in which a fix fails. By default, it is attached to the last move that
/// ran the code responsible for the bug.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mark {
    /// The index of the node that must have made the annotated move, or `None` for any node.
    pub node: Option<usize>,
    /// The annotation's plain text. May be empty.
    pub words: String,
    /// Code fragments that select the move to annotate. The move must have executed at least one of them.
    pub(super) quotes: Vec<String>,
}

impl Band {
    /// Returns the text to draw along the node's timeline for the given state `value`. For `true`, this is
    /// the value's label (`row`). Returns `None` if `value` is empty, `false`, `0` or equal to `except`.
    pub fn text(&self, value: &str) -> Option<String> {
        match value {
            "" | "false" | "0" => None,
            _ if value == self.except => None,
            "true" => Some(self.row.replace('_', " ")),
            _ => Some(self.words.replace(&format!("{{{}}}", self.row), value)),
        }
    }
}

/// Splits `text` into the parts before, inside and after its first pair of braces.
fn braces(text: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = text.split_once('{')?;
    rest.split_once('}').map(|(name, after)| (before, name, after))
}

impl Version {
    /// Parses a `band` line, which chooses a state value to draw along some nodes' timelines. An example is
    /// `Vega, Lyra = vote for {voted} except nobody`. If nothing follows the `=`, nothing is drawn for those
    /// nodes.
    pub(super) fn set_bands(&mut self, value: &str, nodes: &[String]) -> Result<(), String> {
        const FORM: &str =
            "write node names, `=` and a text template with a card row in braces, as in `Bank = key {keys}`";
        let (names, words) = value.split_once('=').ok_or(FORM)?;
        let (words, except) = words.split_once(" except ").unwrap_or((words, ""));
        let (words, except) = (words.trim(), except.trim());
        for name in list(names) {
            let node = node(&name, nodes)?;
            self.bands.retain(|band| band.node != node);
            if !words.is_empty() {
                let row = braces(words).ok_or(FORM)?.1.to_owned();
                self.bands.push(Band { node, row, words: words.to_owned(), except: except.to_owned() });
            }
        }
        Ok(())
    }

    /// Parses a move annotation: an optional `NODE =`, optional quoted code fragments, and the text.
    pub(super) fn mark(&self, value: &str, nodes: &[String]) -> Result<Mark, String> {
        let named = value.split_once(" = ").filter(|(name, _)| !name.contains('`'));
        let node = named.map(|(name, _)| node(name.trim(), nodes)).transpose()?;
        let (quotes, words) = self.quoted(named.map_or(value, |(_, rest)| rest.trim()))?;
        Ok(Mark { node, words: words.to_owned(), quotes })
    }

    /// Chooses the state value to draw along each node's timeline, for a fix written by the learner. `added`
    /// lists the labels of the candidate values. Each node gets the first label for which
    /// `has_changed(node, label)` is true.
    pub fn band_first_change(&mut self, added: &[String], has_changed: &dyn Fn(usize, &str) -> bool) {
        for node in 0..self.cards.len() {
            if let Some(row) = added.iter().find(|row| has_changed(node, row)) {
                self.bands.retain(|band| band.node != node);
                self.bands.push(Band {
                    node,
                    row: row.clone(),
                    words: format!("{row}: {{{row}}}"),
                    except: String::new(),
                });
            }
        }
    }

    /// Returns the success headline with each `{NODE.ROW}` placeholder filled in by `value`, or `None` if a
    /// value is missing.
    pub fn success_headline(&self, value: &dyn Fn(&str, &str) -> Option<String>) -> Option<String> {
        let (mut filled, mut rest) = (String::new(), self.good.as_str());
        while let Some((before, name, after)) = braces(rest) {
            let (node, row) = name.split_once('.')?;
            filled.extend([before, &value(node, row)?]);
            rest = after;
        }
        Some(filled + rest)
    }
}
