//! Converts between a teacher's task and its ID, `task-PROTOCOL-CODE`.
//!
//! `CODE` is the digit of its format, then these bytes in base 32, and then a checksum of the whole ID:
//!
//! | Bytes | Contents |
//! |---|---|
//! | 1 | The version of the protocol's healthy start. |
//! | 1 | From the lowest bit: the objective (2 bits), whether the settings are unlocked (1), and the number of settings. |
//! | 1 | The allowed kinds of fault, one bit each. |
//! | 1 | The target. |
//! | 2 | The property's [`tag`]. |
//! | 16 | The hash of the text, if the protocol is an algorithm. |
//! | 2 each | The tags of the settings. |
//! | The rest | The given actions, if any. |
//!
//! Format 1 holds only the choices that the protocol lists, and is used whenever they suffice. Format 2 has no tags
//! of that kind. Its last part holds a list of any [`settings`], and then the given actions. Format 3 is like
//! format 2, but has [`NEEDS_STRIKE`] and [`HAS_MENUS`] in place of the number of settings.

pub(super) mod settings;

use std::ops::Range;
use std::sync::Arc;

use crc::{CRC_32_ISO_HDLC, Crc, NoTable};
use data_encoding::Encoding;
use data_encoding_macro::new_encoding;
use lightcone_course::protocols::algorithm::digest;
use lightcone_course::protocols::task::{FaultKind, Objective};
use lightcone_course::protocols::{self, Protocol};
use lightcone_course::scenes::algorithm;
use lightcone_engine::sim::{Action, Codec, Tape};
use lightcone_words::say;

use super::{PREFIX, TaskSpec, texts};

pub(super) const LISTED_SETTINGS: char = '1';
const ANY_SETTINGS: char = '2';
const WITH_OPTIONS: char = '3';
/// Crockford's digits, which omit the letters that are easily misread.
const DIGITS: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";
const BASE_32: Encoding = new_encoding! {
    symbols: "0123456789abcdefghjkmnpqrstvwxyz",
    bit_order: LeastSignificantFirst,
};
pub(super) const CHECKSUM_LENGTH: usize = 6;
/// The maximum length of an ID, safely below the limits of a hand-in (250) and of a SCORM objective (255).
const MAX_LENGTH: usize = 200;
/// The place of an algorithm's hash among the bytes.
const HASH: Range<usize> = 6..22;
const OBJECTIVES: [Objective; 3] = [Objective::Violate, Objective::Block, Objective::Restore];
const UNLOCKED: u8 = 0b100;
const NEEDS_STRIKE: u8 = 0b1000;
const HAS_MENUS: u8 = 0b1_0000;

fn crc(text: &str) -> u32 {
    Crc::<u32, NoTable>::new(&CRC_32_ISO_HDLC).checksum(text.as_bytes())
}

/// Computes the checksum without [`BASE_32`], because every screen downloads this function.
pub(super) fn checksum(text: &str) -> String {
    let crc = crc(text);
    (0..CHECKSUM_LENGTH).map(|place| char::from(DIGITS[(crc >> (5 * place)) as usize & 31])).collect()
}

/// Returns the start of `id` if it ends with the right checksum.
pub(super) fn without_checksum(id: &str) -> Option<&str> {
    let (start, sum) = id.split_at_checked(id.len().checked_sub(CHECKSUM_LENGTH)?)?;
    (checksum(start) == sum).then_some(start)
}

/// Abbreviates a property's ID or a setting. Unlike an index, the result survives additions and reordering.
fn tag(name: &str) -> [u8; 2] {
    (crc(name) as u16).to_le_bytes()
}

/// Returns each choice of the protocol's settings as `NAME = VALUE`.
pub(super) fn choices(protocol: &Protocol) -> Vec<String> {
    let mut all = Vec::new();
    for setting in &protocol.settings {
        let Ok((_, dial)) = protocol.run.spec.find_dial(setting.name) else { continue };
        all.extend(
            setting.choices.iter().map(|(value, _)| format!("{} = {}", setting.name, dial.write(*value))),
        );
    }
    all
}

/// Returns the digit of the first format that can hold `task`.
pub(super) fn format(task: &TaskSpec) -> char {
    let choices = choices(&task.protocol);
    if task.needs_strike || task.has_menus {
        WITH_OPTIONS
    } else if task.settings.iter().all(|setting| choices.contains(setting)) {
        LISTED_SETTINGS
    } else {
        ANY_SETTINGS
    }
}

/// Returns the ID of `task`, or `None` if it would be too long.
pub(super) fn write(task: &TaskSpec) -> Option<String> {
    let format = format(task);
    let (listed, rest) = if format == LISTED_SETTINGS {
        (&task.settings[..], task.given_bytes())
    } else {
        let packed = task.settings.iter().map(|setting| settings::pack(&task.protocol.run.spec, setting));
        let mut rest = Vec::new();
        Codec::Compact.encode(&(packed.collect::<Option<Vec<_>>>()?, task.given.actions()), &mut rest);
        (&[][..], rest)
    };
    let objective = OBJECTIVES.iter().position(|it| *it == task.objective)? as u8;
    let options =
        [(task.is_unlocked, UNLOCKED), (task.needs_strike, NEEDS_STRIKE), (task.has_menus, HAS_MENUS)];
    let flags = options.iter().filter(|it| it.0).fold(objective, |bits, it| bits | it.1)
        | ((listed.len() as u8) << 3);
    let allowed = (0..).zip(FaultKind::ALL).filter(|(_, kind)| task.kinds.contains(kind));
    let kinds = allowed.fold(0, |bits, (place, _)| bits | (1 << place));
    let mut bytes = vec![u8::try_from(task.version).ok()?, flags, kinds, task.target];
    bytes.extend(tag(&task.property.id));
    bytes.extend(texts::stored(&task.protocol).iter().flat_map(|stored| digest(stored)));
    bytes.extend(listed.iter().flat_map(|setting| tag(setting)));
    bytes.extend(rest);
    let mut id = format!("{PREFIX}{}-{format}{}", task.protocol.heading.id, BASE_32.encode(&bytes));
    id += &checksum(&id);
    (id.len() <= MAX_LENGTH).then_some(id)
}

