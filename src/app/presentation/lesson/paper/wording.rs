//! Adapts a lesson's text for print by removing on-screen instructions such as "Tap a message to lose it."

use lightcone_words::say;

use crate::logic::lesson::plain;

/// HTML elements that are removed if they become empty, innermost first.
const ELEMENTS: [&str; 6] = ["code", "a", "em", "strong", "p", "li"];

/// Removes sentences that start with a gesture verb, such as "Tap", from safe HTML. Code blocks are left
/// unchanged.
pub(super) fn without_gestures(html: &str) -> String {
    let (mut kept, mut rest) = (String::new(), html);
    while !rest.is_empty() {
        let (sentence, after) = rest.split_at(sentence_length(rest));
        if is_gesture(sentence) {
            // Keep the tags, since an element may span several sentences.
            kept.extend(sentence.split_inclusive('>').filter_map(|part| Some(&part[part.find('<')?..])));
        } else {
            kept.push_str(sentence);
        }
        rest = after;
    }
    if kept.len() < html.len() {
        ELEMENTS.into_iter().fold(kept, |html, element| without_empty(&html, element))
    } else {
        kept
    }
}

fn is_gesture(sentence: &str) -> bool {
    let text = plain(sentence);
    let begins = |word| text.trim_start().strip_prefix(word).is_some_and(|rest| rest.starts_with(' '));
    !sentence.contains("<pre") && say!("paper.gestures").split(',').map(str::trim).any(begins)
}

/// Returns the length in bytes of the first sentence, including its trailing space. The end of an HTML block
/// also ends a sentence.
fn sentence_length(html: &str) -> usize {
    let (mut at, mut has_ended) = (0, false);
    while let Some(letter) = html[at..].chars().next() {
        let rest = &html[at..];
        let through = |end: &str| rest.find(end).map_or(rest.len(), |it| it + end.len());
        match letter {
            '<' if rest.starts_with("<pre") => return at + if at == 0 { through("</pre>") } else { 0 },
            '<' if ["</p>", "</li>", "</dd>", "</dt>"].iter().any(|end| rest.starts_with(end)) => {
                return at + through(">");
            }
            '<' => at += through(">"),
            '&' if rest.starts_with("&quot;") => at += through(";"),
            _ if has_ended && letter.is_whitespace() => return at + letter.len_utf8(),
            _ => {
                has_ended = ".?!".contains(letter) || has_ended && "\"”)".contains(letter);
                at += letter.len_utf8();
            }
        }
    }
    at
}

fn without_empty(html: &str, element: &str) -> String {
    let (end, mut kept) = (format!("</{element}>"), String::new());
    for part in html.split_inclusive(&end) {
        let before = part.strip_suffix(&end).and_then(|it| it.strip_suffix('>')?.rsplit_once('<'));
        match before.filter(|(_, tag)| tag.split(' ').next() == Some(element) && !tag.contains('>')) {
            Some((before, _)) => kept.push_str(before),
            None => kept.push_str(part),
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::without_gestures;

    #[test]
    fn printed_text_omits_instructions_such_as_tap_or_drag() {
        for (given, printed) in [
            ("<p>Why? <strong>Tap a ring</strong> at 1.5 s. Ça va.</p>", "<p>Why? Ça va.</p>"),
            ("<p>A.</p>\n<p><strong>Drag it.\nTap it.</strong></p>", "<p>A.</p>"),
            ("<p><em>Tap it. Think.</em></p>", "<p><em>Think.</em></p>"),
            ("<p>Press &quot;Go.&quot; Wait.</p>", "<p>Wait.</p>"),
            ("<p>Click <a href=\"#x\">here</a></p><p>Wait.</p>", "<p>Wait.</p>"),
            ("Kept. Drag the ruler.", "Kept. "),
        ] {
            assert_eq!(without_gestures(given), printed);
        }
        for kept in
            ["<p>Tape is slow. The Press knows.</p>", "<p>A</p>\n<pre><code>x. Tap y.</code></pre>", "a <"]
        {
            assert_eq!(without_gestures(kept), kept);
        }
    }
}
