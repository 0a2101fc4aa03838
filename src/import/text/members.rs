//! Streams the members of a JSON object or the elements of an array as raw text slices.
//!
//! Only one value is examined at a time, so even a large file needs no extra memory. Nested values are
//! skipped without recursion, so depth uses no stack. Must not depend on the meaning of the values.

use std::borrow::Cow;
use std::fmt;

use lightcone_formats::BadLog;
use serde::de::{Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};
use serde_json::value::RawValue;

/// Calls `see` with the key and raw value of each member of a JSON object.
///
/// # Errors
/// Fails if the text is not an object or `see` fails.
pub(crate) fn each_member<'a>(
    text: &'a str,
    see: impl FnMut(Cow<'a, str>, &'a str) -> Result<(), String>,
) -> Result<(), JsonError> {
    let mut reader = serde_json::Deserializer::from_str(text);
    let mut said = None;
    let done = reader.deserialize_map(Members { see, message: &mut said });
    broken(done.and_then(|()| reader.end()), said)
}

/// Calls `see` with the raw text of each element of a JSON array.
///
/// # Errors
/// Fails if the text is not an array or `see` fails.
pub(crate) fn each_element<'a>(
    text: &'a str,
    see: impl FnMut(&'a str) -> Result<(), String>,
) -> Result<(), JsonError> {
    let mut reader = serde_json::Deserializer::from_str(text);
    let mut said = None;
    let done = reader.deserialize_seq(Elements { see, message: &mut said });
    broken(done.and_then(|()| reader.end()), said)
}

/// Returns the text of a JSON string, number or boolean, or `None` for an object, array or null.
pub(crate) fn scalar(text: &str) -> Option<Cow<'_, str>> {
    match text.as_bytes().first()? {
        b'"' => string(text),
        b'{' | b'[' | b'n' => None,
        _ => Some(Cow::Borrowed(text)),
    }
}

/// Unquotes and unescapes a JSON string, or returns `None` for any other value.
pub(crate) fn string(text: &str) -> Option<Cow<'_, str>> {
    let inside = text.strip_circumfix('"', '"')?;
    if inside.contains('\\') {
        serde_json::from_str(text).ok().map(Cow::Owned)
    } else {
        Some(Cow::Borrowed(inside))
    }
}

/// Returns the byte offset of the subslice `piece` within `whole`.
pub(crate) fn offset(whole: &str, piece: &str) -> usize {
    piece.as_ptr().addr().saturating_sub(whole.as_ptr().addr()).min(whole.len())
}

/// Incrementally computes the line numbers of successive subslices of a text.
pub(crate) struct Lines<'a> {
    whole: &'a str,
    line: u32,
    /// The byte offset at which the next line starts, if there is one.
    next: Option<usize>,
}

impl<'a> Lines<'a> {
    /// Creates a line counter for `whole`, starting at line 1.
    pub(crate) fn of(whole: &'a str) -> Self {
        Self { whole, line: 1, next: begin_of_next(whole, 0) }
    }

    /// Returns the line on which the subslice `piece` starts. Calls must be made in text order.
    pub(crate) fn of_piece(&mut self, piece: &str) -> u32 {
        let at = offset(self.whole, piece);
        while let Some(next) = self.next.filter(|&next| next <= at) {
            self.line += 1;
            self.next = begin_of_next(self.whole, next);
        }
        self.line
    }

    /// Returns the line number of a string that was deserialised from the JSON text. A string that contained
    /// escapes was copied and cannot be located, so the previously returned line number is used.
    pub(crate) fn of_text(&mut self, text: &str) -> u32 {
        if self.whole.as_bytes().as_ptr_range().contains(&text.as_ptr()) {
            self.of_piece(text)
        } else {
            self.line
        }
    }
}

/// Returns the byte offset after the first newline at or after `from`.
fn begin_of_next(whole: &str, from: usize) -> Option<usize> {
    // Search in chunks, since a whole file may be one line and browsers switch to optimised code only between
    // calls.
    const PIECE: usize = 1 << 12;
    let piece = whole.as_bytes().get(from..)?.chunks(PIECE).position(|piece| piece.contains(&b'\n'))?;
    let from = whole.ceil_char_boundary(from + piece * PIECE);
    Some(from + whole[from..].find('\n')? + 1)
}

/// An error that stopped the iteration over a JSON object or array.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum JsonError {
    /// Invalid JSON: the 1-based line and column, and the error message.
    Json(usize, usize, String),
    /// An error returned by the caller's callback.
    Said(String),
}

impl fmt::Display for JsonError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Json(line, column, why) => {
                write!(f, "line {line}, column {column}: this is not the JSON that was expected ({why})")
            }
            Self::Said(why) => f.write_str(why),
        }
    }
}

impl JsonError {
    fn of(error: &serde_json::Error) -> Self {
        let text = error.to_string();
        let why = text.split(" at line ").next().unwrap_or_default();
        let why = match why.starts_with("control character") {
            true => "a string is cut off, or holds a line break or another control character",
            false => why,
        };
        Self::Json(error.line(), error.column(), why.to_owned())
    }

