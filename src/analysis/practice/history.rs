//! The `history` problem: decide which consistency levels a history of reads and writes satisfies. Registers
//! start at 0, and no value is written twice.
//!
//! The verdicts come from [`crate::history`]. Here, a mistake's `events` are operation indices.

use lightcone_engine::base::Sort;
use lightcone_words::{say, translated};

use super::generate::ProblemRng;
use super::{Answer, GradeResult, Mistake, MistakeKind, Size, Task};
use crate::history::{Action, History, Level, Verdict};

/// The levels that a problem asks about, in the order in which an answer lists them. Each implies the next.
const LEVELS: [Level; 3] = [Level::Linearizable, Level::Sequential, Level::Causal];

/// A read or write in a history problem. Operations are sorted by start time, and no start coincides with an
/// end.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Operation {
    /// The index of the calling process, which is also its lane.
    pub process: usize,
    /// Whether the operation is a write rather than a read.
    pub is_write: bool,
    /// The value written or read. In a history supplied by a problem's author, each value is replaced by the
    /// number of the write that stored it. The initial value is 0.
    pub value: u32,
    /// The time at which the operation is called.
    pub start: u32,
    /// The time at which the operation returns.
    pub end: u32,
    /// How the problem's author spelt this operation's process, register and value. `None` if the problem was
    /// generated.
    pub written: Option<Box<Written>>,
}

/// An operation's process name, register name and value, as spelt by the problem's author.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Written {
    /// The name of the calling process.
    pub process: String,
    /// The name of the accessed register.
    pub register: String,
    /// The value written or read, as text.
    pub value: String,
    /// Whether the problem's author specified start and end times. If not, the operation's times serve only
    /// to lay out the diagram.
    pub has_times: bool,
}

/// Returns whether a history has real times. Without them, linearizability is not asked about and counts as
/// violated.
pub fn has_times(all: &[Operation]) -> bool {
    all.iter().flat_map(|it| &it.written).all(|it| it.has_times)
}

/// Creates a consistency task from the given operations. Fails if they violate sequential consistency but the
/// violation cannot be blamed on a single read.
pub(super) fn task(all: Vec<Operation>) -> Result<Task, String> {
    let (broken, _) = solve(&all);
    if broken >= 2 && !(0..all.len()).any(|read| refutes(&all, LEVELS[broken - 1], read)) {
        return Err(say!("practice.given.no-single-read", why = why_broken(&all, LEVELS[broken - 1]).says));
    }
    Ok(Task::History(all))
}

pub(super) fn process_name(process: usize) -> String {
    format!("P{}", process + 1)
}

impl Operation {
    fn register(&self) -> &str {
        self.written.as_ref().map_or("x", |it| it.register.as_str())
    }

    fn process_name(&self) -> String {
        self.written.as_ref().map_or_else(|| process_name(self.process), |it| it.process.clone())
    }

    fn value_text(&self) -> String {
        self.written.as_ref().map_or_else(|| self.value.to_string(), |it| it.value.clone())
    }

    /// Formats the operation in textbook notation, such as `W(x)1`.
    pub fn notation(&self) -> String {
        format!("{}({}){}", if self.is_write { 'W' } else { 'R' }, self.register(), self.value_text())
    }

    /// Formats the operation in textbook notation, together with the name of its process.
    pub fn name(&self) -> String {
        say!("practice.history.operation", process = self.process_name(), operation = self.notation())
    }

    /// Returns whether `level` requires this operation to be ordered before `other`.
    fn precedes(&self, other: &Self, level: Level) -> bool {
        self.end < other.start && (level == Level::Linearizable || self.process == other.process)
    }
}

/// Checks `level` on all writes and on the reads selected by `has_read`.
fn judge(all: &[Operation], level: Level, has_read: &dyn Fn(usize) -> bool) -> Verdict {
    let mut history = History::default();
    history.begin_with("0");
    for (_, it) in all.iter().enumerate().filter(|(nth, it)| it.is_write || has_read(*nth)) {
        let value = history.value(&it.value.to_string());
        let action = if it.is_write { Action::Write(value) } else { Action::Read(value) };
        history.add(it.process as u16, it.register(), action, it.start, Some(it.end));
    }
    history.judge(level)
}

/// Returns the number of violated levels, and a valid ordering for the strongest satisfied one.
fn solve(all: &[Operation]) -> (usize, Vec<usize>) {
    let kept = |(broken, level): (usize, Level)| match judge(all, level, &|_| true) {
        Verdict::Kept(mut lines) => Some((broken, lines.pop()?.order)),
        _ => None,
    };
    LEVELS
        .into_iter()
        .enumerate()
        .skip(usize::from(!has_times(all)))
        .find_map(kept)
        .unwrap_or((LEVELS.len(), Vec::new()))
}

