//! A satellite whose thruster fires when it is told to, and what may keep it from firing twice.
//!
//! # What it does
//! Each command asks for one burn. Without a remedy each command that comes is carried out. With a window of keys the
//! satellite keeps the keys of the commands that it carried out last, and answers one that it knows without a further
//! burn; key and burn are written in one step, or in two, in either order. With a conditional write a command says
//! how many burns there were before it, and is refused if there were not. Or a command sets a level and adds nothing,
//! in any case or only if it finds the level of the command before it.
//!
//! # The assumption it breaks
//! That what arrives was meant to be done: it may have been done already.
//!
//! # What to look for
//! A crash between the burn and the record of its key does the work twice, one between the record and the burn
//! never. Only one step has no between: here the record *is* the burn, since the valve obeys the record. A window
//! forgets: what comes again later than so many other commands is done again. A level that is set twice is set once,
//! but a late command sets back what a newer one had set.
//!
//! # Sources
//! Idempotency keys: P. Helland, *Idempotence Is Not a Medical Condition* (2012). Compare and swap against lost
//! updates: Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 7; fencing by version, chapter 8.

mod condition;
mod keys;

pub use keys::Keys;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Actor, Card, Context};
use serde::{Deserialize, Serialize};

use crate::ProgramEntry;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "thruster",
    title: "Thruster",
    effect: "fires a thruster on command, with optional protection against duplicates",
    doc: lightcone_engine::module_doc!("thruster.rs"),
};

/// What stands beside a burn: an event of its own, or the write that is one.
pub const BURNED: &str = "burned";

/// What stands beside the record of a key that is not the burn itself.
pub const RECORD: &str = "record";

/// What stands beside the setting of a level.
pub const SET: &str = "set";

/// How much a level rises from one command to the next.
pub const STEP: u32 = 10;

/// The most slots that a card shows before they are filled.
const MAX_EMPTY_SLOTS: usize = 8;

/// The speed that so many burns add.
pub(crate) fn speed(burns: u32) -> String {
    format!("+{} m/s", burns.saturating_mul(STEP))
}

/// What commander and satellite say.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Command {
    /// Burn.
    Burn {
        /// The command's key: commands are numbered from 1.
        key: u32,
        /// How it is meant.
        form: Form,
    },
    /// The command was carried out, now or before.
    Done {
        /// Its key.
        key: u32,
    },
    /// The command was not carried out, since its condition does not hold.
    Conflict {
        /// Its key.
        key: u32,
        /// How many burns there were.
        version: u32,
    },
}

/// How a command is meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Form {
    /// One burn more.
    Add,
    /// One burn more, if there were as many as commands before this one.
    AddIf,
    /// The level that belongs to this command.
    Set,
}

/// What keeps a satellite from doing a command twice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Remedy {
    /// Nothing.
    None,
    /// A window of keys, written together with the burn.
    KeysInOneStep,
    /// A window of keys, written after the burn.
    BurnThenRecord,
    /// A window of keys, written before the burn.
    RecordThenBurn,
    /// The command's condition.
    Condition,
    /// That a level is set and not raised.
    Level,
    /// Compare-and-set: a level is set only if that of the command before is there.
    LevelIf,
}

/// What a satellite does with a command whose key it knows.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnRepeat {
    /// It answers as it did before.
    Confirm,
    /// It answers that the command was not carried out.
    Refuse,
    /// It does not answer.
    Ignore,
}

/// What outlasts a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Log {
    /// How many burns it knows of.
    burns: u32,
    level: u32,
    keys: Keys,
}

/// The program and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct Thruster {
    remedy: Remedy,
    window: usize,
    log: Log,
    #[serde(skip)]
    on_repeat: OnRepeat,
}

impl Thruster {
    /// How many burns it knows of.
    pub fn burns(&self) -> u32 {
        self.log.burns
    }

    /// The level that was set last.
    pub fn level(&self) -> u32 {
        self.log.level
    }

    /// A satellite with this remedy, which keeps so many keys.
    pub fn new(remedy: Remedy, window: usize) -> Self {
        Self { remedy, window, log: Log::default(), on_repeat: OnRepeat::Confirm }
    }

    /// The same with another reaction to a known key.
    #[doc(hidden)]
    #[must_use]
    pub fn on_repeat(self, on_repeat: OnRepeat) -> Self {
        Self { on_repeat, ..self }
    }

    /// Where the log is on the disk, if this remedy keeps one.
    fn place(&self) -> Option<&'static str> {
        match self.remedy {
            Remedy::None => None,
            Remedy::KeysInOneStep | Remedy::Condition => Some(BURNED),
            Remedy::BurnThenRecord | Remedy::RecordThenBurn => Some(RECORD),
            Remedy::Level | Remedy::LevelIf => Some(SET),
        }
    }

    fn write(&self, key: u32, cx: &mut Context<'_>) {
        if let Some(place) = self.place() {
            cx.persist_nth(place, key, &self.log);
        }
    }

    /// Carries a command out, each remedy in its own order of steps.
    fn burn(&mut self, key: u32, cx: &mut Context<'_>) {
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
            // The valve obeys the record, so that this write is the burn.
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

    /// What is to be done with a command: carried out, answered as done, or refused.
    fn judge(&self, key: u32, form: Form) -> Judgement {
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

/// What is to be done with a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Judgement {
    New,
    Known,
    Refused,
}

impl Actor for Thruster {
    type Message = Command;

    fn start(&mut self, cx: &mut Context<'_>) {
        let found = self.place().and_then(|place| cx.disk(place));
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
        let Command::Burn { key, form } = message else { return };
        match self.judge(key, form) {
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
        // Also to one that is known: its sender asks because it has not heard.
        cx.reply().send_nth(from, "done", key, &Command::Done { key });
    }
}
