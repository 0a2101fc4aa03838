//! Rust in colours, as HTML: words, numbers, texts and comments, and a mark where something is wrong.

/// Words of the language.
const WORDS: &[&str] = &[
    "as", "break", "const", "continue", "else", "enum", "false", "fn", "for", "if", "impl", "in", "let",
    "loop", "match", "mod", "move", "mut", "pub", "ref", "return", "self", "Self", "struct", "trait", "true",
    "type", "use", "where", "while",
];

/// The text as HTML. `wrong` is a line and a letter, `marked` first and last lines, all counted from 1.
pub fn html(text: &str, wrong: Option<(u32, u32)>, marked: &[(u32, u32)]) -> String {
    // Begins each line; the style sheet counts these.
    let mut numbers = (1..).map(|line| match line {
        _ if wrong.is_some_and(|(at, _)| at == line) => "<i class=\"failed\"></i>",
        _ if marked.iter().any(|(first, last)| (*first..=*last).contains(&line)) => {
            "<i class=\"marked\"></i>"
        }
        _ => "<i></i>",
    });
    let mut html = String::with_capacity(text.len() * 2);
    html.extend(numbers.next());
    let (mut line, mut column) = (1, 1);
    let mut rest = text;
    while !rest.is_empty() {
        let (class, length) = piece(rest);
        let (piece, after) = rest.split_at(length);
        let letters = piece.chars().count() as u32;
        let is_wrong =
            wrong.is_some_and(|(at, letter)| at == line && (column..column + letters).contains(&letter));
        let class = if is_wrong && piece != "\n" { format!("{class} wrong") } else { class.to_owned() };
        let is_plain = class.is_empty();
        if !is_plain {
            html += &format!("<span class=\"{}\">", class.trim_start());
        }
        for c in piece.chars() {
            match c {
                '<' => html += "&lt;",
                '>' => html += "&gt;",
                '&' => html += "&amp;",
                '\n' => html.extend(["\n", numbers.next().unwrap_or_default()]),
                c => html.push(c),
            }
        }
        if !is_plain {
            html += "</span>";
        }
        for c in piece.chars() {
            (line, column) = if c == '\n' { (line + 1, 1) } else { (line, column + 1) };
        }
        rest = after;
    }
    // A last line without letters has a height as well.
    html.push('\n');
    html
}

/// What the text begins with, and how many bytes of it.
fn piece(rest: &str) -> (&'static str, usize) {
    let first = rest.chars().next().unwrap_or(' ');
    let while_true = |test: fn(char) -> bool| rest.find(|c| !test(c)).unwrap_or(rest.len());
    if rest.starts_with("//") {
        return ("comment", rest.find('\n').unwrap_or(rest.len()));
    }
    if first == '"' {
        let mut is_escaped = false;
        let end = rest.char_indices().skip(1).find(|(_, c)| {
            let ends = *c == '"' && !is_escaped;
            is_escaped = *c == '\\' && !is_escaped;
            ends
        });
        return ("text", end.map_or(rest.len(), |(place, _)| place + 1));
    }
    if first.is_ascii_digit() {
        return ("number", while_true(|c| c.is_alphanumeric() || c == '_'));
    }
    if first.is_alphabetic() || first == '_' {
        let length = while_true(|c| c.is_alphanumeric() || c == '_');
        let word = &rest[..length];
        let class = if WORDS.contains(&word) {
            "word"
        } else if first.is_uppercase() {
            "type"
        } else if rest[length..].starts_with('!') {
            "macro"
        } else {
            ""
        };
        return (class, length);
    }
    ("", first.len_utf8())
}
