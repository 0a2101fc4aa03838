//! Saves the answers that the user gives in the Lab to the diagram in Draw.
//!
//! It is in the split point `extras`.

use lightcone_app::editor::{Editor, Stamps};
use lightcone_app::lab::drawing::{self, answers};

use crate::kit::drafts::{self, DRAW};
use crate::kit::el::follow;
use crate::kit::prelude::*;
use crate::session::page::Page;

/// Installs the effect that repeats each change of the open diagram's answers in its saved text.
pub(super) fn save_to_draw(page: Page) {
    let change = page.part(answers::latest_change);
    // The user may have edited the saved text since an earlier change.
    let mut saved = untrack(|| change.get());
    follow(move || {
        let latest = change.get();
        if let Some((before, after)) = latest.as_ref().filter(|_| latest != saved) {
            untrack(|| save(page, before, after));
        }
        saved = latest;
    });
}

fn save(page: Page, before: &str, after: &str) {
    // Most saved diagrams can be ruled out without parsing them.
    let sample = before.lines().max_by_key(|line| line.len()).unwrap_or_default();
    let answered = |saved: &str| {
        let mut editor = saved.contains(sample).then(|| Editor::with_diagrams(saved, Stamps::None))?;
        editor.merge_answers(before, after).then(|| editor.saved())
    };
    let of_tab = drafts::last(DRAW).and_then(|saved| answered(&saved));
    if of_tab.is_none() || !drafts::is_saved(DRAW) {
        // The diagram is not the one in this tab's Draw, or another tab has changed it.
        for mut draft in drafts::distinct(DRAW) {
            if let Some(text) = answered(&draft.text) {
                draft.rewrite(&text);
                if of_tab.is_some() {
                    drafts::resume(DRAW, &text);
                }
                return;
            }
        }
    }
    if let Some(text) = of_tab {
        drafts::keep(DRAW, &text);
    } else if let Some(text) = page.read(drawing::editable_text) {
        // The diagram came from a link.
        drafts::open(DRAW, &text);
        drafts::keep(DRAW, &text);
    }
}
