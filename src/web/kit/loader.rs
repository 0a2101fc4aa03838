//! Bindings to `www/loader.js`, which fetches and compiles WebAssembly modules and displays progress and
//! errors.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Calls a function of `www/loader.js`. Returns `None` if the call fails or the loader is absent, as in the
/// WebAssembly tests.
fn call(name: &str, arguments: &[&str]) -> Option<JsValue> {
    let loader = Reflect::get(&js_sys::global(), &"lightconeLoader".into()).ok()?;
    let function: Function = Reflect::get(&loader, &name.into()).ok()?.dyn_into().ok()?;
    function.apply(&loader, &arguments.iter().copied().map(JsValue::from).collect::<Array>()).ok()
}

/// Loads the WebAssembly chunks of `point`, a part of the app that is loaded on demand. The promise never
/// rejects: after a failure, the user is offered *Try again*.
pub(crate) fn load(point: &str) -> Promise {
    Promise::resolve(&call("load", &[point]).unwrap_or_default())
}

/// A download that is not a split point's.
#[derive(Clone, Copy)]
pub(crate) enum Download {
    /// The interpreter, or the worker that checks programs for it.
    Interpreter,
    /// The lesson that the address names, or the list of the site's lessons.
    Lesson,
}

/// Tells the user why a download has failed, and waits until they press *Try again*. `why` is a sentence
/// without a full stop.
pub(crate) async fn offer_retry(download: Download, why: &str) {
    let what = match download {
        Download::Interpreter => "judge",
        Download::Lesson => "page",
    };
    let retried = call("offerRetry", &[what, &[why, "."].concat()]).unwrap_or_default();
    let _ = JsFuture::from(Promise::resolve(&retried)).await;
}

/// Repeats the failed downloads whose errors were hidden by [`dismiss`].
pub(crate) fn resume_dismissed() {
    call("resumeDismissed", &[]);
}

/// Hides the loader's progress bar or error message.
pub(crate) fn dismiss() {
    call("dismiss", &[]);
}

/// Checks whether the site has been redeployed since this page loaded and, if so, reloads with a notice.
/// Without the reload, new web workers would run a different build from the page.
pub(crate) fn check_build() {
    call("checkBuild", &[]);
}

/// Returns the compiled WebAssembly chunks of `point`, an on-demand part of the app, for passing to a web
/// worker. That part must already be loaded.
pub(crate) fn chunks(point: &str) -> JsValue {
    call("chunks", &[point]).unwrap_or_default()
}

/// Returns a promise of the judge's compiled WebAssembly module.
pub(crate) fn judge() -> Promise {
    Promise::resolve(&call("judge", &[]).unwrap_or_default())
}

/// Returns whether prefetching is disabled.
pub(crate) fn is_prefetch_disabled() -> bool {
    call("isThrifty", &[]).is_none_or(|it| it.is_truthy())
}

/// Waits until the WebAssembly code of the remaining screens has loaded. Returns `Some(true)` if that
/// included the exercise checker (judge), `Some(false)` if it did not, and `None` on failure.
pub(crate) async fn load_remaining() -> Option<bool> {
    JsFuture::from(Promise::resolve(&call("rest", &[])?)).await.ok()?.as_bool()
}

/// Whether the user is waiting for a download.
#[derive(Clone, Copy)]
pub(crate) enum Urgency {
    /// The user is offered *Try again* if the download stalls.
    Awaited,
    /// The download is a prefetch.
    Background,
}

/// Returns a promise of the response for the text file at `address`, or `None` if the loader is absent.
pub(crate) fn text(address: &str, urgency: Urgency) -> Option<Promise> {
    let function = match urgency {
        Urgency::Awaited => "text",
        Urgency::Background => "prefetchText",
    };
    call(function, &[address])?.dyn_into().ok()
}
