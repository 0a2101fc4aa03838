//! Keeps the run, step, view and title of the open protocol in the URL, and tells the header's *Lab* where to
//! return to.
//!
//! The URL can lag behind the run. If the user leaves in that time, the tab notes the newer address, and opens it
//! when they return to the outdated history entry.

use std::time::Duration;

use lightcone_app::lab::address;
use lightcone_app::route::{Form, ProtocolRoute, Route};
use lightcone_app::shell::Screen;
use lightcone_app::storage_keys::{Key, LAST_PROTOCOL, NEWER_ADDRESS};
use lightcone_app::{Dialog, Model, Pace};

use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, entry, panic, storage};
use crate::session::page::Page;
use crate::shell::address::{fragment, has_changed, last_seen, parse, write};

/// The minimum time between two updates of the URL. Safari allows only 100 in 30 seconds.
const MIN_INTERVAL: Duration = Duration::from_millis(500);

/// How many replaced addresses are remembered. Together they span the few seconds that a slow reload takes.
const MAX_REPLACED: usize = 8;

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
    // `written` holds the number of changes and the revision at the last update.
    let (is_throttled, written) = (RwSignal::new(false), StoredValue::new(None));
    // `replaced` holds the ID of a history entry, and the addresses that it had before.
    let (changes, replaced) = (RwSignal::new(0_u32), StoredValue::new((None, Vec::new())));
    let replaced_here = move || match replaced.get_value() {
        (owner, addresses) if owner == entry::id() => addresses,
        _ => Vec::new(),
    };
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
            Pace::Still => written.get_value().is_none_or(|(earlier, _)| earlier != change),
            // Playback changes the step with every frame, so only a new run is worth an update.
            Pace::Playing(_) => written.get_value().is_none_or(|(_, earlier)| earlier != revision),
            _ => false,
        };
        if is_throttled.get() || !is_due || panic::is_dead() {
            return;
        }
        let before = last_seen();
        if untrack(|| update(page)) {
            if last_seen() != before {
                let mut addresses = replaced_here();
                addresses.insert(0, before);
                addresses.truncate(MAX_REPLACED);
                replaced.set_value((entry::id(), addresses));
            }
            written.set_value(Some((change, revision)));
            is_throttled.set(true);
            set_timeout(move || is_throttled.set(false), MIN_INTERVAL);
        }
    });
    // A click may replace the run before the URL changes, and `hashchange` is too late to update the old entry.
    for event in ["click", "hashchange", "pagehide"] {
        dom::listen_first(&window(), event, move |_: web_sys::Event| {
            let is_behind = |(change, revision)| match page.read(|model| model.pace.clone()) {
                Pace::Still => change != changes.get_untracked(),
                _ => revision != page.read(Model::revision),
            };
            // A reload keeps the URL with which it began, although updates may have followed since.
            let mut outdated = if event == "pagehide" { replaced_here() } else { Vec::new() };
            if written.get_value().is_some_and(is_behind) {
                outdated.push(last_seen());
            }
            untrack(|| note_newer(page, outdated));
        });
    }
}

/// Notes the open protocol's address as the replacement of the `outdated` ones of its history entry.
fn note_newer(page: Page, mut outdated: Vec<String>) {
    let Some(id) = page.read(open_id) else { return };
    outdated.retain(|address| matches!(parse(address), Route::Protocol(route) if route.id == id));
    if !outdated.is_empty()
        && page.screen().is_session()
        && !page.host.is_waiting()
        && let Some(key) = note_key(id)
        && let Some((newer, _)) = current_address(page)
    {
        outdated.push(Route::Protocol(newer).to_fragment());
        storage::set_setting(&key, &outdated.join(" "));
    }
}

/// Returns the key of the current history entry's note on the protocol `id`. Another entry may have the same address.
fn note_key(id: &str) -> Option<Key> {
    Some(NEWER_ADDRESS.of(&[id, "/", &entry::id()?].concat()))
}

/// Forgets the current history entry's note on the protocol `id`, and returns the replacement of the URL in it.
fn take_newer(id: &str) -> Option<Route> {
    let key = note_key(id)?;
    let (note, now) = (storage::setting(&key)?, fragment());
    storage::forget_setting(&key);
    let (outdated, newer) = note.rsplit_once(' ')?;
    outdated.split(' ').any(|address| address == now).then(|| parse(newer))
}

/// Returns the route to open for `route`, which is a newer one if the user has returned to an outdated history entry.
pub(super) fn up_to_date(route: ProtocolRoute) -> ProtocolRoute {
    match take_newer(&route.id) {
        Some(Route::Protocol(newer)) if entry::is_revisited() => {
            write(&Route::Protocol(newer.clone()), true);
            newer
        }
        _ => route,
    }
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
        take_newer(id);
        if entry::id().is_none() {
            entry::mark_visited();
        }
        write_address(page, &now, true);
    }
    is_own
}

/// Writes the open protocol's address to the current history entry or a new one. `now` is the route that the
/// URL holds.
pub(super) fn write_address(page: Page, now: &Route, is_same_entry: bool) {
    let Some((wanted, is_too_long)) = current_address(page) else { return };
    let wanted = Route::Protocol(wanted);
    if *now == wanted {
        return;
    }
    write(&wanted, is_same_entry);
    if is_too_long {
        page.change(|model| model.notice(say!("lab.address-too-long").to_owned()));
    }
}

/// Returns the open protocol's address, and whether it omits the run because that is too long.
fn current_address(page: Page) -> Option<(ProtocolRoute, bool)> {
    let route = page.read(address::shortest)?;
    Some(match address::is_too_long(&route) {
        true => (ProtocolRoute::bare(&route.id), true),
        false => (ProtocolRoute { is_presented: page.is_projected.get_untracked(), ..route }, false),
    })
}

fn open_id(model: &Model) -> Option<&'static str> {
    model.run_heading().filter(|_| model.features().has_address).map(|heading| heading.id)
}

/// Stores which protocol the Lab showed last, or that it showed something else.
fn remember_protocol(page: Page) {
    let shown = page.part(open_id);
    follow(move || {
        // The memo may be one round of effects behind the model.
        shown.with(|_| ());
        let id = page.read(open_id).unwrap_or_default();
        let is_lab = page.screen() == Screen::Session(Form::Lab) && !page.read(Model::features).is_task;
        if is_lab && page.host.last_protocol.get_untracked() != id {
            storage::set_setting(&LAST_PROTOCOL, id);
            page.host.last_protocol.set(id.to_owned());
        }
    });
}
