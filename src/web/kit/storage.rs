//! Persists the session in browser storage. Each tab has its own record, so a reload loses nothing and tabs
//! never overwrite each other.
//!
//! A tab keeps its ID in session storage, and holds a lock with that name while it is open. A new tab adopts
//! the latest session that no open tab holds. An unreadable record is moved to a backup key rather than
//! deleted. If storage is full or blocked, the record goes into the browser's history entry, which survives a
//! reload. Must not depend on the session's format, which is opaque text here.

mod results;
pub(crate) mod site;
mod writes;

use std::cell::RefCell;
use std::collections::BTreeMap;

use lightcone_app::storage_keys::{
    CRASH_NOTE, Family, Key, LINK_SESSION, NAMESPACE, SESSION, Scope, TAB_ID, UNREADABLE_SESSION,
};
use lightcone_engine::base::Sort;
use lightcone_words::fnv;
use wasm_bindgen::JsCast;
use web_sys::Storage;

pub(crate) use self::results::track_results;
use self::site::SITE;
use self::writes::{Area, write};
pub(crate) use self::writes::{is_full, resume};
use crate::kit::prelude::*;
use crate::kit::{dom, entry, frame, locks, scorm};

/// Key prefix of session records, followed by the tab's ID. Each tab's lock has the same name as its record.
const RECORD: &str = SESSION.row.start;
/// Prefix of the tab ID for a page that runs in an iframe.
const OF_FRAME: &str = "frame-";
/// Marks the ID of an isolated frame, which ends with this text, a hash of the frame's URL, and its
/// position.
const ISOLATED: &str = "-at-";
/// Key prefix of sessions that were opened from a link, followed by a hash of the link.
const OF_LINK: &str = LINK_SESSION.row.start;
/// Key prefix of the backups of unreadable session records.
const ASIDE: &str = UNREADABLE_SESSION.row.start;
/// Session storage key of the tab's ID.
const TAB: &str = TAB_ID.row.start;
/// Session storage key of the crash note that a panic leaves for the next page load.
const BUG: &str = CRASH_NOTE.row.start;
/// Number of recent session records retained. Older ones are deleted unless their tab is still open.
const MAX_RECORDS: usize = 16;

thread_local! {
    /// A signal that fires when another tab writes to browser storage.
    static WRITTEN: ArcRwSignal<()> = {
        dom::listen(&window(), "storage", |_: web_sys::Event| WRITTEN.with(|written| written.set(())));
        ArcRwSignal::new(())
    };
    static RECORD_NAME: RefCell<Option<String>> = const { RefCell::new(None) };
    /// The prefix of every setting's storage key.
    static SETTINGS: String = [NAMESPACE, &scorm::learner_scope()].concat();
    /// The part of a storage key, after `SETTINGS`, that identifies the current SCORM attempt.
    static ATTEMPT: RefCell<String> = RefCell::new(scorm::attempt_scope());
    /// The suffix of per-tab storage keys, which separates several embedded frames on one page.
    static OF_EMBEDDED: String =
        if frame::is_embedded() && !scorm::is_package() { tab_name() + &frame_position() } else { String::new() };
}

/// Returns the suffix that separates the keys of frames with the same URL. A SCORM package needs none.
fn frame_position() -> String {
    if scorm::is_package() { String::new() } else { frame::position() }
}

/// Returns the storage key of this tab's ID, without [`frame_position`]. The iframes of a page share session
/// storage, so their keys include their URLs.
fn tab_name() -> String {
    match frame::is_framed() {
        true => format!("{TAB}-{}", window().location().href().unwrap_or_default()),
        false => TAB.to_owned(),
    }
}

/// The saved state that a tab finds on startup.
#[derive(Debug, Default)]
pub(crate) struct StartupState {
    /// The previously saved session, if any.
    pub record: Option<Record>,
    /// The crash note, if the previous page load ended in a panic.
    pub bug: Option<BugNote>,
}

/// A saved session with its metadata.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Record {
    /// The time of saving, in milliseconds since the Unix epoch. Used to find the latest record.
    pub at: f64,
    /// Whether the session's tab closed normally. Used only if Web Locks are unavailable.
    pub is_closed: bool,
    /// The link from which the session was opened, or an empty string.
    pub link: String,
    /// The serialised session.
    pub text: String,
}

/// A note about a panic, saved for the next page load.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct BugNote {
    /// The number of panics in a row. The count resets when the app successfully handles a UI message.
    pub times: u32,
    /// The number of the last simulation step (turn) that completed before the panic.
    pub turn: u64,
}

impl Record {
    fn write(&self) -> String {
        let closed = if self.is_closed { "closed" } else { "open" };
        format!("{}\n{closed}\n{}\n{}", self.at, self.link, self.text)
    }

