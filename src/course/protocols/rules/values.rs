//! The values that a handler recorded: how a sandbox program prints them, and how the Lab shows them.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Context, Rule, RuleValue, Trace};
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

    /// Translates `english`, and fills its placeholders. Those without a value stay as they are.
    pub fn fill(&self, english: &str) -> String {
        let known = lightcone_words::placeholders(english)
            .filter_map(|name| Some((name, self.show(self.get(name)?))));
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

/// Records a rule if the run is being explained and a sandbox program has printed `rule: ID; NAME = VALUE; …`.
/// Returns whether it did.
pub(crate) fn record_printed(line: &str, cx: &mut Context<'_>) -> bool {
    let Some(record) = line.strip_prefix("rule: ").filter(|_| cx.is_explaining()) else { return false };
    let mut parts = record.split("; ");
    let id = parts.next().unwrap_or_default().to_owned();
    let values = parts.filter_map(|part| part.split_once(" = ")).map(|(name, text)| (name, from_debug(text)));
    cx.rule(id, &Vec::from_iter(values));
    true
}

/// Reads a value in Rust's `Debug` format. `@2` is the node with index 2.
pub(super) fn from_debug(text: &str) -> RuleValue {
    let inside = |open: &str, close: char| text.strip_circumfix(open, close);
    if let Some(value) = inside("Some(", ')') {
        return from_debug(value);
    }
    if let Some(list) = inside("(", ')') {
        return RuleValue::Tuple(items(list));
    }
    if let Some(list) = inside("[", ']').or_else(|| inside("{", '}')) {
        return RuleValue::List(items(list));
    }
    if let Some(index) = text.strip_prefix('@').and_then(|index| index.parse().ok()) {
        return NodeId(index).into();
    }
    match (text, text.parse::<i64>(), text.parse::<u64>()) {
        (_, Ok(number), _) => number.into(),
        (_, _, Ok(number)) => number.into(),
        ("None", ..) => RuleValue::None,
        ("true" | "false", ..) => (text == "true").into(),
        _ => text.trim_matches('"').into(),
    }
}

fn items(list: &str) -> Vec<RuleValue> {
    let mut depth = 0;
    let is_separator = |letter: char| {
        depth += i32::from("([{".contains(letter)) - i32::from(")]}".contains(letter));
        depth == 0 && letter == ','
    };
    list.split(is_separator).map(str::trim).filter(|item| !item.is_empty()).map(from_debug).collect()
}
