//! Tracks the playground's dares, which are short tasks such as making the customer pay twice.

use lightcone_course::scenes::shop::{Dare, Defence, FALLACIES, Ledger, MarkKind, Order, OrderStatus};
use lightcone_words::say;

use super::tally::{is_harmed, orders_since_last_flip};
use super::{day, labels, saved};

/// The index and ID of the final challenge (dare), in which a day of orders is scored. It comes after those
/// in `Dare::ALL`.
const DAY: (usize, &str) = (Dare::ALL.len(), "best-day");

/// The prefix of a dare's one-based number in an address.
const ADDRESS: &str = "task:";

/// The visitor's progress in the dares, the playground's short tasks.
#[derive(Clone, Debug)]
pub struct Dares {
    /// The IDs of completed dares and the high scores, including entries stored by other versions of the
    /// page.
    met: Vec<String>,
    shown: usize,
    /// Whether the visitor explicitly selected the current dare, and so is probably attempting it.
    is_chosen: bool,
    /// The first two combinations of defences with which an order failed during the current dare.
    failures: Vec<[bool; 8]>,
}

/// The view-model of the current dare.
#[derive(Clone, Debug, PartialEq)]
pub struct DareCard {
    /// The dare, or `None` for the final scored day.
    pub dare: Option<Dare>,
    /// The dare's one-based number.
    pub number: usize,
    /// Whether this dare has been completed.
    pub is_met: bool,
    /// Whether all dares have been completed.
    pub are_all_met: bool,
    /// The progress in this dare, as (done, total).
    pub progress: (u32, u32),
}

impl DareCard {
    /// Returns the dare's task description.
    pub fn text(&self) -> String {
        text(self.dare)
    }

    /// Returns a hint for solving the dare.
    pub fn hint(&self) -> String {
        self.dare.map_or_else(|| say!("playground.day.hint").to_owned(), Dare::hint)
    }
}

fn text(dare: Option<Dare>) -> String {
    dare.map_or_else(|| say!("playground.day.dare").to_owned(), Dare::text)
}

impl Dares {
    /// The total number of dares.
    pub const COUNT: usize = DAY.0 + 1;

    /// Returns the part of a `#play/…` address that selects `dare`, such as `task:1`.
    pub fn address(dare: Dare) -> String {
        format!("{ADDRESS}{}", dare as usize + 1)
    }

    /// Parses the output of [`Self::address`], and returns the dare's index.
    pub fn index_in(address: &str) -> Option<usize> {
        address.strip_prefix(ADDRESS)?.parse::<usize>().ok()?.checked_sub(1)
    }

    /// Parses the output of [`Self::store`], and selects the first dare that is not completed.
    pub fn restore(stored: &str) -> Self {
        let met = stored.split_whitespace().map(str::to_owned).collect();
        let mut dares = Self { met, shown: DAY.0, is_chosen: false, failures: Vec::new() };
        dares.show_next();
        dares
    }

    /// Serialises the IDs of the completed dares and the high scores.
    pub fn store(&self) -> String {
        self.met.join(" ")
    }

    /// Merges in the completed challenges (dares) and scores saved by another browser. Moves on to the next
    /// challenge if the merge completes the current one.
    pub(super) fn merge(&mut self, stored: &str) {
        let was_open = !self.is_met(self.shown);
        for id in stored.split_whitespace() {
            if self.met.iter().all(|known| known != id) {
                self.met.push(id.to_owned());
            }
        }
        if was_open && self.is_met(self.shown) && self.shown != DAY.0 {
            self.show_next();
        }
    }

    /// Returns the view-model of the current dare.
    pub fn card(&self, ledger: &Ledger) -> DareCard {
        let dare = Dare::ALL.get(self.shown).copied();
        let of_day = || (self.record().unwrap_or(0).max(0) as u32, day::BEST as u32);
        DareCard {
            dare,
            number: self.shown + 1,
            is_met: self.is_met(self.shown),
            are_all_met: self.next_open().is_none(),
            progress: dare.map_or_else(of_day, |dare| dare.progress(ledger)),
        }
    }

    /// Returns each dare's description and whether it has been completed.
    pub fn list(&self) -> Vec<(String, bool)> {
        (0..Self::COUNT).map(|place| (text(Dare::ALL.get(place).copied()), self.is_met(place))).collect()
    }

    /// Returns the visitor's best score in the final dare, if any.
    pub fn record(&self) -> Option<i32> {
        self.met.iter().filter_map(|id| day::read(id)?).max()
    }

    /// Returns whether the caption may suggest a defence against `outcome`.
    ///
    /// A suggestion could spoil a challenge (dare). It is therefore withheld until two combinations of
    /// defences have failed or no challenge is left to spoil. It is always withheld if the selected challenge
    /// asks for or accepts `outcome`.
    pub(super) fn names_fix_for(&self, outcome: Option<OrderStatus>) -> bool {
        let leads_away = match self.pursued() {
            Some(Dare::PayTwice) => true,
            Some(Dare::SurviveLoss | Dare::BeatAttacker | Dare::SurviveAll) => {
                outcome == Some(OrderStatus::Late)
            }
            _ => false,
        };
        !leads_away && (self.failures.len() > 1 || (0..DAY.0).all(|place| self.is_met(place)))
    }

    pub(super) fn open(&self) -> Option<Dare> {
        Dare::ALL.get(self.shown).copied().filter(|_| !self.is_met(self.shown))
    }