    fn read(stored: &str) -> Option<Self> {
        let mut parts = stored.splitn(4, '\n');
        let at = parts.next()?.parse().ok()?;
        let is_closed = parts.next()? == "closed";
        Some(Self { at, is_closed, link: parts.next()?.to_owned(), text: parts.next()?.to_owned() })
    }
}

/// Assigns this browser tab its ID and loads its saved state.
///
/// A new tab normally takes over the session of a closed tab. Set `brings_link` to prevent that when the URL
/// is a shared link with its own content.
///
/// An embedded frame, or a frame that opens the Lab (`opens_lab`), is isolated: it shares sessions only with
/// frames of the same URL, so that a teacher's example does not appear in the exercise on the next page.
/// Frames with the same URL on one page are told apart by their positions.
pub(crate) async fn find(brings_link: bool, opens_lab: bool) -> StartupState {
    let tab = tab_name() + &frame_position();
    let is_isolated = frame::is_framed() && !scorm::is_package() && (opens_lab || frame::is_embedded());
    let of_url = format!("{ISOLATED}{:016x}", checksum(&tab_name()));
    let suffix = if is_isolated { of_url.clone() + &frame_position() } else { String::new() };
    let fresh_name = || fresh_name() + &suffix;
    let here = entry::item(RECORD).and_then(|stored| Record::read(&stored));
    let (Some(local), Some(own)) = (local(), own()) else {
        return StartupState { record: here, ..StartupState::default() };
    };
    let mut found = StartupState { bug: bug_note(&own), ..StartupState::default() };
    let (name, record) = match own.get_item(&tab).ok().flatten().map(|tab| format!("{RECORD}{tab}")) {
        Some(name) => {
            let record = local.get_item(&name).ok().flatten();
            match locks::take(&name).await {
                // A duplicated tab starts from the original's state and continues independently.
                Some(false) => (fresh_name(), record),
                Some(true) | None => (name, record),
            }
        }
        None if brings_link && !is_isolated => (fresh_name(), None),
        None => match adopt(&local, &suffix).await {
            Some((name, record)) => (name, Some(record)),
            None if is_isolated => (fresh_name(), of_moved_frame(&local, &of_url).await),
            None => (fresh_name(), None),
        },
    };
    locks::take(&name).await;
    write(&own, &tab, name.strip_prefix(RECORD).unwrap_or_default());
    found.record = record.map(|stored| {
        // Treat a malformed record as session text, so that the caller validates it like any other.
        let unreadable = || Record { at: 0.0, is_closed: true, link: String::new(), text: stored.clone() };
        Record::read(&stored).unwrap_or_else(unreadable)
    });
    // The storage was full when the tab was reloaded.
    if let Some(here) = here.filter(|here| found.record.as_ref().is_none_or(|record| record.at < here.at)) {
        found.record = Some(here);
    }
    RECORD_NAME.set(Some(name));
    prune(&local).await;
    found
}

/// Returns whether the browser denies this page access to local or session storage.
pub(crate) fn is_blocked() -> bool {
    local().is_none() || own().is_none()
}

/// Returns whether the page is also open in another tab. Iframes do not count as tabs.
pub(crate) async fn is_open_in_other_tab() -> bool {
    let own = RECORD_NAME.with_borrow(Clone::clone);
    let is_tab = |held: &String| {
        held.strip_prefix(RECORD).is_some_and(|name| !name.starts_with(OF_FRAME))
            && own.as_ref() != Some(held)
    };
    !frame::is_framed() && locks::held().await.iter().any(is_tab)
}

/// Returns whether this tab's session is saved in the browser history because storage was full or blocked.
pub(crate) fn has_record_in_history() -> bool {
    entry::item(RECORD).is_some()
}

/// Takes over the most recently saved session that no open browser tab is using. Returns its storage key and
/// stored text. `suffix` is the end of an isolated frame's ID, and is empty for any other page.
async fn adopt(local: &Storage, suffix: &str) -> Option<(String, String)> {
    for (name, stored) in records(local) {
        if name.find(ISOLATED).and_then(|at| name.get(at..)).unwrap_or_default() != suffix {
            continue;
        }
        let is_free = match locks::take(&name).await {
            Some(is_free) => is_free,
            None => Record::read(&stored).is_none_or(|record| record.is_closed),
        };
        if is_free {
            return Some((name, stored));
        }
    }
    None
}

/// Returns a copy of the latest session of a closed frame with the same URL in any position, so that editing
/// the host page loses no work. `of_url` is the part of a frame's ID that depends on its URL.
async fn of_moved_frame(local: &Storage, of_url: &str) -> Option<String> {
    let held = locks::held().await;
    let found = records(local).into_iter().find(|(name, _)| name.contains(of_url) && !held.contains(name));
    found.map(|(_, stored)| stored)
}

