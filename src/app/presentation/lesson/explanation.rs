//! Divides the text of an answered step or a summary into the lead, which is shown with the picture, and the
//! rest, which opens on request.

use lightcone_course::lesson::{CLAIM, FOLD};

use crate::Model;
use crate::logic::lesson::step_view::StepView;
use crate::logic::lesson::{plain, sentences};

/// Maximum number of sentences in a lead.
const MAX_SENTENCES: usize = 2;
/// Maximum width of a lead with more than one sentence, in Latin letters. This is five lines on a phone.
const MAX_LEAD: usize = 260;
/// Maximum combined length of a lead and the feedback on a wrong answer, in characters.
const MAX_WITH_FEEDBACK: usize = 380;
/// The opening tag of a summary whose rows are not folded.
const PLAIN_SUMMARY: &str = "<dl class=\"summary\">";

/// The parts of an explanation, as safe HTML. Each may be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Explanation {
    /// The first sentence of the feedback on a wrong answer, which is shown with the verdict.
    pub feedback: String,
    /// The sentences that are always shown.
    pub lead: String,
    /// The text that follows the lead.
    pub rest: String,
    /// The feedback on the learner's answer that is shown only with `rest`.
    pub more_feedback: String,
}

impl Explanation {
    /// Divides a text that has no feedback.
    pub fn of_text(html: &str) -> Self {
        let (lead, rest) = divide(html, MAX_SENTENCES);
        Self { lead, rest, ..Self::default() }
    }

    /// Divides the text of the answered step `view`.
    pub fn of_step(model: &Model, view: &StepView) -> Self {
        let guide = model.guide();
        // The correct answer's feedback may precede the explanation, but must not take the place of its lead.
        let text = view.text.strip_prefix(&guide.right_reply).filter(|text| !text.is_empty());
        let (text, right_reply) = text.map_or((view.text.as_str(), ""), |text| (text, &guide.right_reply));
        let mut own = match &view.outcome {
            Some(outcome) if !outcome.is_right => Self::after_wrong_answer(&outcome.reply, text),
            Some(outcome) if text.is_empty() => Self::of_text(&outcome.reply),
            Some(outcome) => Self { more_feedback: outcome.reply.clone(), ..Self::of_text(text) },
            None => Self::of_text(text),
        };
        own.rest += right_reply;
        own
    }

    /// Divides `text` so that the feedback `reply` fits beside its lead.
    fn after_wrong_answer(reply: &str, text: &str) -> Self {
        let (feedback, more_feedback) = divide(reply, if text.is_empty() { MAX_SENTENCES } else { 1 });
        let whole = Self::of_text(text);
        // A new term is emphasised. The second sentence may go only if the first names the term.
        let (first, others) = divide(text, 1);
        let is_named =
            first.contains("<em>") && !whole.lead[first.find("</p>").unwrap_or(0)..].contains("<em>");
        let (lead, rest) = if is_named { (first, others) } else { (whole.lead.clone(), whole.rest.clone()) };
        let (said, told) = (plain(&feedback), plain(&lead));
        let fits = text.is_empty() || said.chars().count() + told.chars().count() <= MAX_WITH_FEEDBACK;
        if feedback.is_empty() || !fits || repeats(&said, &told) {
            return Self { more_feedback: reply.to_owned(), ..whole };
        }
        Self { feedback, lead, rest, more_feedback }
    }
}

/// The parts of a step that ends with a summary, as safe HTML.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary<'t> {
    /// The step's text before the summary.
    pub prose: &'t str,
    /// The `dt` element that labels the key idea.
    pub label: &'t str,
    /// The key idea. Its `rest` includes the summary's other rows, unless they are in `fold`.
    pub key_idea: Explanation,
    /// The collapsed assumptions and sources. May be empty.
    pub fold: &'t str,
}

