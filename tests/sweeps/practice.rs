//! The generators and markers of practice against an oracle, on a thousand seeds a kind, with right and wrong answers.

mod oracle;

use std::collections::{BTreeMap, BTreeSet};

use lightcone::analysis::practice::{Answer, Kind, Problem, Side, Size, Slip, Task};
use oracle::Oracle;

const SEEDS: u64 = 1_000;

struct Case<'a> {
    name: String,
    seed: usize,
    problem: &'a Problem,
    oracle: Oracle<'a>,
}

impl Case<'_> {
    /// Marks an answer by way of its stored form.
    #[track_caller]
    fn expect(&self, answer: &Answer, is_right: bool) -> Option<Slip> {
        let stored = self.problem.read_answer(&answer.to_text());
        assert_eq!(stored.as_ref(), Some(answer), "{}", self.name);
        let mistake = self.problem.mark(answer).err();
        assert_eq!(mistake.is_none(), is_right, "{}: {answer:?}: {mistake:?}", self.name);
        mistake
            .inspect(|mistake| assert!(!mistake.says.contains('{'), "{}", mistake.says))
            .map(|mistake| mistake.slip)
    }

    /// The slips of the answers that differ from the right set by one of the candidates.
    fn toggle_each(&self, right: &[usize], candidates: &[usize]) -> Vec<Slip> {
        self.expect(&Answer::Events(right.iter().rev().copied().collect()), true);
        let toggled =
            |&toggled: &usize| self.oracle.events(|event| right.contains(&event) != (event == toggled));
        candidates.iter().filter_map(|event| self.expect(&Answer::Events(toggled(event)), false)).collect()
    }
}

/// The sizes take turns.
fn each(kind: Kind, mut hold: impl FnMut(&Case)) {
    let mut distinct = BTreeSet::new();
    for seed in 0..SEEDS {
        let size = Size::ALL[seed as usize % 3];
        let problem = &Problem::generate(kind, size, seed);
        let (run, name) = (&problem.run, format!("#practice/{}/{seed}/{}", kind.id(), size.id()));
        assert!(run.events.is_sorted_by_key(|event| event.at), "{name}");
        assert!(
            run.messages.iter().all(|message| run.events[message.from].at < run.events[message.to].at),
            "{name}"
        );
        let case = Case { name, seed: seed as usize, problem, oracle: Oracle::of(run) };
        case.expect(&problem.key(), true);
        assert_eq!(case.expect(&problem.blank(), false), Some(Slip::Unfinished), "{}", case.name);
        hold(&case);
        distinct.insert(format!("{problem:?}"));
    }
    assert!(distinct.len() > 900, "only {} problems differ", distinct.len());
}

fn typed(stamps: &[Vec<u32>]) -> Answer {
    Answer::Stamps(stamps.iter().map(|stamp| stamp.iter().copied().map(Some).collect()).collect())
}

/// The stamps of a learner who merges by `merge(had, brought, is the sender's entry)`, and adds `tick` at a receive.
fn learner(case: &Case, entries: usize, tick: u32, merge: fn(u32, u32, bool) -> u32) -> Answer {
    let mut clocks = vec![vec![0; entries]; case.problem.run.lanes.len()];
    let mut stamps: Vec<Vec<u32>> = Vec::new();
    for (index, event) in case.problem.run.events.iter().enumerate() {
        let clock = &mut clocks[event.lane];
        let arrow = case.oracle.arrows.iter().find(|(_, to)| *to == index);
        if let Some(&(send, _)) = arrow {
            for (entry, had) in clock.iter_mut().enumerate() {
                *had = merge(*had, stamps[send][entry], entry == case.oracle.lane(send));
            }
        }
        clock[event.lane % entries] += if arrow.is_some() { tick } else { 1 };
        stamps.push(clock.clone());
    }
    typed(&stamps)
}

