//! Orders the steps of a history, fills in missing processes and invocations, and pairs each invocation with
//! its response.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use lightcone_formats::Unread;

use super::caveats::Caveats;
use super::edn::Edn;
use super::step::{Function, Kind, Step, micro_operation};
use crate::limits::MAX_HOSTS;

/// Nanosecond timestamps above this value are absolute dates, since no test runs for a hundred days.
const MIN_DATE: u64 = 1 << 53;

/// A client's invocation and its `:ok` or `:fail` response, if any, as indices into the history's entries.
#[derive(Clone, Copy)]
pub(super) struct Call {
    pub(super) call: usize,
    pub(super) answer: Option<usize>,
}

/// Sorts steps by `:index`, or else by `:time`, since the files of several clients may have been
/// concatenated.
pub(super) fn put_in_order(steps: &mut [Step], caveats: &mut Caveats) {
    let mut indices: Vec<Option<u64>> = steps.iter().map(|step| step.index).collect();
    indices.sort_unstable();
    let has_indices =
        indices.first().is_some_and(Option::is_some) && indices.is_sorted_by(|one, next| one < next);
    match steps.iter().find(|step| step.time.is_none()) {
        _ if has_indices => steps.sort_by_cached_key(|step| step.index),
        None => steps.sort_by_cached_key(|step| step.time),
        Some(step) if !steps.iter().filter_map(|it| it.time).is_sorted() => {
            caveats.warn(
                step.line,
                "the times, since this entry has none; the order of the lines is used instead",
            );
        }
        Some(_) => {}
    }
    let first =
        steps.iter().filter_map(|step| step.time).min().filter(|&time| time > MIN_DATE).unwrap_or_default();
    steps.iter_mut().for_each(|step| step.time = step.time.map(|time| time - first));
}

/// Invents a process name (`T1`, `T2`, …) for each operation that has no `:process`. An invocation and the
/// next matching response get the same name.
pub(super) fn name_processes(steps: &mut [Step], caveats: &mut Caveats) {
    let Some(first) = steps.iter().find(|step| step.process.is_empty()) else { return };
    if steps.iter().any(|step| step.is_of_client() && !step.process.is_empty()) {
        caveats.refuse(first.line, "this entry has no :process and others have; give each one its :process");
    } else if !first.is(Function::Transaction) {
        caveats.warn(first.line, "the order within each client, since no entry has a :process");
    }
    let mut open: BTreeMap<Edn, Vec<String>> = BTreeMap::new();
    let mut count = 0;
    for step in steps.iter_mut().filter(|step| step.process.is_empty()) {
        let fitting = open.entry(request(step)).or_default();
        if step.kind != Kind::Invoke && fitting.len() > 1 {
            caveats.refuse(step.line, "this answer matches several open calls; give each entry a :process");
        }
        step.process = (step.kind != Kind::Invoke).then(|| fitting.pop()).flatten().unwrap_or_else(|| {
            count += 1;
            format!("T{count}")
        });
        if step.kind == Kind::Invoke {
            fitting.push(step.process.clone());
        }
        if count > MAX_HOSTS {
            // The history will be rejected for having too many processes.
            return;
        }
    }
}

/// Returns a key for matching an invocation with its response. It holds the operation's name, key and value,
/// but omits values that were read, since only the response has those.
fn request(step: &Step) -> Edn {
    let unread = |part: &Edn| match micro_operation(part) {
        Some((Function::Read, key, _)) => Edn::List(vec![key.clone()]),
        _ => part.clone(),
    };
    let value = match step.function {
        Some(Function::Transaction) => Edn::List(step.value.items().iter().map(unread).collect()),
        Some(Function::Read) => Edn::Nil,
        _ => step.value.clone(),
    };
    Edn::List(vec![Edn::Text(step.function_name.clone()), step.key.clone(), value])
}

/// Synthesises invocations for a history that has only responses. Each is placed as early as possible,
/// directly after its process's previous response.
pub(super) fn with_calls(steps: &[Step]) -> Vec<Step> {
    let mut waiting: BTreeMap<&str, VecDeque<&Step>> = BTreeMap::new();
    for step in steps.iter().filter(|step| step.is_of_client()) {
        waiting.entry(&step.process).or_default().push_back(step);
    }
    let call = |answer: &Step| Step { kind: Kind::Invoke, ..answer.clone() };
    let mut all = Vec::with_capacity(2 * steps.len());
    all.extend(waiting.values_mut().filter_map(VecDeque::pop_front).map(call));
    for step in steps {
        all.push(step.clone());
        all.extend(waiting.get_mut(step.process.as_str()).and_then(VecDeque::pop_front).map(call));
    }
    all
}

/// Prepends the missing invocation for each client whose first entry is a response.
pub(super) fn add_first_calls(steps: &mut Vec<Step>) {
    let mut seen = BTreeSet::new();
    let is_cut =
        |step: &&Step| step.is_of_client() && seen.insert(step.process.clone()) && step.kind != Kind::Invoke;
    let call = |step: &Step| Step { kind: Kind::Invoke, time: steps[0].time, ..step.clone() };
    let calls: Vec<Step> = steps.iter().filter(is_cut).map(call).collect();
    steps.splice(..0, calls);
}

/// Pairs client invocations with their responses. A response without an invocation is added to `unread`.
pub(super) fn pair(steps: &[Step], unread: &mut Unread, caveats: &mut Caveats) -> Vec<Call> {
    let (mut calls, mut open): (Vec<Call>, BTreeMap<&str, usize>) = Default::default();
    for (index, step) in steps.iter().enumerate().filter(|(_, step)| step.is_of_client()) {
        if step.kind == Kind::Invoke {
            open.insert(&step.process, calls.len());
            calls.push(Call { call: index, answer: None });
            continue;
        }
        match (open.remove(step.process.as_str()), step.kind) {
            (_, Kind::Info) => {}
            (Some(nth), _) => {
                let call = &steps[calls[nth].call];
                let has_two_keys = !call.key.is_nil() && !step.key.is_nil() && call.key != step.key;
                // A transaction with `:f :read` or `:f :write` is recognised only by its value, which the
                // response may lack.
                if has_two_keys || call.function != step.function && !call.is(Function::Transaction) {
                    let why = "this answer has a different :f or :key from the last call of its process; a \
                     process makes one call at a time";
                    caveats.refuse(step.line, why);
                }
                calls[nth].answer = Some(index);
            }
            (None, kind) => unread.add_by(step.line, || {
                let (process, kind) = (&step.process, kind.name());
                format!(
                    "process {process:.40} is answered {kind}, but has made no call; its :invoke is \
                     missing. If the history was cut from a longer one, put that :invoke in front, and \
                     state with --initial what a key held"
                )
            }),
        }
    }
    calls
}
