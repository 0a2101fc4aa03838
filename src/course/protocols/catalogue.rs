//! The list of the Lab's protocols. Each is a folder in `catalogue`, as `docs/development/protocol.md` describes.
//!
//! The page downloads a constant with the code that uses it, so texts that are needed at different times are in
//! different constants. `xtask` includes this file, so it must use only the standard library.

macro_rules! read {
    ($id:literal, $($name:tt)+) => { include_str!(concat!("catalogue/", $id, "/", $($name)+)) };
}

/// Copies part of a file at compile time, because a slice would link the whole file into the binary.
macro_rules! copy {
    ($part:expr) => {{
        const PART: &[u8] = $part;
        const COPY: [u8; PART.len()] = *PART.first_chunk().unwrap();
        match std::str::from_utf8(&COPY) {
            Ok(text) => text,
            Err(_) => panic!("whole lines are UTF-8"),
        }
    }};
}

macro_rules! catalogue {
    ($($id:literal $(+ $words:ident)? $(: $($task:literal)+)?,)*) => {
        /// The text of every `protocol.txt`, each after a line break.
        pub const ENTRIES: &str = concat!($("\n", read!($id, "protocol.txt")),*);

        /// Each protocol's ID and the text of its `rules.txt`.
        pub const RULES: [(&str, &str); [$($id),*].len()] = [$(($id, read!($id, "rules.txt"))),*];

        /// Each protocol's ID and the text of its `safeguards.txt`.
        pub const SAFEGUARD_RUNS: [(&str, &str); RULES.len()] = [$(($id, read!($id, "safeguards.txt"))),*];

        /// Each protocol's scene, and the safeguards that have a dial `without.ID`, each followed by a space.
        pub const SAFEGUARD_IDS: [(&str, &str); RULES.len()] = [$({
            const IDS: &([u8; 512], usize) = &safeguard_ids(read!($id, "rules.txt").as_bytes());
            (copy!(value("scene: ", read!($id, "protocol.txt"))), copy!(IDS.0.split_at(IDS.1).0))
        }),*];

        /// For each of [`SAFEGUARD_IDS`], the lines of its rules that declare a safeguard with a companion setting.
        pub const COMPANIONS: [&str; RULES.len()] = [$({
            const LINES: &([u8; 1024], usize) = &companion_lines(read!($id, "rules.txt").as_bytes());
            copy!(LINES.0.split_at(LINES.1).0)
        }),*];

        /// The package's `words.txt`, followed by those of the protocols.
        pub const WORDS: &str =
            concat!(include_str!("../words.txt"), $($("\n", read!($id, stringify!($words), ".txt"),)?)*);

        const TASK_COUNT: usize = [$($($($task,)+)?)*].len();

        /// The IDs of the built-in tasks, in the gallery's order.
        pub const TASK_IDS: [&str; TASK_COUNT] = [$($($($task,)+)?)*];

        /// For each of [`TASK_IDS`], its protocol's ID and its part of the protocol's `task.txt`.
        pub const TASKS: [(&str, &str); TASK_COUNT] = [$($($(($id, part($task, read!($id, "task.txt"))),)+)?)*];

        /// For each of [`TASK_IDS`], its goal.
        pub const TASK_GOALS: [&str; TASK_COUNT] = [$($($(copy!(value("goal: ", part($task, read!($id, "task.txt")))),)+)?)*];

        /// For each of [`TASK_IDS`], its `missed` lines.
        pub const TASK_MISSES: [&str; TASK_COUNT] =
            [$($($(copy!(lines_with("missed ", part($task, read!($id, "task.txt")))),)+)?)*];
    };
}

// In the gallery's order: the folder, `+ words` if it has a `words.txt`, and the IDs in its `task.txt` if it has one.
catalogue! {
    "request-retry" + words: "task-request-retry-forgotten-key" "task-request-retry-three-times",
    "failover" + words: "task-failover-false-alarm",
    "ntp" + words: "task-ntp-fool-the-filter",
    "causal-broadcast" + words: "task-causal-broadcast-held-for-ever",
    "gossip" + words: "task-gossip-dies-out",
    "snapshot" + words: "task-snapshot-counted-twice",
    "lease" + words: "task-lease-stale-write",
    "quorum-store" + words: "task-quorum-store-backwards",
    "crdt" + words: "task-crdt-lost-gift",
    "two-phase-commit" + words: "task-two-phase-commit-in-doubt",
    "paxos" + words: "task-paxos-forgotten-value" "task-paxos-oslo",
    "raft" + words: "task-raft-forgotten-log",
}

