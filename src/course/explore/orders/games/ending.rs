//! Determines how a game ends once the player stops. From then on there are no faults or move limits, and
//! everything happens when it is due.
//!
//! Such a run terminates, repeats a cycle (a *lap*) forever, or does neither, as with a growing counter. An
//! endless run may reach its time limit at any point, so `at_end` must hold throughout its cycle. A cycle is
//! *fair* if no message or timer stays pending for the whole of it.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::Duration;

use super::{Choice, Games, Position, Timing};
use crate::board::{Budget, FailureEnding};
use crate::explore::search::Digests;
use crate::scenes::sandbox::isolated::Check;

/// The number of moves to simulate before first judging a run that has neither ended nor repeated a state.
/// The length is doubled until the result is conclusive.
pub(crate) const MIN_FOLLOWED: usize = 200;
/// The number of moves after which an unfinished run counts as long. A long run may be accepted if its
/// `at_end` check holds, even before the program's time limit.
const LONG: usize = 8 * MIN_FOLLOWED;
/// The maximum number of moves simulated to find out how a run ends. It exceeds the number of events in an
/// ordinary run.
const MAX_FOLLOWED: usize = 8 * LONG;
/// Replaces `MAX_FOLLOWED` if the program is known to have finitely many states. Every run then ends or
/// cycles, so simulating for longer pays off.
const MAX_FOLLOWED_IF_FINITE: usize = 16 * MAX_FOLLOWED;

/// The total budget, in moves, for checking endless runs thoroughly. Until it is spent, each such run is
/// simulated for at least [`LONG`] moves and up to its time limit.
const THOROUGH_MOVES: usize = 16 * LONG;

/// The search stops simulating a long run once more than this many messages are in flight.
pub(crate) const MAX_WAITING: usize = 100;

/// The maximum size of the cache of positions known to end without a failure.
const MAX_REMEMBERED: usize = 1 << 20;

/// The outcome of continuing from a position without further faults.
pub(crate) enum Ending {
    /// No check fails.
    Good,
    /// A check fails after the moves in `rest`.
    Fails { rest: Vec<Choice>, close: FailureEnding },
    /// Inconclusive: the run has neither ended nor cycled after this many moves, and the `at_end` check
    /// failed at some point in its second half.
    Unsettled(usize),
    /// Inconclusive: after this many moves a pending timer is still not due, although time is advancing.
    Slow(usize),
    /// Time advances so slowly that some message or timer never becomes due.
    Starved,
}

/// Cached results and statistics from simulating game positions to the end of the run. Shared by all searches
/// of the same game.
#[derive(Default)]
pub(super) struct Endings {
    good: Digests,
    moves: usize,
    thorough_moves: usize,
    is_finite: bool,
    has_cycle: bool,
    has_unfinished: bool,
}

/// A run without faults, with the position before and after each move.
struct Run {
    positions: Vec<Position>,
    digests: Vec<u64>,
    choices: Vec<Choice>,
}

impl Run {
    /// Returns whether every message and timer that was pending after move `from` has been handled or
    /// cancelled by move `to`.
    fn is_fair(&self, from: usize, to: usize) -> bool {
        self.positions[to].times().oldest() > self.positions[from].moves
    }

    /// Returns the nanoseconds elapsed since move number `moves`.
    fn time_since(&self, moves: usize) -> u64 {
        self.positions[self.choices.len()].times().now - self.positions[moves].times().now
    }
}

impl Games {
    /// Returns the total number of moves simulated so far to find out how runs end.
    pub(crate) fn moves_followed(&self) -> usize {
        self.endings.borrow().moves
    }

    /// Returns which kinds of endless run have passed so far, as (some run entered a cycle, some run neither
    /// ended nor cycled).
    pub(crate) fn endless_runs(&self) -> (bool, bool) {
        let endings = self.endings.borrow();
        (endings.has_cycle, endings.has_unfinished)
    }

    /// Records that the state space is finite. Every run then ends or cycles, so it is worth following for
    /// longer.
    pub(crate) fn note_finite(&self) {
        self.endings.borrow_mut().is_finite = true;
    }