impl<'t> Summary<'t> {
    /// Divides a step's text. Returns `None` if it has no summary.
    pub fn of(html: &'t str) -> Option<Self> {
        let (prose, card) = html.split_once(CLAIM).or_else(|| html.split_once(PLAIN_SUMMARY))?;
        let (rows, fold) = card.split_at(card.find(FOLD).unwrap_or(card.len()));
        let (label, rows) = rows.split_at(rows.find("<dd>")?);
        let rows = rows.trim_end().trim_end_matches("</dl>");
        let (claim, details) = rows.split_at(rows.find("<dt>").unwrap_or(rows.len()));
        let mut blocks = String::new();
        for row in claim.split_terminator("</dd>").map(|row| row.trim_start_matches("<dd>")) {
            let is_list = row.starts_with("<ol") || row.starts_with("<ul");
            blocks.extend(if is_list { ["", row, ""] } else { ["<p>", row, "</p>"] });
        }
        let mut key_idea = Explanation::of_text(&blocks);
        if !details.is_empty() {
            key_idea.rest.extend(["<dl>", details, "</dl>"]);
        }
        Some(Self { prose, label, key_idea, fold })
    }
}

/// Splits `html` after at most `count` sentences of its first paragraph. The first sentence is never cut,
/// however long it is.
fn divide(html: &str, count: usize) -> (String, String) {
    let mut breaks = sentences::breaks(html).into_iter().take(count);
    let Some(mut end) = breaks.next() else { return (html.to_owned(), String::new()) };
    for next in breaks {
        if end.ends_block || next.width > MAX_LEAD {
            break;
        }
        end = next;
    }
    end.split(html)
}

/// Returns whether nearly all words of `feedback` also occur in `lead`. Both are plain text.
fn repeats(feedback: &str, lead: &str) -> bool {
    let is_separator = |letter: char| !letter.is_alphanumeric();
    let (feedback, lead) = (feedback.to_lowercase(), lead.to_lowercase());
    let (mut all, mut shared) = (0, 0);
    for word in feedback.split(is_separator).filter(|word| !word.is_empty()) {
        all += 1;
        shared += usize::from(lead.split(is_separator).any(|other| other == word));
    }
    all > 0 && 100 * shared >= 85 * all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parts(it: &Explanation) -> [String; 4] {
        [&it.feedback, &it.lead, &it.rest, &it.more_feedback].map(|html| plain(html))
    }

    #[test]
    fn lead_is_two_sentences_of_the_first_paragraph() {
        let lead = |html: &str| Explanation::of_text(html).lead;
        assert_eq!(lead("<p>One. Two. Three.</p>"), "<p>One. Two.</p>");
        assert_eq!(lead("<p>One.</p>\n<p>Two.</p>"), "<p>One.</p>");
        assert_eq!(Explanation::of_text("<p>One. Two.</p>").rest, "");
    }

    #[test]
    fn overlong_lead_keeps_only_its_first_sentence() {
        let long = format!("It is {}long.", "very ".repeat(60));
        assert_eq!(parts(&Explanation::of_text(&format!("<p>One. {long}</p>"))), ["", "One.", &long, ""]);
        assert_eq!(parts(&Explanation::of_text(&format!("<p>{long} Two.</p>"))), ["", &long, "Two.", ""]);
    }

    #[test]
    fn feedback_never_displaces_the_sentence_that_names_the_term() {
        let after = |text| parts(&Explanation::after_wrong_answer("<p>No. Sorry.</p>", text));
        assert_eq!(
            after("<p>It is <em>skew</em>. Two. Three.</p>"),
            ["No.", "It is skew.", "Two. Three.", "Sorry."]
        );
        assert_eq!(
            after("<p>One. It is <em>skew</em>. Three.</p>"),
            ["No.", "One. It is skew.", "Three.", "Sorry."]
        );
    }

    #[test]
    fn feedback_that_repeats_the_lead_opens_on_request() {
        let own =
            Explanation::after_wrong_answer("<p>The reply was lost.</p>", "<p>Only the reply was lost.</p>");
        assert_eq!(parts(&own), ["", "Only the reply was lost.", "", "The reply was lost."]);
    }

    #[test]
    fn summary_without_a_picture_also_leads_with_its_key_idea() {
        let html =
            "<p>So.</p><dl class=\"summary\"><dt>Key</dt><dd>One.</dd><dt>Model</dt><dd>Two.</dd></dl>";
        let summary = Summary::of(html).expect("a summary");
        assert_eq!((summary.prose, summary.label, summary.fold), ("<p>So.</p>", "<dt>Key</dt>", ""));
        assert_eq!(summary.key_idea.lead, "<p>One.</p>");
        assert_eq!(summary.key_idea.rest, "<dl><dt>Model</dt><dd>Two.</dd></dl>");
    }
}
