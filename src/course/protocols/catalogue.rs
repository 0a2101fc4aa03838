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

        /// The package's `words.txt`, followed by those of the protocols.
        pub const WORDS: &str =
            concat!(include_str!("../words.txt"), $($("\n", read!($id, stringify!($words), ".txt"),)?)*);

        const TASK_COUNT: usize = [$($($($task,)+)?)*].len();

        /// The IDs of the built-in tasks, in the gallery's order.
        pub const TASK_IDS: [&str; TASK_COUNT] = [$($($($task,)+)?)*];

        /// For each of [`TASK_IDS`], its protocol's ID and the text of its `task.txt`.
        pub const TASKS: [(&str, &str); TASK_COUNT] = [$($($(task!($task, ($id, read!($id, "task.txt"))),)+)?)*];

        /// For each of [`TASK_IDS`], its goal.
        pub const TASK_GOALS: [&str; TASK_COUNT] = [$($($(task!($task, copy!(goal(read!($id, "task.txt")))),)+)?)*];

        /// For each of [`TASK_IDS`], its `missed` lines.
        pub const TASK_MISSES: [&str; TASK_COUNT] =
            [$($($(task!($task, copy!(lines_with("missed ", read!($id, "task.txt")))),)+)?)*];
    };
}

/// Expands to `$value`. A repetition must mention `$task` to be repeated for each task.
macro_rules! task {
    ($task:literal, $value:expr) => {
        $value
    };
}

// In the gallery's order: the folder, `+ words` if it has a `words.txt`, and the IDs in its `task.txt` if it has one.
catalogue! {
    "request-retry" + words: "task-request-retry-three-times",
    "failover" + words: "task-failover-false-alarm",
    "ntp" + words: "task-ntp-fool-the-filter",
    "causal-broadcast" + words: "task-causal-broadcast-held-for-ever",
    "gossip" + words: "task-gossip-dies-out",
    "snapshot" + words: "task-snapshot-counted-twice",
    "lease" + words: "task-lease-stale-write",
    "quorum-store" + words: "task-quorum-store-backwards",
    "crdt" + words: "task-crdt-lost-gift",
    "two-phase-commit" + words: "task-two-phase-commit-in-doubt",
    "paxos" + words: "task-paxos-oslo",
    "raft" + words: "task-raft-forgotten-log",
}

const fn goal(file: &'static str) -> &'static [u8] {
    const KEY: &str = "goal: ";
    let line = lines_with(KEY, file);
    assert!(!line.is_empty(), "a `task.txt` has no `goal:` line");
    line.split_at(KEY.len()).1.trim_ascii_end()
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
