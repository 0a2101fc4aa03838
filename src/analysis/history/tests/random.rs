//! Tests on random histories, against an oracle that tries every ordering without any pruning.

use lightcone_engine::base::{Cause, Chance, Draw, NodeId, Seed};

use super::*;

/// Returns a random number in `0..max`.
pub(super) fn below(draw: &mut Draw, max: u32) -> u32 {
    draw.below(u64::from(max)) as u32
}

/// Generates a small history in which the clients' calls and replies are randomly interleaved.
fn random(draw: &mut Draw, operations: u32, is_rich: bool) -> History {
    let mut history = History::default();
    let clients = 2 + below(draw, 2) as u16;
    let keys = 1 + below(draw, 2);
    let mut open: Vec<Option<usize>> = vec![None; usize::from(clients)];
    let (mut called, mut written) = (0, 0);
    let mut now = 0;
    while called < operations || open.iter().any(Option::is_some) {
        let client = below(draw, clients.into()) as u16;
        now += 1;
        if let Some(operation) = open[usize::from(client)].take() {
            // One write in eight gets no reply. Reads always do, because an unanswered read reveals nothing.
            let is_read = history.operations[operation].action.looks();
            if is_read || below(draw, 8) > 0 {
                history.operations[operation].answer = Some(now);
            }
            continue;
        }
        if called == operations {
            continue;
        }
        called += 1;
        let key = ["x", "y"][below(draw, keys) as usize];
        let max = if is_rich { 3 } else { written + 1 };
        let [some, other] =
            [below(draw, max), below(draw, max)].map(|value| history.value(&value.to_string()));
        written += 1;
        let own = history.value(&written.to_string());
        let action = match below(draw, if is_rich { 6 } else { 2 }) {
            0 => Action::Read(some),
            1 if is_rich => Action::Write(some),
            1 => Action::Write(own),
            2 => Action::Swap(some, other),
            3 => Action::Refused(some),
            4 => Action::Append(some),
            _ => Action::Read(history.value(&format!("{}{}", below(draw, 3), below(draw, 3)))),
        };
        history.add(client, key, action, now, None);
        open[usize::from(client)] = Some(history.operations.len() - 1);
    }
    history
}

/// Applies `action` to the value `held`. Returns the new value, or `None` if the action's result is
/// impossible.
pub(super) fn apply_action(history: &History, action: Action, held: &str) -> Option<String> {
    let text = |value| history.text(value);
    match action {
        Action::Read(value) => (text(value) == held).then(|| held.to_owned()),
        Action::Refused(value) => (text(value) != held).then(|| held.to_owned()),
        Action::Write(value) => Some(text(value).to_owned()),
        Action::Swap(old, new) => (text(old) == held).then(|| text(new).to_owned()),
        Action::Append(value) => Some(held.to_owned() + text(value)),
    }
}

/// Returns whether some ordering of `steps` respects `before` and explains every read, by trying them all.
fn every_order(
    history: &History,
    steps: &[(usize, Option<Action>)],
    before: &dyn Fn(usize, usize) -> bool,
) -> bool {
    fn advance(
        history: &History,
        steps: &[(usize, Option<Action>)],
        before: &dyn Fn(usize, usize) -> bool,
        left: &mut Vec<usize>,
        held: &mut Vec<String>,
    ) -> bool {
        let is_needed = |&step: &usize| history.operations[steps[step].0].answer.is_some();
        if !left.iter().any(is_needed) {
            return true;
        }
        for index in 0..left.len() {
            let step = left[index];
            let (operation, action) = steps[step];
            if left.iter().any(|&other| other != step && before(steps[other].0, operation)) {
                continue;
            }
            let key = history.operations[operation].key as usize;
            let after =
                action.map_or(Some(held[key].clone()), |action| apply_action(history, action, &held[key]));
            let Some(after) = after else { continue };
            let former = std::mem::replace(&mut held[key], after);
            left.remove(index);
            let is_right = advance(history, steps, before, left, held);
            left.insert(index, step);
            held[key] = former;
            if is_right {
                return true;
            }
        }
        false
    }
    let mut initial = vec![history.text(history.initial().0).to_owned(); history.keys.len()];
    advance(history, steps, before, &mut (0..steps.len()).collect(), &mut initial)
}

