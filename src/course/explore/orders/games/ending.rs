//! How a game ends if the player stops: without faults and without a budget, everything happens when it is due.
//!
//! Such a run comes to rest, repeats a lap for ever, or does neither, as with a growing counter. The time of an endless run may
//! be up anywhere, so `at_end` has to hold throughout its lap. A lap is *fair* if nothing waits from its beginning to its end.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::Duration;

use super::{Choice, Games, Position, Timing};
use crate::board::{Budget, Close};
use crate::explore::search::Digests;
use crate::scenes::sandbox::isolated::Check;

/// A run that neither ends nor repeats is followed for this many moves, and then for twice as many until it settles.
pub(crate) const MIN_FOLLOWED: usize = 200;
/// After so many it has settled if `at_end` holds, even before the time of its header is up.
const LONG: usize = 8 * MIN_FOLLOWED;
/// It is given up here. That is more than the events of a plain run.
const MAX_FOLLOWED: usize = 8 * LONG;
/// The same if the program is known to have finitely many states.
const MAX_FOLLOWED_IF_FINITE: usize = 16 * MAX_FOLLOWED;

/// The first such runs are followed for [`LONG`] and until their time is up, for so many moves in all.
const THOROUGH_MOVES: usize = 16 * LONG;

/// With more waiting messages, a long run is not followed further.
pub(crate) const MAX_WAITING: usize = 100;

/// How many positions are remembered as ending well.
const MAX_REMEMBERED: usize = 1 << 20;

/// What comes of a position.
pub(crate) enum Ending {
    /// No check fails.
    Good,
    /// A check fails after these moves.
    Fails { rest: Vec<Choice>, close: Close },
    /// The run neither ends nor repeats in so many moves, and `at_end` fails in a part of their last half.
    Unsettled(usize),
    /// After so many moves a timer is still not due, although time passes.
    Slow(usize),
    /// The run lets so little time pass that a message or timer is never due.
    Starved,
}

/// What the endings of all searches have shown.
#[derive(Default)]
pub(super) struct Endings {
    good: Digests,
    moves: usize,
    thorough_moves: usize,
    is_finite: bool,
    has_lap: bool,
    has_unfinished: bool,
}

/// A run without faults, with the position before and after each move.
struct Run {
    positions: Vec<Position>,
    digests: Vec<u64>,
    choices: Vec<Choice>,
}

impl Run {
    /// Whether all that waited after `from` moves has happened, or was cancelled, after `to` moves.
    fn is_fair(&self, from: usize, to: usize) -> bool {
        self.positions[to].times().oldest() > self.positions[from].moves
    }

    /// How many nanoseconds have passed since so many moves.
    fn time_since(&self, moves: usize) -> u64 {
        self.positions[self.choices.len()].times().now - self.positions[moves].times().now
    }
}

impl Games {
    /// How many moves all endings have taken so far.
    pub(crate) fn moves_followed(&self) -> usize {
        self.endings.borrow().moves
    }

    /// Whether an ending that was judged good has a lap, and whether one neither ends nor repeats.
    pub(crate) fn endless_runs(&self) -> (bool, bool) {
        let endings = self.endings.borrow();
        (endings.has_lap, endings.has_unfinished)
    }

    /// Notes that every run ends or repeats, so that it is worth following for longer.
    pub(crate) fn note_finite(&self) {
        self.endings.borrow_mut().is_finite = true;
    }

    /// Follows a position with times to its end.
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
                    endings.has_lap = true;
                    break moves;
                }
                // The lap that is shown ends in a failing state, so it may take more moves to close.
                if let Some(failure) = self.failing_lap(&run, before) {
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
                    // The later positions were not followed for long.
                    break half;
                }
                // A message to oneself takes a microsecond.
                if is_long && !is_fair && run.time_since(half) <= moves as u64 * Duration::MICROSECOND.0 {
                    return Ending::Starved;
                }
                if let Some(failure) = (is_long && is_fair).then(|| self.failing_lap(&run, half)).flatten() {
                    return failure;
                }
                was_fair |= is_long && is_fair;
                if is_last {
                    let doubt = if is_fair { Ending::Unsettled(moves) } else { Ending::Slow(moves) };
                    return self.overdue(&run, half).filter(|_| was_fair).unwrap_or(doubt);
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

    /// Whether `at_end` holds after so many moves of a run, and after each later one.
    fn holds_from(&self, run: &Run, moves: usize) -> bool {
        run.positions[moves..].iter().all(|it| self.holds(it))
    }

    /// Whether a run could end well here.
    fn holds(&self, position: &Position) -> bool {
        !self.has_at_end() || !self.fails(position, Check::AtEnd)
    }

    /// The failure of a run that ends in a late overflow, unless that is only a remark.
    fn failure_by_overflow(&self, run: &mut Run) -> Option<Ending> {
        let halt = Ending::Fails { rest: run.choices.clone(), close: Close::Halt };
        let (last, moves) = (run.positions.pop()?, run.choices.len());
        let first = run.positions.first()?;
        if first.moves == 0 && last.times().now <= self.source.ends.0 {
            return Some(halt);
        }
        // If the player has brought the number near its limit, the run has had no time to end.
        if moves < first.moves {
            return None;
        }
        if !last.timeouts.are_many() {
            return Some(halt);
        }
        let is_stuck = last.timeouts.count >= 2 * first.timeouts.count && !self.holds_from(run, moves - 1);
        is_stuck.then(|| self.overdue(run, moves / 2).unwrap_or(halt))
    }

    /// The run until the time of its header is up, if `at_end` fails from there on, and from `tail` moves on at the latest.
    fn overdue(&self, run: &Run, tail: usize) -> Option<Ending> {
        let held = run.positions.iter().rposition(|it| self.holds(it));
        let fails_from = Some(held.map_or(0, |last| last + 1)).filter(|first| *first <= tail)?;
        let limit = run.positions[0].times().now.saturating_add(self.source.ends.0);
        let moves = run.positions.iter().position(|it| it.times().now >= limit)?.max(fails_from);
        Some(Ending::Fails { rest: run.choices[..moves].to_vec(), close: Close::TimeUp })
    }

    /// The first fair lap from and to a state in which `at_end` fails, and which still occurs after `tail` moves.
    ///
    /// Times are ignored, since timers of different lengths may take thousands of moves to repeat exactly.
    fn failing_lap(&self, run: &Run, tail: usize) -> Option<Ending> {
        let failing = run.positions[tail..].iter().filter(|it| !self.holds(it));
        let failing: BTreeSet<u64> = failing.map(|it| it.digest(Timing::Any)).collect();
        let mut visits: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
        let digests = run.positions.iter().map(|it| it.digest(Timing::Any)).enumerate();
        digests.filter(|(_, digest)| failing.contains(digest)).find_map(|(to, digest)| {
            let earlier = visits.entry(digest).or_default();
            let from = earlier[..earlier.partition_point(|from| run.is_fair(*from, to))].last().copied();
            earlier.push(to);
            Some(Ending::Fails { rest: run.choices[..to].to_vec(), close: Close::Lap(to - from?) })
        })
    }
}
