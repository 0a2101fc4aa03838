//! Run-time values: owned trees, and references represented as paths into them.
//!
//! A value without references can be cloned, compared, displayed and stored, so a node's state is plain data.

use std::cmp::Ordering;
use std::time::Duration;

use crate::iter::Iter;
use crate::machine::TypeArguments;

/// A run-time value of the interpreted program.
#[derive(Clone, Debug, Default)]
pub enum Value {
    /// A placeholder for a value that has been moved or is not yet initialised.
    #[default]
    Gone,
    /// An integer of any type, a `char` as its code point, or a `Duration` in nanoseconds.
    Int(i128),
    /// A floating-point number. Create it with [`Value::float`].
    Float(f64),
    /// A `bool`.
    Bool(bool),
    /// A `&str` or a `String`.
    Str(std::sync::Arc<str>),
    /// A tuple, struct, array, vector, queue or heap, a set as its sorted elements, or a map as its sorted
    /// key-value pairs.
    List(Vec<Value>),
    /// An enum value: the variant's index in declaration order, and its fields. `None`, `Ok` and `Less` have
    /// index 0; `Some` and `Err` have index 1.
    Variant(u16, Vec<Value>),
    /// A reference.
    #[doc(hidden)]
    Ref(Place),
    /// An iterator with its current state.
    #[doc(hidden)]
    Iter(Box<Iter>),
    /// A closure with its captured values.
    #[doc(hidden)]
    Closure(Box<Closure>),
}

/// A closure at run time: the index of its code, the stack frame that created it, and its captured values.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct Closure {
    pub(crate) id: u32,
    pub(crate) frame: u32,
    /// The call that created the closure, as (index in the call stack, unique call ID).
    pub(crate) made_in: (u16, u32),
    /// The captured values, in the order of the closure's capture list.
    pub(crate) captured: Vec<Value>,
    /// The type arguments of the generic function that created the closure, if any.
    pub(crate) type_arguments: Option<TypeArguments>,
}

/// Maximum length of the path of indices in a `Place`.
const DEPTH: usize = 10;

/// The location of a value: a stack slot and a path of field or element indices within it. May also denote a
/// subslice of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub struct Place {
    pub(crate) root: u16,
    length: u8,
    pub(crate) is_slice: bool,
    pub(crate) start: u16,
    pub(crate) end: u16,
    path: [u16; DEPTH],
}

impl Place {
    pub(crate) fn slot(root: usize) -> Self {
        Self { root: root as u16, length: 0, is_slice: false, start: 0, end: 0, path: [0; DEPTH] }
    }

    pub(crate) fn path(&self) -> &[u16] {
        &self.path[..usize::from(self.length)]
    }

    /// Returns the location of the field or element with index `part`, or `None` if the path would be too
    /// long.
    pub(crate) fn part(mut self, part: usize) -> Option<Self> {
        let part = if self.is_slice { part + usize::from(self.start) } else { part };
        *self.path.get_mut(usize::from(self.length))? = u16::try_from(part).ok()?;
        self.length += 1;
        self.is_slice = false;
        Some(self)
    }

    /// Returns the location of the subslice `start..end` of the list at this location.
    pub(crate) fn slice(mut self, start: usize, end: usize) -> Self {
        let first = if self.is_slice { self.start } else { 0 };
        self.start = first + start as u16;
        self.end = first + end as u16;
        self.is_slice = true;
        self
    }
}

impl Value {
    /// Returns the unit value, `()`.
    #[must_use]
    pub fn unit() -> Self {
        Self::List(Vec::new())
    }

    /// Creates an `Option` value.
    #[must_use]
    pub fn option(value: Option<Self>) -> Self {
        value.map_or(Self::Variant(0, Vec::new()), |value| Self::Variant(1, vec![value]))
    }

    /// Creates a float value. NaNs are canonicalised, because their bit patterns differ between platforms.
    #[must_use]
    pub fn float(number: f64) -> Self {
        Self::Float(if number.is_nan() { f64::from_bits(0x7ff8 << 48) } else { number })
    }

    /// Creates a `char` value.
    #[must_use]
    pub fn letter(letter: char) -> Self {
        Self::Int(u32::from(letter).into())
    }

    /// Creates a `Duration` value.
    #[must_use]
    pub fn duration(time: Duration) -> Self {
        Self::Int(time.as_nanos().cast_signed())
    }