/// Returns whether removing the read with the index `read` would make the history satisfy `level`.
fn refutes(all: &[Operation], level: Level, read: usize) -> bool {
    !all[read].is_write && judge(all, level, &|other| other != read).is_kept()
}

/// Returns a shortest causal chain between two operations, following program order and edges from writes to
/// their reads.
fn chain(all: &[Operation], from: usize, to: usize) -> Option<Vec<usize>> {
    let (mut chains, mut next) = (vec![vec![from]], 0);
    while let Some(known) = chains.get(next).cloned() {
        let last = *known.last()?;
        if last == to {
            return Some(known);
        }
        for (nth, it) in all.iter().enumerate() {
            let follows =
                all[last].precedes(it, Level::Causal) || all[last].is_write && all[last].value == it.value;
            if follows && chains.iter().all(|other| other.last() != Some(&nth)) {
                chains.push([&known[..], &[nth]].concat());
            }
        }
        next += 1;
    }
    None
}

/// Finds a violation of `level` that is simple enough to explain in one sentence. Returns the indices of its
/// operations, ending with a read.
///
/// For causal consistency, the violation is a causal chain: a write, a later write, then a read of the old
/// value. All textbook definitions forbid this.
///
/// For other levels, one pair of operations puts value A before B, and another puts B before A. A single pair
/// is enough if it ends in a read of the initial 0.
fn simple_violation(all: &[Operation], level: Level) -> Option<Vec<usize>> {
    let every = || (0..all.len()).flat_map(|one| (0..all.len()).map(move |other| [one, other]));
    let differ = || {
        every().filter(|&[one, other]| {
            all[one].value != all[other].value && all[one].register() == all[other].register()
        })
    };
    if level == Level::Causal {
        return differ().filter(|&[write, read]| all[write].is_write && !all[read].is_write).find_map(
            |[write, read]| {
                let tail = chain(all, write, read)?;
                let Some(old) = all.iter().position(|it| it.is_write && it.value == all[read].value) else {
                    return Some(tail);
                };
                Some([&chain(all, old, write)?, &tail[1..]].concat())
            },
        );
    }
    let pairs = Vec::from_iter(differ().filter(|&[one, other]| all[one].precedes(&all[other], level)));
    pairs.iter().filter(|[_, read]| !all[*read].is_write).find_map(|&[new, read]| {
        let is_opposite = |&&[one, other]: &&[usize; 2]| {
            other < read && (all[one].value, all[other].value) == (all[read].value, all[new].value)
        };
        let opposite: &[usize] = if all[read].value == 0 { &[] } else { pairs.iter().find(is_opposite)? };
        Some([opposite, &[new, read]].concat())
    })
}

/// Explains why a history violates `level`, given that it satisfies the next weaker one.
fn why_broken(all: &[Operation], level: Level) -> Box<Mistake> {
    let clash = simple_violation(all, level).unwrap_or_default();
    let (name, process) = (|nth: usize| all[nth].name(), |nth: usize| all[nth].process_name());
    let (slip, says) = match (level, &clash[..]) {
        (Level::Linearizable, &[new, read]) => {
            (MistakeKind::RealTime, say!("practice.history.initial", new = name(new), read = name(read)))
        }
        (Level::Linearizable, &[first, second, latest, read]) => {
            let (old, new) = (all[read].value_text(), all[latest].value_text());
            let [first, second, latest, read] = [first, second, latest, read].map(name);
            (MistakeKind::RealTime, say!("practice.history.stale", old, new, first, second, latest, read))
        }
        (Level::Sequential, &[first, second, _, read]) => {
            let (one, other, old, new) =
                (process(first), process(read), all[first].value_text(), all[second].value_text());
            (MistakeKind::TwoOrders, say!("practice.history.two-orders", one, other, old, new))
        }
        (Level::Causal, &[.., read]) => {
            let replaces = |it: &Operation| {
                it.is_write && it.register() == all[read].register() && it.value != all[read].value
            };
            let write = clash.iter().rfind(|&&nth| replaces(&all[nth])).map_or(read, |nth| *nth);
            (
                MistakeKind::MissedChain,
                say!("practice.history.overwritten", write = name(write), read = name(read)),
            )
        }
        _ => return fallback_explanation(all, level),
    };
    Mistake::new(slip, says, &Vec::from_iter(clash.last().copied()), &clash)
}

