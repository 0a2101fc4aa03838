//! Reads a `summary` block: the card to learn from, and the step on whose picture a lesson ends.

use lightcone_words::{say, translated};

use super::block::Bad;
use super::sanitize::{inline, marked};

/// The keys in the order in which they are shown, with their labels.
const ROWS: [(&str, &str); 4] = [
    ("claim", say!("summary.claim")),
    ("assumes", say!("summary.assumes")),
    ("model", say!("summary.model")),
    ("source", say!("summary.sources")),
];

/// The key that names the step whose picture is shown.
const ENDS_ON: &str = "ends on";

/// How the folded card begins in a step's HTML. It is the last thing there, and the author's own HTML is escaped.
#[doc(hidden)]
pub const FOLD: &str = "<details";

/// A `summary` block.
pub(super) struct Summary {
    card: String,
    /// The id behind `ends on`, and its line in the block, counted from 0.
    pub ends_on: Option<(usize, String)>,
    /// The same for `board`.
    pub board: Option<(usize, String)>,
}

impl Summary {
    /// The step's HTML: its prose above the card. An ending folds the card.
    pub(super) fn below(&self, prose: &str) -> String {
        if self.ends_on.is_none() {
            return [prose, &self.card].concat();
        }
        let label = translated!("summary.fold").replace('&', "&amp;").replace('<', "&lt;");
        format!("{prose}{FOLD} class=\"fold\"><summary>{label}</summary>{}</details>", self.card)
    }
}

/// Reads a block. Each line is `key: Markdown`, and a key of the card may be repeated.
pub(super) fn read(block: &str) -> Result<Summary, Bad> {
    let mut values: [String; ROWS.len()] = Default::default();
    let (mut ends_on, mut board) = (None, None);
    for (place, line) in block.lines().enumerate().filter(|(_, line)| !line.trim().is_empty()) {
        if let Some((_, id)) = line.split_once(':').filter(|(key, _)| key.trim() == ENDS_ON) {
            if ends_on.replace((place, id.trim().to_owned())).is_some() {
                return Err((
                    place,
                    "a lesson can end on only one picture; leave one `ends on` out".to_owned(),
                ));
            }
            continue;
        }
        if let Some((_, id)) = line.split_once(':').filter(|(key, _)| key.trim() == "board") {
            if board.replace((place, id.trim().to_owned())).is_some() {
                return Err((place, "a summary can have only one table; leave one `board` out".to_owned()));
            }
            continue;
        }
        let known = line.split_once(':').and_then(|(key, value)| {
            Some((ROWS.iter().position(|(known, _)| *known == key.trim())?, value.trim()))
        });
        let (row, value) = known.ok_or_else(|| {
            let keys = ROWS.map(|(key, _)| key).join(", ");
            (
                place,
                format!(
                    "{:?} is not a line of a summary; write `key: text` with one of {keys}, {ENDS_ON}, \
                     board",
                    line.trim()
                ),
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
    Ok(Summary { card: format!("<dl class=\"summary\">{rows}</dl>"), ends_on, board })
}
