//! Builds the page as a single HTML file that opens from a `file:` URL and makes no network requests.
//!
//! Styles and scripts are inlined. A JSON block holds every file of the site, gzipped and Base64-encoded, and
//! `www/single/files.js` serves `fetch` calls from it. The file can therefore package a course just as a
//! hosted site can.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde_json::json;

use crate::files::Files;
use crate::kit::Kit;
use crate::{INDEX, PackResult, archive, html};

/// The fixed part of the Content Security Policy, without script and style hashes. It allows no external
/// resources.
const POLICY: &str =
    "default-src 'none'; img-src data: blob:; worker-src blob:; base-uri 'none'; form-action 'none'";

/// Prefixes of the tags to remove from the single file: links to other files, and the original Content
/// Security Policy.
const REPLACED: [&str; 2] = ["<link ", "<meta http-equiv=\"Content-Security-Policy\""];

/// Builds the single HTML file. `site` must not contain precompressed copies.
pub(crate) fn html(site: &Files, kit: &Kit) -> PackResult<String> {
    let bundles = kit.single.as_ref().ok_or(
        "this site was built without Node, so it cannot make a single HTML file, only a SCORM package or a zip; \
         build it again where Node is installed",
    )?;
    let packed: BTreeMap<_, _> =
        site.0.iter().map(|(name, content)| (name, BASE64_STANDARD.encode(archive::gzip(content)))).collect();
    let mut scripts = vec![bundles.start.clone()];
    for name in &bundles.inline {
        scripts.push(site.text(name)?);
    }
    let page = site.text(INDEX)?;
    let style = html::style_sheets(&page).first().map(|address| address.trim_start_matches("./"));
    let inline = Inline {
        style: site.text(style.ok_or("the site's index.html has no style sheet")?)?,
        icon: site.text("icon.svg")?,
        data: json!({ "files": packed, "workers": bundles.workers }).to_string(),
        scripts,
    };
    inline.into_page(&page)
}

/// The resources to inline into the single HTML file.
struct Inline {
    style: String,
    icon: String,
    /// The site's files and worker bundles, as JSON.
    data: String,
    /// Scripts to insert before the page's own script.
    scripts: Vec<String>,
}

impl Inline {
    fn into_page(self, page: &str) -> PackResult<String> {
        // Browsers normalise line endings to `\n` before hashing inline content.
        let [mut page, style] = [page, &self.style].map(|text| text.replace("\r\n", "\n"));
        let is_replaced = |tag: &str| REPLACED.iter().any(|start| tag.starts_with(start));
        let replaced = Vec::from_iter(html::tags(&page).filter(|tag| is_replaced(&page[tag.clone()])));
        replaced.into_iter().rev().for_each(|tag| page.replace_range(tag, ""));
        if page.contains("<script src=") {
            return Err(
                "index.html loads a script from another file, which a single HTML file cannot do".to_owned()
            );
        }

        let first = page.find("<script>").ok_or("index.html has no script")?;
        let scripts: String = self
            .scripts
            .iter()
            .map(|script| format!("<script>{}</script>\n", script.replace("\r\n", "\n")))
            .collect();
        page.insert_str(first, &scripts);
        let hashes = Vec::from_iter(html::inline_scripts(&page).map(html::hash_source)).join(" ");
        // Insert the data block after hashing, so that the policy does not allow it as a script.
        let data = self.data.replace('<', "\\u003c");
        page.insert_str(first, &format!("<script type=\"application/json\" id=\"files\">{data}</script>\n"));

        let head = format!(
            "<meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}; style-src {}; \
             script-src 'wasm-unsafe-eval' {hashes}\">\n\
             <link rel=\"icon\" href=\"data:image/svg+xml;base64,{}\">\n<style>{style}</style>",
            html::hash_source(&style),
            BASE64_STANDARD.encode(self.icon),
        );
        html::put_into_head(&page, &head).ok_or_else(|| "index.html has no `<head>`".to_owned())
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
    fn single_file_page_has_a_security_policy_that_allows_only_the_inlined_code() {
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
    fn page_with_an_external_script_cannot_be_packed_into_a_single_file() {
        let refused = inline().into_page("<head></head><script src=\"a.js\"></script>").unwrap_err();
        assert!(refused.contains("another file"), "{refused}");
    }
}
