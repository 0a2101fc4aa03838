//! Sanitises untrusted Markdown and renders it as HTML.
//!
//! Only elements produced by Markdown syntax are allowed. Raw HTML is escaped, and links must be `http`,
//! `https` or a named route within the page. Must not depend on lessons.

use lightcone_engine::late;
use pulldown_cmark::{CodeBlockKind, CowStr, Event, Options, Parser, Tag, TagEnd, html};

/// A Markdown event and its byte offset in the source.
pub type Piece<'t> = (Event<'t>, usize);

late! {
    const PARSE_MARKDOWN: Late<fn(&str, Options) -> Vec<Piece<'_>>> = parse;
    pub fn provide_parser;
}

/// Returns whether the parser has loaded. The Lab's first download lacks it, and all text is plain until then.
pub fn has_parser() -> bool {
    PARSE_MARKDOWN.get().is_ok()
}

/// Parses Markdown into sanitised events.
pub fn marked(text: &str) -> Vec<Piece<'_>> {
    marked_with(text, Options::empty())
}

/// Parses Markdown into sanitised events, with the extensions in `options` enabled. Lessons use no
/// extensions.
pub fn marked_with(text: &str, options: Options) -> Vec<Piece<'_>> {
    match PARSE_MARKDOWN.get() {
        Ok(parse) => parse(text, options),
        Err(_) => vec![(Event::Text(text.into()), 0)],
    }
}

fn parse(text: &str, options: Options) -> Vec<Piece<'_>> {
    sanitised(Parser::new_ext(text, options).into_offset_iter().map(|(event, range)| (event, range.start)))
}

/// Removes unsafe content from Markdown events. Raw HTML becomes text, and an image becomes its description.
/// A link becomes plain text unless its target starts with `http://`, `https://` or `#`. `render` checks the
/// `#` links further.
fn sanitised<'t>(pieces: impl Iterator<Item = Piece<'t>>) -> Vec<Piece<'t>> {
    let mut links = Vec::new();
    pieces
        .filter_map(|(event, at)| {
            let event = match event {
                Event::Html(text) | Event::InlineHtml(text) => Event::Text(text),
                Event::Start(Tag::Link { dest_url, link_type, title, .. }) => {
                    let is_kept =
                        ["https://", "http://", "#"].iter().any(|scheme| dest_url.starts_with(scheme));
                    links.push(is_kept);
                    let blank = CowStr::Borrowed("");
                    // Only links within the page keep their title.
                    // A measure in a title would put a program's text into an attribute.
                    let has_title = dest_url.starts_with('#') && !title.contains('{');
                    let title = if has_title { title } else { blank.clone() };
                    is_kept.then_some(Event::Start(Tag::Link { dest_url, link_type, title, id: blank }))?
                }
                Event::End(TagEnd::Link) => links.pop().unwrap_or(false).then_some(event)?,
                Event::Start(Tag::HtmlBlock) => Event::Start(Tag::Paragraph),
                Event::End(TagEnd::HtmlBlock) => Event::End(TagEnd::Paragraph),
                Event::Start(Tag::Image { .. }) | Event::End(TagEnd::Image) => return None,
                other => other,
            };
            Some((event, at))
        })
        .collect()
}

/// Returns whether a URL fragment is a plain name, such as `#thruster/retry` or `#write=vector`, that encodes
/// neither a run nor a program.
fn is_name(address: &str) -> bool {
    let name = address.strip_prefix("#write=").or_else(|| address.strip_prefix('#')).unwrap_or_default();
    !name.is_empty() && name.bytes().all(|it| matches!(it, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'/'))
}

/// Renders Markdown events as HTML. A link within the page is kept only if its target is a plain name.
pub fn render(pieces: &[Piece<'_>]) -> String {
    let mut out = String::new();
    let mut is_inside = false;
    let events = pieces.iter().filter_map(|(event, _)| match event {
        Event::Start(Tag::Link { dest_url, .. }) if dest_url.starts_with('#') && !is_name(dest_url) => {
            is_inside = true;
            None
        }
        // A block's name becomes an HTML attribute, so drop any name in which a `{measure}` placeholder could
        // start.
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(name)))
            if !name.chars().all(char::is_alphanumeric) =>
        {
            Some(Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)))
        }
        Event::End(TagEnd::Link) if is_inside => {
            is_inside = false;
            None
        }
        other => Some(other.clone()),
    });
    html::push_html(&mut out, events);
    out.trim().to_owned()
}

/// Renders Markdown events as HTML, omitting the enclosing `<p>` if there is only one paragraph.
pub fn inline(pieces: &[Piece<'_>]) -> String {
    let html = render(pieces);
    match html.strip_circumfix("<p>", "</p>") {
        Some(inner) if !inner.contains("<p>") => inner.to_owned(),
        _ => html,
    }
}

/// Wraps each number and its unit in a span, so that no line break separates them.
pub fn with_units_joined(html: &str) -> String {
    const UNITS: [&str; 7] = ["s", "ms", "µs", "ns", "kg", "ppm", "%"];
    let mut out = String::new();
    let mut done = 0;
    for (at, _) in html.match_indices([' ', '\n']) {
        let (before, after) = (&html[done..at], &html[at + 1..]);
        let unit = after.split(|it: char| !it.is_alphanumeric() && it != '%').next().unwrap_or_default();
        let is_within = |start: &str, end: &str| html[..at].rfind(start) > html[..at].rfind(end);
        // Angle brackets in text and in attribute values are escaped, so these can only delimit tags.
        let is_in_tag = || is_within("<", ">");
        if UNITS.contains(&unit)
            && before.ends_with(|it: char| it.is_ascii_digit())
            && !is_within("<pre", "</pre")
            && !is_within("<math", "</math")
            && !is_in_tag()
        {
            let (text, number) =
                before.split_at(before.trim_end_matches(|it: char| it.is_ascii_digit()).len());
            out.extend([text, "<span class=\"quantity\">", number, " ", unit, "</span>"]);
            done = at + 1 + unit.len();
        }
    }
    out + &html[done..]
}

#[cfg(test)]
mod tests {
    #[test]
    fn link_title_cannot_contain_a_measure() {
        let html = super::inline(&super::marked("[x](#raft \"{memory A.text}\")"));
        assert_eq!(html, "<a href=\"#raft\">x</a>");
    }

    #[test]
    fn line_breaks_between_a_number_and_a_unit_are_prevented_outside_code_blocks() {
        let joined = super::with_units_joined("G1 says 30\nms, in ms.");
        assert_eq!(joined, "G1 says <span class=\"quantity\">30 ms</span>, in ms.");
        let code = "<pre><code>n = 1\ns.read()</code></pre>";
        assert_eq!(super::with_units_joined(code), code);
    }
}