/// Returns the key and value of every session record, newest first.
fn records(local: &Storage) -> Vec<(String, String)> {
    let names = (0..local.length().unwrap_or(0)).filter_map(|place| local.key(place).ok().flatten());
    let mut found = BTreeMap::new();
    for name in names.filter(|name| name.starts_with(RECORD)) {
        if let Some(stored) = local.get_item(&name).ok().flatten() {
            let at = Record::read(&stored).map_or(0.0, |record| record.at);
            // Sort by the zero-padded time, then by name.
            found.insert(format!("{:016} {name}", at as u64), stored);
        }
    }
    let bare =
        |ordered: String| ordered.split_once(' ').map_or_else(String::new, |(_, name)| name.to_owned());
    found.into_iter().rev().map(|(ordered, stored)| (bare(ordered), stored)).collect()
}

/// Deletes the records of closed tabs beyond the newest `MAX_RECORDS`, so that old sessions do not fill the
/// storage.
async fn prune(local: &Storage) {
    let all = records(local);
    if all.len() <= MAX_RECORDS {
        return;
    }
    let held = locks::held().await;
    for (name, _) in all.into_iter().skip(MAX_RECORDS).filter(|(name, _)| !held.contains(name)) {
        let _ = local.remove_item(&name);
    }
}

/// Saves this tab's session. If the write fails, the old record stays intact and the session goes into the
/// history entry, so it survives a reload.
pub(crate) fn keep(link: &str, text: String, is_closed: bool) {
    let record = Record { at: js_sys::Date::now(), is_closed, link: link.to_owned(), text }.write();
    let Some(local) = local() else { return entry::set_item(RECORD, &record) };
    let Some(name) = RECORD_NAME.with_borrow(Clone::clone) else { return };
    if !write(&local, &name, &record) {
        return entry::set_item(RECORD, &record);
    }
    if entry::item(RECORD).is_some() {
        entry::set_item(RECORD, "");
    }
    writes::retry();
}

/// Removes this tab's unreadable record and saves `text` under a backup key, replacing the tab's previous
/// backup.
pub(crate) fn set_aside(text: &str) {
    let Some(local) = local() else { return };
    let name = RECORD_NAME.with_borrow(Clone::clone).unwrap_or_default();
    let _ = local.remove_item(&name);
    let tab = name.strip_prefix(RECORD).unwrap_or_default();
    write(&local, &format!("{ASIDE}{tab}"), text);
}

/// Saves a session that was opened from `link`, so that opening the link again resumes it. The oldest such
/// sessions are evicted.
pub(crate) fn keep_of_link(link: &str, text: &str) {
    let Some(local) = local() else { return };
    let stored = format!("{:015}\n{text}", js_sys::Date::now() as u64);
    if !write(&local, &link_name(link), &stored) {
        return;
    }
    let names = (0..local.length().unwrap_or(0)).filter_map(|place| local.key(place).ok().flatten());
    let kept = names.filter(|name| name.starts_with(OF_LINK));
    let mut kept: Vec<(String, String)> =
        kept.filter_map(|name| Some((local.get_item(&name).ok()??, name))).collect();
    // Each value starts with a zero-padded time, so this sorts by age.
    kept.order();
    let many = kept.len().saturating_sub(MAX_RECORDS);
    for (_, name) in kept.into_iter().take(many) {
        let _ = local.remove_item(&name);
    }
}

/// Returns the saved session that was opened from `link`, if it is still stored.
pub(crate) fn of_link(link: &str) -> Option<String> {
    let stored = local()?.get_item(&link_name(link)).ok()??;
    stored.split_once('\n').map(|(_, text)| text.to_owned())
}

/// Deletes the saved session that was opened from `link`.
pub(crate) fn forget_of_link(link: &str) {
    if let Some(local) = local() {
        let _ = local.remove_item(&link_name(link));
    }
}

/// Returns a fixed-length storage key for `link`.
fn link_name(link: &str) -> String {
    format!("{OF_LINK}{:016x}", checksum(link))
}

fn checksum(text: &str) -> u64 {
    fnv::hash64(text.as_bytes())
}

/// Returns the storage area of `key`, and the full name under which the browser stores it.
fn locate(key: &Key) -> (Area, String) {
    let name = scope_prefix(key.row.scope) + &SITE.with_borrow(|site| site.name(key));
    match key.row.scope {
        Scope::Site | Scope::Learner | Scope::Attempt => (Area::Shared, name),
        Scope::Window => (Area::Tab, name),
        Scope::Tab => (Area::Tab, OF_EMBEDDED.with(|frame| name + frame)),
    }
}

fn scope_prefix(scope: Scope) -> String {
    match scope {
        Scope::Site | Scope::Window => NAMESPACE.to_owned(),
        Scope::Learner => SETTINGS.with(Clone::clone),
        Scope::Attempt | Scope::Tab => ATTEMPT.with_borrow(|attempt| SETTINGS.with(Clone::clone) + attempt),
    }
}

