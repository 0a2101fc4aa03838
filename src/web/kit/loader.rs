//! The page's end of `www/loader.js`, which fetches and compiles modules, and shows long waits and failures.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Calls one of its functions. `None` in a document without it, as that of the WebAssembly tests.
fn call(name: &str, arguments: &[&str]) -> Option<JsValue> {
    let loader = Reflect::get(&js_sys::global(), &"lightconeLoader".into()).ok()?;
    let function: Function = Reflect::get(&loader, &name.into()).ok()?.dyn_into().ok()?;
    function.apply(&loader, &arguments.iter().copied().map(JsValue::from).collect::<Array>()).ok()
}

/// Loads the chunks of a split point. The promise is never rejected: after a failure the visitor is offered *Try again*.
pub fn load(point: &str) -> Promise {
    Promise::resolve(&call("load", &[point]).unwrap_or_default())
}

/// Takes the progress bar or the failure off the screen.
pub fn dismiss() {
    call("dismiss", &[]);
}

/// Reloads with a notice if the site was deployed anew, since its workers then no longer fit this page's modules.
pub fn check_build() {
    call("checkBuild", &[]);
}

/// The compiled chunks of a split point that is loaded, for a worker.
pub fn chunks(point: &str) -> JsValue {
    call("chunks", &[point]).unwrap_or_default()
}

/// The promise of the judge's compiled module.
pub fn judge() -> Promise {
    Promise::resolve(&call("judge", &[]).unwrap_or_default())
}

/// Whether nothing is to be fetched before it is needed.
pub fn is_thrifty() -> bool {
    call("isThrifty", &[]).is_none_or(|it| it.is_truthy())
}

/// Waits for the other screens' modules, and returns whether the judge's is among them. `None` after a failure.
pub async fn rest() -> Option<bool> {
    JsFuture::from(Promise::resolve(&call("rest", &[])?)).await.ok()?.as_bool()
}

/// The promise of a response, if this address was requested before the program ran. It is given once.
pub fn early(address: &str) -> Option<Promise> {
    call("early", &[address])?.dyn_into().ok()
}
