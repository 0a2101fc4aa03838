//! The history panel, which shows the run's branches as a tree. Rewinding and then acting starts a new
//! branch, so nothing is discarded.

use std::sync::Arc;

use lightcone_app::screen::{self, BranchRow, ComparisonView, DifferenceRow};
use lightcone_app::{
    CompareTarget, ComparedRunSource, ComparedRunSpec, Comparing, Model, Msg, log_view, titles,
};
use lightcone_engine::sim::Unit;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;

use crate::kit::dom;
use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

/// Builds the content of the history panel.
pub(crate) fn history(page: Page) -> El {
    let rows = page.slow_part(screen::branches);
    let places = page.slow_part(|model| (model.position(), model.trace().kept_turns()));
    let tree = move || {
        let (here, kept) = places.get();
        let here = say!("history.you-are-here-turn", turn = here.turn, kept);
        rows.with(|rows| subtree(page, rows, 0, &here).0)
    };
    let can_run = page.can_run();
    el("div")
        .class("inspector-body")
        .shows(move || {
            if !can_run.get() {
                return vec![el("div").class("history").shows(move || executions(page))];
            }
            let says = say!("history.going-back-and-acting");
            vec![
                el("p").class("muted small").text(says),
                el("div").class("history").shows(tree),
                compare_form(page),
                el("div").class("row").shows(move || multi_compare_buttons(page)),
            ]
        })
        .child(refusal(page))
        .child(differences(page))
}

/// Builds the form for entering a seed or a link, whose run is then compared with the current one.
fn compare_form(page: Page) -> El {
    const FIELD: &str = "compare-text";
    let field = el("input").attrs(&[
        ("type", "text"),
        ("id", FIELD),
        ("placeholder", say!("history.seed-or-link")),
        ("autocomplete", "off"),
        ("spellcheck", "false"),
    ]);
    let go = move || {
        if let Some(field) = dom::by_id(FIELD).and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) {
            page.send(Msg::Compare(Comparing::With(CompareTarget::Written(field.value()))));
        }
    };
    el("form")
        .class("compare-form")
        .on_submit(go)
        .child(el("label").attr("for", FIELD).text(say!("history.compare-with-the-run")))
        .child(
            el("div")
                .class("row")
                .child(field)
                .child(el("button").attr("type", "submit").text(say!("history.compare"))),
        )
}

/// Builds the message that explains why a comparison was rejected.
fn refusal(page: Page) -> El {
    let says = page.part(|model| {
        model.status().strip_prefix(&format!("{} ", say!("comparing.refused"))).map(str::to_owned)
    });
    el("p").class("small lost compare-refused").text_by(move || says.get().unwrap_or_default())
}

/// Builds buttons that compare the current run with several variants at once. The first button varies the
/// seed. Each other button varies one multiple-choice parameter (dial) of the scene.
fn multi_compare_buttons(page: Page) -> Vec<El> {
    let with = move |title: &str, target: CompareTarget| {
        button("", move || page.send(Msg::Compare(Comparing::With(target.clone())))).text(title)
    };
    let dials = page.part(choices).get();
    let seeds = with(say!("history.compare-with-the-next"), CompareTarget::Seeds);
    let dial = |(title, name): &(String, String)| {
        with(&say!("history.compare-the-choices-of", title), CompareTarget::Dial(name.clone()))
    };
    std::iter::once(seeds).chain(dials.iter().map(dial)).collect()
}

/// Returns the scene's multiple-choice parameters (dials), each as its title and its name in the form
/// `scene.dial`.
fn choices(model: &Model) -> Vec<(String, String)> {
    let scene = model.scene();
    let dials = scene.dials.iter().filter(|dial| dial.unit == Unit::Choice);
    dials.map(|dial| (titles::dial(scene.id, dial).to_owned(), format!("{}.{}", scene.id, dial.id))).collect()
}

/// Lists the executions of an imported log, with buttons to show each one or compare it with the current one.
fn executions(page: Page) -> Vec<El> {
    let part = page.part(|model| log_view(model).map(|log| (log.executions, log.chosen)));
    let Some((names, chosen)) = part.get() else { return Vec::new() };
    let beside = compared_runs(page);
    let row = |(place, name): (usize, &String)| {
        let name = if name.is_empty() { say!("history.the-log") } else { name };
        let go = button("branch", move || page.send(Msg::Execution(place))).child(el("span").text(name));
        if place == chosen {
            return el("div").class("branch-row").child(go.attr("aria-current", "true"));
        }
        let is_it = move |spec: &ComparedRunSpec| spec.of == ComparedRunSource::Execution(place);
        let compare = compare_with(page, beside, CompareTarget::Execution(place), name, is_it);
        el("div").class("branch-row").child(go).child(compare)
    };
    names.iter().enumerate().map(row).collect()
}

/// Returns a memo of the runs that are being compared with the current run.
fn compared_runs(page: Page) -> Memo<Vec<Arc<ComparedRunSpec>>> {
    page.part(|model| model.view.beside.rivals.clone())
}

