//! The panels beside an imported diagram: its branches and assumptions, and *What can go wrong?*
//!
//! They are in the split point `extras`.

mod questions;

use std::sync::Arc;

use lightcone_analysis::outline::Choice;
use lightcone_app::editor::{Editor, Stamps};
use lightcone_app::lab::drawing::{self, assumptions};
use lightcone_app::screen::Choices;
use lightcone_course::scenes::drawing::Plan;

use super::switches::switch;
use super::tools::field;
use crate::kit::drafts::{self, DRAW};
use crate::kit::el::{El, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

/// Builds the panels of the open diagram. They stay while another branch is chosen, so that its menu keeps
/// the focus.
pub(crate) fn panels(page: Page) -> Vec<El> {
    let plan = page.part(|model| drawing::current(model).cloned());
    super::answers::save_to_draw(page);
    vec![questions::panel(page, plan), assumptions_panel(page, plan)]
}

fn assumptions_panel(page: Page, plan: Memo<Option<Arc<Plan>>>) -> El {
    let choices =
        Memo::new(move || plan.get().and_then(|it| Some(it.sequence()?.choices.clone())).unwrap_or_default());
    let count = Memo::new(move || choices.with(Vec::len));
    let menus = move || match count.get() {
        0 => Vec::new(),
        count => {
            let menus = (0..count).map(|index| untrack(|| branch_menu(page, choices, index)));
            std::iter::once(el("h2").text(say!("review.branches"))).chain(menus).collect()
        }
    };
    // Every answer makes a new plan, but a switch that is rebuilt would lose the focus.
    let guesses = Memo::new(move || plan.get().and_then(|plan| guesses(&plan)).unwrap_or_default());
    let switches = move || {
        let guesses = guesses.get();
        untrack(|| switches(page, &guesses))
    };
    el("section")
        .class("diagram-assumptions")
        .attr("aria-label", say!("review.assumptions"))
        .shows(menus)
        .shows(switches)
}

fn branch_menu(page: Page, choices: Memo<Vec<Choice>>, index: usize) -> El {
    let choice = move || choices.with(|all| all.get(index).cloned());
    let options = Memo::new(move || {
        let names = choice().as_ref().map(assumptions::options).unwrap_or_default();
        Choices {
            options: names.into_iter().enumerate().map(|(value, name)| (value.to_string(), name)).collect(),
            chosen: choice().map(|it| it.taken.to_string()).unwrap_or_default(),
        }
    });
    let choose = move |value: String| {
        let Some((choice, option)) = untrack(choice).zip(value.parse().ok()) else { return };
        page.change(|model| {
            if let Err(why) = assumptions::choose_branch(model, choice.line, option) {
                model.notice(why);
            }
        });
        save_branches(page);
    };
    field(&say!("review.branch", n = index + 1), options, choose)
}

/// Saves the chosen branches to the figure in this tab's Draw, if that is the open diagram.
fn save_branches(page: Page) {
    let Some((saved, open)) = drafts::last(DRAW).zip(page.read(drawing::editable_text)) else { return };
    let mut editor = Editor::with_diagrams(&saved, Stamps::None);
    if !editor.open_linked(&open) {
        drafts::keep(DRAW, &editor.saved());
    }
}

fn guesses(plan: &Plan) -> Option<Vec<String>> {
    let sequence = plan.sequence()?;
    Some((0..sequence.switches.len()).map(|index| sequence.assumption(index, plan)).collect())
}

fn switches(page: Page, guesses: &[String]) -> Vec<El> {
    if guesses.is_empty() {
        return Vec::new();
    }
    // The list scrolls, and nothing else may show that it goes on.
    let mut rows = vec![el("h2").text(&say!("review.assumptions-count", n = guesses.len()))];
    for (index, guess) in guesses.iter().enumerate() {
        let is_on = page.part(move |model| {
            let sequence = drawing::current(model).and_then(|plan| plan.sequence());
            sequence
                .is_some_and(|it| index < it.switches.len() && it.is_on(index, assumptions::flipped(model)))
        });
        let flip = move || page.act(|model| assumptions::flip(model, index));
        rows.push(switch(guess, move || is_on.get(), flip));
    }
    rows
}
