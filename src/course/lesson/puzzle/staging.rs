//! The keys `band`, `blame`, `effect` and `good`, which say how the end of a game is drawn.

use super::Version;
use super::keys::node;
use crate::lesson::block::list;

/// A value of a card that is drawn along its node's lane while it lasts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Band {
    /// The node.
    pub node: usize,
    /// The label of the row.
    pub row: String,
    /// The band's text, with that label in braces.
    words: String,
    /// A value that has no band; may be empty.
    except: String,
}

/// A mark on a move of a cure's failure. By default that is the last which ran the guilty rule.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mark {
    /// The node that made it.
    pub node: Option<usize>,
    /// Its words, as plain text; may be empty.
    pub words: String,
    /// Parts of lines, of which it ran one.
    pub(super) quotes: Vec<String>,
}

impl Band {
    /// Its text while the row has this value. An empty, false or zero value has no band, and a true one shows the row's label.
    pub fn text(&self, value: &str) -> Option<String> {
        match value {
            "" | "false" | "0" => None,
            _ if value == self.except => None,
            "true" => Some(self.row.replace('_', " ")),
            _ => Some(self.words.replace(&format!("{{{}}}", self.row), value)),
        }
    }
}

/// The text before the first braces, within them and behind them.
fn braces(text: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = text.split_once('{')?;
    rest.split_once('}').map(|(name, after)| (before, name, after))
}

impl Version {
    /// Reads `Vega, Lyra = vote for {voted} except nobody`. Without words, those nodes have no band.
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

    /// Reads an optional node with `=`, optional quotes, and words.
    pub(super) fn mark(&self, value: &str, nodes: &[String]) -> Result<Mark, String> {
        let named = value.split_once(" = ").filter(|(name, _)| !name.contains('`'));
        let node = named.map(|(name, _)| node(name.trim(), nodes)).transpose()?;
        let (quotes, words) = self.quoted(named.map_or(value, |(_, rest)| rest.trim()))?;
        Ok(Mark { node, words: words.to_owned(), quotes })
    }

    /// For a written cure: each node's band becomes the first of the added rows whose value changes there.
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

    /// The words of `good`, with each `{NODE.ROW}` replaced. `None` if `value` lacks one.
    pub fn good_with(&self, value: &dyn Fn(&str, &str) -> Option<String>) -> Option<String> {
        let (mut filled, mut rest) = (String::new(), self.good.as_str());
        while let Some((before, name, after)) = braces(rest) {
            let (node, row) = name.split_once('.')?;
            filled.extend([before, &value(node, row)?]);
            rest = after;
        }
        Some(filled + rest)
    }
}
