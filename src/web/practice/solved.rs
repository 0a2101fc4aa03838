//! Which problems this browser has solved, and which one to offer next.

use std::ops::RangeInclusive;

use lightcone_analysis::practice::{Kind, Property, Size};
use lightcone_app::practice::Address;

use crate::el::{El, el};
use crate::storage;
use crate::words::say;

/// How many dots a kind has to fill.
const DOTS: usize = 3;

/// Offered seeds have four digits at most, so that a class can be told one.
const MAX_SEED: u64 = 9_999;

/// The solved problems of a kind.
pub struct Solved {
    kind: Kind,
    /// Each as `SEED/SIZE`, or as the number of its rung.
    entries: Vec<String>,
}

pub fn rungs() -> RangeInclusive<u64> {
    1..=Property::ALL.len() as u64
}

pub fn rung(seed: u64) -> u64 {
    rungs().find(|&rung| Property::of_seed(rung) == Property::of_seed(seed)).unwrap_or(1)
}

pub fn random_seed(except: u64) -> u64 {
    let seed = 1 + (js_sys::Math::random() * (MAX_SEED - 1) as f64) as u64;
    seed + u64::from(seed == except)
}

fn setting(kind: Kind) -> String {
    format!("practised-{}", kind.id())
}

fn entry(Address { kind, size, seed }: Address) -> String {
    if kind == Kind::Construct { rung(seed).to_string() } else { format!("{seed}/{}", size.id()) }
}

impl Solved {
    pub fn of(kind: Kind) -> Self {
        let stored = storage::setting(&setting(kind)).unwrap_or_default();
        Self { kind, entries: stored.split_whitespace().map(str::to_owned).collect() }
    }

    /// Stores one more. It reads the storage again, to which another tab may have added.
    pub fn add(address: Address) -> Self {
        let mut solved = Self::of(address.kind);
        if !solved.has(address) {
            solved.entries.push(entry(address));
            storage::set_setting(&setting(address.kind), &solved.entries.join(" "));
        }
        solved
    }

    pub fn has(&self, address: Address) -> bool {
        self.entries.contains(&entry(address))
    }

    pub fn has_rung(&self, rung: u64) -> bool {
        self.entries.contains(&rung.to_string())
    }

    /// The lowest open rung, or a new problem, which is small until one is solved.
    pub fn offer(&self) -> Address {
        let (size, seed) = match self.kind {
            Kind::Construct => (Size::default(), rungs().find(|&rung| !self.has_rung(rung)).unwrap_or(1)),
            _ => (if self.entries.is_empty() { Size::Small } else { Size::Medium }, random_seed(0)),
        };
        Address { kind: self.kind, size, seed }
    }

    pub fn view(&self) -> El {
        let (n, all) =
            (self.entries.len(), if self.kind == Kind::Construct { Property::ALL.len() } else { DOTS });
        let dots = (0..all).map(|dot| el("i").class(if dot < n { "is-full" } else { "" }));
        el("p")
            .class("practice-solved")
            .children(dots)
            .maybe((n > 0).then(|| el("span").text(&say!("practise.solved", n))))
    }
}
