//! Checks the generators and graders of practice problems against an independent oracle, with correct and
//! incorrect answers for 1,000 seeds per problem kind in an extended run, and otherwise a fifth of them.

mod oracle;
mod raft;
mod registers;

use std::assert_matches;
use std::collections::{BTreeMap, BTreeSet};

use lightcone_analysis::practice::{Answer, Kind, MistakeKind, Problem, Side, Size, Task, log_part};
use oracle::Oracle;

use crate::seeds::{is_extended, seed_count};

const SEEDS: u64 = 1_000;

/// Scales a count over the seeds of this run to one over all [`SEEDS`].
fn per_thousand(count: usize) -> u64 {
    count as u64 * SEEDS / seed_count(SEEDS)
}

struct Case<'a> {
    name: String,
    seed: usize,
    problem: &'a Problem,
    oracle: Oracle<'a>,
}

impl Case<'_> {
    /// Asserts that `answer` survives serialisation and is graded as `is_right`. Returns the kind of mistake,
    /// if any.
    #[track_caller]
    fn expect(&self, answer: &Answer, is_right: bool) -> Option<MistakeKind> {
        let stored = self.problem.read_answer(&answer.to_text());
        assert_eq!(stored.as_ref(), Some(answer), "{}", self.name);
        let mistake = self.problem.mark(answer).err();
        assert_eq!(mistake.is_none(), is_right, "{}: {answer:?}: {mistake:?}", self.name);
        mistake
            .inspect(|mistake| assert!(!mistake.says.contains('{'), "{}", mistake.says))
            .map(|mistake| mistake.kind)
    }

    /// Grades answers that differ by one event from the correct set `right`, by adding or removing each of
    /// `candidates` in turn. Returns the mistake that the grader reports for each answer.
    fn toggle_each(&self, right: &[usize], candidates: &[usize]) -> Vec<MistakeKind> {
        self.expect(&Answer::Events(right.iter().rev().copied().collect()), true);
        let toggled =
            |&toggled: &usize| self.oracle.events(|event| right.contains(&event) != (event == toggled));
        candidates.iter().filter_map(|event| self.expect(&Answer::Events(toggled(event)), false)).collect()
    }
}

/// Generates one problem of `kind` per seed, cycling through the sizes, and passes each to the callback.
fn each(kind: Kind, mut hold: impl FnMut(&Case)) {
    let mut distinct = BTreeSet::new();
    for seed in 0..seed_count(SEEDS) {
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
        assert_eq!(case.expect(&problem.blank(), false), Some(MistakeKind::Unfinished), "{}", case.name);
        hold(&case);
        distinct.insert(format!("{problem:?}"));
    }
    assert!(per_thousand(distinct.len()) > 900, "only {} problems differ", distinct.len());
}

fn typed(stamps: &[Vec<u32>]) -> Answer {
    Answer::Stamps(stamps.iter().map(|stamp| stamp.iter().copied().map(Some).collect()).collect())
}

/// Simulates a learner who computes logical timestamps with a possibly wrong receive rule, and returns their
/// answer. On a receive, each entry becomes `merge(local, received, is_senders_entry)`, and the node's own
/// entry then increases by `tick`.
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

fn check_timestamp_grading(case: &Case, right: &[Vec<u32>]) {
    case.expect(&typed(right), true);
    let (entries, mut wrong) = (right[0].len(), right.to_vec());
    for event in (0..right.len()).rev() {
        let entry = (case.seed / 3 + event) % entries;
        wrong[event][entry] ^= 1;
        let first = case.problem.mark(&typed(&wrong)).expect_err(&case.name);
        assert_eq!((first.events, first.entries), (vec![event], vec![entry]), "{}", case.name);
    }
    let unticked = learner(case, entries, 0, |had, brought, _| had.max(brought));
    assert_eq!(case.expect(&unticked, false), Some(MistakeKind::NoTick), "{}", case.name);
}

#[test]
fn answers_about_lamport_timestamps_are_graded_the_same_as_by_the_oracle() {
    each(Kind::Lamport, |case| {
        check_timestamp_grading(
            case,
            &Vec::from_iter(case.oracle.lamport().into_iter().map(|stamp| vec![stamp])),
        );
        for answer in [learner(case, 1, 1, |had, _, _| had), learner(case, 1, 1, |_, brought, _| brought)] {
            // Both mistakes give the same timestamp when the clocks differ by one.
            assert_matches!(
                case.expect(&answer, false),
                Some(MistakeKind::NoMaximum | MistakeKind::NoTick),
                "{}",
                case.name
            );
        }
        assert_eq!(
            case.expect(&learner(case, 1, 1, |had, brought, _| had + brought), false),
            Some(MistakeKind::Sum),
            "{}",
            case.name
        );
    });
}

