//! The list of practice problem kinds, each with a thumbnail of a solved problem.

use lightcone_analysis::practice::{Kind, Problem, Size};
use lightcone_app::practice::{entry_points, paper};
use lightcone_diagram::{Theme, svg};

use super::{Solved, exam, link, solved};
use crate::kit::el::{El, el};
use crate::kit::words::say;

/// Width at which the thumbnails are laid out before being scaled down, in pixels.
const WIDTH: f64 = 520.0;
const SEED: u64 = 4;

pub fn view(title: El) -> El {
    el("main").class("practice-chooser").children([
        title.text(say!("practise.title")),
        el("p").class("practice-rule").text(say!("practise.about")),
        exam::link("")
            .class("to-exam")
            .children([el("b").text(say!("exam.title")), el("span").text(say!("exam.pitch"))]),
        solved::legend(),
        el("div").class("practice-kinds").children(entry_points::kinds().map(|(kind, _)| tile(kind))),
    ])
}

fn tile(kind: Kind) -> El {
    let solved = Solved::of(kind);
    let picture = svg::write(&paper(&Problem::generate(kind, Size::Small, SEED), true, WIDTH), Theme::Page);
    link(Some(solved.offer())).children([
        el("div").attr("aria-hidden", "true").html(&picture),
        el("h2").text(kind.title()),
        solved.view(),
    ])
}
