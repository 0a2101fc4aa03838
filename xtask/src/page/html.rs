//! Pure string functions that prepare the page's HTML: integrity hashes, the Content Security Policy, and
//! script and style tags.
//!
//! They handle only `www/index.html`, in which no tag contains another and all attributes are quoted.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use lightcone_pack::html::{hash_source, sheets, tags};
pub use lightcone_pack::html::{inline_scripts, put_into_head, style_sheets};
use sha2::{Digest as _, Sha384};

/// The fixed part of the page's Content Security Policy. Everything unlisted is forbidden, in particular
/// requests to other hosts. `script-src` is added separately, and allows same-origin scripts and hashed
/// inline ones.
const POLICY: &str = "default-src 'none'; style-src 'self'; img-src 'self' data: blob:; font-src 'self'; \
                      connect-src 'self'; worker-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'";

/// The start of the Content Security Policy's `meta` tag.
const POLICY_TAG: &str = "<meta http-equiv=\"Content-Security-Policy\"";

/// Returns the Content Security Policy for `html` as a `meta` element, because static hosts cannot send it as
/// a header.
pub fn policy(html: &str) -> String {
    let hashes: String = inline_scripts(html).map(|script| format!(" {}", hash_source(script))).collect();
    format!("{POLICY_TAG} content=\"{POLICY}; script-src 'self' 'wasm-unsafe-eval'{hashes}\">")
}

/// Removes the Content Security Policy tag from `html`, if present.
pub fn without_policy(html: &str) -> String {
    let mut text = html.to_owned();
    if let Some(tag) = tags(html).find(|tag| html[tag.clone()].starts_with(POLICY_TAG)) {
        text.replace_range(tag, "");
    }
    text
}

/// Returns the Subresource Integrity hash of `content`.
pub fn integrity(content: &[u8]) -> String {
    format!("sha384-{}", BASE64_STANDARD.encode(Sha384::digest(content)))
}

/// Replaces all style sheet links in `html` with a single link to `file`.
pub fn with_style(html: &str, file: &str) -> String {
    let mut text = html.to_owned();
    let places: Vec<_> = sheets(html).collect();
    for (nth, place) in places.into_iter().enumerate().rev() {
        if nth == 0 {
            text.replace_range(place, &format!("<link rel=\"stylesheet\" href=\"./{file}\">"));
        } else {
            let line_end = usize::from(text[place.end..].starts_with('\n'));
            text.replace_range(place.start..place.end + line_end, "");
        }
    }
    text
}

/// Inlines the start-up script in `html`, so that it runs as soon as the HTML arrives.
pub fn with_start(html: &str, script: &str) -> String {
    html.replace("<script src=\"start.js\"></script>", &format!("<script>{}</script>", script.trim()))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "<head><meta charset=\"utf-8\"><link rel=\"stylesheet\" href=\"a.css\">\n\
        <link rel=\"icon\" href=\"i.svg\">\n<link rel=\"stylesheet\" href=\"b.css\">\n</head>\
        <body><script>alert('Hello, world.');</script><script src=\"start.js\"></script></body>";

    #[test]
    fn content_security_policy_contains_the_hash_of_an_inline_script() {
        // The example of the specification (CSP level 3, section 8.1) and of MDN's page on script-src.
        let hash = "'sha256-qznLcsROx4GACP2dm0UCKCzCG+HiZ1guq6ZZDob/Tng='";
        assert!(policy(PAGE).contains(hash), "{}", policy(PAGE));
        assert!(!policy("<head></head>").contains("sha256"));
    }

    #[test]
    fn removing_the_content_security_policy_leaves_the_other_html_unchanged() {
        assert_eq!(without_policy(&PAGE.replace("</head>", &format!("{}</head>", policy(PAGE)))), PAGE);
        assert_eq!(without_policy(PAGE), PAGE);
    }

    #[test]
    fn integrity_hash_matches_the_sha384_test_vector() {
        // SHA-384 of the empty input, from FIPS 180-4's example vectors.
        let empty = "sha384-OLBgp1GsljhM2TJ+sbHjaiH9txEUvgdDTAzHv2P24donTt6/529l+9Ua0vFImLlb";
        assert_eq!(integrity(b""), empty);
    }

    #[test]
    fn built_html_has_one_style_sheet_and_an_inline_startup_script() {
        assert_eq!(style_sheets(PAGE), ["a.css", "b.css"]);
        let page = with_start(&with_style(PAGE, "all.css"), "go();\n");
        assert!(
            page.contains(
                "<link rel=\"stylesheet\" href=\"./all.css\">\n<link rel=\"icon\" href=\"i.svg\">\n</head>"
            ),
            "{page}"
        );
        assert!(page.contains("<script>go();</script></body>"), "{page}");
    }
}
