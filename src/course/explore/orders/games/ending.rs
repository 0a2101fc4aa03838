//! How a game ends if the player stops: without faults and without a budget, everything happens when it is due.
//!
//! Such a run comes to rest, repeats a lap for ever, or does neither, as with a growing counter. The time of an endless run may
//! be up anywhere, so `at_end` has to hold throughout its lap. A lap is *fair* if nothing waits from its beginning to its end.

use std::collections::{BTreeMap, BTreeSet};

use super::{Agenda, Choice, Games, Item, Position, Timing};
use crate::board::{Budget, Close, Verb};
use crate::explore::search::Digests;
use crate::scenes::sandbox::isolated::Check;

/// A run that neither ends nor repeats is followed for this many moves, and then for twice as many until it settles.
pub(crate) const MIN_FOLLOWED: usize = 200;
/// Such a run is given up here.
pub(crate) const MAX_FOLLOWED: usize = 8 * MIN_FOLLOWED;

/// How many positions are remembered as ending well.
const MAX_REMEMBERED: usize = 1 << 20;

/// What comes of a position.
pub(crate) enum Ending {
    /// No check fails.
    Good,
    /// A check fails after these moves.
    Fails { rest: Vec<Choice>, close: Close },
    /// The run neither ends nor repeats, and `at_end` fails in a part of its last half.
    Unsettled,
    /// The run lets so little time pass that a message or timer is never due.
    Starved,
}

/// What the endings of all searches have shown.
#[derive(Default)]
pub(super) struct Endings {
    good: Digests,
    moves: usize,
    has_lap: bool,
    has_unfinished: bool,
}

/// A run without faults, with the position before and after each move.
struct Run {
    positions: Vec<Position>,
    digests: Vec<u64>,
    choices: Vec<Choice>,
}

fn agenda(position: &Position) -> &Agenda {
    position.agenda.as_ref().expect("an ending starts from a position with times")
}

impl Run {
    /// Whether all that waited after `from` moves has happened, or was cancelled, after `to` moves.
    fn is_fair(&self, from: usize, to: usize) -> bool {
        agenda(&self.positions[to]).oldest() > self.positions[from].moves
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

    /// Follows a position with times to its end.
    pub(crate) fn ending(&self, from: &Position) -> Ending {
        let endings = &mut *self.endings.borrow_mut();
        let first = Position { left: Budget::default(), ..from.clone() };
        let mut run = Run { positions: vec![first], digests: Vec::new(), choices: Vec::new() };
        let (mut seen, mut look_at, mut repeats_from) = (BTreeMap::new(), MIN_FOLLOWED, usize::MAX);
        let good = loop {
            let (moves, here) = (run.choices.len(), &run.positions[run.choices.len()]);
            let digest = here.digest(Timing::Exact);
            if endings.good.contains(&digest) {
                break moves;
            }
            if self.is_broken(here) {
                return Ending::Fails { rest: run.choices, close: Close::Halt };
            }
            let Some(choice) = self.due(here) else { break moves };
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
                let (half, is_last) = (moves / 2, moves == MAX_FOLLOWED);
                let holds = self.holds_from(&run, half.min(repeats_from));
                let is_fair = run.is_fair(half, moves) || is_last && !self.source.has_at_end;
                let has_lasted = agenda(here).now - agenda(from).now >= self.source.ends.0;
                if holds && is_fair && (has_lasted || is_last) {
                    endings.has_unfinished = true;
                    // The later positions were not followed for long.
                    break half;
                }
                if is_last && !is_fair {
                    return Ending::Starved;
                }
                if is_last {
                    return self
                        .failing_lap(&run, half)
                        .or_else(|| self.overdue(&run, half))
                        .unwrap_or(Ending::Unsettled);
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
        run.positions[moves..].iter().all(|it| !self.fails(it, Check::AtEnd))
    }

    /// The move that is due next.
    fn due(&self, position: &Position) -> Option<Choice> {
        Some(match agenda(position).first()? {
            Item::Message(message) => {
                let place = position.places[self.nodes()..].iter().position(|it| *it == message)?;
                (Verb::Deliver, self.nodes() + place)
            }
            timer @ Item::Timer(..) => {
                (Verb::Ring, position.timers.iter().position(|it| Item::of(*it) == timer)?)
            }
        })
    }

    /// The run until the time of its header is up, if `at_end` fails from there on, and from `tail` moves on at the latest.
    fn overdue(&self, run: &Run, tail: usize) -> Option<Ending> {
        let held = run.positions.iter().rposition(|it| !self.fails(it, Check::AtEnd));
        let fails_from = Some(held.map_or(0, |last| last + 1)).filter(|first| *first <= tail)?;
        let limit = agenda(&run.positions[0]).now.saturating_add(self.source.ends.0);
        let moves = run.positions.iter().position(|it| agenda(it).now >= limit)?.max(fails_from);
        Some(Ending::Fails { rest: run.choices[..moves].to_vec(), close: Close::TimeUp })
    }

    /// The first fair lap from and to a state in which `at_end` fails, and which still occurs after `tail` moves.
    ///
    /// Times are ignored, since timers of different lengths may take thousands of moves to repeat exactly.
    fn failing_lap(&self, run: &Run, tail: usize) -> Option<Ending> {
        let failing = run.positions[tail..].iter().filter(|it| self.fails(it, Check::AtEnd));
        let failing: BTreeSet<u64> = failing.map(|it| it.digest(Timing::Any)).collect();
        let mut visits: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
        let digests = run.positions.iter().map(|it| it.digest(Timing::Any)).enumerate();
        digests.filter(|(_, digest)| failing.contains(digest)).find_map(|(to, digest)| {
            let earlier = visits.entry(digest).or_default();
            let from = earlier.iter().copied().rfind(|from| run.is_fair(*from, to));
            earlier.push(to);
            Some(Ending::Fails { rest: run.choices[..to].to_vec(), close: Close::Lap(to - from?) })
        })
    }
}
