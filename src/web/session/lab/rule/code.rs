//! Pseudocode in the rule panel, plain or with the path that a step took through it.

use lightcone_app::lab::rules::{Outcome, TracedLine};
use lightcone_course::protocols::rules::{CodeLine, LineKind};

use super::strike;
use crate::kit::dom;
use crate::kit::el::{El, el};
use crate::kit::words::say;
use crate::session::page::Page;

/// The greatest number of lines with which a handler still includes the procedures that it called.
const MAX_INLINE: usize = 8;

/// Builds pseudocode without any marks or values, and without the procedures that it calls.
pub(crate) fn plain_lines(page: Page, lines: &[CodeLine]) -> El {
    let own = lines.iter().filter(|line| line.call_depth == 0);
    let item = |line: &CodeLine| with_text(page, el("li"), line, line.depth).maybe(reason(line));
    el("ol").class("rule-code").children(own.map(item))
}

/// Builds a handler as a step ran it, and a separate list for its procedures if they do not fit in it. `deciding` is
/// the index of the line that refutes a prediction, if any.
pub(super) fn taken_lines(page: Page, lines: &[TracedLine], deciding: Option<usize>) -> (El, Option<El>) {
    let is_shown = |it: &TracedLine| it.line.call_depth == 0 || it.outcome != Outcome::Skipped;
    let is_inline = lines.iter().filter(|it| is_shown(it) && it.line.depth > 0).count() < MAX_INLINE;
    let (mut own, mut called) = (Vec::new(), Vec::new());
    for (index, shown) in lines.iter().enumerate().filter(|it| is_shown(it.1)) {
        let (&CodeLine { depth, call_depth, .. }, is_deciding) = (&shown.line, deciding == Some(index));
        if call_depth == 0 {
            own.push(taken_line(page, shown, depth, is_deciding));
        } else if !is_inline {
            called.push(taken_line(page, shown, depth, is_deciding));
        } else if depth > 0 {
            own.push(taken_line(page, shown, depth + call_depth - 1, is_deciding));
        }
    }
    let called = (!called.is_empty()).then(|| el("ol").class("rule-code rule-called").children(called));
    (el("ol").class("rule-code").children(own), called)
}

fn taken_line(page: Page, shown: &TracedLine, depth: usize, is_deciding: bool) -> El {
    let (line, test) = (&shown.line, shown.test.as_deref());
    let (class, outcome) = match (shown.outcome, test) {
        (Outcome::Taken, _) if line.kind == LineKind::On => {
            return with_text(page, el("li").class("is-head"), line, depth).maybe(reason(line));
        }
        (Outcome::Taken, Some(test)) => ("is-taken", say!("rule.taken-because", test)),
        (Outcome::Taken, None) => ("is-taken", say!("rule.taken").to_owned()),
        (Outcome::Failed, Some(test)) => ("is-failed", say!("rule.failed-because", test)),
        (Outcome::Failed, None) => ("is-failed", say!("rule.failed").to_owned()),
        (Outcome::Skipped, _) => ("is-skipped", say!("rule.skipped").to_owned()),
    };
    let mut item = with_text(page, el("li").class(class).child(spoken(&outcome)), line, depth);
    if line.text == "else:" {
        item = item.attr("data-bare", "");
    }
    let is_refused = line.kind == LineKind::On && shown.outcome == Outcome::Failed && test.is_some();
    if is_refused || matches!(line.kind, LineKind::If | LineKind::Elif) && shown.outcome != Outcome::Skipped {
        item = item.text(" ").child(result(shown.outcome == Outcome::Taken, test));
    }
    if is_deciding {
        item = item.attr("data-deciding", "").child(spoken(say!("rule.deciding")));
    }
    item.maybe(reason(line).filter(|_| shown.outcome != Outcome::Skipped))
}

/// Builds the author's comment on `line`, if it has one.
fn reason(line: &CodeLine) -> Option<El> {
    (!line.reason.is_empty()).then(|| el("small").class("rule-reason").text(&format!(" # {}", line.reason)))
}

/// Builds a test's result, followed by the `reason` for it. A screen reader gets both before the line instead.
fn result(holds: bool, reason: Option<&str>) -> El {
    let text = match (holds, reason) {
        (true, Some(reason)) => say!("rule.yes-because", reason),
        (true, None) => say!("rule.yes").to_owned(),
        (false, Some(reason)) => say!("rule.no-because", reason),
        (false, None) => say!("rule.no").to_owned(),
    };
    el("span").class("rule-test").attr("aria-hidden", "true").text(&text)
}

/// Indents `item`, and appends the line's text.
fn with_text(page: Page, item: El, line: &CodeLine, depth: usize) -> El {
    dom::set_style(item.raw(), "--depth", &depth.to_string());
    strike::append_text(page, item, line)
}

/// Builds text that only a screen reader presents, for a fact that the panel shows by colour or a symbol.
pub(super) fn spoken(text: &str) -> El {
    el("span").class("visually-hidden").text(&format!(" {text} "))
}
