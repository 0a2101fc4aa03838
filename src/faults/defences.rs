//! The defences against each of the eight fallacies, and where the course teaches them.
//!
//! A defence works below the programs, so it suits any protocol. It never removes its fault, but makes up for
//! the fault with time, messages or bytes. Each is a value of the dial `FAULT.defence`, whose default records
//! nothing and draws no random number. Latency and transport cost have only a remedy, which a program must apply
//! itself. Must not depend on any fault.

use lightcone_engine::base::Duration;
use lightcone_engine::sim::{Dial, DialChoice};
use lightcone_words::say;

use crate::{fates, ids};

/// The ID of the dial that selects a fault's defence.
pub const DEFENCE_DIAL: &str = "defence";
/// The ID of the dial that sets a defence's time scale. It should be 2.5 times the longest one-way delay.
pub const TIMEOUT_DIAL: &str = "timeout";

/// A defence that the user can choose.
#[derive(Debug, PartialEq, Eq)]
pub struct Defence {
    /// The name of the dial's choice in commands and links.
    pub id: &'static str,
    /// The display name, in English.
    pub title: &'static str,
    /// The [`fates`] that show that the defence acted against the fault.
    pub action: &'static [&'static str],
    /// The [`fates`] that show what the defence cost.
    pub cost: &'static [&'static str],
}

/// What can be done about one fallacy.
#[derive(Debug, PartialEq, Eq)]
pub struct Menu {
    /// The ID of the fault.
    pub fault: &'static str,
    /// The defences, weakest first. The dial's value is 1 for the first of them, and 0 for none.
    pub defences: &'static [Defence],
    /// The advice, in English, for a fallacy without defences.
    pub remedy: Option<&'static str>,
    /// The address of the lesson step or chapter section that teaches the defences or the remedy.
    pub why: &'static str,
}

impl Menu {
    /// Returns the defence that a value of the dial selects, or `None` for the default.
    pub fn chosen(&self, value: i64) -> Option<&'static Defence> {
        self.defences.get(usize::try_from(value).ok()?.checked_sub(1)?)
    }
}

const RELIABLE: [Defence; 2] = [
    Defence {
        id: "retransmit",
        title: say!("defence.retransmit"),
        action: &[fates::RESENT],
        cost: &[fates::RESENT, fates::ACKNOWLEDGEMENT],
    },
    Defence {
        id: "tcp",
        title: say!("defence.tcp"),
        action: &[fates::RESENT, fates::DUPLICATE_DISCARDED, fates::WAITS_ITS_TURN, fates::TIMED_OUT],
        cost: &[fates::RESENT, fates::ACKNOWLEDGEMENT, fates::WAITS_ITS_TURN],
    },
];

const BANDWIDTH: [Defence; 1] = [Defence {
    id: "priority",
    title: say!("defence.priority"),
    action: &[fates::OVERTOOK],
    cost: &[fates::OVERTOOK],
}];

const SECURE: [Defence; 3] = [
    Defence { id: "tag", title: say!("defence.tag"), action: &[fates::BAD_TAG], cost: &[fates::TAG] },
    Defence {
        id: "counter",
        title: say!("defence.counter"),
        action: &[fates::BAD_TAG, fates::REPLAY_REJECTED],
        cost: &[fates::TAG],
    },
    Defence {
        id: "tcp",
        title: say!("defence.secure-tcp"),
        action: &[fates::BAD_TAG, fates::REPLAY_REJECTED, fates::RESENT, fates::TIMED_OUT],
        cost: &[fates::TAG, fates::RESENT, fates::ACKNOWLEDGEMENT, fates::WAITS_ITS_TURN],
    },
];

const TOPOLOGY: [Defence; 1] = [Defence {
    id: "discovery",
    title: say!("defence.discovery"),
    action: &[fates::NEW_ADDRESS, fates::TIMED_OUT],
    cost: &[fates::LOOKUP_STARTED, fates::LOOKUP, fates::RESENT, fates::ACKNOWLEDGEMENT],
}];

const ADMINISTRATOR: [Defence; 1] =
    [Defence { id: "ask", title: say!("defence.ask"), action: &[fates::RULE_LIFTED], cost: &[fates::ASKED] }];

