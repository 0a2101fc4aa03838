//! The claims of the Raft scene: the paper's five safety properties, linearizability, and progress.

use std::collections::BTreeSet;

use lightcone_analysis::history::{History, Level};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{EventKind, Note, RESTART_WITHOUT_DISK};
use lightcone_programs::raft::labels;
use lightcone_words::say;

use super::audit::{self, Audit};
use super::disks::initial_states;
use super::{CLIENTS, server_count};
use crate::scenes::catalogue::promises::{check_level, verdict};
use crate::scenes::{Claim, Evidence, Scope, Verdict};

/// The time allowed for the cluster to recover after the last partition, crash or pause ends.
const RECOVERY: Duration = Duration::secs(5);

/// The maximum time that a client's request may take.
const DEADLINE: Duration = Duration::secs(3);

/// Defines the claim for one of the safety properties in Figure 3 of the Raft paper.
macro_rules! property {
    ($id:path, $says:expr) => {
        Claim { id: $id, says: $says, scope: Scope::ThisRun, check: |run| property(run, $id) }
    };
}

pub(super) static ALL: [Claim; 10] = [
    property!(audit::ELECTION_SAFETY, say!("claim.raft.election-safety")),
    property!(audit::LEADER_APPEND_ONLY, say!("claim.raft.leader-append-only")),
    property!(audit::LOG_MATCHING, say!("claim.raft.log-matching")),
    property!(audit::LEADER_COMPLETENESS, say!("claim.raft.leader-completeness")),
    property!(audit::STATE_MACHINE_SAFETY, say!("claim.raft.state-machine-safety")),
    Claim {
        id: "linearizable",
        says: say!("claim.raft.linearizable"),
        scope: Scope::ThisRun,
        check: linearizable,
    },
    Claim { id: "progress", says: say!("claim.raft.progress"), scope: Scope::ThisRun, check: progress },
    Claim {
        id: "answered",
        says: say!("claim.raft.answered"),
        scope: Scope::ThisRun,
        check: |run| {
            let now = run.trace().now();
            let late = requests(run).find(|request| request.to.unwrap_or(now).since(request.from) > DEADLINE);
            late.map_or(Verdict::once(run.is_over), |request| Verdict::Broken(request.began))
        },
    },
    Claim {
        id: "stable-leader",
        says: say!("claim.raft.stable-leader"),
        scope: Scope::ThisRun,
        check: |run| {
            let trace = run.trace();
            let mut wins = trace.events().filter(|&event| trace.label_word(event) == labels::LEADS);
            Verdict::in_the_end(run.is_over, wins.nth(1))
        },
    },
    Claim { id: "safe", says: say!("claim.raft.safe"), scope: Scope::EveryRun, check: safe },
];

fn property(run: &Evidence<'_>, claim: &str) -> Verdict {
    let violation = Audit::of(run).violations.into_iter().find(|violation| violation.claim == claim);
    Verdict::in_the_end(run.is_over, violation.map(|violation| violation.event))
}

fn linearizable(run: &Evidence<'_>) -> Verdict {
    let entries = initial_states(run.dials()).into_iter().flat_map(|it| it.state.log);
    let mut values = BTreeSet::from_iter(entries.filter_map(|entry| char::from_digit(entry.value?, 10)));
    match run.dial(CLIENTS).0 {
        0 => Verdict::once(run.is_over),
        _ if values.is_empty() => check_level(run, Level::Linearizable),
        _ => {
            // No edited entry is known to be committed, so all of them may be overwritten.
            if run.dials().has_given_disks() {
                values.insert('0');
            }
            linearizable_after_preset_logs(run, values)
        }
    }
}

/// Checks linearizability for a run whose servers start with preset log entries. No client wrote those
/// entries, and elections decide which of them survive. The check therefore tries each preset value as the
/// register's initial value.
fn linearizable_after_preset_logs(run: &Evidence<'_>, values: BTreeSet<char>) -> Verdict {
    let (mut history, mut latest) = (History::of(run.trace()), None);
    for value in values {
        history.begin_with(&value.to_string());
        match verdict(&history, Level::Linearizable, run.is_over) {
            Verdict::Broken(event) => latest = latest.max(event),
            unbroken => return unbroken,
        }
    }
    Verdict::Broken(latest)
}

/// Checks that correct Raft satisfies all its safety properties. Always holds if a safeguard is struck
/// out, or a disk was edited or lost. Violations after the first forged message are ignored.
fn safe(run: &Evidence<'_>) -> Verdict {
    let trace = run.trace();
    let has_lost_disk = trace.events().any(|event| trace.label_word(event) == RESTART_WITHOUT_DISK);
    if !run.spec.struck().is_empty() || run.dials().has_given_disks() || has_lost_disk {
        return Verdict::Holds;
    }
    let forged = run.first_forged();
    let first = Audit::of(run).violations.first().map(|violation| violation.event);
    match first.filter(|&event| forged.is_none_or(|forged| event < forged)) {
        Some(event) => Verdict::Broken(Some(event)),
        None if forged.is_some() => Verdict::Holds,
        None => match linearizable(run) {
            broken @ Verdict::Broken(_) => broken,
            Verdict::Holds | Verdict::Undecided => Verdict::Holds,
        },
    }
}

/// Returns the clients' operations, except those left unfinished by a client crash.
fn requests<'r>(run: &'r Evidence<'_>) -> impl Iterator<Item = Note<'r>> {
    let trace = run.trace();
    let servers = server_count(run.dials());
    let is_forgotten = move |note: &Note<'_>| {
        let is_crash = |event| trace.kind(event) == EventKind::Crash && trace.node(event) == note.node;
        note.to.is_none() && trace.events().any(|event| is_crash(event) && trace.at(event) >= note.from)
    };
    trace
        .notes()
        .filter(move |note| note.kind.is_operation() && note.node.index() >= servers && !is_forgotten(note))
}

/// Checks that the cluster is making progress at the end of the run. The latest term must have a leader, and
/// no request may have waited for [`RECOVERY`] or longer. Returns `Undecided` unless the run is over and all
/// partitions, crashes and pauses ended at least `RECOVERY` earlier.
fn progress(run: &Evidence<'_>) -> Verdict {
    let (trace, end) = (run.trace(), run.engine.setup().horizon);
    let healed = trace.spans().map(|span| span.to.unwrap_or(end)).max().unwrap_or(TrueTime::ZERO);
    if !run.is_over || end.since(healed) < RECOVERY {
        return Verdict::Undecided;
    }
    let replicas = Audit::of(run).replicas;
    let term = replicas.iter().map(|replica| replica.term).max();
    let has_leader = replicas.iter().any(|replica| replica.is_leader && Some(replica.term) == term);
    let is_stuck = requests(run).any(|request| request.to.is_none() && end.since(request.from) >= RECOVERY);
    Verdict::by_the_end(true, has_leader && !is_stuck)
}
