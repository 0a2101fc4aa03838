//! Tests the isolation levels against an oracle that tries every commit order and every snapshot, on complete
//! store states.

use lightcone_engine::base::Draw;

use super::random::{apply_action, below, case_count, draws, min_count};
use super::*;

/// The value of each key.
type State = Vec<String>;

/// Generates a history of a faulty store, whose reads can return any earlier value of the key, committed or
/// not.
fn random(draw: &mut Draw, has_lists: bool) -> History {
    let mut history = History::default();
    history.begin_with("");
    let mut states = vec![[String::new(), String::new()]];
    let is_unique = below(draw, 3) > 0;
    let (mut written, mut call) = (0, 0);
    for transaction in 0..3 + below(draw, 3) {
        let snapshot = below(draw, states.len() as u32) as usize;
        let (mut own, mut after) = (states[snapshot].clone(), states[states.len() - 1].clone());
        call += 1 + below(draw, 4);
        let (client, answer) =
            (below(draw, 3) as u16, (below(draw, 8) > 0).then(|| call + 1 + below(draw, 8)));
        for _ in 0..1 + below(draw, 3) {
            let key = below(draw, 2) as usize;
            if below(draw, 5) == 0 {
                own[key] = states[below(draw, states.len() as u32) as usize][key].clone();
            }
            written = if is_unique { written + 1 } else { below(draw, 2) };
            let (found, new) = (history.value(&own[key]), history.value(&format!("{written},")));
            let action = match below(draw, 12) {
                0..6 if answer.is_some() => Action::Read(found),
                6 => Action::Swap(found, new),
                7..11 if has_lists => Action::Append(new),
                _ => Action::Write(new),
            };
            own[key] = apply_action(&history, action, &own[key]).expect("it finds what it reads");
            if action.writes() {
                let write = if let Action::Swap(..) = action { Action::Write(new) } else { action };
                after[key] = apply_action(&history, write, &after[key]).expect("a write");
                states.extend((below(draw, 4) == 0).then(|| after.clone()));
            }
            history.add(client, ["x", "y"][key], action, call, answer);
            history.in_transaction(transaction);
        }
        states.push(after);
    }
    history
}

/// Commits the transaction `own` and returns the new store state, or `None` if `level` forbids the commit.
/// `states` holds all store states so far, and `writes` the keys written by each earlier commit.
fn commit(
    history: &History,
    level: Level,
    own: &[Operation],
    states: &[State],
    writes: &[Vec<u32>],
) -> Option<State> {
    let run = |from: &State, skips: &dyn Fn(usize) -> bool| {
        let mut state = from.clone();
        for (_, it) in own.iter().enumerate().filter(|(nth, _)| !skips(*nth)) {
            state[it.key as usize] = apply_action(history, it.action, &state[it.key as usize])?;
        }
        Some(state)
    };
    let parent = &states[states.len() - 1];
    let is_written =
        |key: u32, until: usize| own[..until].iter().any(|it| it.key == key && it.action.writes());
    match level {
        Level::SnapshotIsolation => (0..states.len()).find_map(|snapshot| {
            let has_conflict = writes[snapshot..].iter().flatten().any(|&key| is_written(key, own.len()));
            let end = run(&states[snapshot], &|_| false).filter(|_| !has_conflict)?;
            let value =
                |key: usize| if is_written(key as u32, own.len()) { &end[key] } else { &parent[key] }.clone();
            Some((0..parent.len()).map(value).collect())
        }),
        Level::ReadCommitted => run(parent, &|nth| {
            let Operation { key, action, .. } = own[nth];
            let was_committed = |value| states.iter().any(|state| state[key as usize] == history.text(value));
            !is_written(key, nth) && matches!(action, Action::Read(value) if was_committed(value))
        }),
        _ => run(parent, &|_| false),
    }
}

fn oracle(
    history: &History,
    level: Level,
    left: &[&[Operation]],
    states: &[State],
    writes: &[Vec<u32>],
) -> bool {
    let may_come = |next: &[Operation]| {
        level != Level::StrictlySerializable
            || left.iter().all(|it| it[0].answer.is_none_or(|end| end >= next[0].call))
    };
    left.iter().all(|own| own[0].answer.is_none())
        || (0..left.len()).filter(|&nth| may_come(left[nth])).any(|nth| {
            let mut left = left.to_vec();
            let own = left.remove(nth);
            let keys = own.iter().filter(|it| it.action.writes()).map(|it| it.key).collect();
            commit(history, level, own, states, writes).is_some_and(|state| {
                oracle(history, level, &left, &[states, &[state]].concat(), &[writes, &[keys]].concat())
            })
        })
}

