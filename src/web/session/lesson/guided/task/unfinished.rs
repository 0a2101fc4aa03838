//! Saves the learner's work on a task in browser storage.
//!
//! A new tab continues the run that was changed last. A tab that has changed the run prefers its own copy, and
//! each tab keeps its own view.

use std::rc::Rc;

use lightcone_app::storage_keys::{TAB_UNFINISHED, UNFINISHED};
use lightcone_app::{Model, protocol_task};

use crate::kit::el::{El, follow};
use crate::kit::prelude::*;
use crate::kit::storage;
use crate::kit::versions::SavedText;
use crate::session::page::Page;

fn path(model: &Model) -> String {
    [model.lesson_id(), model.guide().step_id()].join("/")
}

/// Restores the unfinished work on the open task, and then stores each change to it. Returns a view of the menu of
/// other tabs' attempts.
pub(super) fn keep(page: Page) -> impl Fn() -> Vec<El> {
    let own = page.read(path);
    let (of_tab, shared) = (TAB_UNFINISHED.of(&own), SavedText::new(UNFINISHED.of(&own)));
    let stored = storage::setting(&of_tab).unwrap_or_default();
    let (run, view) = stored.split_once('\n').unwrap_or((&stored, ""));
    let own_run = StoredValue::new(run.to_owned());
    let (run, view) = (shared.resume((!run.is_empty()).then(|| run.to_owned())), view.to_owned());
    // The run that needs no saving, which is `None` until the work is restored.
    let known = RwSignal::new(None);
    let is_open = move |model: &Model| path(model) == own;
    let is_still_open = is_open.clone();
    // The model cannot change while a view is being built.
    queue_microtask(move || {
        if page.read(is_still_open) {
            page.change(|model| {
                protocol_task::resume(model, &run.unwrap_or_default());
                protocol_task::resume_view(model, &view);
            });
            known.try_set(page.read(protocol_task::save));
        }
    });
    let (revision, written) = (page.part(Model::revision), StoredValue::new(None));
    follow(move || {
        page.track_slow_tick();
        page.is_world.track();
        page.has_heartbeats.track();
        let (revision, Some(earlier)) = (revision.get(), known.get()) else { return };
        // Playback changes the step with every frame, so only a new run is worth saving.
        if !page.read(&is_open) || page.read(Model::is_moving) && written.get_value() == Some(revision) {
            return;
        }
        let saved = page.read(|model| protocol_task::save(model).zip(protocol_task::save_view(model)));
        let Some((run, view)) = saved else { return };
        if run != earlier {
            shared.save(&run);
            own_run.set_value(run.clone());
            known.set(Some(run));
        }
        storage::set_setting(&of_tab, &format!("{}\n{view}", own_run.get_value()));
        written.set_value(Some(revision));
    });
    shared.view(Rc::new(move |run| page.change(|model| protocol_task::resume(model, &run))))
}