/// The protocols that *Edit* opens as an algorithm in pseudocode, each with the text of its `text.algo`.
pub const TEXTS: [(&str, &str); 3] = [
    ("two-phase-commit", read!("two-phase-commit", "text.algo")),
    ("paxos", read!("paxos", "text.algo")),
    ("raft", read!("raft", "text.algo")),
];

/// Returns the part of a `task.txt` that has the task `id`. Each part begins with a `goal:` line.
const fn part(id: &str, file: &'static str) -> &'static str {
    let (bytes, mut start, mut at, mut is_found) = (file.as_bytes(), 0, 0, false);
    while at < bytes.len() {
        if bytes[at] == b'\n' && is_at(bytes, at, b"\ngoal: ") {
            if is_found {
                break;
            }
            start = at + 1;
        }
        is_found |=
            bytes[at] == b'[' && is_at(bytes, at + 1, id.as_bytes()) && is_at(bytes, at + 1 + id.len(), b"]");
        at += 1;
    }
    assert!(is_found, "a task's ID is not in its `task.txt`");
    file.split_at(at).0.split_at(start).1
}

/// Returns the value of the only line of `file` that begins with `key`.
const fn value(key: &str, file: &'static str) -> &'static [u8] {
    let line = lines_with(key, file);
    assert!(!line.is_empty(), "a `task.txt` has no `goal:` line, or a `protocol.txt` has no `scene:` line");
    line.split_at(key.len()).1.trim_ascii_end()
}

/// Returns the IDs of the safeguards that a rules file declares without a `by` field, and the length of that list.
const fn safeguard_ids(file: &[u8]) -> ([u8; 512], usize) {
    const KEY: &[u8] = b"\nsafeguard ";
    let (mut ids, mut length, mut at) = ([0; 512], 0, 0);
    while at < file.len() {
        if file[at] == b'\n' && is_at(file, at, KEY) {
            let (mut id, mut is_declared, mut has_setting) = (at + KEY.len(), false, false);
            while at + 1 < file.len() && file[at + 1] != b'\n' {
                at += 1;
                is_declared |= is_at(file, at, b" | ");
                has_setting |= is_at(file, at, b" | by ");
            }
            while is_declared && !has_setting && file[id - 1] != b':' {
                ids[length] = if file[id] == b':' { b' ' } else { file[id] };
                (length, id) = (length + 1, id + 1);
            }
        }
        at += 1;
    }
    (ids, length)
}

/// Returns the lines of a rules file that have a `with` field, and their total length.
const fn companion_lines(file: &[u8]) -> ([u8; 1024], usize) {
    let (mut lines, mut length, mut start, mut at, mut has_companion) = ([0; 1024], 0, 0, 0, false);
    while at < file.len() {
        has_companion |= file[at] == b'|' && is_at(file, at, b"| with ");
        if file[at] == b'\n' {
            while has_companion && start <= at {
                lines[length] = file[start];
                (length, start) = (length + 1, start + 1);
            }
            (start, has_companion) = (at + 1, false);
        }
        at += 1;
    }
    (lines, length)
}

const fn is_at(file: &[u8], at: usize, text: &[u8]) -> bool {
    let mut matched = 0;
    while matched < text.len() && at + matched < file.len() && file[at + matched] == text[matched] {
        matched += 1;
    }
    matched == text.len()
}

/// Returns the part of `file` from the first line that begins with `key` to the last.
const fn lines_with(key: &str, file: &'static str) -> &'static [u8] {
    let (key, file) = (key.as_bytes(), file.as_bytes());
    let (mut start, mut end, mut at) = (0, 0, 0);
    while at < file.len() {
        let (line, mut matched) = (at, 0);
        while at < file.len() && (at == line || file[at - 1] != b'\n') {
            if at == line + matched && matched < key.len() && file[at] == key[matched] {
                matched += 1;
            }
            at += 1;
        }
        if matched == key.len() {
            (start, end) = (if end == 0 { line } else { start }, at);
        }
    }
    file.split_at(end).0.split_at(start).1
}
