//! The text of a line of pseudocode, in which the words of a safeguard are a control that strikes them out.

use lightcone_app::lab::safeguards;
use lightcone_course::protocols::rules::{CodeLine, LineKind, Piece};
use lightcone_engine::sim::Word;
use lightcone_words::translate;
use web_sys::{Event, KeyboardEvent};

use crate::kit::dom;
use crate::kit::double_tap::once;
use crate::kit::el::{El, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

/// Appends the text of `line` to `item`, with its keyword in bold.
pub(super) fn append_text(page: Page, mut item: El, line: &CodeLine) -> El {
    let (pieces, mut is_keyword) = (&line.pieces, line.kind != LineKind::Do);
    let mut text =
        |piece: &Piece| el(if std::mem::take(&mut is_keyword) { "b" } else { "span" }).text(&piece.text);
    let groups = || pieces.chunk_by(|one, next| one.safeguards.first() == next.safeguards.first());
    let length = |group: &[Piece]| group.iter().map(|it| it.text.len()).sum::<usize>();
    for group in groups() {
        item = match group[0].safeguards.first() {
            Some(id) => {
                let is_longest =
                    groups().all(|it| it[0].safeguards.first() != Some(id) || length(it) <= length(group));
                let words = group.iter().flat_map(|it| marked(page, it, text(it)));
                item.child(control(page, id, is_longest).children(words))
            }
            None => item.children(group.iter().map(&mut text)),
        };
    }
    item
}

fn is_struck(page: Page, ids: Vec<Word>) -> impl Fn() -> bool + Copy {
    let is_struck =
        page.part(move |model| ids.iter().any(|id| safeguards::find(model, id).is_some_and(|it| it.1)));
    move || is_struck.get()
}

/// Returns the `text` of `piece`, which is crossed out while it is struck, and the words that then replace it.
fn marked(page: Page, piece: &Piece, text: El) -> Vec<El> {
    let mut parts = vec![text.class_by("is-struck", is_struck(page, piece.safeguards.clone()))];
    for (id, words) in &piece.replacements {
        let is_shown = is_struck(page, vec![id.clone()]);
        parts.push(el("ins").has_by("hidden", move || !is_shown()).text(" ").text(words));
    }
    parts
}

/// Builds the control of the safeguard `id`. It is no `button`, because it must wrap like the text around it.
///
/// Another safeguard may split its words into parts. All of them take a tap, but only the longest takes the focus.
fn control(page: Page, id: &Word, is_longest: bool) -> El {
    let found = page.read(|model| if model.features().is_task { None } else { safeguards::find(model, id) });
    let Some((safeguard, _)) = found else { return el("span") };
    let (title, is_struck) = (translate(&safeguard.title).to_owned(), is_struck(page, vec![id.clone()]));
    let (tapped, pressed) = (id.clone(), id.clone());
    let hint = move || match is_struck() {
        true => say!("safeguard.restore-this", title),
        false => say!("safeguard.strike-this", title),
    };
    let words = once(el("span"))
        .class("rule-safeguard")
        .attr_by("title", move || Some(hint()))
        .on("click", move |_: Event| flip(page, tapped.clone()));
    if !is_longest {
        return words;
    }
    words
        .attrs(&[("role", "button"), ("tabindex", "0"), ("data-safeguard", id.as_str())])
        .flag_by("aria-pressed", is_struck)
        .on("keydown", move |key: KeyboardEvent| {
            if matches!(key.key().as_str(), "Enter" | " ") {
                key.prevent_default();
                key.stop_propagation();
                flip(page, pressed.clone());
            }
        })
}

fn flip(page: Page, id: Word) {
    page.act(|model| safeguards::flip(model, &id));
    // The rule of a step is rebuilt, and may now be another step's.
    dom::when_settled(move || {
        let find = |selector: &str| document().query_selector(selector).ok().flatten();
        if find(".rule-body :focus").is_none()
            && let Some(next) = find(&format!("[data-safeguard='{id}']")).or_else(|| find(".rule-body"))
        {
            dom::focus_in_place(&next);
            // A phone's panel opens scrolled to its last line.
            dom::reveal_within(".rule-body", &next);
        }
    });
}