/// Iterates over the IDs of the protocols that can have tasks.
pub(super) fn protocol_ids() -> impl Iterator<Item = &'static str> {
    protocols::headings().iter().map(|it| it.id).chain([algorithm::ID])
}

/// Returns the ID of the protocol with which the task ID `id` begins.
pub(super) fn protocol_of(id: &str) -> Option<&'static str> {
    let rest = id.strip_prefix(PREFIX)?;
    // One ID may begin with another, as `paxos-commit` does.
    protocol_ids().filter(|protocol| rest.starts_with(protocol)).max_by_key(|protocol| protocol.len())
}

pub(super) fn read(id: &str, packed: &[String]) -> Result<TaskSpec, String> {
    let damaged = || say!("set-task.damaged").to_owned();
    let (_, code) = without_checksum(id).and_then(|it| it.rsplit_once('-')).ok_or_else(damaged)?;
    // The checksum is right, so whatever cannot be read was written by a later release.
    let newer = || say!("set-task.newer").to_owned();
    let name = protocol_of(id).ok_or_else(newer)?;
    let mut bytes = code
        .strip_prefix([LISTED_SETTINGS, ANY_SETTINGS, WITH_OPTIONS])
        .and_then(from_digits)
        .ok_or_else(newer)?;
    let version = bytes.first().map(|it| u32::from(*it)).filter(|it| *it <= protocols::current_start(name));
    let version = version.ok_or_else(newer)?;
    let protocol = if name == algorithm::ID {
        let stored = texts::find(bytes.get(HASH).ok_or_else(newer)?, packed);
        bytes.drain(HASH);
        texts::protocol(&stored.ok_or(say!("set-task.no-text"))?).ok_or_else(newer)?
    } else {
        protocols::load_start(name, version)?
    };
    decode(protocol, code, &bytes).ok_or_else(newer)
}

fn decode(protocol: Arc<Protocol>, code: &str, bytes: &[u8]) -> Option<TaskSpec> {
    let (&[version, flags, kinds, target, first, second], rest) = bytes.split_first_chunk()?;
    let options = if code.starts_with(WITH_OPTIONS) { flags & (NEEDS_STRIKE | HAS_MENUS) } else { 0 };
    let (has_any_settings, listed) = (!code.starts_with(LISTED_SETTINGS), (flags ^ options) >> 3);
    if has_any_settings && listed > 0 {
        return None;
    }
    let (tags, rest) = rest.split_at_checked(2 * usize::from(listed))?;
    let (start, choices) = (&protocol.run.spec, choices(&protocol));
    let properties = protocol.properties(start, &start.start(), false);
    let setting = |wanted: &[u8]| choices.iter().find(|it| tag(it) == wanted).cloned();
    let (packed, given): (Vec<settings::Packed>, Vec<Action>) = match rest {
        _ if has_any_settings => Codec::Compact.decode(rest)?,
        [] => (Vec::new(), Vec::new()),
        _ => (Vec::new(), Codec::Compact.decode(rest)?),
    };
    let unpacked = packed.into_iter().map(|it| settings::unpack(start, it));
    let allowed = (0..).zip(FaultKind::ALL).filter(|(place, _)| kinds & (1 << place) != 0);
    Some(TaskSpec {
        version: version.into(),
        property: properties.into_iter().find(|it| tag(&it.id) == [first, second])?,
        objective: *OBJECTIVES.get(usize::from(flags & 0b11))?,
        settings: tags.chunks(2).map(setting).chain(unpacked).collect::<Option<_>>()?,
        is_unlocked: flags & UNLOCKED != 0,
        has_menus: options & HAS_MENUS != 0,
        needs_strike: options & NEEDS_STRIKE != 0,
        given: Tape::new(given).ok()?,
        kinds: allowed.map(|(_, kind)| kind).collect(),
        target,
        protocol,
    })
}

/// Decodes `text`, ignoring the bits after its last whole byte.
fn from_digits(text: &str) -> Option<Vec<u8>> {
    let mut digits = text.as_bytes().to_vec();
    digits.resize(text.len().next_multiple_of(8), DIGITS[0]);
    let mut bytes = BASE_32.decode(&digits).ok()?;
    bytes.truncate(text.len() * 5 / 8);
    Some(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digits_hold_the_lowest_bits_first_in_both_code_and_checksum() {
        assert_eq!(BASE_32.encode(&[0x41, 0xff]), "1tz1");
        assert_eq!(BASE_32.specification().symbols.as_bytes(), DIGITS);
        assert_eq!(checksum("task"), BASE_32.encode(&crc("task").to_le_bytes())[..CHECKSUM_LENGTH]);
    }

    #[test]
    fn surplus_bits_are_ignored_but_other_characters_are_refused() {
        for text in ["1tz1", "1tzz"] {
            assert_eq!(from_digits(text), Some(vec![0x41, 0xff]), "{text}");
        }
        assert_eq!(from_digits("1tz"), Some(vec![0x41]));
        for text in ["1TZ1", "1tu", "1t=", "é"] {
            assert_eq!(from_digits(text), None, "{text}");
        }
    }
}
