//! Splits a lesson's HTML at the ends of sentences, so that a part of it can be shown alone.
//!
//! The HTML must come from the lesson's Markdown: its tags are balanced, and angle brackets in text are escaped.
//! A doubtful full stop does not end a sentence, because showing too much is better than showing a fragment.

/// Words whose full stop does not end a sentence.
const ABBREVIATIONS: [&str; 22] = [
    "al", "approx", "bzw", "ca", "cf", "Ch", "Dr", "Eq", "Fig", "fig", "incl", "Mr", "Mrs", "Ms", "Nr", "pp",
    "Prof", "resp", "Sec", "St", "vgl", "vs",
];

/// Words that begin a sentence. Before any other word, a capital letter with a full stop may be an initial.
const OPENERS: [&str; 16] = [
    "A", "An", "But", "Each", "Here", "If", "In", "It", "Its", "So", "That", "The", "Then", "They", "This",
    "When",
];

/// Characters that end a sentence if a space follows.
const STOPS: &str = ".!?…।॥؟۔։።";
/// Characters that end a sentence in scripts without spaces.
const FULL_WIDTH_STOPS: &str = "。！？";
const OPENING_MARKS: &str = "([“„«（「『";
const CLOSING_MARKS: &str = ")]”»）」』";

/// A position at which HTML can be split.
pub(crate) struct Break<'t> {
    /// The byte offset in the HTML.
    pub at: usize,
    /// The start tags of the elements that are open here, outermost first.
    pub open: Vec<&'t str>,
    /// The width of all text before this position, in Latin letters.
    pub width: usize,
    /// Whether a paragraph or another top-level block ends here.
    pub ends_block: bool,
}

impl Break<'_> {
    /// Returns the parts of `html` before and after this break. An element that spans the break is closed in
    /// the first part, and reopened in the second.
    pub(crate) fn split(&self, html: &str) -> (String, String) {
        let (before, after) = html.split_at(self.at);
        let (mut first, mut second) = (before.to_owned(), String::new());
        for tag in self.open.iter().rev() {
            first.extend(["</", name(tag), ">"]);
        }
        for tag in &self.open {
            if name(tag) == "ol" {
                let start: usize = tag.split('"').nth(1).and_then(|it| it.parse().ok()).unwrap_or(1);
                let list = before.rsplit(tag).next().unwrap_or_default();
                second += &format!("<ol start=\"{}\">", start + list.matches("</li>").count());
            } else {
                second += tag;
            }
        }
        (first, second + after.trim_start())
    }
}

/// Returns the element name of a start or end tag.
fn name(tag: &str) -> &str {
    tag.trim_start_matches(['<', '/']).split([' ', '>']).next().unwrap_or_default()
}

/// Returns the first tag or character of `html`.
fn token(html: &str) -> &str {
    let length = match html.chars().next() {
        Some('<') => html.find('>').map_or(html.len(), |end| end + 1),
        first => first.map_or(0, char::len_utf8),
    };
    &html[..length]
}

/// Returns the ends of the sentences in `html`, in order. A list item counts as one sentence. A heading or a
/// code block belongs to the text after it, and so does a paragraph that ends with a colon.
pub(crate) fn breaks(html: &str) -> Vec<Break<'_>> {
    let (mut all, mut open) = (Vec::new(), Vec::new());
    let (mut at, mut width, mut quotes) = (0, 0, 0_usize);
    // The text since the last break, and the index in it of a stop that may end the sentence.
    let (mut text, mut stop) = (String::new(), None);
    while at < html.len() {
        let own = token(&html[at..]);
        at += own.len();
        let rest = &html[at..];
        if own.starts_with("</") {
            open.pop();
        } else if own.starts_with('<') {
            open.extend((!own.ends_with("/>")).then_some(own));
        } else if let Some(letter) = own.chars().next() {
            // German closes a quotation with the mark that opens one in English.
            if CLOSING_MARKS.contains(letter) || letter == '“' && text.contains('„') {
                quotes = quotes.saturating_sub(1);
            } else if OPENING_MARKS.contains(letter) {
                quotes += 1;
            } else if STOPS.contains(letter) || FULL_WIDTH_STOPS.contains(letter) {
                stop = open.iter().all(|tag| name(tag) != "code").then_some(text.len());
            } else if !"\"'’".contains(letter) {
                stop = None;
            }
            text.push(letter);
            width += if letter < '\u{2e80}' { 1 } else { 2 };
        }
        let ends_item = own == "</li>" && open.len() == 1 && rest.trim_start().starts_with("<li");
        let ends_block = open.is_empty()
            && matches!(own, "</p>" | "</ul>" | "</ol>" | "</blockquote>")
            && !text.trim_end().ends_with([':', '：']);
        let is_in_prose = open.first().is_none_or(|tag| name(tag) == "p")
            && open.iter().all(|tag| !matches!(name(tag), "a" | "code"));
        let ends_sentence =
            is_in_prose && quotes == 0 && stop.is_some_and(|stop| is_end(&text[..stop], &text[stop..], rest));
        if ends_item || ends_block || ends_sentence {
            all.push(Break { at, open: open.clone(), width, ends_block });
            (text, stop, quotes) = (String::new(), None, 0);
        }
    }
    all
}

