//! Parses the specification of an instrument (a specialised view), as written in a lesson or scene:
//! `waits ping; timeout = timeouts.timeout`.
//!
//! It lives in this package because both the lesson format and the drawing code need it.

use std::str::FromStr;

/// The kind of an instrument: a large, specialised view of one kind of state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum InstrumentKind {
    /// Replicated logs, with one row per server.
    Logs,
    /// A time ruler for each node's clock.
    Clocks,
    /// The queue in front of a link or server.
    Queue,
    /// A timeline of which node holds a role, such as leader.
    Roles,
    /// Round-trip times compared with their timeouts.
    Waits,
    /// A timeline of client operations, each from call to reply.
    History,
    /// A cut through the run, which the user drags along each node's lane.
    Cut,
    /// The votes that each node has received towards a quorum.
    Votes,
    /// A Raft or two-phase commit cluster, drawn as discs that exchange messages.
    Cluster,
    /// The values that each node sends in each round.
    Rounds,
    /// Logical timestamps, stacked in columns.
    Stamps,
    /// A map of satellites over the Earth, with some nodes marked.
    Map,
}

impl InstrumentKind {
    /// All instrument kinds.
    pub const ALL: [Self; 12] = [
        Self::Logs,
        Self::Clocks,
        Self::Queue,
        Self::Roles,
        Self::Waits,
        Self::History,
        Self::Cut,
        Self::Votes,
        Self::Cluster,
        Self::Rounds,
        Self::Stamps,
        Self::Map,
    ];

    /// Returns the instrument's name in lesson files.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Logs => "logs",
            Self::Clocks => "clocks",
            Self::Queue => "queue",
            Self::Roles => "roles",
            Self::Waits => "waits",
            Self::History => "history",
            Self::Cut => "cut",
            Self::Votes => "votes",
            Self::Cluster => "cluster",
            Self::Rounds => "rounds",
            Self::Stamps => "stamps",
            Self::Map => "map",
        }
    }
}

/// The configuration of an instrument: a specialised visualisation, such as of logs or queues. It is parsed
/// from text like `waits ping; timeout = timeouts.timeout`. The syntax is
/// `KIND field, field; name = value; name = value`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InstrumentSpec {
    /// The kind of instrument to show.
    pub kind: InstrumentKind,
    /// The names of the data to draw. Depending on the kind of view, these are event labels or rows of a
    /// node's state panel (card).
    pub fields: Vec<String>,
    /// The `(name, value)` options, in source order.
    pub options: Vec<(String, String)>,
}

impl InstrumentSpec {
    /// Creates a specification with no fields or options.
    pub const fn of(kind: InstrumentKind) -> Self {
        Self { kind, fields: Vec::new(), options: Vec::new() }
    }

    /// Returns the value of the option `name`, if it is set.
    pub fn option(&self, name: &str) -> Option<&str> {
        self.options.iter().find(|(own, _)| own == name).map(|(_, value)| value.as_str())
    }

    /// Checks that the first word of every option's name is in `known`.
    ///
    /// # Errors
    /// Returns a message that names the first unknown option and lists the known ones.
    pub fn check_options(&self, known: &[&str]) -> Result<(), String> {
        let is_unknown = |name: &&String| !known.contains(&name.split(' ').next().unwrap_or_default());
        match self.options.iter().map(|(name, _)| name).find(is_unknown) {
            None => Ok(()),
            Some(name) if known.is_empty() => {
                Err(format!("`{}` takes no option; delete {name:?}", self.kind.id()))
            }
            Some(name) => Err(format!(
                "{name:?} is not an option of `{}`; use one of {}",
                self.kind.id(),
                known.join(", ")
            )),
        }
    }
}

impl FromStr for InstrumentSpec {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut parts = text.split(';').map(str::trim);
        let head = parts.next().unwrap_or_default();
        let (word, fields) = head.split_once(' ').unwrap_or((head, ""));
        let kind = InstrumentKind::ALL.into_iter().find(|kind| kind.id() == word).ok_or_else(|| {
            let ids = InstrumentKind::ALL.map(InstrumentKind::id).join(", ");
            format!("{word:?} is not a picture; choose one of lanes, world, {ids}")
        })?;
        let option = |part: &str| match part.split_once('=') {
            Some((name, value)) => Ok((name.trim().to_owned(), value.trim().to_owned())),
            None => Err(format!("{part:?} is not an option of the picture; write `name = value`")),
        };
        Ok(Self {
            kind,
            fields: fields.split(',').map(str::trim).filter(|it| !it.is_empty()).map(str::to_owned).collect(),
            options: parts.filter(|part| !part.is_empty()).map(option).collect::<Result<_, _>>()?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn view_specification_is_parsed_into_fields_and_options() {
        let spec: InstrumentSpec = "waits ping, no answer ; timeout G = a.b;".parse().expect("a spec");
        assert_eq!((spec.kind, spec.option("timeout G")), (InstrumentKind::Waits, Some("a.b")));
        assert_eq!(spec.fields, ["ping", "no answer"]);
        assert_eq!(spec.check_options(&["timeout"]), Ok(()));
        assert!(spec.check_options(&["limit"]).is_err_and(|why| why.contains("use one of limit")));
    }

    #[test]
    fn parse_errors_suggest_a_correction() {
        assert!("log".parse::<InstrumentSpec>().is_err_and(|why| why.contains("lanes, world, logs")));
        assert!("logs; big".parse::<InstrumentSpec>().is_err_and(|why| why.contains("`name = value`")));
    }
}
