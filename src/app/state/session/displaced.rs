//! The dials that a change has altered as a side effect. The run's notes keep their former values, so that the reverse
//! change can bring those back.

use lightcone_course::scenes::{RunSpec, struck};
use lightcone_engine::sim::Codec;
use lightcone_faults::defences::DEFENCE_DIAL;
use serde::{Deserialize, Serialize};

/// A dial's former value. Links depend on the order of these fields.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
struct Displaced {
    cause: Cause,
    dial: String,
    /// The value as a user writes it, or `None` if the dial was not set.
    value: Option<String>,
}

/// The reason for which a dial has lost its value. Links depend on the order of the variants.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
enum Cause {
    /// It exceeded the limit that other dials set, as a quorum exceeds fewer replicas.
    Limit,
    /// Its fault, against which the user had chosen a defence, was disabled.
    Defence,
    /// Its fault was disabled. Any other change calls for a new fit, so the value lapses then.
    Fit,
    /// It is the companion of a strike. The value lapses when the faults change, because the rule may then be blamed
    /// for a failure, and *Restore* must give the run on which that blame rests.
    Strike,
}

fn read(run: &RunSpec) -> Vec<Displaced> {
    run.notes().and_then(|notes| Codec::Compact.decode(&notes.displaced)).unwrap_or_default()
}

fn encode(all: &[Displaced]) -> Vec<u8> {
    let mut bytes = Vec::new();
    if !all.is_empty() {
        Codec::Compact.encode(&all, &mut bytes);
    }
    bytes
}

/// Returns the note on the displaced values that the user has chosen. These outlast an edit of the actions.
pub(crate) fn chosen(run: &RunSpec) -> Vec<u8> {
    let mut all = read(run);
    all.retain(|it| matches!(it.cause, Cause::Limit | Cause::Defence));
    encode(&all)
}

/// Completes the change from `before` to `run`, which sets the dial `named` if any: brings back the values that have
/// room again, and clamps the dials. Returns the note on the values that are displaced afterwards.
pub(crate) fn exchange(before: &RunSpec, run: &mut RunSpec, named: Option<&str>) -> Vec<u8> {
    let (old, mut settings) = (&before.settings().dials, run.settings().clone());
    let (were_held, are_held) = (before.all_settings().assume, run.all_settings().assume);
    let is_changed = |name: &str| old.get(name) != run.settings().dials.get(name);
    let (were_companions, companions) = (companions(before), companions(run));
    let entry = |cause, name: &str, value: Option<&i64>| {
        let value = value.and_then(|value| Some(before.find_dial(name).ok()?.1.write(*value)));
        Displaced { cause, dial: name.to_owned(), value }
    };
    let (mut kept, mut returning) = (Vec::new(), Vec::new());
    for it in read(before) {
        let (name, fault) = (it.dial.as_str(), owner(&it.dial));
        match it.cause {
            Cause::Limit | Cause::Strike if named == Some(name) || is_changed(name) => {}
            Cause::Strike if were_held != are_held => {}
            Cause::Strike if companions.contains(&name) => kept.push(it),
            Cause::Limit | Cause::Strike => returning.push(it),
            Cause::Defence | Cause::Fit if are_held.get(fault) == Some(&false) => {
                settings.dials.retain(|other, _| owner(other) != fault);
                returning.push(it);
            }
            Cause::Defence if named.map(owner) != Some(fault) => kept.push(it),
            Cause::Defence | Cause::Fit => {}
        }
    }
    for name in companions.iter().filter(|it| !were_companions.contains(it) && is_changed(it)) {
        kept.push(entry(Cause::Strike, name, old.get(*name)));
    }
    for (name, value) in old {
        let fault = owner(name);
        if (were_held.get(fault), are_held.get(fault)) == (Some(&false), Some(&true))
            && old.keys().any(|other| owner(other) == fault && is_changed(other))
        {
            let is_defended = old.contains_key(&[fault, ".", DEFENCE_DIAL].concat());
            kept.push(entry(if is_defended { Cause::Defence } else { Cause::Fit }, name, Some(value)));
        }
    }
    for Displaced { dial: name, value, .. } in returning {
        let value =
            run.find_dial(&name).ok().zip(value).and_then(|((of, dial), it)| dial.parse(of, &it).ok());
        match value {
            Some(value) => settings.dials.insert(name, value),
            None => settings.dials.remove(&name),
        };
    }
    // A note from a damaged link may be refused, which leaves the change as the user made it.
    let _ = run.set(settings.clone());
    run.clamp_dials();
    for (name, value) in settings.dials.iter().filter(|(name, value)| **value > run.most(name)) {
        kept.push(entry(Cause::Limit, name, Some(value)));
    }
    encode(&kept)
}

fn owner(dial: &str) -> &str {
    dial.split_once('.').map_or(dial, |(owner, _)| owner)
}

/// Returns the names of the dials that accompany the strikes of `run`.
fn companions(run: &RunSpec) -> Vec<&'static str> {
    run.struck().iter().flat_map(|id| run.companions(&struck::dial_name(id), 1)).map(|it| it.0).collect()
}
