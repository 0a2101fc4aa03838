//! Reduces a program to the tokens that matter when looking for copies.

/// The words that a learner cannot rename.
const KEYWORDS: &str = "as break const continue else enum false fn for if impl in let loop match mod move mut \
                        ref return self static struct trait true type use while";

/// Splits a program into tokens, without its comments, attributes, `pub` and trailing commas.
pub(crate) fn tokens(program: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    let mut rest = program.trim_start();
    while let Some(first) = rest.chars().next() {
        let ignored = match first {
            '/' if rest.starts_with("//") => Some(rest.find('\n').unwrap_or(rest.len())),
            '/' if rest.starts_with("/*") => Some(nested_length(rest, "/*", "*/")),
            '#' if rest.starts_with("#[") || rest.starts_with("#![") => Some(nested_length(rest, "[", "]")),
            _ => None,
        };
        let length = ignored.unwrap_or_else(|| match first {
            '"' => string_length(rest),
            _ if is_in_word(first) => rest.find(|sign| !is_in_word(sign)).unwrap_or(rest.len()),
            ':' | '.' if rest[1..].starts_with(first) => 2,
            _ => first.len_utf8(),
        });
        let token = &rest[..length];
        if matches!(token, ")" | "]" | "}") && tokens.last() == Some(&",") {
            tokens.pop();
        }
        tokens.extend((ignored.is_none() && token != "pub").then_some(token));
        rest = rest[length..].trim_start();
    }
    tokens
}

/// Returns the program's [`tokens`] with the names that its author chose replaced, separated by spaces.
pub(crate) fn shape(program: &str) -> String {
    let tokens = tokens(program);
    let declared_by = |keywords: &[&str]| {
        Vec::from_iter(tokens.windows(2).filter(|pair| keywords.contains(&pair[0])).map(|pair| pair[1]))
    };
    let items = declared_by(&["fn", "struct", "enum", "const", "type"]);
    let variables = declared_by(&["let", "mut"]);
    let mut fields = Vec::new();
    let mut shape = String::new();
    for (index, &token) in tokens.iter().enumerate() {
        let is_member = index > 0 && tokens[index - 1] == ".";
        let is_used_as_item = token.starts_with(char::is_uppercase)
            || matches!(tokens.get(index + 1).copied(), Some("(" | "!" | "::"));
        let is_name = token.starts_with(|first: char| first.is_alphabetic() || first == '_')
            && KEYWORDS.split(' ').all(|keyword| keyword != token);
        let is_own = items.contains(&token) || !is_member && variables.contains(&token);
        if !is_name || is_used_as_item && !is_own {
            shape += token;
        } else if is_member && !is_used_as_item {
            // Fields are numbered, because two fixes to one program may differ only in the field that they use.
            if !fields.contains(&token) {
                fields.push(token);
            }
            shape += &fields.iter().take_while(|field| **field != token).count().to_string();
        } else {
            shape.push('_');
        }
        shape.push(' ');
    }
    shape
}

fn is_in_word(sign: char) -> bool {
    sign.is_alphanumeric() || sign == '_'
}

/// Returns the length of `text` up to the `close` that matches its first `open`.
fn nested_length(text: &str, open: &str, close: &str) -> usize {
    let mut depth = 0_usize;
    let mut at = 0;
    while at < text.len() {
        let rest = &text.as_bytes()[at..];
        if rest.starts_with(open.as_bytes()) {
            depth += 1;
            at += open.len();
        } else if rest.starts_with(close.as_bytes()) {
            depth = depth.saturating_sub(1);
            at += close.len();
            if depth == 0 {
                break;
            }
        } else {
            at += 1;
        }
    }
    at
}

/// Returns the length of the string literal at the start of `text`.
fn string_length(text: &str) -> usize {
    let mut is_escaped = false;
    let is_end = |(_, sign): &(usize, char)| {
        let was_escaped = is_escaped;
        is_escaped = !was_escaped && *sign == '\\';
        !was_escaped && *sign == '"'
    };
    text.char_indices().skip(1).find(is_end).map_or(text.len(), |(at, _)| at + 1)
}

#[cfg(test)]
mod tests {
    use super::shape;

    const ORIGINAL: &str = "struct Clock { time: u64 }
        fn later(a: &Clock, b: u64) -> u64 { let lower = |x| x < b; log(\"// a\"); a.time.max(b) + 1 }";

    #[test]
    fn comments_attributes_layout_and_names_do_not_hide_a_copy() {
        for (from, to) in [
            ("struct", "#![crate_type = \"lib\"]\n#![allow(dead_code)]\n#[derive(Debug)] pub struct"),
            ("let", "/* mine /* é */ */ let"),
            ("let", "// mine\n\tlet"),
            ("u64 }", "u64,\n}"),
            ("lower", "less"),
            ("|x| x", "|a| a"),
            ("time", "t"),
            ("later", "merge"),
            ("Clock", "Counter"),
        ] {
            assert_eq!(shape(&ORIGINAL.replace(from, to)), shape(ORIGINAL), "{to}");
        }
    }

    #[test]
    fn other_logic_is_not_a_copy() {
        for (from, to) in
            [("max", "min"), ("x < b", "x > b"), ("+ 1", "+ 2"), ("// a", "// b"), ("let", "/* let")]
        {
            assert_ne!(shape(&ORIGINAL.replace(from, to)), shape(ORIGINAL), "{to}");
        }
    }
}
