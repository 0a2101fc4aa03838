//! Builds the npm package of the JavaScript API from the page's WebAssembly module and type definitions, with
//! an entry point for Node.

use super::{hashed, licences, project_file};
use crate::TaskResult;
use crate::page::files::Files;
use crate::page::module::Program;
use crate::page::split::{LESSONS, is_needed_by};

/// Header of the type definitions. The exported class uses `[Symbol.dispose]`, which TypeScript's default
/// libraries lack.
const TYPES_HEAD: &str = "/// <reference lib=\"esnext.disposable\" />\n";

/// Returns the files of the npm tarball, under `package/` as npm expects.
pub fn package(site: &Files) -> TaskResult<Files> {
    let mut files = licences()?;
    let program = Program { script: "bindings.js".to_owned(), wasm: "./lightcone.wasm".to_owned() };
    files.put("lightcone.js", program.entry(&[]));
    files.put(&program.script, site.text(hashed(site, "lightcone", "js")?)?);
    // Embed the chunks in the module, because users of bundlers copy only this one file.
    let mut module = site.0[hashed(site, "lightcone", "wasm")?].clone();
    for (_, chunk) in site.0.iter().filter(|(name, _)| is_needed_by(LESSONS, name)) {
        module.extend(chunk_section(chunk));
    }
    files.0.insert("lightcone.wasm".to_owned(), module);
    files.put("lightcone.d.ts", TYPES_HEAD.to_owned() + &site.text("lightcone.d.ts")?);
    files.put("node.js", include_str!("npm/node.js").to_owned());
    files.put("README.md", include_str!("npm/README.md").to_owned());
    files.put("package.json", manifest(&project_file("Cargo.toml")?)?);
    Ok(Files(files.0.into_iter().map(|(name, content)| (format!("package/{name}"), content)).collect()))
}

/// Wraps a code chunk in the WebAssembly custom section from which `www/linker.js` loads it.
fn chunk_section(chunk: &[u8]) -> Vec<u8> {
    let content = [b"\x05chunk", chunk].concat();
    // A size in LEB128, padded to five bytes.
    let size = (0..5).map(|place| ((content.len() >> (7 * place)) as u8 & 0x7f) | (u8::from(place < 4) << 7));
    [0].into_iter().chain(size).chain(content.iter().copied()).collect()
}

fn manifest(cargo_toml: &str) -> TaskResult<String> {
    let mut package = cargo_toml.lines().skip_while(|line| *line != "[workspace.package]");
    let version = package
        .find_map(|line| line.strip_circumfix("version = \"", '"'))
        .ok_or("Cargo.toml has no `version` below `[workspace.package]`.")?;
    let fields = [("$VERSION", version), ("$LICENSE", env!("CARGO_PKG_LICENSE"))];
    // Use a text template, because the order of the conditions in `exports` matters and `serde_json` sorts
    // keys.
    let template = include_str!("npm/manifest.json").to_owned();
    Ok(fields.iter().fold(template, |text, (name, value)| text.replace(name, value)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wasm_custom_section_starts_with_its_size_and_name() {
        let section = chunk_section(&[7; 200]);
        assert_eq!(section[..13], *b"\0\xce\x81\x80\x80\0\x05chunk\x07");
    }

    #[test]
    fn npm_version_is_the_version_of_the_root_crate() {
        let text = manifest(&project_file("Cargo.toml").unwrap()).unwrap();
        let manifest: serde_json::Value = serde_json::from_str(&text).unwrap();
        let entry = format!("name = \"lightcone\"\nversion = {}\n", manifest["version"]);
        assert!(project_file("Cargo.lock").unwrap().contains(&entry), "{entry}");
    }
}