fn hold_stamps(case: &Case, right: &[Vec<u32>]) {
    case.expect(&typed(right), true);
    let (entries, mut wrong) = (right[0].len(), right.to_vec());
    for event in (0..right.len()).rev() {
        let entry = (case.seed / 3 + event) % entries;
        wrong[event][entry] ^= 1;
        let first = case.problem.mark(&typed(&wrong)).expect_err(&case.name);
        assert_eq!((first.events, first.entries), (vec![event], vec![entry]), "{}", case.name);
    }
    let unticked = learner(case, entries, 0, |had, brought, _| had.max(brought));
    assert_eq!(case.expect(&unticked, false), Some(Slip::NoTick), "{}", case.name);
}

#[test]
fn lamport_stamps() {
    each(Kind::Lamport, |case| {
        hold_stamps(case, &Vec::from_iter(case.oracle.lamport().into_iter().map(|stamp| vec![stamp])));
        for answer in [learner(case, 1, 1, |had, _, _| had), learner(case, 1, 1, |_, brought, _| brought)] {
            // Both slips give the same number where the clocks differ by one.
            assert!(
                matches!(case.expect(&answer, false), Some(Slip::NoMaximum | Slip::NoTick)),
                "{}",
                case.name
            );
        }
        assert_eq!(
            case.expect(&learner(case, 1, 1, |had, brought, _| had + brought), false),
            Some(Slip::Sum),
            "{}",
            case.name
        );
    });
}

#[test]
fn vector_stamps() {
    each(Kind::Vector, |case| {
        hold_stamps(case, &case.oracle.vectors());
        let slip = |merge| case.expect(&learner(case, case.problem.run.lanes.len(), 1, merge), false);
        assert_eq!(slip(|had, _, _| had), Some(Slip::NoMaximum), "{}", case.name);
        assert_eq!(
            slip(|had, brought, is_sender| if is_sender { had.max(brought) } else { had }),
            Some(Slip::SenderOnly),
            "{}",
            case.name
        );
    });
}

#[test]
fn relations() {
    each(Kind::Relation, |case @ Case { oracle, problem, name, .. }| {
        let Task::Relation(side, pivot) = problem.task else { panic!("{name}") };
        let right = oracle.events(|event| match side {
            Side::Before => oracle.before(event, pivot),
            Side::After => oracle.before(pivot, event),
            Side::Concurrent => oracle.concurrent(event, pivot),
        });
        let slips = case.toggle_each(&right, &oracle.events(|event| event != pivot));
        assert!(slips.contains(&Slip::FurtherLeft) && slips.contains(&Slip::MissedChain), "{name}");
    });
}

#[test]
fn arrows() {
    let mut other_right_answers = 0;
    each(Kind::Arrows, |case @ Case { oracle, problem, name, seed }| {
        let (vectors, mut slips) = (oracle.vectors(), Vec::new());
        assert_eq!(problem.vectors(), vectors, "{name}");
        for to in oracle.arrows.iter().map(|(_, to)| *to).chain([seed / 3 % vectors.len()]) {
            let sends = oracle.events(|from| from < to && oracle.lane(from) != oracle.lane(to));
            for send in sends.into_iter().map(Some).chain([None]) {
                let mut drawn = oracle.arrows.clone();
                drawn.retain(|arrow| arrow.1 != to);
                drawn.extend(send.map(|from| (from, to)));
                let is_right = Oracle::with_arrows(&problem.run, drawn.clone()).vectors() == vectors;
                assert!(!is_right || drawn.len() >= oracle.arrows.len(), "{name} hides a message");
                other_right_answers += usize::from(is_right && drawn.len() > oracle.arrows.len());
                slips.extend(case.expect(&Answer::Arrows(drawn), is_right));
            }
        }
        assert!(slips.contains(&Slip::Hearsay), "{name}");
    });
    assert!(other_right_answers > 100, "{other_right_answers}");
}

