//! Types of the standard library whose names a learner may use as well, such as `Entry` or `Duration`.
//!
//! Inside they have the prefix `std::`, which no declared type has. Messages leave it out.

pub(crate) const STRING: &str = "std::String";
/// Its values are whole numbers.
pub(crate) const CHAR: &str = "std::char";
pub(crate) const FLOAT: &str = "std::f64";
/// Its values are the `f64`s that an `f32` can hold.
pub(crate) const FLOAT32: &str = "std::f32";
/// Its values are whole numbers of nanoseconds.
pub(crate) const DURATION: &str = "std::Duration";
pub(crate) const HEAP: &str = "std::BinaryHeap";
pub(crate) const REVERSE: &str = "std::Reverse";
pub(crate) const ENTRY: &str = "std::Entry";
pub(crate) const OCCUPIED: &str = "std::OccupiedEntry";
pub(crate) const VACANT: &str = "std::VacantEntry";
/// Its values are the text that was written so far.
pub(crate) const FORMATTER: &str = "std::Formatter";
pub(crate) const FORMAT_ERROR: &str = "std::Error";
/// The value of an error of `parse` is a pair: what `{}` and `{:?}` write.
pub(crate) const INT_ERROR: &str = "std::ParseIntError";
pub(crate) const FLOAT_ERROR: &str = "std::ParseFloatError";
pub(crate) const BOOL_ERROR: &str = "std::ParseBoolError";
/// The parameter of `range`. Its values are an optional start, an optional end, and whether the end is included.
pub(crate) const BOUNDS: &str = "std::RangeBounds";

/// The bound `Into<String>`, by its name among the traits of a type parameter.
pub(crate) const INTO_STRING: &str = "Into<String>";

/// The type of what was refused, while the rest of the text is surveyed.
pub(crate) const UNKNOWN: &str = "{unknown}";

pub(crate) struct Builtin {
    pub(crate) name: &'static str,
    /// How many type parameters it has.
    pub(crate) params: usize,
    /// The module from which it must be imported; empty if it needs no `use`.
    pub(crate) module: &'static str,
}

const ALL: [(&str, usize, &str); 16] = [
    (STRING, 0, ""),
    (CHAR, 0, ""),
    (FLOAT, 0, ""),
    (FLOAT32, 0, ""),
    (DURATION, 0, "time"),
    (HEAP, 1, "collections"),
    (REVERSE, 1, "cmp"),
    (ENTRY, 2, "collections::hash_map"),
    (OCCUPIED, 2, "collections::hash_map"),
    (VACANT, 2, "collections::hash_map"),
    (FORMATTER, 0, "fmt"),
    (FORMAT_ERROR, 0, "fmt"),
    (INT_ERROR, 0, "num"),
    (FLOAT_ERROR, 0, "num"),
    (BOOL_ERROR, 0, "str"),
    (BOUNDS, 1, "ops"),
];

/// The type that a text writes with this name.
pub(crate) fn find(written: &str) -> Option<Builtin> {
    let (name, params, module) = ALL.into_iter().find(|(name, ..)| short(name) == written)?;
    Some(Builtin { name, params, module })
}

/// A type's name as a text writes it.
pub(crate) fn short(name: &str) -> &str {
    name.strip_prefix("std::").unwrap_or(name)
}
