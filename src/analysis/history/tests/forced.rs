//! Tests decomposition, edge inference and anomaly names on histories with unique values, against the
//! brute-force oracle.

use lightcone_engine::base::Draw;

use super::isolation::expected;
use super::random::{apply_action, below, case_count, draws, is_extended, min_count};
use super::*;
use crate::history::solver::SolverVerdict;

/// Generates up to seven transactions of three clients, on one or two disjoint groups of two or three keys.
/// Each reads from a recent snapshot, and occasionally from a second one.
fn random(draw: &mut Draw) -> History {
    let mut history = History::default();
    history.begin_with("");
    let (parts, width, lists) = (1 + below(draw, 2), 2 + below(draw, 2), below(draw, 3));
    let mut states = vec![vec![String::new(); 6]];
    let (mut written, mut call) = (0, 0);
    for transaction in 0..4 + below(draw, 4) {
        let earlier =
            |draw: &mut Draw| states.len() - 1 - below(draw, 3).min(states.len() as u32 - 1) as usize;
        let (mut own, mut after) = (states[earlier(draw)].clone(), states[states.len() - 1].clone());
        call += below(draw, 4);
        let answer = (below(draw, 8) > 0).then(|| call + 1 + below(draw, 9));
        let (client, part) = (below(draw, 3) as u16, below(draw, parts));
        for _ in 0..1 + below(draw, 4) {
            let key = (part * width + below(draw, width)) as usize;
            if below(draw, 8) == 0 {
                own[key] = states[earlier(draw)][key].clone();
            }
            written += 1;
            let (found, new) = (history.value(&own[key]), history.value(&format!("{written},")));
            let action = match below(draw, 12) {
                0..6 if answer.is_some() => Action::Read(found),
                _ if lists == 2 || lists == 1 && key.is_multiple_of(2) => Action::Append(new),
                6 => Action::Swap(found, new),
                _ => Action::Write(new),
            };
            own[key] = apply_action(&history, action, &own[key]).expect("it finds what it reads");
            after[key] = match action {
                Action::Read(_) => after[key].clone(),
                Action::Append(_) => format!("{}{written},", after[key]),
                _ => own[key].clone(),
            };
            history.add(client, &key.to_string(), action, call, answer);
            history.in_transaction(transaction);
        }
        states.push(after);
    }
    history
}

/// Restricts a history to the operations in `some`. Other reads are dropped, and other transactions become
/// optional.
fn only(history: &History, some: &[usize]) -> History {
    let mut alone = history.clone();
    let own: Vec<_> = some.iter().map(|&it| history.operations[it].transaction).collect();
    let counts = |(place, mut operation): (usize, Operation)| {
        operation.answer = operation.answer.filter(|_| own.contains(&operation.transaction));
        if !some.contains(&place) {
            operation.action = match operation.action {
                Action::Read(_) => return None,
                Action::Swap(_, new) => Action::Write(new),
                write => write,
            };
        }
        Some(operation)
    };
    alone.operations = history.operations.iter().copied().enumerate().filter_map(counts).collect();
    alone
}

/// Asserts that `order` is a valid serial execution with every answered operation and with contiguous
/// transactions. If `is_strict`, it must also respect real time.
pub(super) fn assert_serial(history: &History, order: &[usize], is_strict: bool) {
    let all = &history.operations;
    let (mut held, mut is_done) = (vec![String::new(); history.keys.len()], vec![false; all.len()]);
    let mut latest_call = 0;
    for own in order.chunk_by(|&one, &next| all[one].transaction == all[next].transaction) {
        let is_other = |index: Option<usize>| {
            index.and_then(|it| all.get(it)).map(|it| it.transaction) != Some(all[own[0]].transaction)
        };
        assert!(
            is_other(own[0].checked_sub(1)) && is_other(Some(own[0] + own.len())),
            "{order:?} {history:?}"
        );
        for &index in own {
            let Operation { key, action, call, answer, .. } = all[index];
            held[key as usize] =
                apply_action(history, action, &held[key as usize]).expect("it finds what it read");
            latest_call = latest_call.max(call);
            assert!(!is_strict || answer.is_none_or(|it| it >= latest_call), "{order:?} {history:?}");
            is_done[index] = true;
        }
    }
    assert!(all.iter().zip(is_done).all(|(it, is_done)| is_done || it.answer.is_none()));
}

