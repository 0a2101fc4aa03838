//! String-based HTML helpers for building and packaging the page.
//!
//! They handle only the project's own HTML, in which no tag contains another and all attributes are quoted.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use lightcone_words::markup::escape;
use sha2::{Digest as _, Sha256};

/// Returns the Content Security Policy hash source that allows `text` as an inline script or style.
pub fn hash_source(text: &str) -> String {
    format!("'sha256-{}'", BASE64_STANDARD.encode(Sha256::digest(text)))
}

/// Inserts `elements` at the start of `<head>`, but after the charset declaration, which browsers look for
/// only in the first kilobyte. Returns `None` if there is no `<head>`.
pub fn put_into_head(html: &str, elements: &str) -> Option<String> {
    let head = html.find("<head>")? + "<head>".len();
    let place = html[head..]
        .find("<meta charset")
        .and_then(|start| html[head + start..].find('>').map(|end| head + start + end + 1))
        .unwrap_or(head);
    let (before, after) = html.split_at(place);
    Some(format!("{before}\n{elements}{after}"))
}

/// Replaces the text of every `<title>` element before the body of an HTML or XML document.
pub(crate) fn with_title(markup: &str, title: &str) -> String {
    // SVG images in the body have their own `<title>` elements.
    let (head, body) = markup.split_at(markup.find("<body").unwrap_or(markup.len()));
    let retitled = |piece: &str| match piece.split_once("<title>") {
        Some((before, _)) => format!("{before}<title>{}</title>", escape(title)),
        None => piece.to_owned(),
    };
    head.split_inclusive("</title>").map(retitled).collect::<String>() + body
}

/// Returns the URLs of the linked style sheets, in order.
pub fn style_sheets(html: &str) -> Vec<&str> {
    sheets(html).filter_map(|tag| html[tag].split_once("href=\"")?.1.split('"').next()).collect()
}

/// Returns the byte ranges of the tags that link a style sheet.
pub fn sheets(html: &str) -> impl Iterator<Item = std::ops::Range<usize>> {
    tags(html).filter(|tag| html[tag.clone()].starts_with("<link rel=\"stylesheet\""))
}

/// Returns the byte ranges of all tags in `html`.
pub fn tags(html: &str) -> impl Iterator<Item = std::ops::Range<usize>> {
    html.match_indices('<').filter_map(|(start, _)| {
        let end = start + html[start..].find('>')? + 1;
        Some(start..end)
    })
}

/// Returns the contents of every inline script.
pub fn inline_scripts(html: &str) -> impl Iterator<Item = &str> {
    tags(html)
        .filter(|tag| {
            let tag = &html[tag.clone()];
            (tag.starts_with("<script>") || tag.starts_with("<script ")) && !tag.contains(" src=")
        })
        .filter_map(|tag| html[tag.end..].split("</script>").next())
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "<head><meta charset=\"utf-8\"><link rel=\"icon\" href=\"i.svg\"></head>";

    #[test]
    fn head_elements_are_inserted_after_the_charset() {
        let page = put_into_head(PAGE, "<meta x>").unwrap();
        assert!(page.starts_with("<head><meta charset=\"utf-8\">\n<meta x><link"), "{page}");
        assert_eq!(put_into_head("<p>no head", "<meta x>"), None);
    }
}
