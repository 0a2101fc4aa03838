//! Reads a `summary` block: the card to learn from, with which a lesson ends.

use lightcone_words::say;

use super::moment::Bad;
use super::sanitize::{inline, marked};

/// The keys in the order in which they are shown, with their labels.
const ROWS: [(&str, &str); 4] = [
    ("claim", say!("summary.claim")),
    ("assumes", say!("summary.assumes")),
    ("model", say!("summary.model")),
    ("source", say!("summary.sources")),
];

/// The card as HTML. Each line is `key: Markdown`, and a key may be repeated.
pub(super) fn html(block: &str) -> Result<String, Bad> {
    let mut values: [String; ROWS.len()] = Default::default();
    let is_row = |line: &str| !line.trim().is_empty() && !line.starts_with("ends on:");
    for (place, line) in block.lines().enumerate().filter(|(_, line)| is_row(line)) {
        let known = line.split_once(':').and_then(|(key, value)| {
            Some((ROWS.iter().position(|(known, _)| *known == key.trim())?, value.trim()))
        });
        let (row, value) = known.ok_or_else(|| {
            let keys = ROWS.map(|(key, _)| key).join(", ");
            (
                place,
                format!("{:?} is no line of a summary; write `key: text` with one of {keys}", line.trim()),
            )
        })?;
        // A source opens beside the lesson.
        let value =
            inline(&marked(value)).replace("<a href=\"h", "<a target=\"_blank\" rel=\"noopener\" href=\"h");
        values[row].extend(["<dd>", &value, "</dd>"]);
    }
    if values[0].is_empty() {
        return Err((0, "the summary has no claim; add a line `claim: …`".to_owned()));
    }
    let rows = ROWS.iter().zip(&values).filter(|(_, values)| !values.is_empty());
    let rows: String = rows.flat_map(|((_, label), values)| ["<dt>", label, "</dt>", values]).collect();
    Ok(format!("<dl class=\"summary\">{rows}</dl>"))
}
