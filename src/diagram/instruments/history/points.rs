//! Positions the linearization points, and replays the operations in that order.

use lightcone_analysis::history::Action;
use lightcone_engine::base::Sort;

use super::excerpt::{Bar, Excerpt, SLOT};
use crate::instruments::Input;

/// Returns the name of a bar's drag handle. The handle's value is an offset from the call, so it stays valid
/// when other bars appear or disappear.
pub(super) fn handle_name(bar: &Bar) -> String {
    format!("point-{}", bar.call)
}

/// Positions each linearization point where the learner dragged it. The other points start in a valid order,
/// unless that would reveal the answer to the lesson's current question.
pub(super) fn place(excerpt: &mut Excerpt<'_>, input: &Input<'_>) {
    set_default_points(excerpt);
    let has_order = excerpt.bars.iter().any(|bar| bar.rank.is_some());
    if has_order && !input.is_asking && Replay::of(excerpt).is_wrong.contains(&true) {
        follow_checker(excerpt);
    }
    for nth in 0..excerpt.bars.len() {
        let (first, last) = excerpt.range(&excerpt.bars[nth]);
        let bar = &mut excerpt.bars[nth];
        let moved = input.positions.get(&handle_name(bar)).map(|by| bar.from.saturating_add(*by));
        bar.point = moved.unwrap_or(bar.point).min(last).max(first);
    }
}

/// Sets default linearization points near the end of each bar, clear of its label. A write's point goes just
/// before the first read of its value.
fn set_default_points(excerpt: &mut Excerpt<'_>) {
    for bar in &mut excerpt.bars {
        bar.point = bar.to.unwrap_or(excerpt.end) - SLOT / 5;
    }
    for nth in 0..excerpt.bars.len() {
        let write = &excerpt.bars[nth];
        let Some(stored) = write.action.and_then(Action::stored) else { continue };
        let is_read = |it: &&Bar| it.key == write.key && it.action.and_then(Action::found) == Some(stored);
        let reads = excerpt.bars.iter().filter(is_read).map(|read| read.point - SLOT * 2 / 5);
        excerpt.bars[nth].point = reads.filter(|&point| point > write.from).fold(write.point, i64::min);
    }
}

/// Puts each linearization point midway between the earliest and latest positions that the checker's ordering
/// allows.
fn follow_checker(excerpt: &mut Excerpt<'_>) {
    let mut order: Vec<usize> =
        (0..excerpt.bars.len()).filter(|&it| excerpt.bars[it].action.is_some()).collect();
    order.order_by_key(|&it| excerpt.bars[it].rank.unwrap_or(u32::MAX));
    let room = SLOT / (order.len() as i64 + 1);
    for key in 0..excerpt.keys.len() {
        let own: Vec<usize> = order.iter().copied().filter(|&it| excerpt.bars[it].key == key).collect();
        let (mut earliest, mut latest) = (0, excerpt.end);
        for &nth in &own {
            earliest = earliest.max(excerpt.bars[nth].from) + room;
            excerpt.bars[nth].point = earliest;
        }
        for &nth in own.iter().rev() {
            let bar = &mut excerpt.bars[nth];
            latest = latest.min(bar.to.unwrap_or(latest)) - room;
            bar.point = bar.point.midpoint(latest);
        }
    }
}

/// The register values that result if each operation takes effect at its linearization point. Unknown values
/// are `None`.
pub(super) struct Replay {
    /// The indices of the bars that have a linearization point, sorted by that point.
    pub(super) order: Vec<usize>,
    /// For each bar, the value of its register just before its linearization point.
    pub(super) found: Vec<Option<String>>,
    /// For each bar, whether its reply contradicts the replayed register value.
    pub(super) is_wrong: Vec<bool>,
    /// For each key, its successive values as `(start position, value)` pairs.
    pub(super) values: Vec<Vec<(i64, Option<String>)>>,
}

impl Replay {
    pub(super) fn of(excerpt: &Excerpt<'_>) -> Self {
        let (history, bars) = (excerpt.history, &excerpt.bars);
        let text = |value| history.text(value).to_owned();
        let mut order: Vec<usize> = (0..bars.len()).filter(|&it| bars[it].action.is_some()).collect();
        order.order_by_key(|&it| (bars[it].point, it));
        let initial = history.initial().0;
        let first = |hidden: &Vec<Action>| vec![(0, hidden.is_empty().then(|| excerpt.initial.to_owned()))];
        let mut values: Vec<_> = excerpt.hidden.iter().map(first).collect();
        let (mut found, mut is_wrong) = (vec![None; bars.len()], vec![false; bars.len()]);
        for &nth in &order {
            let bar = &bars[nth];
            let (Some(action), Some((_, held))) = (bar.action, values[bar.key].last_mut()) else { continue };
            // Take an unknown value to be whatever is read first, if a write outside the excerpt could have
            // stored it.
            let is_left = |value: &_| {
                let leaves = |it: &Action| it.stored().is_none_or(|stored| stored == *value);
                *value == initial || excerpt.hidden[bar.key].iter().any(leaves)
            };
            if held.is_none() {
                *held = action.found().filter(is_left).map(text);
            }
            let is_met = match action {
                Action::Read(value) | Action::Swap(value, _) => held.as_deref() == Some(history.text(value)),
                Action::Refused(value) => held.as_deref() != Some(history.text(value)),
                Action::Write(_) | Action::Append(_) => true,
            };
            // An unanswered compare-and-set may have failed.
            is_wrong[nth] = !is_met && bar.to.is_some();
            found[nth].clone_from(held);
            let next = match action {
                Action::Append(more) => held.clone().map(|held| held + history.text(more)),
                _ => action.stored().filter(|_| is_met).map(text),
            };
            values[bar.key].extend(next.map(|next| (bar.point, Some(next))));
        }
        Self { order, found, is_wrong, values }
    }
}
