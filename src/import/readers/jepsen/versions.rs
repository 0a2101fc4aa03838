//! Versioned registers, as in Jepsen's etcd test, where a write of `[nil 3]` returns `[1 3]`.
//!
//! The version is treated as part of the value, so writing 3 again gives a different value. A write without a
//! response has an unknown version. If a read saw its value with a version that no other write produced, the
//! write is assigned that version.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::edn::Edn;
use super::pairing::Call;
use super::step::{Function, Kind, Step};

/// A register value and its version, if known.
#[derive(Clone, Copy)]
struct Versioned<'a> {
    version: Option<i64>,
    /// The expected old value of a compare-and-set, or `None` for other operations.
    old: Option<&'a Edn>,
    value: &'a Edn,
}

impl<'a> Versioned<'a> {
    fn of(step: &'a Step) -> Option<Self> {
        let (version, value) = match step.value.items() {
            [Edn::Nil, value] => (None, value),
            [Edn::Int(version @ 0..), value] => (Some(*version), value),
            _ => return None,
        };
        Some(match value.items() {
            [old, value] if step.is(Function::Cas) => Self { version, old: Some(old), value },
            _ => Self { version, old: None, value },
        })
    }

    /// Converts this to the `:value` of an ordinary register operation. If `has_versions` is set, each
    /// non-nil value becomes a `[version value]` pair.
    fn plain(self, has_versions: bool) -> Edn {
        let pair = |back: i64, value: &Edn| match self.version {
            _ if value.is_nil() || !has_versions => value.clone(),
            version => Edn::pair(version.map_or(Edn::Nil, |it| Edn::Int((it - back).max(0))), value.clone()),
        };
        match self.old {
            Some(old) => Edn::pair(pair(1, old), pair(0, self.value)),
            None => pair(0, self.value),
        }
    }
}

/// Copies version numbers from responses to their invocations. This applies only to histories of versioned
/// registers, where a write of `[nil 3]` returns `[1 3]` for version 1.
pub(super) fn assign_versions(steps: &mut [Step], calls: &[Call]) {
    let is_read = |it: &Call| steps[it.call].is(Function::Read);
    let asked = |it: &Call| Versioned::of(&steps[it.call]);
    let told = |it: &Call| Some(&steps[it.answer?]).filter(|it| it.kind == Kind::Ok).map(Versioned::of);
    // A versioned read is invoked with `[nil nil]`.
    let asks_version =
        |it: &Call| is_read(it) && asked(it).is_some_and(|it| it.version.is_none() && it.value.is_nil());
    let tells_version = |it: &Call| told(it).flatten().is_some_and(|it| it.version.is_some());
    let fits = |it: &Call| {
        told(it).is_none_or(|told| told.is_some())
            && asked(it).map_or(is_read(it), |it| it.version.is_none())
            && matches!(steps[it.call].function, Some(Function::Read | Function::Write | Function::Cas))
    };
    if !calls.iter().any(|it| asks_version(it) || tells_version(it)) || !calls.iter().all(fits) {
        return;
    }
    let (mut found, mut made) = (BTreeSet::new(), BTreeSet::new());
    for call in calls {
        let Some(Some(told)) = told(call) else { continue };
        let (key, version) = (&steps[call.call].key, told.version.unwrap_or_default());
        (if is_read(call) { &mut found } else { &mut made }).insert(((key, told.value), version));
        found.extend(told.old.map(|old| ((key, old), (version - 1).max(0))));
    }
    let mut free: BTreeMap<(&Edn, &Edn), VecDeque<i64>> = BTreeMap::new();
    for &(value, version) in found.difference(&made) {
        free.entry(value).or_default().push_back(version);
    }
    // Of two writes of the same value, the earlier one can safely get the lower version. This does not hold
    // if one is a cas, so versions are then ignored.
    let is_silent = |it: &&Call| it.answer.is_none() && !is_read(it);
    let mut silent: BTreeMap<(&Edn, &Edn), Vec<bool>> = BTreeMap::new();
    for (call, own) in calls.iter().filter(is_silent).filter_map(|it| Some((it.call, asked(it)?))) {
        silent.entry((&steps[call].key, own.value)).or_default().push(own.old.is_some());
    }
    let has_versions = !silent
        .iter()
        .any(|(value, swaps)| free.contains_key(value) && swaps.len() > 1 && swaps.contains(&true));
    let mut changed = Vec::new();
    for call in calls {
        let Some(mut own) = told(call).flatten().or_else(|| asked(call)) else { continue };
        if is_silent(&call) {
            own.version = free.get_mut(&(&steps[call.call].key, own.value)).and_then(VecDeque::pop_front);
        }
        changed
            .extend([call.call].into_iter().chain(call.answer).map(|step| (step, own.plain(has_versions))));
    }
    for (step, value) in changed {
        // The value that a failed cas expected has no version, so the failure cannot be used as a read.
        steps[step].has_error |= has_versions && steps[step].kind == Kind::Fail;
        steps[step].value = value;
    }
}
