//! Recovers a hand-in that was pasted into a learning platform's text box, which may export it as HTML or change
//! its spaces.

use pulldown_cmark::{Event, Parser};

use crate::logic::hand_in::{HEAD, HandIn, is_hand_in};

/// The HTML elements that are treated as line breaks.
const BREAKS: [&str; 9] = ["br", "p", "div", "pre", "li", "tr", "h1", "h2", "body"];

/// Extracts a hand-in from an HTML document, starting at its header line. Returns `None` for any other text.
pub(crate) fn from_html(html: &str) -> Option<String> {
    if !html.trim_start().starts_with('<') || !html.contains(HEAD) {
        return None;
    }
    let mut text = String::new();
    for (tag, content) in html.split('<').filter_map(|piece| piece.split_once('>')) {
        let name = tag.trim_start_matches('/').split(|sign: char| !sign.is_ascii_alphanumeric()).next()?;
        text.extend(BREAKS.iter().any(|known| name.eq_ignore_ascii_case(known)).then_some('\n'));
        let mut parts = content.split('&');
        text.extend(parts.next());
        for part in parts {
            match part.split_once(';').and_then(|(name, rest)| Some((entity(name)?, rest))) {
                Some((decoded, rest)) => text.extend([decoded.as_str(), rest]),
                None => text.extend(["&", part]),
            }
        }
    }
    let text: String = text.split_inclusive('\n').skip_while(|line| !is_hand_in(line)).collect();
    (!text.is_empty()).then(|| text.replace('\u{a0}', " "))
}

/// Undoes the changes to spaces that copying from a web page makes, since Rust accepts only ordinary spaces. A
/// backup whose first line is intact stays as it is.
pub(crate) fn with_plain_spaces(text: &str) -> String {
    let (work, backup) = text.split_at(text.find("\nlightcone-backup ").unwrap_or(text.len()));
    let plain = |sign: char| match sign {
        '\u{200b}' | '\u{2060}' | '\u{feff}' => None,
        '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}' => Some(' '),
        _ => Some(sign),
    };
    work.chars().filter_map(plain).chain(backup.chars()).collect()
}

impl HandIn {
    /// Parses a hand-in in plain text or in HTML. Returns `None` if `text` is neither.
    pub fn read_plain_or_html(text: &str) -> Option<Result<Self, String>> {
        let extracted = from_html(text);
        let text = with_plain_spaces(extracted.as_deref().unwrap_or(text));
        is_hand_in(&text).then(|| Self::read(&text))
    }
}

/// Decodes a character reference without its delimiters, such as `lt` or `#x3c`. The Markdown parser does this,
/// because the page already has its table of HTML's names.
fn entity(name: &str) -> Option<String> {
    if !name.trim_start_matches('#').bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return None;
    }
    match Parser::new(&["&", name, ";"].concat()).nth(1)? {
        Event::Text(text) => Some(text.into_string()),
        _ => None,
    }
}
