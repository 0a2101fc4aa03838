//! The branches that a handler takes, and the values that it tested. They are recorded only while a run is
//! [explained](super::Engine::explaining), and are not part of its trace.

use std::collections::BTreeSet;

use super::word::Word;
use crate::base::{Duration, NodeId};

/// Records that a handler takes a branch of its pseudocode: `rule!(cx, "promise", n, promised = self.promised)`.
///
/// The values are not evaluated unless the run is being explained. This is not a command, so it moves no crash point.
#[macro_export]
macro_rules! rule {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    ($cx:expr, $id:expr $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        if $cx.is_explaining() {
            $cx.rule($id, &[$((stringify!($name), $crate::sim::RuleValue::from($crate::rule!(@value $name $($value)?)))),*]);
        }
    };
}

/// The ID of the [`Rule`] that is recorded where a struck safeguard would have applied.
#[doc(hidden)]
pub const OVERRULED: &str = "overruled";

/// A branch of a protocol's pseudocode that a handler took.
#[derive(Clone, Debug)]
pub struct Rule {
    /// The ID of the branch, or of the handler itself.
    pub id: Word,
    /// The values that the handler had at this point, by their names in the pseudocode.
    pub values: Vec<(String, RuleValue)>,
    /// The number of commands that the handler had already issued.
    pub(crate) command: usize,
}

/// A value that a handler tested. Values of the same variant are ordered as a program orders them, and `None` is
/// less than all others.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "each variant is named after its content")]
pub enum RuleValue {
    None,
    Flag(bool),
    Number(i64),
    Time(Duration),
    Node(NodeId),
    Text(String),
    Tuple(Vec<RuleValue>),
    List(Vec<RuleValue>),
}

macro_rules! from_numbers {
    ($($number:ty),*) => {$(
        impl From<$number> for RuleValue {
            fn from(number: $number) -> Self {
                Self::Number(i64::try_from(number).unwrap_or(i64::MAX))
            }
        }
    )*};
}

from_numbers!(u64, usize);

macro_rules! from_variants {
    ($($from:ty => $variant:ident),*) => {$(
        impl From<$from> for RuleValue {
            fn from(value: $from) -> Self {
                Self::$variant(value.into())
            }
        }
    )*};
}

from_variants!(bool => Flag, u8 => Number, u16 => Number, u32 => Number, i32 => Number, i64 => Number);
from_variants!(Duration => Time, NodeId => Node, &str => Text, String => Text);

impl<T: Into<Self>> From<Option<T>> for RuleValue {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::None, Into::into)
    }
}

impl<A: Into<Self>, B: Into<Self>> From<(A, B)> for RuleValue {
    fn from((first, second): (A, B)) -> Self {
        Self::Tuple(vec![first.into(), second.into()])
    }
}

impl<T: Into<Self>> FromIterator<T> for RuleValue {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        Self::List(items.into_iter().map(Into::into).collect())
    }
}

impl<T: Into<Self> + Copy> From<&[T]> for RuleValue {
    fn from(items: &[T]) -> Self {
        items.iter().copied().collect()
    }
}

impl<T: Into<Self> + Copy> From<&BTreeSet<T>> for RuleValue {
    fn from(items: &BTreeSet<T>) -> Self {
        items.iter().copied().collect()
    }
}
