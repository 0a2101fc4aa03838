//! The options for parsing a log, and the error for a log that cannot be parsed.

use std::fmt;

use serde::{Deserialize, Serialize};

/// The names of the JSON fields that hold each part of a log event. `None` selects the conventional names. A
/// dotted name refers to a nested field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fields {
    /// The JSON field that holds the host's name.
    pub host: Option<String>,
    /// The JSON field that holds the vector clock.
    pub clock: Option<String>,
    /// The JSON field that holds the event's description.
    pub event: Option<String>,
    /// The JSON field that holds the event's time, according to the host's clock.
    pub time: Option<String>,
    /// The JSON field that holds the execution's name.
    pub execution: Option<String>,
    /// The JSON field that identifies the message that the event sends or receives.
    pub message: Option<String>,
    /// The JSON field that names the event's causes.
    pub cause: Option<String>,
}

/// The options for parsing a log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Options {
    /// A ShiViz-style regular expression that matches one event, with the groups `host`, `clock` and `event`.
    pub parser: Option<String>,
    /// A regular expression that matches the separator between executions. Its group `trace` captures their
    /// names.
    pub delimiter: Option<String>,
    /// The field names to use for a JSON log.
    pub fields: Fields,
    /// The name of the only execution to import, or `None` to import all.
    pub execution: Option<String>,
}

/// The error for a log that cannot be parsed. Its message gives the location, the offending value and how to
/// fix it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadLog(pub String);

impl fmt::Display for BadLog {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for BadLog {}
