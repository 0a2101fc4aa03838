//! The limits on a text and on its runs. Each is far above what Raft needs, and keeps a page responsive.

/// The size of a text.
pub const MAX_BYTES: usize = 32_000;
/// The bytes of a quoted word.
pub const MAX_WORD: usize = 100;
/// The number of nodes. The search holds a set of nodes in 16 bits.
pub const MAX_NODES: usize = 16;
/// The number of properties.
pub const MAX_PROPERTIES: usize = 12;
/// The depth to which blocks and expressions may nest in the text.
pub const MAX_NESTING: usize = 48;
/// The depth to which calls and expressions may nest while they run.
pub const MAX_DEPTH: u32 = 200;
/// The number of items in one value, with those of the values in it.
pub const MAX_ITEMS: u32 = 10_000;
/// The depth to which values may nest.
pub const MAX_VALUE_DEPTH: u8 = 20;
/// The number of messages, timers and announcements of one step.
pub const MAX_EFFECTS: usize = 1_000;
/// The work of one step, counted in calls, iterations and the items that are copied or compared.
pub const STEP_WORK: i64 = 100_000;
/// The work of checking one property once.
pub const PROPERTY_WORK: i64 = 500_000;
/// The work of one run.
pub const RUN_WORK: u64 = 5_000_000;
/// The number of events within the time that one message may take.
pub const MAX_BURST: usize = 5_000;
/// The longest time in a text, in milliseconds.
pub const MAX_MILLIS: u64 = 3_600_000;
/// The bytes of a command's name and arguments, which the simulator limits.
pub const MAX_COMMAND: usize = 40;
/// The number of combinations of a command's arguments.
pub const MAX_CHOICES: usize = 32;
