//! Names an instrument and its settings, as a lesson or a scene writes them: `waits ping; timeout = timeouts.timeout`.
//!
//! It is here because the lesson format and the drawing code both need it.

use std::str::FromStr;

/// A large view of one kind of state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum InstrumentKind {
    /// Replicated logs, a row for each server.
    Logs,
    /// A ruler for each clock.
    Clocks,
    /// What waits before a link or a server.
    Queue,
    /// Who holds a role, on true time.
    Roles,
    /// Round trips against their timeouts.
    Waits,
    /// Operations from call to answer.
    History,
    /// A cut that is dragged lane by lane.
    Cut,
    /// The votes that each node has got, counted towards a quorum.
    Votes,
    /// Raft or two-phase commit, as discs with messages between them.
    Cluster,
    /// What each node says, round by round.
    Rounds,
    /// Logical timestamps, stacked in columns.
    Stamps,
    /// A constellation over the Earth, with some nodes marked.
    Map,
}

impl InstrumentKind {
    /// All of them.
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

    /// Its word in a lesson's file.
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

/// An instrument with its settings: `KIND field, field; name = value; name = value`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InstrumentSpec {
    /// Which instrument.
    pub kind: InstrumentKind,
    /// What it is drawn from: rows of cards or labels of events, as the instrument defines.
    pub fields: Vec<String>,
    /// Further settings, in the order in which they are written.
    pub options: Vec<(String, String)>,
}

impl InstrumentSpec {
    /// An instrument without settings.
    pub const fn of(kind: InstrumentKind) -> Self {
        Self { kind, fields: Vec::new(), options: Vec::new() }
    }

    /// The value of an option.
    pub fn option(&self, name: &str) -> Option<&str> {
        self.options.iter().find(|(own, _)| own == name).map(|(_, value)| value.as_str())
    }

    /// Refuses an option whose first word is not among `known`.
    ///
    /// # Errors
    /// The first unknown option, with the known ones.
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
    fn fields_and_options_are_read() {
        let spec: InstrumentSpec = "waits ping, no answer ; timeout G = a.b;".parse().expect("a spec");
        assert_eq!((spec.kind, spec.option("timeout G")), (InstrumentKind::Waits, Some("a.b")));
        assert_eq!(spec.fields, ["ping", "no answer"]);
        assert_eq!(spec.check_options(&["timeout"]), Ok(()));
        assert!(spec.check_options(&["limit"]).is_err_and(|why| why.contains("use one of limit")));
    }

    #[test]
    fn mistakes_name_the_way_out() {
        assert!("log".parse::<InstrumentSpec>().is_err_and(|why| why.contains("lanes, world, logs")));
        assert!("logs; big".parse::<InstrumentSpec>().is_err_and(|why| why.contains("`name = value`")));
    }
}