    /// Returns the variant index of an enum value, or 0 for any other value.
    pub(crate) fn tag(&self) -> u16 {
        if let Self::Variant(tag, _) = self { *tag } else { 0 }
    }

    pub(crate) fn ordering(order: Ordering) -> Self {
        Self::Variant((order as i8 + 1) as u16, Vec::new())
    }

    /// Creates a list of integers.
    #[must_use]
    pub fn numbers(numbers: &[u64]) -> Self {
        Self::List(numbers.iter().map(|&number| Self::Int(number.into())).collect())
    }

    /// Returns the value as a `u64`, or `None` if it is not an integer in that range.
    #[must_use]
    pub fn number(&self) -> Option<u64> {
        if let Self::Int(value) = self { (*value).try_into().ok() } else { None }
    }

    /// Returns the elements or fields of a list, tuple, struct or enum value. Other values have none.
    #[must_use]
    pub fn parts(&self) -> &[Self] {
        match self {
            Self::List(parts) | Self::Variant(_, parts) => parts,
            _ => &[],
        }
    }

    pub(crate) fn parts_mut(&mut self) -> Option<&mut Vec<Self>> {
        match self {
            Self::List(parts) | Self::Variant(_, parts) => Some(parts),
            _ => None,
        }
    }

    /// Encodes the value as integers and appends them to `into`, for use as a lookup key. Different values of
    /// one type get different keys. Returns `false` if some part cannot be encoded, such as a string or
    /// reference.
    pub(crate) fn encode_key(&self, into: &mut Vec<i128>) -> bool {
        match self {
            Self::Int(number) => into.push(*number),
            Self::Float(number) => into.push(number.to_bits().into()),
            Self::Bool(value) => into.push((*value).into()),
            Self::List(parts) => {
                into.push(parts.len() as i128);
                return parts.iter().all(|part| part.encode_key(into));
            }
            Self::Variant(tag, parts) => {
                into.push((*tag).into());
                return parts.iter().all(|part| part.encode_key(into));
            }
            _ => return false,
        }
        true
    }

    /// Returns the size of the value: the number of values nested in it, plus one for itself.
    #[must_use]
    pub fn weight(&self) -> usize {
        match self {
            Self::Iter(iter) => 1 + iter.weight(),
            Self::Closure(closure) => 1 + closure.captured.iter().map(Self::weight).sum::<usize>(),
            _ => {
                1 + self
                    .parts()
                    .iter()
                    .map(|part| if part.parts().is_empty() { 1 } else { part.weight() })
                    .sum::<usize>()
            }
        }
    }
}

/// Converts a code point to a `char`, or to the replacement character if it is invalid.
#[must_use]
pub fn letter(code: i128) -> char {
    u32::try_from(code).ok().and_then(char::from_u32).unwrap_or(char::REPLACEMENT_CHARACTER)
}

/// Structural equality that does not follow references. Floats are compared by their bits.
impl PartialEq for Value {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Int(a), Self::Int(b)) => a == b,
            (Self::Float(a), Self::Float(b)) => a.to_bits() == b.to_bits(),
            (Self::Bool(a), Self::Bool(b)) => a == b,
            (Self::Str(a), Self::Str(b)) => a == b,
            (Self::List(a), Self::List(b)) => a == b,
            (Self::Variant(a, one), Self::Variant(b, other)) => a == b && one == other,
            (Self::Ref(a), Self::Ref(b)) => a == b,
            _ => false,
        }
    }
}

/// Formats a value compactly for display in a run, for example `[1 2 3]`.
impl std::fmt::Display for Value {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Int(number) => write!(f, "{number}"),
            Self::Float(number) => write!(f, "{number:?}"),
            Self::Bool(value) => write!(f, "{value}"),
            Self::Str(text) => f.write_str(text),
            Self::List(parts) => {
                f.write_str("[")?;
                for (index, part) in parts.iter().enumerate() {
                    write!(f, "{}{part}", if index > 0 { " " } else { "" })?;
                }
                f.write_str("]")
            }
            Self::Variant(tag, parts) => {
                write!(f, "{tag}")?;
                parts.iter().try_for_each(|part| write!(f, " {part}"))
            }
            Self::Gone | Self::Ref(_) | Self::Iter(_) | Self::Closure(_) => f.write_str("…"),
        }
    }
}
