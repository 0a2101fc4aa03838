//! Tells the screens that a hand-in was restored, so that they read the storage again.

use crate::kit::prelude::*;

thread_local! {
    static RESTORED: ArcRwSignal<()> = ArcRwSignal::new(());
}

/// To be called once the restored work is stored.
pub fn notify() {
    RESTORED.with(|restored| restored.set(()));
}

/// Has the calling effect run again after each restore.
pub fn track() {
    RESTORED.with(Track::track);
}
