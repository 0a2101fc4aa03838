//! An incremental search for the shortest interleaving of a scene's programs that violates a claim.
//!
//! Must not depend on any particular scene, or on who uses the result.

use std::cell::Cell;
use std::rc::Rc;

use lightcone_engine::base::{Cause, Chance, NodeId, Seed};
use lightcone_engine::sim::{BadSetting, WrongProgram};
use lightcone_words::translated;

use super::orders::{Moment, Orders, Powers, Step};
use super::search::{Outcome, Search, System};
use crate::scenes::RunSpec;
use crate::scenes::every_order::EveryOrder;

/// The maximum number of states that a search visits.
pub(super) const MAX: usize = 200_000;

/// The number of random interleavings sampled for comparison with the exhaustive search.
pub const DRAWN: usize = 200;

/// The maximum number of steps in a randomly sampled interleaving.
const MAX_SAMPLE_STEPS: usize = 500;

/// A predicate that returns whether a search state violates the claim.
type ViolationCheck = Box<dyn Fn(&AnnotatedState) -> bool>;

/// A search state, with a number that records whatever the checked claim needs to know about the path to that
/// state.
type AnnotatedState = (Moment, u32);

/// The state space in which a claim is checked. It contains all interleavings, except that the claim
/// restricts when timers may fire.
struct Bounded {
    claim: &'static EveryOrder,
    orders: Orders,
    /// Whether one of the claim's functions has failed to read a program, so that the search proves nothing.
    is_blind: Cell<bool>,
}

impl System for Bounded {
    type State = AnnotatedState;
    type Choice = Step;

    fn start(&self) -> AnnotatedState {
        (self.orders.start(), 0)
    }

    fn choices(&self, (moment, _): &AnnotatedState, choices: &mut Vec<Step>) {
        self.orders.choices(moment, choices);
        choices.retain(|choice| match choice {
            Step::Timer(node, _) => self.seen((self.claim.loses_patience)(&self.orders.node(moment, *node))),
            _ => true,
        });
    }

    fn next(&self, (moment, noted): &AnnotatedState, choice: &Step) -> AnnotatedState {
        let next = self.orders.next(moment, choice);
        let noted = self.claim.notes.map_or(0, |notes| self.seen(notes(*noted, &self.orders.nodes(&next))));
        (next, noted)
    }

    fn digest(&self, (moment, noted): &AnnotatedState) -> u64 {
        self.orders.digest(moment) ^ u64::from(*noted).wrapping_mul(0x9e37_79b9_7f4a_7c15)
    }
}

impl Bounded {
    fn is_broken(&self, (moment, noted): &AnnotatedState) -> bool {
        self.seen((self.claim.is_broken)(&self.orders.nodes(moment), *noted))
    }

    /// Unwraps the result of one of the claim's functions, and records a failure in `is_blind`.
    fn seen<T: Default>(&self, result: Result<T, WrongProgram>) -> T {
        self.is_blind.set(self.is_blind.get() || result.is_err());
        result.unwrap_or_default()
    }
}

/// An exhaustive search in progress for an interleaving that violates a claim.
pub struct Searching {
    run: RunSpec,
    bounded: Rc<Bounded>,
    search: Search<Rc<Bounded>, ViolationCheck>,
}

/// The result of searching all interleavings for a violation of a claim.
#[derive(Clone, Debug)]
pub enum Found {
    /// All interleavings were explored, and none violates the claim.
    Nothing,
    /// An interleaving violates the claim.
    Broken {
        /// The length of the shortest interleaving that violates the claim.
        steps: usize,
        /// A run that reproduces the violation, or the reason why the interleaving is impossible with real
        /// timing.
        run: Result<Box<RunSpec>, String>,
        /// How many of [`DRAWN`] random interleavings violate the claim. This shows how easily random testing
        /// would miss the violation.
        drawn: usize,
    },
    /// No violation was found, but the search was incomplete. The string gives the reason, and is empty if
    /// the state limit was reached.
    Unproven(&'static str),
}

impl Searching {
    /// Starts a search for a violation of `claim`, using the scene and settings of the run `dials`.
    ///
    /// # Errors
    /// Fails if a setting is not valid for the scene, or selects programs that the search cannot check.
    pub fn new(claim: &'static EveryOrder, dials: &RunSpec) -> Result<Self, BadSetting> {
        let run = claim.run(dials)?;
        let powers = Powers { losses: claim.losses, crashes: claim.crashes };
        let orders = Orders::new(run.setup(), powers);
        let bounded = Rc::new(Bounded { claim, orders, is_blind: Cell::new(false) });
        let of = Rc::clone(&bounded);
        let is_bad = move |state: &AnnotatedState| of.is_broken(state);
        let search = Search::new(Rc::clone(&bounded), Box::new(is_bad) as ViolationCheck, MAX);
        Ok(Self { run, bounded, search })
    }

    /// Returns the number of distinct states visited so far.
    pub fn states(&self) -> usize {
        self.search.states()
    }

    /// Expands up to `states` more states. Returns the result, or `None` if the search has not finished.
    pub fn advance(&mut self, states: usize) -> Option<Found> {
        Some(match self.search.advance(states)? {
            Outcome::Complete if self.bounded.is_blind.get() => {
                Found::Unproven(translated!("orders.wrong-program"))
            }
            Outcome::Complete => {
                self.bounded.orders.gaps().first().map_or(Found::Nothing, |gap| Found::Unproven(gap))
            }
            Outcome::Stopped => Found::Unproven(""),
            Outcome::Bad(way) => Found::Broken {
                steps: way.len(),
                run: self.run_of(&way),
                drawn: self.count_sampled_violations(),
            },
        })
    }

