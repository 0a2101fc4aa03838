//! Partial credit for practice answers, in which follow-on errors are not penalised again.
//!
//! A part that is derived correctly from an earlier mistake earns its credit. A verdict or omission that is
//! merely implied by a mistake is excluded from the total, since it shows no work.

use std::ops::Add;

use lightcone_analysis::lettered::Run;
use lightcone_analysis::practice::{Answer, Problem, Side, Task, is_sequential_order};

/// The partial credit for an answer. Only a fully correct answer earns all of its parts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Credit {
    /// The number of parts earned.
    pub earned: usize,
    /// The total number of parts that are graded.
    pub parts: usize,
    /// The number of errors that are not penalised because they follow from another error.
    pub follow_on: usize,
}

/// Full credit for a part of an answer that is derived correctly from an earlier mistake.
const CARRIED: Credit = Credit { earned: 1, parts: 1, follow_on: 1 };
/// The credit for a part of an answer that an earlier mistake merely implies. It is not scored.
const IMPLIED: Credit = Credit { earned: 0, parts: 0, follow_on: 1 };

impl Add for Credit {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self {
            earned: self.earned + other.earned,
            parts: self.parts + other.parts,
            follow_on: self.follow_on + other.follow_on,
        }
    }
}

impl Credit {
    /// Computes the partial credit for `answer`, which must be well formed for the generated `problem`.
    pub fn of(problem: &Problem, answer: &Answer) -> Self {
        let is_right = problem.mark(answer).is_ok();
        match (&problem.task, answer, problem.key()) {
            _ if is_right => part(true),
            (_, Answer::Stamps(typed), Answer::Stamps(key)) => stamps(&problem.run, typed, &key),
            (&Task::Relation(side, pivot), Answer::Events(chosen), Answer::Events(key)) => {
                relation(problem, side, pivot, chosen, &key)
            }
            (_, Answer::Events(chosen), Answer::Events(key)) => selection(chosen, &key),
            (_, Answer::Arrows(chosen), Answer::Arrows(key)) => selection(chosen, &key),
            (_, Answer::Waits(chosen), Answer::Waits(key)) => waits(problem, chosen, &key),
            (_, Answer::Cut { is_consistent, .. }, Answer::Cut { is_consistent: key, .. }) => {
                part(*is_consistent == key) + part(false)
            }
            (_, Answer::Delivery { holds, pair }, Answer::Delivery { holds: key, .. }) => {
                let shows_it = problem.mark(&Answer::Delivery { holds: key, pair: pair.clone() }).is_ok();
                let witness = match key == [Some(true); 3] {
                    true => Self::default(),
                    false if !shows_it && *holds == [Some(true); 3] => IMPLIED,
                    false => part(shows_it),
                };
                verdicts(&[holds[1], holds[0]], &[key[1], key[0]]) + part(holds[2] == key[2]) + witness
            }
            (Task::History(all), Answer::History { holds, chosen }, Answer::History { holds: key, .. }) => {
                let witness = if problem.mark(&Answer::History { holds: key, chosen: chosen.clone() }).is_ok()
                {
                    part(true)
                } else if holds[0] == Some(false) && is_sequential_order(all, chosen) {
                    CARRIED
                } else if holds[1] == key[1].map(|it| !it) && !chosen.is_empty() {
                    // The wrong verdict required an ordering or a read that does not exist.
                    IMPLIED
                } else {
                    part(false)
                };
                verdicts(holds, &key) + witness
            }
            (
                Task::RaftLogs(logs),
                Answer::Logs { can_win, safe },
                Answer::Logs { can_win: winners, safe: key },
            ) => {
                let [own, winners] =
                    [can_win, &winners].map(|flags| Vec::from_iter((0..flags.len()).filter(|&it| flags[it])));
                selection(&own, &winners) + entries(logs, &own, safe, &key)
            }
            _ => part(false),
        }
    }

    /// Returns the earned fraction of the problem's point in hundredths, rounded down.
    pub fn hundredths(self) -> usize {
        100 * self.earned / self.parts.max(1)
    }
}

fn part(is_earned: bool) -> Credit {
    Credit { earned: usize::from(is_earned), parts: 1, follow_on: 0 }
}

/// Grades the `chosen` items against the correct items, `key`. Each item of `key` is worth one mark, and each
/// missing, extra or substituted item loses one.
fn selection<T: PartialEq>(chosen: &[T], key: &[T]) -> Credit {
    let hits = key.iter().filter(|it| chosen.contains(it)).count();
    Credit {
        earned: hits.saturating_sub(chosen.len().saturating_sub(key.len())),
        parts: key.len(),
        follow_on: 0,
    }
}

/// Grades yes/no answers about a chain of properties, each of which implies the next. Several wrong answers
/// count as one mistake if they are consistent with that chain.
fn verdicts(given: &[Option<bool>], key: &[Option<bool>]) -> Credit {
    let earned = given.iter().zip(key).filter(|(given, key)| given == key).count();
    let is_coherent = given.is_sorted() && !given.contains(&None);
    let follow_on = if is_coherent { (key.len() - earned).saturating_sub(1) } else { 0 };
    Credit { earned, parts: key.len() - follow_on, follow_on }
}

