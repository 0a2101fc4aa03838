//! Values as the running program has them: owned trees, and references that are paths into them.
//!
//! A value that holds no reference can be cloned, compared, shown and kept, so a node's memory is plain data.

use std::cmp::Ordering;
use std::time::Duration;

use crate::iter::Iter;
use crate::machine::TypeArguments;

/// A value of the learner's program.
#[derive(Clone, Debug, Default)]
pub enum Value {
    /// It was moved away, or is not set yet.
    #[default]
    Gone,
    /// A whole number of any kind, the code of a `char`, or the nanoseconds of a `Duration`.
    Int(i128),
    /// An `f64`, made by [`Value::float`].
    Float(f64),
    /// A truth value.
    Bool(bool),
    /// A `&str` or a `String`.
    Str(std::sync::Arc<str>),
    /// A tuple, struct, array, vector, queue, heap, set (in order) or map (pairs in order).
    List(Vec<Value>),
    /// A variant of an enum, by its place in the declaration, and what it holds. `None` is 0 and `Some` is 1, `Ok` is 0
    /// and `Err` is 1, `Less` is 0.
    Variant(u16, Vec<Value>),
    /// A reference.
    #[doc(hidden)]
    Ref(Place),
    /// An iterator that is under way.
    #[doc(hidden)]
    Iter(Box<Iter>),
    /// A closure: which, the frame it was made in, and what it took along.
    #[doc(hidden)]
    Closure(Box<Closure>),
}

/// A closure that can be called.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct Closure {
    pub(crate) id: u32,
    pub(crate) frame: u32,
    /// The call that the frame is of: how many were under way, and its number.
    pub(crate) made_in: (u16, u32),
    /// What it took along, in the order of its captures.
    pub(crate) taken: Vec<Value>,
    /// Those of the generic function that made it.
    pub(crate) type_arguments: Option<TypeArguments>,
}

/// How many steps a path may have.
const DEPTH: usize = 10;

/// Where a value is: a slot of the stack, and from there which part of which part. It may stand for a stretch of a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub struct Place {
    pub(crate) root: u16,
    length: u8,
    pub(crate) is_stretch: bool,
    pub(crate) start: u16,
    pub(crate) end: u16,
    path: [u16; DEPTH],
}

impl Place {
    pub(crate) fn slot(root: usize) -> Self {
        Self { root: root as u16, length: 0, is_stretch: false, start: 0, end: 0, path: [0; DEPTH] }
    }

    pub(crate) fn path(&self) -> &[u16] {
        &self.path[..usize::from(self.length)]
    }

    /// The place of a part, or nothing if that is nested too deeply.
    pub(crate) fn part(mut self, part: usize) -> Option<Self> {
        let part = if self.is_stretch { part + usize::from(self.start) } else { part };
        *self.path.get_mut(usize::from(self.length))? = u16::try_from(part).ok()?;
        self.length += 1;
        self.is_stretch = false;
        Some(self)
    }

    /// A stretch of the list that stands here.
    pub(crate) fn stretch(mut self, start: usize, end: usize) -> Self {
        let first = if self.is_stretch { self.start } else { 0 };
        self.start = first + start as u16;
        self.end = first + end as u16;
        self.is_stretch = true;
        self
    }
}

impl Value {
    /// `()`.
    #[must_use]
    pub fn unit() -> Self {
        Self::List(Vec::new())
    }

    /// An `Option`.
    #[must_use]
    pub fn option(value: Option<Self>) -> Self {
        value.map_or(Self::Variant(0, Vec::new()), |value| Self::Variant(1, vec![value]))
    }

    /// An `f64`. Every NaN gets the same bits, since platforms differ in them.
    #[must_use]
    pub fn float(number: f64) -> Self {
        Self::Float(if number.is_nan() { f64::from_bits(0x7ff8 << 48) } else { number })
    }

    /// A `char`.
    #[must_use]
    pub fn letter(letter: char) -> Self {
        Self::Int(u32::from(letter).into())
    }

    /// A `Duration`.
    #[must_use]
    pub fn duration(time: Duration) -> Self {
        Self::Int(time.as_nanos().cast_signed())
    }

    /// The place of its variant; 0 for a struct.
    pub(crate) fn tag(&self) -> u16 {
        if let Self::Variant(tag, _) = self { *tag } else { 0 }
    }

    pub(crate) fn ordering(order: Ordering) -> Self {
        Self::Variant((order as i8 + 1) as u16, Vec::new())
    }

    /// A list of whole numbers.
    #[must_use]
    pub fn numbers(numbers: &[u64]) -> Self {
        Self::List(numbers.iter().map(|&number| Self::Int(number.into())).collect())
    }

    /// The whole number that it is, if it is one.
    #[must_use]
    pub fn number(&self) -> Option<u64> {
        if let Self::Int(value) = self { (*value).try_into().ok() } else { None }
    }

    /// Its parts: of a list, tuple, struct or variant.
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

    /// Writes it as numbers that no other value of its type has; says whether that can be done.
    pub(crate) fn spell(&self, into: &mut Vec<i128>) -> bool {
        match self {
            Self::Int(number) => into.push(*number),
            Self::Float(number) => into.push(number.to_bits().into()),
            Self::Bool(value) => into.push((*value).into()),
            Self::List(parts) => {
                into.push(parts.len() as i128);
                return parts.iter().all(|part| part.spell(into));
            }
            Self::Variant(tag, parts) => {
                into.push((*tag).into());
                return parts.iter().all(|part| part.spell(into));
            }
            _ => return false,
        }
        true
    }

    /// How many values it is made of, itself included.
    #[must_use]
    pub fn weight(&self) -> usize {
        match self {
            Self::Iter(iter) => 1 + iter.weight(),
            Self::Closure(closure) => 1 + closure.taken.iter().map(Self::weight).sum::<usize>(),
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

/// The `char` with this code.
#[must_use]
pub fn letter(code: i128) -> char {
    u32::try_from(code).ok().and_then(char::from_u32).unwrap_or(char::REPLACEMENT_CHARACTER)
}

/// Compares what holds no references, and floats by their bits.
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

/// For a run's record: a list in `[…]`, a number as it is.
impl std::fmt::Display for Value {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Int(number) => write!(f, "{number}"),
            Self::Float(number) => write!(f, "{number:?}"),
            Self::Bool(value) => write!(f, "{value}"),
            Self::Str(text) => f.write_str(text),
            Self::List(parts) => {
                f.write_str("[")?;
                for (place, part) in parts.iter().enumerate() {
                    write!(f, "{}{part}", if place > 0 { " " } else { "" })?;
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