/// Runs `read` against the stored settings of another SCORM attempt, identified by `scope`, and then switches
/// back to the current attempt.
pub(crate) fn in_attempt<T>(scope: &str, read: impl FnOnce() -> T) -> T {
    let own = ATTEMPT.replace(scope.to_owned());
    let result = read();
    ATTEMPT.set(own);
    result
}

/// Returns a stored setting, such as the theme.
pub(crate) fn setting(key: &Key) -> Option<String> {
    let (area, name) = locate(key);
    area.get(&name).map(|stored| SITE.with_borrow(|site| site.decode(key, &stored)))
}

/// Stores a setting. If the browser rejects the write, the value lasts until the tab is closed.
pub(crate) fn set_setting(key: &Key, value: &str) {
    let (area, name) = locate(key);
    let value = SITE.with_borrow(|site| site.encode(key, value));
    let is_new = area.get(&name).as_ref() != Some(&value);
    site::before_write(key);
    area.set(&name, &value);
    if is_new {
        results::changed(key, &value);
    }
}

/// Removes a setting.
pub(crate) fn forget_setting(key: &Key) {
    let (area, name) = locate(key);
    area.forget(&name);
}

/// Makes the current effect run again when another tab writes to browser storage.
pub(crate) fn track_other_tabs() {
    WRITTEN.with(Track::track);
}

/// Returns the IDs of the stored keys of `family`, which must be shared by all tabs.
pub(crate) fn names(family: &Family) -> Vec<String> {
    names_after(family.row.scope, family.row.prefix())
}

/// Returns the names of the shared settings that start with `prefix`, with the prefix removed.
pub(crate) fn names_after(scope: Scope, prefix: &str) -> Vec<String> {
    let names = stored_names(&scope_prefix(scope));
    SITE.with_borrow(|site| {
        let own = [site.scope(), prefix].concat();
        let matching = names.iter().filter(|name| name.starts_with(prefix) || name.starts_with(&own));
        matching.filter_map(|name| Some(site.key_name(name)?.strip_prefix(prefix)?.to_owned())).collect()
    })
}

/// Returns the keys in local storage that begin with `start`, with that text removed.
fn stored_names(start: &str) -> Vec<String> {
    let all = local().map_or_else(entry::all, Into::into);
    let keys = all.dyn_ref::<js_sys::Object>().map(js_sys::Object::keys).unwrap_or_default();
    let mut keys: Vec<String> = keys.iter().filter_map(|key| key.as_string()).collect();
    for refused in writes::refused_keys() {
        if !keys.contains(&refused) {
            keys.push(refused);
        }
    }
    keys.iter().filter_map(|key| Some(key.strip_prefix(start)?.to_owned())).collect()
}

/// Records a panic for the next page load. Returns the number of consecutive panics.
pub(crate) fn note_bug(turn: u64) -> u32 {
    let Some(own) = own() else { return 1 };
    let times = bug_note(&own).map_or(0, |note| note.times).saturating_add(1);
    write(&own, BUG, &format!("{times} {turn}"));
    times
}

/// Clears the note about previous panics.
pub(crate) fn forget_bug() {
    if let Some(own) = own() {
        let _ = own.remove_item(BUG);
    }
}

/// Moves this tab's session to a backup key, so that the next page load starts afresh. Used when a panic
/// recurs immediately.
pub(crate) fn set_record_aside() {
    let name = RECORD_NAME.with_borrow(Clone::clone).unwrap_or_default();
    if let Some(text) = local().and_then(|local| local.get_item(&name).ok().flatten()) {
        set_aside(&text);
    }
}

fn bug_note(own: &Storage) -> Option<BugNote> {
    let note = own.get_item(BUG).ok().flatten()?;
    let (times, turn) = note.split_once(' ')?;
    Some(BugNote { times: times.parse().ok()?, turn: turn.parse().ok()? })
}

/// Returns the local storage, which all tabs share, or `None` if the browser denies access.
fn local() -> Option<Storage> {
    window().local_storage().ok().flatten()
}

/// Returns this tab's session storage, or `None` if the browser denies access.
fn own() -> Option<Storage> {
    window().session_storage().ok().flatten()
}

/// Generates a unique record key for this tab.
fn fresh_name() -> String {
    let mut bytes = [0; 8];
    // Without a random source, fall back to the time. Two tabs are unlikely to open at the same instant.
    let id = match getrandom::fill(&mut bytes) {
        Ok(()) => u64::from_le_bytes(bytes),
        Err(_) => (js_sys::Date::now() * 1_000.0) as u64,
    };
    let of_frame = if frame::is_framed() { OF_FRAME } else { "" };
    format!("{RECORD}{of_frame}{id:016x}")
}
