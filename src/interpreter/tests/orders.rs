//! Orders that are not derived part by part: written by hand, reversed or numbered; heaps; and ranges of keys.

use std::cmp::{Ordering, Reverse};
use std::collections::{BTreeMap, BTreeSet, BinaryHeap};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Job {
    id: u64,
    due: u64,
}

/// The earliest is the greatest, and many are equal.
impl Ord for Job {
    fn cmp(&self, other: &Self) -> Ordering {
        other.due.cmp(&self.due)
    }
}

impl PartialOrd for Job {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Batch {
    jobs: Vec<Option<Job>>,
}

fn jobs(a: u64, b: u64) -> Vec<Job> {
    (0..9).map(|id| Job { id, due: (id * id * (a % 7) + id * (b % 5)) % 4 }).collect()
}

fn largest<T: Ord + Copy>(items: &[T]) -> T {
    items.iter().fold(items[0], |best, it| if *it > best { *it } else { best })
}

pub fn written(a: u64, b: u64) -> Vec<u64> {
    let mut list = jobs(a, b);
    let (x, y) = (list[1], list[2]);
    let mut chosen = vec![
        largest(&list),
        *list.iter().max().unwrap(),
        *list.iter().min().unwrap(),
        x.max(y),
        std::cmp::min(x, y),
    ];
    chosen.push(*list.iter().max_by_key(|it| (Reverse(**it), it.id % 2)).unwrap());
    let mut map = BTreeMap::new();
    for job in &list {
        *map.entry(*job).or_insert(0) += job.id;
    }
    chosen.extend(map.keys());
    chosen.extend(map.range(x..).map(|(job, _)| *job));
    chosen.extend(list.iter().copied().collect::<BTreeSet<_>>());
    list.sort();
    let batch = |job| Batch { jobs: vec![None, Some(job)] };
    let mut all: Vec<u64> = chosen.iter().chain(&list).map(|it| it.id).collect();
    all.extend([
        map[&y],
        (batch(x) < batch(y)) as u64,
        (x == y) as u64,
        list.is_sorted() as u64,
        (list[..2] >= list[3..]) as u64,
    ]);
    all.push(list.binary_search(&y).unwrap() as u64);
    all
}

#[derive(PartialEq)]
struct Clock(Vec<u64>);

impl PartialOrd for Clock {
    fn partial_cmp(&self, other: &Clock) -> Option<Ordering> {
        let pairs = || self.0.iter().zip(&other.0);
        match (pairs().all(|(a, b)| a <= b), pairs().all(|(a, b)| a >= b)) {
            (true, true) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Less),
            (false, true) => Some(Ordering::Greater),
            (false, false) => None,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Level {
    High = 10,
    Higher,
    Low = -1,
}

pub fn partial(a: u64, b: u64) -> Vec<u64> {
    let (x, y) = (Clock(vec![a, 3]), Clock(vec![4, b]));
    let answers = [
        x < y,
        x <= y,
        &x > &y,
        x.ge(&y),
        x != y,
        x.partial_cmp(&y).is_none(),
        (1, &x) < (1, &y),
        Some(x) > Some(y),
    ];
    let mut levels = [Level::Higher, Level::Low, Level::High];
    levels.sort();
    answers.iter().map(|it| *it as u64).chain(levels.iter().map(|it| *it as u8 as u64)).collect()
}

pub fn heaps(a: u64, b: u64) -> Vec<u64> {
    let mut heap = BinaryHeap::new();
    for job in jobs(a, b) {
        heap.push(job);
    }
    let mut all = vec![heap.pop().unwrap().id, heap.peek().unwrap().id];
    heap.retain(|job| job.id != a % 9);
    all.extend(heap.iter().map(|job| job.id));
    heap.extend(jobs(b, a).into_iter().take((b % 10) as usize));
    let mut other = BinaryHeap::from(jobs(a, a));
    heap.append(&mut other);
    all.extend(heap.clone().into_sorted_vec().iter().map(|job| job.id));
    while let Some(job) = heap.pop() {
        all.push(job.id);
    }
    let mut least: BinaryHeap<_> = [a, b, 5, 9].into_iter().map(Reverse).collect();
    least.push(Reverse(a / 2));
    all.push(least.peek().map_or(0, |it| it.0));
    all.push(format!("{least:?}").len() as u64);
    while let Some(Reverse(next)) = least.pop() {
        all.push(next);
    }
    all
}

pub fn ranged(a: u64, b: u64) -> Vec<u64> {
    let mut log: BTreeMap<u64, u64> = (0..10).map(|index| (index * 2, index)).collect();
    let (set, whole): (BTreeSet<u64>, _) = ([9, 1, a, 4].into(), 2..=8);
    let mut all: Vec<u64> =
        log.range(..=a).rev().chain(log.range(&b..)).chain(log.range(whole)).map(|(_, it)| *it).collect();
    log.range_mut(..b).for_each(|(_, it)| *it += 100);
    let other = BTreeSet::from([b, 4, 7]);
    for combined in [&set | &other, &set & &other, &set - &other, &set ^ &other, set.clone().split_off(&b)] {
        all.extend(combined);
    }
    all.extend(log.split_off(&a).into_values().chain(log.into_keys()));
    all.extend(set.range(a % 8..b));
    all
}