    /// Adds `lines` to the error's line number, for JSON that starts later in a file.
    pub(crate) fn offset_lines(self, lines: u32) -> Self {
        match self {
            Self::Json(line, column, why) => Self::Json(line + lines as usize, column, why),
            Self::Said(why) => Self::Said(why),
        }
    }
}

/// Converts a JSON error to an import error with its line and column.
pub(crate) fn bad_json(error: &serde_json::Error) -> BadLog {
    BadLog(JsonError::of(error).to_string())
}

fn broken(done: serde_json::Result<()>, message: Option<String>) -> Result<(), JsonError> {
    match (done, message) {
        (_, Some(why)) => Err(JsonError::Said(why)),
        (Ok(()), None) => Ok(()),
        (Err(error), None) => Err(JsonError::of(&error)),
    }
}

/// A deserialised string that borrows from the input unless it contains escapes.
struct Name<'a>(Cow<'a, str>);

impl<'de> Deserialize<'de> for Name<'de> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Text;
        impl<'de> Visitor<'de> for Text {
            type Value = Cow<'de, str>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a string")
            }

            fn visit_borrowed_str<E>(self, text: &'de str) -> Result<Self::Value, E> {
                Ok(Cow::Borrowed(text))
            }

            fn visit_str<E>(self, text: &str) -> Result<Self::Value, E> {
                Ok(Cow::Owned(text.to_owned()))
            }
        }
        deserializer.deserialize_str(Text).map(Self)
    }
}

/// Deserialises a nullable string without copying, which serde does not do by default inside an `Option`.
pub(crate) fn borrowed<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Cow<'de, str>>, D::Error> {
    Ok(Option::deserialize(from)?.map(|Name(text)| text))
}

struct Members<'s, F> {
    see: F,
    message: &'s mut Option<String>,
}

impl<'de, F: FnMut(Cow<'de, str>, &'de str) -> Result<(), String>> Visitor<'de> for Members<'_, F> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<(), A::Error> {
        while let Some(Name(name)) = map.next_key()? {
            let value: &RawValue = map.next_value()?;
            if let Err(why) = (self.see)(name, value.get()) {
                *self.message = Some(why);
                return Err(serde::de::Error::custom("stopped"));
            }
        }
        Ok(())
    }
}

struct Elements<'s, F> {
    see: F,
    message: &'s mut Option<String>,
}

impl<'de, F: FnMut(&'de str) -> Result<(), String>> Visitor<'de> for Elements<'_, F> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an array")
    }

    fn visit_seq<A: SeqAccess<'de>>(mut self, mut seq: A) -> Result<(), A::Error> {
        while let Some(value) = seq.next_element::<&RawValue>()? {
            if let Err(why) = (self.see)(value.get()) {
                *self.message = Some(why);
                return Err(serde::de::Error::custom("stopped"));
            }
        }
        Ok(())
    }
}

/// Returns the raw value of an object's member, or `None` if it is missing or the text is not an object.
pub(crate) fn member<'a>(object: &'a str, wanted: &str) -> Option<&'a str> {
    let mut found = None;
    let _no_object = each_member(object, |name, value| {
        if name == wanted {
            found = Some(value);
        }
        Ok(())
    });
    found
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    fn members(text: &str) -> Result<Vec<String>, JsonError> {
        let mut found = Vec::new();
        each_member(text, |name, value| {
            found.push(format!("{name}={value}"));
            Ok(())
        })?;
        Ok(found)
    }

    #[test]
    fn values_inside_a_json_object_or_array_are_returned_as_unparsed_text() {
        let found =
            members(" {\"a\": 1, \"b\\u0063\":[1, {\"x\": 2}],\n\"c\":\"q\\\"\"} ").expect("an object");
        assert_eq!(found, ["a=1", "bc=[1, {\"x\": 2}]", "c=\"q\\\"\""]);
        let text = "[1,\n  {\"a\":2}]";
        let (mut places, mut lines) = (Vec::new(), Lines::of(text));
        let done = each_element(text, |piece| {
            places.push((lines.of_piece(piece), offset(text, piece)));
            Ok(())
        });
        assert_eq!((done, places), (Ok(()), vec![(1, 1), (2, 6)]));
        assert_eq!(scalar("\"a\\n\"").as_deref(), Some("a\n"));
        assert_eq!(
            [scalar("17"), scalar("true"), scalar("null"), scalar("[1]")].map(|it| it.is_some()),
            [true, true, false, false]
        );
    }

    #[test]
    fn deeply_nested_json_does_not_overflow_the_stack() {
        let deep = format!("{{\"a\":{}{}}}", "[".repeat(1 << 20), "]".repeat(1 << 20));
        assert_eq!(members(&deep).map(|found| found.len()), Ok(1));
        assert_matches!(
            members("{\"a\":1,\n\"b\":}"),
            Err(JsonError::Json(2, 5, _)),
            "{:?}",
            members("{\"a\":1,\n\"b\":}")
        );
        assert_matches!(members("[]"), Err(JsonError::Json(..)));
        assert_matches!(members("{} x"), Err(JsonError::Json(..)));
        assert_eq!(each_element("[1]", |_| Err("no".to_owned())), Err(JsonError::Said("no".to_owned())));
    }
}