/// Builds the fallback explanation: a minimal set of reads that together violate `level`.
fn fallback_explanation(all: &[Operation], level: Level) -> Box<Mistake> {
    let mut needed = Vec::from_iter((0..all.len()).filter(|&nth| !all[nth].is_write));
    for read in needed.clone() {
        if judge(all, level, &|other| other != read && needed.contains(&other)).is_broken() {
            needed.retain(|other| *other != read);
        }
    }
    let reads = listed(all, &needed);
    let says = match level {
        Level::Linearizable => say!("practice.history.no-timed-order", reads),
        Level::Sequential => say!("practice.history.no-single-order", reads),
        _ => say!("practice.history.no-causal-order", reads),
    };
    Mistake::new(MistakeKind::Other, says, &needed, &needed)
}

/// Makes one random attempt to generate an instructive history that violates exactly `broken` levels.
pub(super) fn generate(size: Size, broken: usize, dice: &mut ProblemRng) -> Option<Vec<Operation>> {
    let (processes, count, writes, length) = match size {
        Size::Small => (3, 5, 2, 15),
        Size::Medium => (3, 7, 3, 21),
        Size::Large => (4, 9, 3, 23),
    };
    let (mut all, mut free) = (Vec::new(), vec![0; processes]);
    for nth in 0..count {
        let process = if nth < processes { nth } else { dice.below(processes) };
        // Start times are even and end times odd, so they never coincide.
        let start = free[process] + 2 * dice.below(3) as u32;
        let end = start + 3 + 2 * dice.below(3) as u32;
        free[process] = end + 1;
        all.push(Operation { process, start, end, ..Operation::default() });
    }
    all.order_by_key(|it| (it.start, it.process));
    if all[0].start > 0 || all.iter().any(|it| it.end > length) {
        return None;
    }
    let mut early = Vec::from_iter(0..count - 2);
    (0..writes).for_each(|_| all[dice.take(&mut early)].is_write = true);
    all.iter_mut().filter(|it| it.is_write).zip(1..).for_each(|(write, value)| write.value = value);
    for nth in 0..count {
        // A read returns one of the latest three values whose writes have begun.
        let begun = all.iter().filter(|it| it.is_write && it.start < all[nth].end).count();
        if !all[nth].is_write {
            all[nth].value = begun.saturating_sub([0, 0, 1, 1, 2][dice.below(5)]) as u32;
        }
    }
    let copies = |own: &Operation| {
        all.iter()
            .filter(|it| (it.process, it.is_write, it.value) == (own.process, own.is_write, own.value))
            .count()
    };
    let is_read = |write: &Operation| all.iter().any(|it| !it.is_write && it.value == write.value);
    (all.iter().all(|it| copies(it) == 1 && is_read(it)) && has_trap(&all, size, broken)).then_some(all)
}

/// Returns whether a history makes an instructive problem. `broken` is the number of consistency levels that
/// it must violate.
///
/// A linearizable history must not be solvable by just sorting on start or end time. Any other history must
/// have a single, easily explained violation.
fn has_trap(all: &[Operation], size: Size, broken: usize) -> bool {
    let Some(level) = broken.checked_sub(1).map(|weakest| LEVELS[weakest]) else {
        let fails = |key: fn(&Operation) -> u32| {
            let mut order = Vec::from_iter(0..all.len());
            order.order_by_key(|&nth| (key(&all[nth]), nth));
            mark_order(all, LEVELS[0], &order).is_err()
        };
        return simple_violation(all, LEVELS[0]).is_none()
            && fails(|it| it.start)
            && fails(|it| it.end)
            && solve(all).0 == 0;
    };
    // The cheap `simple_violation` tests avoid most calls to the checker.
    let Some(reason) = simple_violation(all, level) else { return false };
    let is_plain = level == Level::Causal && reason.len() < if size == Size::Small { 3 } else { 4 };
    if is_plain
        || LEVELS[broken..].iter().any(|&weaker| simple_violation(all, weaker).is_some())
        || solve(all).0 != broken
    {
        return false;
    }
    level == Level::Linearizable || {
        let needed = Vec::from_iter((0..all.len()).map(|read| refutes(all, level, read)));
        needed[reason[reason.len() - 1]] && judge(all, level, &|read| needed[read]).is_broken()
    }
}

pub(super) fn key(all: &[Operation]) -> Answer {
    let (broken, order) = solve(all);
    let chosen = if broken < 2 {
        order
    } else {
        let level = LEVELS[broken - 1];
        let mut reads = why_broken(all, level).events.into_iter().chain(0..all.len());
        Vec::from_iter(reads.find(|&read| refutes(all, level, read)))
    };
    Answer::History { holds: [0, 1, 2].map(|level| Some(level >= broken)), chosen }
}

