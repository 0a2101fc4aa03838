//! The page as one HTML file that opens from a `file:` address and makes no request.
//!
//! The style and the scripts of program and editor are inline. All other files are in a JSON block, gzipped and in Base64, from which
//! `www/single/files.js` answers `fetch`. Workers are classic scripts in blobs, since browsers start no module worker there.

use std::collections::BTreeMap;
use std::path::Path;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde_json::json;

use super::{archive, hashed};
use crate::page::files::Files;
use crate::page::optimise::Minifier;
use crate::page::{editor, html, texts};
use crate::{Done, tools};

/// The scripts that start workers, each with the stem of the module that it fetches. The page posts its own to `crew.js`.
const WORKERS: [(&str, Option<&str>); 3] =
    [("crew.js", None), ("judge.js", Some("judge")), ("reader.js", Some("reader"))];

/// The policy without the hashes. It allows no address outside the file.
const POLICY: &str =
    "default-src 'none'; img-src data: blob:; worker-src blob:; base-uri 'none'; form-action 'none'";

/// The starts of the tags that name other files, or the policy that allows those.
const REPLACED: [&str; 2] = ["<link ", "<meta http-equiv=\"Content-Security-Policy\""];

/// The single file of the built page in `folder`, whose uncompressed files are `files`.
pub fn html(folder: &Path, files: &Files) -> Done<String> {
    tools::node::install()?;
    let esbuild =
        Minifier::find().ok_or("esbuild is missing. Delete tests/browser/node_modules and try again.")?;
    let bundle = |module: &str| esbuild.bundle(folder, module);

    let mut workers = BTreeMap::new();
    for (name, stem) in WORKERS {
        let modules = Vec::from_iter(stem.map(|stem| hashed(files, stem, "wasm")).transpose()?);
        workers.insert(name, json!({ "script": bundle(&files.text(name)?)?, "files": modules }));
    }
    let is_fetched = |name: &str| ![".js", ".css", ".html", ".d.ts"].iter().any(|end| name.ends_with(end));
    let packed: BTreeMap<_, _> = (files.0.iter().filter(|(name, _)| is_fetched(name)))
        .map(|(name, content)| (name, BASE64_STANDARD.encode(archive::gzip(content))))
        .collect();

    let program = format!(
        "import * as program from \"./{}\"; globalThis.lightconeProgram = program;",
        hashed(files, "lightcone", "js")?
    );
    let scripts = [texts::source("single/files.js")?, texts::source("single/paste.js")?, program];
    let mut scripts = scripts.iter().map(|script| bundle(script)).collect::<Done<Vec<_>>>()?;
    scripts.push(files.text(editor::SCRIPT)?);
    let inline = Inline {
        style: files.text(hashed(files, "style", "css")?)?,
        icon: files.text("icon.svg")?,
        data: json!({ "files": packed, "workers": workers }).to_string(),
        scripts,
    };
    inline.into_page(&files.text("index.html")?)
}

/// What goes into the page's HTML.
struct Inline {
    style: String,
    icon: String,
    /// JSON.
    data: String,
    /// They run before the page's own.
    scripts: Vec<String>,
}

impl Inline {
    fn into_page(self, page: &str) -> Done<String> {
        // Browsers hash inline text after they have turned its line ends into `\n`.
        let [mut page, style] = [page, &self.style].map(|text| text.replace("\r\n", "\n"));
        let is_replaced = |tag: &str| REPLACED.iter().any(|start| tag.starts_with(start));
        let replaced = Vec::from_iter(html::tags(&page).filter(|tag| is_replaced(&page[tag.clone()])));
        replaced.into_iter().rev().for_each(|tag| page.replace_range(tag, ""));
        if page.contains("<script src=") {
            return Err(
                "index.html loads a script from another file, which the single file cannot.".to_owned()
            );
        }

        let first = page.find("<script>").ok_or("index.html has no script.")?;
        let scripts: String =
            self.scripts.iter().map(|script| format!("<script>{script}</script>\n")).collect();
        page.insert_str(first, &scripts);
        let hashes = Vec::from_iter(html::inline_scripts(&page).map(html::hash_source)).join(" ");
        // After the hashes: the block is data, and is not to be allowed as a script.
        let data = self.data.replace('<', "\\u003c");
        page.insert_str(first, &format!("<script type=\"application/json\" id=\"files\">{data}</script>\n"));

        let head = format!(
            "<meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}; style-src {}; \
             script-src 'wasm-unsafe-eval' {hashes}\">\n\
             <link rel=\"icon\" href=\"data:image/svg+xml;base64,{}\">\n<style>{style}</style>",
            html::hash_source(&style),
            BASE64_STANDARD.encode(self.icon),
        );
        html::put_into_head(&page, &head).ok_or_else(|| "index.html has no `<head>`.".to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn inline() -> Inline {
        Inline {
            style: "p {}\r\n".to_owned(),
            icon: "<svg/>".to_owned(),
            data: json!({ "a": "</script><!--" }).to_string(),
            scripts: vec!["first()".to_owned()],
        }
    }

    #[test]
    fn the_file_names_no_other_and_allows_only_its_own_scripts() {
        let page = "<head><meta charset=\"utf-8\"><meta http-equiv=\"Content-Security-Policy\" content=\"'self'\">\
            <link rel=\"stylesheet\" href=\"./a.css\"></head><body><script>last()</script></body>";
        let page = inline().into_page(page).unwrap();
        assert!(!page.contains("a.css") && !page.contains("'self'"), "{page}");
        let [style, first, last] = ["p {}\n", "first()", "last()"].map(html::hash_source);
        let allowed = format!("style-src {style}; script-src 'wasm-unsafe-eval' {first} {last}\"");
        assert!(page.contains(&allowed), "{page}");
        let scripts = Vec::from_iter(html::inline_scripts(&page));
        assert_eq!(scripts, [r#"{"a":"\u003c/script>\u003c!--"}"#, "first()", "last()"]);
    }

    #[test]
    fn a_script_from_another_file_is_refused() {
        let refused = inline().into_page("<head></head><script src=\"a.js\"></script>").unwrap_err();
        assert!(refused.contains("another file"), "{refused}");
    }
}
