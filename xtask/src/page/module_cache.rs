//! Caches wasm-bindgen's output, so that editing a lesson or a style sheet does not rerun it.

use std::fs;
use std::path::Path;

use super::module::Module;
use crate::TaskResult;

/// Returns the cached wasm-bindgen output for the binary at `path`, or calls `make` if the binary has
/// changed.
///
/// # Errors
/// Returns any error from `make`. Failures to read or write the cache are ignored.
pub fn module(
    name: &'static str,
    path: &Path,
    make: impl FnOnce() -> TaskResult<Module>,
) -> TaskResult<Module> {
    let Ok(stamp) = fs::metadata(path).and_then(|it| Ok(format!("{} {:?}", it.len(), it.modified()?))) else {
        return make();
    };
    let cache = path.with_extension("bindgen");
    if let Some(module) = fs::read(&cache).ok().and_then(|kept| read(name, &stamp, &kept)) {
        return Ok(module);
    }
    let module = make()?;
    let head = serde_json::json!([stamp, module.script, module.types]).to_string();
    // Write and then rename, because `serve` and trunk may run at the same time.
    let partial = path.with_extension(format!("bindgen-{}", std::process::id()));
    let written = fs::write(&partial, [head.as_bytes(), b"\n", &module.wasm].concat());
    if written.and_then(|()| fs::rename(&partial, cache)).is_err() {
        let _absent = fs::remove_file(partial);
    }
    Ok(module)
}

/// Parses a cache file: a JSON header line followed by the module's bytes. Returns `None` if it is malformed
/// or does not match `stamp`.
fn read(name: &'static str, stamp: &str, kept: &[u8]) -> Option<Module> {
    let end = kept.iter().position(|byte| *byte == b'\n')?;
    let [of, script, types]: [String; 3] = serde_json::from_slice(&kept[..end]).ok()?;
    (of == stamp).then(|| Module { name, wasm: kept[end + 1..].to_vec(), script, types, unoptimised: None })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cached_module_is_reused_unless_stale_or_damaged() {
        let folder = crate::shell::Scratch::new("module-cache").expect("a folder");
        let path = folder.0.join("page.wasm");
        let made = |text: &str| {
            let (wasm, script) = (format!("\0\n{text}").into_bytes(), format!("a\n{text}"));
            let make = || Ok(Module { name: "page", wasm, script, types: text.into(), unoptimised: None });
            module("page", &path, make).map(|it| (it.wasm, it.script, it.types)).expect("a module")
        };
        fs::write(&path, "one").expect("a file");
        let first = made("first");
        assert_eq!(made("second"), first);
        fs::write(&path, "another").expect("a file");
        assert_eq!(made("third").2, "third");
        fs::write(path.with_extension("bindgen"), "damaged").expect("a file");
        assert_eq!(made("fourth").2, "fourth");
    }
}
