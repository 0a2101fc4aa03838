//! What can be laid over a space-time diagram, one file each, in the order in which it is drawn.
//!
//! Adding one is a file here, a `mod` line and an entry in [`ALL`]; menus and links iterate the catalogue.

pub(crate) mod bands;
mod chain;
pub(crate) mod cones;
mod cut;
pub(crate) mod fault_signs;
mod hidden;
mod legend;
pub(crate) mod letters;
pub(crate) mod lost;
mod now;
mod operations;
pub(crate) mod question;
mod skew;
pub(crate) mod spans;
pub(crate) mod stamps;
mod states;
mod suspects;
mod timers;
mod verdicts;
mod wall_order;
pub(crate) mod words;

use crate::layout::Sheet;

/// The id of the legend.
pub(crate) const LEGEND: &str = "legend";

/// A line of the catalogue.
pub struct Overlay {
    /// The name in links.
    pub id: &'static str,
    /// The name in menus.
    pub title: &'static str,
    /// What it shows, in one line.
    pub effect: &'static str,
    /// Whether it is on to begin with.
    pub is_usual: bool,
    /// The opening comment of its file: see [`lightcone_engine::module_doc!`].
    pub doc: &'static str,
    pub(crate) draw: fn(&mut Sheet<'_>),
}

/// All overlays. Texts of earlier ones keep their room from later ones, so that what matters most comes first: what was
/// decided and done, then messages' names, then stamps, then timers.
pub const ALL: [Overlay; 19] = [
    cones::OVERLAY,
    chain::OVERLAY,
    cut::OVERLAY,
    verdicts::OVERLAY,
    lost::OVERLAY,
    hidden::OVERLAY,
    spans::OVERLAY,
    operations::OVERLAY,
    bands::OVERLAY,
    states::OVERLAY,
    suspects::OVERLAY,
    now::OVERLAY,
    skew::OVERLAY,
    wall_order::OVERLAY,
    words::OVERLAY,
    letters::OVERLAY,
    stamps::OVERLAY,
    timers::OVERLAY,
    legend::OVERLAY,
];

/// The ids of the overlays that are on to begin with.
pub fn usual() -> Vec<&'static str> {
    ALL.iter().filter(|overlay| overlay.is_usual).map(|overlay| overlay.id).collect()
}

/// The overlay of this id.
pub fn named(id: &str) -> Option<&'static Overlay> {
    static CATALOGUE: [Overlay; 19] = ALL;
    CATALOGUE.iter().find(|overlay| overlay.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_engine::base::Doc;

    #[test]
    fn every_entry_has_its_words_and_an_id_of_its_own() {
        for (place, overlay) in ALL.iter().enumerate() {
            assert!(ALL[..place].iter().all(|other| other.id != overlay.id), "{}", overlay.id);
            assert!(named(overlay.id).is_some());
            assert!(Doc::parse(overlay.doc).is_whole(), "{}", overlay.id);
        }
    }
}
