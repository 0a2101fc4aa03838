//! Notifies the screens that work was restored from a hand-in file, so that they reload it from storage.

use crate::kit::prelude::*;

thread_local! {
    static RESTORED: ArcRwSignal<()> = ArcRwSignal::new(());
}

/// Notifies subscribers that a hand-in was restored. Call it after the restored work has been stored.
pub fn notify() {
    RESTORED.with(|restored| restored.set(()));
}

/// Makes the current effect run again whenever a hand-in is restored.
pub fn track() {
    RESTORED.with(Track::track);
}
