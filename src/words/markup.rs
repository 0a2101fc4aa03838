//! Puts plain text into HTML or XML.

/// Escapes `text` for use between tags or in a double-quoted attribute. Control characters other than tabs and line
/// breaks become U+FFFD, as do the other characters that XML forbids.
pub fn escape(text: &str) -> String {
    let (mut escaped, mut buffer) = (String::new(), [0; 4]);
    for letter in text.chars() {
        escaped.push_str(match letter {
            '&' => "&amp;",
            '<' => "&lt;",
            '>' => "&gt;",
            '"' => "&quot;",
            '\u{fffe}' | '\u{ffff}' => "\u{fffd}",
            _ if letter.is_control() && !matches!(letter, '\t' | '\n' | '\r') => "\u{fffd}",
            _ => letter.encode_utf8(&mut buffer),
        });
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_is_escaped_and_forbidden_characters_are_replaced() {
        assert_eq!(escape("<a b=\"&lt;\">é's"), "&lt;a b=&quot;&amp;lt;&quot;&gt;é's");
        assert_eq!(escape("\0\u{1b}\u{ffff}\t\r\n"), "\u{fffd}\u{fffd}\u{fffd}\t\r\n");
    }
}