fn listed(all: &[Operation], order: &[usize]) -> String {
    Vec::from_iter(order.iter().map(|&nth| all[nth].name())).join(", ")
}

pub(super) fn key_text(all: &[Operation]) -> String {
    let (broken, order) = solve(all);
    let why = || why_broken(all, LEVELS[broken - 1]).says;
    match broken {
        0 => say!("practice.history.key.linearizable", order = listed(all, &order)),
        1 if !has_times(all) => say!("practice.history.key.untimed-sequential", order = listed(all, &order)),
        1 => say!("practice.history.key.sequential", order = listed(all, &order), why = why()),
        2 => say!("practice.history.key.causal", why = why()),
        _ if !has_times(all) => say!("practice.history.key.untimed-none", why = why()),
        _ => say!("practice.history.key.none", why = why()),
    }
}

pub(super) fn mark(all: &[Operation], holds: [Option<bool>; 3], chosen: &[usize]) -> GradeResult {
    if holds.contains(&None) {
        return Mistake::unfinished(translated!("practice.history.unjudged"));
    }
    let wrong = |slip: MistakeKind, says: &str, evidence: &[usize]| {
        Err(Mistake::new(slip, says.to_owned(), &[], evidence))
    };
    if !holds.is_sorted() {
        return wrong(MistakeKind::Other, translated!("practice.history.implied"), &[]);
    }
    let ((broken, order), denied) = (solve(all), holds.iter().filter(|it| **it == Some(false)).count());
    match (broken, chosen) {
        _ if denied < broken => Err(why_broken(all, LEVELS[broken - 1])),
        (0, _) if denied > 0 => {
            wrong(MistakeKind::Unconstrained, translated!("practice.history.is-linearizable"), &order)
        }
        (1, _) if denied > 1 => {
            wrong(MistakeKind::Unconstrained, translated!("practice.history.is-sequential"), &order)
        }
        (2, _) if denied > 2 && simple_violation(all, LEVELS[1]).is_none() => {
            wrong(MistakeKind::Other, translated!("practice.history.own-orders"), &[])
        }
        (2, _) if denied > 2 => wrong(
            MistakeKind::FurtherLeft,
            translated!("practice.history.is-causal"),
            &why_broken(all, LEVELS[1]).evidence,
        ),
        (0 | 1, _) => mark_order(all, LEVELS[broken], chosen),
        (_, &[read]) if refutes(all, LEVELS[broken - 1], read) => Ok(()),
        (_, &[read]) if !all[read].is_write => {
            let (says, read) = (translated!("practice.history.innocent"), [read]);
            Err(Mistake::new(MistakeKind::Other, says.to_owned(), &read, &[]))
        }
        _ => Mistake::unfinished(translated!("practice.history.no-read")),
    }
}

/// Returns whether `order` contains all operations and proves that the history is sequentially consistent.
pub fn is_sequential_order(all: &[Operation], order: &[usize]) -> bool {
    mark_order(all, Level::Sequential, order).is_ok()
}

fn mark_order(all: &[Operation], level: Level, order: &[usize]) -> GradeResult {
    for (index, &nth) in order.iter().enumerate() {
        let own = &all[nth];
        let latest = order[..index]
            .iter()
            .copied()
            .rfind(|&it| all[it].is_write && all[it].register() == own.register());
        let skipped = |level: Level| {
            (0..all.len()).find(|it| all[*it].precedes(own, level) && !order[..index].contains(it))
        };
        let held = latest.map_or(0, |write| all[write].value);
        let (slip, says, evidence) = if let Some(it) = skipped(Level::Sequential) {
            (
                MistakeKind::Other,
                say!("practice.history.own-order", first = all[it].name(), second = own.name()),
                Some(it),
            )
        } else if let Some(it) = skipped(level) {
            (
                MistakeKind::RealTime,
                say!("practice.history.real-time", first = all[it].name(), second = own.name()),
                Some(it),
            )
        } else if !own.is_write && own.value != held {
            let says = match latest {
                Some(write) => {
                    say!("practice.history.other-write", read = own.name(), write = all[write].name())
                }
                None => say!("practice.history.no-write", read = own.name()),
            };
            (MistakeKind::Other, says, latest)
        } else {
            continue;
        };
        return Err(Mistake::new(slip, says, &[nth], evidence.as_slice()));
    }
    if order.len() < all.len() {
        Mistake::unfinished(translated!("practice.history.unordered"))
    } else {
        Ok(())
    }
}
