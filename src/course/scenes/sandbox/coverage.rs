//! Records which handlers a search has run, because a check says nothing about code that never ran.

use std::cell::Cell;

use lightcone_exercises::sandbox::{CallResult, Entry};

/// The number of variants of `Message` that are recorded. A worker sends the bits as a JavaScript number.
const MAX_VARIANTS: usize = 48;

/// The handlers that have run, as a bit mask: `timer`, `message`, and then `message` for each variant of `Message`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Coverage(pub u64);

thread_local!(static RECORDED: Cell<u64> = const { Cell::new(0) });

impl Coverage {
    const TIMER: u64 = 1;
    const MESSAGE: u64 = 2;

    /// Calls `work`, and adds the handlers that it runs on this thread.
    pub fn record<T>(&mut self, work: impl FnOnce() -> T) -> T {
        RECORDED.set(0);
        let result = work();
        self.0 |= RECORDED.get();
        result
    }

    pub(super) fn note(call: &CallResult) {
        let bits = match call.function {
            Some((Entry::Timer, _)) => Self::TIMER,
            Some((Entry::Message, _)) => Self::MESSAGE | call.variant.map_or(0, |it| variant_bit(it.into())),
            _ => return,
        };
        RECORDED.set(RECORDED.get() | bits);
    }

    /// Returns the names of the handlers that never ran, such as `timer` or `Message::Elected`.
    pub(super) fn missing(self, has_timer: bool, variants: &[String]) -> Vec<String> {
        let lacks = |bit: u64| self.0 & bit != bit;
        let mut all = Vec::new();
        if lacks(Self::MESSAGE) {
            all.push(Entry::Message.name().to_owned());
        } else {
            let unseen = variants.iter().enumerate().filter(|(index, _)| lacks(variant_bit(*index)));
            all.extend(unseen.map(|(_, name)| format!("Message::{name}")));
        }
        all.extend((has_timer && lacks(Self::TIMER)).then(|| Entry::Timer.name().to_owned()));
        all
    }
}

/// Returns the bit of the variant with this index, or 0 if it is not recorded.
const fn variant_bit(index: usize) -> u64 {
    if index < MAX_VARIANTS { 4 << index } else { 0 }
}
