//! A satellite that fires its thruster on command, with optional protection against duplicate commands.
//!
//! # What it does
//! Each command requests one burn. Without protection, every command that arrives is executed. With
//! idempotency keys, the satellite remembers a window of recent keys, and acknowledges a known one without
//! burning again. The key and the burn happen in one step, or in two steps in either order. With a
//! conditional write, a command states how many burns precede it, and is rejected if the count differs.
//! Finally, a command can set an absolute level, either unconditionally or only if it finds the previous
//! command's level.
//!
//! # The assumption it breaks
//! That every command that arrives should be executed. It may have been executed already.
//!
//! # What to look for
//! A crash after the burn but before its key is recorded leads to a second burn. With the opposite order, a
//! crash loses the burn. Only an atomic step is safe: here the record *is* the burn, because the valve
//! follows the record. A duplicate that arrives after its key has left the window is executed again. Setting
//! a level twice is harmless, but a late command overwrites a newer level.
//!
//! # Sources
//! Idempotency keys: P. Helland, *Idempotence Is Not a Medical Condition* (2012). Compare and swap against
//! lost updates: Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 7; fencing by version,
//! chapter 8.

mod condition;
mod keys;

pub use keys::Keys;

use lightcone_engine::base::NodeId;
use lightcone_engine::rule;
use lightcone_engine::sim::{Actor, Card, Context, RuleValue};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// This program's entry in the program catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "thruster",
    title: "Thruster",
    effect: "fires a thruster on command, with optional protection against duplicates",
    doc: lightcone_engine::module_doc!("thruster.rs"),
};

/// The label of the event in which the thruster fires. If firing and recording it are one atomic step, that
/// event is the disk write.
pub const BURNED: &str = "burned";

/// The label of a disk write that records an idempotency key separately from the burn.
pub const RECORD: &str = "record";

/// The label of the event that sets the thrust level.
pub const SET: &str = "set";

/// The increase in the thrust level from one command to the next.
pub const STEP: u32 = 10;

/// The maximum number of empty boxes drawn to show the free capacity of the idempotency key list.
const MAX_EMPTY_SLOTS: usize = 8;

/// Formats the speed gained from `burns` burns, as in `+20 m/s`.
pub(crate) fn speed(burns: u32) -> String {
    format!("+{} m/s", burns.saturating_mul(STEP))
}

/// A message between a ground station and the satellite that it commands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Command {
    /// A command to fire the thruster.
    Burn {
        /// The command's idempotency key. Commands are numbered from 1.
        key: u32,
        /// What the command asks for: one more firing, one more firing if a precondition holds, or an
        /// absolute thrust level.
        form: Form,
    },
    /// An acknowledgement that the command was executed, either now or earlier.
    Done {
        /// The key of the acknowledged command.
        key: u32,
    },
    /// A rejection of a command whose precondition does not hold.
    Conflict {
        /// The key of the rejected command.
        key: u32,
        /// The number of burns that the satellite has executed.
        version: u32,
    },
}

/// The semantics of a thruster command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Form {
    /// Perform one more burn, unconditionally.
    Add,
    /// Fire the thruster once more, but only if it has fired exactly once for each earlier command.
    AddIf,
    /// Set the thrust to an absolute level: the command's sequence number (`key`) times `STEP`.
    Set,
}

/// The mechanism that prevents a command from being executed twice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Remedy {
    /// No protection: duplicate commands are executed again.
    None,
    /// Detect duplicates by idempotency key. Saving the key to disk and firing the thruster are one atomic
    /// step.
    KeysInOneStep,
    /// Detect duplicates by idempotency key. The thruster fires first and the key is saved afterwards, so a
    /// crash in between can lead to a second firing.
    BurnThenRecord,
    /// Detect duplicates by idempotency key. The key is saved before the thruster fires, so a crash in
    /// between loses the firing.
    RecordThenBurn,
    /// A conditional write: command n is executed only if the thruster has fired exactly n - 1 times.
    Condition,
    /// Each command sets an absolute thrust level instead of adding to it, which makes the command
    /// idempotent.
    Level,
    /// Compare-and-set: a command sets the thrust level only if the current level is the one set by the
    /// preceding command.
    LevelIf,
}

/// A satellite's response to a command whose idempotency key it has already seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnRepeat {
    /// Acknowledge the duplicate just like the original command.
    Confirm,
    /// Reply that the command was not executed.
    Refuse,
    /// Send no reply to the duplicate.
    Ignore,
}

/// The thruster's persistent state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Log {
    /// The number of burns recorded.
    burns: u32,
    level: u32,
    keys: Keys,
}

/// A satellite that fires its thruster on command, with optional deduplication.
#[derive(Clone, Debug, Serialize)]
pub struct Thruster {
    remedy: Remedy,
    window: usize,
    log: Log,
    #[serde(skip)]
    on_repeat: OnRepeat,
}

impl Thruster {
    /// Returns the number of burns that the satellite has recorded.
    pub fn burns(&self) -> u32 {
        self.log.burns
    }

    /// Returns the most recently set thrust level.
    pub fn level(&self) -> u32 {
        self.log.level
    }

    /// Creates a satellite that handles duplicates with `remedy`, and remembers up to `window` idempotency
    /// keys.
    pub fn new(remedy: Remedy, window: usize) -> Self {
        Self { remedy, window, log: Log::default(), on_repeat: OnRepeat::Confirm }
    }

