//! EDN and JSON values, normalised so that `==` implements equality as the EDN specification defines it.
//!
//! Lists equal vectors, maps and sets are unordered, and `1N` equals `1`. `1`, `1.0`, `"1"` and `:1` are all
//! different.
//!
//! Source: edn-format/edn, `README.md`.

mod parser;
#[cfg(test)]
mod tests;

use std::fmt;

pub(super) use parser::Parser;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Edn {
    #[default]
    Nil,
    Int(i64),
    Text(Box<str>),
    /// A keyword, without its leading colon.
    Keyword(Box<str>),
    /// A boolean or a short float, written identically in EDN and JSON.
    Literal(Box<str>),
    /// A symbol, character, set, tagged element or other number, as canonical text.
    Other(Box<str>),
    List(Vec<Self>),
    /// A map, with its entries sorted by key.
    Map(Vec<(Self, Self)>),
}

impl Edn {
    pub(super) fn pair(first: Self, second: Self) -> Self {
        Self::List(vec![first, second])
    }

    /// Returns the elements of a list, or an empty slice for any other value.
    pub(super) fn items(&self) -> &[Self] {
        if let Self::List(items) = self { items } else { &[] }
    }

    pub(super) fn is_nil(&self) -> bool {
        *self == Self::Nil
    }

    /// Returns whether the value is a map or a set.
    pub(super) fn is_unordered(&self) -> bool {
        matches!(self, Self::Map(_)) || matches!(self, Self::Other(text) if text.starts_with("#{"))
    }

    pub(super) fn is_collection(&self) -> bool {
        matches!(self, Self::List(_)) || self.is_unordered()
    }

    /// Formats the value for a label or name, without quotes on strings or colons on keywords.
    pub(super) fn shown(&self) -> String {
        match self {
            Self::Text(text) | Self::Keyword(text) => text.to_string(),
            Self::List(items) => format!("[{}]", items.iter().map(Self::shown).collect::<Vec<_>>().join(" ")),
            _ => self.to_string(),
        }
    }

    /// Returns the number of nested elements, including the value itself, and the total bytes of their text.
    pub(super) fn size(&self) -> (usize, usize) {
        let add = |(parts, bytes), it: &Self| {
            let more = it.size();
            (parts + more.0, bytes + more.1)
        };
        match self {
            Self::Nil => (1, 0),
            Self::Int(number) => (1, number.unsigned_abs().max(1).ilog10() as usize + 1),
            Self::Text(text) | Self::Keyword(text) | Self::Literal(text) | Self::Other(text) => {
                (1, text.len())
            }
            Self::List(items) => items.iter().fold((1, 0), add),
            Self::Map(pairs) => pairs.iter().flat_map(|(key, value)| [key, value]).fold((1, 0), add),
        }
    }
}

/// Formats the value as EDN. Different values produce different text.
impl fmt::Display for Edn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut all = |open, items: &mut dyn Iterator<Item = &Self>, close| {
            f.write_str(open)?;
            for (index, item) in items.enumerate() {
                write!(f, "{}{item}", if index > 0 { " " } else { "" })?;
            }
            f.write_str(close)
        };
        match self {
            Self::List(items) => all("[", &mut items.iter(), "]"),
            Self::Map(pairs) => all("{", &mut pairs.iter().flat_map(|(key, value)| [key, value]), "}"),
            Self::Nil => f.write_str("nil"),
            Self::Int(number) => write!(f, "{number}"),
            Self::Text(text) => write!(f, "{}", serde_json::Value::from(&**text)),
            Self::Keyword(name) => write!(f, ":{name}"),
            Self::Literal(text) | Self::Other(text) => f.write_str(text),
        }
    }
}
