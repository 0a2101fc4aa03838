//! Tracks the impulse of every node's thruster burns, in a unit that depends on the program's version.
//!
//! # What it does
//! Each node fires periodically and reports the impulse to all others, which record it. Version 1 uses
//! pound-force seconds, and version 2 newton seconds. There are four report formats: a bare number; a number
//! with a version, which other versions reject; both numbers, from which the reader picks the one that it
//! understands; or a number in the newest version that both sides have said they can read.
//!
//! # The assumption it breaks
//! That all nodes run the same version, because it was installed everywhere at once.
//!
//! # What to look for
//! A bare number arrives intact, and both versions record it without an error. Only the units in the labels
//! show that its meaning has changed. Nothing is lost and nothing crashes, but the orbit is wrong.
//!
//! # Sources
//! *Mars Climate Orbiter Mishap Investigation Board, Phase I Report* (NASA 1999). Tolerant readers: M. Fowler
//! (2011); Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 4, "Modes of Dataflow".

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "impulses",
    title: "Account of impulses",
    effect: "exchanges reports of thruster burns, in a unit that depends on its version",
    doc: lightcone_engine::module_doc!("impulses.rs"),
};

/// The label of a thruster burn. It is followed by the true impulse in newton seconds.
pub const FIRES: &str = "fires";

/// The label of an impulse report. It is followed by the reported amount.
pub const REPORT: &str = "report";

/// The labels for recording a reported impulse, by the receiver's unit: pound-force seconds or newton
/// seconds.
pub const NOTED: [&str; 2] = ["noted {n} lbf·s", "noted {n} N·s"];

/// The label for rejecting a report because of its version. It is followed by that version.
pub const REFUSED: &str = "refused version";

const FIRE: TimerId = TimerId::new("fire", 0);

/// One pound-force second, in thousandths of a newton second.
pub const POUND: u64 = 4_448;

/// The label of a report that carries both units. It has [`REPORT`] as its prefix.
const REPORT_OF_BOTH: &str = "report {n}, also in pounds";

/// The span names that show a node's unit, for program versions 1 and 2.
const UNIT_SPANS: [&str; 2] = ["in pounds", "in newtons"];

/// The impulse units of program versions 1 and 2.
const UNITS: [&str; 2] = ["lbf·s", "N·s"];

/// The way in which impulse reports deal with differences between program versions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Custom {
    /// Reports carry only a number, without a unit or version.
    Bare,
    /// Reports carry a version, and a reader with a different version rejects them.
    Strict,
    /// Reports carry the amount in the old unit and, from version 2, also in the new one. The reader picks
    /// the one that it understands.
    Tolerant,
    /// Reports use the newest version that both sender and receiver are known to read.
    Negotiated,
}

/// A message that reports an impulse. Amounts are in thousandths of a pound-force second in version 1, and in
/// thousandths of a newton second in version 2.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Report {
    /// An amount without a unit or version.
    Bare {
        /// The impulse, in thousandths of the sender's unit.
        amount: u64,
    },
    /// An amount tagged with the program version whose unit it uses.
    Marked {
        /// The impulse, in thousandths of the unit that `version` uses.
        amount: u64,
        /// The program version that determines the unit of `amount`.
        version: u16,
        /// The newest report version that the sender can read.
        reads: u16,
    },
    /// One impulse, given in both pound-force seconds and newton seconds.
    Both {
        /// The impulse in thousandths of a pound-force second.
        pounds: u64,
        /// The impulse in thousandths of a newton second.
        newtons: u64,
    },
}

/// A node that reports its thruster burns and records those of other nodes.
#[derive(Clone, Debug, Serialize)]
pub struct Impulses {
    others: Vec<NodeId>,
    custom: Custom,
    every: Duration,
    fired: u32,
    /// The program version that this node last recorded in the trace.
    told: u16,
    /// The newest version that each peer has said it can read, initially 1.
    reads: Vec<u16>,
    /// The total impulse reported by the peers, in thousandths of a newton second.
    noted: u64,
    /// The impulse of this node's last burn, in pound-force seconds. Used only for display.
    #[serde(skip)]
    last_fired: Option<u64>,
    /// The result of reading the last report: the amount and this node's version at the time, or the rejected
    /// version. Used only for display.
    #[serde(skip)]
    last_read: Option<Result<(u32, u16), u16>>,
}