/// Checks `level` by brute force, following the definitions in `levels.rs` literally.
fn oracle(history: &History, level: Level) -> bool {
    let all = &history.operations;
    let own_order = |a: usize, b: usize| all[a].client == all[b].client && a < b && all[a].answer.is_some();
    let everything: Vec<_> = all.iter().enumerate().map(|(index, it)| (index, Some(it.action))).collect();
    match level {
        Level::Linearizable => {
            return every_order(history, &everything, &|a, b| {
                all[a].answer.is_some_and(|answer| answer < all[b].call)
            });
        }
        Level::Sequential => return every_order(history, &everything, &own_order),
        _ => {}
    }
    let source = |read: usize| {
        let Action::Read(value) = all[read].action else { return None };
        let is_it = |it: &Operation| it.key == all[read].key && it.action == Action::Write(value);
        all.iter().position(is_it)
    };
    // Causal order is the transitive closure of program order and the reads-from relation.
    let count = all.len();
    let mut causes = vec![vec![false; count]; count];
    for (a, causes) in causes.iter_mut().enumerate() {
        for (b, is_cause) in causes.iter_mut().enumerate() {
            *is_cause = own_order(a, b) || source(b) == Some(a);
        }
    }
    for middle in 0..count {
        for a in 0..count {
            for b in 0..count {
                causes[a][b] |= causes[a][middle] && causes[middle][b];
            }
        }
    }
    let clients = all.iter().map(|it| it.client).max().unwrap_or(0);
    (0..=clients).all(|client| {
        let stands =
            |&(index, _): &(usize, Option<Action>)| all[index].action.writes() || all[index].client == client;
        let steps: Vec<_> = everything.iter().copied().filter(stands).collect();
        let reads = |a: usize, b: usize| own_order(a, b) && all[a].action.looks() && all[b].action.looks();
        let writes = |a: usize, b: usize| own_order(a, b) && all[a].action.writes() && all[b].action.writes();
        let read_before = |a: usize, b: usize| {
            all[b].action.writes() && (0..count).any(|read| source(read) == Some(a) && own_order(read, b))
        };
        let pairs: &dyn Fn(usize, usize) -> bool = match level {
            Level::Causal => &|a, b| causes[a][b],
            Level::WritesFollowReads => &|a, b| reads(a, b) || read_before(a, b),
            Level::MonotonicWrites => &|a, b| reads(a, b) || writes(a, b),
            Level::MonotonicReads => &reads,
            _ => &|a, b| {
                own_order(a, b) && all[a].client == client && all[a].action.writes() && all[b].action.looks()
            },
        };
        every_order(history, &steps, pairs)
    })
}

pub(super) fn draws(purpose: &str, count: u64) -> impl Iterator<Item = Draw> {
    let chance = Chance::new(Seed(7), "histories");
    (0..count)
        .map(move |nth| chance.draw(purpose, Cause { from: NodeId(0), to: NodeId(0), nth, copy: 0, hop: 0 }))
}

pub(super) fn is_extended() -> bool {
    std::env::var("LIGHTCONE_EXTENDED").is_ok_and(|value| value == "1")
}

/// Returns `full` in an extended test run, and otherwise a twentieth of it.
pub(super) fn case_count(full: u64) -> u64 {
    if is_extended() { full } else { full / 20 }
}

/// Scales a minimum count over all cases to the cases of [`case_count`]. The sample need only reach half its
/// share, because its counts vary more.
pub(super) fn min_count(full: u32) -> u32 {
    if is_extended() { full } else { full / 40 }
}

#[test]
#[ignore = "slow"]
fn pruned_search_matches_brute_force() {
    let mut kept = 0;
    let cases = case_count(4_000);
    for mut draw in draws("rich", cases) {
        let history = random(&mut draw, 6, true);
        for level in [Level::Linearizable, Level::Sequential] {
            let expected = oracle(&history, level);
            kept += u32::from(expected);
            assert_eq!(history.judge(level).is_kept(), expected, "{level:?} {:?}", history.operations);
        }
    }
    assert!(
        (min_count(300)..2 * cases as u32 - min_count(300)).contains(&kept),
        "both verdicts occur: {kept}"
    );
}

#[test]
#[ignore = "slow"]
fn verdict_for_every_consistency_level_matches_brute_force() {
    let mut broken = [0; 7];
    for (nth, mut draw) in (0..).zip(draws("plain", 4_000)) {
        // Some levels are rarely broken, so the small size continues until each has been.
        if nth >= case_count(4_000) && broken.iter().all(|&count| count > min_count(20)) {
            break;
        }
        let history = random(&mut draw, 7, false);
        let verdicts = Level::OPERATIONS.map(|level| {
            let expected = oracle(&history, level);
            let found = history.judge(level);
            let is_right = if expected { found.is_kept() } else { found.is_broken() };
            assert!(is_right, "{level:?} {expected} {:?}", history.operations);
            expected
        });
        verdicts.iter().zip(&mut broken).for_each(|(kept, broken)| *broken += u32::from(!kept));
        // A satisfied level must come with all the levels that it implies.
        for (stronger, first) in Level::OPERATIONS.iter().zip(verdicts) {
            for (weaker, second) in Level::OPERATIONS.iter().zip(verdicts) {
                assert!(!first || second || !stronger.implies(*weaker), "{:?}", history.operations);
            }
        }
    }
    assert!(broken.iter().all(|&count| count > min_count(20)), "each level is broken sometimes: {broken:?}");
}

