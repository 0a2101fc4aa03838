//! Serialises a run as one JSON object, for `lightcone run --json` and the page's export.
//!
//! Field names are stable, but fields may be added. IDs are numbers. `node`, `from`, `to` and `nodes` always
//! hold IDs from `nodes[]`; only `vector` is keyed by node name, for readability. Times are nanoseconds since
//! the scene's epoch and stay within ±2^53, so JavaScript represents them exactly.
//!
//! | Field | Content |
//! |---|---|
//! | `format` | the version of the simulation semantics; within one version, traces with equal hashes are equivalent |
//! | `scene`, `seed`, `settings`, `tape[]` | the inputs that determine the run; `seed` is a decimal string, since it may exceed 2^53; `settings` are the initial ones, `{assume: {id: bool}, dials: {"id.dial": value}}` |
//! | `trace_hash` | SHA-256 of the trace in lower-case hexadecimal |
//! | `link_differs` | true if `run --link` did not reproduce the shared run; otherwise absent |
//! | `nodes[]` | `id`, `name` |
//! | `links[]` | `id`, `from`, `to`; referenced by the `link` of a fate entry |
//! | `events[]` | `id`, `node`, `kind`, `true_ns`, `wall_ns`, `monotonic_ns`, `lamport`, `vector` (`{name: count}` without zeros), `hlc` (`wall`, `logical`), `causes` (IDs, each smaller than the event's), `message` (sent, received or otherwise concerned) or null, `label` |
//! | `messages[]` | `id`, `from`, `to`, `bytes` (payload length), `payload` (as sent, hexadecimal), `sent` event or null, `arrived` (receive events), `state` (`in-flight`, `arrived`, `lost`), `fate[]` |
//! | `fate[]` | `fault`, `effect`, `size`, `unit` (`ns`, `bit`, `copy`, `bytes`; empty if the effect has no size), `at_ns`, `copy` (0 is the original), `hop` (from 0), `link` (null at a node), `outcome` (`onward`, `lost`, `copied`, `joined`) |
//! | `spans[]` | `kind` (`pause`, `outage`, `partition`, `cut`, or `stretch` for an activity or state that a node reports), `from_ns`, `to_ns` (null until it ends), `what` (a phrase), `nodes`, `one_way` |
//! | `operations[]` | client requests to a store: `client`, `key`, `does` (`write`, `read`), `value` (written or read; null until a read returns), `call` event or null, `answer` event or null, `from_ns`, `to_ns` (null until the reply). An event is null if the turn recorded none |
//! | `beliefs[]` | `node`, `says`, `from_ns`, `to_ns` (null until it ends) |
//! | `claims[]` | `says`, `scope` (`this-run`, `every-run`, `rate`), `holds` (true, false, or null while undecided), the violating `event` or null |
//!
//! A [`Record`] is a trace imported from a log or drawn as a figure, so it has no simulation inputs. Its
//! object has the same fields, with `scene`, `seed` and `settings` null, and these additions:
//!
//! | Field | Content |
//! |---|---|
//! | `log` | `name` (of the execution; may be empty), `now_ns` (the end of the recorded period), `states_wall` (whether the log has wall-clock readings; otherwise `wall_ns` equals `true_ns`), `errors[]` (`line`, `kind`, `says`, as in `lightcone import --json`), `more_errors`, `unread` (`count`, and `lines[]` of `[line, reason or null]`), `gaps` (likewise, for references to missing events), `files[]` (if there are several: `name`, and `before`, the number of lines in the preceding files) |
//! | `events[]` | where applicable: `line` (in the originally imported file), `suspect` (true), `untimed` (true if the log has times only for other events, so that `wall_ns` is an estimate), `received` (all messages, if there are several; `message` is the first), `copy` (which duplicate was received, unless it was the original), `fields` (`{name: text}`), `stated` (which of `lamport` and `vector` come from the log; the others are computed from the causes) |
//!
//! A record includes neither the text of the imported file nor its other executions. A re-imported run keeps
//! what happened, but loses its inputs, link table and claims. After re-import, fate entries with the same
//! time are ordered by message.
//!
//! The object is streamed one row at a time. Must not depend on the consumer of the JSON.

