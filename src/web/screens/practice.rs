//! The Practice page, and the screen that shows a generated problem with the rule that it exercises.

mod chooser;
pub(crate) mod exam;
pub(crate) mod problem;
mod sheet;
mod solved;
mod stamps;
mod unfinished;

use lightcone_analysis::lettered::Cut;
use lightcone_analysis::practice::{Answer, Kind, Property, Size, Task};
use lightcone_app::next::PathItem;
use lightcone_app::practice::{Address, Attempt};
use lightcone_app::route::Route;
use lightcone_formats::notation::source::from_run;

use self::solved::Solved;
use crate::kit::dom;
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el, follow};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::shell::host::Host;
use crate::shell::next;

/// Builds the problem at `address`, or the Practice page if it is `None`, excluding the header.
pub(crate) fn view(host: Host, address: Option<Address>) -> El {
    let title = el("h1").attr("tabindex", "-1");
    dom::start_at(title.raw());
    match address {
        Some(address) => with_problem(host, address, title),
        None => chooser::view(host, title),
    }
}

/// Builds a link to a practice problem, or to the Practice page if `address` is `None`.
pub(crate) fn link(address: Option<Address>) -> El {
    el("a").attr("href", &crate::shell::address::of(&Route::Practice(address)))
}

/// Builds a link to a new practice problem of the given kind.
pub(crate) fn to_kind(kind: Kind) -> El {
    link(Some(Solved::of(kind).offer()))
}

fn with_problem(host: Host, address: Address, title: El) -> El {
    let solved = RwSignal::new(Solved::of(address.kind));
    let shared = Solved::shared(address.kind);
    follow(move || {
        if shared.with(|stored| solved.with_untracked(|shown| shown != stored)) {
            solved.set(Solved::of(address.kind));
        }
    });
    let is_solved = move || solved.with_untracked(|solved| solved.has(address));
    let (attempt, saved) = unfinished::resume(address.problem(), &address.path());
    if is_solved() && attempt.with_untracked(|it| it.problem.mark(&it.answer).is_ok()) {
        attempt.update(Attempt::check);
    }
    host.solved_problem.set(is_solved().then_some(address));
    let on_checked = solved::watch(address, attempt, move || {
        solved.set(Solved::of(address.kind));
        if is_solved() && host.solved_problem.get_untracked() != Some(address) {
            host.solved_problem.set(Some(address));
        }
    });
    let (heading, rule) =
        attempt.with_untracked(|attempt| (attempt.problem.heading(), attempt.problem.rule()));
    let place = say!("practise.place", kind = address.kind.title(), seed = address.seed);
    let head = el("div").class("practice-head").children([
        el("p")
            .class("practice-place")
            .child(link(None).text(say!("practise.title")))
            .text(" · ")
            .text(&place),
        title.text(&heading),
        el("p").class("practice-rule").text(rule),
    ]);
    let share = move || host.share(address.kind.title(), Route::Practice(Some(address)).to_fragment());
    let own = PathItem::Problem(address.kind);
    let is_on_path = next::has_led_to(own) && !host.is_embedded;
    let has_optional_levels = is_on_path && address.kind == Kind::Construct;
    let is_forfeited = move || solved.with(|solved| solved.has_forfeited(address));
    // Draw computes the timestamps, which would give away the answer. A construction is the learner's own diagram.
    let offers_draw = move || {
        let is_over = solved.with(|solved| solved.has(address) || solved.has_forfeited(address));
        address.kind.has_figure() && (is_over || address.kind == Kind::Construct)
    };
    let more = el("div")
        .class("practice-more")
        .maybe(has_optional_levels.then(|| el("p").class("muted small").text(say!("practise.one-is-enough"))))
        .shows_if(is_forfeited, || vec![el("p").class("small").text(say!("practise.revealed"))])
        .shows(move || solved.with(|solved| vec![variants(address, solved), solved.view()]))
        .shows_if(offers_draw, move || {
            let open = move || host.open_draw(Some(attempt.with_untracked(source)));
            vec![button("link", open).text(say!("practise.in-draw"))]
        })
        .maybe((!host.is_embedded).then(|| button("link", share).text(say!("share.open"))));
    let onward = if is_on_path {
        untrack(|| next::after(host, Some(own))).plain_button(host)
    } else {
        next_button(address)
    };
    let onward = onward.class_by("primary", move || attempt.with(Attempt::verdict) == Some(true));
    el("main").class("practice").children([
        head,
        problem::board(attempt, Some(saved), true, Some(on_checked), Some(onward)),
        more,
    ])
}

/// Builds the button that opens another random problem or, for construction problems, the next level.
fn next_button(address: Address) -> El {
    let (seed, name) = match address.kind {
        Kind::Construct => (solved::rungs().find(|rung| *rung > address.level()), say!("practise.next")),
        _ => (Some(solved::random_seed(address.seed)), say!("practise.another")),
    };
    let fragment = Route::Practice(seed.map(|seed| Address { seed, ..address })).to_fragment();
    once(button("", move || crate::shell::address::go(&fragment))).text(name)
}

/// Builds the links for choosing a practice problem's difficulty. Most kinds of problem have three sizes. The
/// kind in which the learner draws a run (`Kind::Construct`) has numbered levels instead.
fn variants(address: Address, solved: &Solved) -> El {
    let variant = |to: Address, is_current: bool| {
        link(Some(to)).attr("aria-current", if is_current { "true" } else { "false" })
    };
    let list = el("nav").class("practice-variants");
    if address.kind != Kind::Construct {
        let size = |size: Size| variant(Address { size, ..address }, size == address.size).text(size.title());
        return list.attr("aria-label", say!("practise.size")).children(Size::ALL.map(size));
    }
    list.attr("aria-label", say!("practise.ladder")).children(solved::rungs().map(|seed| {
        variant(Address { seed, ..address }, seed == address.level())
            .attr("title", Property::of_seed(seed).title())
            .text(&format!("{seed}{}", if solved.has_rung(seed) { " ✓" } else { "" }))
    }))
}

/// Returns the source of the problem's figure in figure notation. If the answer is itself a figure, returns
/// that instead.
fn source(attempt: &Attempt) -> String {
    let mut run = if let Answer::Run(run) = attempt.shown() { run } else { attempt.problem.run.clone() };
    if let Task::Cut(counts) = &attempt.problem.task {
        run.cuts.push(Cut { name: "C".to_owned(), counts: counts.clone() });
    }
    from_run(&run)
}