/// Returns whether a sentence ends between the punctuation `stop` and the HTML `rest`. `before` is the
/// sentence's text up to that punctuation.
fn is_end(before: &str, stop: &str, rest: &str) -> bool {
    let mut next = rest.trim_start();
    if next.is_empty() || next.starts_with("</") {
        return false;
    }
    if stop.starts_with(|it| FULL_WIDTH_STOPS.contains(it)) {
        return !next.starts_with(|it| FULL_WIDTH_STOPS.contains(it));
    }
    if !rest.starts_with(char::is_whitespace) {
        return false;
    }
    // An identifier may begin a sentence in lower case.
    let is_code = next.starts_with("<code");
    while next.starts_with('<') {
        next = next[token(next).len()..].trim_start();
    }
    if next.starts_with(char::is_lowercase) && !is_code {
        return false;
    }
    !stop.starts_with('.') || !is_abbreviation(before, next)
}

/// Returns whether the last word of `before` is abbreviated, given the text `next` after its full stop.
fn is_abbreviation(before: &str, next: &str) -> bool {
    let word = before.rsplit(|it: char| !it.is_alphanumeric() && it != '.').next().unwrap_or_default();
    let following = next.split(|it: char| !it.is_alphanumeric()).next().unwrap_or_default();
    let is_letter = |word: &str| word.chars().count() == 1 && word.starts_with(char::is_alphabetic);
    if is_letter(word) {
        // The first half of "z. B.", or an initial.
        return is_letter(following) && next[following.len()..].starts_with('.')
            || word.starts_with(char::is_uppercase) && !OPENERS.contains(&following);
    }
    ABBREVIATIONS.contains(&word) || word.contains('.') && word.split('.').all(is_letter)
}

#[cfg(test)]
mod tests {
    use lightcone_course::lesson::sanitize::{marked, render};

    use super::*;

    /// Renders `markdown`, and splits it after its first sentence.
    fn split(markdown: &str) -> (String, String) {
        let html = render(&marked(markdown));
        breaks(&html)[0].split(&html)
    }

    #[test]
    fn first_sentence_ends_at_the_bar() {
        for case in [
            "It takes 1.5 s.| Then it stops.",
            "Bob reads 1.| 2 is older.",
            "Use a key, e.g. A1 or B2.| It helps.",
            "See Fig. 3 by Dr. Chandy et al. (1985), i.e. Section 2.| It helps.",
            "This is due to L. Lamport.| It helps.",
            "It goes to node B.| The reply is lost.",
            "Nimm z. B. Paxos.| Es hilft.",
            "Er sagt „Halt. Stopp.“| Dann geht er.",
            "Call `net.send(a). Then()` first.| `read` waits.",
            "Read [Part 1. Clocks](https://example.org/a.B) first.| It helps.",
            "It is called *write skew.*| It is rare.",
            "She asks “Lunch? Now?” and waits.| “Yes” comes first.",
            "It fails (twice. Really).| It is rare.",
            "Is 1 < 2 & 3 > 2?| Yes.",
            "消息丢失了。|客户端重试。",
            "彼は「はい。そうです」と言った。|次へ。",
            "संदेश खो गया।| फिर भेजो।",
            "هل وصلت الرسالة؟| لا.",
            "Сообщение потеряно.| Клиент ждёт.",
            "No full stop|\n\nAnother paragraph.",
        ] {
            let (first, second) = case.split_once('|').expect("a bar");
            let expected = (render(&marked(first)), render(&marked(second)));
            assert_eq!(split(&[first, second].concat()), expected);
        }
    }

    #[test]
    fn emphasis_and_numbering_continue_after_a_split() {
        assert_eq!(split("*One. Two.*"), ("<p><em>One.</em></p>".into(), "<p><em>Two.</em></p>".into()));
        let (first, second) = split("Causes:\n\n1. Loss. Often.\n2. Delay");
        assert_eq!(first, "<p>Causes:</p>\n<ol>\n<li>Loss. Often.</li></ol>");
        assert_eq!(second, "<ol start=\"2\"><li>Delay</li>\n</ol>");
    }
}