mod record;
mod rows;
mod tape;

use std::io;

use lightcone_engine::base::{EventId, Seed};
use lightcone_engine::sim::{Link, Settings, Tape, Trace};
use lightcone_words::controls::Escaping;
pub use record::{Record, write_record};
use serde::ser::{Serialize, SerializeStruct, Serializer};

/// A simulated run to export: its inputs, trace and claim results.
#[derive(Clone, Debug)]
pub struct Run<'a> {
    /// The version of the simulation semantics.
    pub format: u16,
    /// The scene's id.
    pub scene: &'a str,
    /// The random seed.
    pub seed: Seed,
    /// The initial settings.
    pub settings: &'a Settings,
    /// The user's interventions, such as crashing a node, each with the engine step after which it was
    /// applied.
    pub tape: &'a Tape,
    /// The network links, indexed by ID.
    pub links: &'a [Link],
    /// The trace of the run. If it has been rewound, only the part up to its current position is exported.
    pub trace: &'a Trace,
    /// The scene's claims and their results in this run.
    pub claims: &'a [ClaimRow<'a>],
}

/// A claim and its result in the exported run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
pub struct ClaimRow<'a> {
    /// The claim's ID within the scene.
    pub id: &'a str,
    /// The text of the claim.
    pub says: &'a str,
    /// The runs that the claim applies to: `this-run`, `every-run` or `rate`.
    pub scope: &'a str,
    /// Whether the claim holds, or `None` if the run has not yet decided it.
    pub holds: Option<bool>,
    /// The event that violated the claim, if one can be identified.
    pub event: Option<EventId>,
}

/// Writes a run as a single-line JSON object, followed by a newline.
///
/// # Errors
/// Returns any error from `out`. A closed pipe is passed on as [`io::ErrorKind::BrokenPipe`].
pub fn write(run: &Run<'_>, mut out: impl io::Write) -> io::Result<()> {
    serde_json::to_writer(Escaping(&mut out), run)?;
    out.write_all(b"\n")
}

/// Returns the serialisable `events[]` array, starting at the event with index `first`.
pub fn events(trace: &Trace, first: usize) -> impl Serialize + '_ {
    rows::Events(trace, first)
}

/// Returns the serialisable `messages[]` array, starting at the message with index `first`.
pub fn messages(trace: &Trace, first: usize) -> impl Serialize + '_ {
    rows::Messages(trace, first)
}

/// Returns the serialisable `nodes[]` array.
pub fn nodes(trace: &Trace) -> impl Serialize + '_ {
    rows::Nodes(trace)
}

impl Serialize for Run<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut object = serializer.serialize_struct("Run", 14)?;
        object.serialize_field("format", &self.format)?;
        object.serialize_field("scene", self.scene)?;
        object.serialize_field("seed", &self.seed.0.to_string())?;
        object.serialize_field("settings", self.settings)?;
        object.serialize_field("tape", &tape::rows(self.tape))?;
        object.serialize_field("trace_hash", &self.trace.hash().to_string())?;
        object.serialize_field("nodes", &rows::Nodes(self.trace))?;
        object.serialize_field("links", &rows::Links(self.links))?;
        object.serialize_field("events", &rows::Events(self.trace, 0))?;
        object.serialize_field("messages", &rows::Messages(self.trace, 0))?;
        object.serialize_field("spans", &rows::Spans(self.trace))?;
        object.serialize_field("operations", &rows::Operations(self.trace))?;
        object.serialize_field("beliefs", &rows::Beliefs(self.trace))?;
        object.serialize_field("claims", self.claims)?;
        object.end()
    }
}