#[test]
fn answers_about_vector_timestamps_are_graded_the_same_as_by_the_oracle() {
    each(Kind::Vector, |case| {
        check_timestamp_grading(case, &case.oracle.vectors());
        let slip = |merge| case.expect(&learner(case, case.problem.run.lanes.len(), 1, merge), false);
        assert_eq!(slip(|had, _, _| had), Some(MistakeKind::NoMaximum), "{}", case.name);
        assert_eq!(
            slip(|had, brought, is_sender| if is_sender { had.max(brought) } else { had }),
            Some(MistakeKind::SenderOnly),
            "{}",
            case.name
        );
    });
}

#[test]
fn answers_about_causal_order_are_graded_the_same_as_by_the_oracle() {
    each(Kind::Relation, |case @ Case { oracle, problem, name, .. }| {
        let Task::Relation(side, pivot) = problem.task else { panic!("{name}") };
        let right = oracle.events(|event| match side {
            Side::Before => oracle.before(event, pivot),
            Side::After => oracle.before(pivot, event),
            Side::Concurrent => oracle.concurrent(event, pivot),
        });
        let slips = case.toggle_each(&right, &oracle.events(|event| event != pivot));
        assert!(
            slips.contains(&MistakeKind::FurtherLeft) && slips.contains(&MistakeKind::MissedChain),
            "{name}"
        );
    });
}

#[test]
fn drawn_messages_are_accepted_only_if_they_produce_the_given_vector_timestamps() {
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
        assert!(slips.contains(&MistakeKind::Hearsay), "{name}");
    });
    assert!(per_thousand(other_right_answers) > 100, "{other_right_answers}");
}