#[test]
fn cuts() {
    let mut consistent = 0;
    each(Kind::Cut, |case @ Case { oracle, problem, name, .. }| {
        let Task::Cut(given) = &problem.task else { panic!("{name}") };
        let right = oracle.latest_cut(given);
        let is_consistent = right == *given;
        consistent += usize::from(is_consistent);
        let misjudged = Answer::Cut { is_consistent: Some(!is_consistent), counts: right.clone() };
        assert_eq!(
            case.expect(&misjudged, false),
            Some(if is_consistent { Slip::InFlight } else { Slip::Orphan }),
            "{name}"
        );
        for (lane, &right_count) in right.iter().enumerate() {
            for count in 0..=oracle.on_lane(lane).len() {
                let mut counts = right.clone();
                counts[lane] = count;
                case.expect(
                    &Answer::Cut { is_consistent: Some(is_consistent), counts },
                    count == right_count,
                );
            }
        }
    });
    assert!((200..300).contains(&consistent), "{consistent}");
}

#[test]
fn snapshots() {
    each(Kind::Snapshot, |case @ Case { oracle, problem, name, .. }| {
        assert!(oracle.orders()[0], "{name} is not FIFO");
        assert_eq!(
            Problem::on_figure(Kind::Snapshot, problem.run.clone(), "").as_ref(),
            Ok(*problem),
            "{name}"
        );
        let ordinary = problem.run.messages.iter().filter(|message| message.label.is_empty());
        let slips = case.toggle_each(&oracle.recorded(), &Vec::from_iter(ordinary.map(|message| message.to)));
        assert!(slips.contains(&Slip::InState) && slips.contains(&Slip::BehindMarker), "{name}");
    });
}

#[test]
fn delivery_orders() {
    let mut seen = BTreeMap::new();
    each(Kind::Delivery, |case @ Case { oracle, .. }| {
        let right = oracle.orders();
        *seen.entry(right).or_insert(0) += 1;
        let sends = BTreeSet::from_iter(oracle.arrows.iter().map(|(from, _)| *from));
        for (&one, &other) in sends.iter().flat_map(|one| sends.range(one..).map(move |other| (one, other))) {
            let answer =
                |holds: [bool; 3]| Answer::Delivery { holds: holds.map(Some), pair: vec![one, other] };
            case.expect(&answer(right), right == [true; 3] || oracle.breaks(one, other).contains(&true));
            for flipped in 0..3 {
                case.expect(&answer([0, 1, 2].map(|order| right[order] != (order == flipped))), false);
            }
        }
    });
    assert!(seen.len() == 6 && seen.values().all(|count| *count > 80), "{seen:?}");
}

/// The answers are the other kinds' figures and every rung's key, each also without its last message.
#[test]
fn constructions() {
    let ladder = Vec::from_iter((1..=10).map(|seed| Problem::generate(Kind::Construct, Size::Medium, seed)));
    let keys = ladder.iter().map(|problem| match problem.key() {
        Answer::Run(run) => run,
        other => panic!("{other:?}"),
    });
    let figure = |seed| {
        Problem::generate(
            [Kind::Delivery, Kind::Arrows][seed as usize % 2],
            Size::ALL[seed as usize % 3],
            seed,
        )
        .run
    };
    let mut runs = Vec::from_iter(keys.chain((0..SEEDS).map(figure)));
    for mut run in runs.clone() {
        run.messages.pop();
        runs.push(run);
    }
    for (seed, run) in runs.iter().enumerate() {
        let mut case = Case { name: String::new(), seed, problem: &ladder[0], oracle: Oracle::of(run) };
        for (rung, problem) in ladder.iter().enumerate() {
            let Task::Construct(property) = problem.task else { panic!("{problem:?}") };
            (case.name, case.problem) = (property.id().to_owned(), problem);
            let is_right = case.oracle.has(property.id());
            assert!(is_right || seed != rung, "the key of {property:?} is wrong");
            case.expect(&Answer::Run(run.clone()), is_right);
        }
    }
}
