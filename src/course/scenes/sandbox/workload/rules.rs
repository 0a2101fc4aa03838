//! The safety rules of the workloads. Each checks one new reply, assuming that all earlier replies satisfy
//! the rule.
//!
//! An unanswered call may take effect at any later time, or never.

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use lightcone_analysis::history::{Action, Budget, Checker, History, Level, Verdict};
use lightcone_engine::base::Sort;
use lightcone_exercises::workload::Variant;
use lightcone_words::{fill_parts, say};

use super::Rule;
use super::calls::Call;
use super::totals::Totals;

/// The exclusive upper bound on generated IDs. The UI strings `workload.ids…` repeat this number.
const ID_LIMIT: i128 = 10_000;

/// The linearizability checker's work budget per reply.
const CHECKER_BUDGET: u64 = 50_000_000;

/// The maximum number of calls listed in the description of a violation.
const MAX_LISTED: usize = 4;

/// A violation of a workload's requirements.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Finding {
    /// A short label for the violation. It is not translated, because it is part of the trace.
    pub(super) label: String,
    pub(super) sentence: String,
    /// The indices of the calls involved, with the offending call last.
    pub(super) calls: Vec<usize>,
}

impl Finding {
    pub(super) fn new(
        label: impl Into<String>,
        sentence: String,
        calls: impl IntoIterator<Item = usize>,
    ) -> Self {
        Self { label: label.into(), sentence, calls: calls.into_iter().collect() }
    }
}

/// The error returned when the linearizability checker exhausts its budget without a verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Undecided;

/// Checks the most recent reply, which belongs to `calls[new]`, against `rule`.
pub(super) fn check(rule: Rule, calls: &[Call], new: usize) -> Result<Option<Finding>, Undecided> {
    let call = &calls[new];
    if !call.has_fitting_answer() {
        let answer = call.answer().unwrap_or_default();
        let sentence = say!("workload.kind", who = call.who, request = call.request(), answer);
        return Ok(Some(Finding::new(say!("workload.kind.label"), sentence, [new])));
    }
    Ok(match rule {
        Rule::Once => once(calls, new),
        Rule::Ids => ids(calls, new),
        Rule::Linearizable if call.asked.variant != Variant::Write => {
            witness(calls, CHECKER_BUDGET)?.map(|witness| contradiction(calls, &witness, new))
        }
        _ if call.is_change() => None,
        Rule::Counter => counter(calls, new),
        Rule::Chat => posts(calls, new).or_else(|| causal(calls, new)),
        Rule::Broadcast | Rule::Linearizable => posts(calls, new),
    })
}

/// Returns whether the checker finds a linearization of the register calls within its budget.
pub(super) fn is_linearizable(calls: &[Call]) -> bool {
    witness(calls, CHECKER_BUDGET) == Ok(None)
}

/// Returns the indices of the calls that satisfy `is_it`.
pub(super) fn indices<'c>(
    calls: &'c [Call],
    is_it: impl Fn(&Call) -> bool + 'c,
) -> impl Iterator<Item = usize> + 'c {
    (0..calls.len()).filter(move |index| is_it(&calls[*index]))
}

fn once(calls: &[Call], new: usize) -> Option<Finding> {
    if booked(calls, None).is_some() {
        return None;
    }
    let order = booked(calls, Some(new)).unwrap_or_default();
    let index = order.iter().position(|it| *it == new).unwrap_or(order.len());
    let before: i128 = order[..index].iter().map(|it| calls[*it].asked.value(0)).sum();
    let (call, amount) = (&calls[new], calls[new].asked.value(0));
    let sum = before + amount;
    let sentence =
        say!("workload.once.balance", who = call.who, amount, before, told = call.reply_value(), sum);
    let neighbours = order[..index].last().into_iter().chain(order.get(index + 1)).copied();
    Some(Finding::new(fill_parts!(say!("workload.should-be"), sum), sentence, neighbours.chain([new])))
}

/// Returns an order of the deposits that explains every reported balance, except that of the call `ignored`.
/// Returns `None` if there is none.
fn booked(calls: &[Call], ignored: Option<usize>) -> Option<Vec<usize>> {
    let answer = |index: usize| calls[index].answered.filter(|_| Some(index) != ignored);
    let amount = |index: &usize| calls[*index].asked.value(0);
    // One of the two clients has just received its reply, so at most one call is pending besides `ignored`.
    let (mut answered, mut open): (Vec<usize>, Vec<usize>) =
        (0..calls.len()).partition(|it| answer(*it).is_some());
    answered.order_by(|one, other| calls[*one].reply_value().cmp(&calls[*other].reply_value()));
    let (mut order, mut balance) = (Vec::new(), 0);
    for index in answered {
        let gap = calls[index].reply_value() - amount(&index) - balance;
        if let Some(single) = open.iter().position(|it| amount(it) == gap) {
            order.push(open.remove(single));
        } else if gap != 0 {
            (open.iter().map(amount).sum::<i128>() == gap).then(|| order.append(&mut open))?;
        }
        order.push(index);
        balance = calls[index].reply_value();
    }
    let mut latest = None;
    let is_too_late = |index: &usize| {
        latest = latest.max(Some(calls[*index].called));
        answer(*index).is_some_and(|at| Some(at) < latest)
    };
    (!order.iter().any(is_too_late)).then_some(order)
}

