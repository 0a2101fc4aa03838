//! Checks the statistics of an import report against a brute-force oracle, which compares all pairs of clocks
//! and computes the transitive reduction directly.

use std::fmt::Write;

use super::{only, report};
use crate::seeds::seed_count;

/// A small seeded random number generator, so that failures are reproducible.
struct Dice(u64);

impl Dice {
    fn below(&mut self, end: usize) -> usize {
        // The constants are those of Knuth's MMIX.
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        ((self.0 >> 33) as usize) % end
    }
}

/// An execution of communicating processes, stored as the host and vector clock of each event.
#[derive(Clone)]
struct Run {
    hosts: usize,
    events: Vec<(usize, Vec<u32>)>,
}

impl Run {
    fn random(seed: u64, hosts: usize, events: usize) -> Self {
        let mut dice = Dice(seed);
        let mut clocks = vec![vec![0_u32; hosts]; hosts];
        let mut run = Self { hosts, events: Vec::new() };
        for _ in 0..events {
            let host = dice.below(hosts);
            // Sometimes merge the clocks of one or two earlier events, which may be recent or old.
            for _ in 0..[0, 0, 1, 1, 2][dice.below(5)] {
                if run.events.is_empty() {
                    break;
                }
                let back = [run.events.len(), run.events.len().min(hosts)][dice.below(2)];
                let other = run.events.len() - 1 - dice.below(back);
                if run.events[other].0 != host {
                    let seen = run.events[other].1.clone();
                    clocks[host].iter_mut().zip(seen).for_each(|(own, seen)| *own = seen.max(*own));
                }
            }
            clocks[host][host] += 1;
            run.events.push((host, clocks[host].clone()));
        }
        run
    }

    fn before(&self, one: usize, other: usize) -> bool {
        let (host, clock) = &self.events[one];
        one != other && self.events[other].1[*host] >= clock[*host]
    }

    fn ordered_pairs(&self) -> u64 {
        let all = 0..self.events.len();
        all.clone().map(|one| all.clone().filter(|&other| self.before(one, other)).count() as u64).sum()
    }

    /// Counts the edges between different hosts in the transitive reduction of happened-before, by brute
    /// force.
    fn edges(&self) -> usize {
        let all = 0..self.events.len();
        let is_edge = |one: usize, other: usize| {
            self.before(one, other)
                && !all.clone().any(|mid| self.before(one, mid) && self.before(mid, other))
        };
        let mut edges = 0;
        for one in all.clone() {
            let others = all.clone().filter(|&other| self.events[other].0 != self.events[one].0);
            edges += others.filter(|&other| is_edge(one, other)).count();
        }
        edges
    }

    /// Returns the length of the longest causal chain. The events are in causal order, so one pass is enough.
    fn longest_chain(&self) -> u64 {
        let mut heights: Vec<u64> = Vec::new();
        for event in 0..self.events.len() {
            let causes = (0..event).filter(|&cause| self.before(cause, event));
            heights.push(causes.map(|cause| heights[cause]).max().unwrap_or(0) + 1);
        }
        heights.into_iter().max().unwrap_or(0)
    }

    /// Returns whether the vector clocks are consistent: each counts its own event and is greater than the
    /// clock of every event in its past.
    fn is_sound(&self) -> bool {
        self.events.iter().enumerate().all(|(event, (host, clock))| {
            let causes = (0..self.events.len()).filter(|&cause| self.before(cause, event));
            let is_less = |known: &Vec<u32>| {
                known[*host] < clock[*host] && known.iter().zip(clock).all(|(a, b)| a <= b)
            };
            clock[*host] > 0 && causes.map(|cause| &self.events[cause].1).all(is_less)
        })
    }

    /// Returns whether every event that some clock refers to is present.
    fn is_whole(&self) -> bool {
        (0..self.hosts).all(|host| {
            let events = self.events.iter().filter(|event| event.0 == host).count();
            self.events.iter().all(|(_, clock)| clock[host] as usize <= events)
        })
    }

    fn with(&self, event: usize, host: usize, count: u32) -> Self {
        let mut run = self.clone();
        run.events[event].1[host] = count;
        run
    }

    /// Formats the run as a log with one event per line and clocks written as lists.
    fn lists(&self) -> String {
        self.events.iter().map(|(host, clock)| format!("P{host} works, clock {clock:?}\n")).collect()
    }

