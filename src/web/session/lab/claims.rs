//! The panel beside the stage that lists the scene's claims as kept, broken or open at the displayed time.

use lightcone_analysis::history::Level;
use lightcone_app::lab::claims::show_breach;
use lightcone_app::lab::effect;
use lightcone_app::screen::{self, ClaimRow};
use lightcone_app::{Model, Pace, PageMsg, Panel, Selection};
use lightcone_course::scenes::sandbox::Review;
use lightcone_course::scenes::{Scope, Verdict, harms};

use crate::kit::dom;
use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

/// The scene's claims, each paired with whether the run checks that claim at all.
type Rows = Memo<Vec<(ClaimRow, bool)>>;

/// Builds the claims panel.
pub(crate) fn claims(page: Page) -> El {
    let is_hurrying = move || page.read(|model| matches!(model.pace, Pace::Until(_) | Pace::Towards(_)));
    let known = std::cell::Cell::new("");
    let is_other_scene = move || page.read(|model| known.replace(model.scene().id) != model.scene().id);
    let rows = page.slow_part_while(
        move || is_other_scene() || !is_hurrying(),
        |model| {
            let review = Review::of(&model.spec());
            let with_check = |row: ClaimRow| {
                let is_checked = review.checks(row.id);
                (row, is_checked)
            };
            screen::claims(model).into_iter().map(with_check).collect::<Vec<_>>()
        },
    );
    let listed =
        Memo::new(move || rows.with(|rows| rows.iter().map(|(row, _)| row.says.clone()).collect::<Vec<_>>()));
    let panel = el("section");
    panel
        .clone()
        .class("panel claims")
        .attrs(&[("aria-labelledby", "claims-title"), ("tabindex", "0")])
        .child(el("h2").attr("id", "claims-title").text(say!("claims.title")))
        .shows(move || {
            listed.with(|_| ());
            panel.raw().scroll_to_with_x_and_y(0.0, 0.0);
            untrack(|| lists(page, rows))
        })
}

/// Builds the lists of claims, with the scene's guarantees first. Claims that merely describe the run are
/// collapsed behind a button, unless they are violated or have just changed.
fn lists(page: Page, rows: Rows) -> Vec<El> {
    let scene = page.read(Model::scene);
    let (promises, others): (Vec<_>, Vec<_>) =
        rows.get().into_iter().map(|(row, _)| row).partition(|row| harms::is_promise(scene, row.id));
    let list = |claims: &[ClaimRow]| el("ul").children(claims.iter().map(|row| claim(page, row, rows)));
    if promises.is_empty() {
        return vec![list(&others)];
    }
    let ids: Vec<_> = others.iter().map(|row| row.id).collect();
    let folded = Memo::new(move || {
        let is_folded = |row: &&ClaimRow| {
            ids.contains(&row.id)
                && !matches!(row.verdict, Verdict::Broken(_))
                && !page.read(|model| effect::has_changed(model, row.id))
        };
        rows.with(|rows| {
            rows.iter().map(|(row, _)| row).filter(is_folded).map(|row| row.id).collect::<Vec<_>>()
        })
    });
    let is_open = RwSignal::new(false);
    let more = button("quiet claims-more", move || is_open.update(|is_open| *is_open = !*is_open))
        .flag_by("aria-expanded", move || is_open.get())
        .has_by("hidden", move || folded.with(Vec::is_empty))
        .text_by(move || say!("claims.more", n = folded.with(Vec::len)));
    let other = |row: &ClaimRow| {
        let id = row.id;
        claim(page, row, rows)
            .has_by("hidden", move || !is_open.get() && folded.with(|ids| ids.contains(&id)))
    };
    vec![more, list(&promises).class("promises"), el("ul").class("others").children(others.iter().map(other))]
}

/// Builds the list item for one claim. The element is reused when the verdict changes, so its buttons keep
/// the focus.
fn claim(page: Page, row: &ClaimRow, rows: Rows) -> El {
    let ClaimRow { id, ref says, scope, .. } = *row;
    let state = Memo::new(move || {
        rows.with(|rows| {
            rows.iter().find(|(row, _)| row.id == id).map(|(row, is_checked)| (row.verdict, *is_checked))
        })
    });
    let is_promise = page.read(|model| harms::is_promise(model.scene(), id));
    let words = move || match state.get() {
        Some((Verdict::Holds, _)) => ("holds", say!("claims.is-kept")),
        Some((Verdict::Broken(_), _)) => ("broken", say!("claims.is-broken")),
        Some((Verdict::Undecided, false)) => ("open", say!("claims.is-unchecked")),
        Some((Verdict::Undecided, true)) if is_promise => ("unbroken", say!("claims.is-unbroken")),
        Some((Verdict::Undecided, true)) | None => ("open", say!("claims.is-open")),
    };
    let name = say!("lesson.show-me-where", claim = says);
    let breach = move || {
        vec![
            button("link to-breach", move || go_to_event(page, |model| show_breach(model, id)))
                .attr("aria-label", &name)
                .text(say!("lesson.show-me")),
        ]
    };
    // A consistency claim that holds can show the ordering of operations that proves it.
    let has_order = move || Level::named(id).is_some() && matches!(state.get(), Some((Verdict::Holds, _)));
    let order_name = say!("lesson.show-order-of", claim = says);
    let order = move || {
        vec![
            button("link is-tool", move || page.arrange(PageMsg::ToggleClaim(id)))
                .attr("aria-label", &order_name)
                .flag_by("aria-pressed", move || page.shown_claim.get() == Some(id))
                .text(say!("lesson.show-order")),
        ]
    };
    let head = el("div")
        .class("claim-head")
        .child(el("b").text_by(move || words().1.to_owned()))
        .shows_if(move || matches!(state.get(), Some((Verdict::Broken(_), _))), breach)
        .shows_if(has_order, order);
    let last = match scope {
        Scope::ThisRun => button("link to-odds", move || page.arrange(PageMsg::ToggleOdds(id)))
            .attr("aria-label", &say!("odds.ask-of", what = says))
            .flag_by("aria-pressed", move || page.odds.get() == Some(id))
            .text(say!("odds.ask")),
        Scope::EveryRun => el("span").class("muted small").text(say!("lesson.every-run")),
        Scope::Rate(_) => el("span").class("muted small").text(say!("lesson.a-rate-over-many")),
    };
    el("li")
        .attr_by("class", move || Some(words().0.to_owned()))
        .child(head)
        .child(el("p").text(says).text(" ").child(last))
}

/// Applies `select`, which selects an event or a message, and scrolls it into view.
pub(crate) fn go_to_event(page: Page, select: impl FnOnce(&mut Model)) {
    let had_inspector = page.is_drawer_open.get_untracked();
    page.change(select);
    if !had_inspector {
        // The selection has opened the inspector, which would replace the claims.
        dom::when_settled(move || page.arrange(PageMsg::Close(Panel::Inspector)));
    }
    request_animation_frame(move || {
        // Wait another frame, until the picture has its new viewport.
        request_animation_frame(move || {
            let event = page.read(|model| match model.view.selection {
                Selection::Event(event) => Some(event),
                Selection::Message(message) => model.trace().sent(message),
                Selection::Nothing | Selection::Node(_) => None,
            });
            if let Some(event) = event {
                page.reveal(event);
            }
        });
    });
    if let Ok(Some(caption)) = document().query_selector(".lab-stage .stage-caption") {
        dom::reveal(caption);
    }
}
