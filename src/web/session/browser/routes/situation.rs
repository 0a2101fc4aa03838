//! Keeps the run, step, view and title of the open protocol in the URL, and tells the header's *Lab* where to
//! return to.

use std::time::Duration;

use lightcone_app::lab::address;
use lightcone_app::route::{Form, ProtocolRoute, Route};
use lightcone_app::shell::Screen;
use lightcone_app::storage_keys::LAST_PROTOCOL;
use lightcone_app::{Dialog, Model, Pace};

use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{panic, storage};
use crate::session::page::Page;
use crate::shell::address::{fragment, has_changed, parse, write};

/// The minimum time between two updates of the URL. Safari allows only 100 in 30 seconds.
const MIN_INTERVAL: Duration = Duration::from_millis(500);

/// Installs the effects that follow the open protocol. An embedded page keeps the URL that its host chose.
pub(super) fn watch(page: Page) {
    if !page.is_embedded {
        update_on_change(page);
        remember_protocol(page);
    }
}

/// Updates the URL immediately after a change, so that copying it or reloading loses nothing, and then at most
/// once in each interval.
fn update_on_change(page: Page) {
    let (is_throttled, mut written) = (RwSignal::new(false), None);
    let changes = RwSignal::new(0_u32);
    follow(move || {
        page.track_slow_tick();
        for signal in [page.is_world, page.is_table, page.is_measures, page.has_heartbeats, page.is_projected]
        {
            signal.track();
        }
        changes.update(|count| *count = count.wrapping_add(1));
    });
    follow(move || {
        let (change, revision) = (changes.get(), page.read(Model::revision));
        let is_due = match page.read(|model| model.pace.clone()) {
            Pace::Still => written.is_none_or(|(earlier, _)| earlier != change),
            // Playback changes the step with every frame, so only a new run is worth an update.
            Pace::Playing(_) => written.is_none_or(|(_, earlier)| earlier != revision),
            _ => false,
        };
        if is_throttled.get() || !is_due || panic::is_dead() {
            return;
        }
        if untrack(|| update(page)) {
            written = Some((change, revision));
            is_throttled.set(true);
            set_timeout(move || is_throttled.set(false), MIN_INTERVAL);
        }
    });
}

/// Updates the current history entry, if it belongs to the open protocol. Returns whether it does.
fn update(page: Page) -> bool {
    let is_settled = page.screen().is_session() && !page.host.is_waiting() && !has_changed();
    // This dialog quotes the invalid URL, and then clears it.
    let is_refused = page.read(|model| matches!(model.dialog, Some(Dialog::BadLink(_))));
    let Some(id) = page.read(open_id).filter(|_| is_settled && !is_refused) else { return false };
    let now = parse(&fragment());
    let is_own = match &now {
        Route::Protocol(route) => route.id == id,
        other => matches!(other, Route::Start | Route::Lab),
    };
    if is_own {
        write_address(page, &now, true);
    }
    is_own
}

/// Writes the open protocol's address to the current history entry or a new one. `now` is the route that the
/// URL holds.
pub(super) fn write_address(page: Page, now: &Route, is_same_entry: bool) {
    let Some(route) = page.read(address::shortest) else { return };
    let is_too_long = address::is_too_long(&route);
    let wanted = Route::Protocol(match is_too_long {
        true => ProtocolRoute::bare(&route.id),
        false => ProtocolRoute { is_presented: page.is_projected.get_untracked(), ..route },
    });
    if *now == wanted {
        return;
    }
    write(&wanted, is_same_entry);
    if is_too_long {
        page.change(|model| model.notice(say!("lab.address-too-long").to_owned()));
    }
}

fn open_id(model: &Model) -> Option<&'static str> {
    model.run_heading().map(|heading| heading.id)
}

/// Stores which protocol the Lab showed last, or that it showed something else.
fn remember_protocol(page: Page) {
    let shown = page.part(open_id);
    follow(move || {
        // The memo may be one round of effects behind the model.
        shown.with(|_| ());
        let id = page.read(open_id).unwrap_or_default();
        if page.screen() == Screen::Session(Form::Lab) && page.host.last_protocol.get_untracked() != id {
            storage::set_setting(&LAST_PROTOCOL, id);
            page.host.last_protocol.set(id.to_owned());
        }
    });
}
