//! The dials `protocol.*`, which complete a lesson's simplified scene for free experiments.
//!
//! Every run accepts them, but the page offers only those that a protocol lists as settings.

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Dial, DialChoice, Routing, Topology};
use lightcone_words::say;

use super::dials::choices;
use super::{DialOf, Dials, RunSpec};

/// The part of the dials' full names before the dot.
pub const OWNER: &str = "protocol";

/// All dials of this module.
pub const ALL: &[Dial] = &[
    LENGTH,
    RECOVERY,
    FENCING,
    FIFO,
    RESEND,
    ABD_RULES.dial,
    RETURN_DELAY,
    ROUTING.dial,
    STALE_EXPIRY,
    REPLICA_DELAY,
    WORKLOAD,
    LATE_YES,
];

const LENGTH: Dial = Dial::nanos(
    "length",
    say!("dial.protocol.length"),
    say!("dial.protocol.length.effect"),
    (0, 600_000_000_000),
    0,
);

const RECOVERY: Dial = Dial::choice(
    "recovery",
    say!("dial.protocol.recovery"),
    say!("dial.protocol.recovery.effect"),
    OFF_OR_ON,
    "off",
);
const FENCING: Dial = Dial::choice(
    "fencing",
    say!("dial.protocol.fencing"),
    say!("dial.protocol.fencing.effect"),
    OFF_OR_ON,
    "off",
);
const FIFO: Dial =
    Dial::choice("fifo", say!("dial.protocol.fifo"), say!("dial.protocol.fifo.effect"), OFF_OR_ON, "off");
const RESEND: Dial = Dial::choice(
    "resend",
    say!("dial.protocol.resend"),
    say!("dial.protocol.resend.effect"),
    OFF_OR_ON,
    "off",
);
const ABD_RULES: DialOf<(bool, bool)> = choices!(
    "write-back",
    say!("dial.protocol.write-back"),
    say!("dial.protocol.write-back.effect"),
    [
        ("off", say!("dial.protocol.off"), (false, false)),
        ("on", say!("dial.protocol.write-back.on"), (true, true)),
        ("reads", say!("dial.protocol.write-back.reads"), (true, false)),
        ("query", say!("dial.protocol.write-back.query"), (false, true)),
    ],
    "on",
);
const STALE_EXPIRY: Dial = Dial::choice(
    "stale-expiry",
    say!("dial.protocol.stale-expiry"),
    say!("dial.protocol.stale-expiry.effect"),
    OFF_OR_ON,
    "off",
);
const LATE_YES: Dial = Dial::choice(
    "late-yes",
    say!("dial.protocol.late-yes"),
    say!("dial.protocol.late-yes.effect"),
    OFF_OR_ON,
    "off",
);

const WORKLOAD: Dial = Dial::choice(
    "workload",
    say!("dial.protocol.workload"),
    say!("dial.protocol.workload.effect"),
    &[
        DialChoice { id: "prepared", title: say!("dial.protocol.workload.prepared") },
        DialChoice { id: "empty", title: say!("dial.protocol.workload.empty") },
    ],
    "prepared",
);

const RETURN_DELAY: Dial = Dial::nanos(
    "return-delay",
    say!("dial.protocol.return-delay"),
    say!("dial.protocol.return-delay.effect"),
    (0, 2_000_000_000),
    0,
);

const REPLICA_DELAY: Dial = Dial::nanos(
    "replica-delay",
    say!("dial.protocol.replica-delay"),
    say!("dial.protocol.replica-delay.effect"),
    (0, 2_000_000_000),
    0,
);

const ROUTING: DialOf<Routing> = choices!(
    "routing",
    say!("dial.protocol.routing"),
    say!("dial.protocol.routing.effect"),
    [
        ("direct-first", say!("dial.protocol.routing.direct-first"), Routing::DirectFirst),
        ("quickest", say!("dial.protocol.routing.quickest"), Routing::Quickest),
        ("direct-only", say!("dial.protocol.routing.direct-only"), Routing::DirectOnly),
    ],
    "direct-first",
);

pub(super) const OFF_OR_ON: &[DialChoice] = &[
    DialChoice { id: "off", title: say!("dial.protocol.off") },
    DialChoice { id: "on", title: say!("dial.protocol.on") },
];

impl Dials<'_> {
    /// Returns the time up to which the run can continue even if its scene would end earlier.
    pub(super) fn min_horizon(self) -> TrueTime {
        TrueTime(self.value(OWNER, &LENGTH).unsigned_abs())
    }

    /// Returns whether the nodes use the timeouts, retransmissions and crash recovery that their lesson omits.
    pub(super) fn has_recovery(self) -> bool {
        self.value(OWNER, &RECOVERY) != 0
    }

    /// Returns whether the run has no prepared commands, so that the nodes are idle until the user gives one.
    pub fn is_empty_run(self) -> bool {
        self.value(OWNER, &WORKLOAD) != 0
    }

    /// Returns whether the storage of the failover scene rejects a replaced primary.
    pub(super) fn has_fencing(self) -> bool {
        self.value(OWNER, &FENCING) != 0
    }

    /// Returns whether the stations of the snapshot scene use reliable FIFO channels.
    pub(super) fn has_fifo_channels(self) -> bool {
        self.value(OWNER, &FIFO) != 0
    }

    /// Returns whether the coordinator of a two-phase commit resends its decision until it is acknowledged.
    pub(super) fn resends_decision(self) -> bool {
        self.value(OWNER, &RESEND) != 0
    }

    /// Returns whether the quorum store's reads write back, and whether its writes first query the versions.
    pub(super) fn abd_rules(self) -> (bool, bool) {
        (ABD_RULES.read)(self.value(OWNER, &ABD_RULES.dial))
    }

    /// Returns whether the lease protocol's lock ends a lease when an older lease's timer expires, as in stored runs.
    pub(super) fn obeys_stale_expiry(self) -> bool {
        self.value(OWNER, &STALE_EXPIRY) != 0
    }

    /// Returns whether a participant of a commit may vote yes after it has been told to abort, as in stored runs.
    pub(super) fn allows_late_yes(self) -> bool {
        self.value(OWNER, &LATE_YES) != 0
    }

    /// Returns the extra delay of the quorum store's link from Alice to the third replica.
    pub(super) fn replica_delay(self) -> Duration {
        Duration(self.value(OWNER, &REPLICA_DELAY).unsigned_abs())
    }

    /// Returns `topology` with the chosen routing rule, and with the extra delay of the links to the first node.
    pub(super) fn routed(self, mut topology: Topology) -> Topology {
        topology.routing = (ROUTING.read)(self.value(OWNER, &ROUTING.dial));
        for link in topology.links.iter_mut().filter(|link| link.to.index() == 0) {
            link.delay = link.delay + Duration(self.value(OWNER, &RETURN_DELAY).unsigned_abs());
        }
        topology
    }
}

impl RunSpec {
    /// Extends `title`, a name of this run's scene, to say what the run omits from the complete protocol.
    pub fn title_with_omission(&self, title: &str) -> String {
        let dials = self.dials();
        match self.scene.id {
            "in-doubt" if !dials.resends_decision() => say!("simplified.no-retransmission", title),
            _ if dials.has_recovery() => title.to_owned(),
            "answer-first" | "ghost" | "two-questions" => say!("simplified.no-retransmission", title),
            "audit" => say!("simplified.no-recovery", title),
            "failover" => say!("simplified.one-failover", title),
            "thruster" => say!("simplified.few-retries", title),
            _ => title.to_owned(),
        }
    }
}