/// Builds a button that adds a run to the comparison or removes it.
fn compare_with(
    page: Page,
    beside: Memo<Vec<Arc<ComparedRunSpec>>>,
    target: CompareTarget,
    name: &str,
    is_it: impl Fn(&ComparedRunSpec) -> bool + Copy + 'static,
) -> El {
    let index = move |specs: &Vec<Arc<ComparedRunSpec>>| specs.iter().position(|spec| is_it(spec));
    let flip = move || {
        let there = beside.with_untracked(index);
        page.send(Msg::Compare(there.map_or_else(|| Comparing::With(target.clone()), Comparing::Drop)));
    };
    button("compare-with", flip)
        .attrs(&[
            ("aria-label", &say!("history.compare-with", name)),
            ("title", say!("history.show-it-beside-the")),
        ])
        .flag_by("aria-pressed", move || beside.with(|specs| index(specs).is_some()))
        .text(say!("history.compare"))
}

/// Builds the list of differences between the current run and each compared run.
fn differences(page: Page) -> El {
    let all = |model: &Model| {
        (0..model.others().len()).filter_map(|index| screen::comparison(model, index)).collect::<Vec<_>>()
    };
    let part = page.slow_part_while(move || !page.read(Model::is_moving), all);
    el("div").class("differences").shows(move || {
        let views = part.get();
        let Some(last) = views.len().checked_sub(1) else { return Vec::new() };
        let stop =
            button("", move || page.send(Msg::Compare(Comparing::Stop))).text(say!("history.stop-comparing"));
        let mut parts = vec![el("div").class("row").child(stop)];
        for (index, view) in views.iter().enumerate() {
            let rows = view.rows.iter().map(|row| difference(page, index, row));
            let rest = (view.more > 0)
                .then(|| el("p").class("muted small").text(&say!("history.and-more", more = view.more)));
            let label = if last == 0 {
                say!("history.differences").to_owned()
            } else {
                say!("history.differences-from", name = view.name)
            };
            parts.extend([
                el("h3").text(&say!("history.compared-with", name = view.name)),
                el("p").text(&view.says),
                el("p").class("muted small").text(&counted(view)),
                el("ol")
                    .class("causes")
                    .attr("aria-label", &label)
                    .children(rows)
                    .maybe(rest.map(|rest| el("li").child(rest))),
            ]);
        }
        parts
    })
}

fn counted(view: &ComparisonView) -> String {
    let [here, there, alike] = view.counts;
    match here + there + alike {
        0 => say!("history.nothing-differs").to_owned(),
        1 => say!("history.one-difference-choose-it").to_owned(),
        all => say!("history.differences-choose-one-to", all),
    }
}

fn difference(page: Page, index: usize, row: &DifferenceRow) -> El {
    let (side, event) = (row.side, row.event);
    let show = move || {
        if let Some(show) = page.show_difference.get_value() {
            show(index, side, event);
        }
    };
    el("li").child(button("link", show).text(&row.what)).child(el("span").class("muted").text(&row.how))
}

/// Builds nested lists from `rows`, a tree of branches in depth-first order. Stops at the first row that is
/// shallower than `depth`. Returns the elements and the number of rows consumed.
fn subtree(page: Page, rows: &[BranchRow], depth: usize, here: &str) -> (Vec<El>, usize) {
    let (mut made, mut place) = (Vec::new(), 0);
    while let Some(row) = rows.get(place).filter(|row| row.depth >= depth) {
        let (children, count) = subtree(page, &rows[place + 1..], row.depth + 1, here);
        place += 1 + count;
        made.push(branch(page, row, here));
        if count > 0 {
            // A branch and the list of its children are sibling elements. Each list item holds one such pair.
            made.push(
                el("ol").children(children.chunk_by(|_, next| next.raw().tag_name() == "OL").map(item)),
            );
        }
    }
    (made, place)
}

fn item(parts: &[El]) -> El {
    el("li").children(parts.iter().cloned())
}

fn branch(page: Page, row: &BranchRow, here: &str) -> El {
    let (branch, furthest) = (row.branch, row.furthest);
    let length = match furthest.turn {
        _ if row.is_current => here.to_owned(),
        1 => say!("history.one-step").to_owned(),
        count => say!("history.turns", count),
    };
    let go = button("branch", move || page.send(Msg::Branch(branch, furthest)))
        .child(el("span").text(&row.title))
        .child(el("span").class("mono").text(&row.left_at))
        .child(el("span").class("muted").text(&length))
        .children(row.same.iter().map(|same| el("span").class("same").text(same)));
    if row.is_current {
        return el("div").class("branch-row").child(go.attr("aria-current", "true"));
    }
    let name = say!("history.branch", branch = branch.0 + 1);
    let (target, title) = (CompareTarget::Branch(branch), format!("{name}: {}", row.title));
    let is_it = move |spec: &ComparedRunSpec| {
        page.read(|model| model.history().branch(branch).is_some_and(|branch| spec.is_branch(model, branch)))
    };
    let compare = compare_with(page, compared_runs(page), target, &title, is_it);
    el("div").class("branch-row").child(go).child(compare)
}
