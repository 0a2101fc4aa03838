//! The messages of Paxos, and the values that they carry.

use std::fmt;

use lightcone_engine::sim::RuleValue;
use serde::{Deserialize, Serialize};

use crate::net;

/// The number of a proposer's attempt. No two attempts have the same one.
pub type Ballot = u64;

/// A value, and the ballot in which it was proposed.
pub type Proposal = (Ballot, City);

/// A value on which the nodes can agree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[expect(missing_docs, reason = "the variants are the cities' names")]
pub enum City {
    Rome,
    Oslo,
}

/// A message of Paxos.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub enum Message {
    /// Asks an acceptor to accept no ballot below this one.
    Prepare(Ballot),
    /// Grants a `Prepare`, and reports the last proposal that the acceptor has accepted.
    Promise(Ballot, Option<Proposal>),
    /// Asks an acceptor to accept a value in this ballot.
    Accept(Ballot, City),
    /// Grants an `Accept`.
    Accepted(Ballot),
    /// Refuses a request, and reports the higher ballot that the acceptor has promised.
    Nack(Ballot),
}

impl Message {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Prepare(_) => "Prepare",
            Self::Promise(..) => "Promise",
            Self::Accept(..) => "Accept",
            Self::Accepted(_) => "Accepted",
            Self::Nack(_) => "Nack",
        }
    }

    pub(super) const fn ballot(self) -> Ballot {
        let (Self::Prepare(ballot)
        | Self::Promise(ballot, _)
        | Self::Accept(ballot, _)
        | Self::Accepted(ballot)
        | Self::Nack(ballot)) = self;
        ballot
    }
}

impl net::Message for Message {
    fn label(&self) -> (&'static str, Option<i128>) {
        (self.name(), Some(self.ballot().into()))
    }

    fn forge(&mut self, choice: usize) {
        match self {
            Self::Promise(_, Some((reported, _))) if choice % 2 == 1 => *reported += 1,
            Self::Prepare(ballot)
            | Self::Promise(ballot, _)
            | Self::Accept(ballot, _)
            | Self::Accepted(ballot)
            | Self::Nack(ballot) => *ballot += 1,
        }
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.name(), self.ballot())?;
        match self {
            Self::Promise(_, Some((ballot, value))) => write!(f, " ({ballot}, {value})"),
            Self::Accept(_, value) => write!(f, " {value}"),
            _ => Ok(()),
        }
    }
}

impl fmt::Display for City {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

impl From<City> for RuleValue {
    fn from(city: City) -> Self {
        city.to_string().into()
    }
}