impl Impulses {
    /// Creates a node that fires at the interval `every`, and reports each burn to `others` in the format
    /// `custom`.
    pub fn new(others: Vec<NodeId>, custom: Custom, every: Duration) -> Self {
        let reads = vec![1; others.len()];
        Self { others, custom, every, fired: 0, told: 0, reads, noted: 0, last_fired: None, last_read: None }
    }

    /// Records this node's unit in the trace, if its program version has changed.
    fn report_unit(&mut self, cx: &mut Context<'_>) {
        let own = cx.version();
        if self.told != own {
            UNIT_SPANS.into_iter().for_each(|words| cx.end(words, None));
            cx.begin(of_version(UNIT_SPANS, own), None);
            self.told = own;
        }
    }

    /// Builds the report that a node at version `own` sends to a peer known to read versions up to `reads`.
    fn write(&self, pounds: u64, own: u16, reads: u16) -> Report {
        let amount = |version| if version == 1 { pounds * 1_000 } else { pounds * POUND };
        let marked = |version| Report::Marked { amount: amount(version), version, reads: own };
        match self.custom {
            Custom::Bare => Report::Bare { amount: amount(own) },
            Custom::Strict => marked(own),
            Custom::Tolerant if own == 1 => marked(1),
            Custom::Tolerant => Report::Both { pounds: pounds * 1_000, newtons: pounds * POUND },
            Custom::Negotiated => marked(own.min(reads)),
        }
    }

    /// Interprets `report` as a node at version `own` would. Returns the impulse in thousandths of a newton
    /// second, or the report's version if it is rejected.
    fn read(&self, report: Report, own: u16) -> Result<u64, u16> {
        let understood = |amount: u64, version| match version {
            1 => amount.saturating_mul(POUND) / 1_000,
            _ => amount,
        };
        match report {
            // A bare number has no unit, so the reader assumes its own.
            Report::Bare { amount } => Ok(understood(amount, own)),
            Report::Marked { version, .. } if self.custom == Custom::Strict && version != own => Err(version),
            Report::Marked { version, .. } if version > own => Err(version),
            Report::Marked { amount, version, .. } => Ok(understood(amount, version)),
            Report::Both { pounds, .. } if own == 1 => Ok(understood(pounds, 1)),
            Report::Both { newtons, .. } => Ok(newtons),
        }
    }
}