const HOMOGENEOUS: [Defence; 1] = [Defence {
    id: "negotiate",
    title: say!("defence.negotiate"),
    action: &[fates::HANDSHAKE_STARTED],
    cost: &[fates::HANDSHAKE_STARTED, fates::HANDSHAKE],
}];

/// The chapter section on the defences and remedies that no lesson teaches.
const CHAPTER: &str = "#course/networks/read/defences";

/// The menus of the eight fallacies, in their usual order.
pub static ALL: [Menu; 8] = [
    Menu { fault: ids::RELIABLE, defences: &RELIABLE, remedy: None, why: "#calls/lost-reply" },
    Menu {
        fault: ids::LATENCY,
        defences: &[],
        remedy: Some(say!("remedy.latency")),
        why: "#code-review/in-series",
    },
    Menu { fault: ids::BANDWIDTH, defences: &BANDWIDTH, remedy: None, why: CHAPTER },
    Menu { fault: ids::SECURE, defences: &SECURE, remedy: None, why: CHAPTER },
    Menu { fault: ids::TOPOLOGY, defences: &TOPOLOGY, remedy: None, why: "#addresses/after-failure" },
    Menu { fault: ids::ADMINISTRATOR, defences: &ADMINISTRATOR, remedy: None, why: CHAPTER },
    Menu {
        fault: ids::TRANSPORT_COST,
        defences: &[],
        remedy: Some(say!("remedy.transport-cost")),
        why: CHAPTER,
    },
    Menu { fault: ids::HOMOGENEOUS, defences: &HOMOGENEOUS, remedy: None, why: CHAPTER },
];

/// Returns the menu of the fault with the given ID, or `None` if that fault is not one of the eight fallacies.
pub fn of(fault: &str) -> Option<&'static Menu> {
    ALL.iter().find(|menu| menu.fault == fault)
}

/// Returns how long a lookup or a handshake takes: two of the one-way delays that `timeout` is based on.
pub fn round_trip(timeout: Duration) -> Duration {
    Duration(timeout.0 / 5 * 4)
}

/// Returns how long an administrator takes to lift a rule, counted from its first rejection.
pub fn answer_time(timeout: Duration) -> Duration {
    Duration(timeout.0.saturating_mul(2))
}

const SECOND: i64 = 1_000_000_000;

/// The time scale of a defence. The default is TCP's initial timeout (RFC 6298).
pub(crate) const TIMEOUT: Dial = Dial::nanos(
    TIMEOUT_DIAL,
    say!("dial.defence.timeout"),
    say!("dial.defence.timeout.effect"),
    (1_000, 3_600 * SECOND),
    SECOND,
);

pub(crate) const RELIABLE_DIAL: Dial = dial(say!("dial.reliable.defence.effect"), &choices::<3>(&RELIABLE));
pub(crate) const BANDWIDTH_DIAL: Dial =
    dial(say!("dial.bandwidth.defence.effect"), &choices::<2>(&BANDWIDTH));
pub(crate) const SECURE_DIAL: Dial = dial(say!("dial.secure.defence.effect"), &choices::<4>(&SECURE));
pub(crate) const TOPOLOGY_DIAL: Dial = dial(say!("dial.topology.defence.effect"), &choices::<2>(&TOPOLOGY));
pub(crate) const ADMINISTRATOR_DIAL: Dial =
    dial(say!("dial.administrator.defence.effect"), &choices::<2>(&ADMINISTRATOR));
pub(crate) const HOMOGENEOUS_DIAL: Dial =
    dial(say!("dial.homogeneous.defence.effect"), &choices::<2>(&HOMOGENEOUS));

const fn dial(effect: &'static str, choices: &'static [DialChoice]) -> Dial {
    Dial::choice(DEFENCE_DIAL, say!("dial.defence"), effect, choices, "none")
}

/// Returns the choice `none`, followed by one choice for each of `defences`.
const fn choices<const N: usize>(defences: &[Defence]) -> [DialChoice; N] {
    assert!(N == defences.len() + 1);
    let mut choices = [DialChoice { id: "none", title: say!("defence.none") }; N];
    let mut index = 0;
    while index < defences.len() {
        choices[index + 1] = DialChoice { id: defences[index].id, title: defences[index].title };
        index += 1;
    }
    choices
}