    /// Sets the response to a command whose idempotency key has already been seen.
    #[must_use]
    pub fn on_repeat(self, on_repeat: OnRepeat) -> Self {
        Self { on_repeat, ..self }
    }

    /// Returns the disk key of the persistent state, or `None` if nothing is persisted.
    fn disk_key(&self) -> Option<&'static str> {
        match self.remedy {
            Remedy::None => None,
            Remedy::KeysInOneStep | Remedy::Condition => Some(BURNED),
            Remedy::BurnThenRecord | Remedy::RecordThenBurn => Some(RECORD),
            Remedy::Level | Remedy::LevelIf => Some(SET),
        }
    }

    fn write(&self, key: u32, cx: &mut Context<'_>) {
        let Some(place) = self.disk_key() else { return };
        if self.has_keys() && !cx.keeps("save-keys") {
            cx.persist_nth(place, key, &Log { keys: Keys::default(), ..self.log });
        } else {
            cx.persist_nth(place, key, &self.log);
        }
    }

    /// Fires the thruster for the command `key`. `self.remedy` determines whether this is recorded on disk
    /// before, after or atomically with the firing, or not at all.
    fn burn(&mut self, key: u32, cx: &mut Context<'_>) {
        rule!(cx, "execute");
        if self.has_keys() {
            rule!(cx, "record");
        }
        self.log.burns += 1;
        self.log.keys.insert(key, self.window);
        match self.remedy {
            Remedy::None => cx.local_nth(BURNED, key),
            Remedy::BurnThenRecord => {
                cx.local_nth(BURNED, key);
                self.write(key, cx);
            }
            Remedy::RecordThenBurn => {
                self.write(key, cx);
                cx.local_nth(BURNED, key);
            }
            // The valve follows the persisted record, so this write is the burn.
            Remedy::KeysInOneStep | Remedy::Condition => self.write(key, cx),
            Remedy::Level | Remedy::LevelIf => {
                self.log.level = key.saturating_mul(STEP);
                self.write(key, cx);
            }
        }
    }

    fn has_keys(&self) -> bool {
        matches!(self.remedy, Remedy::KeysInOneStep | Remedy::BurnThenRecord | Remedy::RecordThenBurn)
    }

    /// Decides whether a command is new, is a duplicate, or fails its precondition.
    fn classify(&self, key: u32, form: Form) -> Judgement {
        if self.has_keys() && self.log.keys.contains(key) {
            Judgement::Known
        } else if form == Form::AddIf && !condition::holds(self.log.burns, key)
            || self.remedy == Remedy::LevelIf && !condition::holds(self.log.level / STEP, key)
        {
            Judgement::Refused
        } else {
            Judgement::New
        }
    }
}

/// The classification of an incoming command as new, duplicate or rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Judgement {
    New,
    Known,
    Refused,
}

impl Actor for Thruster {
    type Message = Command;

    fn start(&mut self, cx: &mut Context<'_>) {
        let found: Option<Log> = self.disk_key().and_then(|place| cx.disk(place));
        rule!(cx, "start", protected = self.disk_key().is_some(), saved = found.is_some());
        rule!(cx, if self.disk_key().is_some() { "recover" } else { "forget" });
        self.log = found.unwrap_or_default();
    }

    fn card(&self, card: &mut Card) {
        if matches!(self.remedy, Remedy::Level | Remedy::LevelIf) {
            return card.value("thrust", self.log.level.to_string());
        }
        // A crash between the two steps makes the log count one burn too many or too few.
        let has_two_steps = matches!(self.remedy, Remedy::BurnThenRecord | Remedy::RecordThenBurn);
        card.flames(if has_two_steps { "on record" } else { "burns" }, self.log.burns);
        if self.has_keys() {
            card.keys("keys seen", self.log.keys.iter(), self.window.min(MAX_EMPTY_SLOTS));
            card.inbox("queue");
        } else {
            card.value("speed", speed(self.log.burns));
            card.value("keys seen", "not kept");
        }
    }

    fn is_past(&self, message: &Command) -> bool {
        !matches!(message, Command::Burn { .. })
    }

    fn message(&mut self, from: NodeId, message: Command, cx: &mut Context<'_>) {
        let Command::Burn { key, form } = message else {
            rule!(cx, "other");
            return;
        };
        let judgement = self.classify(key, form);
        rule!(
            cx,
            if judgement == Judgement::Refused { "conditional" } else { "request" },
            key,
            deduplicating = self.has_keys(),
            seenKeys = self.log.keys.iter().copied().collect::<RuleValue>(),
        );
        if judgement == Judgement::Known {
            rule!(cx, "repeat");
        }
        match judgement {
            Judgement::New => self.burn(key, cx),
            Judgement::Known => match self.on_repeat {
                OnRepeat::Confirm => {}
                OnRepeat::Refuse => {
                    return cx.reply().send_nth(
                        from,
                        "conflict",
                        key,
                        &Command::Conflict { key, version: 0 },
                    );
                }
                OnRepeat::Ignore => return,
            },
            Judgement::Refused => {
                let version = self.log.burns;
                return cx.reply().send_nth(from, "conflict", key, &Command::Conflict { key, version });
            }
        }
        // Acknowledge duplicates too: the sender is retrying because it has had no reply.
        cx.reply().send_nth(from, "done", key, &Command::Done { key });
    }
}