fn send_of(run: &Run, event: usize) -> Option<usize> {
    run.messages.iter().find(|message| message.to == event).map(|message| message.from)
}

/// Returns the direct causes of `event`, which have lower indices.
fn causes(run: &Run, event: usize) -> impl Iterator<Item = usize> {
    (0..event)
        .rfind(|&it| run.events[it].lane == run.events[event].lane)
        .into_iter()
        .chain(send_of(run, event))
}

/// Grades the typed timestamps, with one part per event.
fn stamps(run: &Run, typed: &[Vec<Option<u32>>], key: &[Vec<Option<u32>>]) -> Credit {
    let (mut credit, mut believed) = (Credit::default(), Vec::<Vec<u32>>::new());
    for (event, (cells, right)) in typed.iter().zip(key).enumerate() {
        let follows = Vec::from_iter((0..cells.len()).map(|entry| {
            let tick = u32::from(cells.len() == 1 || entry == run.events[event].lane);
            causes(run, event).map(|cause| believed[cause][entry]).max().unwrap_or(0).saturating_add(tick)
        }));
        let is_carried =
            cells != right && (0..cells.len()).all(|it| [right[it], Some(follows[it])].contains(&cells[it]));
        credit = credit + if is_carried { CARRIED } else { part(cells == right) };
        believed.push(cells.iter().zip(follows).map(|(cell, follows)| cell.unwrap_or(follows)).collect());
    }
    credit
}

/// Grades a selection of the events that are before, after or concurrent with `pivot`. If the learner
/// overlooks a causally related event, events connected to `pivot` only through it are not penalised again.
fn relation(problem: &Problem, side: Side, pivot: usize, chosen: &[usize], key: &[usize]) -> Credit {
    let (run, vectors) = (&problem.run, problem.vectors());
    let events = || 0..run.events.len();
    let is_overlooked = |it: usize| {
        chosen.contains(&it) != key.contains(&it) && chosen.contains(&it) == (side == Side::Concurrent)
    };
    // Without this check, selecting nothing or everything would count as only one or two mistakes.
    if chosen.is_empty()
        || events().any(|it| run.events[it].lane == run.events[pivot].lane && is_overlooked(it))
    {
        return selection(chosen, key);
    }
    let leads = |from: usize, to: usize| is_at_most(&vectors[from], &vectors[to]);
    let is_nearer = |next: usize, event: usize| {
        causes(run, next).any(|it| it == event) && leads(next, pivot)
            || causes(run, event).any(|it| it == next) && leads(pivot, next)
    };
    let is_hidden = |event: usize| {
        is_overlooked(event) && events().filter(|&next| is_nearer(next, event)).all(is_overlooked)
    };
    let [chosen, key] =
        [chosen, key].map(|all| Vec::from_iter(all.iter().copied().filter(|&it| !is_hidden(it))));
    Credit { follow_on: events().filter(|&it| is_hidden(it)).count(), ..selection(&chosen, &key) }
}

fn is_at_most(one: &[u32], other: &[u32]) -> bool {
    one.iter().zip(other).all(|(one, other)| one <= other)
}

/// Grades an answer that says how long each message is held back before delivery. A wrong release point is
/// not penalised again for messages that wait for the wrongly released message.
fn waits(problem: &Problem, chosen: &[(usize, usize)], key: &[(usize, usize)]) -> Credit {
    let vectors = problem.vectors();
    let carries = |arrival: usize| &vectors[send_of(&problem.run, arrival).unwrap_or(arrival)];
    let right = |arrival: usize| key.iter().find(|it| it.0 == arrival).map(|it| it.1);
    let forgive = |&(arrival, end): &(usize, usize)| {
        let follows = chosen.iter().any(|&(cause, until)| {
            cause != arrival
                && until == end
                && right(cause) == right(arrival)
                && is_at_most(carries(cause), carries(arrival))
        });
        (arrival, right(arrival).filter(|_| follows).unwrap_or(end))
    };
    let forgiven = Vec::from_iter(chosen.iter().map(forgive));
    Credit {
        follow_on: forgiven.iter().filter(|it| !chosen.contains(it)).count(),
        ..selection(&forgiven, key)
    }
}

/// Grades the learner's choice of log entries that survive any election. `winners` are the servers that the
/// learner thinks can be elected. Choosing exactly the entries they share earns full credit, even if
/// `winners` is wrong.
fn entries(logs: &[Vec<u32>], winners: &[usize], chosen: &[(usize, u32)], key: &[(usize, u32)]) -> Credit {
    let credit = selection(chosen, key);
    let is_shared =
        |(index, term): (usize, u32)| winners.iter().all(|&it| logs[it].get(index - 1) == Some(&term));
    let mut all = logs.iter().flat_map(|log| (1..).zip(log.iter().copied()));
    if winners.is_empty() || chosen.is_empty() || all.any(|entry| chosen.contains(&entry) != is_shared(entry))
    {
        return credit;
    }
    Credit { earned: credit.parts, follow_on: credit.parts - credit.earned, ..credit }
}
