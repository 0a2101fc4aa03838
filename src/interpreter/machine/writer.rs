//! Formats a single value according to its type, as `{}` or `{:?}` would, with width and precision.

use super::Machine;
use super::arithmetic::duration;
use crate::builtin::{BOOL_ERROR, CHAR, DURATION, FLOAT_ERROR, FLOAT32, FORMAT_ERROR, HEAP, INT_ERROR};
use crate::declarations::{DEBUG, Kind};
use crate::ir::{Align, Style};
use crate::iter::hash_order;
use crate::types::Ty;
use crate::value::{Value, letter};

/// An output buffer for formatted values, with the current format options.
pub(super) struct Writer {
    pub(super) text: String,
    /// Length in bytes beyond which no further values are written.
    pub(super) limit: usize,
    /// Whether the output becomes a string that the program can read. If so, hash collections are written in
    /// iteration order rather than sorted.
    pub(super) is_value: bool,
    pub(super) style: Style<usize>,
    /// Values whose user-defined `Debug` output has yet to be inserted, as (byte offset in `text`, value,
    /// type).
    pub(super) deferred: Vec<(usize, Value, Ty)>,
}

impl Writer {
    pub(super) fn is_full(&self) -> bool {
        self.text.len() > self.limit
    }

    /// Writes `text` padded to the format width. `usual` is the default alignment.
    fn pad(&mut self, text: &str, usual: Align) {
        let missing = self.style.width.map_or(0, |width| width.saturating_sub(text.chars().count()));
        let before = match self.style.align.unwrap_or(usual) {
            Align::Left => 0,
            Align::Centre => missing / 2,
            Align::Right => missing,
        };
        let (fill, max) = (self.style.fill.unwrap_or(' '), self.limit + 1);
        self.text.extend(std::iter::repeat_n(fill, before.min(max)));
        self.text += text;
        self.text.extend(std::iter::repeat_n(fill, (missing - before).min(max)));
    }

    /// Writes a padded string, truncated to the number of characters given by the format precision.
    fn write_str(&mut self, text: &str) {
        let end = self.style.precision.and_then(|max| text.char_indices().nth(max));
        self.pad(end.map_or(text, |(end, _)| &text[..end]), Align::Left);
    }

    fn number(&mut self, text: &str) {
        let (sign, digits) = match text.strip_prefix('-') {
            Some(digits) => ("-", digits),
            None => (if self.style.has_sign && text != "NaN" { "+" } else { "" }, text),
        };
        let width = self.style.width.filter(|_| self.style.has_zeros).unwrap_or(0);
        let zeros = "0".repeat(width.saturating_sub(sign.len() + digits.len()));
        self.pad(&[sign, &zeros, digits].concat(), Align::Right);
    }
}