    /// Continues from a position without faults, and returns the outcome. The position must include due
    /// times.
    pub(crate) fn ending(&self, from: &Position) -> Ending {
        let endings = &mut *self.endings.borrow_mut();
        let first = Position { left: Budget::default(), ..from.clone() };
        let mut run = Run { positions: vec![first], digests: Vec::new(), choices: Vec::new() };
        let (mut seen, mut look_at, mut repeats_from) = (BTreeMap::new(), MIN_FOLLOWED, usize::MAX);
        let is_thorough = from.moves == 0 || endings.thorough_moves < THOROUGH_MOVES;
        let horizon = if endings.is_finite { MAX_FOLLOWED_IF_FINITE } else { MAX_FOLLOWED };
        let mut was_fair = false;
        let good = loop {
            let (moves, here) = (run.choices.len(), &run.positions[run.choices.len()]);
            let digest = here.digest(Timing::Exact);
            if endings.good.contains(&digest) {
                break moves;
            }
            if here.has_overflowed {
                let Some(failure) = self.failure_by_overflow(&mut run) else { break moves };
                return failure;
            }
            if self.is_broken(here) {
                return Ending::Fails { close: self.close(here), rest: run.choices };
            }
            let Some(choice) = here.times().first().and_then(|due| self.choice_of(here, due)) else {
                break moves;
            };
            run.digests.push(digest);
            let before = *seen.entry(digest).or_insert(moves);
            if before < moves && run.is_fair(before, moves) {
                if self.holds_from(&run, before) {
                    endings.has_cycle = true;
                    break moves;
                }
                // The reported cycle must end in a failing state, so closing it may take more moves.
                if let Some(failure) = self.failing_cycle(&run, before) {
                    return failure;
                }
                repeats_from = repeats_from.min(before);
            }
            if moves == look_at {
                let (half, is_long) = (moves / 2, moves >= LONG);
                let is_last = moves == horizon || is_long && self.waiting(here) > MAX_WAITING;
                let is_fair = run.is_fair(half, moves) || is_long && !self.has_at_end();
                let has_lasted = run.time_since(0) >= self.source.ends.0;
                let is_enough = match is_thorough {
                    true => is_long && (has_lasted || is_last || moves >= MAX_FOLLOWED),
                    false => is_long || has_lasted,
                };
                if is_enough && is_fair && self.holds_from(&run, half.min(repeats_from)) {
                    endings.has_unfinished = true;
                    endings.thorough_moves += moves;
                    // Cache only the first half, because the later positions were not followed for long
                    // enough.
                    break half;
                }
                // A node's message to itself takes a microsecond.
                if is_long && !is_fair && run.time_since(half) <= moves as u64 * Duration::MICROSECOND.0 {
                    return Ending::Starved;
                }
                if let Some(failure) = (is_long && is_fair).then(|| self.failing_cycle(&run, half)).flatten()
                {
                    return failure;
                }
                was_fair |= is_long && is_fair;
                if is_last {
                    let doubt = if is_fair { Ending::Unsettled(moves) } else { Ending::Slow(moves) };
                    return self.failure_at_time_limit(&run, half).filter(|_| was_fair).unwrap_or(doubt);
                }
                look_at *= 2;
            }
            let next = self.next(here, choice);
            run.positions.push(next);
            run.choices.push(choice);
            endings.moves += 1;
        };
        if endings.good.len() > MAX_REMEMBERED {
            endings.good.clear();
        }
        endings.good.extend(&run.digests[..good]);
        Ending::Good
    }

    /// Returns whether the `at_end` check holds after move number `moves` of `run`, and after every later
    /// move.
    fn holds_from(&self, run: &Run, moves: usize) -> bool {
        run.positions[moves..].iter().all(|it| self.holds(it))
    }

    /// Returns whether a run that ended at `position` would pass its `at_end` check.
    fn holds(&self, position: &Position) -> bool {
        !self.has_at_end() || !self.fails(position, Check::AtEnd)
    }

    /// Decides whether a long run that ends in an arithmetic overflow counts as failed. Returns the failure,
    /// or `None` if the overflow deserves only a warning.
    fn failure_by_overflow(&self, run: &mut Run) -> Option<Ending> {
        let halt = Ending::Fails { rest: run.choices.clone(), close: FailureEnding::Halt };
        let (last, moves) = (run.positions.pop()?, run.choices.len());
        let first = run.positions.first()?;
        if first.moves == 0 && last.times().now <= self.source.ends.0 {
            return Some(halt);
        }
        // If the player's moves brought the value close to overflowing, the run had no chance to finish.
        if moves < first.moves {
            return None;
        }
        if !last.timeouts.are_many() {
            return Some(halt);
        }
        let is_stuck = last.timeouts.count >= 2 * first.timeouts.count && !self.holds_from(run, moves - 1);
        is_stuck.then(|| self.failure_at_time_limit(run, moves / 2).unwrap_or(halt))
    }

    /// Returns a time-limit failure if the `at_end` check fails at move `tail` and never recovers.
    ///
    /// The reported run stops at the program's time limit. If the check starts failing for good only after
    /// that, the run stops there instead.
    fn failure_at_time_limit(&self, run: &Run, tail: usize) -> Option<Ending> {
        let held = run.positions.iter().rposition(|it| self.holds(it));
        let fails_from = Some(held.map_or(0, |last| last + 1)).filter(|first| *first <= tail)?;
        let limit = run.positions[0].times().now.saturating_add(self.source.ends.0);
        let moves = run.positions.iter().position(|it| it.times().now >= limit)?.max(fails_from);
        Some(Ending::Fails { rest: run.choices[..moves].to_vec(), close: FailureEnding::TimeUp })
    }

    /// Finds the first fair cycle through a state that fails the `at_end` check. A cycle is fair if it leaves
    /// no message or timer waiting forever. Only states that occur from move `tail` onwards are considered.
    ///
    /// Times are ignored, because timers of different lengths may take thousands of moves to repeat exactly.
    fn failing_cycle(&self, run: &Run, tail: usize) -> Option<Ending> {
        let failing = run.positions[tail..].iter().filter(|it| !self.holds(it));
        let failing: BTreeSet<u64> = failing.map(|it| it.digest(Timing::Any)).collect();
        let mut visits: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
        let digests = run.positions.iter().map(|it| it.digest(Timing::Any)).enumerate();
        digests.filter(|(_, digest)| failing.contains(digest)).find_map(|(to, digest)| {
            let earlier = visits.entry(digest).or_default();
            let from = earlier[..earlier.partition_point(|from| run.is_fair(*from, to))].last().copied();
            earlier.push(to);
            Some(Ending::Fails { rest: run.choices[..to].to_vec(), close: FailureEnding::Lap(to - from?) })
        })
    }
}
