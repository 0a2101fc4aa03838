//! Abbreviates any setting of a task's given run, because its name would be too long for an ID.

use lightcone_course::protocols::catalogue::SAFEGUARD_IDS;
use lightcone_course::scenes::{RunSpec, given_disks, protocol_dials, struck};
use lightcone_engine::sim::Dial;

use super::crc;

const SEED: &str = "seed";

/// The [`tag`] of `NAME = CHOICE` followed by 0, or the tag of `NAME` followed by a number.
pub(super) type Packed = ([u8; 3], i64);

/// Has one byte more than the tag of a listed setting, because it must be unique among several hundred.
fn tag(text: &str) -> [u8; 3] {
    let [first, second, third, _] = crc(text).to_le_bytes();
    [first, second, third]
}

/// Returns the full name of every dial that a task on `run` can set.
fn names(run: &RunSpec) -> Vec<String> {
    let mut names = Vec::from_iter(run.anew().all_settings().dials.into_keys());
    names.extend(protocol_dials::ALL.iter().map(|dial| format!("{}.{}", protocol_dials::OWNER, dial.id)));
    if let Some(disks) = given_disks::of_scene(run.scene.id) {
        for node in disks.nodes {
            names.extend(disks.fields.iter().map(|field| given_disks::dial_name(node, field.id)));
        }
    }
    for (_, ids) in SAFEGUARD_IDS.iter().filter(|(scene, _)| *scene == run.scene.id) {
        names.extend(ids.split_whitespace().map(struck::dial_name));
    }
    names.extend(run.algorithm().iter().flat_map(|it| &it.strikes).map(|it| struck::dial_name(&it.id)));
    names
}

/// Formats a setting as a lesson's `set:` line has it.
pub(in crate::logic::address::task_link) fn line(name: &str, dial: &Dial, value: i64) -> String {
    format!("{name} = {}", given_disks::write(dial, value))
}

/// Abbreviates `setting`, which is `NAME = VALUE`. Returns `None` if [`unpack`] would not restore it.
pub(super) fn pack(run: &RunSpec, setting: &str) -> Option<Packed> {
    let (name, text) = setting.split_once(" = ")?;
    let packed = match run.find_dial(name) {
        Ok((_, dial)) if !dial.choices.is_empty() => (tag(setting), 0),
        Ok((owner, dial)) => (tag(name), given_disks::parse(dial, owner, text).ok()?),
        Err(_) => (tag(name), text.parse::<u64>().ok()?.cast_signed()),
    };
    (unpack(run, packed)? == setting).then_some(packed)
}

/// Returns the setting that [`pack`] abbreviated, or `None` if `run` has no such setting.
pub(super) fn unpack(run: &RunSpec, (wanted, number): Packed) -> Option<String> {
    if wanted == tag(SEED) {
        return Some(format!("{SEED} = {}", number.cast_unsigned()));
    }
    names(run).iter().find_map(|name| {
        let (_, dial) = run.find_dial(name).ok()?;
        if dial.choices.is_empty() {
            return (tag(name) == wanted).then(|| line(name, dial, number));
        }
        (0..=dial.most).map(|value| line(name, dial, value)).find(|choice| tag(choice) == wanted)
    })
}

#[cfg(test)]
mod tests {
    use lightcone_course::protocols;

    use super::*;

    /// A new setting that shared a tag with an older one could change the tasks that teachers have set.
    #[test]
    fn settings_of_a_protocol_have_distinct_tags() {
        for heading in protocols::headings() {
            let run = &protocols::load(heading.id).expect("a protocol").run.spec;
            let mut texts = vec![SEED.to_owned()];
            for name in names(run) {
                let (_, dial) = run.find_dial(&name).expect("a dial");
                texts.extend((0..dial.choices.len()).map(|value| line(&name, dial, value as i64)));
                texts.push(name);
            }
            for text in &texts {
                let rival = texts.iter().find(|other| *other != text && tag(other) == tag(text));
                assert_eq!(rival, None, "{}: {text}", heading.id);
            }
        }
    }
}