#[test]
#[ignore = "slow"]
fn isolation_verdicts_match_brute_force_when_written_values_are_unique() {
    // For each level, the numbers of histories that satisfy it, violate it, and are refuted without any
    // search step.
    let mut counts = [[0; 3]; 4];
    for mut draw in draws("parts", case_count(6_000)) {
        let history = random(&mut draw);
        let (mut checker, all) = (Checker::new(&history), vec![true; history.operations.len()]);
        for (level, counts) in Level::ISOLATION.into_iter().zip(&mut counts) {
            let (is_kept, budget) = (expected(&history, level), &mut Budget::new(Budget::MAX_VERDICT));
            counts[usize::from(!is_kept)] += 1;
            for verdict in [&history.judge(level), &*checker.verdict(level, budget)] {
                assert_eq!(
                    (verdict.is_kept(), verdict.is_broken()),
                    (is_kept, !is_kept),
                    "{level:?} {history:?}"
                );
                if let (Verdict::Kept(lines), true) = (verdict, Level::TRANSACTIONS.contains(&level)) {
                    assert_serial(&history, &lines[0].order, level == Level::StrictlySerializable);
                }
            }
            if let SolverVerdict::Broken(suspects) = checker.solver().judge(level, &all, 0, budget) {
                counts[2] += 1;
                assert!(!expected(&only(&history, &suspects), level), "{level:?} {suspects:?} {history:?}");
            }
            let witness = checker.witness(level, budget).operations;
            assert!(
                is_kept || !expected(&only(&history, &witness), level),
                "{level:?} {witness:?} {history:?}"
            );
        }
    }
    for [kept, broken, without_search] in counts {
        assert!(kept > min_count(500) && broken > min_count(300), "{counts:?}");
        // In the small sample, a single search can be several per cent of a level's violations.
        let required_percent = if is_extended() { 99 } else { 90 };
        assert!(without_search * 100 > broken * required_percent, "{counts:?}");
    }
}

#[test]
#[ignore = "slow"]
fn anomaly_name_matches_the_weakest_violated_level() {
    const NAMES: [&str; 4] = ["write-skew", "read-skew", "lost-update", "non-repeatable-read"];
    let mut counts = BTreeMap::new();
    for (nth, mut draw) in (0..).zip(draws("names", 3_000)) {
        // Some anomalies are rare, so the small size continues until each has been named.
        if nth >= case_count(3_000) && NAMES.iter().all(|name| counts.contains_key(&Some(*name))) {
            break;
        }
        let history = random(&mut draw);
        let (mut checker, budget) = (Checker::new(&history), &mut Budget::new(Budget::MAX_VERDICT));
        let weakest = Level::ISOLATION.into_iter().rfind(|&it| checker.verdict(it, budget).is_broken());
        let Some(level) = weakest else { continue };
        let witness = checker.witness(level, budget);
        let anomaly = checker.anomaly(level, &witness);
        let fits = match anomaly {
            Some(Anomaly::WriteSkew) => level == Level::Serializable,
            Some(Anomaly::ReadSkew | Anomaly::NonRepeatableRead) => level == Level::SnapshotIsolation,
            Some(Anomaly::LostUpdate) => level >= Level::SnapshotIsolation,
            Some(Anomaly::DirtyRead) => level == Level::ReadCommitted,
            None => level != Level::Serializable,
        };
        assert!(fits, "{level:?} {anomaly:?} {witness:?} {history:?}");
        *counts.entry(anomaly.map(Anomaly::id)).or_insert(0) += 1;
    }
    for name in NAMES {
        assert!(counts.get(&Some(name)) > Some(&min_count(10)), "{counts:?}");
    }
}

