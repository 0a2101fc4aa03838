//! Parses a `repair` block: the code that an answered step shows, with its faulty lines and their repair.

use lightcone_words::markup::escape;

use super::syntax::block::BlockError;

/// Renders a `repair` block as HTML. A line that starts with `-` becomes a `<del>` element, and one that
/// starts with `+` an `<ins>` element. The signs stay, so that the marks do not depend on colour.
pub(super) fn read(block: &str) -> Result<String, BlockError> {
    if !block.lines().any(|line| line.starts_with(['-', '+'])) {
        let why = "the `repair` block marks no line; begin a faulty line with `-` and its repair with `+`";
        return Err((0, why.to_owned()));
    }
    let mut html = "<pre class=\"repair\"><code>".to_owned();
    for line in block.lines() {
        let tag = match line.chars().next() {
            Some('-') => "del",
            Some('+') => "ins",
            _ => "span",
        };
        let code = escape(line);
        html.extend(["<", tag, ">", &code, "\n</", tag, ">"]);
    }
    Ok(html + "</code></pre>")
}
