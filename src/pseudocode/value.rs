//! The values of the language. They are immutable and shared, so a copy costs nothing until it changes.

use std::cmp::Ordering;
use std::sync::Arc;

use lightcone_engine::sim::Word;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::Algorithm;
use crate::limits::{MAX_ITEMS, MAX_VALUE_DEPTH};
use crate::syntax::Name;

/// The number of characters after which a displayed value is cut off.
const MAX_SHOWN: usize = 120;

/// A value. The order of the variants is part of the language, and of the encoding of messages.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Value {
    #[default]
    None,
    Bool(bool),
    Number(i64),
    Word(Text),
    Node(u16),
    Tuple(Items),
    List(Items),
    /// The items are sorted and distinct.
    Set(Items),
    /// Keys alternate with their values, and are sorted and distinct.
    Map(Items),
    /// Like a map whose keys are the numbers of the fields' names.
    Record(Items),
    /// The content of a local that has not been assigned. No expression yields it.
    #[serde(skip)]
    Unset,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Text(pub Arc<String>);

/// The items of a collection.
#[derive(Clone, Debug, Default)]
pub(crate) struct Items(Arc<Measured>);

/// Sharing lets a value double in size at no cost, so each collection knows what it would cost to traverse.
#[derive(Clone, Debug, Default)]
struct Measured {
    values: Vec<Value>,
    weight: u32,
    depth: u8,
}

impl Measured {
    fn measure(&mut self) {
        (self.weight, self.depth) = (self.values.len() as u32, 1);
        for inner in self.values.iter().filter_map(Value::items) {
            self.weight = self.weight.saturating_add(inner.0.weight);
            self.depth = self.depth.max(inner.0.depth.saturating_add(1));
        }
    }
}

impl Items {
    pub(crate) fn new(values: Vec<Value>) -> Self {
        let mut measured = Measured { values, weight: 0, depth: 0 };
        measured.measure();
        Self(Arc::new(measured))
    }

    /// Changes the items, after copying them if they are shared.
    pub(crate) fn change<T>(&mut self, change: impl FnOnce(&mut Vec<Value>) -> T) -> T {
        let measured = Arc::make_mut(&mut self.0);
        let result = change(&mut measured.values);
        measured.measure();
        result
    }

    /// Appends `value` without measuring the other items again.
    pub(crate) fn push(&mut self, value: Value) {
        let measured = Arc::make_mut(&mut self.0);
        measured.weight = measured.weight.saturating_add(value.weight());
        measured.depth = measured.depth.max(value.items().map_or(0, |it| it.0.depth).saturating_add(1));
        measured.values.push(value);
    }

    /// Returns the position of `key` among the keys of a map or a record, or else where it belongs.
    pub(crate) fn find_key(&self, key: &Value) -> Result<usize, usize> {
        self.pairs().binary_search_by(|[own, _]| own.cmp(key))
    }

    pub(crate) fn pairs(&self) -> &[[Value; 2]] {
        self.as_chunks().0
    }

    pub(crate) fn field(&self, name: Name) -> Option<&Value> {
        let is_named =
            |[key, _]: &&[Value; 2]| matches!(key, Value::Number(own) if *own == i64::from(name.0));
        self.pairs().iter().find(is_named).map(|[_, value]| value)
    }
}

impl std::ops::Deref for Items {
    type Target = [Value];

    #[inline]
    fn deref(&self) -> &[Value] {
        &self.0.values
    }
}

impl PartialEq for Items {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0) || **self == **other
    }
}

impl Eq for Items {}

impl PartialOrd for Items {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Items {
    fn cmp(&self, other: &Self) -> Ordering {
        (**self).cmp(&**other)
    }
}

impl Serialize for Items {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        (**self).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Items {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::deserialize(deserializer).map(Self::new)
    }
}

impl Serialize for Text {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for Text {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer).map(|text| Self(Arc::new(text)))
    }
}

impl Value {
    pub(crate) fn word(text: &str) -> Self {
        Self::Word(Text(Arc::new(text.to_owned())))
    }

    pub(crate) fn set(mut values: Vec<Self>) -> Self {
        values.sort();
        values.dedup();
        Self::Set(Items::new(values))
    }

    pub(crate) fn nodes(nodes: impl IntoIterator<Item = u16>) -> Self {
        Self::Set(Items::new(nodes.into_iter().map(Self::Node).collect()))
    }

    /// Builds the items of a map or a record from alternating keys and values. A repeated key keeps its last value.
    pub(crate) fn keyed(flat: Vec<Self>) -> Items {
        let (mut sorted, mut flat) = (Vec::<Self>::with_capacity(flat.len()), flat.into_iter());
        while let (Some(key), Some(value)) = (flat.next(), flat.next()) {
            match sorted.as_chunks::<2>().0.binary_search_by(|[own, _]| own.cmp(&key)) {
                Ok(index) => sorted[2 * index + 1] = value,
                Err(index) => {
                    sorted.insert(2 * index, value);
                    sorted.insert(2 * index, key);
                }
            }
        }
        Items::new(sorted)
    }

    #[inline]
    pub(crate) const fn items(&self) -> Option<&Items> {
        match self {
            Self::Tuple(it) | Self::List(it) | Self::Set(it) | Self::Map(it) | Self::Record(it) => Some(it),
            _ => None,
        }
    }