/// Parses concurrent transactions such as `wx1 ay2; rx1 ry1.2`, where `w` writes, `a` appends, and `r` reads
/// a value or a list.
fn concurrent(text: &str) -> History {
    let mut history = History::default();
    for (transaction, own) in (0..).zip(text.split("; ")) {
        for operation in own.split(' ') {
            let elements: String = operation[2..].split_terminator('.').flat_map(|it| [it, ","]).collect();
            let value = history.value(&elements);
            let action = match &operation[..1] {
                "r" => Action::Read(value),
                "w" => Action::Write(value),
                _ => Action::Append(value),
            };
            history.add(transaction as u16, &operation[1..2], action, 0, Some(1));
            history.in_transaction(transaction);
        }
    }
    history
}

#[test]
fn anomaly_is_named_only_when_the_history_matches_a_known_pattern() {
    use Anomaly::{LostUpdate, ReadSkew, WriteSkew};
    use Level::{ReadCommitted, Serializable, SnapshotIsolation};
    for (text, level, anomaly) in [
        // The writer reads too, as a transfer between two accounts does.
        ("wx1 wy1; rx1 ry1 wx2 wy2; rx1 ry2", SnapshotIsolation, Some(ReadSkew)),
        ("wx1 wy1; wx2 wy2; rx1 ry2", SnapshotIsolation, Some(ReadSkew)),
        ("wx1; rx1 wy1; rx ry1", SnapshotIsolation, Some(ReadSkew)),
        ("ax1 ay1; rx ry1", SnapshotIsolation, Some(ReadSkew)),
        ("ax1 ay1; rx ay2; ry1.2", SnapshotIsolation, Some(ReadSkew)),
        ("wx1 wy1; ry1 wx2; rx1 wy2", Serializable, Some(WriteSkew)),
        ("ry ax1; rx ay1", Serializable, Some(WriteSkew)),
        ("rx ax1; rx ax2; rx1.2", SnapshotIsolation, Some(LostUpdate)),
        ("ax1; rx ax2; rx1.2", SnapshotIsolation, Some(LostUpdate)),
        ("ax1 rx1; ax2 rx2", ReadCommitted, Some(LostUpdate)),
        ("ax1; ax2; ax3; rx1.2; rx1.3", ReadCommitted, Some(LostUpdate)),
        // Two orders of the same appends, and a long fork.
        ("ax1; ax2; rx1.2; rx2.1", ReadCommitted, None),
        ("wx1; wy1; rx1 ry; rx ry1", SnapshotIsolation, None),
    ] {
        let history = concurrent(text);
        let (mut checker, budget) = (Checker::new(&history), &mut Budget::new(Budget::MAX_VERDICT));
        let weakest = Level::ISOLATION.into_iter().rfind(|&it| checker.verdict(it, budget).is_broken());
        let witness = checker.witness(level, budget);
        assert_eq!((weakest, checker.anomaly(level, &witness)), (Some(level), anomaly), "{text}");
    }
}

#[test]
fn history_can_be_serializable_while_violating_session_order() {
    let mut history = history("A wx1 0-1; B wy1 0-1; A ry0 2-3; B rx0 2-3");
    assert!(history.judge(Level::Sequential).is_broken());
    (0..).zip(&mut history.operations).for_each(|(nth, it)| it.transaction = Some(nth));
    let verdict = Checker::new(&history).verdict(Level::Serializable, &mut Budget::new(Budget::MAX_VERDICT));
    let Verdict::Kept(lines) = &*verdict else { panic!("{verdict:?}") };
    assert!(history.turned_round(&lines[0]).is_some(), "no order keeps both sessions");
}
