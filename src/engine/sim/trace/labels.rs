//! Labels and names as text: with ids for programs and files, and in the catalogue's words for people.

use lightcone_words::translate;

use super::{EventKind, Trace};
use crate::base::{EventId, NodeId};
use crate::sim::cast::Member;

impl Trace {
    /// The name under which a node is shown: `Vega`. Without a cast it is the node's id, [`Self::name`].
    pub fn shown_name(&self, node: NodeId) -> &str {
        self.member(node).map_or_else(|| self.name(node), |member| translate(member.name))
    }

    pub(crate) fn english_name(&self, node: NodeId) -> &str {
        self.member(node).map_or_else(|| self.name(node), |member| member.name)
    }

    pub(crate) fn member(&self, node: NodeId) -> Option<&'static Member> {
        self.cast.iter().find(|member| member.id == self.name(node))
    }

    /// What stands beside an event: a word, and perhaps a number. Where the word has a place for a node, as `suspects {}`
    /// has, the number is one and its id stands there. `{n}` is a place for the number itself: `noted {n} N·s`.
    pub fn label(&self, event: EventId) -> String {
        self.says(self.label_word(event), self.label_number(event), Self::name)
    }

    /// The label as people read it, in the catalogue's words and with shown names. The number 0 of a timer is left out.
    pub fn spoken_label(&self, event: EventId) -> String {
        let word = self.label_word(event);
        let counts = |number: &u32| *number > 0 || self.kind(event) != EventKind::Timer || word.is_empty();
        self.says(self.spoken(word), self.label_number(event).filter(counts), Self::shown_name)
    }

    /// Whether an event is a check of all nodes that failed at the end of the run, so that its own node is not to blame.
    #[doc(hidden)]
    pub fn is_of_all_nodes(&self, event: EventId) -> bool {
        self.end_failure.is_some_and(|failure| failure.event == event && failure.is_of_all)
    }

    /// A word of this trace as people read it. What a log or a user's program says stays as it is.
    pub fn spoken<'a>(&self, word: &'a str) -> &'a str {
        if self.is_of_log() || self.is_verbatim {
            return word;
        }
        let own = self.cast.iter().flat_map(|member| member.labels).find(|it| it.0 == word);
        translate(own.map_or_else(|| crate::label(word), |it| it.1))
    }

    /// Words with their number, or with the name of the node of that number.
    pub(super) fn says(&self, words: &str, number: Option<u32>, name: fn(&Self, NodeId) -> &str) -> String {
        match number {
            None => words.to_owned(),
            Some(node) if words.contains("{}") && (node as usize) < self.nodes() => {
                words.replace("{}", name(self, NodeId(node as u16)))
            }
            Some(nth) if words.contains("{nth}") => match (1..=self.nodes()).contains(&(nth as usize)) {
                true => words.replace("{nth}", name(self, NodeId(nth as u16 - 1))),
                false => words.replace("{nth}", &nth.to_string()),
            },
            Some(number) if words.contains("{n}") => words.replace("{n}", &number.to_string()),
            Some(number) => format!("{words} {number}"),
        }
    }
}
