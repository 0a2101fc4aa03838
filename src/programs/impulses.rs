//! Keeps account of everybody's burns, in the unit of its version.
//!
//! # What it does
//! Each node fires now and then and reports the impulse to all others, who note it. Version 1 of the program reckons in
//! pound-force seconds, version 2 in newton seconds. What is written down follows one of four customs: the bare number;
//! the number and the version, which another version refuses; both numbers, of which a reader takes the one that it
//! knows; or the number in the newest version that both have said they can read.
//!
//! # The assumption it breaks
//! That everybody runs the same version, because somebody installed it everywhere at once.
//!
//! # What to look for
//! A bare number arrives as it was written and is noted as it arrived, without a complaint by either version. Only the
//! units beside the notes tell that it has come to mean something else. Nothing is lost, nothing crashes, and the orbit is wrong.
//!
//! # Sources
//! *Mars Climate Orbiter Mishap Investigation Board, Phase I Report* (NASA 1999). Tolerant readers: M. Fowler (2011);
//! Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 4, "Modes of Dataflow".

use lightcone_engine::base::{Draw, Duration, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, TimerId};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "impulses",
    title: "Account of impulses",
    effect: "exchanges reports of thruster burns, in a unit that depends on its version",
    doc: lightcone_engine::module_doc!("impulses.rs"),
};

/// What stands beside a burn; the number is the true impulse in newton seconds.
pub const FIRES: &str = "fires";

/// What stands beside a report; the number is the one that is written in it.
pub const REPORT: &str = "report";

/// What stands beside a note, with the unit by which the number was understood: pound-force seconds, newton seconds.
pub const NOTED: [&str; 2] = ["noted {n} lbf·s", "noted {n} N·s"];

/// What stands beside a report that is refused for its version; the number is the version.
pub const REFUSED: &str = "refused version";

const FIRE: TimerId = TimerId::new("fire", 0);

/// A pound-force second in thousandths of a newton second.
pub const POUND: u64 = 4_448;

/// What stands at a report in both units. It begins as [`REPORT`] does.
const REPORT_OF_BOTH: &str = "report {n}, also in pounds";

/// What a node says of itself while it runs a version.
const RECKONS: [&str; 2] = ["in pounds", "in newtons"];

/// The unit of each version.
const UNITS: [&str; 2] = ["lbf·s", "N·s"];

/// What is written down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Custom {
    /// The number alone.
    Bare,
    /// The number and the version; another version refuses it.
    Strict,
    /// The old number and, from version 2 on, the new one; a reader takes what it knows.
    Tolerant,
    /// In the newest version that both have said they can read.
    Negotiated,
}

/// A report as it is written down. Amounts are thousandths of a pound-force second in version 1 and of a newton second
/// in version 2.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Report {
    /// A number.
    Bare {
        /// How much.
        amount: u64,
    },
    /// A number in the unit of a version.
    Marked {
        /// How much.
        amount: u64,
        /// In which version's unit.
        version: u16,
        /// The newest version that the writer can read.
        reads: u16,
    },
    /// The same in both units.
    Both {
        /// In thousandths of a pound-force second.
        pounds: u64,
        /// In thousandths of a newton second.
        newtons: u64,
    },
}

/// The program and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct Impulses {
    others: Vec<NodeId>,
    custom: Custom,
    every: Duration,
    fired: u32,
    /// The version that it has last said it runs.
    told: u16,
    /// The newest version that each of the others can read, as far as it has said so; version 1 until then.
    reads: Vec<u16>,
    /// What the others have fired, in thousandths of a newton second.
    noted: u64,
    /// Its last burn, in pound-force seconds. Only the card reads it.
    #[serde(skip)]
    last_fired: Option<u64>,
    /// Its last note with the version that it ran, or the version that it refused. Only the card reads it.
    #[serde(skip)]
    last_read: Option<Result<(u32, u16), u16>>,
}

impl Impulses {
    /// One that tells the others, with this custom, every so often.
    pub fn new(others: Vec<NodeId>, custom: Custom, every: Duration) -> Self {
        let reads = vec![1; others.len()];
        Self { others, custom, every, fired: 0, told: 0, reads, noted: 0, last_fired: None, last_read: None }
    }