fn ids(calls: &[Call], new: usize) -> Option<Finding> {
    let (who, id) = (calls[new].who, calls[new].reply_value());
    if id >= ID_LIMIT {
        return Some(Finding::new(
            say!("workload.ids.large.label"),
            say!("workload.ids.large", who, id),
            [new],
        ));
    }
    let first = indices(calls, |it| it.answered.is_some() && it.reply_value() == id).find(|it| *it != new)?;
    let sentence = say!("workload.ids.twice", id, first = calls[first].who, who);
    Some(Finding::new(fill_parts!(say!("workload.ids.twice.label"), id), sentence, [first, new]))
}

/// Returns the index of the call that created `post`.
pub(super) fn posted(calls: &[Call], post: u64) -> Option<usize> {
    calls.iter().position(|it| it.asked.values == [post])
}

/// Maps each post to the index of its first occurrence in `posts`.
fn positions(posts: &[u64]) -> BTreeMap<u64, usize> {
    let mut positions = BTreeMap::new();
    for (nth, post) in posts.iter().enumerate() {
        positions.entry(*post).or_insert(nth);
    }
    positions
}

fn posts(calls: &[Call], new: usize) -> Option<Finding> {
    let (read, who) = (&calls[new], calls[new].who);
    let positions = positions(read.posts());
    for (nth, &post) in read.posts().iter().enumerate() {
        let Some(made) = posted(calls, post) else {
            let label = fill_parts!(say!("workload.posts.unknown.label"), post);
            return Some(Finding::new(label, say!("workload.posts.unknown", who, post), [new]));
        };
        if positions[&post] < nth {
            let label = fill_parts!(say!("workload.posts.twice.label"), post);
            return Some(Finding::new(label, say!("workload.posts.twice", who, post), [made, new]));
        }
    }
    indices(calls, |it| it.client == read.client && it.precedes(read)).find_map(|earlier| {
        let post = calls[earlier].posts().iter().find(|post| !positions.contains_key(post))?;
        let sentence = match calls[earlier].is_change() {
            true => say!("workload.posts.own", who, post),
            false => say!("workload.posts.gone", who, post),
        };
        Some(Finding::new(fill_parts!(say!("workload.missing"), post), sentence, [earlier, new]))
    })
}

fn causal(calls: &[Call], new: usize) -> Option<Finding> {
    let (list, who) = (calls[new].posts(), calls[new].who);
    // The result depends only on the list, so skip lists that have already been checked.
    if indices(calls, |it| it.has_answer_variant(Variant::Posts) && it.posts() == list).any(|it| it != new) {
        return None;
    }
    // For each call, the length of the shortest prefix of the list that contains all posts known to that
    // call.
    let positions = positions(list);
    let end = |post: &u64| positions.get(post).map_or(usize::MAX, |nth| nth + 1);
    let needs: Vec<usize> =
        calls.iter().map(|call| call.posts().iter().map(end).max().unwrap_or(0)).collect();
    list.iter().enumerate().find_map(|(nth, &post)| {
        let made = posted(calls, post)?;
        let (reply, author) = (&calls[made], calls[made].who);
        indices(calls, |it| it.client == reply.client && it.precedes(reply))
            .filter(|earlier| needs[*earlier] > nth)
            .find_map(|earlier| {
                let cause = calls[earlier].posts().iter().find(|it| !list[..nth].contains(it))?;
                let (label, sentence) = match list.contains(cause) {
                    true => (
                        say!("workload.chat.order.label"),
                        say!("workload.chat.order", author, post, cause, who),
                    ),
                    false => (
                        say!("workload.chat.without.label"),
                        say!("workload.chat.without", author, post, cause, who),
                    ),
                };
                Some(Finding::new(
                    fill_parts!(label, post = post, cause = cause),
                    sentence,
                    [earlier, made, new],
                ))
            })
    })
}

fn counter(calls: &[Call], new: usize) -> Option<Finding> {
    let (read, who, total) = (&calls[new], calls[new].who, calls[new].reply_value());
    let totals = Totals::without(total, calls, &|call| call.client == read.client && call.precedes(read))?;
    let own = totals.certain;
    let sentence = match totals.are_several() {
        true => totals.appended_to(&say!("workload.counter.others", who, total, own), total),
        false => say!("workload.counter.own", who, total, own),
    };
    Some(Finding::new(totals.label(total), sentence, indices(calls, Call::is_change).chain([new])))
}

