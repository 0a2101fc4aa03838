//! Standard library types whose names a learner may also use for their own types, such as `Entry` or
//! `Duration`.
//!
//! Internally these names have the prefix `std::`, which no user-defined type can have. Diagnostics omit the
//! prefix.

pub(crate) const STRING: &str = "std::String";
/// The internal name of `char`, whose values are represented as integers.
pub(crate) const CHAR: &str = "std::char";
pub(crate) const FLOAT: &str = "std::f64";
/// The internal name of `f32`, whose values are stored as `f64`s rounded to `f32` precision.
pub(crate) const FLOAT32: &str = "std::f32";
/// The internal name of `Duration`, whose values are represented as integer nanoseconds.
pub(crate) const DURATION: &str = "std::Duration";
pub(crate) const HEAP: &str = "std::BinaryHeap";
pub(crate) const REVERSE: &str = "std::Reverse";
/// The internal name of `ControlFlow`. `Continue` has the variant index of `Ok`, and `Break` that of `Err`.
pub(crate) const CONTROL_FLOW: &str = "std::ControlFlow";
pub(crate) const ENTRY: &str = "std::Entry";
pub(crate) const OCCUPIED: &str = "std::OccupiedEntry";
pub(crate) const VACANT: &str = "std::VacantEntry";
/// The internal name of `fmt::Formatter`, whose value is the text written so far.
pub(crate) const FORMATTER: &str = "std::Formatter";
pub(crate) const FORMAT_ERROR: &str = "std::Error";
/// The internal name of `ParseIntError`. Each parse error is represented as a pair of its `Display` and
/// `Debug` output.
pub(crate) const INT_ERROR: &str = "std::ParseIntError";
/// The internal name of `ParseFloatError`.
pub(crate) const FLOAT_ERROR: &str = "std::ParseFloatError";
/// The internal name of `ParseBoolError`.
pub(crate) const BOOL_ERROR: &str = "std::ParseBoolError";
/// The internal type name for the argument of methods such as `BTreeMap::range`. Its values hold an optional
/// start, an optional end, and whether the end is inclusive.
pub(crate) const BOUNDS: &str = "std::RangeBounds";

/// The internal type name for the argument of `Vec::from`: an owned collection or a borrowed slice.
pub(crate) const LISTED: &str = "std::Listed";

/// The name that represents the bound `Into<String>` in a type parameter's list of traits.
pub(crate) const INTO_STRING: &str = "Into<String>";

/// The placeholder type for an expression that failed to check. It lets checking continue, to find all
/// unsupported features in the rest of the program.
pub(crate) const UNKNOWN: &str = "{unknown}";

pub(crate) struct Builtin {
    pub(crate) name: &'static str,
    /// Number of type parameters.
    pub(crate) params: usize,
    /// The `std` module that the type must be imported from, or an empty string if it needs no `use`.
    pub(crate) module: &'static str,
}

const ALL: [(&str, usize, &str); 17] = [
    (STRING, 0, ""),
    (CHAR, 0, ""),
    (FLOAT, 0, ""),
    (FLOAT32, 0, ""),
    (DURATION, 0, "time"),
    (HEAP, 1, "collections"),
    (REVERSE, 1, "cmp"),
    (CONTROL_FLOW, 2, "ops"),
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

/// Looks up a built-in type by its name in source code.
pub(crate) fn find(written: &str) -> Option<Builtin> {
    let (name, params, module) = ALL.into_iter().find(|(name, ..)| short(name) == written)?;
    Some(Builtin { name, params, module })
}

/// Strips the internal `std::` prefix from a type name.
pub(crate) fn short(name: &str) -> &str {
    name.trim_prefix("std::")
}
