//! The variables that the Lab shows before and after a handler.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{EntryState, HandlerRecord, Item, RuleValue, Widget};
use serde_json::Value;

/// A variable of the pseudocode, and where a program keeps it.
#[derive(Debug)]
pub struct StateField {
    /// The variable's name in the pseudocode.
    pub name: &'static str,
    /// Whether the variable is a flag that is omitted unless it is set.
    pub is_rare: bool,
    source: Source,
}

#[derive(Debug)]
enum Source {
    /// The row of the node's card with this label.
    Card(&'static str),
    /// The other nodes' cells in the card's vector with this label.
    Peers(&'static str),
    /// The field of the program's state with this path, such as `disk.promised`.
    Field(&'static str, Format),
}

#[derive(Clone, Copy, Debug)]
enum Format {
    Plain,
    /// A number is a node's index, and so are the items of a list and the keys of a map. A list of flags
    /// gives the nodes whose flag is set.
    Nodes,
    /// The number of items of a list or a map.
    Count,
    /// A list is a tuple. JSON does not distinguish them.
    Tuple,
    /// The keys of a map.
    Keys,
    /// The name of an enum's variant, in lower case and without its content.
    Variant,
    /// The words for `true` and `false`.
    Words(&'static str, &'static str),
}

impl StateField {
    pub(super) fn parse(text: &'static str) -> Result<Self, String> {
        let (name, source) =
            text.split_once(" = ").ok_or("write `state: NAME = PATH` or `state: NAME = card ROW`")?;
        let (is_rare, source) = (source.ends_with(" if set"), source.trim_suffix(" if set"));
        let source = match (source.strip_prefix("card "), source.split_once(" as ")) {
            (Some(row), _) => row.strip_suffix(" of peers").map_or(Source::Card(row), Source::Peers),
            (None, None) => Source::Field(source, Format::Plain),
            (None, Some((path, "node" | "nodes"))) => Source::Field(path, Format::Nodes),
            (None, Some((path, "tuple"))) => Source::Field(path, Format::Tuple),
            (None, Some((path, "keys"))) => Source::Field(path, Format::Keys),
            (None, Some((path, "variant"))) => Source::Field(path, Format::Variant),
            (None, Some((path, "count"))) => Source::Field(path, Format::Count),
            (None, Some((path, words))) => {
                let (yes, no) = words.split_once('/').ok_or(
                    "after `as`, write `node`, `nodes`, `count`, `keys`, `variant`, `tuple` or `TRUE/FALSE`",
                )?;
                Source::Field(path, Format::Words(yes, no))
            }
        };
        Ok(Self { name, is_rare, source })
    }

    /// Returns the variable's value after `call`, or `None` if the node has no such field or row, or if
    /// a rare flag is not set.
    pub fn after(&self, call: &HandlerRecord) -> Option<RuleValue> {
        let widget = |label: &str| Some(&call.card.rows.iter().find(|row| row.label == *label)?.widget);
        match self.source {
            Source::Card(label) => of_widget(widget(label)?),
            Source::Peers(label) => {
                let Widget::Vector { cells, .. } = widget(label)? else { return None };
                let cells = NodeId::first(cells.len()).zip(cells.iter().copied());
                Some(cells.filter(|(node, _)| *node != call.node).collect())
            }
            Source::Field(path, format) => {
                let mut value = &call.memory;
                let mut keys = path.split('.');
                while let Some(key) = keys.next() {
                    // `*` pairs each node of a map with the rest of the path in its entry, if it has that.
                    if let ("*", Value::Object(map)) = (key, value) {
                        let inside = |item| keys.clone().try_fold(item, child).map(|it| of_json(it, format));
                        let entry =
                            |(node, item): (&String, _)| Some((node.parse().ok().map(NodeId), inside(item)?));
                        return Some(map.iter().filter_map(entry).collect());
                    }
                    // A leading `?` marks a key that a map may lack.
                    if let Some(key) = key.strip_prefix('?') {
                        value = value.get(key).unwrap_or(&Value::Null);
                        continue;
                    }
                    // The fields of a missing option are missing too.
                    if !value.is_null() {
                        // A final `?` marks a list that the program omits while it is empty.
                        if let Some(key) = key.strip_suffix('?') {
                            return Some(of_json(
                                value.get(key).unwrap_or(&Value::Array(Vec::new())),
                                format,
                            ));
                        }
                        value = child(value, key)?;
                    }
                }
                (!self.is_rare || *value == true).then(|| of_json(value, format))
            }
        }
    }
}

fn child<'v>(value: &'v Value, key: &str) -> Option<&'v Value> {
    key.parse::<usize>().ok().and_then(|index| value.get(index)).or_else(|| value.get(key))
}

fn of_json(value: &Value, format: Format) -> RuleValue {
    match (value, format) {
        (Value::Null, _) => RuleValue::None,
        (Value::Bool(flag), Format::Words(yes, no)) => if *flag { yes } else { no }.into(),
        (Value::Bool(flag), _) => (*flag).into(),
        (Value::Number(index), Format::Nodes) => index.as_u64().map(|index| NodeId(index as u16)).into(),
        (Value::Number(number), _) => number.as_i64().unwrap_or(i64::MAX).into(),
        (Value::String(name), Format::Variant) => name.to_lowercase().into(),
        (Value::String(text), _) => text.as_str().into(),
        (Value::Array(items), Format::Tuple) => {
            RuleValue::Tuple(items.iter().map(|item| of_json(item, format)).collect())
        }
        (Value::Array(items), Format::Count) => items.len().into(),
        (Value::Array(flags), Format::Nodes) if flags.iter().all(Value::is_boolean) => {
            NodeId::first(flags.len()).filter(|node| flags[node.index()] == true).collect()
        }
        (Value::Array(items), _) => items.iter().map(|item| of_json(item, format)).collect(),
        (Value::Object(map), Format::Variant) => map.keys().next().map(|name| name.to_lowercase()).into(),
        (Value::Object(map), Format::Keys) => map.keys().map(|key| of_key(key)).collect(),
        (Value::Object(map), Format::Count) => map.len().into(),
        (Value::Object(map), Format::Nodes) => map.keys().map(|key| key.parse().ok().map(NodeId)).collect(),
        (Value::Object(map), _) => RuleValue::Tuple(map.values().map(|item| of_json(item, format)).collect()),
    }
}

/// Reads a map's key, which JSON writes as a string even if it is a number.
fn of_key(key: &str) -> RuleValue {
    key.parse::<i64>().map_or_else(|_| key.into(), RuleValue::from)
}

fn of_widget(widget: &Widget) -> Option<RuleValue> {
    // A remark may follow the value, as in `2 · follower`.
    let of_item =
        |item: &Item| RuleValue::from(item.text.split(" · ").next().filter(|text| !text.is_empty()));
    Some(match widget {
        Widget::Value(item) => of_item(item),
        Widget::Count { count, .. } => (*count).into(),
        Widget::Vector { cells, .. } => cells[..].into(),
        Widget::Keys(slots) => slots.iter().flatten().map(of_item).collect(),
        Widget::Queue(items) => items.iter().map(of_item).collect(),
        Widget::Tally { votes, .. } => votes.iter().map(String::as_str).collect(),
        Widget::Log(entries) => {
            let kept = entries.iter().filter(|entry| entry.state != EntryState::Overwritten);
            kept.map(|entry| (entry.term, entry.command.as_str())).collect()
        }
        // Clocks and timers change with time, not only in a handler.
        _ => return None,
    })
}