pub(super) fn expected(history: &History, level: Level) -> bool {
    let all: Vec<&[Operation]> = history.operations.chunk_by(|a, b| a.transaction == b.transaction).collect();
    oracle(history, level, &all, &[vec![String::new(); history.keys.len()]], &[])
}

#[test]
#[ignore = "slow"]
fn isolation_verdicts_match_the_brute_force_oracle() {
    // The numbers of histories that satisfy exactly zero, one, two, three and four levels.
    let mut counts = [0; 5];
    for (nth, mut draw) in draws("isolation", 12_000).enumerate() {
        // The small size continues until each class of history has occurred.
        if nth as u64 >= case_count(12_000) && counts.iter().all(|&count| count > min_count(100)) {
            break;
        }
        let history = random(&mut draw, nth % 2 == 0);
        let mut checker = Checker::new(&history);
        let kept = Level::ISOLATION.map(|level| expected(&history, level));
        assert!(kept.is_sorted(), "each implies the next: {history:?}");
        counts[kept.iter().filter(|&&it| it).count()] += 1;
        // Vary the order in which the checker is asked about the levels.
        for index in (0..4).map(|it| (it + nth / 2) % 4) {
            let (level, is_kept) = (Level::ISOLATION[index], kept[index]);
            let by_checker = checker.verdict(level, &mut Budget::new(Budget::MAX_VERDICT));
            for verdict in [&history.judge(level), &*by_checker] {
                assert_eq!(
                    (verdict.is_kept(), verdict.is_broken()),
                    (is_kept, !is_kept),
                    "{level:?} {history:?}"
                );
            }
        }
    }
    assert!(counts.iter().all(|&count| count > min_count(100)), "the levels differ: {counts:?}");
}

#[test]
#[ignore = "slow"]
fn adding_unrelated_reads_does_not_change_the_isolation_verdict() {
    for (nth, mut draw) in draws("padded", case_count(200)).enumerate() {
        let core = random(&mut draw, nth % 2 == 0);
        let mut history = core.clone();
        for nth in 0..250 {
            history.add(9, "z", Action::Read(Value::NOTHING), 100 + 2 * nth, Some(101 + 2 * nth));
        }
        for level in Level::ISOLATION {
            let min = history.least(level);
            assert_eq!(min.is_empty(), expected(&core, level), "{level:?} {core:?}");
            // Keep the witness, and make all other transactions unanswered.
            let mut alone = core.clone();
            let own: Vec<_> = min.iter().map(|&it| history.operations[it].transaction).collect();
            for operation in alone.operations.iter_mut().filter(|it| !own.contains(&it.transaction)) {
                operation.answer = None;
            }
            assert!(min.is_empty() || !expected(&alone, level), "{level:?} {min:?} {core:?}");
        }
    }
}

#[test]
fn textbook_isolation_anomalies_are_reported_by_name() {
    for (text, groups, level, anomaly) in [
        ("A wx1 0-9; A wx2 0-9; B rx1 0-9", &[0, 0, 1][..], Level::ReadCommitted, Anomaly::DirtyRead),
        (
            "A wx1 0-9; A ry2 0-9; B wy2 0-9; B rx1 0-9",
            &[0, 0, 1, 1],
            Level::ReadCommitted,
            Anomaly::DirtyRead,
        ),
        (
            "A rx0 0-9; A wx1 0-9; B rx0 0-9; B wx2 0-9",
            &[0, 0, 1, 1],
            Level::SnapshotIsolation,
            Anomaly::LostUpdate,
        ),
        ("A wx1 0-9; B rx0 0-9; B rx1 0-9", &[0, 1, 1], Level::SnapshotIsolation, Anomaly::NonRepeatableRead),
        (
            "A wx1 0-9; A wy1 0-9; B rx0 0-9; B ry1 0-9",
            &[0, 0, 1, 1],
            Level::SnapshotIsolation,
            Anomaly::ReadSkew,
        ),
        (
            "A rx0 0-9; A wy1 0-9; B ry0 0-9; B wx1 0-9",
            &[0, 0, 1, 1],
            Level::Serializable,
            Anomaly::WriteSkew,
        ),
    ] {
        let mut history = history(text);
        history.operations.iter_mut().zip(groups).for_each(|(it, group)| it.transaction = Some(*group));
        let (mut checker, mut budget) = (Checker::new(&history), Budget::new(Budget::MAX_VERDICT));
        let weakest = Level::ISOLATION.into_iter().rfind(|&it| checker.verdict(it, &mut budget).is_broken());
        let witness = checker.witness(level, &mut budget);
        assert_eq!((weakest, checker.anomaly(level, &witness)), (Some(level), Some(anomaly)), "{text}");
    }
}
