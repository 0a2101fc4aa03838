//! The catalogue of faults: the eight fallacies of distributed computing, and wrong clocks, pauses, crashes and liars.
//!
//! Each fault implements [`Fault`](lightcone_engine::sim::Fault) and is active while its assumption is broken. [`presets`]
//! sets the faults as they were in real incidents.
//!
//! A new fault is a file, a `mod` line and an entry in [`ALL`]; the page shows the file's opening comment. Faults do not import
//! one another. They share the helpers `dials`, `lines` and `stays`.

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

mod administrator;
mod bandwidth;
mod clocks;
mod crashes;
mod dials;
mod homogeneous;
mod latency;
mod liars;
mod lines;
mod pauses;
pub mod presets;
mod reliable;
mod secure;
mod stays;
mod topology;
mod transport_cost;

use lightcone_engine::sim::FaultEntry;

/// The texts of this package, for `say!`.
#[doc(hidden)]
pub const WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("words.txt"));
use lightcone_words::english as plain_text;

/// All faults that work, in the order of the list of fallacies, the hazards after them. Packets pass them stage
/// by stage, and within a stage in this order.
pub static ALL: &[FaultEntry] = &[
    reliable::ENTRY,
    latency::ENTRY,
    bandwidth::ENTRY,
    secure::ENTRY,
    topology::ENTRY,
    administrator::ENTRY,
    transport_cost::ENTRY,
    homogeneous::ENTRY,
    clocks::ENTRY,
    pauses::ENTRY,
    crashes::ENTRY,
    liars::ENTRY,
];

/// The fault of this id.
pub fn find(id: &str) -> Option<&'static FaultEntry> {
    ALL.iter().find(|entry| entry.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_engine::base::Doc;

    #[test]
    fn every_entry_says_what_it_is_under_the_fixed_headings() {
        for entry in ALL {
            assert!(Doc::parse(entry.doc).is_whole(), "{}", entry.id);
        }
    }

    #[test]
    fn ids_are_unique_and_dials_start_within_their_range() {
        for (place, entry) in ALL.iter().enumerate() {
            assert!(ALL[..place].iter().all(|other| other.id != entry.id), "{} twice", entry.id);
            for (place, dial) in entry.dials.iter().enumerate() {
                assert!(entry.dials[..place].iter().all(|other| other.id != dial.id), "{} twice", dial.id);
                assert!((dial.least..=dial.most).contains(&dial.default), "{}.{}", entry.id, dial.id);
            }
        }
    }

    #[test]
    fn a_fault_can_be_made_at_both_ends_of_every_dial() {
        for entry in ALL {
            let at = |pick: fn(&lightcone_engine::sim::Dial) -> i64| {
                entry.dials.iter().map(pick).collect::<Vec<_>>()
            };
            drop((entry.make)(&at(|dial| dial.least)));
            drop((entry.make)(&at(|dial| dial.most)));
        }
    }
}