/// Returns `words[0]` for version 1, and `words[1]` for later versions.
fn of_version(words: [&'static str; 2], version: u16) -> &'static str {
    words[usize::from(version > 1)]
}

/// Divides `amount` by `unit`, rounding to the nearest integer.
fn div_round(amount: u64, unit: u64) -> u32 {
    u32::try_from((amount.saturating_add(unit / 2)) / unit).unwrap_or(u32::MAX)
}

impl Actor for Impulses {
    type Message = Report;

    fn start(&mut self, cx: &mut Context<'_>) {
        self.report_unit(cx);
        // A random first delay keeps the nodes from all firing at once.
        let first = cx.chance("first").between(1, self.every.0);
        cx.set_timer(FIRE, Duration(first));
    }

    fn message(&mut self, from: NodeId, report: Report, cx: &mut Context<'_>) {
        self.report_unit(cx);
        let sender = self.others.iter().position(|&other| other == from);
        if let (Some(sender), Report::Marked { reads, .. }) = (sender, report) {
            self.reads[sender] = reads;
        }
        match self.read(report, cx.version()) {
            Ok(milli) => {
                self.noted = self.noted.saturating_add(milli);
                let own = cx.version();
                let unit = if own == 1 { POUND } else { 1_000 };
                self.last_read = Some(Ok((div_round(milli, unit), own)));
                cx.decide_nth(of_version(NOTED, own), div_round(milli, unit));
            }
            Err(version) => {
                self.last_read = Some(Err(version));
                cx.local_nth(REFUSED, version.into());
            }
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.report_unit(cx);
        self.fired += 1;
        let pounds = u64::from(100 + 10 * (self.fired % 7));
        self.last_fired = Some(pounds);
        cx.local_nth(FIRES, div_round(pounds * POUND, 1_000));
        for (index, &other) in self.others.iter().enumerate() {
            let report = self.write(pounds, cx.version(), self.reads[index]);
            let (Report::Bare { amount }
            | Report::Marked { amount, .. }
            | Report::Both { newtons: amount, .. }) = report;
            let label = if matches!(report, Report::Both { .. }) { REPORT_OF_BOTH } else { REPORT };
            cx.send_nth(other, label, div_round(amount, 1_000), &report);
        }
        cx.set_timer(timer, self.every);
    }

    /// Simulates a Byzantine node by adding a random amount to the reported impulse.
    fn forge(&self, sent: &mut Report, lie: &mut Draw) -> Option<()> {
        let (Report::Bare { amount } | Report::Marked { amount, .. } | Report::Both { newtons: amount, .. }) =
            sent;
        *amount = amount.saturating_add(lie.between(1, 100_000));
        Some(())
    }

    fn card(&self, card: &mut Card) {
        let (version, unit) = (card.version(), of_version(UNITS, card.version()));
        card.value("version", Item::new(format!("v{version}: {unit}")).coloured(version.into()));
        let size = if version == 1 { POUND } else { 1_000 };
        card.maybe(
            "fired",
            self.last_fired.map(|pounds| format!("{} {unit}", div_round(pounds * POUND, size))),
        );
        let read = self.last_read.map(|read| match read {
            Ok((amount, version)) => Item::new(format!("{amount} {}", of_version(UNITS, version))),
            Err(version) => Item::new(format!("refused v{version}")).wrong(true),
        });
        card.maybe("noted", read);
    }

    fn chip(&self, sent: &Report) -> Option<Item> {
        let number = |amount| div_round(amount, 1_000);
        Some(match *sent {
            Report::Bare { amount } => Item::new(number(amount).to_string()),
            Report::Marked { amount, version, .. } => {
                Item::new(format!("v{version}: {}", number(amount))).coloured(version.into())
            }
            Report::Both { pounds, newtons } => {
                Item::new(format!("{} {}, {} {}", number(pounds), UNITS[0], number(newtons), UNITS[1]))
                    .coloured(2)
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns how a node at version `reader` interprets a report of 10 lbf·s from one at version `writer`.
    /// The writer believes that the reader has version `known`.
    fn understood(custom: Custom, writer: u16, reader: u16, known: u16) -> Result<u64, u16> {
        let node = Impulses::new(Vec::new(), custom, Duration::secs(1));
        node.read(node.write(10, writer, known), reader)
    }

    #[test]
    fn only_numbers_sent_without_a_unit_are_misread_across_versions() {
        let of = |custom, known| {
            [(1, 1), (1, 2), (2, 1), (2, 2)].map(|(writer, reader)| understood(custom, writer, reader, known))
        };
        assert_eq!(of(Custom::Bare, 1), [Ok(44_480), Ok(10_000), Ok(197_847), Ok(44_480)]);
        assert_eq!(of(Custom::Strict, 1), [Ok(44_480), Err(1), Err(2), Ok(44_480)]);
        assert_eq!(of(Custom::Tolerant, 1), [Ok(44_480); 4]);
        assert_eq!(of(Custom::Negotiated, 1), [Ok(44_480); 4]);
        assert_eq!(
            of(Custom::Negotiated, 2),
            [Ok(44_480), Ok(44_480), Err(2), Ok(44_480)],
            "not read as wrong"
        );
    }
}
