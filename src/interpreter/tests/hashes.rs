//! Walks of hash collections, sorted afterwards; entries; and what closures capture.

use std::collections::{HashMap, HashSet, hash_map};

/// It does not hide the entry of a map.
#[derive(Clone, Copy, Default)]
struct Entry {
    term: u64,
}

fn sorted(items: impl Iterator<Item = u64>) -> Vec<u64> {
    let mut all: Vec<u64> = items.collect();
    all.sort();
    all
}

pub fn walked(a: u64, b: u64) -> Vec<u64> {
    let mut map: HashMap<u64, u64> = [(a % 9, 1), (b % 9, 2), (3, 3), (20, 4)].into();
    for (key, value) in &mut map {
        *value += key;
    }
    map.values_mut().for_each(|value| *value *= 2);
    map.retain(|key, value| key + *value != 15);
    let mut all = sorted(map.keys().zip(map.values()).map(|(key, value)| key * 100 + value));
    let (mut one, other): (HashSet<u64>, _) = (map.clone().into_keys().collect(), HashSet::from([a, 3, 4]));
    all.extend(sorted(
        one.union(&other).chain(one.intersection(&other)).chain(one.difference(&other)).copied(),
    ));
    all.extend(sorted([&one | &other, &one ^ &other].into_iter().flatten()));
    one.extend(&other);
    one.retain(|item| item % 2 == 1);
    all.extend(sorted(one.drain().chain(map.into_iter().map(|(_, value)| value))));
    all.push(one.len() as u64);
    all
}

pub fn entries(a: u64, b: u64) -> Vec<u64> {
    let (mut map, mut all) = (HashMap::<u64, Entry>::new(), Vec::new());
    for key in [a % 3, b % 3, 1, 1, 2] {
        match map.entry(key) {
            hash_map::Entry::Occupied(found) if found.get().term > 5 => all.push(found.remove().term),
            hash_map::Entry::Occupied(mut found) => {
                found.get_mut().term += 1;
                all.push(found.insert(Entry { term: found.key() + 5 }).term);
            }
            hash_map::Entry::Vacant(free) => {
                all.push(*free.key());
                free.insert(Entry::default()).term = b % 8;
            }
        }
    }
    let mut pending = Some(a);
    all.extend(pending.take_if(|it| *it > b));
    all.extend(pending);
    let squares: [u64; 4] = std::array::from_fn(|place| (place * place) as u64);
    all.extend(squares.iter().scan(a % 5, |sum, it| {
        *sum += it;
        (*sum < 9).then_some(*sum)
    }));
    all
}

struct Net {
    me: u64,
    sent: Vec<u64>,
    log: Vec<u64>,
}

impl Net {
    fn send(&mut self, to: u64) {
        self.sent.push(to);
    }
}

fn broadcast(net: &mut Net) {
    (0..4).for_each(|to| {
        if to != net.me {
            net.send(to);
        }
    });
}

pub fn captures(a: u64, b: u64) -> Vec<u64> {
    let mut net = Net { me: a, sent: Vec::new(), log: vec![b] };
    broadcast(&mut net);
    let mut note = |it| net.log.push(it ^ net.me);
    net.sent.iter().for_each(|it| note(*it));
    let take = move |more: u64| net.log.iter().map(|it| it ^ net.me ^ more).collect::<Vec<_>>();
    net.me = 1;
    net.sent.extend(take(net.me));
    let all = net.sent;
    Some(b).map_or(Vec::new(), |it| if all.len() as u64 > it { all } else { vec![it] })
}

pub fn merged(a: u64, b: u64) -> Vec<u64> {
    let theirs = HashMap::from([("a", a), ("b", b)]);
    let mut mine: HashMap<&str, u64> = HashMap::from([("a", 1), ("c", 2)]);
    mine.extend(&theirs);
    let mut sorted: std::collections::BTreeMap<&str, u64> = [("b", 3)].into();
    sorted.extend(mine.iter().filter(|(_, value)| **value > 1));
    sorted.into_iter().flat_map(|(key, value)| [u64::from(key == "b"), value]).collect()
}