    /// Returns a random subset of the events and its log, as if the log had been filtered with `grep`.
    fn part(&self, seed: u64) -> (Self, String) {
        let mut dice = Dice(seed);
        let events = self.events.iter().filter(|_| dice.below(3) > 0).cloned().collect();
        let part = Self { hosts: self.hosts, events };
        let log = part.log(None);
        (part, log)
    }

    /// Formats the run as a log. If `shuffle` holds a seed, the events are written in random order.
    fn log(&self, shuffle: Option<u64>) -> String {
        let mut order: Vec<usize> = (0..self.events.len()).collect();
        if let Some(seed) = shuffle {
            let mut dice = Dice(seed);
            (1..order.len()).rev().for_each(|index| order.swap(index, dice.below(index + 1)));
        }
        let mut log = String::new();
        for event in order {
            let (host, clock) = &self.events[event];
            let known = clock.iter().enumerate().filter(|(_, count)| **count > 0);
            let entries: Vec<String> = known.map(|(host, count)| format!("\"h{host}\":{count}")).collect();
            writeln!(log, "h{host} {{{}}}\nevent {event}", entries.join(", ")).expect("memory");
        }
        log
    }
}

#[test]
fn import_statistics_match_a_brute_force_computation() {
    for (seed, hosts, events) in
        [(1, 1, 5), (2, 2, 30), (3, 3, 60), (4, 5, 90), (5, 8, 120), (6, 13, 120), (7, 40, 60)]
    {
        let run = Run::random(seed, hosts, events);
        for shuffle in [None, Some(seed)] {
            let found = report(&run.log(shuffle));
            assert!(found.errors.is_empty(), "seed {seed}: {:?}", found.errors);
            let pairs = (events * (events - 1) / 2) as u64;
            assert_eq!(found.ordered_pairs, run.ordered_pairs(), "seed {seed}");
            assert_eq!(found.concurrent_pairs, pairs - run.ordered_pairs(), "seed {seed}");
            assert_eq!(found.edges, run.edges(), "seed {seed}");
            assert_eq!(found.longest_chain, run.longest_chain(), "seed {seed}");
            assert_eq!((found.events, found.unparsed_lines), (events, 0), "seed {seed}");
            assert!(found.hosts <= run.hosts);
        }
    }
}

#[test]
fn import_preserves_the_causal_order_of_every_pair_of_events() {
    let run = Run::random(11, 6, 150);
    let trace = only(&run.log(Some(3))).trace;
    let causality = lightcone_analysis::Causality::of(&trace);
    let number =
        |event| trace.label(event).trim_start_matches("event ").parse::<usize>().expect("its number");
    for one in trace.events() {
        for other in trace.events() {
            assert_eq!(causality.before(one, other), run.before(number(one), number(other)));
        }
        assert!(trace.causes(one).all(|cause| cause < one && trace.at(cause) < trace.at(one)));
    }
}

#[test]
fn importing_a_partial_log_preserves_the_causal_order() {
    for seed in 1..12 {
        let (part, log) = Run::random(seed, 5, 60).part(seed);
        let execution = only(&log);
        let (trace, remarks) = (&execution.trace, &execution.remarks);
        assert!(remarks.errors.is_empty() && remarks.gaps.count > 0, "seed {seed}: {remarks:?}");
        let causality = lightcone_analysis::Causality::of(trace);
        let stamps = lightcone_analysis::Stamps::of(trace);
        let number =
            |event| trace.label(event).trim_start_matches("event ").parse::<usize>().expect("its number");
        for one in trace.events() {
            let (_, clock) = &part.events[number(one)];
            let stated: u32 = stamps.at(trace, &causality, one).vector.0.iter().sum();
            assert_eq!(stated, clock.iter().sum::<u32>(), "seed {seed}");
            for other in trace.events() {
                assert_eq!(
                    causality.before(one, other),
                    part.before(number(one), number(other)),
                    "seed {seed}"
                );
            }
        }
    }
}

