//! Fetches the site's Markdown and plain text files on demand, and caches them.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::time::Duration;

use lightcone_course::lesson::sanitize;
use lightcone_formats::text::Decoded;
use pulldown_cmark::{Event, HeadingLevel, Options, Tag, TagEnd, html};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

use crate::kit::loader::Urgency;
use crate::kit::prelude::*;
use crate::kit::split::SplitPoint;
use crate::kit::words::say;
use crate::kit::{decoding, loader};

/// Delay before a failed fetch is retried.
const RETRY_AFTER: Duration = Duration::from_secs(1);

/// The files from which the sandbox takes its example programs. A protocol has a file under `examples/` if its
/// lesson's programs are tailored to that lesson's diagrams.
pub(crate) const GALLERY: [&str; 7] = [
    "examples/gossip.md",
    "examples/crdts.md",
    "lessons/ntp.md",
    "examples/chain.md",
    "examples/paxos.md",
    "lessons/zab.md",
    "examples/lab.md",
];

thread_local! {
    static KEPT: RefCell<BTreeMap<String, String>> = RefCell::default();
    /// The path and the reason of the last failure that leaves open whether the requested file exists.
    static OUTAGE: RefCell<Option<(String, String)>> = const { RefCell::new(None) };
}

/// Waits until the Markdown parser has loaded.
pub(crate) async fn load_parser() {
    if !sanitize::has_parser() {
        SplitPoint::Panels.load().await;
    }
}

/// Fetches a text file by its path relative to the page, preferring its translation. A failed request is
/// retried once.
///
/// # Errors
///
/// If the retry also fails or the file is not text, returns the reason as a sentence without a full stop.
pub(crate) async fn fetch(path: &str) -> Result<String, String> {
    fetch_with(path, Urgency::Awaited).await
}

async fn fetch_with(path: &str, urgency: Urgency) -> Result<String, String> {
    if let Some(text) = KEPT.with_borrow(|kept| kept.get(path).cloned()) {
        return Ok(text);
    }
    let first = match translation_of(path, urgency).await {
        Some(text) => Ok(text),
        None => load(path, urgency).await,
    };
    let text = match first {
        Ok(text) => text,
        Err(_) => {
            sleep(RETRY_AFTER).await;
            load(path, urgency).await.map_err(|why| say!("load.failed", place = path, why))?
        }
    };
    keep(path, &text)
}

/// Checks that the file fetched from `path` is text, and caches it.
fn keep(path: &str, file: &Decoded<'_>) -> Result<String, String> {
    let text = file.checked().map_err(|why| say!("load.failed", place = path, why))?;
    KEPT.with_borrow_mut(|kept| kept.insert(path.to_owned(), text.clone()));
    Ok(text)
}

/// Fetches an optional text file. An HTML response counts as missing, because some servers return the main
/// page for any unknown path. Returns `Some(Err(_))` if the file exists but is not text.
pub(crate) async fn fetch_optional(path: &str) -> Option<Result<String, String>> {
    if let Some(text) = KEPT.with_borrow(|kept| kept.get(path).cloned()) {
        return Some(Ok(text));
    }
    let text = match translation_of(path, Urgency::Awaited).await {
        Some(text) => text,
        None => load_if_there(path, Urgency::Awaited).await?,
    };
    Some(keep(path, &text))
}

/// Like [`fetch_optional`], but offers *Try again* until the server has said whether the file exists.
pub(crate) async fn fetch_optional_with_retries(path: &str) -> Option<Result<String, String>> {
    loop {
        let file = fetch_optional(path).await;
        match OUTAGE.with_borrow_mut(|last| last.take_if(|(place, _)| place == path)) {
            Some((_, why)) if file.is_none() => loader::offer_retry(loader::Download::Lesson, &why).await,
            _ => return file,
        }
    }
}

/// Fetches the given files one at a time, stopping at the first failure. Returns whether all succeeded.
pub(crate) async fn prefetch(paths: Vec<String>) -> bool {
    for place in paths {
        if fetch_with(&place, Urgency::Background).await.is_err() {
            return false;
        }
    }
    true
}

/// Returns and forgets the last failure of the network or the server, as a sentence without a full stop. After
/// one, an optional file that seemed to be missing may exist after all.
pub(crate) fn take_outage() -> Option<String> {
    OUTAGE.take().map(|(_, why)| why)
}

async fn translation_of(path: &str, urgency: Urgency) -> Option<Decoded<'static>> {
    load_if_there(&(crate::kit::language::folder()? + path), urgency).await
}

async fn load_if_there(path: &str, urgency: Urgency) -> Option<Decoded<'static>> {
    load(path, urgency)
        .await
        .ok()
        .filter(|file| !file.text.trim_start_matches('\u{feff}').trim_start().starts_with('<'))
}

async fn load(path: &str, urgency: Urgency) -> Result<Decoded<'static>, String> {
    let outage = |why: &str| {
        OUTAGE.set(Some((path.to_owned(), say!("load.failed", place = path, why))));
        why.to_owned()
    };
    let address = format!("{path}{}", build_query());
    let asked = loader::text(&address, urgency).unwrap_or_else(|| window().fetch_with_str(&address));
    let answer = JsFuture::from(asked).await.map_err(|_| outage(say!("load.no-answer")))?;
    let answer: Response = answer.unchecked_into();
    if !answer.ok() {
        let why = say!("load.status", status = answer.status());
        return Err(if matches!(answer.status(), 408 | 429 | 500..) { outage(&why) } else { why });
    }
    let buffer = JsFuture::from(answer.array_buffer().map_err(|_| say!("load.no-text"))?).await;
    Ok(decoding::decode_buffer(&buffer.map_err(|_| outage(say!("load.cut-off")))?))
}

/// Sleeps asynchronously for `time`.
pub(crate) async fn sleep(time: Duration) {
    let promise = js_sys::Promise::new(&mut |done, _| {
        set_timeout(move || drop(done.call0(&JsValue::NULL)), time);
    });
    let _ = JsFuture::from(promise).await;
}

/// Returns the cache-busting query string for this build, for files whose names do not change between builds.
pub(crate) fn build_query() -> String {
    let name = document().query_selector("meta[name=lightcone-build]").ok().flatten();
    name.and_then(|name| name.get_attribute("content")).map_or_else(String::new, |name| format!("?{name}"))
}

/// Converts Markdown to HTML for a dialog. It drops the title, which the dialog shows itself, and turns all
/// headings into `h3`.
///
/// The text may come from a translator, so it is sanitised like a lesson.
pub(crate) fn html(markdown: &str) -> String {
    let (first, rest) = markdown.split_once('\n').unwrap_or((markdown, ""));
    let is_titled = first.starts_with("# ") && !rest.contains("\n# ");
    let events = sanitize::marked_with(if is_titled { rest } else { markdown }, Options::ENABLE_TABLES)
        .into_iter()
        .map(|(event, _)| match event {
            Event::Start(Tag::Heading { id, classes, attrs, .. }) => {
                Event::Start(Tag::Heading { level: HeadingLevel::H3, id, classes, attrs })
            }
            Event::End(TagEnd::Heading(_)) => Event::End(TagEnd::Heading(HeadingLevel::H3)),
            other => other,
        });
    let mut out = String::new();
    html::push_html(&mut out, events);
    out
}
