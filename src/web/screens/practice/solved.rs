//! Records which practice problems were solved in this browser and whether on the first try, and chooses the
//! next one to offer.

use std::ops::RangeInclusive;
use std::rc::Rc;

use lightcone_analysis::practice::{Answer, Kind, Property, Size};
use lightcone_app::hand_in::records::{RecordedTask, of_problem};
use lightcone_app::practice::{Address, Attempt, Feedback};
use lightcone_app::storage_keys::{Family, PRACTISED, REVEALED, TRIED};

use super::problem::OnChecked;
use crate::kit::el::{El, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::storage;
use crate::kit::words::say;
use crate::shell::records;

/// Number of progress dots per problem kind, one for each of its most recently solved problems.
const DOTS: usize = 3;

/// Maximum seed of a suggested problem. Four digits are easy to announce to a class.
const MAX_SEED: u64 = 9_999;

/// The record of solved practice problems of one kind.
#[derive(PartialEq, Eq)]
pub(super) struct Solved {
    kind: Kind,
    /// The solved problems, each as `SEED/SIZE` or, for construction problems, as a level number.
    entries: Vec<String>,
    /// The result of the first attempt at each problem: `+` for correct or `-` for wrong, followed by the
    /// problem's ID in the format of `entries`. Older releases did not store these.
    tries: Vec<String>,
}

pub(super) fn rungs() -> RangeInclusive<u64> {
    1..=Property::ALL.len() as u64
}

pub(super) fn random_seed(except: u64) -> u64 {
    let seed = 1 + (js_sys::Math::random() * (MAX_SEED - 1) as f64) as u64;
    seed + u64::from(seed == except)
}

/// Records an attempt at a problem. `solution` is the learner's answer if it is correct. It does not count once the
/// learner has seen the problem's answer.
///
/// The stored results are reloaded first, because another tab may have added to them.
pub(super) fn record(address: Address, solution: Option<&Answer>) {
    let is_right = solution.is_some() && !address.is_revealed(&storage::setting);
    if is_right {
        records::store(RecordedTask::Problem(address.kind), &of_problem(address, solution));
    }
    let (solved, entry) = (Solved::of(address.kind), address.entry());
    let add = |family: &Family, mut all: Vec<String>, new: String| {
        all.push(new);
        storage::set_setting(&family.of(address.kind.id()), &all.join(" "));
    };
    if solved.has(address) {
        return;
    }
    if solved.first_try(&entry).is_none() {
        add(&TRIED, solved.tries, [if is_right { "+" } else { "-" }, &entry].concat());
    }
    if is_right {
        add(&PRACTISED, solved.entries, entry);
    }
}

/// Records that the learner has seen the answer to a problem.
fn reveal(address: Address) {
    if !address.is_revealed(&storage::setting) {
        let key = REVEALED.of(address.kind.id());
        let known = storage::setting(&key).unwrap_or_default();
        storage::set_setting(&key, [&known, " ", &address.entry()].concat().trim_start());
    }
    record(address, None);
    records::store(RecordedTask::Problem(address.kind), &of_problem(address, None));
}

/// Returns a callback that records each graded answer, and records when the solution is shown. Both then call `then`.
pub(super) fn watch(
    address: Address,
    attempt: RwSignal<Attempt>,
    then: impl Fn() + Copy + 'static,
) -> OnChecked {
    follow(move || {
        if attempt.with(|attempt| attempt.feedback == Feedback::Key) {
            reveal(address);
            untrack(then);
        }
    });
    Rc::new(move |answer: &Answer, is_right: bool| {
        record(address, is_right.then_some(answer));
        then();
    })
}

/// Builds the legend for the progress dots.
pub(super) fn legend() -> El {
    let has_earlier = |kind: Kind| {
        let solved = Solved::of(kind);
        solved.entries.iter().any(|entry| solved.first_try(entry).is_none())
    };
    let item = |class, says| el("span").child(el("i").class(class)).text(says);
    el("p")
        .class("practice-legend")
        .children([
            el("span").text(say!("practise.dots")),
            item("is-full", say!("practise.dot-first")),
            item("is-full is-corrected", say!("practise.dot-corrected")),
        ])
        .maybe(
            Kind::ALL
                .into_iter()
                .any(has_earlier)
                .then(|| item("is-full is-earlier", say!("practise.dot-earlier"))),
        )
}

impl Solved {
    pub(super) fn of(kind: Kind) -> Self {
        let list = |family: &Family| {
            let stored = storage::setting(&family.of(kind.id())).unwrap_or_default();
            stored.split_whitespace().map(str::to_owned).collect()
        };
        Self { kind, entries: list(&PRACTISED), tries: list(&TRIED) }
    }

    /// Like [`Self::of`], but follows what other tabs solve.
    pub(super) fn shared(kind: Kind) -> Memo<Self> {
        Memo::new(move || {
            storage::track_other_tabs();
            Self::of(kind)
        })
    }

    pub(super) fn has(&self, address: Address) -> bool {
        self.entries.contains(&address.entry())
    }

    /// Returns whether a problem is unsolved and cannot count, because the learner has seen its answer.
    pub(super) fn has_forfeited(&self, address: Address) -> bool {
        !self.has(address) && address.is_revealed(&storage::setting)
    }

    pub(super) fn has_rung(&self, rung: u64) -> bool {
        self.entries.contains(&rung.to_string())
    }

    /// Returns whether the first attempt at a problem was correct, or `None` if it was not recorded.
    fn first_try(&self, entry: &str) -> Option<bool> {
        self.tries.iter().find(|tried| tried.get(1..) == Some(entry)).map(|tried| tried.starts_with('+'))
    }

    /// Returns the practice problem to suggest next.
    ///
    /// For problems in which the learner draws a run, this is the lowest level that can still count. For other kinds it
    /// is a random problem: small at first, and medium once the learner has solved one.
    pub(super) fn offer(&self) -> Address {
        let is_open = |&seed: &u64| {
            !self.has_rung(seed)
                && !self.has_forfeited(Address { kind: self.kind, size: Size::default(), seed })
        };
        let (size, seed) = match self.kind {
            Kind::Construct => (Size::default(), rungs().find(is_open).unwrap_or(1)),
            _ => (if self.entries.is_empty() { Size::Small } else { Size::Medium }, random_seed(0)),
        };
        Address { kind: self.kind, size, seed }
    }

    pub(super) fn view(&self) -> El {
        let tries = Vec::from_iter(self.entries.iter().map(|entry| self.first_try(entry)));
        let all = if self.kind == Kind::Construct { Property::ALL.len() } else { DOTS };
        let dot = |nth: usize| {
            let (class, says) = match tries.get(tries.len().saturating_sub(all) + nth) {
                Some(Some(true)) => ("is-full", say!("practise.dot-first")),
                Some(Some(false)) => ("is-full is-corrected", say!("practise.dot-corrected")),
                Some(None) => ("is-full is-earlier", say!("practise.dot-earlier")),
                None => return el("i"),
            };
            el("i").class(class).attr("title", says)
        };
        let [first, corrected] =
            [true, false].map(|it| tries.iter().filter(|&&tried| tried == Some(it)).count());
        let counts = [
            Some(say!("practise.solved", n = tries.len())),
            (first > 0).then(|| say!("practise.first-tries", n = first)),
            (corrected > 0).then(|| say!("practise.corrected", n = corrected)),
        ];
        let says = Vec::from_iter(counts.into_iter().flatten()).join(" · ");
        el("p").class("practice-solved").children((0..all).map(dot)).child(el("span").text(&says))
    }
}
