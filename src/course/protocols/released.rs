//! Recognises the sandbox programs that protocols once ran, which released links and sessions contain.
//!
//! A run of a protocol's last program is converted to its compiled scene, which has the protocol's ID. Any other keeps
//! its program, and with it its hash. Only the program's names are brought up to date.

use sha2::{Digest, Sha256};

use crate::scenes::{RunSpec, sandbox};

/// The programs that the compiled scenes reproduce, each as its protocol's ID and the first eight bytes of its SHA-256.
/// Their texts are in `tests/system/playground/former_programs.md`.
const COMPILED: &[(&str, u64)] = &[
    ("crdt", 0xd80d_5e46_fe16_234d),
    ("gossip", 0x70a7_626b_2622_9daa),
    ("ntp", 0x9891_a492_340c_9c11),
    ("paxos", 0x7e3b_91ff_c740_63a5),
];

/// The earlier programs in the same form, after [`RENAMED`].
const EARLIER: &[(&str, u64)] = &[("paxos", 0xda94_9e31_6b46_fe49), ("paxos", 0xfaae_662f_2e24_ddd9)];

/// The fields and labels that have been renamed. A trace hash covers neither.
const RENAMED: &[(&str, &str)] = &[
    ("disk.chosen", "disk.learned"),
    ("    chosen:", "    learned:"),
    ("{city:?} is chosen", "learns {city:?}"),
];

fn find(versions: &[(&'static str, u64)], source: &str) -> Option<&'static str> {
    let digest = Sha256::digest(source);
    versions.iter().find(|(_, hash)| digest.starts_with(&hash.to_be_bytes())).map(|(id, _)| *id)
}

/// Returns the ID of the protocol that once ran `source`, if any.
pub(super) fn protocol_of(source: &str) -> Option<&'static str> {
    find(COMPILED, source).or_else(|| find(EARLIER, source))
}

/// Returns a stored program with today's names if it is a protocol's earlier program, and otherwise unchanged.
pub fn with_current_names(source: &str) -> String {
    let renamed = RENAMED.iter().fold(source.to_owned(), |text, (old, new)| text.replace(old, new));
    if find(EARLIER, &renamed).is_some() { renamed } else { source.to_owned() }
}

/// Returns whether older work gets the dial `name` when it is read, although its task does not set it.
pub(super) fn is_added_when_read(name: &str) -> bool {
    name == "protocol.late-yes"
}

/// Returns whether `source` is a program that a compiled scene reproduces.
pub fn is_compiled(source: &str) -> bool {
    find(COMPILED, source).is_some()
}

/// Returns the inputs of `run` on its protocol's compiled scene, which need not give the same trace. Returns `None`
/// unless `run` has a protocol's former program, and settings that the scene accepts.
pub fn on_compiled_scene(run: &RunSpec) -> Option<RunSpec> {
    let id = protocol_of(run.program()?)?;
    RunSpec::new(id, Some(run.seed), run.settings().clone(), run.tape.clone()).ok()
}

/// Returns the ID of the scene on which the runs of the scene `id` were first released.
pub fn first_scene_id(id: &str) -> &str {
    if COMPILED.iter().any(|it| it.0 == id) { sandbox::ID } else { id }
}
