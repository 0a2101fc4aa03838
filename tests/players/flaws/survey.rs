//! Checks the many drawings of a screen. None may break its [`Rules`]. The common rules cost more, and look at a sample,
//! whose flaws are counted against the list.
//!
//! `LIGHTCONE_PICTURES=folder` writes the sample there as SVG, and its flaws in full.

use std::collections::{BTreeMap, BTreeSet};

use lightcone::diagram::shape::Drawing;
use lightcone::diagram::{Theme, svg};

use super::{Flaw, Found, Rules, read};
use crate::players::known_flaws;

/// The drawings of one test.
pub struct Survey {
    scope: &'static str,
    stride: usize,
    seen: usize,
    broken: BTreeSet<String>,
    counts: BTreeMap<(String, Flaw), usize>,
}

impl Survey {
    /// Its lines of the list begin with `scope`. Of each `stride` drawings, one belongs to the sample.
    pub fn new(scope: &'static str, stride: usize) -> Self {
        Self { scope, stride, seen: 0, broken: BTreeSet::new(), counts: BTreeMap::new() }
    }

    /// Checks a drawing. Its flaws are counted with the others of its `group`.
    pub fn look(&mut self, group: &str, case: &str, drawing: &Drawing, rules: Rules) {
        self.forbid(&format!("{group}, {case}"), rules.flaws(drawing));
        self.seen += 1;
        if !(self.seen - 1).is_multiple_of(self.stride) {
            return;
        }
        let found = read(drawing, false);
        found.iter().for_each(|it| *self.counts.entry((group.to_owned(), it.0)).or_default() += 1);
        if let Ok(folder) = std::env::var("LIGHTCONE_PICTURES") {
            let name =
                format!("{} {group} {}", self.scope, self.seen).replace(['#', ','], "").replace(' ', "-");
            let lines = String::from_iter(found.iter().map(|it| format!("{case}: {it}\n")));
            std::fs::write(format!("{folder}/{name}.svg"), svg::write(drawing, Theme::Light))
                .expect("a folder");
            std::fs::write(format!("{folder}/{name}.txt"), lines).expect("a folder");
        }
    }

    /// Adds flaws that the list cannot excuse.
    pub fn forbid(&mut self, case: &str, found: Vec<Found>) {
        self.broken.extend(found.into_iter().map(|it| format!("{case}: {it}")));
    }

    /// Fails unless all rules hold, and the sample has only the listed flaws.
    pub fn finish(self) {
        let line = |((group, flaw), count)| format!("{}/{group}: {flaw:?} × {count}", self.scope);
        let differences = known_flaws::compare(self.scope, &self.counts.into_iter().map(line).collect());
        assert!(self.seen > 0, "{} has no drawings", self.scope);
        assert!(self.broken.is_empty() && differences.is_empty(), "{:#?} {differences:#?}", self.broken);
    }
}
