//! Parses a `summary` block, which defines a lesson's summary card and the step whose picture the lesson ends
//! on.

use lightcone_words::markup::escape;
use lightcone_words::{say, translated};

use super::sanitize::{inline, marked};
use super::syntax::block::BlockError;

/// The keys of a `summary` block with their labels, in display order.
const ROWS: [(&str, &str); 4] = [
    ("claim", say!("summary.claim")),
    ("assumes", say!("summary.assumes")),
    ("model", say!("summary.model")),
    ("source", say!("summary.sources")),
];

/// The `summary` key that names the earlier step whose picture is shown.
const ENDS_ON: &str = "ends on";

/// The opening tag of the claim in the HTML of a summary that has a picture. Callers can split the HTML at this
/// tag to separate the summary from the prose. This is safe because the summary comes last and HTML written by
/// authors is escaped.
pub const CLAIM: &str = "<dl class=\"summary is-claim\">";

/// The start of the tag that follows the claim and holds the summary's other rows, collapsed.
pub const FOLD: &str = "<details";

/// A parsed `summary` block.
pub(super) struct Summary {
    /// The claim's row, as HTML.
    claim: String,
    /// The other rows, as HTML. May be empty.
    details: String,
    /// The earlier step whose picture is shown with the summary, if any, as
    /// `(zero-based line within the block, step ID)`.
    pub ends_on: Option<(usize, String)>,
    /// The results table (board) shown with the summary, if any, as
    /// `(zero-based line within the block, table ID)`.
    pub board: Option<(usize, String)>,
}

impl Summary {
    /// Returns the HTML of `prose` with this summary below it. If the summary is shown with an earlier step's
    /// picture (`ends_on`), all rows but the claim start collapsed.
    pub(super) fn below(&self, prose: &str) -> String {
        let Self { claim, details, .. } = self;
        if self.ends_on.is_none() {
            return format!("{prose}<dl class=\"summary\">{claim}{details}</dl>");
        }
        let visible = format!("{prose}{CLAIM}{claim}</dl>");
        if details.is_empty() {
            return visible;
        }
        let label = escape(translated!("summary.fold"));
        format!(
            "{visible}{FOLD} class=\"fold\"><summary>{label}</summary><dl class=\"summary\">{details}</dl></details>"
        )
    }
}

/// Appends the HTML of one line to a summary's `row`. Consecutive numbered lines form one list.
fn add_line(row: &mut String, html: &str) {
    let items = html.strip_prefix("<ol start=").and_then(|rest| rest.split_once('>'));
    match (row.strip_suffix("</ol></dd>"), items) {
        (Some(list), Some((_, items))) => *row = [list, items.trim_start(), "</dd>"].concat(),
        _ => row.extend(["<dd>", html, "</dd>"]),
    }
}

/// Parses a `summary` block of `key: Markdown` lines. Keys other than `ends on` and `board` may be repeated.
pub(super) fn read(block: &str) -> Result<Summary, BlockError> {
    let mut values: [String; ROWS.len()] = Default::default();
    let (mut ends_on, mut board) = (None, None);
    for (index, line) in block.lines().enumerate().filter(|(_, line)| !line.trim().is_empty()) {
        if let Some((_, id)) = line.split_once(':').filter(|(key, _)| key.trim() == ENDS_ON) {
            if ends_on.replace((index, id.trim().to_owned())).is_some() {
                return Err((
                    index,
                    "a lesson can end on only one picture; leave one `ends on` out".to_owned(),
                ));
            }
            continue;
        }
        if let Some((_, id)) = line.split_once(':').filter(|(key, _)| key.trim() == "board") {
            if board.replace((index, id.trim().to_owned())).is_some() {
                return Err((index, "a summary can have only one table; leave one `board` out".to_owned()));
            }
            continue;
        }
        let known = line.split_once(':').and_then(|(key, value)| {
            Some((ROWS.iter().position(|(known, _)| *known == key.trim())?, value.trim()))
        });
        let (row, value) = known.ok_or_else(|| {
            let keys = ROWS.map(|(key, _)| key).join(", ");
            (
                index,
                format!(
                    "{:?} is not a line of a summary; write `key: text` with one of {keys}, {ENDS_ON}, \
                     board",
                    line.trim()
                ),
            )
        })?;
        // Open external links in a new tab, so that the lesson stays open.
        let value =
            inline(&marked(value)).replace("<a href=\"h", "<a target=\"_blank\" rel=\"noopener\" href=\"h");
        add_line(&mut values[row], &value);
    }
    if values[0].is_empty() {
        return Err((0, "the summary has no claim; add a line `claim: …`".to_owned()));
    }
    let rows = ROWS.iter().zip(&values).filter(|(_, values)| !values.is_empty());
    let mut rows = rows.map(|((_, label), values)| ["<dt>", label, "</dt>", values].concat());
    Ok(Summary { claim: rows.next().unwrap_or_default(), details: rows.collect(), ends_on, board })
}
