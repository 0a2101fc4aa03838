//! Names the limit of a defence: a general one if all is well, and otherwise the one that explains the failure.

use std::collections::BTreeSet;

use lightcone_course::protocols::Property;
use lightcone_course::scenes::Verdict;
use lightcone_engine::base::EventId;
use lightcone_engine::sim::{FateEntry, FateUnit, Outcome};
use lightcone_faults::{fates, ids};
use lightcone_words::say;

use super::Work;

/// The ID of a drawing's property that no event is repeated.
const NO_REPETITION: &str = "once";

/// An effect of a fault, or of its defence, that still reaches the programs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Residue {
    /// A replayed message was accepted.
    Replay,
    /// A resent message arrived more than once.
    Duplicate,
    /// A message never arrived.
    Loss,
    /// A connection closed.
    Closure,
    /// A message arrived late, because it or an earlier one had to be resent.
    Resend,
    /// A message waited for a handshake.
    Handshake,
    /// A message waited for a slow node.
    Processing,
    /// The fault itself held a message back on its way.
    Delay,
}

impl Work<'_> {
    /// Names a limit that the trace shows, or else the defence's general one.
    pub(super) fn limit(&self) -> String {
        let is_repeated = |message: &_| self.trace.arrivals(*message).len() > 1;
        let repeated =
            BTreeSet::from_iter(self.entries(fates::RESENT).map(|it| it.message).filter(is_repeated));
        let limit = match (self.fault, self.defence.id) {
            _ if repeated.len() > 1 => return say!("defence.limit.duplicates", n = repeated.len()),
            _ if repeated.len() == 1 => say!("defence.limit.duplicate"),
            _ if self.times(fates::TIMED_OUT) > 0 => say!("defence.limit.closed"),
            (ids::RELIABLE, _) if self.is_unrepaired() => say!("defence.limit.ended"),
            (ids::RELIABLE, "retransmit") => say!("defence.limit.retransmit"),
            (ids::RELIABLE, _) => say!("defence.limit.tcp"),
            (ids::BANDWIDTH, _) => say!("defence.limit.priority"),
            (ids::SECURE, "tag" | "counter") if self.times(fates::BAD_TAG) > 0 => {
                say!("defence.limit.not-resent")
            }
            (ids::SECURE, "tag") => say!("defence.limit.tag"),
            (ids::SECURE, _) => say!("defence.limit.attacker"),
            (ids::TOPOLOGY, _) => say!("defence.limit.discovery"),
            (ids::ADMINISTRATOR, _) => say!("defence.limit.ask"),
            _ if self.times(fates::PROCESSOR) > 0 => say!("defence.limit.slow-node"),
            _ => say!("defence.limit.slow-link"),
        };
        limit.to_owned()
    }

    /// Returns whether the fault has lost messages, and none of them has arrived since.
    fn is_unrepaired(&self) -> bool {
        self.times(fates::LOSS) > 0
            && self.entries(fates::LOSS).all(|it| self.trace.first_arrival(it.message).is_none())
    }

    /// Names the limit that has caused `failure`, which must not occur without the fault. Returns `None` if the
    /// trace does not single one out.
    pub(super) fn reason(&self, failure: &Property) -> Option<&'static str> {
        Some(match (self.cause(failure)?, self.fault) {
            (Residue::Replay, _) => say!("defence.limit.tag"),
            (Residue::Duplicate, _) => say!("defence.reason.duplicate"),
            (Residue::Closure, _) => say!("defence.limit.closed"),
            (Residue::Resend, _) => say!("defence.reason.resend"),
            (Residue::Handshake, _) => say!("defence.reason.handshake"),
            (Residue::Processing, _) => say!("defence.limit.slow-node"),
            (Residue::Loss, ids::SECURE) if self.defence.id != "tcp" => say!("defence.limit.not-resent"),
            (Residue::Loss, ids::ADMINISTRATOR) => say!("defence.limit.ask"),
            (Residue::Delay, ids::BANDWIDTH) => say!("defence.limit.priority"),
            (Residue::Delay, ids::SECURE) => say!("defence.reason.attacker"),
            (Residue::Delay, ids::HOMOGENEOUS) => say!("defence.limit.slow-link"),
            (Residue::Loss | Residue::Delay, _) => return None,
        })
    }

    /// Returns the residue that triggered `failure`, or else the only kind that precedes it.
    fn cause(&self, failure: &Property) -> Option<Residue> {
        let trace = self.trace;
        let violation = if let Verdict::Broken(event) = failure.verdict { event } else { None };
        let is_trigger =
            |arrival: &EventId| violation.is_some_and(|it| trace.turn_of(it) == trace.turn_of(*arrival));
        let mut kinds = Vec::new();
        for entry in trace.fates() {
            if entry.fault != self.fault || violation.is_some_and(|it| trace.at(it) < entry.at) {
                continue;
            }
            let Some(residue) = self.residue(&entry) else { continue };
            let is_cause = match residue {
                // The reported repetition may be a later consequence of the copy.
                Residue::Replay | Residue::Duplicate if failure.id == NO_REPETITION => true,
                Residue::Replay => trace.arrivals(entry.message).iter().any(is_trigger),
                Residue::Duplicate => trace.arrivals(entry.message).iter().skip(1).any(is_trigger),
                Residue::Closure => failure.is_blocked,
                _ => false,
            };
            if is_cause {
                return Some(residue);
            }
            if !kinds.contains(&residue) {
                kinds.push(residue);
            }
        }
        if let [only] = kinds[..] { Some(only) } else { None }
    }

    fn residue(&self, entry: &FateEntry<'_>) -> Option<Residue> {
        let arrivals = self.trace.arrivals(entry.message).len();
        let has = |effect| self.trace.fate(entry.message).iter().any(|it| it.effect == effect);
        if has(fates::POSES_AS) {
            return (arrivals > 0).then_some(Residue::Replay);
        }
        Some(match entry.effect {
            fates::DUPLICATE_DISCARDED => return None,
            fates::TIMED_OUT | fates::CLOSED => Residue::Closure,
            fates::RESENT if arrivals > 1 => Residue::Duplicate,
            fates::LOOKUP | fates::WAITS_ITS_TURN => Residue::Resend,
            _ if entry.outcome == Outcome::Lost && arrivals > 0 => Residue::Resend,
            _ if entry.outcome == Outcome::Lost && has(fates::CLOSED) => Residue::Closure,
            _ if entry.outcome == Outcome::Lost => Residue::Loss,
            _ if entry.unit != FateUnit::Nanos || entry.size == 0 => return None,
            fates::HANDSHAKE | fates::HANDSHAKE_STARTED => Residue::Handshake,
            fates::PROCESSOR | fates::RUN_QUEUE => Residue::Processing,
            _ => Residue::Delay,
        })
    }
}
