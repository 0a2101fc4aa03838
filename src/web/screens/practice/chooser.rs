//! The Practice page. It links to the programming activities, and lists the kinds of practice problem, each
//! with a thumbnail of a solved problem.

use lightcone_analysis::practice::{Kind, Problem, Size};
use lightcone_app::practice::{entry_points, paper};
use lightcone_app::route::{Form, Route};
use lightcone_diagram::{Theme, svg};

use super::{Solved, exam, link, solved};
use crate::kit::el::{El, el};
use crate::kit::words::say;
use crate::shell::address;
use crate::shell::host::Host;

/// Width at which the thumbnails are laid out before being scaled down, in pixels.
const WIDTH: f64 = 520.0;
const SEED: u64 = 4;

pub(super) fn view(host: Host, title: El) -> El {
    let problems = el("div").class("practice-lead").children([
        el("div").children([
            el("h2").text(say!("ways.all")),
            el("p").class("practice-rule").text(say!("practise.about")),
        ]),
        exam::link("")
            .class("to-exam")
            .children([el("b").text(say!("exam.title")), el("span").text(say!("exam.pitch"))]),
    ]);
    el("main")
        .class("practice-chooser")
        .child(title.text(say!("practise.title")))
        // An embedded page has no header by which to return from the other screens.
        .maybe((!host.is_embedded).then(programming))
        .children([
            problems,
            solved::legend(),
            el("div").class("practice-kinds").children(entry_points::kinds().map(|(kind, _)| tile(kind))),
        ])
}

/// Builds the cards that open the Rust exercises, the challenges and the sandbox.
fn programming() -> El {
    let card = |to: Route, symbol: &str, name: &str, about: &str| {
        el("a").attr("href", &address::of(&to)).children([
            el("code").attr("aria-hidden", "true").text(symbol),
            el("h2").text(name),
            el("p").text(about),
        ])
    };
    let first_exercise = Route::Exercise("lamport".to_owned(), None);
    el("div").class("practice-code").children([
        card(first_exercise, "( )", say!("write.open"), say!("practise.about-rust")),
        card(Route::Challenges, "★", say!("ladder.title"), say!("top.about-challenges")),
        card(Route::Sandbox(Form::Guided), "{ }", say!("sandbox.title"), say!("top.about-code")),
    ])
}

fn tile(kind: Kind) -> El {
    let solved = Solved::shared(kind);
    let picture = svg::write(&paper(&Problem::generate(kind, Size::Small, SEED), true, WIDTH), Theme::Page);
    link(Some(solved.with_untracked(Solved::offer))).children([
        el("div").attr("aria-hidden", "true").html(&picture),
        el("h3").text(kind.title()),
        el("span").shows(move || vec![solved.with(Solved::view)]),
    ])
}
