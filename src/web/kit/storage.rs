//! The session between two visits: one record a tab in the browser's storage, so that nothing is lost on reload
//! and two tabs never overwrite each other.
//!
//! A tab has an identity in its own session storage, and a lock of that name for as long as it is open. A new
//! tab adopts the last session that no open tab holds. What cannot be read is set aside under another name,
//! never thrown away. Where the storage is full or refused, the record is kept in the browser's history, which outlives a
//! reload. Must not know what a session is: it is text here.

mod writes;

use std::cell::RefCell;
use std::collections::BTreeMap;

use lightcone_engine::base::Sort;
use wasm_bindgen::JsCast;
use web_sys::Storage;

pub use self::writes::is_full;
use self::writes::{Area, write};
use crate::kit::prelude::window;
use crate::kit::{entry, frame, locks, scorm};

/// The records, each behind the identity of its tab. The locks have the same names.
const RECORD: &str = "lightcone-session-";
/// How the name of a record goes on whose tab is a frame of another page.
const OF_FRAME: &str = "frame-";
/// Sessions that were opened from a link, behind a short name of it.
const OF_LINK: &str = "lightcone-link-";
/// Records that could not be read.
const ASIDE: &str = "lightcone-set-aside-";
/// The identity of a tab, in its own storage.
const TAB: &str = "lightcone-tab";
/// What a bug left for the next start, in the tab's own storage.
const BUG: &str = "lightcone-bug";
/// How many records are kept of tabs that are closed. The oldest go first.
const MAX_RECORDS: usize = 16;
/// How the names of the settings begin that all attempts of a learner share. Any other setting is work on one attempt.
const OF_LEARNER: [&str; 10] = [
    "theme",
    "single-keys",
    "form",
    "name",
    "student-number",
    "figure",
    "program-",
    "own-lesson-",
    "step-of-scene",
    "package-",
];

thread_local! {
    static RECORD_NAME: RefCell<Option<String>> = const { RefCell::new(None) };
    /// How the keys of settings begin.
    static SETTINGS: String = format!("lightcone-{}", scorm::learner_scope());
    /// What follows that in the keys of a learner's work.
    static ATTEMPT: RefCell<String> = RefCell::new(scorm::attempt_scope());
    /// How the keys of a tab's texts end, so that the embedded frames of one page do not share them.
    static OF_EMBEDDED: String =
        if frame::is_embedded() && !scorm::is_package() { tab_name() } else { String::new() };
}

/// The name under which this tab's identity is kept. The frames of a page share one storage, so that each has its
/// identity by what it was opened with.
fn tab_name() -> String {
    match frame::is_framed() {
        true => format!("{TAB}-{}", window().location().href().unwrap_or_default()),
        false => TAB.to_owned(),
    }
}

/// What a tab finds when it starts.
#[derive(Debug, Default)]
pub struct Found {
    /// Its record from last time.
    pub record: Option<Record>,
    /// Where it stood when a bug stopped it, if that is how it ended.
    pub bug: Option<BugNote>,
}

/// A session that is stored.
#[derive(Clone, Debug, PartialEq)]
pub struct Record {
    /// When it was stored, in milliseconds since 1970, to find the last one.
    pub at: f64,
    /// Whether its tab was closed properly. Believed only where the browser has no locks.
    pub is_closed: bool,
    /// The link that it was opened from, if it was opened from one.
    pub link: String,
    /// The session.
    pub text: String,
}

/// What a bug leaves for the next start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BugNote {
    /// How many bugs there were in a row without a good message between.
    pub times: u32,
    /// The last good turn.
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