/// Returns the indices of a set of calls that is not linearizable, or `None` if the whole history is.
fn witness(calls: &[Call], budget: u64) -> Result<Option<Vec<usize>>, Undecided> {
    let counted: Vec<usize> = indices(calls, |it| it.is_change() || it.answered.is_some()).collect();
    let mut history = History::default();
    history.begin_with("0");
    for call in counted.iter().map(|index| &calls[*index]) {
        let mut value = |number: i128| history.value(&(number as u64).to_string());
        let action = match call.asked.variant {
            Variant::Write => Action::Write(value(call.asked.value(0))),
            Variant::Swap if call.has_answer_variant(Variant::Refused) => {
                Action::Refused(value(call.asked.value(0)))
            }
            Variant::Swap => Action::Swap(value(call.asked.value(0)), value(call.asked.value(1))),
            _ => Action::Read(value(call.reply_value())),
        };
        history.add(call.client.0, "x", action, call.called.0, call.answered.map(|it| it.0));
    }
    let mut checker = Checker::new(&history);
    match *checker.verdict(Level::Linearizable, &mut Budget::new(budget)) {
        Verdict::Kept(_) => return Ok(None),
        Verdict::Undecided(_) => return Err(Undecided),
        Verdict::Broken => {}
    }
    let witness = checker.witness(Level::Linearizable, &mut Budget::new(budget)).operations;
    Ok(Some(witness.iter().map(|operation| counted[*operation]).collect()))
}

/// Describes the non-linearizable set of calls `witness`.
fn contradiction(calls: &[Call], witness: &[usize], new: usize) -> Finding {
    let needed = |call: &Call| if call.is_change() { call.asked.value(0) } else { call.reply_value() };
    let writers = |value: i128| indices(calls, move |call| call.written() == Some(value as u64));
    // A value that occurred twice cannot be attributed to a single write.
    let is_repeated = |value: i128| writers(value).count() + usize::from(value == 0) > 1;
    let writer = |value: i128| writers(value).next().filter(|_| !is_repeated(value));
    let (call, value) = (&calls[new], needed(&calls[new]));
    if !call.is_change() && value != 0 && writers(value).next().is_none() {
        let label = fill_parts!(say!("workload.impossible"), value);
        return Finding::new(label, say!("workload.register.unwritten", who = call.who, value), [new]);
    }
    // The witness omits writes that may count as unanswered. Add them, so that the learner sees where each
    // value came from.
    let sources = witness
        .iter()
        .filter(|it| !calls[**it].is_change())
        .filter_map(|it| writer(calls[*it].reply_value()));
    let with_sources: Vec<usize> = sources.chain(witness.iter().copied()).chain([new]).collect();
    let among =
        |some: &[usize]| (0..calls.len()).filter(|it| some.contains(it) || *it == new).collect::<Vec<_>>();
    let mut told =
        Some(among(&with_sources)).filter(|it| it.len() <= MAX_LISTED).unwrap_or_else(|| among(witness));
    let sentence = match told.len() {
        n @ ..=MAX_LISTED => {
            let all = (1..n).fold(describe_action(&calls[told[0]]), |before, nth| {
                let next = describe_action(&calls[told[nth]]);
                match calls[told[nth - 1]].precedes(&calls[told[nth]]) {
                    true => say!("workload.register.then", before, next),
                    false => say!("workload.register.meanwhile", before, next),
                }
            });
            say!("workload.register.few", all)
        }
        n => say!("workload.register.many", n, last = describe_action(call)),
    };
    told.retain(|it| *it != new);
    told.push(new);
    if is_repeated(value) {
        return Finding::new(say!("workload.register.repeated.label"), sentence, told);
    }
    let is_stale = writer(value).is_none_or(|it| !calls[it].has_answer_variant(Variant::Refused));
    let label = match call.has_answer_variant(Variant::Refused) {
        true => say!("workload.register.refused.label"),
        false if is_stale => say!("workload.register.stale.label"),
        false => say!("workload.impossible"),
    };
    Finding::new(fill_parts!(label, value = value), sentence, told)
}

/// Describes a register operation, as in `Ada writes 7`.
fn describe_action(call: &Call) -> String {
    let (who, value, new) = (call.who, call.asked.value(0), call.asked.value(1));
    match call.asked.variant {
        Variant::Write => say!("workload.register.writes", who, value),
        Variant::Swap if call.has_answer_variant(Variant::Refused) => {
            say!("workload.register.refused", who, value, new)
        }
        Variant::Swap => say!("workload.register.swaps", who, value, new),
        _ => say!("workload.register.reads", who, value = call.reply_value()),
    }
}