impl Machine<'_> {
    /// Formats a value that has no user-defined `Display` implementation. Stops once the writer is full.
    pub(super) fn write(&self, value: &Value, ty: &Ty, into: &mut Writer) {
        if into.is_full() {
            return;
        }
        // Format arguments are borrowed, so the value may be a reference whatever its type says.
        let (ty, Style { is_debug, precision, .. }) = (ty.pointee(), into.style);
        match (value, ty) {
            _ if is_debug && self.program.declarations.written(ty, DEBUG).is_some() => {
                into.deferred.push((into.text.len(), value.clone(), ty.clone()));
            }
            (Value::Ref(place), Ty::Slice(of) | Ty::Array(of, _)) if place.is_slice => {
                self.write_all(("[", "]"), self.items(*place).iter().map(|it| (it, &**of)), into);
            }
            (Value::Ref(place), _) => self.write(self.value_at(*place), ty, into),
            (Value::Str(text), _) if is_debug => into.text += &format!("{text:?}"),
            (Value::Str(text), _) => into.write_str(text),
            (Value::Bool(truth), _) => into.write_str(&truth.to_string()),
            (Value::Float(number), _) => into.number(&match precision {
                Some(digits) => format!("{number:.digits$}"),
                None if ty.is(FLOAT32) && is_debug => format!("{:?}", *number as f32),
                None if ty.is(FLOAT32) => (*number as f32).to_string(),
                None if is_debug => format!("{number:?}"),
                None => number.to_string(),
            }),
            (Value::Int(code), _) if ty.is(CHAR) && is_debug => into.text += &format!("{:?}", letter(*code)),
            (Value::Int(code), _) if ty.is(CHAR) => into.write_str(&letter(*code).to_string()),
            (Value::Int(nanos), _) if ty.is(DURATION) => {
                let (time, sign) = (duration(*nanos), if into.style.has_sign { "+" } else { "" });
                let text = match precision {
                    Some(digits) => format!("{sign}{time:.digits$?}"),
                    None => format!("{sign}{time:?}"),
                };
                into.pad(&text, Align::Left);
            }
            (Value::Int(number), _) => into.number(&number.to_string()),
            (Value::List(parts), Ty::Tuple(_)) if parts.is_empty() => into.write_str("()"),
            (Value::List(parts), Ty::Tuple(types)) => {
                let close = if parts.len() == 1 { ",)" } else { ")" };
                self.write_all(("(", close), parts.iter().zip(types), into);
            }
            (Value::List(parts), Ty::Array(of, _) | Ty::Slice(of)) => {
                self.write_all(("[", "]"), parts.iter().map(|it| (it, &**of)), into);
            }
            (_, Ty::Named(name, args)) => self.write_named(value, name, args, into),
            _ => into.text += &value.to_string(),
        }
    }

    fn write_named(&self, value: &Value, name: &str, args: &[Ty], into: &mut Writer) {
        let (parts, is_hashed) = (value.parts(), into.is_value && name.starts_with("Hash"));
        let order = || -> Box<dyn Iterator<Item = usize>> {
            if is_hashed { Box::new(hash_order(parts.len())) } else { Box::new(0..parts.len()) }
        };
        match name {
            "Vec" | "VecDeque" | HEAP => {
                self.write_all(("[", "]"), parts.iter().map(|it| (it, &args[0])), into);
            }
            "BTreeSet" | "HashSet" => {
                self.write_all(("{", "}"), order().map(|at| (&parts[at], &args[0])), into);
            }
            "BTreeMap" | "HashMap" => {
                into.text += "{";
                for (index, at) in order().take(into.limit).enumerate() {
                    into.text += if index > 0 { ", " } else { "" };
                    self.write(&parts[at].parts()[0], &args[0], into);
                    into.text += ": ";
                    self.write(&parts[at].parts()[1], &args[1], into);
                }
                into.text += "}";
            }
            "Range" | "RangeInclusive" | "RangeFrom" => {
                self.write(&parts[0], &args[0], into);
                into.text += if name == "RangeInclusive" { "..=" } else { ".." };
                parts[1..].iter().for_each(|end| self.write(end, &args[0], into));
            }
            "TryFromIntError" => match (into.style.is_debug, matches!(value, Value::Variant(1, _))) {
                (true, true) => into.text += "TryFromIntError(PosOverflow)",
                (true, false) => into.text += "TryFromIntError(NegOverflow)",
                (false, true) => into.write_str("number too large to fit in target type"),
                (false, false) => into.write_str("number too small to fit in target type"),
            },
            FORMAT_ERROR => into.text += "Error",
            INT_ERROR | FLOAT_ERROR | BOOL_ERROR if into.style.is_debug => into.text += &parts[1].to_string(),
            INT_ERROR | FLOAT_ERROR | BOOL_ERROR => into.write_str(&parts[0].to_string()),
            _ => self.write_derived(value, name, args, into),
        }
    }

    /// Formats a struct or enum variant as `derive(Debug)` would.
    fn write_derived(&self, value: &Value, name: &str, args: &[Ty], into: &mut Writer) {
        let Some(own) = self.program.declarations.types.get(name) else { return };
        let Some(variant) = own.variants.get(usize::from(value.tag())) else { return };
        into.text += &crate::text::demangle(&variant.name);
        match variant.kind {
            _ if variant.fields.is_empty() && into.is_value => {}
            Kind::Unit => {}
            Kind::Tuple => {
                let types: Vec<Ty> = variant
                    .fields
                    .iter()
                    .map(|(_, ty)| self.program.declarations.normalised(own.with(ty, args)))
                    .collect();
                self.write_all(("(", ")"), value.parts().iter().zip(&types), into);
            }
            Kind::Named => {
                for (index, (part, (field, ty))) in value.parts().iter().zip(&variant.fields).enumerate() {
                    into.text += if index > 0 { ", " } else { " { " };
                    into.text += &format!("{}: ", field.trim_prefix("r#"));
                    self.write(part, &self.program.declarations.normalised(own.with(ty, args)), into);
                }
                into.text += " }";
            }
        }
    }

    fn write_all<'v>(
        &self,
        (open, close): (&str, &str),
        parts: impl Iterator<Item = (&'v Value, &'v Ty)>,
        into: &mut Writer,
    ) {
        into.text += open;
        for (index, (part, ty)) in parts.enumerate() {
            if into.is_full() {
                return;
            }
            into.text += if index > 0 { ", " } else { "" };
            self.write(part, ty, into);
        }
        into.text += close;
    }
}