/// Returns whether some serial order of the transactions in `left` is valid. If `is_strict`, it must also
/// respect real time.
fn has_serial_order(history: &History, left: &[Vec<usize>], held: &[String], is_strict: bool) -> bool {
    let all = &history.operations;
    let ends = |group: &[usize]| group.iter().filter_map(|&it| all[it].answer).max();
    let may_come =
        |next: &[usize]| !is_strict || left.iter().all(|other| ends(other) >= Some(all[next[0]].call));
    left.is_empty()
        || (0..left.len()).filter(|&index| may_come(&left[index])).any(|index| {
            let (mut left, mut held) = (left.to_vec(), held.to_vec());
            let is_right = left.remove(index).into_iter().all(|it| {
                let key = all[it].key as usize;
                apply_action(history, all[it].action, &held[key]).map(|after| held[key] = after).is_some()
            });
            is_right && has_serial_order(history, &left, &held, is_strict)
        })
}

#[test]
#[ignore = "slow"]
fn serializability_matches_brute_force() {
    let mut kept = [0; 2];
    let mut judged = 0;
    for mut draw in draws("transactions", case_count(12_000)) {
        let mut history = random(&mut draw, 6, false);
        if history.operations.iter().any(|operation| operation.answer.is_none()) {
            continue;
        }
        judged += 1;
        // Group each client's operations into transactions of two.
        let mut groups: Vec<Vec<usize>> = Vec::new();
        for index in 0..history.operations.len() {
            let client = history.operations[index].client;
            let open =
                groups.iter().position(|it| it.len() == 1 && history.operations[it[0]].client == client);
            let group = open.unwrap_or(groups.len());
            groups.resize(groups.len().max(group + 1), Vec::new());
            groups[group].push(index);
            history.operations[index].transaction = Some(group as u32);
        }
        let initial = vec![history.text(history.initial().0).to_owned(); history.keys.len()];
        for (nth, level) in Level::TRANSACTIONS.into_iter().enumerate() {
            let expected = has_serial_order(&history, &groups, &initial, nth == 0);
            kept[nth] += u32::from(expected);
            assert_eq!(history.judge(level).is_kept(), expected, "{level:?} {:?}", history.operations);
        }
    }
    assert!(
        kept[0] > min_count(300) && kept[1] > kept[0] + min_count(100) && kept[1] + min_count(300) < judged,
        "{kept:?} of {judged}"
    );
}

#[test]
#[ignore = "slow"]
fn interval_based_linearizability_check_agrees_with_the_search() {
    let (mut whole, mut broken) = (0, 0);
    for mut draw in draws("bands", case_count(30_000)) {
        let history = random(&mut draw, 7, false);
        for key in 0..history.keys.len() as u32 {
            let mut alone = history.clone();
            alone.operations.retain(|it| it.key == key);
            let Some(bands) = history.bands(key) else { continue };
            whole += 1;
            broken += u32::from(!bands.contradictions.is_empty());
            let verdict = alone.judge(Level::Linearizable);
            assert_eq!(verdict.is_broken(), !bands.contradictions.is_empty(), "{:?}", alone.operations);
        }
    }
    assert!(broken > min_count(3_000) && whole - broken > min_count(3_000), "{broken} of {whole}");
}

#[test]
fn linearizability_counterexample_is_minimal() {
    for mut draw in draws("least", 500) {
        let history = random(&mut draw, 9, true);
        let min = history.least(Level::Linearizable);
        let alone = |left_out: Option<usize>| {
            let mut kept = vec![false; history.operations.len()];
            min.iter().filter(|it| Some(**it) != left_out).for_each(|&it| kept[it] = true);
            let budget = &mut Budget::new(Budget::MAX_VERDICT);
            Checker::new(&history).solver().judge(Level::Linearizable, &kept, usize::MAX, budget).is_broken()
        };
        assert_eq!(history.judge(Level::Linearizable).is_broken(), !min.is_empty() && alone(None));
        assert!(min.iter().all(|&it| !alone(Some(it))), "{min:?} {:?}", history.operations);
    }
}