#[test]
fn answers_about_consistent_cuts_are_graded_the_same_as_by_the_oracle() {
    let mut consistent = 0;
    each(Kind::Cut, |case @ Case { oracle, problem, name, .. }| {
        let Task::Cut(given) = &problem.task else { panic!("{name}") };
        let right = oracle.latest_cut(given);
        let is_consistent = right == *given;
        consistent += usize::from(is_consistent);
        let misjudged = Answer::Cut { is_consistent: Some(!is_consistent), counts: right.clone() };
        assert_eq!(
            case.expect(&misjudged, false),
            Some(if is_consistent { MistakeKind::InFlight } else { MistakeKind::Orphan }),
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
    assert!((200..300).contains(&per_thousand(consistent)), "{consistent}");
}

#[test]
fn answers_about_distributed_snapshots_are_graded_the_same_as_by_the_oracle() {
    each(Kind::Snapshot, |case @ Case { oracle, problem, name, .. }| {
        assert!(oracle.orders()[0], "{name} is not FIFO");
        assert_eq!(
            Problem::on_figure(Kind::Snapshot, problem.run.clone(), "").as_ref(),
            Ok(*problem),
            "{name}"
        );
        let ordinary = problem.run.messages.iter().filter(|message| message.label.is_empty());
        let slips = case.toggle_each(&oracle.recorded(), &Vec::from_iter(ordinary.map(|message| message.to)));
        assert!(
            slips.contains(&MistakeKind::InState) && slips.contains(&MistakeKind::BehindMarker),
            "{name}"
        );
    });
}

/// Tests the grader of problems that ask whether FIFO, causal and total order hold. For every pair of sends,
/// it tries the three correct verdicts, and then flips each in turn. Returns the number of problems with each
/// combination of verdicts.
fn orders(kind: Kind, mut hold: impl FnMut(&Case, [bool; 3])) -> BTreeMap<[bool; 3], usize> {
    let mut seen = BTreeMap::new();
    each(kind, |case @ Case { oracle, .. }| {
        let right = oracle.orders();
        hold(case, right);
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
    seen
}

#[test]
fn answers_about_delivery_order_are_graded_the_same_as_by_the_oracle() {
    let seen = orders(Kind::Delivery, |_, _| ());
    assert!(seen.len() == 6 && seen.values().all(|count| per_thousand(*count) > 80), "{seen:?}");
}

/// Returns the send events of the messages that `lane` receives, in order of receipt.
fn received(oracle: &Oracle, lane: usize) -> Vec<usize> {
    let send = |event: usize| oracle.arrows.iter().find(|arrow| arrow.1 == event).map(|arrow| arrow.0);
    oracle.on_lane(lane).into_iter().filter_map(send).collect()
}

#[test]
fn answers_about_broadcast_order_are_graded_the_same_as_by_the_oracle() {
    let seen = orders(Kind::Broadcast, |case @ Case { oracle, name, .. }, right| {
        let sends = oracle.events(|event| oracle.arrows.iter().any(|arrow| arrow.0 == event));
        let lanes = [0, 1, 2].map(|lane| received(oracle, lane));
        for lane in &lanes {
            assert!(lane.len() == sends.len() && sends.iter().all(|send| lane.contains(send)), "{name}");
        }
        assert_eq!(right[2], lanes.iter().all(|lane| *lane == lanes[0]), "{name}");
        if right == [true, true, false] {
            let without_own_copies = Answer::Delivery { holds: [Some(true); 3], pair: Vec::new() };
            assert_eq!(case.expect(&without_own_copies, false), Some(MistakeKind::OwnCopy), "{name}");
        }
    });
    assert!(!seen.contains_key(&[true, false, true]), "FIFO and total order give causal order");
    assert!(seen.len() == 5 && seen.values().all(|count| per_thousand(*count) > 150), "{seen:?}");
}

/// Checks the grading of causal delivery problems against an oracle that uses no vector clocks. In the
/// oracle, a message depends on everything that its sender had sent or delivered, and is delivered once all
/// of those have arrived.
#[test]
fn answers_about_causal_delivery_are_graded_the_same_as_by_the_oracle() {
    each(Kind::Holdback, |case @ Case { oracle, problem, name, .. }| {
        let at = |send: usize, lane: usize| {
            let arrow = oracle.arrows.iter().find(|arrow| arrow.0 == send && oracle.lane(arrow.1) == lane);
            if oracle.lane(send) == lane { send } else { arrow.expect("it goes to all").1 }
        };
        // The causal dependencies of each send, including the send itself.
        let mut causes: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        let delivered =
            |causes: &[usize], lane: usize| causes.iter().map(|&it| at(it, lane)).max().expect("a cause");
        for send in oracle.events(|event| oracle.arrows.iter().any(|arrow| arrow.0 == event)) {
            let known = causes.iter().filter(|(_, all)| delivered(all, oracle.lane(send)) < send);
            let own = Vec::from_iter(known.map(|(earlier, _)| *earlier).chain([send]));
            let counts =
                [0, 1, 2].map(|lane| own.iter().filter(|&&it| oracle.lane(it) == lane).count() as u32);
            assert_eq!(problem.vectors()[send], counts, "{name}");
            causes.insert(send, own);
        }
        let ends = oracle.arrows.iter().map(|&(send, to)| (to, delivered(&causes[&send], oracle.lane(to))));
        let right = Vec::from_iter(ends.filter(|(arrival, end)| arrival != end));
        let mut slips = Vec::new();
        for (&(_, arrival), &(_, end)) in
            oracle.arrows.iter().flat_map(|one| oracle.arrows.iter().map(move |other| (one, other)))
        {
            if arrival <= end && oracle.lane(arrival) == oracle.lane(end) {
                let mut waits = Vec::from_iter(right.iter().copied().filter(|wait| wait.0 != arrival));
                waits.extend((arrival < end).then_some((arrival, end)));
                let is_right = BTreeSet::from_iter(&waits) == BTreeSet::from_iter(&right);
                slips.extend(case.expect(&Answer::Waits(waits), is_right));
            }
        }
        assert!(slips.contains(&MistakeKind::FurtherLeft), "{name}");
        assert!(case.seed % 3 == 0 || slips.contains(&MistakeKind::StillMissing), "{name}");
    });
}

#[test]
fn answers_about_consistency_models_are_graded_the_same_as_by_the_oracle() {
    let mut seen = [0; 4];
    each(Kind::History, |case @ Case { problem, name, .. }| {
        let Task::History(all) = &problem.task else { panic!("{name}") };
        assert!(all.iter().all(|one| all.iter().all(|other| one.end != other.start)), "{name}");
        let right = [0, 1, 2].map(|level| registers::keeps(all, level));
        let broken = right.iter().filter(|holds| !**holds).count();
        seen[broken] += 1;
        let answer = |holds: [bool; 3], chosen: &[usize]| Answer::History {
            holds: holds.map(Some),
            chosen: chosen.to_vec(),
        };
        let Answer::History { chosen: key, .. } = problem.key() else { panic!("{name}") };
        for holds in (0..8).map(|bits| [1, 2, 4].map(|bit| bits & bit > 0)) {
            let slip = case.expect(&answer(holds, &key), holds == right);
            let explained = [
                None,
                Some(MistakeKind::RealTime),
                Some(MistakeKind::TwoOrders),
                Some(MistakeKind::MissedChain),
            ];
            assert!(holds != [true; 3] || slip == explained[broken], "{name}: {slip:?}");
        }
        if broken >= 2 {
            for nth in 0..all.len() {
                let without = [&all[..nth], &all[nth + 1..]].concat();
                case.expect(
                    &answer(right, &[nth]),
                    !all[nth].is_write && registers::keeps(&without, broken - 1),
                );
            }
            return;
        }
        let orders = registers::orders(all, broken, None);
        let swapped = (1..all.len())
            .map(|index| [&key[..index - 1], &[key[index], key[index - 1]], &key[index + 1..]].concat());
        for order in swapped.chain(registers::orders(all, 1, None).into_iter().take(8)) {
            case.expect(&answer(right, &order), orders.contains(&order));
        }
        case.expect(&answer(right, &Vec::from_iter(0..all.len())), false);
        assert_eq!(
            case.expect(&answer(right, &key[..all.len() - 1]), false),
            Some(MistakeKind::Unfinished),
            "{name}"
        );
    });
    assert!(seen.iter().all(|count| per_thousand(*count) > 200), "{seen:?}");
}

#[test]
fn answers_about_raft_logs_are_graded_the_same_as_by_the_oracle() {
    let mut figures_8 = 0;
    each(Kind::RaftLogs, |case @ Case { problem, name, .. }| {
        let Task::RaftLogs(terms) = &problem.task else { panic!("{name}") };
        let logs = [0, 1, 2, 3, 4].map(|server| raft::log(&terms[server]));
        assert!(raft::is_reachable(&logs), "{name}: {logs:x?}");
        // Allowing a new entry greatly enlarges the search, so do it for only one seed in 50, or just the
        // first.
        let may_append = if is_extended() { case.seed.is_multiple_of(50) } else { case.seed == 0 };
        let (can_win, kept) =
            (logs.map(|log| raft::wins(&logs, log)), raft::never_lost(&logs, u64::from(may_append)));
        let answer = |can_win: [bool; 5], safe: &BTreeSet<raft::Log>| Answer::Logs {
            can_win: can_win.to_vec(),
            safe: safe.iter().copied().map(raft::index_and_term).collect(),
        };
        assert_eq!(problem.key(), answer(can_win, &kept), "{name}: {logs:x?}");
        let mut slips = Vec::new();
        for server in 0..5 {
            let flipped = answer(std::array::from_fn(|it| can_win[it] != (it == server)), &kept);
            slips.extend(case.expect(&flipped, false));
            assert_eq!(problem.mark(&flipped).expect_err(name).events[0], log_part(server, 0), "{name}");
        }
        assert!(slips.contains(&MistakeKind::LongerLog), "{name}");
        for entry in raft::entries(&logs) {
            let slip = case.expect(&answer(can_win, &(&kept ^ &[entry].into())), false);
            let is_figure_8 =
                !kept.contains(&entry) && logs.iter().filter(|&&log| raft::has(log, entry)).count() >= 3;
            assert_eq!(slip == Some(MistakeKind::CountedCopies), is_figure_8, "{name}");
            slips.extend(slip);
        }
        figures_8 += usize::from(slips.contains(&MistakeKind::CountedCopies));
    });
    assert!((700..800).contains(&per_thousand(figures_8)), "{figures_8}");
}

/// Tests the grader of problems that ask the learner to construct a run with a given property. The answers
/// tried are every model solution and the runs generated for other problem kinds. Each is tried with and
/// without its last message.
#[test]
fn diagrams_drawn_by_the_learner_are_graded_the_same_as_by_the_oracle() {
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
    let mut runs = Vec::from_iter(keys.chain((0..seed_count(SEEDS)).map(figure)));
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
