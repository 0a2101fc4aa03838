//! The three consistency models of a history by their definitions, trying every order. It does not use the checker.

use lightcone::analysis::practice::Operation;

/// Whether the first operation must stand before the second, under linearizability (0), sequential (1) or causal (2) consistency.
fn constraints(all: &[Operation], level: usize) -> Vec<Vec<bool>> {
    let edge = |one: &Operation, other: &Operation| {
        one.end < other.start && (level == 0 || one.process == other.process)
            || level == 2 && one.is_write && !other.is_write && one.value == other.value
    };
    let mut before: Vec<Vec<bool>> =
        all.iter().map(|one| all.iter().map(|other| edge(one, other)).collect()).collect();
    for via in 0..all.len() {
        for (from, to) in (0..all.len()).flat_map(|from| (0..all.len()).map(move |to| (from, to))) {
            before[from][to] |= before[from][via] && before[via][to];
        }
    }
    before
}

/// Adds each right order of `left` that goes on from `order`.
fn extend(
    all: &[Operation],
    before: &[Vec<bool>],
    order: &[usize],
    left: &[usize],
    found: &mut Vec<Vec<usize>>,
) {
    if left.is_empty() {
        found.push(order.to_vec());
    }
    let held = order.iter().rfind(|&&nth| all[nth].is_write).map_or(0, |&nth| all[nth].value);
    for (place, &next) in left.iter().enumerate() {
        if (all[next].is_write || all[next].value == held) && !left.iter().any(|&other| before[other][next]) {
            let rest = [&left[..place], &left[place + 1..]].concat();
            extend(all, before, &[order, &[next]].concat(), &rest, found);
        }
    }
}

/// All right orders of the writes, and of one process's reads or everybody's.
pub fn orders(all: &[Operation], level: usize, reader: Option<usize>) -> Vec<Vec<usize>> {
    let own =
        (0..all.len()).filter(|&nth| all[nth].is_write || reader.is_none_or(|it| it == all[nth].process));
    let mut found = Vec::new();
    extend(all, &constraints(all, level), &[], &Vec::from_iter(own), &mut found);
    found
}

pub fn keeps(all: &[Operation], level: usize) -> bool {
    match level {
        2 => (0..4).all(|reader| !orders(all, level, Some(reader)).is_empty()),
        _ => !orders(all, level, None).is_empty(),
    }
}