    /// Samples random interleavings, and returns how many of them violate the claim.
    fn count_sampled_violations(&self) -> usize {
        let cause = Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 };
        let mut draw = Chance::new(Seed(1), "orders").draw("step", cause);
        let mut is_broken = || {
            let (mut state, mut choices) = (self.bounded.start(), Vec::new());
            (0..MAX_SAMPLE_STEPS).any(|_| {
                choices.clear();
                self.bounded.choices(&state, &mut choices);
                let Some(choice) = choices.get(draw.below(choices.len().max(1) as u64) as usize) else {
                    return false;
                };
                state = self.bounded.next(&state, choice);
                self.bounded.is_broken(&state)
            })
        };
        (0..DRAWN).filter(|_| is_broken()).count()
    }

    /// Converts a sequence of search steps into an ordinary run.
    fn run_of(&self, way: &[Step]) -> Result<Box<RunSpec>, String> {
        let mut run = self.run.clone();
        run.tape = self.bounded.orders.tape(way)?;
        Ok(Box::new(run))
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;
    use crate::scenes::{self, Verdict, every_order};

    fn search(scene: &str, dials: &[(&str, &str)]) -> (usize, Found) {
        let scene = scenes::find(scene).expect("a scene");
        let claim = every_order::of(scene).expect("a claim of every order");
        let run = RunSpec::of(scene).with_dials(dials).expect("dials of the scene");
        let mut searching = Searching::new(claim, &run).expect("settings that fit");
        let found = searching.advance(usize::MAX).expect("it comes to an end");
        if let Found::Broken { run, .. } = &found {
            let run = run.as_ref().expect("it can come so in time");
            let mut engine = run.start();
            while engine.step().is_ok() {}
            let findings = run.findings(&engine, true);
            let own = findings.iter().find(|finding| finding.claim.id == claim.claim).expect("its claim");
            assert_matches!(own.verdict, Verdict::Broken(Some(_)), "{:?}", own.verdict);
        }
        (searching.states(), found)
    }

    #[test]
    fn lost_updates_are_prevented_only_by_fencing_both_reads_and_writes() {
        let remedies = [
            ("none", Some(19)),
            ("looks-again", Some(19)),
            ("off-then-next", Some(21)),
            ("next-then-off", Some(19)),
            ("tokens-at-writes", Some(19)),
            ("tokens-at-reads-and-writes", None),
        ];
        let mut seen = 0;
        for (remedy, steps) in remedies {
            match search("ghost", &[("ghost.remedy", remedy)]) {
                (_, Found::Broken { steps: found, drawn, .. }) => {
                    assert_eq!(Some(found), steps, "{remedy}");
                    // Random testing needs around a hundred runs, or more, to find the violation.
                    assert!(drawn <= 4, "{remedy}: {drawn}");
                    seen += drawn;
                }
                (states, Found::Nothing) => assert!(steps.is_none() && states > 500, "{remedy}: {states}"),
                (_, found) => panic!("{remedy}: {found:?}"),
            }
        }
        assert!(seen > 0, "chance finds some of them");
    }

    #[test]
    fn only_causal_delivery_keeps_cause_before_effect_in_all_interleavings() {
        let search = |reads| search("answer-first", &[("answer-first.reads", reads)]);
        for reads in ["as-it-comes", "each-sender-in-order"] {
            assert_matches!(search(reads).1, Found::Broken { steps: 3, .. }, "{reads}");
        }
        assert_matches!(search("causes-first"), (11.., Found::Nothing));
    }

    /// Checks three statements of the lessons: unpersisted votes allow two leaders in one term, a read
    /// without write-back lets a later read return an older value, and consensus never decides two values.
    #[test]
    fn exhaustive_search_finds_violations_only_where_the_lessons_say_they_exist() {
        let broken = |scene, dials: &[(&str, &str)]| match search(scene, dials) {
            (_, Found::Broken { steps, run: Ok(_), .. }) => Some(steps),
            (states, Found::Nothing) if states > 500 => None,
            (states, found) => panic!("{scene}: {states}, {found:?}"),
        };
        assert_eq!(broken("antarctica", &[]), None);
        assert_eq!(broken("antarctica", &[("antarctica.votes", "memory")]), Some(8));
        assert_eq!(broken("undecided", &[]), None);
        assert_eq!(broken("promises", &[("promises.store", "told")]), None);
        assert_eq!(broken("promises", &[("promises.store", "newest-of-two")]), Some(14));
        // With a single write, local reads never go back in time, but they can be stale.
        assert_eq!(broken("promises", &[("promises.store", "own-member")]), Some(6));
    }

    #[test]
    fn search_finds_a_disagreement_only_when_participants_abort_unilaterally() {
        let told = [("in-doubt.crash", "told-one")];
        let search = |doubt| search("in-doubt", &[("in-doubt.doubt", doubt), told[0]]).1;
        assert_matches!(search("give-up"), Found::Broken { steps: 9, run: Ok(_), .. });
        assert_matches!(search("wait"), Found::Nothing);
        // This strategy uses random timeouts and unbounded terms, so the search cannot be complete.
        assert_matches!(search("settle"), Found::Unproven(_));
    }
}