    /// Says in which unit it reckons, when that has changed.
    fn tell_unit(&mut self, cx: &mut Context<'_>) {
        let own = cx.version();
        if self.told != own {
            RECKONS.into_iter().for_each(|words| cx.end(words, None));
            cx.begin(of_version(RECKONS, own), None);
            self.told = own;
        }
    }

    /// What this node writes for somebody who is known to read up to a version.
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

    /// What this node understands, in thousandths of a newton second, or the version that it does not know.
    fn read(&self, report: Report, own: u16) -> Result<u64, u16> {
        let understood = |amount: u64, version| match version {
            1 => amount.saturating_mul(POUND) / 1_000,
            _ => amount,
        };
        match report {
            // A number is a number.
            Report::Bare { amount } => Ok(understood(amount, own)),
            Report::Marked { version, .. } if self.custom == Custom::Strict && version != own => Err(version),
            Report::Marked { version, .. } if version > own => Err(version),
            Report::Marked { amount, version, .. } => Ok(understood(amount, version)),
            Report::Both { pounds, .. } if own == 1 => Ok(understood(pounds, 1)),
            Report::Both { newtons, .. } => Ok(newtons),
        }
    }
}

/// The first of two for version 1, the second for every later one.
fn of_version(words: [&'static str; 2], version: u16) -> &'static str {
    words[usize::from(version > 1)]
}

/// Rounded to so many of this unit.
fn whole(amount: u64, unit: u64) -> u32 {
    u32::try_from((amount.saturating_add(unit / 2)) / unit).unwrap_or(u32::MAX)
}

impl Actor for Impulses {
    type Message = Report;

    fn start(&mut self, cx: &mut Context<'_>) {
        self.tell_unit(cx);
        // Not all at once.
        let first = cx.chance("first").between(1, self.every.0);
        cx.set_timer(FIRE, Duration(first));
    }

    fn message(&mut self, from: NodeId, report: Report, cx: &mut Context<'_>) {
        self.tell_unit(cx);
        let sender = self.others.iter().position(|&other| other == from);
        if let (Some(sender), Report::Marked { reads, .. }) = (sender, report) {
            self.reads[sender] = reads;
        }
        match self.read(report, cx.version()) {
            Ok(milli) => {
                self.noted = self.noted.saturating_add(milli);
                let own = cx.version();
                let unit = if own == 1 { POUND } else { 1_000 };
                self.last_read = Some(Ok((whole(milli, unit), own)));
                cx.decide_nth(of_version(NOTED, own), whole(milli, unit));
            }
            Err(version) => {
                self.last_read = Some(Err(version));
                cx.local_nth(REFUSED, version.into());
            }
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.tell_unit(cx);
        self.fired += 1;
        let pounds = u64::from(100 + 10 * (self.fired % 7));
        self.last_fired = Some(pounds);
        cx.local_nth(FIRES, whole(pounds * POUND, 1_000));
        for (place, &other) in self.others.iter().enumerate() {
            let report = self.write(pounds, cx.version(), self.reads[place]);
            let (Report::Bare { amount }
            | Report::Marked { amount, .. }
            | Report::Both { newtons: amount, .. }) = report;
            let label = if matches!(report, Report::Both { .. }) { REPORT_OF_BOTH } else { REPORT };
            cx.send_nth(other, label, whole(amount, 1_000), &report);
        }
        cx.set_timer(timer, self.every);
    }

    /// Lies about how much it was.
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
        card.maybe("fired", self.last_fired.map(|pounds| format!("{} {unit}", whole(pounds * POUND, size))));
        let read = self.last_read.map(|read| match read {
            Ok((amount, version)) => Item::new(format!("{amount} {}", of_version(UNITS, version))),
            Err(version) => Item::new(format!("refused v{version}")).wrong(true),
        });
        card.maybe("noted", read);
    }

    fn chip(&self, sent: &Report) -> Option<Item> {
        let number = |amount| whole(amount, 1_000);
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

    /// What is understood of ten pound-force seconds by a reader whose version the writer takes to be `known`.
    fn understood(custom: Custom, writer: u16, reader: u16, known: u16) -> Result<u64, u16> {
        let node = Impulses::new(Vec::new(), custom, Duration::secs(1));
        node.read(node.write(10, writer, known), reader)
    }

    #[test]
    fn a_bare_number_is_wrong_by_the_factor_of_the_units_and_every_other_custom_is_right_or_silent() {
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