    /// Returns the current dare if it is completed.
    pub(super) fn completed(&self) -> Option<Dare> {
        Dare::ALL.get(self.shown).copied().filter(|_| self.is_met(self.shown))
    }

    /// Returns the dare that the visitor has selected but not yet completed.
    pub(super) fn pursued(&self) -> Option<Dare> {
        self.open().filter(|_| self.is_chosen)
    }

    /// Describes a switch setting that prevents the current dare from being completed.
    pub(super) fn obstacle(&self, ledger: &Ledger) -> Option<String> {
        let (faults, must_be_broken): (&[&str], bool) = match self.open()? {
            Dare::PayForNothing => return None,
            Dare::PayTwice => (&["reliable", "secure"], false),
            Dare::SurviveLoss => (&["reliable"], true),
            Dare::EndStorm => (&["bandwidth"], true),
            Dare::BeatAttacker => (&["secure"], true),
            Dare::HalveBill => (&["transport-cost"], true),
            Dare::SurviveAll => (&FALLACIES, true),
        };
        let is_wrong =
            |fault: &&str| faults.contains(fault) && ledger.switches().is_broken(fault) != must_be_broken;
        let name = labels::assumption(FALLACIES.iter().position(is_wrong)?);
        Some(match must_be_broken {
            true => say!("playground.dare-needs", name),
            false => say!("playground.dare-forbids", name),
        })
    }

    /// Returns a hint about what the current challenge (dare) still needs when its streak of orders is one
    /// short. For the retry storm challenge, the hint explains what is counted.
    pub(super) fn last_step(&self, ledger: &Ledger) -> Option<String> {
        let dare = self.open()?;
        let (fault, lack) = match dare {
            Dare::SurviveLoss => ("reliable", say!("playground.dare-lacks.repeat")),
            Dare::BeatAttacker => ("secure", say!("playground.dare-lacks.attack")),
            Dare::EndStorm => {
                let (done, all) = dare.progress(ledger);
                return (done > 0).then(|| say!("playground.dare-storm", count = all - 1));
            }
            _ => return None,
        };
        let (done, all) = dare.progress(ledger);
        let breaks = |order: &Order| order.outcome > OrderStatus::Late || !order.switches.is_broken(fault);
        let row = ledger.orders().rsplit(breaks).next().filter(|_| done + 1 == all)?;
        let has = |kind| row.iter().any(|order| order.mark(kind).is_some());
        let has_proof = match dare {
            Dare::SurviveLoss => row.iter().any(|order| saved::stopped_charge(ledger, order).is_some()),
            _ => has(MarkKind::SeenBefore) && has(MarkKind::BadSignature),
        };
        if !has_proof {
            return Some(lack.to_owned());
        }
        let number =
            row.iter().find(|order| !order.is_settled).map_or(row.last()?.number + 1, |order| order.number);
        Some(say!("playground.dare-waits", number))
    }

    /// Returns a progress message for the challenge of surviving message loss. Returns `None` unless the
    /// switches are already correct, so that the visitor only has to wait.
    pub(super) fn under_way(&self, ledger: &Ledger) -> Option<String> {
        let (dare, switches) = (self.open().filter(|&dare| dare == Dare::SurviveLoss)?, ledger.switches());
        let is_only_lossy = FALLACIES.iter().all(|&fault| switches.is_broken(fault) == (fault == "reliable"));
        let (done, all) = dare.progress(ledger);
        (is_only_lossy && switches.has(Defence::Retry) && switches.has(Defence::Key))
            .then(|| say!("playground.dare-under-way", done, all))
    }

    fn is_met(&self, index: usize) -> bool {
        self.met.iter().any(|id| id == Dare::ALL.get(index).map_or(DAY.1, |dare| dare.id()))
    }

    fn next_open(&self) -> Option<usize> {
        (1..=Self::COUNT).map(|ahead| (self.shown + ahead) % Self::COUNT).find(|&place| !self.is_met(place))
    }

    fn show(&mut self, index: usize) {
        (self.shown, self.is_chosen, self.failures) = (index, false, Vec::new());
    }

    /// Shows the dare that the visitor has selected. Returns whether the previously shown dare was completed.
    pub(super) fn choose(&mut self, index: usize) -> bool {
        let was_met = self.is_met(self.shown);
        self.show(index);
        self.is_chosen = true;
        was_met
    }

    fn show_next(&mut self) {
        self.show(self.next());
    }

    pub(super) fn next(&self) -> usize {
        self.next_open().unwrap_or((self.shown + 1) % Self::COUNT)
    }

    pub(super) fn show_day(&mut self) {
        self.show(DAY.0);
    }

    /// Checks whether the orders in `ledger` complete the current challenge (dare). Returns the challenge if
    /// it is newly completed.
    pub(super) fn judge(&mut self, ledger: &Ledger) -> Option<Dare> {
        let defences = ledger.switches().defences;
        let is_new = self.failures.len() < 2 && !self.failures.contains(&defences);
        if is_new
            && orders_since_last_flip(ledger)
                .iter()
                .any(|order| is_harmed(order) || order.is_settled && order.cents > 0)
        {
            self.failures.push(defences);
        }
        let dare = self.open().filter(|dare| dare.is_met(ledger))?;
        self.met.push(dare.id().to_owned());
        Some(dare)
    }

    pub(super) fn end_day(&mut self, score: i32) {
        if Some(score) > self.record() {
            self.met.push(day::write(Some(score)));
        }
        if score >= day::BEST && !self.is_met(DAY.0) {
            self.met.push(DAY.1.to_owned());
        }
    }
}
