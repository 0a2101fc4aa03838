//! The dare in sight, and those that the visitor has met.

use lightcone_course::scenes::shop::{Dare, Ledger};
use lightcone_engine::base::Duration;

/// The real time for which a dare stays in sight after it was met.
const APPLAUSE: Duration = Duration::secs(7);

/// The visitor's way through the dares.
#[derive(Clone, Debug)]
pub struct Dares {
    /// Ids, including those that another version of the page stored.
    met: Vec<String>,
    shown: usize,
    since_met: Option<Duration>,
}

/// The dare in sight.
#[derive(Clone, Debug, PartialEq)]
pub struct DareCard {
    /// The dare.
    pub dare: Dare,
    /// Its place, from 1.
    pub number: usize,
    /// Whether it was met.
    pub is_met: bool,
    /// Whether all were.
    pub are_all_met: bool,
    /// How much is done of how much.
    pub progress: (u32, u32),
}

impl Dares {
    /// Reads what [`Self::store`] wrote, and shows the first open dare.
    pub fn restore(stored: &str) -> Self {
        let met = stored.split_whitespace().map(str::to_owned).collect();
        let mut dares = Self { met, shown: Dare::ALL.len() - 1, since_met: None };
        dares.show_next();
        dares
    }

    /// The ids of the dares that were met.
    pub fn store(&self) -> String {
        self.met.join(" ")
    }

    /// The dare in sight.
    pub fn card(&self, ledger: &Ledger) -> DareCard {
        let dare = Dare::ALL[self.shown];
        DareCard {
            dare,
            number: self.shown + 1,
            is_met: self.is_met(self.shown),
            are_all_met: self.next_open().is_none(),
            progress: dare.progress(ledger),
        }
    }

    fn is_met(&self, place: usize) -> bool {
        self.met.iter().any(|id| id == Dare::ALL[place].id())
    }

    fn next_open(&self) -> Option<usize> {
        let count = Dare::ALL.len();
        (1..=count).map(|ahead| (self.shown + ahead) % count).find(|&place| !self.is_met(place))
    }

    pub(super) fn show_next(&mut self) {
        self.shown = self.next_open().unwrap_or((self.shown + 1) % Dare::ALL.len());
        self.since_met = None;
    }

    pub(super) fn judge(&mut self, ledger: &Ledger) {
        let dare = Dare::ALL[self.shown];
        if !self.is_met(self.shown) && dare.is_met(ledger) {
            self.met.push(dare.id().to_owned());
            self.since_met = self.next_open().map(|_| Duration::ZERO);
        }
    }

    pub(super) fn tick(&mut self, passed: Duration) {
        self.since_met = self.since_met.map(|since| since + passed);
        if self.since_met >= Some(APPLAUSE) {
            self.show_next();
        }
    }
}
