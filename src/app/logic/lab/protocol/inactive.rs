//! The user's actions that the open run has no place for, such as the loss of a message that is no longer sent.

use lightcone_words::say;

use crate::Model;
use crate::logic::lab::effect;
use crate::logic::lab::undo::ChangeKind;
use crate::state::session::schedule::{Schedule, inactive_names};

/// Returns the names of the inactive actions, in order.
pub fn names(model: &Model) -> Vec<String> {
    inactive_names(model.session.spec())
}

/// Removes the inactive actions, as one undo step.
pub fn remove(model: &mut Model) {
    model.finish_rerun();
    let notes = Schedule::notes_without_inactive(&model.spec());
    model.change_run(ChangeKind::Edit, |model| model.session.set_notes(notes));
    model.announce(say!("inactive.removed"));
    effect::record_status(model);
}