/// Gives this tab its identity, and finds what it left last time. A tab that `brings_link` adopts nobody's
/// session, since it shows what the link holds.
pub async fn find(brings_link: bool) -> Found {
    let tab = tab_name();
    writes::resume();
    let here = entry::item(RECORD).and_then(|stored| Record::read(&stored));
    let (Some(local), Some(own)) = (local(), own()) else {
        return Found { record: here, ..Found::default() };
    };
    let mut found = Found { bug: bug_note(&own), ..Found::default() };
    let (name, record) = match own.get_item(&tab).ok().flatten().map(|tab| format!("{RECORD}{tab}")) {
        Some(name) => {
            let record = local.get_item(&name).ok().flatten();
            match locks::take(&name).await {
                // A duplicated tab begins where the other stands, and goes on by itself.
                Some(false) => (fresh_name(), record),
                Some(true) | None => (name, record),
            }
        }
        None if brings_link => (fresh_name(), None),
        None => {
            adopt(&local).await.map_or_else(|| (fresh_name(), None), |(name, record)| (name, Some(record)))
        }
    };
    locks::take(&name).await;
    write(&own, &tab, name.strip_prefix(RECORD).unwrap_or_default());
    found.record = record.map(|stored| {
        // What is no record at all is still what was left here, and is judged as a session.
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

/// Whether the browser stores nothing for this page.
pub fn is_blocked() -> bool {
    local().is_none() || own().is_none()
}

/// Whether other tabs have the page open. Frames of other pages are not what a person would call tabs.
pub async fn is_elsewhere() -> bool {
    let own = RECORD_NAME.with_borrow(Clone::clone);
    let is_tab = |held: &String| {
        held.strip_prefix(RECORD).is_some_and(|name| !name.starts_with(OF_FRAME))
            && own.as_ref() != Some(held)
    };
    !frame::is_framed() && locks::held().await.iter().any(is_tab)
}

/// Whether this tab's record is in the browser's history, because the storage was full or refused.
pub fn has_record_in_history() -> bool {
    entry::item(RECORD).is_some()
}

/// The newest record that no open tab holds.
async fn adopt(local: &Storage) -> Option<(String, String)> {
    for (name, stored) in records(local) {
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

/// All records, newest first.
fn records(local: &Storage) -> Vec<(String, String)> {
    let names = (0..local.length().unwrap_or(0)).filter_map(|place| local.key(place).ok().flatten());
    let mut found = BTreeMap::new();
    for name in names.filter(|name| name.starts_with(RECORD)) {
        if let Some(stored) = local.get_item(&name).ok().flatten() {
            let at = Record::read(&stored).map_or(0.0, |record| record.at);
            // Ordered by the time first, in as many digits for each, and by the name where times are equal.
            found.insert(format!("{:016} {name}", at as u64), stored);
        }
    }
    let bare =
        |ordered: String| ordered.split_once(' ').map_or_else(String::new, |(_, name)| name.to_owned());
    found.into_iter().rev().map(|(ordered, stored)| (bare(ordered), stored)).collect()
}

/// Forgets the oldest records of closed tabs when there are too many, so that tabs that were closed years ago do
/// not fill the storage.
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

/// Stores this tab's session. If the browser refuses, what was stored before is still there, and a reload finds the session.
pub fn keep(link: &str, text: String, is_closed: bool) {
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

/// Puts a record that could not be read under another name. What was set aside before gives way to it.
pub fn set_aside(text: &str) {
    let Some(local) = local() else { return };
    let name = RECORD_NAME.with_borrow(Clone::clone).unwrap_or_default();
    let _ = local.remove_item(&name);
    let tab = name.strip_prefix(RECORD).unwrap_or_default();
    write(&local, &format!("{ASIDE}{tab}"), text);
}

/// Stores where a session stands that was opened from a link, so that the link leads there again. The oldest go first.
pub fn keep_of_link(link: &str, text: &str) {
    let Some(local) = local() else { return };
    let stored = format!("{:015}\n{text}", js_sys::Date::now() as u64);
    if !write(&local, &link_name(link), &stored) {
        return;
    }
    let names = (0..local.length().unwrap_or(0)).filter_map(|place| local.key(place).ok().flatten());
    let kept = names.filter(|name| name.starts_with(OF_LINK));
    let mut kept: Vec<(String, String)> =
        kept.filter_map(|name| Some((local.get_item(&name).ok()??, name))).collect();
    // The time stands first, in as many digits for each.
    kept.order();
    let many = kept.len().saturating_sub(MAX_RECORDS);
    for (_, name) in kept.into_iter().take(many) {
        let _ = local.remove_item(&name);
    }
}

/// Where the session stood that was opened from a link, if it is still kept.
pub fn of_link(link: &str) -> Option<String> {
    let stored = local()?.get_item(&link_name(link)).ok()??;
    stored.split_once('\n').map(|(_, text)| text.to_owned())
}

/// Forgets where the session stood that was opened from a link.
pub fn forget_of_link(link: &str) {
    if let Some(local) = local() {
        let _ = local.remove_item(&link_name(link));
    }
}

/// A short name for a link of any length.
fn link_name(link: &str) -> String {
    format!("{OF_LINK}{:016x}", checksum(link))
}

fn checksum(text: &str) -> u64 {
    text.bytes()
        .fold(0xcbf2_9ce4_8422_2325_u64, |sum, byte| (sum ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3))
}

fn setting_key(name: &str) -> String {
    let is_shared = OF_LEARNER.iter().any(|start| name.starts_with(start));
    let attempt = if is_shared { String::new() } else { ATTEMPT.with_borrow(Clone::clone) };
    SETTINGS.with(|start| [start, &attempt, name].concat())
}

/// Calls `read` with the settings of another attempt in place of this one's.
pub fn in_attempt<T>(scope: &str, read: impl FnOnce() -> T) -> T {
    let own = ATTEMPT.replace(scope.to_owned());
    let result = read();
    ATTEMPT.set(own);
    result
}

/// A small setting of this browser, such as the theme.
pub fn setting(name: &str) -> Option<String> {
    Area::Shared.get(&setting_key(name))
}

/// Stores a small setting, if the browser lets us; until the tab is closed where it does not.
pub fn set_setting(name: &str, value: &str) {
    Area::Shared.set(&setting_key(name), value);
}

/// Removes a setting.
pub fn forget_setting(name: &str) {
    Area::Shared.forget(&setting_key(name));
}

fn tab_key(name: &str) -> String {
    OF_EMBEDDED.with(|frame| setting_key(name) + frame)
}

/// A text of this tab alone, which outlives a reload.
pub fn of_tab(name: &str) -> Option<String> {
    Area::Tab.get(&tab_key(name))
}

/// Stores a text of this tab alone.
pub fn set_of_tab(name: &str, value: &str) {
    Area::Tab.set(&tab_key(name), value);
}

/// The names of the settings that begin with `prefix`, without it.
pub fn names(prefix: &str) -> Vec<String> {
    let all = local().map_or_else(entry::all, Into::into);
    let keys = all.dyn_ref::<js_sys::Object>().map(js_sys::Object::keys).unwrap_or_default();
    let mut keys: Vec<String> = keys.iter().filter_map(|key| key.as_string()).collect();
    for refused in writes::refused_keys() {
        if !keys.contains(&refused) {
            keys.push(refused);
        }
    }
    let start = setting_key(prefix);
    keys.iter().filter_map(|key| Some(key.strip_prefix(&start)?.to_owned())).collect()
}

/// Notes for the next start that a bug stopped this one, and says how many there were in a row.
pub fn note_bug(turn: u64) -> u32 {
    let Some(own) = own() else { return 1 };
    let times = bug_note(&own).map_or(0, |note| note.times).saturating_add(1);
    write(&own, BUG, &format!("{times} {turn}"));
    times
}

/// All is well again.
pub fn forget_bug() {
    if let Some(own) = own() {
        let _ = own.remove_item(BUG);
    }
}

/// Sets this tab's record aside, so that the next start begins afresh: for a bug that comes back at once.
pub fn set_record_aside() {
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

/// The storage that all tabs share. A browser may forbid even to ask for it.
fn local() -> Option<Storage> {
    window().local_storage().ok().flatten()
}

/// The storage of this tab alone.
fn own() -> Option<Storage> {
    window().session_storage().ok().flatten()
}

/// A name that no other tab has.
fn fresh_name() -> String {
    let mut bytes = [0; 8];
    // Without chance the time must do: two tabs that open in the same microsecond are one person's mistake.
    let id = match getrandom::fill(&mut bytes) {
        Ok(()) => u64::from_le_bytes(bytes),
        Err(_) => (js_sys::Date::now() * 1_000.0) as u64,
    };
    let of_frame = if frame::is_framed() { OF_FRAME } else { "" };
    format!("{RECORD}{of_frame}{id:016x}")
}
