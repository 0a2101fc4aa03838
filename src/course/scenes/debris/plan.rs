//! The timetable, and the messages and the partition that a learner adds to it.
//!
//! The additions are dials and not acts on the tape, so they keep their instants through rewinds, flips and other seeds.

use lightcone_engine::base::{NodeId, Sort, TrueTime};
use lightcone_engine::sim::{Dial, Settings, Unit};
use lightcone_programs::lookout::{MEETS, PHOTO, REPORT, SEES};
use lightcone_words::say;

/// The satellite that sees the debris.
pub const VEGA: NodeId = NodeId(0);
const LYRA: NodeId = NodeId(1);
const ORION: NodeId = NodeId(2);
/// The satellite that it is heading for.
pub const DRACO: NodeId = NodeId(3);

/// The step between the instants that a learner can choose, in nanoseconds.
pub const TENTH: u64 = 100_000_000;
/// When the debris reaches Draco.
pub const IMPACT: TrueTime = tenths(80);
/// The end of the run.
pub const END: TrueTime = tenths(90);

/// The instant after so many tenths of a second.
pub const fn tenths(count: u64) -> TrueTime {
    TrueTime(count * TENTH)
}

/// The first instant that a learner can choose after this one.
pub const fn just_after(at: TrueTime) -> TrueTime {
    tenths(at.0 / TENTH + 1)
}

const TIMETABLE: [(u64, NodeId, &str, NodeId); 7] = [
    (3, VEGA, PHOTO, LYRA),
    (6, DRACO, REPORT, ORION),
    (10, VEGA, SEES, VEGA),
    (18, VEGA, REPORT, LYRA),
    (38, LYRA, REPORT, ORION),
    (67, ORION, REPORT, DRACO),
    (IMPACT.0 / TENTH, DRACO, MEETS, DRACO),
];

const OWNER: &str = "debris";
const RANGE: (i64, i64) = (0, END.0 as i64);

/// The partition's place, start and end.
pub(super) const DIALS: [Dial; 3] = [
    Dial::number(
        "partition",
        say!("dial.debris.partition"),
        say!("dial.debris.partition.effect"),
        Unit::Count,
        (0, 3),
        0,
    ),
    Dial::nanos(
        "from",
        say!("dial.debris.from"),
        say!("dial.debris.from.effect"),
        RANGE,
        Partition::FIRST.from.0 as i64,
    ),
    Dial::nanos(
        "until",
        say!("dial.debris.until"),
        say!("dial.debris.until.effect"),
        RANGE,
        Partition::FIRST.until.0 as i64,
    ),
];

/// The unlisted dials `debris.sendN-SENDER-RECEIVER`, such as `debris.send1-S2-S3`: the instant of the Nth added message.
pub(crate) static SEND: Dial = Dial::nanos("send", say!("debris.send"), "", RANGE, 0);

/// The sender and receiver in the name of such a dial. They must be neighbours.
pub(crate) fn ends(name: &str) -> Option<(NodeId, NodeId)> {
    match *name.strip_prefix("debris.send")?.as_bytes() {
        [b'1'..=b'9', b'-', b'S', from @ b'1'..=b'4', b'-', b'S', to @ b'1'..=b'4']
            if from.abs_diff(to) == 1 =>
        {
            Some((NodeId((from - b'1').into()), NodeId((to - b'1').into())))
        }
        _ => None,
    }
}

/// A message that a learner adds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Added {
    /// When it is due.
    pub at: TrueTime,
    /// Its sender.
    pub from: NodeId,
    /// A neighbour of the sender.
    pub to: NodeId,
}

/// A time in which nothing passes between two neighbours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Partition {
    /// The first of the two.
    pub below: NodeId,
    /// Its start.
    pub from: TrueTime,
    /// Its end.
    pub until: TrueTime,
}

impl Partition {
    /// Where it stands before it is moved: in the way of Lyra's report.
    pub const FIRST: Self = Self { below: LYRA, from: tenths(28), until: tenths(52) };
}

/// An entry of the timetable, or an added message.
#[derive(Clone, Copy)]
pub(super) struct Order {
    pub at: TrueTime,
    pub from: NodeId,
    pub what: &'static str,
    pub to: NodeId,
    /// Its index in [`Plan::messages`].
    pub added: Option<usize>,
}

/// What a learner adds to the timetable.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plan {
    /// The oldest first, and nine at most.
    pub messages: Vec<Added>,
    /// The partition.
    pub partition: Option<Partition>,
}

impl Plan {
    /// Reads the dials.
    pub fn of(settings: &Settings) -> Self {
        let message = |(name, at): (&String, &i64)| {
            ends(name).map(|(from, to)| Added { at: TrueTime(at.unsigned_abs()), from, to })
        };
        let [place, from, until] = DIALS.each_ref().map(|dial| settings.dial(OWNER, dial).unsigned_abs());
        let partition = (place > 0 && from < until).then(|| Partition {
            below: NodeId(place as u16 - 1),
            from: TrueTime(from),
            until: TrueTime(until),
        });
        Self { messages: settings.dials.iter().filter_map(message).collect(), partition }
    }

    /// The settings with this plan in place of theirs.
    pub fn applied_to(&self, settings: &Settings) -> Settings {
        let mut settings = settings.clone();
        settings.dials.retain(|name, _| !name.starts_with(OWNER));
        for (nth, Added { at, from, to }) in (1..).zip(&self.messages) {
            settings.dials.insert(format!("{OWNER}.send{nth}-S{}-S{}", from.0 + 1, to.0 + 1), at.0 as i64);
        }
        if let Some(Partition { below, from, until }) = self.partition {
            for (dial, value) in DIALS.iter().zip([u64::from(below.0) + 1, from.0, until.0]) {
                settings.dials.insert(format!("{OWNER}.{}", dial.id), value as i64);
            }
        }
        settings
    }

    /// All orders, in the order in which they are due.
    pub(super) fn orders(&self) -> Vec<Order> {
        let mut orders = Vec::from(TIMETABLE.map(|(at, from, what, to)| Order {
            at: tenths(at),
            from,
            what,
            to,
            added: None,
        }));
        for (nth, &Added { at, from, to }) in self.messages.iter().enumerate() {
            orders.push(Order { at, from, what: REPORT, to, added: Some(nth) });
        }
        orders.order_by_key(|order| (order.at, order.added));
        orders
    }
}