    /// Returns the number of values that this one consists of.
    #[inline]
    pub(crate) fn weight(&self) -> u32 {
        self.items().map_or(1, |it| it.0.weight.saturating_add(1))
    }

    #[inline]
    pub(crate) fn is_too_large(&self) -> bool {
        self.items().is_some_and(|it| it.0.weight > MAX_ITEMS || it.0.depth > MAX_VALUE_DEPTH)
    }

    /// Returns whether a run of `algorithm` could have made this value. An attacker's bytes may decode to any.
    pub(crate) fn is_valid(&self, algorithm: &Algorithm) -> bool {
        let has_sorted_keys =
            |it: &Items| it.len().is_multiple_of(2) && it.pairs().is_sorted_by(|one, next| one[0] < next[0]);
        let is_name = |[key, _]: &[Self; 2]| matches!(key, Self::Number(n) if (0..algorithm.names.len() as i64).contains(n));
        let is_formed = match self {
            Self::Node(node) => usize::from(*node) < algorithm.nodes.len(),
            Self::Set(items) => items.is_sorted_by(|one, next| one < next),
            Self::Map(items) => has_sorted_keys(items),
            Self::Record(items) => has_sorted_keys(items) && items.pairs().iter().all(is_name),
            _ => true,
        };
        is_formed
            && !self.is_too_large()
            && self.items().is_none_or(|it| it.iter().all(|it| it.is_valid(algorithm)))
    }

    /// Names the value's type for an error message.
    pub(crate) const fn kind(&self) -> &'static str {
        match self {
            Self::None | Self::Unset => "none",
            Self::Bool(_) => "true or false",
            Self::Number(_) => "a number",
            Self::Word(_) => "a word",
            Self::Node(_) => "a node",
            Self::Tuple(_) => "a tuple",
            Self::List(_) => "a list",
            Self::Set(_) => "a set",
            Self::Map(_) => "a map",
            Self::Record(_) => "a record",
        }
    }
}

impl Algorithm {
    /// Formats `value` for display.
    pub(crate) fn show(&self, value: &Value) -> String {
        self.show_all(std::slice::from_ref(value))
    }

    /// Formats `values` for display, separated by commas.
    pub(crate) fn show_all(&self, values: &[Value]) -> String {
        let mut text = String::new();
        self.write_all(values, &mut text);
        if let Some((end, _)) = text.char_indices().nth(MAX_SHOWN) {
            text.truncate(end);
            text.push('…');
        }
        text
    }

    /// Formats a message or an announcement, as in `Accept 1, Rome`.
    pub(crate) fn label(&self, name: &Word, values: &[Value]) -> String {
        if values.is_empty() { name.to_string() } else { format!("{name} {}", self.show_all(values)) }
    }

    fn write_all(&self, values: &[Value], text: &mut String) {
        for (index, value) in values.iter().enumerate() {
            text.push_str(if index > 0 { ", " } else { "" });
            self.write(value, text);
        }
    }

    fn write(&self, value: &Value, text: &mut String) {
        if text.len() > 4 * MAX_SHOWN {
            return;
        }
        let (items, [open, close]) = match value {
            Value::None | Value::Unset => return text.push_str("none"),
            Value::Bool(flag) => return text.push_str(if *flag { "true" } else { "false" }),
            Value::Number(number) => return text.push_str(&number.to_string()),
            Value::Word(word) => return text.push_str(&word.0),
            Value::Node(node) => return text.push_str(&self.nodes[usize::from(*node)]),
            Value::Map(items) if items.is_empty() => return text.push_str("{:}"),
            Value::Tuple(items) | Value::Record(items) => (items, ['(', ')']),
            Value::List(items) => (items, ['[', ']']),
            Value::Set(items) | Value::Map(items) => (items, ['{', '}']),
        };
        text.push(open);
        if matches!(value, Value::Map(_) | Value::Record(_)) {
            for (index, [key, item]) in items.pairs().iter().enumerate() {
                text.push_str(if index > 0 { ", " } else { "" });
                match (value, key) {
                    (Value::Record(_), Value::Number(name)) => text.push_str(&self.names[*name as usize]),
                    _ => self.write(key, text),
                }
                text.push_str(": ");
                self.write(item, text);
            }
        } else {
            self.write_all(items, text);
        }
        text.push(close);
    }

    /// Returns the number that selects the colour of `value`. The text's words get different ones.
    pub(crate) fn colour(&self, value: &Value) -> Option<u32> {
        match value {
            Value::Number(number) => u32::try_from(*number).ok().filter(|it| *it > 0),
            Value::Word(word) => Some(1 + self.words.iter().position(|it| it == word)? as u32),
            Value::Node(node) => Some(1 + u32::from(*node)),
            // A word in a tuple is usually the value that matters, as in `(ballot, "Rome")`.
            Value::Tuple(items) => self.colour_of_all(items),
            _ => None,
        }
    }

    pub(crate) fn colour_of_all(&self, values: &[Value]) -> Option<u32> {
        self.colour(values.iter().find(|it| matches!(it, Value::Word(_))).or(values.first())?)
    }
}