#[test]
fn timestamps_computed_on_demand_equal_those_from_a_full_replay() {
    let run = Run::random(8, 8, 400);
    let trace = only(&run.log(Some(2))).trace;
    let several = trace.events().filter(|&event| trace.more_causes(event).next().is_some()).count();
    assert!(several > 10, "{several} events that hear of several others at once are what this is about");
    let causality = lightcone_analysis::Causality::of(&trace);
    let stamps = lightcone_analysis::Stamps::of(&trace);
    for (event, ran) in trace.events().zip(lightcone_analysis::fold::run_all(&trace)) {
        assert_eq!(ran, stamps.at(&trace, &causality, event), "{event}");
        let sums: u32 = ran.vector.0.iter().sum();
        assert_eq!(sums as usize, causality.past_count(event) + 1);
        let why = lightcone_analysis::Derivation::of(&trace, &causality, &stamps, event);
        assert_eq!(why.lamport_before().0 + 1, ran.lamport.0);
        for entry in why.vector.iter().filter(|entry| entry.since == event && entry.node != trace.node(event))
        {
            assert!(
                entry.told_by.is_some_and(|sent| sent == entry.last || causality.before(entry.last, sent))
            );
        }
    }
}

#[test]
#[ignore = "slow"]
fn ten_thousand_events_are_analysed_at_linear_cost() {
    let run = Run::random(5, 16, 10_000);
    let log = run.log(Some(9));
    let found = super::cost::bounded(log.len(), || report(&log));
    // Every clock counts the past of its event and the event itself (Mattern 1989).
    let past = |(_, clock): &(usize, Vec<u32>)| clock.iter().map(|count| u64::from(*count)).sum::<u64>() - 1;
    assert_eq!(found.ordered_pairs, run.events.iter().map(past).sum::<u64>());
    assert!(found.errors.is_empty());
}

#[test]
#[ignore = "slow"]
fn corrupting_one_clock_entry_produces_at_most_one_error() {
    // The extra seeds are hard cases, whose list clocks are easily assigned to the wrong hosts or split into
    // two runs.
    for seed in (0..seed_count(250)).chain([530, 553, 730, 1_424]) {
        let mut dice = Dice(seed);
        let (hosts, events) = (2 + dice.below(4), 8 + dice.below(20));
        let run = Run::random(seed, hosts, events);
        let (event, host) = (dice.below(events), dice.below(hosts));
        let right = run.events[event].1[host];
        let counts = [right + 1, right.saturating_sub(1), dice.below(10) as u32, right + 70];
        let run = run.with(event, host, counts[dice.below(4)]);
        for (log, lines) in [(run.log(None), 2), (run.lists(), 1)] {
            let explains = |blamed: usize| {
                let changes = (0..hosts).flat_map(|host| (0..=events as u32).map(move |count| (host, count)));
                changes
                    .map(|(host, count)| run.with(blamed, host, count))
                    .any(|it| it.is_whole() && it.is_sound())
            };
            let errors = only(&log).remarks.errors;
            let holds = match errors.as_slice() {
                // An all-zero clock is treated as the initial state, not as an event.
                [] => run.is_sound() || run.events[event].1.iter().all(|count| *count == 0),
                // An entry wrongly added to one clock is indistinguishable from one missing in later clocks.
                [_] if lines == 2 && right == 0 => true,
                [error] => explains((error.line as usize - 1) / lines),
                _ => false,
            };
            assert!(holds, "seed {seed}, event {event}: {errors:?}\n{log}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn one_wrong_clock_entry_in_a_long_log_gives_one_error() {
    let run = Run::random(3, 12, 2_000);
    let host = (run.events[1_000].0 + 1) % run.hosts;
    for count in [0, 140, 9_999] {
        let errors = report(&run.with(1_000, host, count).log(None)).errors;
        assert_eq!(errors.iter().map(|error| error.line).collect::<Vec<_>>(), [2_001], "{count}");
    }
}

#[test]
#[ignore = "slow"]
fn log_with_missing_lines_is_imported_without_errors() {
    // The extra seeds are hard cases, whose list clocks are easily assigned to the wrong hosts.
    for seed in (0..seed_count(120)).chain([519, 537, 849]) {
        let mut dice = Dice(seed);
        let mut part = Run::random(seed, 3 + dice.below(3), 16 + dice.below(20));
        let cut = dice.below(6) as u32;
        part.events.retain(|(host, clock)| match seed % 3 {
            0 => dice.below(2) == 0,
            1 => *host > 0 || clock[0] <= cut,
            _ => clock[*host] > cut / 2,
        });
        for log in [part.log(None), part.lists()] {
            let found = report(&log);
            assert!(found.errors.is_empty(), "seed {seed}: {:?}\n{log}", found.errors);
            assert_eq!(
                (found.ordered_pairs, found.gaps == 0),
                (part.ordered_pairs(), part.is_whole()),
                "{log}"
            );
        }
    }
}
