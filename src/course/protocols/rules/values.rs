//! The values that a handler recorded, and how the Lab shows them.

use lightcone_engine::sim::{Rule, RuleValue, Trace};
use lightcone_words::{say, translate, translate_formatted};

/// The greatest number of items of a list that are shown. Earlier ones are left out.
const MAX_ITEMS: usize = 6;

/// The values that are known at one point of a handler.
#[derive(Clone)]
pub struct Values<'c> {
    pub(super) trace: &'c Trace,
    /// The values that need no recording: `node`, and `from` if the input is a message.
    pub(super) given: Vec<(&'static str, RuleValue)>,
    /// The handler's records up to this point.
    pub(super) records: &'c [Rule],
}

impl Values<'_> {
    /// Returns the value that was last recorded under `name`.
    pub fn get(&self, name: &str) -> Option<&RuleValue> {
        let recorded = self.records.iter().rev().flat_map(|rule| &rule.values).find(|it| it.0 == name);
        recorded.map(|it| &it.1).or_else(|| self.given.iter().find(|it| it.0 == name).map(|it| &it.1))
    }

    /// Formats a value for display.
    pub fn show(&self, value: &RuleValue) -> String {
        show(value, self.trace)
    }

    /// Formats a value for a sentence, in which the texts of a list are quoted and joined with "and".
    fn in_prose(&self, value: &RuleValue) -> String {
        let RuleValue::List(items) = value else { return self.show(value) };
        let Some(RuleValue::Text(_)) = items.first() else { return self.show(value) };
        let quoted = items.iter().take(MAX_ITEMS).map(|it| say!("rules.quoted", text = self.show(it)));
        let more = (items.len() > MAX_ITEMS).then(|| say!("rules.more", n = items.len() - MAX_ITEMS));
        crate::phrases::listed(&Vec::from_iter(quoted.chain(more)))
    }

    /// Translates `english`, and fills its placeholders. Those without a value stay as they are.
    pub fn fill(&self, english: &str) -> String {
        let known = lightcone_words::placeholders(english)
            .filter_map(|name| Some((name, self.in_prose(self.get(name)?))));
        let known = Vec::from_iter(known);
        lightcone_words::fill(
            translate(english),
            &Vec::from_iter(known.iter().map(|(name, text)| (*name, text.as_str()))),
        )
    }
}

/// Formats a value for display, with the node names of `trace`.
pub fn show(value: &RuleValue, trace: &Trace) -> String {
    let joined = |items: &[RuleValue]| Vec::from_iter(items.iter().map(|it| show(it, trace))).join(", ");
    match value {
        RuleValue::None => translate(say!("rules.none")).to_owned(),
        RuleValue::Flag(true) => translate(say!("rules.yes")).to_owned(),
        RuleValue::Flag(false) => translate(say!("rules.no")).to_owned(),
        RuleValue::Number(number) => number.to_string().replace('-', "−"),
        RuleValue::Time(time) => time.to_string(),
        RuleValue::Node(node) if node.index() < trace.nodes() => trace.shown_name(*node).to_owned(),
        // A corrupted message can name any node.
        RuleValue::Node(node) => node.to_string(),
        RuleValue::Text(text) => translate_formatted(text).into_owned(),
        RuleValue::Tuple(items) => format!("({})", joined(items)),
        RuleValue::List(items) if items.len() > MAX_ITEMS => {
            format!("[…, {}]", joined(&items[items.len() - MAX_ITEMS..]))
        }
        RuleValue::List(items) => format!("[{}]", joined(items)),
    }
}
